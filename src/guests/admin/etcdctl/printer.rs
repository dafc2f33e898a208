//! Formats etcd responses as `etcdctl` prints them. Source: recordings of a real one; for the
//! columns of 3.6 its `printer.go`.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::options::{Format, Options};
use podlab_machine::data::etcd::{
    Call, Entry, EtcdResponse, Member, MemberStatus, PEER_PORT, PORT, Snapshot,
};

/// Bytes as `go-humanize` writes them.
pub(super) fn human_size(bytes: u64) -> String {
    let units = ["B", "kB", "MB", "GB", "TB"];
    let mut size = bytes as f64;
    let mut unit = 0;
    while size >= 1_000.0 && unit + 1 < units.len() {
        size /= 1_000.0;
        unit += 1;
    }

    let size = libm::floor(size * 10.0 + 0.5) / 10.0;
    if size < 10.0 && unit > 0 {
        format!("{size:.1} {}", units[unit])
    } else {
        format!("{size:.0} {}", units[unit])
    }
}

/// Formats like Go's `time.Duration`.
pub(super) fn format_duration(micros: u64) -> String {
    match micros {
        0..1_000 => format!("{micros}µs"),
        1_000..1_000_000 => decimal(micros / 1_000, micros % 1_000, 3) + "ms",
        _ => decimal(micros / 1_000_000, micros % 1_000_000, 6) + "s",
    }
}

/// A number whose fraction has `places` digits, without trailing zeros.
fn decimal(whole: u64, fraction: u64, places: usize) -> String {
    let fraction = format!("{fraction:0places$}");
    let fraction = fraction.trim_end_matches('0');
    if fraction.is_empty() { whole.to_string() } else { format!("{whole}.{fraction}") }
}

/// A framed table with centred headers and right-aligned cells.
pub(super) fn table(header: &[&str], rows: &[Vec<String>]) -> String {
    let mut widths: Vec<usize> = header.iter().map(|name| name.len()).collect();
    for row in rows {
        for (width, cell) in widths.iter_mut().zip(row) {
            *width = (*width).max(cell.chars().count());
        }
    }

    let mut rule = String::new();
    let mut names = String::new();
    for (name, width) in header.iter().zip(&widths) {
        rule += &format!("+{}", "-".repeat(width + 2));
        names += &format!("| {:^width$} ", name.to_uppercase());
    }

    let mut body = String::new();
    for row in rows {
        for (cell, width) in row.iter().zip(&widths) {
            body += &format!("| {cell:>width$} ");
        }
        body += "|\n";
    }
    format!("{rule}+\n{names}|\n{rule}+\n{body}{rule}+\n")
}

fn format_rows(header: &[&str], rows: &[Vec<String>], format: Format) -> String {
    match format {
        Format::Table => table(header, rows),
        _ => rows.iter().map(|row| row.join(", ") + "\n").collect(),
    }
}

/// `endpoint status`
pub(super) fn format_statuses(found: &[(String, MemberStatus)], format: Format) -> String {
    if format == Format::Json {
        let all = found.iter().map(|(endpoint, status)| status_json(endpoint, status));
        return format!("{}\n", all.collect::<Value>());
    }

    let header = [
        "endpoint",
        "ID",
        "version",
        "storage version",
        "db size",
        "in use",
        "percentage not in use",
        "quota",
        "is leader",
        "is learner",
        "raft term",
        "raft index",
        "raft applied index",
        "errors",
        "downgrade target version",
        "downgrade enabled",
    ];

    let rows: Vec<_> =
        found.iter().map(|(endpoint, status)| status_row(endpoint, status)).collect();
    format_rows(&header, &rows, format)
}

fn status_json(endpoint: &str, status: &MemberStatus) -> Value {
    let (size, used) = status.size;
    let (committed, applied) = status.index;
    json!({
        "Endpoint": endpoint,
        "Status": {
            "header": {"member_id": status.id, "revision": status.revision, "raft_term": status.term},
            "version": status.version,
            "dbSize": size,
            "leader": status.leader,
            "raftIndex": committed,
            "raftTerm": status.term,
            "raftAppliedIndex": applied,
            "dbSizeInUse": used,
            "dbSizeQuota": status.quota,
        },
    })
}

fn status_row(endpoint: &str, status: &MemberStatus) -> Vec<String> {
    let (size, used) = status.size;
    let (committed, applied) = status.index;
    let free = 100 - (used * 100).checked_div(size).unwrap_or(100).min(100);
    let minor = status.version.rsplit_once('.').map_or("", |(minor, _)| minor);

    vec![
        endpoint.to_owned(),
        format!("{:x}", status.id),
        status.version.clone(),
        format!("{minor}.0"),
        human_size(size),
        human_size(used),
        format!("{free}%"),
        human_size(status.quota),
        (status.leader == status.id).to_string(),
        status.is_learner.to_string(),
        status.term.to_string(),
        committed.to_string(),
        applied.to_string(),
        status.errors.join(", "),
        String::new(),
        "false".into(),
    ]
}

pub(super) fn format_response(call: &Call, response: &EtcdResponse, options: &Options) -> String {
    match response {
        EtcdResponse::Members(members) => format_members(members, options.format),
        EtcdResponse::MemberChanged { id, cluster, members } => {
            super::membership::format_change(call, *id, *cluster, members)
        }
        EtcdResponse::LeaderMoved { from, to } => {
            format!("Leadership transferred from {from:x} to {to:x}\n")
        }
        EtcdResponse::Range { revision, count, entries } => {
            format_entries(entries, *count, *revision, options)
        }
        EtcdResponse::Alarms(alarms) => alarms.iter().map(|alarm| format!("{alarm}\n")).collect(),
        EtcdResponse::Snapshot(item) => format_snapshot(item, options.format),
        EtcdResponse::Status(_) | EtcdResponse::Done | EtcdResponse::Failed(..) => String::new(),
    }
}

fn format_members(members: &[Member], format: Format) -> String {
    if format == Format::Json {
        let all: Value = members.iter().map(member_json).collect();
        return format!("{}\n", json!({"members": all}));
    }

    let header = ["ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner"];
    format_rows(&header, &members.iter().map(member_row).collect::<Vec<_>>(), format)
}

fn url(member: &Member, port: u16) -> String {
    format!("https://{}:{port}", member.address)
}

fn member_json(member: &Member) -> Value {
    json!({
        "ID": member.id,
        "name": member.name,
        "peerURLs": [url(member, PEER_PORT)],
        "clientURLs": [url(member, PORT)],
    })
}

fn member_row(member: &Member) -> Vec<String> {
    // A member that was added but has not started has no name yet.
    let is_started = !member.name.is_empty();
    vec![
        format!("{:x}", member.id),
        if is_started { "started" } else { "unstarted" }.into(),
        member.name.clone(),
        url(member, PEER_PORT),
        if is_started { url(member, PORT) } else { String::new() },
        member.is_learner.to_string(),
    ]
}

fn format_entries(entries: &[Entry], count: usize, revision: u64, options: &Options) -> String {
    let shown = if options.only_count { &[] } else { entries };
    match options.format {
        Format::Json => {
            let all: Value = shown.iter().map(entry_json).collect();
            format!("{}\n", json!({"header": {"revision": revision}, "kvs": all, "count": count}))
        }
        Format::Fields => {
            let all: String = shown.iter().map(entry_fields).collect();
            let has_more = count > entries.len();
            format!("\"Revision\" : {revision}\n{all}\"More\" : {has_more}\n\"Count\" : {count}\n")
        }
        Format::Simple | Format::Table => {
            shown.iter().map(|entry| entry_lines(entry, options)).collect()
        }
    }
}

fn entry_json(entry: &Entry) -> Value {
    let (created, modified) = entry.revisions;
    json!({
        "key": STANDARD.encode(&entry.key),
        "create_revision": created,
        "mod_revision": modified,
        "version": entry.version,
        "value": STANDARD.encode(&entry.value),
    })
}

fn entry_fields(entry: &Entry) -> String {
    let Entry { key, value, revisions: (created, modified), version } = entry;
    format!(
        "\"Key\" : {key:?}\n\"CreateRevision\" : {created}\n\"ModRevision\" : {modified}\n\"Version\" : {version}\n\"Value\" : {value:?}\n\"Lease\" : 0\n"
    )
}

fn entry_lines(entry: &Entry, options: &Options) -> String {
    if options.only_keys {
        // The value is left out, but its line stays.
        format!("{}\n\n", entry.key)
    } else if options.only_values {
        format!("{}\n", entry.value)
    } else {
        format!("{}\n{}\n", entry.key, entry.value)
    }
}

/// `snapshot status`
pub(super) fn format_snapshot(item: &Snapshot, format: Format) -> String {
    let row = vec![
        format!("{:x}", item.hash),
        item.revision.to_string(),
        item.keys.to_string(),
        human_size(item.size),
        "3.6.0".into(),
    ];
    format_rows(&["hash", "revision", "total keys", "total size", "version"], &[row], format)
}
