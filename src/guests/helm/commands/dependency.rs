//! `helm dependency`.
//!
//! Source: helm's `pkg/downloader/manager.go`, `internal/resolver` and `pkg/action/dependency.go`.

use podlab_gotemplate::Value;
use podlab_kubectl::Session;
use serde_json::{Value as Json, json};

use super::repo::{UPDATE_COMPLETE, refresh_all};
use crate::chart::Chart;
use crate::chart::metadata::ordered_dependencies;
use crate::encoding::{self, items_of, text_of};
use crate::error::{Context, Result, bail, error};
use crate::host::is_url;
use crate::index::{self, Index, Repository};
use crate::output::{self, Column};
use crate::semver::{self, Range};
use crate::{Helm, path};

const COLUMNS: [Column; 4] = [("NAME", ""), ("VERSION", ""), ("REPOSITORY", ""), ("STATUS", "")];

fn chart_folder(helm: &Helm<'_>) -> String {
    path::clean(helm.flags.operands.first().map_or(".", String::as_str))
}

pub(super) fn list(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let folder = chart_folder(helm);
    let chart = Chart::load(&helm.files, &folder)?;
    let charts = path::join(&folder, "charts");
    let dependencies = chart.metadata.dependencies();
    if dependencies.is_empty() {
        session.line(&format!("WARNING: no dependencies at {charts}"));
        return Ok(());
    }

    let mut rows = Vec::new();
    for dependency in dependencies {
        let [name, range, repository] =
            ["name", "version", "repository"].map(|field| text_of(&dependency[field]));
        let status = match chart.subcharts.iter().find(|subchart| subchart.name() == name) {
            None => "missing",
            Some(_) if Range::parse(range).is_err() => "invalid version",
            Some(found) if !semver::is_compatible(range, found.metadata.version()) => {
                "wrong version"
            }
            Some(found) if helm.files.exists(&path::join(&charts, &found.archive_name())) => "ok",
            Some(_) => "unpacked",
        };
        rows.push([name, range, repository, status].map(Value::from).to_vec());
    }
    session.line(&output::rows(helm.flags, &COLUMNS, &rows));

    for name in helm.files.list(&charts).iter().flatten() {
        let file = path::join(&charts, name);
        match Chart::load(&helm.files, &file) {
            _ if !helm.files.is_folder(&file) && !name.ends_with(".tgz") => {}
            Ok(found)
                if dependencies.iter().any(|dependency| dependency["name"] == found.name()) => {}
            Ok(_) => session.line(&format!("WARNING: {file:?} is not in Chart.yaml.")),
            Err(_) => session.line(&format!("WARNING: {file:?} is not a chart.")),
        }
    }
    Ok(())
}

pub(super) fn update(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    update_chart(helm, session, &chart_folder(helm))
}

pub(super) fn update_chart(helm: &Helm<'_>, session: &mut Session<'_>, folder: &str) -> Result<()> {
    let manager = Manager::new(helm, folder)?;
    if manager.wanted.is_empty() {
        return Ok(());
    }

    manager.refresh(session);
    let locked = manager.resolve()?;
    manager.download(session, &locked)?;

    let digest = manager.digest(&locked);
    if manager.chart.lock["digest"] == digest.as_str() {
        return Ok(());
    }

    let lock =
        json!({"dependencies": locked, "digest": digest, "generated": helm.started.to_string()});
    let name = if manager.chart.metadata.text("apiVersion") == "v1" {
        "requirements.lock"
    } else {
        "Chart.lock"
    };
    helm.files.write(&path::join(folder, name), encoding::write_yaml(lock).as_bytes())
}

pub(super) fn build(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let folder = chart_folder(helm);
    let manager = Manager::new(helm, &folder)?;
    if manager.chart.lock.is_null() {
        return update_chart(helm, session, &folder);
    }

    let locked = items_of(&manager.chart.lock["dependencies"]);
    if manager.chart.lock["digest"] != manager.digest(locked) {
        bail!(
            "the lock file (Chart.lock) is out of sync with the dependencies file (Chart.yaml). \
             Please update the dependencies with 'helm dependency update'"
        );
    }
    if let urls @ [_, ..] = manager.unmanaged().as_slice() {
        bail!(
            "no repository definition for {}. Please add the missing repos via 'helm repo add'",
            urls.join(", ")
        );
    }

    manager.refresh(session);
    manager.download(session, locked)
}

struct Manager<'m> {
    helm: &'m Helm<'m>,
    folder: &'m str,
    chart: Chart,
    repositories: Vec<Repository>,
    /// The dependencies, with addresses in place of `@name`.
    wanted: Vec<Json>,
}

impl<'m> Manager<'m> {
    fn new(helm: &'m Helm<'m>, folder: &'m str) -> Result<Self> {
        if !helm.files.exists(folder) {
            bail!("could not find {folder}: stat {folder}: no such file or directory");
        }
        if !helm.files.is_folder(folder) {
            bail!("only unpacked charts can be updated");
        }

        let chart = Chart::load(&helm.files, folder)?;
        let repositories = helm.repositories()?;
        let mut wanted = chart.metadata.dependencies().to_vec();
        for dependency in &mut wanted {
            let given = text_of(&dependency["repository"]);
            let alias = given.strip_prefix('@').or_else(|| given.strip_prefix("alias:"));
            match repositories.iter().find(|known| Some(known.name.as_str()) == alias) {
                Some(known) => dependency["repository"] = known.url.as_str().into(),
                None if given.is_empty() || given.contains("://") => {}
                None => bail!(
                    "no repository definition for {given}. Please add them via 'helm repo add'"
                ),
            }
        }
        Ok(Self { helm, folder, chart, repositories, wanted })
    }

    fn known(&self, url: &str) -> Option<&Repository> {
        self.repositories
            .iter()
            .find(|known| known.url.trim_end_matches('/') == url.trim_end_matches('/'))
    }

    /// The addresses that have not been added as repositories.
    fn unmanaged(&self) -> Vec<&str> {
        let urls = self.wanted.iter().map(|dependency| text_of(&dependency["repository"]));
        urls.filter(|url| is_url(url) && self.known(url).is_none())
            .collect::<podlab_engine::SortedSet<_>>()
            .into_iter()
            .collect()
    }

    fn refresh(&self, session: &mut Session<'_>) {
        if self.helm.flags.skip_refresh {
            return;
        }

        let unmanaged = self.unmanaged();
        if !unmanaged.is_empty() {
            session.line("Getting updates for unmanaged Helm repositories...");
        }
        for url in unmanaged {
            session.line(&match self.helm.files.fetch_latest(&index::below(url, "index.yaml")) {
                Ok(_) => format!("...Successfully got an update from the {url:?} chart repository"),
                Err(failure) => format!(
                    "...Unable to get an update from the {url:?} chart repository:\n\t{}",
                    failure.message()
                ),
            });
        }

        if !self.repositories.is_empty() {
            refresh_all(self.helm, session, &self.repositories);
            session.line(UPDATE_COMPLETE);
        }
    }

    fn index(&self, url: &str) -> Result<Index> {
        match self.known(url) {
            Some(Repository { name, .. }) => self.helm.cached_index(name).context(&format!(
                "no cached repository for {name} found. (try 'helm repo update')"
            )),
            None => self.helm.remote_index(url),
        }
    }

    /// The chart at a `file://` address.
    fn local(&self, path: &str) -> Result<Chart> {
        let folder =
            if path.starts_with('/') { path.to_owned() } else { path::join(self.folder, path) };
        if !self.helm.files.exists(&folder) {
            bail!("directory {folder} not found");
        }
        Chart::load(&self.helm.files, &folder)
    }

    /// The entries of `Chart.lock`: the newest version that each dependency allows.
    fn resolve(&self) -> Result<Vec<Json>> {
        let mut locked = Vec::new();
        let mut missing = Vec::new();
        for dependency in &self.wanted {
            let [name, range, url] =
                ["name", "version", "repository"].map(|field| text_of(&dependency[field]));
            let parsed = Range::parse(range).map_err(error).context(&format!(
                "dependency {name:?} has an invalid version/constraint format"
            ))?;

            let version = match url.strip_prefix("file://") {
                _ if url.is_empty() => {
                    self.local(&format!("charts/{name}")).map(|_| Some(range.to_owned()))?
                }
                Some(path) => Some(self.local(path)?.metadata.version().to_owned())
                    .filter(|version| parsed.has(version)),
                None => {
                    let index = self.index(url)?;
                    if !index.0.contains_key(name) {
                        bail!("{name} chart not found in repo {url}");
                    }
                    index.find(name, range).ok().map(|entry| text_of(&entry["version"]).to_owned())
                }
            };

            match version {
                Some(version) => {
                    locked.push(json!({"name": name, "repository": url, "version": version}))
                }
                None => missing.push(format!("{name:?} (repository {url:?}, version {range:?})")),
            }
        }

        if !missing.is_empty() {
            bail!(
                "can't get a valid version for {} subchart(s): {}. Make sure a matching chart \
                 version exists in the repo, or change the version constraint in Chart.yaml",
                missing.len(),
                missing.join(", ")
            );
        }
        Ok(locked)
    }

    fn digest(&self, locked: &[Json]) -> String {
        let both =
            Value::list(vec![ordered_dependencies(&self.wanted), ordered_dependencies(locked)]);
        format!("sha256:{}", encoding::sha256(encoding::write_json(&both).as_bytes()))
    }

    /// Puts the archives into `charts/`, and removes the others there.
    fn download(&self, session: &mut Session<'_>, locked: &[Json]) -> Result<()> {
        session.line(&format!("Saving {} charts", locked.len()));

        let mut archives: Vec<(String, std::sync::Arc<[u8]>)> = Vec::new();
        for entry in locked {
            let [name, version, url] =
                ["name", "version", "repository"].map(|field| text_of(&entry[field]));
            let file = format!("{name}-{version}.tgz");

            if url.is_empty() {
                session.line(&format!(
                    "Dependency {name} did not declare a repository. Assuming \
                    it exists in the charts directory"
                ));
            } else if let Some(path) = url.strip_prefix("file://") {
                let chart = self.local(path)?;
                archives.push((chart.archive_name(), chart.pack()?.into()));
            } else if archives.iter().any(|(known, _)| *known == file) {
                session.line(&format!("Already downloaded {name} from repo {url}"));
            } else {
                let address = index::archive_url(url, self.index(url)?.find(name, version)?);
                session.line(&format!("Downloading {name} from repo {url}"));
                archives.push((
                    file,
                    self.helm
                        .files
                        .fetch(&address)
                        .context(&format!("could not download {address}"))?,
                ));
            }
        }

        let files = &self.helm.files;
        let charts = path::join(self.folder, "charts");
        for (name, bytes) in &archives {
            files.write(&path::join(&charts, path::base(name)), bytes)?;
        }

        session.line("Deleting outdated charts");
        let present = files.list(&charts).unwrap_or_default();
        let mut outdated = present.iter().filter(|name| {
            name.ends_with(".tgz") && archives.iter().all(|(kept, _)| kept != *name)
        });
        outdated.try_for_each(|name| files.remove(&path::join(&charts, name)))
    }
}
