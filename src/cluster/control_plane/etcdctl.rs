//! Serves `etcdctl` requests from the etcd members. Writes and linearizable reads wait for a
//! quorum.

use std::sync::Arc;

use podlab_apiserver::encryption::bytes_at_rest;
use podlab_apiserver::{Stored, storage_key};
use podlab_engine::{SimTime, SortedMap};
use podlab_etcd::{
    AdminResponse, Alarm, Change, Effect, EtcdError, KeyRange, Member, MemberId, RequestId,
    Revision, Store,
};
use podlab_host::manifests::ETCD_TAG;
use podlab_machine::cri::{HttpResponse, OutgoingResult};
use podlab_machine::data::etcd::{
    Call, Entry, EtcdReply, EtcdRequest, EtcdResponse, Header, MemberStatus, MemberUpdate, Snapshot,
};
use podlab_model::Kind;

use super::etcd_data::Disks;
use super::etcd_membership::{Members, cluster_id};
use super::node::ControlPlaneNode;
use crate::index::ControlPlaneIndex;
use crate::networking::fabric::Fabric;
use crate::networking::hop::Origin;
use crate::timeline::Timeline;

/// Request IDs above this belong to `etcdctl`; the API servers count from 0.
const REQUEST_ID_BASE: u64 = 1 << 62;

/// The requests that wait for a quorum.
#[derive(Clone, Debug, Default)]
pub(super) struct Etcdctl {
    count: u64,
    pending: SortedMap<u64, Pending>,
}

#[derive(Clone, Debug)]
struct Pending {
    client: Client,
    call: Call,
    change: Option<Change>,
    /// The alarms that were active when the request arrived.
    alarms: Vec<String>,
}

/// An `etcdctl` that waits for its response.
#[derive(Clone, Debug)]
pub(super) struct Client {
    pub(super) origin: Origin,
    /// Its machine, if it is a process on one.
    pub(super) host: Option<Arc<str>>,
    /// What it wants changed once its call has found a quorum.
    pub(super) update: Option<MemberUpdate>,
}

/// What has to happen for a call.
pub(super) enum Action {
    Reply(EtcdResponse),
    MoveLeader(MemberId),
    /// The response comes as an effect of the member on this machine.
    AskQuorum(ControlPlaneIndex, QuorumRequest),
}

/// A call that the member can answer only after it has heard from a majority.
pub(super) struct QuorumRequest {
    id: RequestId,
    call: Call,
    change: Option<Change>,
}

impl Etcdctl {
    /// An ID that no API server uses.
    pub(super) fn next_request(&mut self) -> RequestId {
        self.count += 1;
        RequestId(REQUEST_ID_BASE + self.count)
    }

    /// Takes a call for the member on `host`.
    pub(super) fn accept(
        &mut self,
        client: &Client,
        call: Call,
        host: ControlPlaneIndex,
        members: &mut Members<'_>,
        disks: &mut Disks,
    ) -> Action {
        let member = &mut members.hosts[host].etcd;
        match call {
            // Maintenance calls and serializable reads are answered without asking a quorum.
            Call::MoveLeader(to) if member.is_leader() => return Action::MoveLeader(MemberId(to)),
            Call::Defragment => {
                member.defragment();
            }
            Call::Snapshot => disks.keep_snapshot(member.store()),
            Call::Status
            | Call::LocalMembers
            | Call::MoveLeader(_)
            | Call::Range { is_serializable: true, .. } => {}
            _ => return self.ask_quorum(client, call, host, members),
        }
        Action::Reply(local_response(host, &call, members))
    }

    fn ask_quorum(
        &mut self,
        client: &Client,
        call: Call,
        mut host: ControlPlaneIndex,
        members: &mut Members<'_>,
    ) -> Action {
        let change = match members.change_for(host, &call) {
            Ok(change) => change,
            Err(error) => return Action::Reply(error_response(error)),
        };

        // A change of membership goes to the leader, which alone knows how far the others are.
        if change.is_some()
            && let Some(leader) = members.hosts[host].etcd.leader()
        {
            host = members.reachable(host, leader).unwrap_or(host);
        }

        let id = self.next_request();
        let alarms = format_alarms(members.hosts[host].etcd.store().alarms());
        self.pending
            .insert(id.0, Pending { client: client.clone(), call: call.clone(), change, alarms });
        Action::AskQuorum(host, QuorumRequest { id, call, change })
    }

    /// Consumes an effect that answers `etcdctl`; returns any other effect.
    pub(super) fn intercept(
        &mut self,
        effect: Effect<Stored>,
        host: ControlPlaneIndex,
        members: &mut Members<'_>,
        timeline: &mut Timeline<'_>,
    ) -> Option<Effect<Stored>> {
        let (request, result) = match effect {
            Effect::ReadReady { request, result } if request.0 > REQUEST_ID_BASE => {
                (request, result.map(|_| None))
            }
            Effect::AdminDone { request, result } if request.0 > REQUEST_ID_BASE => {
                (request, result.map(Some))
            }
            other => return Some(other),
        };

        let Pending { client, call, change, alarms } = self.pending.remove(&request.0)?;
        let response = match (result, change) {
            (Err(error), _) => error_response(error),
            // `alarm disarm` prints the alarms that it has cleared, which are gone by now.
            (Ok(Some(AdminResponse::Alarms(_))), _) => EtcdResponse::Alarms(alarms),
            (Ok(Some(_)), Some(change)) => members.on_changed(host, change),
            (Ok(Some(_)), None) => EtcdResponse::Done,
            (Ok(None), _) if let Some(update) = &client.update => members.update(host, update),
            // The member is up to date now, so a local read is linearizable.
            (Ok(None), _) => local_response(host, &call, members),
        };
        client.reply(Some(response), &members.hosts[host], members.fabric, timeline);
        None
    }
}

impl QuorumRequest {
    pub(super) fn submit(
        self,
        member: &mut Member<Stored>,
        now: SimTime,
        out: &mut Vec<Effect<Stored>>,
    ) {
        match (self.call, self.change) {
            (_, Some(change)) => member.change_membership(now, self.id, change, out),
            // etcdctl has said that such a number stands for the current revision.
            (Call::Compact(revision), _) if i64::try_from(revision).is_err() => {
                let current = member.store().revision();
                member.compact(now, self.id, current, out);
            }
            (Call::Compact(revision), _) => member.compact(now, self.id, Revision(revision), out),
            (Call::Disarm, _) => member.alarm_disarm(now, self.id, out),
            // Everything else is a read, which first confirms that the member is up to date.
            _ => member.read_index(now, self.id, out),
        }
    }
}

impl Client {
    /// Sends a response from the machine `source`, or resets the connection if there is none.
    pub(super) fn reply(
        &self,
        response: Option<EtcdResponse>,
        source: &ControlPlaneNode,
        fabric: &Fabric,
        timeline: &mut Timeline<'_>,
    ) {
        let result = match response {
            Some(response) => {
                let header = Header {
                    cluster: cluster_id(source),
                    member: source.etcd.id().0,
                    term: source.etcd.status().raft.term.0,
                };
                let contents = match response {
                    EtcdResponse::Snapshot(_) => secrets_in(source.etcd.store()),
                    _ => Vec::new(),
                };
                let body = serde_json::to_vec(&EtcdReply { header, response, contents })
                    .expect("plain data is valid JSON");
                OutgoingResult::Http(HttpResponse::plain(200, Vec::new(), body.into()))
            }
            None => OutgoingResult::Reset,
        };

        let source = &*source.name;
        let target = self.host.as_deref().unwrap_or(source);
        if fabric.can_reach(source, target) {
            timeline.send_result(self.origin, result, fabric.latency(source, target));
        }
    }
}

/// The call in a request, if it is well-formed and comes with a client certificate.
pub(super) fn authenticated_call(body: &[u8]) -> Option<Call> {
    let request: EtcdRequest = serde_json::from_slice(body).ok()?;
    request.has_certificate.then_some(request.call)
}

/// Builds the response from the member's local state.
fn local_response(host: ControlPlaneIndex, call: &Call, members: &Members<'_>) -> EtcdResponse {
    let member = &members.hosts[host].etcd;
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
                // The image tag has a build suffix that etcd's own version lacks.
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
        Call::Members | Call::LocalMembers => EtcdResponse::Members(members.list(host)),
        Call::Health if store.is_read_only() => {
            EtcdResponse::Failed("ResourceExhausted".into(), "Active Alarm(s): NOSPACE ".into())
        }
        Call::Range { key, is_prefix, limit, revision, .. } => {
            let range = if *is_prefix {
                KeyRange::prefix(key.as_str())
            } else {
                KeyRange::key(key.as_str())
            };
            // In etcd's API, a limit or a revision of 0 means that none is given.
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

/// The error with the name of its gRPC status code.
pub(super) fn error_response(error: EtcdError) -> EtcdResponse {
    let code = match error {
        EtcdError::Compacted | EtcdError::FutureRevision => "OutOfRange",
        EtcdError::NoSpace | EtcdError::TooManyRequests => "ResourceExhausted",
        EtcdError::NotLeader => "FailedPrecondition",
        error if error.is_unavailable() => "Unavailable",
        _ => "InvalidArgument",
    };
    EtcdResponse::Failed(code.into(), error.to_string())
}

fn format_alarms(alarms: impl Iterator<Item = Alarm>) -> Vec<String> {
    alarms.map(|alarm| alarm.to_string()).collect()
}

/// The Secrets in a database, with their old revisions up to the last compaction.
fn secrets_in(store: &Store<Stored>) -> Vec<Entry> {
    let range = storage_key::range(Kind::Secret, "");
    let events = store.events(&range, store.compacted().next()).into_iter().flatten();
    let old = events.filter_map(|event| event.previous.as_ref());
    old.chain(store.iter(&range)).map(|entry| to_entry(entry)).collect()
}

fn to_entry(entry: &podlab_etcd::KeyValue<Stored>) -> Entry {
    // JSON never has a zero byte, and protobuf always has.
    let (value, binary) = match String::from_utf8(bytes_at_rest(entry)) {
        Ok(text) if !text.contains('\0') => (text, Vec::new()),
        Ok(text) => (String::new(), text.into_bytes()),
        Err(error) => (String::new(), error.into_bytes()),
    };
    Entry {
        key: entry.key.to_string(),
        value,
        binary,
        revisions: (entry.create_revision.0, entry.mod_revision.0),
        version: entry.version,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_for_the_leader_fails_its_precondition_on_a_follower() {
        let EtcdResponse::Failed(code, text) = error_response(EtcdError::NotLeader) else {
            panic!("it is an error");
        };
        assert_eq!(format!("{code}: {text}"), "FailedPrecondition: etcdserver: not leader");
    }
}
