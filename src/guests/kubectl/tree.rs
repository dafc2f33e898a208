//! Describes the files of the machine as the members of an archive.

use std::sync::Arc;

use podlab_kubectl::system::{INPUT_BYTES, Member};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Meta, View};
use podlab_machine::guest::{GuestContext, unix_millis};
use podlab_model::ustar::{BLOCK_SIZE, DIRECTORY, Header, REGULAR_FILE, SYMBOLIC_LINK};

/// The entries of a folder, without their content.
pub(crate) fn list(folder: &str, ctx: &mut GuestContext<'_, '_>) -> Result<Arc<[Member]>, Errno> {
    let folder = ctx.absolute_path(folder);
    let view = ctx.view()?;

    let mut members = Vec::new();
    for name in view.list(&folder)? {
        let header = header(&view, &format!("{folder}/{name}"), name.to_string())?;
        members.push(Member { header, bytes: Arc::default() });
    }
    Ok(members.into())
}

/// The file, or the files, links and empty folders below the folder.
/// Source: `kubectl/pkg/cmd/cp/cp.go`, `recursiveTar`.
pub(crate) fn read(root: &str, ctx: &mut GuestContext<'_, '_>) -> Result<Arc<[Member]>, Errno> {
    let root = ctx.absolute_path(root);
    let view = ctx.view()?;
    view.find(&root)?;

    let mut members = Vec::new();
    let mut archive_bytes = 0_usize;
    let mut unvisited = vec![String::new()];
    while let Some(name) = unvisited.pop() {
        let path = format!("{root}{name}");
        let header = header(&view, &path, name)?;

        let entries = if header.kind == DIRECTORY { view.list(&path)? } else { Vec::new() };
        if !entries.is_empty() {
            unvisited.extend(entries.iter().rev().map(|entry| format!("{}/{entry}", header.name)));
            continue;
        }

        archive_bytes = archive_bytes.saturating_add(header.size).saturating_add(BLOCK_SIZE);
        if archive_bytes > INPUT_BYTES {
            return Err(Errno::TooLong);
        }
        let bytes = if header.kind == REGULAR_FILE { view.read(&path)? } else { Arc::default() };
        members.push(Member { header, bytes });
    }
    Ok(members.into())
}

/// Whether it is a folder itself, and not a link to one.
pub(crate) fn is_folder(path: &str, ctx: &mut GuestContext<'_, '_>) -> bool {
    let path = ctx.absolute_path(path);
    let found = ctx.view().and_then(|view| header(&view, &path, String::new()));
    found.is_ok_and(|header| header.kind == DIRECTORY)
}

/// A link is not followed.
fn header(view: &View<'_>, path: &str, name: String) -> Result<Header, Errno> {
    let place = view.resolve_link(path)?;
    let node = view.node_at(&place).map_or_else(|| view.find(path), Ok)?;

    let (kind, meta, size, link) = match node {
        NodeRef::File(file) => (REGULAR_FILE, file.meta, file.len(), ""),
        NodeRef::Directory(folder) => (DIRECTORY, folder.meta, 0, ""),
        NodeRef::Link(target) => (SYMBOLIC_LINK, Meta::root(0o777), 0, target),
    };
    Ok(Header {
        name,
        mode: meta.mode,
        owner: meta.owner,
        group: meta.group,
        size: usize::try_from(size).unwrap_or(usize::MAX),
        modified: (unix_millis(meta.modified) / 1_000).unsigned_abs(),
        kind,
        link: link.to_owned(),
    })
}
