//! One act's part of a recording, and the figures that can be read from it.

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::ObjectKey;

use super::act::Act;
use super::blame::{Blame, Owner, Spell, Strays};
use crate::recording::{
    Ailment, Client, Fact, LaneId, Line, Period, Recording, State, Stop, Subject,
};

pub(super) struct Share<'a> {
    pub(super) recording: &'a Recording,
    pub(super) act: &'a Act,
    pub(super) spells: Vec<Spell>,
    pub(super) lines: Vec<&'a Line>,
    pub(super) stops: Vec<&'a Stop>,
    pub(super) waits: Vec<&'a Line>,
    /// From its beginning until somebody acts next.
    turn: Period,
    /// The spells within its turn that earlier acts or none are to blame for.
    pub(super) inherited: Vec<Spell>,
    /// Those of later acts that may have lasted so long only because of this one.
    prolonged: Vec<Spell>,
    /// The spells of all acts in which one has made the losses of another worse.
    worsenings: Vec<Spell>,
    /// Those in which a later act has taken Pods from a workload.
    later_shortages: Vec<Spell>,
    /// Those of all acts.
    strays: &'a [Strays],
    owner: Owner,
}

impl<'a> Share<'a> {
    pub(super) fn of(
        recording: &'a Recording,
        acts: &'a [Act],
        blame: &'a Blame,
        index: usize,
    ) -> Self {
        let act = &acts[index];
        let others =
            acts.iter().enumerate().filter(|(other, it)| *other != index && !it.only_looks);
        let instants = others.flat_map(|(_, other)| other.repairs.iter().chain([&other.at]));
        let next = instants.filter(|at| **at > act.last_at()).min();
        let turn = Period { from: act.at, to: next.copied().unwrap_or(recording.period().to) };

        let is_earlier =
            |owner: Owner| owner.is_none_or(|it| acts[it].at < act.at || act.only_looks);
        let such = |is_such: &dyn Fn(&Spell) -> bool| {
            blame.spells.iter().copied().filter(is_such).collect()
        };
        let mut lines = own(&recording.lines, &blame.lines, index);
        lines.retain(|line| recording[line.lane].subject != Subject::Timeline);

        // A fault such as a dead registry harms nothing until something else needs what it has broken.
        let spells: Vec<Spell> = such(&|it| it.owner == Some(index));
        let is_fault = recording
            .lines_in(turn)
            .iter()
            .any(|it| it.at == act.at && matches!(it.fact, Fact::Fault { .. }));
        let is_latent = is_fault && spells.is_empty() && act.repairs.is_empty();
        let is_prolonged = |spell: &Spell| {
            if spell.lasts() {
                is_latent
            } else {
                act.repairs.iter().any(|at| spell.period.contains(*at))
            }
        };
        Self {
            recording,
            act,
            spells,
            prolonged: such(&|it| it.owner > Some(index) && it.floor == 0 && is_prolonged(it)),
            lines,
            stops: own(&recording.stops, &blame.stops, index),
            waits: own(&recording.waits, &blame.waits, index),
            turn,
            strays: &blame.strays,
            owner: Some(index),
            inherited: such(&|it| {
                is_earlier(it.owner) && it.period.from < turn.to && it.period.to > turn.from
            }),
            later_shortages: such(&|it| {
                it.ailment == Ailment::FewReplicas && it.owner > Some(index)
            }),
            worsenings: such(&|it| it.ailment == Ailment::Losing && it.floor > 0),
        }
    }

    pub(super) fn with(&self, ailment: Ailment) -> impl Iterator<Item = &Spell> {
        self.spells.iter().filter(move |spell| spell.ailment == ailment)
    }

    /// The workload that it is aimed at, or else the first that it has made unwell.
    pub(super) fn focus(&self) -> Option<ObjectKey> {
        let hit = self
            .spells
            .iter()
            .filter(|it| it.ailment != Ailment::Starting)
            .map(|it| it.lane)
            .chain(self.stops.iter().map(|it| it.pod));
        let hit = hit.filter_map(|lane| self.recording.workload_of(lane));
        let is_workload =
            |key: &&ObjectKey| self.recording.find(&Subject::Workload((*key).clone())).is_some();

        let planned = self.act.plan.as_ref().and_then(|plan| plan.site.focus());
        planned.or_else(|| hit.chain(self.act.aims.iter().filter(is_workload)).next().cloned())
    }

    /// The spells that have to end before it has recovered. No workload recovers while it has no
    /// ready Pod, whoever is to blame for that.
    pub(super) fn to_outlast(&self) -> Vec<Spell> {
        let mut spells = self.of_concern();
        for later in &self.later_shortages {
            let is_down = |at| self.recording[later.lane].state_before(at).has(Ailment::NoReadyPod);
            if spells.iter().any(|it| {
                it.lane == later.lane
                    && later.period.contains(it.period.to)
                    && is_down(it.period.to)
            }) {
                spells.push(*later);
            }
        }
        spells
    }

    /// A workload that counts its Pods knows best whether one that is stuck is missed.
    pub(super) fn delays_recovery(&self, spell: &Spell) -> bool {
        let is_counted =
            self.recording[self.recording[spell.lane].group].last().state.replicas().is_some();
        spell.ailment.delays_recovery() && !(spell.ailment == Ailment::Stuck && is_counted)
    }

    /// An act that has made nothing unwell is no proof that all is well, and waits for what it has found.
    fn of_concern(&self) -> Vec<Spell> {
        let delays = |spell: &Spell| self.delays_recovery(spell);
        let own = Vec::from_iter(self.spells.iter().copied().filter(delays));
        if !own.is_empty() {
            return own;
        }

        let is_general = self.act.plan.is_none() && self.act.aims.is_empty();
        let concerns = |spell: &Spell| {
            let key = self.recording[self.recording[spell.lane].group].subject.key();
            is_general || key.is_none_or(|key| self.act.aims.contains(&key))
        };
        self.inherited.iter().copied().filter(|it| delays(it) && concerns(it)).collect()
    }

    /// With what it has caused: what was done to it meanwhile, and what has ended its spells.
    pub(super) fn lines_to_tell(&self, spells: &[Spell]) -> Vec<&'a Line> {
        const MOMENT: SimDuration = SimDuration::from_millis(100);

        let Self { recording, act, .. } = *self;
        let end = spells.iter().map(|it| it.period.to).fold(act.last_at(), SimTime::max);
        let ends_spell = |line: &Line| {
            let mut near = spells.iter().filter(|it| {
                !it.lasts() && line.at.since(it.period.to) + it.period.to.since(line.at) <= MOMENT
            });
            near.any(|spell| recording[spell.lane].group == recording[line.lane].group)
        };

        let mut own = self.lines.iter().peekable();
        let mut lines = Vec::new();
        for line in recording.lines_in(Period { from: act.at, to: SimTime::MAX }) {
            let is_told = match recording[line.lane].subject {
                Subject::Timeline if matches!(line.fact, Fact::Repaired { .. }) => {
                    act.repairs.contains(&line.at)
                }
                Subject::Timeline if line.fact.is_action() => line.at <= end,
                Subject::Timeline => act.errors.contains(&line.at),
                _ => own.next_if(|it| std::ptr::eq(**it, line)).is_some() || ends_spell(line),
            };
            if is_told {
                lines.push(line);
            }
        }
        lines
    }

    /// What one client has lost because of it.
    pub(super) fn lost_by(&self, client: &Client) -> u64 {
        let unclaimed =
            |period| client.requests_in(period).lost - self.strays(client, period, &|_| true);
        let own = self.spells.iter().filter(|spell| spell.lane == client.lane);
        let in_spells =
            own.map(|spell| self.apart_from_worsenings(spell, spell.period, &unclaimed));
        in_spells.sum::<u64>() + self.own_strays(client, self.recording.period())
    }

    /// The losses that others are charged with, and among which its own may be hidden.
    pub(super) fn lost_anyway_by(&self, client: &Client) -> u64 {
        let unclaimed =
            |period| client.requests_in(period).lost - self.strays(client, period, &|_| true);
        let foreign = |period| client.requests_in(period).lost - self.own_strays(client, period);

        let mut lost = 0;
        for spell in self.inherited.iter().filter(|spell| spell.lane == client.lane) {
            lost += self.apart_from_worsenings(spell, spell.period.within(self.turn), &foreign);
        }
        for spell in self.prolonged.iter().filter(|spell| spell.lane == client.lane) {
            lost += self.apart_from_worsenings(spell, spell.period, &foreign);
        }
        for spell in self.spells.iter().filter(|spell| spell.lane == client.lane) {
            lost +=
                foreign(spell.period) - self.apart_from_worsenings(spell, spell.period, &unclaimed);
        }
        lost
    }

    /// Counts within a part of a spell, except while another act has made it worse.
    fn apart_from_worsenings(
        &self,
        spell: &Spell,
        part: Period,
        count: &dyn Fn(Period) -> u64,
    ) -> u64 {
        let worse =
            self.worsenings.iter().filter(|it| it.lane == spell.lane && it.floor > spell.floor);
        count(part) - worse.map(|it| count(it.period.within(part))).sum::<u64>()
    }

    fn own_strays(&self, client: &Client, period: Period) -> u64 {
        self.strays(client, period, &|owner| owner == self.owner)
    }

    fn strays(&self, client: &Client, period: Period, is_counted: &dyn Fn(Owner) -> bool) -> u64 {
        let later = &self.strays[self.strays.partition_point(|it| it.at < period.from)..];
        let within = later.iter().take_while(|it| it.at < period.to);
        within
            .filter(|it| it.client == client.lane && is_counted(it.owner))
            .map(|it| it.count)
            .sum()
    }

    /// For how long each lane has had an ailment because of it.
    pub(super) fn times(&self, ailment: Ailment) -> SortedMap<LaneId, SimDuration> {
        let mut times: SortedMap<LaneId, SimDuration> = SortedMap::new();
        for spell in self.with(ailment) {
            *times.entry(spell.lane).or_default() += self.time_of(spell, self.recording.period());
        }
        times
    }

    /// The same for one lane, because of others.
    pub(super) fn time_anyway(&self, subject: &Subject, ailment: Ailment) -> SimDuration {
        let such = self
            .inherited
            .iter()
            .chain(&self.prolonged)
            .filter(|it| it.ailment == ailment && self.recording[it.lane].subject == *subject);
        such.fold(SimDuration::ZERO, |sum, spell| sum + self.time_of(spell, self.turn))
    }

    /// A Pod that is being stopped may still serve. It counts only where requests would show if it did not.
    fn time_of(&self, spell: &Spell, within: Period) -> SimDuration {
        let period = spell.period.within(within);
        let is_reached = self
            .recording
            .workload_of(spell.lane)
            .is_some_and(|it| !self.act.unreached.contains(it));
        if spell.ailment != Ailment::NoReadyPod || !is_reached {
            return period.length();
        }
        self.recording[spell.lane]
            .time_in(period, &|state| state.replicas().is_some_and(|it| it.leaving == 0))
    }

    /// When the lane of a spell that is over was well again.
    pub(super) fn end_of(&self, spell: &Spell) -> SimTime {
        match self.recording[spell.lane].state_before(spell.period.to + SimDuration::from_micros(1))
        {
            State::Served { lead } => spell.period.to.saturating_sub(*lead),
            _ => spell.period.to,
        }
    }
}

fn own<'a, T>(all: &'a [T], owners: &[Owner], act: usize) -> Vec<&'a T> {
    all.iter().zip(owners).filter(|(_, owner)| **owner == Some(act)).map(|(it, _)| it).collect()
}
