//! The start of kube-controller-manager.
//!
//! Source: `cmd/kube-controller-manager/app/{controllermanager,certificates,core}.go`.

use std::net::IpAddr;

use super::failure::{Failure, Form};
use super::{Launch, Settings};

const PORT: u16 = 10_257;
const CONTROLLERS: &str = "controllers";

pub(super) const HONOURED: &[&str] =
    &[CONTROLLERS, "secure-port", "bind-address", "allocate-node-cidrs", "cluster-cidr"];

/// The names of the controllers without `-controller`, each with its alias after `=`. Source:
/// `cmd/kube-controller-manager/names/controller_names.go`.
const NAMES: &str = "bootstrap-signer=bootstrapsigner certificatesigningrequest-approving=csrapproving \
    certificatesigningrequest-cleaner=csrcleaner certificatesigningrequest-signing=csrsigning \
    cloud-node-lifecycle=cloud-node-lifecycle clusterrole-aggregation=clusterrole-aggregation \
    cronjob=cronjob daemonset=daemonset deployment=deployment device-taint-eviction \
    disruption=disruption endpoints=endpoint endpointslice-mirroring=endpointslicemirroring \
    endpointslice=endpointslice ephemeral-volume=ephemeral-volume \
    garbage-collector=garbagecollector horizontal-pod-autoscaler=horizontalpodautoscaling \
    job=job kube-apiserver-serving-clustertrustbundle-publisher \
    legacy-serviceaccount-token-cleaner=legacy-service-account-token-cleaner namespace=namespace \
    node-ipam=nodeipam node-lifecycle=nodelifecycle node-route=route \
    persistentvolume-attach-detach=attachdetach persistentvolume-binder=persistentvolume-binder \
    persistentvolume-expander=persistentvolume-expander \
    persistentvolume-protection=pv-protection persistentvolumeclaim-protection=pvc-protection \
    pod-garbage-collector=podgc podcertificaterequest-cleaner podgroup-protection \
    replicaset=replicaset replicationcontroller=replicationcontroller \
    resourceclaim=resource-claim-controller resourcepoolstatusrequest \
    resourcequota=resourcequota root-ca-certificate-publisher=root-ca-cert-publisher \
    selinux-warning service-cidr service-lb=service serviceaccount-token=serviceaccount-token \
    serviceaccount=serviceaccount statefulset=statefulset storage-version-migrator=svm \
    storageversion-garbage-collector=storage-version-gc taint-eviction \
    token-cleaner=tokencleaner ttl-after-finished=ttl-after-finished ttl=ttl \
    validatingadmissionpolicy-status volumeattributesclass-protection";

/// Which controllers `--controllers` asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Controllers {
    /// There is no `*`.
    are_others_off: bool,
    /// By name without `-controller`: whether it runs. The first one counts.
    choices: Vec<(&'static str, bool)>,
}

impl Controllers {
    /// Source: `IsControllerEnabled` in `controller-manager/app/helper.go`.
    fn parse(items: &[&str]) -> Result<Self, String> {
        let mut choices = Vec::new();
        for item in items.iter().filter(|item| **item != "*") {
            let name = item.trim_prefix('-');
            let known = canonical(name)
                .ok_or_else(|| format!("{name:?} is not in the list of known controllers"))?;
            choices.push((known, name == *item));
        }
        Ok(Self { are_others_off: !items.is_empty() && !items.contains(&"*"), choices })
    }

    /// `name` is that of [`Controller::name`](podlab_client::Controller::name).
    pub(crate) fn includes(&self, name: &str) -> bool {
        // These are named after the source of their Events.
        let name = match name {
            "replication-controller" => "replicationcontroller",
            "attachdetach-controller" => "attachdetach",
            "volume_expand" => "persistentvolume-expander",
            other => other,
        };
        // The others are part of the API server.
        let Some(name) = canonical(name) else { return true };

        let choice = self.choices.iter().find(|(known, _)| *known == name);
        choice.map_or(!self.are_others_off, |(_, is_on)| *is_on)
    }
}

fn canonical(given: &str) -> Option<&'static str> {
    NAMES.split(' ').find_map(|entry| {
        let (name, alias) = entry.split_once('=').unwrap_or((entry, ""));
        let is_alias = !alias.is_empty() && given == alias;
        (is_alias || given.strip_suffix("-controller") == Some(name)).then_some(name)
    })
}

pub(super) fn start(launch: &Launch<'_>) -> Result<Settings, Failure> {
    let controllers = Controllers::parse(&launch.flags.list(CONTROLLERS))
        .map_err(|error| Failure::new(Form::Command, error).of_flag(CONTROLLERS))?;

    let connection = launch.kubeconfig("kubeconfig", launch.flags.last("kubeconfig"))?;
    launch.serve_health(PORT)?;
    launch.connect(&connection)?;

    check_controllers(launch).map_err(|failure| failure.shown_as(Form::Controllers))?;
    Ok(Settings::Manager(controllers))
}

/// What the controllers read when they are made.
fn check_controllers(launch: &Launch<'_>) -> Result<(), Failure> {
    const SIGNER: &str = "cluster-signing-cert-file";
    const ROOT: &str = "root-ca-file";
    const RANGES: &str = "cluster-cidr";

    launch.check_private_key("service-account-private-key-file").map_err(|failure| {
        failure.behind("error reading key for service account token controller")
    })?;

    let root = launch.flags.last(ROOT).unwrap_or_default();
    launch
        .read(ROOT)
        .map_err(|failure| failure.behind(&format!("error parsing {ROOT} at {root}")))?;

    // kubeadm leaves the flag empty for an authority whose key is kept elsewhere.
    if let Some(signer) = launch.flags.last(SIGNER).filter(|file| !file.is_empty()) {
        launch.key_pair(SIGNER, "cluster-signing-key-file").map_err(|failure| {
            let failure = failure.behind(&format!("error reading CA cert file {signer:?}"));
            failure.behind("failed to init kubernetes.io/kubelet-serving certificate controller")
        })?;
    }

    let ranges = launch.flags.list(RANGES);
    match ranges.iter().position(|range| !is_cidr(range)) {
        Some(index) => {
            let range = ranges[index];
            let text = format!("invalid CIDR[{index}]: <nil> (invalid CIDR address: {range})");
            Err(Failure::new(Form::Controllers, text).of_flag(RANGES))
        }
        None => Ok(()),
    }
}

pub(super) fn is_cidr(text: &str) -> bool {
    let Some((address, bits)) = text.split_once('/') else { return false };
    match (address.parse(), bits.parse::<u8>()) {
        (Ok(IpAddr::V4(_)), Ok(bits)) => bits <= 32,
        (Ok(IpAddr::V6(_)), Ok(bits)) => bits <= 128,
        _ => false,
    }
}
