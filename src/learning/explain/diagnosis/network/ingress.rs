//! Examines an Ingress: its class and controller, its backends, its certificates and its rivals.

use podlab_cluster::Cluster;
use podlab_model::metav1::IntOrString;
use podlab_model::networking::{Ingress, IngressBackend, IngressClass};
use podlab_model::suggest::closest;
use podlab_model::{Kind, Meta, Object, ObjectKey, well_known};

use super::backend::Backend;
use super::controller::{Controller, INGRESS_CONTROLLERS};
use super::tls;
use crate::diagnosis::lookup::{in_namespace, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy};

findings! {
    enum Finding {
        "ingress-works" => Works { ingress: ObjectKey, controller: &'static str, rules: Vec<String> },
        "ingress-no-class" => NoClass { ingress: ObjectKey },
        "ingress-unknown-class" => UnknownClass { ingress: ObjectKey, class: String },
        "ingress-classes" => Classes { classes: Vec<String> },
        "ingress-use-class" => UseClass { class: String },
        "ingress-install" => Install {},
        "ingress-unserved" => Unserved { ingress: ObjectKey, class: ObjectKey },
        "ingress-class-works" => ClassWorks { class: ObjectKey, controller: &'static str },
        "ingress-class-foreign" => Foreign { class: ObjectKey, controller: String },
        "ingress-class-near" => NearController { controller: String },
        "ingress-shadowed" => Shadowed { ingress: ObjectKey, rule: String, older: ObjectKey, namespace: String },
        "ingress-settle" => Settle {},
    }
}

/// Source: ingress-nginx, "Annotations", "Canary".
const CANARY_ANNOTATION: &str = "nginx.ingress.kubernetes.io/canary";

pub(super) fn examine(cluster: &Cluster, object: &Object) -> Verdict {
    let ingress = object.get::<Ingress>().expect("only Ingresses come here");
    let controller = match controller_of(cluster, ingress) {
        Ok(controller) => controller,
        Err(problem) => return *problem,
    };

    let backends = backends_of(ingress);
    let problem = shadowed(cluster, ingress)
        .or_else(|| backends.iter().find_map(|backend| backend.problem(cluster)))
        .or_else(|| tls_problem(cluster, ingress));
    problem.unwrap_or_else(|| {
        let rules =
            backends.iter().map(|it| format!("{} → {}", it.rule, it.service.name)).collect();
        let finding = Finding::Works { ingress: object.key(), controller: controller.name, rules };
        Verdict::healthy(finding).note_if(controller.address_note(cluster))
    })
}

pub(super) fn examine_class(cluster: &Cluster, object: &Object) -> Verdict {
    let class = object.get::<IngressClass>().expect("only IngressClasses come here");
    match running_controller(cluster, class) {
        Ok(it) => {
            Verdict::healthy(Finding::ClassWorks { class: object.key(), controller: it.name })
        }
        Err(problem) => *problem,
    }
}

fn running_controller(cluster: &Cluster, class: &IngressClass) -> Result<Controller, Box<Verdict>> {
    let named = class.spec.as_ref().and_then(|spec| spec.controller.clone()).unwrap_or_default();
    if let Some(controller) = INGRESS_CONTROLLERS.into_iter().find(|it| it.class == named) {
        return controller.absence(cluster).map_or(Ok(controller), |absence| Err(absence.into()));
    }

    let key = ObjectKey::new(Kind::IngressClass, "", class.metadata.name());
    let near = closest(&named, INGRESS_CONTROLLERS.map(|it| it.class)).map(str::to_owned);
    let verdict = Verdict::unwell(Finding::Foreign { class: key.clone(), controller: named })
        .note_if(near.map(|controller| Finding::NearController { controller }))
        .at_field(Field::new(&key, "/spec/controller"));
    Err(verdict.into())
}

fn key_of(ingress: &Ingress) -> ObjectKey {
    ObjectKey::new(Kind::Ingress, ingress.metadata.namespace(), ingress.metadata.name())
}

fn class_name(ingress: &Ingress) -> Option<&str> {
    let named = ingress.spec.as_ref().and_then(|spec| spec.ingress_class_name.as_deref());
    named.or_else(|| ingress.metadata.annotation(well_known::INGRESS_CLASS_ANNOTATION))
}

/// The controller that serves an Ingress, or why none does.
pub(super) fn controller_of(
    cluster: &Cluster,
    ingress: &Ingress,
) -> Result<Controller, Box<Verdict>> {
    let key = key_of(ingress);
    let name = class_name(ingress);
    if let Some(class) = name.and_then(|name| read::<IngressClass>(cluster, "", name)) {
        let class_key = ObjectKey::new(Kind::IngressClass, "", class.metadata.name());
        let step = Verdict::unwell(Finding::Unserved { ingress: key, class: class_key.clone() });
        return running_controller(cluster, &class)
            .map_err(|problem| step.followed_by(class_key, *problem).into());
    }

    let is_annotated = ingress.metadata.annotation(well_known::INGRESS_CLASS_ANNOTATION).is_some();
    let field = match is_annotated {
        true => {
            Field::new(&key, "/metadata/annotations").child(well_known::INGRESS_CLASS_ANNOTATION)
        }
        false => Field::new(&key, "/spec/ingressClassName"),
    };
    let finding = match name {
        Some(name) => Finding::UnknownClass { ingress: key, class: name.to_owned() },
        None => Finding::NoClass { ingress: key },
    };

    let missing = name.map(|name| ObjectKey::new(Kind::IngressClass, "", name));
    let verdict = match missing.filter(|class| Culprit::deletion(cluster, class).is_some()) {
        Some(deleted) => Verdict::unwell(finding).because_of(deleted),
        None => Verdict::unwell(finding).at_field(field.clone()),
    };

    let all = cluster.all::<IngressClass>();
    let classes: Vec<String> = all.iter().map(|class| class.metadata.name().to_owned()).collect();
    let served = all.iter().filter(|class| running_controller(cluster, class).is_ok());
    let served: Vec<&str> = served.map(|class| class.metadata.name()).collect();
    let near = closest(name.unwrap_or_default(), served.iter().copied());
    let remedy = match near.or(served.first().copied()) {
        Some(it) => {
            Remedy::set(Finding::UseClass { class: it.to_owned() }, cluster, &field, it.into())
        }
        None => Remedy::advice(Finding::Install {}),
    };
    let note = (!classes.is_empty()).then_some(Finding::Classes { classes });
    Err(verdict.note_if(note).remedy(remedy).into())
}

/// A path of a rule.
pub(super) struct Rule<'a> {
    /// Empty for all hosts.
    pub(super) host: &'a str,
    pub(super) path: &'a str,
    pub(super) path_type: &'a str,
    /// The rule's place in the list of hosts.
    pub(super) index: usize,
    pub(super) field: Field,
    backend: &'a IngressBackend,
}

impl Rule<'_> {
    /// `shop.example/cart`, or `*/cart`.
    pub(super) fn text(&self) -> String {
        format!("{}{}", if self.host.is_empty() { "*" } else { self.host }, self.path)
    }
}

pub(super) fn rules_of(ingress: &Ingress) -> Vec<Rule<'_>> {
    let key = key_of(ingress);
    let hosts = ingress.spec.iter().flat_map(|spec| spec.rules.iter().flatten());
    let mut rules = Vec::new();
    for (index, rule) in hosts.enumerate() {
        for (at, path) in rule.http.iter().flat_map(|http| &http.paths).enumerate() {
            rules.push(Rule {
                host: rule.host.as_deref().unwrap_or_default(),
                path: path.path.as_deref().unwrap_or("/"),
                path_type: &path.path_type,
                index,
                field: Field::new(&key, format!("/spec/rules/{index}/http/paths/{at}")),
                backend: &path.backend,
            });
        }
    }
    rules
}

pub(super) fn backends_of(ingress: &Ingress) -> Vec<Backend> {
    let rules = rules_of(ingress);
    let of_rules =
        rules.iter().map(|rule| (rule.text(), rule.field.child("backend"), rule.backend));
    let default = ingress.spec.as_ref().and_then(|spec| spec.default_backend.as_ref());
    let field = Field::new(&key_of(ingress), "/spec/defaultBackend");
    let all = of_rules.chain(default.map(|backend| ("*".to_owned(), field, backend)));

    let backends = all.filter_map(|(rule, field, backend)| {
        let service = backend.service.as_ref()?;
        let port = service.port.as_ref()?;
        let name = port.name.clone().filter(|name| !name.is_empty());
        Some(Backend {
            rule,
            service: ObjectKey::new(Kind::Service, ingress.metadata.namespace(), &*service.name),
            port: name
                .map_or(IntOrString::Int(port.number.unwrap_or_default()), IntOrString::String),
            name_field: field.child("service").child("name"),
            port_field: field.child("service").child("port"),
        })
    });
    backends.collect()
}

pub(super) fn tls_problem(cluster: &Cluster, ingress: &Ingress) -> Option<Verdict> {
    let key = key_of(ingress);
    let entries = ingress.spec.iter().flat_map(|spec| spec.tls.iter().flatten());
    entries.enumerate().find_map(|(index, entry)| {
        let secret = tls::secret_key(&key.namespace, entry.secret_name.as_ref()?);
        let field = Field::new(&key, format!("/spec/tls/{index}/secretName"));
        tls::secret_problem(cluster, field, &secret, entry.hosts.as_deref().unwrap_or_default())
    })
}

/// Of two equal rules, that of the older Ingress is used.
fn shadowed(cluster: &Cluster, ingress: &Ingress) -> Option<Verdict> {
    if is_canary(ingress) {
        return None;
    }

    let own = rules_of(ingress);
    let all = cluster.all::<Ingress>();
    let mut rivals = all.iter().filter(|other| {
        age_order(other) < age_order(ingress)
            && class_name(other) == class_name(ingress)
            && !is_canary(other)
    });
    rivals.find_map(|older| {
        let theirs = rules_of(older);
        let rule = own.iter().find(|rule| {
            theirs.iter().any(|it| {
                (it.host, it.path, it.path_type) == (rule.host, rule.path, rule.path_type)
            })
        })?;
        let finding = Finding::Shadowed {
            ingress: key_of(ingress),
            rule: rule.text(),
            older: key_of(older),
            namespace: older.metadata.namespace().to_owned(),
        };
        let verdict = Verdict::unwell(finding).at_field(rule.field.child("path"));
        Some(verdict.remedy(Remedy::advice(Finding::Settle {})))
    })
}

/// The problem of a canary Ingress that takes a share of this one's requests.
pub(super) fn canary_problem(cluster: &Cluster, main: &Ingress) -> Option<Verdict> {
    let rules: Vec<String> = rules_of(main).iter().map(Rule::text).collect();
    let all = in_namespace::<Ingress>(cluster, main.metadata.namespace());
    let backends =
        all.iter().filter(|other| is_canary(other)).flat_map(|canary| backends_of(canary));
    backends
        .filter(|backend| rules.contains(&backend.rule))
        .find_map(|backend| backend.problem(cluster))
}

fn is_canary(ingress: &Ingress) -> bool {
    ingress.metadata.annotation(CANARY_ANNOTATION) == Some("true")
}

fn age_order(ingress: &Ingress) -> (podlab_engine::SimTime, &str, &str) {
    let meta = &ingress.metadata;
    (meta.created_at(), meta.namespace(), meta.name())
}
