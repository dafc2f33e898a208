//! The manifests that the learner's kubectl has read.

use std::ops::RangeInclusive;

use podlab_cluster::Cluster;
use podlab_cluster::kubectl::{CommandFailure, last_failed_command};
use podlab_cluster::workstation::{HOME, TERMINALS_MAX};
use podlab_engine::SimTime;
use podlab_kubectl::words;
use podlab_machine::fs::{Node, path};

use crate::diagnosis::origin::{FILE_BYTES_MAX, HomeFile};
use crate::diagnosis::written::is_typed;

pub(super) struct Invocation {
    at: SimTime,
    words: Vec<String>,
}

impl Invocation {
    pub(super) fn last_failed(cluster: &Cluster, during: &RangeInclusive<SimTime>) -> Option<Self> {
        let refused = cluster.last_refused_command();
        let failed = last_failed_command(cluster);
        let (at, line) = match failed.filter(|it| refused.is_none_or(|other| other.at < it.at)) {
            Some(failed) => (failed.at, &failed.line),
            None => refused.filter(|it| was_read(&it.failure)).map(|it| (it.at, &it.line))?,
        };

        let invocation = Self { at, words: words::split(line).ok()? };
        let sends = invocation.sends_files() || invocation.has("edit");
        (during.contains(&at) && sends && line.starts_with("kubectl ")).then_some(invocation)
    }

    /// Those that send files, the last first.
    pub(super) fn all(cluster: &Cluster, during: &RangeInclusive<SimTime>) -> Vec<Self> {
        let recent = cluster.trace().iter().rev().take_while(|(_, it)| it.at >= *during.start());
        let runs =
            recent.filter(|(id, it)| &*it.actor == "kubectl" && is_typed(cluster, *id, it, during));
        runs.filter_map(|(_, run)| Some(Self { at: run.at, words: words::split(&run.text).ok()? }))
            .filter(Self::sends_files)
            .collect()
    }

    fn sends_files(&self) -> bool {
        ["apply", "create", "replace", "diff"].iter().any(|it| self.has(it))
    }

    pub(super) fn has(&self, word: &str) -> bool {
        self.words.iter().any(|it| it == word)
    }

    pub(super) fn namespace(&self) -> Option<&str> {
        self.values_of("-n", "--namespace").pop()
    }

    fn values_of(&self, short: &str, long: &str) -> Vec<&str> {
        let values = self.words.iter().enumerate().filter_map(|(index, word)| {
            match word.strip_prefix(long).or_else(|| word.strip_prefix(short))? {
                "" => self.words.get(index + 1).map(String::as_str),
                attached => Some(attached.trim_start_matches('=')),
            }
        });
        values.collect()
    }

    pub(super) fn files(&self, cluster: &Cluster) -> Vec<HomeFile> {
        let workstation = cluster.workstation();
        let typed = (0..TERMINALS_MAX).filter_map(|number| {
            let commands = workstation.terminal(number)?.screen().commands();
            let command = commands.iter().rfind(|it| it.started_at <= self.at)?;
            command.ending.is_none_or(|end| self.at <= end.at).then_some((number, command))
        });
        let typed = typed.max_by_key(|(_, command)| command.started_at);
        let shell = typed.and_then(|(number, _)| workstation.processes_at(number).next());
        let folder = shell.map_or(HOME, |shell| &shell.cwd);

        if !self.sends_files() {
            return Vec::from_iter(typed.and_then(|(_, it)| kept_edit(cluster, it.started_at)));
        }

        let mut files = Vec::new();
        for name in self.values_of("-f", "--filename").into_iter().flat_map(|it| it.split(',')) {
            match workstation.machine().host_files().follow(&path::absolute(folder, name)) {
                _ if name == "-" => files.extend(typed.and_then(|(_, it)| here_document(&it.line))),
                Some(Node::Directory(directory)) => {
                    let folder = name.trim_end_matches('/');
                    let inside = directory.iter().filter(|(name, _)| {
                        [".yaml", ".yml", ".json"].iter().any(|end| name.ends_with(end))
                    });
                    files.extend(
                        inside.filter_map(|(it, node)| read(format!("{folder}/{it}"), node)),
                    );
                }
                Some(node) => files.extend(read(name.to_owned(), node)),
                None => {}
            }
        }
        files
    }
}

/// Whether anybody has looked at the manifest. A Pod may be forbidden only because of a slip in the
/// ServiceAccount before it.
fn was_read(failure: &CommandFailure) -> bool {
    match failure {
        CommandFailure::Refused { status, .. } => status.code != 401,
        CommandFailure::UnknownKind { .. } => true,
        CommandFailure::Unreached { .. } => false,
    }
}

/// The copy that a failed `kubectl edit` leaves.
fn kept_edit(cluster: &Cluster, since: SimTime) -> Option<HomeFile> {
    let root = cluster.workstation().machine().host_files();
    let Node::Directory(folder) = root.follow("/tmp")? else { return None };
    let (name, node) = folder.iter().find(|(name, node)| {
        name.starts_with("kubectl-edit-")
            && matches!(node, Node::File(file) if file.meta.modified >= since)
    })?;
    read(format!("/tmp/{name}"), node)
}

fn read(path: String, node: &Node) -> Option<HomeFile> {
    let Node::File(file) = node else { return None };
    let bytes = (file.len() <= FILE_BYTES_MAX).then(|| file.bytes())?;
    // Of a file that is no text, kubectl's own message says all that can be said.
    Some(HomeFile { path, text: podlab_model::text::decode(&bytes).ok()? })
}

/// `None` if the shell may have changed it on its way to kubectl.
fn here_document(command: &str) -> Option<HomeFile> {
    let (first, rest) = command.split_once('\n')?;
    let mark = first.split_once("<<")?.1.split([' ', '|']).find(|word| !word.is_empty())?;
    let end = mark.trim_matches(['\'', '"']);
    let text = rest.trim_end().strip_suffix(end)?;

    let is_expanded = mark == end && text.contains(['$', '`', '\\']);
    let is_filtered = first.matches('|').count() > usize::from(first.starts_with("cat"));
    let is_as_typed = !is_expanded && !is_filtered && !text.contains("<<");
    is_as_typed.then(|| HomeFile { path: "STDIN".to_owned(), text: text.to_owned() })
}
