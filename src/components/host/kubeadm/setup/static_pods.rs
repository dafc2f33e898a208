//! What a `ClusterConfiguration` adds to the manifests of the control plane.
//!
//! Source: `phases/controlplane/{manifests,volumes}.go`, `ArgumentsToCommand` in `util/arguments.go`.

use serde_json::{Value, json};

use podlab_engine::Sort;
use podlab_model::yaml;

use super::configuration::Configuration;
use crate::component::ComponentName::{self, Etcd, KubeApiserver, KubeControllerManager};
use crate::manifests::{DATA_DIR, Manifests};

/// A flag of a static Pod; without a value it is taken away.
pub(super) struct Flag {
    name: &'static str,
    value: Option<String>,
}

impl Flag {
    pub(super) fn new(name: &'static str, value: Option<&str>) -> Self {
        Self { name, value: value.map(str::to_owned) }
    }

    fn apply(&self, command: &mut Vec<Value>) {
        let place = command.iter().position(|word| is_flag(word, self.name));
        let word = self.value.as_ref().map(|value| format!("--{}={value}", self.name).into());
        match (place, word) {
            (Some(place), Some(word)) => command[place] = word,
            (Some(place), None) => drop(command.remove(place)),
            (None, word) => command.extend(word),
        }
    }
}

fn is_flag(word: &Value, name: &str) -> bool {
    word.as_str().is_some_and(|word| word.starts_with(&format!("--{name}=")))
}

/// The name and the value of each entry of a list such as `extraArgs`.
pub(super) fn arguments(list: &Value) -> Vec<[&str; 2]> {
    let entries = list.as_array().into_iter().flatten();
    entries
        .map(|entry| ["name", "value"].map(|field| entry[field].as_str().unwrap_or("")))
        .collect()
}

fn section(component: ComponentName, cluster: &Value) -> &Value {
    match component {
        Etcd => &cluster["etcd"]["local"],
        KubeApiserver => &cluster["apiServer"],
        KubeControllerManager => &cluster["controllerManager"],
        _ => &cluster["scheduler"],
    }
}

/// The last value of a flag in the `extraArgs` of a component.
pub(super) fn extra_argument<'a>(
    component: ComponentName,
    cluster: &'a Value,
    name: &str,
) -> Option<&'a str> {
    let mut all = arguments(&section(component, cluster)["extraArgs"]).into_iter();
    all.rfind(|[own, _]| *own == name).map(|[_, value]| value)
}

/// The manifest of podlab's clusters, with `flags` and with what the configuration adds.
pub(super) fn text(
    manifests: Manifests<'_>,
    component: ComponentName,
    configuration: &Configuration,
    flags: &[Flag],
) -> String {
    let cluster = &configuration.cluster;
    let usual = manifests.of(component).text;
    let mut pod = yaml::read("", &usual).expect("podlab has written it").remove(0).value;
    let before = pod.clone();

    let section = section(component, cluster);
    let extra = arguments(&section["extraArgs"]);

    let command = pod["spec"]["containers"][0]["command"].as_array_mut().expect("it has a command");
    for flag in flags.iter().chain(&implied_flags(component, cluster)) {
        flag.apply(command);
    }
    // They replace kubeadm's flags of the same name, and may themselves be given more than once.
    command.retain(|word| extra.iter().all(|[name, _]| !is_flag(word, name)));
    command.extend(extra.iter().map(|[name, value]| format!("--{name}={value}").into()));

    for volume in section["extraVolumes"].as_array().into_iter().flatten() {
        add_volume(&mut pod["spec"], volume);
    }
    if component == Etcd {
        move_data(&mut pod["spec"], configuration.data_dir());
    }
    adapt_probes(&mut pod["spec"]["containers"][0], component, configuration);
    if pod == before { usual } else { yaml::write(&pod) }
}

fn implied_flags(component: ComponentName, cluster: &Value) -> Vec<Flag> {
    let subnet = cluster["networking"]["podSubnet"].as_str().filter(|text| !text.is_empty());
    match component {
        KubeControllerManager => {
            let mut flags = vec![
                Flag::new("cluster-name", cluster["clusterName"].as_str()),
                Flag::new("cluster-cidr", subnet),
            ];
            if subnet.is_none() {
                let ranges = ["allocate-node-cidrs", "service-cluster-ip-range"];
                flags.extend(ranges.map(|name| Flag::new(name, None)));
            }
            flags
        }
        KubeApiserver => {
            let urls = extra_argument(Etcd, cluster, "advertise-client-urls");
            let servers = urls.map(|urls| Flag::new("etcd-servers", Some(urls)));
            // The API server refuses to have both.
            let file = extra_argument(component, cluster, "authorization-config");
            servers.into_iter().chain(file.map(|_| Flag::new("authorization-mode", None))).collect()
        }
        Etcd => vec![Flag::new("data-dir", cluster["etcd"]["local"]["dataDir"].as_str())],
        _ => Vec::new(),
    }
}

fn move_data(spec: &mut Value, folder: &str) {
    for (list, field) in
        [("/containers/0/volumeMounts", "/mountPath"), ("/volumes", "/hostPath/path")]
    {
        let items = spec.pointer_mut(list).and_then(Value::as_array_mut).expect("etcd has volumes");
        for path in items.iter_mut().filter_map(|item| item.pointer_mut(field)) {
            if *path == DATA_DIR {
                *path = folder.into();
            }
        }
    }
}

/// The probes follow the address on which a component listens, and only those of etcd its port.
/// Source: `util/staticpod/utils.go`.
fn adapt_probes(container: &mut Value, component: ComponentName, configuration: &Configuration) {
    let patience = configuration.timeout("controlPlaneComponentHealthCheck");
    container["startupProbe"]["failureThreshold"] = patience.as_millis().div_ceil(10_000).into();

    let argument = |name: &str| extra_argument(component, &configuration.cluster, name);
    let (scheme, host) = match component {
        KubeApiserver => return,
        Etcd => {
            let url = argument("listen-metrics-urls").and_then(|urls| urls.split(',').next());
            let Some((scheme, rest)) = url.and_then(|url| url.split_once("://")) else { return };
            let address = rest.split('/').next().unwrap_or(rest);
            let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
            if let Ok(port @ 1..) = port.parse::<u16>() {
                container["ports"][0]["containerPort"] = port.into();
            }
            let host = if host.is_empty() { "127.0.0.1" } else { host.trim_matches(['[', ']']) };
            (if scheme == "https" { "HTTPS" } else { "HTTP" }, host)
        }
        _ => match argument("bind-address") {
            None => return,
            // Without a host, a probe goes to the address of the Pod.
            Some("0.0.0.0" | "::") => ("HTTPS", ""),
            Some(address) => ("HTTPS", address),
        },
    };

    for probe in ["livenessProbe", "readinessProbe", "startupProbe"] {
        let get = container.pointer_mut(&format!("/{probe}/httpGet"));
        let Some(get) = get.and_then(Value::as_object_mut) else { continue };
        get.insert("scheme".to_owned(), scheme.into());
        get.insert("host".to_owned(), host.into());
        get.retain(|_, value| *value != "");
    }
}

fn add_volume(spec: &mut Value, volume: &Value) {
    let text = |field: &str| volume[field].as_str().unwrap_or("");
    let mut mount = json!({"mountPath": text("mountPath"), "name": text("name")});
    if volume["readOnly"] == true {
        mount["readOnly"] = true.into();
    }
    put_by_name(&mut spec["containers"][0]["volumeMounts"], mount);

    let source = json!({"path": text("hostPath"), "type": text("pathType")});
    put_by_name(&mut spec["volumes"], json!({"hostPath": source, "name": text("name")}));
}

fn put_by_name(list: &mut Value, item: Value) {
    let items = list.as_array_mut().expect("every component has a volume");
    items.retain(|other| other["name"] != item["name"]);
    items.push(item);
    items.stable_sort_by_key(|item| item["name"].as_str().map(str::to_owned));
}
