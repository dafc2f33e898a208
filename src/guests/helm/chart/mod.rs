//! A chart in memory, and how it is read from a folder or an archive.
//!
//! Source: helm's `pkg/chart/v2/loader` and `pkg/ignore`.

mod ignore;
pub(crate) mod metadata;
pub(crate) mod subcharts;

use std::sync::Arc;

use podlab_engine::SortedMap;
use serde_json::Value as Json;

use crate::encoding::{self, Table};
use crate::error::{Context, Result, bail};
use crate::host::Files;
use crate::limits::{self, CHART_BYTES, CHART_DEPTH, CHART_FILES};
use crate::{archive, path, values};
use ignore::Rules;
pub(crate) use metadata::Metadata;

#[derive(Clone, Debug)]
pub(crate) struct File {
    pub(crate) name: String,
    pub(crate) data: Arc<[u8]>,
}

impl File {
    pub(crate) fn new(name: impl Into<String>, data: &[u8]) -> Self {
        Self {
            name: name.into(),
            data: data.strip_prefix("\u{feff}".as_bytes()).unwrap_or(data).into(),
        }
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

/// What is left of the limits while a chart is read.
#[derive(Default)]
struct Budget {
    bytes: usize,
    files: usize,
}

impl Budget {
    fn spend(&mut self, bytes: usize, depth: usize) -> Result<()> {
        self.bytes = self.bytes.saturating_add(bytes);
        self.files += 1;
        let is_over = self.bytes > CHART_BYTES || self.files > CHART_FILES || depth > CHART_DEPTH;
        if is_over { Err(limits::chart_too_large()) } else { Ok(()) }
    }
}

impl Chart {
    pub(crate) fn name(&self) -> &str {
        self.metadata.name()
    }

    /// `NAME-VERSION.tgz`.
    pub(crate) fn archive_name(&self) -> String {
        format!("{}-{}.tgz", self.name(), self.metadata.version())
    }

    /// Reads a folder or an archive.
    pub(crate) fn load(files: &Files<'_>, name: &str) -> Result<Self> {
        if files.is_folder(name) {
            let file = path::join(&files.absolute(name), "Chart.yaml");
            files.read(&file).context(&format!("unable to detect chart at {file}"))?;
            return Self::from_files(read_folder(files, name)?);
        }

        match files.try_read(name) {
            Some(bytes) => Self::from_archive(name, &bytes),
            None => bail!("stat {name}: no such file or directory"),
        }
    }

    pub(crate) fn from_archive(name: &str, bytes: &[u8]) -> Result<Self> {
        match path::extension(name) {
            _ if archive::is_gzip(bytes) => Self::from_files(archive::unpack(bytes)?),
            ".yaml" | ".yml" => {
                bail!("file '{name}' seems to be a YAML file, but expected a gzipped archive")
            }
            _ => {
                // helm guesses from 512 bytes, which it fills up with zeros.
                let kind = if bytes.len() >= 512 && str::from_utf8(bytes).is_ok() {
                    "text/plain; charset=utf-8"
                } else {
                    "application/octet-stream"
                };
                bail!("file '{name}' does not appear to be a gzipped archive; got '{kind}'")
            }
        }
    }

    pub(crate) fn from_files(files: Vec<File>) -> Result<Self> {
        Self::assemble(files, &mut Budget::default(), 0)
    }

    fn assemble(raw: Vec<File>, budget: &mut Budget, depth: usize) -> Result<Self> {
        let Some(file) = raw.iter().find(|file| file.name == "Chart.yaml") else {
            bail!("Chart.yaml file is missing")
        };
        let mut metadata = Metadata::parse(&file.text()).context("cannot load Chart.yaml")?;
        if metadata.text("apiVersion").is_empty() {
            metadata.set("apiVersion", "v1");
        }

        let raw: Arc<[File]> = raw.into();
        let mut chart = Self {
            metadata,
            lock: Json::Null,
            values: Table::new(),
            schema: None,
            templates: Vec::new(),
            files: Vec::new(),
            raw: Arc::clone(&raw),
            subcharts: Vec::new(),
        };

        let mut nested: SortedMap<&str, Vec<File>> = SortedMap::new();
        for file in &*raw {
            match file.name.strip_prefix("charts/").filter(|_| !file.name.ends_with(".prov")) {
                Some(inside) => {
                    let (name, rest) = inside.split_once('/').unwrap_or((inside, ""));
                    nested
                        .entry(name)
                        .or_default()
                        .push(File { name: rest.to_owned(), data: Arc::clone(&file.data) });
                }
                None => {
                    budget.spend(file.data.len(), depth)?;
                    chart.add(file).context(&format!("cannot load {}", file.name))?;
                }
            }
        }
        chart.metadata.validate()?;

        for (name, files) in nested.into_iter().filter(|(name, _)| !name.starts_with(['_', '.'])) {
            let files =
                if name.ends_with(".tgz") { archive::unpack(&files[0].data) } else { Ok(files) };
            let subchart = files.and_then(|files| Self::assemble(files, budget, depth + 1));
            chart.subcharts.push(
                subchart
                    .context(&format!("error unpacking subchart {name} in {}", chart.name()))?,
            );
        }
        Ok(chart)
    }

    fn add(&mut self, file: &File) -> Result<()> {
        match file.name.as_str() {
            "Chart.yaml" => {}
            "Chart.lock" | "requirements.lock" => self.lock = encoding::read_yaml(&file.text())?,
            "values.yaml" => self.values = values::read(&file.text())?,
            "values.schema.json" => self.schema = Some(file.clone()),
            "requirements.yaml" => {
                self.metadata.set("dependencies", Metadata::parse(&file.text())?.dependencies());
                self.files.push(file.clone());
            }
            name if name.starts_with("templates/") => self.templates.push(file.clone()),
            _ => self.files.push(file.clone()),
        }
        Ok(())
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

/// The files of a folder that `.helmignore` does not name.
pub(crate) fn read_folder(files: &Files<'_>, root: &str) -> Result<Vec<File>> {
    let rules =
        files.try_read(&path::join(root, ".helmignore")).map(|bytes| File::new("", &bytes).text());
    let rules = Rules::parse(rules.as_deref().unwrap_or(""))?;

    let mut budget = Budget::default();
    let mut found = Vec::new();
    let mut pending = vec![String::new()];
    while let Some(name) = pending.pop() {
        let full = path::join(root, &name);
        let children = files.list(&full);
        if !name.is_empty() && rules.ignores(&name, children.is_some()) {
            continue;
        }

        let data = if children.is_some() {
            None
        } else {
            Some(files.read(&full).context(&format!("error reading {name}"))?)
        };
        budget.spend(data.as_ref().map_or(0, |data| data.len()), name.matches('/').count())?;
        pending.extend(children.iter().flatten().rev().map(|child| path::join(&name, child)));
        found.extend(data.map(|data| File::new(name, &data)));
    }
    Ok(found)
}
