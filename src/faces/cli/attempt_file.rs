//! Finds and reads the file of an attempt.

use std::path::{Path, PathBuf};

use anyhow::{Result, bail};

use podlab_model::text::{self, Problem};
use podlab_session::attempt::{Attempt, AttemptStore, complete_lines};

use super::attempt_folder::AttemptFolder;
use super::{environment, files};

/// A last line that was cut short is left out, even in the middle of a character.
pub fn read(path: &Path) -> Result<String> {
    let text = match text::decode(&files::read_bytes(path)?) {
        Ok(text) => text,
        Err(error) if error.problem == Problem::CutShort => error.before,
        Err(error) => bail!("{}:{error}", path.display()),
    };
    Ok(complete_lines(&text).to_owned())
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
            bail!("{name}: no such file, and no lesson of that name was played here")
        }
        (None, None) => bail!("nothing was played here yet; name the file of an attempt"),
    }
}

fn saved_attempt(
    lesson: Option<&str>,
    choose: fn(&AttemptFolder, &str) -> Option<PathBuf>,
) -> Option<PathBuf> {
    let folder = AttemptFolder::in_data_folder(&environment::data_folder()?);
    match lesson {
        Some(lesson) => choose(&folder, lesson),
        None => choose(&folder, folder.lessons().first()?),
    }
}

pub(crate) fn parse(path: &Path) -> Result<Attempt> {
    Attempt::parse(&path.display().to_string(), &read(path)?).map_err(anyhow::Error::msg)
}
