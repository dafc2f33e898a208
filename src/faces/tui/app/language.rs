//! The language in which the app shows lessons, which need not be one that podlab itself speaks.

use podlab_scenario::{Language, LanguageTag};

use super::App;

/// Shows the lessons that have this language in it, whenever podlab's own words are English.
pub fn prefer(app: &mut App, tag: LanguageTag) {
    // Who reads Chinese and switches to English wants English lessons too.
    if tag.own_words() == Language::English {
        app.ui.locale.prefer(tag);
        app.ui.is_dirty = true;
    }
}

/// The language in which the learner wants to read lessons.
#[must_use]
pub fn wanted(app: &App) -> LanguageTag {
    app.ui.locale.tag()
}
