//! Runs the real kubectl in a pseudo-terminal.

use std::io::{Read, Write};
use std::sync::mpsc;
use std::time::{Duration, Instant};

use portable_pty::{PtySize, native_pty_system};

use super::{CommandOutput, ServedCluster};
use crate::harness::isolated_in_terminal;

const SIZE: PtySize = PtySize { rows: 24, cols: 80, pixel_width: 0, pixel_height: 0 };
const TIMEOUT: Duration = Duration::from_secs(60);

impl ServedCluster {
    /// `keys` holds (cue, input) pairs, in order: each input is typed once its cue appears in the
    /// output.
    pub(super) fn in_terminal(&self, line: &str, keys: &[(&str, &str)]) -> CommandOutput {
        let pair = native_pty_system().openpty(SIZE).unwrap();
        let mut command = isolated_in_terminal("sh");
        command.args(["-c", &format!("exec \"$KUBECTL\" {line}")]);
        for (name, value) in self.env_vars() {
            command.env(name, value);
        }
        command.cwd(self.folder.path());
        let mut child = pair.slave.spawn_command(command).unwrap();
        drop(pair.slave);
        let mut output = pair.master.try_clone_reader().unwrap();
        let mut input = pair.master.take_writer().unwrap();
        let (sender, chunks) = mpsc::channel();
        std::thread::spawn(move || {
            let mut chunk = [0; 4096];
            while let Ok(count @ 1..) = output.read(&mut chunk) {
                if sender.send(chunk[..count].to_vec()).is_err() {
                    return;
                }
            }
        });
        let started = Instant::now();
        let mut out = String::new();
        let mut seen = 0;
        let mut keys = keys.iter();
        let mut next = keys.next();
        loop {
            match chunks.recv_timeout(TIMEOUT.saturating_sub(started.elapsed())) {
                Ok(chunk) => out.push_str(&String::from_utf8_lossy(&chunk)),
                Err(mpsc::RecvTimeoutError::Disconnected) => break,
                Err(mpsc::RecvTimeoutError::Timeout) => {
                    drop(child.kill());
                    panic!("kubectl {line}\ndoes not end; it waits for {next:?} and said:\n{out}");
                }
            }
            while let Some((cue, typed)) = next
                && let Some(at) = out[seen..].find(cue)
            {
                seen += at + cue.len();
                input.write_all(typed.as_bytes()).unwrap();
                next = keys.next();
            }
        }
        assert!(next.is_none(), "kubectl {line}\nnever said {next:?}:\n{out}");
        CommandOutput { out, code: i32::try_from(child.wait().unwrap().exit_code()).unwrap() }
    }
}
