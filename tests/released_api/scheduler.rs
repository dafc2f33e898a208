// Written by generate.py.

mod scheduler {
    use podlab::scheduler::{Algorithm as _, AlternativeNode as _, Attempt as _, AttemptOutcome as _, Configuration as _, ConfigurationError as _, Counterfactual as _, Decision as _, Demands as _, FilterRejection as _, PodInfo as _, PreemptionCriterion as _, PreemptionInfo as _, Scheduler as _, Snapshot as _, Verdict as _, budgets as _, cache as _, component as _, configuration as _, counts as _, cycle as _, decision as _, demand as _, explain as _, framework as _, namespaces as _, node_info as _, plugins as _, pod_info as _, preemption as _, queue as _, snapshot as _, volumes as _, workloads as _};
    use k8s_openapi::api::core::v1::Node;
    use podlab::client::Component;
    use podlab::client::Ctx;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::engine::Stream;
    use podlab::model::Pod;
    use podlab::scheduler::Algorithm;
    use podlab::scheduler::AlternativeNode;
    use podlab::scheduler::Attempt;
    use podlab::scheduler::AttemptOutcome;
    use podlab::scheduler::Configuration;
    use podlab::scheduler::ConfigurationError;
    use podlab::scheduler::Counterfactual;
    use podlab::scheduler::Decision;
    use podlab::scheduler::Demands;
    use podlab::scheduler::FilterRejection;
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::PreemptionCriterion;
    use podlab::scheduler::PreemptionInfo;
    use podlab::scheduler::Scheduler;
    use podlab::scheduler::Snapshot;
    use podlab::scheduler::Verdict;
    use podlab::scheduler::budgets::Budgets;
    use podlab::scheduler::configuration::ProfileConfiguration;
    use podlab::scheduler::cycle::Placement;
    use podlab::scheduler::cycle::Unplaced;
    use podlab::scheduler::decision::Decisions;
    use podlab::scheduler::decision::Scores;
    use podlab::scheduler::demand::Demand;
    use podlab::scheduler::framework::Code;
    use podlab::scheduler::framework::CycleState;
    use podlab::scheduler::framework::FitError;
    use podlab::scheduler::framework::PostFilterOutcome;
    use podlab::scheduler::framework::Profile;
    use podlab::scheduler::framework::Profiles;
    use podlab::scheduler::framework::Reason;
    use podlab::scheduler::namespaces::Namespaces;
    use podlab::scheduler::node_info::NodeInfo;
    use podlab::scheduler::node_info::NodeUsage;
    use podlab::scheduler::queue::SchedulingQueue;
    use podlab::scheduler::snapshot::Changes;
    use podlab::scheduler::snapshot::Images;
    use podlab::scheduler::volumes::Volumes;
    use podlab::scheduler::workloads::Workloads;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::collections::BTreeMap;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::sync::Arc;
    const _: () = { fn f(a0: impl Into<Profiles>) -> Scheduler { Scheduler::new(a0) } };
    const _: () = { fn f(a0: &Configuration) -> Result<Scheduler, ConfigurationError> { Scheduler::configured(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scheduler) -> bool { Scheduler::leads(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scheduler) -> bool { Scheduler::has_seen_another_leader(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scheduler, a1: &str, a2: &str) -> Option<&'this Decision> { Scheduler::decision(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Scheduler) -> &'this Decisions { Scheduler::decisions(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scheduler) -> &'this SchedulingQueue { Scheduler::queue(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scheduler) -> &'this Snapshot { Scheduler::snapshot(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scheduler) -> &'this Profiles { Scheduler::profiles(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Scheduler, a1: &mut Ctx<'_>) { Scheduler::schedule_one(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Scheduler, a1: &str, a2: &str) -> Vec<Counterfactual> { Scheduler::counterfactuals(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Scheduler: Send + Sync + Clone + Default + Component) } };
    const _: () = { fn f(api_version: Option<String>, kind: Option<String>, percentage_of_nodes_to_score: usize, pod_initial_backoff_seconds: u64, pod_max_backoff_seconds: u64, profiles: Vec<ProfileConfiguration>) -> Configuration { Configuration { api_version, kind, percentage_of_nodes_to_score, pod_initial_backoff_seconds, pod_max_backoff_seconds, profiles } } };
    const _: () = { fn f<'this>(a0: &'this Configuration) -> Result<Profiles, ConfigurationError> { Configuration::profiles(a0) } };
    const _: () = { fn f() { implements!(Configuration: Send + Sync + Clone + Debug + PartialEq + Serialize + JsonSchema + Default) } };
    const _: () = { fn f() where Configuration: Default { implements!(Configuration: Deserialize<'static>) } };
    const _: () = { fn f(it: ConfigurationError) { match it { ConfigurationError::UnknownPlugin { .. } | ConfigurationError::DuplicateProfile { .. } | ConfigurationError::Args { .. } | ConfigurationError::Percentage { .. } => () } } };
    const _: () = { fn f(a0: String) -> ConfigurationError { ConfigurationError::UnknownPlugin(a0) } };
    const _: () = { fn f(a0: String) -> ConfigurationError { ConfigurationError::DuplicateProfile(a0) } };
    const _: () = { fn f(plugin: String, reason: String) -> ConfigurationError { ConfigurationError::Args { plugin, reason } } };
    const _: () = { fn f(a0: usize) -> ConfigurationError { ConfigurationError::Percentage(a0) } };
    const _: () = { fn f() { implements!(ConfigurationError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(it: &mut Algorithm, value: Profiles) { it.profiles = value } };
    const _: () = { fn f(it: &mut Algorithm, value: usize) { it.remember_from_nodes = value } };
    const _: () = { fn f(a0: impl Into<Profiles>) -> Algorithm { Algorithm::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this Algorithm, a1: &PodInfo) -> Arc<Profile> { Algorithm::profile_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Algorithm, a1: &Snapshot) -> SimDuration { Algorithm::duration(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Algorithm, a1: &Arc<PodInfo>, a2: &Snapshot, a3: &mut Stream) -> Result<Placement, Unplaced> { Algorithm::schedule_pod(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Algorithm, a1: &mut Placement) { Algorithm::reuse_buffers(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Algorithm, a1: &Arc<PodInfo>, a2: &Snapshot, a3: &FitError, a4: &CycleState, a5: usize) -> PostFilterOutcome { Algorithm::post_filter(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f() { implements!(Algorithm: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: &mut Attempt, value: SimTime) { it.at = value } };
    const _: () = { fn f(it: &mut Attempt, value: u32) { it.number = value } };
    const _: () = { fn f(it: &mut Attempt, value: AttemptOutcome) { it.outcome = value } };
    const _: () = { fn f(it: &mut Attempt, value: usize) { it.nodes = value } };
    const _: () = { fn f(it: &mut Attempt, value: usize) { it.feasible = value } };
    const _: () = { fn f(it: &mut Attempt, value: usize) { it.examined = value } };
    const _: () = { fn f(it: &mut Attempt, value: Vec<FilterRejection>) { it.answers = value } };
    const _: () = { fn f(it: &mut Attempt, value: Option<FilterRejection>) { it.pre_filter = value } };
    const _: () = { fn f(it: &mut Attempt, value: Arc<[&'static str]>) { it.plugins = value } };
    const _: () = { fn f(it: &mut Attempt, value: Option<Scores>) { it.scores = value } };
    const _: () = { fn f<'this>(a0: &'this Attempt) -> &'this [Arc<str>] { Attempt::node_names(a0) } };
    const _: () = { fn f<'this>(a0: &'this Attempt, a1: &str, a2: usize) -> Verdict<'this> { Attempt::verdict(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Attempt, a1: usize) -> Option<&'this FilterRejection> { Attempt::rejection(a0, a1) } };
    const _: () = { fn f() { implements!(Attempt: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: AttemptOutcome) { match it { AttemptOutcome::Assigned { .. } | AttemptOutcome::Unschedulable { .. } | AttemptOutcome::Preempting { .. } | AttemptOutcome::Failed { .. } => () } } };
    const _: () = { fn f(node: Arc<str>) -> AttemptOutcome { AttemptOutcome::Assigned { node } } };
    const _: () = { fn f(message: Arc<str>) -> AttemptOutcome { AttemptOutcome::Unschedulable { message } } };
    const _: () = { fn f(message: Arc<str>, room: Arc<PreemptionInfo>) -> AttemptOutcome { AttemptOutcome::Preempting { message, room } } };
    const _: () = { fn f(message: Arc<str>) -> AttemptOutcome { AttemptOutcome::Failed { message } } };
    const _: () = { fn f() { implements!(AttemptOutcome: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this Decision) -> impl DoubleEndedIterator<Item = &'this Attempt> { Decision::attempts(a0) } };
    const _: () = { fn f<'this>(a0: &'this Decision) -> Option<&'this Attempt> { Decision::last(a0) } };
    const _: () = { fn f() { implements!(Decision: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(plugin: Option<&'static str>, code: Code, reasons: Vec<Reason>, count: usize) -> FilterRejection { FilterRejection { plugin, code, reasons, count } } };
    const _: () = { fn f() { implements!(FilterRejection: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(node: Arc<str>, priority: i32, victims: Vec<(String, i32)>, rivals: Vec<AlternativeNode>) -> PreemptionInfo { PreemptionInfo { node, priority, victims, rivals } } };
    const _: () = { fn f() { implements!(PreemptionInfo: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(it: Verdict<'a>) { match it { Verdict::Passed | Verdict::Rejected { .. } | Verdict::NotAsked => () } } };
    const _: () = { fn f<'a>(a0: &'a FilterRejection) -> Verdict<'a> { Verdict::Rejected(a0) } };
    const _: () = { fn f() { implements!(Verdict<'static>: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this mut Demands, a1: Arc<Pod>) -> PodInfo { Demands::info(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Demands, a1: &PodInfo, a2: Arc<Pod>) -> PodInfo { Demands::renewed(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Demands: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: Counterfactual) { match it { Counterfactual::WithoutGates { .. } | Counterfactual::RequestAtMost { .. } | Counterfactual::Tolerating { .. } | Counterfactual::Uncordoned { .. } | Counterfactual::Labelled { .. } | Counterfactual::WithoutSelector { .. } | Counterfactual::MaxSkewAtLeast { .. } | Counterfactual::WithoutPodAffinity { .. } | Counterfactual::WithoutHostPorts { .. } | Counterfactual::AfterDeleting { .. } | Counterfactual::PriorityAbove { .. } | Counterfactual::WithClaimsBound { .. } => () } } };
    const _: () = { fn f(gates: Vec<String>) -> Counterfactual { Counterfactual::WithoutGates { gates } } };
    const _: () = { fn f(node: Arc<str>, amounts: Vec<(String, String)>) -> Counterfactual { Counterfactual::RequestAtMost { node, amounts } } };
    const _: () = { fn f(taints: Vec<String>, nodes: Vec<Arc<str>>) -> Counterfactual { Counterfactual::Tolerating { taints, nodes } } };
    const _: () = { fn f(node: Arc<str>) -> Counterfactual { Counterfactual::Uncordoned { node } } };
    const _: () = { fn f(node: Arc<str>, labels: Vec<String>) -> Counterfactual { Counterfactual::Labelled { node, labels } } };
    const _: () = { fn f(nodes: Vec<Arc<str>>) -> Counterfactual { Counterfactual::WithoutSelector { nodes } } };
    const _: () = { fn f(key: String, skew: i32, nodes: Vec<Arc<str>>) -> Counterfactual { Counterfactual::MaxSkewAtLeast { key, skew, nodes } } };
    const _: () = { fn f(is_anti: bool, key: String, nodes: Vec<Arc<str>>) -> Counterfactual { Counterfactual::WithoutPodAffinity { is_anti, key, nodes } } };
    const _: () = { fn f(ports: Vec<i32>, nodes: Vec<Arc<str>>) -> Counterfactual { Counterfactual::WithoutHostPorts { ports, nodes } } };
    const _: () = { fn f(pod: String, node: Arc<str>) -> Counterfactual { Counterfactual::AfterDeleting { pod, node } } };
    const _: () = { fn f(priority: i32, node: Arc<str>, victims: Vec<String>) -> Counterfactual { Counterfactual::PriorityAbove { priority, node, victims } } };
    const _: () = { fn f(reason: String, nodes: Vec<Arc<str>>) -> Counterfactual { Counterfactual::WithClaimsBound { reason, nodes } } };
    const _: () = { fn f() { implements!(Counterfactual: Send + Sync + Clone + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(pod: Arc<Pod>, uid: Arc<str>, demand: Arc<Demand>) -> PodInfo { PodInfo { pod, uid, demand } } };
    const _: () = { fn f(a0: Arc<Pod>) -> PodInfo { PodInfo::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodInfo) -> i32 { PodInfo::priority(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodInfo) -> &'this str { PodInfo::namespace(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodInfo) -> &'this str { PodInfo::name(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodInfo) -> String { PodInfo::full_name(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodInfo) -> &'this str { PodInfo::nominated_node(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodInfo) -> &'this str { PodInfo::scheduler_name(a0) } };
    const _: () = { fn f() { implements!(PodInfo: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(node: Arc<str>, victims: Vec<(String, i32)>, measure: PreemptionCriterion) -> AlternativeNode { AlternativeNode { node, victims, measure } } };
    const _: () = { fn f() { implements!(AlternativeNode: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: PreemptionCriterion) { match it { PreemptionCriterion::Budgets | PreemptionCriterion::HighestPriority | PreemptionCriterion::SumOfPriorities | PreemptionCriterion::Pods | PreemptionCriterion::RunningTime | PreemptionCriterion::Order => () } } };
    const _: () = { fn f() { implements!(PreemptionCriterion: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut Snapshot, value: Images) { it.images = value } };
    const _: () = { fn f(it: &mut Snapshot, value: Volumes) { it.volumes = value } };
    const _: () = { fn f(it: &mut Snapshot, value: Namespaces) { it.namespaces = value } };
    const _: () = { fn f(it: &mut Snapshot, value: Workloads) { it.workloads = value } };
    const _: () = { fn f(it: &mut Snapshot, value: Budgets) { it.budgets = value } };
    const _: () = { fn f<'this>(a0: &'this Snapshot) -> impl ExactSizeIterator<Item = &'this Arc<NodeInfo>> { Snapshot::nodes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot) -> usize { Snapshot::len(a0) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot) -> bool { Snapshot::is_empty(a0) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot, a1: usize) -> &'this Arc<NodeInfo> { Snapshot::at(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot, a1: usize) -> usize { Snapshot::slot_at(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot, a1: usize) -> Option<usize> { Snapshot::node_index_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot) -> &'this Changes { Snapshot::changes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot) -> u64 { Snapshot::order_epoch(a0) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot) -> u64 { Snapshot::topology_epoch(a0) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot) -> u64 { Snapshot::taint_epoch(a0) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot, a1: &str) -> Option<&'this Arc<NodeInfo>> { Snapshot::node(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot, a1: &str) -> Option<usize> { Snapshot::index_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot) -> &'this Arc<[Arc<str>]> { Snapshot::names(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Snapshot, a1: Arc<Node>) { Snapshot::set_node(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Snapshot, a1: Arc<Node>) { Snapshot::renew_node(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Snapshot, a1: &BTreeMap<String, NodeUsage>) { Snapshot::set_usage(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Snapshot, a1: &str) { Snapshot::remove_node(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Snapshot, a1: &str, a2: Arc<PodInfo>) { Snapshot::add_pod(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Snapshot, a1: &str, a2: &str) -> Option<Arc<PodInfo>> { Snapshot::remove_pod(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Snapshot, a1: &str, a2: &Arc<PodInfo>, a3: Arc<PodInfo>) { Snapshot::replace_pod(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot) -> bool { Snapshot::has_affinity(a0) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot) -> bool { Snapshot::has_anti_affinity(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Snapshot) { Snapshot::refresh(a0) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot, a1: &str) -> &'this [Arc<PodInfo>] { Snapshot::nominated_on(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot) -> bool { Snapshot::has_nominated(a0) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot, a1: &PodInfo) -> bool { Snapshot::is_outranked(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Snapshot, a1: &str, a2: Arc<PodInfo>) { Snapshot::nominate(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Snapshot, a1: &str) -> bool { Snapshot::withdraw(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Snapshot, a1: &str) -> Option<Arc<str>> { Snapshot::nomination_of(a0, a1) } };
    const _: () = { fn f() { implements!(Snapshot: Send + Sync + Clone + Debug + Default) } };
}

mod scheduler__budgets {
    use podlab::scheduler::budgets::{Budgets as _};
    use podlab::model::Object;
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::budgets::Budgets;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut Budgets, value: u64) { it.epoch = value } };
    const _: () = { fn f<'this>(a0: &'this mut Budgets, a1: &Object) { Budgets::set(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Budgets, a1: &str, a2: &str) { Budgets::remove(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Budgets, a1: &[Arc<PodInfo>]) -> (Vec<Arc<PodInfo>>, Vec<Arc<PodInfo>>) { Budgets::split(a0, a1) } };
    const _: () = { fn f() { implements!(Budgets: Send + Sync + Clone + Debug + Default) } };
}

mod scheduler__cache {
    use podlab::scheduler::cache::{Cache as _};
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::Snapshot;
    use podlab::scheduler::cache::Cache;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut Cache, value: Snapshot) { it.snapshot = value } };
    const _: () = { fn f<'this>(a0: &'this mut Cache, a1: Arc<PodInfo>, a2: &Arc<str>) { Cache::assume(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Cache, a1: Arc<PodInfo>) { Cache::confirm(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Cache, a1: &str) { Cache::remove(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Cache, a1: &str) -> bool { Cache::forget(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Cache, a1: &str) -> bool { Cache::is_assumed(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Cache, a1: &str) -> Option<(&'this Arc<PodInfo>, bool)> { Cache::get(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Cache) -> usize { Cache::len(a0) } };
    const _: () = { fn f<'this>(a0: &'this Cache) -> bool { Cache::is_empty(a0) } };
    const _: () = { fn f() { implements!(Cache: Send + Sync + Clone + Debug + Default) } };
}

mod scheduler__component {
    use podlab::scheduler::component::{Scheduler as _};
}

mod scheduler__configuration {
    use podlab::scheduler::configuration::{Configuration as _, ConfigurationError as _, PluginConfig as _, PluginEntry as _, PluginList as _, Plugins as _, ProfileConfiguration as _};
    use podlab::scheduler::configuration::PluginConfig;
    use podlab::scheduler::configuration::PluginEntry;
    use podlab::scheduler::configuration::PluginList;
    use podlab::scheduler::configuration::Plugins;
    use podlab::scheduler::configuration::ProfileConfiguration;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: () = { fn f(scheduler_name: Option<String>, percentage_of_nodes_to_score: Option<usize>, plugins: Plugins, plugin_config: Vec<PluginConfig>) -> ProfileConfiguration { ProfileConfiguration { scheduler_name, percentage_of_nodes_to_score, plugins, plugin_config } } };
    const _: () = { fn f() { implements!(ProfileConfiguration: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where ProfileConfiguration: Default { implements!(ProfileConfiguration: Deserialize<'static>) } };
    const _: () = { fn f(multi_point: PluginList, score: PluginList) -> Plugins { Plugins { multi_point, score } } };
    const _: () = { fn f() { implements!(Plugins: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where Plugins: Default { implements!(Plugins: Deserialize<'static>) } };
    const _: () = { fn f(enabled: Vec<PluginEntry>, disabled: Vec<PluginEntry>) -> PluginList { PluginList { enabled, disabled } } };
    const _: () = { fn f() { implements!(PluginList: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize + JsonSchema) } };
    const _: () = { fn f() where PluginList: Default { implements!(PluginList: Deserialize<'static>) } };
    const _: () = { fn f(name: String, weight: i64) -> PluginEntry { PluginEntry { name, weight } } };
    const _: () = { fn f() { implements!(PluginEntry: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize + JsonSchema) } };
    const _: () = { fn f() where PluginEntry: Default { implements!(PluginEntry: Deserialize<'static>) } };
    const _: () = { fn f(name: String, args: Value) -> PluginConfig { PluginConfig { name, args } } };
    const _: () = { fn f() { implements!(PluginConfig: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where PluginConfig: Default { implements!(PluginConfig: Deserialize<'static>) } };
}

mod scheduler__counts {
    use podlab::scheduler::counts::{BulkContext as _, Counter as _, Domains as _, Entries as _, Mask as _, PluginCache as _, Tallies as _, Tally as _, Topologies as _, Weights as _, bulk as _, domains as _, tally as _};
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::Snapshot;
    use podlab::scheduler::counts::BulkContext;
    use podlab::scheduler::counts::Counter;
    use podlab::scheduler::counts::Domains;
    use podlab::scheduler::counts::Entries;
    use podlab::scheduler::counts::Mask;
    use podlab::scheduler::counts::PluginCache;
    use podlab::scheduler::counts::Tallies;
    use podlab::scheduler::counts::Tally;
    use podlab::scheduler::counts::Topologies;
    use podlab::scheduler::counts::Weights;
    use podlab::scheduler::framework::Rejection;
    use podlab::scheduler::node_info::NodeInfo;
    use std::any::Any;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'a>(pod: &'a PodInfo, snapshot: &'a Snapshot, topologies: &'a mut Topologies, cache: &'a mut PluginCache) -> BulkContext<'a> { BulkContext { pod, snapshot, topologies, cache } } };
    const _: () = { fn f() { implements!(BulkContext<'static>: Send + Sync) } };
    const _: () = { fn f(domains: Arc<Domains>, verdicts: Vec<u8>, answers: Vec<Rejection>) -> Mask { Mask { domains, verdicts, answers } } };
    const _: () = { fn f<'this>(a0: &'this Mask, a1: usize) -> u8 { Mask::at(a0, a1) } };
    const _: () = { fn f() { implements!(Mask: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this, T: Any + Default + Send + Sync>(a0: &'this mut PluginCache) -> &'this mut T { PluginCache::of::<T>(a0) } };
    const _: () = { fn f() { implements!(PluginCache: Send + Sync + Default + Debug) } };
    const _: () = { fn f(by_node: Vec<u32>, len: usize, is_one_each: bool) -> Domains { Domains { by_node, len, is_one_each } } };
    const _: () = { fn f<'this>(a0: &'this Domains, a1: usize) -> Option<usize> { Domains::at(a0, a1) } };
    const _: () = { fn f() { implements!(Domains: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this mut Topologies, a1: &str, a2: &Snapshot) -> Arc<Domains> { Topologies::get(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Topologies: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f<'this, This: Counter>(a0: &'this This, a1: &PodInfo, a2: &mut Entries) -> Weights { <This as Counter>::weights_of(a0, a1, a2) } };
    const _: () = { fn f<'this, This: Counter>(a0: &'this This, a1: &PodInfo) -> bool { <This as Counter>::is_excluded(a0, a1) } };
    const _: () = { fn f<'this, This: Counter>(a0: &'this This, a1: usize, a2: &NodeInfo) -> bool { <This as Counter>::is_eligible(a0, a1, a2) } };
    const _: () = { fn f<'this, This: Counter>(a0: &'this This) -> bool { <This as Counter>::reads_taints(a0) } };
    const _: () = { fn f(_: &dyn Counter) {  } };
    const _: () = { struct Own<T>(T); impl<This: Counter> Counter for Own<This> { fn weights_of(self: &Self, _: &PodInfo, _: &mut Entries) -> Weights { loop {} } } };
    const _: () = { fn f(a0: impl IntoIterator<Item = String>) -> Entries { Entries::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Entries, a1: &str) -> usize { Entries::entry(a0, a1) } };
    const _: () = { fn f() { implements!(Entries: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(a0: Entries) -> Tallies { Tallies::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this Tallies) -> &'this [Tally] { Tallies::all(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Tallies, a1: &Snapshot, a2: &mut Topologies, a3: &dyn Counter) { Tallies::update(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Tallies: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: &mut Tally, value: Arc<Domains>) { it.domains = value } };
    const _: () = { fn f(it: &mut Tally, value: Vec<i32>) { it.counts = value } };
    const _: () = { fn f(it: &mut Tally, value: i64) { it.sum = value } };
    const _: () = { fn f<'this>(a0: &'this Tally, a1: usize) -> bool { Tally::is_eligible(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Tally) -> bool { Tally::is_everywhere(a0) } };
    const _: () = { fn f<'this>(a0: &'this Tally) -> Vec<bool> { Tally::present(a0) } };
    const _: () = { fn f() { implements!(Tally: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: *mut Weights) -> *mut (Vec<(usize, i32)>) { it } };
}

mod scheduler__counts__bulk {
    use podlab::scheduler::counts::bulk::{BulkContext as _, Mask as _, PluginCache as _};
}

mod scheduler__counts__domains {
    use podlab::scheduler::counts::domains::{Domains as _, Topologies as _};
}

mod scheduler__counts__tally {
    use podlab::scheduler::counts::tally::{Counter as _, Entries as _, Tallies as _, Tally as _, Weights as _};
}

mod scheduler__cycle {
    use podlab::scheduler::cycle::{Algorithm as _, Placement as _, PluginScores as _, Unplaced as _};
    use podlab::scheduler::cycle::Placement;
    use podlab::scheduler::cycle::PluginScores;
    use podlab::scheduler::cycle::Unplaced;
    use podlab::scheduler::framework::CycleState;
    use podlab::scheduler::framework::Diagnosis;
    use podlab::scheduler::framework::FitError;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(plugin: &'static str, weight: i64, raw: Vec<i64>, normalized: Vec<i64>) -> PluginScores { PluginScores { plugin, weight, raw, normalized } } };
    const _: () = { fn f() { implements!(PluginScores: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(node: Arc<str>, diagnosis: Diagnosis, feasible: Vec<usize>, scores: Vec<PluginScores>, totals: Vec<i64>) -> Placement { Placement { node, diagnosis, feasible, scores, totals } } };
    const _: () = { fn f() { implements!(Placement: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Unplaced) { match it { Unplaced::NoNodes | Unplaced::Unfit { .. } => () } } };
    const _: () = { fn f(a0: Box<FitError>, a1: CycleState) -> Unplaced { Unplaced::Unfit(a0, a1) } };
    const _: () = { fn f() { implements!(Unplaced: Send + Sync) } };
}

mod scheduler__decision {
    use podlab::scheduler::decision::{Attempt as _, AttemptOutcome as _, Decision as _, Decisions as _, FilterRejection as _, PreemptionInfo as _, Scores as _, Verdict as _};
    use podlab::engine::SimTime;
    use podlab::scheduler::Attempt;
    use podlab::scheduler::AttemptOutcome;
    use podlab::scheduler::Decision;
    use podlab::scheduler::Snapshot;
    use podlab::scheduler::cycle::Placement;
    use podlab::scheduler::cycle::PluginScores;
    use podlab::scheduler::decision::Decisions;
    use podlab::scheduler::decision::Scores;
    use podlab::scheduler::framework::Diagnosis;
    use podlab::scheduler::framework::Profile;
    use podlab::scheduler::framework::Profiles;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(nodes: Vec<Arc<str>>, plugins: Vec<PluginScores>, totals: Vec<i64>) -> Scores { Scores { nodes, plugins, totals } } };
    const _: () = { fn f() { implements!(Scores: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Profiles) -> Decisions { Decisions::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this Decisions, a1: &str, a2: &str) -> Option<&'this Decision> { Decisions::get(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Decisions) -> impl Iterator<Item = (&'this str, &'this str, &'this Decision)> { Decisions::iter(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Decisions, a1: &str, a2: &str, a3: Attempt) { Decisions::record(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Decisions, a1: SimTime, a2: u32, a3: AttemptOutcome, a4: &Profile, a5: &Snapshot, a6: Diagnosis) -> Attempt { Decisions::attempt(a0, a1, a2, a3, a4, a5, a6) } };
    const _: () = { fn f<'this>(a0: &'this Decisions, a1: SimTime, a2: u32, a3: Placement, a4: &Profile, a5: &Snapshot) -> Attempt { Decisions::placed(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f() { implements!(Decisions: Send + Sync + Clone + Debug + Default) } };
}

mod scheduler__demand {
    use podlab::scheduler::demand::{Constraint as _, Demand as _, Demands as _, HostPort as _, PodTerms as _, Term as _, constraint as _, host_port as _, term as _};
    use podlab::model::Pod;
    use podlab::model::Resources;
    use podlab::model::Selector;
    use podlab::model::resources::NonZeroRequests;
    use podlab::scheduler::demand::Constraint;
    use podlab::scheduler::demand::Demand;
    use podlab::scheduler::demand::HostPort;
    use podlab::scheduler::demand::PodTerms;
    use podlab::scheduler::demand::Term;
    use podlab::scheduler::namespaces::Namespaces;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(key: String, max_skew: i64, min_domains: usize, selector: Selector, counts_itself: bool, honors_affinity: bool, honors_taints: bool, is_hard: bool) -> Constraint { Constraint { key, max_skew, min_domains, selector, counts_itself, honors_affinity, honors_taints, is_hard } } };
    const _: () = { fn f(a0: &str, a1: i64, a2: Selector) -> Constraint { Constraint::built_in(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Constraint, a1: &str, a2: &Pod) -> bool { Constraint::counts(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Constraint: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(ip: String, protocol: String, port: i32) -> HostPort { HostPort { ip, protocol, port } } };
    const _: () = { fn f<'this>(a0: &'this HostPort, a1: &HostPort) -> bool { HostPort::conflicts(a0, a1) } };
    const _: () = { fn f() { implements!(HostPort: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(affinity: Vec<Term>, anti_affinity: Vec<Term>, preferred: Vec<(i32, Term)>) -> PodTerms { PodTerms { affinity, anti_affinity, preferred } } };
    const _: () = { fn f<'this>(a0: &'this PodTerms) -> bool { PodTerms::is_empty(a0) } };
    const _: () = { fn f() { implements!(PodTerms: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: &mut Term, value: String) { it.key = value } };
    const _: () = { fn f(it: &mut Term, value: Selector) { it.selector = value } };
    const _: () = { fn f<'this>(a0: &'this Term, a1: &Pod, a2: &Namespaces) -> bool { Term::matches(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Term, a1: &Pod, a2: &Namespaces) -> bool { Term::may_match(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Term: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: &mut Demand, value: u32) { it.number = value } };
    const _: () = { fn f(it: &mut Demand, value: Resources) { it.requests = value } };
    const _: () = { fn f(it: &mut Demand, value: NonZeroRequests) { it.non_zero = value } };
    const _: () = { fn f(it: &mut Demand, value: Vec<HostPort>) { it.host_ports = value } };
    const _: () = { fn f(it: &mut Demand, value: PodTerms) { it.terms = value } };
    const _: () = { fn f(it: &mut Demand, value: Vec<Constraint>) { it.spread = value } };
    const _: () = { fn f(it: &mut Demand, value: bool) { it.has_volumes = value } };
    const _: () = { fn f(a0: &Arc<Pod>) -> Demand { Demand::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this Demand, a1: &Pod) -> bool { Demand::matches(a0, a1) } };
    const _: () = { fn f() { implements!(Demand: Send + Sync + Clone + Debug) } };
}

mod scheduler__demand__constraint {
    use podlab::scheduler::demand::constraint::{Constraint as _};
}

mod scheduler__demand__host_port {
    use podlab::scheduler::demand::host_port::{HostPort as _};
}

mod scheduler__demand__term {
    use podlab::scheduler::demand::term::{PodTerms as _, Term as _};
}

mod scheduler__explain {
    use podlab::scheduler::explain::{Counterfactual as _, explain as _};
    use podlab::scheduler::Counterfactual;
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::Snapshot;
    use podlab::scheduler::framework::Profile;
    use std::sync::Arc;
    const _: () = { fn f(a0: &Profile, a1: &Snapshot, a2: &Arc<PodInfo>) -> Vec<Counterfactual> { podlab::scheduler::explain::explain(a0, a1, a2) } };
}

mod scheduler__framework {
    use podlab::scheduler::framework::{Bulk as _, ClusterEvent as _, Code as _, CycleState as _, Diagnosis as _, Enqueue as _, Filter as _, FitError as _, Hint as _, NodeOutcome as _, Pattern as _, Plugin as _, PluginSet as _, PostFilter as _, PostFilterContext as _, PostFilterFailure as _, PostFilterOutcome as _, PreBind as _, PreEnqueue as _, PreFilter as _, PreFilterOutcome as _, Profile as _, Profiles as _, Reason as _, Rejection as _, Reserve as _, Score as _, VolumeReservation as _, cycle_state as _, diagnosis as _, event as _, plugin as _, profile as _, profiles as _, status as _};
    use podlab::model::Kind;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::Snapshot;
    use podlab::scheduler::counts::BulkContext;
    use podlab::scheduler::counts::Mask;
    use podlab::scheduler::framework::Bulk;
    use podlab::scheduler::framework::ClusterEvent;
    use podlab::scheduler::framework::Code;
    use podlab::scheduler::framework::CycleState;
    use podlab::scheduler::framework::Diagnosis;
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::FitError;
    use podlab::scheduler::framework::Hint;
    use podlab::scheduler::framework::NodeOutcome;
    use podlab::scheduler::framework::Pattern;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PluginSet;
    use podlab::scheduler::framework::PostFilter;
    use podlab::scheduler::framework::PostFilterContext;
    use podlab::scheduler::framework::PostFilterFailure;
    use podlab::scheduler::framework::PostFilterOutcome;
    use podlab::scheduler::framework::PreBind;
    use podlab::scheduler::framework::PreEnqueue;
    use podlab::scheduler::framework::PreFilter;
    use podlab::scheduler::framework::PreFilterOutcome;
    use podlab::scheduler::framework::Profile;
    use podlab::scheduler::framework::Profiles;
    use podlab::scheduler::framework::Reason;
    use podlab::scheduler::framework::Rejection;
    use podlab::scheduler::framework::Reserve;
    use podlab::scheduler::framework::Score;
    use podlab::scheduler::framework::VolumeReservation;
    use podlab::scheduler::framework::profile::PreFilterResult;
    use podlab::scheduler::node_info::NodeInfo;
    use podlab::scheduler::preemption::Candidate;
    use podlab::scheduler::preemption::DryRuns;
    use podlab::scheduler::volumes::Volumes;
    use std::any::Any;
    use std::borrow::Cow;
    use std::cell::RefCell;
    use std::collections::BTreeSet;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut CycleState, value: PluginSet) { it.skip_filter = value } };
    const _: () = { fn f(it: &mut CycleState, value: PluginSet) { it.skip_score = value } };
    const _: () = { fn f(it: &mut CycleState, value: bool) { it.is_partial = value } };
    const _: () = { fn f<'this, T: Any + Send + Sync>(a0: &'this mut CycleState, a1: T) { CycleState::write::<T>(a0, a1) } };
    const _: () = { fn f<'this, T: Any + Send + Sync>(a0: &'this CycleState) -> Option<&'this T> { CycleState::read::<T>(a0) } };
    const _: () = { fn f() { implements!(CycleState: Send + Sync + Clone + Default + Debug) } };
    const _: () = { fn f(patterns: Vec<Pattern>, seen: Vec<NodeOutcome>, feasible: usize, rejected: usize, pre_filter: Option<(usize, Rejection)>, rejected_by: PluginSet, post_filter: String) -> Diagnosis { Diagnosis { patterns, seen, feasible, rejected, pre_filter, rejected_by, post_filter } } };
    const _: () = { fn f(a0: usize) -> Diagnosis { Diagnosis::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Diagnosis, a1: usize) { Diagnosis::accept(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Diagnosis, a1: usize, a2: Option<usize>, a3: Rejection) -> u16 { Diagnosis::reject(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Diagnosis, a1: usize, a2: u16) { Diagnosis::reject_again(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Diagnosis, a1: usize) -> Option<&'this Pattern> { Diagnosis::rejection(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Diagnosis) -> Vec<usize> { Diagnosis::resolvable(a0) } };
    const _: () = { fn f() { implements!(Diagnosis: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(nodes: usize, diagnosis: Diagnosis) -> FitError { FitError { nodes, diagnosis } } };
    const _: () = { fn f<'this>(a0: &'this FitError) -> String { FitError::message(a0) } };
    const _: () = { fn f() { implements!(FitError: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: NodeOutcome) { match it { NodeOutcome::NotExamined | NodeOutcome::Feasible | NodeOutcome::Rejected { .. } => () } } };
    const _: () = { fn f(a0: u16) -> NodeOutcome { NodeOutcome::Rejected(a0) } };
    const _: () = { fn f() { implements!(NodeOutcome: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(plugin: Option<usize>, rejection: Rejection, count: usize) -> Pattern { Pattern { plugin, rejection, count } } };
    const _: () = { fn f() { implements!(Pattern: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: ClusterEvent) { match it { ClusterEvent::NodeAdded { .. } | ClusterEvent::NodeUpdated { .. } | ClusterEvent::NodeDeleted | ClusterEvent::PodAssigned { .. } | ClusterEvent::PodUpdated { .. } | ClusterEvent::PodDeleted { .. } | ClusterEvent::UnscheduledPodUpdated { .. } | ClusterEvent::Storage { .. } => () } } };
    const _: () = { fn f(a0: Arc<NodeInfo>) -> ClusterEvent { ClusterEvent::NodeAdded(a0) } };
    const _: () = { fn f(a0: Arc<NodeInfo>, a1: Arc<NodeInfo>) -> ClusterEvent { ClusterEvent::NodeUpdated(a0, a1) } };
    const _: () = { fn f(a0: Arc<PodInfo>) -> ClusterEvent { ClusterEvent::PodAssigned(a0) } };
    const _: () = { fn f(a0: Arc<PodInfo>, a1: Arc<PodInfo>) -> ClusterEvent { ClusterEvent::PodUpdated(a0, a1) } };
    const _: () = { fn f(a0: Arc<PodInfo>) -> ClusterEvent { ClusterEvent::PodDeleted(a0) } };
    const _: () = { fn f(a0: Arc<PodInfo>, a1: Arc<PodInfo>) -> ClusterEvent { ClusterEvent::UnscheduledPodUpdated(a0, a1) } };
    const _: () = { fn f(a0: Kind, a1: Object) -> ClusterEvent { ClusterEvent::Storage(a0, a1) } };
    const _: () = { fn f() { implements!(ClusterEvent: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Hint) { match it { Hint::Queue | Hint::Skip => () } } };
    const _: () = { fn f() { implements!(Hint: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + From<bool>) } };
    const _: () = { fn f<'this, This: Bulk>(a0: &'this This, a1: &mut BulkContext<'_>) -> Vec<Mask> { <This as Bulk>::masks(a0, a1) } };
    const _: () = { fn f<'this, This: Bulk>(a0: &'this This, a1: &mut BulkContext<'_>, a2: &[usize], a3: i64, a4: &mut [i64]) { <This as Bulk>::score(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(_: &dyn Bulk) {  } };
    const _: () = { struct Own<T>(T); impl<This: Bulk> Bulk for Own<This> {  } };
    const _: () = { fn f<'this, This: Enqueue>(a0: &'this This, a1: &ClusterEvent, a2: &PodInfo) -> Hint { <This as Enqueue>::hint(a0, a1, a2) } };
    const _: () = { fn f(_: &dyn Enqueue) {  } };
    const _: () = { struct Own<T>(T); impl<This: Enqueue> Enqueue for Own<This> { fn hint(self: &Self, _: &ClusterEvent, _: &PodInfo) -> Hint { loop {} } } };
    const _: () = { fn f<'this, This: Filter>(a0: &'this This, a1: &CycleState, a2: &PodInfo, a3: &NodeInfo) -> Result<(), Rejection> { <This as Filter>::filter(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: Filter>(a0: &'this This) -> bool { <This as Filter>::is_local(a0) } };
    const _: () = { fn f(_: &dyn Filter) {  } };
    const _: () = { struct Own<T>(T); impl<This: Filter> Filter for Own<This> { fn filter(self: &Self, _: &CycleState, _: &PodInfo, _: &NodeInfo) -> Result<(), Rejection> { loop {} } } };
    const _: () = { fn f<'this, This: Plugin>(a0: &'this This) -> &'static str { <This as Plugin>::name(a0) } };
    const _: () = { fn f<'this, This: Plugin>(a0: &'this This) -> Option<&'this dyn PreEnqueue> { <This as Plugin>::as_pre_enqueue(a0) } };
    const _: () = { fn f<'this, This: Plugin>(a0: &'this This) -> Option<&'this dyn PreFilter> { <This as Plugin>::as_pre_filter(a0) } };
    const _: () = { fn f<'this, This: Plugin>(a0: &'this This) -> Option<&'this dyn Filter> { <This as Plugin>::as_filter(a0) } };
    const _: () = { fn f<'this, This: Plugin>(a0: &'this This) -> Option<&'this dyn PostFilter> { <This as Plugin>::as_post_filter(a0) } };
    const _: () = { fn f<'this, This: Plugin>(a0: &'this This) -> Option<&'this dyn Score> { <This as Plugin>::as_score(a0) } };
    const _: () = { fn f<'this, This: Plugin>(a0: &'this This) -> Option<&'this dyn Reserve> { <This as Plugin>::as_reserve(a0) } };
    const _: () = { fn f<'this, This: Plugin>(a0: &'this This) -> Option<&'this dyn PreBind> { <This as Plugin>::as_pre_bind(a0) } };
    const _: () = { fn f<'this, This: Plugin>(a0: &'this This) -> Option<&'this dyn Bulk> { <This as Plugin>::as_bulk(a0) } };
    const _: () = { fn f<'this, This: Plugin>(a0: &'this This) -> Option<&'this dyn Enqueue> { <This as Plugin>::as_enqueue(a0) } };
    const _: () = { fn f(_: &dyn Plugin) {  } };
    const _: () = { struct Own<T>(T); impl<This: Plugin> Plugin for Own<This> where Self: Debug + Send + Sync { fn name(self: &Self) -> &'static str { loop {} } } };
    const _: () = { fn f<'this, This: PostFilter>(a0: &'this This, a1: &PostFilterContext<'_>) -> PostFilterOutcome { <This as PostFilter>::post_filter(a0, a1) } };
    const _: () = { fn f(_: &dyn PostFilter) {  } };
    const _: () = { struct Own<T>(T); impl<This: PostFilter> PostFilter for Own<This> { fn post_filter(self: &Self, _: &PostFilterContext<'_>) -> PostFilterOutcome { loop {} } } };
    const _: () = { fn f<'a>(profile: &'a Profile, state: &'a CycleState, pod: &'a Arc<PodInfo>, snapshot: &'a Snapshot, diagnosis: &'a Diagnosis, offset: usize, dry_runs: Option<&'a RefCell<DryRuns>>) -> PostFilterContext<'a> { PostFilterContext { profile, state, pod, snapshot, diagnosis, offset, dry_runs } } };
    const _: () = { fn f<'this, 'own>(a0: &'this PostFilterContext<'own>) -> CycleState { <PostFilterContext<'own>>::complete_state(a0) } };
    const _: () = { fn f(text: String, is_nomination_kept: bool) -> PostFilterFailure { PostFilterFailure { text, is_nomination_kept } } };
    const _: () = { fn f() { implements!(PostFilterFailure: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: PostFilterOutcome) { match it { PostFilterOutcome::Room { .. } | PostFilterOutcome::Unschedulable { .. } | PostFilterOutcome::Error { .. } => () } } };
    const _: () = { fn f(a0: Candidate) -> PostFilterOutcome { PostFilterOutcome::Room(a0) } };
    const _: () = { fn f(a0: PostFilterFailure) -> PostFilterOutcome { PostFilterOutcome::Unschedulable(a0) } };
    const _: () = { fn f(a0: String) -> PostFilterOutcome { PostFilterOutcome::Error(a0) } };
    const _: () = { fn f() { implements!(PostFilterOutcome: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this, This: PreBind>(a0: &'this This, a1: &VolumeReservation, a2: &Volumes) -> bool { <This as PreBind>::is_done(a0, a1, a2) } };
    const _: () = { fn f(_: &dyn PreBind) {  } };
    const _: () = { struct Own<T>(T); impl<This: PreBind> PreBind for Own<This> { fn is_done(self: &Self, _: &VolumeReservation, _: &Volumes) -> bool { loop {} } } };
    const _: () = { fn f<'this, This: PreEnqueue>(a0: &'this This, a1: &PodInfo) -> Result<(), Rejection> { <This as PreEnqueue>::pre_enqueue(a0, a1) } };
    const _: () = { fn f(_: &dyn PreEnqueue) {  } };
    const _: () = { struct Own<T>(T); impl<This: PreEnqueue> PreEnqueue for Own<This> { fn pre_enqueue(self: &Self, _: &PodInfo) -> Result<(), Rejection> { loop {} } } };
    const _: () = { fn f<'this, This: PreFilter>(a0: &'this This, a1: &mut CycleState, a2: &PodInfo, a3: &Snapshot) -> PreFilterOutcome { <This as PreFilter>::pre_filter(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: PreFilter>(a0: &'this This, a1: &mut CycleState, a2: &PodInfo, a3: &PodInfo, a4: &NodeInfo) { <This as PreFilter>::add_pod(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, This: PreFilter>(a0: &'this This, a1: &mut CycleState, a2: &PodInfo, a3: &PodInfo, a4: &NodeInfo) { <This as PreFilter>::remove_pod(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(_: &dyn PreFilter) {  } };
    const _: () = { struct Own<T>(T); impl<This: PreFilter> PreFilter for Own<This> { fn pre_filter(self: &Self, _: &mut CycleState, _: &PodInfo, _: &Snapshot) -> PreFilterOutcome { loop {} } } };
    const _: () = { fn f(it: PreFilterOutcome) { match it { PreFilterOutcome::Skip | PreFilterOutcome::Run | PreFilterOutcome::Nodes { .. } | PreFilterOutcome::Reject { .. } => () } } };
    const _: () = { fn f(a0: BTreeSet<Arc<str>>) -> PreFilterOutcome { PreFilterOutcome::Nodes(a0) } };
    const _: () = { fn f(a0: Rejection) -> PreFilterOutcome { PreFilterOutcome::Reject(a0) } };
    const _: () = { fn f() { implements!(PreFilterOutcome: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this, This: Reserve>(a0: &'this This, a1: &PodInfo, a2: &NodeInfo, a3: &mut Volumes) -> VolumeReservation { <This as Reserve>::reserve(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: Reserve>(a0: &'this This, a1: &VolumeReservation, a2: &mut Volumes) { <This as Reserve>::unreserve(a0, a1, a2) } };
    const _: () = { fn f(_: &dyn Reserve) {  } };
    const _: () = { struct Own<T>(T); impl<This: Reserve> Reserve for Own<This> { fn reserve(self: &Self, _: &PodInfo, _: &NodeInfo, _: &mut Volumes) -> VolumeReservation { loop {} } fn unreserve(self: &Self, _: &VolumeReservation, _: &mut Volumes) { loop {} } } };
    const _: () = { fn f<'this, This: Score>(a0: &'this This, a1: &mut CycleState, a2: &PodInfo, a3: &Snapshot, a4: &[usize]) -> bool { <This as Score>::pre_score(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, This: Score>(a0: &'this This, a1: &CycleState, a2: &PodInfo, a3: &NodeInfo) -> i64 { <This as Score>::score(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: Score>(a0: &'this This) -> bool { <This as Score>::is_local(a0) } };
    const _: () = { fn f<'this, This: Score>(a0: &'this This, a1: &CycleState, a2: &mut [i64]) { <This as Score>::normalize(a0, a1, a2) } };
    const _: () = { fn f<'this, This: Score>(a0: &'this This) -> bool { <This as Score>::is_absolute(a0) } };
    const _: () = { fn f(_: &dyn Score) {  } };
    const _: () = { struct Own<T>(T); impl<This: Score> Score for Own<This> { fn score(self: &Self, _: &CycleState, _: &PodInfo, _: &NodeInfo) -> i64 { loop {} } } };
    const _: () = { fn f(updates: Vec<Object>, assumed: Vec<Arc<str>>, awaited: Vec<ObjectKey>) -> VolumeReservation { VolumeReservation { updates, assumed, awaited } } };
    const _: () = { fn f() { implements!(VolumeReservation: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f<'this>(a0: &'this mut PluginSet, a1: usize) { PluginSet::insert(a0, a1) } };
    const _: () = { fn f(a0: PluginSet, a1: usize) -> bool { PluginSet::contains(a0, a1) } };
    const _: () = { fn f(a0: PluginSet) -> PluginSet { PluginSet::complement(a0) } };
    const _: () = { fn f(a0: PluginSet, a1: PluginSet) -> PluginSet { PluginSet::union(a0, a1) } };
    const _: () = { fn f(a0: PluginSet, a1: PluginSet) -> PluginSet { PluginSet::intersection(a0, a1) } };
    const _: () = { fn f(a0: PluginSet) -> Option<usize> { PluginSet::first(a0) } };
    const _: () = { fn f(a0: PluginSet) -> Option<usize> { PluginSet::last(a0) } };
    const _: () = { fn f(a0: PluginSet) -> bool { PluginSet::is_empty(a0) } };
    const _: () = { fn f() { implements!(PluginSet: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(it: &mut Profile, value: Arc<str>) { it.scheduler_name = value } };
    const _: () = { fn f(it: &mut Profile, value: usize) { it.percentage_of_nodes_to_score = value } };
    const _: () = { fn f(a0: &str, a1: Vec<(Arc<dyn Plugin>, i64)>) -> Profile { Profile::new(a0, a1) } };
    const _: () = { fn f() -> Profile { Profile::default_scheduler() } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: usize) -> &'static str { Profile::name_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: usize) -> &'this dyn Plugin { Profile::plugin(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Profile) -> impl Iterator<Item = (usize, &'this dyn Plugin)> { Profile::plugins(a0) } };
    const _: () = { fn f<'this>(a0: &'this Profile) -> impl Iterator<Item = (usize, &'this dyn Plugin, i64)> { Profile::scorers(a0) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: &PodInfo) -> Result<(), (usize, Rejection)> { Profile::pre_enqueue(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: &mut CycleState, a2: &PodInfo, a3: &Snapshot) -> PreFilterResult { Profile::pre_filter(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: PluginSet, a2: &mut CycleState, a3: &PodInfo, a4: &Snapshot) -> PreFilterResult { Profile::pre_filter_of(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: &CycleState, a2: &PodInfo, a3: &NodeInfo) -> Result<(), (usize, Rejection)> { Profile::filter(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: PluginSet, a2: &CycleState, a3: &PodInfo, a4: &NodeInfo) -> Result<(), (usize, Rejection)> { Profile::filter_except(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: impl Fn(&dyn Plugin) -> bool) -> PluginSet { Profile::plugins_where(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: &CycleState, a2: &PodInfo, a3: &NodeInfo, a4: &Snapshot) -> Result<(), (usize, Rejection)> { Profile::filter_with_nominated(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: PluginSet, a2: &CycleState, a3: &PodInfo, a4: &NodeInfo, a5: &Snapshot) -> Result<(), (usize, Rejection)> { Profile::filter_except_with_nominated(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: &mut CycleState, a2: &PodInfo, a3: &PodInfo, a4: &NodeInfo) { Profile::add_pod(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: &mut CycleState, a2: &PodInfo, a3: &PodInfo, a4: &NodeInfo) { Profile::remove_pod(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: &PostFilterContext<'_>) -> PostFilterOutcome { Profile::post_filter(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Profile, a1: &ClusterEvent, a2: &PodInfo, a3: PluginSet) -> bool { Profile::may_help(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Profile: Send + Sync + Clone + Debug) } };
    const _: () = { fn f() { implements!(Profiles: From<Profile>) } };
    const _: () = { fn f(a0: Profile, a1: Vec<Profile>) -> Profiles { Profiles::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Profiles, a1: &PodInfo) -> Option<&'this Arc<Profile>> { Profiles::of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Profiles, a1: &str) -> Option<&'this Arc<Profile>> { Profiles::named(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Profiles) -> &'this Arc<Profile> { Profiles::first(a0) } };
    const _: () = { fn f<'this>(a0: &'this Profiles) -> impl Iterator<Item = &'this Arc<Profile>> { Profiles::iter(a0) } };
    const _: () = { fn f() { implements!(Profiles: Send + Sync + Clone + Debug + From<Profile>) } };
    const _: () = { fn f(it: Code) { match it { Code::Unschedulable | Code::UnschedulableAndUnresolvable => () } } };
    const _: () = { fn f() { implements!(Code: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(it: *mut Reason) -> *mut (Cow<'static, str>) { it } };
    const _: () = { fn f(code: Code, reasons: Vec<Reason>) -> Rejection { Rejection { code, reasons } } };
    const _: () = { fn f(a0: impl Into<Reason>) -> Rejection { Rejection::unschedulable(a0) } };
    const _: () = { fn f(a0: impl Into<Reason>) -> Rejection { Rejection::unresolvable(a0) } };
    const _: () = { fn f<'this>(a0: &'this Rejection) -> String { Rejection::message(a0) } };
    const _: () = { fn f() { implements!(Rejection: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod scheduler__framework__cycle_state {
    use podlab::scheduler::framework::cycle_state::{CycleState as _};
}

mod scheduler__framework__diagnosis {
    use podlab::scheduler::framework::diagnosis::{Diagnosis as _, FitError as _, NodeOutcome as _, Pattern as _, histogram as _};
    use podlab::scheduler::framework::Reason;
    const _: () = { fn f<'a>(a0: impl Iterator<Item = (&'a [Reason], usize)>) -> String { podlab::scheduler::framework::diagnosis::histogram(a0) } };
}

mod scheduler__framework__event {
    use podlab::scheduler::framework::event::{ClusterEvent as _, Hint as _};
}

mod scheduler__framework__plugin {
    use podlab::scheduler::framework::plugin::{Bulk as _, Enqueue as _, Filter as _, Plugin as _, PostFilter as _, PostFilterContext as _, PostFilterFailure as _, PostFilterOutcome as _, PreBind as _, PreEnqueue as _, PreFilter as _, PreFilterOutcome as _, Reserve as _, Score as _, VolumeReservation as _};
}

mod scheduler__framework__profile {
    use podlab::scheduler::framework::profile::{PluginSet as _, PreFilterResult as _, Profile as _};
    use podlab::scheduler::framework::Rejection;
    use podlab::scheduler::framework::profile::PreFilterResult;
    use std::collections::BTreeSet;
    use std::sync::Arc;
    const _: () = { fn f(it: PreFilterResult) { match it { PreFilterResult::All | PreFilterResult::Only { .. } | PreFilterResult::Rejected { .. } => () } } };
    const _: () = { fn f(a0: BTreeSet<Arc<str>>, a1: Vec<&'static str>) -> PreFilterResult { PreFilterResult::Only(a0, a1) } };
    const _: () = { fn f(a0: usize, a1: Rejection) -> PreFilterResult { PreFilterResult::Rejected(a0, a1) } };
    const _: () = { fn f() { implements!(PreFilterResult: Send + Sync) } };
}

mod scheduler__framework__profiles {
    use podlab::scheduler::framework::profiles::{Profiles as _};
}

mod scheduler__framework__status {
    use podlab::scheduler::framework::status::{Code as _, Reason as _, Rejection as _};
}

mod scheduler__namespaces {
    use podlab::scheduler::namespaces::{Namespaces as _};
    use podlab::model::Object;
    use podlab::model::selector::Labels;
    use podlab::scheduler::namespaces::Namespaces;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Namespaces, value: u64) { it.epoch = value } };
    const _: () = { fn f<'this>(a0: &'this Namespaces, a1: &str) -> &'this Labels { Namespaces::labels(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Namespaces, a1: &Object) { Namespaces::set(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Namespaces, a1: &str) { Namespaces::remove(a0, a1) } };
    const _: () = { fn f() { implements!(Namespaces: Send + Sync + Clone + Debug + Default) } };
}

mod scheduler__node_info {
    use podlab::scheduler::node_info::{NodeInfo as _, NodeUsage as _};
    use k8s_openapi::api::core::v1::Node;
    use k8s_openapi::api::core::v1::Taint;
    use podlab::model::Resources;
    use podlab::model::resources::NonZeroRequests;
    use podlab::model::selector::Labels;
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::node_info::NodeInfo;
    use podlab::scheduler::node_info::NodeUsage;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut NodeInfo, value: Arc<str>) { it.name = value } };
    const _: () = { fn f(it: &mut NodeInfo, value: Option<Arc<Node>>) { it.node = value } };
    const _: () = { fn f(it: &mut NodeInfo, value: Resources) { it.allocatable = value } };
    const _: () = { fn f(it: &mut NodeInfo, value: Resources) { it.requested = value } };
    const _: () = { fn f(it: &mut NodeInfo, value: NonZeroRequests) { it.non_zero = value } };
    const _: () = { fn f(it: &mut NodeInfo, value: Vec<Arc<PodInfo>>) { it.pods = value } };
    const _: () = { fn f(it: &mut NodeInfo, value: bool) { it.is_unschedulable = value } };
    const _: () = { fn f(it: &mut NodeInfo, value: Vec<(Arc<str>, i64)>) { it.images = value } };
    const _: () = { fn f(it: &mut NodeInfo, value: Option<NodeUsage>) { it.used = value } };
    const _: () = { fn f(a0: Arc<str>) -> NodeInfo { NodeInfo::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeInfo, a1: Arc<Node>) { NodeInfo::set_node(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeInfo, a1: Arc<PodInfo>) { NodeInfo::add_pod(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeInfo, a1: &str) -> Option<Arc<PodInfo>> { NodeInfo::remove_pod(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut NodeInfo, a1: &Arc<PodInfo>, a2: Arc<PodInfo>) { NodeInfo::replace_pod(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this NodeInfo) -> &'this [Taint] { NodeInfo::taints(a0) } };
    const _: () = { fn f<'this>(a0: &'this NodeInfo) -> &'this Labels { NodeInfo::labels(a0) } };
    const _: () = { fn f<'this>(a0: &'this NodeInfo, a1: &str) -> i64 { NodeInfo::free(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this NodeInfo) -> String { NodeInfo::zone(a0) } };
    const _: () = { fn f() { implements!(NodeInfo: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(milli_cpu: i64, memory: i64) -> NodeUsage { NodeUsage { milli_cpu, memory } } };
    const _: () = { fn f() { implements!(NodeUsage: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod scheduler__plugins {
    use podlab::scheduler::plugins::{default_preemption as _, default_set as _, dynamic_resources as _, image_locality as _, inter_pod_affinity as _, node_affinity as _, node_declared_features as _, node_name as _, node_ports as _, node_resources_balanced_allocation as _, node_resources_fit as _, node_unschedulable as _, node_volume_limits as _, optional_set as _, pod_topology_spread as _, priority_sort as _, real_use as _, scheduling_gates as _, scoring_strategy as _, taint_toleration as _, volume_binding as _, volume_restrictions as _, volume_zone as _};
    use podlab::scheduler::framework::Plugin;
    use std::sync::Arc;
    const _: () = { fn f() -> Vec<(Arc<dyn Plugin>, i64)> { podlab::scheduler::plugins::default_set() } };
    const _: () = { fn f() -> Vec<(Arc<dyn Plugin>, i64)> { podlab::scheduler::plugins::optional_set() } };
}

mod scheduler__plugins__default_preemption {
    use podlab::scheduler::plugins::default_preemption::{DefaultPreemption as _};
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PostFilter;
    use podlab::scheduler::plugins::default_preemption::DefaultPreemption;
    use std::fmt::Debug;
    const _: () = { fn f(min_candidates_percent: usize, min_candidates: usize) -> DefaultPreemption { DefaultPreemption { min_candidates_percent, min_candidates } } };
    const _: () = { fn f() { implements!(DefaultPreemption: Send + Sync + Clone + Copy + Debug + Default + Plugin + PostFilter) } };
}

mod scheduler__plugins__dynamic_resources {
    use podlab::scheduler::plugins::dynamic_resources::{DynamicResources as _};
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PostFilter;
    use podlab::scheduler::framework::PreEnqueue;
    use podlab::scheduler::framework::PreFilter;
    use podlab::scheduler::plugins::dynamic_resources::DynamicResources;
    use std::fmt::Debug;
    const _: () = { fn f() -> DynamicResources { DynamicResources } };
    const _: () = { fn f() { implements!(DynamicResources: Send + Sync + Clone + Copy + Debug + Plugin + PreEnqueue + PreFilter + PostFilter) } };
}

mod scheduler__plugins__image_locality {
    use podlab::scheduler::plugins::image_locality::{ImageLocality as _};
    use podlab::scheduler::framework::Bulk;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::Score;
    use podlab::scheduler::plugins::image_locality::ImageLocality;
    use std::fmt::Debug;
    const _: () = { fn f() -> ImageLocality { ImageLocality } };
    const _: () = { fn f() { implements!(ImageLocality: Send + Sync + Clone + Copy + Debug + Plugin + Score + Bulk) } };
}

mod scheduler__plugins__inter_pod_affinity {
    use podlab::scheduler::plugins::inter_pod_affinity::{InterPodAffinity as _, REASON_AFFINITY as _, REASON_ANTI_AFFINITY as _, REASON_EXISTING as _};
    use podlab::scheduler::framework::Bulk;
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PreFilter;
    use podlab::scheduler::framework::Score;
    use podlab::scheduler::plugins::inter_pod_affinity::InterPodAffinity;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::inter_pod_affinity::REASON_AFFINITY;
    const _: &str = podlab::scheduler::plugins::inter_pod_affinity::REASON_ANTI_AFFINITY;
    const _: &str = podlab::scheduler::plugins::inter_pod_affinity::REASON_EXISTING;
    const _: () = { fn f(hard_affinity_weight: i32, ignores_preferences_of_existing_pods: bool) -> InterPodAffinity { InterPodAffinity { hard_affinity_weight, ignores_preferences_of_existing_pods } } };
    const _: () = { fn f() { implements!(InterPodAffinity: Send + Sync + Bulk + PreFilter + Filter + Score + Clone + Copy + Debug + Default + Plugin + Enqueue) } };
}

mod scheduler__plugins__node_affinity {
    use podlab::scheduler::plugins::node_affinity::{NodeAffinity as _, REASON as _, REASON_CONFLICT as _, REASON_ENFORCED as _, fits as _};
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PreFilter;
    use podlab::scheduler::framework::Score;
    use podlab::scheduler::node_info::NodeInfo;
    use podlab::scheduler::plugins::node_affinity::NodeAffinity;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::node_affinity::REASON;
    const _: &str = podlab::scheduler::plugins::node_affinity::REASON_ENFORCED;
    const _: &str = podlab::scheduler::plugins::node_affinity::REASON_CONFLICT;
    const _: () = { fn f(added: Option<k8s_openapi::api::core::v1::NodeAffinity>) -> NodeAffinity { NodeAffinity { added } } };
    const _: () = { fn f() { implements!(NodeAffinity: Send + Sync + Clone + Debug + Default + Plugin + PreFilter + Filter + Score + Enqueue) } };
    const _: () = { fn f(a0: &PodInfo, a1: &NodeInfo) -> bool { podlab::scheduler::plugins::node_affinity::fits(a0, a1) } };
}

mod scheduler__plugins__node_declared_features {
    use podlab::scheduler::plugins::node_declared_features::{NodeDeclaredFeatures as _, REASON as _, declared as _};
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PreFilter;
    use podlab::scheduler::node_info::NodeInfo;
    use podlab::scheduler::plugins::node_declared_features::NodeDeclaredFeatures;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::node_declared_features::REASON;
    const _: () = { fn f() -> NodeDeclaredFeatures { NodeDeclaredFeatures } };
    const _: () = { fn f() { implements!(NodeDeclaredFeatures: Send + Sync + Clone + Copy + Debug + Plugin + PreFilter + Filter + Enqueue) } };
    const _: () = { fn f(a0: &NodeInfo) -> &[String] { podlab::scheduler::plugins::node_declared_features::declared(a0) } };
}

mod scheduler__plugins__node_name {
    use podlab::scheduler::plugins::node_name::{NodeName as _, REASON as _};
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::plugins::node_name::NodeName;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::node_name::REASON;
    const _: () = { fn f() -> NodeName { NodeName } };
    const _: () = { fn f() { implements!(NodeName: Send + Sync + Clone + Copy + Debug + Plugin + Filter + Enqueue) } };
}

mod scheduler__plugins__node_ports {
    use podlab::scheduler::plugins::node_ports::{NodePorts as _, REASON as _, share_a_port as _};
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PreFilter;
    use podlab::scheduler::plugins::node_ports::NodePorts;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::node_ports::REASON;
    const _: () = { fn f() -> NodePorts { NodePorts } };
    const _: () = { fn f() { implements!(NodePorts: Send + Sync + Clone + Copy + Debug + Plugin + PreFilter + Filter + Enqueue) } };
    const _: () = { fn f(a0: &PodInfo, a1: &PodInfo) -> bool { podlab::scheduler::plugins::node_ports::share_a_port(a0, a1) } };
}

mod scheduler__plugins__node_resources_balanced_allocation {
    use podlab::scheduler::plugins::node_resources_balanced_allocation::{NodeResourcesBalancedAllocation as _};
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::Score;
    use podlab::scheduler::plugins::node_resources_balanced_allocation::NodeResourcesBalancedAllocation;
    use std::fmt::Debug;
    const _: () = { fn f() -> NodeResourcesBalancedAllocation { NodeResourcesBalancedAllocation } };
    const _: () = { fn f() { implements!(NodeResourcesBalancedAllocation: Send + Sync + Clone + Copy + Debug + Plugin + Score) } };
}

mod scheduler__plugins__node_resources_fit {
    use podlab::scheduler::plugins::node_resources_fit::{NodeResourcesFit as _, Shortage as _, TOO_MANY_PODS as _, shortages as _};
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::Score;
    use podlab::scheduler::node_info::NodeInfo;
    use podlab::scheduler::plugins::node_resources_fit::NodeResourcesFit;
    use podlab::scheduler::plugins::node_resources_fit::Shortage;
    use podlab::scheduler::plugins::scoring_strategy::ScoringStrategy;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::node_resources_fit::TOO_MANY_PODS;
    const _: () = { fn f(strategy: ScoringStrategy, ignored: Vec<String>) -> NodeResourcesFit { NodeResourcesFit { strategy, ignored } } };
    const _: () = { fn f() { implements!(NodeResourcesFit: Send + Sync + Clone + Debug + Default + Plugin + Filter + Score + Enqueue) } };
    const _: () = { fn f<'a>(resource: &'a str, free: i64, is_beyond_node: bool) -> Shortage<'a> { Shortage { resource, free, is_beyond_node } } };
    const _: () = { fn f() { implements!(Shortage<'static>: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(a0: &'a PodInfo, a1: &'a NodeInfo) -> impl Iterator<Item = Shortage<'a>> { podlab::scheduler::plugins::node_resources_fit::shortages(a0, a1) } };
}

mod scheduler__plugins__node_unschedulable {
    use podlab::scheduler::plugins::node_unschedulable::{NodeUnschedulable as _, REASON as _, TAINT_KEY as _};
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::plugins::node_unschedulable::NodeUnschedulable;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::node_unschedulable::REASON;
    const _: &str = podlab::scheduler::plugins::node_unschedulable::TAINT_KEY;
    const _: () = { fn f() -> NodeUnschedulable { NodeUnschedulable } };
    const _: () = { fn f() { implements!(NodeUnschedulable: Send + Sync + Clone + Copy + Debug + Plugin + Filter + Enqueue) } };
}

mod scheduler__plugins__node_volume_limits {
    use podlab::scheduler::plugins::node_volume_limits::{NodeVolumeLimits as _, REASON as _};
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PreFilter;
    use podlab::scheduler::plugins::node_volume_limits::NodeVolumeLimits;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::node_volume_limits::REASON;
    const _: () = { fn f() -> NodeVolumeLimits { NodeVolumeLimits } };
    const _: () = { fn f() { implements!(NodeVolumeLimits: Send + Sync + Clone + Copy + Debug + Plugin + PreFilter + Filter + Enqueue) } };
}

mod scheduler__plugins__pod_topology_spread {
    use podlab::scheduler::plugins::pod_topology_spread::{Defaults as _, PodTopologySpread as _, REASON as _, REASON_LABEL as _};
    use podlab::scheduler::framework::Bulk;
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PreFilter;
    use podlab::scheduler::framework::Score;
    use podlab::scheduler::plugins::pod_topology_spread::Defaults;
    use podlab::scheduler::plugins::pod_topology_spread::PodTopologySpread;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::pod_topology_spread::REASON;
    const _: &str = podlab::scheduler::plugins::pod_topology_spread::REASON_LABEL;
    const _: () = { fn f(it: Defaults) { match it { Defaults::System | Defaults::List { .. } => () } } };
    const _: () = { fn f(a0: Vec<(String, i64, bool)>) -> Defaults { Defaults::List(a0) } };
    const _: () = { fn f() { implements!(Defaults: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(defaults: Defaults) -> PodTopologySpread { PodTopologySpread { defaults } } };
    const _: () = { fn f() { implements!(PodTopologySpread: Send + Sync + Bulk + PreFilter + Filter + Score + Clone + Debug + Default + Plugin + Enqueue) } };
}

mod scheduler__plugins__priority_sort {
    use podlab::scheduler::plugins::priority_sort::{Rank as _, rank as _};
    use podlab::engine::SimTime;
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::plugins::priority_sort::Rank;
    use std::cmp::Reverse;
    const _: () = { fn f(it: *mut Rank) -> *mut ((Reverse<i32>, SimTime)) { it } };
    const _: () = { fn f(a0: &PodInfo, a1: SimTime) -> Rank { podlab::scheduler::plugins::priority_sort::rank(a0, a1) } };
}

mod scheduler__plugins__real_use {
    use podlab::scheduler::plugins::real_use::{CPU_USE as _, MEMORY_USE as _, NAME as _, RealUse as _, annotations as _};
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::Score;
    use podlab::scheduler::node_info::NodeInfo;
    use podlab::scheduler::plugins::real_use::RealUse;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::real_use::NAME;
    const _: &str = podlab::scheduler::plugins::real_use::CPU_USE;
    const _: &str = podlab::scheduler::plugins::real_use::MEMORY_USE;
    const _: () = { fn f() -> RealUse { RealUse } };
    const _: () = { fn f() { implements!(RealUse: Send + Sync + Clone + Copy + Debug + Plugin + Score) } };
    const _: () = { fn f(a0: &NodeInfo) -> [Option<&str>; 2] { podlab::scheduler::plugins::real_use::annotations(a0) } };
}

mod scheduler__plugins__scheduling_gates {
    use podlab::scheduler::plugins::scheduling_gates::{SchedulingGates as _};
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PreEnqueue;
    use podlab::scheduler::plugins::scheduling_gates::SchedulingGates;
    use std::fmt::Debug;
    const _: () = { fn f() -> SchedulingGates { SchedulingGates } };
    const _: () = { fn f() { implements!(SchedulingGates: Send + Sync + Clone + Copy + Debug + Plugin + PreEnqueue + Enqueue) } };
}

mod scheduler__plugins__scoring_strategy {
    use podlab::scheduler::plugins::scoring_strategy::{ScoringStrategy as _, Strategy as _};
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::node_info::NodeInfo;
    use podlab::scheduler::plugins::scoring_strategy::ScoringStrategy;
    use podlab::scheduler::plugins::scoring_strategy::Strategy;
    use std::fmt::Debug;
    const _: () = { fn f(kind: Strategy, resources: Vec<(String, i64)>) -> ScoringStrategy { ScoringStrategy { kind, resources } } };
    const _: () = { fn f<'this>(a0: &'this ScoringStrategy, a1: &PodInfo, a2: &NodeInfo) -> i64 { ScoringStrategy::score(a0, a1, a2) } };
    const _: () = { fn f() { implements!(ScoringStrategy: Send + Sync + Clone + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f(it: Strategy) { match it { Strategy::LeastAllocated | Strategy::MostAllocated | Strategy::RequestedToCapacityRatio { .. } => () } } };
    const _: () = { fn f(a0: Vec<(i64, i64)>) -> Strategy { Strategy::RequestedToCapacityRatio(a0) } };
    const _: () = { fn f() { implements!(Strategy: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod scheduler__plugins__taint_toleration {
    use podlab::scheduler::plugins::taint_toleration::{REASON as _, TaintToleration as _, untolerated as _};
    use k8s_openapi::api::core::v1::Taint;
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::Score;
    use podlab::scheduler::node_info::NodeInfo;
    use podlab::scheduler::plugins::taint_toleration::TaintToleration;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::taint_toleration::REASON;
    const _: () = { fn f() -> TaintToleration { TaintToleration } };
    const _: () = { fn f() { implements!(TaintToleration: Send + Sync + Clone + Copy + Debug + Plugin + Filter + Score + Enqueue) } };
    const _: () = { fn f<'a>(a0: &'a PodInfo, a1: &'a NodeInfo) -> impl Iterator<Item = &'a Taint> { podlab::scheduler::plugins::taint_toleration::untolerated(a0, a1) } };
}

mod scheduler__plugins__volume_binding {
    use podlab::scheduler::plugins::volume_binding::{REASON_NODE_CONFLICT as _, REASON_NO_SUCH_VOLUME as _, REASON_NO_VOLUME as _, REASON_UNBOUND as _, VolumeBinding as _};
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PreBind;
    use podlab::scheduler::framework::PreFilter;
    use podlab::scheduler::framework::Reserve;
    use podlab::scheduler::plugins::volume_binding::VolumeBinding;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::volume_binding::REASON_NO_VOLUME;
    const _: &str = podlab::scheduler::plugins::volume_binding::REASON_NODE_CONFLICT;
    const _: &str = podlab::scheduler::plugins::volume_binding::REASON_NO_SUCH_VOLUME;
    const _: &str = podlab::scheduler::plugins::volume_binding::REASON_UNBOUND;
    const _: () = { fn f() -> VolumeBinding { VolumeBinding } };
    const _: () = { fn f() { implements!(VolumeBinding: Send + Sync + Clone + Copy + Debug + Plugin + PreFilter + Filter + Reserve + PreBind + Enqueue) } };
}

mod scheduler__plugins__volume_restrictions {
    use podlab::scheduler::plugins::volume_restrictions::{REASON_CLAIM as _, REASON_DISK as _, VolumeRestrictions as _};
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PreFilter;
    use podlab::scheduler::plugins::volume_restrictions::VolumeRestrictions;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::volume_restrictions::REASON_DISK;
    const _: &str = podlab::scheduler::plugins::volume_restrictions::REASON_CLAIM;
    const _: () = { fn f() -> VolumeRestrictions { VolumeRestrictions } };
    const _: () = { fn f() { implements!(VolumeRestrictions: Send + Sync + Clone + Copy + Debug + Plugin + PreFilter + Filter + Enqueue) } };
}

mod scheduler__plugins__volume_zone {
    use podlab::scheduler::plugins::volume_zone::{REASON as _, VolumeZone as _};
    use podlab::scheduler::framework::Enqueue;
    use podlab::scheduler::framework::Filter;
    use podlab::scheduler::framework::Plugin;
    use podlab::scheduler::framework::PreFilter;
    use podlab::scheduler::plugins::volume_zone::VolumeZone;
    use std::fmt::Debug;
    const _: &str = podlab::scheduler::plugins::volume_zone::REASON;
    const _: () = { fn f() -> VolumeZone { VolumeZone } };
    const _: () = { fn f() { implements!(VolumeZone: Send + Sync + Clone + Copy + Debug + Plugin + PreFilter + Filter + Enqueue) } };
}

mod scheduler__pod_info {
    use podlab::scheduler::pod_info::{PodInfo as _};
}

mod scheduler__preemption {
    use podlab::scheduler::preemption::{AlternativeNode as _, Candidate as _, DryRuns as _, PreemptionCriterion as _, VICTIM_REASON as _, preempt as _};
    use podlab::scheduler::AlternativeNode;
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::framework::PostFilterContext;
    use podlab::scheduler::framework::PostFilterFailure;
    use podlab::scheduler::preemption::Candidate;
    use podlab::scheduler::preemption::DryRuns;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this mut DryRuns, a1: usize) { DryRuns::forget(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut DryRuns) { DryRuns::forget_all(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut DryRuns, a1: usize, a2: u64) { DryRuns::resize(a0, a1, a2) } };
    const _: () = { fn f() { implements!(DryRuns: Send + Sync + Debug + Default) } };
    const _: &str = podlab::scheduler::preemption::VICTIM_REASON;
    const _: () = { fn f(node: Arc<str>, victims: Vec<Arc<PodInfo>>, violations: usize, rivals: Vec<AlternativeNode>) -> Candidate { Candidate { node, victims, violations, rivals } } };
    const _: () = { fn f<'this>(a0: &'this Candidate) -> Vec<(String, i32)> { Candidate::victims_with_priority(a0) } };
    const _: () = { fn f() { implements!(Candidate: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &PostFilterContext<'_>, a1: impl Fn(usize) -> usize) -> Result<Candidate, PostFilterFailure> { podlab::scheduler::preemption::preempt(a0, a1) } };
}

mod scheduler__queue {
    use podlab::scheduler::queue::{Backoff as _, QueuedPod as _, SchedulingQueue as _, Subqueue as _, UNSCHEDULABLE_FLUSH_PERIOD as _};
    use podlab::engine::CauseId;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::framework::ClusterEvent;
    use podlab::scheduler::framework::PluginSet;
    use podlab::scheduler::framework::Profiles;
    use podlab::scheduler::queue::Backoff;
    use podlab::scheduler::queue::QueuedPod;
    use podlab::scheduler::queue::SchedulingQueue;
    use podlab::scheduler::queue::Subqueue;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(initial: SimDuration, max: SimDuration) -> Backoff { Backoff { initial, max } } };
    const _: () = { fn f(a0: Backoff, a1: u32) -> SimDuration { Backoff::after(a0, a1) } };
    const _: () = { fn f() { implements!(Backoff: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f(it: &mut QueuedPod, value: Arc<PodInfo>) { it.info = value } };
    const _: () = { fn f(it: &mut QueuedPod, value: CauseId) { it.cause = value } };
    const _: () = { fn f(it: &mut QueuedPod, value: u32) { it.attempts = value } };
    const _: () = { fn f(it: &mut QueuedPod, value: SimTime) { it.queued_at = value } };
    const _: () = { fn f(it: &mut QueuedPod, value: SimTime) { it.backoff_until = value } };
    const _: () = { fn f(it: &mut QueuedPod, value: PluginSet) { it.rejected_by = value } };
    const _: () = { fn f(it: &mut QueuedPod, value: Subqueue) { it.subqueue = value } };
    const _: () = { fn f() { implements!(QueuedPod: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Subqueue) { match it { Subqueue::Active | Subqueue::Backoff | Subqueue::ErrorBackoff | Subqueue::Unschedulable | Subqueue::Gated => () } } };
    const _: () = { fn f() { implements!(Subqueue: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: SimDuration = podlab::scheduler::queue::UNSCHEDULABLE_FLUSH_PERIOD;
    const _: () = { fn f(a0: Backoff) -> SchedulingQueue { SchedulingQueue::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut SchedulingQueue, a1: Arc<PodInfo>, a2: CauseId, a3: &Profiles, a4: SimTime) { SchedulingQueue::add(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut SchedulingQueue, a1: Arc<PodInfo>, a2: CauseId, a3: &Profiles, a4: SimTime) { SchedulingQueue::update(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut SchedulingQueue, a1: &str) -> Option<QueuedPod> { SchedulingQueue::remove(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut SchedulingQueue) -> Option<QueuedPod> { SchedulingQueue::pop(a0) } };
    const _: () = { fn f<'this>(a0: &'this SchedulingQueue) -> bool { SchedulingQueue::is_ready(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut SchedulingQueue, a1: QueuedPod, a2: PluginSet, a3: SimTime) { SchedulingQueue::add_unschedulable(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut SchedulingQueue, a1: &ClusterEvent, a2: CauseId, a3: &Profiles, a4: SimTime) { SchedulingQueue::on_event(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut SchedulingQueue, a1: &Profiles, a2: SimTime) { SchedulingQueue::flush_backoff(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut SchedulingQueue, a1: &Profiles, a2: SimTime) { SchedulingQueue::flush_unschedulable(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this SchedulingQueue) -> Option<SimTime> { SchedulingQueue::next_flush(a0) } };
    const _: () = { fn f<'this>(a0: &'this SchedulingQueue) -> bool { SchedulingQueue::has_unschedulable(a0) } };
    const _: () = { fn f<'this>(a0: &'this SchedulingQueue, a1: &str) -> Option<&'this QueuedPod> { SchedulingQueue::get(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this SchedulingQueue) -> impl Iterator<Item = &'this QueuedPod> { SchedulingQueue::iter(a0) } };
    const _: () = { fn f<'this>(a0: &'this SchedulingQueue) -> usize { SchedulingQueue::len(a0) } };
    const _: () = { fn f<'this>(a0: &'this SchedulingQueue) -> bool { SchedulingQueue::is_empty(a0) } };
    const _: () = { fn f() { implements!(SchedulingQueue: Send + Sync + Clone + Debug + Default) } };
}

mod scheduler__snapshot {
    use podlab::scheduler::snapshot::{Change as _, Changes as _, Images as _, Snapshot as _, changes as _, images as _};
    use podlab::scheduler::PodInfo;
    use podlab::scheduler::snapshot::Change;
    use podlab::scheduler::snapshot::Changes;
    use podlab::scheduler::snapshot::Images;
    use podlab::scheduler::snapshot::images::Image;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: Change) { match it { Change::Node | Change::PodStatus | Change::Added { .. } | Change::Removed { .. } => () } } };
    const _: () = { fn f(a0: Arc<PodInfo>, a1: u32) -> Change { Change::Added(a0, a1) } };
    const _: () = { fn f(a0: Arc<PodInfo>, a1: u32) -> Change { Change::Removed(a0, a1) } };
    const _: () = { fn f() { implements!(Change: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this>(a0: &'this Changes) -> u64 { Changes::position(a0) } };
    const _: () = { fn f<'this>(a0: &'this Changes, a1: u64) -> Option<impl Iterator<Item = (usize, &'this Change)>> { Changes::since(a0, a1) } };
    const _: () = { fn f() { implements!(Changes: Send + Sync + Debug + Default + Clone) } };
    const _: () = { fn f<'this>(a0: &'this Images, a1: &str) -> Option<&'this Image> { Images::get(a0, a1) } };
    const _: () = { fn f() { implements!(Images: Send + Sync + Clone + Debug + Default) } };
}

mod scheduler__snapshot__changes {
    use podlab::scheduler::snapshot::changes::{Change as _, Changes as _};
}

mod scheduler__snapshot__images {
    use podlab::scheduler::snapshot::images::{Image as _, Images as _};
    use podlab::scheduler::snapshot::images::Image;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Image, value: i64) { it.size = value } };
    const _: () = { fn f(it: &mut Image, value: usize) { it.nodes = value } };
    const _: () = { fn f<'this>(a0: &'this Image, a1: usize) -> bool { Image::is_on(a0, a1) } };
    const _: () = { fn f() { implements!(Image: Send + Sync + Clone + Debug + Default) } };
}

mod scheduler__volumes {
    use podlab::scheduler::volumes::{Volumes as _};
    use k8s_openapi::api::core::v1::PersistentVolume;
    use k8s_openapi::api::core::v1::PersistentVolumeClaim;
    use k8s_openapi::api::storage::v1::StorageClass;
    use podlab::model::Object;
    use podlab::scheduler::volumes::Volumes;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this mut Volumes, a1: &Object) { Volumes::set(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Volumes, a1: &Object) { Volumes::remove(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Volumes, a1: &str, a2: &str) -> Option<&'this Arc<PersistentVolumeClaim>> { Volumes::claim(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Volumes, a1: &str) -> Option<&'this Arc<PersistentVolume>> { Volumes::volume(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Volumes, a1: &str) -> Option<&'this Arc<StorageClass>> { Volumes::class(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Volumes, a1: &str) -> &'this [(String, i64)] { Volumes::limits(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Volumes) -> bool { Volumes::has_limits(a0) } };
    const _: () = { fn f<'a>(a0: &'a Volumes, a1: &'a PersistentVolumeClaim) -> impl Iterator<Item = &'a Arc<PersistentVolume>> { Volumes::open_to(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Volumes, a1: &str, a2: &PersistentVolumeClaim) { Volumes::assume(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Volumes, a1: &str) { Volumes::release(a0, a1) } };
    const _: () = { fn f() { implements!(Volumes: Send + Sync + Clone + Debug + Default) } };
}

mod scheduler__workloads {
    use podlab::scheduler::workloads::{Workloads as _};
    use podlab::model::Object;
    use podlab::model::Pod;
    use podlab::model::Selector;
    use podlab::scheduler::workloads::Workloads;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Workloads, value: u64) { it.epoch = value } };
    const _: () = { fn f<'this>(a0: &'this mut Workloads, a1: &Object) { Workloads::set(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Workloads, a1: &Object) { Workloads::remove(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Workloads, a1: &Pod) -> Selector { Workloads::selector_of(a0, a1) } };
    const _: () = { fn f() { implements!(Workloads: Send + Sync + Clone + Debug + Default) } };
}
