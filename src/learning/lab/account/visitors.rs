//! What the loads of a cluster have noticed since a failure.

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_network::{Load, Outcome};

use super::chronicle::Chronicle;
use crate::fact::Fact;

/// Visitors count as served once none has lost a request for this long, beyond their timeout.
const QUIET: SimDuration = SimDuration::from_secs(2);

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Requests {
    pub(super) sent: u64,
    pub(super) lost: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Visitors {
    before: Requests,
    pub(super) since: Requests,
    pub(super) were_losing: bool,
    pub(super) are_losing: bool,
    /// The end of the last second in which a request was sent and lost.
    pub(super) last_loss: Option<SimTime>,
}

impl Visitors {
    pub(super) fn new(before: &Cluster) -> Self {
        let is_losing = |load: &Load| {
            load.since(before.now().saturating_sub(load.spec.timeout + QUIET)).lost() > 0
        };
        Self {
            before: totals(before),
            since: Requests::default(),
            were_losing: before.loads().iter().any(is_losing),
            are_losing: false,
            last_loss: None,
        }
    }

    pub(super) fn observe(&mut self, cluster: &Cluster, chronicle: &mut Chronicle) {
        let now = totals(cluster);
        let since =
            Requests { sent: now.sent - self.before.sent, lost: now.lost - self.before.lost };
        if since.lost > std::mem::replace(&mut self.since, since).lost {
            self.note_losses(cluster, chronicle);
        }

        let timeouts =
            cluster.loads().iter().map(|it| it.spec.timeout * u64::from(it.spec.retries + 1));
        if let (true, Some(last), Some(timeout)) = (self.are_losing, self.last_loss, timeouts.max())
            && cluster.now() >= last + timeout + QUIET
        {
            self.are_losing = false;
            chronicle.tell(last, Fact::ServedAgain {});
        }
    }

    /// Loads count by the second in which a request was sent. A loss is dated to the end of that
    /// second, so that it is never told before its cause.
    fn note_losses(&mut self, cluster: &Cluster, chronicle: &mut Chronicle) {
        let known = self.last_loss.unwrap_or(chronicle.began_at).as_secs();
        for load in cluster.loads() {
            let new = load.seconds().rev().take_while(|(second, _)| *second >= known);
            let bad: Vec<_> = new.filter(|(_, counts)| counts.lost() > 0).collect();
            let (Some((first, counts)), Some((last, _))) = (bad.last(), bad.first()) else {
                continue;
            };
            self.last_loss = self.last_loss.max(Some(SimTime::from_secs(last + 1)));

            if !std::mem::replace(&mut self.are_losing, true) {
                let losses = Outcome::ALL.into_iter().filter(|outcome| *outcome != Outcome::Ok);
                let how = match losses.max_by_key(|outcome| counts.of(*outcome)) {
                    Some(Outcome::Refused) => "refused",
                    Some(Outcome::TimedOut | Outcome::Denied) => "timeout",
                    Some(Outcome::NoName) => "name",
                    Some(Outcome::Wrong) => "error",
                    _ => "other",
                };
                let at = SimTime::from_secs(first + 1).saturating_sub(SimDuration::from_micros(1));
                chronicle.retract(&Fact::ServedAgain {});
                chronicle.tell(at, Fact::RequestsFail { how });
            }
        }
    }
}

fn totals(cluster: &Cluster) -> Requests {
    let counts = || cluster.loads().iter().map(Load::total);
    Requests { sent: counts().map(|it| it.total()).sum(), lost: counts().map(|it| it.lost()).sum() }
}
