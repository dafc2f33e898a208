//! What released versions had in this crate and podlab no longer uses: flags that are declared by
//! strings and read by name, and the functions that took them.
#![expect(deprecated, reason = "the deprecated items are made of each other")]

pub(crate) mod flags;
mod helpers;
pub mod ssh;
pub mod verbs;

use podlab_client::Incoming;

use crate::failure::Failure;
use crate::flags::{FlagSet, Flags};
use crate::invocation::Reply;
use crate::manifests::FileFlags;
use crate::output::{DryRun, DryRunFlag, Format};
use crate::resources::Query;

impl Format {
    /// Reads `-o`.
    #[deprecated(note = "verbs have typed flags")]
    pub fn from_flags(flags: &Flags) -> Result<Self, Failure> {
        let allows_missing_keys = flags.is_true_or_unset("allow-missing-template-keys");
        Self::parse(flags.text("output"), flags.text("template"), allows_missing_keys)
    }
}

impl DryRun {
    /// Reads `--dry-run`.
    #[deprecated(note = "verbs have typed flags")]
    pub fn from_flags(flags: &Flags) -> Result<Self, Failure> {
        DryRunFlag::from_parsed(flags).parse()
    }
}

impl Reply {
    /// For hosts that use step ids as their call ids and timer numbers.
    #[deprecated(note = "build the `Reply` directly")]
    #[must_use]
    pub fn from_incoming(incoming: Incoming) -> Self {
        match incoming {
            Incoming::Response { ticket, outcome } => Self::Response { id: ticket.0, outcome },
            Incoming::Watch { ticket, events } => Self::Watch { id: ticket.0, events },
            Incoming::WatchClosed { ticket, status } => Self::WatchClosed { id: ticket.0, status },
            Incoming::Stream { ticket, chunk } => Self::Stream { id: ticket.0, chunk },
            Incoming::Timer(timer) => Self::Timer { id: timer.number },
        }
    }
}

fn with_query<T>(flags: &Flags, body: impl FnOnce(Query<'_>) -> T) -> T {
    body(Query {
        files: Some(&FileFlags::from_parsed(flags)),
        all: flags.is_true("all"),
        all_namespaces: flags.is_true("all-namespaces"),
        selector: flags.text("selector"),
        field_selector: flags.text("field-selector"),
        ignore_not_found: flags.is_true("ignore-not-found"),
        selects_as_written: true,
    })
}

pub(crate) mod commands {
    use std::sync::LazyLock;

    use crate::commands::all_commands;
    use crate::flags::Flags;
    use crate::{Failure, Session};

    #[deprecated(note = "the command table is private; see `names` and `children`")]
    pub struct Command {
        pub path: &'static str,
        pub aliases: &'static [&'static str],
        pub short: &'static str,
        pub usage: &'static str,
        /// Flag declarations, as [`Flags::parse`] takes them.
        pub flags: &'static [&'static str],
        pub run: fn(&mut Session<'_>, &Flags) -> Result<(), Failure>,
    }

    /// All runnable commands, in the order of `kubectl --help`.
    #[deprecated(note = "the command table is private; see `names` and `children`")]
    pub fn all() -> impl Iterator<Item = &'static Command> {
        static ALL: LazyLock<Vec<Command>> = LazyLock::new(|| {
            let commands = all_commands().map(|command| Command {
                path: command.path,
                aliases: command.aliases,
                short: command.short,
                usage: command.usage,
                flags: Vec::from_iter((command.flags)().iter().map(super::flags::declaration))
                    .leak(),
                run: command.run,
            });
            commands.collect()
        });
        ALL.iter()
    }
}

pub(crate) mod manifests {
    use std::sync::Arc;

    use podlab_apiserver::FieldValidation;

    use crate::flags::{FlagSet, Flags};
    use crate::manifests::{FileFlags, Manifest, ValidateFlag};
    use crate::{Failure, Session};

    #[deprecated(note = "verbs have typed flags")]
    pub const FLAGS: [&str; 3] = ["f+filename", "k:kustomize", "R!recursive"];

    #[deprecated(note = "verbs have typed flags")]
    #[must_use]
    pub fn has_file_flags(flags: &Flags) -> bool {
        FileFlags::from_parsed(flags).are_given()
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn read(
        session: &mut Session<'_>,
        flags: &Flags,
    ) -> Result<(Arc<[Manifest]>, Vec<Failure>), Failure> {
        FileFlags::from_parsed(flags).manifests(
            session,
            flags.text("selector"),
            podlab_apiserver::FieldValidation::Strict,
        )
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn field_validation(flags: &Flags) -> Result<FieldValidation, Failure> {
        ValidateFlag::from_parsed(flags).parse()
    }
}

pub(crate) mod resources {
    use std::sync::Arc;

    use podlab_apiserver::List;
    use podlab_model::Kind;

    use super::with_query;
    use crate::flags::Flags;
    use crate::resources::{FetchResult, Selection};
    use crate::{Failure, Session};

    #[deprecated(note = "verbs have typed flags")]
    pub fn select(
        session: &mut Session<'_>,
        flags: &Flags,
        args: &[String],
        whole_kinds: bool,
    ) -> Result<Selection, Failure> {
        with_query(flags, |query| query.select(session, args, whole_kinds))
    }

    #[deprecated(note = "verbs have typed flags")]
    #[must_use]
    pub fn list_namespace(session: &Session<'_>, flags: &Flags, kind: Kind) -> Arc<str> {
        with_query(flags, |query| query.list_namespace(session, kind))
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn fetch_once(
        session: &mut Session<'_>,
        flags: &Flags,
        selection: &Selection,
    ) -> Result<Arc<FetchResult>, Failure> {
        with_query(flags, |query| query.fetch_once(session, selection))
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn fetch(
        session: &mut Session<'_>,
        flags: &Flags,
        selection: Selection,
    ) -> Result<FetchResult, Failure> {
        with_query(flags, |query| query.fetch(session, selection))
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn list(session: &mut Session<'_>, flags: &Flags, kind: Kind) -> Result<List, Failure> {
        with_query(flags, |query| query.list(session, kind))
    }
}
