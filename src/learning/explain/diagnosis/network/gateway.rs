//! Examines GatewayClasses and Gateways: their controller, listeners and certificates.

use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;
use podlab_model::gateway::{
    GROUP, GatewayClassSpec, GatewaySpec, Listener, ReferenceGrantSpec, spec,
};
use podlab_model::suggest::closest;
use podlab_model::{Kind, Object, ObjectKey};
use serde_json::{Value, json};

use super::controller::TRAEFIK;
use super::objects::custom_kind;
use super::tls;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Health, Remedy};

findings! {
    enum Finding {
        "gateway-class-works" => ClassWorks { class: ObjectKey },
        "gateway-class-foreign" => Foreign { class: ObjectKey, controller: String },
        "gateway-class-use" => UseController { controller: &'static str },
        "gateway-works" => Works { gateway: ObjectKey, listeners: Vec<String>, routes: u64 },
        "gateway-unknown-class" => UnknownClass { gateway: ObjectKey, class: String },
        "gateway-use-class" => UseClass { class: String },
        "gateway-create-class" => CreateClass { controller: &'static str },
        "gateway-unserved" => Unserved { gateway: ObjectKey, class: ObjectKey },
        "gateway-port" => Port { gateway: ObjectKey, listener: String, port: u16, ports: Vec<String> },
        "gateway-use-port" => UsePort { port: u16 },
        "gateway-listener" => ListenerInvalid { gateway: ObjectKey, listener: String, message: String },
        "gateway-no-status" => NoStatus { object: ObjectKey },
        "grant-missing" => NoGrant { object: ObjectKey, own: String, target: ObjectKey, namespace: String },
        "grant-create" => CreateGrant { namespace: String },
    }
}

/// The kind of one of the API's resources, if it is installed.
pub(super) fn api_kind(cluster: &Cluster, plural: &str) -> Option<Kind> {
    custom_kind(cluster, &format!("{plural}.{GROUP}"))
}

pub(super) fn api_objects(cluster: &Cluster, plural: &str) -> Vec<Object> {
    api_kind(cluster, plural).map(|kind| cluster.objects(kind)).unwrap_or_default()
}

pub(super) fn examine_class(cluster: &Cluster, object: &Object) -> Verdict {
    let class = object.key();
    let controller = spec::<GatewayClassSpec>(object).controller_name;
    if controller == TRAEFIK.class {
        return TRAEFIK.absence(cluster).unwrap_or(Verdict::healthy(Finding::ClassWorks { class }));
    }

    let field = Field::new(&class, "/spec/controllerName");
    let verdict = Verdict::unwell(Finding::Foreign { class, controller });
    if !TRAEFIK.is_running(cluster) {
        return verdict.at_field(field);
    }
    let advice = Finding::UseController { controller: TRAEFIK.class };
    verdict.remedy(Remedy::set(advice, cluster, &field, TRAEFIK.class.into())).at_field(field)
}

pub(super) fn examine(cluster: &Cluster, object: &Object) -> Verdict {
    let listeners = spec::<GatewaySpec>(object).listeners;
    let problem = class_problem(cluster, object).or_else(|| {
        (0..listeners.len()).find_map(|index| listener_problem(cluster, object, index))
    });
    if let Some(problem) = problem {
        return problem;
    }

    let status = object.to_value()["status"].take();
    let Some(statuses) = status["listeners"].as_array() else { return awaiting_status(object) };
    let finding = Finding::Works {
        gateway: object.key(),
        listeners: listeners.iter().map(|it| format!("{} {}", it.protocol, it.port)).collect(),
        routes: statuses.iter().filter_map(|it| it["attachedRoutes"].as_u64()).sum(),
    };
    Verdict::healthy(finding).note_if(TRAEFIK.address_note(cluster))
}

pub(super) fn awaiting_status(object: &Object) -> Verdict {
    Verdict::progressing(Finding::NoStatus { object: object.key() })
}

pub(super) fn class_problem(cluster: &Cluster, object: &Object) -> Option<Verdict> {
    let gateway = object.key();
    let name = spec::<GatewaySpec>(object).gateway_class_name;
    let classes = api_objects(cluster, "gatewayclasses");
    if let Some(class) = classes.iter().find(|class| class.name() == name) {
        let verdict = examine_class(cluster, class);
        let step = Verdict::unwell(Finding::Unserved { gateway, class: class.key() });
        return (verdict.health != Health::Healthy).then(|| step.followed_by(class.key(), verdict));
    }

    let field = Field::new(&gateway, "/spec/gatewayClassName");
    let near = closest(&name, classes.iter().map(Object::name));
    let remedy = match near.or(classes.first().map(Object::name)) {
        Some(it) => {
            Remedy::set(Finding::UseClass { class: it.to_owned() }, cluster, &field, it.into())
        }
        None => Remedy::advice(Finding::CreateClass { controller: TRAEFIK.class }),
    };

    let missing = api_kind(cluster, "gatewayclasses").map(|kind| ObjectKey::new(kind, "", &*name));
    let verdict = Verdict::unwell(Finding::UnknownClass { gateway, class: name }).remedy(remedy);
    Some(match missing.filter(|class| Culprit::deletion(cluster, class).is_some()) {
        Some(deleted) => verdict.because_of(deleted),
        None => verdict.at_field(field),
    })
}

pub(super) fn listener_problem(
    cluster: &Cluster,
    object: &Object,
    index: usize,
) -> Option<Verdict> {
    let gateway = object.key();
    let listener = spec::<GatewaySpec>(object).listeners.into_iter().nth(index)?;
    let field = Field::new(&gateway, format!("/spec/listeners/{index}"));
    if let Some(problem) = certificate_problem(cluster, &listener, &field) {
        return Some(problem);
    }

    let status = object.to_value()["status"]["listeners"][index].take();
    let condition = status["conditions"]
        .as_array()?
        .iter()
        .find(|condition| (condition["type"] == "Conflicted") == (condition["status"] == "True"))?;
    if condition["reason"] == "PortUnavailable" {
        return Some(unavailable_port(cluster, listener, field.child("port")));
    }

    let message = condition["message"].as_str().unwrap_or_default().to_owned();
    let finding = Finding::ListenerInvalid { gateway, listener: listener.name, message };
    Some(Verdict::unwell(finding).at_field(field))
}

fn unavailable_port(cluster: &Cluster, listener: Listener, field: Field) -> Verdict {
    let open = TRAEFIK.ports(cluster);
    let usual = if listener.protocol == "HTTPS" { 443 } else { 80 };
    let verdict = Verdict::unwell(Finding::Port {
        gateway: field.object.clone(),
        listener: listener.name,
        port: listener.port,
        ports: open.iter().map(u16::to_string).collect(),
    });

    let Some(port) = super::socket::likeliest(&open, usual) else { return verdict.at_field(field) };
    verdict
        .remedy(Remedy::set(Finding::UsePort { port }, cluster, &field, port.into()))
        .at_field(field)
}

/// What is wrong with the certificate that a Gateway has for a host.
pub(super) fn certificate_for(cluster: &Cluster, object: &Object, host: &str) -> Option<Verdict> {
    let mut listeners = spec::<GatewaySpec>(object).listeners.into_iter().enumerate();
    listeners.find_map(|(index, listener)| {
        let own = listener.hostname.as_deref().unwrap_or("*");
        let covers = own == host || own.strip_prefix('*').is_some_and(|it| host.ends_with(it));
        let field = Field::new(&object.key(), format!("/spec/listeners/{index}"));
        let asked = Listener { hostname: Some(host.to_owned()), ..listener };
        covers.then(|| certificate_problem(cluster, &asked, &field))?
    })
}

fn certificate_problem(cluster: &Cluster, listener: &Listener, field: &Field) -> Option<Verdict> {
    let gateway = &field.object;
    let references = &listener.tls.as_ref()?.certificate_refs;
    // Of several certificates, or under a wildcard, each need only fit some of the hosts.
    let host = listener.hostname.iter().filter(|it| references.len() == 1 && !it.starts_with('*'));
    let hosts: Vec<String> = host.cloned().collect();

    references.iter().enumerate().find_map(|(index, reference)| {
        let namespace = reference.namespace.as_deref().unwrap_or(&gateway.namespace);
        let secret = tls::secret_key(namespace, &reference.name);
        let own = Field::new(gateway, format!("{}/tls/certificateRefs/{index}", field.pointer));
        grant_problem(cluster, own.child("namespace"), &secret)
            .or_else(|| tls::secret_problem(cluster, own.child("name"), &secret, &hosts))
    })
}

/// A reference into another namespace needs a ReferenceGrant there.
pub(super) fn grant_problem(
    cluster: &Cluster,
    reference: Field,
    target: &ObjectKey,
) -> Option<Verdict> {
    let from = reference.object.clone();
    if from.namespace == target.namespace {
        return None;
    }

    let grants = api_objects(cluster, "referencegrants");
    let mut there = grants.iter().filter(|grant| *grant.namespace() == *target.namespace);
    if there.any(|grant| permits(&spec(grant), &from, target)) {
        return None;
    }

    let namespace = target.namespace.to_string();
    let advice = Finding::CreateGrant { namespace: namespace.clone() };
    let remedy = match api_kind(cluster, "referencegrants") {
        Some(kind) => {
            let manifest = grant_manifest(kind, &from, target).to_string();
            Remedy::commands(advice, format!("echo {} | kubectl apply -f -", quoted(&manifest)))
        }
        None => Remedy::advice(advice),
    };

    let own = from.namespace.to_string();
    let finding = Finding::NoGrant { object: from, own, target: target.clone(), namespace };
    Some(Verdict::unwell(finding).at_field(reference).remedy(remedy))
}

fn permits(grant: &ReferenceGrantSpec, from: &ObjectKey, target: &ObjectKey) -> bool {
    let names_source = grant.from.iter().any(|source| {
        source.group.as_deref() == Some(GROUP)
            && source.kind.as_deref() == Some(from.kind.name())
            && source.namespace.as_deref() == Some(&*from.namespace)
    });
    names_source
        && grant.to.iter().any(|to| {
            to.kind.as_deref() == Some(target.kind.name())
                && (to.name.is_empty() || *to.name == *target.name)
        })
}

fn grant_manifest(kind: Kind, from: &ObjectKey, target: &ObjectKey) -> Value {
    let name = format!("{}-to-{}", from.namespace, target.name);
    json!({
        "apiVersion": kind.api_version(),
        "kind": "ReferenceGrant",
        "metadata": {"name": name, "namespace": &*target.namespace},
        "spec": {
            "from": [{"group": GROUP, "kind": from.kind.name(), "namespace": &*from.namespace}],
            "to": [{"group": "", "kind": target.kind.name(), "name": &*target.name}],
        },
    })
}
