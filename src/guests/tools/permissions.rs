//! `chmod` and `chown`: file modes and ownership.

use podlab_guest_common::file_mode::{apply_mode, is_mode};
use podlab_machine::fs::tree::Meta;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, View};
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;

use crate::usage::{CommandLine, fail_usage};

/// `chmod [-R] mode path…`: octal, or `+x` and the like.
pub fn chmod(context: &mut Context<'_, '_>) -> i32 {
    let line = CommandLine::of(context);
    let [mode, files @ ..] = &line.operands[..] else {
        return fail_usage("missing operand", context);
    };
    if files.is_empty() {
        return fail_usage(&format!("missing operand after '{mode}'"), context);
    }
    if !is_mode(mode) {
        let colon = if context.flavour == Flavour::Gnu { ":" } else { "" };
        return fail_usage(&format!("invalid mode{colon} '{mode}'"), context);
    }

    let change = |meta: &mut Meta| meta.mode = apply_mode(meta.mode, mode);
    change_each(context, files, line.has("-R"), "permissions", &|view, file| {
        view.set_meta(file, change)
    })
}

/// `chown [-R] user[:group] path…`, by number or by name.
pub fn chown(context: &mut Context<'_, '_>) -> i32 {
    change_owner(context, "ownership", parse_owner)
}

/// `chgrp [-R] group path…`
pub(crate) fn chgrp(context: &mut Context<'_, '_>) -> i32 {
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
    what: &str,
    parse: fn(&mut Context<'_, '_>, &str) -> Result<Owner, String>,
) -> i32 {
    let line = CommandLine::of(context);
    let [owner, files @ ..] = &line.operands[..] else {
        return fail_usage("missing operand", context);
    };
    if files.is_empty() {
        return fail_usage(&format!("missing operand after '{owner}'"), context);
    }

    let (user, group) = match parse(context, owner) {
        Ok(found) => found,
        Err(text) => {
            context.print_error(&text);
            return 1;
        }
    };
    change_each(context, files, line.has("-R"), what, &|view, file| {
        view.set_owner(file, user, group)
    })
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

fn change_each(
    context: &mut Context<'_, '_>,
    operands: &[String],
    is_recursive: bool,
    what: &str,
    change: &dyn Fn(&mut View<'_>, &str) -> Result<(), Errno>,
) -> i32 {
    let mut status = 0;
    for operand in operands {
        let absolute = context.path(operand);
        let result = context.view().map(|mut view| {
            let files = if is_recursive { walk(&view, &absolute) } else { vec![absolute.clone()] };
            files.into_iter().map(|file| (change(&mut view, &file), file)).collect::<Vec<_>>()
        });

        for (error, file) in result
            .unwrap_or_default()
            .into_iter()
            .filter_map(|(done, file)| Some((done.err()?, file)))
        {
            let name = file.replacen(&absolute, operand, 1);
            context.print_error(&match (context.flavour, error) {
                (Flavour::Busybox, _) => format!("{name}: {error}"),
                (Flavour::Gnu, Errno::NotFound) => format!("cannot access '{name}': {error}"),
                (Flavour::Gnu, _) => format!("changing {what} of '{name}': {error}"),
            });
            status = 1;
        }
    }
    status
}

/// A path and all its descendants, except symbolic links.
fn walk(view: &View<'_>, path: &str) -> Vec<String> {
    let is_link = |path: &String| {
        view.resolve_link(path)
            .is_ok_and(|place| matches!(view.node_at(&place), Some(NodeRef::Link(_))))
    };
    let mut all = vec![path.to_owned()];
    let mut next = 0;
    while let Some(folder) = all.get(next).map(|path| path.trim_end_matches('/').to_owned()) {
        let names = view.list(&all[next]).unwrap_or_default();
        all.extend(
            names.iter().map(|name| format!("{folder}/{name}")).filter(|path| !is_link(path)),
        );
        next += 1;
    }
    all
}

fn read_or_empty(context: &mut Context<'_, '_>, file: &str) -> String {
    let bytes = context.view().ok().and_then(|view| view.read(file).ok()).unwrap_or_default();
    String::from_utf8_lossy(&bytes).into_owned()
}
