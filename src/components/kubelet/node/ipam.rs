//! Assigns addresses from the Pod CIDR of a node, as the `host-local` plugin does.

use std::net::{IpAddr, Ipv4Addr};

use podlab_engine::SortedSet;

/// The Pod addresses of one node.
#[derive(Clone, Debug, Default)]
pub struct Ipam {
    range: Option<Range>,
    /// The address that was handed out last. The search goes on from there, so that a released
    /// address is not used again at once.
    last: u32,
    taken: SortedSet<u32>,
}

/// The addresses of a CIDR.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Range {
    first: u32,
    size: u32,
}

impl Range {
    fn parse(cidr: &str) -> Option<Self> {
        let (address, length) = cidr.split_once('/')?;
        let address: Ipv4Addr = address.parse().ok()?;
        let length: u32 = length.parse().ok().filter(|length| (8..=30).contains(length))?;
        let size = 1_u32 << (32 - length);
        Some(Self { first: u32::from(address) & !(size - 1), size })
    }
}

impl Ipam {
    /// Sets the Pod CIDR of the node, such as `10.244.1.0/24`. An invalid one leaves the node
    /// without addresses.
    pub(crate) fn set_range(&mut self, cidr: &str) {
        let parsed = Range::parse(cidr);
        if parsed != self.range {
            self.range = parsed;
            self.last = parsed.map_or(0, |range| range.first + 1);
        }
    }

    #[must_use]
    pub(crate) fn has_range(&self) -> bool {
        self.range.is_some()
    }

    /// The next free address after the last one. `.1` is the bridge, so the first Pod gets `.2`.
    ///
    /// # Errors
    /// The message of the network plugin if all are taken.
    pub(crate) fn allocate(&mut self, plugin: &str) -> Result<IpAddr, String> {
        let Some(Range { first, size }) = self.range else {
            return Err("plugin type=\"flannel\" failed (add): loadFlannelSubnetEnv failed: open /run/flannel/subnet.env: no such file or directory".into());
        };

        // The range without the network address, the bridge and the broadcast address.
        let count = size - 3;
        let next = (1..=count)
            .map(|step| first + 2 + (self.last.saturating_sub(first + 2) + step) % count);
        let start = (self.last == first + 1).then_some(first + 2);
        let free = start.into_iter().chain(next).find(|address| !self.taken.contains(address));
        let Some(address) = free else {
            let low = Ipv4Addr::from(first + 1);
            let high = Ipv4Addr::from(first + size - 2);
            // Flannel delegates to the plugin `bridge`. The others call `host-local` themselves.
            let delegated = if plugin == "flannel" { "failed to delegate add: " } else { "" };
            return Err(format!(
                "plugin type=\"{plugin}\" failed (add): {delegated}failed to allocate for range 0: no IP addresses available in range set: {low}-{high}"
            ));
        };

        self.last = address;
        self.taken.insert(address);
        Ok(Ipv4Addr::from(address).into())
    }

    /// Marks an address as used by a Pod that was running before the kubelet started.
    pub fn reserve(&mut self, address: IpAddr) {
        if let IpAddr::V4(address) = address {
            self.taken.insert(address.into());
            self.last = self.last.max(address.into());
        }
    }

    pub fn release(&mut self, address: IpAddr) {
        if let IpAddr::V4(address) = address {
            self.taken.remove(&address.into());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_assigned_in_turn_until_none_is_left() {
        let mut ipam = Ipam::default();
        assert!(ipam.allocate("flannel").is_err());
        ipam.set_range("10.244.1.0/29");
        let taken: Vec<String> =
            (0..5).map(|_| ipam.allocate("flannel").unwrap().to_string()).collect();
        assert_eq!(taken, ["10.244.1.2", "10.244.1.3", "10.244.1.4", "10.244.1.5", "10.244.1.6"]);
        assert!(ipam.allocate("flannel").unwrap_err().contains("10.244.1.1-10.244.1.6"));
        ipam.release("10.244.1.3".parse().unwrap());
        assert_eq!(ipam.allocate("flannel").unwrap().to_string(), "10.244.1.3");
    }

    #[test]
    fn a_released_address_is_not_reused_at_once() {
        let mut ipam = Ipam::default();
        ipam.set_range("10.244.2.0/24");
        let first = ipam.allocate("flannel").unwrap();
        ipam.release(first);
        assert_eq!(ipam.allocate("flannel").unwrap().to_string(), "10.244.2.3");
    }
}
