//! A message of several rows, such as that of a reached limit, covers nothing.

use podlab_app::symbols::Meaning;
use podlab_scenario::Language;
use podlab_test_macros::slow;

use super::{LARGE, SMALL, frame, plain};
use crate::TerminalApp;
use crate::capture::picture;
use crate::event::Event;
use crate::theme::{Colours, Theme};

/// The sandbox with its prompt open, and the message that 10,000 Pods would bring.
fn at_the_limit(theme: Theme, language: Language) -> TerminalApp {
    let mut app = super::lesson_in(theme, language);
    frame(&mut app, "? ;", SMALL);

    let locale = &app.locale;
    let what = locale.with("limit-pods", &[("max", "10330".into())]);
    let reached = locale.with("limit-reached", &[("what", what.into())]);
    let text = format!("{reached} {}", locale.text("limit-paused"));
    app.notifier.show_persistent(text, Meaning::Bad);
    app
}

#[test]
fn the_message_of_a_limit_leaves_prompt_clock_and_keys_in_view() {
    let shown =
        |size| picture::text(&frame(&mut at_the_limit(plain(), Language::English), "", size));

    insta::assert_snapshot!("limit-80x24", shown(SMALL));
    insta::assert_snapshot!("limit-120x36", shown(LARGE));
}

#[slow]
#[test]
fn the_bars_below_a_long_message_are_as_without_it() {
    let bars = |app: &mut TerminalApp| -> Vec<String> {
        picture::text(&frame(app, "", SMALL)).lines().skip(22).map(str::to_owned).collect()
    };

    for language in Language::ALL {
        let mut app = at_the_limit(plain(), language);
        let with_message = bars(&mut app);
        app.notifier.dismiss();
        assert_eq!(with_message, bars(&mut app), "{language}");
    }
}

#[test]
fn every_row_of_a_long_message_has_the_background_of_a_bar() {
    let theme = Theme { colours: Colours::True, ..plain() };
    let buffer = frame(&mut at_the_limit(theme, Language::English), "", SMALL);

    let shown = picture::text(&buffer);
    let first = shown.lines().position(|row| row.contains("its own limit")).unwrap() as u16;
    for row in first..first + 3 {
        assert!(
            (0..80).all(|column| Some(buffer[(column, row)].bg) == theme.style(Meaning::Bar).bg),
            "row {row}"
        );
    }
}

#[slow]
#[test]
fn a_click_selects_the_row_that_was_drawn_above_a_long_message() {
    let mut app = super::in_lesson_layout();
    frame(&mut app, &format!("? ':clusterroles' enter {}", "down ".repeat(40)), SMALL);
    app.notifier.show_persistent("word ".repeat(40), Meaning::Bad);

    let table = picture::text(&frame(&mut app, "", SMALL));
    let row = table.lines().nth(8).unwrap();
    let name = row.split([' ', '│']).find(|word| word.starts_with("system:")).expect(&table);
    app.on(Event::Click { column: 10, row: 8 });

    let described = picture::text(&frame(&mut app, "d", SMALL));
    let is_named = |line: &str| line.contains("Name:") && line.contains(name);
    assert!(described.lines().any(is_named), "{name}\n{described}");
}
