//! A client that is joined to a process in a container: `run` without `-d`, `exec` and `logs`.

use podlab_engine::{CauseId, SimTime};
use podlab_machine::cri::{ContainerId, ExecConfig, ExecId, LogLine, RuntimeError, StreamOptions};
use podlab_machine::guest::format_instant;
use podlab_machine::{Machine, MachineEventKind};

use super::Job;
use crate::daemon::container::podman_class;
use crate::daemon::{Call, Event, Outcome, Turn};
use crate::protocol::{Attachment, ToClient, ToDaemon};
use crate::tool::{Failure, Tool};

#[derive(Clone, Debug)]
pub(crate) struct Attached {
    exec: ExecId,
    /// The container whose first process it is. That gets the signals, and gives the exit code.
    main: Option<ContainerId>,
}

impl Attached {
    pub(super) fn to_container(call: &mut Call<'_>, exec: ExecId, run: ContainerId) -> Outcome {
        attach(call, true);
        Self { exec, main: Some(run) }.wait()
    }

    fn wait(self) -> Outcome {
        Outcome::Continue(Job::Attached(self))
    }

    pub(super) fn resume(self, call: &mut Call<'_>, event: Event<'_>) -> Turn {
        match event {
            Event::Client(message) => self.pass_on(message, call.machine, call.now),
            Event::Machine(MachineEventKind::ExecOutput { exec, stream, bytes })
                if *exec == self.exec =>
            {
                call.write(*stream, bytes);
            }
            // This comes before the end of the session, which knows no exit code.
            Event::Machine(MachineEventKind::ContainerExited { container, exit })
                if Some(*container) == self.main =>
            {
                return Ok(Outcome::Exit(exit.code));
            }
            Event::Machine(MachineEventKind::ExecFinished { exec, exit_code, .. })
                if *exec == self.exec =>
            {
                return Ok(Outcome::Exit(*exit_code));
            }
            Event::Machine(MachineEventKind::ExecFailed { exec, error }) if *exec == self.exec => {
                return exec_failure(call.tool, error);
            }
            Event::Machine(_) => {}
        }
        Ok(self.wait())
    }

    fn pass_on(&self, message: &ToDaemon, machine: &mut Machine, now: SimTime) {
        match message {
            ToDaemon::Input(bytes) => machine.write_stdin(now, self.exec, bytes, CauseId::NONE),
            ToDaemon::EndOfInput => machine.close_stdin(now, self.exec),
            ToDaemon::Resize { columns, rows } => {
                machine.resize(now, self.exec, (*columns, *rows), CauseId::NONE);
            }
            ToDaemon::Signal(signal) => {
                // The container may have ended meanwhile.
                let _too_late = self.main.map(|it| machine.signal(now, it, *signal, CauseId::NONE));
            }
            ToDaemon::Start(_) | ToDaemon::Woken => {}
        }
    }

    pub(super) fn abandon(&self, machine: &mut Machine, now: SimTime) {
        machine.hang_up(now, self.exec, CauseId::NONE);
    }
}

fn attach(call: &mut Call<'_>, forwards_signals: bool) {
    let sends_input = call.line.flags.interactive;
    let has_terminal = call.line.flags.tty;
    call.send(ToClient::Attach(Attachment { sends_input, has_terminal, forwards_signals }));
}

/// `-it` needs a terminal to read from.
pub(super) fn check_terminal(call: &mut Call<'_>) -> Result<(), Failure> {
    if !call.line.flags.tty || !call.line.flags.interactive || call.invocation.reads_terminal {
        return Ok(());
    }
    if call.tool == Tool::Docker {
        return Err(call.tool.error("the input device is not a TTY"));
    }

    call.eprintln(
        "WARN[0000] The input device is not a TTY. The --tty and --interactive flags might not work \
         properly",
    );
    Ok(())
}

pub(super) fn exec(call: &mut Call<'_>) -> Turn {
    let (tool, line) = (call.tool, call.line);
    let container = call.store().container(tool, &line.operands[0])?;
    if !container.is_running(call.machine) {
        return Err(tool.daemon_error(
            &format!("container {} is not running", container.id),
            "can only create exec sessions on running containers: container state improper",
        ));
    }
    check_terminal(call)?;

    let live = Some(StreamOptions { stdin: line.flags.interactive, tty: line.flags.tty });
    let config = ExecConfig { argv: line.operands[1..].to_vec(), live, ..ExecConfig::default() };
    let exec = call.machine.exec(call.now, container.run(), config, CauseId::NONE);
    attach(call, false);
    Ok(Attached { exec, main: None }.wait())
}

fn exec_failure(tool: Tool, error: &RuntimeError) -> Turn {
    // Otherwise the container has ended, and killed the command.
    let RuntimeError::Exec { reason, .. } = error else { return Ok(Outcome::Exit(137)) };

    let is_missing = reason.contains("not found") || reason.contains("no such file");
    let text = format!("exec failed: unable to start container process: {reason}");
    let text = tool.pick(
        format!("OCI runtime exec failed: {text}: unknown"),
        format!("Error: runc: {text}: {}", podman_class(is_missing)),
    );
    Err(Failure::new(if is_missing { 127 } else { 126 }, &text))
}

pub(super) fn logs(call: &mut Call<'_>) -> Turn {
    let (tool, line) = (call.tool, call.line);
    if line.flags.follow && line.flags.timestamps {
        return Err(Failure::not_modelled("logs with both --follow and --timestamps"));
    }

    let container = call.store().container(tool, &line.operands[0])?;
    let all = container.runs.iter().flat_map(|run| call.machine.logs(*run));
    let all: Vec<LogLine> = all.cloned().collect();
    // Anything but a count means all lines.
    let count = line.flags.tail.get().and_then(|count| count.parse().ok()).unwrap_or(all.len());

    let shown = &all[all.len().saturating_sub(count)..];
    for lines in shown.chunk_by(|one, next| one.stream == next.stream) {
        let text: String = lines.iter().map(|it| log_text(it, line.flags.timestamps)).collect();
        call.write(lines[0].stream, text.as_bytes());
    }

    let run = line.flags.follow.then_some(container.run());
    // A container that has ended has no more to say.
    match run.map(|run| call.machine.attach(call.now, run, false, CauseId::NONE)) {
        Some(Ok(exec)) => Ok(Attached { exec, main: None }.wait()),
        _ => Ok(Outcome::Exit(0)),
    }
}

fn log_text(line: &LogLine, has_time: bool) -> String {
    let time = if has_time { format_instant(line.at) + " " } else { String::new() };
    time + &line.text + line.ending()
}
