// Written by generate.py.

mod controllers {
    use podlab::controllers::{BlockingPod as _, BootstrapSigner as _, ControllerManager as _, Options as _, Rejection as _, RollingUpdateStatus as _, RolloutStatus as _, TokenCleaner as _, all as _, certificate_signing as _, cluster_role_aggregation as _, controller_history as _, controller_ref as _, cron_job as _, custom_resource_finalizer as _, daemon_set as _, deployment as _, disruption_budget as _, disruption_target as _, endpoints as _, endpointslice as _, endpointslice_mirroring as _, ephemeral_volume as _, expectations as _, garbage_collector as _, horizontal_pod_autoscaler as _, job as _, manager as _, namespace as _, node_ipam as _, node_lifecycle as _, options as _, pod_control as _, pod_gc as _, pod_template as _, rejection as _, replicaset as _, resource_quota as _, rest_mapper as _, rollout_status as _, root_ca as _, service_account as _, service_account_token as _, stateful_set as _, taint_eviction as _, ttl as _, ttl_after_finished as _, validating_admission_policy_status as _, volume_binder as _, volume_expand as _, volume_protection as _};
    use podlab::apiserver::Request;
    use podlab::apiserver::Status;
    use podlab::client::Caches;
    use podlab::client::Component;
    use podlab::client::Controller;
    use podlab::client::Runner;
    use podlab::controllers::BlockingPod;
    use podlab::controllers::BootstrapSigner;
    use podlab::controllers::ControllerManager;
    use podlab::controllers::Options;
    use podlab::controllers::Rejection;
    use podlab::controllers::RollingUpdateStatus;
    use podlab::controllers::RolloutStatus;
    use podlab::controllers::TokenCleaner;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use podlab::model::jwt::Key;
    use std::fmt::Debug;
    use std::net::Ipv4Addr;
    use std::sync::Arc;
    const _: () = { fn f() -> BootstrapSigner { BootstrapSigner } };
    const _: () = { fn f() { implements!(BootstrapSigner: Send + Sync + Clone + Copy + Debug + Controller) } };
    const _: () = { fn f() -> TokenCleaner { TokenCleaner } };
    const _: () = { fn f() { implements!(TokenCleaner: Send + Sync + Clone + Copy + Debug + Controller) } };
    const _: () = { fn f(a0: &Options) -> ControllerManager { ControllerManager::new(a0) } };
    const _: () = { fn f(a0: Vec<Box<dyn Controller>>) -> ControllerManager { ControllerManager::with(a0) } };
    const _: () = { fn f<'this>(a0: &'this ControllerManager) -> bool { ControllerManager::leads(a0) } };
    const _: () = { fn f<'this>(a0: &'this ControllerManager) -> bool { ControllerManager::has_seen_another_leader(a0) } };
    const _: () = { fn f<'this>(a0: &'this ControllerManager) -> &'this str { ControllerManager::identity(a0) } };
    const _: () = { fn f<'this>(a0: &'this ControllerManager) -> &'this Caches { ControllerManager::caches(a0) } };
    const _: () = { fn f<'this>(a0: &'this ControllerManager) -> &'this [Runner] { ControllerManager::runners(a0) } };
    const _: () = { fn f() { implements!(ControllerManager: Send + Sync + Clone + Component) } };
    const _: () = { fn f(cluster_cidr: (Ipv4Addr, u8), node_mask: u8, root_ca: Arc<str>, signing_key: Key) -> Options { Options { cluster_cidr, node_mask, root_ca, signing_key } } };
    const _: () = { fn f(a0: usize) -> Options { Options::for_nodes(a0) } };
    const _: () = { fn f() { implements!(Options: Send + Sync + Clone + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f(request: Request, status: Box<Status>, at: SimTime) -> Rejection { Rejection { request, status, at } } };
    const _: () = { fn f() { implements!(Rejection: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(pod: String, reason: String) -> BlockingPod { BlockingPod { pod, reason } } };
    const _: () = { fn f(a0: &Pod) -> BlockingPod { BlockingPod::of(a0) } };
    const _: () = { fn f() { implements!(BlockingPod: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(updated: (i32, i32), total: (i32, i32), available: (i32, i32), pods: Vec<BlockingPod>, timed_out: bool) -> RollingUpdateStatus { RollingUpdateStatus { updated, total, available, pods, timed_out } } };
    const _: () = { fn f() { implements!(RollingUpdateStatus: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: RolloutStatus) { match it { RolloutStatus::NotObserved | RolloutStatus::Complete | RolloutStatus::Paused | RolloutStatus::CreateFailed { .. } | RolloutStatus::WaitsForOldPods { .. } | RolloutStatus::WaitsForNewPods { .. } | RolloutStatus::WaitsForPod { .. } | RolloutStatus::WaitsForDeletion { .. } | RolloutStatus::KeptByPartition { .. } | RolloutStatus::BacksOff { .. } | RolloutStatus::Failed { .. } | RolloutStatus::SleepsUntil { .. } | RolloutStatus::Progressing => () } } };
    const _: () = { fn f(a0: String) -> RolloutStatus { RolloutStatus::CreateFailed(a0) } };
    const _: () = { fn f(a0: Vec<String>) -> RolloutStatus { RolloutStatus::WaitsForOldPods(a0) } };
    const _: () = { fn f(a0: RollingUpdateStatus) -> RolloutStatus { RolloutStatus::WaitsForNewPods(a0) } };
    const _: () = { fn f(a0: BlockingPod) -> RolloutStatus { RolloutStatus::WaitsForPod(a0) } };
    const _: () = { fn f(a0: Vec<String>) -> RolloutStatus { RolloutStatus::WaitsForDeletion(a0) } };
    const _: () = { fn f(a0: i32) -> RolloutStatus { RolloutStatus::KeptByPartition(a0) } };
    const _: () = { fn f(a0: i32, a1: SimTime) -> RolloutStatus { RolloutStatus::BacksOff(a0, a1) } };
    const _: () = { fn f(a0: String) -> RolloutStatus { RolloutStatus::Failed(a0) } };
    const _: () = { fn f(a0: SimTime) -> RolloutStatus { RolloutStatus::SleepsUntil(a0) } };
    const _: () = { fn f() { implements!(RolloutStatus: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Options) -> Vec<Box<dyn Controller>> { podlab::controllers::all(a0) } };
}

mod controllers__certificate_signing {
    use podlab::controllers::certificate_signing::{CertificateApprover as _, CertificateSigner as _};
    use podlab::client::Controller;
    use podlab::controllers::certificate_signing::CertificateApprover;
    use podlab::controllers::certificate_signing::CertificateSigner;
    use podlab_x509::kubeadm::Authority;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(CertificateApprover: Send + Sync + Clone + Debug + Default + Controller) } };
    const _: () = { fn f(a0: Authority) -> CertificateSigner { CertificateSigner::new(a0) } };
    const _: () = { fn f() { implements!(CertificateSigner: Send + Sync + Clone + Copy + Debug + Controller) } };
}

mod controllers__cluster_role_aggregation {
    use podlab::controllers::cluster_role_aggregation::{ClusterRoleAggregation as _};
    use podlab::client::Controller;
    use podlab::controllers::cluster_role_aggregation::ClusterRoleAggregation;
    use std::fmt::Debug;
    const _: () = { fn f() -> ClusterRoleAggregation { ClusterRoleAggregation } };
    const _: () = { fn f() { implements!(ClusterRoleAggregation: Send + Sync + Clone + Copy + Debug + Default + Controller) } };
}

mod controllers__controller_history {
    use podlab::controllers::controller_history::{HASH_LABEL as _, History as _, REVISION_LABEL as _, TemplateRevision as _, data as _, template as _};
    use k8s_openapi::api::apps::v1::ControllerRevision;
    use k8s_openapi::api::core::v1::PodTemplateSpec;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
    use podlab::apiserver::Request;
    use podlab::client::Caches;
    use podlab::client::Ctx;
    use podlab::controllers::controller_history::History;
    use podlab::controllers::controller_history::TemplateRevision;
    use podlab::controllers::controller_ref::ClaimedObjects;
    use podlab::controllers::controller_ref::Orphans;
    use podlab::model::Kind;
    use podlab::model::Selector;
    use serde_json::Value;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: &str = podlab::controllers::controller_history::REVISION_LABEL;
    const _: &str = podlab::controllers::controller_history::HASH_LABEL;
    const _: () = { fn f(a0: &ObjectMeta, a1: &Selector, a2: &Orphans, a3: &Caches) -> (History, ClaimedObjects<ControllerRevision>) { History::of(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this History, a1: &str) -> Option<&'this Arc<ControllerRevision>> { History::named(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this History, a1: Kind, a2: &ObjectMeta, a3: &PodTemplateSpec, a4: Option<i32>) -> TemplateRevision { History::template_revision(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this History, a1: usize, a2: impl Fn(&str) -> bool) -> Vec<Arc<ControllerRevision>> { History::surplus(a0, a1, a2) } };
    const _: () = { fn f() { implements!(History: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: TemplateRevision) { match it { TemplateRevision::Current { .. } | TemplateRevision::Earlier { .. } | TemplateRevision::New { .. } => () } } };
    const _: () = { fn f(a0: Arc<ControllerRevision>) -> TemplateRevision { TemplateRevision::Current(a0) } };
    const _: () = { fn f(a0: ControllerRevision) -> TemplateRevision { TemplateRevision::Earlier(a0) } };
    const _: () = { fn f(a0: ControllerRevision) -> TemplateRevision { TemplateRevision::New(a0) } };
    const _: () = { fn f<'this>(a0: &'this TemplateRevision) -> &'this str { TemplateRevision::name(a0) } };
    const _: () = { fn f<'this>(a0: &'this TemplateRevision, a1: &Caches) -> bool { TemplateRevision::collides(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this TemplateRevision, a1: &Ctx<'_>) -> Option<Request> { TemplateRevision::request(a0, a1) } };
    const _: () = { fn f() { implements!(TemplateRevision: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &PodTemplateSpec) -> Value { podlab::controllers::controller_history::data(a0) } };
    const _: () = { fn f(a0: &ControllerRevision) -> Option<PodTemplateSpec> { podlab::controllers::controller_history::template(a0) } };
}

mod controllers__controller_ref {
    use podlab::controllers::controller_ref::{ClaimedObjects as _, Orphans as _, claim_objects as _, controller_uid as _, enqueue_adopters as _, owner_check_verdict as _, patch_verdict as _};
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::LabelSelector;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
    use podlab::apiserver::Outcome;
    use podlab::apiserver::Request;
    use podlab::client::Caches;
    use podlab::client::Ctx;
    use podlab::client::Delta;
    use podlab::client::Enqueue;
    use podlab::client::Verdict;
    use podlab::controllers::controller_ref::ClaimedObjects;
    use podlab::controllers::controller_ref::Orphans;
    use podlab::model::Kind;
    use podlab::model::Meta;
    use podlab::model::Object;
    use podlab::model::Resource;
    use podlab::model::Selector;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: &impl Meta) -> Option<&str> { podlab::controllers::controller_ref::controller_uid(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Orphans, a1: &Delta) { Orphans::observe(a0, a1) } };
    const _: () = { fn f<'a, R: Resource>(a0: &'a Orphans, a1: &'a str, a2: &'a Caches) -> impl Iterator<Item = &'a Arc<R>> { Orphans::in_namespace::<R>(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Orphans: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f<R>(claimed: Vec<Arc<R>>, adopt: Vec<Arc<R>>, release: Vec<Arc<R>>) -> ClaimedObjects<R> { ClaimedObjects { claimed, adopt, release } } };
    const _: () = { fn f<'this, R: Resource>(a0: &'this ClaimedObjects<R>, a1: Kind, a2: &ObjectMeta, a3: &Ctx<'_>) -> Option<Request> { <ClaimedObjects<R>>::owner_check(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, R: Resource>(a0: &'this ClaimedObjects<R>, a1: Kind, a2: &ObjectMeta, a3: &Ctx<'_>) -> Vec<Request> { <ClaimedObjects<R>>::patches(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, R: Resource>(a0: &'this ClaimedObjects<R>, a1: Option<&str>, a2: Kind, a3: &ObjectMeta, a4: &Ctx<'_>) -> Vec<Request> { <ClaimedObjects<R>>::patches_with(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<R: Clone>() where R: 'static { fn check<R: Clone, Checked: ?Sized + Clone>() where R: 'static {} check::<R, ClaimedObjects<R>>() } };
    const _: () = { fn f<R: Debug>() where R: 'static { fn check<R: Debug, Checked: ?Sized + Debug>() where R: 'static {} check::<R, ClaimedObjects<R>>() } };
    const _: () = { fn f<R>() where R: 'static { fn check<R, Checked: ?Sized + Default>() where R: 'static {} check::<R, ClaimedObjects<R>>() } };
    const _: () = { fn f<'a, R: Resource>(a0: &ObjectMeta, a1: &Selector, a2: impl Iterator<Item = &'a Arc<R>>, a3: impl Iterator<Item = &'a Arc<R>>) -> ClaimedObjects<R> { podlab::controllers::controller_ref::claim_objects::<R>(a0, a1, a2, a3) } };
    const _: () = { fn f<O: Resource>(a0: &Object, a1: impl Fn(&O) -> Option<&LabelSelector>, a2: &Caches, a3: &mut Enqueue) { podlab::controllers::controller_ref::enqueue_adopters::<O>(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &Outcome) -> Verdict { podlab::controllers::controller_ref::patch_verdict(a0) } };
    const _: () = { fn f(a0: &str, a1: &Outcome) -> Verdict { podlab::controllers::controller_ref::owner_check_verdict(a0, a1) } };
}

mod controllers__cron_job {
    use podlab::controllers::cron_job::{CronJobController as _, history as _, job as _, rollout_status as _, times as _};
    use k8s_openapi::api::batch::v1::CronJob;
    use podlab::client::Controller;
    use podlab::controllers::RolloutStatus;
    use podlab::controllers::cron_job::CronJobController;
    use podlab::engine::SimTime;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &CronJob, a1: SimTime) -> Option<RolloutStatus> { podlab::controllers::cron_job::rollout_status(a0, a1) } };
    const _: () = { fn f() { implements!(CronJobController: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__cron_job__history {
    use podlab::controllers::cron_job::history::{surplus as _};
    use k8s_openapi::api::batch::v1::CronJob;
    use k8s_openapi::api::batch::v1::Job;
    use std::sync::Arc;
    const _: () = { fn f(a0: &CronJob, a1: &[Arc<Job>]) -> Vec<Arc<Job>> { podlab::controllers::cron_job::history::surplus(a0, a1) } };
}

mod controllers__cron_job__job {
    use podlab::controllers::cron_job::job::{job as _, name as _};
    use k8s_openapi::api::batch::v1::CronJob;
    use k8s_openapi::api::batch::v1::Job;
    use podlab::engine::SimTime;
    const _: () = { fn f(a0: &CronJob, a1: SimTime) -> String { podlab::controllers::cron_job::job::name(a0, a1) } };
    const _: () = { fn f(a0: &CronJob, a1: SimTime) -> Job { podlab::controllers::cron_job::job::job(a0, a1) } };
}

mod controllers__cron_job__times {
    use podlab::controllers::cron_job::times::{ZonedSchedule as _, earliest as _, missed as _, next as _, text as _, upcoming as _};
    use jiff::tz::TimeZone;
    use k8s_openapi::api::batch::v1::CronJob;
    use k8s_openapi::api::batch::v1::CronJobStatus;
    use podlab::controllers::cron_job::times::ZonedSchedule;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::model::cron::Schedule;
    use std::fmt::Debug;
    const _: () = { fn f<'a>(schedule: &'a Schedule, zone: TimeZone) -> ZonedSchedule<'a> { ZonedSchedule { schedule, zone } } };
    const _: () = { fn f() { implements!(ZonedSchedule<'static>: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &ZonedSchedule<'_>, a1: SimTime) -> Option<SimTime> { podlab::controllers::cron_job::times::next(a0, a1) } };
    const _: () = { fn f(a0: &ZonedSchedule<'_>, a1: &CronJob, a2: SimTime) -> Option<SimTime> { podlab::controllers::cron_job::times::upcoming(a0, a1, a2) } };
    const _: () = { fn f(a0: &ZonedSchedule<'_>, a1: SimTime, a2: SimTime) -> Vec<SimTime> { podlab::controllers::cron_job::times::missed(a0, a1, a2) } };
    const _: () = { fn f(a0: &CronJob, a1: &CronJobStatus, a2: Option<SimDuration>, a3: SimTime) -> SimTime { podlab::controllers::cron_job::times::earliest(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: SimTime) -> String { podlab::controllers::cron_job::times::text(a0) } };
}

mod controllers__custom_resource_finalizer {
    use podlab::controllers::custom_resource_finalizer::{CustomResourceFinalizer as _};
    use podlab::client::Controller;
    use podlab::controllers::custom_resource_finalizer::CustomResourceFinalizer;
    use std::fmt::Debug;
    const _: () = { fn f() -> CustomResourceFinalizer { CustomResourceFinalizer } };
    const _: () = { fn f() { implements!(CustomResourceFinalizer: Send + Sync + Clone + Copy + Debug + Default + Controller) } };
}

mod controllers__daemon_set {
    use podlab::controllers::daemon_set::{DaemonSetController as _, backoff as _, node as _, pods as _, rollout_status as _, state as _, status as _};
    use k8s_openapi::api::apps::v1::DaemonSet;
    use podlab::client::Caches;
    use podlab::client::Controller;
    use podlab::controllers::RolloutStatus;
    use podlab::controllers::daemon_set::DaemonSetController;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: &Arc<DaemonSet>, a1: &Caches) -> RolloutStatus { podlab::controllers::daemon_set::rollout_status(a0, a1) } };
    const _: () = { fn f() { implements!(DaemonSetController: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__daemon_set__backoff {
    use podlab::controllers::daemon_set::backoff::{BackoffKey as _, FailedPodsBackoff as _};
    use podlab::controllers::daemon_set::backoff::BackoffKey;
    use podlab::controllers::daemon_set::backoff::FailedPodsBackoff;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use std::fmt::Debug;
    const _: () = { fn f(it: *mut BackoffKey) -> *mut ((String, i64, String)) { it } };
    const _: () = { fn f<'this>(a0: &'this mut FailedPodsBackoff, a1: BackoffKey, a2: SimTime) -> Option<SimDuration> { FailedPodsBackoff::wait(a0, a1, a2) } };
    const _: () = { fn f() { implements!(FailedPodsBackoff: Send + Sync + Clone + Debug + Default) } };
}

mod controllers__daemon_set__node {
    use podlab::controllers::daemon_set::node::{NodeFit as _, affects as _, fit as _, is_relevant as _};
    use k8s_openapi::api::apps::v1::DaemonSet;
    use k8s_openapi::api::core::v1::Node;
    use podlab::client::Caches;
    use podlab::client::Delta;
    use podlab::controllers::daemon_set::node::NodeFit;
    use std::fmt::Debug;
    const _: () = { fn f(it: NodeFit) { match it { NodeFit::ShouldRun | NodeFit::ShouldContinueRunning | NodeFit::ShouldNotRun => () } } };
    const _: () = { fn f() { implements!(NodeFit: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &DaemonSet, a1: &Node) -> NodeFit { podlab::controllers::daemon_set::node::fit(a0, a1) } };
    const _: () = { fn f(a0: &Delta) -> bool { podlab::controllers::daemon_set::node::is_relevant(a0) } };
    const _: () = { fn f(a0: &DaemonSet, a1: &Node, a2: &Caches) -> bool { podlab::controllers::daemon_set::node::affects(a0, a1, a2) } };
}

mod controllers__daemon_set__pods {
    use podlab::controllers::daemon_set::pods::{pod as _, target_node as _, tolerations as _};
    use k8s_openapi::api::apps::v1::DaemonSet;
    use k8s_openapi::api::core::v1::PodSpec;
    use k8s_openapi::api::core::v1::Toleration;
    use podlab::model::Pod;
    const _: () = { fn f(a0: &PodSpec) -> Vec<Toleration> { podlab::controllers::daemon_set::pods::tolerations(a0) } };
    const _: () = { fn f(a0: &DaemonSet, a1: &str, a2: &str) -> Pod { podlab::controllers::daemon_set::pods::pod(a0, a1, a2) } };
    const _: () = { fn f(a0: &Pod) -> Option<&str> { podlab::controllers::daemon_set::pods::target_node(a0) } };
}

mod controllers__daemon_set__state {
    use podlab::controllers::daemon_set::state::{DaemonSetState as _, NodePods as _, Steps as _};
    use k8s_openapi::api::apps::v1::DaemonSet;
    use podlab::client::Caches;
    use podlab::controllers::daemon_set::node::NodeFit;
    use podlab::controllers::daemon_set::state::DaemonSetState;
    use podlab::controllers::daemon_set::state::NodePods;
    use podlab::controllers::daemon_set::state::Steps;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut DaemonSetState, value: String) { it.hash = value } };
    const _: () = { fn f(a0: &Arc<DaemonSet>, a1: &str, a2: &[Arc<Pod>], a3: &Caches, a4: SimTime) -> DaemonSetState { DaemonSetState::new(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this DaemonSetState, a1: &Pod) -> bool { DaemonSetState::is_updated(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this DaemonSetState, a1: &str) -> bool { DaemonSetState::uses(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this DaemonSetState, a1: &Pod) -> Option<SimDuration> { DaemonSetState::until_available(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this DaemonSetState, a1: &Pod) -> bool { DaemonSetState::is_available(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this DaemonSetState) -> Option<SimDuration> { DaemonSetState::next_check(a0) } };
    const _: () = { fn f<'this>(a0: &'this DaemonSetState) -> usize { DaemonSetState::desired(a0) } };
    const _: () = { fn f<'this>(a0: &'this DaemonSetState) -> Steps { DaemonSetState::steps(a0) } };
    const _: () = { fn f() { implements!(DaemonSetState: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: &mut NodePods, value: NodeFit) { it.fit = value } };
    const _: () = { fn f(it: &mut NodePods, value: Vec<Arc<Pod>>) { it.pods = value } };
    const _: () = { fn f() { implements!(NodePods: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(create: Vec<String>, delete: Vec<Arc<Pod>>, failed: Vec<(Arc<Pod>, String)>, succeeded: Vec<(Arc<Pod>, String)>) -> Steps { Steps { create, delete, failed, succeeded } } };
    const _: () = { fn f() { implements!(Steps: Send + Sync + Clone + Debug + Default) } };
}

mod controllers__daemon_set__status {
    use podlab::controllers::daemon_set::status::{status as _};
    use k8s_openapi::api::apps::v1::DaemonSet;
    use k8s_openapi::api::apps::v1::DaemonSetStatus;
    use podlab::controllers::daemon_set::state::DaemonSetState;
    const _: () = { fn f(a0: &DaemonSet, a1: &DaemonSetState) -> DaemonSetStatus { podlab::controllers::daemon_set::status::status(a0, a1) } };
}

mod controllers__deployment {
    use podlab::controllers::deployment::{DeploymentController as _, annotations as _, bounds as _, conditions as _, decision as _, hash as _, recreate as _, replica_sets as _, revision as _, rolling as _, rollout_status as _, scaling as _, status as _, step as _};
    use podlab::client::Caches;
    use podlab::client::Controller;
    use podlab::controllers::RolloutStatus;
    use podlab::controllers::deployment::DeploymentController;
    use podlab::model::apps::Deployment;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: &Arc<Deployment>, a1: &Caches) -> RolloutStatus { podlab::controllers::deployment::rollout_status(a0, a1) } };
    const _: () = { fn f() { implements!(DeploymentController: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__deployment__annotations {
    use podlab::controllers::deployment::annotations::{DESIRED_REPLICAS as _, MAX_REPLICAS as _, REVISION as _, REVISION_HISTORY as _, annotate_new as _, is_annotated as _, next_revision as _, number as _, revision as _, set_sizes as _};
    use podlab::model::apps::Deployment;
    use podlab::model::apps::ReplicaSet;
    const _: &str = podlab::controllers::deployment::annotations::REVISION;
    const _: &str = podlab::controllers::deployment::annotations::REVISION_HISTORY;
    const _: &str = podlab::controllers::deployment::annotations::DESIRED_REPLICAS;
    const _: &str = podlab::controllers::deployment::annotations::MAX_REPLICAS;
    const _: () = { fn f(a0: &ReplicaSet) -> i64 { podlab::controllers::deployment::annotations::revision(a0) } };
    const _: () = { fn f(a0: &ReplicaSet, a1: &str) -> Option<i32> { podlab::controllers::deployment::annotations::number(a0, a1) } };
    const _: () = { fn f<'a>(a0: impl Iterator<Item = &'a ReplicaSet>) -> i64 { podlab::controllers::deployment::annotations::next_revision(a0) } };
    const _: () = { fn f(a0: &Deployment, a1: &ReplicaSet, a2: i64) -> bool { podlab::controllers::deployment::annotations::is_annotated(a0, a1, a2) } };
    const _: () = { fn f(a0: &Deployment, a1: &mut ReplicaSet, a2: i64, a3: bool) -> bool { podlab::controllers::deployment::annotations::annotate_new(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &Deployment, a1: &mut ReplicaSet) -> bool { podlab::controllers::deployment::annotations::set_sizes(a0, a1) } };
}

mod controllers__deployment__bounds {
    use podlab::controllers::deployment::bounds::{is_rolling as _, max_surge as _, max_unavailable as _, replicas as _, scaled as _};
    use k8s_openapi::apimachinery::pkg::util::intstr::IntOrString;
    use podlab::model::apps::Deployment;
    const _: () = { fn f(a0: &Deployment) -> i32 { podlab::controllers::deployment::bounds::replicas(a0) } };
    const _: () = { fn f(a0: &Deployment) -> bool { podlab::controllers::deployment::bounds::is_rolling(a0) } };
    const _: () = { fn f(a0: &Deployment) -> i32 { podlab::controllers::deployment::bounds::max_surge(a0) } };
    const _: () = { fn f(a0: &Deployment) -> i32 { podlab::controllers::deployment::bounds::max_unavailable(a0) } };
    const _: () = { fn f(a0: Option<&IntOrString>, a1: i32, a2: bool) -> i32 { podlab::controllers::deployment::bounds::scaled(a0, a1, a2) } };
}

mod controllers__deployment__conditions {
    use podlab::controllers::deployment::conditions::{AVAILABLE as _, PROGRESSING as _, REPLICA_FAILURE as _, condition as _, get as _, of as _, progress_reason as _, reason as _, remove as _, set as _};
    use k8s_openapi::api::apps::v1::DeploymentCondition;
    use k8s_openapi::api::apps::v1::DeploymentStatus;
    use podlab::engine::SimTime;
    use podlab::model::apps::Deployment;
    const _: &str = podlab::controllers::deployment::conditions::PROGRESSING;
    const _: &str = podlab::controllers::deployment::conditions::AVAILABLE;
    const _: &str = podlab::controllers::deployment::conditions::REPLICA_FAILURE;
    const _: () = { fn f(a0: &str, a1: &str, a2: &str, a3: &str, a4: SimTime) -> DeploymentCondition { podlab::controllers::deployment::conditions::condition(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'a>(a0: &'a DeploymentStatus, a1: &str) -> Option<&'a DeploymentCondition> { podlab::controllers::deployment::conditions::get(a0, a1) } };
    const _: () = { fn f<'a>(a0: &'a Deployment, a1: &str) -> Option<&'a DeploymentCondition> { podlab::controllers::deployment::conditions::of(a0, a1) } };
    const _: () = { fn f(a0: &Deployment) -> &str { podlab::controllers::deployment::conditions::progress_reason(a0) } };
    const _: () = { fn f(a0: &mut DeploymentStatus, a1: DeploymentCondition) { podlab::controllers::deployment::conditions::set(a0, a1) } };
    const _: () = { fn f(a0: &mut DeploymentStatus, a1: &str) { podlab::controllers::deployment::conditions::remove(a0, a1) } };
}

mod controllers__deployment__conditions__reason {
    use podlab::controllers::deployment::conditions::reason::{COMPLETE as _, CREATED as _, CREATE_ERROR as _, FOUND as _, PAUSED as _, RESUMED as _, TIMED_OUT as _, UPDATED as _};
    const _: &str = podlab::controllers::deployment::conditions::reason::CREATED;
    const _: &str = podlab::controllers::deployment::conditions::reason::FOUND;
    const _: &str = podlab::controllers::deployment::conditions::reason::UPDATED;
    const _: &str = podlab::controllers::deployment::conditions::reason::COMPLETE;
    const _: &str = podlab::controllers::deployment::conditions::reason::TIMED_OUT;
    const _: &str = podlab::controllers::deployment::conditions::reason::CREATE_ERROR;
    const _: &str = podlab::controllers::deployment::conditions::reason::PAUSED;
    const _: &str = podlab::controllers::deployment::conditions::reason::RESUMED;
}

mod controllers__deployment__decision {
    use podlab::controllers::deployment::decision::{decide as _, is_paused as _};
    use podlab::controllers::deployment::replica_sets::View;
    use podlab::controllers::deployment::step::Decision;
    use podlab::model::apps::Deployment;
    const _: () = { fn f(a0: &View, a1: bool) -> Decision { podlab::controllers::deployment::decision::decide(a0, a1) } };
    const _: () = { fn f(a0: &Deployment) -> bool { podlab::controllers::deployment::decision::is_paused(a0) } };
}

mod controllers__deployment__hash {
    use podlab::controllers::deployment::hash::{LABEL as _, hash as _, same_template as _};
    use k8s_openapi::api::core::v1::PodTemplateSpec;
    const _: &str = podlab::controllers::deployment::hash::LABEL;
    const _: () = { fn f(a0: &PodTemplateSpec, a1: Option<i32>) -> String { podlab::controllers::deployment::hash::hash(a0, a1) } };
    const _: () = { fn f(a0: &PodTemplateSpec, a1: &PodTemplateSpec) -> bool { podlab::controllers::deployment::hash::same_template(a0, a1) } };
}

mod controllers__deployment__recreate {
    use podlab::controllers::deployment::recreate::{Phase as _, phase as _, scale_up as _};
    use podlab::controllers::deployment::recreate::Phase;
    use podlab::controllers::deployment::replica_sets::View;
    use podlab::controllers::deployment::step::Step;
    use std::fmt::Debug;
    const _: () = { fn f(it: Phase) { match it { Phase::ScaleDown { .. } | Phase::Wait | Phase::ScaleUp => () } } };
    const _: () = { fn f(a0: Vec<Step>) -> Phase { Phase::ScaleDown(a0) } };
    const _: () = { fn f() { implements!(Phase: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(a0: &View, a1: bool) -> Phase { podlab::controllers::deployment::recreate::phase(a0, a1) } };
    const _: () = { fn f(a0: &View) -> Vec<Step> { podlab::controllers::deployment::recreate::scale_up(a0) } };
}

mod controllers__deployment__replica_sets {
    use podlab::controllers::deployment::replica_sets::{View as _, actual as _, available as _, by_creation as _, ready as _, replicas as _};
    use podlab::controllers::deployment::replica_sets::View;
    use podlab::engine::SimTime;
    use podlab::model::apps::Deployment;
    use podlab::model::apps::ReplicaSet;
    use std::cmp::Ordering;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(deployment: Arc<Deployment>, new: Option<Arc<ReplicaSet>>, old: Vec<Arc<ReplicaSet>>, now: SimTime) -> View { View { deployment, new, old, now } } };
    const _: () = { fn f(a0: Arc<Deployment>, a1: Vec<Arc<ReplicaSet>>, a2: SimTime) -> View { View::new(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this View) -> impl Iterator<Item = &'this Arc<ReplicaSet>> { View::all(a0) } };
    const _: () = { fn f<'this>(a0: &'this View) -> impl Iterator<Item = &'this Arc<ReplicaSet>> { View::active(a0) } };
    const _: () = { fn f<'this>(a0: &'this View) -> i32 { View::new_replicas(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut View, a1: &Arc<ReplicaSet>) { View::replace(a0, a1) } };
    const _: () = { fn f() { implements!(View: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &ReplicaSet, a1: &ReplicaSet) -> Ordering { podlab::controllers::deployment::replica_sets::by_creation(a0, a1) } };
    const _: () = { fn f(a0: &ReplicaSet) -> i32 { podlab::controllers::deployment::replica_sets::replicas(a0) } };
    const _: () = { fn f(a0: &ReplicaSet) -> i32 { podlab::controllers::deployment::replica_sets::actual(a0) } };
    const _: () = { fn f(a0: &ReplicaSet) -> i32 { podlab::controllers::deployment::replica_sets::available(a0) } };
    const _: () = { fn f(a0: &ReplicaSet) -> i32 { podlab::controllers::deployment::replica_sets::ready(a0) } };
}

mod controllers__deployment__revision {
    use podlab::controllers::deployment::revision::{after_collision as _, after_creation as _, after_failure as _, new_replica_set as _, sync as _};
    use podlab::controllers::deployment::replica_sets::View;
    use podlab::controllers::deployment::step::Step;
    use podlab::model::apps::Deployment;
    use podlab::model::apps::ReplicaSet;
    const _: () = { fn f(a0: &mut View) -> Vec<Step> { podlab::controllers::deployment::revision::sync(a0) } };
    const _: () = { fn f(a0: &View) -> ReplicaSet { podlab::controllers::deployment::revision::new_replica_set(a0) } };
    const _: () = { fn f(a0: &View, a1: &ReplicaSet) -> Option<Deployment> { podlab::controllers::deployment::revision::after_creation(a0, a1) } };
    const _: () = { fn f(a0: &View, a1: &str) -> Option<Deployment> { podlab::controllers::deployment::revision::after_failure(a0, a1) } };
    const _: () = { fn f(a0: &Deployment) -> Deployment { podlab::controllers::deployment::revision::after_collision(a0) } };
}

mod controllers__deployment__rolling {
    use podlab::controllers::deployment::rolling::{new_size as _, plan as _, surplus_history as _};
    use podlab::controllers::deployment::replica_sets::View;
    use podlab::controllers::deployment::step::Step;
    const _: () = { fn f(a0: &View) -> Vec<Step> { podlab::controllers::deployment::rolling::plan(a0) } };
    const _: () = { fn f(a0: &View) -> i32 { podlab::controllers::deployment::rolling::new_size(a0) } };
    const _: () = { fn f(a0: &View) -> Vec<Step> { podlab::controllers::deployment::rolling::surplus_history(a0) } };
}

mod controllers__deployment__rollout_status {
    use podlab::controllers::deployment::rollout_status::{rollout_status as _};
}

mod controllers__deployment__scaling {
    use podlab::controllers::deployment::scaling::{is_scaling_event as _, plan as _};
    use podlab::controllers::deployment::replica_sets::View;
    use podlab::controllers::deployment::step::Step;
    const _: () = { fn f(a0: &View) -> bool { podlab::controllers::deployment::scaling::is_scaling_event(a0) } };
    const _: () = { fn f(a0: &View) -> Vec<Step> { podlab::controllers::deployment::scaling::plan(a0) } };
}

mod controllers__deployment__status {
    use podlab::controllers::deployment::status::{counted as _, is_complete as _, next_check as _, of_rollout as _, progress_deadline as _, same as _};
    use k8s_openapi::api::apps::v1::DeploymentStatus;
    use podlab::controllers::deployment::replica_sets::View;
    use podlab::engine::SimDuration;
    use podlab::model::apps::Deployment;
    const _: () = { fn f(a0: &Deployment) -> Option<SimDuration> { podlab::controllers::deployment::status::progress_deadline(a0) } };
    const _: () = { fn f(a0: &View) -> DeploymentStatus { podlab::controllers::deployment::status::counted(a0) } };
    const _: () = { fn f(a0: &View) -> DeploymentStatus { podlab::controllers::deployment::status::of_rollout(a0) } };
    const _: () = { fn f(a0: &Deployment, a1: &DeploymentStatus) -> bool { podlab::controllers::deployment::status::is_complete(a0, a1) } };
    const _: () = { fn f(a0: &View, a1: &DeploymentStatus) -> Option<SimDuration> { podlab::controllers::deployment::status::next_check(a0, a1) } };
    const _: () = { fn f(a0: Option<&DeploymentStatus>, a1: &DeploymentStatus) -> bool { podlab::controllers::deployment::status::same(a0, a1) } };
}

mod controllers__deployment__step {
    use podlab::controllers::deployment::step::{Decision as _, Finish as _, Step as _};
    use k8s_openapi::api::apps::v1::DeploymentStatus;
    use podlab::controllers::deployment::step::Decision;
    use podlab::controllers::deployment::step::Finish;
    use podlab::controllers::deployment::step::Step;
    use podlab::model::apps::Deployment;
    use podlab::model::apps::ReplicaSet;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: Step) { match it { Step::Update { .. } | Step::Create { .. } | Step::Scale { .. } | Step::Write { .. } | Step::Delete { .. } => () } } };
    const _: () = { fn f(a0: Arc<ReplicaSet>) -> Step { Step::Update(a0) } };
    const _: () = { fn f(a0: Box<ReplicaSet>) -> Step { Step::Create(a0) } };
    const _: () = { fn f(uid: String, to: i32) -> Step { Step::Scale { uid, to } } };
    const _: () = { fn f(a0: Arc<Deployment>) -> Step { Step::Write(a0) } };
    const _: () = { fn f(a0: Arc<ReplicaSet>) -> Step { Step::Delete(a0) } };
    const _: () = { fn f(a0: &ReplicaSet, a1: i32) -> Step { Step::scale(a0, a1) } };
    const _: () = { fn f(a0: &Deployment, a1: DeploymentStatus) -> Step { Step::write(a0, a1) } };
    const _: () = { fn f() { implements!(Step: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Finish) { match it { Finish::Rollout | Finish::Counts => () } } };
    const _: () = { fn f() { implements!(Finish: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(steps: Vec<Step>, finish: Finish) -> Decision { Decision { steps, finish } } };
    const _: () = { fn f() { implements!(Decision: Send + Sync + Clone + Debug + PartialEq) } };
}

mod controllers__disruption_budget {
    use podlab::controllers::disruption_budget::{DisruptionController as _, owners as _};
    use podlab::client::Controller;
    use podlab::controllers::disruption_budget::DisruptionController;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(DisruptionController: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__disruption_budget__owners {
    use podlab::controllers::disruption_budget::owners::{Owners as _};
    use podlab::apiserver::Outcome;
    use podlab::client::Caches;
    use podlab::controllers::disruption_budget::owners::Owners;
    use podlab::model::Kind;
    use podlab::model::Pod;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: &[Arc<Pod>], a1: &Caches) -> Owners { Owners::of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Owners) -> impl Iterator<Item = (Kind, &'this str)> { Owners::missing_scales(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Owners, a1: Kind, a2: &str, a3: &Outcome) { Owners::on_scale(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Owners) -> Option<String> { Owners::failure(a0) } };
    const _: () = { fn f<'this>(a0: &'this Owners) -> i32 { Owners::scale(a0) } };
    const _: () = { fn f() { implements!(Owners: Send + Sync + Clone + Debug + Default) } };
}

mod controllers__disruption_target {
    use podlab::controllers::disruption_target::{with_disruption_target as _};
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    const _: () = { fn f(a0: &Pod, a1: &str, a2: &str, a3: SimTime) -> Option<Pod> { podlab::controllers::disruption_target::with_disruption_target(a0, a1, a2, a3) } };
}

mod controllers__endpoints {
    use podlab::controllers::endpoints::{EndpointsController as _, subsets as _};
    use podlab::client::Controller;
    use podlab::controllers::endpoints::EndpointsController;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(EndpointsController: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__endpoints__subsets {
    use podlab::controllers::endpoints::subsets::{Addresses as _, CAPACITY as _, count as _, repack as _, truncated as _};
    use k8s_openapi::api::core::v1::EndpointSubset;
    use k8s_openapi::api::core::v1::Service;
    use podlab::controllers::endpoints::subsets::Addresses;
    use podlab::model::Pod;
    use std::fmt::Debug;
    const _: usize = podlab::controllers::endpoints::subsets::CAPACITY;
    const _: () = { fn f<'this>(a0: &'this mut Addresses, a1: &Service, a2: &Pod) { Addresses::add_pod(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Addresses, a1: &Pod) { Addresses::remove_pod(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Addresses) -> (Vec<EndpointSubset>, bool) { Addresses::truncated(a0) } };
    const _: () = { fn f() { implements!(Addresses: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &[EndpointSubset]) -> Vec<EndpointSubset> { podlab::controllers::endpoints::subsets::repack(a0) } };
    const _: () = { fn f(a0: &[EndpointSubset]) -> usize { podlab::controllers::endpoints::subsets::count(a0) } };
    const _: () = { fn f(a0: Vec<EndpointSubset>) -> (Vec<EndpointSubset>, bool) { podlab::controllers::endpoints::subsets::truncated(a0) } };
}

mod controllers__endpointslice {
    use podlab::controllers::endpointslice::{EndpointSliceController as _, endpoint as _, slices as _, tracker as _, trigger as _, wanted as _};
    use podlab::client::Controller;
    use podlab::controllers::endpointslice::EndpointSliceController;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(EndpointSliceController: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__endpointslice__endpoint {
    use podlab::controllers::endpointslice::endpoint::{differs as _, endpoint as _, is_eligible as _, ports as _, publishes_not_ready as _};
    use k8s_openapi::api::core::v1::Node;
    use k8s_openapi::api::core::v1::Service;
    use k8s_openapi::api::discovery::v1::Endpoint;
    use k8s_openapi::api::discovery::v1::EndpointPort;
    use podlab::model::Pod;
    const _: () = { fn f(a0: &Pod) -> bool { podlab::controllers::endpointslice::endpoint::is_eligible(a0) } };
    const _: () = { fn f(a0: &Pod, a1: Option<&Node>, a2: &Service) -> Endpoint { podlab::controllers::endpointslice::endpoint::endpoint(a0, a1, a2) } };
    const _: () = { fn f(a0: &Service) -> bool { podlab::controllers::endpointslice::endpoint::publishes_not_ready(a0) } };
    const _: () = { fn f(a0: &Service, a1: &Pod) -> Vec<EndpointPort> { podlab::controllers::endpointslice::endpoint::ports(a0, a1) } };
    const _: () = { fn f(a0: &Pod, a1: &Pod) -> bool { podlab::controllers::endpointslice::endpoint::differs(a0, a1) } };
}

mod controllers__endpointslice__slices {
    use podlab::controllers::endpointslice::slices::{Changes as _, MANAGED_BY as _, MANAGER as _, MAX_ENDPOINTS as _, PortKey as _, SERVICE_NAME as _, changes as _, identity as _, port_key as _};
    use k8s_openapi::api::core::v1::Service;
    use k8s_openapi::api::discovery::v1::Endpoint;
    use k8s_openapi::api::discovery::v1::EndpointPort;
    use k8s_openapi::api::discovery::v1::EndpointSlice;
    use podlab::controllers::endpointslice::slices::Changes;
    use podlab::controllers::endpointslice::slices::PortKey;
    use podlab::controllers::endpointslice::wanted::Wanted;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: usize = podlab::controllers::endpointslice::slices::MAX_ENDPOINTS;
    const _: &str = podlab::controllers::endpointslice::slices::SERVICE_NAME;
    const _: &str = podlab::controllers::endpointslice::slices::MANAGED_BY;
    const _: &str = podlab::controllers::endpointslice::slices::MANAGER;
    const _: () = { fn f(it: *mut PortKey) -> *mut (Vec<(String, String, i32, String)>) { it } };
    const _: () = { fn f(create: Vec<EndpointSlice>, update: Vec<EndpointSlice>, delete: Vec<Arc<EndpointSlice>>) -> Changes { Changes { create, update, delete } } };
    const _: () = { fn f() { implements!(Changes: Send + Sync + Clone + Debug + Default + PartialEq) } };
    const _: () = { fn f(a0: &[EndpointPort]) -> PortKey { podlab::controllers::endpointslice::slices::port_key(a0) } };
    const _: () = { fn f(a0: &Service, a1: &[Arc<EndpointSlice>], a2: &mut Wanted) -> Changes { podlab::controllers::endpointslice::slices::changes(a0, a1, a2) } };
    const _: () = { fn f(a0: &Endpoint) -> &str { podlab::controllers::endpointslice::slices::identity(a0) } };
}

mod controllers__endpointslice__tracker {
    use podlab::controllers::endpointslice::tracker::{Tracker as _};
    use k8s_openapi::api::discovery::v1::EndpointSlice;
    use podlab::controllers::endpointslice::tracker::Tracker;
    use podlab::model::ObjectKey;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this mut Tracker, a1: &ObjectKey, a2: &EndpointSlice) { Tracker::record_write(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Tracker, a1: &ObjectKey, a2: &str) { Tracker::record_deletion(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Tracker, a1: &ObjectKey, a2: &str) -> bool { Tracker::observe_deletion(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Tracker, a1: &ObjectKey, a2: &EndpointSlice) -> bool { Tracker::is_foreign_change(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Tracker, a1: &ObjectKey, a2: &[Arc<EndpointSlice>]) -> bool { Tracker::is_stale(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Tracker, a1: &ObjectKey) { Tracker::forget(a0, a1) } };
    const _: () = { fn f() { implements!(Tracker: Send + Sync + Clone + Debug + Default) } };
}

mod controllers__endpointslice__trigger {
    use podlab::controllers::endpointslice::trigger::{ANNOTATION as _};
    const _: &str = podlab::controllers::endpointslice::trigger::ANNOTATION;
}

mod controllers__endpointslice__wanted {
    use podlab::controllers::endpointslice::wanted::{Wanted as _};
    use k8s_openapi::api::discovery::v1::Endpoint;
    use k8s_openapi::api::discovery::v1::EndpointPort;
    use podlab::controllers::endpointslice::wanted::Wanted;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut Wanted, a1: Vec<EndpointPort>, a2: Endpoint) { Wanted::insert(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Wanted, a1: &str) { Wanted::remove(a0, a1) } };
    const _: () = { fn f() { implements!(Wanted: Send + Sync + Clone + Debug + Default) } };
}

mod controllers__endpointslice_mirroring {
    use podlab::controllers::endpointslice_mirroring::{EndpointSliceMirroringController as _};
    use podlab::client::Controller;
    use podlab::controllers::endpointslice_mirroring::EndpointSliceMirroringController;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(EndpointSliceMirroringController: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__ephemeral_volume {
    use podlab::controllers::ephemeral_volume::{EphemeralVolumeController as _};
    use podlab::client::Controller;
    use podlab::controllers::ephemeral_volume::EphemeralVolumeController;
    use std::fmt::Debug;
    const _: () = { fn f() -> EphemeralVolumeController { EphemeralVolumeController } };
    const _: () = { fn f() { implements!(EphemeralVolumeController: Send + Sync + Clone + Debug + Controller) } };
}

mod controllers__expectations {
    use podlab::controllers::expectations::{Expectations as _};
    use podlab::controllers::expectations::Expectations;
    use podlab::engine::SimTime;
    use podlab::model::ObjectKey;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this mut Expectations, a1: &ObjectKey, a2: usize, a3: impl IntoIterator<Item = Arc<str>>, a4: SimTime) { Expectations::expect(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Expectations, a1: &ObjectKey) { Expectations::creation_observed(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Expectations, a1: &ObjectKey, a2: &str) { Expectations::deletion_observed(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Expectations, a1: &ObjectKey, a2: SimTime) -> bool { Expectations::satisfied(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Expectations, a1: &ObjectKey) { Expectations::forget(a0, a1) } };
    const _: () = { fn f() { implements!(Expectations: Send + Sync + Clone + Debug + Default) } };
}

mod controllers__garbage_collector {
    use podlab::controllers::garbage_collector::{GarbageCollector as _, action as _, graph as _};
    use podlab::client::Controller;
    use podlab::controllers::garbage_collector::GarbageCollector;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(GarbageCollector: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__garbage_collector__action {
    use podlab::controllers::garbage_collector::action::{Action as _, OwnerState as _, choose_action as _};
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
    use podlab::apiserver::Propagation;
    use podlab::controllers::garbage_collector::action::Action;
    use podlab::controllers::garbage_collector::action::OwnerState;
    use std::fmt::Debug;
    const _: () = { fn f(it: OwnerState) { match it { OwnerState::Solid | OwnerState::Dangling | OwnerState::WaitingForDependents => () } } };
    const _: () = { fn f() { implements!(OwnerState: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Action) { match it { Action::Keep | Action::RemoveOwners { .. } | Action::UnblockAndDelete | Action::Delete { .. } => () } } };
    const _: () = { fn f(a0: Vec<String>) -> Action { Action::RemoveOwners(a0) } };
    const _: () = { fn f(a0: Propagation) -> Action { Action::Delete(a0) } };
    const _: () = { fn f() { implements!(Action: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &ObjectMeta, a1: &[OwnerState], a2: bool, a3: bool) -> Action { podlab::controllers::garbage_collector::action::choose_action(a0, a1, a2, a3) } };
}

mod controllers__garbage_collector__graph {
    use podlab::controllers::garbage_collector::graph::{FOREGROUND as _, Graph as _, ORPHAN as _, cached as _, is_deleting_dependents as _, is_orphaning as _};
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::OwnerReference;
    use podlab::client::Caches;
    use podlab::client::Delta;
    use podlab::controllers::garbage_collector::graph::Graph;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: &str = podlab::controllers::garbage_collector::graph::FOREGROUND;
    const _: &str = podlab::controllers::garbage_collector::graph::ORPHAN;
    const _: () = { fn f<'this>(a0: &'this mut Graph, a1: &Delta) { Graph::observe_definition(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Graph, a1: &OwnerReference, a2: &str) -> Option<ObjectKey> { Graph::owner_key(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Graph, a1: &Object) { Graph::add(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Graph, a1: &Object) { Graph::remove(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Graph, a1: &Object, a2: &Object) { Graph::change_owners(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Graph, a1: Arc<str>) { Graph::add_absent(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Graph, a1: &str) -> bool { Graph::is_absent(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Graph, a1: &str) -> Option<&'this ObjectKey> { Graph::find(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Graph, a1: &str) -> impl Iterator<Item = &'this ObjectKey> { Graph::dependents(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Graph, a1: &str) -> impl Iterator<Item = &'this ObjectKey> + use<'this> { Graph::unsorted_dependents(a0, a1) } };
    const _: () = { fn f<'a>(a0: &'a Graph, a1: &'a str, a2: &'a Caches) -> impl Iterator<Item = &'a Object> { Graph::blockers(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Graph, a1: &Object, a2: &Caches) -> bool { Graph::is_settled(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Graph: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f<'a>(a0: &ObjectKey, a1: &'a Caches) -> Option<&'a Object> { podlab::controllers::garbage_collector::graph::cached(a0, a1) } };
    const _: () = { fn f(a0: &ObjectMeta) -> bool { podlab::controllers::garbage_collector::graph::is_deleting_dependents(a0) } };
    const _: () = { fn f(a0: &ObjectMeta) -> bool { podlab::controllers::garbage_collector::graph::is_orphaning(a0) } };
}

mod controllers__horizontal_pod_autoscaler {
    use podlab::controllers::horizontal_pod_autoscaler::{HorizontalPodAutoscalerController as _, conditions as _, metrics as _, normalize as _, ratio as _, replica_calculator as _};
    use podlab::client::Controller;
    use podlab::controllers::horizontal_pod_autoscaler::HorizontalPodAutoscalerController;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(HorizontalPodAutoscalerController: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__horizontal_pod_autoscaler__conditions {
    use podlab::controllers::horizontal_pod_autoscaler::conditions::{set as _};
    use k8s_openapi::api::autoscaling::v2::HorizontalPodAutoscalerStatus;
    use podlab::engine::SimTime;
    const _: () = { fn f(a0: &mut HorizontalPodAutoscalerStatus, a1: (&str, bool), a2: &str, a3: &str, a4: SimTime) { podlab::controllers::horizontal_pod_autoscaler::conditions::set(a0, a1, a2, a3, a4) } };
}

mod controllers__horizontal_pod_autoscaler__metrics {
    use podlab::controllers::horizontal_pod_autoscaler::metrics::{Evaluation as _, Failure as _, MetricProposal as _};
    use k8s_openapi::api::autoscaling::v2::HorizontalPodAutoscalerBehavior;
    use k8s_openapi::api::autoscaling::v2::MetricSpec;
    use k8s_openapi::api::autoscaling::v2::MetricStatus;
    use podlab::controllers::horizontal_pod_autoscaler::metrics::Evaluation;
    use podlab::controllers::horizontal_pod_autoscaler::metrics::Failure;
    use podlab::controllers::horizontal_pod_autoscaler::metrics::MetricProposal;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use podlab::model::metrics::PodMetrics;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(reason: &'static str, why: String, of: String) -> Failure { Failure { reason, why, of } } };
    const _: () = { fn f() { implements!(Failure: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(replicas: i32, name: String, status: MetricStatus) -> MetricProposal { MetricProposal { replicas, name, status } } };
    const _: () = { fn f() { implements!(MetricProposal: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'a>(namespace: &'a str, pods: &'a [Arc<Pod>], podmetrics: &'a Result<Vec<PodMetrics>, String>, current: i32, behavior: Option<&'a HorizontalPodAutoscalerBehavior>, now: SimTime) -> Evaluation<'a> { Evaluation { namespace, pods, podmetrics, current, behavior, now } } };
    const _: () = { fn f<'this, 'own>(a0: &'this Evaluation<'own>, a1: &MetricSpec) -> Result<MetricProposal, Failure> { <Evaluation<'own>>::evaluate(a0, a1) } };
    const _: () = { fn f() { implements!(Evaluation<'static>: Send + Sync + Clone + Copy + Debug) } };
}

mod controllers__horizontal_pod_autoscaler__normalize {
    use podlab::controllers::horizontal_pod_autoscaler::normalize::{Bounds as _, ConditionText as _, Normalized as _, ScaleHistory as _};
    use k8s_openapi::api::autoscaling::v2::HorizontalPodAutoscalerBehavior;
    use podlab::controllers::horizontal_pod_autoscaler::normalize::Bounds;
    use podlab::controllers::horizontal_pod_autoscaler::normalize::ConditionText;
    use podlab::controllers::horizontal_pod_autoscaler::normalize::Normalized;
    use podlab::controllers::horizontal_pod_autoscaler::normalize::ScaleHistory;
    use podlab::engine::SimTime;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut ScaleHistory, a1: i32, a2: SimTime) { ScaleHistory::begin(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut ScaleHistory, a1: i32, a2: Bounds, a3: Option<&HorizontalPodAutoscalerBehavior>, a4: SimTime) -> Normalized { ScaleHistory::normalize(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut ScaleHistory, a1: Option<&HorizontalPodAutoscalerBehavior>, a2: (i32, i32), a3: SimTime) { ScaleHistory::record_scale(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(ScaleHistory: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(min: i32, max: i32, current: i32) -> Bounds { Bounds { min, max, current } } };
    const _: () = { fn f() { implements!(Bounds: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(it: *mut ConditionText) -> *mut ((bool, &'static str, &'static str)) { it } };
    const _: () = { fn f(size: i32, able: ConditionText, limited: ConditionText) -> Normalized { Normalized { size, able, limited } } };
    const _: () = { fn f() { implements!(Normalized: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod controllers__horizontal_pod_autoscaler__ratio {
    use podlab::controllers::horizontal_pod_autoscaler::ratio::{Ratio as _, Tolerances as _};
    use k8s_openapi::api::autoscaling::v2::HorizontalPodAutoscalerBehavior;
    use podlab::controllers::horizontal_pod_autoscaler::ratio::Ratio;
    use podlab::controllers::horizontal_pod_autoscaler::ratio::Tolerances;
    use std::fmt::Debug;
    const _: () = { fn f(a0: i64, a1: i64) -> Ratio { Ratio::of(a0, a1) } };
    const _: () = { fn f(a0: Ratio) -> bool { Ratio::is_above(a0) } };
    const _: () = { fn f(a0: Ratio) -> bool { Ratio::is_below(a0) } };
    const _: () = { fn f(a0: Ratio, a1: usize) -> i32 { Ratio::times(a0, a1) } };
    const _: () = { fn f() { implements!(Ratio: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: Option<&HorizontalPodAutoscalerBehavior>) -> Tolerances { Tolerances::of(a0) } };
    const _: () = { fn f(a0: Tolerances, a1: Ratio) -> bool { Tolerances::include(a0, a1) } };
    const _: () = { fn f() { implements!(Tolerances: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod controllers__horizontal_pod_autoscaler__replica_calculator {
    use podlab::controllers::horizontal_pod_autoscaler::replica_calculator::{Calculation as _, Proposal as _, Sample as _, Samples as _, samples as _};
    use podlab::controllers::horizontal_pod_autoscaler::ratio::Tolerances;
    use podlab::controllers::horizontal_pod_autoscaler::replica_calculator::Calculation;
    use podlab::controllers::horizontal_pod_autoscaler::replica_calculator::Proposal;
    use podlab::controllers::horizontal_pod_autoscaler::replica_calculator::Sample;
    use podlab::controllers::horizontal_pod_autoscaler::replica_calculator::Samples;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use podlab::model::metrics::PodMetrics;
    use podlab::model::metrics::SampleWindow;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(value: i64, measured: SampleWindow) -> Sample { Sample { value, measured } } };
    const _: () = { fn f() { implements!(Sample: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: *mut Samples) -> *mut (BTreeMap<String, Sample>) { it } };
    const _: () = { fn f<'a>(pods: &'a [Arc<Pod>], resource: &'a str, container: &'a str, current: i32, tolerances: Tolerances, now: SimTime) -> Calculation<'a> { Calculation { pods, resource, container, current, tolerances, now } } };
    const _: () = { fn f<'this, 'own>(a0: &'this Calculation<'own>, a1: Samples, a2: i32) -> Result<Proposal, String> { <Calculation<'own>>::by_utilization(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Calculation<'own>, a1: Samples, a2: i64) -> Result<Proposal, String> { <Calculation<'own>>::by_average(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Calculation<'static>: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(replicas: i32, utilization: i32, average: i64) -> Proposal { Proposal { replicas, utilization, average } } };
    const _: () = { fn f() { implements!(Proposal: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &[PodMetrics], a1: &str, a2: &str) -> Samples { podlab::controllers::horizontal_pod_autoscaler::replica_calculator::samples(a0, a1, a2) } };
}

mod controllers__job {
    use podlab::controllers::job::{FINALIZER as _, JobController as _, backoff as _, conditions as _, indexes as _, is_tracked as _, pod_counts as _, pods as _, policies as _, rollout_status as _};
    use k8s_openapi::api::batch::v1::Job;
    use podlab::client::Caches;
    use podlab::client::Controller;
    use podlab::controllers::RolloutStatus;
    use podlab::controllers::job::JobController;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: &Arc<Job>, a1: &Caches, a2: SimTime) -> RolloutStatus { podlab::controllers::job::rollout_status(a0, a1, a2) } };
    const _: &str = podlab::controllers::job::FINALIZER;
    const _: () = { fn f() { implements!(JobController: Send + Sync + Clone + Debug + Default + Controller) } };
    const _: () = { fn f(a0: &Pod) -> bool { podlab::controllers::job::is_tracked(a0) } };
}

mod controllers__job__backoff {
    use podlab::controllers::job::backoff::{finished_at as _, next_try as _, wait as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use std::sync::Arc;
    const _: () = { fn f(a0: &[Arc<Pod>]) -> Option<SimTime> { podlab::controllers::job::backoff::next_try(a0) } };
    const _: () = { fn f(a0: i32) -> SimDuration { podlab::controllers::job::backoff::wait(a0) } };
    const _: () = { fn f(a0: &Pod) -> Option<SimTime> { podlab::controllers::job::backoff::finished_at(a0) } };
}

mod controllers__job__conditions {
    use podlab::controllers::job::conditions::{Ending as _, condition as _, deadline_in as _, ending as _, holding as _, is_finished as _, is_suspended as _};
    use k8s_openapi::api::batch::v1::Job;
    use k8s_openapi::api::batch::v1::JobCondition;
    use podlab::controllers::job::conditions::Ending;
    use podlab::controllers::job::pod_counts::PodCounts;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use std::fmt::Debug;
    const _: () = { fn f(succeeded: bool, reason: String, message: String) -> Ending { Ending { succeeded, reason, message } } };
    const _: () = { fn f<'this>(a0: &'this Ending) -> &'static str { Ending::verdict_type(a0) } };
    const _: () = { fn f<'this>(a0: &'this Ending) -> &'static str { Ending::final_type(a0) } };
    const _: () = { fn f<'this>(a0: &'this Ending, a1: &str, a2: SimTime) -> JobCondition { Ending::condition(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Ending: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str, a1: &str, a2: &str, a3: &str, a4: SimTime) -> JobCondition { podlab::controllers::job::conditions::condition(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'j>(a0: &'j Job, a1: &str) -> Option<&'j JobCondition> { podlab::controllers::job::conditions::holding(a0, a1) } };
    const _: () = { fn f(a0: &Job) -> bool { podlab::controllers::job::conditions::is_finished(a0) } };
    const _: () = { fn f(a0: &Job) -> bool { podlab::controllers::job::conditions::is_suspended(a0) } };
    const _: () = { fn f(a0: &Job, a1: &PodCounts) -> Option<Ending> { podlab::controllers::job::conditions::ending(a0, a1) } };
    const _: () = { fn f(a0: &Job, a1: SimTime) -> Option<SimDuration> { podlab::controllers::job::conditions::deadline_in(a0, a1) } };
}

mod controllers__job__indexes {
    use podlab::controllers::job::indexes::{INDEX as _, Indexes as _, is_indexed as _, of_pod as _};
    use k8s_openapi::api::batch::v1::Job;
    use podlab::controllers::job::indexes::Indexes;
    use podlab::model::Pod;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::sync::Arc;
    const _: &str = podlab::controllers::job::indexes::INDEX;
    const _: () = { fn f(a0: &str) -> Indexes { Indexes::parse(a0) } };
    const _: () = { fn f(a0: Indexes, a1: i32) -> Indexes { Indexes::below(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Indexes, a1: i32) { Indexes::insert(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Indexes) -> i32 { Indexes::len(a0) } };
    const _: () = { fn f<'this>(a0: &'this Indexes) -> bool { Indexes::is_empty(a0) } };
    const _: () = { fn f<'this>(a0: &'this Indexes, a1: &Indexes) -> i32 { Indexes::intersection_len(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Indexes, a1: i32) -> bool { Indexes::contains(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Indexes, a1: i32, a2: &[Arc<Pod>], a3: usize) -> Vec<i32> { Indexes::missing(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Indexes: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Display) } };
    const _: () = { fn f(a0: &Job) -> bool { podlab::controllers::job::indexes::is_indexed(a0) } };
    const _: () = { fn f(a0: &Pod) -> Option<i32> { podlab::controllers::job::indexes::of_pod(a0) } };
}

mod controllers__job__pod_counts {
    use podlab::controllers::job::pod_counts::{PodCounts as _, replaces_only_failed as _};
    use k8s_openapi::api::batch::v1::Job;
    use k8s_openapi::api::batch::v1::UncountedTerminatedPods;
    use podlab::controllers::job::indexes::Indexes;
    use podlab::controllers::job::pod_counts::PodCounts;
    use podlab::controllers::job::policies::IndexFailures;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use std::collections::BTreeSet;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(now: SimTime, active: Vec<Arc<Pod>>, ready: i32, terminating: i32, tracked: Vec<Arc<Pod>>, finished: Vec<Arc<Pod>>, uncounted_succeeded: BTreeSet<String>, uncounted_failed: BTreeSet<String>, counted_succeeded: i32, counted_failed: i32, completed: Indexes, index_failures: IndexFailures, job_failure: Option<String>, has_changed: bool) -> PodCounts { PodCounts { now, active, ready, terminating, tracked, finished, uncounted_succeeded, uncounted_failed, counted_succeeded, counted_failed, completed, index_failures, job_failure, has_changed } } };
    const _: () = { fn f(a0: &Job, a1: &[Arc<Pod>], a2: SimTime) -> PodCounts { PodCounts::of(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this PodCounts, a1: &Job) -> i32 { PodCounts::succeeded(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this PodCounts) -> i32 { PodCounts::failed(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodCounts) -> UncountedTerminatedPods { PodCounts::uncounted(a0) } };
    const _: () = { fn f() { implements!(PodCounts: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &Job) -> bool { podlab::controllers::job::pod_counts::replaces_only_failed(a0) } };
}

mod controllers__job__pods {
    use podlab::controllers::job::pods::{};
}

mod controllers__job__policies {
    use podlab::controllers::job::policies::{FAILURES as _, FailureAction as _, IGNORED as _, IndexFailures as _, limit_per_index as _, match_pod_failure_policy as _, success as _};
    use k8s_openapi::api::batch::v1::Job;
    use podlab::controllers::job::indexes::Indexes;
    use podlab::controllers::job::policies::FailureAction;
    use podlab::controllers::job::policies::IndexFailures;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use std::fmt::Debug;
    const _: &str = podlab::controllers::job::policies::FAILURES;
    const _: &str = podlab::controllers::job::policies::IGNORED;
    const _: () = { fn f(it: FailureAction) { match it { FailureAction::Count | FailureAction::Ignore | FailureAction::FailIndex | FailureAction::FailJob { .. } => () } } };
    const _: () = { fn f(a0: String) -> FailureAction { FailureAction::FailJob(a0) } };
    const _: () = { fn f() { implements!(FailureAction: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Job, a1: &Pod) -> FailureAction { podlab::controllers::job::policies::match_pod_failure_policy(a0, a1) } };
    const _: () = { fn f(a0: &Job) -> Option<i32> { podlab::controllers::job::policies::limit_per_index(a0) } };
    const _: () = { fn f(a0: &Job, a1: &Indexes) -> Option<String> { podlab::controllers::job::policies::success(a0, a1) } };
    const _: () = { fn f(it: &mut IndexFailures, value: Indexes) { it.failed = value } };
    const _: () = { fn f(a0: &str) -> IndexFailures { IndexFailures::from_status(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut IndexFailures, a1: &Job, a2: i32, a3: &Pod) { IndexFailures::add(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this IndexFailures, a1: i32) -> Option<SimTime> { IndexFailures::next_try(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this IndexFailures, a1: i32) -> Vec<(&'static str, String)> { IndexFailures::annotations(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this IndexFailures, a1: &[i32], a2: SimTime) -> Option<SimDuration> { IndexFailures::shortest_wait(a0, a1, a2) } };
    const _: () = { fn f() { implements!(IndexFailures: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
}

mod controllers__manager {
    use podlab::controllers::manager::{ControllerManager as _};
}

mod controllers__namespace {
    use podlab::controllers::namespace::{NamespaceController as _, conditions as _};
    use podlab::client::Controller;
    use podlab::controllers::namespace::NamespaceController;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(NamespaceController: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__namespace__conditions {
    use podlab::controllers::namespace::conditions::{RemainingContent as _, with_conditions as _};
    use k8s_openapi::api::core::v1::Namespace;
    use podlab::controllers::namespace::conditions::RemainingContent;
    use podlab::engine::SimTime;
    use podlab::model::Kind;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    const _: () = { fn f(objects: BTreeMap<Kind, usize>, finalizers: BTreeMap<String, usize>, unserved: Vec<String>, errors: Vec<String>, estimate: u64) -> RemainingContent { RemainingContent { objects, finalizers, unserved, errors, estimate } } };
    const _: () = { fn f<'this>(a0: &'this RemainingContent) -> bool { RemainingContent::is_empty(a0) } };
    const _: () = { fn f() { implements!(RemainingContent: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Namespace, a1: &RemainingContent, a2: SimTime) -> Option<Namespace> { podlab::controllers::namespace::conditions::with_conditions(a0, a1, a2) } };
}

mod controllers__node_ipam {
    use podlab::controllers::node_ipam::{CidrSet as _, NodeIpamController as _};
    use podlab::client::Controller;
    use podlab::controllers::Options;
    use podlab::controllers::node_ipam::CidrSet;
    use podlab::controllers::node_ipam::NodeIpamController;
    use std::fmt::Debug;
    use std::net::Ipv4Addr;
    const _: () = { fn f(a0: &Options) -> NodeIpamController { NodeIpamController::new(a0) } };
    const _: () = { fn f() { implements!(NodeIpamController: Send + Sync + Clone + Debug + Controller) } };
    const _: () = { fn f(a0: (Ipv4Addr, u8), a1: u8) -> CidrSet { CidrSet::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut CidrSet) -> Option<u32> { CidrSet::allocate_next(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut CidrSet, a1: &str) { CidrSet::occupy(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut CidrSet, a1: &str) { CidrSet::release(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this CidrSet, a1: u32) -> String { CidrSet::cidr(a0, a1) } };
    const _: () = { fn f() { implements!(CidrSet: Send + Sync + Clone + Debug) } };
}

mod controllers__node_lifecycle {
    use podlab::controllers::node_lifecycle::{NodeLifecycleController as _, health as _, taints as _, zones as _};
    use podlab::client::Controller;
    use podlab::controllers::node_lifecycle::NodeLifecycleController;
    use podlab::controllers::node_lifecycle::zones::Zone;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this NodeLifecycleController) -> impl Iterator<Item = (&'this str, &'this Zone)> { NodeLifecycleController::zones(a0) } };
    const _: () = { fn f() { implements!(NodeLifecycleController: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__node_lifecycle__health {
    use podlab::controllers::node_lifecycle::health::{Health as _, MONITOR_GRACE as _, Readiness as _, STARTUP_GRACE as _, readiness as _, renew_time as _, with_unknown_conditions as _};
    use k8s_openapi::api::coordination::v1::Lease;
    use k8s_openapi::api::core::v1::Node;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::MicroTime;
    use podlab::controllers::node_lifecycle::health::Health;
    use podlab::controllers::node_lifecycle::health::Readiness;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use std::fmt::Debug;
    const _: SimDuration = podlab::controllers::node_lifecycle::health::MONITOR_GRACE;
    const _: SimDuration = podlab::controllers::node_lifecycle::health::STARTUP_GRACE;
    const _: () = { fn f(it: &mut Health, value: SimTime) { it.probed_at = value } };
    const _: () = { fn f(a0: Option<&Health>, a1: &Node, a2: Option<&Lease>, a3: SimTime) -> Health { Health::observed(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Health, a1: Option<&MicroTime>, a2: SimTime) { Health::observe_lease(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Health, a1: SimTime) -> bool { Health::is_overdue(a0, a1) } };
    const _: () = { fn f() { implements!(Health: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(it: Readiness) { match it { Readiness::True | Readiness::False | Readiness::Unknown => () } } };
    const _: () = { fn f() { implements!(Readiness: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(a0: &Node) -> Readiness { podlab::controllers::node_lifecycle::health::readiness(a0) } };
    const _: () = { fn f(a0: &Lease) -> Option<&MicroTime> { podlab::controllers::node_lifecycle::health::renew_time(a0) } };
    const _: () = { fn f(a0: &Node, a1: SimTime) -> Option<Node> { podlab::controllers::node_lifecycle::health::with_unknown_conditions(a0, a1) } };
}

mod controllers__node_lifecycle__taints {
    use podlab::controllers::node_lifecycle::taints::{NOT_READY as _, NoExecuteTaint as _, UNREACHABLE as _, has_no_execute as _, no_execute_key as _, other_key as _, wanted as _};
    use k8s_openapi::api::core::v1::Node;
    use k8s_openapi::api::core::v1::Taint;
    use podlab::controllers::node_lifecycle::health::Readiness;
    use podlab::controllers::node_lifecycle::taints::NoExecuteTaint;
    use podlab::engine::SimTime;
    use std::fmt::Debug;
    const _: &str = podlab::controllers::node_lifecycle::taints::NOT_READY;
    const _: &str = podlab::controllers::node_lifecycle::taints::UNREACHABLE;
    const _: () = { fn f(it: NoExecuteTaint) { match it { NoExecuteTaint::Unchanged | NoExecuteTaint::Set { .. } | NoExecuteTaint::Removed => () } } };
    const _: () = { fn f(a0: &'static str) -> NoExecuteTaint { NoExecuteTaint::Set(a0) } };
    const _: () = { fn f() { implements!(NoExecuteTaint: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(a0: Readiness) -> Option<&'static str> { podlab::controllers::node_lifecycle::taints::no_execute_key(a0) } };
    const _: () = { fn f(a0: &str) -> &'static str { podlab::controllers::node_lifecycle::taints::other_key(a0) } };
    const _: () = { fn f(a0: &Node, a1: &str) -> bool { podlab::controllers::node_lifecycle::taints::has_no_execute(a0, a1) } };
    const _: () = { fn f(a0: &Node, a1: NoExecuteTaint, a2: SimTime) -> Option<Vec<Taint>> { podlab::controllers::node_lifecycle::taints::wanted(a0, a1, a2) } };
}

mod controllers__node_lifecycle__zones {
    use podlab::controllers::node_lifecycle::zones::{Disruption as _, Turn as _, Zone as _, ZoneState as _, count_node as _, handle_disruption as _, zone_of as _};
    use k8s_openapi::api::core::v1::Node;
    use podlab::controllers::node_lifecycle::zones::Disruption;
    use podlab::controllers::node_lifecycle::zones::Turn;
    use podlab::controllers::node_lifecycle::zones::Zone;
    use podlab::controllers::node_lifecycle::zones::ZoneState;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: ZoneState) { match it { ZoneState::Initial | ZoneState::Normal | ZoneState::PartialDisruption | ZoneState::FullDisruption => () } } };
    const _: () = { fn f(a0: usize, a1: usize) -> ZoneState { ZoneState::of(a0, a1) } };
    const _: () = { fn f() { implements!(ZoneState: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut Zone, value: ZoneState) { it.state = value } };
    const _: () = { fn f<'this>(a0: &'this mut Zone, a1: &str) { Zone::wait(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Zone, a1: &str) { Zone::leave(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Zone) -> impl Iterator<Item = &'this Arc<str>> { Zone::waiting(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Zone, a1: &str, a2: SimTime) -> Option<Turn> { Zone::turn(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Zone: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: Turn) { match it { Turn::Now | Turn::After { .. } | Turn::Never => () } } };
    const _: () = { fn f(a0: SimDuration) -> Turn { Turn::After(a0) } };
    const _: () = { fn f() { implements!(Turn: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Disruption) { match it { Disruption::None | Disruption::Begins | Disruption::Ends => () } } };
    const _: () = { fn f() { implements!(Disruption: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &mut BTreeMap<String, (usize, usize)>, a1: &str, a2: bool) { podlab::controllers::node_lifecycle::zones::count_node(a0, a1, a2) } };
    const _: () = { fn f(a0: &mut BTreeMap<String, Zone>, a1: &BTreeMap<String, (usize, usize)>, a2: SimTime) -> Disruption { podlab::controllers::node_lifecycle::zones::handle_disruption(a0, a1, a2) } };
    const _: () = { fn f(a0: &Node) -> String { podlab::controllers::node_lifecycle::zones::zone_of(a0) } };
}

mod controllers__options {
    use podlab::controllers::options::{Options as _};
}

mod controllers__pod_control {
    use podlab::controllers::pod_control::{PodControl as _};
    use podlab::apiserver::Outcome;
    use podlab::client::Call;
    use podlab::client::Ctx;
    use podlab::client::Recorder;
    use podlab::client::Verdict;
    use podlab::controllers::expectations::Expectations;
    use podlab::controllers::pod_control::PodControl;
    use podlab::model::Object;
    use podlab::model::Pod;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: Object) -> PodControl { PodControl::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodControl) -> &'this Object { PodControl::owner(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodControl) -> usize { PodControl::created(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodControl) -> usize { PodControl::deleting(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodControl) -> Option<&'this str> { PodControl::failure(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut PodControl, a1: impl IntoIterator<Item = Pod>, a2: u64, a3: &mut Expectations, a4: &Ctx<'_>) -> Vec<Call> { PodControl::create(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut PodControl, a1: &[Arc<Pod>], a2: u64, a3: &mut Expectations, a4: &Ctx<'_>) -> Vec<Call> { PodControl::delete(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut PodControl, a1: &Outcome, a2: &mut Expectations, a3: &mut Recorder, a4: &mut Ctx<'_>) -> Verdict { PodControl::on_created(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut PodControl, a1: &str, a2: &Outcome, a3: &mut Expectations, a4: &mut Recorder, a5: &mut Ctx<'_>) -> Verdict { PodControl::on_deleted(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this>(a0: &'this mut PodControl, a1: &mut Expectations) { PodControl::forget_skipped(a0, a1) } };
    const _: () = { fn f() { implements!(PodControl: Send + Sync + Clone + Debug) } };
}

mod controllers__pod_gc {
    use podlab::controllers::pod_gc::{PodGarbageCollector as _};
    use podlab::client::Controller;
    use podlab::controllers::pod_gc::PodGarbageCollector;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(PodGarbageCollector: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__pod_template {
    use podlab::controllers::pod_template::{PodTemplate as _};
    use k8s_openapi::api::core::v1::PodTemplateSpec;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
    use podlab::controllers::pod_template::PodTemplate;
    use podlab::model::Kind;
    use podlab::model::Pod;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &PodTemplateSpec, a1: Kind, a2: &ObjectMeta) -> PodTemplate { PodTemplate::new(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this PodTemplate) -> Pod { PodTemplate::pod(a0) } };
    const _: () = { fn f() { implements!(PodTemplate: Send + Sync + Clone + Debug) } };
}

mod controllers__rejection {
    use podlab::controllers::rejection::{is_namespace_terminating as _};
    use podlab::apiserver::Status;
    const _: () = { fn f(a0: &Status) -> bool { podlab::controllers::rejection::is_namespace_terminating(a0) } };
}

mod controllers__replicaset {
    use podlab::controllers::replicaset::{ReplicaSetController as _, deletion_order as _, flavor as _, pod_counts as _, ranking as _, status as _};
    use podlab::client::Caches;
    use podlab::client::Controller;
    use podlab::controllers::replicaset::ReplicaSetController;
    use podlab::controllers::replicaset::flavor::Flavor;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use podlab::model::apps::ReplicaSet;
    use podlab::session::DeletionCriterion;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: Flavor) -> ReplicaSetController { ReplicaSetController::of(a0) } };
    const _: () = { fn f() { implements!(ReplicaSetController: Send + Sync + Clone + Debug + Default + Controller) } };
    const _: () = { fn f(a0: &ReplicaSet, a1: &Caches, a2: SimTime) -> Vec<(Arc<Pod>, Option<DeletionCriterion>)> { podlab::controllers::replicaset::deletion_order(a0, a1, a2) } };
}

mod controllers__replicaset__flavor {
    use podlab::controllers::replicaset::flavor::{Flavor as _};
    use k8s_openapi::api::apps::v1::ReplicaSetStatus;
    use podlab::client::Caches;
    use podlab::controllers::replicaset::flavor::Flavor;
    use podlab::model::Kind;
    use podlab::model::Object;
    use podlab::model::apps::ReplicaSet;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: Flavor) { match it { Flavor::ReplicaSet | Flavor::ReplicationController => () } } };
    const _: () = { fn f(a0: Flavor) -> Kind { Flavor::kind(a0) } };
    const _: () = { fn f(a0: Flavor) -> &'static str { Flavor::controller(a0) } };
    const _: () = { fn f(a0: Flavor) -> &'static [Kind] { Flavor::watches(a0) } };
    const _: () = { fn f(a0: Flavor, a1: &Caches, a2: &str, a3: &str) -> Option<Arc<ReplicaSet>> { Flavor::get(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: Flavor, a1: &Caches, a2: &str) -> Vec<Arc<ReplicaSet>> { Flavor::list(a0, a1, a2) } };
    const _: () = { fn f(a0: Flavor, a1: &Arc<ReplicaSet>) -> Object { Flavor::object(a0, a1) } };
    const _: () = { fn f(a0: Flavor, a1: ReplicaSetStatus) -> ReplicaSetStatus { Flavor::supported_status(a0, a1) } };
    const _: () = { fn f(a0: Flavor, a1: &ReplicaSet, a2: ReplicaSetStatus) -> Object { Flavor::with_status(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Flavor: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
}

mod controllers__replicaset__pod_counts {
    use podlab::controllers::replicaset::pod_counts::{PodCounters as _, PodCounts as _};
    use podlab::client::Caches;
    use podlab::client::Delta;
    use podlab::controllers::replicaset::pod_counts::PodCounters;
    use podlab::controllers::replicaset::pod_counts::PodCounts;
    use podlab::controllers::replicaset::status::Counts;
    use podlab::model::Selector;
    use podlab::model::apps::ReplicaSet;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this mut PodCounters, a1: &Delta) { PodCounters::observe(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodCounters, a1: &str) { PodCounters::forget(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut PodCounters, a1: &ReplicaSet, a2: &Caches) -> Option<(PodCounts, Arc<Selector>)> { PodCounters::count(a0, a1, a2) } };
    const _: () = { fn f() { implements!(PodCounters: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(counts: Counts, mismatched: i32) -> PodCounts { PodCounts { counts, mismatched } } };
    const _: () = { fn f() { implements!(PodCounts: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
}

mod controllers__replicaset__ranking {
    use podlab::controllers::replicaset::ranking::{DeletionCriterion as _, Ranking as _, order as _, pods_to_delete as _};
    use podlab::controllers::replicaset::ranking::Ranking;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use podlab::session::DeletionCriterion;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'a>(a0: &'a [Arc<Pod>], a1: &[Arc<Pod>], a2: usize, a3: SimTime) -> Ranking<'a> { <Ranking<'a>>::new(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Ranking<'a>) -> Vec<Arc<Pod>> { <Ranking<'a>>::victims(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Ranking<'a>) -> String { <Ranking<'a>>::describe(a0) } };
    const _: () = { fn f() { implements!(Ranking<'static>: Send + Sync + Debug) } };
    const _: () = { fn f(a0: &[Arc<Pod>], a1: &[Arc<Pod>], a2: usize, a3: SimTime) -> Vec<Arc<Pod>> { podlab::controllers::replicaset::ranking::pods_to_delete(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &[Arc<Pod>], a1: &[Arc<Pod>], a2: SimTime) -> Vec<(Arc<Pod>, Option<DeletionCriterion>)> { podlab::controllers::replicaset::ranking::order(a0, a1, a2) } };
}

mod controllers__replicaset__status {
    use podlab::controllers::replicaset::status::{Counts as _, same as _, status as _, until_available as _};
    use k8s_openapi::api::apps::v1::ReplicaSetStatus;
    use podlab::controllers::replicaset::status::Counts;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use podlab::model::apps::ReplicaSet;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(active: i32, fully_labeled: i32, ready: i32, available: i32, terminating: i32, next_check: Option<SimDuration>) -> Counts { Counts { active, fully_labeled, ready, available, terminating, next_check } } };
    const _: () = { fn f(a0: &ReplicaSet, a1: &[Arc<Pod>], a2: i32, a3: SimTime) -> Counts { Counts::of(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Counts: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Pod, a1: i32, a2: SimTime) -> Option<SimDuration> { podlab::controllers::replicaset::status::until_available(a0, a1, a2) } };
    const _: () = { fn f(a0: &ReplicaSet, a1: &Counts, a2: Option<&str>, a3: SimTime) -> ReplicaSetStatus { podlab::controllers::replicaset::status::status(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: Option<&ReplicaSetStatus>, a1: &ReplicaSetStatus) -> bool { podlab::controllers::replicaset::status::same(a0, a1) } };
}

mod controllers__resource_quota {
    use podlab::controllers::resource_quota::{ResourceQuotaController as _, usage as _};
    use k8s_openapi::api::core::v1::ResourceQuota;
    use podlab::client::Caches;
    use podlab::client::Controller;
    use podlab::client::quota::Usage;
    use podlab::controllers::resource_quota::ResourceQuotaController;
    use podlab::engine::SimTime;
    use std::fmt::Debug;
    const _: () = { fn f() -> ResourceQuotaController { ResourceQuotaController } };
    const _: () = { fn f() { implements!(ResourceQuotaController: Send + Sync + Clone + Copy + Debug + Default + Controller) } };
    const _: () = { fn f(a0: &ResourceQuota, a1: &Caches, a2: SimTime) -> Usage { podlab::controllers::resource_quota::usage(a0, a1, a2) } };
}

mod controllers__rest_mapper {
    use podlab::controllers::rest_mapper::{kind_of as _, preferred_kind as _};
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinition;
    use podlab::client::Caches;
    use podlab::model::Kind;
    const _: () = { fn f(a0: &str, a1: &str, a2: &Caches) -> Option<Kind> { podlab::controllers::rest_mapper::kind_of(a0, a1, a2) } };
    const _: () = { fn f(a0: &CustomResourceDefinition) -> Option<Kind> { podlab::controllers::rest_mapper::preferred_kind(a0) } };
}

mod controllers__rollout_status {
    use podlab::controllers::rollout_status::{BlockingPod as _, RollingUpdateStatus as _, RolloutStatus as _, of as _};
    use podlab::client::Caches;
    use podlab::controllers::RolloutStatus;
    use podlab::engine::SimTime;
    use podlab::model::ObjectKey;
    const _: () = { fn f(a0: &ObjectKey, a1: &Caches, a2: SimTime) -> Option<RolloutStatus> { podlab::controllers::rollout_status::of(a0, a1, a2) } };
}

mod controllers__root_ca {
    use podlab::controllers::root_ca::{RootCaPublisher as _};
    use podlab::client::Controller;
    use podlab::controllers::root_ca::RootCaPublisher;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: Arc<str>) -> RootCaPublisher { RootCaPublisher::new(a0) } };
    const _: () = { fn f() { implements!(RootCaPublisher: Send + Sync + Clone + Debug + Controller) } };
}

mod controllers__service_account {
    use podlab::controllers::service_account::{ServiceAccountController as _, is_active as _};
    use k8s_openapi::api::core::v1::Namespace;
    use podlab::client::Controller;
    use podlab::controllers::service_account::ServiceAccountController;
    use std::fmt::Debug;
    const _: () = { fn f() -> ServiceAccountController { ServiceAccountController } };
    const _: () = { fn f() { implements!(ServiceAccountController: Send + Sync + Clone + Copy + Debug + Default + Controller) } };
    const _: () = { fn f(a0: &Namespace) -> bool { podlab::controllers::service_account::is_active(a0) } };
}

mod controllers__service_account_token {
    use podlab::controllers::service_account_token::{TokensController as _};
    use podlab::client::Controller;
    use podlab::controllers::Options;
    use podlab::controllers::service_account_token::TokensController;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &Options) -> TokensController { TokensController::new(a0) } };
    const _: () = { fn f() { implements!(TokensController: Send + Sync + Clone + Debug + Controller) } };
}

mod controllers__stateful_set {
    use podlab::controllers::stateful_set::{StatefulSetController as _, identity as _, retention as _, rollout_status as _, state as _, status as _};
    use k8s_openapi::api::apps::v1::StatefulSet;
    use podlab::client::Caches;
    use podlab::client::Controller;
    use podlab::controllers::RolloutStatus;
    use podlab::controllers::stateful_set::StatefulSetController;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: &Arc<StatefulSet>, a1: &Caches) -> RolloutStatus { podlab::controllers::stateful_set::rollout_status(a0, a1) } };
    const _: () = { fn f() { implements!(StatefulSetController: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__stateful_set__identity {
    use podlab::controllers::stateful_set::identity::{claims as _, ordinal as _, pod as _, pod_name as _, revision as _};
    use k8s_openapi::api::apps::v1::StatefulSet;
    use k8s_openapi::api::core::v1::PersistentVolumeClaim;
    use k8s_openapi::api::core::v1::PodTemplateSpec;
    use podlab::model::Pod;
    const _: () = { fn f(a0: &StatefulSet, a1: &Pod) -> Option<i32> { podlab::controllers::stateful_set::identity::ordinal(a0, a1) } };
    const _: () = { fn f(a0: &StatefulSet, a1: i32) -> String { podlab::controllers::stateful_set::identity::pod_name(a0, a1) } };
    const _: () = { fn f(a0: &StatefulSet, a1: i32, a2: &PodTemplateSpec, a3: &str) -> Pod { podlab::controllers::stateful_set::identity::pod(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &StatefulSet, a1: i32) -> Vec<PersistentVolumeClaim> { podlab::controllers::stateful_set::identity::claims(a0, a1) } };
    const _: () = { fn f(a0: &Pod) -> &str { podlab::controllers::stateful_set::identity::revision(a0) } };
}

mod controllers__stateful_set__retention {
    use podlab::controllers::stateful_set::retention::{with_owners as _};
    use k8s_openapi::api::apps::v1::StatefulSet;
    use k8s_openapi::api::core::v1::PersistentVolumeClaim;
    use podlab::model::Pod;
    const _: () = { fn f(a0: &PersistentVolumeClaim, a1: &StatefulSet, a2: &Pod, a3: bool) -> Option<PersistentVolumeClaim> { podlab::controllers::stateful_set::retention::with_owners(a0, a1, a2, a3) } };
}

mod controllers__stateful_set__state {
    use podlab::controllers::stateful_set::state::{StatefulSetState as _, Step as _, is_healthy as _};
    use k8s_openapi::api::apps::v1::StatefulSet;
    use podlab::controllers::controller_history::History;
    use podlab::controllers::stateful_set::state::StatefulSetState;
    use podlab::controllers::stateful_set::state::Step;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::model::Pod;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut StatefulSetState, value: BTreeMap<i32, Arc<Pod>>) { it.pods = value } };
    const _: () = { fn f(it: &mut StatefulSetState, value: String) { it.current = value } };
    const _: () = { fn f(it: &mut StatefulSetState, value: String) { it.update = value } };
    const _: () = { fn f(a0: &Arc<StatefulSet>, a1: &History, a2: &str, a3: impl Iterator<Item = Arc<Pod>>, a4: SimTime) -> StatefulSetState { StatefulSetState::new(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this StatefulSetState) -> i32 { StatefulSetState::partition(a0) } };
    const _: () = { fn f<'this>(a0: &'this StatefulSetState) -> bool { StatefulSetState::is_on_delete(a0) } };
    const _: () = { fn f<'this>(a0: &'this StatefulSetState, a1: &Pod) -> Option<SimDuration> { StatefulSetState::until_available(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this StatefulSetState) -> Option<SimDuration> { StatefulSetState::next_check(a0) } };
    const _: () = { fn f<'this>(a0: &'this StatefulSetState, a1: i32) -> bool { StatefulSetState::is_surplus(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this StatefulSetState, a1: &str) -> bool { StatefulSetState::uses(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this StatefulSetState, a1: i32) -> Pod { StatefulSetState::pod(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this StatefulSetState) -> Vec<Step> { StatefulSetState::steps(a0) } };
    const _: () = { fn f() { implements!(StatefulSetState: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Step) { match it { Step::Create { .. } | Step::Delete { .. } => () } } };
    const _: () = { fn f(a0: i32) -> Step { Step::Create(a0) } };
    const _: () = { fn f(a0: Arc<Pod>) -> Step { Step::Delete(a0) } };
    const _: () = { fn f() { implements!(Step: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &Pod) -> bool { podlab::controllers::stateful_set::state::is_healthy(a0) } };
}

mod controllers__stateful_set__status {
    use podlab::controllers::stateful_set::status::{status as _};
    use k8s_openapi::api::apps::v1::StatefulSet;
    use k8s_openapi::api::apps::v1::StatefulSetStatus;
    use podlab::controllers::stateful_set::state::StatefulSetState;
    const _: () = { fn f(a0: &StatefulSet, a1: &StatefulSetState) -> StatefulSetStatus { podlab::controllers::stateful_set::status::status(a0, a1) } };
}

mod controllers__taint_eviction {
    use podlab::controllers::taint_eviction::{TaintEvictionController as _, TolerationTime as _, toleration_time as _};
    use k8s_openapi::api::core::v1::Taint;
    use k8s_openapi::api::core::v1::Toleration;
    use podlab::client::Controller;
    use podlab::controllers::taint_eviction::TaintEvictionController;
    use podlab::controllers::taint_eviction::TolerationTime;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::model::ObjectKey;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this TaintEvictionController) -> impl Iterator<Item = (&'this ObjectKey, SimTime)> { TaintEvictionController::pending(a0) } };
    const _: () = { fn f() { implements!(TaintEvictionController: Send + Sync + Clone + Debug + Default + Controller) } };
    const _: () = { fn f(it: TolerationTime) { match it { TolerationTime::Forever | TolerationTime::For { .. } => () } } };
    const _: () = { fn f(a0: SimDuration) -> TolerationTime { TolerationTime::For(a0) } };
    const _: () = { fn f() { implements!(TolerationTime: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(a0: impl Iterator<Item = &'a Taint>, a1: &[Toleration]) -> TolerationTime { podlab::controllers::taint_eviction::toleration_time(a0, a1) } };
}

mod controllers__ttl {
    use podlab::controllers::ttl::{TtlController as _};
    use podlab::client::Controller;
    use podlab::controllers::ttl::TtlController;
    use std::fmt::Debug;
    const _: () = { fn f(a0: usize) -> (&'static str, String) { TtlController::annotation_for(a0) } };
    const _: () = { fn f() { implements!(TtlController: Send + Sync + Clone + Copy + Debug + Default + Controller) } };
}

mod controllers__ttl_after_finished {
    use podlab::controllers::ttl_after_finished::{TtlAfterFinishedController as _};
    use podlab::client::Controller;
    use podlab::controllers::ttl_after_finished::TtlAfterFinishedController;
    use std::fmt::Debug;
    const _: () = { fn f() -> TtlAfterFinishedController { TtlAfterFinishedController } };
    const _: () = { fn f() { implements!(TtlAfterFinishedController: Send + Sync + Clone + Copy + Debug + Default + Controller) } };
}

mod controllers__validating_admission_policy_status {
    use podlab::controllers::validating_admission_policy_status::{ValidatingAdmissionPolicyStatus as _};
    use podlab::client::Controller;
    use podlab::controllers::validating_admission_policy_status::ValidatingAdmissionPolicyStatus;
    use std::fmt::Debug;
    const _: () = { fn f() -> ValidatingAdmissionPolicyStatus { ValidatingAdmissionPolicyStatus } };
    const _: () = { fn f() { implements!(ValidatingAdmissionPolicyStatus: Send + Sync + Clone + Copy + Debug + Default + Controller) } };
}

mod controllers__volume_binder {
    use podlab::controllers::volume_binder::{VolumeBinder as _, decision as _, matching as _, step as _};
    use podlab::client::Controller;
    use podlab::controllers::volume_binder::VolumeBinder;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(VolumeBinder: Send + Sync + Clone + Debug + Default + Controller) } };
}

mod controllers__volume_binder__decision {
    use podlab::controllers::volume_binder::decision::{Decision as _, SELECTED_NODE as _, claim_to_finish as _, for_claim as _, for_volume as _};
    use k8s_openapi::api::core::v1::PersistentVolume;
    use k8s_openapi::api::core::v1::PersistentVolumeClaim;
    use podlab::client::Caches;
    use podlab::client::EventType;
    use podlab::controllers::volume_binder::decision::Decision;
    use podlab::controllers::volume_binder::step::Pair;
    use podlab::controllers::volume_binder::step::Step;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: &str = podlab::controllers::volume_binder::decision::SELECTED_NODE;
    const _: () = { fn f(pair: Pair, steps: Vec<Step>, events: Vec<(Object, EventType, &'static str, String)>, fails: bool, check_claim: bool) -> Decision { Decision { pair, steps, events, fails, check_claim } } };
    const _: () = { fn f() { implements!(Decision: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &Arc<PersistentVolumeClaim>, a1: &Caches) -> Decision { podlab::controllers::volume_binder::decision::for_claim(a0, a1) } };
    const _: () = { fn f(a0: &Arc<PersistentVolume>, a1: &Caches) -> Decision { podlab::controllers::volume_binder::decision::for_volume(a0, a1) } };
    const _: () = { fn f(a0: &PersistentVolume, a1: &Caches) -> Option<ObjectKey> { podlab::controllers::volume_binder::decision::claim_to_finish(a0, a1) } };
}

mod controllers__volume_binder__matching {
    use podlab::controllers::volume_binder::matching::{capacity as _, claim_class as _, default_class as _, find as _, is_bound_to as _, mismatch as _, requested as _, volume_class as _, volume_phase as _};
    use k8s_openapi::api::core::v1::PersistentVolume;
    use k8s_openapi::api::core::v1::PersistentVolumeClaim;
    use k8s_openapi::api::storage::v1::StorageClass;
    use podlab::model::Quantity;
    use std::sync::Arc;
    const _: () = { fn f(a0: &PersistentVolumeClaim) -> &str { podlab::controllers::volume_binder::matching::claim_class(a0) } };
    const _: () = { fn f(a0: &PersistentVolume) -> &str { podlab::controllers::volume_binder::matching::volume_class(a0) } };
    const _: () = { fn f(a0: &PersistentVolumeClaim) -> Quantity { podlab::controllers::volume_binder::matching::requested(a0) } };
    const _: () = { fn f(a0: &PersistentVolume) -> Quantity { podlab::controllers::volume_binder::matching::capacity(a0) } };
    const _: () = { fn f(a0: &PersistentVolume) -> &str { podlab::controllers::volume_binder::matching::volume_phase(a0) } };
    const _: () = { fn f(a0: &PersistentVolume, a1: &PersistentVolumeClaim) -> bool { podlab::controllers::volume_binder::matching::is_bound_to(a0, a1) } };
    const _: () = { fn f<'a>(a0: &PersistentVolumeClaim, a1: impl Iterator<Item = &'a Arc<PersistentVolume>>, a2: bool) -> Option<&'a Arc<PersistentVolume>> { podlab::controllers::volume_binder::matching::find(a0, a1, a2) } };
    const _: () = { fn f(a0: &PersistentVolume, a1: &PersistentVolumeClaim) -> Option<String> { podlab::controllers::volume_binder::matching::mismatch(a0, a1) } };
    const _: () = { fn f<'a>(a0: impl Iterator<Item = &'a Arc<StorageClass>>) -> Option<&'a Arc<StorageClass>> { podlab::controllers::volume_binder::matching::default_class(a0) } };
}

mod controllers__volume_binder__step {
    use podlab::controllers::volume_binder::step::{BIND_COMPLETED as _, BOUND_BY_CONTROLLER as _, EventText as _, Pair as _, Step as _};
    use k8s_openapi::api::core::v1::PersistentVolume;
    use k8s_openapi::api::core::v1::PersistentVolumeClaim;
    use podlab::apiserver::Request;
    use podlab::client::Ctx;
    use podlab::client::EventType;
    use podlab::controllers::volume_binder::step::EventText;
    use podlab::controllers::volume_binder::step::Pair;
    use podlab::controllers::volume_binder::step::Step;
    use podlab::model::Object;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: &str = podlab::controllers::volume_binder::step::BOUND_BY_CONTROLLER;
    const _: &str = podlab::controllers::volume_binder::step::BIND_COMPLETED;
    const _: () = { fn f(it: *mut EventText) -> *mut ((EventType, &'static str, String)) { it } };
    const _: () = { fn f(it: Step) { match it { Step::BindVolume | Step::UnbindVolume | Step::VolumePhase { .. } | Step::BindClaim | Step::ClaimPhase { .. } | Step::Provisioner { .. } | Step::Class { .. } | Step::DeleteVolume => () } } };
    const _: () = { fn f(a0: &'static str, a1: Option<EventText>) -> Step { Step::VolumePhase(a0, a1) } };
    const _: () = { fn f(a0: &'static str, a1: Option<EventText>) -> Step { Step::ClaimPhase(a0, a1) } };
    const _: () = { fn f(a0: String) -> Step { Step::Provisioner(a0) } };
    const _: () = { fn f(a0: String) -> Step { Step::Class(a0) } };
    const _: () = { fn f() { implements!(Step: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(volume: Option<Arc<PersistentVolume>>, claim: Option<Arc<PersistentVolumeClaim>>) -> Pair { Pair { volume, claim } } };
    const _: () = { fn f<'this>(a0: &'this mut Pair, a1: &Object) { Pair::replace(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Pair, a1: &Step, a2: &Ctx<'_>) -> Option<Request> { Pair::request(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Pair: Send + Sync + Clone + Debug + Default) } };
}

mod controllers__volume_expand {
    use podlab::controllers::volume_expand::{ExpandController as _};
    use podlab::client::Controller;
    use podlab::controllers::volume_expand::ExpandController;
    use std::fmt::Debug;
    const _: () = { fn f() -> ExpandController { ExpandController } };
    const _: () = { fn f() { implements!(ExpandController: Send + Sync + Clone + Debug + Controller) } };
}

mod controllers__volume_protection {
    use podlab::controllers::volume_protection::{ClaimProtection as _, VolumeProtection as _};
    use podlab::client::Controller;
    use podlab::controllers::volume_protection::ClaimProtection;
    use podlab::controllers::volume_protection::VolumeProtection;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(ClaimProtection: Send + Sync + Clone + Debug + Default + Controller) } };
    const _: () = { fn f() -> VolumeProtection { VolumeProtection } };
    const _: () = { fn f() { implements!(VolumeProtection: Send + Sync + Clone + Copy + Debug + Default + Controller) } };
}
