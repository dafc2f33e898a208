//! The plugin chain of a CoreDNS server block. The order is fixed, whatever the Corefile says:
//! cache, rewrite, autopath, hosts, kubernetes, forward.

use std::net::IpAddr;

use podlab_engine::SimDuration;

use super::corefile::{Block, CorefileError, Directive, is_in_zone};
use super::kubernetes::Kubernetes;
use super::rewrite::Rewrite;

/// Default cache TTLs in seconds. Source: `plugin/cache`, `maxTTL` and `maxNTTL`.
const CACHE_SUCCESS: u64 = 3_600;
const CACHE_DENIAL: u64 = 1_800;
/// Source: `plugin/reload`, `defaultInterval` and `minInterval`.
const RELOAD_SECONDS: u64 = 30;
const MIN_RELOAD_SECONDS: u64 = 2;
/// Plugins that are accepted without a warning and need no further modelling.
const NO_OP_PLUGINS: &[&str] = &[
    "errors",
    "health",
    "ready",
    "prometheus",
    "loop",
    "loadbalance",
    "bind",
    "debug",
    "pprof",
    "metadata",
    "bufsize",
    "timeouts",
    "multisocket",
    "minimal",
    "cancel",
    "nsid",
    "root",
];

/// A configured server block.
#[derive(Clone, Debug, Default)]
pub(super) struct Chain {
    pub(super) zones: Vec<String>,
    /// `log`
    pub(super) logs_queries: bool,
    /// `errors`
    pub(super) logs_errors: bool,
    pub(super) cache: Option<CacheRules>,
    pub(super) rewrites: Vec<Rewrite>,
    /// `autopath @kubernetes`
    pub(super) autopath: bool,
    pub(super) hosts: Option<Hosts>,
    pub(super) kubernetes: Option<Kubernetes>,
    pub(super) forwards: Vec<Forward>,
    /// `reload`: the interval between Corefile checks.
    pub(super) reload: Option<SimDuration>,
    /// `loop`
    pub(super) detects_loops: bool,
    /// Directives that are present but not modelled.
    pub(super) ignored: Vec<String>,
}

/// `cache`
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CacheRules {
    pub(super) success: SimDuration,
    pub(super) denial: SimDuration,
    success_disabled_zones: Vec<String>,
    denial_disabled_zones: Vec<String>,
}

/// `hosts`
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Hosts {
    pub(super) lines: Vec<(IpAddr, Vec<String>)>,
    pub(super) falls_through: bool,
}

/// `forward`
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Forward {
    pub(super) zone: String,
    pub(super) servers: Vec<IpAddr>,
    pub(super) except: Vec<String>,
}

impl Chain {
    /// `resolv` lists the name servers in CoreDNS's own `/etc/resolv.conf`.
    pub(super) fn from_block(block: &Block, resolv: &[IpAddr]) -> Result<Self, CorefileError> {
        let mut chain = Self { zones: block.zones.clone(), ..Self::default() };
        for directive in &block.plugins {
            match directive.name.as_str() {
                "log" => chain.logs_queries = true,
                "errors" => chain.logs_errors = true,
                "loop" => chain.detects_loops = true,
                "cache" => chain.cache = Some(CacheRules::from_directive(directive)),
                "rewrite" => match Rewrite::from_directive(directive) {
                    Some(rewrite) => chain.rewrites.push(rewrite),
                    None => chain.ignored.push(format!("rewrite {}", directive.args.join(" "))),
                },
                "autopath" => {
                    chain.autopath = directive.args.iter().any(|arg| arg == "@kubernetes")
                }
                "hosts" => chain.hosts = Some(Hosts::from_directive(directive)),
                "kubernetes" => {
                    chain.kubernetes = Some(Kubernetes::from_directive(directive, &block.zones))
                }
                "forward" => chain.forwards.push(Forward::from_directive(directive, resolv)?),
                "reload" => chain.reload = Some(reload_interval(directive)?),
                name if NO_OP_PLUGINS.contains(&name) => {}
                name => chain.ignored.push(name.to_owned()),
            }
        }
        Ok(chain)
    }

    /// The first `forward` rule that matches the name.
    pub(super) fn forward_for(&self, name: &str) -> Option<&Forward> {
        self.forwards.iter().find(|forward| {
            is_in_zone(name, &forward.zone)
                && !forward.except.iter().any(|zone| is_in_zone(name, zone))
        })
    }
}

impl CacheRules {
    fn from_directive(directive: &Directive) -> Self {
        // `cache 30` caps both TTLs; the lines of its block override that.
        let first = directive.args.first().and_then(|arg| parse_seconds(arg));
        let mut rules = Self {
            success: SimDuration::from_secs(first.unwrap_or(CACHE_SUCCESS)),
            denial: SimDuration::from_secs(first.unwrap_or(CACHE_DENIAL)),
            success_disabled_zones: Vec::new(),
            denial_disabled_zones: Vec::new(),
        };

        for line in &directive.lines {
            let args: Vec<&str> = line.iter().map(String::as_str).collect();
            match args.as_slice() {
                ["disable", "success", names @ ..] => {
                    rules.success_disabled_zones = zones_or_root(names)
                }
                ["disable", "denial", names @ ..] => {
                    rules.denial_disabled_zones = zones_or_root(names)
                }
                // The first argument is the capacity, which is not modelled.
                ["success", _, ttl, ..] => {
                    rules.success = parse_seconds(ttl).map_or(rules.success, SimDuration::from_secs)
                }
                ["denial", _, ttl, ..] => {
                    rules.denial = parse_seconds(ttl).map_or(rules.denial, SimDuration::from_secs)
                }
                _ => {}
            }
        }
        rules
    }

    /// The cache TTL for a response; zero disables caching.
    pub(super) fn ttl(&self, name: &str, is_success: bool) -> SimDuration {
        let (ttl, disabled_zones) = if is_success {
            (self.success, &self.success_disabled_zones)
        } else {
            (self.denial, &self.denial_disabled_zones)
        };
        if disabled_zones.iter().any(|zone| is_in_zone(name, zone)) {
            SimDuration::ZERO
        } else {
            ttl
        }
    }
}

impl Hosts {
    fn from_directive(directive: &Directive) -> Self {
        let mut hosts = Self::default();
        for line in &directive.lines {
            let Some((first, names)) = line.split_first() else { continue };
            if let Ok(ip) = first.parse() {
                let names =
                    names.iter().map(|name| name.trim_end_matches('.').to_ascii_lowercase());
                hosts.lines.push((ip, names.collect()));
            } else if first == "fallthrough" {
                hosts.falls_through = true;
            }
        }
        hosts
    }
}

impl Forward {
    fn from_directive(directive: &Directive, resolv: &[IpAddr]) -> Result<Self, CorefileError> {
        let Some((zone, to)) = directive.args.split_first().filter(|(_, to)| !to.is_empty()) else {
            return Err(CorefileError::at(
                directive.line,
                "Wrong argument count or unexpected line ending after 'forward'",
            ));
        };

        let mut forward =
            Self { zone: zone.trim_end_matches('.').to_ascii_lowercase(), ..Self::default() };
        for arg in to {
            // A path stands for the servers in that file, which is taken to be `/etc/resolv.conf`.
            if arg.starts_with('/') {
                forward.servers.extend(resolv);
                continue;
            }

            // A scheme and a port, as in `tls://9.9.9.9:853`, are dropped. The whole text is tried
            // first, since an IPv6 address has colons too.
            let address = arg.split_once("://").map_or(arg.as_str(), |(_, rest)| rest);
            let address = address.parse().ok().or_else(|| address.split_once(':')?.0.parse().ok());
            let Some(address) = address else {
                let message = format!("not an IP address or file: \"{arg}\"");
                return Err(CorefileError::at(directive.line, message));
            };
            forward.servers.push(address);
        }

        let except =
            directive.lines.iter().filter(|line| line.first().is_some_and(|arg| arg == "except"));
        forward.except = except
            .flat_map(|line| line[1..].iter().map(|zone| zone.trim_end_matches('.').into()))
            .collect();
        Ok(forward)
    }
}

/// An empty list stands for the root zone, and so for all names.
fn zones_or_root(names: &[&str]) -> Vec<String> {
    if names.is_empty() {
        return vec![String::new()];
    }
    names.iter().map(|zone| zone.trim_end_matches('.').to_owned()).collect()
}

fn reload_interval(directive: &Directive) -> Result<SimDuration, CorefileError> {
    let seconds =
        directive.args.first().and_then(|arg| parse_seconds(arg)).unwrap_or(RELOAD_SECONDS);
    if seconds < MIN_RELOAD_SECONDS {
        let message = format!("interval value must be greater or equal to {MIN_RELOAD_SECONDS}s");
        return Err(CorefileError::of_plugin("reload", &message));
    }
    Ok(SimDuration::from_secs(seconds))
}

/// `30` or `30s`, `5m`.
fn parse_seconds(arg: &str) -> Option<u64> {
    podlab_machine::image::spec::parse_duration(arg).map(SimDuration::as_secs)
}

#[cfg(test)]
mod tests {
    #[test]
    fn durations_have_units() {
        assert_eq!(
            ["30", "1h", "1m30s", "cluster.local"].map(super::parse_seconds),
            [Some(30), Some(3_600), Some(90), None]
        );
    }

    #[test]
    fn a_reload_interval_below_two_seconds_is_an_error() {
        let reload = |interval: &str| {
            let blocks =
                crate::dns::corefile::parse(&format!(". {{\nreload {interval}\n}}")).unwrap();
            super::Chain::from_block(&blocks[0], &[])
                .map(|chain| chain.reload)
                .map_err(|error| error.to_string())
        };
        assert_eq!(reload("2s"), Ok(Some(super::SimDuration::from_secs(2))));
        for interval in ["0s", "500ms", "1s"] {
            let error = "plugin/reload: interval value must be greater or equal to 2s";
            assert_eq!(reload(interval), Err(error.to_owned()));
        }
    }
}
