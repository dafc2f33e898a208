//! The downward API: resolves `fieldRef` and `resourceFieldRef` to strings.
//!
//! Models `pkg/fieldpath/fieldpath.go` and `pkg/api/v1/resource/helpers.go`.

use std::collections::BTreeMap;
use std::net::IpAddr;

use k8s_openapi::api::core::v1::Container;
use k8s_openapi::apimachinery::pkg::api::resource::Quantity as WireQuantity;

use super::{Meta, Pod, Quantity};

/// Resolves a `fieldRef`. `addresses` holds the Pod IP, if assigned, and the host IP.
///
/// # Errors
/// If the downward API does not support the path.
pub fn field(pod: &Pod, path: &str, addresses: (Option<IpAddr>, IpAddr)) -> Result<String, String> {
    let (pod_ip, host_ip) = addresses;
    let meta = &pod.metadata;
    if let Some((map, key)) = split_subscript(path) {
        return match map {
            "metadata.labels" => Ok(meta.label(key).unwrap_or_default().to_owned()),
            "metadata.annotations" => Ok(meta.annotation(key).unwrap_or_default().to_owned()),
            _ => Err(format!("unsupported fieldPath: {path}")),
        };
    }

    Ok(match path {
        "metadata.name" => meta.name().to_owned(),
        "metadata.namespace" => meta.namespace().to_owned(),
        "metadata.uid" => meta.uid().to_owned(),
        "metadata.labels" => format_map(meta.common().labels.as_ref()),
        "metadata.annotations" => format_map(meta.common().annotations.as_ref()),
        "spec.nodeName" => pod.node_name().to_owned(),
        "spec.serviceAccountName" => pod.spec.service_account_name.clone().unwrap_or_default(),
        "status.hostIP" | "status.hostIPs" => host_ip.to_string(),
        "status.podIP" | "status.podIPs" => pod_ip.map(|ip| ip.to_string()).unwrap_or_default(),
        _ => return Err(format!("unsupported fieldPath: {path}")),
    })
}

/// Splits `metadata.labels['app']` into map and key.
fn split_subscript(path: &str) -> Option<(&str, &str)> {
    let (map, rest) = path.split_once("['")?;
    Some((map, rest.strip_suffix("']")?))
}

/// `app="web"`, one per line.
fn format_map(map: Option<&BTreeMap<String, String>>) -> String {
    let lines = map.into_iter().flatten().map(|(key, value)| format!("{key}={value:?}"));
    lines.collect::<Vec<_>>().join("\n")
}

/// Finds a regular or init container by name.
#[must_use]
pub fn container<'a>(pod: &'a Pod, name: &str) -> Option<&'a Container> {
    let inits = pod.spec.init_containers.as_deref().unwrap_or_default();
    pod.spec.containers.iter().chain(inits).find(|container| container.name == name)
}

/// What stands in for the limits that a container lacks: those of the Pod, or else the node's
/// allocatable amounts. Source: `defaultPodLimitsForDownwardAPI`.
#[must_use]
pub fn default_limits(
    pod: &Pod,
    mut allocatable: BTreeMap<String, String>,
) -> BTreeMap<String, String> {
    let limits = pod.spec.resources.iter().filter_map(|resources| resources.limits.as_ref());
    for (name, amount) in limits.flatten().filter(|(_, amount)| !is_zero(&amount.0)) {
        allocatable.insert(name.clone(), amount.0.clone());
    }
    allocatable
}

fn is_zero(quantity: &str) -> bool {
    Quantity::parse(quantity).is_ok_and(|amount| amount.milli_value() == 0)
}

/// Resolves a `resourceFieldRef` (`limits.cpu`) in units of `divisor`, rounded up. An unset limit
/// defaults to the node's allocatable amount.
///
/// # Errors
/// If the resource is unsupported or a quantity is invalid.
pub fn resource(
    container: &Container,
    path: &str,
    divisor: Option<&WireQuantity>,
    allocatable: &BTreeMap<String, String>,
) -> Result<String, String> {
    let resources = container.resources.as_ref();
    let (map, name, fallback) = match path.split_once('.') {
        Some(("limits", name)) => {
            (resources.and_then(|resources| resources.limits.as_ref()), name, allocatable.get(name))
        }
        Some(("requests", name)) => {
            (resources.and_then(|resources| resources.requests.as_ref()), name, None)
        }
        _ => return Err(format!("unsupported container resource : {path}")),
    };

    let given = map.and_then(|map| map.get(name)).map(|quantity| &quantity.0);
    let given = given.filter(|text| fallback.is_none() || !is_zero(text));
    let text = given.or(fallback).map_or("0", String::as_str);
    let amount = Quantity::parse(text).map_err(|error| error.to_string())?;

    let divisor = divisor
        .map(|divisor| divisor.0.as_str())
        .filter(|text| !matches!(*text, "" | "0"))
        .unwrap_or("1");
    let divisor = Quantity::parse(divisor).map_err(|error| error.to_string())?;

    // CPU is divided in millicores, so that a divisor of `1m` works.
    let units = if name == "cpu" {
        amount.milli_value().unsigned_abs().div_ceil(divisor.milli_value().unsigned_abs().max(1))
    } else {
        amount.value().unsigned_abs().div_ceil(divisor.value().unsigned_abs().max(1))
    };
    Ok(units.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Kind, Object};
    use serde_json::json;

    #[test]
    fn fields_and_resources_become_texts() {
        let value = json!({"metadata": {"name": "web", "labels": {"a": "1", "b": "two"}}, "spec": {"containers": [
            {"name": "c", "resources": {"limits": {"cpu": "1500m"}, "requests": {"memory": "64Mi"}}}]}});
        let object = Object::from_value(Kind::Pod, value, &mut Vec::new()).unwrap();
        let pod = object.get::<Pod>().unwrap();
        let addresses = (Some(IpAddr::from([10, 244, 1, 2])), IpAddr::from([192, 168, 56, 11]));
        let resolve = |path| field(pod, path, addresses);
        assert_eq!(resolve("metadata.labels"), Ok("a=\"1\"\nb=\"two\"".to_owned()));
        assert_eq!(resolve("metadata.labels['b']"), Ok("two".to_owned()));
        assert_eq!(resolve("status.podIP"), Ok("10.244.1.2".to_owned()));
        assert!(resolve("spec.priority").is_err());
        let container = container(pod, "c").unwrap();
        let allocatable = BTreeMap::from([("memory".to_owned(), "4Gi".to_owned())]);
        let amount = |path, divisor: &str| {
            resource(container, path, Some(&WireQuantity(divisor.into())), &allocatable)
        };
        assert_eq!(amount("limits.cpu", "1"), Ok("2".to_owned()));
        assert_eq!(amount("limits.cpu", "1m"), Ok("1500".to_owned()));
        assert_eq!(amount("requests.memory", "1Mi"), Ok("64".to_owned()));
        assert_eq!(amount("limits.memory", "1Gi"), Ok("4".to_owned()));
    }
}
