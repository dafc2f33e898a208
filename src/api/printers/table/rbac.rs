//! Rows of RoleBindings and ClusterRoleBindings.

use podlab_engine::SimTime;
use podlab_model::metav1::ObjectMeta;
use podlab_model::rbac::{RoleRef, Subject};

use super::{Column, age, column, name, wide};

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
    let subjects = subjects.unwrap_or(&[]);
    vec![
        name(meta),
        format!("{}/{}", role.kind, role.name),
        age(meta, now),
        subject_names(subjects, "User"),
        subject_names(subjects, "Group"),
        subject_names(subjects, "ServiceAccount"),
    ]
}

/// The subjects of one kind. Only a ServiceAccount has a namespace.
fn subject_names(subjects: &[Subject], kind: &str) -> String {
    let of_kind = subjects.iter().filter(|subject| subject.kind == kind);
    let names = of_kind.map(|subject| match &subject.namespace {
        Some(namespace) if kind == "ServiceAccount" => format!("{namespace}/{}", subject.name),
        _ => subject.name.clone(),
    });
    names.collect::<Vec<_>>().join(", ")
}
