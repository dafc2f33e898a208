//! `chmod` and `chown`: file modes and ownership.

use std::collections::VecDeque;

use podlab_guest_common::file_mode::{apply_mode_within, is_mode};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, View};
use podlab_machine::guest::{Context, Pace, Step};
use podlab_machine::image::executable::Flavour;

use crate::files::check_operand;
use crate::ls::child_path;
use crate::paced::{FileWork, Planned};
use crate::usage::{CommandLine, fail_usage};

pub(crate) fn plan_chmod(context: &mut Context<'_, '_>) -> Planned<MetaChange> {
    let line = CommandLine::of(context);
    let [mode, files @ ..] = &line.operands[..] else {
        return Err(fail_usage("missing operand", context));
    };
    if files.is_empty() {
        return Err(fail_usage(&format!("missing operand after '{mode}'"), context));
    }
    if !is_mode(mode) {
        let colon = if context.flavour == Flavour::Gnu { ":" } else { "" };
        return Err(fail_usage(&format!("invalid mode{colon} '{mode}'"), context));
    }

    Ok(MetaChange::new(files, &line, "permissions", Change::Mode(mode.clone())))
}

pub(crate) fn plan_chown(context: &mut Context<'_, '_>) -> Planned<MetaChange> {
    change_owner(context, "ownership", parse_owner)
}

/// `chgrp [-R] group path…`
pub(crate) fn plan_chgrp(context: &mut Context<'_, '_>) -> Planned<MetaChange> {
    change_owner(context, "group", |context, group| {
        let found = parse_owner(context, &format!(":{group}"));
        found.map_err(|text| text.replacen("':", "'", 1))
    })
}

/// A UID and a GID; `None` for the one that stays.
pub(crate) type Owner = (Option<u32>, Option<u32>);

/// `what` is the word for the change in error messages.
fn change_owner(
    context: &mut Context<'_, '_>,
    what: &'static str,
    parse: fn(&mut Context<'_, '_>, &str) -> Result<Owner, String>,
) -> Planned<MetaChange> {
    let line = CommandLine::of(context);
    let [owner, files @ ..] = &line.operands[..] else {
        return Err(fail_usage("missing operand", context));
    };
    if files.is_empty() {
        return Err(fail_usage(&format!("missing operand after '{owner}'"), context));
    }

    let owner = match parse(context, owner) {
        Ok(found) => found,
        Err(text) => {
            context.print_error(&text);
            return Err(1);
        }
    };
    Ok(MetaChange::new(files, &line, what, Change::Owner(owner)))
}

/// Resolves `user:group` to a UID and GID in this container; `user:` selects the user's primary
/// group.
pub(crate) fn parse_owner(context: &mut Context<'_, '_>, owner: &str) -> Result<Owner, String> {
    let users = read_or_empty(context, "/etc/passwd");
    let groups = read_or_empty(context, "/etc/group");

    let (user, group) =
        owner.split_once(':').map_or((owner, None), |(user, group)| (user, Some(group)));
    // `user:` means the user's login group.
    let has_own_group = group == Some("") && !user.is_empty();
    let uid = lookup_id(&users, user, 2);
    let gid = if has_own_group {
        lookup_id(&users, user, 3)
    } else {
        lookup_id(&groups, group.unwrap_or_default(), 2)
    };
    if let (Ok(uid), Ok(gid)) = (uid, gid) {
        return Ok((uid, gid));
    }

    Err(match (context.flavour, uid) {
        (Flavour::Busybox, _) if group.is_some() && !user.is_empty() => {
            format!("unknown user/group {owner}")
        }
        (Flavour::Busybox, Err(())) => format!("unknown user {user}"),
        (Flavour::Busybox, _) => format!("unknown group {}", group.unwrap_or_default()),
        (Flavour::Gnu, _) if has_own_group => format!("invalid spec: '{owner}'"),
        (Flavour::Gnu, Err(())) => format!("invalid user: '{owner}'"),
        (Flavour::Gnu, _) => format!("invalid group: '{owner}'"),
    })
}

/// Looks a name up in a file such as `/etc/passwd`, or parses a numeric ID.
fn lookup_id(text: &str, name: &str, field: usize) -> Result<Option<u32>, ()> {
    match name {
        "" => return Ok(None),
        // `root` resolves in every image, whatever its files say.
        "root" => return Ok(Some(0)),
        _ => {}
    }

    let mut lines = text.lines().map(|line| line.split(':').collect::<Vec<_>>());
    let found = lines
        .find(|fields| fields.first() == Some(&name))
        .and_then(|fields| fields.get(field)?.parse().ok());
    found.or_else(|| name.parse().ok()).map(Some).ok_or(())
}

#[derive(Clone, Debug)]
enum Change {
    Mode(String),
    Owner(Owner),
}

/// A running `chmod`, `chown` or `chgrp`.
#[derive(Clone, Debug)]
pub(crate) struct MetaChange {
    change: Change,
    /// The word for the change in error messages.
    what: &'static str,
    is_recursive: bool,
    operands: VecDeque<String>,
    /// What has been found below the current operand and is still to be changed.
    below: VecDeque<String>,
    status: i32,
}

impl MetaChange {
    fn new(operands: &[String], line: &CommandLine, what: &'static str, change: Change) -> Self {
        let operands = operands.iter().cloned().collect();
        let is_recursive = line.has("-R");
        Self { change, what, is_recursive, operands, below: VecDeque::new(), status: 0 }
    }

    fn apply(&mut self, name: &str, path: &str, view: &mut View<'_>) -> Result<(), Errno> {
        // A folder is listed first, because its new mode may forbid that.
        if self.is_recursive
            && let Ok(names) = view.list(path)
        {
            self.below.extend(names.iter().map(|inner| child_path(name, inner)));
        }

        let umask = view.umask;
        match &self.change {
            Change::Mode(mode) => {
                view.set_meta(path, |it| it.mode = apply_mode_within(it.mode, mode, umask))
            }
            Change::Owner((user, group)) => view.set_owner(path, *user, *group),
        }
    }
}

impl FileWork for MetaChange {
    fn advance(&mut self, context: &mut Context<'_, '_>, _: &mut Pace) -> Result<(), Step> {
        let is_operand = self.below.is_empty();
        let next = self.below.pop_front().or_else(|| self.operands.pop_front());
        let name = next.ok_or(Step::exit(self.status))?;

        let path = context.path(&name);
        let result =
            check_operand(&name, context).and_then(|()| context.view()).and_then(|mut view| {
                let is_skipped = !is_operand && is_link(&view, &path);
                if is_skipped { Ok(()) } else { self.apply(&name, &path, &mut view) }
            });

        if let Err(error) = result {
            context.print_error(&match (context.flavour, error) {
                (Flavour::Busybox, _) => format!("{name}: {error}"),
                (Flavour::Gnu, Errno::NotFound | Errno::NotDirectory) => {
                    format!("cannot access '{name}': {error}")
                }
                (Flavour::Gnu, _) => format!("changing {} of '{name}': {error}", self.what),
            });
            self.status = 1;
        }
        Ok(())
    }
}

fn is_link(view: &View<'_>, path: &str) -> bool {
    view.resolve_link(path)
        .is_ok_and(|place| matches!(view.node_at(&place), Some(NodeRef::Link(_))))
}

fn read_or_empty(context: &mut Context<'_, '_>, file: &str) -> String {
    let bytes = context.view().ok().and_then(|view| view.read(file).ok()).unwrap_or_default();
    String::from_utf8_lossy(&bytes).into_owned()
}
