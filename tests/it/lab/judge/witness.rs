//! Plays a case again, and notes the API's objects, the clients' counters and kubectl's answers.

use std::sync::Arc;

use podlab_apiserver::{Stored, storage_key};
use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_etcd::Revision;
use podlab_model::Kind;
use podlab_scenario::Run;
use serde_json::{Value, json};

use super::application::{DATA_FOLDER, INVALID};
use super::case::{Case, Entry};
use super::facts::{self, Machines, Objects};
use super::testimony::{LOOKS_A_SECOND, Period, Stretch, Testimony};
use super::{list, number, text};

const LOOK_INTERVAL: SimDuration = SimDuration::from_millis(100);
/// The seconds between two attempts to write. Each needs a copy of the cluster.
pub(super) const WRITE_INTERVAL: f64 = 8.0;

#[derive(Default)]
struct Witness {
    seen: Testimony,
    objects: Objects,
    revision: u64,
    machines: Machines,
    /// How many answers of each duration, in milliseconds, each client had at the last look.
    answers: SortedMap<String, SortedMap<u64, u64>>,
    /// The tracks whose last stretch has not ended.
    open: SortedMap<String, Value>,
}

fn open(case: &Case) -> Run {
    let scenario = podlab_scenario::load("case.yaml", &case.yaml()).unwrap();
    Run::open(Arc::new(scenario), case.seed).unwrap()
}

/// The requests that are lost if the timeline has only these entries.
pub(super) fn lost_with(case: &Case, entries: &[Entry], seconds: f64) -> f64 {
    let lost = |run: &Run| -> u64 {
        let loads = run.cluster().loads().iter().filter(|it| &*it.spec.name != INVALID);
        loads.map(|it| it.total().lost()).sum()
    };
    let mut run = open(&Case { entries: entries.to_vec(), ..case.clone() });
    let before = lost(&run);
    run.run_for(SimDuration::from_secs(seconds as u64));
    (lost(&run) - before) as f64
}

/// All that it takes from the report is when the run ended.
pub(super) fn watch(case: &Case, report: &Value) -> Testimony {
    let mut run = open(case);
    let end = SimTime::from_micros(number(&report["at"]) as u64);
    let looks = end.since(run.now()).as_millis().div_ceil(LOOK_INTERVAL.as_millis());

    let mut witness = Witness::default();
    witness.seen.end = looks as f64 / LOOKS_A_SECOND;
    witness.note_silences(case);
    for look in 0..=looks {
        let [now, next] = [look, look + 1].map(|it| it as f64 / LOOKS_A_SECOND);
        witness.look(run.cluster(), now);
        if now % WRITE_INTERVAL == 4.5 || look == looks {
            witness.try_writing(run.cluster(), now);
        }
        if now % (2.0 * WRITE_INTERVAL) == 4.5 || look == looks {
            witness.look_for_data(case, run.cluster(), now);
        }
        for entry in case.entries.iter().filter(|it| it.at == next) {
            witness.rehearse(list(&entry.fields["run"]), run.cluster(), next);
        }
        run.run_for(LOOK_INTERVAL.min(end.since(run.now())));
    }
    witness.seen
}

impl Witness {
    /// The times in which the file keeps a machine from the API. After a repair, a master has to
    /// boot and a kubelet to try again, which takes up to half a minute.
    fn note_silences(&mut self, case: &Case) {
        for entry in &case.entries {
            let fields = entry.stands_for.as_ref().unwrap_or(&entry.fields);
            let failure = &fields["break"];
            if matches!(text(failure), "master-down" | "node-cut-off" | "kubelet-stopped") {
                let period = Period { from: entry.at, to: entry.repaired_at() + 30.0 };
                let key = format!("silence/{}", text(&fields["target"]));
                self.seen
                    .tracks
                    .entry(key)
                    .or_default()
                    .push(Stretch { period, facts: failure.clone() });
            }
        }
    }

    fn look(&mut self, cluster: &Cluster, now: f64) {
        for load in cluster.loads() {
            self.seen.clients.entry(load.spec.name.to_string()).or_default().push(load.total());

            let key = format!("latency/{}", load.spec.name);
            for (&millis, &count) in load.answer_times().iter() {
                if self.answers.entry(key.clone()).or_default().insert(millis, count) != Some(count)
                {
                    self.note(&key, now, millis.into());
                }
            }
        }

        let those = |holds: &dyn Fn(&str) -> bool| {
            let names = ["master-1", "master-2", "master-3", "node-1", "node-2"];
            Vec::from_iter(names.into_iter().filter(|it| holds(it)).map(str::to_owned))
        };
        let machines = Machines {
            powered: those(&|name| cluster.is_on(name)),
            cut_off: those(&|name| cluster.is_on(name) && cluster.is_partitioned(name)),
        };
        let mut has_changed = machines != self.machines;
        self.machines = machines;
        if cluster.revision() != self.revision {
            self.note_passing_states(cluster, now);
            has_changed |= self.objects.refresh(cluster);
            self.revision = cluster.revision();
            for (name, holder) in self.objects.renewed_leases(cluster) {
                self.note(&format!("renewal/{name}"), now, json!({"node": holder}));
            }
        }
        if has_changed {
            self.turn_to(self.objects.facts(&self.machines), now);
        }
    }

    fn turn_to(&mut self, present: SortedMap<String, Value>, now: f64) {
        let rest = self.seen.since(now);
        for (key, _) in self.open.iter().filter(|(key, facts)| present.get(*key) != Some(facts)) {
            for stretch in self.seen.tracks.get_mut(key).unwrap() {
                stretch.period.to = stretch.period.to.min(now);
            }
        }
        for (key, facts) in present.iter().filter(|(key, facts)| self.open.get(*key) != Some(facts))
        {
            self.seen
                .tracks
                .entry(key.clone())
                .or_default()
                .push(Stretch { period: rest, facts: facts.clone() });
        }
        self.open = present;
    }

    /// What `kubectl get --watch` shows between two looks, such as a last exit code.
    fn note_passing_states(&mut self, cluster: &Cluster, now: f64) {
        if self.revision == 0 {
            return;
        }
        for kind in [Kind::Pod, Kind::EndpointSlice, Kind::Event] {
            let range = storage_key::range(kind, "default");
            for change in cluster.store().unwrap().events(&range, Revision(self.revision)).unwrap()
            {
                let object =
                    Stored::read(change.current.as_ref().or(change.previous.as_ref()).unwrap())
                        .unwrap();
                let shown = facts::shown(&object);
                if kind == Kind::Pod {
                    let mut facts = facts::pod(&shown, &self.machines);
                    if change.current.is_none() {
                        facts["deleted"] = true.into();
                    }
                    self.note(&format!("pod/{}", object.name()), now, facts);
                } else if kind == Kind::EndpointSlice {
                    let service = text(&shown["metadata"]["labels"]["kubernetes.io/service-name"]);
                    let ready = list(&shown["endpoints"])
                        .iter()
                        .filter(|it| it["conditions"]["ready"] == true);
                    self.note(&format!("slice/{service}"), now, ready.count().into());
                } else {
                    let name = text(&shown["involvedObject"]["name"]);
                    let facts = json!({
                        "app": name.split('-').next(),
                        "reason": shown["reason"],
                        "message": shown["message"],
                    });
                    self.note(&format!("event/{name}"), now, facts);
                }
            }
        }
    }

    fn note(&mut self, key: &str, at: f64, facts: Value) {
        self.seen
            .tracks
            .entry(key.to_owned())
            .or_default()
            .push(Stretch { period: Period { from: at, to: at }, facts });
    }

    /// While one of several masters is down, a single attempt may go to that one.
    fn try_writing(&mut self, cluster: &Cluster, now: f64) {
        let lines = [1, 2, 3].map(|it| format!("kubectl create configmap judge-{it}"));
        let answer = ask(cluster, &lines[..cluster.control_plane_nodes().len()]);
        let is_writable = answer["exitCode"] == 0;
        let reads = vec!["kubectl get namespaces".to_owned(); cluster.control_plane_nodes().len()];
        let is_readable = is_writable || ask(cluster, &reads)["exitCode"] == 0;
        self.note("write/api", now, json!({"writable": is_writable}));
        self.note("read/api", now, json!({"readable": is_readable}));
    }

    fn look_for_data(&mut self, case: &Case, cluster: &Cluster, now: f64) {
        let Some(query) = case.sql("select * from marker") else { return };
        let answer = ask(cluster, &[query]);
        if answer["exitCode"] == 0 || text(&answer["output"]).contains("\"marker\" does not exist")
        {
            self.note("data/store", now, json!({"kept": answer["exitCode"] == 0}));
        }

        let answer = ask(cluster, &[format!("kubectl exec store-0 -- df {DATA_FOLDER}")]);
        if answer["exitCode"] == 0 && self.open.contains_key("claim/data-store-0") {
            self.note(
                "df/data-store-0",
                now,
                json!({"full": text(&answer["output"]).contains("100%")}),
            );
        }
    }

    /// Tries the commands of an entry that is due at the next look.
    fn rehearse(&mut self, lines: &[Value], cluster: &Cluster, at: f64) {
        for line in lines.iter().map(text).filter(|it| it.starts_with("kubectl")) {
            let mut copy = cluster.clone();
            copy.run_until(copy.now() + LOOK_INTERVAL);
            let answer = ask(&copy, &[line.to_owned()]);
            if answer["exitCode"] == 0 || text(&answer["output"]).contains("NotFound") {
                self.note(&format!("command/{line}"), at, answer);
            }
        }
    }
}

/// Starts commands in a copy, which leaves the history as it is. Returns the first success, or
/// else the first failure, or null if none ends within a second.
fn ask(cluster: &Cluster, lines: &[String]) -> Value {
    let mut copy = cluster.clone();
    let numbers = 1..=lines.len() as u64;
    for (invocation, line) in numbers.clone().zip(lines) {
        copy.submit(Input::Kubectl {
            invocation,
            line: line.clone(),
            files: Arc::default(),
            stdin: None,
        });
    }

    let end = copy.now() + SimDuration::from_secs(1);
    while copy.now() < end && numbers.clone().any(|it| copy.outcome_of(it).is_none()) {
        assert!(copy.step());
    }
    let best = numbers.filter_map(|it| copy.outcome_of(it)).min_by_key(|(code, _)| *code);
    best.map_or(Value::Null, |(code, output)| json!({"exitCode": code, "output": output}))
}
