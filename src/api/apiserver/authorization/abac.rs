//! `--authorization-mode=ABAC`: a policy file with one JSON object per line. A line can only allow.
//!
//! Source: `pkg/auth/authorizer/abac`, `pkg/apis/abac/{v0,v1beta1}/conversion.go`.

use serde::Deserialize;
use serde_json::Value;

use podlab_model::json_error;
use podlab_model::rbac::PolicyRule;

use super::attributes::READ_VERBS;
use super::{Attributes, Decision};
use crate::request::User;

const API_VERSION: &str = "abac.authorization.kubernetes.io/v1beta1";

#[derive(Clone, Debug, Default)]
pub(crate) struct Policy {
    lines: Vec<Line>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Line {
    user: String,
    group: String,
    readonly: bool,
    api_group: String,
    resource: String,
    namespace: String,
    non_resource_path: String,
}

impl Policy {
    pub(crate) fn parse(path: &str, text: &str) -> Result<Self, String> {
        let mut lines = Vec::new();
        for (number, line) in (1_u64..).zip(text.lines().map(str::trim)) {
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            lines.push(Line::parse(line).map_err(|error| {
                format!("error reading policy file {path}, line {number}: {line}: {error}")
            })?);
        }
        Ok(Self { lines })
    }

    pub(super) fn decide(&self, attributes: &Attributes<'_>) -> (Decision, String) {
        if self.lines.iter().any(|line| line.applies_to(attributes.user) && line.covers(attributes))
        {
            (Decision::Allow, String::new())
        } else {
            (Decision::NoOpinion, "No policy matched.".into())
        }
    }

    /// For `kubectl auth can-i --list`.
    pub(crate) fn rules_for(&self, user: &User, namespace: &str) -> Vec<PolicyRule> {
        let lines = self
            .lines
            .iter()
            .filter(|line| line.applies_to(user) && matches(&line.namespace, namespace));
        lines.map(Line::to_rule).collect()
    }
}

impl Line {
    fn parse(text: &str) -> Result<Self, String> {
        let value: Value = serde_json::from_str(text).map_err(|error| {
            let (_, detail) = json_error::describe(text, &error);
            format!("couldn't get version/kind; json parse error: {detail}")
        })?;

        let kind = value["kind"].as_str().unwrap_or("Policy");
        let mut line = match value["apiVersion"].as_str() {
            Some(API_VERSION) if kind == "Policy" => match value.get("spec") {
                Some(spec) => Self::decode(spec)?,
                None => Self::default(),
            },
            Some(version) => {
                return Err(format!("no kind \"{kind}\" is registered for version \"{version}\""));
            }
            None => Self::decode(&value)?.with_unversioned_defaults(),
        };

        // A wildcard subject means every authenticated user, not anonymous ones.
        if line.user == "*" || line.group == "*" {
            line.user = String::new();
            line.group = User::AUTHENTICATED.into();
        }
        Ok(line)
    }

    fn decode(value: &Value) -> Result<Self, String> {
        Self::deserialize(value).map_err(|error| error.to_string())
    }

    /// In the format of Kubernetes 1.0, what a line leaves out matches everything.
    fn with_unversioned_defaults(self) -> Self {
        let covers_paths = self.namespace.is_empty() && self.resource.is_empty();
        Self {
            group: if self.user.is_empty() { or_any(self.group) } else { self.group },
            api_group: "*".into(),
            resource: or_any(self.resource),
            namespace: or_any(self.namespace),
            non_resource_path: if covers_paths { "*" } else { "" }.into(),
            ..self
        }
    }

    fn applies_to(&self, user: &User) -> bool {
        match (self.user.as_str(), self.group.as_str()) {
            ("", "") => false,
            (name, group) => {
                (name.is_empty() || *name == *user.name) && (group.is_empty() || user.is_in(group))
            }
        }
    }

    fn covers(&self, attributes: &Attributes<'_>) -> bool {
        if self.readonly && !attributes.is_read_only() {
            return false;
        }

        if attributes.is_resource() {
            return matches(&self.namespace, attributes.namespace)
                && matches(&self.resource, attributes.resource)
                && matches(&self.api_group, attributes.group);
        }
        match self.non_resource_path.strip_suffix('*') {
            Some(prefix) => attributes.path.starts_with(prefix),
            None => self.non_resource_path == attributes.path,
        }
    }

    fn to_rule(&self) -> PolicyRule {
        PolicyRule {
            verbs: if self.readonly {
                READ_VERBS.map(String::from).to_vec()
            } else {
                vec!["*".into()]
            },
            api_groups: Some(vec![self.api_group.clone()]),
            resources: listed(&self.resource),
            non_resource_urls: listed(&self.non_resource_path),
            resource_names: None,
        }
    }
}

fn matches(pattern: &str, value: &str) -> bool {
    pattern == "*" || pattern == value
}

fn or_any(pattern: String) -> String {
    if pattern.is_empty() { "*".into() } else { pattern }
}

/// A list of one element; `None` for an empty text.
fn listed(text: &str) -> Option<Vec<String>> {
    (!text.is_empty()).then(|| vec![text.to_owned()])
}
