//! `kubectl cordon` and `kubectl uncordon`.
//!
//! Source: `kubectl/pkg/cmd/drain/drain.go`.

use std::sync::Arc;

use serde_json::json;

use podlab_apiserver::PatchType;
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Object, ObjectKey};

use super::change::Patcher;
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::output::{DryRun, DryRunFlag};
use crate::resources::{self, Query, Selection};
use crate::session::Session;

flags! {
    pub(crate) struct CordonFlags {
        args: Args,
        selector: Text as 'l',
        dry_run: DryRunFlag,
    }
}

/// `kubectl cordon`.
pub(crate) fn cordon(session: &mut Session<'_>, flags: &CordonFlags) -> Result<(), Failure> {
    let dry_run = flags.dry_run.parse()?;
    let nodes = fetch_nodes(session, &flags.args, flags.selector.get(), "cordon")?;
    set_unschedulable(session, dry_run, &nodes, true)
}

/// `kubectl uncordon`.
pub(crate) fn uncordon(session: &mut Session<'_>, flags: &CordonFlags) -> Result<(), Failure> {
    let dry_run = flags.dry_run.parse()?;
    let nodes = fetch_nodes(session, &flags.args, flags.selector.get(), "uncordon")?;
    set_unschedulable(session, dry_run, &nodes, false)
}

/// The nodes that a command line names.
///
/// # Errors
/// When it names none, or one that is not there.
pub(crate) fn fetch_nodes(
    session: &mut Session<'_>,
    args: &[String],
    selector: Option<&str>,
    command: &str,
) -> Result<Arc<[Object]>, Failure> {
    let has_selector = selector.is_some_and(|text| !text.is_empty());
    let selection = match (args.is_empty(), has_selector) {
        (false, true) => {
            return Err(Failure::usage(
                command,
                "error: cannot specify both a node name and a --selector option",
            ));
        }
        // An empty selector is none, so that `-l "$UNSET"` does not select every node.
        (true, false) if selector.is_some() => return Err(resources::no_resources_error()),
        (true, false) => {
            let usage = format!("USAGE: {command} NODE [flags]");
            return Err(Failure::usage(command, &usage));
        }
        (true, true) => {
            Query { selector, ..Query::default() }.select(session, &["nodes".to_owned()], false)?
        }
        (false, false) => named_nodes(session, args)?,
    };

    session.once(|session| {
        let found = Query { selector, ..Query::default() }.fetch(session, selection.clone())?;
        if let Some(first) = found.failures.into_iter().next() {
            return Err(first);
        }
        Ok(found.items.into_iter().map(|item| item.object).collect())
    })
}

/// Both `node/NAME` and `NAME` are accepted.
pub(super) fn named_nodes(
    session: &mut Session<'_>,
    args: &[String],
) -> Result<Selection, Failure> {
    let mut keys = Vec::new();
    for arg in args {
        let (type_, name) = arg.split_once('/').unwrap_or(("nodes", arg));
        let kind = resources::resolve_kind(session, type_)?;
        if kind != Kind::Node {
            resources::get_named(session, &Query::default().key(session, kind, name)?)?;
            let info = kind.info();
            let resource = format!("{}/{}, Resource={}", info.group, info.version, info.plural);
            return Err(Failure::client(format!(
                "expected resource of type node, got {resource:?}"
            )));
        }
        keys.push(ObjectKey::new(Kind::Node, "", name));
    }
    Ok(Selection::Named(keys, args.len() == 1))
}

/// Cordons or uncordons the nodes. API errors are printed and do not stop the loop.
pub(crate) fn set_unschedulable(
    session: &mut Session<'_>,
    dry_run: DryRun,
    nodes: &[Object],
    is_cordon: bool,
) -> Result<(), Failure> {
    let verb = if is_cordon { "cordon" } else { "uncordon" };
    session.try_each(nodes, |session, node| {
        let name = node.name();
        let is_unchanged =
            node.get::<Node>().is_some_and(|node| node.is_unschedulable()) == is_cordon;
        let mut operation =
            if is_unchanged { format!("already {verb}ed") } else { format!("{verb}ed") };

        if !is_unchanged && dry_run != DryRun::Client {
            let wanted = if is_cordon { json!(true) } else { json!(null) };
            let patch = json!({"spec": {"unschedulable": wanted}});
            let patcher = Patcher::new(dry_run);
            if let Err(failure) =
                patcher.send_patch(session, &node.key(), PatchType::Strategic, patch)
            {
                let why = failure.message();
                session.err_line(&format!("error: unable to {verb} node {name:?}: {why}"));
                return Ok(());
            }
        }

        operation.push_str(dry_run.suffix());
        session.line(&format!("node/{name} {operation}"));
        Ok(())
    })?;
    Ok(())
}
