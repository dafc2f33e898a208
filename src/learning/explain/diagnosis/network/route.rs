//! Examines an HTTPRoute: whether its Gateways take it, and whether its backends can be used.

use podlab_cluster::Cluster;
use podlab_model::gateway::{GatewaySpec, HttpRouteRule, HttpRouteSpec, Listener, Reference, spec};
use podlab_model::metav1::IntOrString;
use podlab_model::selector::format_typed;
use podlab_model::suggest::closest;
use podlab_model::{Kind, Object, ObjectKey};
use serde_json::{Value, json};

use super::backend::Backend;
use super::gateway;
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::lookup::near_miss;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy};

findings! {
    enum Finding {
        "route-works" => Works { route: ObjectKey, gateways: Vec<String>, rules: Vec<String> },
        "route-no-parent" => NoParent { route: ObjectKey },
        "route-unknown-parent" => UnknownParent { route: ObjectKey, gateway: ObjectKey, namespace: String },
        "route-use-parent" => UseParent { gateway: ObjectKey, namespace: String },
        "route-parent-step" => ParentStep { route: ObjectKey, gateway: ObjectKey },
        "route-no-listener" => NoListener { route: ObjectKey, gateway: ObjectKey, wanted: String, listeners: Vec<String> },
        "route-use-listener" => UseListener { listener: String },
        "route-not-allowed" => NotAllowed { route: ObjectKey, namespace: String, gateway: ObjectKey, listener: String, from: String, selector: String },
        "route-allow" => Allow { namespace: String },
        "route-label-namespace" => LabelNamespace { namespace: String },
        "route-other-hosts" => OtherHosts { route: ObjectKey, hosts: Vec<String>, gateway: ObjectKey, host: String },
        "route-use-host" => UseHost { host: String },
        "route-no-backend" => NoBackend { route: ObjectKey },
        "route-refused" => Refused { route: ObjectKey, reason: String, message: String },
    }
}

/// A route and one of the Gateways that it names.
struct Attachment<'a> {
    cluster: &'a Cluster,
    route: &'a Object,
    parent: &'a Reference,
    field: Field,
}

pub(super) fn examine(cluster: &Cluster, route: &Object) -> Verdict {
    let problem = parent_problem(cluster, route).or_else(|| backend_problem(cluster, route, &[]));
    if let Some(problem) = problem {
        return problem;
    }

    // Whatever else the controller objects to.
    let parents = route.to_value()["status"]["parents"].take();
    let conditions = parents.as_array().into_iter().flatten().map(|it| &it["conditions"]);
    let mut conditions = conditions.filter_map(Value::as_array).flatten();
    if let Some(condition) = conditions.find(|condition| condition["status"] == "False") {
        let [reason, message] = ["reason", "message"]
            .map(|name| condition[name].as_str().unwrap_or_default().to_owned());
        return Verdict::unwell(Finding::Refused { route: route.key(), reason, message });
    }

    let backends = backends_of(route).into_iter();
    Verdict::healthy(Finding::Works {
        route: route.key(),
        gateways: spec::<HttpRouteSpec>(route).parent_refs.into_iter().map(|it| it.name).collect(),
        rules: backends.map(|it| format!("{} → {}", it.rule, it.service.name)).collect(),
    })
}

pub(super) fn parent_problem(cluster: &Cluster, route: &Object) -> Option<Verdict> {
    let key = route.key();
    let parents = spec::<HttpRouteSpec>(route).parent_refs;
    if parents.is_empty() {
        let field = Field::new(&key, "/spec/parentRefs");
        return Some(Verdict::unwell(Finding::NoParent { route: key }).at_field(field));
    }

    parents.iter().enumerate().find_map(|(index, parent)| {
        let field = Field::new(&key, format!("/spec/parentRefs/{index}"));
        Attachment { cluster, route, parent, field }.problem()
    })
}

/// Of the backends with these names, or of all.
pub(super) fn backend_problem(
    cluster: &Cluster,
    route: &Object,
    names: &[String],
) -> Option<Verdict> {
    let mut backends = backends_of(route);
    backends.retain(|it| names.is_empty() || names.iter().any(|name| **name == *it.service.name));
    let problem = backends.iter().find_map(|backend| {
        let reference = backend.name_field.pointer.replace("/name", "/namespace");
        gateway::grant_problem(cluster, Field::new(&route.key(), reference), &backend.service)
            .or_else(|| backend.problem(cluster))
    });
    problem.or_else(|| names.is_empty().then(|| rule_without_backend(route))?)
}

/// A route without rules gets such a rule as its default.
fn rule_without_backend(route: &Object) -> Option<Verdict> {
    let leads_nowhere =
        |rule: &Value| rule["backendRefs"][0].is_null() && rule["filters"][0].is_null();
    let index = route.to_value()["spec"]["rules"].as_array()?.iter().position(leads_nowhere)?;
    let field = Field::new(&route.key(), format!("/spec/rules/{index}/backendRefs"));
    Some(Verdict::unwell(Finding::NoBackend { route: route.key() }).at_field(field))
}

/// The paths that a rule takes.
pub(super) fn paths_of(rule: &HttpRouteRule) -> Vec<&str> {
    let paths = rule.matches.iter().map(|it| it.path.as_ref().map_or("/", |path| &path.value));
    if rule.matches.is_empty() { vec!["/"] } else { paths.collect() }
}

fn backends_of(route: &Object) -> Vec<Backend> {
    let key = route.key();
    let route_spec: HttpRouteSpec = spec(route);
    let host = route_spec.hostnames.first().map_or("*", String::as_str);

    let mut backends = Vec::new();
    for (index, rule) in route_spec.rules.iter().enumerate() {
        for (at, backend) in rule.backend_refs.iter().enumerate() {
            let Reference { kind, namespace, name, port, .. } = &backend.to;
            if backend.weight == 0 || kind.as_deref().is_some_and(|kind| kind != "Service") {
                continue;
            }

            let field = Field::new(&key, format!("/spec/rules/{index}/backendRefs/{at}"));
            let namespace = namespace.as_deref().unwrap_or(&key.namespace);
            backends.push(Backend {
                rule: format!("{host}{}", paths_of(rule)[0]),
                service: ObjectKey::new(Kind::Service, namespace, &**name),
                port: IntOrString::Int(port.unwrap_or_default().into()),
                name_field: field.child("name"),
                port_field: field.child("port"),
            });
        }
    }
    backends
}

impl Attachment<'_> {
    fn problem(&self) -> Option<Verdict> {
        let namespace = self.parent.namespace.as_deref().unwrap_or(self.route.namespace());
        let kind = gateway::api_kind(self.cluster, "gateways")?;
        let key = ObjectKey::new(kind, namespace, &*self.parent.name);
        let Some(object) = self.cluster.object(&key) else { return Some(self.missing(key)) };

        let step =
            Verdict::unwell(Finding::ParentStep { route: self.route.key(), gateway: key.clone() });
        if let Some(problem) = gateway::class_problem(self.cluster, &object) {
            return Some(step.followed_by(key, problem));
        }

        let listeners = spec::<GatewaySpec>(&object).listeners;
        let Some(index) = listeners.iter().position(|listener| self.names(listener)) else {
            return Some(self.unknown_listener(key, &listeners));
        };

        let Some(accepted) = self.accepted_condition() else {
            return Some(gateway::awaiting_status(self.route));
        };
        match accepted["reason"].as_str() {
            _ if accepted["status"] == "True" => None,
            Some("NotAllowedByListeners") => Some(self.not_allowed(key, index, &listeners[index])),
            Some("NoMatchingListenerHostname") => Some(self.other_hosts(key, &listeners[index])),
            _ => Some(
                step.followed_by(key, gateway::listener_problem(self.cluster, &object, index)?),
            ),
        }
    }

    fn names(&self, listener: &Listener) -> bool {
        self.parent.section_name.as_ref().is_none_or(|name| *name == listener.name)
            && self.parent.port.is_none_or(|port| port == listener.port)
    }

    fn accepted_condition(&self) -> Option<Value> {
        let reference = self.field.value(self.cluster)?;
        let parents = self.route.to_value()["status"]["parents"].take();
        let own = parents.as_array()?.iter().find(|entry| entry["parentRef"] == reference)?;
        own["conditions"].as_array()?.iter().find(|it| it["type"] == "Accepted").cloned()
    }

    fn missing(&self, key: ObjectKey) -> Verdict {
        let verdict = Verdict::unwell(Finding::UnknownParent {
            route: self.route.key(),
            gateway: key.clone(),
            namespace: key.namespace.to_string(),
        });
        if Culprit::deletion(self.cluster, &key).is_some() {
            return verdict.because_of(key);
        }
        let Some(near) = near_miss(self.cluster, &key) else {
            return verdict.at_field(self.field.child("name"));
        };

        let (field, value, note) = match near.namespace == key.namespace {
            true => (self.field.child("name"), &near.name, near_note(self.cluster, &key)),
            false => (self.field.child("namespace"), &near.namespace, None),
        };
        let advice =
            Finding::UseParent { gateway: near.clone(), namespace: near.namespace.to_string() };
        let remedy = Remedy::set(advice, self.cluster, &field, Value::from(&**value));
        verdict.note_if(note).at_field(field).remedy(remedy)
    }

    fn unknown_listener(&self, gateway: ObjectKey, listeners: &[Listener]) -> Verdict {
        let port = self.parent.port.unwrap_or_default().to_string();
        let verdict = Verdict::unwell(Finding::NoListener {
            route: self.route.key(),
            gateway,
            wanted: self.parent.section_name.clone().unwrap_or(port),
            listeners: listeners.iter().map(|it| format!("{} ({})", it.name, it.port)).collect(),
        });

        let Some(wanted) = &self.parent.section_name else {
            return verdict.at_field(self.field.child("port"));
        };
        let field = self.field.child("sectionName");
        let mut names = listeners.iter().map(|listener| listener.name.as_str());
        let Some(name) = closest(wanted, names.clone()).or(names.next()) else { return verdict };
        let advice = Finding::UseListener { listener: name.to_owned() };
        verdict.remedy(Remedy::set(advice, self.cluster, &field, name.into())).at_field(field)
    }

    fn not_allowed(&self, gateway: ObjectKey, index: usize, listener: &Listener) -> Verdict {
        let namespace = self.route.namespace().to_owned();
        let allowed = &listener.allowed_routes;
        let is_other_kind = !matches!(&*listener.protocol, "HTTP" | "HTTPS")
            || !allowed.kinds.is_empty()
                && allowed.kinds.iter().all(|it| it.kind.as_deref() != Some("HTTPRoute"));
        let from = allowed.namespaces.from.as_deref().unwrap_or("Same");

        let field = Field::new(&gateway, format!("/spec/listeners/{index}/allowedRoutes"));
        let selector = allowed.namespaces.selector.as_ref();
        let verdict = Verdict::unwell(Finding::NotAllowed {
            route: self.route.key(),
            namespace: namespace.clone(),
            gateway: gateway.clone(),
            listener: listener.name.clone(),
            from: if is_other_kind { "kinds" } else { from }.to_owned(),
            selector: format_typed(selector),
        });
        if is_other_kind {
            return verdict.at_field(field);
        }

        let field = field.child("namespaces");
        let remedy = match selector.and_then(|selector| selector.match_labels.as_ref()) {
            Some(labels) if from == "Selector" => {
                let pairs: Vec<String> =
                    labels.iter().map(|(key, it)| format!("{key}={it}")).collect();
                let command =
                    format!("kubectl label namespace {namespace} {} --overwrite", pairs.join(" "));
                Remedy::commands(Finding::LabelNamespace { namespace }, command)
            }
            _ => {
                let names = [&*gateway.namespace, &*namespace];
                let wanted = json!({"key": "kubernetes.io/metadata.name", "operator": "In", "values": names});
                let value = json!({"from": "Selector", "selector": {"matchExpressions": [wanted]}});
                Remedy::set(Finding::Allow { namespace }, self.cluster, &field, value)
            }
        };
        verdict.at_field(field).remedy(remedy)
    }

    fn other_hosts(&self, gateway: ObjectKey, listener: &Listener) -> Verdict {
        let route = self.route.key();
        let field = Field::new(&route, "/spec/hostnames");
        let host = listener.hostname.clone().unwrap_or_default();
        let hosts = spec::<HttpRouteSpec>(self.route).hostnames;

        let advice = Finding::UseHost { host: host.clone() };
        let remedy = match host.starts_with('*') {
            true => Remedy::advice(advice),
            false => Remedy::set(advice, self.cluster, &field, json!([host])),
        };
        Verdict::unwell(Finding::OtherHosts { route, hosts, gateway, host })
            .at_field(field)
            .remedy(remedy)
    }
}
