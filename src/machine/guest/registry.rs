//! The registry, in which the kernel finds the code behind an executable file.

use podlab_engine::{SimTime, SortedMap};

use super::{CommandError, Context, Finished, Guest, GuestContext, Step};
use crate::image::executable::{Executable, Flavour};
use crate::image::spec::BuiltinKind;
use crate::kernel::environment::Variables;

/// The exit code of a file that cannot be executed.
const CANNOT_EXECUTE: i32 = 126;

/// All guests that a machine can run. By default there are none, and every process exits at once.
#[derive(Clone, Debug)]
pub struct Registry {
    load: Load,
    start_builtin: StartBuiltin,
    commands: SortedMap<&'static str, Command>,
    imply: Imply,
}

/// Makes the guest of a new process.
type Load = fn(&Launch<'_>) -> Box<dyn Guest>;
/// Starts the code that a program of the catalogue names in `builtin`.
type StartBuiltin = fn(BuiltinKind, &mut GuestContext<'_, '_>) -> Box<dyn Guest>;
/// Names the program that the words of a command leave out.
type Imply = fn(&[String]) -> Option<&'static str>;
/// Reads the command line of a tool that takes time.
type StartCommand = fn(&mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError>;

/// The arguments of `execve`, with the file already found.
#[derive(Clone, Copy, Debug)]
pub struct Launch<'a> {
    pub executable: &'a Executable,
    pub argv: &'a [String],
    pub env: &'a Variables,
    /// The PID in the process's own namespace.
    pub pid: u32,
    pub now: SimTime,
}

/// A command-line tool: its name, where it is installed, and its code.
#[derive(Clone, Copy, Debug)]
pub struct Command {
    pub name: &'static str,
    pub installed: Installed,
    pub run: Run,
}

/// Where a tool is found without being asked for. Any image can name it in `extraTools`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Installed {
    /// In every image that has tools, and on nodes.
    Everywhere,
    Busybox,
    BusyboxAndNodes,
    /// In images with GNU tools, and on nodes, which run Ubuntu.
    Gnu,
    Nodes,
    OnRequest,
}

/// How a tool runs.
#[derive(Clone, Copy, Debug)]
pub enum Run {
    /// It needs neither time nor input, and returns its exit code.
    Immediate(fn(&mut Context<'_, '_>) -> i32),
    /// It reads its command line, and then runs as a guest that prints to [`GuestContext::out`].
    Guest(StartCommand),
}

impl Registry {
    #[must_use]
    pub fn new(load: Load, start_builtin: StartBuiltin) -> Self {
        Self { load, start_builtin, commands: SortedMap::new(), imply: |_| None }
    }

    /// Adds tools, which replace those of the same names.
    #[must_use]
    pub fn with_commands(mut self, commands: &[Command]) -> Self {
        self.commands.extend(commands.iter().map(|command| (command.name, *command)));
        self
    }

    /// Lets a command leave out its program, as `get pods` does. A shell asks `imply` after
    /// `shopt -s podlab_implied`: later than aliases and functions, earlier than builtins and
    /// `$PATH`.
    #[must_use]
    pub fn with_implied_commands(mut self, imply: Imply) -> Self {
        self.imply = imply;
        self
    }

    /// The program to put in front of the expanded words of a command.
    #[must_use]
    pub fn implied_command(&self, words: &[String]) -> Option<&'static str> {
        (self.imply)(words)
    }

    /// The guest of a new process.
    #[must_use]
    pub fn load(&self, launch: &Launch<'_>) -> Box<dyn Guest> {
        (self.load)(launch)
    }

    pub fn start_builtin(
        &self,
        kind: BuiltinKind,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Box<dyn Guest> {
        (self.start_builtin)(kind, ctx)
    }

    #[must_use]
    pub fn command(&self, name: &str) -> Option<Command> {
        self.commands.get(name).copied()
    }

    /// The names of the tools that every image of this flavour has.
    pub(crate) fn tools_of(&self, flavour: Flavour) -> impl Iterator<Item = &'static str> {
        self.names_where(move |installed| match installed {
            Installed::Everywhere => true,
            Installed::Busybox | Installed::BusyboxAndNodes => flavour == Flavour::Busybox,
            Installed::Gnu => flavour == Flavour::Gnu,
            Installed::Nodes | Installed::OnRequest => false,
        })
    }

    /// The names of the tools in a node's `/usr/bin`.
    pub fn tools_of_nodes(&self) -> impl Iterator<Item = &'static str> {
        self.names_where(|installed| {
            !matches!(installed, Installed::Busybox | Installed::OnRequest)
        })
    }

    fn names_where(
        &self,
        is_wanted: impl Fn(Installed) -> bool,
    ) -> impl Iterator<Item = &'static str> {
        let wanted = self.commands.values().filter(move |command| is_wanted(command.installed));
        wanted.map(|command| command.name)
    }
}

impl Default for Registry {
    fn default() -> Self {
        Self::new(|_| Box::new(Finished(CANNOT_EXECUTE)), |_, _| Box::new(Finished(CANNOT_EXECUTE)))
    }
}

impl Command {
    /// See [`Run::Immediate`].
    pub const fn immediate(
        name: &'static str,
        installed: Installed,
        run: fn(&mut Context<'_, '_>) -> i32,
    ) -> Self {
        Self { name, installed, run: Run::Immediate(run) }
    }

    /// See [`Run::Guest`]. An error is printed after the name of the tool.
    pub const fn guest(name: &'static str, installed: Installed, start: StartCommand) -> Self {
        Self { name, installed, run: Run::Guest(start) }
    }
}

/// Adapts the constructor of a tool for [`Command::guest`].
pub fn boxed(tool: Result<impl Guest, CommandError>) -> Result<Box<dyn Guest>, CommandError> {
    Ok(Box::new(tool?))
}

/// Like [`boxed`], for a tool that words its own messages: they are printed as they are, and to
/// standard output if the exit code is 0.
pub fn boxed_or_message(
    tool: Result<impl Guest, CommandError>,
) -> Result<Box<dyn Guest>, CommandError> {
    Ok(match tool {
        Ok(tool) => Box::new(tool),
        Err((code, text)) => Box::new(Message { code, text }),
    })
}

/// Prints a version or an error, and exits.
#[derive(Clone, Debug)]
struct Message {
    code: i32,
    text: String,
}

impl Guest for Message {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let stream = if self.code == 0 { &mut ctx.out.stdout } else { &mut ctx.out.stderr };
        stream.extend_from_slice(format!("{}\n", self.text).as_bytes());
        Step::exit(self.code)
    }
}
