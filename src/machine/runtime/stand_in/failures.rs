//! Keeps a script from failing for lack of what podlab has skipped.
//!
//! `npm ci && mv node_modules /` is right, although there is nothing to move. Which files a real
//! program makes cannot be known, so the complaint of the command that failed decides.

use std::sync::Arc;

use super::has_skipped;
use crate::cri::LogStream;
use crate::fs::path;
use crate::image::start_file;
use crate::kernel::process::ExitStatus;
use crate::kernel::run::Step;
use crate::kernel::{Container, HostPid, Kernel};

/// The tools that change an image. Scripts run them for their effect, and not to ask a question.
const CHANGING: &str = "addgroup adduser apk apt apt-get chgrp chmod chown cp find gpg groupadd \
    gunzip gzip install ln md5sum mkdir mv openssl rm rmdir sed sha1sum sha256sum sha512sum tar \
    tee touch useradd";
/// How shells and tools say that a file is missing, and that they may not do something.
const MISSING: [&str; 5] = ["No such file", "can't cd", "can't open", "cannot open", "nonexistent"];
const REFUSED: [&str; 6] =
    ["denied", "not permitted", "Read-only", "Unable to locate", "in use", "exists"];
/// These fail without a word if a file is missing.
const SEARCHES: [&str; 6] = ["test -d", "test -e", "test -f", "test -x", "which ", "command -v"];
/// Where a real base has many more files than its description.
const SYSTEM_FOLDERS: &str = "/etc/ /lib/ /usr/bin/ /usr/lib /usr/local/etc/ /usr/local/lib/ \
    /usr/local/tomcat/ /usr/share/ /var/cache/ /var/lib/ /var/log/";

impl Kernel<'_> {
    /// What a process does in place of exiting with this status.
    pub(crate) fn step_at_exit(&mut self, host: HostPid, status: ExitStatus) -> Step {
        let instead = match (status, self.container_of(host)) {
            (ExitStatus::Code(code), Some(container)) if container.may_have_gaps() => {
                if container.stand_ins.build.is_some() {
                    self.go_on_building(host, code)
                } else {
                    self.go_on_serving(host, code)
                }
            }
            _ => None,
        };
        instead.unwrap_or(Step::Exit(status))
    }

    fn go_on_building(&mut self, host: HostPid, code: i32) -> Option<Step> {
        let container = self.container_of(host).filter(|_| code != 0)?;
        let name = self.sandbox.processes.get(&host)?.name();
        let is_changing = CHANGING.split(' ').any(|tool| tool == name);
        let complaint = container.last_line();

        let lacks_files = container.knowledge().lacks_files();
        let is_silent_search = complaint.is_empty()
            && container.argv.iter().any(|word| SEARCHES.iter().any(|it| word.contains(it)));
        let is_missing = is_silent_search || MISSING.iter().any(|text| complaint.contains(text));
        let is_gap = complaint.contains("podlab")
            || is_missing && (lacks_files || names_system_file(complaint))
            || is_changing && lacks_files && !REFUSED.iter().any(|text| complaint.contains(text));
        if !is_gap || !is_changing && container.init != Some(host) {
            return None;
        }

        let line = format!(
            "podlab: {name} may have failed only for what podlab leaves out, so the build goes on.\n"
        );
        self.write_log(container.id, LogStream::Stderr, line.as_bytes());
        super::note_skipped(self, host);
        Some(Step::exit(0))
    }

    /// A stand-in takes over from a start script that has not got as far as a server.
    fn go_on_serving(&mut self, host: HostPid, code: i32) -> Option<Step> {
        let container = self.container_of(host)?;
        let process = self.sandbox.processes.get(&host)?;
        let is_start_script = container.init == Some(host)
            && process.body.is_command()
            && container.knowledge().lacks_files()
            && container.signal_records.is_empty()
            && !container.config.stdin
            && !container.stand_ins.has_served;

        let complaint = container.last_line();
        // A volume has what the user has put there.
        let is_in_volume = container.config.mounts.iter().any(|it| complaint.contains(&it.path));
        let mut left_out = container.image.spec.programs.iter().filter_map(start_file::lacked_by);
        let is_mistake = is_in_volume || left_out.any(|it| complaint.contains(path::base_name(it)));
        let is_gap = match code {
            0 => has_skipped(container) && !container.expectations().completes,
            _ => MISSING.iter().any(|text| complaint.contains(text)) && !is_mistake,
        };
        if !is_start_script || !is_gap {
            return None;
        }

        let (argv, env) = (Arc::clone(&process.argv), Arc::clone(&process.env));
        let command = self.serving_stand_in(container.id, argv, process.cause);
        self.load_command(host, command, env);
        Some(Step::Exec)
    }
}

impl Container {
    fn last_line(&self) -> &str {
        self.log.lines().next_back().map_or("", |line| &line.text)
    }
}

fn names_system_file(complaint: &str) -> bool {
    // The first word is the name of the tool, which may be a path too.
    let mut words = complaint.split([' ', '\'']).skip(1);
    words.any(|word| SYSTEM_FOLDERS.split(' ').any(|folder| word.starts_with(folder)))
}
