//! The query log format of CoreDNS.

use podlab_machine::cri::DnsOutcome;

use super::query::{Query, Reply};

/// As the plugin `log` writes it by default. Source: `plugin/log`, `CommonLogFormat`.
pub(super) fn log_line(query: &Query, reply: &Reply, port: u64) -> String {
    let (code, records) = match &reply.outcome {
        DnsOutcome::Records(records) => ("NOERROR", records.len()),
        DnsOutcome::NoSuchName(_) => ("NXDOMAIN", 0),
        DnsOutcome::ServerFailure => ("SERVFAIL", 0),
    };
    let from = query.from.map_or_else(|| "127.0.0.1".to_owned(), |ip| ip.to_string());
    // Header, name, type and class.
    let size = query.name.len() + 18;
    format!(
        "[INFO] {from}:{port} - {} \"{} IN {}. udp {size} false 512\" {code} qr,aa,rd {} 0.000151s",
        port * 13 % 65_536,
        query.record.as_str(),
        query.name,
        size + 16 * records
    )
}
