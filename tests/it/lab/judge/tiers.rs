//! Draws applications of several tiers, of which podlab has to find the entrance, the calls and the
//! data by itself. Whoever has drawn one knows who needs whom, and asks the database for its own key.

use podlab_engine::Seed;
use serde_json::{Value, json};

use super::application::{Dice, pod, workload};
use super::{list, number, text};
use crate::harness::{podlab, sweep};

const TIERS: [&str; 3] = ["front", "api", "store"];

struct Tiers {
    manifests: Vec<Value>,
    /// Those that a visitor's request needs.
    needed: Vec<&'static str>,
}

#[test]
fn visitors_lose_requests_only_with_a_tier_that_they_need_and_data_is_lost_only_if_it_is_gone() {
    for seed in 1..=sweep(1, 16) {
        let dice = &mut Dice(Seed(seed).stream("tiers"));
        let Tiers { manifests, needed } = Tiers::draw(dice);
        let victim = dice.pick(&["api", "store", "store"]);
        let scale = |count| [format!("kubectl scale deployment {victim} --replicas={count}")];
        let timeline = json!([
            {"at": "1s", "run": ["kubectl exec deployment/store -- redis-cli set own kept"]},
            {"at": "5s", "run": scale(0), "expect": {"requestsLost": 0}},
            {"at": "15s", "run": scale(1)},
            {"at": "35s", "run": ["kubectl exec deployment/store -- redis-cli get own"]},
            {"at": "40s", "break": "master-down"},
        ]);
        let file = podlab_model::yaml::write(&json!({
            "apiVersion": "podlab.dev/v1",
            "kind": "Scenario",
            "metadata": {"name": "tiers"},
            "spec": {"manifests": manifests, "timeline": timeline, "duration": "90s"},
        }));

        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("a.yaml"), &file).unwrap();
        let (_, output) = podlab(folder.path(), &format!("run a.yaml -o json --seed {seed}"));
        let report: Value =
            output.lines().rfind(|it| it.starts_with('{')).expect(&output).parse().unwrap();
        check(
            &report,
            needed.contains(&victim),
            &format!("seed {seed}: {}\n{file}", report["assumed"]),
        );
    }
}

fn check(report: &Value, is_victim_needed: bool, case: &str) {
    let lanes = list(&report["lanes"]);
    let visitors =
        lanes.iter().find(|it| it["kind"] == "client" && it["name"] == "front").expect(case);
    let losing = Vec::from_iter(list(&visitors["spans"]).iter().filter(|it| it["lost"] != 0));
    let lost: f64 = losing.iter().map(|it| number(&it["lost"])).sum();
    assert!(if is_victim_needed { lost >= 95.0 } else { lost == 0.0 }, "{lost} lost in {case}");
    assert!(
        losing.iter().all(|it| number(&it["from"]) >= 5.0 && number(&it["to"]) < 35.0),
        "{case}"
    );

    // Either requests are lost, or none reaches the victim and nothing is measured.
    let failures = list(&report["failures"]);
    assert_eq!(failures[0]["expectations"][0]["met"], false, "{case}");

    let answer = list(&report["commands"]).last().unwrap();
    assert_eq!(answer["exitCode"], 0, "{case}");
    let is_gone = !text(&answer["output"]).contains("kept");
    assert_eq!(failures[0]["dataLost"], is_gone, "{case}");
    assert!(failures[1..].iter().all(|it| it["dataLost"] == false), "{case}");
}

impl Tiers {
    fn draw(dice: &mut Dice) -> Self {
        let [front_to_api, front_to_store, api_to_store] =
            [!dice.one_in(4), dice.one_in(3), !dice.one_in(3)];
        let mut needed = Vec::new();
        if front_to_api {
            needed.push("api");
        }
        if front_to_store || front_to_api && api_to_store {
            needed.push("store");
        }

        // `api` may name the front too, which closes a circle.
        let front = [setting(dice, "api", front_to_api), setting(dice, "store", front_to_store)];
        let api = [setting(dice, "front", front_to_api), setting(dice, "store", api_to_store)];
        let mut manifests = Vec::from(TIERS.map(service));
        for (name, env) in [("front", front), ("api", api)] {
            let probe = json!({"httpGet": {"port": 8080}, "periodSeconds": 2});
            let container =
                json!({"image": format!("acme/{name}:1"), "env": env, "readinessProbe": probe});
            manifests.push(workload("Deployment", name, pod(container)));
        }
        manifests.extend(store(dice));

        match dice.pick(&["NodePort", "LoadBalancer", "Ingress"]) {
            "Ingress" => manifests.push(json!({
                "apiVersion": "networking.k8s.io/v1",
                "kind": "Ingress",
                "metadata": {"name": "door"},
                "spec": {"defaultBackend": {"service": {"name": "front", "port": {"number": 8080}}}},
            })),
            kind => manifests[0]["spec"]["type"] = kind.into(),
        }
        Self { manifests, needed }
    }
}

fn port_of(tier: &str) -> u16 {
    if tier == "store" { 6379 } else { 8080 }
}

fn service(tier: &str) -> Value {
    let spec = json!({"selector": {"app": tier}, "ports": [{"port": port_of(tier)}]});
    json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": tier}, "spec": spec})
}

/// A variable that has the name of a tier, whether or not it means its Service.
fn setting(dice: &mut Dice, tier: &str, is_call: bool) -> Value {
    let port = port_of(tier);
    let (name, value) = if is_call {
        dice.pick(&[
            ("HOST", tier.to_owned()),
            ("PEER", format!("{tier}.default.svc.cluster.local:{port}")),
            ("DSN", format!("tcp://me:secret@{tier}:{port}/shop")),
        ])
    } else {
        dice.pick(&[("USER", tier.to_owned()), ("URL", format!("https://example.com/{tier}"))])
    };
    json!({"name": format!("{}_{name}", tier.to_uppercase()), "value": value})
}

fn store(dice: &mut Dice) -> [Value; 2] {
    let mount =
        json!({"name": "data", "mountPath": dice.pick(&["/data", "/data", "/data", "/other"])});
    let args = ["--save", "", "--appendonly", dice.pick(&["yes", "yes", "no"])];
    let mut pod = pod(json!({"image": "redis:8", "args": args, "volumeMounts": [mount]}));
    pod["volumes"] = json!([{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]);

    let claim = json!({
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": "data"},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
    });
    [claim, workload("Deployment", "store", pod)]
}
