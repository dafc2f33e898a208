//! The folder in which kubectl runs. Every flag that names a file finds it here.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::flags::{FlagSet, List, flags};
use super::manifests::{self, FileFlags};
use super::output::{self, TemplateFileFlags};
use super::{commands, file_content, kustomize};

pub use super::file_content::hold;

/// The user's files, and what standard input holds.
#[derive(Clone, Debug, Default)]
pub struct Workspace {
    /// Files by path, as [`hold`] makes them. A path that ends with `/` is a folder, which may then
    /// be empty.
    pub files: BTreeMap<String, Arc<str>>,
    /// What `-f -` reads.
    pub stdin: Option<Arc<str>>,
    /// Whether there is an interactive terminal from which a command in a container can read.
    pub has_terminal: bool,
}

impl Workspace {
    #[must_use]
    pub fn file(&self, path: &str) -> Option<&Arc<str>> {
        let path = clean(path);
        self.files.get(&path).or_else(|| self.files.get(&format!("./{path}")))
    }

    /// The files in a folder and below it, with paths relative to it; `None` if there is no such
    /// folder.
    #[must_use]
    pub fn folder(&self, path: &str) -> Option<Vec<(&str, &Arc<str>)>> {
        let prefix =
            Some(clean(path)).filter(|path| path != ".").map(|path| path + "/").unwrap_or_default();
        let inside = self.files.iter().filter_map(|(name, text)| {
            Some((name.trim_start_matches("./").strip_prefix(&prefix)?, text))
        });
        let mut inside = inside
            .filter(|(name, _)| !name.starts_with('/') && !name.starts_with("../"))
            .peekable();
        let exists = prefix.is_empty() || inside.peek().is_some();
        exists
            .then(|| inside.filter(|(name, _)| !name.is_empty() && !name.ends_with('/')).collect())
    }
}

/// The shortest spelling of a path, as by Go's `path.Clean`.
#[must_use]
pub fn clean(path: &str) -> String {
    let mut steps = Vec::new();
    for step in path.split('/').filter(|step| !matches!(*step, "" | ".")) {
        if step != ".." || steps.pop_if(|last| *last != "..").is_none() {
            steps.push(step);
        }
    }
    match steps.join("/") {
        joined if path.starts_with('/') => format!("/{joined}"),
        joined if joined.is_empty() => ".".to_owned(),
        joined => joined,
    }
}

#[must_use]
pub fn join(folder: &str, path: &str) -> String {
    if path.starts_with('/') { clean(path) } else { clean(&format!("{folder}/{path}")) }
}

/// The `KEY=VALUE` lines of an env file.
pub(crate) fn env_pairs(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let lines = text.lines().map(str::trim_start);
    lines
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .map(|line| line.split_once('=').unwrap_or((line, "")))
}

/// Which files a command reads if a path is a folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reading {
    Manifests { is_recursive: bool },
    Files { is_recursive: bool },
    Kustomization,
}

impl Reading {
    #[must_use]
    pub fn is_recursive(self) -> bool {
        matches!(self, Self::Manifests { is_recursive: true } | Self::Files { is_recursive: true })
    }

    /// The paths that are read because this file names them.
    #[must_use]
    pub fn paths_in(self, file: &str, text: &str) -> Vec<(String, Self)> {
        let (folder, name) = file.rsplit_once('/').unwrap_or((".", file));
        if self != Self::Kustomization || !self.includes(name) {
            return Vec::new();
        }

        // The command itself reports a file that is no text.
        let Ok(text) = file_content::text(file, text) else { return Vec::new() };
        kustomize::paths_in(&text).iter().map(|path| (join(folder, path), self)).collect()
    }

    /// `path` is relative to the folder.
    #[must_use]
    pub fn includes(self, path: &str) -> bool {
        let has_the_name = match self {
            Self::Manifests { .. } => {
                manifests::EXTENSIONS.iter().any(|extension| path.ends_with(extension))
            }
            Self::Files { .. } => true,
            Self::Kustomization => kustomize::FILE_NAMES.contains(&path),
        };
        has_the_name && (self.is_recursive() || !path.contains('/'))
    }
}

flags! {
    /// The flags that name files, whichever verb has them.
    struct PathFlags {
        files: FileFlags,
        from_file: List,
        from_env_file: List,
        patch_file: List,
        cert: List,
        key: List,
        template: TemplateFileFlags,
    }
}

/// The paths that a command line reads, for a host that fills the workspace from a disk. `-` is
/// standard input.
#[must_use]
pub fn named_paths(line: &str) -> Vec<(String, Reading)> {
    let Some((command, parsed)) = commands::parse(line) else { return Vec::new() };
    let flags = PathFlags::from_parsed(&parsed);

    let manifests = Reading::Manifests { is_recursive: flags.files.recursive };
    let mut paths: Vec<_> =
        flags.files.filename.split().into_iter().map(|path| (path, manifests)).collect();

    // `--from-file` may have a key before the path.
    let sources =
        flags.from_file.split().into_iter().filter_map(|source| source.rsplit('=').next());
    let others = [&flags.from_env_file, &flags.patch_file, &flags.cert, &flags.key];
    let template = output::template_file(&flags.template).map(|(_, path)| path);
    let files = sources.chain(others.into_iter().flat_map(List::split)).chain(template);
    paths.extend(files.map(|path| (path, Reading::Files { is_recursive: false })));

    // Two commands take a path as their first argument.
    let first = parsed.args.first().map(String::as_str);
    if command.path == "cp" {
        paths.extend(first.map(|path| (path, Reading::Files { is_recursive: true })));
    }
    let kustomization =
        if command.path == "kustomize" { first.or(Some(".")) } else { flags.files.kustomize.get() };
    paths.extend(kustomization.map(|path| (path, Reading::Kustomization)));

    paths.retain(|(path, _)| !path.is_empty());
    paths.into_iter().map(|(path, reading)| (clean(path), reading)).collect()
}

/// The value of `--kubeconfig`, unless that belongs to a command for a container.
#[must_use]
pub fn kubeconfig_in(arguments: &[String]) -> Option<&str> {
    let mut words = arguments.iter().take_while(|word| *word != "--");
    let rest = words.find_map(|word| word.strip_prefix("--kubeconfig"))?;
    rest.strip_prefix('=').or_else(|| words.next().map(String::as_str))
}
