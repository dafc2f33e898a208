//! The files, kustomizations and charts of a repository, each with what it reads and what it defines.

use serde_json::Value;

use podlab_engine::SortedSet;
use podlab_explain::diagnosis::{Overwritten, overwritten};
use podlab_scenario::folder;
use podlab_scenario::own_files::Files;

use super::disks::Disks;
use super::object::{decoded, is_for_kubectl, objects_in, pod_template};
use super::reading::{
    CHART_FILE, Manifests, below, dependencies, document, file_name, is_kustomization, local_path,
    named_by, parent,
};
use super::sandbox::{Sandbox, execute};
use super::source::{Chart, Source};
use crate::json::{self, text};
use crate::read::is_manifest;

/// Where the workstation keeps the output of a build.
const BUILT: &str = "/tmp/built.yaml";
/// What a sentence calls that output, if it is a chart's.
const RENDERED: &str = "The output of helm template";
/// Source: `maxReleaseNameLen` in helm.
const RELEASE_LENGTH_MAX: usize = 53;

#[derive(Clone)]
pub(super) struct Unit {
    pub(super) source: Source,
    /// All that its command reads.
    pub(super) files: Files,
    /// `None` if it cannot be parsed or built, which applying it will report.
    pub(super) built: Option<Vec<Value>>,
    /// What its files or its templates lose to keys that are written twice.
    pub(super) overwritten: Vec<Overwritten>,
}

pub(super) struct Units {
    pub(super) all: Vec<Unit>,
    /// Components, and files among those of a kustomization, that no kustomization names.
    pub(super) unused: Vec<String>,
}

impl Unit {
    pub(super) fn of_file(files: &Files, path: &str) -> Self {
        let built = objects_in(&files[path]);
        let is_nameless =
            |it: &Value| json::name(it).is_empty() && it["metadata"]["generateName"].is_string();
        let source = if built.iter().flatten().any(is_nameless) {
            Source::FileToCreate
        } else {
            Source::File
        };
        Self { built, ..Self::unbuilt(source(path.to_owned()), files, path) }
    }

    fn unbuilt(source: Source, files: &Files, path: &str) -> Self {
        let files = read_through(files, path);
        // Of a chart, only what it renders is YAML.
        let manifests = files.iter().filter(|(path, bytes)| {
            !matches!(source, Source::Chart(_)) && (is_kustomization(path) || is_for_kubectl(bytes))
        });
        let overwritten = manifests.flat_map(|(path, bytes)| overwritten_in(path, bytes)).collect();
        Self { source, files, built: None, overwritten }
    }

    /// All that its author has meant to define.
    pub(super) fn objects(&self) -> impl Iterator<Item = &Value> {
        let lost = self.overwritten.iter().filter_map(|it| it.object.as_ref());
        self.built.iter().flatten().chain(lost)
    }

    pub(super) fn workloads(&self) -> usize {
        self.objects().filter_map(pod_template).count()
    }
}

impl Units {
    /// What a kustomization or a chart contains is applied only through that.
    pub(super) fn find(manifests: &Manifests, part: &str) -> Result<Self, String> {
        let Manifests { files, found, .. } = manifests;
        let mut named = SortedSet::from_iter(files.keys().flat_map(|path| named_by(files, path)));
        named.retain(|path| files.contains_key(path));
        let kustomized = found.iter().filter(|it| is_kustomization(it) || named.contains(*it));
        let kustomized = SortedSet::from_iter(kustomized.map(|path| parent(path)));

        let mut units = Self { all: Vec::new(), unused: Vec::new() };
        for path in found {
            let folder = parent(path);
            let is_chart = file_name(path) == CHART_FILE;
            let is_built = is_chart || is_kustomization(path);
            let unit = |source| Unit::unbuilt(source, files, path);
            // Kustomizations that name each other are applied, so that kubectl reports it.
            let is_in_cycle =
                || read_through(files, path).keys().any(|it| named_by(files, it).contains(path));

            // A chart that another depends on may be switched off there.
            let stands_alone = || is_chart || is_built && (folder == part || is_in_cycle());
            if named.contains(path) && !stands_alone() {
                continue;
            }
            let is_patch = file_name(folder) == "patches" && kustomized.contains(parent(folder));
            if is_chart {
                units.all.extend(charts(files, folder).into_iter().map(Source::Chart).map(unit));
            } else if is_built && document(files, path)["kind"] != "Component" {
                units.all.push(unit(Source::Kustomization(folder.to_owned())));
            } else if kustomized.contains(folder) || is_patch {
                units.unused.push(path.clone());
            } else {
                units.all.push(Unit::of_file(files, path));
            }
        }

        units.build(files)?;
        Ok(units)
    }

    fn build(&mut self, files: &Files) -> Result<(), String> {
        if self.all.iter().all(|unit| unit.source.is_file()) {
            return Ok(());
        }

        let mut run = Sandbox { files, objects: &[], doubted: &[], disks: Disks::Cloud }.open(1)?;
        for unit in &mut self.all {
            if let Some(command) = unit.source.build_command()
                && execute(&mut run, &format!("{command} > {BUILT}")).is_ok()
            {
                let output = run.cluster().workstation().read_file(BUILT);
                unit.built = output.as_ref().and_then(|it| objects_in(it));
                if let (Source::Chart(_), Some(output)) = (&unit.source, output) {
                    unit.overwritten = overwritten_in(RENDERED, &output);
                }
            }
        }

        // A chart that renders only with one of its files of values is not meant to go without.
        let with_values = self.all.iter().filter_map(|unit| match &unit.source {
            Source::Chart(chart) if unit.built.is_some() => Some(chart.path.clone()),
            _ => None,
        });
        let with_values = SortedSet::from_iter(with_values);
        self.all.retain(|unit| unit.built.is_some() || !with_values.contains(unit.source.path()));
        Ok(())
    }
}

fn overwritten_in(name: &str, bytes: &[u8]) -> Vec<Overwritten> {
    decoded(bytes).iter().flat_map(|text| overwritten(name, text)).collect()
}

/// The chart in a folder with its defaults, and with each other file of values in it.
fn charts(files: &Files, path: &str) -> Vec<Chart> {
    let metadata = document(files, &folder::join(path, CHART_FILE));
    if metadata["type"] == "library" {
        return Vec::new();
    }
    let name = text(&metadata["name"]).to_ascii_lowercase();
    let mut name = name.replace(|it: char| !it.is_ascii_alphanumeric(), "-");
    name.truncate(RELEASE_LENGTH_MAX);
    let release = Some(name.trim_matches('-')).filter(|it| !it.is_empty()).unwrap_or("release");

    let inside = Vec::from_iter(files.keys().filter_map(|file| below(path, file)));
    let dependencies = dependencies(files, path);
    let is_there = |it: &Value| {
        let start = format!("charts/{}", text(&it["name"]));
        inside.iter().any(|file| file.starts_with(&start))
    };
    let needs_packing = dependencies.iter().all(|it| local_path(it).is_some())
        && !dependencies.iter().all(is_there);

    let others = inside.iter().filter(|file| {
        let is_of_chart =
            ["templates/", "charts/", "ci/", "tests/", "values.yaml", "values.schema."];
        file.contains("values")
            && is_manifest(file)
            && !is_of_chart.iter().any(|it| file.starts_with(it))
    });
    let values = [None].into_iter().chain(others.map(|file| Some(folder::join(path, file))));
    let chart =
        |values| Chart { path: path.into(), release: release.into(), values, needs_packing };
    values.map(chart).collect()
}

/// A file, and all that it leads to.
fn read_through(files: &Files, path: &str) -> Files {
    let mut read = Files::new();
    let mut unread = vec![path.to_owned()];
    while let Some(path) = unread.pop() {
        let Some(content) = files.get(&path).filter(|_| !read.contains_key(&path)) else {
            continue;
        };
        if file_name(&path) == CHART_FILE {
            unread.extend(files.keys().filter(|it| below(parent(&path), it).is_some()).cloned());
        }
        unread.extend(named_by(files, &path));
        read.insert(path, content.clone());
    }
    read
}
