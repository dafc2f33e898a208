//! DenyServiceExternalIPs: a Service may keep or lose its external IPs, but gets no new one.
//!
//! Source: `plugin/pkg/admission/network/denyserviceexternalips/admission.go`.

use podlab_model::core::Service;
use podlab_model::{Kind, Meta};

use crate::status::Status;

pub(super) fn validate(service: &Service, old: Option<&Service>) -> Result<(), Box<Status>> {
    let known = old.map(external_ips).unwrap_or_default();
    if external_ips(service).iter().all(|address| known.contains(address)) {
        return Ok(());
    }

    let detail = "Use of external IPs is denied by admission control";
    Err(Box::new(Status::forbidden(Kind::Service, service.metadata.name(), detail)))
}

fn external_ips(service: &Service) -> &[String] {
    service.spec.as_ref().and_then(|spec| spec.external_ips.as_deref()).unwrap_or_default()
}
