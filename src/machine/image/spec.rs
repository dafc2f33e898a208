//! The format of the image catalogue, which scenarios use as well.
//!
//! Texts marked *template* may hold `${hostname}`, `${ip}`, `${env:NAME}`, `${arg:NAME}` (the value
//! of `-NAME`, `--NAME`, `--NAME=value`, `-NAME value`), `${arg:1}` (a plain argument), and in
//! answers and request logs also `${path}`, `${method}`, `${query:NAME}`, `${from}`, `${status}`,
//! `${requests}` (answered so far), each with an optional default: `${env:PORT:-8080}`;
//! `${env:PORT:+set}` is `set` where there is a value and nothing where there is none.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::executable::{Dialect, Flavour};
pub use super::server::{BuiltinKind, DataServerKind};
pub use super::units::{Bytes, Span, Template, parse_bytes, parse_cpu, parse_duration};
use crate::signal::Signal;

/// One image with its tags.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ImageSpec {
    /// `nginx`, `podlab/web`, `registry.k8s.io/pause`.
    pub name: String,
    /// A one-sentence description.
    pub about: String,
    /// Other names of the same repository: `k8s.gcr.io/pause`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub aliases: Vec<String>,
    /// The tags that exist; each is an image of its own with its own digest.
    pub tags: Vec<String>,
    /// Further versions that exist, with a range for each number: `1.7-30.0-15`, `v2.0-9`. A tag
    /// may leave out the last numbers and add a revision, as in `3.5.1-0`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub versions: Vec<String>,
    /// Words that may follow a version or be a tag by themselves: `slim`, `alpine` (which has
    /// busybox and ash), `debian` (the names of its releases).
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub variants: Vec<String>,
    /// Whether the variant `alpine` has `/bin/bash`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub bash_on_alpine: bool,
    /// Compressed size in bytes.
    pub size: u64,
    /// The only CPU architecture that the image is built for (`arm64`); all when absent. A node
    /// with another architecture pulls the image but fails to run it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub architecture: Option<String>,
    /// The user name and password required to pull the image; none when absent.
    pub credentials: Option<Login>,
    /// Whether a placeholder runs in place of a container's command that the image does not have.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub stand_in: bool,
    /// `USER`
    pub user: String,
    /// Users beside root, by name, for `/etc/passwd`; each has a group of the same name and number.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub users: BTreeMap<String, u32>,
    /// `VOLUME`: folders that all may write, even with `readOnlyRootFilesystem`. Their content ends
    /// with the container.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub volumes: Vec<String>,
    /// `ENV`; `${tag}` stands for the number that the tag begins with.
    pub env: BTreeMap<String, String>,
    /// `WORKDIR`
    pub working_dir: String,
    /// `ENTRYPOINT`
    pub entrypoint: Vec<String>,
    /// `CMD`
    pub cmd: Vec<String>,
    /// `STOPSIGNAL`; TERM when absent.
    pub stop_signal: Option<Signal>,
    /// `EXPOSE`
    pub expose: Vec<u16>,
    /// The dialect of `/bin/sh`; the image has no shell when absent.
    pub shell: Option<Dialect>,
    /// Whether `/bin/bash` is there too.
    pub bash: bool,
    /// The flavour of the Unix tools in `/bin`; none when absent.
    pub tools: Option<Flavour>,
    /// The version of busybox, or `${tag}`; a recent one when absent. Before 1.29 `nslookup` asks
    /// the C library.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub busybox_version: String,
    /// Tools beyond the usual set, or the only ones when `tools` is absent: `curl`, `nslookup`,
    /// `/usr/local/bin/redis-cli`.
    pub extra_tools: Vec<String>,
    /// Files by path.
    pub files: BTreeMap<String, FileSpec>,
    /// Symbolic links by path, with their targets.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub links: BTreeMap<String, String>,
    /// Folders by path, empty, writable by all.
    pub directories: Vec<String>,
    /// Folders by path, empty, writable by root alone.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub root_directories: Vec<String>,
    /// What the image's own programs do.
    pub programs: Vec<ProgramSpec>,
}

/// A user name and a password.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Login {
    /// The user.
    pub username: String,
    /// The password.
    pub password: String,
}

/// A file of an image: its text, or text and permissions.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum FileSpec {
    /// A text file with permissions 644.
    Text(String),
    /// A file with a mode and an owner.
    Full(FullFileSpec),
}

/// A file with permissions.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct FullFileSpec {
    /// The content of the file.
    pub text: String,
    /// `"755"` makes a script executable.
    pub mode: String,
    /// Numeric owner.
    pub owner: u32,
}

/// What one program does.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ProgramSpec {
    /// The path of the executable: `/usr/sbin/nginx`.
    pub path: String,
    /// Lines written after its start.
    pub log: Vec<LogSpec>,
    /// Whether it then replaces itself by the command in its arguments, as `exec "$@"` in a script.
    pub then_arguments: bool,
    /// The command to prepend when the first argument starts with a dash, as entrypoint scripts do:
    /// `redis-server`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub options_for: String,
    /// Ports it listens on.
    pub listen: Vec<ListenSpec>,
    /// Signal handlers. Other signals have their default action, which PID 1 ignores.
    pub signals: BTreeMap<Signal, ReactionSpec>,
    /// Memory usage.
    pub memory: MemorySpec,
    /// CPU usage.
    pub cpu: CpuSpec,
    /// Makes the program exit after some time.
    pub ends: Option<EndSpec>,
    /// Template: one line per answered request.
    pub request_log: Option<String>,
    /// Whether it reaps orphaned processes when it is PID 1.
    pub reaps: bool,
    /// Makes the program a data server: with `redis` it reads its own options and files, listens
    /// and handles signals as Redis does. Of the other fields only the initial memory and the CPU
    /// usage apply.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keeps: Option<DataServerKind>,
    /// Code of podlab that reads the program's options and answers its requests. The other fields
    /// apply too, except routes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub builtin: Option<BuiltinKind>,
    /// The cluster component that the program stands for: podlab runs the logic of `metrics-server`
    /// while the program runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub component: Option<String>,
    /// Alternative behaviours selected by an argument, as in `agnhost netexec`; the first matching
    /// argument wins. `<file>` is for a first operand that names a file in the container.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub subcommands: BTreeMap<String, ProgramSpec>,
    /// Environment variables that must be set and non-empty for the program to start.
    pub requires_env: Vec<RequiredEnv>,
    /// A server that the program connects to at startup; it exits if the connection fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub needs: Option<NeedSpec>,
    /// Makes the program signal its running instance and exit, as `nginx -s quit` does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tells: Option<TellSpec>,
}

/// A server that must be reachable at startup.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct NeedSpec {
    /// Template of host and port: `${env:DB_HOST:-db}:5432`. An empty result skips the check.
    pub server: String,
    /// Template: printed to standard error if the connection fails.
    pub message: String,
    /// The exit code if the connection fails.
    pub exit: i32,
}

/// Signals that a control command sends to the running instance of the program.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct TellSpec {
    /// The signal for each accepted argument.
    pub signals: BTreeMap<String, Signal>,
    /// Template: printed to standard error for any other argument; the exit code is 1.
    pub unknown: String,
    /// Template: printed to standard error if no instance is running; the exit code is 1.
    pub missing: String,
}

/// An environment variable without which the program exits at once.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct RequiredEnv {
    /// Variable names, of which at least one must be set.
    pub any_of: Vec<String>,
    /// Printed to standard error if none is set.
    pub message: String,
    /// The exit code if none is set.
    pub exit: i32,
}

/// A line in the log.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct LogSpec {
    /// How long after the start.
    pub after: Span,
    /// Template of the line.
    pub text: String,
    /// Whether it goes to standard error.
    pub stderr: bool,
}

/// A port a program listens on.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ListenSpec {
    /// Template that ends in a port number: `80`, `${arg:listen:-:5678}`. With the prefix
    /// `127.0.0.1:` only the Pod itself can connect.
    pub port: Template,
    /// How long after the start; a duration or a template of one.
    pub after: Template,
    /// HTTP routes; the first match wins. None means a bare TCP server.
    pub routes: Vec<RouteSpec>,
    /// Template of the directory whose files are served when no route matches; a relative path
    /// starts at the working directory.
    pub document_root: Option<Template>,
    /// The body of the 404 response for a missing file; nginx's page when absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_found: Option<String>,
    /// Maximum concurrent requests, a number or a template of one; further requests wait. Unlimited
    /// when absent or empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub capacity: Option<Template>,
    /// Maximum waiting requests, a number or a template of one; further requests get 503. Unlimited
    /// when absent or empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub queue: Option<Template>,
    /// Closes a keep-alive connection after about this many requests, a number or a template of
    /// one. Never when absent or empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keepalive_requests: Option<Template>,
    /// Makes the port an admission webhook: the path of its rules file, which is read again for
    /// every review. A POST that matches no route is treated as an AdmissionReview.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admission: Option<String>,
}

/// An HTTP route and its response.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct RouteSpec {
    /// A path, or a path prefix if it ends in `*`.
    pub path: String,
    /// Only this method.
    pub method: Option<String>,
    /// The HTTP status; a number or a template of one.
    pub status: Template,
    /// Template of the response body.
    pub body: String,
    /// Response headers; the values are templates.
    pub headers: BTreeMap<String, String>,
    /// How long an answer takes; a duration or a template of one.
    pub latency: Template,
    /// Until this long after the start the answer is 503.
    pub ready_after: Template,
    /// The answer is 500 until the component behind the program is ready.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub when_ready: bool,
    /// From this long after the start the answer is 500.
    pub fails_after: Option<Template>,
    /// From this long after the start there is no answer at all: the program hangs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hangs_after: Option<Template>,
    /// Makes the program exit with this code after responding.
    pub exit: Option<i32>,
    /// Memory leaked by each request.
    pub leaks: Bytes,
}

impl Default for RouteSpec {
    fn default() -> Self {
        Self {
            path: "*".into(),
            method: None,
            status: Template("200".into()),
            body: String::new(),
            headers: BTreeMap::new(),
            latency: Template("2ms".into()),
            ready_after: Template::default(),
            when_ready: false,
            fails_after: None,
            hangs_after: None,
            exit: None,
            leaks: Bytes(0),
        }
    }
}

/// A signal handler.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ReactionSpec {
    /// Lines written at once, templates.
    pub log: Vec<String>,
    /// The exit code; the program keeps running when absent.
    pub exit: Option<i32>,
    /// The delay before the exit; a duration or a template of one.
    pub after: Template,
    /// Whether the program finishes its in-flight requests before it exits, and accepts no new
    /// ones.
    pub drain: bool,
    /// While draining, new requests are still answered.
    pub keep_listening: bool,
    /// The drain is cut off after this long; a duration or a template of one.
    pub drain_timeout: Option<Template>,
    /// Lines written just before the exit, templates.
    pub last_log: Vec<String>,
}

/// Memory over time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct MemorySpec {
    /// At the start; bytes or a template of them.
    pub start: Template,
    /// The size that memory grows to; constant when absent.
    pub grow_to: Option<Template>,
    /// The duration of the growth, which is linear.
    pub over: Template,
    /// How long after the start the growth begins.
    pub after: Template,
    /// Additional memory for each in-flight request.
    pub per_request: Bytes,
}

impl Default for MemorySpec {
    fn default() -> Self {
        Self {
            start: Template("4Mi".into()),
            grow_to: None,
            over: Template::default(),
            after: Template::default(),
            per_request: Bytes(0),
        }
    }
}

/// CPU usage.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct CpuSpec {
    /// Constant usage, as a CPU quantity (`250m`, `2`) or a template of one.
    pub idle: Template,
    /// CPU time per request.
    pub per_request: Span,
}

/// A scheduled exit.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct EndSpec {
    /// How long after the start; a duration or a template of one. An empty result means never.
    pub after: Template,
    /// The exit code; a number or a template of one.
    pub exit: Template,
    /// Lines written to standard error before the exit, templates.
    pub log: Vec<String>,
}
