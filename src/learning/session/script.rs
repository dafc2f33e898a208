//! Runs one shell script in one simulated container: its output, signals, exit code and times.
//!
//! The container is started as the kubelet would do it: the script is PID 1 of its own namespace,
//! with a log and without a terminal.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime, Sort, SortedSet};
use podlab_explain::TimedEvent;
pub use podlab_machine::Signal;
use podlab_machine::fs::Directory;
pub use podlab_machine::image::Dialect;
use podlab_machine::{
    Catalogue, ContainerConfig, ContainerId, Ledger, LogLine, LogStream, Machine, MachineConfig,
    MachineEventKind, Mount, MountSource, SandboxConfig, VolumeHandle, VolumeOptions,
};

/// Where the script is mounted in the container.
const FOLDER: &str = "/script";

#[derive(Clone, Debug)]
pub struct Script {
    pub text: String,
    /// The file name; without one the text is the argument of `-c`.
    pub file: Option<String>,
    /// `$1`…
    pub arguments: Vec<String>,
    /// The shell; `None` takes the one of the `#!` line, else dash.
    pub dialect: Option<Dialect>,
    /// Signals to send to PID 1, and when.
    pub signals: Vec<(SimDuration, Signal)>,
    pub timeout: SimDuration,
}

pub type TimedScriptEvent = TimedEvent<ScriptEvent>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScriptEvent {
    /// A line on standard output.
    Output(Arc<str>),
    /// A line on standard error.
    Error(Arc<str>),
    /// A signal, its receiver and its effect.
    Signal(String),
    /// A remark of podlab, such as about something that is not modelled.
    Note(String),
    /// PID 1 has ended, and with it the container: exit code and reason.
    Exit(i32, &'static str),
}

impl Script {
    #[must_use]
    pub fn dialect(&self) -> Dialect {
        let first =
            self.text.lines().next().filter(|line| line.starts_with("#!")).unwrap_or_default();
        self.dialect.unwrap_or(if first.ends_with("bash") { Dialect::Bash } else { Dialect::Dash })
    }

    /// Runs it and returns the events, oldest first. The last one is the exit, unless the timeout
    /// came first.
    ///
    /// # Errors
    /// When the container cannot be started.
    pub fn run(&self) -> Result<Vec<TimedScriptEvent>, String> {
        let catalogue = Arc::new(Catalogue::built_in()?);
        let mut machine = Machine::new(MachineConfig::worker("node-1"), catalogue);
        let id = self.start(&mut machine)?;

        let mut signals: Vec<(SimTime, Signal)> =
            self.signals.iter().map(|(after, signal)| (SimTime::ZERO + *after, *signal)).collect();
        signals.stable_sort_by_key(|(at, _)| *at);
        let mut signals = signals.into_iter().peekable();

        let mut events = Vec::new();
        let end = SimTime::ZERO + self.timeout;
        let mut ledger = Ledger::default();
        let mut exceeded = SortedSet::new();

        while !has_exited(&machine, id) {
            let sent_at = signals.peek().map_or(SimTime::MAX, |(at, _)| *at);
            let now = machine.next_at().unwrap_or(SimTime::MAX).min(sent_at);
            if now > end {
                break;
            }

            let happened = machine.advance(now);
            events.extend(happened.into_iter().filter_map(|event| match event.what {
                MachineEventKind::NotModelled { note, .. } => {
                    Some(TimedEvent { at: event.at, what: ScriptEvent::Note(note.to_string()) })
                }
                _ => None,
            }));

            // No cluster watches podlab's own limits here, so the script's run does it.
            if ledger.is_due(&machine) {
                let news = ledger
                    .measure(&mut machine, now)
                    .into_iter()
                    .filter(|limit| exceeded.insert(*limit));
                events.extend(news.map(|limit| TimedEvent {
                    at: now,
                    what: ScriptEvent::Note(limit.message(0)),
                }));
            }

            if let Some((at, signal)) = signals.next_if(|(at, _)| *at <= now)
                && !has_exited(&machine, id)
            {
                machine.signal(at, id, signal, CauseId::NONE).map_err(|error| error.to_string())?;
            }
        }

        events.extend(rotation_note(&machine, id));
        events.extend(container_events(&machine, id));
        // The exit comes last among the events of its instant.
        events.stable_sort_by_key(|event| (event.at, matches!(event.what, ScriptEvent::Exit(..))));
        Ok(events)
    }

    fn start(&self, machine: &mut Machine) -> Result<ContainerId, String> {
        let (image, shell) = match self.dialect() {
            Dialect::Dash => ("debian", "sh"),
            Dialect::Bash => ("debian", "bash"),
            Dialect::Ash => ("busybox", "sh"),
        };
        machine.preload_image(image).map_err(|error| error.to_string())?;

        let mut command = vec![shell.to_owned()];
        let mut mounts = Vec::new();
        match &self.file {
            Some(name) => {
                let handle = VolumeHandle::new("script");
                let files = Directory::from_files([(name.as_str(), self.text.as_bytes())], 0o755);
                machine.attach_volume(handle.clone(), files, VolumeOptions::default());
                let source = MountSource::Volume(handle);
                mounts.push(Mount {
                    path: FOLDER.into(),
                    source,
                    sub_path: String::new(),
                    read_only: false,
                });
                command.push(format!("{FOLDER}/{name}"));
            }
            None => {
                command.extend(["-c".to_owned(), self.text.clone()]);
                // The first argument after the text is `$0`.
                command.extend((!self.arguments.is_empty()).then(|| shell.to_owned()));
            }
        }
        command.extend(self.arguments.iter().cloned());

        let none = CauseId::NONE;
        let config = SandboxConfig {
            hostname: "podlab".into(),
            ip: Some([10, 244, 1, 2].into()),
            ..SandboxConfig::default()
        };
        let sandbox =
            machine.run_sandbox(SimTime::ZERO, config, none).map_err(|error| error.to_string())?;

        let config = ContainerConfig {
            name: "script".into(),
            image: image.into(),
            command,
            mounts,
            ..ContainerConfig::default()
        };
        let id = machine
            .create_container(SimTime::ZERO, sandbox, config, none)
            .map_err(|error| error.to_string())?;
        machine.start_container(SimTime::ZERO, id, none).map_err(|error| error.to_string())?;
        Ok(id)
    }
}

fn has_exited(machine: &Machine, id: ContainerId) -> bool {
    machine.container_status(id).is_none_or(|status| status.exit.is_some())
}

/// Says so if the log does not begin with the script's first line.
fn rotation_note(machine: &Machine, id: ContainerId) -> Option<TimedScriptEvent> {
    let log = &machine.container(id)?.log;
    let lost = log.lines_written() - log.len() as u64;
    let text = format!("the log was rotated, as by a kubelet; its first {lost} lines are gone");
    (lost > 0).then_some(TimedEvent { at: SimTime::ZERO, what: ScriptEvent::Note(text) })
}

/// The log, the signals and the exit of a container.
fn container_events(machine: &Machine, id: ContainerId) -> Vec<TimedScriptEvent> {
    let records = machine.signal_records(id).iter();
    let signals = records
        .map(|record| TimedEvent { at: record.at, what: ScriptEvent::Signal(record.describe()) });
    let exit = machine.container_status(id).and_then(|status| status.exit);
    let exit = exit.map(|exit| TimedEvent {
        at: exit.at,
        what: ScriptEvent::Exit(exit.code, exit.reason.as_str()),
    });
    // At the same instant the signal comes before the output of its trap.
    signals.chain(machine.logs(id).map(log_event)).chain(exit).collect()
}

fn log_event(line: &LogLine) -> TimedScriptEvent {
    let text = Arc::clone(&line.text);
    let what = if line.stream == LogStream::Stderr {
        ScriptEvent::Error(text)
    } else {
        ScriptEvent::Output(text)
    };
    TimedEvent { at: line.at, what }
}
