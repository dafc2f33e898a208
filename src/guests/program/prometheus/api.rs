//! The Prometheus HTTP API and the output of `promtool`.
//!
//! Models `web/api/v1` and `cmd/promtool`.

use serde_json::{Value as Json, json};

use super::evaluate::Value;
use super::monitor::Monitor;
use super::series::{Labels, NAME};
use podlab_engine::{SimTime, Sort, SortedMap, SortedSet};
use podlab_machine::http::url_decode;
use podlab_model::time;

/// Length of the top lists. Source: `api/v1/status/tsdb`.
const TOP_COUNT: usize = 10;

impl Monitor {
    /// Returns status and body, or `None` for an unknown path.
    #[must_use]
    pub fn handle_http(&self, path: &str, now: SimTime) -> Option<(u16, String)> {
        let (path, query) = path.split_once('?').unwrap_or((path, ""));
        let success =
            |data: Json| Some((200, json!({"status": "success", "data": data}).to_string()));

        match path {
            "/-/healthy" => Some((200, "Prometheus Server is Healthy.\n".into())),
            "/-/ready" => Some((200, "Prometheus Server is Ready.\n".into())),
            "/api/v1/query" => {
                let expression = query
                    .split('&')
                    .find_map(|pair| pair.strip_prefix("query="))
                    .unwrap_or_default();
                match self.query(&url_decode(expression), now) {
                    Ok(value) => success(result_json(&value, now)),
                    Err(error) => {
                        let body =
                            json!({"status": "error", "errorType": "bad_data", "error": error});
                        Some((400, body.to_string()))
                    }
                }
            }
            "/api/v1/alerts" => success(json!({"alerts": self.alerts_json()})),
            "/api/v1/status/tsdb" => success(self.tsdb_status()),
            _ => None,
        }
    }

    fn alerts_json(&self) -> Vec<Json> {
        let alert = |alert: &super::alert::AlertInstance| {
            let mut labels = alert.labels.clone();
            labels.insert("alertname".into(), alert.name.clone());
            json!({
                "labels": label_map(&labels),
                "annotations": {"summary": &*alert.summary},
                "state": if alert.is_firing() { "firing" } else { "pending" },
                "activeAt": time::timestamp(alert.since).to_string(),
                "value": alert.value.to_string(),
            })
        };
        self.alerts.active().map(alert).collect()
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

        let largest = |all: SortedMap<&str, usize>| {
            let mut all: Vec<_> = all.into_iter().collect();
            all.stable_sort_by_key(|(name, count)| (std::cmp::Reverse(*count), *name));
            all.into_iter()
                .take(TOP_COUNT)
                .map(|(name, value)| json!({"name": name, "value": value}))
                .collect::<Vec<_>>()
        };

        json!({
            "headStats": {"numSeries": self.store.len()},
            "seriesCountByMetricName": largest(metrics),
            "labelValueCountByLabelName": largest(values.into_iter().map(|(name, all)| (name, all.len())).collect()),
        })
    }

    /// `promtool query instant`.
    pub fn promtool_query(&self, query: &str, now: SimTime) -> Result<String, String> {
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

/// `http_requests_total{code="200", service="shop"}`.
#[must_use]
pub fn format_series(labels: &Labels) -> String {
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
    match value {
        Value::Scalar(value) => json!({"resultType": "scalar", "result": [at, value.to_string()]}),
        Value::Vector(all) => {
            let one = |(labels, value): &(Labels, f64)| json!({"metric": label_map(labels), "value": [at, value.to_string()]});
            json!({"resultType": "vector", "result": all.iter().map(one).collect::<Vec<_>>()})
        }
    }
}
