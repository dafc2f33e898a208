// Written by generate.py.

mod etcd {
    use podlab::etcd::{AdminResponse as _, Alarm as _, AlarmKind as _, Change as _, Compare as _, Condition as _, Configuration as _, Effect as _, EtcdError as _, Event as _, Health as _, Key as _, KeyRange as _, KeyValue as _, Lease as _, LeaseId as _, Member as _, MemberId as _, Message as _, Op as _, OpResponse as _, QUOTA_DEFAULT as _, RangeResponse as _, RequestId as _, Revision as _, Role as _, Settings as _, Status as _, Store as _, Term as _, Txn as _, TxnResponse as _, Value as _, command as _, effect as _, error as _, member as _, member_id as _, raft as _, request_timeout as _, store as _};
    use podlab::engine::FastSet;
    use podlab::engine::Seed;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::etcd::AdminResponse;
    use podlab::etcd::Alarm;
    use podlab::etcd::AlarmKind;
    use podlab::etcd::Change;
    use podlab::etcd::Compare;
    use podlab::etcd::Condition;
    use podlab::etcd::Configuration;
    use podlab::etcd::Effect;
    use podlab::etcd::EtcdError;
    use podlab::etcd::Event;
    use podlab::etcd::Health;
    use podlab::etcd::Key;
    use podlab::etcd::KeyRange;
    use podlab::etcd::KeyValue;
    use podlab::etcd::Lease;
    use podlab::etcd::LeaseId;
    use podlab::etcd::Member;
    use podlab::etcd::MemberId;
    use podlab::etcd::Message;
    use podlab::etcd::Op;
    use podlab::etcd::OpResponse;
    use podlab::etcd::RangeResponse;
    use podlab::etcd::RequestId;
    use podlab::etcd::Revision;
    use podlab::etcd::Role;
    use podlab::etcd::Settings;
    use podlab::etcd::Status;
    use podlab::etcd::Store;
    use podlab::etcd::Term;
    use podlab::etcd::Txn;
    use podlab::etcd::TxnResponse;
    use podlab::etcd::Value;
    use podlab::etcd::raft::Index;
    use podlab::etcd::raft::Raft;
    use podlab::etcd::raft::StateMachine;
    use podlab::etcd::raft::node::MessageOf;
    use podlab::etcd::store::Backend;
    use std::collections::BTreeSet;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::hash::Hash;
    use std::sync::Arc;
    const _: () = { fn f(it: AdminResponse) { match it { AdminResponse::Compacted { .. } | AdminResponse::Lease { .. } | AdminResponse::Revoked { .. } | AdminResponse::Alarms { .. } | AdminResponse::Members { .. } => () } } };
    const _: () = { fn f(a0: Revision) -> AdminResponse { AdminResponse::Compacted(a0) } };
    const _: () = { fn f(a0: LeaseId, a1: SimDuration) -> AdminResponse { AdminResponse::Lease(a0, a1) } };
    const _: () = { fn f(a0: LeaseId) -> AdminResponse { AdminResponse::Revoked(a0) } };
    const _: () = { fn f(a0: Vec<Alarm>) -> AdminResponse { AdminResponse::Alarms(a0) } };
    const _: () = { fn f(voters: Vec<MemberId>, learners: Vec<MemberId>) -> AdminResponse { AdminResponse::Members { voters, learners } } };
    const _: () = { fn f() { implements!(AdminResponse: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<V: Value>(it: Effect<V>) { match it { Effect::Send { .. } | Effect::TxnDone { .. } | Effect::ReadReady { .. } | Effect::AdminDone { .. } | Effect::Applied { .. } | Effect::SnapshotInstalled { .. } | Effect::RoleChanged { .. } | Effect::WatchesCancelled | Effect::Removed => () } } };
    const _: () = { fn f<V: Value>(to: MemberId, message: Message<V>) -> Effect<V> { Effect::Send { to, message } } };
    const _: () = { fn f<V: Value>(request: RequestId, result: Result<TxnResponse<V>, EtcdError>) -> Effect<V> { Effect::TxnDone { request, result } } };
    const _: () = { fn f<V: Value>(request: RequestId, result: Result<Revision, EtcdError>) -> Effect<V> { Effect::ReadReady { request, result } } };
    const _: () = { fn f<V: Value>(request: RequestId, result: Result<AdminResponse, EtcdError>) -> Effect<V> { Effect::AdminDone { request, result } } };
    const _: () = { fn f<V: Value>(revision: Revision, events: Arc<[Event<V>]>) -> Effect<V> { Effect::Applied { revision, events } } };
    const _: () = { fn f<V: Value>(revision: Revision) -> Effect<V> { Effect::SnapshotInstalled { revision } } };
    const _: () = { fn f<V: Value>(role: Role, term: Term, leader: Option<MemberId>) -> Effect<V> { Effect::RoleChanged { role, term, leader } } };
    const _: () = { fn f<V: Clone + Value>() where V: 'static { fn check<V: Clone + Value, Checked: ?Sized + Clone>() where V: 'static {} check::<V, Effect<V>>() } };
    const _: () = { fn f<V: Debug + Value>() where V: 'static { fn check<V: Debug + Value, Checked: ?Sized + Debug>() where V: 'static {} check::<V, Effect<V>>() } };
    const _: () = { fn f(a0: u64) -> RequestId { RequestId(a0) } };
    const _: () = { fn f() { implements!(RequestId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash) } };
    const _: () = { fn f(it: EtcdError) { match it { EtcdError::NoLeader | EtcdError::NotLeader | EtcdError::LeaderChanged | EtcdError::Timeout | EtcdError::TimeoutLeaderFailure | EtcdError::TimeoutConnectionLost | EtcdError::TooManyRequests | EtcdError::RequestTooLarge | EtcdError::NoSpace | EtcdError::Compacted | EtcdError::FutureRevision | EtcdError::DuplicateKey | EtcdError::LeaseNotFound | EtcdError::LeaseExists | EtcdError::MemberNotFound | EtcdError::MemberExists | EtcdError::PeerUrlExists | EtcdError::BadLeaderTransferee | EtcdError::MemberNotLearner | EtcdError::LearnerNotReady | EtcdError::TooManyLearners | EtcdError::NotEnoughStarted | EtcdError::UnhealthyCluster | EtcdError::Stopped => () } } };
    const _: () = { fn f(a0: EtcdError) -> bool { EtcdError::is_unavailable(a0) } };
    const _: () = { fn f() { implements!(EtcdError: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(it: Health) { match it { Health::Healthy | Health::NoLeader | Health::NoSpace => () } } };
    const _: () = { fn f(a0: Health) -> &'static str { Health::body(a0) } };
    const _: () = { fn f() { implements!(Health: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: RequestId, a3: Txn<V>, a4: &mut Vec<Effect<V>>) { <Member<V>>::propose(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: RequestId, a3: &mut Vec<Effect<V>>) { <Member<V>>::read_index(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: RequestId, a3: Revision, a4: &mut Vec<Effect<V>>) { <Member<V>>::compact(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: RequestId, a3: &mut Vec<Effect<V>>) { <Member<V>>::alarm_disarm(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: RequestId, a3: (LeaseId, SimDuration), a4: &mut Vec<Effect<V>>) { <Member<V>>::lease_grant(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: RequestId, a3: LeaseId, a4: &mut Vec<Effect<V>>) { <Member<V>>::lease_revoke(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: RequestId, a3: LeaseId, a4: &mut Vec<Effect<V>>) { <Member<V>>::lease_keep_alive(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: RequestId, a3: Change, a4: &mut Vec<Effect<V>>) { <Member<V>>::change_membership(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: MemberId, a3: &mut Vec<Effect<V>>) -> Result<(), EtcdError> { <Member<V>>::move_leader(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Member<V>) -> Status { <Member<V>>::status(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Member<V>) -> Health { <Member<V>>::health(a0) } };
    const _: () = { fn f<V: Value>(a0: MemberId, a1: &[MemberId], a2: Store<V>, a3: Settings, a4: Seed) -> Member<V> { <Member<V>>::bootstrap(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<V: Value>(a0: MemberId, a1: Settings, a2: Seed) -> Member<V> { <Member<V>>::joining(a0, a1, a2) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: &mut Vec<Effect<V>>) { <Member<V>>::start(a0, a1, a2) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>) { <Member<V>>::crash(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: &mut Vec<Effect<V>>) { <Member<V>>::stop(a0, a1) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>) { <Member<V>>::force_new_cluster(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>) -> u64 { <Member<V>>::defragment(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: u64) { <Member<V>>::set_quota(a0, a1) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimDuration) { <Member<V>>::set_fsync(a0, a1) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: MemberId, a3: Message<V>, a4: &mut Vec<Effect<V>>) { <Member<V>>::receive(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: MemberId) { <Member<V>>::disconnected(a0, a1) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Member<V>, a1: SimTime, a2: &mut Vec<Effect<V>>) { <Member<V>>::wake(a0, a1, a2) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Member<V>) -> Option<SimTime> { <Member<V>>::next_wake(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Member<V>) -> MemberId { <Member<V>>::id(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Member<V>) -> bool { <Member<V>>::is_running(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Member<V>) -> bool { <Member<V>>::is_leader(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Member<V>) -> Option<MemberId> { <Member<V>>::leader(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Member<V>) -> &'this Store<V> { <Member<V>>::store(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Member<V>) -> &'this Raft<Store<V>> { <Member<V>>::raft(a0) } };
    const _: () = { fn f<V: Clone + Value>() where V: 'static { fn check<V: Clone + Value, Checked: ?Sized + Clone>() where V: 'static {} check::<V, Member<V>>() } };
    const _: () = { fn f<V: Debug + Value>() where V: 'static { fn check<V: Debug + Value, Checked: ?Sized + Debug>() where V: 'static {} check::<V, Member<V>>() } };
    const _: () = { fn f<V: Value>(it: Message<V>) { match it { Message::Raft { .. } | Message::Renew { .. } | Message::Renewed { .. } => () } } };
    const _: () = { fn f<V: Value>(a0: MessageOf<Store<V>>) -> Message<V> { Message::Raft(a0) } };
    const _: () = { fn f<V: Value>(number: u64, lease: LeaseId) -> Message<V> { Message::Renew { number, lease } } };
    const _: () = { fn f<V: Value>(number: u64, result: Result<SimDuration, EtcdError>) -> Message<V> { Message::Renewed { number, result } } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Message<V>) -> &'static str { <Message<V>>::kind(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Message<V>) -> u64 { <Message<V>>::snapshot_size(a0) } };
    const _: () = { fn f<V: Clone + Value>() where V: 'static { fn check<V: Clone + Value, Checked: ?Sized + Clone>() where V: 'static {} check::<V, Message<V>>() } };
    const _: () = { fn f<V: Debug + Value>() where V: 'static { fn check<V: Debug + Value, Checked: ?Sized + Debug>() where V: 'static {} check::<V, Message<V>>() } };
    const _: () = { fn f(raft: podlab::etcd::raft::Status, revision: Revision, compacted: Revision, keys: usize, db_size: u64, db_in_use: u64, quota: u64, alarms: Vec<Alarm>) -> Status { Status { raft, revision, compacted, keys, db_size, db_in_use, quota, alarms } } };
    const _: () = { fn f() { implements!(Status: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: SimDuration) -> SimDuration { podlab::etcd::request_timeout(a0) } };
    const _: () = { fn f(a0: u64) -> MemberId { MemberId(a0) } };
    const _: () = { fn f(a0: &str) -> MemberId { MemberId::from_name(a0) } };
    const _: () = { fn f() { implements!(MemberId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f(it: Change) { match it { Change::AddVoter { .. } | Change::AddLearner { .. } | Change::Promote { .. } | Change::Remove { .. } => () } } };
    const _: () = { fn f(a0: MemberId) -> Change { Change::AddVoter(a0) } };
    const _: () = { fn f(a0: MemberId) -> Change { Change::AddLearner(a0) } };
    const _: () = { fn f(a0: MemberId) -> Change { Change::Promote(a0) } };
    const _: () = { fn f(a0: MemberId) -> Change { Change::Remove(a0) } };
    const _: () = { fn f() { implements!(Change: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(voters: BTreeSet<MemberId>, learners: BTreeSet<MemberId>) -> Configuration { Configuration { voters, learners } } };
    const _: () = { fn f(a0: impl IntoIterator<Item = MemberId>) -> Configuration { Configuration::from_voters(a0) } };
    const _: () = { fn f<'this>(a0: &'this Configuration) -> usize { Configuration::quorum(a0) } };
    const _: () = { fn f<'this>(a0: &'this Configuration, a1: impl Fn(MemberId) -> bool) -> bool { Configuration::has_quorum(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Configuration, a1: MemberId) -> bool { Configuration::is_voter(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Configuration, a1: MemberId) -> bool { Configuration::contains(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Configuration) -> impl Iterator<Item = MemberId> { Configuration::members(a0) } };
    const _: () = { fn f<'this>(a0: &'this Configuration, a1: Change) -> Configuration { Configuration::with_change(a0, a1) } };
    const _: () = { fn f() { implements!(Configuration: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: Role) { match it { Role::Follower | Role::PreCandidate | Role::Candidate | Role::Leader => () } } };
    const _: () = { fn f() { implements!(Role: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(heartbeat: SimDuration, election_timeout: SimDuration, fsync: SimDuration, snapshot_count: Index, catch_up_entries: Index) -> Settings { Settings { heartbeat, election_timeout, fsync, snapshot_count, catch_up_entries } } };
    const _: () = { fn f() { implements!(Settings: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f(a0: u64) -> Term { Term(a0) } };
    const _: () = { const fn f(a0: Term) -> Term { Term::next(a0) } };
    const _: () = { fn f() { implements!(Term: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f(member: MemberId, kind: AlarmKind) -> Alarm { Alarm { member, kind } } };
    const _: () = { fn f() { implements!(Alarm: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Display) } };
    const _: () = { fn f(it: AlarmKind) { match it { AlarmKind::NoSpace => () } } };
    const _: () = { fn f() { implements!(AlarmKind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(key: Key, condition: Condition) -> Compare { Compare { key, condition } } };
    const _: () = { fn f() { implements!(Compare: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Condition) { match it { Condition::ModRevision { .. } | Condition::CreateRevision { .. } | Condition::Version { .. } => () } } };
    const _: () = { fn f(a0: Revision) -> Condition { Condition::ModRevision(a0) } };
    const _: () = { fn f(a0: Revision) -> Condition { Condition::CreateRevision(a0) } };
    const _: () = { fn f(a0: u64) -> Condition { Condition::Version(a0) } };
    const _: () = { fn f() { implements!(Condition: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<V>(revision: Revision, key: Key, current: Option<Arc<KeyValue<V>>>, previous: Option<Arc<KeyValue<V>>>) -> Event<V> { Event { revision, key, current, previous } } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, Event<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, Event<V>>() } };
    const _: () = { fn f<V: PartialEq>() where V: 'static { fn check<V: PartialEq, Checked: ?Sized + PartialEq>() where V: 'static {} check::<V, Event<V>>() } };
    const _: () = { fn f<V: Eq>() where V: 'static { fn check<V: Eq, Checked: ?Sized + Eq>() where V: 'static {} check::<V, Event<V>>() } };
    const _: () = { fn f(it: *mut Key) -> *mut (Arc<str>) { it } };
    const _: () = { fn f(it: KeyRange) { match it { KeyRange::Key { .. } | KeyRange::Prefix { .. } => () } } };
    const _: () = { fn f(a0: Key) -> KeyRange { KeyRange::Key(a0) } };
    const _: () = { fn f(prefix: Key, from: Key) -> KeyRange { KeyRange::Prefix { prefix, from } } };
    const _: () = { fn f(a0: impl Into<Key>) -> KeyRange { KeyRange::key(a0) } };
    const _: () = { fn f(a0: impl Into<Key>) -> KeyRange { KeyRange::prefix(a0) } };
    const _: () = { fn f(a0: impl Into<Key>, a1: &str) -> KeyRange { KeyRange::prefix_after(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this KeyRange, a1: &str) -> bool { KeyRange::contains(a0, a1) } };
    const _: () = { fn f() { implements!(KeyRange: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<V>(key: Key, create_revision: Revision, mod_revision: Revision, version: u64, lease: Option<LeaseId>, value: V) -> KeyValue<V> { KeyValue { key, create_revision, mod_revision, version, lease, value } } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, KeyValue<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, KeyValue<V>>() } };
    const _: () = { fn f<V: PartialEq>() where V: 'static { fn check<V: PartialEq, Checked: ?Sized + PartialEq>() where V: 'static {} check::<V, KeyValue<V>>() } };
    const _: () = { fn f<V: Eq>() where V: 'static { fn check<V: Eq, Checked: ?Sized + Eq>() where V: 'static {} check::<V, KeyValue<V>>() } };
    const _: () = { fn f(ttl: SimDuration, keys: FastSet<Key>) -> Lease { Lease { ttl, keys } } };
    const _: () = { fn f() { implements!(Lease: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: u64) -> LeaseId { LeaseId(a0) } };
    const _: () = { fn f() { implements!(LeaseId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f<V>(it: Op<V>) { match it { Op::Put { .. } | Op::Delete { .. } | Op::Range { .. } => () } } };
    const _: () = { fn f<V>(key: Key, value: V, lease: Option<LeaseId>) -> Op<V> { Op::Put { key, value, lease } } };
    const _: () = { fn f<V>(a0: KeyRange) -> Op<V> { Op::Delete(a0) } };
    const _: () = { fn f<V>(range: KeyRange, limit: Option<usize>) -> Op<V> { Op::Range { range, limit } } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, Op<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, Op<V>>() } };
    const _: () = { fn f<V: PartialEq>() where V: 'static { fn check<V: PartialEq, Checked: ?Sized + PartialEq>() where V: 'static {} check::<V, Op<V>>() } };
    const _: () = { fn f<V: Eq>() where V: 'static { fn check<V: Eq, Checked: ?Sized + Eq>() where V: 'static {} check::<V, Op<V>>() } };
    const _: () = { fn f<V>(it: OpResponse<V>) { match it { OpResponse::Put { .. } | OpResponse::Delete { .. } | OpResponse::Range { .. } => () } } };
    const _: () = { fn f<V>(written: Arc<KeyValue<V>>, previous: Option<Arc<KeyValue<V>>>) -> OpResponse<V> { OpResponse::Put { written, previous } } };
    const _: () = { fn f<V>(a0: Vec<Arc<KeyValue<V>>>) -> OpResponse<V> { OpResponse::Delete(a0) } };
    const _: () = { fn f<V>(a0: RangeResponse<V>) -> OpResponse<V> { OpResponse::Range(a0) } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, OpResponse<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, OpResponse<V>>() } };
    const _: () = { fn f<V: PartialEq>() where V: 'static { fn check<V: PartialEq, Checked: ?Sized + PartialEq>() where V: 'static {} check::<V, OpResponse<V>>() } };
    const _: () = { fn f<V: Eq>() where V: 'static { fn check<V: Eq, Checked: ?Sized + Eq>() where V: 'static {} check::<V, OpResponse<V>>() } };
    const _: u64 = podlab::etcd::QUOTA_DEFAULT;
    const _: () = { fn f<V>(kvs: Vec<Arc<KeyValue<V>>>, count: usize, revision: Revision) -> RangeResponse<V> { RangeResponse { kvs, count, revision } } };
    const _: () = { fn f<'this, V>(a0: &'this RangeResponse<V>) -> bool { <RangeResponse<V>>::more(a0) } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, RangeResponse<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, RangeResponse<V>>() } };
    const _: () = { fn f<V: PartialEq>() where V: 'static { fn check<V: PartialEq, Checked: ?Sized + PartialEq>() where V: 'static {} check::<V, RangeResponse<V>>() } };
    const _: () = { fn f<V: Eq>() where V: 'static { fn check<V: Eq, Checked: ?Sized + Eq>() where V: 'static {} check::<V, RangeResponse<V>>() } };
    const _: () = { fn f(a0: u64) -> Revision { Revision(a0) } };
    const _: () = { fn f() -> Revision { Revision::NONE } };
    const _: () = { const fn f(a0: Revision) -> Revision { Revision::next(a0) } };
    const _: () = { fn f() { implements!(Revision: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Display) } };
    const _: () = { fn f<V: Value>() -> Store<V> { <Store<V>>::new() } };
    const _: () = { fn f<V: Value>(a0: &Store<V>, a1: Option<u64>) -> Store<V> { <Store<V>>::restored(a0, a1) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>) -> Revision { <Store<V>>::revision(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>) -> Revision { <Store<V>>::compacted(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>) -> usize { <Store<V>>::key_count(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>, a1: &str) -> Option<&'this Arc<KeyValue<V>>> { <Store<V>>::get(a0, a1) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>, a1: &KeyRange) -> usize { <Store<V>>::count(a0, a1) } };
    const _: () = { fn f<'a, V: Value>(a0: &'a Store<V>, a1: &'a KeyRange) -> impl Iterator<Item = &'a Arc<KeyValue<V>>> { <Store<V>>::iter(a0, a1) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>, a1: &KeyRange, a2: Option<usize>, a3: Option<Revision>) -> Result<RangeResponse<V>, EtcdError> { <Store<V>>::range(a0, a1, a2, a3) } };
    const _: () = { fn f<'a, V: Value>(a0: &'a Store<V>, a1: &'a KeyRange, a2: Revision) -> Result<impl DoubleEndedIterator<Item = &'a Event<V>>, EtcdError> { <Store<V>>::events(a0, a1, a2) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>) -> &'this Backend { <Store<V>>::backend(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>) -> impl Iterator<Item = Alarm> { <Store<V>>::alarms(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>, a1: LeaseId) -> Option<&'this Lease> { <Store<V>>::lease(a0, a1) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>) -> impl Iterator<Item = (LeaseId, &'this Lease)> { <Store<V>>::leases(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Store<V>, a1: u64) { <Store<V>>::set_quota(a0, a1) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Store<V>) -> u64 { <Store<V>>::defragment(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>) -> bool { <Store<V>>::is_read_only(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Store<V>) -> u32 { <Store<V>>::digest(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Store<V>, a1: &Txn<V>, a2: &mut Vec<Event<V>>) -> Result<TxnResponse<V>, EtcdError> { <Store<V>>::txn(a0, a1, a2) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Store<V>, a1: Revision) -> Result<(), EtcdError> { <Store<V>>::compact(a0, a1) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Store<V>, a1: LeaseId, a2: SimDuration) -> Result<(), EtcdError> { <Store<V>>::grant(a0, a1, a2) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Store<V>, a1: LeaseId, a2: &mut Vec<Event<V>>) -> Result<(), EtcdError> { <Store<V>>::revoke(a0, a1, a2) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Store<V>, a1: Alarm) { <Store<V>>::raise_alarm(a0, a1) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this mut Store<V>) { <Store<V>>::disarm_alarms(a0) } };
    const _: () = { fn f<V: Value>() where V: 'static { fn check<V: Value, Checked: ?Sized + StateMachine + Default>() where V: 'static {} check::<V, Store<V>>() } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, Store<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, Store<V>>() } };
    const _: () = { fn f<V>(compare: Vec<Compare>, success: Vec<Op<V>>, failure: Vec<Op<V>>) -> Txn<V> { Txn { compare, success, failure } } };
    const _: () = { fn f<V>(a0: Vec<Op<V>>) -> Txn<V> { <Txn<V>>::unconditional(a0) } };
    const _: () = { fn f<V>(a0: impl Into<Key>, a1: V, a2: Option<LeaseId>) -> Txn<V> { <Txn<V>>::create(a0, a1, a2) } };
    const _: () = { fn f<V>(a0: impl Into<Key>, a1: Revision, a2: V, a3: Option<LeaseId>) -> Txn<V> { <Txn<V>>::update(a0, a1, a2, a3) } };
    const _: () = { fn f<V>(a0: impl Into<Key>, a1: Revision) -> Txn<V> { <Txn<V>>::delete(a0, a1) } };
    const _: () = { fn f<'this, V>(a0: &'this Txn<V>) -> bool { <Txn<V>>::has_put(a0) } };
    const _: () = { fn f<'this, V: Value>(a0: &'this Txn<V>) -> u64 { <Txn<V>>::size(a0) } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, Txn<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, Txn<V>>() } };
    const _: () = { fn f<V: PartialEq>() where V: 'static { fn check<V: PartialEq, Checked: ?Sized + PartialEq>() where V: 'static {} check::<V, Txn<V>>() } };
    const _: () = { fn f<V: Eq>() where V: 'static { fn check<V: Eq, Checked: ?Sized + Eq>() where V: 'static {} check::<V, Txn<V>>() } };
    const _: () = { fn f<V>(revision: Revision, succeeded: bool, responses: Vec<OpResponse<V>>) -> TxnResponse<V> { TxnResponse { revision, succeeded, responses } } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, TxnResponse<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, TxnResponse<V>>() } };
    const _: () = { fn f<V: PartialEq>() where V: 'static { fn check<V: PartialEq, Checked: ?Sized + PartialEq>() where V: 'static {} check::<V, TxnResponse<V>>() } };
    const _: () = { fn f<V: Eq>() where V: 'static { fn check<V: Eq, Checked: ?Sized + Eq>() where V: 'static {} check::<V, TxnResponse<V>>() } };
    const _: () = { fn f<'this, This: Value>(a0: &'this This) -> u64 { <This as Value>::size(a0) } };
    const _: () = { fn f<'this, This: Value>(a0: &'this This) -> u64 { <This as Value>::held_bytes(a0) } };
    const _: () = { struct Own<T>(T); impl<This: Value> Value for Own<This> where Self: Clone + Send + Sync { fn size(self: &Self) -> u64 { loop {} } } };
}

mod etcd__command {
    use podlab::etcd::command::{Action as _, ApplyResponse as _, Command as _, Outcome as _, Puts as _};
    use podlab::engine::SimDuration;
    use podlab::etcd::Alarm;
    use podlab::etcd::EtcdError;
    use podlab::etcd::Event;
    use podlab::etcd::LeaseId;
    use podlab::etcd::Revision;
    use podlab::etcd::Txn;
    use podlab::etcd::TxnResponse;
    use podlab::etcd::command::Action;
    use podlab::etcd::command::ApplyResponse;
    use podlab::etcd::command::Command;
    use podlab::etcd::command::Outcome;
    use podlab::etcd::command::Puts;
    use podlab::etcd::raft::ProposalId;
    use std::fmt::Debug;
    const _: () = { fn f<V>(proposal: ProposalId, action: Action<V>) -> Command<V> { Command { proposal, action } } };
    const _: () = { fn f<'this, V>(a0: &'this Command<V>) -> String { <Command<V>>::summary(a0) } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, Command<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, Command<V>>() } };
    const _: () = { fn f<V>(it: Action<V>) { match it { Action::Txn { .. } | Action::Compact { .. } | Action::Grant { .. } | Action::Revoke { .. } | Action::RaiseAlarm { .. } | Action::DisarmAlarms => () } } };
    const _: () = { fn f<V>(a0: Txn<V>) -> Action<V> { Action::Txn(a0) } };
    const _: () = { fn f<V>(a0: Revision) -> Action<V> { Action::Compact(a0) } };
    const _: () = { fn f<V>(a0: LeaseId, a1: SimDuration) -> Action<V> { Action::Grant(a0, a1) } };
    const _: () = { fn f<V>(a0: LeaseId) -> Action<V> { Action::Revoke(a0) } };
    const _: () = { fn f<V>(a0: Alarm) -> Action<V> { Action::RaiseAlarm(a0) } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, Action<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, Action<V>>() } };
    const _: () = { fn f<V>(proposal: ProposalId, result: Result<ApplyResponse<V>, EtcdError>, events: Vec<Event<V>>) -> Outcome<V> { Outcome { proposal, result, events } } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, Outcome<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, Outcome<V>>() } };
    const _: () = { fn f<V>(it: ApplyResponse<V>) { match it { ApplyResponse::Txn { .. } | ApplyResponse::Compacted { .. } | ApplyResponse::Granted { .. } | ApplyResponse::Revoked { .. } | ApplyResponse::Alarms => () } } };
    const _: () = { fn f<V>(a0: TxnResponse<V>, a1: Puts) -> ApplyResponse<V> { ApplyResponse::Txn(a0, a1) } };
    const _: () = { fn f<V>(a0: Revision) -> ApplyResponse<V> { ApplyResponse::Compacted(a0) } };
    const _: () = { fn f<V>(a0: LeaseId, a1: SimDuration) -> ApplyResponse<V> { ApplyResponse::Granted(a0, a1) } };
    const _: () = { fn f<V>(a0: LeaseId) -> ApplyResponse<V> { ApplyResponse::Revoked(a0) } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, ApplyResponse<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, ApplyResponse<V>>() } };
    const _: () = { fn f(it: Puts) { match it { Puts::Some | Puts::None => () } } };
    const _: () = { fn f() { implements!(Puts: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod etcd__effect {
    use podlab::etcd::effect::{AdminResponse as _, Effect as _, RequestId as _};
}

mod etcd__error {
    use podlab::etcd::error::{EtcdError as _};
}

mod etcd__member {
    use podlab::etcd::member::{Health as _, Member as _, Message as _, Status as _, client as _, membership as _, message as _, request_timeout as _, status as _};
}

mod etcd__member__client {
    use podlab::etcd::member::client::{REQUEST_BYTES_MAX as _};
    const _: u64 = podlab::etcd::member::client::REQUEST_BYTES_MAX;
}

mod etcd__member__membership {
    use podlab::etcd::member::membership::{};
}

mod etcd__member__message {
    use podlab::etcd::member::message::{Message as _};
}

mod etcd__member__status {
    use podlab::etcd::member::status::{Health as _, Status as _};
}

mod etcd__member_id {
    use podlab::etcd::member_id::{MemberId as _};
}

mod etcd__raft {
    use podlab::etcd::raft::{Body as _, Change as _, Configuration as _, Entry as _, Index as _, Message as _, Output as _, Payload as _, Progress as _, ProgressState as _, Proposal as _, ProposalId as _, Raft as _, Role as _, Settings as _, Snapshot as _, StateMachine as _, Status as _, Term as _, configuration as _, entry as _, message as _, node as _, progress as _, settings as _, state_machine as _, status as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::engine::Stream;
    use podlab::etcd::Change;
    use podlab::etcd::Configuration;
    use podlab::etcd::MemberId;
    use podlab::etcd::Role;
    use podlab::etcd::Settings;
    use podlab::etcd::Term;
    use podlab::etcd::raft::Body;
    use podlab::etcd::raft::Entry;
    use podlab::etcd::raft::Index;
    use podlab::etcd::raft::Message;
    use podlab::etcd::raft::Output;
    use podlab::etcd::raft::Progress;
    use podlab::etcd::raft::ProgressState;
    use podlab::etcd::raft::Proposal;
    use podlab::etcd::raft::ProposalId;
    use podlab::etcd::raft::Raft;
    use podlab::etcd::raft::Snapshot;
    use podlab::etcd::raft::StateMachine;
    use podlab::etcd::raft::Status;
    use podlab::etcd::raft::message::CampaignReason;
    use podlab::etcd::raft::message::VoteKind;
    use podlab::etcd::raft::node::MessageOf;
    use podlab::session::Payload;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<C>(term: Term, index: Index, payload: Payload<C>) -> Entry<C> { Entry { term, index, payload } } };
    const _: () = { fn f<C: Clone>() where C: 'static { fn check<C: Clone, Checked: ?Sized + Clone>() where C: 'static {} check::<C, Entry<C>>() } };
    const _: () = { fn f<C: Debug>() where C: 'static { fn check<C: Debug, Checked: ?Sized + Debug>() where C: 'static {} check::<C, Entry<C>>() } };
    const _: () = { fn f<C: PartialEq>() where C: 'static { fn check<C: PartialEq, Checked: ?Sized + PartialEq>() where C: 'static {} check::<C, Entry<C>>() } };
    const _: () = { fn f<C: Eq>() where C: 'static { fn check<C: Eq, Checked: ?Sized + Eq>() where C: 'static {} check::<C, Entry<C>>() } };
    const _: () = { fn f(it: *mut Index) -> *mut (u64) { it } };
    const _: () = { fn f<C>(it: Proposal<C>) { match it { Proposal::Command { .. } | Proposal::Change { .. } => () } } };
    const _: () = { fn f<C>(a0: C) -> Proposal<C> { Proposal::Command(a0) } };
    const _: () = { fn f<C>(a0: Change) -> Proposal<C> { Proposal::Change(a0) } };
    const _: () = { fn f<C: Clone>() where C: 'static { fn check<C: Clone, Checked: ?Sized + Clone>() where C: 'static {} check::<C, Proposal<C>>() } };
    const _: () = { fn f<C: Debug>() where C: 'static { fn check<C: Debug, Checked: ?Sized + Debug>() where C: 'static {} check::<C, Proposal<C>>() } };
    const _: () = { fn f<C: PartialEq>() where C: 'static { fn check<C: PartialEq, Checked: ?Sized + PartialEq>() where C: 'static {} check::<C, Proposal<C>>() } };
    const _: () = { fn f<C: Eq>() where C: 'static { fn check<C: Eq, Checked: ?Sized + Eq>() where C: 'static {} check::<C, Proposal<C>>() } };
    const _: () = { fn f(origin: MemberId, number: u64) -> ProposalId { ProposalId { origin, number } } };
    const _: () = { fn f() { implements!(ProposalId: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f<C, S>(it: Body<C, S>) { match it { Body::Vote { .. } | Body::VoteReply { .. } | Body::Append { .. } | Body::Appended { .. } | Body::Rejected { .. } | Body::StaleTerm | Body::Heartbeat { .. } | Body::HeartbeatReply { .. } | Body::Snapshot { .. } | Body::Propose { .. } | Body::ReadIndex { .. } | Body::ReadIndexReply { .. } | Body::TimeoutNow => () } } };
    const _: () = { fn f<C, S>(vote_kind: VoteKind, last_index: Index, last_term: Term, reason: CampaignReason) -> Body<C, S> { Body::Vote { vote_kind, last_index, last_term, reason } } };
    const _: () = { fn f<C, S>(vote_kind: VoteKind, granted: bool) -> Body<C, S> { Body::VoteReply { vote_kind, granted } } };
    const _: () = { fn f<C, S>(previous_index: Index, previous_term: Term, entries: Vec<Arc<Entry<C>>>, commit: Index) -> Body<C, S> { Body::Append { previous_index, previous_term, entries, commit } } };
    const _: () = { fn f<C, S>(a0: Index) -> Body<C, S> { Body::Appended(a0) } };
    const _: () = { fn f<C, S>(previous_index: Index, hint_index: Index, hint_term: Term) -> Body<C, S> { Body::Rejected { previous_index, hint_index, hint_term } } };
    const _: () = { fn f<C, S>(commit: Index, round: u64) -> Body<C, S> { Body::Heartbeat { commit, round } } };
    const _: () = { fn f<C, S>(round: u64) -> Body<C, S> { Body::HeartbeatReply { round } } };
    const _: () = { fn f<C, S>(a0: Arc<Snapshot<S>>) -> Body<C, S> { Body::Snapshot(a0) } };
    const _: () = { fn f<C, S>(a0: Vec<(u64, Proposal<C>)>) -> Body<C, S> { Body::Propose(a0) } };
    const _: () = { fn f<C, S>(a0: Vec<u64>) -> Body<C, S> { Body::ReadIndex(a0) } };
    const _: () = { fn f<C, S>(numbers: Vec<u64>, index: Index) -> Body<C, S> { Body::ReadIndexReply { numbers, index } } };
    const _: () = { fn f<C: Clone, S: Clone>() where C: 'static, S: 'static { fn check<C: Clone, S: Clone, Checked: ?Sized + Clone>() where C: 'static, S: 'static {} check::<C, S, Body<C, S>>() } };
    const _: () = { fn f<C: Debug, S: Debug>() where C: 'static, S: 'static { fn check<C: Debug, S: Debug, Checked: ?Sized + Debug>() where C: 'static, S: 'static {} check::<C, S, Body<C, S>>() } };
    const _: () = { fn f<C, S>(term: Term, body: Body<C, S>) -> Message<C, S> { Message { term, body } } };
    const _: () = { fn f<'this, C, S>(a0: &'this Message<C, S>) -> &'static str { <Message<C, S>>::kind(a0) } };
    const _: () = { fn f<C: Clone, S: Clone>() where C: 'static, S: 'static { fn check<C: Clone, S: Clone, Checked: ?Sized + Clone>() where C: 'static, S: 'static {} check::<C, S, Message<C, S>>() } };
    const _: () = { fn f<C: Debug, S: Debug>() where C: 'static, S: 'static { fn check<C: Debug, S: Debug, Checked: ?Sized + Debug>() where C: 'static, S: 'static {} check::<C, S, Message<C, S>>() } };
    const _: () = { fn f<S>(index: Index, term: Term, configuration: Configuration, state: S) -> Snapshot<S> { Snapshot { index, term, configuration, state } } };
    const _: () = { fn f<S: Clone>() where S: 'static { fn check<S: Clone, Checked: ?Sized + Clone>() where S: 'static {} check::<S, Snapshot<S>>() } };
    const _: () = { fn f<S: Debug>() where S: 'static { fn check<S: Debug, Checked: ?Sized + Debug>() where S: 'static {} check::<S, Snapshot<S>>() } };
    const _: () = { fn f<M: StateMachine>(it: Output<M>) { match it { Output::Send { .. } | Output::Applied { .. } | Output::Configured { .. } | Output::Readable { .. } | Output::Restored | Output::RoleChanged | Output::Removed => () } } };
    const _: () = { fn f<M: StateMachine>(a0: MemberId, a1: Message<M::Command, M>) -> Output<M> { Output::Send(a0, a1) } };
    const _: () = { fn f<M: StateMachine>(a0: M::Outcome) -> Output<M> { Output::Applied(a0) } };
    const _: () = { fn f<M: StateMachine>(a0: Option<ProposalId>) -> Output<M> { Output::Configured(a0) } };
    const _: () = { fn f<M: StateMachine>(a0: Vec<u64>) -> Output<M> { Output::Readable(a0) } };
    const _: () = { fn f<M: Clone + StateMachine>() where M::Command: Clone, M::Outcome: Clone, M: 'static { fn check<M: Clone + StateMachine, Checked: ?Sized + Clone>() where M::Command: Clone, M::Outcome: Clone, M: 'static {} check::<M, Output<M>>() } };
    const _: () = { fn f<M: Debug + StateMachine>() where M::Command: Debug, M::Outcome: Debug, M: 'static { fn check<M: Debug + StateMachine, Checked: ?Sized + Debug>() where M::Command: Debug, M::Outcome: Debug, M: 'static {} check::<M, Output<M>>() } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>, a1: SimTime, a2: MemberId, a3: &mut Vec<Output<M>>) { <Raft<M>>::transfer_leadership(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>) { <Raft<M>>::force_new_cluster(a0) } };
    const _: () = { fn f<M: StateMachine>(a0: MemberId, a1: Configuration, a2: M, a3: Settings, a4: Stream) -> Raft<M> { <Raft<M>>::bootstrap(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<M: StateMachine>(a0: MemberId, a1: M, a2: Settings, a3: Stream) -> Raft<M> { <Raft<M>>::joining(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>, a1: SimTime, a2: &mut Vec<Output<M>>) { <Raft<M>>::start(a0, a1, a2) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>) { <Raft<M>>::crash(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>, a1: SimTime, a2: u64, a3: Proposal<M::Command>, a4: &mut Vec<Output<M>>) { <Raft<M>>::propose(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>, a1: u64) { <Raft<M>>::withdraw(a0, a1) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>, a1: SimTime, a2: u64, a3: &mut Vec<Output<M>>) { <Raft<M>>::read_index(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>, a1: SimTime, a2: MemberId, a3: MessageOf<M>, a4: &mut Vec<Output<M>>) { <Raft<M>>::receive(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>, a1: SimTime, a2: &mut Vec<Output<M>>) { <Raft<M>>::wake(a0, a1, a2) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> Option<SimTime> { <Raft<M>>::next_wake(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>) { <Raft<M>>::compact_log(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>, a1: SimDuration) { <Raft<M>>::set_fsync(a0, a1) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> Status { <Raft<M>>::status(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>, a1: usize) -> Vec<Arc<Entry<M::Command>>> { <Raft<M>>::tail(a0, a1) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> MemberId { <Raft<M>>::id(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> bool { <Raft<M>>::is_running(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> Role { <Raft<M>>::role(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> Term { <Raft<M>>::term(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> Option<MemberId> { <Raft<M>>::leader(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> Index { <Raft<M>>::commit(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> Index { <Raft<M>>::applied(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> &'this Configuration { <Raft<M>>::configuration(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> &'this Settings { <Raft<M>>::settings(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>, a1: MemberId) -> Option<&'this Progress> { <Raft<M>>::progress(a0, a1) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this Raft<M>) -> &'this M { <Raft<M>>::machine(a0) } };
    const _: () = { fn f<'this, M: StateMachine>(a0: &'this mut Raft<M>) -> &'this mut M { <Raft<M>>::machine_mut(a0) } };
    const _: () = { fn f<M: Clone + StateMachine>() where M::Command: Clone, M: 'static { fn check<M: Clone + StateMachine, Checked: ?Sized + Clone>() where M::Command: Clone, M: 'static {} check::<M, Raft<M>>() } };
    const _: () = { fn f<M: Debug + StateMachine>() where M::Command: Debug, M: 'static { fn check<M: Debug + StateMachine, Checked: ?Sized + Debug>() where M::Command: Debug, M: 'static {} check::<M, Raft<M>>() } };
    const _: () = { fn f(it: &mut Progress, value: Index) { it.matched = value } };
    const _: () = { fn f(it: &mut Progress, value: Index) { it.next = value } };
    const _: () = { fn f(it: &mut Progress, value: ProgressState) { it.state = value } };
    const _: () = { fn f(it: &mut Progress, value: bool) { it.active = value } };
    const _: () = { fn f() { implements!(Progress: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: ProgressState) { match it { ProgressState::Probe { .. } | ProgressState::Replicate | ProgressState::Snapshot { .. } => () } } };
    const _: () = { fn f(paused: bool) -> ProgressState { ProgressState::Probe { paused } } };
    const _: () = { fn f(index: Index, since: SimTime) -> ProgressState { ProgressState::Snapshot { index, since } } };
    const _: () = { fn f() { implements!(ProgressState: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this, This: StateMachine>(a0: &'this mut This, a1: &This::Command) -> This::Outcome { <This as StateMachine>::apply(a0, a1) } };
    const _: () = { struct Own<T>(T); impl<This: StateMachine> StateMachine for Own<This> where Self: Clone { type Command = <This as StateMachine>::Command; type Outcome = <This as StateMachine>::Outcome; fn apply(self: &mut Self, _: &Self::Command) -> Self::Outcome { loop {} } } };
    const _: () = { fn f(id: MemberId, running: bool, role: Role, term: Term, leader: Option<MemberId>, vote: Option<MemberId>, votes: BTreeMap<MemberId, bool>, first_index: Index, last_index: Index, stable_index: Index, commit: Index, applied: Index, configuration: Configuration, progress: BTreeMap<MemberId, Progress>, election_due: Option<SimTime>) -> Status { Status { id, running, role, term, leader, vote, votes, first_index, last_index, stable_index, commit, applied, configuration, progress, election_due } } };
    const _: () = { fn f() { implements!(Status: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod etcd__raft__configuration {
    use podlab::etcd::raft::configuration::{Change as _, Configuration as _};
}

mod etcd__raft__entry {
    use podlab::etcd::raft::entry::{Entry as _, Index as _, Payload as _, Proposal as _, ProposalId as _, Term as _};
}

mod etcd__raft__message {
    use podlab::etcd::raft::message::{Body as _, CampaignReason as _, Message as _, Snapshot as _, VoteKind as _};
    use podlab::etcd::raft::message::CampaignReason;
    use podlab::etcd::raft::message::VoteKind;
    use std::fmt::Debug;
    const _: () = { fn f(it: VoteKind) { match it { VoteKind::PreVote | VoteKind::Vote => () } } };
    const _: () = { fn f() { implements!(VoteKind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: CampaignReason) { match it { CampaignReason::Timeout | CampaignReason::Transfer => () } } };
    const _: () = { fn f() { implements!(CampaignReason: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod etcd__raft__node {
    use podlab::etcd::raft::node::{MessageOf as _, Output as _, Raft as _, Role as _};
    use podlab::etcd::raft::Message;
    use podlab::etcd::raft::StateMachine;
    use podlab::etcd::raft::node::MessageOf;
    const _: () = { fn f<M>(it: *mut MessageOf<M>) -> *mut (Message<<M as StateMachine>::Command, M>) where M: StateMachine { it } };
}

mod etcd__raft__progress {
    use podlab::etcd::raft::progress::{Progress as _, ProgressState as _};
}

mod etcd__raft__settings {
    use podlab::etcd::raft::settings::{Settings as _};
}

mod etcd__raft__state_machine {
    use podlab::etcd::raft::state_machine::{StateMachine as _};
}

mod etcd__raft__status {
    use podlab::etcd::raft::status::{Status as _};
}

mod etcd__store {
    use podlab::etcd::store::{Alarm as _, AlarmKind as _, Backend as _, Compare as _, Condition as _, Event as _, Key as _, KeyRange as _, KeyValue as _, Lease as _, LeaseId as _, Op as _, OpResponse as _, QUOTA_DEFAULT as _, RangeResponse as _, Revision as _, Store as _, Txn as _, TxnResponse as _, Value as _, alarm as _, backend as _, history as _, key_range as _, key_value as _, leaf as _, multi_version as _, txn as _};
    use podlab::etcd::store::Backend;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this Backend) -> u64 { Backend::size(a0) } };
    const _: () = { fn f<'this>(a0: &'this Backend) -> u64 { Backend::in_use(a0) } };
    const _: () = { fn f<'this>(a0: &'this Backend) -> u64 { Backend::quota(a0) } };
    const _: () = { fn f<'this>(a0: &'this Backend) -> u64 { Backend::held_bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Backend, a1: u64) -> bool { Backend::fits_quota(a0, a1) } };
    const _: () = { fn f() { implements!(Backend: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod etcd__store__alarm {
    use podlab::etcd::store::alarm::{Alarm as _, AlarmKind as _};
}

mod etcd__store__backend {
    use podlab::etcd::store::backend::{Backend as _, QUOTA_DEFAULT as _};
}

mod etcd__store__history {
    use podlab::etcd::store::history::{Event as _};
}

mod etcd__store__key_range {
    use podlab::etcd::store::key_range::{KeyRange as _};
}

mod etcd__store__key_value {
    use podlab::etcd::store::key_value::{Key as _, KeyValue as _, Revision as _, Value as _};
}

mod etcd__store__leaf {
    use podlab::etcd::store::leaf::{};
}

mod etcd__store__multi_version {
    use podlab::etcd::store::multi_version::{Store as _};
}

mod etcd__store__txn {
    use podlab::etcd::store::txn::{Compare as _, Condition as _, Op as _, OpResponse as _, RangeResponse as _, Txn as _, TxnResponse as _};
}
