//! Starts and stops the processes of a machine's services as systemd says, and runs `systemctl` and
//! `journalctl`.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_machine::kernel::host_network::set_read_only_port;

use crate::containerd::{self, Settings};
use crate::journal::journalctl::Journalctl;
use crate::journal::{Entry, Message};
use crate::kube_proxy::KubeProxy;
use crate::kubelet::Launch;
use crate::link::{Link, Request, View};
use crate::pki::kubelet_serving;
use crate::problem::{ServiceCause, ServiceFailure, ServiceProblem};
use crate::run::Reply;
use crate::state::Host;
use crate::systemd::systemctl::{Job, Outcome};
use crate::systemd::unit_file::UnitFile;
use crate::systemd::{self, Ending, SpawnError, State, Unit};

/// After `systemctl reboot` has returned, and before the next command of a script.
const SHUTDOWN_DELAY: SimDuration = SimDuration::from_secs(1);
/// From power off to the start of the services; about that of a virtual machine.
const REBOOT_TIME: SimDuration = SimDuration::from_secs(20);

/// Whether the machine has this service. kube-proxy is none where it runs in a Pod.
#[must_use]
pub fn exists(view: &dyn View, unit: Unit) -> bool {
    unit.exists_on(view.node().machine)
}

/// Starts the enabled services of a machine that has been switched on.
pub fn boot(link: &mut dyn Link) {
    let had_proxy = link.system().host().service(Unit::KubeProxy).state == State::Running;
    link.system().systemd().boot();

    for unit in Unit::ALL {
        if exists(link, unit) && unit.is_enabled(link.node().machine.host_files()) {
            link.system().systemd().forget_restarts(unit);
            // Nobody waits for this job, and the journal has its error.
            drop(spawn(link, unit));
        }
    }

    let proxy = link.node().machine.host_system().kube_proxy;
    if had_proxy && proxy.is_some_and(|proxy| !proxy.is_running) {
        link.request(Request::LoseProxy);
    }
}

/// Does nothing for a service that runs.
///
/// # Errors
/// What `systemctl start` says if its job fails. It does not wait to see a process fail.
pub fn start(link: &mut dyn Link, unit: Unit) -> Result<(), String> {
    if link.system().host().service(unit).state == State::Running || !link.node().is_on {
        return Ok(());
    }

    link.system().systemd().forget_restarts(unit);
    let reason = match spawn(link, unit) {
        Err(SpawnError::Refused(failure)) => {
            return Err(format!("Failed to start {unit}: {}", failure.message));
        }
        Err(SpawnError::Resources(_)) => "of unavailable resources or another system error",
        // containerd has `Type=notify`, so systemd waits for it.
        Err(_) if unit == Unit::Containerd => "the control process exited with error code",
        _ => return Ok(()),
    };
    Err(format!(
        "Job for {unit} failed because {reason}.\nSee \"systemctl status {unit}\" and \
         \"journalctl -xeu {unit}\" for details."
    ))
}

pub fn stop(link: &mut dyn Link, unit: Unit) {
    link.system().systemd().stop(unit);
    link.request(Request::Stop(unit));
}

/// `RestartSec` of a service that has failed may be over.
pub fn on_restart_due(link: &mut dyn Link, unit: Unit) {
    let now = link.now();
    if link.node().is_on && link.system().host().service(unit).restart_at == Some(now) {
        link.system().systemd().count_restart(unit);
        drop(spawn(link, unit));
    }
}

fn spawn(link: &mut dyn Link, unit: Unit) -> Result<(), SpawnError> {
    let result = link.system().systemd().spawn(unit).map(|words| match unit {
        Unit::Kubelet => launch_kubelet(link, &words[1..]),
        Unit::KubeProxy | Unit::Containerd => launch_daemon(link, unit, &words),
    });

    if let Some(at) = link.system().host().service(unit).restart_at {
        link.request(Request::RestartAt(unit, at));
    }
    result
}

fn launch_daemon(link: &mut dyn Link, unit: Unit, words: &[String]) {
    let usual = unit.installed_command(link.node().name);
    let mut ignored = words[1..].to_vec();
    ignored.retain(|word| !usual.split(' ').any(|own| own == word));
    let file =
        link.node().read_file(containerd::CONFIGURATION).filter(|_| unit == Unit::Containerd);
    let settings = file.map_or_else(Settings::default, |text| Settings::read(&text));
    ignored.extend(settings.ignored);

    let now = link.now();
    let host = link.system().host();
    for what in ignored {
        let text = format!("podlab does not model {what}; it has no effect");
        host.journal.push(now, Message::of_process(unit, host.service(unit).pid, text));
    }

    if settings.is_cri_disabled {
        // It keeps its socket, but the machine has no runtime.
        if let Some(runtime) = &mut link.system().node.machine.host_system_mut().containerd {
            runtime.is_running = false;
        }
        return;
    }
    link.request(if unit == Unit::KubeProxy { Request::StartProxy } else { Request::StartRuntime });
}

fn launch_kubelet(link: &mut dyn Link, args: &[String]) {
    let host = link.hosts().find(link.node()).expect("systemd has just run");
    let mut launch = Launch::new(link, host, &host.service(Unit::Kubelet).file);
    let result = launch.run(args);

    let (now, log) = (launch.now, launch.log);
    let mut systemd = link.system().systemd();
    for line in log {
        systemd.host.log_kubelet(now, line);
    }

    match result {
        Ok(started) => {
            if let Some(pair) = started.key_pair.filter(|_| started.process.rotates_certificate) {
                systemd.node.begin_rotation(&pair, now);
            }
            set_read_only_port(systemd.node.machine, started.process.access.read_only_port);
            systemd.host.kubelet = started.process;
            systemd.node.machine.set_serial_pulls(started.config.settings.serialize_pulls);
            *systemd.node.config = Arc::new(started.config);
            kubelet_serving::ensure(&mut systemd.node, now);
            link.request(Request::StartKubelet(Box::new(started.own_config)));
        }
        Err(failure) => {
            systemd.end(Unit::Kubelet, Ending::ExitCode(1));
            if failure.cause == ServiceCause::ExpiredCertificate {
                // So that it is listed among the certificates that have expired.
                link.request(Request::LoadKubeletCertificate);
            }
        }
    }
}

pub(crate) fn systemctl(link: &mut dyn Link, args: &[String]) -> Reply {
    let outcome = link.system().systemd().systemctl(args);
    run_jobs(link, outcome)
}

pub(crate) fn service(link: &mut dyn Link, args: &[String]) -> Reply {
    let outcome = link.system().systemd().service_command(args);
    run_jobs(link, outcome)
}

fn run_jobs(link: &mut dyn Link, Outcome { mut reply, jobs }: Outcome) -> Reply {
    for job in jobs {
        if let Err(error) = run_job(link, job) {
            reply.stderr += &format!("{error}\n");
            reply.exit_code = 1;
        }
    }
    reply
}

fn run_job(link: &mut dyn Link, job: Job) -> Result<(), String> {
    match job {
        Job::Start(unit) => return start(link, unit),
        Job::Stop(unit) => stop(link, unit),
        Job::Restart(unit) => {
            // systemd refuses the job as a whole, so a running process stays.
            let file = Arc::clone(&link.system().host().service(unit).file);
            if let Err(SpawnError::Refused(failure)) =
                systemd::command_line(unit, &file, link.node())
            {
                return Err(format!("Failed to restart {unit}: {}", failure.message));
            }
            stop(link, unit);
            return start(link, unit);
        }
        Job::PowerOff => link.request(Request::ShutDownAfter(SHUTDOWN_DELAY)),
        Job::Reboot => {
            let groups = link.node().config.settings.shutdown.iter();
            let grace = groups.map(|group| group.shutdown_grace_period_seconds.min(86_400)).sum();
            link.request(Request::ShutDownAfter(SHUTDOWN_DELAY));
            link.request(Request::PowerOnAfter(SimDuration::from_secs(grace) + REBOOT_TIME));
        }
    }
    Ok(())
}

/// `printed_until` is how far an earlier round of `--follow` has come.
pub(crate) fn journalctl(
    link: &mut dyn Link,
    args: &[String],
    started_at: SimTime,
    printed_until: Option<SimTime>,
) -> Reply {
    let host = link.system().host();
    let boot = host.journal.boot();
    let pid = host.service(Unit::KubeProxy).pid;

    let mut entries: Vec<Entry> = host.journal.entries().cloned().collect();
    for (at, text) in KubeProxy::of(link).log() {
        let message = Arc::new(Message::of_process(Unit::KubeProxy, pid, text));
        entries.push(Entry { at, boot, message });
    }
    entries.stable_sort_by_key(|entry| entry.at);

    let journalctl = Journalctl { machine: link.node().name, entries, boot, now: link.now() };
    journalctl.run(args, started_at, printed_until)
}

/// What keeps a service from its work. `None` if nothing does, or the machine has no such service.
#[must_use]
pub fn problem(view: &dyn View, unit: Unit) -> Option<ServiceProblem> {
    let host = view.hosts().find(view.node()).filter(|_| exists(view, unit))?;
    let service = host.service(unit);
    let is_misled = unit == Unit::Kubelet && host.kubelet.obstacle.is_some();
    if service.state == State::Running && !is_misled {
        return None;
    }

    let files = view.node().machine.host_files();
    Some(ServiceProblem {
        failure: try_start(view, host, unit).err(),
        is_outdated: service.state != State::Dead || service.needs_reload(unit, files),
        is_enabled: unit.is_enabled(files),
        needs_reload: service.needs_reload(unit, files),
    })
}

/// Whether a service would work after `daemon-reload` and `restart`.
fn try_start(view: &dyn View, host: &Host, unit: Unit) -> Result<(), ServiceFailure> {
    let node = view.node();
    let file = UnitFile::load(unit, node.machine.host_files());
    let words = systemd::command_line(unit, &file, node).map_err(SpawnError::into_failure)?;
    if unit != Unit::Kubelet {
        return Ok(());
    }

    let started = Launch::new(view, host, &file).run(&words[1..])?;
    started.process.obstacle.map_or(Ok(()), |obstacle| Err(obstacle.failure))
}
