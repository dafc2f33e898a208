//! `--from`: reads the dump of a cluster, or manifests, for `podlab new` and `podlab play`.

use std::path::{Path, PathBuf};

use podlab_import::{Dump, Import, Purpose, Values};
use podlab_scenario::{Folder, walk};

use super::failure::Failure;
use super::files::{STDIN, read_stdin_text, read_text};
use super::{disk_folder, import_context};

/// So many lines of each list of the report are printed.
pub(super) const REPORT_LINES: usize = 12;

/// Where the objects of an imported lesson come from.
#[derive(Clone, Debug, Default, clap::Args)]
pub struct Origin {
    /// Import from a folder of manifests, a kubeconfig context, or the output of `kubectl get -o
    /// yaml` or `kubectl cluster-info dump` (a file, a folder, or - for standard input). Can be
    /// repeated.
    #[arg(long, value_name = "SOURCE")]
    from: Vec<PathBuf>,
    /// With --from: import only this namespace. Can be repeated.
    #[arg(short, long, value_name = "NAME", requires = "from")]
    namespace: Vec<String>,
    /// With --from: keep the values of environment variables, commands, ConfigMaps and so on, which
    /// may contain passwords. By default, only clearly harmless values are kept. Secret values are
    /// never kept.
    #[arg(long, requires = "from")]
    keep_values: bool,
}

impl Origin {
    pub(super) fn is_given(&self) -> bool {
        !self.from.is_empty()
    }

    pub(super) fn reads_stdin(&self) -> bool {
        self.from.iter().any(|source| source == "-")
    }

    /// The one source, if that is a folder of manifests that is wanted whole. Only the Pods of a
    /// dump have a state, and a folder that cannot be read is no dump.
    pub(super) fn folder_of_manifests(&self) -> Option<&Path> {
        let [source] = &self.from[..] else { return None };
        let mut dump = Dump::default();
        let is_folder = source.is_dir() && self.namespace.is_empty();
        let is_dump = is_folder && self.read(source, &mut dump).is_ok() && dump.has_pod_states();
        (is_folder && !is_dump).then_some(source)
    }

    /// The one source and its objects, if that is a file of manifests that is wanted whole.
    pub(super) fn file_of_manifests(&self) -> Option<(&Path, Dump)> {
        let [source] = &self.from[..] else { return None };
        let mut dump = Dump::default();
        // The import reports a file that cannot be read.
        let is_read =
            source.is_file() && self.namespace.is_empty() && self.read(source, &mut dump).is_ok();
        (is_read && !dump.is_of_cluster()).then_some((source, dump))
    }

    /// The one source, for a command that names its files and copies no value.
    pub(super) fn only_path(&self) -> Result<&Path, Failure> {
        match &self.from[..] {
            [source] if self.namespace.is_empty() && !self.keep_values => Ok(source),
            _ => Err(Failure::input(
                "--experiment takes one --from, without --namespace or --keep-values",
            )),
        }
    }

    pub(super) fn values(&self) -> Values {
        if self.keep_values { Values::Kept } else { Values::Replaced }
    }

    /// An application only works with its own settings. Those of a live cluster still take the flag.
    pub(super) fn with_values_of_folders(&self) -> Self {
        let keep_values = self.keep_values || self.from.iter().all(|source| source.is_dir());
        Self { from: self.from.clone(), namespace: self.namespace.clone(), keep_values }
    }

    pub(super) fn import(&self, name: &str, purpose: Purpose) -> Result<Import, Failure> {
        let mut dump = Dump::default();
        for source in &self.from {
            self.read(source, &mut dump)?;
            if source.is_dir() && source != "-" {
                refuse_unreadable(&disk_folder::open(source)?)?;
            }
        }
        if !self.namespace.is_empty() {
            dump.keep_namespaces(&self.namespace);
        }

        podlab_import::import(dump, name, purpose, self.values()).map_err(|error| {
            let sources: Vec<_> = self.from.iter().map(|source| source.to_string_lossy()).collect();
            let narrowed: String =
                self.namespace.iter().map(|name| format!(" -n {name}")).collect();
            Failure::input(format!("{}{narrowed}: {error}", sources.join(", ")))
        })
    }

    fn read(&self, source: &Path, dump: &mut Dump) -> Result<(), Failure> {
        let name = source.to_string_lossy();
        let read = if name == "-" {
            dump.read_text(STDIN, &read_stdin_text()?)
        } else if source.is_dir() {
            dump.read_folder(&disk_folder::open(source)?)
        } else if source.exists() {
            dump.read_text(&name, &read_text(source)?)
        } else {
            let context = name.trim_prefix("context:");
            return import_context::read(context, &self.namespace, dump);
        };
        read.map_err(Failure::input)
    }
}

/// Without one of its manifests, a folder is another application.
fn refuse_unreadable(folder: &Folder) -> Result<(), Failure> {
    if let Some(error) = walk::broken_manifests(folder, "").first() {
        return Err(Failure::input(error));
    }

    for path in walk::visible_files(folder, String::new()).map_err(Failure::input)? {
        if disk_folder::is_named_as_manifest(&path) {
            folder.bytes(&path).map_err(Failure::input)?;
        }
    }
    Ok(())
}
