//! How long the lab takes to open, to give an account with three protections, and to run an
//! experiment.

use std::sync::Arc;

use divan::Bencher;
use podlab::scenario::Run;
use podlab_lab::{Comparison, Programme, Rehearsal};
use podlab_scenario::catalog;
use podlab_scenario::failure::{self, Plan};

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
        let outcome = Rehearsal::new(&cluster, &plan).finish().expect("it can be caused").outcome();
        Comparison::new(Arc::clone(run.scenario()), &cluster, plan, outcome).finish()
    });
}

/// As `podlab run bad-day` does it, from the text of the file to the last account.
#[divan::bench(sample_count = 5)]
fn bad_day() -> Programme {
    let scenario = catalog::find("bad-day").expect("it loads").expect("it comes with podlab");
    Programme::finished(Run::open(scenario, 1).expect("it opens"))
}
