//! The kubelet and containerd as services: what in their units and files keeps them from working.

use podlab_cluster::{Cluster, ClusterNode, ComponentName, ServiceCause, ServiceFailure, Unit};
use podlab_kubelet::config::STATIC_POD_PATH;
use podlab_network::CLUSTER_DNS;

use super::host::{machine, ssh, stop_of_process};
use crate::diagnosis::control_plane::certificates;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Remedy};

findings! {
    enum Finding {
        "unit-invalid" => InvalidUnit { service: &'static str, node: String },
        "unit-masked" => Masked { service: &'static str, node: String },
        "unit-no-program" => NoProgram { service: &'static str, node: String },
        "unit-disabled" => Disabled { service: &'static str, node: String },
        "unit-outdated" => Outdated { service: &'static str, node: String },
        "unit-error" => Error { message: String },
        "unit-correct" => Correct { file: String, service: &'static str },
        "unit-correct-and-reload" => CorrectAndReload { file: String, service: &'static str },
        "unit-reinstall" => Reinstall { service: &'static str },
        "unit-unmask" => Unmask { service: &'static str },
        "unit-enable" => Enable { service: &'static str },
        "unit-restart" => Restart { service: &'static str },
        "kubelet-wrong-flag" => WrongFlag { node: String },
        "kubelet-wrong-configuration" => WrongConfiguration { node: String },
        "kubelet-no-client-ca" => NoClientAuthority { node: String },
        "kubelet-no-serving-pair" => NoServingPair { node: String, file: String },
        "kubelet-new-serving-pair" => NewServingPair {},
        "kubelet-no-kubeconfig" => NoKubeconfig { node: String },
        "kubelet-wrong-server" => WrongServer { node: String },
        "kubelet-standalone" => Standalone { node: String },
        "kubelet-wrong-endpoint" => WrongEndpoint { node: String },
        "kubelet-without-runtime" => WithoutRuntime { node: String },
        "kubelet-swap" => Swap { node: String },
        "kubelet-swap-off" => SwapOff {},
        "kubelet-other-manifests" => OtherManifests { node: String, component: ComponentName },
        "kubelet-other-dns" => OtherDns { node: String, field: &'static str, wanted: String },
        "kubelet-recreate-pods" => RecreatePods {},
        "runtime-stopped" => RuntimeStopped { node: String },
        "runtime-start" => StartRuntime {},
    }
}

const CONFIGURATION: &str = "/var/lib/kubelet/config.yaml";
const SERVING_PAIR: [&str; 2] =
    ["/var/lib/kubelet/pki/kubelet.crt", "/var/lib/kubelet/pki/kubelet.key"];

/// `None` also for a service that has only been stopped.
pub(super) fn problem(cluster: &Cluster, name: &str, unit: Unit) -> Option<Verdict> {
    let problem = cluster.service_problem(name, unit)?;
    if let Some(failure) = problem.failure {
        return failing(cluster, name, unit, failure);
    }

    let service = unit.name();
    let node = name.to_owned();
    let reload = if problem.needs_reload { "systemctl daemon-reload && " } else { "" };
    if problem.is_outdated {
        let command = ssh(name, &format!("{reload}systemctl restart {service}"));
        let remedy = Remedy::commands(Finding::Restart { service }, command);
        return Some(Verdict::unwell(Finding::Outdated { service, node }).remedy(remedy));
    }
    if problem.is_enabled {
        return None;
    }

    let link = format!("/etc/systemd/system/multi-user.target.wants/{unit}");
    let command = ssh(name, &format!("systemctl enable --now {service}"));
    let verdict = Verdict::unwell(Finding::Disabled { service, node }).rooted_in(file(name, &link));
    Some(verdict.remedy(Remedy::commands(Finding::Enable { service }, command)))
}

pub(super) fn runtime_problem(cluster: &Cluster, host: &ClusterNode) -> Option<Verdict> {
    if host.machine.host_system().has_runtime() {
        return None;
    }

    let name = &*host.name;
    problem(cluster, name, Unit::Containerd).or_else(|| {
        let stop = stop_of_process(cluster, Unit::Containerd.name(), name).map(Culprit::Action);
        let command = ssh(name, "systemctl start containerd");
        let verdict = Verdict::unwell(Finding::RuntimeStopped { node: name.into() }).blame(stop);
        Some(verdict.remedy(Remedy::commands(Finding::StartRuntime {}, command)))
    })
}

/// For a component whose manifest is where kubeadm has put it, and is not read.
pub(in crate::diagnosis) fn other_manifests(
    host: &ClusterNode,
    component: ComponentName,
) -> Option<Verdict> {
    let finding = Finding::OtherManifests { node: host.name.to_string(), component };
    (host.config.static_pod_path != STATIC_POD_PATH).then(|| in_configuration(finding, host))
}

/// For a name that does not resolve in a Pod of this machine. Another name server than the
/// cluster's is at fault only if it `is_silent`.
pub(in crate::diagnosis) fn other_dns(
    cluster: &Cluster,
    host: &ClusterNode,
    is_silent: bool,
) -> Option<Verdict> {
    let domain = &cluster.spec().dns.domain;
    let (field, wanted) = if host.config.cluster_dns.is_none_or(|it| is_silent && it != CLUSTER_DNS)
    {
        ("clusterDNS", CLUSTER_DNS.to_string())
    } else if *host.config.cluster_domain != **domain {
        ("clusterDomain", domain.clone())
    } else {
        return None;
    };

    let finding = Finding::OtherDns { node: host.name.to_string(), field, wanted };
    Some(in_configuration(finding, host).note(Finding::RecreatePods {}))
}

fn in_configuration(finding: Finding, host: &ClusterNode) -> Verdict {
    let advice = Finding::Correct { file: CONFIGURATION.to_owned(), service: Unit::Kubelet.name() };
    Verdict::unwell(finding)
        .rooted_in(file(&host.name, CONFIGURATION))
        .remedy(Remedy::advice(advice))
}

fn failing(cluster: &Cluster, name: &str, unit: Unit, failure: ServiceFailure) -> Option<Verdict> {
    let service = unit.name();
    let node = name.to_owned();
    let finding = match failure.cause {
        ServiceCause::ExpiredCertificate => {
            let verdict = certificates::problem(cluster, ComponentName::Kubelet, name);
            return verdict
                .or_else(|| Some(by_file(Finding::NoKubeconfig { node }, name, unit, failure)));
        }
        ServiceCause::RuntimeDown => {
            return Some(
                Verdict::unwell(Finding::WithoutRuntime { node }).because_of(machine(name)),
            );
        }
        ServiceCause::Swap => {
            let command = ssh(name, "swapoff -a && systemctl restart kubelet");
            let verdict =
                Verdict::unwell(Finding::Swap { node }).rooted_in(file(name, "/proc/swaps"));
            return Some(verdict.remedy(Remedy::commands(Finding::SwapOff {}, command)));
        }
        ServiceCause::Masked => {
            let command = format!("systemctl unmask {service} && systemctl restart {service}");
            let verdict = Verdict::unwell(Finding::Masked { service, node })
                .rooted_in(file(name, &failure.file))
                .remedy(Remedy::commands(Finding::Unmask { service }, ssh(name, &command)));
            return Some(verdict);
        }
        ServiceCause::Configuration if SERVING_PAIR.contains(&failure.file.as_str()) => {
            let command = format!("rm -f {} && systemctl restart kubelet", SERVING_PAIR.join(" "));
            let root = file(name, &failure.file);
            let verdict = Verdict::unwell(Finding::NoServingPair { node, file: failure.file })
                .note(Finding::Error { message: failure.message })
                .rooted_in(root)
                .remedy(Remedy::commands(Finding::NewServingPair {}, ssh(name, &command)));
            return Some(verdict);
        }
        ServiceCause::Unit => Finding::InvalidUnit { service, node },
        ServiceCause::Executable => Finding::NoProgram { service, node },
        ServiceCause::Flag => Finding::WrongFlag { node },
        ServiceCause::Configuration => Finding::WrongConfiguration { node },
        ServiceCause::ClientAuthority => Finding::NoClientAuthority { node },
        ServiceCause::Kubeconfig => Finding::NoKubeconfig { node },
        ServiceCause::Server => Finding::WrongServer { node },
        ServiceCause::Standalone => Finding::Standalone { node },
        ServiceCause::RuntimeEndpoint => Finding::WrongEndpoint { node },
    };

    let is_kubeconfig = failure.cause == ServiceCause::Kubeconfig;
    let verdict = by_file(finding, name, unit, failure);
    Some(match is_kubeconfig {
        true => verdict.remedy(certificates::new_kubeconfig(cluster, ComponentName::Kubelet, name)),
        false => verdict,
    })
}

fn by_file(finding: Finding, name: &str, unit: Unit, failure: ServiceFailure) -> Verdict {
    let service = unit.name();
    let verdict = Verdict::unwell(finding).note(Finding::Error { message: failure.message });
    if failure.file.is_empty() {
        return verdict.remedy(Remedy::advice(Finding::Reinstall { service }));
    }

    let verdict = verdict.rooted_in(file(name, &failure.file));
    let file = failure.file;
    verdict.remedy(Remedy::advice(match file.contains("/systemd/") {
        true => Finding::CorrectAndReload { file, service },
        false => Finding::Correct { file, service },
    }))
}

fn file(machine: &str, path: &str) -> Culprit {
    Culprit::File { machine: machine.into(), path: path.into() }
}
