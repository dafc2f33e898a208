//! The lines of `curl -v`.
//!
//! The simulation knows no source ports, key types or sizes of TLS records, so the lines and the
//! parts of lines that would name them are left out.

use std::net::{IpAddr, SocketAddr};

use podlab_machine::cri::{Certificate, HttpRequest, HttpResponse, VerifyError};
use podlab_machine::guest::format_time;
use podlab_machine::http::{format_head, format_request};

use super::response::openssl_error;
use super::settings::{Destination, Job};
use super::{Attempt, Error, Session, Version};
use crate::net::url::Url;

impl Session {
    pub(super) fn info(&mut self, text: &str) {
        if self.settings.is_verbose {
            self.log.eprintln(&format!("* {text}"));
        }
    }

    /// The number of the last connection.
    fn connection(&self) -> u32 {
        self.connections.saturating_sub(1)
    }

    pub(super) fn trace_start(&mut self) {
        if !self.settings.is_verbose || self.connections > 0 {
            return;
        }

        let implied = self.settings.implied_method(false);
        let given = self.settings.line.value("-X").filter(|_| !self.settings.is_silent);
        if given.is_some_and(|given| given.eq_ignore_ascii_case(implied)) {
            let note =
                format!("Unnecessary use of -X or --request, {implied} is already inferred.");
            self.log.eprintln(&format!("Note: {note}"));
        }
        for entry in self.settings.line.values("--resolve") {
            self.log.eprintln(&format!("* Added {entry} to DNS cache"));
        }
    }

    pub(super) fn trace_destination(&mut self, url: &Url, host: &str, port: u16, is_pinned: bool) {
        if host != url.host {
            self.info(&format!("Connecting to hostname: {host}"));
        }
        if port != url.port {
            self.info(&format!("Connecting to port: {port}"));
        }
        if is_pinned {
            self.info(&format!("Hostname {host} was found in DNS cache"));
        }
    }

    pub(super) fn trace_trying(&mut self, host: &str, to: SocketAddr) {
        let was_looked_up = host.parse::<IpAddr>().is_err()
            && self.settings.pinned_address(host, to.port()).is_none();
        if was_looked_up && self.settings.version == Version::Ubuntu {
            let address = to.ip().to_string();
            let (six, four) =
                if to.is_ipv4() { ("(none)", &*address) } else { (&*address, "(none)") };
            self.info(&format!("Host {host}:{} was resolved.", to.port()));
            self.info(&format!("IPv6: {six}"));
            self.info(&format!("IPv4: {four}"));
        }
        self.info(&format!("  Trying {to}..."));
    }

    pub(super) fn trace_connected(&mut self, host: &str, attempt: &Attempt) {
        let Some(peer) = attempt.peer else { return };
        let number = match self.settings.version {
            Version::Debian => format!(" (#{})", self.connection()),
            Version::Ubuntu => String::new(),
        };
        self.info(&format!("Connected to {host} ({}) port {}{number}", peer.ip(), peer.port()));
    }

    pub(super) fn trace_no_connection(&mut self, attempt: &Attempt, why: &str) {
        if let Some(peer) = attempt.peer {
            self.info(&format!("connect to {} port {} failed: {why}", peer.ip(), peer.port()));
        }
    }

    pub(super) fn trace_failure(&mut self, error: &Error) {
        self.info(&error.text);
        match self.settings.version {
            Version::Debian => self.info(&format!("Closing connection {}", self.connection())),
            Version::Ubuntu => self.info("Closing connection"),
        }
    }

    pub(super) fn trace_left_intact(&mut self, host: &str) {
        self.info(&format!("Connection #{} to host {host} left intact", self.connection()));
    }

    pub(super) fn trace_request(&mut self, request: &HttpRequest, attempt: &Attempt) {
        if !self.settings.is_verbose {
            return;
        }
        if let Some(credentials) = self.settings.credentials(attempt.url()) {
            let user = credentials.split(':').next().unwrap_or_default();
            self.log.eprintln(&format!("* Server auth using Basic with user '{user}'"));
        }

        let mut shown = request.clone();
        shown.headers.retain(|(name, _)| name != HttpRequest::CLIENT_CERTIFICATE);
        let bytes = format_request(&shown);
        let head = String::from_utf8_lossy(&bytes[..bytes.len() - request.body.len()]);
        for line in head.split_inclusive('\n') {
            self.log.eprint(&format!("> {line}"));
        }
        if !request.body.is_empty() && !self.settings.is_terminal {
            self.log.eprintln(&format!("}} [{} bytes data]", request.body.len()));
        }
    }

    /// `-f` gives up before the empty line that ends the head.
    pub(super) fn trace_head(&mut self, response: &HttpResponse, is_read_to_end: bool) {
        if !self.settings.is_verbose {
            return;
        }
        let head = format_head(response);
        for line in head.split_inclusive('\n').filter(|line| is_read_to_end || *line != "\r\n") {
            self.log.eprint(&format!("< {line}"));
        }
    }

    /// Data that the user does not see is counted.
    pub(super) fn trace_data(&mut self, length: usize, job: &Job) {
        let is_seen = self.settings.is_terminal && job.output == Destination::StandardOutput;
        if self.settings.is_verbose && length > 0 && !is_seen {
            self.log.eprintln(&format!("{{ [{length} bytes data]"));
        }
    }

    pub(super) fn trace_client_hello(&mut self) {
        self.info(match self.settings.version {
            Version::Debian => "ALPN: offers h2,http/1.1",
            Version::Ubuntu => "ALPN: curl offers h2,http/1.1",
        });
        self.info("TLSv1.3 (OUT), TLS handshake, Client hello (1):");

        if !self.settings.line.has("-k") {
            let file = self.settings.line.value("--cacert");
            self.info(&format!(
                " CAfile: {}",
                file.unwrap_or("/etc/ssl/certs/ca-certificates.crt")
            ));
            self.info(" CApath: /etc/ssl/certs");
        }
    }

    pub(super) fn trace_handshake(
        &mut self,
        certificate: &Certificate,
        server_name: &str,
        error: Option<VerifyError>,
    ) {
        for message in ["Server hello (2)", "Encrypted Extensions (8)", "Certificate (11)"] {
            self.info(&format!("TLSv1.3 (IN), TLS handshake, {message}:"));
        }

        let verifies = !self.settings.line.has("-k");
        // The name is compared only after the handshake.
        let chain_error = error.filter(|error| *error != VerifyError::HostnameMismatch);
        if let Some(error) = chain_error.filter(|_| verifies) {
            let alert = match error {
                VerifyError::Expired => "certificate expired (557)",
                VerifyError::NotYetValid => "bad certificate (554)",
                _ => "unknown CA (560)",
            };
            return self.info(&format!("TLSv1.3 (OUT), TLS alert, {alert}:"));
        }

        for line in [
            "TLSv1.3 (IN), TLS handshake, CERT verify (15):",
            "TLSv1.3 (IN), TLS handshake, Finished (20):",
            "TLSv1.3 (OUT), TLS change cipher, Change cipher spec (1):",
            "TLSv1.3 (OUT), TLS handshake, Finished (20):",
            "SSL connection using TLSv1.3 / TLS_AES_256_GCM_SHA384",
            "ALPN: server accepted http/1.1",
        ] {
            self.info(line);
        }
        self.trace_certificate(certificate, verifies.then_some(server_name), chain_error);
    }

    /// `server_name` is `None` if it is not compared.
    fn trace_certificate(
        &mut self,
        certificate: &Certificate,
        server_name: Option<&str>,
        error: Option<VerifyError>,
    ) {
        let (start, end) = certificate.valid;
        self.info("Server certificate:");
        self.info(&format!(" subject: {}", certificate.subject.replace(", ", "; ")));
        self.info(&format!(" start date: {}", format_date(start)));
        self.info(&format!(" expire date: {}", format_date(end)));

        if let Some(host) = server_name {
            if !certificate.matches_host(host) {
                return self.info(&format!(" subjectAltName does not match {host}"));
            }
            let name = matching_name(certificate, host);
            self.info(&format!(" subjectAltName: host \"{host}\" matched cert's {name}"));
        }

        self.info(&format!(" issuer: {}", certificate.issuer.replace(", ", "; ")));
        match error.map(openssl_error) {
            None => self.info(" SSL certificate verify ok."),
            Some((text, number)) => self.info(&format!(
                " SSL certificate verify result: {text} ({number}), continuing anyway."
            )),
        }
        self.info(match self.settings.version {
            Version::Debian => "using HTTP/1.1",
            Version::Ubuntu => "using HTTP/1.x",
        });
    }
}

fn format_date(unix_seconds: i64) -> String {
    format_time(unix_seconds.saturating_mul(1_000), "%b %e %H:%M:%S %Y GMT")
}

fn matching_name(certificate: &Certificate, host: &str) -> String {
    if host.parse::<IpAddr>().is_ok() {
        return "IP address!".to_owned();
    }
    match host.split_once('.') {
        Some((_, domain)) if !certificate.names.iter().any(|name| name == host) => {
            format!("\"*.{domain}\"")
        }
        _ => format!("\"{host}\""),
    }
}
