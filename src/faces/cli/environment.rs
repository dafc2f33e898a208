//! Environment variables and the folders of the user. No other file reads them.

use std::path::PathBuf;
use std::sync::OnceLock;

use etcetera::{AppStrategy, AppStrategyArgs, choose_app_strategy};

use podlab_scenario::{LanguageTag, Size};
use podlab_session::Language;

use super::failure::Failure;

type Lookup = fn(&str) -> Option<String>;

static REPLACEMENT: OnceLock<Lookup> = OnceLock::new();

/// Reads variables from `lookup` instead of the process from now on. Tests that run commands in
/// their own process need this, because safe Rust cannot change the environment.
pub fn replace_with(lookup: Lookup) {
    REPLACEMENT.get_or_init(|| lookup);
}

#[must_use]
#[expect(clippy::disallowed_methods, reason = "the environment is read here and nowhere else")]
pub fn variable(name: &str) -> Option<String> {
    match REPLACEMENT.get() {
        Some(lookup) => lookup(name),
        None => std::env::var(name).ok(),
    }
}

fn locale() -> Option<String> {
    ["LC_ALL", "LC_MESSAGES", "LANG"]
        .into_iter()
        .find_map(|name| variable(name).filter(|tag| !tag.is_empty()))
}

/// The language that the locale variables ask for.
#[must_use]
pub(crate) fn language() -> Language {
    Language::from_tag(&locale().unwrap_or_default())
}

/// The display language of Windows, unless a locale variable is set. Windows itself sets none.
pub(crate) fn system_language() -> Option<Language> {
    if !cfg!(windows) || locale().is_some() {
        return None;
    }
    Some(Language::from_tag(&sys_locale::get_locale()?))
}

/// The language in which to show lessons: that of `--lang`, or else the user's.
pub(crate) fn lesson_language(given: Option<LanguageTag>) -> LanguageTag {
    given.or_else(language_tag).unwrap_or_default()
}

/// The user's language, whether or not podlab speaks it.
fn language_tag() -> Option<LanguageTag> {
    let name = locale().or_else(|| cfg!(windows).then(sys_locale::get_locale)?)?;
    LanguageTag::of_locale(&name)
}

/// Whether the locale variables name a language other than English.
#[must_use]
pub(crate) fn is_chinese() -> bool {
    language() != Language::English
}

/// For files that last as long as podlab runs: the user's runtime folder, else the folder for
/// temporary files.
pub(crate) fn runtime_folder() -> PathBuf {
    let runtime =
        variable("XDG_RUNTIME_DIR").filter(|folder| !folder.is_empty()).map(PathBuf::from);
    runtime.unwrap_or_else(std::env::temp_dir)
}

/// Where progress, attempts and own lessons are kept: the user's data folder, or `PODLAB_DATA`.
#[must_use]
pub(crate) fn data_folder() -> Option<PathBuf> {
    if let Some(folder) = variable("PODLAB_DATA").filter(|folder| !folder.is_empty()) {
        return Some(PathBuf::from(folder));
    }
    let names = AppStrategyArgs {
        top_level_domain: "dev".into(),
        author: "podlab".into(),
        app_name: "podlab".into(),
    };
    choose_app_strategy(names).ok().map(|folders| folders.data_dir())
}

/// The size that `PODLAB_SIZE` asks for, or else `usual`.
pub(crate) fn size_or(usual: Size) -> Result<Size, Failure> {
    match variable("PODLAB_SIZE").as_deref() {
        None | Some("") => Ok(usual),
        Some("small") => Ok(Size::Small),
        Some("full") => Ok(Size::Full),
        Some(other) => {
            Err(Failure::input(format!("PODLAB_SIZE is {other:?}; expected small or full")))
        }
    }
}

/// The user's shell.
#[must_use]
pub fn shell() -> String {
    let default = if cfg!(windows) { "powershell.exe" } else { "/bin/sh" };
    variable("SHELL").filter(|shell| !shell.is_empty()).unwrap_or_else(|| default.to_owned())
}

/// The user's editor with its arguments, chosen as kubectl does.
#[must_use]
pub(crate) fn editor() -> String {
    let chosen = ["KUBE_EDITOR", "EDITOR"]
        .into_iter()
        .filter_map(variable)
        .find(|editor| !editor.trim().is_empty());
    chosen.unwrap_or_else(|| if cfg!(windows) { "notepad" } else { "vi" }.to_owned())
}
