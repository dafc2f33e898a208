//! Lists or unpacks an archive that has been read, member by member.

use podlab_guest_common::gzip::{self, GzipError};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Meta, Node, content, path};
use podlab_machine::guest::{Context, Pace, Step};
use podlab_machine::image::executable::Flavour;
use podlab_model::time;
use podlab_model::ustar::{BLOCK_SIZE, DIRECTORY, Header, SYMBOLIC_LINK};

use super::{Mode, Tar, fail, failure_code, header};
use crate::paced::{FileWork, Planned};

#[derive(Clone, Debug)]
pub(super) struct Extraction {
    tar: Tar,
    directory: String,
    archive: Vec<u8>,
    /// Where the next header begins.
    offset: usize,
    /// For each operand, whether it has selected a member.
    is_found: Vec<bool>,
    status: i32,
}

impl Extraction {
    pub(super) fn plan(
        tar: Tar,
        mut archive: Vec<u8>,
        context: &mut Context<'_, '_>,
    ) -> Planned<Self> {
        let directory = tar.directory(context)?;
        if tar.compresses || gzip::is_gzip(&archive) {
            archive = gzip::decompress(&archive).map_err(|error| {
                let gnu = format!("gzip: {error}");
                fail(
                    &gnu,
                    if error == GzipError::TooLarge { &gnu } else { "invalid magic" },
                    context,
                )
            })?;
        }

        let is_found = vec![false; tar.operands.len()];
        Ok(Self { tar, directory, archive, offset: 0, is_found, status: 0 })
    }

    /// The error is the exit code, also after the last member.
    fn next_member(&mut self, context: &mut Context<'_, '_>, pace: &mut Pace) -> Result<(), i32> {
        let rest = self.archive.get(self.offset..).unwrap_or_default();

        // An archive that stops after a whole member is accepted without its end blocks.
        if rest.starts_with(&[0; BLOCK_SIZE]) || rest.is_empty() && self.offset > 0 {
            return Err(self.status.max(self.tar.report_missing(&self.is_found, context)));
        }

        let (block, rest) = rest.split_first_chunk().ok_or_else(|| cut_short(context))?;
        let header = Header::from_block(block).ok_or_else(|| {
            fail("This does not look like a tar archive", "invalid tar magic", context)
        })?;
        let bytes = rest.get(..header.size).ok_or_else(|| cut_short(context))?;
        self.offset += BLOCK_SIZE + bytes.len().next_multiple_of(BLOCK_SIZE);

        // Each operand is compared with the name.
        pace.count_bytes(bytes.len() + self.is_found.len());
        if !self.tar.select(&header.name, &mut self.is_found, context.flavour) {
            return Ok(());
        }

        if self.tar.is_verbose || self.tar.mode == Mode::List {
            context.print_line(&header.name);
        }
        if self.tar.mode == Mode::Extract
            && let Err(error) = self.tar.unpack(&header, bytes, &self.directory, context)
        {
            let name = &header.name;
            let gnu = format!("{name}: Cannot open: {error}");
            self.status = fail(&gnu, &format!("can't open '{name}': {error}"), context);
            // Only GNU's goes on with the other members.
            if context.flavour == Flavour::Busybox {
                return Err(self.status);
            }
        }
        Ok(())
    }
}

impl FileWork for Extraction {
    fn advance(&mut self, context: &mut Context<'_, '_>, pace: &mut Pace) -> Result<(), Step> {
        self.next_member(context, pace).map_err(Step::exit)
    }

    fn held_bytes(&self) -> u64 {
        self.archive.len() as u64
    }
}

fn cut_short(context: &mut Context<'_, '_>) -> i32 {
    fail("Unexpected EOF in archive", "short read", context)
}

impl Tar {
    /// Whether the command line asks for a member. `is_found` has a flag for each operand.
    fn select(&self, member: &str, is_found: &mut [bool], flavour: Flavour) -> bool {
        let mut is_selected = self.operands.is_empty();
        for (operand, is_found) in self.operands.iter().zip(is_found) {
            if selects(operand, member) {
                is_selected = true;
                *is_found = true;
                // GNU credits only the first operand, so after `d`, a `d/file` is never found.
                if flavour == Flavour::Gnu {
                    break;
                }
            }
        }
        is_selected
    }

    /// Names the operands that selected no member, and returns the exit code.
    fn report_missing(&self, is_found: &[bool], context: &mut Context<'_, '_>) -> i32 {
        let operands = self.operands.iter().zip(is_found);
        let missing: Vec<&str> = operands
            .filter(|(_, is_found)| !**is_found)
            .map(|(operand, _)| operand.trim_end_matches('/'))
            .collect();
        let Some(first) = missing.first() else { return 0 };

        match context.flavour {
            Flavour::Busybox => context.print_error(&format!("{first}: not found in archive")),
            Flavour::Gnu => {
                for name in missing {
                    context.print_error(&format!("{name}: Not found in archive"));
                }
                context.print_error("Exiting with failure status due to previous errors");
            }
        }
        failure_code(context.flavour)
    }

    fn unpack(
        &self,
        header: &Header,
        bytes: &[u8],
        working_directory: &str,
        context: &mut Context<'_, '_>,
    ) -> Result<(), Errno> {
        let parts = header.name.split('/').filter(|part| !part.is_empty());
        let name = parts.skip(self.stripped).collect::<Vec<_>>().join("/");
        if name.is_empty() {
            return Ok(());
        }

        let file = path::absolute(working_directory, &name);
        let now = context.kernel.now;
        let user =
            context.kernel.sandbox.processes.get(&context.host).map_or(0, |process| process.user);
        let mut view = context.view()?;

        // An archive need not have members for the directories above a file.
        let parts = path::parts("/", &file);
        for length in 1..parts.len() {
            let parent = format!("/{}", parts[..length].join("/"));
            if view.find(&parent).is_err() {
                view.make_directory(&parent, 0o755)?;
            }
        }

        match header.kind {
            DIRECTORY => {
                if !matches!(view.find(&file), Ok(NodeRef::Directory(_))) {
                    view.make_directory(&file, header.mode)?;
                }
            }
            SYMBOLIC_LINK => {
                // Replace an existing file.
                drop(view.remove(&file));
                view.make_link(&file, &header.link)?;
            }
            _ => {
                let modified =
                    if self.touches { now } else { time::sim_time(header::modified(header)) };
                let mut extracted =
                    content::file_of(bytes, Meta { modified, ..Meta::root(header.mode) });
                // Only root can give files away.
                extracted.meta.owner = if user == 0 { header.owner } else { user };
                extracted.meta.group = if user == 0 { header.group } else { user };
                view.put_node(&file, Node::File(extracted))?;
            }
        }
        Ok(())
    }
}

/// Whether an operand names a member, or a directory above it.
fn selects(operand: &str, member: &str) -> bool {
    let rest = member.strip_prefix(operand.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
