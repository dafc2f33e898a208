//! The services of a machine as systemd 255 keeps them: their loaded units, their state, and what
//! follows when one exits.
//!
//! `unit_file` reads a unit, `systemctl` takes the commands, and `status` prints. [`services`](crate::services)
//! starts and stops the processes.
//!
//! **Not modelled.** Other units than the three of [`Unit`], and dependencies between units.

pub(crate) mod options;
mod status;
pub(super) mod syntax;
pub(super) mod systemctl;
mod systemctl_options;
pub(super) mod unit_file;

use std::fmt;
use std::sync::{Arc, OnceLock};

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::Machine;
use podlab_machine::fs::{Content, Directory, Node, path};
use podlab_machine::image::Executable;
use podlab_machine::kernel::host_system::{
    CONTAINERD_COMMAND, CONTAINERD_PID, KUBE_PROXY_PID, KUBELET_COMMAND, KUBELET_PID,
    SystemService, kube_proxy_command,
};

use self::unit_file::{LoadState, UnitFile};
use super::journal::{Explanation, Message};
use super::problem::{ServiceCause, ServiceFailure};
use crate::installation;
use crate::node::{NodeMut, NodeRef};
use crate::state::Host;

/// `DefaultStartLimitBurst` within `DefaultStartLimitIntervalSec`.
const START_BURST: u32 = 5;
const START_INTERVAL: SimDuration = SimDuration::from_secs(10);
/// Stands for the time that a process takes to fail, so that restarts cannot flood the agenda.
const RESTART_DELAY_MIN: SimDuration = SimDuration::from_secs(1);
/// Source: "Process Exit Codes" in systemd.exec(5).
const EXIT_EXEC: i32 = 203;

/// A service of a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Containerd,
    KubeProxy,
    Kubelet,
}

impl Unit {
    /// In the order in which they start with the machine.
    pub(super) const ALL: [Self; 3] = [Self::Containerd, Self::KubeProxy, Self::Kubelet];

    /// Without `.service`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Containerd => "containerd",
            Self::KubeProxy => "kube-proxy",
            Self::Kubelet => "kubelet",
        }
    }

    /// The link that makes it start with the machine.
    pub(super) fn enabling_link(self) -> String {
        format!("/etc/systemd/system/multi-user.target.wants/{self}")
    }

    pub(super) fn is_enabled(self, files: &Directory) -> bool {
        files.get(&path::parts("/", &self.enabling_link())).is_some()
    }

    /// kube-proxy is no service where it runs in a Pod.
    pub(crate) fn exists_on(self, machine: &Machine) -> bool {
        self != Self::KubeProxy || machine.host_system().kube_proxy.is_some()
    }

    /// Its command line as it is installed.
    pub(super) fn installed_command(self, machine: &str) -> String {
        match self {
            Self::Containerd => CONTAINERD_COMMAND.to_owned(),
            Self::KubeProxy => kube_proxy_command(machine),
            Self::Kubelet => KUBELET_COMMAND.to_owned(),
        }
    }
}

impl fmt::Display for Unit {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}.service", self.name())
    }
}

#[derive(Clone, Debug)]
pub(super) struct Service {
    /// As systemd has read it at the boot, or at the last `daemon-reload`.
    pub(super) file: Arc<UnitFile>,
    pub(super) state: State,
    /// `None` if it has not run since the boot.
    pub(super) since: Option<SimTime>,
    /// Of its last process.
    pub(super) pid: u32,
    /// `None` for the one that was installed.
    command: Option<Arc<str>>,
    /// Automatic ones, since it was last started by hand.
    restarts: u32,
    /// When systemd will start it again. Any other timer is out of date.
    pub(super) restart_at: Option<SimTime>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Running,
    Dead,
    AutoRestart(Ending),
    Failed(Ending),
}

/// How an attempt has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    ExitCode(i32),
    /// No process was started.
    Resources,
}

impl Ending {
    pub(super) fn result(self) -> &'static str {
        match self {
            Self::ExitCode(_) => "exit-code",
            Self::Resources => "resources",
        }
    }
}

/// `code=exited, status=1/FAILURE`
fn exit_status(code: i32) -> String {
    format!("code=exited, status={code}/{}", if code == EXIT_EXEC { "EXEC" } else { "FAILURE" })
}

impl Service {
    pub(super) fn installed(unit: Unit, at: SimTime) -> Self {
        static FILES: OnceLock<[Arc<UnitFile>; 3]> = OnceLock::new();
        let files = FILES.get_or_init(|| {
            Unit::ALL.map(|unit| Arc::new(UnitFile::load(unit, installation::package_files(true))))
        });

        Self {
            file: Arc::clone(&files[unit as usize]),
            state: State::Running,
            since: Some(at),
            pid: [CONTAINERD_PID, KUBE_PROXY_PID, KUBELET_PID][unit as usize],
            command: None,
            restarts: 0,
            restart_at: None,
        }
    }

    pub(super) fn needs_reload(&self, unit: Unit, files: &Directory) -> bool {
        self.file.sources != unit_file::sources(&unit.to_string(), files)
    }
}

/// Why systemd cannot run the program of a unit.
pub(super) enum SpawnError {
    /// No job is made: the unit is not loaded.
    Refused(ServiceFailure),
    Resources(ServiceFailure),
    Exec {
        failure: ServiceFailure,
        words: Vec<String>,
        error: &'static str,
    },
}

impl SpawnError {
    pub(super) fn into_failure(self) -> ServiceFailure {
        match self {
            Self::Refused(failure) | Self::Resources(failure) | Self::Exec { failure, .. } => {
                failure
            }
        }
    }
}

/// The command line that a unit would be started with.
pub(super) fn command_line(
    unit: Unit,
    file: &UnitFile,
    node: NodeRef<'_>,
) -> Result<Vec<String>, SpawnError> {
    let refusal = match file.state {
        LoadState::Loaded => None,
        LoadState::NotFound => Some((ServiceCause::Unit, "not found")),
        LoadState::Masked => Some((ServiceCause::Masked, "is masked")),
        LoadState::BadSetting => Some((ServiceCause::Unit, "has a bad unit file setting")),
    };
    if let Some((cause, text)) = refusal {
        let path = file.commands.last().or(file.sources.first()).map_or("", |last| &last.path);
        let message = format!("Unit {unit} {text}.");
        return Err(SpawnError::Refused(ServiceFailure::new(cause, path, message)));
    }

    let files = node.machine.host_files();
    let words = file.command_line(node.name, files).map_err(|missing| {
        let message = "Failed to load environment files: No such file or directory";
        let path = file.file_with(&missing, files);
        SpawnError::Resources(ServiceFailure::new(ServiceCause::Unit, &path, message))
    })?;

    let Err(error) = check_program(unit, &words[0], files) else { return Ok(words) };
    let message = format!("Failed at step EXEC spawning {}: {error}", words[0]);
    let failure = ServiceFailure::new(ServiceCause::Executable, &file.command().path, message);
    Err(SpawnError::Exec { failure, words, error })
}

fn check_program(unit: Unit, program: &str, files: &Directory) -> Result<(), &'static str> {
    // The simulation has kube-proxy built in, and no file for it.
    if unit == Unit::KubeProxy && program == "/usr/bin/kube-proxy" {
        return Ok(());
    }

    let mut folders = ["/usr/local/bin", "/usr/bin"].into_iter();
    match folders.find_map(|folder| files.follow(&path::absolute(folder, program))) {
        None => Err("No such file or directory"),
        Some(Node::File(file)) if file.meta.mode & 0o111 != 0 => match &file.content {
            Content::Executable(executable) if matches!(&**executable, Executable::Tool(tool) if *tool.name == *unit.name()) => {
                Ok(())
            }
            _ => Err("podlab runs no other program as this service"),
        },
        Some(_) => Err("Permission denied"),
    }
}

/// The systemd of one machine.
pub(super) struct Systemd<'a> {
    pub(super) host: &'a mut Host,
    pub(super) node: NodeMut<'a>,
    pub(super) now: SimTime,
}

impl Systemd<'_> {
    fn log(&mut self, unit: Unit, text: &str, explanation: Option<Explanation>) {
        let message = Message::of_systemd(unit, format!("{unit}: {text}"), explanation);
        self.host.journal.push(self.now, message);
    }

    /// Reads a unit again, if it has changed.
    pub(super) fn reload(&mut self, unit: Unit) {
        let files = self.node.machine.host_files();
        if !unit.exists_on(self.node.machine) || !self.host.service(unit).needs_reload(unit, files)
        {
            return;
        }

        let file = UnitFile::load(unit, files);
        for complaint in &file.complaints {
            self.host.journal.push(self.now, Message::of_systemd(unit, complaint.clone(), None));
        }
        self.host.service_mut(unit).file = Arc::new(file);
    }

    /// Forgets what ran before the machine was switched on, and reads all units.
    pub(super) fn boot(&mut self) {
        self.host.journal.begin_boot(self.node.machine.boots());
        for unit in Unit::ALL {
            self.set_state(unit, State::Dead);
            self.host.service_mut(unit).since = None;
            self.reload(unit);
        }
    }

    fn set_state(&mut self, unit: Unit, state: State) {
        let service = self.host.service_mut(unit);
        service.state = state;
        service.since = Some(self.now);
        service.restart_at = None;

        let is_running = state == State::Running;
        let system = self.node.machine.host_system_mut();
        let shown = match unit {
            Unit::Containerd => &mut system.containerd,
            Unit::KubeProxy => &mut system.kube_proxy,
            Unit::Kubelet => &mut system.kubelet,
        };
        if let Some(shown) = shown {
            let started_at = if is_running { self.now } else { shown.started_at };
            *shown = SystemService { started_at, is_running };
        }

        if unit == Unit::Containerd {
            let files = self.node.machine.host_files_mut();
            files.remove(&path::parts("/", installation::RUNTIME_SOCKET));
            if is_running {
                installation::put(files, installation::RUNTIME_SOCKET, installation::socket());
            }
        }
    }

    /// Starts the process of a service that does not run, and returns its command line.
    pub(super) fn spawn(&mut self, unit: Unit) -> Result<Vec<String>, SpawnError> {
        let file = Arc::clone(&self.host.service(unit).file);
        let result = command_line(unit, &file, self.node.view());
        match &result {
            Ok(words) => self.begin_process(unit, words),
            Err(SpawnError::Refused(_)) => self.set_state(unit, State::Dead),
            Err(SpawnError::Resources(failure)) => {
                self.log(unit, &failure.message, None);
                self.end(unit, Ending::Resources);
            }
            Err(SpawnError::Exec { failure, words, error }) => {
                self.begin_process(unit, words);
                let pid = self.host.service(unit).pid;
                let program = &words[0];
                let unlocated = format!("Unable to locate executable '{program}': {error}");
                for text in [&unlocated, &failure.message] {
                    let message =
                        Message::of_executor(unit, pid, program, format!("{unit}: {text}"));
                    self.host.journal.push(self.now, message);
                }
                self.end(unit, Ending::ExitCode(EXIT_EXEC));
            }
        }
        result
    }

    fn begin_process(&mut self, unit: Unit, words: &[String]) {
        self.set_state(unit, State::Running);

        let command: Arc<str> = words.join(" ").into();
        let service = self.host.service_mut(unit);
        service.pid = self.node.machine.spawn_service(unit.name(), Arc::clone(&command));
        service.command = Some(command);

        let message = Message::started(unit, &service.file);
        self.host.journal.push(self.now, message);
    }

    /// The process has failed, or could not be started. `restart_at` says what follows.
    pub(super) fn end(&mut self, unit: Unit, ending: Ending) {
        if let Ending::ExitCode(code) = ending {
            let text = format!("Main process exited, {}", exit_status(code));
            self.log(unit, &text, Some(Explanation::ProcessExited(code)));
        }
        let text = format!("Failed with result '{}'.", ending.result());
        self.log(unit, &text, Some(Explanation::Failed(ending.result())));

        let service = self.host.service(unit);
        let delay = service.file.restart_delay;
        let restarts = service.file.restarts;
        let is_too_quick = service.file.has_start_limit
            && delay.as_micros() < START_INTERVAL.as_micros() / u64::from(START_BURST)
            && service.restarts + 1 >= START_BURST;
        if restarts && is_too_quick {
            self.log(unit, "Start request repeated too quickly.", None);
        }
        if !restarts || is_too_quick {
            return self.set_state(unit, State::Failed(ending));
        }

        self.set_state(unit, State::AutoRestart(ending));
        self.host.service_mut(unit).restart_at = Some(self.now + delay.max(RESTART_DELAY_MIN));
    }

    pub(super) fn count_restart(&mut self, unit: Unit) {
        let service = self.host.service_mut(unit);
        service.restarts += 1;
        let text = format!("Scheduled restart job, restart counter is at {}.", service.restarts);
        self.log(unit, &text, Some(Explanation::RestartScheduled));
    }

    pub(super) fn forget_restarts(&mut self, unit: Unit) {
        self.host.service_mut(unit).restarts = 0;
    }

    /// A unit that has failed stays so.
    pub(super) fn stop(&mut self, unit: Unit) {
        let service = self.host.service(unit);
        let title = title(unit, &service.file);
        match service.state {
            State::Dead | State::Failed(_) => return,
            State::AutoRestart(_) => {}
            State::Running => {
                let text = format!("Stopping {title}...");
                let message = Message::of_systemd(unit, text, Some(Explanation::Stopping));
                self.host.journal.push(self.now, message);
                self.log(unit, "Deactivated successfully.", Some(Explanation::Succeeded));
            }
        }

        let message =
            Message::of_systemd(unit, format!("Stopped {title}."), Some(Explanation::Stopped));
        self.host.journal.push(self.now, message);
        self.set_state(unit, State::Dead);
    }
}

/// `containerd.service - containerd container runtime`
pub(super) fn title(unit: Unit, file: &UnitFile) -> String {
    match file.description.as_str() {
        "" => unit.to_string(),
        description => format!("{unit} - {description}"),
    }
}
