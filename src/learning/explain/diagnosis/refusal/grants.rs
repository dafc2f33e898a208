//! The bindings of RBAC, and the one that nearly grants a right.

use podlab_apiserver::User;
use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::authorization::rbac::rule::{allows, or_empty};
use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;
use podlab_model::rbac::{PolicyRule, Role, RoleRef, Subject as Grantee};
use podlab_model::suggest::closest;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use serde_json::json;

use super::namespace_option;
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy, Subject, lookup};

findings! {
    enum Finding {
        "grant-role-missing" => RoleMissing { binding: ObjectKey, role: ObjectKey },
        "grant-role-of-other-kind" => RoleOfOtherKind { role: ObjectKey },
        "grant-other-namespace" => OtherNamespace { binding: ObjectKey, namespace: String },
        "grant-other-subject" => OtherSubject { binding: ObjectKey, named: String, caller: String },
        "grant-other-verb" => OtherVerb { role: ObjectKey, verbs: Vec<String>, resource: String, verb: String },
        "grant-other-group" => OtherGroup { role: ObjectKey, groups: Vec<String>, resource: String, group: String },
        "grant-other-resource" => OtherResource { role: ObjectKey, named: String, resource: String },
        "grant-other-name" => OtherName { role: ObjectKey, names: Vec<String>, resource: String },
        "grant-binding-deleted" => BindingDeleted { binding: ObjectKey, account: String },
        "grant-unused-account" => UnusedAccount { binding: ObjectKey, account: ObjectKey },
        "grant-unbound" => Unbound { role: ObjectKey },
        "grant-no-rule" => NoRule { role: ObjectKey, resource: String, verb: String },
        "grant-run-as" => RunAs { account: ObjectKey },
        "grant-bind" => Bind { role: ObjectKey },
        "grant-bind-again" => BindAgain {},
        "grant-bind-role" => BindRole { role: ObjectKey },
        "grant-name-subject" => NameSubject { caller: String },
        "grant-add-rule" => AddRule { role: ObjectKey },
    }
}

/// A RoleBinding or a ClusterRoleBinding.
pub(in crate::diagnosis) struct Binding {
    pub(in crate::diagnosis) key: ObjectKey,
    pub(in crate::diagnosis) role: ObjectKey,
    pub(in crate::diagnosis) grantees: Vec<Grantee>,
    /// `None` if the role does not exist.
    rules: Option<Vec<PolicyRule>>,
    /// Whether the API server has created it.
    is_default: bool,
}

impl Binding {
    pub(in crate::diagnosis) fn of(cluster: &Cluster, object: &Object) -> Option<Self> {
        let (RoleRef { kind, name, .. }, grantees) = match object {
            Object::RoleBinding(binding) => (&binding.role_ref, &binding.subjects),
            Object::ClusterRoleBinding(binding) => (&binding.role_ref, &binding.subjects),
            _ => return None,
        };
        let role = match kind.as_str() {
            "Role" => ObjectKey::new(Kind::Role, object.namespace(), name.as_str()),
            _ => ObjectKey::new(Kind::ClusterRole, "", name.as_str()),
        };

        let rules = match cluster.object(&role) {
            Some(Object::Role(role)) => Some(role.rules.clone().unwrap_or_default()),
            Some(Object::ClusterRole(role)) => Some(role.rules.clone().unwrap_or_default()),
            _ => None,
        };
        let grantees = grantees.clone().unwrap_or_default();
        let is_default = object.meta().label("kubernetes.io/bootstrapping").is_some();
        Some(Self { key: object.key(), role, grantees, rules, is_default })
    }

    /// Those of Kubernetes itself are not what somebody got wrong.
    pub(in crate::diagnosis) fn is_built_in(&self) -> bool {
        // The driver of podlab's own disks has bindings without the label, and no ServiceAccount.
        self.is_default || ["system:", "podlab-disk"].iter().any(|it| self.key.name.starts_with(it))
    }

    fn applies_in(&self, namespace: &str) -> bool {
        self.key.namespace.is_empty() || *self.key.namespace == *namespace
    }

    fn allows(&self, action: &Attributes<'_>) -> bool {
        self.rules.iter().flatten().any(|rule| allows(rule, action))
    }

    /// A ServiceAccount without a namespace is in that of the binding.
    pub(in crate::diagnosis) fn account(&self, grantee: &Grantee) -> Option<ObjectKey> {
        let namespace = grantee.namespace.as_deref().unwrap_or(&self.key.namespace);
        let key = ObjectKey::new(Kind::ServiceAccount, namespace, grantee.name.as_str());
        (grantee.kind == "ServiceAccount").then_some(key)
    }

    fn names(&self, user: &User) -> bool {
        self.grantees.iter().any(|grantee| match self.account(grantee) {
            Some(key) => account_of(&user.name) == Some((&*key.namespace, &*key.name)),
            None if grantee.kind == "Group" => user.is_in(&grantee.name),
            None => grantee.name == *user.name,
        })
    }

    /// Adds the finding that its role does not exist; `None` if it does.
    pub(in crate::diagnosis) fn missing_role(
        &self,
        cluster: &Cluster,
        symptom: Option<&Verdict>,
    ) -> Option<Verdict> {
        if self.rules.is_some() {
            return None;
        }

        let finding = Finding::RoleMissing { binding: self.key.clone(), role: self.role.clone() };
        let verdict = match symptom {
            Some(symptom) => symptom.clone().then(self.key.clone(), finding),
            None => Verdict::unwell(finding),
        };
        if let Some(deletion) = Culprit::deletion(cluster, &self.role) {
            return Some(verdict.rooted_in(deletion));
        }
        Some(self.with_meant_role(cluster, verdict))
    }

    fn with_meant_role(&self, cluster: &Cluster, verdict: Verdict) -> Verdict {
        let other = match self.role.kind {
            Kind::Role => ObjectKey::new(Kind::ClusterRole, "", self.role.name.clone()),
            _ => ObjectKey::new(Kind::Role, self.key.namespace.clone(), self.role.name.clone()),
        };
        if cluster.object(&other).is_some() {
            let field = Field::new(&self.key, "/roleRef/kind");
            let advice = Finding::BindRole { role: other.clone() };
            let remedy = Remedy::set(advice, cluster, &field, json!(other.kind.name()));
            return verdict
                .note(Finding::RoleOfOtherKind { role: other })
                .at_field(field)
                .remedy(remedy);
        }

        let field = Field::new(&self.key, "/roleRef/name");
        let verdict = verdict.note_if(near_note(cluster, &self.role)).at_field(field.clone());
        match lookup::near_miss(cluster, &self.role) {
            Some(role) if role.namespace == self.role.namespace => {
                let name = json!(*role.name);
                verdict.remedy(Remedy::set(Finding::BindRole { role }, cluster, &field, name))
            }
            _ => verdict,
        }
    }
}

/// The namespace and the name, if the user is a ServiceAccount.
pub(super) fn account_of(user: &str) -> Option<(&str, &str)> {
    user.strip_prefix("system:serviceaccount:")?.split_once(':')
}

/// Finds a binding that would allow the action if one thing about it were different.
pub(super) fn near_miss(
    cluster: &Cluster,
    action: &Attributes<'_>,
    symptom: &Verdict,
    sender: &Subject,
) -> Option<Verdict> {
    let objects = [Kind::RoleBinding, Kind::ClusterRoleBinding].map(|kind| cluster.objects(kind));
    let bindings = objects.iter().flatten().filter_map(|object| Binding::of(cluster, object));
    let (own, others): (Vec<_>, Vec<_>) = bindings.partition(|it| it.names(action.user));
    let (here, elsewhere): (Vec<_>, Vec<_>) =
        own.into_iter().partition(|binding| binding.applies_in(action.namespace));

    let missing_role = here.iter().find_map(|binding| binding.missing_role(cluster, Some(symptom)));
    missing_role
        .or_else(|| lost_controller_binding(cluster, action, symptom))
        .or_else(|| others.iter().find_map(|it| other_subject(cluster, it, action, symptom)))
        .or_else(|| here.iter().find_map(|it| other_rule(cluster, it, action, symptom)))
        .or_else(|| elsewhere.iter().find_map(|it| other_namespace(cluster, it, action, symptom)))
        .or_else(|| {
            others.iter().find_map(|it| unused_account(cluster, it, action, symptom, sender))
        })
        .or_else(|| unbound_role(cluster, [&here, &elsewhere, &others], action, symptom))
        .or_else(|| lacking_rule(cluster, &here, action, symptom))
}

/// For a Pod that runs as `default`, while the right belongs to an account that no Pod has.
fn unused_account(
    cluster: &Cluster,
    binding: &Binding,
    action: &Attributes<'_>,
    symptom: &Verdict,
    sender: &Subject,
) -> Option<Verdict> {
    let pod = sender.key().filter(|key| key.kind == Kind::Pod)?;
    let (namespace, "default") = account_of(&action.user.name)? else { return None };
    if binding.is_built_in() || !binding.applies_in(action.namespace) || !binding.allows(action) {
        return None;
    }

    let pods = lookup::in_namespace::<Pod>(cluster, namespace);
    let is_used =
        |name: &str| pods.iter().any(|it| it.spec.service_account_name.as_deref() == Some(name));
    let mut accounts = binding.grantees.iter().filter_map(|grantee| binding.account(grantee));
    let account = accounts.find(|it| *it.namespace == *namespace && !is_used(&it.name))?;

    // Only the Pod has the default of this field, so a neighbour leads to the template.
    let neighbour = Field::new(pod, "/spec/dnsPolicy").source(cluster);
    let field =
        Field::new(&neighbour.object, neighbour.pointer.replace("dnsPolicy", "serviceAccountName"));
    let remedy = Remedy::set(
        Finding::RunAs { account: account.clone() },
        cluster,
        &field,
        json!(*account.name),
    );
    let finding = Finding::UnusedAccount { binding: binding.key.clone(), account };
    Some(symptom.clone().then(binding.key.clone(), finding).at_field(field).remedy(remedy))
}

/// A Role that has the right, and that no binding gives to anybody.
fn unbound_role(
    cluster: &Cluster,
    bindings: [&Vec<Binding>; 3],
    action: &Attributes<'_>,
    symptom: &Verdict,
) -> Option<Verdict> {
    let roles = lookup::in_namespace::<Role>(cluster, action.namespace).into_iter();
    let allowing =
        roles.filter(|role| role.rules.iter().flatten().any(|rule| allows(rule, action)));
    let role = allowing
        .map(|role| Object::from(role).key())
        .find(|key| bindings.into_iter().flatten().all(|it| it.role != *key))?;

    let caller = match account_of(&action.user.name) {
        Some((namespace, name)) => format!("--serviceaccount={namespace}:{name}"),
        None => format!("--user={}", quoted(&action.user.name)),
    };
    let name = quoted(&role.name);
    let command = format!(
        "kubectl create rolebinding {name} --role={name} {caller}{}",
        namespace_option(&role.namespace)
    );
    let remedy = Remedy::commands(Finding::Bind { role: role.clone() }, command);
    Some(symptom.clone().then(role.clone(), Finding::Unbound { role }).remedy(remedy))
}

/// The caller has roles, and none of them has a rule that comes near.
fn lacking_rule(
    cluster: &Cluster,
    own: &[Binding],
    action: &Attributes<'_>,
    symptom: &Verdict,
) -> Option<Verdict> {
    let is_written = |role: &Object| role.meta().label("kubernetes.io/bootstrapping").is_none();
    let written = own.iter().filter(|it| {
        !it.is_built_in() && cluster.object(&it.role).as_ref().is_some_and(is_written)
    });
    let has_group =
        |rule: &PolicyRule| or_empty(&rule.api_groups).iter().any(|it| it == action.group);
    let role = &written.max_by_key(|it| it.rules.iter().flatten().all(has_group))?.role;

    let finding = Finding::NoRule {
        role: role.clone(),
        resource: resource_in_rule(action),
        verb: action.verb.to_owned(),
    };
    let verdict = symptom.clone().then(role.clone(), finding).at_field(Field::new(role, "/rules"));
    Some(with_rule(cluster, verdict, role, action))
}

/// Each controller has an account, and a role and a binding that are named after it.
fn lost_controller_binding(
    cluster: &Cluster,
    action: &Attributes<'_>,
    symptom: &Verdict,
) -> Option<Verdict> {
    let ("kube-system", account) = account_of(&action.user.name)? else { return None };
    let name = format!("system:controller:{account}");
    let binding = ObjectKey::new(Kind::ClusterRoleBinding, "", name.as_str());
    let deletion =
        Culprit::deletion(cluster, &binding).filter(|_| cluster.object(&binding).is_none())?;

    let command = format!(
        "kubectl create clusterrolebinding {name} --clusterrole={name} \
         --serviceaccount=kube-system:{account}"
    );
    let remedy = Remedy::commands(Finding::BindAgain {}, command);
    let finding = Finding::BindingDeleted { binding: binding.clone(), account: account.to_owned() };
    Some(symptom.clone().then(binding, finding).rooted_in(deletion).remedy(remedy))
}

fn other_namespace(
    cluster: &Cluster,
    binding: &Binding,
    action: &Attributes<'_>,
    symptom: &Verdict,
) -> Option<Verdict> {
    let key = &binding.key;
    let finding =
        Finding::OtherNamespace { binding: key.clone(), namespace: key.namespace.to_string() };
    let field = Field::new(key, "/metadata/namespace");
    // It may name a Role that exists only where it was meant to be.
    let role = lookup::read::<Role>(cluster, action.namespace, &binding.role.name)
        .filter(|_| binding.rules.is_none());
    let would_allow =
        role.is_some_and(|role| role.rules.iter().flatten().any(|rule| allows(rule, action)));
    (binding.allows(action) || would_allow)
        .then(|| symptom.clone().then(key.clone(), finding).at_field(field))
}

/// The right is granted to a name that is misspelt, of another kind, or in another namespace.
fn other_subject(
    cluster: &Cluster,
    binding: &Binding,
    action: &Attributes<'_>,
    symptom: &Verdict,
) -> Option<Verdict> {
    if binding.is_built_in() || !binding.applies_in(action.namespace) || !binding.allows(action) {
        return None;
    }

    let user = action.user;
    let account = account_of(&user.name);
    let short_name = account.map_or(&*user.name, |(_, name)| name);
    let (index, grantee) = binding.grantees.iter().enumerate().find(|(_, grantee)| {
        // An account that exists under a similar name is somebody else.
        let exists = binding.account(grantee).is_some_and(|key| cluster.object(&key).is_some());
        let is_alike = lookup::is_misspelt(&grantee.name, short_name);
        grantee.name == short_name || (is_alike && !exists)
    })?;

    let named = match binding.account(grantee) {
        Some(key) => format!("ServiceAccount {}", key.namespaced_name()),
        None => format!("{} {}", grantee.kind, grantee.name),
    };
    let (caller, value) = match account {
        Some((namespace, name)) => (
            format!("ServiceAccount {namespace}/{name}"),
            json!({"kind": "ServiceAccount", "name": name, "namespace": namespace}),
        ),
        None => (format!("User {short_name}"), json!({"kind": "User", "name": short_name})),
    };

    let field = Field::new(&binding.key, format!("/subjects/{index}"));
    let advice = Finding::NameSubject { caller: caller.clone() };
    let remedy = Remedy::set(advice, cluster, &field, value);
    let finding = Finding::OtherSubject { binding: binding.key.clone(), named, caller };
    Some(symptom.clone().then(binding.key.clone(), finding).at_field(field).remedy(remedy))
}

/// The caller's role has a rule that fails in one respect only.
fn other_rule(
    cluster: &Cluster,
    binding: &Binding,
    action: &Attributes<'_>,
    symptom: &Verdict,
) -> Option<Verdict> {
    let role = &binding.role;
    let mut rules = binding.rules.iter().flatten().enumerate().filter(|_| !binding.is_built_in());
    let (index, (part, finding)) =
        rules.find_map(|(index, rule)| Some((index, difference(role, rule, action)?)))?;
    let field = Field::new(role, format!("/rules/{index}/{part}"));
    let verdict = symptom.clone().then(role.clone(), finding).at_field(field);
    Some(with_rule(cluster, verdict, role, action))
}

/// Offers a rule with just the one right.
fn with_rule(
    cluster: &Cluster,
    verdict: Verdict,
    role: &ObjectKey,
    action: &Attributes<'_>,
) -> Verdict {
    // Others are bound to a ClusterRole too, and Kubernetes resets its own.
    if role.kind == Kind::ClusterRole {
        return verdict;
    }
    let rule = json!({
        "apiGroups": [action.group], "resources": [resource_in_rule(action)], "verbs": [action.verb],
    });
    let advice = Finding::AddRule { role: role.clone() };
    verdict.remedy(Remedy::set(advice, cluster, &Field::new(role, "/rules/-"), rule))
}

/// `pods/log`
fn resource_in_rule(action: &Attributes<'_>) -> String {
    match action.subresource {
        "" => action.resource.to_owned(),
        part => format!("{}/{part}", action.resource),
    }
}

/// The one field of a rule that keeps it from allowing the action.
fn difference(
    role: &ObjectKey,
    rule: &PolicyRule,
    action: &Attributes<'_>,
) -> Option<(&'static str, Finding)> {
    let role = role.clone();
    let resource = resource_in_rule(action);
    let anything = Some(vec!["*".to_owned()]);

    if allows(&PolicyRule { verbs: vec!["*".to_owned()], ..rule.clone() }, action) {
        let verb = action.verb.to_owned();
        let verbs = rule.verbs.clone();
        return Some(("verbs", Finding::OtherVerb { role, verbs, resource, verb }));
    }
    if allows(&PolicyRule { resource_names: None, ..rule.clone() }, action) {
        let names = or_empty(&rule.resource_names).to_vec();
        return Some(("resourceNames", Finding::OtherName { role, names, resource }));
    }

    let resources = or_empty(&rule.resources);
    if resources.contains(&resource)
        && allows(&PolicyRule { api_groups: anything.clone(), ..rule.clone() }, action)
    {
        let groups = or_empty(&rule.api_groups).iter().map(|it| format!("\"{it}\"")).collect();
        let group = action.group.to_owned();
        return Some(("apiGroups", Finding::OtherGroup { role, groups, resource, group }));
    }

    // The object without its subresource, or a name such as `pod` for `pods`.
    let parent = resources.iter().map(String::as_str).find(|name| *name == action.resource);
    let named = parent.or_else(|| closest(&resource, resources.iter().map(String::as_str)))?;
    let finding = Finding::OtherResource { role, named: named.to_owned(), resource };
    let is_only_difference = allows(&PolicyRule { resources: anything, ..rule.clone() }, action);
    (is_only_difference || parent.is_some_and(|_| !action.subresource.is_empty()))
        .then_some(("resources", finding))
}
