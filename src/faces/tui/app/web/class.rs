//! The bar of a class, and the commands of the teacher's page.

use schemars::JsonSchema;
use serde::Serialize;

use podlab_app::action::ClassCommand;
use podlab_app::class::ClassLink;
use podlab_app::class::blackboard::Blackboard;
use podlab_app::screen_name::ScreenName;
use podlab_app::web::command::{Button, Command, Key};
use podlab_app::web::content::Remark;
use podlab_classroom::protocol::SeatId;

use crate::app::class_command::circumstances;
use crate::app::class_sync;
use crate::app::ui::Ui;
use crate::screen::class::teacher_menus;
use crate::screen::ui_command::UiCommand;

/// The items of the teacher's menu that have a button above the list, whenever the menu has them.
const FOR_EVERYBODY: &[&str] = &[
    "class-go-on-presenting",
    "class-present",
    "class-write",
    "class-timer",
    "class-pause",
    "class-resume",
    "class-send-failure",
    "class-extra-time",
];
/// The same while seats are marked.
const FOR_MARKED: &[&str] = &[
    "class-merge",
    "class-catch-up",
    "class-write",
    "class-pause",
    "class-resume",
    "class-send-failure",
    "class-extra-time",
];
const AFTER_THE_END: &[&str] = &["class-release", "class-reopen"];
const IN_CLUSTER: &[&str] = &[
    "class-follow-again",
    "class-take-over",
    "class-give-back",
    "class-write",
    "class-timer",
    "class-back",
];

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct ClassBar {
    remarks: Vec<Remark>,
    buttons: Vec<Button>,
    blackboard: Blackboard,
    /// Whether a seat shows the teacher's screen, which needs the room of its shell too.
    is_covered: bool,
}

impl ClassBar {
    pub(super) fn of(ui: &Ui) -> Option<Self> {
        let link = ui.class.as_ref()?;
        let button = |text, key| Button::new(ui.locale.text(text), Command::Press { key });
        let hand = link.seat().map(|seat| match seat.client.state.is_hand_up {
            true => button("class-lower-hand", Key::Hand),
            false => button("class-raise-hand", Key::Hand),
        });

        let remarks = link.status(&ui.locale, ui.session()).into_iter();
        let menu = button("class-title", Key::ClassMenu).with_keys("ctrl-o");
        Some(Self {
            remarks: remarks.map(|(text, meaning)| Remark { text, meaning }).collect(),
            buttons: hand.into_iter().chain(teachers_buttons(ui)).chain([menu]).collect(),
            blackboard: Blackboard::of(link, &ui.locale),
            is_covered: class_sync::is_covered(ui),
        })
    }
}

fn items(ui: &Ui) -> Vec<(&'static str, UiCommand)> {
    match ui.class.as_ref().and_then(ClassLink::teacher) {
        Some(teacher) => teacher_menus::items(teacher, &ui.locale, ui.session(), circumstances(ui)),
        None => Vec::new(),
    }
}

fn teachers_buttons(ui: &Ui) -> Vec<Button> {
    let wanted = match ui.class.as_ref().and_then(ClassLink::teacher) {
        Some(teacher) if teacher.watched().is_some() || ui.active.is_some() => IN_CLUSTER,
        Some(teacher) if !teacher.marked.is_empty() => FOR_MARKED,
        Some(teacher) if teacher.shows_list() && teacher.has_class_ended() => AFTER_THE_END,
        Some(teacher) if teacher.shows_list() => FOR_EVERYBODY,
        _ => return Vec::new(),
    };

    let items = items(ui);
    let offered = wanted.iter().filter(|id| items.iter().any(|(item, _)| item == *id));
    let button = |id: &&str| {
        Button::new(ui.locale.text(id), Command::Teach { item: (*id).to_owned() })
            .main_if(*id == "class-go-on-presenting")
    };
    offered.map(button).collect()
}

pub(super) fn choose_item(ui: &mut Ui, id: &str) {
    // The item may have gone while the click was on its way.
    if let Some((_, command)) = items(ui).into_iter().find(|(item, _)| *item == id) {
        ui.stack.remove(ScreenName::Prompt);
        ui.execute(command);
    }
}

pub(super) fn send_lesson(ui: &mut Ui, index: usize) {
    let Some(teacher) = ui.class.as_ref().and_then(ClassLink::teacher) else { return };
    if let Some(lesson) = teacher.client.programme.lessons.iter().find(|it| it.index == index) {
        let command = teacher_menus::send(lesson, teacher, &ui.locale);
        ui.execute(command);
    }
}

pub(super) fn mark(ui: &mut Ui, mut seats: Vec<SeatId>, is_marked: bool) {
    let Some(teacher) = ui.class.as_ref().and_then(ClassLink::teacher) else { return };
    seats.retain(|seat| teacher.marked.contains(seat) != is_marked);
    for seat in seats {
        ui.execute(UiCommand::Class(ClassCommand::Mark(seat)));
    }
}
