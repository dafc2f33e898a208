//! Rendering of responses as JSON: objects, lists, tables and partial metadata.
//!
//! Source: `apiserver/pkg/endpoints/handlers/response.go`,
//! `pkg/printers/internalversion/printers.go`.

use podlab_engine::SimTime;
use podlab_model::conversion::to_served;
use podlab_model::{Kind, Object};
use podlab_printers::{manifest, table};
use serde_json::{Value, json};

use super::accept::Representation;
use crate::{List, Payload, Scale, WatchEvent, WatchEventKind};

const META_VERSION: &str = "meta.k8s.io/v1";

/// How much of its object a table row embeds. Source: `metav1.IncludeObjectPolicy`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum IncludeObjectPolicy {
    None,
    #[default]
    Metadata,
    Object,
}

impl IncludeObjectPolicy {
    /// Parses the `includeObject` query parameter.
    #[must_use]
    pub fn parse(name: Option<&str>) -> Self {
        match name {
            Some("None") => Self::None,
            Some("Object") => Self::Object,
            _ => Self::Metadata,
        }
    }
}

/// The rendering options of one request.
#[derive(Clone, Copy, Debug)]
pub struct Rendering {
    pub kind: Kind,
    /// The requested group and version.
    pub version: (&'static str, &'static str),
    pub representation: Representation,
    pub include: IncludeObjectPolicy,
    /// Omit `columnDefinitions`, for clients that already have them.
    pub without_headers: bool,
}

impl Rendering {
    /// Renders a response payload; streaming and proxied payloads give `null`.
    #[must_use]
    pub fn payload(&self, payload: &Payload, now: SimTime) -> Value {
        match payload {
            Payload::Object(object) => self.object(object, now),
            Payload::List(list) => self.list(list, now),
            Payload::Status(status) => status.to_value(),
            Payload::Scale(scale) if self.representation == Representation::Table => {
                self.scale_table(scale, now)
            }
            Payload::Scale(scale) => scale.to_value(),
            Payload::Token(token) => {
                let mut value = json!(token);
                // Go's type lacks `omitempty` here.
                value["spec"]["boundObjectRef"] = value["spec"]["boundObjectRef"].take();
                value
            }
            Payload::Watching
            | Payload::Proxy(_)
            | Payload::Aggregated { .. }
            | Payload::Stream(_) => Value::Null,
        }
    }

    fn object(&self, object: &Object, now: SimTime) -> Value {
        match self.representation {
            Representation::Object => self.served_object(object),
            Representation::Metadata => metadata_only(object),
            Representation::Table => {
                let meta = json!({"resourceVersion": object.meta().resource_version});
                self.table(std::slice::from_ref(object), meta, !self.without_headers, now)
            }
        }
    }

    /// The object as Go would serialize it, in the requested version.
    fn served_object(&self, object: &Object) -> Value {
        let mut value = object.to_value();
        manifest::complete(self.kind, &mut value);
        to_served(self.kind, &self.api_version(), &mut value);
        value
    }

    fn api_version(&self) -> String {
        match self.version {
            ("", version) => version.to_owned(),
            (group, version) => format!("{group}/{version}"),
        }
    }

    fn list(&self, list: &List, now: SimTime) -> Value {
        let mut meta = json!({"resourceVersion": list.revision.to_string()});
        if let Some(token) = &list.continue_token {
            meta["continue"] = json!(token);
        }
        if let Some(remaining) = list.remaining {
            meta["remainingItemCount"] = json!(remaining);
        }

        match self.representation {
            Representation::Object => {
                let items: Vec<Value> = list
                    .items
                    .iter()
                    .map(|object| without_type_meta(self.served_object(object)))
                    .collect();
                with_items(typed(&self.kind.list_kind(), &self.api_version(), meta), items)
            }
            Representation::Metadata => {
                let items: Vec<Value> = list.items.iter().map(metadata_only).collect();
                with_items(typed("PartialObjectMetadataList", META_VERSION, meta), items)
            }
            Representation::Table => self.table(&list.items, meta, !self.without_headers, now),
        }
    }

    fn table(&self, objects: &[Object], meta: Value, with_headers: bool, now: SimTime) -> Value {
        let mut value = typed("Table", META_VERSION, meta);
        value["columnDefinitions"] = if with_headers { columns(self.kind) } else { Value::Null };
        value["rows"] = objects.iter().map(|object| self.row(object, now)).collect();
        value
    }

    /// A Scale is no stored kind, so its columns and its row do not come from the printers.
    fn scale_table(&self, scale: &Scale, now: SimTime) -> Value {
        let mut table =
            self.table(&[], json!({"resourceVersion": scale.revision.to_string()}), false, now);
        let types = ["string", "integer", "integer", "string"];
        let columns = Scale::COLUMNS.map(|name| table::Column { name, wide: false });
        table["columnDefinitions"] =
            columns.iter().zip(types).map(|(column, type_)| definition(column, type_)).collect();

        let age = scale.cells(now).pop();
        let cells = json!([&*scale.key.name, scale.spec_replicas, scale.status_replicas, age]);
        let object = (self.include != IncludeObjectPolicy::None).then(|| scale.to_value());
        table["rows"] = json!([{"cells": cells, "object": object}]);
        table
    }

    fn row(&self, object: &Object, now: SimTime) -> Value {
        let mut row = json!({"cells": table::typed_cells(object, now)});
        match self.include {
            IncludeObjectPolicy::None => {}
            IncludeObjectPolicy::Metadata => row["object"] = metadata_only(object),
            IncludeObjectPolicy::Object => row["object"] = self.served_object(object),
        }
        row
    }

    /// Renders a watch event. For tables, only the first event has column definitions.
    #[must_use]
    pub fn event(&self, event: &WatchEvent, is_first: bool, now: SimTime) -> Value {
        if event.kind == WatchEventKind::Bookmark {
            return json!({"type": "BOOKMARK", "object": self.bookmark(event)});
        }

        let event_type = match event.kind {
            WatchEventKind::Added => "ADDED",
            WatchEventKind::Modified => "MODIFIED",
            _ => "DELETED",
        };

        let object = match self.representation {
            Representation::Table => {
                let meta = json!({"resourceVersion": event.revision.to_string()});
                let objects = std::slice::from_ref(&event.object);
                self.table(objects, meta, is_first && !self.without_headers, now)
            }
            _ => self.object(&event.object, now),
        };
        json!({"type": event_type, "object": object})
    }

    /// A bookmark carries a revision and no object, but must have the type that the client asked
    /// for.
    fn bookmark(&self, event: &WatchEvent) -> Value {
        let mut meta =
            json!({"resourceVersion": event.revision.to_string(), "creationTimestamp": null});
        // An annotation marks the bookmark that ends the initial events.
        if let Some(annotations) = &event.object.meta().annotations {
            meta["annotations"] = json!(annotations);
        }

        match self.representation {
            Representation::Table => {
                let mut table = typed("Table", META_VERSION, meta);
                table["columnDefinitions"] = Value::Null;
                table["rows"] = json!([]);
                table
            }
            Representation::Metadata => typed("PartialObjectMetadata", META_VERSION, meta),
            Representation::Object => typed(self.kind.name(), &self.api_version(), meta),
        }
    }
}

/// The fields that every response starts with.
fn typed(kind: &str, api_version: &str, metadata: Value) -> Value {
    json!({"kind": kind, "apiVersion": api_version, "metadata": metadata})
}

fn with_items(mut list: Value, items: Vec<Value>) -> Value {
    list["items"] = items.into();
    list
}

/// List items omit `apiVersion` and `kind`.
fn without_type_meta(mut value: Value) -> Value {
    if let Value::Object(fields) = &mut value {
        fields.remove("apiVersion");
        fields.remove("kind");
    }
    value
}

fn metadata_only(object: &Object) -> Value {
    let mut value = object.to_value();
    let metadata = value.get_mut("metadata").map(Value::take).unwrap_or_default();
    typed("PartialObjectMetadata", META_VERSION, metadata)
}

fn columns(kind: Kind) -> Value {
    let all = table::columns(kind).iter().enumerate();
    all.map(|(index, column)| definition(column, table::column_type(kind, index))).collect()
}

fn definition(column: &table::Column, type_: &str) -> Value {
    json!({
        "name": column.name,
        "type": type_,
        "format": if column.name == "Name" { "name" } else { "" },
        "description": "",
        // kubectl shows a column with a priority above 0 only with `-o wide`.
        "priority": i32::from(column.wide),
    })
}
