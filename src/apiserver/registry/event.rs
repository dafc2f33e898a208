//! Events. Source: `pkg/registry/core/event/strategy.go`, `pkg/apis/core/validation/events.go`.

use crate::field_errors::Errors;
use podlab_model::core::Event;
use podlab_model::pod_event::PodEvent;
use podlab_model::{Meta, names};

use super::Strategy;

/// In bytes. Source: `NoteLengthLimit`.
const MESSAGE_MAX: usize = 1024;

/// Whether an Event about a stored Pod is certain to pass validation. Its name is the Pod's, plus a
/// dot and digits, so only the length can be wrong.
pub(crate) fn is_valid(name: &str, event: &PodEvent) -> bool {
    event.report.text.message().len() <= MESSAGE_MAX && name.len() <= names::SUBDOMAIN_LENGTH_MAX
}

impl Strategy for Event {
    const IS_STORED_AS_SENT: bool = true;

    fn validate(&self, errors: &mut Errors) {
        let involved = self.involved_object.namespace.as_deref().unwrap_or_default();
        // Events about cluster-scoped objects go into `default` or `kube-system`.
        let expected = if involved.is_empty() { "default" } else { involved };
        if self.metadata.namespace() != expected
            && !(involved.is_empty() && self.metadata.namespace() == "kube-system")
        {
            errors.invalid("involvedObject.namespace", involved, "does not match event.namespace");
        }

        // Only Events of the newer API, which have an `eventTime`, are limited in length.
        if self.event_time.is_some()
            && self.message.as_ref().is_some_and(|message| message.len() > MESSAGE_MAX)
        {
            errors.too_long("message", MESSAGE_MAX);
        }
    }
}
