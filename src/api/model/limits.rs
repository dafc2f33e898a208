//! podlab's own limits, which keep a simulation from exhausting the host's memory. A real cluster
//! has none of them. `docs/reference/limits.md` lists them.
//!
//! All are counts of simulated things, never measurements of the host, so every run meets them at
//! the same instant.

use std::fmt;

pub use podlab_yaml::limits::{DOCUMENT_BYTES, DOCUMENT_VALUES};

/// The files and folders, at any depth, in a folder that podlab is given.
pub const FOLDER_ENTRIES: usize = 20_000;

/// The Pods of a cluster that is imported.
pub const IMPORTED_PODS: usize = 3_000;

/// Bytes of all the files beside a lesson that it names. Each attempt holds them.
pub const BUNDLE_BYTES: usize = 16 << 20;

/// The stored bytes of one file. What follows takes up room on the simulated disk, and reads as
/// zeros.
pub const FILE_BYTES: u64 = 16 << 20;

/// Bytes that one `exec`, `attach` or `logs -f` collects.
pub const OUTPUT_BYTES: usize = 16 << 20;

/// Bytes that a tool such as `sort` holds to work on its whole input.
pub const TOOL_INPUT_BYTES: u64 = 32 << 20;

/// Bytes of the files that a command such as `tar` or `kubectl` reads whole, by their true lengths.
pub const READ_BYTES: u64 = 64 << 20;

/// Words that a shell makes of one brace expansion, and arguments of one command.
pub const SHELL_WORDS: usize = 1_000_000;

/// Bytes of one string in a shell.
pub const SHELL_TEXT_BYTES: usize = 8 << 20;

/// Bytes in all variables of one shell, or of one `awk`.
pub const VARIABLE_BYTES: usize = 32 << 20;

/// Processes of one Pod. The kubelet's `podPidsLimit` has no default.
pub const POD_PROCESSES: usize = 128;

/// The Pods that a node takes by default. A larger node counts as several.
pub const PODS_PER_NODE: u64 = 110;

/// A limit on a whole cluster. It grows with the number of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Limit {
    Pods,
    Events,
    /// Objects that are neither Pods nor Events.
    Objects,
    /// The data in large objects, with the revisions that etcd has not compacted yet.
    ObjectBytes,
    /// Files and logs of all machines and disks.
    FileBytes,
    /// Variables, buffers and databases of all processes.
    MemoryBytes,
    /// Shells and their tools.
    Processes,
    /// Entries of the causal trace.
    Causes,
}

impl Limit {
    pub const ALL: [Self; 8] = [
        Self::Pods,
        Self::Events,
        Self::Objects,
        Self::ObjectBytes,
        Self::FileBytes,
        Self::MemoryBytes,
        Self::Processes,
        Self::Causes,
    ];

    /// Its value in a cluster of `nodes` nodes.
    #[must_use]
    pub fn for_nodes(self, nodes: u64) -> u64 {
        // The largest cluster that Kubernetes supports.
        let nodes = nodes.min(5_000);
        match self {
            Self::Pods => (10_000 + PODS_PER_NODE * nodes).min(210_000),
            Self::Events => 100_000 + 300 * nodes,
            Self::Objects => 50_000 + 100 * nodes,
            Self::ObjectBytes | Self::FileBytes => (256 << 20) + (128 << 10) * nodes,
            Self::MemoryBytes => (384 << 20) + (128 << 10) * nodes,
            Self::Processes => (10_000 + 400 * nodes).min(500_000),
            Self::Causes => 3_000_000 + 2_000 * nodes,
        }
    }

    /// For JSON, and for the ids of translated texts.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Pods => "pods",
            Self::Events => "events",
            Self::Objects => "objects",
            Self::ObjectBytes => "object-bytes",
            Self::FileBytes => "file-bytes",
            Self::MemoryBytes => "memory-bytes",
            Self::Processes => "processes",
            Self::Causes => "causes",
        }
    }

    /// What it counts.
    #[must_use]
    pub(crate) fn subject(self) -> &'static str {
        match self {
            Self::Pods => "Pods",
            Self::Events => "Events",
            Self::Objects => "objects besides Pods and Events",
            Self::ObjectBytes => "data in large objects",
            Self::FileBytes => "files and logs",
            Self::MemoryBytes => "variables, buffers and databases",
            Self::Processes => "shells and tools",
            Self::Causes => "causes for `why`",
        }
    }

    /// What happens beyond it, and what helps.
    fn consequence(self) -> &'static str {
        match self {
            Self::Pods => "more are refused: scale down or delete some",
            Self::Events => "more are dropped until old ones expire",
            Self::Objects => "more are refused: delete some",
            Self::ObjectBytes => {
                "more is refused: delete some, and etcd frees the room within ten minutes"
            }
            Self::FileBytes => {
                "files cannot grow and logs keep only their end: delete files or their Pods"
            }
            Self::MemoryBytes => "the container that holds most is killed as out of memory",
            Self::Processes => "Pods with many processes cannot fork: delete them",
            Self::Causes => "later ones are not recorded",
        }
    }

    fn is_in_bytes(self) -> bool {
        matches!(self, Self::ObjectBytes | Self::FileBytes | Self::MemoryBytes)
    }

    /// `10330`, `256 MiB`.
    #[must_use]
    pub fn format(self, value: u64) -> String {
        if self.is_in_bytes() { format!("{} MiB", value >> 20) } else { value.to_string() }
    }

    /// Says, in one sentence, that the limit was reached in a cluster of `nodes` nodes.
    #[must_use]
    pub fn message(self, nodes: u64) -> String {
        let value = self.format(self.for_nodes(nodes));
        let of = if self.is_in_bytes() { "of " } else { "" };
        let consequence = self.consequence();
        format!(
            "podlab holds at most {value} {of}{self} here (its own limit, not one of \
                     Kubernetes); {consequence}"
        )
    }
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.subject())
    }
}
