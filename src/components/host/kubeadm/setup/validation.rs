//! The checks of the values of kubeadm's configuration.
//!
//! Source: `apis/kubeadm/validation/validation.go`, `util/{endpoint,version}.go`.

use std::net::IpAddr;

use serde_json::Value;

use podlab_engine::Sort;
use podlab_model::names;
use podlab_model::version::Version;

use super::arguments::Arguments;
use super::configuration::{Configuration, texts};
use super::workflow::Failure;
use super::{shared_keys, static_pods};
use crate::component::ComponentName::KubeControllerManager;
use crate::subnet::{NODE_LENGTH, Subnet};

/// The last release of the same minor version.
pub(super) fn newest_patch(version: Version) -> Version {
    Version::releases().rfind(|release| release.minor == version.minor).unwrap_or(version)
}

/// Whether a text is a semantic version, with or without a `v`.
pub(super) fn is_number(text: &str) -> bool {
    let number = text.trim_prefix('v').split(['-', '+']).next().unwrap_or_default();
    number.split('.').count() == 3 && number.split('.').all(|it| it.parse::<u32>().is_ok())
}

/// A label such as `stable-1` stands for the release of kubeadm itself, as it does for a kubeadm
/// that cannot ask dl.k8s.io.
pub(super) fn find_version(text: &str, own: Version) -> Result<Version, Failure> {
    let label = text.trim_prefix("release/");
    let series = label.strip_prefix("stable").or(label.strip_prefix("latest"));
    let minor = series.and_then(|rest| rest.strip_prefix("-1.")?.parse::<u32>().ok());
    if matches!(series, Some("" | "-1")) || minor.is_some_and(|minor| minor >= own.minor) {
        return Ok(own);
    }
    if let Some(found) = Version::releases().rfind(|release| Some(release.minor) == minor) {
        return Ok(found);
    }

    if is_number(label) || minor.is_some() || label.starts_with("ci/") {
        let found = label.parse::<Version>();
        return found.map_err(|why| Failure::NotModelled(why.replace("podlab has", "there is")));
    }
    Err(format!(
        "version {text:?} doesn't match patterns for neither semantic version nor labels (stable, latest, ...)"
    )
    .into())
}

/// Source: `NormalizeKubernetesVersion`.
pub(super) fn check_supported(version: Version, own: Version) -> Result<(), String> {
    if version.minor + 1 >= own.minor {
        return Ok(());
    }
    Err(format!(
        "this version of kubeadm only supports deploying clusters with the control plane version >= 1.{}.0. \
         Current version: {version}",
        own.minor - 1
    ))
}

/// The names of `--ignore-preflight-errors`, together with those of a file, in small letters.
pub(super) fn ignored_checks(
    of_file: &[String],
    arguments: &Arguments,
) -> Result<Vec<String>, String> {
    let given = of_file.iter().map(String::as_str);
    let given = given.chain(arguments.flags.ignore_preflight_errors.split());
    let mut names: Vec<String> = given.map(str::to_lowercase).collect();
    names.stable_sort();
    names.dedup();

    if names.len() > 1 && names.iter().any(|name| name == "all") {
        return Err(format!(
            "ignore-preflight-errors: Invalid value: {:?}: don't specify individual checks if 'all' is used",
            names.join(",")
        ));
    }
    Ok(names)
}

/// Source: `ParseHostPort`.
pub(super) fn check_endpoint(endpoint: &str) -> Result<(), String> {
    let (host, port) = match endpoint.rsplit_once(':') {
        Some((host, port)) if host.starts_with('[') && host.ends_with(']') => {
            (&host[1..host.len() - 1], port)
        }
        Some((host, port)) if !host.contains(':') => (host, port),
        _ => (endpoint, ""),
    };

    let is_port = !port.starts_with('+') && port.parse::<u16>().is_ok_and(|port| port > 0);
    if !port.is_empty() && !is_port {
        return Err(format!(
            "hostport {endpoint}: port {port} must be a valid number between 1 and 65535, inclusive"
        ));
    }
    if host.parse::<IpAddr>().is_err() && !names::dns1123_subdomain(host).is_empty() {
        return Err(format!(
            "hostport {endpoint}: host '{host}' must be a valid IP address or a valid RFC-1123 DNS subdomain"
        ));
    }
    Ok(())
}

fn invalid(path: &str, value: &str, why: &str) -> String {
    format!("{path}: Invalid value: {value:?}: {why}")
}

/// Source: `ValidateNodeRegistrationOptions`.
pub(super) fn registration_errors(configuration: &Configuration) -> Vec<String> {
    let name = configuration.text("/nodeRegistration/name");
    let whys = names::dns1123_subdomain(name).into_iter();
    let mut errors: Vec<_> = whys.map(|why| invalid("nodeRegistration.name", name, &why)).collect();

    let socket = configuration.text("/nodeRegistration/criSocket");
    let is_in_scheme = |letter: char| letter.is_ascii_alphanumeric() || "+-.".contains(letter);
    let scheme = socket.split_once(':').map(|(scheme, _)| scheme);
    let scheme = scheme.filter(|scheme| scheme.chars().all(is_in_scheme)).unwrap_or("");
    if scheme != "unix" {
        let why = format!("only URL scheme \"unix\" is supported, got {scheme:?}");
        errors.push(invalid("nodeRegistration.criSocket", socket, &why));
    }

    errors.extend(nameless_arguments(&configuration.node, "nodeRegistration.kubeletExtraArgs"));
    let policy = configuration.text("/nodeRegistration/imagePullPolicy");
    if !matches!(policy, "Always" | "IfNotPresent" | "Never") {
        errors.push(invalid("nodeRegistration.imagePullPolicy", policy, "invalid pull policy"));
    }
    errors
}

pub(super) fn certificate_key_error(configuration: &Configuration) -> Option<String> {
    let key = configuration.certificate_key()?;
    let parent = if configuration.is_join() { "controlPlane." } else { "" };
    let why = shared_keys::check_key(key).err()?;
    Some(invalid(&format!("{parent}certificateKey"), key, &why))
}

/// Source: `ValidateClusterConfiguration`.
pub(super) fn cluster_errors(configuration: &Configuration) -> Vec<String> {
    let cluster = &configuration.cluster;
    // What is said about IPv6 comes later.
    let subnet = configuration.pod_subnet().filter(|text| !text.contains(':'));
    let mut errors = subnet.map(|text| pod_subnet_errors(text, cluster)).unwrap_or_default();

    for name in texts(&cluster["apiServer"]["certSANs"]) {
        let [plain, wildcard] =
            [names::dns1123_subdomain(&name), names::wildcard_dns1123_subdomain(&name)];
        if !plain.is_empty() && !wildcard.is_empty() && name.parse::<IpAddr>().is_err() {
            let why = format!(
                "altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards: {}",
                [plain, wildcard].concat().join("; ")
            );
            errors.push(invalid("apiServer.certSANs", &name, &why));
        }
    }

    for section in ["apiServer", "controllerManager", "scheduler", "etcd.local"] {
        errors.extend(nameless_arguments(cluster, &format!("{section}.extraArgs")));
    }
    errors
}

/// Source: `ValidateNetworking`.
fn pod_subnet_errors(text: &str, cluster: &Value) -> Vec<String> {
    const PATH: &str = "networking.podSubnet";
    let Some(subnets) = text.split(',').map(Subnet::parse).collect::<Option<Vec<_>>>() else {
        return vec![invalid(PATH, text, "couldn't parse subnet")];
    };

    let mut errors = Vec::new();
    if subnets.len() > 1 {
        let why = "expected one (IPv4 or IPv6) CIDR or two CIDRs from each family for dual-stack \
            networking";
        errors.push(invalid(PATH, text, why));
    }
    for subnet in subnets.iter().filter(|subnet| subnet.length > 28) {
        let size = 1 << (32 - subnet.length);
        let why = format!("subnet with {size} address(es) is too small, the minimum is 14");
        errors.push(invalid(PATH, &subnet.to_string(), &why));
    }

    let argument = |name: &str| static_pods::extra_argument(KubeControllerManager, cluster, name);
    if argument("allocate-node-cidrs") != Some("false") {
        let mask = argument("node-cidr-mask-size-ipv4").filter(|mask| !mask.is_empty());
        for subnet in subnets {
            let why = check_node_mask(subnet.length.into(), mask).err();
            errors.extend(why.map(|why| invalid(PATH, &subnet.to_string(), &why)));
        }
    }
    errors
}

/// Whether a range with a mask of `length` can be divided among the nodes.
fn check_node_mask(length: i64, given: Option<&str>) -> Result<(), String> {
    let node: i64 = match given {
        None => NODE_LENGTH.into(),
        Some(text) => text.parse().map_err(|_| {
            format!(
                "could not parse the value of the kube-controller-manager flag \
                 node-cidr-mask-size-ipv4 as an integer: strconv.Atoi: parsing {text:?}: invalid syntax"
            )
        })?,
    };

    if length > node {
        Err(format!(
            "the size of pod subnet with mask {length} is smaller than the size of node subnet with mask {node}"
        ))
    } else if node - length > 16 {
        Err(format!(
            "pod subnet mask ({length}) and node-mask ({node}) difference is greater than 16"
        ))
    } else {
        Ok(())
    }
}

/// `path` is that of the list, such as `apiServer.extraArgs`.
fn nameless_arguments(document: &Value, path: &str) -> Vec<String> {
    let list = path.split('.').fold(document, |parent, name| &parent[name]);
    let numbered = static_pods::arguments(list).into_iter().enumerate();
    let nameless = numbered.filter(|(_, [name, _])| name.is_empty());
    nameless
        .map(|(index, _)| format!("{path}: Invalid value: \"index {index}\": argument has no name"))
        .collect()
}
