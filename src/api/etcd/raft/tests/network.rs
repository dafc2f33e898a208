//! Test harness: Raft nodes on an unreliable simulated network.

use podlab_engine::{Agenda, Seed, SimDuration, SimTime, SortedMap, SortedSet, Stream};

use super::checker::Checker;
use crate::member_id::MemberId;
use crate::raft::node::MessageOf;
use crate::raft::{
    Change, Configuration, Index, Output, Proposal, Raft, Role, Settings, StateMachine,
};

/// A state machine that records every command.
#[derive(Clone, Debug, Default)]
pub(super) struct Recorder {
    pub(super) numbers: Vec<u64>,
    pub(super) digest: u64,
}

impl StateMachine for Recorder {
    type Command = u64;
    type Outcome = u64;

    fn apply(&mut self, command: &u64) -> u64 {
        self.numbers.push(*command);
        self.digest = (self.digest ^ command).wrapping_mul(0x0100_0000_01b3).rotate_left(7);
        *command
    }
}

enum Signal {
    Deliver(MemberId, MemberId, MessageOf<Recorder>),
    Wake(MemberId),
}

pub(super) struct Network {
    pub(super) nodes: SortedMap<MemberId, Raft<Recorder>>,
    pub(super) now: SimTime,
    pub(super) random: Stream,
    pub(super) checker: Checker,
    pub(super) settings: Settings,
    /// Blocked links, as (from, to).
    pub(super) cut: SortedSet<(MemberId, MemberId)>,
    /// Loss and duplication rates, per million messages.
    pub(super) loss: u32,
    pub(super) duplication: u32,
    /// Minimum and maximum latency.
    pub(super) delay: (SimDuration, SimDuration),
    /// When each command was first applied, and when each read became ready.
    pub(super) applied_at: SortedMap<u64, SimTime>,
    pub(super) readable: SortedMap<u64, SimTime>,
    /// The last entry committed anywhere when each read was asked for.
    commit_at_read: SortedMap<u64, Index>,
    /// How many messages were sent.
    pub(super) sent: u64,
    pub(super) snapshots: u64,
    agenda: Agenda<Signal>,
    wakes: SortedMap<MemberId, SimTime>,
    next_number: u64,
    seed: Seed,
}

pub(super) fn id(number: u64) -> MemberId {
    MemberId(number)
}

impl Network {
    pub(super) fn new(size: u64, seed: u64) -> Self {
        Self::with_settings(size, seed, Settings::default())
    }

    pub(super) fn with_settings(size: u64, seed: u64, settings: Settings) -> Self {
        let seed = Seed(seed);
        let configuration = Configuration::from_voters((1..=size).map(id));
        let mut network = Self {
            nodes: SortedMap::new(),
            now: SimTime::ZERO,
            random: seed.stream("network"),
            checker: Checker::default(),
            settings,
            cut: SortedSet::new(),
            loss: 0,
            duplication: 0,
            delay: (SimDuration::from_micros(500), SimDuration::from_micros(1500)),
            applied_at: SortedMap::new(),
            readable: SortedMap::new(),
            commit_at_read: SortedMap::new(),
            sent: 0,
            snapshots: 0,
            agenda: Agenda::new(),
            wakes: SortedMap::new(),
            next_number: 0,
            seed,
        };
        for id in configuration.voters.clone() {
            let random = seed.stream(&id.to_string());
            let node =
                Raft::bootstrap(id, configuration.clone(), Recorder::default(), settings, random);
            network.nodes.insert(id, node);
            network.with_node(id, |node, now, out| node.start(now, out));
        }
        network
    }

    /// Adds an empty member that was or will be added to the group.
    pub(super) fn join(&mut self, id: MemberId) {
        let random = self.seed.stream(&id.to_string());
        self.nodes.insert(id, Raft::joining(id, Recorder::default(), self.settings, random));
        self.with_node(id, |node, now, out| node.start(now, out));
    }

    /// Runs `action` on a node, checks the safety properties and sends its messages.
    pub(super) fn with_node(
        &mut self,
        id: MemberId,
        action: impl FnOnce(&mut Raft<Recorder>, SimTime, &mut Vec<Output<Recorder>>),
    ) {
        let mut out = Vec::new();
        let node = self.nodes.get_mut(&id).unwrap();
        action(node, self.now, &mut out);
        self.checker.check(node);
        let applied = node.applied();
        let next = node.next_wake();
        for output in out {
            match output {
                Output::Send(to, message) => self.send(id, to, &message),
                Output::Applied(number) => drop(self.applied_at.entry(number).or_insert(self.now)),
                Output::Readable(numbers) => numbers.into_iter().for_each(|number| {
                    assert!(applied >= self.commit_at_read[&number], "a read of {id} is stale");
                    self.readable.entry(number).or_insert(self.now);
                }),
                _ => {}
            }
        }
        if let Some(at) = next
            && self.wakes.get(&id).is_none_or(|earlier| *earlier > at)
        {
            self.wakes.insert(id, at);
            self.agenda.push(at, Signal::Wake(id));
        }
    }

    fn send(&mut self, from: MemberId, to: MemberId, message: &MessageOf<Recorder>) {
        self.sent += 1;
        self.snapshots += u64::from(message.kind() == "MsgSnap");
        let copies = 1 + u32::from(self.random.chance(self.duplication));
        for _ in 0..copies {
            if self.cut.contains(&(from, to)) || self.random.chance(self.loss) {
                continue;
            }
            let at = self.now + self.random.between(self.delay.0, self.delay.1);
            self.agenda.push(at, Signal::Deliver(from, to, message.clone()));
        }
    }

    pub(super) fn run_until(&mut self, until: SimTime) {
        while self.agenda.next_at().is_some_and(|at| at <= until) {
            let Some((at, signal)) = self.agenda.pop() else { break };
            self.now = at;
            match signal {
                Signal::Deliver(from, to, message) if !self.cut.contains(&(from, to)) => {
                    if self.nodes.contains_key(&to) {
                        self.with_node(to, |node, now, out| node.receive(now, from, message, out));
                    }
                }
                Signal::Deliver(..) => {}
                Signal::Wake(id) => {
                    self.wakes.remove(&id);
                    self.with_node(id, |node, now, out| node.wake(now, out));
                }
            }
        }
        self.now = until;
    }

    pub(super) fn run(&mut self, duration: SimDuration) {
        self.run_until(self.now + duration);
    }

    pub(super) fn run_ms(&mut self, millis: u64) {
        self.run(SimDuration::from_millis(millis));
    }

    /// Proposes a new number at a member and returns it.
    pub(super) fn propose(&mut self, at: MemberId) -> u64 {
        self.next_number += 1;
        let number = self.next_number;
        if self.nodes[&at].is_running() {
            self.with_node(at, |node, now, out| {
                node.propose(now, number, Proposal::Command(number), out)
            });
        }
        number
    }

    pub(super) fn change(&mut self, at: MemberId, change: Change) {
        self.next_number += 1;
        let number = self.next_number;
        self.with_node(at, |node, now, out| {
            node.propose(now, number, Proposal::Change(change), out)
        });
    }

    /// Asks a member for a read and returns its number.
    pub(super) fn read(&mut self, at: MemberId) -> u64 {
        self.next_number += 1;
        let number = self.next_number;
        self.commit_at_read.insert(number, self.checker.committed());
        if self.nodes[&at].is_running() {
            self.with_node(at, |node, now, out| node.read_index(now, number, out));
        }
        number
    }

    pub(super) fn crash(&mut self, id: MemberId) {
        self.nodes.get_mut(&id).unwrap().crash();
        self.checker.check(&self.nodes[&id]);
    }

    pub(super) fn restart(&mut self, id: MemberId) {
        self.with_node(id, |node, now, out| node.start(now, out));
    }

    /// Cuts `side` off from everyone else.
    pub(super) fn isolate(&mut self, side: &[MemberId]) {
        for a in self.nodes.keys() {
            for b in self.nodes.keys().filter(|b| side.contains(a) != side.contains(b)) {
                self.cut.insert((*a, *b));
            }
        }
    }

    /// The leader of the latest term among the members that run.
    pub(super) fn leader(&self) -> Option<MemberId> {
        let leaders =
            self.nodes.values().filter(|node| node.is_running() && node.role() == Role::Leader);
        leaders.max_by_key(|node| node.term()).map(|node| node.id())
    }

    /// Runs until there is a leader, and returns it.
    pub(super) fn elect(&mut self) -> MemberId {
        for _ in 0..100 {
            if let Some(leader) = self.leader() {
                return leader;
            }
            self.run_ms(100);
        }
        panic!("no leader within 10 s")
    }

    pub(super) fn followers(&self) -> Vec<MemberId> {
        let leader = self.leader();
        self.nodes.keys().copied().filter(|id| Some(*id) != leader).collect()
    }
}
