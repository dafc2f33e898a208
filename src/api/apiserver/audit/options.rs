//! The flags of the audit log. Source: `apiserver/pkg/server/options/audit.go`.

use podlab_pflag::{Text, flags};

use super::policy::Policy;
use crate::options::{Read, read_file};

flags! {
    pub(crate) struct Flags {
        audit_log_format: Text,
        audit_log_maxage: Option<i64>,
        audit_log_maxbackup: Option<i64>,
        audit_log_maxsize: Option<i64>,
        audit_log_path: Text,
        audit_policy_file: Text,
    }
}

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
    /// Adds to `errors` what is wrong.
    pub(crate) fn parse(flags: &Flags, errors: &mut Vec<String>) -> Option<Self> {
        let path = flags.audit_log_path.non_empty()?.to_owned();
        let format = match flags.audit_log_format.get() {
            None | Some("json") => Format::Json,
            Some("legacy") => Format::Legacy,
            Some(other) => {
                errors.push(format!(
                    "invalid audit log format {other}, allowed formats are \"legacy,json\""
                ));
                Format::Json
            }
        };

        let mut limit = |name: &str, number: i64| {
            if number < 0 {
                errors.push(format!("--audit-log-{name} {number} can't be a negative number"));
            }
            number.unsigned_abs()
        };
        let days_max = limit("maxage", flags.audit_log_maxage.unwrap_or(366));
        let backups_max = limit("maxbackup", flags.audit_log_maxbackup.unwrap_or(100));
        let megabytes_max = limit("maxsize", flags.audit_log_maxsize.unwrap_or(100));
        Some(Self { path, megabytes_max, backups_max, days_max, format })
    }
}

impl Options {
    pub(crate) fn load(
        log: Option<LogOptions>,
        flags: &Flags,
        read: Read<'_>,
    ) -> Result<Self, String> {
        let policy = flags.audit_policy_file.non_empty().map(|path| load_policy(path, read));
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

fn load_policy(path: &str, read: Read<'_>) -> Result<Policy, String> {
    let text = read_file(path, read(path))
        .map_err(|error| format!("failed to read file path \"{path}\": {error}"))?;
    Policy::parse(&text).map_err(|error| format!("{error}: from file {path}"))
}
