//! `nc -l` and `ncat --listen`: prints what a client sends and answers with its own input, or runs
//! a command for each client.
//!
//! **Not modelled.** UDP and dialogues: the answer is sent when it is complete. A client that only
//! connects is not noticed.

use std::collections::VecDeque;

use podlab_engine::SimDuration;
use podlab_guest_common::stdio::{LineReader, terminal};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId, SocketOutcome};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{Context, Guest, GuestContext, Output, Reply};
use podlab_machine::http;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::OpenKind;
use podlab_machine::kernel::process::{HostPid, WaitReason};
use podlab_machine::kernel::run::Step;

use super::CommandError;
use super::options::Options;

/// With `-k`, the command runs for so many clients at once. The limit is podlab's own.
const CLIENTS_MAX: usize = 100;
/// A process waits for one pipe only, so it looks at those of further clients this often.
const POLL_INTERVAL: SimDuration = SimDuration::from_millis(50);

#[derive(Clone, Debug)]
pub(crate) struct Listener {
    /// Empty without `-e` and `-c`.
    command: Vec<String>,
    keeps_listening: bool,
    /// `ncat --send-only`
    only_sends: bool,
    clients: VecDeque<Client>,
}

#[derive(Clone, Debug)]
struct Client {
    socket: SocketId,
    request: HttpRequest,
    /// The descriptor that its answer comes from, once it is being served.
    answer: Option<(i32, LineReader)>,
}

impl Listener {
    /// `None` if the command line is that of a client.
    pub(super) fn new(context: &mut Context<'_, '_>) -> Option<Result<Self, CommandError>> {
        // Everything after `-e` belongs to the program. A single word is split at blanks.
        let args = &context.argv[1..];
        let (own, program) = args.split_at(
            args.iter().position(|arg| arg == "-e" || arg == "--exec").unwrap_or(args.len()),
        );
        let options = Options::parse("nc", own);
        let command = match (options.value("-c"), program) {
            (Some(script), _) => vec!["/bin/sh".to_owned(), "-c".to_owned(), script],
            (None, [_, line]) => line.split_whitespace().map(str::to_owned).collect(),
            (None, words) => words.iter().skip(1).cloned().collect(),
        };

        options.has('l').then(|| Self::listen(&options, command, context))
    }

    fn listen(
        options: &Options,
        command: Vec<String>,
        context: &mut Context<'_, '_>,
    ) -> Result<Self, CommandError> {
        if options.has('u') {
            return Err((1, "podlab does not model listening on UDP".to_owned()));
        }

        // busybox has `-l -p PORT`, the others `-l [ADDRESS] PORT`.
        let port = options.value("-p").or(options.operands.last().cloned());
        let port = port.and_then(|port| port.parse().ok());
        let port = port.ok_or((1, "no port specified".to_owned()))?;

        context.kernel.listen(context.host, port).map_err(|error| (1, format!("bind: {error}")))?;
        let keeps_listening = options.has('k');
        let only_sends = options.has_long("--send-only");
        Ok(Self { command, keeps_listening, only_sends, clients: VecDeque::new() })
    }

    /// Queues a connection to the port that it listens on.
    pub(crate) fn accept(&mut self, socket: SocketId, request: &HttpRequest) {
        self.clients.push_back(Client { socket, request: request.clone(), answer: None });
    }

    /// Gives what a client has sent to the command, or prints it. Returns the descriptor that the
    /// answer comes from.
    fn pass_on(
        &self,
        received: Vec<u8>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> Result<i32, Errno> {
        let received = if self.only_sends { Vec::new() } else { received };
        if self.command.is_empty() {
            out.stdout.extend(received);
            return Ok(0);
        }

        let (reading, writing) = kernel.pipe();
        let fd = kernel.install_descriptor(host, reading).ok_or(Errno::NoProcess)?;
        let input = kernel.open_kind(OpenKind::Text(received.as_slice().into(), 0));
        let env = GuestContext::new(host, kernel).env();
        kernel.start_child(host, &self.command, env, &[(0, input), (1, writing)]).map(|_| fd)
    }
}

impl Client {
    /// Sends the answer once all of it has been read from `fd`.
    fn finish(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<(), Step> {
        let (fd, reader) = self.answer.as_mut().expect("it is being served");
        // The input of a terminal does not end, so there the answer is empty.
        let is_terminal = terminal(*fd, host, kernel).is_some();
        let bytes = if is_terminal { Vec::new() } else { reader.read_to_end(host, kernel)? };
        if *fd != 0 {
            kernel.close(host, *fd);
        }

        let response = if http::is_http(&self.request) {
            http::parse_response(&bytes)
        } else {
            Some(HttpResponse::text(200, bytes))
        };
        let outcome = response.map_or(SocketOutcome::Reset, SocketOutcome::Answered);
        kernel.finish_socket(self.socket, outcome, None);
        Ok(())
    }
}

impl Guest for Listener {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();
        kernel.reap_children(host);

        let forks = self.keeps_listening && !self.command.is_empty();
        let served = self.clients.len().min(if forks { CLIENTS_MAX } else { 1 });
        let mut wait = Step::Wait(WaitReason::Time, None);
        for index in 0..served {
            let client = &self.clients[index];
            if client.answer.is_none() {
                match self.pass_on(http::format_request(&client.request), host, kernel, out) {
                    Ok(fd) => self.clients[index].answer = Some((fd, LineReader::from_fd(fd))),
                    Err(error) => {
                        out.eprint(&format!("nc: can't execute '{}': {error}\n", self.command[0]));
                        return Step::exit(1);
                    }
                }
                return Step::Again;
            }

            match self.clients[index].finish(host, kernel) {
                Ok(()) => {
                    self.clients.remove(index);
                    return if self.keeps_listening { Step::Again } else { Step::exit(0) };
                }
                // The newest client is the likeliest to be done soon, if the others are stuck.
                Err(Step::Wait(reason, _)) => {
                    wait = Step::Wait(reason, (served > 1).then(|| kernel.now + POLL_INTERVAL));
                }
                Err(other) => return other,
            }
        }
        wait
    }

    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        _ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        self.accept(socket, request);
        None
    }
}
