//! The options of `psql`, from the command line, `PG*` variables and connection strings.

use podlab_machine::guest::{CommandError, Context};
use podlab_machine::options::{Arg, OptionError, Parser};

use super::table::{OutputFormat, Style};

/// What `psql` is to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Task {
    /// `-c`
    Command(String),
    /// `-f`
    File(String),
}

#[derive(Clone, Debug)]
pub(super) struct Options {
    /// `None` is the Unix socket in the container.
    pub(super) host: Option<String>,
    pub(super) port: u16,
    pub(super) user: String,
    pub(super) database: String,
    pub(super) password: Option<String>,
    /// `-w`: never prompt for a password.
    pub(super) never_prompts: bool,
    pub(super) is_quiet: bool,
    /// `ON_ERROR_STOP`
    pub(super) stops_on_error: bool,
    pub(super) style: Style,
    pub(super) tasks: Vec<Task>,
}

/// Long options and their short equivalents.
const LONG_OPTIONS: &[(&str, char)] = &[
    ("host", 'h'),
    ("port", 'p'),
    ("username", 'U'),
    ("dbname", 'd'),
    ("command", 'c'),
    ("file", 'f'),
    ("no-password", 'w'),
    ("password", 'W'),
    ("quiet", 'q'),
    ("tuples-only", 't'),
    ("no-align", 'A'),
    ("expanded", 'x'),
    ("field-separator", 'F'),
    ("set", 'v'),
    ("variable", 'v'),
    ("list", 'l'),
    ("no-psqlrc", 'X'),
    ("single-transaction", '1'),
    ("version", 'V'),
    ("pset", 'P'),
];

const OPTIONS_WITH_VALUE: &str = "hpUdcfFvPRTLo";

impl Options {
    pub(super) fn parse(
        context: &Context<'_, '_>,
        os_user: &str,
        version: &str,
    ) -> Result<Self, CommandError> {
        // The environment gives the defaults. A host that is a path means the Unix socket.
        let mut options = Self {
            host: variable(context, "PGHOST").filter(|host| !host.starts_with('/')),
            port: variable(context, "PGPORT").and_then(|port| port.parse().ok()).unwrap_or(5_432),
            user: variable(context, "PGUSER").unwrap_or_default(),
            database: variable(context, "PGDATABASE").unwrap_or_default(),
            password: variable(context, "PGPASSWORD"),
            never_prompts: false,
            is_quiet: false,
            stops_on_error: false,
            style: Style::default(),
            tasks: Vec::new(),
        };

        let mut operands = Vec::new();
        let mut parser = Parser::new(&context.argv[1..]);
        while let Some(arg) = parser.next() {
            let letter = match arg {
                Arg::Operand(operand) => {
                    operands.push(operand);
                    continue;
                }
                Arg::Long("csv") => {
                    options.style.format = OutputFormat::Csv;
                    continue;
                }
                Arg::Long(name) => short_option(name).ok_or_else(|| {
                    usage_error(&OptionError::UnknownLong(parser.word().to_owned()))
                })?,
                Arg::Short(letter) => letter,
            };

            let value = if OPTIONS_WITH_VALUE.contains(letter) {
                // The message names the letter, also for a long option.
                parser.value().map_err(|_| usage_error(&OptionError::ShortWithoutValue(letter)))?
            } else {
                ""
            };
            options.apply_option(letter, value.to_owned(), version)?;
        }

        // The operands are the database and the user.
        let mut operands = operands.into_iter();
        if let Some(database) = operands.next() {
            options.apply_connection_string(database);
        }
        if let Some(user) = operands.next() {
            options.user = user.to_owned();
        }

        // The user defaults to the system's user, and the database to the user's name.
        if options.user.is_empty() {
            options.user = os_user.to_owned();
        }
        if options.database.is_empty() {
            options.database.clone_from(&options.user);
        }
        Ok(options)
    }

    fn apply_option(
        &mut self,
        letter: char,
        value: String,
        version: &str,
    ) -> Result<(), CommandError> {
        match letter {
            'h' => {
                self.host = Some(value).filter(|host| !host.is_empty() && !host.starts_with('/'))
            }
            'p' => {
                let message = format!(
                    "psql: error: invalid integer value \"{value}\" for connection option \"port\""
                );
                self.port = value.parse().map_err(|_| (2, message))?;
            }
            'U' => self.user = value,
            'd' => self.apply_connection_string(&value),
            'c' => self.tasks.push(Task::Command(value)),
            'f' => self.tasks.push(Task::File(value)),
            'l' => {
                self.tasks.push(Task::Command("\\l".into()));
                self.database = "postgres".into();
            }
            'w' => self.never_prompts = true,
            'q' => self.is_quiet = true,
            't' => self.style.is_tuples_only = true,
            'A' => self.style.format = OutputFormat::Unaligned,
            'x' => self.style.is_expanded = true,
            'F' => self.style.separator = value,
            'v' => {
                self.stops_on_error |= matches!(
                    value.as_str(),
                    "ON_ERROR_STOP=1" | "ON_ERROR_STOP=on" | "ON_ERROR_STOP=true"
                )
            }
            'P' => match value.split_once('=') {
                Some(("null", text)) => self.style.null = text.to_owned(),
                Some(("tuples_only", _)) | None if value.starts_with("tuples_only") => {
                    self.style.is_tuples_only = true
                }
                _ => {}
            },
            'W' | 'X' | 'n' | 'b' => {}
            'V' => return Err((0, format!("psql (PostgreSQL) {version}"))),
            other => {
                return Err((1, format!("podlab does not model psql -{other}")));
            }
        }
        Ok(())
    }

    /// A database, an address such as `postgresql://user:password@host:port/database`, or
    /// `host=… user=…`.
    pub(super) fn apply_connection_string(&mut self, target: &str) {
        let address =
            target.strip_prefix("postgresql://").or_else(|| target.strip_prefix("postgres://"));
        if let Some(address) = address {
            let address = address.split('?').next().unwrap_or_default();
            let (authority, database) = address.split_once('/').unwrap_or((address, ""));
            let (login, authority) = authority.rsplit_once('@').unwrap_or(("", authority));
            let (user, password) =
                login.split_once(':').map_or((login, None), |(user, own)| (user, Some(own)));
            let (host, port) = authority.split_once(':').unwrap_or((authority, ""));

            // What the address leaves out stays as it was.
            for (own, given) in [(&mut self.user, user), (&mut self.database, database)] {
                if !given.is_empty() {
                    *own = given.to_owned();
                }
            }
            self.password = password.map(str::to_owned).or(self.password.take());
            self.host = Some(host.to_owned()).filter(|host| !host.is_empty()).or(self.host.take());
            self.port = port.parse().unwrap_or(self.port);
        } else if target.contains('=') {
            for (name, value) in target.split_whitespace().filter_map(|pair| pair.split_once('=')) {
                match name {
                    "host" => self.host = Some(value.to_owned()),
                    "port" => self.port = value.parse().unwrap_or(self.port),
                    "user" => self.user = value.to_owned(),
                    "password" => self.password = Some(value.to_owned()),
                    "dbname" => self.database = value.to_owned(),
                    _ => {}
                }
            }
        } else {
            self.database = target.to_owned();
        }
    }
}

/// An environment variable, unless it is empty.
fn variable(context: &Context<'_, '_>, name: &str) -> Option<String> {
    context.env.get(name).filter(|value| !value.is_empty()).cloned()
}

fn short_option(long: &str) -> Option<char> {
    LONG_OPTIONS.iter().find(|(name, _)| *name == long).map(|(_, letter)| *letter)
}

fn usage_error(error: &OptionError) -> CommandError {
    (1, format!("psql: {error}\npsql: hint: Try \"psql --help\" for more information."))
}
