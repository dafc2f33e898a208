//! The flags of kube-controller-manager.

use std::net::Ipv4Addr;
use std::sync::Arc;

use podlab_model::jwt::Key;

/// The flags that podlab's clusters set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Options {
    /// `--cluster-cidr`: the range of all Pod addresses, as address and prefix length.
    pub cluster_cidr: (Ipv4Addr, u8),
    /// `--node-cidr-mask-size`: the prefix length of each node's range.
    pub node_mask: u8,
    /// `--root-ca-file`: the certificate that Pods trust, in PEM format.
    pub root_ca: Arc<str>,
    /// `--service-account-private-key-file`: the key that signs tokens of ServiceAccounts.
    pub signing_key: Key,
}

impl Options {
    /// The defaults, with a range that is large enough for this many nodes.
    #[must_use]
    pub fn for_nodes(nodes: usize) -> Self {
        let options = Self::default();
        let (_, cluster_mask) = options.cluster_cidr;
        let ranges = 1_usize << (options.node_mask - cluster_mask);
        if nodes <= ranges {
            return options;
        }
        Self { cluster_cidr: (Ipv4Addr::new(10, 128, 0, 0), 9), ..options }
    }
}

impl Default for Options {
    fn default() -> Self {
        Self {
            cluster_cidr: (Ipv4Addr::new(10, 244, 0, 0), 16),
            node_mask: 24,
            root_ca: Arc::default(),
            signing_key: Key::default(),
        }
    }
}
