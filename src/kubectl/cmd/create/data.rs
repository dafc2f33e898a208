//! Keys and values of ConfigMaps and Secrets: `--from-literal`, `--from-file`, `--from-env-file`.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::names;

use crate::failure::Failure;
use crate::file_content;
use crate::flags::{List, flags};
use crate::session::Session;
use crate::workspace::env_pairs;

flags! {
    /// The flags of `create configmap` and `create secret generic` that give the entries.
    pub(super) struct DataFlags {
        from_literal: List,
        from_file: List,
        from_env_file: List,
    }
}

/// Collects the data that the flags specify. `kind` and `name` appear in error messages.
///
/// # Errors
/// For missing files, malformed sources, and invalid or duplicate keys.
pub(super) fn read(
    session: &Session<'_>,
    flags: &DataFlags,
    kind: &str,
    name: &str,
) -> Result<SortedMap<String, Vec<u8>>, Failure> {
    let mut data = SortedMap::new();
    let mut add = |key: &str, value: Vec<u8>| {
        let errors = names::config_map_key(key);
        if !errors.is_empty() {
            let message =
                format!("{key:?} is not a valid key name for a {kind}: {}", errors.join(","));
            return Err(Failure::client(message));
        }
        if let Some(before) = data.insert(key.to_owned(), value) {
            let field = if kind == "ConfigMap" && str::from_utf8(&before).is_err() {
                "BinaryData"
            } else {
                "Data"
            };
            return Err(Failure::client(format!(
                "cannot add key {key:?}, another key by that name already exists in {field} for {kind} {name:?}"
            )));
        }
        Ok(())
    };

    for source in flags.from_file.split() {
        for (key, held) in read_file_source(session, source)? {
            add(&key, file_content::bytes(&held).into_owned())?;
        }
    }
    for literal in flags.from_literal.all() {
        let malformed =
            || Failure::client(format!("invalid literal source {literal}, expected key=value"));
        let (key, value) = literal.split_once('=').ok_or_else(malformed)?;
        if key.is_empty() {
            return Err(malformed());
        }
        add(key, value.into())?;
    }
    for path in flags.from_env_file.split() {
        let text = file_content::text(path, &read_file(session, path)?).map_err(Failure::client)?;
        for (key, value) in env_pairs(&text) {
            add(key, value.into())?;
        }
    }

    Ok(data)
}

/// `--from-file=[key=]path`; a directory stands for all its files.
fn read_file_source(
    session: &Session<'_>,
    source: &str,
) -> Result<Vec<(String, Arc<str>)>, Failure> {
    let (key, path) = match source.split_once('=') {
        Some(("", _)) => {
            return Err(Failure::client(
                "key name for file path ".to_owned() + source + " missing",
            ));
        }
        Some((key, path)) => (Some(key), path),
        None => (None, source),
    };

    let base = |path: &str| path.rsplit('/').next().unwrap_or_default().to_owned();
    let Some(inside) = session.workspace().folder(path) else {
        let text = read_file(session, path)?;
        return Ok(vec![(key.map_or_else(|| base(path), str::to_owned), text)]);
    };

    if key.is_some() {
        return Err(Failure::client("cannot give a key name for a directory path"));
    }
    let direct = inside.into_iter().filter(|(file, _)| !file.contains('/'));
    Ok(direct.map(|(file, text)| (base(file), Arc::clone(text))).collect())
}

/// A file as the workspace holds it.
pub(super) fn read_file(session: &Session<'_>, path: &str) -> Result<Arc<str>, Failure> {
    let known = session.workspace().file(path).cloned();
    known.ok_or_else(|| Failure::client(format!("error reading {path}: no such file or directory")))
}
