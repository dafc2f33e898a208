//! A layer: what one instruction has changed in the files of an image.

use podlab_machine::fs::{Content, Directory, File, Meta, Node, content};
use podlab_model::ustar::{BLOCK_SIZE, DIRECTORY, Header, REGULAR_FILE, SYMBOLIC_LINK};

use super::digest_of;
use crate::tree;

/// What an entry takes of podlab's own memory, without its content.
const ENTRY_BYTES: u64 = 256;
/// An archive has the zeros that its files do not store only if they are no more than these. An
/// image can thus be of any size.
const ARCHIVED_ZEROS_MAX: u64 = 4 << 20;

#[derive(Debug)]
pub(crate) struct Layer {
    /// `sha256:…` of its archive.
    pub(crate) digest: String,
    /// The bytes of its files.
    pub(crate) size: u64,
    /// By path. A folder is without its entries, and a removal is a whiteout file, as in the OCI
    /// image format.
    members: Vec<(String, Node)>,
}

impl Layer {
    pub(crate) fn between(before: &Directory, after: &Directory) -> Self {
        let mut members = Vec::new();
        add_changes("", before, after, &mut members);

        let files = members.iter().filter_map(|(_, node)| match node {
            Node::File(file) => Some(file.len()),
            _ => None,
        });
        let size = files.fold(0, u64::saturating_add);
        Self::new(members, size)
    }

    /// An image of the catalogue has no bytes, so its one layer only names it.
    pub(super) fn of_catalogue(name: &str, size: u64) -> Self {
        let note = Node::File(File::new(format!("{name}\n"), 0o644));
        Self::new(vec![("podlab-catalogue-image".to_owned(), note)], size)
    }

    fn new(members: Vec<(String, Node)>, size: u64) -> Self {
        Self { digest: digest_of(&pack(&members)), size, members }
    }

    pub(crate) fn archive(&self) -> Vec<u8> {
        pack(&self.members)
    }

    pub(crate) fn omits_zeros(&self) -> bool {
        unstored_zeros(&self.members) > ARCHIVED_ZEROS_MAX
    }
}

/// About what a layer between these trees would take of podlab's own memory.
pub(crate) fn held_bytes(before: &Directory, after: &Directory) -> u64 {
    let mut members = Vec::new();
    add_changes("", before, after, &mut members);

    let content = |node: &Node| match node {
        Node::File(file) => file.bytes().len() as u64,
        _ => 0,
    };
    let zeros = Some(unstored_zeros(&members)).filter(|zeros| *zeros <= ARCHIVED_ZEROS_MAX);
    members.iter().map(|(_, node)| ENTRY_BYTES + content(node)).chain(zeros).sum()
}

fn unstored_zeros(members: &[(String, Node)]) -> u64 {
    let zeros = members.iter().map(|(_, node)| match node {
        Node::File(File { content: Content::Bytes(_, zeros), .. }) => *zeros,
        _ => 0,
    });
    zeros.fold(0, u64::saturating_add)
}

fn add_changes(prefix: &str, before: &Directory, after: &Directory, all: &mut Vec<(String, Node)>) {
    for (name, _) in before.iter().filter(|(name, _)| after.entry(name).is_none()) {
        all.push((format!("{prefix}.wh.{name}"), Node::File(File::new("", 0))));
    }

    for (name, node) in after.iter() {
        let path = format!("{prefix}{name}");
        let old = before.entry(name);
        let Node::Directory(folder) = node else {
            if old != Some(node) {
                all.push((path, node.clone()));
            }
            continue;
        };

        let old = match old {
            Some(Node::Directory(old)) if old.is_same_as(folder) => continue,
            Some(Node::Directory(old)) => old.clone(),
            _ => Directory::default(),
        };
        all.push((path.clone(), Node::Directory(tree::emptied(folder))));
        add_changes(&format!("{path}/"), &old, folder, all);
    }
}

/// A tar archive; see [`ARCHIVED_ZEROS_MAX`].
pub(crate) fn pack(members: &[(String, Node)]) -> Vec<u8> {
    let has_zeros = unstored_zeros(members) <= ARCHIVED_ZEROS_MAX;
    let mut archive = Vec::new();
    for (path, node) in members {
        let mut header = Header { name: path.clone(), ..Header::default() };
        let mut content = Vec::new();
        let meta = match node {
            Node::File(file) => {
                header.kind = REGULAR_FILE;
                content = archived_bytes(file, has_zeros);
                file.meta
            }
            Node::Directory(folder) => {
                header.kind = DIRECTORY;
                header.name.push('/');
                folder.meta
            }
            Node::Link(target) => {
                header.kind = SYMBOLIC_LINK;
                header.link = target.to_string();
                Meta::root(0o777)
            }
        };

        let Meta { mode, owner, group, .. } = meta;
        archive.extend(Header { mode, owner, group, size: content.len(), ..header }.to_block());
        archive.extend(content);
        archive.resize(archive.len().next_multiple_of(BLOCK_SIZE), 0);
    }

    archive.extend([0; 2 * BLOCK_SIZE]);
    archive
}

/// What stands for a file in an archive, and so in digests.
fn archived_bytes(file: &File, has_zeros: bool) -> Vec<u8> {
    use podlab_machine::image::Executable::{Program, Shell, Tool};

    match &file.content {
        Content::Bytes(..) if has_zeros => content::part(file, 0, usize::MAX),
        Content::Bytes(bytes, _) => bytes.to_vec(),
        Content::Executable(executable) => {
            let name = match &**executable {
                Shell(dialect) => format!("{dialect:?}"),
                Tool(tool) => tool.name.to_string(),
                Program(program) => program.path.clone(),
            };
            format!("podlab's model of {name}\n").into_bytes()
        }
    }
}

/// The members of a tar archive; `None` if it is none, or is cut short.
pub(crate) fn unpack(mut archive: &[u8]) -> Option<Vec<(Header, &[u8])>> {
    let mut members = Vec::new();
    loop {
        let (block, rest) = archive.split_first_chunk::<BLOCK_SIZE>()?;
        if block.iter().all(|byte| *byte == 0) {
            return (!members.is_empty()).then_some(members);
        }

        let header = Header::from_block(block)?;
        let content = rest.get(..header.size)?;
        archive = rest.get(header.size.next_multiple_of(BLOCK_SIZE)..)?;
        members.push((header, content));
    }
}
