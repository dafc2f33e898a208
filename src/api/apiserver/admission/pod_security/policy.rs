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
    pub(super) audit: LevelVersion,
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
        // An invalid `enforce` label fails closed; invalid `audit` and `warn` labels fail open.
        let mut errors = Vec::new();
        let enforce = ModeLabels::read(labels, "enforce", Level::Restricted, &mut errors);
        let audit = ModeLabels::read(labels, "audit", Level::Privileged, &mut errors);
        let warn = ModeLabels::read(labels, "warn", Level::Privileged, &mut errors);
        let mut policy = Self {
            enforce: enforce.or_defaults(),
            audit: audit.or_defaults(),
            warn: warn.or_defaults(),
        };

        // Without a `warn` label, the warn level defaults to a valid enforce level.
        if warn.level.is_none()
            && enforce.is_level_valid
            && policy.enforce.level > policy.warn.level
        {
            policy.warn.level = policy.enforce.level;
            policy.warn.version = warn.version.unwrap_or(policy.enforce.version);
        }

        (policy, errors)
    }
}

/// The two labels of one mode; `None` where a label is absent.
struct ModeLabels {
    level: Option<Level>,
    is_level_valid: bool,
    version: Option<Version>,
}

impl ModeLabels {
    /// `fallback` stands in for an invalid level, and `latest` for an invalid version.
    fn read(
        labels: &BTreeMap<String, String>,
        mode: &str,
        fallback: Level,
        errors: &mut Vec<LabelError>,
    ) -> Self {
        let mut read = Self { level: None, is_level_valid: false, version: None };

        let label = format!("pod-security.kubernetes.io/{mode}");
        if let Some(value) = labels.get(&label) {
            let parsed = parse_level(value);
            read.level = Some(parsed.unwrap_or(fallback));
            read.is_level_valid = parsed.is_ok();
            errors.extend(parsed.err().map(|detail| LabelError {
                label,
                value: value.clone(),
                detail,
            }));
        }

        let label = format!("pod-security.kubernetes.io/{mode}-version");
        if let Some(value) = labels.get(&label) {
            let parsed = parse_version(value);
            read.version = Some(parsed.unwrap_or(Version::LATEST));
            errors.extend(parsed.err().map(|detail| LabelError {
                label,
                value: value.clone(),
                detail,
            }));
        }

        read
    }

    fn or_defaults(&self) -> LevelVersion {
        LevelVersion {
            level: self.level.unwrap_or(Level::Privileged),
            version: self.version.unwrap_or(Version::LATEST),
        }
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
    if text == "latest" {
        return Ok(Version::LATEST);
    }

    let minor = text.strip_prefix("v1.").filter(|minor| *minor == "0" || !minor.starts_with('0'));
    let minor = minor.and_then(|minor| minor.parse().ok());
    minor.map(Version).ok_or("must be \"latest\" or \"v1.x\"")
}
