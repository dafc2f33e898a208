//! Admission attributes as webhooks and CEL policies see them: the operation, the resource, and the
//! objects as JSON.
//!
//! Source: `apiserver/pkg/admission/attributes.go`, `plugin/webhook/request/admissionreview.go`,
//! `plugin/cel/condition.go`.

use podlab_model::{DecodeError, Kind, Object, conversion};
use serde_json::{Map, Value, json};

use crate::authorization::subresource_name;
use crate::request::{Body, Request, Subresource, Verb};
use crate::{decode, registry};

#[derive(Clone)]
pub(super) struct Attributes<'a> {
    pub(super) request: &'a Request,
    pub(super) operation: &'static str,
    /// The version that the objects are in.
    pub(super) version: GroupVersion,
    pub(super) form: Form,
    /// Null for a deletion.
    pub(super) object: Value,
    /// Null for a creation.
    pub(super) old: Value,
}

/// What the objects of a request are.
#[derive(Clone, Copy, Debug)]
pub(super) enum Form {
    /// Objects of this kind, in its version.
    Typed(Kind),
    /// Objects of the request's kind in another version, for which podlab has no type.
    Converted,
    /// The body of a subresource that has a kind of its own, such as a Scale.
    OwnBody,
}

/// One of the versions in which a kind is served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct GroupVersion {
    pub(super) group: &'static str,
    pub(super) version: &'static str,
}

impl GroupVersion {
    /// The preferred one first.
    pub(super) fn all_of(kind: Kind) -> impl Iterator<Item = Self> {
        kind.info().served().map(|(group, version)| Self { group, version })
    }

    /// The one that the objects of `kind` are in.
    pub(super) fn of(kind: Kind) -> Self {
        Self { group: kind.info().group, version: kind.info().version }
    }

    pub(super) fn api_version(self) -> String {
        let Self { group, version } = self;
        if group.is_empty() { version.to_owned() } else { format!("{group}/{version}") }
    }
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
            version: GroupVersion::of(request.kind),
            form: Form::Typed(request.kind),
            object: object.map_or(Value::Null, Object::to_value),
            old: old.map_or(Value::Null, Object::to_value),
        }
    }

    /// Attributes for a subresource with its own body type: binding, eviction, scale, token or
    /// connection options.
    pub(super) fn for_subresource(request: &'a Request, object: Value, old: Value) -> Self {
        let operation = match request.subresource {
            Subresource::Scale => "UPDATE",
            subresource if subresource.is_upgraded() => "CONNECT",
            _ => "CREATE",
        };
        let version = GroupVersion::of(request.kind);
        Self { request, operation, version, form: Form::OwnBody, object, old }
    }

    /// The version that the client used.
    pub(super) fn requested_version(&self) -> GroupVersion {
        let kind = self.request.kind;
        // The built-in kubectl has no URL; it says the version in the manifest.
        let in_body = match &self.request.body {
            Body::Manifest(value) | Body::Patch(_, value) => value["apiVersion"].as_str(),
            _ => None,
        };

        let given = self.request.options.api_version.as_deref().or(in_body);
        let served = GroupVersion::all_of(kind).find(|one| given == Some(&one.api_version()));
        served.unwrap_or_else(|| GroupVersion::of(kind))
    }

    /// Replaces the object with what a webhook or policy has made of it. The change may have added
    /// fields that have defaults of their own.
    pub(super) fn set_object(&mut self, changed: Value) -> Result<(), DecodeError> {
        self.object = match self.form {
            Form::Typed(kind) => {
                let (mut object, _) = decode::patched(kind, changed)?;
                registry::apply_defaults(&mut object);
                object.to_value()
            }
            // Its defaults are set when it is converted back.
            Form::Converted => {
                let mut stored = changed.clone();
                conversion::to_stored(self.request.kind, &mut stored);
                decode::patched(self.request.kind, stored)?;
                changed
            }
            Form::OwnBody => changed,
        };
        Ok(())
    }

    pub(super) fn subresource(&self) -> &'static str {
        subresource_name(self.request.subresource)
    }

    /// The group, version and kind of the request body, if the resource is in `version`.
    fn kind(&self, version: GroupVersion) -> Value {
        if !matches!(self.form, Form::OwnBody) {
            let kind = self.request.kind.name();
            return json!({"group": version.group, "version": version.version, "kind": kind});
        }

        let api_version = self.object["apiVersion"].as_str().unwrap_or_default();
        let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
        json!({"group": group, "version": version, "kind": self.object["kind"]})
    }

    fn resource(&self, version: GroupVersion) -> Value {
        let resource = self.request.kind.plural();
        json!({"group": version.group, "version": version.version, "resource": resource})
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
        let requested = self.requested_version();
        let user = &request.user;

        let mut fields = json!({
            "kind": self.kind(self.version),
            "resource": self.resource(self.version),
            "requestKind": self.kind(requested),
            "requestResource": self.resource(requested),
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
            fields.extend(delete.fields());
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
