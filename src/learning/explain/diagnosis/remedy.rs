//! What would have to be different.

use podlab_cluster::{Cluster, Fault};
use podlab_model::ObjectKey;
use serde_json::Value;

use super::field::Field;
use super::field_command::{command, merge_into_pod};
use super::file_edit::{FileEdit, Setting};
use super::manifest::Slip;
use super::message::{Message, findings};

findings! {
    /// What a remedy gives up.
    pub(super) enum Loss {
        "loses-placeholder" => Placeholder {},
        "loses-read-only-root" => ReadOnlyRoot {},
        "loses-user" => User {},
        "loses-capabilities" => Capabilities {},
        "loses-pod-security" => PodSecurity {},
        "loses-budget" => Budget {},
        "loses-replicas" => Replicas {},
        "loses-placement" => Placement {},
        "loses-taint" => Taint {},
        "loses-webhook" => Webhook {},
        "loses-separation" => Separation { workload: ObjectKey },
        "loses-clean-up" => CleanUp {},
        "loses-quota" => Quota {},
        "loses-version" => Version {},
        "loses-data" => Data {},
    }
}

/// A proposal. Whether it cures anything is known only after its [`Trial`](super::Trial).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    /// What to do, in the imperative: "Make the probe check port 80."
    pub advice: Message,
    /// `None` where that is not one change, or podlab cannot know the right value.
    pub change: Option<Change>,
    /// A script that succeeds once the problem is gone. Without it the subject is examined again.
    pub(super) proof: Option<String>,
    loss: Option<Message>,
    setting: Option<Box<Setting>>,
    edit: Option<Box<FileEdit>>,
    pub(super) slips: Vec<Slip>,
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
    /// What it gives up, if it weakens something or does not keep what the author meant.
    #[must_use]
    pub fn loss(&self) -> Option<&Message> {
        self.loss.as_ref()
    }

    pub(super) fn correcting(self, slips: Vec<Slip>) -> Self {
        Self { slips, ..self }
    }

    pub(super) fn find_file(&mut self, cluster: &Cluster) {
        let setting = self.setting.as_ref().filter(|_| self.change.is_some());
        self.edit = setting.and_then(|it| it.in_file(cluster)).map(Box::new);
    }

    /// Says what its commands do to a manifest.
    pub(super) fn setting(self, setting: Setting) -> Self {
        Self { setting: Some(Box::new(setting)), ..self }
    }

    pub(super) fn losing(self, loss: Loss) -> Self {
        Self { loss: Some(loss.into()), ..self }
    }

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
        Self::new(advice.into(), command(cluster, field, Some(&value)).map(Change::Commands))
            .setting(Setting::Field { field: field.clone(), value: Some(value) })
    }

    pub(super) fn remove(advice: impl Into<Message>, cluster: &Cluster, field: &Field) -> Self {
        Self::new(advice.into(), command(cluster, field, None).map(Change::Commands))
            .setting(Setting::Field { field: field.clone(), value: None })
    }

    /// Adds several fields to the spec of a Pod at once, in the template from which it comes.
    pub(super) fn merge(
        advice: impl Into<Message>,
        cluster: &Cluster,
        pod: &ObjectKey,
        spec: Value,
    ) -> Self {
        let Some((commands, setting)) = merge_into_pod(cluster, pod, spec) else {
            return Self::advice(advice);
        };
        Self::commands(advice, commands).setting(setting)
    }

    fn new(advice: Message, change: Option<Change>) -> Self {
        Self {
            advice,
            change,
            proof: None,
            loss: None,
            setting: None,
            edit: None,
            slips: Vec::new(),
        }
    }

    pub(super) fn proved_by(mut self, script: String) -> Self {
        self.proof = Some(script);
        self
    }

    /// The same change in the learner's manifest, if the object has one. A trial then makes this.
    pub fn edit(&self) -> Option<&FileEdit> {
        self.edit.as_deref()
    }

    /// The same change as a strategic merge patch that names its object, if it changes only fields.
    pub fn patch(&self, cluster: &Cluster) -> Option<Value> {
        self.setting.as_ref().filter(|_| self.change.is_some())?.patch(cluster)
    }
}
