//! Lets an attempt reach its Pods after a correction of the simulation has given them other names.
//!
//! The end of a name such as `web-8448b6f544-j662v` is a random draw, and one more system Pod shifts
//! all later draws. Once a replay has diverged, a name that its cluster has never had is therefore
//! replaced in the inputs by that of a Pod of the same workload. The journal gets the new inputs, so
//! rewinding and saving need to know nothing of this.
//!
//! `matching` chooses the Pod, and `keys` finds the names among keystrokes. `typing_along` does the
//! same for the commands that somebody else has typed in another cluster.

mod keys;
mod matching;
mod typing_along;

use podlab_cluster::{Fault, Input};
use podlab_engine::SortedMap;
use podlab_model::Kind;

use crate::session::Session;
use keys::Typing;
use matching::Matches;
pub use typing_along::TypingAlong;

#[derive(Default)]
pub(super) struct RenamedPods {
    matches: Matches,
    /// By terminal.
    typing: SortedMap<u8, Typing>,
}

impl RenamedPods {
    /// Replaces the former names of Pods in an input that `session` is about to get.
    pub(super) fn translate(&mut self, input: &mut Input, session: &Session) {
        match input {
            Input::Keys { terminal, bytes } => {
                let screen =
                    session.front().workstation().terminal(*terminal).map(|it| it.screen());
                let typing = self.typing.entry(*terminal).or_default();
                *bytes = typing.translate(bytes, screen, &mut |word, extent| {
                    self.matches.present_name(word, extent, session)
                });
            }
            Input::Kubectl { line: text, .. }
            | Input::AtTerminal { line: text, .. }
            | Input::Fault(
                Fault::DeletePod { pod: text, .. } | Fault::KillContainer { pod: text, .. },
            ) => {
                *text = self.matches.in_text(text, session);
            }
            Input::Script(script) => script.text = self.matches.in_text(&script.text, session),
            Input::Api { request, .. } if request.kind == Kind::Pod => {
                request.name = self.matches.in_text(&request.name, session).into();
            }
            _ => {}
        }
    }

    pub(super) fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.matches.renamed()
    }
}

fn is_in_name(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || matches!(letter, '-' | '.')
}
