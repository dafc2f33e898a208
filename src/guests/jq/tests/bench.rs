//! Runs a tool without a machine: arguments, files and input in, a transcript out.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_machine::fs::Errno;
use podlab_machine::guest::Output;

use crate::process::{Exit, Host, Progress, Stdin, Tool};

#[derive(Default)]
pub(super) struct Bench {
    pub(super) files: Vec<(String, Vec<u8>)>,
    pub(super) variables: Vec<(String, String)>,
    /// What arrives on standard input. Before each part, the tool has to wait.
    pub(super) parts: VecDeque<Vec<u8>>,
    arrived: Option<Vec<u8>>,
    /// Units of work after which the tool is stopped.
    pub(super) work_max: Option<u64>,
    pub(super) work: u64,
    /// Both streams, with a line for each wait if `shows_waits`.
    transcript: Vec<u8>,
    pub(super) shows_waits: bool,
    pub(super) prints_to_terminal: bool,
}

impl Bench {
    pub(super) fn with_input(input: &str) -> Self {
        Self { arrived: Some(input.into()), ..Self::default() }
    }

    pub(super) fn run(&mut self, argv: &[impl AsRef<str>]) -> String {
        let args: Vec<String> = argv[1..].iter().map(|arg| arg.as_ref().to_owned()).collect();
        let exit = match argv[0].as_ref() {
            "jq" => self.run_tool::<crate::jq::Jq>(&args),
            _ => self.run_tool::<crate::yq::Yq>(&args),
        };

        let text = String::from_utf8_lossy_owned(std::mem::take(&mut self.transcript));
        match exit {
            Some(Exit(0)) => text,
            Some(Exit(code)) => format!("{text}[exit {code}]\n"),
            None => format!("{text}[still running]\n"),
        }
    }

    fn run_tool<T: Tool>(&mut self, args: &[String]) -> Option<Exit> {
        let mut out = Output::default();
        let started = T::start(args, self, &mut out);
        self.write(&mut out);
        let mut tool = match started {
            Ok(tool) => tool,
            Err(exit) => return Some(exit),
        };

        while self.work_max.is_none_or(|max| self.work < max) {
            let progress = tool.advance(self, &mut out);
            self.write(&mut out);
            match progress {
                Progress::Worked(work) => self.work += work,
                Progress::Done(exit) => return Some(exit),
                Progress::NeedsInput => {
                    self.transcript.extend(if self.shows_waits { "[waits]\n" } else { "" }.bytes());
                    self.arrived = self.parts.pop_front();
                    // A checkpoint must be able to take its place.
                    tool = tool.clone();
                }
            }
        }
        None
    }

    fn write(&mut self, out: &mut Output) {
        self.transcript.append(&mut out.stdout);
        self.transcript.append(&mut out.stderr);
    }
}

impl Host for Bench {
    fn read_stdin(&mut self) -> Stdin {
        match self.arrived.take() {
            Some(bytes) => Stdin::Bytes(bytes),
            None if self.parts.is_empty() => Stdin::End,
            None => Stdin::Pending,
        }
    }

    fn read_file(&mut self, file: &str) -> Result<Arc<Vec<u8>>, Errno> {
        let found = self.files.iter().find(|(name, _)| name == file);
        found.map(|(_, bytes)| Arc::new(bytes.clone())).ok_or(Errno::NotFound)
    }

    fn write_file(&mut self, file: &str, bytes: &[u8]) -> Result<(), Errno> {
        let found = self.files.iter_mut().find(|(name, _)| name == file);
        found.map(|(_, old)| *old = bytes.to_vec()).ok_or(Errno::NotFound)
    }

    fn variables(&self) -> Vec<(String, String)> {
        self.variables.clone()
    }

    fn unix_millis(&self) -> i64 {
        1_767_225_600_000
    }

    fn is_terminal(&self, descriptor: i32) -> bool {
        descriptor == 1 && self.prints_to_terminal
    }
}
