//! Events in `kubectl describe`: the rows of the `Events` section, and Event objects.

use podlab_engine::SimTime;
use podlab_model::core::Event;
use podlab_model::metav1::Time;

use super::writer::DescribeWriter;
use crate::date::{rfc1123, rfc1123_micro, since, since_micro};
use crate::field::{NIL, OptionalField, shown_or};

/// When an event happened, and how often: `92s (x5 over 5m31s)`.
#[must_use]
pub fn event_age(event: &Event, now: SimTime) -> String {
    let first = match &event.event_time {
        Some(at) => since_micro(Some(at), now),
        None => since(event.first_timestamp.as_ref(), now),
    };
    match (&event.series, event.count) {
        (Some(series), _) => {
            let last = since_micro(series.last_observed_time.as_ref(), now);
            format!("{last} (x{} over {first})", series.count.unwrap_or(0))
        }
        (None, Some(count)) if count > 1 => {
            format!("{} (x{count} over {first})", since(event.last_timestamp.as_ref(), now))
        }
        _ => first,
    }
}

/// The line of an event in a description: type, reason, age, source and message, with tabs between
/// them.
#[must_use]
pub(crate) fn event_line(event: &Event, now: SimTime) -> String {
    let age = event_age(event, now);

    // Events of the newer API name their component in another field.
    let source = event.source.as_ref().and_then(|source| source.component.non_empty());
    let source = source.unwrap_or(event.reporting_component.or_empty());

    let message = event.message.or_empty().trim();
    let message = match event.involved_object.field_path.non_empty() {
        Some(path) => format!("{path}: {message}"),
        None => message.to_owned(),
    };

    format!("{}\t{}\t{age}\t{source}\t{message}", event.type_.or_empty(), event.reason.or_empty())
}

/// Upstream has no describer for Events and prints their fields.
pub(super) fn describe(text: &mut DescribeWriter, event: &Event) {
    text.header(&event.metadata);
    text.optional(0, "Action", event.action.as_deref());
    text.field(0, "API Version", "v1");
    text.if_set(0, "Count", event.count);
    text.field(0, "Event Time", shown_or(event.event_time.as_ref().map(rfc1123_micro), NIL));
    text.field(0, "First Timestamp", time_or_nil(event.first_timestamp.as_ref()));

    text.line(0, "Involved Object:");
    let involved = &event.involved_object;
    let parts = [
        ("API Version", &involved.api_version),
        ("Field Path", &involved.field_path),
        ("Kind", &involved.kind),
        ("Name", &involved.name),
        ("Namespace", &involved.namespace),
        ("Resource Version", &involved.resource_version),
        ("UID", &involved.uid),
    ];
    for (name, value) in parts {
        text.optional(1, name, value.as_deref());
    }

    text.field(0, "Kind", "Event");
    text.field(0, "Last Timestamp", time_or_nil(event.last_timestamp.as_ref()));
    text.optional(0, "Message", event.message.as_deref());
    text.optional(0, "Reason", event.reason.as_deref());
    text.optional(0, "Reporting Component", event.reporting_component.as_deref());
    text.optional(0, "Reporting Instance", event.reporting_instance.as_deref());

    text.line(0, "Source:");
    let source = event.source.clone().unwrap_or_default();
    text.optional(1, "Component", source.component.as_deref());
    text.optional(1, "Host", source.host.as_deref());
    text.optional(0, "Type", event.type_.as_deref());
}

fn time_or_nil(at: Option<&Time>) -> String {
    if at.is_some() { rfc1123(at) } else { NIL.to_owned() }
}
