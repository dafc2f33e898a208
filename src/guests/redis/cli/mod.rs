//! `redis-cli`: runs one command, or commands from a pipe or an interactive prompt.
//!
//! The server keeps no session state, so `AUTH`, `SELECT` and an open transaction are replayed
//! before each command, and their replies are skipped.

mod options;
mod printer;

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::connection::{Connection, Received};
use podlab_guest_common::stdio::{LineReader, prompt, terminal};
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Output};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;

use self::options::{Format, Options};
use crate::server::PROTOCOL;
use crate::server::resp::{Reader, Reply, write_command};
use crate::server::split::split_args;

/// `BLPOP` and `BRPOP` are modelled by polling.
const BLOCKING_POLL_INTERVAL: SimDuration = SimDuration::from_millis(250);

type Command = Vec<Vec<u8>>;

/// A running `redis-cli`.
#[derive(Clone, Debug)]
pub(super) struct RedisCli {
    options: Options,
    format: Format,
    connection: Connection,
    stage: Stage,
    input: LineReader,
    /// Commands come from stdin rather than the command line.
    reads_commands: bool,
    is_interactive: bool,
    is_connected: bool,
    /// The selected database.
    database: String,
    /// Commands since `MULTI`.
    transaction: Vec<Command>,
    /// Set after the first exchange, so that `AUTH` and `SELECT` errors are reported once.
    is_handshake_done: bool,
    /// The deadline of `BLPOP` or `BRPOP`; `SimTime::MAX` without a timeout.
    blocked_until: Option<SimTime>,
    code: i32,
}

#[derive(Clone, Debug)]
enum Stage {
    Ready,
    AwaitingInput,
    /// The command in flight, and the number of preamble replies to skip.
    AwaitingReply(Command, usize),
    /// The command is sent again at this time.
    Sleeping(Command, SimTime),
    Done,
}

impl RedisCli {
    pub(super) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let options = Options::parse(context)?;
        let is_terminal = |number| terminal(number, context.host, context.kernel).is_some();
        let format =
            options.format.unwrap_or(if is_terminal(1) { Format::Pretty } else { Format::Raw });
        let reads_commands = options.command.is_empty() && !options.reads_last_arg;

        Ok(Self {
            format,
            connection: Connection::new(&options.host, options.port, PROTOCOL),
            stage: Stage::Ready,
            input: LineReader::default(),
            reads_commands,
            is_interactive: reads_commands && is_terminal(0),
            is_connected: true,
            database: options.database.clone().unwrap_or_else(|| "0".into()),
            transaction: Vec::new(),
            is_handshake_done: false,
            blocked_until: None,
            code: 0,
            options,
        })
    }

    /// Sends the command from the command line, or prepares to read the next line.
    fn advance(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<(), Step> {
        if !self.reads_commands {
            let mut command: Command =
                self.options.command.iter().map(|arg| arg.clone().into_bytes()).collect();
            if self.options.reads_last_arg {
                command.push(self.input.read_to_end(host, kernel)?);
            }
            self.send(command, host, kernel);
            return Ok(());
        }

        if self.is_interactive {
            if !self.is_handshake_done {
                // It connects before it shows its first prompt.
                self.send(Vec::new(), host, kernel);
                return Ok(());
            }
            prompt(&self.prompt(), host, kernel);
        }

        self.stage = Stage::AwaitingInput;
        Ok(())
    }

    fn prompt(&self) -> String {
        if !self.is_connected {
            return "not connected> ".into();
        }
        let database =
            if self.database == "0" { String::new() } else { format!("[{}]", self.database) };
        let transaction = if self.transaction.is_empty() { "" } else { "(TX)" };
        format!("{}:{}{database}{transaction}> ", self.options.host, self.options.port)
    }

    fn run_line(&mut self, line: &str, host: HostPid, kernel: &mut Kernel<'_>, out: &mut Output) {
        match split_args(line) {
            None => out.stdout.extend_from_slice(b"Invalid argument(s)\n"),
            Some(args) if args.is_empty() => {}
            Some(args) => match args[0].to_ascii_lowercase().as_slice() {
                b"quit" | b"exit" => {
                    if !self.is_interactive && args[0].eq_ignore_ascii_case(b"quit") {
                        out.stdout.extend_from_slice(b"OK\n");
                    }
                    self.stage = Stage::Done;
                }
                b"help" | b"?" | b"clear" if self.is_interactive => {
                    out.eprintln("podlab does not model the help of redis-cli: https://redis.io/docs/latest/commands/",
                    );
                }
                _ => self.send(args, host, kernel),
            },
        }
    }

    /// The commands that restore the session before each command.
    fn preamble(&self) -> Vec<Command> {
        let mut preamble: Vec<Command> = Vec::new();
        match (&self.options.user, &self.options.password) {
            (Some(user), Some(password)) => preamble.push(command_of(&["auth", user, password])),
            (None, Some(password)) => preamble.push(command_of(&["auth", password])),
            _ => {}
        }

        if self.database != "0" {
            preamble.push(command_of(&["select", &self.database]));
        }
        preamble.extend(self.transaction.iter().cloned());
        preamble
    }

    fn send(&mut self, command: Command, host: HostPid, kernel: &mut Kernel<'_>) {
        let preamble = self.preamble();
        let mut bytes = Vec::new();
        for args in &preamble {
            write_command(args, &mut bytes);
        }
        if !command.is_empty() {
            write_command(&command, &mut bytes);
        }

        self.connection.send(bytes, host, kernel);
        self.stage = Stage::AwaitingReply(command, preamble.len());
    }

    fn on_reply(
        &mut self,
        received: Received,
        command: Command,
        skipped: usize,
        now: SimTime,
        out: &mut Output,
    ) {
        let name = command.first().map(|arg| arg.to_ascii_lowercase()).unwrap_or_default();
        let Received::Bytes(bytes) = received else {
            self.is_connected = false;
            self.is_handshake_done = true;
            self.transaction.clear();
            self.report_connection_error(&received, &name, out);
            self.stage = if self.is_interactive { Stage::Ready } else { Stage::Done };
            return;
        };

        // The replies to the preamble come first.
        self.is_connected = true;
        let mut reader = Reader::new(&bytes);
        for args in self.preamble().iter().take(skipped) {
            let reply = reader.reply();
            if let Some(Reply::Error(text)) = reply
                && !self.is_handshake_done
            {
                out.eprintln(&match args[0].as_slice() {
                    b"auth" => format!("AUTH failed: {text}"),
                    _ => format!("SELECT {} failed: {text}", self.database),
                });
            }
        }
        self.is_handshake_done = true;

        // An empty command only connects.
        if command.is_empty() {
            return;
        }
        let Some(reply) = reader.reply() else {
            // The peer is no Redis; the H is that of an HTTP response.
            out.eprintln("Error: Protocol error, got \"H\" as reply type byte");
            self.stage = Stage::Done;
            self.code = 1;
            return;
        };

        if reply == Reply::Nil && self.keeps_blocking(&name, &command, now) {
            self.stage = Stage::Sleeping(command, now + BLOCKING_POLL_INTERVAL);
            return;
        }

        self.blocked_until = None;
        self.update_session(&name, &command, &reply);
        if self.options.scans
            && let Reply::List(parts) = &reply
        {
            return self.continue_scan(parts, command, out);
        }

        out.stdout.extend(match &reply {
            // `INFO` is printed verbatim.
            Reply::Text(text) if name == b"info" && self.format != Format::Csv => text.to_vec(),
            reply => printer::format_reply(reply, self.format),
        });
        self.code = i32::from(self.options.fails_on_error && matches!(reply, Reply::Error(_)));

        // `-r` repeats the command of the command line, `-i` apart.
        if !self.reads_commands {
            self.options.repeats = self.options.repeats.saturating_sub(1);
            self.stage = match self.options.repeats {
                0 => Stage::Done,
                _ => Stage::Sleeping(command, now + self.options.interval),
            };
        }
    }

    fn report_connection_error(&mut self, received: &Received, command: &[u8], out: &mut Output) {
        let Options { host, port, .. } = &self.options;
        let message = match received {
            // A server that shuts down closes the connection instead of replying.
            Received::Closed if command == b"shutdown" => return,
            Received::Closed => "Error: Server closed the connection".to_owned(),
            other => {
                format!("Could not connect to Redis at {host}:{port}: {}", other.error_message())
            }
        };
        out.eprintln(&message);
        self.code = 1;
    }

    /// Whether the command is a blocking pop that has not timed out.
    fn keeps_blocking(&mut self, name: &[u8], command: &Command, now: SimTime) -> bool {
        if !matches!(name, b"blpop" | b"brpop") || !self.transaction.is_empty() {
            return false;
        }

        let until = *self.blocked_until.get_or_insert_with(|| {
            let limit =
                command.last().and_then(|arg| std::str::from_utf8(arg).ok()?.parse::<f64>().ok());
            match limit.filter(|seconds| *seconds > 0.0) {
                Some(seconds) => now + SimDuration::from_micros((seconds * 1e6) as u64),
                None => SimTime::MAX,
            }
        });
        now < until
    }

    /// Records the state that the prompt and the preamble need.
    fn update_session(&mut self, name: &[u8], command: &Command, reply: &Reply) {
        let is_rejected = matches!(reply, Reply::Error(_));
        match name {
            b"select" if !is_rejected => {
                self.database = command
                    .get(1)
                    .map(|arg| String::from_utf8_lossy(arg).into_owned())
                    .unwrap_or_default();
            }
            b"auth" if !is_rejected => {
                let args: Vec<String> = command[1..]
                    .iter()
                    .map(|arg| String::from_utf8_lossy(arg).into_owned())
                    .collect();
                self.options.password = args.last().cloned();
                self.options.user = if args.len() > 1 { args.first().cloned() } else { None };
            }
            b"multi" if !is_rejected => self.transaction = vec![command.clone()],
            b"exec" | b"discard" => self.transaction.clear(),
            // Rejected commands are replayed too, because they make `EXEC` abort.
            _ if !self.transaction.is_empty() => self.transaction.push(command.clone()),
            _ => {}
        }
    }

    /// `--scan`: prints one page of keys and asks for the next.
    fn continue_scan(&mut self, parts: &[Reply], mut command: Command, out: &mut Output) {
        let [Reply::Text(cursor), Reply::List(keys)] = parts else {
            self.stage = Stage::Done;
            return;
        };

        for key in keys {
            out.stdout.extend(printer::format_reply(key, Format::Raw));
        }

        // The scan is complete when the cursor is 0 again.
        self.stage = if **cursor == *b"0" {
            Stage::Done
        } else {
            command[1] = cursor.to_vec();
            Stage::Sleeping(command, SimTime::ZERO)
        };
    }
}

impl Guest for RedisCli {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        if self.options.warns_about_password {
            self.options.warns_about_password = false;
            out.eprintln("Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.",
            );
        }

        loop {
            // A prompt is written directly, so all other output must be flushed first.
            if self.is_interactive && !out.is_empty() {
                return Step::Again;
            }

            // The stage is taken out, so an arm that has to wait puts it back.
            match std::mem::replace(&mut self.stage, Stage::Ready) {
                Stage::Ready => ready!(self.advance(host, kernel)),
                Stage::AwaitingInput => {
                    let line = ready!(
                        self.input
                            .next_line(host, kernel)
                            .inspect_err(|_| self.stage = Stage::AwaitingInput)
                    );
                    match line {
                        Some(line) => self.run_line(&line, host, kernel, out),
                        None => self.stage = Stage::Done,
                    }
                }
                Stage::AwaitingReply(command, skipped) => {
                    match self.connection.receive(host, kernel) {
                        Ok(received) => self.on_reply(received, command, skipped, kernel.now, out),
                        Err(step) => {
                            self.stage = Stage::AwaitingReply(command, skipped);
                            return step;
                        }
                    }
                }
                Stage::Sleeping(command, until) if kernel.now < until => {
                    self.stage = Stage::Sleeping(command, until);
                    return Step::Wait(WaitReason::Time, Some(until));
                }
                Stage::Sleeping(command, _) => self.send(command, host, kernel),
                Stage::Done => return Step::exit(self.code),
            }
        }
    }
}

fn command_of(args: &[&str]) -> Command {
    args.iter().map(|arg| arg.as_bytes().to_vec()).collect()
}
