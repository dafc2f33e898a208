//! The names that the shell itself can offer: of files, commands, variables, users and so on.

use podlab_machine::fs::path;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::signal::Signal;

use super::spec::Action;
use crate::Shell;
use crate::builtin::bash_builtins;
use crate::parse::name_length;
use crate::start::read_script;
use crate::state::Variable;

/// Source: `compgen -k` of bash 5.2.
const KEYWORDS: &str = "if then else elif fi case esac for select while until do done in function \
    time { } ! [[ ]] coproc";

/// No longer path names a file. Source: `linux/limits.h`.
const PATH_MAX: usize = 4_096;

#[derive(Clone, Copy, PartialEq, Eq)]
enum FileFilter {
    All,
    Directories,
    Programs,
    ProgramsAndDirectories,
}

impl Shell {
    /// The names of a kind that begin with `prefix`.
    pub(super) fn names_of(
        &self,
        action: Action,
        prefix: &str,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Vec<String> {
        let mut names: Vec<String> = match action {
            Action::File => return self.file_names(prefix, host, kernel),
            Action::Directory => return self.files(prefix, FileFilter::Directories, host, kernel),
            Action::Command => return self.command_names(prefix, host, kernel),
            Action::Alias => self.state.aliases.keys().cloned().collect(),
            Action::Function => self.state.functions.keys().map(|it| it.to_string()).collect(),
            Action::Builtin => bash_builtins().into_iter().map(str::to_owned).collect(),
            Action::Keyword => KEYWORDS.split(' ').map(str::to_owned).collect(),
            Action::Variable => self.variable_names(|_| true),
            Action::Export => self.variable_names(|variable| variable.is_exported),
            Action::Array => self.variable_names(|variable| variable.elements.is_some()),
            Action::User => first_fields("/etc/passwd", host, kernel),
            Action::Group => first_fields("/etc/group", host, kernel),
            Action::Hostname => host_names(host, kernel),
            Action::Signal => {
                Signal::ALL.iter().map(|it| format!("SIG{}", it.short_name())).collect()
            }
            Action::Job => {
                let jobs = self.state.bash.jobs.jobs.iter().rev();
                jobs.filter_map(|job| job.text().split(' ').next().map(str::to_owned)).collect()
            }
        };
        names.retain(|name| name.starts_with(prefix));
        names
    }

    fn variable_names(&self, is_wanted: fn(&Variable) -> bool) -> Vec<String> {
        let variables = self.state.variables.iter();
        variables
            .filter(|(_, variable)| is_wanted(variable))
            .map(|(name, _)| name.clone())
            .collect()
    }

    fn command_names(&self, prefix: &str, host: HostPid, kernel: &mut Kernel<'_>) -> Vec<String> {
        if prefix.contains('/') {
            return self.files(prefix, FileFilter::ProgramsAndDirectories, host, kernel);
        }

        let mut names = Vec::new();
        for action in [Action::Alias, Action::Keyword, Action::Function, Action::Builtin] {
            names.extend(self.names_of(action, prefix, host, kernel));
        }
        for folder in self.state.value("PATH").unwrap_or_default().split(':') {
            let folder = if folder.is_empty() { "." } else { folder };
            let files =
                self.files(&format!("{folder}/{prefix}"), FileFilter::Programs, host, kernel);
            names.extend(files.iter().map(|file| path::base_name(file).to_owned()));
        }
        names
    }

    pub(super) fn file_names(
        &self,
        prefix: &str,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Vec<String> {
        self.files(prefix, FileFilter::All, host, kernel)
    }

    /// Their folder stays as it was typed, with its tilde or variables.
    fn files(
        &self,
        prefix: &str,
        filter: FileFilter,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Vec<String> {
        let (typed, start) = prefix.split_at(prefix.rfind('/').map_or(0, |slash| slash + 1));
        let folder = self.resolve_typed(typed, host, kernel);
        let Ok(view) = kernel.view_for(host, &[&folder]) else { return Vec::new() };
        let Ok(entries) = view.list(&folder) else { return Vec::new() };

        let dots = [".", ".."].into_iter().filter(|_| !start.is_empty());
        let mut names = Vec::new();
        for name in dots.chain(entries.iter().map(|name| &**name)) {
            let is_wanted = name.starts_with(start)
                && match (filter, view.find(&path::absolute(&folder, name))) {
                    (FileFilter::All, _) => true,
                    (_, Ok(NodeRef::Directory(_))) => filter != FileFilter::Programs,
                    (FileFilter::Directories, _) => false,
                    (_, Ok(NodeRef::File(file))) => view.has_permission(file.meta, 1),
                    _ => false,
                };
            if is_wanted {
                names.push(format!("{typed}{name}"));
            }
        }
        names
    }

    pub(super) fn is_directory(&self, typed: &str, host: HostPid, kernel: &mut Kernel<'_>) -> bool {
        let file = self.resolve_typed(typed, host, kernel);
        let view = kernel.view_for(host, &[&file]);
        view.is_ok_and(|view| matches!(view.find(&file), Ok(NodeRef::Directory(_))))
    }

    /// The absolute path for one that may have a tilde and variables.
    fn resolve_typed(&self, typed: &str, host: HostPid, kernel: &mut Kernel<'_>) -> String {
        let mut expanded = String::new();
        let mut rest = typed;
        if let Some(after) = typed.strip_prefix('~') {
            let (user, below) = after.split_at(after.find('/').unwrap_or(after.len()));
            if let Some(home) = self.home_of_user(user, host, kernel) {
                expanded = home;
                rest = below;
            }
        }

        while let Some((before, after)) = rest.split_once('$') {
            expanded.push_str(before);
            let inside = after.trim_prefix('{');
            let (name, following) = inside.split_at(name_length(inside));
            match self.state.value(name).filter(|it| !it.is_empty() && expanded.len() < PATH_MAX) {
                Some(value) => {
                    expanded.push_str(&value);
                    rest = following.trim_prefix('}');
                }
                None => {
                    expanded.push('$');
                    rest = after;
                }
            }
        }
        path::absolute(&crate::working_directory(host, kernel), &(expanded + rest))
    }

    fn home_of_user(&self, user: &str, host: HostPid, kernel: &mut Kernel<'_>) -> Option<String> {
        if user.is_empty() {
            return self.state.value("HOME").map(|home| home.to_string());
        }
        let passwd = read_script("/etc/passwd", host, kernel).ok()?;
        let entry = passwd.lines().find(|line| line.split(':').next() == Some(user))?;
        entry.split(':').nth(5).map(str::to_owned)
    }
}

fn first_fields(file: &str, host: HostPid, kernel: &mut Kernel<'_>) -> Vec<String> {
    let text = read_script(file, host, kernel).unwrap_or_default();
    text.lines().filter_map(|line| Some(line.split_once(':')?.0.to_owned())).collect()
}

fn host_names(host: HostPid, kernel: &mut Kernel<'_>) -> Vec<String> {
    let text = read_script("/etc/hosts", host, kernel).unwrap_or_default();
    let entries = text.lines().filter_map(|line| line.split('#').next());
    entries.flat_map(|entry| entry.split_whitespace().skip(1)).map(str::to_owned).collect()
}
