//! What the teacher is told of the last failure that was sent: a few counts, and the seats in groups.

use std::cmp::Reverse;

use podlab_classroom::answers::{Cost, Effect, Hindrance, Recovery, Subject};
use podlab_classroom::failures::Deed;
use podlab_classroom::protocol::SeatId;
use podlab_engine::{SimDuration, Sort, SortedMap};
use podlab_scenario::failure;
use podlab_session::Fault;
use schemars::JsonSchema;
use serde::Serialize;

use crate::class::teacher::Teacher;
use crate::locale::Locale;
use crate::outcome::words;
use crate::remark::Remark;
use crate::symbols::Meaning;
use crate::wording::fault_effect;

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct RoomAnswers {
    pub title: String,
    pub counts: Vec<Remark>,
    pub groups: Vec<RoomGroup>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct RoomGroup {
    #[serde(skip)]
    pub fate: Fate,
    pub heading: Remark,
    /// Those that have lost most come first.
    pub seats: Vec<RoomSeat>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct RoomSeat {
    pub seat: SeatId,
    pub name: String,
    /// Empty unless the failure has happened.
    pub cost: String,
}

/// What the seats of a group have in common, in the order of the groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    Harmed,
    Unmeasured,
    Unrecovered,
    Survived,
    Repaired,
    UnderWay,
    Impossible(Hindrance),
    InAssessment,
    Silent,
}

impl Fate {
    fn of(effect: Effect) -> Self {
        match effect {
            Effect::Happened(Some(cost)) if cost.is_harm() => Self::Harmed,
            Effect::Happened(None | Some(Cost { requests_lost: None, .. })) => Self::Unmeasured,
            Effect::Happened(Some(Cost { recovery: Recovery::AfterSeconds(_), .. })) => {
                Self::Survived
            }
            Effect::Happened(_) => Self::Unrecovered,
            Effect::Preparing | Effect::Repairing => Self::UnderWay,
            Effect::Repaired => Self::Repaired,
            Effect::Impossible(hindrance) => Self::Impossible(hindrance),
        }
    }

    fn heading(self, locale: &Locale) -> Remark {
        let not = |reason: String| {
            (locale.sentence("class-fate-impossible", &[("reason", &reason)]), Meaning::Accent)
        };
        let (text, meaning) = match self {
            Self::Harmed => (locale.text("class-fate-harmed"), Meaning::Bad),
            Self::Unmeasured => (locale.text("class-fate-unmeasured"), Meaning::Warning),
            Self::Unrecovered => (locale.text("class-fate-unrecovered"), Meaning::Warning),
            Self::Survived => (locale.text("class-fate-survived"), Meaning::Good),
            Self::Repaired => (locale.text("class-fate-repaired"), Meaning::Good),
            Self::UnderWay => (locale.text("class-fate-under-way"), Meaning::Busy),
            Self::Impossible(Hindrance::Lacks(need)) => not(words::needs(locale, need)),
            Self::Impossible(Hindrance::Undefined) => not(locale.text("class-fate-undefined")),
            Self::Impossible(Hindrance::NoTarget) => not(locale.text("class-fate-no-target")),
            Self::Impossible(Hindrance::CommandFailed) => not(locale.text("class-fate-failed")),
            Self::Impossible(Hindrance::NothingToRepair) => not(locale.text("class-fate-whole")),
            Self::InAssessment => not(locale.text("class-fate-exam")),
            Self::Silent => (locale.text("class-fate-silent"), Meaning::Muted),
        };
        Remark { text, meaning }
    }
}

impl RoomAnswers {
    /// `None` until something has been sent to a seat in its present lesson.
    pub fn of(teacher: &Teacher, locale: &Locale) -> Option<Self> {
        let mut latest = teacher.client.latest_answers();
        let subject = name(&latest.first()?.1.subject, teacher, locale);
        latest.stable_sort_by_key(|(.., effect)| match effect {
            Some(Effect::Happened(Some(cost))) => {
                Reverse((cost.requests_lost, cost.seconds_without_pod))
            }
            _ => Reverse((None, 0)),
        });

        let mut by_fate = SortedMap::<Fate, Vec<RoomSeat>>::new();
        for (seat, dispatch, effect) in latest {
            let fate = match dispatch.ticket {
                Some(_) => effect.map_or(Fate::Silent, Fate::of),
                None => Fate::InAssessment,
            };
            let cost = match effect {
                Some(Effect::Happened(Some(cost))) => in_words(&cost, locale),
                Some(Effect::Happened(None)) => locale.text("class-cost-none"),
                _ => String::new(),
            };
            let name = teacher.client.seats[&seat].name.clone();
            by_fate.entry(fate).or_default().push(RoomSeat { seat, name, cost });
        }

        let group =
            |(fate, seats): (Fate, _)| RoomGroup { fate, heading: fate.heading(locale), seats };
        let groups = Vec::from_iter(by_fate.into_iter().map(group));
        Some(Self {
            title: locale.sentence("class-answers", &[("fault", &subject)]),
            counts: counts(&groups, locale),
            groups,
        })
    }
}

/// Such as `power off node-1`.
pub fn fault_name(fault: &Fault, locale: &Locale) -> String {
    format!("{} {}", locale.text(fault_effect::caption(fault)), fault.target())
}

fn name(subject: &Subject, teacher: &Teacher, locale: &Locale) -> String {
    match subject {
        Subject::Fault(fault) => fault_name(fault, locale),
        Subject::Lab(Deed::RepairLast) => locale.text("class-repair-failure"),
        Subject::Lab(Deed::Cause(name)) => {
            let client = &teacher.client;
            let mut lessons =
                client.lessons.get(client.class.lesson).into_iter().chain(&client.lessons);
            let found = lessons.find_map(|lesson| failure::find(lesson, name).ok());
            found.map_or(name.as_str(), |it| words::title(locale, it)).to_owned()
        }
    }
}

fn counts(groups: &[RoomGroup], locale: &Locale) -> Vec<Remark> {
    let remark = |id: &str, meaning, is_counted: fn(Fate) -> bool| {
        let counted = groups.iter().filter(|it| is_counted(it.fate));
        let count: usize = counted.map(|it| it.seats.len()).sum();
        (count > 0).then(|| Remark { text: locale.with(id, &[("count", count.into())]), meaning })
    };
    let all = [
        remark("class-count-happened", Meaning::Text, |it| it <= Fate::Survived),
        remark("class-count-harmed", Meaning::Bad, |it| it == Fate::Harmed),
        remark("class-count-unmeasured", Meaning::Warning, |it| it == Fate::Unmeasured),
        remark("class-count-repaired", Meaning::Good, |it| it == Fate::Repaired),
        remark("class-count-under-way", Meaning::Busy, |it| it == Fate::UnderWay),
        remark("class-count-impossible", Meaning::Accent, |it| {
            matches!(it, Fate::Impossible(_) | Fate::InAssessment)
        }),
        remark("class-count-silent", Meaning::Muted, |it| it == Fate::Silent),
    ];
    all.into_iter().flatten().collect()
}

fn in_words(cost: &Cost, locale: &Locale) -> String {
    let timed = |id, seconds: u64| {
        // A seat may claim any number.
        let span = SimDuration::from_secs(seconds.min(u32::MAX.into()));
        locale.sentence(id, &[("time", &words::time(locale, span))])
    };
    let lasting = |id, seconds| (seconds > 0).then(|| timed(id, seconds));

    let parts = [
        Some(match cost.requests_lost {
            Some(lost) => locale.sentence("lab-note-lost", &[("lost", &words::count(lost))]),
            None => locale.text("class-cost-no-requests"),
        }),
        lasting("lab-all-down", cost.seconds_without_pod),
        lasting("class-cost-read-only", cost.seconds_without_changes),
        cost.has_lost_data.then(|| locale.text("lab-all-data")),
        Some(match cost.recovery {
            Recovery::NotYet => locale.text("class-cost-not-yet"),
            Recovery::AfterSeconds(seconds) => timed("class-cost-recovered", seconds),
            Recovery::NeedsRepair => locale.text("lab-note-stuck"),
        }),
    ];
    Vec::from_iter(parts.into_iter().flatten()).join(" · ")
}
