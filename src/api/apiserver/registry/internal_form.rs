//! Renders values as the JSON of the API server's internal Go types: every field, under its Go
//! name, in declaration order. Validation errors use this form for invalid values and for the diff
//! of a forbidden update.
//!
//! Source of names and order: `pkg/apis/core/types.go`. Types that are not in the table (volumes of
//! cloud vendors) show the fields that are set, in alphabetical order.

use serde::Serialize;
use serde_json::{Map, Value};

use podlab_model::core::PodTemplateSpec;
use podlab_model::{json_text, unified_diff};

/// The Go structs, as name and fields. A field is `GoName:shape`. The shape is its zero value (`s`
/// empty string, `i` zero, `b` false, `*` null) or a struct type: `T`, `*T` or `[]T`.
const STRUCTS: &[(&str, &str)] = &[
    (
        "PodSpec",
        "Volumes:[]Volume InitContainers:[]Container Containers:[]Container \
         EphemeralContainers:[]EphemeralContainer RestartPolicy:s TerminationGracePeriodSeconds:* \
         ActiveDeadlineSeconds:* DNSPolicy:s NodeSelector:* ServiceAccountName:s \
         AutomountServiceAccountToken:* NodeName:s SecurityContext:*PodSecurityContext \
         ImagePullSecrets:[]Reference Hostname:s Subdomain:s SetHostnameAsFQDN:* \
         Affinity:*Affinity SchedulerName:s Tolerations:[]Toleration HostAliases:[]HostAlias \
         PriorityClassName:s Priority:* PreemptionPolicy:* DNSConfig:*PodDNSConfig \
         ReadinessGates:* RuntimeClassName:* Overhead:* EnableServiceLinks:* \
         TopologySpreadConstraints:[]TopologySpreadConstraint OS:* SchedulingGates:[]Reference \
         ResourceClaims:* Resources:*ResourceRequirements HostnameOverride:*",
    ),
    (
        "Volume",
        "Name:s HostPath:*HostPath EmptyDir:*EmptyDir GCEPersistentDisk:* AWSElasticBlockStore:* \
         GitRepo:* Secret:*Secret NFS:*NFS ISCSI:* Glusterfs:* PersistentVolumeClaim:*Claim RBD:* \
         Quobyte:* FlexVolume:* Cinder:* CephFS:* Flocker:* DownwardAPI:*DownwardAPI FC:* \
         AzureFile:* ConfigMap:*ConfigMap VsphereVolume:* AzureDisk:* PhotonPersistentDisk:* \
         Projected:*Projected PortworxVolume:* ScaleIO:* StorageOS:* CSI:* Ephemeral:* Image:*",
    ),
    ("HostPath", "Path:s Type:*"),
    ("EmptyDir", "Medium:s SizeLimit:*"),
    ("Secret", "SecretName:s Items:[]KeyToPath DefaultMode:* Optional:*"),
    ("NFS", "Server:s Path:s ReadOnly:b"),
    ("Claim", "ClaimName:s ReadOnly:b"),
    ("DownwardAPI", "Items:[]DownwardFile DefaultMode:*"),
    ("ConfigMap", "Name:s Items:[]KeyToPath DefaultMode:* Optional:*"),
    ("Projected", "Sources:[]Projection DefaultMode:*"),
    (
        "Projection",
        "Secret:*SecretProjection DownwardAPI:*DownwardProjection ConfigMap:*SecretProjection \
         ServiceAccountToken:*TokenProjection ClusterTrustBundle:* PodCertificate:*",
    ),
    ("SecretProjection", "Name:s Items:[]KeyToPath Optional:*"),
    ("DownwardProjection", "Items:[]DownwardFile"),
    ("TokenProjection", "Audience:s ExpirationSeconds:i Path:s"),
    ("KeyToPath", "Key:s Path:s Mode:*"),
    ("DownwardFile", "Path:s FieldRef:*FieldRef ResourceFieldRef:*ResourceFieldRef Mode:*"),
    ("FieldRef", "APIVersion:s FieldPath:s"),
    ("ResourceFieldRef", "ContainerName:s Resource:s Divisor:s"),
    (
        "Container",
        "Name:s Image:s Command:* Args:* WorkingDir:s Ports:[]ContainerPort EnvFrom:[]EnvFrom \
         Env:[]EnvVar Resources:ResourceRequirements ResizePolicy:* RestartPolicy:* \
         RestartPolicyRules:* VolumeMounts:[]VolumeMount VolumeDevices:* LivenessProbe:*Probe \
         ReadinessProbe:*Probe StartupProbe:*Probe Lifecycle:*Lifecycle TerminationMessagePath:s \
         TerminationMessagePolicy:s ImagePullPolicy:s SecurityContext:*SecurityContext Stdin:b \
         StdinOnce:b TTY:b",
    ),
    (
        "EphemeralContainer",
        "Name:s Image:s Command:* Args:* WorkingDir:s Ports:[]ContainerPort EnvFrom:[]EnvFrom \
         Env:[]EnvVar Resources:ResourceRequirements ResizePolicy:* RestartPolicy:* \
         RestartPolicyRules:* VolumeMounts:[]VolumeMount VolumeDevices:* LivenessProbe:*Probe \
         ReadinessProbe:*Probe StartupProbe:*Probe Lifecycle:*Lifecycle TerminationMessagePath:s \
         TerminationMessagePolicy:s ImagePullPolicy:s SecurityContext:*SecurityContext Stdin:b \
         StdinOnce:b TTY:b TargetContainerName:s",
    ),
    ("ContainerPort", "Name:s HostPort:i ContainerPort:i Protocol:s HostIP:s"),
    ("EnvFrom", "Prefix:s ConfigMapRef:*OptionalRef SecretRef:*OptionalRef"),
    ("OptionalRef", "Name:s Optional:*"),
    ("EnvVar", "Name:s Value:s ValueFrom:*EnvVarSource"),
    (
        "EnvVarSource",
        "FieldRef:*FieldRef ResourceFieldRef:*ResourceFieldRef ConfigMapKeyRef:*KeySelector \
         SecretKeyRef:*KeySelector FileKeyRef:*",
    ),
    ("KeySelector", "Name:s Key:s Optional:*"),
    ("ResourceRequirements", "Limits:* Requests:* Claims:*"),
    (
        "VolumeMount",
        "Name:s ReadOnly:b RecursiveReadOnly:* MountPath:s SubPath:s MountPropagation:* \
         SubPathExpr:s",
    ),
    (
        "Probe",
        "Exec:*Exec HTTPGet:*HTTPGet TCPSocket:*TCPSocket GRPC:*GRPC InitialDelaySeconds:i \
         TimeoutSeconds:i PeriodSeconds:i SuccessThreshold:i FailureThreshold:i \
         TerminationGracePeriodSeconds:*",
    ),
    ("Lifecycle", "PostStart:*Hook PreStop:*Hook StopSignal:*"),
    ("Hook", "Exec:*Exec HTTPGet:*HTTPGet TCPSocket:*TCPSocket Sleep:*Sleep"),
    ("Exec", "Command:*"),
    ("HTTPGet", "Path:s Port:s Host:s Scheme:s HTTPHeaders:[]Header"),
    ("Header", "Name:s Value:s"),
    ("TCPSocket", "Port:s Host:s"),
    ("GRPC", "Port:i Service:*"),
    ("Sleep", "Seconds:i"),
    (
        "SecurityContext",
        "Capabilities:*Capabilities Privileged:* SELinuxOptions:* WindowsOptions:* RunAsUser:* \
         RunAsGroup:* RunAsNonRoot:* ReadOnlyRootFilesystem:* AllowPrivilegeEscalation:* \
         ProcMount:* SeccompProfile:*Profile AppArmorProfile:*Profile",
    ),
    ("Capabilities", "Add:* Drop:*"),
    (
        "PodSecurityContext",
        "HostNetwork:b HostPID:b HostIPC:b ShareProcessNamespace:* HostUsers:* SELinuxOptions:* \
         WindowsOptions:* RunAsUser:* RunAsGroup:* RunAsNonRoot:* SupplementalGroups:* \
         SupplementalGroupsPolicy:* FSGroup:* FSGroupChangePolicy:* Sysctls:* \
         SeccompProfile:*Profile AppArmorProfile:*Profile SELinuxChangePolicy:*",
    ),
    ("Reference", "Name:s"),
    ("Profile", "Type:s LocalhostProfile:*"),
    ("PodResourceClaim", "Name:s ResourceClaimName:* ResourceClaimTemplateName:*"),
    (
        "PersistentVolumeClaimSpec",
        "AccessModes:* Selector:* Resources:VolumeResourceRequirements VolumeName:s \
         StorageClassName:* VolumeMode:* DataSource:* DataSourceRef:* VolumeAttributesClassName:*",
    ),
    ("VolumeResourceRequirements", "Limits:* Requests:*"),
    (
        "PersistentVolumeSource",
        "GCEPersistentDisk:* AWSElasticBlockStore:* HostPath:*HostPath Glusterfs:* NFS:*NFS RBD:* \
         Quobyte:* ISCSI:* FlexVolume:* Cinder:* CephFS:* FC:* Flocker:* AzureFile:* \
         VsphereVolume:* AzureDisk:* PhotonPersistentDisk:* PortworxVolume:* ScaleIO:* \
         Local:*LocalVolume StorageOS:* CSI:*CSIVolume",
    ),
    ("LocalVolume", "Path:s FSType:*"),
    (
        "CSIVolume",
        "Driver:s VolumeHandle:s ReadOnly:b FSType:s VolumeAttributes:* \
         ControllerPublishSecretRef:* NodeStageSecretRef:* NodePublishSecretRef:* \
         ControllerExpandSecretRef:* NodeExpandSecretRef:*",
    ),
    ("CSINodeDriver", "Name:s NodeID:s TopologyKeys:* Allocatable:*"),
    ("VolumeAttachmentSpec", "Attacher:s Source:VolumeAttachmentSource NodeName:s"),
    ("VolumeAttachmentSource", "PersistentVolumeName:* InlineVolumeSpec:*"),
    ("VolumeNodeAffinity", "Required:*NodeSelector"),
    ("NodeSelector", "NodeSelectorTerms:[]NodeSelectorTerm"),
    (
        "NodeSelectorTerm",
        "MatchExpressions:[]NodeSelectorRequirement MatchFields:[]NodeSelectorRequirement",
    ),
    ("NodeSelectorRequirement", "Key:s Operator:s Values:*"),
    ("ScopeSelector", "MatchExpressions:[]ScopedResourceSelectorRequirement"),
    ("ScopedResourceSelectorRequirement", "ScopeName:s Operator:s Values:*"),
    ("ServicePort", "Name:s Protocol:s AppProtocol:* Port:i TargetPort:i NodePort:i"),
    (
        "PodDisruptionBudgetSpec",
        "MinAvailable:* Selector:* MaxUnavailable:* UnhealthyPodEvictionPolicy:*",
    ),
    ("RollingUpdateStatefulSetStrategy", "Partition:i MaxUnavailable:*"),
    ("StatefulSetUpdateStrategy", "Type:s RollingUpdate:*RollingUpdateStatefulSetStrategy"),
    ("DaemonSetUpdateStrategy", "Type:s RollingUpdate:*RollingUpdateDaemonSet"),
    ("RollingUpdateDaemonSet", "MaxUnavailable:i MaxSurge:i"),
    ("DeploymentStrategy", "Type:s RollingUpdate:*RollingUpdateDeployment"),
    ("RollingUpdateDeployment", "MaxUnavailable:i MaxSurge:i"),
    ("PodFailurePolicy", "Rules:[]PodFailurePolicyRule"),
    (
        "PodFailurePolicyRule",
        "Action:s OnExitCodes:*PodFailurePolicyOnExitCodes \
         OnPodConditions:[]PodFailurePolicyOnPodCondition",
    ),
    ("PodFailurePolicyOnExitCodes", "ContainerName:* Operator:s Values:*"),
    ("PodFailurePolicyOnPodCondition", "Type:s Status:s"),
    ("SuccessPolicy", "Rules:[]SuccessPolicyRule"),
    ("SuccessPolicyRule", "SucceededIndexes:* SucceededCount:*"),
    ("Taint", "Key:s Value:s Effect:s TimeAdded:*"),
    (
        "CustomResourceDefinitionVersion",
        "Name:s Served:b Storage:b Deprecated:b DeprecationWarning:* Schema:* Subresources:* \
         AdditionalPrinterColumns:* SelectableFields:*",
    ),
    (
        "Affinity",
        "NodeAffinity:*NodeAffinity PodAffinity:*PodAffinity PodAntiAffinity:*PodAffinity",
    ),
    (
        "NodeAffinity",
        "RequiredDuringSchedulingIgnoredDuringExecution:*NodeSelector \
         PreferredDuringSchedulingIgnoredDuringExecution:[]PreferredSchedulingTerm",
    ),
    ("PreferredSchedulingTerm", "Weight:i Preference:NodeSelectorTerm"),
    (
        "PodAffinity",
        "RequiredDuringSchedulingIgnoredDuringExecution:[]PodAffinityTerm \
         PreferredDuringSchedulingIgnoredDuringExecution:[]WeightedPodAffinityTerm",
    ),
    (
        "PodAffinityTerm",
        "LabelSelector:* Namespaces:* TopologyKey:s NamespaceSelector:* MatchLabelKeys:* \
         MismatchLabelKeys:*",
    ),
    ("WeightedPodAffinityTerm", "Weight:i PodAffinityTerm:PodAffinityTerm"),
    ("Toleration", "Key:s Operator:s Value:s Effect:s TolerationSeconds:*"),
    ("HostAlias", "IP:s Hostnames:*"),
    ("PodDNSConfig", "Nameservers:* Searches:* Options:*"),
    (
        "TopologySpreadConstraint",
        "MaxSkew:i TopologyKey:s WhenUnsatisfiable:s LabelSelector:* MinDomains:* \
         NodeAffinityPolicy:* NodeTaintsPolicy:* MatchLabelKeys:*",
    ),
];

/// Fields of the spec that the internal types keep in its security context.
const IN_SECURITY_CONTEXT: [&str; 5] =
    ["hostNetwork", "hostPID", "hostIPC", "shareProcessNamespace", "hostUsers"];

/// The unified diff of two values of the Go struct `name`.
pub(super) fn diff(name: &str, old: &impl Serialize, new: &impl Serialize) -> String {
    unified_diff::unified_difflib(&to_lines(name, to_value(old)), &to_lines(name, to_value(new)))
}

fn to_value(value: &impl Serialize) -> Value {
    serde_json::to_value(value).expect("every map key of an API type is a string")
}

/// The lines of a struct, indented by one space per level.
fn to_lines(name: &str, value: Value) -> Vec<String> {
    let value = if name == "PodSpec" { move_to_security_context(value) } else { value };
    let mut writer = JsonWriter { is_compact: false, ..JsonWriter::default() };
    writer.write_struct(name, &value);
    writer.finish_line();
    writer.lines
}

/// Compact JSON of a value of the Go struct `name`.
pub(super) fn to_json(name: &str, value: &impl Serialize) -> String {
    let mut writer = JsonWriter { is_compact: true, ..JsonWriter::default() };
    writer.write_struct(name, &to_value(value));
    writer.current_line
}

/// Compact JSON of a value that may be `null`, by its shape in `STRUCTS`: `*T` or `[]T`.
pub(super) fn field_json(shape: &str, value: &impl Serialize) -> String {
    let mut writer = JsonWriter { is_compact: true, ..JsonWriter::default() };
    writer.write_field(shape, Some(&to_value(value)).filter(|value| !value.is_null()));
    writer.current_line
}

/// Go inlines the metadata fields of a Pod template.
pub(super) fn template_json(template: &PodTemplateSpec) -> String {
    let metadata = to_value(&template.metadata);
    let mut inlined = String::new();
    for name in ["name", "labels", "annotations", "finalizers"] {
        if let Some(value) = metadata.get(name) {
            inlined.push_str(&format!("\"{name}\":{},", json_text::compact(value)));
        }
    }
    format!("{{{inlined}\"Spec\":{}}}", template_spec_json(template))
}

pub(super) fn template_spec_json(template: &PodTemplateSpec) -> String {
    to_json("PodSpec", &move_to_security_context(to_value(&template.spec)))
}

/// The internal types keep some fields of the spec in its security context.
fn move_to_security_context(mut spec: Value) -> Value {
    if let Value::Object(fields) = &mut spec {
        let moved: Map<String, Value> = IN_SECURITY_CONTEXT
            .iter()
            .filter_map(|name| Some(((*name).to_owned(), fields.remove(*name)?)))
            .collect();
        if let Some(Value::Object(context)) = fields.get_mut("securityContext") {
            context.extend(moved);
        }
    }
    spec
}

/// Writes JSON line by line, because the diff compares lines.
#[derive(Default)]
struct JsonWriter {
    lines: Vec<String>,
    current_line: String,
    depth: usize,
    /// A single line without spaces.
    is_compact: bool,
}

impl JsonWriter {
    fn finish_line(&mut self) {
        self.lines.push(std::mem::take(&mut self.current_line));
    }

    fn start_line(&mut self) {
        if !self.is_compact {
            self.finish_line();
            self.current_line = " ".repeat(self.depth);
        }
    }

    fn write_key(&mut self, quoted: &str) {
        self.current_line.push_str(quoted);
        self.current_line.push_str(if self.is_compact { ":" } else { ": " });
    }

    /// Writes comma-separated items between `open` and `close`.
    fn write_delimited<T>(
        &mut self,
        open: char,
        close: char,
        items: impl Iterator<Item = T>,
        mut item: impl FnMut(&mut Self, T),
    ) {
        self.current_line.push(open);
        self.depth += 1;
        let mut is_empty = true;

        for one in items {
            if !is_empty {
                self.current_line.push(',');
            }
            is_empty = false;
            self.start_line();
            item(self, one);
        }

        self.depth -= 1;
        // An empty map or list stays on one line.
        if !is_empty {
            self.start_line();
        }
        self.current_line.push(close);
    }

    fn write_struct(&mut self, name: &str, value: &Value) {
        let Some((_, fields)) = STRUCTS.iter().find(|(known, _)| *known == name) else {
            return self.write_value(value);
        };

        let fields = fields.split_whitespace().filter_map(|field| field.split_once(':'));
        self.write_delimited('{', '}', fields, |writer, (go_name, shape)| {
            let field = value.get(json_name(go_name)).filter(|value| !value.is_null());
            writer.write_key(&format!("\"{go_name}\""));
            writer.write_field(shape, field);
        });
    }

    /// Writes a field by its shape in `STRUCTS`. An unset one gets Go's zero value.
    fn write_field(&mut self, shape: &str, value: Option<&Value>) {
        match (shape, value) {
            ("s", None) => self.current_line.push_str("\"\""),
            ("i", None) => self.current_line.push('0'),
            ("b", None) => self.current_line.push_str("false"),
            ("s" | "i" | "b" | "*", Some(value)) => self.write_value(value),
            // The wire types have an empty list where a required one is absent.
            (_, Some(Value::Array(items))) if items.is_empty() => {
                self.current_line.push_str("null");
            }
            (_, Some(Value::Array(items))) if shape.starts_with("[]") => {
                self.write_delimited('[', ']', items.iter(), |writer, item| {
                    writer.write_struct(&shape[2..], item)
                });
            }
            (_, Some(value)) => self.write_struct(shape.trim_start_matches('*'), value),
            (_, None) if shape.starts_with(['*', '[']) => self.current_line.push_str("null"),
            // A struct that is not behind a pointer has no null; all its fields are written as
            // zero.
            (_, None) => self.write_struct(shape, &Value::Null),
        }
    }

    /// Writes a value that has no entry in `STRUCTS`, with its keys unchanged.
    fn write_value(&mut self, value: &Value) {
        match value {
            Value::Object(fields) => {
                self.write_delimited('{', '}', fields.iter(), |writer, (name, value)| {
                    writer.write_key(&Value::from(name.as_str()).to_string());
                    writer.write_value(value);
                })
            }
            Value::Array(items) => self
                .write_delimited('[', ']', items.iter(), |writer, item| writer.write_value(item)),
            other => {
                // Go's JSON encoder escapes HTML characters.
                let text = other
                    .to_string()
                    .replace('<', "\\u003c")
                    .replace('>', "\\u003e")
                    .replace('&', "\\u0026");
                self.current_line.push_str(&text);
            }
        }
    }
}

/// `DNSPolicy` becomes `dnsPolicy`.
fn json_name(go_name: &str) -> String {
    // These JSON names do not follow the rule below.
    match go_name {
        "CephFS" => return "cephfs".into(),
        "StorageOS" => return "storageos".into(),
        _ => {}
    }

    let capitals = go_name.bytes().take_while(u8::is_ascii_uppercase).count();
    // Of several capitals, the last one begins the next word.
    let lowered =
        if capitals == go_name.len() { capitals } else { capitals.saturating_sub(1).max(1) };
    go_name[..lowered].to_ascii_lowercase() + &go_name[lowered..]
}
