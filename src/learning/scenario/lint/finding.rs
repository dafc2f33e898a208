//! A finding of the lint: what is wrong, where, and what to do.

use std::fmt;

use podlab_model::suggest;

use crate::load_failure::LoadFailure;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    Error,
    Warning,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub severity: Severity,
    pub file: String,
    /// From 1.
    pub line: usize,
    /// From 1, in characters.
    pub column: usize,
    /// Where in the document: `spec.steps[0].goal.expr`.
    pub path: String,
    pub message: String,
    pub hint: Option<String>,
}

pub(crate) const MISSING_TRANSLATIONS: &str = "missing translations";
pub(crate) const NO_PARTS: &str = "a learner is not told";

impl Finding {
    /// Whether it is about a list as a whole, or a step as a whole: that is where hints, solutions,
    /// wrong answers and the debrief are found missing.
    pub(crate) fn is_about_outline(&self) -> bool {
        let is_of_index = |letter: char| letter.is_ascii_digit() || "[]".contains(letter);
        let list = self.path.trim_end_matches(is_of_index);
        matches!(list, "spec" | "spec.steps" | "spec.solutions" | "spec.wrong")
    }

    #[cfg(test)]
    pub(crate) fn is_about_translations(&self) -> bool {
        self.message.starts_with(MISSING_TRANSLATIONS)
    }

    /// Whether it only says that a part is not written yet.
    #[cfg(test)]
    pub(crate) fn is_about_unwritten_part(&self) -> bool {
        self.is_about_translations()
            || self.message.starts_with(NO_PARTS)
            || self.is_about_outline()
    }

    /// About a line of a file that is no scenario itself.
    pub(crate) fn in_file(severity: Severity, file: &str, line: usize, message: String) -> Self {
        let file = file.to_owned();
        Self { severity, file, line, column: 1, path: String::new(), message, hint: None }
    }

    pub(crate) fn of_load_error(error: LoadFailure) -> Self {
        let LoadFailure { file, line, column, path, message, hint, .. } = error;
        Self { severity: Severity::Error, file, line, column, path, message, hint }
    }
}

/// `FILE:LINE:COLUMN: error: MESSAGE`, and the hint below.
impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let severity = if self.severity == Severity::Error { "error" } else { "warning" };
        write!(f, "{}:{}:{}: {severity}: {}", self.file, self.line, self.column, self.message)?;
        self.hint.as_ref().map_or(Ok(()), |hint| write!(f, "\n  {hint}"))
    }
}

/// `spec.steps[0].goal` of `/spec/steps/0/goal`.
pub(crate) fn path_of(pointer: &str) -> String {
    let mut path = String::new();
    for step in pointer.split('/').skip(1) {
        match step.parse::<usize>() {
            Ok(index) => path.push_str(&format!("[{index}]")),
            Err(_) if path.is_empty() => path.push_str(step),
            Err(_) => path.push_str(&format!(".{}", step.replace("~1", "/"))),
        }
    }
    path
}

pub(super) fn suggestion(word: &str, known: &[String]) -> String {
    let close = suggest::closest(word, known.iter().map(String::as_str));
    close.map_or_else(
        || format!("there are {}", known.join(", ")),
        |close| format!("did you mean {close}?"),
    )
}
