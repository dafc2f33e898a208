//! Parses the `pod-security.kubernetes.io/*` labels of a namespace.
//!
//! Source: `pod-security-admission/api/helpers.go`.

use std::collections::BTreeMap;
use std::fmt;

/// A Pod Security Standard, ordered by strictness.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Level {
    /// Unrestricted.
    Privileged,
    /// Prevents known container escapes.
    Baseline,
    /// Follows hardening best practices.
    Restricted,
}

/// The Kubernetes minor version whose rules apply; `LATEST` sorts after all others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Version(u32);

impl Version {
    pub(super) const LATEST: Self = Self(u32::MAX);

    pub(super) fn is_at_least(self, minor: u32) -> bool {
        self.0 >= minor
    }
}

/// A level and its version: `restricted:latest`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LevelVersion {
    pub(super) level: Level,
    pub(super) version: Version,
}

impl fmt::Display for LevelVersion {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let level = match self.level {
            Level::Privileged => "privileged",
            Level::Baseline => "baseline",
            Level::Restricted => "restricted",
        };
        match self.version {
            Version::LATEST => write!(formatter, "{level}:latest"),
            Version(minor) => write!(formatter, "{level}:v1.{minor}"),
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Policy {
    pub(super) enforce: LevelVersion,
    pub(super) warn: LevelVersion,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LabelError {
    pub(super) label: String,
    pub(super) value: String,
    pub(super) detail: &'static str,
}

impl Policy {
    /// Also returns an error for each invalid label. Source: `PolicyToEvaluate`.
    pub(super) fn from_labels(labels: &BTreeMap<String, String>) -> (Self, Vec<LabelError>) {
        let mut errors = Vec::new();
        let mut read = |mode: &str, fallback: Level| {
            let label = |suffix: &str| format!("pod-security.kubernetes.io/{mode}{suffix}");
            let mut report = |label: String, value: &str, detail| {
                errors.push(LabelError { label, value: value.into(), detail })
            };
            let level = labels.get(&label("")).map(|value| {
                parse_level(value).map_err(|detail| {
                    report(label(""), value, detail);
                    fallback
                })
            });
            let version = labels.get(&label("-version")).map(|value| {
                parse_version(value).unwrap_or_else(|detail| {
                    report(label("-version"), value, detail);
                    Version::LATEST
                })
            });
            (level, version)
        };

        // An invalid `enforce` label fails closed; invalid `audit` and `warn` labels fail open.
        let enforce = read("enforce", Level::Restricted);
        read("audit", Level::Privileged);
        let warn = read("warn", Level::Privileged);

        let level = |parsed: Option<Result<Level, Level>>| match parsed {
            Some(Ok(level) | Err(level)) => level,
            None => Level::Privileged,
        };
        let level_version = |(parsed, version): (Option<Result<Level, Level>>, Option<Version>)| {
            LevelVersion { level: level(parsed), version: version.unwrap_or(Version::LATEST) }
        };
        let mut policy = Self { enforce: level_version(enforce), warn: level_version(warn) };

        // Without a `warn` label, the warn level defaults to the enforce level.
        if warn.0.is_none() && matches!(enforce.0, Some(Ok(level)) if level > policy.warn.level) {
            policy.warn.level = policy.enforce.level;
            policy.warn.version = warn.1.unwrap_or(policy.enforce.version);
        }

        (policy, errors)
    }
}

fn parse_level(text: &str) -> Result<Level, &'static str> {
    match text {
        "privileged" => Ok(Level::Privileged),
        "baseline" => Ok(Level::Baseline),
        "restricted" => Ok(Level::Restricted),
        _ => Err("must be one of privileged, baseline, restricted"),
    }
}

fn parse_version(text: &str) -> Result<Version, &'static str> {
    let minor = text.strip_prefix("v1.").filter(|minor| *minor == "0" || !minor.starts_with('0'));
    match minor.and_then(|minor| minor.parse().ok()) {
        _ if text == "latest" => Ok(Version::LATEST),
        Some(minor) => Ok(Version(minor)),
        None => Err("must be \"latest\" or \"v1.x\""),
    }
}
