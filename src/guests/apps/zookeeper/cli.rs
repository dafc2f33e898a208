//! `zkCli.sh [-server host:port] [command]`. Without a command it reads them from its input.

use podlab_guest_common::connection::{Connection, Received};
use podlab_guest_common::json::to_json;
use podlab_guest_common::stdio::{LineReader, prompt};
use podlab_guest_redis::split_args;
use podlab_machine::guest::{Context, Guest, GuestContext, Output};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;

use crate::zookeeper::tree::{CONNECT, PROTOCOL, Response};

/// The usual `clientPort`.
const PORT: u16 = 2181;

#[derive(Clone, Debug)]
pub(crate) struct ZkCli {
    connection: Connection,
    command: Vec<String>,
    input: LineReader,
    stage: Stage,
    commands_sent: u64,
}

#[derive(Clone, Copy, Debug)]
enum Stage {
    New,
    Waiting,
    Prompting,
    Reading,
}

impl ZkCli {
    pub(crate) fn new(context: &Context<'_, '_>) -> Self {
        let (server, command) = match &context.argv[1..] {
            [option, servers, command @ ..] if option == "-server" => (servers.as_str(), command),
            command => ("localhost", command),
        };

        // Of a list of servers only the first is tried.
        let mut parts = server.split([':', ',']);
        let connection = Connection::new(
            parts.next().unwrap_or_default(),
            parts.next().and_then(|port| port.parse().ok()).unwrap_or(PORT),
            PROTOCOL,
        );
        Self {
            connection,
            command: command.to_vec(),
            input: LineReader::default(),
            stage: Stage::New,
            commands_sent: 0,
        }
    }

    fn send(&mut self, words: &[String], host: HostPid, kernel: &mut Kernel<'_>) -> Stage {
        self.commands_sent += 1;
        self.connection.send(to_json(&words), host, kernel);
        Stage::Waiting
    }

    /// Returns the exit code if this was the last answer.
    fn print(&self, received: Received, out: &mut Output) -> Option<i32> {
        let response = match received {
            Received::Bytes(bytes) => serde_json::from_slice::<Response>(&bytes).ok(),
            _ => None,
        };
        let Some(response) = response else {
            let path = self.command.get(1).map_or("/", String::as_str);
            out.eprintln(&format!("KeeperErrorCode = ConnectionLoss for {path}"));
            return Some(1);
        };

        match &response {
            Ok(_) if self.commands_sent == 0 => {
                out.print("\nWATCHER::\n\nWatchedEvent state:SyncConnected type:None path:null\n");
            }
            Ok(text) => out.print(text),
            Err(text) => out.eprintln(text),
        }

        // With a command in its arguments, the client runs only that one.
        (self.commands_sent > 0 && !self.command.is_empty()).then_some(i32::from(response.is_err()))
    }
}

impl Guest for ZkCli {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        let server = format!("{}:{}", self.connection.name, self.connection.port);
        self.stage = match self.stage {
            Stage::New => {
                out.print(&format!("Connecting to {server}\n"));
                self.connection.send(to_json(&[CONNECT]), host, kernel);
                Stage::Waiting
            }
            Stage::Waiting => {
                let received = ready!(self.connection.receive(host, kernel));
                if let Some(code) = self.print(received, out) {
                    return Step::exit(code);
                }
                Stage::Prompting
            }
            Stage::Prompting if !self.command.is_empty() => {
                self.send(&self.command.clone(), host, kernel)
            }
            Stage::Prompting => {
                prompt(&format!("[zk: {server}(CONNECTED) {}] ", self.commands_sent), host, kernel);
                Stage::Reading
            }
            Stage::Reading => {
                let Some(line) =
                    ready!(self.input.next_line(host, kernel)).filter(|line| line.trim() != "quit")
                else {
                    return Step::exit(0);
                };
                let words: Vec<String> = split_args(&line)
                    .iter()
                    .flatten()
                    .map(|word| String::from_utf8_lossy(word).into_owned())
                    .collect();
                if words.is_empty() { Stage::Prompting } else { self.send(&words, host, kernel) }
            }
        };
        Step::Again
    }
}
