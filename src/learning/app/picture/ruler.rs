//! What the picture says about a Pod's termination.

use podlab_engine::SimTime;
use podlab_picture::Picture;
use podlab_picture::ruler::{Ruler, Stop};

use super::ink::Ink;
use super::look::Look;
use super::phrase::Phrase;

/// The signal that asks the containers to end.
pub struct Signal {
    /// `None` while it is not known when it will be sent.
    pub at: Option<SimTime>,
    pub words: Phrase,
    /// The text id of what the time after it is for.
    pub after: &'static str,
}

impl Signal {
    pub fn of(picture: &Picture, look: &Look<'_>, ruler: &Ruler) -> Self {
        let named = |text, signal: &str| look.with(text, &[("signal", signal)]);
        let (at, words) = match &ruler.stop {
            Stop::Sent { signal, at, is_ignored: true } => {
                let words = Ink::Alarm.say(named("picture-signal-ignored", signal));
                return Self { at: Some(*at), words, after: "picture-runs-on" };
            }
            Stop::Sent { signal, at, .. } => {
                (Some(*at), Ink::Busy.say(named("picture-signal-sent", signal)))
            }
            Stop::Due(Some(at)) => (Some(*at), Ink::Busy.say(due(picture, look, "SIGTERM", *at))),
            Stop::Due(None) => (None, Ink::Muted.say(look.word("picture-signal-later"))),
        };
        Self { at, words, after: "picture-finish" }
    }
}

pub(crate) fn due(picture: &Picture, look: &Look<'_>, signal: &str, at: SimTime) -> String {
    let seconds = at.max(picture.now).since(picture.now).as_millis().div_ceil(1_000).to_string();
    look.with("picture-signal-in", &[("signal", signal), ("seconds", &seconds)])
}

pub fn kill(picture: &Picture, look: &Look<'_>, ruler: &Ruler) -> Phrase {
    let words = match ruler.is_killed {
        true => look.with("picture-signal-sent", &[("signal", "SIGKILL")]),
        false => due(picture, look, "SIGKILL", ruler.grace.until),
    };
    Ink::Bad.say(words).or(Ink::Bad.say("SIGKILL"))
}

/// What is said behind the Pod's name.
pub fn state(look: &Look<'_>, ruler: &Ruler) -> Phrase {
    Ink::Muted.say(look.word(if ruler.is_killed { "picture-killed" } else { "picture-stops" }))
}

pub fn name(picture: &Picture, look: &Look<'_>, ruler: &Ruler) -> String {
    let card = picture.pods().find(|pod| pod.id == ruler.pod);
    card.map_or_else(|| ruler.pod.name.to_string(), |card| look.short_name(card))
}
