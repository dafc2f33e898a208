//! The command line of a kubelet, with the errors of pflag.
//!
//! Source: `cmd/kubelet/app/options`.

use serde_json::{Map, Value};

use podlab_engine::go_parse;
use podlab_kubelet::log::Line;
use podlab_model::version::Version;

use super::fields::{self, Field, Type, parse_duration};
use crate::node_pool::parse_taint;

/// The flags that stand for no field of the configuration.
const SWITCHES: &str = "enable-load-reader exit-on-lock-contention \
    experimental-allocatable-ignore-eviction help log-cadvisor-usage log-json-split-stream \
    log-text-split-stream seccomp-default storage-driver-secure version";
const WITH_VALUE: &str = "application-metrics-count-limit boot-id-file bootstrap-kubeconfig \
    cert-dir cloud-provider config config-dir container-hints containerd containerd-namespace \
    event-storage-age-limit event-storage-event-limit experimental-mounter-path \
    global-housekeeping-interval hostname-override housekeeping-interval \
    image-credential-provider-bin-dir image-credential-provider-config kubeconfig lock-file \
    log-flush-frequency log-json-info-buffer-size log-text-info-buffer-size logging-format \
    machine-id-file max-housekeeping-interval maximum-dead-containers \
    maximum-dead-containers-per-container minimum-container-ttl-duration node-ip node-labels \
    root-dir runtime-cgroups storage-driver-buffer-duration storage-driver-db storage-driver-host \
    storage-driver-password storage-driver-table storage-driver-user v vmodule";
/// A flag that old tutorials have, and the minor version that has removed it.
const PAUSE_IMAGE: &str = "pod-infra-container-image";
const PAUSE_IMAGE_REMOVED: u32 = 35;

/// The labels of Kubernetes that a kubelet may give itself. Source: `well_known_labels.go` of
/// `k8s.io/kubelet`.
const OWN_NAMESPACES: [&str; 2] = ["kubelet.kubernetes.io", "node.kubernetes.io"];
const OWN_LABELS: &str = "beta.kubernetes.io/arch, beta.kubernetes.io/instance-type, \
    beta.kubernetes.io/os, failure-domain.beta.kubernetes.io/region, \
    failure-domain.beta.kubernetes.io/zone, kubernetes.io/arch, kubernetes.io/hostname, \
    kubernetes.io/os, node.kubernetes.io/instance-type, topology.kubernetes.io/region, \
    topology.kubernetes.io/zone";

#[derive(Default)]
pub(super) struct Flags {
    /// Those that override a field, with its value.
    pub(super) overrides: Vec<(Field, Value)>,
    /// The others, by their names without dashes.
    pub(super) others: Vec<(String, String)>,
    pub(super) labels: Vec<(String, String)>,
}

pub(super) struct FlagError {
    /// What to look for in the files.
    pub(super) word: String,
    pub(super) message: String,
}

impl Flags {
    pub(super) fn parse(args: &[String], version: Version) -> Result<Self, FlagError> {
        let mut flags = Self::default();
        let mut operand = None;
        let mut words = args.iter();
        while let Some(word) = words.next() {
            if word.len() < 2 || !word.starts_with('-') {
                operand = operand.or(Some(word));
            } else if let Err(error) = flags.read(word, &mut words, version) {
                let message = format!("failed to parse kubelet flag: {error}");
                return Err(FlagError { word: word.clone(), message });
            }
        }

        if let Some(word) = operand {
            return Err(FlagError {
                word: word.clone(),
                message: format!("unknown command {word}"),
            });
        }
        flags.check_labels()?;
        Ok(flags)
    }

    fn read(
        &mut self,
        word: &str,
        rest: &mut std::slice::Iter<'_, String>,
        version: Version,
    ) -> Result<(), String> {
        let (typed, attached) = split(word)?;
        let name = typed.replace('_', "-");
        let field = fields::all().iter().find(|field| !name.is_empty() && field.flag == name);

        let is_switch =
            is_listed(&name, SWITCHES) || field.is_some_and(|it| it.type_ == Type::Bool);
        let is_old = name == PAUSE_IMAGE && version.minor < PAUSE_IMAGE_REMOVED;
        if field.is_none() && !is_switch && !is_old && !is_listed(&name, WITH_VALUE) {
            return Err(format!("unknown flag: --{typed}"));
        }

        let text = match attached {
            Some(text) => text,
            None if is_switch => "true",
            None => rest.next().ok_or_else(|| format!("flag needs an argument: {word}"))?,
        };
        let result = match field {
            Some(field) => value(*field, text).map(|value| self.overrides.push((*field, value))),
            None if name == "node-labels" => {
                pairs(text, '=').map(|pairs| self.labels.extend(pairs))
            }
            None => {
                self.others.push((name.clone(), text.to_owned()));
                Ok(())
            }
        };
        result.map_err(|error| format!("invalid argument {text:?} for \"--{name}\" flag: {error}"))
    }

    /// Source: `ValidateKubeletFlags`.
    fn check_labels(&self) -> Result<(), FlagError> {
        let keys = self.labels.iter().map(|(key, _)| key.as_str());
        let refused: Vec<&str> = keys.filter(|key| !may_set_label(key)).collect();
        let Some(first) = refused.first() else { return Ok(()) };

        let message = format!(
            "failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified \
             with --node-labels: [{}]\n--node-labels in the 'kubernetes.io' namespace must begin \
             with an allowed prefix ({}) or be in the specifically allowed set ({OWN_LABELS})",
            refused.join(" "),
            OWN_NAMESPACES.join(", ")
        );
        Err(FlagError { word: (*first).to_owned(), message })
    }

    /// The last value; an empty one counts as none.
    pub(super) fn text(&self, name: &str) -> Option<&str> {
        let (_, text) = self.others.iter().rfind(|(own, _)| own == name)?;
        Some(text.as_str()).filter(|text| !text.is_empty())
    }

    pub(super) fn deprecations(&self) -> impl Iterator<Item = Line> {
        self.overrides.iter().map(|(field, _)| {
            let text = format!(
                "Flag --{} has been deprecated, This parameter should be set via the config file \
                 specified by the Kubelet's --config flag. See \
                 https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/ for more \
                 information.",
                field.flag
            );
            Line::info("", text)
        })
    }
}

/// The name of a flag, and the value in the same word.
fn split(word: &str) -> Result<(&str, Option<&str>), String> {
    if let Some(long) = word.strip_prefix("--") {
        return Ok(long.split_once('=').map_or((long, None), |(name, value)| (name, Some(value))));
    }

    match word.strip_prefix("-v") {
        Some("") => Ok(("v", None)),
        Some(level) => Ok(("v", Some(level.trim_start_matches('=')))),
        None if word == "-h" => Ok(("help", None)),
        None => {
            let letter = word.chars().nth(1).expect("it is more than a dash");
            Err(format!("unknown shorthand flag: '{letter}' in {word}"))
        }
    }
}

fn is_listed(name: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == name)
}

fn may_set_label(key: &str) -> bool {
    let Some((namespace, _)) = key.split_once('/') else { return true };
    let namespace = format!(".{namespace}");
    !(namespace.ends_with(".kubernetes.io") || namespace.ends_with(".k8s.io"))
        || OWN_NAMESPACES.iter().any(|own| namespace.ends_with(&format!(".{own}")))
        || OWN_LABELS.split(", ").any(|own| own == key)
}

/// The value of a flag as the file would have it.
fn value(field: Field, text: &str) -> Result<Value, String> {
    let list = text.split(',').filter(|item| !item.is_empty());
    Ok(match field.type_ {
        Type::Bool => go_parse::boolean(text)?.into(),
        Type::Int32 | Type::Int64 => {
            let error = format!("strconv.ParseInt: parsing {text:?}: invalid syntax");
            text.parse::<i64>().map_err(|_| error)?.into()
        }
        Type::Duration => parse_duration(text).map(|_| text)?.into(),
        Type::Texts => list.collect(),
        Type::Map => {
            let is_threshold = ["evictionHard", "evictionSoft"].contains(&field.name);
            let entries = pairs(text, if is_threshold { '<' } else { '=' })?.into_iter();
            entries.map(|(key, value)| (key, Value::from(value))).collect::<Map<_, _>>().into()
        }
        Type::List if field.name == "registerWithTaints" => {
            list.map(taint).collect::<Result<Value, _>>()?
        }
        Type::Text | Type::Float | Type::List | Type::Object => text.into(),
    })
}

fn taint(text: &str) -> Result<Value, String> {
    let (key, value, effect) = parse_taint(text).ok_or(format!("invalid taint spec: {text}"))?;
    Ok(serde_json::json!({"key": key, "value": value, "effect": effect}))
}

fn pairs(text: &str, separator: char) -> Result<Vec<(String, String)>, String> {
    let mut pairs = Vec::new();
    for pair in text.split(',').filter(|pair| !pair.is_empty()) {
        let error = format!("malformed pair, expect string{separator}string");
        let (key, value) = pair.split_once(separator).ok_or(error)?;
        pairs.push((key.trim().to_owned(), value.trim().to_owned()));
    }
    Ok(pairs)
}
