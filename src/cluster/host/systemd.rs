//! The kubelet and kube-proxy as services of a machine, and `systemctl`.

use podlab_engine::SimTime;
use podlab_machine::Machine;
use podlab_machine::data::host::HostReply;
use podlab_machine::kernel::host_system::SystemService;
use podlab_model::time;

use super::only_modelled;
use crate::fault::ComponentName;

const UNITS: [(ComponentName, &str); 2] = [
    (ComponentName::Kubelet, "kubelet: The Kubernetes Node Agent"),
    (ComponentName::KubeProxy, "Kubernetes network proxy"),
];
const USAGE: &str =
    "systemctl start|stop|restart|status|is-active kubelet|kube-proxy, systemctl daemon-reload";
/// Source: systemctl(1), "EXIT STATUS".
const NOT_ACTIVE: i32 = 3;

/// What a call of `systemctl` comes to.
pub(super) enum Action {
    Reply(HostReply),
    Start(ComponentName),
    Stop(ComponentName),
    Restart(ComponentName),
}

/// The services of one machine. It keeps their state; the cluster starts and stops their processes.
pub(crate) struct Systemd<'a> {
    machine: &'a mut Machine,
}

impl<'a> Systemd<'a> {
    pub(crate) fn of(machine: &'a mut Machine) -> Self {
        Self { machine }
    }

    /// kube-proxy is no service if it runs as a DaemonSet.
    pub(super) fn install(&mut self, has_kube_proxy: bool, now: SimTime) {
        let service = SystemService { started_at: now, is_running: true };
        let system = self.machine.host_system_mut();
        system.kubelet = Some(service);
        system.kube_proxy = has_kube_proxy.then_some(service);
    }

    pub(crate) fn set_running(&mut self, component: ComponentName, is_running: bool, now: SimTime) {
        let Some(service) = self.service(component) else { return };
        if is_running && !service.is_running {
            service.started_at = now;
        }
        service.is_running = is_running;
    }

    pub(super) fn systemctl(&mut self, args: &[&str]) -> Action {
        let operands = args.iter().filter(|arg| !arg.starts_with('-'));
        let words: Vec<&str> = operands.map(|arg| arg.trim_end_matches(".service")).collect();
        let (verb, unit) = match words[..] {
            ["daemon-reload"] => return Action::Reply(HostReply::default()),
            [verb, unit] if unit != "containerd" => (verb, unit),
            _ => return Action::Reply(only_modelled(USAGE)),
        };

        let known = UNITS.into_iter().find(|(component, _)| component.as_str() == unit);
        let found = known
            .and_then(|(component, title)| Some((component, title, *self.service(component)?)));

        match (verb, found) {
            ("start", Some((component, ..))) => Action::Start(component),
            ("stop", Some((component, ..))) => Action::Stop(component),
            ("restart", Some((component, ..))) => Action::Restart(component),
            ("start" | "stop" | "restart", None) => {
                let text =
                    format!("Failed to {verb} {unit}.service: Unit {unit}.service not found.");
                Action::Reply(HostReply::failed(5, &text))
            }
            ("is-active", Some((.., service))) => {
                let text = if service.is_running { "active\n" } else { "inactive\n" };
                Action::Reply(reply_about(service, text.to_owned()))
            }
            ("status", Some((_, title, service))) => {
                Action::Reply(reply_about(service, status(unit, title, service)))
            }
            _ => Action::Reply(only_modelled(USAGE)),
        }
    }

    /// `None` for a component that runs in a Pod.
    fn service(&mut self, component: ComponentName) -> Option<&mut SystemService> {
        let system = self.machine.host_system_mut();
        match component {
            ComponentName::Kubelet => system.kubelet.as_mut(),
            ComponentName::KubeProxy => system.kube_proxy.as_mut(),
            _ => None,
        }
    }
}

/// The exit code tells scripts whether the service runs.
fn reply_about(service: SystemService, text: String) -> HostReply {
    let exit_code = if service.is_running { 0 } else { NOT_ACTIVE };
    HostReply { exit_code, ..HostReply::done(text) }
}

fn status(unit: &str, title: &str, service: SystemService) -> String {
    if !service.is_running {
        return format!("○ {unit}.service - {title}\n     Active: inactive (dead)\n");
    }
    let since = time::timestamp(service.started_at).strftime("%a %Y-%m-%d %H:%M:%S UTC");
    format!("● {unit}.service - {title}\n     Active: active (running) since {since}\n")
}
