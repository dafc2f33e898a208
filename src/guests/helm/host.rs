//! The machine on which helm runs: its files, its environment, and the web.

use std::cell::RefCell;
use std::sync::Arc;

use podlab_engine::{Seed, SortedMap, SortedSet};

use crate::error::{Result, bail, error};
use crate::path;

/// What helm needs besides the API. Paths are absolute and clean.
///
/// helm reads only before it first waits, and asks for each change once, however often it is
/// replayed. It does not depend on seeing its own changes.
pub trait Host {
    fn current_folder(&self) -> String;

    fn variable(&self, name: &str) -> Option<String>;

    /// The content of a file; `None` if there is none that may be read.
    fn read(&self, path: &str) -> Option<Arc<[u8]>>;

    /// The names in a folder; `None` if it is no folder.
    fn list(&self, path: &str) -> Option<Vec<String>>;

    /// All of standard input. It is read only for a file named `-`.
    fn input(&self) -> Arc<[u8]>;

    /// The body at an address; see [`Repositories::fetch`](crate::Repositories::fetch).
    fn fetch(&self, url: &str) -> std::result::Result<Arc<[u8]>, FetchError>;

    /// Like [`Self::fetch`], but a copy from an earlier command will not do.
    fn fetch_latest(&self, url: &str) -> std::result::Result<Arc<[u8]>, FetchError> {
        self.fetch(url)
    }

    /// From which the random functions of templates draw. Give each run another.
    fn seed(&self) -> Seed;

    /// The error is the system's text, such as `permission denied`.
    fn change(&self, path: &str, change: Change<'_>) -> std::result::Result<(), String>;
}

#[derive(Clone, Copy, Debug)]
pub enum Change<'c> {
    /// Writes a file, and makes the folders above it.
    Write(&'c [u8]),
    /// Makes a folder and those above it.
    MakeFolder,
    RemoveFile,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FetchError {
    /// The server has nothing at this path.
    NotFound,
    /// There is no such server.
    NoServer,
}

/// The host as commands use it: with relative paths, with helm's errors, and with what this run
/// has written.
pub(crate) struct Files<'h> {
    pub(crate) host: &'h dyn Host,
    /// `None` for a file that was removed.
    written: RefCell<SortedMap<String, Option<Arc<[u8]>>>>,
}

impl<'h> Files<'h> {
    pub(crate) fn new(host: &'h dyn Host) -> Self {
        Self { host, written: RefCell::default() }
    }

    pub(crate) fn variable(&self, name: &str) -> Option<String> {
        self.host.variable(name).filter(|value| !value.is_empty())
    }

    pub(crate) fn absolute(&self, name: &str) -> String {
        if name.starts_with('/') {
            path::clean(name)
        } else {
            path::join(&self.host.current_folder(), name)
        }
    }

    pub(crate) fn try_read(&self, name: &str) -> Option<Arc<[u8]>> {
        let path = self.absolute(name);
        self.written.borrow().get(&path).cloned().unwrap_or_else(|| self.host.read(&path))
    }

    pub(crate) fn read(&self, name: &str) -> Result<Arc<[u8]>> {
        match self.try_read(name) {
            Some(bytes) => Ok(bytes),
            None if self.is_folder(name) => bail!("read {name}: is a directory"),
            None => bail!("open {name}: no such file or directory"),
        }
    }

    /// A file, an address, or `-` for standard input.
    pub(crate) fn read_input(&self, name: &str) -> Result<Arc<[u8]>> {
        match name.trim() {
            "-" => Ok(self.host.input()),
            _ if is_url(name) => self.fetch(name),
            _ => self.read(name),
        }
    }

    /// Sorted.
    pub(crate) fn list(&self, name: &str) -> Option<Vec<String>> {
        let folder = self.absolute(name);
        let listed = self.host.list(&folder);
        let was_folder = listed.is_some();
        let mut names: SortedSet<String> = listed.into_iter().flatten().collect();

        let prefix = format!("{}/", folder.trim_end_matches('/'));
        for (path, content) in self.written.borrow().iter() {
            let Some(inside) = path.strip_prefix(&prefix) else { continue };
            match content {
                Some(_) => names
                    .insert(inside.split_once('/').map_or(inside, |(first, _)| first).to_owned()),
                None => names.remove(inside),
            };
        }
        (was_folder || !names.is_empty()).then(|| names.into_iter().collect())
    }

    pub(crate) fn is_folder(&self, name: &str) -> bool {
        self.list(name).is_some()
    }

    pub(crate) fn exists(&self, name: &str) -> bool {
        self.is_folder(name) || self.try_read(name).is_some()
    }

    pub(crate) fn write(&self, name: &str, bytes: &[u8]) -> Result<()> {
        self.change("open", name, Change::Write(bytes))?;
        self.written.borrow_mut().insert(self.absolute(name), Some(bytes.into()));
        Ok(())
    }

    pub(crate) fn remove(&self, name: &str) -> Result<()> {
        self.change("remove", name, Change::RemoveFile)?;
        self.written.borrow_mut().insert(self.absolute(name), None);
        Ok(())
    }

    pub(crate) fn make_folder(&self, name: &str) -> Result<()> {
        self.change("mkdir", name, Change::MakeFolder)
    }

    fn change(&self, call: &str, name: &str, change: Change<'_>) -> Result<()> {
        self.host
            .change(&self.absolute(name), change)
            .map_err(|reason| error(format!("{call} {name}: {reason}")))
    }

    pub(crate) fn fetch(&self, url: &str) -> Result<Arc<[u8]>> {
        Self::body(url, self.host.fetch(url))
    }

    pub(crate) fn fetch_latest(&self, url: &str) -> Result<Arc<[u8]>> {
        Self::body(url, self.host.fetch_latest(url))
    }

    /// Puts a failure into helm's words.
    fn body(url: &str, fetched: std::result::Result<Arc<[u8]>, FetchError>) -> Result<Arc<[u8]>> {
        let (scheme, rest) = url.split_once("://").unwrap_or(("", url));
        if scheme == "oci" {
            return Err(crate::error::not_modelled("an OCI registry"));
        }
        if !is_url(url) {
            bail!("could not find protocol handler for: {scheme}");
        }

        let server = rest.split('/').next().unwrap_or(rest);
        match fetched {
            Ok(body) => Ok(body),
            Err(FetchError::NotFound) => bail!("failed to fetch {url} : 404 Not Found"),
            Err(FetchError::NoServer) => bail!(
                "Get \"{url}\": dial tcp: lookup {server}: no such host\npodlab: the simulation \
                 has no internet; there are charts at {}",
                crate::repositories::OWN_URL
            ),
        }
    }
}

pub(crate) fn is_url(name: &str) -> bool {
    name.starts_with("https://") || name.starts_with("http://")
}
