//! The hash of a Pod template, which distinguishes the ReplicaSets of a Deployment.
//!
//! Models `pkg/controller/controller_utils.go`, `ComputeHash`.

use podlab_model::core::{PodSpec, PodTemplateSpec};
use podlab_model::go_dump;
use podlab_model::metav1::ObjectMeta;
use podlab_model::quantity::{Format, Quantity};
use podlab_model::well_known;

/// The label with the hash. Source: `apps/v1/types.go`.
pub(crate) const LABEL: &str = well_known::POD_TEMPLATE_HASH_LABEL;

/// `collisions` changes the hash after a collision of two templates.
#[must_use]
pub(crate) fn hash(template: &PodTemplateSpec, collisions: Option<i32>) -> String {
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
pub(crate) fn same_template(one: &PodTemplateSpec, two: &PodTemplateSpec) -> bool {
    let same_spec = match (&one.spec, &two.spec) {
        (Some(one), Some(two)) => one == two || same_but_for_units(one, two),
        (one, two) => one == two,
    };
    if !same_spec {
        return false;
    }

    // A missing `metadata` equals an empty one, as in Go.
    let nothing = ObjectMeta::default();
    let one = one.metadata.as_ref().unwrap_or(&nothing);
    let two = two.metadata.as_ref().unwrap_or(&nothing);
    let unlabelled = |metadata: &ObjectMeta| ObjectMeta { labels: None, ..metadata.clone() };
    own_labels(one).eq(own_labels(two)) && unlabelled(one) == unlabelled(two)
}

/// `1Gi` and `1073741824` are the same amount, so a change from one to the other is no rollout.
fn same_but_for_units(one: &PodSpec, two: &PodSpec) -> bool {
    // Most old templates have another image, which saves the copies.
    one.containers.iter().zip(&two.containers).all(|(one, two)| one.image == two.image)
        && in_decimal_units(one.clone()) == in_decimal_units(two.clone())
}

fn in_decimal_units(mut spec: PodSpec) -> PodSpec {
    let containers = spec.init_containers.iter_mut().flatten().chain(&mut spec.containers);
    let resources = containers
        .filter_map(|container| container.resources.as_mut())
        .chain(spec.resources.as_mut())
        .flat_map(|resources| resources.limits.iter_mut().chain(&mut resources.requests))
        .chain(spec.overhead.as_mut())
        .flat_map(|amounts| amounts.values_mut());
    let volumes = spec.volumes.iter_mut().flatten();
    let sizes = volumes.filter_map(|volume| volume.empty_dir.as_mut()?.size_limit.as_mut());

    for amount in resources.chain(sizes) {
        if let Ok(parsed) = Quantity::parse(&amount.0) {
            *amount = parsed.with_format(Format::DecimalSi).into();
        }
    }
    spec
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
