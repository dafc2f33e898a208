//! Benchmarks of the learner's shell: opening a lesson, one pipe, and loops of kubectl calls.

use divan::Bencher;
// It links the simulated programs.
use podlab as _;
use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Cluster, Input};
use podlab_scenario::catalog;
use podlab_session::Session;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() {
    divan::main();
}

fn open() -> Session {
    let lesson = catalog::find("pending-cpu").expect("the lessons load").expect("it is a lesson");
    Session::open(lesson, 1).expect("the lesson opens")
}

fn run(mut cluster: Cluster, text: &str) -> Cluster {
    let script = ScriptInput { number: 1, text: text.to_owned(), ..ScriptInput::default() };
    cluster.submit(Input::Script(script));
    loop {
        cluster.step();
        if let Some(code) = cluster.workstation().script(1).and_then(|script| script.exit_code()) {
            assert_eq!(code, 0, "{text}");
            return cluster;
        }
    }
}

#[divan::bench(sample_count = 10, sample_size = 1)]
fn open_a_lesson() -> Session {
    open()
}

/// With the start of the shell (budget: 5 ms).
#[divan::bench(sample_count = 50, sample_size = 1)]
fn one_pipe(bencher: Bencher<'_, '_>) {
    let session = open();
    bencher
        .with_inputs(|| session.cluster().clone())
        .bench_values(|cluster| run(cluster, "kubectl get pods | grep web"));
}

/// Budget: a second for 1,000 calls, and twice as long for twice as many.
#[divan::bench(args = [1_000, 2_000], sample_count = 3, sample_size = 1)]
fn kubectl_in_a_loop(bencher: Bencher<'_, '_>, calls: u32) {
    let session = open();
    let text = format!("for i in $(seq {calls}); do kubectl get pods > /dev/null; done");
    bencher.with_inputs(|| session.cluster().clone()).bench_values(|cluster| run(cluster, &text));
}
