//! The language in which the app shows lessons, which need not be one that podlab itself speaks.

use podlab_scenario::{Language, LanguageTag};

use crate::model::App;

/// Shows the lessons that have this language in it, whenever podlab's own words are English.
pub fn prefer(app: &mut App, tag: LanguageTag) {
    // Who reads Chinese and switches to English wants English lessons too.
    if tag.own_words() == Language::English {
        app.locale.prefer(tag);
        app.is_dirty = true;
    }
}

/// The language in which the learner wants to read lessons.
#[must_use]
pub fn wanted(app: &App) -> LanguageTag {
    app.locale.tag()
}
