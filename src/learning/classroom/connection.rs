//! A client's two requests: one waits for news, the other carries actions. Both are plain POSTs,
//! which every proxy passes.

use schemars::JsonSchema;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::course::Received;
use super::protocol::Response;
use super::recovery::{Known, Stamp};
use super::version;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Channel {
    /// Waits for news.
    Poll,
    /// Carries what the user does, without waiting for the poll to return.
    Action,
}

/// A POST to the server.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Call {
    pub channel: Channel,
    pub path: &'static str,
    /// The bearer token.
    pub secret: String,
    pub body: String,
}

/// The status of a [`Reply`] when the server was not reached.
pub const NO_ANSWER: u16 = 0;

#[derive(Clone, Debug, Deserialize, JsonSchema)]
pub struct Reply {
    pub channel: Channel,
    /// The HTTP status, or [`NO_ANSWER`].
    pub status: u16,
    /// With [`NO_ANSWER`]: why no answer came, if the transport knows.
    pub body: String,
}

/// HTTP, as the terminal or the browser has it. Each call gets one reply. The transport sets the
/// pace: a call starts at least 100 ms after the one before on its channel, and a second after one
/// that failed, but no sooner than 300 ms after the failure.
pub trait Transport {
    fn send(&mut self, call: Call);

    fn receive(&mut self) -> Option<Reply>;
}

/// What the app tells the user about the connection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    Offline,
    /// The server's message.
    Refused(String),
}

/// The two channels to a server, each with one request at most under way.
pub(super) struct Connection {
    transport: Box<dyn Transport>,
    path: &'static str,
    pub secret: String,
    pub known: Known,
    /// By channel.
    is_busy: [bool; 2],
    /// By channel: whether the request under way was made before the client heard of a loss.
    is_outdated: [bool; 2],
    /// How many requests in a row have failed.
    failures: u32,
    refusal: Option<(Channel, String)>,
    /// Whether the server does not know the secret, or is older. Nothing is sent any more.
    pub is_rejected: bool,
    pub course: Option<Received>,
}

/// What a reply means for the client.
pub(super) enum Outcome<V> {
    View(V, Stamp),
    /// The class has lost something that the client has seen. The view is whole, and the action was
    /// not done.
    FellBack(V, Stamp),
    /// The action was done, but the client has a view that this one does not follow. The answers of
    /// the two channels may overtake each other.
    Overtaken,
    /// Sending it again would not help.
    Refused,
    Failed,
}

/// An answer of podlab 0.9 or earlier, whose server does not check the client's version.
#[derive(Deserialize)]
struct OlderView {
    #[serde(rename = "version")]
    _version: u64,
}

/// Both channels fail once when a replica of the server ends. That is not worth a message.
const QUIET_FAILURES_MAX: u32 = 2;

impl Connection {
    pub(super) fn new(transport: Box<dyn Transport>, path: &'static str, secret: String) -> Self {
        Self {
            transport,
            path,
            secret,
            known: Known::default(),
            is_busy: [false; 2],
            is_outdated: [false; 2],
            failures: 0,
            refusal: None,
            is_rejected: false,
            course: None,
        }
    }

    pub(super) fn is_free(&self, channel: Channel) -> bool {
        !self.is_busy[channel as usize] && !self.is_rejected
    }

    pub(super) fn send(&mut self, channel: Channel, request: &impl Serialize) {
        self.is_busy[channel as usize] = true;
        let body = serde_json::to_string(request).expect("all keys are strings or numbers");
        self.transport.send(Call { channel, path: self.path, secret: self.secret.clone(), body });
    }

    pub(super) fn receive<V: DeserializeOwned>(&mut self) -> Option<(Channel, Outcome<V>)> {
        let Reply { channel, status, body } = self.transport.receive()?;
        self.is_busy[channel as usize] = false;
        if std::mem::take(&mut self.is_outdated[channel as usize]) {
            return Some((channel, Outcome::Failed));
        }

        let outcome = match (status, serde_json::from_str(&body)) {
            (200, Ok(Response { view, stamp })) => {
                self.refusal.take_if(|(refused, _)| *refused == channel);
                self.order_by_stamp(view, stamp)
            }
            (200, Err(_)) if serde_json::from_str::<OlderView>(&body).is_ok() => {
                self.is_rejected = true;
                self.refusal = Some((channel, version::older_server("podlab 0.9 or earlier")));
                Outcome::Refused
            }
            // These statuses would be the same on a retry. Others, like 429 and 503, may pass.
            (400 | 401 | 410 | 413, _) => {
                self.is_rejected |= status == 401;
                self.refusal = Some((channel, body));
                Outcome::Refused
            }
            // That includes a 200 that is no view, such as the login page of a hotel network.
            _ => Outcome::Failed,
        };

        self.failures =
            if matches!(outcome, Outcome::Failed) { self.failures.saturating_add(1) } else { 0 };
        Some((channel, outcome))
    }

    /// Compares a view with the last one that the client has taken.
    fn order_by_stamp<V>(&mut self, view: V, stamp: Stamp) -> Outcome<V> {
        if !stamp.has_fallen_back && self.known.mark.is_some_and(|mark| !stamp.follows(mark)) {
            return Outcome::Overtaken;
        }

        self.known.mark = Some(stamp.mark);
        Received::update(&mut self.course, &stamp);
        if stamp.has_fallen_back {
            // The answer to a request that is still under way may refer to the lost history.
            self.is_outdated = self.is_busy;
            return Outcome::FellBack(view, stamp);
        }
        Outcome::View(view, stamp)
    }

    /// After a failure a poll asks for the whole view, which comes at once and shows that the
    /// server is back.
    pub(super) fn since(&self, version: u64) -> u64 {
        if self.failures > 0 { 0 } else { version }
    }

    pub(super) fn problem(&self) -> Option<Problem> {
        if self.failures > QUIET_FAILURES_MAX {
            return Some(Problem::Offline);
        }
        let (_, message) = self.refusal.as_ref()?;
        Some(Problem::Refused(message.clone()))
    }
}
