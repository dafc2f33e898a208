//! Finds and reads the file of an attempt.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};

use podlab_app::state::attempt_key::lesson_of;
use podlab_model::text::{self, Problem};
use podlab_session::attempt::{Attempt, AttemptStore, BYTES_MAX, FORMAT, complete_lines};

use super::attempt_folder::AttemptFolder;
use super::{environment, files};

/// A last line that was cut short is left out, even in the middle of a character.
pub fn read(path: &Path) -> Result<String> {
    let text = match text::decode(&read_bytes(path).with_context(|| path.display().to_string())?) {
        Ok(text) => text,
        Err(error) if error.problem == Problem::CutShort => error.before,
        Err(error) => bail!("{}:{error}", path.display()),
    };
    Ok(complete_lines(&text).to_owned())
}

/// Whether a file begins with the header of an attempt, whatever it is called.
pub(super) fn has_header(path: &Path) -> io::Result<bool> {
    let mut start = Vec::new();
    if path.is_file() {
        File::open(path)?.take(256).read_to_end(&mut start)?;
    }
    // This leaves out a byte order mark, and the zero that is every other byte in UTF-16.
    start.retain(u8::is_ascii_graphic);
    Ok(start.starts_with(b"{") && String::from_utf8_lossy(&start).contains(FORMAT))
}

/// Only a file that begins like an attempt may be longer than other files.
fn read_bytes(path: &Path) -> Result<Vec<u8>> {
    if !has_header(path)? {
        return Ok(files::read_file(path)?);
    }

    ensure!(
        path.metadata()?.len() <= BYTES_MAX as u64,
        "too large: podlab reads attempts of up to {} MiB",
        BYTES_MAX >> 20
    );
    Ok(fs::read(path)?)
}

/// The attempt in a file, or the learner's latest at the lesson of that name, or without a name the
/// latest of all.
pub fn find(name: Option<&str>) -> Result<Attempt> {
    parse(&locate(name, AttemptFolder::latest_path)?)
}

/// The file of that name, or what `choose` takes of the learner's attempts at the lesson of that
/// name or at the last lesson.
pub(crate) fn locate(
    name: Option<&str>,
    choose: fn(&AttemptFolder, &str) -> Option<PathBuf>,
) -> Result<PathBuf> {
    if let Some(path) = name.map(PathBuf::from).filter(|path| path.is_file()) {
        return Ok(path);
    }
    match (saved_attempt(name, choose), name) {
        (Some(path), _) => Ok(path),
        (None, Some(name)) => {
            bail!("{name}: no such file, and no saved attempt at a lesson of that name")
        }
        (None, None) => bail!("there are no saved attempts yet; specify an attempt file"),
    }
}

fn saved_attempt(
    lesson: Option<&str>,
    choose: fn(&AttemptFolder, &str) -> Option<PathBuf>,
) -> Option<PathBuf> {
    let data = environment::data_folder()?;
    let folder = AttemptFolder::in_data_folder(&data);
    let is_meant = |key: &String| lesson.is_none_or(|it| it == key || it == lesson_of(key));
    match folder.lessons().into_iter().find(is_meant) {
        Some(key) => choose(&folder, &key),
        // A message names a file without its folder.
        None => Some(data.join("attempts").join(lesson?)).filter(|path| path.is_file()),
    }
}

pub(crate) fn parse(path: &Path) -> Result<Attempt> {
    Attempt::parse(&path.display().to_string(), &read(path)?).map_err(anyhow::Error::msg)
}
