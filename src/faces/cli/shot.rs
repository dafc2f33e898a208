//! `podlab shot`: a screen as a picture, or a script as a moving one.

use std::io::Write;
use std::path::{Path, PathBuf};

use podlab_app::symbols::Glyphs;
use podlab_scenario::LanguageTag;
use podlab_tui::capture::screenshot::{Screenshot, ScreenshotError, screenshot_in};
use podlab_tui::capture::script;
use podlab_tui::picture;
use podlab_tui::theme::{Colours, Theme};

use super::args;
use super::failure::Failure;
use super::png::png;
use super::{environment, files, sources};

/// Arguments of `shot`.
#[derive(Debug, clap::Args)]
pub(crate) struct Capture {
    #[command(flatten)]
    shot: args::Shot,
    /// After the keys, play this script with time running, and save it as an animated .svg. Each
    /// line is one of: say TEXT, keys KEYS, wait 2s, click TEXT, drag TEXT COLUMNS.
    #[arg(long, value_name = "FILE")]
    script: Option<PathBuf>,
}

pub(super) fn capture(
    args: &Capture,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    match &args.script {
        Some(script) => film(&args.shot, script, language, out),
        None => still(&args.shot, language, out),
    }
}

fn film(
    args: &args::Shot,
    script: &Path,

    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let file = args.output.display();
    if args.output.extension().is_none_or(|ending| ending != "svg") {
        return Err(Failure::input(format!("{file}: an animation must be saved as .svg")));
    }

    let text = files::read_text(script)?;
    let film = script::film_in(screenshot(args, language)?, &text, language.unwrap_or_default())
        .map_err(|error| Failure::input(format!("{}:{error}", script.display())))?;
    files::write_shared_bytes(&args.output, film.svg().as_bytes())?;
    writeln!(out, "{file}")?;
    Ok(0)
}

fn screenshot(args: &args::Shot, language: Option<LanguageTag>) -> Result<Screenshot, Failure> {
    let plain = environment::variable("NO_COLOR").is_some_and(|value| !value.is_empty());
    let colours = if plain { Colours::None } else { Colours::True };
    Ok(Screenshot {
        scenario: args.scenario.as_deref().map(sources::scenario).transpose()?,
        at: args.at,
        keys: args.keys.clone(),
        size: args.size,
        seed: args.seed,
        language: language.unwrap_or_default().own_words(),
        theme: Theme { colours, glyphs: Glyphs::Unicode },
    })
}

fn still(
    args: &args::Shot,

    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let kind = args.output.extension().and_then(|ending| ending.to_str()).unwrap_or_default();
    if !matches!(kind, "svg" | "png" | "txt") {
        let file = args.output.display();
        return Err(Failure::input(format!(
            "{file}: a screenshot must be saved as .svg, .png or .txt"
        )));
    }

    let shot = screenshot(args, language)?;

    let drawn = screenshot_in(shot, language.unwrap_or_default());
    let buffer = drawn.map_err(|error| match error {
        ScreenshotError::Io(error) => Failure::Io(error),
        ScreenshotError::Key { .. } => Failure::input(error),
    })?;

    let bytes = match kind {
        "svg" => picture::svg(&buffer).into_bytes(),
        "png" => png(&picture::svg(&buffer))?,
        _ => picture::text(&buffer).into_bytes(),
    };
    files::write_shared_bytes(&args.output, &bytes)?;
    writeln!(out, "{}", args.output.display())?;
    Ok(0)
}
