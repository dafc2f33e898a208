//! Test harness that runs kubectl against a standalone API server.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_apiserver::{CallId, Standalone};
use podlab_engine::{SimDuration, SimTime, SortedMap};

use crate::{Defaults, Invocation, Reply, Step, Workspace};

const COMMAND_TIMEOUT: SimDuration = SimDuration::from_secs(3600);

/// What a command printed, and its exit code; `None` while it runs.
pub(super) type Printed = (String, Option<i32>);

pub(super) struct Console {
    pub(super) server: Standalone,
    pub(super) files: std::collections::BTreeMap<String, Arc<str>>,
    pub(super) editor: VecDeque<fn(&str) -> String>,
    defaults: Defaults,
}

impl Console {
    pub(super) fn new() -> Self {
        // The property tests ask for hundreds, and bootstrapping is most of what a case does.
        thread_local!(static FRESH: Standalone = Standalone::new(SimTime::from_secs(100)));
        let server = FRESH.with(Standalone::clone);
        Self {
            server,
            files: std::collections::BTreeMap::new(),
            editor: VecDeque::new(),
            defaults: Defaults::admin(),
        }
    }

    /// Returns the output, followed by the exit code if it is not 0.
    pub(super) fn run(&mut self, line: &str) -> String {
        let (text, code) = self.run_with(line, None);
        match code {
            Some(0) => text,
            Some(code) => format!("{text}[exit {code}]\n"),
            None => format!("{text}[runs]\n"),
        }
    }

    /// Like `run`, with `stdin` as standard input.
    pub(super) fn pipe(&mut self, line: &str, stdin: &str) -> String {
        let (text, code) = self.run_with(line, Some(stdin));
        if code == Some(0) { text } else { format!("{text}[exit {}]\n", code.unwrap_or(-1)) }
    }

    pub(super) fn run_with(&mut self, line: &str, stdin: Option<&str>) -> Printed {
        let workspace = Workspace {
            files: self.files.clone(),
            stdin: stdin.map(Arc::from),
            has_terminal: false,
        };
        let defaults = self.defaults.clone();
        let mut invocation = Invocation::new(line, workspace, defaults);
        let mut call_ids: SortedMap<CallId, u64> = SortedMap::new();
        let mut timers: SortedMap<(SimTime, u64), u64> = SortedMap::new();
        let mut printed: Printed = (String::new(), None);
        let mut replies: VecDeque<Reply> = VecDeque::new();
        let end = self.server.now() + COMMAND_TIMEOUT;
        let mut steps = invocation.start(self.server.now());
        loop {
            for step in steps {
                self.perform_step(step, &mut call_ids, &mut timers, &mut printed, &mut replies);
            }
            for (call_id, events) in self.server.take_watched() {
                replies.extend(call_ids.get(&call_id).map(|id| Reply::Watch { id: *id, events }));
            }
            if printed.1.is_some() || self.server.now() > end {
                return printed;
            }
            let reply = match replies.pop_front() {
                Some(reply) => reply,
                None => {
                    let Some(((at, _), id)) = timers.pop_first() else { return printed };
                    self.server.advance(at);
                    Reply::Timer { id }
                }
            };
            steps = invocation.on(reply, self.server.now());
        }
    }

    fn perform_step(
        &mut self,
        step: Step,
        call_ids: &mut SortedMap<CallId, u64>,
        timers: &mut SortedMap<(SimTime, u64), u64>,
        printed: &mut Printed,
        replies: &mut VecDeque<Reply>,
    ) {
        match step {
            Step::Output { text, .. } => printed.0.push_str(&text),
            Step::Exit { code } => printed.1 = Some(code),
            Step::Kubeconfig(kubeconfig) => self.defaults.kubeconfig = kubeconfig,
            Step::Write { file, text } => drop(self.files.insert(file, text.into())),
            Step::Document { id, .. } => {
                replies.push_back(Reply::Document { id, body: Err(crate::cmd::raw::not_found()) })
            }
            Step::Cancel { .. } | Step::System { .. } => {}
            Step::Edit { text } => {
                let edited = self.editor.pop_front().map(|edit| edit(&text));
                replies.push_back(Reply::Edited(edited));
            }
            Step::Timer { id, after } => {
                timers.insert((self.server.now() + after, id), id);
            }
            Step::Request { id, request } => {
                let (call_id, outcome) = self.server.call_as("kubectl", *request);
                call_ids.insert(call_id, id);
                replies.push_back(Reply::Response { id, outcome });
            }
        }
    }
}
