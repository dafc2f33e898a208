//! Rows of RoleBindings and ClusterRoleBindings.

use super::{Column, age, column, name, wide};
use podlab_engine::SimTime;
use podlab_model::metav1::ObjectMeta;
use podlab_model::rbac::{RoleRef, Subject};

pub(super) const BINDING_COLUMNS: &[Column] = &[
    column("Name"),
    column("Role"),
    column("Age"),
    wide("Users"),
    wide("Groups"),
    wide("ServiceAccounts"),
];

pub(super) fn binding_cells(
    meta: &ObjectMeta,
    role: &RoleRef,
    subjects: Option<&[Subject]>,
    now: SimTime,
) -> Vec<String> {
    let of_kind = |kind: &str| {
        let subjects = subjects.unwrap_or_default().iter().filter(|subject| subject.kind == kind);
        let names = subjects.map(|subject| match &subject.namespace {
            Some(namespace) if kind == "ServiceAccount" => format!("{namespace}/{}", subject.name),
            _ => subject.name.clone(),
        });
        names.collect::<Vec<_>>().join(", ")
    };
    vec![
        name(meta),
        format!("{}/{}", role.kind, role.name),
        age(meta, now),
        of_kind("User"),
        of_kind("Group"),
        of_kind("ServiceAccount"),
    ]
}
