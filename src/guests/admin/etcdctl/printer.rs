//! Formats etcd responses as `etcdctl` prints them. Source: recordings of a real one; for the
//! columns of 3.6 its `printer.go`.

use std::fmt::Display;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use podlab_machine::data::etcd::{
    Call, Entry, EtcdReply, EtcdResponse, Header, Member, MemberStatus, PEER_PORT, PORT, Snapshot,
};
use serde_json::{Value, json};

use super::options::{Format, Options, Subcommand};
use super::query::{Found, Shown};

const STORAGE_VERSION: &str = "3.6.0";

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
fn table(header: &[&str], rows: &[Vec<String>]) -> String {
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

/// The lines of `--write-out=fields`.
fn fields(pairs: &[(&str, &dyn Display)]) -> String {
    pairs.iter().map(|(name, value)| format!("{name:?} : {value}\n")).collect()
}

fn quoted(text: &str) -> String {
    format!("{text:?}")
}

fn quoted_bytes(bytes: &[u8]) -> String {
    match str::from_utf8(bytes) {
        Ok(text) if !text.contains('\0') => quoted(text),
        _ => format!("\"{}\"", bytes.escape_ascii()),
    }
}

/// The list of members has no revision.
fn header_fields(header: Header, revision: Option<u64>) -> String {
    let revision = revision.map(|it| fields(&[("Revision", &it)])).unwrap_or_default();
    fields(&[("ClusterID", &header.cluster), ("MemberID", &header.member)])
        + &revision
        + &fields(&[("RaftTerm", &header.term)])
}

fn header_json(header: Header, revision: Option<u64>) -> Value {
    let mut json = json!({"cluster_id": header.cluster, "member_id": header.member});
    if let Some(revision) = revision {
        json["revision"] = revision.into();
    }
    json["raft_term"] = header.term.into();
    json
}

pub(super) struct Health<'a> {
    pub(super) endpoint: &'a str,
    pub(super) took: String,
    pub(super) error: Option<&'a str>,
}

/// `endpoint health`, in a format other than the simple one.
pub(super) fn format_health(all: &[Health<'_>], format: Format) -> String {
    let mut objects = Vec::new();
    let mut lines = String::new();
    let mut rows = Vec::new();
    for Health { endpoint, took, error } in all {
        let is_healthy = error.is_none();
        let mut object = json!({"endpoint": endpoint, "health": is_healthy, "took": took});
        if let Some(error) = error {
            object["error"] = json!(error);
        }
        objects.push(object);

        let error = error.unwrap_or_default();
        lines += &fields(&[
            ("Endpoint", &quoted(endpoint)),
            ("Health", &is_healthy),
            ("Took", took),
            ("Error", &error),
        ]);
        lines.push('\n');
        rows.push(vec![
            (*endpoint).to_owned(),
            is_healthy.to_string(),
            took.clone(),
            error.to_owned(),
        ]);
    }

    match format {
        Format::Json => format!("{}\n", Value::Array(objects)),
        Format::Fields => lines,
        Format::Simple | Format::Table => table(&["endpoint", "health", "took", "error"], &rows),
    }
}

pub(super) struct EndpointStatus<'a> {
    pub(super) endpoint: &'a str,
    pub(super) header: Header,
    pub(super) status: &'a MemberStatus,
}

/// `endpoint status`
pub(super) fn format_statuses(found: &[EndpointStatus<'_>], format: Format) -> String {
    match format {
        Format::Json => return format!("{}\n", found.iter().map(status_json).collect::<Value>()),
        Format::Fields => return found.iter().map(status_fields).collect(),
        Format::Simple | Format::Table => {}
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

    let rows: Vec<_> = found.iter().map(|it| status_row(it.endpoint, it.status)).collect();
    format_rows(&header, &rows, format)
}

fn status_fields(&EndpointStatus { endpoint, header, status }: &EndpointStatus<'_>) -> String {
    let (size, used) = status.size;
    let (committed, applied) = status.index;
    let own = fields(&[
        ("Version", &quoted(&status.version)),
        ("StorageVersion", &quoted(STORAGE_VERSION)),
        ("DBSize", &size),
        ("DBSizeInUse", &used),
        ("DBSizeQuota", &status.quota),
        ("Leader", &status.leader),
        ("IsLearner", &status.is_learner),
        ("RaftIndex", &committed),
        ("RaftTerm", &status.term),
        ("RaftAppliedIndex", &applied),
        ("Errors", &format!("[{}]", status.errors.join(" "))),
        ("Endpoint", &quoted(endpoint)),
        ("DowngradeTargetVersion", &quoted("")),
        ("DowngradeEnabled", &false),
    ]);
    header_fields(header, Some(status.revision)) + &own + "\n"
}

fn status_json(&EndpointStatus { endpoint, header, status }: &EndpointStatus<'_>) -> Value {
    let (size, used) = status.size;
    let (committed, applied) = status.index;
    json!({
        "Endpoint": endpoint,
        "Status": {
            "header": header_json(header, Some(status.revision)),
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

    vec![
        endpoint.to_owned(),
        format!("{:x}", status.id),
        status.version.clone(),
        STORAGE_VERSION.to_owned(),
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

pub(super) fn format_reply(call: &Call, reply: &EtcdReply, options: &Options) -> Vec<u8> {
    let text = match &reply.response {
        EtcdResponse::Members(members) => format_members(members, reply.header, options.format),
        EtcdResponse::MemberChanged { id, cluster, members } => {
            super::membership::format_change(call, *id, *cluster, members)
        }
        EtcdResponse::LeaderMoved { from, to } => {
            format!("Leadership transferred from {from:x} to {to:x}\n")
        }
        EtcdResponse::Range { revision, count, entries } => {
            let Subcommand::Get(query) = &options.subcommand else { return Vec::new() };
            let found = query.select(entries, *count);
            return format_entries(&found, query.shown, reply.header, *revision, options.format);
        }
        EtcdResponse::Alarms(alarms) => alarms.iter().map(|alarm| format!("{alarm}\n")).collect(),
        EtcdResponse::Snapshot(item) => format_snapshot(item, options.format),
        EtcdResponse::Status(_) | EtcdResponse::Done | EtcdResponse::Failed(..) => String::new(),
    };
    text.into_bytes()
}

fn format_members(members: &[Member], header: Header, format: Format) -> String {
    match format {
        Format::Json => {
            let all: Value = members.iter().map(member_json).collect();
            return format!("{}\n", json!({"header": header_json(header, None), "members": all}));
        }
        Format::Fields => {
            return header_fields(header, None)
                + &members.iter().map(member_fields).collect::<String>();
        }
        Format::Simple | Format::Table => {}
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

fn member_fields(member: &Member) -> String {
    let mut text = fields(&[
        ("ID", &member.id),
        ("Name", &quoted(&member.name)),
        ("PeerURL", &quoted(&url(member, PEER_PORT))),
    ]);
    if !member.name.is_empty() {
        text += &fields(&[("ClientURL", &quoted(&url(member, PORT)))]);
    }
    text + &fields(&[("IsLearner", &member.is_learner)]) + "\n"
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

fn format_entries(
    found: &Found<'_>,
    shown: Shown,
    header: Header,
    revision: u64,
    format: Format,
) -> Vec<u8> {
    let entries = found.entries.iter().copied();
    match format {
        Format::Json => {
            // Go leaves out what is empty, false or zero.
            let mut json = json!({"header": header_json(header, Some(revision))});
            if !found.entries.is_empty() {
                json["kvs"] = entries.map(|entry| entry_json(entry, shown)).collect();
            }
            if found.has_more {
                json["more"] = true.into();
            }
            if found.count > 0 {
                json["count"] = found.count.into();
            }
            format!("{json}\n").into_bytes()
        }
        Format::Fields => {
            let text = header_fields(header, Some(revision))
                + &entries.map(|entry| entry_fields(entry, shown)).collect::<String>()
                + &fields(&[("More", &found.has_more), ("Count", &found.count)]);
            text.into_bytes()
        }
        Format::Simple | Format::Table => {
            entries.flat_map(|entry| entry_lines(entry, shown)).collect()
        }
    }
}

fn entry_json(entry: &Entry, shown: Shown) -> Value {
    let (created, modified) = entry.revisions;
    let mut json = json!({
        "key": STANDARD.encode(&entry.key),
        "create_revision": created,
        "mod_revision": modified,
        "version": entry.version,
    });
    if shown != Shown::Keys {
        json["value"] = STANDARD.encode(entry.bytes()).into();
    }
    json
}

fn entry_fields(entry: &Entry, shown: Shown) -> String {
    let Entry { key, revisions: (created, modified), version, .. } = entry;
    let value = if shown == Shown::Keys { &[] } else { entry.bytes() };
    fields(&[
        ("Key", &quoted(key)),
        ("CreateRevision", created),
        ("ModRevision", modified),
        ("Version", version),
        ("Value", &quoted_bytes(value)),
        ("Lease", &0),
    ])
}

fn entry_lines(entry: &Entry, shown: Shown) -> Vec<u8> {
    let key = entry.key.as_bytes();
    match shown {
        // The value is left out, but its line stays.
        Shown::Keys => [key, b"\n\n"].concat(),
        Shown::Values => [entry.bytes(), b"\n"].concat(),
        Shown::All | Shown::Count => [key, b"\n", entry.bytes(), b"\n"].concat(),
    }
}

pub(super) fn format_snapshot(item: &Snapshot, format: Format) -> String {
    let Snapshot { hash, revision, keys, size } = item;
    match format {
        Format::Json => {
            let json = json!({"hash": hash, "revision": revision, "totalKey": keys, "totalSize": size, "version": STORAGE_VERSION});
            format!("{json}\n")
        }
        Format::Fields => fields(&[
            ("Hash", hash),
            ("Revision", revision),
            ("Keys", keys),
            ("Size", size),
            ("Version", &STORAGE_VERSION),
        ]),
        Format::Simple | Format::Table => {
            let row = vec![
                format!("{hash:x}"),
                revision.to_string(),
                keys.to_string(),
                human_size(*size),
                STORAGE_VERSION.into(),
            ];
            format_rows(
                &["hash", "revision", "total keys", "total size", "version"],
                &[row],
                format,
            )
        }
    }
}
