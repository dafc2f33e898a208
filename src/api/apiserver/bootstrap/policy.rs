//! The RBAC bootstrap policy: the default roles and bindings.
//!
//! Source:
//! `plugin/pkg/auth/authorizer/rbac/bootstrappolicy`; the data is in
//! `assets/kubernetes/bootstrap-policy.yaml`.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use serde::Deserialize;

use podlab_model::metav1::{LabelSelector, ObjectMeta};
use podlab_model::rbac::{
    AggregationRule, ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding, RoleRef,
    Subject,
};
use podlab_model::{Object, yaml};

const POLICY_YAML: &str = include_str!("../../../../assets/kubernetes/bootstrap-policy.yaml");
const GROUP: &str = "rbac.authorization.k8s.io";
const LABEL: (&str, &str) = ("kubernetes.io/bootstrapping", "rbac-defaults");
const ANNOTATION: (&str, &str) = ("rbac.authorization.kubernetes.io/autoupdate", "true");
const AGGREGATE_LABEL_PREFIX: &str = "rbac.authorization.k8s.io/aggregate-to-";
/// Source: `saRolePrefix`.
const CONTROLLER_ROLE_PREFIX: &str = "system:controller:";

/// The contents of `bootstrap-policy.yaml`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct Policy {
    cluster_roles: Vec<RoleEntry>,
    controllers: Vec<RoleEntry>,
    cluster_role_bindings: Vec<BindingEntry>,
    roles: Vec<RoleEntry>,
    role_bindings: Vec<BindingEntry>,
    driver: Vec<RoleEntry>,
    driver_bindings: Vec<BindingEntry>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct RoleEntry {
    name: String,
    #[serde(default)]
    namespace: Option<String>,
    #[serde(default)]
    aggregates: Option<String>,
    #[serde(default)]
    aggregates_to: Option<String>,
    #[serde(default)]
    rules: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct BindingEntry {
    name: String,
    #[serde(default)]
    namespace: Option<String>,
    #[serde(default)]
    role: Option<String>,
    #[serde(default)]
    subjects: Vec<Subject>,
}

/// Each role precedes its bindings.
pub(super) fn objects() -> &'static [Object] {
    static OBJECTS: OnceLock<Vec<Object>> = OnceLock::new();
    OBJECTS.get_or_init(|| parse_policy().objects())
}

fn parse_policy() -> Policy {
    let value = yaml::plain::read(POLICY_YAML).expect("the asset is YAML");
    podlab_model::from_value(value).expect("the asset holds a policy")
}

/// Parses `get update on leases named kube-scheduler in coordination.k8s.io`. Every start reads
/// hundreds of rules, which takes much longer if they are YAML mappings.
fn parse_rule(line: &str) -> PolicyRule {
    let mut rule = PolicyRule::default();
    let mut list = &mut rule.verbs;
    for word in line.split(' ') {
        match word {
            "on" => list = rule.resources.insert(Vec::new()),
            "named" => list = rule.resource_names.insert(Vec::new()),
            "in" => list = rule.api_groups.insert(Vec::new()),
            "at" => list = rule.non_resource_urls.insert(Vec::new()),
            "core" => list.push(String::new()),
            _ => list.push(word.to_owned()),
        }
    }
    rule
}

impl Policy {
    fn objects(self) -> Vec<Object> {
        let mut objects = Vec::new();
        let mut bindings = Vec::new();
        for role in self.cluster_roles {
            objects.push(role.cluster_role().into());
        }

        // Each controller has a ServiceAccount of its name, bound to its role.
        for mut role in self.controllers {
            let account = std::mem::take(&mut role.name);
            role.name = format!("{CONTROLLER_ROLE_PREFIX}{account}");
            let subject = Subject {
                kind: "ServiceAccount".into(),
                name: account,
                namespace: Some("kube-system".into()),
                ..Subject::default()
            };
            let name = role.name.clone();
            let subjects = vec![subject];
            bindings.push(BindingEntry { name, namespace: None, role: None, subjects });
            objects.push(role.cluster_role().into());
        }

        for role in self.roles {
            objects.push(role.role().into());
        }
        for binding in self.cluster_role_bindings.into_iter().chain(bindings) {
            objects.push(binding.cluster_binding().into());
        }
        for binding in self.role_bindings {
            objects.push(binding.binding().into());
        }

        for role in self.driver {
            objects.push(without_bootstrap_metadata(role.cluster_role().into()));
        }
        for binding in self.driver_bindings {
            objects.push(without_bootstrap_metadata(binding.cluster_binding().into()));
        }

        objects
    }
}

impl RoleEntry {
    fn cluster_role(self) -> ClusterRole {
        let mut metadata = metadata(&self.name, None);
        if let Some(target) = self.aggregates_to {
            let label = format!("{AGGREGATE_LABEL_PREFIX}{target}");
            metadata.labels.get_or_insert_default().insert(label, "true".into());
        }

        let aggregation_rule = self.aggregates.map(|target| {
            let labels = single_entry((&format!("{AGGREGATE_LABEL_PREFIX}{target}"), "true"));
            let selector = LabelSelector { match_labels: Some(labels), ..LabelSelector::default() };
            AggregationRule { cluster_role_selectors: Some(vec![selector]) }
        });
        ClusterRole {
            metadata,
            aggregation_rule,
            rules: Some(self.rules.iter().map(|line| parse_rule(line)).collect()),
        }
    }

    fn role(self) -> Role {
        Role {
            metadata: metadata(&self.name, self.namespace),
            rules: Some(self.rules.iter().map(|line| parse_rule(line)).collect()),
        }
    }
}

impl BindingEntry {
    fn reference(&self, kind: &str) -> RoleRef {
        let name = self.role.clone().unwrap_or_else(|| self.name.clone());
        RoleRef { api_group: Some(GROUP.into()), kind: kind.into(), name }
    }

    fn cluster_binding(self) -> ClusterRoleBinding {
        let role_ref = self.reference("ClusterRole");
        let subjects = Some(self.subjects).filter(|subjects| !subjects.is_empty());
        ClusterRoleBinding { metadata: metadata(&self.name, None), role_ref, subjects }
    }

    fn binding(self) -> RoleBinding {
        let role_ref = self.reference("Role");
        RoleBinding {
            metadata: metadata(&self.name, self.namespace),
            role_ref,
            subjects: Some(self.subjects),
        }
    }
}

/// The driver's objects are not part of upstream's policy, so they lack its label and annotation.
fn without_bootstrap_metadata(mut object: Object) -> Object {
    let metadata = object.meta_mut();
    metadata.labels = None;
    metadata.annotations = None;
    object
}

fn metadata(name: &str, namespace: Option<String>) -> ObjectMeta {
    ObjectMeta {
        name: Some(name.to_owned()),
        namespace,
        labels: Some(single_entry(LABEL)),
        annotations: Some(single_entry(ANNOTATION)),
        ..ObjectMeta::default()
    }
}

fn single_entry((key, value): (&str, &str)) -> BTreeMap<String, String> {
    let mut map = BTreeMap::new();
    map.insert(key.to_owned(), value.to_owned());
    map
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::Kind;

    #[test]
    fn the_policy_can_be_read_and_holds_what_every_cluster_has() {
        let named = |kind: Kind, name: &str| {
            objects().iter().any(|object| object.kind() == kind && object.name() == name)
        };
        for role in [
            "cluster-admin",
            "admin",
            "edit",
            "view",
            "system:node",
            "system:controller:replicaset-controller",
        ] {
            assert!(named(Kind::ClusterRole, role), "{role}");
        }
        assert!(named(Kind::ClusterRoleBinding, "system:controller:job-controller"));
        assert!(named(Kind::RoleBinding, "system::extension-apiserver-authentication-reader"));
    }
}
