//! Lets the references between resources follow a change of name or namespace.

use serde_json::Value;

use podlab_engine::SortedMap;

use super::{Resource, text, walk};

/// The mapping, its field with the name, and the kind that is meant; without one, the mapping has a
/// `kind`.
const REFERENCES: &[(&str, &str, &str)] = &[
    ("configMap", "name", "ConfigMap"),
    ("configMapRef", "name", "ConfigMap"),
    ("configMapKeyRef", "name", "ConfigMap"),
    ("secret", "name", "Secret"),
    ("secret", "secretName", "Secret"),
    ("secretRef", "name", "Secret"),
    ("secretKeyRef", "name", "Secret"),
    ("imagePullSecrets", "name", "Secret"),
    ("tls", "secretName", "Secret"),
    ("service", "name", "Service"),
    ("spec", "serviceName", "Service"),
    ("spec", "serviceAccountName", "ServiceAccount"),
    ("spec", "priorityClassName", "PriorityClass"),
    ("spec", "storageClassName", "StorageClass"),
    ("spec", "volumeName", "PersistentVolume"),
    ("spec", "policyName", "ValidatingAdmissionPolicy"),
    ("persistentVolumeClaim", "claimName", "PersistentVolumeClaim"),
    ("scaleTargetRef", "name", ""),
    ("roleRef", "name", ""),
    ("subjects", "name", ""),
];

struct Referent {
    name: String,
    namespace: Option<Value>,
    /// Every namespace that it has had; empty if it is cluster-scoped.
    namespaces: Vec<String>,
}

pub(super) fn follow_renames(resources: &mut [Resource]) {
    let mut by_name = SortedMap::<_, Vec<Referent>>::new();
    for resource in resources.iter() {
        for name in resource.names() {
            by_name.entry((resource.kind().to_owned(), name.to_owned())).or_default().push(
                Referent {
                    name: resource.name().to_owned(),
                    namespace: resource.value["metadata"].get("namespace").cloned(),
                    namespaces: resource
                        .namespaces()
                        .filter(|_| resource.is_namespaced())
                        .map(str::to_owned)
                        .collect(),
                },
            );
        }
    }

    // Kustomize does not know the fields of custom resources.
    for resource in
        resources.iter_mut().filter(|resource| crate::output::kind_of(&resource.value).is_some())
    {
        let own_namespace = resource.namespace().to_owned();
        walk(&mut resource.value, "", &mut |parent, mapping| {
            for (_, field, kind) in REFERENCES.iter().filter(|(known, ..)| *known == parent) {
                let kind = if kind.is_empty() { text(&mapping["kind"]) } else { kind };
                let namespace = mapping["namespace"].as_str().unwrap_or(&own_namespace);
                let mut candidates = by_name
                    .get(&(kind.to_owned(), text(&mapping[*field]).to_owned()))
                    .into_iter()
                    .flatten();
                let Some(found) = candidates.find(|it| {
                    it.namespaces.is_empty() || it.namespaces.iter().any(|own| own == namespace)
                }) else {
                    continue;
                };

                mapping[*field] = found.name.as_str().into();
                if let Some(namespace) = &found.namespace
                    && (parent == "subjects" || mapping.get("namespace").is_some())
                {
                    mapping["namespace"] = namespace.clone();
                }
            }
        });
    }
}
