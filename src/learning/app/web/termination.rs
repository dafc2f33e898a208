//! The termination of a Pod as time lines: its traffic, its hook, its grace period, its containers
//! with their signals, and the requests that were lost.

use podlab_engine::{SimDuration, SimTime};
use podlab_explain::{PodTermination, TerminationEvent};

use super::board::{BoardBlock, Period, TimeLine};
use crate::context::Context;
use crate::symbols::Meaning;

pub fn time_lines(
    context: &Context<'_>,
    termination: &PodTermination,
    now: SimTime,
    axis: SimDuration,
) -> BoardBlock {
    let start = termination.started_at;
    let until = termination.ended_at.unwrap_or(now).max(termination.last_event_at());
    let place = |at: SimTime| {
        (at.since(start).min(axis).as_millis() * 1_000 / axis.as_millis().max(1)) as u16
    };
    let period = |from, to, meaning| Period {
        from: place(from),
        to: place(to),
        meaning,
        label: String::new(),
    };
    // What has not ended yet goes on to the end of what is known.
    let last = |is_end: &dyn Fn(&TerminationEvent) -> bool| {
        termination.moments.iter().rfind(|it| is_end(&it.what)).map_or(until, |it| it.at)
    };

    let exit = last(&|it| matches!(it, TerminationEvent::Exited { .. }));
    let mut life = vec![period(start, exit, Meaning::Good)];
    let [mut chosen, mut hook, mut grace, mut lost] = [const { Vec::new() }; 4];
    for event in &termination.moments {
        let instant = |meaning, label: &str| Period {
            label: label.to_owned(),
            ..period(event.at, event.at, meaning)
        };
        match &event.what {
            TerminationEvent::EndpointRemoved { .. } if chosen.is_empty() => {
                let end = last(
                    &|it| matches!(it, TerminationEvent::EndpointRemoved { by, .. } if !by.is_empty()),
                );
                chosen.push(period(start, end, Meaning::Warning));
            }
            TerminationEvent::PreStopStarted(container) => {
                let end = last(
                    &|it| matches!(it, TerminationEvent::PreStopEnded(of, _) if of == container),
                );
                hook.push(period(event.at, end, Meaning::Busy));
            }
            TerminationEvent::Stopping { .. } if grace.is_empty() => {
                grace.extend(
                    termination.deadline().map(|end| period(event.at, end, Meaning::Accent)),
                );
            }
            TerminationEvent::RequestsLost { .. } => lost.push(instant(Meaning::Bad, "")),
            // The letters are those of the terminal.
            _ if event.is_kill() => life.push(instant(Meaning::Bad, "K")),
            _ if event.is_stop() => life.push(instant(Meaning::Key, "T")),
            _ => {}
        }
    }

    let line = |id, periods| TimeLine { name: context.text(id), periods };
    let lines = vec![
        line("ending-lane-chosen", chosen),
        line("ending-lane-hook", hook),
        line("ending-lane-grace", grace),
        line("ending-lane-life", life),
        line("ending-lane-lost", lost),
    ];
    let end = format!("{}.{} s", axis.as_secs(), axis.as_millis() % 1_000 / 100);
    BoardBlock::TimeLines { lines, end }
}
