//! The flags of the audit log. Source: `apiserver/pkg/server/options/audit.go`.

use super::policy::Policy;
use crate::options::Flags;

/// Where the audit log goes, and how much of it is kept. The server's driver writes the files.
#[derive(Clone, Debug)]
pub struct LogOptions {
    /// A path in the container, or `-` for standard output.
    pub path: String,
    /// The size at which the file is rotated; 0 for never.
    pub megabytes_max: u64,
    /// How many rotated files are kept; 0 for all.
    pub backups_max: u64,
    /// How long rotated files are kept; 0 for ever.
    pub days_max: u64,
    pub(super) format: Format,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    Json,
    Legacy,
}

/// Nothing is logged unless both are given.
#[derive(Clone, Debug, Default)]
pub(crate) struct Options {
    pub(crate) log: Option<LogOptions>,
    pub(super) policy: Option<Policy>,
}

impl LogOptions {
    /// Fails for a value of the wrong type, and adds to `errors` what is wrong beyond that.
    pub(crate) fn parse(
        flags: &Flags<'_>,
        errors: &mut Vec<String>,
    ) -> Result<Option<Self>, String> {
        let mut negative = Vec::new();
        let days_max = limit(flags, "audit-log-maxage", 366, &mut negative)?;
        let backups_max = limit(flags, "audit-log-maxbackup", 100, &mut negative)?;
        let megabytes_max = limit(flags, "audit-log-maxsize", 100, &mut negative)?;
        let Some(path) = flags.path("audit-log-path") else { return Ok(None) };

        let format = match flags.last("audit-log-format") {
            None | Some("json") => Format::Json,
            Some("legacy") => Format::Legacy,
            Some(other) => {
                errors.push(format!(
                    "invalid audit log format {other}, allowed formats are \"legacy,json\""
                ));
                Format::Json
            }
        };
        errors.append(&mut negative);
        Ok(Some(Self { path: path.to_owned(), megabytes_max, backups_max, days_max, format }))
    }
}

impl Options {
    pub(crate) fn load(log: Option<LogOptions>, flags: &Flags<'_>) -> Result<Self, String> {
        let policy = flags.path("audit-policy-file").map(|path| load_policy(path, flags));
        let policy =
            policy.transpose().map_err(|why| format!("loading audit policy file: {why}"))?;
        Ok(Self { log, policy })
    }

    /// What the server logs at its start about a policy with unknown fields.
    pub(crate) fn warning(&self) -> Option<String> {
        let complaint = self.policy.as_ref()?.complaint.as_ref()?;
        Some(format!("Audit policy contains errors, falling back to lenient decoding: {complaint}"))
    }
}

fn load_policy(path: &str, flags: &Flags<'_>) -> Result<Policy, String> {
    let text = flags
        .read(path)
        .map_err(|error| format!("failed to read file path \"{path}\": {error}"))?;
    Policy::parse(&text).map_err(|error| format!("{error}: from file {path}"))
}

fn limit(
    flags: &Flags<'_>,
    name: &str,
    default: i64,
    errors: &mut Vec<String>,
) -> Result<u64, String> {
    let number = flags.integer(name, default)?;
    if number < 0 {
        errors.push(format!("--{name} {number} can't be a negative number"));
    }
    Ok(number.unsigned_abs())
}
