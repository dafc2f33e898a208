//! `tar`: creates, lists and extracts ustar archives. `kubectl cp` depends on it.
//!
//! Source: POSIX.1-1988, `ustar Interchange Format`; messages as busybox 1.36 and GNU tar 1.34 word
//! them. **Not modelled.** Compression, sparse files, owners on extraction for users other than
//! root. Programs of the image catalogue have no bytes and are left out.

mod header;
mod process;

pub(crate) use process::start;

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
        let mut mode = None;
        let mut archive = "-".to_owned();
        let mut working_directory = None;
        let mut is_verbose = false;
        let mut touches = false;
        let mut operands = Vec::new();
        let mut rest = arguments.iter();
        let mut is_first = true;

        while let Some(word) = rest.next() {
            let letters = match word.strip_prefix('-') {
                Some(long) if long.starts_with('-') => {
                    match long.trim_start_matches('-') {
                        "" => operands.extend(rest.by_ref().cloned()),
                        // Ignored: root preserves owners and permissions, and other users cannot.
                        "no-same-permissions" | "no-same-owner" | "numeric-owner" => {}
                        _ => return Err(format!("podlab does not model {word}")),
                    }
                    continue;
                }
                Some(letters) if !letters.is_empty() => letters,
                // The first argument is options even without a dash, as in `tar cf`.
                _ if is_first => word,
                _ => {
                    operands.push(word.clone());
                    continue;
                }
            };

            is_first = false;
            for letter in letters.chars() {
                match letter {
                    'c' => mode = Some(Mode::Create),
                    'x' => mode = Some(Mode::Extract),
                    't' => mode = Some(Mode::List),
                    'v' => is_verbose = true,
                    'm' => touches = true,
                    'o' | 'p' | 'h' | 'k' => {}
                    'f' => {
                        archive =
                            rest.next().cloned().ok_or("option requires an argument -- 'f'")?
                    }
                    'C' => {
                        working_directory =
                            Some(rest.next().cloned().ok_or("option requires an argument -- 'C'")?)
                    }
                    other => return Err(format!("podlab does not model -{other}")),
                }
            }
        }

        let mode = mode.ok_or(
            "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options",
        )?;
        Ok(Self { mode, archive, working_directory, is_verbose, touches, operands })
    }

    /// The archive to read first, if any; `-` for standard input.
    #[must_use]
    pub fn input(&self) -> Option<&str> {
        (self.mode != Mode::Create).then_some(&self.archive)
    }

    /// `input` is the content of the archive, when extracting or listing.
    pub fn run(&self, input: &[u8], context: &mut Context<'_, '_>) -> i32 {
        let working_directory = self.working_directory.as_deref().map_or_else(
            || context.cwd().to_string(),
            |working_directory| context.path(working_directory),
        );
        if self.working_directory.is_some()
            && !matches!(context.view().map(|view| view.find(&working_directory).is_ok()), Ok(true))
        {
            let name = self.working_directory.as_deref().unwrap_or_default();
            let text = match context.flavour {
                Flavour::Busybox => {
                    format!("can't change directory to '{name}': No such file or directory")
                }
                Flavour::Gnu => format!("{name}: Cannot open: No such file or directory"),
            };
            context.print_error(&text);
            if context.flavour == Flavour::Gnu {
                context.print_error("Error is not recoverable: exiting now");
                return 2;
            }
            return 1;
        }

        match self.mode {
            Mode::Create => self.create(&working_directory, context),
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
                    let text = match context.flavour {
                        Flavour::Busybox => format!("{operand}: {error}"),
                        Flavour::Gnu => format!("{operand}: Cannot stat: {error}"),
                    };
                    context.print_error(&text);
                    status = failure_code(context.flavour);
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
            match context.flavour {
                Flavour::Busybox => context.print_error("error exit delayed from previous errors"),
                Flavour::Gnu => {
                    context.print_error("Exiting with failure status due to previous errors")
                }
            }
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
            context.err.extend(format!("{}\n", header.name).into_bytes());
        }

        archive.extend(header.to_block());
        match node {
            Node::File(file) => {
                let bytes = file.bytes();
                archive.extend_from_slice(&bytes);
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
        while let Some(block) = rest.first_chunk() {
            if block.iter().all(|byte| *byte == 0) {
                return status;
            }
            let Some(header) = Header::from_block(block) else {
                context.print_error(match context.flavour {
                    Flavour::Busybox => "invalid tar magic",
                    Flavour::Gnu => "This does not look like a tar archive",
                });
                return failure_code(context.flavour);
            };

            let size = header.size;
            let Some(bytes) = rest.get(BLOCK_SIZE..BLOCK_SIZE + size) else { break };
            rest =
                rest.get(BLOCK_SIZE + size.div_ceil(BLOCK_SIZE) * BLOCK_SIZE..).unwrap_or_default();

            if !self.operands.is_empty()
                && !self.operands.iter().any(|operand| selects(operand, &header.name))
            {
                continue;
            }

            if self.is_verbose || self.mode == Mode::List {
                context.print_line(&header.name);
            }
            if self.mode == Mode::Extract
                && let Err(error) = self.unpack(&header, bytes, working_directory, context)
            {
                let text = match context.flavour {
                    Flavour::Busybox => format!("can't open '{}': {error}", header.name),
                    Flavour::Gnu => format!("{}: Cannot open: {error}", header.name),
                };
                context.print_error(&text);
                status = failure_code(context.flavour);
                if context.flavour == Flavour::Busybox {
                    return status;
                }
            }
        }

        // An archive that stops after a whole member is accepted without its end blocks.
        if rest.is_empty() && !input.is_empty() {
            return status;
        }

        context.print_error(match context.flavour {
            Flavour::Busybox => "short read",
            Flavour::Gnu => "Unexpected EOF in archive",
        });
        failure_code(context.flavour)
    }

    fn unpack(
        &self,
        header: &Header,
        bytes: &[u8],
        working_directory: &str,
        context: &mut Context<'_, '_>,
    ) -> Result<(), Errno> {
        let file = path::absolute(
            working_directory,
            header.name.trim_start_matches('/').trim_end_matches('/'),
        );
        let now = context.kernel.now;
        let user =
            context.kernel.sandbox.processes.get(&context.host).map_or(0, |process| process.user);
        let mut view = context.view()?;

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
                (extracted.meta.owner, extracted.meta.group) =
                    if user == 0 { (header.owner, header.group) } else { (user, user) };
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn options_are_read_in_both_styles() {
        let words = |text: &str| text.split(' ').map(str::to_owned).collect::<Vec<_>>();
        let tar = Tar::parse(&words("-xmf - -C /tmp")).unwrap();
        assert_eq!(
            (tar.mode, tar.input(), tar.working_directory.as_deref()),
            (Mode::Extract, Some("-"), Some("/tmp"))
        );
        let tar = Tar::parse(&words("cf - /etc/hosts")).unwrap();
        assert_eq!(
            (tar.mode, tar.operands.as_slice()),
            (Mode::Create, &["/etc/hosts".to_owned()][..])
        );
        assert!(Tar::parse(&words("czf - x")).is_err());
    }
}
