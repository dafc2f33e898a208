// Written by generate.py.

mod client {
    use podlab::client::{Body as _, Caches as _, Call as _, CallId as _, CauseDetail as _, Component as _, Controller as _, Ctx as _, DeleteOptions as _, Delta as _, Desk as _, Effect as _, EffectBuffer as _, Election as _, Enqueue as _, EventType as _, ExecOptions as _, Identity as _, Incoming as _, Informer as _, LeaderElector as _, List as _, LogOptions as _, Options as _, Outcome as _, PatchType as _, Payload as _, Plan as _, Propagation as _, Reason as _, Recorder as _, Request as _, Response as _, Runner as _, Scale as _, Status as _, Store as _, StreamChunk as _, Subresource as _, Ticket as _, Timer as _, Tuning as _, User as _, Verb as _, Verdict as _, WatchEvent as _, WatchEventKind as _, WorkQueue as _, caches as _, component as _, controller as _, dangling as _, informer as _, leader_election as _, quota as _, recorder as _, reference as _, runner as _, store as _, tuning as _, workqueue as _};
    use k8s_openapi::api::core::v1::ObjectReference;
    use k8s_openapi::api::core::v1::Service;
    use k8s_openapi::api::discovery::v1::EndpointSlice;
    use podlab::apiserver::CallId;
    use podlab::apiserver::Outcome;
    use podlab::apiserver::Request;
    use podlab::apiserver::Status;
    use podlab::apiserver::StreamChunk;
    use podlab::apiserver::User;
    use podlab::apiserver::Verb;
    use podlab::apiserver::WatchEvent;
    use podlab::client::Caches;
    use podlab::client::Call;
    use podlab::client::CauseDetail;
    use podlab::client::Component;
    use podlab::client::Controller;
    use podlab::client::Ctx;
    use podlab::client::Delta;
    use podlab::client::Desk;
    use podlab::client::Effect;
    use podlab::client::EffectBuffer;
    use podlab::client::Election;
    use podlab::client::Enqueue;
    use podlab::client::EventType;
    use podlab::client::Identity;
    use podlab::client::Incoming;
    use podlab::client::Informer;
    use podlab::client::LeaderElector;
    use podlab::client::Plan;
    use podlab::client::Recorder;
    use podlab::client::Runner;
    use podlab::client::Store;
    use podlab::client::Timer;
    use podlab::client::Tuning;
    use podlab::client::Verdict;
    use podlab::client::WorkQueue;
    use podlab::client::tuning::Delay;
    use podlab::client::tuning::EventFilter;
    use podlab::controllers::Rejection;
    use podlab::engine::CauseId;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::engine::Stream;
    use podlab::engine::Trace;
    use podlab::model::Kind;
    use podlab::model::Meta;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use podlab::model::Pod;
    use podlab::model::Resource;
    use std::any::Any;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::hash::Hash;
    use std::sync::Arc;
    const _: () = { fn f(a0: impl IntoIterator<Item = Kind>) -> Caches { Caches::of(a0) } };
    const _: () = { fn f(a0: Caches, a1: Informer) -> Caches { Caches::with(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Caches, a1: Informer) { Caches::add(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Caches, a1: Kind) -> Option<Informer> { Caches::take(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Caches) -> impl Iterator<Item = &'this mut Informer> { Caches::informers_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Caches, a1: &Incoming) -> Option<&'this mut Informer> { Caches::informer_for(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Caches) -> bool { Caches::have_synced(a0) } };
    const _: () = { fn f<'this>(a0: &'this Caches, a1: Kind) -> Option<&'this Store> { Caches::store(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Caches) -> u64 { Caches::revision(a0) } };
    const _: () = { fn f<'this>(a0: &'this Caches) -> impl Iterator<Item = &'this Store> { Caches::stores(a0) } };
    const _: () = { fn f<'this, R: Resource>(a0: &'this Caches, a1: &str, a2: &str) -> Option<&'this Arc<R>> { Caches::get::<R>(a0, a1, a2) } };
    const _: () = { fn f<'this, R: Resource>(a0: &'this Caches) -> impl Iterator<Item = &'this Arc<R>> { Caches::all::<R>(a0) } };
    const _: () = { fn f<'a, R: Resource>(a0: &'a Caches, a1: &'a str) -> impl Iterator<Item = &'a Arc<R>> { Caches::list::<R>(a0, a1) } };
    const _: () = { fn f<'a, R: Resource>(a0: &'a Caches, a1: &'a str) -> impl Iterator<Item = &'a Arc<R>> { Caches::controlled_by::<R>(a0, a1) } };
    const _: () = { fn f<'a>(a0: &'a Caches, a1: &'a str, a2: &'a str) -> impl Iterator<Item = &'a Arc<EndpointSlice>> { Caches::slices_of(a0, a1, a2) } };
    const _: () = { fn f<'a>(a0: &'a Caches, a1: &'a Pod) -> impl Iterator<Item = &'a Arc<Service>> { Caches::services_of(a0, a1) } };
    const _: () = { fn f<'a>(a0: &'a Caches, a1: &'a str) -> impl Iterator<Item = &'a Arc<Pod>> { Caches::pods_on(a0, a1) } };
    const _: () = { fn f() { implements!(Caches: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f<'this, This: Component>(a0: &'this mut This, a1: &mut Ctx<'_>) { <This as Component>::start(a0, a1) } };
    const _: () = { fn f<'this, This: Component>(a0: &'this mut This, a1: Incoming, a2: &mut Ctx<'_>) { <This as Component>::handle(a0, a1, a2) } };
    const _: () = { fn f(_: &dyn Component) {  } };
    const _: () = { struct Own<T>(T); impl<This: Component> Component for Own<This> { fn start(self: &mut Self, _: &mut Ctx<'_>) { loop {} } fn handle(self: &mut Self, _: Incoming, _: &mut Ctx<'_>) { loop {} } } };
    const _: () = { fn f<'a>(now: SimTime, cause: CauseId, random: &'a mut Stream, trace: &'a mut Trace, identity: &'a Identity, desk: &'a mut EffectBuffer) -> Ctx<'a> { Ctx { now, cause, random, trace, identity, desk } } };
    const _: () = { fn f<'this, 'own>(a0: &'this Ctx<'own>) -> &'static Tuning { <Ctx<'own>>::tuning(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Ctx<'own>, a1: EventType) -> bool { <Ctx<'own>>::writes_events(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Ctx<'own>, a1: Request) -> CallId { <Ctx<'own>>::send(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Ctx<'own>, a1: Request) { <Ctx<'own>>::send_and_forget(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Ctx<'own>, a1: Verb, a2: Kind, a3: &str) -> Request { <Ctx<'own>>::request(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Ctx<'own>, a1: Kind, a2: &impl Meta) -> Request { <Ctx<'own>>::deletion(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Ctx<'own>, a1: Verb, a2: impl Into<Object>) -> Request { <Ctx<'own>>::request_with(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Ctx<'own>, a1: CallId) { <Ctx<'own>>::cancel(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Ctx<'own>, a1: SimDuration, a2: Timer) { <Ctx<'own>>::timer(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Ctx<'own>, a1: impl Into<Arc<str>>) { <Ctx<'own>>::exit(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Ctx<'own>, a1: &'static str, a2: impl Into<Arc<str>>, a3: impl Into<Arc<str>>) -> CauseId { <Ctx<'own>>::record(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Ctx<'own>, a1: impl Into<Arc<str>>, a2: CauseDetail) -> CauseId { <Ctx<'own>>::record_detail(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Ctx<'own>) -> bool { <Ctx<'own>>::is_fast_start(a0) } };
    const _: () = { fn f() { implements!(Ctx<'static>: Send + Sync) } };
    const _: () = { fn f(it: Effect) { match it { Effect::Request { .. } | Effect::Tell { .. } | Effect::Cancel { .. } | Effect::Timer { .. } | Effect::Exit { .. } => () } } };
    const _: () = { fn f(a0: CallId, a1: Box<Request>) -> Effect { Effect::Request(a0, a1) } };
    const _: () = { fn f(a0: Box<Request>) -> Effect { Effect::Tell(a0) } };
    const _: () = { fn f(a0: CallId) -> Effect { Effect::Cancel(a0) } };
    const _: () = { fn f(a0: SimDuration, a1: Timer) -> Effect { Effect::Timer(a0, a1) } };
    const _: () = { fn f(a0: Arc<str>) -> Effect { Effect::Exit(a0) } };
    const _: () = { fn f() { implements!(Effect: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this>(a0: &'this mut EffectBuffer) -> Vec<(CauseId, Effect)> { EffectBuffer::take(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut EffectBuffer, a1: bool) { EffectBuffer::set_fast_start(a0, a1) } };
    const _: () = { fn f() { implements!(EffectBuffer: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(actor: Arc<str>, user: Arc<User>, agent: Arc<str>, host: Arc<str>) -> Identity { Identity { actor, user, agent, host } } };
    const _: () = { fn f() { implements!(Identity: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Incoming) { match it { Incoming::Response { .. } | Incoming::Watch { .. } | Incoming::WatchClosed { .. } | Incoming::Stream { .. } | Incoming::Timer { .. } => () } } };
    const _: () = { fn f(ticket: CallId, outcome: Outcome) -> Incoming { Incoming::Response { ticket, outcome } } };
    const _: () = { fn f(ticket: CallId, events: Vec<WatchEvent>) -> Incoming { Incoming::Watch { ticket, events } } };
    const _: () = { fn f(ticket: CallId, status: Option<Box<Status>>) -> Incoming { Incoming::WatchClosed { ticket, status } } };
    const _: () = { fn f(ticket: CallId, chunk: StreamChunk) -> Incoming { Incoming::Stream { ticket, chunk } } };
    const _: () = { fn f(a0: Timer) -> Incoming { Incoming::Timer(a0) } };
    const _: () = { fn f() { implements!(Incoming: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(purpose: u16, number: u64) -> Timer { Timer { purpose, number } } };
    const _: () = { fn f() -> u16 { Timer::INFORMER } };
    const _: () = { fn f() -> u16 { Timer::QUEUE } };
    const _: () = { fn f() -> u16 { Timer::LEASE } };
    const _: () = { const fn f(a0: u16, a1: u64) -> Timer { Timer::new(a0, a1) } };
    const _: () = { fn f() { implements!(Timer: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash) } };
    const _: () = { fn f(request: Request, tag: u64) -> Call { Call { request, tag } } };
    const _: () = { fn f() { implements!(Call: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this This) -> &'static str { <This as Controller>::name(a0) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this This) -> &'static str { <This as Controller>::account(a0) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this This) -> &'static [Kind] { <This as Controller>::watches(a0) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this This) -> bool { <This as Controller>::watches_custom(a0) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this This) -> &'static str { <This as Controller>::event_source(a0) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this mut This, a1: &Delta, a2: &Caches, a3: &mut Enqueue) { <This as Controller>::on_change(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this mut This, a1: &ObjectKey, a2: &Caches, a3: &mut Recorder, a4: &mut Ctx<'_>) -> Plan { <This as Controller>::reconcile(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this mut This, a1: &ObjectKey, a2: &Call, a3: &Outcome, a4: &mut Recorder, a5: &mut Ctx<'_>) -> Verdict { <This as Controller>::on_outcome(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this This) -> bool { <This as Controller>::reads_bodies(a0) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this mut This, a1: &ObjectKey, a2: Verdict, a3: &mut Recorder, a4: &mut Ctx<'_>) -> Plan { <This as Controller>::next_plan(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this This) -> usize { <This as Controller>::workers(a0) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this This) -> Option<(SimDuration, SimDuration)> { <This as Controller>::backoff(a0) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this This) -> Option<SimDuration> { <This as Controller>::period(a0) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this mut This, a1: &Caches, a2: &mut Enqueue, a3: &mut Ctx<'_>) { <This as Controller>::on_tick(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: Controller>(a0: &'this This) -> Box<dyn Controller> { <This as Controller>::clone_box(a0) } };
    const _: () = { fn f(_: &dyn Controller) {  } };
    const _: () = { struct Own<T>(T); impl<This: Controller> Controller for Own<This> where Self: Any + Send + Sync { fn name(self: &Self) -> &'static str { loop {} } fn watches(self: &Self) -> &'static [Kind] { loop {} } fn on_change(self: &mut Self, _: &Delta, _: &Caches, _: &mut Enqueue) { loop {} } fn reconcile(self: &mut Self, _: &ObjectKey, _: &Caches, _: &mut Recorder, _: &mut Ctx<'_>) -> Plan { loop {} } fn clone_box(self: &Self) -> Box<dyn Controller> { loop {} } } };
    const _: () = { fn f(it: &mut Enqueue, value: SimTime) { it.now = value } };
    const _: () = { fn f(it: &mut Enqueue, value: CauseId) { it.cause = value } };
    const _: () = { fn f<'this>(a0: &'this mut Enqueue, a1: ObjectKey) { Enqueue::add(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Enqueue, a1: ObjectKey, a2: SimDuration) { Enqueue::add_after(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Enqueue: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(stages: Vec<Vec<Call>>, requeue_after: Option<SimDuration>, failed: bool) -> Plan { Plan { stages, requeue_after, failed } } };
    const _: () = { fn f() -> Plan { Plan::none() } };
    const _: () = { fn f(a0: SimDuration) -> Plan { Plan::after(a0) } };
    const _: () = { fn f() -> Plan { Plan::failed() } };
    const _: () = { fn f(a0: Request) -> Plan { Plan::call(a0) } };
    const _: () = { fn f(a0: Plan, a1: Request) -> Plan { Plan::then(a0, a1) } };
    const _: () = { fn f(a0: Plan, a1: Vec<Call>) -> Plan { Plan::stage(a0, a1) } };
    const _: () = { fn f(a0: Plan, a1: Vec<Call>) -> Plan { Plan::slow_start(a0, a1) } };
    const _: () = { fn f() { implements!(Plan: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: Verdict) { match it { Verdict::Continue | Verdict::Retry | Verdict::Drop => () } } };
    const _: () = { fn f(a0: &Outcome, a1: Verdict) -> Verdict { Verdict::from_outcome(a0, a1) } };
    const _: () = { fn f() { implements!(Verdict: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(old: Option<Object>, new: Option<Object>, cause: CauseId) -> Delta { Delta { old, new, cause } } };
    const _: () = { fn f<'this>(a0: &'this Delta) -> &'this Object { Delta::object(a0) } };
    const _: () = { fn f<'this>(a0: &'this Delta) -> bool { Delta::is_removal(a0) } };
    const _: () = { fn f() { implements!(Delta: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: u16, a1: Kind) -> Informer { Informer::new(a0, a1) } };
    const _: () = { fn f(a0: Informer, a1: impl Into<Arc<str>>) -> Informer { Informer::with_fields(a0, a1) } };
    const _: () = { fn f(a0: Informer, a1: impl Into<Arc<str>>) -> Informer { Informer::in_namespace(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Informer) -> Kind { Informer::kind(a0) } };
    const _: () = { fn f<'this>(a0: &'this Informer) -> &'this Store { Informer::store(a0) } };
    const _: () = { fn f<'this>(a0: &'this Informer) -> u64 { Informer::revision(a0) } };
    const _: () = { fn f<'this>(a0: &'this Informer) -> bool { Informer::has_synced(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Informer, a1: &mut Ctx<'_>) { Informer::start(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Informer, a1: &mut Ctx<'_>) { Informer::stop(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Informer, a1: &Incoming) -> bool { Informer::expects(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Informer, a1: Incoming, a2: &mut Ctx<'_>) -> Vec<Delta> { Informer::handle(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Informer: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Election) { match it { Election::Unchanged | Election::Won | Election::Lost => () } } };
    const _: () = { fn f() { implements!(Election: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &'static str, a1: impl Into<Arc<str>>, a2: &str) -> LeaderElector { LeaderElector::new(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this LeaderElector) -> bool { LeaderElector::leads(a0) } };
    const _: () = { fn f<'this>(a0: &'this LeaderElector) -> bool { LeaderElector::has_seen_another_holder(a0) } };
    const _: () = { fn f<'this>(a0: &'this LeaderElector) -> &'this str { LeaderElector::identity(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut LeaderElector, a1: &mut Ctx<'_>) { LeaderElector::start(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LeaderElector, a1: &Incoming) -> bool { LeaderElector::expects(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut LeaderElector, a1: Incoming, a2: &mut Ctx<'_>) -> Election { LeaderElector::handle(a0, a1, a2) } };
    const _: () = { fn f() { implements!(LeaderElector: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: EventType) { match it { EventType::Normal | EventType::Warning => () } } };
    const _: () = { fn f(a0: EventType) -> &'static str { EventType::as_str(a0) } };
    const _: () = { fn f() { implements!(EventType: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash) } };
    const _: () = { fn f(a0: impl Into<Arc<str>>) -> Recorder { Recorder::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Recorder, a1: &mut Ctx<'_>, a2: &Object, a3: EventType, a4: &str, a5: impl AsRef<str>) { Recorder::event(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this>(a0: &'this mut Recorder, a1: &mut Ctx<'_>, a2: (&Pod, &str), a3: EventType, a4: &str, a5: &str) { Recorder::pod_event(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this>(a0: &'this mut Recorder, a1: &mut Ctx<'_>, a2: ObjectReference, a3: EventType, a4: &str, a5: impl AsRef<str>) { Recorder::event_about(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f<'this>(a0: &'this mut Recorder, a1: &mut Ctx<'_>, a2: &Object, a3: EventType, a4: &str, a5: &'static str, a6: impl AsRef<str>) { Recorder::event_series(a0, a1, a2, a3, a4, a5, a6) } };
    const _: () = { fn f() { implements!(Recorder: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &Object) -> ObjectReference { podlab::client::reference(a0) } };
    const _: () = { fn f(a0: u64, a1: Box<dyn Controller>) -> Runner { Runner::new(a0, a1) } };
    const _: () = { fn f(a0: Runner) -> Runner { Runner::with_account(a0) } };
    const _: () = { fn f<'this>(a0: &'this Runner) -> &'this dyn Controller { Runner::controller(a0) } };
    const _: () = { fn f<'this, C: Controller>(a0: &'this mut Runner) -> Option<&'this mut C> { Runner::controller_mut::<C>(a0) } };
    const _: () = { fn f<'this>(a0: &'this Runner) -> usize { Runner::depth(a0) } };
    const _: () = { fn f<'this>(a0: &'this Runner) -> impl Iterator<Item = &'this ObjectKey> { Runner::working_on(a0) } };
    const _: () = { fn f<'this>(a0: &'this Runner) -> impl Iterator<Item = (&'this ObjectKey, u32)> { Runner::failing(a0) } };
    const _: () = { fn f<'this>(a0: &'this Runner, a1: &ObjectKey) -> Option<&'this Rejection> { Runner::rejection(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Runner) -> Option<(&'this ObjectKey, SimTime)> { Runner::last(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Runner, a1: &mut Ctx<'_>) { Runner::start(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Runner, a1: &Delta, a2: &Caches, a3: SimTime) { Runner::on_delta(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Runner, a1: &Delta, a2: &Caches, a3: SimTime) -> bool { Runner::on_watched_delta(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Runner, a1: Timer) -> bool { Runner::expects_timer(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Runner, a1: Timer, a2: &Caches, a3: &mut Ctx<'_>) { Runner::on_timer(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Runner, a1: CallId) -> bool { Runner::expects(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Runner, a1: CallId, a2: &Outcome, a3: &mut Ctx<'_>) { Runner::on_outcome(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Runner) -> bool { Runner::has_work(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Runner, a1: &Caches, a2: &mut Ctx<'_>) { Runner::work(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Runner: Send + Sync + Clone) } };
    const _: () = { fn f<'this>(a0: &'this mut Store, a1: Object) -> Option<Object> { Store::insert(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Store, a1: &str, a2: &str) -> Option<Object> { Store::remove(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Store, a1: &str, a2: &str) -> Option<&'this Object> { Store::get(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Store) -> impl Iterator<Item = &'this Object> { Store::iter(a0) } };
    const _: () = { fn f<'this>(a0: &'this Store, a1: &str) -> impl Iterator<Item = &'this Object> { Store::in_namespace(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Store, a1: &str) -> impl Iterator<Item = &'this Object> { Store::controlled_by(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Store, a1: &str) -> impl Iterator<Item = &'this Object> { Store::on_node(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Store) -> impl Iterator<Item = &'this str> { Store::node_names(a0) } };
    const _: () = { fn f<'this>(a0: &'this Store) -> usize { Store::len(a0) } };
    const _: () = { fn f<'this>(a0: &'this Store) -> bool { Store::is_empty(a0) } };
    const _: () = { fn f() { implements!(Store: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(events: EventFilter, scheduling_cycle: Delay, relist: Delay, start_step: Delay, image_pull: Delay, image_report: Delay, first_status_wait: Option<SimDuration>, keeps_registered_ttl: bool) -> Tuning { Tuning { events, scheduling_cycle, relist, start_step, image_pull, image_report, first_status_wait, keeps_registered_ttl } } };
    const _: () = { fn f() -> Tuning { Tuning::REAL } };
    const _: () = { fn f() { implements!(Tuning: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: SimDuration, a1: SimDuration) -> WorkQueue { WorkQueue::with_backoff(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut WorkQueue, a1: ObjectKey, a2: CauseId) { WorkQueue::add(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut WorkQueue, a1: ObjectKey, a2: CauseId, a3: SimDuration, a4: SimTime) -> SimTime { WorkQueue::add_after(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut WorkQueue, a1: ObjectKey, a2: CauseId, a3: SimTime) -> SimTime { WorkQueue::add_rate_limited(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut WorkQueue, a1: &ObjectKey) { WorkQueue::forget(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this WorkQueue, a1: &ObjectKey) -> u32 { WorkQueue::failures(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this WorkQueue) -> impl Iterator<Item = (&'this ObjectKey, u32)> { WorkQueue::failing(a0) } };
    const _: () = { fn f<'this>(a0: &'this WorkQueue) -> Option<SimTime> { WorkQueue::next_release(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut WorkQueue, a1: SimTime) { WorkQueue::release(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut WorkQueue) -> Option<(ObjectKey, CauseId)> { WorkQueue::pop(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut WorkQueue, a1: &ObjectKey) { WorkQueue::done(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this WorkQueue) -> bool { WorkQueue::has_waiting(a0) } };
    const _: () = { fn f<'this>(a0: &'this WorkQueue) -> usize { WorkQueue::len(a0) } };
    const _: () = { fn f<'this>(a0: &'this WorkQueue) -> bool { WorkQueue::is_empty(a0) } };
    const _: () = { fn f() { implements!(WorkQueue: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: CauseDetail) { match it { CauseDetail::ManifestsApplied { .. } | CauseDetail::ScenarioCommand { .. } | CauseDetail::Deleted | CauseDetail::Evicted | CauseDetail::LeaseRenewed | CauseDetail::NodeStatusRepeated | CauseDetail::Bound { .. } | CauseDetail::PodEnded { .. } | CauseDetail::PodGone | CauseDetail::ContainerStopping { .. } | CauseDetail::PreStopStarted | CauseDetail::PreStopEnded | CauseDetail::PreStopFailed | CauseDetail::PreStopCutShort { .. } | CauseDetail::ContainerExited { .. } | CauseDetail::RemovedFromApi | _ => () } } };
    const _: () = { fn f(command_line: Arc<str>) -> CauseDetail { CauseDetail::ManifestsApplied { command_line } } };
    const _: () = { fn f(command_line: Arc<str>) -> CauseDetail { CauseDetail::ScenarioCommand { command_line } } };
    const _: () = { fn f(node: Arc<str>) -> CauseDetail { CauseDetail::Bound { node } } };
    const _: () = { fn f(reason: Arc<str>, message: Arc<str>) -> CauseDetail { CauseDetail::PodEnded { reason, message } } };
    const _: () = { fn f(message: Arc<str>, grace_seconds: u64) -> CauseDetail { CauseDetail::ContainerStopping { message, grace_seconds } } };
    const _: () = { fn f(grace_seconds: u64) -> CauseDetail { CauseDetail::PreStopCutShort { grace_seconds } } };
    const _: () = { fn f(code: i32, reason: &'static str) -> CauseDetail { CauseDetail::ContainerExited { code, reason } } };
    const _: () = { fn f() -> &'static str { CauseDetail::PRE_STOP_ENDED } };
    const _: () = { fn f() -> &'static str { CauseDetail::PRE_STOP_FAILED } };
    const _: () = { fn f<'this>(a0: &'this CauseDetail) -> bool { CauseDetail::is_heartbeat(a0) } };
    const _: () = { fn f<'this>(a0: &'this CauseDetail) -> &'static str { CauseDetail::verb(a0) } };
    const _: () = { fn f() { implements!(CauseDetail: Send + Sync + Clone + Debug + PartialEq + Eq + Display) } };
    const _: () = { fn f(it: *mut Desk) -> *mut (EffectBuffer) { it } };
}

mod client__caches {
    use podlab::client::caches::{Caches as _};
}

mod client__component {
    use podlab::client::component::{Component as _, Ctx as _, Desk as _, Effect as _, EffectBuffer as _, Identity as _, Incoming as _, Timer as _};
}

mod client__controller {
    use podlab::client::controller::{Call as _, Controller as _, Enqueue as _, Plan as _, Verdict as _};
}

mod client__dangling {
    use podlab::client::dangling::{level_of as _, update as _};
    use k8s_openapi::api::flowcontrol::v1::FlowSchema;
    use podlab::engine::SimTime;
    const _: () = { fn f(a0: &FlowSchema) -> &str { podlab::client::dangling::level_of(a0) } };
    const _: () = { fn f(a0: &mut FlowSchema, a1: bool, a2: SimTime) -> bool { podlab::client::dangling::update(a0, a1, a2) } };
}

mod client__informer {
    use podlab::client::informer::{Delta as _, Informer as _};
}

mod client__leader_election {
    use podlab::client::leader_election::{Election as _, LeaderElector as _};
}

mod client__quota {
    use podlab::client::quota::{Usage as _, applies as _, usage_of as _};
    use k8s_openapi::api::core::v1::ResourceQuota;
    use podlab::client::quota::Usage;
    use podlab::model::Object;
    use podlab::model::Quantity;
    use std::collections::BTreeMap;
    const _: () = { fn f(it: *mut Usage) -> *mut (BTreeMap<String, Quantity>) { it } };
    const _: () = { fn f(a0: &ResourceQuota, a1: &Object) -> bool { podlab::client::quota::applies(a0, a1) } };
    const _: () = { fn f(a0: &Object) -> Usage { podlab::client::quota::usage_of(a0) } };
}

mod client__recorder {
    use podlab::client::recorder::{EventType as _, Recorder as _, reference as _};
}

mod client__runner {
    use podlab::client::runner::{Rejection as _, Runner as _};
}

mod client__store {
    use podlab::client::store::{Store as _};
}

mod client__tuning {
    use podlab::client::tuning::{Delay as _, EventFilter as _, Tuning as _};
    use podlab::client::EventType;
    use podlab::client::tuning::Delay;
    use podlab::client::tuning::EventFilter;
    use podlab::engine::SimDuration;
    use std::fmt::Debug;
    const _: () = { fn f(it: Delay) { match it { Delay::Real | Delay::Fixed { .. } | Delay::Skipped => () } } };
    const _: () = { fn f(a0: SimDuration) -> Delay { Delay::Fixed(a0) } };
    const _: () = { fn f(a0: Delay, a1: SimDuration) -> SimDuration { Delay::instead_of(a0, a1) } };
    const _: () = { fn f(a0: Delay) -> bool { Delay::is_skipped(a0) } };
    const _: () = { fn f() { implements!(Delay: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: EventFilter) { match it { EventFilter::All | EventFilter::Warnings => () } } };
    const _: () = { fn f(a0: EventFilter, a1: EventType) -> bool { EventFilter::passes(a0, a1) } };
    const _: () = { fn f() { implements!(EventFilter: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod client__workqueue {
    use podlab::client::workqueue::{WorkQueue as _};
}
