//! All that `podlab::` exports, name by name. It is what 0.3 exported, and it does not grow: what a
//! crate makes public for another crate is no promise to users unless it stands here.
//!
//! When an item moves, change where it is taken from, and leave its path as it is.
#![expect(deprecated, clippy::module_inception, reason = "what was released stays")]

/// What was released of [`podlab_apiserver`].
pub mod apiserver {
    pub use podlab_apiserver::{
        ApiServer, Body, CallId, Caller, Check, Credentials, Ctx, DEFAULT_MODES, DeleteOptions,
        Details, Effect, ExecOptions, FieldCause, FieldValidation, Health, Inbound, List,
        LogOptions, Mode, Options, Outcome, Ownership, PatchType, Payload, Propagation, Reason,
        Record, Request, Response, Scale, ServerOptions, Standalone, Status, Stored, StreamChunk,
        Subresource, Ticket, UnreadField, User, Verb, VersionMatch, WatchEvent, WatchEventKind,
        WebhookCall, WebhookCallResult, WriteOptions, bootstrap_objects,
    };
    pub mod admission {
        pub mod resource_quota {
            pub use podlab_apiserver::admission::resource_quota::{
                Charge, Usage, applies, usage_of,
            };
        }
    }
    pub mod audit {
        pub use podlab_apiserver::audit::{LogOptions, PathRequest};
    }
    pub mod authorization {
        pub use podlab_apiserver::authorization::{
            Attributes, DEFAULT_MODES, Decision, Mode, Opinion, subresource_name,
        };
        pub mod attributes {
            pub use podlab_apiserver::authorization::attributes::Attributes;
        }
        pub mod node {
            pub use podlab_apiserver::authorization::node::node_identity;
        }
        pub mod rbac {
            pub use podlab_apiserver::authorization::rbac::{GROUP, Index, is_rbac_key};
            pub mod escalation {
                pub use podlab_apiserver::authorization::rbac::escalation::{
                    break_down_rule, compact,
                };
            }
            pub mod index {
                pub use podlab_apiserver::authorization::rbac::index::{Index, referenced_rules};
            }
            pub mod rule {
                pub use podlab_apiserver::authorization::rbac::rule::{
                    allows, covers_url, or_empty,
                };
            }
        }
    }
    pub mod effect {
        pub use podlab_apiserver::effect::{Ctx, Effect, Inbound, WebhookCall, WebhookCallResult};
    }
    pub mod encryption {
        pub use podlab_apiserver::encryption::{Unreadable, bytes_at_rest};
    }
    pub mod endpoints {
        pub use crate::wire::{accept, body, discovery, path, protobuf, query, rendering};
        pub mod openid {
            pub use podlab_apiserver::endpoints::openid::{configuration, key_set};
        }
        pub mod route {
            pub use podlab_apiserver::endpoints::route::Route;
        }
    }
    pub mod flow_control {
        pub use crate::client::dangling;
        pub use podlab_apiserver::flow_control::{
            Classification, DEFAULT_OBJECTS, FlowControl, Level, Limits, Usage,
        };
    }
    pub mod health {
        pub use podlab_apiserver::health::{Check, ETCD_TIMEOUT, Health, is_overdue};
    }
    pub mod metrics {
        pub use podlab_apiserver::metrics::CONTENT_TYPE;
    }
    pub mod preview {
        pub use podlab_apiserver::preview::{Objection, Preview, WebhookName};
    }
    pub mod request {
        pub use podlab_apiserver::request::{
            Body, CallId, Caller, Credentials, DeleteOptions, ExecOptions, FieldValidation, List,
            LogOptions, Options, Outcome, PatchType, Payload, Propagation, Request, Response,
            Scale, StreamChunk, Subresource, Ticket, User, Verb, VersionMatch, WatchEvent,
            WatchEventKind,
        };
    }
    pub mod response {
        pub use podlab_apiserver::response::{
            List, Outcome, Payload, Response, Scale, StreamChunk, WatchEvent, WatchEventKind,
        };
    }
    pub mod server {
        pub use podlab_apiserver::server::{ApiServer, CauseDetail};
    }
    pub mod standalone {
        pub use podlab_apiserver::standalone::Standalone;
    }
    pub mod status {
        pub use podlab_apiserver::status::{Details, FieldCause, Reason, Status};
    }
    pub mod storage_key {
        pub use podlab_apiserver::storage_key::{
            LAST_DELETION, cluster_ip, for_object, node_port, prefix, range,
        };
    }
    pub mod stored {
        pub use podlab_apiserver::stored::{Record, Stored};
    }
    pub mod write_options {
        pub use podlab_apiserver::write_options::WriteOptions;
    }
}

/// What was released of [`podlab_class_server`].
pub mod class_server {
    pub use podlab_class_server::now;
    pub mod client {
        pub use podlab_class_server::client::{Address, Client, DEFAULT_PORT};
    }
    pub mod database {
        pub use podlab_class_server::database::{Location, Target};
    }
    pub mod pages {
        pub use podlab_class_server::pages::{qr_text, results};
    }
    pub mod replica {
        pub use podlab_class_server::replica::{LogWriter, Replica};
    }
    pub mod results {
        pub use podlab_class_server::results::{Grader, file_name};
    }
    pub mod secret {
        pub use podlab_class_server::secret::{
            CODE_LENGTH, SECRET_LENGTH, random_code, random_number,
        };
    }
    pub mod server {
        pub use podlab_class_server::server::{ATTEMPTS_PATH, Options, Server};
    }
    pub mod tls {
        pub use podlab_class_server::tls::{
            TlsAcceptor, Trust, acceptor, client_config, self_signed,
        };
    }
}

/// What was released of [`podlab_classroom`].
pub mod classroom {
    pub mod attempt_copy {
        pub use podlab_classroom::attempt_copy::{AttemptCopy, Update};
    }
    pub mod class {
        pub use podlab_classroom::class::{Class, Seat, SeatAttempt, Settings};
    }
    pub mod connection {
        pub use podlab_classroom::connection::{
            Call, Channel, NO_ANSWER, Problem, Reply, Transport,
        };
    }
    pub mod event {
        pub use podlab_classroom::compat::Event;
        pub use podlab_classroom::event::no_such_seat;
    }
    pub mod graded {
        pub use podlab_classroom::graded::{Basis, Graded, Lag};
    }
    pub mod handout {
        pub use podlab_classroom::handout::{ClassLesson, Disclosed, is_withheld};
    }
    pub mod programme {
        pub use podlab_classroom::compat::Change;
        pub use podlab_classroom::programme::{ListedLesson, Pace, ProgrammeView, Rules, Wish};
    }
    pub mod protocol {
        pub use podlab_classroom::protocol::{
            AttemptCursor, AttemptId, AttemptView, ClassState, ClientId, Instruction, JOIN_PATH,
            JoinRequest, JoinResponse, Order, PODLAB_VERSION, Refusal, Request, SEAT_PATH,
            SeatAction, SeatId, SeatRow, SeatState, SeatView, SharedScreen, Status, StyledText,
            TEACHER_PATH, TeacherAction, TeacherView, Upload, grouped, normalized,
        };
    }
    pub mod recovery {
        pub use podlab_classroom::compat::Repair;
        pub use podlab_classroom::recovery::{
            Known, Mark, Receipt, SentLesson, SignedReceipt, Stamp, WriterId,
        };
    }
    pub mod seat_client {
        pub use podlab_classroom::seat_client::{SavedSeat, SeatClient};
    }
    pub mod teacher_client {
        pub use podlab_classroom::teacher_client::{Need, TeacherClient};
    }
    pub mod transcript {
        pub use podlab_classroom::transcript::{
            Delta, Position, SPLICE_BYTES_MAX, Splice, Transcript,
        };
    }
    pub mod trial {
        pub use podlab_classroom::trial::{
            StartTrialProcess, TrialFailure, TrialJob, TrialProcess, TrialReplay,
        };
    }
}

/// What was released of [`podlab_cli`].
pub mod cli {
    pub use podlab_cli::{BAD_INPUT, NOT_MET, main};
    pub mod args {
        pub use podlab_cli::args::{
            Bench, Dialect, FetchOptions, Format, Kubectl, Like, List, Paths, Proxies, Serve, Sh,
            Shot, Trace, Web, Why,
        };
        pub use podlab_cli::compat::{Arguments, Command, Play, Run, Shell};
    }
    pub mod attempt_file {
        pub use podlab_cli::attempt_file::{find, read};
    }
    pub mod attempt_folder {
        pub use podlab_cli::attempt_folder::AttemptFolder;
    }
    pub mod bench {
        pub use podlab_cli::bench::bench;
    }
    pub mod class {
        pub use podlab_cli::class::Connection;
        pub mod classroom {
            pub use podlab_cli::compat::{Classroom, classroom};
        }
        pub mod join {
            pub use podlab_cli::compat::{Join, join};
        }
        pub mod teach {
            pub use podlab_cli::class::teach::Teach;
            pub use podlab_cli::compat::teach;
        }
    }
    pub mod completions {
        pub use podlab_cli::completions::completions;
    }
    pub mod disk_folder {
        pub use podlab_cli::disk_folder::open;
    }
    pub mod environment {
        pub use podlab_cli::environment::{
            data_folder, editor, is_chinese, kubeconfig_file, language, shell, variable,
        };
    }
    pub mod event_loop {
        pub use podlab_cli::event_loop::{InputSource, Keyboard, Next, run};
    }
    pub mod explain {
        pub use podlab_cli::explain::{Explain, Topic, explain};
    }
    pub mod failure {
        pub use podlab_cli::failure::Failure;
    }
    pub mod fidelity {
        pub use podlab_cli::fidelity::fidelity;
    }
    pub mod files {
        pub use podlab_cli::files::{folder_of, read_text, write_atomically, write_shared};
    }
    pub mod grade {
        pub use podlab_cli::grade::{Format, GradeArgs, grade};
    }
    pub mod images {
        pub use podlab_cli::images::{Images, images};
    }
    pub mod kubectl {
        pub use podlab_cli::kubectl::kubectl;
    }
    pub mod lint {
        pub use podlab_cli::compat::lint;
    }
    pub mod list {
        pub use podlab_cli::compat::list;
    }
    pub mod local_host {
        pub use podlab_cli::local_host::LocalHost;
    }
    pub mod man {
        pub use podlab_cli::man::man;
    }
    pub mod new {
        pub use podlab_cli::new::{New, new};
    }
    pub mod panic_hook {
        pub use podlab_cli::panic_hook::install;
    }
    pub mod plain {
        pub use podlab_cli::plain::play;
    }
    pub mod play {
        pub use podlab_cli::compat::{Options, app, home, play};
    }
    pub mod png {
        pub use podlab_cli::png::png;
    }
    pub mod progress_file {
        pub use podlab_cli::progress_file::ProgressFile;
    }
    pub mod proxies {
        pub use podlab_cli::proxies::proxies;
    }
    pub mod record {
        pub use podlab_cli::compat::record;
        pub use podlab_cli::record::{Record, save};
    }
    pub mod replay {
        pub use podlab_cli::compat::replay;
        pub use podlab_cli::replay::Replay;
    }
    pub mod report {
        pub use podlab_cli::compat::report;
        pub use podlab_cli::report::Report;
    }
    pub mod run {
        pub use podlab_cli::compat::run;
    }
    pub mod serve {
        pub use podlab_cli::serve::serve;
    }
    pub mod sh {
        pub use podlab_cli::sh::sh;
    }
    pub mod shot {
        pub use podlab_cli::compat::shot;
        pub use podlab_cli::shot::Capture;
    }
    pub mod sources {
        pub use podlab_cli::sources::{files, from_file, lessons_in, own_lessons, scenario};
    }
    pub mod terminal {
        pub use podlab_cli::terminal::TerminalGuard;
    }
    pub mod test {
        pub use podlab_cli::test::{Test, test};
    }
    pub mod timeline {
        pub use podlab_cli::timeline::Timeline;
    }
    pub mod trace {
        pub use podlab_cli::trace::trace;
    }
    pub mod watch {
        pub use podlab_cli::compat::watch;
        pub use podlab_cli::watch::Watch;
    }
    pub mod web {
        pub use podlab_cli::web::web;
    }
}

/// What was released of [`podlab_client`].
pub mod client {
    pub use podlab_client::{
        Body, Caches, Call, CallId, CauseDetail, Component, Controller, Ctx, DeleteOptions, Delta,
        Desk, Effect, EffectBuffer, Election, Enqueue, EventType, ExecOptions, Identity, Incoming,
        Informer, LeaderElector, List, LogOptions, Options, Outcome, PatchType, Payload, Plan,
        Propagation, Reason, Recorder, Request, Response, Runner, Scale, Status, Store,
        StreamChunk, Subresource, Ticket, Timer, Tuning, User, Verb, Verdict, WatchEvent,
        WatchEventKind, WorkQueue, reference,
    };
    pub mod caches {
        pub use podlab_client::caches::Caches;
    }
    pub mod component {
        pub use podlab_client::component::{
            Component, Ctx, Desk, Effect, EffectBuffer, Identity, Incoming, Timer,
        };
    }
    pub mod controller {
        pub use podlab_client::controller::{Call, Controller, Enqueue, Plan, Verdict};
    }
    pub mod dangling {
        pub use podlab_client::dangling::{level_of, update};
    }
    pub mod informer {
        pub use podlab_client::informer::{Delta, Informer};
    }
    pub mod leader_election {
        pub use podlab_client::leader_election::{Election, LeaderElector};
    }
    pub mod quota {
        pub use podlab_client::quota::{Usage, applies, usage_of};
    }
    pub mod recorder {
        pub use podlab_client::recorder::{EventType, Recorder, reference};
    }
    pub mod runner {
        pub use podlab_client::runner::{Rejection, Runner};
    }
    pub mod store {
        pub use podlab_client::store::Store;
    }
    pub mod tuning {
        pub use podlab_client::tuning::{Delay, EventFilter, Tuning};
    }
    pub mod workqueue {
        pub use podlab_client::workqueue::WorkQueue;
    }
}

/// What was released of [`podlab_cluster`].
pub mod cluster {
    pub use podlab_cluster::{
        Actor, ActorId, Addon, ApiServerSpec, BareMachine, Blame, Cluster, ClusterNode,
        ClusterSpec, ComponentName, ControlPlaneNode, ControlPlaneProblem, Delays, DnsSpec,
        Download, EndedRequest, EtcdSummary, ExceededLimit, Fault, FaultError, FlannelProblem,
        ForwardedRequest, Input, KubeletConfiguration, MachineNetwork, NameServerState,
        NetworkSpec, NodePool, Profile, Role, ServiceCause, ServiceFailure, ServiceProblem, Setup,
        SpecError, Unit, UserRole, UserSpec,
    };
    pub mod access {
        pub use crate::kubectl::kubeconfig;
        pub use podlab_cluster::access::{
            Credentials, Decision, FlowControl, Opinion, Permission, Usage, User,
        };
    }
    pub mod actor {
        pub use podlab_cluster::actor::{Actor, ActorId, Role};
    }
    pub mod boot {}
    pub mod discovery {
        pub use podlab_cluster::discovery::{Document, custom_kinds, find, resolve_kind};
    }
    pub mod explain {}
    pub mod external {
        pub use crate::cluster::streams;
        pub use podlab_cluster::external::{ExternalMessage, ExternalResponse};
    }
    pub mod fault {
        pub use podlab_cluster::fault::{ComponentName, Fault, FaultError};
        pub mod target {
            pub use podlab_cluster::fault::target::split_namespace;
        }
    }
    pub mod hall {
        pub use podlab_cluster::hall::{
            Hall, HallSpec, Part, Rack, RegistrySpec, RepairQueue, RepairSpec, Server, ServerState,
            Thermal, Ticket, TicketState, Unit,
        };
    }
    pub mod index {
        pub use podlab_cluster::index::{
            AddonIndex, ControlPlaneIndex, EtcdIndex, HeapsterIndex, MetricsServerIndex, NodeIndex,
            PrometheusIndex, StorageAddonIndex,
        };
    }
    pub mod input {
        pub use podlab_cluster::input::{ForwardedRequest, Input};
    }
    pub mod kubectl {
        pub use podlab_cluster::kubectl::{
            ADMIN_KUBECONFIG, CommandFailure, Obstacle, RefusedCommand, RunningInvocation,
            SCRIPTED_INVOCATIONS,
        };
    }
    pub mod proxy_backend {
        pub use podlab_cluster::proxy_backend::{
            Backend, authorize, node_of_kubelet, resolve, split_name_and_port,
        };
    }
    pub mod signal {
        pub use podlab_cluster::signal::Signal;
    }
    pub mod spec {
        pub use podlab_cluster::spec::{
            ClusterSpec, Delays, DnsSpec, NetworkSpec, NodePool, Setup, SpecError, parse_taint,
        };
    }
    pub mod state {
        pub use podlab_cluster::state::Cluster;
    }
    pub mod step {}
    pub mod streams {
        pub use podlab_cluster::streams::{ForwardOutcome, HttpResponse, RAW_TCP};
    }
    pub mod trace {
        pub use podlab_cluster::trace::{
            Call, ConnectionPath, FailedRequest, LookupFailure, PathEnd, Prober, Rehearsal,
            Resolved, Source, Target, Trace, TraceHop, Waypoint,
        };
    }
    pub mod view {
        pub use podlab_cluster::view::ComponentState;
    }
    pub mod workstation {
        pub use podlab_cluster::workstation::compat::WordCall;
        pub use podlab_cluster::workstation::{
            AS_ADMINISTRATOR, HOME, ImageTool, LocalImage, LogStream, Login, ScriptInput,
            ScriptRun, TERMINALS_MAX, Terminal, WordReply, Workstation, absolute_path,
        };
    }
}

/// What was released of [`podlab_controllers`].
pub mod controllers {
    pub use podlab_controllers::{
        BlockingPod, BootstrapSigner, ControllerManager, Options, Rejection, RollingUpdateStatus,
        RolloutStatus, TokenCleaner, all,
    };
    pub mod certificate_signing {
        pub use podlab_controllers::certificate_signing::{CertificateApprover, CertificateSigner};
    }
    pub mod cluster_role_aggregation {
        pub use podlab_controllers::cluster_role_aggregation::ClusterRoleAggregation;
    }
    pub mod controller_history {
        pub use podlab_controllers::controller_history::{
            HASH_LABEL, History, REVISION_LABEL, TemplateRevision, data, template,
        };
    }
    pub mod controller_ref {
        pub use podlab_controllers::controller_ref::{
            ClaimedObjects, Orphans, claim_objects, controller_uid, enqueue_adopters,
            owner_check_verdict, patch_verdict,
        };
    }
    pub mod cron_job {
        pub use podlab_controllers::cron_job::{CronJobController, rollout_status};
        pub mod history {
            pub use podlab_controllers::cron_job::history::surplus;
        }
        pub mod job {
            pub use podlab_controllers::cron_job::job::{job, name};
        }
        pub mod times {
            pub use podlab_controllers::cron_job::times::{
                ZonedSchedule, earliest, missed, next, text, upcoming,
            };
        }
    }
    pub mod custom_resource_finalizer {
        pub use podlab_controllers::custom_resource_finalizer::CustomResourceFinalizer;
    }
    pub mod daemon_set {
        pub use podlab_controllers::daemon_set::{DaemonSetController, rollout_status};
        pub mod backoff {
            pub use podlab_controllers::daemon_set::backoff::{BackoffKey, FailedPodsBackoff};
        }
        pub mod node {
            pub use podlab_controllers::daemon_set::node::{NodeFit, affects, fit, is_relevant};
        }
        pub mod pods {
            pub use podlab_controllers::daemon_set::pods::{pod, target_node, tolerations};
        }
        pub mod state {
            pub use podlab_controllers::daemon_set::state::{DaemonSetState, NodePods, Steps};
        }
        pub mod status {
            pub use podlab_controllers::daemon_set::status::status;
        }
    }
    pub mod deployment {
        pub use podlab_controllers::deployment::DeploymentController;
        pub use podlab_controllers::deployment::rollout_status::rollout_status;
        pub mod annotations {
            pub use podlab_controllers::deployment::annotations::{
                DESIRED_REPLICAS, MAX_REPLICAS, REVISION, REVISION_HISTORY, annotate_new,
                is_annotated, next_revision, number, revision, set_sizes,
            };
        }
        pub mod bounds {
            pub use podlab_controllers::deployment::bounds::{
                is_rolling, max_surge, max_unavailable, replicas, scaled,
            };
        }
        pub mod conditions {
            pub use podlab_controllers::deployment::conditions::{
                AVAILABLE, PROGRESSING, REPLICA_FAILURE, condition, get, of, progress_reason,
                remove, set,
            };
            pub mod reason {
                pub use podlab_controllers::deployment::conditions::reason::{
                    COMPLETE, CREATE_ERROR, CREATED, FOUND, PAUSED, RESUMED, TIMED_OUT, UPDATED,
                };
            }
        }
        pub mod decision {
            pub use podlab_controllers::deployment::decision::{decide, is_paused};
        }
        pub mod hash {
            pub use podlab_controllers::deployment::hash::{LABEL, hash, same_template};
        }
        pub mod recreate {
            pub use podlab_controllers::deployment::recreate::{Phase, phase, scale_up};
        }
        pub mod replica_sets {
            pub use podlab_controllers::deployment::replica_sets::{
                View, actual, available, by_creation, ready, replicas,
            };
        }
        pub mod revision {
            pub use podlab_controllers::deployment::revision::{
                after_collision, after_creation, after_failure, new_replica_set, sync,
            };
        }
        pub mod rolling {
            pub use podlab_controllers::deployment::rolling::{new_size, plan, surplus_history};
        }
        pub mod rollout_status {
            pub use podlab_controllers::deployment::rollout_status::rollout_status;
        }
        pub mod scaling {
            pub use podlab_controllers::deployment::scaling::{is_scaling_event, plan};
        }
        pub mod status {
            pub use podlab_controllers::deployment::status::{
                counted, is_complete, next_check, of_rollout, progress_deadline, same,
            };
        }
        pub mod step {
            pub use podlab_controllers::deployment::step::{Decision, Finish, Step};
        }
    }
    pub mod disruption_budget {
        pub use podlab_controllers::disruption_budget::DisruptionController;
        pub mod owners {
            pub use podlab_controllers::disruption_budget::owners::Owners;
        }
    }
    pub mod disruption_target {
        pub use podlab_controllers::disruption_target::with_disruption_target;
    }
    pub mod endpoints {
        pub use podlab_controllers::endpoints::EndpointsController;
        pub mod subsets {
            pub use podlab_controllers::endpoints::subsets::{
                Addresses, CAPACITY, count, repack, truncated,
            };
        }
    }
    pub mod endpointslice {
        pub use podlab_controllers::endpointslice::EndpointSliceController;
        pub mod endpoint {
            pub use podlab_controllers::endpointslice::endpoint::{
                differs, endpoint, is_eligible, ports, publishes_not_ready,
            };
        }
        pub mod slices {
            pub use podlab_controllers::endpointslice::slices::{
                Changes, MANAGED_BY, MANAGER, MAX_ENDPOINTS, PortKey, SERVICE_NAME, changes,
                identity, port_key,
            };
        }
        pub mod tracker {
            pub use podlab_controllers::endpointslice::tracker::Tracker;
        }
        pub mod trigger {
            pub use podlab_controllers::endpointslice::trigger::ANNOTATION;
        }
        pub mod wanted {
            pub use podlab_controllers::endpointslice::wanted::Wanted;
        }
    }
    pub mod endpointslice_mirroring {
        pub use podlab_controllers::endpointslice_mirroring::EndpointSliceMirroringController;
    }
    pub mod ephemeral_volume {
        pub use podlab_controllers::ephemeral_volume::EphemeralVolumeController;
    }
    pub mod expectations {
        pub use podlab_controllers::expectations::Expectations;
    }
    pub mod garbage_collector {
        pub use podlab_controllers::garbage_collector::GarbageCollector;
        pub mod action {
            pub use podlab_controllers::garbage_collector::action::{
                Action, OwnerState, choose_action,
            };
        }
        pub mod graph {
            pub use podlab_controllers::garbage_collector::graph::{
                FOREGROUND, Graph, ORPHAN, cached, is_deleting_dependents, is_orphaning,
            };
        }
    }
    pub mod horizontal_pod_autoscaler {
        pub use podlab_controllers::horizontal_pod_autoscaler::HorizontalPodAutoscalerController;
        pub mod conditions {
            pub use podlab_controllers::horizontal_pod_autoscaler::conditions::set;
        }
        pub mod metrics {
            pub use podlab_controllers::horizontal_pod_autoscaler::metrics::{
                Evaluation, Failure, MetricProposal,
            };
        }
        pub mod normalize {
            pub use podlab_controllers::horizontal_pod_autoscaler::normalize::{
                Bounds, ConditionText, Normalized, ScaleHistory,
            };
        }
        pub mod ratio {
            pub use podlab_controllers::horizontal_pod_autoscaler::ratio::{Ratio, Tolerances};
        }
        pub mod replica_calculator {
            pub use podlab_controllers::horizontal_pod_autoscaler::replica_calculator::{
                Calculation, Proposal, Sample, Samples, samples,
            };
        }
    }
    pub mod job {
        pub use podlab_controllers::job::{FINALIZER, JobController, is_tracked, rollout_status};
        pub mod backoff {
            pub use podlab_controllers::job::backoff::{finished_at, next_try, wait};
        }
        pub mod conditions {
            pub use podlab_controllers::job::conditions::{
                Ending, condition, deadline_in, ending, holding, is_finished, is_suspended,
            };
        }
        pub mod indexes {
            pub use podlab_controllers::job::indexes::{INDEX, Indexes, is_indexed, of_pod};
        }
        pub mod pod_counts {
            pub use podlab_controllers::job::pod_counts::{PodCounts, replaces_only_failed};
        }
        pub mod pods {}
        pub mod policies {
            pub use podlab_controllers::job::policies::{
                FAILURES, FailureAction, IGNORED, IndexFailures, limit_per_index,
                match_pod_failure_policy, success,
            };
        }
    }
    pub mod manager {
        pub use podlab_controllers::manager::ControllerManager;
    }
    pub mod namespace {
        pub use podlab_controllers::namespace::NamespaceController;
        pub mod conditions {
            pub use podlab_controllers::namespace::conditions::{
                RemainingContent, with_conditions,
            };
        }
    }
    pub mod node_ipam {
        pub use podlab_controllers::node_ipam::{CidrSet, NodeIpamController};
    }
    pub mod node_lifecycle {
        pub use podlab_controllers::node_lifecycle::NodeLifecycleController;
        pub mod health {
            pub use podlab_controllers::node_lifecycle::health::{
                Health, MONITOR_GRACE, Readiness, STARTUP_GRACE, readiness, renew_time,
                with_unknown_conditions,
            };
        }
        pub mod taints {
            pub use podlab_controllers::node_lifecycle::taints::{
                NOT_READY, NoExecuteTaint, UNREACHABLE, has_no_execute, no_execute_key, other_key,
                wanted,
            };
        }
        pub mod zones {
            pub use podlab_controllers::node_lifecycle::zones::{
                Disruption, Turn, Zone, ZoneState, count_node, handle_disruption, zone_of,
            };
        }
    }
    pub mod options {
        pub use podlab_controllers::options::Options;
    }
    pub mod pod_control {
        pub use podlab_controllers::pod_control::PodControl;
    }
    pub mod pod_gc {
        pub use podlab_controllers::pod_gc::PodGarbageCollector;
    }
    pub mod pod_template {
        pub use podlab_controllers::pod_template::PodTemplate;
    }
    pub mod rejection {
        pub use podlab_controllers::rejection::is_namespace_terminating;
    }
    pub mod replicaset {
        pub use podlab_controllers::replicaset::{ReplicaSetController, deletion_order};
        pub mod flavor {
            pub use podlab_controllers::replicaset::flavor::Flavor;
        }
        pub mod pod_counts {
            pub use podlab_controllers::replicaset::pod_counts::{PodCounters, PodCounts};
        }
        pub mod ranking {
            pub use podlab_controllers::replicaset::ranking::{
                DeletionCriterion, Ranking, order, pods_to_delete,
            };
        }
        pub mod status {
            pub use podlab_controllers::replicaset::status::{
                Counts, same, status, until_available,
            };
        }
    }
    pub mod resource_quota {
        pub use podlab_controllers::resource_quota::{ResourceQuotaController, usage};
    }
    pub mod rest_mapper {
        pub use podlab_controllers::rest_mapper::{kind_of, preferred_kind};
    }
    pub mod rollout_status {
        pub use podlab_controllers::rollout_status::{
            BlockingPod, RollingUpdateStatus, RolloutStatus, of,
        };
    }
    pub mod root_ca {
        pub use podlab_controllers::root_ca::RootCaPublisher;
    }
    pub mod service_account {
        pub use podlab_controllers::service_account::{ServiceAccountController, is_active};
    }
    pub mod service_account_token {
        pub use podlab_controllers::service_account_token::TokensController;
    }
    pub mod stateful_set {
        pub use podlab_controllers::stateful_set::{StatefulSetController, rollout_status};
        pub mod identity {
            pub use podlab_controllers::stateful_set::identity::{
                claims, ordinal, pod, pod_name, revision,
            };
        }
        pub mod retention {
            pub use podlab_controllers::stateful_set::retention::with_owners;
        }
        pub mod state {
            pub use podlab_controllers::stateful_set::state::{StatefulSetState, Step, is_healthy};
        }
        pub mod status {
            pub use podlab_controllers::stateful_set::status::status;
        }
    }
    pub mod taint_eviction {
        pub use podlab_controllers::taint_eviction::{
            TaintEvictionController, TolerationTime, toleration_time,
        };
    }
    pub mod ttl {
        pub use podlab_controllers::ttl::TtlController;
    }
    pub mod ttl_after_finished {
        pub use podlab_controllers::ttl_after_finished::TtlAfterFinishedController;
    }
    pub mod validating_admission_policy_status {
        pub use podlab_controllers::validating_admission_policy_status::ValidatingAdmissionPolicyStatus;
    }
    pub mod volume_binder {
        pub use podlab_controllers::volume_binder::VolumeBinder;
        pub mod decision {
            pub use podlab_controllers::volume_binder::decision::{
                Decision, SELECTED_NODE, claim_to_finish, for_claim, for_volume,
            };
        }
        pub mod matching {
            pub use podlab_controllers::volume_binder::matching::{
                capacity, claim_class, default_class, find, is_bound_to, mismatch, requested,
                volume_class, volume_phase,
            };
        }
        pub mod step {
            pub use podlab_controllers::volume_binder::step::{
                BIND_COMPLETED, BOUND_BY_CONTROLLER, EventText, Pair, Step,
            };
        }
    }
    pub mod volume_expand {
        pub use podlab_controllers::volume_expand::ExpandController;
    }
    pub mod volume_protection {
        pub use podlab_controllers::volume_protection::{ClaimProtection, VolumeProtection};
    }
}

/// What was released of [`podlab_engine`].
pub mod engine {
    pub use podlab_engine::{
        Agenda, Cause, CauseId, Divergence, FastMap, FastSet, History, Journal, Seed, SequenceMap,
        SimDuration, SimTime, Sort, SortedMap, SortedSet, Stream, Trace, VecMap,
    };
    pub mod agenda {
        pub use podlab_engine::agenda::Agenda;
    }
    pub mod fast_map {
        pub use podlab_engine::fast_map::{FastMap, FastSet, Hasher};
    }
    pub mod fnv {
        pub use podlab_engine::fnv::{
            BASIS_32, BASIS_64, extend_32a, extend_64a, hash_32, hash_32a, hash_64a, mix_64a,
        };
    }
    pub mod go_parse {
        pub use podlab_engine::go_parse::{boolean, duration, duration_error};
    }
    pub mod hex {
        pub use podlab_engine::hex::encode;
    }
    pub mod history {
        pub use podlab_engine::history::{Divergence, History, HistoryEntry};
    }
    pub mod journal {
        pub use podlab_engine::journal::{Entry, Journal};
    }
    pub mod random {
        pub use podlab_engine::random::{Seed, Stream, uuid_text};
    }
    pub mod sequence_map {
        pub use podlab_engine::sequence_map::SequenceMap;
    }
    pub mod sort {
        pub use podlab_engine::sort::Sort;
    }
    pub mod sorted {
        pub use podlab_engine::sorted::{
            Entry, IntoIter, Iter, IterMut, Keys, OccupiedEntry, SetIntoIter, SortedMap, SortedSet,
            VacantEntry, Values, ValuesMut,
        };
    }
    pub mod time {
        pub use podlab_engine::time::{SimDuration, SimTime};
    }
    pub mod trace {
        pub use podlab_engine::trace::{Cause, CauseId, Checksum, Recording, Trace};
    }
    pub mod vec_map {
        pub use podlab_engine::vec_map::{Iter, VecMap};
    }
}

/// What was released of [`podlab_etcd`].
pub mod etcd {
    pub use podlab_etcd::{
        AdminResponse, Alarm, AlarmKind, Change, Compare, Condition, Configuration, Effect,
        EtcdError, Event, Health, Key, KeyRange, KeyValue, Lease, LeaseId, Member, MemberId,
        Message, Op, OpResponse, QUOTA_DEFAULT, RangeResponse, RequestId, Revision, Role, Settings,
        Status, Store, Term, Txn, TxnResponse, Value, request_timeout,
    };
    pub mod command {
        pub use podlab_etcd::command::{Action, ApplyResponse, Command, Outcome, Puts};
    }
    pub mod effect {
        pub use podlab_etcd::effect::{AdminResponse, Effect, RequestId};
    }
    pub mod error {
        pub use podlab_etcd::error::EtcdError;
    }
    pub mod member {
        pub use podlab_etcd::member::{Health, Member, Message, Status, request_timeout};
        pub mod client {
            pub use podlab_etcd::member::client::REQUEST_BYTES_MAX;
        }
        pub mod membership {}
        pub mod message {
            pub use podlab_etcd::member::message::Message;
        }
        pub mod status {
            pub use podlab_etcd::member::status::{Health, Status};
        }
    }
    pub mod member_id {
        pub use podlab_etcd::member_id::MemberId;
    }
    pub mod raft {
        pub use podlab_etcd::raft::{
            Body, Change, Configuration, Entry, Index, Message, Output, Payload, Progress,
            ProgressState, Proposal, ProposalId, Raft, Role, Settings, Snapshot, StateMachine,
            Status, Term,
        };
        pub mod configuration {
            pub use podlab_etcd::raft::configuration::{Change, Configuration};
        }
        pub mod entry {
            pub use podlab_etcd::raft::entry::{Entry, Index, Payload, Proposal, ProposalId, Term};
        }
        pub mod message {
            pub use podlab_etcd::raft::message::{
                Body, CampaignReason, Message, Snapshot, VoteKind,
            };
        }
        pub mod node {
            pub use podlab_etcd::raft::node::{MessageOf, Output, Raft, Role};
        }
        pub mod progress {
            pub use podlab_etcd::raft::progress::{Progress, ProgressState};
        }
        pub mod settings {
            pub use podlab_etcd::raft::settings::Settings;
        }
        pub mod state_machine {
            pub use podlab_etcd::raft::state_machine::StateMachine;
        }
        pub mod status {
            pub use podlab_etcd::raft::status::Status;
        }
    }
    pub mod store {
        pub use podlab_etcd::store::{
            Alarm, AlarmKind, Backend, Compare, Condition, Event, Key, KeyRange, KeyValue, Lease,
            LeaseId, Op, OpResponse, QUOTA_DEFAULT, RangeResponse, Revision, Store, Txn,
            TxnResponse, Value,
        };
        pub mod alarm {
            pub use podlab_etcd::store::alarm::{Alarm, AlarmKind};
        }
        pub mod backend {
            pub use podlab_etcd::store::backend::{Backend, QUOTA_DEFAULT};
        }
        pub mod history {
            pub use podlab_etcd::store::history::Event;
        }
        pub mod key_range {
            pub use podlab_etcd::store::key_range::KeyRange;
        }
        pub mod key_value {
            pub use podlab_etcd::store::key_value::{Key, KeyValue, Revision, Value};
        }
        pub mod leaf {}
        pub mod multi_version {
            pub use podlab_etcd::store::multi_version::Store;
        }
        pub mod txn {
            pub use podlab_etcd::store::txn::{
                Compare, Condition, Op, OpResponse, RangeResponse, Txn, TxnResponse,
            };
        }
    }
}

/// What was released of [`podlab_kubectl`].
pub mod kubectl {
    pub use podlab_kubectl::{
        Arrival, Defaults, Failure, Handle, Invocation, Lister, Reply, Session, Step, StreamName,
        Workspace, complete,
    };
    pub mod archive {
        pub use podlab_kubectl::archive::{Files, pack, unpack};
    }
    pub mod commands {
        pub use podlab_kubectl::commands::{
            Command, all, children, is_completion, is_name, is_read_only, names, run,
        };
    }
    pub mod completion {
        pub use podlab_kubectl::completion::{Lister, complete};
    }
    pub mod connection {
        pub use podlab_kubectl::connection::{Destination, FromServer, RemoteInput, ToServer};
    }
    pub mod failure {
        pub use podlab_kubectl::failure::Failure;
    }
    pub mod file_content {
        pub use podlab_kubectl::file_content::{bytes, hold};
    }
    pub mod flags {
        pub use podlab_kubectl::flags::{Flags, GLOBAL, parse_duration};
    }
    pub mod go_template {
        pub use podlab_kubectl::go_template::GoTemplate;
    }
    pub mod invocation {
        pub use podlab_kubectl::invocation::{
            Defaults, Invocation, Program, Reply, Step, StreamName, Workspace,
        };
    }
    pub mod journal {
        pub use podlab_kubectl::journal::{Arrival, Handle};
    }
    pub mod kubeconfig {
        pub use podlab_kubectl::kubeconfig::{
            ADMIN, AuthInfo, CLUSTER, Client, ConfigError, Context, FileError, Host, Identify,
            Issuer, KeyPair, Kubeconfig, Overrides, Server, Trust, Url,
        };
    }
    pub mod manifests {
        pub use podlab_kubectl::manifests::{
            FLAGS, Manifest, field_validation, has_file_flags, read,
        };
    }
    pub mod output {
        pub use podlab_kubectl::output::{
            DryRun, Format, kind_of, print, print_changed, print_columns_without_headers,
        };
    }
    pub mod resources {
        pub use podlab_kubectl::resources::{
            FetchResult, FetchedObject, Selection, builtin_kind, fetch, fetch_once, list,
            list_namespace, resolve_kind, select,
        };
    }
    pub mod session {
        pub use podlab_kubectl::session::{Session, into_object};
    }
    pub mod ssh {
        pub use podlab_kubectl::ssh::{Location, SshRequest, is_ssh};
    }
    pub mod system {
        pub use podlab_kubectl::system::{
            Answer, Destination, INPUT_BYTES, JoinedInput, Member, SystemCall, Tunnel, TunnelError,
        };
    }
    pub mod verbs {
        pub mod api_resources {
            pub use podlab_kubectl::verbs::api_resources::{
                FLAGS, VERSION_FLAGS, resources, versions,
            };
        }
        pub mod apply {
            pub use podlab_kubectl::verbs::apply::{
                FLAGS, LAST_APPLIED, run, server_dry_run, with_last_applied,
            };
        }
        pub mod attach {
            pub use podlab_kubectl::verbs::attach::{FLAGS, run};
        }
        pub mod auth {
            pub use podlab_kubectl::verbs::auth::{CAN_I_FLAGS, WHOAMI_FLAGS, can_i, whoami};
        }
        pub mod autoscale {
            pub use podlab_kubectl::verbs::autoscale::{FLAGS, run};
        }
        pub mod change {
            pub use podlab_kubectl::verbs::change::{
                fetch_targets, no_pod_spec_error, no_resources_error, patch_each, pod_spec,
                send_diff, send_diff_to, send_patch, send_patch_to, split_resources_and_pairs,
                subresource,
            };
        }
        pub mod cluster {
            pub use podlab_kubectl::verbs::cluster::{INFO_FLAGS, VERSION_FLAGS, info, version};
        }
        pub mod config {
            pub use podlab_kubectl::verbs::config::{
                FLAGS, SET_CONTEXT_FLAGS, SET_CREDENTIALS_FLAGS, current_context, get_clusters,
                get_contexts, get_users, set, set_context, set_credentials, unset, use_context,
                view,
            };
        }
        pub mod containers {
            pub use podlab_kubectl::verbs::containers::{choose, has_tty, in_log_order};
        }
        pub mod cordon {
            pub use podlab_kubectl::verbs::cordon::{
                FLAGS, cordon, fetch_nodes, set_unschedulable, uncordon,
            };
        }
        pub mod cp {
            pub use podlab_kubectl::verbs::cp::{FLAGS, run};
        }
        pub mod create {
            pub use podlab_kubectl::verbs::create::{
                BINDING_FLAGS, BUDGET_FLAGS, CLUSTER_ROLE_FLAGS, CRON_JOB_FLAGS, DATA_FLAGS,
                DEPLOYMENT_FLAGS, DOCKER_FLAGS, FLAGS, INGRESS_FLAGS, JOB_FLAGS, NAMED_FLAGS,
                PRIORITY_CLASS_FLAGS, QUOTA_FLAGS, ROLE_FLAGS, SERVICE_FLAGS, TLS_FLAGS,
                TOKEN_FLAGS, budget, cluster_ip, cluster_role, cluster_role_binding, config_map,
                create_object, cron_job, deployment, docker_registry, external_name, generic,
                ingress, job, load_balancer, namespace, node_port, parse_resource_list,
                priority_class, quota, role, role_binding, run, service_account, submit, submit_as,
                tls, token,
            };
        }
        pub mod debug {
            pub use podlab_kubectl::verbs::debug::{FLAGS, run};
        }
        pub mod delete {
            pub use podlab_kubectl::verbs::delete::{FLAGS, run, wait_deleted};
        }
        pub mod describe {
            pub use podlab_kubectl::verbs::describe::{FLAGS, description, run};
        }
        pub mod diff {
            pub use podlab_kubectl::verbs::diff::{FLAGS, run};
        }
        pub mod drain {
            pub use podlab_kubectl::verbs::drain::{FLAGS, run};
        }
        pub mod edit {
            pub use podlab_kubectl::verbs::edit::{FLAGS, run};
        }
        pub mod events {
            pub use podlab_kubectl::verbs::events::{FLAGS, run};
        }
        pub mod exec {
            pub use podlab_kubectl::verbs::exec::{FLAGS, run};
        }
        pub mod explain {
            pub use podlab_kubectl::verbs::explain::{FLAGS, run};
        }
        pub mod expose {
            pub use podlab_kubectl::verbs::expose::{FLAGS, run};
        }
        pub mod get {
            pub use podlab_kubectl::verbs::get::{FLAGS, run};
        }
        pub mod get_raw {
            pub use podlab_kubectl::verbs::get_raw::not_found;
        }
        pub mod label {
            pub use podlab_kubectl::verbs::label::{FLAGS, annotate, label};
        }
        pub mod last_applied {
            pub use podlab_kubectl::verbs::last_applied::{FLAGS, run};
        }
        pub mod logs {
            pub use podlab_kubectl::verbs::logs::{FLAGS, run};
        }
        pub mod patch {
            pub use podlab_kubectl::verbs::patch::{FLAGS, run};
        }
        pub mod port_forward {
            pub use podlab_kubectl::verbs::port_forward::{FLAGS, run};
        }
        pub mod replace {
            pub use podlab_kubectl::verbs::replace::{FLAGS, run};
        }
        pub mod rolling_update {
            pub use podlab_kubectl::verbs::rolling_update::{FLAGS, run};
        }
        pub mod rollout {
            pub use podlab_kubectl::verbs::rollout::{
                FLAGS, HISTORY_FLAGS, STATUS_FLAGS, UNDO_FLAGS, history, pause, restart, resume,
                status, undo,
            };
        }
        pub mod run {
            pub use podlab_kubectl::verbs::run::{FLAGS, run};
        }
        pub mod scale {
            pub use podlab_kubectl::verbs::scale::{FLAGS, run};
        }
        pub mod server_side_apply {
            pub use podlab_kubectl::verbs::server_side_apply::{
                run, server_dry_run, validate_flags,
            };
        }
        pub mod set {
            pub use podlab_kubectl::verbs::set::{
                ENV_FLAGS, IMAGE_FLAGS, RESOURCES_FLAGS, SELECTOR_FLAGS, SERVICE_ACCOUNT_FLAGS,
                env, image, resources, selector, service_account,
            };
        }
        pub mod sorting {
            pub use podlab_kubectl::verbs::sorting::{NO_FIELD, by_path, relaxed_json_path};
        }
        pub mod taint {
            pub use podlab_kubectl::verbs::taint::{FLAGS, run};
        }
        pub mod target_pods {
            pub use podlab_kubectl::verbs::target_pods::{best, for_object, parse_key};
        }
        pub mod top {
            pub use podlab_kubectl::verbs::top::{NODE_FLAGS, POD_FLAGS, nodes, pods};
        }
        pub mod wait {
            pub use podlab_kubectl::verbs::wait::{FLAGS, run};
        }
    }
    pub mod words {
        pub use podlab_kubectl::words::{commands, quoted, split};
    }
    pub mod workspace {
        pub use podlab_kubectl::workspace::{Reading, Workspace, clean, hold, join, named_paths};
    }
}

/// What was released of [`podlab_kubelet`].
pub mod kubelet {
    pub use podlab_kubelet::{
        ContainerCounters, Counters, Delays, Host, Kubelet, KubeletConfig, KubeletConfiguration,
        Limits, NodeInfo, NodeNetwork, NodePreset, ResourceMetrics, StreamId, StreamInput, boot_id,
        dial_error,
    };
    #[deprecated(note = "moved to `resources::admission`")]
    pub mod admission {
        pub use podlab_kubelet::admission::{Rejection, Room, admit};
    }
    pub mod backoff {
        pub use podlab_kubelet::backoff::Backoff;
    }
    #[deprecated(note = "moved to `server::cadvisor`")]
    pub mod cadvisor {
        pub use podlab_kubelet::cadvisor::{ContainerCounters, Counters, ResourceMetrics};
    }
    #[deprecated(note = "moved to `status::conditions`")]
    pub mod conditions {
        pub use podlab_kubelet::conditions::{ConditionValue, pod_conditions};
    }
    pub mod config {
        pub use podlab_kubelet::config::{
            Delays, KubeletConfig, Limits, NodeInfo, NodeNetwork, STATIC_POD_PATH,
        };
    }
    pub mod configuration {
        pub use podlab_kubelet::configuration::{
            CrashLoopBackOff, KubeletConfiguration, Settings, ShutdownGroup,
        };
    }
    pub mod container {
        pub mod config {
            pub use podlab_kubelet::container::config::{ConfigError, amount};
        }
        pub mod environment {
            pub use podlab_kubelet::container::environment::{Variables, expand};
        }
        pub mod ephemeral {
            pub use podlab_kubelet::container::ephemeral::{count, merged};
        }
        pub mod hook {
            pub use podlab_kubelet::container::hook::{HookResult, HookRun, port_number};
        }
        pub mod kill {
            pub use podlab_kubelet::container::kill::{Kill, KillPhase};
        }
        pub mod service_env {
            pub use podlab_kubelet::container::service_env::ServiceEnvCache;
        }
        pub mod slot {
            pub use podlab_kubelet::container::slot::{ContainerSlot, Role, WaitingReason};
        }
    }
    #[deprecated(note = "moved to `container::config`")]
    pub mod container_config {
        pub use podlab_kubelet::container_config::{ConfigError, amount};
    }
    #[deprecated(note = "moved to `container::slot`")]
    pub mod container_slot {
        pub use podlab_kubelet::container_slot::{ContainerSlot, Role, WaitingReason};
    }
    #[deprecated(note = "moved to `pod::start`")]
    pub mod container_start {}
    #[deprecated(note = "moved to `resources::cpu_manager`")]
    pub mod cpu_manager {
        pub use podlab_kubelet::cpu_manager::CpuManager;
    }
    #[deprecated(note = "moved to `volume::csi_node`")]
    pub mod csi_node {
        pub use podlab_kubelet::csi_node::CsiNodeReporter;
    }
    pub mod dispatch {}
    #[deprecated(note = "moved to `container::environment`")]
    pub mod environment {
        pub use podlab_kubelet::environment::{Variables, container_variables, expand};
    }
    #[deprecated(note = "moved to `container::ephemeral`")]
    pub mod ephemeral {
        pub use podlab_kubelet::ephemeral::{count, merged};
    }
    pub mod eviction {
        pub use podlab_kubelet::eviction::{
            Amount, EvictionManager, Observation, Pressure, Resource, Signal, Threshold,
        };
        pub mod local_storage {
            pub use podlab_kubelet::eviction::local_storage::{has_limits, over_limit};
        }
        pub mod manager {
            pub use podlab_kubelet::eviction::manager::{EvictionManager, Pressure, evict};
        }
        pub mod message {
            pub use podlab_kubelet::eviction::message::eviction_message;
        }
        pub mod ranking {
            pub use podlab_kubelet::eviction::ranking::{Rank, disk_of, is_evictable, rank};
        }
        pub mod threshold {
            pub use podlab_kubelet::eviction::threshold::{
                Amount, Observation, Resource, Signal, Threshold,
            };
        }
    }
    #[deprecated(note = "moved to `container::hook`")]
    pub mod hook {
        pub use podlab_kubelet::hook::{HookResult, HookRun, port_number};
    }
    pub mod host {
        pub use podlab_kubelet::host::Host;
    }
    pub mod image {
        pub mod gc {
            pub use podlab_kubelet::image::gc::{ImageGc, remove_unused};
        }
        pub mod pull {
            pub use podlab_kubelet::image::pull::ImageState;
        }
        pub mod pull_secrets {
            pub use podlab_kubelet::image::pull_secrets::{are_known, credentials};
        }
    }
    #[deprecated(note = "moved to `image::gc`")]
    pub mod image_gc {
        pub use podlab_kubelet::image_gc::{ImageGc, remove_unused};
    }
    #[deprecated(note = "moved to `image::pull`")]
    pub mod image_pull {
        pub use podlab_kubelet::image_pull::ImageState;
    }
    #[deprecated(note = "moved to `node::ipam`")]
    pub mod ipam {
        pub use podlab_kubelet::ipam::Ipam;
    }
    #[deprecated(note = "moved to `container::kill`")]
    pub mod kill {
        pub use podlab_kubelet::kill::{Kill, KillPhase};
    }
    pub mod kubelet {
        pub use podlab_kubelet::kubelet::Kubelet;
    }
    pub mod log {
        pub use podlab_kubelet::log::Line;
    }
    #[deprecated(note = "moved to `static_pods::manifests`")]
    pub mod manifests {
        pub use podlab_kubelet::manifests::{MANIFEST_DIR, Manifests, read, yaml_error};
    }
    #[deprecated(note = "moved to `volume::mounts`")]
    pub mod mounts {}
    pub mod node {
        pub mod ipam {
            pub use podlab_kubelet::node::ipam::Ipam;
        }
        pub mod lease {
            pub use podlab_kubelet::node::lease::NodeLease;
        }
        pub mod shutdown {
            pub use podlab_kubelet::node::shutdown::{NodeShutdown, Terminations};
        }
        pub mod status {
            pub use podlab_kubelet::node::status::{NodePreset, NodeStatusReporter};
        }
    }
    #[deprecated(note = "moved to `node::lease`")]
    pub mod node_lease {
        pub use podlab_kubelet::node_lease::NodeLease;
    }
    #[deprecated(note = "moved to `node::shutdown`")]
    pub mod node_shutdown {
        pub use podlab_kubelet::node_shutdown::{NodeShutdown, Terminations};
    }
    #[deprecated(note = "moved to `node::status`")]
    pub mod node_status {
        pub use podlab_kubelet::node_status::{NodePreset, NodeStatusReporter};
    }
    pub mod object_cache {
        pub use podlab_kubelet::object_cache::ObjectCache;
    }
    #[deprecated(note = "moved to `pod::pleg`")]
    pub mod pleg {
        pub use podlab_kubelet::pleg::Pleg;
    }
    pub mod pod {
        pub mod pleg {
            pub use podlab_kubelet::pod::pleg::Pleg;
        }
        pub mod recovery {
            pub use podlab_kubelet::pod::recovery::adopt_running;
        }
        pub mod restart_policy {
            pub use podlab_kubelet::pod::restart_policy::{
                may_restart_all, policy, should_restart, should_restart_all, should_restart_init,
            };
        }
        pub mod sandbox {
            pub use podlab_kubelet::pod::sandbox::PodSandbox;
        }
        pub mod start {}
        pub mod sync {}
        pub mod termination {}
        pub mod worker {
            pub use podlab_kubelet::pod::worker::{
                Activity, PodWorker, Source, Stage, Step, Termination, Workers,
            };
        }
    }
    #[deprecated(note = "moved to `status::generator`")]
    pub mod pod_status {}
    #[deprecated(note = "moved to `pod::worker`")]
    pub mod pod_worker {
        pub use podlab_kubelet::pod_worker::{
            Activity, PodSandbox, PodWorker, Source, Stage, StatusReport, Step, Termination,
            Workers,
        };
    }
    #[deprecated(note = "moved to `resources::preemption`")]
    pub mod preemption {
        pub use podlab_kubelet::preemption::{is_critical, preempt, victims};
    }
    pub mod probe {
        pub use podlab_kubelet::probe::{
            Attempt, ProbeKind, ProbeResult, ProbeWorker, parse_timer_number,
        };
        pub mod control_plane {
            pub use podlab_kubelet::probe::control_plane::{Reply, reply};
        }
    }
    #[deprecated(note = "a step that the worker takes by itself")]
    pub mod probe_result {
        pub use podlab_kubelet::probe_result::interpret;
    }
    #[deprecated(note = "moved to `image::pull_secrets`")]
    pub mod pull_secrets {
        pub use podlab_kubelet::pull_secrets::{are_known, credentials};
    }
    #[deprecated(note = "moved to `resources::qos`")]
    pub mod qos {
        pub use podlab_kubelet::qos::{SYSTEM_CRITICAL, oom_score_adj};
    }
    #[deprecated(note = "moved to `pod::recovery`")]
    pub mod recovery {
        pub use podlab_kubelet::recovery::adopt_running;
    }
    #[deprecated(note = "moved to `resources::resize`")]
    pub mod resize {
        pub use podlab_kubelet::resize::{CONDITIONS, Resize};
    }
    pub mod resources {
        pub mod admission {
            pub use podlab_kubelet::resources::admission::{Rejection, Room, admit};
        }
        pub mod cpu_manager {
            pub use podlab_kubelet::resources::cpu_manager::CpuManager;
        }
        pub mod preemption {
            pub use podlab_kubelet::preemption::victims;
            pub use podlab_kubelet::resources::preemption::{is_critical, preempt};
        }
        pub mod qos {
            pub use podlab_kubelet::resources::qos::{SYSTEM_CRITICAL, oom_score_adj};
        }
        pub mod resize {
            pub use podlab_kubelet::resources::resize::{CONDITIONS, Resize};
        }
    }
    #[deprecated(note = "moved to `pod::restart_policy`")]
    pub mod restart_policy {
        pub use podlab_kubelet::restart_policy::{
            may_restart_all, policy, should_restart, should_restart_all, should_restart_init,
        };
    }
    #[deprecated(note = "moved to `pod::sandbox`")]
    pub mod sandbox {}
    pub mod server {
        pub mod cadvisor {
            pub use podlab_kubelet::server::cadvisor::{
                ContainerCounters, Counters, ResourceMetrics,
            };
        }
        pub mod streams {
            pub use podlab_kubelet::server::streams::{
                StreamId, StreamInput, Streams, attach, exec, exec_target, follow, logs,
                on_follow_timer, write_input,
            };
        }
        pub mod summary {}
    }
    #[deprecated(note = "moved to `container::service_env`")]
    pub mod service_env {
        pub use podlab_kubelet::service_env::ServiceEnvCache;
    }
    pub mod shared {
        pub use podlab_kubelet::shared::{Call, Owners, PodNumber, Requester, Scope, Shared};
        pub mod purpose {
            pub use podlab_kubelet::shared::purpose::{
                CSI_NODE, FIRST_STATUS, FOLLOW, LEASE, NODE_STATUS, PLEG, POD, PROBE, SHUTDOWN,
            };
        }
    }
    pub mod static_pods {
        pub use podlab_kubelet::static_pods::{
            MIRROR_ANNOTATION, create_mirror, from_manifest, is_mirror, on_manifest_removed,
            on_mirror, on_outcome,
        };
        pub mod manifests {
            pub use podlab_kubelet::static_pods::manifests::{
                MANIFEST_DIR, Manifests, read, yaml_error,
            };
        }
    }
    pub mod status {
        pub mod conditions {
            pub use podlab_kubelet::status::conditions::{ConditionValue, pod_conditions};
        }
        pub mod generator {}
        pub mod manager {
            pub use podlab_kubelet::status::manager::StatusReport;
        }
        pub mod termination_message {
            pub use podlab_kubelet::status::termination_message::of;
        }
    }
    #[deprecated(note = "moved to `status::manager`")]
    pub mod status_manager {}
    #[deprecated(note = "moved to `server::streams`")]
    pub mod streams {
        pub use podlab_kubelet::streams::{
            StreamId, StreamInput, Streams, attach, exec, exec_target, follow, logs,
            on_follow_timer, write_input,
        };
    }
    #[deprecated(note = "moved to `server::summary`")]
    pub mod summary {}
    #[deprecated(note = "moved to `pod::sync`")]
    pub mod sync_pod {}
    #[deprecated(note = "moved to `pod::termination`")]
    pub mod termination {}
    #[deprecated(note = "moved to `status::termination_message`")]
    pub mod termination_message {
        pub use podlab_kubelet::termination_message::of;
    }
    pub mod trace_path {
        pub use podlab_kubelet::trace_path::TracePath;
    }
    pub mod volume {
        pub mod csi_node {
            pub use podlab_kubelet::volume::csi_node::CsiNodeReporter;
        }
        pub mod manager {
            pub use podlab_kubelet::volume::manager::PodVolumes;
        }
        pub mod mounts {}
    }
    #[deprecated(note = "moved to `volume::manager`")]
    pub mod volume_manager {
        pub use podlab_kubelet::volume_manager::PodVolumes;
    }
}

/// What was released of [`podlab_machine`].
pub mod machine {
    pub use podlab_machine::{
        Catalogue, Certificate, Cgroup, ChannelId, Connection, ConntrackTable, ContainerConfig,
        ContainerId, ContainerState, ContainerStatus, Credentials, DnsConfig, DnsData, DnsOutcome,
        DnsRecord, ExecConfig, ExecId, Exit, ExitReason, Expectations, Happening, HttpRequest,
        HttpResponse, ImageInfo, Ledger, LogLine, LogStream, Lookup, Machine, MachineConfig,
        MachineEvent, MachineEventKind, Message, Mount, MountSource, MountedVolume, Outgoing,
        OutgoingId, OutgoingResult, PortMapping, Privileges, ProcessExit, ProcessInfo, PullId,
        RAW_TCP, RecordType, Registries, RegistryState, RuntimeError, SandboxConfig, SandboxId,
        SecurityProfile, ServiceVariables, Signal, SignalOutcome, SignalRecord, SignalSender,
        SocketId, SocketOutcome, StreamOptions, TerminationRecord, UDP, Usage, VerifyError,
        VolumeCleanup, VolumeError, VolumeHandle, VolumeObjects, VolumeOptions, VolumePlugins,
        VolumeRequest, ready, resolved_address,
    };
    pub mod certificate {
        pub use podlab_machine::certificate::{Certificate, VerifyError};
    }
    pub mod command {
        pub use podlab_guest_tools::ToolProcess;
        pub use podlab_machine::guest::{CommandError, Context, INNER_NEWLINE, run_immediate};
        pub mod allocate {
            pub use podlab_guest_tools::allocate::{dd, fallocate};
        }
        pub mod basics {
            pub use podlab_guest_tools::basics::{basename, dirname, pwd, which};
            pub use podlab_model::time::EPOCH_UNIX_SECONDS as START_UNIX_SECONDS;
        }
        pub mod copy_move {
            pub use podlab_guest_tools::copy_move::{cp, mv};
        }
        pub mod crictl {
            pub use podlab_guest_admin::crictl::crictl;
        }
        pub mod date {
            pub use podlab_guest_tools::date::date;
        }
        pub mod du {
            pub use podlab_guest_tools::du::du;
        }
        pub mod echo {
            pub use podlab_guest_shell::utility::echo::echo;
        }
        pub mod expr {
            pub use podlab_guest_tools::expr::expr;
        }
        pub mod files {
            pub use podlab_guest_tools::files::{ln, mkdir, mktemp, rm, rmdir, touch};
        }
        pub mod filter {
            pub use crate::machine::options as arguments;
            pub use podlab_guest_tools::filter::{Filter, FilterCommand, parse_filter};
            pub mod base64 {
                pub use podlab_guest_tools::filter::base64::Base64;
            }
            pub mod checksum {
                pub use podlab_guest_tools::filter::checksum::Checksum;
            }
            pub mod grep {
                pub use podlab_guest_tools::filter::grep::Grep;
            }
            pub mod layout {
                pub use podlab_guest_tools::filter::layout::Layout;
            }
            pub mod od {
                pub use podlab_guest_tools::filter::od::Od;
            }
            pub mod parse {
                pub use podlab_guest_tools::filter::parse::{
                    FileSelection, FilterCommand, parse_filter, sed_script,
                };
            }
            pub mod sed {
                pub use podlab_guest_tools::filter::sed::Sed;
            }
            pub mod sort {
                pub use podlab_guest_tools::filter::sort::Sort;
            }
            pub mod wc {
                pub use podlab_guest_tools::filter::wc::Wc;
            }
        }
        pub mod ip {
            pub use podlab_guest_tools::ip::ip;
        }
        pub mod kill {
            pub use podlab_guest_shell::utility::kill::kill;
        }
        pub mod ls {
            pub use podlab_guest_tools::ls::ls;
        }
        pub mod memory {
            pub use podlab_guest_tools::memory::free;
        }
        pub mod mounts {
            pub use podlab_guest_tools::mounts::{df, mount};
        }
        pub mod net {
            pub use podlab_guest_tools::net::NetTool;
        }
        pub mod netstat {
            pub use podlab_guest_tools::netstat::{netstat, ss};
        }
        pub mod permissions {
            pub use podlab_guest_common::file_mode::apply_mode;
            pub use podlab_guest_tools::permissions::{chmod, chown};
        }
        pub mod printf {
            pub use podlab_guest_shell::utility::printf::printf;
        }
        pub mod promtool {
            pub use podlab_guest_program::promtool::promtool;
        }
        pub mod ps {
            pub use podlab_guest_tools::ps::{pgrep, pidof, ps};
        }
        pub mod readlink {
            pub use podlab_guest_tools::readlink::readlink;
        }
        pub mod resolve {
            pub use podlab_guest_common::resolve::{
                HostsEntry, Resolution, Resolver, hosts_entries, resolve_locally,
            };
        }
        pub mod run {
            pub use podlab_guest_tools::run::ToolProcess;
        }
        pub mod sed_in_place {
            pub use podlab_guest_tools::sed_in_place::edit_in_place;
        }
        pub mod stat {
            pub use podlab_guest_tools::stat::stat;
        }
        pub mod sysctl {
            pub use podlab_guest_tools::sysctl::sysctl;
        }
        pub mod system_info {
            pub use podlab_guest_tools::system_info::{
                hostname, id, nproc, printenv, uname, whoami,
            };
        }
        pub mod tar {
            pub use podlab_guest_tools::tar::Tar;
        }
        pub mod test {
            pub use podlab_guest_shell::utility::test::{binary, test, unary};
        }
    }
    #[doc(hidden)]
    pub mod compat {
        pub use podlab_machine::compat::{Happening, Kept, MonitorAccess, Step};
    }
    pub mod container {
        pub use podlab_machine::container::{
            Cgroup, ContainerConfig, ContainerState, ContainerStatus, ExecConfig, Exit, ExitReason,
            Expectations, LogLine, LogStream, Mount, MountSource, ProcessInfo, StreamOptions,
            Usage, VolumeOptions,
        };
    }
    pub mod cri {
        pub use crate::machine::{
            certificate, container, error, event, id, privileges, sandbox, service_variables,
            signal_outcome, socket,
        };
        pub use podlab_machine::cri::{
            Certificate, Cgroup, ChannelId, Connection, ConntrackTable, ContainerConfig,
            ContainerId, ContainerState, ContainerStatus, Credentials, DnsConfig, DnsData,
            DnsOutcome, DnsRecord, ExecConfig, ExecId, Exit, ExitReason, Expectations, HttpRequest,
            HttpResponse, ImageInfo, LogLine, LogStream, MachineConfig, MachineEvent,
            MachineEventKind, Message, Mount, MountSource, Outgoing, OutgoingId, OutgoingResult,
            PortMapping, Privileges, ProcessExit, ProcessInfo, PullId, RAW_TCP, RecordType,
            Registries, RegistryState, RuntimeError, SandboxConfig, SandboxId, SecurityProfile,
            ServiceVariables, SignalOutcome, SignalRecord, SignalSender, SocketId, SocketOutcome,
            StreamOptions, UDP, Usage, VerifyError, VolumeHandle, VolumeOptions, resolved_address,
        };
        pub mod image {
            pub use podlab_machine::cri::image::{
                Credentials, ImageInfo, Registries, RegistryState,
            };
        }
    }
    pub mod csi {
        pub use podlab_machine::csi::{
            Lookup, MountedVolume, VolumeCleanup, VolumeError, VolumeObjects, VolumePlugins,
            VolumeRequest,
        };
    }
    pub mod data {
        pub use podlab_machine::data::Kept;
        pub mod etcd {
            pub use podlab_machine::data::etcd::{
                Call, DATABASE_FILE, Database, Entry, EtcdReply, EtcdRequest, EtcdResponse, Header,
                Member, MemberStatus, PEER_PORT, PORT, PROTOCOL, Restore, Snapshot,
            };
        }
        pub mod host {
            pub use podlab_machine::compat::host::{HostCall, HostReply, TOOLS};
        }
        pub mod kubeadm {
            pub use podlab_machine::compat::kubeadm::{FromKubeadm, Launch, ToKubeadm};
        }
        pub mod ssh {
            pub use podlab_machine::data::ssh::{FromSshServer, ToSshServer};
        }
    }
    pub mod error {
        pub use podlab_machine::error::RuntimeError;
    }
    pub mod event {
        pub use podlab_machine::event::{MachineEvent, MachineEventKind};
    }
    pub mod flags {
        pub use podlab_machine::flags::{FlagError, Flags, Syntax};
    }
    pub mod fs {
        pub use podlab_machine::fs::{
            Census, Content, Directory, Disk, Errno, File, Meta, Node, View, Volume, Volumes,
        };
        pub mod device {
            pub use podlab_machine::fs::device::{
                CHARACTER_DEVICE, TMPFS_SIZE, directory, random_bytes,
            };
        }
        pub mod errno {
            pub use podlab_machine::fs::errno::Errno;
        }
        pub mod host {
            pub use crate::compat::root_filesystem;
        }
        pub mod path {
            pub use podlab_machine::fs::path::{absolute, base_name, parts};
        }
        pub mod tree {
            pub use podlab_machine::fs::tree::{Content, Directory, File, Meta, Node};
        }
        pub mod view {
            pub use podlab_machine::fs::view::{
                Disk, NodeRef, POD_FILES, ResolvedPath, SETGID, SETUID, Tree, View,
            };
        }
        pub mod volume {
            pub use podlab_machine::fs::volume::{Volume, Volumes};
        }
        pub mod write {}
    }
    pub mod guest {
        pub use podlab_machine::guest::{
            CloneGuest, Command, CommandError, ComponentUpdate, Context, Finished, Guest,
            GuestContext, INNER_NEWLINE, Installed, Launch, LinkedGuests, Output, Registry, Reply,
            Run, Service, Step, boxed, boxed_or_message, format_instant, format_time,
            run_immediate, unix_millis, write_line,
        };
    }
    pub mod http {
        pub use podlab_machine::http::{
            bad_request, decode_path, format_head, format_request, is_http, parameter,
            parse_header, parse_request, parse_response, reason_phrase, split_target, split_url,
            url_decode,
        };
    }
    pub mod id {
        pub use podlab_machine::id::{
            ChannelId, ContainerId, ExecId, OutgoingId, PullId, SandboxId, SocketId, VolumeHandle,
        };
    }
    pub mod image {
        pub use podlab_machine::image::{
            Behaviour, Catalogue, Dialect, Executable, Image, ImageSpec, OWN_REGISTRY, ProgramSpec,
            Reference, Tool,
        };
        pub mod catalogue {
            pub use podlab_machine::image::catalogue::{
                Catalogue, DEFAULT_PATH, Image, OWN_REGISTRY,
            };
        }
        pub mod document {
            pub use podlab_model::yaml::plain::read;
        }
        pub mod executable {
            pub use podlab_machine::image::executable::{Dialect, Executable, Flavour, Tool};
        }
        pub mod reference {
            pub use podlab_machine::image::reference::Reference;
        }
        pub mod spec {
            pub use podlab_machine::image::spec::{
                BuiltinKind, Bytes, CpuSpec, DataServerKind, EndSpec, FileSpec, FullFileSpec,
                ImageSpec, ListenSpec, LogSpec, Login, MemorySpec, NeedSpec, ProgramSpec,
                ReactionSpec, RequiredEnv, RouteSpec, Span, TellSpec, Template, parse_bytes,
                parse_cpu, parse_duration,
            };
        }
        pub mod stand_in {
            pub use podlab_machine::image::stand_in::{listener, takes_any_port};
        }
        pub mod store {
            pub use podlab_machine::image::store::{Pull, Store};
        }
        pub mod tags {
            pub use podlab_machine::image::tags::version_of;
        }
        pub mod units {
            pub use podlab_machine::image::units::{
                Bytes, Span, Template, parse_bytes, parse_cpu, parse_duration,
            };
        }
    }
    pub mod kernel {
        pub use podlab_machine::kernel::{
            Body, Container, HostPid, Kernel, Process, Sandbox, Shared, Timer, UMASK,
        };
        pub mod cgroup {
            pub use podlab_machine::kernel::cgroup::{CFS_PERIOD, format_cpu_list};
        }
        pub mod channel {
            pub use podlab_machine::kernel::channel::{Channel, Received};
        }
        pub mod children {}
        pub mod container {
            pub use podlab_machine::kernel::container::{Container, Environment, Log};
        }
        pub mod cpu {
            pub use podlab_machine::kernel::cpu::{
                BUILTIN_COST, CpuAccount, EXEC_COST, FORK_COST, KIB_COST,
            };
        }
        pub mod descriptor {
            pub use podlab_machine::kernel::descriptor::{
                FileHandle, OpenFile, OpenId, OpenKind, OpenMode, Pipe, PipeId, ReadOutcome,
                WriteOutcome,
            };
        }
        pub mod environment {
            pub use podlab_machine::kernel::environment::Variables;
        }
        pub mod exec {
            pub use podlab_machine::kernel::exec::{Session, SessionIo, StdinSink};
        }
        pub mod exit {}
        pub mod host_system {
            pub use podlab_machine::kernel::host_system::{
                CONTAINERD_COMMAND, CONTAINERD_PID, Daemon, HAIRPIN_MODE, HostSystem,
                KUBE_PROXY_PID, KUBELET_COMMAND, KUBELET_PID, ServiceProcess, SystemService, Veth,
                kube_proxy_command,
            };
        }
        pub mod job_control {
            pub use podlab_machine::kernel::job_control::Stop;
        }
        pub mod line_editor {
            pub use podlab_machine::kernel::line_editor::{KeyOutcome, LineEditor};
        }
        pub mod mount_table {
            pub use podlab_machine::kernel::mount_table::{MountEntry, mount_table};
        }
        pub mod process {
            pub use podlab_machine::kernel::process::{
                Body, ExitStatus, HostPid, PidNamespace, Process, ProcessState, SignalSet,
                WaitReason,
            };
        }
        pub mod run {
            pub use podlab_machine::compat::Step;
        }
        pub mod sandbox {
            pub use podlab_machine::kernel::sandbox::Sandbox;
        }
        pub mod settings {
            pub use podlab_machine::kernel::settings::{
                BR_NETFILTER, FSTAB, IP_FORWARD, KernelSettings, MODULES, Module, SWAP_BYTES,
                SWAP_FILE, assignments, is_swap_file, swaps_of_fstab,
            };
        }
        pub mod shared {
            pub use podlab_machine::kernel::shared::{Shared, Timer};
        }
        pub mod signals {}
        pub mod sockets {
            pub use podlab_machine::kernel::sockets::{OpenConnection, PendingRequest};
        }
        pub mod spawn {
            pub use podlab_machine::kernel::spawn::{ResolvedCommand, SpawnConfig};
        }
        pub mod terminal {
            pub use podlab_machine::kernel::terminal::{Terminal, TerminalMode, TerminalOwner};
        }
    }
    pub mod options {
        pub use podlab_machine::options::{Arg, Arguments, OptionError, Parser, Syntax};
    }
    pub mod privileges {
        pub use podlab_machine::privileges::{Privileges, SecurityProfile};
    }
    pub mod program {
        pub use podlab_guest_program::Program;
        pub use podlab_machine::guest::write_line;
        pub mod builtin {
            pub use podlab_machine::image::spec::BuiltinKind;
        }
        pub mod lifecycle {
            pub use podlab_guest_program::lifecycle::Program;
            pub use podlab_machine::guest::write_line;
        }
        pub mod prometheus {
            pub use podlab_guest_program::prometheus::{AlertInstance, Job, Labels, Monitor, Role};
            pub mod alert {
                pub use podlab_guest_program::prometheus::alert::{AlertInstance, Alerts, Rule};
            }
            pub mod api {
                pub use podlab_guest_program::prometheus::api::format_series;
            }
            pub mod configuration {
                pub use podlab_guest_program::prometheus::configuration::{
                    Configuration, Job, Relabel, Role, parse_rules,
                };
            }
            pub mod evaluate {
                pub use podlab_guest_program::prometheus::evaluate::{Value, evaluate};
            }
            pub mod function {
                pub use podlab_guest_program::prometheus::function::{
                    is_known, over_time, quantile, takes_range,
                };
            }
            pub mod monitor {
                pub use podlab_guest_program::prometheus::monitor::{Monitor, ScrapeResult};
            }
            pub mod parse {
                pub use podlab_guest_program::prometheus::parse::parse;
            }
            pub mod query {
                pub use podlab_guest_program::prometheus::query::{
                    Aggregate, Binary, Group, Matcher, Operator, Query,
                };
            }
            pub mod series {
                pub use podlab_guest_program::prometheus::series::{Labels, NAME, Store, labels};
            }
        }
        pub mod serve {}
        pub mod template {
            pub use podlab_guest_program::template::Scope;
        }
    }
    pub mod runtime {
        pub use podlab_machine::runtime::Machine;
        pub mod accounts {
            pub use podlab_machine::runtime::accounts::UserGroups;
        }
        pub mod cni {
            pub use podlab_machine::runtime::cni::{FOLDER, configured_types};
        }
        pub mod component {}
        pub mod containers {}
        pub mod cpu {}
        pub mod images {}
        pub mod ledger {
            pub use podlab_machine::runtime::ledger::Ledger;
        }
        pub mod login {
            pub use podlab_machine::runtime::login::{HostEnvironment, Login};
        }
        pub mod sandboxes {}
        pub mod sessions {}
        pub mod sockets {}
        pub mod terminated {
            pub use podlab_machine::runtime::terminated::TerminationRecord;
        }
        pub mod usage {}
        pub mod volumes {}
    }
    pub mod sandbox {
        pub use podlab_machine::sandbox::{DnsConfig, MachineConfig, PortMapping, SandboxConfig};
    }
    pub mod security {
        pub use podlab_machine::security::{Confinement, Syscall};
    }
    pub mod service_variables {
        pub use podlab_machine::service_variables::ServiceVariables;
    }
    pub mod shell {
        pub use podlab_guest_shell::{Frame, Shell, State, is_keyword};
        pub mod arithmetic {
            pub use podlab_guest_shell::arithmetic::{Variables, evaluate};
        }
        pub mod assign {
            pub use podlab_guest_shell::assign::{ExpandedAssignment, Value};
        }
        pub mod ast {
            pub use podlab_guest_shell::ast::{
                AndOrList, AssignedValue, Assignment, CaseBranch, CaseTerminator, Colon, Command,
                Compound, Connector, Extent, Function, Item, List, Name, Operation, Parameter,
                Part, Pipeline, Quotes, Redirect, RedirectAction, Simple, Test, Word,
            };
        }
        pub mod builtin {
            pub use podlab_guest_shell::builtin::{Outcome, is_builtin, is_special};
            pub mod read {
                pub use podlab_guest_shell::builtin::read::ReadRequest;
            }
        }
        pub mod compound {}
        pub mod escape {
            pub use podlab_guest_common::escape::{
                ansi_c, quote, quote_always, quote_for_ash, unescape, unescape_backquoted,
                unescape_bytes, unescape_text, unescape_with,
            };
        }
        pub mod expand {
            pub use podlab_guest_shell::expand::{
                Expander, Memo, MemoValue, Pause, Piece, PieceKind,
            };
        }
        pub mod fork {}
        pub mod frame {
            pub use podlab_guest_shell::frame::{
                Frame, SavedDescriptors, ScriptCursor, ScriptOrigin, Shadowed,
            };
        }
        pub mod glob {
            pub use podlab_guest_common::glob::{GlobOptions, expand_path, expand_path_with};
        }
        pub mod interactive {
            pub use podlab_guest_shell::interactive::InputBuffer;
        }
        pub mod parameter {}
        pub mod parse {
            pub use podlab_guest_shell::parse::{
                KEYWORDS, Parser, SyntaxError, SyntaxErrorKind, name_length, parse, parse_partial,
            };
        }
        pub mod pattern {
            pub use podlab_guest_common::pattern::{Extent, Pattern, escape, is_pattern, matches};
        }
        pub mod positional {
            pub use podlab_guest_shell::positional::Positional;
        }
        pub mod redirect {
            pub use podlab_guest_shell::redirect::Target;
        }
        pub mod simple {}
        pub mod start {
            pub use podlab_guest_shell::start::read_script;
        }
        pub mod state {
            pub use podlab_guest_shell::state::{
                Job, OPTIONS, Options, State, Subscript, TrapCondition, Variable,
            };
        }
        pub mod step {
            pub use podlab_guest_shell::step::{Flow, HEAP_MAX};
        }
        pub mod string_ops {
            pub use podlab_guest_shell::string_ops::{
                Replacement, substring, trim_prefix, trim_suffix,
            };
        }
        pub mod trace {}
        pub mod wait {
            pub use podlab_guest_shell::wait::strsignal;
        }
    }
    pub mod signal {
        pub use podlab_machine::signal::{DefaultAction, Signal, UnknownSignal};
    }
    pub mod signal_outcome {
        pub use podlab_machine::signal_outcome::{
            ProcessExit, SignalOutcome, SignalRecord, SignalSender,
        };
    }
    pub mod socket {
        pub use podlab_machine::socket::{
            Connection, ConntrackTable, DnsData, DnsOutcome, DnsRecord, HttpRequest, HttpResponse,
            Outgoing, OutgoingResult, RAW_TCP, RecordType, SocketOutcome, UDP, resolved_address,
        };
    }
}

/// What was released of [`podlab_model`].
pub mod model {
    // These modules pass on the types of `k8s-openapi`.
    #[doc(no_inline)]
    pub use podlab_model::{
        admissionregistration, apiextensions, apiregistration, apps, authentication, authorization,
        autoscaling, batch, certificates, coordination, core, discovery, flowcontrol, metav1,
        networking, node_api, policy, rbac, resource, scheduling, storage,
    };

    pub use podlab_model::decode::decode;
    pub use podlab_model::{
        ByteString, Column, CustomKind, CustomObject, DecodeError, FieldSelector,
        KUBERNETES_VERSION, Kind, KindInfo, LazyMeta, LazyPodStatus, Meta, Object, ObjectKey, Pod,
        PodPhase, Quantity, RawExtension, Resource, Resources, Scope, Selector, from_value,
        with_kinds,
    };
    pub mod age {
        pub use podlab_model::age::{
            UNKNOWN, human_age, human_duration, human_seconds, short_human_duration,
        };
    }
    pub mod api_types {
        pub use podlab_model::api_types::{
            Cardinality, Field, Fields, META, Message, MessageId, Type,
        };
    }
    pub mod bootstrap_token {
        pub use podlab_model::bootstrap_token::{
            AUTHENTICATION, BootstrapToken, CLUSTER_INFO, CLUSTER_INFO_NAMESPACE, GROUP, ID_LENGTH,
            KUBECONFIG_KEY, NAMESPACE, SECRET_LENGTH, SECRET_PREFIX, SECRET_TYPE, SIGNATURE_PREFIX,
            SIGNING, expiration, is_id, is_token, is_valid_group,
        };
    }
    pub mod cel {
        pub use podlab_model::cel::{
            AccessCheck, CelAuthorizer, Constructed, EvalError, Scope, check, construct, evaluate,
            evaluate_bool, evaluate_condition, is_identifier,
        };
        pub mod authorizer {
            pub use podlab_model::cel::authorizer::{AccessCheck, CelAuthorizer};
        }
        pub mod field_check {
            pub use podlab_model::cel::field_check::{undefined_fields, undefined_properties};
        }
        pub mod type_check {
            pub use podlab_model::cel::type_check::{Declarations, infer_type};
        }
        pub mod value {
            pub use podlab_model::cel::value::{
                Any, List, Map, MapSource, count, entries_of, flag, from_json, number, text,
                to_json,
            };
        }
    }
    pub mod claim {
        pub use podlab_model::claim::{name_for, pending_size};
    }
    pub mod conversion {
        pub use podlab_model::conversion::{to_served, to_stored};
    }
    pub mod cron {
        pub use podlab_model::cron::{CronError, Schedule};
    }
    pub mod csi_migration {
        pub use podlab_model::csi_migration::{
            AWS_EBS_DRIVER, GCE_PD_DRIVER, ZONE_LABEL, disk_name, driver_of, inline_source,
            persistent_source,
        };
    }
    pub mod custom_kind {
        pub use podlab_model::custom_kind::{
            CellSource, CustomInfo, CustomKind, is_established, kinds_of, kinds_of_spec,
        };
    }
    pub mod custom_names {
        pub use podlab_model::custom_names::{accept, has_all};
    }
    pub mod custom_object {
        pub use podlab_model::custom_object::CustomObject;
    }
    pub mod custom_schema {
        pub use podlab_model::custom_schema::{apply_defaults, child_path, field, items, prune};
    }
    pub mod decode {
        pub use podlab_model::decode::{DecodeError, decode};
    }
    pub mod downward {
        pub use podlab_model::downward::{container, default_limits, field, resource};
    }
    pub mod feature_gates {
        pub use podlab_model::feature_gates::FeatureGates;
    }
    pub mod fidelity {
        pub use podlab_model::fidelity::{Level, Row, markdown, rows};
    }
    pub mod field_selector {
        pub use podlab_model::field_selector::{FieldSelector, FieldSelectorError, FieldTerm};
    }
    pub mod fields {
        pub use podlab_model::fields::{
            Comparison, FieldSet, MergeSchema, PathElement, Scalar, gather, merge, remove, validate,
        };
    }
    pub mod gateway {
        pub use podlab_model::gateway::{
            AllowedRoutes, BackendRef, GROUP, GatewayClassSpec, GatewaySpec, HeaderModifier,
            HttpRouteFilter, HttpRouteMatch, HttpRouteRule, HttpRouteSpec, HttpRouteTimeouts,
            Listener, ListenerTls, PathModifier, Pattern, Reference, ReferenceGrantSpec,
            RequestRedirect, RouteNamespaces, spec,
        };
    }
    pub mod go_dump {
        pub use podlab_model::go_dump::{dump, fnv32, fnv32a, fnv128a, safe_encode};
    }
    pub mod json_error {
        pub use podlab_model::json_error::{describe, describe_base64, type_name};
    }
    pub mod json_read {
        pub use podlab_model::json_read::{Parsed, parse};
    }
    pub mod json_text {
        pub use podlab_model::json_text::{compact, indent, pretty};
    }
    pub mod jsonpath {
        pub use podlab_model::jsonpath::{JsonPathError, Template, format_value};
        pub mod custom_columns {
            pub use podlab_model::jsonpath::custom_columns::{ColumnsError, CustomColumns};
        }
    }
    pub mod jwt {
        pub use podlab_model::jwt::{
            AUTOMOUNT_TTL_SECONDS, EXTENDED_TTL_SECONDS, Key, LEGACY_CLAIMS, LEGACY_ISSUER, Signer,
            unverified_claims,
        };
    }
    pub mod key {
        pub use podlab_model::key::ObjectKey;
    }
    pub mod kind {
        pub use podlab_model::kind::{Column, Kind, KindInfo, Scope};
    }
    pub mod klog {
        pub use podlab_model::klog::line;
    }
    pub mod lazy_meta {
        pub use podlab_model::lazy_meta::{CompactMeta, LazyMeta};
    }
    pub mod limits {
        pub use podlab_model::limits::{
            BUNDLE_BYTES, DOCUMENT_BYTES, DOCUMENT_VALUES, FILE_BYTES, FOLDER_ENTRIES,
            IMPORTED_PODS, Limit, OUTPUT_BYTES, POD_PROCESSES, PODS_PER_NODE, SHELL_TEXT_BYTES,
            SHELL_WORDS, TOOL_INPUT_BYTES, VARIABLE_BYTES,
        };
    }
    pub mod meta {
        pub use podlab_model::meta::{Meta, controller_reference, is_same_text};
    }
    pub mod metrics {
        pub use podlab_model::metrics::{
            API_SERVICE, GROUP, NodeMetrics, PodMetrics, SampleWindow, Usage, VERSION, is_metrics,
            kinds, metadata_for, node_metrics, pod_metrics,
        };
    }
    pub mod names {
        pub use podlab_model::names::{
            LABEL_LENGTH_MAX, PORT_NAME_LENGTH_MAX, SUBDOMAIN_LENGTH_MAX, cidr, config_map_key,
            dns1035_label, dns1123_label, dns1123_subdomain, endpoint_ip, env_var_name,
            http_header, in_range, ip, label_key, label_value, mask_trailing_dash,
            path_segment_name, percent, port_name, port_number, wildcard_dns1123_subdomain,
        };
    }
    pub mod node {
        pub use podlab_model::node::NodeExt;
    }
    pub mod node_selector {
        pub use podlab_model::node_selector::NodeTerms;
    }
    pub mod object {
        pub use podlab_model::object::{Object, Resource};
    }
    pub mod omit_empty {
        pub use podlab_model::omit_empty::strip;
    }
    pub mod ordered_json {
        pub use podlab_model::ordered_json::{encode, encode_patched};
    }
    pub mod packed {
        pub use podlab_model::packed::{PackedObject, Packer};
    }
    pub mod patch {
        pub use podlab_model::patch::{
            PatchError, Schema, apply_json, apply_merge, apply_strategic, go_print,
            merge_three_way, merge_two_way, three_way, two_way,
        };
    }
    pub mod per_pod_spec {
        pub use podlab_model::per_pod_spec::{
            PerPodSpec, TOKEN_VOLUME_PREFIX, TOKEN_VOLUME_SUFFIX_LENGTH,
        };
    }
    pub mod pod {
        pub use podlab_model::pod::Pod;
    }
    pub mod pod_event {
        pub use podlab_model::pod_event::{
            Api, PodEvent, Report, StoredPodEvent, Text, event_name, event_namespace, reference,
        };
    }
    pub mod pod_phase {
        pub use podlab_model::pod_phase::PodPhase;
    }
    pub mod pod_status {
        pub use podlab_model::pod_status::{
            CompactCondition, CompactContainer, CompactStatus, ConditionState, ContainerList,
            Extras, Instance, LazyPodStatus, Reason, STANDARD_CONDITIONS, State,
        };
    }
    pub mod quantity {
        pub use podlab_model::quantity::{Format, Quantity, QuantityError};
    }
    pub mod removed_api {
        pub use podlab_model::removed_api::still_served;
    }
    pub mod resources {
        pub use podlab_model::resources::{
            DEFAULT_MEMORY, DEFAULT_MILLI_CPU, NonZeroRequests, QosClass, Resources, is_sidecar,
            is_too_small_for_sandbox, non_zero_requests, pod_limits, pod_memory_limit,
            pod_requests, qos_class,
        };
    }
    pub mod runtime_id {
        pub use podlab_model::runtime_id::hexadecimal;
    }
    pub mod schema {
        pub use podlab_model::schema::{definitions, of, resolve};
    }
    pub mod selector {
        pub use podlab_model::selector::{
            Labels, Operator, Requirement, Selector, SelectorError, format_labels, format_typed,
        };
    }
    pub mod suggest {
        pub use podlab_model::suggest::{closest, edit_distance};
    }
    pub mod text {
        pub use podlab_model::text::{Encoding, NotText, Problem, decode, with_line_feeds};
    }
    pub mod time {
        pub use podlab_model::time::{
            EPOCH_UNIX_SECONDS, TimeZone, Timestamp, age, file_time, micro_time, rfc3339_in,
            sim_time, time, timestamp, zone,
        };
    }
    pub mod toleration {
        pub use podlab_model::toleration::{is_tolerated, taint_text, tolerates};
    }
    pub mod unified_diff {
        pub use podlab_model::unified_diff::{unified, unified_difflib};
    }
    pub mod ustar {
        pub use podlab_model::ustar::{BLOCK_SIZE, DIRECTORY, Header, REGULAR_FILE, SYMBOLIC_LINK};
    }
    pub mod value_reader {
        pub use podlab_model::value_reader::{from_value, read};
    }
    pub mod version {
        pub use podlab_model::version::{KUBELET_SKEW_MAX, Version};
    }
    pub mod well_known {
        pub use podlab_model::well_known::{
            BETA_ARCH_LABEL, BETA_DEFAULT_STORAGE_CLASS_ANNOTATION, BETA_OS_LABEL,
            BETA_REGION_LABEL, BETA_ZONE_LABEL, BIND_COMPLETED_ANNOTATION,
            BOUND_BY_CONTROLLER_ANNOTATION, DEFAULT_CONTAINER_ANNOTATION,
            DEFAULT_STORAGE_CLASS_ANNOTATION, DESIRED_REPLICAS_ANNOTATION, DISK_PRESSURE_TAINT,
            HEADLESS_LABEL, HOSTNAME_LABEL, INGRESS_CLASS_ANNOTATION, JOB_CONTROLLER_UID_LABEL,
            LAST_APPLIED_ANNOTATION, LEGACY_JOB_CONTROLLER_UID_LABEL, MAX_REPLICAS_ANNOTATION,
            MEMORY_PRESSURE_TAINT, MIRROR_POD_ANNOTATION, NETWORK_UNAVAILABLE_TAINT,
            NOT_READY_TAINT, OUT_OF_SERVICE_TAINT, PID_PRESSURE_TAINT, POD_TEMPLATE_HASH_LABEL,
            PROVISIONED_BY_ANNOTATION, REGION_LABEL, REVISION_ANNOTATION,
            REVISION_HISTORY_ANNOTATION, SELECTED_NODE_ANNOTATION, SERVICE_ACCOUNT_NAME_ANNOTATION,
            SERVICE_NAME_LABEL, SKIP_MIRROR_LABEL, STATEFUL_SET_POD_NAME_LABEL, UNREACHABLE_TAINT,
            UNSCHEDULABLE_TAINT, ZONE_LABEL,
        };
    }
    pub mod yaml {
        pub use crate::model::json_error;
        pub use podlab_model::yaml::highlight::highlight;
        pub use podlab_model::yaml::{
            Class, Document, Duplicate, EntrySpan, Loss, LossKind, Piece, Place, ReadError, Reader,
            Span, Spans, general_number_text, number_text, read, write,
        };
        pub mod error {
            pub use podlab_model::yaml::error::ReadError;
        }
        pub mod highlight {
            pub use podlab_model::yaml::highlight::{Class, Piece, highlight};
        }
        pub mod limits {
            pub use podlab_model::yaml::limits::{DOCUMENT_BYTES, DOCUMENT_VALUES};
        }
        pub mod plain {
            pub use podlab_model::yaml::plain::read;
        }
        pub mod span {
            pub use podlab_model::yaml::span::{EntrySpan, Place, Span, Spans, pointer_of_field};
        }
        pub mod writer {
            pub use podlab_model::yaml::writer::{general_number_text, number_text, write};
        }
    }
    pub mod zero_value {
        pub use podlab_model::zero_value::{TIME, add_empty_structs, fill};
    }
}

/// What was released of [`podlab_monitoring`].
pub mod monitoring {
    pub use podlab_monitoring::{ApiServices, Batch, Heapster, MetricsServer, Point};
    pub mod api_services {
        pub use podlab_monitoring::api_services::ApiServices;
    }
    pub mod heapster {
        pub use podlab_monitoring::heapster::Heapster;
    }
    pub mod metrics_server {
        pub use podlab_monitoring::metrics_server::{MetricsServer, unavailable};
    }
    pub mod points {
        pub use podlab_monitoring::points::{Batch, PodName, Point, Points};
    }
}

/// What was released of [`podlab_network`].
pub mod network {
    pub use podlab_network::{
        AccessLogEntry, Asker, BlockReason, CLUSTER_DNS, CLUSTER_DOMAIN, Choice, ConnectionSource,
        CoreDns, Denial, Direction, ETHERNET_MTU, Endpoint, ExternalDns, Flow, HaProxy,
        HttpBalancer, IngressNginx, Kubernetes, Load, LoadSource, LoadSpec, LoadStand, LoadStats,
        MetalLb, Mode, NameServers, Network, Outcome, Plugin, Policies, ProxySpec, Query,
        QueryResult, RemovedEndpoint, Reply, Route, RoutingDecision, Traefik, Upstream,
        UpstreamError,
    };
    pub mod balancer {
        pub use podlab_network::balancer::{
            AccessLogEntry, HaProxy, HttpBalancer, IngressNginx, Matched, RoutingDecision, Traefik,
            Upstream, UpstreamError,
        };
        pub mod haproxy {
            pub use podlab_network::balancer::haproxy::HaProxy;
        }
        pub mod ingress_nginx {
            pub use podlab_network::balancer::ingress_nginx::IngressNginx;
        }
        pub mod routing {
            pub use podlab_network::balancer::routing::{
                AccessLogEntry, HeaderChange, HttpBalancer, Matched, RoutingDecision, Upstream,
                UpstreamError, header,
            };
        }
        pub mod traefik {
            pub use podlab_network::balancer::traefik::Traefik;
        }
    }
    pub mod dns {
        pub use podlab_network::dns::{
            CoreDns, ExternalDns, Kubernetes, NameServers, Query, QueryResult, RecentQuery, Reply,
            ServerUsage,
        };
        pub mod core_dns {
            pub use podlab_network::dns::core_dns::CoreDns;
        }
        pub mod corefile {
            pub use podlab_network::dns::corefile::{Block, CorefileError, Directive, parse};
        }
        pub mod external {
            pub use podlab_network::dns::external::ExternalDns;
        }
        pub mod kubernetes {
            pub use podlab_network::dns::kubernetes::{Kubernetes, PodMode};
        }
        pub mod query {
            pub use podlab_network::dns::query::{NameServers, Query, QueryResult, Reply};
        }
        pub mod usage {
            pub use podlab_network::dns::usage::{RecentQuery, ServerUsage};
        }
    }
    pub mod endpoint {
        pub use podlab_network::endpoint::{Endpoint, Endpoints, Hints, SliceChange, SliceIndex};
    }
    pub mod load {
        pub use podlab_network::load::{
            Connection, Latency, Load, LoadSource, LoadSpec, LoadStats, NextAction, Outcome,
        };
        pub mod client {
            pub use podlab_network::load::client::{Connection, Load, NextAction};
        }
        pub mod latency {
            pub use podlab_network::load::latency::Latency;
        }
        pub mod outcome {
            pub use podlab_network::load::outcome::{LoadStats, Outcome};
        }
        pub mod spec {
            pub use podlab_network::load::spec::{LoadSource, LoadSpec};
        }
    }
    pub mod metallb {
        pub use podlab_network::metallb::MetalLb;
    }
    pub mod network {
        pub use podlab_network::network::{CLUSTER_DNS, CLUSTER_DOMAIN, Network};
    }
    pub mod plugin {
        pub use podlab_network::plugin::{ETHERNET_MTU, Model, Plugin, TCP_IP_HEADER_BYTES};
    }
    pub mod policies {
        pub use podlab_network::policies::{Peer, Policies};
    }
    pub mod proxy {
        pub use podlab_network::proxy::{
            BlockReason, Choice, ConnectionSource, Conntrack, Mode, Pick, ProxySpec, Route,
        };
        pub mod affinity {}
        pub mod chain {
            pub use podlab_network::proxy::chain::path;
        }
        pub mod conntrack {
            pub use podlab_network::proxy::conntrack::{
                Conntrack, TCP_TIMEOUT, UDP_STREAM_TIMEOUT, UDP_TIMEOUT,
            };
        }
        pub mod cost {
            pub use podlab_network::proxy::cost::{Cost, RuleSetSize, compare};
        }
        pub mod health {
            pub use podlab_network::proxy::health::ProxyPort;
        }
        pub mod iptables {
            pub use podlab_network::proxy::iptables::{RuleSet, Table};
        }
        pub mod ipvs {
            pub use podlab_network::proxy::ipvs::list;
        }
        pub mod mode {
            pub use podlab_network::proxy::mode::{Mode, ProxySpec};
        }
        pub mod ports {
            pub use podlab_network::proxy::ports::ProgrammedPort;
        }
        pub mod route {
            pub use podlab_network::proxy::route::{
                BlockReason, Choice, ConnectionSource, Pick, Route,
            };
        }
    }
    pub mod removed_endpoints {
        pub use podlab_network::removed_endpoints::RemovedEndpoint;
    }
    pub mod service_table {
        pub use podlab_network::service_table::{ServiceName, ServiceTable, Version, name_of};
    }
    pub mod verdict {
        pub use podlab_network::verdict::{Denial, Direction, Flow, in_range};
    }
}

/// What was released of [`podlab_printers`].
pub mod printers {
    pub use podlab_printers::describe::describe;
    pub use podlab_printers::{Column, PodSummary, Related, RelatedQuery, cells, columns};
    pub mod date {
        pub use podlab_printers::date::{rfc1123, rfc1123_micro, since, since_micro};
    }
    pub mod describe {
        pub use podlab_printers::describe::{
            Related, RelatedQuery, describe, event_age, event_line, pod_template, related_queries,
        };
    }
    pub mod manifest {
        pub use podlab_printers::manifest::{complete, list, value, with_managed_fields};
    }
    pub mod pod_status {
        pub use podlab_printers::pod_status::PodSummary;
    }
    pub mod table {
        pub use podlab_printers::table::{
            Column, access_modes, cells, certificate_state, column_type, columns, node_roles,
            typed_cells,
        };
    }
    pub mod tabwriter {
        pub use podlab_printers::tabwriter::{Spacing, TableWriter, align};
    }
}

/// What was released of [`podlab_scenario`].
pub mod scenario {
    pub use podlab_scenario::bundle::bundle;
    pub use podlab_scenario::lint::lint;
    pub use podlab_scenario::load::load;
    pub use podlab_scenario::schema::schema;
    pub use podlab_scenario::test::test;
    pub use podlab_scenario::{
        Answer, Check, Command, CommandError, Finding, Folder, FolderError, GoalPart, GoalState,
        Language, Lesson, LessonAction, LoadError, Miss, Mistake, Report, Run, RunError, Scenario,
        ScenarioFile, ScriptReader, Severity, Size, StepProgress, Text, TranscriptEntry, Unmet,
        decode, lint_in, lint_text, load_in, load_stored,
    };
    pub mod assessment {
        pub use podlab_scenario::assessment::{Assessment, AssessmentKind, Score, Task};
    }
    pub mod bundle {
        pub use podlab_scenario::bundle::{bundle, is_lesson, lesson_paths, objects_in};
    }
    pub mod catalog {
        pub use podlab_scenario::catalog::{FILES, all, find, hall, has, sandbox, tour};
    }
    pub mod command {
        pub use podlab_scenario::command::{Command, CommandError, expand_pods};
    }
    pub mod draw {
        pub use podlab_scenario::draw::{
            all_exam_tasks, competency_title, drill_name, exam_name, find, full_exam_name,
            night_name,
        };
    }
    pub mod fault_syntax {
        pub use podlab_scenario::fault_syntax::{FAULTS, FaultSyntax, to_text};
    }
    pub mod folder {
        pub use podlab_scenario::folder::{
            EntryKind, FileStore, Folder, FolderEntry, FolderError, FolderProblem, join, normalize,
        };
    }
    pub mod goal {
        pub use podlab_scenario::goal::{
            Breakdown, CachedExpression, ContainerExit, ContainerExits, Expression,
            ExpressionError, FUNCTIONS, Fact, Function, LookedAt, Mismatch, ObservedObjects, Part,
            PartValue, Verdict,
        };
        pub mod breakdown {
            pub use podlab_scenario::goal::breakdown::{Breakdown, Part, PartValue};
        }
        pub mod cached_expression {
            pub use podlab_scenario::goal::cached_expression::CachedExpression;
        }
        pub mod call {
            pub use podlab_scenario::goal::call::{FUNCTIONS, Function};
        }
        pub mod container_exit {
            pub use podlab_scenario::goal::container_exit::{ContainerExit, ContainerExits};
        }
        pub mod expression {
            pub use podlab_scenario::goal::expression::{Expression, ExpressionError, Verdict};
        }
        pub mod observed_objects {
            pub use podlab_scenario::goal::observed_objects::ObservedObjects;
        }
    }
    pub mod goals {
        pub use podlab_scenario::goals::{GoalError, Goals, StepGoals};
    }
    pub mod history {
        pub use podlab_scenario::history::history;
    }
    pub mod host {
        pub use podlab_scenario::host::{Host, RunningHost};
    }
    pub mod killercoda {
        pub use podlab_scenario::killercoda::{
            Converted, Refusal, convert, convert_one, has_scenarios,
        };
    }
    pub mod learning_path {
        pub use podlab_scenario::learning_path::{LearningPath, Section, all};
    }
    pub mod lesson {
        pub use podlab_scenario::lesson::Lesson;
    }
    pub mod lesson_action {
        pub use podlab_scenario::lesson_action::LessonAction;
    }
    pub mod lint {
        pub use podlab_scenario::lint::{
            Finding, Severity, TRACKS, is_valid_name, lint, lint_in, lint_text,
        };
        pub mod finding {
            pub use podlab_scenario::lint::finding::{Finding, Severity};
        }
    }
    pub mod load {
        pub use podlab_scenario::load::{
            LoadError, decode, load, load_in, load_stored, refuse_losses,
        };
    }
    pub mod mutation {
        pub use podlab_scenario::mutation::weaknesses;
    }
    pub mod pages {
        pub use podlab_scenario::pages::{
            CHECK_TIME_MAX, CheckState, Document, Foreground, Page, PageAction, PageKind, Pages,
            SetUp, Source, Verdict, missing_downloads, with_downloads,
        };
        pub mod document {
            pub use podlab_scenario::pages::document::{
                Content, Document, Link, Marker, Part, Snippet,
            };
        }
        pub mod test {
            pub use podlab_scenario::pages::test::{Outcome, PagesReport, Problem, Stage, test};
        }
    }
    pub mod reference {
        pub use podlab_scenario::reference::{Entry, addons, commands, faults, fields, goals};
    }
    pub mod run {
        pub use podlab_scenario::run::{Run, RunError, TranscriptEntry};
    }
    pub mod scenario {
        pub use podlab_scenario::scenario::Scenario;
    }
    pub mod schema {
        pub use podlab_scenario::schema::schema;
    }
    pub mod script {
        pub use podlab_scenario::script::{ScriptReader, has_word, is_endless, only_looks};
    }
    pub mod snapshot {
        pub use podlab_scenario::snapshot::{PodState, Refusal, Snapshot, template_of};
        pub mod changes {
            pub use podlab_scenario::snapshot::changes::between;
        }
    }
    pub mod spec {
        pub use podlab_scenario::spec::{
            ApiVersion, Duration, FileKind, Goal, Hint, Load, Metadata, Predict, ScenarioFile,
            ScenarioSpec, Solution, Step, TimelineEntry, WrongAnswer,
        };
    }
    pub mod step_progress {
        pub use podlab_scenario::step_progress::{Answer, GoalState, Miss, Mistake, StepProgress};
    }
    pub mod test {
        pub use podlab_scenario::test::{
            Check, Explain, Report, Stuck, check_solution, test, test_explained,
        };
    }
    pub mod text {
        pub use podlab_scenario::text::{Language, Text};
    }
    pub mod timeline {
        pub use podlab_scenario::timeline::Timeline;
    }
    pub mod words {
        pub use podlab_scenario::words::compat::{Word, not_available};
        pub use podlab_scenario::words::{Answerer, USAGE_ERROR, parse_duration};
    }
}

/// What was released of [`podlab_scheduler`].
pub mod scheduler {
    pub use podlab_scheduler::{
        Algorithm, AlternativeNode, Attempt, AttemptOutcome, Configuration, ConfigurationError,
        Counterfactual, Decision, Demands, FilterRejection, PodInfo, PreemptionCriterion,
        PreemptionInfo, Scheduler, Snapshot, Verdict,
    };
    pub mod budgets {
        pub use podlab_scheduler::budgets::Budgets;
    }
    pub mod cache {
        pub use podlab_scheduler::cache::Cache;
    }
    pub mod component {
        pub use podlab_scheduler::component::Scheduler;
    }
    pub mod configuration {
        pub use podlab_scheduler::configuration::{
            Configuration, ConfigurationError, PluginConfig, PluginEntry, PluginList, Plugins,
            ProfileConfiguration,
        };
    }
    pub mod counts {
        pub use podlab_scheduler::counts::{
            BulkContext, Counter, Domains, Entries, Mask, PluginCache, Tallies, Tally, Topologies,
            Weights,
        };
        pub mod bulk {
            pub use podlab_scheduler::counts::bulk::{BulkContext, Mask, PluginCache};
        }
        pub mod domains {
            pub use podlab_scheduler::counts::domains::{Domains, Topologies};
        }
        pub mod tally {
            pub use podlab_scheduler::counts::tally::{Counter, Entries, Tallies, Tally, Weights};
        }
    }
    pub mod cycle {
        pub use podlab_scheduler::cycle::{Algorithm, Placement, PluginScores, Unplaced};
    }
    pub mod decision {
        pub use podlab_scheduler::decision::{
            Attempt, AttemptOutcome, Decision, Decisions, FilterRejection, PreemptionInfo, Scores,
            Verdict,
        };
    }
    pub mod demand {
        pub use podlab_scheduler::demand::{Constraint, Demand, Demands, HostPort, PodTerms, Term};
        pub mod constraint {
            pub use podlab_scheduler::demand::constraint::Constraint;
        }
        pub mod host_port {
            pub use podlab_scheduler::demand::host_port::HostPort;
        }
        pub mod term {
            pub use podlab_scheduler::demand::term::{PodTerms, Term};
        }
    }
    pub mod explain {
        pub use podlab_scheduler::explain::{Counterfactual, explain};
    }
    pub mod framework {
        pub use podlab_scheduler::framework::{
            Bulk, ClusterEvent, Code, CycleState, Diagnosis, Enqueue, Filter, FitError, Hint,
            NodeOutcome, Pattern, Plugin, PluginSet, PostFilter, PostFilterContext,
            PostFilterFailure, PostFilterOutcome, PreBind, PreEnqueue, PreFilter, PreFilterOutcome,
            Profile, Profiles, Reason, Rejection, Reserve, Score, VolumeReservation,
        };
        pub mod cycle_state {
            pub use podlab_scheduler::framework::cycle_state::CycleState;
        }
        pub mod diagnosis {
            pub use podlab_scheduler::framework::diagnosis::{
                Diagnosis, FitError, NodeOutcome, Pattern, histogram,
            };
        }
        pub mod event {
            pub use podlab_scheduler::framework::event::{ClusterEvent, Hint};
        }
        pub mod plugin {
            pub use podlab_scheduler::framework::plugin::{
                Bulk, Enqueue, Filter, Plugin, PostFilter, PostFilterContext, PostFilterFailure,
                PostFilterOutcome, PreBind, PreEnqueue, PreFilter, PreFilterOutcome, Reserve,
                Score, VolumeReservation,
            };
        }
        pub mod profile {
            pub use podlab_scheduler::framework::profile::{PluginSet, PreFilterResult, Profile};
        }
        pub mod profiles {
            pub use podlab_scheduler::framework::profiles::Profiles;
        }
        pub mod status {
            pub use podlab_scheduler::framework::status::{Code, Reason, Rejection};
        }
    }
    pub mod namespaces {
        pub use podlab_scheduler::namespaces::Namespaces;
    }
    pub mod node_info {
        pub use podlab_scheduler::node_info::{NodeInfo, NodeUsage};
    }
    pub mod plugins {
        pub use podlab_scheduler::plugins::{default_set, optional_set};
        pub mod default_preemption {
            pub use podlab_scheduler::plugins::default_preemption::DefaultPreemption;
        }
        pub mod dynamic_resources {
            pub use podlab_scheduler::plugins::dynamic_resources::DynamicResources;
        }
        pub mod image_locality {
            pub use podlab_scheduler::plugins::image_locality::ImageLocality;
        }
        pub mod inter_pod_affinity {
            pub use podlab_scheduler::plugins::inter_pod_affinity::{
                InterPodAffinity, REASON_AFFINITY, REASON_ANTI_AFFINITY, REASON_EXISTING,
            };
        }
        pub mod node_affinity {
            pub use podlab_scheduler::plugins::node_affinity::{
                NodeAffinity, REASON, REASON_CONFLICT, REASON_ENFORCED, fits,
            };
        }
        pub mod node_declared_features {
            pub use podlab_scheduler::plugins::node_declared_features::{
                NodeDeclaredFeatures, REASON, declared,
            };
        }
        pub mod node_name {
            pub use podlab_scheduler::plugins::node_name::{NodeName, REASON};
        }
        pub mod node_ports {
            pub use podlab_scheduler::plugins::node_ports::{NodePorts, REASON, share_a_port};
        }
        pub mod node_resources_balanced_allocation {
            pub use podlab_scheduler::plugins::node_resources_balanced_allocation::NodeResourcesBalancedAllocation;
        }
        pub mod node_resources_fit {
            pub use podlab_scheduler::plugins::node_resources_fit::{
                NodeResourcesFit, Shortage, TOO_MANY_PODS, shortages,
            };
        }
        pub mod node_unschedulable {
            pub use podlab_scheduler::plugins::node_unschedulable::{
                NodeUnschedulable, REASON, TAINT_KEY,
            };
        }
        pub mod node_volume_limits {
            pub use podlab_scheduler::plugins::node_volume_limits::{NodeVolumeLimits, REASON};
        }
        pub mod pod_topology_spread {
            pub use podlab_scheduler::plugins::pod_topology_spread::{
                Defaults, PodTopologySpread, REASON, REASON_LABEL,
            };
        }
        pub mod priority_sort {
            pub use podlab_scheduler::plugins::priority_sort::{Rank, rank};
        }
        pub mod real_use {
            pub use podlab_scheduler::plugins::real_use::{
                CPU_USE, MEMORY_USE, NAME, RealUse, annotations,
            };
        }
        pub mod scheduling_gates {
            pub use podlab_scheduler::plugins::scheduling_gates::SchedulingGates;
        }
        pub mod scoring_strategy {
            pub use podlab_scheduler::plugins::scoring_strategy::{ScoringStrategy, Strategy};
        }
        pub mod taint_toleration {
            pub use podlab_scheduler::plugins::taint_toleration::{
                REASON, TaintToleration, untolerated,
            };
        }
        pub mod volume_binding {
            pub use podlab_scheduler::plugins::volume_binding::{
                REASON_NO_SUCH_VOLUME, REASON_NO_VOLUME, REASON_NODE_CONFLICT, REASON_UNBOUND,
                VolumeBinding,
            };
        }
        pub mod volume_restrictions {
            pub use podlab_scheduler::plugins::volume_restrictions::{
                REASON_CLAIM, REASON_DISK, VolumeRestrictions,
            };
        }
        pub mod volume_zone {
            pub use podlab_scheduler::plugins::volume_zone::{REASON, VolumeZone};
        }
    }
    pub mod pod_info {
        pub use podlab_scheduler::pod_info::PodInfo;
    }
    pub mod preemption {
        pub use podlab_scheduler::preemption::{
            AlternativeNode, Candidate, DryRuns, PreemptionCriterion, VICTIM_REASON, preempt,
        };
    }
    pub mod queue {
        pub use podlab_scheduler::queue::{
            Backoff, QueuedPod, SchedulingQueue, Subqueue, UNSCHEDULABLE_FLUSH_PERIOD,
        };
    }
    pub mod snapshot {
        pub use podlab_scheduler::snapshot::{Change, Changes, Images, Snapshot};
        pub mod changes {
            pub use podlab_scheduler::snapshot::changes::{Change, Changes};
        }
        pub mod images {
            pub use podlab_scheduler::snapshot::images::{Image, Images};
        }
    }
    pub mod volumes {
        pub use podlab_scheduler::volumes::Volumes;
    }
    pub mod workloads {
        pub use podlab_scheduler::workloads::Workloads;
    }
}

/// What was released of [`podlab_session`].
pub mod session {
    pub use crate::cluster::{access, hall, workstation};
    pub use crate::kubectl::workspace;
    pub use podlab_session::service_backends::service_backends;
    pub use podlab_session::{
        Absent, AbsentComponent, AlertInstance, AlternativeNode, Attempt, AttemptOutcome, Backend,
        BlockingPod, CallAnswer, Cluster, ComponentName, ComponentState, ContainerInspection,
        ContainerState, ControlPlaneNode, ControlPlaneProblem, Counterfactual, DeletionCriterion,
        DnsData, DnsOutcome, EndedRequest, ExceededLimit, ExternalMessage, Fault, FilterRejection,
        Ground, Input, Language, Lesson, Load, LoadStats, LogLine, MachineNetwork, Measure, Moment,
        Monitor, NameServerState, Outcome, Pace, Payload, PodInspection, PodTermination, PortState,
        PreemptionCriterion, PreemptionInfo, ProcessInfo, Progress, ProgressStore, ProxyCost,
        Release, ReleaseHistory, RequestTrace, RollingUpdateStatus, RolloutStatus, Sample,
        Scenario, ServiceBackends, Session, SessionError, SignalOutcome, SignalRecord,
        SignalSender, Standing, StreamName, TerminationEvent, TimedEvent, TraceHop, TraceSource,
        TraceTarget, UsageHistory, Verdict, Version, Waypoint, What, Why, WhyLink, commands,
        compare_proxies, complete, is_ssh, quoted,
    };
    pub mod attempt {
        pub use podlab_session::attempt::{
            Attempt, AttemptStore, Change, ClassRecord, Crash, Ending, Header, Position, Recorder,
            Recovery, Replay, Summary, TakenInput, Witness, complete_lines, scenario_hash,
            text_up_to_crash,
        };
    }
    pub mod bench {
        pub use podlab_session::bench::{Bench, PODS_PER_NODE, scenario};
    }
    pub mod checkpoints {
        pub use podlab_session::checkpoints::{Checkpoint, Checkpoints};
    }
    #[deprecated(note = "renamed to `pod_termination`")]
    pub mod ending {
        pub use podlab_session::ending::endings;
    }
    pub mod grade {
        pub use podlab_session::grade::{
            Details, GoalGrade, GoalResult, Grade, QuestionGrade, csv_text, to_csv,
        };
    }
    pub mod history {
        pub use podlab_session::history::history;
    }
    pub mod inspect {
        pub use podlab_session::inspect::{ContainerInspection, PodInspection, inspect_pod};
    }
    pub mod pace {
        pub use podlab_session::pace::Pace;
    }
    pub mod pod_termination {
        pub use podlab_session::pod_termination::{
            PodTermination, TerminationEvent, counterpart, pod_terminations,
        };
    }
    pub mod progress {
        pub use podlab_session::progress::{ExamResult, Progress, ProgressStore, Record};
    }
    pub mod recording {
        pub use podlab_session::recording::Recording;
    }
    pub mod refusal {
        pub use podlab_session::refusal::{Refusal, refusals};
    }
    pub mod releases {
        pub use podlab_session::releases::{Release, ReleaseHistory, Version, releases};
    }
    pub mod script {
        pub use podlab_session::script::{Dialect, Script, ScriptEvent, Signal, TimedScriptEvent};
    }
    pub mod service_backends {
        pub use podlab_session::service_backends::{
            Backend, PortState, ServiceBackends, service_backends,
        };
    }
    pub mod session {
        pub use podlab_session::session::{Session, SessionError};
    }
    pub mod teacher {
        pub use podlab_session::teacher::{Author, TeachersTurns};
    }
    pub mod time_series {
        pub use podlab_session::time_series::TimeSeries;
    }
    pub mod timed_event {
        pub use podlab_session::timed_event::TimedEvent;
    }
    pub mod usage {
        pub use podlab_session::usage::{Sample, UsageHistory};
    }
    pub mod volume_chain {
        pub use podlab_session::volume_chain::{
            ChainStart, Link, Stage, VolumeChain, chain_starts,
        };
    }
    pub mod volume_problem {
        pub use podlab_session::volume_problem::{RemovedType, Successor, VolumeProblem};
    }
    pub mod why {
        pub use podlab_session::why::{Why, WhyLink, chain, why};
    }
}

/// What was released of [`podlab_storage`].
pub mod storage {
    pub use podlab_storage::{
        ControllerProcess, DiskSpec, Disks, Driver, VolumeBackend, VolumeSpec,
    };
    pub mod attach_detach {
        pub use podlab_storage::attach_detach::{AttachDetach, is_ready, listed_volumes};
    }
    pub mod backend {
        pub use podlab_storage::backend::VolumeBackend;
    }
    pub mod disk_spec {
        pub use podlab_storage::disk_spec::DiskSpec;
    }
    pub mod disks {
        pub use podlab_storage::disks::{Disk, DiskId, DiskType, Disks};
    }
    pub mod driver {
        pub use podlab_storage::driver::{Driver, Service};
    }
    pub mod plugin {
        pub mod atomic_writer {
            pub use podlab_storage::plugin::atomic_writer::{
                ContentCache, FileData, Payload, copy_sub_path, directory, is_same,
            };
        }
        pub mod claim {
            pub use podlab_storage::plugin::claim::set_up;
        }
        pub mod empty_dir {
            pub use podlab_storage::plugin::empty_dir::{handle, set_up};
        }
        pub mod fs_group {
            pub use podlab_storage::plugin::fs_group::{apply, apply_to_disk, apply_to_volume};
        }
        pub mod host_path {
            pub use podlab_storage::plugin::host_path::set_up;
        }
        pub mod payload {
            pub use podlab_storage::plugin::payload::{build, supports};
        }
        pub mod remote {
            pub use podlab_storage::plugin::remote::{advice, set_up};
        }
        pub mod removed {
            pub use podlab_storage::plugin::removed::{RemovedType, Successor};
        }
        pub mod service_account_token {
            pub use podlab_storage::plugin::service_account_token::Token;
        }
    }
    pub mod process {
        pub use podlab_storage::process::ControllerProcess;
    }
    pub mod volume_spec {
        pub use podlab_storage::volume_spec::{VolumeSpec, attachment_name};
    }
}

/// What was released of [`podlab_tui`].
pub mod tui {
    pub use podlab_tui::compat::ui_command::UiCommand;
    pub use podlab_tui::screenshot::screenshot;
    pub use podlab_tui::{App, Screenshot, ScreenshotError};
    pub mod action {
        pub use podlab_app::action::{Half, TimeCommand, View};
        pub use podlab_app::compat::action::{Action, ClassCommand};
    }
    #[deprecated(note = "moved to `state::active_session`")]
    pub mod active_session {
        pub use podlab_app::state::active_session::ActiveSession;
    }
    pub mod app {
        pub use crate::tui::author_pane;
        pub use podlab_tui::app::{App, Start};
    }
    #[deprecated(note = "moved to `guidance::assessment`")]
    pub mod assessment {
        pub use podlab_app::guidance::assessment::running;
        pub use podlab_tui::compat::functions::{
            assessment_forbids as forbids, assessment_incident_state as incident_state,
            assessment_report as report, assessment_time_left as time_left,
        };
    }
    pub mod attempts {
        pub use podlab_app::state::attempts::Opening;
    }
    pub mod author_pane {
        pub use podlab_tui::author_pane::AuthorMode;
    }
    pub mod capture {
        pub use crate::tui::{picture, screenshot};
        pub mod film {
            pub use podlab_tui::capture::film::Film;
        }
        pub mod script {
            pub use podlab_tui::capture::script::{ScriptError, film};
        }
    }
    #[deprecated(note = "moved to `wording::cause_sentence`")]
    pub mod cause_sentence {
        pub use podlab_app::compat::cause_sentence::sentence;
        pub use podlab_app::wording::cause_sentence::{ChainEntry, collapse_repeats};
    }
    pub mod class {
        pub use podlab_app::class::SaveSeat;
        pub use podlab_app::compat::action::ClassCommand;
        pub use podlab_tui::compat::context::ClassLink;
    }
    #[deprecated(note = "moved to `guidance::completion`")]
    pub mod completion {
        pub use podlab_app::guidance::completion::{OWN_WORDS, common_prefix};
        pub use podlab_tui::compat::functions::completion_completions as completions;
    }
    #[deprecated(note = "moved to `state::console`")]
    pub mod console {
        pub use podlab_app::compat::console::{Console, ConsoleEntry, ConsoleOutput, Origin};
    }
    pub mod event {
        pub use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
        pub use podlab_tui::event::{Event, MouseAction};
    }
    #[deprecated(note = "it never had a public item")]
    pub mod exceeded_limit {}
    #[deprecated(note = "it never had a public item")]
    pub mod execute {}
    #[deprecated(note = "moved to `wording::explanation`")]
    pub mod explanation {
        pub use podlab_app::wording::explanation::{
            absent_component, counterfactual, deletion_order_reason, preemption,
        };
        pub use podlab_tui::compat::functions::explanation_rollout_status as rollout_status;
    }
    #[deprecated(note = "moved to `wording::fault_effect`")]
    pub mod fault_effect {
        pub use podlab_app::wording::fault_effect::{caption, undo};
        pub use podlab_tui::compat::functions::fault_effect_effect as effect;
    }
    #[deprecated(note = "it never had a public item")]
    pub mod frame {}
    pub mod guidance {
        pub mod assessment {
            pub use podlab_app::guidance::assessment::running;
            pub use podlab_tui::compat::functions::{
                assessment_forbids as forbids, assessment_incident_state as incident_state,
                assessment_report as report, assessment_time_left as time_left,
            };
        }
        pub mod completion {
            pub use podlab_app::guidance::completion::{OWN_WORDS, common_prefix};
            pub use podlab_tui::compat::functions::completion_completions as completions;
        }
        pub mod instruction {
            pub use podlab_app::guidance::instruction::awaits_key;
            pub use podlab_tui::compat::functions::instruction_text as text;
        }
        pub mod story_commands {
            pub use podlab_app::guidance::statements::is_command;
            pub use podlab_tui::compat::functions::{
                story_commands_all as all, story_commands_next as next,
            };
        }
        pub mod tabs {
            pub use podlab_tui::compat::functions::tabs_is_offered as is_offered;
        }
        pub mod waits {
            pub use podlab_tui::compat::functions::{
                waits_grace_period as grace_period, waits_lease as lease,
            };
        }
    }
    pub mod hit {
        pub use podlab_app::target::Gesture;
        pub use podlab_tui::hit::HitAreas;
    }
    pub mod host_services {
        pub use podlab_app::host_services::{ForegroundProcess, HostServices, NoHostServices};
    }
    pub mod keymap {
        pub use podlab_app::compat::keymap::{
            Entry, Scope, action, entries, has_prompt, is_base, is_of_the_past, on,
        };
        pub use podlab_app::keymap::{Chord, Ctrl, Danger, Topic};
        pub mod chord {
            pub use podlab_app::keymap::chord::{Chord, Ctrl};
        }
        pub mod entry {
            pub use podlab_app::compat::keymap::{Entry, Scope};
            pub use podlab_app::keymap::entry::Danger;
        }
        pub mod screen_groups {
            pub use podlab_app::compat::keymap::is_base;
        }
        pub mod table {
            pub use podlab_app::compat::keymap::{action, entries, has_prompt, is_of_the_past, on};
        }
        pub mod topic {
            pub use podlab_app::keymap::topic::Topic;
        }
    }
    pub mod lesson_list {
        pub use podlab_app::state::lesson_list::{LessonList, Track};
    }
    #[deprecated(note = "moved to `typeset::line_wrap`")]
    pub mod line_wrap {
        pub use podlab_tui::typeset::line_wrap::{Piece, longest_word, wrap};
    }
    pub mod locale {
        pub use podlab_app::locale::{Locale, minutes_and_seconds};
    }
    #[deprecated(note = "moved to `typeset::markdown`")]
    pub mod markdown {
        pub use podlab_tui::typeset::markdown::{lines, paint_yaml};
    }
    #[deprecated(note = "moved to `typeset::markdown_table`")]
    pub mod markdown_table {
        pub use podlab_tui::typeset::markdown_table::MarkdownTable;
    }
    #[deprecated(note = "moved to `state::notification`")]
    pub mod notification {
        pub use podlab_app::state::notification::{LessonNotifier, Notification};
    }
    #[deprecated(note = "moved to `state::object_cache`")]
    pub mod object_cache {
        pub use podlab_app::state::object_cache::ObjectCache;
    }
    pub mod overview {
        pub use podlab_tui::compat::overview::Overview;
    }
    pub mod picture {
        pub use podlab_tui::picture::{find, svg, text};
    }
    pub mod plain {
        pub use podlab_app::plain::block::{AnswerOption, Block, LessonEntry};
        pub use podlab_tui::plain::PlainMode;
        pub mod page {
            pub use podlab_app::compat::text_view::{Device, PageBlock, Piece};
        }
        pub mod why {
            pub use podlab_app::plain::why::{answer_blocks, reply};
        }
    }
    #[deprecated(note = "moved to `cli::event_loop` and `cli::play`")]
    pub mod run {
        pub use podlab_cli::compat::{Options, app};
        pub use podlab_cli::event_loop::{InputSource as Hands, Keyboard, Next, run};
    }
    pub mod screen {
        pub use crate::tui::guidance::instruction;
        pub use podlab_app::compat::screen_name::ScreenName;
        pub use podlab_tui::compat::screen::Screen;
        pub use podlab_tui::screen::{BESIDE_MIN, Cover, PastedKeys, halves};
        pub mod alerts {
            pub use podlab_tui::screen::alerts::AlertsScreen;
        }
        pub mod command {
            pub use podlab_tui::screen::command::{CommandLine, words};
        }
        pub mod compare {
            pub use podlab_tui::screen::compare::Compare;
        }
        pub mod confirm {
            pub use podlab_tui::compat::dialogs::Confirm;
        }
        pub mod dns {
            pub use podlab_tui::screen::dns::DnsScreen;
        }
        pub mod editor {
            pub use podlab_tui::compat::editor::Editor;
        }
        pub mod etcd {
            pub use podlab_tui::screen::etcd::EtcdScreen;
        }
        pub mod events {
            pub use podlab_tui::compat::functions::events_seen_at as seen_at;
            pub use podlab_tui::screen::events::Events;
        }
        pub mod fault {
            pub use podlab_app::wording::fault_effect::caption;
            pub use podlab_tui::screen::fault::FaultPalette;
        }
        pub mod filter {
            pub use podlab_tui::screen::filter::Filter;
        }
        pub mod flows {
            pub use podlab_tui::screen::flows::FlowsScreen;
        }
        pub mod hall {
            pub use podlab_tui::screen::hall::HallScreen;
        }
        pub mod help {
            pub use podlab_tui::screen::help::Help;
        }
        pub mod home {
            pub use podlab_tui::compat::home::Home;
            pub use podlab_tui::screen::home::PreviewPlace;
        }
        pub mod inspect {
            pub use podlab_tui::screen::inspect::InspectScreen;
        }
        pub mod languages {
            pub use podlab_tui::compat::dialogs::menu;
        }
        pub mod lesson {
            pub use podlab_tui::screen::lesson::LessonScreen;
        }
        pub mod load {
            pub use podlab_tui::screen::load::LoadScreen;
        }
        pub mod menu {
            pub use podlab_tui::compat::dialogs::Menu;
        }
        pub mod namespaces {
            pub use podlab_tui::screen::namespaces::Namespaces;
        }
        pub mod network {
            pub use podlab_tui::screen::network::NetworkScreen;
        }
        pub mod object_actions {
            pub use podlab_tui::compat::functions::object_actions_commands as commands;
        }
        pub mod prompt {
            pub use podlab_tui::screen::prompt::Prompt;
        }
        pub mod quota {
            pub use podlab_tui::screen::quota::QuotaScreen;
        }
        pub mod releases {
            pub use podlab_tui::screen::releases::ReleasesScreen;
        }
        pub mod route {
            pub use podlab_tui::screen::route::RouteScreen;
        }
        pub mod scheduler {
            pub use podlab_tui::screen::scheduler::SchedulerScreen;
        }
        pub mod services {
            pub use podlab_tui::screen::services::ServicesScreen;
        }
        pub mod storage {
            pub use podlab_tui::screen::storage::StorageScreen;
        }
        pub mod story {
            pub use podlab_tui::compat::drawing::Story;
            pub use podlab_tui::compat::story_caption::caption;
            pub use podlab_tui::screen::story::RenderedStory;
        }
        pub mod story_pane {
            pub use podlab_tui::screen::story_pane::{StoryPane, text_area};
        }
        pub mod table {
            pub use podlab_tui::screen::table::Table;
        }
        pub mod tasks {
            pub use podlab_tui::screen::tasks::TasksScreen;
        }
        pub mod terminal_io {
            pub use podlab_tui::compat::functions::terminal_io_bytes as bytes;
            pub use podlab_tui::screen::terminal_io::{column, lines, uses_terminal_codes};
        }
        pub mod termination {
            pub use podlab_tui::screen::termination::TerminationScreen;
        }
        pub mod text {
            pub use podlab_tui::compat::functions::text_described as described;
            pub use podlab_tui::screen::text::{Source, TextScreen};
        }
        pub mod topology {
            pub use podlab_tui::screen::topology::Topology;
            pub mod draw {
                pub use podlab_tui::compat::node_boxes::draw;
            }
            pub mod layout {
                pub use podlab_tui::compat::node_boxes::{
                    COMPONENTS, Layout, NodeBox, PodDisplay, TopologyItem, WIDE_ROW, component_cell,
                };
            }
            pub mod pod_strip {
                pub use podlab_tui::compat::pod_strip::draw;
            }
            pub mod recent_events {
                pub use podlab_tui::compat::functions::recent_events_draw as draw;
            }
            pub mod selection {
                pub use podlab_tui::compat::functions::selection_draw as draw;
            }
        }
        pub mod trace {
            pub use podlab_tui::screen::trace::TraceScreen;
        }
        pub mod transcript {
            pub use podlab_tui::compat::transcript::Transcript;
        }
        pub mod tree {
            pub use podlab_tui::screen::tree::Tree;
        }
        pub mod ui_command {
            pub use podlab_tui::compat::ui_command::{ShellCommand, UiCommand};
            pub use podlab_tui::screen::ui_command::{EditResult, EditTarget, TimeCommand};
        }
        pub mod usage {
            pub use podlab_tui::screen::usage::UsageScreen;
        }
        pub mod users {
            pub use podlab_tui::screen::users::UsersScreen;
        }
        pub mod why {
            pub use podlab_tui::screen::why::WhyScreen;
        }
    }
    pub mod screen_context {
        pub use podlab_app::context::clock;
        pub use podlab_app::locale::minutes_and_seconds;
        pub use podlab_tui::compat::context::ScreenContext;
    }
    pub mod screenshot {
        pub use podlab_tui::screenshot::{Keys, Screenshot, ScreenshotError, run_keys, screenshot};
    }
    #[deprecated(note = "moved to `wording::signal_outcome`")]
    pub mod signal_outcome {
        pub use podlab_app::wording::signal_outcome::describe;
    }
    pub mod state {
        pub use crate::tui::{attempts, lesson_list};
        pub mod active_session {
            pub use podlab_app::state::active_session::ActiveSession;
        }
        pub mod console {
            pub use podlab_app::compat::console::{Console, ConsoleEntry, ConsoleOutput, Origin};
        }
        pub mod notification {
            pub use podlab_app::state::notification::{LessonNotifier, Notification};
        }
        pub mod object_cache {
            pub use podlab_app::state::object_cache::ObjectCache;
        }
        pub mod preferences {
            pub use podlab_app::state::preferences::Motion;
        }
    }
    #[deprecated(note = "moved to `wording::status`")]
    pub mod status {
        pub use podlab_app::wording::status::{
            event_meaning, is_static_pod, is_terminating, node_status, pod_status, word_meaning,
        };
    }
    #[deprecated(note = "moved to `guidance::story_commands`")]
    pub mod story_commands {
        pub use podlab_app::guidance::statements::is_command;
        pub use podlab_tui::compat::functions::{
            story_commands_all as all, story_commands_next as next,
        };
    }
    #[deprecated(note = "moved to `guidance::tabs`")]
    pub mod tabs {
        pub use podlab_tui::compat::functions::tabs_is_offered as is_offered;
    }
    #[deprecated(note = "moved to `cli::terminal`")]
    pub mod terminal {
        pub use podlab_cli::terminal::TerminalGuard as Screen;
    }
    pub mod theme {
        pub use podlab_app::symbols::{Glyphs, Meaning};
        pub use podlab_tui::theme::{Colours, Theme};
    }
    pub mod typeset {
        pub mod line_wrap {
            pub use podlab_tui::typeset::line_wrap::{Piece, longest_word, wrap};
        }
        pub mod markdown {
            pub use podlab_tui::typeset::markdown::{lines, paint_yaml};
        }
        pub mod markdown_table {
            pub use podlab_tui::typeset::markdown_table::MarkdownTable;
        }
    }
    #[deprecated(note = "moved to `screen::ui_command`")]
    pub mod ui_command {
        pub use podlab_tui::compat::ui_command::{ShellCommand, UiCommand};
        pub use podlab_tui::screen::ui_command::{EditResult, EditTarget, TimeCommand};
    }
    #[deprecated(note = "moved to `guidance::waits`")]
    pub mod waits {
        pub use podlab_tui::compat::functions::{
            waits_grace_period as grace_period, waits_lease as lease,
        };
    }
    pub mod why {
        pub use podlab_app::why::{Answer, Origin, Question, QuestionError, Reader};
    }
    pub mod widget {
        pub mod footer {
            pub use podlab_tui::compat::drawing::footer as draw;
        }
        pub mod gauge {
            pub use podlab_tui::widget::gauge::{bar, meaning};
        }
        pub mod grid {
            pub use podlab_tui::widget::grid::{Cell, Grid};
        }
        pub mod input {
            pub use podlab_tui::widget::input::Input;
        }
        pub mod output {
            pub use podlab_tui::widget::output::fitted;
        }
        pub mod pane {
            pub use podlab_tui::widget::pane::{
                Focus, frame, framed, inside, open_below, placeholder, popup,
            };
        }
        pub mod plot {
            pub use podlab_tui::widget::plot::Plot;
        }
        pub mod scroll {
            pub use podlab_tui::compat::functions::{
                scroll_moved as moved, scroll_scrolled as scrolled,
            };
            pub use podlab_tui::widget::scroll::{bar, first};
        }
        pub mod sparkline {
            pub use podlab_tui::widget::sparkline::{bar_rows, bars};
        }
        pub mod terminal_buffer {
            pub use podlab_tui::widget::terminal_buffer::TerminalBuffer;
        }
        pub mod termination_lanes {
            pub use podlab_tui::compat::functions::termination_lanes_draw as draw;
            pub use podlab_tui::widget::termination_lanes::ROWS;
        }
        pub mod text {
            pub use podlab_app::text::{
                cut, fit, folded, pod_name, split, squeeze, untabbed, width,
            };
            pub use podlab_tui::widget::text::{
                hanging, line, put, put_at, put_lines, spans, wrap,
            };
        }
        pub mod time_bar {
            pub use podlab_tui::compat::drawing::time_bar as draw;
        }
        pub mod top_bar {
            pub use podlab_tui::compat::drawing::{top_bar as draw, view_at};
        }
    }
    pub mod wording {
        pub mod cause_sentence {
            pub use podlab_app::wording::cause_sentence::{ChainEntry, collapse_repeats};
        }
        pub mod explanation {
            pub use podlab_app::wording::explanation::{
                absent_component, counterfactual, deletion_order_reason, preemption,
            };
            pub use podlab_tui::compat::functions::explanation_rollout_status as rollout_status;
        }
        pub mod fault_effect {
            pub use podlab_app::wording::fault_effect::{caption, undo};
            pub use podlab_tui::compat::functions::fault_effect_effect as effect;
        }
        pub mod signal_outcome {
            pub use podlab_app::wording::signal_outcome::describe;
        }
        pub mod status {
            pub use podlab_app::wording::status::{
                event_meaning, is_static_pod, is_terminating, node_status, pod_status, word_meaning,
            };
        }
    }
}

/// What was released of [`podlab_wire`].
pub mod wire {
    pub mod accept {
        pub use podlab_wire::accept::{Accept, Encoding, Representation};
    }
    pub mod authority {
        pub use podlab_wire::authority::Authority;
    }
    pub mod bare {
        pub use podlab_wire::bare::{
            ClusterFile, ClusterFileError, DEFAULT_IMAGES, NodeLine, read, scenario,
        };
    }
    pub mod body {
        pub use podlab_wire::body::{BYTES_MAX, is_dry_run, object_name, read};
    }
    pub mod component_status {
        pub use podlab_wire::component_status::{handle, matches_path};
    }
    pub mod discovery {
        pub use podlab_wire::discovery::{
            AGGREGATED, Catalog, GIT_VERSION, Group, Resource, SubresourceInfo, aggregated_apis,
            aggregated_core, group, groups, is_aggregated, resources, version, versions,
        };
    }
    pub mod documents {
        pub use podlab_wire::documents::{Document, custom_kinds, find, openapi, resolve_kind};
    }
    pub mod framing {
        pub use podlab_wire::framing::{ClientEvent, Framing};
    }
    #[deprecated(note = "renamed to `session_channel`")]
    pub mod gate {
        pub use podlab_wire::gate::{Door, Gate, open};
    }
    pub mod handler {
        pub use podlab_wire::handler::{Peer, ServerState, handle};
    }
    pub mod health {
        pub use podlab_wire::health::{check, response};
    }
    pub mod http1 {
        pub use podlab_wire::http1::{Parsed, parse, write};
    }
    pub mod http_server {
        pub use podlab_wire::http_server::{Handler, Stream, accept, serve_connection, spawn};
    }
    pub mod identity {
        pub use podlab_wire::identity::{ADMIN, ADMIN_GROUPS, Identity, IdentityError};
    }
    pub mod kubeconfig {
        pub use podlab_wire::kubeconfig::{text, write};
    }
    pub mod lingering {
        pub use podlab_wire::lingering::Lingering;
    }
    pub mod links {
        pub use podlab_wire::links::{rewrite_html, rewrite_url};
    }
    pub mod log_socket {
        pub use podlab_wire::log_socket::relay;
    }
    pub mod node_proxy {
        pub use podlab_wire::node_proxy::{handle, matches_path};
    }
    pub mod openapi {
        pub use podlab_wire::openapi::{
            Document, Documents, SWAGGER_PROTOBUF, SWAGGER_PROTOBUF_CONTENT_TYPE, custom, swagger,
            swagger_protobuf,
        };
    }
    pub mod path {
        pub use podlab_wire::path::{ResourcePath, parse, percent_decode, subresource};
    }
    pub mod port_forward {
        pub use podlab_wire::port_forward::relay;
    }
    pub mod protobuf {
        pub use podlab_wire::protobuf::{DecodeError, MEDIA_TYPE, decode};
    }
    pub mod proxy {
        pub use podlab_wire::proxy::{forwarded_request, handle, matches_path};
    }
    pub mod query {
        pub use podlab_wire::query::{Query, propagation};
    }
    pub mod remote_command {
        pub use podlab_wire::remote_command::{StatusFormat, relay};
    }
    pub mod rendering {
        pub use podlab_wire::rendering::{IncludeObjectPolicy, Rendering};
    }
    pub mod reply {
        pub use podlab_wire::reply::{
            ResponseOptions, append_header, document, from_bytes, log, outcome, status, watch,
        };
    }
    pub mod server {
        pub use podlab_wire::server::Server;
    }
    pub mod serving {
        pub use podlab_wire::serving::{Speed, serve, serve_and_report};
    }
    pub mod session_channel {
        pub use podlab_wire::session_channel::{Call, SessionReceiver, SessionSender, open};
    }
    pub mod signer {
        pub use podlab_wire::signer::sign_if_approved;
    }
    pub mod site {
        pub use podlab_wire::site::Site;
    }
    pub mod spdy {
        pub use podlab_wire::spdy::{Frame, Headers, Reader, SpdyError, Writer};
    }
    pub mod token_key {
        pub use podlab_wire::token_key::generate;
    }
    pub mod transport {
        pub use podlab_wire::transport::Transport;
    }
    pub mod upgrade {
        pub use podlab_wire::upgrade::{handle, is_websocket};
    }
    pub mod users {
        pub use podlab_wire::users::{admin, authenticate, from_certificate};
    }
}
