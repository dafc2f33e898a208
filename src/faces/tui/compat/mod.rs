//! The paths that released versions had for what is in a folder now.

pub(crate) mod drawing;
pub mod node_boxes;
pub mod overview;
pub mod pod_strip;
pub mod story_caption;

// Not deprecated: the other crates of podlab still use these.
pub use crate::app::author_pane;
pub use crate::capture::picture;
pub use crate::capture::screenshot;
pub use crate::state::attempts;
pub use crate::state::lesson_list;

#[deprecated(note = "moved to `state::active_session`")]
pub mod active_session {
    pub use crate::state::active_session::*;
}

#[deprecated(note = "moved to `guidance::assessment`")]
pub mod assessment {
    pub use crate::guidance::assessment::*;
}

#[deprecated(note = "moved to `wording::cause_sentence`")]
pub mod cause_sentence {
    use podlab_explain::{CauseDetail, CauseVerb, WhyLink};
    use podlab_model::ObjectKey;

    use crate::locale::Locale;
    use crate::wording::cause_sentence::describe;
    pub use crate::wording::cause_sentence::{ChainEntry, collapse_repeats};

    /// A cause as a sentence. Without the trace, its detail is guessed from its text.
    #[must_use]
    pub fn sentence(locale: &Locale, link: &WhyLink, about: &ObjectKey) -> String {
        let has_verb = |verb: CauseVerb| link.verb == verb.as_str();
        let detail = match link.text.strip_prefix("to ") {
            Some(node) if has_verb(CauseVerb::Bind) => {
                Some(CauseDetail::Bound { node: node.into() })
            }
            _ if has_verb(CauseVerb::Run) && link.text.ends_with("apply -f -") => {
                Some(CauseDetail::ManifestsApplied { command_line: link.text.clone() })
            }
            _ => None,
        };
        describe(locale, link, detail.as_ref(), about)
    }
}

#[deprecated(note = "moved to `guidance::completion`")]
pub mod completion {
    pub use crate::guidance::completion::*;
}

#[deprecated(note = "moved to `state::console`")]
pub mod console {
    pub use crate::state::console::*;
}

#[deprecated(note = "it never had a public item")]
pub mod exceeded_limit {}

#[deprecated(note = "it never had a public item")]
pub mod execute {}

#[deprecated(note = "moved to `wording::explanation`")]
pub mod explanation {
    pub use crate::wording::explanation::*;
}

#[deprecated(note = "moved to `wording::fault_effect`")]
pub mod fault_effect {
    pub use crate::wording::fault_effect::*;
}

#[deprecated(note = "it never had a public item")]
pub mod frame {}

#[deprecated(note = "moved to `typeset::line_wrap`")]
pub mod line_wrap {
    pub use crate::typeset::line_wrap::*;
}

#[deprecated(note = "moved to `typeset::markdown`")]
pub mod markdown {
    pub use crate::typeset::markdown::*;
}

#[deprecated(note = "moved to `typeset::markdown_table`")]
pub mod markdown_table {
    pub use crate::typeset::markdown_table::*;
}

#[deprecated(note = "moved to `state::notification`")]
pub mod notification {
    pub use crate::state::notification::*;
}

#[deprecated(note = "moved to `state::object_cache`")]
pub mod object_cache {
    pub use crate::state::object_cache::*;
}

#[deprecated(note = "moved to `wording::signal_outcome`")]
pub mod signal_outcome {
    pub use crate::wording::signal_outcome::*;
}

#[deprecated(note = "moved to `wording::status`")]
pub mod status {
    pub use crate::wording::status::*;
}

#[deprecated(note = "moved to `guidance::story_commands`")]
pub mod story_commands {
    pub use crate::guidance::story_commands::*;
}

#[deprecated(note = "moved to `guidance::tabs`")]
pub mod tabs {
    pub use crate::guidance::tabs::*;
}

#[deprecated(note = "moved to `screen::ui_command`")]
pub mod ui_command {
    pub use crate::screen::ui_command::*;
}

#[deprecated(note = "moved to `guidance::waits`")]
pub mod waits {
    pub use crate::guidance::waits::*;
}
