//! Packs files into an archive. Nothing is written before the archive is whole, so that a refusal
//! leaves no part of one behind.

use podlab_guest_common::gzip;
use podlab_guest_common::operand;
use podlab_machine::fs::content::{self, TooLarge};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Directory, Errno, Meta, Node, View, path};
use podlab_machine::guest::{Context, FileReader, GuestContext, Pace, Step};
use podlab_machine::image::executable::Flavour;
use podlab_model::limits::{READ_BYTES, TOOL_INPUT_BYTES};
use podlab_model::ustar::BLOCK_SIZE;

use super::{Tar, fail, failure_code, header};
use crate::ls::child_path;
use crate::paced::{FileWork, Planned};
use crate::whole_input::refuse;

/// Archives are padded to a multiple of this. Source: `tar -b 20`.
const RECORD_SIZE: usize = 20 * BLOCK_SIZE;
/// Two blocks of zeros end an archive.
const END_SIZE: usize = 2 * BLOCK_SIZE;

#[derive(Clone, Debug)]
pub(super) struct Creation {
    tar: Tar,
    directory: String,
    next_operand: usize,
    /// What is left below the current operand, the next one last.
    below: Vec<Member>,
    reader: FileReader,
    archive: Vec<u8>,
    status: i32,
}

#[derive(Clone, Debug)]
struct Member {
    name: String,
    path: String,
}

impl Creation {
    pub(super) fn plan(tar: Tar, context: &mut Context<'_, '_>) -> Planned<Self> {
        let directory = tar.directory(context)?;
        if tar.operands.is_empty() {
            context.print_error("empty archive");
            return Err(failure_code(context.flavour));
        }

        // What is packed can be unpacked again.
        let reader = FileReader::new(if tar.compresses { TOOL_INPUT_BYTES } else { READ_BYTES });
        let archive = Vec::new();
        Ok(Self { tar, directory, next_operand: 0, below: Vec::new(), reader, archive, status: 0 })
    }

    fn pack_operand(
        &mut self,
        operand: &str,
        context: &mut Context<'_, '_>,
    ) -> Result<(), TooLarge> {
        // Members have relative names, so that they can be extracted anywhere.
        let after_parents = format!("/{operand}").rfind("/../").map_or(0, |at| at + "../".len());
        let relative = operand[after_parents..].trim_start_matches('/');
        let prefix = &operand[..operand.len() - relative.len()];
        if !prefix.is_empty() {
            context.print_error(&match context.flavour {
                Flavour::Busybox => format!("removing leading '{prefix}' from member names"),
                Flavour::Gnu => format!("Removing leading `{prefix}' from member names"),
            });
        }

        let name =
            Some(relative.trim_end_matches('/')).filter(|name| !name.is_empty()).unwrap_or(".");
        let member =
            Member { name: name.to_owned(), path: path::absolute(&self.directory, operand) };
        let found = context.view().and_then(|view| {
            operand::check(operand, &self.directory, &view)?;
            node_at(&view, &member.path)
        });
        match found {
            Ok(node) => self.pack(&member, &node, context),
            Err(error) => {
                let gnu = format!("{operand}: Cannot stat: {error}");
                self.status = fail(&gnu, &format!("{operand}: {error}"), context);
                Ok(())
            }
        }
    }

    /// The entries of a directory are looked up by path, so that mounts are included.
    fn pack(
        &mut self,
        member: &Member,
        node: &Node,
        context: &mut Context<'_, '_>,
    ) -> Result<(), TooLarge> {
        let Some(header) = header::of_node(&member.name, node) else { return Ok(()) };
        if self.tar.is_verbose {
            // Standard output may be the archive.
            context.err.extend(format!("{}\n", header.name).into_bytes());
        }

        self.archive.extend_from_slice(&header.to_block());
        match node {
            Node::File(file) => {
                self.archive.extend_from_slice(&self.reader.take(&member.name, file)?);
                self.pad(BLOCK_SIZE);
            }
            Node::Directory(_) => {
                let names = context.view().and_then(|view| view.list(&member.path));
                self.below.extend(names.iter().flatten().rev().map(|name| Member {
                    name: child_path(&member.name, name),
                    path: child_path(&member.path, name),
                }));
            }
            Node::Link(_) => {}
        }
        self.count_overhead(&member.name)
    }

    fn pad(&mut self, unit: usize) {
        self.archive.resize(self.archive.len().next_multiple_of(unit), 0);
    }

    /// Counts the headers and the padding too, of which many empty files have much.
    fn count_overhead(&mut self, name: &str) -> Result<(), TooLarge> {
        self.reader.hold(name, self.archive.len() as u64 - self.reader.held_bytes())
    }

    /// Writes the archive, and returns the exit code.
    fn finish(&mut self, context: &mut Context<'_, '_>) -> Result<i32, TooLarge> {
        self.archive.extend([0; END_SIZE]);
        self.pad(RECORD_SIZE);
        self.count_overhead(&self.tar.archive.clone())?;

        if self.status != 0 {
            fail(
                "Exiting with failure status due to previous errors",
                "error exit delayed from previous errors",
                context,
            );
        }

        let mut archive = std::mem::take(&mut self.archive);
        if self.tar.compresses {
            archive = gzip::compress(&archive);
        }
        if self.tar.archive == "-" {
            context.out.append(&mut archive);
            return Ok(self.status);
        }

        let target = context.path(&self.tar.archive);
        let file = Node::File(content::file_of(&archive, Meta::root(0o644)));
        if let Err(error) = context.view().and_then(|mut view| view.put_node(&target, file)) {
            context.print_error(&format!("can't open '{}': {error}", self.tar.archive));
            return Ok(1);
        }
        Ok(self.status)
    }
}

impl FileWork for Creation {
    fn advance(&mut self, context: &mut Context<'_, '_>, _: &mut Pace) -> Result<(), Step> {
        self.reader.pace.pause(context.host, context.kernel)?;

        let packed = if let Some(member) = self.below.pop() {
            let found = context.view().and_then(|view| node_at(&view, &member.path));
            found.map_or(Ok(()), |node| self.pack(&member, &node, context))
        } else if let Some(operand) = self.tar.operands.get(self.next_operand).cloned() {
            self.next_operand += 1;
            self.pack_operand(&operand, context)
        } else {
            match self.finish(context) {
                Ok(code) => return Err(Step::exit(code)),
                Err(refusal) => Err(refusal),
            }
        };
        packed.map_err(|it| refuse(&it, &mut GuestContext::new(context.host, context.kernel)))
    }

    fn held_bytes(&self) -> u64 {
        self.archive.len() as u64
    }
}

/// What is at a path, links not followed.
fn node_at(view: &View<'_>, file: &str) -> Result<Node, Errno> {
    let place = view.resolve_link(file)?;
    match view.node_at(&place) {
        Some(NodeRef::File(file)) if view.has_permission(file.meta, 4) => {
            Ok(Node::File(file.clone()))
        }
        Some(NodeRef::File(_)) => Err(Errno::Denied),
        Some(NodeRef::Directory(directory)) => Ok(Node::Directory(directory.clone())),
        Some(NodeRef::Link(target)) => Ok(Node::Link(target.into())),
        None if view.list(file).is_ok() => Ok(Node::Directory(Directory::default())),
        None => Err(Errno::NotFound),
    }
}
