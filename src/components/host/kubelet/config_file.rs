//! Reads `--config` and the drop-ins of `--config-dir`, lays the flags over them, and validates the
//! result.
//!
//! Source: `pkg/kubelet/kubeletconfig`, `pkg/kubelet/apis/config/validation/validation.go`.

use serde_json::{Map, Value, json};

use podlab_engine::{SimDuration, SortedMap};
use podlab_kubelet::KubeletConfiguration;
use podlab_kubelet::log::Line;
use podlab_kubelet::resources::cpu_list;
use podlab_kubelet::static_pods::manifests::yaml_error;
use podlab_machine::fs::{Node, path};
use podlab_model::{json_error, names, yaml};

use super::fields;
use super::flags::Flags;
use super::reservation::CPUS;
use super::{Launch, read};
use crate::installation::KUBELET_CONFIGURATION;
use crate::problem::{ServiceCause, ServiceFailure};

pub(super) const API_VERSION: &str = "kubelet.config.k8s.io/v1beta1";
pub(super) const KIND: &str = "KubeletConfiguration";
const TAINTS: &str = "registerWithTaints";

const NOT_NEGATIVE: [&str; 9] = [
    "eventBurst",
    "eventRecordQPS",
    "kubeAPIBurst",
    "kubeAPIQPS",
    "maxOpenFiles",
    "maxPods",
    "podsPerCore",
    "registryBurst",
    "registryPullQPS",
];
/// Fields with their lowest and highest value. 0 stands for the default, and is always allowed.
const RANGES: [(&str, i64, i64); 6] = [
    ("healthzPort", 1, 65_535),
    ("imageGCHighThresholdPercent", 0, 100),
    ("imageGCLowThresholdPercent", 0, 100),
    ("oomScoreAdj", -1_000, 1_000),
    ("port", 1, 65_535),
    ("readOnlyPort", 0, 65_535),
];

/// The settings that were given, by the names of their fields.
#[derive(Default)]
pub(super) struct Configuration {
    pub(super) values: Map<String, Value>,
    origins: SortedMap<String, Origin>,
    /// `--config`; empty without.
    pub(super) file: String,
}

enum Origin {
    File(String),
    Flag(&'static str),
}

impl Configuration {
    /// What a kubelet reads from the file that kubeadm has written.
    pub(super) fn of_kubeadm(document: &Value) -> Self {
        let mut values = Map::new();
        fields::flatten("", document.as_object().expect("kubeadm writes one"), &mut values);

        let mut configuration = Self { file: KUBELET_CONFIGURATION.to_owned(), ..Self::default() };
        configuration.merge(values, KUBELET_CONFIGURATION);
        configuration
    }

    /// `null` if it was not given.
    pub(super) fn value(&self, field: &str) -> &Value {
        self.values.get(field).unwrap_or(&Value::Null)
    }

    /// An empty text stands for the default.
    pub(super) fn text(&self, field: &str) -> Option<&str> {
        self.value(field).as_str().filter(|text| !text.is_empty())
    }

    /// So does a span of zero.
    pub(super) fn span(&self, field: &str) -> Option<SimDuration> {
        SimDuration::parse(self.text(field)?).filter(|span| *span != SimDuration::ZERO)
    }

    /// A relative path in a file begins at the folder of `--config`.
    pub(super) fn path(&self, field: &str) -> Option<String> {
        let folder = match self.origins.get(field)? {
            Origin::File(_) => format!("{}/..", self.file),
            Origin::Flag(_) => "/".to_owned(),
        };
        Some(path::absolute(&folder, self.text(field)?))
    }

    /// As in a JSON merge patch, maps are merged, and `null` removes a field, a group of fields or
    /// an entry of a map.
    fn merge(&mut self, values: Map<String, Value>, file: &str) {
        for (name, value) in values {
            self.origins.insert(name.clone(), Origin::File(file.to_owned()));
            match (self.values.get_mut(&name), value) {
                (Some(Value::Object(old)), Value::Object(new)) => old.extend(new),
                (_, Value::Null) => {
                    let group = format!("{name}.");
                    self.values.retain(|field, _| *field != name && !field.starts_with(&group));
                }
                (_, value) => drop(self.values.insert(name, value)),
            }
        }

        for entries in self.values.values_mut().filter_map(Value::as_object_mut) {
            entries.retain(|_, value| !value.is_null());
        }
    }
}

impl Launch<'_> {
    /// The file that has given a field its value.
    pub(super) fn origin(&self, field: &str, configuration: &Configuration) -> String {
        match configuration.origins.get(field) {
            Some(Origin::File(file)) => file.clone(),
            Some(Origin::Flag(flag)) => self.file_with(&format!("--{flag}")),
            None => configuration.file.clone(),
        }
    }

    pub(super) fn load_configuration(
        &mut self,
        flags: &Flags,
    ) -> Result<Configuration, ServiceFailure> {
        let mut configuration = Configuration::default();
        if let Some(name) = flags.files.config.non_empty() {
            let file = path::absolute("/", name);
            let mut values = self.read_configuration(&file).map_err(|error| {
                let message = format!(
                    "failed to load kubelet config file, path: {name}, error: failed to load \
                     Kubelet config file {name}, error {error}"
                );
                // If it is not there, the mistake may be in its name.
                let is_there = self.files().follow(&file).is_some();
                let is_usual = file == KUBELET_CONFIGURATION;
                let blamed = if is_there || is_usual { file.clone() } else { self.file_with(name) };
                ServiceFailure::new(ServiceCause::Configuration, &blamed, message)
            })?;
            fields::blank_null_entries(&mut values);
            configuration.merge(values, &file);
            configuration.file = file;
        }

        if let Some(folder) = flags.files.config_dir.non_empty() {
            // The default thresholds are filled in first, so a drop-in adds to them.
            let defaults = json!(KubeletConfiguration::default().eviction_hard);
            configuration.values.entry("evictionHard").or_insert(defaults);
            self.merge_drop_ins(folder, &mut configuration)?;
        }

        for (field, value) in &flags.overrides {
            configuration.values.insert(field.name.to_owned(), value.clone());
            configuration.origins.insert(field.name.to_owned(), Origin::Flag(field.flag));
        }
        Ok(configuration)
    }

    fn merge_drop_ins(
        &mut self,
        folder: &str,
        configuration: &mut Configuration,
    ) -> Result<(), ServiceFailure> {
        let prefix = format!(
            "failed to merge kubelet configs: failed to walk through kubelet dropin directory \
             {folder:?}"
        );
        let Some(Node::Directory(directory)) = self.files().follow(folder) else {
            let message = format!("{prefix}: lstat {folder}: no such file or directory");
            return Err(ServiceFailure::new(ServiceCause::Flag, &self.file_with(folder), message));
        };

        for (name, node) in directory.iter() {
            let file = path::absolute(folder, name);
            if let Node::Directory(_) = node {
                self.not_modelled(&format!("the folder {file} among the drop-ins"));
            } else if name.ends_with(".conf") {
                let values = self.read_configuration(&file).map_err(|error| {
                    let message = format!(
                        "{prefix}: failed to load kubelet dropin file, path: {file}, error: {error}"
                    );
                    ServiceFailure::new(ServiceCause::Configuration, &file, message)
                })?;
                configuration.merge(values, &file);
            }
        }
        Ok(())
    }

    fn read_configuration(&mut self, file: &str) -> Result<Map<String, Value>, String> {
        let text = read(self.files(), file).map_err(|error| {
            format!("failed to read kubelet config file {file:?}, error: {error}")
        })?;
        if text.is_empty() {
            return Err(format!("kubelet config file {file:?} was empty"));
        }
        self.decode(file, &text).map_err(|error| format!("failed to decode: {error}"))
    }

    fn decode(&mut self, file: &str, text: &str) -> Result<Map<String, Value>, String> {
        let documents = yaml::read(file, text).map_err(|error| yaml_error(&error))?;
        let document = documents.first().ok_or(format!("Object 'Kind' is missing in '{text}'"))?;
        let object = check_kind(&document.value, text)?;

        let (mut values, unknown) = fields::decode(object)?;
        values.extend(fields::cleared("", object).into_iter().map(|name| (name, Value::Null)));

        // Upstream only warns of unknown and repeated fields.
        let mut warnings = Vec::new();
        for duplicate in &document.duplicates {
            let key = path::base_name(&duplicate.pointer);
            let line = duplicate.again.start.line;
            warnings.push(format!(
                "yaml: unmarshal errors:\n  line {line}: key {key:?} already set in map"
            ));
        }
        warnings.extend(unknown.iter().map(|name| format!("unknown field {name:?}")));

        if !warnings.is_empty() {
            let error = format!("strict decoding error: {}", warnings.join(", "));
            let text =
                format!("\"Using lenient decoding as strict decoding failed\" err={error:?}");
            self.log.push(Line::info("codec.go:102", text));
        }
        Ok(values)
    }

    /// The checks of upstream that concern numbers, and the fields that podlab has.
    pub(super) fn validate(&self, configuration: &Configuration) -> Result<(), ServiceFailure> {
        let errors = invalid_fields(configuration);
        let Some((first, _)) = errors.first() else { return Ok(()) };

        let texts = errors.iter().map(|(field, text)| {
            let what = if *field == TAINTS { "taint" } else { "configuration" };
            format!("invalid {what}: {text}")
        });
        let texts: Vec<String> = texts.collect();
        let error = match texts.as_slice() {
            [one] => one.clone(),
            several => format!("[{}]", several.join(", ")),
        };
        let message = format!(
            "failed to validate kubelet configuration, error: {error}, path: \
             &TypeMeta{{Kind:,APIVersion:,}}"
        );
        let file = self.origin(first, configuration);
        Err(ServiceFailure::new(ServiceCause::Configuration, &file, message))
    }
}

fn check_kind<'v>(value: &'v Value, text: &str) -> Result<&'v Map<String, Value>, String> {
    let object = value.as_object().ok_or_else(|| json_error::no_version_and_kind(value))?;

    let kind = value["kind"].as_str().ok_or_else(|| missing("Kind", text))?;
    let version = value["apiVersion"].as_str().ok_or_else(|| missing("apiVersion", text))?;
    if kind != KIND || version != API_VERSION {
        return Err(format!(
            "no kind {kind:?} is registered for version {version:?} in scheme \
             \"pkg/kubelet/apis/config/scheme/scheme.go:33\""
        ));
    }
    Ok(object)
}

fn missing(field: &str, text: &str) -> String {
    format!("Object '{field}' is missing in '{text}'")
}

/// `maxPods (--max-pods) 5`
fn setting(name: &str, number: i64) -> String {
    let field = fields::find(name).expect("it is in the table");
    format!("{name} (--{}) {number}", field.flag)
}

/// Each with what is wrong with it.
fn invalid_fields(configuration: &Configuration) -> Vec<(&'static str, String)> {
    const HIGH: &str = "imageGCHighThresholdPercent";
    const LOW: &str = "imageGCLowThresholdPercent";
    const LEASE: &str = "nodeLeaseDurationSeconds";
    const CRITICAL: &str = "shutdownGracePeriodCriticalPods";
    const RESTART: &str = "crashLoopBackOff.maxContainerRestartPeriod";

    let mut errors = Vec::new();
    if configuration.value(LEASE).as_i64().is_some_and(|seconds| seconds < 0) {
        errors.push((LEASE, format!("{LEASE} must be greater than 0")));
    }
    for (name, lowest, highest) in RANGES {
        let number = configuration.value(name).as_i64().unwrap_or(0);
        if number != 0 && !(lowest..=highest).contains(&number) {
            let text = format!("must be between {lowest} and {highest}, inclusive");
            errors.push((name, format!("{} {text}", setting(name, number))));
        }
    }

    let high = configuration.value(HIGH).as_i64().unwrap_or(85);
    let low = configuration.value(LOW).as_i64().unwrap_or(80);
    if low >= high {
        let text = format!("{} must be less than {}", setting(LOW, low), setting(HIGH, high));
        errors.push((HIGH, text));
    }
    for name in NOT_NEGATIVE {
        if let Some(number @ ..0) = configuration.value(name).as_i64() {
            errors.push((name, format!("{} must not be a negative number", setting(name, number))));
        }
    }

    for taint in configuration.value(TAINTS).as_array().into_iter().flatten() {
        let [key, value, effect] =
            ["key", "value", "effect"].map(|name| taint[name].as_str().unwrap_or(""));
        let is_valid = names::label_key(key).is_empty()
            && names::label_value(value).is_empty()
            && matches!(effect, "" | "NoSchedule" | "PreferNoSchedule" | "NoExecute");
        if !is_valid {
            errors.push((TAINTS, format!("{{{key} {value} {effect} <nil>}}")));
        }
    }

    let all = configuration.span("shutdownGracePeriod").unwrap_or(SimDuration::ZERO);
    if let Some(critical) = configuration.span(CRITICAL).filter(|critical| *critical > all) {
        let text = format!("{CRITICAL} {{{critical}}} must be <= shutdownGracePeriod {{{all}}}");
        errors.push((CRITICAL, text));
    }
    let seconds = configuration.span(RESTART).map(SimDuration::as_secs);
    if let Some(seconds @ (0 | 301..)) = seconds {
        let text = format!(
            "CrashLoopBackOff.MaxContainerRestartPeriod (got: {seconds} seconds) must be set \
             between 1s and 300s"
        );
        errors.push((RESTART, text));
    }
    if let Some(list) = configuration.text(CPUS)
        && let Err(error) = cpu_list::parse(list)
    {
        let text = format!("unable to parse {CPUS} (--reserved-cpus) {list}, error: {error}");
        errors.push((CPUS, text));
    }
    errors
}
