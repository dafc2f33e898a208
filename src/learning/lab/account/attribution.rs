//! Decides which act caused each change in a recording, so that nothing is counted twice.
//!
//! A change belongs to the latest act without which it does not happen. Each act has a [`Replay`]
//! that omits it and all later acts. If the change occurs there too, the act before is asked.
//! Failed requests are divided in the same way, by subtracting those of the replay.

use podlab_engine::{SimDuration, SimTime, Sort, SortedMap, SortedSet};
use podlab_model::ObjectKey;

use super::act::{Act, Company};
use super::replay::{Original, Replay};
use crate::recording::{
    Ailment, Fact, LaneId, Line, Period, Recording, Requests, Span, State, Subject,
};

/// The index of an act. `None` stands for the cluster as it was found.
pub(super) type Owner = Option<usize>;

/// So many of the latest acts are replayed. Earlier ones share a figure, unless they have an
/// `expect` or are among as many failures that have not been repaired.
const DEPTH_MAX: usize = 8;
/// A change may come this much earlier or later in a replay, and still be the same.
const LEAD: SimDuration = SimDuration::from_millis(500);
const LAG: SimDuration = SimDuration::from_secs(3);
/// The same while an earlier failure strikes at random, for what an act does not target.
const DRIFT: SimDuration = SimDuration::from_secs(30);
/// Most acts fail their requests within this time. Counting it separately keeps chance small.
const ONSET: SimDuration = SimDuration::from_secs(15);

/// A time in which a lane has had an ailment.
#[derive(Clone, Copy, Debug)]
pub(super) struct Spell {
    pub(super) lane: LaneId,
    pub(super) ailment: Ailment,
    /// It reaches to [`SimTime::MAX`] while it lasts.
    pub(super) period: Period,
    /// The degree of the ailment before. It is above 0 where an act makes another's harm worse.
    pub(super) floor: u32,
    pub(super) owner: Owner,
}

impl Spell {
    pub(super) fn lasts(&self) -> bool {
        self.period.to == SimTime::MAX
    }
}

/// Failed requests of one client that have one cause.
#[derive(Clone, Copy, Debug)]
pub(super) struct Losses {
    pub(super) client: usize,
    pub(super) period: Period,
    pub(super) count: u64,
    pub(super) owner: Owner,
}

/// The owners of lines, stops and waits are in the order of the recording's own lists.
pub(super) struct Attribution {
    /// In the order of their beginnings.
    pub(super) spells: Vec<Spell>,
    pub(super) lines: Vec<Owner>,
    pub(super) stops: Vec<Owner>,
    pub(super) waits: Vec<Owner>,
    pub(super) losses: Vec<Losses>,
    /// For each act: the time between its setup and a repair that had nothing left to repair.
    pub(super) periods: Vec<Period>,
}

struct Sweep<'a> {
    recording: &'a Recording,
    /// In the order of their beginnings.
    acts: &'a [Act],
    /// The workloads in which a container has crashed.
    crashed: SortedSet<&'a ObjectKey>,
}

impl Attribution {
    pub(super) fn of(recording: &Recording, acts: &[Act]) -> Self {
        let crashes = recording.lines.iter().filter(|line| line.fact.is_crash());
        let crashed = crashes.filter_map(|line| recording.workload_of(line.lane)).collect();
        let sweep = Sweep { recording, acts, crashed };
        let mut spells =
            Vec::from_iter(recording.lanes().flat_map(|(lane, _)| sweep.spells_of(lane)));
        sweep.hand_over(&mut spells);
        spells.stable_sort_by_key(|spell| spell.period.from);

        let lines = Vec::from_iter(recording.lines.iter().map(|line| sweep.owner_of_line(line)));
        let stops = recording.stops.iter().map(|stop| {
            sweep.owner(stop.pod, stop.since, &|replay, pod, period| replay.has_stop(pod, period))
        });

        // A timer belongs to whatever has last happened to its object.
        let of_spells = spells.iter().map(|spell| (spell.lane, spell.owner));
        let of_lines = recording.lines.iter().map(|line| line.lane).zip(lines.iter().copied());
        let latest = SortedMap::from_iter(of_lines.chain(of_spells));
        let waits = recording.waits.iter().map(|wait| match latest.get(&wait.lane) {
            Some(owner) => *owner,
            None => sweep.suspects(wait.at).first().copied(),
        });

        let periods = Vec::from_iter(acts.iter().enumerate().map(|(index, act)| {
            act.own_period(&Vec::from_iter(
                spells.iter().filter(|spell| spell.owner == Some(index)),
            ))
        }));
        Self {
            stops: stops.collect(),
            waits: waits.collect(),
            losses: sweep.losses(&periods),
            spells,
            lines,
            periods,
        }
    }
}

impl Sweep<'_> {
    /// All that follows an act in a calm cluster is its doing, unless another workload crashes. That
    /// one may have only looked healthy.
    fn replay_of(&self, act: &Act) -> Option<Replay> {
        let has_foreign_crash = self.crashed.iter().any(|workload| !act.aims.contains(workload));
        let replay = act.replay.as_ref()?;
        match act.company {
            _ if has_foreign_crash => Some(replay.clone()),
            Company::None => None,
            Company::Unrest => Some(replay.until_calm()),
            Company::EarlierActs => Some(replay.clone()),
        }
    }

    /// The acts that may have caused something at this instant, the latest first.
    fn suspects(&self, at: SimTime) -> Vec<usize> {
        let begun =
            self.acts.iter().enumerate().filter(|(_, act)| act.started_at <= at && !act.only_looks);
        let begun = Vec::from_iter(begun.map(|(index, _)| index));
        let recent = begun.len().saturating_sub(DEPTH_MAX);

        // An act's own share takes its replay and that of the next act.
        let mut places =
            SortedSet::from_iter((recent..begun.len()).chain(begun.first().map(|_| 0)));
        let standing =
            (0..recent).filter(|place| self.acts[begun[*place]].is_in_effect(at)).take(DEPTH_MAX);
        let expecting = (0..recent).filter(|place| {
            let act = &self.acts[begun[*place]];
            act.has_expectations || act.is_by_user
        });
        places.extend(standing.chain(expecting).flat_map(|place| [place, place + 1]));

        // A closed act only keeps later harm from being charged to the open one before it.
        let is_open = |place: usize| self.acts[begun[place]].closed_at.is_none_or(|end| at < end);
        let is_needed =
            |place: &&usize| is_open(**place) || place.checked_sub(1).is_some_and(is_open);
        places.iter().rev().filter(is_needed).map(|place| begun[*place]).collect()
    }

    /// `happens` looks for the change in a replay, within a period.
    fn owner(
        &self,
        lane: LaneId,
        at: SimTime,
        happens: &dyn Fn(&Replay, Original<'_>, Period) -> bool,
    ) -> Owner {
        let original = Original { recording: self.recording, lane };
        let group = self.recording[self.recording[lane].group].subject.key();
        self.suspects(at).into_iter().find(|index| {
            let act = &self.acts[*index];
            let Some(replay) = self.replay_of(act) else { return true };

            let is_target = group.as_ref().is_some_and(|key| act.aims.contains(key));
            let may_drift = act.is_amid_trouble && act.is_narrow() && !is_target;
            let (lead, lag) = if may_drift { (DRIFT, DRIFT) } else { (LEAD, LAG) };
            let period = Period { from: at.saturating_sub(lead).max(replay.from), to: at + lag };
            !happens(&replay, original, period)
        })
    }

    fn owner_of_ailment(&self, lane: LaneId, at: SimTime, ailment: Ailment, floor: u32) -> Owner {
        self.owner(lane, at, &|replay, lane, period| {
            replay.last_with(lane, ailment, floor, period).is_some()
        })
    }

    fn owner_of_line(&self, line: &Line) -> Owner {
        if self.recording[line.lane].subject == Subject::Timeline {
            return None;
        }
        self.owner(line.lane, line.at, &|replay, lane, period| {
            // Lost data stays lost, so an act that only delays the loss has not caused it.
            let is_loss = matches!(line.fact, Fact::VolumeDeleted {} | Fact::MarkerLost {});
            let period = if is_loss { Period { from: replay.from, ..period } } else { period };
            replay.has_fact(lane, &line.fact, period)
        })
    }

    fn spells_of(&self, lane: LaneId) -> Vec<Spell> {
        let (mut ended, mut open): (Vec<Spell>, Vec<Spell>) = Default::default();
        let mut before = &State::Absent;
        for (index, span) in self.recording[lane].spans.iter().enumerate() {
            for ailment in Ailment::ALL {
                let (floor, degree) = (before.degree_of(ailment), span.state.degree_of(ailment));
                if degree > floor && !self.is_stranded(ailment, span) {
                    let is_found = index == 0;
                    let owner = if is_found {
                        None
                    } else {
                        self.owner_of_ailment(lane, span.from, ailment, degree - 1)
                    };
                    if open
                        .iter()
                        .rfind(|spell| spell.ailment == ailment)
                        .is_none_or(|last| last.owner != owner)
                    {
                        let period = Period { from: span.from, to: SimTime::MAX };
                        open.push(Spell { lane, ailment, period, floor, owner });
                    }
                }

                let over =
                    open.extract_if(.., |spell| spell.ailment == ailment && degree <= spell.floor);
                ended.extend(over.map(|spell| Spell {
                    period: Period { to: span.from, ..spell.period },
                    ..spell
                }));
            }
            before = &span.state;
        }
        ended.extend(open);
        ended
    }

    /// The workload of a Pod on a silent node tells whether that Pod is missed.
    fn is_stranded(&self, ailment: Ailment, span: &Span) -> bool {
        let node =
            span.state.pod().filter(|_| ailment == Ailment::Stuck).and_then(|pod| pod.node.clone());
        let lane = node.and_then(|name| self.recording.find(&Subject::Node(name)));
        lane.is_some_and(|lane| {
            self.recording[lane].state_before(span.from).has(Ailment::MachineOut)
        })
    }

    /// Where a spell would have ended without the later acts, its rest belongs to one of those.
    fn hand_over(&self, spells: &mut Vec<Spell>) {
        let mut index = 0;
        while let Some(&spell) = spells.get(index) {
            if let Some(rest) = self.rest_of(spell) {
                spells[index].period.to = rest.period.from;
                spells.push(rest);
            }
            index += 1;
        }
    }

    fn rest_of(&self, spell: Spell) -> Option<Spell> {
        let Spell { lane, ailment, floor, .. } = spell;
        let mut later = self.acts.iter().skip(spell.owner.map_or(0, |owner| owner + 1));
        let replay = self.replay_of(later.find(|act| !act.only_looks)?)?;
        let period = spell.period.within(Period { from: replay.from, to: self.recording.until });
        if period.length() == SimDuration::ZERO
            || matches!(self.recording[lane].subject, Subject::Pod(_))
        {
            return None;
        }

        let original = Original { recording: self.recording, lane };
        let end = replay.last_with(original, ailment, floor, period).unwrap_or(period.from);
        let later = Some(end + LAG).filter(|later| *later < period.to)?;
        let heir = self
            .owner_of_ailment(lane, later, ailment, floor)
            .filter(|heir| Some(*heir) > spell.owner)?;
        let from = end.max(self.acts[heir].started_at);
        Some(Spell { period: Period { from, ..spell.period }, owner: Some(heir), ..spell })
    }

    fn losses(&self, periods: &[Period]) -> Vec<Losses> {
        let whole = self.recording.period();
        let mut bounds = SortedSet::from_iter([whole.from, whole.to]);
        for (act, own) in self.acts.iter().zip(periods).filter(|(act, _)| !act.only_looks) {
            let onsets = act.repairs.iter().chain([&act.at]).flat_map(|at| [*at, *at + ONSET]);
            bounds
                .extend(onsets.chain([act.started_at, own.from]).filter(|at| whole.contains(*at)));
        }

        let mut losses = Vec::new();
        for (from, to) in bounds.iter().zip(bounds.iter().skip(1)) {
            for client in 0..self.recording.clients.len() {
                self.divide(client, Period { from: *from, to: *to }, &mut losses);
            }
        }
        losses
    }

    /// An act that fails fewer requests than its replay gets none, which reduces the earlier share.
    fn divide(&self, client: usize, period: Period, losses: &mut Vec<Losses>) {
        let mut left = self.recording.clients[client].requests_in(period).lost;
        for index in self.suspects(period.from) {
            if left == 0 {
                return;
            }
            let replay = self.replay_of(&self.acts[index]);
            let without = replay.map_or_else(Requests::default, |replay| {
                replay.requests(self.recording, client, period)
            });
            if left > without.lost + chance(without) {
                losses.push(Losses {
                    client,
                    period,
                    count: left - without.lost,
                    owner: Some(index),
                });
                left = without.lost;
            }
        }
        if left > 0 {
            losses.push(Losses { client, period, count: left, owner: None });
        }
    }
}

/// By how many failed requests two repeats may differ: three standard deviations of the difference
/// between two binomial counts, and two requests at the edges of the period.
fn chance(Requests { sent, lost }: Requests) -> u64 {
    if lost == 0 {
        return 0;
    }
    (18 * lost * (sent - lost) / sent).isqrt() + 2
}
