//! What a command works with during one turn: the daemon, the machine, and its client.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{Message, Registries};
use podlab_machine::fs::{Errno, Node, path};
use podlab_machine::guest::FileReader;
use podlab_machine::image::Reference;
use podlab_machine::{Catalogue, LogStream, Machine};
use podlab_model::limits::READ_BYTES;

use super::store::Store;
use super::{ClientId, Daemon, Host, Outcome, Turn};
use crate::cli::CommandLine;
use crate::image::Image;
use crate::protocol::{Invocation, ToClient};
use crate::tool::{Failure, Tool};
use crate::tree;

pub(crate) struct Call<'a> {
    pub(crate) daemon: &'a mut Daemon,
    pub(crate) machine: &'a mut Machine,
    pub(crate) registries: &'a Registries,
    pub(crate) now: SimTime,
    pub(crate) tool: Tool,
    pub(crate) invocation: &'a Invocation,
    pub(crate) line: &'a CommandLine,
    client: ClientId,
}

impl<'a> Call<'a> {
    pub(super) fn new(
        daemon: &'a mut Daemon,
        host: &'a mut Host<'_>,
        client: ClientId,
        invocation: &'a Invocation,
    ) -> Self {
        Self {
            daemon,
            machine: host.machine,
            registries: host.registries,
            now: host.now,
            tool: invocation.tool,
            invocation,
            line: &invocation.line,
            client,
        }
    }

    pub(crate) fn store(&self) -> &Store {
        self.daemon.store(self.tool)
    }

    pub(crate) fn store_mut(&mut self) -> &mut Store {
        self.daemon.store_mut(self.tool)
    }

    pub(crate) fn send(&mut self, message: ToClient) {
        let size = match &message {
            ToClient::Output(_, bytes) => bytes.len(),
            _ => 0,
        };
        let ClientId { sandbox, channel } = self.client;
        self.machine.deliver_message(self.now, sandbox, channel, Message::with_size(message, size));
    }

    pub(crate) fn write(&mut self, stream: LogStream, bytes: &[u8]) {
        self.send(ToClient::Output(stream, bytes.into()));
    }

    pub(crate) fn print(&mut self, text: &str) {
        self.write(LogStream::Stdout, text.as_bytes());
    }

    pub(crate) fn println(&mut self, line: &str) {
        self.print(&format!("{line}\n"));
    }

    pub(crate) fn eprintln(&mut self, line: &str) {
        self.write(LogStream::Stderr, format!("{line}\n").as_bytes());
    }

    pub(crate) fn write_file(&mut self, path: &str, bytes: &[u8]) {
        self.send(ToClient::WriteFile { path: path.to_owned(), bytes: bytes.into() });
    }

    /// The job then gets [`ToDaemon::Woken`](crate::ToDaemon::Woken).
    pub(crate) fn wake_after(&mut self, span: SimDuration) {
        self.send(ToClient::WakeAt(self.now + span));
    }

    /// A path that the user has given, seen from the client's folder.
    pub(crate) fn absolute(&self, name: &str) -> String {
        path::absolute(&self.invocation.cwd, name)
    }

    pub(crate) fn find(&self, name: &str) -> Result<Node, Errno> {
        tree::find(self.machine.host_files(), &self.invocation.cwd, name)
    }

    pub(crate) fn read(&self, name: &str) -> Result<Arc<Vec<u8>>, Errno> {
        tree::read(self.machine.host_files(), &self.invocation.cwd, name)
    }

    /// Says in podlab's words what [`Self::read`] would only fail for.
    pub(crate) fn check_length(&self, name: &str) -> Result<(), Failure> {
        let Ok(Node::File(file)) = self.find(name) else { return Ok(()) };
        let held = FileReader::new(READ_BYTES).hold(name, file.len());
        held.map_err(|refusal| self.tool.error(&format!("podlab: {refusal}")))
    }

    /// `NAME=value`, or `NAME` for the client's own variable; `None` if that is not set.
    pub(crate) fn assignment(&self, text: &str) -> Option<(String, String)> {
        match text.split_once('=') {
            Some((name, value)) => Some((name.to_owned(), value.to_owned())),
            None => Some((text.to_owned(), self.invocation.env.get(text)?.clone())),
        }
    }

    /// Stores an image, and takes the name away from any other.
    pub(crate) fn keep(&mut self, image: &Arc<Image>, name: Option<&Reference>) {
        self.store_mut().add(image, name);

        // A Pod that names an image which is only here has to fail, and not to run a stand-in.
        let catalogue = self.machine.catalogue();
        if let Some(name) = name
            && !catalogue.has_repository(&name.name())
            && catalogue.get(name).is_some()
        {
            self.change_catalogue(&|catalogue| catalogue.withhold_stand_in(name.name()));
        }
    }

    pub(super) fn change_catalogue(&mut self, change: &dyn Fn(&mut Catalogue)) {
        let mut catalogue = Catalogue::clone(self.machine.catalogue());
        change(&mut catalogue);
        self.machine.set_catalogue(Arc::new(catalogue));
    }

    /// Acts on each operand, and goes on after an error. Returns the exit code.
    pub(crate) fn each(
        &mut self,
        operands: &[String],
        act: &mut dyn FnMut(&mut Self, &str) -> Result<(), Failure>,
    ) -> i32 {
        let mut code = 0;
        for operand in operands {
            if let Err(failure) = act(self, operand) {
                self.eprintln(&failure.message());
                code = failure.code;
            }
        }
        code
    }

    /// Prints a text, and ends the command.
    pub(crate) fn finish_with(&mut self, text: &str) -> Turn {
        self.print(text);
        Ok(Outcome::Exit(0))
    }
}
