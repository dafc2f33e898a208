//! The CoreDNS process: Corefile loading, informers, cache and log.
//!
//! Models <https://github.com/coredns/coredns> v1.14. If the API is unreachable at startup, it
//! starts serving after five seconds and returns SERVFAIL for cluster names.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_client::{Component, Ctx, Incoming, Informer, Timer};
use podlab_engine::hex;
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_machine::cri::{DnsOutcome, RecordType};
use podlab_model::core::Service;
use podlab_model::discovery::EndpointSlice;
use podlab_model::{Kind, Resource};
use sha2::{Digest, Sha512};

use super::chain::Chain;
use super::corefile::{self, CorefileError, is_in_zone};
use super::known_replies::KnownReplies;
use super::query::{Query, Reply};
use super::query_log::log_line;
use super::resolve::chain_for;
use super::usage::ServerUsage;
use crate::endpoint::SliceIndex;
use crate::service_table::{ServiceTable, Version, name_of};

/// How long to wait for the informers before serving. Source: `plugin/kubernetes`,
/// `startup_timeout`.
const STARTUP_TIMEOUT: SimDuration = SimDuration::from_secs(5);
/// Source: `plugin/cache`, `defaultCap`.
const CACHE_MAX: usize = 9_984;

const STARTUP: Timer = Timer::new(0, 0);
const RELOAD: Timer = Timer::new(1, 0);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// Waiting for the informers' initial lists.
    Waiting,
    Serving,
}

#[derive(Clone, Debug)]
pub struct CoreDns {
    pub(super) chains: Arc<Vec<Chain>>,
    /// The last Corefile read, even if invalid.
    text: String,
    stage: Stage,
    services: Informer,
    slices: Informer,
    /// Only with `pods verified`.
    pub(super) pods: Option<Informer>,
    pub(super) table: ServiceTable,
    index: SliceIndex,
    pub(super) cache: SortedMap<(String, RecordType), (DnsOutcome, SimTime)>,
    pub(super) known_replies: KnownReplies,
    pub usage: ServerUsage,
    log_lines: Vec<String>,
    is_reload_due: bool,
}

impl Default for CoreDns {
    fn default() -> Self {
        Self {
            chains: Arc::default(),
            text: String::new(),
            stage: Stage::Waiting,
            services: Informer::new(0, Kind::Service),
            slices: Informer::new(1, Kind::EndpointSlice),
            pods: None,
            table: ServiceTable::default(),
            index: SliceIndex::default(),
            cache: SortedMap::new(),
            known_replies: KnownReplies::default(),
            usage: ServerUsage::default(),
            log_lines: Vec::new(),
            is_reload_due: false,
        }
    }
}

impl CoreDns {
    /// Loads the Corefile at startup. `resolv` lists the name servers in CoreDNS's own
    /// `/etc/resolv.conf`.
    ///
    /// # Errors
    /// If the Corefile is invalid; the process must then exit.
    pub fn load(&mut self, text: &str, resolv: &[IpAddr]) -> Result<(), CorefileError> {
        self.chains = Arc::new(parse_chains(text, resolv)?);
        self.known_replies.clear();
        text.clone_into(&mut self.text);
        self.warn_ignored();
        Ok(())
    }

    /// Reloads a changed Corefile. An invalid one is logged and the old configuration stays.
    pub fn reload(&mut self, text: &str, resolv: &[IpAddr]) {
        if text == self.text {
            return;
        }

        // Remembered even if it is invalid, so that each change is reported once.
        text.clone_into(&mut self.text);
        self.log_lines.push("[INFO] Reloading".to_owned());
        match parse_chains(text, resolv) {
            Ok(chains) => {
                self.chains = Arc::new(chains);
                self.cache.clear();
                self.known_replies.clear();
                self.warn_ignored();
                self.log_lines.push(format!(
                    "[INFO] plugin/reload: Running configuration SHA512 = {}",
                    digest(text)
                ));
                self.log_lines.push("[INFO] Reloading complete".to_owned());
            }
            Err(error) => {
                self.log_lines.push(format!("[ERROR] Restart failed: {error}"));
                self.log_lines.push(format!(
                    "[ERROR] plugin/reload: Corefile changed but reload failed: starting with listener file descriptors: {error}"
                ));
            }
        }
    }

    fn warn_ignored(&mut self) {
        for plugin in self.chains.iter().flat_map(|chain| &chain.ignored) {
            self.log_lines
                .push(format!("[WARNING] podlab: \"{plugin}\" is read and has no effect here"));
        }
    }

    /// Whether the reload timer has fired since the last call.
    pub fn take_reload_due(&mut self) -> bool {
        std::mem::take(&mut self.is_reload_due)
    }

    #[must_use]
    pub fn has_log_lines(&self) -> bool {
        !self.log_lines.is_empty()
    }

    pub fn take_log_lines(&mut self) -> Vec<String> {
        std::mem::take(&mut self.log_lines)
    }

    #[must_use]
    pub fn is_serving(&self) -> bool {
        self.stage == Stage::Serving
    }

    /// The result of `/ready`.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.is_serving() && self.has_synced()
    }

    /// Whether the name is in a zone of the `kubernetes` plugin.
    #[must_use]
    pub fn is_cluster_name(&self, name: &str) -> bool {
        self.chains
            .iter()
            .filter_map(|chain| chain.kubernetes.as_ref())
            .any(|one| one.zones.iter().any(|zone| is_in_zone(name, zone)))
    }

    /// The number of cached Services and Pods.
    #[must_use]
    pub fn object_count(&self) -> usize {
        self.services.store().len() + self.pods.as_ref().map_or(0, |pods| pods.store().len())
    }

    #[must_use]
    pub fn cache_len(&self) -> usize {
        self.cache.len()
    }

    pub(super) fn has_synced(&self) -> bool {
        let needs_api = self.chains.iter().any(|chain| chain.kubernetes.is_some());
        !needs_api
            || self.services.has_synced()
                && self.slices.has_synced()
                && self.pods.as_ref().is_none_or(Informer::has_synced)
    }

    /// Counts an answered query, caches the reply and logs it as the Corefile specifies.
    pub fn record_query(
        &mut self,
        query: &Query,
        reply: &Reply,
        server_ip: Option<IpAddr>,
        now: SimTime,
    ) {
        self.usage.count(query, reply);
        if reply.upstream_error.is_none() && self.known_replies.get(query).is_some() {
            return;
        }

        let chains = Arc::clone(&self.chains);
        let Some(chain) = chain_for(&chains, &query.name) else { return };
        if !self.known_replies.is_full()
            && let Some(reply) = self.repeatable_reply(chain, query)
        {
            self.known_replies.insert(query, reply);
        }

        if let Some(rules) = chain.cache.as_ref().filter(|_| !reply.is_cached) {
            let is_success = matches!(reply.outcome, DnsOutcome::Records(_));
            let ttl = rules.ttl(&query.name, is_success).min(reply.ttl);
            if ttl > SimDuration::ZERO && reply.outcome != DnsOutcome::ServerFailure {
                // A full cache drops what has expired; if it is still full, the reply is not
                // cached.
                if self.cache.len() >= CACHE_MAX {
                    self.cache.retain(|_, (_, expires_at)| *expires_at > now);
                }
                if self.cache.len() < CACHE_MAX {
                    self.cache.insert(
                        (query.name.clone(), query.record),
                        (reply.outcome.clone(), now + ttl),
                    );
                }
            }
        }

        // A made-up source port, which only has to differ from line to line.
        let port = 32_768 + self.usage.questions * 7_919 % 28_000;
        if let Some((server, error)) = reply.upstream_error.filter(|_| chain.logs_errors) {
            let server_ip = server_ip.map_or_else(|| "127.0.0.1".to_owned(), |ip| ip.to_string());
            self.log_lines.push(format!(
                "[ERROR] plugin/errors: 2 {}. {}: read udp {server_ip}:{port}->{server}:53: {error}",
                query.name,
                query.record.as_str()
            ));
        }

        if chain.logs_queries {
            self.log_lines.push(log_line(query, reply, port));
        }
    }

    fn on_service(&mut self, service: &Arc<Service>, is_deleted: bool, now: SimTime) {
        let name = name_of(service);
        let endpoints = self.index.endpoints(&name);
        let service = (!is_deleted).then(|| Arc::clone(service));
        let version = Version { at: now, service, endpoints, sync: SimDuration::ZERO };
        // CoreDNS answers from the newest version at once, so the table keeps no older one.
        self.table.push(name, version, SimDuration::ZERO, None);
    }

    fn on_slice(&mut self, slice: &Arc<EndpointSlice>, is_deleted: bool, now: SimTime) {
        let Some(name) = self.index.update(slice, is_deleted).map(|change| change.service) else {
            return;
        };
        let service = self.table.newest(&name).and_then(|newest| newest.service.clone());
        let endpoints = self.index.endpoints(&name);
        let version = Version { at: now, service, endpoints, sync: SimDuration::ZERO };
        self.table.push(name, version, SimDuration::ZERO, None);
    }

    fn start_serving(&mut self) {
        if self.stage == Stage::Serving {
            return;
        }
        if !self.has_synced() {
            self.log_lines.push(
                "[WARNING] plugin/kubernetes: starting server with unsynced Kubernetes API"
                    .to_owned(),
            );
        }

        self.stage = Stage::Serving;
        let zones = self.chains.iter().flat_map(|chain| &chain.zones);
        let zones: Vec<String> = zones.map(|zone| format!("{zone}.:53")).collect();
        self.log_lines.extend(zones);
        if self.chains.iter().any(|chain| chain.reload.is_some()) {
            self.log_lines.push(format!(
                "[INFO] plugin/reload: Running configuration SHA512 = {}",
                digest(&self.text)
            ));
        }
        self.log_lines.push("CoreDNS-1.14.2".to_owned());
    }
}

impl Component for CoreDns {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.known_replies.clear();
        let plugins: Vec<_> =
            self.chains.iter().filter_map(|chain| chain.kubernetes.as_ref()).collect();
        if plugins.is_empty() {
            // Without the `kubernetes` plugin there is nothing to wait for.
            self.start_serving();
        } else {
            let wants_pods =
                plugins.iter().any(|plugin| plugin.pods == super::kubernetes::PodMode::Verified);
            self.pods = wants_pods.then(|| Informer::new(2, Kind::Pod));
            for informer in
                [&mut self.services, &mut self.slices].into_iter().chain(self.pods.as_mut())
            {
                informer.start(ctx);
            }
            self.log_lines.push(
                "[INFO] plugin/kubernetes: waiting for Kubernetes API before starting server"
                    .to_owned(),
            );
            ctx.timer(STARTUP_TIMEOUT, STARTUP);
        }

        if let Some(interval) = self.chains.iter().find_map(|chain| chain.reload) {
            ctx.timer(interval, RELOAD);
        }
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        self.known_replies.clear();
        match incoming {
            // The API has not answered in time. External names can be served without it.
            Incoming::Timer(STARTUP) => return self.start_serving(),
            Incoming::Timer(RELOAD) => {
                self.is_reload_due = true;
                if let Some(interval) = self.chains.iter().find_map(|chain| chain.reload) {
                    ctx.timer(interval, RELOAD);
                }
                return;
            }
            _ => {}
        }

        let informers =
            [&mut self.services, &mut self.slices].into_iter().chain(self.pods.as_mut());
        let Some(informer) = informers.into_iter().find(|informer| informer.expects(&incoming))
        else {
            return;
        };

        for delta in informer.handle(incoming, ctx) {
            let object = delta.object();
            let is_deleted = delta.is_removal();
            if let Some(service) = Service::of(object) {
                self.on_service(service, is_deleted, ctx.now);
            } else if let Some(slice) = EndpointSlice::of(object) {
                self.on_slice(slice, is_deleted, ctx.now);
            }
        }

        if self.has_synced() {
            self.start_serving();
        }
    }
}

fn parse_chains(text: &str, resolv: &[IpAddr]) -> Result<Vec<Chain>, CorefileError> {
    corefile::parse(text)?.iter().map(|block| Chain::from_block(block, resolv)).collect()
}

/// Hashes the raw text, whereas CoreDNS hashes the parsed tokens.
fn digest(text: &str) -> String {
    hex::encode(&Sha512::digest(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_query_is_logged_by_the_block_that_answers_it() {
        let mut server = CoreDns::default();
        server.load("corp {\nlog\n}\n. a.long.other.zone {\n}", &[]).unwrap();

        let query = Query { name: "db.corp".into(), record: RecordType::A, from: None };
        let reply = Reply::new(DnsOutcome::ServerFailure, SimDuration::ZERO);
        server.record_query(&query, &reply, None, SimTime::ZERO);
        assert_eq!(server.take_log_lines().len(), 1);
    }
}
