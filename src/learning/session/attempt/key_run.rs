//! Consecutive keystrokes as one line of an attempt. Each key keeps its own instant, so a run
//! replays exactly like the separate lines, which take about 17 times the space.

use serde::{Deserialize, Serialize};

use podlab_cluster::Input;
use podlab_engine::SimDuration;

use super::format::Entry;

/// A longer run would save little more, and only its first key has a checksum of the history.
const KEYS_MAX: usize = 256;

const ESCAPE: char = '\x1b';

/// The digits of `gaps`: those of base64. Each has five bits of a number, the lowest first.
const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
const DIGIT_BITS: u32 = 5;
/// The sixth bit of a digit says that the number has another digit.
const CONTINUES: u64 = 1 << DIGIT_BITS;

/// The line of a run. The run is its `input`, so that an earlier podlab refuses the line instead of
/// skipping the keys.
#[derive(Serialize, Deserialize)]
pub(super) struct RunLine {
    /// The instant of the first key.
    at: SimDuration,
    input: RunInput,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    history: Option<u32>,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
enum RunInput {
    KeyRun {
        terminal: u8,
        keys: String,
        /// The microseconds from each key to the next. Zeros at the end are left out.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        gaps: String,
    },
}

#[derive(Debug, thiserror::Error)]
pub(super) enum RunError {
    #[error("a run has 1 to {KEYS_MAX} keys")]
    Length,
    #[error("the `gaps` of the run do not fit its keys")]
    Gaps,
    #[error("the run ends within an escape sequence")]
    CutShort,
}

/// An entry that holds one keystroke and nothing else.
struct Keystroke<'e> {
    at: SimDuration,
    terminal: u8,
    key: &'e str,
}

impl<'e> Keystroke<'e> {
    /// `None` for a paste too, whose bytes have to arrive together.
    fn of(entry: &'e Entry) -> Option<Self> {
        let Some(Input::Keys { terminal, bytes }) = &entry.input else { return None };
        let key = str::from_utf8(bytes).ok().filter(|text| first_key(text) == Some(text))?;
        let has_more = entry.files.is_some() || !entry.goals.is_empty() || entry.is_clock();
        (!has_more).then_some(Self { at: entry.at, terminal: *terminal, key })
    }

    /// The escape key and a `[` after it would be read back as the start of a sequence.
    fn can_follow(&self, before: &Self) -> bool {
        let would_join =
            before.key.strip_prefix(ESCAPE) == Some("") && matches!(self.key, "[" | "O");
        self.terminal == before.terminal && !would_join
    }
}

impl RunLine {
    /// The run that `entries` begin with, and how many of them it holds. One key is no run.
    pub(super) fn leading(entries: &[&Entry]) -> Option<(Self, usize)> {
        let mut strokes: Vec<Keystroke<'_>> = Vec::new();
        for stroke in entries.iter().take(KEYS_MAX).map_while(|entry| Keystroke::of(entry)) {
            if strokes.last().is_some_and(|before| !stroke.can_follow(before)) {
                break;
            }
            strokes.push(stroke);
        }
        let [first, _, ..] = &strokes[..] else { return None };

        let mut gaps = String::new();
        for pair in strokes.windows(2) {
            push_number(&mut gaps, pair[1].at.saturating_sub(pair[0].at).as_micros());
        }
        // No number but zero ends in the digit for zero.
        gaps.truncate(gaps.trim_end_matches(char::from(DIGITS[0])).len());

        let keys = strokes.iter().map(|stroke| stroke.key).collect();
        let input = RunInput::KeyRun { terminal: first.terminal, keys, gaps };
        Some((Self { at: first.at, input, history: entries[0].history }, strokes.len()))
    }

    /// An entry for each key.
    pub(super) fn into_entries(self) -> Result<Vec<Entry>, RunError> {
        let Self { at, input: RunInput::KeyRun { terminal, keys, gaps }, mut history } = self;
        let mut micros = at.as_micros();
        let mut keys = keys.as_str();
        let mut gaps = gaps.as_bytes();

        let mut entries = Vec::new();
        while !keys.is_empty() {
            let key = first_key(keys).ok_or(RunError::CutShort)?;
            if entries.len() == KEYS_MAX {
                return Err(RunError::Length);
            }
            if !entries.is_empty() && !gaps.is_empty() {
                let later = take_number(&mut gaps).and_then(|gap| micros.checked_add(gap));
                micros = later.ok_or(RunError::Gaps)?;
            }

            entries.push(Entry {
                at: SimDuration::from_micros(micros),
                input: Some(Input::Keys { terminal, bytes: key.into() }),
                history: history.take(),
                ..Entry::default()
            });
            keys = &keys[key.len()..];
        }

        if entries.is_empty() {
            return Err(RunError::Length);
        }
        if gaps.is_empty() { Ok(entries) } else { Err(RunError::Gaps) }
    }
}

/// One character, or the sequence that an xterm sends for a key such as an arrow: `ESC O` and a
/// letter, or `ESC [`, numbers and a letter or `~`. `None` if the text ends before that does.
fn first_key(text: &str) -> Option<&str> {
    let parameters = match text.as_bytes() {
        [0x1b, b'O', ..] => 0,
        [0x1b, b'[', rest @ ..] => {
            rest.iter().take_while(|byte| byte.is_ascii_digit() || **byte == b';').count()
        }
        _ => return text.get(..text.chars().next()?.len_utf8()),
    };
    let start = "\x1b[".len() + parameters;
    text.get(..start + text[start..].chars().next()?.len_utf8())
}

fn push_number(text: &mut String, mut number: u64) {
    while number >= CONTINUES {
        text.push(DIGITS[(CONTINUES | (number % CONTINUES)) as usize].into());
        number >>= DIGIT_BITS;
    }
    text.push(DIGITS[number as usize].into());
}

fn take_number(text: &mut &[u8]) -> Option<u64> {
    let mut number: u128 = 0;
    for shift in (0..u64::BITS).step_by(DIGIT_BITS as usize) {
        let sign = text.split_off_first()?;
        let digit = DIGITS.iter().position(|known| known == sign)? as u64;
        number |= u128::from(digit % CONTINUES) << shift;
        if digit < CONTINUES {
            return number.try_into().ok();
        }
    }
    None
}
