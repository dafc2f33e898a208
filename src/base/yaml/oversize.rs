//! Refuses a text with too many values before they are built.

use std::hash::BuildHasher;
use std::sync::{Mutex, PoisonError};

use granit_parser::{Event, Parser};
use podlab_engine::fast_map::Hasher;

use super::budget::{Budget, Size};
use super::builder::place_of;
use super::error::ReadError;
use super::limits::DOCUMENT_VALUES;
use super::span::Place;

/// The hash of the last text that was refused, and where it passes the limit. A file is read by
/// several parts of podlab in turn, until one of them reports it.
static LAST_REFUSAL: Mutex<Option<(u64, Place)>> = Mutex::new(None);

/// Aliases and syntax errors are left to the builder.
pub(super) fn check(text: &str) -> Result<(), ReadError> {
    if !may_have_too_many(text) {
        return Ok(());
    }

    // Some readers put a separator in front.
    let body = text.trim_prefix("---\n");
    let hash = Hasher::default().hash_one(body.trim_end());
    let mut last = LAST_REFUSAL.lock().unwrap_or_else(PoisonError::into_inner);
    if last.is_none_or(|(refused, _)| refused != hash) {
        *last = first_excess(body).map(|place| (hash, place));
    }

    let Some((_, place)) = *last else { return Ok(()) };
    let start = Place::at(text, text.len() - body.len());
    Budget::default().spend(Size { bytes: 0, values: DOCUMENT_VALUES + 1 }, start.plus(place))
}

/// Nearly every value follows one of these signs.
fn may_have_too_many(text: &str) -> bool {
    text.len() > DOCUMENT_VALUES
        && text.bytes().filter(|byte| b",:[{\n".contains(byte)).count() >= DOCUMENT_VALUES
}

fn first_excess(text: &str) -> Option<Place> {
    let options = granit_parser::options! { emit_comments: false, emit_unresolved_aliases: true };
    let events = Parser::new_from_str_with_options(text, options).map_while(Result::ok);
    let mut values = events.filter(|(event, _)| {
        matches!(
            event,
            Event::Scalar { .. } | Event::SequenceStart { .. } | Event::MappingStart { .. }
        )
    });
    values.nth(DOCUMENT_VALUES).map(|(_, span)| place_of(&span.start))
}
