//! `kubectl set serviceaccount`.
//!
//! Source: `kubectl/pkg/cmd/set/set_serviceaccount.go`.

use serde_json::json;

use crate::cmd::change::{self, ChangeFlags};
use crate::failure::Failure;
use crate::flags::{Args, flags};
use crate::manifests::FileFlags;
use crate::resources::Query;
use crate::session::Session;

flags! {
    pub(crate) struct ServiceAccountFlags {
        args: Args,
        files: FileFlags,
        all: bool,
        change: ChangeFlags,
    }
}

impl ServiceAccountFlags {
    fn query(&self) -> Query<'_> {
        Query { all: self.all, ..Query::files(&self.files) }
    }
}

/// The last argument is the ServiceAccount.
pub(crate) fn run(session: &mut Session<'_>, flags: &ServiceAccountFlags) -> Result<(), Failure> {
    let (account, resources) =
        flags.args.split_last().ok_or_else(|| Failure::client("serviceaccount is required"))?;
    let found = flags.query().fetch_targets(session, resources)?;
    change::patch_each(session, &flags.change, &found, "serviceaccount updated", |value| {
        let copy = value.clone();
        let spec = change::pod_spec(value).ok_or_else(|| change::no_pod_spec_error(&copy))?;
        // `serviceAccount` is the deprecated alias of the field.
        for field in ["serviceAccountName", "serviceAccount"] {
            spec[field] = json!(account);
        }
        Ok(())
    })
}
