//! kube-proxy configuration.

use podlab_engine::SimDuration;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What kube-proxy programs: its `mode`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Mode {
    /// Chains of rules. A packet traverses one rule per Service port until one matches, and every
    /// change restores the whole table; endpoints are chosen at random.
    #[default]
    Iptables,
    /// Virtual servers of the kernel's load balancer, with constant-time lookup; endpoints are
    /// chosen round robin.
    Ipvs,
    /// Maps with constant-time lookup and incremental updates; endpoints are chosen at random.
    Nftables,
}

impl Mode {
    pub const ALL: [Self; 3] = [Self::Iptables, Self::Ipvs, Self::Nftables];

    /// Source: `pkg/proxy/apis/config/v1alpha1/defaults.go`, which has none for IPVS.
    pub(crate) const fn min_sync_period(self) -> SimDuration {
        match self {
            Self::Iptables | Self::Nftables => SimDuration::from_secs(1),
            Self::Ipvs => SimDuration::ZERO,
        }
    }

    /// As `--proxy-mode` names it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Iptables => "iptables",
            Self::Ipvs => "ipvs",
            Self::Nftables => "nftables",
        }
    }
}

/// The kube-proxy settings of every node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ProxySpec {
    /// The proxy mode: `iptables`, `ipvs` or `nftables`.
    pub mode: Mode,
    /// The size of each node's conntrack table (`nf_conntrack_max`); when it is full, new
    /// connections are dropped.
    pub conntrack_max: u32,
    /// The percentage of DNS lookups that lose a query, which the client retries after 5 s. Kernels
    /// before 5.0 drop one when two queries leave a socket at the same time;
    /// `options single-request-reopen` in a Pod's `dnsConfig` avoids the race.
    #[serde(skip_serializing_if = "is_zero")]
    pub dns_race: u32,
    /// Services of other teams, with ten endpoints each. They are not API objects, but every
    /// kube-proxy carries their rules and takes the time for them.
    #[serde(skip_serializing_if = "is_zero")]
    pub other_services: u32,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde hands a reference over")]
fn is_zero(number: &u32) -> bool {
    *number == 0
}

impl Default for ProxySpec {
    /// Source: `pkg/proxy/apis/config/v1alpha1/defaults.go`: 32768 connections a core, and at
    /// least 131072.
    fn default() -> Self {
        Self { mode: Mode::Iptables, conntrack_max: 131_072, dns_race: 0, other_services: 0 }
    }
}
