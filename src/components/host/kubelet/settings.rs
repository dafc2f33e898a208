//! Gives the fields of a kubelet's configuration their effect, and names those that have none.

use std::net::IpAddr;
use std::sync::Arc;

use serde_json::{Map, Value, json};

use podlab_engine::SimDuration;
use podlab_kubelet::eviction::Amount;
use podlab_kubelet::log::Line;
use podlab_kubelet::{KubeletConfig, KubeletConfiguration, Limits};
use podlab_model::Quantity;

use super::config_file::Configuration;
use super::fields::{self, Type};
use super::flags::Flags;
use super::reservation::reserved_milli_cpus;
use super::{Launch, access};
use crate::installation::{self, DEFAULT_MAX_PODS};
use crate::problem::{ServiceCause, ServiceFailure};

/// The fields that have an effect, besides those of [`KubeletConfiguration`].
const MODELLED_FIELDS: [&str; 21] = [
    access::ANONYMOUS,
    access::MODE,
    access::READ_ONLY_PORT,
    access::TOKENS,
    "authentication.x509.clientCAFile",
    "clusterDNS",
    "clusterDomain",
    "containerRuntimeEndpoint",
    RESTART_PERIOD,
    "failSwapOn",
    "imageServiceEndpoint",
    "kubeReserved",
    "maxPods",
    "mergeDefaultEvictionSettings",
    "nodeLeaseDurationSeconds",
    "nodeStatusReportFrequency",
    "podsPerCore",
    "registerWithTaints",
    "serverTLSBootstrap",
    "staticPodPath",
    "systemReserved",
];
const RESTART_PERIOD: &str = "crashLoopBackOff.maxContainerRestartPeriod";
/// The real kubelet knows these too. Source: `signalToResource` in `pkg/kubelet/eviction`.
const OTHER_SIGNALS: [&str; 3] =
    ["allocatableMemory.available", "containerfs.available", "containerfs.inodesFree"];
/// `nodeStatusUpdateFrequency`: a kubelet looks at its status no more often.
const STATUS_PERIOD_MIN: SimDuration = SimDuration::from_secs(10);

impl Launch<'_> {
    pub(super) fn invalid(
        &self,
        field: &str,
        configuration: &Configuration,
        text: &str,
    ) -> ServiceFailure {
        ServiceFailure::new(ServiceCause::Configuration, &self.origin(field, configuration), text)
    }

    /// The settings that replace those of the last start.
    pub(super) fn machine_config(
        &mut self,
        configuration: &Configuration,
    ) -> Result<KubeletConfig, ServiceFailure> {
        for field in ["shutdownGracePeriod", "shutdownGracePeriodCriticalPods"] {
            if let Some(span) = configuration.span(field)
                && span > SimDuration::ZERO
                && span.as_secs() == 0
            {
                let text = format!(
                    "invalid configuration: {field} {span} must be either zero or otherwise >= 1 sec"
                );
                return Err(self.invalid(field, configuration, &text));
            }
        }

        self.check_thresholds(configuration)?;

        let settings =
            typed(configuration).and_then(|typed| typed.settings()).map_err(|error| {
                // What follows a semicolon is podlab's advice to the authors of scenarios.
                let error = error.split(';').next().expect("there is a first part");
                self.invalid("evictionHard", configuration, error)
            })?;

        let mut config = KubeletConfig::clone(self.node.config);
        config.version = self.version;
        if *config.settings != settings {
            config.settings = Arc::new(settings);
        }
        config.static_pod_path = configuration.path("staticPodPath").unwrap_or_default().into();
        config.cluster_domain = configuration.text("clusterDomain").unwrap_or_default().into();
        config.cluster_dns = self.cluster_dns(configuration);

        let defaults = Limits::default();
        let lease = positive(configuration, "nodeLeaseDurationSeconds");
        let report = configuration.span("nodeStatusReportFrequency");
        config.limits = Limits {
            lease: lease.map_or(defaults.lease, |it| SimDuration::from_secs(it.unsigned_abs())),
            status_report: report.map_or(defaults.status_report, |it| it.max(STATUS_PERIOD_MIN)),
        };

        let mut pods = positive(configuration, "maxPods").unwrap_or(DEFAULT_MAX_PODS);
        if let Some(per_core) = positive(configuration, "podsPerCore") {
            let cores = self.node.machine.config().cpu_milli.div_ceil(1_000);
            pods = pods.min(per_core.saturating_mul(cores.cast_signed()));
        }
        if installation::max_pods(&config) != Some(pods) {
            config.capacity.insert("pods".to_owned(), pods.to_string());
            config.allocatable.insert("pods".to_owned(), pods.to_string());
        }
        Ok(config)
    }

    /// What a scenario's settings are not checked for, or only in podlab's words.
    /// Source: `parseThresholdStatement`.
    fn check_thresholds(&mut self, configuration: &Configuration) -> Result<(), ServiceFailure> {
        for field in ["evictionHard", "evictionSoft"] {
            for (signal, amount) in configuration.value(field).as_object().into_iter().flatten() {
                let quantity = amount.as_str().filter(|text| !text.ends_with('%'));
                if let Some(Err(error)) = quantity.map(Quantity::parse) {
                    return Err(self.invalid(field, configuration, &error.to_string()));
                }
                if amount.as_str().map(Amount::parse) == Some(Ok(Amount::Absolute(0))) {
                    let text = format!("eviction threshold {signal} must be positive: 0");
                    return Err(self.invalid(field, configuration, &text));
                }
                if OTHER_SIGNALS.contains(&signal.as_str()) {
                    self.not_modelled(&format!("the eviction signal {signal}"));
                }
            }
        }
        Ok(())
    }

    fn cluster_dns(&mut self, configuration: &Configuration) -> Option<IpAddr> {
        let mut first = None;
        for entry in configuration.value("clusterDNS").as_array().into_iter().flatten() {
            match entry.as_str().and_then(|text| text.parse().ok()) {
                None => {
                    let text = format!("\"Invalid clusterDNS IP\" IP={entry}");
                    self.log.push(Line::info("kubelet.go:594", text));
                }
                Some(_) if first.is_some() => {
                    self.not_modelled(&format!("a further address in clusterDNS, {entry}"));
                }
                address => first = address,
            }
        }
        first
    }

    /// Adds what must not pile up from start to start.
    pub(super) fn own_config(
        &mut self,
        config: &KubeletConfig,
        flags: &Flags,
        configuration: &Configuration,
    ) -> Result<KubeletConfig, ServiceFailure> {
        let mut config = config.clone();
        config.labels.extend(flags.labels.iter().cloned());

        if let Some(taints) = configuration.values.get("registerWithTaints") {
            config.taints = serde_json::from_value(taints.clone()).map_err(|error| {
                self.invalid("registerWithTaints", configuration, &error.to_string())
            })?;
        }

        self.reserve(&mut config, configuration)?;
        Ok(config)
    }

    /// Logs every flag, and every field that differs from kubeadm's, that has no effect.
    pub(super) fn name_the_rest(&mut self, flags: &Flags, configuration: &Configuration) {
        for (name, value) in &flags.others {
            let is_as_it_is = match name.as_str() {
                "hostname-override" => *value == **self.node.name,
                "node-ip" => value.parse() == Ok(self.node.config.address),
                _ => false,
            };
            if !is_as_it_is {
                self.not_modelled(&format!("the kubelet's flag --{name}={value}"));
            }
        }

        let typed = json!(KubeletConfiguration::default());
        let mut usual = Map::new();
        let kubeadm = installation::kubeadm_defaults();
        fields::flatten("", kubeadm.as_object().expect("it is one"), &mut usual);

        for (name, value) in &configuration.values {
            let is_modelled = MODELLED_FIELDS.contains(&name.as_str()) || typed.get(name).is_some();
            if !is_modelled && usual.get(name) != Some(value) {
                self.not_modelled(&format!("the kubelet's setting {name}: {value}"));
            }
        }
    }
}

/// Zero stands for the default.
fn positive(configuration: &Configuration, field: &str) -> Option<i64> {
    configuration.value(field).as_i64().filter(|number| *number > 0)
}

/// The fields that a scenario can set as well.
fn typed(configuration: &Configuration) -> Result<KubeletConfiguration, String> {
    let defaults = json!(KubeletConfiguration::default());
    let mut merged = defaults.clone();
    for (name, value) in &configuration.values {
        let is_span = fields::find(name).is_some_and(|field| field.type_ == Type::Duration);
        if is_span && configuration.span(name).is_none() {
            continue;
        }

        if name == RESTART_PERIOD {
            merged["crashLoopBackOff"]["maxContainerRestartPeriod"] = value.clone();
        } else if defaults.get(name).is_some() || name == "serverTLSBootstrap" {
            merged[name] = value.clone();
        }
    }

    if configuration.value("mergeDefaultEvictionSettings") == true
        && let Value::Object(thresholds) = &mut merged["evictionHard"]
    {
        for (signal, amount) in defaults["evictionHard"].as_object().into_iter().flatten() {
            thresholds.entry(signal).or_insert_with(|| amount.clone());
        }
    }

    for field in ["Hard", "Soft", "SoftGracePeriod", "MinimumReclaim"] {
        if let Value::Object(signals) = &mut merged[format!("eviction{field}")] {
            signals.retain(|signal, _| !OTHER_SIGNALS.contains(&signal.as_str()));
        }
    }

    // A negative period gives a Pod as little time as zero does. Source:
    // `calculateEffectiveGracePeriod`.
    if merged["evictionMaxPodGracePeriod"].as_i64().is_some_and(i64::is_negative) {
        merged["evictionMaxPodGracePeriod"] = json!(0);
    }

    // Unless CPUs are named, the static policy keeps as many as are reserved, rounded up. Source:
    // `NewManager` in `pkg/kubelet/cm/cpumanager/cpu_manager.go`.
    let reserved = reserved_milli_cpus(configuration);
    if merged["reservedSystemCPUs"] == "" && reserved > 0 {
        merged["reservedSystemCPUs"] =
            json!(format!("0-{}", (reserved.min(i32::MAX.into()) - 1) / 1_000));
    }
    serde_json::from_value(merged).map_err(|error| error.to_string())
}
