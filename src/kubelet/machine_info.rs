//! What the status of a Node says about its machine: images, versions and identifiers.

use podlab_machine::Machine;
use podlab_model::core::{ContainerImage, NodeSystemInfo};

use super::config::KubeletConfig;

/// The highest number of images in the status. Source: `nodeStatusMaxImages`.
const IMAGES_MAX: usize = 50;

pub(super) fn images(machine: &Machine) -> Option<Vec<ContainerImage>> {
    let mut all: Vec<_> = machine
        .images()
        .map(|image| ContainerImage {
            names: Some(vec![image.digest.to_string(), image.reference.to_string()]),
            size_bytes: i64::try_from(image.size).ok(),
        })
        .collect();
    all.sort_by_key(|image| std::cmp::Reverse(image.size_bytes));
    all.truncate(IMAGES_MAX);
    Some(all).filter(|all| !all.is_empty())
}

pub(super) fn info(config: &KubeletConfig, boots: u64) -> NodeSystemInfo {
    // The identifiers of a machine never change, so they are derived from its name.
    let hash = |salt: u64| {
        let fold = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        config.node.bytes().fold(0xcbf2_9ce4_8422_2325 ^ salt, fold)
    };
    let uuid = |salt| {
        let high = hash(salt);
        let low = hash(salt + 1);
        let tail = low & 0xffff_ffff_ffff;
        format!(
            "{:08x}-{:04x}-4{:03x}-a{:03x}-{tail:012x}",
            high >> 32,
            high >> 16 & 0xffff,
            high & 0xfff,
            low >> 52
        )
    };
    NodeSystemInfo {
        architecture: config.info.architecture.clone(),
        boot_id: uuid(1 + (boots << 8)),
        container_runtime_version: config.info.runtime.clone(),
        kernel_version: config.info.kernel.clone(),
        kube_proxy_version: String::new(),
        kubelet_version: config.version.to_string(),
        machine_id: format!("{:016x}{:016x}", hash(3), hash(4)),
        operating_system: "linux".to_owned(),
        os_image: config.info.os_image.clone(),
        swap: None,
        system_uuid: uuid(5),
    }
}
