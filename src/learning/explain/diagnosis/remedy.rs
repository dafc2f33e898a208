//! What would have to be different.

use podlab_cluster::{Cluster, Fault};
use serde_json::Value;

use super::field::Field;
use super::message::Message;

/// A proposal. Whether it cures anything is known only after its [`Trial`](super::Trial).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    /// What to do, in the imperative: "Make the probe check port 80."
    pub advice: Message,
    /// `None` where that is not one change, or podlab cannot know the right value.
    pub change: Option<Change>,
    /// A script that succeeds once the problem is gone. Without it the subject is examined again.
    pub(super) proof: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// Commands for the workstation, one per line, that work on a real cluster too.
    Commands(String),
    /// The repair of hardware, which no command can do.
    Repair(Fault),
    /// None: time passes.
    Wait,
}

impl Remedy {
    /// Advice that cannot be tried.
    pub(super) fn advice(advice: impl Into<Message>) -> Self {
        Self::new(advice.into(), None)
    }

    pub(super) fn commands(advice: impl Into<Message>, commands: String) -> Self {
        Self::new(advice.into(), Some(Change::Commands(commands)))
    }

    pub(super) fn repair(advice: impl Into<Message>, repair: Fault) -> Self {
        Self::new(advice.into(), Some(Change::Repair(repair)))
    }

    pub(super) fn wait(advice: impl Into<Message>) -> Self {
        Self::new(advice.into(), Some(Change::Wait))
    }

    /// Gives a field another value, in the template from which it comes.
    pub(super) fn set(
        advice: impl Into<Message>,
        cluster: &Cluster,
        field: &Field,
        value: Value,
    ) -> Self {
        Self::new(advice.into(), field.command(cluster, Some(&value)).map(Change::Commands))
    }

    pub(super) fn remove(advice: impl Into<Message>, cluster: &Cluster, field: &Field) -> Self {
        Self::new(advice.into(), field.command(cluster, None).map(Change::Commands))
    }

    fn new(advice: Message, change: Option<Change>) -> Self {
        Self { advice, change, proof: None }
    }

    pub(super) fn proved_by(mut self, script: String) -> Self {
        self.proof = Some(script);
        self
    }
}
