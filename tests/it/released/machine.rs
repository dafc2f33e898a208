//! Code that was written against `podlab::machine` of d709d36 compiles, and does what it did then.
#![expect(deprecated, reason = "this is how the released library was used")]

use std::sync::Arc;

use podlab::engine::{CauseId, SimTime};
use podlab::machine::command::ToolProcess;
use podlab::machine::data::Kept;
use podlab::machine::fs::host::root_filesystem;
use podlab::machine::image::executable::Flavour;
use podlab::machine::image::{Dialect, ProgramSpec, Tool};
use podlab::machine::kernel::run::Step;
use podlab::machine::kernel::{Body, HostPid, Kernel, Sandbox, Shared};
use podlab::machine::program::Program;
use podlab::machine::shell::Shell;
use podlab::machine::{
    Catalogue, ContainerConfig, ContainerId, HttpRequest, Machine, MachineConfig, SandboxConfig,
    Signal, SocketId,
};
use podlab::scenario::Scenario;

const NOW: SimTime = SimTime::ZERO;

/// The parts of a kernel, put together by hand around a container whose first process sleeps.
struct Parts {
    sandbox: Sandbox,
    shared: Shared,
    container: ContainerId,
    init: HostPid,
}

impl Parts {
    fn new(image: &str) -> Self {
        let config = MachineConfig::worker("node-1");
        let mut machine = Machine::new(config.clone(), Arc::new(Catalogue::built_in().unwrap()));
        machine.preload_image(image).unwrap();
        let sandbox = machine.run_sandbox(NOW, SandboxConfig::default(), CauseId::NONE).unwrap();
        let sleeper = ContainerConfig {
            image: image.into(),
            command: words(&["sleep", "1000"]),
            ..ContainerConfig::default()
        };
        let container = machine.create_container(NOW, sandbox, sleeper, CauseId::NONE).unwrap();
        machine.start_container(NOW, container, CauseId::NONE).unwrap();

        // The first PID is taken by the sleeper.
        let mut shared = Shared::new(&config, 0);
        let init = Shared::allocate_pid(&mut shared);
        assert_eq!(machine.container(container).unwrap().init, Some(init));

        Self { sandbox: machine.sandbox(sandbox).unwrap().clone(), shared, container, init }
    }

    fn kernel(&mut self) -> Kernel<'_> {
        Kernel { now: NOW, sandbox: &mut self.sandbox, shared: &mut self.shared, root: "".into() }
    }

    /// Forks the sleeper into a process that has not run yet.
    fn fork(&mut self, body: Body, argv: &[&str]) -> HostPid {
        let init = self.init;
        let child = self.kernel().fork(init, body).unwrap();
        self.sandbox.processes.get_mut(&child).unwrap().argv = words(argv).into();
        child
    }

    fn log(&self) -> String {
        let lines = self.sandbox.containers.get(&self.container).unwrap().log.lines();
        lines.map(|line| format!("{}\n", line.text)).collect()
    }
}

fn words(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}

fn tool(name: &str) -> ToolProcess {
    ToolProcess::new(Tool { name: name.into(), flavour: Flavour::Busybox })
}

fn shell(script: &str) -> Shell {
    Shell::new(Dialect::Ash, &words(&["sh", "-c", script]), &Default::default(), 2, NOW)
}

fn data_server(kind: Kept) -> Program {
    Program::new(Arc::new(ProgramSpec { keeps: Some(kind), ..ProgramSpec::default() }), NOW)
}

#[test]
fn the_files_of_a_new_machine_have_its_tools() {
    let shared = Shared::new(&MachineConfig::worker("node-1"), 0);
    for files in [&root_filesystem("node-1"), &shared.host] {
        for name in ["awk", "bash", "crictl", "kubeadm", "ls", "sudo"] {
            assert!(files.get(&["usr", "bin", name]).is_some(), "{name}");
        }
    }
}

#[test]
fn a_kernel_that_was_made_by_hand_runs_shells_and_tools() {
    let mut parts = Parts::new("busybox");

    parts.fork(Body::Shell(Box::new(shell("echo one | tr a-z A-Z"))), &["sh"]);
    parts.kernel().run();
    parts.fork(Body::Tool(Box::new(tool("basename"))), &["basename", "/a/two"]);
    parts.kernel().run();

    assert_eq!(parts.log(), "ONE\ntwo\n");
}

#[test]
fn a_new_program_has_its_data_server() {
    let mut parts = Parts::new("redis");
    parts.fork(Body::Program(Box::new(data_server(Kept::Redis))), &["redis-server"]);
    parts.kernel().run();

    assert!(parts.log().contains("Redis is starting"), "{}", parts.log());
}

#[test]
fn a_data_server_has_its_signal_handlers_before_its_first_step() {
    for kind in [Kept::Redis, Kept::Postgres] {
        let mut parts = Parts::new("busybox");
        let host = parts.fork(Body::Idle, &["server"]);
        let fresh = data_server(kind);
        let mut stepped = fresh.clone();
        stepped.step(host, &mut parts.kernel());

        assert!(fresh.handles(Signal::Term));
        assert_eq!(
            Signal::ALL.map(|signal| fresh.handles(signal)),
            Signal::ALL.map(|signal| stepped.handles(signal)),
        );
    }
}

#[test]
fn a_step_has_one_of_three_results() {
    fn exit_code(step: Step) -> Option<i32> {
        match step {
            Step::Exit(status) => Some(status.code()),
            Step::Wait(..) | Step::Exec => None,
        }
    }

    let mut parts = Parts::new("redis");
    let host = parts.fork(Body::Idle, &["false"]);
    assert_eq!(exit_code(shell("exit 3").step(host, &mut parts.kernel())), Some(3));
    assert_eq!(exit_code(tool("false").step(host, &mut parts.kernel())), Some(1));
    let host = parts.fork(Body::Idle, &["redis-server"]);
    assert_eq!(exit_code(data_server(Kept::Redis).step(host, &mut parts.kernel())), None);
}

#[test]
fn a_listening_tool_accepts_a_connection() {
    let mut parts = Parts::new("busybox");
    let host = parts.fork(Body::Idle, &["nc", "-l", "-p", "80"]);
    let mut listener = tool("nc");
    listener.step(host, &mut parts.kernel());

    listener.accept(SocketId(7), &HttpRequest::get(80, "/hello"));
    listener.step(host, &mut parts.kernel());

    assert!(parts.log().starts_with("GET /hello HTTP/1.1"), "{}", parts.log());
}

#[test]
fn the_catalogue_of_a_scenario_has_the_released_type() {
    let _: fn(&Scenario) -> Result<Arc<Catalogue>, String> = Scenario::catalogue;
}

#[test]
fn the_catalogue_is_one_type_and_its_default_has_the_tools() {
    let machine = Machine::new(MachineConfig::worker("node-1"), Arc::default());
    let catalogue: &Arc<Catalogue> = machine.catalogue();

    assert_eq!(catalogue.iter().count(), 0);
    assert!(machine.host_files().get(&["usr", "bin", "awk"]).is_some());
}

#[test]
fn a_kernel_lends_its_shared_state() {
    fn next_pid(shared: &mut Shared) -> HostPid {
        shared.allocate_pid()
    }

    let mut parts = Parts::new("busybox");
    let init = parts.init;
    assert!(next_pid(parts.kernel().shared) > init);
}

#[test]
fn a_machine_has_the_monitor_of_a_prometheus_container() {
    let catalogue = Arc::new(Catalogue::built_in().unwrap());
    let mut machine = Machine::new(MachineConfig::worker("node-1"), catalogue);
    let image = "prom/prometheus:v3.5.0";
    machine.preload_image(image).unwrap();
    let sandbox = machine.run_sandbox(NOW, SandboxConfig::default(), CauseId::NONE).unwrap();
    let config = ContainerConfig { image: image.into(), ..ContainerConfig::default() };
    let container = machine.create_container(NOW, sandbox, config, CauseId::NONE).unwrap();
    machine.start_container(NOW, container, CauseId::NONE).unwrap();

    assert_eq!(machine.with_monitor(NOW, container, |monitor| monitor.series_count()), Some(0));
    assert!(machine.monitor(container).unwrap().rules().is_empty());
}
