//! The time bar: the clock, the pace, and the run as a line with actions and lost requests.

use podlab_app::App;
use podlab_app::button::{Button, Key, WebCommand};
use podlab_app::command::Command;
use podlab_app::context::Medium;
use podlab_app::guidance::assessment;
use podlab_app::locale::minutes_and_seconds;
use podlab_app::menus::speeds;
use podlab_app::outcome::results::Summary;
use podlab_app::pane::trace::digest::Digest;
use podlab_app::pane::trace::origin::{Author, Origins};
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::time_command::TimeCommand;
use podlab_app::web::buttons::press;
use podlab_engine::{SimTime, Sort, SortedSet};
use podlab_session::Session;
use schemars::JsonSchema;
use serde::Serialize;

/// Of more actions, only the last have a mark.
const MARKS_MAX: usize = 40;

/// Its times are milliseconds since the learner's arrival.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct TimeBar {
    state: State,
    now: u64,
    present: u64,
    clock: String,
    /// `false` in an exam.
    can_look_back: bool,
    pause: Option<Button>,
    /// The one in force is the main one.
    speeds: Vec<Button>,
    marks: Vec<Mark>,
    /// The times in which requests were lost; `None` if nobody sends any.
    losses: Option<Vec<Span>>,
    /// What ends a look at the past.
    ways_out: Vec<Button>,
    buttons: Vec<Button>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "TimeState")]
enum State {
    Running,
    Paused,
    Past,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[schemars(rename = "TimeMark")]
struct Mark {
    at: u64,
    name: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
struct Span {
    from: u64,
    to: u64,
}

impl TimeBar {
    pub(crate) fn is_present(&self) -> bool {
        self.state != State::Past
    }

    /// The cluster of the past knows nothing of what came after, so that is kept from the `last` bar.
    pub(crate) fn of(app: &App, origins: &Digest<Origins>, last: Option<&Self>) -> Option<Self> {
        let active = app.active.as_ref()?;
        let session = &active.session;
        let context = &app.context_for(Medium::Page);
        let state = match session.pace().is_paused() {
            _ if session.is_in_the_past() => State::Past,
            true => State::Paused,
            false => State::Running,
        };

        let can_look_back = !assessment::forbids(session, &Command::Time(TimeCommand::ScrubBack));
        let (marks, losses) = match last.filter(|_| state == State::Past) {
            Some(last) => (last.marks.clone(), last.losses.clone()),
            None if session.lesson().assessment().is_some() => (Vec::new(), None),
            None => (marks(app, active, origins), losses(session)),
        };

        let mut ways_out = Vec::new();
        if state == State::Past {
            ways_out.extend(press(context, "page-rewind", Key::Rewind).map(|it| it.main_if(true)));
            ways_out.push(
                Button::new(context.text("page-present"), WebCommand::Present).with_keys("enter"),
            );
        }
        let fork = match (&active.other, active.is_fork) {
            (None, _) => "page-fork",
            (Some(_), true) => "page-branch-b",
            (Some(_), false) => "page-branch-a",
        };

        // In a sandbox, the status has this button.
        let can_undo = state != State::Past && !marks.is_empty() && !context.is_sandbox();
        let undo = press(context, "page-undo", Key::Undo).filter(|_| can_undo);
        let redo =
            active.view().redos.is_possible(session).then(|| {
                Button::new(context.text("page-redo"), WebCommand::Press { key: Key::Redo })
            });

        let pause = if state == State::Running { "page-pause" } else { "page-resume" };
        let to_speed = |speed: u64| {
            let button = Button::new(speeds::label(speed), WebCommand::Speed { speed });
            button.main_if(speed == session.pace().speed())
        };
        let mut offered: SortedSet<u64> = speeds::offered(session).collect();
        offered.insert(session.pace().speed());

        let now = session.now().since(session.arrived_at());
        Some(Self {
            state,
            // Whole seconds, so that the bar of a running lesson changes only once in each.
            now: if state == State::Running { now.as_secs() * 1_000 } else { now.as_millis() },
            present: if state == State::Running {
                now.as_secs() * 1_000
            } else {
                session.elapsed().as_millis()
            },
            clock: minutes_and_seconds(now),
            can_look_back,
            pause: press(context, pause, Key::Pause),
            speeds: offered.iter().copied().map(to_speed).collect(),
            marks,
            losses,
            ways_out,
            buttons: [undo, redo, press(context, fork, Key::Fork)].into_iter().flatten().collect(),
        })
    }
}

fn marks(app: &App, active: &ActiveSession, origins: &Digest<Origins>) -> Vec<Mark> {
    let session = &active.session;
    let mark = |at: SimTime, name| Mark { at: at.since(session.arrived_at()).as_millis(), name };

    let origins = origins.read(active, ());
    let own = origins.0.iter().rev().filter(|it| it.author == Author::Learner).take(MARKS_MAX);
    let mut marks = Vec::from_iter(own.map(|it| mark(it.cause.at, it.name(&app.locale))));
    marks.reverse();
    if let Some(programme) = active.view().lab.programme() {
        let begun = programme.items.iter().filter(|it| it.has_begun()).take(MARKS_MAX);
        marks.extend(
            begun.map(|it| {
                mark(programme.started_at + it.cue.at, Summary::of(&app.locale, it).name)
            }),
        );
        marks.stable_sort_by_key(|mark| mark.at);
    }
    marks.extend(session.bookmarks().iter().map(|(at, name)| mark(*at, format!("⚑ {name}"))));
    marks
}

fn losses(session: &Session) -> Option<Vec<Span>> {
    let loads = Some(session.cluster().loads()).filter(|loads| !loads.is_empty())?;
    let first = session.arrived_at().as_secs();
    let seconds =
        loads.iter().flat_map(|load| load.seconds().rev().take_while(|(at, _)| *at >= first));
    let bad: SortedSet<u64> =
        seconds.filter(|(_, stats)| stats.lost() > 0).map(|(at, _)| at).collect();

    let mut spans: Vec<Span> = Vec::new();
    for from in bad.iter().map(|second| (second - first) * 1_000) {
        match spans.last_mut().filter(|last| last.to == from) {
            Some(last) => last.to += 1_000,
            None => spans.push(Span { from, to: from + 1_000 }),
        }
    }

    // A request counts in the second in which it was sent, but only once it has timed out.
    let mut failures = loads.iter().filter_map(|load| load.last_failure());
    if failures.any(|(at, _)| session.now().since(at).as_secs() == 0)
        && let Some(last) = spans.last_mut()
    {
        last.to = (session.now().as_secs() + 1 - first) * 1_000;
    }
    Some(spans)
}
