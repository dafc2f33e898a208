//! The format of `find -printf`.

use podlab_guest_common::escape::unescape;

use super::find::Entry;

/// A piece of a format.
#[derive(Clone, Debug)]
pub(super) enum Piece {
    Text(String),
    /// A directive such as `%p`.
    Fact(fn(&Entry) -> String),
}

pub(super) fn parse(format: &str) -> Result<Vec<Piece>, String> {
    let mut pieces = Vec::new();
    let mut rest = format;
    while let Some((text, directive)) = rest.split_once('%') {
        pieces.push(Piece::Text(unescape(text, false).0));
        let mut letters = directive.chars();
        let letter = letters.next().ok_or("error: % at end of format string")?;
        pieces.push(Piece::Fact(fact(letter)?));
        rest = letters.as_str();
    }

    pieces.push(Piece::Text(unescape(rest, false).0));
    Ok(pieces)
}

fn fact(letter: char) -> Result<fn(&Entry) -> String, String> {
    let fact: fn(&Entry) -> String = match letter {
        '%' => |_| "%".to_owned(),
        'p' => |entry| entry.display_path.clone(),
        'P' => below_starting_point,
        'f' => |entry| entry.name().to_owned(),
        'h' => {
            |entry| entry.display_path.rsplit_once('/').map_or(".", |(above, _)| above).to_owned()
        }
        'd' => |entry| entry.depth.to_string(),
        'y' => |entry| entry.kind.to_string(),
        's' => |entry| entry.size.to_string(),
        'm' => |entry| format!("{:o}", entry.meta.mode & 0o7777),
        'U' => |entry| entry.meta.owner.to_string(),
        'G' => |entry| entry.meta.group.to_string(),
        _ => return Err(format!("podlab does not model %{letter} in -printf")),
    };
    Ok(fact)
}

fn below_starting_point(entry: &Entry) -> String {
    let names: Vec<&str> = entry.display_path.split('/').collect();
    names[names.len().saturating_sub(entry.depth)..].join("/")
}

pub(super) fn expand(pieces: &[Piece], entry: &Entry) -> String {
    let texts = pieces.iter().map(|piece| match piece {
        Piece::Text(text) => text.clone(),
        Piece::Fact(fact) => fact(entry),
    });
    texts.collect()
}
