//! Redis replication. A replica gets a whole snapshot whenever its master has changed.

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::connection::Received;
use podlab_guest_common::long_poll::{self, HEARTBEAT, LongPoll};
use podlab_machine::guest::GuestContext;

use super::call::{CommandResult, lower};
use super::resp::{Reader, Reply, Text};
use super::{PROTOCOL, Redis, rdb};

/// Begins a replica's request. Its revision and, on another line, its password follow.
pub(crate) const SYNC: &[u8] = b"\0sync ";
/// The period of `replicationCron`.
const RETRY_DELAY: SimDuration = SimDuration::from_secs(1);

#[derive(Clone, Debug, Default)]
pub(super) struct Replication {
    pub(super) master: Option<Master>,
    snapshots_loaded: u64,
    /// Changes and loaded snapshots when replicas were last told.
    announced: (u64, u64),
}

#[derive(Clone, Debug)]
pub(super) struct Master {
    host: String,
    port: u16,
    poll: LongPoll,
    /// Of the last snapshot; empty while the link is down.
    revision: Vec<u8>,
}

impl Redis {
    pub(super) fn follow_configured_master(&mut self, ctx: &mut GuestContext<'_, '_>) {
        let setting = ["replicaof", "slaveof"]
            .iter()
            .find_map(|name| self.settings.text(name).split_once(' '));
        if let Some((host, Ok(port))) = setting.map(|(host, port)| (host.to_owned(), port.parse()))
        {
            self.follow(host, port, ctx);
        }
    }

    fn follow(&mut self, host: String, port: u16, ctx: &mut GuestContext<'_, '_>) {
        let line = format!("* Connecting to MASTER {host}:{port}");
        let poll = LongPoll::new(&host, port, PROTOCOL, RETRY_DELAY);
        self.replication.master = Some(Master { host, port, poll, revision: Vec::new() });
        self.log(ctx, &line);
    }

    /// Answers a replica's long poll. Returns the reply and how long it is held back.
    pub(crate) fn answer_replica(
        &self,
        request: &[u8],
        ctx: &GuestContext<'_, '_>,
    ) -> (Vec<u8>, SimDuration) {
        let request = String::from_utf8_lossy(request);
        let (known, password) = request.split_once('\n').unwrap_or_default();
        // The revision names this process as well, so a restarted master never looks unchanged.
        let revision = format!(
            "{} {} {:?}",
            ctx.hostname(),
            ctx.started_at().as_micros(),
            self.replication.announced
        );

        let reply = if password != self.settings.text("requirepass") {
            let text = if password.is_empty() {
                "NOAUTH Authentication required."
            } else {
                super::error::WRONG_PASSWORD
            };
            Reply::Error(text.into())
        } else if self.replication.master.as_ref().is_some_and(|master| master.revision.is_empty())
        {
            Reply::Error("NOMASTERLINK Can't SYNC while not connected with my master".into())
        } else if known == revision {
            // Nothing new: the answer is held back until the heartbeat, or until there is news.
            return (Vec::new(), HEARTBEAT);
        } else {
            Reply::List(vec![Reply::text(revision), Reply::text(self.encode_rdb(ctx, false).1)])
        };

        let mut bytes = Vec::new();
        reply.write(&mut bytes);
        (bytes, SimDuration::ZERO)
    }

    /// Takes in what the master has sent, and wakes its own replicas. Returns when to run again.
    pub(super) fn replicate(&mut self, ctx: &mut GuestContext<'_, '_>) -> Option<SimTime> {
        while let Some(Master { poll, revision, .. }) = &mut self.replication.master
            && let Some(received) = poll.next(
                || [SYNC, revision, b"\n", self.settings.text("masterauth").as_bytes()].concat(),
                ctx,
            )
        {
            match read_snapshot(received) {
                Ok(None) => {}
                Ok(Some((new, snapshot))) => {
                    // Only the first snapshot is a sync; later ones stand for the stream of
                    // commands.
                    if std::mem::replace(revision, new.to_vec()).is_empty() {
                        self.log(ctx, "* MASTER <-> REPLICA sync: Finished with success");
                    }
                    self.load_snapshot(&snapshot, ctx);
                }
                Err(line) => {
                    revision.clear();
                    poll.reconnect_later(ctx.now());
                    self.log(ctx, &line);
                }
            }
        }

        // A change here, or a snapshot from our own master, wakes the replicas that wait.
        let current = (self.changes(), self.replication.snapshots_loaded);
        if std::mem::replace(&mut self.replication.announced, current) != current {
            long_poll::announce_news(ctx);
        }
        self.replication.master.as_ref().map(|master| master.poll.wake_at)
    }

    fn load_snapshot(&mut self, snapshot: &[u8], ctx: &mut GuestContext<'_, '_>) {
        let now = ctx.unix_millis();
        let changes = self.changes();
        self.databases.clear();
        // The change count survives, since save points are measured against it.
        self.databases.entry(0).or_default().changes = changes;
        self.replication.snapshots_loaded += 1;

        let loaded = rdb::read(snapshot, |index, key, value, expires_at| {
            self.load_key(index, &key, value, expires_at, now);
        });
        if loaded.is_err() {
            self.log(ctx, "# Failed trying to load the MASTER synchronization DB from disk");
        }

        // The old log no longer leads to this data.
        if self.is_aof_enabled() {
            self.rewrite_aof(ctx);
        }
    }

    pub(super) fn replication_info(&self, ctx: &GuestContext<'_, '_>) -> Vec<(String, String)> {
        let mut fields = match &self.replication.master {
            None => vec![("role", "master".to_owned())],
            Some(master) => vec![
                ("role", "slave".to_owned()),
                ("master_host", master.host.clone()),
                ("master_port", master.port.to_string()),
                (
                    "master_link_status",
                    if master.revision.is_empty() { "down" } else { "up" }.to_owned(),
                ),
            ],
        };
        fields.push(("connected_slaves", long_poll::waiting(ctx).len().to_string()));
        fields.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
    }
}

/// Revision and snapshot, if there are new ones; or a line for the log.
fn read_snapshot(received: Received) -> Result<Option<(Text, Text)>, String> {
    let Received::Bytes(bytes) = received else {
        return Err(format!("# Error condition on socket for SYNC: {}", received.error_message()));
    };
    let reply = Reader::new(&bytes).reply();
    if let Some(Reply::List(parts)) = &reply
        && let [Reply::Text(revision), Reply::Text(snapshot)] = &parts[..]
    {
        return Ok(Some((revision.clone(), snapshot.clone())));
    }
    match String::from_utf8_lossy(&bytes).lines().next() {
        None => Ok(None),
        Some(line) => Err(format!("# Unexpected reply to PSYNC from master: {line}")),
    }
}

pub(super) fn role(redis: &mut Redis, _: &[Text], _: &mut GuestContext<'_, '_>) -> CommandResult {
    Ok(Reply::List(match &redis.replication.master {
        None => vec![Reply::text("master"), Reply::Integer(0), Reply::List(Vec::new())],
        Some(Master { host, port, revision, .. }) => {
            let state = if revision.is_empty() { "connect" } else { "connected" };
            vec![
                Reply::text("slave"),
                Reply::text(host),
                Reply::Integer((*port).into()),
                Reply::text(state),
                Reply::Integer(0),
            ]
        }
    }))
}

pub(super) fn replicaof(
    redis: &mut Redis,
    args: &[Text],
    ctx: &mut GuestContext<'_, '_>,
) -> CommandResult {
    match (lower(&args[1]), lower(&args[2])) {
        (host, port) if host == "no" && port == "one" => redis.replication.master = None,
        (host, port) => {
            redis.follow(host, port.parse().map_err(|_| "ERR Invalid master port")?, ctx)
        }
    }
    Ok(Reply::Status("OK"))
}
