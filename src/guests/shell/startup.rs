//! The files that bash reads before its first command. Source: bash(1) of Ubuntu, "Invocation".

use podlab_machine::fs::{Errno, path};
use podlab_machine::guest::write_line;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use crate::builtin::Outcome;
use crate::expand::Memo;
use crate::readline::Work;
use crate::start::read_script;
use crate::{Shell, parse};

pub(crate) const VERSION: &str = "5.2.15(1)-release";

/// What the command line says about them, and its other options that only bash has.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Startup {
    /// `-l`, `--login`
    pub(crate) is_login: bool,
    /// `-i`
    pub(crate) is_interactive: bool,
    /// Whether the commands come from the standard input.
    pub(crate) reads_stdin: bool,
    /// `--noprofile`
    pub(crate) skips_profile: bool,
    /// `--norc`
    pub(crate) skips_rc: bool,
    /// `--rcfile`
    pub(crate) rc_file: Option<String>,
    /// `--version`
    pub(crate) prints_version: bool,
    /// `-O` and `+O`: the names, and whether they are turned on.
    pub(crate) shopts: Vec<(String, bool)>,
    /// The options that are not modelled.
    pub(crate) other_options: Vec<String>,
    /// The first option that the shell does not have. It ends dash and ash too.
    pub(crate) invalid_option: Option<String>,
    /// `-c` without a text, as when a container has `command` but no `args`.
    pub(crate) lacks_command: bool,
}

/// Of these names, the first that exists is read.
#[derive(Clone, Debug)]
pub(crate) struct StartupFile(Vec<String>);

impl StartupFile {
    fn of(names: &[&str]) -> Self {
        Self(names.iter().map(|name| (*name).to_owned()).collect())
    }
}

impl Shell {
    pub(crate) fn start_up(&mut self, startup: Startup, host: HostPid, kernel: &mut Kernel<'_>) {
        if let Some(code) = self.apply_options(&startup, host, kernel) {
            return self.exit(code, host, kernel);
        }

        let terminal =
            crate::open_descriptor(0, host, kernel).and_then(|it| kernel.terminal_of(it));
        if startup.is_interactive || (startup.reads_stdin && terminal.is_some()) {
            self.become_interactive(host, kernel);
            self.enable_readline();
        }

        // Under the name `sh` it reads only what a POSIX shell does.
        let argv = kernel.sandbox.processes.get(&host).map(|process| &process.argv);
        let called = argv.and_then(|argv| argv.first()).map_or("", |name| path::base_name(name));
        let is_sh = called.trim_start_matches('-') == "sh";

        let mut files = Vec::new();
        if startup.is_login && !startup.skips_profile {
            let own = ["~/.bash_profile", "~/.bash_login", "~/.profile"];
            files.push(StartupFile::of(&["/etc/profile"]));
            files.push(StartupFile::of(if is_sh { &own[2..] } else { &own[..] }));
        }
        if !self.state.is_interactive && !is_sh {
            files.extend(self.environment_file(host, kernel));
        } else if !(startup.is_login || startup.skips_rc || is_sh) {
            files.push(StartupFile::of(&["/etc/bash.bashrc"]));
            files.push(StartupFile::of(&[startup.rc_file.as_deref().unwrap_or("~/.bashrc")]));
        }
        self.frames.extend(files.into_iter().rev().map(|it| Work::StartupFile(it).into_frame()));
    }

    /// Returns the exit code, if they end the shell.
    fn apply_options(
        &mut self,
        startup: &Startup,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<i32> {
        let called = kernel.sandbox.processes.get(&host).and_then(|own| own.argv.first());
        let shell = called.map_or("sh", String::as_str);
        if let Some(option) = &startup.invalid_option {
            let line = match self.state.dialect {
                Dialect::Bash => format!("{shell}: {option}: invalid option"),
                Dialect::Dash => format!("{shell}: 0: Illegal option {option}"),
                Dialect::Ash => format!("{shell}: illegal option {option}"),
            };
            write_line(host, 2, &line, kernel);
            return Some(2);
        }
        if startup.lacks_command {
            let text = self.state.by_dialect(
                "0: -c requires an argument",
                "-c: option requires an argument",
                "-c requires an argument",
            );
            let line = format!("{shell}: {text}");
            write_line(host, 2, &line, kernel);
            return Some(2);
        }
        if startup.prints_version {
            let line = format!("GNU bash, version {VERSION} (x86_64-pc-linux-gnu)");
            write_line(host, 1, &line, kernel);
            return Some(0);
        }
        for option in &startup.other_options {
            write_line(host, 2, &format!("podlab: its bash does not model {option}"), kernel);
        }

        for (name, is_on) in &startup.shopts {
            let argv = ["shopt", if *is_on { "-s" } else { "-u" }, name].map(str::to_owned);
            if let Outcome::Done { status, err, .. } = self.run_builtin(&argv, host, kernel) {
                Self::write_stderr(&err, host, kernel);
                if status != 0 {
                    return Some(2);
                }
            }
        }
        None
    }

    /// `BASH_ENV`, with its variables expanded.
    fn environment_file(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<StartupFile> {
        let word = parse::quoted_text(&self.state.value("BASH_ENV")?)?;
        let name = self.expander(&mut Memo::new(), host, kernel).text(&word).ok()?;
        (!name.is_empty()).then(|| StartupFile(vec![name]))
    }

    pub(crate) fn read_startup_file(
        &mut self,
        file: &StartupFile,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let home = self.state.value("HOME").unwrap_or_default();
        let directory = crate::working_directory(host, kernel);
        let mut paths = file.0.iter().map(|name| match name.strip_prefix("~/") {
            Some(below) => path::absolute("/", &format!("{home}/{below}")),
            None => path::absolute(&directory, name),
        });
        let Some(found) = paths.find(|path| exists(path, host, kernel)) else { return };

        match self.run_builtin(&[".".to_owned(), found], host, kernel) {
            Outcome::Push(frames) => self.frames.extend(frames),
            Outcome::Done { err, .. } => Self::write_stderr(&err, host, kernel),
            outcome => unreachable!("`.` has given bash {outcome:?}"),
        }
    }
}

/// One that may not be read is passed over, as is the home of another user.
fn exists(file: &str, host: HostPid, kernel: &mut Kernel<'_>) -> bool {
    matches!(read_script(file, host, kernel), Ok(_) | Err(Errno::IsDirectory))
}
