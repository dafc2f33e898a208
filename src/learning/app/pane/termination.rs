//! The events of a Pod's termination as a list of sentences, which each face draws.

use podlab_engine::SimTime;
use podlab_explain::{CauseDetail, PodTermination, TerminationEvent, TimedEvent};

use crate::context::Context;
use crate::symbols::Meaning;
use crate::wording::signal_outcome;

pub enum Row {
    Event {
        /// `+12.345`, from the start of the termination.
        when: String,
        text: String,
        meaning: Meaning,
    },
    /// How often the event above has happened again, and until when.
    Repeats(String),
    /// That the Pod has not gone yet.
    GoesOn(String),
}

/// Of a series of like events, only the first is written out.
#[must_use]
pub fn rows(context: &Context<'_>, termination: &PodTermination) -> Vec<Row> {
    let offset = |at: SimTime| {
        let span = at.since(termination.started_at).as_millis();
        format!("+{}.{:03}", span / 1_000, span % 1_000)
    };
    let row = |event: &TimedEvent<TerminationEvent>| {
        let (text, meaning) = sentence(context, &event.what);
        Row::Event { when: offset(event.at), text, meaning: event_meaning(event, meaning) }
    };

    let mut rows = Vec::new();
    for alike in termination.moments.chunk_by(|one, next| one.what.is_repeat_of(&next.what)) {
        rows.push(row(&alike[0]));
        if let [_, .., last] = alike {
            let values = [("count", (alike.len() - 1).into()), ("at", offset(last.at).into())];
            rows.push(Row::Repeats(context.locale.with("ending-again", &values)));
        }
    }

    if termination.ended_at.is_none() {
        rows.push(Row::GoesOn(context.text("ending-goes-on")));
    }
    rows
}

/// An event in words.
pub(crate) fn sentence(context: &Context<'_>, what: &TerminationEvent) -> (String, Meaning) {
    match what {
        TerminationEvent::Deleted { by } => {
            (context.sentence("ending-deleted", &[("who", by)]), Meaning::Key)
        }
        TerminationEvent::EndedByKubelet(why) => {
            (context.sentence("ending-ends", &[("why", why)]), Meaning::Key)
        }
        TerminationEvent::Stopping { message, .. } => (message.to_string(), Meaning::Busy),
        TerminationEvent::EndpointRemoved { service, by } if by.is_empty() => {
            (context.sentence("ending-slice", &[("service", service)]), Meaning::Accent)
        }
        TerminationEvent::EndpointRemoved { service, by } => (
            context.sentence("ending-proxy", &[("service", service), ("node", by)]),
            Meaning::Accent,
        ),
        TerminationEvent::PreStopStarted(container) => {
            (context.sentence("ending-hook", &[("container", container)]), Meaning::Busy)
        }
        TerminationEvent::PreStopEnded(container, how) => {
            let (id, meaning) = match *how {
                CauseDetail::PRE_STOP_ENDED => ("ending-hook-ended", Meaning::Good),
                CauseDetail::PRE_STOP_FAILED => ("ending-hook-failed", Meaning::Bad),
                _ => ("ending-hook-cut", Meaning::Warning),
            };
            (context.sentence(id, &[("container", container)]), meaning)
        }
        TerminationEvent::Signalled(_, signal) => {
            (signal_outcome::describe(context.locale, signal), Meaning::Text)
        }
        TerminationEvent::LogLine(container, line) => {
            (format!("{container}: {line}"), Meaning::Text)
        }
        TerminationEvent::ProcessEnded { pid, command, code } => {
            let pid = pid.to_string();
            let code = code.to_string();
            (
                context.sentence(
                    "ending-process",
                    &[("pid", &pid), ("code", &code), ("command", command)],
                ),
                Meaning::Muted,
            )
        }
        TerminationEvent::Exited { container, code, reason } => {
            let meaning = match code {
                0 => Meaning::Good,
                // 128 + SIGKILL.
                137 => Meaning::Bad,
                _ => Meaning::Warning,
            };
            let code = code.to_string();
            (
                context.sentence(
                    "ending-exited",
                    &[("container", container), ("code", &code), ("reason", reason)],
                ),
                meaning,
            )
        }
        TerminationEvent::RequestsLost { client, count } => {
            let values = [("count", (*count).into()), ("client", client.to_string().into())];
            (context.locale.with("ending-lost", &values), Meaning::Bad)
        }
        TerminationEvent::RemovedFromApi => (context.text("ending-removed"), Meaning::Gone),
    }
}

pub(crate) fn event_meaning(event: &TimedEvent<TerminationEvent>, otherwise: Meaning) -> Meaning {
    match event {
        event if event.is_kill() => Meaning::Bad,
        event if event.is_unhandled_signal() => Meaning::Warning,
        event if event.is_stop() => Meaning::Busy,
        _ => otherwise,
    }
}
