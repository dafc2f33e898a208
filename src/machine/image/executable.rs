//! Executable files in images: shells, Unix tools and catalogue programs.

use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::spec::ProgramSpec;

/// A shell dialect. Dialects differ in their messages and in when they `exec` a command instead of
/// forking.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Dialect {
    /// `sh` of Debian and Ubuntu (measured: dash 0.5.12).
    Dash,
    /// bash (measured: 5.2).
    Bash,
    /// `sh` of busybox and Alpine (measured: 1.35).
    Ash,
}

/// The implementation of an image's Unix tools. Flavours differ in their messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Flavour {
    /// The busybox multi-call binary.
    Busybox,
    /// GNU coreutils, grep, procps.
    Gnu,
}

/// A Unix tool that podlab models.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tool {
    /// `ls`
    pub name: Arc<str>,
    pub flavour: Flavour,
}

/// What runs when a file is executed.
#[derive(Clone, Debug, PartialEq)]
pub enum Executable {
    Shell(Dialect),
    Tool(Tool),
    /// A program of the catalogue.
    Program(Arc<ProgramSpec>),
}

/// Modelled tools of both flavours. `sh` comes from the image's `shell`.
const COMMON: &[&str] = &[
    "[",
    "awk",
    "base64",
    "basename",
    "cat",
    "chmod",
    "chown",
    "chroot",
    "cmp",
    "comm",
    "cp",
    "cut",
    "date",
    "dd",
    "df",
    "diff",
    "dirname",
    "du",
    "echo",
    "egrep",
    "env",
    "expr",
    "fallocate",
    "false",
    "fgrep",
    "find",
    "fold",
    "grep",
    "head",
    "hostname",
    "id",
    "ln",
    "ls",
    "md5sum",
    "mkdir",
    "mktemp",
    "mount",
    "mv",
    "nl",
    "nohup",
    "nproc",
    "od",
    "paste",
    "printenv",
    "printf",
    "pwd",
    "readlink",
    "realpath",
    "rev",
    "rm",
    "rmdir",
    "sed",
    "seq",
    "sha1sum",
    "sha256sum",
    "sha512sum",
    "sleep",
    "sort",
    "split",
    "stat",
    "sync",
    "tac",
    "tail",
    "tar",
    "tee",
    "test",
    "timeout",
    "touch",
    "tr",
    "true",
    "truncate",
    "uname",
    "uniq",
    "unshare",
    "wc",
    "which",
    "whoami",
    "xargs",
    "yes",
];

/// Additional tools in busybox.
const BUSYBOX: &[&str] = &[
    "free", "hexdump", "ifconfig", "ip", "kill", "killall", "nc", "netstat", "nslookup", "pgrep",
    "pidof", "ping", "pkill", "ps", "sysctl", "top", "wget",
];

/// Additional tools in a slim GNU image.
const GNU: &[&str] = &["getent", "join"];

impl Flavour {
    /// The tools that an image of this family has.
    pub fn tools(self) -> impl Iterator<Item = &'static str> {
        let extra = match self {
            Self::Busybox => BUSYBOX,
            Self::Gnu => GNU,
        };
        COMMON.iter().chain(extra).copied()
    }
}
