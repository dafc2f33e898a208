//! Targets that are looked up when a fault strikes, since names and places of Pods differ from seed
//! to seed.
//!
//! A fault's `node` and `nodes` may be `pod/ledger-0` or `pod/shop/app=web`, and its `pod` may be a
//! label selector.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_model::{Meta, Pod, Selector};

use crate::fault::{Fault, FaultError};
use crate::state::Cluster;

impl Fault {
    /// What turns a reference to a Pod into one to its node.
    pub const NODE_OF_POD: &str = "pod/";

    /// The machines that it names.
    #[must_use]
    pub fn machines(&self) -> Vec<String> {
        machine_fields(&mut json!(self))
            .filter_map(|name| name.as_str().map(str::to_owned))
            .collect()
    }
}

fn machine_fields(fault: &mut Value) -> impl Iterator<Item = &mut Value> {
    fault.as_object_mut().into_iter().flatten().flat_map(|(key, value)| {
        match (key.as_str(), value) {
            ("nodes", Value::Array(names)) => names.as_mut_slice(),
            ("node", name) => std::slice::from_mut(name),
            _ => &mut [],
        }
    })
}

/// Splits `[NAMESPACE/]REST`. The prefix of a label key, as in `app.kubernetes.io/name=web`, is no
/// namespace.
#[must_use]
pub fn split_namespace(reference: &str) -> (&str, &str) {
    reference
        .split_once('/')
        .filter(|(first, _)| !first.contains(['.', '=']))
        .unwrap_or(("default", reference))
}

/// A cluster, read for the targets of faults.
#[derive(Clone, Copy)]
pub(crate) struct Targets<'a> {
    pub(super) cluster: &'a Cluster,
}

impl Cluster {
    /// The Pod `[NAMESPACE/]NAME`, or the oldest of `[NAMESPACE/]SELECTOR` that is not being
    /// deleted.
    ///
    /// # Errors
    /// When there is none.
    pub fn find_pod(&self, reference: &str) -> Result<Arc<Pod>, FaultError> {
        Targets::of(self).find_pod(reference)
    }

    /// Describes what a fault would affect, for the palette's preview.
    ///
    /// # Errors
    /// If the target does not exist.
    pub fn preview(&self, fault: &Fault) -> Result<String, FaultError> {
        Targets::of(self).preview(&Targets::of(self).resolve(fault)?)
    }
}

impl<'a> Targets<'a> {
    pub(crate) fn of(cluster: &'a Cluster) -> Self {
        Self { cluster }
    }

    fn find_pod(self, reference: &str) -> Result<Arc<Pod>, FaultError> {
        let (namespace, wanted) = split_namespace(reference);
        let selector = Selector::parse(wanted).ok().filter(|_| wanted.contains('='));
        let pods = self
            .cluster
            .all::<Pod>()
            .into_iter()
            .filter(|pod| pod.metadata.namespace() == namespace);
        let matching = pods.filter(|pod| match &selector {
            Some(selector) => {
                !pod.metadata.is_terminating() && selector.matches(pod.metadata.label_map())
            }
            None => pod.metadata.name() == wanted,
        });

        let oldest = matching.min_by_key(|pod| pod.metadata.created_at());
        oldest.ok_or_else(|| FaultError::UnknownPod {
            namespace: namespace.to_owned(),
            pod: wanted.to_owned(),
        })
    }

    /// The same fault with plain names.
    pub(super) fn resolve(self, fault: &Fault) -> Result<Fault, FaultError> {
        let mut fields = json!(fault);
        for machine in machine_fields(&mut fields) {
            if let Some(reference) =
                machine.as_str().and_then(|name| name.strip_prefix(Fault::NODE_OF_POD))
            {
                let pod = self.find_pod(reference)?;
                if pod.node_name().is_empty() {
                    return Err(FaultError::UnscheduledPod(pod.metadata.name().to_owned()));
                }
                *machine = pod.node_name().into();
            }
        }

        if let (Some(namespace), Some(pod)) = (fields["namespace"].as_str(), fields["pod"].as_str())
            && pod.contains('=')
        {
            fields["pod"] = self.find_pod(&format!("{namespace}/{pod}"))?.metadata.name().into();
        }

        Ok(podlab_model::from_value(fields).expect("only names were replaced"))
    }
}
