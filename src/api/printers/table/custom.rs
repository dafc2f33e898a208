//! Rows of custom resources, from the `additionalPrinterColumns` of their CRD.
//!
//! Source: `apiextensions-apiserver/pkg/registry/customresource/tableconvertor`; for PodMetrics,
//! which are summed up over their containers, `pkg/api` of metrics-server.

use serde_json::Value;

use podlab_engine::SimTime;
use podlab_model::CustomObject;
use podlab_model::custom_kind::CellSource;
use podlab_model::jsonpath::format_value;
use podlab_model::metav1::Time;
use podlab_model::metrics::PodMetrics;

use super::{date, name};

pub(super) fn cells(object: &CustomObject, now: SimTime) -> Vec<String> {
    if let Some(pod) = PodMetrics::from_custom(object) {
        let usage = pod.total();
        let cpu = usage.cpu.to_string();
        let memory = usage.memory.to_string();
        return vec![name(&object.metadata), cpu, memory, pod.sample_window.window.to_string()];
    }

    let value = object.to_value();
    let sources = &object.kind.definition().cells;
    std::iter::once(name(&object.metadata))
        .chain(sources.iter().map(|source| cell(source, &value, now)))
        .collect()
}

/// A cell without a value, or with one of the wrong type, is empty.
fn cell(source: &CellSource, object: &Value, now: SimTime) -> String {
    let found = source.path.as_ref().and_then(|path| path.find(object).ok());
    let found = found.and_then(|results| results.into_iter().next()?.into_iter().next());
    let Some(value) = found.filter(|value| !value.is_null()) else { return String::new() };

    match (source.type_.as_str(), &value) {
        ("string", _) => format_value(&value),
        ("integer", Value::Number(number)) => match number.as_i64() {
            Some(integer) => integer.to_string(),
            None => format!("{:.0}", number.as_f64().unwrap_or(0.0).trunc()),
        },
        ("number", Value::Number(_)) | ("boolean", Value::Bool(_)) => value.to_string(),
        ("date", Value::String(text)) => match text.parse() {
            Ok(at) => date::since(Some(&Time(at)), now),
            Err(_) => "<invalid>".into(),
        },
        _ => String::new(),
    }
}
