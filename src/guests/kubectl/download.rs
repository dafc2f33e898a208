//! One HTTP GET through the network of the machine, with the errors of Go's client.

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::connection::{Connection, Received};
use podlab_machine::cri::{HttpRequest, HttpResponse, RAW_TCP};
use podlab_machine::guest::{GuestContext, Step};
use podlab_machine::http;

/// Source: Go's `http.DefaultTransport`.
const DIAL_TIMEOUT: SimDuration = SimDuration::from_secs(30);

#[derive(Clone, Debug)]
pub(crate) struct Download {
    connection: Connection,
    is_secure: bool,
}

impl Download {
    pub(crate) fn start(url: &str, ctx: &mut GuestContext<'_, '_>) -> Result<Self, String> {
        let (host, port, path, is_secure) = http::split_url(url).map_err(|(_, why)| why)?;

        let mut request = HttpRequest::get(port, &path);
        let place = if matches!(port, 80 | 443) { host.clone() } else { format!("{host}:{port}") };
        request.headers.push(("Host".to_owned(), place));
        request.headers.push(("User-Agent".to_owned(), "Go-http-client/1.1".to_owned()));
        request.tls = is_secure.then(|| host.as_str().into());

        let mut connection = Connection::new(&host, port, RAW_TCP);
        connection.timeout = DIAL_TIMEOUT;
        connection.send_request(Some(request), ctx.host, ctx.kernel);
        Ok(Self { connection, is_secure })
    }

    /// The response, or why there is none. The outer error says what to wait for.
    pub(crate) fn poll(
        &mut self,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Result<HttpResponse, String>, Step> {
        let outcome = self.connection.receive_response(ctx.host, ctx.kernel)?;
        let Connection { name, port, .. } = &self.connection;

        Ok(Err(match outcome {
            Ok(Some(response)) if !self.is_secure => return Ok(Ok(response)),
            Ok(Some(response)) if is_trusted(&response, name, ctx.now()) => {
                return Ok(Ok(response));
            }
            Ok(Some(HttpResponse { certificate: Some(_), .. })) => {
                "tls: failed to verify certificate: x509: certificate signed by unknown authority"
                    .to_owned()
            }
            Ok(Some(_)) => "http: server gave HTTP response to HTTPS client".to_owned(),
            Ok(None) | Err(Received::Closed) => "EOF".to_owned(),
            Err(Received::UnknownHost) => format!("dial tcp: lookup {name}: no such host"),
            Err(Received::TimedOut) => format!("dial tcp {name}:{port}: i/o timeout"),
            Err(other) => format!("dial tcp {name}:{port}: connect: {}", other.go_message()),
        }))
    }
}

fn is_trusted(response: &HttpResponse, host: &str, now: SimTime) -> bool {
    let certificate = response.certificate.as_ref();
    certificate.is_some_and(|certificate| certificate.verify_error(host, &[], now).is_none())
}
