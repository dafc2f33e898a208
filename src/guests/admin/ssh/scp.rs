//! `scp`: copies files and folders to, from and between machines.

use std::collections::VecDeque;

use podlab_guest_common::pattern;
use podlab_machine::cri::{ChannelId, Message};
use podlab_machine::data::ssh::{FromSshServer, ToSshServer};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Node, path};
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Pace, Step};
use podlab_machine::options::{Arg, Parser};
use podlab_machine::ready;

use super::options::{Connection, LogLevel, refuse};
use super::{SSH_FAILED, receive};

const USAGE: &str =
    "usage: scp [-34BCOpqr] [-i identity_file] [-o ssh_option] [-P port] source ... target";
const REAL_OPTIONS: &str = "6ARsTvcDFJlSX";

#[derive(Clone, Debug)]
pub(crate) struct Scp {
    channel: ChannelId,
    warnings: Vec<String>,
    log_level: LogLevel,
    sources: VecDeque<Location>,
    target: Location,
    is_recursive: bool,
    keeps_times: bool,
    /// What has been read and not yet written.
    found: VecDeque<Entry>,
    waiting: Option<Waiting>,
    pace: Pace,
    exit_code: i32,
}

#[derive(Clone, Debug)]
struct Location {
    /// `None` on the own machine.
    host: Option<String>,
    path: String,
}

#[derive(Clone, Debug)]
struct Entry {
    path: String,
    node: Node,
}

#[derive(Clone, Debug)]
enum Waiting {
    /// For the source with this path.
    Read(String),
    Written,
}

impl Location {
    fn parse(
        word: &str,
        connection: &mut Connection,
        context: &mut Context<'_, '_>,
    ) -> Result<Self, CommandError> {
        // A slash before the first colon makes it a local name.
        Ok(match word.split_once(':').filter(|(host, _)| !host.is_empty() && !host.contains('/')) {
            Some((host, path)) => {
                Self { host: Some(connection.host(host, context)?), path: path.to_owned() }
            }
            None => Self { host: None, path: word.to_owned() },
        })
    }

    /// Several sources must not overwrite each other.
    fn require_folder(&mut self) {
        if !self.path.is_empty() && !self.path.ends_with('/') {
            self.path.push('/');
        }
    }
}

impl Scp {
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let mut connection = Connection::default();
        let mut is_recursive = false;
        let mut keeps_times = false;

        let mut parser = Parser::new(&context.argv[1..]);
        while let Some(arg) = parser.next_option() {
            match arg {
                Arg::Short('r') => is_recursive = true,
                Arg::Short('p') => keeps_times = true,
                Arg::Short('q') => connection.is_quiet = true,
                // They choose a protocol, or turn off questions.
                Arg::Short('3' | '4' | 'B' | 'C' | 'O') => {}
                Arg::Short(letter @ ('i' | 'o' | 'P')) => {
                    let missing = format!("option requires an argument -- {letter}\n{USAGE}");
                    let value = parser.value().map_err(|_| (1, missing))?;
                    match letter {
                        'i' => connection.set_identity(value, context),
                        'o' => connection.set(value)?,
                        _ => connection.set_port(value)?,
                    }
                }
                Arg::Short(letter) => return Err(refuse("scp", letter, REAL_OPTIONS, USAGE, 1)),
                _ => return Err(refuse("scp", '-', REAL_OPTIONS, USAGE, 1)),
            }
        }

        let mut sources = VecDeque::new();
        for word in parser.rest() {
            sources.push_back(Location::parse(word, &mut connection, context)?);
        }
        let target = sources.pop_back().filter(|_| !sources.is_empty());
        let mut target = target.ok_or_else(|| (1, USAGE.to_owned()))?;
        if sources.len() > 1 {
            target.require_folder();
        }

        Ok(Self {
            channel: context.kernel.open_channel(context.host),
            warnings: connection.warnings(),
            log_level: connection.log_level(),
            sources,
            target,
            is_recursive,
            keeps_times,
            found: VecDeque::new(),
            waiting: None,
            pace: Pace::default(),
            exit_code: 0,
        })
    }

    fn fail(&mut self, text: &str, ctx: &mut GuestContext<'_, '_>) {
        ctx.out.eprintln(&format!("scp: {text}"));
        self.exit_code = 1;
    }

    fn ask(&mut self, request: ToSshServer, waiting: Waiting, ctx: &mut GuestContext<'_, '_>) {
        ctx.kernel.send_message(self.channel, Message::new(request));
        self.waiting = Some(waiting);
    }

    fn read(&mut self, source: Location, ctx: &mut GuestContext<'_, '_>) {
        let Location { host, path } = source;
        if let Some(host) = host {
            // A pattern is matched here, against the whole folder.
            let wanted = split_pattern(&path).map_or(&*path, |(folder, _)| folder).to_owned();
            return self.ask(ToSshServer::Read { host, path: wanted }, Waiting::Read(path), ctx);
        }

        match read_local(&path, ctx) {
            Ok(node) => self.found.push_back(Entry { path, node }),
            Err(error) => self.fail(&format!("stat local \"{path}\": {error}"), ctx),
        }
    }

    fn on_found(&mut self, path: String, node: Option<Node>, ctx: &mut GuestContext<'_, '_>) {
        match (split_pattern(&path), node) {
            (Some((folder, wanted)), Some(Node::Directory(entries))) => {
                for (name, node) in entries.iter().filter(|(name, _)| is_match(wanted, name)) {
                    self.found
                        .push_back(Entry { path: format!("{folder}{name}"), node: node.clone() });
                }
            }
            (None, Some(node)) => self.found.push_back(Entry { path: path.clone(), node }),
            _ => {}
        }

        match self.found.len() {
            0 => self.fail(&format!("{path}: {}", Errno::NotFound), ctx),
            1 => {}
            _ => self.target.require_folder(),
        }
    }

    fn write(&mut self, entry: Entry, ctx: &mut GuestContext<'_, '_>) {
        let Entry { path, mut node } = entry;
        match &mut node {
            Node::Directory(_) if !self.is_recursive => {
                return self.fail(&format!("{path}: not a regular file"), ctx);
            }
            Node::File(file) if !self.keeps_times => file.meta.modified = ctx.now(),
            _ => {}
        }

        let name = path::base_name(path.trim_end_matches('/')).to_owned();
        let Location { host, path } = self.target.clone();
        if let Some(host) = host {
            return self.ask(ToSshServer::Write { host, path, name, node }, Waiting::Written, ctx);
        }
        if let Err(error) = write_local(&path, &name, node, ctx) {
            self.fail(&format!("open local \"{path}\": {error}"), ctx);
        }
    }
}

impl Guest for Scp {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        for line in self.warnings.drain(..) {
            ctx.out.eprintln(&line);
        }

        if self.waiting.is_none() {
            self.pace.count_files(1);
            ready!(self.pace.pause(ctx.host, ctx.kernel));

            if let Some(entry) = self.found.pop_front() {
                self.write(entry, ctx);
            } else if let Some(source) = self.sources.pop_front() {
                self.read(source, ctx);
            } else {
                return Step::exit(self.exit_code);
            }
            return Step::Again;
        }

        match receive(self.channel, ctx) {
            None => return Step::until(None),
            Some(FromSshServer::Found(node)) => {
                let Some(Waiting::Read(path)) = self.waiting.take() else {
                    unreachable!("only a read finds something")
                };
                self.on_found(path, node, ctx);
            }
            Some(FromSshServer::Output(_, bytes)) => ctx.out.stderr.extend_from_slice(&bytes),
            Some(FromSshServer::Exited(code)) => {
                self.waiting = None;
                self.exit_code = self.exit_code.max(code);
            }
            Some(FromSshServer::Failed(text)) => {
                if self.log_level.shows(&text) {
                    ctx.out.eprintln(&text);
                }
                ctx.out.eprintln("scp: Connection closed");
                return Step::exit(SSH_FAILED);
            }
            Some(FromSshServer::LoggedIn) => unreachable!("scp starts no session"),
        }
        Step::Again
    }
}

/// The folder, with its slash, and the last part of a path that ends in a pattern.
fn split_pattern(path: &str) -> Option<(&str, &str)> {
    let (folder, last) = path.split_at(path.rfind('/').map_or(0, |slash| slash + 1));
    pattern::is_pattern(last).then_some((folder, last))
}

fn is_match(wanted: &str, name: &str) -> bool {
    pattern::matches(wanted, name) && name.starts_with('.') == wanted.starts_with('.')
}

fn read_local(name: &str, ctx: &mut GuestContext<'_, '_>) -> Result<Node, Errno> {
    let path = ctx.absolute_path(name);
    Ok(match ctx.view()?.find(&path)? {
        NodeRef::File(file) => Node::File(file.clone()),
        NodeRef::Directory(folder) => Node::Directory(folder.clone()),
        NodeRef::Link(target) => Node::Link(target.into()),
    })
}

/// Writes to `target` or, if that is a folder, into it as `name`.
fn write_local(
    target: &str,
    name: &str,
    node: Node,
    ctx: &mut GuestContext<'_, '_>,
) -> Result<(), Errno> {
    let path = ctx.absolute_path(target);
    let is_folder = is_folder(&path, ctx);
    if target.ends_with('/') && !is_folder {
        return Err(Errno::NotFound);
    }
    put_local(&if is_folder { format!("{path}/{name}") } else { path }, node, ctx)
}

fn is_folder(path: &str, ctx: &mut GuestContext<'_, '_>) -> bool {
    ctx.view().is_ok_and(|view| matches!(view.find(path), Ok(NodeRef::Directory(_))))
}

/// A folder that exists keeps its other files.
fn put_local(path: &str, node: Node, ctx: &mut GuestContext<'_, '_>) -> Result<(), Errno> {
    match (node, is_folder(path, ctx)) {
        (Node::Directory(entries), true) => entries
            .iter()
            .try_for_each(|(name, node)| put_local(&format!("{path}/{name}"), node.clone(), ctx)),
        (_, true) => Err(Errno::IsDirectory),
        (node, false) => ctx.view()?.put_node(path, node),
    }
}
