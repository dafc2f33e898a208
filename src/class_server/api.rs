//! The three requests of the protocol: who may send them, how large, and how often.

use std::future::poll_fn;
use std::net::IpAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, HttpBody, to_bytes};
use serde::Serialize;
use serde::de::DeserializeOwned;

use podlab_classroom::event::{Event, no_such_seat};
use podlab_classroom::protocol::{
    JoinRequest, JoinResponse, PODLAB_VERSION, Refusal, Request, SeatAction, SeatId, TeacherAction, normalized,
};
use podlab_classroom::transcript::SPLICE_BYTES_MAX;

use super::now;
use super::rate_limit::RateLimit;
use super::secret::{SECRET_LENGTH, is_same, random_code};
use super::server::Server;

/// Proxies commonly give up on a request after 30 or 60 seconds.
const POLL_TIME: Duration = Duration::from_secs(20);
/// The teacher's list shows how long each seat has made no progress.
const TEACHER_POLL_TIME: Duration = Duration::from_secs(5);
const BODY_TIME_MAX: Duration = Duration::from_secs(20);
const JOIN_BYTES_MAX: usize = 1024;
/// JSON may double the length of a splice.
const REQUEST_BYTES_MAX: usize = 3 * SPLICE_BYTES_MAX;
const NAME_CHARACTERS_MAX: usize = 30;
/// So many bytes, sent or received, count as one more request.
const BYTES_PER_REQUEST: usize = 8 * 1024;

pub(super) struct Limits {
    seat: RateLimit<SeatId>,
    /// A whole class may have one address.
    wrong_codes: RateLimit<IpAddr>,
    all_wrong_codes: RateLimit<()>,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            seat: RateLimit::new(300, 10),
            wrong_codes: RateLimit::new(30, 60),
            all_wrong_codes: RateLimit::new(600, 60),
        }
    }
}

async fn read_body(body: Body, bytes_max: usize) -> Result<axum::body::Bytes, Refusal> {
    let bytes = tokio::time::timeout(BODY_TIME_MAX, to_bytes(body, bytes_max)).await;
    bytes
        .map_err(|_| Refusal::new(408, "The request took too long to arrive."))?
        .map_err(|_| Refusal::new(413, format!("A request may have {} KiB at most.", bytes_max / 1024)))
}

/// A client that is refused while it still writes sees a broken connection instead of the refusal.
async fn discard_body(mut body: Body) {
    let discard = async {
        let mut bytes = 0;
        while bytes <= REQUEST_BYTES_MAX
            && let Some(Ok(frame)) = poll_fn(|context| Pin::new(&mut body).poll_frame(context)).await
        {
            bytes += frame.data_ref().map_or(0, |data| data.len());
        }
    };
    drop(tokio::time::timeout(BODY_TIME_MAX, discard).await);
}

fn parse<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Refusal> {
    serde_json::from_slice(bytes)
        .map_err(|error| Refusal::new(400, format!("podlab {PODLAB_VERSION} does not understand the request: {error}")))
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("all keys are strings or numbers")
}

impl Server {
    pub(super) async fn join(&self, address: IpAddr, body: Body) -> Result<String, Refusal> {
        let request: JoinRequest = parse(&read_body(body, JOIN_BYTES_MAX).await?)?;
        if request.podlab.is_some_and(|version| version != PODLAB_VERSION) {
            return Err(Refusal::new(
                409,
                format!("This class needs podlab {PODLAB_VERSION}. Its address also opens in a browser."),
            ));
        }
        let code = normalized(&request.code);
        if code.len() == SECRET_LENGTH {
            self.seat_of(&code).await?;
            return Ok(json(&JoinResponse { secret: code }));
        }
        let cost = usize::from(!is_same(&code, &self.settings.code));
        if !(self.limits.wrong_codes.charge(address, cost) && self.limits.all_wrong_codes.charge((), cost)) {
            return Err(Refusal::new(429, "Too many wrong codes were tried. Wait a minute."));
        }
        if cost > 0 {
            return Err(Refusal::new(403, "This is not the code of the class."));
        }
        let name = request.name.split_whitespace().collect::<Vec<_>>().join(" ");
        if !(1..=NAME_CHARACTERS_MAX).contains(&name.chars().count()) || name.contains(char::is_control) {
            return Err(Refusal::new(400, format!("Give a name of 1 to {NAME_CHARACTERS_MAX} characters.")));
        }
        if request.nonce.len() < SECRET_LENGTH {
            return Err(Refusal::new(400, format!("`nonce` needs {SECRET_LENGTH} random characters.")));
        }
        let (secret, nonce) = (random_code(SECRET_LENGTH), request.nonce.clone());
        self.replica.commit(Event::Joined { name, secret, nonce, seats_max: self.options.seats_max }).await?;
        let class = self.replica.class();
        let seat = class.seats.values().rfind(|seat| seat.nonce == request.nonce).ok_or_else(no_such_seat)?;
        Ok(json(&JoinResponse { secret: seat.secret.clone() }))
    }

    /// The seat may have joined at another server a moment ago.
    async fn seat_of(&self, secret: &str) -> Result<SeatId, Refusal> {
        if let Some(seat) = self.replica.class().seat_of(secret) {
            return Ok(seat);
        }
        self.replica.catch_up().await?;
        self.replica.class().seat_of(secret).ok_or_else(no_such_seat)
    }

    pub(super) async fn seat(self: &Arc<Self>, secret: &str, body: Body) -> Result<String, Refusal> {
        let seat = self.seat_of(secret).await?;
        let charge = |cost: usize| match self.limits.seat.charge(seat, cost) {
            true => Ok(()),
            false => Err(Refusal::new(429, "This seat sends too much. Wait ten seconds.")),
        };
        if let Err(refusal) = charge(1) {
            discard_body(body).await;
            return Err(refusal);
        }
        let bytes = read_body(body, REQUEST_BYTES_MAX).await?;
        charge(bytes.len() / BYTES_PER_REQUEST)?;
        let mut request: Request<SeatAction> = parse(&bytes)?;
        drop(bytes);
        let (client, since) = (request.client, request.since);
        match request.action.take() {
            Some(action) => self.replica.commit(Event::Seat(seat, client, action)).await?,
            None => {
                let seen_at = self.replica.class().seats.get(&seat).map_or(0, |seat| seat.seen_at);
                if now() >= seen_at + POLL_TIME.as_secs() {
                    self.replica.commit(Event::Seen(seat)).await?;
                }
                self.replica.wait(POLL_TIME, move |class| class.seat_version(seat, client) > since).await;
            }
        }
        charge(0)?;
        let view = self.replica.class().seat_view(seat, &request, now()).ok_or_else(no_such_seat)?;
        self.check_claims(view.attempt.id);
        let answer = json(&view);
        self.limits.seat.charge(seat, answer.len() / BYTES_PER_REQUEST);
        Ok(answer)
    }

    pub(super) fn check_teacher(&self, secret: &str) -> Result<(), Refusal> {
        let is_teacher = is_same(&normalized(secret), &self.settings.teacher_secret);
        if is_teacher { Ok(()) } else { Err(Refusal::new(401, "This is not the teacher's secret of the class.")) }
    }

    pub(super) async fn teacher(&self, secret: &str, body: Body) -> Result<String, Refusal> {
        self.check_teacher(secret)?;
        let mut request: Request<TeacherAction> = parse(&read_body(body, REQUEST_BYTES_MAX).await?)?;
        let since = request.since;
        match request.action.take() {
            Some(action) => self.replica.commit(Event::Teacher(request.client, action)).await?,
            None => self.replica.wait(TEACHER_POLL_TIME, move |class| class.version > since).await,
        }
        let view = self.replica.class().teacher_view(&request, now());
        Ok(json(&view))
    }
}
