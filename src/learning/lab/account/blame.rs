//! Charges each change in a recording to one act, or to none, so that nothing is counted twice.
//!
//! A change belongs to the first of these that there is:
//! 1. whoever is to blame for what it has come through, such as the dead node of a Pod;
//! 2. an act that names the object, and whose commands still run;
//! 3. whoever has made the object unwell;
//! 4. an act that has just begun, or has just been repaired;
//! 5. the latest act that has touched the object, or because of which something is out of service;
//! 6. the latest act.
//!
//! A running Pod that calls nobody does not fail because of an act that names only other things.
//! A request that was sent to a dead node belongs to that node, whoever owns the losses around it.

use podlab_engine::{SimDuration, SimTime, Sort, SortedMap, SortedSet};

use super::act::Act;
use crate::recording::{
    Ailment, Fact, LaneId, Loss, Machine, Period, Recording, Span, State, Subject, Timeouts,
};

/// The index of an act. `None` stands for the cluster as it was found.
pub(super) type Owner = Option<usize>;

/// A line belongs to the change of its lane that is no older than this.
const SAME_MOMENT: SimDuration = SimDuration::from_secs(1);
/// A Pod or a Service can lose requests for this long after a change.
const AFTERMATH: SimDuration = SimDuration::from_secs(5);
/// The kubelets have caught up this long after an outage of the API.
const REPORT_DELAY: SimDuration = SimDuration::from_secs(30);
/// A container that has been restarted so often is in a loop, whatever else happens.
const LOOP_RESTARTS: i32 = 2;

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

/// Requests that were sent to a Pod whose node was off or cut off.
#[derive(Clone, Copy)]
pub(super) struct Strays {
    pub(super) at: SimTime,
    pub(super) client: LaneId,
    pub(super) count: u64,
    pub(super) owner: Owner,
}

/// The owners are in the order of the recording's own lists.
#[derive(Default)]
pub(super) struct Blame {
    /// In the order of their beginnings.
    pub(super) spells: Vec<Spell>,
    pub(super) lines: Vec<Owner>,
    pub(super) stops: Vec<Owner>,
    pub(super) waits: Vec<Owner>,
    /// In the order of time.
    pub(super) strays: Vec<Strays>,
}

#[derive(Clone, Copy)]
struct Entry {
    at: SimTime,
    lane: LaneId,
    list: List,
    index: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum List {
    Spans,
    Lines,
    Stops,
    Waits,
    /// Of the client with this index.
    Timeouts(usize),
}

#[derive(Clone, Copy)]
struct Change {
    at: SimTime,
    owner: Owner,
}

/// Goes through a recording in the order of time.
struct Sweep<'a> {
    recording: &'a Recording,
    acts: &'a [Act],
    spells: Vec<Spell>,
    /// The spells that last, by their group, oldest first.
    open: SortedMap<LaneId, Vec<usize>>,
    /// For each act: how many of its spells last and may spread.
    spreading: Vec<usize>,
    last_changes: SortedMap<LaneId, Change>,
    /// For each workload: the last deletion of one of its Pods.
    last_deletions: SortedMap<LaneId, Change>,
    /// Who has ever made each group unwell.
    culprits: SortedMap<LaneId, SortedSet<Owner>>,
    /// Who has edited each workload, or deleted one of its Pods.
    editors: SortedMap<LaneId, SortedSet<Owner>>,
    /// Who has set the template of each workload and Pod, or else why the Pod was created.
    creators: SortedMap<LaneId, Owner>,
}

impl Blame {
    /// `acts` are in the order of their beginnings.
    pub(super) fn of(recording: &Recording, acts: &[Act]) -> Self {
        let mut sweep = Sweep {
            recording,
            acts,
            spells: Vec::new(),
            open: SortedMap::new(),
            spreading: vec![0; acts.len()],
            last_changes: SortedMap::new(),
            last_deletions: SortedMap::new(),
            culprits: SortedMap::new(),
            editors: SortedMap::new(),
            creators: SortedMap::new(),
        };
        for (id, lane) in recording.lanes() {
            sweep.pass(id, &State::Absent, &lane.spans[0], None);
        }

        let mut blame = Self {
            spells: Vec::new(),
            lines: vec![None; recording.lines.len()],
            stops: vec![None; recording.stops.len()],
            waits: vec![None; recording.waits.len()],
            strays: Vec::new(),
        };
        for Entry { at, lane, list, index } in entries(recording) {
            match list {
                List::Spans => sweep.change(lane, index),
                List::Lines => {
                    let owner = match recording.lines[index].fact {
                        // It concerns whoever has cordoned the Pod's node.
                        Fact::BudgetBlocks { .. } => {
                            sweep.node_of(lane, at).and_then(|node| sweep.last_owner(node))
                        }
                        Fact::EndedByKubelet { .. } => {
                            sweep.behind_node(lane, at).or(sweep.owner_of_instant(lane, at))
                        }
                        _ => sweep.owner_of_instant(lane, at),
                    };
                    blame.lines[index] = owner;
                    // Requests are lost to a crash before the API knows of it.
                    let fact = &recording.lines[index].fact;
                    if fact.is_crash() || matches!(fact, Fact::EndedByKubelet { .. }) {
                        sweep.last_changes.insert(lane, Change { at, owner });
                    }
                }
                List::Stops => blame.stops[index] = sweep.owner_of_instant(lane, at),
                List::Waits => blame.waits[index] = sweep.owner_of_instant(lane, at),
                List::Timeouts(client) => {
                    let Timeouts { pod, count, .. } = recording.clients[client].timeouts[index];
                    if let Some(&Spell { owner, .. }) = sweep.outage_around(pod, at) {
                        blame.strays.push(Strays { at, client: lane, count, owner });
                    }
                }
            }
        }

        blame.spells = sweep.spells;
        blame.hand_over_losses(recording, acts);
        blame
    }

    /// Losses that outlast their act belong to a later one that is still at work.
    fn hand_over_losses(&mut self, recording: &Recording, acts: &[Act]) {
        let mut index = 0;
        while let Some(&spell) = self.spells.get(index) {
            if let (Subject::Client(client), Some(owner)) =
                (&recording[spell.lane].subject, spell.owner)
                && owner + 1 < acts.len()
                && let Some(rest) = self.rest_of(owner, &acts[owner])
                && let later = rest + recording.clients[*client].patience + AFTERMATH
                && spell.period.from < rest
                && later < spell.period.to.min(recording.until)
                && let Some(heir) = (owner + 1..acts.len()).rfind(|it| {
                    acts[*it].at < later
                        && self.rest_of(*it, &acts[*it]).is_none_or(|own| own > later)
                })
            {
                let from = rest.max(acts[heir].at);
                self.spells[index].period.to = from;
                self.spells.push(Spell {
                    period: Period { from, ..spell.period },
                    owner: Some(heir),
                    ..spell
                });
            }
            index += 1;
        }
        self.spells.stable_sort_by_key(|spell| spell.period.from);
    }

    /// Since when nothing but lost requests has been left of an act.
    fn rest_of(&self, owner: usize, act: &Act) -> Option<SimTime> {
        let own = self
            .spells
            .iter()
            .filter(|it| it.owner == Some(owner) && it.ailment != Ailment::Losing);
        let rest = own.map(|spell| spell.period.to).fold(act.last_at(), SimTime::max);
        if rest == SimTime::MAX || act.needs_repair() && act.repairs.is_empty() {
            return None;
        }
        Some(rest)
    }
}

fn entries(recording: &Recording) -> Vec<Entry> {
    let mut entries = Vec::new();
    for (lane, own) in recording.lanes() {
        for (index, span) in own.spans.iter().enumerate().skip(1) {
            entries.push(Entry { at: span.from, lane, list: List::Spans, index });
        }
    }
    for (list, lines) in [(List::Lines, &recording.lines), (List::Waits, &recording.waits)] {
        for (index, line) in lines.iter().enumerate() {
            entries.push(Entry { at: line.at, lane: line.lane, list, index });
        }
    }
    for (index, stop) in recording.stops.iter().enumerate() {
        entries.push(Entry { at: stop.since, lane: stop.pod, list: List::Stops, index });
    }
    for (number, client) in recording.clients.iter().enumerate() {
        for (index, &Timeouts { at, .. }) in client.timeouts.iter().enumerate() {
            entries.push(Entry { at, lane: client.lane, list: List::Timeouts(number), index });
        }
    }

    entries.stable_sort_by_key(|it| (it.at, recording[it.lane].subject.rank(), it.list));
    entries
}

impl Sweep<'_> {
    fn change(&mut self, lane: LaneId, index: usize) {
        let spans = &self.recording[lane].spans;
        let (before, span) = (&spans[index - 1].state, &spans[index]);
        let at = span.from;

        let owner = match (&self.recording[lane].subject, span.through) {
            (Subject::Pod(_), _) => self.owner_of_pod(lane, before, span),
            (Subject::Client(client), _) => self.owner_of_loss(*client, before, span),
            (_, Some(through)) => self.last_owner(through),
            _ => {
                let is_edit =
                    before.replicas().zip(span.state.replicas()).is_some_and(|(old, new)| {
                        new.wanted != old.wanted || new.open_rollouts > old.open_rollouts
                    });
                let owner = self.owner_of_group(lane, span.edited_at.unwrap_or(at), is_edit);
                if is_edit {
                    self.editors.entry(lane).or_default().insert(owner);
                }
                if span.state.degree_of(Ailment::RollingOut) > before.degree_of(Ailment::RollingOut)
                {
                    self.creators.insert(lane, owner);
                }
                owner
            }
        };

        let group = self.recording[lane].group;
        if *before == State::Absent {
            let author = self.creators.get(&group).copied();
            self.creators.insert(lane, author.unwrap_or(owner));
        }
        self.last_changes.insert(lane, Change { at, owner });
        if before
            .pod()
            .is_some_and(|old| span.state.pod().is_none_or(|new| new.is_deleted && !old.is_deleted))
        {
            self.last_deletions.insert(group, Change { at, owner });
            self.editors.entry(group).or_default().insert(owner);
        }
        self.pass(lane, before, span, owner);
    }

    /// Begins and ends the spells that a new span begins and ends.
    fn pass(&mut self, lane: LaneId, before: &State, span: &Span, owner: Owner) {
        let group = self.recording[lane].group;
        for ailment in Ailment::ALL {
            let (floor, degree) = (before.degree_of(ailment), span.state.degree_of(ailment));
            // The workload of a Pod on a silent node tells whether that Pod is missed.
            let is_stranded = ailment == Ailment::Stuck
                && degree > floor
                && span.through.is_some_and(|node| self.spell_on(node).is_some());
            if floor == degree || is_stranded {
                continue;
            }

            let open = self.open.entry(group).or_default();
            let is_same = |spell: &Spell| spell.lane == lane && spell.ailment == ailment;
            let newest = open.iter().map(|it| &self.spells[*it]).rfind(|it| is_same(it));
            if degree > floor && newest.is_none_or(|spell| spell.owner != owner) {
                open.push(self.spells.len());
                let period = Period { from: span.from, to: SimTime::MAX };
                self.spells.push(Spell { lane, ailment, period, floor, owner });
                self.culprits.entry(group).or_default().insert(owner);
                owner
                    .into_iter()
                    .for_each(|it| self.spreading[it] += usize::from(ailment.spreads()));
            }

            open.retain(|index| {
                let spell = &mut self.spells[*index];
                if is_same(spell) && degree <= spell.floor {
                    spell.period.to = span.from;
                    spell
                        .owner
                        .into_iter()
                        .for_each(|it| self.spreading[it] -= usize::from(ailment.spreads()));
                }
                spell.lasts()
            });
        }
    }

    fn owner_of_pod(&self, lane: LaneId, before: &State, span: &Span) -> Owner {
        let (at, group) = (span.from, self.recording[lane].group);
        if before.pod().is_some_and(|pod| pod.is_deleted) {
            return self.last_owner(lane);
        }

        // A Pod that replaces another has the same cause as its deletion, and keeps it while it starts.
        let last = if *before == State::Absent {
            self.last_deletions.get(&group)
        } else {
            self.last_changes.get(&lane)
        };
        let is_new = before.pod().is_none_or(|pod| pod.node.is_none());
        if let Some(change) = last
            && is_new
            && at <= change.at + SAME_MOMENT
        {
            return self.naming(group, at).or(change.owner);
        }

        let is_deleted = span.state.pod().is_none_or(|pod| pod.is_deleted);
        if is_deleted && let Some(act) = self.naming(group, at) {
            return Some(act);
        }
        if let Some(spell) = span.through.and_then(|node| self.spell_on(node)) {
            return spell.owner;
        }
        if is_deleted {
            self.owner_of_group(group, at, true)
        } else {
            self.owner_of_symptom(lane, at)
        }
    }

    fn owner_of_instant(&self, lane: LaneId, at: SimTime) -> Owner {
        let state = self.recording[lane].state_before(at);
        let is_leaving = *state == State::Absent || state.pod().is_some_and(|pod| pod.is_deleted);
        match self.last_changes.get(&lane) {
            Some(change) if is_leaving || at <= change.at + SAME_MOMENT => change.owner,
            _ => self.owner_of_symptom(lane, at),
        }
    }

    /// For what happens by itself.
    fn owner_of_symptom(&self, lane: LaneId, at: SimTime) -> Owner {
        if let Some(spell) = self.spell_on(lane) {
            return spell.owner;
        }

        let own = &self.recording[lane];
        if own.state_before(at).pod().is_some_and(|pod| pod.restarts >= LOOP_RESTARTS) {
            return self.naming(own.group, at).or(self.last_owner(lane));
        }
        if own.state_before(at).pod().is_some_and(|pod| pod.is_ready)
            && !self.recording.callers.contains(&own.group)
        {
            let has_touched = |index, act: &Act| {
                self.names(act, own.group) || self.has_touched(Some(index), own.group)
            };
            // Neither an edit nor the deletion of a sibling changes a Pod that runs already.
            let has_passed_by = |index| {
                self.creators.get(&lane) != Some(&Some(index))
                    && self.editors.get(&own.group).is_some_and(|all| all.contains(&Some(index)))
            };
            return self
                .latest(at, &|index, act| has_touched(index, act) && !has_passed_by(index))
                .or_else(|| self.latest(at, &has_touched))
                .or_else(|| self.behind_silent_api(own.group, at))
                .or_else(|| self.behind_node(lane, at))
                .or_else(|| self.latest(at, &|_, act| act.aims.is_empty()));
        }
        self.owner_of_group(own.group, at, false)
    }

    /// A deletion or an edit `is_asked_for`, perhaps by a command like a drain that names no workload.
    fn owner_of_group(&self, group: LaneId, at: SimTime, is_asked_for: bool) -> Owner {
        if let Some(act) = self.naming(group, at) {
            return Some(act);
        }
        if is_asked_for
            && let Some(act) = self.latest(at, &|_, it| !it.is_narrow() && it.is_running_at(at))
        {
            return Some(act);
        }
        if let Some(newest) = self.open.get(&group).and_then(|open| open.last()) {
            return self.spells[*newest].owner;
        }

        let is_suspect = |index, act: &Act| {
            self.is_at_work(index, at)
                || self.has_touched(Some(index), group)
                || self.names(act, group)
        };
        self.freshest(at)
            .or_else(|| self.latest(at, &is_suspect))
            .or_else(|| self.latest(at, &|_, _| true))
    }

    fn owner_of_loss(&self, client: usize, before: &State, span: &Span) -> Owner {
        let (at, client) = (span.from, &self.recording.clients[client]);
        let so_far = self.spell_on(client.lane).map(|spell| spell.owner);
        if span.state.degree_of(Ailment::Losing) <= before.degree_of(Ailment::Losing) {
            return so_far.flatten();
        }

        if let Some(spell) = span.through.and_then(|pod| self.outage_around(pod, at)) {
            return spell.owner;
        }

        // Where some requests were being lost already, it takes a new act to be blamed for the rest.
        let sent_at = at.saturating_sub(client.patience);
        let fresh = self.freshest(at);
        if let Some(owner) = so_far {
            return fresh.or_else(|| self.freshest(sent_at)).max(owner);
        }

        let group = span.through.map(|lane| self.recording[lane].group);
        if let Some(lane) = span.through {
            if let Some(spell) = self.spell_on(lane) {
                return spell.owner;
            }
            let change = self.last_changes.get(&lane).filter(|it| sent_at <= it.at + AFTERMATH);
            let named = self.naming(self.recording[lane].group, at);
            match (change, named) {
                (Some(change), Some(act)) if change.at >= self.acts[act].at => return change.owner,
                (_, Some(act)) => return Some(act),
                (Some(change), None) => return change.owner,
                (None, None) => {}
            }
        }

        if fresh.is_none()
            && matches!(span.state, State::Losing { how: Loss::ErrorPage | Loss::Timeout, .. })
            && let Some(act) = self.behind_departure(sent_at, at)
        {
            return Some(act);
        }

        let is_suspect = |index, act: &Act| {
            self.is_at_work(index, at)
                || self.has_touched(Some(index), client.lane)
                || !act.is_narrow() && act.needs_repair()
                || group.is_some_and(|it| self.names(act, it))
        };
        let suspect = fresh.or_else(|| self.latest(at, &is_suspect));
        if self.has_touched(None, client.lane) {
            suspect
        } else {
            suspect.or_else(|| self.latest(at, &|_, _| true))
        }
    }

    fn last_owner(&self, lane: LaneId) -> Owner {
        self.last_changes.get(&lane)?.owner
    }

    /// A Pod that is well itself answers late or with errors when one that it calls has just left.
    fn behind_departure(&self, sent_at: SimTime, at: SimTime) -> Owner {
        let has_left = |lane: LaneId| {
            let own = &self.recording[lane];
            matches!(own.subject, Subject::Pod(_))
                && own.state_before(at).pod().is_none_or(|pod| pod.is_deleted)
        };
        let recent = self.last_changes.iter().filter(|(_, it)| sent_at <= it.at + AFTERMATH);
        recent.filter(|(lane, _)| has_left(**lane)).max_by_key(|(_, it)| it.at)?.1.owner
    }

    /// Any Pod may need the API, and its failure is reported only once the API is back.
    fn behind_silent_api(&self, group: LaneId, at: SimTime) -> Owner {
        if self.has_touched(None, group) {
            return None;
        }
        let outage = self.spells.iter().rfind(|it| it.ailment == Ailment::ReadOnly)?;
        outage.owner.filter(|_| at.since(outage.period.to) <= REPORT_DELAY)
    }

    /// A kubelet evicts some seconds before it reports the pressure on its node.
    fn behind_node(&self, pod: LaneId, at: SimTime) -> Owner {
        let node = self.node_of(pod, at)?;
        let mut soon = self.recording[node].stretches(Period { from: at, to: at + REPORT_DELAY });
        if !soon.any(|it| matches!(it.state, State::Machine(Machine::Pressure(_)))) {
            return None;
        }
        self.latest(at, &|_, act| self.names(act, node))
    }

    fn node_of(&self, pod: LaneId, at: SimTime) -> Option<LaneId> {
        let name = self.recording[pod].state_before(at).pod()?.node.clone()?;
        self.recording.find(&Subject::Node(name))
    }

    /// That of a Pod's node, if no request can reach it.
    fn outage_around(&self, pod: LaneId, at: SimTime) -> Option<&Spell> {
        let node = self.node_of(pod, at)?;
        let state = self.recording[node].state_before(at);
        self.spell_on(node)
            .filter(|_| matches!(state, State::Machine(Machine::Off | Machine::CutOff)))
    }

    /// The newest that lasts.
    fn spell_on(&self, lane: LaneId) -> Option<&Spell> {
        let open = self.open.get(&self.recording[lane].group)?;
        open.iter().map(|index| &self.spells[*index]).rfind(|spell| spell.lane == lane)
    }

    fn has_touched(&self, owner: Owner, group: LaneId) -> bool {
        self.culprits.get(&group).is_some_and(|all| all.contains(&owner))
    }

    fn is_at_work(&self, act: usize, at: SimTime) -> bool {
        self.spreading[act] > 0 || self.acts[act].is_running_at(at)
    }

    fn names(&self, act: &Act, group: LaneId) -> bool {
        self.recording[group].subject.key().is_some_and(|key| act.aims.contains(&key))
    }

    fn naming(&self, group: LaneId, at: SimTime) -> Owner {
        self.latest(at, &|_, act| act.is_running_at(at) && self.names(act, group))
    }

    /// Of several acts, one that is about something else in particular comes last.
    fn freshest(&self, at: SimTime) -> Owner {
        let fresh = self
            .acts
            .iter()
            .enumerate()
            .filter(|(_, it)| !it.only_looks && it.fresh_since(at).is_some());
        fresh.max_by_key(|(_, act)| (!act.is_narrow(), act.fresh_since(at))).map(|(index, _)| index)
    }

    fn latest(&self, at: SimTime, is_such: &dyn Fn(usize, &Act) -> bool) -> Owner {
        (0..self.acts.len()).rfind(|index| {
            let act = &self.acts[*index];
            act.at <= at && !act.only_looks && is_such(*index, act)
        })
    }
}
