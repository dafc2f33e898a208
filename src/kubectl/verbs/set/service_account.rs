//! `kubectl set serviceaccount`.
//!
//! Source: `kubectl/pkg/cmd/set/set_serviceaccount.go`.

use serde_json::json;

use crate::failure::Failure;
use crate::flags::Flags;
use crate::session::Session;
use crate::verbs::change;

pub const FLAGS: &[&str] = &[
    "f+filename",
    "k:kustomize",
    "R!recursive",
    "!all",
    "o:output",
    "?dry-run=unchanged",
    ":field-manager",
];

/// The last argument is the ServiceAccount.
pub fn run(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let (account, resources) =
        flags.args.split_last().ok_or_else(|| Failure::client("serviceaccount is required"))?;
    let found = change::fetch_targets(session, flags, resources)?;
    change::patch_each(session, flags, &found, "serviceaccount updated", |value| {
        let copy = value.clone();
        let spec = change::pod_spec(value).ok_or_else(|| change::no_pod_spec_error(&copy))?;
        // `serviceAccount` is the deprecated alias of the field.
        for field in ["serviceAccountName", "serviceAccount"] {
            spec[field] = json!(account);
        }
        Ok(())
    })
}
