//! The Prometheus HTTP API and the output of `promtool`.
//!
//! Models `web/api/v1` and `cmd/promtool`.

use std::cmp::Reverse;

use podlab_engine::{SimTime, Sort, SortedMap, SortedSet};
use podlab_machine::http::{split_target, url_decode};
use podlab_model::time;
use serde_json::{Value as Json, json};

use super::alert::AlertInstance;
use super::evaluate::Value;
use super::monitor::Monitor;
use super::series::{Labels, NAME};

/// Length of the top lists. Source: `api/v1/status/tsdb`.
const TOP_COUNT: usize = 10;

impl Monitor {
    /// Returns status and body, or `None` for an unknown path.
    #[must_use]
    pub(crate) fn handle_http(&self, path: &str, now: SimTime) -> Option<(u16, String)> {
        let (path, query) = split_target(path);
        match path {
            "/-/healthy" => Some((200, "Prometheus Server is Healthy.\n".into())),
            "/-/ready" => Some((200, "Prometheus Server is Ready.\n".into())),
            "/api/v1/query" => {
                // Without the parameter the query is empty, which the parser refuses.
                let expression =
                    query.split('&').find_map(|pair| pair.strip_prefix("query=")).unwrap_or("");
                match self.query(&url_decode(expression), now) {
                    Ok(value) => success(result_json(&value, now)),
                    Err(error) => {
                        let body =
                            json!({"status": "error", "errorType": "bad_data", "error": error});
                        Some((400, body.to_string()))
                    }
                }
            }
            "/api/v1/alerts" => {
                let alerts: Json = self.alerts.active().map(alert_json).collect();
                success(json!({"alerts": alerts}))
            }
            "/api/v1/status/tsdb" => success(self.tsdb_status()),
            _ => None,
        }
    }

    /// The metrics and labels with the highest cardinality.
    fn tsdb_status(&self) -> Json {
        let mut metrics: SortedMap<&str, usize> = SortedMap::new();
        let mut values: SortedMap<&str, SortedSet<&str>> = SortedMap::new();
        for (name, value) in self.store.labels().flatten() {
            if &**name == NAME {
                *metrics.entry(value).or_default() += 1;
            }
            values.entry(name).or_default().insert(value);
        }

        let value_counts = values.into_iter().map(|(name, all)| (name, all.len()));
        json!({
            "headStats": {"numSeries": self.store.len()},
            "seriesCountByMetricName": largest(metrics.into_iter().collect()),
            "labelValueCountByLabelName": largest(value_counts.collect()),
        })
    }

    /// `promtool query instant`.
    pub(crate) fn promtool_query(&self, query: &str, now: SimTime) -> Result<String, String> {
        let at = format_unix_seconds(now);
        Ok(match self.query(query, now)? {
            Value::Scalar(value) => format!("scalar: {value} @[{at}]\n"),
            Value::Vector(all) => all
                .iter()
                .map(|(labels, value)| format!("{} => {value} @[{at}]\n", format_series(labels)))
                .collect(),
        })
    }
}

fn success(data: Json) -> Option<(u16, String)> {
    Some((200, json!({"status": "success", "data": data}).to_string()))
}

fn alert_json(alert: &AlertInstance) -> Json {
    let mut labels = alert.labels.clone();
    labels.insert("alertname".into(), alert.name.clone());
    json!({
        "labels": label_map(&labels),
        "annotations": {"summary": &*alert.summary},
        "state": if alert.is_firing() { "firing" } else { "pending" },
        "activeAt": time::timestamp(alert.since).to_string(),
        "value": alert.value.to_string(),
    })
}

/// The names with the highest counts.
fn largest(mut counts: Vec<(&str, usize)>) -> Json {
    counts.stable_sort_by_key(|(name, count)| (Reverse(*count), *name));
    counts.truncate(TOP_COUNT);
    counts.into_iter().map(|(name, value)| json!({"name": name, "value": value})).collect()
}

/// `http_requests_total{code="200", service="shop"}`.
#[must_use]
pub(crate) fn format_series(labels: &Labels) -> String {
    let name = labels.get(NAME).map_or("", |name| &**name);
    let others = labels
        .iter()
        .filter(|(name, _)| &***name != NAME)
        .map(|(name, value)| format!("{name}={value:?}"));
    let others = others.collect::<Vec<_>>().join(", ");
    if others.is_empty() && !name.is_empty() {
        name.to_owned()
    } else {
        format!("{name}{{{others}}}")
    }
}

fn format_unix_seconds(now: SimTime) -> String {
    let millis = time::timestamp(now).as_millisecond();
    let text = format!("{}.{:03}", millis / 1_000, millis % 1_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

fn label_map(labels: &Labels) -> SortedMap<&str, &str> {
    labels.iter().map(|(name, value)| (&**name, &**value)).collect()
}

fn result_json(value: &Value, now: SimTime) -> Json {
    let at = time::timestamp(now).as_millisecond() as f64 / 1e3;
    // The API sends values as strings, because JSON has no NaN and no infinity.
    match value {
        Value::Scalar(value) => json!({"resultType": "scalar", "result": [at, value.to_string()]}),
        Value::Vector(all) => {
            let result = all.iter().map(|(labels, value)| {
                json!({"metric": label_map(labels), "value": [at, value.to_string()]})
            });
            json!({"resultType": "vector", "result": result.collect::<Json>()})
        }
    }
}
