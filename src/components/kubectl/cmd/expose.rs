//! `kubectl expose`: creates a Service for an existing object.
//!
//! Source: `kubectl/pkg/cmd/expose/expose.go`.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use podlab_model::{Kind, Object};
use podlab_printers::manifest as printed;

use super::create::{self, CreateFlags};
use super::run::{apply_overrides, parse_int};
use super::{change, label_selector};
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::json::{int_or_string, items};
use crate::manifests::FileFlags;
use crate::output;
use crate::resources::Query;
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
        overrides: Text, override_type: Text,
        create: CreateFlags,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ExposeFlags) -> Result<(), Failure> {
    let found = Query::files(&flags.files).read_targets(session, &flags.args)?;
    let mut failures = found.failures.clone();
    let format = flags.create.output.format_with(&flags.create.template)?;
    let dry_run = flags.create.dry_run.parse()?;
    let mut inferred = Inferred::default();
    let mut exposed_count = 0;

    for item in &found.items {
        let exposed = build_service(flags, &item.object, &mut inferred).and_then(|value| {
            let service =
                create::create_object(session, &flags.create, Kind::Service, value, None)?;
            change::separate_documents(session, &format, exposed_count);
            exposed_count += 1;
            output::print_changed(session, &format, Kind::Service, &service, "exposed", dry_run)
        });
        // Waiting for the server also shows as an error, which must not be collected as a failure.
        session.check_suspended()?;
        failures.extend(exposed.err());
    }
    Failure::aggregate(failures)
}

/// What has been read from the objects so far, for lack of a flag. kubectl stores it in place of
/// the flag, so the Services of later objects get the selector, labels and port of the first.
#[derive(Default)]
struct Inferred {
    selector: BTreeMap<String, String>,
    labels: BTreeMap<String, String>,
    only_port: Option<i64>,
    several_ports: Vec<i64>,
}

impl Inferred {
    fn ports(&mut self, declared: &[DeclaredPort]) -> Vec<String> {
        match declared {
            _ if self.only_port.is_some() => {}
            [] => return Vec::new(),
            [only] => self.only_port = Some(only.number),
            several => self.several_ports = several.iter().map(|port| port.number).collect(),
        }

        let has_several = !self.several_ports.is_empty();
        let numbers = if has_several { &self.several_ports[..] } else { self.only_port.as_slice() };
        numbers.iter().map(i64::to_string).collect()
    }
}

fn build_service(
    flags: &ExposeFlags,
    object: &Object,
    inferred: &mut Inferred,
) -> Result<Value, Failure> {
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
    if flags.selector.non_empty().is_none() && inferred.selector.is_empty() {
        inferred.selector = selector_of(&value, object.kind()).map_err(|why| {
            Failure::client(format!(
                "couldn't retrieve selectors via --selector flag or introspection: {why}"
            ))
        })?;
    }

    let declared_ports = ports_of(&mut value, object.kind());
    let cluster_ip = flags.cluster_ip.or_empty();
    let numbers: Vec<String> = match flags.port.non_empty() {
        Some(text) => text.split(',').map(str::to_owned).collect(),
        None => inferred.ports(&declared_ports),
    };
    // Only a headless Service may have no ports.
    if numbers.is_empty() && cluster_ip != "None" {
        return Err(Failure::client("couldn't find port via --port flag or introspection"));
    }

    if inferred.labels.is_empty() {
        inferred.labels = object.meta().labels.clone().unwrap_or_default();
    }

    let selector = match flags.selector.non_empty() {
        Some(text) => parse_labels(text)?,
        None if inferred.selector.is_empty() => {
            return Err(Failure::client("selector must be specified"));
        }
        None => inferred.selector.clone(),
    };
    let name = flags.name.non_empty().unwrap_or(truncated_name(object));
    if name.is_empty() {
        return Err(Failure::client("name must be specified"));
    }

    let mut spec = Map::new();
    let ports = service_ports(flags, &numbers, &declared_ports)?;
    if !ports.is_empty() {
        spec.insert("ports".into(), json!(ports));
    }
    spec.insert("selector".into(), json!(selector));
    for (field, flag) in [("type", &flags.r#type), ("clusterIP", &flags.cluster_ip)] {
        if let Some(text) = flag.non_empty() {
            spec.insert(field.into(), json!(text));
        }
    }
    if let (Some("LoadBalancer"), Some(ip)) =
        (flags.r#type.get(), flags.load_balancer_ip.non_empty())
    {
        spec.insert("loadBalancerIP".into(), json!(ip));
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

    let mut meta = json!({"name": name});
    // Without `--labels`, the Service gets those of the exposed object.
    let service_labels = match flags.labels.non_empty() {
        Some(text) => parse_labels(text)?,
        None => inferred.labels.clone(),
    };
    if !service_labels.is_empty() {
        meta["labels"] = json!(service_labels);
    }

    let value = json!({"apiVersion": "v1", "kind": "Service", "metadata": meta, "spec": spec});
    match flags.overrides.non_empty() {
        None => Ok(value),
        Some(text) => apply_overrides(Kind::Service, &value, text, &flags.override_type),
    }
}

/// The name of a Pod or a Deployment may be longer than that of a Service.
fn truncated_name(object: &Object) -> &str {
    object.name().get(..NAME_LENGTH_MAX).unwrap_or_else(|| object.name())
}

pub(super) fn parse_labels(text: &str) -> Result<BTreeMap<String, String>, Failure> {
    let mut labels = BTreeMap::new();
    for pair in text.split(',') {
        let split = pair.split_once('=').filter(|(_, value)| !value.contains('='));
        let Some((key, value)) = split else {
            return Err(Failure::client(format!("unexpected label spec: {pair}")));
        };
        if key.is_empty() {
            return Err(Failure::client("unexpected empty label key"));
        }
        labels.insert(key.to_owned(), value.to_owned());
    }
    Ok(labels)
}

/// The labels by which the object selects its Pods, or why a Service cannot use them.
fn selector_of(value: &Value, kind: Kind) -> Result<BTreeMap<String, String>, String> {
    let selector = &value["spec"]["selector"];
    let labels = match kind {
        Kind::Pod => &value["metadata"]["labels"],
        Kind::ReplicationController | Kind::Service => selector,
        _ if selector["matchLabels"].as_object().is_none_or(Map::is_empty) => {
            let kind = kind.name().to_lowercase();
            return Err(format!("invalid {kind}: no selectors, therefore cannot be exposed"));
        }
        // The selector of a Service is a plain map, which cannot hold expressions.
        _ if !items(&selector["matchExpressions"]).is_empty() => {
            let expressions = label_selector::go_text(&selector["matchExpressions"], true);
            return Err(format!(
                "couldn't convert expressions - \"{expressions}\" to map-based selector format"
            ));
        }
        _ => &selector["matchLabels"],
    };

    let labels: BTreeMap<String, String> =
        podlab_model::from_value(labels.clone()).unwrap_or_default();
    match kind {
        Kind::Pod if labels.is_empty() => {
            Err("the pod has no labels and cannot be exposed".to_owned())
        }
        Kind::Service if labels.is_empty() => Err("the service has no pod selector set".to_owned()),
        _ => Ok(labels),
    }
}

struct DeclaredPort {
    number: i64,
    protocols: Vec<String>,
}

/// In the order of their declaration, which gives the Service's ports their names.
fn ports_of(value: &mut Value, kind: Kind) -> Vec<DeclaredPort> {
    let mut ports = Vec::new();
    if kind == Kind::Service {
        add_ports(&mut ports, &value["spec"]["ports"], "port");
    } else if let Some(spec) = change::pod_spec(value) {
        for container in items(&spec["containers"]) {
            add_ports(&mut ports, &container["ports"], "containerPort");
        }
    }
    ports
}

fn add_ports(ports: &mut Vec<DeclaredPort>, declared: &Value, number_field: &str) {
    for port in items(declared) {
        let Some(number) = port[number_field].as_i64() else { continue };
        let protocol = port["protocol"].as_str().unwrap_or("TCP");
        match ports.iter_mut().find(|known| known.number == number) {
            Some(known) => known.protocols.push(protocol.to_owned()),
            None => ports.push(DeclaredPort { number, protocols: vec![protocol.to_owned()] }),
        }
    }
}

fn service_ports(
    flags: &ExposeFlags,
    numbers: &[String],
    declared_ports: &[DeclaredPort],
) -> Result<Vec<Value>, Failure> {
    let mut ports = Vec::new();
    for (index, text) in numbers.iter().enumerate() {
        let number = parse_int(text)?;
        let target = flags.target_port.non_empty().map_or(json!(number), int_or_string);
        // A port that is declared for both TCP and UDP becomes two ports of the Service.
        let protocols = match flags.protocol.non_empty() {
            Some(protocol) => vec![protocol.to_owned()],
            None => declared_ports
                .iter()
                .find(|port| port.number == number)
                .map_or_else(|| vec!["TCP".into()], |port| port.protocols.clone()),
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
