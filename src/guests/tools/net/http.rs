//! busybox's `wget`: its request, and how it prints and saves the response.

use std::net::SocketAddr;

use podlab_guest_common::resolve::{Resolver, resolve_locally};
use podlab_machine::cri::{HttpRequest, HttpResponse, OutgoingResult};
use podlab_machine::fs::path;
use podlab_machine::guest::{CommandError, GuestContext, Output};
use podlab_machine::http::{format_head, parse_header, reason_phrase, split_target, split_url};
use podlab_machine::image::spec::parse_duration;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::OpenMode;
use podlab_machine::kernel::process::HostPid;

use super::options::Options;
use super::{CONNECT_TIMEOUT, NetTool, Stage, Tool, is_redirect};
use crate::whole_input::write_file;

/// Source: busybox, `networking/wget.c`, `redir_limit`.
const REDIRECTS: u8 = 15;

#[derive(Clone, Debug)]
pub(super) struct Download {
    is_quiet: bool,
    /// `--spider`: nothing is saved.
    only_checks: bool,
    /// `-S`
    shows_headers: bool,
    output: Option<String>,
    redirects_left: u8,
}

impl NetTool {
    pub(super) fn wget(
        options: &Options,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Self, CommandError> {
        let url = match &options.operands[..] {
            [] => return Err((1, "missing URL".to_owned())),
            [url] => url,
            _ => return Err((1, "podlab's model of busybox's wget takes one URL".to_owned())),
        };
        let (name, port, target, is_secure) = split_url(url)?;
        let timeout = match options.value("-T") {
            Some(text) => parse_duration(&text).ok_or((1, format!("invalid number '{text}'")))?,
            None => CONNECT_TIMEOUT,
        };

        let mut request = build_request(options, &name, port, &target);
        // The name in the TLS handshake is that of the URL, whatever `Host` says.
        request.tls = is_secure.then(|| name.as_str().into());

        let tool = Tool::Wget(Download {
            is_quiet: options.has('q'),
            only_checks: options.has_long("--spider"),
            shows_headers: options.has('S'),
            output: options.value("-O"),
            redirects_left: REDIRECTS,
        });
        let stage = match resolve_locally(&name, kernel) {
            Some(address) => Stage::Resolved(address),
            None => Stage::Resolving(Resolver::new(&name, host, kernel)),
        };
        Ok(Self { timeout, ..Self::with_stage(tool, name, request, stage, kernel.now) })
    }

    /// busybox leaves out the port 80.
    fn place(&self) -> String {
        let Self { name, port, .. } = self;
        if *port == 80 { name.clone() } else { format!("{name}:{port}") }
    }

    pub(super) fn print_connecting(&self, to: SocketAddr, out: &mut Output) {
        if let Tool::Wget(Download { is_quiet: false, .. }) = self.tool {
            out.eprint(&format!("Connecting to {} ({to})\n", self.place()));
        }
    }

    pub(super) fn report_unknown_host(&self, out: &mut Output) -> i32 {
        fail(&format!("bad address '{}'", self.place()), out)
    }

    /// Returns the exit code, or prepares the request that a redirect asks for.
    pub(super) fn on_result(
        &mut self,
        result: &OutgoingResult,
        to: SocketAddr,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<i32> {
        let is_secure = self.request.tls.is_some();
        let why = match result {
            OutgoingResult::Http(HttpResponse { certificate: None, .. })
            | OutgoingResult::Connected
                if is_secure =>
            {
                "TLS error from peer (alert code 80): internal error".to_owned()
            }
            OutgoingResult::Http(response) => {
                if is_secure {
                    ctx.out.eprint("wget: note: TLS certificate validation not implemented\n");
                }
                if is_redirect(response) {
                    return self.follow_redirect(response, ctx);
                }
                return Some(self.finish(response, ctx));
            }
            OutgoingResult::Reset => "error getting response: Connection reset by peer".to_owned(),
            OutgoingResult::NoRoute => {
                format!("can't connect to remote host ({}): No route to host", to.ip())
            }
            _ => format!("can't connect to remote host ({}): Connection refused", to.ip()),
        };
        Some(fail(&why, &mut ctx.out))
    }

    fn follow_redirect(
        &mut self,
        response: &HttpResponse,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<i32> {
        let Tool::Wget(download) = &mut self.tool else { unreachable!("only wget asks by HTTP") };
        let Some(left) = download.redirects_left.checked_sub(1) else {
            return Some(fail("too many redirections", &mut ctx.out));
        };
        download.redirects_left = left;

        let location = response.header("location").unwrap_or_default();
        let request = &mut self.request;
        if location.starts_with("http://") || location.starts_with("https://") {
            let Ok((name, port, path, is_secure)) = split_url(location) else {
                return Some(self.report_unknown_host(&mut ctx.out));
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
            // A relative location replaces the last segment of the path.
            let folder =
                split_target(&request.path).0.rsplit_once('/').map_or("", |(folder, _)| folder);
            request.path = format!("{folder}/{location}").into();
        }

        // Only 307 and 308 keep the method and the body.
        if response.status < 307 && *request.method == *"POST" {
            request.method = "GET".into();
            request.body = Vec::new();
        }

        self.stage = match self.address.or_else(|| resolve_locally(&self.name, ctx.kernel)) {
            Some(address) => Stage::Resolved(address),
            None => Stage::Resolving(Resolver::new(&self.name, ctx.host, ctx.kernel)),
        };
        None
    }

    fn finish(&self, response: &HttpResponse, ctx: &mut GuestContext<'_, '_>) -> i32 {
        let Tool::Wget(Download { is_quiet, only_checks, shows_headers, output, .. }) = &self.tool
        else {
            unreachable!("only wget asks by HTTP");
        };
        let out = &mut ctx.out;

        if *shows_headers {
            for line in format_head(response).lines() {
                out.eprint(&format!("  {line}\n"));
            }
        }

        let status = response.status;
        if status >= 300 {
            let phrase = reason_phrase(status);
            return fail(&format!("server returned error: HTTP/1.1 {status} {phrase}"), out);
        }

        if *only_checks {
            if !is_quiet {
                out.eprint("remote file exists\n");
            }
            return 0;
        }

        if output.as_deref() == Some("-") {
            if !is_quiet {
                out.eprint("writing to stdout\nwritten to stdout\n");
            }
            out.stdout.extend_from_slice(&response.body);
            return 0;
        }

        // Without `-O`, the file is named after the last segment of the path.
        let last = path::base_name(self.request.path.split('?').next().unwrap_or("/"));
        let default_name = if last.is_empty() || last == "/" { "index.html" } else { last };
        let file = output.as_deref().unwrap_or(default_name);
        if !is_quiet {
            out.eprint(&format!("saving to '{file}'\n'{file}' saved\n"));
        }
        match write_file(file, OpenMode::Write, &response.body, ctx) {
            Ok(()) => 0,
            Err(error) => fail(&format!("can't open '{file}': {error}"), &mut ctx.out),
        }
    }
}

fn build_request(options: &Options, name: &str, port: u16, target: &str) -> HttpRequest {
    let mut request = HttpRequest::get(port, target);
    if let Some(data) = options.value("--post-data") {
        request.method = "POST".into();
        request.body = data.into_bytes();
    }

    let headers = options.all_values("--header");
    request.headers = headers.iter().filter_map(|line| parse_header(line)).collect();
    if request.header("host").is_none() {
        request.headers.push(("Host".into(), name.into()));
    }
    if request.header("user-agent").is_none() {
        let agent = options.value("-U").unwrap_or_else(|| "Wget".to_owned());
        request.headers.push(("User-Agent".into(), agent));
    }
    request
}

/// Prints an error and returns the exit code, which in busybox is always 1.
pub(super) fn fail(text: &str, out: &mut Output) -> i32 {
    out.eprint(&format!("wget: {text}\n"));
    1
}
