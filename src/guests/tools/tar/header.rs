//! The header that describes a node of the file system in an archive.

use podlab_machine::fs::{Content, Meta, Node};
use podlab_model::time;
use podlab_model::ustar::{DIRECTORY, Header, REGULAR_FILE, SYMBOLIC_LINK};

/// `None` for an executable of the image catalogue, which has no bytes.
pub(super) fn of_node(member: &str, node: &Node) -> Option<Header> {
    match node {
        Node::File(file) if matches!(file.content, Content::Executable(_)) => None,
        Node::File(file) => {
            let size = usize::try_from(file.len()).unwrap_or(0);
            Some(Header { size, ..header(member.to_owned(), REGULAR_FILE, file.meta) })
        }
        Node::Directory(directory) => Some(header(format!("{member}/"), DIRECTORY, directory.meta)),
        Node::Link(target) => {
            let link = target.to_string();
            Some(Header { link, ..header(member.to_owned(), SYMBOLIC_LINK, Meta::root(0o777)) })
        }
    }
}

fn header(name: String, kind: u8, meta: Meta) -> Header {
    let modified = time::timestamp(meta.modified).as_second().max(0).unsigned_abs();
    Header {
        name,
        kind,
        modified,
        mode: meta.mode,
        owner: meta.owner,
        group: meta.group,
        ..Header::default()
    }
}

/// When a member was last modified.
pub(super) fn modified(header: &Header) -> time::Timestamp {
    let seconds = i64::try_from(header.modified).ok();
    let time = seconds.and_then(|seconds| time::Timestamp::from_second(seconds).ok());
    time.expect("twelve octal digits end in the year 4147")
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_machine::fs::File;
    use podlab_model::ustar::BLOCK_SIZE;

    #[test]
    fn a_header_round_trips() {
        let mut node = File::new("hello", 0o640);
        node.meta.owner = 1000;
        let long = format!("{}/{}/file", "a".repeat(90), "b".repeat(60));
        for name in ["etc/motd", &long] {
            let header = of_node(name, &Node::File(node.clone())).unwrap();
            let read = Header::from_block(&header.to_block()).unwrap();
            assert_eq!(read, header);
            assert_eq!((read.name.as_str(), read.size, read.mode), (name, 5, 0o640));
        }
        assert_eq!(Header::from_block(&[b'x'; BLOCK_SIZE]), None);
    }
}
