//! The options that `ssh` and `scp` share, and how both name a machine.
//!
//! Source of the texts: OpenSSH 9.

use podlab_guest_common::resolve::resolve_locally;
use podlab_machine::guest::{CommandError, Context};

use super::SSH_FAILED;

/// Settings of `-o` about keys, passwords, logging and keep-alives. They ask for nothing that does
/// not hold here anyway.
const SATISFIED_SETTINGS: [&str; 15] = [
    "batchmode",
    "checkhostip",
    "compression",
    "connectionattempts",
    "connecttimeout",
    "globalknownhostsfile",
    "identitiesonly",
    "loglevel",
    "passwordauthentication",
    "preferredauthentications",
    "pubkeyauthentication",
    "serveralivecountmax",
    "serveraliveinterval",
    "stricthostkeychecking",
    "userknownhostsfile",
];

const PORT: u16 = 22;

#[derive(Clone, Debug, Default)]
pub(super) struct Connection {
    port: Option<u16>,
    /// Lines for standard error.
    pub(super) warnings: Vec<String>,
}

impl Connection {
    pub(super) fn set_port(&mut self, text: &str) -> Result<(), CommandError> {
        let port = text.parse().ok().filter(|port| *port > 0);
        self.port = Some(port.ok_or_else(|| (SSH_FAILED, format!("Bad port '{text}'")))?);
        Ok(())
    }

    pub(super) fn set_user(&mut self, user: &str) {
        if user != "root" {
            self.warnings.push(format!("podlab: every login is root's, so there is no {user}"));
        }
    }

    pub(super) fn set_identity(&mut self, file: &str, context: &mut Context<'_, '_>) {
        let path = context.path(file);
        if let Err(error) = context.view().and_then(|view| view.read(&path)) {
            self.warnings.push(format!("Warning: Identity file {file} not accessible: {error}."));
        }
    }

    /// The value of `-o`.
    pub(super) fn set(&mut self, setting: &str) -> Result<(), CommandError> {
        let Some((name, value)) = setting.split_once(['=', ' ']) else {
            let name = setting.to_lowercase();
            let text = format!("command-line line 0: no argument after keyword \"{name}\"");
            return Err((SSH_FAILED, text));
        };

        match name.to_lowercase().as_str() {
            "port" => self.set_port(value.trim())?,
            "user" => self.set_user(value.trim()),
            name if SATISFIED_SETTINGS.contains(&name) => {}
            _ => return Err((SSH_FAILED, format!("podlab: ssh -o {name} is not modelled"))),
        }
        Ok(())
    }

    /// The machine of `[USER@]HOST`. A name in `/etc/hosts` becomes its address.
    pub(super) fn host(
        &mut self,
        destination: &str,
        context: &mut Context<'_, '_>,
    ) -> Result<String, CommandError> {
        let (user, host) = destination.rsplit_once('@').unwrap_or(("root", destination));
        self.set_user(user);

        if let Some(port) = self.port.filter(|port| *port != PORT) {
            let text = format!("ssh: connect to host {host} port {port}: Connection refused");
            return Err((SSH_FAILED, text));
        }

        Ok(match resolve_locally(host, context.kernel) {
            Some(address) if address.is_loopback() => {
                context.kernel.sandbox.config.hostname.to_string()
            }
            Some(address) => address.to_string(),
            None => host.to_owned(),
        })
    }
}

/// The error for an option that was not taken. `real` has the letters of the real program.
pub(super) fn refuse(tool: &str, letter: char, real: &str, usage: &str, code: i32) -> CommandError {
    if real.contains(letter) {
        (code, format!("podlab: {tool} -{letter} is not modelled"))
    } else {
        (code, format!("unknown option -- {letter}\n{usage}"))
    }
}
