//! The program in a pseudo-terminal that sends nothing but the mouse's reports.

use crate::harness::{Terminal, slow};

/// Plays one paragraph of `lessons.txt`, whose first paragraphs are comments.
fn play(lesson: usize) {
    let paragraphs = include_str!("lessons.txt").split("\n\n");
    let steps = paragraphs.filter(|it| !it.starts_with('#')).nth(lesson).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let mut terminal = Terminal::at_home(folder.path(), 140, 52);

    for step in steps.lines() {
        match step.split_once(' ').unwrap() {
            ("click", text) => terminal.clicks(text, 1),
            ("run", text) => terminal.clicks(text, 2),
            ("see", text) => terminal.sees(text),
            ("until", text) => {
                terminal.clicks("‖ paused", 1).sees(text).clicks("▶ ", 1).sees("‖ paused")
            }
            _ => panic!("{step} is not a step"),
        };
    }
}

#[slow]
#[test]
fn hello_pod_is_solved_and_leads_to_the_next_lesson() {
    play(0);
}

#[test]
fn pending_cpu_is_solved() {
    play(1);
}

#[slow]
#[test]
fn quota_is_solved() {
    play(2);
}
