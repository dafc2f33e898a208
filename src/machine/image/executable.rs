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
