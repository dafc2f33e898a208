//! `kubectl set serviceaccount`.
//!
//! Source: `kubectl/pkg/cmd/set/set_serviceaccount.go`.

use super::update::{self, Targets, Update};
use crate::cmd::change::ChangeFlags;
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
        local: bool,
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
    update::check_flags(&flags.change, flags.local)?;
    let (account, resources) =
        flags.args.split_last().ok_or_else(|| Failure::client("serviceaccount is required"))?;

    // `--local` overlooks other arguments.
    let resources = if flags.local { &[] } else { resources };
    let targets = Targets { query: flags.query(), resources, is_local: flags.local };
    let objects = targets.objects(session)?;

    let update = Update {
        flags: &flags.change,
        is_local: flags.local,
        operation: "serviceaccount updated",
        error_prefix: Some("failed to patch ServiceAccountName"),
        sends_unchanged: true,
        late_error: None,
    };
    update.run(session, &objects, &|_, value| {
        update::set_text(update::pod_spec(value)?, "serviceAccountName", account);
        Ok(Vec::new())
    })
}
