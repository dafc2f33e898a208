//! The requests of `curl`, and where they go. Source of the order of headers: curl, `lib/http.c`,
//! `Curl_http`.

use std::net::IpAddr;

use podlab_machine::cri::HttpRequest;
use podlab_machine::fs::path::base_name;

use super::settings::{Destination, Job, Settings};
use super::{Attempt, Error};
use crate::net::basic_authorization;
use crate::net::url::Url;

impl Settings {
    /// The URL of a job, with what `-G` and `-T` add to it.
    pub(super) fn first_url(&self, job: &Job) -> Result<Url, Error> {
        let mut url = Url::parse(&job.url)?;
        if job.output == Destination::RemoteName && url.file_name().is_empty() {
            return Err(Error::new(23, "Failed writing received data to disk/application"));
        }

        if let Some(file) = self.line.value("-T").filter(|file| *file != "-")
            && url.target.ends_with('/')
        {
            url.target += base_name(file);
        }
        if let Some(data) = self.data.as_ref().filter(|_| self.line.has("-G")) {
            url.target.push(if url.target.contains('?') { '&' } else { '?' });
            url.target += &String::from_utf8_lossy(data);
        }
        Ok(url)
    }

    /// The host and the port to connect to, after `--connect-to`. An empty part matches anything,
    /// or changes nothing.
    pub(super) fn destination<'a>(&'a self, url: &'a Url) -> (&'a str, u16) {
        for rule in self.line.values("--connect-to") {
            if let [host, port, new_host, new_port] = rule.splitn(4, ':').collect::<Vec<_>>()[..]
                && (host.is_empty() || host.eq_ignore_ascii_case(&url.host))
                && (port.is_empty() || port.parse() == Ok(url.port))
            {
                let host = if new_host.is_empty() { &url.host } else { new_host };
                return (host, new_port.parse().unwrap_or(url.port));
            }
        }
        (&url.host, url.port)
    }

    pub(super) fn pinned_address(&self, host: &str, port: u16) -> Option<IpAddr> {
        let mut pins = self.pins.iter().filter(|pin| pin.port == port);
        pins.find(|pin| pin.host == "*" || pin.host.eq_ignore_ascii_case(host))
            .map(|pin| pin.address)
    }

    /// The method that the other options imply.
    pub(super) fn implied_method(&self, has_dropped_body: bool) -> &'static str {
        if self.line.has("-I") {
            "HEAD"
        } else if self.body(has_dropped_body).is_none() {
            "GET"
        } else if self.upload.is_some() {
            "PUT"
        } else {
            "POST"
        }
    }

    fn body(&self, has_dropped_body: bool) -> Option<&Vec<u8>> {
        let data = self.data.as_ref().filter(|_| !self.line.has("-G"));
        let form = self.form.as_ref().map(|form| &form.body);
        self.upload.as_ref().or(data).or(form).filter(|_| !has_dropped_body)
    }

    pub(super) fn request(&self, job: &Job, attempt: &Attempt, port: u16) -> HttpRequest {
        let url = attempt.url();
        let body = self.body(attempt.has_dropped_body);
        let implied = self.implied_method(attempt.has_dropped_body);
        // Credentials and a `Host` of the user's are not for the other hosts that a redirect names.
        let is_first_host = Url::parse(&job.url).is_ok_and(|first| first.host == url.host);

        let mut headers = self.request_headers(url, body.map(Vec::len), is_first_host);
        if url.is_secure && !self.identity.is_empty() {
            headers.push((HttpRequest::CLIENT_CERTIFICATE.to_owned(), self.identity.clone()));
        }

        HttpRequest {
            method: self.line.value("-X").unwrap_or(implied).into(),
            headers,
            body: body.cloned().unwrap_or_default(),
            // The name in the TLS handshake is that of the URL, whatever `Host` says.
            tls: url.is_secure.then(|| url.host.as_str().into()),
            ..HttpRequest::get(port, &url.target)
        }
    }

    fn request_headers(
        &self,
        url: &Url,
        length: Option<usize>,
        is_first_host: bool,
    ) -> Vec<(String, String)> {
        let mut custom: Vec<Custom<'_>> =
            self.headers.iter().filter_map(|line| Custom::parse(line)).collect();
        custom.retain(|header| {
            is_first_host || !["host", "authorization", "cookie"].iter().any(|name| header.is(name))
        });
        for name in ["Content-Type", "Accept"] {
            if self.line.has("--json") && !custom.iter().any(|header| header.is(name)) {
                custom.push(Custom { name, value: Some("application/json") });
            }
        }

        // A `Host` of the user's keeps the first place.
        let own_host = custom.iter().position(|header| header.is("host"));
        let host = match own_host.map(|at| custom.remove(at)) {
            Some(header) => header.value.map(str::to_owned),
            None => Some(url.authority()),
        };

        let agent = format!("curl/{}", self.version.number());
        let cookies = self.line.values("-b").join(";");
        let before = [
            ("Host", host),
            ("Authorization", self.authorization(url).filter(|_| is_first_host)),
            ("User-Agent", Some(self.line.value("-A").map_or(agent, str::to_owned))),
            ("Accept", Some("*/*".to_owned())),
            ("Accept-Encoding", self.line.has("--compressed").then(|| "deflate, gzip".to_owned())),
            ("Referer", self.line.value("-e").map(str::to_owned)),
            ("Cookie", Some(cookies)),
        ];
        let content_type = match &self.form {
            // A type of the user's gets the boundary too.
            Some(form) => {
                let own = custom.iter().position(|header| header.is("content-type"));
                Some(form.content_type(own.and_then(|at| custom.remove(at).value)))
            }
            None if self.upload.is_some() => None,
            None => Some("application/x-www-form-urlencoded".to_owned()),
        };
        let after = [
            ("Content-Length", length.map(|length| length.to_string())),
            ("Content-Type", length.and(content_type)),
        ];

        let mut headers = defaults(&before, &custom);
        let given = custom.iter().filter_map(|header| Some((header.name, header.value?)));
        headers.extend(given.map(|(name, value)| (name.to_owned(), value.to_owned())));
        headers.extend(defaults(&after, &custom));
        headers
    }

    pub(super) fn credentials<'a>(&'a self, url: &'a Url) -> Option<&'a str> {
        self.line.value("-u").or(url.credentials.as_deref())
    }

    fn authorization(&self, url: &Url) -> Option<String> {
        let bearer = self.line.value("--oauth2-bearer").map(|token| format!("Bearer {token}"));
        bearer.or_else(|| self.credentials(url).map(basic_authorization))
    }
}

/// A header of `-H`.
struct Custom<'a> {
    name: &'a str,
    /// `None` if it only removes curl's own.
    value: Option<&'a str>,
}

impl<'a> Custom<'a> {
    /// `Name: value`, `Name:` or `Name;`, which sends it empty. curl ignores anything else.
    fn parse(line: &'a str) -> Option<Self> {
        match line.split_once(':') {
            Some((name, value)) => {
                Some(Self { name, value: Some(value.trim()).filter(|value| !value.is_empty()) })
            }
            None => line.strip_suffix(';').map(|name| Self { name, value: Some("") }),
        }
    }

    fn is(&self, name: &str) -> bool {
        self.name.eq_ignore_ascii_case(name)
    }
}

/// Those of curl's own headers that have a value, and that the user has not replaced.
fn defaults(own: &[(&str, Option<String>)], custom: &[Custom<'_>]) -> Vec<(String, String)> {
    let mut headers = Vec::new();
    for (name, value) in own {
        if let Some(value) = value.as_ref().filter(|value| !value.is_empty())
            && !custom.iter().any(|header| header.is(name))
        {
            headers.push(((*name).to_owned(), value.clone()));
        }
    }
    headers
}
