//! Parses `prometheus.yml` and rule files.
//!
//! Source: <https://prometheus.io/docs/prometheus/latest/configuration/>. Fields without effect in
//! the simulation are ignored.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::image::spec::parse_duration;
use podlab_model::yaml;
use serde::Deserialize;

use super::alert::Rule;
use super::parse::parse;
use super::series::{Labels, NAME, labels};

const DEFAULT_SCRAPE_INTERVAL: SimDuration = SimDuration::from_secs(60);

/// A parsed `prometheus.yml`.
#[derive(Clone, Debug)]
pub struct Configuration {
    /// `scrape_interval`
    pub interval: SimDuration,
    /// `scrape_configs`
    pub jobs: Vec<Job>,
    /// The last path component may contain `*`.
    pub rule_files: Vec<String>,
}

/// A scrape job.
#[derive(Clone, Debug)]
pub struct Job {
    /// The value of the `job` label.
    pub name: Arc<str>,
    pub role: Role,
    /// `metric_relabel_configs`
    pub relabels: Vec<Relabel>,
}

/// How targets are discovered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Role {
    /// Every node; its kubelet reports container usage.
    Node,
    /// Every Pod that serves HTTP; it reports its response counts.
    Pod,
    /// A fixed list of addresses.
    Static(Vec<String>),
}

/// A relabeling step. Source: `model/relabel`.
#[derive(Clone, Debug)]
pub struct Relabel {
    sources: Vec<String>,
    pattern: regex::Regex,
    target: String,
    replacement: String,
    action: RelabelAction,
}

#[derive(Clone, Copy, Debug)]
enum RelabelAction {
    Replace,
    Keep,
    Drop,
    LabelDrop,
    LabelKeep,
    LabelMap,
}

/// `prometheus.yml` as it is written. The types below are its parts.
#[derive(Deserialize, Default)]
#[serde(default)]
struct File {
    global: Global,
    rule_files: Vec<String>,
    scrape_configs: Vec<Scrape>,
}

#[derive(Deserialize, Default)]
#[serde(default)]
struct Global {
    scrape_interval: Option<String>,
}

#[derive(Deserialize, Default)]
#[serde(default)]
struct Scrape {
    job_name: String,
    kubernetes_sd_configs: Vec<Discovery>,
    static_configs: Vec<Targets>,
    metric_relabel_configs: Vec<Change>,
}

#[derive(Deserialize)]
struct Discovery {
    role: String,
}

#[derive(Deserialize, Default)]
#[serde(default)]
struct Targets {
    targets: Vec<String>,
}

/// An item of `metric_relabel_configs`.
#[derive(Deserialize, Default)]
#[serde(default)]
struct Change {
    source_labels: Vec<String>,
    regex: Option<String>,
    target_label: String,
    replacement: Option<String>,
    action: Option<String>,
}

#[derive(Deserialize, Default)]
#[serde(default)]
struct RuleFile {
    groups: Vec<RuleGroup>,
}

#[derive(Deserialize, Default)]
#[serde(default)]
struct RuleGroup {
    rules: Vec<RuleText>,
}

/// A rule as it is written.
#[derive(Deserialize, Default)]
#[serde(default)]
struct RuleText {
    alert: Option<String>,
    record: Option<String>,
    expr: String,
    #[serde(rename = "for")]
    wait: Option<String>,
    labels: BTreeMap<String, String>,
    annotations: BTreeMap<String, String>,
}

fn parse_yaml<T: serde::de::DeserializeOwned + Default>(
    name: &str,
    text: &str,
) -> Result<T, String> {
    let documents = yaml::read(name, text).map_err(|error| error.to_string())?;
    let Some(document) = documents.into_iter().next() else { return Ok(T::default()) };
    serde_json::from_value(document.value).map_err(|error| format!("{name}: {error}"))
}

fn duration_or(text: Option<&String>, default: SimDuration) -> Result<SimDuration, String> {
    let Some(text) = text else { return Ok(default) };
    parse_duration(text).ok_or_else(|| format!("not a valid duration string: {text:?}"))
}

impl Configuration {
    /// Reads `prometheus.yml`.
    pub fn read(name: &str, text: &str) -> Result<Self, String> {
        let file: File = parse_yaml(name, text)?;
        let interval = duration_or(file.global.scrape_interval.as_ref(), DEFAULT_SCRAPE_INTERVAL)?
            .max(SimDuration::from_secs(1));
        let jobs =
            file.scrape_configs.into_iter().map(Scrape::into_job).collect::<Result<_, _>>()?;
        Ok(Self { interval, jobs, rule_files: file.rule_files })
    }
}

impl Scrape {
    fn into_job(self) -> Result<Job, String> {
        // A job has one kind of targets here: the first discovery, or else its static list.
        let role = match self.kubernetes_sd_configs.first().map(|found| found.role.as_str()) {
            None => {
                Role::Static(self.static_configs.into_iter().flat_map(|one| one.targets).collect())
            }
            Some("node") => Role::Node,
            Some("pod" | "endpoints" | "endpointslice" | "service") => Role::Pod,
            Some(other) => {
                return Err(format!("podlab: targets of role {other:?} are not modelled"));
            }
        };

        let relabels = self
            .metric_relabel_configs
            .into_iter()
            .map(Change::into_relabel)
            .collect::<Result<_, _>>()?;
        Ok(Job { name: self.job_name.as_str().into(), role, relabels })
    }
}

impl Change {
    fn into_relabel(self) -> Result<Relabel, String> {
        let action = match self.action.as_deref().unwrap_or("replace").to_lowercase().as_str() {
            "replace" => RelabelAction::Replace,
            "keep" => RelabelAction::Keep,
            "drop" => RelabelAction::Drop,
            "labeldrop" => RelabelAction::LabelDrop,
            "labelkeep" => RelabelAction::LabelKeep,
            "labelmap" => RelabelAction::LabelMap,
            other => return Err(format!("unknown relabel action {other:?}")),
        };

        // Prometheus anchors a pattern at both ends.
        let pattern =
            regex::Regex::new(&format!("^(?:{})$", self.regex.as_deref().unwrap_or("(.*)")));
        Ok(Relabel {
            sources: self.source_labels,
            pattern: pattern.map_err(|error| error.to_string())?,
            target: self.target_label,
            replacement: self.replacement.unwrap_or_else(|| "$1".into()),
            action,
        })
    }
}

impl Relabel {
    /// Returns the changed labels, or `None` if the series is dropped.
    #[must_use]
    pub fn apply(&self, mut labels: Labels) -> Option<Labels> {
        // A label that is missing counts as empty; `;` is the default `separator`.
        let values =
            self.sources.iter().map(|name| labels.get(name.as_str()).map_or("", |value| &**value));
        let joined = values.collect::<Vec<_>>().join(";");

        match self.action {
            RelabelAction::Keep if !self.pattern.is_match(&joined) => return None,
            RelabelAction::Drop if self.pattern.is_match(&joined) => return None,
            RelabelAction::Keep | RelabelAction::Drop => {}
            // The metric's name is never dropped here.
            RelabelAction::LabelDrop => {
                labels.retain(|name, _| &**name == NAME || !self.pattern.is_match(name))
            }
            RelabelAction::LabelKeep => {
                labels.retain(|name, _| &**name == NAME || self.pattern.is_match(name))
            }
            RelabelAction::LabelMap => {
                let mut copies = Vec::new();
                for (name, value) in labels.iter().filter(|(name, _)| self.pattern.is_match(name)) {
                    let name = self.pattern.replace(name, self.replacement.as_str());
                    copies.push((Arc::from(name), Arc::clone(value)));
                }
                labels.extend(copies);
            }
            RelabelAction::Replace => {
                if let Some(found) = self.pattern.captures(&joined) {
                    let mut value = String::new();
                    found.expand(&self.replacement, &mut value);
                    // An empty value means that the label is absent.
                    if value.is_empty() {
                        labels.remove(self.target.as_str());
                    } else {
                        labels.insert(self.target.as_str().into(), value.as_str().into());
                    }
                }
            }
        }
        Some(labels)
    }
}

/// The rules of all groups of a rule file, in their order.
pub(crate) fn parse_rules(name: &str, text: &str) -> Result<Vec<Rule>, String> {
    let file: RuleFile = parse_yaml(name, text)?;
    file.groups.into_iter().flat_map(|group| group.rules).map(RuleText::into_rule).collect()
}

impl RuleText {
    fn into_rule(self) -> Result<Rule, String> {
        let (name, is_alert) = match (self.alert, self.record) {
            (Some(name), None) => (name, true),
            (None, Some(name)) => (name, false),
            _ => return Err("one of 'record' or 'alert' must be set".to_owned()),
        };
        let query = parse(&self.expr)
            .map_err(|error| format!("could not parse expression of {name}: {error}"))?;

        Ok(Rule {
            name: name.into(),
            is_alert,
            text: self.expr.into(),
            query,
            hold_duration: duration_or(self.wait.as_ref(), SimDuration::ZERO)?,
            labels: to_labels(&self.labels),
            annotations: to_labels(&self.annotations),
        })
    }
}

fn to_labels(map: &BTreeMap<String, String>) -> Labels {
    labels(map.iter().map(|(name, value)| (name.as_str(), value.as_str())))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prometheus::series::labels;

    #[test]
    fn labels_are_renamed_and_dropped() {
        let text = "scrape_configs:\n- job_name: door\n  static_configs: [{targets: ['front-door:9113']}]\n  metric_relabel_configs:\n  - {source_labels: [service], target_label: backend}\n  - {regex: 'service|user', action: labeldrop}\n";
        let job = Configuration::read("prometheus.yml", text).unwrap().jobs.remove(0);
        assert_eq!(job.role, Role::Static(vec!["front-door:9113".into()]));
        let mut series = Some(labels([(NAME, "x"), ("service", "shop"), ("user", "u1")]));
        for relabel in &job.relabels {
            series = series.and_then(|labels| relabel.apply(labels));
        }
        assert_eq!(series, Some(labels([(NAME, "x"), ("backend", "shop")])));
    }

    #[test]
    fn invalid_rules_are_rejected() {
        let invalid = [
            "groups: [{rules: [{expr: up}]}]",
            "groups: [{rules: [{alert: A, expr: 'up =='}]}]",
            "groups: [{rules: [{alert: A, expr: up, for: long}]}]",
            "groups: 5",
        ];
        let errors: Vec<String> =
            invalid.iter().map(|text| parse_rules("a.yaml", text).unwrap_err()).collect();
        insta::assert_snapshot!(errors.join("\n"), @r#"
        one of 'record' or 'alert' must be set
        could not parse expression of A: 1:6: parse error: unexpected end of input
        not a valid duration string: "long"
        a.yaml: invalid type: integer `5`, expected a sequence
        "#);
    }
}
