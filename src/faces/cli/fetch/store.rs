//! The folder `downloads` in the data folder: a file for each address, named by its SHA-256, and
//! `sites.txt`, with a line for each site from which the sandboxes download without asking.

use std::fs;
use std::io::Write;
use std::path::PathBuf;

use anyhow::Context;
use sha2::{Digest, Sha256};

use podlab_engine::hex;

use crate::{environment, files};

const SITES: &str = "sites.txt";

#[derive(Clone)]
pub(super) struct Store {
    folder: PathBuf,
}

impl Store {
    pub(super) fn in_data_folder() -> Option<Self> {
        Some(Self { folder: environment::data_folder()?.join("downloads") })
    }

    pub(super) fn exists(&self) -> bool {
        self.folder.is_dir()
    }

    fn path(&self, url: &str) -> PathBuf {
        self.folder.join(hex::encode(&Sha256::digest(url)))
    }

    pub(super) fn allows(&self, site: &str) -> bool {
        let sites = files::read_text(&self.folder.join(SITES));
        sites.is_ok_and(|text| text.lines().any(|line| line.trim() == site))
    }

    pub(super) fn allow(&self, site: &str) -> anyhow::Result<()> {
        let path = self.folder.join(SITES);
        fs::create_dir_all(&self.folder)
            .and_then(|()| fs::File::options().create(true).append(true).open(&path))
            .and_then(|mut file| writeln!(file, "{site}"))
            .with_context(|| format!("cannot write to {}", path.display()))
    }

    pub(super) fn read(&self, url: &str) -> Option<Vec<u8>> {
        files::read_file(&self.path(url)).ok()
    }

    pub(super) fn keep(&self, url: &str, content: &[u8]) -> anyhow::Result<()> {
        fs::create_dir_all(&self.folder)
            .and_then(|()| files::write_atomically(&self.path(url), content))
            .with_context(|| format!("cannot write to {}", self.folder.display()))
    }
}
