//! Puts the site that `PODLAB_BUILT_IN_SITE` names into the program, as a list of names and
//! contents for `web.rs`.

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};

const VARIABLE: &str = "PODLAB_BUILT_IN_SITE";

#[expect(
    clippy::disallowed_methods,
    reason = "cargo talks to a build script through the environment"
)]
fn main() -> io::Result<()> {
    println!("cargo::rerun-if-env-changed={VARIABLE}");
    let entries = match std::env::var_os(VARIABLE).filter(|folder| !folder.is_empty()) {
        Some(folder) => entries(Path::new(&folder))?,
        None => Vec::new(),
    };

    let folder = PathBuf::from(std::env::var_os("OUT_DIR").expect("cargo sets it"));
    std::fs::write(folder.join("site.rs"), format!("&[{}]", entries.concat()))
}

fn entries(folder: &Path) -> io::Result<Vec<String>> {
    if !folder.is_absolute() || !folder.join("service-worker.js").is_file() {
        return Err(io::Error::other(format!(
            "{VARIABLE} takes the absolute path of a site that web/build.mjs has made"
        )));
    }
    println!("cargo::rerun-if-changed={}", folder.display());

    // Sorted, so that the same site gives the same program.
    let mut entries = BTreeSet::new();
    for entry in std::fs::read_dir(folder)? {
        let entry = entry?;
        entries.insert(format!("({:?}, include_bytes!({:?})),", entry.file_name(), entry.path()));
    }
    Ok(entries.into_iter().collect())
}
