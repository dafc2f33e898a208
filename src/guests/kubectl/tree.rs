//! Describes the files of the machine as the members of an archive.

use std::sync::Arc;

use podlab_kubectl::system::{Answer, INPUT_BYTES, Member};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Meta, View};
use podlab_machine::guest::{FileReader, GuestContext, ReadError, Step, unix_millis};
use podlab_model::ustar::{BLOCK_SIZE, DIRECTORY, Header, REGULAR_FILE, SYMBOLIC_LINK};

/// The entries of a folder, without their content.
pub(crate) fn list(folder: &str, ctx: &mut GuestContext<'_, '_>) -> Result<Arc<[Member]>, Errno> {
    let folder = ctx.absolute_path(folder);
    let view = ctx.view()?;

    let mut members = Vec::new();
    for name in view.list(&folder)? {
        let path = format!("{folder}/{name}");
        let mut header = header(&view, &path, name.to_string())?;
        // Whether a link can be run depends on the file that it leads to.
        if let Ok(NodeRef::File(file)) = view.find(&path) {
            header.mode = file.meta.mode;
        }
        members.push(Member { header, bytes: Arc::default() });
    }
    Ok(members.into())
}

/// Reads a file, or the files, links and empty folders below a folder.
/// Source: `kubectl/pkg/cmd/cp/cp.go`, `recursiveTar`.
#[derive(Clone, Debug)]
pub(crate) struct TreeReader {
    root: String,
    /// What follows the root in their paths, the next one last.
    unvisited: Vec<String>,
    members: Vec<Member>,
    reader: FileReader,
}

impl TreeReader {
    pub(crate) fn start(root: &str, ctx: &mut GuestContext<'_, '_>) -> Result<Self, Errno> {
        let root = ctx.absolute_path(root);
        ctx.view()?.find(&root)?;

        // Two blocks end the archive.
        let reader = FileReader::new((INPUT_BYTES - 2 * BLOCK_SIZE) as u64);
        Ok(Self { root, unvisited: vec![String::new()], members: Vec::new(), reader })
    }

    /// The error is the step to take until all is read.
    pub(crate) fn poll(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<Answer, Step> {
        while let Some(name) = self.unvisited.pop() {
            match self.visit(name, ctx) {
                Ok(()) => self.reader.pace.pause(ctx.host, ctx.kernel)?,
                Err(ReadError::System(error)) => return Ok(Answer::Failed(error)),
                Err(ReadError::TooLarge(_)) => return Ok(Answer::Failed(Errno::TooLong)),
            }
        }
        Ok(Answer::Members(std::mem::take(&mut self.members).into()))
    }

    fn visit(&mut self, name: String, ctx: &mut GuestContext<'_, '_>) -> Result<(), ReadError> {
        let path = format!("{}{name}", self.root);
        let header = header(&ctx.view()?, &path, name)?;

        let entries = if header.kind == DIRECTORY { ctx.list(&path)? } else { Vec::new() };
        if !entries.is_empty() {
            let names = entries.iter().rev().map(|entry| format!("{}/{entry}", header.name));
            self.unvisited.extend(names);
            return Ok(());
        }

        let is_file = header.kind == REGULAR_FILE;
        let bytes = if is_file { self.reader.read(&path, ctx)? } else { Arc::default() };
        let padding = bytes.len().next_multiple_of(BLOCK_SIZE) - bytes.len();
        self.reader.hold(&path, (BLOCK_SIZE + padding) as u64)?;
        self.members.push(Member { header, bytes });
        Ok(())
    }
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
