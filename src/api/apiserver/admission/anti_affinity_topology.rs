//! LimitPodHardAntiAffinityTopology: a Pod may keep others off its node, but not off a whole zone.
//!
//! Source: `plugin/pkg/admission/antiaffinity/admission.go`.

use podlab_model::well_known::HOSTNAME_LABEL;
use podlab_model::{Kind, Meta, Pod};

use crate::status::Status;

pub(super) fn validate(pod: &Pod) -> Result<(), Box<Status>> {
    let anti_affinity = pod.spec.affinity.as_ref().and_then(|all| all.pod_anti_affinity.as_ref());
    let terms = anti_affinity
        .and_then(|rules| rules.required_during_scheduling_ignored_during_execution.as_ref());
    let Some(term) = terms.into_iter().flatten().find(|term| term.topology_key != HOSTNAME_LABEL)
    else {
        return Ok(());
    };

    let detail = format!(
        "affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey {} but only key \
         {HOSTNAME_LABEL} is allowed",
        term.topology_key
    );
    Err(Box::new(Status::forbidden(Kind::Pod, pod.metadata.name(), &detail)))
}
