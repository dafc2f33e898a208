//! The teacher's page: the programme, and the people in groups by what holds them up.

use podlab_classroom::protocol::SeatId;
use podlab_classroom::teacher_client::{Need, Pages};
use podlab_engine::{Sort, SortedMap, SortedSet};
use podlab_scenario::notes;
use schemars::JsonSchema;
use serde::Serialize;

use super::markdown::Reader;
use crate::button::{Button, WebCommand};
use crate::class::programme;
use crate::class::situation::{Place, Situation};
use crate::class::teacher::Teacher;
use crate::context::Context;
use crate::markup::{Node, Tag};
use crate::pane::home::catalogue;
use crate::pane::room_answers::RoomAnswers;
use crate::remark::Remark;
use crate::symbols::Meaning;

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Desk {
    title: String,
    code: String,
    links: Vec<DeskLink>,
    programme: Vec<DeskLesson>,
    /// What the teacher should know of the lesson of the class.
    notes: Vec<Node>,
    /// How many people are in each state, or that nobody has joined.
    counts: Vec<Remark>,
    answers: Option<RoomAnswers>,
    groups: Vec<DeskGroup>,
    /// The people on the roster who have no seat.
    absent: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
struct DeskLink {
    label: String,
    path: String,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct DeskLesson {
    chapter: Option<String>,
    title: String,
    /// Its length, and how many are in it.
    detail: String,
    is_present: bool,
    /// Of the present one: how many are at each step, and last how many have finished.
    steps: Vec<usize>,
    /// It is the main one for the next lesson.
    send: Button,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
struct DeskGroup {
    /// The lesson unless it is that of the class, the step, and its goal.
    place: String,
    /// What holds them up. Backticks mark code.
    reason: String,
    meaning: Meaning,
    /// The trainer's notes on their step.
    notes: Vec<Node>,
    people: Vec<DeskPerson>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct DeskPerson {
    seat: SeatId,
    name: String,
    state: Remark,
    step: String,
    time: String,
    /// The hints and the wrong answers.
    trouble: String,
    command: String,
    is_marked: bool,
}

/// What the people of a group have in common.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Common {
    Work { lesson: usize, place: Option<Place> },
    Finished { lesson: usize },
    Away,
}

impl Desk {
    /// `None` unless this is the teacher's app, with no cluster open.
    pub fn of(context: &Context<'_>) -> Option<Self> {
        let teacher =
            context.class?.teacher().filter(|it| it.shows_list() && context.active.is_none())?;
        let client = &teacher.client;
        let everybody = Situation::of_all(teacher);
        let absent = absent(teacher);

        let title = programme::title(client.course(), context.locale);

        let link =
            |id: &str, path: &str| DeskLink { label: context.text(id), path: path.to_owned() };
        let links = Pages::of(client).into_iter().flat_map(|pages| {
            [
                link("class-projector", &pages.projector),
                link("class-cards", &pages.cards),
                link("class-results", &pages.results),
            ]
        });
        Some(Self {
            title,
            code: client.class.code.clone(),
            links: links.collect(),
            programme: programme(context, teacher, &everybody),
            notes: notes(context, teacher),
            counts: counts(context, teacher, &everybody, absent.len()),
            answers: RoomAnswers::of(teacher, context.locale),
            groups: groups(context, teacher, &everybody),
            absent,
        })
    }
}

/// The summary of the class's lesson, and the trainer's notes on its chapter, the course and its steps.
fn notes(context: &Context<'_>, teacher: &Teacher) -> Vec<Node> {
    let client = &teacher.client;
    let Some(lesson) = client.lessons.get(client.class.lesson) else { return Vec::new() };
    let course = client.course();
    let chapter = course.and_then(|it| it.chapter_of(lesson.name()));

    let texts =
        [Some(&lesson.spec().summary), chapter.map(|it| &it.notes), course.map(|it| &it.notes)];
    let read = |text| Reader::inert(context).read(context.read(text));
    let of_steps = (0..lesson.spec().steps.len()).filter_map(|step| {
        let label = Tag::Strong.with_text(format!("{} {}", context.text("lesson-step"), step + 1));
        Some([vec![Tag::P.around(vec![label])], read(notes::of_step(lesson, step)?)].concat())
    });
    texts.into_iter().flatten().map(read).chain(of_steps).flatten().collect()
}

fn absent(teacher: &Teacher) -> Vec<String> {
    let seated: SortedSet<&String> = teacher.client.seats.values().map(|it| &it.secret).collect();
    let missing = teacher.client.enrolled().iter().filter(|(it, _)| !seated.contains(it));

    let mut names = Vec::from_iter(missing.map(|(_, name)| name.clone()));
    names.stable_sort();
    names
}

fn counts(
    context: &Context<'_>,
    teacher: &Teacher,
    everybody: &[Situation<'_>],
    absent: usize,
) -> Vec<Remark> {
    if everybody.is_empty() {
        let text = context.sentence("class-empty", &[("code", &teacher.client.class.code)]);
        return vec![Remark { text, meaning: Meaning::Text }];
    }

    let with = |need| everybody.iter().filter(|it| it.need == need).count();
    let guests = everybody.iter().filter(|it| teacher.is_guest(it.seat)).count();
    let remark = |id: &str, count: usize, meaning| {
        let text = context.locale.with(id, &[("count", count.into())]);
        (count > 0).then_some(Remark { text, meaning })
    };
    let all = [
        remark("class-count-seats", everybody.len(), Meaning::Text),
        remark("class-count-hands", with(Need::HandUp), Meaning::Bad),
        remark("class-count-stuck", with(Need::Stuck), Meaning::Warning),
        remark("class-count-finished", with(Need::Finished), Meaning::Good),
        remark("class-count-away", with(Need::Away), Meaning::Muted),
        remark("class-count-guests", guests, Meaning::Accent),
        remark("class-count-absent", absent, Meaning::Muted),
    ];
    all.into_iter().flatten().collect()
}

fn programme(
    context: &Context<'_>,
    teacher: &Teacher,
    everybody: &[Situation<'_>],
) -> Vec<DeskLesson> {
    let client = &teacher.client;
    // An edited lesson has several texts, so lessons are compared by name.
    let present = client.lessons.get(client.class.lesson);

    let mut lessons: Vec<DeskLesson> = Vec::new();
    for listed in &client.programme.lessons {
        let is_in_it = |it: &&Situation<'_>| it.lesson.is_some_and(|it| it.name() == listed.name);
        let seats = Vec::from_iter(everybody.iter().filter(is_in_it));
        let present = present.filter(|it| it.name() == listed.name);

        let mut steps = Vec::new();
        if let Some(spec) = present.map(|it| it.spec()).filter(|it| it.assessment.is_none()) {
            steps = vec![0; spec.steps.len() + 1];
            for seat in &seats {
                steps[seat.place().map_or(usize::MAX, |it| it.step).min(spec.steps.len())] += 1;
            }
        }

        let mut detail =
            vec![context.locale.with("home-minutes", &[("minutes", listed.minutes.into())])];
        if !seats.is_empty() {
            detail.push(context.locale.with("class-count-seats", &[("count", seats.len().into())]));
        }
        let send =
            Button::new(context.text("class-send"), WebCommand::SendLesson { index: listed.index });
        let is_next = lessons.last().is_some_and(|before| before.is_present);
        lessons.push(DeskLesson {
            chapter: catalogue::chapter_of(context, &listed.name),
            title: context.read(&listed.title).to_owned(),
            detail: detail.join(" · "),
            is_present: present.is_some(),
            steps,
            send: send.main_if(is_next),
        });
    }
    lessons
}

/// Groups with a raised hand come first, and then those with somebody who is stuck.
fn groups(context: &Context<'_>, teacher: &Teacher, everybody: &[Situation<'_>]) -> Vec<DeskGroup> {
    let mut by_common = SortedMap::<Common, Vec<&Situation<'_>>>::new();
    for situation in everybody {
        let lesson = situation.seat.lesson;
        let common = match situation.need {
            Need::Away => Common::Away,
            _ if situation.seat.is_finished => Common::Finished { lesson },
            _ => Common::Work { lesson, place: situation.place() },
        };
        by_common.entry(common).or_default().push(situation);
    }

    let mut groups = Vec::from_iter(by_common.iter());
    groups.stable_sort_by_key(|(_, members)| (members[0].need, members[0].seat.hand_since));
    groups.into_iter().map(|(common, members)| group(context, teacher, *common, members)).collect()
}

fn group(
    context: &Context<'_>,
    teacher: &Teacher,
    common: Common,
    members: &[&Situation<'_>],
) -> DeskGroup {
    let (locale, first) = (context.locale, members[0]);
    let other_lesson = first.lesson.filter(|_| first.seat.lesson != teacher.client.class.lesson);
    let place = [
        other_lesson.map(|lesson| context.read(&lesson.spec().title).to_owned()),
        first.place().map(|it| format!("{} {}", context.text("lesson-step"), it.step + 1)),
        first.task(locale),
    ];
    let place = place.into_iter().flatten().filter(|_| common != Common::Away);

    let people = members.iter().map(|it| {
        let hints = match it.seat.hints {
            0 => String::new(),
            count => locale.with("class-count-hints", &[("count", count.into())]),
        };
        let trouble = [hints, it.mistakes()].into_iter().filter(|it| !it.is_empty());
        DeskPerson {
            seat: it.id,
            name: it.name(locale),
            state: it.state(locale),
            step: it.progress(locale),
            time: it.time(locale),
            trouble: Vec::from_iter(trouble).join(" · "),
            command: it.command().to_owned(),
            is_marked: teacher.marked.contains(&it.id),
        }
    });
    let notes = match (common, first.lesson) {
        (Common::Work { place: Some(place), .. }, Some(it)) => notes::of_step(it, place.step),
        _ => None,
    };
    DeskGroup {
        place: Vec::from_iter(place).join(" · "),
        reason: match common {
            Common::Work { .. } if first.need == Need::Unfinished => {
                context.text("class-group-unfinished")
            }
            Common::Work { .. } => {
                first.reason(locale).unwrap_or_else(|| context.text("class-group-working"))
            }
            Common::Finished { .. } => context.text("class-group-finished"),
            Common::Away => context.text("class-group-away"),
        },
        meaning: first.state(locale).meaning,
        notes: notes.map_or_else(Vec::new, |it| Reader::inert(context).read(context.read(it))),
        people: people.collect(),
    }
}
