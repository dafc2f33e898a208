//! Benchmarks of machines without a kubelet or API server: starting 30,000 containers on 1,000
//! machines, and running 1,000 scripts for ten simulated minutes (budget: two seconds).

use std::sync::Arc;

use divan::Bencher;
use divan::counter::ItemsCount;
// It links the simulated programs.
use podlab as _;
use podlab_engine::{CauseId, SimTime};
use podlab_machine::{Catalogue, ContainerConfig, Machine, MachineConfig, SandboxConfig};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const MACHINES: usize = 1_000;
const CONTAINERS: usize = 30;

fn main() {
    divan::main();
}

fn machines() -> Vec<Machine> {
    let catalogue = Arc::new(Catalogue::built_in().expect("the catalogue loads"));
    let machine = |number| {
        Machine::new(MachineConfig::worker(&format!("node-{number}")), Arc::clone(&catalogue))
    };
    (0..MACHINES).map(machine).collect()
}

fn start(machine: &mut Machine) {
    let sandbox = machine
        .run_sandbox(SimTime::ZERO, SandboxConfig::default(), CauseId::NONE)
        .expect("it is on");
    let config = ContainerConfig { image: "nginx:1.27".into(), ..ContainerConfig::default() };
    let id = machine
        .create_container(SimTime::ZERO, sandbox, config, CauseId::NONE)
        .expect("the image is there");
    machine.start_container(SimTime::ZERO, id, CauseId::NONE).expect("it was just made");
}

/// Thirty nginx on each machine.
#[divan::bench(sample_count = 5, sample_size = 1)]
fn start_containers(bencher: Bencher<'_, '_>) {
    bencher.counter(ItemsCount::new(MACHINES * CONTAINERS)).with_inputs(machines).bench_values(
        |mut machines| {
            for machine in &mut machines {
                machine.preload_image("nginx:1.27").expect("the catalogue has it");
                (0..CONTAINERS).for_each(|_| start(machine));
                machine.advance(SimTime::from_secs(1));
                assert_eq!(machine.next_at(), None, "a machine comes to rest");
            }
            machines
        },
    );
}

/// A typical container loop: check a file, log a line, sleep.
const SCRIPT: &str = "trap 'exit 0' TERM; n=0; while :; do n=$((n+1)); [ -e /tmp/stop ] && exit; echo \"round $n\"; sleep 10; done";

/// Twenty scripts on each of fifty machines, for ten minutes.
#[divan::bench(sample_count = 3, sample_size = 1)]
fn run_scripts(bencher: Bencher<'_, '_>) {
    bencher
        .counter(ItemsCount::new(1_000usize))
        .with_inputs(|| machines_running(SCRIPT))
        .bench_values(run_ten_minutes);
}

/// The same with nothing to do: one sleep each.
#[divan::bench(sample_count = 3, sample_size = 1)]
fn sleep_for_ever(bencher: Bencher<'_, '_>) {
    bencher
        .counter(ItemsCount::new(1_000usize))
        .with_inputs(|| machines_running("exec sleep infinity"))
        .bench_values(run_ten_minutes);
}

fn machines_running(script: &str) -> Vec<Machine> {
    let mut machines = machines();
    machines.truncate(50);
    for machine in &mut machines {
        machine.preload_image("busybox").expect("the catalogue has it");
        for _ in 0..20 {
            let none = CauseId::NONE;
            let sandbox = machine
                .run_sandbox(SimTime::ZERO, SandboxConfig::default(), none)
                .expect("it is on");
            let command = vec!["sh".into(), "-c".into(), script.into()];
            let config =
                ContainerConfig { image: "busybox".into(), command, ..ContainerConfig::default() };
            let id = machine
                .create_container(SimTime::ZERO, sandbox, config, none)
                .expect("the image is there");
            machine.start_container(SimTime::ZERO, id, none).expect("it was just made");
        }
    }
    machines
}

fn run_ten_minutes(mut machines: Vec<Machine>) -> Vec<Machine> {
    let end = SimTime::from_secs(600);
    for machine in &mut machines {
        while let Some(at) = machine.next_at().filter(|at| *at <= end) {
            machine.advance(at);
        }
    }
    machines
}
