//! What GNU `wget` does with the outcome of a request: verifies, follows, saves or tries again.

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{HttpResponse, VerifyError};
use podlab_machine::guest::GuestContext;
use podlab_machine::http::{format_head, reason_phrase};
use podlab_machine::kernel::descriptor::OpenMode;

use super::settings::Verbosity;
use super::{Download, Next, Problem, Wget, clock, exists};
use crate::memory::human_size;
use crate::net::exchange::Failure;
use crate::net::{is_redirect, make_parents};
use crate::whole_input::write_file;

const AWAITING: &str = "HTTP request sent, awaiting response... ";

impl Wget {
    pub(super) fn on_failure(
        &mut self,
        failure: Failure,
        download: &mut Download,
        now: SimTime,
    ) -> Next {
        let why = match failure {
            Failure::UnknownHost => "Name or service not known",
            Failure::Refused => "Connection refused",
            Failure::NoRoute => "No route to host",
            Failure::Reset | Failure::Silent => "Connection reset by peer",
            Failure::LookupTimedOut | Failure::ConnectionTimedOut | Failure::ResponseTimedOut => {
                "Connection timed out"
            }
        };

        let is_retried = match failure {
            Failure::UnknownHost | Failure::LookupTimedOut => {
                self.say(&format!("failed: {why}.\n"));
                let host = &download.url.host;
                self.report(&format!("wget: unable to resolve host address '{host}'\n"));
                false
            }
            Failure::Refused | Failure::NoRoute | Failure::ConnectionTimedOut => {
                self.report(&format!("failed: {why}.\n"));
                failure == Failure::ConnectionTimedOut
                    || self.settings.line.has("--retry-connrefused")
            }
            Failure::ResponseTimedOut | Failure::Reset | Failure::Silent => {
                self.say(&format!("connected.\n{AWAITING}"));
                self.report(&format!("Read error ({why}) in headers.\n"));
                true
            }
        };

        if !is_retried {
            return Next::Done(Err(Problem::Network));
        }
        if download.attempt == self.settings.tries {
            self.say("Giving up.\n\n");
            return Next::Done(Err(Problem::Network));
        }

        self.say("Retrying.\n\n");
        // Each wait is a second longer than the last.
        let wait = SimDuration::from_secs(download.attempt.into()).min(self.settings.longest_wait);
        download.starts_at = now + wait.max(SimDuration::from_millis(1));
        download.attempt = download.attempt.saturating_add(1);
        Next::Again
    }

    pub(super) fn on_response(
        &mut self,
        response: &HttpResponse,
        download: &mut Download,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Next {
        self.say("connected.\n");
        if download.url.is_secure
            && let Err(problem) = self.verify(response, &download.url.host, ctx.now())
        {
            return Next::Done(Err(problem));
        }

        let status = response.status;
        if self.settings.line.has("-S") {
            self.say(&format!("{AWAITING}\n"));
            for line in format_head(response).trim_end().lines() {
                self.log.eprintln(&format!("  {line}"));
            }
        } else {
            self.say(&format!("{AWAITING}{status} {}\n", reason_phrase(status)));
        }

        if is_redirect(response) {
            return self
                .follow(response, download)
                .map_or_else(|problem| Next::Done(Err(problem)), |()| Next::Again);
        }
        Next::Done(match status {
            401 => {
                self.report("\nUsername/Password Authentication Failed.\n");
                Err(Problem::Authentication)
            }
            300.. => self.on_error(response, download, ctx),
            _ if self.settings.is_spider => {
                self.confirm_existence(response, download, ctx);
                Ok(())
            }
            _ => self.save(response, download, ctx),
        })
    }

    fn verify(&mut self, response: &HttpResponse, host: &str, now: SimTime) -> Result<(), Problem> {
        let Some(certificate) = &response.certificate else {
            self.report("GnuTLS: An unexpected TLS packet was received.\n");
            self.report("Unable to establish SSL connection.\n");
            return Err(Problem::Network);
        };
        let Some(error) = certificate.verify_error(host, &self.settings.trusted, now) else {
            return Ok(());
        };

        let is_accepted = self.settings.line.has("--no-check-certificate");
        let level = if is_accepted { "WARNING" } else { "ERROR" };
        let fault = match error {
            VerifyError::SelfSigned | VerifyError::UnknownIssuer => "doesn't have a known issuer",
            VerifyError::Expired => "has expired",
            VerifyError::NotYetValid => "is not yet activated",
            VerifyError::HostnameMismatch => "",
        };
        if !fault.is_empty() {
            self.report(&format!("{level}: The certificate of '{host}' is not trusted.\n"));
            self.report(&format!("{level}: The certificate of '{host}' {fault}.\n"));
        }
        if !certificate.matches_host(host) {
            self.report(&format!("The certificate's owner does not match hostname '{host}'\n"));
        }
        if is_accepted { Ok(()) } else { Err(Problem::Certificate) }
    }

    fn follow(&mut self, response: &HttpResponse, download: &mut Download) -> Result<(), Problem> {
        let location = response.header("location").unwrap_or_default();
        self.say(&format!("Location: {location} [following]\n"));

        let limit = self.settings.max_redirects;
        if download.redirects >= limit {
            self.report(&format!("{limit} redirections exceeded.\n"));
            return Err(Problem::Server);
        }

        download.url = self.check_url(location, download.url.join(location))?;
        download.redirects += 1;
        download.attempt = 1;
        // Only 307 and 308 keep the method and the body.
        download.has_dropped_body |= response.status < 307;
        Ok(())
    }

    fn on_error(
        &mut self,
        response: &HttpResponse,
        download: &Download,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Problem> {
        if self.settings.line.has("--content-on-error") && !self.settings.is_spider {
            self.save(response, download, ctx)?;
        }

        if self.settings.verbosity == Verbosity::Terse {
            self.report(&format!("{}:\n", download.url));
        }
        if self.settings.is_spider {
            self.report("Remote file does not exist -- broken link!!!\n");
        } else {
            let status = response.status;
            self.report(&format!("{} ERROR {status}: {}.\n", clock(ctx), reason_phrase(status)));
        }
        self.say("\n");
        Err(Problem::Server)
    }

    fn say_length(&mut self, response: &HttpResponse) {
        let length = response.body.len() as u64;
        let rounded = if length >= 1_024 {
            format!(" ({})", human_size(length, true))
        } else {
            String::new()
        };
        let kind = media_type(response).map(|kind| format!(" [{kind}]")).unwrap_or_default();
        self.say(&format!("Length: {length}{rounded}{kind}\n"));
    }

    fn confirm_existence(
        &mut self,
        response: &HttpResponse,
        download: &Download,
        ctx: &GuestContext<'_, '_>,
    ) {
        self.say_length(response);
        self.say(if media_type(response) == Some("text/html") {
            "Remote file exists and could contain further links,\n\
            but recursion is disabled -- not retrieving.\n\n"
        } else {
            "Remote file exists.\n\n"
        });

        if self.settings.verbosity == Verbosity::Terse {
            let status = response.status;
            let phrase = reason_phrase(status);
            self.report(&format!("{} URL: {} {status} {phrase}\n", clock(ctx), download.url));
        }
    }

    fn save(
        &mut self,
        response: &HttpResponse,
        download: &Download,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Problem> {
        let given = self.settings.line.value("-O").map(str::to_owned);
        let file = given.unwrap_or_else(|| unused_name(&download.name, ctx));
        let is_stdout = file == "-";
        self.say_length(response);
        self.say(&format!("Saving to: '{}'\n", if is_stdout { "STDOUT" } else { &file }));

        if is_stdout || file == "/dev/stdout" {
            self.log.print(&response.body);
        } else if let Err(error) = write_file(&file, OpenMode::Append, &response.body, ctx) {
            self.report(&format!("{file}: {error}\n\nCannot write to '{file}' ({error}).\n"));
            return Err(Problem::File);
        }

        let now = clock(ctx);
        let size = format!("[{0}/{0}]", response.body.len());
        let done = if is_stdout { "written to stdout".into() } else { format!("'{file}' saved") };
        // The body takes no time of its own, and this is how wget shows a rate that it cannot tell.
        self.say(&format!("\n{now} (--.-KB/s) - {done} {size}\n\n"));
        if self.settings.verbosity == Verbosity::Terse {
            let Download { url, attempt, .. } = download;
            self.report(&format!("{now} URL:{url} {size} -> \"{file}\" [{attempt}]\n"));
        }
        Ok(())
    }
}

fn media_type(response: &HttpResponse) -> Option<&str> {
    response.header("content-type")?.split(';').next()
}

/// `index.html`, or else `index.html.1` and so on. Its directory is made.
fn unused_name(name: &str, ctx: &mut GuestContext<'_, '_>) -> String {
    make_parents(name, ctx);
    let mut unused = name.to_owned();
    let mut number = 0_u64;
    while exists(&unused, ctx) {
        number += 1;
        unused = format!("{name}.{number}");
    }
    unused
}
