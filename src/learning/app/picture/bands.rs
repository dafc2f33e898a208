//! What the picture says about namespaces and what is folded.

use podlab_picture::Mark;
use podlab_picture::band::Band;

use super::ink::Ink;
use super::look::Look;
use super::phrase::Phrase;
use super::words;

pub fn title(look: &Look<'_>, band: &Band) -> Phrase {
    let with = |kind: &str| Ink::Muted.say(kind).and(Ink::Strong.say(&*band.id.name));
    with(&look.word("picture-namespace")).or(with("ns")).or(with(""))
}

/// `▼ Terminating, waits for finalizer example.com/disk`.
pub fn ending(look: &Look<'_>, band: &Band) -> Phrase {
    let Some(finalizers) = &band.ending else { return Phrase::default() };
    let state = look.mark(Mark::Terminating).and(Ink::Busy.say("Terminating"));
    if finalizers.is_empty() {
        return state;
    }
    let names = words::first_of(finalizers);
    let long = Ink::Plain.say(look.with("picture-waits-for", &[("names", &names)]));
    state.clone().and(long).or(state.clone().and(Ink::Plain.say(names))).or(state)
}
