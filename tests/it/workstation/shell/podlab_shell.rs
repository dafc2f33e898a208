//! Runs scripts in podlab's shell, each in a new container.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_machine::{
    Catalogue, ContainerConfig, ExecConfig, Machine, MachineConfig, MachineEventKind, SandboxConfig,
};

use super::{ScriptOutput, without_pids};

/// In simulated time.
const TIMEOUT_SECS: u64 = 60;

/// A machine that runs scripts.
pub(super) struct Sandbox {
    machine: Machine,
    now: SimTime,
    image: &'static str,
    shell: &'static str,
}

impl Sandbox {
    pub(super) fn new(dialect: &str) -> Self {
        let (image, shell) = match dialect {
            "dash" => ("debian", "sh"),
            "bash" => ("debian", "bash"),
            _ => ("busybox", "sh"),
        };
        Self::with_image(image, shell)
    }

    pub(super) fn with_image(image: &'static str, shell: &'static str) -> Self {
        let mut machine =
            Machine::new(MachineConfig::worker("node-1"), Arc::new(Catalogue::built_in().unwrap()));
        machine.preload_image(image).unwrap();
        Self { machine, now: SimTime::ZERO, image, shell }
    }

    /// Runs a script, not as PID 1, so that signals work as they do for the real one.
    pub(super) fn run(&mut self, script: &str) -> ScriptOutput {
        let none = CauseId::NONE;
        let sandbox = self.machine.run_sandbox(self.now, SandboxConfig::default(), none).unwrap();
        let config = ContainerConfig {
            image: self.image.into(),
            command: vec!["sleep".into(), "1000000".into()],
            working_dir: Some("/work".into()),
            env: vec![("HOME".into(), "/root".into())],
            ..ContainerConfig::default()
        };
        let container = self.machine.create_container(self.now, sandbox, config, none).unwrap();
        self.machine.start_container(self.now, container, none).unwrap();
        let argv = vec![self.shell.into(), "-c".into(), script.into()];
        let exec = self.machine.exec(
            self.now,
            container,
            ExecConfig { argv, ..ExecConfig::default() },
            none,
        );
        let end = self.now + SimDuration::from_secs(TIMEOUT_SECS);
        let mut result = None;
        while result.is_none()
            && let Some(at) = self.machine.next_at().filter(|at| *at <= end)
        {
            self.now = self.now.max(at);
            result =
                self.machine.advance(self.now).into_iter().find_map(|event| match event.what {
                    MachineEventKind::ExecFinished {
                        exec: done,
                        stdout,
                        stderr,
                        exit_code,
                        ..
                    } if done == exec => {
                        let text = |bytes: Vec<u8>| String::from_utf8_lossy(&bytes).into_owned();
                        Some(ScriptOutput {
                            stdout: text(stdout),
                            stderr: without_pids(&text(stderr)),
                            code: Some(exit_code),
                        })
                    }
                    _ => None,
                });
        }
        self.machine.remove_sandbox(self.now, sandbox, none);
        result.unwrap_or_else(|| ScriptOutput {
            stdout: "never ended\n".into(),
            stderr: String::new(),
            code: None,
        })
    }
}
