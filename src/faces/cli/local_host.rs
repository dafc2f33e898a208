//! The services of this computer for the app: the embedded API server, and the user's shell.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command};

use podlab_app::host_services::{ForegroundProcess, HostServices};
use podlab_session::Session;
use podlab_wire::identity::Identity;
use podlab_wire::kubeconfig;
use podlab_wire::server::Server;
use podlab_wire::session_channel::{self, SessionReceiver};

use super::environment;
use super::kubeconfig::Kubeconfig;

/// Starts the API server on first use.
#[derive(Default)]
pub(crate) struct LocalHost {
    server: Option<EmbeddedApiServer>,
}

struct EmbeddedApiServer {
    receiver: SessionReceiver,
    kubeconfig: Kubeconfig,
    // Dropping the server ends it.
    _server: Server,
}

impl HostServices for LocalHost {
    fn start_api_server(&mut self) -> Result<PathBuf, String> {
        if let Some(server) = &self.server {
            return Ok(server.kubeconfig.path.clone());
        }

        let address = SocketAddr::from(([127, 0, 0, 1], 0));
        let identity = Identity::new(address.ip()).map_err(|error| error.to_string())?;
        let (sender, receiver) = session_channel::open();
        let server = Server::start(address, &identity, sender)
            .map_err(|error| format!("cannot listen: {error}"))?;

        let url = format!("https://{}", server.address());
        let kubeconfig = Kubeconfig::temporary(&kubeconfig::text(&identity, &url))
            .map_err(|error| format!("{error:#}"))?;
        let path = kubeconfig.path.clone();
        self.server = Some(EmbeddedApiServer { receiver, kubeconfig, _server: server });
        Ok(path)
    }

    fn kubeconfig(&self) -> Option<&Path> {
        self.server.as_ref().map(|server| server.kubeconfig.path.as_path())
    }

    fn handle_requests(&mut self, session: Option<&mut Session>) -> bool {
        let Some(server) = &mut self.server else { return false };
        match session {
            Some(session) => server.receiver.pump(session),
            None => {
                server.receiver.reject_all();
                false
            }
        }
    }

    fn close_connections(&mut self) {
        if let Some(server) = &mut self.server {
            server.receiver.disconnect_all();
        }
    }

    fn start_shell(&mut self, greeting: &str) -> Result<Box<dyn ForegroundProcess>, String> {
        let path = self.kubeconfig().ok_or("the API server is not running yet")?;
        let shell = environment::shell();
        println_to_terminal(greeting);
        let child = Command::new(&shell).env("KUBECONFIG", path).env("PODLAB_SHELL", "1").spawn();
        let child = child.map_err(|error| format!("cannot start {shell}: {error}"))?;
        Ok(Box::new(Shell(child)))
    }
}

#[expect(
    clippy::print_stdout,
    reason = "the terminal belongs to the shell by now, and this is its first line"
)]
fn println_to_terminal(text: &str) {
    println!("{text}");
}

/// A shell that has the terminal.
struct Shell(Child);

impl ForegroundProcess for Shell {
    fn has_exited(&mut self) -> bool {
        // A process whose status cannot be read counts as exited.
        !matches!(self.0.try_wait(), Ok(None))
    }
}
