//! The subcommands of `kubectl config` that take only names: `use-context`, `rename-context` and
//! `delete-*`.

use super::{save, unexpected_args};
use crate::commands::config_table::help_of;
use crate::failure::Failure;
use crate::flags::Args;
use crate::kubeconfig::document::Section;
use crate::kubeconfig::loading::{Files, Paths};
use crate::session::Session;

pub(crate) fn use_context(
    session: &mut Session<'_>,
    files: &Files,
    args: &Args,
) -> Result<(), Failure> {
    let [name] = &args[..] else { return Err(unexpected_args(session, "use-context", args)) };
    if name.is_empty() {
        return Err(Failure::client("empty context names are not allowed"));
    }
    if !files.merged.entries(Section::Contexts).contains_key(name) {
        return Err(Failure::client(format!("no context exists with the name: {name:?}")));
    }

    let mut new = files.merged.clone();
    new.current.clone_from(name);
    save(session, files, &new, Paths::Relative, &format!("Switched to context {name:?}."))
}

pub(crate) fn rename_context(
    session: &mut Session<'_>,
    files: &Files,
    args: &Args,
) -> Result<(), Failure> {
    let [from, to] = &args[..] else {
        return Err(unexpected_args(session, "rename-context", args));
    };
    if to.is_empty() {
        return Err(Failure::client("You must specify a new non-empty context name"));
    }

    let mut new = files.merged.clone();
    let file = &files.default_file;
    let Some(context) = new.entries_mut(Section::Contexts).remove(from) else {
        return Err(Failure::client(format!(
            "cannot rename the context {from:?}, it's not in {file}"
        )));
    };
    if files.merged.entries(Section::Contexts).contains_key(to) {
        return Err(Failure::client(format!(
            "cannot rename the context {from:?}, the context {to:?} already exists in {file}"
        )));
    }

    *new.entry(Section::Contexts, to) = context;
    if new.current == *from {
        new.current.clone_from(to);
    }
    save(session, files, &new, Paths::Relative, &format!("Context {from:?} renamed to {to:?}."))
}

pub(crate) fn delete_cluster(
    session: &mut Session<'_>,
    files: &Files,
    args: &Args,
) -> Result<(), Failure> {
    delete(session, files, Section::Clusters, args)
}

pub(crate) fn delete_context(
    session: &mut Session<'_>,
    files: &Files,
    args: &Args,
) -> Result<(), Failure> {
    delete(session, files, Section::Contexts, args)
}

pub(crate) fn delete_user(
    session: &mut Session<'_>,
    files: &Files,
    args: &Args,
) -> Result<(), Failure> {
    if args.len() != 1 {
        return Err(Failure::usage("config delete-user", "user to delete is required"));
    }
    delete(session, files, Section::Users, args)
}

fn delete(
    session: &mut Session<'_>,
    files: &Files,
    section: Section,
    args: &[String],
) -> Result<(), Failure> {
    let what = section.singular();
    let [name] = args else {
        session.out(&help_of(&format!("delete-{what}")));
        return Ok(());
    };

    // The messages name the default file, whichever has the entry.
    let file = &files.default_file;
    let mut new = files.merged.clone();
    if new.entries_mut(section).remove(name).is_none() {
        return Err(Failure::client(format!("cannot delete {what} {name}, not in {file}")));
    }

    if section == Section::Contexts && new.current == *name {
        session.err_line(
            "warning: this removed your active context, use \"kubectl config use-context\" to \
             select a different one",
        );
    }
    save(session, files, &new, Paths::Relative, &format!("deleted {what} {name} from {file}"))
}
