//! The repair queue: a broken server needs a ticket, a spare part and a technician.

use std::collections::VecDeque;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use podlab_engine::{SimDuration, SimTime, SortedMap};

use super::RepairSpec;

/// The part of a server that breaks.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "lowercase")]
pub enum Part {
    /// The mainboard, which stands for everything but the disk.
    #[default]
    Board,
    /// The new one has no images on it.
    Disk,
}

impl Part {
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Board => "board",
            Self::Disk => "disk",
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Ticket {
    /// The position in [`Hall::servers`](super::Hall::servers).
    pub server: usize,
    pub part: Part,
    pub failed_at: SimTime,
    pub state: TicketState,
}

impl Ticket {
    fn is_done(&self, now: SimTime) -> bool {
        matches!(self.state, TicketState::InRepair { until } if until <= now)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TicketState {
    Unreported,
    Queued,
    InRepair { until: SimTime },
}

#[derive(Clone, Debug)]
pub struct RepairQueue {
    /// One for each broken server, oldest first.
    pub tickets: Vec<Ticket>,
    pub is_automatic: bool,
    pub repaired: u32,
    spares: SortedMap<Part, u32>,
    /// By time of arrival.
    pub(super) orders: VecDeque<(SimTime, Part, u32)>,
}

impl RepairQueue {
    pub(super) fn new(spec: &RepairSpec) -> Self {
        let spares = [(Part::Board, spec.boards), (Part::Disk, spec.disks)].into();
        Self {
            tickets: Vec::new(),
            is_automatic: spec.automatic,
            repaired: 0,
            spares,
            orders: VecDeque::new(),
        }
    }

    #[must_use]
    pub fn spares(&self, part: Part) -> u32 {
        self.spares[&part]
    }

    /// Returns the finished repairs.
    pub(super) fn advance(&mut self, spec: &RepairSpec, now: SimTime) -> Vec<Ticket> {
        let arrived = self.orders.partition_point(|(at, ..)| *at <= now);
        for (_, part, count) in self.orders.drain(..arrived) {
            self.spares.insert(part, self.spares[&part].saturating_add(count));
        }

        let done: Vec<Ticket> = self.tickets.extract_if(.., |ticket| ticket.is_done(now)).collect();
        self.repaired += done.len() as u32;

        self.assign_technicians(spec, now);
        done
    }

    fn assign_technicians(&mut self, spec: &RepairSpec, now: SimTime) {
        let mut busy = self
            .tickets
            .iter()
            .filter(|ticket| matches!(ticket.state, TicketState::InRepair { .. }))
            .count();
        for ticket in &mut self.tickets {
            if self.is_automatic && ticket.state == TicketState::Unreported {
                ticket.state = TicketState::Queued;
            }

            // A ticket whose part is out of stock does not hold up those behind ticket.
            let spares = self.spares[&ticket.part];
            if ticket.state == TicketState::Queued && spares > 0 && busy < spec.technicians as usize
            {
                self.spares.insert(ticket.part, spares - 1);
                ticket.state = TicketState::InRepair {
                    until: now + SimDuration::from_secs(spec.repair_seconds.into()),
                };
                busy += 1;
            }
        }
    }
}
