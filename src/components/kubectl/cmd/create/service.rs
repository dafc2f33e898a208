//! `kubectl create service clusterip|nodeport|loadbalancer|externalname NAME`.

use serde_json::{Value, json};

use podlab_model::{Kind, names};

use super::{CreateFlags, name_arg, submit};
use crate::cmd::ports;
use crate::failure::Failure;
use crate::flags::{Args, List, Text, flags};
use crate::json::int_or_string;
use crate::session::Session;

flags! {
    /// The flags of all `create service` subcommands.
    pub(crate) struct ServiceFlags {
        args: Args,
        tcp: List,
        clusterip: Text,
        node_port: Option<i64>,
        external_name: Text,
        create: CreateFlags,
    }
}

/// `kubectl create service clusterip`.
pub(crate) fn cluster_ip(session: &mut Session<'_>, flags: &ServiceFlags) -> Result<(), Failure> {
    submit_service(session, flags, "clusterip", "ClusterIP")
}

/// `kubectl create service nodeport`.
pub(crate) fn node_port(session: &mut Session<'_>, flags: &ServiceFlags) -> Result<(), Failure> {
    submit_service(session, flags, "nodeport", "NodePort")
}

/// `kubectl create service loadbalancer`.
pub(crate) fn load_balancer(
    session: &mut Session<'_>,
    flags: &ServiceFlags,
) -> Result<(), Failure> {
    submit_service(session, flags, "loadbalancer", "LoadBalancer")
}

/// `kubectl create service externalname`.
pub(crate) fn external_name(
    session: &mut Session<'_>,
    flags: &ServiceFlags,
) -> Result<(), Failure> {
    if !flags.external_name.is_given() {
        return Err(Failure::client("required flag(s) \"external-name\" not set"));
    }
    submit_service(session, flags, "externalname", "ExternalName")
}

fn submit_service(
    session: &mut Session<'_>,
    flags: &ServiceFlags,
    subcommand: &str,
    type_: &str,
) -> Result<(), Failure> {
    let name = name_arg(&flags.args, &format!("create service {subcommand}"))?;
    let ports = flags.tcp.split();
    let cluster_ip = flags.clusterip.or_empty();
    let external = flags.external_name.or_empty();
    // A headless Service and an ExternalName need no ports.
    if ports.is_empty() && cluster_ip != "None" && type_ != "ExternalName" {
        return Err(Failure::client("at least one tcp port specifier must be provided"));
    }
    if type_ == "ExternalName" && !names::dns1123_subdomain(external).is_empty() {
        return Err(Failure::client(format!("invalid service external name {external}")));
    }

    let node_port = flags.node_port.filter(|&port| port != 0);
    let ports =
        ports.into_iter().map(|spec| port(spec, node_port)).collect::<Result<Vec<_>, _>>()?;

    let labels = json!({"app": name});
    let mut spec = json!({"type": type_, "selector": labels});
    if !ports.is_empty() {
        spec["ports"] = Value::Array(ports);
    }
    for (field, text) in [("clusterIP", cluster_ip), ("externalName", external)] {
        if !text.is_empty() {
            spec[field] = json!(text);
        }
    }

    let value = json!({
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": name, "labels": labels},
        "spec": spec,
    });
    submit(
        session,
        &flags.create,
        Kind::Service,
        value,
        Some(&format!("failed to create {type_} service")),
    )
}

/// `80:8080` as a port of a Service.
fn port(spec: &str, node_port: Option<i64>) -> Result<Value, Failure> {
    let mut parts = spec.split(':');
    let port = parts.next().unwrap_or_default();
    let target = parts.next();
    let number = ports::parse_number(port).map_err(Failure::client)?;

    // Only a target port that is given is checked.
    let errors = match target.map(|target| (target, target.parse())) {
        Some((_, Ok(number))) => names::port_number(number),
        Some((name, Err(_))) => names::port_name(name),
        None => Vec::new(),
    };
    if !errors.is_empty() {
        return Err(Failure::client(errors.join(",")));
    }

    let target = int_or_string(target.unwrap_or(port));
    let name = spec.replace(':', "-");
    let mut value = json!({"name": name, "port": number, "protocol": "TCP", "targetPort": target});
    if let Some(node_port) = node_port {
        value["nodePort"] = json!(node_port);
    }
    Ok(value)
}
