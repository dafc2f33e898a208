//! The released way to put a cause into words, which does not have the trace.

use podlab_explain::{CauseDetail, CauseVerb, WhyLink};
use podlab_model::ObjectKey;

use crate::locale::Locale;
use crate::wording::cause_sentence::describe;

/// A cause as a sentence. Without the trace, its detail is guessed from its text.
#[must_use]
pub fn sentence(locale: &Locale, link: &WhyLink, about: &ObjectKey) -> String {
    let has_verb = |verb: CauseVerb| link.verb == verb.as_str();
    let detail = match link.text.strip_prefix("to ") {
        Some(node) if has_verb(CauseVerb::Bind) => Some(CauseDetail::Bound { node: node.into() }),
        _ if has_verb(CauseVerb::Run) && link.text.ends_with("apply -f -") => {
            Some(CauseDetail::ManifestsApplied { command_line: link.text.clone() })
        }
        _ => None,
    };
    describe(locale, link, detail.as_ref(), about)
}
