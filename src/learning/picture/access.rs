//! Who may do what: subjects, their bindings, and the roles that these name.

use serde::Serialize;

use podlab_engine::Sort;
use podlab_model::rbac::{self, PolicyRule, RoleRef};
use podlab_model::{Kind, Meta, Object};

use crate::Picture;
use crate::forbidden::{self, Forbidden};
use crate::mark::Id;
use crate::source::{Source, is_system};

/// Beyond this number, the subjects that were not refused are only counted.
const HOLDERS_MAX: usize = 12;
const GRANTS_MAX: usize = 4;
const BINDING_KINDS: [Kind; 2] = [Kind::RoleBinding, Kind::ClusterRoleBinding];
/// The API server puts it on the roles and bindings that it creates.
const DEFAULT_LABEL: &str = "kubernetes.io/bootstrapping";
const SYSTEM_BINDINGS: [&str; 3] = ["system:", "kubeadm:", "podlab-disk"];
const SYSTEM_SUBJECTS: [&str; 3] = ["system:bootstrappers", "system:node", "system:kube-"];
const ACCOUNT_PREFIX: &str = "system:serviceaccount:";

/// It leaves out what came with the cluster.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Access {
    /// By kind and name.
    pub holders: Vec<Holder>,
    /// The number of subjects that have no row.
    pub more: usize,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Holder {
    pub subject: Subject,
    /// Whether it is the user of the current context.
    pub is_you: bool,
    pub grants: Vec<Grant>,
    pub more_grants: usize,
    /// Whether it is certain that no binding names it.
    pub is_unbound: bool,
    pub forbidden: Option<Forbidden>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Subject {
    User(String),
    Group(String),
    Account(Id),
}

#[derive(Clone, Debug, Serialize)]
pub struct Grant {
    /// It applies in its namespace, or everywhere if it has none.
    pub binding: Id,
    pub role: Id,
    pub rights: Rights,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Rights {
    /// The role does not exist.
    Missing,
    /// The user may not list the role.
    Unlisted,
    /// The ClusterRoles of these names, whose rules are too many to read.
    View,
    Edit,
    Admin,
    Everything,
    Rules(Vec<Rule>),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Rule {
    pub verbs: Vec<String>,
    /// Such as `pods`, `secrets/db` for one object, or `/healthz`.
    pub resources: Vec<String>,
}

impl Subject {
    /// A ServiceAccount has the name of a user too.
    pub(crate) fn of_user(name: &str) -> Self {
        match name.strip_prefix(ACCOUNT_PREFIX).and_then(|rest| rest.split_once(':')) {
            Some((namespace, name)) => Self::account(namespace, name),
            None => Self::User(name.to_owned()),
        }
    }

    pub(crate) fn account(namespace: &str, name: &str) -> Self {
        Self::Account(Id::new(Kind::ServiceAccount, namespace, name))
    }

    fn named_by(binding: &Object, subject: &rbac::Subject) -> Self {
        let namespace = subject.namespace.as_deref().unwrap_or(binding.namespace());
        match subject.kind.as_str() {
            "ServiceAccount" => Self::account(namespace, &subject.name),
            "Group" => Self::Group(subject.name.clone()),
            _ => Self::of_user(&subject.name),
        }
    }

    #[must_use]
    pub fn name(&self) -> &str {
        match self {
            Self::User(name) | Self::Group(name) => name,
            Self::Account(id) => &id.name,
        }
    }

    fn is_system(&self) -> bool {
        match self {
            Self::Account(id) => is_system(&id.namespace),
            _ => SYSTEM_SUBJECTS.iter().any(|prefix| self.name().starts_with(prefix)),
        }
    }

    fn order(&self) -> (u8, String) {
        match self {
            Self::User(name) => (0, name.clone()),
            Self::Group(name) => (1, name.clone()),
            Self::Account(id) => (2, id.path()),
        }
    }
}

impl Access {
    /// Unless all subjects are asked for, it has those that were refused, and their groups.
    pub(crate) fn of(source: &Source<'_>, picture: &Picture) -> Self {
        let refused = forbidden::all(source, picture);
        let shows_all = source.options.show.access;
        if refused.is_empty() && !shows_all {
            return Self::default();
        }

        let bindings = bindings(source);
        let matters = |subject: &Subject| refused.iter().any(|it| it.concerns(subject));
        let accounts = (source.list)(Kind::ServiceAccount).iter();
        let accounts = accounts.filter(|account| account.name() != "default");
        let mut subjects: Vec<Subject> = accounts.map(|it| Subject::Account(Id::of(it))).collect();
        subjects.extend(bindings.iter().map(|binding| binding.subject.clone()));
        subjects.retain(|subject| matters(subject) || shows_all && !subject.is_system());
        subjects.extend(refused.iter().map(|it| it.subject.clone()));

        subjects.stable_sort_by_key(|subject| (!matters(subject), subject.order()));
        subjects.dedup();
        let more = subjects.len().saturating_sub(HOLDERS_MAX);
        subjects.truncate(HOLDERS_MAX);
        subjects.stable_sort_by_key(Subject::order);

        let cluster = source.cluster;
        let you = cluster.identify(&cluster.kubeconfig().credentials()).ok();
        let you = you.map(|user| Subject::of_user(&user.name));
        let sees_all =
            BINDING_KINDS.into_iter().all(|it| (source.list)(it).len() == cluster.count_of(it));

        let holder = |subject: Subject| {
            let own = || bindings.iter().filter(|binding| binding.subject == subject);
            let refusal = refused.iter().find(|it| it.subject == subject);
            Holder {
                is_you: you.as_ref() == Some(&subject),
                grants: own().take(GRANTS_MAX).map(|binding| binding.grant(source)).collect(),
                more_grants: own().count().saturating_sub(GRANTS_MAX),
                is_unbound: sees_all && !subject.is_system() && own().next().is_none(),
                forbidden: refusal.map(|it| it.forbidden.clone()),
                subject,
            }
        };
        Self { holders: subjects.into_iter().map(holder).collect(), more }
    }
}

/// A binding, once for each of its subjects.
struct Binding<'a> {
    subject: Subject,
    object: &'a Object,
    role: &'a RoleRef,
}

fn bindings<'a>(source: &Source<'a>) -> Vec<Binding<'a>> {
    let mut all = Vec::new();
    for object in BINDING_KINDS.into_iter().flat_map(source.list) {
        let (role, subjects) = match object {
            Object::RoleBinding(it) => (&it.role_ref, &it.subjects),
            Object::ClusterRoleBinding(it) => (&it.role_ref, &it.subjects),
            _ => continue,
        };
        let is_built_in = SYSTEM_BINDINGS.iter().any(|prefix| object.name().starts_with(prefix));
        if !is_built_in && !is_default(object) {
            let subjects = subjects.iter().flatten().map(|it| Subject::named_by(object, it));
            all.extend(subjects.map(|subject| Binding { subject, object, role }));
        }
    }
    all
}

fn is_default(object: &Object) -> bool {
    object.meta().label(DEFAULT_LABEL).is_some()
}

impl Binding<'_> {
    fn grant(&self, source: &Source<'_>) -> Grant {
        let role = match self.role.kind.as_str() {
            "Role" => Id::new(Kind::Role, self.object.namespace(), &self.role.name),
            _ => Id::new(Kind::ClusterRole, "", &self.role.name),
        };
        Grant { binding: Id::of(self.object), rights: Rights::of(source, &role), role }
    }
}

impl Rights {
    fn of(source: &Source<'_>, role: &Id) -> Self {
        // The cluster is asked, since a role that the user may not list is not missing.
        let Some(object) = source.cluster.object(role) else { return Self::Missing };
        match (is_default(&object), object.name()) {
            (true, "view") => return Self::View,
            (true, "edit") => return Self::Edit,
            (true, "admin") => return Self::Admin,
            (true, "cluster-admin") => return Self::Everything,
            _ => {}
        }

        let rules = match source.find(role.kind, &role.namespace, &role.name) {
            Some(Object::Role(role)) => &role.rules,
            Some(Object::ClusterRole(role)) => &role.rules,
            _ => return Self::Unlisted,
        };
        // Rules with the same verbs are read as one.
        let mut merged: Vec<Rule> = Vec::new();
        for rule in rules.iter().flatten() {
            match merged.iter_mut().find(|other| other.verbs == rule.verbs) {
                Some(other) => other.resources.extend(resources(rule)),
                None => merged.push(Rule { verbs: rule.verbs.clone(), resources: resources(rule) }),
            }
        }
        Self::Rules(merged)
    }
}

fn resources(rule: &PolicyRule) -> Vec<String> {
    let names = rule.resource_names.as_deref().unwrap_or_default();
    let named = rule.resources.iter().flatten().map(|resource| match names {
        [] => resource.clone(),
        _ => format!("{resource}/{}", names.join("|")),
    });
    named.chain(rule.non_resource_urls.iter().flatten().cloned()).collect()
}
