//! Beta API versions that older clusters still serve. Only those with the same fields as their
//! successor are listed.
//!
//! Source: the Deprecated API Migration Guide.

use crate::Kind;
use crate::version::Version;

/// The API version, the kind, and the minor versions that deprecated and removed it.
const REMOVED: [(&str, Kind, u32, u32); 8] = [
    ("batch/v1beta1", Kind::CronJob, 21, 25),
    ("policy/v1beta1", Kind::PodDisruptionBudget, 21, 25),
    ("node.k8s.io/v1beta1", Kind::RuntimeClass, 22, 25),
    ("autoscaling/v2beta2", Kind::HorizontalPodAutoscaler, 23, 26),
    ("flowcontrol.apiserver.k8s.io/v1beta1", Kind::FlowSchema, 23, 26),
    ("flowcontrol.apiserver.k8s.io/v1beta2", Kind::FlowSchema, 26, 29),
    ("flowcontrol.apiserver.k8s.io/v1beta3", Kind::FlowSchema, 29, 32),
    ("flowcontrol.apiserver.k8s.io/v1beta3", Kind::PriorityLevelConfiguration, 29, 32),
];

/// If `server` still serves this beta version: the kind, and the warning once it is deprecated.
#[must_use]
pub fn still_served(
    api_version: &str,
    name: &str,
    server: Version,
) -> Option<(Kind, Option<String>)> {
    let (_, kind, deprecated, removed) = REMOVED.into_iter().find(|(beta, kind, _, removed)| {
        *beta == api_version && kind.name() == name && server.minor < *removed
    })?;

    let successor = kind.api_version();
    let warning = format!(
        "{api_version} {name} is deprecated in v1.{deprecated}+, unavailable in v1.{removed}+; \
             use {successor} {name}"
    );
    Some((kind, (server.minor >= deprecated).then_some(warning)))
}
