//! A seat's end of the connection. The seat keeps working offline, and its inputs are uploaded
//! later.

use serde::{Deserialize, Serialize};

use podlab_scenario::course::Course;

use super::attempt_copy::AttemptCopy;
use super::blackboard::BlackboardCopy;
use super::connection::{Channel, Connection, Outcome, Problem, Transport};
use super::countdown::Countdown;
use super::programme::ProgrammeView;
use super::protocol::{
    ClientId, PODLAB_VERSION, SEAT_PATH, SeatAction, SeatPlea, SeatRequest, SeatState, SeatView,
};
use super::recovery::{Known, SignedReceipt, Stamp};
use super::standing::Standing;
use super::trial::StartTrialProcess;

const SAVED_VERSION: u32 = 1;

/// Decides what a seat sends, and merges the server's answers. It never waits.
pub struct SeatClient {
    pub(super) connection: Connection,
    /// The present id first; until its claim is confirmed, also those of earlier starts on this
    /// device.
    ids: Vec<ClientId>,
    version: u64,
    wants_claim: bool,
    wanted_hand: Option<bool>,
    wanted_lesson: Option<WantedLesson>,
    start_trial: Option<StartTrialProcess>,
    pub(super) counted_points: Option<u32>,
    pub(super) blackboard: BlackboardCopy,
    pub(super) standing: Option<Standing>,
    pub(super) countdown: Option<Countdown>,
    pub(super) is_guest: bool,
    pub state: SeatState,
    pub programme: ProgrammeView,
    pub attempt: Option<AttemptCopy>,
}

/// The lesson that the learner has chosen, and the attempt that is left for it.
struct WantedLesson {
    lesson: usize,
    after: usize,
    is_sent: bool,
}

/// What a device keeps of its seat; `docs/reference/formats.md` describes it.
#[derive(Serialize, Deserialize)]
pub struct SavedSeat {
    version: u32,
    pub secret: String,
    #[serde(default)]
    clients: Vec<ClientId>,
    attempt: Option<AttemptCopy>,
    #[serde(default)]
    known: Known,
}

/// A [`SavedSeat`] that borrows its parts, for writing.
#[derive(Serialize)]
struct SavedSeatRef<'c> {
    version: u32,
    secret: &'c str,
    clients: &'c [ClientId],
    attempt: &'c Option<AttemptCopy>,
    known: &'c Known,
}

impl SavedSeat {
    #[must_use]
    pub fn new(secret: String) -> Self {
        Self {
            version: SAVED_VERSION,
            secret,
            clients: Vec::new(),
            attempt: None,
            known: Known::default(),
        }
    }

    /// # Errors
    /// A message for the user.
    pub fn parse(text: &str) -> Result<Self, String> {
        let saved: Self = serde_json::from_str(text)
            .map_err(|error| format!("this is not a saved participant ({error})"))?;
        if saved.version == SAVED_VERSION {
            Ok(saved)
        } else {
            Err("the saved participant needs a newer podlab".to_owned())
        }
    }
}

impl SeatClient {
    #[must_use]
    pub fn new(transport: Box<dyn Transport>, id: ClientId, saved: SavedSeat) -> Self {
        let mut connection = Connection::new(transport, SEAT_PATH, saved.secret);
        connection.known = saved.known;
        Self {
            connection,
            ids: [id].into_iter().chain(saved.clients).collect(),
            version: 0,
            wants_claim: true,
            wanted_hand: None,
            wanted_lesson: None,
            start_trial: None,
            counted_points: None,
            blackboard: BlackboardCopy::default(),
            standing: None,
            countdown: None,
            is_guest: false,
            programme: ProgrammeView::default(),
            state: SeatState::default(),
            attempt: saved.attempt,
        }
    }

    /// Replays inputs in another process first.
    #[must_use]
    pub fn with_trials(mut self, start: StartTrialProcess) -> Self {
        self.start_trial = Some(start);
        self
    }

    /// The text that [`SavedSeat::parse`] reads.
    #[must_use]
    pub fn saved_text(&self) -> String {
        let saved = SavedSeatRef {
            version: SAVED_VERSION,
            secret: self.secret(),
            clients: &self.ids,
            attempt: &self.attempt,
            known: &self.connection.known,
        };
        serde_json::to_string(&saved).expect("all keys are strings or numbers")
    }

    #[must_use]
    pub fn secret(&self) -> &str {
        &self.connection.secret
    }

    #[must_use]
    pub fn problem(&self) -> Option<Problem> {
        self.connection.problem()
    }

    /// Takes the seat from another device or from the teacher.
    pub fn claim(&mut self) {
        self.wants_claim = true;
    }

    pub fn set_hand(&mut self, is_up: bool) {
        self.wanted_hand = Some(is_up);
    }

    /// At its own pace: leaves the attempt for a lesson of the programme, once the server has all
    /// inputs.
    pub fn open_lesson(&mut self, lesson: usize) {
        let after = self.attempt.as_ref().map(|attempt| attempt.id.number);
        self.wanted_lesson = after.map(|after| WantedLesson { lesson, after, is_sent: false });
    }

    /// Takes the server's answers; returns whether there was one.
    pub fn receive(&mut self) -> bool {
        let mut has_news = false;
        while let Some((channel, outcome)) = self.connection.receive::<SeatView>() {
            has_news = true;
            if channel == Channel::Action && !matches!(outcome, Outcome::Failed) {
                self.wanted_lesson.take_if(|wanted| wanted.is_sent);
            }

            match outcome {
                Outcome::View(view, stamp) => self.merge(view, stamp),
                Outcome::FellBack(view, stamp) => {
                    self.recover(&view, stamp.receipt.as_ref());
                    self.merge(view, stamp);
                }
                _ => {}
            }
        }

        if let (Some(attempt), Some(start)) = (&mut self.attempt, self.start_trial) {
            attempt.require_trial(start);
        }
        has_news
    }

    fn merge(&mut self, view: SeatView, mut stamp: Stamp) {
        if let Some(programme) = stamp.programme.take() {
            self.programme = programme;
        }

        self.is_guest = stamp.is_guest;
        self.countdown = stamp.exam_clock.map(|clock| Countdown::corrected(self.countdown, clock));
        self.counted_points = stamp.counted_points;
        self.blackboard.receive(&stamp);

        let is_claimed = view.attempt.writer == Some(self.ids[0]);
        let id = view.attempt.id;
        AttemptCopy::receive(&mut self.attempt, view.attempt, &self.ids);
        if let Some(attempt) = self.attempt.as_mut().filter(|attempt| attempt.id == id) {
            attempt.failures.receive(stamp.failures);
            if stamp.receipt.is_some() {
                self.connection.known.receipt = stamp.receipt;
            }
        }

        if is_claimed {
            self.wants_claim = false;
            self.ids.truncate(1);
        }
        // A hand is sent until the server shows it.
        self.wanted_hand.take_if(|is_up| *is_up == view.seat.is_hand_up);
        self.version = view.version;
        self.state = view.seat;
    }

    /// The server has found the attempt of the seat's receipt, or made it again. What it lacks is
    /// then uploaded as usual.
    fn recover(&mut self, view: &SeatView, receipt: Option<&SignedReceipt>) {
        // Before its first view a client knows nothing of its hand.
        if self.version > 0 {
            self.wanted_hand.get_or_insert(self.state.is_hand_up);
        }

        if let (Some(attempt), Some(old), Some(new)) =
            (&mut self.attempt, &self.connection.known.receipt, receipt)
        {
            let is_own = view.attempt.author.is_some_and(|author| self.ids.contains(&author));
            attempt.rebase(&view.attempt);
            if !is_own && new.receipt.has_writes_after(&old.receipt) {
                attempt.give_way(&view.attempt);
            }
        }
    }

    pub fn send(&mut self) {
        let mut upload = self.attempt.as_ref().and_then(AttemptCopy::upload);
        if self.state.has_ended {
            upload = None;
        }
        let is_refused = matches!(self.problem(), Some(Problem::Refused(_)));
        // An attempt that was superseded is kept only until its last inputs are uploaded.
        self.attempt.take_if(|attempt| !attempt.is_latest && (upload.is_none() || is_refused));

        let have = self.attempt.as_ref().map(AttemptCopy::cursor);
        let since = if have.is_some() { self.connection.since(self.version) } else { 0 };
        let request = SeatRequest {
            podlab: PODLAB_VERSION.to_owned(),
            client: self.ids[0],
            since,
            have,
            known: self.connection.known.clone(),
            action: None,
            plea: None,
        };
        if self.connection.is_free(Channel::Poll) && !self.wants_claim && self.attempt.is_some() {
            self.connection.send(Channel::Poll, &request);
        }

        // The claim goes first, since the server ignores uploads from a client without it.
        let action = if self.wants_claim {
            Some(SeatAction::Claim)
        } else if let Some(is_up) = self.wanted_hand {
            Some(SeatAction::Hand(is_up))
        } else if self.attempt.is_some() {
            upload.map(SeatAction::Upload)
        } else {
            None
        };
        if !self.connection.is_free(Channel::Action) {
            return;
        }

        if let Some(wanted) = &mut self.wanted_lesson
            && action.is_none()
        {
            wanted.is_sent = true;
            let plea = Some(SeatPlea::Open { lesson: wanted.lesson, after: wanted.after });
            self.connection.send(Channel::Action, &SeatRequest { plea, ..request });
        } else if action.is_some() || self.attempt.is_none() {
            let is_upload = matches!(action, Some(SeatAction::Upload(_)));
            let plea = self.standing.clone().filter(|_| is_upload).map(SeatPlea::Standing);
            self.connection.send(Channel::Action, &SeatRequest { action, plea, ..request });
        }
    }

    /// The points that the results have for the seat's attempt, once it may know them.
    #[must_use]
    pub fn counted_points(&self) -> Option<u32> {
        self.counted_points
    }

    /// Sets what goes with the next uploads. Returns whether it is worth an upload of its own, which a
    /// cost that only grows is not.
    pub fn report_standing(&mut self, standing: Standing) -> bool {
        let outline = standing.in_outline();
        self.standing.replace(standing).is_none_or(|before| before.in_outline() != outline)
    }

    #[must_use]
    pub fn is_guest(&self) -> bool {
        self.is_guest
    }

    #[must_use]
    pub fn course(&self) -> Option<&'static Course> {
        self.connection.course.as_ref()?.course()
    }
}
