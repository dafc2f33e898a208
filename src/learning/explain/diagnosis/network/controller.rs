//! The add-ons that carry out Ingresses, Gateways and LoadBalancers, and whether they run.

use podlab_cluster::Cluster;
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Selector};

use super::objects::{sandbox_key, selector_of};
use super::{exposure, selector};
use crate::diagnosis::lookup::{in_namespace, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Message, Remedy};

findings! {
    enum Finding {
        "controller-not-installed" => NotInstalled { name: &'static str },
        "controller-install" => Install { name: &'static str },
        "controller-down" => Down { name: &'static str, workload: ObjectKey },
        "controller-scaled-to-zero" => ScaledToZero { name: &'static str, workload: ObjectKey },
        "controller-no-address" => NoAddress { service: String, namespace: String, ports: Vec<String> },
    }
}

#[derive(Clone, Copy)]
pub(super) struct Controller {
    /// How people call it.
    pub(super) name: &'static str,
    /// What a class says to mean it.
    pub(super) class: &'static str,
    /// Its name in the image catalogue.
    component: &'static str,
    /// A part of its image's name.
    image: &'static str,
}

pub(super) const INGRESS_CONTROLLERS: [Controller; 2] = [
    Controller {
        name: "ingress-nginx",
        class: "k8s.io/ingress-nginx",
        component: "ingress-nginx",
        image: "ingress-nginx/controller",
    },
    Controller {
        name: "HAProxy",
        class: "haproxy.org/ingress-controller/haproxy",
        component: "haproxy-ingress",
        image: "haproxytech/kubernetes-ingress",
    },
];

pub(super) const TRAEFIK: Controller = Controller {
    name: "Traefik",
    class: "traefik.io/gateway-controller",
    component: "traefik",
    image: "traefik",
};

pub(super) const METAL_LB: Controller = Controller {
    name: "MetalLB",
    class: "",
    component: "metallb-controller",
    image: "metallb/controller",
};

impl Controller {
    pub(super) fn is_running(self, cluster: &Cluster) -> bool {
        !cluster.network_addon_pods(self.component).is_empty()
    }

    /// The TCP ports that it has open.
    pub(super) fn ports(self, cluster: &Cluster) -> Vec<u16> {
        let pods = cluster.network_addon_pods(self.component);
        pods.first().map(|pod| super::socket::open_ports(pod)).unwrap_or_default()
    }

    /// The Deployment or DaemonSet that installs it.
    pub(super) fn workload(self, cluster: &Cluster) -> Option<Object> {
        let kinds = [Kind::Deployment, Kind::DaemonSet].into_iter();
        kinds.flat_map(|kind| cluster.objects(kind)).find(|workload| {
            let containers = workload.to_value()["spec"]["template"]["spec"]["containers"].take();
            let mut images = containers.as_array().into_iter().flatten().map(|it| &it["image"]);
            images.any(|image| {
                let repository = image.as_str().and_then(|image| image.split([':', '@']).next());
                repository.is_some_and(|repository| repository.ends_with(self.image))
            })
        })
    }

    /// Why it does not run; `None` if it does.
    pub(super) fn absence(self, cluster: &Cluster) -> Option<Verdict> {
        if self.is_running(cluster) {
            return None;
        }

        let name = self.name;
        let Some(object) = self.workload(cluster) else {
            let verdict = Verdict::unwell(Finding::NotInstalled { name });
            return Some(verdict.remedy(Remedy::advice(Finding::Install { name })));
        };

        let workload = object.key();
        if object.to_value()["spec"]["replicas"] == 0 {
            let finding = Finding::ScaledToZero { name, workload: workload.clone() };
            return Some(selector::scaled_to_zero(Verdict::unwell(finding), workload));
        }
        Some(
            Verdict::unwell(Finding::Down { name, workload: workload.clone() })
                .because_of(workload),
        )
    }

    /// Says so if the LoadBalancer in front of it has no address. Its node ports work all the same.
    pub(super) fn address_note(self, cluster: &Cluster) -> Option<Message> {
        let key = sandbox_key(cluster.network_addon_pods(self.component).first()?);
        let pod = read::<Pod>(cluster, &key.namespace, &key.name)?;
        let services = in_namespace::<Service>(cluster, &key.namespace);
        let service = services.iter().find(|service| {
            let selector = selector_of(service).map(Selector::from_labels);
            selector.is_some_and(|selector| selector.matches(pod.metadata.label_map()))
                && exposure::missing_address(cluster, service).is_some()
        })?;

        let ports = super::objects::ports_of(service).iter().filter_map(|port| port.node_port);
        let finding = Finding::NoAddress {
            service: service.metadata.name().to_owned(),
            namespace: key.namespace.to_string(),
            ports: ports.map(|port| port.to_string()).collect(),
        };
        Some(finding.into())
    }
}
