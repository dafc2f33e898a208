//! Pasted text arrives whole and as it was, however long it is and however the terminal sends it.

use std::sync::Arc;

use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_tui::TerminalApp;
use podlab_tui::event::Event;

use super::LESSON;
use crate::harness::{assert_shows, at_home, press, slow};

const MANIFEST: &str =
    "metadata:\n  name: web\nspec:\n  containers:\n  - name: web\n    image: nginx\n";

fn in_lesson(keys: &str) -> TerminalApp {
    let mut app = at_home();
    app.open(Arc::new(podlab_scenario::load::load("flag.yaml", LESSON).unwrap())).unwrap();
    press(&mut app, keys);
    app
}

fn as_keys(text: &str) -> impl Iterator<Item = Event> {
    let code = |letter| if letter == '\n' { KeyCode::Enter } else { KeyCode::Char(letter) };
    text.chars().map(move |letter| Event::Key(KeyEvent::new(code(letter), KeyModifiers::NONE)))
}

/// In quadratic time this would take hours.
#[slow]
#[test]
fn a_megabyte_can_be_pasted_into_every_line_of_input() {
    // The shell's line holds a million characters.
    let text = format!("{}the-end", "x".repeat(999_990));
    let mut app = in_lesson("");
    for opening in ["? ':pods' enter /", "? x", "esc"] {
        press(&mut app, opening);
        app.on(Event::Paste(text.clone()));
        let screen = press(&mut app, "backspace 'D'").replace("┃\n│", "").replace("│\n│", "");
        assert!(opening == "? x" || screen.contains("xthe-enD"), "{opening}\n{screen}");
        press(&mut app, "enter wait:50ms");
    }
}

#[test]
fn a_long_paste_that_arrives_as_keys_is_taken_whole() {
    let text = format!("{}the-end", "word ".repeat(20_000));
    for opening in ["", "'nano notes' enter"] {
        let mut app = in_lesson(opening);
        app.on_burst(as_keys(&text));
        assert_shows(&mut app, "", "the-end");
    }
}

#[test]
fn yaml_that_arrives_as_keys_makes_no_staircase_and_typing_is_still_indented() {
    let saved = |app: &mut TerminalApp| {
        press(app, "ctrl-s wait:50ms");
        let file = app.session().unwrap().cluster().workstation().read_file("new.yaml").unwrap();
        String::from_utf8(file.to_vec()).unwrap()
    };

    let mut app = in_lesson("");
    app.on_burst(as_keys(&format!("nano new.yaml\n{MANIFEST}")));
    assert_eq!(saved(&mut app), MANIFEST);

    app.on_burst(as_keys("status:\n"));
    app.on_burst(as_keys("phase: x"));
    assert_eq!(saved(&mut app), format!("{MANIFEST}status:\n  phase: x\n"));
}

#[slow]
#[test]
#[cfg(unix)]
fn a_terminal_without_bracketed_paste_makes_no_staircase() {
    let folder = super::folder_with(LESSON);
    let mut terminal = crate::harness::Terminal::start(folder.path(), "play flag.yaml");
    terminal.sees("ctrl-q").types("nano new.yaml\r").sees("Write Out");
    terminal
        .types(&MANIFEST.replace('\n', "\r"))
        .sees("image: nginx")
        .types("\x13\x18")
        .sees("? help");
    // F4 makes room for the whole file.
    terminal.types("\x1bOScat new.yaml; echo the $((1+1))nd\r").sees("the 2nd");

    let screen = terminal.screen();
    assert!(MANIFEST.lines().all(|line| screen.contains(&format!("\n {line}"))), "{screen}");
}
