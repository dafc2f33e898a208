//! A program that drives podlab's screens itself, with the types of 0.3.

use std::fmt::Debug;

use podlab::scenario::Language;
use podlab::tui::UiCommand;
use podlab::tui::action::Action;
use podlab::tui::event::{KeyCode, KeyEvent, KeyModifiers};
use podlab::tui::keymap;
use podlab::tui::lesson_list::LessonList;
use podlab::tui::locale::Locale;
use podlab::tui::screen::confirm::Confirm;
use podlab::tui::screen::home::Home;
use podlab::tui::screen::menu::Menu;
use podlab::tui::screen::{Screen, ScreenName, languages};
use podlab::tui::screen_context::ScreenContext;
use podlab::tui::theme::{Colours, Glyphs, Theme};
use podlab_app::state::reading::PageCommand;
use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

fn at_home(test: impl FnOnce(&ScreenContext<'_>)) {
    test(&ScreenContext {
        theme: Theme { colours: Colours::None, glyphs: Glyphs::Unicode },
        locale: &Locale::new(Language::English),
        lesson_list: &LessonList::built_in(None).unwrap(),
        active: None,
        class: None,
        body: Rect::new(0, 0, 80, 24),
        is_front: true,
        front: ScreenName::Home,
    });
}

fn press(screen: &mut dyn Screen, code: KeyCode, context: &ScreenContext<'_>) -> Vec<UiCommand> {
    let action = keymap::action(screen.name(), &KeyEvent::new(code, KeyModifiers::NONE)).unwrap();
    screen.update(&action, context)
}

#[test]
fn the_value_of_a_page_command_can_be_copied_printed_and_compared() {
    fn printed<T: Copy + Debug + Eq>(value: T) -> String {
        format!("{value:?}")
    }

    let UiCommand::Page(value) = UiCommand::Page(PageCommand::Turn(2)) else { unreachable!() };
    assert_eq!(printed(value), "Turn(2)");
}

#[test]
fn home_answers_keys_with_released_commands_and_screens() {
    at_home(|context| {
        let mut home = Home::new(context.lesson_list);
        assert!(matches!(press(&mut home, KeyCode::Enter, context)[..], [UiCommand::Play(_)]));
        assert!(matches!(
            press(&mut home, KeyCode::Char('r'), context)[..],
            [UiCommand::ShowMessage(_)]
        ));

        let Some(UiCommand::Open(mut search)) = press(&mut home, KeyCode::Char('/'), context).pop()
        else {
            panic!("the search does not open")
        };
        let commands = press(search.as_mut(), KeyCode::Char('r'), context);
        assert!(matches!(&commands[..], [UiCommand::SendText(text)] if text == "r"));
    });
}

#[test]
fn dialogs_give_back_the_commands_of_their_caller() {
    at_home(|context| {
        let confirm = Confirm::new("Really?".into(), UiCommand::ClearConsole);
        let items = vec![
            ("Quit".into(), UiCommand::Quit),
            ("Clear".into(), UiCommand::Open(Box::new(confirm))),
        ];
        let mut menu = Menu::new("Mine".into(), items);

        press(&mut menu, KeyCode::Down, context);
        let mut buffer = Buffer::empty(context.body);
        menu.draw(context, context.body, &mut buffer);
        assert!(format!("{buffer:?}").contains("▶ Clear"));

        let Some(UiCommand::Open(mut confirm)) = press(&mut menu, KeyCode::Enter, context).pop()
        else {
            panic!("the question does not open")
        };
        let commands = press(confirm.as_mut(), KeyCode::Char('y'), context);
        assert!(matches!(commands[..], [UiCommand::Close, UiCommand::ClearConsole]));

        let commands = press(&mut languages::menu(context.locale), KeyCode::Enter, context);
        assert!(matches!(
            commands[..],
            [UiCommand::Close, UiCommand::SetLanguage(Language::English)]
        ));
    });
}

#[test]
fn the_released_keymap_has_the_keys_of_each_screen() {
    let has = |screen, hint, action| {
        keymap::on(screen).iter().any(|entry| entry.hint == hint && entry.action == action)
    };
    assert!(has(ScreenName::Lesson, "key-docs", Action::Filter));
    assert!(has(ScreenName::Table, "key-filter", Action::Filter));
    assert!(!has(ScreenName::Table, "key-docs", Action::Filter));
}
