//! Formats etcd responses as `etcdctl` prints them. Source: recordings of a real one; for the
//! columns of 3.6 its `printer.go`.

use serde_json::{Value, json};

use super::options::{Format, Options};
use podlab_machine::data::etcd::{Call, Entry, EtcdResponse, Member, MemberStatus, Snapshot};

/// Bytes as `go-humanize` writes them.
pub(super) fn human_size(bytes: u64) -> String {
    let units = ["B", "kB", "MB", "GB", "TB"];
    let mut size = bytes as f64;
    let mut unit = 0;
    while size >= 1_000.0 && unit + 1 < units.len() {
        (size, unit) = (size / 1_000.0, unit + 1);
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
    let trimmed = |whole: u64, rest: u64, places: usize| {
        let rest = format!("{rest:0places$}");
        let rest = rest.trim_end_matches('0');
        if rest.is_empty() { whole.to_string() } else { format!("{whole}.{rest}") }
    };
    match micros {
        0..1_000 => format!("{micros}µs"),
        1_000..1_000_000 => trimmed(micros / 1_000, micros % 1_000, 3) + "ms",
        _ => trimmed(micros / 1_000_000, micros % 1_000_000, 6) + "s",
    }
}

/// A framed table with centred headers and right-aligned cells.
pub(super) fn table(header: &[&str], rows: &[Vec<String>]) -> String {
    let widest = |at: usize| rows.iter().map(|row| row[at].chars().count()).max().unwrap_or(0);
    let widths: Vec<usize> =
        header.iter().enumerate().map(|(at, name)| name.len().max(widest(at))).collect();

    let rule: String =
        widths.iter().map(|width| format!("+{}", "-".repeat(width + 2))).collect::<String>()
            + "+\n";
    let names = header.iter().zip(&widths).map(|(name, width)| {
        let free = width - name.len();
        format!("| {}{}{} ", " ".repeat(free / 2), name.to_uppercase(), " ".repeat(free - free / 2))
    });
    let line = |row: &Vec<String>| {
        row.iter()
            .zip(&widths)
            .map(|(cell, width)| format!("| {cell:>width$} "))
            .collect::<String>()
            + "|\n"
    };

    let names = names.collect::<String>() + "|\n";
    format!("{rule}{names}{rule}{}{rule}", rows.iter().map(line).collect::<String>())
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
        let one = |(endpoint, item): &(String, MemberStatus)| {
            json!({"Endpoint": endpoint, "Status": {
                "header": {"member_id": item.id, "revision": item.revision, "raft_term": item.term},
                "version": item.version, "dbSize": item.size.0, "leader": item.leader, "raftIndex": item.index.0, "raftTerm": item.term,
                "raftAppliedIndex": item.index.1, "dbSizeInUse": item.size.1, "dbSizeQuota": item.quota}})
        };
        return format!("{}\n", Value::from(found.iter().map(one).collect::<Vec<_>>()));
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

    let row = |(endpoint, item): &(String, MemberStatus)| {
        let (size, used) = item.size;
        let free = 100 - (used * 100).checked_div(size).unwrap_or(100).min(100);
        let minor = item.version.rsplit_once('.').map_or("", |(minor, _)| minor);
        vec![
            endpoint.clone(),
            format!("{:x}", item.id),
            item.version.clone(),
            format!("{minor}.0"),
            human_size(size),
            human_size(used),
            format!("{free}%"),
            human_size(item.quota),
            (item.leader == item.id).to_string(),
            item.is_learner.to_string(),
            item.term.to_string(),
            item.index.0.to_string(),
            item.index.1.to_string(),
            item.errors.join(", "),
            String::new(),
            "false".into(),
        ]
    };
    format_rows(&header, &found.iter().map(row).collect::<Vec<_>>(), format)
}

pub(super) fn format_response(call: &Call, said: &EtcdResponse, options: &Options) -> String {
    match said {
        EtcdResponse::Members(members) => self::members(members, options.format),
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

fn members(members: &[Member], format: Format) -> String {
    let peers = |item: &Member| format!("https://{}:2380", item.address);
    let clients = |item: &Member| format!("https://{}:2379", item.address);

    if format == Format::Json {
        let one = |item: &Member| json!({"ID": item.id, "name": item.name, "peerURLs": [peers(item)], "clientURLs": [clients(item)]});
        return format!("{}\n", json!({"members": members.iter().map(one).collect::<Vec<_>>()}));
    }

    let header = ["ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner"];
    let row = |item: &Member| {
        let id = format!("{:x}", item.id);
        // A member that was added but has not started has no name yet.
        let (status, clients) = if item.name.is_empty() {
            ("unstarted", String::new())
        } else {
            ("started", clients(item))
        };
        vec![
            id,
            status.into(),
            item.name.clone(),
            peers(item),
            clients,
            item.is_learner.to_string(),
        ]
    };
    format_rows(&header, &members.iter().map(row).collect::<Vec<_>>(), format)
}

fn format_entries(entries: &[Entry], count: usize, revision: u64, options: &Options) -> String {
    use base64::Engine;
    let encoded = |text: &str| base64::engine::general_purpose::STANDARD.encode(text);
    match options.format {
        Format::Json => {
            let one = |item: &Entry| {
                json!({"key": encoded(&item.key), "create_revision": item.revisions.0, "mod_revision": item.revisions.1,
                    "version": item.version, "value": encoded(&item.value)})
            };
            let all: Vec<Value> =
                if options.only_count { Vec::new() } else { entries.iter().map(one).collect() };
            format!("{}\n", json!({"header": {"revision": revision}, "kvs": all, "count": count}))
        }
        Format::Fields => {
            let one = |item: &Entry| {
                format!(
                    "\"Key\" : {:?}\n\"CreateRevision\" : {}\n\"ModRevision\" : {}\n\"Version\" : {}\n\"Value\" : {:?}\n\"Lease\" : 0\n",
                    item.key, item.revisions.0, item.revisions.1, item.version, item.value
                )
            };
            let all: String =
                if options.only_count { String::new() } else { entries.iter().map(one).collect() };
            format!(
                "\"Revision\" : {revision}\n{all}\"More\" : {}\n\"Count\" : {count}\n",
                count > entries.len()
            )
        }
        _ if options.only_count => String::new(),
        _ => {
            let one = |item: &Entry| match (options.only_keys, options.only_values) {
                (true, _) => format!("{}\n\n", item.key),
                (_, true) => format!("{}\n", item.value),
                _ => format!("{}\n{}\n", item.key, item.value),
            };
            entries.iter().map(one).collect()
        }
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
