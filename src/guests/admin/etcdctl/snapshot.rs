//! `etcdutl snapshot`: reads a snapshot file, and makes a data directory of it.

use podlab_engine::Sort;
use podlab_guest_common::json::to_json;
use podlab_machine::data::etcd::{DATABASE_FILE, Database, Entry, Restore, Snapshot};
use podlab_machine::fs::{Errno, View};
use podlab_machine::guest::{CommandError, format_time, unix_millis};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;
use podlab_pflag::{Ignored, Text, flags};

use super::membership::peer_address;
use super::{bad_arguments, usage_error, with_view};

/// Source: `etcdutl/etcdutl/snapshot_command.go`.
const DEFAULT_PEER_URL: &str = "http://localhost:2380";

flags! {
    pub(super) struct RestoreFlags {
        data_dir: Text,
        name: Text,
        initial_cluster: Text,
        initial_advertise_peer_urls: Text,
        bump_revision: Option<u64>,
        mark_compacted: bool,
        _initial_cluster_token: Text,
        _skip_hash_check: bool,
        _wal_dir: Ignored<Text>,
        _initial_memory_map_size: Ignored<Option<u64>>,
    }
}

/// The arguments of `etcdutl snapshot restore`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RestoreOptions {
    file: String,
    data_dir: String,
    peers: Vec<String>,
    bump: Option<u64>,
}

impl RestoreOptions {
    pub(super) fn parse(files: &[&str], flags: &RestoreFlags) -> Result<Self, CommandError> {
        let [file] = files else {
            return Err(bad_arguments("snapshot restore requires exactly one argument"));
        };

        let bump @ ..=Restore::BUMP_MAX = flags.bump_revision.unwrap_or(0) else {
            let max = Restore::BUMP_MAX;
            return Err(usage_error(format!("podlab: --bump-revision takes a number up to {max}")));
        };
        if (bump > 0) != flags.mark_compacted {
            return Err(bad_arguments("--mark-compacted required if --revision-bump > 0"));
        }

        let name = flags.name.non_empty().unwrap_or("default");
        let alone = format!("default={DEFAULT_PEER_URL}");
        let cluster = flags.initial_cluster.non_empty().unwrap_or(&alone);
        let members =
            cluster.split(',').map(|member| member.split_once('=').unwrap_or(("", member)));
        let Some((_, own_url)) = members.clone().find(|(member, _)| *member == name) else {
            return Err(usage_error(format!(
                "Error: couldn't find local name {name:?} in the initial cluster configuration"
            )));
        };

        let advertised = flags.initial_advertise_peer_urls.non_empty().unwrap_or(DEFAULT_PEER_URL);
        if advertised != own_url {
            // The real one adds in parentheses what it has resolved the two to.
            return Err(usage_error(format!(
                "Error: --initial-cluster has {name}={own_url} but missing from --initial-advertise-peer-urls={advertised}"
            )));
        }

        // Members that restore separately must arrive at the same list, whatever its order.
        let mut peers = members.map(|(_, url)| peer_address(url)).collect::<Result<Vec<_>, _>>()?;
        peers.stable_sort();
        peers.dedup();

        let data_dir =
            flags.data_dir.non_empty().map_or_else(|| format!("{name}.etcd"), str::to_owned);
        Ok(Self { file: (*file).to_owned(), data_dir, peers, bump: (bump > 0).then_some(bump) })
    }

    /// podlab gives a single member the address of its machine, because the lesson `quorum` of
    /// podlab 0.2 restores without a peer URL and then adds members.
    pub(super) fn warning(&self) -> Option<String> {
        (self.peers == ["localhost"]).then(|| {
            format!(
                "podlab: a real member would get the peer URL {DEFAULT_PEER_URL}, and adding a second one would cost the quorum.\n\
                 If others are to join, restore with --name, --initial-cluster and --initial-advertise-peer-urls."
            )
        })
    }

    /// Returns the last line of etcdutl's log.
    pub(super) fn restore(&self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<String, String> {
        let Self { file, data_dir, .. } = self;
        if with_view(host, kernel, data_dir, |view, full| view.list(full))
            .is_ok_and(|names| !names.is_empty())
        {
            return Err(format!("data-dir {data_dir:?} not empty or could not be read"));
        }

        let restore = Restore {
            snapshot: read(file, "open", host, kernel)?,
            peers: self.peers.clone(),
            bump: self.bump,
        };
        let bytes = to_json(&Database::Restored(restore));
        let database = format!("{data_dir}/{DATABASE_FILE}");
        with_view(host, kernel, &database, |view, full| create(view, full, &bytes))
            .map_err(|error| format!("mkdir {data_dir}: {}", error.go_message()))?;

        let time = format_time(unix_millis(kernel.now), "%Y-%m-%dT%H:%M:%SZ");
        Ok(format!(
            "{time}\tinfo\trestored snapshot\t{{\"path\": {file:?}, \"data-dir\": {data_dir:?}}}\n"
        ))
    }
}

/// The start of a snapshot file: its metadata, and behind that what a search of the file can find.
pub(super) fn file(snapshot: &Snapshot, contents: &[Entry]) -> Vec<u8> {
    let mut bytes = to_json(snapshot);
    for entry in contents {
        bytes.extend([b"\0", entry.key.as_bytes(), b"\0", entry.bytes()].concat());
    }
    bytes
}

/// `operation` is the system call that an error names.
pub(super) fn read(
    file: &str,
    operation: &str,
    host: HostPid,
    kernel: &mut Kernel<'_>,
) -> Result<Snapshot, String> {
    let bytes = with_view(host, kernel, file, |view, full| view.read(full));
    let bytes = bytes.map_err(|error| format!("{operation} {file}: {}", error.go_message()))?;

    // The snapshot's metadata ends at the first zero.
    let text = bytes.split(|byte| *byte == 0).next().unwrap_or_default();
    serde_json::from_slice(text)
        .map_err(|_| "snapshot file integrity check failed. invalid database".into())
}

/// Writes a file, and makes the folders above it.
fn create(view: &mut View<'_>, file: &str, bytes: &[u8]) -> Result<(), Errno> {
    for (end, _) in file.match_indices('/').skip(1) {
        if view.find(&file[..end]).is_err() {
            view.make_directory(&file[..end], 0o700)?;
        }
    }

    view.truncate(file)?;
    view.write(file, None, bytes).map(drop)
}
