//! Requests that the API refuses, and what *why* says of them.

mod access;
mod admission;
mod commands;
mod flags;
mod webhooks;

use crate::diagnosis::Subject;
use crate::diagnosis::lab::Lab;

impl Lab {
    /// Runs a command that has to fail, and asks why.
    #[track_caller]
    pub(in crate::diagnosis) fn why_refused(&mut self, command: &str) -> String {
        let (code, output) = self.try_sh(command);
        assert_ne!(code, 0, "{command}\n{output}");
        self.why_of(&Subject::Refusal)
    }
}

#[track_caller]
fn after(script: &str) -> Lab {
    let mut lab = Lab::new();
    lab.sh(script);
    lab
}
