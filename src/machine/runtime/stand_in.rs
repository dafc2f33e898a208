//! What runs in the container of an image that the catalogue does not know.

use std::sync::Arc;

use podlab_engine::CauseId;

use super::start::described_command;
use crate::cri::{ContainerId, MachineEventKind};
use crate::fs::path;
use crate::image::{Executable, stand_in};
use crate::kernel::Kernel;
use crate::kernel::container::Container;
use crate::kernel::process::HostPid;
use crate::kernel::spawn::ResolvedCommand;

/// What ends a word of a script, as far as it matters for finding paths.
const SEPARATORS: &[char] = &[' ', '\t', '\n', ';', '&', '|', '<', '>', '(', ')', '"', '\''];

impl Kernel<'_> {
    /// What takes the place of a container's command; `None` if that runs as it is. So does one that
    /// somebody types into, one that the catalogue describes, and one that needs nothing of the real
    /// image.
    pub(super) fn stand_in_command(
        &mut self,
        id: ContainerId,
        found: Option<&ResolvedCommand>,
        cause: CauseId,
    ) -> Option<ResolvedCommand> {
        let Container { config, argv, image, .. } = self.sandbox.containers.get(&id)?;
        config.stand_in.as_ref()?;
        let is_meant = config.stdin || image.spec.stand_in;
        let argv = Arc::clone(argv);

        if found.is_some_and(|command| is_meant || self.needs_no_image(id, command)) {
            return None;
        }
        self.new_stand_in(id, argv, cause)
    }

    /// What takes the place of a program that a container's own script calls and does not find. The
    /// commands of an exec get none.
    pub(crate) fn stand_in_for_missing(
        &mut self,
        caller: HostPid,
        argv: &[String],
    ) -> Option<ResolvedCommand> {
        let processes = &self.sandbox.processes;
        let process = processes.get(&caller)?;
        let container = self.sandbox.containers.get(&process.container?)?;
        container.config.stand_in.as_ref()?;

        let ancestors = std::iter::successors(Some(process), |it| processes.get(&it.parent?));
        let is_of_exec = ancestors.take(processes.len()).any(|it| it.exec.is_some());
        if is_of_exec || container.config.stdin || container.image.spec.stand_in {
            return None;
        }
        self.new_stand_in(container.id, argv.into(), process.cause)
    }

    fn new_stand_in(
        &mut self,
        id: ContainerId,
        argv: Arc<[String]>,
        cause: CauseId,
    ) -> Option<ResolvedCommand> {
        let config = &self.sandbox.containers.get(&id)?.config;

        // A sidecar is often probed on its neighbour's port.
        let mut expected = config.stand_in.clone()?;
        expected.ports.retain(|port| !self.sandbox.listeners.contains_key(port));

        let command = described_command(stand_in::program(&config.image, &expected), argv);
        let note = stand_in::note(&config.image, &expected).into();
        self.emit(cause, MachineEventKind::NotModelled { container: id, note });
        Some(command)
    }

    /// A path in a folder that is not there belongs to the real image, and so does the script of a
    /// shell if it is missing.
    fn needs_no_image(&mut self, id: ContainerId, command: &ResolvedCommand) -> bool {
        let Some(view) = self.view(id, 0) else { return false };
        let arguments = &command.argv[1..];

        if matches!(*command.executable, Executable::Shell(_)) {
            let has_text = arguments.iter().any(|it| it.starts_with('-') && it.ends_with('c'));
            let script = arguments.iter().find(|it| !it.starts_with('-'));
            if !has_text && script.is_none_or(|script| view.find(script).is_err()) {
                return false;
            }
        }

        let words = arguments.iter().flat_map(|argument| argument.split(SEPARATORS));
        words.filter(|word| word.starts_with('/')).all(|word| {
            let parts = path::parts("/", word);
            let folder = &parts[..parts.len().saturating_sub(1).max(parts.len().min(1))];
            view.find(&format!("/{}", folder.join("/"))).is_ok()
        })
    }

    /// Opens a port for a Pod that has only stand-ins and was told of none, since only its Service
    /// knows on which the real program listens.
    pub(super) fn open_port_of_stand_in(&mut self, port: u16) {
        let sandbox = &self.sandbox;
        let is_open = sandbox.containers.values().filter(|it| it.init.is_some()).all(|container| {
            container.config.stand_in.as_ref().is_some_and(|expected| expected.ports.is_empty())
        });
        if !is_open || sandbox.config.host_network || sandbox.listeners.contains_key(&port) {
            return;
        }

        let stand_in = sandbox.processes.values().find(|process| process.body.takes_any_port());
        if let Some(host) = stand_in.map(|process| process.host) {
            // Without the right to the port, the connection is refused.
            let _denied = self.listen(host, port);
        }
    }
}
