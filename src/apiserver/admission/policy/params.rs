//! The parameters of a policy: objects that a binding names or selects.
//!
//! Source: `apiserver/pkg/admission/plugin/policy/generic/policy_dispatcher.go`, `CollectParams`.

use serde_json::Value;

use crate::admission::attributes::Attributes;
use crate::custom_resources;
use crate::storage_key;
use crate::stored::Stored;
use podlab_etcd::Store;
use podlab_model::admissionregistration::{ParamKind, ParamRef};
use podlab_model::{Kind, Meta, Selector};

/// The parameter objects to evaluate the policy with; a single null if it takes none.
pub(super) fn collect(
    kind: Option<&ParamKind>,
    reference: Option<&ParamRef>,
    attrs: &Attributes<'_>,
    store: &Store<Stored>,
) -> Result<Vec<Value>, String> {
    let Some(kind) = kind else { return Ok(vec![Value::Null]) };
    let Some(reference) = reference else { return Ok(vec![Value::Null]) };

    let version = kind.api_version.as_deref().unwrap_or_default();
    let name = kind.kind.as_deref().unwrap_or_default();
    let known = Kind::from_gvk(version, name)
        .or_else(|| custom_resources::find_served_kind(version, name, store));
    let Some(kind) = known else {
        return Err(format!(
            "failed to find resource referenced by paramKind: '{version}, Kind={name}'"
        ));
    };

    // Without a namespace, parameters come from that of the request.
    let given = reference.namespace.as_deref().unwrap_or_default();
    let namespace = match (kind.is_namespaced(), given) {
        (false, "") => String::new(),
        (false, _) => {
            return Err(
                "paramRef.namespace must not be provided for a cluster-scoped `paramKind`".into()
            );
        }
        (true, "") if !attrs.request.kind.is_namespaced() => {
            return Err("cannot use namespaced paramRef in policy binding that matches \
                cluster-scoped resources"
                .into());
        }
        (true, "") => attrs.request.namespace.to_string(),
        (true, given) => given.to_owned(),
    };

    let name = reference.name.as_deref().filter(|name| !name.is_empty());
    let found: Vec<Value> = match name {
        Some(name) => {
            let entry = store.get(&storage_key::for_object(kind, &namespace, name));
            entry
                .and_then(|entry| Stored::read(entry))
                .map(|object| object.to_value())
                .into_iter()
                .collect()
        }
        None => {
            let selector = Selector::from_typed(reference.selector.as_ref())
                .map_err(|error| error.to_string())?;
            let range = storage_key::range(kind, &namespace);
            let objects = store.iter(&range).filter_map(|entry| Stored::read(entry));
            let selected = objects.filter(|object| selector.matches(object.label_map()));
            selected.map(|object| object.to_value()).collect()
        }
    };

    if found.is_empty() && reference.parameter_not_found_action.as_deref() == Some("Deny") {
        return Err("no params found for policy binding with `Deny` parameterNotFoundAction".into());
    }
    Ok(found)
}
