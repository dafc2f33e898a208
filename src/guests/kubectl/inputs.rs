//! The pipes that a command line names as files: `-f -`, `/dev/stdin` and `<(…)`.
//!
//! They are read before the command starts. No other command touches its standard input until it
//! needs it, so a loop that reads lines keeps them.

use podlab_guest_common::stdio::LineReader;
use podlab_kubectl::{commands, workspace};
use podlab_machine::guest::{GuestContext, Step};

#[derive(Clone, Debug, Default)]
pub(crate) struct Inputs {
    unread: Vec<(String, LineReader)>,
    contents: Vec<(String, Vec<u8>)>,
}

impl Inputs {
    pub(crate) fn named_in(line: &str, arguments: &[String]) -> Self {
        if commands::is_completion(line) {
            return Self::default();
        }

        let paths = workspace::named_paths(line).into_iter().map(|(path, _)| path);
        Self::among(paths.chain(workspace::kubeconfig_in(arguments).map(str::to_owned)).collect())
    }

    /// Those of the paths that are pipes.
    pub(crate) fn among(paths: Vec<String>) -> Self {
        let mut inputs = Self::default();
        for path in paths {
            if let Some(number) = descriptor_of(&path)
                && inputs.unread.iter().all(|(known, _)| *known != path)
            {
                inputs.unread.push((path, LineReader::from_fd(number)));
            }
        }
        inputs
    }

    /// An error says what to wait for.
    pub(crate) fn read(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Step> {
        while let Some((path, reader)) = self.unread.last_mut() {
            let bytes = reader.read_to_end(ctx.host, ctx.kernel)?;
            self.contents.push((std::mem::take(path), bytes));
            self.unread.pop();
        }
        Ok(())
    }

    pub(crate) fn get(&self, path: &str) -> Option<&[u8]> {
        self.contents.iter().find(|(known, _)| known == path).map(|(_, bytes)| &bytes[..])
    }

    pub(crate) fn take(&mut self, path: &str) -> Option<Vec<u8>> {
        let index = self.contents.iter().position(|(known, _)| known == path)?;
        Some(self.contents.remove(index).1)
    }
}

fn descriptor_of(path: &str) -> Option<i32> {
    if matches!(path, "-" | "/dev/stdin") {
        return Some(0);
    }
    path.strip_prefix("/dev/fd/").or(path.strip_prefix("/proc/self/fd/"))?.parse().ok()
}
