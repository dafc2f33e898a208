//! `psql`: runs statements from the command line, a file, a pipe or an interactive prompt.
//!
//! The server keeps no session state, so the statements of an open transaction are replayed before
//! each new one, with their original timestamps, and their results are skipped. **Not modelled.**
//! Variables in statements, `\copy`, hiding a password while it is typed.

mod meta_command;
mod options;
mod response;
pub(crate) mod table;

use std::collections::VecDeque;

use podlab_guest_common::connection::Connection;
use podlab_guest_common::stdio::{LineReader, OutputQueue, prompt, terminal};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;

use self::options::{Options, Task};
use crate::postgres::protocol::{PgRequest, Query, ReplayState};
use crate::postgres::script::{ScriptItem, ScriptSplitter};
use crate::postgres::{PROTOCOL, release};

/// A running `psql`.
#[derive(Clone, Debug)]
pub(crate) struct Psql {
    options: Options,
    connection: Connection,
    stage: Stage,
    input: LineReader,
    output: OutputQueue,
    script: ScriptSplitter,
    /// The script's file name, for error messages.
    file: Option<String>,
    pending: VecDeque<ScriptItem>,
    is_interactive: bool,
    is_greeted: bool,
    transaction: Option<OpenTransaction>,
    code: i32,
    /// Counted to stop a script that includes itself.
    opened_files: usize,
}

/// The statements of an open transaction, which are sent again with each new one.
#[derive(Clone, Debug, Default)]
struct OpenTransaction {
    queries: Vec<(Query, ReplayState)>,
    has_failed: bool,
}

/// How many files a process may have open, as `ulimit -n` says.
const FILES_MAX: usize = 1_024;

#[derive(Clone, Debug)]
enum Stage {
    Ready,
    AwaitingInput,
    AwaitingPassword,
    /// The queries in flight, each with its last line number, and the number of replayed results to
    /// skip.
    AwaitingResponse(Vec<(Query, usize)>, usize),
    Done,
}

impl Psql {
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let user =
            context.kernel.sandbox.processes.get(&context.host).map_or(0, |process| process.user);
        let os_user = if user == 0 { "root" } else { "postgres" };
        let major = context.env.get("PG_MAJOR").cloned().unwrap_or_else(|| "18".into());
        let options = Options::parse(context, os_user, release(&major))?;
        let is_terminal = terminal(0, context.host, context.kernel).is_some();
        let host = options.host.clone().unwrap_or_else(|| "127.0.0.1".into());

        Ok(Self {
            connection: Connection::new(&host, options.port, PROTOCOL),
            stage: Stage::Ready,
            input: LineReader::default(),
            output: OutputQueue::default(),
            script: ScriptSplitter::default(),
            file: None,
            pending: VecDeque::new(),
            is_interactive: options.tasks.is_empty() && is_terminal,
            is_greeted: false,
            transaction: None,
            code: 0,
            opened_files: 0,
            options,
        })
    }

    /// Sends pending statements, starts the next task, or prompts.
    fn advance(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<(), Step> {
        // An empty request checks the login, so that a failure shows before the first prompt.
        if self.is_interactive && !self.is_greeted {
            self.send_queries(Vec::new(), host, kernel);
            return Ok(());
        }

        let mut queries = Vec::new();
        while let Some(piece) = self.pending.pop_front() {
            match piece {
                ScriptItem::Sql(sql, line) => queries.push((Query::Sql(sql), line)),
                ScriptItem::Command(command) => {
                    if !queries.is_empty() {
                        // The statements before the meta-command run first.
                        self.pending.push_front(ScriptItem::Command(command));
                        break;
                    }
                    if let Some(query) = self.run_meta_command(&command, host, kernel) {
                        queries.push((query, 0));
                        break;
                    }
                    if matches!(self.stage, Stage::Done) {
                        return Ok(());
                    }
                }
            }
            if self.is_interactive {
                break;
            }
        }

        if !queries.is_empty() {
            self.send_queries(queries, host, kernel);
            return Ok(());
        }

        if self.is_interactive {
            prompt(&self.prompt(), host, kernel);
            self.stage = Stage::AwaitingInput;
            return Ok(());
        }

        // Without `-c` or `-f`, the script is stdin, which is read once.
        if self.options.tasks.is_empty() {
            if self.is_greeted {
                self.stage = Stage::Done;
                return Ok(());
            }
            let text = self.input.read_to_end(host, kernel)?;
            self.pending = ScriptSplitter::split(&String::from_utf8_lossy(&text)).into();
            self.is_greeted = true;
            return Ok(());
        }

        match self.options.tasks.remove(0) {
            Task::Command(text) => match text.strip_prefix('\\') {
                Some(command) => self.pending.push_back(ScriptItem::Command(command.to_owned())),
                // A `-c` string is sent as a whole and runs as one transaction.
                None if !text.trim().is_empty() => self.pending.push_back(ScriptItem::Sql(text, 0)),
                None => {}
            },
            Task::File(file) => self.include(&file, host, kernel)?,
        }
        self.is_greeted = true;
        Ok(())
    }

    /// Reads a file of statements; `-` is the standard input.
    fn include(&mut self, file: &str, host: HostPid, kernel: &mut Kernel<'_>) -> Result<(), Step> {
        self.opened_files += 1;
        if self.opened_files > FILES_MAX {
            self.output.print_error(&format!("psql: error: {file}: Too many open files"));
            self.exit(1);
            self.pending.clear();
            return Ok(());
        }

        let text = if file == "-" {
            // If the read has to wait, the task is put back, to be tried again.
            self.input
                .read_to_end(host, kernel)
                .inspect_err(|_| self.options.tasks.insert(0, Task::File("-".into())))?
        } else {
            match read_file(file, host, kernel) {
                Ok(text) => text,
                Err(error) => {
                    self.output.print_error(&format!("psql: error: {file}: {error}"));
                    self.exit(1);
                    return Ok(());
                }
            }
        };

        self.file = Some(if file == "-" { "<stdin>".into() } else { file.to_owned() });
        let pieces = ScriptSplitter::split(&String::from_utf8_lossy(&text));
        // The file's statements go ahead of the rest of the script that includes it.
        for piece in pieces.into_iter().rev() {
            self.pending.push_front(piece);
        }
        Ok(())
    }

    fn prompt(&self) -> String {
        let mark = match &self.transaction {
            None => "",
            Some(OpenTransaction { has_failed: false, .. }) => "*",
            Some(OpenTransaction { has_failed: true, .. }) => "!",
        };
        format!("{}{}{mark}# ", self.options.database, self.script.prompt_char())
    }

    /// `None` is EOF.
    fn on_input_line(&mut self, line: Option<String>) {
        let Some(line) = line else {
            self.output.print("\\q\n");
            self.stage = Stage::Done;
            return;
        };

        // These words count only at the start of a statement.
        if self.script.prompt_char() == '=' {
            match line.trim().trim_end_matches(';') {
                "exit" | "quit" => {
                    self.stage = Stage::Done;
                    return;
                }
                "help" => {
                    self.output.print("You are using psql, the command-line interface to PostgreSQL.\nType:  \\copyright for distribution terms\n       \\h for help with SQL commands\n       \\? for help with psql commands\n       \\g or terminate with semicolon to execute query\n       \\q to quit\n");
                    return;
                }
                _ => {}
            }
        } else if line.trim() == "\\r" {
            self.script.reset();
            self.output.print("Query buffer reset (cleared).\n");
            return;
        }

        self.pending.extend(self.script.push_line(&line));
    }

    fn exit(&mut self, code: i32) {
        self.code = code;
        self.stage = Stage::Done;
    }

    fn print_line(&mut self, text: &str) {
        self.output.print(format!("{text}\n"));
    }

    fn send_queries(
        &mut self,
        queries: Vec<(Query, usize)>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let (replayed, moments): (Vec<Query>, Vec<ReplayState>) =
            self.transaction.iter().flat_map(|open| open.queries.iter().cloned()).unzip();
        let skipped = replayed.len();

        let request = PgRequest {
            user: self.options.user.clone(),
            password: self.options.password.clone(),
            database: self.options.database.clone(),
            is_local: self.options.host.is_none(),
            stops: self.options.stops_on_error,
            queries: replayed
                .into_iter()
                .chain(queries.iter().map(|(query, _)| query.clone()))
                .collect(),
            moments,
        };

        self.connection.send(podlab_guest_common::json::to_json(&request), host, kernel);
        self.stage = Stage::AwaitingResponse(queries, skipped);
    }
}

impl Guest for Psql {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        loop {
            // A prompt is written directly, so all other output must be flushed first.
            let is_flushed = self.output.flush(out) && (!self.is_interactive || out.is_empty());
            if !is_flushed {
                return Step::Again;
            }

            match std::mem::replace(&mut self.stage, Stage::Ready) {
                Stage::Ready => ready!(self.advance(host, kernel)),
                Stage::AwaitingInput => {
                    let line = ready!(
                        self.input
                            .next_line(host, kernel)
                            .inspect_err(|_| self.stage = Stage::AwaitingInput)
                    );
                    self.on_input_line(line);
                }
                Stage::AwaitingPassword => {
                    let line = ready!(
                        self.input
                            .next_line(host, kernel)
                            .inspect_err(|_| self.stage = Stage::AwaitingPassword)
                    );
                    self.options.password = Some(line.unwrap_or_default());
                    self.send_queries(Vec::new(), host, kernel);
                }
                Stage::AwaitingResponse(queries, skipped) => {
                    match self.connection.receive(host, kernel) {
                        Ok(received) => self.on_response(received, &queries, skipped, host, kernel),
                        Err(step) => {
                            self.stage = Stage::AwaitingResponse(queries, skipped);
                            return step;
                        }
                    }
                }
                Stage::Done => return Step::exit(self.code),
            }
        }
    }
}

fn read_file(file: &str, host: HostPid, kernel: &mut Kernel<'_>) -> Result<Vec<u8>, Errno> {
    GuestContext::new(host, kernel).read(file).map(|bytes| bytes.to_vec())
}
