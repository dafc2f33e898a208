//! `curl -w`, which prints even if the transfer has failed.

use podlab_engine::{SimDuration, SimTime};

use super::settings::Destination;
use super::{Error, Session, Transfer};
use crate::net::is_redirect;
use crate::net::url::Url;

/// The variables of curl 8.5.0 that podlab has no value for.
const NOT_MODELLED: &str = "certs conn_id ftp_entry_path header_json http_connect json local_ip \
    local_port num_certs proxy_ssl_verify_result ssl_verify_result time_redirect urlnum xfer_id";

impl Session {
    pub(super) fn write_out(&mut self, transfer: &Transfer, error: Option<&Error>, now: SimTime) {
        let Some(format) = self.settings.write_out.clone() else { return };
        let mut rest = format.as_str();
        let mut is_stderr = false;

        while let Some(first) = rest.chars().next() {
            let (text, after) = if let Some((name, after)) = braced(rest, "%{") {
                match name {
                    "onerror" if error.is_none() => return,
                    "onerror" => {}
                    "stdout" | "stderr" => is_stderr = name == "stderr",
                    _ => match self.variable(name, transfer, error, now) {
                        Some(value) => self.write(&value, is_stderr),
                        None => self.report_variable(name),
                    },
                }
                ("", after)
            } else if let Some((name, after)) = braced(rest, "%header{") {
                let response = transfer.attempt.response.as_ref();
                (response.and_then(|response| response.header(name)).unwrap_or_default(), after)
            } else {
                match rest.as_bytes() {
                    [b'%', b'%', ..] => ("%", &rest[2..]),
                    [b'\\', b'n', ..] => ("\n", &rest[2..]),
                    [b'\\', b'r', ..] => ("\r", &rest[2..]),
                    [b'\\', b't', ..] => ("\t", &rest[2..]),
                    _ => rest.split_at(first.len_utf8()),
                }
            };
            self.write(text, is_stderr);
            rest = after;
        }
    }

    fn write(&mut self, text: &str, is_stderr: bool) {
        if is_stderr { self.log.eprint(text) } else { self.log.print(text.as_bytes()) }
    }

    fn report_variable(&mut self, name: &str) {
        self.log.eprintln(&if NOT_MODELLED.split(' ').any(|known| known == name) {
            format!("podlab: the variable '{name}' of curl -w is not modelled")
        } else {
            format!("curl: unknown --write-out variable: '{name}'")
        });
    }

    fn variable(
        &self,
        name: &str,
        transfer: &Transfer,
        error: Option<&Error>,
        now: SimTime,
    ) -> Option<String> {
        let Transfer { job, attempt, .. } = transfer;
        let response = attempt.response.as_ref();
        let url = attempt.url.as_ref();
        let total = now.since(attempt.started_at);
        let lookup =
            attempt.resolved_at.map_or(SimDuration::ZERO, |at| at.since(attempt.started_at));

        Some(match name {
            "http_code" | "response_code" => format!("{:03}", attempt.status()),
            "http_version" => if response.is_some() { "1.1" } else { "0" }.to_owned(),
            "content_type" => {
                response.and_then(|response| response.header("content-type")).unwrap_or("").into()
            }
            "exitcode" => error.map_or(0, |error| error.code).to_string(),
            "errormsg" => error.and_then(|error| error.text.lines().next()).unwrap_or("").into(),
            "filename_effective" => match &job.output {
                Destination::File(name) => name.clone(),
                Destination::RemoteName => url.map_or("", Url::file_name).to_owned(),
                Destination::StandardOutput => String::new(),
            },
            "method" => {
                let implied = self.settings.implied_method(attempt.has_dropped_body);
                self.settings.line.value("-X").unwrap_or(implied).to_owned()
            }
            "num_connects" => u32::from(response.is_some()).to_string(),
            "num_headers" => response.map_or(0, |response| response.headers.len() + 1).to_string(),
            "num_redirects" => attempt.redirects.to_string(),
            "redirect_url" => {
                let location = response.filter(|response| is_redirect(response));
                let next =
                    location.and_then(|response| url?.join(response.header("location")?).ok());
                next.map(|next| next.to_string()).unwrap_or_default()
            }
            "referer" => self.settings.line.value("-e").unwrap_or_default().to_owned(),
            "remote_ip" => attempt.peer.map(|peer| peer.ip().to_string()).unwrap_or_default(),
            "remote_port" => attempt.peer.map_or(0, |peer| peer.port()).to_string(),
            "scheme" => url.map_or("", Url::scheme).to_uppercase(),
            "size_download" => attempt.downloaded_bytes.to_string(),
            "size_header" => attempt.heads.len().to_string(),
            "size_request" => attempt.request_bytes.to_string(),
            "size_upload" => attempt.uploaded_bytes.to_string(),
            "speed_download" => per_second(attempt.downloaded_bytes, total),
            "speed_upload" => per_second(attempt.uploaded_bytes, total),
            "time_namelookup" => seconds(lookup),
            "time_appconnect" if url.is_none_or(|url| !url.is_secure) => seconds(SimDuration::ZERO),
            "time_connect" | "time_appconnect" | "time_pretransfer" | "time_starttransfer"
                if response.is_none() =>
            {
                seconds(SimDuration::ZERO)
            }
            // The simulation has one delay for connecting, asking and answering.
            "time_connect" | "time_appconnect" | "time_pretransfer" => seconds(lookup),
            "time_starttransfer" | "time_total" => seconds(total),
            "url" => job.url.clone(),
            "url_effective" => url.map_or_else(|| job.url.clone(), Url::to_string),
            _ => return None,
        })
    }
}

/// The name after `opening`, and what follows its closing brace.
fn braced<'a>(text: &'a str, opening: &str) -> Option<(&'a str, &'a str)> {
    text.strip_prefix(opening)?.split_once('}')
}

fn seconds(time: SimDuration) -> String {
    let micros = time.as_micros();
    format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000)
}

fn per_second(bytes: usize, time: SimDuration) -> String {
    (bytes as u64 * 1_000_000 / time.as_micros().max(1)).to_string()
}
