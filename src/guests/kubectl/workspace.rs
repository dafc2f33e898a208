//! Gives kubectl the files that its command line names.

use std::sync::Arc;

use podlab_engine::SortedSet;
use podlab_guest_common::stdio;
use podlab_kubectl::workspace::{self, Reading, Workspace};
use podlab_machine::fs::content::TooLarge;
use podlab_machine::guest::{FileReader, GuestContext, ReadError, Step};
use podlab_model::limits::READ_BYTES;

use crate::inputs::Inputs;
use crate::tree;

/// A workspace that is being filled.
#[derive(Clone, Debug)]
pub(crate) struct WorkspaceReader {
    workspace: Workspace,
    inputs: Inputs,
    unread: Vec<(String, Reading)>,
    /// Kustomizations may name each other in a circle.
    kustomized: SortedSet<String>,
    reader: FileReader,
}

impl WorkspaceReader {
    pub(crate) fn new(line: &str, mut inputs: Inputs, ctx: &GuestContext<'_, '_>) -> Self {
        let workspace = Workspace {
            stdin: inputs.take("-").map(|bytes| workspace::hold(bytes).into()),
            has_terminal: stdio::terminal(0, ctx.host, ctx.kernel).is_some(),
            ..Workspace::default()
        };

        // `cp` reads its folder itself, with owners and permissions.
        let mut unread = workspace::named_paths(line);
        unread.retain(|(_, reading)| *reading != Reading::Files { is_recursive: true });

        let reader = FileReader::new(READ_BYTES);
        Self { workspace, inputs, unread, kustomized: SortedSet::new(), reader }
    }

    /// The outer error is the step to take until all is read.
    pub(crate) fn read(
        &mut self,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Result<Workspace, TooLarge>, Step> {
        while let Some((name, reading)) = self.unread.pop() {
            if let Err(refusal) = self.add(name, reading, ctx) {
                return Ok(Err(refusal));
            }
            self.reader.pace.pause(ctx.host, ctx.kernel)?;
        }
        Ok(Ok(std::mem::take(&mut self.workspace)))
    }

    pub(crate) fn held_bytes(&self) -> u64 {
        self.reader.held_bytes()
    }

    fn add(
        &mut self,
        name: String,
        reading: Reading,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), TooLarge> {
        // A file counts as often as it is named, because the command makes a copy each time.
        let is_known = reading == Reading::Kustomization && !self.kustomized.insert(name.clone());
        let known = self.workspace.files.get(&name);
        if is_known || known.is_some() && reading != Reading::Kustomization {
            return self.reader.hold(&name, known.map_or(0, |held| held.len() as u64));
        }

        let bytes = match self.inputs.take(&name) {
            Some(bytes) => self.reader.hold(&name, bytes.len() as u64).map(|()| bytes)?,
            None => match self.reader.read(&name, ctx) {
                Ok(bytes) => Arc::unwrap_or_clone(bytes),
                Err(ReadError::TooLarge(refusal)) => return Err(refusal),
                Err(ReadError::System(_)) => {
                    self.add_folder(&name, reading, ctx);
                    return Ok(());
                }
            },
        };

        // A kustomization names further files.
        let held = workspace::hold(bytes);
        self.unread.extend(reading.paths_in(&name, &held));
        self.workspace.files.insert(name, held.into());
        Ok(())
    }

    /// The command itself reports a path that is neither a file nor a folder.
    fn add_folder(&mut self, name: &str, reading: Reading, ctx: &mut GuestContext<'_, '_>) {
        let Ok(entries) = ctx.list(name) else { return };
        self.reader.pace.count_files(entries.len());
        self.workspace.files.insert(format!("{name}/"), "".into());

        for entry in entries {
            let path = workspace::join(name, &entry);
            // As in Go's `filepath.Walk`, links to folders are not followed.
            let is_read = match ctx.list(&path) {
                Ok(_) => reading.is_recursive() && tree::is_folder(&path, ctx),
                Err(_) => reading.includes(&entry),
            };
            self.unread.extend(is_read.then_some((path, reading)));
        }
    }
}
