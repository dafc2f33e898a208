//! Where the real programs are that tests compare podlab with. Both `#[needs]` and the tests
//! compile this file, so that they look in the same places.
#![expect(clippy::disallowed_methods, reason = "tests look at the machine that they run on")]

use std::env;
use std::path::PathBuf;

/// Something that a test needs from the machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Judge {
    Kubectl,
    Helm,
    Jq,
    /// The folder of `pg_ctl`.
    Postgres,
    /// The folder of the browser version. Its tests also start Node and Chromium.
    Site,
    Dash,
    Bash,
    Busybox,
}

impl Judge {
    pub(crate) fn find(self) -> Option<PathBuf> {
        match self {
            // Other versions print other texts, so those in `PATH` are not used.
            Self::Kubectl => named_by("KUBECTL"),
            Self::Helm => named_by("HELM"),
            Self::Jq => named_by("JQ"),
            Self::Postgres => named_by("PODLAB_POSTGRES"),
            Self::Site => named_by("PODLAB_SITE"),
            Self::Dash => linux_shell("dash"),
            Self::Bash => linux_shell("bash"),
            Self::Busybox => linux_shell("busybox"),
        }
    }

    /// What is missing, and how to get it.
    pub(crate) fn advice(self) -> &'static str {
        match self {
            Self::Kubectl => "needs kubectl 1.34, named by KUBECTL",
            Self::Helm => "needs helm 4.2, named by HELM",
            Self::Jq => "needs jq 1.7, named by JQ",
            Self::Postgres => "needs PODLAB_POSTGRES, the folder of pg_ctl",
            Self::Site => "needs `node web/build.mjs` and PODLAB_SITE=target/site",
            Self::Dash => "needs /usr/bin/dash on Linux",
            Self::Bash => "needs /usr/bin/bash on Linux",
            Self::Busybox => "needs /usr/bin/busybox on Linux",
        }
    }
}

fn named_by(variable: &str) -> Option<PathBuf> {
    env::var_os(variable).map(PathBuf::from)
}

/// The scripts also compare the tools that a shell starts, and only Linux has those of the images.
fn linux_shell(name: &str) -> Option<PathBuf> {
    let path = PathBuf::from("/usr/bin").join(name);
    (cfg!(target_os = "linux") && path.exists()).then_some(path)
}
