//! The resource metrics API (`metrics.k8s.io/v1beta1`): NodeMetrics and PodMetrics. It is an
//! aggregated API; nothing is stored.
//!
//! Source: `staging/src/k8s.io/metrics/pkg/apis/metrics/v1beta1/types.go`.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use podlab_engine::{SimDuration, SimTime};
use serde_json::{Map, Value, json};

use super::apiextensions::{
    CustomResourceColumnDefinition, CustomResourceDefinitionNames, CustomResourceDefinitionSpec,
    CustomResourceDefinitionVersion,
};
use super::custom_kind::kinds_of_spec;
use super::metav1::ObjectMeta;
use super::{CustomObject, Kind, Meta, Object, Quantity, Resource, time};

pub const GROUP: &str = "metrics.k8s.io";
pub(crate) const VERSION: &str = "v1beta1";
/// The APIService by which the group is served.
pub const API_SERVICE: &str = "v1beta1.metrics.k8s.io";

/// CPU and memory usage of a container or node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    /// In cores, with nanocore precision.
    pub cpu: Quantity,
    /// Bytes of memory: the working set.
    pub memory: Quantity,
}

/// The interval over which usage was measured.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SampleWindow {
    /// The end of the window.
    pub timestamp: SimTime,
    pub window: SimDuration,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct PodMetrics {
    /// Name, namespace and labels of the Pod.
    pub metadata: ObjectMeta,
    pub sample_window: SampleWindow,
    /// Keyed by container name.
    pub containers: BTreeMap<String, Usage>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeMetrics {
    /// Name and labels of the Node.
    pub metadata: ObjectMeta,
    pub sample_window: SampleWindow,
    pub usage: Usage,
}

/// The kind NodeMetrics: `nodes.metrics.k8s.io`.
#[must_use]
pub fn node_metrics() -> Kind {
    kinds()[0]
}

/// The kind PodMetrics: `pods.metrics.k8s.io`.
#[must_use]
pub fn pod_metrics() -> Kind {
    kinds()[1]
}

#[must_use]
pub fn kinds() -> &'static [Kind; 2] {
    static KINDS: OnceLock<[Kind; 2]> = OnceLock::new();
    KINDS.get_or_init(|| {
        let containers = [".containers[*].usage.cpu", ".containers[*].usage.memory"];
        [
            only_kind(&definition(
                "NodeMetrics",
                "nodes",
                "Cluster",
                &[".usage.cpu", ".usage.memory"],
            )),
            only_kind(&definition("PodMetrics", "pods", "Namespaced", &containers)),
        ]
    })
}

fn only_kind(spec: &CustomResourceDefinitionSpec) -> Kind {
    *kinds_of_spec(spec).first().expect("the definition has one served version")
}

#[must_use]
pub fn is_metrics(kind: Kind) -> bool {
    matches!(kind, Kind::Custom(custom) if custom.definition().info.group == GROUP)
}

fn definition(
    kind: &str,
    plural: &str,
    scope: &str,
    cells: &[&str; 2],
) -> CustomResourceDefinitionSpec {
    let columns =
        vec![column("cpu", cells[0]), column("memory", cells[1]), column("Window", ".window")];

    CustomResourceDefinitionSpec {
        group: GROUP.into(),
        names: CustomResourceDefinitionNames {
            kind: kind.into(),
            plural: plural.into(),
            singular: Some(String::new()),
            ..CustomResourceDefinitionNames::default()
        },
        scope: scope.into(),
        versions: vec![CustomResourceDefinitionVersion {
            name: VERSION.into(),
            served: true,
            storage: true,
            additional_printer_columns: Some(columns),
            ..CustomResourceDefinitionVersion::default()
        }],
        ..CustomResourceDefinitionSpec::default()
    }
}

fn column(name: &str, path: &str) -> CustomResourceColumnDefinition {
    CustomResourceColumnDefinition {
        name: name.into(),
        type_: "string".into(),
        json_path: path.into(),
        ..CustomResourceColumnDefinition::default()
    }
}

impl Usage {
    /// Usage from `micros` of CPU time consumed during `window`, and `bytes` of memory.
    #[must_use]
    pub fn from_cpu_time(micros: u64, window: SimDuration, bytes: u64) -> Self {
        let nanos = u128::from(micros) * 1_000_000_000 / u128::from(window.as_micros().max(1));
        let cpu = Quantity::parse(&format!("{nanos}n")).unwrap_or_default();
        Self { cpu, memory: Quantity::from_bytes(i64::try_from(bytes).unwrap_or(i64::MAX)) }
    }

    /// The amount of a resource: `cpu` or `memory`.
    #[must_use]
    pub fn amount(&self, resource: &str) -> Option<Quantity> {
        match resource {
            "cpu" => Some(self.cpu),
            "memory" => Some(self.memory),
            _ => None,
        }
    }

    fn to_value(self) -> Value {
        json!({"cpu": self.cpu.to_string(), "memory": self.memory.to_string()})
    }

    fn from_value(value: &Value) -> Option<Self> {
        let cpu = Quantity::parse(value["cpu"].as_str()?).ok()?;
        let memory = Quantity::parse(value["memory"].as_str()?).ok()?;
        Some(Self { cpu, memory })
    }
}

impl SampleWindow {
    fn write_fields(self, fields: &mut Map<String, Value>) {
        fields.insert("timestamp".into(), json!(time::time(self.timestamp)));
        fields.insert("window".into(), self.window.to_string().into());
    }

    fn from_custom(object: &CustomObject) -> Option<Self> {
        let timestamp = object.fields.get("timestamp")?.as_str()?.parse().ok()?;
        let window = SimDuration::parse(object.fields.get("window")?.as_str()?)?;
        Some(Self { timestamp: time::sim_time(timestamp), window })
    }
}

impl PodMetrics {
    #[must_use]
    pub fn to_object(&self) -> Option<Object> {
        let mut fields = Map::new();
        self.sample_window.write_fields(&mut fields);
        let containers = self
            .containers
            .iter()
            .map(|(name, usage)| json!({"name": name, "usage": usage.to_value()}));
        fields.insert("containers".into(), containers.collect());
        build_object(pod_metrics(), &self.metadata, fields)
    }

    #[must_use]
    pub fn from_object(object: &Object) -> Option<Self> {
        Self::from_custom(CustomObject::of(object)?)
    }

    /// `None` unless `custom` is a valid PodMetrics.
    #[must_use]
    pub fn from_custom(custom: &CustomObject) -> Option<Self> {
        // Cheap early exit: kinds are compared by group and plural.
        if Kind::Custom(custom.kind) != pod_metrics() {
            return None;
        }

        let mut containers = BTreeMap::new();
        for container in custom.fields.get("containers")?.as_array()? {
            let name = container["name"].as_str()?;
            containers.insert(name.to_owned(), Usage::from_value(&container["usage"])?);
        }

        Some(Self {
            metadata: custom.metadata.clone(),
            sample_window: SampleWindow::from_custom(custom)?,
            containers,
        })
    }

    /// The sum over all containers.
    #[must_use]
    pub fn total(&self) -> Usage {
        let mut total = Usage { cpu: Quantity::ZERO, memory: Quantity::from_bytes(0) };
        for container in self.containers.values() {
            total.cpu += container.cpu;
            total.memory += container.memory;
        }
        total
    }
}

impl NodeMetrics {
    #[must_use]
    pub fn to_object(&self) -> Option<Object> {
        let mut fields = Map::new();
        self.sample_window.write_fields(&mut fields);
        fields.insert("usage".into(), self.usage.to_value());
        build_object(node_metrics(), &self.metadata, fields)
    }

    #[must_use]
    pub fn from_object(object: &Object) -> Option<Self> {
        let custom = CustomObject::of(object)?;
        let usage = Usage::from_value(custom.fields.get("usage")?)?;
        Some(Self {
            metadata: custom.metadata.clone(),
            sample_window: SampleWindow::from_custom(custom)?,
            usage,
        })
    }
}

/// The metadata under which the metrics of an object are served.
#[must_use]
pub fn metadata_for(
    object: &impl Meta,
    labels: Option<BTreeMap<String, String>>,
    now: SimTime,
) -> ObjectMeta {
    let namespace = object.namespace();
    ObjectMeta {
        name: Some(object.name().into()),
        namespace: (!namespace.is_empty()).then(|| namespace.into()),
        labels,
        creation_timestamp: Some(time::time(now)),
        ..ObjectMeta::default()
    }
}

fn build_object(kind: Kind, metadata: &ObjectMeta, fields: Map<String, Value>) -> Option<Object> {
    let Kind::Custom(kind) = kind else { return None };
    Some(CustomObject { kind, metadata: metadata.clone(), fields }.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn metrics_round_trip_through_api_objects() {
        let usage = Usage::from_cpu_time(3_750_000, SimDuration::from_secs(15), 24 << 20);
        assert_eq!(
            (usage.cpu.to_string(), usage.memory.to_string()),
            ("250m".into(), "24Mi".into())
        );
        let metadata = ObjectMeta {
            name: Some("web-1".into()),
            namespace: Some("shop".into()),
            ..ObjectMeta::default()
        };
        let sample_window =
            SampleWindow { timestamp: SimTime::from_secs(60), window: SimDuration::from_secs(15) };
        let pod =
            PodMetrics { metadata, sample_window, containers: [("web".to_owned(), usage)].into() };
        let object = pod.to_object().unwrap();
        assert_eq!(object.kind(), pod_metrics());
        assert_eq!(PodMetrics::from_object(&object), Some(pod));
    }
}
