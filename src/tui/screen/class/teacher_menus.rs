//! The teacher's menus.

use std::sync::Arc;

use podlab_classroom::protocol::{Instruction, Order, grouped};
use podlab_session::{ComponentName, Fault, Input, Session};

use crate::action::ClassCommand;
use crate::class::teacher::Teacher;
use crate::locale::Locale;
use crate::screen::confirm::Confirm;
use crate::screen::menu::Menu;
use crate::screen::ui_command::UiCommand;
use crate::screen::{fault, languages};

const NODES_OFFERED: usize = 5;

fn order(order: Order) -> UiCommand {
    UiCommand::Class(ClassCommand::Order(order))
}

fn titled(id: &str, teacher: &Teacher, locale: &Locale) -> String {
    format!("{}: {}", locale.text(id), teacher.targets_text(locale))
}

fn present_lesson(teacher: &Teacher) -> usize {
    teacher.first_target().map_or(teacher.client.class.lesson, |seat| seat.lesson)
}

pub(crate) fn main(
    teacher: &Teacher,
    locale: &Locale,
    session: Option<&Session>,
    is_on_own_copy: bool,
) -> Menu {
    let confirmed = |id: &str, command| {
        let question = locale.with(id, &[("name", teacher.targets_text(locale).into())]);
        UiCommand::Open(Box::new(Confirm::new(question, command)))
    };

    let is_watching = teacher.watched().is_some();
    let is_taken = teacher.has_taken_over();
    let is_sharing = teacher.sharing.is_some() || teacher.client.class.is_screen_shared;
    let own_lesson = teacher
        .client
        .lessons
        .get(present_lesson(teacher))
        .filter(|_| session.is_none() && !is_watching);
    let pause = if teacher.are_targets_paused() { "class-resume" } else { "class-pause" };

    let items = [
        is_sharing.then_some(("class-stop-sharing", UiCommand::Class(ClassCommand::ToggleSharing))),
        is_on_own_copy
            .then_some(("class-follow-again", UiCommand::Class(ClassCommand::FollowAgain))),
        is_watching.then(|| {
            (
                if is_taken { "class-give-back" } else { "class-take-over" },
                order(Order::TakeOver(!is_taken)),
            )
        }),
        own_lesson.map(|lesson| ("class-play-own", UiCommand::Begin(Arc::clone(lesson)))),
        (!is_sharing).then_some(("class-share", UiCommand::Class(ClassCommand::ToggleSharing))),
        Some(("class-write", UiCommand::Class(ClassCommand::WriteMessage))),
        Some((pause, UiCommand::Class(ClassCommand::TogglePause))),
        Some(("class-break", UiCommand::Class(ClassCommand::ChooseFault))),
        Some((
            "class-restart-step",
            confirmed("class-confirm-set-back", order(Order::Instruct(Instruction::RestartStep))),
        )),
        Some(("class-send-lesson", UiCommand::Class(ClassCommand::ChooseLesson))),
        Some(("class-language", UiCommand::Open(Box::new(languages::menu(locale))))),
        Some(match teacher.targets() {
            _ if session.is_some() || is_watching => ("class-back", UiCommand::Leave),
            Some(_) => ("class-remove", confirmed("class-confirm-remove", order(Order::Remove))),
            None => {
                ("class-end", confirmed("class-confirm-end", UiCommand::Class(ClassCommand::End)))
            }
        }),
    ];

    let items =
        items.into_iter().flatten().map(|(id, command)| (locale.text(id), command)).collect();
    let code = teacher.watched().filter(|_| !is_sharing).map(|seat| grouped(&seat.secret));
    let note = code.map(|code| locale.with("class-seat-code", &[("code", code.into())]));
    Menu::new(titled("class-title", teacher, locale), items).with_note(note.unwrap_or_default())
}

/// The next lesson is selected.
pub(crate) fn lessons(teacher: &Teacher, locale: &Locale) -> Menu {
    let titles = teacher
        .client
        .lessons
        .iter()
        .map(|lesson| lesson.spec().title.get(locale.language()))
        .enumerate();
    let items = titles
        .map(|(index, title)| (format!("{}. {title}", index + 1), order(Order::Lesson(index))))
        .collect();
    let menu = Menu::new(titled("class-send-lesson", teacher, locale), items);
    menu.with_cursor(present_lesson(teacher) + 1).with_note(locale.text("class-lesson-note"))
}

/// The faults of the open session, the latest first; then those that apply to any cluster of the
/// lesson.
pub(crate) fn faults(teacher: &Teacher, locale: &Locale, session: Option<&Session>) -> Menu {
    let inputs = session.into_iter().flat_map(Session::learner_inputs).map(|entry| &entry.input);
    let mut faults: Vec<Fault> = inputs
        .filter_map(
            |input| if let Input::Fault(fault) = input { Some(fault.clone()) } else { None },
        )
        .collect();
    faults.reverse();

    let lesson = teacher.client.lessons.get(present_lesson(teacher));
    for node in lesson
        .into_iter()
        .flat_map(|lesson| lesson.spec().cluster.worker_names())
        .take(NODES_OFFERED)
    {
        let down = Fault::NodeDown { node: node.clone() };
        let up = Fault::NodeUp { node: node.clone() };
        faults.extend([down, up, Fault::Partition { nodes: vec![node] }]);
    }

    faults.extend([
        Fault::Heal,
        Fault::RegistryDown { registry: None },
        Fault::RegistryUp { registry: None },
    ]);
    for component in ComponentName::ALL {
        faults.extend([
            Fault::StopComponent { component, node: None },
            Fault::StartComponent { component, node: None },
        ]);
    }

    let item = |fault: Fault| {
        (
            format!("{} {}", locale.text(fault::caption(&fault)), fault.target()),
            order(Order::Instruct(Instruction::Fault(fault))),
        )
    };
    Menu::new(titled("class-break", teacher, locale), faults.into_iter().map(item).collect())
        .with_note(locale.text("class-fault-note"))
}
