//! What the command line does to a class that exists already. Whatever it cannot do, it says.

use clap::parser::ValueSource;
use clap::{ArgMatches, Args, Command, FromArgMatches};

use podlab_classroom::arrangements::Arrangements;
use podlab_classroom::class::Class;
use podlab_classroom::schedule::{Schedule, Term};

/// The defaults of `--duration` and `--keep`.
const DEFAULT_TERM: Term = Term { duration_seconds: 12 * 3_600, keep_seconds: 7 * 86_400 };

/// Which of the options with a default were given. A default must not change a class that exists.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct GivenOptions {
    duration: bool,
    keep: bool,
}

impl FromArgMatches for GivenOptions {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let is_given = |id| matches.value_source(id) == Some(ValueSource::CommandLine);
        Ok(Self { duration: is_given("duration"), keep: is_given("keep") })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        Self::from_arg_matches(matches).map(|given| *self = given)
    }
}

/// It adds no options of its own.
impl Args for GivenOptions {
    fn augment_args(command: Command) -> Command {
        command
    }

    fn augment_args_for_update(command: Command) -> Command {
        command
    }
}

/// The schedule of the class after `--duration` and `--keep`. A time that is over already is not
/// applied, since a slip would end the class or delete its grades at once.
pub(super) fn schedule(
    class: &Class,
    wanted: Term,
    given: GivenOptions,
    now: u64,
    remarks: &mut Vec<String>,
) -> Schedule {
    // A caller of the library has no command line, and means whatever is not the default.
    let given = GivenOptions {
        duration: given.duration || wanted.duration_seconds != DEFAULT_TERM.duration_seconds,
        keep: given.keep || wanted.keep_seconds != DEFAULT_TERM.keep_seconds,
    };

    let mut schedule = Schedule::of(class);
    let started_at = class.settings.started_at;
    let ends_at = started_at + wanted.duration_seconds;

    // Earlier releases did not store the options, but the time of deletion shows whether they are
    // the same. Those releases read the clock twice, so it may be a second off.
    let is_as_begun = schedule.delete_at.abs_diff(ends_at + wanted.keep_seconds) <= 1;
    if Arrangements::of(class).term.is_none() && is_as_begun {
        schedule.term = wanted;
    }

    if given.duration && wanted.duration_seconds != schedule.term.duration_seconds {
        if ends_at > now {
            schedule.term.duration_seconds = wanted.duration_seconds;
            schedule.ends_at = ends_at;
            schedule.delete_at = ends_at + schedule.term.keep_seconds;
        } else {
            let age = time_span(now - started_at);
            remarks.push(format!(
                "--duration is not applied: it counts from the first start, which was {age} ago."
            ));
        }
    } else if given.duration && schedule.ends_at.abs_diff(ends_at) > 1 {
        remarks.push("--duration is as before, so the end stays where the teacher put it.".into());
    }

    if given.keep && wanted.keep_seconds != schedule.term.keep_seconds {
        if schedule.ends_at + wanted.keep_seconds > now {
            schedule.term.keep_seconds = wanted.keep_seconds;
            schedule.delete_at = schedule.ends_at + wanted.keep_seconds;
        } else {
            remarks.push("--keep is not applied: the class would be deleted at once.".into());
        }
    }

    if schedule.ends_at <= now {
        remarks.push(
            "To reopen the class, give a longer --duration, or use the teacher's menu.".into(),
        );
    }
    schedule
}

/// Says how the programme differs from the lessons that the command line has `named`.
pub(super) fn programme_remarks(class: &Class, named: &[String]) -> Vec<String> {
    let names = class.programme().into_iter().map(|index| class.lessons[index].name().to_owned());
    let (kept, others): (Vec<_>, Vec<_>) = names.partition(|name| named.contains(name));

    let mut remarks = Vec::new();
    if !others.is_empty() {
        let others = others.join(", ");
        remarks.push(format!("Lessons of an earlier start stay in the programme: {others}."));
    }
    if kept != named {
        remarks.push("The programme keeps its order, and new lessons come last.".to_owned());
    }
    remarks
}

pub(super) fn time_span(seconds: u64) -> String {
    match seconds.div_ceil(60) {
        minutes @ ..120 => format!("{minutes} min"),
        minutes @ ..2_880 => format!("{} h", minutes / 60),
        minutes => format!("{} days", minutes / 1_440),
    }
}
