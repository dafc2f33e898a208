//! The time of the change that caused a write of slices, for an annotation.
//!
//! Models `staging/src/k8s.io/endpointslice/trigger/trigger_time_tracker.go`.

use std::collections::BTreeMap;

use podlab_engine::SimTime;
use podlab_model::core::Service;
use podlab_model::{Meta, Pod, time};

use crate::selected_pods::PodChange;

pub(crate) const ANNOTATION: &str = "endpoints.kubernetes.io/last-change-trigger-time";

/// The earliest change since the last sync, which saw the Service as `before`.
pub(crate) fn earliest(
    before: Option<&Service>,
    service: &Service,
    pods: &[PodChange],
) -> Option<SimTime> {
    let created = service.metadata.created_at();
    let of_service =
        before.is_none_or(|before| before.metadata.created_at() < created).then_some(created);
    pods.iter().filter_map(new_ready_transition).chain(of_service).min()
}

/// Sets the annotation, or removes that of an earlier write.
pub(crate) fn annotate(annotations: &mut BTreeMap<String, String>, trigger: Option<SimTime>) {
    match trigger {
        Some(at) => annotations.insert(ANNOTATION.to_owned(), time::timestamp(at).to_string()),
        None => annotations.remove(ANNOTATION),
    };
}

/// When the Pod became ready or not ready, if that is since the last sync.
fn new_ready_transition(change: &PodChange) -> Option<SimTime> {
    let at = ready_transition(change.new.as_deref())?;
    (ready_transition(change.old.as_deref()) < Some(at)).then_some(at)
}

fn ready_transition(pod: Option<&Pod>) -> Option<SimTime> {
    Some(time::sim_time(pod?.condition("Ready")?.last_transition_time.as_ref()?.0))
}
