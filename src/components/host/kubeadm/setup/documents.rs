//! The documents of kubeadm's configuration, in the file of `--config` and in ConfigMaps.
//!
//! Source: `util/marshal.go`, `util/config/{common,initconfiguration,joinconfiguration}.go`.

use serde_json::Value;

use podlab_engine::Sort;
use podlab_machine::fs::path;
use podlab_model::version::Version;
use podlab_model::{Kind, ObjectKey, json_error, yaml};

use super::configuration::aggregate;
use super::fields::{self, API_VERSION, CLUSTER, INIT, JOIN, Overlay, PROXY};
use super::kubelet_config;
use super::objects::{self, CLUSTER_MAP, KUBELET_KEY, SYSTEM};
use super::workflow::{Attempt, Failure, Workflow};
use crate::link::View;

const KUBELET: &str = "KubeletConfiguration";
const KUBELET_VERSION: &str = "kubelet.config.k8s.io/v1beta1";
pub(super) const PROXY_VERSION: &str = "kubeproxy.config.k8s.io/v1alpha1";
const STRICT: &str = "strict decoding error";

/// The versions that kubeadm no longer reads, with the last release that did.
const OLD_VERSIONS: [(&str, &str); 5] = [
    ("kubeadm.k8s.io/v1alpha1", "v1.11"),
    ("kubeadm.k8s.io/v1alpha2", "v1.12"),
    ("kubeadm.k8s.io/v1alpha3", "v1.14"),
    ("kubeadm.k8s.io/v1beta1", "v1.15"),
    ("kubeadm.k8s.io/v1beta2", "v1.22"),
];

pub(super) fn first(text: &str) -> Option<Value> {
    let document = yaml::read("", text).ok()?.into_iter().next()?;
    Some(document.value).filter(Value::is_object)
}

/// The document under a key of a ConfigMap.
fn in_config_map(map: &Value, key: &str) -> Result<Value, String> {
    let name = map["metadata"]["name"].as_str().unwrap_or_default();
    let text = map["data"][key].as_str().ok_or_else(|| {
        format!("unexpected error when reading {name} ConfigMap: {key} key value pair missing")
    })?;

    let mut documents = yaml::read(name, text).map_err(|error| error.to_string())?.into_iter();
    let document = documents.next().map_or(Value::Null, |document| document.value);
    type_of(&document)?;
    Ok(document)
}

fn without_effect(path: &str) -> String {
    format!("podlab: {path} in {CLUSTER_MAP} is not modelled, and has no effect\n")
}

/// Names what the real `kubeadm certs` would take from the cluster's configuration. That command
/// goes by its defaults if it cannot read the ConfigMap.
pub(super) fn notes_on_certificates(view: &dyn View) -> String {
    const READ: [&str; 4] =
        ["certificateValidityPeriod", "certificatesDir", "encryptionAlgorithm", "etcd.external"];
    let map = view.object(&ObjectKey::new(Kind::ConfigMap, SYSTEM, CLUSTER_MAP));
    let Some(Ok(document)) = map.map(|map| in_config_map(&map.to_value(), CLUSTER)) else {
        return String::new();
    };

    let mut defaults =
        fields::cluster_defaults(Version::CURRENT, &view.hosts().blueprint.dns_domain);
    let mut overlay = Overlay::new(CLUSTER);
    overlay.is_lenient = true;
    if overlay.apply(&mut defaults, &document, "").is_err() {
        return String::new();
    }
    let read = overlay.ineffective.iter().filter(|path| READ.contains(&path.as_str()));
    read.map(|path| without_effect(path)).collect()
}

/// The `apiVersion` and the `kind`.
fn type_of(document: &Value) -> Result<(&str, &str), String> {
    let [version, kind] = ["apiVersion", "kind"].map(|it| document[it].as_str().unwrap_or(""));
    match version.split_once('/').unwrap_or(("", version)) {
        (group, number) if group.is_empty() || number.is_empty() || kind.is_empty() => {
            Err(format!(
                "invalid configuration for GroupVersionKind {group}/{number}, Kind={kind}: kind and \
             apiVersion is mandatory information that must be specified"
            ))
        }
        _ => Ok((version, kind)),
    }
}

/// kubeadm cuts a file at each `---`, and wants a kind even in a part that has only comments. Source:
/// `YAMLReader` in `apimachinery/pkg/util/yaml`.
fn check_parts(text: &str) -> Result<(), String> {
    // `None` until the part has a line.
    let mut has_content = None;
    for line in text.lines().chain(["---"]) {
        let is_blank = |text: &str| text.trim().is_empty() || text.trim_start().starts_with('#');
        has_content = match (line.strip_prefix("---"), has_content) {
            (Some(rest), _) if !is_blank(rest) => {
                return Err(format!("invalid Yaml document separator: {}", rest.trim()));
            }
            (Some(_), Some(false)) => return type_of(&Value::Null).map(drop),
            (Some(_), Some(true)) => None,
            (Some(_), None) => Some(false),
            (None, _) => Some(has_content == Some(true) || !is_blank(line)),
        };
    }
    Ok(())
}

fn unregistered(version: &str, kind: &str) -> Failure {
    format!("no kind {kind:?} is registered for version {version:?}").into()
}

fn check_version(version: &str, kind: &str) -> Attempt {
    if let Some((_, release)) = OLD_VERSIONS.into_iter().find(|(old, _)| *old == version) {
        return Err(format!(
            "your configuration file uses an old API spec: {version:?} (kind: {kind:?}). Please use \
             kubeadm {release} instead and run 'kubeadm config migrate --old-config old-config-file \
             --new-config new-config-file', which will write the new, similar spec using a newer API \
             version."
        )
        .into());
    }

    let wanted = match version.split_once('/').map(|(group, _)| group) {
        Some("kubeadm.k8s.io") => API_VERSION,
        Some("kubelet.config.k8s.io") => KUBELET_VERSION,
        Some("kubeproxy.config.k8s.io") => PROXY_VERSION,
        _ => version,
    };
    if version == wanted {
        return Ok(());
    }
    Err(Failure::NotModelled(format!("{version} is not modelled; use {wanted}")))
}

/// As Go prints a type with `%#v`.
fn go_syntax(version: &str, kind: &str) -> String {
    let (group, number) = version.split_once('/').expect("it has been checked");
    format!("schema.GroupVersionKind{{Group:{group:?}, Version:{number:?}, Kind:{kind:?}}}")
}

/// The documents of a file, in the order in which kubeadm reads them. Source: `SplitConfigDocuments`.
fn split(file: &str, text: &str) -> Result<Vec<yaml::Document>, String> {
    check_parts(text)?;
    let mut documents = yaml::read(file, text).map_err(|error| {
        format!("could not interpret GroupVersionKind; unmarshal error: {}", error.message)
    })?;

    let mut kinds = Vec::new();
    let mut errors = Vec::new();
    for document in &documents {
        let (_, kind) = type_of(&document.value)?;
        if kinds.contains(&kind) {
            errors.push(format!(
                "invalid configuration: kind {kind:?} is specified twice in YAML file"
            ));
        }
        kinds.push(kind);
    }
    aggregate(&errors)?;

    documents
        .stable_sort_by_key(|it| ["apiVersion", "kind"].map(|name| it.value[name].to_string()));
    Ok(documents)
}

fn has_kind(documents: &[yaml::Document], kinds: &[&str]) -> bool {
    documents.iter().any(|document| kinds.iter().any(|kind| document.value["kind"] == *kind))
}

/// `kubeadm config validate`. Source: `ValidateConfig`.
pub(super) fn validate(workflow: &mut Workflow<'_>) -> Attempt {
    let file = workflow.run.arguments.flags.config.non_empty();
    let file = file.ok_or_else(|| "the --config flag is mandatory".to_owned())?;
    let documents = split(file, &workflow.configuration_text(file)?)?;

    let mut unknown = Vec::new();
    for document in &documents {
        let (version, kind) = type_of(&document.value)?;
        check_version(version, kind)?;
        match (version, kind) {
            (API_VERSION, INIT | CLUSTER | JOIN)
            | (KUBELET_VERSION, KUBELET)
            | (PROXY_VERSION, PROXY) => {}
            (API_VERSION, "ResetConfiguration" | "UpgradeConfiguration") => {
                return Err(Failure::NotModelled(format!("{kind} is not modelled")));
            }
            _ => unknown.push(go_syntax(version, kind)),
        }
    }
    if !unknown.is_empty() {
        let list = unknown.join(", ");
        return Err(
            format!("unknown configuration APIs: []schema.GroupVersionKind{{{list}}}").into()
        );
    }

    workflow.run.is_strict = true;
    if has_kind(&documents, &[INIT, CLUSTER]) {
        workflow.take_configuration(INIT)?;
        if workflow.run.configuration.pod_subnet().is_some_and(|range| range.contains(':')) {
            return Err(Failure::NotModelled("IPv6 is not modelled".to_owned()));
        }
    }
    if has_kind(&documents, &[JOIN]) {
        workflow.take_configuration(JOIN)?;
    }
    workflow.say("ok");
    Ok(())
}

impl Workflow<'_> {
    /// The error is that of Go's `os.ReadFile`.
    fn configuration_text(&self, file: &str) -> Result<String, String> {
        let text = self.run.launch.configuration.clone().unwrap_or(Err("invalid argument".into()));
        text.map_err(|why| {
            let call = if why == "is a directory" { "read" } else { "open" };
            format!("{call} {file}: {why}")
        })
    }

    /// `wanted` is [`INIT`] or [`JOIN`].
    pub(super) fn read_configuration(&mut self, file: &str, wanted: &str) -> Attempt {
        let text = self.configuration_text(file);
        let text = text.map_err(|why| format!("unable to read config from {file:?} : {why}"))?;
        let documents = split(file, &text)?;
        for document in &documents {
            self.read_document(document, wanted)?;
        }

        match wanted {
            JOIN if !has_kind(&documents, &[JOIN]) => {
                Err(format!("no {JOIN} found in the supplied config"))
            }
            INIT if !has_kind(&documents, &[INIT, CLUSTER]) => {
                Err(format!("no {INIT} or {CLUSTER} kind was found in the configuration file"))
            }
            _ => Ok(()),
        }
        .map_err(Failure::from)
    }

    fn read_document(&mut self, document: &yaml::Document, wanted: &str) -> Attempt {
        let value = &document.value;
        let (version, kind) = type_of(value)?;
        if wanted == INIT || kind == JOIN {
            check_version(version, kind)?;
        }

        for duplicate in &document.duplicates {
            let error = format!(
                "{STRICT}: yaml: unmarshal errors:\n  line {}: key {:?} already set in map",
                duplicate.again.start.line,
                path::base_name(&duplicate.pointer)
            );
            self.warn_of_decoding(version, kind, &error)?;
        }

        match (wanted, version, kind) {
            (INIT, API_VERSION, INIT | CLUSTER) | (JOIN, API_VERSION, JOIN) => {
                self.lay_over(kind, value)?;
            }
            (_, _, INIT | CLUSTER | JOIN) if (wanted == JOIN) == (kind == JOIN) => {
                return Err(unregistered(version, kind));
            }
            (INIT, KUBELET_VERSION, KUBELET) => {
                self.run.configuration.has_own_kubelet = true;
                self.take_kubelet_configuration(value)?;
            }
            (INIT, PROXY_VERSION, PROXY) => self.run.configuration.proxy_mode = proxy_mode(value)?,
            (INIT, KUBELET_VERSION | PROXY_VERSION, _) => return Err(unregistered(version, kind)),
            _ => {
                let text = format!(
                    "[config] WARNING: Ignored configuration document with GroupVersionKind {version}, Kind={kind}"
                );
                self.log('W', "initconfiguration.go:361", &text);
            }
        }
        Ok(())
    }

    /// `map` is the ConfigMap `kubeadm-config`.
    pub(super) fn take_stored_cluster(&mut self, map: &Value) -> Attempt {
        const UNDECODED: &str = "failed to decode cluster configuration data";
        let document = in_config_map(map, CLUSTER)?;
        let (version, kind) = type_of(&document)?;
        check_version(version, kind)?;
        if (version, kind) != (API_VERSION, CLUSTER) {
            return Err(unregistered(version, kind).behind(UNDECODED));
        }

        // A new machine would be set up wrongly, but one that exists can be upgraded and reset.
        let mut overlay = Overlay::new(CLUSTER);
        overlay.is_lenient = !self.run.configuration.is_join();
        let applied = overlay.apply(&mut self.run.configuration.cluster, &document, "");
        applied.map_err(|failure| failure.behind(UNDECODED))?;

        self.warn_of_unknown(API_VERSION, CLUSTER, &overlay.unknown)?;
        for path in overlay.ineffective.iter().filter(|path| *path != "etcd.local.dataDir") {
            self.complain(&without_effect(path));
        }
        self.complete_cluster()
    }

    /// `map` is the ConfigMap `kubelet-config`.
    pub(super) fn take_stored_kubelet(&mut self, map: &Value) -> Attempt {
        let document = in_config_map(map, KUBELET_KEY)?;
        let (version, kind) = type_of(&document)?;
        check_version(version, kind)?;
        match (version, kind) {
            (KUBELET_VERSION, KUBELET) => {
                self.run.configuration.has_own_kubelet = !objects::has_checksum(map);
                Ok(self.take_kubelet_configuration(&document)?)
            }
            (KUBELET_VERSION, _) => Err(unregistered(version, kind)),
            // kubeadm looks for a document of the kubelet's group, and else takes its defaults.
            _ => Ok(()),
        }
    }

    /// kubeadm does without the ConfigMap `kube-proxy`, but not with one that it cannot read.
    pub(super) fn check_stored_proxy(&self) -> Attempt {
        let key = ObjectKey::new(Kind::ConfigMap, SYSTEM, "kube-proxy");
        let Some(map) = self.link.object(&key) else { return Ok(()) };
        let document = in_config_map(&map.to_value(), "config.conf")?;
        match type_of(&document)? {
            (PROXY_VERSION, kind) if kind != PROXY => Err(unregistered(PROXY_VERSION, kind)),
            (version, kind) => check_version(version, kind),
        }
    }

    fn take_kubelet_configuration(&mut self, document: &Value) -> Result<(), String> {
        let given = kubelet_config::read(document).or_else(|error| {
            self.warn_of_decoding(KUBELET_VERSION, KUBELET, &error).and(Err(error))
        })?;
        self.warn_of_unknown(KUBELET_VERSION, KUBELET, &given.unknown)?;
        for text in kubelet_config::warnings(self.node(), &given.fields) {
            self.log('W', "utils.go:69", &text);
        }
        self.run.configuration.kubelet = given.fields;
        Ok(())
    }

    pub(super) fn warn_of_unknown(
        &mut self,
        version: &str,
        kind: &str,
        paths: &[String],
    ) -> Result<(), String> {
        let errors: Vec<_> = paths.iter().map(|path| format!("unknown field {path:?}")).collect();
        if errors.is_empty() {
            return Ok(());
        }
        self.warn_of_decoding(version, kind, &format!("{STRICT}: {}", errors.join(", ")))
    }

    /// Fails instead in a run that is strict.
    pub(super) fn warn_of_decoding(
        &mut self,
        version: &str,
        kind: &str,
        error: &str,
    ) -> Result<(), String> {
        let text =
            format!("error unmarshaling configuration {}: {error}", go_syntax(version, kind));
        if self.run.is_strict {
            return Err(text);
        }
        self.log('W', "initconfiguration.go:332", &text);
        Ok(())
    }
}

fn proxy_mode(document: &Value) -> Result<String, Failure> {
    let mut names = document.as_object().into_iter().flat_map(|fields| fields.keys());
    if let Some(name) = names.find(|name| !matches!(name.as_str(), "apiVersion" | "kind" | "mode"))
    {
        return Err(Failure::NotModelled(format!("{name} of a {PROXY} is not modelled")));
    }

    match &document["mode"] {
        Value::Null => Ok(String::new()),
        Value::String(mode) => Ok(mode.clone()),
        other => {
            let field = format!("{PROXY}.mode");
            Err(json_error::field_mismatch(other, &field, "v1alpha1.ProxyMode").into())
        }
    }
}
