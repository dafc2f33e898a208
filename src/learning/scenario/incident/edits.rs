//! Mistakes in the fields of objects. The same names are looked for in overlays and in the values
//! of charts. Each function returns `None` at a site that is not for it.

use podlab_engine::random::Stream;
use podlab_model::Quantity;

use super::application::word;
use super::site::{Edit, Site};

const REFERENCES: [&str; 22] = [
    "secretKeyRef/*",
    "configMapKeyRef/*",
    "configMapRef/name",
    "secretRef/name",
    "configMap/name",
    "secret/name",
    "secretName",
    "items/*/key",
    "subPath",
    "claimName",
    "serviceAccountName",
    "imagePullSecrets/*/name",
    "storageClassName",
    "ingressClassName",
    "service/name",
    "backendRefs/*/name",
    "roleRef/name",
    "subjects/*/name",
    "existingSecret",
    "passwordKey",
    "className",
    "storageClass",
];
/// Ports that applications often have, and that are easily confused.
const USUAL_PORTS: [u64; 6] = [80, 3000, 5000, 8000, 8080, 9090];

pub(super) fn pick<'a, T>(items: &'a [T], stream: &mut Stream) -> &'a T {
    &items[stream.below(items.len() as u64) as usize]
}

/// A slip of the fingers, or a name that the thing might have had. It stays a valid name.
pub(super) fn misspelt(name: &str, stream: &mut Stream) -> String {
    let mut letters: Vec<char> = name.chars().collect();
    let pairs = letters.windows(2).enumerate().skip(1);
    let inner = pairs.filter(|(_, it)| it[0] != it[1] && it.iter().all(|it| it.is_alphabetic()));
    let places: Vec<usize> = inner.map(|(place, _)| place).collect();

    let is_upper = name.chars().any(char::is_uppercase);
    let ending = match stream.below(5) {
        0 if !places.is_empty() => {
            letters.remove(*pick(&places, stream));
            ""
        }
        1 | 2 if !places.is_empty() => {
            let place = *pick(&places, stream);
            letters.swap(place, place + 1);
            ""
        }
        _ if is_upper => "S",
        3 if !name.ends_with('s') => "s",
        _ => pick(&["-v2", "-prod", "-new"], stream),
    };
    letters.into_iter().chain(ending.chars()).collect()
}

pub(super) fn other_port(port: u64, stream: &mut Stream) -> u64 {
    let usual = *pick(&USUAL_PORTS, stream);
    if usual == port || stream.below(2) == 0 { port + 1 } else { usual }
}

/// The path with its last name misspelt, before any extension.
pub(super) fn other_path(path: &str, stream: &mut Stream) -> Option<String> {
    let (folder, name) = path.rsplit_once('/').filter(|(_, name)| !name.is_empty())?;
    let (stem, extension) = name.split_at(name.find('.').unwrap_or(name.len()));
    Some(format!("{folder}/{}{extension}", misspelt(stem, stream)))
}

fn misspell(site: &Site<'_>, stream: &mut Stream) -> Option<Edit> {
    let name = site.value.as_str()?;
    site.replace(name, &misspelt(name, stream))
}

pub(super) fn misspell_reference(site: &Site<'_>, stream: &mut Stream) -> Option<Edit> {
    site.is(&REFERENCES).then(|| misspell(site, stream))?
}

pub(super) fn misspell_label(site: &Site<'_>, stream: &mut Stream) -> Option<Edit> {
    let is_label = match site.kind() {
        "Service" => site.is(&["selector/*"]),
        "NetworkPolicy" => site.is(&["matchLabels/*", "values/*"]),
        _ => {
            site.is(&["nodeSelector/*", "tolerations/*/key", "tolerations/*/value"])
                || site.is(&["matchExpressions/*/values/*"])
                || site.is(&["template/metadata/labels/*"]) && !is_selected(site)
        }
    };
    is_label.then(|| misspell(site, stream))?
}

/// Whether a workload's selector has this label of its template. The API refuses to part them.
fn is_selected(label: &Site<'_>) -> bool {
    let spec = std::iter::successors(Some(label.clone()), Site::parent).nth(4);
    spec.is_some_and(|spec| spec.value["selector"]["matchLabels"].get(label.key()).is_some())
}

pub(super) fn change_port(site: &Site<'_>, stream: &mut Stream) -> Option<Edit> {
    if !site.is(&["port", "targetPort", "containerPort", "port/number", "port/name"]) {
        return None;
    }
    match site.value.as_u64() {
        Some(port) => site.replace(&port.to_string(), &other_port(port, stream).to_string()),
        None => site.replace(site.value.as_str()?, pick::<&str>(&["web", "https", "api"], stream)),
    }
}

pub(super) fn change_path(site: &Site<'_>, stream: &mut Stream) -> Option<Edit> {
    let path = site.value.as_str().filter(|it| it.starts_with('/'))?;
    let is_path = site.is(&["mountPath", "httpGet/path", "paths/*/path", "path/value"]);
    site.replace(path, &other_path(path, stream).filter(|_| is_path)?)
}

pub(super) fn change_image(site: &Site<'_>, stream: &mut Stream) -> Option<Edit> {
    let image = site.value.as_str().filter(|_| site.is(&["image", "tag", "newTag"]))?;
    let (repository, tag) = match image.rsplit_once(':') {
        Some((repository, tag)) => (Some(repository), tag),
        None if site.key() == "image" => return None,
        None => (None, image),
    };

    match (repository, stream.below(3)) {
        (Some(repository), 0) => {
            let name = repository.rsplit('/').next()?;
            site.replace(&format!("{name}:"), &format!("{}:", misspelt(name, stream)))
        }
        (_, 1) if tag.starts_with(char::is_numeric) => site.replace(tag, &format!("v{tag}")),
        _ if tag.contains('.') => site.replace(tag, &tag.replacen('.', "", 1)),
        _ => site.replace(tag, &misspelt(tag, stream)),
    }
}

/// The request that goes with a limit, or the reverse. The API refuses a request above its limit.
fn counterpart<'a>(site: &Site<'a>, side: &str) -> Option<Site<'a>> {
    site.parent()?.parent()?.child(side)?.child(site.key())
}

fn amount(text: &str) -> Option<i64> {
    Some(Quantity::parse(text).ok()?.milli_value())
}

/// A digit is lost, or a probe loses its patience.
pub(super) fn shrink_number(site: &Site<'_>) -> Option<Edit> {
    let text = site.written()?.0.trim_matches('"');
    if site.is(&["failureThreshold", "initialDelaySeconds"]) {
        return site.replace(text, "1");
    }
    if !site.is(&["limits/*", "hard/*", "default/memory", "max/memory"]) {
        return None;
    }

    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let smaller = match (number.parse::<u64>().ok()?, unit) {
        (number @ ..10, "Gi") => format!("{}Mi", number * 100),
        (number @ ..10, _) => format!("{}{unit}", number / 4),
        (number, _) => format!("{}{unit}", number / 10),
    };

    let edit = site.replace(text, &smaller)?;
    let request = counterpart(site, "requests");
    Some(match request.filter(|it| amount(word(it.value)) > amount(&smaller)) {
        Some(request) => edit.and(request.replace(word(request.value), &smaller)?),
        None => edit,
    })
}

/// `100m` becomes 100 cores, and `64Mi` becomes `64Gi`.
pub(super) fn mistake_unit(site: &Site<'_>) -> Option<Edit> {
    let (old, new) = match site.key() {
        "cpu" => ("m", ""),
        "memory" => ("Mi", "Gi"),
        _ => return None,
    };

    let edit = site.replace(old, new).filter(|_| site.is(&["requests/*", "defaultRequest/*"]))?;
    Some(match counterpart(site, "limits") {
        Some(limit) => edit.and(limit.replace(old, new)?),
        None => edit,
    })
}

pub(super) fn flip_switch(site: &Site<'_>) -> Option<Edit> {
    match site.value.as_bool() {
        Some(flag) => site.replace(&flag.to_string(), &(!flag).to_string()),
        None if site.key() == "protocol" => {
            site.replace("TCP", "UDP").or_else(|| site.replace("UDP", "TCP"))
        }
        None if site.key() == "effect" => site.replace("NoSchedule", "NoExecute"),
        None => None,
    }
}

pub(super) fn drop_field(site: &Site<'_>) -> Option<Edit> {
    let is_field = site.is(&["env/*", "envFrom", "volumeMounts/*", "literals/*", "stringData/*"])
        || site.is(&["securityContext/*", "serviceAccountName", "imagePullSecrets"])
        || site.is(&["tolerations", "startupProbe", "targetPort", "ingressClassName", "args"])
        || site.is(&["existingSecret", "className"])
        || site.is(&["template/metadata/labels/*"]) && !is_selected(site)
        || site.is(&["data/*"]) && site.steps.len() == 2;
    is_field.then(|| site.remove())?
}

pub(super) fn drop_rule(site: &Site<'_>) -> Option<Edit> {
    let is_rule = match site.kind() {
        "Role" | "ClusterRole" => site.is(&["rules/*", "verbs/*", "resources/*"]),
        "NetworkPolicy" => site.is(&["ingress/*", "egress/*", "to/*", "from/*", "values/*"]),
        "Ingress" => site.is(&["paths/*"]),
        "HTTPRoute" => site.is(&["rules/*"]),
        _ => false,
    };
    is_rule.then(|| site.remove())?
}

/// A missing workload is too easy to see.
pub(super) fn drop_object(site: &Site<'_>) -> Option<Edit> {
    let kinds = ["Service", "ConfigMap", "Secret", "ServiceAccount", "NetworkPolicy"];
    let is_droppable = kinds.contains(&site.kind())
        || site.kind().contains("Role")
        || site.kind() == "PersistentVolumeClaim";
    (site.steps.is_empty() && is_droppable).then(|| site.remove())?
}

pub(super) fn swap_mounts(site: &Site<'_>) -> Vec<Edit> {
    let mounts = if site.key() == "volumeMounts" { site.children() } else { Vec::new() };
    let paths: Vec<_> = mounts.iter().filter_map(|mount| mount.child("mountPath")).collect();
    let swapped = |pair: &[Site<'_>]| {
        let [one, other] = [word(pair[0].value), word(pair[1].value)];
        Some(pair[0].replace(one, other)?.and(pair[1].replace(other, one)?))
    };
    paths.windows(2).filter_map(swapped).collect()
}

/// The line is forgotten, or names `default`.
pub(super) fn wrong_namespace(site: &Site<'_>) -> Option<Edit> {
    let namespace = site.value.as_str().filter(|it| *it != "default")?;
    if site.is(&["subjects/*/namespace"]) {
        return site.replace(namespace, "default");
    }

    let is_workload = matches!(site.kind(), "Deployment" | "StatefulSet" | "DaemonSet" | "Job");
    (site.steps == ["metadata", "namespace"] && !is_workload).then(|| site.remove())?
}
