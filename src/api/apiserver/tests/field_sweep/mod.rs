//! Bad values of every field, and what kube-apiserver v1.36.2 answers to them.
//!
//! Each `NAME.yaml` has valid objects. `NAME.txt` has, for each of them, lines of JSON with the
//! values that spoil it, by JSON pointer, and below each the errors of the real server. `record.py`
//! writes it, and says how an object can list cases of its own, also for updates.
//! A case whose answer is known to differ has a line in `differences.txt`.

use podlab_engine::Sort;
use podlab_model::{Kind, yaml};
use serde_json::{Map, Value, json};

use super::{cluster, create, object};
use crate::standalone::Standalone;
use crate::{Body, Subresource, Verb};

/// Longer messages only go on to explain a regular expression.
const LETTERS_MAX: usize = 170;
/// Lines of a kind and either the start of a pointer or a whole case, below a comment with the
/// reason.
const DIFFERENCES: &str = include_str!("differences.txt");

macro_rules! sweeps {
    ($($name:ident: $file:literal),*) => {$(
        #[test]
        fn $name() {
            sweep(include_str!(concat!($file, ".yaml")), include_str!(concat!($file, ".txt")));
        }
    )*};
}

sweeps!(
    of_cluster: "cluster",
    of_devices: "devices",
    of_extensions: "extensions",
    of_network: "network",
    of_pods: "pods",
    of_storage: "storage",
    of_workloads: "workloads"
);

fn sweep(objects: &str, recorded: &str) {
    let objects = yaml::read("objects", objects).unwrap();
    let recordings: Vec<&str> = recorded.split("\n---\n").collect();
    assert_eq!(objects.len(), recordings.len(), "record.py has to be run");

    let mut cluster = cluster();
    let mut mismatches = Vec::new();
    for (document, recording) in objects.into_iter().zip(recordings) {
        let mut valid = document.value;
        valid.as_object_mut().unwrap().remove("sweep");
        let kind = valid["kind"].as_str().unwrap();
        let mut stored = None;
        let mut lines = recording.lines().peekable();

        while let Some(case) = lines.next() {
            let errors = std::iter::from_fn(|| lines.next_if(|line| line.starts_with(' ')));
            let expected: Vec<&str> = errors.map(str::trim_start).collect();
            let (verb, values) = case.split_at(case.find('{').unwrap());
            let values: Map<String, Value> = serde_json::from_str(values).unwrap();
            let base = match verb {
                "" => &valid,
                _ => stored
                    .get_or_insert_with(|| object(create(&mut cluster, valid.clone())).to_value()),
            };
            let actual = answer(&mut cluster, verb.trim_end(), spoilt(base, &values));

            if actual != expected && !is_known_difference(kind, case, &values) {
                let missing = expected.iter().filter(|line| !actual.iter().any(|it| it == *line));
                let extra = actual.iter().filter(|line| !expected.contains(&line.as_str()));
                let missing: String = missing.map(|line| format!("\n  - {line}")).collect();
                let extra: String = extra.map(|line| format!("\n  + {line}")).collect();
                mismatches.push(format!("{kind} {case}{missing}{extra}"));
            }
        }
    }

    let count = mismatches.len();
    assert!(count == 0, "{count} differ; recorded -, podlab +\n{}", mismatches.join("\n"));
}

fn is_known_difference(kind: &str, case: &str, values: &Map<String, Value>) -> bool {
    let known = DIFFERENCES.lines().filter_map(|line| line.split_once(' '));
    let mut starts = known.filter(|(known, _)| *known == kind);
    starts
        .any(|(_, start)| start == case || values.keys().any(|pointer| pointer.starts_with(start)))
}

fn spoilt(valid: &Value, values: &Map<String, Value>) -> Value {
    let mut object = valid.clone();
    object.as_object_mut().unwrap().entry("metadata").or_insert(json!({"name": "a"}));

    for (pointer, value) in values {
        let place = pointer.split('/').skip(1).fold(&mut object, |parent, step| match step {
            "0" if parent.is_null() => {
                *parent = json!([null]);
                &mut parent[0]
            }
            "0" => &mut parent[0],
            field => &mut parent[field],
        });
        place.clone_from(value);
    }
    object
}

/// The errors of a dry run, in the order of the alphabet.
fn answer(cluster: &mut Standalone, verb: &str, object: Value) -> Vec<String> {
    let version = object["apiVersion"].as_str().unwrap();
    let kind = Kind::from_gvk(version, object["kind"].as_str().unwrap()).unwrap();
    let namespace = if kind.is_namespaced() { "default" } else { "" };
    let name = object["metadata"]["name"].as_str().unwrap_or_default();
    let update = Standalone::request(Verb::Update, kind, namespace, name);
    let mut request = match verb {
        "" => Standalone::request(Verb::Create, kind, namespace, ""),
        "update" => update,
        "resize" => update.part(Subresource::Resize),
        "ephemeralcontainers" => update.part(Subresource::EphemeralContainers),
        other => panic!("{other}"),
    };
    request.options.dry_run = true;

    let Err(status) = cluster.call(request.body(Body::Manifest(object))) else { return Vec::new() };
    let causes = status.details.map(|details| details.causes).unwrap_or_default();
    let mut texts: Vec<String> =
        causes.iter().map(|cause| format!("{}: {}", cause.field, cause.message)).collect();
    if texts.is_empty() {
        texts.push(status.message);
    }

    let mut texts: Vec<String> = texts.iter().map(|text| shortened(text)).collect();
    texts.stable_sort();
    texts.dedup();
    texts
}

/// The parsers of CEL word their errors differently.
fn shortened(text: &str) -> String {
    let start = text.split_inclusive("Syntax error").next().unwrap().lines().next().unwrap();
    start.chars().take(LETTERS_MAX).collect::<String>().trim_end().to_owned()
}
