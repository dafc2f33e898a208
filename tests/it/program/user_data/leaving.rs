//! The app asks before it discards work, and says for how long work is not saved.

use std::ffi::OsString;
use std::path::Path;

use super::{LESSON, folder_with, names, read};
use crate::harness::{Terminal, command, slow};

const QUIT: &str = "\x11";
const DOWN: &str = "\x1b[B";
const WRITE_FILE: &str = "echo mine > notes.txt; echo do''ne\r";
const MANIFEST: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n";

/// The app, on a disk that refuses files of more than a few kilobytes.
fn on_small_disk(folder: &Path, line: &str) -> Terminal {
    let mut command = command(folder, line);
    let limit = ["sh", "-c", "ulimit -f 4; exec \"$@\"", "sh"].map(OsString::from);
    command.get_argv_mut().splice(..0, limit);
    Terminal::run(command)
}

fn fill_disk(terminal: &mut Terminal) -> &mut Terminal {
    let comment = "x".repeat(600);
    for round in 0..7 {
        terminal.types(&format!("echo round $(({round})) # {comment}\r"));
        terminal.sees(&format!("round {round}"));
    }
    terminal.sees("Your work is not saved")
}

#[slow]
#[test]
fn restart_offers_to_save_files_and_can_be_declined() {
    let folder = folder_with(MANIFEST);
    let mut terminal = Terminal::start(folder.path(), "play flag.yaml");
    terminal.sees("Cluster").types(WRITE_FILE).sees("done");

    terminal.types("restart\r").sees("Save and start over").types(DOWN).types(DOWN).types("\r");
    terminal.types("echo still $(cat notes.txt)\r").sees("still mine");

    terminal.types("restart\r").sees("Save and start over").types("\r").sees("Saved notes.txt");
    terminal.types("cat notes.txt\r").sees("No such file");
    assert_eq!(read(folder.path().join("notes.txt")), "mine\n");
}

#[slow]
#[test]
fn restart_of_a_stored_lesson_asks_only_about_files() {
    let folder = folder_with(LESSON);
    let mut terminal = Terminal::start(folder.path(), "play --plain flag.yaml");
    terminal.sees("Make the flag").types("kubectl create configmap a\r").sees("a created");

    terminal.types("restart\r").types("kubectl get configmap a\r").sees("NotFound");
    terminal.types(WRITE_FILE).sees("done").types("restart\r").sees("(notes.txt)");
    terminal.types("restart\r").types("cat notes.txt\r").sees("No such file");
    assert_eq!(names(&folder.path().join("attempts")).len(), 3);
}

#[slow]
#[test]
fn a_full_disk_stays_on_the_screen_and_is_named_on_quitting() {
    let folder = folder_with(LESSON);
    let mut terminal = on_small_disk(folder.path(), "play flag.yaml");
    fill_disk(terminal.sees("ctrl-q")).types("clear; echo la''ter\r").sees("later");
    terminal.sees("Your work is not saved");

    terminal.types(QUIT).sees("Your latest work is not");
    assert!(!terminal.screen().contains("are saved"), "{}", terminal.screen());
    terminal.types("\r").sees("your latest inputs were not saved").ends();
}

#[slow]
#[test]
fn the_plain_mode_warns_of_a_full_disk_before_it_quits() {
    let folder = folder_with(LESSON);
    let mut terminal = on_small_disk(folder.path(), "play --plain flag.yaml");
    fill_disk(terminal.sees("Make the flag"));

    terminal.types("quit\r").sees("Repeat the command").types("quit\r");
    terminal.sees("your latest inputs were not saved").ends();
}
