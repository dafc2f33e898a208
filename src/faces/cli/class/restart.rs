//! What the command line does to a class that exists already. Whatever it cannot do, it says.

use anyhow::{Result, bail};

use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::schedule::Schedule;

use super::classroom::Classroom;

/// A class that would be deleted sooner than this after it is opened gets [`REPRIEVE_SECONDS`].
const OPENING_SECONDS: u64 = 60;
/// Time for the teacher to download the results, or to reopen the class.
const REPRIEVE_SECONDS: u64 = 86_400;

/// The schedule of the class after `--duration` and `--keep`. A time that is over already is not
/// applied, since a slip would end the class or delete its grades at once.
pub(super) fn schedule(
    class: &Class,
    args: &Classroom,
    now: u64,
    remarks: &mut Vec<String>,
) -> Schedule {
    let wanted = args.term();
    let mut schedule = Schedule::of(class);
    let started_at = class.settings.started_at;
    let ends_at = started_at + wanted.duration_seconds;

    if args.duration.is_some() && wanted.duration_seconds != schedule.term.duration_seconds {
        if ends_at > now {
            schedule.term.duration_seconds = wanted.duration_seconds;
            schedule.ends_at = ends_at;
            schedule.delete_at = schedule.term.delete_at(ends_at);
        } else {
            let age = time_span(now - started_at);
            remarks.push(format!(
                "--duration was ignored: it counts from the first start, which was {age} ago."
            ));
        }
    } else if args.duration.is_some() && schedule.ends_at.abs_diff(ends_at) > 1 {
        remarks.push(
            "--duration is unchanged, so the end time that the teacher set still applies.".into(),
        );
    }

    if args.keep.is_some() && wanted.keep_seconds != schedule.term.keep_seconds {
        let delete_at = wanted.delete_at(schedule.ends_at);
        if delete_at.is_none_or(|delete_at| delete_at > now) {
            schedule.term.keep_seconds = wanted.keep_seconds;
            schedule.delete_at = delete_at;
        } else {
            remarks.push("--keep was ignored: the class would be deleted immediately.".into());
        }
    }

    if schedule.ends_at <= now {
        remarks.push(
            "To reopen the class, give a longer --duration, or use the teacher's menu.".into(),
        );
    }
    schedule
}

/// Nobody can do a lesson that is added after the end, so it would only lower everybody's grade.
pub(super) fn check_no_lesson_is_late(
    class: &Class,
    name: &str,
    events: &[Event],
    schedule: &Schedule,
    now: u64,
) -> Result<()> {
    if schedule.ends_at > now {
        return Ok(());
    }

    for event in events {
        if let Event::Lesson(lesson) = event
            && class.lesson_named(lesson.name()).is_none()
        {
            bail!(
                "class \"{name}\" has ended, and adding {} would lower its grades. Start a new \
                 class with --class NAME, or reopen this one with a longer --duration",
                lesson.name()
            );
        }
    }
    Ok(())
}

/// Keeps a class that has ended from being deleted just as the teacher opens it.
pub(super) fn postpone_deletion(schedule: &mut Schedule, now: u64, remarks: &mut Vec<String>) {
    let is_due = schedule.delete_at.is_some_and(|delete_at| delete_at < now + OPENING_SECONDS);
    if is_due && schedule.ends_at <= now {
        schedule.delete_at = Some(now + REPRIEVE_SECONDS);
        remarks.push(
            "The class was due for deletion, which is postponed. To cancel it, use --keep forever."
                .into(),
        );
    }
}

pub(super) fn time_span(seconds: u64) -> String {
    match seconds.div_ceil(60) {
        minutes @ ..120 => format!("{minutes} min"),
        minutes @ ..2_880 => format!("{} h", minutes / 60),
        minutes => format!("{} days", minutes / 1_440),
    }
}
