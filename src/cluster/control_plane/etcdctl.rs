//! Serves `etcdctl` requests from the etcd members. Writes and linearizable reads wait for a quorum.

use std::collections::BTreeMap;

use podlab_apiserver::Stored;
use podlab_etcd::{AdminResponse, Alarm, Effect, EtcdError, KeyRange, RequestId, Revision};
use podlab_machine::cri::{HttpResponse, OutgoingResult};
use podlab_machine::data::etcd::{Call, Entry, EtcdRequest, EtcdResponse, Member, MemberStatus, Snapshot};

use crate::control_plane::ControlPlane;
use crate::control_plane::node::ControlPlaneNode;
use crate::control_plane::static_pods::ETCD_TAG;
use crate::index::ControlPlaneIndex;
use crate::networking::traffic::Origin;
use crate::nodes::hardware::control_plane_address;
use crate::state::Cluster;

/// Request IDs above this belong to `etcdctl`; the API servers count from 0.
const REQUEST_ID_BASE: u64 = 1 << 62;

/// Requests waiting for a quorum.
#[derive(Clone, Debug, Default)]
pub(crate) struct EtcdctlRequests {
    count: u64,
    pending: BTreeMap<u64, (Origin, Call)>,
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
            Call::Members => {
                let configuration = member.status().raft.configuration;
                let to_member = |(index, control_plane): (ControlPlaneIndex, &ControlPlaneNode)| Member {
                    id: control_plane.etcd.id().0,
                    name: control_plane.name.to_string(),
                    address: control_plane_address(index).to_string(),
                    is_learner: configuration.learners.contains(&control_plane.etcd.id()),
                };
                let known = self.nodes.iter_enumerated();
                let known = known.filter(|(_, control_plane)| configuration.contains(control_plane.etcd.id()));
                let mut members: Vec<Member> = known.map(to_member).collect();
                members.sort_by_key(|member| member.id);
                EtcdResponse::Members(members)
            }
            Call::Range { key, is_prefix, limit, revision, .. } => {
                let range = if *is_prefix { KeyRange::prefix(key.as_str()) } else { KeyRange::key(key.as_str()) };
                let limit = Some(*limit).filter(|limit| *limit > 0);
                match store.range(&range, limit, Some(Revision(*revision)).filter(|revision| revision.0 > 0)) {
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
            Call::Disarm | Call::Compact(_) | Call::Defragment => EtcdResponse::Done,
        }
    }
}

impl Cluster {
    pub(crate) fn on_etcd_call(&mut self, origin: Origin, control_plane: ControlPlaneIndex, body: &[u8]) {
        let parsed = serde_json::from_slice::<EtcdRequest>(body).ok().filter(|parsed| parsed.has_certificate);
        let Some(EtcdRequest { call, .. }) = parsed.filter(|_| self.control_plane[control_plane].is_etcd_running())
        else {
            return self.reply_to_etcdctl(origin, control_plane, None);
        };
        let needs_quorum = match &call {
            Call::Status | Call::Defragment | Call::Snapshot => false,
            Call::Range { is_serializable, .. } => !is_serializable,
            _ => true,
        };
        if !needs_quorum {
            if call == Call::Defragment {
                self.control_plane[control_plane].etcd.defragment();
            }
            let response = self.control_plane.local_etcd_response(control_plane, &call);
            return self.reply_to_etcdctl(origin, control_plane, Some(&response));
        }
        self.control_plane.etcdctl_requests.count += 1;
        let number = REQUEST_ID_BASE + self.control_plane.etcdctl_requests.count;
        self.control_plane.etcdctl_requests.pending.insert(number, (origin, call.clone()));
        let request = RequestId(number);
        self.with_etcd(control_plane.etcd(), |member, now, out| match call {
            Call::Compact(revision) => member.compact(now, request, Revision(revision), out),
            Call::Disarm => member.alarm_disarm(now, request, out),
            _ => member.read_index(now, request, out),
        });
    }

    /// Consumes an effect that answers `etcdctl`; returns any other effect.
    pub(crate) fn take_etcdctl_effect(
        &mut self,
        control_plane: ControlPlaneIndex,
        effect: Effect<Stored>,
    ) -> Option<Effect<Stored>> {
        let (number, result) = match &effect {
            Effect::ReadReady { request: RequestId(number), result } => (*number, result.map(|_| None)),
            Effect::AdminDone { request: RequestId(number), result } => (*number, result.clone().map(Some)),
            _ => return Some(effect),
        };
        if number <= REQUEST_ID_BASE {
            return Some(effect);
        }
        let (origin, call) = self.control_plane.etcdctl_requests.pending.remove(&number)?;
        let response = match result {
            Err(error) => error_response(error),
            Ok(Some(AdminResponse::Alarms(alarms))) => EtcdResponse::Alarms(format_alarms(alarms.into_iter())),
            Ok(Some(_)) => EtcdResponse::Done,
            Ok(None) => self.control_plane.local_etcd_response(control_plane, &call),
        };
        self.reply_to_etcdctl(origin, control_plane, Some(&response));
        None
    }

    /// Resets the connection if `response` is `None`.
    fn reply_to_etcdctl(&mut self, origin: Origin, control_plane: ControlPlaneIndex, response: Option<&EtcdResponse>) {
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
