//! The paths of an application's Ingresses, each as a request that it matches.

use regex_syntax::hir::{Class, Hir, HirKind};
use serde_json::Value;

use podlab_cluster::Cluster;
use podlab_model::well_known::INGRESS_CLASS_ANNOTATION;
use podlab_model::{Kind, Meta, Object, ObjectKey};

const ANNOTATION_PREFIX: &str = "nginx.ingress.kubernetes.io/";
/// With one of these, the controller wants credentials or a certain address, which podlab's clients
/// do not have, or it responds by itself.
const GUARDS: [&str; 9] = [
    "allowlist-source-range",
    "auth-tls-secret",
    "auth-type",
    "auth-url",
    "canary",
    "permanent-redirect",
    "ssl-passthrough",
    "temporal-redirect",
    "whitelist-source-range",
];
/// A repetition in a path is written out at most this often.
const REPETITIONS_MAX: u32 = 64;

/// A path of an Ingress, and the Service to which it leads.
pub(super) struct Route {
    pub(super) ingress: Object,
    pub(super) service: ObjectKey,
    /// `None` for a rule that takes all hosts.
    pub(super) host: Option<String>,
    pub(super) path: String,
}

impl Route {
    /// Whether a plain HTTP client without credentials is meant to get through.
    pub(super) fn is_public(&self) -> bool {
        let is_guarded = GUARDS
            .iter()
            .any(|name| annotation(&self.ingress, name).is_some_and(|value| value != "false"));
        !is_guarded
            && annotation(&self.ingress, "backend-protocol")
                .is_none_or(|protocol| protocol.eq_ignore_ascii_case("http"))
    }

    /// Whether it names its controller by the annotation that came before IngressClasses.
    pub(super) fn is_for_other_controller(&self) -> bool {
        self.ingress
            .meta()
            .annotation(INGRESS_CLASS_ANNOTATION)
            .is_some_and(|class| class != "nginx")
    }

    /// Whether the Ingress has TLS for its host, so that HTTP would only be redirected.
    pub(super) fn is_secure(&self) -> bool {
        let spec = &self.ingress.to_value()["spec"];
        let mut hosts = items(&spec["tls"]).flat_map(|entry| items(&entry["hosts"]));
        hosts.any(|host| host.as_str().map(sample_host) == self.host)
    }
}

pub(super) fn all(cluster: &Cluster) -> Vec<Route> {
    let mut routes = Vec::new();
    for ingress in cluster.objects(Kind::Ingress) {
        let spec = &ingress.to_value()["spec"];
        let has_patterns = annotation(&ingress, "use-regex") == Some("true")
            || annotation(&ingress, "rewrite-target").is_some();
        let mut add = |backend: &Value, host: Option<&str>, path: String| {
            let Some(name) = backend["service"]["name"].as_str() else { return };
            let service = ObjectKey::new(Kind::Service, ingress.namespace(), name);
            routes.push(Route {
                ingress: ingress.clone(),
                service,
                host: host.map(sample_host),
                path,
            });
        };

        for rule in items(&spec["rules"]) {
            for entry in items(&rule["http"]["paths"]) {
                let written = entry["path"].as_str().filter(|path| !path.is_empty()).unwrap_or("/");
                let path = if has_patterns { sample_path(written) } else { None };
                add(
                    &entry["backend"],
                    rule["host"].as_str(),
                    path.unwrap_or_else(|| written.to_owned()),
                );
            }
        }

        // Beside rules, the default backend gets only the requests that nobody has planned.
        if items(&spec["rules"]).next().is_none() {
            add(&spec["defaultBackend"], None, "/".to_owned());
        }
    }
    routes
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn annotation<'i>(ingress: &'i Object, name: &str) -> Option<&'i str> {
    ingress.meta().annotation(&format!("{ANNOTATION_PREFIX}{name}"))
}

fn sample_host(host: &str) -> String {
    host.replace('*', "www")
}

/// A short path that a regular expression matches. `None` for syntax that only PCRE has.
fn sample_path(pattern: &str) -> Option<String> {
    let mut path = String::new();
    write_sample(&regex_syntax::parse(pattern).ok()?, &mut path);
    Some(path)
}

fn write_sample(pattern: &Hir, path: &mut String) {
    match pattern.kind() {
        HirKind::Empty | HirKind::Look(_) | HirKind::Class(Class::Bytes(_)) => {}
        HirKind::Literal(literal) => path.push_str(&String::from_utf8_lossy(&literal.0)),
        HirKind::Class(Class::Unicode(class)) => {
            let contains = |letter: &char| {
                class.iter().any(|range| (range.start()..=range.end()).contains(letter))
            };
            path.extend(('a'..='z').chain('0'..='9').chain('!'..='~').find(contains));
        }
        HirKind::Repetition(repetition) => {
            let mut once = String::new();
            write_sample(&repetition.sub, &mut once);
            // Nested repetitions would otherwise multiply.
            let room = (REPETITIONS_MAX as usize).saturating_sub(once.len()).max(1);
            path.push_str(&once.repeat((repetition.min as usize).min(room)));
        }
        HirKind::Capture(capture) => write_sample(&capture.sub, path),
        HirKind::Concat(parts) => parts.iter().for_each(|part| write_sample(part, path)),
        HirKind::Alternation(options) => write_sample(&options[0], path),
    }
}

#[cfg(test)]
mod tests {
    use super::sample_path;

    #[test]
    fn a_pattern_gives_a_path_that_it_matches() {
        let cases = [
            ("/api(/|$)(.*)", "/api/"),
            ("/maps/(.+)", "/maps/a"),
            (r"/v[0-9]{2}/?", "/v00"),
            ("/(.*)", "/"),
        ];
        for (pattern, path) in cases {
            assert_eq!(sample_path(pattern).as_deref(), Some(path));
        }
    }
}
