//! The tables that `dcim` prints.

use std::collections::{BTreeMap, BTreeSet};

use podlab_engine::{SimDuration, SimTime};

use super::{Hall, Part, Rack, ServerState, Ticket, TicketState, Unit};

/// Aligns lines of tab-separated cells.
fn table(header: &str, rows: impl Iterator<Item = String>) -> String {
    let lines: Vec<String> = [header.to_owned()].into_iter().chain(rows).collect();
    let mut widths = vec![0; header.split('\t').count()];
    for line in &lines {
        for (width, cell) in widths.iter_mut().zip(line.split('\t')) {
            *width = cell.len().max(*width);
        }
    }

    let mut text = String::new();
    for line in &lines {
        let cells: Vec<String> =
            line.split('\t').zip(&widths).map(|(cell, width)| format!("{cell:width$}")).collect();
        text += cells.join("  ").trim_end();
        text.push('\n');
    }
    text
}

fn listed(items: impl Iterator<Item = String>) -> String {
    items.reduce(|list, item| list + ", " + &item).unwrap_or_else(|| "<none>".to_owned())
}

fn listed_units(units: &BTreeSet<Unit>) -> String {
    listed(units.iter().map(Unit::to_string))
}

fn whole_seconds(span: SimDuration) -> SimDuration {
    SimDuration::from_secs(span.as_secs())
}

impl Hall {
    /// How many servers are in each state.
    #[must_use]
    pub fn state_counts(&self) -> BTreeMap<ServerState, usize> {
        let mut counts = BTreeMap::new();
        for server in &self.servers {
            *counts.entry(server.state).or_default() += 1;
        }
        counts
    }

    pub(super) fn status_report(&self) -> String {
        let servers = listed(
            self.state_counts().iter().map(|(state, count)| format!("{count} {}", state.as_str())),
        );
        let control_planes = (1..)
            .zip(&self.spec.control_plane_racks)
            .map(|(n, rack)| format!("master-{n} in rack-{rack}"));

        let mut rows = vec![
            format!("Failed:\t{}", listed_units(&self.failed)),
            format!("Switched off:\t{}", listed_units(&self.switched_off)),
        ];
        if !self.spec.control_plane_racks.is_empty() {
            rows.push(format!("Control plane:\t{}", listed(control_planes)));
        }
        if let (Some(registry), Some(is_up)) = (&self.spec.registry, self.registry_is_up) {
            rows.push(format!(
                "Registry:\t{} is {}",
                registry.host,
                if is_up { "up" } else { "down" }
            ));
        }
        table(&format!("Servers:\t{servers}"), rows.into_iter())
    }

    pub(super) fn rack_report(&self) -> String {
        let rows = self.racks.iter().map(|rack| {
            let Rack { number, pdu, cooling_zone, load, loss, .. } = rack;
            let up = self.servers_in(rack).iter().filter(|server| server.state.is_up()).count();
            let all = rack.servers.len();
            let celsius = rack.celsius();
            format!(
                "rack-{number}\t{up}/{all}\tpdu-{pdu}\tcooling-{cooling_zone}\t{celsius}C\t{load}%\t{loss}%" ) });
        table("NAME\tUP\tPOWER\tCOOLING\tAIR\tLOAD\tPACKET LOSS", rows)
    }

    pub(super) fn server_report(&self, servers: impl IntoIterator<Item = usize>) -> String {
        let servers = servers.into_iter().map(|index| &self.servers[index]);
        let rows = servers.map(|server| {
            format!(
                "{}\t{}\t{}%\t{}",
                server.name,
                server.state.as_str(),
                server.load,
                server.kernel
            )
        });
        table("NAME\tSTATE\tLOAD\tKERNEL", rows)
    }

    pub(super) fn repair_report(&self, now: SimTime) -> String {
        let queue = &self.repairs;
        let orders = queue.orders.iter().map(|(at, part, count)| {
            format!("{}s {count} in {}", part.as_str(), whole_seconds(at.since(now)))
        });

        format!(
            "{}In stock: boards {}, disks {}. Ordered: {}\nTechnicians: {}. Repaired: {}. Auto-repair: {}\n",
            table(
                "SERVER\tPART\tAGE\tSTATE",
                queue.tickets.iter().map(|ticket| self.ticket_row(ticket, now))
            ),
            queue.spares(Part::Board),
            queue.spares(Part::Disk),
            listed(orders),
            self.spec.repair.technicians,
            queue.repaired,
            if queue.is_automatic { "on" } else { "off" },
        )
    }

    fn ticket_row(&self, ticket: &Ticket, now: SimTime) -> String {
        let state = match ticket.state {
            TicketState::Unreported if !self.repairs.is_automatic => "not reported".to_owned(),
            TicketState::InRepair { until } => {
                format!("in repair, {} left", whole_seconds(until.since(now)))
            }
            _ if self.repairs.spares(ticket.part) == 0 => "waiting for a part".to_owned(),
            _ => "waiting for a technician".to_owned(),
        };
        let age = whole_seconds(now.since(ticket.failed_at));
        format!("{}\t{}\t{age}\t{state}", self.servers[ticket.server].name, ticket.part.as_str())
    }
}
