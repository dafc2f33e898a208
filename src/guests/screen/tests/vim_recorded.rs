//! Replays keys whose result a real vim has given.
//!
//! A line of `vim_recorded.txt` is a file with its text, or a case with four fields between tabs:
//! the file, the keys, the cursor at the end, and the text at the end. `record_vim.py` writes it.
//! About one random case in fifty ends otherwise, mostly after a command that has failed; those are
//! not kept.

use super::vim;
use crate::glyph::string;

/// Resets what a vim remembers from the case before; `record_vim.py` types the same.
const PRELUDE: &str = "fZ:s/Z/Z/e<CR>i<Esc>";

fn unescaped(text: &str) -> String {
    text.replace('⏎', "\n").replace('→', "\t")
}

/// Returns the cases that end otherwise, each with what podlab has made.
fn differences(recording: &str) -> Vec<String> {
    let mut files = Vec::new();
    let mut differences = Vec::new();
    for line in recording.lines() {
        match line.split('\t').collect::<Vec<_>>()[..] {
            [name, text] => files.push((name, unescaped(text))),
            [name, keys, cursor, text] => {
                let before = &files.iter().find(|(known, _)| *known == name).unwrap().1;
                let mut desk = vim(name, &[(name, before.as_bytes())]);
                desk.press(PRELUDE).press(keys).press("<Esc><Esc>");

                let own = desk.editor.text();
                let lines: Vec<String> = own
                    .lines(0, own.last())
                    .iter()
                    .map(|it| string(it).replace('\t', "→"))
                    .collect();
                let own_text = lines.join("⏎") + "⏎";
                let own_cursor = format!(
                    "{},{}",
                    desk.editor.cursor().line + 1,
                    desk.editor.cursor().column + 1
                );
                let is_same =
                    if text == "=" { unescaped(&own_text) == *before } else { own_text == text };
                if !is_same || own_cursor != cursor {
                    differences.push(format!("{line}\t{own_cursor}\t{own_text}"));
                }
            }
            _ => panic!("neither a file nor a case: {line}"),
        }
    }
    differences
}

#[test]
fn text_and_cursor_end_as_in_vim() {
    assert_eq!(differences(include_str!("vim_recorded.txt")), [""; 0]);
}

/// For a larger recording than the repository keeps, in `target/vim_recorded.txt`.
#[test]
#[ignore = "needs a recording from record_vim.py"]
fn a_fresh_recording_ends_as_in_vim() {
    let target = "../../../target";
    let differences =
        differences(&std::fs::read_to_string(format!("{target}/vim_recorded.txt")).unwrap());
    std::fs::write(format!("{target}/vim_differences.txt"), differences.join("\n")).unwrap();
    assert_eq!(differences.len(), 0, "see target/vim_differences.txt");
}
