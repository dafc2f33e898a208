//! Tests of images with subcommands or the wrong architecture, and of termination records.

use podlab_machine::cri::*;
use podlab_machine::signal::Signal;

use super::bench::Bench;

fn agnhost(bench: &mut Bench, args: &[&str]) -> ContainerId {
    let image = "registry.k8s.io/e2e-test-images/agnhost:2.53".into();
    let args = args.iter().map(|arg| (*arg).to_owned()).collect();
    bench.start(ContainerConfig { name: "app".into(), image, args, ..Default::default() })
}

fn logs(bench: &Bench, id: ContainerId) -> Vec<String> {
    bench.machine.logs(id).map(|line| line.text.to_string()).collect()
}

fn listens(bench: &Bench, id: ContainerId) -> Vec<u16> {
    let sandbox = bench.machine.container(id).unwrap().sandbox;
    bench.machine.sandbox(sandbox).unwrap().listeners.keys().copied().collect()
}

#[test]
fn the_first_argument_says_what_agnhost_is() {
    let mut bench = Bench::new();
    let netexec = agnhost(&mut bench, &["netexec", "--http-port=8083"]);
    let hostname = agnhost(&mut bench, &["serve-hostname"]);
    let pause = agnhost(&mut bench, &["pause"]);
    let typo = agnhost(&mut bench, &["netexce"]);
    bench.seconds(1);
    assert_eq!(logs(&bench, netexec)[0], "Started HTTP server on port 8083");
    assert_eq!((listens(&bench, netexec), listens(&bench, hostname)), (vec![8083], vec![9376]));
    assert_eq!((logs(&bench, pause), listens(&bench, pause)), (vec!["Paused".to_owned()], vec![]));
    assert_eq!(logs(&bench, typo)[0], "Error: unknown command \"netexce\" for \"app\"");
    assert_eq!(bench.machine.container_status(typo).unwrap().exit.unwrap().code, 1);
}

#[test]
fn a_wrong_architecture_exits_with_an_exec_format_error() {
    let mut bench = Bench::new();
    let id = bench.image("podlab/arm-only");
    bench.seconds(1);
    assert_eq!(logs(&bench, id), ["exec /service: exec format error"]);
    assert_eq!(bench.machine.container_status(id).unwrap().exit.unwrap().code, 255);
}

#[test]
fn termination_records_survive_container_removal() {
    let mut bench = Bench::new();
    let sandbox = bench.sandbox(SandboxConfig {
        namespace: "shop".into(),
        name: "web".into(),
        ..Default::default()
    });
    let id = bench.start_in(
        sandbox,
        ContainerConfig { name: "app".into(), image: "nginx".into(), ..Default::default() },
    );
    bench.seconds(1);
    bench.machine.signal(bench.now, id, Signal::Quit, podlab_engine::CauseId::NONE).unwrap();
    bench.seconds(1);
    bench.machine.remove_sandbox(bench.now, sandbox, podlab_engine::CauseId::NONE);
    let known = bench.machine.termination_records("shop", "web");
    assert_eq!(known.len(), 1);
    assert_eq!(
        (known[0].signal_records[0].signal, known[0].exit.as_ref().unwrap().code),
        (Signal::Quit, 0)
    );
    assert!(known[0].lines.iter().any(|line| line.text.contains("gracefully shutting down")));
    assert_eq!(bench.machine.termination_records("shop", "other"), []);
}

#[test]
fn nginx_says_when_it_starts_fewer_workers_than_it_is_told() {
    let mut bench = Bench::new();
    let [at_limit, beyond] = [64, 100].map(|count| {
        let globals = format!("daemon off; worker_processes {count};");
        let command = vec!["nginx".into(), "-g".into(), globals];
        bench.start(ContainerConfig { image: "nginx".into(), command, ..Default::default() })
    });
    bench.seconds(1);

    let note = "podlab: nginx starts 64 of its 100 worker processes, which is podlab's own limit";
    assert!(logs(&bench, beyond).iter().any(|line| line == note));
    assert!(logs(&bench, at_limit).iter().all(|line| !line.starts_with("podlab:")));
    assert_eq!(bench.machine.container_usage(beyond).processes, 65);
}
