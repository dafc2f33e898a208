//! `kubectl expose`: creates a Service for an existing object.
//!
//! Source: `kubectl/pkg/cmd/expose/expose.go`.

use std::collections::BTreeMap;

use podlab_engine::SortedMap;
use serde_json::{Map, Value, json};

use podlab_model::patch::apply_merge;
use podlab_model::{Kind, Object, yaml};
use podlab_printers::manifest as printed;

use super::change;
use super::create::{self, CreateFlags};
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::manifests::FileFlags;
use crate::resources::{FetchedObject, Query};
use crate::session::Session;

/// Longest name of a Service (`DNS1035LabelMaxLength`).
const NAME_LENGTH_MAX: usize = 63;

flags! {
    pub(crate) struct ExposeFlags {
        args: Args,
        files: FileFlags,
        port: Text,
        target_port: Text,
        protocol: Text,
        name: Text,
        r#type: Text,
        /// The selector of the new Service; it does not select the objects to expose.
        selector: Text,
        labels: Text as 'l',
        cluster_ip: Text,
        external_ip: Text,
        load_balancer_ip: Text,
        session_affinity: Text,
        overrides: Text,
        create: CreateFlags,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ExposeFlags) -> Result<(), Failure> {
    let query = Query::files(&flags.files);
    let selection = query.select(session, &flags.args, false)?;
    let found = query.fetch(session, selection)?;
    let mut failures = found.failures;
    for item in &found.items {
        let exposed = build_service(flags, item).and_then(|value| submit(session, flags, value));
        session.check_suspended()?;
        failures.extend(exposed.err());
    }
    Failure::aggregate(failures)
}

fn submit(session: &mut Session<'_>, flags: &ExposeFlags, value: Value) -> Result<(), Failure> {
    create::submit_as(session, &flags.create, Kind::Service, value, None, "exposed")
}

fn build_service(flags: &ExposeFlags, item: &FetchedObject) -> Result<Value, Failure> {
    let object = &item.object;
    if !matches!(
        object.kind(),
        Kind::Pod
            | Kind::Service
            | Kind::Deployment
            | Kind::ReplicaSet
            | Kind::ReplicationController
    ) {
        let info = object.kind().info();
        let kind = if info.group.is_empty() {
            info.name.to_owned()
        } else {
            format!("{}.{}", info.name, info.group)
        };
        return Err(Failure::client(format!("cannot expose a {kind}")));
    }

    let mut value = printed::value(object);
    let selector = match flags.selector.non_empty() {
        Some(text) => parse_labels(text)?,
        None => selector_of(&value, object.kind()).map_err(|why| {
            Failure::client(format!(
                "couldn't retrieve selectors via --selector flag or introspection: {why}"
            ))
        })?,
    };

    let declared_ports = ports_of(&mut value, object.kind());
    let cluster_ip = flags.cluster_ip.or_empty();
    let numbers: Vec<String> = match flags.port.non_empty() {
        Some(text) => text.split(',').map(str::to_owned).collect(),
        None => declared_ports.keys().map(ToString::to_string).collect(),
    };
    if numbers.is_empty() && cluster_ip != "None" {
        return Err(Failure::client("couldn't find port via --port flag or introspection"));
    }

    let mut spec = Map::new();
    let ports = service_ports(flags, &numbers, &declared_ports)?;
    if !ports.is_empty() {
        spec.insert("ports".into(), json!(ports));
    }
    spec.insert("selector".into(), json!(selector));
    for (field, flag) in [
        ("type", &flags.r#type),
        ("clusterIP", &flags.cluster_ip),
        ("loadBalancerIP", &flags.load_balancer_ip),
    ] {
        if let Some(text) = flag.non_empty() {
            spec.insert(field.into(), json!(text));
        }
    }
    if let Some(ip) = flags.external_ip.non_empty() {
        spec.insert("externalIPs".into(), json!([ip]));
    }
    match flags.session_affinity.get() {
        None | Some("") => {}
        Some(affinity @ ("None" | "ClientIP")) => {
            spec.insert("sessionAffinity".into(), json!(affinity));
        }
        Some(other) => return Err(Failure::client(format!("unknown session affinity: {other}"))),
    }

    let mut meta = json!({"name": flags.name.non_empty().unwrap_or(truncated_name(object))});
    let service_labels = match flags.labels.non_empty() {
        Some(text) => parse_labels(text)?,
        None => object.meta().labels.clone().unwrap_or_default(),
    };
    if !service_labels.is_empty() {
        meta["labels"] = json!(service_labels);
    }

    let value = json!({"apiVersion": "v1", "kind": "Service", "metadata": meta, "spec": spec});
    match flags.overrides.non_empty() {
        None => Ok(value),
        Some(text) => {
            let read =
                yaml::read("overrides", text).map_err(|error| Failure::client(error.message))?;
            Ok(apply_merge(
                &value,
                &read.into_iter().next().map(|document| document.value).unwrap_or_default(),
            ))
        }
    }
}

fn truncated_name(object: &Object) -> &str {
    object.name().get(..NAME_LENGTH_MAX).unwrap_or_else(|| object.name())
}

fn parse_labels(text: &str) -> Result<BTreeMap<String, String>, Failure> {
    let mut labels = BTreeMap::new();
    for pair in text.split(',') {
        let invalid = || Failure::client(format!("unexpected label spec: {pair}"));
        let (key, value) = pair
            .split_once('=')
            .filter(|(key, value)| !key.is_empty() && !value.contains('='))
            .ok_or_else(invalid)?;
        labels.insert(key.to_owned(), value.to_owned());
    }
    Ok(labels)
}

fn selector_of(value: &Value, kind: Kind) -> Result<BTreeMap<String, String>, String> {
    let at = |pointer: &str| {
        value.pointer(pointer).cloned().and_then(|it| podlab_model::from_value(it).ok())
    };
    match kind {
        Kind::Pod => at("/metadata/labels")
            .filter(|labels: &BTreeMap<_, _>| !labels.is_empty())
            .ok_or_else(|| "the pod has no labels and cannot be exposed".into()),
        Kind::ReplicationController => Ok(at("/spec/selector").unwrap_or_default()),
        Kind::Service => at("/spec/selector")
            .filter(|labels: &BTreeMap<_, _>| !labels.is_empty())
            .ok_or_else(|| "the service has no pod selector set".into()),
        _ => match value.pointer("/spec/selector/matchExpressions").and_then(Value::as_array) {
            Some(expressions) if !expressions.is_empty() => Err(
                "couldn't convert expressions - \"matchExpressions\" to map-based selector format"
                    .into(),
            ),
            _ => Ok(at("/spec/selector/matchLabels").unwrap_or_default()),
        },
    }
}

/// The ports of an object, each with its protocols.
fn ports_of(value: &mut Value, kind: Kind) -> SortedMap<i64, Vec<String>> {
    let mut ports: SortedMap<i64, Vec<String>> = SortedMap::new();
    let mut add = |port: &Value, field: &str| {
        if let Some(number) = port[field].as_i64() {
            ports
                .entry(number)
                .or_default()
                .push(port["protocol"].as_str().unwrap_or("TCP").to_owned());
        }
    };

    if kind == Kind::Service {
        for port in value["spec"]["ports"].as_array().into_iter().flatten() {
            add(port, "port");
        }
        return ports;
    }

    let containers =
        change::pod_spec(value).and_then(|spec| spec.get("containers")).and_then(Value::as_array);
    for container in containers.into_iter().flatten() {
        for port in container["ports"].as_array().into_iter().flatten() {
            add(port, "containerPort");
        }
    }
    ports
}

fn service_ports(
    flags: &ExposeFlags,
    numbers: &[String],
    declared_ports: &SortedMap<i64, Vec<String>>,
) -> Result<Vec<Value>, Failure> {
    let mut ports = Vec::new();
    for (index, text) in numbers.iter().enumerate() {
        let invalid = || Failure::client(format!("strconv.Atoi: parsing {text:?}: invalid syntax"));
        let number: i64 = text.parse().map_err(|_| invalid())?;
        let target = match flags.target_port.non_empty() {
            Some(text) => text.parse::<i64>().map_or_else(|_| json!(text), |number| json!(number)),
            None => json!(number),
        };
        let protocols = match flags.protocol.non_empty() {
            Some(protocol) => vec![protocol.to_owned()],
            None => declared_ports.get(&number).cloned().unwrap_or_else(|| vec!["TCP".into()]),
        };

        for protocol in &protocols {
            let mut port = json!({"port": number, "protocol": protocol, "targetPort": target});
            // The ports of a Service need names as soon as there are several.
            if protocols.len() > 1 {
                port["name"] = json!(format!("port-{}-{}", index + 1, protocol.to_lowercase()));
            } else if numbers.len() > 1 {
                port["name"] = json!(format!("port-{}", index + 1));
            }
            ports.push(port);
        }
    }
    Ok(ports)
}
