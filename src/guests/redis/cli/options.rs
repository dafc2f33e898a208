//! The command line of `redis-cli`.

use podlab_engine::SimDuration;
use podlab_machine::guest::{CommandError, Context};
use podlab_machine::image::spec::parse_duration;

/// The output format of replies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    /// For people: `(integer) 1`.
    Pretty,
    /// For scripts: `1`.
    Raw,
    /// `"a","b"`
    Csv,
}

#[derive(Clone, Debug)]
pub(super) struct Options {
    pub(super) host: String,
    pub(super) port: u16,
    pub(super) user: Option<String>,
    pub(super) password: Option<String>,
    /// The password was given on the command line.
    pub(super) warns_about_password: bool,
    pub(super) database: Option<String>,
    pub(super) repeats: u64,
    pub(super) interval: SimDuration,
    pub(super) format: Option<Format>,
    /// `-x`: the last argument comes from stdin.
    pub(super) reads_last_arg: bool,
    /// `-e`: exit with 1 on an error reply.
    pub(super) fails_on_error: bool,
    /// `--scan`: lists all keys, or those that match `--pattern`.
    pub(super) scans: bool,
    pub(super) command: Vec<String>,
}

/// Options of the real `redis-cli` that podlab lacks.
const NOT_MODELLED: &str = "--stat --latency --latency-history --latency-dist --bigkeys --memkeys --keystats --hotkeys --pipe --rdb \
--replica --eval --ldb --cluster --intrinsic-latency --lru-test --json --quoted-json -c -X -s -d -D --askpass --functions-rdb";

impl Options {
    pub(super) fn parse(context: &Context<'_, '_>) -> Result<Self, CommandError> {
        let mut options = Self {
            host: "127.0.0.1".into(),
            port: 6_379,
            user: None,
            password: context.env.get("REDISCLI_AUTH").cloned(),
            warns_about_password: false,
            database: None,
            repeats: 1,
            interval: SimDuration::ZERO,
            format: None,
            reads_last_arg: false,
            fails_on_error: false,
            scans: false,
            command: Vec::new(),
        };

        let mut allows_warning = true;
        let mut pattern = None;
        let mut args = context.argv[1..].iter();
        while let Some(word) = args.next() {
            let mut value = || args.next().cloned().ok_or_else(|| unrecognized(word));

            // This is not getopt's syntax: letters cannot be combined, nor values attached.
            match word.as_str() {
                "-h" => options.host = value()?,
                "-p" => {
                    options.port =
                        value()?.parse().map_err(|_| (1, "Invalid server port.".to_owned()))?;
                }
                "-a" | "--pass" => {
                    options.password = Some(value()?);
                    options.warns_about_password = true;
                }
                "--user" => options.user = Some(value()?),
                "--no-auth-warning" => allows_warning = false,
                "-n" => options.database = Some(value()?),
                "-u" => options.apply_uri(&value()?)?,
                // A negative count repeats forever.
                "-r" => {
                    let count = value()?;
                    options.repeats =
                        if count.starts_with('-') { u64::MAX } else { count.parse().unwrap_or(0) };
                }
                "-i" => options.interval = parse_duration(&value()?).unwrap_or_default(),
                "--raw" => options.format = Some(Format::Raw),
                "--no-raw" => options.format = Some(Format::Pretty),
                "--csv" => options.format = Some(Format::Csv),
                "-x" => options.reads_last_arg = true,
                "-e" => options.fails_on_error = true,
                "--scan" => options.scans = true,
                "--pattern" => pattern = Some(value()?),
                "-t" | "--show-pushes" | "--name" | "--count" => drop(value()?),
                "-2" | "-3" | "-4" | "-6" | "--no-auth-prompt" => {}
                "-v" | "--version" => {
                    return Err((0, format!("redis-cli {}", crate::server::VERSION)));
                }
                word if is_not_modelled(word) => {
                    return Err((1, format!("podlab does not model redis-cli {word}")));
                }
                "--tls" => return Err((1, "podlab does not model TLS of Redis".to_owned())),
                word if word.starts_with('-') => return Err(unrecognized(word)),
                // The first operand ends the options: the rest belongs to the command.
                word => {
                    options.command =
                        [word.to_owned()].into_iter().chain(args.by_ref().cloned()).collect();
                }
            }
        }

        options.warns_about_password &= allows_warning;
        if options.scans {
            options.command = vec!["scan".into(), "0".into()];
            if let Some(pattern) = pattern {
                options.command.extend(["match".to_owned(), pattern]);
            }
        }
        Ok(options)
    }

    /// `redis://[user][:password]@host[:port][/database]`
    fn apply_uri(&mut self, address: &str) -> Result<(), CommandError> {
        let rest = address.strip_prefix("redis://").ok_or((1, "Invalid URI scheme".to_owned()))?;
        let (rest, database) = rest.split_once('/').unwrap_or((rest, ""));
        let (login, authority) = rest
            .rsplit_once('@')
            .map_or((None, rest), |(login, authority)| (Some(login), authority));

        if let Some(login) = login {
            let (user, password) = login.split_once(':').unwrap_or((login, ""));
            self.user = Some(user.to_owned()).filter(|user| !user.is_empty());
            self.password = Some(password.to_owned());
            self.warns_about_password = true;
        }

        let (host, port) = authority.split_once(':').unwrap_or((authority, "6379"));
        self.host = host.to_owned();
        self.port = port.parse().map_err(|_| (1, "Invalid server port.".to_owned()))?;
        self.database = (!database.is_empty()).then(|| database.to_owned());
        Ok(())
    }
}

fn is_not_modelled(word: &str) -> bool {
    let name = word.split_once('=').map_or(word, |(name, _)| name);
    NOT_MODELLED.split(' ').any(|known| known == name)
}

fn unrecognized(word: &str) -> CommandError {
    (1, format!("Unrecognized option or bad number of args for: '{word}'"))
}
