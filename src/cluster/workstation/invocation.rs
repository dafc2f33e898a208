//! Single commands of kubectl, `ssh`, `scp` or `dcim`, whose words no shell has expanded.
//!
//! Scenarios apply their manifests and run their timelines this way, and `podlab kubectl` its
//! command. Each is a process on the workstation, as if it had been typed there.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};
use podlab_kubectl::{StreamName, file_content, words};
use podlab_machine::{ExecConfig, ExecId, LogStream, MachineEventKind, Signal, StreamOptions};
use podlab_model::limits::OUTPUT_BYTES;

use super::invocation_folder::Folder;
use super::script::NOT_RUN;
use super::{HOME, SWITCHED_OFF, Session, WorkstationMut, WorkstationState};
use crate::kubectl::ADMIN_KUBECONFIG;
use crate::state::Cluster;

/// The exit code after SIGINT.
const INTERRUPTED: i32 = 130;

/// The editor of `kubectl edit`. It prints [`EDITING`] and the path of its file, and waits for
/// SIGCONT, which says that the caller has edited that. No other process minds this signal.
const EDITOR: &str = r#"edit() {
    trap 'kill $!; exit 0' CONT
    sleep infinity &
    printf '\0edit\0%s' "$1"
    wait
}; edit"#;
const EDITING: &[u8] = b"\0edit\0";

/// What a command reads.
pub(crate) enum Stdin {
    /// As [`file_content::hold`] makes it.
    Text(String),
    /// A terminal, if the command opens a shell.
    Keys,
}

/// What can be done to a command that runs.
pub(crate) enum Control {
    Keys(Vec<u8>),
    /// With the text to save, if any.
    CloseEditor(Option<String>),
    Interrupt,
}

/// A command, while it runs and after it has exited.
#[derive(Clone, Debug)]
pub struct RunningInvocation {
    line: String,
    started_at: SimTime,
    /// Both are `None` unless it runs.
    exec: Option<ExecId>,
    folder: Option<Folder>,
    is_at_terminal: bool,
    output: String,
    /// Where in `output` each run of one stream begins.
    stream_starts: Vec<(StreamName, usize)>,
    /// The first bytes of a character whose others have not been written yet.
    unfinished: Vec<u8>,
    editing: Option<EditedFile>,
    exit_code: Option<i32>,
}

#[derive(Clone, Debug)]
struct EditedFile {
    path: String,
    text: String,
}

impl RunningInvocation {
    /// The line that was typed.
    #[must_use]
    pub fn line(&self) -> &str {
        &self.line
    }

    #[must_use]
    pub fn started_at(&self) -> SimTime {
        self.started_at
    }

    /// Stdout and stderr so far, interleaved.
    #[must_use]
    pub fn output(&self) -> &str {
        &self.output
    }

    /// The output so far, in pieces that each went to one stream.
    pub fn output_by_stream(&self) -> impl Iterator<Item = (StreamName, &str)> {
        let ends =
            self.stream_starts.iter().skip(1).map(|(_, start)| *start).chain([self.output.len()]);
        self.stream_starts
            .iter()
            .zip(ends)
            .map(|((stream, start), end)| (*stream, &self.output[*start..end]))
    }

    /// The text to open in an editor, while kubectl waits for one.
    #[must_use]
    pub fn editing(&self) -> Option<&str> {
        self.editing.as_ref().map(|file| file.text.as_str())
    }

    /// `None` while kubectl is running.
    #[must_use]
    pub fn exit_code(&self) -> Option<i32> {
        self.exit_code
    }

    /// Whether it has a terminal, and has begun to write to it.
    #[must_use]
    pub fn has_terminal(&self) -> bool {
        self.is_at_terminal && self.exit_code.is_none() && !self.output.is_empty()
    }

    /// Whether kubectl has exited or is waiting for the user at an editor or terminal.
    #[must_use]
    pub fn is_waiting_or_finished(&self) -> bool {
        self.exit_code.is_some() || self.editing.is_some() || self.has_terminal()
    }

    fn new(line: String, now: SimTime) -> Self {
        Self {
            line,
            started_at: now,
            exec: None,
            folder: None,
            is_at_terminal: false,
            output: String::new(),
            stream_starts: Vec::new(),
            unfinished: Vec::new(),
            editing: None,
            exit_code: None,
        }
    }

    fn print(&mut self, stream: StreamName, bytes: &[u8]) {
        if self.stream_starts.last().is_none_or(|(last, _)| *last != stream) {
            self.stream_starts.push((stream, self.output.len()));
        }

        let bytes = [&std::mem::take(&mut self.unfinished), bytes].concat();
        let tail = bytes.utf8_chunks().last().map_or(&[][..], |chunk| chunk.invalid());
        self.output.push_str(&String::from_utf8_lossy(&bytes[..bytes.len() - tail.len()]));
        self.unfinished = tail.to_vec();
    }

    fn exit(&mut self, code: i32) {
        self.output.push_str(&String::from_utf8_lossy(&std::mem::take(&mut self.unfinished)));
        self.exec = None;
        self.editing = None;
        self.exit_code = Some(code);
    }

    pub(super) fn fail(&mut self, why: &str) {
        self.print(StreamName::Stderr, format!("podlab: {why}\n").as_bytes());
        self.exit(NOT_RUN);
    }
}

impl Cluster {
    #[must_use]
    pub fn invocation(&self, number: u64) -> Option<&RunningInvocation> {
        self.workstation.invocations.get(&number).map(|running| &**running)
    }

    /// Exit code and output of a finished command; used by tests and headless runs.
    #[must_use]
    pub fn outcome_of(&self, number: u64) -> Option<(i32, &str)> {
        let running = self.invocation(number)?;
        Some((running.exit_code()?, running.output()))
    }

    /// Drains the files that commands have written for the learner.
    pub fn take_written(&mut self) -> Vec<(String, String)> {
        std::mem::take(&mut self.workstation.written)
    }

    pub(crate) fn run_invocation(
        &mut self,
        number: u64,
        line: String,
        files: &Arc<BTreeMap<String, String>>,
        stdin: Stdin,
    ) {
        let now = self.now;
        let session = Session::Invocation(number);
        // A command that still runs under this number would write into the new one's output.
        if let Some(exec) = self.invocation(number).and_then(|earlier| earlier.exec) {
            self.workstation.sessions.remove(&exec);
            self.workstation_machine_mut().kill_exec(now, exec);
        }

        let words = program_and_arguments(&line);
        let mut running = RunningInvocation::new(line, now);
        match words {
            Ok(words) => {
                let root = self.workstation_machine_mut().host_files_mut();
                let folder = Folder::make(number, files, session.is_of_scenario(), root);
                running.is_at_terminal = matches!(stdin, Stdin::Keys) && opens_shell(&words);

                let command = command(words, &folder, session, running.is_at_terminal);
                running.exec = self.start_session(session, command);
                running.folder = Some(folder);
                if running.exec.is_none() {
                    running.fail(SWITCHED_OFF);
                }
            }
            Err(failure) => {
                running.print(StreamName::Stderr, failure.stderr_text().as_bytes());
                running.exit(failure.exit_code());
            }
        }

        if let Some(exec) = running.exec.filter(|_| !running.is_at_terminal) {
            let machine = self.workstation_machine_mut();
            if let Stdin::Text(held) = &stdin {
                machine.write_stdin(now, exec, &file_content::bytes(held), CauseId::NONE);
            }
            machine.close_stdin(now, exec);
        }
        self.workstation.invocations.insert(number, Arc::new(running));
        self.wake_workstation();
    }

    pub(crate) fn control_invocation(&mut self, number: u64, control: Control) {
        let Some(exec) = self.invocation(number).and_then(|running| running.exec) else { return };
        let now = self.now;
        let mut workstation = self.workstation_mut();
        let running = workstation.state.invocation_mut(number);

        match control {
            Control::Keys(bytes) if running.is_at_terminal => {
                workstation.machine.write_stdin(now, exec, &bytes, CauseId::NONE)
            }
            Control::Keys(_) => {}
            Control::CloseEditor(text) => {
                let Some(file) = running.editing.take() else { return };
                if let Some(text) = text {
                    let text = with_identity_of(&file.text, &text);
                    // If a folder has taken the file's place, kubectl reports that.
                    let _blocked = workstation.write_file(&file.path, text.into(), now);
                }
                workstation.signal_session(exec, Signal::Cont, now);
            }
            Control::Interrupt => {
                // A job in the background, as the editor's `sleep`, ignores SIGINT.
                let signal = if running.editing.is_some() { Signal::Term } else { Signal::Int };
                workstation.signal_session(exec, signal, now);
            }
        }
        self.wake_workstation();
    }
}

impl WorkstationState {
    pub(super) fn invocation_mut(&mut self, number: u64) -> &mut RunningInvocation {
        Arc::make_mut(self.invocations.get_mut(&number).expect("a session has its invocation"))
    }

    pub(crate) fn invocation_bytes(&self) -> u64 {
        self.invocations.values().map(|running| running.output.len() as u64).sum()
    }
}

impl WorkstationMut<'_> {
    pub(super) fn on_invocation_event(
        &mut self,
        number: u64,
        event: MachineEventKind,
        now: SimTime,
    ) {
        let running = self.state.invocation_mut(number);
        match event {
            _ if running.exit_code.is_some() => {}
            MachineEventKind::ExecOutput { ref bytes, .. }
                if let Some(path) = bytes.strip_prefix(EDITING) =>
            {
                let path = String::from_utf8_lossy(path).into_owned();
                let text = self.machine.host_files().text(path.trim_start_matches('/'));
                running.editing = text.map(|text| EditedFile { path, text });
            }
            // One large answer is kept whole; what goes on for ever is stopped.
            MachineEventKind::ExecOutput { exec, .. } if running.output.len() > OUTPUT_BYTES => {
                let size = OUTPUT_BYTES >> 20;
                let message = format!(
                    "\npodlab: the command is interrupted after {size} MiB of output, its own limit\n"
                );
                running.print(StreamName::Stderr, message.as_bytes());
                running.exit(INTERRUPTED);
                self.machine.kill_exec(now, exec);
            }
            MachineEventKind::ExecOutput { stream: LogStream::Stdout, bytes, .. } => {
                running.print(StreamName::Stdout, &bytes)
            }
            MachineEventKind::ExecOutput { bytes, .. } => running.print(StreamName::Stderr, &bytes),
            MachineEventKind::ExecFinished { exit_code, .. } => running.exit(exit_code),
            MachineEventKind::ExecFailed { error, .. } => running.fail(&error.to_string()),
            _ => running.exit(NOT_RUN),
        }

        let has_exited = running.exit_code.is_some();
        if let Some(folder) = running.folder.take_if(|_| has_exited) {
            self.state.written.extend(folder.remove(self.machine.host_files_mut()));
        }
    }
}

/// The line may leave out `kubectl`.
fn program_and_arguments(line: &str) -> Result<Vec<String>, podlab_kubectl::Failure> {
    let mut words = words::split(line)?;
    if !words::is_ssh(line) {
        words.insert(0, "kubectl".to_owned());
    }

    // What `ssh` gets, or what follows `--`, names no file of the workstation.
    let is_remote = words[0] == "ssh";
    for word in words.iter_mut().take_while(|word| !is_remote && *word != "--") {
        if let Some(rest) = word.strip_prefix("~/").or_else(|| word.strip_prefix("$HOME/")) {
            *word = format!("{HOME}/{rest}");
        }
    }
    Ok(words)
}

/// Whether it is `ssh` without a command, or kubectl with `-i`.
fn opens_shell(words: &[String]) -> bool {
    let is_stdin_flag = |word: &String| {
        word.starts_with("--stdin") || matches!(word.as_str(), "-i" | "-it" | "-ti")
    };
    match words {
        [program, _] if program == "ssh" => true,
        _ => words.iter().take_while(|word| *word != "--").any(is_stdin_flag),
    }
}

fn command(words: Vec<String>, folder: &Folder, session: Session, tty: bool) -> ExecConfig {
    let mut script =
        format!("cd {}; export KUBE_EDITOR={}; ", folder.path(), words::quoted(EDITOR));
    if session.is_of_scenario() {
        // A scenario that chooses a namespace does so for the learner, and for its own commands.
        if words.get(1).is_some_and(|verb| verb == "config") {
            script += &format!("KUBECONFIG={ADMIN_KUBECONFIG} \"$@\" >/dev/null 2>&1; ");
        } else {
            script += &format!("export KUBECONFIG={ADMIN_KUBECONFIG}; ");
        }
    }
    script += &format!("exec \"$@\"{}", folder.redirections());

    let argv = ["bash", "-c", &script, "bash"].map(str::to_owned).into_iter().chain(words);
    let live = Some(StreamOptions { stdin: true, tty });
    ExecConfig { argv: argv.collect(), stdin: Vec::new(), live, timeout: None }
}

/// The edited text, with the UID and the resource version of the opened one. A journal holds the
/// whole text, and a later release gives the same object other numbers.
fn with_identity_of(opened: &str, edited: &str) -> String {
    let mut text = edited.to_owned();
    for field in ["  resourceVersion: ", "  uid: "] {
        let [new, old] = [opened, edited].map(|it| it.lines().find(|line| line.starts_with(field)));
        if let (Some(new), Some(old)) = (new, old) {
            text = text.replacen(&format!("\n{old}\n"), &format!("\n{new}\n"), 1);
        }
    }
    text
}
