//! `hash`. Programs are looked up each time, so the table only tells what was run.

use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::arguments::Syntax;
use super::{Outcome, is_builtin};
use crate::Shell;

const SYNTAX: Syntax =
    Syntax { letters: "dlp:rt", usage: "hash [-lr] [-p pathname] [-dt] [name ...]" };
/// How many programs are remembered.
const TABLE_MAX: usize = 256;

impl Shell {
    pub(crate) fn remember_program(&mut self, name: &str) {
        if self.state.dialect == Dialect::Bash {
            self.count_hits(name, 1);
        }
    }

    fn count_hits(&mut self, name: &str, more: u32) {
        let table = &mut self.state.bash.hashed;
        if let Some((_, hits)) = table.iter_mut().find(|(known, _)| &**known == name) {
            *hits = hits.saturating_add(more);
        } else if table.len() < TABLE_MAX && !name.contains('/') {
            table.push((name.into(), more));
        }
    }

    pub(super) fn builtin_hash(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let arguments = match self.parse_arguments(argv, &SYNTAX) {
            Ok(arguments) => arguments,
            Err(failure) => return failure,
        };
        if arguments.has('l') || arguments.has('p') {
            return Outcome::error(1, "podlab: its hash has neither -l nor -p\n".to_owned());
        }
        if arguments.has('r') {
            self.state.bash.hashed.clear();
        } else if arguments.operands.is_empty() && self.state.dialect == Dialect::Bash {
            return Outcome::output(self.list_hashed(host, kernel));
        }

        let search = self.state.value("PATH");
        let mut out = String::new();
        for name in arguments.operands {
            if is_builtin(name, self.state.dialect) || self.state.functions.contains_key(&**name) {
                continue;
            }
            let Some(file) = kernel.which(host, search.as_deref(), name) else {
                return self.bash_error("hash", &format!("{name}: not found"));
            };

            if arguments.has('t') {
                out += &format!("{file}\n");
            } else if arguments.has('d') {
                self.state.bash.hashed.retain(|(known, _)| **known != **name);
            } else {
                self.count_hits(name, 0);
            }
        }
        Outcome::output(out)
    }

    fn list_hashed(&self, host: HostPid, kernel: &mut Kernel<'_>) -> String {
        let search = self.state.value("PATH");
        let mut lines = String::new();
        for (name, hits) in &self.state.bash.hashed {
            if let Some(file) = kernel.which(host, search.as_deref(), name) {
                lines += &format!("{hits:>4}\t{file}\n");
            }
        }
        if lines.is_empty() {
            "hash: hash table empty\n".to_owned()
        } else {
            format!("hits\tcommand\n{lines}")
        }
    }
}
