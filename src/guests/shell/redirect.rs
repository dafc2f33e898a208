//! Redirections: opening files, here-documents, duplicating descriptors, and putting everything
//! back.

use podlab_guest_common::{escaped_bytes, operand};
use podlab_machine::fs::{Errno, path};
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{FileHandle, OpenId, OpenKind, OpenMode};
use podlab_machine::kernel::process::HostPid;

use super::Shell;
use super::ast::{Redirect, RedirectAction, Word};
use super::expand::{Expander, Pause};
use super::frame::SavedDescriptors;
use super::parameter::source_text;

/// A redirection whose words have been expanded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// Open a file.
    File(i32, String, OpenMode),
    /// Both output and error into a file.
    Both(String, OpenMode),
    /// A file name that expanded to no field or to several.
    Ambiguous(String),
    /// Make one descriptor the same as another.
    Duplicate(i32, String),
    /// Read this text.
    Text(i32, String),
}

/// Where the command of a redirection runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Runner {
    Shell,
    Child,
}

impl Expander<'_, '_> {
    /// Expands the words of redirections. Nothing is opened yet, since the expansion may pause.
    pub(crate) fn expand_redirects(
        &mut self,
        redirects: &[Redirect],
    ) -> Result<Vec<Target>, Pause> {
        let mut targets = Vec::new();
        for Redirect { descriptor, action } in redirects {
            // Without a number, `<` is for standard input and `>` for standard output.
            let input = descriptor.unwrap_or(0);
            let output = descriptor.unwrap_or(1);
            let new =
                if self.state.options.noclobber { OpenMode::NoClobber } else { OpenMode::Write };
            targets.push(match action {
                RedirectAction::Read(word) => self.file(input, word, OpenMode::Read)?,
                RedirectAction::Write(word) => self.file(output, word, new)?,
                // `>|` overwrites in spite of `set -C`.
                RedirectAction::Clobber(word) => self.file(output, word, OpenMode::Write)?,
                RedirectAction::Append(word) => self.file(output, word, OpenMode::Append)?,
                RedirectAction::ReadWrite(word) => self.file(input, word, OpenMode::ReadWrite)?,
                RedirectAction::Duplicate { is_input, target } => {
                    let Target::File(_, text, _) = self.file(output, target, new)? else {
                        targets.push(Target::Ambiguous(source_text(target)));
                        continue;
                    };
                    // `>& file` is the old way to write `&> file`.
                    let is_file = !text.trim_end_matches('-').bytes().all(|it| it.is_ascii_digit());
                    if is_file && !is_input && output == 1 && self.state.dialect != Dialect::Dash {
                        Target::Both(text, new)
                    } else {
                        Target::Duplicate(if *is_input { input } else { output }, text)
                    }
                }
                RedirectAction::HereString(word) => Target::Text(input, self.text(word)?),
                RedirectAction::HereDocument(document) => {
                    let text = document.get().map(|word| self.text(word)).transpose()?;
                    Target::Text(input, text.unwrap_or_default())
                }
                RedirectAction::Both(word, appends) => {
                    Target::Both(self.text(word)?, if *appends { OpenMode::Append } else { new })
                }
            });
        }
        Ok(targets)
    }

    /// bash splits the file name and requires exactly one field.
    fn file(&mut self, descriptor: i32, word: &Word, mode: OpenMode) -> Result<Target, Pause> {
        if self.state.dialect != Dialect::Bash {
            return Ok(Target::File(descriptor, self.text(word)?, mode));
        }
        let mut names = self.arguments(std::slice::from_ref(word))?;
        Ok(match names.pop() {
            Some(name) if names.is_empty() => Target::File(descriptor, name, mode),
            _ => Target::Ambiguous(source_text(word)),
        })
    }
}

impl Shell {
    /// After an error the earlier redirections stay, since they apply to its message too.
    pub(crate) fn redirect_for(
        &self,
        runner: Runner,
        targets: &[Target],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<SavedDescriptors, (String, SavedDescriptors)> {
        let mut saved = SavedDescriptors::new();
        // The order counts: `2>&1 >file` leaves the errors where the output was before.
        for target in targets {
            if let Err(error) = self.redirect_one(runner, target, &mut saved, host, kernel) {
                return Err((error, saved));
            }
        }
        Ok(saved)
    }

    fn redirect_one(
        &self,
        runner: Runner,
        target: &Target,
        saved: &mut SavedDescriptors,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<(), String> {
        let is_for_bash = runner == Runner::Shell && self.state.dialect == Dialect::Bash;
        match target {
            Target::File(descriptor, file, mode) => {
                let open = match self.open(file, *mode, host, kernel) {
                    // Programs get the error at once, since some take a failed read for the end.
                    Err(error) if is_for_bash && *mode == OpenMode::Read => {
                        open_directory(file, host, kernel).ok_or(error)?
                    }
                    result => result?,
                };
                replace_descriptor(*descriptor, Some(open), saved, host, kernel);
            }
            Target::Both(file, mode) => {
                let open = self.open(file, *mode, host, kernel)?;
                // Two descriptors refer to it.
                kernel.retain(open);
                replace_descriptor(1, Some(open), saved, host, kernel);
                replace_descriptor(2, Some(open), saved, host, kernel);
            }
            Target::Ambiguous(written) => return Err(format!("{written}: ambiguous redirect")),
            Target::Text(descriptor, text) => {
                let mut bytes = Vec::new();
                escaped_bytes::encode(text.as_bytes(), &mut bytes);
                let open = kernel.open_kind(OpenKind::Text(bytes.into(), 0));
                replace_descriptor(*descriptor, Some(open), saved, host, kernel);
            }
            // `2>&-` closes it.
            Target::Duplicate(descriptor, source) if source == "-" => {
                replace_descriptor(*descriptor, None, saved, host, kernel);
            }
            Target::Duplicate(descriptor, source) => {
                // `3>&1-` moves it.
                let is_moved = source.ends_with('-');
                let Ok(number) = source.trim_end_matches('-').parse::<i32>() else {
                    let bash = format!("{source}: ambiguous redirect");
                    return Err(self
                        .state
                        .by_dialect("Bad fd number", &bash, "redir error")
                        .to_owned());
                };

                let open = crate::open_descriptor(number, host, kernel);
                let open = open.ok_or_else(|| format!("{source}: {}", Errno::BadDescriptor))?;
                let was_closed = crate::open_descriptor(*descriptor, host, kernel).is_none();
                kernel.retain(open);
                replace_descriptor(*descriptor, Some(open), saved, host, kernel);
                if is_moved && number != *descriptor {
                    let mut moved = SavedDescriptors::new();
                    replace_descriptor(number, None, &mut moved, host, kernel);
                    // bash undoes a move only if it has replaced something (measured).
                    if is_for_bash && was_closed {
                        Self::make_permanent(moved, kernel);
                    } else {
                        saved.extend(moved);
                    }
                }
            }
        }
        Ok(())
    }

    fn open(
        &self,
        file: &str,
        mode: OpenMode,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<OpenId, String> {
        // An empty name would resolve to the working directory.
        if file.is_empty() {
            return Err(self.open_error_message(file, mode, Errno::NotFound));
        }
        if mode != OpenMode::Read && operand::means_directory(file) {
            return Err(self.open_error_message(file, mode, Errno::IsDirectory));
        }
        let cwd = crate::working_directory(host, kernel);
        let result = kernel.open_path(host, &path::absolute(&cwd, file), mode);
        result.map_err(|error| self.open_error_message(file, mode, error))
    }

    /// Each dialect's message for a file that cannot be opened (measured).
    fn open_error_message(&self, file: &str, mode: OpenMode, error: Errno) -> String {
        let is_read = mode == OpenMode::Read;
        match (self.state.dialect, error) {
            (Dialect::Bash, Errno::Exists) => format!("{file}: cannot overwrite existing file"),
            (Dialect::Bash, error) => format!("{file}: {error}"),
            (Dialect::Dash, Errno::NotFound) if is_read => {
                format!("cannot open {file}: No such file")
            }
            (Dialect::Dash, Errno::NotFound) => {
                format!("cannot create {file}: Directory nonexistent")
            }
            (Dialect::Dash, error) if is_read => format!("cannot open {file}: {error}"),
            (Dialect::Dash, error) => format!("cannot create {file}: {error}"),
            (Dialect::Ash, Errno::NotFound) if is_read => {
                format!("can't open {file}: no such file")
            }
            (Dialect::Ash, Errno::NotFound) => {
                format!("can't create {file}: nonexistent directory")
            }
            (Dialect::Ash, error) if is_read => format!("can't open {file}: {error}"),
            (Dialect::Ash, error) => format!("can't create {file}: {error}"),
        }
    }

    /// The exit status of a command whose redirection failed (measured).
    #[must_use]
    pub(crate) fn redirect_failure_status(&self) -> i32 {
        if self.state.dialect == Dialect::Dash { 2 } else { 1 }
    }

    /// Puts descriptors back, the last change first.
    pub(crate) fn restore_descriptors(
        saved: SavedDescriptors,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        for (descriptor, before) in saved.into_iter().rev() {
            let Some(process) = kernel.sandbox.processes.get_mut(&host) else { return };
            let now = match before {
                Some(open) => process.descriptors.insert(descriptor, open),
                None => process.descriptors.remove(&descriptor),
            };
            if let Some(open) = now {
                kernel.release(open);
            }
        }
    }

    /// For `exec > file`: releases the saved descriptors.
    pub(crate) fn make_permanent(saved: SavedDescriptors, kernel: &mut Kernel<'_>) {
        for open in saved.into_iter().filter_map(|(_, before)| before) {
            kernel.release(open);
        }
    }
}

/// A directory can be opened, and each read of it fails.
fn open_directory(name: &str, host: HostPid, kernel: &mut Kernel<'_>) -> Option<OpenId> {
    let process = kernel.sandbox.processes.get(&host).filter(|_| !name.is_empty())?;
    let path = path::absolute(&process.cwd, name).into();
    let (container, user) = (process.container?, process.user);
    let handle = FileHandle { container, user, path, offset: 0, is_append: false };

    kernel.view(container, user)?.list(&handle.path).ok()?;
    Some(kernel.open_kind(OpenKind::File(handle)))
}

/// Sets or closes a descriptor. What it referred to stays open, in `saved`.
fn replace_descriptor(
    descriptor: i32,
    open: Option<OpenId>,
    saved: &mut SavedDescriptors,
    host: HostPid,
    kernel: &mut Kernel<'_>,
) {
    let Some(process) = kernel.sandbox.processes.get_mut(&host) else { return };
    let before = match open {
        Some(open) => process.descriptors.insert(descriptor, open),
        None => process.descriptors.remove(&descriptor),
    };
    saved.push((descriptor, before));
}
