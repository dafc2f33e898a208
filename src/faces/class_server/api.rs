//! The three requests of the protocol: who may send them, how large, and how often.

use std::fmt::Display;
use std::future::poll_fn;
use std::net::IpAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, HttpBody, to_bytes};
use serde::Serialize;
use serde::de::DeserializeOwned;

use podlab_classroom::answers;
use podlab_classroom::arrangements::Arrangements;
use podlab_classroom::blackboard::{self};
use podlab_classroom::class::Class;
use podlab_classroom::course;
use podlab_classroom::event::{Event, no_such_seat};
use podlab_classroom::failures::{self};
use podlab_classroom::graded;
use podlab_classroom::guests::{self};
use podlab_classroom::handout::ClassLesson;
use podlab_classroom::presence;
use podlab_classroom::protocol::{
    ClientId, JoinRequest, JoinResponse, PODLAB_VERSION, Refusal, Request, Response, SeatId,
    SeatPlea, SeatRequest, TeacherPlea, TeacherRequest, normalized,
};
use podlab_classroom::recovery::{Known, Mark};
use podlab_classroom::roster::name_is_taken;
use podlab_classroom::scoreboard::Scoreboard;
use podlab_classroom::sitting::{self};
use podlab_classroom::standing::{self};
use podlab_classroom::transcript::SPLICE_BYTES_MAX;
use podlab_classroom::version::Sender;
use podlab_scenario::course::Reader;
use podlab_scenario::{catalog, notes};

use super::entrance::Entrance;
use super::rate_limit::RateLimit;
use super::replica::{Setback, unavailable};
use super::secret::{SECRET_LENGTH, is_same, random_code};
use super::server::Server;
use super::{guest_name, links, now, receipt};

/// Proxies commonly give up on a request after 30 or 60 seconds.
const POLL_TIME: Duration = Duration::from_secs(20);
/// The teacher's list shows how long each seat has made no progress.
const TEACHER_POLL_TIME: Duration = Duration::from_secs(5);
const BODY_TIME_MAX: Duration = Duration::from_secs(20);
const JOIN_BYTES_MAX: usize = 1024;
/// JSON may double the length of a splice.
const REQUEST_BYTES_MAX: usize = 3 * SPLICE_BYTES_MAX;
const NAME_CHARACTERS_MAX: usize = 30;
/// This many bytes, sent or received, count as one more request.
const BYTES_PER_REQUEST: usize = 8 * 1024;
/// A failover takes two tries: one finds the connection broken, the next finds the lost rows.
const TRIES_MAX: usize = 4;

/// The rate limits of one server. They are not shared between servers.
pub(super) struct Limits {
    seat: RateLimit<SeatId>,
    entrance: Entrance,
}

impl Default for Limits {
    fn default() -> Self {
        Self { seat: RateLimit::new(300, 10), entrance: Entrance::default() }
    }
}

async fn read_body(body: Body, bytes_max: usize) -> Result<axum::body::Bytes, Refusal> {
    match tokio::time::timeout(BODY_TIME_MAX, to_bytes(body, bytes_max)).await {
        Ok(Ok(bytes)) => Ok(bytes),
        Ok(Err(_)) => {
            let message = format!("A request must not exceed {} KiB.", bytes_max / 1024);
            Err(Refusal::new(413, message))
        }
        Err(_) => Err(Refusal::new(408, "The request took too long to arrive.")),
    }
}

/// A client that is refused while it still writes sees a broken connection instead of the refusal.
async fn discard_body(mut body: Body) {
    let discard = async {
        let mut bytes = 0;
        while bytes <= REQUEST_BYTES_MAX
            && let Some(Ok(frame)) =
                poll_fn(|context| Pin::new(&mut body).poll_frame(context)).await
        {
            bytes += frame.data_ref().map_or(0, |data| data.len());
        }
    };
    drop(tokio::time::timeout(BODY_TIME_MAX, discard).await);
}

fn parse<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Refusal> {
    // The log is read with `from_str` too, so both share their deserializers.
    let text = str::from_utf8(bytes).map_err(|error| malformed(&error))?;
    // The rest of another version's request may not be readable.
    serde_json::from_str::<Sender>(text).map_err(|error| malformed(&error))?.check_client()?;
    serde_json::from_str(text).map_err(|error| malformed(&error))
}

fn malformed(error: &dyn Display) -> Refusal {
    Refusal::new(400, format!("podlab {PODLAB_VERSION} does not understand the request: {error}"))
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("all keys are strings or numbers")
}

/// A lesson that the class has under that name is kept, and only brought back if it was removed.
fn adding_lesson(name: &str, class: &Class) -> Result<Event, Refusal> {
    if let Some(index) = class.lesson_named(name) {
        return Ok(Event::Lesson(Arc::clone(&class.lessons[index])));
    }
    if name != catalog::HARDEN {
        return Err(Refusal::new(400, "Only a challenge can be added to a running class."));
    }

    let found = catalog::find(name).map_err(|error| Refusal::new(400, error.to_string()))?;
    let scenario = found.expect("the challenge is built in");
    let lesson = ClassLesson::try_from(notes::text_with_notes(&scenario).to_string());
    Ok(Event::Lesson(Arc::new(lesson.map_err(|message| Refusal::new(400, message))?)))
}

/// `None` for a plea that changes nothing.
fn event_of(plea: TeacherPlea, client: ClientId, class: &Class) -> Result<Option<Event>, Refusal> {
    Ok(Some(match plea {
        TeacherPlea::Pace(pace) => Event::Pace(pace),
        TeacherPlea::Release(exam) => Event::Release(exam),
        TeacherPlea::Grant(grant) => Event::Grant(client, grant),
        TeacherPlea::Failure(order) => Event::Failure(client, order),
        TeacherPlea::Merge(merge) => Event::Merge(merge),
        TeacherPlea::ExtendTo(ends_at) => Event::ExtendTo(ends_at),
        TeacherPlea::Post(post) => Event::Post(post),
        TeacherPlea::AddLesson { name, .. } => adding_lesson(&name, class)?,
        TeacherPlea::Scoreboard => return Ok(None),
    }))
}

/// Every request of the protocol may be handled twice, as clients send it again when no answer
/// comes.
async fn with_retries<T, F: Future<Output = Result<T, Setback>>>(
    handle: impl Fn() -> F,
) -> Result<T, Refusal> {
    for _ in 0..TRIES_MAX {
        match handle().await {
            Ok(answer) => return Ok(answer),
            Err(Setback::Refused(refusal)) => return Err(refusal),
            Err(Setback::Again) => {}
        }
    }
    Err(unavailable())
}

/// Whether the client has seen a state that is not in the history of this class.
fn has_lost(class: &Class, known: &Known) -> bool {
    known.mark.is_some_and(|mark| !class.has_passed(mark))
}

/// The name with its whitespace collapsed, if it is fit to show in the teacher's list.
fn checked_name(given: &str) -> Result<String, Refusal> {
    let name = given.split_whitespace().collect::<Vec<_>>().join(" ");
    let has_valid_length = (1..=NAME_CHARACTERS_MAX).contains(&name.chars().count());
    if !has_valid_length || name.contains(char::is_control) {
        let message = format!("Give a name of 1 to {NAME_CHARACTERS_MAX} characters.");
        return Err(Refusal::new(400, message));
    }
    Ok(name)
}

impl Server {
    pub(super) async fn join(&self, address: IpAddr, body: Body) -> Result<String, Refusal> {
        let request: JoinRequest = parse(&read_body(body, JOIN_BYTES_MAX).await?)?;

        // A seat's own secret returns to that seat. That of a person on the roster makes it.
        let code = normalized(&request.code);
        if code.len() == SECRET_LENGTH {
            if self.seat_of(&code).await?.is_none() {
                with_retries(|| self.admit(&code)).await?;
            }
            return Ok(json(&JoinResponse { secret: code }));
        }

        self.limits.entrance.check_code(address, is_same(&code, &self.settings.code)).await?;

        let name = checked_name(&request.name)?;
        if guest_name::is_on_roster(&name, &Arrangements::of(&self.replica.class()).roster) {
            return Err(name_is_taken());
        }
        if request.nonce.len() < SECRET_LENGTH {
            return Err(Refusal::new(
                400,
                format!("`nonce` needs {SECRET_LENGTH} random characters."),
            ));
        }

        with_retries(|| self.add_seat(address, &name, &request.nonce)).await
    }

    async fn admit(&self, secret: &str) -> Result<(), Setback> {
        let mark = {
            let class = self.replica.class();
            // A wrong secret must not be written to the log.
            let person = Arrangements::of(&class).roster.person(secret);
            person.filter(|person| !person.is_withdrawn).ok_or_else(no_such_seat)?;
            class.mark()
        };
        self.replica.commit(Event::Admit(secret.to_owned()), mark).await
    }

    async fn add_seat(&self, address: IpAddr, name: &str, nonce: &str) -> Result<String, Setback> {
        let secret = random_code(SECRET_LENGTH);
        let entrance = &self.limits.entrance;
        let seats_max = entrance.seats_for(address, self.options.seats_max, &self.replica.class());
        let joined =
            Event::Joined { name: name.to_owned(), secret, nonce: nonce.to_owned(), seats_max };
        let mark = self.replica.class().mark();
        self.replica.commit(joined, mark).await?;

        // If the request is a repeat, the seat exists already and has another secret.
        let class = self.replica.class();
        let (id, seat) =
            class.seats.iter().rfind(|(_, seat)| seat.nonce == nonce).ok_or(Setback::Again)?;
        entrance.note_seat(address, *id);
        Ok(json(&JoinResponse { secret: seat.secret.clone() }))
    }

    /// The seat may have joined at another server a moment ago.
    async fn seat_of(&self, secret: &str) -> Result<Option<SeatId>, Refusal> {
        if let Some(seat) = self.replica.class().seat_of(secret) {
            return Ok(Some(seat));
        }
        self.replica.catch_up().await?;
        Ok(self.replica.class().seat_of(secret))
    }

    /// Returns whether the class has lost what the client has seen, and the state in which that is
    /// so. The client may also have heard from a server that is ahead of this one.
    async fn compare(&self, known: &Known) -> Result<(bool, Mark), Refusal> {
        if has_lost(&self.replica.class(), known) {
            self.replica.catch_up().await?;
        }
        let class = self.replica.class();
        Ok((has_lost(&class, known), class.mark()))
    }

    fn charge(&self, seat: SeatId, cost: usize) -> Result<(), Refusal> {
        if self.limits.seat.charge(seat, cost) {
            Ok(())
        } else {
            Err(Refusal::new(429, "Too many requests from this participant. Wait ten seconds."))
        }
    }

    pub(super) async fn seat(
        self: &Arc<Self>,
        secret: &str,
        body: Body,
    ) -> Result<String, Refusal> {
        let Some(seat) = self.seat_of(secret).await? else {
            if self.replica.class().has_removed(secret) {
                return Err(no_such_seat());
            }
            // Only a receipt brings back a seat whose join was lost.
            let bytes = read_body(body, REQUEST_BYTES_MAX).await.map_err(|_| no_such_seat())?;
            let request: SeatRequest = parse(&bytes).map_err(|_| no_such_seat())?;
            receipt::verified(&self.settings, secret, &request.known).ok_or_else(no_such_seat)?;
            return with_retries(|| self.answer_seat(secret, request.clone())).await;
        };

        if let Err(refusal) = self.charge(seat, 1) {
            discard_body(body).await;
            return Err(refusal);
        }

        let bytes = read_body(body, REQUEST_BYTES_MAX).await?;
        // The request itself was charged before its body was read; this is for its size.
        self.charge(seat, bytes.len() / BYTES_PER_REQUEST)?;
        let request: SeatRequest = parse(&bytes)?;
        with_retries(|| self.answer_seat(secret, request.clone())).await
    }

    async fn answer_seat(
        self: &Arc<Self>,
        secret: &str,
        mut request: SeatRequest,
    ) -> Result<String, Setback> {
        let known = std::mem::take(&mut request.known);
        let (is_lost, mark) = self.compare(&known).await?;

        let receipt =
            if is_lost { receipt::verified(&self.settings, secret, &known) } else { None };
        if let Some(receipt) = receipt {
            self.replica
                .repair(Event::RestoreSeat { secret: secret.to_owned(), receipt: receipt.clone() })
                .await?;
        }

        // The repair may have given the seat a new number.
        let (seat, mark) = {
            let class = self.replica.class_after(mark)?;
            (class.seat_of(secret).ok_or_else(no_such_seat)?, class.mark())
        };
        match request.plea.take() {
            _ if is_lost => {}
            Some(SeatPlea::Open { lesson, after }) => {
                self.replica.commit(Event::Open { seat, lesson, after }, mark).await?;
            }
            Some(SeatPlea::Standing(standing)) => {
                let event = standing.into_event(&self.replica.class(), seat, &request);
                self.act_or_wait(seat, mark, &mut request).await?;
                if let Some(event) = event {
                    self.replica.commit(event, mark).await?;
                }
            }
            None => self.act_or_wait(seat, mark, &mut request).await?,
        }
        // This costs nothing, but refuses a seat that has used up its budget during the wait.
        self.charge(seat, 0)?;

        let response = {
            let class = self.replica.class_after(mark)?;
            if is_lost && let Some(have) = &mut request.have {
                // The client gets the whole attempt, under the number that it has now.
                let restored = receipt.and_then(|receipt| class.attempt_of(seat, receipt));
                have.id = restored.unwrap_or(have.id);
                have.position.bytes = 0;
            }

            let view = class.seat_view(seat, &request, now()).ok_or_else(no_such_seat)?;
            let mut stamp = class.stamp(request.client, &known);
            stamp.receipt = class
                .receipt(view.attempt.id)
                .map(|receipt| receipt::signed(&self.settings, secret, receipt));
            // Which lessons the seat has finished matters only once it has left them.
            let since = if is_lost || request.have.is_none() { 0 } else { request.since };
            stamp.programme = class.programme_view(Some(seat), since);
            course::stamp(&mut stamp, &class, Reader::Seat);
            sitting::stamp_for_seat(&mut stamp, &class, view.attempt.id, now());
            graded::stamp_for_seat(&mut stamp, &class, view.attempt.id);
            blackboard::stamp(&mut stamp, &class, since, now());
            guests::stamp_for_seat(&mut stamp, &class, seat);
            failures::stamp_for_seat(&mut stamp, &class, view.attempt.id);
            Response { view, stamp }
        };

        self.check_claims(response.view.attempt.id);
        let answer = json(&response);
        self.limits.seat.charge(seat, answer.len() / BYTES_PER_REQUEST);
        Ok(answer)
    }

    /// Commits the request's action. A request without one is a long poll, and waits for news.
    async fn act_or_wait(
        &self,
        seat: SeatId,
        mark: Mark,
        request: &mut SeatRequest,
    ) -> Result<(), Setback> {
        let Request { client, since, .. } = *request;
        if let Some(action) = request.action.take() {
            return self.replica.commit(Event::Seat(seat, client, action), mark).await;
        }

        // Not on every poll: each sign of life is a write to the database.
        let seen_at = self.replica.class().seats.get(&seat).map_or(0, |seat| seat.seen_at);
        if now() >= seen_at + POLL_TIME.as_secs() {
            self.replica.commit(Event::Seen(seat), mark).await?;
        }

        self.replica
            .wait(POLL_TIME, move |class| {
                class.seat_version(seat, client) > since || !class.has_passed(mark)
            })
            .await;
        Ok(())
    }

    pub(super) fn check_teacher(&self, secret: &str) -> Result<(), Refusal> {
        let is_teacher = is_same(&normalized(secret), &self.settings.teacher_secret);
        if is_teacher {
            Ok(())
        } else {
            Err(Refusal::new(401, "The teacher's secret is incorrect for this class."))
        }
    }

    pub(super) async fn teacher(
        self: &Arc<Self>,
        secret: &str,
        body: Body,
    ) -> Result<String, Refusal> {
        self.check_teacher(secret)?;
        let request: TeacherRequest = parse(&read_body(body, REQUEST_BYTES_MAX).await?)?;
        with_retries(|| self.answer_teacher(request.clone())).await
    }

    async fn scoreboard(self: &Arc<Self>) -> Scoreboard {
        let address = format!("{}{}", self.options.url, links::pages(&self.settings).results);
        Scoreboard { address, rows: self.report().await.ranking() }
    }

    async fn answer_teacher(
        self: &Arc<Self>,
        mut request: TeacherRequest,
    ) -> Result<String, Setback> {
        let known = std::mem::take(&mut request.known);
        let (is_lost, mark) = self.compare(&known).await?;

        let Request { client, since, .. } = request;
        let wants_scoreboard = matches!(request.plea, Some(TeacherPlea::Scoreboard));
        let plea = match request.plea.take() {
            Some(plea) => event_of(plea, client, &self.replica.class())?,
            None => None,
        };
        let mut scoreboard = None;
        match request.action.take() {
            // The numbers in the action may be those of other seats now.
            _ if is_lost => {
                request.since = 0;
                request.have = None;
                if let Some(sent) = known.sent_lesson {
                    self.replica.repair(Event::RestoreLesson { teacher: client, sent }).await?;
                }
            }
            Some(action) => self.replica.commit(Event::Teacher(client, action), mark).await?,
            None if wants_scoreboard => scoreboard = Some(self.scoreboard().await),
            None if let Some(event) = plea => self.replica.commit(event, mark).await?,
            None => {
                let sign = presence::sign_of_life(&self.replica.class(), client, now());
                if let Some(event) = sign {
                    self.replica.commit(event, mark).await?;
                }

                self.replica
                    .wait(TEACHER_POLL_TIME, move |class| {
                        class.version > since || !class.has_passed(mark)
                    })
                    .await
            }
        }

        let response = {
            let class = self.replica.class_after(mark)?;
            let mut stamp = class.stamp(client, &known);
            stamp.programme = class.programme_view(None, request.since);
            course::stamp(&mut stamp, &class, Reader::Trainer);
            sitting::stamp_for_teacher(&mut stamp, &class, request.since);
            standing::stamp_for_teacher(&mut stamp, &class, request.since);
            graded::stamp_for_teacher(&mut stamp, &class, request.since);
            answers::stamp_for_teacher(&mut stamp, &class, request.since);
            blackboard::stamp(&mut stamp, &class, request.since, now());
            if request.since == 0 {
                links::pages(&self.settings).stamp(&mut stamp);
            }
            guests::stamp_for_teacher(&mut stamp, &class, request.since);
            if let Some(scoreboard) = scoreboard {
                scoreboard.stamp(&mut stamp);
            }
            Response { view: class.teacher_view(&request, now()), stamp }
        };
        Ok(json(&response))
    }
}
