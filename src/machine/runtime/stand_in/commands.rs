//! What runs in place of a program that podlab does not have, or cannot run.

use std::sync::Arc;

use podlab_engine::CauseId;

use super::{conduct_of, runs_in};
use crate::cri::{ContainerId, ExecConfig, Expectations, MachineEventKind};
use crate::fs::{Errno, path};
use crate::image::gaps::{self, Knowledge};
use crate::image::spec::Template;
use crate::image::{Executable, ProgramSpec, stand_in, start_file};
use crate::kernel::descriptor::OpenKind;
use crate::kernel::spawn::ResolvedCommand;
use crate::kernel::{Container, HostPid, Kernel};
use crate::runtime::start::described_command;

/// What ends a word of a script, as far as it matters for finding paths.
const SEPARATORS: &[char] = &[' ', '\t', '\n', ';', '&', '|', '<', '>', '(', ')', '"', '\''];
/// podlab has these, but they do not run an application with its libraries.
const INTERPRETERS: [&str; 4] = ["apache2-foreground", "catalina.sh", "node", "python3"];
/// Scripts in a repository that download a compiler.
const DOWNLOADERS: [&str; 2] = ["gradlew", "mvnw"];
/// These only prepare for the command at the end of their arguments.
const WRAPPERS: [&str; 7] = ["gosu", "ionice", "nice", "numactl", "setpriv", "su-exec", "taskset"];

/// A command as it is looked up.
pub(crate) struct Lookup<'a> {
    pub(crate) container: ContainerId,
    pub(crate) user: u32,
    pub(crate) cwd: &'a str,
    pub(crate) search_path: Option<&'a str>,
    pub(crate) argv: &'a [String],
    pub(crate) cause: CauseId,
}

/// What a command is for, which decides what its stand-in does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    /// The container's program. Its stand-in serves.
    Main,
    /// A command of a build, or one after which a script goes on. It is skipped.
    Step,
    /// A probe or a hook. It passes.
    Check,
    /// Somebody waits for its answer, and is told that there is none.
    Asked,
}

type Found = Result<ResolvedCommand, Errno>;

impl Kernel<'_> {
    fn look_up(&mut self, it: &Lookup<'_>) -> Found {
        self.find_command(it.container, it.user, it.cwd, it.search_path, it.argv)
    }

    /// The first process of a container.
    pub(crate) fn first_command(&mut self, lookup: &Lookup<'_>) -> Found {
        let found = self.look_up(lookup);
        let container = self.sandbox.containers.get(&lookup.container);
        let Some(container) = container.filter(|it| it.may_have_gaps()) else { return found };
        let role = container.role_of_own(Role::Main);

        let is_replaced = if container.is_unknown() {
            let is_typed_into = container.config.stdin;
            !found.as_ref().is_ok_and(|it| is_typed_into || self.needs_no_image(lookup, it))
        } else {
            // The `CMD` may be meant for the entrypoint of a base that podlab does not know.
            found.is_err()
                && container.knowledge() == Knowledge::Nothing
                && container.config.command.is_empty()
                && container.image.spec.entrypoint.is_empty()
        };
        if is_replaced {
            return Ok(self.serving_stand_in(lookup.container, lookup.argv.into(), lookup.cause));
        }
        self.fill_gap(lookup, found, role)
    }

    /// The first process of an exec.
    pub(crate) fn exec_command(&mut self, lookup: &Lookup<'_>, exec: &ExecConfig) -> Found {
        let found = self.look_up(lookup);
        let container = self.sandbox.containers.get(&lookup.container);
        let Some(container) = container.filter(|it| it.may_have_gaps()) else { return found };
        if !container.is_check(lookup.argv) {
            return self.fill_gap(lookup, found, Role::Asked);
        }

        // A hook that sleeps does its work without the real program. Only a probe has a timeout.
        let mut words = lookup.argv.iter().flat_map(|it| it.split(SEPARATORS));
        let sleeps = exec.timeout.is_none() && words.any(|it| path::base_name(it) == "sleep");
        if runs_in(container) && !sleeps {
            let is_early = exec.timeout.is_some()
                && container.init.is_some_and(|it| self.is_stand_in_starting(it));
            let check = if is_early {
                stand_in::failing("the placeholder has not started yet.", 1)
            } else {
                stand_in::skipping(None)
            };
            return Ok(described_command(check, lookup.argv.into()));
        }
        self.fill_gap(lookup, found, Role::Check)
    }

    /// A command of a running process. `role` is what the caller itself knows.
    pub(crate) fn next_command(
        &mut self,
        caller: HostPid,
        lookup: &Lookup<'_>,
        role: Role,
    ) -> Found {
        let found = self.look_up(lookup);
        match self.role_below(caller, role) {
            Some(role) => self.fill_gap(lookup, found, role),
            None => found,
        }
    }

    /// `None` in a container without gaps.
    fn role_below(&self, caller: HostPid, role: Role) -> Option<Role> {
        let container = self.container_of(caller).filter(|it| it.may_have_gaps())?;
        let processes = &self.sandbox.processes;
        let process = processes.get(&caller)?;

        let ancestors = std::iter::successors(Some(process), |it| processes.get(&it.parent?));
        if let Some(first) = ancestors.take(processes.len()).find(|it| it.exec.is_some()) {
            return Some(if container.is_check(&first.argv) { Role::Check } else { Role::Asked });
        }

        // Whoever reads its output waits for its end.
        let output = process.descriptors.get(&1).and_then(|open| self.sandbox.open.get(open));
        let is_read = output.is_some_and(|open| matches!(open.kind, OpenKind::PipeWrite(_)));
        Some(container.role_of_own(if is_read { Role::Step } else { role }))
    }

    fn fill_gap(&mut self, lookup: &Lookup<'_>, found: Found, role: Role) -> Found {
        if let Some(failing) = self.absent_start_file(lookup) {
            return found.map(|_| described_command(failing, lookup.argv.into()));
        }
        if role == Role::Main
            && let Some(container) = self.sandbox.containers.get(&lookup.container)
            && let Some(daemon) = container.daemon_behind(lookup.argv)
        {
            return Ok(self.serving_stand_in(lookup.container, daemon, lookup.cause));
        }
        if !self.is_gap(lookup, &found, role) {
            return found;
        }
        if let Some(server) = self.wrapped_server(lookup) {
            return Ok(server);
        }

        let Lookup { container: id, cause, .. } = *lookup;
        let argv: Arc<[String]> = lookup.argv.into();
        let state = &mut self.sandbox.containers.get_mut(&id).expect("it has a gap").stand_ins;
        let is_build = state.build.is_some();

        let program = match role {
            Role::Check => stand_in::skipping(None),
            Role::Asked => stand_in::refusing(&argv[0]),
            Role::Main if stand_in::question(&argv).is_some() => stand_in::refusing(&argv[0]),
            // What a script starts again and again is its server.
            Role::Step
                if is_build || argv[0] != stand_in::PROGRAM && !state.skipped.contains(&argv) =>
            {
                state.skip(Arc::clone(&argv));
                let note = format!("{} cannot run here, and is skipped.", stand_in::shown(&argv));
                self.note_gap(id, &note, cause);
                stand_in::skipping(Some(&note))
            }
            Role::Main | Role::Step => return Ok(self.serving_stand_in(id, argv, cause)),
        };
        Ok(described_command(program, argv))
    }

    /// What runs if the command starts a file that the build has left out, and no volume has brought.
    fn absent_start_file(&mut self, lookup: &Lookup<'_>) -> Option<ProgramSpec> {
        let file = path::absolute(lookup.cwd, start_file::named_in(lookup.argv)?);
        let programs = &self.sandbox.containers.get(&lookup.container)?.image.spec.programs;
        let failing = programs.iter().find(|it| start_file::lacked_by(it) == Some(&file))?.clone();
        self.view(lookup.container, 0)?.find(&file).is_err().then_some(failing)
    }

    fn is_gap(&mut self, lookup: &Lookup<'_>, found: &Found, role: Role) -> bool {
        let missing = match found {
            Err(Errno::NotFound) => self.missing_program(lookup),
            _ => None,
        };
        let Some(container) = self.sandbox.containers.get(&lookup.container) else { return false };
        let Some(program) = missing else {
            return found.as_ref().is_ok_and(|command| container.cannot_run(command));
        };

        let (image, name) = (&container.image.spec, path::base_name(&program));
        let knowledge = container.knowledge();
        let is_tool = self.shared.guests.command(name).is_some();
        // A build installs podlab's own tools if it is told to.
        if is_tool && role == Role::Asked && knowledge == Knowledge::Base {
            return false;
        }
        knowledge.allows(image, &program, is_tool)
            || container.stand_ins.build.is_some_and(|toolbox| toolbox.has(image, name))
    }

    /// The command itself, or if that is a script, the program of its `#!` line.
    fn missing_program(&mut self, it: &Lookup<'_>) -> Option<String> {
        let name = it.argv.first()?;
        let script = self.find_executable(it.container, it.user, it.cwd, it.search_path, name);
        let Ok((_, script)) = script else { return Some(name.clone()) };

        let bytes = script.bytes();
        let mut words = bytes.strip_prefix(b"#!")?.split(|byte| b" \t\n".contains(byte));
        words.find(|word| !word.is_empty()).map(|word| String::from_utf8_lossy(word).into_owned())
    }

    /// The image's own server, in a command like `numactl --interleave=all mongod`.
    fn wrapped_server(&mut self, lookup: &Lookup<'_>) -> Option<ResolvedCommand> {
        let wrapper = Some(path::base_name(&lookup.argv[0])).filter(|it| WRAPPERS.contains(it))?;
        let image = &self.sandbox.containers.get(&lookup.container)?.image.spec;
        let server = image.cmd.first().filter(|_| !image.stand_in)?;

        // The first argument of `gosu` is a user, who is often named like the server.
        let first = if matches!(wrapper, "gosu" | "su-exec") { 2 } else { 1 };
        let rest = lookup.argv.get(first..)?;
        let start =
            rest.iter().position(|word| !word.starts_with('-') && word.parse::<i32>().is_err());
        let argv = Some(&rest[start?..]).filter(|it| path::base_name(&it[0]) == server)?;

        let command = self.look_up(&Lookup { argv, ..*lookup }).ok()?;
        let note = format!("{wrapper} is not modelled, so {} runs without it.", argv[0]);
        self.note_gap(lookup.container, &note, lookup.cause);
        Some(command)
    }

    pub(super) fn serving_stand_in(
        &mut self,
        id: ContainerId,
        argv: Arc<[String]>,
        cause: CauseId,
    ) -> ResolvedCommand {
        let container = self.sandbox.containers.get_mut(&id).expect("its command is looked up");
        container.stand_ins.has_served = true;

        let (image, expected) = (&container.config.image, container.expectations());
        let note = if container.is_unknown() {
            stand_in::note_on_image(image, &expected)
        } else {
            stand_in::note_on_command(&argv, &expected)
        };
        let mut program = stand_in::serving(image, &note, &expected, container.stop_signal());
        if let Some(conduct) = conduct_of(self) {
            for listen in &mut program.listen {
                listen.after = Template(format!("{}ms", conduct.starts_after.as_millis()));
            }
        }

        self.note_gap(id, &note, cause);
        described_command(program, argv)
    }

    fn note_gap(&mut self, container: ContainerId, note: &str, cause: CauseId) {
        self.emit(cause, MachineEventKind::NotModelled { container, note: note.into() });
    }

    /// A path in a folder that is not there belongs to the real image, and so does the script of a
    /// shell if it is missing.
    fn needs_no_image(&mut self, lookup: &Lookup<'_>, command: &ResolvedCommand) -> bool {
        let Some(view) = self.view(lookup.container, 0) else { return false };
        let arguments = &command.argv[1..];

        if matches!(*command.executable, Executable::Shell(_)) {
            let has_text = arguments.iter().any(|it| it.starts_with('-') && it.ends_with('c'));
            let script = arguments.iter().find(|it| !it.starts_with('-'));
            if !has_text && script.is_none_or(|script| view.find(script).is_err()) {
                return false;
            }
        }

        let words = arguments.iter().flat_map(|argument| argument.split(SEPARATORS));
        words.filter(|word| word.starts_with('/') && *word != stand_in::PROGRAM).all(|word| {
            let parts = path::parts("/", word);
            let folder = &parts[..parts.len().saturating_sub(1).max(parts.len().min(1))];
            view.find(&format!("/{}", folder.join("/"))).is_ok()
        })
    }
}

impl Container {
    /// The role of a command that comes from no exec.
    fn role_of_own(&self, role: Role) -> Role {
        let is_shell = |word: &String| matches!(path::base_name(word), "ash" | "bash" | "sh");
        let runs_application = self.image.spec.stand_in && !self.argv.last().is_some_and(is_shell);
        if self.stand_ins.build.is_some() {
            Role::Step
        } else if self.config.stdin && !runs_application {
            Role::Asked
        } else {
            role
        }
    }

    /// In `service nginx start; tail -f /dev/null`, the command that was skipped is the server.
    fn daemon_behind(&self, argv: &[String]) -> Option<Arc<[String]>> {
        let last = self.stand_ins.skipped.last()?;
        let only_waits = matches!(path::base_name(argv.first()?), "sleep" | "tail");
        let has_to_serve = !self.stand_ins.has_served && !self.expectations().ports.is_empty();
        (only_waits && has_to_serve).then(|| Arc::clone(last))
    }

    /// Whether this is the command of a probe or a hook. A script has its interpreter in front.
    fn is_check(&self, argv: &[String]) -> bool {
        let mut checks = self.config.stand_in.iter().flat_map(|expected| &expected.commands);
        checks.any(|check| !check.is_empty() && argv.ends_with(check))
    }

    /// Whether a command that is there would fail only because this is podlab.
    fn cannot_run(&self, command: &ResolvedCommand) -> bool {
        let arguments = &command.argv[1..];
        let is_build = self.stand_ins.build.is_some();
        match &*command.executable {
            Executable::Program(program) => {
                let name = path::base_name(&program.path);
                let needs_libraries = is_build || self.knowledge().lacks_files();
                let is_described = match arguments {
                    [flag, module, ..] if flag == "-m" => program.subcommands.contains_key(module),
                    _ => arguments.first().is_some_and(|it| program.subcommands.contains_key(it)),
                };
                !is_described
                    && (gaps::is_listed(&self.image.spec.name, name)
                        || needs_libraries && INTERPRETERS.contains(&name))
            }
            Executable::Shell(_) => {
                arguments.first().is_some_and(|it| DOWNLOADERS.contains(&path::base_name(it)))
            }
            // A build has no internet.
            Executable::Tool(tool) => {
                let is_remote = |it: &String| it.contains("://") && !it.contains("://localhost");
                is_build
                    && matches!(&*tool.name, "curl" | "wget")
                    && arguments.iter().any(is_remote)
            }
        }
    }

    /// What the Pod expects of it, and what the Dockerfile says.
    pub(super) fn expectations(&self) -> Expectations {
        let mut expected = self.config.stand_in.as_deref().cloned().unwrap_or_default();
        let image = &self.image.spec;
        if !image.stand_in || image.expose.is_empty() {
            return expected;
        }

        // An image that exposes a port is a server, unless it is given another command.
        expected.completes &= !self.config.command.is_empty() || !self.config.args.is_empty();
        if !expected.completes {
            expected.ports.extend(&image.expose);
            expected.ports.extend(self.env.get("PORT").and_then(|port| port.parse::<u16>().ok()));
        }
        expected
    }
}
