//! The JSON bodies between the server and its clients. Instants are seconds since 1970 by the
//! server's clock.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use podlab_scenario::format::ScenarioSpec;
use podlab_scenario::{GoalState, Lesson, SolutionState};
use podlab_session::Fault;

use super::blackboard::Post;
use super::failures::FailureOrder;
use super::guests::Merge;
use super::handout::Disclosed;
use super::programme::Pace;
use super::recovery::{Known, Stamp};
use super::sitting::Grant;
use super::standing::Standing;
use super::transcript::{Delta, Position, Splice};

/// Only the same version replays the same inputs to the same history, so every request names it.
pub const PODLAB_VERSION: &str = env!("CARGO_PKG_VERSION");

pub const JOIN_PATH: &str = "api/join";
pub const SEAT_PATH: &str = "api/seat";
pub const TEACHER_PATH: &str = "api/teacher";

pub type SeatId = usize;
/// A random number for each start of an app. One client at a time may write a seat's attempt.
pub type ClientId = u32;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct JoinRequest {
    /// The class's code to get a new seat, or a seat's secret to return to that seat.
    pub code: String,
    pub name: String,
    /// Random. A request that is repeated with it gets the same seat.
    pub nonce: String,
    pub podlab: String,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct JoinResponse {
    pub secret: String,
}

/// Without an action or a plea, the server answers when the view has changed, or after 20 seconds.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Request<A, P> {
    pub podlab: String,
    pub client: ClientId,
    /// The version of the view that the client has; 0 for none.
    pub since: u64,
    pub have: Option<AttemptCursor>,
    #[serde(default)]
    pub known: Known,
    /// It is written to the log as it is.
    pub action: Option<A>,
    /// The server decides which event it makes, if any.
    pub plea: Option<P>,
}

pub type SeatRequest = Request<SeatAction, SeatPlea>;
pub type TeacherRequest = Request<TeacherAction, TeacherPlea>;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum SeatPlea {
    /// At its own pace: leaves the attempt with the number `after` for this lesson.
    Open { lesson: usize, after: usize },
    /// Goes with an upload.
    Standing(Standing),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum TeacherPlea {
    Pace(Pace),
    /// The seats may read the answers of the exam with this name.
    Release(String),
    Grant(Grant),
    Failure(FailureOrder),
    Merge(Merge),
    ExtendTo(u64),
    Post(Post),
    /// The built-in lesson with this name joins the programme. It is then sent to the seats.
    AddLesson {
        name: String,
        #[serde(skip)]
        seats: Option<Vec<SeatId>>,
    },
    Scoreboard,
}

/// The server's answer to a [`Request`].
#[derive(Serialize, Deserialize)]
pub struct Response<V> {
    pub view: V,
    pub stamp: Stamp,
}

/// How much of an attempt a client has.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AttemptCursor {
    pub id: AttemptId,
    pub position: Position,
    pub disclosed: Disclosed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct AttemptId {
    pub seat: SeatId,
    /// Each lesson that a seat is sent begins an attempt.
    pub number: usize,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum SeatAction {
    /// This client writes from now on.
    Claim,
    /// Raises or lowers the hand.
    Hand(bool),
    Upload(Upload),
}

/// A change to the transcript of an attempt.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Upload {
    /// The attempt's number at its seat.
    pub number: usize,
    pub splice: Splice,
    pub status: Status,
}

/// What a seat says about itself: enough for the teacher's list, never used for a grade.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Status {
    pub steps_done: usize,
    pub is_finished: bool,
    /// How many hints were asked for, by step. The solution of a timeline's goal comes after the last.
    pub hints: BTreeMap<usize, usize>,
    /// The chosen option, by step. For a question that was skipped, it is the number of options.
    pub answers: BTreeMap<usize, usize>,
    /// The indexes of the wrong answers that were caught.
    pub mistakes: BTreeSet<usize>,
    pub instructions_done: usize,
}

/// What the teacher has a seat do to its session.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Instruction {
    Fault(Fault),
    /// Rewind to where the present step began.
    RestartStep,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum TeacherAction {
    /// For these seats, or for all and those who join later. An order that is sent again has the
    /// same `serial` and is done once.
    Order {
        serial: u64,
        seats: Option<Vec<SeatId>>,
        order: Order,
    },
    Watch(Option<SeatId>),
    Show(Option<SharedScreen>),
    Upload(SeatId, Upload),
    End,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Order {
    Message(String),
    Pause(bool),
    Instruct(Instruction),
    /// Go to this lesson of the programme. A seat that has had it goes on where it was, unless it is
    /// an assessment, or all the seats of the order are in it now.
    Lesson(usize),
    LowerHand,
    TakeOver(bool),
    /// Deletes the seat with its name and inputs.
    Remove,
}

/// The teacher's screen: rows of pieces of text.
pub type SharedScreen = Vec<Vec<StyledText>>;

/// Text, foreground, background, and the bits of ratatui's `Modifier`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StyledText(pub String, pub String, pub String, pub u16);

/// What a client needs to bring its copy of an attempt up to date.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct AttemptView {
    pub id: AttemptId,
    pub is_latest: bool,
    pub seed: u64,
    /// The text of the scenario, unless the client has it as it is now.
    pub scenario: Option<String>,
    pub disclosed: Disclosed,
    pub delta: Delta,
    pub status: Status,
    pub instructions: Vec<Instruction>,
    /// Who may write now, and who wrote last.
    pub writer: Option<ClientId>,
    pub author: Option<ClientId>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SeatView {
    pub version: u64,
    pub seat: SeatState,
    pub attempt: AttemptView,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SeatState {
    pub name: String,
    pub is_hand_up: bool,
    pub is_paused: bool,
    pub is_watched: bool,
    pub is_taken_over: bool,
    pub has_ended: bool,
    /// The teacher's last line, with the version at which it was written.
    pub message: Option<(u64, String)>,
    pub screen: Option<SharedScreen>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct TeacherView {
    pub version: u64,
    pub class: ClassState,
    /// The texts of the programme, if it has changed.
    pub lessons: Option<Vec<String>>,
    /// The seats that have changed; `None` for one that was removed.
    pub seats: Vec<(SeatId, Option<SeatRow>)>,
    /// The attempt of the watched seat.
    pub attempt: Option<AttemptView>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ClassState {
    pub code: String,
    pub now: u64,
    pub ends_at: u64,
    pub lesson: usize,
    pub is_paused: bool,
    pub is_screen_shared: bool,
}

/// A seat as the teacher's list shows it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SeatRow {
    pub name: String,
    pub secret: String,
    pub lesson: usize,
    pub steps_done: usize,
    /// Also if only something to read is left.
    pub is_finished: bool,
    pub hints: usize,
    /// The first option that was chosen, by step. Empty in an exam.
    pub answers: BTreeMap<usize, usize>,
    pub mistakes: BTreeSet<usize>,
    pub is_paused: bool,
    pub hand_since: Option<u64>,
    pub progress_at: u64,
    pub seen_at: u64,
}

/// An HTTP status with a message for the user, which is the body.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub status: u16,
    pub message: String,
}

impl Refusal {
    pub fn new(status: u16, message: impl Into<String>) -> Self {
        Self { status, message: message.into() }
    }
}

impl Status {
    /// Whether nothing is left to solve or to answer, though there may be something to read.
    #[must_use]
    pub fn has_done_all(&self, spec: &ScenarioSpec) -> bool {
        let last_goal = spec.steps.iter().rposition(|step| step.goal.is_some());
        let mut questions =
            spec.steps.iter().enumerate().filter(|(_, step)| step.predict.is_some());
        self.is_finished
            || spec.assessment.is_none()
                && last_goal.is_some_and(|last| self.steps_done > last)
                && questions.all(|(index, _)| self.answers.contains_key(&index))
    }

    #[must_use]
    pub fn of(lesson: &Lesson, instructions_done: usize) -> Self {
        let is_finished = lesson.is_finished();
        let mut status = Self { is_finished, instructions_done, ..Self::default() };

        for (index, step) in lesson.steps().iter().enumerate() {
            if matches!(step.goal, GoalState::Reached { .. }) || lesson.is_skipped(index) {
                status.steps_done += 1;
            }
            let written = &lesson.scenario().spec().steps[index];
            if step.solution != SolutionState::Hidden {
                status.hints.insert(index, written.hints.len() + 1);
            } else if !step.hints.is_empty() {
                status.hints.insert(index, step.hints.len());
            }

            if let Some(answer) = step.answer {
                status.answers.insert(index, answer.option);
            } else if let Some(question) = &written.predict
                && lesson.is_timed()
                && index < lesson.current()
            {
                status.answers.insert(index, question.options.len());
            }
        }

        let wrong_answers = &lesson.scenario().spec().wrong;
        for (made, _) in lesson.mistakes() {
            status.mistakes.extend(wrong_answers.iter().position(|wrong| wrong.name == made.name));
        }
        status
    }
}

/// A code as it is compared: people type it in any case, with or without dashes.
#[must_use]
pub fn normalized(code: &str) -> String {
    code.chars()
        .filter(|character| character.is_alphanumeric())
        .map(|character| character.to_ascii_uppercase())
        .collect()
}

/// A secret in groups of four, to be typed.
#[must_use]
pub fn grouped(secret: &str) -> String {
    secret.as_bytes().chunks(4).map(String::from_utf8_lossy).collect::<Vec<_>>().join("-")
}
