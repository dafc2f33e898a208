//! The repositories on the simulated web: podlab's own charts, and those that a caller adds.

use std::sync::{Arc, OnceLock};

use podlab_engine::{SimTime, Sort, SortedMap};
use podlab_kubectl::Failure;
use serde_json::json;

use crate::chart::{Chart, File};
use crate::encoding::{self, items_of, text_of};
use crate::host::{FetchError, Files, Host};
use crate::index::{self, Index};
use crate::semver::{self, Version};

pub(crate) const OWN_URL: &str = "https://charts.podlab.example";

/// How far a pinned version may be ahead of the catalogue.
const FUTURE_MAJORS: u64 = 5;

/// Each folder in this one is a chart that is published at [`OWN_URL`]. Scenarios put theirs here.
const PUBLISHED: &str = "/srv/charts";

/// Files of `assets/charts/`, by their path in it.
macro_rules! assets {
    ($($path:literal),* $(,)?) => {
        &[$((
            $path,
            include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../assets/charts/", $path)),
        )),*]
    };
}
pub(crate) use assets;

const CATALOGUE: &str = include_str!("../../../assets/charts/catalogue.yaml");
const PARTS: &[(&str, &str)] = assets![
    "common/templates/_helpers.tpl",
    "common/templates/service.yaml",
    "server/templates/NOTES.txt",
    "server/templates/configmap.yaml",
    "server/templates/deployment.yaml",
    "server/templates/ingress.yaml",
    "server/templates/tests/connection.yaml",
    "server/values.yaml",
    "database/templates/NOTES.txt",
    "database/templates/secret.yaml",
    "database/templates/statefulset.yaml",
    "database/values.yaml",
];

/// The manifests of the cluster's add-ons that are charts too.
const ADDONS: &[(&str, &str)] = assets![
    "../addons/ingress-nginx.yaml",
    "../addons/metallb.yaml",
    "../addons/metrics-server.yaml",
    "../addons/nginx-gateway.yaml"
];

/// Repositories of charts by address. A clone is cheap.
#[derive(Clone, Debug, Default)]
pub struct Repositories {
    /// By the address of the repository.
    added: SortedMap<String, Vec<Package>>,
}

#[derive(Clone, Debug)]
struct Package {
    chart: Arc<Chart>,
    archive: Arc<[u8]>,
}

impl Package {
    fn new(files: Vec<File>) -> Result<Self, Failure> {
        Self::of(Chart::from_files(files)?)
    }

    fn of(chart: Chart) -> Result<Self, Failure> {
        Ok(Self { archive: chart.pack()?.into(), chart: Arc::new(chart) })
    }
}

impl Repositories {
    /// With the charts that a machine publishes. What is no chart is left out, as by
    /// `helm repo index`.
    #[must_use]
    pub fn with_charts_of(host: &dyn Host) -> Self {
        let files = Files::new(host);
        let mut repositories = Self::default();

        for name in files.list(PUBLISHED).into_iter().flatten() {
            let chart = Chart::load(&files, &format!("{PUBLISHED}/{name}"));
            if let Ok(package) = chart.and_then(Package::of) {
                repositories.added.entry(OWN_URL.to_owned()).or_default().push(package);
            }
        }
        repositories
    }

    /// Publishes a chart at `url`, which may be one of podlab's own addresses. `files` are paths
    /// such as `templates/pod.yaml` with their contents. The same version is replaced.
    #[cfg(test)]
    pub(crate) fn add_chart(&mut self, url: &str, files: &[(&str, &[u8])]) -> Result<(), Failure> {
        let package =
            Package::new(files.iter().map(|(name, data)| File::new(*name, data)).collect())?;
        self.added.entry(url.trim_end_matches('/').to_owned()).or_default().insert(0, package);
        Ok(())
    }

    /// What a GET of `url` gives: an `index.yaml` or a `.tgz`.
    pub fn fetch(&self, url: &str) -> Result<Arc<[u8]>, FetchError> {
        let (folder, name) = url.rsplit_once('/').ok_or(FetchError::NoServer)?;
        let sets = [&self.added, built_in()];
        let mut packages = sets.iter().filter_map(|set| set.get(folder)).flatten().peekable();

        if packages.peek().is_none() {
            let is_known =
                sets.iter().flat_map(|set| set.keys()).any(|known| server(known) == server(url));
            return Err(if is_known { FetchError::NotFound } else { FetchError::NoServer });
        }
        if name != "index.yaml" {
            let listed = packages.find(|package| package.chart.archive_name() == name).cloned();
            let package = listed.or_else(|| unlisted(folder, name));
            return package.map(|package| package.archive).ok_or(FetchError::NotFound);
        }

        let published = podlab_model::time::timestamp(SimTime::ZERO);
        let mut index = Index::default();
        for Package { chart, archive } in packages {
            index.add_archive(
                chart,
                archive,
                &index::below(folder, &chart.archive_name()),
                published,
            );
        }
        Ok(encoding::write_yaml(index.to_json(published)).as_bytes().into())
    }
}

fn server(url: &str) -> Option<&str> {
    url.split('/').nth(2)
}

/// podlab's charts. They are constants, and are packed when they are first asked for.
fn built_in() -> &'static SortedMap<String, Vec<Package>> {
    static PACKED: OnceLock<SortedMap<String, Vec<Package>>> = OnceLock::new();

    PACKED.get_or_init(|| {
        let catalogue = encoding::read_yaml(CATALOGUE).expect("the catalogue is YAML");
        let mut repositories: SortedMap<String, Vec<Package>> = SortedMap::new();
        for entry in items_of(&catalogue) {
            for (version, app_version) in entry["versions"].as_object().into_iter().flatten() {
                let package = Package::new(chart_files(entry, version, text_of(app_version)))
                    .expect("podlab's charts are valid");
                for url in items_of(&entry["at"]) {
                    repositories.entry(text_of(url).to_owned()).or_default().push(package.clone());
                }
            }
        }
        repositories
    })
}

/// Scripts pin any of the hundreds of versions that a real repository has. Such a version has the
/// content of the newest listed one that is not newer, or else of the oldest.
fn unlisted(repository: &str, archive: &str) -> Option<Package> {
    let (name, version) = archive.strip_suffix(".tgz")?.rsplit_once('-')?;
    let wanted = Version::parse(version).filter(|_| repository != OWN_URL)?;

    let catalogue = encoding::read_yaml(CATALOGUE).expect("the catalogue is YAML");
    let entry = items_of(&catalogue).iter().find(|entry| {
        entry["name"] == name && items_of(&entry["at"]).iter().any(|url| url == repository)
    })?;
    let mut listed: Vec<_> = entry["versions"].as_object()?.iter().collect();
    listed.stable_sort_by(|(one, _), (other, _)| semver::compare(one, other));

    let newest = Version::parse(listed.last()?.0)?;
    if wanted.numbers[0] > newest.numbers[0] + FUTURE_MAJORS {
        return None;
    }
    let older = listed.iter().rfind(|(own, _)| semver::compare(own, version).is_le());
    let (_, app_version) = older.or(listed.first())?;
    Package::new(chart_files(entry, version, text_of(app_version))).ok()
}

fn chart_files(entry: &serde_json::Value, version: &str, app_version: &str) -> Vec<File> {
    let metadata = json!({
        "apiVersion": "v2", "type": "application", "name": entry["name"],
        "description": entry["description"],
        "version": version, "appVersion": app_version,
    });
    let readme = format!(
        "# {}\n\n{}.\n\nA chart of podlab's own. `helm show values` lists what can be set.\n",
        text_of(&entry["name"]),
        text_of(&entry["description"])
    );
    let mut files = vec![
        File::new("Chart.yaml", encoding::write_yaml(metadata).as_bytes()),
        File::new("README.md", readme.as_bytes()),
    ];
    if entry["kind"] == "addon" {
        files.extend(addon_files(entry));
        return files;
    }

    for (path, text) in PARTS {
        let (part, name) = path.split_once('/').expect("a file is in a folder");
        if part == "common" || entry["kind"] == part {
            let mut text = text.replace("\r\n", "\n");
            for (blank, filling) in entry["fill"].as_object().into_iter().flatten() {
                text = text.replace(&format!("<{blank}>"), text_of(filling).trim_end());
            }
            files.push(File::new(name, text.as_bytes()));
        }
    }
    files
}

/// Makes a chart of an add-on's manifest, for the namespace of the release.
fn addon_files(entry: &serde_json::Value) -> Vec<File> {
    let name = format!("../addons/{}.yaml", text_of(entry.get("addon").unwrap_or(&entry["name"])));
    let (_, manifest) = ADDONS.iter().find(|(path, _)| *path == name).expect("it is listed");

    let mut text = manifest.replace("\r\n", "\n");
    for (old, new) in entry["replace"].as_object().into_iter().flatten() {
        assert!(text.contains(old), "{name} has no {old:?}");
        text = text.replace(old, text_of(new));
    }

    let documents = text.split("---\n").filter(|it| !it.contains("\nkind: Namespace\n"));
    let (kinds, objects): (Vec<&str>, Vec<&str>) =
        documents.partition(|it| it.contains("\nkind: CustomResourceDefinition\n"));

    let notes = "{{ .Chart.Description }}.\nThis chart is podlab's own. Only what `helm show values` lists has an effect.\n";
    let mut files = vec![
        File::new("values.yaml", text_of(&entry["values"]).as_bytes()),
        File::new("templates/NOTES.txt", notes.as_bytes()),
        File::new("templates/objects.yaml", objects.join("---\n").as_bytes()),
    ];
    if !kinds.is_empty() {
        files.push(File::new("crds/kinds.yaml", kinds.join("---\n").as_bytes()));
    }
    files
}
