//! What the journal holds for the lesson instead of the cluster. A stored attempt has each of these
//! as the text of an [`Input::Note`], so the texts must never change.

use podlab_cluster::Input;
use podlab_scenario::LessonAction;

use super::teacher::Author;

const EVALUATE: &str = "lesson: evaluate";
const STAY: &str = "lesson: stay";
const WHY: &str = "lesson: why";
const EXPLORE: &str = "lesson: explore";
const NANO: &str = "lesson: nano";
/// The names follow, with a space before each.
pub(crate) const WORDS: &str = "app: words";
const TEACHER: &str = "class: teacher";
const LEARNER: &str = "class: learner";
const TEACHERS_FAULT: &str = "class: teacher's fault";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Note {
    /// Evaluates the goals between two regular evaluations, as is needed while time is paused. The
    /// cluster never sees it.
    Evaluate,
    /// Keeps the step on the screen when its goal is reached. The cluster never sees it.
    Stay,
    /// The learner has asked *why* about the open task. The cluster never sees it.
    Why,
    /// Opens the cluster of a finished lesson in the dashboard. The cluster never sees it.
    Explore,
    /// Makes nano the editor of the shells that start from here on.
    Nano,
    /// Adds the words of the app to the workstation. Their names are in the text of the input.
    Words,
    /// Who gives the inputs from here on. The cluster never sees it.
    Turn(Author),
    /// The next input is a fault that the teacher has sent. The cluster never sees it.
    TeachersFault,
    /// What the learner did in the lesson. The cluster records it in its trace.
    Action(LessonAction),
}

impl Note {
    pub(crate) fn of(input: &Input) -> Option<Self> {
        match input {
            Input::Note(text) if text == EVALUATE => Some(Self::Evaluate),
            Input::Note(text) if text == STAY => Some(Self::Stay),
            Input::Note(text) if text == WHY => Some(Self::Why),
            Input::Note(text) if text == EXPLORE => Some(Self::Explore),
            Input::Note(text) if text == NANO => Some(Self::Nano),
            Input::Note(text) if text.starts_with(WORDS) => Some(Self::Words),
            Input::Note(text) if text == TEACHER => Some(Self::Turn(Author::Teacher)),
            Input::Note(text) if text == LEARNER => Some(Self::Turn(Author::Learner)),
            Input::Note(text) if text == TEACHERS_FAULT => Some(Self::TeachersFault),
            _ => LessonAction::of_input(input).map(Self::Action),
        }
    }

    /// Whether the app gives this input by itself, without the learner doing anything.
    pub(crate) fn is_apps_own(input: &Input) -> bool {
        matches!(input, Input::TerminalSize { .. } | Input::WordReply(_))
            || matches!(
                Self::of(input),
                Some(Self::Evaluate | Self::Stay | Self::Nano | Self::Words)
            )
    }

    pub(crate) fn to_input(self) -> Input {
        match self {
            Self::Evaluate => Input::Note(EVALUATE.to_owned()),
            Self::Stay => Input::Note(STAY.to_owned()),
            Self::Why => Input::Note(WHY.to_owned()),
            Self::Explore => Input::Note(EXPLORE.to_owned()),
            Self::Nano => Input::Note(NANO.to_owned()),
            Self::Words => Input::Note(WORDS.to_owned()),
            Self::Turn(Author::Teacher) => Input::Note(TEACHER.to_owned()),
            Self::Turn(Author::Learner) => Input::Note(LEARNER.to_owned()),
            Self::TeachersFault => Input::Note(TEACHERS_FAULT.to_owned()),
            Self::Action(action) => action.to_input(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notes_keep_the_texts_of_stored_attempts() {
        for (text, note) in [
            ("lesson: evaluate", Note::Evaluate),
            ("lesson: stay", Note::Stay),
            ("lesson: why", Note::Why),
            ("lesson: explore", Note::Explore),
            ("lesson: nano", Note::Nano),
            ("app: words", Note::Words),
            ("class: teacher", Note::Turn(Author::Teacher)),
            ("class: learner", Note::Turn(Author::Learner)),
            ("class: teacher's fault", Note::TeachersFault),
            ("lesson: answer 2", Note::Action(LessonAction::Answer(2))),
        ] {
            let input = Input::Note(text.to_owned());
            assert_eq!(Note::of(&input), Some(note));
            assert_eq!(note.to_input(), input);
        }
        assert_eq!(Note::of(&Input::Note("evaluate".to_owned())), None);
    }
}
