//! Everything that runs on podlab's machines, put together in one [`Registry`].
//!
//! Each folder here is a crate: `shell` is `podlab-guest-shell`. They implement
//! [`Guest`], and the kernel imports none of them.
//!
//! | crate | what it runs |
//! |---|---|
//! | `common` | nothing; it has what the others share |
//! | `program` | programs that an image describes as data, and Prometheus |
//! | `shell` | dash, bash and ash, with `echo`, `printf`, `test` and `kill` |
//! | `tools` | the Unix tools, and the runner in which the tools of every crate run |
//! | `screen` | `vim`, `nano`, `less`, `more`, `watch`, `clear` |
//! | `sql`, `redis` | PostgreSQL, MySQL and Redis, with their clients |
//! | `web` | nginx, httpd, HAProxy, Caddy, Envoy |
//! | `apps` | agnhost, the guestbook, WordPress, ZooKeeper |
//! | `admin` | `crictl`, `etcdctl`, `kubeadm` and the other tools of nodes |
//! | `docker` | `docker` and `podman`, with the daemon that builds and runs their images |
//! | `jq` | `jq` and `yq` |
//! | `helm`, `kubectl` | helm; the processes of kubectl and helm |
//! | `words` | podlab's own words on the workstation: `hint`, `fault`, `why` |
//!
//! A new tool is a file in one of them, and a line in that crate's `COMMANDS`, which also says
//! which images have it. A crate that stands higher adds its own with [`Registry::with_commands`],
//! and makes a catalogue with [`Catalogue::new`](podlab_machine::Catalogue::new).
//!
//! Only the top crates depend on this one; see [`link!`].

use podlab_guest_program::Program;
use podlab_guest_shell::Shell;
use podlab_guest_tools::ToolProcess;
use podlab_machine::guest::{Finished, Guest, GuestContext, Launch, Registry};
use podlab_machine::image::Executable;
use podlab_machine::image::spec::{BuiltinKind, DataServerKind};

#[doc(hidden)]
pub use {inventory, podlab_machine::guest::LinkedGuests};

/// Makes [`registry`] the guests of a program, and so of its
/// [`Catalogue::built_in`](podlab_machine::Catalogue::built_in).
///
/// Call it in the top crate, and under `#[cfg(test)]` in a crate whose tests run containers. This
/// crate cannot call it for them: WebAssembly's linker drops a library that nothing refers to.
#[macro_export]
macro_rules! link {
    () => {
        $crate::inventory::submit!($crate::LinkedGuests($crate::registry));
    };
}

#[must_use]
pub fn registry() -> Registry {
    Registry::new(load, start_builtin)
        .with_implied_commands(podlab_guest_kubectl::implied_program)
        .with_commands(podlab_guest_admin::COMMANDS)
        .with_commands(podlab_guest_apps::COMMANDS)
        .with_commands(podlab_guest_docker::COMMANDS)
        .with_commands(podlab_guest_jq::COMMANDS)
        .with_commands(podlab_guest_kubectl::COMMANDS)
        .with_commands(podlab_guest_program::COMMANDS)
        .with_commands(podlab_guest_redis::COMMANDS)
        .with_commands(podlab_guest_screen::COMMANDS)
        .with_commands(podlab_guest_shell::COMMANDS)
        .with_commands(podlab_guest_sql::COMMANDS)
        .with_commands(podlab_guest_tools::COMMANDS)
        .with_commands(&podlab_guest_words::commands())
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
        DataServerKind::Redis => podlab_guest_redis::redis(),
        DataServerKind::Postgres => podlab_guest_sql::postgres(),
    }
}

fn start_builtin(kind: BuiltinKind, ctx: &mut GuestContext<'_, '_>) -> Box<dyn Guest> {
    let started = match kind {
        BuiltinKind::Agnhost => podlab_guest_apps::start_agnhost(ctx),
        BuiltinKind::Caddy => podlab_guest_web::start_caddy(),
        BuiltinKind::Envoy => podlab_guest_web::start_envoy(),
        BuiltinKind::FileServer => podlab_guest_web::start_file_server(),
        BuiltinKind::Guestbook => podlab_guest_apps::start_guestbook(),
        BuiltinKind::Haproxy => podlab_guest_web::start_haproxy(),
        BuiltinKind::Httpd => podlab_guest_web::start_httpd(),
        BuiltinKind::Mysqld => podlab_guest_sql::start_mysqld(ctx),
        BuiltinKind::Nginx => Ok(podlab_guest_web::start_nginx()),
        BuiltinKind::Node | BuiltinKind::Python | BuiltinKind::Ruby => {
            podlab_guest_apps::start_script(kind, ctx)
        }
        BuiltinKind::NoNewPrivs => podlab_guest_apps::start_no_new_privs(ctx),
        BuiltinKind::SampleApiServer => podlab_guest_apps::start_sample_apiserver(),
        BuiltinKind::Socat => podlab_guest_web::start_socat(ctx),
        BuiltinKind::Wordpress => podlab_guest_apps::start_wordpress(),
        BuiltinKind::Zookeeper => podlab_guest_apps::start_zookeeper(ctx),
    };
    started.unwrap_or_else(|status| Box::new(Finished(status.code())))
}

#[cfg(test)]
link!();

#[cfg(test)]
mod tests;
