//! The functions that verbs shared when they read their flags by name.

pub(super) mod change {
    use std::sync::Arc;

    use podlab_apiserver::Subresource;
    use serde_json::Value;

    use crate::cmd::change::{self, ChangeFlags};
    use crate::flags::{FlagSet, Flags};
    use crate::resources::FetchResult;
    use crate::{Failure, Session};

    #[deprecated(note = "verbs have typed flags")]
    pub fn fetch_targets(
        session: &mut Session<'_>,
        flags: &Flags,
        args: &[String],
    ) -> Result<Arc<FetchResult>, Failure> {
        crate::compat::with_query(flags, |query| query.fetch_targets(session, args))
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn subresource(flags: &Flags) -> Result<Subresource, Failure> {
        change::subresource(flags.text("subresource"))
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn patch_each(
        session: &mut Session<'_>,
        flags: &Flags,
        found: &FetchResult,
        operation: &str,
        change: impl Fn(&mut Value) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        change::patch_each(session, &ChangeFlags::from_parsed(flags), found, operation, change)
    }
}

pub(super) mod cordon {
    use std::sync::Arc;

    use podlab_model::Object;

    use crate::cmd::cordon;
    use crate::flags::Flags;
    use crate::output::DryRun;
    use crate::{Failure, Session};

    #[deprecated(note = "verbs have typed flags")]
    pub fn fetch_nodes(
        session: &mut Session<'_>,
        flags: &Flags,
        command: &str,
    ) -> Result<Arc<[Object]>, Failure> {
        cordon::fetch_nodes(session, &flags.args, flags.text("selector"), command)
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn set_unschedulable(
        session: &mut Session<'_>,
        flags: &Flags,
        nodes: &[Object],
        is_cordon: bool,
    ) -> Result<(), Failure> {
        cordon::set_unschedulable(session, DryRun::from_flags(flags)?, nodes, is_cordon)
    }
}

pub(super) mod create {
    use podlab_model::Kind;
    use serde_json::Value;

    use crate::cmd::create::{self, CreateFlags};
    use crate::flags::{FlagSet, Flags};
    use crate::{Failure, Session};

    #[deprecated(note = "verbs have typed flags")]
    pub fn submit(
        session: &mut Session<'_>,
        flags: &Flags,
        kind: Kind,
        value: Value,
        error_prefix: Option<&str>,
    ) -> Result<(), Failure> {
        create::submit(session, &CreateFlags::from_parsed(flags), kind, value, error_prefix)
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn submit_as(
        session: &mut Session<'_>,
        flags: &Flags,
        kind: Kind,
        value: Value,
        error_prefix: Option<&str>,
        operation: &str,
    ) -> Result<(), Failure> {
        let flags = CreateFlags::from_parsed(flags);
        create::submit_as(session, &flags, kind, value, error_prefix, operation)
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn create_object(
        session: &mut Session<'_>,
        flags: &Flags,
        kind: Kind,
        value: Value,
        error_prefix: Option<&str>,
    ) -> Result<Value, Failure> {
        create::create_object(session, &CreateFlags::from_parsed(flags), kind, value, error_prefix)
    }
}

pub(super) mod server_side_apply {
    use podlab_model::Object;

    use crate::cmd::apply::ApplyFlags;
    use crate::cmd::server_side_apply;
    use crate::flags::{FlagSet, Flags};
    use crate::manifests::Manifest;
    use crate::{Failure, Session};

    #[deprecated(note = "verbs have typed flags")]
    pub fn validate_flags(flags: &Flags) -> Result<(), Failure> {
        server_side_apply::validate_flags(&ApplyFlags::from_parsed(flags))
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn run(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
        server_side_apply::run(session, &ApplyFlags::from_parsed(flags))
    }

    #[deprecated(note = "verbs have typed flags")]
    pub fn server_dry_run(
        session: &mut Session<'_>,
        flags: &Flags,
        manifest: &Manifest,
    ) -> Result<Object, Failure> {
        let force = flags.is_true("force-conflicts");
        server_side_apply::server_dry_run(session, manifest, flags.text("field-manager"), force)
    }
}
