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
use crate::resources::{Query, Selection};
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
    let nodes = fetch_nodes(session, &flags.args, flags.selector.get(), "cordon")?;
    set_unschedulable(session, flags.dry_run.parse()?, &nodes, true)
}

/// `kubectl uncordon`.
pub(crate) fn uncordon(session: &mut Session<'_>, flags: &CordonFlags) -> Result<(), Failure> {
    let nodes = fetch_nodes(session, &flags.args, flags.selector.get(), "uncordon")?;
    set_unschedulable(session, flags.dry_run.parse()?, &nodes, false)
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
    let selection = match (args.is_empty(), selector.is_some()) {
        (false, true) => {
            return Err(Failure::client(
                "error: cannot specify both a node name and a --selector option",
            ));
        }
        (true, false) => {
            let usage = format!("USAGE: {command} NODE [flags]");
            return Err(Failure::usage(command, &usage));
        }
        (true, true) => Selection::Kinds(vec![Kind::Node]),
        (false, false) => {
            Selection::Named(args.iter().map(|arg| node_key(arg)).collect(), args.len() == 1)
        }
    };

    session.once(|session| {
        let found = Query { selector, ..Query::default() }.fetch(session, selection.clone())?;
        Failure::aggregate(found.failures)?;
        Ok(found.items.into_iter().map(|item| item.object).collect())
    })
}

/// Both `node/NAME` and `NAME` are accepted.
fn node_key(arg: &str) -> ObjectKey {
    let name = arg.rsplit_once('/').map_or(arg, |(_, name)| name);
    ObjectKey::new(Kind::Node, "", name)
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
