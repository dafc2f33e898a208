//! Says what the root of a problem is, and who brought it about.

use podlab_engine::CauseId;
use podlab_explain::diagnosis::{Culprit, Field, Root};
use podlab_explain::why::chain;
use podlab_explain::{Actor, CauseDetail, WhyLink};
use podlab_model::{Kind, ObjectKey};

use super::Reader;
use crate::text;
use crate::wording::cause_sentence;

/// Of a value or a command line, a sentence shows this many columns.
const COLUMNS_SHOWN: usize = 100;

/// Where a chain of causes begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The scenario, before the learner arrived.
    Scenario,
    /// A command of the scenario's timeline.
    Timeline,
    /// A command that the learner typed.
    Learner,
    Fault,
    /// The cluster itself, by a timer.
    Cluster,
}

impl Origin {
    pub(super) fn of(reader: &Reader<'_>, first: &WhyLink) -> Self {
        let is_scripted = matches!(
            reader.cluster.trace().detail(first.id),
            Some(CauseDetail::ManifestsApplied { .. } | CauseDetail::ScenarioCommand { .. })
        );

        match Actor::named(&first.actor) {
            Actor::Fault => Self::Fault,
            Actor::Kubectl | Actor::Other("helm" | "ssh" | "scp" | "dcim" | "podlab")
                if first.at < reader.arrived_at =>
            {
                Self::Scenario
            }
            _ if is_scripted => Self::Timeline,
            Actor::Kubectl | Actor::Other("helm" | "ssh" | "scp" | "dcim") => Self::Learner,
            _ => Self::Cluster,
        }
    }

    /// Its name in JSON, and in the ids of texts.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Scenario => "scenario",
            Self::Timeline => "timeline",
            Self::Learner => "learner",
            Self::Fault => "fault",
            Self::Cluster => "cluster",
        }
    }
}

impl Reader<'_> {
    /// What the root is, in a sentence.
    #[must_use]
    pub fn root_sentence(&self, root: &Root) -> String {
        match &root.culprit {
            Culprit::Field(field) => self.field_sentence(field),
            Culprit::Deletion(key) => {
                self.locale.with("why-root-deletion", &[("object", key.to_string().into())])
            }
            Culprit::File { machine, path } => self.locale.with(
                "why-root-file",
                &[("path", path.as_str().into()), ("machine", (**machine).into())],
            ),
            Culprit::Action(cause) => {
                let action = chain(self.cluster, *cause).into_iter().next();
                self.action_sentence(&action.expect("an examiner has found it in the trace"))
            }
        }
    }

    fn action_sentence(&self, action: &WhyLink) -> String {
        if Actor::named(&action.actor) == Actor::Fault {
            let fault = format!("{} {}", action.verb, action.object);
            return self.locale.sentence("why-root-fault", &[("fault", fault.trim_end())]);
        }
        self.locale.sentence("why-root-action", &[("what", &self.cause_sentence(action, None))])
    }

    fn field_sentence(&self, field: &Field) -> String {
        let object = ("object", field.object.to_string().into());
        let path = ("path", field.path().trim_start_matches('.').to_owned().into());
        match field.value(self.cluster) {
            Some(_) if field.is_secret() => self.locale.with("why-root-secret", &[object, path]),
            Some(value) => {
                let value = ("value", shortened(&value.to_string()).into());
                self.locale.with("why-root-field", &[object, path, value])
            }
            None => self.locale.with("why-root-absent", &[object, path]),
        }
    }

    /// Where the root has come from, if the trace says so.
    #[must_use]
    pub fn origin(&self, root: &Root) -> Option<Origin> {
        Some(self.deed(root.cause?)?.origin)
    }

    /// Who has brought the root about, when and how.
    pub(super) fn author_sentence(&self, root: &Root) -> Option<String> {
        let deed = self.deed(root.cause?)?;
        let is_named = matches!(root.culprit, Culprit::Action(_));

        let (id, what) = match deed.origin {
            Origin::Scenario => ("why-by-scenario", String::new()),
            // The sentence about the root has said what was done.
            Origin::Fault | Origin::Cluster if is_named => ("why-at", String::new()),
            Origin::Fault => ("why-by-fault", self.cause_sentence(&deed.first, None)),
            Origin::Cluster => ("why-by-cluster", deed.last.actor.to_string()),
            Origin::Timeline => ("why-by-timeline", self.command_line(&deed.first)),
            Origin::Learner if is_named => ("why-by-learner-then", String::new()),
            Origin::Learner => ("why-by-learner", self.command_line(&deed.first)),
        };

        // To the second: the history has the exact times.
        let clock = self.clock(deed.last.at);
        let clock = clock.split('.').next().unwrap_or_default();
        Some(self.locale.with(id, &[("at", clock.into()), ("what", what.into())]))
    }

    fn deed(&self, cause: CauseId) -> Option<Deed> {
        let mut links = chain(self.cluster, cause);
        let last = links.first()?.clone();
        let first = links.pop()?;

        // A controller that acts because of somebody's command acts on its own decision.
        let is_component = matches!(Actor::named(&last.actor), Actor::Kubelet { .. })
            || last.actor.starts_with("kube-");
        let origin = match is_component {
            // It creates the objects of add-ons when the cluster boots.
            true if &*last.actor == "kube-apiserver" && last.at < self.arrived_at => {
                Origin::Scenario
            }
            true => Origin::Cluster,
            false => Origin::of(self, &first),
        };
        Some(Deed { origin, first, last })
    }

    fn command_line(&self, command: &WhyLink) -> String {
        let program = format!("{} ", command.actor);
        let arguments = command.text.trim_prefix(&program);
        shortened(&format!("{program}{arguments}"))
    }

    /// `about` is the object that the sentence may call "it".
    pub(super) fn cause_sentence(&self, link: &WhyLink, about: Option<&ObjectKey>) -> String {
        let nothing = ObjectKey::new(Kind::Pod, "", "");
        let detail = self.cluster.trace().detail(link.id);
        cause_sentence::describe(self.locale, link, detail, about.unwrap_or(&nothing))
    }
}

/// A write or an action, and the command or fault that it goes back to.
struct Deed {
    origin: Origin,
    first: WhyLink,
    last: WhyLink,
}

fn shortened(text: &str) -> String {
    text::cut(&text.replace('\n', " "), COLUMNS_SHOWN, "...")
}
