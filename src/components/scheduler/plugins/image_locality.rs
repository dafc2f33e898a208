//! # ImageLocality
//! Prefers nodes that already have the Pod's images. Large images count more, and so do images that
//! many nodes have, so that not all Pods run on the node of the first one.
//!
//! Models `pkg/scheduler/framework/plugins/imagelocality/image_locality.go`.

use std::sync::Arc;

use crate::counts::BulkContext;
use crate::framework::{Bulk, CycleState, Plugin, Score};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;
use crate::snapshot::images::Image;

/// Smaller images do not count. Source: `image_locality.go`, `minThreshold`.
const MIN: i64 = 23 * MEBIBYTE;
/// Larger images do not count more. Source: `image_locality.go`, `maxContainerThreshold`.
const MAX_PER_CONTAINER: i64 = 1_000 * MEBIBYTE;
const MEBIBYTE: i64 = 1024 * 1024;

#[derive(Clone, Copy, Debug)]
pub struct ImageLocality;

/// The Pod's images that exist on a node, each with its scaled size.
struct Wanted {
    images: Vec<(String, i64)>,
    containers: i64,
}

impl Plugin for ImageLocality {
    fn name(&self) -> &'static str {
        "ImageLocality"
    }
    fn as_score(&self) -> Option<&dyn Score> {
        Some(self)
    }
    fn as_bulk(&self) -> Option<&dyn Bulk> {
        Some(self)
    }
}

impl Score for ImageLocality {
    fn pre_score(
        &self,
        state: &mut CycleState,
        pod: &PodInfo,
        snapshot: &Snapshot,
        _: &[usize],
    ) -> bool {
        let mut images = Vec::new();
        for name in names(pod) {
            if let Some(image) = snapshot.images.get(&name) {
                images.push((name, scaled(image, snapshot.len())));
            }
        }

        state.write(Wanted { images, containers: containers(pod) });
        true
    }

    fn score(&self, state: &CycleState, _: &PodInfo, node: &NodeInfo) -> i64 {
        let Some(wanted) = state.read::<Wanted>() else { return 0 };
        let mut sum = 0_i64;
        for (name, scaled_size) in &wanted.images {
            if node.images.iter().any(|(held, _)| **held == **name) {
                sum = sum.wrapping_add(*scaled_size);
            }
        }
        share(sum, wanted.containers)
    }

    fn is_absolute(&self) -> bool {
        true
    }
}

impl Bulk for ImageLocality {
    fn score(
        &self,
        context: &mut BulkContext<'_>,
        feasible: &[usize],
        weight: i64,
        totals: &mut [i64],
    ) {
        let snapshot = context.snapshot;
        let wanted: Vec<(&Image, i64)> = names(context.pod)
            .filter_map(|name| snapshot.images.get(&name))
            .map(|image| (image, scaled(image, snapshot.len())))
            .collect();

        let containers = containers(context.pod);
        let all = wanted.iter().map(|(_, scaled_size)| *scaled_size).fold(0, i64::wrapping_add);
        let highest = share(all, containers);
        if highest == 0 {
            return;
        }

        // Most nodes have all images or none, which saves the division.
        for (total, node_index) in totals.iter_mut().zip(feasible) {
            let slot = snapshot.slot_at(*node_index);
            let here = wanted.iter().filter(|(image, _)| image.is_on(slot));
            let score = match here.map(|(_, scaled_size)| *scaled_size).fold(0, i64::wrapping_add) {
                0 => 0,
                sum if sum == all => highest,
                sum => share(sum, containers),
            };
            *total += weight * score;
        }
    }
}

/// The size of an image, multiplied by the share of nodes that have it.
fn scaled(image: &Image, nodes: usize) -> i64 {
    let spread = image.nodes as f64 / nodes as f64;
    (image.size as f64 * spread) as i64
}

/// Maps a sum of sizes to a score from 0 to 100.
fn share(sum: i64, containers: i64) -> i64 {
    let max = MAX_PER_CONTAINER * containers;
    100 * (sum.clamp(MIN, max.max(MIN)) - MIN) / (max - MIN).max(1)
}

fn containers(pod: &PodInfo) -> i64 {
    let spec = &pod.pod.spec;
    (spec.containers.len() + spec.init_containers.as_ref().map_or(0, Vec::len)) as i64
}

/// Normalized names, as in the status of nodes.
fn names(pod: &PodInfo) -> impl Iterator<Item = String> {
    let spec: &Arc<_> = &pod.pod.spec;
    let volumes =
        spec.volumes.iter().flatten().filter_map(|volume| volume.image.as_ref()?.reference.clone());
    let containers = spec.init_containers.iter().flatten().chain(&spec.containers);
    containers.filter_map(|container| container.image.clone()).chain(volumes).map(normalized)
}

/// Source: `image_locality.go`, `normalizedImageName`.
fn normalized(mut name: String) -> String {
    if name.rfind(':') <= name.rfind('/') {
        name.push_str(":latest");
    }
    name
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::fixture::{NodeFixture, node, place, pod, snapshot};

    fn with_image(name: &str, image: &str, mebibytes: i64) -> NodeFixture {
        let mut fixture = node(name, "4", "16Gi");
        fixture.0["status"]["images"] =
            json!([{"names": [image], "sizeBytes": mebibytes * MEBIBYTE}]);
        fixture
    }

    #[test]
    fn the_node_that_has_the_image_is_preferred() {
        let nodes = [with_image("a", "example.com/big:latest", 600), node("b", "4", "16Gi")];
        let mut wanted = pod("p");
        wanted.0["spec"]["containers"][0]["image"] = json!("example.com/big");
        let placement = place(&snapshot(&nodes, &[]), &wanted).unwrap();
        let scores = placement.scores.iter().find(|one| one.plugin == "ImageLocality").unwrap();
        // One of two nodes has it, so half of its size counts: 300 MiB.
        assert_eq!(scores.normalized, [100 * (300 - 23) / (1_000 - 23), 0]);
        assert_eq!(&*placement.node, "a");
    }

    #[test]
    fn names_without_a_tag_mean_the_latest() {
        assert_eq!(normalized("localhost:5000/app".to_owned()), "localhost:5000/app:latest");
        assert_eq!(normalized("app:1".to_owned()), "app:1");
    }
}
