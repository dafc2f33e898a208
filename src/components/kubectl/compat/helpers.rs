//! The functions that verbs shared when they read their flags by name.

pub(super) mod change {
    use std::sync::Arc;

    use podlab_apiserver::{PatchType, Subresource};
    use podlab_model::{Object, ObjectKey};
    use serde_json::Value;

    use crate::cmd::change::{self, ChangeFlags, Patcher};
    use crate::flags::{FlagSet, Flags};
    use crate::output::DryRun;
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

    #[deprecated(note = "verbs send patches with a private `Patcher`")]
    pub fn send_diff(
        session: &mut Session<'_>,
        object: &Object,
        changed: &Value,
        dry_run: DryRun,
    ) -> Result<Option<Value>, Failure> {
        Patcher::new(dry_run).send_diff(session, object, changed)
    }

    #[deprecated(note = "verbs send patches with a private `Patcher`")]
    pub fn send_diff_to(
        session: &mut Session<'_>,
        object: &Object,
        subresource: Subresource,
        changed: &Value,
        dry_run: DryRun,
    ) -> Result<Option<Value>, Failure> {
        Patcher { subresource, ..Patcher::new(dry_run) }.send_diff(session, object, changed)
    }

    #[deprecated(note = "verbs send patches with a private `Patcher`")]
    pub fn send_patch(
        session: &mut Session<'_>,
        key: &ObjectKey,
        type_: PatchType,
        patch: Value,
        dry_run: DryRun,
    ) -> Result<Value, Failure> {
        Patcher::new(dry_run).send_patch(session, key, type_, patch)
    }

    #[deprecated(note = "verbs send patches with a private `Patcher`")]
    pub fn send_patch_to(
        session: &mut Session<'_>,
        key: &ObjectKey,
        subresource: Subresource,
        type_: PatchType,
        patch: Value,
        dry_run: DryRun,
    ) -> Result<Value, Failure> {
        Patcher { subresource, ..Patcher::new(dry_run) }.send_patch(session, key, type_, patch)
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
