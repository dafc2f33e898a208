//! Lets the references between resources follow a change of name or namespace.
//!
//! Source: kustomize's `api/filters/nameref/nameref.go`, and `namereference.go` for the table.

use serde_json::Value;

use podlab_engine::SortedMap;

use super::fields::{FieldSpec, scalar_text};
use super::id::Id;
use super::{Affixes, Resource, text};

const WITH_CONFIG: &str =
    "Pod.v1 PodTemplate Deployment ReplicaSet DaemonSet StatefulSet Job CronJob";
const WITH_PODS: &str = "Pod StatefulSet Deployment ReplicationController CronJob Job DaemonSet";
const ROLE_BINDING: &str = "RoleBinding..rbac.authorization.k8s.io";
const BINDINGS: &str =
    "RoleBinding..rbac.authorization.k8s.io ClusterRoleBinding..rbac.authorization.k8s.io";

/// The kinds that are referred to, the kinds that refer to them, and the paths at which they do, as
/// [`FieldSpec::table`] reads them.
///
/// Kustomize's row for IngressClass has a group that no object has, so it is left out.
#[rustfmt::skip]
const REFERENCES: &[(&str, &str, &str)] = &[
    ("Deployment ReplicationController ReplicaSet StatefulSet", "HorizontalPodAutoscaler",
        "spec/scaleTargetRef/name"),

    ("ConfigMap.v1", WITH_CONFIG,
        "@/volumes/configMap/name @/volumes/projected/sources/configMap/name \
         @/containers/env/valueFrom/configMapKeyRef/name @/containers/envFrom/configMapRef/name \
         @/initContainers/env/valueFrom/configMapKeyRef/name \
         @/initContainers/envFrom/configMapRef/name"),
    ("ConfigMap.v1", "Node", "spec/configSource/configMap"),
    ("ConfigMap.v1", "Ingress",
        "metadata/annotations/nginx.ingress.kubernetes.io\\/fastcgi-params-configmap"),
    ("ConfigMap.v1 Secret.v1", "Role ClusterRole", "rules/resourceNames"),

    ("Secret.v1", WITH_CONFIG,
        "@/volumes/secret/secretName @/volumes/projected/sources/secret/name \
         @/containers/env/valueFrom/secretKeyRef/name @/containers/envFrom/secretRef/name \
         @/initContainers/env/valueFrom/secretKeyRef/name @/initContainers/envFrom/secretRef/name \
         @/imagePullSecrets/name"),
    ("Secret.v1", "Ingress",
        "spec/tls/secretName metadata/annotations/ingress.kubernetes.io\\/auth-secret \
         metadata/annotations/nginx.ingress.kubernetes.io\\/auth-secret \
         metadata/annotations/nginx.ingress.kubernetes.io\\/auth-tls-secret"),
    ("Secret.v1", "ServiceAccount", "imagePullSecrets/name"),
    ("Secret.v1", "StorageClass",
        "parameters/secretName parameters/adminSecretName parameters/userSecretName \
         parameters/secretRef"),
    ("Secret.v1", "Service.v1.serving.knative.dev", "@/containers/env/valueFrom/secretKeyRef/name"),
    ("Secret.v1", "PersistentVolume", "spec/azureFile/secretName"),

    ("Service.v1", "StatefulSet..apps", "spec/serviceName"),
    ("Service.v1", "Ingress",
        "spec/rules/http/paths/backend/serviceName spec/backend/serviceName \
         spec/rules/http/paths/backend/service/name spec/defaultBackend/service/name"),
    ("Service.v1", "APIService..apiregistration.k8s.io", "spec/service/name"),
    ("Service.v1",
        "ValidatingWebhookConfiguration..admissionregistration.k8s.io \
         MutatingWebhookConfiguration..admissionregistration.k8s.io",
        "webhooks/clientConfig/service"),

    ("Role..rbac.authorization.k8s.io", ROLE_BINDING, "roleRef/name"),
    ("ClusterRole..rbac.authorization.k8s.io", BINDINGS, "roleRef/name"),
    ("ServiceAccount.v1", BINDINGS, "subjects"),
    ("ServiceAccount.v1", WITH_PODS, "@/serviceAccountName"),

    ("PersistentVolumeClaim.v1", WITH_PODS, "@/volumes/persistentVolumeClaim/claimName"),
    ("PersistentVolume.v1", "PersistentVolumeClaim", "spec/volumeName"),
    ("PersistentVolume.v1", "ClusterRole", "rules/resourceNames"),
    ("StorageClass.v1.storage.k8s.io", "PersistentVolume PersistentVolumeClaim",
        "spec/storageClassName"),
    ("StorageClass.v1.storage.k8s.io", "StatefulSet",
        "spec/volumeClaimTemplates/spec/storageClassName"),

    ("PriorityClass.v1.scheduling.k8s.io", WITH_PODS, "@/priorityClassName"),
    ("ValidatingAdmissionPolicy..admissionregistration.k8s.io",
        "ValidatingAdmissionPolicyBinding..admissionregistration.k8s.io", "spec/policyName"),
];

/// A resource as references see it, on either end.
struct Party {
    id: Id,
    former: Vec<Id>,
    affixes: Affixes,
    /// The namespaces of a RoleBinding's ServiceAccounts.
    subject_namespaces: Vec<String>,
    /// The group and the kind of a binding's role, if it names both.
    role: Option<FieldSpec>,
}

impl Party {
    fn of(resource: &Resource) -> Result<Self, String> {
        let id = resource.id();
        let subjects = resource.value["subjects"].as_array().filter(|_| id.kind == "RoleBinding");
        let accounts = subjects.into_iter().flatten().filter(|it| it["kind"] == "ServiceAccount");
        let subject_namespaces: Option<Vec<String>> = accounts
            .filter_map(|subject| subject.get("namespace"))
            .map(|namespace| namespace.as_str().map(str::to_owned))
            .collect();
        let subject_namespaces = subject_namespaces
            .ok_or_else(|| format!("Invalid Input: namespace is blank for resource \"{id}\""))?;

        let role = &resource.value["roleRef"];
        Ok(Self {
            id,
            former: resource.former.clone(),
            affixes: resource.affixes.clone(),
            subject_namespaces,
            role: role["apiGroup"].as_str().zip(role["kind"].as_str()).map(|(group, kind)| {
                FieldSpec { group: group.to_owned(), kind: kind.to_owned(), ..FieldSpec::default() }
            }),
        })
    }

    fn can_refer_to(&self, other: &Self) -> bool {
        !self.id.is_namespaced()
            || !other.id.is_namespaced()
            || self.id.effective_namespace() == other.id.effective_namespace()
            || other.id.kind == "ServiceAccount"
                && self.subject_namespaces.contains(&other.id.namespace)
    }

    fn first_namespace(&self) -> &str {
        self.former.first().unwrap_or(&self.id).effective_namespace()
    }
}

/// The search for what one resource's references to one kind mean.
struct Search<'p> {
    parties: &'p [Party],
    by_former_name: &'p SortedMap<String, Vec<&'p Party>>,
    referrer: &'p Party,
    kind: &'p FieldSpec,
}

impl Search<'_> {
    /// A reference is a name, a mapping with a name and perhaps a namespace, or a list of those.
    fn update(&self, field: &mut Value) -> Result<(), String> {
        match field {
            Value::Array(items) => return items.iter_mut().try_for_each(|item| self.update(item)),
            Value::String(name) => {
                if let Some(found) = self.find(name, None, |id| [id.name.as_str(), ""])? {
                    name.clone_from(&found.name);
                }
            }
            Value::Object(_) => {
                let name = field.get("name").ok_or("path config error; no 'name' field in node")?;
                let namespace = field.get("namespace").map(scalar_text);
                if let Some(found) = self.find(text(name), namespace.as_deref(), |id| {
                    [id.name.as_str(), id.namespace.as_str()]
                })? {
                    field["name"] = found.name.as_str().into();
                    if !found.namespace.is_empty() {
                        field["namespace"] = found.namespace.as_str().into();
                    }
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Several resources may fit if they agree in what is `written` into the reference.
    fn find(
        &self,
        name: &str,
        namespace: Option<&str>,
        written: fn(&Id) -> [&str; 2],
    ) -> Result<Option<&Id>, String> {
        let Some(named) = self.by_former_name.get(name) else { return Ok(None) };
        let referrer = self.referrer;
        let mut found: Vec<&Party> = named.clone();
        found.retain(|it| it.former.iter().any(|id| self.kind.selects(id)));
        found.retain(|it| referrer.can_refer_to(it));

        // A Role and a ClusterRole may share a name.
        if let ("Role" | "ClusterRole", Some(role)) = (self.kind.kind.as_str(), &referrer.role) {
            found.retain(|it| it.former.iter().any(|id| role.selects(id)));
        }

        // A namespace means the one in which a resource began, or else the one where it is now.
        if let Some(namespace) = namespace {
            let began_there = |it: &Party| it.first_namespace() == namespace;
            if self.parties.iter().any(|it| began_there(it) && referrer.can_refer_to(it)) {
                found.retain(|it| began_there(it));
            } else {
                found.retain(|it| it.id.effective_namespace() == namespace);
            }
        }

        // Of the copies of a shared base, the one that went through the same overlays is meant.
        for may_be_empty in [true, false] {
            if found.len() > 1 {
                found.retain(|it| end_alike(&it.affixes, &referrer.affixes, may_be_empty));
            }
        }

        if found.windows(2).any(|pair| written(&pair[0].id) != written(&pair[1].id)) {
            let ids: Vec<String> = found.iter().map(|it| it.id.to_string()).collect();
            return Err(format!("found multiple possible referrals: {}", ids.join(", ")));
        }
        Ok(found.first().copied().map(|it| &it.id))
    }
}

fn end_alike(one: &Affixes, other: &Affixes, may_be_empty: bool) -> bool {
    [(&one.prefixes, &other.prefixes), (&one.suffixes, &other.suffixes)].into_iter().all(
        |(one, other)| {
            if one.is_empty() == other.is_empty() {
                one.ends_with(other) || other.ends_with(one)
            } else {
                may_be_empty
            }
        },
    )
}

pub(super) fn follow_renames(resources: &mut [Resource]) -> Result<(), String> {
    let parties: Vec<Party> = resources.iter().map(Party::of).collect::<Result<_, _>>()?;
    let mut by_former_name = SortedMap::<String, Vec<&Party>>::new();
    for party in &parties {
        for id in &party.former {
            let named = by_former_name.entry(id.name.clone()).or_default();
            if !named.last().is_some_and(|last| std::ptr::eq(*last, party)) {
                named.push(party);
            }
        }
    }

    for (kinds, referrers, paths) in REFERENCES {
        let specs = FieldSpec::table(referrers, paths);
        for kind in &FieldSpec::table(kinds, "") {
            for (resource, referrer) in resources.iter_mut().zip(&parties) {
                let search =
                    Search { parties: &parties, by_former_name: &by_former_name, referrer, kind };
                for spec in &specs {
                    spec.visit(resource, &mut |field| search.update(field))?;
                }
            }
        }
    }
    Ok(())
}
