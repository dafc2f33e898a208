//! Prometheus rules and the alert states pending, firing and resolved.
//!
//! Models `rules/alerting.go`.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap, SortedSet};

use super::query::Query;
use super::series::{Labels, NAME};

/// How many resolved alerts are retained.
const RESOLVED_MAX: usize = 500;

/// An alerting or recording rule.
#[derive(Clone, Debug)]
pub struct Rule {
    /// The name of its alert, or of the series that it writes.
    pub name: Arc<str>,
    pub is_alert: bool,
    /// The source text of `expr`.
    pub text: Arc<str>,
    pub query: Query,
    /// `for`: how long the result must be non-empty before the alert fires.
    pub hold_duration: SimDuration,
    /// Labels that it adds.
    pub labels: Labels,
    pub annotations: Labels,
}

/// One alert, from pending until resolved.
#[derive(Clone, Debug, PartialEq)]
pub struct AlertInstance {
    /// The name of the rule.
    pub name: Arc<str>,
    /// Excludes the name.
    pub labels: Labels,
    /// The expanded `summary` annotation, or else the first annotation.
    pub summary: Arc<str>,
    /// When the alert became pending.
    pub since: SimTime,
    /// `None` while pending.
    pub fired_at: Option<SimTime>,
    /// When the alert was resolved.
    pub ended_at: Option<SimTime>,
    /// The latest value of the expression.
    pub value: f64,
}

impl AlertInstance {
    #[must_use]
    pub fn is_firing(&self) -> bool {
        self.fired_at.is_some() && self.ended_at.is_none()
    }
}

/// What tells one alert from another.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    rule: Arc<str>,
    labels: Labels,
}

/// All alerts of a process.
#[derive(Clone, Debug, Default)]
pub struct Alerts {
    active: SortedMap<Key, AlertInstance>,
    resolved: Vec<AlertInstance>,
}

impl Alerts {
    /// Resolved alerts first, then active ones.
    #[cfg(test)]
    pub(crate) fn instances(&self) -> impl Iterator<Item = &AlertInstance> {
        self.resolved.iter().chain(self.active.values())
    }

    /// Pending and firing alerts.
    pub fn active(&self) -> impl Iterator<Item = &AlertInstance> {
        self.active.values()
    }

    /// Applies the result of a rule evaluation. Returns the alerts that started firing or were
    /// resolved.
    pub(crate) fn update(
        &mut self,
        rule: &Rule,
        result: Vec<(Labels, f64)>,
        now: SimTime,
    ) -> Vec<AlertInstance> {
        let mut changed = Vec::new();
        let mut seen = SortedSet::new();
        for (mut labels, value) in result {
            // The rule's labels see those of the series, but not each other.
            labels.remove(NAME);
            let added = rule
                .labels
                .iter()
                .map(|(name, text)| (Arc::clone(name), expand_template(text, &labels, value)));
            labels.extend(added.collect::<Vec<_>>());

            let summary =
                rule.annotations.get("summary").or_else(|| rule.annotations.values().next());
            let summary =
                summary.map_or_else(Arc::default, |text| expand_template(text, &labels, value));

            let key = Key { rule: Arc::clone(&rule.name), labels: labels.clone() };
            seen.insert(key.clone());
            let alert = self.active.entry(key).or_insert_with(|| AlertInstance {
                name: Arc::clone(&rule.name),
                labels,
                summary: Arc::default(),
                since: now,
                fired_at: None,
                ended_at: None,
                value,
            });
            alert.summary = summary;
            alert.value = value;

            // Without `for` it fires at the first evaluation.
            if alert.fired_at.is_none() && now.since(alert.since) >= rule.hold_duration {
                alert.fired_at = Some(now);
                changed.push(alert.clone());
            }
        }

        // An alert whose series is no longer in the result has ended.
        let own = self.active.keys().filter(|key| key.rule == rule.name);
        let ended: Vec<Key> = own.filter(|key| !seen.contains(*key)).cloned().collect();
        for key in ended {
            changed.extend(self.resolve(&key, now));
        }
        changed
    }

    /// Resolves alerts whose rule was removed. Returns those that had fired.
    pub(crate) fn retain_rules(&mut self, rules: &[Rule], now: SimTime) -> Vec<AlertInstance> {
        let mut gone: Vec<Key> = self.active.keys().cloned().collect();
        gone.retain(|key| !rules.iter().any(|rule| rule.is_alert && rule.name == key.rule));
        gone.iter().filter_map(|key| self.resolve(key, now)).collect()
    }

    /// An alert that never fired is dropped silently.
    fn resolve(&mut self, key: &Key, now: SimTime) -> Option<AlertInstance> {
        let mut alert = self.active.remove(key)?;
        alert.fired_at?;

        alert.ended_at = Some(now);
        self.resolved.push(alert.clone());
        if self.resolved.len() > RESOLVED_MAX {
            self.resolved.remove(0);
        }
        Some(alert)
    }
}

/// `{{ $labels.service }}` and `{{ $value }}`; other parts of Go's templates stay as they are.
fn expand_template(text: &str, labels: &Labels, value: f64) -> Arc<str> {
    let mut filled = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("{{") {
        filled += before;
        let Some((inside, tail)) = after.split_once("}}") else {
            // Braces that are never closed are text.
            filled += "{{";
            rest = after;
            continue;
        };
        rest = tail;
        match inside.trim() {
            "$value" => filled += &format!("{value}"),
            variable => match variable.strip_prefix("$labels.") {
                Some(name) => filled += labels.get(name).map_or("", |value| &**value),
                None => filled += &format!("{{{{{inside}}}}}"),
            },
        }
    }
    (filled + rest).into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prometheus::configuration::parse_rules;
    use crate::prometheus::series::labels;

    #[test]
    fn an_alert_waits_fires_and_ends() {
        let text = "groups: [{rules: [{alert: Down, expr: up == 0, for: 30s, labels: {severity: page}, annotations: {summary: '{{ $labels.job }} is {{ $value }}'}}]}]";
        let rule = parse_rules("a.yaml", text).unwrap().remove(0);
        let mut alerts = Alerts::default();
        let down = || vec![(labels([(NAME, "up"), ("job", "shop")]), 0.0)];
        let at = SimTime::from_secs;
        assert_eq!(alerts.update(&rule, down(), at(10)), []);
        assert_eq!(alerts.active().next().unwrap().fired_at, None);
        let fired = alerts.update(&rule, down(), at(40)).remove(0);
        assert_eq!((&*fired.summary, fired.is_firing()), ("shop is 0", true));
        assert_eq!(fired.labels, labels([("job", "shop"), ("severity", "page")]));
        assert_eq!(alerts.update(&rule, Vec::new(), at(55)).remove(0).ended_at, Some(at(55)));
        assert_eq!(alerts.instances().count(), 1);
    }
}
