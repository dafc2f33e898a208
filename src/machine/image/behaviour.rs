//! Behaviours: what chosen containers do in place of their command. With one, an image can fail in
//! one Deployment and work in another.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Reference;
use super::spec::{EndSpec, ProgramSpec, Template};
use crate::cri::{ContainerConfig, SandboxConfig};

/// A program that runs in place of the command of every container that meets all its conditions.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Behaviour {
    /// The container's image. A name without tag and digest stands for all its tags.
    image: String,
    /// The Pod's namespace; any when absent.
    #[serde(default)]
    namespace: Option<String>,
    /// The container's name; any when absent.
    #[serde(default)]
    container: Option<String>,
    /// Names of Pods, or their beginnings followed by `*`; any when absent.
    #[serde(default)]
    pods: Vec<String>,
    /// Variables that have these values, or with `null` are not set.
    #[serde(default)]
    env: BTreeMap<String, Option<String>>,
    /// A word of the container's `command` or `args`.
    #[serde(default)]
    argument: Option<String>,
    /// The program, described as in an image.
    does: ProgramSpec,
    /// The command of an `exec` probe that fails. All other `exec` probes pass.
    #[serde(default)]
    failing_probe: Vec<String>,
}

impl Behaviour {
    pub(crate) fn applies_to(&self, pod: &SandboxConfig, container: &ContainerConfig) -> bool {
        let is_named = |pattern: &String| match pattern.strip_suffix('*') {
            Some(beginning) => pod.name.starts_with(beginning),
            None => *pod.name == **pattern,
        };
        let value_of = |name: &String| {
            container.env.iter().rfind(|(own, _)| own == name).map(|(_, value)| value)
        };
        let mut words = container.command.iter().chain(&container.args);

        self.namespace.as_deref().is_none_or(|namespace| *namespace == *pod.namespace)
            && self.container.as_deref().is_none_or(|name| *name == *container.name)
            && (self.pods.is_empty() || self.pods.iter().any(is_named))
            && self.env.iter().all(|(name, value)| value_of(name) == value.as_ref())
            && self.argument.as_ref().is_none_or(|wanted| words.any(|word| word == wanted))
            && self.is_for_image(&container.image)
    }

    fn is_for_image(&self, image: &str) -> bool {
        let (Ok(own), Ok(other)) = (Reference::parse(&self.image), Reference::parse(image)) else {
            return false;
        };

        let has_version = self.image.rsplit('/').next().is_some_and(|last| last.contains(':'));
        if has_version { own == other } else { own.name() == other.name() }
    }

    pub(crate) fn program(&self) -> ProgramSpec {
        self.does.clone()
    }

    /// What runs in place of the command of an `exec` probe.
    pub(crate) fn probe(&self, command: &[String]) -> ProgramSpec {
        let exit = Template(u8::from(self.failing_probe == command).to_string());
        let end = EndSpec { after: Template("0s".into()), exit, log: Vec::new() };
        ProgramSpec { ends: Some(end), ..ProgramSpec::default() }
    }
}
