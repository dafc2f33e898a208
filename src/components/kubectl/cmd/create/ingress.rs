//! `kubectl create ingress`.
//!
//! Source: `kubectl/pkg/cmd/create/create_ingress.go`.

use serde_json::{Value, json};

use podlab_engine::SortedSet;
use podlab_model::Kind;

use super::{CreateFlags, possibly_empty_name_arg, submit};
use crate::failure::Failure;
use crate::flags::{Args, List, Text, flags};
use crate::json::{items, text_at};
use crate::session::Session;

flags! {
    pub(crate) struct IngressFlags {
        args: Args,
        class: Text,
        rule: List,
        annotation: List,
        default_backend: Text,
        create: CreateFlags,
    }
}

/// `kubectl create ingress`.
pub(crate) fn ingress(session: &mut Session<'_>, flags: &IngressFlags) -> Result<(), Failure> {
    let name = possibly_empty_name_arg(&flags.args, "create ingress")?;
    let rules = flags.rule.all();
    let default = flags.default_backend.or_empty();
    if rules.is_empty() && default.is_empty() {
        return Err(Failure::client(
            "not enough information provided: every ingress has to either specify a \
             default-backend (which catches all traffic) or a list of rules (which catch specific \
             paths)",
        ));
    }

    let mut spec = json!({});
    if let Some(class) = flags.class.non_empty() {
        spec["ingressClassName"] = json!(class);
    }

    // Rules for the same host are merged, in the order in which the hosts first appear.
    let mut hosts: Vec<(String, Vec<Value>)> = Vec::new();
    let mut tls = Vec::new();
    let mut hosts_with_tls = SortedSet::new();
    for rule in rules {
        let Rule { host, path, secret } = parse_rule(rule).ok_or_else(|| {
            Failure::client(format!(
                "rule {rule} is invalid and should be in format host/path=svcname:svcport[,\
                 tls[=secret]]"
            ))
        })?;
        match hosts.iter_mut().find(|(known, _)| *known == host) {
            Some((_, paths)) => paths.push(path),
            None => hosts.push((host.clone(), vec![path])),
        }
        if let Some(secret) = secret
            && hosts_with_tls.insert(host.clone())
        {
            add_tls(&mut tls, &host, &secret);
        }
    }

    if !hosts.is_empty() {
        spec["rules"] = hosts.iter().map(|(host, paths)| host_rule(host, paths)).collect();
    }
    if !tls.is_empty() {
        spec["tls"] = json!(tls);
    }

    let mut metadata = json!({"name": name});
    for pair in flags.annotation.all() {
        let (key, value) = pair.split_once('=').ok_or_else(|| {
            Failure::client(format!(
                "annotation {pair} is invalid and should be in format key=[value]"
            ))
        })?;
        metadata["annotations"][key] = json!(value);
    }
    if !default.is_empty() {
        let message = "default-backend should be in format servicename:serviceport";
        let backend = parse_backend(default).filter(|_| default.matches(':').count() == 1);
        spec["defaultBackend"] = backend.ok_or_else(|| Failure::client(message))?;
    }

    let value = json!({
        "apiVersion": "networking.k8s.io/v1",
        "kind": "Ingress",
        "metadata": metadata,
        "spec": spec,
    });
    submit(session, &flags.create, Kind::Ingress, value, Some("failed to create ingress"))
}

/// A rule without a host matches every host.
fn host_rule(host: &str, paths: &[Value]) -> Value {
    match host {
        "" => json!({"http": {"paths": paths}}),
        host => json!({"host": host, "http": {"paths": paths}}),
    }
}

/// The hosts of one Secret share an entry. Source: `buildTLSRules`.
fn add_tls(entries: &mut Vec<Value>, host: &str, secret: &str) {
    match entries.iter_mut().find(|entry| text_at(entry, "/secretName") == secret) {
        Some(shared) => shared["hosts"] = [items(&shared["hosts"]), &[json!(host)]].concat().into(),
        None => entries.extend(match (host, secret) {
            ("", "") => None,
            ("", secret) => Some(json!({"secretName": secret})),
            (host, "") => Some(json!({"hosts": [host]})),
            (host, secret) => Some(json!({"hosts": [host], "secretName": secret})),
        }),
    }
}

/// A value of `--rule`.
struct Rule {
    host: String,
    /// The path with its backend.
    path: Value,
    /// The TLS secret; empty for TLS without one.
    secret: Option<String>,
}

/// Reads `host/path=service:port[,tls[=secret]]`. As upstream, it does not look at the word `tls`,
/// and drops what follows a further separator.
fn parse_rule(rule: &str) -> Option<Rule> {
    if !has_form_of_rule(rule) {
        return None;
    }

    let parts: Vec<&str> = rule.split(',').collect();
    let (host, path_and_service) = parts[0].split_once('/')?;
    let mut sides = path_and_service.split('=');
    let (path, service) = (sides.next()?, sides.next()?);

    let path = format!("/{path}");
    // A trailing `*` asks for a prefix match, and is not part of the path.
    let (path, type_) = match path.strip_suffix('*') {
        Some(prefix) => (prefix.to_owned(), "Prefix"),
        None => (path, "Exact"),
    };

    let secret = match parts[..] {
        [_, tls] => Some(tls.split('=').nth(1).unwrap_or_default().to_owned()),
        _ => None,
    };

    let path = json!({"path": path, "pathType": type_, "backend": parse_backend(service)?});
    Some(Rule { host: host.to_owned(), path, secret })
}

/// Source: `ruleRegex`, which need not match up to the end.
fn has_form_of_rule(rule: &str) -> bool {
    let Some((host, rest)) = rule.split_once('/') else { return false };
    let is_backend = |text: &str| {
        let Some((name, port)) = text.split_once(':') else { return false };
        !name.is_empty() && is_word(name) && port.get(..1).is_some_and(is_word)
    };
    host.split(['*', '.']).all(is_word) && rest.split('=').skip(1).any(is_backend)
}

fn is_word(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte))
}

/// Reads `service:port`, where the port is a number or a name.
fn parse_backend(text: &str) -> Option<Value> {
    let mut parts = text.split(':');
    let (name, port) = (parts.next()?, parts.next()?);
    let port = match port.parse::<i32>() {
        Ok(number) => json!({"number": number}),
        Err(_) => json!({"name": port}),
    };
    Some(json!({"service": {"name": name, "port": port}}))
}
