//! Events in a compact form. Starting a Pod makes four, and in a large cluster hardly any of them
//! is read. So an Event about a Pod is sent and stored in this form, and the API's type is built on
//! demand.

use std::fmt::Write;
use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_engine::random::uuid_text;

use crate::core::{Event, EventSource, ObjectReference};
use crate::lazy_meta::CompactMeta;
use crate::metav1::ObjectMeta;
use crate::{Kind, Meta, time};

/// A new Event, without the object that it is about.
#[derive(Clone, Debug, PartialEq)]
pub struct Report {
    /// `kubelet`, `default-scheduler`.
    pub source: Arc<str>,
    /// Where the source runs.
    pub host: Arc<str>,
    /// The nanosecond in the name of the Event.
    pub nanos: i64,
    pub at: SimTime,
    pub is_warning: bool,
    pub api: Api,
    pub text: Text,
}

/// The API with which a recorder writes.
#[derive(Clone, Debug, PartialEq)]
pub enum Api {
    /// `core/v1`.
    Core { count: i32, first_at: SimTime },
    /// `events.k8s.io/v1`.
    Events { action: &'static str },
}

/// Field path, reason and message in one text, which the Events of similar Pods can share.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    pub joined: Arc<str>,
    starts: [u32; 2],
}

/// A new Event about a Pod.
#[derive(Clone, Debug, PartialEq)]
pub struct PodEvent {
    pub pod: CompactMeta,
    pub report: Report,
}

/// An Event about a Pod, with what the API server has added.
#[derive(Clone, Debug)]
pub struct StoredPodEvent {
    pub event: PodEvent,
    pub uid: [u8; 16],
    pub created_at: SimTime,
}

impl Text {
    /// `field_path` is empty for an Event about a whole object.
    #[must_use]
    pub fn new(field_path: &str, reason: &str, message: &str) -> Self {
        let starts = [field_path.len(), field_path.len() + reason.len()];
        let starts =
            starts.map(|start| u32::try_from(start).expect("a path and a reason are short"));
        Self { joined: [field_path, reason, message].concat().into(), starts }
    }

    fn field_path(&self) -> &str {
        &self.joined[..self.starts[0] as usize]
    }

    fn reason(&self) -> &str {
        &self.joined[self.starts[0] as usize..self.starts[1] as usize]
    }

    #[must_use]
    pub fn message(&self) -> &str {
        &self.joined[self.starts[1] as usize..]
    }
}

impl Report {
    #[must_use]
    pub fn to_event(&self, mut regarding: ObjectReference) -> Event {
        let owned = |text: &str| Some(text.to_owned());
        let name = Some(event_name(regarding.name.as_deref().unwrap_or_default(), self.nanos));
        let namespace = owned(event_namespace(regarding.namespace.as_deref().unwrap_or_default()));
        regarding.field_path = owned(self.text.field_path()).filter(|path| !path.is_empty());

        let mut event = Event {
            metadata: ObjectMeta { name, namespace, ..ObjectMeta::default() },
            involved_object: regarding,
            type_: owned(if self.is_warning { "Warning" } else { "Normal" }),
            reason: owned(self.text.reason()),
            message: owned(self.text.message()),
            reporting_component: owned(&self.source),
            ..Event::default()
        };

        match self.api {
            Api::Core { count, first_at } => {
                event.first_timestamp = Some(time::time(first_at));
                event.last_timestamp = Some(time::time(self.at));
                event.count = Some(count);
                // Only the kubelet sets its host name.
                let host =
                    Some(&*self.host).filter(|host| !host.is_empty() && &*self.source == "kubelet");
                event.reporting_instance = host.and_then(owned);
                event.source = Some(EventSource {
                    component: owned(&self.source),
                    host: host.and_then(owned),
                });
            }
            Api::Events { action } => {
                event.event_time = Some(time::micro_time(self.at));
                event.action = owned(action);
                event.reporting_instance = Some([&*self.source, "-", &self.host].concat());
            }
        }

        event
    }
}

impl PodEvent {
    #[must_use]
    pub fn to_event(&self) -> Event {
        self.report.to_event(reference(Kind::Pod, &self.pod))
    }
}

impl StoredPodEvent {
    /// The Event without a resourceVersion.
    #[must_use]
    pub fn to_event(&self) -> Event {
        let mut event = self.event.to_event();
        event.metadata.uid = Some(uuid_text(self.uid));
        event.metadata.creation_timestamp = Some(time::time(self.created_at));
        event
    }
}

/// The name of an Event about an object of this name.
#[must_use]
pub fn event_name(object: &str, nanos: i64) -> String {
    let mut name = String::with_capacity(object.len() + 17);
    name.push_str(object);
    write!(name, ".{nanos:x}").expect("writing to a String cannot fail");
    name
}

/// Events about cluster-scoped objects are in `default`.
#[must_use]
pub fn event_namespace(of_object: &str) -> &str {
    if of_object.is_empty() { "default" } else { of_object }
}

/// The reference by which an Event names an object.
#[must_use]
pub fn reference(kind: Kind, meta: &impl Meta) -> ObjectReference {
    ObjectReference {
        api_version: Some(kind.api_version()),
        kind: Some(kind.name().to_owned()),
        namespace: Some(meta.namespace().to_owned()).filter(|namespace| !namespace.is_empty()),
        name: Some(meta.name().to_owned()),
        uid: Some(meta.uid().to_owned()),
        resource_version: meta.resource_version().map(std::borrow::Cow::into_owned),
        field_path: None,
    }
}
