//! `tar`: creates, lists and extracts ustar archives. `kubectl cp` depends on it.
//!
//! Source: POSIX.1-1988, `ustar Interchange Format`; messages as busybox 1.36 and GNU tar 1.34 word
//! them. **Not modelled.** Compression other than gzip, sparse files, owners on extraction for users other than
//! root. Programs of the image catalogue have no bytes and are left out.

mod header;
mod options;
mod process;

pub(crate) use process::start;

use podlab_guest_common::gzip;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Directory, Errno, File, Node, path};
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_model::time;
use podlab_model::ustar::{BLOCK_SIZE, DIRECTORY, Header, SYMBOLIC_LINK};

/// Archives are padded to a multiple of this. Source: `tar -b 20`.
const RECORD_SIZE: usize = 20 * BLOCK_SIZE;

/// A parsed `tar` command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tar {
    mode: Mode,
    /// The archive; `-` for standard input or output.
    archive: String,
    working_directory: Option<String>,
    is_verbose: bool,
    /// `-m`: extracted files get the current time as their mtime.
    touches: bool,
    /// `-z`. An archive that is read needs no such option.
    compresses: bool,
    /// `--strip-components`
    stripped: usize,
    operands: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mode {
    Create,
    Extract,
    List,
}

impl Tar {
    pub fn parse(arguments: &[String]) -> Result<Self, String> {
        options::parse(arguments).map_err(|error| error.to_string())
    }

    /// The archive to read first, if any; `-` for standard input.
    #[must_use]
    pub fn input(&self) -> Option<&str> {
        (self.mode != Mode::Create).then_some(&self.archive)
    }

    /// `input` is the content of the archive, when extracting or listing.
    pub fn run(&self, input: &[u8], context: &mut Context<'_, '_>) -> i32 {
        let working_directory = match &self.working_directory {
            None => context.cwd().to_string(),
            Some(name) => {
                let path = context.path(name);
                if !context.view().is_ok_and(|view| view.find(&path).is_ok()) {
                    return report_missing_directory(name, context);
                }
                path
            }
        };

        match self.mode {
            Mode::Create => self.create(&working_directory, context),
            Mode::Extract | Mode::List if self.compresses || gzip::is_gzip(input) => {
                match gzip::decompress(input) {
                    Ok(archive) => self.extract(&archive, &working_directory, context),
                    Err(error) => fail(&format!("gzip: {error}"), "invalid magic", context),
                }
            }
            Mode::Extract | Mode::List => self.extract(input, &working_directory, context),
        }
    }

    fn create(&self, working_directory: &str, context: &mut Context<'_, '_>) -> i32 {
        let mut archive = Vec::new();
        let mut status = 0;
        if self.operands.is_empty() {
            context.print_error("empty archive");
            return failure_code(context.flavour);
        }

        for operand in &self.operands {
            // Members have relative names, so that they can be extracted anywhere.
            if operand.starts_with('/') {
                match context.flavour {
                    Flavour::Busybox => {
                        context.print_error("removing leading '/' from member names")
                    }
                    Flavour::Gnu => context.print_error("Removing leading `/' from member names"),
                }
            }

            let file = path::absolute(working_directory, operand);
            let member = operand.trim_start_matches('/').trim_end_matches('/');
            let node = match context.view().and_then(|view| node_at(&view, &file)) {
                Ok(node) => node,
                Err(error) => {
                    let gnu = format!("{operand}: Cannot stat: {error}");
                    status = fail(&gnu, &format!("{operand}: {error}"), context);
                    continue;
                }
            };
            let member = if member.is_empty() { "." } else { member };
            self.pack(member, &file, &node, &mut archive, context);
        }

        // Two blocks of zeros end the archive.
        archive.resize(archive.len() + 2 * BLOCK_SIZE, 0);
        archive.resize(archive.len().div_ceil(RECORD_SIZE) * RECORD_SIZE, 0);

        if status != 0 {
            fail(
                "Exiting with failure status due to previous errors",
                "error exit delayed from previous errors",
                context,
            );
        }

        if self.compresses {
            archive = gzip::compress(&archive);
        }
        if self.archive == "-" {
            context.out.extend(archive);
            return status;
        }

        let target = context.path(&self.archive);
        let file = Node::File(File::new(archive, 0o644));
        if let Err(error) = context.view().and_then(|mut view| view.put_node(&target, file)) {
            context.print_error(&format!("can't open '{}': {error}", self.archive));
            return 1;
        }
        status
    }

    /// Archives a node recursively. Children are looked up by path, so that mounts are included.
    fn pack(
        &self,
        member: &str,
        file: &str,
        node: &Node,
        archive: &mut Vec<u8>,
        context: &mut Context<'_, '_>,
    ) {
        let Some(header) = header::of_node(member, node) else { return };
        if self.is_verbose {
            // Standard output may be the archive.
            context.err.extend(format!("{}\n", header.name).into_bytes());
        }

        archive.extend(header.to_block());
        match node {
            Node::File(file) => {
                let bytes = file.bytes();
                archive.extend_from_slice(&bytes);
                // The header has the length of the file, which may be more than the bytes stored.
                let end = archive.len() - bytes.len()
                    + usize::try_from(file.len()).unwrap_or(bytes.len());
                archive.resize(end.div_ceil(BLOCK_SIZE) * BLOCK_SIZE, 0);
            }
            Node::Directory(_) => {
                let names = context.view().and_then(|view| view.list(file)).unwrap_or_default();
                for name in names {
                    let child = format!("{}/{name}", file.trim_end_matches('/'));
                    let member = format!("{member}/{name}");
                    let found = context.view().and_then(|view| node_at(&view, &child));
                    if let Ok(node) = found {
                        self.pack(&member, &child, &node, archive, context);
                    }
                }
            }
            Node::Link(_) => {}
        }
    }

    fn extract(&self, input: &[u8], working_directory: &str, context: &mut Context<'_, '_>) -> i32 {
        let mut rest = input;
        let mut status = 0;
        let mut is_found = vec![false; self.operands.len()];
        while let Some(block) = rest.first_chunk() {
            if block.iter().all(|byte| *byte == 0) {
                return status.max(self.report_missing(&is_found, context));
            }
            let Some(header) = Header::from_block(block) else {
                return fail("This does not look like a tar archive", "invalid tar magic", context);
            };

            let size = header.size;
            let Some(bytes) = rest.get(BLOCK_SIZE..BLOCK_SIZE + size) else { break };
            rest =
                rest.get(BLOCK_SIZE + size.div_ceil(BLOCK_SIZE) * BLOCK_SIZE..).unwrap_or_default();

            if !self.select(&header.name, &mut is_found, context.flavour) {
                continue;
            }

            if self.is_verbose || self.mode == Mode::List {
                context.print_line(&header.name);
            }
            if self.mode == Mode::Extract
                && let Err(error) = self.unpack(&header, bytes, working_directory, context)
            {
                let name = &header.name;
                let gnu = format!("{name}: Cannot open: {error}");
                status = fail(&gnu, &format!("can't open '{name}': {error}"), context);
                // Only GNU's goes on with the other members.
                if context.flavour == Flavour::Busybox {
                    return status;
                }
            }
        }

        // An archive that stops after a whole member is accepted without its end blocks.
        if rest.is_empty() && !input.is_empty() {
            return status.max(self.report_missing(&is_found, context));
        }

        fail("Unexpected EOF in archive", "short read", context)
    }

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
                let mut extracted = File::new(bytes, header.mode);
                extracted.meta.modified = modified;
                // Only root can give files away.
                extracted.meta.owner = if user == 0 { header.owner } else { user };
                extracted.meta.group = if user == 0 { header.group } else { user };
                view.put_node(&file, Node::File(extracted))?;
            }
        }
        Ok(())
    }
}

/// Prints an error in the words of the image's `tar`, and returns the exit code.
fn fail(gnu: &str, busybox: &str, context: &mut Context<'_, '_>) -> i32 {
    context.print_error(if context.flavour == Flavour::Gnu { gnu } else { busybox });
    failure_code(context.flavour)
}

/// The directory of `-C` does not exist.
fn report_missing_directory(name: &str, context: &mut Context<'_, '_>) -> i32 {
    let status = fail(
        &format!("{name}: Cannot open: No such file or directory"),
        &format!("can't change directory to '{name}': No such file or directory"),
        context,
    );
    if context.flavour == Flavour::Gnu {
        context.print_error("Error is not recoverable: exiting now");
    }
    status
}

/// Whether an operand names a member, or a directory above it.
fn selects(operand: &str, member: &str) -> bool {
    let rest = member.strip_prefix(operand.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

fn failure_code(flavour: Flavour) -> i32 {
    match flavour {
        Flavour::Gnu => 2,
        Flavour::Busybox => 1,
    }
}

/// What is at a path, links not followed.
fn node_at(view: &podlab_machine::fs::View<'_>, file: &str) -> Result<Node, Errno> {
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
