//! The backslash meta-commands of `psql`.

use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::table::OutputFormat;
use super::{Psql, Stage};
use crate::postgres::protocol::Query;

/// Meta-commands of the real psql that podlab lacks.
const NOT_MODELLED: &str = "conninfo di ds dv dm df dp dT dx db dC dD des det deu dew do dO drds dRp dRs copy copyright crosstabview e ef ev \
elif else encoding endif errverbose g gdesc gexec gset gx h help H if ir include_relative lo_export o password prompt s sf sv t T timing \
unset w watch z ? bind parse";

impl Psql {
    /// Runs a meta-command locally, or returns the query that it needs.
    pub(super) fn run_meta_command(
        &mut self,
        command: &str,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Query> {
        let (name, argument) = command.split_once(char::is_whitespace).unwrap_or((command, ""));
        let argument = argument.trim();

        match name {
            "q" | "quit" => self.stage = Stage::Done,
            "x" => {
                self.options.style.is_expanded.toggle();
                let word = if self.options.style.is_expanded { "on" } else { "off" };
                self.print_line(&format!("Expanded display is {word}."));
            }
            "a" => {
                let is_unaligned = self.options.style.format == OutputFormat::Unaligned;
                self.options.style.format =
                    if is_unaligned { OutputFormat::Aligned } else { OutputFormat::Unaligned };
                self.print_line(if is_unaligned {
                    "Output format is aligned."
                } else {
                    "Output format is unaligned."
                });
            }
            "pset" => {
                if let Some(text) = argument.strip_prefix("null ") {
                    self.options.style.null = text.trim_matches('\'').to_owned();
                    let text = format!("Null display is \"{}\".", self.options.style.null);
                    self.print_line(&text);
                }
            }
            "echo" | "qecho" => self.print_line(argument.trim_matches('\'')),
            // Of all variables, only this one has an effect here.
            "set" => {
                self.options.stops_on_error |=
                    argument.starts_with("ON_ERROR_STOP") && !argument.ends_with("off")
            }
            "i" | "include" => {
                // Reading a file never blocks.
                let _read = self.include(argument, host, kernel);
            }
            "c" | "connect" => {
                // A dash keeps the current value.
                let mut words = argument.split_whitespace().filter(|word| *word != "-");
                if let Some(target) = words.next() {
                    self.options.apply_connection_string(target);
                }
                if let Some(user) = words.next() {
                    user.clone_into(&mut self.options.user);
                }
                // A new connection has no open transaction.
                self.transaction = None;
                return Some(Query::Describe("c".into(), self.options.database.clone()));
            }
            _ if ["l", "list", "dt", "d", "du", "dg", "dn"]
                .contains(&name.trim_end_matches('+')) =>
            {
                return Some(Query::Describe(
                    name.to_owned(),
                    argument.trim_end_matches(';').to_owned(),
                ));
            }
            _ if NOT_MODELLED
                .split_whitespace()
                .any(|known| known == name.trim_end_matches(['+', 'S'])) =>
            {
                self.output.print_error(&format!("podlab does not model \\{name}"));
            }
            _ => {
                self.output.print_error(&format!("invalid command \\{name}"));
                if self.is_interactive {
                    self.output.print_error("Try \\? for help.");
                }
            }
        }
        None
    }
}
