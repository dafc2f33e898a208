//! Every public module of the library at d709d36, with its items. This file has to compile; a line
//! is never removed. What has moved keeps its old path in a `compat` module.
#![expect(deprecated, unused_imports, reason = "the paths only have to resolve")]

use podlab::apiserver::admission::resource_quota::{
    self as _, Charge as _, Usage as _, applies as _, usage_of as _,
};
use podlab::apiserver::admission::{self as _};
use podlab::apiserver::authorization::attributes::{self as _, Attributes as _};
use podlab::apiserver::authorization::node::{self as _, node_identity as _};
use podlab::apiserver::authorization::rbac::escalation::{
    self as _, break_down_rule as _, compact as _,
};
use podlab::apiserver::authorization::rbac::index::{self as _, Index as _, referenced_rules as _};
use podlab::apiserver::authorization::rbac::rule::{
    self as _, allows as _, covers_url as _, or_empty as _,
};
use podlab::apiserver::authorization::rbac::{self as _, GROUP as _, Index as _, is_rbac_key as _};
use podlab::apiserver::authorization::{
    self as _, Attributes as _, DEFAULT_MODES as _, Decision as _, Mode as _, Opinion as _,
    subresource_name as _,
};
use podlab::apiserver::effect::{
    self as _, Ctx as _, Effect as _, Inbound as _, WebhookCall as _, WebhookCallResult as _,
};
use podlab::apiserver::endpoints::accept::{
    self as _, Accept as _, Encoding as _, Representation as _,
};
use podlab::apiserver::endpoints::body::{self as _, BYTES_MAX as _, is_dry_run as _, read as _};
use podlab::apiserver::endpoints::discovery::{
    self as _, AGGREGATED as _, Catalog as _, GIT_VERSION as _, Group as _, Resource as _,
    SubresourceInfo as _, aggregated_apis as _, aggregated_core as _, group as _, groups as _,
    is_aggregated as _, resources as _, version as _, versions as _,
};
use podlab::apiserver::endpoints::openid::{self as _, configuration as _, key_set as _};
use podlab::apiserver::endpoints::path::{
    self as _, ResourcePath as _, parse as _, percent_decode as _, subresource as _,
};
use podlab::apiserver::endpoints::protobuf::{
    self as _, DecodeError as _, MEDIA_TYPE as _, decode as _,
};
use podlab::apiserver::endpoints::query::{self as _, Query as _, propagation as _};
use podlab::apiserver::endpoints::rendering::{
    self as _, IncludeObjectPolicy as _, Rendering as _,
};
use podlab::apiserver::endpoints::route::{self as _, Route as _};
use podlab::apiserver::endpoints::{self as _};
use podlab::apiserver::flow_control::{
    self as _, DEFAULT_OBJECTS as _, FlowControl as _, Level as _, Limits as _, Usage as _,
};
use podlab::apiserver::health::{
    self as _, Check as _, ETCD_TIMEOUT as _, Health as _, is_overdue as _,
};
use podlab::apiserver::request::{
    self as _, Body as _, CallId as _, Caller as _, Credentials as _, DeleteOptions as _,
    ExecOptions as _, FieldValidation as _, List as _, LogOptions as _, Options as _, Outcome as _,
    PatchType as _, Payload as _, Propagation as _, Request as _, Response as _, Scale as _,
    StreamChunk as _, Subresource as _, Ticket as _, User as _, Verb as _, VersionMatch as _,
    WatchEvent as _, WatchEventKind as _,
};
use podlab::apiserver::response::{
    self as _, List as _, Outcome as _, Payload as _, Response as _, Scale as _, StreamChunk as _,
    WatchEvent as _, WatchEventKind as _,
};
use podlab::apiserver::server::{self as _, ApiServer as _};
use podlab::apiserver::standalone::{self as _, Standalone as _};
use podlab::apiserver::status::{
    self as _, Details as _, FieldCause as _, Reason as _, Status as _,
};
use podlab::apiserver::storage_key::{
    self as _, LAST_DELETION as _, cluster_ip as _, for_object as _, node_port as _, prefix as _,
    range as _,
};
use podlab::apiserver::stored::{self as _, Record as _, Stored as _};
use podlab::apiserver::write_options::{self as _, WriteOptions as _};
use podlab::apiserver::{
    self as _, ApiServer as _, Body as _, CallId as _, Caller as _, Check as _, Credentials as _,
    Ctx as _, DEFAULT_MODES as _, DeleteOptions as _, Details as _, Effect as _, ExecOptions as _,
    FieldCause as _, FieldValidation as _, Health as _, Inbound as _, List as _, LogOptions as _,
    Mode as _, Options as _, Outcome as _, Ownership as _, PatchType as _, Payload as _,
    Propagation as _, Reason as _, Record as _, Request as _, Response as _, Scale as _,
    ServerOptions as _, Standalone as _, Status as _, Stored as _, StreamChunk as _,
    Subresource as _, Ticket as _, User as _, Verb as _, VersionMatch as _, WatchEvent as _,
    WatchEventKind as _, WebhookCall as _, WebhookCallResult as _, WriteOptions as _,
    bootstrap_objects as _,
};
use podlab::class_server::client::{self as _, Address as _, Client as _};
use podlab::class_server::database::{self as _, Location as _};
use podlab::class_server::pages::{self as _, qr_text as _, results as _};
use podlab::class_server::replica::{self as _, LogWriter as _, Replica as _};
use podlab::class_server::results::{self as _, Grader as _, file_name as _};
use podlab::class_server::secret::{
    self as _, CODE_LENGTH as _, SECRET_LENGTH as _, random_code as _, random_number as _,
};
use podlab::class_server::server::{self as _, ATTEMPTS_PATH as _, Options as _, Server as _};
use podlab::class_server::tls::{self as _, Trust as _, acceptor as _, self_signed as _};
use podlab::class_server::{self as _, now as _};
use podlab::classroom::attempt_copy::{self as _, AttemptCopy as _, Update as _};
use podlab::classroom::class::{self as _, Class as _, Seat as _, SeatAttempt as _, Settings as _};
use podlab::classroom::connection::{
    self as _, Call as _, Channel as _, Problem as _, Reply as _, Transport as _,
};
use podlab::classroom::event::{self as _, Event as _, no_such_seat as _};
use podlab::classroom::handout::{self as _, ClassLesson as _, Disclosed as _, is_withheld as _};
use podlab::classroom::protocol::{
    self as _, AttemptCursor as _, AttemptId as _, AttemptView as _, ClassState as _,
    ClientId as _, Instruction as _, JOIN_PATH as _, JoinRequest as _, JoinResponse as _,
    Order as _, PODLAB_VERSION as _, Refusal as _, Request as _, SEAT_PATH as _, SeatAction as _,
    SeatId as _, SeatRow as _, SeatState as _, SeatView as _, SharedScreen as _, Status as _,
    StyledText as _, TEACHER_PATH as _, TeacherAction as _, TeacherView as _, Upload as _,
    grouped as _, normalized as _,
};
use podlab::classroom::seat_client::{self as _, SavedSeat as _, SeatClient as _};
use podlab::classroom::teacher_client::{self as _, Need as _, TeacherClient as _};
use podlab::classroom::transcript::{
    self as _, Delta as _, Position as _, SPLICE_BYTES_MAX as _, Splice as _, Transcript as _,
};
use podlab::classroom::{self as _};
use podlab::cli::args::{
    self as _, Arguments as _, Bench as _, Command as _, Dialect as _, Format as _, Kubectl as _,
    Like as _, List as _, Paths as _, Play as _, Proxies as _, Run as _, Serve as _, Sh as _,
    Shot as _, Trace as _, Web as _,
};
use podlab::cli::attempt_file::{self as _, find as _, read as _};
use podlab::cli::attempt_folder::{self as _, AttemptFolder as _};
use podlab::cli::bench::{self as _, bench as _};
use podlab::cli::class::classroom::{self as _, Classroom as _, classroom as _};
use podlab::cli::class::join::{self as _, Join as _, join as _};
use podlab::cli::class::teach::{self as _, Teach as _, teach as _};
use podlab::cli::class::{self as _, Connection as _};
use podlab::cli::completions::{self as _, completions as _};
use podlab::cli::environment::{
    self as _, data_folder as _, editor as _, is_chinese as _, kubeconfig_file as _, language as _,
    shell as _, variable as _,
};
use podlab::cli::event_loop::{self as _, InputSource as _, Keyboard as _, Next as _, run as _};
use podlab::cli::explain::{self as _, Explain as _, Topic as _, explain as _};
use podlab::cli::failure::{self as _, Failure as _};
use podlab::cli::fidelity::{self as _, fidelity as _};
use podlab::cli::files::{
    self as _, folder_of as _, read_text as _, write_atomically as _, write_shared as _,
};
use podlab::cli::grade::{self as _, Format as _, GradeArgs as _, grade as _};
use podlab::cli::images::{self as _, Images as _, images as _};
use podlab::cli::kubectl::{self as _, kubectl as _};
use podlab::cli::lint::{self as _, lint as _};
use podlab::cli::list::{self as _, list as _};
use podlab::cli::local_host::{self as _, LocalHost as _};
use podlab::cli::man::{self as _, man as _};
use podlab::cli::new::{self as _, New as _, new as _};
use podlab::cli::plain::{self as _, play as _};
use podlab::cli::play::{self as _, Options as _, app as _, home as _, play as _};
use podlab::cli::png::{self as _, png as _};
use podlab::cli::progress_file::{self as _, ProgressFile as _};
use podlab::cli::proxies::{self as _, proxies as _};
use podlab::cli::record::{self as _, Record as _, record as _, save as _};
use podlab::cli::replay::{self as _, Replay as _, replay as _};
use podlab::cli::report::{self as _, Report as _, report as _};
use podlab::cli::run::{self as _, run as _};
use podlab::cli::serve::{self as _, serve as _};
use podlab::cli::sh::{self as _, sh as _};
use podlab::cli::shot::{self as _, shot as _};
use podlab::cli::sources::{
    self as _, files as _, from_file as _, lessons_in as _, own_lessons as _, scenario as _,
};
use podlab::cli::terminal::{self as _, TerminalGuard as _};
use podlab::cli::test::{self as _, Test as _, test as _};
use podlab::cli::timeline::{self as _, Timeline as _};
use podlab::cli::trace::{self as _, trace as _};
use podlab::cli::watch::{self as _, Watch as _, watch as _};
use podlab::cli::web::{self as _, web as _};
use podlab::cli::{self as _, BAD_INPUT as _, NOT_MET as _, main as _};
use podlab::client::caches::{self as _, Caches as _};
use podlab::client::component::{
    self as _, Component as _, Ctx as _, Desk as _, Effect as _, EffectBuffer as _, Identity as _,
    Incoming as _, Timer as _,
};
use podlab::client::controller::{
    self as _, Call as _, Controller as _, Enqueue as _, Plan as _, Verdict as _,
};
use podlab::client::informer::{self as _, Delta as _, Informer as _};
use podlab::client::leader_election::{self as _, Election as _, LeaderElector as _};
use podlab::client::quota::{self as _, Usage as _, applies as _, usage_of as _};
use podlab::client::recorder::{self as _, EventType as _, Recorder as _, reference as _};
use podlab::client::runner::{self as _, Runner as _};
use podlab::client::store::{self as _, Store as _};
use podlab::client::workqueue::{self as _, WorkQueue as _};
use podlab::client::{
    self as _, Body as _, Caches as _, Call as _, CallId as _, Component as _, Controller as _,
    Ctx as _, DeleteOptions as _, Delta as _, Desk as _, Effect as _, EffectBuffer as _,
    Election as _, Enqueue as _, EventType as _, ExecOptions as _, Identity as _, Incoming as _,
    Informer as _, LeaderElector as _, List as _, LogOptions as _, Options as _, Outcome as _,
    PatchType as _, Payload as _, Plan as _, Propagation as _, Reason as _, Recorder as _,
    Request as _, Response as _, Runner as _, Scale as _, Status as _, Store as _,
    StreamChunk as _, Subresource as _, Ticket as _, Timer as _, User as _, Verb as _,
    Verdict as _, WatchEvent as _, WatchEventKind as _, WorkQueue as _, reference as _,
};
use podlab::cluster::access::{
    self as _, Credentials as _, Decision as _, FlowControl as _, Opinion as _, Permission as _,
    Usage as _, User as _, kubeconfig as _,
};
use podlab::cluster::actor::{self as _, Actor as _, ActorId as _, Role as _};
use podlab::cluster::boot::{self as _};
use podlab::cluster::explain::{self as _};
use podlab::cluster::external::streams::{
    self as _, ForwardOutcome as _, HttpResponse as _, RAW_TCP as _,
};
use podlab::cluster::external::{self as _, ExternalMessage as _, ExternalResponse as _};
use podlab::cluster::fault::target::{self as _, split_namespace as _};
use podlab::cluster::fault::{self as _, ComponentName as _, Fault as _, FaultError as _};
use podlab::cluster::hall::{
    self as _, Hall as _, HallSpec as _, Part as _, Rack as _, RegistrySpec as _, RepairQueue as _,
    RepairSpec as _, Server as _, ServerState as _, Thermal as _, Ticket as _, TicketState as _,
    Unit as _,
};
use podlab::cluster::index::{self as _, EtcdIndex as _};
use podlab::cluster::input::{self as _, ForwardedRequest as _, Input as _};
use podlab::cluster::kubectl::{self as _, RunningInvocation as _, SCRIPTED_INVOCATIONS as _};
use podlab::cluster::signal::{self as _, Signal as _};
use podlab::cluster::spec::{
    self as _, ClusterSpec as _, Delays as _, DnsSpec as _, NetworkSpec as _, NodePool as _,
    SpecError as _, parse_taint as _,
};
use podlab::cluster::state::{self as _, Cluster as _};
use podlab::cluster::step::{self as _};
use podlab::cluster::trace::{
    self as _, Source as _, Target as _, Trace as _, TraceHop as _, Waypoint as _,
};
use podlab::cluster::view::{self as _, ComponentState as _};
use podlab::cluster::{
    self as _, Actor as _, ActorId as _, Addon as _, ApiServerSpec as _, Cluster as _,
    ClusterNode as _, ClusterSpec as _, ComponentName as _, ControlPlaneNode as _,
    ControlPlaneProblem as _, Delays as _, DnsSpec as _, EtcdSummary as _, Fault as _,
    FaultError as _, ForwardedRequest as _, Input as _, KubeletConfiguration as _,
    MachineNetwork as _, NameServerState as _, NetworkSpec as _, NodePool as _, Role as _,
    SpecError as _, UserRole as _, UserSpec as _, discovery as _, streams as _,
};
use podlab::controllers::cluster_role_aggregation::{self as _, ClusterRoleAggregation as _};
use podlab::controllers::controller_history::{
    self as _, History as _, REVISION_LABEL as _, TemplateRevision as _, template as _,
};
use podlab::controllers::controller_ref::{
    self as _, ClaimedObjects as _, Orphans as _, claim_objects as _, controller_uid as _,
    enqueue_adopters as _, owner_check_verdict as _, patch_verdict as _,
};
use podlab::controllers::cron_job::history::{self as _, surplus as _};
use podlab::controllers::cron_job::job::{self as _, job as _, name as _};
use podlab::controllers::cron_job::times::{
    self as _, ZonedSchedule as _, earliest as _, missed as _, next as _, text as _,
};
use podlab::controllers::cron_job::{self as _, CronJobController as _, rollout_status as _};
use podlab::controllers::custom_resource_finalizer::{self as _, CustomResourceFinalizer as _};
use podlab::controllers::daemon_set::backoff::{
    self as _, BackoffKey as _, FailedPodsBackoff as _,
};
use podlab::controllers::daemon_set::node::{
    self as _, NodeFit as _, affects as _, fit as _, is_relevant as _,
};
use podlab::controllers::daemon_set::pods::{
    self as _, pod as _, target_node as _, tolerations as _,
};
use podlab::controllers::daemon_set::state::{
    self as _, DaemonSetState as _, NodePods as _, Steps as _,
};
use podlab::controllers::daemon_set::status::{self as _, status as _};
use podlab::controllers::daemon_set::{self as _, DaemonSetController as _, rollout_status as _};
use podlab::controllers::deployment::annotations::{
    self as _, DESIRED_REPLICAS as _, MAX_REPLICAS as _, REVISION as _, REVISION_HISTORY as _,
    annotate_new as _, is_annotated as _, next_revision as _, number as _, revision as _,
    set_sizes as _,
};
use podlab::controllers::deployment::bounds::{
    self as _, is_rolling as _, max_surge as _, max_unavailable as _, replicas as _, scaled as _,
};
use podlab::controllers::deployment::conditions::reason::{
    self as _, COMPLETE as _, CREATE_ERROR as _, CREATED as _, FOUND as _, PAUSED as _,
    RESUMED as _, TIMED_OUT as _, UPDATED as _,
};
use podlab::controllers::deployment::conditions::{
    self as _, AVAILABLE as _, PROGRESSING as _, REPLICA_FAILURE as _, condition as _, get as _,
    of as _, progress_reason as _, remove as _, set as _,
};
use podlab::controllers::deployment::decision::{self as _, decide as _, is_paused as _};
use podlab::controllers::deployment::hash::{self as _, LABEL as _, hash as _, same_template as _};
use podlab::controllers::deployment::recreate::{self as _, Phase as _, phase as _, scale_up as _};
use podlab::controllers::deployment::replica_sets::{
    self as _, View as _, actual as _, available as _, by_creation as _, ready as _, replicas as _,
};
use podlab::controllers::deployment::revision::{
    self as _, after_collision as _, after_creation as _, after_failure as _, new_replica_set as _,
    sync as _,
};
use podlab::controllers::deployment::rolling::{
    self as _, new_size as _, plan as _, surplus_history as _,
};
use podlab::controllers::deployment::rollout_status::{self as _, rollout_status as _};
use podlab::controllers::deployment::scaling::{self as _, is_scaling_event as _, plan as _};
use podlab::controllers::deployment::status::{
    self as _, counted as _, is_complete as _, next_check as _, of_rollout as _,
    progress_deadline as _, same as _,
};
use podlab::controllers::deployment::step::{self as _, Decision as _, Finish as _, Step as _};
use podlab::controllers::deployment::{self as _, DeploymentController as _, rollout_status as _};
use podlab::controllers::disruption_budget::owners::{self as _, Owners as _};
use podlab::controllers::disruption_budget::{self as _, DisruptionController as _};
use podlab::controllers::disruption_target::{self as _, with_disruption_target as _};
use podlab::controllers::endpoints::subsets::{
    self as _, Addresses as _, CAPACITY as _, count as _, repack as _, truncated as _,
};
use podlab::controllers::endpoints::{self as _, EndpointsController as _};
use podlab::controllers::endpointslice::endpoint::{
    self as _, differs as _, endpoint as _, is_eligible as _, ports as _, publishes_not_ready as _,
};
use podlab::controllers::endpointslice::slices::{
    self as _, Changes as _, MANAGED_BY as _, MANAGER as _, MAX_ENDPOINTS as _, PortKey as _,
    SERVICE_NAME as _, changes as _, identity as _, port_key as _,
};
use podlab::controllers::endpointslice::tracker::{self as _, Tracker as _};
use podlab::controllers::endpointslice::trigger::{self as _, ANNOTATION as _};
use podlab::controllers::endpointslice::wanted::{self as _, Wanted as _};
use podlab::controllers::endpointslice::{self as _, EndpointSliceController as _};
use podlab::controllers::endpointslice_mirroring::{
    self as _, EndpointSliceMirroringController as _,
};
use podlab::controllers::ephemeral_volume::{self as _, EphemeralVolumeController as _};
use podlab::controllers::expectations::{self as _, Expectations as _};
use podlab::controllers::garbage_collector::action::{
    self as _, Action as _, OwnerState as _, choose_action as _,
};
use podlab::controllers::garbage_collector::graph::{
    self as _, FOREGROUND as _, Graph as _, ORPHAN as _, cached as _, is_deleting_dependents as _,
    is_orphaning as _,
};
use podlab::controllers::garbage_collector::{self as _, GarbageCollector as _};
use podlab::controllers::horizontal_pod_autoscaler::conditions::{self as _, set as _};
use podlab::controllers::horizontal_pod_autoscaler::metrics::{
    self as _, Evaluation as _, Failure as _, MetricProposal as _,
};
use podlab::controllers::horizontal_pod_autoscaler::normalize::{
    self as _, Bounds as _, ConditionText as _, Normalized as _, ScaleHistory as _,
};
use podlab::controllers::horizontal_pod_autoscaler::ratio::{
    self as _, Ratio as _, Tolerances as _,
};
use podlab::controllers::horizontal_pod_autoscaler::replica_calculator::{
    self as _, Calculation as _, Proposal as _, Sample as _, Samples as _, samples as _,
};
use podlab::controllers::horizontal_pod_autoscaler::{
    self as _, HorizontalPodAutoscalerController as _,
};
use podlab::controllers::job::backoff::{self as _, finished_at as _, next_try as _, wait as _};
use podlab::controllers::job::conditions::{
    self as _, Ending as _, condition as _, deadline_in as _, ending as _, holding as _,
    is_finished as _, is_suspended as _,
};
use podlab::controllers::job::indexes::{
    self as _, INDEX as _, Indexes as _, is_indexed as _, of_pod as _,
};
use podlab::controllers::job::pod_counts::{self as _, PodCounts as _, replaces_only_failed as _};
use podlab::controllers::job::pods::{self as _};
use podlab::controllers::job::policies::{
    self as _, FAILURES as _, FailureAction as _, IGNORED as _, IndexFailures as _,
    limit_per_index as _, match_pod_failure_policy as _, success as _,
};
use podlab::controllers::job::{
    self as _, FINALIZER as _, JobController as _, is_tracked as _, rollout_status as _,
};
use podlab::controllers::manager::{self as _, ControllerManager as _};
use podlab::controllers::namespace::conditions::{
    self as _, RemainingContent as _, with_conditions as _,
};
use podlab::controllers::namespace::{self as _, NamespaceController as _};
use podlab::controllers::node_ipam::{self as _, CidrSet as _, NodeIpamController as _};
use podlab::controllers::node_lifecycle::health::{
    self as _, Health as _, MONITOR_GRACE as _, Readiness as _, STARTUP_GRACE as _, readiness as _,
    renew_time as _, with_unknown_conditions as _,
};
use podlab::controllers::node_lifecycle::taints::{
    self as _, NOT_READY as _, NoExecuteTaint as _, UNREACHABLE as _, has_no_execute as _,
    no_execute_key as _, other_key as _, wanted as _,
};
use podlab::controllers::node_lifecycle::zones::{
    self as _, Disruption as _, Turn as _, Zone as _, ZoneState as _, count_node as _,
    handle_disruption as _, zone_of as _,
};
use podlab::controllers::node_lifecycle::{self as _, NodeLifecycleController as _};
use podlab::controllers::options::{self as _, Options as _};
use podlab::controllers::pod_control::{self as _, PodControl as _};
use podlab::controllers::pod_gc::{self as _, PodGarbageCollector as _};
use podlab::controllers::pod_template::{self as _, PodTemplate as _};
use podlab::controllers::rejection::{self as _, is_namespace_terminating as _};
use podlab::controllers::replicaset::flavor::{self as _, Flavor as _};
use podlab::controllers::replicaset::pod_counts::{self as _, PodCounters as _, PodCounts as _};
use podlab::controllers::replicaset::ranking::{
    self as _, DeletionCriterion as _, Ranking as _, order as _, pods_to_delete as _,
};
use podlab::controllers::replicaset::status::{
    self as _, Counts as _, same as _, status as _, until_available as _,
};
use podlab::controllers::replicaset::{self as _, ReplicaSetController as _, deletion_order as _};
use podlab::controllers::resource_quota::{self as _, ResourceQuotaController as _, usage as _};
use podlab::controllers::rest_mapper::{self as _, kind_of as _, preferred_kind as _};
use podlab::controllers::rollout_status::{
    self as _, BlockingPod as _, RollingUpdateStatus as _, RolloutStatus as _, of as _,
};
use podlab::controllers::root_ca::{self as _, RootCaPublisher as _};
use podlab::controllers::service_account::{
    self as _, ServiceAccountController as _, is_active as _,
};
use podlab::controllers::service_account_token::{self as _, TokensController as _};
use podlab::controllers::stateful_set::identity::{
    self as _, claims as _, ordinal as _, pod as _, pod_name as _, revision as _,
};
use podlab::controllers::stateful_set::retention::{self as _, with_owners as _};
use podlab::controllers::stateful_set::state::{
    self as _, StatefulSetState as _, Step as _, is_healthy as _,
};
use podlab::controllers::stateful_set::status::{self as _, status as _};
use podlab::controllers::stateful_set::{
    self as _, StatefulSetController as _, rollout_status as _,
};
use podlab::controllers::taint_eviction::{
    self as _, TaintEvictionController as _, TolerationTime as _, toleration_time as _,
};
use podlab::controllers::ttl::{self as _, TtlController as _};
use podlab::controllers::ttl_after_finished::{self as _, TtlAfterFinishedController as _};
use podlab::controllers::validating_admission_policy_status::{
    self as _, ValidatingAdmissionPolicyStatus as _,
};
use podlab::controllers::volume_binder::decision::{
    self as _, Decision as _, SELECTED_NODE as _, claim_to_finish as _, for_claim as _,
    for_volume as _,
};
use podlab::controllers::volume_binder::matching::{
    self as _, capacity as _, claim_class as _, default_class as _, find as _, is_bound_to as _,
    mismatch as _, requested as _, volume_class as _, volume_phase as _,
};
use podlab::controllers::volume_binder::step::{
    self as _, BIND_COMPLETED as _, BOUND_BY_CONTROLLER as _, EventText as _, Pair as _, Step as _,
};
use podlab::controllers::volume_binder::{self as _, VolumeBinder as _};
use podlab::controllers::volume_expand::{self as _, ExpandController as _};
use podlab::controllers::volume_protection::{
    self as _, ClaimProtection as _, VolumeProtection as _,
};
use podlab::controllers::{
    self as _, BlockingPod as _, ControllerManager as _, Options as _, RollingUpdateStatus as _,
    RolloutStatus as _, all as _,
};
use podlab::engine::agenda::{self as _, Agenda as _};
use podlab::engine::fast_map::{self as _, FastMap as _, FastSet as _, Hasher as _};
use podlab::engine::history::{self as _, Divergence as _, History as _, HistoryEntry as _};
use podlab::engine::journal::{self as _, Entry as _, Journal as _};
use podlab::engine::random::{self as _, Seed as _, Stream as _, uuid_text as _};
use podlab::engine::sequence_map::{self as _, SequenceMap as _};
use podlab::engine::time::{self as _, SimDuration as _, SimTime as _};
use podlab::engine::trace::{self as _, Cause as _, CauseId as _, Recording as _, Trace as _};
use podlab::engine::vec_map::{self as _, Iter as _, VecMap as _};
use podlab::engine::{
    self as _, Agenda as _, Cause as _, CauseId as _, Divergence as _, FastMap as _, FastSet as _,
    History as _, Journal as _, Seed as _, SequenceMap as _, SimDuration as _, SimTime as _,
    Stream as _, Trace as _, VecMap as _,
};
use podlab::etcd::command::{
    self as _, Action as _, ApplyResponse as _, Command as _, Outcome as _, Puts as _,
};
use podlab::etcd::effect::{self as _, AdminResponse as _, Effect as _, RequestId as _};
use podlab::etcd::error::{self as _, EtcdError as _};
use podlab::etcd::member::client::{self as _, REQUEST_BYTES_MAX as _};
use podlab::etcd::member::membership::{self as _};
use podlab::etcd::member::message::{self as _, Message as _};
use podlab::etcd::member::status::{self as _, Health as _, Status as _};
use podlab::etcd::member::{
    self as _, Health as _, Member as _, Message as _, Status as _, request_timeout as _,
};
use podlab::etcd::member_id::{self as _, MemberId as _};
use podlab::etcd::raft::configuration::{self as _, Change as _, Configuration as _};
use podlab::etcd::raft::entry::{
    self as _, Entry as _, Index as _, Payload as _, Proposal as _, ProposalId as _, Term as _,
};
use podlab::etcd::raft::message::{
    self as _, Body as _, CampaignReason as _, Message as _, Snapshot as _, VoteKind as _,
};
use podlab::etcd::raft::node::{self as _, MessageOf as _, Output as _, Raft as _, Role as _};
use podlab::etcd::raft::progress::{self as _, Progress as _, ProgressState as _};
use podlab::etcd::raft::settings::{self as _, Settings as _};
use podlab::etcd::raft::state_machine::{self as _, StateMachine as _};
use podlab::etcd::raft::status::{self as _, Status as _};
use podlab::etcd::raft::{
    self as _, Body as _, Change as _, Configuration as _, Entry as _, Index as _, Message as _,
    Output as _, Payload as _, Progress as _, ProgressState as _, Proposal as _, ProposalId as _,
    Raft as _, Role as _, Settings as _, Snapshot as _, StateMachine as _, Status as _, Term as _,
};
use podlab::etcd::store::alarm::{self as _, Alarm as _, AlarmKind as _};
use podlab::etcd::store::backend::{self as _, Backend as _, QUOTA_DEFAULT as _};
use podlab::etcd::store::history::{self as _, Event as _};
use podlab::etcd::store::key_range::{self as _, KeyRange as _};
use podlab::etcd::store::key_value::{
    self as _, Key as _, KeyValue as _, Revision as _, Value as _,
};
use podlab::etcd::store::leaf::{self as _};
use podlab::etcd::store::multi_version::{self as _, Store as _};
use podlab::etcd::store::txn::{
    self as _, Compare as _, Condition as _, Op as _, OpResponse as _, RangeResponse as _,
    Txn as _, TxnResponse as _,
};
use podlab::etcd::store::{
    self as _, Alarm as _, AlarmKind as _, Backend as _, Compare as _, Condition as _, Event as _,
    Key as _, KeyRange as _, KeyValue as _, Lease as _, LeaseId as _, Op as _, OpResponse as _,
    QUOTA_DEFAULT as _, RangeResponse as _, Revision as _, Store as _, Txn as _, TxnResponse as _,
    Value as _,
};
use podlab::etcd::{
    self as _, AdminResponse as _, Alarm as _, AlarmKind as _, Change as _, Compare as _,
    Condition as _, Configuration as _, Effect as _, EtcdError as _, Event as _, Health as _,
    Key as _, KeyRange as _, KeyValue as _, Lease as _, LeaseId as _, Member as _, MemberId as _,
    Message as _, Op as _, OpResponse as _, QUOTA_DEFAULT as _, RangeResponse as _, RequestId as _,
    Revision as _, Role as _, Settings as _, Status as _, Store as _, Term as _, Txn as _,
    TxnResponse as _, Value as _, request_timeout as _,
};
use podlab::kubectl::archive::{self as _, Files as _, pack as _, unpack as _};
use podlab::kubectl::commands::{
    self as _, Command as _, all as _, children as _, is_read_only as _, names as _, run as _,
};
use podlab::kubectl::completion::{self as _, Lister as _, complete as _};
use podlab::kubectl::failure::{self as _, Failure as _};
use podlab::kubectl::flags::{self as _, Flags as _, GLOBAL as _, parse_duration as _};
use podlab::kubectl::go_template::{self as _, GoTemplate as _};
use podlab::kubectl::invocation::{
    self as _, Defaults as _, Invocation as _, Reply as _, Step as _, StreamName as _,
    Workspace as _,
};
use podlab::kubectl::journal::{self as _, Arrival as _, Handle as _};
use podlab::kubectl::kubeconfig::{
    self as _, ADMIN as _, AuthInfo as _, CLUSTER as _, Context as _, Kubeconfig as _,
};
use podlab::kubectl::manifests::{
    self as _, FLAGS as _, Manifest as _, field_validation as _, has_file_flags as _, read as _,
};
use podlab::kubectl::output::{
    self as _, DryRun as _, Format as _, kind_of as _, print as _, print_changed as _,
    print_columns_without_headers as _,
};
use podlab::kubectl::resources::{
    self as _, FetchResult as _, FetchedObject as _, Selection as _, builtin_kind as _, fetch as _,
    fetch_once as _, list as _, list_namespace as _, resolve_kind as _, select as _,
};
use podlab::kubectl::session::{self as _, Session as _, into_object as _};
use podlab::kubectl::ssh::{self as _, Location as _, SshRequest as _, is_ssh as _};
use podlab::kubectl::verbs::api_resources::{
    self as _, FLAGS as _, VERSION_FLAGS as _, resources as _, versions as _,
};
use podlab::kubectl::verbs::apply::{
    self as _, FLAGS as _, LAST_APPLIED as _, run as _, server_dry_run as _, with_last_applied as _,
};
use podlab::kubectl::verbs::attach::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::auth::{
    self as _, CAN_I_FLAGS as _, WHOAMI_FLAGS as _, can_i as _, whoami as _,
};
use podlab::kubectl::verbs::autoscale::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::change::{
    self as _, fetch_targets as _, no_pod_spec_error as _, no_resources_error as _,
    patch_each as _, pod_spec as _, send_diff as _, send_diff_to as _, send_patch as _,
    send_patch_to as _, split_resources_and_pairs as _, subresource as _,
};
use podlab::kubectl::verbs::cluster::{
    self as _, INFO_FLAGS as _, VERSION_FLAGS as _, info as _, version as _,
};
use podlab::kubectl::verbs::config::{
    self as _, FLAGS as _, SET_CONTEXT_FLAGS as _, SET_CREDENTIALS_FLAGS as _,
    current_context as _, get_clusters as _, get_contexts as _, get_users as _, set as _,
    set_context as _, set_credentials as _, unset as _, use_context as _, view as _,
};
use podlab::kubectl::verbs::containers::{self as _, choose as _, has_tty as _, in_log_order as _};
use podlab::kubectl::verbs::cordon::{
    self as _, FLAGS as _, cordon as _, fetch_nodes as _, set_unschedulable as _, uncordon as _,
};
use podlab::kubectl::verbs::cp::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::create::{
    self as _, BINDING_FLAGS as _, BUDGET_FLAGS as _, CLUSTER_ROLE_FLAGS as _, CRON_JOB_FLAGS as _,
    DATA_FLAGS as _, DEPLOYMENT_FLAGS as _, DOCKER_FLAGS as _, FLAGS as _, INGRESS_FLAGS as _,
    JOB_FLAGS as _, NAMED_FLAGS as _, PRIORITY_CLASS_FLAGS as _, QUOTA_FLAGS as _, ROLE_FLAGS as _,
    SERVICE_FLAGS as _, TLS_FLAGS as _, TOKEN_FLAGS as _, budget as _, cluster_ip as _,
    cluster_role as _, cluster_role_binding as _, config_map as _, create_object as _,
    cron_job as _, deployment as _, docker_registry as _, external_name as _, generic as _,
    ingress as _, job as _, load_balancer as _, namespace as _, node_port as _,
    parse_resource_list as _, priority_class as _, quota as _, role as _, role_binding as _,
    run as _, service_account as _, submit as _, submit_as as _, tls as _, token as _,
};
use podlab::kubectl::verbs::debug::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::delete::{self as _, FLAGS as _, run as _, wait_deleted as _};
use podlab::kubectl::verbs::describe::{self as _, FLAGS as _, description as _, run as _};
use podlab::kubectl::verbs::diff::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::drain::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::edit::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::events::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::exec::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::explain::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::expose::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::get::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::get_raw::{self as _, not_found as _};
use podlab::kubectl::verbs::label::{self as _, FLAGS as _, annotate as _, label as _};
use podlab::kubectl::verbs::last_applied::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::logs::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::patch::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::port_forward::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::replace::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::rolling_update::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::rollout::{
    self as _, FLAGS as _, HISTORY_FLAGS as _, STATUS_FLAGS as _, UNDO_FLAGS as _, history as _,
    pause as _, restart as _, resume as _, status as _, undo as _,
};
use podlab::kubectl::verbs::run::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::scale::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::server_side_apply::{
    self as _, run as _, server_dry_run as _, validate_flags as _,
};
use podlab::kubectl::verbs::set::{
    self as _, ENV_FLAGS as _, IMAGE_FLAGS as _, RESOURCES_FLAGS as _, SELECTOR_FLAGS as _,
    SERVICE_ACCOUNT_FLAGS as _, env as _, image as _, resources as _, selector as _,
    service_account as _,
};
use podlab::kubectl::verbs::sorting::{
    self as _, NO_FIELD as _, by_path as _, relaxed_json_path as _,
};
use podlab::kubectl::verbs::taint::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::target_pods::{self as _, best as _, for_object as _, parse_key as _};
use podlab::kubectl::verbs::top::{
    self as _, NODE_FLAGS as _, POD_FLAGS as _, nodes as _, pods as _,
};
use podlab::kubectl::verbs::wait::{self as _, FLAGS as _, run as _};
use podlab::kubectl::verbs::{self as _};
use podlab::kubectl::words::{self as _, commands as _, quoted as _, split as _};
use podlab::kubectl::workspace::{
    self as _, Reading as _, Workspace as _, clean as _, join as _, named_paths as _,
};
use podlab::kubectl::{
    self as _, Arrival as _, Defaults as _, Failure as _, Handle as _, Invocation as _,
    Lister as _, Reply as _, Session as _, Step as _, StreamName as _, Workspace as _,
    complete as _,
};
use podlab::kubelet::admission::{self as _, Rejection as _, Room as _, admit as _};
use podlab::kubelet::backoff::{self as _, Backoff as _};
use podlab::kubelet::cadvisor::{
    self as _, ContainerCounters as _, Counters as _, ResourceMetrics as _,
};
use podlab::kubelet::conditions::{self as _, ConditionValue as _, pod_conditions as _};
use podlab::kubelet::config::{
    self as _, Delays as _, KubeletConfig as _, Limits as _, NodeInfo as _, NodeNetwork as _,
};
use podlab::kubelet::configuration::{
    self as _, CrashLoopBackOff as _, KubeletConfiguration as _, Settings as _, ShutdownGroup as _,
};
use podlab::kubelet::container_config::{self as _, ConfigError as _, amount as _};
use podlab::kubelet::container_slot::{
    self as _, ContainerSlot as _, Role as _, WaitingReason as _,
};
use podlab::kubelet::container_start::{self as _};
use podlab::kubelet::cpu_manager::{self as _, CpuManager as _};
use podlab::kubelet::csi_node::{self as _, CsiNodeReporter as _};
use podlab::kubelet::dispatch::{self as _};
use podlab::kubelet::environment::{
    self as _, Variables as _, container_variables as _, expand as _,
};
use podlab::kubelet::ephemeral::{self as _, count as _, merged as _};
use podlab::kubelet::eviction::local_storage::{self as _, has_limits as _, over_limit as _};
use podlab::kubelet::eviction::manager::{
    self as _, EvictionManager as _, Pressure as _, evict as _,
};
use podlab::kubelet::eviction::message::{self as _, eviction_message as _};
use podlab::kubelet::eviction::ranking::{
    self as _, Rank as _, disk_of as _, is_evictable as _, rank as _,
};
use podlab::kubelet::eviction::threshold::{
    self as _, Amount as _, Observation as _, Resource as _, Signal as _, Threshold as _,
};
use podlab::kubelet::eviction::{
    self as _, Amount as _, EvictionManager as _, Observation as _, Pressure as _, Resource as _,
    Signal as _, Threshold as _,
};
use podlab::kubelet::hook::{self as _, HookResult as _, HookRun as _, port_number as _};
use podlab::kubelet::host::{self as _, Host as _};
use podlab::kubelet::image_gc::{self as _, ImageGc as _, remove_unused as _};
use podlab::kubelet::image_pull::{self as _, ImageState as _};
use podlab::kubelet::ipam::{self as _, Ipam as _};
use podlab::kubelet::kill::{self as _, Kill as _, KillPhase as _};
use podlab::kubelet::kubelet::{self as _, Kubelet as _};
use podlab::kubelet::manifests::{self as _, MANIFEST_DIR as _, Manifests as _, read as _};
use podlab::kubelet::mounts::{self as _};
use podlab::kubelet::node_lease::{self as _, NodeLease as _};
use podlab::kubelet::node_shutdown::{self as _, NodeShutdown as _, Terminations as _};
use podlab::kubelet::node_status::{self as _, NodePreset as _, NodeStatusReporter as _};
use podlab::kubelet::object_cache::{self as _, ObjectCache as _};
use podlab::kubelet::pleg::{self as _, Pleg as _};
use podlab::kubelet::pod_status::{self as _};
use podlab::kubelet::pod_worker::{
    self as _, Activity as _, PodSandbox as _, PodWorker as _, Source as _, Stage as _,
    StatusReport as _, Step as _, Termination as _, Workers as _,
};
use podlab::kubelet::preemption::{self as _, is_critical as _, preempt as _, victims as _};
use podlab::kubelet::probe::{
    self as _, Attempt as _, ProbeKind as _, ProbeResult as _, ProbeWorker as _,
    parse_timer_number as _,
};
use podlab::kubelet::probe_result::{self as _, interpret as _};
use podlab::kubelet::pull_secrets::{self as _, are_known as _, credentials as _};
use podlab::kubelet::qos::{self as _, SYSTEM_CRITICAL as _, oom_score_adj as _};
use podlab::kubelet::recovery::{self as _, adopt_running as _};
use podlab::kubelet::resize::{self as _, CONDITIONS as _, Resize as _};
use podlab::kubelet::restart_policy::{
    self as _, may_restart_all as _, policy as _, should_restart as _, should_restart_all as _,
    should_restart_init as _,
};
use podlab::kubelet::sandbox::{self as _};
use podlab::kubelet::service_env::{self as _, ServiceEnvCache as _};
use podlab::kubelet::shared::purpose::{
    self as _, CSI_NODE as _, FIRST_STATUS as _, FOLLOW as _, LEASE as _, NODE_STATUS as _,
    PLEG as _, POD as _, PROBE as _, SHUTDOWN as _,
};
use podlab::kubelet::shared::{
    self as _, Call as _, Owners as _, PodNumber as _, Requester as _, Scope as _, Shared as _,
};
use podlab::kubelet::static_pods::{
    self as _, MIRROR_ANNOTATION as _, create_mirror as _, from_manifest as _, is_mirror as _,
    on_manifest_removed as _, on_mirror as _, on_outcome as _,
};
use podlab::kubelet::status_manager::{self as _};
use podlab::kubelet::streams::{
    self as _, StreamId as _, StreamInput as _, Streams as _, attach as _, exec as _,
    exec_target as _, follow as _, logs as _, on_follow_timer as _, write_input as _,
};
use podlab::kubelet::summary::{self as _};
use podlab::kubelet::sync_pod::{self as _};
use podlab::kubelet::termination::{self as _};
use podlab::kubelet::termination_message::{self as _, of as _};
use podlab::kubelet::trace_path::{self as _, TracePath as _};
use podlab::kubelet::volume_manager::{self as _, PodVolumes as _};
use podlab::kubelet::{
    self as _, ContainerCounters as _, Counters as _, Delays as _, Host as _, Kubelet as _,
    KubeletConfig as _, KubeletConfiguration as _, Limits as _, NodeInfo as _, NodeNetwork as _,
    NodePreset as _, ResourceMetrics as _, StreamId as _, StreamInput as _,
};
use podlab::machine::command::allocate::{self as _, dd as _, fallocate as _};
use podlab::machine::command::basics::{
    self as _, START_UNIX_SECONDS as _, basename as _, dirname as _, pwd as _, which as _,
};
use podlab::machine::command::copy_move::{self as _, cp as _, mv as _};
use podlab::machine::command::crictl::{self as _, crictl as _};
use podlab::machine::command::date::{self as _, date as _};
use podlab::machine::command::du::{self as _, du as _};
use podlab::machine::command::echo::{self as _, echo as _};
use podlab::machine::command::expr::{self as _, expr as _};
use podlab::machine::command::files::{
    self as _, ln as _, mkdir as _, mktemp as _, rm as _, rmdir as _, touch as _,
};
use podlab::machine::command::filter::arguments::{self as _, Arguments as _};
use podlab::machine::command::filter::base64::{self as _, Base64 as _};
use podlab::machine::command::filter::checksum::{self as _, Checksum as _};
use podlab::machine::command::filter::grep::{self as _, Grep as _};
use podlab::machine::command::filter::layout::{self as _, Layout as _};
use podlab::machine::command::filter::od::{self as _, Od as _};
use podlab::machine::command::filter::parse::{
    self as _, FileSelection as _, FilterCommand as _, parse_filter as _, sed_script as _,
};
use podlab::machine::command::filter::sed::{self as _, Sed as _};
use podlab::machine::command::filter::sort::{self as _, Sort as _};
use podlab::machine::command::filter::wc::{self as _, Wc as _};
use podlab::machine::command::filter::{
    self as _, Filter as _, FilterCommand as _, parse_filter as _,
};
use podlab::machine::command::ip::{self as _, ip as _};
use podlab::machine::command::kill::{self as _, kill as _};
use podlab::machine::command::ls::{self as _, ls as _};
use podlab::machine::command::memory::{self as _, free as _};
use podlab::machine::command::mounts::{self as _, df as _, mount as _};
use podlab::machine::command::net::{self as _, NetTool as _};
use podlab::machine::command::netstat::{self as _, netstat as _, ss as _};
use podlab::machine::command::permissions::{self as _, apply_mode as _, chmod as _, chown as _};
use podlab::machine::command::printf::{self as _, printf as _};
use podlab::machine::command::promtool::{self as _, promtool as _};
use podlab::machine::command::ps::{self as _, pgrep as _, pidof as _, ps as _};
use podlab::machine::command::readlink::{self as _, readlink as _};
use podlab::machine::command::resolve::{
    self as _, Resolution as _, Resolver as _, resolve_locally as _,
};
use podlab::machine::command::run::{self as _, ToolProcess as _};
use podlab::machine::command::sed_in_place::{self as _, edit_in_place as _};
use podlab::machine::command::stat::{self as _, stat as _};
use podlab::machine::command::sysctl::{self as _, sysctl as _};
use podlab::machine::command::system_info::{
    self as _, hostname as _, id as _, nproc as _, printenv as _, uname as _, whoami as _,
};
use podlab::machine::command::tar::{self as _, Tar as _};
use podlab::machine::command::test::{self as _, binary as _, test as _, unary as _};
use podlab::machine::command::{
    self as _, CommandError as _, Context as _, INNER_NEWLINE as _, ToolProcess as _,
    run_immediate as _,
};
use podlab::machine::cri::certificate::{self as _, Certificate as _, VerifyError as _};
use podlab::machine::cri::container::{
    self as _, Cgroup as _, ContainerConfig as _, ContainerState as _, ContainerStatus as _,
    ExecConfig as _, Exit as _, ExitReason as _, Expectations as _, LogLine as _, LogStream as _,
    Mount as _, MountSource as _, ProcessInfo as _, StreamOptions as _, Usage as _,
    VolumeOptions as _,
};
use podlab::machine::cri::error::{self as _, RuntimeError as _};
use podlab::machine::cri::event::{self as _, MachineEvent as _, MachineEventKind as _};
use podlab::machine::cri::id::{self as _, VolumeHandle as _};
use podlab::machine::cri::image::{
    self as _, Credentials as _, ImageInfo as _, Registries as _, RegistryState as _,
};
use podlab::machine::cri::privileges::{self as _, Privileges as _, SecurityProfile as _};
use podlab::machine::cri::sandbox::{
    self as _, DnsConfig as _, MachineConfig as _, PortMapping as _, SandboxConfig as _,
};
use podlab::machine::cri::service_variables::{self as _, ServiceVariables as _};
use podlab::machine::cri::signal_outcome::{
    self as _, ProcessExit as _, SignalOutcome as _, SignalRecord as _, SignalSender as _,
};
use podlab::machine::cri::socket::{
    self as _, Connection as _, ConntrackTable as _, DnsData as _, DnsOutcome as _, DnsRecord as _,
    HttpRequest as _, HttpResponse as _, Outgoing as _, OutgoingResult as _, RAW_TCP as _,
    RecordType as _, SocketOutcome as _, UDP as _, resolved_address as _,
};
use podlab::machine::cri::{self as _, ServiceVariables as _};
use podlab::machine::csi::{
    self as _, Lookup as _, MountedVolume as _, VolumeCleanup as _, VolumeError as _,
    VolumeObjects as _, VolumePlugins as _, VolumeRequest as _,
};
use podlab::machine::data::etcd::{
    self as _, Call as _, DATABASE_FILE as _, Database as _, Entry as _, EtcdRequest as _,
    EtcdResponse as _, Member as _, MemberStatus as _, PEER_PORT as _, PORT as _, PROTOCOL as _,
    Restore as _, Snapshot as _,
};
use podlab::machine::data::host::{self as _, HostCall as _, HostReply as _, TOOLS as _};
use podlab::machine::data::{self as _, Kept as _};
use podlab::machine::fs::device::{
    self as _, CHARACTER_DEVICE as _, TMPFS_SIZE as _, directory as _, random_bytes as _,
};
use podlab::machine::fs::errno::{self as _, Errno as _};
use podlab::machine::fs::host::{self as _, root_filesystem as _};
use podlab::machine::fs::path::{self as _, absolute as _, base_name as _, parts as _};
use podlab::machine::fs::tree::{
    self as _, Content as _, Directory as _, File as _, Meta as _, Node as _,
};
use podlab::machine::fs::view::{
    self as _, Disk as _, NodeRef as _, POD_FILES as _, ResolvedPath as _, SETGID as _,
    SETUID as _, Tree as _, View as _,
};
use podlab::machine::fs::volume::{self as _, Volume as _, Volumes as _};
use podlab::machine::fs::write::{self as _};
use podlab::machine::fs::{
    self as _, Content as _, Directory as _, Disk as _, Errno as _, File as _, Meta as _,
    Node as _, View as _, Volume as _, Volumes as _,
};
use podlab::machine::image::catalogue::{self as _, Catalogue as _, DEFAULT_PATH as _, Image as _};
use podlab::machine::image::document::{self as _, read as _};
use podlab::machine::image::executable::{
    self as _, Dialect as _, Executable as _, Flavour as _, Tool as _,
};
use podlab::machine::image::reference::{self as _, Reference as _};
use podlab::machine::image::spec::{
    self as _, Bytes as _, CpuSpec as _, EndSpec as _, FileSpec as _, FullFileSpec as _,
    ImageSpec as _, ListenSpec as _, LogSpec as _, Login as _, MemorySpec as _, NeedSpec as _,
    ProgramSpec as _, ReactionSpec as _, RequiredEnv as _, RouteSpec as _, Span as _,
    TellSpec as _, Template as _, parse_bytes as _, parse_cpu as _, parse_duration as _,
};
use podlab::machine::image::store::{self as _, Pull as _, Store as _};
use podlab::machine::image::units::{
    self as _, Bytes as _, Span as _, Template as _, parse_bytes as _, parse_cpu as _,
    parse_duration as _,
};
use podlab::machine::image::{
    self as _, Catalogue as _, Dialect as _, Executable as _, Image as _, ImageSpec as _,
    ProgramSpec as _, Reference as _, Tool as _,
};
use podlab::machine::kernel::cgroup::{self as _, CFS_PERIOD as _, format_cpu_list as _};
use podlab::machine::kernel::children::{self as _};
use podlab::machine::kernel::container::{self as _, Container as _, Environment as _, Log as _};
use podlab::machine::kernel::cpu::{
    self as _, BUILTIN_COST as _, CpuAccount as _, EXEC_COST as _, FORK_COST as _, KIB_COST as _,
};
use podlab::machine::kernel::descriptor::{
    self as _, FileHandle as _, OpenFile as _, OpenId as _, OpenKind as _, OpenMode as _,
    Pipe as _, PipeId as _, ReadOutcome as _, WriteOutcome as _,
};
use podlab::machine::kernel::environment::{self as _, Variables as _};
use podlab::machine::kernel::exec::{self as _, Session as _, SessionIo as _, StdinSink as _};
use podlab::machine::kernel::exit::{self as _};
use podlab::machine::kernel::host_system::{
    self as _, HAIRPIN_MODE as _, HostSystem as _, SystemService as _,
};
use podlab::machine::kernel::line_editor::{self as _, KeyOutcome as _, LineEditor as _};
use podlab::machine::kernel::process::{
    self as _, Body as _, ExitStatus as _, HostPid as _, PidNamespace as _, Process as _,
    ProcessState as _, SignalSet as _, WaitReason as _,
};
use podlab::machine::kernel::run::{self as _, Step as _};
use podlab::machine::kernel::sandbox::{self as _, Sandbox as _};
use podlab::machine::kernel::shared::{self as _, Shared as _, Timer as _};
use podlab::machine::kernel::signals::{self as _};
use podlab::machine::kernel::sockets::{self as _, OpenConnection as _, PendingRequest as _};
use podlab::machine::kernel::spawn::{self as _, ResolvedCommand as _, SpawnConfig as _};
use podlab::machine::kernel::terminal::{self as _, Terminal as _, TerminalOwner as _};
use podlab::machine::kernel::{
    self as _, Body as _, Container as _, HostPid as _, Kernel as _, Process as _, Sandbox as _,
    Shared as _, Timer as _, UMASK as _,
};
use podlab::machine::program::builtin::{self as _, BuiltinKind as _};
use podlab::machine::program::lifecycle::{self as _, Program as _, write_line as _};
use podlab::machine::program::prometheus::alert::{
    self as _, AlertInstance as _, Alerts as _, Rule as _,
};
use podlab::machine::program::prometheus::api::{self as _, format_series as _};
use podlab::machine::program::prometheus::configuration::{
    self as _, Configuration as _, Job as _, Relabel as _, Role as _, parse_rules as _,
};
use podlab::machine::program::prometheus::evaluate::{self as _, Value as _, evaluate as _};
use podlab::machine::program::prometheus::function::{
    self as _, is_known as _, over_time as _, quantile as _, takes_range as _,
};
use podlab::machine::program::prometheus::monitor::{self as _, Monitor as _, ScrapeResult as _};
use podlab::machine::program::prometheus::parse::{self as _, parse as _};
use podlab::machine::program::prometheus::query::{
    self as _, Aggregate as _, Binary as _, Group as _, Matcher as _, Operator as _, Query as _,
};
use podlab::machine::program::prometheus::series::{
    self as _, Labels as _, NAME as _, Store as _, labels as _,
};
use podlab::machine::program::prometheus::{
    self as _, AlertInstance as _, Job as _, Labels as _, Monitor as _, Role as _,
};
use podlab::machine::program::serve::{self as _};
use podlab::machine::program::template::{self as _, Scope as _};
use podlab::machine::program::{self as _, Program as _, write_line as _};
use podlab::machine::runtime::component::{self as _};
use podlab::machine::runtime::containers::{self as _};
use podlab::machine::runtime::cpu::{self as _};
use podlab::machine::runtime::images::{self as _};
use podlab::machine::runtime::login::{self as _, Login as _};
use podlab::machine::runtime::sandboxes::{self as _};
use podlab::machine::runtime::sessions::{self as _};
use podlab::machine::runtime::sockets::{self as _};
use podlab::machine::runtime::terminated::{self as _, TerminationRecord as _};
use podlab::machine::runtime::usage::{self as _};
use podlab::machine::runtime::volumes::{self as _};
use podlab::machine::runtime::{self as _, Machine as _};
use podlab::machine::security::{self as _, Confinement as _, Syscall as _};
use podlab::machine::shell::arithmetic::{self as _, Variables as _, evaluate as _};
use podlab::machine::shell::assign::{self as _, ExpandedAssignment as _, Value as _};
use podlab::machine::shell::ast::{
    self as _, AndOrList as _, AssignedValue as _, Assignment as _, CaseBranch as _,
    CaseTerminator as _, Colon as _, Command as _, Compound as _, Connector as _, Extent as _,
    Function as _, Item as _, List as _, Name as _, Operation as _, Parameter as _, Part as _,
    Pipeline as _, Quotes as _, Redirect as _, RedirectAction as _, Simple as _, Test as _,
    Word as _,
};
use podlab::machine::shell::builtin::read::{self as _, ReadRequest as _};
use podlab::machine::shell::builtin::{self as _, Outcome as _, is_builtin as _, is_special as _};
use podlab::machine::shell::compound::{self as _};
use podlab::machine::shell::escape::{
    self as _, ansi_c as _, quote as _, quote_always as _, quote_for_ash as _, unescape as _,
    unescape_backquoted as _, unescape_with as _,
};
use podlab::machine::shell::expand::{
    self as _, Expander as _, Memo as _, MemoValue as _, Pause as _, Piece as _, PieceKind as _,
};
use podlab::machine::shell::fork::{self as _};
use podlab::machine::shell::frame::{
    self as _, Frame as _, SavedDescriptors as _, ScriptCursor as _, ScriptOrigin as _,
    Shadowed as _,
};
use podlab::machine::shell::glob::{self as _, expand_path as _};
use podlab::machine::shell::interactive::{self as _, InputBuffer as _};
use podlab::machine::shell::parameter::{self as _};
use podlab::machine::shell::parse::{
    self as _, KEYWORDS as _, Parser as _, SyntaxError as _, SyntaxErrorKind as _,
    name_length as _, parse as _, parse_partial as _,
};
use podlab::machine::shell::pattern::{
    self as _, Pattern as _, escape as _, is_pattern as _, matches as _,
};
use podlab::machine::shell::positional::{self as _, Positional as _};
use podlab::machine::shell::redirect::{self as _, Target as _};
use podlab::machine::shell::simple::{self as _};
use podlab::machine::shell::start::{self as _, read_script as _};
use podlab::machine::shell::state::{
    self as _, Job as _, OPTIONS as _, Options as _, State as _, Subscript as _,
    TrapCondition as _, Variable as _,
};
use podlab::machine::shell::step::{self as _, Flow as _, HEAP_MAX as _};
use podlab::machine::shell::string_ops::{
    self as _, Replacement as _, substring as _, trim_prefix as _, trim_suffix as _,
};
use podlab::machine::shell::trace::{self as _};
use podlab::machine::shell::wait::{self as _, strsignal as _};
use podlab::machine::shell::{self as _, Frame as _, Shell as _, State as _, is_keyword as _};
use podlab::machine::signal::{self as _, DefaultAction as _, Signal as _, UnknownSignal as _};
use podlab::machine::{
    self as _, Catalogue as _, Happening as _, Lookup as _, Machine as _, MountedVolume as _,
    Signal as _, TerminationRecord as _, VolumeCleanup as _, VolumeError as _, VolumeObjects as _,
    VolumePlugins as _, VolumeRequest as _,
};
use podlab::model::admissionregistration::{self as _};
use podlab::model::age::{
    self as _, UNKNOWN as _, human_age as _, human_duration as _, human_seconds as _,
    short_human_duration as _,
};
use podlab::model::api_types::{
    self as _, Cardinality as _, Field as _, Fields as _, META as _, Message as _, MessageId as _,
    Type as _,
};
use podlab::model::apiextensions::{self as _};
use podlab::model::apiregistration::{self as _};
use podlab::model::apps::{self as _, Deployment as _, ReplicaSet as _};
use podlab::model::authentication::{self as _};
use podlab::model::authorization::{self as _};
use podlab::model::autoscaling::{self as _};
use podlab::model::batch::{self as _};
use podlab::model::cel::authorizer::{self as _, AccessCheck as _, CelAuthorizer as _};
use podlab::model::cel::field_check::{self as _, undefined_fields as _};
use podlab::model::cel::type_check::{self as _, Declarations as _, infer_type as _};
use podlab::model::cel::value::{
    self as _, Any as _, List as _, Map as _, MapSource as _, count as _, entries_of as _,
    flag as _, from_json as _, number as _, text as _, to_json as _,
};
use podlab::model::cel::{
    self as _, AccessCheck as _, CelAuthorizer as _, Constructed as _, EvalError as _, Scope as _,
    check as _, construct as _, evaluate as _, evaluate_bool as _, evaluate_condition as _,
};
use podlab::model::certificates::{self as _};
use podlab::model::claim::{self as _, name_for as _, pending_size as _};
use podlab::model::conversion::{self as _, to_served as _, to_stored as _};
use podlab::model::coordination::{self as _};
use podlab::model::core::{self as _};
use podlab::model::cron::{self as _, CronError as _, Schedule as _};
use podlab::model::csi_migration::{
    self as _, AWS_EBS_DRIVER as _, GCE_PD_DRIVER as _, ZONE_LABEL as _, disk_name as _,
    driver_of as _, inline_source as _, persistent_source as _,
};
use podlab::model::custom_kind::{
    self as _, CellSource as _, CustomInfo as _, CustomKind as _, is_established as _,
    kinds_of as _, kinds_of_spec as _,
};
use podlab::model::custom_object::{self as _, CustomObject as _};
use podlab::model::custom_schema::{
    self as _, apply_defaults as _, child_path as _, field as _, items as _, prune as _,
};
use podlab::model::decode::{self as _, DecodeError as _, decode as _};
use podlab::model::discovery::{self as _};
use podlab::model::downward::{self as _, container as _, field as _, resource as _};
use podlab::model::feature_gates::{self as _, FeatureGates as _};
use podlab::model::fidelity::{self as _, Level as _, Row as _, markdown as _, rows as _};
use podlab::model::field_selector::{
    self as _, FieldSelector as _, FieldSelectorError as _, FieldTerm as _,
};
use podlab::model::fields::{
    self as _, Comparison as _, FieldSet as _, MergeSchema as _, PathElement as _, Scalar as _,
    gather as _, merge as _, remove as _, validate as _,
};
use podlab::model::flowcontrol::{self as _};
use podlab::model::gateway::{
    self as _, AllowedRoutes as _, BackendRef as _, GROUP as _, GatewayClassSpec as _,
    GatewaySpec as _, HeaderModifier as _, HttpRouteFilter as _, HttpRouteMatch as _,
    HttpRouteRule as _, HttpRouteSpec as _, HttpRouteTimeouts as _, Listener as _,
    ListenerTls as _, PathModifier as _, Pattern as _, Reference as _, ReferenceGrantSpec as _,
    RequestRedirect as _, RouteNamespaces as _, spec as _,
};
use podlab::model::go_dump::{
    self as _, dump as _, fnv32 as _, fnv32a as _, fnv128a as _, safe_encode as _,
};
use podlab::model::json_error::{self as _, describe as _, describe_base64 as _};
use podlab::model::json_read::{self as _, Parsed as _, parse as _};
use podlab::model::json_text::{self as _, compact as _, indent as _, pretty as _};
use podlab::model::jsonpath::custom_columns::{self as _, ColumnsError as _, CustomColumns as _};
use podlab::model::jsonpath::{self as _, JsonPathError as _, Template as _, format_value as _};
use podlab::model::jwt::{
    self as _, AUTOMOUNT_TTL_SECONDS as _, EXTENDED_TTL_SECONDS as _, Key as _, LEGACY_CLAIMS as _,
    LEGACY_ISSUER as _, Signer as _, unverified_claims as _,
};
use podlab::model::key::{self as _, ObjectKey as _};
use podlab::model::kind::{self as _, Column as _, KindInfo as _, Scope as _};
use podlab::model::lazy_meta::{self as _, CompactMeta as _, LazyMeta as _};
use podlab::model::meta::{self as _, Meta as _, controller_reference as _, is_same_text as _};
use podlab::model::metav1::{self as _, IntOrString as _, WireQuantity as _};
use podlab::model::metrics::{
    self as _, API_SERVICE as _, GROUP as _, NodeMetrics as _, PodMetrics as _, SampleWindow as _,
    Usage as _, VERSION as _, is_metrics as _, kinds as _, metadata_for as _, node_metrics as _,
    pod_metrics as _,
};
use podlab::model::names::{
    self as _, LABEL_LENGTH_MAX as _, PORT_NAME_LENGTH_MAX as _, SUBDOMAIN_LENGTH_MAX as _,
    cidr as _, config_map_key as _, dns1035_label as _, dns1123_label as _, dns1123_subdomain as _,
    endpoint_ip as _, env_var_name as _, http_header as _, in_range as _, ip as _, label_key as _,
    label_value as _, mask_trailing_dash as _, path_segment_name as _, percent as _,
    port_name as _, port_number as _, wildcard_dns1123_subdomain as _,
};
use podlab::model::networking::{self as _};
use podlab::model::node::{self as _, NodeExt as _};
use podlab::model::node_api::{self as _};
use podlab::model::node_selector::{self as _, NodeTerms as _};
use podlab::model::object::{self as _, Resource as _};
use podlab::model::omit_empty::{self as _, strip as _};
use podlab::model::ordered_json::{self as _, encode as _, encode_patched as _};
use podlab::model::packed::{self as _, PackedObject as _, Packer as _};
use podlab::model::patch::{
    self as _, PatchError as _, Schema as _, apply_json as _, apply_merge as _,
    apply_strategic as _, go_print as _, merge_three_way as _, merge_two_way as _, three_way as _,
    two_way as _,
};
use podlab::model::per_pod_spec::{
    self as _, PerPodSpec as _, TOKEN_VOLUME_PREFIX as _, TOKEN_VOLUME_SUFFIX_LENGTH as _,
};
use podlab::model::pod::{self as _, Pod as _};
use podlab::model::pod_event::{
    self as _, Api as _, PodEvent as _, Report as _, StoredPodEvent as _, Text as _,
    event_name as _, event_namespace as _, reference as _,
};
use podlab::model::pod_phase::{self as _, PodPhase as _};
use podlab::model::pod_status::{
    self as _, CompactCondition as _, CompactContainer as _, CompactStatus as _,
    ConditionState as _, ContainerList as _, Extras as _, Instance as _, LazyPodStatus as _,
    Reason as _, STANDARD_CONDITIONS as _, State as _,
};
use podlab::model::policy::{self as _};
use podlab::model::quantity::{self as _, Format as _, Quantity as _, QuantityError as _};
use podlab::model::rbac::{self as _};
use podlab::model::removed_api::{self as _, still_served as _};
use podlab::model::resource::{self as _};
use podlab::model::resources::{
    self as _, DEFAULT_MEMORY as _, DEFAULT_MILLI_CPU as _, NonZeroRequests as _, QosClass as _,
    Resources as _, is_sidecar as _, non_zero_requests as _, pod_limits as _, pod_requests as _,
    qos_class as _,
};
use podlab::model::runtime_id::{self as _, hexadecimal as _};
use podlab::model::scheduling::{self as _};
use podlab::model::schema::{self as _, resolve as _};
use podlab::model::selector::{
    self as _, Labels as _, Operator as _, Requirement as _, Selector as _, SelectorError as _,
    format_labels as _, format_typed as _,
};
use podlab::model::storage::{self as _};
use podlab::model::suggest::{self as _, closest as _, edit_distance as _};
use podlab::model::time::{
    self as _, EPOCH_UNIX_SECONDS as _, TimeZone as _, Timestamp as _, age as _, file_time as _,
    micro_time as _, rfc3339_in as _, sim_time as _, time as _, timestamp as _, zone as _,
};
use podlab::model::toleration::{self as _, is_tolerated as _, taint_text as _, tolerates as _};
use podlab::model::unified_diff::{self as _, unified as _, unified_difflib as _};
use podlab::model::value_reader::{self as _, from_value as _, read as _};
use podlab::model::version::{self as _, KUBELET_SKEW_MAX as _, Version as _};
use podlab::model::yaml::error::{self as _, ReadError as _};
use podlab::model::yaml::highlight::{self as _, Class as _, Piece as _, highlight as _};
use podlab::model::yaml::span::{
    self as _, EntrySpan as _, Place as _, Span as _, Spans as _, pointer_of_field as _,
};
use podlab::model::yaml::writer::{
    self as _, general_number_text as _, number_text as _, write as _,
};
use podlab::model::yaml::{
    self as _, Class as _, Document as _, Duplicate as _, EntrySpan as _, Piece as _, Place as _,
    ReadError as _, Span as _, Spans as _, general_number_text as _, highlight as _,
    number_text as _, read as _, write as _,
};
use podlab::model::{
    self as _, ByteString as _, Column as _, CustomKind as _, CustomObject as _, DecodeError as _,
    FieldSelector as _, KUBERNETES_VERSION as _, Kind as _, KindInfo as _, LazyMeta as _,
    LazyPodStatus as _, Meta as _, Object as _, ObjectKey as _, Pod as _, PodPhase as _,
    Quantity as _, RawExtension as _, Resource as _, Resources as _, Scope as _, Selector as _,
    decode as _, from_value as _,
};
use podlab::monitoring::api_services::{self as _, ApiServices as _};
use podlab::monitoring::heapster::{self as _, Heapster as _};
use podlab::monitoring::metrics_server::{self as _, MetricsServer as _, unavailable as _};
use podlab::monitoring::points::{self as _, Batch as _, PodName as _, Point as _, Points as _};
use podlab::monitoring::{
    self as _, ApiServices as _, Batch as _, Heapster as _, MetricsServer as _, Point as _,
};
use podlab::network::balancer::haproxy::{self as _, HaProxy as _};
use podlab::network::balancer::ingress_nginx::{self as _, IngressNginx as _};
use podlab::network::balancer::routing::{
    self as _, AccessLogEntry as _, HeaderChange as _, HttpBalancer as _, RoutingDecision as _,
    Upstream as _, UpstreamError as _, header as _,
};
use podlab::network::balancer::traefik::{self as _, Traefik as _};
use podlab::network::balancer::{
    self as _, AccessLogEntry as _, HaProxy as _, HttpBalancer as _, IngressNginx as _,
    RoutingDecision as _, Traefik as _, Upstream as _, UpstreamError as _,
};
use podlab::network::dns::core_dns::{self as _, CoreDns as _};
use podlab::network::dns::corefile::{
    self as _, Block as _, CorefileError as _, Directive as _, parse as _,
};
use podlab::network::dns::external::{self as _, ExternalDns as _};
use podlab::network::dns::kubernetes::{self as _, Kubernetes as _, PodMode as _};
use podlab::network::dns::query::{
    self as _, NameServers as _, Query as _, QueryResult as _, Reply as _,
};
use podlab::network::dns::usage::{self as _, RecentQuery as _, ServerUsage as _};
use podlab::network::dns::{
    self as _, CoreDns as _, ExternalDns as _, Kubernetes as _, NameServers as _, Query as _,
    QueryResult as _, RecentQuery as _, Reply as _, ServerUsage as _,
};
use podlab::network::endpoint::{
    self as _, Endpoint as _, Endpoints as _, Hints as _, SliceChange as _, SliceIndex as _,
};
use podlab::network::load::client::{self as _, Connection as _, Load as _, NextAction as _};
use podlab::network::load::latency::{self as _, Latency as _};
use podlab::network::load::outcome::{self as _, LoadStats as _, Outcome as _};
use podlab::network::load::spec::{self as _, LoadSource as _, LoadSpec as _};
use podlab::network::load::{
    self as _, Connection as _, Latency as _, Load as _, LoadSource as _, LoadSpec as _,
    LoadStats as _, NextAction as _, Outcome as _,
};
use podlab::network::metallb::{self as _, MetalLb as _};
use podlab::network::network::{self as _, CLUSTER_DNS as _, CLUSTER_DOMAIN as _, Network as _};
use podlab::network::plugin::{
    self as _, ETHERNET_MTU as _, Model as _, Plugin as _, TCP_IP_HEADER_BYTES as _,
};
use podlab::network::policies::{self as _, Peer as _, Policies as _};
use podlab::network::proxy::affinity::{self as _};
use podlab::network::proxy::chain::{self as _, path as _};
use podlab::network::proxy::conntrack::{
    self as _, Conntrack as _, TCP_TIMEOUT as _, UDP_STREAM_TIMEOUT as _, UDP_TIMEOUT as _,
};
use podlab::network::proxy::cost::{self as _, Cost as _, RuleSetSize as _, compare as _};
use podlab::network::proxy::iptables::{self as _, RuleSet as _, Table as _};
use podlab::network::proxy::ipvs::{self as _, list as _};
use podlab::network::proxy::mode::{self as _, Mode as _, ProxySpec as _};
use podlab::network::proxy::ports::{self as _, ProgrammedPort as _};
use podlab::network::proxy::route::{
    self as _, BlockReason as _, Choice as _, ConnectionSource as _, Pick as _, Route as _,
};
use podlab::network::proxy::{
    self as _, BlockReason as _, Choice as _, ConnectionSource as _, Conntrack as _, Mode as _,
    Pick as _, ProxySpec as _, Route as _,
};
use podlab::network::removed_endpoints::{self as _, RemovedEndpoint as _};
use podlab::network::service_table::{
    self as _, ServiceName as _, ServiceTable as _, Version as _, name_of as _,
};
use podlab::network::verdict::{self as _, Denial as _, Direction as _, Flow as _, in_range as _};
use podlab::network::{
    self as _, AccessLogEntry as _, Asker as _, BlockReason as _, CLUSTER_DNS as _,
    CLUSTER_DOMAIN as _, Choice as _, ConnectionSource as _, CoreDns as _, Denial as _,
    Direction as _, ETHERNET_MTU as _, Endpoint as _, ExternalDns as _, Flow as _, HaProxy as _,
    HttpBalancer as _, IngressNginx as _, Kubernetes as _, Load as _, LoadSource as _,
    LoadSpec as _, LoadStand as _, LoadStats as _, MetalLb as _, Mode as _, NameServers as _,
    Network as _, Outcome as _, Plugin as _, Policies as _, ProxySpec as _, Query as _,
    QueryResult as _, RemovedEndpoint as _, Reply as _, Route as _, RoutingDecision as _,
    Traefik as _, Upstream as _, UpstreamError as _,
};
use podlab::printers::date::{
    self as _, rfc1123 as _, rfc1123_micro as _, since as _, since_micro as _,
};
use podlab::printers::describe::{
    self as _, Related as _, RelatedQuery as _, describe as _, event_age as _, event_line as _,
    pod_template as _, related_queries as _,
};
use podlab::printers::manifest::{
    self as _, complete as _, list as _, value as _, with_managed_fields as _,
};
use podlab::printers::pod_status::{self as _, PodSummary as _};
use podlab::printers::table::{
    self as _, Column as _, access_modes as _, cells as _, certificate_state as _, columns as _,
    node_roles as _,
};
use podlab::printers::tabwriter::{self as _, Spacing as _, TableWriter as _, align as _};
use podlab::printers::{
    self as _, Column as _, PodSummary as _, Related as _, RelatedQuery as _, cells as _,
    columns as _, describe as _,
};
use podlab::scenario::assessment::{
    self as _, Assessment as _, AssessmentKind as _, Score as _, Task as _,
};
use podlab::scenario::catalog::{
    self as _, FILES as _, all as _, find as _, hall as _, sandbox as _,
};
use podlab::scenario::command::{self as _, Command as _, CommandError as _};
use podlab::scenario::draw::{
    self as _, all_exam_tasks as _, exam_name as _, find as _, night_name as _,
};
use podlab::scenario::fault_syntax::{self as _, FAULTS as _, FaultSyntax as _, to_text as _};
use podlab::scenario::goal::breakdown::{self as _, Breakdown as _, Part as _, PartValue as _};
use podlab::scenario::goal::cached_expression::{self as _, CachedExpression as _};
use podlab::scenario::goal::call::{self as _, FUNCTIONS as _, Function as _};
use podlab::scenario::goal::container_exit::{self as _, ContainerExit as _, ContainerExits as _};
use podlab::scenario::goal::expression::{
    self as _, Expression as _, ExpressionError as _, Verdict as _,
};
use podlab::scenario::goal::observed_objects::{self as _, ObservedObjects as _};
use podlab::scenario::goal::{
    self as _, Breakdown as _, CachedExpression as _, ContainerExit as _, ContainerExits as _,
    Expression as _, ExpressionError as _, FUNCTIONS as _, Function as _, ObservedObjects as _,
    Part as _, PartValue as _, Verdict as _,
};
use podlab::scenario::goals::{self as _, GoalError as _, Goals as _, StepGoals as _};
use podlab::scenario::history::{self as _, history as _};
use podlab::scenario::learning_path::{self as _, LearningPath as _, Section as _, all as _};
use podlab::scenario::lesson::{self as _, Lesson as _};
use podlab::scenario::lesson_action::{self as _, LessonAction as _};
use podlab::scenario::lint::finding::{self as _, Finding as _, Severity as _};
use podlab::scenario::lint::{
    self as _, Finding as _, Severity as _, TRACKS as _, is_valid_name as _, lint as _,
    lint_text as _,
};
use podlab::scenario::load::{self as _, LoadError as _, decode as _, load as _};
use podlab::scenario::mutation::{self as _, weaknesses as _};
use podlab::scenario::reference::{
    self as _, Entry as _, addons as _, commands as _, faults as _, fields as _, goals as _,
};
use podlab::scenario::run::{self as _, Run as _, RunError as _, TranscriptEntry as _};
use podlab::scenario::scenario::{self as _, Scenario as _};
use podlab::scenario::schema::{self as _, schema as _};
use podlab::scenario::spec::{
    self as _, ApiVersion as _, Duration as _, FileKind as _, Goal as _, Hint as _, Load as _,
    Metadata as _, Predict as _, ScenarioFile as _, ScenarioSpec as _, Solution as _, Step as _,
    TimelineEntry as _, WrongAnswer as _,
};
use podlab::scenario::step_progress::{
    self as _, Answer as _, GoalState as _, Miss as _, Mistake as _, StepProgress as _,
};
use podlab::scenario::test::{self as _, Check as _, Report as _, check_solution as _, test as _};
use podlab::scenario::text::{self as _, Language as _, Text as _};
use podlab::scenario::timeline::{self as _, Timeline as _};
use podlab::scenario::{
    self as _, Answer as _, Check as _, Command as _, CommandError as _, Finding as _,
    GoalState as _, Language as _, Lesson as _, LessonAction as _, LoadError as _, Miss as _,
    Mistake as _, Report as _, Run as _, RunError as _, Scenario as _, ScenarioFile as _,
    Severity as _, StepProgress as _, Text as _, TranscriptEntry as _, decode as _, lint as _,
    lint_text as _, load as _, schema as _, test as _,
};
use podlab::scheduler::budgets::{self as _, Budgets as _};
use podlab::scheduler::cache::{self as _, Cache as _};
use podlab::scheduler::component::{self as _, Scheduler as _};
use podlab::scheduler::configuration::{
    self as _, Configuration as _, ConfigurationError as _, PluginConfig as _, PluginEntry as _,
    PluginList as _, Plugins as _, ProfileConfiguration as _,
};
use podlab::scheduler::counts::bulk::{self as _, BulkContext as _, Mask as _, PluginCache as _};
use podlab::scheduler::counts::domains::{self as _, Domains as _, Topologies as _};
use podlab::scheduler::counts::tally::{
    self as _, Counter as _, Entries as _, Tallies as _, Tally as _, Weights as _,
};
use podlab::scheduler::counts::{
    self as _, BulkContext as _, Counter as _, Domains as _, Entries as _, Mask as _,
    PluginCache as _, Tallies as _, Tally as _, Topologies as _, Weights as _,
};
use podlab::scheduler::cycle::{
    self as _, Algorithm as _, Placement as _, PluginScores as _, Unplaced as _,
};
use podlab::scheduler::decision::{
    self as _, Attempt as _, AttemptOutcome as _, Decision as _, Decisions as _,
    FilterRejection as _, PreemptionInfo as _, Scores as _, Verdict as _,
};
use podlab::scheduler::demand::constraint::{self as _, Constraint as _};
use podlab::scheduler::demand::host_port::{self as _, HostPort as _};
use podlab::scheduler::demand::term::{self as _, PodTerms as _, Term as _};
use podlab::scheduler::demand::{
    self as _, Constraint as _, Demand as _, Demands as _, HostPort as _, PodTerms as _, Term as _,
};
use podlab::scheduler::explain::{self as _, Counterfactual as _, explain as _};
use podlab::scheduler::framework::cycle_state::{self as _, CycleState as _};
use podlab::scheduler::framework::diagnosis::{
    self as _, Diagnosis as _, FitError as _, NodeOutcome as _, Pattern as _, histogram as _,
};
use podlab::scheduler::framework::event::{self as _, ClusterEvent as _, Hint as _};
use podlab::scheduler::framework::plugin::{
    self as _, Bulk as _, Enqueue as _, Filter as _, Plugin as _, PostFilter as _,
    PostFilterContext as _, PostFilterFailure as _, PostFilterOutcome as _, PreBind as _,
    PreEnqueue as _, PreFilter as _, PreFilterOutcome as _, Reserve as _, Score as _,
    VolumeReservation as _,
};
use podlab::scheduler::framework::profile::{
    self as _, PluginSet as _, PreFilterResult as _, Profile as _,
};
use podlab::scheduler::framework::profiles::{self as _, Profiles as _};
use podlab::scheduler::framework::status::{self as _, Code as _, Reason as _, Rejection as _};
use podlab::scheduler::framework::{
    self as _, Bulk as _, ClusterEvent as _, Code as _, CycleState as _, Diagnosis as _,
    Enqueue as _, Filter as _, FitError as _, Hint as _, NodeOutcome as _, Pattern as _,
    Plugin as _, PluginSet as _, PostFilter as _, PostFilterContext as _, PostFilterFailure as _,
    PostFilterOutcome as _, PreBind as _, PreEnqueue as _, PreFilter as _, PreFilterOutcome as _,
    Profile as _, Profiles as _, Reason as _, Rejection as _, Reserve as _, Score as _,
    VolumeReservation as _,
};
use podlab::scheduler::namespaces::{self as _, Namespaces as _};
use podlab::scheduler::node_info::{self as _, NodeInfo as _, NodeUsage as _};
use podlab::scheduler::plugins::default_preemption::{self as _, DefaultPreemption as _};
use podlab::scheduler::plugins::dynamic_resources::{self as _, DynamicResources as _};
use podlab::scheduler::plugins::image_locality::{self as _, ImageLocality as _};
use podlab::scheduler::plugins::inter_pod_affinity::{
    self as _, InterPodAffinity as _, REASON_AFFINITY as _, REASON_ANTI_AFFINITY as _,
    REASON_EXISTING as _,
};
use podlab::scheduler::plugins::node_affinity::{
    self as _, NodeAffinity as _, REASON as _, REASON_CONFLICT as _, REASON_ENFORCED as _,
    fits as _,
};
use podlab::scheduler::plugins::node_declared_features::{
    self as _, NodeDeclaredFeatures as _, REASON as _, declared as _,
};
use podlab::scheduler::plugins::node_name::{self as _, NodeName as _, REASON as _};
use podlab::scheduler::plugins::node_ports::{
    self as _, NodePorts as _, REASON as _, share_a_port as _,
};
use podlab::scheduler::plugins::node_resources_balanced_allocation::{
    self as _, NodeResourcesBalancedAllocation as _,
};
use podlab::scheduler::plugins::node_resources_fit::{
    self as _, NodeResourcesFit as _, Shortage as _, TOO_MANY_PODS as _, shortages as _,
};
use podlab::scheduler::plugins::node_unschedulable::{
    self as _, NodeUnschedulable as _, REASON as _, TAINT_KEY as _,
};
use podlab::scheduler::plugins::node_volume_limits::{
    self as _, NodeVolumeLimits as _, REASON as _,
};
use podlab::scheduler::plugins::pod_topology_spread::{
    self as _, Defaults as _, PodTopologySpread as _, REASON as _, REASON_LABEL as _,
};
use podlab::scheduler::plugins::priority_sort::{self as _, Rank as _, rank as _};
use podlab::scheduler::plugins::real_use::{
    self as _, CPU_USE as _, MEMORY_USE as _, NAME as _, RealUse as _, annotations as _,
};
use podlab::scheduler::plugins::scheduling_gates::{self as _, SchedulingGates as _};
use podlab::scheduler::plugins::scoring_strategy::{
    self as _, ScoringStrategy as _, Strategy as _,
};
use podlab::scheduler::plugins::taint_toleration::{
    self as _, REASON as _, TaintToleration as _, untolerated as _,
};
use podlab::scheduler::plugins::volume_binding::{
    self as _, REASON_NO_SUCH_VOLUME as _, REASON_NO_VOLUME as _, REASON_NODE_CONFLICT as _,
    REASON_UNBOUND as _, VolumeBinding as _,
};
use podlab::scheduler::plugins::volume_restrictions::{
    self as _, REASON_CLAIM as _, REASON_DISK as _, VolumeRestrictions as _,
};
use podlab::scheduler::plugins::volume_zone::{self as _, REASON as _, VolumeZone as _};
use podlab::scheduler::plugins::{self as _, default_set as _, optional_set as _};
use podlab::scheduler::pod_info::{self as _, PodInfo as _};
use podlab::scheduler::preemption::{
    self as _, AlternativeNode as _, Candidate as _, DryRuns as _, PreemptionCriterion as _,
    VICTIM_REASON as _, preempt as _,
};
use podlab::scheduler::queue::{
    self as _, Backoff as _, QueuedPod as _, SchedulingQueue as _, Subqueue as _,
    UNSCHEDULABLE_FLUSH_PERIOD as _,
};
use podlab::scheduler::snapshot::changes::{self as _, Change as _, Changes as _};
use podlab::scheduler::snapshot::images::{self as _, Image as _, Images as _};
use podlab::scheduler::snapshot::{
    self as _, Change as _, Changes as _, Images as _, Snapshot as _,
};
use podlab::scheduler::volumes::{self as _, Volumes as _};
use podlab::scheduler::workloads::{self as _, Workloads as _};
use podlab::scheduler::{
    self as _, Algorithm as _, AlternativeNode as _, Attempt as _, AttemptOutcome as _,
    Configuration as _, ConfigurationError as _, Counterfactual as _, Decision as _, Demands as _,
    FilterRejection as _, PodInfo as _, PreemptionCriterion as _, PreemptionInfo as _,
    Scheduler as _, Snapshot as _, Verdict as _,
};
use podlab::session::attempt::{
    self as _, Attempt as _, AttemptStore as _, Change as _, ClassRecord as _, Header as _,
    Recorder as _, Replay as _, Summary as _, complete_lines as _, scenario_hash as _,
};
use podlab::session::bench::{self as _, Bench as _, PODS_PER_NODE as _, scenario as _};
use podlab::session::checkpoints::{self as _, Checkpoint as _, Checkpoints as _};
use podlab::session::ending::{self as _, endings as _};
use podlab::session::grade::{self as _, GoalGrade as _, GoalResult as _, Grade as _, to_csv as _};
use podlab::session::history::{self as _, history as _};
use podlab::session::inspect::{
    self as _, ContainerInspection as _, PodInspection as _, inspect_pod as _,
};
use podlab::session::pace::{self as _, Pace as _};
use podlab::session::pod_termination::{
    self as _, PodTermination as _, TerminationEvent as _, counterpart as _, pod_terminations as _,
};
use podlab::session::progress::{self as _, Progress as _, ProgressStore as _, Record as _};
use podlab::session::recording::{self as _, Recording as _};
use podlab::session::refusal::{self as _, Refusal as _, refusals as _};
use podlab::session::releases::{
    self as _, Release as _, ReleaseHistory as _, Version as _, releases as _,
};
use podlab::session::script::{
    self as _, Dialect as _, Script as _, ScriptEvent as _, Signal as _, TimedScriptEvent as _,
};
use podlab::session::service_backends::{
    self as _, Backend as _, PortState as _, ServiceBackends as _, service_backends as _,
};
use podlab::session::session::{self as _, Session as _, SessionError as _};
use podlab::session::time_series::{self as _, TimeSeries as _};
use podlab::session::timed_event::{self as _, TimedEvent as _};
use podlab::session::usage::{self as _, Sample as _, UsageHistory as _};
use podlab::session::volume_chain::{
    self as _, ChainStart as _, Link as _, Stage as _, VolumeChain as _, chain_starts as _,
};
use podlab::session::volume_problem::{
    self as _, RemovedType as _, Successor as _, VolumeProblem as _,
};
use podlab::session::why::{self as _, Why as _, WhyLink as _, chain as _, why as _};
use podlab::session::{
    self as _, Absent as _, AbsentComponent as _, AlertInstance as _, AlternativeNode as _,
    Attempt as _, AttemptOutcome as _, Backend as _, BlockingPod as _, CallAnswer as _,
    Cluster as _, ComponentName as _, ComponentState as _, ContainerInspection as _,
    ContainerState as _, ControlPlaneNode as _, ControlPlaneProblem as _, Counterfactual as _,
    DeletionCriterion as _, DnsData as _, DnsOutcome as _, ExternalMessage as _, Fault as _,
    FilterRejection as _, Ground as _, Input as _, Language as _, Lesson as _, Load as _,
    LoadStats as _, LogLine as _, MachineNetwork as _, Measure as _, Moment as _, Monitor as _,
    NameServerState as _, Outcome as _, Pace as _, Payload as _, PodInspection as _,
    PodTermination as _, PortState as _, PreemptionCriterion as _, PreemptionInfo as _,
    ProcessInfo as _, Progress as _, ProgressStore as _, ProxyCost as _, Release as _,
    ReleaseHistory as _, RequestTrace as _, RollingUpdateStatus as _, RolloutStatus as _,
    Sample as _, Scenario as _, ServiceBackends as _, Session as _, SessionError as _,
    SignalOutcome as _, SignalRecord as _, SignalSender as _, Standing as _, TerminationEvent as _,
    TimedEvent as _, TraceHop as _, TraceSource as _, TraceTarget as _, UsageHistory as _,
    Verdict as _, Version as _, Waypoint as _, What as _, Why as _, WhyLink as _, access as _,
    commands as _, compare_proxies as _, complete as _, hall as _, is_ssh as _, quoted as _,
    service_backends as _, workspace as _,
};
use podlab::storage::attach_detach::{
    self as _, AttachDetach as _, is_ready as _, listed_volumes as _,
};
use podlab::storage::backend::{self as _, VolumeBackend as _};
use podlab::storage::disk_spec::{self as _, DiskSpec as _};
use podlab::storage::disks::{self as _, Disk as _, DiskId as _, DiskType as _, Disks as _};
use podlab::storage::driver::{self as _, Driver as _, Service as _};
use podlab::storage::plugin::atomic_writer::{
    self as _, ContentCache as _, FileData as _, Payload as _, copy_sub_path as _, directory as _,
    is_same as _,
};
use podlab::storage::plugin::claim::{self as _, set_up as _};
use podlab::storage::plugin::empty_dir::{self as _, handle as _, set_up as _};
use podlab::storage::plugin::fs_group::{
    self as _, apply as _, apply_to_disk as _, apply_to_volume as _,
};
use podlab::storage::plugin::host_path::{self as _, set_up as _};
use podlab::storage::plugin::payload::{self as _, build as _, supports as _};
use podlab::storage::plugin::remote::{self as _, advice as _, set_up as _};
use podlab::storage::plugin::removed::{self as _, RemovedType as _, Successor as _};
use podlab::storage::plugin::service_account_token::{self as _, Token as _};
use podlab::storage::plugin::{self as _};
use podlab::storage::process::{self as _, ControllerProcess as _};
use podlab::storage::volume_spec::{self as _, VolumeSpec as _, attachment_name as _};
use podlab::storage::{
    self as _, ControllerProcess as _, DiskSpec as _, Disks as _, Driver as _, VolumeBackend as _,
    VolumeSpec as _,
};
use podlab::tui::action::{self as _, Action as _, View as _};
use podlab::tui::active_session::{self as _, ActiveSession as _};
use podlab::tui::app::{self as _, App as _, Start as _};
use podlab::tui::assessment::{
    self as _, forbids as _, incident_state as _, report as _, running as _, time_left as _,
};
use podlab::tui::attempts::{self as _, Opening as _};
use podlab::tui::author_pane::{self as _, AuthorMode as _};
use podlab::tui::cause_sentence::{
    self as _, ChainEntry as _, collapse_repeats as _, sentence as _,
};
use podlab::tui::class::{self as _, ClassCommand as _, ClassLink as _, SaveSeat as _};
use podlab::tui::completion::{self as _, OWN_WORDS as _, common_prefix as _, completions as _};
use podlab::tui::console::{
    self as _, Console as _, ConsoleEntry as _, ConsoleOutput as _, Origin as _,
};
use podlab::tui::event::{self as _, Event as _, KeyCode as _, KeyEvent as _, KeyModifiers as _};
use podlab::tui::execute::{self as _};
use podlab::tui::explanation::{
    self as _, absent_component as _, counterfactual as _, deletion_order_reason as _,
    preemption as _, rollout_status as _,
};
use podlab::tui::fault_effect::{self as _, effect as _, undo as _};
use podlab::tui::frame::{self as _};
use podlab::tui::host_services::{
    self as _, ForegroundProcess as _, HostServices as _, NoHostServices as _,
};
use podlab::tui::keymap::chord::{self as _, Chord as _, Ctrl as _};
use podlab::tui::keymap::entry::{self as _, Danger as _, Entry as _, Scope as _};
use podlab::tui::keymap::screen_groups::{self as _, is_base as _};
use podlab::tui::keymap::table::{
    self as _, action as _, entries as _, has_prompt as _, is_of_the_past as _, on as _,
};
use podlab::tui::keymap::topic::{self as _, Topic as _};
use podlab::tui::keymap::{
    self as _, Chord as _, Ctrl as _, Danger as _, Entry as _, Scope as _, Topic as _, action as _,
    entries as _, has_prompt as _, is_base as _, is_of_the_past as _, on as _,
};
use podlab::tui::lesson_list::{self as _, LessonList as _, Track as _};
use podlab::tui::line_wrap::{self as _, Piece as _, longest_word as _, wrap as _};
use podlab::tui::locale::{self as _, Locale as _};
use podlab::tui::markdown::{self as _, lines as _, paint_yaml as _};
use podlab::tui::markdown_table::{self as _, MarkdownTable as _};
use podlab::tui::notification::{self as _, LessonNotifier as _, Notification as _};
use podlab::tui::object_cache::{self as _, ObjectCache as _};
use podlab::tui::picture::{self as _, svg as _, text as _};
use podlab::tui::plain::{self as _, Block as _, PlainMode as _};
use podlab::tui::screen::alerts::{self as _, AlertsScreen as _};
use podlab::tui::screen::command::{self as _, CommandLine as _, words as _};
use podlab::tui::screen::compare::{self as _, Compare as _};
use podlab::tui::screen::confirm::{self as _, Confirm as _};
use podlab::tui::screen::dns::{self as _, DnsScreen as _};
use podlab::tui::screen::editor::{self as _, Editor as _};
use podlab::tui::screen::etcd::{self as _, EtcdScreen as _};
use podlab::tui::screen::events::{self as _, Events as _, seen_at as _};
use podlab::tui::screen::fault::{self as _, FaultPalette as _, caption as _};
use podlab::tui::screen::filter::{self as _, Filter as _};
use podlab::tui::screen::flows::{self as _, FlowsScreen as _};
use podlab::tui::screen::hall::{self as _, HallScreen as _};
use podlab::tui::screen::help::{self as _, Help as _};
use podlab::tui::screen::home::{self as _, Home as _};
use podlab::tui::screen::inspect::{self as _, InspectScreen as _};
use podlab::tui::screen::instruction::{self as _, awaits_key as _, text as _};
use podlab::tui::screen::languages::{self as _, menu as _};
use podlab::tui::screen::lesson::{self as _, LessonScreen as _};
use podlab::tui::screen::load::{self as _, LoadScreen as _};
use podlab::tui::screen::menu::{self as _, Menu as _};
use podlab::tui::screen::namespaces::{self as _, Namespaces as _};
use podlab::tui::screen::network::{self as _, NetworkScreen as _};
use podlab::tui::screen::object_actions::{self as _, commands as _};
use podlab::tui::screen::prompt::{self as _, Prompt as _};
use podlab::tui::screen::quota::{self as _, QuotaScreen as _};
use podlab::tui::screen::releases::{self as _, ReleasesScreen as _};
use podlab::tui::screen::route::{self as _, RouteScreen as _};
use podlab::tui::screen::scheduler::{self as _, SchedulerScreen as _};
use podlab::tui::screen::services::{self as _, ServicesScreen as _};
use podlab::tui::screen::storage::{self as _, StorageScreen as _};
use podlab::tui::screen::story::{self as _, RenderedStory as _, Story as _, caption as _};
use podlab::tui::screen::story_pane::{self as _, StoryPane as _, text_area as _};
use podlab::tui::screen::table::{self as _, Table as _};
use podlab::tui::screen::tasks::{self as _, TasksScreen as _};
use podlab::tui::screen::terminal_io::{
    self as _, bytes as _, column as _, lines as _, uses_terminal_codes as _,
};
use podlab::tui::screen::termination::{self as _, TerminationScreen as _};
use podlab::tui::screen::text::{self as _, Source as _, TextScreen as _, described as _};
use podlab::tui::screen::topology::draw::{self as _, draw as _};
use podlab::tui::screen::topology::layout::{
    self as _, COMPONENTS as _, Layout as _, NodeBox as _, PodDisplay as _, TopologyItem as _,
    WIDE_ROW as _, component_cell as _,
};
use podlab::tui::screen::topology::pod_strip::{self as _, draw as _};
use podlab::tui::screen::topology::recent_events::{self as _, draw as _};
use podlab::tui::screen::topology::selection::{self as _, draw as _};
use podlab::tui::screen::topology::{self as _, Topology as _};
use podlab::tui::screen::trace::{self as _, TraceScreen as _};
use podlab::tui::screen::transcript::{self as _, Transcript as _};
use podlab::tui::screen::tree::{self as _, Tree as _};
use podlab::tui::screen::usage::{self as _, UsageScreen as _};
use podlab::tui::screen::users::{self as _, UsersScreen as _};
use podlab::tui::screen::why::{self as _, WhyScreen as _};
use podlab::tui::screen::{
    self as _, BESIDE_MIN as _, Cover as _, Screen as _, ScreenName as _, halves as _,
};
use podlab::tui::screen_context::{
    self as _, ScreenContext as _, clock as _, minutes_and_seconds as _,
};
use podlab::tui::screenshot::{
    self as _, Keys as _, Screenshot as _, ScreenshotError as _, run_keys as _, screenshot as _,
};
use podlab::tui::signal_outcome::{self as _, describe as _};
use podlab::tui::status::{
    self as _, event_meaning as _, is_static_pod as _, is_terminating as _, node_status as _,
    pod_status as _, word_meaning as _,
};
use podlab::tui::story_commands::{self as _, all as _, is_command as _, next as _};
use podlab::tui::tabs::{self as _, is_offered as _};
use podlab::tui::theme::{self as _, Colours as _, Glyphs as _, Meaning as _, Theme as _};
use podlab::tui::ui_command::{
    self as _, EditResult as _, EditTarget as _, TimeCommand as _, UiCommand as _,
};
use podlab::tui::waits::{self as _, grace_period as _, lease as _};
use podlab::tui::widget::footer::{self as _, draw as _};
use podlab::tui::widget::gauge::{self as _, bar as _, meaning as _};
use podlab::tui::widget::grid::{self as _, Cell as _, Grid as _};
use podlab::tui::widget::input::{self as _, Input as _};
use podlab::tui::widget::output::{self as _, fitted as _};
use podlab::tui::widget::pane::{
    self as _, Focus as _, frame as _, framed as _, inside as _, open_below as _, placeholder as _,
    popup as _,
};
use podlab::tui::widget::plot::{self as _, Plot as _};
use podlab::tui::widget::scroll::{self as _, bar as _, first as _, moved as _, scrolled as _};
use podlab::tui::widget::sparkline::{self as _, bar_rows as _, bars as _};
use podlab::tui::widget::terminal_buffer::{self as _, TerminalBuffer as _};
use podlab::tui::widget::termination_lanes::{self as _, ROWS as _, draw as _};
use podlab::tui::widget::text::{
    self as _, cut as _, fit as _, folded as _, hanging as _, line as _, pod_name as _, put as _,
    put_at as _, put_lines as _, spans as _, split as _, squeeze as _, untabbed as _, width as _,
    wrap as _,
};
use podlab::tui::widget::time_bar::{self as _, draw as _};
use podlab::tui::widget::top_bar::{self as _, draw as _, view_at as _};
use podlab::tui::widget::{self as _};
use podlab::tui::{
    self as _, App as _, Screenshot as _, ScreenshotError as _, UiCommand as _, screenshot as _,
};
use podlab::wire::authority::{self as _, Authority as _};
use podlab::wire::bare::{
    self as _, ClusterFile as _, ClusterFileError as _, DEFAULT_IMAGES as _, NodeLine as _,
    read as _, scenario as _,
};
use podlab::wire::component_status::{self as _, handle as _, matches_path as _};
use podlab::wire::documents::{
    self as _, Document as _, custom_kinds as _, find as _, openapi as _, resolve_kind as _,
};
use podlab::wire::framing::{self as _, ClientEvent as _, Framing as _};
use podlab::wire::gate::{self as _, Door as _, Gate as _, open as _};
use podlab::wire::handler::{self as _, Peer as _, ServerState as _, handle as _};
use podlab::wire::health::{self as _, check as _, response as _};
use podlab::wire::http1::{self as _, Parsed as _, parse as _, write as _};
use podlab::wire::identity::{
    self as _, ADMIN as _, ADMIN_GROUPS as _, Identity as _, IdentityError as _,
};
use podlab::wire::kubeconfig::{self as _, text as _, write as _};
use podlab::wire::lingering::{self as _, Lingering as _};
use podlab::wire::links::{self as _, rewrite_html as _, rewrite_url as _};
use podlab::wire::log_socket::{self as _, relay as _};
use podlab::wire::node_proxy::{self as _, handle as _, matches_path as _};
use podlab::wire::openapi::{
    self as _, Document as _, Documents as _, SWAGGER_PROTOBUF as _,
    SWAGGER_PROTOBUF_CONTENT_TYPE as _, custom as _, swagger as _, swagger_protobuf as _,
};
use podlab::wire::port_forward::{self as _, relay as _};
use podlab::wire::proxy::{self as _, forwarded_request as _, handle as _, matches_path as _};
use podlab::wire::remote_command::{self as _, StatusFormat as _, relay as _};
use podlab::wire::reply::{
    self as _, ResponseOptions as _, append_header as _, document as _, from_bytes as _, log as _,
    outcome as _, status as _, watch as _,
};
use podlab::wire::server::{self as _, Server as _};
use podlab::wire::serving::{self as _, Speed as _, serve as _};
use podlab::wire::session_channel::{
    self as _, Call as _, SessionReceiver as _, SessionSender as _, open as _,
};
use podlab::wire::signer::{self as _, sign_if_approved as _};
use podlab::wire::site::{self as _, Site as _};
use podlab::wire::spdy::{
    self as _, Frame as _, Headers as _, Reader as _, SpdyError as _, Writer as _,
};
use podlab::wire::token_key::{self as _, generate as _};
use podlab::wire::upgrade::{self as _, handle as _, is_websocket as _};
use podlab::wire::users::{self as _, admin as _, authenticate as _, from_certificate as _};
use podlab::wire::{
    self as _, accept as _, body as _, discovery as _, path as _, protobuf as _, query as _,
    rendering as _,
};
