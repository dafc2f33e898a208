//! What the app says after it has asked the terminal to copy. No terminal answers that request.

use crate::locale::Locale;

/// How a terminal copies text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clipboard {
    /// Whether the terminal is known to ignore OSC 52.
    is_refused: bool,
    /// While it is held, the terminal selects text itself instead of reporting the mouse.
    selection_key: &'static str,
}

impl Default for Clipboard {
    fn default() -> Self {
        Self { is_refused: false, selection_key: "shift" }
    }
}

impl Clipboard {
    /// Recognises the terminal by the environment variables that it sets.
    #[must_use]
    pub fn detect(variable: impl Fn(&str) -> Option<String>) -> Self {
        // iTerm2 sets the second one too, which gets through ssh and tmux.
        let program = variable("TERM_PROGRAM").filter(|name| name != "tmux");
        match program.or_else(|| variable("LC_TERMINAL")).as_deref() {
            Some("Apple_Terminal") => Self { is_refused: true, selection_key: "fn" },
            Some("iTerm.app" | "iTerm2") => Self { is_refused: false, selection_key: "option" },
            // VTE is the library behind GNOME Terminal and its relatives.
            None if variable("VTE_VERSION").is_some() => {
                Self { is_refused: true, ..Self::default() }
            }
            _ => Self::default(),
        }
    }

    pub fn after_drag(self, locale: &Locale) -> String {
        self.notice(locale, if self.is_refused { "said-not-copied" } else { "said-copied" })
    }

    pub fn after_snippet(self, locale: &Locale) -> String {
        self.notice(locale, if self.is_refused { "pages-not-copied" } else { "pages-copied" })
    }

    fn notice(self, locale: &Locale, id: &str) -> String {
        locale.with(id, &[("key", self.selection_key.into())])
    }
}
