//! The state of one Prometheus process: configuration, series and alerts.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::time;

use super::alert::{AlertInstance, Alerts, Rule};
use super::configuration::{Configuration, Job, parse_rules};
use super::evaluate::{Value, evaluate};
use super::parse::parse;
use super::series::{Labels, NAME, Store, labels};

/// What a series in memory costs. Source: the measurements behind the sizing advice of Prometheus,
/// 3 to 4 KiB each.
const SERIES_BYTES: u64 = 4_096;
/// Memory usage without any series.
const BASE_BYTES: u64 = 40 << 20;

/// A Prometheus server.
#[derive(Clone, Debug, Default)]
pub struct Monitor {
    configuration: Option<Configuration>,
    rules: Vec<Rule>,
    pub(super) store: Store,
    pub(super) alerts: Alerts,
    /// Results of recording rules, stored with the next scrape.
    recorded: Vec<(Labels, f64)>,
    /// Alerts resolved because their rule was removed.
    unreported_resolved: Vec<AlertInstance>,
    /// (name, content) of the files last loaded, so that an error is logged only once.
    loaded_files: Vec<(String, String)>,
    /// While set, the previous configuration or rules stay in effect.
    config_error: Option<String>,
}

/// The result of scraping one target.
#[derive(Clone, Debug, Default)]
pub struct ScrapeResult {
    /// The value of the `instance` label.
    pub instance: String,
    pub is_up: bool,
    pub samples: Vec<(Labels, f64)>,
}

impl Monitor {
    /// The files with rules that a configuration names.
    #[must_use]
    pub fn rule_files(&self, text: &str) -> Vec<String> {
        // `load` reports a configuration that cannot be read.
        Configuration::read("", text).map_or_else(|_| Vec::new(), |config| config.rule_files)
    }

    /// Reloads the configuration and rule files. Returns log lines.
    pub fn load(
        &mut self,
        main: (&str, &str),
        files: Vec<(String, String)>,
        now: SimTime,
    ) -> Vec<String> {
        let (main_name, main_text) = main;
        let mut all = vec![(main_name.to_owned(), main_text.to_owned())];
        let configuration = match Configuration::read(main_name, main_text) {
            Ok(configuration) => configuration,
            Err(error) => {
                let log =
                    log_line(now, "ERROR", &format!("Error reloading config\" err={error:?}"));
                // The same broken file is reported once, and not at every scrape.
                let is_known = self.loaded_files == all;
                self.config_error = Some(error);
                self.loaded_files = all;
                return if is_known { Vec::new() } else { vec![log] };
            }
        };

        // This is called for every scrape, so it must do nothing while the files stay the same.
        all.extend(files.iter().cloned());
        if all == self.loaded_files {
            return Vec::new();
        }
        self.loaded_files = all;

        let read: Result<Vec<Vec<Rule>>, String> =
            files.iter().map(|(name, text)| parse_rules(name, text)).collect();
        self.config_error = read.as_ref().err().cloned();
        let log = match read {
            Ok(read) => {
                self.rules = read.into_iter().flatten().collect();
                self.unreported_resolved = self.alerts.retain_rules(&self.rules, now);
                log_line(
                    now,
                    "INFO",
                    &format!("Completed loading of configuration file\" filename={main_name}"),
                )
            }
            // The previous rules stay in effect.
            Err(error) => log_line(now, "ERROR", &format!("loading groups failed\" err={error:?}")),
        };

        self.configuration = Some(configuration);
        vec![log]
    }

    /// The error of the last load, if any.
    #[must_use]
    pub fn config_error(&self) -> Option<&str> {
        self.config_error.as_deref()
    }

    /// The scrape interval.
    #[must_use]
    pub fn interval(&self) -> SimDuration {
        self.configuration.as_ref().map_or(SimDuration::from_secs(15), |config| config.interval)
    }

    #[must_use]
    pub fn jobs(&self) -> Vec<Job> {
        self.configuration.as_ref().map_or_else(Vec::new, |config| config.jobs.clone())
    }

    /// Stores one round of scrapes and evaluates the rules. Returns log lines, and the alerts that
    /// started firing or were resolved.
    pub fn ingest(
        &mut self,
        round: Vec<(Job, Vec<ScrapeResult>)>,
        now: SimTime,
    ) -> (Vec<String>, Vec<AlertInstance>) {
        let mut samples: SortedMap<Labels, f64> = SortedMap::new();
        for (job, targets) in round {
            for target in targets {
                add_scrape(&job, target, &mut samples);
            }
        }

        // The rules run last, so their results are stored only with the next round.
        self.add_internal_series(&mut samples);
        self.store.append(now, samples.into_iter().collect());
        self.evaluate_rules(now)
    }

    /// Adds what Prometheus writes itself: recorded series, its own size, and `ALERTS`.
    fn add_internal_series(&mut self, samples: &mut SortedMap<Labels, f64>) {
        samples.extend(std::mem::take(&mut self.recorded));
        samples.insert(
            labels([(NAME, "prometheus_tsdb_head_series"), ("job", "prometheus")]),
            self.store.len() as f64,
        );

        for alert in self.alerts.active() {
            let state = if alert.is_firing() { "firing" } else { "pending" };
            let mut all = alert.labels.clone();
            all.extend(labels([
                (NAME, "ALERTS"),
                ("alertname", &*alert.name),
                ("alertstate", state),
            ]));
            samples.insert(all, 1.0);
        }
    }

    fn evaluate_rules(&mut self, now: SimTime) -> (Vec<String>, Vec<AlertInstance>) {
        let mut log = Vec::new();
        let mut changed_alerts = std::mem::take(&mut self.unreported_resolved);
        for rule in &self.rules {
            let result = match evaluate(&rule.query, &self.store, now) {
                Ok(result) => result.into_vector(),
                Err(error) => {
                    log.push(log_line(
                        now,
                        "WARN",
                        &format!("Evaluating rule failed\" rule={} err={error:?}", rule.name),
                    ));
                    continue;
                }
            };

            if !rule.is_alert {
                // The recorded series can be queried from the next scrape on.
                self.recorded.extend(result.into_iter().map(|(mut labels, value)| {
                    labels.insert(NAME.into(), Arc::clone(&rule.name));
                    labels.extend(rule.labels.clone());
                    (labels, value)
                }));
                continue;
            }

            for alert in self.alerts.update(rule, result, now) {
                let state = if alert.is_firing() { "firing" } else { "resolved" };
                let text =
                    format!("alert {state}\" alertname={} summary={:?}", alert.name, alert.summary);
                log.push(log_line(now, if alert.is_firing() { "WARN" } else { "INFO" }, &text));
                changed_alerts.push(alert);
            }
        }
        (log, changed_alerts)
    }

    #[must_use]
    pub fn memory_bytes(&self) -> u64 {
        BASE_BYTES + self.store.len() as u64 * SERIES_BYTES
    }

    #[must_use]
    pub fn alerts(&self) -> &Alerts {
        &self.alerts
    }

    #[must_use]
    pub fn series_count(&self) -> usize {
        self.store.len()
    }

    #[must_use]
    pub fn rules(&self) -> &[Rule] {
        &self.rules
    }

    /// Whether one of the rule's selectors matches no series, which keeps the rule from firing.
    #[must_use]
    pub fn has_empty_selector(&self, rule: &Rule, now: SimTime) -> bool {
        rule.query
            .selectors()
            .into_iter()
            .any(|matchers| self.store.instant_vector(matchers, now).is_empty())
    }

    /// Parses and evaluates an instant query.
    pub fn query(&self, text: &str, now: SimTime) -> Result<Value, String> {
        evaluate(&parse(text)?, &self.store, now)
    }
}

/// Adds the series of one target, and its `up`. Those that are equal after relabeling are summed.
fn add_scrape(job: &Job, target: ScrapeResult, samples: &mut SortedMap<Labels, f64>) {
    let target_labels = labels([("job", &*job.name), ("instance", &target.instance)]);

    // `up` is not relabeled, so no rule can drop it.
    let mut up = target_labels.clone();
    up.insert(NAME.into(), "up".into());
    *samples.entry(up).or_default() += f64::from(u8::from(target.is_up));

    for (mut labels, value) in target.samples {
        // A label that the sample has already is kept, as with `honor_labels`.
        for (name, text) in &target_labels {
            labels.entry(Arc::clone(name)).or_insert_with(|| Arc::clone(text));
        }
        let relabeled =
            job.relabels.iter().try_fold(labels, |labels, relabel| relabel.apply(labels));
        if let Some(labels) = relabeled {
            *samples.entry(labels).or_default() += value;
        }
    }
}

/// `text` starts inside the quotes of `msg` and must close them.
fn log_line(now: SimTime, level: &str, text: &str) -> String {
    format!("time={} level={level} msg=\"{text}", time::timestamp(now))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_rules_keep_the_previous_ones_and_report_an_error() {
        let mut monitor = Monitor::default();
        let mut load = |text: &str| {
            let main = ("prometheus.yml", "rule_files: [/rules/*]\n");
            monitor.load(main, vec![("/rules/night".into(), text.into())], SimTime::ZERO);
            (monitor.rules().len(), monitor.config_error().is_some())
        };
        let good = "groups: [{name: night, rules: [{alert: Always, expr: vector(1)}]}]";
        assert_eq!(
            [load(good), load("groups: ["), load(good)],
            [(1, false), (1, true), (1, false)]
        );
    }
}
