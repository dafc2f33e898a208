//! A rack and its servers.

use std::ops::Range;
use std::sync::Arc;

use podlab_engine::SimTime;

use super::heat::{Air, Thermal};
use super::{HallSpec, Unit};
use crate::index::NodeIndex;
use crate::nodes::node::ClusterNode;

#[derive(Clone, Debug)]
pub struct Rack {
    pub number: u32,
    pub row: u32,
    pub pdu: u32,
    pub cooling_zone: u32,
    pub has_both_feeds: bool,
    /// Positions in [`Hall::servers`](super::Hall::servers).
    pub servers: Range<usize>,
    pub thermal: Thermal,
    /// The mean of its servers' loads, in percent.
    pub load: u32,
    /// Packets that its switch loses, in percent.
    pub loss: u32,
    pub(super) air: Air,
}

impl Rack {
    pub(super) fn new(spec: &HallSpec, position: u32) -> Self {
        let number = spec.first_rack + position;
        let row = position / spec.racks_per_row;
        let first = (position * spec.servers_per_rack) as usize;
        Self {
            number,
            row: row + 1,
            pdu: position / spec.racks_per_pdu + 1,
            cooling_zone: row / spec.rows_per_cooling_zone + 1,
            has_both_feeds: !spec.single_feed_racks.contains(&number),
            servers: first..first + spec.servers_per_rack as usize,
            thermal: Thermal::Normal,
            load: 0,
            loss: 0,
            air: Air::default(),
        }
    }

    #[must_use]
    pub fn celsius(&self) -> i64 {
        self.air.celsius()
    }

    /// The equipment that serves it.
    #[must_use]
    pub fn units(&self) -> [Unit; 7] {
        let cooling = Unit::Cooling(self.cooling_zone);
        let pdu = Unit::Pdu(self.pdu);
        [
            Unit::FeedA,
            Unit::FeedB,
            Unit::Uplink,
            cooling,
            pdu,
            Unit::Rack(self.number),
            Unit::Switch(self.number),
        ]
    }

    /// Kubernetes has no standard labels below the zone.
    pub(super) fn labels(&self) -> [(String, String); 5] {
        let labels = [
            ("rack", self.number.to_string()),
            ("row", self.row.to_string()),
            ("pdu", self.pdu.to_string()),
            ("cooling", self.cooling_zone.to_string()),
            ("feeds", if self.has_both_feeds { "ab" } else { "a" }.to_owned()),
        ];
        labels.map(|(key, value)| (format!("hall/{key}"), value))
    }
}

#[derive(Clone, Debug)]
pub struct Server {
    pub name: Arc<str>,
    /// The position in [`Hall::racks`](super::Hall::racks).
    pub rack: usize,
    pub state: ServerState,
    pub kernel: Arc<str>,
    /// The CPU that its running containers request, in percent of its own.
    pub load: u32,
    pub(super) node: NodeIndex,
    pub(super) is_broken: bool,
    /// The end of a reboot.
    pub(super) boots_at: Option<SimTime>,
}

impl Server {
    pub(super) fn new(rack: usize, index: NodeIndex, node: &ClusterNode) -> Self {
        Self {
            name: Arc::clone(&node.name),
            rack,
            state: ServerState::Running,
            kernel: node.config.info.kernel.as_str().into(),
            load: 0,
            node: index,
            is_broken: false,
            boots_at: None,
        }
    }
}

/// What a server's management controller reports, whatever Kubernetes believes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ServerState {
    Running,
    Throttled,
    NoNetwork,
    /// Powered off by `NodeDown` or `NodeShutdown`, although it could run.
    Off,
    Rebooting,
    Overheated,
    NoPower,
    Broken,
}

impl ServerState {
    #[must_use]
    pub(crate) fn is_on(self) -> bool {
        self.is_up() || self == Self::NoNetwork
    }

    /// Whether it can serve requests.
    #[must_use]
    pub fn is_up(self) -> bool {
        matches!(self, Self::Running | Self::Throttled)
    }

    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Running => "running",
            Self::Throttled => "throttled",
            Self::NoNetwork => "no-network",
            Self::Off => "off",
            Self::Rebooting => "rebooting",
            Self::Overheated => "overheated",
            Self::NoPower => "no-power",
            Self::Broken => "broken",
        }
    }
}
