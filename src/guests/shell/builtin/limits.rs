//! The `umask` and `ulimit` builtins.

use std::sync::Arc;

use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::Outcome;
use crate::Shell;

/// Option letter, label and default under containerd. Values that are set are stored but not
/// enforced; only the Pod's limits apply.
const LIMITS: [(char, &str, &str); 12] = [
    ('t', "time(seconds)", "unlimited"),
    ('f', "file(blocks)", "unlimited"),
    ('d', "data(kbytes)", "unlimited"),
    ('s', "stack(kbytes)", "8192"),
    ('c', "coredump(blocks)", "unlimited"),
    ('m', "memory(kbytes)", "unlimited"),
    ('l', "locked memory(kbytes)", "8192"),
    ('p', "process", "unlimited"),
    ('n', "nofiles", "1048576"),
    ('v', "vmemory(kbytes)", "unlimited"),
    ('w', "locks", "unlimited"),
    ('r', "rtprio", "0"),
];

impl Shell {
    /// `umask [-S] [mode]`
    pub(super) fn builtin_umask(
        &mut self,
        arguments: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let Some(process) = kernel.sandbox.processes.get_mut(&host) else {
            return Outcome::status(1);
        };

        let Some(mode) = arguments.iter().find(|arg| *arg != "-S") else {
            if arguments.is_empty() {
                return Outcome::output(format!("{:04o}\n", process.umask));
            }
            return Outcome::output(format!("{}\n", symbolic_umask(process.umask)));
        };

        let changed = match u16::from_str_radix(mode, 8) {
            Ok(bits) if bits <= 0o777 => Some(bits),
            Ok(_) => None,
            Err(_) if mode.starts_with(|c: char| c.is_ascii_digit()) => None,
            // A symbolic mode says what is allowed, which is the complement of the mask.
            Err(_) => Some(
                !podlab_guest_common::file_mode::apply_mode(!process.umask & 0o777, mode) & 0o777,
            ),
        };

        match changed {
            Some(bits) => {
                process.umask = bits;
                Outcome::status(0)
            }
            None => {
                let dash = format!("Illegal number: {mode}");
                let bash = format!("{mode}: octal number out of range");
                self.builtin_error("umask", &dash, &bash, &format!("illegal mode: {mode}"))
            }
        }
    }

    /// `ulimit [-SH] [-letter [value]]`
    pub(super) fn builtin_ulimit(&mut self, arguments: &[String]) -> Outcome {
        let letters: String = arguments.iter().filter_map(|arg| arg.strip_prefix('-')).collect();
        let letter = letters.chars().find(|letter| !matches!(letter, 'S' | 'H')).unwrap_or('f');

        if letter == 'a' {
            let lines = LIMITS.iter().map(|(letter, name, default)| {
                format!("{name:<20} {}\n", self.limit(*letter, default))
            });
            return Outcome::output(lines.collect());
        }

        // bash calls the number of processes -u.
        let letter =
            if letter == 'u' && self.state.dialect == Dialect::Bash { 'p' } else { letter };
        let Some((_, _, default)) = LIMITS.iter().find(|(known, ..)| *known == letter) else {
            return self.ulimit_option_error(letter);
        };

        let Some(wanted) = arguments.iter().find(|arg| !arg.starts_with('-')) else {
            return Outcome::output(format!("{}\n", self.limit(letter, default)));
        };

        if wanted != "unlimited" && wanted.parse::<u64>().is_err() {
            return self.builtin_error(
                "ulimit",
                "bad number",
                &format!("{wanted}: invalid number"),
                &format!("invalid number '{wanted}'"),
            );
        }

        Arc::make_mut(&mut self.state.limits).insert(letter, wanted.clone());
        Outcome::status(0)
    }

    fn limit<'a>(&'a self, letter: char, default: &'a str) -> &'a str {
        self.state.limits.get(&letter).map_or(default, String::as_str)
    }

    fn ulimit_option_error(&self, letter: char) -> Outcome {
        let usage = "ulimit: usage: ulimit [-SHabcdefiklmnpqrstuvxPRT] [limit]\n";
        let err = match self.state.dialect {
            Dialect::Dash => {
                self.state.format_builtin_error("ulimit", &format!("Illegal option -{letter}"))
            }
            Dialect::Bash => {
                self.state.format_builtin_error("ulimit", &format!("-{letter}: invalid option"))
                    + usage
            }
            Dialect::Ash => format!("ulimit: invalid option -- '{letter}'\n"),
        };
        Outcome::Done {
            status: if self.state.dialect == Dialect::Ash { 1 } else { 2 },
            out: Vec::new(),
            err,
        }
    }
}

/// `u=rwx,g=rx,o=rx`: the permissions that the mask leaves.
fn symbolic_umask(umask: u16) -> String {
    let classes = [('u', 6), ('g', 3), ('o', 0)].map(|(who, shift)| {
        let allowed = [(4, 'r'), (2, 'w'), (1, 'x')]
            .into_iter()
            .filter(|(bit, _)| (umask >> shift) & bit == 0);
        format!("{who}={}", allowed.map(|(_, letter)| letter).collect::<String>())
    });
    classes.join(",")
}
