//! The calls of words as they were released. In them, a word that podlab 0.3 lacked is `story`, with
//! its name before its arguments.

use podlab_engine::SimTime;
use podlab_guest_words::compat::{Word, current_word};

use super::Workstation;
use crate::input::Input;

/// A process that has called a word and waits for the reply.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct WordCall {
    /// Counts the calls of a cluster from 1.
    pub number: u64,
    pub at: SimTime,
    pub word: Word,
    pub arguments: Vec<String>,
    /// The number of the script from which the process descends, if any.
    pub script: Option<u64>,
}

impl WordCall {
    #[must_use]
    pub fn reply(&self, code: i32, text: String) -> Input {
        current_call(self).reply(code, text)
    }

    /// Whether it only lets time pass.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        current_call(self).is_waiting()
    }
}

impl<'a> Workstation<'a> {
    /// The calls that await a reply, oldest first.
    pub fn calls(self) -> impl Iterator<Item = &'a WordCall> {
        self.state.calls.open.values().map(|open| &open.released)
    }

    #[must_use]
    pub fn call(self, number: u64) -> Option<&'a WordCall> {
        self.state.calls.open.get(&number).map(|open| &open.released)
    }
}

#[must_use]
pub fn released_call(call: &super::WordCall) -> WordCall {
    let super::WordCall { number, at, word, mut arguments, script } = call.clone();
    let word = Word::from_name(word.name()).unwrap_or_else(|| {
        arguments.insert(0, word.name().to_owned());
        Word::Story
    });
    WordCall { number, at, word, arguments, script }
}

#[must_use]
pub fn current_call(call: &WordCall) -> super::WordCall {
    let WordCall { number, at, word, arguments, script } = call.clone();
    let named = |name: &str| podlab_guest_words::Word::ALL.iter().find(|it| it.name() == name);
    let (word, arguments) = match (word, &arguments[..]) {
        (Word::Story, [name, own @ ..]) if let Some(newer) = named(name) => (*newer, own.to_vec()),
        _ => (current_word(word), arguments),
    };
    super::WordCall { number, at, word, arguments, script }
}
