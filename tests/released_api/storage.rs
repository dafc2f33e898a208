// Written by generate.py.

mod storage {
    use podlab::storage::{ControllerProcess as _, DiskSpec as _, Disks as _, Driver as _, VolumeBackend as _, VolumeSpec as _, attach_detach as _, backend as _, disk_spec as _, disks as _, driver as _, plugin as _, process as _, volume_spec as _};
    use k8s_openapi::api::core::v1::PersistentVolume;
    use k8s_openapi::api::core::v1::PersistentVolumeSpec;
    use k8s_openapi::api::core::v1::Volume;
    use podlab::client::Ctx;
    use podlab::client::Incoming;
    use podlab::machine::ContainerId;
    use podlab::machine::Machine;
    use podlab::machine::VolumePlugins;
    use podlab::model::jwt::Key;
    use podlab::storage::ControllerProcess;
    use podlab::storage::DiskSpec;
    use podlab::storage::Disks;
    use podlab::storage::Driver;
    use podlab::storage::VolumeBackend;
    use podlab::storage::VolumeSpec;
    use podlab::storage::disks::Disk;
    use podlab::storage::disks::DiskId;
    use podlab::storage::disks::DiskType;
    use podlab::storage::driver::Service;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut VolumeBackend, value: Disks) { it.disks = value } };
    const _: () = { fn f(a0: Key) -> VolumeBackend { VolumeBackend::new(a0) } };
    const _: () = { fn f() { implements!(VolumeBackend: Send + Sync + Clone + Debug + Default + VolumePlugins) } };
    const _: () = { fn f(type_: DiskType, name: String, zone: Option<String>, size: Option<String>, files: BTreeMap<String, String>) -> DiskSpec { DiskSpec { type_, name, zone, size, files } } };
    const _: () = { fn f<'this>(a0: &'this DiskSpec) -> Result<(DiskId, Disk), String> { DiskSpec::build(a0) } };
    const _: () = { fn f() { implements!(DiskSpec: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f<'this>(a0: &'this mut Disks, a1: DiskId, a2: Disk) { Disks::declare(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Disks, a1: &DiskId) -> bool { Disks::is_available(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Disks, a1: &DiskId) -> Option<&'this Disk> { Disks::disk(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Disks) -> u64 { Disks::detached_bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Disks, a1: &mut Machine) { Disks::sync(a0, a1) } };
    const _: () = { fn f() { implements!(Disks: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: Driver) { match it { Driver::BuiltIn | Driver::GcePd | Driver::AwsEbs => () } } };
    const _: () = { const fn f(a0: Driver) -> &'static str { Driver::name(a0) } };
    const _: () = { fn f(a0: &str) -> Option<Driver> { Driver::named(a0) } };
    const _: () = { const fn f(a0: Driver) -> Option<&'static str> { Driver::addon(a0) } };
    const _: () = { fn f(a0: ContainerId, a1: Service, a2: &Machine) -> Option<Driver> { Driver::in_container(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Driver: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f() -> ControllerProcess { ControllerProcess::built_in() } };
    const _: () = { fn f(a0: Driver) -> ControllerProcess { ControllerProcess::driver(a0) } };
    const _: () = { fn f() -> ControllerProcess { ControllerProcess::snapshot_controller() } };
    const _: () = { fn f() -> ControllerProcess { ControllerProcess::local_path() } };
    const _: () = { fn f<'this>(a0: &'this mut ControllerProcess, a1: Option<Incoming>, a2: &mut Disks, a3: &mut Ctx<'_>) { ControllerProcess::call(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(ControllerProcess: Send + Sync + Clone) } };
    const _: () = { fn f(name: String, spec: PersistentVolumeSpec, is_inline: bool) -> VolumeSpec { VolumeSpec { name, spec, is_inline } } };
    const _: () = { fn f(a0: &Volume) -> Option<VolumeSpec> { VolumeSpec::inline(a0) } };
    const _: () = { fn f(a0: &PersistentVolume) -> VolumeSpec { VolumeSpec::persistent(a0) } };
    const _: () = { fn f<'this>(a0: &'this VolumeSpec) -> Option<DiskId> { VolumeSpec::disk(a0) } };
    const _: () = { fn f<'this>(a0: &'this VolumeSpec) -> Option<Driver> { VolumeSpec::driver(a0) } };
    const _: () = { fn f<'this>(a0: &'this VolumeSpec) -> Option<String> { VolumeSpec::device(a0) } };
    const _: () = { fn f<'this>(a0: &'this VolumeSpec) -> bool { VolumeSpec::allows_multi_attach(a0) } };
    const _: () = { fn f() { implements!(VolumeSpec: Send + Sync + Clone + Debug) } };
}

mod storage__attach_detach {
    use podlab::storage::attach_detach::{AttachDetach as _, is_ready as _, listed_volumes as _};
    use k8s_openapi::api::core::v1::AttachedVolume;
    use k8s_openapi::api::core::v1::Node;
    use podlab::client::Controller;
    use podlab::storage::attach_detach::AttachDetach;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &Node) -> bool { podlab::storage::attach_detach::is_ready(a0) } };
    const _: () = { fn f(a0: &Node) -> &[AttachedVolume] { podlab::storage::attach_detach::listed_volumes(a0) } };
    const _: () = { fn f() { implements!(AttachDetach: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod storage__backend {
    use podlab::storage::backend::{VolumeBackend as _};
}

mod storage__disk_spec {
    use podlab::storage::disk_spec::{DiskSpec as _};
}

mod storage__disks {
    use podlab::storage::disks::{Disk as _, DiskId as _, DiskType as _, Disks as _};
    use podlab::machine::fs::Directory;
    use podlab::storage::disks::Disk;
    use podlab::storage::disks::DiskId;
    use podlab::storage::disks::DiskType;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: DiskType) { match it { DiskType::Disk | DiskType::GcePersistentDisk | DiskType::AwsElasticBlockStore | DiskType::Iscsi | DiskType::Nfs => () } } };
    const _: () = { fn f() { implements!(DiskType: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(type_: DiskType, name: Arc<str>) -> DiskId { DiskId { type_, name } } };
    const _: () = { fn f() { implements!(DiskId: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(contents: Directory, capacity: Option<u64>, zone: Option<String>) -> Disk { Disk { contents, capacity, zone } } };
    const _: () = { fn f() { implements!(Disk: Send + Sync + Clone + Debug) } };
}

mod storage__driver {
    use podlab::storage::driver::{Driver as _, Service as _};
    use podlab::storage::driver::Service;
    use std::fmt::Debug;
    const _: () = { fn f(it: Service) { match it { Service::Controller | Service::Node => () } } };
    const _: () = { fn f() { implements!(Service: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod storage__plugin {
    use podlab::storage::plugin::{atomic_writer as _, claim as _, empty_dir as _, fs_group as _, host_path as _, payload as _, remote as _, removed as _, service_account_token as _};
}

mod storage__plugin__atomic_writer {
    use podlab::storage::plugin::atomic_writer::{ContentCache as _, FileData as _, Payload as _, copy_sub_path as _, directory as _, is_same as _};
    use podlab::engine::SimTime;
    use podlab::engine::VecMap;
    use podlab::machine::fs::Directory;
    use podlab::storage::plugin::atomic_writer::ContentCache;
    use podlab::storage::plugin::atomic_writer::FileData;
    use podlab::storage::plugin::atomic_writer::Payload;
    use podlab::storage::plugin::service_account_token::Token;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: *mut Payload) -> *mut (VecMap<Box<str>, (FileData, u16)>) { it } };
    const _: () = { fn f(it: FileData) { match it { FileData::Bytes { .. } | FileData::Token { .. } => () } } };
    const _: () = { fn f(a0: Arc<Vec<u8>>) -> FileData { FileData::Bytes(a0) } };
    const _: () = { fn f(a0: Box<Token>) -> FileData { FileData::Token(a0) } };
    const _: () = { fn f() { implements!(FileData: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this>(a0: &'this mut ContentCache, a1: &[u8]) -> Arc<Vec<u8>> { ContentCache::intern(a0, a1) } };
    const _: () = { fn f() { implements!(ContentCache: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: Payload, a1: SimTime) -> Directory { podlab::storage::plugin::atomic_writer::directory(a0, a1) } };
    const _: () = { fn f(a0: &Directory, a1: &str) -> Option<Directory> { podlab::storage::plugin::atomic_writer::copy_sub_path(a0, a1) } };
    const _: () = { fn f(a0: &Directory, a1: &Directory) -> bool { podlab::storage::plugin::atomic_writer::is_same(a0, a1) } };
}

mod storage__plugin__claim {
    use podlab::storage::plugin::claim::{set_up as _};
    use podlab::machine::Machine;
    use podlab::machine::MountedVolume;
    use podlab::machine::VolumeError;
    use podlab::machine::VolumeObjects;
    use podlab::machine::VolumeRequest;
    use podlab::storage::Disks;
    const _: () = { fn f(a0: &VolumeRequest<'_>, a1: &str, a2: &mut dyn VolumeObjects, a3: &mut Disks, a4: &mut Machine) -> Result<MountedVolume, VolumeError> { podlab::storage::plugin::claim::set_up(a0, a1, a2, a3, a4) } };
}

mod storage__plugin__empty_dir {
    use podlab::storage::plugin::empty_dir::{handle as _, set_up as _};
    use k8s_openapi::api::core::v1::EmptyDirVolumeSource;
    use podlab::machine::Machine;
    use podlab::machine::MountedVolume;
    use podlab::machine::VolumeHandle;
    use podlab::machine::VolumeRequest;
    const _: () = { fn f(a0: &VolumeRequest<'_>) -> VolumeHandle { podlab::storage::plugin::empty_dir::handle(a0) } };
    const _: () = { fn f(a0: &VolumeRequest<'_>, a1: &EmptyDirVolumeSource, a2: &mut Machine) -> MountedVolume { podlab::storage::plugin::empty_dir::set_up(a0, a1, a2) } };
}

mod storage__plugin__fs_group {
    use podlab::storage::plugin::fs_group::{apply as _, apply_to_disk as _, apply_to_volume as _};
    use podlab::machine::Machine;
    use podlab::machine::VolumeHandle;
    use podlab::machine::VolumeRequest;
    use podlab::machine::fs::Directory;
    const _: () = { fn f(a0: &VolumeRequest<'_>, a1: &mut Directory, a2: bool) { podlab::storage::plugin::fs_group::apply(a0, a1, a2) } };
    const _: () = { fn f(a0: &VolumeRequest<'_>, a1: &VolumeHandle, a2: &mut Machine) { podlab::storage::plugin::fs_group::apply_to_volume(a0, a1, a2) } };
    const _: () = { fn f(a0: &VolumeRequest<'_>, a1: &VolumeHandle, a2: &mut Machine) { podlab::storage::plugin::fs_group::apply_to_disk(a0, a1, a2) } };
}

mod storage__plugin__host_path {
    use podlab::storage::plugin::host_path::{set_up as _};
    use podlab::machine::Machine;
    use podlab::machine::MountedVolume;
    use podlab::machine::VolumeError;
    const _: () = { fn f(a0: &str, a1: &str, a2: Option<&str>, a3: &mut Machine) -> Result<MountedVolume, VolumeError> { podlab::storage::plugin::host_path::set_up(a0, a1, a2, a3) } };
}

mod storage__plugin__payload {
    use podlab::storage::plugin::payload::{build as _, supports as _};
    use k8s_openapi::api::core::v1::Volume;
    use podlab::machine::VolumeError;
    use podlab::machine::VolumeObjects;
    use podlab::machine::VolumeRequest;
    use podlab::model::jwt::Key;
    use podlab::storage::plugin::atomic_writer::ContentCache;
    use podlab::storage::plugin::atomic_writer::Payload;
    const _: () = { fn f(a0: &Volume) -> bool { podlab::storage::plugin::payload::supports(a0) } };
    const _: () = { fn f(a0: &VolumeRequest<'_>, a1: &mut dyn VolumeObjects, a2: &mut ContentCache, a3: &Key) -> Result<Payload, VolumeError> { podlab::storage::plugin::payload::build(a0, a1, a2, a3) } };
}

mod storage__plugin__remote {
    use podlab::storage::plugin::remote::{advice as _, set_up as _};
    use podlab::machine::Machine;
    use podlab::machine::MountedVolume;
    use podlab::machine::VolumeError;
    use podlab::machine::VolumeObjects;
    use podlab::machine::VolumeRequest;
    use podlab::storage::Disks;
    use podlab::storage::VolumeSpec;
    const _: () = { fn f(a0: &VolumeRequest<'_>, a1: &VolumeSpec, a2: &mut dyn VolumeObjects, a3: &mut Disks, a4: &mut Machine) -> Result<MountedVolume, VolumeError> { podlab::storage::plugin::remote::set_up(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(a0: &VolumeSpec, a1: &mut dyn VolumeObjects) -> Option<String> { podlab::storage::plugin::remote::advice(a0, a1) } };
}

mod storage__plugin__removed {
    use podlab::storage::plugin::removed::{RemovedType as _, Successor as _};
}

mod storage__plugin__service_account_token {
    use podlab::storage::plugin::service_account_token::{Token as _};
    use k8s_openapi::api::core::v1::ServiceAccountTokenProjection;
    use podlab::machine::VolumeRequest;
    use podlab::model::jwt::Key;
    use podlab::storage::plugin::service_account_token::Token;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &VolumeRequest<'_>, a1: &ServiceAccountTokenProjection, a2: &Key) -> Token { Token::new(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Token) -> String { Token::sign(a0) } };
    const _: () = { fn f() { implements!(Token: Send + Sync + Clone + Debug) } };
}

mod storage__process {
    use podlab::storage::process::{ControllerProcess as _};
}

mod storage__volume_spec {
    use podlab::storage::volume_spec::{VolumeSpec as _, attachment_name as _};
    const _: () = { fn f(a0: &str, a1: &str) -> Option<String> { podlab::storage::volume_spec::attachment_name(a0, a1) } };
}
