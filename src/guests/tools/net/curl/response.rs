//! What `curl` does with the outcome of a request: verifies, follows, prints, saves or fails.

use podlab_engine::SimTime;
use podlab_machine::cri::{HttpResponse, VerifyError};
use podlab_machine::guest::GuestContext;
use podlab_machine::http::{format_head, format_request};
use podlab_machine::kernel::descriptor::OpenMode;

use super::settings::{Destination, Job};
use super::{Attempt, Error, Session};
use crate::net::exchange::{Exchange, Failure};
use crate::net::{is_redirect, make_parents};
use crate::whole_input::write_file;

/// curl appends this to every verification failure. Source: curl, `src/tool_operate.c`,
/// `CURL_CA_CERT_ERRORMSG`.
const ADVICE: &str = "More details here: https://curl.se/docs/sslcerts.html\n\n\
    curl failed to verify the legitimacy of the server and therefore could not\n\
    establish a secure connection to it. To learn more about this situation and\n\
    how to fix it, please visit the web page mentioned above.";

/// How far curl looks for a zero byte before it writes to a terminal. Source: `src/tool_cb_wrt.c`.
const BINARY_CHECK_BYTES: usize = 2_000;

const CERTIFICATE_REJECTED: i32 = 60;

impl Session {
    /// The result of the attempt; `None` if it goes on with another request.
    pub(super) fn conclude(
        &mut self,
        outcome: Result<HttpResponse, Failure>,
        exchange: &Exchange,
        job: &Job,
        attempt: &mut Attempt,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<Result<(), Error>> {
        let response = match self.receive(outcome, exchange, attempt, ctx.now()) {
            Ok(response) => response,
            Err(mut error) => {
                self.trace_failure(&error);
                if error.code == CERTIFICATE_REJECTED {
                    error.text += &format!("\n{ADVICE}");
                }
                return Some(Err(error));
            }
        };

        attempt.heads += &format_head(&response);
        attempt.response = Some(response.clone());
        let redirected = self.settings.max_redirects.filter(|_| is_redirect(&response));
        let result = match redirected {
            Some(limit) => match self.follow(limit, &response, exchange, attempt) {
                Ok(()) => return None,
                Err(error) => self.deliver(&[], job, attempt, ctx).and(Err(error)),
            },
            None => self.finish(&response, exchange, job, attempt, ctx),
        };
        Some(result)
    }

    /// Goes through the connection and the handshake, as far as they have come.
    fn receive(
        &mut self,
        outcome: Result<HttpResponse, Failure>,
        exchange: &Exchange,
        attempt: &mut Attempt,
        now: SimTime,
    ) -> Result<HttpResponse, Error> {
        let request = exchange.request();
        let is_connected = matches!(
            outcome,
            Ok(_) | Err(Failure::ResponseTimedOut | Failure::Reset | Failure::Silent)
        );

        if is_connected {
            self.trace_connected(exchange.host(), attempt);
            if let Some(server_name) = request.tls.as_deref()
                && matches!(outcome, Ok(_) | Err(Failure::Silent))
            {
                self.shake_hands(server_name, outcome.as_ref().ok(), now)?;
            }
            self.trace_request(request, attempt);
            attempt.request_bytes += format_request(request).len();
            attempt.uploaded_bytes = request.body.len();
        }
        outcome.map_err(|failure| self.describe(failure, exchange, attempt, now))
    }

    fn describe(
        &mut self,
        failure: Failure,
        exchange: &Exchange,
        attempt: &Attempt,
        now: SimTime,
    ) -> Error {
        let host = exchange.host();
        let port = exchange.request().port;
        let elapsed = now.since(attempt.started_at);
        let millis = elapsed.as_millis();
        let failed = format!("Failed to connect to {host} port {port} after {millis} ms");
        let is_over = self.settings.max_time.is_some_and(|limit| elapsed >= limit);

        let (code, text) = match failure {
            Failure::UnknownHost => (6, format!("Could not resolve host: {host}")),
            Failure::LookupTimedOut => {
                (28, format!("Resolving timed out after {millis} milliseconds"))
            }
            Failure::Refused => {
                self.trace_no_connection(attempt, "Connection refused");
                (7, format!("{failed}: Couldn't connect to server"))
            }
            Failure::NoRoute => {
                self.trace_no_connection(attempt, "No route to host");
                (7, format!("{failed}: No route to host"))
            }
            Failure::ConnectionTimedOut if is_over => {
                (28, format!("Connection timed out after {millis} milliseconds"))
            }
            Failure::ConnectionTimedOut if self.settings.connect_timeout.is_some() => {
                self.info(&format!("ipv4 connect timeout after {millis}ms, move on!"));
                (28, format!("{failed}: Timeout was reached"))
            }
            Failure::ConnectionTimedOut => {
                self.trace_no_connection(attempt, "Connection timed out");
                (28, format!("{failed}: Couldn't connect to server"))
            }
            Failure::ResponseTimedOut => (
                28,
                format!("Operation timed out after {millis} milliseconds with 0 bytes received"),
            ),
            Failure::Reset => (56, "Recv failure: Connection reset by peer".to_owned()),
            Failure::Silent => (52, "Empty reply from server".to_owned()),
        };
        Error { code, text }
    }

    fn shake_hands(
        &mut self,
        server_name: &str,
        response: Option<&HttpResponse>,
        now: SimTime,
    ) -> Result<(), Error> {
        let verifies = !self.settings.line.has("-k");
        if let Some(file) = self.settings.line.value("--cacert")
            && verifies
            && self.settings.trusted.is_empty()
        {
            return Err(Error::new(77, format!("error setting certificate file: {file}")));
        }

        self.trace_client_hello();
        // Without a certificate, the port speaks plain HTTP.
        let Some(certificate) = response.and_then(|response| response.certificate.as_ref()) else {
            return Err(Error::new(35, "error:0A00010B:SSL routines::wrong version number"));
        };

        let error = certificate.verify_error(server_name, &self.settings.trusted, now);
        self.trace_handshake(certificate, server_name, error);
        let text = match error.filter(|_| verifies) {
            None => return Ok(()),
            Some(VerifyError::HostnameMismatch) => format!(
                "SSL: no alternative certificate subject name matches target host name '{server_name}'"
            ),
            Some(error) => format!("SSL certificate problem: {}", openssl_error(error).0),
        };
        Err(Error::new(CERTIFICATE_REJECTED, text))
    }

    /// Makes the attempt go on at the new location.
    fn follow(
        &mut self,
        limit: u32,
        response: &HttpResponse,
        exchange: &Exchange,
        attempt: &mut Attempt,
    ) -> Result<(), Error> {
        self.trace_head(response, true);
        if !response.body.is_empty() {
            self.info("Ignoring the response-body");
        }
        self.trace_left_intact(exchange.host());
        if attempt.redirects >= limit {
            return Err(Error::new(47, format!("Maximum ({limit}) redirects followed")));
        }

        let url = attempt.url().join(response.header("location").unwrap_or_default())?;
        self.info(&format!("Issue another request to this URL: '{url}'"));

        // Only 307 and 308 keep a POST as it is, and 303 keeps no body.
        let method = self.settings.implied_method(attempt.has_dropped_body);
        if matches!((response.status, method), (301..=303, "POST") | (303, "PUT")) {
            self.info(&format!("Switch from {method} to GET"));
            attempt.has_dropped_body = true;
        }

        let is_same_host = self.settings.destination(&url).0 == exchange.host();
        attempt.peer = attempt.peer.filter(|_| is_same_host);
        attempt.url = Some(url);
        attempt.redirects += 1;
        Ok(())
    }

    fn finish(
        &mut self,
        response: &HttpResponse,
        exchange: &Exchange,
        job: &Job,
        attempt: &mut Attempt,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Error> {
        let status = response.status;
        let failure = self.settings.line.last_of(&["-f", "--fail-with-body"]);
        let failure = failure.map(|given| given.key).filter(|_| status >= 400);
        let error = Error::new(22, format!("The requested URL returned error: {status}"));

        self.trace_head(response, failure != Some("-f"));
        if failure == Some("-f") {
            self.trace_failure(&error);
            return self.deliver(&[], job, attempt, ctx).and(Err(error));
        }

        let body = if *exchange.request().method == *"HEAD" { &[] } else { &*response.body };
        attempt.downloaded_bytes = body.len();
        self.trace_data(body.len(), job);
        // Output that is not a terminal is buffered, and so comes after the last line of `-v`.
        if !self.settings.is_terminal {
            self.trace_left_intact(exchange.host());
        }
        self.deliver(body, job, attempt, ctx)?;
        if self.settings.is_terminal {
            self.trace_left_intact(exchange.host());
        }
        if failure.is_some() { Err(error) } else { Ok(()) }
    }

    /// Writes the heads, where they are asked for, and the body.
    fn deliver(
        &mut self,
        body: &[u8],
        job: &Job,
        attempt: &Attempt,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Error> {
        if let Some(file) = self.settings.line.value("-D").map(str::to_owned) {
            self.save(&file, attempt.heads.as_bytes(), ctx)?;
        }

        let line = &self.settings.line;
        let heads = if line.has("-i") || line.has("-I") { attempt.heads.as_bytes() } else { &[] };
        let bytes = [heads, body].concat();
        if bytes.is_empty() && attempt.status() >= 300 {
            return Ok(());
        }

        let name = match &job.output {
            Destination::File(name) => name.clone(),
            Destination::RemoteName => self.settings.first_url(job)?.file_name().to_owned(),
            Destination::StandardOutput => {
                let start = &body[..body.len().min(BINARY_CHECK_BYTES)];
                if self.settings.is_terminal && start.contains(&0) {
                    self.warn(
                        "Binary output can mess up your terminal. Use \"--output -\" to tell curl to \
                        output it to your terminal anyway, or consider \"--output <FILE>\" to save \
                        to a file.",
                    );
                    return Err(write_error());
                }
                "-".to_owned()
            }
        };

        let file = match line.value("--output-dir").filter(|_| name != "-") {
            Some(directory) => format!("{directory}/{name}"),
            None => name,
        };
        if line.has("--create-dirs") {
            make_parents(&file, ctx);
        }
        self.save(&file, &bytes, ctx)
    }

    fn save(
        &mut self,
        file: &str,
        bytes: &[u8],
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Error> {
        match file {
            "-" | "/dev/stdout" => self.log.print(bytes),
            "/dev/stderr" => self.log.eprint(&String::from_utf8_lossy(bytes)),
            _ => write_file(file, OpenMode::Write, bytes, ctx).map_err(|error| {
                self.warn(&format!("Failed to open the file {file}: {error}"));
                write_error()
            })?,
        }
        Ok(())
    }
}

fn write_error() -> Error {
    Error::new(23, "Failure writing output to destination")
}

/// OpenSSL's text and number. Source: `crypto/x509/x509_txt.c`, `x509_vfy.h`.
pub(super) fn openssl_error(error: VerifyError) -> (&'static str, u8) {
    match error {
        VerifyError::SelfSigned => ("self-signed certificate", 18),
        VerifyError::UnknownIssuer => ("unable to get local issuer certificate", 20),
        VerifyError::Expired => ("certificate has expired", 10),
        VerifyError::NotYetValid => ("certificate is not yet valid", 9),
        VerifyError::HostnameMismatch => ("hostname mismatch", 62),
    }
}
