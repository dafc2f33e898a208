//! The `set`, `cd` and `alias` builtins.

use std::sync::Arc;

use podlab_engine::Sort;
use podlab_guest_common::escape::{quote, quote_always};
use podlab_machine::fs::path;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::Outcome;
use crate::Shell;
use crate::flags::BASH_OPTIONS;
use crate::state::OPTIONS;
use crate::utility::test;

impl Shell {
    pub(super) fn builtin_set(&mut self, arguments: &[String]) -> Outcome {
        if arguments.is_empty() {
            let show = if self.state.dialect == Dialect::Bash { quote } else { quote_always };
            let lines = self.state.variables.iter().filter_map(|(name, variable)| {
                if variable.has_assigned_elements() {
                    return Some(format!("{name}{}\n", super::declare::format_value(variable)));
                }
                Some(format!("{name}={}\n", show(variable.text()?)))
            });
            return Outcome::output(lines.collect());
        }

        let dialect = self.state.dialect;
        // The arguments may become positional parameters, which take memory.
        self.state.bytes_written += arguments.iter().map(String::len).sum::<usize>();
        let mut rest = arguments.iter();
        while let Some(arg) = rest.as_slice().first() {
            let on = arg.starts_with('-');
            // The first word that is no option begins the positional parameters.
            if arg == "--" {
                rest.next();
                self.state.positional = rest.as_slice().into();
                return Outcome::status(0);
            }
            // A lone `-` also turns tracing off, and keeps the parameters if none follow.
            if arg == "-" {
                self.state.options.xtrace = false;
                self.state.options.verbose = false;
                if rest.len() > 1 {
                    self.state.positional = rest.as_slice()[1..].into();
                }
                return Outcome::status(0);
            }
            if !(on || arg.starts_with('+')) {
                self.state.positional = rest.as_slice().into();
                return Outcome::status(0);
            }

            rest.next();
            let before = self.state.options;
            for letter in arg.chars().skip(1) {
                if letter == 'o' {
                    let Some(name) = rest.next() else {
                        return Outcome::output(self.list_options(on));
                    };
                    if name == "histexpand" && dialect == Dialect::Bash {
                        self.state.bash.is_history_literal = !on;
                        continue;
                    }
                    if name == "vi" && on && self.state.bash.uses_readline {
                        let err = "podlab: its bash does not model the vi mode\n";
                        return Outcome::error(1, err.to_owned());
                    }
                    self.state.set_bash_option(name, on);
                    if name.len() < 2 || !self.state.options.set_option(name, on, dialect) {
                        return self.set_option_error(name, &format!("-o {name}"), "name");
                    }
                } else if letter == 'H' && dialect == Dialect::Bash {
                    self.state.bash.is_history_literal = !on;
                } else if letter == 'E' && dialect == Dialect::Bash {
                    self.state.bash.errtrace = on;
                } else if !self.state.options.set_option(&letter.to_string(), on, dialect) {
                    // bash checks the letters first, so `set -e` with a carriage return sets nothing.
                    self.state.options = before;
                    return self.set_option_error(&format!("-{letter}"), &format!("-{letter}"), "");
                }
            }
        }

        Outcome::status(0)
    }

    /// `kind` is `name` for a long option, and empty for a letter.
    fn set_option_error(&self, bash: &str, others: &str, kind: &str) -> Outcome {
        let gap = if kind.is_empty() { "" } else { " " };
        let mut outcome = self.builtin_error(
            "set",
            &format!("Illegal option {others}"),
            &format!("{bash}: invalid option{gap}{kind}"),
            &format!("illegal option {others}"),
        );
        if let Outcome::Done { status, err, .. } = &mut outcome {
            *status = 2;
            if kind.is_empty() {
                err.push_str(
                    "set: usage: set [-abefhkmnptuvxBCEHPT] [-o option-name] [--] [-] [arg ...]\n",
                );
            }
        }

        match outcome {
            // In busybox an invalid `-o name` is not fatal.
            Outcome::Fatal { err, .. }
                if self.state.dialect == Dialect::Ash && !kind.is_empty() =>
            {
                Outcome::error(1, err)
            }
            outcome => outcome,
        }
    }

    /// `set -o`, `set +o`
    pub(super) fn list_options(&self, is_human_readable: bool) -> String {
        let mut names: Vec<&str> = OPTIONS.iter().map(|(_, name)| *name).collect();
        if self.state.dialect != Dialect::Dash {
            names.push("pipefail");
        }
        if self.state.dialect == Dialect::Bash {
            names.extend(BASH_OPTIONS);
            names.stable_sort();
        }

        let has_title = is_human_readable && self.state.dialect == Dialect::Dash;
        let mut out = String::from(if has_title { "Current option settings\n" } else { "" });
        for name in names {
            let is_on = self.state.is_option_on(name);
            out += &match (is_human_readable, self.state.dialect) {
                (false, _) => format!("set {}o {name}\n", if is_on { '-' } else { '+' }),
                (true, Dialect::Bash) => {
                    format!("{name:<15}\t{}\n", if is_on { "on" } else { "off" })
                }
                (true, _) => format!("{name:<15} {}\n", if is_on { "on" } else { "off" }),
            };
        }
        out
    }

    /// `cd [directory | -]`
    pub(super) fn builtin_cd(
        &mut self,
        arguments: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        self.change_directory("cd", arguments, host, kernel)
    }

    /// `cd`, whose errors name `builtin`.
    pub(super) fn change_directory(
        &mut self,
        builtin: &str,
        arguments: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let operands: Vec<&String> =
            arguments.iter().filter(|arg| *arg == "-" || !arg.starts_with('-')).collect();
        if operands.len() > 1 && self.state.dialect == Dialect::Bash {
            return self.builtin_error("cd", "", "too many arguments", "");
        }

        let (target, mut is_printed) = match operands.first().map(|arg| arg.as_str()) {
            Some("-") => match self.state.value("OLDPWD") {
                Some(before) => (before.to_string(), true),
                None if self.state.dialect == Dialect::Bash => {
                    return self.builtin_error("cd", "", "OLDPWD not set", "");
                }
                None => return Outcome::status(0),
            },
            Some(folder) => (folder.to_owned(), false),
            None => match self.state.value("HOME") {
                Some(home) => (home.to_string(), false),
                None if self.state.dialect == Dialect::Bash => {
                    return self.builtin_error("cd", "", "HOME not set", "");
                }
                None => return Outcome::status(0),
            },
        };

        let Some(process) = kernel.sandbox.processes.get(&host) else { return Outcome::status(1) };
        let cwd = process.cwd.clone();
        let mut next = path::absolute(&cwd, &target);
        if let Some(found) = self.search_cd_path(&target, &cwd, host, kernel) {
            is_printed |= found != next;
            next = found;
        }
        let Ok(view) = kernel.view_for(host, &[&next]) else {
            return Outcome::status(1);
        };

        // Entering a directory takes the permission to execute it.
        let found = view.find(&next).and_then(|found| {
            // bash wants the directory before a `..` to exist.
            for (at, _) in target.match_indices("/..").filter(|(at, _)| {
                self.state.dialect == Dialect::Bash
                    && matches!(target.as_bytes().get(at + 3), None | Some(b'/'))
            }) {
                view.find(&path::absolute(&cwd, &target[..at]))?;
            }
            Ok(found)
        });
        let failure = match found {
            Ok(NodeRef::Directory(folder)) if view.has_permission(folder.meta, 1) => None,
            Ok(NodeRef::Directory(_)) => Some(podlab_machine::fs::Errno::Denied),
            Ok(_) => Some(podlab_machine::fs::Errno::NotDirectory),
            Err(error) => Some(error),
        };
        if let Some(error) = failure {
            let message = format!("can't cd to {target}");
            return self.builtin_error(
                builtin,
                &message,
                &format!("{}: {error}", podlab_guest_common::escape::visible(&target)),
                &format!("{message}: {error}"),
            );
        }

        let mode = arguments.iter().rfind(|arg| *arg == "-P" || *arg == "-L");
        if mode.is_some_and(|mode| mode == "-P") {
            // Here `..` is the parent of the directory that a link leads to.
            let is_direct = next == path::absolute(&cwd, &target) && !target.starts_with('/');
            let written = if is_direct { format!("{cwd}/{target}") } else { next.clone() };
            next = view.canonical(&written).unwrap_or(next);
        }

        if let Some(process) = kernel.sandbox.processes.get_mut(&host) {
            process.cwd = next.as_str().into();
        }
        self.state.set("OLDPWD", &cwd);
        self.state.variable_mut("OLDPWD").is_exported = true;
        self.state.set("PWD", &next);
        if is_printed { Outcome::output(format!("{next}\n")) } else { Outcome::status(0) }
    }

    /// The directory that `$CDPATH` finds for a relative name.
    fn search_cd_path(
        &self,
        target: &str,
        cwd: &str,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<String> {
        let is_searched = !matches!(target.split('/').next(), Some("" | "." | ".."));
        let search = self.state.value("CDPATH").filter(|_| is_searched)?;
        let mut places =
            search.split(':').map(|folder| path::absolute(&path::absolute(cwd, folder), target));
        places.find(|place| test::unary("-d", place, host, kernel) == Some(true))
    }

    /// `alias [name[=value]…]`, `unalias name…` of dash and busybox, which never expand them here.
    pub(super) fn builtin_alias(&mut self, argv: &[String]) -> Outcome {
        let mut out = String::new();
        let mut err = String::new();
        let mut status = 0;
        if argv.len() == 1 {
            return Outcome::output(
                self.state.aliases.iter().map(|(name, value)| format_alias(name, value)).collect(),
            );
        }

        for arg in &argv[1..] {
            if argv[0] == "alias"
                && let Some((name, value)) = arg.split_once('=')
            {
                self.state.bytes_written += arg.len();
                Arc::make_mut(&mut self.state.aliases).insert(name.to_owned(), value.to_owned());
                continue;
            }

            let found = self.state.aliases.get_key_value(arg);
            match found {
                Some((name, value)) if argv[0] == "alias" => out += &format_alias(name, value),
                Some(_) => drop(Arc::make_mut(&mut self.state.aliases).remove(arg)),
                None => {
                    status = 1;
                    err += &format!("{}: {arg} not found\n", argv[0]);
                }
            }
        }
        Outcome::Done { status, out: out.into_bytes(), err }
    }
}

fn format_alias(name: &str, value: &str) -> String {
    format!("{name}='{value}'\n")
}
