//! `podlab classroom` and PostgreSQL as processes on loopback.

use std::ffi::OsStr;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Command, Stdio};
use std::sync::LazyLock;

use serde_json::Value;
use tempfile::TempDir;
use tokio::runtime::Runtime;

use podlab_class_server::client::{Address, Client};
use podlab_class_server::tls::Trust;
use podlab_classroom::protocol::PODLAB_VERSION;

use crate::harness::{Judge, isolated, program, real};

pub(super) const LESSON: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/classroom/lesson.yaml");
pub(super) const EXAM: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/classroom/exam.yaml");
pub(super) const TASKS: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/classroom/tasks.yaml");
/// An option that says only what the default is.
pub(super) const NO_FIRST_LESSON: &str = "--class=default";
pub(super) static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| Runtime::new().unwrap());

pub(crate) struct Server {
    pub child: Child,
    pub greeting: String,
    arguments: Vec<String>,
    folder: PathBuf,
    _output: BufReader<ChildStdout>,
}

impl Server {
    pub(crate) fn start(folder: &Path, arguments: &[&str]) -> Self {
        Self::at("127.0.0.1:0", folder, arguments.iter().map(ToString::to_string).collect())
    }

    /// The programme begins with `lesson.yaml` of the folder if there is one, and else with
    /// [`LESSON`]. [`NO_FIRST_LESSON`] as the first argument leaves both out.
    fn command(address: &str, folder: &Path, arguments: &[impl AsRef<OsStr>]) -> Command {
        let own = folder.join("lesson.yaml");
        let first = if own.exists() { &own } else { Path::new(LESSON) };
        let is_whole = arguments.first().is_some_and(|it| it.as_ref() == NO_FIRST_LESSON);
        let mut command = isolated(program());
        command
            .args(["classroom", "--lang", "en", "--listen", address])
            .args((!is_whole).then_some(first))
            .args(arguments)
            .env("PODLAB_DATA", folder);
        command.stdin(Stdio::null()).stdout(Stdio::piped());
        command
    }

    /// The error of a start that has to fail.
    pub(super) fn refusal(folder: &Path, arguments: &[&str]) -> String {
        let mut command = Self::command("127.0.0.1:0", folder, arguments);
        let mut child = command.stderr(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
        if lines.any(|line| line.unwrap().starts_with("Address")) {
            child.kill().unwrap();
        }

        let output = child.wait_with_output().unwrap();
        assert_eq!(output.status.code(), Some(2), "the start was not refused");
        String::from_utf8(output.stderr).unwrap()
    }

    pub(super) fn at(address: &str, folder: &Path, arguments: Vec<String>) -> Self {
        let mut child = Self::command(address, folder, &arguments).spawn().unwrap();
        let mut output = BufReader::new(child.stdout.take().unwrap());
        let mut greeting = String::new();
        while !greeting.contains("Its names and inputs") {
            assert!(output.read_line(&mut greeting).unwrap() > 0, "{greeting}");
        }
        Self { child, greeting, arguments, folder: folder.to_owned(), _output: output }
    }

    pub(super) fn kill(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }

    pub(super) fn restart(&mut self) {
        self.kill();
        *self = Self::at(self.socket(), &self.folder, self.arguments.clone());
    }

    pub(crate) fn printed(&self, label: &str) -> &str {
        self.greeting
            .lines()
            .find_map(|line| line.strip_prefix(label)?.split_whitespace().next())
            .unwrap()
    }

    pub(super) fn socket(&self) -> &str {
        self.printed("Address").split('/').nth(2).unwrap()
    }

    pub(crate) fn teacher_secret(&self) -> &str {
        self.printed("Teacher").split_once("#teach=").unwrap().1
    }

    pub(super) fn client(&self) -> Client {
        self.client_through(self.socket())
    }

    pub(super) fn client_through(&self, socket: &str) -> Client {
        Client::new(
            Address::parse(socket).unwrap(),
            Trust::Fingerprint(self.printed("Certificate").to_owned()),
        )
        .unwrap()
    }

    pub(super) fn join(&self, name: &str) -> String {
        RUNTIME.block_on(self.client().join(self.printed("Code"), name)).unwrap()
    }

    /// Null is a GET. A request that names no version of podlab gets the server's.
    pub(crate) fn request(&self, path: &str, secret: &str, mut body: Value) -> (u16, String) {
        if let Some(fields) = body.as_object_mut() {
            fields.entry("podlab").or_insert(PODLAB_VERSION.into());
        }
        let path = path.trim_start_matches(self.printed("Address"));
        RUNTIME
            .block_on(self.client().request(
                path,
                secret,
                (!body.is_null()).then(|| body.to_string()),
            ))
            .unwrap()
    }

    pub(crate) fn page(&self, label: &str, file: &str) -> String {
        self.request(&format!("{}{file}", self.printed(label)), "", Value::Null).1
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Listens on a Unix socket in its own folder.
pub(super) struct Postgres {
    programs: PathBuf,
    pub folder: TempDir,
}

impl Postgres {
    pub(super) fn start() -> Self {
        let postgres =
            Self { programs: real(Judge::Postgres), folder: tempfile::tempdir().unwrap() };
        postgres.control("init -o '--no-sync --username=podlab --encoding=UTF8 --locale=C'");
        postgres.control("start -o \"-k $PWD -h ''\"");
        postgres
    }

    pub(super) fn control(&self, words: &str) {
        self.run(&format!("\"$0\"/pg_ctl -D data -l log {words}"));
    }

    /// Runs a command in the folder, as its owner; `$0` is the folder of the programs.
    pub(super) fn run(&self, command: &str) {
        // PostgreSQL refuses to run as root.
        let script = format!(
            "[ $(id -u) = 0 ] && as='runuser -u nobody --' && chown -fR nobody .; $as {command}"
        );
        let output = Command::new("sh")
            .args(["-c", &script])
            .arg(&self.programs)
            .current_dir(&self.folder)
            .output()
            .unwrap();
        assert!(output.status.success(), "{output:?}");
    }

    pub(super) fn sql(&self, statements: &str) {
        self.run(&format!(
            "\"$0\"/psql -h \"$PWD\" -U podlab -d postgres -v ON_ERROR_STOP=1 -c \"{statements}\""
        ));
    }

    pub(super) fn url(&self) -> String {
        format!("postgres:///postgres?user=podlab&host={}", self.folder.path().display())
    }
}

impl Drop for Postgres {
    fn drop(&mut self) {
        self.control("stop -m immediate");
    }
}
