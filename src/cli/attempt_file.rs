//! Finds and reads the file of an attempt.

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use podlab_session::attempt::{Attempt, AttemptStore, complete_lines};

use super::attempt_folder::AttemptFolder;
use super::environment;

const BYTES_MAX: u64 = 64 << 20;

/// A last line that was cut short is left out, even in the middle of a character.
pub fn read(path: &Path) -> Result<String> {
    let mut bytes = Vec::new();
    File::open(path)
        .and_then(|file| file.take(BYTES_MAX + 1).read_to_end(&mut bytes))
        .with_context(|| path.display().to_string())?;
    ensure!(bytes.len() as u64 <= BYTES_MAX, "{}: an attempt may have 64 MiB at most", path.display());
    // Windows PowerShell saves UTF-16.
    let text = match bytes.as_chunks().0 {
        [[0xff, 0xfe], units @ ..] => {
            String::from_utf16_lossy(&units.iter().copied().map(u16::from_le_bytes).collect::<Vec<_>>())
        }
        _ => String::from_utf8_lossy(&bytes).into_owned(),
    };
    Ok(complete_lines(&text).to_owned())
}

/// The attempt in a file, or the learner's latest at the lesson of that name, or without a name the latest of all.
pub fn find(name: Option<&str>) -> Result<Attempt> {
    parse(&locate(name, AttemptFolder::latest_path)?)
}

/// The file of that name, or what `choose` takes of the learner's attempts at the lesson of that name or at the last lesson.
pub(crate) fn locate(name: Option<&str>, choose: fn(&AttemptFolder, &str) -> Option<PathBuf>) -> Result<PathBuf> {
    let kept = || {
        let folder = AttemptFolder::in_data_folder(&environment::data_folder()?);
        choose(&folder, &name.map(str::to_owned).or_else(|| folder.lessons().into_iter().next())?)
    };
    name.map(PathBuf::from).filter(|path| path.is_file()).or_else(kept).with_context(|| match name {
        Some(name) => format!("{name}: no such file, and no lesson of that name was played here"),
        None => "nothing was played here yet; name the file of an attempt".to_owned(),
    })
}

pub(crate) fn parse(path: &Path) -> Result<Attempt> {
    Attempt::parse(&path.display().to_string(), &read(path)?).map_err(anyhow::Error::msg)
}
