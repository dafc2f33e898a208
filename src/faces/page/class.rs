//! The bar of a class, and the commands of the teacher's page.

use podlab_app::button::{Button, Key, WebCommand};
use podlab_app::class::ClassLink;
use podlab_app::class::blackboard::Blackboard;
use podlab_app::command::Command;
use podlab_app::command::class::ClassCommand;
use podlab_app::remark::Remark;
use podlab_app::update::class::circumstances;
use podlab_app::{App, menus};
use podlab_classroom::protocol::SeatId;
use schemars::JsonSchema;
use serde::Serialize;

/// The items of the teacher's menu that have a button above the list, whenever the menu has them.
const FOR_EVERYBODY: &[&str] = &[
    "class-go-on-presenting",
    "class-present",
    "class-show-votes",
    "class-next-step",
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
    "class-show-votes",
    "class-next-step",
    "class-write",
    "class-timer",
    "class-back",
];

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ClassBar {
    remarks: Vec<Remark>,
    buttons: Vec<Button>,
    blackboard: Blackboard,
    /// Whether a seat shows the teacher's screen, which needs the room of its shell too.
    is_covered: bool,
}

impl ClassBar {
    pub(crate) fn of(app: &App) -> Option<Self> {
        let link = app.class.as_ref()?;
        let button = |text, key| Button::new(app.locale.text(text), WebCommand::Press { key });
        let hand = link.seat().map(|seat| match seat.client.state.is_hand_up {
            true => button("class-lower-hand", Key::Hand),
            false => button("class-raise-hand", Key::Hand),
        });

        let remarks = link.status(&app.locale, app.session()).into_iter();
        let menu = button("class-title", Key::ClassMenu).with_keys("ctrl-o");
        Some(Self {
            remarks: remarks.map(|(text, meaning)| Remark { text, meaning }).collect(),
            buttons: hand.into_iter().chain(teachers_buttons(app)).chain([menu]).collect(),
            blackboard: Blackboard::of(link, &app.locale),
            is_covered: app.is_covered(),
        })
    }
}

fn items(app: &App) -> Vec<(&'static str, Command)> {
    match app.class.as_ref().and_then(ClassLink::teacher) {
        Some(teacher) => {
            menus::teacher::items(teacher, &app.locale, app.session(), circumstances(app))
        }
        None => Vec::new(),
    }
}

fn teachers_buttons(app: &App) -> Vec<Button> {
    let wanted = match app.class.as_ref().and_then(ClassLink::teacher) {
        Some(teacher) if teacher.watched().is_some() || app.active.is_some() => IN_CLUSTER,
        Some(teacher) if !teacher.marked.is_empty() => FOR_MARKED,
        Some(teacher) if teacher.shows_list() && teacher.client.has_class_ended() => AFTER_THE_END,
        Some(teacher) if teacher.shows_list() => FOR_EVERYBODY,
        _ => return Vec::new(),
    };

    let items = items(app);
    let offered = wanted.iter().filter(|id| items.iter().any(|(item, _)| item == *id));
    let button = |id: &&str| {
        Button::new(app.locale.text(id), WebCommand::Teach { item: (*id).to_owned() })
            .main_if(*id == "class-go-on-presenting")
    };
    offered.map(button).collect()
}

/// `None` if the item has gone while the click was on its way.
pub(crate) fn item(app: &App, id: &str) -> Option<Command> {
    items(app).into_iter().find_map(|(item, command)| (item == id).then_some(command))
}

pub(crate) fn send_lesson(app: &App, index: usize) -> Option<Command> {
    let teacher = app.class.as_ref()?.teacher()?;
    let lesson = teacher.client.programme.lessons.iter().find(|it| it.index == index)?;
    Some(menus::teacher::send(lesson, teacher, &app.locale))
}

pub(crate) fn mark(app: &App, mut seats: Vec<SeatId>, is_marked: bool) -> Vec<Command> {
    let Some(teacher) = app.class.as_ref().and_then(ClassLink::teacher) else { return Vec::new() };
    seats.retain(|seat| teacher.marked.contains(seat) != is_marked);
    seats.into_iter().map(|seat| Command::Class(ClassCommand::Mark(seat))).collect()
}
