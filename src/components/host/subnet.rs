//! The range of the addresses of Pods.

use std::fmt;
use std::net::Ipv4Addr;

use crate::kubeadm::setup::workflow::{Attempt, Failure};

/// Source: the default of `--node-cidr-mask-size`.
pub const NODE_LENGTH: u8 = 24;
/// The addresses of the machines, and those of Services.
const TAKEN: [Subnet; 2] = [
    Subnet { address: Ipv4Addr::new(10, 0, 0, 0), length: 16 },
    Subnet { address: Ipv4Addr::new(10, 96, 0, 0), length: 12 },
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Subnet {
    pub address: Ipv4Addr,
    pub length: u8,
}

impl Subnet {
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (address, length) = text.split_once('/')?;
        let length: u8 = length.parse().ok().filter(|length| *length <= 32)?;
        let address: Ipv4Addr = address.parse().ok()?;
        let mask = u32::MAX.checked_shl(u32::from(32 - length)).unwrap_or(0);
        Some(Self { address: Ipv4Addr::from_bits(address.to_bits() & mask), length })
    }

    #[must_use]
    pub fn contains(self, other: Self) -> bool {
        let difference = self.address.to_bits() ^ other.address.to_bits();
        self.length <= other.length && difference.leading_zeros() >= u32::from(self.length)
    }

    /// Fails if the Pods cannot have this range in podlab.
    pub(crate) fn check_free(self) -> Attempt {
        match TAKEN.into_iter().find(|taken| taken.contains(self) || self.contains(*taken)) {
            Some(taken) => Err(Failure::NotModelled(format!(
                "a Pod network that overlaps {taken} is not modelled; machines and Services are in {} and {}",
                TAKEN[0], TAKEN[1]
            ))),
            None => Ok(()),
        }
    }
}

impl fmt::Display for Subnet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.address, self.length)
    }
}
