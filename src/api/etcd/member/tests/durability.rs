//! Seeded property test: while members come and go, disks stall or fill up and snapshots are
//! restored, no acknowledged write is lost. A restore keeps the writes up to the revision of its
//! snapshot.

use podlab_engine::{Seed, SortedMap, Stream};

use super::group::{Group, id, ms};
use crate::{Change, EtcdError, MemberId, QUOTA_DEFAULT, Revision, Store};

const SEEDS: u64 = 24;
const ROUNDS: u64 = 3;
const STEPS: u64 = 40;

/// What happened in all runs, so that the test cannot pass by doing nothing.
#[derive(Debug, Default)]
struct Coverage {
    acknowledged: usize,
    refused_for_space: usize,
    joined: usize,
    removed: usize,
}

/// The life of one group, from a restore to the next.
struct Round {
    group: Group,
    random: Stream,
    /// Keys by request.
    writes: SortedMap<u64, String>,
    snapshot: Store<u64>,
}

impl Round {
    fn any_member(&mut self) -> MemberId {
        id(1 + self.random.below(self.group.members.len() as u64))
    }

    fn disturb(&mut self) {
        let one = self.any_member();
        let other = self.any_member();
        let group = &mut self.group;
        let fsync = ms(self.random.below(3_000));
        let new = id(group.members.len() as u64 + 1);
        match self.random.below(16) {
            0 | 1 => group.crash(one),
            2 => drop(group.isolated.insert(one)),
            3 => group.with_member(one, |member, _, _| member.set_fsync(fsync)),
            4 => group
                .with_member(one, |member, _, _| member.set_quota(member.store().backend().size())),
            kind @ (5 | 6) => {
                group.change(
                    one,
                    if kind == 5 { Change::AddVoter(new) } else { Change::AddLearner(new) },
                );
                group.join(new);
            }
            7 => drop(group.change(one, Change::Promote(other))),
            8 | 9 => drop(group.change(one, Change::Remove(other))),
            10 if group.members[&one].store().revision() > self.snapshot.revision() => {
                self.snapshot = group.members[&one].store().clone();
            }
            11 => {
                let request = group.next_request_id();
                group.with_member(one, |member, now, out| {
                    member.compact(now, request, member.store().revision(), out);
                    member.defragment();
                });
            }
            _ => self.repair(),
        }
    }

    fn repair(&mut self) {
        self.group.isolated.clear();
        for member in self.group.members.keys().copied().collect::<Vec<_>>() {
            let request = self.group.next_request_id();
            self.group.with_member(member, |member, now, out| {
                member.set_fsync(ms(1));
                member.set_quota(QUOTA_DEFAULT);
                member.start(now, out);
                if member.store().is_read_only() {
                    member.alarm_disarm(now, request, out);
                }
            });
        }
    }

    fn play(&mut self, number: u64) {
        for step in 0..STEPS {
            let member = self.any_member();
            let key = format!("/{number}/{step}");
            self.writes.insert(self.group.put(member, &key), key);
            // Often the write is still under way.
            self.group.run(self.random.below(6));
            self.disturb();
            self.group.run(self.random.below(600));
        }
        self.repair();
        self.group.run(12_000);
    }

    fn check(
        &self,
        promised: &mut SortedMap<String, Revision>,
        coverage: &mut Coverage,
        seed: u64,
    ) {
        for (request, key) in &self.writes {
            match self.group.done.get(request) {
                Some((_, Ok(revision))) => {
                    promised.insert(key.clone(), *revision);
                    coverage.acknowledged += 1;
                }
                Some((_, Err(EtcdError::NoSpace))) => coverage.refused_for_space += 1,
                _ => {}
            }
        }
        let leader = self.group.members.values().find(|member| member.is_leader());
        let leader = leader.unwrap_or_else(|| panic!("seed {seed}: no leader after the repair"));
        let configuration = leader.raft().configuration();
        coverage.joined += configuration.members().filter(|member| member.0 > 3).count();
        coverage.removed += (1..=3).filter(|member| !configuration.contains(id(*member))).count();
        for member in configuration.members() {
            let store = self.group.members[&member].store();
            for (key, revision) in promised.iter() {
                assert_eq!(
                    store.get(key).map(|it| it.mod_revision),
                    Some(*revision),
                    "seed {seed}: {key} on {member}"
                );
            }
            assert_eq!(store.digest(), leader.store().digest(), "seed {seed}: member {member}");
        }
    }
}

#[test]
fn no_acknowledged_write_is_lost() {
    let mut coverage = Coverage::default();
    for seed in 0..SEEDS {
        let mut store = Store::new();
        let mut promised = SortedMap::new();
        for number in 0..ROUNDS {
            let group = Group::with_store(3, seed, &store);
            let random = Seed(seed).stream(&format!("round {number}"));
            let mut round = Round { group, random, writes: SortedMap::new(), snapshot: store };
            round.play(number);
            round.check(&mut promised, &mut coverage, seed);
            promised.retain(|_, revision| *revision <= round.snapshot.revision());
            store = Store::restored(&round.snapshot, (number == 0).then_some(1_000));
        }
    }
    let Coverage { acknowledged, refused_for_space, joined, removed } = coverage;
    assert!(acknowledged > 500 && refused_for_space.min(joined).min(removed) > 20, "{coverage:?}");
}
