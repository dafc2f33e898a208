//! How `wget` and `curl` print and save an HTTP response.

use std::sync::Arc;

use super::{NetTool, Stage, Tool};
use podlab_engine::SimTime;
use podlab_guest_common::resolve::{Resolver, resolve_locally};
use podlab_machine::cri::HttpResponse;
use podlab_machine::fs::path;
use podlab_machine::guest::Output;
use podlab_machine::http::{format_head, reason_phrase, split_target, split_url};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

impl NetTool {
    pub(super) fn is_redirected(&self, response: &HttpResponse) -> bool {
        self.redirects_left.is_some()
            && matches!(response.status, 301..=303 | 307 | 308)
            && response.header("location").is_some()
    }

    /// Prepares the next request, or returns the exit code.
    pub(super) fn follow_redirect(
        &mut self,
        response: &HttpResponse,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> Option<i32> {
        if let Some(code) = self.verify_tls(Some(response), host, kernel, out) {
            return Some(code);
        }
        if let Tool::Curl { with_headers: true, .. } = self.tool {
            out.print(&format_head(response));
        }

        self.redirects_left = self.redirects_left.and_then(|left| left.checked_sub(1));
        if self.redirects_left.is_none() {
            let Tool::Curl { shows_errors, .. } = self.tool else {
                out.eprint("wget: too many redirections\n");
                return Some(1);
            };
            if shows_errors {
                out.eprint("curl: (47) Maximum (50) redirects followed\n");
            }
            return Some(47);
        }

        let location = response.header("location").unwrap_or_default();
        let request = &mut self.request;
        if location.starts_with("http://") || location.starts_with("https://") {
            let Ok((name, port, path, is_secure)) = split_url(location) else {
                return Some(self.report_unknown_host(out));
            };
            request.headers.retain(|(header, _)| !header.eq_ignore_ascii_case("host"));
            request.headers.push(("Host".into(), name.clone()));
            request.path = path.into();
            request.tls = is_secure.then(|| name.as_str().into());
            // The address is kept only while the host stays the same.
            self.address = self.address.filter(|_| self.name == name);
            self.name = name;
            self.port = port;
        } else if location.starts_with('/') {
            request.path = location.into();
        } else {
            let folder =
                split_target(&request.path).0.rsplit_once('/').map_or("", |(folder, _)| folder);
            request.path = format!("{folder}/{location}").into();
        }

        // Only 307 and 308 keep the method and the body.
        if response.status < 307 && *request.method == *"POST" {
            request.method = "GET".into();
            request.body = Vec::new();
        }

        self.stage = match self.address.or_else(|| resolve_locally(&self.name, kernel)) {
            Some(address) => Stage::Resolved(address),
            None => Stage::Resolving(Resolver::new(&self.name, host, kernel)),
        };
        None
    }

    pub(super) fn finish_wget(
        &self,
        response: &HttpResponse,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> i32 {
        let Tool::Wget { is_quiet, only_checks, shows_headers, output } = &self.tool else {
            return 1;
        };

        if *shows_headers {
            for line in format_head(response).lines() {
                out.eprint(&format!("  {line}\n"));
            }
        }

        if response.status >= 300 {
            let phrase = reason_phrase(response.status);
            out.eprint(&format!(
                "wget: server returned error: HTTP/1.1 {} {phrase}\n",
                response.status
            ));
            return 1;
        }

        if *only_checks {
            if !is_quiet {
                out.eprint("remote file exists\n");
            }
            return 0;
        }

        if output.as_deref() == Some("-") {
            if !is_quiet {
                out.eprint("writing to stdout\n");
            }
            out.stdout.extend_from_slice(&response.body);
            if !is_quiet {
                out.eprint("written to stdout\n");
            }
            return 0;
        }

        let last = path::base_name(self.request.path.split('?').next().unwrap_or("/"));
        let default_name = if last.is_empty() || last == "/" { "index.html" } else { last };
        let file = output.clone().unwrap_or_else(|| default_name.to_owned());
        if !is_quiet {
            out.eprint(&format!("saving to '{file}'\n'{file}' saved\n"));
        }
        save(&file, &response.body, host, kernel).unwrap_or_else(|text| {
            out.eprint(&format!("wget: {text}\n"));
            1
        })
    }

    pub(super) fn finish_curl(
        &self,
        response: &HttpResponse,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> i32 {
        let Tool::Curl { shows_errors, fails_on_http_error: fails, with_headers, output, .. } =
            &self.tool
        else {
            return 1;
        };

        if *fails && response.status >= 400 {
            if *shows_errors {
                out.eprint(&format!(
                    "curl: (22) The requested URL returned error: {}\n",
                    response.status
                ));
            }
            return 22;
        }

        let mut body = Vec::new();
        if *with_headers {
            body.extend_from_slice(format_head(response).as_bytes());
        }
        if &*self.request.method != "HEAD" {
            body.extend_from_slice(&response.body);
        }

        let mut code = 0;
        match output.as_deref() {
            None | Some("-") => out.stdout.extend(body),
            Some(file) => {
                code = save(file, &body, host, kernel).unwrap_or_else(|text| {
                    out.eprint(&format!(
                        "curl: (23) Failure writing output to destination: {text}\n"
                    ));
                    23
                });
            }
        }
        code
    }

    /// `curl -w` prints even if the request failed; without a response the status is `000`.
    pub(super) fn write_out(&self, now: SimTime, out: &mut Output) {
        let Tool::Curl { format: Some(format), .. } = &self.tool else { return };
        let since = |now: SimTime| {
            let micros = now.since(self.started_at).as_micros();
            format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000)
        };
        let status = format!("{:03}", self.status);
        let text = format.replace("%{http_code}", &status).replace("%{response_code}", &status);
        let text = text.replace("%{time_namelookup}", &since(self.resolved_at));
        let text = text.replace("%{time_total}", &since(now));
        out.stdout
            .extend_from_slice(podlab_guest_common::escape::unescape(&text, false).0.as_bytes());
    }
}

fn save(file: &str, bytes: &[u8], host: HostPid, kernel: &mut Kernel<'_>) -> Result<i32, String> {
    let process = kernel.sandbox.processes.get(&host).ok_or("no process")?;
    let container = process.container.ok_or("no container")?;
    let user = process.user;
    let cwd = Arc::clone(&process.cwd);
    let mut view = kernel.view(container, user).ok_or("no files")?;
    let full = path::absolute(&cwd, file);

    let written = view.truncate(&full).and_then(|()| view.write(&full, None, bytes));
    written.map(|_| 0).map_err(|error| format!("can't open '{file}': {error}"))
}
