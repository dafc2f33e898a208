//! The two halves of a CSI driver: its controller, and its plugin on each node.

use podlab_cluster::{Cluster, ClusterNode};
use podlab_model::apps::{DaemonSet, Deployment};
use podlab_model::core::PodSpec;
use podlab_model::{Kind, Meta, ObjectKey};
use podlab_storage::Driver;
use podlab_storage::driver::Service;

use super::key_of;
use crate::diagnosis::lookup::pod_key;
use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::{is_reachable, machine};
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy};

findings! {
    enum Finding {
        "driver-not-installed" => NotInstalled { driver: String },
        "driver-install" => Install { driver: String },
        "driver-controller-down" => ControllerDown { driver: String },
        "driver-controller-scaled-down" => ScaledDown { driver: String, controller: ObjectKey },
        "driver-controller-deleted" => ControllerDeleted { driver: String, controller: ObjectKey },
        "driver-start-controller" => StartController {},
        "driver-plugin-down" => PluginDown { driver: String, node: String },
        "driver-plugin-absent" => PluginAbsent { driver: String, node: String, set: ObjectKey },
        "driver-run-plugin" => RunPlugin { node: String },
    }
}

/// How the add-on of a driver is known while it does not run.
struct Installation {
    /// A part of the name of its image.
    image: &'static str,
    controller: &'static str,
    plugin: &'static str,
}

/// Source: `assets/addons/`. `None` for the driver that has no Pods.
fn installation(driver: Driver) -> Option<Installation> {
    match driver {
        Driver::BuiltIn => None,
        Driver::GcePd => Some(Installation {
            image: "gcp-compute-persistent-disk-csi-driver",
            controller: "csi-gce-pd-controller",
            plugin: "csi-gce-pd-node",
        }),
        Driver::AwsEbs => Some(Installation {
            image: "aws-ebs-csi-driver",
            controller: "ebs-csi-controller",
            plugin: "ebs-csi-node",
        }),
    }
}

/// Why nothing creates, attaches or grows the disks of a driver. `field` is what names the driver.
pub(super) fn controller_problem(cluster: &Cluster, name: &str, field: &Field) -> Option<Verdict> {
    let Some(known) = Driver::named(name) else { return Some(not_installed(name, field)) };
    let installation = installation(known)?;
    let mut hosts = cluster.nodes().iter().filter(|host| serves(host, known, Service::Controller));
    if hosts.clone().any(|host| is_reachable(cluster, &host.name)) {
        return None;
    }

    let driver = name.to_owned();
    if let Some(host) = hosts.next() {
        return Some(
            Verdict::unwell(Finding::ControllerDown { driver }).because_of(machine(&host.name)),
        );
    }

    let deployment = cluster.all::<Deployment>().into_iter().find(|deployment| {
        let spec = deployment.spec.as_ref().and_then(|spec| spec.template.spec.as_ref());
        spec.is_some_and(|spec| has_image(spec, installation.image))
    });
    let Some(deployment) = deployment else {
        let controller = ObjectKey::new(Kind::Deployment, "kube-system", installation.controller);
        let Some(deletion) = Culprit::deletion(cluster, &controller) else {
            return Some(not_installed(name, field));
        };
        let remedy = Remedy::advice(Finding::Install { driver: driver.clone() });
        let verdict = Verdict::unwell(Finding::ControllerDeleted { driver, controller });
        return Some(verdict.rooted_in(deletion).remedy(remedy));
    };

    // A Deployment that is to have no Pods is healthy, so its examiner would find nothing.
    let controller = key_of(&*deployment);
    if deployment.spec.as_ref().is_some_and(|spec| spec.replicas == Some(0)) {
        let field = Field::new(&controller, "/spec/replicas");
        let remedy = Remedy::set(Finding::StartController {}, cluster, &field, 1.into());
        return Some(
            Verdict::unwell(Finding::ScaledDown { driver, controller })
                .at_field(field)
                .remedy(remedy),
        );
    }
    Some(Verdict::unwell(Finding::ControllerDown { driver }).because_of(controller))
}

/// Why a node cannot mount the disks of a driver.
pub(super) fn node_problem(cluster: &Cluster, name: &str, node: &str) -> Option<Verdict> {
    let known = Driver::named(name)?;
    let installation = installation(known)?;
    if serves(cluster.node(node)?, known, Service::Node) {
        return None;
    }

    let driver = name.to_owned();
    let plugin = cluster.pods_on(node).into_iter().find(|pod| {
        let is_daemon =
            pod.metadata.controller().is_some_and(|it| it.kind == Kind::DaemonSet.name());
        is_daemon && has_image(&pod.spec, installation.image)
    });
    if let Some(plugin) = plugin {
        let verdict = Verdict::progressing(Finding::PluginDown { driver, node: node.into() });
        return Some(verdict.because_of(pod_key(&plugin)));
    }

    let set = cluster.all::<DaemonSet>().into_iter().find(|set| {
        let spec = set.spec.as_ref().and_then(|spec| spec.template.spec.as_ref());
        spec.is_some_and(|spec| has_image(spec, installation.image))
    });
    let usual = ObjectKey::new(Kind::DaemonSet, "kube-system", installation.plugin);
    let set = set.map_or(usual, |set| key_of(&*set));
    let verdict =
        Verdict::unwell(Finding::PluginAbsent { driver, node: node.into(), set: set.clone() });
    Some(verdict.remedy(Remedy::advice(Finding::RunPlugin { node: node.into() })).because_of(set))
}

fn not_installed(name: &str, field: &Field) -> Verdict {
    Verdict::unwell(Finding::NotInstalled { driver: name.into() })
        .at_field(field.clone())
        .remedy(Remedy::advice(Finding::Install { driver: name.into() }))
}

fn serves(host: &ClusterNode, driver: Driver, service: Service) -> bool {
    let mut containers = host.machine.containers();
    containers.any(|it| Driver::in_container(it.id, service, &host.machine) == Some(driver))
}

fn has_image(spec: &PodSpec, part: &str) -> bool {
    let mut images = spec.containers.iter().filter_map(|container| container.image.as_deref());
    images.any(|image| image.contains(part))
}

pub(super) fn controller_down(driver: &str) -> Verdict {
    Verdict::unwell(Finding::ControllerDown { driver: driver.to_owned() })
}
