//! Admission attributes as webhooks and CEL policies see them: the operation, the resource, and the
//! objects as JSON.
//!
//! Source: `apiserver/pkg/admission/attributes.go`, `plugin/webhook/request/admissionreview.go`,
//! `plugin/cel/condition.go`.

use serde_json::{Map, Value, json};

use crate::authorization::subresource_name;
use crate::request::{Body, Request, Subresource, Verb};
use podlab_model::{Kind, Object};

pub(super) struct Attributes<'a> {
    pub(super) request: &'a Request,
    pub(super) operation: &'static str,
    /// Null for a deletion.
    pub(super) object: Value,
    /// Null for a creation.
    pub(super) old: Value,
}

impl<'a> Attributes<'a> {
    /// Attributes for a create, update or delete of an object.
    pub(super) fn new(request: &'a Request, object: Option<&Object>, old: Option<&Object>) -> Self {
        let operation = match (object, old) {
            (None, _) => "DELETE",
            (_, None) => "CREATE",
            _ => "UPDATE",
        };
        Self {
            request,
            operation,
            object: object.map_or(Value::Null, Object::to_value),
            old: old.map_or(Value::Null, Object::to_value),
        }
    }

    /// Attributes for a subresource with its own body type: binding, eviction, scale or connection
    /// options.
    pub(super) fn for_subresource(request: &'a Request, object: Value, old: Value) -> Self {
        let operation = match request.subresource {
            Subresource::Scale => "UPDATE",
            subresource if subresource.is_upgraded() => "CONNECT",
            _ => "CREATE",
        };
        Self { request, operation, object, old }
    }

    pub(super) fn subresource(&self) -> &'static str {
        subresource_name(self.request.subresource)
    }

    /// The group, version and kind of the request body.
    fn kind(&self) -> Value {
        let object = if self.object.is_null() { &self.old } else { &self.object };
        let info = self.request.kind.info();
        let (group, version) = match object["apiVersion"].as_str() {
            Some(text) => text.split_once('/').unwrap_or(("", text)),
            None => (info.group, info.version),
        };
        let kind = object["kind"].as_str().unwrap_or(info.name);
        json!({"group": group, "version": version, "kind": kind})
    }

    /// The name; empty while it is still to be generated.
    pub(super) fn name(&self) -> &str {
        if !self.request.name.is_empty() {
            return &self.request.name;
        }
        let old_name = self.old["metadata"]["name"].as_str();
        self.object["metadata"]["name"].as_str().or(old_name).unwrap_or_default()
    }

    /// The name for error messages: the `generateName` prefix if the name has not been generated
    /// yet.
    pub(super) fn display_name(&self) -> &str {
        let name = self.name();
        let prefix = self.object["metadata"]["generateName"].as_str();
        if name.is_empty() { prefix.unwrap_or_default() } else { name }
    }

    /// The CEL variable `request`: an AdmissionRequest without its objects.
    pub(super) fn to_value(&self) -> Value {
        let request = self.request;
        let info = request.kind.info();
        let kind = self.kind();
        let user = &request.user;
        let resource =
            json!({"group": info.group, "version": info.version, "resource": info.plural});

        let mut fields = json!({
            "kind": kind,
            "resource": resource,
            "requestKind": kind,
            "requestResource": resource,
            "operation": self.operation,
            "userInfo": {"username": user.name, "groups": user.groups},
            "dryRun": request.options.dry_run,
            "options": self.options(),
        });

        if !user.uid.is_empty() {
            fields["userInfo"]["uid"] = (*user.uid).into();
        }
        if !user.extra.is_empty() {
            fields["userInfo"]["extra"] = json!(user.extra);
        }

        // Empty fields are left out, as `omitempty` does.
        let texts = [
            ("name", self.name()),
            ("namespace", &request.namespace),
            ("subResource", self.subresource()),
        ];
        for (field, text) in texts.into_iter().filter(|(_, text)| !text.is_empty()) {
            fields[field] = text.into();
        }

        // A Namespace counts as being in itself.
        if request.kind == Kind::Namespace {
            fields["namespace"] = self.name().into();
        }
        if let Some(subresource) = fields.get("subResource").cloned() {
            fields["requestSubResource"] = subresource;
        }

        fields
    }

    /// The options of the request, as the `meta/v1` object that belongs to its operation.
    fn options(&self) -> Value {
        let options = &self.request.options;
        let kind = match self.operation {
            "CREATE" => "CreateOptions",
            "DELETE" => "DeleteOptions",
            "CONNECT" => return Value::Null,
            _ if self.request.verb == Verb::Patch => "PatchOptions",
            _ => "UpdateOptions",
        };

        let mut fields = Map::new();
        fields.insert("kind".into(), kind.into());
        fields.insert("apiVersion".into(), "meta.k8s.io/v1".into());
        if options.dry_run {
            fields.insert("dryRun".into(), json!(["All"]));
        }
        if let Some(manager) = &options.field_manager {
            fields.insert("fieldManager".into(), (**manager).into());
        }

        if let Body::Delete(delete) = &self.request.body {
            if let Some(seconds) = delete.grace_period_seconds {
                fields.insert("gracePeriodSeconds".into(), seconds.into());
            }
            if let Some(propagation) = delete.propagation {
                fields.insert("propagationPolicy".into(), format!("{propagation:?}").into());
            }
        }

        Value::Object(fields)
    }

    /// Admission configuration is exempt, so that a broken webhook or policy can always be removed.
    /// Source: `rules.IsExemptAdmissionConfigurationResource`.
    pub(super) fn is_exempt(&self) -> bool {
        is_exempt(self.request.kind)
    }
}

/// Whether a kind is exempt from webhooks and policies.
pub(super) fn is_exempt(kind: Kind) -> bool {
    matches!(
        kind,
        Kind::MutatingWebhookConfiguration
            | Kind::ValidatingWebhookConfiguration
            | Kind::ValidatingAdmissionPolicy
            | Kind::ValidatingAdmissionPolicyBinding
            | Kind::MutatingAdmissionPolicy
            | Kind::MutatingAdmissionPolicyBinding
    )
}
