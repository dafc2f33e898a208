//! `crictl`: inspects the container runtime of a node. Source: `cmd/crictl` of cri-tools.
//!
//! Most commands end in the instant in which they start, so it can neither follow a log nor wait for
//! a container to stop. A log goes to standard output as a whole.

mod call;
mod exec;
mod flags;
mod format;
mod images;
mod inspect;
mod list;
mod logs;
mod stats;

use self::flags::{Flags, Syntax};
use podlab_engine::SimDuration;
use podlab_host::containerd;
use podlab_machine::cri::{ContainerState, SignalSender};
use podlab_machine::guest::{Context, Guest, GuestContext, Step};
use podlab_machine::kernel::{Container, Sandbox};
use podlab_machine::signal::Signal;

const VERSION: &str = "v1.36.0";
const SOCKET: &str = "/run/containerd/containerd.sock";

/// The real commands that podlab lacks.
const OTHER_COMMANDS: &str = "attach checkpoint completion config create event events \
    imagefsinfo inspecti metricdescs metricsp port-forward rmp \
    run runp runtime-config start statsp stopp update update-runtime-config";

/// Why a command has failed.
#[derive(Debug, thiserror::Error)]
enum Error {
    #[error("podlab's crictl does not model the command {0}")]
    OtherCommand(String),
    #[error("No help topic for '{0}'")]
    UnknownCommand(String),
    #[error("podlab's crictl does not model {0}")]
    NotModelled(String),
    #[error("{text}")]
    Usage { text: String, help: String },
    /// It is printed as it is, not logged.
    #[error("{0}")]
    Operands(&'static str),
    #[error("{0}")]
    Invalid(String),
    #[error(transparent)]
    Pattern(#[from] regex::Error),
    #[error("container {0:?} is running, please stop it first")]
    Running(String),
    #[error("ID cannot be empty")]
    NoId,
    #[error(
        "rpc error: code = NotFound desc = an error occurred when try to find container \"{0}\": not found"
    )]
    NotFound(String),
    #[error(
        "rpc error: code = NotFound desc = an error occurred when try to find sandbox \"{0}\": not found"
    )]
    NoSandbox(String),
    #[error(
        "validate service connection: validate CRI v1 runtime API for endpoint \"unix://{0}\": rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: dial unix {0}: connect: no such file or directory\""
    )]
    NoSocket(String),
    #[error(
        "validate service connection: validate CRI v1 runtime API for endpoint \"unix://{0}\": {cause}",
        cause = containerd::NO_CRI
    )]
    NoCri(String),
}

struct Subcommand {
    syntax: &'static Syntax,
    /// With more it prints its help.
    operands_max: usize,
    action: Action,
}

enum Action {
    Now(fn(&mut Context<'_, '_>, &Flags<'_>) -> Result<(), Error>),
    /// It has to wait for the runtime.
    Later(fn(&mut Context<'_, '_>, &Flags<'_>) -> Started),
}

/// What is left to do; `None` if the command has ended.
type Started = Result<Option<Box<dyn Guest>>, Error>;

impl Subcommand {
    fn find(name: &str) -> Result<Self, Error> {
        use Action::{Later, Now};
        const ANY: usize = usize::MAX;

        let (syntax, operands_max, action) = match name {
            "ps" => (&flags::PS, 0, Now(list::containers)),
            "pods" => (&flags::PODS, ANY, Now(list::pods)),
            "images" | "image" | "img" => (&flags::IMAGES, 1, Now(list::images)),
            "logs" => (&flags::LOGS, 1, Now(logs::print)),
            "inspect" => (&flags::INSPECT, ANY, Now(inspect::containers)),
            "inspectp" => (&flags::INSPECT_POD, ANY, Now(inspect::pods)),
            "info" => (&flags::INFO, 0, Now(inspect::info)),
            "version" => (&flags::VERSION, 0, Now(inspect::version)),
            "stop" => (&flags::STOP, ANY, Now(stop)),
            "rm" => (&flags::REMOVE, ANY, Now(remove)),
            "exec" => (&flags::EXEC, ANY, Later(exec::start)),
            "pull" => (&flags::PULL, 1, Later(images::pull)),
            "rmi" => (&flags::REMOVE_IMAGES, ANY, Later(images::remove)),
            "stats" => (&flags::STATS, 1, Later(stats::start)),
            _ if OTHER_COMMANDS.split(' ').any(|other| other == name) => {
                return Err(Error::OtherCommand(name.to_owned()));
            }
            _ => return Err(Error::UnknownCommand(name.to_owned())),
        };
        Ok(Self { syntax, operands_max, action })
    }
}

/// A command that has ended at once, with what it has printed.
#[derive(Clone, Debug)]
struct Ended {
    stdout: Vec<u8>,
    stderr: Vec<u8>,
    code: i32,
}

impl Guest for Ended {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        ctx.out.stdout.append(&mut self.stdout);
        ctx.out.stderr.append(&mut self.stderr);
        Step::exit(self.code)
    }
}

/// `crictl COMMAND`
pub(crate) fn start(context: &mut Context<'_, '_>) -> Box<dyn Guest> {
    let code = match run(context, true) {
        Ok(Some(guest)) => return guest,
        Ok(None) => 0,
        Err(error) => report(&error, context),
    };
    let (stdout, stderr) = (std::mem::take(&mut context.out), std::mem::take(&mut context.err));
    Box::new(Ended { stdout, stderr, code })
}

/// Prints an error, and returns its exit code.
fn report(error: &Error, context: &mut Context<'_, '_>) -> i32 {
    if let Error::Usage { text, help } = error {
        context.print(&format!("Incorrect Usage: {text}\n\n{help}"));
    }

    let text = error.to_string();
    let (code, line) = match error {
        Error::UnknownCommand(_) => (3, text),
        Error::Operands(_) => (1, text),
        _ => (1, fatal_line(&text)),
    };
    eprint_line(&line, context);
    code
}

fn fatal_line(text: &str) -> String {
    format!("level=fatal msg={text:?}")
}

/// Ends a command that has been waiting.
fn fail(text: &str, ctx: &mut GuestContext<'_, '_>) -> Step {
    ctx.out.eprintln(&fatal_line(text));
    Step::exit(1)
}

fn run(context: &mut Context<'_, '_>, can_wait: bool) -> Started {
    let global = flags::GLOBAL.read(&context.argv[1..])?;
    if global.is_on("version") {
        context.print_line(&format!("crictl version {VERSION}"));
        return Ok(None);
    }

    let (name, words) = match global.operands {
        [name, words @ ..] if name != "help" && !global.is_on("help") => (name, words),
        [_, topic, ..] => return print_help(Subcommand::find(topic)?.syntax, context),
        _ => return print_help(&flags::GLOBAL, context),
    };
    let command = Subcommand::find(name)?;
    let flags = command.syntax.read(words)?;
    if flags.is_on("help") || flags.operands.len() > command.operands_max {
        return print_help(command.syntax, context);
    }

    connect(&global, context)?;
    match command.action {
        Action::Now(run) => run(context, &flags).map(|()| None),
        Action::Later(start) if can_wait => start(context, &flags),
        Action::Later(_) => Err(Error::OtherCommand(name.clone())),
    }
}

fn print_help(syntax: &Syntax, context: &mut Context<'_, '_>) -> Started {
    context.print(&syntax.help());
    Ok(None)
}

fn eprint_line(line: &str, context: &mut Context<'_, '_>) {
    context.err.extend_from_slice(format!("{line}\n").as_bytes());
}

/// The runtime answers at once, so that any timeout is met.
fn connect(global: &Flags<'_>, context: &Context<'_, '_>) -> Result<(), Error> {
    if let Some(text) = global.text("timeout").filter(|text| SimDuration::parse(text).is_none()) {
        let text = format!("invalid value {text:?} for flag -timeout: parse error");
        return Err(flags::GLOBAL.misuse(text));
    }

    for (flag, variable) in [
        ("runtime-endpoint", "CONTAINER_RUNTIME_ENDPOINT"),
        ("image-endpoint", "IMAGE_SERVICE_ENDPOINT"),
    ] {
        let inherited = context.env.get(variable).filter(|value| !value.is_empty());
        let endpoint = global.text(flag).or(inherited.map(String::as_str)).unwrap_or(SOCKET);
        let socket = endpoint.trim_prefix("unix://");

        // `/var/run` is a link to `/run`. Only a `hostPID` Pod or a login has the socket.
        let is_runtime = socket.trim_prefix("/var") == SOCKET;
        let is_up = context.kernel.shared.system.has_runtime();
        if is_runtime && !is_up && containerd::listens(&context.kernel.shared.host) {
            return Err(Error::NoCri(socket.to_owned()));
        }
        if !is_runtime || !is_up || !context.kernel.sandbox.config.host_pid {
            return Err(Error::NoSocket(socket.to_owned()));
        }
    }
    Ok(())
}

/// All Pods of the machine.
fn sandboxes<'c>(context: &'c Context<'_, '_>) -> impl Iterator<Item = &'c Sandbox> {
    let others = context.kernel.shared.other_sandboxes.iter().map(|sandbox| &**sandbox);
    std::iter::once(&*context.kernel.sandbox).chain(others).filter(|sandbox| !sandbox.is_login())
}

fn containers<'c>(context: &'c Context<'_, '_>) -> impl Iterator<Item = &'c Container> {
    sandboxes(context).flat_map(|sandbox| containers_in(sandbox, context))
}

fn containers_in<'c>(
    sandbox: &'c Sandbox,
    context: &'c Context<'_, '_>,
) -> impl Iterator<Item = &'c Container> {
    let removed = &context.kernel.shared.removed_containers;
    sandbox.containers.values().filter(|container| !removed.contains(&container.id))
}

/// Finds a container by ID prefix.
fn find_container<'c>(context: &'c Context<'_, '_>, id: &str) -> Result<&'c Container, Error> {
    // Every ID begins with it, as with the `"$(crictl ps -q --name typo)"` of a script.
    if id.is_empty() {
        return Err(Error::NoId);
    }
    let found = containers(context).find(|container| container.id.to_string().starts_with(id));
    found.ok_or_else(|| Error::NotFound(id.to_owned()))
}

/// Without a timeout the runtime does not wait: the container is killed.
fn stop(context: &mut Context<'_, '_>, flags: &Flags<'_>) -> Result<(), Error> {
    let ids = match (flags.is_on("all"), flags.operands) {
        (true, []) => containers(context)
            .filter(|container| container.state == ContainerState::Running)
            .map(|container| container.id.to_string())
            .collect(),
        (true, _) => {
            return Err(Error::Operands("cannot specify CONTAINER-ID(s) when using --all"));
        }
        (false, []) => {
            return Err(Error::Operands("you must specify at least one CONTAINER-ID or use --all"));
        }
        (false, ids) => ids.to_vec(),
    };

    if ids.is_empty() {
        context.print_line("No running containers found.");
    }
    if flags.count("timeout").is_some_and(|seconds| seconds > 0) {
        eprint_line("podlab: crictl stop --timeout is not modelled; it kills at once", context);
    }
    ids.iter().try_for_each(|id| stop_container(context, id))
}

fn stop_container(context: &mut Context<'_, '_>, id: &str) -> Result<(), Error> {
    if let Some(init) = find_container(context, id)?.init {
        let cause = context.kernel.cause_of(context.host);
        context.kernel.signal_any(init, Signal::Kill, SignalSender::Runtime, cause);
    }
    context.print_line(id);
    Ok(())
}

/// The kubelet still has the container's status and log, as if it had only ended.
fn remove(context: &mut Context<'_, '_>, flags: &Flags<'_>) -> Result<(), Error> {
    let ids = match (flags.is_on("all"), flags.operands) {
        (true, _) => containers(context).map(|container| container.id.to_string()).collect(),
        (false, []) => {
            return Err(Error::Operands("you must specify at least one CONTAINER-ID or use --all"));
        }
        (false, ids) => ids.to_vec(),
    };

    // One that cannot be removed does not keep the others.
    let results: Vec<_> = ids.iter().map(|id| remove_container(context, id, flags)).collect();
    results.into_iter().collect()
}

fn remove_container(
    context: &mut Context<'_, '_>,
    id: &str,
    flags: &Flags<'_>,
) -> Result<(), Error> {
    let container = find_container(context, id)?;
    let whole_id = container.id;

    // The signal of a `crictl stop` just before has not been delivered yet.
    let signals = &context.kernel.shared.outgoing_signals;
    let is_killed = signals
        .iter()
        .any(|(pid, signal, _)| Some(*pid) == container.init && *signal == Signal::Kill);
    if container.state == ContainerState::Running && !is_killed && !flags.is_on("force") {
        return Err(Error::Running(id.to_owned()));
    }

    stop_container(context, id)?;
    context.kernel.shared.removed_containers.push(whole_id);
    Ok(())
}
