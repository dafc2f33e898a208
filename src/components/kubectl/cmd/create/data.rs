//! Keys and values of ConfigMaps and Secrets: `--from-literal`, `--from-file`, `--from-env-file`.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::names;

use crate::cmd::change;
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
    if flags.from_env_file.is_given()
        && (flags.from_file.is_given() || flags.from_literal.is_given())
    {
        return Err(Failure::client(
            "from-env-file cannot be combined with from-file or from-literal",
        ));
    }

    let mut data = Entries { kind, name, values: SortedMap::new() };

    for source in flags.from_file.split() {
        for (key, held) in read_file_source(session, source)? {
            data.add(&key, file_content::bytes(&held).into_owned())?;
        }
    }
    for literal in flags.from_literal.all() {
        let Some((key, value)) = literal.split_once('=').filter(|(key, _)| !key.is_empty()) else {
            return Err(Failure::client(format!(
                "invalid literal source {literal}, expected key=value"
            )));
        };
        data.add(key, value.into())?;
    }
    for path in flags.from_env_file.split() {
        if !path.is_empty() && session.workspace().folder(path).is_some() {
            let what = if kind == "Secret" { "secret" } else { "config" };
            return Err(Failure::client(format!("env {what} file cannot be a directory")));
        }

        let text = file_content::text(path, &read_file(session, path)?).map_err(Failure::client)?;
        for line in text.lines() {
            let Some((key, value)) = env_pairs(line).next() else { continue };
            change::check_variable_name(key)?;
            if !line.contains('=') {
                let what = format!("taking the value of {key} in {path} from the environment");
                return Err(Failure::not_modelled(&what));
            }
            data.add(key, value.into())?;
        }
    }

    Ok(data.values)
}

/// The data of the object of this kind and name.
struct Entries<'a> {
    kind: &'a str,
    name: &'a str,
    values: SortedMap<String, Vec<u8>>,
}

impl Entries<'_> {
    fn add(&mut self, key: &str, value: Vec<u8>) -> Result<(), Failure> {
        let Self { kind, name, .. } = *self;
        let errors = names::config_map_key(key);
        if !errors.is_empty() {
            return Err(Failure::client(match kind {
                "Secret" => {
                    format!("{key:?} is not valid key name for a Secret {}", errors.join(";"))
                }
                _ => format!("{key:?} is not a valid key name for a {kind}: {}", errors.join(",")),
            }));
        }

        let Some(before) = self.values.insert(key.to_owned(), value) else { return Ok(()) };
        if kind == "Secret" {
            let message = format!("cannot add key {key}, another key by that name already exists");
            return Err(Failure::client(message));
        }

        let is_binary = str::from_utf8(&before).is_err();
        let field = if is_binary { "BinaryData" } else { "Data" };
        Err(Failure::client(format!(
            "cannot add key {key:?}, another key by that name already exists in {field} for {kind} \
             {name:?}"
        )))
    }
}

/// `--from-file=[key=]path`; a directory stands for all its files.
fn read_file_source(
    session: &Session<'_>,
    source: &str,
) -> Result<Vec<(String, Arc<str>)>, Failure> {
    let (key, path) = match source.split_once('=') {
        Some((_, path)) if path.contains('=') => {
            return Err(Failure::client("key names or file paths cannot contain '='"));
        }
        Some(("", path)) => {
            return Err(Failure::client(format!("key name for file path {path} missing")));
        }
        Some((key, "")) => {
            return Err(Failure::client(format!("file path for key name {key} missing")));
        }
        Some((key, path)) => (Some(key), path),
        None => (None, source),
    };

    let Some(inside) = session.workspace().folder(path).filter(|_| !path.is_empty()) else {
        let text = read_file(session, path)?;
        return Ok(vec![(key.unwrap_or(base_name(path)).to_owned(), text)]);
    };

    if key.is_some() {
        return Err(Failure::client("cannot give a key name for a directory path"));
    }
    let direct = inside.into_iter().filter(|(file, _)| !file.contains('/'));
    Ok(direct.map(|(file, text)| (file.to_owned(), Arc::clone(text))).collect())
}

fn base_name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

/// A file as the workspace holds it.
pub(super) fn read_file(session: &Session<'_>, path: &str) -> Result<Arc<str>, Failure> {
    let known = session.workspace().file(path).cloned();
    known.ok_or_else(|| Failure::client(format!("error reading {path}: no such file or directory")))
}
