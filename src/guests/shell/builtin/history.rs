//! `history`

use std::ops::Range;

use podlab_machine::guest::format_time;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;
use podlab_model::limits::OUTPUT_BYTES;

use super::Outcome;
use super::arguments::{Arguments, Syntax};
use crate::Shell;
use crate::readline::history::Portion;
use crate::readline::history_expansion::expand;
use crate::readline::scanner::Scanner;

const SYNTAX: Syntax = Syntax {
    letters: "acd:nprsw",
    usage: "history [-c] [-d offset] [n] or history -anrw [filename] or history -ps arg [arg...]",
};

impl Shell {
    pub(super) fn builtin_history(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let arguments = match self.parse_arguments(argv, &SYNTAX) {
            Ok(arguments) => arguments,
            Err(outcome) => return outcome,
        };
        let file_letters: Vec<char> = "anrw".chars().filter(|it| arguments.has(*it)).collect();
        if file_letters.len() > 1 {
            return self.bash_error("history", "cannot use more than one of -anrw");
        }

        if arguments.has('c') {
            self.state.history_mut().clear();
            if arguments.operands.is_empty() {
                return Outcome::status(0);
            }
        }

        if arguments.has('s') {
            self.forget_current_command();
            self.state.remember(&arguments.operands.join(" "), kernel);
            Outcome::status(0)
        } else if arguments.has('p') {
            self.print_expansions(arguments.operands)
        } else if let Some(offset) = arguments.value('d') {
            self.delete_history(offset)
        } else if let Some(letter) = file_letters.first() {
            self.use_history_file(*letter, &arguments, host, kernel)
        } else {
            self.list_history(arguments.operands)
        }
    }

    fn forget_current_command(&mut self) {
        let history = self.state.history_mut();
        if history.ends_with_current {
            history.remove(history.len().saturating_sub(1)..history.len());
        }
    }

    fn print_expansions(&mut self, words: &[String]) -> Outcome {
        self.forget_current_command();
        let mut out = String::new();
        let mut err = String::new();
        for word in words {
            if out.len() > OUTPUT_BYTES {
                return output_too_long();
            }
            match expand(word, &Scanner::default(), &self.state.bash.history) {
                Ok(expansion) => {
                    out += &format!("{}\n", expansion.as_ref().map_or(word, |it| &it.text));
                }
                Err(_) => {
                    let text = format!("{word}: history expansion failed");
                    err += &self.state.format_builtin_error("history", &text);
                }
            }
        }
        Outcome::Done { status: i32::from(!err.is_empty()), out: out.into_bytes(), err }
    }

    fn delete_history(&mut self, offset: &str) -> Outcome {
        let Some(range) = self.history_range(offset) else {
            return self.bash_error("history", &format!("{offset}: history position out of range"));
        };
        self.state.history_mut().remove(range);
        Outcome::status(0)
    }

    /// The entries of `3`, `-1` or `2-4`.
    fn history_range(&self, offset: &str) -> Option<Range<usize>> {
        let dash = offset.match_indices('-').map(|(at, _)| at).find(|at| *at > 0);
        let (first, last) = dash.map_or((offset, offset), |at| (&offset[..at], &offset[at + 1..]));
        let history = &self.state.bash.history;
        let first = history.index_of(first.parse().ok()?)?;
        let last = history.index_of(last.parse().ok()?)?;
        (first <= last).then_some(first..last + 1)
    }

    fn use_history_file(
        &mut self,
        letter: char,
        arguments: &Arguments<'_>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let named = arguments.operands.first().map(|file| file.as_str().into());
        let Some(file) = named.or_else(|| self.state.value("HISTFILE")) else {
            return Outcome::status(0);
        };

        let portion = if matches!(letter, 'a' | 'n') { Portion::New } else { Portion::All };
        let result = if matches!(letter, 'a' | 'w') {
            self.write_history(&file, portion, host, kernel)
        } else {
            self.read_history(&file, portion, host, kernel)
        };
        Outcome::status(i32::from(result.is_err()))
    }

    fn list_history(&self, operands: &[String]) -> Outcome {
        let count = match operands {
            [] => usize::MAX,
            [count] => match count.parse::<i64>() {
                Ok(count) => usize::try_from(count.unsigned_abs()).unwrap_or(usize::MAX),
                Err(_) => {
                    let text = format!("{count}: numeric argument required");
                    return self.bash_error("history", &text);
                }
            },
            _ => return self.bash_error("history", "too many arguments"),
        };

        let history = &self.state.bash.history;
        let format = self.state.value("HISTTIMEFORMAT");
        let mut out = String::new();
        let skipped = history.len().saturating_sub(count);
        for (index, entry) in history.entries().iter().enumerate().skip(skipped) {
            if out.len() > OUTPUT_BYTES {
                return output_too_long();
            }
            let time = format.as_ref().map(|format| format_time(entry.unix_millis, format));
            let number = history.number_of(index);
            out += &format!("{number:>5}  {}{}\n", time.unwrap_or_default(), entry.text);
        }
        Outcome::output(out)
    }
}

fn output_too_long() -> Outcome {
    Outcome::error(1, format!("podlab: history prints at most {} MiB\n", OUTPUT_BYTES >> 20))
}
