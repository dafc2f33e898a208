//! `--record`: notes the command line on an object, where `kubectl rollout history` shows it.
//!
//! Source: `cli-runtime/pkg/genericclioptions/record_flags.go`.

use serde_json::Value;

use crate::flags::{FlagSet, FlagSpec, Line, flags};
use crate::session::Session;

/// Source: `polymorphichelpers.ChangeCauseAnnotation`.
pub(super) const CHANGE_CAUSE: &str = "kubernetes.io/change-cause";

flags! {
    pub(super) struct RecordFlag {
        record: Option<bool>,
        line: CommandLine,
    }
}

impl RecordFlag {
    /// Says that the flag is deprecated, if it was given.
    pub(super) fn warn(&self, session: &mut Session<'_>) {
        if self.record.is_some() {
            session.err_line(
                "Flag --record has been deprecated, --record will be removed in the future",
            );
        }
    }

    /// Annotates the object, if that was asked for. `command` is a path such as `set image`.
    pub(super) fn record(&self, command: &str, object: &mut Value) {
        if self.record == Some(true) {
            let cause = format!("kubectl {command}{}", self.line.0);
            object["metadata"]["annotations"][CHANGE_CAUSE] = cause.into();
        }
    }
}

/// The arguments, and then the flags in their long form; each follows a space.
struct CommandLine(String);

impl FlagSet for CommandLine {
    fn declare_all(_: &mut Vec<FlagSpec>) {}

    fn from_parsed(parsed: &dyn Line) -> Self {
        let (args, _) = parsed.args();
        let mut line: String = args.iter().map(|arg| format!(" {arg}")).collect();
        for flag in parsed.given() {
            line.extend(flag.values.iter().map(|value| format!(" --{}={value}", flag.name)));
        }
        Self(line)
    }
}
