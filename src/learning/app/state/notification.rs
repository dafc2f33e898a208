//! Messages at the bottom, such as those about the progress of the lesson while its story is not
//! in front.

use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::format::Goal;
use podlab_scenario::{GoalState, LanguageTag, Lesson};

use crate::locale::Locale;
use crate::symbols::Meaning;

/// A message: in the last line instead of the key hints, or above the bars if it is long.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notification {
    pub text: String,
    pub meaning: Meaning,
    /// Whether it stays while the user types.
    pub is_persistent: bool,
    /// For how long it has been shown while time ran, in microseconds of wall time.
    pub shown: u64,
}

/// How long a transient message is shown.
const TRANSIENT_MICROS: u64 = 8_000_000;
/// How long a persistent message is shown: longer, since a user who types looks elsewhere.
const PERSISTENT_MICROS: u64 = 20_000_000;

impl Notification {
    /// A message that disappears with the next key.
    #[must_use]
    pub fn transient(text: String, meaning: Meaning) -> Self {
        Self { text, meaning, is_persistent: false, shown: 0 }
    }

    /// A message that stays while the user types.
    #[must_use]
    pub fn persistent(text: String, meaning: Meaning) -> Self {
        Self { is_persistent: true, ..Self::transient(text, meaning) }
    }

    /// Adds to the time shown; returns whether the message has expired.
    pub fn expires_after(&mut self, wall_micros: u64) -> bool {
        self.shown = self.shown.saturating_add(wall_micros);
        self.shown > if self.is_persistent { PERSISTENT_MICROS } else { TRANSIENT_MICROS }
    }
}

/// What the learner has been notified of.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LessonNotifier {
    reached: usize,
    mistakes: usize,
    is_solved: bool,
    is_lost: bool,
    /// The goals that do not hold.
    open: usize,
}

impl LessonNotifier {
    /// Takes the present state of a lesson as already known.
    #[must_use]
    pub fn of(lesson: &Lesson) -> Self {
        Self {
            reached: reached(lesson, LanguageTag::default()).count(),
            mistakes: lesson.mistakes().filter(|(_, mistake)| mistake.is_present).count(),
            is_solved: lesson.is_finished() && !lesson.steps().is_empty(),
            is_lost: lesson.is_lost(),
            open: open(lesson).count(),
        }
    }

    /// A message about the progress since the last call.
    pub fn since(&mut self, lesson: &Lesson, locale: &Locale) -> Option<Notification> {
        let before = std::mem::replace(self, Self::of(lesson));
        if let Some(assessment) = lesson.assessment() {
            return self.of_assessment(before, assessment.kind, lesson, locale);
        }

        let (text, meaning) = if self.is_solved && !before.is_solved {
            (locale.text("said-solved"), Meaning::Good)
        } else if self.is_lost && !before.is_lost {
            (locale.text("said-lost"), Meaning::Bad)
        } else if self.reached > before.reached {
            let title = reached(lesson, locale.tag()).last().unwrap_or_default().to_owned();
            (locale.with("said-goal", &[("title", title.into())]), Meaning::Good)
        } else if self.mistakes > before.mistakes {
            (locale.text("said-mistake"), Meaning::Warning)
        } else {
            return None;
        };
        Some(Notification::persistent(text, meaning))
    }

    /// An exam tells nothing before its end.
    fn of_assessment(
        self,
        before: Self,
        kind: AssessmentKind,
        lesson: &Lesson,
        locale: &Locale,
    ) -> Option<Notification> {
        let (text, meaning) = match kind {
            _ if self.is_solved && !before.is_solved => (locale.text("exam-over"), Meaning::Good),
            AssessmentKind::OnCall if self.open > before.open => {
                let titles: Vec<&str> = open(lesson).map(|goal| locale.read(&goal.title)).collect();
                (locale.with("night-page", &[("title", titles.join(", ").into())]), Meaning::Bad)
            }
            AssessmentKind::OnCall if self.reached > before.reached => {
                (locale.text("night-page-resolved"), Meaning::Good)
            }
            _ => return None,
        };
        Some(Notification::persistent(text, meaning))
    }
}

fn open(lesson: &Lesson) -> impl Iterator<Item = &Goal> {
    lesson.goals().filter(|(_, _, state)| **state == GoalState::Open).map(|(_, goal, _)| goal)
}

/// The titles of the reached goals.
fn reached(lesson: &Lesson, language: LanguageTag) -> impl Iterator<Item = &str> {
    let goals = lesson.goals().filter(|(_, _, state)| matches!(state, GoalState::Reached { .. }));
    goals.map(move |(_, goal, _)| language.read(&goal.title))
}
