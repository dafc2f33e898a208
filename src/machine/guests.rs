//! The guests that come with podlab.

use crate::command::{COMMANDS, ToolProcess};
use crate::data::postgres::Postgres;
use crate::data::redis::Redis;
use crate::guest::{Guest, Launch, Registry};
use crate::image::Executable;
use crate::image::spec::DataServerKind;
use crate::program::{Program, builtin};
use crate::shell::Shell;

#[must_use]
pub(crate) fn registry() -> Registry {
    Registry::new(load, builtin::start).with_commands(COMMANDS)
}

fn load(launch: &Launch<'_>) -> Box<dyn Guest> {
    let Launch { executable, argv, env, pid, now } = *launch;
    match executable {
        Executable::Program(spec) => Box::new(Program::load(spec, argv, now, data_server)),
        Executable::Shell(dialect) => Box::new(Shell::new(*dialect, argv, env, pid, now)),
        Executable::Tool(tool) => Box::new(ToolProcess::new(tool.clone())),
    }
}

fn data_server(kind: DataServerKind) -> Box<dyn Guest> {
    match kind {
        DataServerKind::Redis => Box::<Redis>::default(),
        DataServerKind::Postgres => Box::<Postgres>::default(),
    }
}
