//! How long the lab takes to open, to give an account with three protections, and to run an
//! experiment.

use std::sync::Arc;

use divan::Bencher;
// It links the simulated programs.
use podlab as _;
use podlab_engine::SimDuration;
use podlab_lab::variants::Variants;
use podlab_lab::{Comparison, Programme, Recipe, Series};
use podlab_scenario::failure::{self, Plan};
use podlab_scenario::{Run, catalog, run};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() {
    divan::main();
}

#[divan::bench(sample_count = 10)]
fn open() -> Run {
    Run::open(catalog::lab().expect("the lab loads"), 1).expect("the lab opens")
}

/// `node-down` simulates the longest time of all failures.
#[divan::bench(args = ["sigterm", "sigterm-ignored", "node-down"], sample_count = 5)]
fn account_with_three_protections(bencher: Bencher<'_, '_>, name: &str) {
    let run = open();
    let cluster = run.cluster().clone();
    let failure = failure::find(run.scenario(), name).expect("the lab has it");

    bencher.bench_local(|| {
        let plan = Arc::new(Plan::new(failure, &cluster, None).expect("the lab has all it needs"));
        let recipe = Recipe::of_plan(run.scenario(), Arc::clone(&plan), None);
        let trial = recipe.start(&cluster, SimDuration::ZERO).expect("it has a Pod").finish();
        let account = trial.programme.only_account().expect("it can be caused");
        Comparison::new(Arc::clone(run.scenario()), &cluster, plan, account).finish()
    });
}

/// As `podlab run bad-day` does it, from the text of the file to the last account.
#[divan::bench(sample_count = 5)]
fn bad_day() -> Programme {
    let scenario = catalog::find("bad-day").expect("it loads").expect("it comes with podlab");
    Programme::finished(Run::open(scenario, 1).expect("it opens"))
}

/// `pod-shutdown` alone, and on one thread with the five further runs that its variant takes.
#[divan::bench(args = [false, true], sample_count = 5)]
fn runs_for_variants(plays_variants: bool) -> Variants {
    let scenario = catalog::find("pod-shutdown").expect("it loads").expect("it comes with podlab");
    let start = run::settled(&scenario, 1).expect("it opens");
    let played = Programme::finished(run::delayed(&scenario, &start, SimDuration::ZERO));
    let mut variants = Variants::new(&played, &start, Vec::new());
    if plays_variants {
        variants.open_series().for_each(Series::finish);
    }
    variants
}

/// A minute of 100 requests a second through an Ingress with eight paths.
#[divan::bench(args = [false, true], sample_count = 5)]
fn ingress_with_regular_expressions(bencher: Bencher<'_, '_>, uses_regex: bool) {
    let (path_type, suffix) =
        if uses_regex { ("ImplementationSpecific", "(/|$)(.*)") } else { ("Prefix", "") };
    let paths = String::from_iter((0..8).map(|number| {
        format!("{{path: '/part-{number}{suffix}', pathType: {path_type}, backend: {BACKEND}}},")
    }));
    let scenario = INGRESS.replace("USES_REGEX", &uses_regex.to_string()).replace("PATHS", &paths);
    let text = scenario + &WORKLOAD.replace("NAME", "web").replace("nginx", "traefik/whoami");
    let scenario = podlab_scenario::load("ingress.yaml", &text).expect("it loads");
    let start = Run::open(Arc::new(scenario), 1).expect("it opens");

    bencher.with_inputs(|| start.clone()).bench_local_values(|mut run| {
        run.run_for(SimDuration::from_secs(60));
        run
    });
}

const BACKEND: &str = "{service: {name: web, port: {number: 80}}}";

const INGRESS: &str = "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: ingress}
spec:
  cluster: {addons: [metallb, ingress-nginx]}
  load: [{name: users, target: 'http://192.168.10.240/part-5/orders', rate: 100, from: outside}]
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: {name: pool, namespace: metallb-system}
spec: {addresses: [192.168.10.240/32]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
  annotations: {nginx.ingress.kubernetes.io/use-regex: 'USES_REGEX'}
spec: {ingressClassName: nginx, rules: [{http: {paths: [PATHS]}}]}
";

/// An experiment in which a Pod is deleted every half minute, with each workload in turn.
fn generated(entries: usize, workloads: usize, minutes: usize) -> Programme {
    let timeline = String::from_iter((0..entries).map(|it| {
        format!("{{at: {}s, break: sigterm, target: app-{}}},", 30 * it + 1, it % workloads)
    }));
    let mut text = format!(
        "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {{name: day}}\n\
         spec: {{duration: {minutes}m, timeline: [{timeline}]}}\n"
    );
    for number in 0..workloads {
        text += &WORKLOAD.replace("NAME", &format!("app-{number}"));
    }

    let scenario = podlab_scenario::load("day.yaml", &text).expect("it loads");
    Programme::finished(Run::open(Arc::new(scenario), 1).expect("it opens"))
}

const WORKLOAD: &str = "---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template: {metadata: {labels: {app: NAME}}, spec: {containers: [{name: main, image: nginx}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {selector: {app: NAME}, ports: [{port: 80}]}}
";

#[divan::bench(args = [10, 100], sample_count = 3)]
fn entries(count: usize) -> Programme {
    generated(count, 1, count / 2)
}

#[divan::bench(args = [10, 100], sample_count = 3)]
fn workloads(count: usize) -> Programme {
    generated(4, count, 3)
}

#[divan::bench(args = [10, 100], sample_count = 3)]
fn minutes(count: usize) -> Programme {
    generated(4, 1, count)
}
