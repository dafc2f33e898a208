//! The one shell in which the entries of a solution or of a `--do` file run.
//!
//! It is a loop that asks for each entry with the word `podlab-entry`. An entry has ended when the
//! shell asks for the next.

use podlab_cluster::Input;
use podlab_cluster::workstation::{ScriptInput, ScriptRun, WordCall, word_calls};
use podlab_engine::SimDuration;
use podlab_guest_words::Word;
use podlab_machine::Signal;
use podlab_model::Meta;

use super::{OBSERVE_INTERVAL, Run};
use crate::command::Command;
use crate::script::to_bash;

/// An entry is interrupted after this long. The time in `wait` and `wait-goal` does not count.
const ENTRY_TIME_MAX: SimDuration = SimDuration::from_secs(120);
/// The limit for an entry that is more than one `wait`, with all that it waits.
const WAITING_TIME_MAX: SimDuration = SimDuration::from_secs(3_600);
/// How often an entry is interrupted before its shell is killed, and how long it gets each time.
const INTERRUPTS: usize = 3;
const INTERRUPT_TIME: SimDuration = SimDuration::from_secs(10);

/// A script has no editor, so `kubectl edit` finds its text unchanged. An interrupt leaves the
/// function or the entry, and not the shell.
const LOOP: &str = r#"unset KUBE_EDITOR; export EDITOR=true
podlab_status() { return "$1"; }
trap 'return 130 2>/dev/null || continue 1000' INT
while { podlab_entry=$(/usr/local/bin/podlab-entry $?); } 2>/dev/null; do eval "$podlab_entry"; done"#;

#[derive(Clone, Debug, Default)]
pub(super) struct Shell {
    /// The number of its script; `None` before the first entry, and after it was killed.
    script: Option<u64>,
    /// The exit code of the last entry.
    pub(super) status: i32,
    /// Whether it has run anything but simple commands.
    pub(super) is_customised: bool,
    pub(super) has_exited: bool,
}

impl Run {
    /// Returns the exit code and the output.
    pub(super) fn run_in_shell(&mut self, command: &Command) -> (i32, String) {
        let text = match to_bash(command, &|reference| self.pod_name(reference)) {
            Ok(text) => text,
            Err(message) => return (1, message + "\n"),
        };

        let script = self.start_shell();
        self.send_entry(script, &text);
        let is_in_time = self.wait_for_entry(script, command);
        if !is_in_time {
            self.interrupt_entry(script);
        }

        let output = self.cluster_mut().take_script_output(script);
        let mut output = String::from_utf8_lossy(&output).into_owned();
        // Commands such as `kubectl get -w` are meant to end this way.
        if !is_in_time && matches!(command, Command::Shell(_)) {
            output += &format!(
                "podlab: interrupted; a command may take {ENTRY_TIME_MAX}, or {WAITING_TIME_MAX} \
                 with `wait` and `wait-goal`\n"
            );
        }

        let code = self.entry_status(script);
        (if is_in_time { code } else { Signal::Int.exit_code() }, output)
    }

    fn pod_name(&self, reference: &str) -> Result<String, String> {
        let pod = self.cluster().find_pod(reference).map_err(|error| error.to_string())?;
        Ok(pod.metadata.name().to_owned())
    }

    /// Returns the number of its script, once it asks for an entry.
    fn start_shell(&mut self) -> u64 {
        if let Some(script) = self.shell.script {
            return script;
        }

        let number = self.free_script_number();
        let text = LOOP.replace('\n', "; ");
        self.cluster_mut().submit(Input::Script(ScriptInput {
            number,
            text,
            ..ScriptInput::default()
        }));
        self.shell.script = Some(number);

        // It takes a few milliseconds, which are no reason to wait for the next observation.
        let end = self.cluster().now() + OBSERVE_INTERVAL;
        while !self.is_entry_over(number) && self.cluster().next_at().is_some_and(|at| at < end) {
            self.cluster_mut().step();
        }
        self.run_while(ENTRY_TIME_MAX, |run| !run.is_entry_over(number));
        number
    }

    pub(super) fn free_script_number(&self) -> u64 {
        let mut numbers = 1..;
        let free = numbers.find(|number| self.cluster().workstation().script(*number).is_none());
        free.expect("numbers do not end")
    }

    fn send_entry(&mut self, script: u64, text: &str) {
        let Some(request) = self.request_for_entry(script) else { return };

        // The loop has overwritten `$?`. Before `&&`, a failure does not trigger `set -e`.
        let text = match self.shell.status {
            status if status != 0 && text.contains("$?") => {
                format!("podlab_status {status} && :; {text}")
            }
            _ => text.to_owned(),
        };
        let reply = request.reply(0, text);
        self.cluster_mut().submit(reply);
        let now = self.cluster().now();
        self.cluster_mut().run_until(now);
    }

    /// Returns whether the entry has ended within its limits.
    fn wait_for_entry(&mut self, script: u64, command: &Command) -> bool {
        let waiting_max = match command {
            Command::Wait(span) | Command::WaitGoal(span) => *span + ENTRY_TIME_MAX,
            _ => WAITING_TIME_MAX,
        };
        let end = self.cluster().now() + waiting_max;

        let mut busy = SimDuration::ZERO;
        while !self.is_entry_over(script) {
            if busy >= ENTRY_TIME_MAX || self.cluster().now() >= end {
                return false;
            }

            let is_waiting = self.calls_of(script).any(|call| call.is_waiting());
            if !is_waiting {
                busy += OBSERVE_INTERVAL;
            }
            self.run_for(OBSERVE_INTERVAL);
        }
        true
    }

    fn interrupt_entry(&mut self, script: u64) {
        for _ in 0..INTERRUPTS {
            self.cluster_mut().signal_script(script, Signal::Int);
            self.run_while(INTERRUPT_TIME, |run| !run.is_entry_over(script));
            if self.is_entry_over(script) {
                return;
            }
        }

        self.cluster_mut().signal_script(script, Signal::Kill);
        self.run_for(OBSERVE_INTERVAL);
    }

    /// The exit code of the entry that is over, which may have ended the shell.
    fn entry_status(&mut self, script: u64) -> i32 {
        if let Some(request) = self.request_for_entry(script) {
            return request.arguments[0].parse().unwrap_or(1);
        }

        // A shell that a signal or a limit has ended is replaced; one that has exited is not.
        let run = self.cluster().workstation().script(script);
        let code = run.and_then(ScriptRun::exit_code).unwrap_or(Signal::Kill.exit_code());
        let is_killed = [Signal::Int, Signal::Kill].map(Signal::exit_code).contains(&code);
        self.shell.has_exited = !is_killed && !run.is_some_and(ScriptRun::is_over_limit);
        self.shell.script = None;
        code
    }

    fn is_entry_over(&self, script: u64) -> bool {
        let run = self.cluster().workstation().script(script);
        self.request_for_entry(script).is_some() || run.and_then(ScriptRun::exit_code).is_some()
    }

    fn request_for_entry(&self, script: u64) -> Option<&WordCall> {
        self.calls_of(script).find(|call| call.word == Word::Entry)
    }

    fn calls_of(&self, script: u64) -> impl Iterator<Item = &WordCall> {
        word_calls(self.cluster()).filter(move |call| call.script == Some(script))
    }
}
