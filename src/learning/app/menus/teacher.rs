//! The teacher's menus.

use std::sync::Arc;

use podlab_classroom::blackboard::{HasBlackboard, Post};
use podlab_classroom::failures::Deed;
use podlab_classroom::guests::Merge;
use podlab_classroom::programme::{ListedLesson, Pace};
use podlab_classroom::protocol::{Instruction, Order, SeatRow, grouped};
use podlab_engine::Sort;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::failure::{self, Group, Plan};
use podlab_scenario::{Scenario, catalog, waiver};
use podlab_session::{ComponentName, Fault, Input, Session};

use super::languages;
use super::seat::ask_first;
use crate::class::programme;
use crate::class::teacher::Teacher;
use crate::command::Command;
use crate::command::class::{ClassCommand, Exhibit};
use crate::command::dialog::{Confirm, Index, Menu};
use crate::locale::Locale;
use crate::outcome::words;
use crate::pane::room_answers::fault_name;
use crate::shared::Shared;

const NODES_OFFERED: usize = 5;
const EXTRA_MINUTES: [u32; 7] = [1, 5, 10, 15, 20, 30, 60];
const TIMER_MINUTES: [u16; 9] = [1, 2, 5, 10, 15, 20, 30, 45, 60];
const EXTENSION_HOURS: [u32; 6] = [1, 4, 24, 3 * 24, 7 * 24, 30 * 24];

fn order(order: Order) -> Command {
    Command::Class(ClassCommand::Order(order))
}

fn titled(id: &str, teacher: &Teacher, locale: &Locale) -> String {
    format!("{}: {}", locale.text(id), teacher.targets_text(locale))
}

/// What the main menu depends on, besides the class.
#[derive(Clone, Copy)]
pub struct Circumstances {
    pub is_on_own_copy: bool,
    pub can_share_screen: bool,
}

/// The items of the main menu, each with its text id. A page has buttons for some of them.
pub fn items(
    teacher: &Teacher,
    locale: &Locale,
    session: Option<&Session>,
    Circumstances { is_on_own_copy, can_share_screen }: Circumstances,
) -> Vec<(&'static str, Command)> {
    let is_watching = teacher.watched().is_some();
    let is_taken = teacher.has_taken_over();
    let is_sharing = teacher.is_screen_shared();
    let pause = if teacher.are_targets_paused() { "class-resume" } else { "class-pause" };

    let mut items = Vec::new();
    if is_sharing {
        items.push(("class-stop-sharing", Command::Class(ClassCommand::ToggleSharing)));
    }
    if is_on_own_copy {
        items.push(("class-follow-again", Command::Class(ClassCommand::FollowAgain)));
    }
    if is_watching {
        let id = if is_taken { "class-give-back" } else { "class-take-over" };
        items.push((id, order(Order::TakeOver(!is_taken))));
    } else if session.is_none()
        && let Some(lesson) = teacher.client.lessons.get(teacher.present_lesson())
    {
        items.push(("class-play-own", Command::begin(Arc::clone(lesson))));
    }
    if !is_sharing && can_share_screen {
        items.push(("class-share", Command::Class(ClassCommand::ToggleSharing)));
    }

    if session.is_none() && teacher.targets().is_none() {
        let pace = match teacher.client.programme.pace {
            Pace::Teacher => "class-own-pace",
            Pace::Own => "class-my-pace",
        };
        items.push((pace, Command::Class(ClassCommand::TogglePace)));
    }
    if !is_watching && teacher.client.programme.lessons.iter().any(|lesson| lesson.is_withheld) {
        items.push(("class-release", Command::from(exams(teacher, locale))));
    }
    if is_anybody_in_exam(teacher) {
        items.push(("class-extra-time", Command::from(extra_time(teacher, locale))));
    }
    if session.is_none() && !is_watching {
        items.extend(extension_or_merge(teacher, locale));
        items.push(("class-results", Command::Class(ClassCommand::ShowResults)));
    }
    if !is_watching {
        items.extend(for_the_room(teacher, locale));
    }

    let restart = order(Order::Instruct(Instruction::RestartStep));
    items.extend([
        ("class-write", Command::Class(ClassCommand::WriteMessage)),
        (pause, Command::Class(ClassCommand::TogglePause)),
        ("class-send-failure", Command::Class(ClassCommand::ChooseFault)),
        ("class-catch-up", Command::Class(ClassCommand::CatchUp)),
        ("class-restart-step", confirmed("class-confirm-set-back", restart, teacher, locale)),
        ("class-send-lesson", Command::Class(ClassCommand::ChooseLesson)),
        ("class-language", Command::from(languages::menu(locale))),
    ]);
    items.push(if session.is_some() || is_watching {
        ("class-back", Command::GoHome)
    } else if teacher.targets().is_some() {
        ("class-remove", confirmed("class-confirm-remove", order(Order::Remove), teacher, locale))
    } else {
        let end = Command::Class(ClassCommand::End);
        ("class-end", confirmed("class-confirm-end", end, teacher, locale))
    });
    items
}

pub fn main(
    teacher: &Teacher,
    locale: &Locale,
    session: Option<&Session>,
    circumstances: Circumstances,
) -> Menu {
    // A seat's code is its secret, so it is not shown while the class sees this screen.
    let note = match teacher.watched() {
        Some(seat) if !teacher.is_screen_shared() => {
            locale.with("class-seat-code", &[("code", grouped(&seat.secret).into())])
        }
        _ => String::new(),
    };
    let items = items(teacher, locale, session, circumstances);
    let items = items.into_iter().map(|(id, command)| (locale.text(id), command)).collect();
    Menu::new(titled("class-title", teacher, locale), items).with_note(note)
}

fn for_the_room(teacher: &Teacher, locale: &Locale) -> Vec<(&'static str, Command)> {
    // That of a lesson which the class has left is only in the menu, where it has its title.
    let present = teacher.client.lessons.get(teacher.client.class.lesson).map(|it| it.name());
    let is_present = |name: &String| name == catalog::LAB || Some(name.as_str()) == present;
    let latest = teacher.demonstrated().into_iter().next().filter(is_present);
    let latest = latest.filter(|_| !teacher.is_presenting());
    let mut items = Vec::from_iter(latest.map(|lesson| {
        ("class-go-on-presenting", Command::Class(ClassCommand::GoOnPresenting(lesson)))
    }));
    items.extend([
        ("class-present", Command::from(exhibits(teacher, locale))),
        ("class-timer", Command::from(timers(teacher, locale))),
    ]);
    if teacher.lesson_with_questions().is_some() && !teacher.client.seats.is_empty() {
        items.push(("class-show-votes", Command::Class(ClassCommand::ShowVotes)));
    }
    if let Some(next) = crate::catch_up::class::next_step(teacher, locale) {
        let bring = Command::Class(next.command);
        let command = match next.is_harmless {
            true => bring,
            false => Command::from(Confirm::new(next.question, bring)),
        };
        items.push(("class-next-step", command));
    }

    let board = &teacher.client.blackboard().board;
    if board.message.is_some() || !board.commands.is_empty() {
        items.push(("class-wipe", Command::Class(ClassCommand::Post(Post::Wipe))));
    }
    items
}

/// The demonstrations that can go on. Then new ones: of the class's lesson, in which people can
/// type along, of the lab, and of the rest of the programme. An exam stays secret until it is sent.
fn exhibits(teacher: &Teacher, locale: &Locale) -> Menu {
    let title = |name: &str| match teacher.client.lessons.iter().find(|it| it.name() == name) {
        Some(lesson) => locale.read(&lesson.spec().title).to_owned(),
        None if name == catalog::LAB => locale.text("class-present-lab"),
        None => name.to_owned(),
    };
    let kept = teacher.demonstrated();
    // The first is the one that is open.
    let others = kept.iter().skip(teacher.demonstrations.is_open().into());
    let mut items = Vec::from_iter(others.map(|name| {
        let label = locale.with("class-present-again", &[("title", title(name).into())]);
        (label, Command::Class(ClassCommand::GoOnPresenting(name.clone())))
    }));

    let mut offer = |name: &str, mut label: String, exhibit| {
        if kept.iter().any(|it| it == name) {
            label = locale.with("class-present-anew", &[("title", label.into())]);
        }
        items.push((label, Command::Class(ClassCommand::Present(exhibit))));
    };
    let index = teacher.client.class.lesson;
    if let Some(name) = teacher.client.lessons.get(index).map(|lesson| lesson.name()) {
        if let Some(step) = crate::catch_up::class::step_of_class(teacher, index) {
            let values = [("title", title(name).into()), ("step", (step + 1).into())];
            let label = locale.with("class-present-at-step", &values);
            offer(name, label, Exhibit::Lesson { index, step });
        }
        offer(name, title(name), Exhibit::Lesson { index, step: 0 });
    }
    offer(catalog::LAB, locale.text("class-present-lab"), Exhibit::Lab);
    for listed in teacher.client.programme.lessons.iter().filter(|listed| listed.index != index) {
        let lesson = teacher.client.lessons.get(listed.index);
        if lesson.is_some_and(|lesson| lesson.spec().assessment.is_none()) {
            let label = locale.read(&listed.title).to_owned();
            offer(&listed.name, label, Exhibit::Lesson { index: listed.index, step: 0 });
        }
    }

    Menu::new(locale.text("class-present"), items).with_note(locale.text("class-present-note"))
}

fn timers(teacher: &Teacher, locale: &Locale) -> Menu {
    let set = |minutes| Command::Class(ClassCommand::Post(Post::Timer(minutes)));
    let is_running = teacher.client.blackboard().seconds_left().is_some();
    let stop = is_running.then(|| (locale.text("class-timer-stop"), set(None)));

    let starts = TIMER_MINUTES.map(|minutes| {
        (locale.with("home-minutes", &[("minutes", minutes.into())]), set(Some(minutes)))
    });
    Menu::new(locale.text("class-timer"), stop.into_iter().chain(starts).collect())
        .with_note(locale.text("class-timer-note"))
}

/// Asks the question with this text id before `command` is executed.
fn confirmed(id: &str, command: Command, teacher: &Teacher, locale: &Locale) -> Command {
    let question = locale.with(id, &[("name", teacher.targets_text(locale).into())]);
    Command::from(Confirm::new(question, command))
}

/// The steps to bring people to, with the cursor on that of the class. `None` if there is none.
pub fn steps(teacher: &Teacher, locale: &Locale) -> Option<Menu> {
    let steps = crate::catch_up::class::destinations(teacher, locale);
    let cursor = steps.iter().rposition(|step| step.is_reached_by_class).unwrap_or(0);
    let items = Vec::from_iter(steps.into_iter().map(|step| {
        let confirm = Confirm::new(step.question, Command::Class(step.command));
        (step.label, Command::from(confirm))
    }));
    let title = titled("class-catch-up", teacher, locale);
    (!items.is_empty()).then(|| Menu::new(title, items).with_cursor(cursor))
}

/// The lessons of the programme, with the cursor on the next one, and the challenge.
pub fn lessons(teacher: &Teacher, locale: &Locale) -> Menu {
    let lessons = &teacher.client.programme.lessons;
    let items = lessons.iter().zip(1_usize..).map(|(lesson, number)| {
        let title = locale.read(&lesson.title);
        let place = programme::place(teacher.client.course(), lesson, number, locale);
        (format!("{place} {title}"), send(lesson, teacher, locale))
    });

    let mut items = Vec::from_iter(items);
    if lessons.iter().all(|lesson| lesson.name != catalog::HARDEN) {
        let values = [("name", teacher.targets_text(locale).into())];
        let question = locale.with("class-add-challenge-question", &values);
        let add = Command::Class(ClassCommand::SendChallenge);
        let add = ask_first(question, "class-add-challenge-yes", add, locale);
        items.push((locale.text("class-add-challenge"), add));
    }

    let present = teacher.client.lessons.get(teacher.present_lesson()).map(|it| it.name());
    let place = lessons.iter().position(|lesson| present == Some(&lesson.name));
    let menu = Menu::new(titled("class-send-lesson", teacher, locale), items);
    let next = place.map_or(0, |place| (place + 1).min(lessons.len() - 1));
    menu.with_cursor(next).with_note(locale.text("class-lesson-note"))
}

/// Sends a lesson. The teacher is asked first if that starts a clock, or takes seats back to step 1.
pub fn send(lesson: &ListedLesson, teacher: &Teacher, locale: &Locale) -> Command {
    let send = order(Order::Lesson(lesson.index));
    let seats = teacher.target_rows();
    let assessment = teacher.client.lessons.get(lesson.index).and_then(|it| it.spec().assessment);

    // The class keeps each earlier text of a lesson, and an attempt continues only with its own text.
    let was_edited = teacher
        .client
        .lessons
        .iter()
        .take(lesson.index)
        .any(|earlier| earlier.name() == lesson.name);

    let (question, yes) = if assessment.is_some() {
        ("class-send-timed-question", "class-send-timed")
    } else if !seats.is_empty() && seats.iter().all(|seat| seat.lesson == lesson.index) {
        ("class-start-over-question", "class-start-over")
    } else if was_edited && !seats.is_empty() {
        ("class-edited-question", "class-send-edited")
    } else {
        return send;
    };
    let values = [
        ("title", locale.read(&lesson.title).into()),
        ("minutes", lesson.minutes.into()),
        ("name", teacher.targets_text(locale).into()),
    ];
    ask_first(locale.with(question, &values), yes, send, locale)
}

/// The item that extends the class if no seat is marked, or merges the one marked guest.
fn extension_or_merge(teacher: &Teacher, locale: &Locale) -> Option<(&'static str, Command)> {
    let class = &teacher.client.class;
    let (id, menu) = match teacher.target_rows()[..] {
        _ if teacher.marked.is_empty() => {
            let id = if teacher.client.has_class_ended() { "class-reopen" } else { "class-extend" };
            (id, extensions(locale.text(id), class.ends_at.saturating_sub(class.now), locale))
        }
        [guest] if teacher.is_guest(guest) => ("class-merge", people(guest, teacher, locale)),
        _ => return None,
    };
    Some((id, Command::from(menu)))
}

fn extensions(title: String, seconds_left: u64, locale: &Locale) -> Menu {
    let items = EXTENSION_HOURS.map(|hours| {
        let label = match hours {
            ..=24 => locale.with("class-more-hours", &[("hours", hours.into())]),
            _ => locale.with("class-more-days", &[("days", (hours / 24).into())]),
        };
        (label, Command::Class(ClassCommand::ExtendClass { hours }))
    });

    let menu = Menu::new(title, items.into());
    if seconds_left == 0 {
        return menu;
    }

    let minutes = seconds_left.div_ceil(60);
    let left = [("days", minutes / 1_440), ("hours", minutes / 60 % 24), ("minutes", minutes % 60)];
    let note = locale.with("class-extend-note", &left.map(|(unit, count)| (unit, count.into())));
    menu.with_note(note)
}

/// The people on the roster, with the cursor on the name that begins most like the guest's.
fn people(guest: &SeatRow, teacher: &Teacher, locale: &Locale) -> Menu {
    let mut people = Vec::from_iter(teacher.client.enrolled().iter());
    people.stable_sort_by_key(|(_, name)| name.to_lowercase());

    let items = people.iter().map(|&(secret, name)| {
        let merge = Merge { guest: guest.secret.clone(), person: secret.clone() };
        let merge = Command::Class(ClassCommand::Merge(merge));
        let values = [("name", guest.name.as_str().into()), ("person", name.as_str().into())];
        let question = locale.with("class-merge-question", &values);
        (name.clone(), ask_first(question, "class-merge-yes", merge, locale))
    });

    let likeness = |name: &str| {
        let letters = name.chars().zip(guest.name.chars());
        letters.take_while(|(own, guests)| own.eq_ignore_ascii_case(guests)).count()
    };
    let cursor = people.iter().enumerate().rev().max_by_key(|(_, (_, name))| likeness(name));
    let title = locale.with("class-merge-title", &[("name", guest.name.as_str().into())]);
    Menu::new(title, items.collect())
        .with_search(None)
        .with_cursor(cursor.map_or(0, |(place, _)| place))
}

/// Of the seats that orders go to. An exam that has run out counts too, since it can go on.
fn is_anybody_in_exam(teacher: &Teacher) -> bool {
    let seats = teacher.target_rows();
    let mut lessons = seats.iter().filter_map(|seat| teacher.client.lessons.get(seat.lesson));
    lessons.any(|it| it.spec().assessment.is_some_and(|it| it.kind == AssessmentKind::Exam))
}

fn extra_time(teacher: &Teacher, locale: &Locale) -> Menu {
    let items = EXTRA_MINUTES.map(|minutes| {
        let label = locale.with("class-extra-minutes", &[("minutes", minutes.into())]);
        (label, Command::Class(ClassCommand::ExtraTime(minutes)))
    });
    Menu::new(titled("class-extra-time", teacher, locale), items.into())
        .with_note(locale.text("class-extra-note"))
}

/// The exams whose answers are not released.
fn exams(teacher: &Teacher, locale: &Locale) -> Menu {
    let withheld = teacher.client.programme.lessons.iter().filter(|lesson| lesson.is_withheld);
    let items = withheld.map(|exam| {
        let release = Command::Class(ClassCommand::Release(exam.name.clone()));
        (locale.read(&exam.title).to_owned(), release)
    });
    Menu::new(locale.text("class-release"), items.collect())
        .with_note(locale.text("class-release-note"))
}

/// All that breaks or repairs a cluster: the faults of the open session, the failures of the lab,
/// and the faults that apply to any cluster of the lesson.
pub fn faults(teacher: &Teacher, locale: &Locale, session: Option<&Session>) -> Menu {
    let lesson = teacher.client.lessons.get(teacher.present_lesson());
    // An exam and the hall have no lab, and whoever has taken a seat over uses its own list.
    let with_lab = lesson
        .filter(|it| it.spec().assessment.is_none() && !it.has_hosts() && !teacher.has_taken_over())
        .cloned();

    let single = |fault: Fault| {
        let (label, warning) = (fault_name(&fault, locale), fault_warning(teacher, &fault));
        let is_repair = waiver::is_repair(&fault);
        let heading = locale.text(if is_repair { "class-repairs" } else { "class-faults" });
        let send = order(Order::Instruct(Instruction::Fault(fault)));
        match warning {
            Some(id) => (heading, (label, confirmed(id, send, teacher, locale))),
            None => (heading, (label, send)),
        }
    };
    let mut rows = Vec::from_iter(own_faults(session).into_iter().map(single));
    let is_repair_on_top = rows.is_empty() && with_lab.is_some();

    let send = |deed| Command::Class(ClassCommand::SendFailure(deed));
    if with_lab.is_some() {
        let repair = (locale.text("class-repair-failure"), send(Deed::RepairLast));
        rows.push((locale.text("class-repairs"), repair));
    }
    let first_failure = rows.len();
    let is_waived = lessons_at_work(teacher).into_iter().any(waiver::has_conditions);
    let watched = session.filter(|_| teacher.watched().is_some());
    let at_step = with_lab
        .as_ref()
        .filter(|_| watched.is_none())
        .and_then(|_| crate::catch_up::class::session_of_class(teacher, teacher.present_lesson()));
    let sample = watched.or(at_step.as_ref()).map(Session::cluster);
    let mut first_with_target = None;
    for failure in with_lab.iter().flat_map(|lesson| failure::all(lesson)) {
        let mut command = send(Deed::Cause(failure.name.clone()));
        if is_waived {
            command = confirmed("class-confirm-fault", command, teacher, locale);
        }
        let mut title = locale.read(&failure.title).to_owned();
        if sample.is_some_and(|cluster| Plan::new(failure, cluster, None).is_err()) {
            title = locale.with("class-without-target", &[("title", title.into())]);
        } else if failure.group != Group::ControlPlane {
            // `x` and enter must not take everybody's kubectl away.
            first_with_target.get_or_insert(rows.len());
        }
        rows.push((words::group(locale, failure.group), (title, command)));
    }
    rows.extend(common_faults(lesson.map(AsRef::as_ref)).into_iter().map(single));

    let note = if with_lab.is_some() { "class-failure-note" } else { "class-fault-note" };
    let find = move |typed: &str| {
        let all = with_lab.as_deref().map_or_else(Vec::new, failure::all);
        let found = failure::search(&all, typed).into_iter();
        let places = found.filter_map(|found| all.iter().position(|it| it.name == found.name));
        places.map(|place| first_failure + place).collect()
    };
    let (headings, items) = rows.into_iter().unzip();
    Menu::new(titled("class-send-failure", teacher, locale), items)
        .with_search(Some(Index { headings, find: Shared(Arc::new(find)) }))
        .with_cursor(first_with_target.filter(|_| is_repair_on_top).unwrap_or(0))
        .with_note(locale.text(note))
}

/// The latest comes first.
fn own_faults(session: Option<&Session>) -> Vec<Fault> {
    let inputs = session.into_iter().flat_map(Session::learner_inputs).map(|entry| &entry.input);
    let mut faults: Vec<Fault> = inputs
        .filter_map(
            |input| if let Input::Fault(fault) = input { Some(fault.clone()) } else { None },
        )
        .collect();
    faults.reverse();
    faults
}

fn common_faults(lesson: Option<&Scenario>) -> Vec<Fault> {
    let mut faults = Vec::new();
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
    faults
}

/// Of the seats that orders go to.
fn lessons_at_work(teacher: &Teacher) -> Vec<&Scenario> {
    let working = teacher.target_rows().into_iter().filter(|seat| !seat.is_finished);
    working.filter_map(|seat| teacher.client.lessons.get(seat.lesson)).map(AsRef::as_ref).collect()
}

/// The text id of what the teacher has to know first, if a fault bears on the points.
fn fault_warning(teacher: &Teacher, fault: &Fault) -> Option<&'static str> {
    let lessons = lessons_at_work(teacher);
    if !waiver::is_repair(fault) && lessons.iter().any(|it| it.spec().assessment.is_some()) {
        Some("class-confirm-fault-in-exam")
    } else {
        let is_waived = lessons.iter().any(|lesson| waiver::is_granted_by(fault, lesson));
        is_waived.then_some("class-confirm-fault")
    }
}
