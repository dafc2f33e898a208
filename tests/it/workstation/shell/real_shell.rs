//! Runs scripts in the host's real shells, in parallel.

use std::fs::{self, File};
use std::os::unix::fs::PermissionsExt;
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use super::{ScriptOutput, without_pids};
use crate::harness::{Judge, real};

const PARALLELISM: usize = 24;

pub(super) struct RealShell {
    program: PathBuf,
    name: &'static str,
    folder: tempfile::TempDir,
}

impl RealShell {
    pub(super) fn find(dialect: &str) -> Self {
        let (judge, name) = match dialect {
            "dash" => (Judge::Dash, "sh"),
            "bash" => (Judge::Bash, "bash"),
            _ => (Judge::Busybox, "sh"),
        };
        Self { program: real(judge), name, folder: tempfile::tempdir().unwrap() }
    }

    /// Runs each script in an empty directory; `sleep 1` lasts `scale` milliseconds.
    pub(super) fn run(&self, scripts: &[&str], scale: u32) -> Vec<ScriptOutput> {
        let tools = self.folder.path().join("tools");
        fs::create_dir_all(&tools).unwrap();
        let sleep = format!("#!/bin/sh\nexec /bin/sleep \"$(($1 * {scale}))e-3\"\n");
        if self.program.ends_with("busybox") {
            // Use busybox's applets, as its image does.
            let applets = Command::new(&self.program).arg("--list").output().unwrap();
            for applet in String::from_utf8(applets.stdout).unwrap().lines() {
                std::os::unix::fs::symlink(&self.program, tools.join(applet)).unwrap_or_default();
            }
            fs::remove_file(tools.join("sleep")).unwrap_or_default();
        }
        fs::write(tools.join("sleep"), sleep).unwrap();
        fs::set_permissions(tools.join("sleep"), fs::Permissions::from_mode(0o755)).unwrap();
        std::os::unix::fs::symlink(&self.program, tools.join(self.name)).unwrap_or_default();
        let mut results = Vec::new();
        for (group, scripts) in scripts.chunks(PARALLELISM).enumerate() {
            let started: Vec<(Child, PathBuf)> = scripts
                .iter()
                .enumerate()
                .map(|(index, script)| {
                    self.start(script, &tools, &format!("{scale}-{group}-{index}"))
                })
                .collect();
            let tools = format!("{}/", tools.display());
            results
                .extend(started.into_iter().map(|(child, folder)| finish(child, &folder, &tools)));
        }
        results
    }

    fn start(&self, script: &str, tools: &Path, name: &str) -> (Child, PathBuf) {
        let folder = self.folder.path().join(name);
        fs::create_dir_all(folder.join("work")).unwrap();
        let file = |name: &str| File::create(folder.join(name)).unwrap();
        // The parent may ignore signals, and a shell cannot trap a signal that was ignored on
        // entry.
        let child = Command::new("/usr/bin/env")
            .args(["--default-signal", self.name, "-c", script])
            .current_dir(folder.join("work"))
            .env_clear()
            .env("PATH", format!("{}:/usr/bin:/bin", tools.display()))
            .env("HOME", "/root")
            .stdin(Stdio::null())
            .stdout(file("out"))
            .stderr(file("err"))
            .spawn()
            .unwrap();
        (child, folder)
    }
}

fn finish(mut child: Child, folder: &Path, tools: &str) -> ScriptOutput {
    let status = child.wait().unwrap();
    let here = folder.join("work").display().to_string();
    let text = |name: &str| {
        String::from_utf8_lossy(&fs::read(folder.join(name)).unwrap())
            .replace(tools, "/bin/")
            .replace(&here, "/work")
    };
    let code = status.code().or(status.signal().map(|signal| 128 + signal));
    ScriptOutput { stdout: text("out"), stderr: without_pids(&text("err")), code }
}
