//! The lab: its failures, their accounts, `podlab break` and experiments. Its screens are tested in `podlab-tui`.

mod accounts;
mod assumptions;
mod attribution;
mod author_mistakes;
mod board;
mod catalogue;
mod cause_fixes;
mod command;
mod comparisons;
mod doubtful_checks;
mod exercises;
mod experiments;
mod false_passes;
mod file_fixes;
mod judge;
mod live_edits;
mod one_engine;
mod overlap;
mod own_applications;
mod own_lab;
mod pinned_json;
mod plain_checks;
mod plain_manifests;
mod problems;
mod questions;
mod report_claims;
mod report_files;
mod results;
mod selection;
mod shop;
mod traffic_spike;
mod verdicts;
mod warnings;

use std::sync::{Arc, LazyLock};

use podlab_app::locale::Locale;
use podlab_app::outcome::report::Report;
use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_lab::{Account, Recipe, Trial};
use podlab_model::{Meta, Pod};
use podlab_scenario::failure::{self, Plan, PlanError};
use podlab_scenario::{Language, Run, catalog};

static LAB: LazyLock<Run> = LazyLock::new(|| Run::open(catalog::lab().unwrap(), 1).unwrap());

fn lab() -> &'static Cluster {
    LAB.cluster()
}

fn lab_run() -> Run {
    LAB.clone()
}

/// The shop of "Harden the shop": one web Pod without a probe, which gets every request.
pub(crate) fn naive_shop() -> Run {
    Run::open(catalog::find(catalog::HARDEN).unwrap().unwrap(), 1).unwrap()
}

/// Runs lines that all have to succeed.
fn play(run: &mut Run, lines: &[&str]) {
    let before = run.transcript().len();
    run.run_all(&Vec::from_iter(lines.iter().map(|line| (*line).to_owned()))).unwrap();
    for entry in &run.transcript()[before..] {
        assert_eq!(entry.code, 0, "{entry:?}");
    }
}

fn web_pods(cluster: &Cluster) -> Vec<Arc<Pod>> {
    let mut pods = cluster.all::<Pod>();
    pods.retain(|pod| pod.metadata.label("app") == Some("web"));
    pods
}

fn requests_failed(cluster: &Cluster) -> u64 {
    cluster.loads().iter().map(|load| load.total().lost()).sum()
}

fn plan_at(name: &str, cluster: &Cluster, target: &str) -> Arc<Plan> {
    let failure = failure::built_in().iter().find(|failure| failure.name == name).unwrap();
    Arc::new(Plan::new(failure, cluster, Some(target)).unwrap())
}

fn plan(name: &str, cluster: &Cluster) -> Result<Arc<Plan>, PlanError> {
    let failure = failure::built_in().iter().find(|it| it.name == name).unwrap();
    Plan::new(failure, cluster, None).map(Arc::new)
}

/// Plays a failure in a copy of the cluster until its result is known. `lasts` has it repaired.
fn play_failure(cluster: &Cluster, plan: &Arc<Plan>, lasts: Option<SimDuration>) -> Trial {
    let recipe = Recipe::of_plan(LAB.scenario(), Arc::clone(plan), lasts);
    recipe.brief(SimDuration::ZERO).start(cluster, SimDuration::ZERO).unwrap().finish()
}

fn trial(cluster: &Cluster, plan: &Arc<Plan>) -> Trial {
    play_failure(cluster, plan, None)
}

fn account_in(trial: &Trial) -> &Account {
    trial.programme.only_account().unwrap()
}

fn rehearse(cluster: &Cluster, plan: &Arc<Plan>) -> Account {
    account_in(&trial(cluster, plan)).clone()
}

/// The failure of `broken` once more, with a repair at the instant at which that has ended.
fn repaired(cluster: &Cluster, plan: &Arc<Plan>, broken: &Trial) -> Trial {
    play_failure(cluster, plan, Some(account_in(broken).outcome.watched))
}

/// Without the first sentence, which is the failure's own and not an observation.
fn told(account: &Account) -> String {
    let report = Report::new(&Locale::new(Language::English), None, account);
    let moments = report.moments.iter().map(|it| format!("{} {}\n", it.clock(), it.text()));
    moments.chain(report.result.iter().map(|it| format!("{}\n", it.text))).collect()
}

/// A scenario that is not the lab: one Pod in its own namespace, behind a Service with visitors.
fn kiosk(image: &str, pod_fields: &str, rate: u32) -> String {
    format!(
        "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {{name: kiosk}}
spec:
  title: A kiosk
  cluster: {{controlPlaneNodes: false, nodes: [{{name: box, count: 2}}]}}
  settle: 10s
  steps: [{{say: Look.}}]
  load: [{{name: guests, target: 'http://till.town', rate: {rate}}}]
  manifests:
  - {{apiVersion: v1, kind: Namespace, metadata: {{name: town}}}}
  - apiVersion: v1
    kind: Service
    metadata: {{name: till, namespace: town}}
    spec: {{selector: {{app: till}}, ports: [{{port: 80, targetPort: 8080}}]}}
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {{name: till, namespace: town}}
    spec:
      selector: {{matchLabels: {{app: till}}}}
      template:
        metadata: {{labels: {{app: till}}}}
        spec:
          containers: [{{name: till, image: '{image}'}}]
          {pod_fields}
"
    )
}

fn open(text: &str) -> Run {
    Run::open(Arc::new(podlab_scenario::load("kiosk.yaml", text).unwrap()), 1).unwrap()
}
