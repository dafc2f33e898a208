//! Lists the files of podlab's own course, so that a new lesson, card or term needs no line of Rust.

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};

/// The root of the repository, from this crate's folder.
const ROOT: &str = "../../..";

#[expect(
    clippy::disallowed_methods,
    reason = "cargo talks to a build script through the environment"
)]
fn main() -> io::Result<()> {
    let out = PathBuf::from(std::env::var_os("OUT_DIR").expect("cargo sets it"));
    std::fs::write(out.join("lessons.rs"), list(&["scenarios"])?)?;
    std::fs::write(out.join("experiments.rs"), list(&["scenarios/experiments"])?)?;
    std::fs::write(out.join("course_files.rs"), list(&["assets/cards", "assets/reference"])?)
}

/// A slice with the path and the text of each YAML file in these folders, in the order of the paths.
fn list(folders: &[&str]) -> io::Result<String> {
    let mut entries = BTreeSet::new();
    for folder in folders {
        println!("cargo::rerun-if-changed={ROOT}/{folder}");
        for entry in std::fs::read_dir(Path::new(ROOT).join(folder))? {
            let name = entry?.file_name().to_string_lossy().into_owned();
            if name.ends_with(".yaml") && !name.starts_with('.') {
                let file =
                    format!(r#"concat!(env!("CARGO_MANIFEST_DIR"), "/{ROOT}/{folder}/{name}")"#);
                entries.insert(format!(r#"("{folder}/{name}", include_str!({file})),"#));
            }
        }
    }
    Ok(format!("&[{}]", String::from_iter(entries)))
}
