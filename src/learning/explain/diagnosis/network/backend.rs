//! The Service and the port to which an Ingress or a route sends requests.

use podlab_cluster::Cluster;
use podlab_model::ObjectKey;
use podlab_model::core::{Service, ServicePort};
use podlab_model::metav1::IntOrString;
use serde_json::{Value, json};

use super::objects::{gets_requests, port_text, ports_of, selected_pods};
use super::{service, target_port};
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::lookup::{near_miss, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Health, Remedy};

findings! {
    enum Finding {
        "backend-step" => Step { object: ObjectKey, rule: String, service: ObjectKey },
        "backend-missing" => Missing { object: ObjectKey, rule: String, service: ObjectKey },
        "backend-use-service" => UseService { service: ObjectKey },
        "backend-expose" => Expose { service: ObjectKey },
        "backend-no-port" => NoPort { object: ObjectKey, service: ObjectKey, port: String, ports: Vec<String> },
        "backend-target-port" => TargetPort { port: String },
        "backend-use-port" => UsePort { port: i32 },
    }
}

/// A reference to a port of a Service.
pub(super) struct Backend {
    /// The host and path that lead to it.
    pub(super) rule: String,
    pub(super) service: ObjectKey,
    pub(super) port: IntOrString,
    pub(super) name_field: Field,
    pub(super) port_field: Field,
}

impl Backend {
    pub(super) fn problem(&self, cluster: &Cluster) -> Option<Verdict> {
        let key = &self.service;
        let Some(service) = read::<Service>(cluster, &key.namespace, &key.name) else {
            return Some(self.missing(cluster));
        };

        let is_alias = service.spec.as_ref().is_some_and(|spec| spec.external_name.is_some());
        let port = ports_of(&service).iter().find(|port| self.names(port));
        if port.is_none() && !is_alias {
            return Some(self.unknown_port(cluster, &service));
        }

        // Another port of the Service is no concern of this rule.
        let mut ready = selected_pods(cluster, &service);
        ready.retain(|pod| gets_requests(&service, pod));
        let own = target_port::problem(cluster, &service, &ready, port.map(|port| port.port));
        let verdict = own.or_else(|| {
            let other_port = target_port::problem(cluster, &service, &ready, None);
            other_port.is_none().then(|| service::examine_backends(cluster, &service))
        })?;

        let object = self.name_field.object.clone();
        let step = Finding::Step { object, rule: self.rule.clone(), service: key.clone() };
        (verdict.health != Health::Healthy)
            .then(|| Verdict::unwell(step).followed_by(key.clone(), verdict))
    }

    fn names(&self, port: &ServicePort) -> bool {
        match &self.port {
            IntOrString::Int(number) => port.port == *number,
            IntOrString::String(name) => port.name.as_ref() == Some(name),
        }
    }

    fn missing(&self, cluster: &Cluster) -> Verdict {
        let key = &self.service;
        let object = self.name_field.object.clone();
        let finding = Finding::Missing { object, rule: self.rule.clone(), service: key.clone() };
        let mut verdict = Verdict::unwell(finding);

        if Culprit::deletion(cluster, key).is_some() {
            verdict = verdict.because_of(key.clone());
        } else {
            verdict = verdict.note_if(near_note(cluster, key)).at_field(self.name_field.clone());
            if let Some(near) = near_miss(cluster, key).filter(|it| it.namespace == key.namespace) {
                let name = Value::from(&*near.name);
                let advice = Finding::UseService { service: near };
                return verdict.remedy(Remedy::set(advice, cluster, &self.name_field, name));
            }
        }

        let IntOrString::Int(port) = self.port else { return verdict };
        let port = u16::try_from(port).ok();
        match port.and_then(|port| service::expose_command(cluster, key, port)) {
            Some(it) => {
                verdict.remedy(Remedy::commands(Finding::Expose { service: key.clone() }, it))
            }
            None => verdict,
        }
    }

    fn unknown_port(&self, cluster: &Cluster, service: &Service) -> Verdict {
        let ports = ports_of(service);
        let port = match &self.port {
            IntOrString::Int(number) => number.to_string(),
            IntOrString::String(name) => name.clone(),
        };
        let by_target = ports.iter().find(|it| it.target_port.as_ref() == Some(&self.port));
        let finding = Finding::NoPort {
            object: self.port_field.object.clone(),
            service: self.service.clone(),
            port: port.clone(),
            ports: ports.iter().map(port_text).collect(),
        };

        let verdict = Verdict::unwell(finding)
            .note_if(by_target.map(|_| Finding::TargetPort { port }))
            .at_field(self.port_field.clone());
        let Some(meant) = by_target.or(ports.first()) else { return verdict };
        let verdict = verdict.or_at(cluster, &Field::new(&self.service, "/spec/ports"));

        // An Ingress wraps the number, since it may give a name instead.
        let is_wrapped = self.port_field.value(cluster).is_some_and(|value| value.is_object());
        let value = if is_wrapped { json!({"number": meant.port}) } else { json!(meant.port) };
        let advice = Finding::UsePort { port: meant.port };
        verdict.remedy(Remedy::set(advice, cluster, &self.port_field, value))
    }
}
