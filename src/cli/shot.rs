//! `podlab shot`: a screen as a picture.

use std::io::Write;

use podlab_scenario::Language;
use podlab_tui::picture;
use podlab_tui::screenshot::{Screenshot, ScreenshotError, screenshot as draw};
use podlab_tui::theme::{Colours, Glyphs, Theme};

use super::args;
use super::failure::Failure;
use super::png::png;
use super::{environment, files, sources};

/// Saves a screen.
///
/// # Errors
/// When there is no such scenario or key, the file's ending is unknown, or the file cannot be
/// written.
pub fn shot(
    args: &args::Shot,
    language: Option<Language>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let kind = args.output.extension().and_then(|ending| ending.to_str()).unwrap_or_default();
    if !matches!(kind, "svg" | "png" | "txt") {
        let file = args.output.display();
        return Err(Failure::input(format!("{file}: a screen is saved as .svg, .png or .txt")));
    }

    let scenario = args.scenario.as_deref().map(sources::scenario).transpose()?;
    let plain = environment::variable("NO_COLOR").is_some_and(|value| !value.is_empty());
    let colours = if plain { Colours::None } else { Colours::True };
    let buffer = draw(Screenshot {
        scenario,
        at: args.at,
        keys: args.keys.clone(),
        size: args.size,
        seed: args.seed,
        language: language.unwrap_or_default(),
        theme: Theme { colours, glyphs: Glyphs::Unicode },
    })
    .map_err(|error| match error {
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
