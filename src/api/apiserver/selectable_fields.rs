//! The fields that a field selector may name, by kind, and their values.
//!
//! Source: the `AddFieldLabelConversionFunc`s of `pkg/apis/core/v1/conversion.go` and the
//! `ToSelectableFields` of each kind.

use std::borrow::Cow;

use podlab_model::core::Event;
use podlab_model::{Kind, Object, Pod};

const COMMON_FIELDS: &[&str] = &["metadata.name", "metadata.namespace"];

#[must_use]
pub(super) fn supported(kind: Kind) -> &'static [&'static str] {
    match kind {
        Kind::Pod => &[
            "metadata.name",
            "metadata.namespace",
            "spec.nodeName",
            "spec.restartPolicy",
            "spec.schedulerName",
            "spec.serviceAccountName",
            "spec.hostNetwork",
            "status.phase",
            "status.podIP",
            "status.podIPs",
            "status.nominatedNodeName",
        ],
        Kind::Node => &["metadata.name", "spec.unschedulable"],
        Kind::Event => &[
            "involvedObject.kind",
            "involvedObject.namespace",
            "involvedObject.name",
            "involvedObject.uid",
            "involvedObject.apiVersion",
            "involvedObject.resourceVersion",
            "involvedObject.fieldPath",
            "reason",
            "reportingComponent",
            "reportingController",
            "regarding.kind",
            "regarding.namespace",
            "regarding.name",
            "regarding.uid",
            "regarding.apiVersion",
            "regarding.resourceVersion",
            "regarding.fieldPath",
            "source",
            "type",
            "metadata.name",
            "metadata.namespace",
        ],
        Kind::Namespace => &["status.phase", "metadata.name"],
        Kind::Secret => &["type", "metadata.name", "metadata.namespace"],
        Kind::Service => &["metadata.namespace", "metadata.name", "spec.clusterIP", "spec.type"],
        Kind::CertificateSigningRequest => &["metadata.name", "spec.signerName"],
        Kind::Job => &["metadata.name", "metadata.namespace", "status.successful"],
        Kind::ResourceSlice => &["metadata.name", "spec.nodeName", "spec.driver"],
        Kind::Custom(kind) => &kind.definition().selectable_fields,
        Kind::ReplicaSet | Kind::ReplicationController => {
            &["metadata.name", "metadata.namespace", "status.replicas"]
        }
        Kind::PersistentVolume => &["metadata.name"],
        _ => COMMON_FIELDS,
    }
}

#[must_use]
pub(super) fn value<'o>(object: &'o Object, field: &str) -> Option<Cow<'o, str>> {
    match field {
        "metadata.name" => return Some(object.name().into()),
        "metadata.namespace" => return Some(object.namespace().into()),
        _ => {}
    }

    match object {
        Object::Pod(pod) => pod_field(pod, field),
        Object::Event(event) => event_field(event, field),
        Object::Node(node) if field == "spec.unschedulable" => {
            let unschedulable =
                node.spec.as_ref().is_some_and(|spec| spec.unschedulable == Some(true));
            Some(if unschedulable { "true" } else { "false" }.into())
        }
        Object::Namespace(namespace) if field == "status.phase" => {
            borrowed(&namespace.status.as_ref()?.phase)
        }
        Object::Secret(secret) if field == "type" => borrowed(&secret.type_),
        Object::Service(service) if field == "spec.clusterIP" => {
            borrowed(&service.spec.as_ref()?.cluster_ip)
        }
        Object::Service(service) if field == "spec.type" => borrowed(&service.spec.as_ref()?.type_),
        Object::CertificateSigningRequest(request) if field == "spec.signerName" => {
            Some(request.spec.signer_name.as_str().into())
        }
        Object::Job(job) if field == "status.successful" => {
            let succeeded = job.status.as_ref().and_then(|status| status.succeeded);
            Some(succeeded.unwrap_or(0).to_string().into())
        }
        Object::ResourceSlice(slice) if field == "spec.nodeName" => borrowed(&slice.spec.node_name),
        Object::ResourceSlice(slice) if field == "spec.driver" => {
            Some(slice.spec.driver.as_str().into())
        }
        Object::Custom(object) => {
            let value = object.get_path(field).filter(|value| !value.is_null())?;
            Some(value.as_str().map_or_else(|| value.to_string().into(), Cow::Borrowed))
        }
        Object::ReplicationController(controller) if field == "status.replicas" => {
            Some(controller.status.as_ref().map_or(0, |status| status.replicas).to_string().into())
        }
        Object::ReplicaSet(set) if field == "status.replicas" => {
            Some(set.status.as_ref().map_or(0, |status| status.replicas).to_string().into())
        }
        _ => None,
    }
}

fn borrowed(text: &Option<String>) -> Option<Cow<'_, str>> {
    text.as_deref().map(Cow::Borrowed)
}

fn pod_field<'o>(pod: &'o Pod, field: &str) -> Option<Cow<'o, str>> {
    let spec = &pod.spec;
    let status = &pod.status;
    match field {
        "spec.nodeName" => Some(pod.node_name()).filter(|node| !node.is_empty()).map(Cow::Borrowed),
        "spec.restartPolicy" => borrowed(&spec.restart_policy),
        "spec.schedulerName" => borrowed(&spec.scheduler_name),
        "spec.serviceAccountName" => borrowed(&spec.service_account_name),
        "spec.hostNetwork" => {
            Some(if spec.host_network == Some(true) { "true" } else { "false" }.into())
        }
        "status.phase" => Some(status.phase().into()),
        "status.podIP" | "status.podIPs" => status.pod_ip().map(Cow::Borrowed),
        "status.nominatedNodeName" => status.nominated_node().map(Cow::Borrowed),
        _ => None,
    }
}

fn event_field<'o>(event: &'o Event, field: &str) -> Option<Cow<'o, str>> {
    let involved = &event.involved_object;
    match field {
        "involvedObject.kind" | "regarding.kind" => borrowed(&involved.kind),
        "involvedObject.namespace" | "regarding.namespace" => borrowed(&involved.namespace),
        "involvedObject.name" | "regarding.name" => borrowed(&involved.name),
        "involvedObject.uid" | "regarding.uid" => borrowed(&involved.uid),
        "involvedObject.apiVersion" | "regarding.apiVersion" => borrowed(&involved.api_version),
        "involvedObject.resourceVersion" | "regarding.resourceVersion" => {
            borrowed(&involved.resource_version)
        }
        "involvedObject.fieldPath" | "regarding.fieldPath" => borrowed(&involved.field_path),
        "reason" => borrowed(&event.reason),
        "reportingComponent" | "reportingController" => borrowed(&event.reporting_component),
        // An Event of the newer API has no source, only a reporting component.
        "source" => {
            let component = event.source.as_ref().and_then(|source| borrowed(&source.component));
            component
                .filter(|name| !name.is_empty())
                .or_else(|| borrowed(&event.reporting_component))
        }
        "type" => borrowed(&event.type_),
        _ => None,
    }
}
