//! Tests of node-pressure eviction (memory, disk, inodes) and image garbage collection.

use podlab_engine::SimDuration;
use podlab_machine::Credentials;
use podlab_machine::cri::RegistryState;
use podlab_model::Kind;
use serde_json::{Value, json};

use super::harness::World;

/// A Pod that keeps `amount` in memory.
fn memory_hog(name: &str, amount: &str, requests: &str) -> Value {
    let env = json!([{"name": "START", "value": amount}, {"name": "TO", "value": amount}]);
    json!({"metadata": {"name": name}, "spec": {"terminationGracePeriodSeconds": 5, "containers": [
        {"name": "app", "image": "podlab/memory-hog", "env": env, "resources": {"requests": {"memory": requests}}}]}})
}

fn sleeper(name: &str, script: &str) -> Value {
    json!({"metadata": {"name": name}, "spec": {"terminationGracePeriodSeconds": 1, "containers": [
        {"name": "app", "image": "busybox:1.36", "command": ["sh", "-c", format!("{script}; exec sleep 36000")]}]}})
}

fn condition(world: &World, name: &str) -> bool {
    let conditions = world.node().status.as_ref().unwrap().conditions.as_ref().unwrap();
    conditions.iter().any(|condition| condition.type_ == name && condition.status == "True")
}

#[test]
fn a_full_disk_costs_unused_images_first_and_then_pods() {
    let mut world = World::new();
    world.machine.preload_image("nginx:1.27").unwrap();
    world.apply(Kind::Pod, sleeper("small", "true"));
    world.apply(Kind::Pod, sleeper("large", "dd if=/dev/zero of=/big bs=1M count=1000"));
    // The kubelet finds the image after five minutes, and spares it for two more.
    world.run_for(430);
    world.take_timeline();
    // With no free space, removing images is not enough.
    world.machine.fill_disk(0);
    world.run_for(45);
    insta::assert_snapshot!(world.take_timeline(), @r"
    438.899 Warning EvictionThresholdMet Attempting to reclaim ephemeral-storage
    438.899 Normal NodeHasDiskPressure Node node-1 status is now: NodeHasDiskPressure
    438.899 Warning Evicted The node was low on resource: ephemeral-storage. Threshold quantity: 6442451200, available: 0. Container app was using 1048576127, request is 0, has larger consumption of ephemeral-storage. 
    438.899 Normal Killing Stopping container app
    441.149 status Failed app-Error(137)#0
    449.196 Warning Evicted The node was low on resource: ephemeral-storage. Threshold quantity: 6442451200, available: 1120656685. 
    449.196 Normal Killing Stopping container app
    451.446 status Failed app-Error(137)#0
    ");
    assert!(condition(&world, "DiskPressure"));
    assert_eq!(world.machine.image_status("nginx:1.27").unwrap(), None, "nobody used it");
    // New Pods are rejected, whatever they tolerate.
    world.apply(Kind::Pod, sleeper("late", "true"));
    world.run_for(1);
    let status = &world.pod("late").status;
    assert_eq!(status.expanded().reason.as_deref(), Some("Evicted"));
    assert_eq!(
        status.expanded().message.as_deref(),
        Some("Pod was rejected: The node had condition: [DiskPressure]. ")
    );
}

#[test]
fn pressure_is_told_for_five_minutes_after_it_has_gone() {
    let mut world = World::new();
    world.machine.fill_disk(0);
    world.run_for(11);
    world.machine.free_disk();
    world.run_for(280);
    assert!(condition(&world, "DiskPressure"));
    world.run_for(40);
    assert!(!condition(&world, "DiskPressure"));
}

#[test]
fn a_disk_without_inodes_is_full_although_there_is_room() {
    let mut world = World::new();
    world.apply(Kind::Pod, sleeper("web", "true"));
    world.run_for(5);
    world.machine.fill_inodes();
    let (output, code) = world.exec("web", &["touch", "/tmp/one-more"]).unwrap();
    assert_eq!((output.trim_end(), code), ("touch: /tmp/one-more: No space left on device", 1));
    world.run_for(11);
    let status = &world.pod("web").status;
    assert_eq!(status.expanded().reason.as_deref(), Some("Evicted"));
    insta::assert_snapshot!(status.expanded().message.as_deref().unwrap(), @"The node was low on resource: inodes. Threshold quantity: 128Ki, available: 0.");
}

#[test]
fn a_soft_threshold_waits_for_its_grace_period_and_lets_the_pod_end_in_peace() {
    let mut world = World::with_config(
        "evictionSoft: {nodefs.available: 50%}\nevictionSoftGracePeriod: {nodefs.available: 1m}\nevictionMaxPodGracePeriod: 3\n",
    );
    let mut pod = sleeper("deaf", "true");
    pod["spec"]["terminationGracePeriodSeconds"] = 20.into();
    world.apply(Kind::Pod, pod);
    world.run_for(5);
    world.take_timeline();
    world.machine.fill_disk(15 << 30);
    world.run_for(50);
    assert!(condition(&world, "DiskPressure"), "the pressure is told at once");
    assert_eq!(world.pod("deaf").phase(), "Running", "and nobody has to go yet");
    world.run_for(40);
    insta::assert_snapshot!(world.take_timeline(), @r"
    11.402 Normal NodeHasDiskPressure Node node-1 status is now: NodeHasDiskPressure
    72.254 Warning EvictionThresholdMet Attempting to reclaim ephemeral-storage
    72.254 Warning Evicted The node was low on resource: ephemeral-storage. Threshold quantity: 20Gi, available: 15Gi. 
    72.254 Normal Killing Stopping container app
    75.504 status Failed app-Error(137)#0
    ");
}

#[test]
fn images_that_nobody_uses_make_room_when_the_disk_is_at_85_percent() {
    let mut world = World::new();
    world.machine.preload_image("nginx:1.27").unwrap();
    world.apply(Kind::Pod, sleeper("web", "true"));
    world.run_for(5);
    let capacity = world.machine.config().disk_bytes;
    // Stay above the eviction threshold, so that only image garbage collection acts.
    world.machine.fill_disk(capacity / 100 * 15 + (1 << 20));
    // Garbage collection runs every five minutes and skips images known for less than two.
    world.run_for(610);
    assert!(world.machine.image_status("busybox:1.36").unwrap().is_some(), "a container uses it");
    assert_eq!(world.machine.image_status("nginx:1.27").unwrap(), None);
    let timeline = world.take_timeline();
    let failed = timeline.lines().find(|line| line.contains("FreeDiskSpaceFailed")).unwrap();
    // On the first run the image's age is not known yet.
    insta::assert_snapshot!(failed, @"306.021 Warning FreeDiskSpaceFailed Insufficient free disk space on the node's image filesystem (85% of 40.0 GiB used). Failed to free sufficient space by deleting unused images (freed 0 bytes). Investigate disk usage, as it could be used by active images, logs, volumes, or other data.");
}

#[test]
fn a_registry_that_wants_a_login_lets_in_whoever_has_one() {
    let mut world = World::new();
    world.machine.registries_mut().insert("docker.io".into(), RegistryState::Private);
    let now = world.now;
    let cause = podlab_engine::CauseId::NONE;
    world.machine.pull_image(now, "nginx:1.27", Vec::new(), cause).unwrap();
    let events = world.machine.advance(now + SimDuration::from_secs(60));
    assert!(format!("{events:?}").contains("pull access denied"), "{events:?}");
    let login = Credentials {
        registry: "docker.io".into(),
        username: "ann".into(),
        password: "secret".into(),
    };
    let now = now + SimDuration::from_secs(60);
    world.machine.pull_image(now, "nginx:1.27", vec![login], cause).unwrap();
    let events = world.machine.advance(now + SimDuration::from_secs(60));
    assert!(format!("{events:?}").contains("ImagePulled"), "{events:?}");
}

#[test]
fn memory_that_runs_short_costs_the_pod_that_is_furthest_above_its_request() {
    let mut world = World::with_config("evictionHard: {memory.available: 1Gi}\n");
    world.apply(Kind::Pod, memory_hog("modest", "1200Mi", "1Gi"));
    world.apply(Kind::Pod, memory_hog("greedy", "2000Mi", "100Mi"));
    world.run_for(25);
    let status = &world.pod("greedy").status;
    assert_eq!(
        (status.expanded().reason.as_deref(), world.pod("modest").phase()),
        (Some("Evicted"), "Running")
    );
    insta::assert_snapshot!(status.expanded().message.as_deref().unwrap(), @"The node was low on resource: memory. Threshold quantity: 1Gi, available: 896Mi. Container app was using 2000Mi, request is 100Mi, has larger consumption of memory.");
}
