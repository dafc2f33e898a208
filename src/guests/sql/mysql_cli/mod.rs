//! `mysql`, `mysqladmin` and `mysqldump`, also by the names that MariaDB gives them.
//!
//! **Not modelled.** Option files, and the client's own commands other than `use`, `exit` and `\G`.

mod options;
mod table;

use std::collections::VecDeque;

use podlab_guest_common::connection::{Connection, Received};
use podlab_guest_common::stdio::{LineReader, OutputQueue, prompt, terminal};
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;

use self::options::Options;
use crate::mysql::MysqlError;
use crate::mysql::lexer::{Statement, split};
use crate::mysql::protocol::{Answer, ClientSession, Command, PORT, PROTOCOL, decode};

#[derive(Clone, Debug)]
pub(super) struct Mysql {
    name: String,
    options: Options,
    connection: Connection,
    session: ClientSession,
    stage: Stage,
    statements: VecDeque<Statement>,
    /// What has been typed of the next statement.
    unfinished: String,
    /// `None` once no more statements can come.
    input: Option<LineReader>,
    output: OutputQueue,
    has_terminal: bool,
    has_prompted: bool,
}

#[derive(Clone, Debug)]
enum Stage {
    New,
    Connecting,
    Idle,
    Querying(Statement),
    Done(i32),
}

impl Mysql {
    pub(super) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let name = context.name();
        let env = GuestContext::new(context.host, context.kernel).env();
        let options = Options::parse(&context.argv[1..])
            .map_err(|text| (5, format!("{name}: [ERROR] {name}: {text}")))?;
        if options.has('V') {
            let version =
                env.get("MARIADB_VERSION").or(env.get("MYSQL_VERSION")).map_or("", String::as_str);
            let edition = if env.contains_key("MARIADB_VERSION") {
                "MariaDB"
            } else {
                "MySQL Community Server - GPL"
            };
            return Err((0, format!("{name}  Ver {version} for Linux on x86_64 ({edition})")));
        }

        // An option wins over the environment.
        let setting = |letter, variable: &str, default: &str| {
            options.get(letter).or(env.get(variable)).map_or(default, String::as_str).to_owned()
        };
        let mut session = ClientSession {
            user: setting('u', "", "root"),
            password: setting('p', "MYSQL_PWD", ""),
            ..ClientSession::default()
        };
        if name == "mysql" || name == "mariadb" {
            session.database =
                options.operands.first().or(options.get('D')).cloned().unwrap_or_default();
        }

        let mut output = OutputQueue::default();
        for option in &options.others {
            output
                .print_error(&format!("podlab: {name} {option} is not modelled and has no effect"));
        }
        if options.has('p') && !session.password.is_empty() && !env.contains_key("MARIADB_VERSION")
        {
            output.print_error(&format!(
                "{name}: [Warning] Using a password on the command line interface can be insecure."
            ));
        }

        Ok(Self {
            name: name.to_owned(),
            connection: Connection::new(
                &setting('h', "MYSQL_HOST", "localhost"),
                setting('P', "MYSQL_TCP_PORT", "").parse().unwrap_or(PORT),
                PROTOCOL,
            ),
            session,
            stage: Stage::New,
            statements: VecDeque::new(),
            unfinished: String::new(),
            input: Some(LineReader::default()),
            output,
            has_terminal: !options.has('B')
                && [0, 1].iter().all(|fd| terminal(*fd, context.host, context.kernel).is_some()),
            has_prompted: false,
            options,
        })
    }

    fn is_interactive(&self) -> bool {
        self.has_terminal && !self.options.has('e')
    }

    /// Reads a line. The prompt is shown once, however often the read has to wait.
    fn read_line(
        &mut self,
        text: &str,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Option<String>, Step> {
        if !std::mem::replace(&mut self.has_prompted, true) && self.has_terminal {
            prompt(text, host, kernel);
        }
        let line = self.input.as_mut().map_or(Ok(None), |input| input.next_line(host, kernel))?;
        self.has_prompted = false;
        Ok(line)
    }

    fn connect(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<Stage, Step> {
        // `-p` without a value asks for the password.
        if self.options.get('p').is_some_and(String::is_empty) {
            self.session.password =
                self.read_line("Enter password: ", host, kernel)?.unwrap_or_default();
        }

        match self.first_command() {
            Ok(command) => self.connection.send(self.session.encode(&command), host, kernel),
            Err(text) => {
                self.output.print_error(text);
                return Ok(Stage::Done(1));
            }
        }
        Ok(Stage::Connecting)
    }

    /// What is sent on connecting. For `mysqladmin` and `mysqldump` it is all there is to do.
    fn first_command(&self) -> Result<Command, &'static str> {
        let names = &self.options.operands;
        if self.name.ends_with("dump") {
            let dump = Command::Dump {
                names: names.clone(),
                creates_databases: self.options.has('A') || self.options.has('B'),
            };
            return if names.is_empty() == self.options.has('A') {
                Ok(dump)
            } else {
                Err("Usage: mysqldump [OPTIONS] database [tables]")
            };
        }

        Ok(match names.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            _ if !self.name.ends_with("admin") => Command::Ping,
            ["ping" | "status" | "version"] => Command::Ping,
            ["shutdown"] => Command::Query("SHUTDOWN".into()),
            ["create", name] => Command::Query(format!("CREATE DATABASE `{name}`")),
            _ => {
                return Err(
                    "podlab models of mysqladmin only ping, status, version, create and shutdown",
                );
            }
        })
    }

    /// Waits for the server's answer, and takes over the session that comes with it.
    fn receive(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Result<Answer, MysqlError>, Step> {
        let received = self.connection.receive(host, kernel)?;

        let Connection { name, port, .. } = &self.connection;

        let response = match received {
            Received::Bytes(bytes) => decode(&bytes),
            Received::Closed => decode(&[]),
            Received::UnknownHost => {
                Err(MysqlError::general(2005, format!("Unknown MySQL server host '{name}' (-2)")))
            }
            // For `localhost` the real client uses the Unix socket.
            _ if name == "localhost" => Err(MysqlError::general(
                2002,
                "Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)",
            )),
            Received::TimedOut => Err(cannot_connect(name, *port, 110)),
            Received::Refused => Err(cannot_connect(name, *port, 111)),
            Received::NoRoute => Err(cannot_connect(name, *port, 113)),
        };

        Ok(response.map(|(session, answer)| {
            self.session = session;
            answer
        }))
    }

    /// Prints the answer to the first command.
    fn greet(&mut self, answer: Answer) -> Stage {
        let Answer::Text(text) = answer else { return Stage::Done(0) };
        if self.name.ends_with("dump") {
            self.output.print(text + "\n");
        } else if self.name.ends_with("admin") {
            self.output.print(if self.options.operands == ["version"] {
                format!("Server version\t\t{text}\n")
            } else {
                "mysqld is alive\n".into()
            });
        } else {
            if self.is_interactive() {
                self.output.print(format!(
                    "Welcome to the MySQL monitor.  Commands end with ; or \\g.\nServer version: {text}\n\n"
                ));
            }
            return Stage::Idle;
        }
        Stage::Done(0)
    }

    fn report_refusal(&mut self, error: &MysqlError) -> Stage {
        let name = &self.name;
        let MysqlError { code, message, .. } = error;
        let (text, exit_code) = if name.ends_with("dump") {
            (format!("{name}: Got error: {code}: {message} when trying to connect"), 2)
        } else if name.ends_with("admin") {
            // A server that denies access is alive all the same.
            let is_alive = *code == 1045 && self.options.operands == ["ping"];
            (
                format!(
                    "{name}: connect to server at '{}' failed\nerror: '{message}'",
                    self.connection.name
                ),
                i32::from(!is_alive),
            )
        } else {
            (error.format(None), 1)
        };

        self.output.print_error(&text);
        Stage::Done(exit_code)
    }

    fn send_next(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<Stage, Step> {
        if let Some(statement) = self.statements.pop_front() {
            if ["exit", "quit", "\\q"].contains(&statement.sql.trim().to_lowercase().as_str()) {
                self.output.print(if self.is_interactive() { "Bye\n" } else { "" });
                return Ok(Stage::Done(0));
            }

            self.connection.send(
                self.session.encode(&Command::Query(statement.sql.clone())),
                host,
                kernel,
            );
            return Ok(Stage::Querying(statement));
        }

        if self.is_interactive() {
            return self.read_typed_line(host, kernel);
        }

        // A script is read whole, and its last statement needs no semicolon.
        let Some(input) = &mut self.input else { return Ok(Stage::Done(0)) };
        let (statements, last) = match self.options.get('e') {
            Some(script) => split(script),
            None => split(&String::from_utf8_lossy(&input.read_to_end(host, kernel)?)),
        };
        self.statements = statements.into_iter().chain(last).collect();
        self.input = None;
        Ok(Stage::Idle)
    }

    fn read_typed_line(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<Stage, Step> {
        let Some(line) = self.read_line(
            if self.unfinished.is_empty() { "mysql> " } else { "    -> " },
            host,
            kernel,
        )?
        else {
            return Ok(Stage::Done(0));
        };

        // The client's own commands need no semicolon.
        let word = line.split_whitespace().next().unwrap_or_default().to_lowercase();
        let end = if self.unfinished.is_empty()
            && ["use", "exit", "quit", "\\q"].contains(&word.as_str())
        {
            ";"
        } else {
            "\n"
        };

        let (statements, last) = split(&format!("{}{line}{end}", self.unfinished));
        self.statements = statements.into();
        self.unfinished = last.map_or_else(String::new, |statement| statement.sql);
        Ok(Stage::Idle)
    }

    fn print(&mut self, result: Result<Answer, MysqlError>, statement: &Statement) -> Stage {
        let summary = match result {
            Err(error) => {
                self.output
                    .print_error(&error.format((!self.is_interactive()).then_some(statement.line)));
                // A script stops at its first error, unless `-f` forces it on.
                return if self.is_interactive() || self.options.has('f') {
                    Stage::Idle
                } else {
                    Stage::Done(1)
                };
            }
            Ok(Answer::Rows(set)) if !set.rows.is_empty() => {
                self.output.print(if statement.is_vertical || self.options.has('E') {
                    table::vertical(&set)
                } else if self.options.has('t') || self.has_terminal && !self.options.has('s') {
                    table::boxed(&set, !self.options.has('N'))
                } else {
                    table::tabbed(
                        &set,
                        !self.options.has('N') && (self.has_terminal || !self.options.has('s')),
                    )
                });
                format!("{} in set (0.00 sec)\n", format_row_count(set.rows.len() as u64))
            }
            Ok(Answer::Rows(_) | Answer::Events(_)) => "Empty set (0.00 sec)\n".to_owned(),
            Ok(Answer::Done(count)) => {
                format!("Query OK, {} affected (0.00 sec)\n", format_row_count(count))
            }
            Ok(Answer::Text(text)) => text,
        };

        if self.is_interactive() {
            self.output.print(summary + "\n");
        }
        Stage::Idle
    }
}

fn format_row_count(count: u64) -> String {
    format!("{count} row{}", if count == 1 { "" } else { "s" })
}

impl Guest for Mysql {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        loop {
            // A prompt is written directly, so all other output has to be out first.
            if !self.output.flush(out) || !out.is_empty() {
                return Step::Again;
            }

            self.stage = match self.stage.clone() {
                Stage::New => ready!(self.connect(host, kernel)),
                Stage::Connecting => match ready!(self.receive(host, kernel)) {
                    Ok(answer) => self.greet(answer),
                    Err(error) => self.report_refusal(&error),
                },
                Stage::Idle => ready!(self.send_next(host, kernel)),
                Stage::Querying(statement) => {
                    let result = ready!(self.receive(host, kernel));
                    self.print(result, &statement)
                }
                Stage::Done(code) => return Step::exit(code),
            };
        }
    }
}

fn cannot_connect(host: &str, port: u16, errno: u8) -> MysqlError {
    MysqlError::general(2003, format!("Can't connect to MySQL server on '{host}:{port}' ({errno})"))
}
