//! Opens the input files of a filter in turn, and reports those that cannot be read.

use std::sync::Arc;

use super::{State, ToolProcess};
use crate::filter::parse::FileSelection;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, path};
use podlab_machine::image::Tool;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenId, OpenMode};
use podlab_machine::kernel::process::HostPid;
use podlab_machine::kernel::run::Step;

impl ToolProcess {
    /// At EOF: moves on to the next input, or exits.
    pub(super) fn next_input(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        let State::Filter(stream) = &mut self.state else { return None };
        if !stream.line_buffer.is_empty() {
            // The last line may lack a newline.
            let line = std::mem::take(&mut stream.line_buffer);
            stream.searched = 0;
            if !stream.filter.feed_line(&line, &mut self.unwritten.stdout)
                && stream.initial_filter.is_none()
            {
                return self.stop_reading(host, kernel);
            }
            if stream.filter.is_busy() {
                return None;
            }
        }

        if stream.next_file > 0 && stream.next_file >= stream.files.len() {
            let code = stream.filter.finish(&mut self.unwritten.stdout);
            if stream.filter.is_busy() {
                return None;
            }
            let code = if stream.error_code > 0 { stream.error_code } else { code };
            return self.finish(code, "");
        }

        if stream.next_file > 0
            && let Some(initial) = stream.initial_filter.clone()
        {
            stream.filter.finish(&mut self.unwritten.stdout);
            stream.filter = *initial;
        }

        if std::mem::take(&mut stream.is_recursive) {
            stream.files = expand_directories(
                std::mem::take(&mut stream.files),
                &stream.selection,
                host,
                kernel,
            );
            if stream.files.is_empty() {
                return self.finish(1, "");
            }
        }

        self.open_input(host, kernel)
    }

    /// Opens the next file; without any it is standard input.
    fn open_input(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        let State::Filter(stream) = &mut self.state else { return None };
        let file = stream.files.get(stream.next_file).cloned();
        stream.next_file += 1;
        let process = kernel.sandbox.processes.get(&host)?;
        let cwd = Arc::clone(&process.cwd);
        let result = match file.as_deref() {
            None | Some("-") => process.descriptors.get(&0).copied().ok_or(Errno::BadDescriptor),
            Some(file) => kernel.open_path(host, &path::absolute(&cwd, file), OpenMode::Read),
        };
        match result {
            Ok(open) => {
                self.start_input(file.as_deref(), open);
                if file.is_some_and(|file| file != "-") {
                    kernel.install_descriptor(host, open);
                }
            }
            Err(error) => self.skip_unreadable_input(&file.unwrap_or_default(), error),
        }
        None
    }

    fn start_input(&mut self, file: Option<&str>, open: OpenId) {
        let State::Filter(stream) = &mut self.state else { return };
        stream.input = Some(open);
        stream.filter.start_file(file, &mut self.unwritten.stdout);
        if stream.initial_filter.is_some() {
            let between = if stream.next_file > 1 { "\n" } else { "" };
            let title = format!("{between}==> {} <==\n", file.unwrap_or("standard input"));
            self.unwritten.stdout.extend_from_slice(title.as_bytes());
        }
    }

    fn skip_unreadable_input(&mut self, file: &str, error: Errno) {
        let State::Filter(stream) = &mut self.state else { return };
        stream.input = None;
        if stream.is_silent {
            stream.error_code = 2;
            return;
        }
        stream.error_code =
            if matches!(&*self.tool.name, "grep" | "egrep" | "fgrep") { 2 } else { 1 };
        let message = format!("{}: {}\n", self.tool.name, cannot_read(&self.tool, file, error));
        self.unwritten.stderr.extend_from_slice(message.as_bytes());
    }
}

fn cannot_read(tool: &Tool, file: &str, error: Errno) -> String {
    match (tool.flavour, error, &*tool.name) {
        (Flavour::Busybox, Errno::IsDirectory, _) => "read error: Is a directory".to_owned(),
        (Flavour::Busybox, error, "grep" | "egrep" | "fgrep" | "fold" | "nl" | "rev" | "tac") => {
            format!("{file}: {error}")
        }
        (Flavour::Busybox, error, _) => format!("can't open '{file}': {error}"),
        (Flavour::Gnu, error, "rev") => format!("cannot open {file}: {error}"),
        (Flavour::Gnu, error, "tac") => format!("failed to open '{file}' for reading: {error}"),
        (Flavour::Gnu, error, "head" | "tail") => {
            format!("cannot open '{file}' for reading: {error}")
        }
        (Flavour::Gnu, error, _) => format!("{file}: {error}"),
    }
}

/// Recursively replaces directories with the files in them.
fn expand_directories(
    roots: Vec<String>,
    selection: &FileSelection,
    host: HostPid,
    kernel: &mut Kernel<'_>,
) -> Vec<String> {
    let Some(process) = kernel.sandbox.processes.get(&host) else { return roots };
    let (Some(container), user, cwd) = (process.container, process.user, Arc::clone(&process.cwd))
    else {
        return roots;
    };
    let Some(view) = kernel.view(container, user) else { return roots };

    let mut files = Vec::new();
    let mut pending: Vec<String> = roots.iter().rev().cloned().collect();
    while let Some(file) = pending.pop() {
        let is_root = roots.contains(&file);
        match view.find(&path::absolute(&cwd, &file)) {
            Ok(NodeRef::Directory(_)) if !is_root && !selection.includes(&file, true) => {}
            Ok(NodeRef::Directory(_)) => {
                let names = view.list(&path::absolute(&cwd, &file)).unwrap_or_default();
                let folder = file.trim_end_matches('/');
                pending.extend(names.iter().rev().map(|name| format!("{folder}/{name}")));
            }
            _ if selection.includes(&file, false) => files.push(file),
            _ => {}
        }
    }
    files
}
