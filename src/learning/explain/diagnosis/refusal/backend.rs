//! The Service by which the API server calls a webhook or an aggregated API.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_model::core::Service;
use podlab_model::discovery::EndpointSlice;
use podlab_model::{Kind, Meta, ObjectKey, well_known};
use serde_json::json;

use crate::diagnosis::any_object::near_note;
use crate::diagnosis::lookup::{in_namespace, near_miss, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy};

findings! {
    enum Finding {
        "called-service-missing" => Missing { caller: String, is_webhook: bool, service: ObjectKey, namespace: String },
        "called-service-lacks-port" => LacksPort { caller: String, is_webhook: bool, service: ObjectKey, port: i64, ports: Vec<String> },
        "called-service-not-ready" => NotReady { caller: String, is_webhook: bool, service: ObjectKey, namespace: String },
        "called-service-use" => Use { service: ObjectKey, namespace: String },
        "called-service-use-port" => UsePort { port: i32 },
    }
}

/// Source: `SetDefaults_ServiceReference`.
const DEFAULT_PORT: i64 = 443;

/// A reference to a Service, with `namespace`, `name` and `port`.
pub(in crate::diagnosis) struct Backend {
    /// The name of the webhook or the API.
    caller: String,
    reference: Field,
    pub(in crate::diagnosis) service: ObjectKey,
    port: i64,
}

impl Backend {
    /// `None` if the field is absent.
    pub(in crate::diagnosis) fn at(
        cluster: &Cluster,
        caller: &str,
        reference: Field,
    ) -> Option<Self> {
        let value = reference.value(cluster)?;
        let service =
            ObjectKey::new(Kind::Service, value["namespace"].as_str()?, value["name"].as_str()?);
        let port = value["port"].as_i64().unwrap_or(DEFAULT_PORT);
        Some(Self { caller: caller.to_owned(), reference, service, port })
    }

    fn is_webhook(&self) -> bool {
        self.reference.object.kind != Kind::APIService
    }

    pub(super) fn slices(&self, cluster: &Cluster) -> Vec<Arc<EndpointSlice>> {
        let mut slices = in_namespace::<EndpointSlice>(cluster, &self.service.namespace);
        let name = Some(&*self.service.name);
        slices.retain(|slice| slice.metadata.label(well_known::SERVICE_NAME_LABEL) == name);
        slices
    }

    /// One of the endpoints among which the API server would pick.
    pub(super) fn endpoint(&self, cluster: &Cluster) -> Option<SocketAddr> {
        let service = read::<Service>(cluster, &self.service.namespace, &self.service.name)?;
        let ports = service.spec.as_ref()?.ports.as_ref()?;
        let wanted = ports.iter().find(|port| i64::from(port.port) == self.port)?;
        let name = wanted.name.as_deref().unwrap_or_default();

        self.slices(cluster).iter().find_map(|slice| {
            let mut ports = slice.ports.iter().flatten();
            let port = ports.find(|port| port.name.as_deref().unwrap_or_default() == name)?.port?;
            let ready = slice.endpoints.iter().flatten().find(|endpoint| {
                endpoint.conditions.as_ref().is_none_or(|it| it.ready != Some(false))
            })?;
            let address: IpAddr = ready.addresses.first()?.parse().ok()?;
            Some(SocketAddr::new(address, u16::try_from(port).ok()?))
        })
    }

    /// Adds to a symptom why the Service cannot be called; `None` if it has an endpoint.
    pub(in crate::diagnosis) fn fault(
        &self,
        cluster: &Cluster,
        symptom: &Verdict,
    ) -> Option<Verdict> {
        if self.endpoint(cluster).is_some() {
            return None;
        }
        let Some(found) = read::<Service>(cluster, &self.service.namespace, &self.service.name)
        else {
            return Some(self.missing(cluster, symptom.clone()));
        };

        let caller = self.caller.clone();
        let service = self.service.clone();
        let about = self.reference.object.clone();
        let ports = found.spec.iter().flat_map(|spec| spec.ports.iter().flatten());
        let ports: Vec<i32> = ports.map(|port| port.port).collect();
        if ports.is_empty() || ports.iter().any(|port| i64::from(*port) == self.port) {
            let namespace = service.namespace.to_string();
            let finding =
                Finding::NotReady { caller, is_webhook: self.is_webhook(), service, namespace };
            return Some(symptom.clone().then(about, finding).because_of(self.service.clone()));
        }

        let field = self.reference.child("port");
        let remedy =
            Remedy::set(Finding::UsePort { port: ports[0] }, cluster, &field, json!(ports[0]));
        let ports = ports.iter().map(ToString::to_string).collect();
        let finding = Finding::LacksPort {
            caller,
            is_webhook: self.is_webhook(),
            service,
            port: self.port,
            ports,
        };
        Some(symptom.clone().then(about, finding).at_field(field).remedy(remedy))
    }

    fn missing(&self, cluster: &Cluster, symptom: Verdict) -> Verdict {
        let finding = Finding::Missing {
            caller: self.caller.clone(),
            is_webhook: self.is_webhook(),
            service: self.service.clone(),
            namespace: self.service.namespace.to_string(),
        };
        let verdict = symptom.then(self.reference.object.clone(), finding);
        if let Some(deletion) = Culprit::deletion(cluster, &self.service) {
            return verdict.rooted_in(deletion);
        }
        let Some(meant) = near_miss(cluster, &self.service) else {
            return verdict.at_field(self.reference.clone());
        };

        let (field, value, note) = if meant.namespace == self.service.namespace {
            (self.reference.child("name"), json!(*meant.name), near_note(cluster, &self.service))
        } else {
            (self.reference.child("namespace"), json!(*meant.namespace), None)
        };
        let advice = Finding::Use { namespace: meant.namespace.to_string(), service: meant };
        let remedy = Remedy::set(advice, cluster, &field, value);
        verdict.note_if(note).at_field(field).remedy(remedy)
    }
}
