//! The words and signs for what is happening to a Pod now: a change, and the requests that it gets.

use podlab_model::{Kind, Pod, Resource};

use super::status;
use crate::context::Context;
use crate::state::pod_changes::{Change, Mark};
use crate::symbols::{Meaning, Symbols};
use podlab_picture::flows::Flows;

impl Change {
    /// In the order in which a summary names them.
    const ALL: [Self; 6] =
        [Self::New, Self::Moved, Self::Restarted, Self::Died, Self::Stopping, Self::Gone];

    pub fn meaning(self) -> Meaning {
        match self {
            Self::New | Self::Moved => Meaning::Accent,
            Self::Restarted | Self::Stopping | Self::Gone => Meaning::Warning,
            Self::Died => Meaning::Bad,
        }
    }

    /// One column wide.
    pub fn sign(self, symbols: Symbols) -> &'static str {
        match self {
            Self::New | Self::Moved => "+",
            Self::Restarted => symbols.pick("↻", "@"),
            Self::Died => "!",
            Self::Stopping | Self::Gone => "-",
        }
    }

    fn text_id(self) -> &'static str {
        match self {
            Self::New => "change-new",
            Self::Moved => "change-moved",
            Self::Restarted => "change-restarted",
            Self::Died => "change-died",
            Self::Stopping => "change-stopping",
            Self::Gone => "change-gone",
        }
    }
}

/// `new`, `from node-2`.
pub fn change_word(context: &Context<'_>, mark: &Mark) -> String {
    match &mark.from {
        Some(node) => context.sentence("change-from", &[("node", node)]),
        None => context.text(mark.change.text_id()),
    }
}

/// `+2 new`, `-1 gone`: one piece for each kind of change that is marked now.
pub fn change_summary(context: &Context<'_>) -> Vec<(String, Meaning)> {
    let Some(active) = context.active else { return Vec::new() };

    let mut pieces = Vec::new();
    for change in Change::ALL {
        let count = active.view.pod_changes.all().filter(|mark| mark.change == change).count();
        if count > 0 {
            let word = context.text(change.text_id());
            pieces.push((
                format!("{}{count} {word}", change.sign(context.symbols)),
                change.meaning(),
            ));
        }
    }
    pieces
}

/// `3/s lost: timed out at web-1`; `None` while a client loses no requests.
pub fn loss(context: &Context<'_>, flows: &Flows, load: usize) -> Option<String> {
    let flow = flows.by_load[load];
    let outcome = flow.failure?.as_str();

    let present = context.objects(Kind::Pod).iter().filter_map(Pod::of);
    let marked = context.active?.view.pod_changes.all().map(|mark| &mark.pod);
    let pod = present.chain(marked).find(|pod| flows.is_lost_at(load, pod));

    let id = match pod {
        Some(_) => "flow-lost-at",
        None if flows.has_lost_at_endpoint(load) => "flow-lost",
        None => "flow-lost-before",
    };
    let name = pod.map(|pod| status::short_name(pod)).unwrap_or_default();
    let count = flow.lost_per_second().to_string();
    Some(context.sentence(id, &[("count", &count), ("outcome", outcome), ("pod", &name)]))
}
