//! The former text view: the blocks of the plain mode for a web page, with buttons in place of keys.
//!
//! A key that a text names becomes a button that says what it does, and "press" becomes "tap".
//! Remarks in parentheses on keys that only lead from pane to pane are left out.

use serde::{Deserialize, Serialize};

use podlab_scenario::{Language, Lesson};

use crate::action::{Action, View};
use crate::context::Context;
use crate::guidance::ending;
use crate::guidance::story_code::{self, NamedKey};
use crate::locale::Locale;
use crate::plain::block::{Block, from_markdown};
use crate::plain::story::{self, Part};

/// What the page is used with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Device {
    Touch,
    /// A mouse, or a keyboard with a screen reader.
    Other,
}

/// A page has no panes to open and to leave.
const PANE_KEYS: [&str; 4] = ["`esc`", "`?`", "`tab`", "`;`"];
/// The words of the plain mode that its own messages offer.
const OFFERED_WORDS: [&str; 8] =
    ["resume", "rewind 1m", "language", "help", "hint", "fault", "finish", "stop"];

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", tag = "kind", content = "content")]
pub enum PageBlock {
    Paragraph(Vec<Piece>),
    /// Of a list; without a number it has a bullet.
    Item {
        number: Option<u64>,
        pieces: Vec<Piece>,
    },
    #[serde(untagged)]
    Unchanged(Block),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Piece {
    Text(String),
    Code(String),
    /// A line that a tap enters.
    Command(String),
    /// In place of a key: what it does, and the line that does it.
    Key {
        label: String,
        line: String,
    },
}

/// The list of lessons, whose introduction speaks of buttons.
#[must_use]
pub fn home(context: &Context<'_>, device: Device) -> Vec<Block> {
    let mut blocks = story::home(context);
    if let Some(first) = blocks.iter_mut().find(|block| matches!(block, Block::Text(_))) {
        *first = Block::Text(introduction(context, "page-home", device));
    }
    blocks
}

/// A part of a story, in the words of a page.
#[must_use]
pub fn blocks(part: Part, lesson: &Lesson, context: &Context<'_>, device: Device) -> Vec<Block> {
    let mut blocks = story::blocks(part, lesson, context);
    if part == Part::Title {
        blocks.splice(1.., from_markdown(&introduction(context, "page-lesson", device)));
    }

    // A terminal prints the word `next` before the title of the next lesson, and a button does not.
    for block in &mut blocks {
        if let Block::Choice { line, label } = block
            && line == "next"
            && let Some(next) = ending::next_lesson(context)
        {
            *label = ending::next_title(context, &next);
        }
    }
    blocks
}

fn introduction(context: &Context<'_>, id: &str, device: Device) -> String {
    context.sentence(id, &[("device", if device == Device::Touch { "touch" } else { "other" })])
}

/// Turns the keys and commands that a block names into buttons.
pub fn page_block(block: Block, locale: &Locale, device: Device) -> PageBlock {
    match block {
        Block::Text(text) => PageBlock::Paragraph(pieces(&text, locale, device)),
        Block::Item { number, text } => {
            PageBlock::Item { number, pieces: pieces(&text, locale, device) }
        }
        other => PageBlock::Unchanged(other),
    }
}

fn pieces(text: &str, locale: &Locale, device: Device) -> Vec<Piece> {
    let mut pieces = Vec::new();
    // Every second part stands between back-quotes.
    for (index, part) in without_pane_remarks(text).split('`').enumerate() {
        if index % 2 == 0 {
            pieces.push(Piece::Text(part.to_owned()));
            continue;
        }

        let piece = code(part, locale);
        if matches!(piece, Piece::Key { .. })
            && let Some(Piece::Text(before)) = pieces.last_mut()
        {
            replace_verb(before, locale.language(), device);
        }
        pieces.push(piece);
    }

    pieces.retain(|piece| !matches!(piece, Piece::Text(text) if text.is_empty()));
    pieces
}

fn code(code: &str, locale: &Locale) -> Piece {
    if story_code::is_inline_command(code) || OFFERED_WORDS.contains(&code) {
        return Piece::Command(code.to_owned());
    }
    let Some(NamedKey { action, hint }) = story_code::named_key(code) else {
        return Piece::Code(code.to_owned());
    };

    let mut label = locale.text(hint);
    let line = match action {
        Action::Fault => "fault".to_owned(),
        Action::Why => "why".to_owned(),
        Action::Hint => "hint".to_owned(),
        // The page puts the cursor into its field for a command that is to be completed.
        Action::Prompt => "…".to_owned(),
        Action::Faster => {
            "+30 s".clone_into(&mut label);
            "wait 30s".to_owned()
        }
        Action::View(view) => {
            if let View::Table(kind) = view {
                kind.plural().clone_into(&mut label);
            }
            format!("keys : '{}' enter", view.word())
        }
        _ => format!("keys {}", story_code::as_shown(code).trim_start_matches("? ")),
    };
    Piece::Key { label, line }
}

/// Changes "press" at the end of a text.
fn replace_verb(text: &mut String, language: Language, device: Device) {
    let is_touch = device == Device::Touch;
    let verbs: &[(&str, &str)] = match language {
        Language::English if is_touch => &[("press", "tap"), ("Press", "Tap")],
        Language::English => &[("press", "choose"), ("Press", "Choose")],
        Language::TraditionalChinese if is_touch => &[("按", "點")],
        Language::SimplifiedChinese if is_touch => &[("按", "点")],
        // Chinese has the same verb for keys and for buttons.
        _ => &[],
    };

    let end = text.trim_end().len();
    if let Some((old, new)) = verbs.iter().find(|(old, _)| text[..end].ends_with(old)) {
        text.replace_range(end - old.len()..end, new);
    }
}

fn without_pane_remarks(text: &str) -> String {
    let mut kept = String::new();
    let mut opened_at = None;
    let mut is_code = false;

    for letter in text.chars() {
        is_code ^= letter == '`';
        if !is_code && matches!(letter, '(' | '（') {
            opened_at = Some(kept.len());
        }
        kept.push(letter);

        if !is_code
            && matches!(letter, ')' | '）')
            && let Some(start) = opened_at.take()
            && PANE_KEYS.iter().any(|key| kept[start..].contains(key))
        {
            kept.truncate(kept[..start].trim_end().len());
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use podlab_scenario::catalog;
    use serde_json::Value;

    use super::*;

    /// With brackets around what is a button.
    fn on_phone(text: &str, language: Language) -> String {
        let shown = pieces(text, &Locale::new(language), Device::Touch).into_iter();
        let words = shown.map(|piece| match piece {
            Piece::Text(text) => text,
            Piece::Code(code) => format!("`{code}`"),
            Piece::Command(label) | Piece::Key { label, .. } => format!("[{label}]"),
        });
        words.collect()
    }

    fn english_texts<'v>(value: &'v Value, found: &mut Vec<&'v str>) {
        found.extend(value["en"].as_str());
        let items = value.as_array().into_iter().flatten();
        let fields = value.as_object().into_iter().flat_map(|fields| fields.values());
        items.chain(fields).for_each(|inner| english_texts(inner, found));
    }

    #[test]
    fn keys_become_buttons_and_remarks_on_panes_go() {
        let text = "Press `x` (first `esc`), then run `kubectl get pods` (or `kubectl logs`).";
        assert_eq!(
            on_phone(text, Language::English),
            "Tap [break], then run [kubectl get pods] (or `kubectl logs`)."
        );
        assert!(
            on_phone("按 `x`（先按 `esc`）。", Language::TraditionalChinese).starts_with("點 [")
        );
    }

    #[test]
    fn no_lesson_asks_a_phone_for_a_key() {
        let mut wrong = Vec::new();
        for lesson in catalog::all().unwrap() {
            let spec = serde_json::to_value(lesson.spec()).unwrap();
            let mut texts = Vec::new();
            english_texts(&spec, &mut texts);
            assert!(!texts.is_empty(), "{}", lesson.name());

            for text in texts {
                let shown = on_phone(&text.replace('\n', " "), Language::English).to_lowercase();
                let keys = [" press ", "`tab`", "`esc`", " tab key"];
                if keys.iter().any(|key| format!(" {shown}").contains(key)) {
                    wrong.push(format!("{}: {shown}", lesson.name()));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
    }
}
