//! Serves `etcdctl` requests from the etcd members. Writes and linearizable reads wait for a
//! quorum.

use podlab_apiserver::Stored;
use podlab_engine::SortedMap;
use podlab_etcd::{
    AdminResponse, Alarm, Change, Effect, EtcdError, KeyRange, MemberId, RequestId, Revision,
};
use podlab_machine::cri::{HttpResponse, OutgoingResult};
use podlab_machine::data::etcd::{Call, Entry, EtcdRequest, EtcdResponse, MemberStatus, Snapshot};

use crate::control_plane::ControlPlane;
use crate::control_plane::static_pods::ETCD_TAG;
use crate::index::ControlPlaneIndex;
use crate::networking::traffic::Origin;
use crate::state::Cluster;

/// Request IDs above this belong to `etcdctl`; the API servers count from 0.
const REQUEST_ID_BASE: u64 = 1 << 62;

/// Requests waiting for a quorum.
#[derive(Clone, Debug, Default)]
pub(crate) struct EtcdctlRequests {
    count: u64,
    pending: SortedMap<u64, Pending>,
}

#[derive(Clone, Debug)]
struct Pending {
    origin: Origin,
    call: Call,
    change: Option<Change>,
    /// The alarms that were active when the request arrived.
    alarms: Vec<String>,
}

fn error_response(error: EtcdError) -> EtcdResponse {
    let code = match error {
        EtcdError::Compacted | EtcdError::FutureRevision => "OutOfRange",
        EtcdError::NoSpace | EtcdError::TooManyRequests => "ResourceExhausted",
        error if error.is_unavailable() => "Unavailable",
        _ => "InvalidArgument",
    };
    EtcdResponse::Failed(code.into(), error.to_string())
}

fn format_alarms(alarms: impl Iterator<Item = Alarm>) -> Vec<String> {
    alarms.map(|alarm| alarm.to_string()).collect()
}

impl ControlPlane {
    /// An ID that no API server uses.
    pub(crate) fn next_etcd_request(&mut self) -> RequestId {
        self.etcdctl_requests.count += 1;
        RequestId(REQUEST_ID_BASE + self.etcdctl_requests.count)
    }

    /// Builds the response from the member's local state.
    fn local_etcd_response(&self, control_plane: ControlPlaneIndex, call: &Call) -> EtcdResponse {
        let member = &self[control_plane].etcd;
        let store = member.store();
        match call {
            Call::Status => {
                let status = member.status();
                let mut errors = format_alarms(status.alarms.iter().copied());
                if status.raft.leader.is_none() {
                    errors.push("etcdserver: no leader".into());
                }
                EtcdResponse::Status(MemberStatus {
                    id: member.id().0,
                    version: ETCD_TAG.split('-').next().unwrap_or_default().to_owned(),
                    size: (status.db_size, status.db_in_use),
                    quota: status.quota,
                    leader: status.raft.leader.map_or(0, |leader| leader.0),
                    is_learner: status.raft.configuration.learners.contains(&member.id()),
                    term: status.raft.term.0,
                    index: (status.raft.commit, status.raft.applied),
                    revision: status.revision.0,
                    errors,
                })
            }
            Call::Members => EtcdResponse::Members(self.member_list(control_plane)),
            Call::Health if store.is_read_only() => {
                EtcdResponse::Failed("ResourceExhausted".into(), "Active Alarm(s): NOSPACE ".into())
            }
            Call::Range { key, is_prefix, limit, revision, .. } => {
                let range = if *is_prefix {
                    KeyRange::prefix(key.as_str())
                } else {
                    KeyRange::key(key.as_str())
                };
                let limit = Some(*limit).filter(|limit| *limit > 0);
                match store.range(
                    &range,
                    limit,
                    Some(Revision(*revision)).filter(|revision| revision.0 > 0),
                ) {
                    Err(error) => error_response(error),
                    Ok(found) => EtcdResponse::Range {
                        revision: found.revision.0,
                        count: found.count,
                        entries: found.kvs.iter().map(|entry| to_entry(entry)).collect(),
                    },
                }
            }
            Call::Alarms => EtcdResponse::Alarms(format_alarms(store.alarms())),
            Call::Snapshot => EtcdResponse::Snapshot(Snapshot {
                hash: store.digest(),
                revision: store.revision().0,
                keys: store.key_count() as u64,
                size: store.backend().size(),
            }),
            Call::Disarm
            | Call::Compact(_)
            | Call::Defragment
            | Call::Health
            | Call::MoveLeader(_)
            | Call::AddMember { .. }
            | Call::RemoveMember(_)
            | Call::PromoteMember(_) => EtcdResponse::Done,
        }
    }
}

impl Cluster {
    pub(crate) fn on_etcd_call(
        &mut self,
        origin: Origin,
        control_plane: ControlPlaneIndex,
        body: &[u8],
    ) {
        let parsed = serde_json::from_slice::<EtcdRequest>(body)
            .ok()
            .filter(|parsed| parsed.has_certificate);
        let Some(EtcdRequest { call, .. }) =
            parsed.filter(|_| self.control_plane[control_plane].is_etcd_running())
        else {
            return self.reply_to_etcdctl(origin, control_plane, None);
        };

        let response = match self.start_etcd_call(origin, control_plane, call) {
            Ok(None) => return,
            Ok(Some(response)) => response,
            Err(error) => error_response(error),
        };
        self.reply_to_etcdctl(origin, control_plane, Some(&response));
    }

    /// `None` if the response has to wait for a quorum.
    fn start_etcd_call(
        &mut self,
        origin: Origin,
        host: ControlPlaneIndex,
        call: Call,
    ) -> Result<Option<EtcdResponse>, EtcdError> {
        match call {
            Call::MoveLeader(to) if self.control_plane[host].etcd.is_leader() => {
                let from = self.control_plane[host].etcd.id().0;
                let mut result = Ok(());
                self.with_etcd(host.etcd(), |member, now, out| {
                    result = member.move_leader(now, MemberId(to), out)
                });
                return result.map(|()| Some(EtcdResponse::LeaderMoved { from, to }));
            }
            Call::Defragment => {
                self.control_plane[host].etcd.defragment();
            }
            Call::Snapshot => self.control_plane.keep_snapshot(host),
            Call::Status | Call::MoveLeader(_) | Call::Range { is_serializable: true, .. } => {}
            _ => return self.ask_quorum(origin, host, call).map(|()| None),
        }

        Ok(Some(self.control_plane.local_etcd_response(host, &call)))
    }

    fn ask_quorum(
        &mut self,
        origin: Origin,
        host: ControlPlaneIndex,
        call: Call,
    ) -> Result<(), EtcdError> {
        let change = self.membership_change(host, &call)?;

        // Only the leader knows how far the others are.
        let host = change
            .and_then(|_| self.reachable_member(host, self.control_plane[host].etcd.leader()?))
            .unwrap_or(host);

        let request = self.control_plane.next_etcd_request();
        let alarms = format_alarms(self.control_plane[host].etcd.store().alarms());
        self.control_plane
            .etcdctl_requests
            .pending
            .insert(request.0, Pending { origin, call: call.clone(), change, alarms });

        self.with_etcd(host.etcd(), |member, now, out| match (call, change) {
            (_, Some(change)) => member.change_membership(now, request, change, out),
            (Call::Compact(revision), _) => member.compact(now, request, Revision(revision), out),
            (Call::Disarm, _) => member.alarm_disarm(now, request, out),
            _ => member.read_index(now, request, out),
        });
        Ok(())
    }

    /// Consumes an effect that answers `etcdctl`; returns any other effect.
    pub(crate) fn take_etcdctl_effect(
        &mut self,
        control_plane: ControlPlaneIndex,
        effect: Effect<Stored>,
    ) -> Option<Effect<Stored>> {
        let (number, result) = match &effect {
            Effect::ReadReady { request: RequestId(number), result } => {
                (*number, result.map(|_| None))
            }
            Effect::AdminDone { request: RequestId(number), result } => {
                (*number, result.clone().map(Some))
            }
            _ => return Some(effect),
        };

        if number <= REQUEST_ID_BASE {
            return Some(effect);
        }

        let Pending { origin, call, change, alarms } =
            self.control_plane.etcdctl_requests.pending.remove(&number)?;
        let response = match result {
            Err(error) => error_response(error),
            Ok(Some(AdminResponse::Alarms(_))) => EtcdResponse::Alarms(alarms),
            Ok(Some(_)) => change.map_or(EtcdResponse::Done, |change| {
                self.control_plane.on_member_changed(control_plane, change)
            }),
            Ok(None) => self.control_plane.local_etcd_response(control_plane, &call),
        };
        self.reply_to_etcdctl(origin, control_plane, Some(&response));
        None
    }

    /// Resets the connection if `response` is `None`.
    fn reply_to_etcdctl(
        &mut self,
        origin: Origin,
        control_plane: ControlPlaneIndex,
        response: Option<&EtcdResponse>,
    ) {
        let result = match response.and_then(|response| serde_json::to_vec(response).ok()) {
            Some(bytes) => OutgoingResult::Http(HttpResponse::plain(200, Vec::new(), bytes.into())),
            None => OutgoingResult::Reset,
        };

        let source = self.control_plane[control_plane].name.clone();
        let target = match origin {
            Origin::Process(node_index, _) => self.nodes[node_index].name.clone(),
            _ => source.clone(),
        };
        if self.networking.can_reach(&source, &target) {
            let delay = self.latency(&source, &target);
            self.send_result(origin, result, delay);
        }
    }
}

fn to_entry(entry: &podlab_etcd::KeyValue<Stored>) -> Entry {
    let value = Stored::read(entry).map(|object| object.to_value().to_string());
    Entry {
        key: entry.key.to_string(),
        value: value.unwrap_or_default(),
        revisions: (entry.create_revision.0, entry.mod_revision.0),
        version: entry.version,
    }
}
