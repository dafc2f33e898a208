//! Admission attributes as webhooks and CEL policies see them: the operation, the resource, and the
//! objects as JSON.
//!
//! Source: `apiserver/pkg/admission/attributes.go`, `plugin/webhook/request/admissionreview.go`,
//! `plugin/cel/condition.go`.

use std::borrow::Cow;

use serde_json::{Map, Value, json};

use crate::authorization::subresource_name;
use crate::request::{Body, Request, Subresource, Verb};
use podlab_model::{Kind, Object, conversion, patch};

#[derive(Clone)]
pub(super) struct Attributes<'a> {
    pub(super) request: &'a Request,
    pub(super) operation: &'static str,
    /// The version that the objects are in.
    version: GroupVersion,
    /// Null for a deletion.
    pub(super) object: Value,
    /// Null for a creation.
    pub(super) old: Value,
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
    fn of(kind: Kind) -> Self {
        Self { group: kind.info().group, version: kind.info().version }
    }

    fn api_version(self) -> String {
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
        Self { request, operation, version: GroupVersion::of(request.kind), object, old }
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

    /// The request as a rule for `version` sees it.
    ///
    /// **Simplified:** no conversion webhook is called.
    pub(super) fn in_version(&self, version: GroupVersion) -> Cow<'_, Self> {
        if version == self.version {
            return Cow::Borrowed(self);
        }

        let mut converted = Self { version, ..self.clone() };
        if !self.has_own_body() {
            for object in [&mut converted.object, &mut converted.old] {
                conversion::to_served(self.request.kind, &version.api_version(), object);
            }
        }
        Cow::Owned(converted)
    }

    /// `object` with the changes that a webhook or policy has made to `self.object`.
    pub(super) fn with_changes(&self, object: &Object, mut changed: Value) -> Value {
        let kind = self.request.kind;
        if self.version == GroupVersion::of(kind) {
            return changed;
        }

        // Only the difference is taken over, because another version may lack some fields.
        let mut before = self.object.clone();
        conversion::to_stored(kind, &mut before);
        conversion::to_stored(kind, &mut changed);
        patch::apply_merge(&object.to_value(), &patch::merge_two_way(&before, &changed))
    }

    pub(super) fn subresource(&self) -> &'static str {
        subresource_name(self.request.subresource)
    }

    /// Whether the body is of another kind than the resource, as a Scale is.
    fn has_own_body(&self) -> bool {
        self.object["kind"].as_str().is_some_and(|kind| kind != self.request.kind.name())
    }

    /// The group, version and kind of the request body, if the resource is in `version`.
    fn kind(&self, version: GroupVersion) -> Value {
        if !self.has_own_body() {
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
