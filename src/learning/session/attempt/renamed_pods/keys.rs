//! Replaces names among the keystrokes for a terminal.
//!
//! A name is known only when its word ends, and by then its letters have been sent. They are
//! corrected as a person would do it, with backspaces.

use podlab_terminal::Terminal;

use super::is_in_name;
use super::matching::Extent;

const BACKSPACE: u8 = 0x7f;
const ESCAPE: u8 = 0x1b;
const PASTE_START: &[u8] = b"\x1b[200~";
const PASTE_END: &[u8] = b"\x1b[201~";

type Rename<'r> = dyn FnMut(&str, Extent) -> Option<String> + 'r;

#[derive(Default)]
pub(super) struct Typing {
    /// The word before the cursor.
    word: String,
    /// Whether the keys alone tell that word. After tab or an arrow, only the screen does.
    is_known: bool,
}

impl Typing {
    /// The keys to send in place of `keys`.
    pub(super) fn translate(
        &mut self,
        keys: &[u8],
        screen: Option<&Terminal>,
        rename: &mut Rename<'_>,
    ) -> Vec<u8> {
        if !std::mem::replace(&mut self.is_known, true)
            && let Some(screen) = screen.filter(|screen| !screen.is_full_screen())
        {
            let (before, _) = screen.cursor_line();
            before[before.trim_end_matches(is_in_name).len()..].clone_into(&mut self.word);
        }

        let mut sent = Vec::new();
        let mut rest = keys;
        while !rest.is_empty() {
            let key;
            (key, rest) = rest.split_at(key_length(rest));
            match key {
                // A name may be typed in part and pasted in part.
                PASTE_START | PASTE_END => self.correct(Extent::Whole, &mut sent, rename),
                [BACKSPACE] => self.is_known &= self.word.pop().is_some(),
                [letter] if is_in_name(char::from(*letter)) => self.word.push(char::from(*letter)),
                _ => {
                    let extent = if key == b"\t" { Extent::Beginning } else { Extent::Whole };
                    self.correct(extent, &mut sent, rename);
                    self.word.clear();
                    self.is_known = key == b"\r" || !key[0].is_ascii_control();
                }
            }
            sent.extend(key);
        }
        sent
    }

    fn correct(&mut self, extent: Extent, sent: &mut Vec<u8>, rename: &mut Rename<'_>) {
        let Some(name) = rename(&self.word, extent) else { return };
        let kept = self.word.bytes().zip(name.bytes()).take_while(|(old, new)| old == new).count();

        // Inside a paste a backspace would be text, so what is not sent yet is taken back instead.
        for letter in self.word[kept..].bytes().rev() {
            if sent.pop_if(|last| *last == letter).is_none() {
                sent.push(BACKSPACE);
            }
        }
        sent.extend(name[kept..].bytes());
        self.word = name;
    }
}

/// The number of bytes of the first key, which may be an escape sequence.
fn key_length(keys: &[u8]) -> usize {
    match keys {
        [ESCAPE, b'[' | b'O', rest @ ..] => {
            let parameters = rest.iter().take_while(|byte| byte.is_ascii_digit() || **byte == b';');
            keys.len().min(parameters.count() + 3)
        }
        _ => 1,
    }
}
