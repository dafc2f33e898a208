//! The parameters of a policy: objects that a binding names or selects.
//!
//! Source: `apiserver/pkg/admission/plugin/policy/generic/policy_dispatcher.go`, `CollectParams`.

use podlab_etcd::Store;
use podlab_model::admissionregistration::{ParamKind, ParamRef};
use podlab_model::selector::SelectorError;
use podlab_model::{Kind, Meta, Selector};
use serde_json::Value;
use thiserror::Error;

use crate::admission::attributes::Attributes;
use crate::custom_resources;
use crate::storage_key;
use crate::stored::Stored;

/// Why a binding's `paramRef` gives no parameters.
#[derive(Debug, Error)]
pub(super) enum ParamsError {
    #[error("failed to find resource referenced by paramKind: '{api_version}, Kind={kind}'")]
    UnknownKind { api_version: String, kind: String },
    #[error("paramRef.namespace must not be provided for a cluster-scoped `paramKind`")]
    NamespaceOfClusterScoped,
    #[error(
        "cannot use namespaced paramRef in policy binding that matches cluster-scoped resources"
    )]
    NoNamespace,
    #[error(transparent)]
    Selector(#[from] SelectorError),
    #[error("no params found for policy binding with `Deny` parameterNotFoundAction")]
    NotFound,
}

/// The parameter objects to evaluate the policy with; a single null if it takes none.
pub(super) fn collect(
    kind: Option<&ParamKind>,
    reference: Option<&ParamRef>,
    attrs: &Attributes<'_>,
    store: &Store<Stored>,
) -> Result<Vec<Value>, ParamsError> {
    let Some(kind) = kind else { return Ok(vec![Value::Null]) };
    let Some(reference) = reference else { return Ok(vec![Value::Null]) };

    let version = kind.api_version.as_deref().unwrap_or_default();
    let name = kind.kind.as_deref().unwrap_or_default();
    let known = Kind::from_gvk(version, name)
        .or_else(|| custom_resources::find_served_kind(version, name, store));
    let Some(kind) = known else {
        return Err(ParamsError::UnknownKind {
            api_version: version.to_owned(),
            kind: name.to_owned(),
        });
    };

    // Without a namespace, parameters come from that of the request.
    let given = reference.namespace.as_deref().unwrap_or_default();
    let namespace = match (kind.is_namespaced(), given) {
        (false, "") => String::new(),
        (false, _) => return Err(ParamsError::NamespaceOfClusterScoped),
        (true, "") if !attrs.request.kind.is_namespaced() => return Err(ParamsError::NoNamespace),
        (true, "") => attrs.request.namespace.to_string(),
        (true, given) => given.to_owned(),
    };

    let name = reference.name.as_deref().filter(|name| !name.is_empty());
    let found: Vec<Value> = match name {
        Some(name) => {
            let entry = store.get(&storage_key::for_object(kind, &namespace, name));
            let object = entry.and_then(|entry| Stored::read(entry));
            object.iter().map(|object| object.to_value()).collect()
        }
        None => {
            let selector = Selector::from_typed(reference.selector.as_ref())?;
            let range = storage_key::range(kind, &namespace);
            let objects = store.iter(&range).filter_map(|entry| Stored::read(entry));
            let selected = objects.filter(|object| selector.matches(object.label_map()));
            selected.map(|object| object.to_value()).collect()
        }
    };

    if found.is_empty() && reference.parameter_not_found_action.as_deref() == Some("Deny") {
        return Err(ParamsError::NotFound);
    }
    Ok(found)
}
