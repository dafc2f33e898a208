//! Checks a scenario's own failures: their names, texts, commands and variables.

use podlab_model::suggest;

use super::commands::typo_in_call;
use super::{Lint, is_valid_name};
use crate::failure::{Change, Failure, unknown_variables};
use crate::script::{ScriptReader, outline_of};

impl Lint<'_> {
    pub(super) fn failures(&mut self) {
        let failures = &self.scenario.spec().failures;
        for (index, failure) in failures.iter().enumerate() {
            let at = format!("/spec/failures/{index}");
            if !is_valid_name(&failure.name) {
                let hint = "use lower case letters, digits and dashes".to_owned();
                self.error(&format!("{at}/name"), "this is not a valid failure name", hint);
            } else if failures[..index].iter().any(|earlier| earlier.name == failure.name) {
                self.error(&format!("{at}/name"), "another failure has this name", None);
            }
            self.failure(&at, failure);
        }
    }

    fn failure(&mut self, at: &str, failure: &Failure) {
        self.text(&format!("{at}/title"), &failure.title, true);
        self.text(&format!("{at}/say"), &failure.say, true);
        if failure.run.is_empty() && failure.check.is_none() && !self.gaps.touch(at) {
            self.error(at, "this failure does nothing", "give it commands under `run`".to_owned());
        }

        for (field, changes) in
            [("prepare", &failure.prepare), ("run", &failure.run), ("undo", &failure.undo)]
        {
            self.changes(&format!("{at}/{field}"), changes);
        }
        for (index, protection) in failure.protections.iter().enumerate() {
            self.text(&format!("{at}/protections/{index}/title"), &protection.title, true);
            self.text(&format!("{at}/protections/{index}/say"), &protection.say, false);
            self.changes(&format!("{at}/protections/{index}/run"), &protection.run);
        }

        for name in unknown_variables(failure) {
            let known = crate::failure::variable_names();
            let hint = match suggest::closest(&name, known.iter().map(String::as_str)) {
                Some(close) => format!("did you mean ${{{close}}}?"),
                None => format!("write a variable of the shell as ${name}"),
            };
            self.warning(at, format!("${{{name}}} is not a failure variable"), hint);
        }
    }

    fn changes(&mut self, at: &str, changes: &[Change]) {
        let mut reader = ScriptReader::of(self.scenario);
        for (index, change) in changes.iter().enumerate() {
            if let Change::Command(line) = change {
                self.command_of_failure(&format!("{at}/{index}"), line, &mut reader);
            }
        }
    }

    fn command_of_failure(&mut self, at: &str, line: &str, reader: &mut ScriptReader) {
        let calls = match outline_of(line) {
            Ok(outline) => outline.calls,
            Err(error) => return self.error(at, error.message, None),
        };

        for name in crate::failure::variable_names() {
            let is_set = line.contains(&format!("for {name} in "))
                || line.split([' ', ';', '\n']).any(|word| word.starts_with(&format!("{name}=$(")));
            if is_set && line.contains(&format!("${{{name}}}")) {
                let message = format!("podlab fills in ${{{name}}} before the shell sets {name}");
                self.warning(at, message, format!("write the shell's variable as ${name}"));
            }
        }

        // These are only warnings, since the failure's variables are not filled in yet.
        let unknown = reader.read_shell(line).err().map(|error| error.message);
        let typos = calls.iter().filter_map(|call| typo_in_call(&call.words));
        for message in unknown.into_iter().chain(typos) {
            self.warning(at, message, None);
        }
    }
}
