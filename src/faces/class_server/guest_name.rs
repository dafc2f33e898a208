//! Recognises people of the roster who join with the class's code, where they would become guests.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use podlab_classroom::roster::{Person, Roster};

/// Whether somebody on the roster may call themselves so. Zoë Müller may type "Zoe", "müller" or
/// "Zoë M.", while "Zoe Smith" is somebody else.
pub(super) fn is_on_roster(name: &str, roster: &Roster) -> bool {
    let given = words(name);
    let is_meant = |person: &Person| {
        person.email.eq_ignore_ascii_case(name) || is_part(&given, &words(&person.name))
    };
    roster.everybody().filter(|person| !person.is_withdrawn).any(is_meant)
}

/// In lower case and without accents.
fn words(name: &str) -> Vec<String> {
    let plain: String = name.to_lowercase().nfkd().filter(|it| !is_combining_mark(*it)).collect();
    let words = plain.split(|sign: char| !sign.is_alphanumeric());
    words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

fn is_part(given: &[String], full: &[String]) -> bool {
    let is_word = |word: &String| {
        // Scripts without case, such as Chinese, often have no space before the given name.
        let is_caseless = word.chars().all(|sign| sign.is_alphabetic() && !sign.is_lowercase());
        full.iter().any(|own| own == word || is_caseless && own.contains(word))
    };
    let is_initial =
        |word: &String| word.chars().count() == 1 && full.iter().any(|own| own.starts_with(word));

    given.iter().any(is_word) && given.iter().all(|word| is_word(word) || is_initial(word))
}
