//! An index of RBAC bindings by subject, with their roles resolved.

use std::sync::Arc;

use podlab_engine::{Sort, SortedMap};
use podlab_etcd::Store;
use podlab_model::rbac::{
    ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding, RoleRef, Subject,
};
use podlab_model::{Kind, Meta};

use super::rule;
use crate::admission::{lookup, lookup_all};
use crate::authentication::service_account;
use crate::authorization::{Attributes, Decision};
use crate::request::User;
use crate::status::aggregate;
use crate::stored::Stored;

/// A snapshot of all bindings. It is built anew, not updated, when a role or binding changes.
#[derive(Clone, Debug, Default)]
pub struct Index {
    /// ClusterRoleBindings first, then RoleBindings, each in key order.
    bindings: Vec<ResolvedBinding>,
    /// Positions in `bindings`.
    by_subject: SortedMap<SubjectKey, Vec<usize>>,
}

/// A ServiceAccount is indexed as the user `system:serviceaccount:NAMESPACE:NAME`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum SubjectKey {
    User(Arc<str>),
    Group(Arc<str>),
}

/// A binding with the rules of its role.
#[derive(Clone, Debug)]
struct ResolvedBinding {
    /// `None` for a ClusterRoleBinding.
    namespace: Option<Arc<str>>,
    /// `RoleBinding "name/namespace"`.
    description: String,
    role: RoleRef,
    subjects: Vec<Subject>,
    rules: Rules,
}

#[derive(Clone, Debug)]
enum Rules {
    Role(Arc<Role>),
    ClusterRole(Arc<ClusterRole>),
    /// A binding may name a role that does not exist; it then grants nothing.
    Missing,
}

impl Index {
    #[must_use]
    pub fn from_store(store: &Store<Stored>) -> Self {
        let mut index = Self::default();
        for binding in lookup_all::<ClusterRoleBinding>(store, "") {
            let text = format!("ClusterRoleBinding \"{}\"", binding.metadata.name());
            index.add(None, text, &binding.role_ref, binding.subjects.as_deref(), store);
        }

        for binding in lookup_all::<RoleBinding>(store, "") {
            let namespace = binding.metadata.namespace();
            let text = format!("RoleBinding \"{}/{namespace}\"", binding.metadata.name());
            let subjects = binding.subjects.as_deref();
            index.add(Some(namespace.into()), text, &binding.role_ref, subjects, store);
        }

        index
    }

    fn add(
        &mut self,
        namespace: Option<Arc<str>>,
        description: String,
        role: &RoleRef,
        subjects: Option<&[Subject]>,
        store: &Store<Stored>,
    ) {
        let position = self.bindings.len();
        let subjects = subjects.unwrap_or_default();
        let binding_namespace = namespace.as_deref().unwrap_or_default();
        for key in subjects.iter().filter_map(|subject| subject_key(subject, binding_namespace)) {
            let positions = self.by_subject.entry(key).or_default();
            // A binding may list a subject twice.
            if positions.last() != Some(&position) {
                positions.push(position);
            }
        }

        let rules = resolve_role(role, binding_namespace, store);
        self.bindings.push(ResolvedBinding {
            namespace,
            description,
            role: role.clone(),
            subjects: subjects.to_vec(),
            rules,
        });
    }

    /// The decision and its reason.
    #[must_use]
    pub fn decide(&self, attributes: &Attributes<'_>) -> (Decision, String) {
        match self.find(attributes) {
            Ok(position) => (Decision::Allow, self.explain(position, attributes.user)),
            // RBAC only grants. It never denies, so a later mode may still allow.
            Err(errors) if errors.is_empty() => (Decision::NoOpinion, String::new()),
            Err(errors) => (Decision::NoOpinion, format!("RBAC: {}", aggregate(&errors))),
        }
    }

    /// The position of the first binding that allows the action.
    ///
    /// # Errors
    /// If none does: one message for each bound role that does not exist.
    pub fn find(&self, attributes: &Attributes<'_>) -> Result<usize, Vec<String>> {
        let mut errors = Vec::new();
        for position in self.binding_positions(attributes.user) {
            let binding = &self.bindings[position];
            if !binding.applies_in(attributes.namespace) {
                continue;
            }

            match binding.rules() {
                Some(rules) if rules.iter().any(|one| rule::allows(one, attributes)) => {
                    return Ok(position);
                }
                Some(_) => {}
                // A missing role does not end the search: another binding may allow the action.
                None => errors.push(binding.missing_role_error()),
            }
        }
        Err(errors)
    }

    /// Everything that a user may do in a namespace, and the roles that are missing.
    #[must_use]
    pub fn rules_for(&self, user: &User, namespace: &str) -> (Vec<&PolicyRule>, Vec<String>) {
        let mut found = Vec::new();
        let mut errors = Vec::new();
        for position in self.binding_positions(user) {
            let binding = &self.bindings[position];
            if !binding.applies_in(namespace) {
                continue;
            }
            match binding.rules() {
                Some(rules) => found.extend(rules),
                None => errors.push(binding.missing_role_error()),
            }
        }
        (found, errors)
    }

    /// The bindings of a user and of the user's groups, in ascending order.
    fn binding_positions(&self, user: &User) -> Vec<usize> {
        let groups = user.groups.iter().map(|group| SubjectKey::Group(Arc::clone(group)));
        let keys = std::iter::once(SubjectKey::User(Arc::clone(&user.name))).chain(groups);
        let mut positions: Vec<usize> =
            keys.filter_map(|key| self.by_subject.get(&key)).flatten().copied().collect();
        // One binding may name both the user and one of the groups.
        positions.stable_sort();
        positions.dedup();
        positions
    }

    /// The reason for an allowed action: the binding, its role and the first subject that fits.
    fn explain(&self, position: usize, user: &User) -> String {
        let binding = &self.bindings[position];
        let binding_namespace = binding.namespace.as_deref().unwrap_or_default();
        let subject =
            binding.subjects.iter().find(|subject| match subject_key(subject, binding_namespace) {
                Some(SubjectKey::User(name)) => name == user.name,
                Some(SubjectKey::Group(name)) => user.is_in(&name),
                None => false,
            });
        let subject = subject.map(|subject| describe_subject(subject, binding_namespace));

        let RoleRef { kind, name, .. } = &binding.role;
        format!(
            "RBAC: allowed by {} of {kind} \"{name}\" to {}",
            binding.description,
            subject.unwrap_or_default()
        )
    }
}

impl ResolvedBinding {
    /// A RoleBinding counts only in its own namespace.
    fn applies_in(&self, namespace: &str) -> bool {
        self.namespace.as_deref().is_none_or(|own| own == namespace)
    }

    fn rules(&self) -> Option<&[PolicyRule]> {
        match &self.rules {
            Rules::Role(role) => Some(role.rules.as_deref().unwrap_or_default()),
            Rules::ClusterRole(role) => Some(role.rules.as_deref().unwrap_or_default()),
            Rules::Missing => None,
        }
    }

    fn missing_role_error(&self) -> String {
        let kind = if self.role.kind == "Role" { Kind::Role } else { Kind::ClusterRole };
        let singular = kind.qualified_singular();
        format!("{singular} \"{}\" not found", self.role.name)
    }
}

/// The rules of the role that a binding in `namespace` refers to; `None` if it does not exist.
#[must_use]
pub(crate) fn referenced_rules(
    role: &RoleRef,
    namespace: &str,
    store: &Store<Stored>,
) -> Option<Vec<PolicyRule>> {
    match resolve_role(role, namespace, store) {
        Rules::Role(role) => Some(role.rules.clone().unwrap_or_default()),
        Rules::ClusterRole(role) => Some(role.rules.clone().unwrap_or_default()),
        Rules::Missing => None,
    }
}

fn resolve_role(role: &RoleRef, namespace: &str, store: &Store<Stored>) -> Rules {
    if role.kind == "Role" {
        let found = lookup::<Role>(store, namespace, &role.name);
        found.map_or(Rules::Missing, Rules::Role)
    } else {
        lookup::<ClusterRole>(store, "", &role.name).map_or(Rules::Missing, Rules::ClusterRole)
    }
}

/// `None` for an unknown subject kind, or a ServiceAccount without a namespace.
fn subject_key(subject: &Subject, namespace: &str) -> Option<SubjectKey> {
    match subject.kind.as_str() {
        "User" => Some(SubjectKey::User(subject.name.as_str().into())),
        "Group" => Some(SubjectKey::Group(subject.name.as_str().into())),
        "ServiceAccount" => {
            let own = account_namespace(subject, namespace);
            let name = service_account::user_name(own, &subject.name);
            (!own.is_empty()).then(|| SubjectKey::User(name.into()))
        }
        _ => None,
    }
}

/// A ServiceAccount subject without a namespace is in that of its binding.
fn account_namespace<'a>(subject: &'a Subject, binding_namespace: &'a str) -> &'a str {
    subject.namespace.as_deref().filter(|own| !own.is_empty()).unwrap_or(binding_namespace)
}

/// `User "ann"` or `ServiceAccount "name/namespace"`.
fn describe_subject(subject: &Subject, binding_namespace: &str) -> String {
    let Subject { kind, name, .. } = subject;
    if kind == "ServiceAccount" {
        format!("{kind} \"{name}/{}\"", account_namespace(subject, binding_namespace))
    } else {
        format!("{kind} \"{name}\"")
    }
}
