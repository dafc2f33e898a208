//! The variables in the texts and changes of a failure, and their values at a site.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use podlab_cluster::Cluster;
use podlab_engine::{Sort, SortedSet};
use podlab_kubectl::words::quoted;
use podlab_machine::image::stand_in;
use podlab_machine::kernel::Container as RunningContainer;
use podlab_machine::runtime::stand_in::has_served;
use podlab_model::core::{Container, Node};
use podlab_model::resources::{pod_limits, pod_requests};
use podlab_model::{Kind, Meta, ObjectKey, Pod, Quantity, Resources};

use super::need::Need;
use super::site::{Domain, Site, default_class, workload_of};
use super::spec::Failure;
use super::stopping::{HOOK_SECONDS, Stopping};

/// A quota with room for more Pods would take too long to fill.
const QUOTA_ROOM_MAX: i64 = 50;

/// `${tooManyCpus}` is [`Self::TooManyCpus`]. `docs/reference/failures.md` says what each is.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "camelCase")]
pub(super) enum Variable {
    Name,
    Namespace,
    Workload,
    Replicas,
    AtLeastTwo,
    AtLeastThree,
    TwoMore,
    Labels,
    Selector,
    Rollback,
    Pod,
    AnyPod,
    NewestPod,
    Pods,
    Delay,
    ServiceAccount,
    Container,
    Command,
    Repository,
    Port,
    ReadinessProbe,
    EnoughGrace,
    GraceWithHook,
    Autoscaler,
    TooManyCpus,
    TooMuchCpu,
    TooLittleMemory,
    EnoughMemory,
    MemoryLimit,
    Secret,
    Service,
    ServiceSelector,
    ServicePort,
    TargetPort,
    DnsReplicas,
    Database,
    DatabaseReplicas,
    Claim,
    ClaimManifest,
    ClaimMebibytes,
    TwiceTheClaim,
    Mount,
    Volume,
    Provisioner,
    Quota,
    BeyondQuota,
    TwiceTheQuota,
    PodsAllowed,
    PodsInUse,
    OneMorePod,
    Node,
    Zone,
    ZoneNodes,
    Rack,
    RackOff,
    RackOn,
    Master,
    Masters,
    Majority,
    Etcdctl,
    DiskMillis,
}

impl Variable {
    /// Their values change when a Pod or a master is replaced.
    pub(super) const OF_PLACE: [Self; 10] = [
        Self::Pods,
        Self::Pod,
        Self::Node,
        Self::Zone,
        Self::ZoneNodes,
        Self::Rack,
        Self::RackOff,
        Self::RackOn,
        Self::Master,
        Self::Rollback,
    ];

    /// `None` for any other name, which is left to the shell.
    pub(super) fn named(name: &str) -> Option<Self> {
        podlab_model::from_value(name.into()).ok()
    }

    /// # Errors
    /// What the site lacks for it.
    pub(super) fn value(self, cluster: &Cluster, site: &Site) -> Result<Value, Need> {
        let spec = || Ok(site.workload()?.to_value()["spec"].take());
        let replicas = || site.replicas().ok_or(Need::Workload);
        let labels = || {
            Some(spec()?["selector"]["matchLabels"].take())
                .filter(Value::is_object)
                .ok_or(Need::Workload)
        };
        let port = || site.service()?["spec"]["ports"].get(0).cloned().ok_or(Need::Port);
        let claim =
            || cluster.object(&site.claim()?.claim).map(|it| it.to_value()).ok_or(Need::Claim);
        let claim_size = || {
            Ok(quantity(&claim()?["status"]["capacity"]["storage"]).ok_or(Need::Claim)?.value()
                >> 20)
        };
        let masters = || Vec::from_iter(cluster.control_plane_nodes().iter().map(|it| &*it.name));

        Ok(match self {
            Self::Name => json!(*workload_of(site.pod()?).name),
            Self::Namespace => json!(site.pod()?.metadata.namespace()),
            Self::Workload => json!(site.workload()?.key().to_string()),
            Self::Replicas => json!(replicas()?),
            Self::AtLeastTwo => json!(replicas()?.max(2)),
            Self::AtLeastThree => json!(replicas()?.max(3)),
            Self::TwoMore => json!(replicas()? + 2),
            Self::Labels => labels()?,
            Self::Selector => json!(selector(&labels()?)),
            Self::Rollback => json!(rollback(site, replicas()?)?),

            Self::Pod => json!(site.pod()?.metadata.name()),
            Self::AnyPod => json!(any_pod(site.pod()?, labels().ok())),
            Self::NewestPod if site.replicas() > Some(1) => {
                json!(newest_pod(site.pod()?, &labels()?))
            }
            Self::NewestPod => Self::AnyPod.value(cluster, site)?,
            // The command is the same whichever of them the site has.
            Self::Pods => {
                let mut names = site.ready_pods(cluster)?;
                names.stable_sort();
                json!(names.join(" "))
            }
            Self::Delay => json!("300ms"),
            Self::ServiceAccount => {
                json!(site.pod()?.spec.service_account_name.as_deref().unwrap_or("default"))
            }
            Self::Container => json!(site.container()?.name),
            Self::Command => json!(command(site.container()?, site.running(cluster)?)),
            Self::Repository => json!(quoted(repository(&site.running(cluster)?.config.image))),
            Self::Port => json!(site.port(cluster)?),
            Self::ReadinessProbe => match &site.container()?.readiness_probe {
                Some(own) => json!(own),
                None => json!({"tcpSocket": {"port": site.port(cluster)?}, "periodSeconds": 2}),
            },
            Self::EnoughGrace => json!(Stopping::of(cluster, site)?.grace_with(0)),
            Self::GraceWithHook => json!(Stopping::of(cluster, site)?.grace_with(HOOK_SECONDS)),
            Self::Autoscaler => site.autoscaler(cluster)?["metadata"]["name"].take(),
            Self::TooManyCpus => json!(too_many_cpus(cluster)?),
            // A request may not exceed the limit.
            Self::TooMuchCpu if pod_limits(&site.pod()?.spec).milli_cpu > 0 => {
                json!(format!("--requests=cpu={0} --limits=cpu={0}", too_many_cpus(cluster)?))
            }
            Self::TooMuchCpu => json!(format!("--requests=cpu={}", too_many_cpus(cluster)?)),
            Self::TooLittleMemory => json!(format!("{}Mi", site.mebibytes_used(cluster)? * 3 / 4)),
            Self::EnoughMemory => json!(format!("{}Mi", site.mebibytes_used(cluster)? * 2)),

            Self::MemoryLimit => json!(site.memory_limit()?),
            Self::Secret => json!(site.secret()?),
            Self::Service => site.service()?["metadata"]["name"].take(),
            Self::ServiceSelector => json!(selector(&site.service()?["spec"]["selector"])),
            Self::ServicePort => port()?["port"].take(),
            Self::TargetPort => port()?["targetPort"].take(),
            Self::DnsReplicas => dns_replicas(cluster)?,
            Self::Database => json!(site.database(cluster)?.key().to_string()),
            Self::DatabaseReplicas => site.database(cluster)?.to_value()["spec"]["replicas"].take(),

            Self::Claim => json!(*site.claim()?.claim.name),
            Self::ClaimManifest => unbound(&claim()?),
            Self::ClaimMebibytes => json!(claim_size()?),
            Self::TwiceTheClaim => json!(format!("{}Mi", claim_size()? * 2)),
            Self::Mount => json!(quoted(&site.claim()?.path)),
            Self::Volume => claim()?["spec"]["volumeName"].take(),
            Self::Provisioner => default_class(cluster)?["provisioner"].take(),

            Self::Quota => site.quota(cluster)?["metadata"]["name"].take(),
            Self::BeyondQuota => {
                json!(replicas()? + room_in(&site.quota(cluster)?, site.pod()?)? + 1)
            }
            Self::TwiceTheQuota => doubled(&site.quota(cluster)?["spec"]["hard"]),
            Self::PodsAllowed => site.quota(cluster)?["spec"]["hard"]["pods"].take(),
            Self::PodsInUse => json!(site.pods_in_quota(cluster)?.to_string()),
            Self::OneMorePod => json!((site.pods_in_quota(cluster)? + 1).to_string()),

            Self::Node => json!(site.node()?),
            Self::Zone => json!(site.domain(cluster, Domain::Zone)?.name),
            Self::ZoneNodes => json!(site.domain(cluster, Domain::Zone)?.nodes.join(" ")),
            Self::Rack => json!(site.domain(cluster, Domain::Rack)?.name),
            Self::RackOff => json!(rack_fault(cluster, site, "Down")?),
            Self::RackOn => json!(rack_fault(cluster, site, "Up")?),
            Self::Master => json!(site.master(cluster)?),
            Self::Masters => json!(masters().join(" ")),
            Self::Majority => json!(masters()[..masters().len().div_ceil(2)].join(" ")),
            Self::DiskMillis => json!(cluster.spec().delays.disk.div_ceil(1_000)),
            Self::Etcdctl => json!(
                "etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt \
                 --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key"
            ),
        })
    }
}

#[must_use]
pub fn variable_names() -> Vec<String> {
    let names = schemars::schema_for!(Variable).to_value()["enum"].take();
    podlab_model::from_value(names).expect("each variant is a name")
}

/// What stands between `${` and `}` in a text.
pub(super) fn names_in(text: &str) -> impl Iterator<Item = &str> {
    text.split("${").skip(1).filter_map(|rest| rest.split('}').next())
}

/// What looks like a variable in a failure, and is none.
#[must_use]
pub fn unknown_variables(failure: &Failure) -> SortedSet<String> {
    let is_unknown = |name: &&str| {
        name.bytes().all(|it| it.is_ascii_alphabetic()) && Variable::named(name).is_none()
    };
    names_in(&json!(failure).to_string()).filter(is_unknown).map(str::to_owned).collect()
}

fn quantity(value: &Value) -> Option<Quantity> {
    Quantity::parse(value.as_str()?).ok()
}

fn dns_replicas(cluster: &Cluster) -> Result<Value, Need> {
    let dns = cluster.object(&ObjectKey::new(Kind::Deployment, "kube-system", "coredns"));
    Ok(dns.ok_or(Need::CoreDns)?.to_value()["spec"]["replicas"].take())
}

/// In a hall a rack is a piece of equipment. Anywhere else it is only a label of nodes.
fn rack_fault(cluster: &Cluster, site: &Site, direction: &str) -> Result<String, Need> {
    let (rack, node) = (site.domain(cluster, Domain::Rack)?, site.node()?);
    Ok(if cluster.hall().is_some_and(|hall| hall.find_server(node).is_some()) {
        format!("fault Equipment{direction} {}", quoted(&format!("rack-{}", rack.name)))
    } else {
        format!("for node in {}; do fault Node{direction} $node; done", rack.nodes.join(" "))
    })
}

/// `app=web,tier=front`
fn selector(labels: &Value) -> String {
    let labels = labels.as_object().into_iter().flatten();
    Vec::from_iter(labels.filter_map(|(key, value)| Some(format!("{key}={}", value.as_str()?))))
        .join(",")
}

/// Words that name a Pod of the same workload, even after this one has been replaced.
fn any_pod(pod: &Pod, labels: Option<Value>) -> String {
    let labels = labels.filter(|_| workload_of(pod).kind == Kind::Deployment);
    match (labels.as_ref().map(selector), pod.metadata.namespace()) {
        (None, _) => pod.metadata.name().to_owned(),
        (Some(selector), "default") => format!("$(pod {selector})"),
        (Some(selector), namespace) => format!("$(pod {namespace}/{selector})"),
    }
}

/// Words that name the Pod of the same workload that was created last, such as a replacement.
fn newest_pod(pod: &Pod, labels: &Value) -> String {
    let namespace = match pod.metadata.namespace() {
        "default" => String::new(),
        namespace => format!(" -n {namespace}"),
    };
    format!(
        "$(kubectl{namespace} get pods -l {} --sort-by=.metadata.creationTimestamp -o name | tail -1)",
        selector(labels)
    )
}

/// The commands that bring back the present template.
fn rollback(site: &Site, replicas: i64) -> Result<String, Need> {
    let workload = site.workload()?;
    let undo = format!("kubectl rollout undo {}", workload.key());
    Ok(match workload.meta().annotation("deployment.kubernetes.io/revision") {
        Some(revision) => format!("{undo} --to-revision={}", quoted(revision)),
        // A StatefulSet waits for its broken Pod for ever. Source: its page on kubernetes.io,
        // "Forced rollback".
        None => format!(
            "{undo}\nkubectl delete pod {}-{} --ignore-not-found",
            workload.name(),
            replicas - 1
        ),
    })
}

/// A container's program as a line for its own shell, without a shell that a failure has put around
/// it. Variables stay variables, since their values may come from a Secret.
fn command(written: &Container, running: &RunningContainer) -> String {
    // A stand-in would take the place of the shell too, if that named a file of the real image.
    if stand_in::is_unknown(&running.image.spec) && has_served(running) {
        return stand_in::PROGRAM.to_owned();
    }

    // The image gives the first words, unless the manifest has a command.
    let own = Vec::from_iter(written.command.iter().chain(&written.args).flatten());
    let of_image = running.argv.iter().take(running.argv.len().saturating_sub(own.len()));
    let words = Vec::from_iter(of_image.chain(own));

    if let [_, option, line] = words[..]
        && option == "-c"
        && let Some(program) = line.strip_suffix("; exit")
    {
        return program.to_owned();
    }
    Vec::from_iter(words.iter().map(|word| shell_word(word, &running.config.env))).join(" ")
}

/// `--key=$(KEY)` becomes `'--key='"$KEY"''`. If the kubelet filled the value in, a quote in it would
/// end the word. That is left to it only for a name that no shell can have.
fn shell_word(word: &str, variables: &[(String, String)]) -> String {
    let names = variables.iter().map(|(name, _)| name).filter(|name| {
        name.starts_with(|it: char| !it.is_ascii_digit())
            && name.chars().all(|it| it.is_ascii_alphanumeric() || it == '_')
    });
    let for_shell = |piece: &str| {
        names.clone().fold(piece.to_owned(), |piece, name| {
            piece.replace(&format!("$({name})"), &format!("'\"${name}\"'"))
        })
    };

    // `$$` is how a manifest writes a `$` that begins no variable.
    let line = Vec::from_iter(quoted(word).split("$$").map(for_shell)).join("$$");
    let alone = line.strip_circumfix("''\"", "\"''");
    alone.map_or_else(|| line.clone(), |variable| format!("\"{variable}\""))
}

/// The name of an image without its tag or digest. A registry may have a port.
fn repository(image: &str) -> &str {
    let name = image.split_once('@').map_or(image, |(name, _)| name);
    name.rsplit_once(':').filter(|(_, tag)| !tag.contains('/')).map_or(name, |(name, _)| name)
}

fn too_many_cpus(cluster: &Cluster) -> Result<i64, Need> {
    let nodes = cluster.all::<Node>();
    let sizes = nodes.iter().filter_map(|node| {
        Some(Resources::of(node.status.as_ref()?.allocatable.as_ref()).milli_cpu)
    });
    Ok(sizes.max().ok_or(Need::Node)? / 1_000 + 1)
}

/// The manifest of a new claim that asks for the same.
fn unbound(claim: &Value) -> Value {
    let fields = ["accessModes", "resources", "storageClassName"].into_iter();
    let spec =
        Value::from_iter(fields.filter_map(|name| Some((name, claim["spec"].get(name)?.clone()))));
    let metadata = json!({"name": claim["metadata"]["name"]});
    json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec})
}

/// How many more Pods like this one a quota allows.
fn room_in(quota: &Value, pod: &Pod) -> Result<i64, Need> {
    let (requests, limits) = (pod_requests(&pod.spec), pod_limits(&pod.spec));
    let room = |(name, hard): (&String, &Value)| {
        let (hard, used) = (quantity(hard)?, quantity(&quota["status"]["used"][name])?);
        let left = hard.value() - used.value();
        let thousandths_left = hard.milli_value() - used.milli_value();
        match name.as_str() {
            "pods" | "count/pods" => Some(left),
            "cpu" | "requests.cpu" => thousandths_left.checked_div(requests.milli_cpu),
            "limits.cpu" => thousandths_left.checked_div(limits.milli_cpu),
            "memory" | "requests.memory" => left.checked_div(requests.memory),
            "limits.memory" => left.checked_div(limits.memory),
            _ => None,
        }
    };

    let least = quota["spec"]["hard"].as_object().into_iter().flatten().filter_map(room).min();
    least.filter(|room| *room < QUOTA_ROOM_MAX).map(|room| room.max(0)).ok_or(Need::Quota)
}

/// Every amount twice, in its own unit. The API server has written each as a whole number.
fn doubled(amounts: &Value) -> Value {
    let twice = |(name, amount): (&String, &Value)| {
        let amount = amount.as_str()?;
        let unit = amount.trim_start_matches(|letter: char| letter.is_ascii_digit());
        let number: u64 = amount.strip_suffix(unit)?.parse().ok()?;
        Some((name.clone(), format!("{}{unit}", number.saturating_mul(2))))
    };
    amounts.as_object().into_iter().flatten().filter_map(twice).collect()
}
