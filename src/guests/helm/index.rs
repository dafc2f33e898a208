//! The `index.yaml` of a repository, and the repositories that a user has added.
//!
//! Source: helm's `pkg/repo/v1` and `pkg/helmpath`.

use std::cmp::Ordering;

use jiff::Timestamp;
use podlab_engine::Sort;
use serde_json::{Value as Json, json};

use crate::chart::{Chart, File};
use crate::encoding::{self, Table, items_of, text_of};
use crate::error::{Context, Result, bail};
use crate::semver::{self, Range};
use crate::{Helm, path};

/// Go's zero time.
pub(crate) const NEVER: &str = "0001-01-01T00:00:00Z";

/// The versions of each chart, newest first.
#[derive(Default)]
pub(crate) struct Index(pub(crate) Table);

impl Index {
    pub(crate) fn parse(bytes: &[u8]) -> Result<Self> {
        let mut index = match encoding::read_yaml(&File::new("", bytes).text())? {
            Json::Null => bail!("empty index.yaml file"),
            json => encoding::into_table(json, "repo.IndexFile")?,
        };
        if !index.contains_key("apiVersion") {
            bail!("no API version specified");
        }

        let mut entries = encoding::into_table(
            index.remove("entries").unwrap_or(Json::Null),
            "repo.ChartVersions",
        )?;
        for versions in entries.values_mut().filter_map(Json::as_array_mut) {
            versions.stable_sort_by(newest_first);
        }
        Ok(Self(entries))
    }

    /// Adds a version unless it is there.
    pub(crate) fn add(&mut self, entry: Json) {
        let Json::Array(versions) =
            self.0.entry(text_of(&entry["name"])).or_insert_with(|| json!([]))
        else {
            return;
        };

        // Versions that differ only in their metadata are equal in the order.
        let start = versions.partition_point(|known| newest_first(known, &entry).is_lt());
        let end = versions.partition_point(|known| newest_first(known, &entry).is_le());
        if versions[start..end].iter().all(|known| known["version"] != entry["version"]) {
            versions.insert(end, entry);
        }
    }

    pub(crate) fn add_archive(
        &mut self,
        chart: &Chart,
        bytes: &[u8],
        url: &str,
        created: Timestamp,
    ) {
        let mut entry = chart.metadata.json().clone();
        entry["urls"] = json!([url]);
        entry["digest"] = encoding::sha256(bytes).into();
        entry["created"] = created.to_string().into();
        self.add(entry);
    }

    pub(crate) fn to_json(&self, generated: Timestamp) -> Json {
        json!({"apiVersion": "v1", "entries": self.0, "generated": generated.to_string()})
    }

    /// The newest version in a range; the empty range has all releases.
    pub(crate) fn find(&self, name: &str, range: &str) -> Result<&Json> {
        let Some(versions) = self.0.get(name).map(items_of) else { bail!("no chart name found") };
        let parsed = Range::parse(if range.is_empty() { "*" } else { range })
            .map_err(crate::error::error)?;

        let exact = versions.iter().find(|entry| entry["version"] == range);
        match exact.or_else(|| versions.iter().find(|entry| parsed.has(text_of(&entry["version"]))))
        {
            Some(entry) => Ok(entry),
            None => bail!("no chart version found for {name}-{range}"),
        }
    }
}

fn newest_first(one: &Json, other: &Json) -> Ordering {
    semver::compare(text_of(&other["version"]), text_of(&one["version"]))
}

/// The address of a version's archive; in the index it may be relative to the repository.
pub(crate) fn archive_url(repository: &str, entry: &Json) -> String {
    match text_of(&entry["urls"][0]) {
        url if url.contains("://") => url.to_owned(),
        name => below(repository, name),
    }
}

pub(crate) fn below(url: &str, name: &str) -> String {
    format!("{}/{name}", url.trim_end_matches('/'))
}

/// A repository that the user has added.
#[derive(Clone)]
pub(crate) struct Repository {
    pub(crate) name: String,
    pub(crate) url: String,
}

/// The folders that helm keeps for a user.
#[derive(Clone, Copy)]
pub(crate) enum Home {
    Cache,
    Config,
    Data,
}

impl Helm<'_> {
    pub(crate) fn home(&self, home: Home) -> String {
        let files = &self.files;
        let (word, usual) = match home {
            Home::Cache => ("CACHE", ".cache"),
            Home::Config => ("CONFIG", ".config"),
            Home::Data => ("DATA", ".local/share"),
        };
        if let Some(folder) = files.variable(&format!("HELM_{word}_HOME")) {
            return folder;
        }

        let base = files
            .variable(&format!("XDG_{word}_HOME"))
            .unwrap_or_else(|| path::join(&files.variable("HOME").unwrap_or_default(), usual));
        path::join(&base, "helm")
    }

    pub(crate) fn repositories_file(&self) -> String {
        self.flags
            .repository_config
            .get()
            .map_or_else(|| self.home(Home::Config) + "/repositories.yaml", str::to_owned)
    }

    pub(crate) fn cache_folder(&self) -> String {
        self.flags
            .repository_cache
            .get()
            .map_or_else(|| self.home(Home::Cache) + "/repository", str::to_owned)
    }

    pub(crate) fn index_file(&self, repository: &str) -> String {
        format!("{}/{repository}-index.yaml", self.cache_folder())
    }

    pub(crate) fn repositories(&self) -> Result<Vec<Repository>> {
        let Some(bytes) = self.files.try_read(&self.repositories_file()) else {
            return Ok(Vec::new());
        };
        let file = encoding::read_yaml(&File::new("", &bytes).text())?;

        let entries = items_of(&file["repositories"]).iter();
        Ok(entries
            .map(|entry| Repository {
                name: text_of(&entry["name"]).to_owned(),
                url: text_of(&entry["url"]).to_owned(),
            })
            .collect())
    }

    pub(crate) fn save_repositories(&self, repositories: &[Repository]) -> Result<()> {
        let entries = repositories.iter().map(|Repository { name, url }| {
            json!({
                "name": name, "url": url, "username": "", "password": "",
                "certFile": "", "keyFile": "", "caFile": "",
                "insecure_skip_tls_verify": false, "pass_credentials_all": false,
            })
        });
        let entries: Json = entries.collect();
        let file = json!({"apiVersion": "", "generated": NEVER, "repositories": entries});
        self.files.write(&self.repositories_file(), encoding::write_yaml(file).as_bytes())
    }

    /// Puts the index of a new repository into the cache. A kept copy will do, for use offline.
    pub(crate) fn add_index(&self, repository: &Repository) -> Result<()> {
        self.cache(repository, &self.files.fetch(&below(&repository.url, "index.yaml"))?)
    }

    /// Replaces the cached index with the one that the server has now.
    pub(crate) fn refresh(&self, repository: &Repository) -> Result<()> {
        self.cache(repository, &self.files.fetch_latest(&below(&repository.url, "index.yaml"))?)
    }

    fn cache(&self, repository: &Repository, index: &[u8]) -> Result<()> {
        Index::parse(index)?;
        self.files.write(&self.index_file(&repository.name), index)
    }

    pub(crate) fn cached_index(&self, repository: &str) -> Result<Index> {
        let file = self.index_file(repository);
        Index::parse(&self.files.read(&file)?).context(&format!("error loading {file}"))
    }

    pub(crate) fn remote_index(&self, url: &str) -> Result<Index> {
        self.files
            .fetch(&below(url, "index.yaml"))
            .and_then(|bytes| Index::parse(&bytes))
            .context(&unreachable_repository(url))
    }
}

pub(crate) fn unreachable_repository(url: &str) -> String {
    format!("looks like {url:?} is not a valid chart repository or cannot be reached")
}
