//! Stand-ins in a running container, by the rule of [`gaps`](crate::image::gaps).
//!
//! `commands` replaces programs, `failures` catches what goes wrong for lack of their work, and
//! `ports` opens the ports that only a client knows. `conduct` has what an experiment assumes of them.

mod commands;
mod conduct;
mod failures;
mod ports;

use std::sync::Arc;

pub(crate) use commands::{Lookup, Role};
use conduct::conduct_of;
pub use conduct::{
    ASSUMED_CALL_HEADER, Callee, Conduct, assume, assumed, callees_of, is_due_to_assumed_call,
};
pub use ports::server_for;

use super::Machine;
use crate::cri::ContainerId;
use crate::fs::Errno;
use crate::image::ImageSpec;
use crate::image::gaps::{Knowledge, Toolbox};
use crate::kernel::container::{Container, Environment};
use crate::kernel::{HostPid, Kernel};

/// How many skipped commands a container remembers.
const SKIPPED_MAX: usize = 32;

/// What stand-ins have done in one container.
#[derive(Clone, Debug, Default)]
pub(crate) struct StandIns {
    /// Set if the container is a `RUN` of a build.
    build: Option<Toolbox>,
    /// The commands that have ended with 0 without doing their work.
    skipped: Vec<Arc<[String]>>,
    /// Whether one has taken the place of the main program.
    has_served: bool,
}

impl StandIns {
    fn skip(&mut self, argv: Arc<[String]>) {
        if self.skipped.len() < SKIPPED_MAX {
            self.skipped.push(argv);
        }
    }
}

impl Container {
    fn may_have_gaps(&self) -> bool {
        self.config.stand_in.is_some() || self.stand_ins.build.is_some()
    }

    fn knowledge(&self) -> Knowledge {
        match Knowledge::of(&self.image.spec) {
            // A command that was skipped may have installed anything.
            known if !known.lacks_files() && has_skipped(self) => Knowledge::Base,
            known => known,
        }
    }

    /// Whether podlab knows nothing of its image, not even a Dockerfile.
    fn is_unknown(&self) -> bool {
        crate::image::stand_in::is_unknown(&self.image.spec)
    }
}

/// Whether a stand-in runs in place of the container's program.
#[must_use]
pub fn runs_in(container: &Container) -> bool {
    container.is_unknown() || container.stand_ins.has_served
}

/// Like [`runs_in`], but not for an unknown image that only runs a script of its manifest.
#[must_use]
pub fn has_served(container: &Container) -> bool {
    container.stand_ins.has_served
}

/// Whether the container lacks files that a real one would have made.
#[must_use]
pub fn has_skipped(container: &Container) -> bool {
    !container.stand_ins.skipped.is_empty()
}

/// The description of an image that is on the machine.
#[must_use]
pub fn description<'m>(machine: &'m Machine, image: &str) -> Option<&'m ImageSpec> {
    machine.images.get(image).map(|image| &*image.spec)
}

/// Makes a container that has not started the `RUN` of a build, in which every gap is skipped.
pub fn use_for_build(machine: &mut Machine, id: ContainerId, toolbox: Toolbox) {
    let sandbox = machine.containers.get(&id).and_then(|it| machine.sandboxes.get_mut(it));
    if let Some(container) = sandbox.and_then(|it| Arc::make_mut(it).containers.get_mut(&id)) {
        container.stand_ins.build = Some(toolbox);
    }
}

/// Notes that a tool has left out a part of its work, such as a package.
pub fn note_skipped(kernel: &mut Kernel<'_>, host: HostPid) {
    let Some(process) = kernel.sandbox.processes.get(&host) else { return };
    let container = process.container.and_then(|id| kernel.sandbox.containers.get_mut(&id));
    if let Some(container) = container.filter(|it| it.stand_ins.build.is_some()) {
        container.stand_ins.skip(Arc::clone(&process.argv));
    }
}

/// Like [`Kernel::spawn_command`], for a command after which its script goes on. A stand-in for it
/// ends at once.
///
/// # Errors
/// As there.
pub fn spawn_step(
    kernel: &mut Kernel<'_>,
    parent: HostPid,
    argv: &[String],
    env: Environment,
) -> Result<HostPid, Errno> {
    kernel.spawn_in_role(parent, argv, env, Role::Step)
}
