//! What the status of a Node says about its machine: images, versions and identifiers.

use podlab_engine::Sort;
use podlab_engine::fnv;
use podlab_machine::Machine;
use podlab_model::core::{ContainerImage, NodeSwapStatus, NodeSystemInfo};

use crate::config::KubeletConfig;

/// The highest number of images in the status. Source: `nodeStatusMaxImages`.
const IMAGES_MAX: usize = 50;

pub(crate) fn images(machine: &Machine) -> Option<Vec<ContainerImage>> {
    let mut all: Vec<ContainerImage> = Vec::new();
    let mut ids: Vec<&str> = Vec::new();
    for image in machine.images() {
        // The machine has an image once for each of its names.
        let index = ids.iter().position(|id| **id == *image.id).unwrap_or_else(|| {
            ids.push(&image.id);
            all.push(ContainerImage { names: None, size_bytes: i64::try_from(image.size).ok() });
            all.len() - 1
        });

        // One that was imported has no digest, and one that was pulled by its digest has no tag.
        let names = all[index].names.get_or_insert_default();
        if image.digest.contains('@') && !names.iter().any(|name| **name == *image.digest) {
            names.insert(0, image.digest.to_string());
        }
        if !image.reference.contains('@') {
            names.push(image.reference.to_string());
        }
    }

    all.stable_sort_by_key(|image| std::cmp::Reverse(image.size_bytes));
    all.truncate(IMAGES_MAX);
    Some(all).filter(|all| !all.is_empty())
}

pub(crate) fn info(config: &KubeletConfig, machine: &Machine) -> NodeSystemInfo {
    let swap = i64::try_from(machine.kernel_settings().swap_bytes()).ok().filter(|size| *size > 0);
    let node = &config.node;
    NodeSystemInfo {
        architecture: config.info.architecture.clone(),
        boot_id: boot_id(node, machine.boots()),
        container_runtime_version: config.info.runtime.clone(),
        kernel_version: config.info.kernel.clone(),
        kube_proxy_version: String::new(),
        kubelet_version: config.version.to_string(),
        machine_id: format!("{:016x}{:016x}", hash(node, 3), hash(node, 4)),
        operating_system: "linux".to_owned(),
        os_image: config.info.os_image.clone(),
        swap: swap.map(|size| NodeSwapStatus { capacity: Some(size) }),
        system_uuid: uuid(node, 5),
    }
}

/// `boots` is the number of reboots.
#[must_use]
pub fn boot_id(node: &str, boots: u64) -> String {
    uuid(node, 1 + (boots << 8))
}

/// The identifiers of a machine never change, so they are derived from its name.
fn hash(node: &str, salt: u64) -> u64 {
    fnv::extend_64a(fnv::BASIS_64 ^ salt, node.as_bytes())
}

fn uuid(node: &str, salt: u64) -> String {
    let high = hash(node, salt);
    let low = hash(node, salt + 1);
    let tail = low & 0xffff_ffff_ffff;
    format!(
        "{:08x}-{:04x}-4{:03x}-a{:03x}-{tail:012x}",
        high >> 32,
        high >> 16 & 0xffff,
        high & 0xfff,
        low >> 52
    )
}
