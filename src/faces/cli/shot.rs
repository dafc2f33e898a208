//! `podlab shot`: a screen as a picture, or a script as a moving one.

use std::io::Write;
use std::path::{Path, PathBuf};

use podlab_app::state::preferences::Keyboard;
use podlab_app::symbols::Glyphs;
use podlab_scenario::LanguageTag;
use podlab_scenario::catalog;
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
    /// How key presses are interpreted. The default is `script`, or `learner` for the lab without
    /// keys, which shows its dashboard.
    #[arg(long, value_enum)]
    keyboard: Option<Presser>,
}

#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum Presser {
    /// Keys go to the view. `;` moves the focus to the shell, and esc moves it back.
    Script,
    /// As in `podlab play`: letters go to the shell, and podlab's shortcuts require `?` first.
    Learner,
}

pub(super) fn capture(
    args: &Capture,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let keyboard = args.keyboard.map(|presser| match presser {
        Presser::Script => Keyboard::Script,
        Presser::Learner => Keyboard::Shell,
    });
    match &args.script {
        Some(script) => {
            film(&args.shot, script, keyboard.unwrap_or(Keyboard::Script), language, out)
        }
        None => still(&args.shot, keyboard, language, out),
    }
}

fn film(
    args: &args::Shot,
    script: &Path,
    keyboard: Keyboard,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let file = args.output.display();
    if args.output.extension().is_none_or(|ending| ending != "svg") {
        return Err(Failure::input(format!("{file}: an animation must be saved as .svg")));
    }

    let text = files::read_text(script)?;
    let film =
        script::film_in(screenshot(args, language)?, &text, language.unwrap_or_default(), keyboard)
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
    keyboard: Option<Keyboard>,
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

    // Keys were written for the layout of the script keyboard. Without any, a user's view is wanted.
    let shot = screenshot(args, language)?;
    let is_lab = shot.scenario.as_ref().is_some_and(|scenario| scenario.name() == catalog::LAB);
    let usual = if is_lab && args.keys.is_empty() { Keyboard::Shell } else { Keyboard::Script };
    let keyboard = keyboard.unwrap_or(usual);

    let drawn = screenshot_in(shot, language.unwrap_or_default(), keyboard);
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
