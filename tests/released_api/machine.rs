// Written by generate.py.

mod machine {
    use podlab::machine::{Catalogue as _, Certificate as _, Cgroup as _, ChannelId as _, Connection as _, ConntrackTable as _, ContainerConfig as _, ContainerId as _, ContainerState as _, ContainerStatus as _, Credentials as _, DnsConfig as _, DnsData as _, DnsOutcome as _, DnsRecord as _, ExecConfig as _, ExecId as _, Exit as _, ExitReason as _, Expectations as _, Happening as _, HttpRequest as _, HttpResponse as _, ImageInfo as _, Ledger as _, LogLine as _, LogStream as _, Lookup as _, Machine as _, MachineConfig as _, MachineEvent as _, MachineEventKind as _, Message as _, Mount as _, MountSource as _, MountedVolume as _, Outgoing as _, OutgoingId as _, OutgoingResult as _, PortMapping as _, Privileges as _, ProcessExit as _, ProcessInfo as _, PullId as _, RAW_TCP as _, RecordType as _, Registries as _, RegistryState as _, RuntimeError as _, SandboxConfig as _, SandboxId as _, SecurityProfile as _, ServiceVariables as _, Signal as _, SignalOutcome as _, SignalRecord as _, SignalSender as _, SocketId as _, SocketOutcome as _, StreamOptions as _, TerminationRecord as _, UDP as _, Usage as _, VerifyError as _, VolumeCleanup as _, VolumeError as _, VolumeHandle as _, VolumeObjects as _, VolumeOptions as _, VolumePlugins as _, VolumeRequest as _, certificate as _, command as _, compat as _, container as _, cri as _, csi as _, data as _, error as _, event as _, flags as _, fs as _, guest as _, http as _, id as _, image as _, kernel as _, options as _, privileges as _, program as _, ready as _, resolved_address as _, runtime as _, sandbox as _, security as _, service_variables as _, shell as _, signal as _, signal_outcome as _, socket as _};
    use k8s_openapi::api::core::v1::Node;
    use k8s_openapi::api::core::v1::PersistentVolumeClaim;
    use k8s_openapi::api::core::v1::Volume;
    use k8s_openapi::api::storage::v1::CSINodeDriver;
    use podlab::engine::CauseId;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::machine::Catalogue;
    use podlab::machine::Certificate;
    use podlab::machine::Cgroup;
    use podlab::machine::ChannelId;
    use podlab::machine::Connection;
    use podlab::machine::ConntrackTable;
    use podlab::machine::ContainerConfig;
    use podlab::machine::ContainerId;
    use podlab::machine::ContainerState;
    use podlab::machine::ContainerStatus;
    use podlab::machine::Credentials;
    use podlab::machine::DnsConfig;
    use podlab::machine::DnsData;
    use podlab::machine::DnsOutcome;
    use podlab::machine::DnsRecord;
    use podlab::machine::ExecConfig;
    use podlab::machine::ExecId;
    use podlab::machine::Exit;
    use podlab::machine::ExitReason;
    use podlab::machine::Expectations;
    use podlab::machine::Happening;
    use podlab::machine::HttpRequest;
    use podlab::machine::HttpResponse;
    use podlab::machine::ImageInfo;
    use podlab::machine::Ledger;
    use podlab::machine::LogLine;
    use podlab::machine::LogStream;
    use podlab::machine::Lookup;
    use podlab::machine::Machine;
    use podlab::machine::MachineConfig;
    use podlab::machine::MachineEvent;
    use podlab::machine::MachineEventKind;
    use podlab::machine::Message;
    use podlab::machine::Mount;
    use podlab::machine::MountSource;
    use podlab::machine::MountedVolume;
    use podlab::machine::Outgoing;
    use podlab::machine::OutgoingId;
    use podlab::machine::OutgoingResult;
    use podlab::machine::PortMapping;
    use podlab::machine::Privileges;
    use podlab::machine::ProcessExit;
    use podlab::machine::ProcessInfo;
    use podlab::machine::PullId;
    use podlab::machine::RecordType;
    use podlab::machine::Registries;
    use podlab::machine::RegistryState;
    use podlab::machine::RuntimeError;
    use podlab::machine::SandboxConfig;
    use podlab::machine::SandboxId;
    use podlab::machine::SecurityProfile;
    use podlab::machine::ServiceVariables;
    use podlab::machine::Signal;
    use podlab::machine::SignalOutcome;
    use podlab::machine::SignalRecord;
    use podlab::machine::SignalSender;
    use podlab::machine::SocketId;
    use podlab::machine::SocketOutcome;
    use podlab::machine::StreamOptions;
    use podlab::machine::TerminationRecord;
    use podlab::machine::Usage;
    use podlab::machine::VerifyError;
    use podlab::machine::VolumeCleanup;
    use podlab::machine::VolumeError;
    use podlab::machine::VolumeHandle;
    use podlab::machine::VolumeObjects;
    use podlab::machine::VolumeOptions;
    use podlab::machine::VolumePlugins;
    use podlab::machine::VolumeRequest;
    use podlab::machine::compat::MonitorAccess;
    use podlab::machine::data::host::HostCall;
    use podlab::machine::fs::Directory;
    use podlab::machine::fs::Errno;
    use podlab::machine::guest::Registry;
    use podlab::machine::image::Behaviour;
    use podlab::machine::image::Image;
    use podlab::machine::image::ImageSpec;
    use podlab::machine::image::Reference;
    use podlab::machine::kernel::Container;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    use podlab::machine::kernel::Process;
    use podlab::machine::kernel::Sandbox;
    use podlab::machine::kernel::host_system::HostSystem;
    use podlab::machine::kernel::settings::KernelSettings;
    use podlab::machine::runtime::accounts::UserGroups;
    use podlab::machine::runtime::login::HostEnvironment;
    use podlab::machine::runtime::login::Login;
    use podlab::machine::signal::DefaultAction;
    use podlab::model::Kind;
    use podlab::model::Object;
    use podlab::model::Pod;
    use podlab::model::limits::Limit;
    use schemars::JsonSchema;
    use schemars::Schema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::any::Any;
    use std::collections::BTreeMap;
    use std::collections::BTreeSet;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::hash::Hash;
    use std::net::IpAddr;
    use std::net::SocketAddr;
    use std::str::FromStr;
    use std::sync::Arc;
    const _: () = { fn f(it: Lookup) { match it { Lookup::Unknown | Lookup::Missing | Lookup::Found { .. } => () } } };
    const _: () = { fn f(a0: Object) -> Lookup { Lookup::Found(a0) } };
    const _: () = { fn f() { implements!(Lookup: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(source: MountSource, read_only: bool, is_live: bool, device: Option<Arc<str>>, cleanup: VolumeCleanup) -> MountedVolume { MountedVolume { source, read_only, is_live, device, cleanup } } };
    const _: () = { fn f() { implements!(MountedVolume: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: VolumeCleanup) { match it { VolumeCleanup::Nothing | VolumeCleanup::Pod { .. } | VolumeCleanup::Disk { .. } => () } } };
    const _: () = { fn f(a0: VolumeHandle) -> VolumeCleanup { VolumeCleanup::Pod(a0) } };
    const _: () = { fn f(a0: VolumeHandle, a1: Arc<str>) -> VolumeCleanup { VolumeCleanup::Disk(a0, a1) } };
    const _: () = { fn f() { implements!(VolumeCleanup: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: VolumeError) { match it { VolumeError::Wait | VolumeError::Process { .. } | VolumeError::Operation { .. } | VolumeError::NotModelled { .. } => () } } };
    const _: () = { fn f(a0: String) -> VolumeError { VolumeError::Process(a0) } };
    const _: () = { fn f(a0: &'static str, a1: String, a2: String) -> VolumeError { VolumeError::Operation(a0, a1, a2) } };
    const _: () = { fn f(a0: String) -> VolumeError { VolumeError::NotModelled(a0) } };
    const _: () = { fn f() { implements!(VolumeError: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this, This: VolumeObjects>(a0: &'this mut This, a1: Kind, a2: &str, a3: &str) -> Lookup { <This as VolumeObjects>::lookup(a0, a1, a2, a3) } };
    const _: () = { fn f(_: &dyn VolumeObjects) {  } };
    const _: () = { struct Own<T>(T); impl<This: VolumeObjects> VolumeObjects for Own<This> { fn lookup(self: &mut Self, _: Kind, _: &str, _: &str) -> Lookup { loop {} } } };
    const _: () = { fn f<'this, This: VolumePlugins>(a0: &'this mut This, a1: &VolumeRequest<'_>, a2: &mut dyn VolumeObjects, a3: &mut Machine) -> Result<MountedVolume, VolumeError> { <This as VolumePlugins>::set_up(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: VolumePlugins>(a0: &'this This, a1: &VolumeRequest<'_>, a2: &mut dyn VolumeObjects) -> Option<String> { <This as VolumePlugins>::advice(a0, a1, a2) } };
    const _: () = { fn f<'this, This: VolumePlugins>(a0: &'this mut This, a1: &VolumeRequest<'_>, a2: &mut dyn VolumeObjects, a3: &mut Machine) -> Option<PersistentVolumeClaim> { <This as VolumePlugins>::expand(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: VolumePlugins>(a0: &'this This, a1: ContainerId, a2: Option<&str>, a3: &Machine) -> Option<CSINodeDriver> { <This as VolumePlugins>::node_plugin(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: VolumePlugins>(a0: &'this mut This, a1: &VolumeRequest<'_>, a2: &mut dyn VolumeObjects, a3: &mut Machine) { <This as VolumePlugins>::refresh(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: VolumePlugins>(a0: &'this mut This, a1: &MountedVolume, a2: &str, a3: &VolumeHandle, a4: &mut Machine) -> bool { <This as VolumePlugins>::snapshot_sub_path(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, This: VolumePlugins>(a0: &'this mut This, a1: &MountedVolume, a2: &mut Machine) { <This as VolumePlugins>::tear_down(a0, a1, a2) } };
    const _: () = { fn f<'this, This: VolumePlugins>(a0: &'this mut This, a1: &mut Machine) { <This as VolumePlugins>::sync_disks(a0, a1) } };
    const _: () = { fn f(_: &dyn VolumePlugins) {  } };
    const _: () = { struct Own<T>(T); impl<This: VolumePlugins> VolumePlugins for Own<This> { fn set_up(self: &mut Self, _: &VolumeRequest<'_>, _: &mut dyn VolumeObjects, _: &mut Machine) -> Result<MountedVolume, VolumeError> { loop {} } fn advice(self: &Self, _: &VolumeRequest<'_>, _: &mut dyn VolumeObjects) -> Option<String> { loop {} } fn expand(self: &mut Self, _: &VolumeRequest<'_>, _: &mut dyn VolumeObjects, _: &mut Machine) -> Option<PersistentVolumeClaim> { loop {} } fn node_plugin(self: &Self, _: ContainerId, _: Option<&str>, _: &Machine) -> Option<CSINodeDriver> { loop {} } fn refresh(self: &mut Self, _: &VolumeRequest<'_>, _: &mut dyn VolumeObjects, _: &mut Machine) { loop {} } fn snapshot_sub_path(self: &mut Self, _: &MountedVolume, _: &str, _: &VolumeHandle, _: &mut Machine) -> bool { loop {} } fn tear_down(self: &mut Self, _: &MountedVolume, _: &mut Machine) { loop {} } fn sync_disks(self: &mut Self, _: &mut Machine) { loop {} } } };
    const _: () = { fn f<'a>(now: SimTime, pod: &'a Pod, volume: &'a Volume, node: Option<&'a Node>) -> VolumeRequest<'a> { VolumeRequest { now, pod, volume, node } } };
    const _: () = { fn f() { implements!(VolumeRequest<'static>: Send + Sync) } };
    const _: () = { fn f(a0: Registry) -> Catalogue { Catalogue::new(a0) } };
    const _: () = { fn f() -> Result<Catalogue, String> { Catalogue::built_in() } };
    const _: () = { fn f(a0: Catalogue) -> Result<Catalogue, String> { Catalogue::with_built_in_images(a0) } };
    const _: () = { fn f() -> Schema { Catalogue::schema() } };
    const _: () = { fn f(a0: &str) -> Result<Vec<ImageSpec>, String> { Catalogue::read(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Catalogue, a1: Vec<ImageSpec>) -> Result<(), String> { Catalogue::overlay(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Catalogue, a1: &[Behaviour]) { Catalogue::set_behaviours(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Catalogue, a1: Arc<Image>) { Catalogue::publish(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Catalogue, a1: String) { Catalogue::withhold_stand_in(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Catalogue, a1: &Reference) -> Option<Arc<Image>> { Catalogue::get(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Catalogue) -> Catalogue { Catalogue::with_stand_ins(a0) } };
    const _: () = { fn f<'this>(a0: &'this Catalogue) -> Catalogue { Catalogue::with_public_stand_ins(a0) } };
    const _: () = { fn f<'this>(a0: &'this Catalogue, a1: &str) -> bool { Catalogue::has_repository(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Catalogue) -> impl Iterator<Item = &'this str> { Catalogue::repository_names(a0) } };
    const _: () = { fn f<'this>(a0: &'this Catalogue, a1: &str) -> impl Iterator<Item = &'this str> { Catalogue::listed_tags(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Catalogue, a1: &str) -> bool { Catalogue::has_registry(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Catalogue) -> BTreeSet<Arc<str>> { Catalogue::registries(a0) } };
    const _: () = { fn f<'this>(a0: &'this Catalogue) -> impl Iterator<Item = &'this Arc<Image>> { Catalogue::iter(a0) } };
    const _: () = { fn f() { implements!(Catalogue: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f<'this, M>(a0: &'this Machine, a1: ContainerId) -> Option<&'this M> where Machine: MonitorAccess<M> { Machine::monitor::<M>(a0, a1) } };
    const _: () = { fn f<'this, M, R>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: impl FnOnce(&mut M) -> R) -> Option<R> where Machine: MonitorAccess<M> { Machine::with_monitor::<M, R>(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: SandboxId) -> Vec<u16> { Machine::listening(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: &str, a2: Option<u32>) -> Option<UserGroups> { Machine::groups_in_image(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> Option<&'this str> { Machine::component_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: bool) { Machine::set_component_ready(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: u64) { Machine::set_component_memory(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: SimDuration) { Machine::charge_component_cpu(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: i32) { Machine::exit_component(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: &str) { Machine::write_component_log(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> Option<&'this Process> { Machine::main_process(a0, a1) } };
    const _: () = { fn f<'this, R>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: impl FnOnce(HostPid, &mut Kernel<'_>) -> R) -> Option<R> { Machine::with_main_process::<R>(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: SandboxId, a3: ContainerConfig, a4: CauseId) -> Result<ContainerId, RuntimeError> { Machine::create_container(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: SandboxId, a3: ContainerConfig, a4: Arc<Image>) -> Result<ContainerId, RuntimeError> { Machine::create_from_image(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: CauseId) -> Result<(), RuntimeError> { Machine::start_container(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: Signal, a4: CauseId) -> Result<(), RuntimeError> { Machine::signal(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: Cgroup) -> Result<(), RuntimeError> { Machine::update_container(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: CauseId) { Machine::remove_container(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> Option<ContainerStatus> { Machine::container_status(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> Option<&'this Container> { Machine::container(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> impl Iterator<Item = &'this Container> { Machine::containers(a0) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> impl DoubleEndedIterator<Item = &'this LogLine> { Machine::logs(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> &'this [SignalRecord] { Machine::signal_records(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: SandboxId) -> Vec<ProcessInfo> { Machine::processes(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> String { Machine::termination_message(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: ExecConfig, a4: CauseId) -> ExecId { Machine::exec(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime) { Machine::settle_cpu(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: u64) { Machine::throttle_cpu(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> u64 { Machine::container_cpu_micros(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> u64 { Machine::total_cpu_micros(a0) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> &'this HostSystem { Machine::host_system(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine) -> &'this mut HostSystem { Machine::host_system_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: &'static str, a2: Arc<str>) -> u32 { Machine::spawn_service(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: &str, a3: Vec<Credentials>, a4: CauseId) -> Result<PullId, RuntimeError> { Machine::pull_image(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: &str, a3: Vec<Credentials>) -> bool { Machine::pull_image_at_once(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: &str) -> Result<Option<ImageInfo>, RuntimeError> { Machine::image_status(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> impl Iterator<Item = &'this ImageInfo> { Machine::images(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: &str) -> Result<ImageInfo, RuntimeError> { Machine::preload_image(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: &str) -> Result<(), RuntimeError> { Machine::import_image(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine) { Machine::remove_all_images(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: &str) { Machine::remove_image(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: Login, a3: CauseId) -> Result<(SandboxId, ExecId), RuntimeError> { Machine::log_in(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: HostEnvironment) -> ContainerId { Machine::start_user_space(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine) { Machine::repair_programs(a0) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> Option<&'this BTreeMap<u16, u64>> { Machine::response_counts(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> u32 { Machine::sighup_count(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: &str) -> Vec<(String, String)> { Machine::read_matching_files(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> Directory { Machine::host_files_with_logs(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: SandboxConfig, a3: CauseId) -> Result<SandboxId, RuntimeError> { Machine::run_sandbox(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SandboxId, a2: IpAddr) { Machine::set_sandbox_ip(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: u32) { Machine::set_pod_mtu(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: Vec<u32>) { Machine::set_shared_cpus(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: SandboxId, a3: CauseId) { Machine::stop_sandbox(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: SandboxId, a3: CauseId) { Machine::remove_sandbox(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> impl Iterator<Item = &'this Sandbox> { Machine::sandboxes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: &str) -> impl Iterator<Item = &'this Sandbox> { Machine::sandboxes_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: SandboxId) -> Option<&'this Sandbox> { Machine::sandbox(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> bool { Machine::is_on(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: CauseId) { Machine::power_off(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime) { Machine::power_on(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine) { Machine::install_plain_system(a0) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> &'this KernelSettings { Machine::kernel_settings(a0) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: u16) -> bool { Machine::is_port_taken(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> u64 { Machine::boots(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: bool, a4: CauseId) -> Result<ExecId, RuntimeError> { Machine::attach(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: bool, a4: CauseId) -> Result<ExecId, RuntimeError> { Machine::start_attached(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ExecId, a3: &[u8], a4: CauseId) { Machine::write_stdin(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ExecId) { Machine::close_stdin(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ExecId, a3: (u16, u16), a4: CauseId) { Machine::resize(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ExecId) { Machine::kill_exec(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ExecId, a3: CauseId) { Machine::hang_up(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: SandboxId, a3: HttpRequest, a4: CauseId) -> SocketId { Machine::http_request(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: SandboxId, a3: u16, a4: CauseId) -> SocketId { Machine::tcp_connect(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: SandboxId, a3: u16, a4: CauseId) -> SocketId { Machine::local_connect(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: SandboxId, a3: Outgoing, a4: CauseId) -> SocketId { Machine::dial(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: OutgoingId) -> bool { Machine::is_dialled(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: SocketId) { Machine::close_socket(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: SandboxId) -> Vec<Connection> { Machine::connections(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: SandboxId) -> Vec<u16> { Machine::listening_ports(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: OutgoingId, a3: OutgoingResult) { Machine::complete_outgoing(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: OutgoingId, a3: &str) { Machine::tell_requester(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: SandboxId, a3: ChannelId, a4: Message) { Machine::deliver_message(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: &str, a2: &str) -> Vec<Arc<TerminationRecord>> { Machine::termination_records(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> Usage { Machine::container_usage(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> u64 { Machine::disk_used(a0) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> u64 { Machine::inodes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> u64 { Machine::inodes_used(a0) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: ContainerId) -> u64 { Machine::inodes_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> u64 { Machine::memory_used(a0) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: SandboxId) -> Usage { Machine::sandbox_usage(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> Usage { Machine::usage(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: VolumeHandle, a2: VolumeOptions) { Machine::create_volume(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: VolumeHandle, a2: Directory, a3: VolumeOptions) { Machine::attach_volume(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: VolumeHandle, a2: &str) { Machine::attach_image(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: &VolumeHandle) -> Option<Directory> { Machine::detach_volume(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine, a1: &VolumeHandle) -> Option<&'this podlab::machine::fs::Volume> { Machine::volume(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: &VolumeHandle, a2: Directory) { Machine::update_volume(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> &'this Directory { Machine::host_files(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine) -> &'this mut Directory { Machine::host_files_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: u64) { Machine::fill_disk(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine) { Machine::fill_inodes(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine) { Machine::free_disk(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: &str) -> Result<Arc<Vec<u8>>, Errno> { Machine::read_file(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: &str) -> Result<SimTime, Errno> { Machine::modified_at(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime, a2: ContainerId, a3: &str, a4: &[u8]) -> Result<(), Errno> { Machine::write_file(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(a0: MachineConfig, a1: Arc<Catalogue>) -> Machine { Machine::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> &'this MachineConfig { Machine::config(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: bool) { Machine::set_serial_pulls(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> &'this Arc<Catalogue> { Machine::catalogue(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: Arc<Catalogue>) { Machine::set_catalogue(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> &'this Registries { Machine::registries(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine) -> &'this mut Registries { Machine::registries_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this Machine) -> Option<SimTime> { Machine::next_at(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Machine, a1: SimTime) -> Vec<MachineEvent> { Machine::advance(a0, a1) } };
    const _: () = { fn f() { implements!(Machine: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this>(a0: &'this mut Ledger, a1: u64) { Ledger::set_nodes(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Ledger, a1: u64) { Ledger::set_detached_bytes(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Ledger) -> u64 { Ledger::held_bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Ledger, a1: &Machine) -> bool { Ledger::is_due(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Ledger) -> Vec<Arc<str>> { Ledger::large_machines(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Ledger, a1: &mut Machine, a2: SimTime) -> Vec<Limit> { Ledger::measure(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Ledger: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(namespace: Arc<str>, pod: Arc<str>, container: Arc<str>, signal_records: Vec<SignalRecord>, process_exits: Vec<ProcessExit>, exit: Option<Exit>, lines: Vec<LogLine>) -> TerminationRecord { TerminationRecord { namespace, pod, container, signal_records, process_exits, exit, lines } } };
    const _: () = { fn f(a0: &Sandbox, a1: &Container) -> TerminationRecord { TerminationRecord::new(a0, a1) } };
    const _: () = { fn f() { implements!(TerminationRecord: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Signal) { match it { Signal::Hup | Signal::Int | Signal::Quit | Signal::Ill | Signal::Abrt | Signal::Fpe | Signal::Kill | Signal::Usr1 | Signal::Segv | Signal::Usr2 | Signal::Pipe | Signal::Alrm | Signal::Term | Signal::Chld | Signal::Cont | Signal::Stop | Signal::Tstp | Signal::Winch => () } } };
    const _: () = { fn f() -> [Signal; 18] { Signal::ALL } };
    const _: () = { fn f(a0: Signal) -> i32 { Signal::number(a0) } };
    const _: () = { fn f(a0: Signal) -> i32 { Signal::exit_code(a0) } };
    const _: () = { fn f(a0: Signal) -> &'static str { Signal::short_name(a0) } };
    const _: () = { fn f(a0: Signal) -> DefaultAction { Signal::default_action(a0) } };
    const _: () = { fn f(a0: i32) -> Option<Signal> { Signal::from_number(a0) } };
    const _: () = { fn f() { implements!(Signal: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + Deserialize<'static> + JsonSchema + Display + FromStr) } };
    const _: () = { fn f(it: *mut Happening) -> *mut (MachineEventKind) { it } };
    const _: () = { fn f(a0: impl Any + Send + Sync) -> Message { Message::new(a0) } };
    const _: () = { fn f(a0: impl Any + Send + Sync, a1: usize) -> Message { Message::with_size(a0, a1) } };
    const _: () = { fn f<'this, T: Any>(a0: &'this Message) -> Option<&'this T> { Message::get::<T>(a0) } };
    const _: () = { fn f() { implements!(Message: Send + Sync + Clone + PartialEq + Eq + Debug) } };
    const _: () = { fn f(a0: impl FnOnce() -> Vec<(String, String)> + Send + 'static) -> ServiceVariables { ServiceVariables::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this ServiceVariables, a1: &str) -> Option<&'this String> { ServiceVariables::get(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ServiceVariables) -> impl Iterator<Item = (&'this String, &'this String)> { ServiceVariables::iter(a0) } };
    const _: () = { fn f() { implements!(ServiceVariables: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(subject: String, issuer: String, names: Vec<String>, valid: (i64, i64)) -> Certificate { Certificate { subject, issuer, names, valid } } };
    const _: () = { fn f() -> &'static str { Certificate::PUBLIC_AUTHORITY } };
    const _: () = { fn f(a0: &[u8]) -> Vec<Certificate> { Certificate::parse_chain(a0) } };
    const _: () = { fn f<'this>(a0: &'this Certificate, a1: &str) -> bool { Certificate::matches_host(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Certificate, a1: &str, a2: &[Certificate], a3: SimTime) -> Option<VerifyError> { Certificate::verify_error(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Certificate: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: VerifyError) { match it { VerifyError::SelfSigned | VerifyError::UnknownIssuer | VerifyError::Expired | VerifyError::NotYetValid | VerifyError::HostnameMismatch => () } } };
    const _: () = { fn f() { implements!(VerifyError: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(name: Arc<str>, attempt: u32, image: Arc<str>, command: Vec<String>, args: Vec<String>, env: Vec<(String, String)>, service_env: ServiceVariables, working_dir: Option<String>, user: Option<u32>, group: Option<u32>, groups: Vec<u32>, cpus: Vec<u32>, mounts: Vec<Mount>, memory_limit: Option<u64>, cpu_limit_milli: Option<u64>, cpu_request_milli: u64, oom_score_adj: i32, read_only_root: bool, privileges: Privileges, seccomp: SecurityProfile, apparmor: SecurityProfile, stdin: bool, stdin_once: bool, tty: bool, target: Option<ContainerId>, termination_message_path: Option<String>, stand_in: Option<Box<Expectations>>) -> ContainerConfig { ContainerConfig { name, attempt, image, command, args, env, service_env, working_dir, user, group, groups, cpus, mounts, memory_limit, cpu_limit_milli, cpu_request_milli, oom_score_adj, read_only_root, privileges, seccomp, apparmor, stdin, stdin_once, tty, target, termination_message_path, stand_in } } };
    const _: () = { fn f() { implements!(ContainerConfig: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(ports: Vec<u16>, commands: Vec<Vec<String>>, completes: bool) -> Expectations { Expectations { ports, commands, completes } } };
    const _: () = { fn f() { implements!(Expectations: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(memory_limit: Option<u64>, cpu_limit_milli: Option<u64>, cpu_request_milli: u64) -> Cgroup { Cgroup { memory_limit, cpu_limit_milli, cpu_request_milli } } };
    const _: () = { fn f() { implements!(Cgroup: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(path: String, source: MountSource, sub_path: String, read_only: bool) -> Mount { Mount { path, source, sub_path, read_only } } };
    const _: () = { fn f() { implements!(Mount: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: MountSource) { match it { MountSource::Volume { .. } | MountSource::HostPath { .. } => () } } };
    const _: () = { fn f(a0: VolumeHandle) -> MountSource { MountSource::Volume(a0) } };
    const _: () = { fn f(a0: String) -> MountSource { MountSource::HostPath(a0) } };
    const _: () = { fn f() { implements!(MountSource: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(size_limit: Option<u64>, in_memory: bool) -> VolumeOptions { VolumeOptions { size_limit, in_memory } } };
    const _: () = { fn f() { implements!(VolumeOptions: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: ContainerState) { match it { ContainerState::Created | ContainerState::Running | ContainerState::Exited => () } } };
    const _: () = { fn f() { implements!(ContainerState: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: ExitReason) { match it { ExitReason::Completed | ExitReason::Error | ExitReason::OomKilled | ExitReason::StartError | ExitReason::Unknown => () } } };
    const _: () = { fn f(a0: ExitReason) -> &'static str { ExitReason::as_str(a0) } };
    const _: () = { fn f() { implements!(ExitReason: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(code: i32, signal: Option<Signal>, reason: ExitReason, message: Arc<str>, at: SimTime, cause: CauseId) -> Exit { Exit { code, signal, reason, message, at, cause } } };
    const _: () = { fn f() { implements!(Exit: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(id: ContainerId, sandbox: SandboxId, name: Arc<str>, attempt: u32, image: Arc<str>, image_id: Arc<str>, image_digest: Arc<str>, stop_signal: Signal, state: ContainerState, created_at: SimTime, started_at: Option<SimTime>, exit: Option<Exit>) -> ContainerStatus { ContainerStatus { id, sandbox, name, attempt, image, image_id, image_digest, stop_signal, state, created_at, started_at, exit } } };
    const _: () = { fn f() { implements!(ContainerStatus: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: LogStream) { match it { LogStream::Stdout | LogStream::Stderr => () } } };
    const _: () = { fn f() { implements!(LogStream: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(at: SimTime, stream: LogStream, text: Arc<str>, is_partial: bool) -> LogLine { LogLine { at, stream, text, is_partial } } };
    const _: () = { fn f<'this>(a0: &'this LogLine) -> &'static str { LogLine::ending(a0) } };
    const _: () = { fn f() { implements!(LogLine: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(argv: Vec<String>, stdin: Vec<u8>, live: Option<StreamOptions>, timeout: Option<SimDuration>) -> ExecConfig { ExecConfig { argv, stdin, live, timeout } } };
    const _: () = { fn f() { implements!(ExecConfig: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(stdin: bool, tty: bool) -> StreamOptions { StreamOptions { stdin, tty } } };
    const _: () = { fn f() { implements!(StreamOptions: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(cpu_milli: u64, memory_bytes: u64, disk_bytes: u64, processes: u64) -> Usage { Usage { cpu_milli, memory_bytes, disk_bytes, processes } } };
    const _: () = { fn f() { implements!(Usage: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(pid: u32, parent: u32, container: Option<ContainerId>, command: Arc<str>, is_zombie: bool, since: SimTime, handles: Vec<Signal>) -> ProcessInfo { ProcessInfo { pid, parent, container, command, is_zombie, since, handles } } };
    const _: () = { fn f() { implements!(ProcessInfo: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: RuntimeError) { match it { RuntimeError::NotFound { .. } | RuntimeError::Start { .. } | RuntimeError::Exec { .. } | RuntimeError::WrongState { .. } | RuntimeError::ImageMissing { .. } | RuntimeError::NoCommand | RuntimeError::UnknownUser | RuntimeError::Seccomp { .. } | RuntimeError::AppArmor { .. } | RuntimeError::Mount { .. } | RuntimeError::InvalidImageName { .. } | RuntimeError::Down => () } } };
    const _: () = { fn f(a0: String) -> RuntimeError { RuntimeError::NotFound(a0) } };
    const _: () = { fn f(a0: String) -> RuntimeError { RuntimeError::Start(a0) } };
    const _: () = { fn f(exec: String, reason: String) -> RuntimeError { RuntimeError::Exec { exec, reason } } };
    const _: () = { fn f(a0: &'static str) -> RuntimeError { RuntimeError::WrongState(a0) } };
    const _: () = { fn f(a0: String) -> RuntimeError { RuntimeError::ImageMissing(a0) } };
    const _: () = { fn f(a0: String) -> RuntimeError { RuntimeError::Seccomp(a0) } };
    const _: () = { fn f(a0: String) -> RuntimeError { RuntimeError::AppArmor(a0) } };
    const _: () = { fn f(a0: String) -> RuntimeError { RuntimeError::Mount(a0) } };
    const _: () = { fn f(image: String, reason: String) -> RuntimeError { RuntimeError::InvalidImageName { image, reason } } };
    const _: () = { fn f() { implements!(RuntimeError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(at: SimTime, cause: CauseId, what: MachineEventKind) -> MachineEvent { MachineEvent { at, cause, what } } };
    const _: () = { fn f() { implements!(MachineEvent: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: MachineEventKind) { match it { MachineEventKind::ImagePulled { .. } | MachineEventKind::ImagePullFailed { .. } | MachineEventKind::ContainerStarted { .. } | MachineEventKind::ContainerExited { .. } | MachineEventKind::ExecOutput { .. } | MachineEventKind::ExecFinished { .. } | MachineEventKind::ExecFailed { .. } | MachineEventKind::ExecTimedOut { .. } | MachineEventKind::SocketData { .. } | MachineEventKind::SocketDone { .. } | MachineEventKind::Outgoing { .. } | MachineEventKind::ChannelMessage { .. } | MachineEventKind::ChannelClosed { .. } | MachineEventKind::Listening { .. } | MachineEventKind::SystemOom { .. } | MachineEventKind::NotModelled { .. } => () } } };
    const _: () = { fn f(pull: PullId, image: ImageInfo, took: SimDuration, took_with_waiting: SimDuration) -> MachineEventKind { MachineEventKind::ImagePulled { pull, image, took, took_with_waiting } } };
    const _: () = { fn f(pull: PullId, error: Arc<str>) -> MachineEventKind { MachineEventKind::ImagePullFailed { pull, error } } };
    const _: () = { fn f(container: ContainerId) -> MachineEventKind { MachineEventKind::ContainerStarted { container } } };
    const _: () = { fn f(container: ContainerId, exit: Exit) -> MachineEventKind { MachineEventKind::ContainerExited { container, exit } } };
    const _: () = { fn f(exec: ExecId, stream: LogStream, bytes: Arc<[u8]>) -> MachineEventKind { MachineEventKind::ExecOutput { exec, stream, bytes } } };
    const _: () = { fn f(exec: ExecId, stdout: Vec<u8>, stderr: Vec<u8>, output: Vec<u8>, exit_code: i32) -> MachineEventKind { MachineEventKind::ExecFinished { exec, stdout, stderr, output, exit_code } } };
    const _: () = { fn f(exec: ExecId, error: RuntimeError) -> MachineEventKind { MachineEventKind::ExecFailed { exec, error } } };
    const _: () = { fn f(exec: ExecId, output: Vec<u8>) -> MachineEventKind { MachineEventKind::ExecTimedOut { exec, output } } };
    const _: () = { fn f(socket: SocketId, bytes: Arc<[u8]>) -> MachineEventKind { MachineEventKind::SocketData { socket, bytes } } };
    const _: () = { fn f(socket: SocketId, outcome: SocketOutcome, took: SimDuration) -> MachineEventKind { MachineEventKind::SocketDone { socket, outcome, took } } };
    const _: () = { fn f(request: OutgoingId, sandbox: SandboxId, what: Outgoing) -> MachineEventKind { MachineEventKind::Outgoing { request, sandbox, what } } };
    const _: () = { fn f(channel: ChannelId, sandbox: SandboxId, message: Message) -> MachineEventKind { MachineEventKind::ChannelMessage { channel, sandbox, message } } };
    const _: () = { fn f(channel: ChannelId, sandbox: SandboxId) -> MachineEventKind { MachineEventKind::ChannelClosed { channel, sandbox } } };
    const _: () = { fn f(sandbox: SandboxId, port: u16, open: bool) -> MachineEventKind { MachineEventKind::Listening { sandbox, port, open } } };
    const _: () = { fn f(container: ContainerId, process: Arc<str>) -> MachineEventKind { MachineEventKind::SystemOom { container, process } } };
    const _: () = { fn f(container: ContainerId, note: Arc<str>) -> MachineEventKind { MachineEventKind::NotModelled { container, note } } };
    const _: () = { fn f() { implements!(MachineEventKind: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: u64) -> SandboxId { SandboxId(a0) } };
    const _: () = { fn f() { implements!(SandboxId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f(a0: u64) -> ContainerId { ContainerId(a0) } };
    const _: () = { fn f() { implements!(ContainerId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f(a0: u64) -> PullId { PullId(a0) } };
    const _: () = { fn f() { implements!(PullId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f(a0: u64) -> ExecId { ExecId(a0) } };
    const _: () = { fn f() { implements!(ExecId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f(a0: u64) -> SocketId { SocketId(a0) } };
    const _: () = { fn f() { implements!(SocketId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f(a0: u64) -> OutgoingId { OutgoingId(a0) } };
    const _: () = { fn f() { implements!(OutgoingId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f(a0: u64) -> ChannelId { ChannelId(a0) } };
    const _: () = { fn f() { implements!(ChannelId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f(a0: Arc<str>) -> VolumeHandle { VolumeHandle(a0) } };
    const _: () = { fn f(a0: &str) -> VolumeHandle { VolumeHandle::new(a0) } };
    const _: () = { fn f() { implements!(VolumeHandle: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Hash) } };
    const _: () = { fn f(id: Arc<str>, reference: Arc<str>, digest: Arc<str>, size: u64, user: Arc<str>, stop_signal: Signal, is_stand_in: bool) -> ImageInfo { ImageInfo { id, reference, digest, size, user, stop_signal, is_stand_in } } };
    const _: () = { fn f() { implements!(ImageInfo: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: RegistryState) { match it { RegistryState::Reachable | RegistryState::Down | RegistryState::TimesOut | RegistryState::Slow { .. } | RegistryState::RateLimited | RegistryState::Private => () } } };
    const _: () = { fn f(a0: u64) -> RegistryState { RegistryState::Slow(a0) } };
    const _: () = { fn f() { implements!(RegistryState: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: *mut Registries) -> *mut (BTreeMap<Arc<str>, RegistryState>) { it } };
    const _: () = { fn f(registry: Arc<str>, username: Arc<str>, password: Arc<str>) -> Credentials { Credentials { registry, username, password } } };
    const _: () = { fn f() { implements!(Credentials: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: SecurityProfile) { match it { SecurityProfile::Unconfined | SecurityProfile::RuntimeDefault | SecurityProfile::Localhost { .. } => () } } };
    const _: () = { fn f(a0: Arc<str>) -> SecurityProfile { SecurityProfile::Localhost(a0) } };
    const _: () = { fn f() { implements!(SecurityProfile: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(capabilities: u64, no_new_privileges: bool) -> Privileges { Privileges { capabilities, no_new_privileges } } };
    const _: () = { fn f(a0: bool, a1: &[String], a2: &[String], a3: bool) -> Privileges { Privileges::new(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: Privileges, a1: &str) -> bool { Privileges::has(a0, a1) } };
    const _: () = { fn f() { implements!(Privileges: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f(name: Arc<str>, cpu_milli: u64, memory_bytes: u64, disk_bytes: u64, pull_bytes_per_second: u64, serialize_pulls: bool) -> MachineConfig { MachineConfig { name, cpu_milli, memory_bytes, disk_bytes, pull_bytes_per_second, serialize_pulls } } };
    const _: () = { fn f(a0: &str) -> MachineConfig { MachineConfig::worker(a0) } };
    const _: () = { fn f() { implements!(MachineConfig: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(namespace: Arc<str>, name: Arc<str>, uid: Arc<str>, hostname: Arc<str>, domain: Arc<str>, ip: Option<IpAddr>, host_network: bool, share_processes: bool, host_pid: bool, pids_limit: Option<u64>, sysctls: Vec<(String, String)>, dns: Arc<DnsConfig>, host_aliases: Vec<(String, Vec<String>)>, port_mappings: Vec<PortMapping>) -> SandboxConfig { SandboxConfig { namespace, name, uid, hostname, domain, ip, host_network, share_processes, host_pid, pids_limit, sysctls, dns, host_aliases, port_mappings } } };
    const _: () = { fn f<'this>(a0: &'this SandboxConfig) -> &'this str { SandboxConfig::short_hostname(a0) } };
    const _: () = { fn f() { implements!(SandboxConfig: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(protocol: String, host_ip: Option<IpAddr>, host_port: u16, container_port: u16) -> PortMapping { PortMapping { protocol, host_ip, host_port, container_port } } };
    const _: () = { fn f() { implements!(PortMapping: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(nameservers: Vec<IpAddr>, searches: Vec<String>, options: Vec<String>) -> DnsConfig { DnsConfig { nameservers, searches, options } } };
    const _: () = { fn f<'this>(a0: &'this DnsConfig, a1: &str) -> Vec<String> { DnsConfig::search_names(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this DnsConfig) -> SimDuration { DnsConfig::timeout(a0) } };
    const _: () = { fn f<'this>(a0: &'this DnsConfig) -> u64 { DnsConfig::attempts(a0) } };
    const _: () = { fn f() { implements!(DnsConfig: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: SignalSender) { match it { SignalSender::Runtime | SignalSender::Kernel | SignalSender::Process { .. } => () } } };
    const _: () = { fn f(a0: u32) -> SignalSender { SignalSender::Process(a0) } };
    const _: () = { fn f() { implements!(SignalSender: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: SignalOutcome) { match it { SignalOutcome::Handled | SignalOutcome::WaitsForCommand { .. } | SignalOutcome::IgnoredByPidOne | SignalOutcome::Ignored | SignalOutcome::Terminated | SignalOutcome::NoEffect => () } } };
    const _: () = { fn f(command: Arc<str>) -> SignalOutcome { SignalOutcome::WaitsForCommand { command } } };
    const _: () = { fn f() { implements!(SignalOutcome: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(at: SimTime, signal: Signal, sender: SignalSender, pid: u32, command: Arc<str>, outcome: SignalOutcome, not_forwarded_to: Vec<Arc<str>>, cause: CauseId) -> SignalRecord { SignalRecord { at, signal, sender, pid, command, outcome, not_forwarded_to, cause } } };
    const _: () = { fn f<'this>(a0: &'this SignalRecord) -> String { SignalRecord::brief_command(a0) } };
    const _: () = { fn f<'this>(a0: &'this SignalRecord) -> String { SignalRecord::describe(a0) } };
    const _: () = { fn f() { implements!(SignalRecord: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(at: SimTime, pid: u32, command: Arc<str>, code: i32) -> ProcessExit { ProcessExit { at, pid, command, code } } };
    const _: () = { fn f() { implements!(ProcessExit: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: &str = podlab::machine::UDP;
    const _: &str = podlab::machine::RAW_TCP;
    const _: () = { fn f(port: u16, method: Arc<str>, path: Arc<str>, headers: Vec<(String, String)>, body: Vec<u8>, from: Option<IpAddr>, weight: u32, tls: Option<Arc<str>>) -> HttpRequest { HttpRequest { port, method, path, headers, body, from, weight, tls } } };
    const _: () = { fn f() -> &'static str { HttpRequest::CLIENT_CERTIFICATE } };
    const _: () = { fn f(a0: u16, a1: &str) -> HttpRequest { HttpRequest::get(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this HttpRequest, a1: &str) -> Option<&'this str> { HttpRequest::header(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this HttpRequest) -> String { HttpRequest::client_address(a0) } };
    const _: () = { fn f<'this>(a0: &'this HttpRequest) -> &'static str { HttpRequest::transport(a0) } };
    const _: () = { fn f(a0: u16, a1: &str, a2: Vec<u8>) -> HttpRequest { HttpRequest::with_protocol(a0, a1, a2) } };
    const _: () = { fn f() { implements!(HttpRequest: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(status: u16, headers: Vec<(String, String)>, body: Arc<[u8]>, certificate: Option<Arc<Certificate>>) -> HttpResponse { HttpResponse { status, headers, body, certificate } } };
    const _: () = { fn f(a0: u16, a1: Vec<(String, String)>, a2: Arc<[u8]>) -> HttpResponse { HttpResponse::plain(a0, a1, a2) } };
    const _: () = { fn f(a0: u16, a1: impl AsRef<[u8]>) -> HttpResponse { HttpResponse::text(a0, a1) } };
    const _: () = { fn f(a0: HttpResponse, a1: &str, a2: &str) -> HttpResponse { HttpResponse::with_header(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this HttpResponse, a1: &str) -> Option<&'this str> { HttpResponse::header(a0, a1) } };
    const _: () = { fn f() { implements!(HttpResponse: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: SocketOutcome) { match it { SocketOutcome::Answered { .. } | SocketOutcome::Connected | SocketOutcome::Refused | SocketOutcome::Reset | SocketOutcome::Unreachable => () } } };
    const _: () = { fn f(a0: HttpResponse) -> SocketOutcome { SocketOutcome::Answered(a0) } };
    const _: () = { fn f() { implements!(SocketOutcome: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(socket: SocketId, port: u16, path: Arc<str>, since: SimTime, from: Option<IpAddr>) -> Connection { Connection { socket, port, path, since, from } } };
    const _: () = { fn f() { implements!(Connection: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Outgoing) { match it { Outgoing::Dns { .. } | Outgoing::Http { .. } | Outgoing::Tcp { .. } | Outgoing::Echo { .. } | Outgoing::Host { .. } | Outgoing::Conntrack => () } } };
    const _: () = { fn f(server: IpAddr, name: String, record: RecordType, port: Option<u16>) -> Outgoing { Outgoing::Dns { server, name, record, port } } };
    const _: () = { fn f(to: SocketAddr, request: HttpRequest) -> Outgoing { Outgoing::Http { to, request } } };
    const _: () = { fn f(to: SocketAddr) -> Outgoing { Outgoing::Tcp { to } } };
    const _: () = { fn f(to: IpAddr) -> Outgoing { Outgoing::Echo { to } } };
    const _: () = { fn f(a0: HostCall) -> Outgoing { Outgoing::Host(a0) } };
    const _: () = { fn f() { implements!(Outgoing: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(count: u32, insert_failed: u64, drop: u64, full_at: Vec<SimTime>) -> ConntrackTable { ConntrackTable { count, insert_failed, drop, full_at } } };
    const _: () = { fn f() { implements!(ConntrackTable: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: RecordType) { match it { RecordType::A | RecordType::Aaaa | RecordType::Srv | RecordType::Ptr => () } } };
    const _: () = { const fn f(a0: RecordType) -> &'static str { RecordType::as_str(a0) } };
    const _: () = { fn f() { implements!(RecordType: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(name: String, data: DnsData) -> DnsRecord { DnsRecord { name, data } } };
    const _: () = { fn f() { implements!(DnsRecord: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: DnsData) { match it { DnsData::Address { .. } | DnsData::Alias { .. } | DnsData::Service { .. } | DnsData::Pointer { .. } => () } } };
    const _: () = { fn f(a0: IpAddr) -> DnsData { DnsData::Address(a0) } };
    const _: () = { fn f(a0: String) -> DnsData { DnsData::Alias(a0) } };
    const _: () = { fn f(a0: u16, a1: u16, a2: u16, a3: String) -> DnsData { DnsData::Service(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: String) -> DnsData { DnsData::Pointer(a0) } };
    const _: () = { fn f() { implements!(DnsData: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: DnsOutcome) { match it { DnsOutcome::Records { .. } | DnsOutcome::NoSuchName { .. } | DnsOutcome::ServerFailure => () } } };
    const _: () = { fn f(a0: Vec<DnsRecord>) -> DnsOutcome { DnsOutcome::Records(a0) } };
    const _: () = { fn f(a0: Vec<DnsRecord>) -> DnsOutcome { DnsOutcome::NoSuchName(a0) } };
    const _: () = { fn f() { implements!(DnsOutcome: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: OutgoingResult) { match it { OutgoingResult::Dns { .. } | OutgoingResult::Http { .. } | OutgoingResult::Echo { .. } | OutgoingResult::Connected | OutgoingResult::Conntrack { .. } | OutgoingResult::Refused | OutgoingResult::Reset | OutgoingResult::NoRoute => () } } };
    const _: () = { fn f(a0: DnsOutcome) -> OutgoingResult { OutgoingResult::Dns(a0) } };
    const _: () = { fn f(a0: HttpResponse) -> OutgoingResult { OutgoingResult::Http(a0) } };
    const _: () = { fn f(routers: u8) -> OutgoingResult { OutgoingResult::Echo { routers } } };
    const _: () = { fn f(a0: ConntrackTable) -> OutgoingResult { OutgoingResult::Conntrack(a0) } };
    const _: () = { fn f() { implements!(OutgoingResult: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str, a1: &[DnsRecord]) -> Option<IpAddr> { podlab::machine::resolved_address(a0, a1) } };
}

mod machine__certificate {
    use podlab::machine::certificate::{Certificate as _, VerifyError as _};
}

mod machine__command {
    use podlab::machine::command::{CommandError as _, Context as _, INNER_NEWLINE as _, ToolProcess as _, allocate as _, basics as _, copy_move as _, crictl as _, date as _, du as _, echo as _, expr as _, files as _, filter as _, ip as _, kill as _, ls as _, memory as _, mounts as _, net as _, netstat as _, permissions as _, printf as _, promtool as _, ps as _, readlink as _, resolve as _, run as _, run_immediate as _, sed_in_place as _, stat as _, sysctl as _, system_info as _, tar as _, test as _};
    use podlab::machine::HttpRequest;
    use podlab::machine::Signal;
    use podlab::machine::SocketId;
    use podlab::machine::command::CommandError;
    use podlab::machine::command::Context;
    use podlab::machine::command::ToolProcess;
    use podlab::machine::compat::Step;
    use podlab::machine::fs::Errno;
    use podlab::machine::fs::View;
    use podlab::machine::guest::Guest;
    use podlab::machine::image::Dialect;
    use podlab::machine::image::Tool;
    use podlab::machine::image::executable::Flavour;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    use podlab::machine::kernel::container::Environment;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this ToolProcess, a1: Signal) -> bool { ToolProcess::handles_signal(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ToolProcess, a1: Signal) { ToolProcess::on_signal(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ToolProcess, a1: SocketId, a2: &HttpRequest) { ToolProcess::accept(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut ToolProcess, a1: HostPid, a2: &mut Kernel<'_>) -> Step { ToolProcess::step(a0, a1, a2) } };
    const _: () = { fn f(a0: Tool) -> ToolProcess { ToolProcess::new(a0) } };
    const _: () = { fn f() { implements!(ToolProcess: Send + Sync + Clone + Debug + Guest) } };
    const _: () = { fn f(it: *mut CommandError) -> *mut ((i32, String)) { it } };
    const _: () = { fn f<'a, 'm>(kernel: &'a mut Kernel<'m>, host: HostPid, argv: &'a [String], flavour: Flavour, env: Environment, shell: Option<Dialect>, variable: Option<String>, out: Vec<u8>, err: Vec<u8>) -> Context<'a, 'm> { Context { kernel, host, argv, flavour, env, shell, variable, out, err } } };
    const _: () = { fn f<'a, 'm>(a0: &'a mut Kernel<'m>, a1: HostPid, a2: &'a [String], a3: Flavour, a4: Environment) -> Context<'a, 'm> { <Context<'a, 'm>>::new(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'a, 'm>(a0: Context<'a, 'm>, a1: Dialect) -> Context<'a, 'm> { <Context<'a, 'm>>::in_shell(a0, a1) } };
    const _: () = { fn f<'this, 'a, 'm>(a0: &'this Context<'a, 'm>) -> &'a str { <Context<'a, 'm>>::name(a0) } };
    const _: () = { fn f<'this, 'a, 'm>(a0: &'this mut Context<'a, 'm>, a1: &str) { <Context<'a, 'm>>::print(a0, a1) } };
    const _: () = { fn f<'this, 'a, 'm>(a0: &'this mut Context<'a, 'm>, a1: &str) { <Context<'a, 'm>>::print_line(a0, a1) } };
    const _: () = { fn f<'this, 'a, 'm>(a0: &'this mut Context<'a, 'm>, a1: &str) { <Context<'a, 'm>>::print_error(a0, a1) } };
    const _: () = { fn f<'this, 'a, 'm>(a0: &'this Context<'a, 'm>) -> (String, Vec<&'a str>) { <Context<'a, 'm>>::options(a0) } };
    const _: () = { fn f<'this, 'a, 'm>(a0: &'this Context<'a, 'm>, a1: &str) -> String { <Context<'a, 'm>>::path(a0, a1) } };
    const _: () = { fn f<'this, 'a, 'm>(a0: &'this Context<'a, 'm>) -> Arc<str> { <Context<'a, 'm>>::cwd(a0) } };
    const _: () = { fn f<'this, 'a, 'm>(a0: &'this mut Context<'a, 'm>) -> Result<View<'this>, Errno> { <Context<'a, 'm>>::view(a0) } };
    const _: () = { fn f() { implements!(Context<'static, 'static>: Send + Sync + Debug) } };
    const _: &str = podlab::machine::command::INNER_NEWLINE;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> Option<i32> { podlab::machine::command::run_immediate(a0) } };
}

mod machine__command__allocate {
    use podlab::machine::command::allocate::{dd as _, fallocate as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::allocate::fallocate(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::allocate::dd(a0) } };
}

mod machine__command__basics {
    use podlab::machine::command::basics::{START_UNIX_SECONDS as _, basename as _, dirname as _, pwd as _, which as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::basics::pwd(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::basics::basename(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::basics::dirname(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::basics::which(a0) } };
}

mod machine__command__copy_move {
    use podlab::machine::command::copy_move::{cp as _, mv as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::copy_move::cp(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::copy_move::mv(a0) } };
}

mod machine__command__crictl {
    use podlab::machine::command::crictl::{crictl as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::crictl::crictl(a0) } };
}

mod machine__command__date {
    use podlab::machine::command::date::{date as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::date::date(a0) } };
}

mod machine__command__du {
    use podlab::machine::command::du::{du as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::du::du(a0) } };
}

mod machine__command__echo {
    use podlab::machine::command::echo::{echo as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::echo::echo(a0) } };
}

mod machine__command__expr {
    use podlab::machine::command::expr::{expr as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::expr::expr(a0) } };
}

mod machine__command__files {
    use podlab::machine::command::files::{ln as _, mkdir as _, mktemp as _, rm as _, rmdir as _, touch as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::files::mkdir(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::files::rmdir(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::files::rm(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::files::touch(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::files::ln(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::files::mktemp(a0) } };
}

mod machine__command__filter {
    use podlab::machine::command::filter::{Filter as _, FilterCommand as _, arguments as _, base64 as _, checksum as _, grep as _, layout as _, od as _, parse as _, parse_filter as _, sed as _, sort as _, wc as _};
    use podlab::machine::command::filter::Filter;
    use podlab::machine::command::filter::FilterCommand;
    use podlab::machine::command::filter::base64::Base64;
    use podlab::machine::command::filter::checksum::Checksum;
    use podlab::machine::command::filter::grep::Grep;
    use podlab::machine::command::filter::layout::Layout;
    use podlab::machine::command::filter::od::Od;
    use podlab::machine::command::filter::parse::FileSelection;
    use podlab::machine::command::filter::sed::Sed;
    use podlab::machine::command::filter::sort::Sort;
    use podlab::machine::command::filter::wc::Wc;
    use podlab::machine::image::executable::Flavour;
    use std::collections::VecDeque;
    use std::fmt::Debug;
    const _: () = { fn f(it: Filter) { match it { Filter::Cat | Filter::Head { .. } | Filter::HeadExceptLast { .. } | Filter::Tail { .. } | Filter::TailFrom { .. } | Filter::Grep { .. } | Filter::Layout { .. } | Filter::Wc { .. } | Filter::Od { .. } | Filter::Base64 { .. } | Filter::Checksum { .. } | Filter::Sort { .. } | Filter::Uniq { .. } | Filter::Cut { .. } | Filter::Tr { .. } | Filter::Sed { .. } | Filter::HeadBytes { .. } | Filter::TailBytes { .. } => () } } };
    const _: () = { fn f(a0: usize) -> Filter { Filter::Head(a0) } };
    const _: () = { fn f(a0: usize, a1: VecDeque<String>) -> Filter { Filter::HeadExceptLast(a0, a1) } };
    const _: () = { fn f(a0: usize, a1: VecDeque<Vec<u8>>) -> Filter { Filter::Tail(a0, a1) } };
    const _: () = { fn f(a0: usize, a1: usize) -> Filter { Filter::TailFrom(a0, a1) } };
    const _: () = { fn f(a0: Grep) -> Filter { Filter::Grep(a0) } };
    const _: () = { fn f(a0: Layout) -> Filter { Filter::Layout(a0) } };
    const _: () = { fn f(a0: Wc) -> Filter { Filter::Wc(a0) } };
    const _: () = { fn f(a0: Od) -> Filter { Filter::Od(a0) } };
    const _: () = { fn f(a0: Base64) -> Filter { Filter::Base64(a0) } };
    const _: () = { fn f(a0: Checksum) -> Filter { Filter::Checksum(a0) } };
    const _: () = { fn f(a0: Sort) -> Filter { Filter::Sort(a0) } };
    const _: () = { fn f(last: Option<String>, count: u64, shows_count: bool, only_repeated: Option<bool>) -> Filter { Filter::Uniq { last, count, shows_count, only_repeated } } };
    const _: () = { fn f(delimiter: char, ranges: Vec<(usize, usize)>, is_chars: bool, only_delimited: bool) -> Filter { Filter::Cut { delimiter, ranges, is_chars, only_delimited } } };
    const _: () = { fn f(from: Vec<char>, to: Vec<char>, deletes: bool, squeezes: Option<Option<char>>, is_inverted: bool) -> Filter { Filter::Tr { from, to, deletes, squeezes, is_inverted } } };
    const _: () = { fn f(a0: Box<Sed>) -> Filter { Filter::Sed(a0) } };
    const _: () = { fn f(a0: usize) -> Filter { Filter::HeadBytes(a0) } };
    const _: () = { fn f(a0: usize, a1: VecDeque<u8>) -> Filter { Filter::TailBytes(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Filter) -> bool { Filter::takes_bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Filter) -> bool { Filter::is_busy(a0) } };
    const _: () = { fn f<'this>(a0: &'this Filter) -> bool { Filter::is_out_of_memory(a0) } };
    const _: () = { fn f<'this>(a0: &'this Filter) -> bool { Filter::is_done(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Filter, a1: &mut Vec<u8>) { Filter::resume(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Filter) -> bool { Filter::buffers_all_input(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Filter, a1: Option<&str>, a2: &mut Vec<u8>) { Filter::start_file(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Filter, a1: &[u8], a2: &mut Vec<u8>) { Filter::feed_bytes(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Filter, a1: &[u8], a2: &mut Vec<u8>) -> bool { Filter::feed_line(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Filter, a1: &mut Vec<u8>) -> i32 { Filter::finish(a0, a1) } };
    const _: () = { fn f() { implements!(Filter: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(filter: Filter, files: Vec<String>, follows: bool, is_recursive: bool, selection: FileSelection, is_silent: bool) -> FilterCommand { FilterCommand { filter, files, follows, is_recursive, selection, is_silent } } };
    const _: () = { fn f() { implements!(FilterCommand: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &[String], a1: Flavour) -> Result<Option<FilterCommand>, String> { podlab::machine::command::filter::parse_filter(a0, a1) } };
}

mod machine__command__filter__arguments {
    use podlab::machine::command::filter::arguments::{Arg as _, Arguments as _, OptionError as _, Parser as _, Syntax as _};
}

mod machine__command__filter__base64 {
    use podlab::machine::command::filter::base64::{Base64 as _};
    use podlab::machine::command::filter::base64::Base64;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut Base64, a1: &[u8]) { Base64::feed(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Base64, a1: &mut Vec<u8>) -> i32 { Base64::finish(a0, a1) } };
    const _: () = { fn f(a0: bool, a1: Option<usize>) -> Base64 { Base64::new(a0, a1) } };
    const _: () = { fn f() { implements!(Base64: Send + Sync + Clone + Debug) } };
}

mod machine__command__filter__checksum {
    use podlab::machine::command::filter::checksum::{Checksum as _};
    use podlab::machine::command::filter::checksum::Checksum;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut Checksum, a1: Option<&str>, a2: &mut Vec<u8>) { Checksum::start_file(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Checksum, a1: &[u8]) { Checksum::feed(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Checksum, a1: &mut Vec<u8>) { Checksum::finish(a0, a1) } };
    const _: () = { fn f(a0: &str) -> Checksum { Checksum::new(a0) } };
    const _: () = { fn f() { implements!(Checksum: Send + Sync + Clone + Debug) } };
}

mod machine__command__filter__grep {
    use podlab::machine::command::filter::grep::{Grep as _};
    use podlab::machine::command::filter::grep::Grep;
    use podlab::machine::options::Arguments;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut Grep, a1: Option<&str>, a2: &mut Vec<u8>) { Grep::start_file(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Grep, a1: &str, a2: &mut Vec<u8>) -> bool { Grep::feed_line(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Grep, a1: &mut Vec<u8>) -> i32 { Grep::finish(a0, a1) } };
    const _: () = { fn f(a0: &Arguments, a1: &mut Vec<String>) -> Result<Grep, String> { Grep::new(a0, a1) } };
    const _: () = { fn f() { implements!(Grep: Send + Sync + Clone + Debug) } };
}

mod machine__command__filter__layout {
    use podlab::machine::command::filter::layout::{Layout as _};
    use podlab::machine::command::filter::layout::Layout;
    use podlab::machine::image::executable::Flavour;
    use podlab::machine::options::Arguments;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &str, a1: &Arguments, a2: Flavour) -> Result<Layout, String> { Layout::new(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Layout: Send + Sync + Clone + Debug) } };
}

mod machine__command__filter__od {
    use podlab::machine::command::filter::od::{Od as _};
    use podlab::machine::command::filter::od::Od;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut Od, a1: &[u8]) { Od::feed(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: Option<&str>, a2: Option<&str>) -> Result<Od, String> { Od::new(a0, a1, a2) } };
    const _: () = { fn f(a0: &str) -> Result<Od, String> { Od::hexdump(a0) } };
    const _: () = { fn f<'this>(a0: &'this Od) -> String { Od::render(a0) } };
    const _: () = { fn f() { implements!(Od: Send + Sync + Clone + Debug) } };
}

mod machine__command__filter__parse {
    use podlab::machine::command::filter::parse::{FileSelection as _, FilterCommand as _, parse_filter as _, sed_script as _};
    use podlab::machine::command::filter::parse::FileSelection;
    use podlab::machine::options::Arguments;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &Arguments, a1: &mut Vec<String>) -> Result<(String, bool), String> { podlab::machine::command::filter::parse::sed_script(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this FileSelection, a1: &str, a2: bool) -> bool { FileSelection::includes(a0, a1, a2) } };
    const _: () = { fn f() { implements!(FileSelection: Send + Sync + Clone + Debug + Default) } };
}

mod machine__command__filter__sed {
    use podlab::machine::command::filter::sed::{Sed as _};
    use podlab::machine::command::filter::sed::Sed;
    use podlab::machine::image::executable::Flavour;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &str, a1: bool, a2: bool, a3: Flavour) -> Result<Sed, String> { Sed::new(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Sed) -> bool { Sed::is_busy(a0) } };
    const _: () = { fn f<'this>(a0: &'this Sed) -> bool { Sed::is_out_of_memory(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Sed, a1: String, a2: &mut Vec<u8>) -> bool { Sed::feed_line(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Sed, a1: &mut Vec<u8>) -> i32 { Sed::finish(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Sed, a1: &mut Vec<u8>) { Sed::resume(a0, a1) } };
    const _: () = { fn f() { implements!(Sed: Send + Sync + Clone + Debug) } };
}

mod machine__command__filter__sort {
    use podlab::machine::command::filter::sort::{Sort as _};
    use podlab::machine::command::filter::sort::Sort;
    use podlab::machine::options::Arguments;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut Sort, a1: String) { Sort::feed_line(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Sort) -> Vec<String> { Sort::finish(a0) } };
    const _: () = { fn f(a0: &Arguments) -> Sort { Sort::new(a0) } };
    const _: () = { fn f() { implements!(Sort: Send + Sync + Clone + Debug) } };
}

mod machine__command__filter__wc {
    use podlab::machine::command::filter::wc::{Wc as _};
    use podlab::machine::command::filter::wc::Wc;
    use podlab::machine::image::executable::Flavour;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut Wc, a1: Option<&str>) { Wc::start_file(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Wc, a1: &[u8]) { Wc::feed(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: Flavour) -> Wc { Wc::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Wc) -> String { Wc::render(a0) } };
    const _: () = { fn f() { implements!(Wc: Send + Sync + Clone + Debug) } };
}

mod machine__command__ip {
    use podlab::machine::command::ip::{ip as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::ip::ip(a0) } };
}

mod machine__command__kill {
    use podlab::machine::command::kill::{kill as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::kill::kill(a0) } };
}

mod machine__command__ls {
    use podlab::machine::command::ls::{ls as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::ls::ls(a0) } };
}

mod machine__command__memory {
    use podlab::machine::command::memory::{free as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::memory::free(a0) } };
}

mod machine__command__mounts {
    use podlab::machine::command::mounts::{df as _, mount as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::mounts::mount(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::mounts::df(a0) } };
}

mod machine__command__net {
    use podlab::machine::command::net::{NetTool as _};
    use podlab::machine::command::CommandError;
    use podlab::machine::command::net::NetTool;
    use podlab::machine::compat::Step;
    use podlab::machine::guest::Guest;
    use podlab::machine::image::executable::Flavour;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut NetTool, a1: HostPid, a2: &mut Kernel<'_>, a3: &mut [Vec<u8>; 2]) -> Result<i32, Step> { NetTool::step(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &[String], a1: Flavour, a2: HostPid, a3: &mut Kernel<'_>) -> Result<NetTool, CommandError> { NetTool::new(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(NetTool: Send + Sync + Clone + Debug + Guest) } };
}

mod machine__command__netstat {
    use podlab::machine::command::netstat::{netstat as _, ss as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::netstat::ss(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::netstat::netstat(a0) } };
}

mod machine__command__permissions {
    use podlab::machine::command::permissions::{apply_mode as _, chmod as _, chown as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: u16, a1: &str) -> u16 { podlab::machine::command::permissions::apply_mode(a0, a1) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::permissions::chmod(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::permissions::chown(a0) } };
}

mod machine__command__printf {
    use podlab::machine::command::printf::{printf as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::printf::printf(a0) } };
}

mod machine__command__promtool {
    use podlab::machine::command::promtool::{promtool as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::promtool::promtool(a0) } };
}

mod machine__command__ps {
    use podlab::machine::command::ps::{pgrep as _, pidof as _, ps as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::ps::ps(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::ps::pidof(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::ps::pgrep(a0) } };
}

mod machine__command__readlink {
    use podlab::machine::command::readlink::{readlink as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::readlink::readlink(a0) } };
}

mod machine__command__resolve {
    use podlab::machine::command::resolve::{HostsEntry as _, Resolution as _, Resolver as _, hosts_entries as _, resolve_locally as _};
    use podlab::engine::SimTime;
    use podlab::machine::DnsRecord;
    use podlab::machine::OutgoingId;
    use podlab::machine::RecordType;
    use podlab::machine::command::resolve::HostsEntry;
    use podlab::machine::command::resolve::Resolution;
    use podlab::machine::command::resolve::Resolver;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    use std::fmt::Debug;
    use std::net::IpAddr;
    const _: () = { fn f(it: &mut Resolver, value: Option<u16>) { it.port = value } };
    const _: () = { fn f(a0: &str, a1: HostPid, a2: &Kernel<'_>) -> Resolver { Resolver::new(a0, a1, a2) } };
    const _: () = { fn f(a0: Vec<String>, a1: RecordType, a2: Vec<IpAddr>, a3: usize) -> Resolver { Resolver::with_candidates(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Resolver, a1: HostPid, a2: &mut Kernel<'_>) -> Resolution { Resolver::step(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Resolver: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Resolution) { match it { Resolution::Records { .. } | Resolution::NotFound { .. } | Resolution::ServerFailure | Resolution::TimedOut | Resolution::Refused | Resolution::Waiting { .. } => () } } };
    const _: () = { fn f(a0: String, a1: Vec<DnsRecord>) -> Resolution { Resolution::Records(a0, a1) } };
    const _: () = { fn f(a0: Vec<DnsRecord>) -> Resolution { Resolution::NotFound(a0) } };
    const _: () = { fn f(a0: OutgoingId, a1: SimTime) -> Resolution { Resolution::Waiting(a0, a1) } };
    const _: () = { fn f() { implements!(Resolution: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(a0: &str, a1: &mut Kernel<'_>) -> Option<IpAddr> { podlab::machine::command::resolve::resolve_locally(a0, a1) } };
    const _: () = { fn f(address: IpAddr, names: Vec<String>) -> HostsEntry { HostsEntry { address, names } } };
    const _: () = { fn f<'this>(a0: &'this HostsEntry, a1: &str) -> bool { HostsEntry::has_name(a0, a1) } };
    const _: () = { fn f() { implements!(HostsEntry: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &mut Kernel<'_>) -> Vec<HostsEntry> { podlab::machine::command::resolve::hosts_entries(a0) } };
}

mod machine__command__run {
    use podlab::machine::command::run::{ToolProcess as _};
}

mod machine__command__sed_in_place {
    use podlab::machine::command::sed_in_place::{edit_in_place as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> Option<i32> { podlab::machine::command::sed_in_place::edit_in_place(a0) } };
}

mod machine__command__stat {
    use podlab::machine::command::stat::{stat as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::stat::stat(a0) } };
}

mod machine__command__sysctl {
    use podlab::machine::command::sysctl::{sysctl as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::sysctl::sysctl(a0) } };
}

mod machine__command__system_info {
    use podlab::machine::command::system_info::{hostname as _, id as _, nproc as _, printenv as _, uname as _, whoami as _};
    use podlab::machine::command::Context;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::system_info::hostname(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::system_info::id(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::system_info::whoami(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::system_info::uname(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::system_info::nproc(a0) } };
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::system_info::printenv(a0) } };
}

mod machine__command__tar {
    use podlab::machine::command::tar::{Tar as _};
    use podlab::machine::command::Context;
    use podlab::machine::command::tar::Tar;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &[String]) -> Result<Tar, String> { Tar::parse(a0) } };
    const _: () = { fn f<'this>(a0: &'this Tar) -> Option<&'this str> { Tar::input(a0) } };
    const _: () = { fn f<'this>(a0: &'this Tar, a1: &[u8], a2: &mut Context<'_, '_>) -> i32 { Tar::run(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Tar: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod machine__command__test {
    use podlab::machine::command::test::{binary as _, test as _, unary as _};
    use podlab::machine::command::Context;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    const _: () = { fn f(a0: &mut Context<'_, '_>) -> i32 { podlab::machine::command::test::test(a0) } };
    const _: () = { fn f(a0: &str, a1: &str, a2: &str) -> Result<bool, String> { podlab::machine::command::test::binary(a0, a1, a2) } };
    const _: () = { fn f(a0: &str, a1: &str, a2: HostPid, a3: &mut Kernel<'_>) -> Option<bool> { podlab::machine::command::test::unary(a0, a1, a2, a3) } };
}

mod machine__compat {
    use podlab::machine::compat::{Happening as _, Kept as _, MonitorAccess as _, Step as _};
    use podlab::engine::SimTime;
    use podlab::machine::ContainerId;
    use podlab::machine::compat::Kept;
    use podlab::machine::compat::MonitorAccess;
    use podlab::machine::compat::Step;
    use podlab::machine::image::spec::DataServerKind;
    use podlab::machine::kernel::process::ExitStatus;
    use podlab::machine::kernel::process::WaitReason;
    use std::fmt::Debug;
    const _: () = { fn f(it: *mut Kept) -> *mut (DataServerKind) { it } };
    const _: () = { fn f(it: Step) { match it { Step::Wait { .. } | Step::Exit { .. } | Step::Exec => () } } };
    const _: () = { fn f(a0: WaitReason, a1: Option<SimTime>) -> Step { Step::Wait(a0, a1) } };
    const _: () = { fn f(a0: ExitStatus) -> Step { Step::Exit(a0) } };
    const _: () = { fn f() { implements!(Step: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + From<podlab::machine::guest::Step>) } };
    const _: () = { fn f<'this, M, This: MonitorAccess<M>>(a0: &'this This, a1: ContainerId) -> Option<&'this M> { <This as MonitorAccess<M>>::get(a0, a1) } };
    const _: () = { fn f<'this, M, This: MonitorAccess<M>, R>(a0: &'this mut This, a1: SimTime, a2: ContainerId, a3: impl FnOnce(&mut M) -> R) -> Option<R> { <This as MonitorAccess<M>>::change::<R>(a0, a1, a2, a3) } };
    const _: () = { struct Own<T>(T); impl<M, This: MonitorAccess<M>> MonitorAccess<M> for Own<This> { fn get(self: &Self, _: ContainerId) -> Option<&M> { loop {} } fn change<R>(self: &mut Self, _: SimTime, _: ContainerId, _: impl FnOnce(&mut M) -> R) -> Option<R> { loop {} } } };
}

mod machine__container {
    use podlab::machine::container::{Cgroup as _, ContainerConfig as _, ContainerState as _, ContainerStatus as _, ExecConfig as _, Exit as _, ExitReason as _, Expectations as _, LogLine as _, LogStream as _, Mount as _, MountSource as _, ProcessInfo as _, StreamOptions as _, Usage as _, VolumeOptions as _};
}

mod machine__cri {
    use podlab::machine::cri::{Certificate as _, Cgroup as _, ChannelId as _, Connection as _, ConntrackTable as _, ContainerConfig as _, ContainerId as _, ContainerState as _, ContainerStatus as _, Credentials as _, DnsConfig as _, DnsData as _, DnsOutcome as _, DnsRecord as _, ExecConfig as _, ExecId as _, Exit as _, ExitReason as _, Expectations as _, HttpRequest as _, HttpResponse as _, ImageInfo as _, LogLine as _, LogStream as _, MachineConfig as _, MachineEvent as _, MachineEventKind as _, Message as _, Mount as _, MountSource as _, Outgoing as _, OutgoingId as _, OutgoingResult as _, PortMapping as _, Privileges as _, ProcessExit as _, ProcessInfo as _, PullId as _, RAW_TCP as _, RecordType as _, Registries as _, RegistryState as _, RuntimeError as _, SandboxConfig as _, SandboxId as _, SecurityProfile as _, ServiceVariables as _, SignalOutcome as _, SignalRecord as _, SignalSender as _, SocketId as _, SocketOutcome as _, StreamOptions as _, UDP as _, Usage as _, VerifyError as _, VolumeHandle as _, VolumeOptions as _, certificate as _, container as _, error as _, event as _, id as _, image as _, privileges as _, resolved_address as _, sandbox as _, service_variables as _, signal_outcome as _, socket as _};
}

mod machine__cri__certificate {
    use podlab::machine::cri::certificate::{Certificate as _, VerifyError as _};
}

mod machine__cri__container {
    use podlab::machine::cri::container::{Cgroup as _, ContainerConfig as _, ContainerState as _, ContainerStatus as _, ExecConfig as _, Exit as _, ExitReason as _, Expectations as _, LogLine as _, LogStream as _, Mount as _, MountSource as _, ProcessInfo as _, StreamOptions as _, Usage as _, VolumeOptions as _};
}

mod machine__cri__error {
    use podlab::machine::cri::error::{RuntimeError as _};
}

mod machine__cri__event {
    use podlab::machine::cri::event::{MachineEvent as _, MachineEventKind as _};
}

mod machine__cri__id {
    use podlab::machine::cri::id::{ChannelId as _, ContainerId as _, ExecId as _, OutgoingId as _, PullId as _, SandboxId as _, SocketId as _, VolumeHandle as _};
}

mod machine__cri__image {
    use podlab::machine::cri::image::{Credentials as _, ImageInfo as _, Registries as _, RegistryState as _};
}

mod machine__cri__privileges {
    use podlab::machine::cri::privileges::{Privileges as _, SecurityProfile as _};
}

mod machine__cri__sandbox {
    use podlab::machine::cri::sandbox::{DnsConfig as _, MachineConfig as _, PortMapping as _, SandboxConfig as _};
}

mod machine__cri__service_variables {
    use podlab::machine::cri::service_variables::{ServiceVariables as _};
}

mod machine__cri__signal_outcome {
    use podlab::machine::cri::signal_outcome::{ProcessExit as _, SignalOutcome as _, SignalRecord as _, SignalSender as _};
}

mod machine__cri__socket {
    use podlab::machine::cri::socket::{Connection as _, ConntrackTable as _, DnsData as _, DnsOutcome as _, DnsRecord as _, HttpRequest as _, HttpResponse as _, Outgoing as _, OutgoingResult as _, RAW_TCP as _, RecordType as _, SocketOutcome as _, UDP as _, resolved_address as _};
}

mod machine__csi {
    use podlab::machine::csi::{Lookup as _, MountedVolume as _, VolumeCleanup as _, VolumeError as _, VolumeObjects as _, VolumePlugins as _, VolumeRequest as _};
}

mod machine__data {
    use podlab::machine::data::{Kept as _, etcd as _, host as _, kubeadm as _, ssh as _};
}

mod machine__data__etcd {
    use podlab::machine::data::etcd::{Call as _, DATABASE_FILE as _, Database as _, Entry as _, EtcdReply as _, EtcdRequest as _, EtcdResponse as _, Header as _, Member as _, MemberStatus as _, PEER_PORT as _, PORT as _, PROTOCOL as _, Restore as _, Snapshot as _};
    use podlab::machine::data::etcd::Call;
    use podlab::machine::data::etcd::Database;
    use podlab::machine::data::etcd::Entry;
    use podlab::machine::data::etcd::EtcdReply;
    use podlab::machine::data::etcd::EtcdRequest;
    use podlab::machine::data::etcd::EtcdResponse;
    use podlab::machine::data::etcd::Header;
    use podlab::machine::data::etcd::Member;
    use podlab::machine::data::etcd::MemberStatus;
    use podlab::machine::data::etcd::Restore;
    use podlab::machine::data::etcd::Snapshot;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    const _: &str = podlab::machine::data::etcd::PROTOCOL;
    const _: u16 = podlab::machine::data::etcd::PORT;
    const _: u16 = podlab::machine::data::etcd::PEER_PORT;
    const _: &str = podlab::machine::data::etcd::DATABASE_FILE;
    const _: () = { fn f(has_certificate: bool, call: Call) -> EtcdRequest { EtcdRequest { has_certificate, call } } };
    const _: () = { fn f() { implements!(EtcdRequest: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(it: Call) { match it { Call::Status | Call::Members | Call::LocalMembers | Call::AddMember { .. } | Call::RemoveMember { .. } | Call::PromoteMember { .. } | Call::MoveLeader { .. } | Call::Health | Call::Range { .. } | Call::Alarms | Call::Disarm | Call::Compact { .. } | Call::Defragment | Call::Snapshot => () } } };
    const _: () = { fn f(name: String, address: String, is_learner: bool) -> Call { Call::AddMember { name, address, is_learner } } };
    const _: () = { fn f(a0: u64) -> Call { Call::RemoveMember(a0) } };
    const _: () = { fn f(a0: u64) -> Call { Call::PromoteMember(a0) } };
    const _: () = { fn f(a0: u64) -> Call { Call::MoveLeader(a0) } };
    const _: () = { fn f(key: String, is_prefix: bool, limit: usize, revision: u64, is_serializable: bool) -> Call { Call::Range { key, is_prefix, limit, revision, is_serializable } } };
    const _: () = { fn f(a0: u64) -> Call { Call::Compact(a0) } };
    const _: () = { fn f() { implements!(Call: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(it: EtcdResponse) { match it { EtcdResponse::Status { .. } | EtcdResponse::Members { .. } | EtcdResponse::MemberChanged { .. } | EtcdResponse::LeaderMoved { .. } | EtcdResponse::Range { .. } | EtcdResponse::Alarms { .. } | EtcdResponse::Done | EtcdResponse::Snapshot { .. } | EtcdResponse::Failed { .. } => () } } };
    const _: () = { fn f(a0: MemberStatus) -> EtcdResponse { EtcdResponse::Status(a0) } };
    const _: () = { fn f(a0: Vec<Member>) -> EtcdResponse { EtcdResponse::Members(a0) } };
    const _: () = { fn f(id: u64, cluster: u64, members: Vec<Member>) -> EtcdResponse { EtcdResponse::MemberChanged { id, cluster, members } } };
    const _: () = { fn f(from: u64, to: u64) -> EtcdResponse { EtcdResponse::LeaderMoved { from, to } } };
    const _: () = { fn f(revision: u64, count: usize, entries: Vec<Entry>) -> EtcdResponse { EtcdResponse::Range { revision, count, entries } } };
    const _: () = { fn f(a0: Vec<String>) -> EtcdResponse { EtcdResponse::Alarms(a0) } };
    const _: () = { fn f(a0: Snapshot) -> EtcdResponse { EtcdResponse::Snapshot(a0) } };
    const _: () = { fn f(a0: String, a1: String) -> EtcdResponse { EtcdResponse::Failed(a0, a1) } };
    const _: () = { fn f() { implements!(EtcdResponse: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(header: Header, response: EtcdResponse, contents: Vec<Entry>) -> EtcdReply { EtcdReply { header, response, contents } } };
    const _: () = { fn f() { implements!(EtcdReply: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(cluster: u64, member: u64, term: u64) -> Header { Header { cluster, member, term } } };
    const _: () = { fn f() { implements!(Header: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(id: u64, version: String, size: (u64, u64), quota: u64, leader: u64, is_learner: bool, term: u64, index: (u64, u64), revision: u64, errors: Vec<String>) -> MemberStatus { MemberStatus { id, version, size, quota, leader, is_learner, term, index, revision, errors } } };
    const _: () = { fn f() { implements!(MemberStatus: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(id: u64, name: String, address: String, is_learner: bool) -> Member { Member { id, name, address, is_learner } } };
    const _: () = { fn f() { implements!(Member: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(key: String, value: String, binary: Vec<u8>, revisions: (u64, u64), version: u64) -> Entry { Entry { key, value, binary, revisions, version } } };
    const _: () = { fn f<'this>(a0: &'this Entry) -> &'this [u8] { Entry::bytes(a0) } };
    const _: () = { fn f() { implements!(Entry: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(hash: u32, revision: u64, keys: u64, size: u64) -> Snapshot { Snapshot { hash, revision, keys, size } } };
    const _: () = { fn f() { implements!(Snapshot: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(it: Database) { match it { Database::Member { .. } | Database::Restored { .. } => () } } };
    const _: () = { fn f(a0: u64) -> Database { Database::Member(a0) } };
    const _: () = { fn f(a0: Restore) -> Database { Database::Restored(a0) } };
    const _: () = { fn f() { implements!(Database: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(snapshot: Snapshot, peers: Vec<String>, bump: Option<u64>) -> Restore { Restore { snapshot, peers, bump } } };
    const _: () = { fn f() -> u64 { Restore::BUMP_MAX } };
    const _: () = { fn f() { implements!(Restore: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
}

mod machine__data__host {
    use podlab::machine::data::host::{HostCall as _, HostReply as _, TOOLS as _};
    use podlab::engine::SimDuration;
    use podlab::machine::data::host::HostCall;
    use podlab::machine::data::host::HostReply;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    const _: [&str; 11] = podlab::machine::data::host::TOOLS;
    const _: () = { fn f(tool: String, args: Vec<String>, stage: u32, elapsed: SimDuration) -> HostCall { HostCall { tool, args, stage, elapsed } } };
    const _: () = { fn f() { implements!(HostCall: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(stdout: String, stderr: String, exit_code: i32, next_stage: Option<u32>) -> HostReply { HostReply { stdout, stderr, exit_code, next_stage } } };
    const _: () = { fn f(a0: impl Into<String>) -> HostReply { HostReply::done(a0) } };
    const _: () = { fn f(a0: i32, a1: &str) -> HostReply { HostReply::failed(a0, a1) } };
    const _: () = { fn f() { implements!(HostReply: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize + Deserialize<'static>) } };
}

mod machine__data__kubeadm {
    use podlab::machine::data::kubeadm::{FromKubeadm as _, Launch as _, ToKubeadm as _};
    use podlab::engine::SimDuration;
    use podlab::machine::LogStream;
    use podlab::machine::data::kubeadm::FromKubeadm;
    use podlab::machine::data::kubeadm::Launch;
    use podlab::machine::data::kubeadm::ToKubeadm;
    use std::fmt::Debug;
    const _: () = { fn f(it: ToKubeadm) { match it { ToKubeadm::Start { .. } | ToKubeadm::Resume | ToKubeadm::Line { .. } => () } } };
    const _: () = { fn f(a0: Launch) -> ToKubeadm { ToKubeadm::Start(a0) } };
    const _: () = { fn f(a0: String) -> ToKubeadm { ToKubeadm::Line(a0) } };
    const _: () = { fn f() { implements!(ToKubeadm: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(args: Vec<String>, pid: u32, folder: String, kubeconfig: String, configuration: Option<Result<String, String>>) -> Launch { Launch { args, pid, folder, kubeconfig, configuration } } };
    const _: () = { fn f() { implements!(Launch: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: FromKubeadm) { match it { FromKubeadm::Output { .. } | FromKubeadm::Pause { .. } | FromKubeadm::Ask { .. } | FromKubeadm::Exit { .. } => () } } };
    const _: () = { fn f(a0: LogStream, a1: String) -> FromKubeadm { FromKubeadm::Output(a0, a1) } };
    const _: () = { fn f(a0: SimDuration) -> FromKubeadm { FromKubeadm::Pause(a0) } };
    const _: () = { fn f(a0: String) -> FromKubeadm { FromKubeadm::Ask(a0) } };
    const _: () = { fn f(a0: i32) -> FromKubeadm { FromKubeadm::Exit(a0) } };
    const _: () = { fn f() { implements!(FromKubeadm: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod machine__data__ssh {
    use podlab::machine::data::ssh::{FromSshServer as _, ToSshServer as _};
    use podlab::machine::LogStream;
    use podlab::machine::data::ssh::FromSshServer;
    use podlab::machine::data::ssh::ToSshServer;
    use podlab::machine::fs::Node;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: ToSshServer) { match it { ToSshServer::LogIn { .. } | ToSshServer::Input { .. } | ToSshServer::EndOfInput | ToSshServer::Resize { .. } | ToSshServer::Read { .. } | ToSshServer::Write { .. } | ToSshServer::Dcim { .. } => () } } };
    const _: () = { fn f(host: String, command: Option<String>, has_terminal: bool) -> ToSshServer { ToSshServer::LogIn { host, command, has_terminal } } };
    const _: () = { fn f(a0: Vec<u8>) -> ToSshServer { ToSshServer::Input(a0) } };
    const _: () = { fn f(columns: u16, rows: u16) -> ToSshServer { ToSshServer::Resize { columns, rows } } };
    const _: () = { fn f(host: String, path: String) -> ToSshServer { ToSshServer::Read { host, path } } };
    const _: () = { fn f(host: String, path: String, name: String, node: Node) -> ToSshServer { ToSshServer::Write { host, path, name, node } } };
    const _: () = { fn f(a0: Vec<String>) -> ToSshServer { ToSshServer::Dcim(a0) } };
    const _: () = { fn f() { implements!(ToSshServer: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: FromSshServer) { match it { FromSshServer::LoggedIn | FromSshServer::Output { .. } | FromSshServer::Exited { .. } | FromSshServer::Found { .. } | FromSshServer::Failed { .. } => () } } };
    const _: () = { fn f(a0: LogStream, a1: Arc<[u8]>) -> FromSshServer { FromSshServer::Output(a0, a1) } };
    const _: () = { fn f(a0: i32) -> FromSshServer { FromSshServer::Exited(a0) } };
    const _: () = { fn f(a0: Option<Node>) -> FromSshServer { FromSshServer::Found(a0) } };
    const _: () = { fn f(a0: String) -> FromSshServer { FromSshServer::Failed(a0) } };
    const _: () = { fn f() { implements!(FromSshServer: Send + Sync + Clone + Debug) } };
}

mod machine__error {
    use podlab::machine::error::{RuntimeError as _};
}

mod machine__event {
    use podlab::machine::event::{MachineEvent as _, MachineEventKind as _};
}

mod machine__flags {
    use podlab::machine::flags::{FlagError as _, Flags as _, Syntax as _};
    use podlab::machine::flags::FlagError;
    use podlab::machine::flags::Flags;
    use podlab::machine::flags::Syntax;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::str::FromStr;
    const _: () = { fn f<'a>(it: &mut Flags<'a>, value: Vec<&'a str>) { it.operands = value } };
    const _: () = { fn f<'a>(a0: &'a [String], a1: &Syntax) -> Result<Flags<'a>, FlagError> { <Flags<'a>>::parse(a0, a1) } };
    const _: () = { fn f<'a>(a0: &'a [String]) -> Flags<'a> { <Flags<'a>>::scan(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Flags<'a>) -> Option<&'a str> { <Flags<'a>>::subcommand(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Flags<'a>, a1: &str) -> bool { <Flags<'a>>::has(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Flags<'a>, a1: &[&str]) -> impl DoubleEndedIterator<Item = &'a str> { <Flags<'a>>::values(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Flags<'a>, a1: &[&str]) -> Option<&'a str> { <Flags<'a>>::first(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Flags<'a>, a1: &str) -> Option<&'a str> { <Flags<'a>>::last(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Flags<'a>, a1: &str) -> Option<&'a str> { <Flags<'a>>::text(a0, a1) } };
    const _: () = { fn f<'this, 'a, T: FromStr>(a0: &'this Flags<'a>, a1: &str) -> Option<T> { <Flags<'a>>::number::<T>(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Flags<'a>, a1: &str) -> Option<bool> { <Flags<'a>>::switch(a0, a1) } };
    const _: () = { fn f() { implements!(Flags<'static>: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(switches: &'static str, with_value: &'static str, short: &'static [(&'static str, &'static str)]) -> Syntax { Syntax { switches, with_value, short } } };
    const _: () = { fn f() { implements!(Syntax: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(it: FlagError) { match it { FlagError::Unknown { .. } | FlagError::NoValue { .. } => () } } };
    const _: () = { fn f(a0: String) -> FlagError { FlagError::Unknown(a0) } };
    const _: () = { fn f(a0: String) -> FlagError { FlagError::NoValue(a0) } };
    const _: () = { fn f() { implements!(FlagError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
}

mod machine__fs {
    use podlab::machine::fs::{Census as _, Content as _, Directory as _, Disk as _, Errno as _, File as _, Meta as _, Node as _, View as _, Volume as _, Volumes as _, device as _, errno as _, host as _, path as _, tree as _, view as _, volume as _, write as _};
    use podlab::engine::FastMap;
    use podlab::engine::SimTime;
    use podlab::machine::Mount;
    use podlab::machine::VolumeHandle;
    use podlab::machine::VolumeOptions;
    use podlab::machine::fs::Census;
    use podlab::machine::fs::Content;
    use podlab::machine::fs::Directory;
    use podlab::machine::fs::Disk;
    use podlab::machine::fs::Errno;
    use podlab::machine::fs::File;
    use podlab::machine::fs::Meta;
    use podlab::machine::fs::Node;
    use podlab::machine::fs::View;
    use podlab::machine::fs::Volume;
    use podlab::machine::fs::Volumes;
    use podlab::machine::fs::view::NodeRef;
    use podlab::machine::fs::view::ResolvedPath;
    use podlab::machine::image::Executable;
    use podlab::machine::security::Confinement;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this Census) -> u64 { Census::bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Census, a1: &Directory, a2: Option<&Directory>) { Census::add(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Census: Send + Sync + Debug + Default) } };
    const _: () = { fn f(it: Errno) { match it { Errno::NotFound | Errno::Exists | Errno::NotDirectory | Errno::IsDirectory | Errno::NotEmpty | Errno::ReadOnly | Errno::NoSpace | Errno::Denied | Errno::NotPermitted | Errno::Busy | Errno::Loop | Errno::BadDescriptor | Errno::BrokenPipe | Errno::Invalid | Errno::NoProcess | Errno::TooLong | Errno::Again | Errno::AddressInUse | Errno::ExecFormat | Errno::NoDevice => () } } };
    const _: () = { fn f(a0: Errno) -> String { Errno::go_message(a0) } };
    const _: () = { fn f(a0: Errno) -> i32 { Errno::number(a0) } };
    const _: () = { fn f() { implements!(Errno: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(it: Content) { match it { Content::Bytes { .. } | Content::Executable { .. } => () } } };
    const _: () = { fn f(a0: Arc<Vec<u8>>, a1: u64) -> Content { Content::Bytes(a0, a1) } };
    const _: () = { fn f(a0: Arc<Executable>) -> Content { Content::Executable(a0) } };
    const _: () = { fn f() { implements!(Content: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: &mut Directory, value: Meta) { it.meta = value } };
    const _: () = { fn f(a0: u16) -> Directory { Directory::with_mode(a0) } };
    const _: () = { fn f(a0: u16, a1: impl FnOnce() -> Directory + Send + 'static) -> Directory { Directory::lazy(a0, a1) } };
    const _: () = { fn f<'a>(a0: impl IntoIterator<Item = (&'a str, &'a [u8])>, a1: u16) -> Directory { Directory::from_files(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Directory, a1: &Directory) -> bool { Directory::is_same_as(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Directory) -> impl Iterator<Item = (&'this Arc<str>, &'this Node)> { Directory::iter(a0) } };
    const _: () = { fn f<'this>(a0: &'this Directory) -> bool { Directory::is_empty(a0) } };
    const _: () = { fn f<'this>(a0: &'this Directory, a1: &str) -> Option<String> { Directory::text(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Directory, a1: &str) -> Option<&'this Node> { Directory::entry(a0, a1) } };
    const _: () = { fn f<'this, S: AsRef<str>>(a0: &'this Directory, a1: &[S]) -> Option<&'this Node> { Directory::get::<S>(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Directory, a1: &str) -> Option<&'this Node> { Directory::follow(a0, a1) } };
    const _: () = { fn f<'this, S: AsRef<str>>(a0: &'this mut Directory, a1: &[S]) -> Option<&'this mut Node> { Directory::get_mut::<S>(a0, a1) } };
    const _: () = { fn f<'this, S: AsRef<str>>(a0: &'this mut Directory, a1: &[S], a2: Node) -> Result<Option<Node>, Errno> { Directory::put::<S>(a0, a1, a2) } };
    const _: () = { fn f<'this, S: AsRef<str>>(a0: &'this mut Directory, a1: &[S]) -> Option<Node> { Directory::remove::<S>(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Directory, a1: &mut impl FnMut(&mut Meta, bool)) { Directory::update_meta_recursively(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Directory) -> u64 { Directory::inode_count(a0) } };
    const _: () = { fn f<'this>(a0: &'this Directory) -> u64 { Directory::size(a0) } };
    const _: () = { fn f() { implements!(Directory: Send + Sync + Clone + Debug + PartialEq + Default) } };
    const _: () = { fn f(content: Content, meta: Meta) -> File { File { content, meta } } };
    const _: () = { fn f(a0: impl Into<Vec<u8>>, a1: u16) -> File { File::of(a0, a1) } };
    const _: () = { fn f(a0: impl Into<Vec<u8>>, a1: u16) -> File { File::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this File) -> u64 { File::len(a0) } };
    const _: () = { fn f<'this>(a0: &'this File) -> bool { File::is_empty(a0) } };
    const _: () = { fn f<'this>(a0: &'this File) -> Arc<Vec<u8>> { File::bytes(a0) } };
    const _: () = { fn f() { implements!(File: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(mode: u16, owner: u32, group: u32, modified: SimTime) -> Meta { Meta { mode, owner, group, modified } } };
    const _: () = { fn f(a0: Meta) -> bool { Meta::is_device(a0) } };
    const _: () = { const fn f(a0: u16) -> Meta { Meta::root(a0) } };
    const _: () = { fn f() { implements!(Meta: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Node) { match it { Node::File { .. } | Node::Directory { .. } | Node::Link { .. } => () } } };
    const _: () = { fn f(a0: File) -> Node { Node::File(a0) } };
    const _: () = { fn f(a0: Directory) -> Node { Node::Directory(a0) } };
    const _: () = { fn f(a0: Arc<str>) -> Node { Node::Link(a0) } };
    const _: () = { fn f<'this>(a0: &'this Node) -> u64 { Node::inode_count(a0) } };
    const _: () = { fn f() { implements!(Node: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(capacity: u64, used: u64, inodes_used: u64) -> Disk { Disk { capacity, used, inodes_used } } };
    const _: () = { fn f(a0: u64) -> Disk { Disk::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this Disk) -> u64 { Disk::inodes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Disk) -> u64 { Disk::free(a0) } };
    const _: () = { fn f() { implements!(Disk: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(root: &'a mut Directory, base: Arc<str>, layer_bytes: &'a mut u64, tmpfs_bytes: &'a mut u64, generated: Option<Directory>, mounts: &'a [Mount], read_only_root: bool, image_volumes: &'a [String], pod_files: &'a mut Directory, volumes: &'a mut Volumes, host: &'a mut Directory, disk: &'a mut Disk, user: u32, group: u32, groups: &'a [u32], confinement: &'a Confinement, umask: u16, now: SimTime) -> View<'a> { View { root, base, layer_bytes, tmpfs_bytes, generated, mounts, read_only_root, image_volumes, pod_files, volumes, host, disk, user, group, groups, confinement, umask, now } } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: Meta, a2: u16) -> bool { <View<'own>>::has_permission(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: &str) -> bool { <View<'own>>::is_capable(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: &str) -> Result<ResolvedPath, Errno> { <View<'own>>::check_writable(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: &str) -> u32 { <View<'own>>::group_for_new_file(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: &str) -> Result<ResolvedPath, Errno> { <View<'own>>::resolve(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: &str) -> Result<ResolvedPath, Errno> { <View<'own>>::resolve_link(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: &str) -> Result<String, Errno> { <View<'own>>::canonical(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: &ResolvedPath) -> Option<NodeRef<'this>> { <View<'own>>::node_at(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: &str) -> Result<NodeRef<'this>, Errno> { <View<'own>>::find(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: &str) -> Result<&'static str, Errno> { <View<'own>>::file_system_type(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: &str) -> Result<Arc<Vec<u8>>, Errno> { <View<'own>>::read(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this View<'own>, a1: &str) -> Result<Vec<Arc<str>>, Errno> { <View<'own>>::list(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut View<'own>, a1: &str) -> Result<(), Errno> { <View<'own>>::truncate(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut View<'own>, a1: &str) -> Result<(), Errno> { <View<'own>>::touch(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut View<'own>, a1: &str, a2: Option<u64>, a3: &[u8]) -> Result<u64, Errno> { <View<'own>>::write(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut View<'own>, a1: &str, a2: u64) -> Result<u64, Errno> { <View<'own>>::write_zeros(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut View<'own>, a1: &str, a2: u16) -> Result<(), Errno> { <View<'own>>::make_directory(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut View<'own>, a1: &str, a2: &str) -> Result<(), Errno> { <View<'own>>::make_link(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut View<'own>, a1: &str) -> Result<Node, Errno> { <View<'own>>::remove(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut View<'own>, a1: &str, a2: Node) -> Result<(), Errno> { <View<'own>>::put_node(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut View<'own>, a1: &str, a2: impl FnOnce(&mut Meta)) -> Result<(), Errno> { <View<'own>>::set_meta(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut View<'own>, a1: &str, a2: Option<u32>, a3: Option<u32>) -> Result<(), Errno> { <View<'own>>::set_owner(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(View<'static>: Send + Sync + Debug) } };
    const _: () = { fn f(it: &mut Volume, value: Directory) { it.directory = value } };
    const _: () = { fn f(it: &mut Volume, value: VolumeOptions) { it.options = value } };
    const _: () = { fn f(it: &mut Volume, value: bool) { it.is_node_local = value } };
    const _: () = { fn f(a0: Directory, a1: VolumeOptions, a2: bool) -> Volume { Volume::new(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Volume) -> u64 { Volume::used(a0) } };
    const _: () = { fn f<'this>(a0: &'this Volume) -> u64 { Volume::free(a0) } };
    const _: () = { fn f() { implements!(Volume: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: *mut Volumes) -> *mut (FastMap<VolumeHandle, Volume>) { it } };
}

mod machine__fs__device {
    use podlab::machine::fs::device::{CHARACTER_DEVICE as _, TMPFS_SIZE as _, directory as _, random_bytes as _};
    use podlab::machine::fs::Directory;
    const _: u16 = podlab::machine::fs::device::CHARACTER_DEVICE;
    const _: u64 = podlab::machine::fs::device::TMPFS_SIZE;
    const _: () = { fn f() -> Directory { podlab::machine::fs::device::directory() } };
    const _: () = { fn f(a0: &mut u64, a1: usize) -> Vec<u8> { podlab::machine::fs::device::random_bytes(a0, a1) } };
}

mod machine__fs__errno {
    use podlab::machine::fs::errno::{Errno as _};
}

mod machine__fs__host {
    use podlab::machine::fs::host::{root_filesystem as _};
    use podlab::machine::fs::Directory;
    const _: () = { fn f(a0: &str) -> Directory { podlab::machine::fs::host::root_filesystem(a0) } };
}

mod machine__fs__path {
    use podlab::machine::fs::path::{absolute as _, base_name as _, parts as _};
    const _: () = { fn f(a0: &str, a1: &str) -> Vec<String> { podlab::machine::fs::path::parts(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: &str) -> String { podlab::machine::fs::path::absolute(a0, a1) } };
    const _: () = { fn f(a0: &str) -> &str { podlab::machine::fs::path::base_name(a0) } };
}

mod machine__fs__tree {
    use podlab::machine::fs::tree::{Content as _, Directory as _, File as _, Meta as _, Node as _};
}

mod machine__fs__view {
    use podlab::machine::fs::view::{Disk as _, NodeRef as _, POD_FILES as _, ResolvedPath as _, SETGID as _, SETUID as _, Tree as _, View as _};
    use podlab::machine::VolumeHandle;
    use podlab::machine::fs::Directory;
    use podlab::machine::fs::File;
    use podlab::machine::fs::view::NodeRef;
    use podlab::machine::fs::view::ResolvedPath;
    use podlab::machine::fs::view::Tree;
    use std::fmt::Debug;
    const _: u16 = podlab::machine::fs::view::SETUID;
    const _: u16 = podlab::machine::fs::view::SETGID;
    const _: () = { fn f(it: Tree) { match it { Tree::Root | Tree::Pod | Tree::SharedMemory | Tree::Generated | Tree::Volume { .. } | Tree::Host => () } } };
    const _: () = { fn f(a0: VolumeHandle) -> Tree { Tree::Volume(a0) } };
    const _: () = { fn f() { implements!(Tree: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f() { implements!(ResolvedPath: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(it: NodeRef<'a>) { match it { NodeRef::Directory { .. } | NodeRef::File { .. } | NodeRef::Link { .. } => () } } };
    const _: () = { fn f<'a>(a0: &'a Directory) -> NodeRef<'a> { NodeRef::Directory(a0) } };
    const _: () = { fn f<'a>(a0: &'a File) -> NodeRef<'a> { NodeRef::File(a0) } };
    const _: () = { fn f<'a>(a0: &'a str) -> NodeRef<'a> { NodeRef::Link(a0) } };
    const _: () = { fn f() { implements!(NodeRef<'static>: Send + Sync + Clone + Copy + Debug) } };
    const _: [&str; 3] = podlab::machine::fs::view::POD_FILES;
}

mod machine__fs__volume {
    use podlab::machine::fs::volume::{Volume as _, Volumes as _};
}

mod machine__fs__write {
    use podlab::machine::fs::write::{};
}

mod machine__guest {
    use podlab::machine::guest::{CloneGuest as _, Command as _, CommandError as _, ComponentUpdate as _, Context as _, Finished as _, Guest as _, GuestContext as _, INNER_NEWLINE as _, Installed as _, Launch as _, LinkedGuests as _, Output as _, Registry as _, Reply as _, Run as _, Service as _, Step as _, boxed as _, boxed_or_message as _, format_instant as _, format_time as _, run_immediate as _, unix_millis as _, write_line as _};
    use inventory::Collect;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::machine::HttpRequest;
    use podlab::machine::HttpResponse;
    use podlab::machine::Signal;
    use podlab::machine::SignalOutcome;
    use podlab::machine::SocketId;
    use podlab::machine::command::CommandError;
    use podlab::machine::command::Context;
    use podlab::machine::fs::Errno;
    use podlab::machine::fs::View;
    use podlab::machine::guest::CloneGuest;
    use podlab::machine::guest::Command;
    use podlab::machine::guest::ComponentUpdate;
    use podlab::machine::guest::Finished;
    use podlab::machine::guest::Guest;
    use podlab::machine::guest::GuestContext;
    use podlab::machine::guest::Installed;
    use podlab::machine::guest::Launch;
    use podlab::machine::guest::LinkedGuests;
    use podlab::machine::guest::Output;
    use podlab::machine::guest::Registry;
    use podlab::machine::guest::Reply;
    use podlab::machine::guest::Run;
    use podlab::machine::guest::Service;
    use podlab::machine::guest::Step;
    use podlab::machine::image::Executable;
    use podlab::machine::image::executable::Flavour;
    use podlab::machine::image::spec::BuiltinKind;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    use podlab::machine::kernel::Process;
    use podlab::machine::kernel::container::Environment;
    use podlab::machine::kernel::environment::Variables;
    use podlab::machine::kernel::process::ExitStatus;
    use podlab::machine::kernel::process::WaitReason;
    use std::any::Any;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'k, 'm>(host: HostPid, kernel: &'k mut Kernel<'m>, out: Output) -> GuestContext<'k, 'm> { GuestContext { host, kernel, out } } };
    const _: () = { fn f<'k, 'm>(a0: HostPid, a1: &'k mut Kernel<'m>) -> GuestContext<'k, 'm> { <GuestContext<'k, 'm>>::new(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>) -> (HostPid, &'this mut Kernel<'m>, &'this mut Output) { <GuestContext<'k, 'm>>::split(a0) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this GuestContext<'k, 'm>) -> SimTime { <GuestContext<'k, 'm>>::now(a0) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this GuestContext<'k, 'm>) -> SimTime { <GuestContext<'k, 'm>>::started_at(a0) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this GuestContext<'k, 'm>) -> i64 { <GuestContext<'k, 'm>>::unix_millis(a0) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this GuestContext<'k, 'm>) -> Arc<[String]> { <GuestContext<'k, 'm>>::argv(a0) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this GuestContext<'k, 'm>) -> Environment { <GuestContext<'k, 'm>>::env(a0) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this GuestContext<'k, 'm>, a1: &str) -> bool { <GuestContext<'k, 'm>>::is_mounted(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this GuestContext<'k, 'm>) -> Arc<str> { <GuestContext<'k, 'm>>::cwd(a0) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this GuestContext<'k, 'm>) -> u32 { <GuestContext<'k, 'm>>::pid(a0) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>) -> u32 { <GuestContext<'k, 'm>>::allocate_child_pid(a0) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &str) { <GuestContext<'k, 'm>>::println(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &str) { <GuestContext<'k, 'm>>::eprintln(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this GuestContext<'k, 'm>) -> &'this str { <GuestContext<'k, 'm>>::hostname(a0) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &str) { <GuestContext<'k, 'm>>::note_not_modelled(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: u16) { <GuestContext<'k, 'm>>::listen_udp(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: u16) -> Result<(), Errno> { <GuestContext<'k, 'm>>::listen(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &[(u16, bool)]) -> Result<(), (u16, Errno)> { <GuestContext<'k, 'm>>::set_listeners(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>) -> Result<View<'this>, Errno> { <GuestContext<'k, 'm>>::view(a0) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this GuestContext<'k, 'm>, a1: &str) -> String { <GuestContext<'k, 'm>>::absolute_path(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &str) -> Result<Arc<Vec<u8>>, Errno> { <GuestContext<'k, 'm>>::read(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &str) -> Result<String, Errno> { <GuestContext<'k, 'm>>::read_text(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &str, a2: &str, a3: Vec<u8>) -> Result<(), Errno> { <GuestContext<'k, 'm>>::replace_file(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &str, a2: &[u8]) -> Result<(), Errno> { <GuestContext<'k, 'm>>::append(a0, a1, a2) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &str) -> Result<Vec<Arc<str>>, Errno> { <GuestContext<'k, 'm>>::list(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &str, a2: u64) -> Result<(), Errno> { <GuestContext<'k, 'm>>::allocate_file(a0, a1, a2) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &str) { <GuestContext<'k, 'm>>::remove(a0, a1) } };
    const _: () = { fn f<'this, 'k, 'm>(a0: &'this mut GuestContext<'k, 'm>, a1: &str, a2: u16) -> Result<(), Errno> { <GuestContext<'k, 'm>>::make_directory(a0, a1, a2) } };
    const _: () = { fn f() { implements!(GuestContext<'static, 'static>: Send + Sync + Debug) } };
    const _: () = { fn f(a0: SimTime) -> String { podlab::machine::guest::format_instant(a0) } };
    const _: () = { fn f(a0: i64, a1: &str) -> String { podlab::machine::guest::format_time(a0, a1) } };
    const _: () = { fn f(a0: SimTime) -> i64 { podlab::machine::guest::unix_millis(a0) } };
    const _: () = { fn f(a0: fn() -> Registry) -> LinkedGuests { LinkedGuests(a0) } };
    const _: () = { fn f() { implements!(LinkedGuests: Send + Sync + Debug + Collect) } };
    const _: () = { fn f(stdout: Vec<u8>, stderr: Vec<u8>) -> Output { Output { stdout, stderr } } };
    const _: () = { fn f<'this>(a0: &'this mut Output, a1: &str) { Output::print(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Output, a1: &str) { Output::eprint(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Output, a1: &str) { Output::eprintln(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Output) -> bool { Output::is_empty(a0) } };
    const _: () = { fn f() { implements!(Output: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(name: &'static str, installed: Installed, run: Run) -> Command { Command { name, installed, run } } };
    const _: () = { const fn f(a0: &'static str, a1: Installed, a2: fn(&mut Context<'_, '_>) -> i32) -> Command { Command::immediate(a0, a1, a2) } };
    const _: () = { const fn f(a0: &'static str, a1: Installed, a2: fn(&mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError>) -> Command { Command::guest(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Command: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(it: Installed) { match it { Installed::Everywhere | Installed::Busybox | Installed::BusyboxAndNodes | Installed::Gnu | Installed::Nodes | Installed::OnRequest => () } } };
    const _: () = { fn f() { implements!(Installed: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(executable: &'a Executable, argv: &'a [String], env: &'a Variables, pid: u32, now: SimTime) -> Launch<'a> { Launch { executable, argv, env, pid, now } } };
    const _: () = { fn f() { implements!(Launch<'static>: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(a0: fn(&Launch<'_>) -> Box<dyn Guest>, a1: fn(BuiltinKind, &mut GuestContext<'_, '_>) -> Box<dyn Guest>) -> Registry { Registry::new(a0, a1) } };
    const _: () = { fn f(a0: Registry, a1: &[Command]) -> Registry { Registry::with_commands(a0, a1) } };
    const _: () = { fn f(a0: Registry, a1: fn(&[String]) -> Option<&'static str>) -> Registry { Registry::with_implied_commands(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Registry, a1: &[String]) -> Option<&'static str> { Registry::implied_command(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Registry, a1: &Launch<'_>) -> Box<dyn Guest> { Registry::load(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Registry, a1: BuiltinKind, a2: &mut GuestContext<'_, '_>) -> Box<dyn Guest> { Registry::start_builtin(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Registry, a1: &str) -> Option<Command> { Registry::command(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Registry, a1: Flavour) -> impl Iterator<Item = &'static str> { Registry::tools_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Registry) -> impl Iterator<Item = &'static str> { Registry::tools_of_nodes(a0) } };
    const _: () = { fn f() { implements!(Registry: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: Run) { match it { Run::Immediate { .. } | Run::Guest { .. } => () } } };
    const _: () = { fn f(a0: fn(&mut Context<'_, '_>) -> i32) -> Run { Run::Immediate(a0) } };
    const _: () = { fn f(a0: fn(&mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError>) -> Run { Run::Guest(a0) } };
    const _: () = { fn f() { implements!(Run: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(a0: Result<impl Guest, CommandError>) -> Result<Box<dyn Guest>, CommandError> { podlab::machine::guest::boxed(a0) } };
    const _: () = { fn f(a0: Result<impl Guest, CommandError>) -> Result<Box<dyn Guest>, CommandError> { podlab::machine::guest::boxed_or_message(a0) } };
    const _: () = { fn f(it: ComponentUpdate) { match it { ComponentUpdate::Ready { .. } | ComponentUpdate::Memory { .. } | ComponentUpdate::Cpu { .. } | ComponentUpdate::Exit { .. } => () } } };
    const _: () = { fn f(a0: bool) -> ComponentUpdate { ComponentUpdate::Ready(a0) } };
    const _: () = { fn f(a0: u64) -> ComponentUpdate { ComponentUpdate::Memory(a0) } };
    const _: () = { fn f(a0: SimDuration) -> ComponentUpdate { ComponentUpdate::Cpu(a0) } };
    const _: () = { fn f(a0: i32) -> ComponentUpdate { ComponentUpdate::Exit(a0) } };
    const _: () = { fn f() { implements!(ComponentUpdate: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this, This: Service>(a0: &'this This) -> bool { <This as Service>::reaps_children(a0) } };
    const _: () = { fn f<'this, This: Service>(a0: &'this mut This) { <This as Service>::finish_request(a0) } };
    const _: () = { fn f<'this, This: Service>(a0: &'this This, a1: &Process, a2: &Arc<str>) -> u64 { <This as Service>::cpu_milli(a0, a1, a2) } };
    const _: () = { fn f<'this, This: Service>(a0: &'this This, a1: SimTime, a2: &Process, a3: &Arc<str>) -> u64 { <This as Service>::cpu_spent(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: Service>(a0: &'this This) -> &'this BTreeMap<u16, u64> { <This as Service>::responses_by_status(a0) } };
    const _: () = { fn f<'this, This: Service>(a0: &'this This) -> u32 { <This as Service>::sighup_count(a0) } };
    const _: () = { fn f<'this, This: Service>(a0: &'this This) -> Option<&'this str> { <This as Service>::component(a0) } };
    const _: () = { fn f<'this, This: Service>(a0: &'this mut This, a1: SimTime, a2: ComponentUpdate) { <This as Service>::update(a0, a1, a2) } };
    const _: () = { fn f(_: &dyn Service) {  } };
    const _: () = { struct Own<T>(T); impl<This: Service> Service for Own<This> { fn reaps_children(self: &Self) -> bool { loop {} } fn finish_request(self: &mut Self) { loop {} } fn cpu_milli(self: &Self, _: &Process, _: &Arc<str>) -> u64 { loop {} } fn cpu_spent(self: &Self, _: SimTime, _: &Process, _: &Arc<str>) -> u64 { loop {} } fn responses_by_status(self: &Self) -> &BTreeMap<u16, u64> { loop {} } fn sighup_count(self: &Self) -> u32 { loop {} } fn component(self: &Self) -> Option<&str> { loop {} } fn update(self: &mut Self, _: SimTime, _: ComponentUpdate) { loop {} } } };
    const _: () = { fn f(it: Step) { match it { Step::Wait { .. } | Step::Again | Step::Exec | Step::Exit { .. } => () } } };
    const _: () = { fn f(a0: WaitReason, a1: Option<SimTime>) -> Step { Step::Wait(a0, a1) } };
    const _: () = { fn f(a0: ExitStatus) -> Step { Step::Exit(a0) } };
    const _: () = { fn f(a0: Option<SimTime>) -> Step { Step::until(a0) } };
    const _: () = { fn f(a0: &[Option<SimTime>]) -> Step { Step::until_earliest(a0) } };
    const _: () = { fn f(a0: i32) -> Step { Step::exit(a0) } };
    const _: () = { fn f() { implements!(Step: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + From<ExitStatus>) } };
    const _: () = { fn f() { implements!(podlab::machine::compat::Step: From<Step>) } };
    const _: () = { fn f(it: *mut Reply) -> *mut (Option<(HttpResponse, SimDuration)>) { it } };
    const _: () = { fn f<'this, This: Guest>(a0: &'this mut This, a1: &mut GuestContext<'_, '_>) -> Step { <This as Guest>::step(a0, a1) } };
    const _: () = { fn f<'this, This: Guest>(a0: &'this This, a1: Signal) -> Option<SignalOutcome> { <This as Guest>::handles(a0, a1) } };
    const _: () = { fn f<'this, This: Guest>(a0: &'this mut This, a1: Signal) { <This as Guest>::on_signal(a0, a1) } };
    const _: () = { fn f<'this, This: Guest>(a0: &'this This) -> bool { <This as Guest>::ignores_terminal_stops(a0) } };
    const _: () = { fn f<'this, This: Guest>(a0: &'this mut This, a1: SocketId, a2: &HttpRequest, a3: &mut GuestContext<'_, '_>) -> Reply { <This as Guest>::serve(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: Guest>(a0: &'this This) -> bool { <This as Guest>::takes_raw_tcp(a0) } };
    const _: () = { fn f<'this, This: Guest>(a0: &'this This) -> bool { <This as Guest>::accepts_connections(a0) } };
    const _: () = { fn f<'this, This: Guest>(a0: &'this This) -> bool { <This as Guest>::takes_any_port(a0) } };
    const _: () = { fn f<'this, This: Guest>(a0: &'this This) -> u64 { <This as Guest>::held_bytes(a0) } };
    const _: () = { fn f<'this, This: Guest>(a0: &'this This) -> Option<&'this dyn Service> { <This as Guest>::as_service(a0) } };
    const _: () = { fn f<'this, This: Guest>(a0: &'this mut This) -> Option<&'this mut dyn Service> { <This as Guest>::as_service_mut(a0) } };
    const _: () = { fn f(_: &dyn Guest) {  } };
    const _: () = { struct Own<T>(T); impl<This: Guest> Guest for Own<This> where Self: Any + CloneGuest + Debug + Send + Sync {  } };
    const _: () = { fn f<'this, This: CloneGuest>(a0: &'this This) -> Box<dyn Guest> { <This as CloneGuest>::clone_guest(a0) } };
    const _: () = { fn f(_: &dyn CloneGuest) {  } };
    const _: () = { fn f(a0: i32) -> Finished { Finished(a0) } };
    const _: () = { fn f() { implements!(Finished: Send + Sync + Clone + Copy + Debug + Guest) } };
}

mod machine__http {
    use podlab::machine::http::{bad_request as _, decode_path as _, format_head as _, format_request as _, is_http as _, parameter as _, parse_header as _, parse_request as _, parse_response as _, reason_phrase as _, split_target as _, split_url as _, url_decode as _};
    use podlab::machine::HttpRequest;
    use podlab::machine::HttpResponse;
    use podlab::machine::command::CommandError;
    const _: () = { fn f(a0: u16, a1: &[u8]) -> Option<HttpRequest> { podlab::machine::http::parse_request(a0, a1) } };
    const _: () = { fn f(a0: &HttpRequest) -> bool { podlab::machine::http::is_http(a0) } };
    const _: () = { fn f(a0: &HttpRequest) -> Vec<u8> { podlab::machine::http::format_request(a0) } };
    const _: () = { fn f(a0: &[u8]) -> Option<HttpResponse> { podlab::machine::http::parse_response(a0) } };
    const _: () = { fn f(a0: &str) -> Option<(String, String)> { podlab::machine::http::parse_header(a0) } };
    const _: () = { fn f(a0: &HttpResponse) -> String { podlab::machine::http::format_head(a0) } };
    const _: () = { fn f() -> HttpResponse { podlab::machine::http::bad_request() } };
    const _: () = { fn f(a0: &str) -> (&str, &str) { podlab::machine::http::split_target(a0) } };
    const _: () = { fn f(a0: &HttpRequest, a1: &str) -> String { podlab::machine::http::parameter(a0, a1) } };
    const _: () = { fn f(a0: &str) -> String { podlab::machine::http::decode_path(a0) } };
    const _: () = { fn f(a0: &str) -> String { podlab::machine::http::url_decode(a0) } };
    const _: () = { fn f(a0: u16) -> &'static str { podlab::machine::http::reason_phrase(a0) } };
    const _: () = { fn f(a0: &str) -> Result<(String, u16, String, bool), CommandError> { podlab::machine::http::split_url(a0) } };
}

mod machine__id {
    use podlab::machine::id::{ChannelId as _, ContainerId as _, ExecId as _, OutgoingId as _, PullId as _, SandboxId as _, SocketId as _, VolumeHandle as _};
}

mod machine__image {
    use podlab::machine::image::{Behaviour as _, Catalogue as _, Dialect as _, Executable as _, Image as _, ImageSpec as _, OWN_REGISTRY as _, ProgramSpec as _, Reference as _, Tool as _, catalogue as _, document as _, executable as _, reference as _, spec as _, stand_in as _, store as _, tags as _, units as _};
    use podlab::machine::ImageInfo;
    use podlab::machine::Signal;
    use podlab::machine::fs::Directory;
    use podlab::machine::image::Behaviour;
    use podlab::machine::image::Dialect;
    use podlab::machine::image::Executable;
    use podlab::machine::image::Image;
    use podlab::machine::image::ImageSpec;
    use podlab::machine::image::ProgramSpec;
    use podlab::machine::image::Reference;
    use podlab::machine::image::Tool;
    use podlab::machine::image::executable::Flavour;
    use podlab::machine::image::spec::BuiltinKind;
    use podlab::machine::image::spec::CpuSpec;
    use podlab::machine::image::spec::DataServerKind;
    use podlab::machine::image::spec::EndSpec;
    use podlab::machine::image::spec::FileSpec;
    use podlab::machine::image::spec::ListenSpec;
    use podlab::machine::image::spec::LogSpec;
    use podlab::machine::image::spec::Login;
    use podlab::machine::image::spec::MemorySpec;
    use podlab::machine::image::spec::NeedSpec;
    use podlab::machine::image::spec::ReactionSpec;
    use podlab::machine::image::spec::RequiredEnv;
    use podlab::machine::image::spec::TellSpec;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::sync::Arc;
    const _: () = { fn f() { implements!(Behaviour: Send + Sync + Clone + Debug + PartialEq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(reference: Reference, info: ImageInfo, spec: Arc<ImageSpec>, root: Directory, user: u32, group: u32, is_user_unknown: bool) -> Image { Image { reference, info, spec, root, user, group, is_user_unknown } } };
    const _: () = { fn f() { implements!(Image: Send + Sync + Clone + Debug + PartialEq) } };
    const _: &str = podlab::machine::image::OWN_REGISTRY;
    const _: () = { fn f(it: Dialect) { match it { Dialect::Dash | Dialect::Bash | Dialect::Ash => () } } };
    const _: () = { fn f() { implements!(Dialect: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(it: Executable) { match it { Executable::Shell { .. } | Executable::Tool { .. } | Executable::Program { .. } => () } } };
    const _: () = { fn f(a0: Dialect) -> Executable { Executable::Shell(a0) } };
    const _: () = { fn f(a0: Tool) -> Executable { Executable::Tool(a0) } };
    const _: () = { fn f(a0: Arc<ProgramSpec>) -> Executable { Executable::Program(a0) } };
    const _: () = { fn f() { implements!(Executable: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(name: Arc<str>, flavour: Flavour) -> Tool { Tool { name, flavour } } };
    const _: () = { fn f() { implements!(Tool: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(registry: String, repository: String, tag: Option<String>, digest: Option<String>) -> Reference { Reference { registry, repository, tag, digest } } };
    const _: () = { fn f(a0: &str) -> Result<Reference, String> { Reference::parse(a0) } };
    const _: () = { fn f<'this>(a0: &'this Reference) -> String { Reference::name(a0) } };
    const _: () = { fn f() { implements!(Reference: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord + Display) } };
    const _: () = { fn f(name: String, about: String, aliases: Vec<String>, tags: Vec<String>, versions: Vec<String>, variants: Vec<String>, bash_on_alpine: bool, size: u64, architecture: Option<String>, credentials: Option<Login>, stand_in: bool, user: String, users: BTreeMap<String, u32>, volumes: Vec<String>, env: BTreeMap<String, String>, working_dir: String, entrypoint: Vec<String>, cmd: Vec<String>, stop_signal: Option<Signal>, expose: Vec<u16>, shell: Option<Dialect>, bash: bool, tools: Option<Flavour>, busybox_version: String, extra_tools: Vec<String>, files: BTreeMap<String, FileSpec>, links: BTreeMap<String, String>, directories: Vec<String>, root_directories: Vec<String>, programs: Vec<ProgramSpec>) -> ImageSpec { ImageSpec { name, about, aliases, tags, versions, variants, bash_on_alpine, size, architecture, credentials, stand_in, user, users, volumes, env, working_dir, entrypoint, cmd, stop_signal, expose, shell, bash, tools, busybox_version, extra_tools, files, links, directories, root_directories, programs } } };
    const _: () = { fn f() { implements!(ImageSpec: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where ImageSpec: Default { implements!(ImageSpec: Deserialize<'static>) } };
    const _: () = { fn f(path: String, log: Vec<LogSpec>, then_arguments: bool, options_for: String, listen: Vec<ListenSpec>, signals: BTreeMap<Signal, ReactionSpec>, memory: MemorySpec, cpu: CpuSpec, ends: Option<EndSpec>, request_log: Option<String>, reaps: bool, keeps: Option<DataServerKind>, builtin: Option<BuiltinKind>, component: Option<String>, subcommands: BTreeMap<String, ProgramSpec>, requires_env: Vec<RequiredEnv>, needs: Option<NeedSpec>, tells: Option<TellSpec>) -> ProgramSpec { ProgramSpec { path, log, then_arguments, options_for, listen, signals, memory, cpu, ends, request_log, reaps, keeps, builtin, component, subcommands, requires_env, needs, tells } } };
    const _: () = { fn f() { implements!(ProgramSpec: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where ProgramSpec: Default { implements!(ProgramSpec: Deserialize<'static>) } };
}

mod machine__image__catalogue {
    use podlab::machine::image::catalogue::{Catalogue as _, DEFAULT_PATH as _, Image as _, OWN_REGISTRY as _};
    const _: &str = podlab::machine::image::catalogue::DEFAULT_PATH;
}

mod machine__image__document {
    use podlab::machine::image::document::{read as _};
    use serde_json::Value;
    const _: () = { fn f(a0: &str) -> Result<Value, String> { podlab::machine::image::document::read(a0) } };
}

mod machine__image__executable {
    use podlab::machine::image::executable::{Dialect as _, Executable as _, Flavour as _, Tool as _};
    use podlab::machine::image::executable::Flavour;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    const _: () = { fn f(it: Flavour) { match it { Flavour::Busybox | Flavour::Gnu => () } } };
    const _: () = { fn f(a0: Flavour) -> impl Iterator<Item = &'static str> { Flavour::tools(a0) } };
    const _: () = { fn f() { implements!(Flavour: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
}

mod machine__image__reference {
    use podlab::machine::image::reference::{Reference as _};
}

mod machine__image__spec {
    use podlab::machine::image::spec::{BuiltinKind as _, Bytes as _, CpuSpec as _, DataServerKind as _, EndSpec as _, FileSpec as _, FullFileSpec as _, ImageSpec as _, ListenSpec as _, LogSpec as _, Login as _, MemorySpec as _, NeedSpec as _, ProgramSpec as _, ReactionSpec as _, RequiredEnv as _, RouteSpec as _, Span as _, TellSpec as _, Template as _, parse_bytes as _, parse_cpu as _, parse_duration as _};
    use podlab::engine::SimDuration;
    use podlab::machine::Signal;
    use podlab::machine::image::spec::BuiltinKind;
    use podlab::machine::image::spec::Bytes;
    use podlab::machine::image::spec::CpuSpec;
    use podlab::machine::image::spec::DataServerKind;
    use podlab::machine::image::spec::EndSpec;
    use podlab::machine::image::spec::FileSpec;
    use podlab::machine::image::spec::FullFileSpec;
    use podlab::machine::image::spec::ListenSpec;
    use podlab::machine::image::spec::LogSpec;
    use podlab::machine::image::spec::Login;
    use podlab::machine::image::spec::MemorySpec;
    use podlab::machine::image::spec::NeedSpec;
    use podlab::machine::image::spec::ReactionSpec;
    use podlab::machine::image::spec::RequiredEnv;
    use podlab::machine::image::spec::RouteSpec;
    use podlab::machine::image::spec::Span;
    use podlab::machine::image::spec::TellSpec;
    use podlab::machine::image::spec::Template;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    const _: () = { fn f(it: BuiltinKind) { match it { BuiltinKind::Agnhost | BuiltinKind::SampleApiServer | BuiltinKind::FileServer | BuiltinKind::Python | BuiltinKind::Node | BuiltinKind::Ruby | BuiltinKind::Nginx | BuiltinKind::Mysqld | BuiltinKind::Zookeeper | BuiltinKind::Guestbook | BuiltinKind::Wordpress | BuiltinKind::Httpd | BuiltinKind::Haproxy | BuiltinKind::Caddy | BuiltinKind::Envoy | BuiltinKind::Socat | BuiltinKind::NoNewPrivs => () } } };
    const _: () = { fn f() { implements!(BuiltinKind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(it: DataServerKind) { match it { DataServerKind::Redis | DataServerKind::Postgres => () } } };
    const _: () = { const fn f(a0: DataServerKind) -> &'static str { DataServerKind::protocol(a0) } };
    const _: () = { fn f() { implements!(DataServerKind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(a0: u64) -> Bytes { Bytes(a0) } };
    const _: () = { fn f() { implements!(Bytes: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + JsonSchema + Deserialize<'static> + Serialize) } };
    const _: () = { fn f(a0: SimDuration) -> Span { Span(a0) } };
    const _: () = { fn f() { implements!(Span: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + JsonSchema + Deserialize<'static> + Serialize) } };
    const _: () = { fn f(a0: String) -> Template { Template(a0) } };
    const _: () = { fn f() { implements!(Template: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize + JsonSchema + Deserialize<'static>) } };
    const _: () = { fn f(a0: &str) -> Option<u64> { podlab::machine::image::spec::parse_bytes(a0) } };
    const _: () = { fn f(a0: &str) -> Option<u64> { podlab::machine::image::spec::parse_cpu(a0) } };
    const _: () = { fn f(a0: &str) -> Option<SimDuration> { podlab::machine::image::spec::parse_duration(a0) } };
    const _: () = { fn f(username: String, password: String) -> Login { Login { username, password } } };
    const _: () = { fn f() { implements!(Login: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where Login: Default { implements!(Login: Deserialize<'static>) } };
    const _: () = { fn f(it: FileSpec) { match it { FileSpec::Text { .. } | FileSpec::Full { .. } => () } } };
    const _: () = { fn f(a0: String) -> FileSpec { FileSpec::Text(a0) } };
    const _: () = { fn f(a0: FullFileSpec) -> FileSpec { FileSpec::Full(a0) } };
    const _: () = { fn f() { implements!(FileSpec: Send + Sync + Clone + Debug + PartialEq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(text: String, mode: String, owner: u32) -> FullFileSpec { FullFileSpec { text, mode, owner } } };
    const _: () = { fn f() { implements!(FullFileSpec: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where FullFileSpec: Default { implements!(FullFileSpec: Deserialize<'static>) } };
    const _: () = { fn f(server: String, message: String, exit: i32) -> NeedSpec { NeedSpec { server, message, exit } } };
    const _: () = { fn f() { implements!(NeedSpec: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where NeedSpec: Default { implements!(NeedSpec: Deserialize<'static>) } };
    const _: () = { fn f(signals: BTreeMap<String, Signal>, unknown: String, missing: String) -> TellSpec { TellSpec { signals, unknown, missing } } };
    const _: () = { fn f() { implements!(TellSpec: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where TellSpec: Default { implements!(TellSpec: Deserialize<'static>) } };
    const _: () = { fn f(any_of: Vec<String>, message: String, exit: i32) -> RequiredEnv { RequiredEnv { any_of, message, exit } } };
    const _: () = { fn f() { implements!(RequiredEnv: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where RequiredEnv: Default { implements!(RequiredEnv: Deserialize<'static>) } };
    const _: () = { fn f(after: Span, text: String, stderr: bool) -> LogSpec { LogSpec { after, text, stderr } } };
    const _: () = { fn f() { implements!(LogSpec: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where LogSpec: Default { implements!(LogSpec: Deserialize<'static>) } };
    const _: () = { fn f(port: Template, after: Template, routes: Vec<RouteSpec>, document_root: Option<Template>, not_found: Option<String>, capacity: Option<Template>, queue: Option<Template>, keepalive_requests: Option<Template>, admission: Option<String>) -> ListenSpec { ListenSpec { port, after, routes, document_root, not_found, capacity, queue, keepalive_requests, admission } } };
    const _: () = { fn f() { implements!(ListenSpec: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where ListenSpec: Default { implements!(ListenSpec: Deserialize<'static>) } };
    const _: () = { fn f(path: String, method: Option<String>, status: Template, body: String, headers: BTreeMap<String, String>, latency: Template, ready_after: Template, when_ready: bool, fails_after: Option<Template>, hangs_after: Option<Template>, exit: Option<i32>, leaks: Bytes) -> RouteSpec { RouteSpec { path, method, status, body, headers, latency, ready_after, when_ready, fails_after, hangs_after, exit, leaks } } };
    const _: () = { fn f() { implements!(RouteSpec: Send + Sync + Clone + Debug + PartialEq + Serialize + JsonSchema + Default) } };
    const _: () = { fn f() where RouteSpec: Default { implements!(RouteSpec: Deserialize<'static>) } };
    const _: () = { fn f(log: Vec<String>, exit: Option<i32>, after: Template, drain: bool, keep_listening: bool, drain_timeout: Option<Template>, last_log: Vec<String>) -> ReactionSpec { ReactionSpec { log, exit, after, drain, keep_listening, drain_timeout, last_log } } };
    const _: () = { fn f() { implements!(ReactionSpec: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where ReactionSpec: Default { implements!(ReactionSpec: Deserialize<'static>) } };
    const _: () = { fn f(start: Template, grow_to: Option<Template>, over: Template, after: Template, per_request: Bytes) -> MemorySpec { MemorySpec { start, grow_to, over, after, per_request } } };
    const _: () = { fn f() { implements!(MemorySpec: Send + Sync + Clone + Debug + PartialEq + Serialize + JsonSchema + Default) } };
    const _: () = { fn f() where MemorySpec: Default { implements!(MemorySpec: Deserialize<'static>) } };
    const _: () = { fn f(idle: Template, per_request: Span) -> CpuSpec { CpuSpec { idle, per_request } } };
    const _: () = { fn f() { implements!(CpuSpec: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where CpuSpec: Default { implements!(CpuSpec: Deserialize<'static>) } };
    const _: () = { fn f(after: Template, exit: Template, log: Vec<String>) -> EndSpec { EndSpec { after, exit, log } } };
    const _: () = { fn f() { implements!(EndSpec: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where EndSpec: Default { implements!(EndSpec: Deserialize<'static>) } };
}

mod machine__image__stand_in {
    use podlab::machine::image::stand_in::{listener as _, takes_any_port as _};
    use podlab::machine::image::ProgramSpec;
    use podlab::machine::image::spec::ListenSpec;
    const _: () = { fn f(a0: &ProgramSpec) -> bool { podlab::machine::image::stand_in::takes_any_port(a0) } };
    const _: () = { fn f(a0: &str, a1: u16) -> ListenSpec { podlab::machine::image::stand_in::listener(a0, a1) } };
}

mod machine__image__store {
    use podlab::machine::image::store::{Pull as _, Store as _};
    use podlab::engine::CauseId;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::machine::Catalogue;
    use podlab::machine::Credentials;
    use podlab::machine::PullId;
    use podlab::machine::Registries;
    use podlab::machine::image::Image;
    use podlab::machine::image::Reference;
    use podlab::machine::image::store::Pull;
    use podlab::machine::image::store::Store;
    use std::collections::VecDeque;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(id: PullId, reference: Reference, credentials: Vec<Credentials>, requested_at: SimTime, started_at: SimTime, cause: CauseId) -> Pull { Pull { id, reference, credentials, requested_at, started_at, cause } } };
    const _: () = { fn f() { implements!(Pull: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: &mut Store, value: VecDeque<Pull>) { it.waiting = value } };
    const _: () = { fn f(it: &mut Store, value: Vec<Pull>) { it.running = value } };
    const _: () = { fn f<'this>(a0: &'this Store, a1: &str) -> Option<&'this Arc<Image>> { Store::get(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Store, a1: Arc<Image>) -> bool { Store::insert(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Store, a1: &str) -> Option<Arc<Image>> { Store::remove(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Store) -> impl Iterator<Item = &'this Arc<Image>> { Store::iter(a0) } };
    const _: () = { fn f<'this>(a0: &'this Store, a1: &Pull, a2: &Catalogue, a3: &Registries, a4: u64) -> SimDuration { Store::pull_duration(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Store, a1: &Pull, a2: &Catalogue, a3: &Registries) -> Result<Arc<Image>, String> { Store::pull_result(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Store: Send + Sync + Clone + Debug + Default) } };
}

mod machine__image__tags {
    use podlab::machine::image::tags::{version_of as _};
    const _: () = { fn f(a0: &str) -> &str { podlab::machine::image::tags::version_of(a0) } };
}

mod machine__image__units {
    use podlab::machine::image::units::{Bytes as _, Span as _, Template as _, parse_bytes as _, parse_cpu as _, parse_duration as _};
}

mod machine__kernel {
    use podlab::machine::kernel::{Body as _, Container as _, HostPid as _, Kernel as _, Process as _, Sandbox as _, Shared as _, Timer as _, UMASK as _, cgroup as _, channel as _, children as _, container as _, cpu as _, descriptor as _, environment as _, exec as _, exit as _, host_system as _, job_control as _, line_editor as _, mount_table as _, process as _, run as _, sandbox as _, settings as _, shared as _, signals as _, sockets as _, spawn as _, terminal as _};
    use podlab::engine::Agenda;
    use podlab::engine::CauseId;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::engine::VecMap;
    use podlab::machine::Certificate;
    use podlab::machine::ChannelId;
    use podlab::machine::ContainerConfig;
    use podlab::machine::ContainerId;
    use podlab::machine::ContainerState;
    use podlab::machine::ContainerStatus;
    use podlab::machine::ExecId;
    use podlab::machine::Exit;
    use podlab::machine::HttpRequest;
    use podlab::machine::HttpResponse;
    use podlab::machine::LogStream;
    use podlab::machine::MachineConfig;
    use podlab::machine::MachineEvent;
    use podlab::machine::MachineEventKind;
    use podlab::machine::Message;
    use podlab::machine::Outgoing;
    use podlab::machine::OutgoingId;
    use podlab::machine::OutgoingResult;
    use podlab::machine::Privileges;
    use podlab::machine::ProcessExit;
    use podlab::machine::PullId;
    use podlab::machine::SandboxConfig;
    use podlab::machine::SandboxId;
    use podlab::machine::Signal;
    use podlab::machine::SignalOutcome;
    use podlab::machine::SignalRecord;
    use podlab::machine::SignalSender;
    use podlab::machine::SocketId;
    use podlab::machine::SocketOutcome;
    use podlab::machine::fs::Directory;
    use podlab::machine::fs::Disk;
    use podlab::machine::fs::Errno;
    use podlab::machine::fs::View;
    use podlab::machine::fs::Volumes;
    use podlab::machine::guest::Guest;
    use podlab::machine::guest::Registry;
    use podlab::machine::image::Image;
    use podlab::machine::kernel::Body;
    use podlab::machine::kernel::Container;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    use podlab::machine::kernel::Process;
    use podlab::machine::kernel::Sandbox;
    use podlab::machine::kernel::Shared;
    use podlab::machine::kernel::Timer;
    use podlab::machine::kernel::channel::Channel;
    use podlab::machine::kernel::channel::Received;
    use podlab::machine::kernel::container::Environment;
    use podlab::machine::kernel::container::Log;
    use podlab::machine::kernel::cpu::CpuAccount;
    use podlab::machine::kernel::descriptor::OpenFile;
    use podlab::machine::kernel::descriptor::OpenId;
    use podlab::machine::kernel::descriptor::OpenKind;
    use podlab::machine::kernel::descriptor::OpenMode;
    use podlab::machine::kernel::descriptor::Pipe;
    use podlab::machine::kernel::descriptor::PipeId;
    use podlab::machine::kernel::descriptor::ReadOutcome;
    use podlab::machine::kernel::descriptor::WriteOutcome;
    use podlab::machine::kernel::exec::Session;
    use podlab::machine::kernel::exec::StdinSink;
    use podlab::machine::kernel::host_system::Daemon;
    use podlab::machine::kernel::host_system::HostSystem;
    use podlab::machine::kernel::host_system::Veth;
    use podlab::machine::kernel::job_control::Stop;
    use podlab::machine::kernel::process::ExitStatus;
    use podlab::machine::kernel::process::PidNamespace;
    use podlab::machine::kernel::process::ProcessState;
    use podlab::machine::kernel::process::SignalSet;
    use podlab::machine::kernel::process::WaitReason;
    use podlab::machine::kernel::settings::KernelSettings;
    use podlab::machine::kernel::sockets::OpenConnection;
    use podlab::machine::kernel::sockets::PendingRequest;
    use podlab::machine::kernel::spawn::ResolvedCommand;
    use podlab::machine::kernel::spawn::SpawnConfig;
    use podlab::machine::kernel::terminal::Terminal;
    use podlab::machine::kernel::terminal::TerminalMode;
    use podlab::machine::kernel::terminal::TerminalOwner;
    use podlab::machine::security::Confinement;
    use podlab::machine::security::Syscall;
    use std::collections::BTreeMap;
    use std::collections::VecDeque;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut Container, value: ContainerId) { it.id = value } };
    const _: () = { fn f(it: &mut Container, value: SandboxId) { it.sandbox = value } };
    const _: () = { fn f(it: &mut Container, value: Arc<ContainerConfig>) { it.config = value } };
    const _: () = { fn f(it: &mut Container, value: Arc<Image>) { it.image = value } };
    const _: () = { fn f(it: &mut Container, value: Confinement) { it.confinement = value } };
    const _: () = { fn f(it: &mut Container, value: Arc<[String]>) { it.argv = value } };
    const _: () = { fn f(it: &mut Container, value: Environment) { it.env = value } };
    const _: () = { fn f(it: &mut Container, value: Directory) { it.root = value } };
    const _: () = { fn f(it: &mut Container, value: u64) { it.layer_bytes = value } };
    const _: () = { fn f(it: &mut Container, value: ContainerState) { it.state = value } };
    const _: () = { fn f(it: &mut Container, value: SimTime) { it.created_at = value } };
    const _: () = { fn f(it: &mut Container, value: Option<SimTime>) { it.started_at = value } };
    const _: () = { fn f(it: &mut Container, value: Option<HostPid>) { it.init = value } };
    const _: () = { fn f(it: &mut Container, value: Option<StdinSink>) { it.stdin_sink = value } };
    const _: () = { fn f(it: &mut Container, value: Option<Exit>) { it.exit = value } };
    const _: () = { fn f(it: &mut Container, value: Log) { it.log = value } };
    const _: () = { fn f(it: &mut Container, value: Vec<SignalRecord>) { it.signal_records = value } };
    const _: () = { fn f(it: &mut Container, value: Vec<ProcessExit>) { it.process_exits = value } };
    const _: () = { fn f(it: &mut Container, value: u64) { it.memory = value } };
    const _: () = { fn f(it: &mut Container, value: u64) { it.tmpfs_bytes = value } };
    const _: () = { fn f(it: &mut Container, value: u64) { it.exited_cpu_micros = value } };
    const _: () = { fn f<'this>(a0: &'this Container) -> u64 { Container::inodes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Container) -> ContainerStatus { Container::status(a0) } };
    const _: () = { fn f<'this>(a0: &'this Container) -> bool { Container::is_over_memory_limit(a0) } };
    const _: () = { fn f<'this>(a0: &'this Container) -> Signal { Container::stop_signal(a0) } };
    const _: () = { fn f<'this>(a0: &'this Container) -> u32 { Container::user(a0) } };
    const _: () = { fn f<'this>(a0: &'this Container) -> u32 { Container::group(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Container, a1: SignalRecord) { Container::record_signal(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Container, a1: impl FnOnce() -> ProcessExit) { Container::record_process_exit(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Container, a1: Exit) { Container::mark_exited(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Container) -> CauseId { Container::exit_cause(a0) } };
    const _: () = { fn f() { implements!(Container: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Body) { match it { Body::Guest { .. } | Body::Idle | Body::Running => () } } };
    const _: () = { fn f(a0: Box<dyn Guest>) -> Body { Body::Guest(a0) } };
    const _: () = { fn f(a0: Box<impl Guest>) -> Body { Body::Program(a0) } };
    const _: () = { fn f(a0: Box<impl Guest>) -> Body { Body::Shell(a0) } };
    const _: () = { fn f(a0: Box<impl Guest>) -> Body { Body::Tool(a0) } };
    const _: () = { fn f(a0: impl Guest) -> Body { Body::new(a0) } };
    const _: () = { fn f<'this, T: Guest>(a0: &'this Body) -> Option<&'this T> { Body::get::<T>(a0) } };
    const _: () = { fn f<'this, T: Guest>(a0: &'this mut Body) -> Option<&'this mut T> { Body::get_mut::<T>(a0) } };
    const _: () = { fn f<'this>(a0: &'this Body, a1: Signal) -> Option<SignalOutcome> { Body::handles(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Body, a1: Signal) { Body::queue_signal(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Body) -> bool { Body::auto_reaps(a0) } };
    const _: () = { fn f() { implements!(Body: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: u32) -> HostPid { HostPid(a0) } };
    const _: () = { fn f() { implements!(HostPid: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(host: HostPid, pid: u32, parent: Option<HostPid>, group: HostPid, namespace: PidNamespace, container: Option<ContainerId>, exec: Option<ExecId>, argv: Arc<[String]>, env: Environment, cwd: Arc<str>, root: Arc<str>, user: u32, umask: u16, descriptors: VecMap<i32, OpenId>, ignored: SignalSet, state: ProcessState, waiting: WaitReason, body: Body, started_at: SimTime, cause: CauseId, timer_generation: u32, memory: u64, cpu: CpuAccount, self_signals: Vec<(Signal, SignalSender, CauseId)>) -> Process { Process { host, pid, parent, group, namespace, container, exec, argv, env, cwd, root, user, umask, descriptors, ignored, state, waiting, body, started_at, cause, timer_generation, memory, cpu, self_signals } } };
    const _: () = { fn f<'this>(a0: &'this Process) -> &'this str { Process::name(a0) } };
    const _: () = { fn f<'this>(a0: &'this Process) -> Arc<str> { Process::command(a0) } };
    const _: () = { fn f<'this>(a0: &'this Process, a1: SimTime, a2: &Arc<str>) -> u64 { Process::cpu_spent(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Process, a1: &Arc<str>) -> u64 { Process::cpu_milli(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Process) -> bool { Process::is_alive(a0) } };
    const _: () = { fn f() { implements!(Process: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(id: SandboxId, created_at: SimTime, config: Arc<SandboxConfig>, is_ready: bool, containers: VecMap<ContainerId, Container>, processes: VecMap<HostPid, Process>, last_pids: VecMap<PidNamespace, u32>, ready: VecDeque<HostPid>, open: VecMap<OpenId, OpenFile>, pipes: VecMap<PipeId, Pipe>, terminals: VecMap<PipeId, Terminal>, listeners: VecMap<u16, HostPid>, udp_listeners: VecMap<u16, HostPid>, certificates: VecMap<u16, Arc<Certificate>>, backlog: VecDeque<(SocketId, HttpRequest)>, loopback_ports: Vec<u16>, connections: VecMap<SocketId, OpenConnection>, pending_requests: VecMap<OutgoingId, PendingRequest>, channels: VecMap<ChannelId, Channel>, execs: VecMap<ExecId, Session>, pod_files: Option<Directory>) -> Sandbox { Sandbox { id, created_at, config, is_ready, containers, processes, last_pids, ready, open, pipes, terminals, listeners, udp_listeners, certificates, backlog, loopback_ports, connections, pending_requests, channels, execs, pod_files } } };
    const _: () = { fn f<'this>(a0: &'this Sandbox, a1: ChannelId) -> Option<ExecId> { Sandbox::session_of_channel(a0, a1) } };
    const _: () = { fn f(a0: SandboxId, a1: SandboxConfig, a2: SimTime) -> Sandbox { Sandbox::new(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Sandbox, a1: u16) -> bool { Sandbox::listens_externally(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Sandbox, a1: HostPid) -> Vec<u16> { Sandbox::ports_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Sandbox, a1: HostPid) { Sandbox::make_ready(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Sandbox, a1: PidNamespace, a2: u32) -> Option<&'this Process> { Sandbox::find(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Sandbox) -> &'this Directory { Sandbox::fill_pod_files(a0) } };
    const _: () = { fn f<'this>(a0: &'this Sandbox, a1: ExecId) -> bool { Sandbox::has_unread_line(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Sandbox) -> bool { Sandbox::is_login(a0) } };
    const _: () = { fn f() { implements!(Sandbox: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: &mut Shared, value: Arc<str>) { it.name = value } };
    const _: () = { fn f(it: &mut Shared, value: Agenda<Timer>) { it.agenda = value } };
    const _: () = { fn f(it: &mut Shared, value: Vec<MachineEvent>) { it.events = value } };
    const _: () = { fn f(it: &mut Shared, value: Volumes) { it.volumes = value } };
    const _: () = { fn f(it: &mut Shared, value: Directory) { it.host = value } };
    const _: () = { fn f(it: &mut Shared, value: Disk) { it.disk = value } };
    const _: () = { fn f(it: &mut Shared, value: KernelSettings) { it.settings = value } };
    const _: () = { fn f(it: &mut Shared, value: u64) { it.processors = value } };
    const _: () = { fn f(it: &mut Shared, value: u64) { it.memory_capacity = value } };
    const _: () = { fn f(it: &mut Shared, value: u64) { it.memory_used = value } };
    const _: () = { fn f(it: &mut Shared, value: u32) { it.pod_mtu = value } };
    const _: () = { fn f(it: &mut Shared, value: HostSystem) { it.system = value } };
    const _: () = { fn f(it: &mut Shared, value: Arc<Registry>) { it.guests = value } };
    const _: () = { fn f(it: &mut Shared, value: Vec<u32>) { it.shared_cpus = value } };
    const _: () = { fn f(it: &mut Shared, value: Vec<Arc<Sandbox>>) { it.other_sandboxes = value } };
    const _: () = { fn f(it: &mut Shared, value: Vec<Arc<Image>>) { it.images = value } };
    const _: () = { fn f(it: &mut Shared, value: Vec<(HostPid, Signal, CauseId)>) { it.outgoing_signals = value } };
    const _: () = { fn f(it: &mut Shared, value: Vec<ContainerId>) { it.removed_containers = value } };
    const _: () = { fn f(it: &mut Shared, value: BTreeMap<u16, (SandboxId, HostPid)>) { it.host_ports = value } };
    const _: () = { fn f(it: &mut Shared, value: u64) { it.activity = value } };
    const _: () = { fn f(a0: &MachineConfig, a1: u64) -> Shared { Shared::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Shared) -> u64 { Shared::allocate_id(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Shared) -> HostPid { Shared::allocate_pid(a0) } };
    const _: () = { fn f<'this>(a0: &'this Shared) -> u32 { Shared::next_host_pid(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Shared, a1: SimTime, a2: Timer) { Shared::schedule(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Shared: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Timer) { match it { Timer::Process { .. } | Timer::Response { .. } | Timer::Pull { .. } | Timer::ExecTimeout { .. } => () } } };
    const _: () = { fn f(a0: SandboxId, a1: HostPid, a2: u32) -> Timer { Timer::Process(a0, a1, a2) } };
    const _: () = { fn f(a0: SandboxId, a1: SocketId) -> Timer { Timer::Response(a0, a1) } };
    const _: () = { fn f(a0: PullId) -> Timer { Timer::Pull(a0) } };
    const _: () = { fn f(a0: SandboxId, a1: ExecId) -> Timer { Timer::ExecTimeout(a0, a1) } };
    const _: () = { fn f() { implements!(Timer: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: u16 = podlab::machine::kernel::UMASK;
    const _: () = { fn f<'m>(now: SimTime, sandbox: &'m mut Sandbox, shared: &'m mut Shared, root: Arc<str>) -> Kernel<'m> { Kernel { now, sandbox, shared, root } } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: &Container) -> Vec<u32> { <Kernel<'own>>::effective_cpus(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid) -> ChannelId { <Kernel<'own>>::open_channel(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ChannelId, a2: Message) { <Kernel<'own>>::send_message(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ChannelId) -> Received { <Kernel<'own>>::receive_message(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ChannelId, a2: CauseId) { <Kernel<'own>>::close_channel(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: &[String], a3: Environment, a4: &[(i32, OpenId)]) -> Result<HostPid, Errno> { <Kernel<'own>>::start_child(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid) -> Option<ExitStatus> { <Kernel<'own>>::try_wait(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: OpenId) -> Option<i32> { <Kernel<'own>>::install_descriptor(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: i32) { <Kernel<'own>>::close(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: u64) -> Option<SimTime> { <Kernel<'own>>::charge_cpu(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: OpenKind) -> OpenId { <Kernel<'own>>::open_kind(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>) -> (OpenId, OpenId) { <Kernel<'own>>::pipe(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: OpenId) { <Kernel<'own>>::retain(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: OpenId) { <Kernel<'own>>::release(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: &str, a3: OpenMode) -> Result<OpenId, Errno> { <Kernel<'own>>::open_path(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: OpenId, a2: usize) -> Result<ReadOutcome, Errno> { <Kernel<'own>>::read(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: OpenId, a2: &[u8]) { <Kernel<'own>>::unread(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: OpenId, a2: &[u8]) -> Result<WriteOutcome, Errno> { <Kernel<'own>>::write(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ContainerId, a2: LogStream, a3: &[u8]) { <Kernel<'own>>::write_log(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ExecId, a2: ContainerId, a3: bool, a4: CauseId) { <Kernel<'own>>::start_attach(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ExecId, a2: &[u8], a3: CauseId) { <Kernel<'own>>::write_stdin(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ExecId) { <Kernel<'own>>::close_stdin(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ExecId, a2: CauseId) { <Kernel<'own>>::hang_up(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ExecId, a2: (u16, u16), a3: CauseId) { <Kernel<'own>>::resize(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: ExecId) -> Option<HostPid> { <Kernel<'own>>::exec_process(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ExecId, a2: ExitStatus) { <Kernel<'own>>::finish_exec(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ExecId) { <Kernel<'own>>::time_out_exec(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid) -> Vec<HostPid> { <Kernel<'own>>::process_tree(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid) -> Vec<HostPid> { <Kernel<'own>>::process_group(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid) -> Vec<HostPid> { <Kernel<'own>>::broadcast_targets(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid) -> impl Iterator<Item = HostPid> { <Kernel<'own>>::children(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: ExitStatus, a3: CauseId) { <Kernel<'own>>::exit_process(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ContainerId, a2: ExitStatus, a3: CauseId) { <Kernel<'own>>::exit_container(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid) { <Kernel<'own>>::reap(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>) -> Vec<Daemon> { <Kernel<'own>>::daemons(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: u32) -> Option<String> { <Kernel<'own>>::daemon_signal_error(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>) -> Vec<Veth> { <Kernel<'own>>::veths(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: PipeId, a2: HostPid) -> bool { <Kernel<'own>>::take_terminal(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: HostPid) { <Kernel<'own>>::set_process_group(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: PipeId, a2: HostPid, a3: HostPid) { <Kernel<'own>>::set_foreground(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: PipeId, a2: HostPid) -> bool { <Kernel<'own>>::is_in_foreground(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: PipeId) -> bool { <Kernel<'own>>::can_suspend(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: Signal, a3: SignalSender, a4: CauseId) { <Kernel<'own>>::signal_group(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid) { <Kernel<'own>>::suspend_group(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: PipeId, a2: HostPid, a3: Stop) -> bool { <Kernel<'own>>::stop_in_background(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: Stop) { <Kernel<'own>>::stop_process(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: PipeId, a2: HostPid) -> Option<Stop> { <Kernel<'own>>::stop_of(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: &str) { <Kernel<'own>>::explain_limit(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid) -> bool { <Kernel<'own>>::kill_for_variables(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid, a2: &str) -> bool { <Kernel<'own>>::is_capable(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid, a2: Syscall) -> Result<(), Errno> { <Kernel<'own>>::check_call(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid, a2: Syscall, a3: &str) -> Result<(), Errno> { <Kernel<'own>>::check_privileged_call(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid, a2: HostPid) -> bool { <Kernel<'own>>::may_signal(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: &[impl AsRef<str>]) -> Result<View<'this>, Errno> { <Kernel<'own>>::view_for(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid) -> Privileges { <Kernel<'own>>::privileges(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>) -> BTreeMap<&'this str, &'this str> { <Kernel<'own>>::sysctls(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid, a2: &str) -> Option<String> { <Kernel<'own>>::pseudo_file(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid, a2: &str) -> Option<&'this Process> { <Kernel<'own>>::proc_process(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>) { <Kernel<'own>>::run(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: u32) { <Kernel<'own>>::wake(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid) -> bool { <Kernel<'own>>::oom_kill(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: u64) -> bool { <Kernel<'own>>::set_memory_usage(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: Signal, a3: SignalSender, a4: CauseId) { <Kernel<'own>>::send_signal(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: Signal, a3: SignalSender, a4: CauseId) { <Kernel<'own>>::signal_any(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid) -> Vec<(Signal, SignalSender, CauseId)> { <Kernel<'own>>::take_self_signals(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: Signal, a3: SignalSender, a4: Option<SignalOutcome>, a5: CauseId) -> SignalOutcome { <Kernel<'own>>::resolve_signal(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: u16) -> Result<(), Errno> { <Kernel<'own>>::listen(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: u16, a2: CauseId) { <Kernel<'own>>::stop_listening(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: CauseId, a3: &[u16]) { <Kernel<'own>>::drop_sockets(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: SocketId, a2: HttpRequest, a3: Option<OutgoingId>, a4: CauseId) { <Kernel<'own>>::accept_request(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: SocketId, a2: HttpResponse, a3: SimDuration) { <Kernel<'own>>::respond(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: SocketId, a2: Arc<[u8]>) { <Kernel<'own>>::send_part(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: SocketId, a2: bool, a3: CauseId) { <Kernel<'own>>::connect(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: SocketId) { <Kernel<'own>>::send_response(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: SocketId) { <Kernel<'own>>::abort_connection(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: SocketId, a2: SocketOutcome, a3: Option<CauseId>) { <Kernel<'own>>::finish_socket(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: Outgoing) -> OutgoingId { <Kernel<'own>>::send_request(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: OutgoingId, a2: OutgoingResult) { <Kernel<'own>>::complete_request(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: OutgoingId) -> Option<OutgoingResult> { <Kernel<'own>>::take_response(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: OutgoingId) { <Kernel<'own>>::cancel_request(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid) -> SimTime { <Kernel<'own>>::process_start_time(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ContainerId, a2: u32, a3: &str, a4: Option<&str>, a5: &[String]) -> Result<ResolvedCommand, Errno> { <Kernel<'own>>::find_command(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: &[String]) -> Result<(), Errno> { <Kernel<'own>>::execv(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: &[String], a3: Environment) -> Result<(), Errno> { <Kernel<'own>>::execve(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: &[String], a3: Environment) -> Result<HostPid, Errno> { <Kernel<'own>>::spawn_command(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: Option<&str>, a3: &str) -> Option<String> { <Kernel<'own>>::which(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: &ResolvedCommand, a2: &Environment, a3: u32) -> Body { <Kernel<'own>>::new_body(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid, a2: Body) -> Option<HostPid> { <Kernel<'own>>::fork(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: HostPid) -> Vec<(HostPid, ExitStatus)> { <Kernel<'own>>::reap_children(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: SpawnConfig, a2: Body) -> HostPid { <Kernel<'own>>::spawn(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: TerminalOwner) -> PipeId { <Kernel<'own>>::new_terminal(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: PipeId, a2: TerminalMode, a3: HostPid) { <Kernel<'own>>::set_terminal_mode(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: PipeId, a2: HostPid) { <Kernel<'own>>::release_terminal(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: PipeId) -> bool { <Kernel<'own>>::has_type_ahead(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: PipeId, a2: &[u8], a3: CauseId) { <Kernel<'own>>::terminal_input(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: OpenId) -> Option<PipeId> { <Kernel<'own>>::terminal_of(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: PipeId) { <Kernel<'own>>::start_line_editing(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: PipeId, a2: (u16, u16), a3: CauseId) { <Kernel<'own>>::resize_terminal(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: PipeId) -> Option<(u16, u16)> { <Kernel<'own>>::terminal_size(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: PipeId) -> Option<(u16, u16)> { <Kernel<'own>>::reported_terminal_size(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: PipeId, a2: bool) { <Kernel<'own>>::set_terminal_echo(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid) -> Option<PipeId> { <Kernel<'own>>::controlling_terminal(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: CauseId, a2: MachineEventKind) { <Kernel<'own>>::emit(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid) -> Option<&'this Container> { <Kernel<'own>>::container_of(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Kernel<'own>, a1: HostPid) -> CauseId { <Kernel<'own>>::cause_of(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Kernel<'own>, a1: ContainerId, a2: u32) -> Option<View<'this>> { <Kernel<'own>>::view(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Kernel<'static>: Send + Sync + Debug) } };
}

mod machine__kernel__cgroup {
    use podlab::machine::kernel::cgroup::{CFS_PERIOD as _, format_cpu_list as _};
    const _: u64 = podlab::machine::kernel::cgroup::CFS_PERIOD;
    const _: () = { fn f(a0: &[u32]) -> String { podlab::machine::kernel::cgroup::format_cpu_list(a0) } };
}

mod machine__kernel__channel {
    use podlab::machine::kernel::channel::{Channel as _, Received as _};
    use podlab::machine::Message;
    use podlab::machine::kernel::channel::Channel;
    use podlab::machine::kernel::channel::Received;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(Channel: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Received) { match it { Received::Message { .. } | Received::Nothing | Received::Closed => () } } };
    const _: () = { fn f(a0: Message) -> Received { Received::Message(a0) } };
    const _: () = { fn f() { implements!(Received: Send + Sync + Clone + Debug) } };
}

mod machine__kernel__children {
    use podlab::machine::kernel::children::{};
}

mod machine__kernel__container {
    use podlab::machine::kernel::container::{Container as _, Environment as _, Log as _};
    use podlab::engine::SimTime;
    use podlab::machine::LogLine;
    use podlab::machine::LogStream;
    use podlab::machine::kernel::container::Environment;
    use podlab::machine::kernel::container::Log;
    use podlab::machine::kernel::environment::Variables;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut Log, value: u64) { it.bytes = value } };
    const _: () = { fn f<'this>(a0: &'this mut Log, a1: SimTime, a2: LogStream, a3: &[u8]) { Log::write(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Log, a1: SimTime) { Log::finish(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Log, a1: SimTime) -> bool { Log::is_rotated_by(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Log) -> impl DoubleEndedIterator<Item = &'this LogLine> { Log::lines(a0) } };
    const _: () = { fn f<'this>(a0: &'this Log, a1: u64) -> impl DoubleEndedIterator<Item = &'this LogLine> { Log::lines_from(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Log) -> u64 { Log::lines_written(a0) } };
    const _: () = { fn f<'this>(a0: &'this Log) -> usize { Log::len(a0) } };
    const _: () = { fn f<'this>(a0: &'this Log) -> bool { Log::is_empty(a0) } };
    const _: () = { fn f() { implements!(Log: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: *mut Environment) -> *mut (Arc<Variables>) { it } };
}

mod machine__kernel__cpu {
    use podlab::machine::kernel::cpu::{BUILTIN_COST as _, CpuAccount as _, EXEC_COST as _, FORK_COST as _, KIB_COST as _};
    use podlab::engine::SimTime;
    use podlab::machine::kernel::cpu::CpuAccount;
    use std::fmt::Debug;
    const _: u64 = podlab::machine::kernel::cpu::BUILTIN_COST;
    const _: u64 = podlab::machine::kernel::cpu::FORK_COST;
    const _: u64 = podlab::machine::kernel::cpu::EXEC_COST;
    const _: u64 = podlab::machine::kernel::cpu::KIB_COST;
    const _: () = { fn f<'this>(a0: &'this CpuAccount) -> bool { CpuAccount::is_busy(a0) } };
    const _: () = { fn f(a0: CpuAccount) -> CpuAccount { CpuAccount::inherited(a0) } };
    const _: () = { fn f<'this>(a0: &'this CpuAccount, a1: SimTime) -> u64 { CpuAccount::spent(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this CpuAccount) -> u64 { CpuAccount::throttled_micros(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut CpuAccount, a1: SimTime) { CpuAccount::interrupt(a0, a1) } };
    const _: () = { fn f() { implements!(CpuAccount: Send + Sync + Clone + Copy + Debug + Default) } };
}

mod machine__kernel__descriptor {
    use podlab::machine::kernel::descriptor::{FileHandle as _, OpenFile as _, OpenId as _, OpenKind as _, OpenMode as _, Pipe as _, PipeId as _, ReadOutcome as _, WriteOutcome as _};
    use podlab::machine::ContainerId;
    use podlab::machine::ExecId;
    use podlab::machine::LogStream;
    use podlab::machine::kernel::descriptor::FileHandle;
    use podlab::machine::kernel::descriptor::OpenFile;
    use podlab::machine::kernel::descriptor::OpenId;
    use podlab::machine::kernel::descriptor::OpenKind;
    use podlab::machine::kernel::descriptor::OpenMode;
    use podlab::machine::kernel::descriptor::Pipe;
    use podlab::machine::kernel::descriptor::PipeId;
    use podlab::machine::kernel::descriptor::ReadOutcome;
    use podlab::machine::kernel::descriptor::WriteOutcome;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f() { implements!(Pipe: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: u64) -> OpenId { OpenId(a0) } };
    const _: () = { fn f() { implements!(OpenId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(a0: u64) -> PipeId { PipeId(a0) } };
    const _: () = { fn f() { implements!(PipeId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(it: &mut OpenFile, value: OpenKind) { it.kind = value } };
    const _: () = { fn f() { implements!(OpenFile: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: OpenKind) { match it { OpenKind::Null | OpenKind::Zero | OpenKind::Random { .. } | OpenKind::Log { .. } | OpenKind::Capture { .. } | OpenKind::Text { .. } | OpenKind::PipeRead { .. } | OpenKind::PipeWrite { .. } | OpenKind::Terminal { .. } | OpenKind::File { .. } => () } } };
    const _: () = { fn f(a0: u64) -> OpenKind { OpenKind::Random(a0) } };
    const _: () = { fn f(a0: ContainerId, a1: LogStream) -> OpenKind { OpenKind::Log(a0, a1) } };
    const _: () = { fn f(a0: ExecId, a1: LogStream) -> OpenKind { OpenKind::Capture(a0, a1) } };
    const _: () = { fn f(a0: Arc<[u8]>, a1: usize) -> OpenKind { OpenKind::Text(a0, a1) } };
    const _: () = { fn f(a0: PipeId) -> OpenKind { OpenKind::PipeRead(a0) } };
    const _: () = { fn f(a0: PipeId) -> OpenKind { OpenKind::PipeWrite(a0) } };
    const _: () = { fn f(a0: PipeId) -> OpenKind { OpenKind::Terminal(a0) } };
    const _: () = { fn f(a0: FileHandle) -> OpenKind { OpenKind::File(a0) } };
    const _: () = { fn f() { implements!(OpenKind: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(container: ContainerId, user: u32, path: Arc<str>, offset: u64, is_append: bool) -> FileHandle { FileHandle { container, user, path, offset, is_append } } };
    const _: () = { fn f() { implements!(FileHandle: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: OpenMode) { match it { OpenMode::Read | OpenMode::Write | OpenMode::NoClobber | OpenMode::Append | OpenMode::ReadWrite => () } } };
    const _: () = { fn f() { implements!(OpenMode: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: ReadOutcome) { match it { ReadOutcome::Bytes { .. } | ReadOutcome::Eof | ReadOutcome::Zeros | ReadOutcome::WouldBlock { .. } => () } } };
    const _: () = { fn f(a0: Vec<u8>) -> ReadOutcome { ReadOutcome::Bytes(a0) } };
    const _: () = { fn f(a0: PipeId) -> ReadOutcome { ReadOutcome::WouldBlock(a0) } };
    const _: () = { fn f() { implements!(ReadOutcome: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: WriteOutcome) { match it { WriteOutcome::Bytes { .. } | WriteOutcome::WouldBlock { .. } => () } } };
    const _: () = { fn f(a0: usize) -> WriteOutcome { WriteOutcome::Bytes(a0) } };
    const _: () = { fn f(a0: PipeId) -> WriteOutcome { WriteOutcome::WouldBlock(a0) } };
    const _: () = { fn f() { implements!(WriteOutcome: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod machine__kernel__environment {
    use podlab::machine::kernel::environment::{Variables as _};
    use podlab::machine::ContainerConfig;
    use podlab::machine::image::Image;
    use podlab::machine::kernel::environment::Variables;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: Variables) { match it { Variables::Own { .. } | Variables::Container { .. } => () } } };
    const _: () = { fn f(a0: BTreeMap<String, String>) -> Variables { Variables::Own(a0) } };
    const _: () = { fn f(config: Arc<ContainerConfig>, image: Arc<Image>, hostname: String) -> Variables { Variables::Container { config, image, hostname } } };
    const _: () = { fn f(a0: Arc<ContainerConfig>, a1: Arc<Image>, a2: &str) -> Variables { Variables::of_container(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Variables, a1: &str) -> Option<&'this String> { Variables::get(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Variables, a1: &str) -> bool { Variables::contains_key(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Variables) -> Box<dyn Iterator<Item = (&'this str, &'this String)> + 'this> { Variables::iter(a0) } };
    const _: () = { fn f<'this>(a0: &'this Variables) -> BTreeMap<String, String> { Variables::to_map(a0) } };
    const _: () = { fn f() { implements!(Variables: Send + Sync + Debug + Default) } };
}

mod machine__kernel__exec {
    use podlab::machine::kernel::exec::{Session as _, SessionIo as _, StdinSink as _};
    use podlab::engine::CauseId;
    use podlab::engine::SimTime;
    use podlab::machine::ContainerId;
    use podlab::machine::kernel::descriptor::OpenId;
    use podlab::machine::kernel::descriptor::PipeId;
    use podlab::machine::kernel::exec::Session;
    use podlab::machine::kernel::exec::SessionIo;
    use podlab::machine::kernel::exec::StdinSink;
    use std::fmt::Debug;
    const _: () = { fn f(it: StdinSink) { match it { StdinSink::Pipe { .. } | StdinSink::Terminal { .. } => () } } };
    const _: () = { fn f(a0: OpenId) -> StdinSink { StdinSink::Pipe(a0) } };
    const _: () = { fn f(a0: PipeId) -> StdinSink { StdinSink::Terminal(a0) } };
    const _: () = { fn f() { implements!(StdinSink: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: SessionIo) { match it { SessionIo::Buffered | SessionIo::Streaming { .. } | SessionIo::Attached { .. } | SessionIo::Disconnected => () } } };
    const _: () = { fn f(a0: Option<StdinSink>) -> SessionIo { SessionIo::Streaming(a0) } };
    const _: () = { fn f(takes_input: bool) -> SessionIo { SessionIo::Attached { takes_input } } };
    const _: () = { fn f() { implements!(SessionIo: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(container: ContainerId, stdout: Vec<u8>, stderr: Vec<u8>, output: Vec<u8>, deadline: Option<SimTime>, io: SessionIo, cause: CauseId) -> Session { Session { container, stdout, stderr, output, deadline, io, cause } } };
    const _: () = { fn f(a0: ContainerId, a1: Option<SimTime>, a2: SessionIo, a3: CauseId) -> Session { Session::new(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Session: Send + Sync + Clone + Debug) } };
}

mod machine__kernel__exit {
    use podlab::machine::kernel::exit::{};
}

mod machine__kernel__host_system {
    use podlab::machine::kernel::host_system::{CONTAINERD_COMMAND as _, CONTAINERD_PID as _, Daemon as _, HAIRPIN_MODE as _, HostSystem as _, KUBELET_COMMAND as _, KUBELET_PID as _, KUBE_PROXY_PID as _, ServiceProcess as _, SystemService as _, Veth as _, kube_proxy_command as _};
    use podlab::engine::SimTime;
    use podlab::machine::kernel::host_system::Daemon;
    use podlab::machine::kernel::host_system::HostSystem;
    use podlab::machine::kernel::host_system::ServiceProcess;
    use podlab::machine::kernel::host_system::SystemService;
    use podlab::machine::kernel::host_system::Veth;
    use std::fmt::Debug;
    use std::net::Ipv4Addr;
    use std::sync::Arc;
    const _: &str = podlab::machine::kernel::host_system::HAIRPIN_MODE;
    const _: u32 = podlab::machine::kernel::host_system::CONTAINERD_PID;
    const _: u32 = podlab::machine::kernel::host_system::KUBELET_PID;
    const _: u32 = podlab::machine::kernel::host_system::KUBE_PROXY_PID;
    const _: &str = podlab::machine::kernel::host_system::CONTAINERD_COMMAND;
    const _: &str = podlab::machine::kernel::host_system::KUBELET_COMMAND;
    const _: () = { fn f(kubelet: Option<SystemService>, containerd: Option<SystemService>, kube_proxy: Option<SystemService>, uplink: Option<&'static str>, veth_prefix: &'static str, bridge: &'static str) -> HostSystem { HostSystem { kubelet, containerd, kube_proxy, uplink, veth_prefix, bridge } } };
    const _: () = { fn f<'this>(a0: &'this HostSystem) -> bool { HostSystem::has_runtime(a0) } };
    const _: () = { fn f() { implements!(HostSystem: Send + Sync + Clone + Copy + Debug + Default) } };
    const _: () = { fn f(started_at: SimTime, is_running: bool) -> SystemService { SystemService { started_at, is_running } } };
    const _: () = { fn f() { implements!(SystemService: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(pid: u32, command: Arc<str>) -> ServiceProcess { ServiceProcess { pid, command } } };
    const _: () = { fn f() { implements!(ServiceProcess: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &str) -> String { podlab::machine::kernel::host_system::kube_proxy_command(a0) } };
    const _: () = { fn f(pid: u32, name: &'static str, command: String, started_at: SimTime) -> Daemon { Daemon { pid, name, command, started_at } } };
    const _: () = { fn f() { implements!(Daemon: Send + Sync) } };
    const _: () = { fn f(name: String, pod: Ipv4Addr) -> Veth { Veth { name, pod } } };
    const _: () = { fn f() { implements!(Veth: Send + Sync) } };
}

mod machine__kernel__job_control {
    use podlab::machine::kernel::job_control::{Stop as _};
    use podlab::machine::kernel::job_control::Stop;
    use std::fmt::Debug;
    const _: () = { fn f(it: Stop) { match it { Stop::Signal | Stop::Key | Stop::Input | Stop::Output => () } } };
    const _: () = { fn f() { implements!(Stop: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod machine__kernel__line_editor {
    use podlab::machine::kernel::line_editor::{KeyOutcome as _, LineEditor as _};
    use podlab::machine::Signal;
    use podlab::machine::kernel::line_editor::KeyOutcome;
    use podlab::machine::kernel::line_editor::LineEditor;
    use std::fmt::Debug;
    const _: () = { fn f(it: KeyOutcome) { match it { KeyOutcome::Nothing | KeyOutcome::Line { .. } | KeyOutcome::Eof | KeyOutcome::Signal { .. } => () } } };
    const _: () = { fn f(a0: Vec<u8>) -> KeyOutcome { KeyOutcome::Line(a0) } };
    const _: () = { fn f(a0: Signal) -> KeyOutcome { KeyOutcome::Signal(a0) } };
    const _: () = { fn f() { implements!(KeyOutcome: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this mut LineEditor) -> Vec<u8> { LineEditor::start_editing(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut LineEditor, a1: u8) -> (KeyOutcome, Vec<u8>) { LineEditor::press(a0, a1) } };
    const _: () = { fn f() { implements!(LineEditor: Send + Sync + Clone + Debug + Default) } };
}

mod machine__kernel__mount_table {
    use podlab::machine::kernel::mount_table::{MountEntry as _, mount_table as _};
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    use podlab::machine::kernel::mount_table::MountEntry;
    const _: () = { fn f(device: &'static str, target: String, kind: &'static str, options: &'static str, space: Option<(u64, u64)>) -> MountEntry { MountEntry { device, target, kind, options, space } } };
    const _: () = { fn f() { implements!(MountEntry: Send + Sync) } };
    const _: () = { fn f(a0: HostPid, a1: &Kernel<'_>) -> Vec<MountEntry> { podlab::machine::kernel::mount_table::mount_table(a0, a1) } };
}

mod machine__kernel__process {
    use podlab::machine::kernel::process::{Body as _, ExitStatus as _, HostPid as _, PidNamespace as _, Process as _, ProcessState as _, SignalSet as _, WaitReason as _};
    use podlab::machine::ContainerId;
    use podlab::machine::OutgoingId;
    use podlab::machine::Signal;
    use podlab::machine::guest::Step;
    use podlab::machine::kernel::descriptor::PipeId;
    use podlab::machine::kernel::process::ExitStatus;
    use podlab::machine::kernel::process::PidNamespace;
    use podlab::machine::kernel::process::ProcessState;
    use podlab::machine::kernel::process::SignalSet;
    use podlab::machine::kernel::process::WaitReason;
    use std::fmt::Debug;
    const _: () = { fn f(it: PidNamespace) { match it { PidNamespace::Pod | PidNamespace::Container { .. } => () } } };
    const _: () = { fn f(a0: ContainerId) -> PidNamespace { PidNamespace::Container(a0) } };
    const _: () = { fn f() { implements!(PidNamespace: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(a0: SignalSet, a1: Signal) -> bool { SignalSet::contains(a0, a1) } };
    const _: () = { fn f(a0: SignalSet, a1: Signal) -> SignalSet { SignalSet::with(a0, a1) } };
    const _: () = { fn f(a0: SignalSet, a1: Signal) -> SignalSet { SignalSet::without(a0, a1) } };
    const _: () = { fn f() { implements!(SignalSet: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: ExitStatus) { match it { ExitStatus::Code { .. } | ExitStatus::Signal { .. } | ExitStatus::OomKilled => () } } };
    const _: () = { fn f(a0: i32) -> ExitStatus { ExitStatus::Code(a0) } };
    const _: () = { fn f(a0: Signal) -> ExitStatus { ExitStatus::Signal(a0) } };
    const _: () = { fn f(a0: ExitStatus) -> i32 { ExitStatus::code(a0) } };
    const _: () = { fn f() { implements!(ExitStatus: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f() { implements!(Step: From<ExitStatus>) } };
    const _: () = { fn f(it: ProcessState) { match it { ProcessState::Alive | ProcessState::Stopped | ProcessState::Zombie { .. } => () } } };
    const _: () = { fn f(a0: ExitStatus) -> ProcessState { ProcessState::Zombie(a0) } };
    const _: () = { fn f() { implements!(ProcessState: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: WaitReason) { match it { WaitReason::Time | WaitReason::Pipe { .. } | WaitReason::Child | WaitReason::Response { .. } => () } } };
    const _: () = { fn f(a0: PipeId) -> WaitReason { WaitReason::Pipe(a0) } };
    const _: () = { fn f(a0: OutgoingId) -> WaitReason { WaitReason::Response(a0) } };
    const _: () = { fn f() { implements!(WaitReason: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod machine__kernel__run {
    use podlab::machine::kernel::run::{Step as _};
}

mod machine__kernel__sandbox {
    use podlab::machine::kernel::sandbox::{Sandbox as _};
}

mod machine__kernel__settings {
    use podlab::machine::kernel::settings::{BR_NETFILTER as _, FSTAB as _, IP_FORWARD as _, KernelSettings as _, MODULES as _, Module as _, SWAP_BYTES as _, SWAP_FILE as _, assignments as _, is_swap_file as _, swaps_of_fstab as _};
    use podlab::engine::SortedSet;
    use podlab::machine::fs::Directory;
    use podlab::machine::kernel::settings::KernelSettings;
    use podlab::machine::kernel::settings::Module;
    use std::fmt::Debug;
    const _: &str = podlab::machine::kernel::settings::IP_FORWARD;
    const _: &str = podlab::machine::kernel::settings::BR_NETFILTER;
    const _: &str = podlab::machine::kernel::settings::SWAP_FILE;
    const _: u64 = podlab::machine::kernel::settings::SWAP_BYTES;
    const _: &str = podlab::machine::kernel::settings::FSTAB;
    const _: () = { fn f(name: &'static str, size: u32, needs: Option<&'static str>) -> Module { Module { name, size, needs } } };
    const _: () = { fn f(a0: &str) -> Option<Module> { Module::named(a0) } };
    const _: () = { fn f() { implements!(Module: Send + Sync + Clone + Copy + Debug) } };
    const _: [Module; 10] = podlab::machine::kernel::settings::MODULES;
    const _: () = { fn f(it: &mut KernelSettings, value: SortedSet<String>) { it.swaps = value } };
    const _: () = { fn f<'this>(a0: &'this KernelSettings, a1: &Directory) -> KernelSettings { KernelSettings::after_boot(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this KernelSettings, a1: &str) -> bool { KernelSettings::has_module(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut KernelSettings, a1: Module) { KernelSettings::load(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut KernelSettings, a1: Module) { KernelSettings::unload(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this KernelSettings, a1: &str) -> Vec<&'static str> { KernelSettings::users_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this KernelSettings) -> impl Iterator<Item = (&'this str, &'this str)> { KernelSettings::parameters(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut KernelSettings, a1: &str, a2: &str) -> bool { KernelSettings::set_parameter(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this KernelSettings) -> bool { KernelSettings::forwards(a0) } };
    const _: () = { fn f<'this>(a0: &'this KernelSettings) -> u64 { KernelSettings::swap_bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this KernelSettings) -> String { KernelSettings::swaps_table(a0) } };
    const _: () = { fn f() { implements!(KernelSettings: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &Directory, a1: &str) -> bool { podlab::machine::kernel::settings::is_swap_file(a0, a1) } };
    const _: () = { fn f(a0: &str) -> impl Iterator<Item = &str> { podlab::machine::kernel::settings::swaps_of_fstab(a0) } };
    const _: () = { fn f(a0: &str) -> impl Iterator<Item = (&str, &str)> { podlab::machine::kernel::settings::assignments(a0) } };
}

mod machine__kernel__shared {
    use podlab::machine::kernel::shared::{Shared as _, Timer as _};
}

mod machine__kernel__signals {
    use podlab::machine::kernel::signals::{};
}

mod machine__kernel__sockets {
    use podlab::machine::kernel::sockets::{OpenConnection as _, PendingRequest as _};
    use podlab::engine::CauseId;
    use podlab::machine::Connection;
    use podlab::machine::HttpResponse;
    use podlab::machine::OutgoingId;
    use podlab::machine::OutgoingResult;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::sockets::OpenConnection;
    use podlab::machine::kernel::sockets::PendingRequest;
    use std::fmt::Debug;
    const _: () = { fn f(connection: Connection, server: HostPid, response: Option<HttpResponse>, cause: CauseId, reply_to: Option<OutgoingId>) -> OpenConnection { OpenConnection { connection, server, response, cause, reply_to } } };
    const _: () = { fn f() { implements!(OpenConnection: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(process: HostPid, result: Option<OutgoingResult>) -> PendingRequest { PendingRequest { process, result } } };
    const _: () = { fn f() { implements!(PendingRequest: Send + Sync + Clone + Debug) } };
}

mod machine__kernel__spawn {
    use podlab::machine::kernel::spawn::{ResolvedCommand as _, SpawnConfig as _};
    use podlab::engine::CauseId;
    use podlab::engine::VecMap;
    use podlab::machine::ContainerId;
    use podlab::machine::ExecId;
    use podlab::machine::image::Executable;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::container::Environment;
    use podlab::machine::kernel::cpu::CpuAccount;
    use podlab::machine::kernel::descriptor::OpenId;
    use podlab::machine::kernel::process::PidNamespace;
    use podlab::machine::kernel::process::SignalSet;
    use podlab::machine::kernel::spawn::ResolvedCommand;
    use podlab::machine::kernel::spawn::SpawnConfig;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(executable: Arc<Executable>, argv: Arc<[String]>, set_user: Option<u32>) -> ResolvedCommand { ResolvedCommand { executable, argv, set_user } } };
    const _: () = { fn f() { implements!(ResolvedCommand: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(parent: Option<HostPid>, namespace: PidNamespace, container: Option<ContainerId>, exec: Option<ExecId>, argv: Arc<[String]>, env: Environment, cwd: Arc<str>, root: Arc<str>, user: u32, umask: u16, descriptors: VecMap<i32, OpenId>, ignored: SignalSet, cpu: CpuAccount, cause: CauseId) -> SpawnConfig { SpawnConfig { parent, namespace, container, exec, argv, env, cwd, root, user, umask, descriptors, ignored, cpu, cause } } };
    const _: () = { fn f() { implements!(SpawnConfig: Send + Sync + Clone + Debug) } };
}

mod machine__kernel__terminal {
    use podlab::machine::kernel::terminal::{Terminal as _, TerminalMode as _, TerminalOwner as _};
    use podlab::machine::ContainerId;
    use podlab::machine::ExecId;
    use podlab::machine::kernel::terminal::Terminal;
    use podlab::machine::kernel::terminal::TerminalMode;
    use podlab::machine::kernel::terminal::TerminalOwner;
    use std::fmt::Debug;
    const _: () = { fn f(it: TerminalOwner) { match it { TerminalOwner::Exec { .. } | TerminalOwner::Container { .. } => () } } };
    const _: () = { fn f(a0: ExecId) -> TerminalOwner { TerminalOwner::Exec(a0) } };
    const _: () = { fn f(a0: ContainerId) -> TerminalOwner { TerminalOwner::Container(a0) } };
    const _: () = { fn f() { implements!(TerminalOwner: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: TerminalMode) { match it { TerminalMode::Lines | TerminalMode::Keys | TerminalMode::Raw => () } } };
    const _: () = { fn f() { implements!(TerminalMode: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f() { implements!(Terminal: Send + Sync + Clone + Debug) } };
}

mod machine__options {
    use podlab::machine::options::{Arg as _, Arguments as _, OptionError as _, Parser as _, Syntax as _};
    use podlab::machine::options::Arg;
    use podlab::machine::options::Arguments;
    use podlab::machine::options::OptionError;
    use podlab::machine::options::Parser;
    use podlab::machine::options::Syntax;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f<'a>(it: Arg<'a>) { match it { Arg::Short { .. } | Arg::Long { .. } | Arg::Operand { .. } => () } } };
    const _: () = { fn f<'a>(a0: char) -> Arg<'a> { Arg::Short(a0) } };
    const _: () = { fn f<'a>(a0: &'a str) -> Arg<'a> { Arg::Long(a0) } };
    const _: () = { fn f<'a>(a0: &'a str) -> Arg<'a> { Arg::Operand(a0) } };
    const _: () = { fn f() { implements!(Arg<'static>: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: OptionError) { match it { OptionError::ShortWithoutValue { .. } | OptionError::LongWithoutValue { .. } | OptionError::UnknownLong { .. } => () } } };
    const _: () = { fn f(a0: char) -> OptionError { OptionError::ShortWithoutValue(a0) } };
    const _: () = { fn f(a0: String) -> OptionError { OptionError::LongWithoutValue(a0) } };
    const _: () = { fn f(a0: String) -> OptionError { OptionError::UnknownLong(a0) } };
    const _: () = { fn f() { implements!(OptionError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f<'a>(a0: &'a [String]) -> Parser<'a> { <Parser<'a>>::new(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this mut Parser<'a>) -> Option<Arg<'a>> { <Parser<'a>>::next_option(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this mut Parser<'a>) -> Result<&'a str, OptionError> { <Parser<'a>>::value(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this mut Parser<'a>) -> Option<&'a str> { <Parser<'a>>::optional_value(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Parser<'a>) -> Option<&'a str> { <Parser<'a>>::attached(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this mut Parser<'a>) -> Option<&'a str> { <Parser<'a>>::next_word(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this mut Parser<'a>) { <Parser<'a>>::skip_word(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this mut Parser<'a>) { <Parser<'a>>::reread_as_letters(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Parser<'a>) -> &'a str { <Parser<'a>>::word(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Parser<'a>) -> &'a [String] { <Parser<'a>>::rest(a0) } };
    const _: () = { fn f() { implements!(Parser<'static>: Send + Sync + Clone + Debug + Iterator) } };
    const _: () = { fn f<'a>(with_value: &'a str, with_optional_value: &'a str, long_options: &'a [(&'a str, char)], stops_at_operand: bool) -> Syntax<'a> { Syntax { with_value, with_optional_value, long_options, stops_at_operand } } };
    const _: () = { fn f() { implements!(Syntax<'static>: Send + Sync + Clone + Copy + Debug + Default) } };
    const _: () = { fn f(letters: String, values: Vec<(char, String)>, operands: Vec<String>) -> Arguments { Arguments { letters, values, operands } } };
    const _: () = { fn f(a0: &[String], a1: &str) -> Arguments { Arguments::parse(a0, a1) } };
    const _: () = { fn f(a0: &[String], a1: &Syntax<'_>) -> Arguments { Arguments::parse_with(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Arguments, a1: char) -> Option<String> { Arguments::value(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Arguments, a1: char) -> Option<usize> { Arguments::number(a0, a1) } };
    const _: () = { fn f() { implements!(Arguments: Send + Sync + Clone + Debug) } };
}

mod machine__privileges {
    use podlab::machine::privileges::{Privileges as _, SecurityProfile as _};
}

mod machine__program {
    use podlab::machine::program::{Program as _, builtin as _, lifecycle as _, prometheus as _, serve as _, template as _, write_line as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::machine::HttpRequest;
    use podlab::machine::HttpResponse;
    use podlab::machine::Signal;
    use podlab::machine::SocketId;
    use podlab::machine::compat::Step;
    use podlab::machine::guest::Guest;
    use podlab::machine::guest::Service;
    use podlab::machine::image::ProgramSpec;
    use podlab::machine::image::spec::DataServerKind;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    use podlab::machine::program::Program;
    use podlab::machine::program::template::Scope;
    use podlab::session::Monitor;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: Arc<ProgramSpec>, a1: SimTime) -> Program { Program::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Program, a1: HostPid, a2: &mut Kernel<'_>) -> Step { Program::step(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Program, a1: &HttpRequest) -> bool { Program::speaks_protocol_of(a0, a1) } };
    const _: () = { fn f(a0: &Arc<ProgramSpec>, a1: &[String], a2: SimTime, a3: fn(DataServerKind) -> Box<dyn Guest>) -> Program { Program::load(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Program, a1: Signal) -> bool { Program::handles(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Program) -> bool { Program::reaps(a0) } };
    const _: () = { fn f<'this>(a0: &'this Program) -> impl Iterator<Item = Signal> { Program::handled_signals(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Program, a1: Signal) { Program::queue_signal(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Program) -> Option<&'this str> { Program::component(a0) } };
    const _: () = { fn f<'this>(a0: &'this Program) -> &'this BTreeMap<u16, u64> { Program::responses_by_status(a0) } };
    const _: () = { fn f<'this>(a0: &'this Program) -> u32 { Program::sighup_count(a0) } };
    const _: () = { fn f<'this>(a0: &'this Program) -> Option<&'this Monitor> { Program::monitor(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Program) -> &'this mut Monitor { Program::monitor_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Program, a1: bool) { Program::set_ready(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Program, a1: HostPid, a2: SocketId, a3: &HttpRequest, a4: &mut Kernel<'_>) -> Option<(HttpResponse, SimDuration)> { Program::serve(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Program) { Program::finish_request(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Program, a1: SimTime, a2: i32) { Program::quit(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Program, a1: &Scope) -> u64 { Program::cpu_milli(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Program, a1: SimTime, a2: &Scope) -> u64 { Program::cpu_spent(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Program, a1: u64) { Program::set_held_bytes(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Program, a1: SimDuration) { Program::add_cpu_time(a0, a1) } };
    const _: () = { fn f() { implements!(Program: Send + Sync + Guest + Service + Clone + Debug) } };
    const _: () = { fn f(a0: HostPid, a1: i32, a2: &str, a3: &mut Kernel<'_>) { podlab::machine::program::write_line(a0, a1, a2, a3) } };
}

mod machine__program__builtin {
    use podlab::machine::program::builtin::{BuiltinKind as _};
}

mod machine__program__lifecycle {
    use podlab::machine::program::lifecycle::{Program as _, write_line as _};
}

mod machine__program__prometheus {
    use podlab::machine::program::prometheus::{AlertInstance as _, Job as _, Labels as _, Monitor as _, Role as _, alert as _, api as _, configuration as _, evaluate as _, function as _, monitor as _, parse as _, query as _, series as _};
    use podlab::machine::program::prometheus::Job;
    use podlab::machine::program::prometheus::Labels;
    use podlab::machine::program::prometheus::Role;
    use podlab::machine::program::prometheus::configuration::Relabel;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(name: Arc<str>, role: Role, relabels: Vec<Relabel>) -> Job { Job { name, role, relabels } } };
    const _: () = { fn f() { implements!(Job: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Role) { match it { Role::Node | Role::Pod | Role::Static { .. } => () } } };
    const _: () = { fn f(a0: Vec<String>) -> Role { Role::Static(a0) } };
    const _: () = { fn f() { implements!(Role: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: *mut Labels) -> *mut (BTreeMap<Arc<str>, Arc<str>>) { it } };
}

mod machine__program__prometheus__alert {
    use podlab::machine::program::prometheus::alert::{AlertInstance as _, Alerts as _, Rule as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::machine::program::prometheus::Labels;
    use podlab::machine::program::prometheus::alert::Alerts;
    use podlab::machine::program::prometheus::alert::Rule;
    use podlab::machine::program::prometheus::query::Query;
    use podlab::session::AlertInstance;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(name: Arc<str>, is_alert: bool, text: Arc<str>, query: Query, hold_duration: SimDuration, labels: Labels, annotations: Labels) -> Rule { Rule { name, is_alert, text, query, hold_duration, labels, annotations } } };
    const _: () = { fn f() { implements!(Rule: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this>(a0: &'this Alerts) -> impl Iterator<Item = &'this AlertInstance> { Alerts::instances(a0) } };
    const _: () = { fn f<'this>(a0: &'this Alerts) -> impl Iterator<Item = &'this AlertInstance> { Alerts::active(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Alerts, a1: &Rule, a2: Vec<(Labels, f64)>, a3: SimTime) -> Vec<AlertInstance> { Alerts::update(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Alerts, a1: &[Rule], a2: SimTime) -> Vec<AlertInstance> { Alerts::retain_rules(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Alerts: Send + Sync + Clone + Debug + Default) } };
}

mod machine__program__prometheus__api {
    use podlab::machine::program::prometheus::api::{format_series as _};
    use podlab::machine::program::prometheus::Labels;
    const _: () = { fn f(a0: &Labels) -> String { podlab::machine::program::prometheus::api::format_series(a0) } };
}

mod machine__program__prometheus__configuration {
    use podlab::machine::program::prometheus::configuration::{Configuration as _, Job as _, Relabel as _, Role as _, parse_rules as _};
    use podlab::engine::SimDuration;
    use podlab::machine::program::prometheus::Job;
    use podlab::machine::program::prometheus::Labels;
    use podlab::machine::program::prometheus::alert::Rule;
    use podlab::machine::program::prometheus::configuration::Configuration;
    use podlab::machine::program::prometheus::configuration::Relabel;
    use std::fmt::Debug;
    const _: () = { fn f(interval: SimDuration, jobs: Vec<Job>, rule_files: Vec<String>) -> Configuration { Configuration { interval, jobs, rule_files } } };
    const _: () = { fn f(a0: &str, a1: &str) -> Result<Configuration, String> { Configuration::read(a0, a1) } };
    const _: () = { fn f() { implements!(Configuration: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this>(a0: &'this Relabel, a1: Labels) -> Option<Labels> { Relabel::apply(a0, a1) } };
    const _: () = { fn f() { implements!(Relabel: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &str, a1: &str) -> Result<Vec<Rule>, String> { podlab::machine::program::prometheus::configuration::parse_rules(a0, a1) } };
}

mod machine__program__prometheus__evaluate {
    use podlab::machine::program::prometheus::evaluate::{Value as _, evaluate as _};
    use podlab::engine::SimTime;
    use podlab::machine::program::prometheus::Labels;
    use podlab::machine::program::prometheus::evaluate::Value;
    use podlab::machine::program::prometheus::query::Query;
    use podlab::machine::program::prometheus::series::Store;
    use std::fmt::Debug;
    const _: () = { fn f(it: Value) { match it { Value::Scalar { .. } | Value::Vector { .. } => () } } };
    const _: () = { fn f(a0: f64) -> Value { Value::Scalar(a0) } };
    const _: () = { fn f(a0: Vec<(Labels, f64)>) -> Value { Value::Vector(a0) } };
    const _: () = { fn f(a0: Value) -> Vec<(Labels, f64)> { Value::into_vector(a0) } };
    const _: () = { fn f() { implements!(Value: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(a0: &Query, a1: &Store, a2: SimTime) -> Result<Value, String> { podlab::machine::program::prometheus::evaluate::evaluate(a0, a1, a2) } };
}

mod machine__program__prometheus__function {
    use podlab::machine::program::prometheus::function::{is_known as _, over_time as _, quantile as _, takes_range as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    const _: () = { fn f(a0: &str) -> bool { podlab::machine::program::prometheus::function::is_known(a0) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::machine::program::prometheus::function::takes_range(a0) } };
    const _: () = { fn f(a0: &str, a1: &[(SimTime, f64)], a2: SimDuration, a3: SimTime) -> Option<f64> { podlab::machine::program::prometheus::function::over_time(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: f64, a1: Vec<(f64, f64)>) -> Option<f64> { podlab::machine::program::prometheus::function::quantile(a0, a1) } };
}

mod machine__program__prometheus__monitor {
    use podlab::machine::program::prometheus::monitor::{Monitor as _, ScrapeResult as _};
    use podlab::machine::program::prometheus::Labels;
    use podlab::machine::program::prometheus::monitor::ScrapeResult;
    use std::fmt::Debug;
    const _: () = { fn f(instance: String, is_up: bool, samples: Vec<(Labels, f64)>) -> ScrapeResult { ScrapeResult { instance, is_up, samples } } };
    const _: () = { fn f() { implements!(ScrapeResult: Send + Sync + Clone + Debug + Default) } };
}

mod machine__program__prometheus__parse {
    use podlab::machine::program::prometheus::parse::{parse as _};
    use podlab::machine::program::prometheus::query::Query;
    const _: () = { fn f(a0: &str) -> Result<Query, String> { podlab::machine::program::prometheus::parse::parse(a0) } };
}

mod machine__program__prometheus__query {
    use podlab::machine::program::prometheus::query::{Aggregate as _, Binary as _, Group as _, Matcher as _, Operator as _, Query as _};
    use podlab::engine::SimDuration;
    use podlab::machine::program::prometheus::Labels;
    use podlab::machine::program::prometheus::query::Aggregate;
    use podlab::machine::program::prometheus::query::Binary;
    use podlab::machine::program::prometheus::query::Group;
    use podlab::machine::program::prometheus::query::Matcher;
    use podlab::machine::program::prometheus::query::Operator;
    use podlab::machine::program::prometheus::query::Query;
    use regex::Regex;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: Query) { match it { Query::Number { .. } | Query::Select { .. } | Query::Range { .. } | Query::Call { .. } | Query::Aggregate { .. } | Query::Binary { .. } => () } } };
    const _: () = { fn f(a0: f64) -> Query { Query::Number(a0) } };
    const _: () = { fn f(a0: Vec<Matcher>) -> Query { Query::Select(a0) } };
    const _: () = { fn f(a0: Vec<Matcher>, a1: SimDuration) -> Query { Query::Range(a0, a1) } };
    const _: () = { fn f(a0: String, a1: Vec<Query>) -> Query { Query::Call(a0, a1) } };
    const _: () = { fn f(a0: Box<Aggregate>) -> Query { Query::Aggregate(a0) } };
    const _: () = { fn f(a0: Box<Binary>) -> Query { Query::Binary(a0) } };
    const _: () = { fn f<'this>(a0: &'this Query) -> Vec<&'this [Matcher]> { Query::selectors(a0) } };
    const _: () = { fn f() { implements!(Query: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(operator: String, group: Group, param: Option<Query>, expr: Query) -> Aggregate { Aggregate { operator, group, param, expr } } };
    const _: () = { fn f() { implements!(Aggregate: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Group) { match it { Group::All | Group::By { .. } | Group::Without { .. } => () } } };
    const _: () = { fn f(a0: Vec<Arc<str>>) -> Group { Group::By(a0) } };
    const _: () = { fn f(a0: Vec<Arc<str>>) -> Group { Group::Without(a0) } };
    const _: () = { fn f() { implements!(Group: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f(operator: Operator, is_bool: bool, matching: Option<Group>, left: Query, right: Query) -> Binary { Binary { operator, is_bool, matching, left, right } } };
    const _: () = { fn f() { implements!(Binary: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Operator) { match it { Operator::Or | Operator::And | Operator::Unless | Operator::Equal | Operator::NotEqual | Operator::Greater | Operator::Less | Operator::GreaterOrEqual | Operator::LessOrEqual | Operator::Add | Operator::Subtract | Operator::Multiply | Operator::Divide | Operator::Modulo => () } } };
    const _: () = { fn f(a0: Operator) -> bool { Operator::is_comparison(a0) } };
    const _: () = { fn f(a0: Operator) -> u8 { Operator::precedence(a0) } };
    const _: () = { fn f() { implements!(Operator: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(name: Arc<str>, value: Arc<str>, pattern: Option<Regex>, is_negated: bool) -> Matcher { Matcher { name, value, pattern, is_negated } } };
    const _: () = { fn f<'this>(a0: &'this Matcher, a1: &Labels) -> bool { Matcher::matches(a0, a1) } };
    const _: () = { fn f() { implements!(Matcher: Send + Sync + Clone + Debug + PartialEq) } };
}

mod machine__program__prometheus__series {
    use podlab::machine::program::prometheus::series::{Labels as _, NAME as _, Store as _, labels as _};
    use podlab::engine::SimTime;
    use podlab::machine::program::prometheus::Labels;
    use podlab::machine::program::prometheus::query::Matcher;
    use podlab::machine::program::prometheus::series::Store;
    use std::fmt::Debug;
    const _: &str = podlab::machine::program::prometheus::series::NAME;
    const _: () = { fn f<'a>(a0: impl IntoIterator<Item = (&'a str, &'a str)>) -> Labels { podlab::machine::program::prometheus::series::labels(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Store, a1: SimTime, a2: Vec<(Labels, f64)>) { Store::append(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Store) -> usize { Store::len(a0) } };
    const _: () = { fn f<'this>(a0: &'this Store) -> bool { Store::is_empty(a0) } };
    const _: () = { fn f<'this>(a0: &'this Store) -> impl Iterator<Item = &'this Labels> { Store::labels(a0) } };
    const _: () = { fn f<'this>(a0: &'this Store, a1: &[Matcher], a2: SimTime) -> Vec<(Labels, f64)> { Store::instant_vector(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Store, a1: &[Matcher], a2: SimTime, a3: SimTime) -> Vec<(Labels, Vec<(SimTime, f64)>)> { Store::range_vector(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Store: Send + Sync + Clone + Debug + Default) } };
}

mod machine__program__serve {
    use podlab::machine::program::serve::{};
}

mod machine__program__template {
    use podlab::machine::program::template::{Scope as _};
    use podlab::machine::HttpRequest;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    use podlab::machine::kernel::environment::Variables;
    use podlab::machine::program::template::Scope;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: HostPid, a1: &Kernel<'_>) -> Scope { Scope::for_process(a0, a1) } };
    const _: () = { fn f(a0: &Arc<[String]>, a1: &Arc<Variables>, a2: &Arc<str>) -> Scope { Scope::from_environment(a0, a1, a2) } };
    const _: () = { fn f(a0: Scope, a1: &HttpRequest, a2: u64) -> Scope { Scope::with_request(a0, a1, a2) } };
    const _: () = { fn f(a0: Scope, a1: u16) -> Scope { Scope::with_status(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Scope, a1: &str) -> String { Scope::expand(a0, a1) } };
    const _: () = { fn f() { implements!(Scope: Send + Sync + Clone + Debug + Default) } };
}

mod machine__runtime {
    use podlab::machine::runtime::{Machine as _, accounts as _, cni as _, component as _, containers as _, cpu as _, images as _, ledger as _, login as _, sandboxes as _, sessions as _, sockets as _, terminated as _, usage as _, volumes as _};
}

mod machine__runtime__accounts {
    use podlab::machine::runtime::accounts::{UserGroups as _};
    use podlab::machine::runtime::accounts::UserGroups;
    use std::fmt::Debug;
    const _: () = { fn f(primary: u32, supplementary: Vec<u32>) -> UserGroups { UserGroups { primary, supplementary } } };
    const _: () = { fn f() { implements!(UserGroups: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod machine__runtime__cni {
    use podlab::machine::runtime::cni::{FOLDER as _, configured_types as _};
    use podlab::machine::fs::Directory;
    const _: &str = podlab::machine::runtime::cni::FOLDER;
    const _: () = { fn f(a0: &Directory) -> Vec<String> { podlab::machine::runtime::cni::configured_types(a0) } };
}

mod machine__runtime__component {
    use podlab::machine::runtime::component::{};
}

mod machine__runtime__containers {
    use podlab::machine::runtime::containers::{};
}

mod machine__runtime__cpu {
    use podlab::machine::runtime::cpu::{};
}

mod machine__runtime__images {
    use podlab::machine::runtime::images::{};
}

mod machine__runtime__ledger {
    use podlab::machine::runtime::ledger::{Ledger as _};
}

mod machine__runtime__login {
    use podlab::machine::runtime::login::{HostEnvironment as _, Login as _};
    use podlab::machine::DnsConfig;
    use podlab::machine::ExecConfig;
    use podlab::machine::runtime::login::HostEnvironment;
    use podlab::machine::runtime::login::Login;
    use std::fmt::Debug;
    use std::net::IpAddr;
    const _: () = { fn f(address: IpAddr, dns: DnsConfig, env: Vec<(String, String)>, command: ExecConfig) -> Login { Login { address, dns, env, command } } };
    const _: () = { fn f() { implements!(Login: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(address: IpAddr, dns: DnsConfig, env: Vec<(String, String)>) -> HostEnvironment { HostEnvironment { address, dns, env } } };
    const _: () = { fn f() { implements!(HostEnvironment: Send + Sync + Clone + Debug) } };
}

mod machine__runtime__sandboxes {
    use podlab::machine::runtime::sandboxes::{};
}

mod machine__runtime__sessions {
    use podlab::machine::runtime::sessions::{};
}

mod machine__runtime__sockets {
    use podlab::machine::runtime::sockets::{};
}

mod machine__runtime__terminated {
    use podlab::machine::runtime::terminated::{TerminationRecord as _};
}

mod machine__runtime__usage {
    use podlab::machine::runtime::usage::{};
}

mod machine__runtime__volumes {
    use podlab::machine::runtime::volumes::{};
}

mod machine__sandbox {
    use podlab::machine::sandbox::{DnsConfig as _, MachineConfig as _, PortMapping as _, SandboxConfig as _};
}

mod machine__security {
    use podlab::machine::security::{Confinement as _, Syscall as _};
    use podlab::machine::fs::Errno;
    use podlab::machine::security::Confinement;
    use podlab::machine::security::Syscall;
    use std::fmt::Debug;
    const _: () = { fn f(it: Syscall) { match it { Syscall::Bind | Syscall::Chmod | Syscall::Chown | Syscall::Chroot | Syscall::Execve | Syscall::Kill | Syscall::Listen | Syscall::Mkdir | Syscall::SetHostname | Syscall::SetTime | Syscall::Socket | Syscall::Symlink | Syscall::Unlink | Syscall::Unshare => () } } };
    const _: () = { fn f() { implements!(Syscall: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this Confinement, a1: Syscall) -> Result<(), Errno> { Confinement::check(a0, a1) } };
    const _: () = { fn f() { implements!(Confinement: Send + Sync + Clone + Debug + Default) } };
}

mod machine__service_variables {
    use podlab::machine::service_variables::{ServiceVariables as _};
}

mod machine__shell {
    use podlab::machine::shell::{Frame as _, Shell as _, State as _, arithmetic as _, assign as _, ast as _, builtin as _, compound as _, escape as _, expand as _, fork as _, frame as _, glob as _, interactive as _, is_keyword as _, parameter as _, parse as _, pattern as _, positional as _, redirect as _, simple as _, start as _, state as _, step as _, string_ops as _, trace as _, wait as _};
    use podlab::engine::SimTime;
    use podlab::machine::Signal;
    use podlab::machine::SignalOutcome;
    use podlab::machine::compat::Step;
    use podlab::machine::guest::Guest;
    use podlab::machine::image::Dialect;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    use podlab::machine::kernel::container::Environment;
    use podlab::machine::kernel::descriptor::OpenId;
    use podlab::machine::kernel::environment::Variables;
    use podlab::machine::kernel::process::ExitStatus;
    use podlab::machine::shell::Frame;
    use podlab::machine::shell::Shell;
    use podlab::machine::shell::State;
    use podlab::machine::shell::assign::ExpandedAssignment;
    use podlab::machine::shell::ast::AndOrList;
    use podlab::machine::shell::ast::Command;
    use podlab::machine::shell::ast::Compound;
    use podlab::machine::shell::ast::Function;
    use podlab::machine::shell::ast::List;
    use podlab::machine::shell::ast::Pipeline;
    use podlab::machine::shell::ast::Redirect;
    use podlab::machine::shell::ast::Simple;
    use podlab::machine::shell::builtin::Outcome;
    use podlab::machine::shell::builtin::read::ReadRequest;
    use podlab::machine::shell::expand::Expander;
    use podlab::machine::shell::expand::Memo;
    use podlab::machine::shell::expand::Pause;
    use podlab::machine::shell::frame::SavedDescriptors;
    use podlab::machine::shell::frame::ScriptCursor;
    use podlab::machine::shell::frame::ScriptOrigin;
    use podlab::machine::shell::frame::Shadowed;
    use podlab::machine::shell::interactive::InputBuffer;
    use podlab::machine::shell::parse::SyntaxError;
    use podlab::machine::shell::positional::Positional;
    use podlab::machine::shell::redirect::Target;
    use podlab::machine::shell::state::Job;
    use podlab::machine::shell::state::Options;
    use podlab::machine::shell::state::Subscript;
    use podlab::machine::shell::state::TrapCondition;
    use podlab::machine::shell::state::Variable;
    use podlab::machine::shell::step::Flow;
    use podlab_guest_shell::Menu;
    use podlab_guest_shell::Task;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: Frame) { match it { Frame::List { .. } | Frame::Chain { .. } | Frame::Not | Frame::Pipeline { .. } | Frame::If { .. } | Frame::Loop { .. } | Frame::For { .. } | Frame::Select { .. } | Frame::Expanding { .. } | Frame::Simple { .. } | Frame::Redirecting { .. } | Frame::Restore { .. } | Frame::Unshadow { .. } | Frame::Function { .. } | Frame::Sourced { .. } | Frame::Child { .. } | Frame::Job { .. } | Frame::Time { .. } | Frame::Load { .. } | Frame::Substitution { .. } | Frame::Trap { .. } | Frame::Wait { .. } | Frame::WaitAny | Frame::Read { .. } | Frame::Write { .. } | Frame::Start { .. } | Frame::Parse { .. } | Frame::Stdin { .. } | Frame::Task { .. } => () } } };
    const _: () = { fn f(items: List, next: usize) -> Frame { Frame::List { items, next } } };
    const _: () = { fn f(chain: Arc<AndOrList>, next: usize) -> Frame { Frame::Chain { chain, next } } };
    const _: () = { fn f(members: Vec<(HostPid, Option<i32>)>, is_negated: bool, command: Arc<str>) -> Frame { Frame::Pipeline { members, is_negated, command } } };
    const _: () = { fn f(node: Arc<Compound>, arm: usize) -> Frame { Frame::If { node, arm } } };
    const _: () = { fn f(node: Arc<Compound>, in_condition: bool, status: i32) -> Frame { Frame::Loop { node, in_condition, status } } };
    const _: () = { fn f(node: Arc<Compound>, values: Option<Vec<String>>, next: usize, memo: Memo) -> Frame { Frame::For { node, values, next, memo } } };
    const _: () = { fn f(a0: Box<Menu>) -> Frame { Frame::Select(a0) } };
    const _: () = { fn f(node: Arc<Compound>, memo: Memo) -> Frame { Frame::Expanding { node, memo } } };
    const _: () = { fn f(command: Arc<Simple>, memo: Memo, substituted: Option<i32>) -> Frame { Frame::Simple { command, memo, substituted } } };
    const _: () = { fn f(node: Arc<Compound>, redirects: Arc<[Redirect]>, memo: Memo) -> Frame { Frame::Redirecting { node, redirects, memo } } };
    const _: () = { fn f(a0: SavedDescriptors) -> Frame { Frame::Restore(a0) } };
    const _: () = { fn f(a0: Shadowed) -> Frame { Frame::Unshadow(a0) } };
    const _: () = { fn f(name: Arc<str>, positional: Positional, locals: Shadowed, source: Option<Arc<str>>) -> Frame { Frame::Function { name, positional, locals, source } } };
    const _: () = { fn f(source: Option<Arc<str>>, line: usize, positional: Option<Positional>) -> Frame { Frame::Sourced { source, line, positional } } };
    const _: () = { fn f(process: HostPid, command: Arc<str>) -> Frame { Frame::Child { process, command } } };
    const _: () = { fn f(number: usize, is_negated: bool, command: Arc<str>) -> Frame { Frame::Job { number, is_negated, command } } };
    const _: () = { fn f(started_at: SimTime, cpu_micros: u64, is_portable: bool) -> Frame { Frame::Time { started_at, cpu_micros, is_portable } } };
    const _: () = { fn f(open: OpenId, text: Vec<u8>, origin: ScriptOrigin) -> Frame { Frame::Load { open, text, origin } } };
    const _: () = { fn f(process: HostPid, pipe: OpenId, output: Vec<u8>, is_eof: bool) -> Frame { Frame::Substitution { process, pipe, output, is_eof } } };
    const _: () = { fn f(status: i32) -> Frame { Frame::Trap { status } } };
    const _: () = { fn f(pids: Option<Vec<u32>>) -> Frame { Frame::Wait { pids } } };
    const _: () = { fn f(a0: Box<ReadRequest>) -> Frame { Frame::Read(a0) } };
    const _: () = { fn f(open: OpenId, bytes: Vec<u8>, status: i32) -> Frame { Frame::Write { open, bytes, status } } };
    const _: () = { fn f(text: Option<String>, file: Option<String>) -> Frame { Frame::Start { text, file } } };
    const _: () = { fn f(a0: ScriptCursor) -> Frame { Frame::Parse(a0) } };
    const _: () = { fn f(a0: InputBuffer) -> Frame { Frame::Stdin(a0) } };
    const _: () = { fn f(a0: Box<Task>) -> Frame { Frame::Task(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Frame) -> Option<&'this mut Memo> { Frame::memo(a0) } };
    const _: () = { fn f<'this>(a0: &'this Frame) -> bool { Frame::suppresses_errexit(a0) } };
    const _: () = { fn f<'this>(a0: &'this Frame) -> Option<Arc<str>> { Frame::foreground(a0) } };
    const _: () = { fn f<'this>(a0: &'this Frame, a1: HostPid) -> bool { Frame::waits_for(a0, a1) } };
    const _: () = { fn f() { implements!(Frame: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(state: State, frames: Vec<Frame>, pending_traps: Vec<Signal>, exited_children: Vec<(HostPid, ExitStatus)>, errexit_ignored: bool, may_exec: bool, exit_status: Option<i32>, cpu_micros: u64, reported_unknown: Vec<String>, process_substitutions: Vec<i32>) -> Shell { Shell { state, frames, pending_traps, exited_children, errexit_ignored, may_exec, exit_status, cpu_micros, reported_unknown, process_substitutions } } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Box<ReadRequest>, a2: HostPid, a3: &mut Kernel<'_>) -> Flow { Shell::step_read(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &[String], a2: HostPid, a3: &mut Kernel<'_>) -> Outcome { Shell::run_builtin(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: HostPid, a2: &mut Kernel<'_>) -> Step { Shell::step(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &Command, a2: HostPid, a3: &mut Kernel<'_>) -> Flow { Shell::push_command(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &Arc<Compound>, a2: HostPid, a3: &mut Kernel<'_>) -> Flow { Shell::push_compound(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &Arc<Compound>, a2: usize) { Shell::step_if(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Arc<Compound>, a2: bool, a3: i32) { Shell::step_loop(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Arc<Compound>, a2: Option<Vec<String>>, a3: usize, a4: Memo, a5: HostPid, a6: &mut Kernel<'_>) -> Flow { Shell::step_for(a0, a1, a2, a3, a4, a5, a6) } };
    const _: () = { fn f<'a, 'm>(a0: &'a mut Shell, a1: &'a mut Memo, a2: HostPid, a3: &'a mut Kernel<'m>) -> Expander<'a, 'm> { Shell::expander(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Pause, a2: Frame, a3: HostPid, a4: &mut Kernel<'_>) -> Flow { Shell::handle_pause(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Arc<Compound>, a2: Memo, a3: HostPid, a4: &mut Kernel<'_>) -> Flow { Shell::step_expanding(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Arc<Compound>, a2: Arc<[Redirect]>, a3: Memo, a4: HostPid, a5: &mut Kernel<'_>) -> Flow { Shell::step_redirecting(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: usize, a2: bool, a3: HostPid, a4: &mut Kernel<'_>) { Shell::leave_loop(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: i32, a2: HostPid, a3: &mut Kernel<'_>) -> bool { Shell::leave_function(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: List, a2: HostPid, a3: &mut Kernel<'_>) -> Flow { Shell::subshell(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: HostPid, a2: &mut Kernel<'_>) { Shell::fork_failed(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Arc<AndOrList>, a2: HostPid, a3: &mut Kernel<'_>) { Shell::background(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &Pipeline, a2: HostPid, a3: &mut Kernel<'_>) -> Flow { Shell::pipeline(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Vec<(HostPid, Option<i32>)>, a2: bool, a3: Arc<str>, a4: HostPid, a5: &mut Kernel<'_>) -> Flow { Shell::step_pipeline(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: HostPid, a2: Arc<str>, a3: HostPid, a4: &mut Kernel<'_>) -> Flow { Shell::step_child(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Shell) -> bool { Shell::can_exec_in_place(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: HostPid, a2: &str) { Shell::push_child(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: InputBuffer, a2: HostPid, a3: &mut Kernel<'_>) -> Flow { Shell::step_stdin(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Shell, a1: Signal) -> bool { Shell::survives(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: i32, a2: Vec<u8>, a3: i32, a4: HostPid, a5: &mut Kernel<'_>) -> Flow { Shell::write_output(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &str, a2: HostPid, a3: &mut Kernel<'_>) { Shell::report_error(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &str, a1: HostPid, a2: &mut Kernel<'_>) { Shell::write_stderr(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &[Target], a2: HostPid, a3: &mut Kernel<'_>) -> Result<SavedDescriptors, String> { Shell::redirect(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Shell) -> i32 { Shell::redirect_failure_status(a0) } };
    const _: () = { fn f(a0: SavedDescriptors, a1: HostPid, a2: &mut Kernel<'_>) { Shell::restore_descriptors(a0, a1, a2) } };
    const _: () = { fn f(a0: SavedDescriptors, a1: &mut Kernel<'_>) { Shell::make_permanent(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Arc<Simple>, a2: Memo, a3: Option<i32>, a4: HostPid, a5: &mut Kernel<'_>) -> Flow { Shell::step_simple(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &str, a2: HostPid, a3: &mut Kernel<'_>) { Shell::exit_read_only(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: Dialect, a1: &[String], a2: &Variables, a3: u32, a4: SimTime) -> Shell { Shell::new(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Option<String>, a2: Option<String>, a3: HostPid, a4: &mut Kernel<'_>) { Shell::load_script(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &str, a2: HostPid, a3: &mut Kernel<'_>) { Shell::run_text(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: ScriptCursor, a2: HostPid, a3: &mut Kernel<'_>) { Shell::step_parse(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &SyntaxError, a2: ScriptOrigin, a3: HostPid, a4: &mut Kernel<'_>) { Shell::report_syntax_error(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: i32, a2: HostPid, a3: &mut Kernel<'_>) { Shell::exit(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Frame, a2: HostPid, a3: &mut Kernel<'_>) { Shell::unwind_frame(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Shadowed) { Shell::unshadow(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Shell, a1: Signal) -> Option<SignalOutcome> { Shell::handles(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Signal) { Shell::queue_signal(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: List, a2: HostPid, a3: &mut Kernel<'_>) -> Flow { Shell::start_command_substitution(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: List, a2: bool, a3: HostPid, a4: &mut Kernel<'_>) -> Flow { Shell::start_process_substitution(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: HostPid, a2: &mut Kernel<'_>) { Shell::close_process_substitutions(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: HostPid, a2: OpenId, a3: Vec<u8>, a4: bool, a5: HostPid, a6: &mut Kernel<'_>) -> Flow { Shell::step_substitution(a0, a1, a2, a3, a4, a5, a6) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &[String], a2: &[ExpandedAssignment], a3: HostPid, a4: &mut Kernel<'_>) { Shell::trace(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: &str, a2: HostPid, a3: &mut Kernel<'_>) { Shell::trace_compound(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: HostPid, a2: &mut Kernel<'_>) { Shell::reap_children(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: Option<Vec<u32>>, a2: HostPid, a3: &mut Kernel<'_>) -> Flow { Shell::step_wait(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Shell, a1: HostPid, a2: &mut Kernel<'_>) -> Flow { Shell::step_wait_any(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Shell: Send + Sync + Clone + Debug + Guest) } };
    const _: () = { fn f(it: &mut State, value: Dialect) { it.dialect = value } };
    const _: () = { fn f(it: &mut State, value: Arc<str>) { it.name = value } };
    const _: () = { fn f(it: &mut State, value: u32) { it.pid = value } };
    const _: () = { fn f(it: &mut State, value: Positional) { it.positional = value } };
    const _: () = { fn f(it: &mut State, value: i32) { it.status = value } };
    const _: () = { fn f(it: &mut State, value: Option<u32>) { it.last_background = value } };
    const _: () = { fn f(it: &mut State, value: Options) { it.options = value } };
    const _: () = { fn f(it: &mut State, value: Arc<BTreeMap<String, Variable>>) { it.variables = value } };
    const _: () = { fn f(it: &mut State, value: Arc<BTreeMap<Arc<str>, Arc<Function>>>) { it.functions = value } };
    const _: () = { fn f(it: &mut State, value: BTreeMap<TrapCondition, Arc<str>>) { it.traps = value } };
    const _: () = { fn f(it: &mut State, value: Vec<Job>) { it.jobs = value } };
    const _: () = { fn f(it: &mut State, value: bool) { it.is_interactive = value } };
    const _: () = { fn f(it: &mut State, value: usize) { it.line = value } };
    const _: () = { fn f(it: &mut State, value: Option<Arc<str>>) { it.source = value } };
    const _: () = { fn f(it: &mut State, value: bool) { it.is_command = value } };
    const _: () = { fn f(it: &mut State, value: usize) { it.subshell_depth = value } };
    const _: () = { fn f(it: &mut State, value: usize) { it.substitution_depth = value } };
    const _: () = { fn f(it: &mut State, value: u32) { it.random = value } };
    const _: () = { fn f(it: &mut State, value: SimTime) { it.started_at = value } };
    const _: () = { fn f(it: &mut State, value: Arc<[i32]>) { it.pipe_status = value } };
    const _: () = { fn f(it: &mut State, value: Arc<BTreeMap<String, String>>) { it.aliases = value } };
    const _: () = { fn f(it: &mut State, value: usize) { it.getopts_offset = value } };
    const _: () = { fn f(it: &mut State, value: usize) { it.bytes_written = value } };
    const _: () = { fn f(it: &mut State, value: usize) { it.effort = value } };
    const _: () = { fn f(it: &mut State, value: Arc<BTreeMap<char, String>>) { it.limits = value } };
    const _: () = { fn f<'this>(a0: &'this mut State, a1: &ExpandedAssignment) -> bool { State::apply(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this State, a1: i32, a2: i32) -> i32 { State::status_by_dialect(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this State, a1: &str) -> Option<Arc<str>> { State::value(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this State, a1: &str) -> bool { State::is_readonly(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut State, a1: &str) -> &'this mut Variable { State::variable_mut(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut State, a1: &str) -> Option<&'this mut Variable> { State::writable(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut State, a1: &str, a2: &str) -> bool { State::set(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this State) -> usize { State::bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this State, a1: &str) -> Vec<(Subscript, Arc<str>)> { State::elements(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut State, a1: &str, a2: Option<Variable>) { State::restore(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut State) -> Environment { State::environment(a0) } };
    const _: () = { fn f<'this>(a0: &'this State, a1: &str) -> String { State::format_error(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this State, a1: &str, a2: &str) -> String { State::format_builtin_error(a0, a1, a2) } };
    const _: () = { fn f<'this, 'w>(a0: &'this State, a1: &'w str, a2: &'w str, a3: &'w str) -> &'w str { State::by_dialect(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(State: Send + Sync + Clone + Debug + podlab::machine::shell::arithmetic::Variables) } };
    const _: () = { fn f(a0: &str, a1: Dialect) -> bool { podlab::machine::shell::is_keyword(a0, a1) } };
}

mod machine__shell__arithmetic {
    use podlab::machine::shell::arithmetic::{Variables as _, evaluate as _};
    use podlab::machine::image::Dialect;
    use podlab::machine::shell::arithmetic::Variables;
    const _: () = { fn f<'this, This: Variables>(a0: &'this This, a1: &str) -> String { <This as Variables>::get(a0, a1) } };
    const _: () = { fn f<'this, This: Variables>(a0: &'this mut This, a1: &str, a2: i64) { <This as Variables>::set(a0, a1, a2) } };
    const _: () = { fn f<'this, This: Variables>(a0: &'this mut This, a1: &str) -> String { <This as Variables>::draw(a0, a1) } };
    const _: () = { fn f<'this, This: Variables>(a0: &'this This, a1: &str) -> bool { <This as Variables>::has_named_elements(a0, a1) } };
    const _: () = { fn f<'this, This: Variables>(a0: &'this mut This, a1: &str, a2: &str) -> String { <This as Variables>::get_element(a0, a1, a2) } };
    const _: () = { fn f<'this, This: Variables>(a0: &'this mut This, a1: &str, a2: &str, a3: i64) { <This as Variables>::set_element(a0, a1, a2, a3) } };
    const _: () = { fn f(_: &dyn Variables) {  } };
    const _: () = { struct Own<T>(T); impl<This: Variables> Variables for Own<This> { fn get(self: &Self, _: &str) -> String { loop {} } fn set(self: &mut Self, _: &str, _: i64) { loop {} } } };
    const _: () = { fn f(a0: &str, a1: Dialect, a2: &mut dyn Variables) -> Result<i64, String> { podlab::machine::shell::arithmetic::evaluate(a0, a1, a2) } };
}

mod machine__shell__assign {
    use podlab::machine::shell::assign::{ExpandedAssignment as _, Value as _};
    use podlab::machine::shell::assign::ExpandedAssignment;
    use podlab::machine::shell::assign::Value;
    use podlab::machine::shell::state::Subscript;
    use std::fmt::Debug;
    const _: () = { fn f(name: String, subscript: Option<Subscript>, value: Value, is_append: bool) -> ExpandedAssignment { ExpandedAssignment { name, subscript, value, is_append } } };
    const _: () = { fn f(a0: &str, a1: &str) -> ExpandedAssignment { ExpandedAssignment::text(a0, a1) } };
    const _: () = { fn f() { implements!(ExpandedAssignment: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Value) { match it { Value::Text { .. } | Value::List { .. } => () } } };
    const _: () = { fn f(a0: String) -> Value { Value::Text(a0) } };
    const _: () = { fn f(a0: Vec<(Option<Subscript>, String)>) -> Value { Value::List(a0) } };
    const _: () = { fn f() { implements!(Value: Send + Sync + Clone + Debug + PartialEq) } };
}

mod machine__shell__ast {
    use podlab::machine::shell::ast::{AndOrList as _, AssignedValue as _, Assignment as _, CaseBranch as _, CaseTerminator as _, Colon as _, Command as _, Compound as _, Connector as _, Extent as _, Function as _, Item as _, List as _, Name as _, Operation as _, Parameter as _, Part as _, Pipeline as _, Quotes as _, Redirect as _, RedirectAction as _, Simple as _, Test as _, Word as _};
    use podlab::machine::shell::ast::AndOrList;
    use podlab::machine::shell::ast::AssignedValue;
    use podlab::machine::shell::ast::Assignment;
    use podlab::machine::shell::ast::CaseBranch;
    use podlab::machine::shell::ast::CaseTerminator;
    use podlab::machine::shell::ast::Colon;
    use podlab::machine::shell::ast::Command;
    use podlab::machine::shell::ast::Compound;
    use podlab::machine::shell::ast::Connector;
    use podlab::machine::shell::ast::Function;
    use podlab::machine::shell::ast::Item;
    use podlab::machine::shell::ast::List;
    use podlab::machine::shell::ast::Name;
    use podlab::machine::shell::ast::Operation;
    use podlab::machine::shell::ast::Parameter;
    use podlab::machine::shell::ast::Part;
    use podlab::machine::shell::ast::Pipeline;
    use podlab::machine::shell::ast::Quotes;
    use podlab::machine::shell::ast::Redirect;
    use podlab::machine::shell::ast::RedirectAction;
    use podlab::machine::shell::ast::Simple;
    use podlab::machine::shell::ast::Test;
    use podlab::machine::shell::ast::Word;
    use podlab::machine::shell::pattern::Extent;
    use std::fmt::Debug;
    use std::sync::Arc;
    use std::sync::OnceLock;
    const _: () = { fn f(it: *mut List) -> *mut (Arc<[Item]>) { it } };
    const _: () = { fn f(chain: Arc<AndOrList>, is_background: bool) -> Item { Item { chain, is_background } } };
    const _: () = { fn f() { implements!(Item: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(first: Pipeline, rest: Vec<(Connector, Pipeline)>) -> AndOrList { AndOrList { first, rest } } };
    const _: () = { fn f() { implements!(AndOrList: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Connector) { match it { Connector::And | Connector::Or => () } } };
    const _: () = { fn f() { implements!(Connector: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(is_negated: bool, commands: Vec<Command>) -> Pipeline { Pipeline { is_negated, commands } } };
    const _: () = { fn f() { implements!(Pipeline: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Command) { match it { Command::Simple { .. } | Command::Compound { .. } | Command::Function { .. } => () } } };
    const _: () = { fn f(a0: Arc<Simple>) -> Command { Command::Simple(a0) } };
    const _: () = { fn f(a0: Arc<Compound>, a1: Arc<[Redirect]>) -> Command { Command::Compound(a0, a1) } };
    const _: () = { fn f(a0: Arc<Function>) -> Command { Command::Function(a0) } };
    const _: () = { fn f() { implements!(Command: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(name: Arc<str>, body: Arc<Compound>, redirects: Arc<[Redirect]>, source: Option<Arc<str>>) -> Function { Function { name, body, redirects, source } } };
    const _: () = { fn f() { implements!(Function: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(assignments: Vec<Assignment>, words: Vec<Word>, lists: Vec<Assignment>, redirects: Arc<[Redirect]>, line: usize, text: Arc<str>) -> Simple { Simple { assignments, words, lists, redirects, line, text } } };
    const _: () = { fn f() { implements!(Simple: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(name: Arc<str>, subscript: Option<Word>, value: AssignedValue, is_append: bool) -> Assignment { Assignment { name, subscript, value, is_append } } };
    const _: () = { fn f() { implements!(Assignment: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: AssignedValue) { match it { AssignedValue::Text { .. } | AssignedValue::List { .. } => () } } };
    const _: () = { fn f(a0: Word) -> AssignedValue { AssignedValue::Text(a0) } };
    const _: () = { fn f(a0: Vec<(Option<Word>, Word)>) -> AssignedValue { AssignedValue::List(a0) } };
    const _: () = { fn f() { implements!(AssignedValue: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Compound) { match it { Compound::Group { .. } | Compound::Subshell { .. } | Compound::If { .. } | Compound::Loop { .. } | Compound::For { .. } | Compound::Select { .. } | Compound::Case { .. } | Compound::Arithmetic { .. } | Compound::Test { .. } | Compound::Timed { .. } => () } } };
    const _: () = { fn f(a0: List) -> Compound { Compound::Group(a0) } };
    const _: () = { fn f(a0: List) -> Compound { Compound::Subshell(a0) } };
    const _: () = { fn f(a0: Vec<(List, List)>, a1: Option<List>) -> Compound { Compound::If(a0, a1) } };
    const _: () = { fn f(is_until: bool, condition: List, body: List, step: Option<List>) -> Compound { Compound::Loop { is_until, condition, body, step } } };
    const _: () = { fn f(name: Arc<str>, line: usize, words: Option<Vec<Word>>, body: List) -> Compound { Compound::For { name, line, words, body } } };
    const _: () = { fn f(name: Arc<str>, line: usize, words: Option<Vec<Word>>, body: List) -> Compound { Compound::Select { name, line, words, body } } };
    const _: () = { fn f(word: Word, branches: Vec<CaseBranch>) -> Compound { Compound::Case { word, branches } } };
    const _: () = { fn f(a0: Word) -> Compound { Compound::Arithmetic(a0) } };
    const _: () = { fn f(a0: Test) -> Compound { Compound::Test(a0) } };
    const _: () = { fn f(items: List, is_portable: bool) -> Compound { Compound::Timed { items, is_portable } } };
    const _: () = { fn f() { implements!(Compound: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(patterns: Vec<Word>, body: Option<List>, next: CaseTerminator) -> CaseBranch { CaseBranch { patterns, body, next } } };
    const _: () = { fn f() { implements!(CaseBranch: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: CaseTerminator) { match it { CaseTerminator::End | CaseTerminator::FallThrough | CaseTerminator::ContinueMatching => () } } };
    const _: () = { fn f() { implements!(CaseTerminator: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Test) { match it { Test::All { .. } | Test::Any { .. } | Test::Not { .. } | Test::Unary { .. } | Test::Binary { .. } => () } } };
    const _: () = { fn f(a0: Vec<Test>) -> Test { Test::All(a0) } };
    const _: () = { fn f(a0: Vec<Test>) -> Test { Test::Any(a0) } };
    const _: () = { fn f(a0: Box<Test>) -> Test { Test::Not(a0) } };
    const _: () = { fn f(a0: String, a1: Word) -> Test { Test::Unary(a0, a1) } };
    const _: () = { fn f(a0: String, a1: Word, a2: Word) -> Test { Test::Binary(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Test: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(descriptor: Option<i32>, action: RedirectAction) -> Redirect { Redirect { descriptor, action } } };
    const _: () = { fn f() { implements!(Redirect: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: RedirectAction) { match it { RedirectAction::Read { .. } | RedirectAction::Write { .. } | RedirectAction::Clobber { .. } | RedirectAction::Append { .. } | RedirectAction::ReadWrite { .. } | RedirectAction::Duplicate { .. } | RedirectAction::HereString { .. } | RedirectAction::HereDocument { .. } | RedirectAction::Both { .. } => () } } };
    const _: () = { fn f(a0: Word) -> RedirectAction { RedirectAction::Read(a0) } };
    const _: () = { fn f(a0: Word) -> RedirectAction { RedirectAction::Write(a0) } };
    const _: () = { fn f(a0: Word) -> RedirectAction { RedirectAction::Clobber(a0) } };
    const _: () = { fn f(a0: Word) -> RedirectAction { RedirectAction::Append(a0) } };
    const _: () = { fn f(a0: Word) -> RedirectAction { RedirectAction::ReadWrite(a0) } };
    const _: () = { fn f(is_input: bool, target: Word) -> RedirectAction { RedirectAction::Duplicate { is_input, target } } };
    const _: () = { fn f(a0: Word) -> RedirectAction { RedirectAction::HereString(a0) } };
    const _: () = { fn f(a0: Arc<OnceLock<Word>>) -> RedirectAction { RedirectAction::HereDocument(a0) } };
    const _: () = { fn f(a0: Word, a1: bool) -> RedirectAction { RedirectAction::Both(a0, a1) } };
    const _: () = { fn f() { implements!(RedirectAction: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(parts: Vec<Part>, is_assignment: bool) -> Word { Word { parts, is_assignment } } };
    const _: () = { fn f(a0: Vec<Part>) -> Word { Word::new(a0) } };
    const _: () = { fn f() { implements!(Word: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f(it: Part) { match it { Part::Text { .. } | Part::Quoted { .. } | Part::Tilde { .. } | Part::Parameter { .. } | Part::Substitution { .. } | Part::Arithmetic { .. } | Part::Process { .. } | Part::Bad { .. } => () } } };
    const _: () = { fn f(a0: String) -> Part { Part::Text(a0) } };
    const _: () = { fn f(a0: String) -> Part { Part::Quoted(a0) } };
    const _: () = { fn f(a0: String) -> Part { Part::Tilde(a0) } };
    const _: () = { fn f(a0: Parameter, a1: Quotes) -> Part { Part::Parameter(a0, a1) } };
    const _: () = { fn f(a0: List, a1: Quotes) -> Part { Part::Substitution(a0, a1) } };
    const _: () = { fn f(a0: Word, a1: Quotes) -> Part { Part::Arithmetic(a0, a1) } };
    const _: () = { fn f(a0: List, a1: bool) -> Part { Part::Process(a0, a1) } };
    const _: () = { fn f(a0: String) -> Part { Part::Bad(a0) } };
    const _: () = { fn f() { implements!(Part: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Quotes) { match it { Quotes::Inside | Quotes::Outside => () } } };
    const _: () = { fn f() { implements!(Quotes: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(name: Name, operation: Operation) -> Parameter { Parameter { name, operation } } };
    const _: () = { fn f() { implements!(Parameter: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Name) { match it { Name::Variable { .. } | Name::Element { .. } | Name::Elements { .. } | Name::Positional { .. } | Name::Each | Name::Joined | Name::Count | Name::Status | Name::Flags | Name::Pid | Name::LastBackground | Name::Shell | Name::Indirect { .. } => () } } };
    const _: () = { fn f(a0: String) -> Name { Name::Variable(a0) } };
    const _: () = { fn f(a0: String, a1: Box<Word>) -> Name { Name::Element(a0, a1) } };
    const _: () = { fn f(a0: String, a1: bool) -> Name { Name::Elements(a0, a1) } };
    const _: () = { fn f(a0: usize) -> Name { Name::Positional(a0) } };
    const _: () = { fn f(a0: Box<Name>) -> Name { Name::Indirect(a0) } };
    const _: () = { fn f() { implements!(Name: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Operation) { match it { Operation::Value | Operation::Indirect | Operation::Keys | Operation::Length | Operation::Default { .. } | Operation::Assign { .. } | Operation::ErrorIfUnset { .. } | Operation::Alternative { .. } | Operation::TrimPrefix { .. } | Operation::TrimSuffix { .. } | Operation::Substring { .. } | Operation::Replace { .. } | Operation::Upper { .. } | Operation::Lower { .. } | Operation::Quoted => () } } };
    const _: () = { fn f(a0: Colon, a1: Word) -> Operation { Operation::Default(a0, a1) } };
    const _: () = { fn f(a0: Colon, a1: Word) -> Operation { Operation::Assign(a0, a1) } };
    const _: () = { fn f(a0: Colon, a1: Option<Word>) -> Operation { Operation::ErrorIfUnset(a0, a1) } };
    const _: () = { fn f(a0: Colon, a1: Word) -> Operation { Operation::Alternative(a0, a1) } };
    const _: () = { fn f(a0: Extent, a1: Word) -> Operation { Operation::TrimPrefix(a0, a1) } };
    const _: () = { fn f(a0: Extent, a1: Word) -> Operation { Operation::TrimSuffix(a0, a1) } };
    const _: () = { fn f(a0: Word, a1: Option<Word>) -> Operation { Operation::Substring(a0, a1) } };
    const _: () = { fn f(pattern: Word, replacement: Word, is_everywhere: bool, anchor: Option<char>) -> Operation { Operation::Replace { pattern, replacement, is_everywhere, anchor } } };
    const _: () = { fn f(a0: bool) -> Operation { Operation::Upper(a0) } };
    const _: () = { fn f(a0: bool) -> Operation { Operation::Lower(a0) } };
    const _: () = { fn f() { implements!(Operation: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Colon) { match it { Colon::With | Colon::Without => () } } };
    const _: () = { fn f() { implements!(Colon: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod machine__shell__builtin {
    use podlab::machine::shell::builtin::{Outcome as _, is_builtin as _, is_special as _, read as _};
    use podlab::machine::image::Dialect;
    use podlab::machine::shell::Frame;
    use podlab::machine::shell::builtin::Outcome;
    use std::fmt::Debug;
    const _: () = { fn f(it: Outcome) { match it { Outcome::Done { .. } | Outcome::Fatal { .. } | Outcome::Push { .. } | Outcome::KeepRedirects | Outcome::Exec { .. } | Outcome::Run { .. } | Outcome::Unwound => () } } };
    const _: () = { fn f(status: i32, out: Vec<u8>, err: String) -> Outcome { Outcome::Done { status, out, err } } };
    const _: () = { fn f(status: i32, err: String) -> Outcome { Outcome::Fatal { status, err } } };
    const _: () = { fn f(a0: Vec<Frame>) -> Outcome { Outcome::Push(a0) } };
    const _: () = { fn f(a0: Vec<String>) -> Outcome { Outcome::Exec(a0) } };
    const _: () = { fn f(a0: Vec<String>) -> Outcome { Outcome::Run(a0) } };
    const _: () = { fn f(a0: i32) -> Outcome { Outcome::status(a0) } };
    const _: () = { fn f(a0: String) -> Outcome { Outcome::output(a0) } };
    const _: () = { fn f() { implements!(Outcome: Send + Sync + Debug) } };
    const _: () = { fn f(a0: &str, a1: Dialect) -> bool { podlab::machine::shell::builtin::is_builtin(a0, a1) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::machine::shell::builtin::is_special(a0) } };
}

mod machine__shell__builtin__read {
    use podlab::machine::shell::builtin::read::{ReadRequest as _};
    use podlab::machine::shell::builtin::read::ReadRequest;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(ReadRequest: Send + Sync + Clone + Debug + Default) } };
}

mod machine__shell__compound {
    use podlab::machine::shell::compound::{};
}

mod machine__shell__escape {
    use podlab::machine::shell::escape::{ansi_c as _, quote as _, quote_always as _, quote_for_ash as _, unescape as _, unescape_backquoted as _, unescape_bytes as _, unescape_text as _, unescape_with as _};
    const _: () = { fn f(a0: &str, a1: bool) -> (String, bool) { podlab::machine::shell::escape::unescape(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: bool, a2: bool) -> (String, bool) { podlab::machine::shell::escape::unescape_with(a0, a1, a2) } };
    const _: () = { fn f(a0: &str, a1: bool, a2: bool) -> (Vec<u8>, bool) { podlab::machine::shell::escape::unescape_bytes(a0, a1, a2) } };
    const _: () = { fn f(a0: &str, a1: bool, a2: bool) -> (String, bool) { podlab::machine::shell::escape::unescape_text(a0, a1, a2) } };
    const _: () = { fn f(a0: &str) -> String { podlab::machine::shell::escape::ansi_c(a0) } };
    const _: () = { fn f(a0: &str, a1: bool) -> String { podlab::machine::shell::escape::unescape_backquoted(a0, a1) } };
    const _: () = { fn f(a0: &str) -> String { podlab::machine::shell::escape::quote(a0) } };
    const _: () = { fn f(a0: &str) -> String { podlab::machine::shell::escape::quote_always(a0) } };
    const _: () = { fn f(a0: &str) -> String { podlab::machine::shell::escape::quote_for_ash(a0) } };
}

mod machine__shell__expand {
    use podlab::machine::shell::expand::{Expander as _, Memo as _, MemoValue as _, Pause as _, Piece as _, PieceKind as _};
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    use podlab::machine::shell::Frame;
    use podlab::machine::shell::State;
    use podlab::machine::shell::assign::ExpandedAssignment;
    use podlab::machine::shell::ast::Assignment;
    use podlab::machine::shell::ast::List;
    use podlab::machine::shell::ast::Parameter;
    use podlab::machine::shell::ast::Quotes;
    use podlab::machine::shell::ast::Redirect;
    use podlab::machine::shell::ast::Word;
    use podlab::machine::shell::expand::Expander;
    use podlab::machine::shell::expand::Memo;
    use podlab::machine::shell::expand::MemoValue;
    use podlab::machine::shell::expand::Pause;
    use podlab::machine::shell::expand::Piece;
    use podlab::machine::shell::expand::PieceKind;
    use podlab::machine::shell::redirect::Target;
    use std::fmt::Debug;
    const _: () = { fn f(it: MemoValue) { match it { MemoValue::Text { .. } | MemoValue::List { .. } => () } } };
    const _: () = { fn f(a0: Option<String>) -> MemoValue { MemoValue::Text(a0) } };
    const _: () = { fn f(a0: Vec<String>) -> MemoValue { MemoValue::List(a0) } };
    const _: () = { fn f() { implements!(MemoValue: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: *mut Memo) -> *mut (Vec<MemoValue>) { it } };
    const _: () = { fn f(it: Pause) { match it { Pause::Substitute { .. } | Pause::ProcessSubstitute { .. } | Pause::Fail { .. } => () } } };
    const _: () = { fn f(a0: List) -> Pause { Pause::Substitute(a0) } };
    const _: () = { fn f(a0: List, a1: bool) -> Pause { Pause::ProcessSubstitute(a0, a1) } };
    const _: () = { fn f(a0: String, a1: i32) -> Pause { Pause::Fail(a0, a1) } };
    const _: () = { fn f() { implements!(Pause: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: PieceKind) { match it { PieceKind::Quoted | PieceKind::Literal | PieceKind::Expanded => () } } };
    const _: () = { fn f() { implements!(PieceKind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(text: String, kind: PieceKind, starts_field: bool) -> Piece { Piece { text, kind, starts_field } } };
    const _: () = { fn f(a0: impl Into<String>, a1: PieceKind) -> Piece { Piece::new(a0, a1) } };
    const _: () = { fn f(a0: impl Into<String>, a1: Quotes) -> Piece { Piece::expanded(a0, a1) } };
    const _: () = { fn f() { implements!(Piece: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'a, 'm>(state: &'a mut State, frames: &'a [Frame], memo: &'a mut Memo, host: HostPid, kernel: &'a mut Kernel<'m>, memo_cursor: usize, is_text: bool) -> Expander<'a, 'm> { Expander { state, frames, memo, host, kernel, memo_cursor, is_text } } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Expander<'own, 'own>, a1: &[Assignment], a2: bool) -> Result<Vec<ExpandedAssignment>, Pause> { <Expander<'own, 'own>>::expand_assignments(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Expander<'own, 'own>, a1: &[Word]) -> Result<Vec<String>, Pause> { <Expander<'own, 'own>>::arguments(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Expander<'own, 'own>, a1: &Word) -> Result<String, Pause> { <Expander<'own, 'own>>::text(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Expander<'own, 'own>, a1: &Word) -> Result<String, Pause> { <Expander<'own, 'own>>::pattern(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Expander<'own, 'own>, a1: &Word) -> Result<Vec<Piece>, Pause> { <Expander<'own, 'own>>::pieces(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Expander<'own, 'own>, a1: &str) -> Result<i64, Pause> { <Expander<'own, 'own>>::eval_arithmetic(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Expander<'own, 'own>, a1: &Parameter, a2: Quotes) -> Result<Vec<Piece>, Pause> { <Expander<'own, 'own>>::parameter(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Expander<'own, 'own>, a1: &[Redirect]) -> Result<Vec<Target>, Pause> { <Expander<'own, 'own>>::expand_redirects(a0, a1) } };
    const _: () = { fn f() { implements!(Expander<'static, 'static>: Send + Sync) } };
}

mod machine__shell__fork {
    use podlab::machine::shell::fork::{};
}

mod machine__shell__frame {
    use podlab::machine::shell::frame::{Frame as _, SavedDescriptors as _, ScriptCursor as _, ScriptOrigin as _, Shadowed as _};
    use podlab::machine::kernel::descriptor::OpenId;
    use podlab::machine::shell::frame::SavedDescriptors;
    use podlab::machine::shell::frame::ScriptCursor;
    use podlab::machine::shell::frame::ScriptOrigin;
    use podlab::machine::shell::frame::Shadowed;
    use podlab::machine::shell::state::Variable;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: *mut SavedDescriptors) -> *mut (Vec<(i32, Option<OpenId>)>) { it } };
    const _: () = { fn f(it: *mut Shadowed) -> *mut (Vec<(String, Option<Variable>)>) { it } };
    const _: () = { fn f(text: Arc<str>, at: usize, line: usize, origin: ScriptOrigin) -> ScriptCursor { ScriptCursor { text, at, line, origin } } };
    const _: () = { fn f() { implements!(ScriptCursor: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: ScriptOrigin) { match it { ScriptOrigin::Main | ScriptOrigin::Eval | ScriptOrigin::Source | ScriptOrigin::Trap | ScriptOrigin::ExitTrap => () } } };
    const _: () = { fn f() { implements!(ScriptOrigin: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod machine__shell__glob {
    use podlab::machine::shell::glob::{GlobOptions as _, expand_path as _, expand_path_with as _};
    use podlab::machine::fs::View;
    use podlab::machine::shell::glob::GlobOptions;
    use std::fmt::Debug;
    const _: () = { fn f(includes_hidden: bool, is_recursive: bool) -> GlobOptions { GlobOptions { includes_hidden, is_recursive } } };
    const _: () = { fn f() { implements!(GlobOptions: Send + Sync + Clone + Copy + Debug + Default) } };
    const _: () = { fn f(a0: &View<'_>, a1: &str, a2: &str) -> Vec<String> { podlab::machine::shell::glob::expand_path(a0, a1, a2) } };
    const _: () = { fn f(a0: &View<'_>, a1: &str, a2: &str, a3: GlobOptions) -> Vec<String> { podlab::machine::shell::glob::expand_path_with(a0, a1, a2, a3) } };
}

mod machine__shell__interactive {
    use podlab::machine::shell::interactive::{InputBuffer as _};
    use podlab::machine::shell::interactive::InputBuffer;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(InputBuffer: Send + Sync + Clone + Debug + Default) } };
}

mod machine__shell__parameter {
    use podlab::machine::shell::parameter::{};
}

mod machine__shell__parse {
    use podlab::machine::shell::parse::{KEYWORDS as _, Parser as _, SyntaxError as _, SyntaxErrorKind as _, name_length as _, parse as _, parse_partial as _};
    use podlab::machine::image::Dialect;
    use podlab::machine::shell::ast::List;
    use podlab::machine::shell::parse::Parser;
    use podlab::machine::shell::parse::SyntaxError;
    use podlab::machine::shell::parse::SyntaxErrorKind;
    use std::fmt::Debug;
    const _: () = { fn f(line: usize, kind: SyntaxErrorKind, source: String) -> SyntaxError { SyntaxError { line, kind, source } } };
    const _: () = { fn f<'this>(a0: &'this SyntaxError) -> bool { SyntaxError::is_incomplete(a0) } };
    const _: () = { fn f<'this>(a0: &'this SyntaxError, a1: Dialect) -> Vec<String> { SyntaxError::message_lines(a0, a1) } };
    const _: () = { fn f() { implements!(SyntaxError: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: SyntaxErrorKind) { match it { SyntaxErrorKind::UnexpectedEof { .. } | SyntaxErrorKind::Unexpected { .. } | SyntaxErrorKind::Unclosed { .. } | SyntaxErrorKind::BadLoopVariable | SyntaxErrorKind::BadFunctionName | SyntaxErrorKind::BadDescriptor | SyntaxErrorKind::TooDeep | SyntaxErrorKind::NotModelled { .. } => () } } };
    const _: () = { fn f(a0: Option<&'static str>) -> SyntaxErrorKind { SyntaxErrorKind::UnexpectedEof(a0) } };
    const _: () = { fn f(expecting: Option<&'static str>) -> SyntaxErrorKind { SyntaxErrorKind::Unexpected { found: crate::any(), expecting } } };
    const _: () = { fn f(a0: char) -> SyntaxErrorKind { SyntaxErrorKind::Unclosed(a0) } };
    const _: () = { fn f(a0: &'static str) -> SyntaxErrorKind { SyntaxErrorKind::NotModelled(a0) } };
    const _: () = { fn f() { implements!(SyntaxErrorKind: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: [&str; 16] = podlab::machine::shell::parse::KEYWORDS;
    const _: () = { fn f(a0: &str) -> usize { podlab::machine::shell::parse::name_length(a0) } };
    const _: () = { fn f<'t>(it: &mut Parser<'t>, value: Vec<(usize, String)>) { it.warnings = value } };
    const _: () = { fn f<'t>(a0: &'t str, a1: usize, a2: usize, a3: Dialect) -> Parser<'t> { <Parser<'t>>::new(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 't>(a0: &'this Parser<'t>) -> (usize, usize) { <Parser<'t>>::position(a0) } };
    const _: () = { fn f<'this, 't>(a0: &'this Parser<'t>) -> bool { <Parser<'t>>::is_done(a0) } };
    const _: () = { fn f<'this, 't>(a0: &'this mut Parser<'t>) -> Result<Option<List>, SyntaxError> { <Parser<'t>>::next_line(a0) } };
    const _: () = { fn f() { implements!(Parser<'static>: Send + Sync) } };
    const _: () = { fn f(a0: &str, a1: Dialect) -> Result<List, SyntaxError> { podlab::machine::shell::parse::parse_partial(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: Dialect) -> Result<List, SyntaxError> { podlab::machine::shell::parse::parse(a0, a1) } };
}

mod machine__shell__pattern {
    use podlab::machine::shell::pattern::{Extent as _, Pattern as _, escape as _, is_pattern as _, matches as _};
    use podlab::machine::shell::pattern::Extent;
    use podlab::machine::shell::pattern::Pattern;
    use std::fmt::Debug;
    const _: () = { fn f(it: Extent) { match it { Extent::Shortest | Extent::Longest => () } } };
    const _: () = { fn f() { implements!(Extent: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str, a1: &str) -> bool { podlab::machine::shell::pattern::matches(a0, a1) } };
    const _: () = { fn f(a0: &str) -> Pattern { Pattern::new(a0) } };
    const _: () = { fn f(a0: Pattern) -> Pattern { Pattern::reversed(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pattern, a1: impl Iterator<Item = char>, a2: Extent, a3: &mut usize) -> Option<usize> { Pattern::match_prefix(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Pattern: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::machine::shell::pattern::is_pattern(a0) } };
    const _: () = { fn f(a0: &str) -> String { podlab::machine::shell::pattern::escape(a0) } };
}

mod machine__shell__positional {
    use podlab::machine::shell::positional::{Positional as _};
    use podlab::machine::shell::positional::Positional;
    use std::fmt::Debug;
    use std::ops::Deref;
    const _: () = { fn f<'this>(a0: &'this mut Positional, a1: usize) { Positional::shift(a0, a1) } };
    const _: () = { fn f() { implements!(Positional: Send + Sync + Clone + Debug + Default + Deref + From<Vec<String>> + From<&'static [String]>) } };
}

mod machine__shell__redirect {
    use podlab::machine::shell::redirect::{Target as _};
    use podlab::machine::kernel::descriptor::OpenMode;
    use podlab::machine::shell::redirect::Target;
    use std::fmt::Debug;
    const _: () = { fn f(it: Target) { match it { Target::File { .. } | Target::Both { .. } | Target::Ambiguous { .. } | Target::Duplicate { .. } | Target::Text { .. } => () } } };
    const _: () = { fn f(a0: i32, a1: String, a2: OpenMode) -> Target { Target::File(a0, a1, a2) } };
    const _: () = { fn f(a0: String, a1: OpenMode) -> Target { Target::Both(a0, a1) } };
    const _: () = { fn f(a0: String) -> Target { Target::Ambiguous(a0) } };
    const _: () = { fn f(a0: i32, a1: String) -> Target { Target::Duplicate(a0, a1) } };
    const _: () = { fn f(a0: i32, a1: String) -> Target { Target::Text(a0, a1) } };
    const _: () = { fn f() { implements!(Target: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod machine__shell__simple {
    use podlab::machine::shell::simple::{};
}

mod machine__shell__start {
    use podlab::machine::shell::start::{read_script as _};
    use podlab::machine::fs::Errno;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::kernel::Kernel;
    const _: () = { fn f(a0: &str, a1: HostPid, a2: &mut Kernel<'_>) -> Result<String, Errno> { podlab::machine::shell::start::read_script(a0, a1, a2) } };
}

mod machine__shell__state {
    use podlab::machine::shell::state::{Job as _, OPTIONS as _, Options as _, State as _, Subscript as _, TrapCondition as _, Variable as _};
    use podlab::machine::Signal;
    use podlab::machine::image::Dialect;
    use podlab::machine::kernel::HostPid;
    use podlab::machine::shell::state::Job;
    use podlab::machine::shell::state::Options;
    use podlab::machine::shell::state::Subscript;
    use podlab::machine::shell::state::TrapCondition;
    use podlab::machine::shell::state::Variable;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: Subscript) { match it { Subscript::Index { .. } | Subscript::Name { .. } => () } } };
    const _: () = { fn f(a0: i64) -> Subscript { Subscript::Index(a0) } };
    const _: () = { fn f(a0: Arc<str>) -> Subscript { Subscript::Name(a0) } };
    const _: () = { fn f() { implements!(Subscript: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(value: Option<Arc<str>>, elements: Option<Arc<BTreeMap<Subscript, Arc<str>>>>, is_associative: bool, is_exported: bool, is_readonly: bool) -> Variable { Variable { value, elements, is_associative, is_exported, is_readonly } } };
    const _: () = { fn f<'this>(a0: &'this Variable) -> Option<&'this Arc<str>> { Variable::text(a0) } };
    const _: () = { fn f() { implements!(Variable: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f(errexit: bool, nounset: bool, xtrace: bool, noglob: bool, allexport: bool, verbose: bool, noexec: bool, noclobber: bool, monitor: bool, notify: bool, pipefail: bool) -> Options { Options { errexit, nounset, xtrace, noglob, allexport, verbose, noexec, noclobber, monitor, notify, pipefail } } };
    const _: () = { fn f(a0: Options, a1: Dialect, a2: bool) -> String { Options::flags(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Options, a1: &str) -> Option<&'this mut bool> { Options::option(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Options, a1: &str, a2: bool, a3: Dialect) -> bool { Options::set_option(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Options: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: [(char, &str); 10] = podlab::machine::shell::state::OPTIONS;
    const _: () = { fn f(it: TrapCondition) { match it { TrapCondition::Exit | TrapCondition::Err | TrapCondition::Signal { .. } => () } } };
    const _: () = { fn f(a0: Signal) -> TrapCondition { TrapCondition::Signal(a0) } };
    const _: () = { fn f() { implements!(TrapCondition: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(host: HostPid, pid: u32, status: Option<i32>, signal: Option<Signal>, command: Arc<str>, number: usize, is_waited: bool) -> Job { Job { host, pid, status, signal, command, number, is_waited } } };
    const _: () = { fn f() { implements!(Job: Send + Sync + Clone + Debug + PartialEq) } };
}

mod machine__shell__step {
    use podlab::machine::shell::step::{Flow as _, HEAP_MAX as _};
    use podlab::engine::SimTime;
    use podlab::machine::kernel::process::ExitStatus;
    use podlab::machine::kernel::process::WaitReason;
    use podlab::machine::shell::step::Flow;
    use std::fmt::Debug;
    const _: usize = podlab::machine::shell::step::HEAP_MAX;
    const _: () = { fn f(it: Flow) { match it { Flow::Continue | Flow::Block { .. } | Flow::BlockUntil { .. } | Flow::Replaced | Flow::Die { .. } => () } } };
    const _: () = { fn f(a0: WaitReason) -> Flow { Flow::Block(a0) } };
    const _: () = { fn f(a0: WaitReason, a1: Option<SimTime>) -> Flow { Flow::BlockUntil(a0, a1) } };
    const _: () = { fn f(a0: ExitStatus) -> Flow { Flow::Die(a0) } };
    const _: () = { fn f() { implements!(Flow: Send + Sync + Clone + Debug + PartialEq) } };
}

mod machine__shell__string_ops {
    use podlab::machine::shell::string_ops::{Replacement as _, substring as _, trim_prefix as _, trim_suffix as _};
    use podlab::machine::shell::pattern::Extent;
    use podlab::machine::shell::string_ops::Replacement;
    use std::fmt::Debug;
    const _: () = { fn f<'v>(a0: &'v str, a1: &str, a2: Extent, a3: &mut usize) -> &'v str { podlab::machine::shell::string_ops::trim_prefix(a0, a1, a2, a3) } };
    const _: () = { fn f<'v>(a0: &'v str, a1: &str, a2: Extent, a3: &mut usize) -> &'v str { podlab::machine::shell::string_ops::trim_suffix(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &str, a1: i64, a2: Option<i64>) -> String { podlab::machine::shell::string_ops::substring(a0, a1, a2) } };
    const _: () = { fn f<'t>(pattern: &'t str, text: &'t str, is_everywhere: bool) -> Replacement<'t> { Replacement { pattern, text, is_everywhere } } };
    const _: () = { fn f<'own>(a0: Replacement<'own>, a1: &str, a2: Option<char>, a3: &mut usize) -> String { <Replacement<'own>>::apply(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Replacement<'static>: Send + Sync + Clone + Copy + Debug) } };
}

mod machine__shell__trace {
    use podlab::machine::shell::trace::{};
}

mod machine__shell__wait {
    use podlab::machine::shell::wait::{strsignal as _};
    use podlab::machine::Signal;
    const _: () = { fn f(a0: Signal) -> &'static str { podlab::machine::shell::wait::strsignal(a0) } };
}

mod machine__signal {
    use podlab::machine::signal::{DefaultAction as _, Signal as _, UnknownSignal as _};
    use podlab::machine::signal::DefaultAction;
    use podlab::machine::signal::UnknownSignal;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(it: DefaultAction) { match it { DefaultAction::Terminate | DefaultAction::Ignore | DefaultAction::Stop | DefaultAction::Continue => () } } };
    const _: () = { fn f() { implements!(DefaultAction: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: String) -> UnknownSignal { UnknownSignal(a0) } };
    const _: () = { fn f() { implements!(UnknownSignal: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
}

mod machine__signal_outcome {
    use podlab::machine::signal_outcome::{ProcessExit as _, SignalOutcome as _, SignalRecord as _, SignalSender as _};
}

mod machine__socket {
    use podlab::machine::socket::{Connection as _, ConntrackTable as _, DnsData as _, DnsOutcome as _, DnsRecord as _, HttpRequest as _, HttpResponse as _, Outgoing as _, OutgoingResult as _, RAW_TCP as _, RecordType as _, SocketOutcome as _, UDP as _, resolved_address as _};
}
