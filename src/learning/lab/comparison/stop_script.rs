//! Small changes to a container's shell script that may let it stop on SIGTERM.
//!
//! They read the script only as far as `;` and line ends. A wrong change is never recommended, since
//! each is tested in a copy.

use std::ops::Range;

/// A changed script, and the part of it that is new.
pub(super) struct Edited {
    pub(super) script: String,
    pub(super) code: String,
}

/// Runs the command that the shell was waiting for in the background.
pub(super) fn with_wait(script: &str, awaited: &str) -> Option<Edited> {
    let program = awaited.split_whitespace().next()?;
    let is_awaited = |range: &Range<usize>| {
        script[range.clone()].split_whitespace().next().is_some_and(|word| word.ends_with(program))
    };
    let range = commands(script).into_iter().rfind(is_awaited)?;
    Some(replace(script, range.clone(), format!("{} & wait", &script[range])))
}

pub(super) fn with_exec(script: &str) -> Option<Edited> {
    let range = commands(script).pop().filter(|range| !is_keyword(&script[range.clone()]))?;
    let last = &script[range.clone()];
    (!last.starts_with("exec ")).then(|| replace(script, range, format!("exec {last}")))
}

pub(super) fn with_trap(script: &str) -> Option<Edited> {
    let range = commands(script).into_iter().rfind(|range| !is_keyword(&script[range.clone()]))?;
    let waiting =
        replace(script, range.clone(), format!("{} & wait", script[range].trim_prefix("exec ")));
    let trap = "trap 'kill $!; wait; exit 0' TERM";
    let separator = if script.trim_end().contains('\n') { "\n" } else { "; " };
    Some(Edited { script: format!("{trap}{separator}{}", waiting.script), code: trap.to_owned() })
}

fn replace(script: &str, range: Range<usize>, code: String) -> Edited {
    Edited { script: format!("{}{code}{}", &script[..range.start], &script[range.end..]), code }
}

fn is_keyword(command: &str) -> bool {
    matches!(command, "done" | "fi" | "esac" | "}" | "exit")
}

/// Where the simple commands stand, without a `do` or a `then` before them.
fn commands(script: &str) -> Vec<Range<usize>> {
    let (mut ranges, mut start, mut quote) = (Vec::new(), 0, None);
    for (index, letter) in script.char_indices().chain([(script.len(), '\n')]) {
        let after_and = letter == '&' && script[..index].ends_with('&');
        match (quote, letter) {
            (None, '\'' | '"') => quote = Some(letter),
            (Some(open), _) if open == letter => quote = None,
            (None, _) if after_and || matches!(letter, ';' | '\n') => {
                let part = script[start..index].trim_end_matches('&').trim_end();
                let command =
                    part.trim_start().trim_prefix("do ").trim_prefix("then ").trim_start();
                let end = start + part.len();
                if !command.is_empty() && !command.starts_with('#') {
                    ranges.push(end - command.len()..end);
                }
                start = index + 1;
            }
            _ => {}
        }
    }
    ranges
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_awaited_command_goes_to_the_background() {
        let cases = [
            ("trap 'a; exit 0' TERM; sleep 9", "trap 'a; exit 0' TERM; sleep 9 & wait"),
            (
                "trap x TERM; while true; do sleep 9; done",
                "trap x TERM; while true; do sleep 9 & wait; done",
            ),
            (
                "trap x TERM\necho é && /bin/sleep 9\n",
                "trap x TERM\necho é && /bin/sleep 9 & wait\n",
            ),
        ];
        for (script, wanted) in cases {
            assert_eq!(with_wait(script, "sleep 9").unwrap().script, wanted);
        }
    }

    #[test]
    fn exec_is_for_a_last_simple_command() {
        assert_eq!(
            with_exec("migrate && serve -p 80").unwrap().script,
            "migrate && exec serve -p 80"
        );
        assert!(with_exec("while true; do work; done").is_none());
    }
}
