//! Drops the releases of keys that Windows reports, except those that type a character.
//!
//! An Alt code, such as alt with 0233 on the number pad, arrives only as the release of its
//! character. So does pasted text that the keyboard has no key for. crossterm does not mark these,
//! so they are recognised by the missing press.
//!
//! Source: `parse_key_event_record` in crossterm's `event/sys/windows/parse.rs`.

use crossterm::event::{Event, KeyCode, KeyEventKind};

/// Other systems report no releases, so the oldest presses have to be forgotten.
const HELD_KEYS_MAX: usize = 10;
/// Dead keys have no press either, and their accent must not be typed before the letter.
const ACCENTS: &str = "^`~¨¯°´¸ˇ˘˙˚˛˝΄΅";
/// What some keyboards lack of ASCII. Other releases without a press are keys that an input
/// method has taken.
const RARE_ASCII: &str = "#@[\\]{|}";

#[derive(Default)]
pub(crate) struct KeyReleases {
    held: Vec<char>,
    /// Whether the last press was beyond ASCII, as when an input method makes `【` of `[`.
    may_be_converting: bool,
}

impl KeyReleases {
    /// The event as the app should get it, if at all.
    pub(crate) fn filter(&mut self, event: Event) -> Option<Event> {
        match event {
            Event::Key(key) if key.kind == KeyEventKind::Release => {
                let letter = key.code.as_char()?;
                let is_typed = !self.release(letter) && self.may_be_alt_code(letter);
                return is_typed.then(|| Event::Key(KeyCode::Char(letter).into()));
            }
            Event::Key(key) if let KeyCode::Char(letter) = key.code => self.press(letter),
            // Another window gets the releases.
            Event::FocusLost => self.held.clear(),
            _ => {}
        }
        Some(event)
    }

    fn press(&mut self, letter: char) {
        self.may_be_converting = !letter.is_ascii();
        self.held.retain(|held| *held != letter);
        if self.held.len() == HELD_KEYS_MAX {
            self.held.remove(0);
        }
        self.held.push(letter);
    }

    /// Returns whether a key was held. It may come up as another character, if shift came up first.
    fn release(&mut self, letter: char) -> bool {
        if self.held.is_empty() {
            return false;
        }
        self.held.remove(self.held.iter().position(|held| *held == letter).unwrap_or(0));
        true
    }

    fn may_be_alt_code(&self, letter: char) -> bool {
        if letter.is_ascii() {
            RARE_ASCII.contains(letter) && !self.may_be_converting
        } else {
            !ACCENTS.contains(letter)
        }
    }
}

#[cfg(test)]
mod tests {
    use crossterm::event::{KeyEvent, KeyModifiers};

    use super::*;

    /// What the app gets when `+a` presses a key and `-a` releases it.
    fn typed(events: &str) -> String {
        let mut releases = KeyReleases::default();
        let events = events.split(' ').map(|word| {
            let kind =
                if word.starts_with('+') { KeyEventKind::Press } else { KeyEventKind::Release };
            let code = KeyCode::Char(word.chars().last().unwrap());
            Event::Key(KeyEvent::new_with_kind(code, KeyModifiers::NONE, kind))
        });
        let kept = events.filter_map(|event| releases.filter(event));
        kept.map(|event| event.as_key_press_event().unwrap().code.as_char().unwrap()).collect()
    }

    #[test]
    fn an_alt_code_types_its_character() {
        assert_eq!(typed("+f -f -é -é +e -e -| -中"), "féée|中");
    }

    #[test]
    fn a_key_types_only_when_it_goes_down() {
        assert_eq!(typed("+é +é -é"), "éé");
        assert_eq!(typed("+ä +ö -ä -ö"), "äö");
        assert_eq!(typed("+Ä -ä +| -\\"), "Ä|");
    }

    #[test]
    fn dead_keys_and_the_keys_of_an_input_method_type_nothing_themselves() {
        assert_eq!(typed("-^ +ê -e -´ +é -e"), "êé");
        assert_eq!(typed("-n -i -1 +你 -你 +【 -【 -["), "你【");
    }
}
