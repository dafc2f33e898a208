//! A chart in memory, and how it is packed.
//!
//! Source: helm's `pkg/chart/v2`.

mod ignore;
mod loader;
pub(crate) mod metadata;
pub(crate) mod subcharts;

use std::sync::Arc;

use serde_json::Value as Json;

use crate::encoding::{self, Table};
use crate::error::{Result, bail};
use crate::{archive, limits, path};
pub(crate) use loader::read_folder;
pub(crate) use metadata::Metadata;

#[derive(Clone, Debug)]
pub(crate) struct File {
    pub(crate) name: String,
    pub(crate) data: Arc<[u8]>,
}

impl File {
    pub(crate) fn new(name: impl Into<String>, data: &[u8]) -> Self {
        Self { name: name.into(), data: data.trim_prefix("\u{feff}".as_bytes()).into() }
    }

    pub(crate) fn text(&self) -> String {
        podlab_gotemplate::text::from_bytes(&self.data)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Chart {
    pub(crate) metadata: Metadata,
    /// `Chart.lock`, or null.
    pub(crate) lock: Json,
    pub(crate) values: Table,
    pub(crate) schema: Option<File>,
    pub(crate) templates: Vec<File>,
    /// What `.Files` has.
    pub(crate) files: Vec<File>,
    /// Every file, as it was read.
    pub(crate) raw: Arc<[File]>,
    pub(crate) subcharts: Vec<Chart>,
}

impl Chart {
    pub(crate) fn name(&self) -> &str {
        self.metadata.name()
    }

    /// `NAME-VERSION.tgz`.
    pub(crate) fn archive_name(&self) -> String {
        format!("{}-{}.tgz", self.name(), self.metadata.version())
    }

    /// What its values and `.Files` take, without those of its subcharts.
    fn own_bytes(&self) -> usize {
        let files: usize = self.files.iter().map(|file| file.data.len()).sum();
        let documents = limits::value_bytes(self.metadata.json()) + limits::value_bytes(&self.lock);
        files + documents + limits::table_bytes(&self.values)
    }

    /// The files under `crds/` of this chart and its subcharts, named by their whole path.
    pub(crate) fn crds(&self) -> Vec<File> {
        let own = self.files.iter().filter(|file| {
            file.name.starts_with("crds/")
                && matches!(path::extension(&file.name), ".yaml" | ".yml" | ".json")
        });
        let nested = self
            .subcharts
            .iter()
            .flat_map(Self::crds)
            .map(|file| File { name: format!("charts/{}", file.name), ..file });
        own.cloned()
            .chain(nested)
            .map(|file| File { name: format!("{}/{}", self.name(), file.name), ..file })
            .collect()
    }

    /// Fails if `Chart.yaml` names a dependency that is not there.
    pub(crate) fn check_dependencies(&self) -> Result<()> {
        match self.missing_dependencies().as_slice() {
            [] => Ok(()),
            missing => bail!(
                "found in Chart.yaml, but missing in charts/ directory: {}",
                missing.join(", ")
            ),
        }
    }

    pub(crate) fn missing_dependencies(&self) -> Vec<&str> {
        let names = self
            .metadata
            .dependencies()
            .iter()
            .map(|dependency| encoding::text_of(&dependency["name"]));
        names
            .filter(|name| self.subcharts.iter().all(|subchart| subchart.name() != *name))
            .collect()
    }

    /// The `.tgz`. As helm does, it writes `Chart.yaml` anew and unpacks subcharts.
    pub(crate) fn pack(&self) -> Result<Vec<u8>> {
        archive::pack(self.name(), &self.packed_files())
    }

    fn packed_files(&self) -> Vec<File> {
        let mut files = vec![File::new("Chart.yaml", self.metadata.to_yaml().as_bytes())];
        for name in ["Chart.lock", "values.yaml", "values.schema.json"] {
            files.extend(self.raw.iter().find(|file| file.name == name).cloned());
        }
        files.extend(self.templates.iter().chain(&self.files).cloned());

        for subchart in &self.subcharts {
            let nested = subchart.packed_files().into_iter();
            files.extend(nested.map(|file| File {
                name: format!("charts/{}/{}", subchart.name(), file.name),
                ..file
            }));
        }
        files
    }
}
