//! `set -x` tracing, with each dialect's quoting.

use podlab_guest_common::escape::{quote, quote_for_ash};
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::Shell;
use super::assign::{ExpandedAssignment, Value};

impl Shell {
    /// Traces a simple command.
    pub(crate) fn trace(
        &mut self,
        argv: &[String],
        assignments: &[ExpandedAssignment],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        if !self.state.options.xtrace {
            return;
        }

        let dialect = self.state.dialect;
        let words = argv.iter().map(|word| self.format_trace_word(word));
        let assignments: Vec<String> =
            assignments.iter().map(|assignment| self.format_trace_assignment(assignment)).collect();
        if dialect == Dialect::Bash {
            // bash gives every assignment a line of its own.
            let words = words.collect::<Vec<_>>().join(" ");
            for assignment in &assignments {
                self.trace_text(assignment, host, kernel);
            }
            if !argv.is_empty() {
                self.trace_text(&words, host, kernel);
            }
            if matches!(argv[..].first().map(String::as_str), Some("export" | "readonly")) {
                // bash traces their arguments again as assignments.
                for (name, value) in argv[1..].iter().filter_map(|word| word.split_once('=')) {
                    self.trace_text(&format!("{name}={}", quote(value)), host, kernel);
                }
            }
            return;
        }

        let all: Vec<String> = assignments.into_iter().chain(words).collect();
        self.trace_text(&all.join(" "), host, kernel);
    }

    /// Only bash traces compound commands.
    pub(crate) fn trace_compound(&mut self, text: &str, host: HostPid, kernel: &mut Kernel<'_>) {
        if self.state.options.xtrace && self.state.dialect == Dialect::Bash {
            self.trace_text(text, host, kernel);
        }
    }

    fn format_trace_word(&self, word: &str) -> String {
        match self.state.dialect {
            Dialect::Dash => word.to_owned(),
            Dialect::Bash => quote(word),
            Dialect::Ash => quote_for_ash(word),
        }
    }

    fn format_trace_assignment(&self, assignment: &ExpandedAssignment) -> String {
        let sign = if assignment.is_append && matches!(assignment.value, Value::List(_)) {
            "+="
        } else {
            "="
        };
        let value = match &assignment.value {
            Value::Text(text) if text.is_empty() => String::new(),
            Value::Text(text) => self.format_trace_word(text),
            Value::List(list) => {
                let words: Vec<String> =
                    list.iter().map(|(_, text)| self.format_trace_word(text)).collect();
                format!("({})", words.join(" "))
            }
        };
        format!("{}{sign}{value}", assignment.name)
    }

    fn trace_text(&self, text: &str, host: HostPid, kernel: &mut Kernel<'_>) {
        let prompt =
            self.state.value("PS4").map_or_else(|| "+ ".to_owned(), |value| value.to_string());
        let line = self.state.line.to_string();
        let mut prompt = prompt
            .replace("${LINENO}", &line)
            .replace("$LINENO", if self.state.dialect == Dialect::Dash { "" } else { &line });

        // bash repeats the first character of `$PS4` for each level of substitution.
        if self.state.dialect == Dialect::Bash
            && let Some(first) = prompt.chars().next()
        {
            prompt.insert_str(0, &first.to_string().repeat(self.state.substitution_depth));
        }
        Self::write_stderr(&format!("{prompt}{text}\n"), host, kernel);
    }
}
