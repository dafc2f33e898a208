//! The folder `downloads` in the data folder: a file for each address, named by its SHA-256.

use std::fs;
use std::path::PathBuf;

use anyhow::Context;
use sha2::{Digest, Sha256};

use podlab_engine::hex;

use crate::{environment, files};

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

    pub(super) fn read(&self, url: &str) -> Option<Vec<u8>> {
        files::read_file(&self.path(url)).ok()
    }

    pub(super) fn keep(&self, url: &str, content: &[u8]) -> anyhow::Result<()> {
        fs::create_dir_all(&self.folder)
            .and_then(|()| files::write_atomically(&self.path(url), content))
            .with_context(|| format!("cannot write to {}", self.folder.display()))
    }
}
