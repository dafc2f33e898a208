//! A metrics-server that never becomes ready, because it trusts no kubelet's certificate.

use podlab_machine::kernel::Container as Instance;
use serde_json::json;

use super::site::Member;
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum MetricsFinding {
        "kubelets-self-signed" => SelfSigned {},
        "skip-kubelet-verification" => SkipVerification {},
        "sign-kubelet-certificates" => SignCertificates {},
    }
}

const INSECURE_FLAG: &str = "--kubelet-insecure-tls";

/// Adds the cause to the verdict on its readiness probe. `None` for any other program, and if it
/// accepts the certificate of at least one kubelet.
pub(super) fn blame_certificates(
    member: Member<'_>,
    instance: &Instance,
    verdict: &Verdict,
) -> Option<Verdict> {
    let cluster = member.cluster();
    let component = member.site.machine().component_of(instance.id);
    let mut arguments = instance.argv.iter();
    let is_insecure = arguments.any(|it| it.trim_end_matches("=true") == INSECURE_FLAG);
    let is_any_signed = cluster.nodes().iter().any(|it| it.config.settings.server_tls_bootstrap);
    if component != Some("metrics-server") || is_insecure || is_any_signed {
        return None;
    }

    let field = member.field("/args");
    let advice = MetricsFinding::SkipVerification {};
    let skip = Remedy::set(advice, cluster, &field.child("-"), json!(INSECURE_FLAG));
    let verdict = verdict.clone().then(member.site.key(), MetricsFinding::SelfSigned {});

    Some(
        verdict
            .at_field(field)
            .remedy(skip)
            .remedy(Remedy::advice(MetricsFinding::SignCertificates {})),
    )
}
