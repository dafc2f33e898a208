//! Routes whose body is `${run:PATH}`: a script of the image answers, as under CGI.
//!
//! It gets the program's variables and arguments, `REQUEST_METHOD`, `REQUEST_URI` and `REMOTE_ADDR`,
//! and the body on its input. Its output is the body, after an optional line such as `Status: 500`.
//! A script that fails without output is answered with that status too.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::stdio::LineReader;
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::fs::Errno;
use podlab_machine::guest::GuestContext;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::OpenKind;
use podlab_machine::kernel::environment::Variables;
use podlab_machine::kernel::process::{ExitStatus, HostPid};

/// So many scripts run at once, and further requests wait. The limit is podlab's own.
const RUNNING_MAX: usize = 16;
/// A program has other things to wait for, so it looks at the output of its scripts this often.
const POLL_INTERVAL: SimDuration = SimDuration::from_millis(20);

#[derive(Clone, Debug, Default)]
pub(super) struct Scripts(Vec<Job>);

#[derive(Clone, Debug)]
struct Job {
    path: String,
    socket: SocketId,
    request: HttpRequest,
    headers: Vec<(String, String)>,
    process: Option<Process>,
}

#[derive(Clone, Debug)]
struct Process {
    pid: HostPid,
    /// The descriptor that `output` reads.
    fd: i32,
    output: LineReader,
    exit: Option<ExitStatus>,
}

/// The script that the body of a route names.
pub(super) fn named_in(body: &str) -> Option<&str> {
    body.strip_circumfix("${run:", '}')
}

impl Scripts {
    pub(super) fn queue(
        &mut self,
        path: &str,
        socket: SocketId,
        request: &HttpRequest,
        headers: Vec<(String, String)>,
    ) {
        self.0.push(Job {
            path: path.to_owned(),
            socket,
            request: request.clone(),
            headers,
            process: None,
        });
    }

    /// Starts scripts and sends their answers. Returns when to look again.
    pub(super) fn advance(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<SimTime> {
        if self.0.is_empty() {
            return None;
        }
        for (child, status) in kernel.reap_children(host) {
            let mut processes = self.0.iter_mut().filter_map(|job| job.process.as_mut());
            if let Some(process) = processes.find(|process| process.pid == child) {
                process.exit = Some(status);
            }
        }

        let mut running = 0;
        self.0.retain_mut(|job| {
            running += 1;
            let is_awaited = kernel.sandbox.connections.contains_key(&job.socket);
            let response =
                if is_awaited && running <= RUNNING_MAX { job.poll(host, kernel) } else { None };
            let is_over = response.is_some() || !is_awaited;

            if let Some(response) = response {
                kernel.respond(job.socket, response, SimDuration::ZERO);
            }
            if let Some(process) = job.process.as_ref().filter(|_| is_over) {
                kernel.close(host, process.fd);
            }
            !is_over
        });
        (!self.0.is_empty()).then(|| kernel.now + POLL_INTERVAL)
    }
}

impl Job {
    /// `None` until the script has ended.
    fn poll(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<HttpResponse> {
        if self.process.is_none() {
            match self.start(host, kernel) {
                Ok(process) => self.process = Some(process),
                Err(error) => {
                    return Some(HttpResponse::text(500, format!("{}: {error}\n", self.path)));
                }
            }
        }

        let process = self.process.as_mut()?;
        let bytes = process.output.read_to_end(host, kernel).ok()?;
        if bytes.is_empty() && process.exit? != ExitStatus::Code(0) {
            return Some(HttpResponse::text(500, format!("{} failed\n", self.path)));
        }

        let (status, body) = split_status(&bytes).unwrap_or((200, &bytes));
        Some(HttpResponse::plain(status, self.headers.clone(), body.into()))
    }

    fn start(&self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<Process, Errno> {
        let ctx = GuestContext::new(host, kernel);
        let argv: Vec<String> =
            [self.path.clone()].into_iter().chain(ctx.argv()[1..].iter().cloned()).collect();
        let own = [
            ("REQUEST_METHOD", self.request.method.to_string()),
            ("REQUEST_URI", self.request.path.to_string()),
            ("REMOTE_ADDR", self.request.client_address()),
        ];
        let inherited = ctx.env();
        let inherited = inherited.iter().map(|(name, value)| (name.to_owned(), value.clone()));
        let env = Variables::Own(
            inherited.chain(own.map(|(name, value)| (name.to_owned(), value))).collect(),
        );

        let (reading, writing) = kernel.pipe();
        let fd = kernel.install_descriptor(host, reading).ok_or(Errno::NoProcess)?;
        let input = kernel.open_kind(OpenKind::Text(self.request.body[..].into(), 0));
        let started = kernel.start_child(host, &argv, Arc::new(env), &[(0, input), (1, writing)]);
        let pid = started.inspect_err(|_| kernel.close(host, fd))?;
        Ok(Process { pid, fd, output: LineReader::from_fd(fd), exit: None })
    }
}

fn split_status(output: &[u8]) -> Option<(u16, &[u8])> {
    let rest = output.strip_prefix(b"Status: ")?;
    let end = rest.iter().position(|byte| *byte == b'\n')?;
    Some((str::from_utf8(&rest[..end]).ok()?.trim().parse().ok()?, &rest[end + 1..]))
}
