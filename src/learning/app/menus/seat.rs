//! The menus of a seat.

use podlab_classroom::programme::ListedLesson;
use podlab_session::Session;

use super::languages;
use crate::class::blackboard::first_line;
use crate::class::programme::{exam_question, label, place, title};
use crate::class::seat::Seat;
use crate::command::Command;
use crate::command::class::ClassCommand;
use crate::command::dialog::Menu;
use crate::locale::Locale;

/// `is_following` says that another device plays this seat, from which it can be claimed.
pub fn menu(
    seat: &Seat,
    locale: &Locale,
    session: Option<&Session>,
    is_following: bool,
    can_quit: bool,
) -> Menu {
    let hand = if seat.client.state.is_hand_up { "class-lower-hand" } else { "class-raise-hand" };

    let mut items = Vec::new();
    if is_following {
        items.push(("class-claim", Command::Class(ClassCommand::Claim)));
    }
    items.push((hand, Command::Class(ClassCommand::ToggleHand)));
    if seat.may_choose_lesson(session) {
        items.push(("class-choose-lesson", Command::Class(ClassCommand::ChooseLesson)));
    }
    let commands = seat.typing_along.commands();
    if !commands.is_empty() && session.is_some() && !is_following {
        let run = |it: &String| (first_line(it), Command::RunInShell(it.clone()));
        let menu = Menu::new(locale.text("class-commands"), commands.iter().map(run).collect());
        items.push(("class-commands", Command::from(menu)));
    }
    items.push(("class-language", Command::from(languages::menu(locale))));
    if can_quit {
        items.push(("class-quit", Command::Quit));
    }

    let items = items.into_iter().map(|(id, command)| (locale.text(id), command)).collect();
    Menu::new(title(seat.client.course(), locale), items).with_note(seat.code_text(locale))
}

/// The programme, with the cursor on the next lesson.
pub fn lessons(seat: &Seat, locale: &Locale, session: Option<&Session>) -> Menu {
    let lessons = &seat.client.programme.lessons;
    let items = lessons.iter().zip(1_usize..).map(|(lesson, number)| {
        let place = place(seat.client.course(), lesson, number, locale);
        let label = format!("{place} {}", label(lesson, locale, session));
        (label, open(lesson, locale))
    });

    let next = session.and_then(|session| seat.next_lesson(session));
    let cursor = next.and_then(|next| lessons.iter().position(|it| it.index == next.index));
    let menu = Menu::new(locale.text("class-choose-lesson"), items.collect());
    menu.with_cursor(cursor.unwrap_or(0)).with_note(locale.text("class-choose-note"))
}

/// Opens a lesson of the programme. An exam cannot be left again, so the learner is asked first.
pub fn open(lesson: &ListedLesson, locale: &Locale) -> Command {
    let open = Command::Class(ClassCommand::OpenLesson(lesson.index));
    let Some(question) = exam_question(lesson, locale) else { return open };
    ask_first(question, "class-exam-start", open, locale)
}

/// Asks before `command` is executed; `yes` is the text id of that answer. The cursor is on the
/// other one, since enter has led here and may be pressed once too often.
pub fn ask_first(question: String, yes: &str, command: Command, locale: &Locale) -> Command {
    let items = vec![(locale.text("class-not-now"), Command::Handled), (locale.text(yes), command)];
    let menu = Menu::new(locale.text("confirm-title"), items).with_question(question);
    Command::from(menu)
}
