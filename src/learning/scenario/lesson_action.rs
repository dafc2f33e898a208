//! What a learner does in a lesson, and the note that represents it in the journal.

use podlab_cluster::Input;

/// What a learner does in a lesson; journalled as a note, so that a replay repeats it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonAction {
    /// Finishes a step without a goal.
    Advance,
    /// Answers the question of the present step with this option, from 0.
    Answer(usize),
    /// Shows the next hint.
    Hint,
    /// Answers the question of the shown step, whose goal is reached
    /// already.
    AnswerLate(usize),
    /// Leaves the shown step, whose goal is reached already. In a timeline, it also runs the step
    /// that waits, and skips its question.
    Continue,
    /// Shows the solution of the goal that the timeline waits for.
    ShowSolution,
    /// Lets the timeline run to its end by itself, with the solutions of its goals.
    PlayThrough,
    /// Ends an assessment before its time is up.
    HandIn,
    /// Answers a question of an exam, in place of an earlier answer. Both count from 0.
    Choose {
        /// The question.
        step: usize,
        /// The chosen option.
        option: usize,
    },
    /// Sets or removes the flag of a task of an exam.
    Flag(usize),
}

impl LessonAction {
    /// The input that records it.
    #[must_use]
    pub fn to_input(self) -> Input {
        Input::Note(match self {
            Self::Advance => "lesson: advance".to_owned(),
            Self::Answer(option) => format!("lesson: answer {option}"),
            Self::HandIn => "lesson: hand in".to_owned(),
            Self::Hint => "lesson: hint".to_owned(),
            Self::AnswerLate(option) => format!("lesson: late answer {option}"),
            Self::Continue => "lesson: continue".to_owned(),
            Self::ShowSolution => "lesson: show solution".to_owned(),
            Self::PlayThrough => "lesson: play through".to_owned(),
            Self::Choose { step, option } => format!("lesson: choose {step} {option}"),
            Self::Flag(step) => format!("lesson: flag {step}"),
        })
    }

    /// The action that an input records, if any.
    #[must_use]
    pub fn of_input(input: &Input) -> Option<Self> {
        let Input::Note(note) = input else { return None };
        match note.strip_prefix("lesson: ")? {
            "advance" => Some(Self::Advance),
            "hand in" => Some(Self::HandIn),
            "hint" => Some(Self::Hint),
            "continue" => Some(Self::Continue),
            "show solution" => Some(Self::ShowSolution),
            "play through" => Some(Self::PlayThrough),
            other if let Some(option) = other.strip_prefix("late answer ") => {
                option.parse().ok().map(Self::AnswerLate)
            }
            other if let Some(step) = other.strip_prefix("flag ") => {
                step.parse().ok().map(Self::Flag)
            }
            other if let Some(numbers) = other.strip_prefix("choose ") => {
                let (step, option) = numbers.split_once(' ')?;
                Some(Self::Choose { step: step.parse().ok()?, option: option.parse().ok()? })
            }
            other => other.strip_prefix("answer ")?.parse().ok().map(Self::Answer),
        }
    }
}
