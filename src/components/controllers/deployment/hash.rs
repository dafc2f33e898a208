//! The hash of a Pod template, which distinguishes the ReplicaSets of a Deployment.
//!
//! Models `pkg/controller/controller_utils.go`, `ComputeHash`.

use podlab_model::core::PodTemplateSpec;
use podlab_model::go_dump;
use podlab_model::metav1::ObjectMeta;
use podlab_model::well_known;

/// The label with the hash. Source: `apps/v1/types.go`.
pub const LABEL: &str = well_known::POD_TEMPLATE_HASH_LABEL;

/// `collisions` changes the hash after a collision of two templates.
#[must_use]
pub fn hash(template: &PodTemplateSpec, collisions: Option<i32>) -> String {
    // Serialising plain data has no way to fail: every map key is a string.
    let template = serde_json::to_value(template).expect("a template is valid JSON");
    let mut bytes = go_dump::dump("v1.PodTemplateSpec", &template).into_bytes();

    // Upstream writes four bytes into a buffer of eight, and hashes all eight.
    if let Some(count) = collisions {
        let mut tail = [0_u8; 8];
        tail[..4].copy_from_slice(&count.to_le_bytes());
        bytes.extend(tail);
    }

    go_dump::safe_encode(go_dump::fnv32a(&bytes))
}

/// Whether two templates are equal, apart from the hash label.
#[must_use]
pub fn same_template(one: &PodTemplateSpec, two: &PodTemplateSpec) -> bool {
    if one.spec != two.spec {
        return false;
    }

    // A missing `metadata` equals an empty one, as in Go.
    let nothing = ObjectMeta::default();
    let one = one.metadata.as_ref().unwrap_or(&nothing);
    let two = two.metadata.as_ref().unwrap_or(&nothing);
    own_labels(one).eq(own_labels(two))
        && one.annotations == two.annotations
        && one.finalizers == two.finalizers
        && one.owner_references == two.owner_references
        && (&one.name, &one.generate_name, &one.namespace)
            == (&two.name, &two.generate_name, &two.namespace)
}

/// The labels without the hash.
fn own_labels(metadata: &ObjectMeta) -> impl Iterator<Item = (&String, &String)> {
    metadata.labels.iter().flatten().filter(|(key, _)| *key != LABEL)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_hash_follows_the_template_and_the_collisions() {
        let template = PodTemplateSpec::default();
        assert_eq!(hash(&template, None), hash(&template, None));
        assert_ne!(hash(&template, None), hash(&template, Some(1)));
        let labels = Some([(LABEL.to_owned(), "x".to_owned())].into());
        let labelled = PodTemplateSpec {
            metadata: Some(ObjectMeta { labels, ..ObjectMeta::default() }),
            spec: None,
        };
        assert!(same_template(&template, &labelled));
    }
}
