//! Drives a script from outside: its input, its output and signals.
//!
//! These are no [`Input`](crate::Input)s, so they are only for runs that keep no journal.

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};
use podlab_machine::fs::{Directory, Node};
use podlab_machine::kernel::descriptor::OpenKind;
use podlab_machine::kernel::exec::{SessionIo, StdinSink};
use podlab_machine::kernel::process::WaitReason;
use podlab_machine::{ExecId, Signal, SignalSender};

use super::{NAME, Workstation, WorkstationMut, new_machine};
use crate::state::Cluster;

const PROGRAM_FOLDERS: [&[&str]; 3] =
    [&["usr", "bin"], &["usr", "local", "bin"], &["etc", "profile.d"]];

impl Workstation<'_> {
    /// Whether a process waits for more of the script's standard input, which is still open.
    #[must_use]
    pub fn awaits_input(self, number: u64) -> bool {
        let Some(exec) = self.exec_of(number) else { return false };

        self.machine.sandboxes().any(|sandbox| {
            let io = sandbox.execs.get(&exec).map(|session| session.io);
            let Some(SessionIo::Streaming(Some(StdinSink::Pipe(open)))) = io else { return false };
            let Some(OpenKind::PipeWrite(pipe)) = sandbox.open.get(&open).map(|file| &file.kind)
            else {
                return false;
            };
            sandbox.processes.values().any(|process| process.waiting == WaitReason::Pipe(*pipe))
        })
    }

    fn exec_of(self, number: u64) -> Option<ExecId> {
        self.script(number)?.exec
    }
}

impl WorkstationMut<'_> {
    /// Signals the command of a session and all its descendants.
    pub(super) fn signal_session(&mut self, exec: ExecId, signal: Signal, now: SimTime) {
        let Some(container) = self.state.container else { return };
        self.machine.with_main_process(now, container, |_, kernel| {
            let Some(command) = kernel.exec_process(exec) else { return };
            for process in kernel.process_tree(command) {
                kernel.send_signal(process, signal, SignalSender::Kernel, CauseId::NONE);
            }
        });
    }
}

impl Cluster {
    /// Writes to the standard input of a script. No bytes close it.
    pub fn feed_script(&mut self, number: u64, bytes: &[u8]) {
        let Some(exec) = self.workstation().exec_of(number) else { return };
        let now = self.now;
        let machine = self.workstation_machine_mut();

        if bytes.is_empty() {
            machine.close_stdin(now, exec);
        } else {
            machine.write_stdin(now, exec, bytes, CauseId::NONE);
        }
        self.wake_workstation();
    }

    /// Signals a script's shell and all its descendants, as a terminal does.
    pub fn signal_script(&mut self, number: u64, signal: Signal) {
        let Some(exec) = self.workstation().exec_of(number) else { return };
        let now = self.now;
        self.workstation_mut().signal_session(exec, signal, now);
        self.wake_workstation();
    }

    /// Removes what a script has printed so far, which then does not count for its limit.
    pub fn take_script_output(&mut self, number: u64) -> Vec<u8> {
        let script = self.workstation.scripts.get_mut(&number);
        script.map(|script| Arc::make_mut(script).take_output()).unwrap_or_default()
    }

    /// Puts back the programs and the profile that the workstation came with. Other programs stay.
    pub fn restore_workstation_programs(&mut self) {
        let original = new_machine(NAME, self.workstation().machine.catalogue());
        let original = original.host_files();
        let root = self.workstation_machine_mut().host_files_mut();

        for folder in PROGRAM_FOLDERS {
            let Some(Node::Directory(programs)) = original.get(folder) else { continue };

            // A file or a link may have taken the place of a folder.
            for path in (1..=folder.len()).map(|length| &folder[..length]) {
                if !matches!(root.get(path), Some(Node::Directory(_))) {
                    root.put(path, Node::Directory(Directory::default()))
                        .expect("folders are above");
                }
            }
            for (name, program) in programs.iter() {
                root.put(&[folder, &[&**name]].concat(), program.clone())
                    .expect("folders are above");
            }
        }
    }
}
