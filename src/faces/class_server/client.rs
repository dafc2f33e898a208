//! HTTP for `podlab join` and `podlab teach`.

use std::sync::{Arc, mpsc};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use axum::body::{Body, to_bytes};
use axum::http::{Method, Request, Uri, header};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::{self, connect::HttpConnector};
use hyper_util::rt::TokioExecutor;
use tokio::net::TcpStream;
use tokio::runtime::Handle;
use tokio::time::{Instant, sleep_until, timeout};
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::ServerName;

use podlab_classroom::connection::{Call, NO_ANSWER, Reply, Transport};
use podlab_classroom::protocol::{JOIN_PATH, JoinRequest, JoinResponse, PODLAB_VERSION};
use podlab_wire::http_server;

use super::links::SEAT_FRAGMENT;
use super::secret::{SECRET_LENGTH, random_code};
use super::tls::{self, Trust};

/// Where `podlab classroom` listens unless it is told otherwise.
pub const DEFAULT_PORT: u16 = 7636;

/// A firewall may drop a connection in silence.
const PROBE_TIMEOUT: Duration = Duration::from_secs(3);
/// Longer than the server holds a poll.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
const ANSWER_BYTES_MAX: usize = 64 << 20;
const CALL_INTERVAL: Duration = Duration::from_millis(100);
const RETRY_INTERVAL: Duration = Duration::from_secs(1);
/// Sent at once, the retry of a long poll could take another connection to the server that is just
/// ending.
const RETRY_DELAY_MIN: Duration = Duration::from_millis(300);

/// The address of a class.
#[derive(Clone, Debug)]
pub struct Address {
    uri: Uri,
    /// Whether only a host was given, without a scheme and a port.
    is_bare: bool,
    /// What follows `#teach=` in the address that is printed for the teacher.
    teacher_secret: Option<String>,
    /// What follows `#seat=` in the link of a person on the roster.
    seat_secret: Option<String>,
}

impl Address {
    /// Without a scheme it is `https`.
    pub fn parse(text: &str) -> Result<Self> {
        let (without_fragment, fragment) = text.split_once('#').unwrap_or((text, ""));
        let bare = without_fragment.trim().trim_end_matches('/');
        let scheme = if bare.contains("://") { "" } else { "https://" };

        if let Ok(uri) = format!("{scheme}{bare}/").parse::<Uri>()
            && matches!(uri.scheme_str(), Some("http" | "https"))
            && uri.query().is_none()
        {
            let is_bare = !scheme.is_empty() && uri.port().is_none();
            let teacher_secret = fragment.trim().strip_prefix("teach=").map(str::to_owned);
            let seat_secret = fragment.trim().strip_prefix(SEAT_FRAGMENT).map(str::to_owned);
            return Ok(Self { uri, is_bare, teacher_secret, seat_secret });
        }
        bail!("\"{bare}\" is not an address; use a value such as https://192.168.1.5:7636")
    }

    #[must_use]
    pub fn host(&self) -> &str {
        self.uri.host().expect("a scheme comes with a host").trim_matches(['[', ']'])
    }

    #[must_use]
    pub fn teacher_secret(&self) -> Option<&str> {
        self.teacher_secret.as_deref()
    }

    /// A host alone stands for [`DEFAULT_PORT`] if TLS is spoken there, and else for the port of
    /// HTTPS, where a proxy would be. Nothing is sent to the server.
    pub async fn located(self) -> Self {
        let host = self.uri.host().expect("a scheme comes with a host");
        let direct = format!("https://{host}:{DEFAULT_PORT}{}", self.uri.path());

        if self.is_bare
            && let Ok(direct) = Self::parse(&direct)
            && let Ok(Ok(_)) = timeout(PROBE_TIMEOUT, direct.handshake(Trust::Anybody)).await
        {
            return Self { uri: direct.uri, is_bare: false, ..self };
        }
        self
    }

    /// The fingerprint of the server's certificate, if no authority of the system vouches for it.
    /// Nothing is sent to the server.
    pub async fn unknown_fingerprint(&self) -> Result<Option<String>> {
        let found = async {
            let is_plain = self.uri.scheme_str() == Some("http");
            if is_plain || self.handshake(Trust::System).await.is_ok() {
                return Ok(None);
            }
            self.handshake(Trust::Anybody).await
        };
        timeout(CONNECT_TIMEOUT, found).await.map_err(Into::into).flatten().with_context(|| {
            match self.is_bare {
                true => format!("cannot reach {self}, nor its port {DEFAULT_PORT}"),
                false => format!("cannot reach {self}"),
            }
        })
    }

    /// Connects with TLS, and returns the fingerprint of the server's certificate.
    async fn handshake(&self, trust: Trust) -> Result<Option<String>> {
        let stream = TcpStream::connect((self.host(), self.uri.port_u16().unwrap_or(443))).await?;
        let connector = TlsConnector::from(Arc::new(tls::client_config(trust)?));
        let name = ServerName::try_from(self.host().to_owned())?;
        let stream = connector.connect(name, stream).await?;

        let (_, connection) = stream.get_ref();
        let certificate = connection.peer_certificates().and_then(<[_]>::first);
        Ok(certificate.map(|certificate| tls::fingerprint(certificate)))
    }

    /// The secret of the seat, if the address is a person's own link.
    #[must_use]
    pub fn seat_secret(&self) -> Option<&str> {
        self.seat_secret.as_deref()
    }
}

impl std::fmt::Display for Address {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.uri.fmt(formatter)
    }
}

/// An HTTP/1.1 client for one class, with a pool of connections.
#[derive(Clone)]
pub struct Client {
    address: Address,
    http: legacy::Client<HttpsConnector<HttpConnector>, String>,
}

impl Client {
    pub fn new(address: Address, trust: Trust) -> Result<Self> {
        let mut tcp = HttpConnector::new();
        tcp.enforce_http(false);
        tcp.set_nodelay(true);
        tcp.set_connect_timeout(Some(CONNECT_TIMEOUT));

        let builder = HttpsConnectorBuilder::new()
            .with_tls_config(tls::client_config(trust)?)
            .https_or_http();
        let http = legacy::Client::builder(TokioExecutor::new())
            .build(builder.enable_http1().wrap_connector(tcp));
        Ok(Self { address, http })
    }

    /// A POST, or without a body a GET. Returns the status and the body of the answer.
    pub async fn request(
        &self,
        path: &str,
        secret: &str,
        body: Option<String>,
    ) -> Result<(u16, String)> {
        let request = Request::builder()
            .method(if body.is_some() { Method::POST } else { Method::GET })
            .uri(format!("{}{path}", self.address))
            .header(header::AUTHORIZATION, format!("Bearer {secret}"))
            .header(header::CONTENT_TYPE, "application/json")
            .body(body.unwrap_or_default())?;

        let exchange = async {
            let (parts, body) = self.http.request(request).await?.into_parts();
            let bytes = to_bytes(Body::new(body), ANSWER_BYTES_MAX).await?;
            anyhow::Ok((parts.status.as_u16(), String::from_utf8_lossy(&bytes).into_owned()))
        };
        let answer = timeout(REQUEST_TIMEOUT, exchange).await.map_err(Into::into).flatten();
        answer.with_context(|| format!("cannot reach {}", self.address))
    }

    /// Like [`Client::request`]; a refusal is an error with the start of the server's message.
    pub async fn expect(&self, path: &str, secret: &str, body: Option<String>) -> Result<String> {
        let (status, text) = self.request(path, secret, body).await?;
        if status != 200 {
            // The text may be a whole page from a proxy, and it goes to a terminal.
            let printable = text.chars().filter(|character| !character.is_control());
            bail!("{}", printable.take(200).collect::<String>());
        }
        Ok(text)
    }

    /// Returns the secret of the seat.
    pub async fn join(&self, code: &str, name: &str) -> Result<String> {
        let nonce = random_code(SECRET_LENGTH);
        let podlab = PODLAB_VERSION.to_owned();
        let request = serde_json::to_string(&JoinRequest {
            code: code.to_owned(),
            name: name.to_owned(),
            nonce,
            podlab,
        })?;

        let answer = self.expect(JOIN_PATH, "", Some(request)).await?;
        let joined: JoinResponse = serde_json::from_str(&answer)
            .with_context(|| format!("{} is not a podlab class", self.address))?;
        Ok(joined.secret)
    }

    #[must_use]
    pub fn into_transport(self, runtime: Handle) -> Box<dyn Transport> {
        let (sender, receiver) = mpsc::channel();
        Box::new(HttpTransport {
            client: self,
            runtime,
            sender,
            receiver,
            next_start: [Instant::now(); 2],
        })
    }
}

/// Runs the calls of the app on a runtime, so that the app never waits for the network.
struct HttpTransport {
    client: Client,
    runtime: Handle,
    sender: mpsc::Sender<Reply>,
    receiver: mpsc::Receiver<Reply>,
    /// For each channel, the earliest time at which its next call may start.
    next_start: [Instant; 2],
}

impl Transport for HttpTransport {
    fn send(&mut self, Call { channel, path, secret, body }: Call) {
        let start = self.next_start[channel as usize].max(Instant::now());
        self.next_start[channel as usize] = start + CALL_INTERVAL;

        let client = self.client.clone();
        let sender = self.sender.clone();
        let _entered = self.runtime.enter();
        http_server::spawn(Box::pin(async move {
            sleep_until(start).await;
            let answer = client.request(path, &secret, Some(body)).await;
            let (status, body) = answer.unwrap_or_else(|error| (NO_ANSWER, format!("{error:#}")));
            // The app may have ended.
            drop(sender.send(Reply { channel, status, body }));
        }));
    }

    fn receive(&mut self) -> Option<Reply> {
        let reply = self.receiver.try_recv().ok()?;
        if reply.status != 200 {
            let next = &mut self.next_start[reply.channel as usize];
            *next = (*next + RETRY_INTERVAL).max(Instant::now() + RETRY_DELAY_MIN);
        }
        Some(reply)
    }
}

#[cfg(test)]
mod tests {
    use podlab_classroom::connection::Channel;

    use super::*;

    #[test]
    fn a_call_without_an_answer_says_why() {
        let runtime = tokio::runtime::Runtime::new().unwrap();
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let address =
            Address::parse(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
        let client = Client::new(address.clone(), Trust::Anybody).unwrap();
        let mut transport = client.into_transport(runtime.handle().clone());

        transport.send(Call {
            channel: Channel::Poll,
            path: JOIN_PATH,
            secret: String::new(),
            body: String::new(),
        });
        drop(listener.accept().unwrap());
        let reply = loop {
            match transport.receive() {
                Some(reply) => break reply,
                None => std::thread::sleep(CALL_INTERVAL),
            }
        };

        assert_eq!(reply.status, NO_ANSWER);
        assert!(reply.body.starts_with(&format!("cannot reach {address}: ")), "{}", reply.body);
    }
}
