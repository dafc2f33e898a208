//! Ingresses and their classes. Source: `pkg/apis/networking/validation/validation.go`,
//! `pkg/registry/networking`.

use podlab_engine::SimTime;
use podlab_model::networking::{
    HTTPIngressPath, Ingress, IngressBackend, IngressClass, IngressRule, IngressStatus,
    ServiceBackendPort,
};
use podlab_model::{Meta, names};
use serde_json::json;

use super::text_rules::validate_domain_prefixed_path;
use super::{Strategy, addresses};
use crate::field_errors::Errors;
use crate::field_path::Path;

const CLASS_ANNOTATION: &str = "kubernetes.io/ingress.class";
const CONTROLLER_LENGTH_MAX: usize = 250;
const PATH_TYPES: [&str; 3] = ["Exact", "ImplementationSpecific", "Prefix"];
/// Source: `invalidPathSequences`, `invalidPathSuffixes`.
const BAD_SEQUENCES: [&str; 5] = ["//", "/./", "/../", "%2f", "%2F"];
const BAD_SUFFIXES: [&str; 2] = ["/..", "/."];

impl Strategy for Ingress {
    has_generation!();
    has_status!(starts_as IngressStatus::default());

    fn validate(&self, errors: &mut Errors) {
        let spec = self.spec.clone().unwrap_or_default();
        let rules = spec.rules.unwrap_or_default();
        if rules.is_empty() && spec.default_backend.is_none() {
            errors.invalid(
                "spec",
                serde_json::Value::Null,
                "either `defaultBackend` or `rules` must be specified",
            );
        }

        if let Some(default) = &spec.default_backend {
            validate_backend(default, "spec.defaultBackend", errors);
        }
        for (index, rule) in rules.iter().enumerate() {
            validate_rule(rule, &format!("spec.rules[{index}]"), errors);
        }

        for (index, tls) in spec.tls.iter().flatten().enumerate() {
            for (at, host) in tls.hosts.iter().flatten().enumerate() {
                errors.all_invalid(
                    format_args!("spec.tls[{index}].hosts[{at}]"),
                    host,
                    host_errors(host),
                );
            }
            if let Some(secret) = tls.secret_name.as_deref().filter(|name| !name.is_empty()) {
                let field = format!("spec.tls[{index}].secretName");
                errors.all_invalid(field, secret, names::dns1123_subdomain(secret));
            }
        }

        if let Some(class) = &spec.ingress_class_name {
            errors.all_invalid("spec.ingressClassName", class, names::dns1123_subdomain(class));
        }

        // Only a new Ingress is held to this.
        if let Some(annotated) = self.metadata.annotation(CLASS_ANNOTATION)
            && spec.ingress_class_name.is_some_and(|class| class != annotated)
            && self.metadata.resource_version.is_none()
        {
            let detail = "must match `ingressClassName` when both are specified";
            errors.invalid(format_args!("annotations.{CLASS_ANNOTATION}"), annotated, detail);
        }
    }
}

/// A host may begin with a wildcard label, as in `*.example.com`.
fn host_errors(host: &str) -> Vec<String> {
    if host.contains('*') {
        names::wildcard_dns1123_subdomain(host)
    } else {
        names::dns1123_subdomain(host)
    }
}

fn validate_rule(rule: &IngressRule, field: &str, errors: &mut Errors) {
    // A rule without a host is for all hosts.
    if let Some(host) = rule.host.as_deref().filter(|host| !host.is_empty()) {
        // An IPv4 address would pass as a DNS name, so it needs a check of its own.
        if addresses::is_ip(host) {
            errors.invalid(
                format_args!("{field}.host"),
                host,
                "must be a DNS name, not an IP address",
            );
        }
        errors.all_invalid(format_args!("{field}.host"), host, host_errors(host));
    }

    let Some(http) = &rule.http else { return };
    if http.paths.is_empty() {
        errors.required(format_args!("{field}.http.paths"), "");
    }
    for (index, path) in http.paths.iter().enumerate() {
        validate_path(path, &format!("{field}.http.paths[{index}]"), errors);
    }
}

fn validate_path(path: &HTTPIngressPath, field: &str, errors: &mut Errors) {
    let text = path.path.as_deref().unwrap_or_default();
    let at = format!("{field}.path");
    match path.path_type.as_str() {
        "" => {
            return errors.required(format_args!("{field}.pathType"), "pathType must be specified");
        }
        "Exact" | "Prefix" => {
            if !text.starts_with('/') {
                errors.invalid(&at, text, "must be an absolute path");
            }
            for bad in BAD_SEQUENCES.iter().filter(|bad| text.contains(**bad)) {
                errors.invalid(&at, text, format_args!("must not contain '{bad}'"));
            }
            for bad in BAD_SUFFIXES.iter().filter(|bad| text.ends_with(**bad)) {
                errors.invalid(&at, text, format_args!("cannot end with '{bad}'"));
            }
        }
        // The controller gives such a path its meaning, so nothing more can be checked.
        "ImplementationSpecific" => {
            if !text.is_empty() && !text.starts_with('/') {
                errors.invalid(&at, text, "must be an absolute path");
            }
        }
        other => errors.unsupported(format_args!("{field}.pathType"), other, &PATH_TYPES),
    }

    validate_backend(&path.backend, &format!("{field}.backend"), errors);
}

fn validate_backend(backend: &IngressBackend, field: &str, errors: &mut Errors) {
    match (&backend.service, &backend.resource) {
        (Some(_), Some(_)) => {
            errors.invalid(field, "", "cannot set both resource and service backends");
        }
        (None, Some(resource)) => {
            let group = resource.api_group.as_deref();
            let field = format!("{field}.resource");
            validate_reference(group, &resource.kind, &resource.name, &field, errors);
        }
        (None, None) => errors.invalid(field, "", "resource or service backend is required"),
        (Some(service), None) => {
            let at = format!("{field}.service.name");
            errors.required_name(at, &service.name, names::dns1123_label);
            validate_port(service.port.as_ref(), field, errors);
        }
    }
}

fn validate_reference(
    group: Option<&str>,
    kind: &str,
    name: &str,
    field: &str,
    errors: &mut Errors,
) {
    if let Some(group) = group {
        let messages = names::dns1123_subdomain(group);
        errors.all_invalid(format_args!("{field}.apiGroup"), group, messages);
    }
    errors.required_name(format_args!("{field}.kind"), kind, names::path_segment_name);
    errors.required_name(format_args!("{field}.name"), name, names::path_segment_name);
}

fn validate_port(port: Option<&ServiceBackendPort>, field: &str, errors: &mut Errors) {
    // Zero and the empty name count as unset, as in Go.
    let number = port.and_then(|port| port.number).filter(|number| *number != 0);
    let name = port.and_then(|port| port.name.as_deref()).filter(|name| !name.is_empty());
    match (number, name) {
        (Some(_), Some(_)) => errors.invalid(field, "", "cannot set both port name & port number"),
        (None, None) => errors.required(field, "port name or number is required"),
        (Some(number), None) => {
            errors.port_number(format_args!("{field}.service.port.number"), number)
        }
        (None, Some(name)) => {
            errors.all_invalid(
                format_args!("{field}.service.port.name"),
                name,
                names::port_name(name),
            );
        }
    }
}

impl Strategy for IngressClass {
    has_generation!();

    fn set_defaults(&mut self) {
        if let Some(parameters) = self.spec.as_mut().and_then(|spec| spec.parameters.as_mut()) {
            parameters.scope.get_or_insert_with(|| "Cluster".into());
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = self.spec.clone().unwrap_or_default();
        let controller = spec.controller.unwrap_or_default();
        if controller.len() > CONTROLLER_LENGTH_MAX {
            errors.too_long("spec.controller", CONTROLLER_LENGTH_MAX);
        }
        validate_domain_prefixed_path(&controller, Path::new("spec.controller"), errors);

        let Some(parameters) = spec.parameters else { return };
        let group = parameters.api_group.as_deref();
        validate_reference(group, &parameters.kind, &parameters.name, "spec.parameters", errors);

        let field = "spec.parameters.namespace";
        match (parameters.scope.as_deref(), parameters.namespace.as_deref()) {
            (Some("Namespace"), None) => {
                errors.required(field, "`parameters.scope` is set to 'Namespace'");
            }
            (Some("Namespace"), Some(name)) => {
                errors.all_invalid(field, name, names::dns1123_label(name));
            }
            (Some("Cluster"), Some(_)) => {
                errors.forbidden(field, "`parameters.scope` is set to 'Cluster'");
            }
            (scope, _) => errors.one_of("spec.parameters.scope", scope, &["Cluster", "Namespace"]),
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let controller = self.spec.as_ref().and_then(|spec| spec.controller.as_ref());
        let before = old.spec.as_ref().and_then(|spec| spec.controller.as_ref());
        if controller != before {
            errors.invalid("spec.controller", json!(controller), "field is immutable");
        }
    }
}
