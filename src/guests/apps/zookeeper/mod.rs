//! A ZooKeeper server. Each member follows the state of all others. Among a majority, the one with
//! the newest transaction and then the highest number leads; the others copy its tree. A write is
//! answered once a majority has saved it.

pub(crate) mod cli;
mod config;
mod tree;

use std::sync::Arc;

use podlab_engine::{SimDuration, SortedMap};
use podlab_guest_common::calls::Calls;
use podlab_guest_common::connection::Received;
use podlab_guest_common::json::to_json;
use podlab_guest_common::long_poll::{self, LongPoll};
use podlab_guest_common::server::{LATENCY, Started, fail, hold_back, reply, reset};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{Guest, GuestContext, Reply, format_time};
use podlab_machine::kernel::process::ExitStatus;
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;
use serde::{Deserialize, Serialize};

use self::config::Config;
use crate::zookeeper::tree::{PROTOCOL, Response, Tree};

/// The usual `tickTime`, and `syncLimit` times it.
const TICK: SimDuration = SimDuration::from_secs(2);
const SYNC_LIMIT: SimDuration = SimDuration::from_secs(10);
const NOT_SERVING: &str = "This ZooKeeper instance is not currently serving requests";

#[derive(Clone, Debug)]
struct Zookeeper {
    config: Config,
    tree: Arc<Tree>,
    leader: Option<u32>,
    /// What has been saved and told to the others.
    published: Option<Status>,
    peers: SortedMap<u32, Peer>,
    proposals: Vec<Proposal>,
    /// Writes that a follower has passed on to the leader.
    forwarded: Calls<SocketId>,
}

/// A write that waits until a majority has saved its transaction.
#[derive(Clone, Debug)]
struct Proposal {
    socket: SocketId,
    zxid: u64,
    response: Response,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Status {
    leader: Option<u32>,
    zxid: u64,
}

#[derive(Clone, Debug)]
struct Peer {
    poll: LongPoll,
    /// `None` while it cannot be reached.
    seen: Option<(Status, Arc<Tree>)>,
}

pub fn start(ctx: &mut GuestContext<'_, '_>) -> Started {
    let argv = ctx.argv();
    let config = Config::read(&argv[argv.len() - 1], ctx).map_err(|message| {
        ctx.eprintln(&format!("{message}\nInvalid config, exiting abnormally"));
        ExitStatus::Code(2)
    })?;
    let tree = match ctx.read(&format!("{}/version-2/snapshot.0", config.data_dir)) {
        Ok(bytes) => serde_json::from_slice(&bytes)
            .map_err(|_| fail("Unable to load database on disk", ctx))?,
        Err(_) => Tree::default(),
    };

    let mut ports = Vec::new();
    if let Some(own) = config.members.get(&config.id) {
        ports.extend([own.quorum_port, own.election_port]);
    }
    ports.push(config.client_port);
    for port in ports {
        ctx.listen(port).map_err(|error| fail(&format!("java.net.BindException: {error}"), ctx))?;
    }

    let mut peers = SortedMap::new();
    for (id, member) in config.members.iter().filter(|(id, _)| **id != config.id) {
        let poll = LongPoll::new(&member.host, member.election_port, PROTOCOL, TICK);
        peers.insert(*id, Peer { poll, seen: None });
    }

    let server = Zookeeper {
        config,
        tree: tree.into(),
        leader: None,
        published: None,
        peers,
        proposals: Vec::new(),
        forwarded: Calls::default(),
    };
    let binding = format!("binding to port 0.0.0.0/0.0.0.0:{}", server.config.client_port);
    server.log("main:NIOServerCnxnFactory", &binding, ctx);
    Ok(Box::new(server))
}

impl Peer {
    /// Takes the news of the member `id`, and asks for more.
    fn follow(&mut self, id: u32, ctx: &mut GuestContext<'_, '_>) {
        loop {
            let known = self.seen.as_ref().map(|(status, _)| *status);
            let Some(received) = self.poll.next(|| to_json(&(id, known)), ctx) else { return };

            self.seen = match received {
                // An empty answer is a heartbeat: nothing has changed.
                Received::Bytes(bytes) if bytes.is_empty() && known.is_some() => continue,
                Received::Bytes(bytes) => {
                    let news = serde_json::from_slice::<(Status, Tree)>(&bytes).ok();
                    news.map(|(status, tree)| (status, tree.into()))
                }
                _ => None,
            };
            if self.seen.is_none() {
                self.poll.reconnect_later(ctx.now());
            }
        }
    }
}

impl Guest for Zookeeper {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        for (id, peer) in &mut self.peers {
            peer.follow(*id, ctx);
        }

        self.elect();
        ready!(self.publish(ctx));
        self.answer_writes(ctx);

        let next_poll = self.peers.values().map(|peer| peer.poll.wake_at).min();
        Step::until_earliest(&[next_poll, self.forwarded.deadline])
    }

    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        // All ports lead here: the request of a peer, of the admin server, or of a client.
        if let Ok((id, known)) = serde_json::from_slice::<(u32, Option<Status>)>(&request.body)
            && id == self.config.id
        {
            // A peer that is up to date waits for news.
            return if known == self.published {
                hold_back()
            } else {
                reply(200, to_json(&(self.published, &*self.tree)))
            };
        }

        if let Some(command) = request.path.strip_prefix("/commands/") {
            let is_served = command == "ruok" || self.leader.is_some();
            let error = (!is_served).then_some(NOT_SERVING);
            return reply(200, to_json(&serde_json::json!({"command": command, "error": error})));
        }

        let Ok(words) = serde_json::from_slice::<Vec<String>>(&request.body) else {
            return match self.four_letter_word(request, ctx) {
                Some(text) => reply(200, text),
                None => reset(socket, ctx),
            };
        };

        // Any member of a quorum answers reads. Writes go through the leader.
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        match (self.leader, self.tree.read(&words)) {
            (Some(_), Some(response)) => return reply(200, to_json(&response)),
            (Some(leader), None) if leader == self.config.id => {
                let response = Arc::make_mut(&mut self.tree).write(&words, ctx.unix_millis());
                self.proposals.push(Proposal { socket, zxid: self.tree.zxid, response });
            }
            // A write that was already passed on is not passed on again, so that it cannot circle.
            (Some(leader), None) if request.port == self.config.client_port => {
                let member = &self.config.members[&leader];
                let write = HttpRequest { port: member.quorum_port, ..request.clone() };
                self.forwarded.start(&member.host, write, SYNC_LIMIT, socket, ctx);
            }
            _ => return reset(socket, ctx),
        }
        None
    }

    fn takes_raw_tcp(&self) -> bool {
        true
    }
}

impl Zookeeper {
    fn status(&self) -> Status {
        Status { leader: self.leader, zxid: self.tree.zxid }
    }

    /// The members that are known to be up, including this server.
    fn reachable(&self) -> impl Iterator<Item = (u32, Status)> {
        self.peers
            .iter()
            .filter_map(|(id, peer)| Some((*id, peer.seen.as_ref()?.0)))
            .chain([(self.config.id, self.status())])
    }

    fn elect(&mut self) {
        // A leader stays as long as nobody has seen a later epoch.
        let best = self.reachable().max_by_key(|(id, status)| {
            (status.zxid >> 32, status.leader == Some(*id), status.zxid, *id)
        });
        self.leader = match best.filter(|_| self.config.is_majority(self.reachable().count())) {
            Some((id, status)) if status.leader == Some(id) => Some(id),
            Some((id, status)) if id == self.config.id => {
                // A new leader begins a new epoch.
                if !self.peers.is_empty() {
                    Arc::make_mut(&mut self.tree).zxid = ((status.zxid >> 32) + 1) << 32;
                }
                Some(id)
            }
            _ => None,
        };

        // A follower takes the leader's whole tree, and so drops what only it had.
        if let Some((_, tree)) = self.leader.and_then(|id| self.peers.get(&id)?.seen.as_ref()) {
            self.tree = Arc::clone(tree);
        }
    }

    /// Saves the tree and tells the others, if the leader or the last transaction has changed.
    fn publish(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), ExitStatus> {
        let before = self.published.replace(self.status());
        if before == self.published {
            return Ok(());
        }

        let folder = format!("{}/version-2", self.config.data_dir);
        self.save(&folder, ctx).map_err(|error| {
            let text =
                format!("java.io.IOException: Unable to create data directory {folder} ({error})");
            fail(&text, ctx)
        })?;

        if !self.peers.is_empty() && before.is_none_or(|before| before.leader != self.leader) {
            let state = match self.leader {
                None => "LOOKING",
                Some(id) if id == self.config.id => "LEADING",
                Some(_) => "FOLLOWING",
            };
            self.log("QuorumPeer", state, ctx);
        }
        long_poll::announce_news(ctx);
        Ok(())
    }

    fn save(&self, folder: &str, ctx: &mut GuestContext<'_, '_>) -> Result<(), Errno> {
        ctx.make_directory(&self.config.data_dir, 0o755)?;
        ctx.make_directory(folder, 0o755)?;
        let file = format!("{folder}/snapshot.0");
        ctx.replace_file(&file, &format!("{folder}/snapshot.tmp"), to_json(&*self.tree))
    }

    /// Whether a majority follows this server and has saved the transaction.
    fn is_committed(&self, zxid: u64) -> bool {
        let followers = self.reachable().filter(|(_, status)| status.leader == self.leader);
        self.config.is_majority(followers.filter(|(_, status)| status.zxid >= zxid).count())
    }

    fn answer_writes(&mut self, ctx: &mut GuestContext<'_, '_>) {
        for proposal in std::mem::take(&mut self.proposals) {
            if self.leader != Some(self.config.id) {
                reset(proposal.socket, ctx);
            } else if self.is_committed(proposal.zxid) {
                let response = HttpResponse::text(200, to_json(&proposal.response));
                ctx.kernel.respond(proposal.socket, response, LATENCY);
            } else {
                self.proposals.push(proposal);
            }
        }

        while let Some((socket, result)) = self.forwarded.next_done(ctx) {
            match result {
                Ok(response) => ctx.kernel.respond(socket, response, LATENCY),
                Err(_) => _ = reset(socket, ctx),
            }
        }
    }

    fn four_letter_word(
        &self,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<String> {
        let word = std::str::from_utf8(request.body.get(..4)?).ok()?;
        let from = request.client_address();
        self.log("NIOServerCnxnFactory", &format!("Accepted socket connection from /{from}"), ctx);
        self.log("NIOServerCnxn", &format!("Processing {word} command from /{from}"), ctx);
        self.log(
            "NIOServerCnxn",
            &format!(
                "Closed socket connection for client /{from} (no session established for client)"
            ),
            ctx,
        );

        let role = if self.leader == Some(self.config.id) { "leader" } else { "follower" };
        let mode = if self.peers.is_empty() { "standalone" } else { role };
        let count = self.tree.node_count();
        Some(match word {
            // `srvr` is always allowed.
            _ if word != "srvr"
                && self.config.allowed_words != "*"
                && !self.config.allowed_words.contains(word) =>
            {
                format!("{word} is not executed because it is not in the whitelist.\n")
            }
            "ruok" => "imok".to_owned(),
            _ if self.leader.is_none() => format!("{NOT_SERVING}\n"),
            "srvr" | "stat" => {
                format!("Zxid: {:#x}\nMode: {mode}\nNode count: {count}\n", self.tree.zxid)
            }
            "mntr" => format!("zk_server_state\t{mode}\nzk_znode_count\t{count}\n"),
            _ => "podlab models only ruok, srvr, stat and mntr\n".to_owned(),
        })
    }

    fn log(&self, source: &str, text: &str, ctx: &mut GuestContext<'_, '_>) {
        let time = format_time(ctx.unix_millis(), "%Y-%m-%d %H:%M:%S,%3f");
        ctx.println(&format!("{time} [myid:{}] - INFO  [{source}] - {text}", self.config.id));
    }
}
