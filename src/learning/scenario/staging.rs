//! What an author says about the picture beside a step: its subject, its details and its secrets.
//!
//! The picture needs none of this. `spec.picture` holds for all steps, and each field of a step's
//! own `picture` takes the place of that field.

use schemars::JsonSchema;
use serde::Deserialize;

use podlab_model::{Kind, ObjectKey, Pod};

use super::scenario::Scenario;

/// What the picture of the cluster shows, and what it keeps to itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Staging {
    /// The objects that the text is about. They never fold, and their namespace is open.
    #[serde(default)]
    pub subject: Option<Vec<ObjectName>>,
    /// The details to draw, in place of those that the chapter has.
    #[serde(default)]
    pub show: Option<Vec<Detail>>,
    /// Workloads, Pods and Services whose state is hidden until the step's question is answered,
    /// or without a question until its goal is reached. A namespace is left out altogether. A veil
    /// stays while the next step has the same one.
    #[serde(default)]
    pub veil: Option<Vec<ObjectName>>,
    /// Whether the learner has to find a cause. The picture then shows symptoms only, until the
    /// goal is reached.
    #[serde(default)]
    pub puzzle: Option<bool>,
    /// The view that the step begins with.
    #[serde(default)]
    pub view: Option<FirstView>,
}

/// An object as kubectl names it: `deployment/web`, or `deployment/web -n shop`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
pub struct ObjectName(#[schemars(with = "String")] pub ObjectKey);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Detail {
    /// Where Services send requests, and where Pods listen.
    Ports,
    /// Selectors, and the labels of Pods.
    Labels,
    /// What is requested and used of each node.
    Meters,
    /// The zones of nodes.
    Zones,
    /// The taints of nodes.
    Taints,
    /// The parts of the control plane, even while all of them are well.
    ControlPlane,
    /// The grace period of a Pod that terminates.
    Ruler,
    /// The DNS servers of the cluster.
    Dns,
    /// Who is bound to which role.
    Access,
    /// The ConfigMaps, Secrets and `emptyDir` volumes of the subject.
    Uses,
    /// The Services that each workload calls.
    Calls,
    /// A line for the masters and one for each quota, however small the pane is.
    Overview,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum FirstView {
    /// The picture.
    Cluster,
    /// The chart of answered and lost requests.
    Requests,
    /// Who talked to whom after a command.
    Messages,
}

impl TryFrom<String> for ObjectName {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let malformed =
            || format!("write \"{text}\" like deployment/web or deployment/web -n shop");
        let (path, namespace) = match text.split_whitespace().collect::<Vec<_>>()[..] {
            [path] => (path, "default"),
            [path, "-n", namespace] => (path, namespace),
            _ => return Err(malformed()),
        };

        let (word, name) =
            path.split_once('/').filter(|it| !it.1.is_empty()).ok_or_else(malformed)?;
        let kind =
            Kind::from_word(word).ok_or_else(|| format!("\"{word}\" is not a built-in kind"))?;
        Ok(Self(ObjectKey::new(kind, if kind.is_namespaced() { namespace } else { "" }, name)))
    }
}

/// Whether the goal of a step names a Pod. Such Pods are the subject of a step that states none.
#[must_use]
pub fn is_named_by_goal(scenario: &Scenario, step: usize, pod: &Pod) -> bool {
    let goal = scenario.goals().steps.get(step).and_then(|step| step.expr.as_ref());
    goal.is_some_and(|goal| goal.is_about(pod))
}

impl Staging {
    /// What holds for a step; after the last one, what holds for that.
    #[must_use]
    pub fn of(scenario: &Scenario, step: usize) -> Option<&Self> {
        let steps = &scenario.spec().steps;
        steps.get(step).or(steps.last()).map(|step| &step.picture)
    }

    pub(super) fn or(self, general: &Self) -> Self {
        Self {
            subject: self.subject.or_else(|| general.subject.clone()),
            show: self.show.or_else(|| general.show.clone()),
            veil: self.veil.or_else(|| general.veil.clone()),
            puzzle: self.puzzle.or(general.puzzle),
            view: self.view.or(general.view),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{LoadError, load};

    fn lesson(picture: &str) -> Result<Scenario, LoadError> {
        let text = format!(
            "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {{name: a}}\nspec:\n  title: A\n  \
             picture: {{show: [ports], puzzle: true}}\n  steps:\n  - say: One\n  - say: Two\n    \
             picture: {picture}\n"
        );
        load("a.yaml", &text)
    }

    #[test]
    fn a_step_replaces_only_the_fields_that_it_names() {
        let scenario = lesson("{puzzle: false, subject: [deploy/web -n shop, node/a]}").unwrap();
        let [first, second] = [0, 1].map(|step| Staging::of(&scenario, step).unwrap());

        assert_eq!((first.puzzle, second.puzzle), (Some(true), Some(false)));
        assert_eq!(second.show, Some(vec![Detail::Ports]));
        let keys = [(Kind::Deployment, "shop", "web"), (Kind::Node, "", "a")];
        let names = keys.map(|(kind, space, name)| ObjectName(ObjectKey::new(kind, space, name)));
        assert_eq!(second.subject, Some(names.into()));
    }

    #[test]
    fn a_wrong_name_is_refused_in_its_line() {
        let error = lesson("{veil: [web]}").unwrap_err();
        assert_eq!(error.line, 10);
        assert!(error.message.contains("like deployment/web"), "{error}");
        assert!(lesson("{show: [port]}").is_err());
    }
}
