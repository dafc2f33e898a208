//! `podlab proxies`: what it costs to lead connections to the endpoints of Services, by the mode of
//! kube-proxy and by size.

use std::io::Write;

use serde_json::{Value, json};

use podlab_cluster::Delays;
use podlab_engine::SimDuration;
use podlab_printers::tabwriter::TableWriter;
use podlab_session::{ProxyCost, compare_proxies};

use super::args::{self, Format};
use super::failure::Failure;

/// Prints the comparison.
///
/// # Errors
/// When it cannot be written.
pub(crate) fn proxies(args: &args::Proxies, out: &mut dyn Write) -> Result<u8, Failure> {
    let hop = SimDuration::from_micros(Delays::default().network);
    let sizes = args
        .services
        .iter()
        .map(|services| (*services, compare_proxies(*services, args.endpoints, hop)));

    if args.output == Format::Json {
        let mut rows = Vec::new();
        for (services, costs) in sizes {
            rows.extend(costs.iter().map(|cost| json_row(services, cost)));
        }
        writeln!(out, "{}", json!(rows))?;
        return Ok(0);
    }

    let mut table = vec![
        ["SERVICES", "WAY", "RECORDS", "ONE CHANGE", "FIRST PACKET"].map(str::to_owned).to_vec(),
    ];
    for (services, costs) in sizes {
        table.extend(costs.iter().map(|cost| {
            let change = format_duration(cost.sync_time);
            let first = format_duration(cost.first_packet_latency);
            vec![
                services.to_string(),
                cost.method.to_owned(),
                cost.rule_count.to_string(),
                change,
                format!("+{first}"),
            ]
        }));
    }

    write!(out, "{}", TableWriter::new().rows(&table))?;
    writeln!(
        out,
        "iptables, ipvs, nftables: kube-proxy's modes, on every node. balancer: HAProxy or an Ingress controller."
    )?;
    Ok(0)
}

fn json_row(services: u64, cost: &ProxyCost) -> Value {
    json!({
        "services": services,
        "way": cost.method,
        "records": cost.rule_count,
        "changeMicros": cost.sync_time.as_micros(),
        "firstPacketMicros": cost.first_packet_latency.as_micros(),
    })
}

/// Writes a duration in the largest of µs, ms and s that fits.
fn format_duration(span: SimDuration) -> String {
    match span.as_micros() {
        micros @ 0..1_000 => format!("{micros}us"),
        micros @ 1_000..1_000_000 => format!("{}.{}ms", micros / 1_000, micros % 1_000 / 100),
        micros => format!("{}.{}s", micros / 1_000_000, micros % 1_000_000 / 100_000),
    }
}
