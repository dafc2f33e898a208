// Written by generate.py.

mod session {
    use podlab::session::{Absent as _, AbsentComponent as _, AlertInstance as _, AlternativeNode as _, Attempt as _, AttemptOutcome as _, Backend as _, BlockingPod as _, CallAnswer as _, Cluster as _, ComponentName as _, ComponentState as _, ContainerInspection as _, ContainerState as _, ControlPlaneNode as _, ControlPlaneProblem as _, Counterfactual as _, DeletionCriterion as _, DnsData as _, DnsOutcome as _, EndedRequest as _, ExceededLimit as _, ExternalMessage as _, Fault as _, FilterRejection as _, Ground as _, Input as _, Language as _, Lesson as _, Load as _, LoadStats as _, LogLine as _, MachineNetwork as _, Measure as _, Moment as _, Monitor as _, NameServerState as _, Outcome as _, Pace as _, Payload as _, PodInspection as _, PodTermination as _, PortState as _, PreemptionCriterion as _, PreemptionInfo as _, ProcessInfo as _, Progress as _, ProgressStore as _, ProxyCost as _, Release as _, ReleaseHistory as _, RequestTrace as _, RollingUpdateStatus as _, RolloutStatus as _, Sample as _, Scenario as _, ServiceBackends as _, Session as _, SessionError as _, SignalOutcome as _, SignalRecord as _, SignalSender as _, Standing as _, StreamName as _, TerminationEvent as _, TimedEvent as _, TraceHop as _, TraceSource as _, TraceTarget as _, UsageHistory as _, Verdict as _, Version as _, Waypoint as _, What as _, Why as _, WhyLink as _, access as _, attempt as _, bench as _, checkpoints as _, commands as _, compare_proxies as _, complete as _, ending as _, grade as _, hall as _, history as _, inspect as _, is_ssh as _, pace as _, pod_termination as _, progress as _, quoted as _, recording as _, refusal as _, releases as _, script as _, service_backends as _, session as _, teacher as _, time_series as _, timed_event as _, usage as _, volume_chain as _, volume_problem as _, why as _, workspace as _, workstation as _};
    use k8s_openapi::api::core::v1::Service;
    use podlab::apiserver::Outcome;
    use podlab::apiserver::Request;
    use podlab::apiserver::Status;
    use podlab::apiserver::StreamChunk;
    use podlab::apiserver::WatchEvent;
    use podlab::cluster::Cluster;
    use podlab::cluster::ComponentName;
    use podlab::cluster::ExceededLimit;
    use podlab::cluster::Fault;
    use podlab::cluster::FaultError;
    use podlab::cluster::Input;
    use podlab::cluster::SpecError;
    use podlab::cluster::streams::ForwardOutcome;
    use podlab::cluster::workstation::WordCall;
    use podlab::controllers::RolloutStatus;
    use podlab::engine::CauseId;
    use podlab::engine::Journal;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::engine::journal::Entry;
    use podlab::etcd::Configuration;
    use podlab::etcd::raft::ProposalId;
    use podlab::machine::ContainerState;
    use podlab::machine::LogLine;
    use podlab::machine::Machine;
    use podlab::machine::ProcessInfo;
    use podlab::machine::SignalRecord;
    use podlab::machine::compat::MonitorAccess;
    use podlab::machine::program::prometheus::Job;
    use podlab::machine::program::prometheus::Labels;
    use podlab::machine::program::prometheus::alert::Alerts;
    use podlab::machine::program::prometheus::alert::Rule;
    use podlab::machine::program::prometheus::evaluate::Value;
    use podlab::machine::program::prometheus::monitor::ScrapeResult;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use podlab::model::Pod;
    use podlab::scenario::Lesson;
    use podlab::scenario::LessonAction;
    use podlab::scenario::RunError;
    use podlab::scenario::Scenario;
    use podlab::scenario::assessment::Score;
    use podlab::scenario::pages::PageAction;
    use podlab::scheduler::Counterfactual;
    use podlab::scheduler::PreemptionCriterion;
    use podlab::scheduler::PreemptionInfo;
    use podlab::session::Absent;
    use podlab::session::AbsentComponent;
    use podlab::session::AlertInstance;
    use podlab::session::Backend;
    use podlab::session::CallAnswer;
    use podlab::session::ComponentState;
    use podlab::session::ContainerInspection;
    use podlab::session::DeletionCriterion;
    use podlab::session::ExternalMessage;
    use podlab::session::Ground;
    use podlab::session::Measure;
    use podlab::session::Moment;
    use podlab::session::Monitor;
    use podlab::session::Pace;
    use podlab::session::Payload;
    use podlab::session::PodInspection;
    use podlab::session::PodTermination;
    use podlab::session::PortState;
    use podlab::session::Progress;
    use podlab::session::ProgressStore;
    use podlab::session::ProxyCost;
    use podlab::session::Release;
    use podlab::session::ReleaseHistory;
    use podlab::session::RequestTrace;
    use podlab::session::Sample;
    use podlab::session::ServiceBackends;
    use podlab::session::Session;
    use podlab::session::SessionError;
    use podlab::session::Standing;
    use podlab::session::TerminationEvent;
    use podlab::session::TimedEvent;
    use podlab::session::TraceHop;
    use podlab::session::TraceSource;
    use podlab::session::TraceTarget;
    use podlab::session::UsageHistory;
    use podlab::session::Version;
    use podlab::session::Waypoint;
    use podlab::session::What;
    use podlab::session::Why;
    use podlab::session::WhyLink;
    use podlab::session::attempt::Witness;
    use podlab::session::progress::ExamResult;
    use podlab::session::progress::Record;
    use podlab::session::recording::Recording;
    use podlab::session::refusal::Refusal;
    use podlab::session::teacher::Author;
    use podlab::session::teacher::TeachersTurns;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::collections::BTreeMap;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this Pace) -> bool { Pace::is_paused(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pace) -> u64 { Pace::speed(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Pace) { Pace::toggle(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Pace) { Pace::pause(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Pace) { Pace::resume(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Pace) { Pace::faster(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Pace) { Pace::slower(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Pace, a1: u64) { Pace::set_speed(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Pace, a1: u64) -> SimDuration { Pace::advance(a0, a1) } };
    const _: () = { fn f() { implements!(Pace: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Default + Display) } };
    const _: () = { fn f(scenarios: BTreeMap<String, Record>, language: Option<String>, last: Option<String>) -> Progress { Progress { scenarios, language, last } } };
    const _: () = { fn f(a0: &str) -> Result<Progress, String> { Progress::from_json(a0) } };
    const _: () = { fn f<'this>(a0: &'this Progress) -> String { Progress::to_json(a0) } };
    const _: () = { fn f<'this>(a0: &'this Progress, a1: &str) -> Result<String, String> { Progress::merged_into(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Progress, a1: &Progress) { Progress::merge(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Progress, a1: &Lesson) { Progress::record_result(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Progress) -> Vec<(&'this str, &'this ExamResult)> { Progress::results(a0) } };
    const _: () = { fn f<'this>(a0: &'this Progress) -> Vec<(&'this str, Score)> { Progress::weak_competencies(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Progress, a1: &str, a2: usize, a3: bool, a4: usize, a5: u64) { Progress::record(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f() { implements!(Progress: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize) } };
    const _: () = { fn f() where Progress: Default { implements!(Progress: Deserialize<'static>) } };
    const _: () = { fn f<'this, This: ProgressStore>(a0: &'this This) -> Result<Progress, String> { <This as ProgressStore>::load(a0) } };
    const _: () = { fn f<'this, This: ProgressStore>(a0: &'this This, a1: &Progress) -> Result<(), String> { <This as ProgressStore>::save(a0, a1) } };
    const _: () = { fn f(_: &dyn ProgressStore) {  } };
    const _: () = { struct Own<T>(T); impl<This: ProgressStore> ProgressStore for Own<This> { fn load(self: &Self) -> Result<Progress, String> { loop {} } fn save(self: &Self, _: &Progress) -> Result<(), String> { loop {} } } };
    const _: () = { fn f(service: ObjectKey, versions: Vec<Version>, workloads: Vec<ObjectKey>) -> Release { Release { service, versions, workloads } } };
    const _: () = { fn f() { implements!(Release: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f<'this>(a0: &'this mut ReleaseHistory, a1: &Cluster) { ReleaseHistory::sample(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ReleaseHistory, a1: SimTime) { ReleaseHistory::truncate_after(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ReleaseHistory, a1: &ObjectKey, a2: &Arc<str>, a3: SimTime, a4: usize) -> Vec<u64> { ReleaseHistory::ready(a0, a1, a2, a3, a4) } };
    const _: () = { fn f() { implements!(ReleaseHistory: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(images: String, id: Arc<str>, pods: Vec<Arc<Pod>>) -> Version { Version { images, id, pods } } };
    const _: () = { fn f<'this>(a0: &'this Version) -> usize { Version::ready(a0) } };
    const _: () = { fn f() { implements!(Version: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: Option<Arc<dyn Witness>>) { Session::set_witness(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> String { Session::attempt_text(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session) { Session::keep_no_checkpoints(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: Request) -> u64 { Session::send_request(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: u64) { Session::cancel_request(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session) { Session::cancel_all_requests(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session) -> Vec<ExternalMessage> { Session::take_external_messages(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> &'this BTreeMap<String, String> { Session::files(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: &str, a2: &str) { Session::write_file(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> &'this Cluster { Session::cluster(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> &'this Cluster { Session::own_cluster(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> SimTime { Session::cluster_arrived_at(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> Result<Recording, RunError> { Session::recording(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session, a1: &Scenario) -> Result<Session, String> { Session::reloaded(a0, a1) } };
    const _: () = { fn f(a0: Arc<Scenario>, a1: u64) -> Result<Session, SessionError> { Session::open(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> &'this Arc<Scenario> { Session::scenario(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> u64 { Session::seed(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> Option<ExceededLimit> { Session::exceeded_limit(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> &'this Lesson { Session::lesson(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> &'this Lesson { Session::present_lesson(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: Arc<Scenario>) { Session::set_texts(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: LessonAction) { Session::perform(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session) { Session::stay_at_step(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> SimTime { Session::now(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> SimTime { Session::present(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> SimTime { Session::arrived_at(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> SimDuration { Session::elapsed(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> &'this Journal<Input> { Session::journal(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> impl Iterator<Item = &'this Entry<Input>> { Session::learner_inputs(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> impl Iterator<Item = SimTime> { Session::learner_actions(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> &'this UsageHistory { Session::usage(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> &'this ReleaseHistory { Session::releases(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> &'this Pace { Session::pace(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session) -> &'this mut Pace { Session::pace_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: &str) -> u64 { Session::kubectl(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: &str, a2: Option<String>) -> u64 { Session::kubectl_with(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: &str) -> u64 { Session::kubectl_at_terminal(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: u64, a2: Vec<u8>) { Session::type_at_terminal(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Session) { Session::step(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: u64, a2: Option<String>) { Session::finish_edit(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: u64) { Session::interrupt(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: Fault) -> Result<(), FaultError> { Session::fault(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: Input) { Session::submit(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: u64, a2: SimDuration) -> bool { Session::run_until_done(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: u64) -> bool { Session::tick(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: SimDuration) { Session::run_for(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: SimTime) { Session::run_until(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session) { Session::step_event(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: Author) { Session::set_author(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: Fault) -> Result<(), FaultError> { Session::teachers_fault(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> impl Iterator<Item = (Author, &'this Entry<Input>)> { Session::authored_inputs(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> TeachersTurns { Session::teachers_turns(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: u8, a2: Vec<u8>) { Session::type_keys(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: u8, a2: u16, a3: u16) { Session::resize_terminal(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> Option<&'this WordCall> { Session::word_for_face(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: Input) { Session::reply_to_word(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: PageAction) { Session::act_on_page(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: &str, a2: &str) { Session::save_on_workstation(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: u8) { Session::run_until_answered(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> bool { Session::is_in_the_past(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: SimTime) { Session::look_at(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: &Session) { Session::look_as(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session) { Session::look_at_present(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: SimTime) { Session::rewind(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Session) { Session::disable_checkpoints(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session) { Session::disable_history(a0) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> Session { Session::fork(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Session, a1: &str) { Session::bookmark(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Session) -> &'this [(SimTime, String)] { Session::bookmarks(a0) } };
    const _: () = { fn f() { implements!(Session: Send + Sync + Clone) } };
    const _: () = { fn f(it: SessionError) { match it { SessionError::Cluster { .. } | SessionError::Manifest { .. } => () } } };
    const _: () = { fn f(a0: SpecError) -> SessionError { SessionError::Cluster(a0) } };
    const _: () = { fn f(a0: String) -> SessionError { SessionError::Manifest(a0) } };
    const _: () = { fn f() { implements!(SessionError: Send + Sync + Debug + Error + Display + From<SpecError>) } };
    const _: () = { fn f(at: SimTime, cpu: u64, memory: u64) -> Sample { Sample { at, cpu, memory } } };
    const _: () = { fn f() { implements!(Sample: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this mut UsageHistory, a1: &Cluster) { UsageHistory::sample(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut UsageHistory, a1: SimTime) { UsageHistory::truncate_after(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this UsageHistory, a1: &str, a2: &str, a3: &str, a4: SimTime) -> Vec<Sample> { UsageHistory::of_container(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this UsageHistory, a1: &str, a2: SimTime) -> Vec<Sample> { UsageHistory::of_node(a0, a1, a2) } };
    const _: () = { fn f() { implements!(UsageHistory: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(call: u64, at: SimTime, response: CallAnswer) -> ExternalMessage { ExternalMessage { call, at, response } } };
    const _: () = { fn f() { implements!(ExternalMessage: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: CallAnswer) { match it { CallAnswer::Outcome { .. } | CallAnswer::Watch { .. } | CallAnswer::WatchClosed { .. } | CallAnswer::Stream { .. } | CallAnswer::Forwarded { .. } => () } } };
    const _: () = { fn f(a0: Outcome) -> CallAnswer { CallAnswer::Outcome(a0) } };
    const _: () = { fn f(a0: Vec<WatchEvent>) -> CallAnswer { CallAnswer::Watch(a0) } };
    const _: () = { fn f(a0: Option<Box<Status>>) -> CallAnswer { CallAnswer::WatchClosed(a0) } };
    const _: () = { fn f(a0: StreamChunk) -> CallAnswer { CallAnswer::Stream(a0) } };
    const _: () = { fn f(connection: u32, outcome: ForwardOutcome) -> CallAnswer { CallAnswer::Forwarded { connection, outcome } } };
    const _: () = { fn f() { implements!(CallAnswer: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: TraceSource) { match it { TraceSource::Pod { .. } | TraceSource::Node { .. } | TraceSource::Outside => () } } };
    const _: () = { fn f(a0: Arc<str>, a1: Arc<str>) -> TraceSource { TraceSource::Pod(a0, a1) } };
    const _: () = { fn f(a0: Arc<str>) -> TraceSource { TraceSource::Node(a0) } };
    const _: () = { fn f() { implements!(TraceSource: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(host: &'a str, port: u16, path: &'a str, is_secure: bool) -> TraceTarget<'a> { TraceTarget { host, port, path, is_secure } } };
    const _: () = { fn f<'a>(a0: &'a str) -> Option<TraceTarget<'a>> { <TraceTarget<'a>>::parse(a0) } };
    const _: () = { fn f() { implements!(TraceTarget<'static>: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(waypoints: Vec<Waypoint>, hops: Vec<TraceHop>, arrives: bool, end: String) -> RequestTrace { RequestTrace { waypoints, hops, arrives, end } } };
    const _: () = { fn f<'this>(a0: &'this RequestTrace) -> bool { RequestTrace::is_resolved(a0) } };
    const _: () = { fn f() { implements!(RequestTrace: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(hop: &'static str, place: String, what: String) -> TraceHop { TraceHop { hop, place, what } } };
    const _: () = { fn f() { implements!(TraceHop: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(machine: Arc<str>, name: String, is_name_server: bool) -> Waypoint { Waypoint { machine, name, is_name_server } } };
    const _: () = { fn f() { implements!(Waypoint: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(component: ComponentName, node: Arc<str>, is_up: bool, is_leader: bool, since: SimTime) -> ComponentState { ComponentState { component, node, is_up, is_leader, since } } };
    const _: () = { fn f() { implements!(ComponentState: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: DeletionCriterion) { match it { DeletionCriterion::NoNode | DeletionCriterion::NotRunning | DeletionCriterion::NotReady | DeletionCriterion::DeletionCost | DeletionCriterion::SameNode | DeletionCriterion::ReadyLater | DeletionCriterion::Restarts | DeletionCriterion::Younger | DeletionCriterion::Chance => () } } };
    const _: () = { fn f() { implements!(DeletionCriterion: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f<C>(it: Payload<C>) { match it { Payload::Empty | Payload::Command { .. } | Payload::Configuration { .. } => () } } };
    const _: () = { fn f<C>(a0: C) -> Payload<C> { Payload::Command(a0) } };
    const _: () = { fn f<C>(configuration: Configuration, proposal: Option<ProposalId>) -> Payload<C> { Payload::Configuration { configuration, proposal } } };
    const _: () = { fn f<C: Clone>() where C: 'static { fn check<C: Clone, Checked: ?Sized + Clone>() where C: 'static {} check::<C, Payload<C>>() } };
    const _: () = { fn f<C: Debug>() where C: 'static { fn check<C: Debug, Checked: ?Sized + Debug>() where C: 'static {} check::<C, Payload<C>>() } };
    const _: () = { fn f<C: PartialEq>() where C: 'static { fn check<C: PartialEq, Checked: ?Sized + PartialEq>() where C: 'static {} check::<C, Payload<C>>() } };
    const _: () = { fn f<C: Eq>() where C: 'static { fn check<C: Eq, Checked: ?Sized + Eq>() where C: 'static {} check::<C, Payload<C>>() } };
    const _: () = { fn f(name: Arc<str>, labels: Labels, summary: Arc<str>, since: SimTime, fired_at: Option<SimTime>, ended_at: Option<SimTime>, value: f64) -> AlertInstance { AlertInstance { name, labels, summary, since, fired_at, ended_at, value } } };
    const _: () = { fn f<'this>(a0: &'this AlertInstance) -> bool { AlertInstance::is_firing(a0) } };
    const _: () = { fn f() { implements!(AlertInstance: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f<'this>(a0: &'this Monitor, a1: &str, a2: SimTime) -> Option<(u16, String)> { Monitor::handle_http(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Monitor, a1: &str, a2: SimTime) -> Result<String, String> { Monitor::promtool_query(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Monitor, a1: &str) -> Vec<String> { Monitor::rule_files(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Monitor, a1: (&str, &str), a2: Vec<(String, String)>, a3: SimTime) -> Vec<String> { Monitor::load(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Monitor) -> Option<&'this str> { Monitor::config_error(a0) } };
    const _: () = { fn f<'this>(a0: &'this Monitor) -> SimDuration { Monitor::interval(a0) } };
    const _: () = { fn f<'this>(a0: &'this Monitor) -> Vec<Job> { Monitor::jobs(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Monitor, a1: Vec<(Job, Vec<ScrapeResult>)>, a2: SimTime) -> (Vec<String>, Vec<AlertInstance>) { Monitor::ingest(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Monitor) -> u64 { Monitor::memory_bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Monitor) -> &'this Alerts { Monitor::alerts(a0) } };
    const _: () = { fn f<'this>(a0: &'this Monitor) -> usize { Monitor::series_count(a0) } };
    const _: () = { fn f<'this>(a0: &'this Monitor) -> &'this [Rule] { Monitor::rules(a0) } };
    const _: () = { fn f<'this>(a0: &'this Monitor, a1: &Rule, a2: SimTime) -> bool { Monitor::has_empty_selector(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Monitor, a1: &str, a2: SimTime) -> Result<Value, String> { Monitor::query(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Monitor: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f() { implements!(Machine: MonitorAccess<Monitor>) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::session::is_ssh(a0) } };
    const _: () = { fn f(a0: &str) -> Vec<String> { podlab::session::commands(a0) } };
    const _: () = { fn f(a0: &str) -> String { podlab::session::quoted(a0) } };
    const _: () = { fn f(method: &'static str, rule_count: u64, sync_time: SimDuration, first_packet_latency: SimDuration) -> ProxyCost { ProxyCost { method, rule_count, sync_time, first_packet_latency } } };
    const _: () = { fn f() { implements!(ProxyCost: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: u64, a1: u64, a2: SimDuration) -> Vec<ProxyCost> { podlab::session::compare_proxies(a0, a1, a2) } };
    const _: () = { fn f(it: AbsentComponent) { match it { AbsentComponent::Component { .. } | AbsentComponent::Kubelet { .. } | AbsentComponent::Scheduler { .. } => () } } };
    const _: () = { fn f(a0: ComponentName) -> AbsentComponent { AbsentComponent::Component(a0) } };
    const _: () = { fn f(a0: Arc<str>) -> AbsentComponent { AbsentComponent::Kubelet(a0) } };
    const _: () = { fn f(a0: String) -> AbsentComponent { AbsentComponent::Scheduler(a0) } };
    const _: () = { fn f() { implements!(AbsentComponent: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(pod: ObjectKey, node: String, ip: String, is_ready: bool, ports: Vec<PortState>) -> Backend { Backend { pod, node, ip, is_ready, ports } } };
    const _: () = { fn f<'this>(a0: &'this Backend) -> bool { Backend::is_healthy(a0) } };
    const _: () = { fn f() { implements!(Backend: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(name: Arc<str>, attempt: u32, image: Arc<str>, state: ContainerState, started_at: Option<SimTime>, exit: Option<(SimTime, i32, &'static str)>, processes: Vec<(usize, ProcessInfo)>, signals: Vec<SignalRecord>, files: Vec<(String, u64)>, mounts: Vec<(String, bool)>, ports: Vec<(u16, u32)>, log: Vec<LogLine>, cpu: (u64, Option<u64>), memory: (u64, Option<u64>), disk: u64) -> ContainerInspection { ContainerInspection { name, attempt, image, state, started_at, exit, processes, signals, files, mounts, ports, log, cpu, memory, disk } } };
    const _: () = { fn f() { implements!(ContainerInspection: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(node: Arc<str>, ip: String, containers: Vec<ContainerInspection>) -> PodInspection { PodInspection { node, ip, containers } } };
    const _: () = { fn f() { implements!(PodInspection: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(pod: ObjectKey, node: Arc<str>, started_at: SimTime, ended_at: Option<SimTime>, moments: Vec<TimedEvent<TerminationEvent>>) -> PodTermination { PodTermination { pod, node, started_at, ended_at, moments } } };
    const _: () = { fn f<'this>(a0: &'this PodTermination) -> SimTime { PodTermination::last_event_at(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodTermination) -> Option<SimTime> { PodTermination::deadline(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodTermination) -> Option<SimTime> { PodTermination::killed_at(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodTermination) -> u64 { PodTermination::lost_requests(a0) } };
    const _: () = { fn f() { implements!(PodTermination: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: PortState) { match it { PortState::Listening { .. } | PortState::NotListening { .. } | PortState::LoopbackOnly { .. } | PortState::UnknownPortName { .. } => () } } };
    const _: () = { fn f(a0: u16) -> PortState { PortState::Listening(a0) } };
    const _: () = { fn f(a0: u16, a1: Vec<u16>) -> PortState { PortState::NotListening(a0, a1) } };
    const _: () = { fn f(a0: u16) -> PortState { PortState::LoopbackOnly(a0) } };
    const _: () = { fn f(a0: String) -> PortState { PortState::UnknownPortName(a0) } };
    const _: () = { fn f() { implements!(PortState: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(selector: Vec<(String, String)>, ports: Vec<String>, pods: Vec<Backend>, nearest: Option<(ObjectKey, String)>) -> ServiceBackends { ServiceBackends { selector, ports, pods, nearest } } };
    const _: () = { fn f<'this>(a0: &'this ServiceBackends) -> bool { ServiceBackends::is_healthy(a0) } };
    const _: () = { fn f() { implements!(ServiceBackends: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: TerminationEvent) { match it { TerminationEvent::Deleted { .. } | TerminationEvent::EndedByKubelet { .. } | TerminationEvent::Stopping { .. } | TerminationEvent::EndpointRemoved { .. } | TerminationEvent::PreStopStarted { .. } | TerminationEvent::PreStopEnded { .. } | TerminationEvent::Signalled { .. } | TerminationEvent::LogLine { .. } | TerminationEvent::ProcessEnded { .. } | TerminationEvent::Exited { .. } | TerminationEvent::RequestsLost { .. } | TerminationEvent::RemovedFromApi => () } } };
    const _: () = { fn f(by: Arc<str>) -> TerminationEvent { TerminationEvent::Deleted { by } } };
    const _: () = { fn f(a0: Arc<str>) -> TerminationEvent { TerminationEvent::EndedByKubelet(a0) } };
    const _: () = { fn f(container: Arc<str>, message: Arc<str>, deadline: Option<SimTime>) -> TerminationEvent { TerminationEvent::Stopping { container, message, deadline } } };
    const _: () = { fn f(service: Arc<str>, by: Arc<str>) -> TerminationEvent { TerminationEvent::EndpointRemoved { service, by } } };
    const _: () = { fn f(a0: Arc<str>) -> TerminationEvent { TerminationEvent::PreStopStarted(a0) } };
    const _: () = { fn f(a0: Arc<str>, a1: &'static str) -> TerminationEvent { TerminationEvent::PreStopEnded(a0, a1) } };
    const _: () = { fn f(a0: Arc<str>, a1: SignalRecord) -> TerminationEvent { TerminationEvent::Signalled(a0, a1) } };
    const _: () = { fn f(a0: Arc<str>, a1: Arc<str>) -> TerminationEvent { TerminationEvent::LogLine(a0, a1) } };
    const _: () = { fn f(pid: u32, command: Arc<str>, code: i32) -> TerminationEvent { TerminationEvent::ProcessEnded { pid, command, code } } };
    const _: () = { fn f(container: Arc<str>, code: i32, reason: &'static str) -> TerminationEvent { TerminationEvent::Exited { container, code, reason } } };
    const _: () = { fn f(client: Arc<str>, count: u64) -> TerminationEvent { TerminationEvent::RequestsLost { client, count } } };
    const _: () = { fn f<'this>(a0: &'this TerminationEvent, a1: &TerminationEvent) -> bool { TerminationEvent::is_repeat_of(a0, a1) } };
    const _: () = { fn f() { implements!(TerminationEvent: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<Event>(at: SimTime, what: Event) -> TimedEvent<Event> { TimedEvent { at, what } } };
    const _: () = { fn f<'this>(a0: &'this TimedEvent<TerminationEvent>) -> bool { <TimedEvent<TerminationEvent>>::is_kill(a0) } };
    const _: () = { fn f<'this>(a0: &'this TimedEvent<TerminationEvent>) -> bool { <TimedEvent<TerminationEvent>>::is_stop(a0) } };
    const _: () = { fn f<'this>(a0: &'this TimedEvent<TerminationEvent>) -> bool { <TimedEvent<TerminationEvent>>::is_unhandled_signal(a0) } };
    const _: () = { fn f<Event: Clone>() where Event: 'static { fn check<Event: Clone, Checked: ?Sized + Clone>() where Event: 'static {} check::<Event, TimedEvent<Event>>() } };
    const _: () = { fn f<Event: Debug>() where Event: 'static { fn check<Event: Debug, Checked: ?Sized + Debug>() where Event: 'static {} check::<Event, TimedEvent<Event>>() } };
    const _: () = { fn f<Event: PartialEq>() where Event: 'static { fn check<Event: PartialEq, Checked: ?Sized + PartialEq>() where Event: 'static {} check::<Event, TimedEvent<Event>>() } };
    const _: () = { fn f<Event: Eq>() where Event: 'static { fn check<Event: Eq, Checked: ?Sized + Eq>() where Event: 'static {} check::<Event, TimedEvent<Event>>() } };
    const _: () = { fn f(state: String, standing: Option<RolloutStatus>, absent: Option<AbsentComponent>, chain: Vec<WhyLink>, counterfactuals: Vec<Counterfactual>, room: Option<(String, Arc<PreemptionInfo>)>, order: Vec<(String, Option<DeletionCriterion>)>, refusals: Vec<Refusal>, signals: Vec<SignalRecord>) -> Why { Why { state, standing, absent, chain, counterfactuals, room, order, refusals, signals } } };
    const _: () = { fn f() { implements!(Why: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(id: CauseId, at: SimTime, actor: Arc<str>, verb: &'static str, object: Arc<str>, text: Arc<str>) -> WhyLink { WhyLink { id, at, actor, verb, object, text } } };
    const _: () = { fn f<'this>(a0: &'this WhyLink) -> String { WhyLink::sentence(a0) } };
    const _: () = { fn f() { implements!(WhyLink: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Cluster, a1: &Service, a2: &[Object]) -> ServiceBackends { podlab::session::service_backends(a0, a1, a2) } };
    const _: () = { fn f(it: *mut Standing) -> *mut (RolloutStatus) { it } };
    const _: () = { fn f(it: *mut Ground) -> *mut (DeletionCriterion) { it } };
    const _: () = { fn f(it: *mut Measure) -> *mut (PreemptionCriterion) { it } };
    const _: () = { fn f(it: *mut Absent) -> *mut (AbsentComponent) { it } };
    const _: () = { fn f(it: *mut Moment) -> *mut (TimedEvent<TerminationEvent>) { it } };
    const _: () = { fn f(it: *mut What) -> *mut (TerminationEvent) { it } };
}

mod session__access {
    use podlab::session::access::{Credentials as _, Decision as _, FlowControl as _, Opinion as _, Permission as _, Usage as _, User as _, kubeconfig as _};
}

mod session__access__kubeconfig {
    use podlab::session::access::kubeconfig::{ADMIN as _, AuthInfo as _, CLUSTER as _, Client as _, ConfigError as _, Context as _, FileError as _, Host as _, Identify as _, Issuer as _, KeyPair as _, Kubeconfig as _, Overrides as _, Server as _, Trust as _, Url as _};
}

mod session__attempt {
    use podlab::session::attempt::{Attempt as _, AttemptStore as _, Change as _, ClassRecord as _, Crash as _, Ending as _, Header as _, Position as _, Recorder as _, Recovery as _, Replay as _, Summary as _, TakenInput as _, Witness as _, complete_lines as _, scenario_hash as _, text_up_to_crash as _};
    use podlab::engine::SimDuration;
    use podlab::scenario::Scenario;
    use podlab::session::Session;
    use podlab::session::SessionError;
    use podlab::session::attempt::Attempt;
    use podlab::session::attempt::AttemptStore;
    use podlab::session::attempt::Change;
    use podlab::session::attempt::ClassRecord;
    use podlab::session::attempt::Crash;
    use podlab::session::attempt::Ending;
    use podlab::session::attempt::Header;
    use podlab::session::attempt::Position;
    use podlab::session::attempt::Recorder;
    use podlab::session::attempt::Recovery;
    use podlab::session::attempt::Replay;
    use podlab::session::attempt::Summary;
    use podlab::session::attempt::TakenInput;
    use podlab::session::attempt::Witness;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(position: Position, repeats: u32) -> Crash { Crash { position, repeats } } };
    const _: () = { fn f() { implements!(Crash: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(at: SimDuration, inputs: usize) -> Position { Position { at, inputs } } };
    const _: () = { fn f() { implements!(Position: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(it: Recovery) { match it { Recovery::BeforeInput | Recovery::BeforeCrash => () } } };
    const _: () = { fn f() { implements!(Recovery: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f() { implements!(TakenInput: Send + Sync) } };
    const _: () = { fn f<'this, This: Witness>(a0: &'this This, a1: Position) { <This as Witness>::heads_for(a0, a1) } };
    const _: () = { fn f<'this, This: Witness>(a0: &'this This, a1: TakenInput) { <This as Witness>::takes(a0, a1) } };
    const _: () = { fn f(_: &dyn Witness) {  } };
    const _: () = { struct Own<T>(T); impl<This: Witness> Witness for Own<This> where Self: Send + Sync { fn heads_for(self: &Self, _: Position) { loop {} } fn takes(self: &Self, _: TakenInput) { loop {} } } };
    const _: () = { fn f(a0: &str, a1: Vec<TakenInput>, a2: SimDuration) -> String { podlab::session::attempt::text_up_to_crash(a0, a1, a2) } };
    const _: () = { fn f(person: String, hints: BTreeMap<usize, usize>, answers: BTreeMap<usize, usize>) -> ClassRecord { ClassRecord { person, hints, answers } } };
    const _: () = { fn f() { implements!(ClassRecord: Send + Sync + Clone + Default + Serialize) } };
    const _: () = { fn f() where ClassRecord: Default { implements!(ClassRecord: Deserialize<'static>) } };
    const _: () = { fn f(it: &mut Header, value: String) { it.podlab = value } };
    const _: () = { fn f(it: &mut Header, value: u64) { it.seed = value } };
    const _: () = { fn f(it: &mut Header, value: Option<ClassRecord>) { it.class = value } };
    const _: () = { fn f(it: &mut Header, value: Arc<str>) { it.source = value } };
    const _: () = { fn f(it: &mut Header, value: Arc<str>) { it.scenario = value } };
    const _: () = { fn f(a0: &Scenario, a1: u64) -> Header { Header::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Header) -> String { Header::line(a0) } };
    const _: () = { fn f() { implements!(Header: Send + Sync + Clone + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(at: SimDuration, step: usize, finished: bool) -> Summary { Summary { at, step, finished } } };
    const _: () = { fn f(a0: &str) -> Option<Summary> { Summary::of(a0) } };
    const _: () = { fn f() { implements!(Summary: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f() where Summary: Default { implements!(Summary: Deserialize<'static>) } };
    const _: () = { fn f(a0: &str) -> &str { podlab::session::attempt::complete_lines(a0) } };
    const _: () = { fn f(a0: &str) -> String { podlab::session::attempt::scenario_hash(a0) } };
    const _: () = { fn f(is_from_start: bool, inputs: String, clock: String) -> Change { Change { is_from_start, inputs, clock } } };
    const _: () = { fn f() { implements!(Change: Send + Sync) } };
    const _: () = { fn f<'this>(a0: &'this Recorder, a1: &Session) -> bool { Recorder::has_news(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Recorder, a1: &Session) -> Change { Recorder::record(a0, a1) } };
    const _: () = { fn f() { implements!(Recorder: Send + Sync + Default) } };
    const _: () = { fn f<'this>(a0: &'this mut Replay, a1: Option<Arc<dyn Witness>>) { Replay::set_witness(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Replay, a1: &str) -> Result<(), String> { Replay::extend(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Replay) -> bool { Replay::advance(a0) } };
    const _: () = { fn f<'this>(a0: &'this Replay) -> u64 { Replay::percent(a0) } };
    const _: () = { fn f<'this>(a0: &'this Replay) -> Option<SimDuration> { Replay::diverged_after(a0) } };
    const _: () = { fn f<'this>(a0: &'this Replay) -> &'this Session { Replay::session(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Replay, a1: Arc<Scenario>) { Replay::set_texts(a0, a1) } };
    const _: () = { fn f(a0: Replay) -> Replay { Replay::without_checkpoints(a0) } };
    const _: () = { fn f(a0: Replay) -> Session { Replay::finish(a0) } };
    const _: () = { fn f() { implements!(Replay: Send + Sync) } };
    const _: () = { fn f<'this, This: AttemptStore>(a0: &'this This) -> Vec<String> { <This as AttemptStore>::lessons(a0) } };
    const _: () = { fn f<'this, This: AttemptStore>(a0: &'this This, a1: &str) -> Result<Option<String>, String> { <This as AttemptStore>::latest(a0, a1) } };
    const _: () = { fn f<'this, This: AttemptStore>(a0: &'this mut This, a1: &str, a2: bool) { <This as AttemptStore>::begin(a0, a1, a2) } };
    const _: () = { fn f<'this, This: AttemptStore>(a0: &'this mut This, a1: &str) -> Result<(), String> { <This as AttemptStore>::replace(a0, a1) } };
    const _: () = { fn f<'this, This: AttemptStore>(a0: &'this mut This, a1: &str) -> Result<(), String> { <This as AttemptStore>::append(a0, a1) } };
    const _: () = { fn f<'this, This: AttemptStore>(a0: &'this mut This) { <This as AttemptStore>::end(a0) } };
    const _: () = { fn f<'this, This: AttemptStore>(a0: &'this mut This, a1: &str, a2: &str) -> Ending { <This as AttemptStore>::begin_replay(a0, a1, a2) } };
    const _: () = { fn f<'this, This: AttemptStore>(a0: &'this mut This) { <This as AttemptStore>::cancel_replay(a0) } };
    const _: () = { fn f<'this, This: AttemptStore>(a0: &'this This) -> Option<Arc<dyn Witness>> { <This as AttemptStore>::witness(a0) } };
    const _: () = { fn f(_: &dyn AttemptStore) {  } };
    const _: () = { struct Own<T>(T); impl<This: AttemptStore> AttemptStore for Own<This> { fn lessons(self: &Self) -> Vec<String> { loop {} } fn latest(self: &Self, _: &str) -> Result<Option<String>, String> { loop {} } fn begin(self: &mut Self, _: &str, _: bool) { loop {} } fn replace(self: &mut Self, _: &str) -> Result<(), String> { loop {} } fn append(self: &mut Self, _: &str) -> Result<(), String> { loop {} } } };
    const _: () = { fn f(it: Ending) { match it { Ending::Closed | Ending::StillOpen | Ending::CutOff | Ending::Crashed { .. } => () } } };
    const _: () = { fn f(a0: Crash) -> Ending { Ending::Crashed(a0) } };
    const _: () = { fn f() { implements!(Ending: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut Attempt, value: Header) { it.header = value } };
    const _: () = { fn f(it: &mut Attempt, value: Arc<Scenario>) { it.scenario = value } };
    const _: () = { fn f<'this>(a0: &'this mut Attempt, a1: Crash) -> Recovery { Attempt::go_back_before(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Attempt, a1: SimDuration) { Attempt::run_on(a0, a1) } };
    const _: () = { fn f(a0: Attempt) -> Result<Replay, SessionError> { Attempt::replay(a0) } };
    const _: () = { fn f(a0: Arc<Scenario>, a1: u64) -> Attempt { Attempt::new(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: &str) -> Result<Attempt, String> { Attempt::parse(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Attempt) -> SimDuration { Attempt::duration(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Attempt, a1: SimDuration) { Attempt::pause_at(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Attempt) -> String { Attempt::lines(a0) } };
    const _: () = { fn f(a0: Attempt) -> String { Attempt::into_anonymous_text(a0) } };
    const _: () = { fn f() { implements!(Attempt: Send + Sync) } };
}

mod session__bench {
    use podlab::session::bench::{Bench as _, PODS_PER_NODE as _, scenario as _};
    use podlab::cluster::Cluster;
    use podlab::cluster::SpecError;
    use podlab::engine::SimDuration;
    use podlab::scenario::LoadError;
    use podlab::scenario::Scenario;
    use podlab::session::bench::Bench;
    const _: u32 = podlab::session::bench::PODS_PER_NODE;
    const _: () = { fn f(a0: u32, a1: u32) -> Result<Bench, SpecError> { Bench::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Bench, a1: u32) { Bench::apply(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Bench) -> Option<SimDuration> { Bench::run(a0) } };
    const _: () = { fn f<'this>(a0: &'this Bench) -> usize { Bench::running(a0) } };
    const _: () = { fn f<'this>(a0: &'this Bench) -> &'this Cluster { Bench::cluster(a0) } };
    const _: () = { fn f() { implements!(Bench: Send + Sync) } };
    const _: () = { fn f(a0: u32, a1: u32, a2: u32) -> Result<Scenario, LoadError> { podlab::session::bench::scenario(a0, a1, a2) } };
}

mod session__checkpoints {
    use podlab::session::checkpoints::{Checkpoint as _, Checkpoints as _};
    use podlab::cluster::Cluster;
    use podlab::engine::SimTime;
    use podlab::scenario::Lesson;
    use podlab::session::checkpoints::Checkpoint;
    use podlab::session::checkpoints::Checkpoints;
    const _: () = { fn f<'this>(a0: &'this Checkpoints, a1: SimTime) -> bool { Checkpoints::is_due(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Checkpoints) { Checkpoints::disable(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Checkpoints, a1: Checkpoint) { Checkpoints::push(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Checkpoints, a1: SimTime) -> &'this Checkpoint { Checkpoints::latest_until(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Checkpoints, a1: SimTime) { Checkpoints::truncate_after(a0, a1) } };
    const _: () = { fn f() { implements!(Checkpoints: Send + Sync + Clone + Default) } };
    const _: () = { fn f(at: SimTime, cluster: Cluster, lesson: Lesson, journal_len: usize) -> Checkpoint { Checkpoint { at, cluster, lesson, journal_len } } };
    const _: () = { fn f() { implements!(Checkpoint: Send + Sync) } };
}

mod session__ending {
    use podlab::session::ending::{endings as _};
    use podlab::cluster::Cluster;
    use podlab::session::PodTermination;
    const _: () = { fn f(a0: &Cluster) -> Vec<PodTermination> { podlab::session::ending::endings(a0) } };
}

mod session__grade {
    use podlab::session::grade::{Details as _, GoalGrade as _, GoalResult as _, Grade as _, QuestionGrade as _, csv_text as _, to_csv as _};
    use podlab::scenario::Language;
    use podlab::session::SessionError;
    use podlab::session::attempt::Attempt;
    use podlab::session::grade::Details;
    use podlab::session::grade::GoalGrade;
    use podlab::session::grade::GoalResult;
    use podlab::session::grade::Grade;
    use podlab::session::grade::QuestionGrade;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    const _: () = { fn f(a0: Vec<Vec<String>>) -> String { podlab::session::grade::csv_text(a0) } };
    const _: () = { fn f(a0: &[Grade]) -> String { podlab::session::grade::to_csv(a0) } };
    const _: () = { fn f(person: String, file: String, lesson: String, sha256: String, seed: u64, solved: bool, finished: bool, points: u32, points_max: u32, seconds: u64, goals: Vec<GoalGrade>, diverged_after_seconds: Option<u64>, notes: Vec<String>, error: Option<String>, details: Option<Details>) -> Grade { Grade { person, file, lesson, sha256, seed, solved, finished, points, points_max, seconds, goals, diverged_after_seconds, notes, error, details } } };
    const _: () = { fn f(a0: Attempt, a1: Language) -> Result<Grade, SessionError> { Grade::of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Grade) -> String { Grade::remarks(a0) } };
    const _: () = { fn f() { implements!(Grade: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(it: &mut Details, value: String) { it.title = value } };
    const _: () = { fn f(it: &mut Details, value: Option<u32>) { it.pass_mark = value } };
    const _: () = { fn f(it: &mut Details, value: Vec<QuestionGrade>) { it.questions = value } };
    const _: () = { fn f(it: &mut Details, value: Vec<usize>) { it.teachers_steps = value } };
    const _: () = { fn f(it: &mut Details, value: Vec<String>) { it.teachers_wrong_answers = value } };
    const _: () = { fn f() { implements!(Details: Send + Sync + Clone + Debug + Default + PartialEq + Serialize) } };
    const _: () = { fn f() where Details: Default { implements!(Details: Deserialize<'static>) } };
    const _: () = { fn f(it: &mut QuestionGrade, value: usize) { it.step = value } };
    const _: () = { fn f(it: &mut QuestionGrade, value: String) { it.ask = value } };
    const _: () = { fn f(it: &mut QuestionGrade, value: Option<usize>) { it.chosen = value } };
    const _: () = { fn f(it: &mut QuestionGrade, value: usize) { it.right = value } };
    const _: () = { fn f<'this>(a0: &'this QuestionGrade) -> bool { QuestionGrade::is_right(a0) } };
    const _: () = { fn f() { implements!(QuestionGrade: Send + Sync + Clone + Debug + PartialEq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(step: usize, title: String, result: GoalResult, reached_seconds: Option<u64>, hints: usize, questions: usize, questions_right: usize, wrong_answers: Vec<String>, commands: Vec<String>) -> GoalGrade { GoalGrade { step, title, result, reached_seconds, hints, questions, questions_right, wrong_answers, commands } } };
    const _: () = { fn f() { implements!(GoalGrade: Send + Sync + Clone + Debug + PartialEq + Serialize + Deserialize<'static>) } };
    const _: () = { fn f(it: GoalResult) { match it { GoalResult::Reached | GoalResult::NotReached | GoalResult::Unknown => () } } };
    const _: () = { fn f(a0: GoalResult) -> &'static str { GoalResult::as_str(a0) } };
    const _: () = { fn f() { implements!(GoalResult: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static>) } };
}

mod session__hall {
    use podlab::session::hall::{Hall as _, HallSpec as _, Part as _, Rack as _, RegistrySpec as _, RepairQueue as _, RepairSpec as _, Server as _, ServerState as _, Thermal as _, Ticket as _, TicketState as _, Unit as _};
}

mod session__history {
    use podlab::session::history::{history as _};
}

mod session__inspect {
    use podlab::session::inspect::{ContainerInspection as _, PodInspection as _, inspect_pod as _};
    use podlab::cluster::Cluster;
    use podlab::model::ObjectKey;
    use podlab::session::PodInspection;
    const _: () = { fn f(a0: &Cluster, a1: &ObjectKey) -> Option<PodInspection> { podlab::session::inspect::inspect_pod(a0, a1) } };
}

mod session__pace {
    use podlab::session::pace::{Pace as _};
}

mod session__pod_termination {
    use podlab::session::pod_termination::{PodTermination as _, TerminationEvent as _, counterpart as _, pod_terminations as _};
    use podlab::model::ObjectKey;
    use podlab::session::PodTermination;
    const _: () = { fn f<'a>(a0: &'a [PodTermination], a1: &ObjectKey) -> Option<&'a PodTermination> { podlab::session::pod_termination::counterpart(a0, a1) } };
}

mod session__progress {
    use podlab::session::progress::{ExamResult as _, Progress as _, ProgressStore as _, Record as _};
    use podlab::scenario::assessment::Score;
    use podlab::session::progress::ExamResult;
    use podlab::session::progress::Record;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    const _: () = { fn f(steps_done: usize, is_solved: bool, hints: usize, best_seconds: Option<u64>, result: Option<ExamResult>) -> Record { Record { steps_done, is_solved, hints, best_seconds, result } } };
    const _: () = { fn f() { implements!(Record: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize) } };
    const _: () = { fn f() where Record: Default { implements!(Record: Deserialize<'static>) } };
    const _: () = { fn f(it: &mut ExamResult, value: u64) { it.number = value } };
    const _: () = { fn f(it: &mut ExamResult, value: Score) { it.score = value } };
    const _: () = { fn f(it: &mut ExamResult, value: u32) { it.pass_mark = value } };
    const _: () = { fn f(it: &mut ExamResult, value: BTreeMap<String, Score>) { it.competencies = value } };
    const _: () = { fn f<'this>(a0: &'this ExamResult) -> bool { ExamResult::is_passed(a0) } };
    const _: () = { fn f() { implements!(ExamResult: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize) } };
    const _: () = { fn f() where ExamResult: Default { implements!(ExamResult: Deserialize<'static>) } };
}

mod session__recording {
    use podlab::session::recording::{Recording as _};
    use podlab::session::recording::Recording;
    use std::fmt::Debug;
    const _: () = { fn f(commands: Vec<String>, omitted: Vec<String>, outcome: Result<String, String>) -> Recording { Recording { commands, omitted, outcome } } };
    const _: () = { fn f() { implements!(Recording: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod session__refusal {
    use podlab::session::refusal::{Refusal as _, refusals as _};
    use podlab::cluster::Cluster;
    use podlab::model::ObjectKey;
    use podlab::session::refusal::Refusal;
    use std::fmt::Debug;
    const _: () = { fn f(object: ObjectKey, rule: String) -> Refusal { Refusal { object, rule } } };
    const _: () = { fn f<'this>(a0: &'this Refusal) -> String { Refusal::sentence(a0) } };
    const _: () = { fn f() { implements!(Refusal: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Cluster, a1: &str, a2: &str) -> Vec<Refusal> { podlab::session::refusal::refusals(a0, a1, a2) } };
}

mod session__releases {
    use podlab::session::releases::{Release as _, ReleaseHistory as _, Version as _, releases as _};
    use podlab::cluster::Cluster;
    use podlab::session::Release;
    const _: () = { fn f(a0: &Cluster) -> Vec<Release> { podlab::session::releases::releases(a0) } };
}

mod session__script {
    use podlab::session::script::{Dialect as _, Script as _, ScriptEvent as _, Signal as _, TimedScriptEvent as _};
    use podlab::engine::SimDuration;
    use podlab::machine::Signal;
    use podlab::machine::image::Dialect;
    use podlab::session::TimedEvent;
    use podlab::session::script::Script;
    use podlab::session::script::ScriptEvent;
    use podlab::session::script::TimedScriptEvent;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(text: String, file: Option<String>, arguments: Vec<String>, dialect: Option<Dialect>, signals: Vec<(SimDuration, Signal)>, timeout: SimDuration) -> Script { Script { text, file, arguments, dialect, signals, timeout } } };
    const _: () = { fn f<'this>(a0: &'this Script) -> Dialect { Script::dialect(a0) } };
    const _: () = { fn f<'this>(a0: &'this Script) -> Result<Vec<TimedScriptEvent>, String> { Script::run(a0) } };
    const _: () = { fn f() { implements!(Script: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: *mut TimedScriptEvent) -> *mut (TimedEvent<ScriptEvent>) { it } };
    const _: () = { fn f(it: ScriptEvent) { match it { ScriptEvent::Output { .. } | ScriptEvent::Error { .. } | ScriptEvent::Signal { .. } | ScriptEvent::Note { .. } | ScriptEvent::Exit { .. } => () } } };
    const _: () = { fn f(a0: Arc<str>) -> ScriptEvent { ScriptEvent::Output(a0) } };
    const _: () = { fn f(a0: Arc<str>) -> ScriptEvent { ScriptEvent::Error(a0) } };
    const _: () = { fn f(a0: String) -> ScriptEvent { ScriptEvent::Signal(a0) } };
    const _: () = { fn f(a0: String) -> ScriptEvent { ScriptEvent::Note(a0) } };
    const _: () = { fn f(a0: i32, a1: &'static str) -> ScriptEvent { ScriptEvent::Exit(a0, a1) } };
    const _: () = { fn f() { implements!(ScriptEvent: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod session__service_backends {
    use podlab::session::service_backends::{Backend as _, PortState as _, ServiceBackends as _, service_backends as _};
}

mod session__session {
    use podlab::session::session::{Session as _, SessionError as _};
}

mod session__teacher {
    use podlab::session::teacher::{Author as _, TeachersTurns as _};
    use podlab::engine::SimTime;
    use podlab::session::teacher::Author;
    use podlab::session::teacher::TeachersTurns;
    use std::fmt::Debug;
    const _: () = { fn f(it: Author) { match it { Author::Learner | Author::Teacher => () } } };
    const _: () = { fn f() { implements!(Author: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this TeachersTurns, a1: SimTime) -> bool { TeachersTurns::contain(a0, a1) } };
    const _: () = { fn f() { implements!(TeachersTurns: Send + Sync) } };
}

mod session__time_series {
    use podlab::session::time_series::{TimeSeries as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::session::time_series::TimeSeries;
    use std::fmt::Debug;
    const _: () = { fn f<Key: Ord + Clone, Value: Clone>(a0: SimDuration, a1: u64) -> TimeSeries<Key, Value> { <TimeSeries<Key, Value>>::new(a0, a1) } };
    const _: () = { fn f<'this, Key: Ord + Clone, Value: Clone>(a0: &'this TimeSeries<Key, Value>, a1: SimTime) -> bool { <TimeSeries<Key, Value>>::is_due(a0, a1) } };
    const _: () = { fn f<'this, Key: Ord + Clone, Value: Clone>(a0: &'this mut TimeSeries<Key, Value>, a1: usize) { <TimeSeries<Key, Value>>::skip(a0, a1) } };
    const _: () = { fn f<'this, Key: Ord + Clone, Value: Clone>(a0: &'this mut TimeSeries<Key, Value>, a1: SimTime, a2: impl FnOnce() -> Vec<(Key, Value)>) { <TimeSeries<Key, Value>>::sample(a0, a1, a2) } };
    const _: () = { fn f<'this, Key: Ord + Clone, Value: Clone>(a0: &'this mut TimeSeries<Key, Value>, a1: SimTime) { <TimeSeries<Key, Value>>::truncate_after(a0, a1) } };
    const _: () = { fn f<'this, Key: Ord + Clone, Value: Clone>(a0: &'this TimeSeries<Key, Value>, a1: &Key, a2: SimTime) -> impl Iterator<Item = (SimTime, &'this Value)> { <TimeSeries<Key, Value>>::values(a0, a1, a2) } };
    const _: () = { fn f<Key: Clone, Value: Clone>() where Key: 'static, Value: 'static { fn check<Key: Clone, Value: Clone, Checked: ?Sized + Clone>() where Key: 'static, Value: 'static {} check::<Key, Value, TimeSeries<Key, Value>>() } };
    const _: () = { fn f<Key: Debug, Value: Debug>() where Key: 'static, Value: 'static { fn check<Key: Debug, Value: Debug, Checked: ?Sized + Debug>() where Key: 'static, Value: 'static {} check::<Key, Value, TimeSeries<Key, Value>>() } };
}

mod session__timed_event {
    use podlab::session::timed_event::{TimedEvent as _};
}

mod session__usage {
    use podlab::session::usage::{Sample as _, UsageHistory as _};
}

mod session__volume_chain {
    use podlab::session::volume_chain::{ChainStart as _, Link as _, Stage as _, VolumeChain as _, chain_starts as _};
    use k8s_openapi::api::core::v1::PersistentVolume;
    use k8s_openapi::api::core::v1::PersistentVolumeClaim;
    use podlab::cluster::Cluster;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use podlab::model::Pod;
    use podlab::session::volume_chain::ChainStart;
    use podlab::session::volume_chain::Link;
    use podlab::session::volume_chain::Stage;
    use podlab::session::volume_chain::VolumeChain;
    use podlab::session::volume_problem::VolumeProblem;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: ChainStart) { match it { ChainStart::Pod { .. } | ChainStart::Claim { .. } | ChainStart::Volume { .. } => () } } };
    const _: () = { fn f(a0: Arc<Pod>, a1: usize) -> ChainStart { ChainStart::Pod(a0, a1) } };
    const _: () = { fn f(a0: Arc<PersistentVolumeClaim>) -> ChainStart { ChainStart::Claim(a0) } };
    const _: () = { fn f(a0: Arc<PersistentVolume>) -> ChainStart { ChainStart::Volume(a0) } };
    const _: () = { fn f() { implements!(ChainStart: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Stage) { match it { Stage::Pod | Stage::Claim | Stage::Volume | Stage::Disk | Stage::Node => () } } };
    const _: () = { fn f() -> [Stage; 5] { Stage::ALL } };
    const _: () = { fn f() { implements!(Stage: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(name: String, facts: Vec<String>, object: Option<ObjectKey>) -> Link { Link { name, facts, object } } };
    const _: () = { fn f() { implements!(Link: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(a0: &'a ChainStart, a1: &'a Cluster, a2: &'a [Object]) -> VolumeChain<'a> { <VolumeChain<'a>>::new(a0, a1, a2) } };
    const _: () = { fn f<'this, 'a>(a0: &'this VolumeChain<'a>, a1: Stage) -> Option<Link> { <VolumeChain<'a>>::link(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this VolumeChain<'a>) -> Option<(u64, u64)> { <VolumeChain<'a>>::usage(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this VolumeChain<'own>) -> Option<VolumeProblem> { <VolumeChain<'own>>::problem(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this VolumeChain<'own>, a1: &[Object]) -> Option<String> { <VolumeChain<'own>>::last_event(a0, a1) } };
    const _: () = { fn f() { implements!(VolumeChain<'static>: Send + Sync) } };
    const _: () = { fn f(a0: &[Object], a1: &[Object], a2: &[Object]) -> Vec<ChainStart> { podlab::session::volume_chain::chain_starts(a0, a1, a2) } };
}

mod session__volume_problem {
    use podlab::session::volume_problem::{RemovedType as _, Successor as _, VolumeProblem as _};
    use k8s_openapi::api::core::v1::PersistentVolumeSpec;
    use k8s_openapi::api::core::v1::Volume;
    use podlab::session::volume_chain::Stage;
    use podlab::session::volume_problem::RemovedType;
    use podlab::session::volume_problem::Successor;
    use podlab::session::volume_problem::VolumeProblem;
    use std::fmt::Debug;
    const _: () = { fn f(name: &'static str, since: &'static str, successor: Successor) -> RemovedType { RemovedType { name, since, successor } } };
    const _: () = { fn f(a0: &Volume) -> Option<RemovedType> { RemovedType::of_inline(a0) } };
    const _: () = { fn f(a0: &PersistentVolumeSpec) -> Option<RemovedType> { RemovedType::of_persistent(a0) } };
    const _: () = { fn f() { implements!(RemovedType: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Successor) { match it { Successor::CsiDriver { .. } | Successor::InitContainer | Successor::OtherStorage => () } } };
    const _: () = { fn f(a0: &'static str) -> Successor { Successor::CsiDriver(a0) } };
    const _: () = { fn f() { implements!(Successor: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: VolumeProblem) { match it { VolumeProblem::Unscheduled | VolumeProblem::ClaimMissing | VolumeProblem::ClaimTerminating | VolumeProblem::NoVolume | VolumeProblem::ClassMissing { .. } | VolumeProblem::AwaitsConsumer | VolumeProblem::Provisioning { .. } | VolumeProblem::Resizing | VolumeProblem::Released | VolumeProblem::Removed { .. } | VolumeProblem::DriverMissing { .. } | VolumeProblem::DiskMissing | VolumeProblem::Full | VolumeProblem::Pinned { .. } | VolumeProblem::OtherZone { .. } | VolumeProblem::HeldBy { .. } | VolumeProblem::HeldByUnhealthy { .. } | VolumeProblem::Attaching | VolumeProblem::Mounting => () } } };
    const _: () = { fn f(a0: String) -> VolumeProblem { VolumeProblem::ClassMissing(a0) } };
    const _: () = { fn f(a0: String) -> VolumeProblem { VolumeProblem::Provisioning(a0) } };
    const _: () = { fn f(a0: RemovedType) -> VolumeProblem { VolumeProblem::Removed(a0) } };
    const _: () = { fn f(a0: String) -> VolumeProblem { VolumeProblem::DriverMissing(a0) } };
    const _: () = { fn f(a0: Vec<String>) -> VolumeProblem { VolumeProblem::Pinned(a0) } };
    const _: () = { fn f(a0: String) -> VolumeProblem { VolumeProblem::OtherZone(a0) } };
    const _: () = { fn f(a0: String) -> VolumeProblem { VolumeProblem::HeldBy(a0) } };
    const _: () = { fn f(a0: String) -> VolumeProblem { VolumeProblem::HeldByUnhealthy(a0) } };
    const _: () = { fn f<'this>(a0: &'this VolumeProblem) -> Stage { VolumeProblem::stage(a0) } };
    const _: () = { fn f<'this>(a0: &'this VolumeProblem) -> bool { VolumeProblem::is_progress(a0) } };
    const _: () = { fn f() { implements!(VolumeProblem: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod session__why {
    use podlab::session::why::{Why as _, WhyLink as _, chain as _, why as _};
    use podlab::cluster::Cluster;
    use podlab::engine::CauseId;
    use podlab::model::ObjectKey;
    use podlab::session::Why;
    use podlab::session::WhyLink;
    const _: () = { fn f(a0: &Cluster, a1: &ObjectKey) -> Why { podlab::session::why::why(a0, a1) } };
    const _: () = { fn f(a0: &Cluster, a1: CauseId) -> Vec<WhyLink> { podlab::session::why::chain(a0, a1) } };
}

mod session__workspace {
    use podlab::session::workspace::{Reading as _, Workspace as _, clean as _, hold as _, join as _, named_paths as _};
}

mod session__workstation {
    use podlab::session::workstation::{AS_ADMINISTRATOR as _, HOME as _, ImageTool as _, LocalImage as _, LogStream as _, Login as _, ScriptInput as _, ScriptRun as _, TERMINALS_MAX as _, Terminal as _, WordCall as _, WordReply as _, Workstation as _, absolute_path as _};
}
