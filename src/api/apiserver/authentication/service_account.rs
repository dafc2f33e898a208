//! The user names and groups of ServiceAccounts.
//!
//! Source: `apiserver/pkg/authentication/serviceaccount/util.go`.

use std::sync::Arc;

use podlab_model::names;

use crate::request::User;

const PREFIX: &str = "system:serviceaccount:";

/// `system:serviceaccount:NAMESPACE:NAME`.
#[must_use]
pub(crate) fn user_name(namespace: &str, name: &str) -> String {
    format!("{PREFIX}{namespace}:{name}")
}

/// The groups of the accounts of a namespace.
#[must_use]
pub(crate) fn groups_of(namespace: &str) -> Vec<Arc<str>> {
    vec!["system:serviceaccounts".into(), format!("system:serviceaccounts:{namespace}").into()]
}

/// The namespace and name of a ServiceAccount user; `None` for other users.
#[must_use]
pub(crate) fn split_user_name(user: &str) -> Option<(&str, &str)> {
    let (namespace, name) = user.strip_prefix(PREFIX)?.split_once(':')?;
    let is_valid =
        names::dns1123_label(namespace).is_empty() && names::dns1123_subdomain(name).is_empty();
    is_valid.then_some((namespace, name))
}

/// The user that a ServiceAccount authenticates as, without a UID.
#[must_use]
pub(crate) fn user(namespace: &str, name: &str) -> User {
    let mut groups = groups_of(namespace);
    groups.push(User::AUTHENTICATED.into());
    User { name: user_name(namespace, name).into(), groups, ..User::default() }
}
