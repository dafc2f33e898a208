//! Rows of Events.

use podlab_engine::SimTime;
use podlab_model::core::Event;

use super::{Column, column, name, wide};
use crate::date::{since, since_micro};
use crate::field::OptionalField;

pub(super) const COLUMNS: &[Column] = &[
    column("Last Seen"),
    column("Type"),
    column("Reason"),
    column("Object"),
    wide("Subobject"),
    wide("Source"),
    column("Message"),
    wide("First Seen"),
    wide("Count"),
    wide("Name"),
];

pub(super) fn cells(event: &Event, now: SimTime) -> Vec<String> {
    // Events of the newer API have an `eventTime` and a series instead of timestamps and a count.
    let first = match &event.first_timestamp {
        Some(at) => since(Some(at), now),
        None => since_micro(event.event_time.as_ref(), now),
    };
    let last =
        event.last_timestamp.as_ref().map_or_else(|| first.clone(), |at| since(Some(at), now));
    let (last, count) = match &event.series {
        Some(series) => {
            (since_micro(series.last_observed_time.as_ref(), now), series.count.unwrap_or(0))
        }
        // The newer API does not count a single occurrence.
        None => (last, event.count.filter(|&count| count != 0).unwrap_or(1)),
    };

    let involved = &event.involved_object;
    let kind = involved.kind.or_empty().to_lowercase();
    let object = match involved.name.non_empty() {
        Some(name) => format!("{kind}/{name}"),
        None => kind,
    };

    vec![
        last,
        event.type_.clone().unwrap_or_default(),
        event.reason.clone().unwrap_or_default(),
        object,
        involved.field_path.clone().unwrap_or_default(),
        source(event),
        event.message.or_empty().trim().to_owned(),
        first,
        count.to_string(),
        name(&event.metadata),
    ]
}

/// The reporting component and instance: `kubelet, node-1`.
fn source(event: &Event) -> String {
    let source = event.source.clone().unwrap_or_default();
    let (component, instance) = match source.component.non_empty() {
        Some(component) => (component, source.host.or_empty()),
        None => (event.reporting_component.or_empty(), event.reporting_instance.or_empty()),
    };
    if instance.is_empty() { component.to_owned() } else { format!("{component}, {instance}") }
}
