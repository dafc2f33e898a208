//! APIServices. Source: `kube-aggregator/pkg/apis/apiregistration/{v1/defaults.go,validation}`.

use podlab_engine::SimTime;
use podlab_model::apiregistration::{APIService, APIServiceSpec};
use podlab_model::{Meta, names};

use super::Strategy;
use super::admission_webhook::{DEFAULT_SERVICE_PORT, validate_port};
use crate::field_errors::Errors;

const GROUP_PRIORITY_MAX: i32 = 20_000;
const VERSION_PRIORITY_MAX: i32 = 1000;

impl Strategy for APIService {
    has_status!();

    fn validate_name(name: &str) -> Vec<String> {
        names::path_segment_name(name)
    }

    fn set_defaults(&mut self) {
        if let Some(service) = self.spec.as_mut().and_then(|spec| spec.service.as_mut()) {
            service.port.get_or_insert(DEFAULT_SERVICE_PORT);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = self.spec.clone().unwrap_or_default();
        let group = spec.group.as_deref().unwrap_or_default();
        let version = spec.version.as_deref().unwrap_or_default();

        let name = self.metadata.name();
        let expected = format!("{version}.{group}");
        if !name.is_empty() && name != expected && Self::validate_name(name).is_empty() {
            let detail = format!("must be `spec.version+\".\"+spec.group`: {expected:?}");
            errors.invalid("metadata.name", name, detail);
        }

        if !group.is_empty() {
            errors.all_invalid("spec.group", group, names::dns1123_subdomain(group));
        } else if version != "v1" {
            let detail = "only v1 may have an empty group and it better be legacy kube";
            errors.required("spec.group", detail);
        }
        errors.all_invalid("spec.version", version, names::dns1035_label(version));

        let priorities = [
            ("spec.groupPriorityMinimum", spec.group_priority_minimum, GROUP_PRIORITY_MAX),
            ("spec.versionPriority", spec.version_priority, VERSION_PRIORITY_MAX),
        ];
        for (field, priority, max) in priorities {
            if !(1..=max).contains(&priority) {
                errors.invalid(field, priority, format!("must be positive and less than {max}"));
            }
        }

        validate_backend(&spec, errors);
    }
}

/// Without a Service the API server answers itself, and has no certificate to check.
fn validate_backend(spec: &APIServiceSpec, errors: &mut Errors) {
    const INSECURE: &str = "spec.insecureSkipTLSVerify";
    let bundle_size = spec.ca_bundle.as_ref().map_or(0, |bundle| bundle.0.len());
    let is_insecure = spec.insecure_skip_tls_verify == Some(true);

    let Some(service) = &spec.service else {
        if bundle_size > 0 {
            let detail = "local APIServices may not have a caBundle";
            errors.invalid("spec.caBundle", format!("{bundle_size} bytes"), detail);
        }
        if is_insecure {
            errors.invalid(INSECURE, true, "local APIServices may not have insecureSkipTLSVerify");
        }
        return;
    };

    for (name, text) in [("namespace", &service.namespace), ("name", &service.name)] {
        if text.as_ref().is_none_or(String::is_empty) {
            errors.required(format_args!("spec.service.{name}"), "");
        }
    }
    validate_port(service.port, "spec.service.port", errors);

    if is_insecure && bundle_size > 0 {
        errors.invalid(INSECURE, true, "may not be true if caBundle is present");
    }
}
