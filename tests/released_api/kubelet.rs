// Written by generate.py.

mod kubelet {
    use podlab::kubelet::{ContainerCounters as _, Counters as _, Delays as _, Host as _, Kubelet as _, KubeletConfig as _, KubeletConfiguration as _, Limits as _, NodeInfo as _, NodeNetwork as _, NodePreset as _, ResourceMetrics as _, StreamId as _, StreamInput as _, admission as _, backoff as _, boot_id as _, cadvisor as _, conditions as _, config as _, configuration as _, container as _, container_config as _, container_slot as _, container_start as _, cpu_manager as _, csi_node as _, dial_error as _, dispatch as _, environment as _, ephemeral as _, eviction as _, hook as _, host as _, image as _, image_gc as _, image_pull as _, ipam as _, kill as _, kubelet as _, log as _, manifests as _, mounts as _, node as _, node_lease as _, node_shutdown as _, node_status as _, object_cache as _, pleg as _, pod as _, pod_status as _, pod_worker as _, preemption as _, probe as _, probe_result as _, pull_secrets as _, qos as _, recovery as _, resize as _, resources as _, restart_policy as _, sandbox as _, server as _, service_env as _, shared as _, static_pods as _, status as _, status_manager as _, streams as _, summary as _, sync_pod as _, termination as _, termination_message as _, trace_path as _, volume as _, volume_manager as _};
    use k8s_openapi::api::core::v1::Taint;
    use podlab::apiserver::ExecOptions;
    use podlab::apiserver::LogOptions;
    use podlab::apiserver::StreamChunk;
    use podlab::client::Ctx;
    use podlab::client::Incoming;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::kubelet::ContainerCounters;
    use podlab::kubelet::Counters;
    use podlab::kubelet::Delays;
    use podlab::kubelet::Host;
    use podlab::kubelet::Kubelet;
    use podlab::kubelet::KubeletConfig;
    use podlab::kubelet::Limits;
    use podlab::kubelet::NodeInfo;
    use podlab::kubelet::NodeNetwork;
    use podlab::kubelet::NodePreset;
    use podlab::kubelet::ResourceMetrics;
    use podlab::kubelet::StreamId;
    use podlab::kubelet::StreamInput;
    use podlab::kubelet::configuration::Settings;
    use podlab::kubelet::log::Line;
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::machine::DnsConfig;
    use podlab::machine::Machine;
    use podlab::machine::MachineEvent;
    use podlab::machine::SandboxId;
    use podlab::machine::VolumePlugins;
    use podlab::model::Pod;
    use podlab::model::version::Version;
    use std::borrow::Cow;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::hash::Hash;
    use std::net::IpAddr;
    use std::sync::Arc;
    const _: () = { fn f(sandbox: SimDuration, create: SimDuration, start: SimDuration, mount: SimDuration, tear_down: SimDuration, unmount: SimDuration) -> Delays { Delays { sandbox, create, start, mount, tear_down, unmount } } };
    const _: () = { fn f() { implements!(Delays: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f(node: Arc<str>, address: IpAddr, labels: BTreeMap<String, String>, taints: Vec<Taint>, capacity: BTreeMap<String, String>, allocatable: BTreeMap<String, String>, info: Arc<NodeInfo>, version: Version, host_dns: DnsConfig, cluster_dns: Option<IpAddr>, cluster_domain: Arc<str>, static_pod_path: Cow<'static, str>, server_url: Cow<'static, str>, network: NodeNetwork, delays: Delays, limits: Limits, settings: Arc<Settings>) -> KubeletConfig { KubeletConfig { node, address, labels, taints, capacity, allocatable, info, version, host_dns, cluster_dns, cluster_domain, static_pod_path, server_url, network, delays, limits, settings } } };
    const _: () = { fn f(a0: &str, a1: IpAddr) -> KubeletConfig { KubeletConfig::worker(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: IpAddr) -> KubeletConfig { KubeletConfig::new(a0, a1) } };
    const _: () = { fn f(a0: KubeletConfig, a1: u64, a2: u64, a3: u64, a4: u32) -> KubeletConfig { KubeletConfig::sized(a0, a1, a2, a3, a4) } };
    const _: () = { fn f() { implements!(KubeletConfig: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(status_report: SimDuration, lease: SimDuration) -> Limits { Limits { status_report, lease } } };
    const _: () = { fn f() { implements!(Limits: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f(architecture: String, kernel: String, os_image: String, runtime: String) -> NodeInfo { NodeInfo { architecture, kernel, os_image, runtime } } };
    const _: () = { fn f() { implements!(NodeInfo: Send + Sync + Clone + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f(plugin: &'static str, is_missing: bool, error: Option<Arc<str>>) -> NodeNetwork { NodeNetwork { plugin, is_missing, error } } };
    const _: () = { fn f<'this>(a0: &'this NodeNetwork) -> Option<String> { NodeNetwork::teardown_error(a0) } };
    const _: () = { fn f() { implements!(NodeNetwork: Send + Sync + Clone + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f<'a>(machine: &'a mut Machine, volumes: &'a mut dyn VolumePlugins) -> Host<'a> { Host { machine, volumes } } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet) -> bool { Kubelet::take_leave(a0) } };
    const _: () = { fn f(a0: impl Into<Arc<KubeletConfig>>) -> Kubelet { Kubelet::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this Kubelet) -> &'this Arc<str> { Kubelet::node_name(a0) } };
    const _: () = { fn f<'this>(a0: &'this Kubelet) -> impl Iterator<Item = &'this PodWorker> { Kubelet::workers(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: NodePreset) { Kubelet::set_node_preset(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: &mut Host<'_>, a2: &mut Ctx<'_>) { Kubelet::start(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: Incoming, a2: &mut Host<'_>, a3: &mut Ctx<'_>) { Kubelet::handle(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: Vec<MachineEvent>, a2: &mut Host<'_>, a3: &mut Ctx<'_>) { Kubelet::on_machine(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: NodeNetwork, a2: &mut Host<'_>, a3: &mut Ctx<'_>) { Kubelet::set_network(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: &mut Host<'_>, a2: &mut Ctx<'_>) -> bool { Kubelet::shut_down(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet) -> bool { Kubelet::take_shutdown_done(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet) -> Vec<Line> { Kubelet::take_log(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: &str, a2: SimTime) { Kubelet::lose_runtime(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: &mut Host<'_>, a2: &mut Ctx<'_>) { Kubelet::regain_runtime(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Kubelet, a1: &mut Machine, a2: SimTime) -> ResourceMetrics { Kubelet::resource_metrics(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Kubelet, a1: &str, a2: &mut Machine, a3: SimTime) -> Option<(&'static str, String)> { Kubelet::http_get(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Kubelet, a1: &str, a2: &str, a3: &LogOptions, a4: &Machine, a5: SimTime) -> Result<String, String> { Kubelet::logs(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: StreamId, a2: &str, a3: &str, a4: &LogOptions, a5: &mut Host<'_>, a6: &mut Ctx<'_>) -> Result<String, String> { Kubelet::follow(a0, a1, a2, a3, a4, a5, a6) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: StreamId, a2: &str, a3: &str, a4: &ExecOptions, a5: &mut Host<'_>, a6: &mut Ctx<'_>) -> Result<(), String> { Kubelet::exec(a0, a1, a2, a3, a4, a5, a6) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet) -> Vec<(StreamId, Result<StreamChunk, String>)> { Kubelet::take_streams(a0) } };
    const _: () = { fn f<'this>(a0: &'this Kubelet, a1: &str, a2: &str, a3: &ExecOptions, a4: &Machine) -> Result<(), String> { Kubelet::can_exec(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: StreamId, a2: &str, a3: &str, a4: &ExecOptions, a5: &mut Host<'_>, a6: &mut Ctx<'_>) -> Result<(), String> { Kubelet::attach(a0, a1, a2, a3, a4, a5, a6) } };
    const _: () = { fn f<'this>(a0: &'this Kubelet, a1: &str, a2: &str) -> Result<SandboxId, String> { Kubelet::forward(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: StreamId, a2: &StreamInput, a3: &mut Host<'_>, a4: &mut Ctx<'_>) { Kubelet::write_input(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: &mut Host<'_>, a2: &mut Ctx<'_>) { Kubelet::check_manifests(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet) -> bool { Kubelet::take_files_changed(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet) -> bool { Kubelet::take_manifests_changed(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubelet, a1: &[Arc<Pod>], a2: &mut Host<'_>, a3: &mut Ctx<'_>) { Kubelet::set_static_pods(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Kubelet, a1: &str) -> bool { Kubelet::wants_static_pod(a0, a1) } };
    const _: () = { fn f() { implements!(Kubelet: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &str, a1: u64) -> String { podlab::kubelet::boot_id(a0, a1) } };
    const _: () = { fn f(pod_cidr: String, annotation: (&'static str, String)) -> NodePreset { NodePreset { pod_cidr, annotation } } };
    const _: () = { fn f() { implements!(NodePreset: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &str) -> String { podlab::kubelet::dial_error(a0) } };
    const _: () = { fn f(namespace: Arc<str>, pod: Arc<str>, name: Arc<str>, counters: Counters) -> ContainerCounters { ContainerCounters { namespace, pod, name, counters } } };
    const _: () = { fn f() { implements!(ContainerCounters: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(started_at: SimTime, cpu: u64, memory: u64) -> Counters { Counters { started_at, cpu, memory } } };
    const _: () = { fn f() { implements!(Counters: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(at: SimTime, node: Counters, containers: Vec<ContainerCounters>) -> ResourceMetrics { ResourceMetrics { at, node, containers } } };
    const _: () = { fn f() { implements!(ResourceMetrics: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(a0: u64) -> StreamId { StreamId(a0) } };
    const _: () = { fn f(a0: u32, a1: u64) -> StreamId { StreamId::of(a0, a1) } };
    const _: () = { fn f() { implements!(StreamId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash) } };
    const _: () = { fn f(it: StreamInput) { match it { StreamInput::Bytes { .. } | StreamInput::Eof | StreamInput::Resize { .. } | StreamInput::Closed => () } } };
    const _: () = { fn f(a0: Vec<u8>) -> StreamInput { StreamInput::Bytes(a0) } };
    const _: () = { fn f(a0: u16, a1: u16) -> StreamInput { StreamInput::Resize(a0, a1) } };
    const _: () = { fn f() { implements!(StreamInput: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod kubelet__admission {
    use podlab::kubelet::admission::{Rejection as _, Room as _, admit as _};
    use podlab::kubelet::admission::Rejection;
    use podlab::kubelet::admission::Room;
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::kubelet::shared::Scope;
    use podlab::model::Resources;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    const _: () = { fn f(reason: String, message: String) -> Rejection { Rejection { reason, message } } };
    const _: () = { fn f() { implements!(Rejection: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(a0: impl Iterator<Item = &'a PodWorker>, a1: &BTreeMap<String, String>) -> Room { Room::beside(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Room, a1: &Resources) { Room::take(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Room, a1: &Resources) -> bool { Room::holds(a0, a1) } };
    const _: () = { fn f() { implements!(Room: Send + Sync + Clone + Copy + Debug + Default) } };
    const _: () = { fn f<'a>(a0: &PodWorker, a1: impl Iterator<Item = &'a PodWorker> + Clone, a2: &Scope<'_, '_>) -> Result<(), Rejection> { podlab::kubelet::admission::admit(a0, a1, a2) } };
}

mod kubelet__backoff {
    use podlab::kubelet::backoff::{Backoff as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::kubelet::backoff::Backoff;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this Backoff, a1: SimTime, a2: SimTime) -> Option<SimDuration> { Backoff::remaining(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Backoff) -> SimDuration { Backoff::wait(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Backoff, a1: SimDuration, a2: SimTime, a3: SimTime) { Backoff::next_up_to(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Backoff, a1: SimTime, a2: SimTime) { Backoff::next(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Backoff: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Default) } };
}

mod kubelet__cadvisor {
    use podlab::kubelet::cadvisor::{ContainerCounters as _, Counters as _, ResourceMetrics as _};
}

mod kubelet__conditions {
    use podlab::kubelet::conditions::{ConditionValue as _, pod_conditions as _};
    use podlab::kubelet::conditions::ConditionValue;
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::kubelet::shared::Scope;
    use podlab::model::PodPhase;
    use podlab::model::pod_status::CompactCondition;
    use podlab::model::pod_status::Extras;
    const _: () = { fn f(it: *mut ConditionValue) -> *mut ((bool, &'static str, String)) { it } };
    const _: () = { fn f(a0: &PodWorker, a1: PodPhase, a2: &mut Extras, a3: &Scope<'_, '_>) -> [CompactCondition; 5] { podlab::kubelet::conditions::pod_conditions(a0, a1, a2, a3) } };
}

mod kubelet__config {
    use podlab::kubelet::config::{Delays as _, KubeletConfig as _, Limits as _, NodeInfo as _, NodeNetwork as _, STATIC_POD_PATH as _};
    const _: &str = podlab::kubelet::config::STATIC_POD_PATH;
}

mod kubelet__configuration {
    use podlab::kubelet::configuration::{CrashLoopBackOff as _, KubeletConfiguration as _, Settings as _, ShutdownGroup as _};
    use podlab::engine::SimDuration;
    use podlab::kubelet::configuration::CrashLoopBackOff;
    use podlab::kubelet::configuration::Settings;
    use podlab::kubelet::configuration::ShutdownGroup;
    use podlab::kubelet::eviction::Threshold;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    const _: () = { fn f(priority: i32, shutdown_grace_period_seconds: u64) -> ShutdownGroup { ShutdownGroup { priority, shutdown_grace_period_seconds } } };
    const _: () = { fn f() { implements!(ShutdownGroup: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(max_container_restart_period: String) -> CrashLoopBackOff { CrashLoopBackOff { max_container_restart_period } } };
    const _: () = { fn f() { implements!(CrashLoopBackOff: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + JsonSchema + Default) } };
    const _: () = { fn f() where CrashLoopBackOff: Default { implements!(CrashLoopBackOff: Deserialize<'static>) } };
    const _: () = { fn f(thresholds: Vec<Threshold>, soft_grace: u64, pressure_transition: SimDuration, image_gc: (u64, u64), image_age: SimDuration, shutdown: Vec<ShutdownGroup>, longest_restart: SimDuration, serialize_pulls: bool, server_tls_bootstrap: bool, pids_limit: Option<u64>, reserved_cpus: Option<u32>) -> Settings { Settings { thresholds, soft_grace, pressure_transition, image_gc, image_age, shutdown, longest_restart, serialize_pulls, server_tls_bootstrap, pids_limit, reserved_cpus } } };
    const _: () = { fn f() { implements!(Settings: Send + Sync + Clone + Debug + PartialEq + Default) } };
}

mod kubelet__container {
    use podlab::kubelet::container::{config as _, environment as _, ephemeral as _, hook as _, kill as _, service_env as _, slot as _};
}

mod kubelet__container__config {
    use podlab::kubelet::container::config::{ConfigError as _, amount as _};
}

mod kubelet__container__environment {
    use podlab::kubelet::container::environment::{Variables as _, expand as _};
}

mod kubelet__container__ephemeral {
    use podlab::kubelet::container::ephemeral::{count as _, merged as _};
}

mod kubelet__container__hook {
    use podlab::kubelet::container::hook::{HookResult as _, HookRun as _, port_number as _};
}

mod kubelet__container__kill {
    use podlab::kubelet::container::kill::{Kill as _, KillPhase as _};
}

mod kubelet__container__service_env {
    use podlab::kubelet::container::service_env::{ServiceEnvCache as _};
}

mod kubelet__container__slot {
    use podlab::kubelet::container::slot::{ContainerSlot as _, Role as _, WaitingReason as _};
}

mod kubelet__container_config {
    use podlab::kubelet::container_config::{ConfigError as _, amount as _};
    use k8s_openapi::api::core::v1::ResourceRequirements;
    use podlab::kubelet::container_config::ConfigError;
    use podlab::model::Quantity;
    use std::fmt::Debug;
    const _: () = { fn f(it: ConfigError) { match it { ConfigError::NotRead | ConfigError::Invalid { .. } => () } } };
    const _: () = { fn f(a0: String) -> ConfigError { ConfigError::Invalid(a0) } };
    const _: () = { fn f() { implements!(ConfigError: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: Option<&ResourceRequirements>, a1: bool, a2: &str) -> Option<Quantity> { podlab::kubelet::container_config::amount(a0, a1, a2) } };
}

mod kubelet__container_slot {
    use podlab::kubelet::container_slot::{ContainerSlot as _, Role as _, WaitingReason as _};
    use k8s_openapi::api::core::v1::Container;
    use k8s_openapi::api::core::v1::ResourceRequirements;
    use podlab::engine::SimTime;
    use podlab::kubelet::backoff::Backoff;
    use podlab::kubelet::container_slot::ContainerSlot;
    use podlab::kubelet::container_slot::Role;
    use podlab::kubelet::container_slot::WaitingReason;
    use podlab::kubelet::kill::Kill;
    use podlab::kubelet::probe::ProbeWorker;
    use podlab::machine::ContainerId;
    use podlab::machine::ContainerState;
    use podlab::machine::ContainerStatus;
    use podlab::machine::Machine;
    use podlab::model::Pod;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: Role) { match it { Role::Init | Role::Sidecar | Role::App | Role::Ephemeral => () } } };
    const _: () = { fn f() { implements!(Role: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(reason: &'static str, message: Arc<str>) -> WaitingReason { WaitingReason { reason, message } } };
    const _: () = { fn f() { implements!(WaitingReason: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(role: Role, index: usize, current: Option<ContainerId>, last: Option<ContainerId>, reason: Option<WaitingReason>, restart_backoff: Backoff, pull_backoff: Backoff, pull_failed_at: SimTime, ended_at: Option<SimTime>, kill: Option<Kill>, restart_reason: Option<Arc<str>>, restart_grace: Option<u64>, actual_resources: Option<Box<ResourceRequirements>>, probes: Vec<ProbeWorker>, is_started: bool, is_ready: bool, is_reset: bool, was_reset: bool, is_done: bool) -> ContainerSlot { ContainerSlot { role, index, current, last, reason, restart_backoff, pull_backoff, pull_failed_at, ended_at, kill, restart_reason, restart_grace, actual_resources, probes, is_started, is_ready, is_reset, was_reset, is_done } } };
    const _: () = { fn f(a0: Role, a1: usize) -> ContainerSlot { ContainerSlot::new(a0, a1) } };
    const _: () = { fn f(a0: &Pod) -> Vec<ContainerSlot> { ContainerSlot::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this ContainerSlot) -> bool { ContainerSlot::is_init(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this ContainerSlot, a1: &'a Pod) -> &'a Container { ContainerSlot::spec(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ContainerSlot, a1: &Pod) -> String { ContainerSlot::field_path(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ContainerSlot, a1: &Machine) -> Option<ContainerStatus> { ContainerSlot::status(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ContainerSlot, a1: &Machine) -> Option<ContainerState> { ContainerSlot::state(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ContainerSlot, a1: &Machine) -> bool { ContainerSlot::is_running(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ContainerSlot, a1: &Machine) -> Option<i32> { ContainerSlot::exit_code(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ContainerSlot, a1: &Machine) -> u32 { ContainerSlot::restart_count(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ContainerSlot, a1: &Container) -> bool { ContainerSlot::resizes_by_restart(a0, a1) } };
    const _: () = { fn f() { implements!(ContainerSlot: Send + Sync + Clone + Debug) } };
}

mod kubelet__container_start {
    use podlab::kubelet::container_start::{};
}

mod kubelet__cpu_manager {
    use podlab::kubelet::cpu_manager::{CpuManager as _};
    use podlab::kubelet::cpu_manager::CpuManager;
    use podlab::machine::Machine;
    use podlab::model::Pod;
    use std::fmt::Debug;
    const _: () = { fn f(a0: Option<u32>) -> CpuManager { CpuManager::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut CpuManager, a1: &mut Machine) { CpuManager::start(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut CpuManager, a1: &Pod, a2: &mut Machine) -> Result<(), String> { CpuManager::allocate(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut CpuManager, a1: &str, a2: &mut Machine) { CpuManager::release(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this CpuManager, a1: &str, a2: &str) -> Vec<u32> { CpuManager::exclusive_cpus_of(a0, a1, a2) } };
    const _: () = { fn f() { implements!(CpuManager: Send + Sync + Clone + Debug + Default) } };
}

mod kubelet__csi_node {
    use podlab::kubelet::csi_node::{CsiNodeReporter as _};
    use podlab::apiserver::Outcome;
    use podlab::kubelet::csi_node::CsiNodeReporter;
    use podlab::kubelet::shared::Scope;
    use podlab::machine::ContainerId;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut CsiNodeReporter, a1: impl Iterator<Item = ContainerId>, a2: &mut Scope<'_, '_>) { CsiNodeReporter::update(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this CsiNodeReporter, a1: &mut Scope<'_, '_>) { CsiNodeReporter::report(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut CsiNodeReporter, a1: &Outcome, a2: &mut Scope<'_, '_>) { CsiNodeReporter::on_outcome(a0, a1, a2) } };
    const _: () = { fn f() { implements!(CsiNodeReporter: Send + Sync + Clone + Debug + Default) } };
}

mod kubelet__dispatch {
    use podlab::kubelet::dispatch::{};
}

mod kubelet__environment {
    use podlab::kubelet::environment::{Variables as _, container_variables as _, expand as _};
    use k8s_openapi::api::core::v1::Container;
    use podlab::kubelet::container_config::ConfigError;
    use podlab::kubelet::environment::Variables;
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::kubelet::shared::Scope;
    use podlab::machine::ServiceVariables;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &PodWorker, a1: &Container, a2: &mut Scope<'_, '_>) -> Result<Variables, ConfigError> { podlab::kubelet::environment::container_variables(a0, a1, a2) } };
    const _: () = { fn f(own: Vec<(String, String)>, services: ServiceVariables) -> Variables { Variables { own, services } } };
    const _: () = { fn f<'this>(a0: &'this Variables, a1: &str) -> Option<&'this str> { Variables::get(a0, a1) } };
    const _: () = { fn f() { implements!(Variables: Send + Sync + Debug) } };
    const _: () = { fn f(a0: &str, a1: &Variables) -> String { podlab::kubelet::environment::expand(a0, a1) } };
}

mod kubelet__ephemeral {
    use podlab::kubelet::ephemeral::{count as _, merged as _};
    use podlab::model::Pod;
    use std::sync::Arc;
    const _: () = { fn f(a0: Arc<Pod>) -> Arc<Pod> { podlab::kubelet::ephemeral::merged(a0) } };
    const _: () = { fn f(a0: &Pod) -> usize { podlab::kubelet::ephemeral::count(a0) } };
}

mod kubelet__eviction {
    use podlab::kubelet::eviction::{Amount as _, EvictionManager as _, Observation as _, Pressure as _, Resource as _, Signal as _, Threshold as _, local_storage as _, manager as _, message as _, ranking as _, threshold as _};
    use podlab::engine::SimDuration;
    use podlab::kubelet::eviction::Amount;
    use podlab::kubelet::eviction::EvictionManager;
    use podlab::kubelet::eviction::Observation;
    use podlab::kubelet::eviction::Pressure;
    use podlab::kubelet::eviction::Resource;
    use podlab::kubelet::eviction::Signal;
    use podlab::kubelet::eviction::Threshold;
    use podlab::kubelet::pod_worker::Termination;
    use podlab::kubelet::pod_worker::Workers;
    use podlab::kubelet::shared::PodNumber;
    use podlab::kubelet::shared::Scope;
    use podlab::machine::Machine;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut EvictionManager, a1: &mut Workers, a2: &mut Scope<'_, '_>) -> Vec<(PodNumber, Termination)> { EvictionManager::synchronize(a0, a1, a2) } };
    const _: () = { fn f() { implements!(EvictionManager: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(memory: bool, disk: bool, pids: bool) -> Pressure { Pressure { memory, disk, pids } } };
    const _: () = { fn f() { implements!(Pressure: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: Amount) { match it { Amount::Absolute { .. } | Amount::Share { .. } => () } } };
    const _: () = { fn f(a0: u64) -> Amount { Amount::Absolute(a0) } };
    const _: () = { fn f(a0: f32) -> Amount { Amount::Share(a0) } };
    const _: () = { fn f(a0: &str) -> Result<Amount, String> { Amount::parse(a0) } };
    const _: () = { fn f(a0: Amount, a1: u64) -> u64 { Amount::of(a0, a1) } };
    const _: () = { fn f() { implements!(Amount: Send + Sync + Clone + Copy + Debug + PartialEq) } };
    const _: () = { fn f(available: u64, capacity: u64) -> Observation { Observation { available, capacity } } };
    const _: () = { fn f() { implements!(Observation: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Resource) { match it { Resource::Memory | Resource::EphemeralStorage | Resource::Inodes | Resource::Pids => () } } };
    const _: () = { fn f(a0: Resource) -> &'static str { Resource::as_str(a0) } };
    const _: () = { fn f() { implements!(Resource: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(it: Signal) { match it { Signal::MemoryAvailable | Signal::NodefsAvailable | Signal::NodefsInodesFree | Signal::ImagefsAvailable | Signal::ImagefsInodesFree | Signal::PidAvailable => () } } };
    const _: () = { fn f() -> [Signal; 6] { Signal::ALL } };
    const _: () = { fn f(a0: Signal) -> &'static str { Signal::as_str(a0) } };
    const _: () = { fn f(a0: &str) -> Option<Signal> { Signal::parse(a0) } };
    const _: () = { fn f(a0: Signal) -> Resource { Signal::resource(a0) } };
    const _: () = { fn f(a0: Signal, a1: &Machine) -> Observation { Signal::observe(a0, a1) } };
    const _: () = { fn f() { implements!(Signal: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(signal: Signal, amount: Amount, grace: Option<SimDuration>, reclaim: Option<Amount>) -> Threshold { Threshold { signal, amount, grace, reclaim } } };
    const _: () = { fn f<'this>(a0: &'this Threshold, a1: Observation, a2: bool) -> bool { Threshold::is_met(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Threshold: Send + Sync + Clone + Copy + Debug + PartialEq) } };
}

mod kubelet__eviction__local_storage {
    use podlab::kubelet::eviction::local_storage::{has_limits as _, over_limit as _};
    use k8s_openapi::api::core::v1::PodSpec;
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::kubelet::pod_worker::Termination;
    use podlab::kubelet::shared::PodNumber;
    use podlab::machine::Machine;
    const _: () = { fn f(a0: &PodSpec) -> bool { podlab::kubelet::eviction::local_storage::has_limits(a0) } };
    const _: () = { fn f(a0: &PodWorker, a1: &Machine) -> Option<(PodNumber, Termination)> { podlab::kubelet::eviction::local_storage::over_limit(a0, a1) } };
}

mod kubelet__eviction__manager {
    use podlab::kubelet::eviction::manager::{EvictionManager as _, Pressure as _, evict as _};
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::kubelet::pod_worker::Termination;
    use podlab::kubelet::shared::Scope;
    const _: () = { fn f(a0: &mut PodWorker, a1: Termination, a2: &mut Scope<'_, '_>) { podlab::kubelet::eviction::manager::evict(a0, a1, a2) } };
}

mod kubelet__eviction__message {
    use podlab::kubelet::eviction::message::{eviction_message as _};
    use podlab::kubelet::eviction::Observation;
    use podlab::kubelet::eviction::Resource;
    use podlab::kubelet::eviction::Threshold;
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::machine::Machine;
    const _: () = { fn f(a0: &PodWorker, a1: Resource, a2: &[(Threshold, Observation)], a3: &Machine) -> String { podlab::kubelet::eviction::message::eviction_message(a0, a1, a2, a3) } };
}

mod kubelet__eviction__ranking {
    use podlab::kubelet::eviction::ranking::{Rank as _, disk_of as _, is_evictable as _, rank as _};
    use podlab::kubelet::eviction::Resource;
    use podlab::kubelet::eviction::ranking::Rank;
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::machine::Machine;
    use std::cmp::Reverse;
    const _: () = { fn f(it: *mut Rank) -> *mut ((bool, Reverse<i32>, i64)) { it } };
    const _: () = { fn f(a0: &PodWorker) -> bool { podlab::kubelet::eviction::ranking::is_evictable(a0) } };
    const _: () = { fn f(a0: &PodWorker, a1: Resource, a2: &Machine) -> Rank { podlab::kubelet::eviction::ranking::rank(a0, a1, a2) } };
    const _: () = { fn f(a0: &PodWorker, a1: &Machine) -> u64 { podlab::kubelet::eviction::ranking::disk_of(a0, a1) } };
}

mod kubelet__eviction__threshold {
    use podlab::kubelet::eviction::threshold::{Amount as _, Observation as _, Resource as _, Signal as _, Threshold as _};
}

mod kubelet__hook {
    use podlab::kubelet::hook::{HookResult as _, HookRun as _, port_number as _};
    use k8s_openapi::api::core::v1::Container;
    use k8s_openapi::apimachinery::pkg::util::intstr::IntOrString;
    use podlab::kubelet::hook::HookResult;
    use podlab::kubelet::hook::HookRun;
    use podlab::machine::ExecId;
    use podlab::machine::MachineEventKind;
    use podlab::machine::SocketId;
    use std::fmt::Debug;
    const _: () = { fn f(it: HookRun) { match it { HookRun::Exec { .. } | HookRun::Http { .. } | HookRun::Sleep => () } } };
    const _: () = { fn f(a0: ExecId) -> HookRun { HookRun::Exec(a0) } };
    const _: () = { fn f(a0: SocketId) -> HookRun { HookRun::Http(a0) } };
    const _: () = { fn f() { implements!(HookRun: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: HookResult) { match it { HookResult::Done | HookResult::Failed { .. } => () } } };
    const _: () = { fn f(error: String, output: String) -> HookResult { HookResult::Failed { error, output } } };
    const _: () = { fn f(a0: &MachineEventKind) -> HookResult { HookResult::of(a0) } };
    const _: () = { fn f() { implements!(HookResult: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &IntOrString, a1: &Container) -> Option<u16> { podlab::kubelet::hook::port_number(a0, a1) } };
}

mod kubelet__host {
    use podlab::kubelet::host::{Host as _};
}

mod kubelet__image {
    use podlab::kubelet::image::{gc as _, pull as _, pull_secrets as _};
}

mod kubelet__image__gc {
    use podlab::kubelet::image::gc::{ImageGc as _, remove_unused as _};
}

mod kubelet__image__pull {
    use podlab::kubelet::image::pull::{ImageState as _};
}

mod kubelet__image__pull_secrets {
    use podlab::kubelet::image::pull_secrets::{are_known as _, credentials as _};
}

mod kubelet__image_gc {
    use podlab::kubelet::image_gc::{ImageGc as _, remove_unused as _};
    use podlab::kubelet::image_gc::ImageGc;
    use podlab::kubelet::shared::Scope;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut ImageGc, a1: &mut Scope<'_, '_>) { ImageGc::run_if_due(a0, a1) } };
    const _: () = { fn f() { implements!(ImageGc: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &mut Scope<'_, '_>) { podlab::kubelet::image_gc::remove_unused(a0) } };
}

mod kubelet__image_pull {
    use podlab::kubelet::image_pull::{ImageState as _};
    use podlab::kubelet::image_pull::ImageState;
    use std::fmt::Debug;
    const _: () = { fn f(it: ImageState) { match it { ImageState::Present | ImageState::Pulling | ImageState::Failed => () } } };
    const _: () = { fn f() { implements!(ImageState: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod kubelet__ipam {
    use podlab::kubelet::ipam::{Ipam as _};
    use podlab::kubelet::ipam::Ipam;
    use std::fmt::Debug;
    use std::net::IpAddr;
    const _: () = { fn f<'this>(a0: &'this mut Ipam, a1: &str) { Ipam::set_range(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Ipam) -> bool { Ipam::has_range(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Ipam, a1: &str) -> Result<IpAddr, String> { Ipam::allocate(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Ipam, a1: IpAddr) { Ipam::reserve(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Ipam, a1: IpAddr) { Ipam::release(a0, a1) } };
    const _: () = { fn f() { implements!(Ipam: Send + Sync + Clone + Debug + Default) } };
}

mod kubelet__kill {
    use podlab::kubelet::kill::{Kill as _, KillPhase as _};
    use podlab::engine::SimTime;
    use podlab::kubelet::hook::HookRun;
    use podlab::kubelet::kill::Kill;
    use podlab::kubelet::kill::KillPhase;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Kill, value: KillPhase) { it.phase = value } };
    const _: () = { fn f() { implements!(Kill: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: KillPhase) { match it { KillPhase::Hook { .. } | KillPhase::WaitingForOthers | KillPhase::Signalled { .. } | KillPhase::Killed => () } } };
    const _: () = { fn f(a0: HookRun, a1: SimTime) -> KillPhase { KillPhase::Hook(a0, a1) } };
    const _: () = { fn f(a0: SimTime) -> KillPhase { KillPhase::Signalled(a0) } };
    const _: () = { fn f() { implements!(KillPhase: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod kubelet__kubelet {
    use podlab::kubelet::kubelet::{Kubelet as _};
}

mod kubelet__log {
    use podlab::kubelet::log::{Line as _};
    use podlab::kubelet::log::Line;
    use std::fmt::Debug;
    const _: () = { fn f(is_error: bool, source: &'static str, text: String) -> Line { Line { is_error, source, text } } };
    const _: () = { fn f(a0: &'static str, a1: impl Into<String>) -> Line { Line::info(a0, a1) } };
    const _: () = { fn f(a0: &'static str, a1: impl Into<String>) -> Line { Line::error(a0, a1) } };
    const _: () = { fn f() { implements!(Line: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod kubelet__manifests {
    use podlab::kubelet::manifests::{MANIFEST_DIR as _, Manifests as _, read as _, yaml_error as _};
    use podlab::kubelet::manifests::Manifests;
    use podlab::model::Pod;
    use podlab::model::yaml::ReadError;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: [&str; 3] = podlab::kubelet::manifests::MANIFEST_DIR;
    const _: () = { fn f() { implements!(Manifests: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &str, a1: &[u8]) -> Result<Arc<Pod>, String> { podlab::kubelet::manifests::read(a0, a1) } };
    const _: () = { fn f(a0: &ReadError) -> String { podlab::kubelet::manifests::yaml_error(a0) } };
}

mod kubelet__mounts {
    use podlab::kubelet::mounts::{};
}

mod kubelet__node {
    use podlab::kubelet::node::{ipam as _, lease as _, shutdown as _, status as _};
}

mod kubelet__node__ipam {
    use podlab::kubelet::node::ipam::{Ipam as _};
}

mod kubelet__node__lease {
    use podlab::kubelet::node::lease::{NodeLease as _};
}

mod kubelet__node__shutdown {
    use podlab::kubelet::node::shutdown::{NodeShutdown as _, Terminations as _};
}

mod kubelet__node__status {
    use podlab::kubelet::node::status::{NodePreset as _, NodeStatusReporter as _};
}

mod kubelet__node_lease {
    use podlab::kubelet::node_lease::{NodeLease as _};
    use podlab::apiserver::Outcome;
    use podlab::kubelet::node_lease::NodeLease;
    use podlab::kubelet::shared::Scope;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut NodeLease, a1: &mut Scope<'_, '_>) { NodeLease::start(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeLease, a1: &mut Scope<'_, '_>) { NodeLease::on_timer(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeLease, a1: &Outcome, a2: &mut Scope<'_, '_>) { NodeLease::on_outcome(a0, a1, a2) } };
    const _: () = { fn f() { implements!(NodeLease: Send + Sync + Clone + Debug + Default) } };
}

mod kubelet__node_shutdown {
    use podlab::kubelet::node_shutdown::{NodeShutdown as _, Terminations as _};
    use podlab::kubelet::node_shutdown::NodeShutdown;
    use podlab::kubelet::node_shutdown::Terminations;
    use podlab::kubelet::pod_worker::Termination;
    use podlab::kubelet::pod_worker::Workers;
    use podlab::kubelet::shared::PodNumber;
    use podlab::kubelet::shared::Scope;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut NodeShutdown, value: bool) { it.is_done = value } };
    const _: () = { fn f(a0: &Workers, a1: &mut Scope<'_, '_>) -> Option<NodeShutdown> { NodeShutdown::begin(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeShutdown, a1: &Workers, a2: &mut Scope<'_, '_>) -> Terminations { NodeShutdown::check(a0, a1, a2) } };
    const _: () = { fn f() { implements!(NodeShutdown: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: *mut Terminations) -> *mut (Vec<(PodNumber, Termination)>) { it } };
}

mod kubelet__node_status {
    use podlab::kubelet::node_status::{NodePreset as _, NodeStatusReporter as _};
    use k8s_openapi::api::core::v1::Node;
    use podlab::apiserver::Outcome;
    use podlab::kubelet::NodePreset;
    use podlab::kubelet::node_status::NodeStatusReporter;
    use podlab::kubelet::shared::Scope;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this mut NodeStatusReporter, a1: NodePreset) { NodeStatusReporter::set_preset(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeStatusReporter, a1: &mut Scope<'_, '_>) { NodeStatusReporter::start(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeStatusReporter, a1: &Outcome, a2: &mut Scope<'_, '_>) { NodeStatusReporter::on_outcome(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeStatusReporter, a1: u64, a2: &mut Scope<'_, '_>) { NodeStatusReporter::on_timer(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeStatusReporter, a1: impl Iterator<Item = String>, a2: &mut Scope<'_, '_>) { NodeStatusReporter::set_volumes_in_use(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeStatusReporter, a1: &mut Scope<'_, '_>) { NodeStatusReporter::report_image_changes(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeStatusReporter, a1: &mut Scope<'_, '_>) { NodeStatusReporter::report(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeStatusReporter, a1: Option<&Arc<Node>>, a2: &mut Scope<'_, '_>) { NodeStatusReporter::on_node(a0, a1, a2) } };
    const _: () = { fn f() { implements!(NodeStatusReporter: Send + Sync + Clone + Debug + Default) } };
}

mod kubelet__object_cache {
    use podlab::kubelet::object_cache::{ObjectCache as _};
    use podlab::client::Ctx;
    use podlab::client::Delta;
    use podlab::client::Incoming;
    use podlab::kubelet::object_cache::ObjectCache;
    use podlab::kubelet::shared::PodNumber;
    use podlab::machine::Lookup;
    use podlab::model::Kind;
    use std::collections::BTreeSet;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut ObjectCache, a1: PodNumber, a2: Kind, a3: &str, a4: &str, a5: &mut Ctx<'_>) -> Lookup { ObjectCache::lookup(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this>(a0: &'this mut ObjectCache, a1: PodNumber, a2: &mut Ctx<'_>) { ObjectCache::release(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ObjectCache, a1: &Incoming) -> bool { ObjectCache::expects(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ObjectCache, a1: Incoming, a2: &mut Ctx<'_>) -> (Vec<Delta>, BTreeSet<PodNumber>) { ObjectCache::handle(a0, a1, a2) } };
    const _: () = { fn f() { implements!(ObjectCache: Send + Sync + Clone + Debug + Default) } };
}

mod kubelet__pleg {
    use podlab::kubelet::pleg::{Pleg as _};
    use podlab::client::Ctx;
    use podlab::engine::CauseId;
    use podlab::engine::SimDuration;
    use podlab::kubelet::pleg::Pleg;
    use podlab::kubelet::shared::PodNumber;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut Pleg, a1: SimDuration) { Pleg::set_phase(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Pleg, a1: PodNumber, a2: &mut Ctx<'_>) { Pleg::mark(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Pleg) -> BTreeMap<PodNumber, CauseId> { Pleg::relist(a0) } };
    const _: () = { fn f() { implements!(Pleg: Send + Sync + Clone + Debug + Default) } };
}

mod kubelet__pod {
    use podlab::kubelet::pod::{pleg as _, recovery as _, restart_policy as _, sandbox as _, start as _, sync as _, termination as _, worker as _};
}

mod kubelet__pod__pleg {
    use podlab::kubelet::pod::pleg::{Pleg as _};
}

mod kubelet__pod__recovery {
    use podlab::kubelet::pod::recovery::{adopt_running as _};
}

mod kubelet__pod__restart_policy {
    use podlab::kubelet::pod::restart_policy::{may_restart_all as _, policy as _, should_restart as _, should_restart_all as _, should_restart_init as _};
}

mod kubelet__pod__sandbox {
    use podlab::kubelet::pod::sandbox::{PodSandbox as _};
}

mod kubelet__pod__start {
    use podlab::kubelet::pod::start::{};
}

mod kubelet__pod__sync {
    use podlab::kubelet::pod::sync::{};
}

mod kubelet__pod__termination {
    use podlab::kubelet::pod::termination::{};
}

mod kubelet__pod__worker {
    use podlab::kubelet::pod::worker::{Activity as _, PodWorker as _, Source as _, Stage as _, Step as _, Termination as _, Workers as _};
}

mod kubelet__pod_status {
    use podlab::kubelet::pod_status::{};
}

mod kubelet__pod_worker {
    use podlab::kubelet::pod_worker::{Activity as _, PodSandbox as _, PodWorker as _, Source as _, Stage as _, StatusReport as _, Step as _, Termination as _, Workers as _};
    use k8s_openapi::api::core::v1::Container;
    use k8s_openapi::api::core::v1::LifecycleHandler;
    use podlab::apiserver::CallId;
    use podlab::apiserver::Outcome;
    use podlab::engine::CauseId;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::engine::VecMap;
    use podlab::kubelet::admission::Rejection;
    use podlab::kubelet::container_config::ConfigError;
    use podlab::kubelet::container_slot::ContainerSlot;
    use podlab::kubelet::environment::Variables;
    use podlab::kubelet::hook::HookResult;
    use podlab::kubelet::hook::HookRun;
    use podlab::kubelet::image_pull::ImageState;
    use podlab::kubelet::pod_worker::Activity;
    use podlab::kubelet::pod_worker::PodSandbox;
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::kubelet::pod_worker::Source;
    use podlab::kubelet::pod_worker::Stage;
    use podlab::kubelet::pod_worker::StatusReport;
    use podlab::kubelet::pod_worker::Step;
    use podlab::kubelet::pod_worker::Termination;
    use podlab::kubelet::pod_worker::Workers;
    use podlab::kubelet::probe::ProbeKind;
    use podlab::kubelet::probe::ProbeResult;
    use podlab::kubelet::resize::Resize;
    use podlab::kubelet::shared::PodNumber;
    use podlab::kubelet::shared::Scope;
    use podlab::kubelet::trace_path::TracePath;
    use podlab::kubelet::volume_manager::PodVolumes;
    use podlab::machine::ContainerConfig;
    use podlab::machine::ContainerId;
    use podlab::machine::Machine;
    use podlab::machine::MachineEventKind;
    use podlab::machine::Mount;
    use podlab::machine::PullId;
    use podlab::machine::SandboxId;
    use podlab::model::LazyPodStatus;
    use podlab::model::Pod;
    use podlab::model::PodPhase;
    use podlab::model::Resources;
    use std::collections::VecDeque;
    use std::fmt::Debug;
    use std::net::IpAddr;
    use std::sync::Arc;
    const _: () = { fn f(id: SandboxId, ip: IpAddr, owns_ip: bool) -> PodSandbox { PodSandbox { id, ip, owns_ip } } };
    const _: () = { fn f() { implements!(PodSandbox: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(status: Arc<LazyPodStatus>, final_phase: Option<PodPhase>, in_flight: Option<CallId>, is_stale: bool, is_acknowledged: bool, is_delete_sent: bool, retry_at: Option<SimTime>) -> StatusReport { StatusReport { status, final_phase, in_flight, is_stale, is_acknowledged, is_delete_sent, retry_at } } };
    const _: () = { fn f() { implements!(StatusReport: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: Stage) { match it { Stage::Sync | Stage::Terminating | Stage::Terminated => () } } };
    const _: () = { fn f() { implements!(Stage: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(it: Source) { match it { Source::Api | Source::File { .. } => () } } };
    const _: () = { fn f(mirror: Option<Arc<Pod>>, is_mirror_requested: bool) -> Source { Source::File { mirror, is_mirror_requested } } };
    const _: () = { fn f() { implements!(Source: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Activity) { match it { Activity::Idle | Activity::Mounting | Activity::Sandbox | Activity::Container { .. } | Activity::Stopping | Activity::AwaitingRelist => () } } };
    const _: () = { fn f(a0: usize, a1: Step) -> Activity { Activity::Container(a0, a1) } };
    const _: () = { fn f() { implements!(Activity: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Step) { match it { Step::Pulling { .. } | Step::ReadingPullSecrets | Step::ReadingObjects | Step::Creating | Step::Starting { .. } | Step::Hook { .. } | Step::StoppingAfterHook => () } } };
    const _: () = { fn f(a0: PullId) -> Step { Step::Pulling(a0) } };
    const _: () = { fn f(a0: ContainerId) -> Step { Step::Starting(a0) } };
    const _: () = { fn f(a0: HookRun) -> Step { Step::Hook(a0) } };
    const _: () = { fn f() { implements!(Step: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(reason: Arc<str>, message: Arc<str>, grace: Option<u64>, is_disruption: bool, is_rejection: bool) -> Termination { Termination { reason, message, grace, is_disruption, is_rejection } } };
    const _: () = { fn f() { implements!(Termination: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: *mut Workers) -> *mut (VecMap<PodNumber, Arc<PodWorker>>) { it } };
    const _: () = { fn f(number: PodNumber, pod: Arc<Pod>, resize: Resize, requests: Resources, has_storage_limits: bool, source: Source, stage: Stage, is_gone: bool, seen_at: SimTime, sandbox: Option<PodSandbox>, old_sandboxes: Vec<SandboxId>, last_ip: Option<IpAddr>, slots: Vec<ContainerSlot>, volumes: PodVolumes, activity: Activity, to_start: VecDeque<usize>, sync_again: bool, retry_after: Option<SimDuration>, sync_at: Option<SimTime>, step_at: Option<SimTime>, refresh_at: Option<SimTime>, termination: Option<Termination>, kill_timeout_at: Option<SimTime>, grace: Option<u64>, report: StatusReport, cause: CauseId) -> PodWorker { PodWorker { number, pod, resize, requests, has_storage_limits, source, stage, is_gone, seen_at, sandbox, old_sandboxes, last_ip, slots, volumes, activity, to_start, sync_again, retry_after, sync_at, step_at, refresh_at, termination, kill_timeout_at, grace, report, cause } } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::retry(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: SimDuration) { PodWorker::retry_within(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: SimDuration, a2: &mut Scope<'_, '_>) { PodWorker::sync_after(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: SimDuration, a2: &mut Scope<'_, '_>) { PodWorker::step_after(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: SimDuration, a2: &mut Scope<'_, '_>) { PodWorker::refresh_after(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: SandboxId, a2: IpAddr, a3: &mut Scope<'_, '_>) { PodWorker::set_sandbox(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::drop_sandbox(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::check_kill_timeout(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &'static str, a3: &str, a4: &mut Scope<'_, '_>) { PodWorker::record_start_failure(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::drop_dead_containers(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: ContainerId, a2: &str, a3: &mut Scope<'_, '_>) { PodWorker::note_not_modelled(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker) -> u64 { PodWorker::spec_grace(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker) -> String { PodWorker::full_name(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &str, a3: u64, a4: &mut Scope<'_, '_>) { PodWorker::begin_kill(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: HookRun, a3: HookResult, a4: &mut Scope<'_, '_>) { PodWorker::pre_stop_ended(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::process_due_kills(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: u64, a3: &mut Scope<'_, '_>) { PodWorker::shorten_kill(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::signal_waiting_sidecars(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &'static str, a3: impl Into<Arc<str>>) { PodWorker::set_waiting_reason(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &LifecycleHandler, a3: &mut Scope<'_, '_>) -> Option<HookRun> { PodWorker::begin_hook(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &mut Scope<'_, '_>) { PodWorker::start_probes(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &mut Scope<'_, '_>) { PodWorker::stop_probes(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::trigger_probes(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker) { PodWorker::keep_only_readiness_probes(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: ProbeKind, a3: ProbeResult, a4: &mut Scope<'_, '_>) { PodWorker::on_probe_result(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker, a1: usize, a2: ProbeKind) -> String { PodWorker::probe_address(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker, a1: usize, a2: ProbeKind) -> String { PodWorker::probe_url(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker, a1: usize, a2: ProbeKind) -> (String, SimDuration) { PodWorker::probe_command(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::refresh_volumes(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::refresh_downward(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::unmount(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &mut Scope<'_, '_>) -> Result<ContainerConfig, ConfigError> { PodWorker::container_config(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &Container, a2: u32, a3: &Variables, a4: &mut Scope<'_, '_>) -> Result<Vec<Mount>, ConfigError> { PodWorker::mounts(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::send_status(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::reconcile_readiness(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker, a1: &Scope<'_, '_>) -> (LazyPodStatus, Option<PodPhase>) { PodWorker::compute_status(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::start_next(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &mut Scope<'_, '_>) -> bool { PodWorker::begin_container(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &mut Scope<'_, '_>) -> ImageState { PodWorker::ensure_image(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &MachineEventKind, a2: &mut Scope<'_, '_>) { PodWorker::on_pull(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &mut Scope<'_, '_>) { PodWorker::begin_create(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &mut Scope<'_, '_>) { PodWorker::create_container(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: ContainerId, a3: &mut Scope<'_, '_>) { PodWorker::start_process(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: HookRun, a3: HookResult, a4: &mut Scope<'_, '_>) { PodWorker::on_hook(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: &mut Scope<'_, '_>) { PodWorker::post_start_done(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: String, a3: &mut Scope<'_, '_>) { PodWorker::post_start_failed(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::container_failed(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::sync_pod(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::begin_mount(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::try_mount(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::process_due_volumes(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::on_volumes_mounted(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::make_sandbox(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::sync_containers(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::start_stopped(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: usize, a2: ProbeKind, a3: &mut Scope<'_, '_>) { PodWorker::on_probe_timer(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::on_object(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker) -> bool { PodWorker::waits_for_node(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::node_changed(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: Termination, a2: &mut Scope<'_, '_>) { PodWorker::kill_pod(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &Rejection, a2: &mut Scope<'_, '_>) { PodWorker::reject(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::terminate(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::sync_terminating(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::tear_down_sandbox(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::sync_terminated(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::unmount_and_delete(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::delete_when_reported(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &Outcome, a2: &mut Scope<'_, '_>) { PodWorker::on_status_outcome(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &Outcome, a2: &mut Scope<'_, '_>) { PodWorker::on_delete_outcome(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: ContainerId, a2: &mut Scope<'_, '_>) { PodWorker::on_exit(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::on_deleted_from_api(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker) -> bool { PodWorker::is_finished(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::forget(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: Arc<Pod>, a2: CauseId, a3: &mut Scope<'_, '_>) { PodWorker::update(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: PodNumber, a1: Arc<Pod>, a2: Source, a3: SimTime, a4: CauseId) -> PodWorker { PodWorker::new(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker) -> bool { PodWorker::has_released_resources(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker) -> TracePath<'this> { PodWorker::path(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker, a1: usize) -> TracePath<'this> { PodWorker::container_path(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker) -> bool { PodWorker::is_host_network(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker, a1: &Machine) -> bool { PodWorker::has_running(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this PodWorker) -> Option<&'this Arc<Pod>> { PodWorker::api_pod(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::sync(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::finish_sync(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::take_immediate_steps(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::on_wake(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodWorker, a1: &mut Scope<'_, '_>) { PodWorker::publish(a0, a1) } };
    const _: () = { fn f() { implements!(PodWorker: Send + Sync + Clone + Debug) } };
}

mod kubelet__preemption {
    use podlab::kubelet::preemption::{is_critical as _, preempt as _, victims as _};
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::kubelet::shared::PodNumber;
    use podlab::kubelet::shared::Scope;
    use std::collections::BTreeMap;
    const _: () = { fn f(a0: &PodWorker) -> bool { podlab::kubelet::preemption::is_critical(a0) } };
    const _: () = { fn f(a0: &PodWorker, a1: &[&PodWorker], a2: &BTreeMap<String, String>) -> Vec<PodNumber> { podlab::kubelet::preemption::victims(a0, a1, a2) } };
    const _: () = { fn f(a0: &mut PodWorker, a1: &mut Scope<'_, '_>) { podlab::kubelet::preemption::preempt(a0, a1) } };
}

mod kubelet__probe {
    use podlab::kubelet::probe::{Attempt as _, ProbeKind as _, ProbeResult as _, ProbeWorker as _, control_plane as _, parse_timer_number as _};
    use podlab::engine::SimTime;
    use podlab::kubelet::probe::Attempt;
    use podlab::kubelet::probe::ProbeKind;
    use podlab::kubelet::probe::ProbeResult;
    use podlab::kubelet::probe::ProbeWorker;
    use podlab::machine::ExecId;
    use podlab::machine::SocketId;
    use std::fmt::Debug;
    const _: () = { fn f(it: ProbeKind) { match it { ProbeKind::Startup | ProbeKind::Liveness | ProbeKind::Readiness => () } } };
    const _: () = { fn f() -> [ProbeKind; 3] { ProbeKind::ALL } };
    const _: () = { fn f(a0: ProbeKind) -> &'static str { ProbeKind::as_str(a0) } };
    const _: () = { fn f() { implements!(ProbeKind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(it: Attempt) { match it { Attempt::Exec { .. } | Attempt::Socket { .. } => () } } };
    const _: () = { fn f(a0: ExecId) -> Attempt { Attempt::Exec(a0) } };
    const _: () = { fn f(a0: SocketId, a1: SimTime) -> Attempt { Attempt::Socket(a0, a1) } };
    const _: () = { fn f() { implements!(Attempt: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut ProbeWorker, value: ProbeKind) { it.kind = value } };
    const _: () = { fn f(it: &mut ProbeWorker, value: Option<SimTime>) { it.next_at = value } };
    const _: () = { fn f(it: &mut ProbeWorker, value: Option<Attempt>) { it.attempt = value } };
    const _: () = { fn f() { implements!(ProbeWorker: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: ProbeResult) { match it { ProbeResult::Success | ProbeResult::Warning { .. } | ProbeResult::Failure { .. } | ProbeResult::Unknown { .. } => () } } };
    const _: () = { fn f(a0: String) -> ProbeResult { ProbeResult::Warning(a0) } };
    const _: () = { fn f(a0: String) -> ProbeResult { ProbeResult::Failure(a0) } };
    const _: () = { fn f(a0: String) -> ProbeResult { ProbeResult::Unknown(a0) } };
    const _: () = { fn f() { implements!(ProbeResult: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: u64) -> Option<(u64, usize, ProbeKind)> { podlab::kubelet::probe::parse_timer_number(a0) } };
}

mod kubelet__probe__control_plane {
    use podlab::kubelet::probe::control_plane::{Reply as _, reply as _};
    use k8s_openapi::api::core::v1::Container;
    use k8s_openapi::api::core::v1::Probe;
    use podlab::kubelet::probe::control_plane::Reply;
    use podlab::model::Pod;
    use std::fmt::Debug;
    use std::net::IpAddr;
    const _: () = { fn f(it: Reply) { match it { Reply::Healthy | Reply::Status { .. } | Reply::OtherPort { .. } => () } } };
    const _: () = { fn f(a0: u16) -> Reply { Reply::Status(a0) } };
    const _: () = { fn f(a0: u16) -> Reply { Reply::OtherPort(a0) } };
    const _: () = { fn f() { implements!(Reply: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Probe, a1: &Container, a2: &Pod, a3: IpAddr) -> Option<Reply> { podlab::kubelet::probe::control_plane::reply(a0, a1, a2, a3) } };
}

mod kubelet__probe_result {
    use podlab::kubelet::probe_result::{interpret as _};
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::kubelet::probe::ProbeKind;
    use podlab::kubelet::probe::ProbeResult;
    use podlab::machine::MachineEventKind;
    const _: () = { fn f(a0: &PodWorker, a1: usize, a2: ProbeKind, a3: &MachineEventKind) -> Option<ProbeResult> { podlab::kubelet::probe_result::interpret(a0, a1, a2, a3) } };
}

mod kubelet__pull_secrets {
    use podlab::kubelet::pull_secrets::{are_known as _, credentials as _};
    use podlab::kubelet::shared::PodNumber;
    use podlab::kubelet::shared::Scope;
    use podlab::machine::Credentials;
    use podlab::model::Pod;
    use std::sync::Arc;
    const _: () = { fn f(a0: PodNumber, a1: &Arc<Pod>, a2: &mut Scope<'_, '_>) -> (Vec<Credentials>, Vec<String>) { podlab::kubelet::pull_secrets::credentials(a0, a1, a2) } };
    const _: () = { fn f(a0: PodNumber, a1: &Arc<Pod>, a2: &mut Scope<'_, '_>) -> bool { podlab::kubelet::pull_secrets::are_known(a0, a1, a2) } };
}

mod kubelet__qos {
    use podlab::kubelet::qos::{SYSTEM_CRITICAL as _, oom_score_adj as _};
    use k8s_openapi::api::core::v1::Container;
    use podlab::model::Pod;
    const _: i32 = podlab::kubelet::qos::SYSTEM_CRITICAL;
    const _: () = { fn f(a0: &Pod, a1: &Container, a2: u64) -> i32 { podlab::kubelet::qos::oom_score_adj(a0, a1, a2) } };
}

mod kubelet__recovery {
    use podlab::kubelet::recovery::{adopt_running as _};
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::kubelet::shared::Scope;
    const _: () = { fn f(a0: &mut PodWorker, a1: &mut Scope<'_, '_>) -> bool { podlab::kubelet::recovery::adopt_running(a0, a1) } };
}

mod kubelet__resize {
    use podlab::kubelet::resize::{CONDITIONS as _, Resize as _};
    use podlab::kubelet::resize::Resize;
    use podlab::model::Pod;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: [&str; 2] = podlab::kubelet::resize::CONDITIONS;
    const _: () = { fn f(it: &mut Resize, value: Option<Arc<Pod>>) { it.wanted = value } };
    const _: () = { fn f() { implements!(Resize: Send + Sync + Clone + Debug + Default) } };
}

mod kubelet__resources {
    use podlab::kubelet::resources::{admission as _, cpu_manager as _, preemption as _, qos as _, resize as _};
}

mod kubelet__resources__admission {
    use podlab::kubelet::resources::admission::{Rejection as _, Room as _, admit as _};
}

mod kubelet__resources__cpu_manager {
    use podlab::kubelet::resources::cpu_manager::{CpuManager as _};
}

mod kubelet__resources__preemption {
    use podlab::kubelet::resources::preemption::{is_critical as _, preempt as _, victims as _};
}

mod kubelet__resources__qos {
    use podlab::kubelet::resources::qos::{SYSTEM_CRITICAL as _, oom_score_adj as _};
}

mod kubelet__resources__resize {
    use podlab::kubelet::resources::resize::{CONDITIONS as _, Resize as _};
}

mod kubelet__restart_policy {
    use podlab::kubelet::restart_policy::{may_restart_all as _, policy as _, should_restart as _, should_restart_all as _, should_restart_init as _};
    use k8s_openapi::api::core::v1::Container;
    use podlab::model::Pod;
    const _: () = { fn f(a0: &Pod, a1: &Container, a2: i32) -> bool { podlab::kubelet::restart_policy::should_restart(a0, a1, a2) } };
    const _: () = { fn f(a0: &Pod, a1: &Container, a2: i32) -> bool { podlab::kubelet::restart_policy::should_restart_all(a0, a1, a2) } };
    const _: () = { fn f(a0: &Container) -> bool { podlab::kubelet::restart_policy::may_restart_all(a0) } };
    const _: () = { fn f<'a>(a0: &'a Pod, a1: &'a Container) -> &'a str { podlab::kubelet::restart_policy::policy(a0, a1) } };
    const _: () = { fn f(a0: &Pod, a1: &Container, a2: i32) -> bool { podlab::kubelet::restart_policy::should_restart_init(a0, a1, a2) } };
}

mod kubelet__sandbox {
    use podlab::kubelet::sandbox::{};
}

mod kubelet__server {
    use podlab::kubelet::server::{cadvisor as _, streams as _, summary as _};
}

mod kubelet__server__cadvisor {
    use podlab::kubelet::server::cadvisor::{ContainerCounters as _, Counters as _, ResourceMetrics as _};
}

mod kubelet__server__streams {
    use podlab::kubelet::server::streams::{StreamId as _, StreamInput as _, Streams as _, attach as _, exec as _, exec_target as _, follow as _, logs as _, on_follow_timer as _, write_input as _};
}

mod kubelet__server__summary {
    use podlab::kubelet::server::summary::{};
}

mod kubelet__service_env {
    use podlab::kubelet::service_env::{ServiceEnvCache as _};
    use podlab::client::Informer;
    use podlab::kubelet::service_env::ServiceEnvCache;
    use podlab::machine::ServiceVariables;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut ServiceEnvCache, a1: &Informer, a2: &str, a3: bool) -> ServiceVariables { ServiceEnvCache::variables(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(ServiceEnvCache: Send + Sync + Clone + Debug + Default) } };
}

mod kubelet__shared {
    use podlab::kubelet::shared::{Call as _, Owners as _, PodNumber as _, Requester as _, Scope as _, Shared as _, purpose as _};
    use k8s_openapi::api::core::v1::Node;
    use podlab::apiserver::CallId;
    use podlab::client::Ctx;
    use podlab::client::EventType;
    use podlab::client::Informer;
    use podlab::client::Recorder;
    use podlab::engine::CauseId;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::engine::VecMap;
    use podlab::kubelet::KubeletConfig;
    use podlab::kubelet::NodeNetwork;
    use podlab::kubelet::StreamId;
    use podlab::kubelet::admission::Room;
    use podlab::kubelet::cpu_manager::CpuManager;
    use podlab::kubelet::eviction::Pressure;
    use podlab::kubelet::ipam::Ipam;
    use podlab::kubelet::object_cache::ObjectCache;
    use podlab::kubelet::pleg::Pleg;
    use podlab::kubelet::probe::ProbeKind;
    use podlab::kubelet::service_env::ServiceEnvCache;
    use podlab::kubelet::shared::Call;
    use podlab::kubelet::shared::Owners;
    use podlab::kubelet::shared::PodNumber;
    use podlab::kubelet::shared::Requester;
    use podlab::kubelet::shared::Scope;
    use podlab::kubelet::shared::Shared;
    use podlab::kubelet::streams::Streams;
    use podlab::machine::ContainerId;
    use podlab::machine::DnsConfig;
    use podlab::machine::ExecId;
    use podlab::machine::Machine;
    use podlab::machine::PullId;
    use podlab::machine::SandboxId;
    use podlab::machine::SocketId;
    use podlab::machine::VolumePlugins;
    use podlab::model::Pod;
    use std::collections::BTreeMap;
    use std::collections::BTreeSet;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: *mut PodNumber) -> *mut (u64) { it } };
    const _: () = { fn f(it: Call) { match it { Call::Node | Call::CsiNode | Call::Lease | Call::Status { .. } | Call::Delete { .. } | Call::Mirror { .. } => () } } };
    const _: () = { fn f(a0: PodNumber) -> Call { Call::Status(a0) } };
    const _: () = { fn f(a0: PodNumber) -> Call { Call::Delete(a0) } };
    const _: () = { fn f(a0: PodNumber) -> Call { Call::Mirror(a0) } };
    const _: () = { fn f() { implements!(Call: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Requester) { match it { Requester::Probe { .. } | Requester::Hook { .. } | Requester::Session { .. } => () } } };
    const _: () = { fn f(a0: PodNumber, a1: usize, a2: ProbeKind) -> Requester { Requester::Probe(a0, a1, a2) } };
    const _: () = { fn f(a0: PodNumber, a1: usize) -> Requester { Requester::Hook(a0, a1) } };
    const _: () = { fn f(a0: StreamId) -> Requester { Requester::Session(a0) } };
    const _: () = { fn f() { implements!(Requester: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(sandboxes: VecMap<SandboxId, PodNumber>, containers: VecMap<ContainerId, PodNumber>, pulls: VecMap<PullId, PodNumber>, execs: BTreeMap<ExecId, Requester>, sockets: BTreeMap<SocketId, Requester>) -> Owners { Owners { sandboxes, containers, pulls, execs, sockets } } };
    const _: () = { fn f() { implements!(Owners: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: &mut Shared, value: Arc<KubeletConfig>) { it.config = value } };
    const _: () = { fn f(it: &mut Shared, value: Recorder) { it.recorder = value } };
    const _: () = { fn f(it: &mut Shared, value: Ipam) { it.ipam = value } };
    const _: () = { fn f(it: &mut Shared, value: Informer) { it.services = value } };
    const _: () = { fn f(it: &mut Shared, value: ServiceEnvCache) { it.service_env = value } };
    const _: () = { fn f(it: &mut Shared, value: Informer) { it.node = value } };
    const _: () = { fn f(it: &mut Shared, value: Option<Arc<Node>>) { it.own_node = value } };
    const _: () = { fn f(it: &mut Shared, value: Option<Arc<DnsConfig>>) { it.last_dns = value } };
    const _: () = { fn f(it: &mut Shared, value: ObjectCache) { it.objects = value } };
    const _: () = { fn f(it: &mut Shared, value: VecMap<CallId, Call>) { it.calls = value } };
    const _: () = { fn f(it: &mut Shared, value: Owners) { it.owners = value } };
    const _: () = { fn f(it: &mut Shared, value: Pleg) { it.pleg = value } };
    const _: () = { fn f(it: &mut Shared, value: Streams) { it.streams = value } };
    const _: () = { fn f(it: &mut Shared, value: BTreeSet<PodNumber>) { it.resizes = value } };
    const _: () = { fn f(it: &mut Shared, value: VecMap<PodNumber, SimTime>) { it.silent = value } };
    const _: () = { fn f(it: &mut Shared, value: bool) { it.disks_changed = value } };
    const _: () = { fn f(it: &mut Shared, value: Room) { it.room = value } };
    const _: () = { fn f(it: &mut Shared, value: NodeNetwork) { it.network = value } };
    const _: () = { fn f(it: &mut Shared, value: CpuManager) { it.cpus = value } };
    const _: () = { fn f(it: &mut Shared, value: Pressure) { it.pressure = value } };
    const _: () = { fn f(it: &mut Shared, value: bool) { it.is_shutting_down = value } };
    const _: () = { fn f() { implements!(Shared: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'a, 'c>(shared: &'a mut Shared, machine: &'a mut Machine, volumes: &'a mut dyn VolumePlugins, ctx: &'a mut Ctx<'c>) -> Scope<'a, 'c> { Scope { shared, machine, volumes, ctx } } };
    const _: () = { fn f<'this, 'own>(a0: &'this Scope<'own, 'own>) -> SimTime { <Scope<'own, 'own>>::now(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Scope<'own, 'own>) -> CauseId { <Scope<'own, 'own>>::cause(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Scope<'own, 'own>) -> Arc<str> { <Scope<'own, 'own>>::node_name(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Scope<'own, 'own>) -> Option<&'this Arc<Node>> { <Scope<'own, 'own>>::node(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Scope<'own, 'own>, a1: PodNumber, a2: SimTime) { <Scope<'own, 'own>>::wake(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Scope<'own, 'own>, a1: SimDuration) -> SimDuration { <Scope<'own, 'own>>::jittered(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Scope<'own, 'own>, a1: &Arc<Pod>, a2: EventType, a3: &str, a4: impl AsRef<str>) { <Scope<'own, 'own>>::pod_event(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Scope<'own, 'own>, a1: &Arc<Pod>, a2: String, a3: EventType, a4: &str, a5: impl AsRef<str>) { <Scope<'own, 'own>>::field_event(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Scope<'own, 'own>, a1: EventType, a2: &str, a3: impl AsRef<str>) { <Scope<'own, 'own>>::node_event(a0, a1, a2, a3) } };
}

mod kubelet__shared__purpose {
    use podlab::kubelet::shared::purpose::{CSI_NODE as _, FIRST_STATUS as _, FOLLOW as _, LEASE as _, NODE_STATUS as _, PLEG as _, POD as _, PROBE as _, SHUTDOWN as _};
    const _: u16 = podlab::kubelet::shared::purpose::POD;
    const _: u16 = podlab::kubelet::shared::purpose::PLEG;
    const _: u16 = podlab::kubelet::shared::purpose::LEASE;
    const _: u16 = podlab::kubelet::shared::purpose::NODE_STATUS;
    const _: u16 = podlab::kubelet::shared::purpose::PROBE;
    const _: u16 = podlab::kubelet::shared::purpose::FOLLOW;
    const _: u16 = podlab::kubelet::shared::purpose::SHUTDOWN;
    const _: u16 = podlab::kubelet::shared::purpose::CSI_NODE;
    const _: u16 = podlab::kubelet::shared::purpose::FIRST_STATUS;
}

mod kubelet__static_pods {
    use podlab::kubelet::static_pods::{MIRROR_ANNOTATION as _, create_mirror as _, from_manifest as _, is_mirror as _, manifests as _, on_manifest_removed as _, on_mirror as _, on_outcome as _};
    use podlab::apiserver::Outcome;
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::kubelet::shared::PodNumber;
    use podlab::kubelet::shared::Scope;
    use podlab::model::Pod;
    use std::sync::Arc;
    const _: &str = podlab::kubelet::static_pods::MIRROR_ANNOTATION;
    const _: () = { fn f(a0: &Pod, a1: &Scope<'_, '_>) -> Arc<Pod> { podlab::kubelet::static_pods::from_manifest(a0, a1) } };
    const _: () = { fn f(a0: PodNumber, a1: &Arc<Pod>, a2: &mut Scope<'_, '_>) { podlab::kubelet::static_pods::create_mirror(a0, a1, a2) } };
    const _: () = { fn f(a0: &Pod) -> bool { podlab::kubelet::static_pods::is_mirror(a0) } };
    const _: () = { fn f(a0: &mut PodWorker, a1: Option<Arc<Pod>>, a2: &mut Scope<'_, '_>) { podlab::kubelet::static_pods::on_mirror(a0, a1, a2) } };
    const _: () = { fn f(a0: &mut PodWorker, a1: &Outcome, a2: &mut Scope<'_, '_>) { podlab::kubelet::static_pods::on_outcome(a0, a1, a2) } };
    const _: () = { fn f(a0: &mut PodWorker, a1: &mut Scope<'_, '_>) { podlab::kubelet::static_pods::on_manifest_removed(a0, a1) } };
}

mod kubelet__static_pods__manifests {
    use podlab::kubelet::static_pods::manifests::{MANIFEST_DIR as _, Manifests as _, read as _, yaml_error as _};
}

mod kubelet__status {
    use podlab::kubelet::status::{conditions as _, generator as _, manager as _, termination_message as _};
}

mod kubelet__status__conditions {
    use podlab::kubelet::status::conditions::{ConditionValue as _, pod_conditions as _};
}

mod kubelet__status__generator {
    use podlab::kubelet::status::generator::{};
}

mod kubelet__status__manager {
    use podlab::kubelet::status::manager::{StatusReport as _};
}

mod kubelet__status__termination_message {
    use podlab::kubelet::status::termination_message::{of as _};
}

mod kubelet__status_manager {
    use podlab::kubelet::status_manager::{};
}

mod kubelet__streams {
    use podlab::kubelet::streams::{StreamId as _, StreamInput as _, Streams as _, attach as _, exec as _, exec_target as _, follow as _, logs as _, on_follow_timer as _, write_input as _};
    use podlab::apiserver::ExecOptions;
    use podlab::apiserver::LogOptions;
    use podlab::apiserver::StreamChunk;
    use podlab::engine::SimTime;
    use podlab::kubelet::StreamId;
    use podlab::kubelet::StreamInput;
    use podlab::kubelet::pod_worker::PodWorker;
    use podlab::kubelet::shared::Scope;
    use podlab::kubelet::streams::Streams;
    use podlab::machine::ContainerId;
    use podlab::machine::Machine;
    use podlab::machine::MachineEventKind;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut Streams) -> Vec<(StreamId, Result<StreamChunk, String>)> { Streams::take(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Streams, a1: StreamId, a2: &MachineEventKind) { Streams::on_exec(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Streams: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &PodWorker, a1: &LogOptions, a2: &Machine, a3: SimTime) -> Result<String, String> { podlab::kubelet::streams::logs(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &PodWorker, a1: StreamId, a2: &LogOptions, a3: &mut Scope<'_, '_>) -> Result<String, String> { podlab::kubelet::streams::follow(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: StreamId, a1: &mut Scope<'_, '_>) { podlab::kubelet::streams::on_follow_timer(a0, a1) } };
    const _: () = { fn f(a0: &PodWorker, a1: &ExecOptions, a2: &Machine) -> Result<(usize, ContainerId), String> { podlab::kubelet::streams::exec_target(a0, a1, a2) } };
    const _: () = { fn f(a0: &PodWorker, a1: StreamId, a2: &ExecOptions, a3: &mut Scope<'_, '_>) -> Result<(), String> { podlab::kubelet::streams::exec(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &PodWorker, a1: StreamId, a2: &ExecOptions, a3: &mut Scope<'_, '_>) -> Result<(), String> { podlab::kubelet::streams::attach(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: StreamId, a1: &StreamInput, a2: &mut Scope<'_, '_>) { podlab::kubelet::streams::write_input(a0, a1, a2) } };
}

mod kubelet__summary {
    use podlab::kubelet::summary::{};
}

mod kubelet__sync_pod {
    use podlab::kubelet::sync_pod::{};
}

mod kubelet__termination {
    use podlab::kubelet::termination::{};
}

mod kubelet__termination_message {
    use podlab::kubelet::termination_message::{of as _};
    use k8s_openapi::api::core::v1::Container;
    use podlab::machine::ContainerStatus;
    use podlab::machine::Exit;
    use podlab::machine::Machine;
    const _: () = { fn f(a0: &ContainerStatus, a1: &Exit, a2: &Container, a3: &Machine) -> String { podlab::kubelet::termination_message::of(a0, a1, a2, a3) } };
}

mod kubelet__trace_path {
    use podlab::kubelet::trace_path::{TracePath as _};
    use podlab::kubelet::trace_path::TracePath;
    use podlab::model::Pod;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'a>(pod: &'a Pod, container: Option<&'a str>) -> TracePath<'a> { TracePath { pod, container } } };
    const _: () = { fn f() { implements!(TracePath<'static>: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f() { implements!(Arc<str>: From<TracePath<'static>>) } };
}

mod kubelet__volume {
    use podlab::kubelet::volume::{csi_node as _, manager as _, mounts as _};
}

mod kubelet__volume__csi_node {
    use podlab::kubelet::volume::csi_node::{CsiNodeReporter as _};
}

mod kubelet__volume__manager {
    use podlab::kubelet::volume::manager::{PodVolumes as _};
}

mod kubelet__volume__mounts {
    use podlab::kubelet::volume::mounts::{};
}

mod kubelet__volume_manager {
    use podlab::kubelet::volume_manager::{PodVolumes as _};
    use podlab::engine::VecMap;
    use podlab::kubelet::volume_manager::PodVolumes;
    use podlab::machine::MountedVolume;
    use podlab::machine::VolumeHandle;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut PodVolumes, value: VecMap<Arc<str>, MountedVolume>) { it.mounted = value } };
    const _: () = { fn f(it: &mut PodVolumes, value: Vec<VolumeHandle>) { it.copies = value } };
    const _: () = { fn f() { implements!(PodVolumes: Send + Sync + Clone + Debug + Default) } };
}
