//! The blackboard of a class: as lines for a terminal and the plain mode, and as data for a page.

use podlab_engine::SimDuration;
use schemars::JsonSchema;
use serde::Serialize;

use super::ClassLink;
use crate::locale::{Locale, minutes_and_seconds};
use crate::remark::Remark;
use crate::symbols::Meaning;

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Blackboard {
    timer: Option<Remark>,
    /// For the teacher. A seat has it in its status, where it can be dismissed.
    message: Option<String>,
    /// For a seat, the latest first.
    commands: Vec<String>,
    presentation: Option<Presentation>,
}

/// What the room reads beside the teacher's cluster. It has no names.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
struct Presentation {
    code: String,
    attendance: String,
}

impl Blackboard {
    pub fn of(link: &ClassLink, locale: &Locale) -> Self {
        let timer = link.blackboard().seconds_left().map(|seconds| match seconds {
            0 => Remark { text: locale.text("class-timer-over"), meaning: Meaning::Bad },
            _ => Remark {
                text: minutes_and_seconds(SimDuration::from_secs(seconds)),
                meaning: Meaning::Key,
            },
        });

        let presentation = link.teacher().filter(|it| it.is_presenting()).map(|teacher| {
            let seats = &teacher.client.seats;
            let values = [
                ("seats", seats.len().into()),
                ("finished", seats.values().filter(|it| it.is_finished).count().into()),
                ("hands", seats.values().filter(|it| it.hand_since.is_some()).count().into()),
            ];
            let attendance = locale.with("class-attendance", &values);
            Presentation { code: teacher.client.class.code.clone(), attendance }
        });

        let message = link.teacher().and(link.blackboard().board.message.clone());
        Self { timer, message, commands: commands(link).to_vec(), presentation }
    }
}

fn commands(link: &ClassLink) -> &[String] {
    link.seat().map_or(&[], |seat| seat.typing_along.commands())
}

/// A command of several lines as one.
pub fn first_line(command: &str) -> String {
    match command.split_once('\n') {
        Some((first, _)) => format!("{first} ..."),
        None => command.to_owned(),
    }
}

/// The timer goes by minutes here, since the plain mode prints each change.
pub fn lines(link: &ClassLink, locale: &Locale) -> Vec<(String, Meaning)> {
    let command = commands(link).first().map(|command| {
        (locale.with("class-typed", &[("command", first_line(command).into())]), Meaning::Accent)
    });
    let timer = link.blackboard().seconds_left().map(|seconds| match seconds.div_ceil(60) {
        0 => (locale.text("class-timer-over"), Meaning::Warning),
        minutes => (locale.with("class-timer-left", &[("minutes", minutes.into())]), Meaning::Key),
    });
    command.into_iter().chain(timer).collect()
}
