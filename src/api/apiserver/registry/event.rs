//! Events. Source: `pkg/registry/core/event/strategy.go`, `pkg/apis/core/validation/events.go`.

use podlab_model::core::Event;
use podlab_model::pod_event::PodEvent;
use podlab_model::{Meta, names};

use super::Strategy;
use crate::field_errors::Errors;

/// In bytes. Source: `NoteLengthLimit`.
const MESSAGE_MAX: usize = 1024;
/// In bytes, for the reporting instance, the action and the reason.
const WORD_MAX: usize = 128;

/// Whether an Event about a stored Pod is certain to pass validation. Its name is the Pod's, plus a
/// dot and digits, so only the length can be wrong.
pub(crate) fn is_valid(name: &str, event: &PodEvent) -> bool {
    event.report.text.message().len() <= MESSAGE_MAX && name.len() <= names::SUBDOMAIN_LENGTH_MAX
}

impl Strategy for Event {
    fn is_stored_as_sent(&self) -> bool {
        true
    }

    fn validate_name(name: &str) -> Vec<String> {
        // Only the newer API asks for a subdomain. podlab holds both to its length.
        if name.len() > names::SUBDOMAIN_LENGTH_MAX {
            return names::dns1123_subdomain(name);
        }
        names::path_segment_name(name)
    }

    fn validate(&self, errors: &mut Errors) {
        let involved = self.involved_object.namespace.as_deref().unwrap_or_default();
        // Events about cluster-scoped objects go into `default` or `kube-system`.
        let expected = if involved.is_empty() { "default" } else { involved };
        if self.metadata.namespace() != expected
            && !(involved.is_empty() && self.metadata.namespace() == "kube-system")
        {
            errors.invalid("involvedObject.namespace", involved, "does not match event.namespace");
        }

        if self.event_time.is_some() {
            validate_newer_fields(self, errors);
        }
    }
}

/// Events of the newer API, which have an `eventTime`, must say who did what and why.
fn validate_newer_fields(event: &Event, errors: &mut Errors) {
    let component = event.reporting_component.as_deref().unwrap_or_default();
    if component.is_empty() {
        errors.required("reportingComponent", "");
    }
    errors.all_invalid("reportingComponent", component, names::label_key(component));

    let texts = [
        ("reportingInstance", &event.reporting_instance, WORD_MAX),
        ("action", &event.action, WORD_MAX),
        ("reason", &event.reason, WORD_MAX),
        ("message", &event.message, MESSAGE_MAX),
    ];
    for (field, text, max) in texts {
        let length = text.as_ref().map_or(0, String::len);
        if length > max {
            errors.invalid(field, "", format!("can have at most {max} characters"));
        } else if length == 0 && field != "message" {
            errors.required(field, "");
        }
    }
}
