//! The `hall:` section of a cluster's description.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::rack::Rack;
use crate::spec::NodePool;

/// A room of racks. Its servers join the cluster in addition to `nodes`; the third one of rack 117
/// is `r117-3`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct HallSpec {
    /// The number of rows.
    pub rows: u32,
    /// The number of racks in each row.
    pub racks_per_row: u32,
    /// The number of servers in each rack.
    pub servers_per_rack: u32,
    /// The number of the first rack.
    pub first_rack: u32,
    /// So many consecutive racks share a power distribution unit.
    pub racks_per_pdu: u32,
    /// So many consecutive rows share their cooling.
    pub rows_per_cooling_zone: u32,
    /// Racks that are connected to feed A only.
    pub single_feed_racks: Vec<u32>,
    /// The racks of `master-1`, `master-2`, …; those not listed stand outside the hall.
    pub control_plane_racks: Vec<u32>,
    /// What Pods may use on each server, over the defaults of a node pool.
    pub allocatable: BTreeMap<String, String>,
    /// Labels of every server, in addition to those of its place.
    pub labels: BTreeMap<String, String>,
    /// Hardware fails this many times as often as in reality; never with 0.
    pub ageing: u32,
    /// Technicians and spare parts.
    pub repair: RepairSpec,
    /// Kernel versions with which a server boots but has no network.
    pub faulty_kernels: Vec<String>,
    /// An image registry that runs in the hall itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub registry: Option<RegistrySpec>,
}

/// How broken servers are repaired.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct RepairSpec {
    /// Whether a broken server enters the queue without `dcim repair`.
    pub automatic: bool,
    /// Each repairs one server at a time.
    pub technicians: u32,
    /// Mainboards in stock.
    pub boards: u32,
    /// Disks in stock.
    pub disks: u32,
    /// How long one repair takes.
    pub repair_seconds: u32,
    /// How long ordered parts take to arrive.
    pub delivery_seconds: u32,
}

/// An image registry that, once it has started, answers only while one of its containers runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct RegistrySpec {
    /// As in image names: `registry.hall.example`.
    pub host: String,
    /// The namespace that holds its Pods and no others.
    pub namespace: String,
}

impl Default for HallSpec {
    /// 5,000 servers in 200 racks: the largest cluster that Kubernetes supports.
    fn default() -> Self {
        Self {
            rows: 10,
            racks_per_row: 20,
            servers_per_rack: 25,
            first_rack: 1,
            racks_per_pdu: 20,
            rows_per_cooling_zone: 2,
            single_feed_racks: Vec::new(),
            control_plane_racks: Vec::new(),
            allocatable: BTreeMap::new(),
            labels: BTreeMap::new(),
            ageing: 1,
            repair: RepairSpec::default(),
            faulty_kernels: Vec::new(),
            registry: None,
        }
    }
}

impl Default for RepairSpec {
    /// Parts for about a week of the full hall.
    fn default() -> Self {
        Self {
            automatic: true,
            technicians: 2,
            boards: 55,
            disks: 5,
            repair_seconds: 3_600,
            delivery_seconds: 86_400,
        }
    }
}

impl HallSpec {
    #[must_use]
    pub(crate) fn server_count(&self) -> u64 {
        (u64::from(self.rows) * u64::from(self.racks_per_row))
            .saturating_mul(self.servers_per_rack.into())
    }

    pub(crate) fn check(&self, control_planes: u32) -> Result<(), String> {
        let ranges = [
            ("rows", self.rows, 1..=50),
            ("racksPerRow", self.racks_per_row, 1..=50),
            ("serversPerRack", self.servers_per_rack, 1..=48),
            ("firstRack", self.first_rack, 1..=999),
            ("racksPerPdu", self.racks_per_pdu, 1..=2_500),
            ("rowsPerCoolingZone", self.rows_per_cooling_zone, 1..=50),
            ("ageing", self.ageing, 0..=1_000_000),
        ];
        if let Some((field, value, range)) =
            ranges.iter().find(|(_, value, range)| !range.contains(value))
        {
            return Err(format!(
                "{field} cannot be {value}; write a number from {} to {}",
                range.start(),
                range.end()
            ));
        }

        if self.control_plane_racks.len() > control_planes as usize {
            return Err(format!(
                "controlPlaneRacks has too many entries for controlPlanes: {control_planes}"
            ));
        }

        let first = self.first_rack;
        let last = self.first_rack + self.rows * self.racks_per_row - 1;
        let mut named = self.single_feed_racks.iter().chain(&self.control_plane_racks);
        match named.find(|rack| !(first..=last).contains(rack)) {
            Some(rack) => Err(format!("there is no rack {rack}; the racks are {first} to {last}")),
            None => Ok(()),
        }
    }

    pub(super) fn racks(&self) -> impl Iterator<Item = Rack> {
        (0..self.rows * self.racks_per_row).map(|position| Rack::new(self, position))
    }

    /// One pool for each rack of a checked spec.
    pub(crate) fn pools(&self) -> impl Iterator<Item = NodePool> {
        self.racks().map(|rack| {
            // A pool of one would keep its bare name.
            let slot = if self.servers_per_rack == 1 { "-1" } else { "" };
            let name = format!("r{}{slot}", rack.number);
            let mut labels = self.labels.clone();
            labels.extend(rack.labels());
            let mut pool =
                NodePool { name, count: self.servers_per_rack, labels, ..NodePool::default() };
            pool.allocatable.extend(self.allocatable.clone());
            pool
        })
    }

    pub(crate) fn control_plane_labels(
        &self,
        index: usize,
    ) -> impl Iterator<Item = (String, String)> {
        let rack = self.control_plane_racks.get(index);
        rack.into_iter().flat_map(|number| Rack::new(self, number - self.first_rack).labels())
    }
}
