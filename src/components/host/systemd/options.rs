//! The options that `systemctl` and `journalctl` have, and the answer to those that podlab lacks.

use podlab_machine::options::Arg;

/// The names in a list are separated by blanks.
pub(crate) struct KnownOptions {
    pub(crate) tool: &'static str,
    /// The long options that podlab reads.
    pub(crate) modelled: &'static str,
    /// The other long options of the real tool.
    pub(crate) others: &'static str,
    pub(crate) other_letters: &'static str,
}

impl KnownOptions {
    /// As for `getopt_long`, the beginning of a long option stands for it if no other begins so.
    pub(crate) fn complete<'a>(&self, arg: Arg<'a>) -> Result<Arg<'a>, String> {
        let Arg::Long(typed) = arg else { return Ok(arg) };
        let names = self.modelled.split(' ').chain(self.others.split(' '));
        let found: Vec<&'static str> = names.filter(|name| name.starts_with(typed)).collect();

        match found[..] {
            [only] => Ok(Arg::Long(only)),
            _ if found.is_empty() || found.contains(&typed) => Ok(arg),
            _ => Err(format!(
                "{}: option '--{typed}' is ambiguous; possibilities: '--{}'",
                self.tool,
                found.join("' '--")
            )),
        }
    }

    /// The message for an option that podlab does not read.
    pub(crate) fn refusal(&self, arg: Arg<'_>) -> String {
        let Self { tool, others: names, other_letters: letters, .. } = self;
        match arg {
            Arg::Long(name) if names.split(' ').any(|other| other == name) => {
                format!("podlab's {tool} does not model --{name}")
            }
            Arg::Long(name) | Arg::Operand(name) => {
                format!("{tool}: unrecognized option '--{name}'")
            }
            Arg::Short(letter) if letters.contains(letter) => {
                format!("podlab's {tool} does not model -{letter}")
            }
            Arg::Short(letter) => format!("{tool}: invalid option -- '{letter}'"),
        }
    }
}
