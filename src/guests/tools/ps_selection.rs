//! Which processes `ps` lists. Source: ps(1) of procps, "SIMPLE PROCESS SELECTION".

use podlab_machine::image::executable::Flavour;

use crate::ps::ProcessRow;
use crate::usage::CommandLine;

pub(crate) enum Selection {
    /// `-e`, `ax`, and always with busybox.
    All,
    /// `-p` and `-C`, each as a list with commas or spaces.
    Listed { pids: String, names: String },
    /// `a`
    WithTerminal,
    /// `x`
    OwnUser,
    /// BSD options such as `u`, without `a` or `x`.
    OwnUserWithTerminal,
    /// No option.
    OwnSession,
}

/// Who runs a process, and at which terminal.
#[derive(PartialEq, Eq)]
pub(crate) struct Session {
    user: String,
    terminal: Option<String>,
}

impl Session {
    pub(crate) fn of(row: &ProcessRow) -> Self {
        Self { user: row.user.clone(), terminal: row.terminal.clone() }
    }
}

impl Selection {
    /// BSD options have no dash, so `aux` is one of the `operands`.
    pub(crate) fn of(line: &CommandLine, operands: &[String], flavour: Flavour) -> Self {
        let pids = line.values("-p").join(",");
        let names = line.values("-C").join(",");
        if !pids.is_empty() || !names.is_empty() {
            return Self::Listed { pids, names };
        }
        if flavour == Flavour::Busybox || line.has("-e") {
            return Self::All;
        }

        let has = |letter: char| {
            line.has(&format!("-{letter}")) || operands.iter().any(|word| word.contains(letter))
        };
        match (has('a'), has('x')) {
            (true, true) => Self::All,
            (true, false) => Self::WithTerminal,
            (false, true) => Self::OwnUser,
            (false, false) if operands.is_empty() => Self::OwnSession,
            (false, false) => Self::OwnUserWithTerminal,
        }
    }

    /// `own` is the session of `ps` itself.
    pub(crate) fn includes(&self, row: &ProcessRow, own: Option<&Session>) -> bool {
        let is_own_user = own.is_some_and(|own| own.user == row.user);
        match self {
            Self::All => true,
            Self::Listed { pids, names } => {
                pids.split([',', ' ']).any(|pid| pid.parse() == Ok(row.pid))
                    || names.split([',', ' ']).any(|name| name == row.name)
            }
            Self::WithTerminal => row.terminal.is_some(),
            Self::OwnUser => is_own_user,
            Self::OwnUserWithTerminal => is_own_user && row.terminal.is_some(),
            Self::OwnSession => own == Some(&Session::of(row)),
        }
    }
}
