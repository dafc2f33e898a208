//! One kubectl invocation as a state machine: replies in, steps out.

use std::sync::Arc;

use podlab_apiserver::{Credentials, Outcome, Request, Status, StreamChunk, WatchEvent};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::version::Version;

use super::commands;
use super::failure::Failure;
use super::journal::{Arrival, Handle, Journal};
use super::kubeconfig::Kubeconfig;
use super::session::Session;
use super::stand_in::StandIn;
use super::system::{Answer, SystemCall};

pub use super::workspace::Workspace;

/// The exit code after Ctrl-C, as shells report it.
const EXIT_INTERRUPTED: i32 = 130;

/// The settings that a kubeconfig would hold.
#[derive(Clone, Debug)]
pub struct Defaults {
    pub kubeconfig: Arc<Kubeconfig>,
    /// The API server's URL, such as `https://10.0.0.1:6443`.
    pub server: Arc<str>,
    pub client_version: Version,
    /// What discovery would tell.
    pub server_version: Version,
}

impl Defaults {
    /// An administrator's configuration.
    #[must_use]
    pub fn admin() -> Self {
        Self {
            kubeconfig: Arc::new(Kubeconfig::admin("default")),
            server: "https://127.0.0.1:6443".into(),
            client_version: Version::CURRENT,
            server_version: Version::CURRENT,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StreamName {
    Stdout,
    Stderr,
}

/// An action that the host performs for a command. Ids are local to the invocation.
#[derive(Clone, Debug)]
pub enum Step {
    /// Send a request; answer with [`Reply::Response`], followed by any watch events or stream
    /// chunks.
    Request {
        id: u64,
        request: Box<Request>,
    },
    /// GET a path that is no resource; answer with [`Reply::Document`].
    Document {
        id: u64,
        uri: String,
        credentials: Credentials,
    },
    /// Start a timer; answer with [`Reply::Timer`].
    Timer {
        id: u64,
        after: SimDuration,
    },
    /// Close the watch or stream of this request.
    Cancel {
        id: u64,
    },
    /// Show this text in an editor; answer with [`Reply::Edited`].
    Edit {
        text: String,
    },
    Output {
        stream: StreamName,
        text: String,
    },
    /// Replace the kubeconfig.
    Kubeconfig(Arc<Kubeconfig>),
    /// Write a file into the user's workspace.
    Write {
        file: String,
        text: String,
    },
    /// Ask the machine; answer with [`Reply::System`].
    System {
        id: u64,
        call: SystemCall,
    },
    Exit {
        code: i32,
    },
}

/// The host's reply to a [`Step`]; `id` is that of the step.
#[derive(Clone, Debug)]
pub enum Reply {
    Response {
        id: u64,
        outcome: Outcome,
    },
    Document {
        id: u64,
        body: Result<String, Failure>,
    },
    Watch {
        id: u64,
        /// Oldest first.
        events: Vec<WatchEvent>,
    },
    WatchClosed {
        id: u64,
        /// The reason, if the server gave one.
        status: Option<Box<Status>>,
    },
    /// A chunk of a log or of a remote command's output.
    Stream {
        id: u64,
        chunk: StreamChunk,
    },
    Timer {
        id: u64,
    },
    /// The editor was closed: the saved text, or `None` if nothing was saved.
    Edited(Option<String>),
    System {
        id: u64,
        answer: Answer,
    },
    /// Ctrl-C.
    Interrupt,
}

/// A program other than kubectl that waits as a verb does. It must make the same calls of its
/// session in every replay.
pub type Program<'p> = dyn Fn(&mut Session<'_>) -> Result<(), Failure> + 'p;

/// A running kubectl command.
#[derive(Clone, Debug)]
pub struct Invocation {
    line: Arc<str>,
    pub(super) workspace: Arc<Workspace>,
    pub(super) defaults: Defaults,
    journal: Journal,
    /// `None` if the host carries out the calls to the machine.
    stand_in: Option<StandIn>,
    is_output_redirected: bool,
    is_done: bool,
}

impl Invocation {
    /// A command that has not started. A leading `kubectl` or `k` is dropped.
    pub fn new(line: impl Into<Arc<str>>, workspace: Workspace, defaults: Defaults) -> Self {
        let journal = Journal::default();
        Self {
            line: line.into(),
            workspace: Arc::new(workspace),
            defaults,
            journal,
            stand_in: Some(StandIn::default()),
            is_output_redirected: false,
            is_done: false,
        }
    }

    /// For a host that is a process of a machine, and carries out [`Step::System`].
    #[must_use]
    pub fn in_process(mut self) -> Self {
        self.stand_in = None;
        self
    }

    pub fn start(&mut self, now: SimTime) -> Vec<Step> {
        let line = Arc::clone(&self.line);
        if let Some(stand_in) = &mut self.stand_in {
            stand_in.prepare(&mut self.defaults, &line);
        }
        self.start_program(now, &|session| commands::run(&line, session))
    }

    /// Like [`Self::start`], with another program in place of kubectl; the line is then only its
    /// label. The program is not kept, so it may borrow: hand it to [`Self::resume_program`] again.
    pub fn start_program(&mut self, now: SimTime, program: &Program<'_>) -> Vec<Step> {
        self.journal.start(now);
        self.run(program, now)
    }

    /// Resumes the command with a reply.
    pub fn on(&mut self, reply: Reply, now: SimTime) -> Vec<Step> {
        let line = Arc::clone(&self.line);
        self.resume_program(reply, now, &|session| commands::run(&line, session))
    }

    /// Like [`Self::on`], for the program that was started with [`Self::start_program`].
    pub fn resume_program(
        &mut self,
        reply: Reply,
        now: SimTime,
        program: &Program<'_>,
    ) -> Vec<Step> {
        if self.is_done {
            return Vec::new();
        }

        let reply = match &mut self.stand_in {
            Some(stand_in) => stand_in.translate(reply),
            None => reply,
        };
        let (id, arrival) = match reply {
            Reply::Interrupt if self.journal.awaits_interrupt => {
                (Handle::INTERRUPT.0, Arrival::Closed(None))
            }
            Reply::Interrupt => return self.finish(EXIT_INTERRUPTED, Vec::new()),
            Reply::Response { id, outcome } => (id, Arrival::Outcome(outcome)),
            Reply::Document { id, body } => (id, Arrival::Document(body)),
            Reply::Watch { id, events } => (id, Arrival::Events(events)),
            Reply::WatchClosed { id, status } => (id, Arrival::Closed(status)),
            Reply::Stream { id, chunk } => (id, Arrival::Chunk(chunk)),
            Reply::Timer { id } => (id, Arrival::Timer),
            Reply::System { id, answer } => (id, Arrival::System(answer)),
            Reply::Edited(text) => (Journal::EDITOR_ID, Arrival::Edited(text)),
        };

        self.journal.enqueue(id, arrival, now);
        self.run(program, now)
    }

    /// The line as it was typed.
    #[must_use]
    pub fn line(&self) -> &str {
        &self.line
    }

    /// Runs the program until it waits for its host.
    fn run(&mut self, program: &Program<'_>, now: SimTime) -> Vec<Step> {
        let mut for_host = Vec::new();
        loop {
            let steps = self.replay(program);
            let Some(stand_in) = &mut self.stand_in else { return steps };

            let answers = stand_in.serve(steps, &self.workspace, &mut for_host);
            if answers.is_empty() || self.is_done {
                return for_host;
            }
            for (id, answer) in answers {
                self.journal.enqueue(id, Arrival::System(answer), now);
            }
        }
    }

    fn replay(&mut self, program: &Program<'_>) -> Vec<Step> {
        let workspace = Arc::clone(&self.workspace);
        let mut session = Session::new(&mut self.journal, &workspace, &self.defaults);
        session.is_output_redirected = self.is_output_redirected;

        let result = program(&mut session);
        if session.check_suspended().is_err() {
            return session.into_steps();
        }

        let code = match result {
            Ok(()) => 0,
            Err(failure) => {
                session.err(&failure.stderr_text());
                failure.exit_code()
            }
        };

        let steps = session.into_steps();
        self.finish(code, steps)
    }

    fn finish(&mut self, code: i32, mut steps: Vec<Step>) -> Vec<Step> {
        self.is_done = true;
        steps
            .extend(std::mem::take(&mut self.journal).open_streams().map(|id| Step::Cancel { id }));
        steps.push(Step::Exit { code });
        steps
    }

    /// Tells a command, before it starts, that its standard output is a file or a pipe.
    pub fn redirect_output(&mut self) {
        self.is_output_redirected = true;
    }
}
