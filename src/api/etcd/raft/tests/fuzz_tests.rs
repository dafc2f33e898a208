//! Fuzz tests with random crashes, partitions, loss, duplication, reordering, slow disks and
//! membership changes. The safety properties must hold at every step, and the group must recover
//! once the faults stop.

use podlab_engine::{Seed, SimDuration, SortedSet, Stream};

use super::network::{Network, id};
use crate::member_id::MemberId;
use crate::raft::{Change, Settings};

#[derive(Clone, Copy)]
struct FuzzConfig {
    members: u64,
    steps: u64,
    changes: Changes,
}

#[derive(Clone, Copy, PartialEq)]
enum Changes {
    None,
    Membership,
}

struct Fuzzer {
    network: Network,
    config: FuzzConfig,
    next_id: u64,
    random: Stream,
}

impl Fuzzer {
    fn new(config: FuzzConfig, seed: u64) -> Self {
        let mut random = Seed(seed).stream("weather");
        // Short timeouts cause many more elections.
        let election_timeout = SimDuration::from_millis([40, 150, 1_000][random.below(3) as usize]);
        let heartbeat = election_timeout / 10;
        let settings = Settings {
            heartbeat,
            election_timeout,
            snapshot_count: 30,
            catch_up_entries: 10,
            ..Settings::default()
        };
        let mut network = Network::with_settings(config.members, seed, settings);
        network.loss = random.below(100_000) as u32;
        network.duplication = random.below(200_000) as u32;
        let slowest = [2_000, 20_000, 100_000][random.below(3) as usize];
        network.delay = (SimDuration::from_micros(100), SimDuration::from_micros(slowest));
        Self { network, config, next_id: config.members, random }
    }

    fn random_member(&mut self) -> MemberId {
        let ids: Vec<_> = self.network.nodes.keys().copied().collect();
        ids[self.random.below(ids.len() as u64) as usize]
    }

    fn step(&mut self) {
        let member = self.random_member();
        match self.random.below(20) {
            0 => self.network.crash(member),
            1 | 2 => self.network.restart(member),
            3 | 4 => self.power_cycle_some(),
            5 | 6 => self.partition(),
            7 => drop(self.network.cut.insert((member, self.network.leader().unwrap_or(member)))),
            8 => self.network.cut.clear(),
            9 | 10 => {
                let fsync =
                    SimDuration::from_micros(self.random.below(3) * self.random.below(100_000));
                self.network.with_node(member, |node, _, _| node.set_fsync(fsync));
            }
            11 | 12 => self.change(member),
            13 => self
                .network
                .with_node(member, |node, now, out| node.transfer_leadership(now, id(1), out)),
            14 | 15 => self.for_each_member(|network, member| {
                network.read(member);
            }),
            _ => self.for_each_member(|network, member| {
                network.propose(member);
            }),
        }
        let longest = [1_000, 10_000, 100_000, 400_000][self.random.below(4) as usize];
        self.network.run(SimDuration::from_micros(self.random.below(longest)));
    }

    fn for_each_member(&mut self, action: impl Fn(&mut Network, MemberId)) {
        for member in self.network.nodes.keys().copied().collect::<Vec<_>>() {
            action(&mut self.network, member);
        }
    }

    /// Crashes and at once restarts a random subset of the members.
    fn power_cycle_some(&mut self) {
        for member in self.network.nodes.keys().copied().collect::<Vec<_>>() {
            if self.random.below(2) == 0 {
                self.network.crash(member);
                self.network.restart(member);
            }
        }
    }

    fn partition(&mut self) {
        let mut ids: Vec<_> = self.network.nodes.keys().copied().collect();
        ids.retain(|_| self.random.below(2) == 0);
        self.network.cut.clear();
        self.network.isolate(&ids);
    }

    fn change(&mut self, member: MemberId) {
        if self.config.changes == Changes::None {
            return;
        }
        let at = self.network.leader().unwrap_or(member);
        let voters = self.network.nodes[&at].configuration().voters.len();
        let change = match self.random.below(4) {
            0 if voters < 6 => {
                self.next_id += 1;
                self.network.join(id(self.next_id));
                Change::AddVoter(id(self.next_id))
            }
            1 if voters < 6 => {
                self.next_id += 1;
                self.network.join(id(self.next_id));
                Change::AddLearner(id(self.next_id))
            }
            2 if voters > 2 => Change::Remove(member),
            _ => match self.network.nodes[&at].configuration().learners.first() {
                Some(learner) => Change::Promote(*learner),
                None => return,
            },
        };
        if self.network.nodes[&at].is_running() {
            self.network.change(at, change);
        }
    }

    /// Removes all faults and checks that the group converges.
    fn heal_and_verify(&mut self) {
        self.network.cut.clear();
        (self.network.loss, self.network.duplication) = (0, 0);
        self.network.delay = (SimDuration::from_micros(500), SimDuration::from_micros(1500));
        for member in self.network.nodes.keys().copied().collect::<Vec<_>>() {
            self.network
                .with_node(member, |node, _, _| node.set_fsync(SimDuration::from_millis(1)));
            self.network.restart(member);
        }
        self.network.run(self.network.settings.election_timeout * 12);
        let leader = self.network.leader().expect("a leader once it is calm");
        let number = self.network.propose(leader);
        let read = self.network.read(leader);
        self.network.run(self.network.settings.election_timeout + SimDuration::from_millis(50));
        assert!(
            self.network.applied_at.contains_key(&number)
                && self.network.readable.contains_key(&read)
        );
        let leader = &self.network.nodes[&leader];
        let numbers = &leader.machine().numbers;
        for member in leader.configuration().members() {
            assert_eq!(&self.network.nodes[&member].machine().numbers, numbers, "{member}");
        }
        assert_eq!(
            numbers.iter().collect::<SortedSet<_>>().len(),
            numbers.len(),
            "a command was obeyed twice"
        );
    }
}

fn fuzz(members: u64, changes: Changes, seeds: std::ops::Range<u64>) {
    // `cargo test-all` tries every seed.
    let stride = if option_env!("PODLAB_SWEEPS").is_some() { 1 } else { 10 };
    for seed in seeds.step_by(stride) {
        let caught = std::panic::catch_unwind(|| {
            let mut fuzzer = Fuzzer::new(FuzzConfig { members, steps: 120, changes }, seed);
            (0..fuzzer.config.steps).for_each(|_| fuzzer.step());
            fuzzer.heal_and_verify();
        });
        assert!(caught.is_ok(), "seed {seed} with {members} members");
    }
}

#[test]
fn three_members_survive_random_faults() {
    fuzz(3, Changes::None, 0..200);
}

#[test]
fn five_members_survive_random_faults() {
    fuzz(5, Changes::None, 1_000..1_060);
}

#[test]
fn two_and_four_members_survive_random_faults() {
    fuzz(2, Changes::None, 2_000..2_030);
    fuzz(4, Changes::None, 2_100..2_130);
}

#[test]
fn membership_changes_survive_random_faults() {
    fuzz(3, Changes::Membership, 3_000..3_150);
}
