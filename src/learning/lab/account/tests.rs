//! The rules of an account, on made-up recordings. Times are in seconds.
//!
//! Overlapping acts require a cluster to replay, so `tests/it/lab/attribution.rs` tests them.

use podlab_engine::{SimDuration, SimTime};
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::format::Expectation;
use serde_json::{Value, json};

use super::ending::Inquiry;
use super::{Account, Act, Ending, HarmKind, Measure, Unmeasured};
use crate::recording::{
    Client, Count, Fact, LaneId, Loss, Phase, PodState, Recording, Replicas, Requests, SharedLog,
    State, Subject, Who,
};
use crate::verdict::judge;

const SERVED: State = State::Served { lead: SimDuration::ZERO };
const END: u64 = 300;

fn at(seconds: u64) -> SimTime {
    SimTime::from_secs(seconds)
}

fn workload(name: &str) -> ObjectKey {
    ObjectKey::new(Kind::Deployment, "default", name)
}

fn ready(ready: u32) -> State {
    State::Replicas(Replicas { wanted: 2, ready, ..Replicas::default() })
}

fn pod(phase: Phase) -> State {
    let is_ready = phase == Phase::Ready;
    State::Pod(PodState {
        phase,
        status: "Running".into(),
        is_ready,
        is_deleted: false,
        is_cut_off: false,
        restarts: 0,
        node: Some("node-1".into()),
    })
}

/// A command that names these workloads, and ends at once.
fn command(seconds: u64, names: &[&str]) -> Act {
    let aims = names.iter().map(|name| workload(name)).collect();
    Act {
        started_at: at(seconds),
        at: at(seconds),
        done_at: Some(at(seconds)),
        aims,
        ..Act::default()
    }
}

/// Five minutes of a cluster whose workloads want two Pods each.
struct Day(Recording);

impl Day {
    fn new() -> Self {
        let mut recording = Recording::new(at(0));
        recording.until = at(END);
        Self(recording)
    }

    fn lane(&mut self, name: &str) -> LaneId {
        self.0.lane_from(Subject::Workload(workload(name)), None, ready(2))
    }

    fn pod(&mut self, workload: &str, number: u32) -> LaneId {
        let key = ObjectKey::new(Kind::Pod, "default", format!("{workload}-{number}"));
        let group = self.lane(workload);
        self.0.lane_from(Subject::Pod(key), Some(group), pod(Phase::Ready))
    }

    /// From each time on, so many Pods are ready.
    fn with(mut self, name: &str, counts: &[(u64, u32)]) -> Self {
        let lane = self.lane(name);
        for (seconds, count) in counts {
            self.0.set(at(*seconds), lane, ready(*count));
        }
        self
    }

    /// A client sends ten requests a second, and from each time on it loses so many of them.
    fn losing(mut self, rates: &[(u64, u64)]) -> Self {
        let lane = self.0.lane_from(Subject::Client(0), None, SERVED);
        let (mut counts, mut requests) = (SharedLog::default(), Requests::default());
        for second in 0..END {
            let lost = rates.iter().rfind(|(from, _)| *from <= second).map_or(0, |(_, lost)| *lost);
            let state = if lost == 0 {
                SERVED
            } else {
                State::Losing { how: Loss::Refused, is_total: lost == 10 }
            };
            self.0.set(at(second), lane, state);
            requests = Requests { sent: requests.sent + 10, lost: requests.lost + lost };
            counts.push(Count { at: at(second), requests });
        }

        let patience = SimDuration::from_secs(2);
        self.0.clients.push(Client {
            name: "web".into(),
            address: "/".into(),
            lane,
            service: None,
            patience,
            counts,
            assumed_losses: Vec::new(),
            durations: SharedLog::default(),
        });
        self
    }

    fn accounts(&self, acts: &[Act]) -> Vec<Account> {
        Account::of_each(&self.0, acts, &mut Inquiry { why: &mut |_| None, is_final: false })
            .into_iter()
            .flatten()
            .collect()
    }
}

#[test]
fn each_course_of_a_workload_has_its_harms() {
    use HarmKind::{FewReplicas, Lasts, NoReadyPod};

    for (counts, harms) in [
        (&[(10, 1), (12, 2)][..], vec![]),
        (&[(10, 0), (13, 2)], vec![NoReadyPod { seconds: 3 }]),
        (&[(10, 0), (13, 2), (90, 0), (94, 2)], vec![NoReadyPod { seconds: 7 }]),
        (&[(10, 1), (70, 2)], vec![FewReplicas { ready: 1, wanted: 2, seconds: 60 }]),
        (&[(10, 0)], vec![NoReadyPod { seconds: 290 }, Lasts]),
    ] {
        let account = &Day::new().with("web", counts).accounts(&[command(10, &["web"])])[0];
        let found = Vec::from_iter(account.outcome.harms.iter().map(|it| it.kind.clone()));
        assert_eq!(found, harms, "{counts:?}");
    }
}

#[test]
fn a_container_is_not_trusted_until_it_has_outlived_its_last_run() {
    for (crashes, has_recovered) in
        [(&[100][..], true), (&[120, 230], false), (&[15, 25, 45], true)]
    {
        let mut day = Day::new();
        for crash in crashes {
            day = day.with("web", &[(*crash, 1), (crash + 1, 2)]);
            let lane = day.pod("web", 1);
            day.0.say(at(*crash), lane, Fact::Crashed { code: 1 });
        }

        let account = &day.accounts(&[command(10, &["web"])])[0];
        assert_eq!(
            matches!(account.ending(), Some(Ending::Recovered { .. })),
            has_recovered,
            "{crashes:?}"
        );
    }
}

#[test]
fn like_facts_share_a_line_and_later_ones_are_counted() {
    let mut day = Day::new();
    for (seconds, number) in [(10, 1), (10, 2), (15, 3), (20, 4)] {
        let lane = day.pod("web", number);
        day.0.say(at(seconds), lane, Fact::Evicted {});
    }

    let [line] = &day.accounts(&[command(10, &["web"])])[0].lines[..] else {
        panic!("it has one line")
    };
    assert_eq!(line.who, Who::Pods { count: 2, workload: workload("web") });
    assert_eq!(line.repeats.map(|it| (it.others, it.last)), Some((2, at(20))));
}

#[test]
fn a_figure_within_its_limit_counts_only_if_nothing_can_hide_more() {
    for (own, hidden, still_grows, gap, expected) in [
        (3, 2, false, None, Ok(3)),
        (3, 3, false, None, Err(Unmeasured::Hidden)),
        (3, 0, true, None, Err(Unmeasured::Lasts)),
        (6, 9, true, None, Ok(6)),
        (0, 0, false, Some(Unmeasured::Unreached), Err(Unmeasured::Unreached)),
    ] {
        assert_eq!(
            Measure { own, anyway: hidden, hidden, late: 0, still_grows, gap }.against(5),
            expected
        );
    }
}

#[test]
fn no_expectation_is_met_because_nothing_has_happened() {
    let first_gap = |day: &Day, act: Act, expected: Value| {
        let expected: Expectation = serde_json::from_value(expected).unwrap();
        judge(&expected, Some(&day.accounts(&[act])[0]), None, 0)[0].measured.clone().err()
    };
    let (act, none_lost) = (|| command(10, &[]), || json!({"requestsLost": 0}));

    let calm = Day::new().losing(&[]);
    assert_eq!(first_gap(&calm, act(), none_lost()), None);
    assert_eq!(first_gap(&Day::new(), act(), none_lost()), Some(Unmeasured::NoVisitors));
    assert_eq!(
        first_gap(
            &calm,
            Act { no_change: Some(super::NoChange::NothingMatched), ..act() },
            none_lost()
        ),
        Some(Unmeasured::NothingMatched)
    );
    assert_eq!(
        first_gap(&calm, Act { has_check_failed: true, ..act() }, none_lost()),
        Some(Unmeasured::CommandFailed)
    );

    let never_ready = Day::new().losing(&[]).with("db", &[(0, 0)]);
    assert_eq!(first_gap(&never_ready, act(), none_lost()), Some(Unmeasured::NeverReady));

    let mut blocked = Day::new().losing(&[]);
    let (web, stuck) = (
        blocked.lane("web"),
        Replicas { wanted: 2, ready: 2, open_rollouts: 1, ..Replicas::default() },
    );
    blocked.0.set(at(10), web, State::Replicas(stuck));
    assert_eq!(first_gap(&blocked, act(), none_lost()), Some(Unmeasured::Blocked));
    assert_eq!(blocked.accounts(&[act()])[0].warning, Some(super::Warning::StuckRollout));
    assert_eq!(first_gap(&blocked, act(), json!({"requestsLost": 0, "recovered": false})), None);
}
