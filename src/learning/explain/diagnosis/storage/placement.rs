//! The nodes on which a volume can be used, and whether its Pod can run on one of them.

use podlab_cluster::Cluster;
use podlab_controllers::volume_binder::matching::claim_class;
use podlab_engine::{SortedMap, SortedSet};
use podlab_model::core::{Node, PersistentVolume, PersistentVolumeClaim};
use podlab_model::node::NodeExt;
use podlab_model::node_selector::NodeTerms;
use podlab_model::storage::StorageClass;
use podlab_model::suggest::closest;
use podlab_model::well_known::{HOSTNAME_LABEL, ZONE_LABEL};
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_storage::Driver;
use serde_json::json;

use super::{attachment, claim, key_of, mismatch, persistent, provisioning, text};
use crate::diagnosis::field_command::command;
use crate::diagnosis::lookup::{kubectl, node_key, pod_key, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Message, Remedy};
use crate::volume_chain::VolumeChain;

findings! {
    enum Finding {
        "pv-no-node" => NoNode { volume: ObjectKey, wanted: String },
        "pv-node-values" => NodeValues { key: String, values: Vec<String> },
        "pv-use-value" => UseValue { value: String },
        "pv-restore-node" => RestoreNode {},
        "volume-nodes-unwell" => NodesUnwell {
            holder: ObjectKey,
            nodes: Vec<String>,
            count: usize,
        },
        "volume-nodes-excluded" => NodesExcluded {
            holder: ObjectKey,
            nodes: Vec<String>,
            field: &'static str,
        },
        "volume-wrong-node" => WrongNode { holder: ObjectKey, nodes: Vec<String>, node: String },
        "volume-other-zone" => OtherZone { zone: String, node: String },
        "volume-nodes-full" => NoRoom { holder: ObjectKey, nodes: Vec<String> },
        "volume-scheduler-says" => Scheduler { message: String },
        "volume-make-pod-fit" => MakeRoom {},
        "volume-follow" => Follow { field: &'static str },
        "volume-select-zone" => SelectZone { zone: String },
        "volume-scheduler-bypassed" => Bypassed { claim: ObjectKey },
        "volume-select-node" => SelectNode {},
        "volume-one-pod-only" => OnePodOnly { claim: ObjectKey, other: ObjectKey },
        "volume-one-claim-each" => OneClaimEach { other: ObjectKey },
    }
}

const AFFINITY: &str = "/spec/nodeAffinity";

pub(super) fn class_allows(class: &StorageClass, node: &Object) -> bool {
    let terms = class.allowed_topologies.as_deref().unwrap_or_default();
    terms.is_empty()
        || terms.iter().any(|term| {
            let mut expressions = term.match_label_expressions.iter().flatten();
            expressions.all(|it| {
                node.meta().label_map().get(&it.key).is_some_and(|own| it.values.contains(own))
            })
        })
}

/// The nodes that the node affinity and the zone label of a volume allow.
fn allowed<'a>(volume: &PersistentVolume, nodes: &'a [Object]) -> Vec<&'a Object> {
    let affinity =
        volume.spec.as_ref().and_then(|spec| spec.node_affinity.as_ref()?.required.as_ref());
    let terms = affinity.map(|required| NodeTerms::new(&required.node_selector_terms));
    let zones = volume.metadata.label(ZONE_LABEL);

    let nodes = nodes.iter().filter(|node| {
        // A volume in several zones joins their names with `__`. A node without a zone is in all.
        let zone = zones.zip(node.meta().label(ZONE_LABEL));
        zone.is_none_or(|(zones, own)| zones.split("__").any(|zone| zone == own))
            && terms
                .as_ref()
                .is_none_or(|terms| terms.matches(node.name(), node.meta().label_map()))
    });
    nodes.collect()
}

/// A volume that no node can use.
pub(super) fn unreachable(cluster: &Cluster, persistent: &PersistentVolume) -> Option<Verdict> {
    let nodes = cluster.objects(Kind::Node);
    if nodes.is_empty() || !allowed(persistent, &nodes).is_empty() {
        return None;
    }

    let volume = key_of(persistent);
    let first =
        Field::new(&volume, format!("{AFFINITY}/required/nodeSelectorTerms/0/matchExpressions/0"));
    let (key, wanted, field) = match first.value(cluster) {
        Some(expression) => (
            text(&expression["key"]),
            text(&expression["values"][0]),
            first.child("values").child("0"),
        ),
        None => {
            let zone = persistent.metadata.label(ZONE_LABEL).unwrap_or_default();
            (
                ZONE_LABEL.into(),
                zone.into(),
                Field::new(&volume, "/metadata/labels").child(ZONE_LABEL),
            )
        }
    };

    let known: SortedSet<&str> = nodes.iter().filter_map(|node| node.meta().label(&key)).collect();
    let values: Vec<String> = known.iter().map(|value| (*value).to_owned()).collect();
    let deletion = Culprit::deletion(cluster, &node_key(&wanted));
    let has_existed =
        deletion.is_some() || (key != HOSTNAME_LABEL && persistent::claim_of(persistent).is_some());
    let remedy = match closest(&wanted, known.iter().copied()) {
        // The data of a node that is gone is not on one with a similar name.
        Some(near) if !has_existed => persistent::rewrite(
            Finding::UseValue { value: near.into() },
            cluster,
            &field,
            json!(near),
        ),
        _ => Remedy::advice(Finding::RestoreNode {}),
    };

    let verdict = Verdict::unwell(Finding::NoNode { volume, wanted: format!("{key}={wanted}") });
    let note = (!values.is_empty()).then_some(Finding::NodeValues { key, values });
    Some(verdict.note_if(note).rooted_in(deletion.unwrap_or(Culprit::Field(field))).remedy(remedy))
}

/// Why the scheduler finds no node for the volume.
pub(super) fn unplaced(chain: &VolumeChain<'_>, pod: &Pod) -> Option<Verdict> {
    let cluster = chain.cluster;
    let (holder, nodes) = match chain.persistent.as_deref() {
        Some(volume) => (key_of(volume), allowed(volume, chain.nodes)),
        None => future_nodes(chain, chain.claim.as_deref()?)?,
    };
    if nodes.is_empty() {
        return unreachable(cluster, &*read::<PersistentVolume>(cluster, "", &holder.name)?);
    }
    if nodes.len() == chain.nodes.len() {
        return None;
    }

    let names: Vec<String> = nodes.iter().map(|node| node.name().to_owned()).collect();
    if let Some((field, pointer)) = excluding_field(pod, &nodes) {
        let written = Field::new(&pod_key(pod), pointer);
        let remedy = Remedy::remove(Finding::Follow { field }, cluster, &written);
        let finding = Finding::NodesExcluded { holder, nodes: names, field };
        return Some(Verdict::unwell(finding).at_field(written).remedy(remedy));
    }

    let is_usable = nodes.iter().copied().filter_map(Object::get::<Node>).any(|node| {
        let mut taints = node.taints().iter();
        node.is_ready()
            && !node.is_unschedulable()
            && !taints.any(|it| it.key.starts_with("node.kubernetes.io/"))
    });
    if !is_usable {
        let finding = Finding::NodesUnwell { holder, nodes: names, count: nodes.len() };
        return Some(Verdict::unwell(finding).because_of(nodes[0].key()));
    }

    let refusal = pod.condition("PodScheduled").filter(|condition| condition.status == "False")?;
    let note = refusal.message.clone().map(|message| Finding::Scheduler { message });
    let verdict = Verdict::unwell(Finding::NoRoom { holder: holder.clone(), nodes: names });
    let verdict = verdict.note_if(note).remedy(Remedy::advice(Finding::MakeRoom {}));
    Some(if holder.kind == Kind::PersistentVolume {
        verdict.at_field(Field::new(&holder, AFFINITY))
    } else {
        verdict
    })
}

/// Where a claim that waits for its first consumer can get a volume, and what says so.
fn future_nodes<'a>(
    chain: &VolumeChain<'a>,
    claim: &PersistentVolumeClaim,
) -> Option<(ObjectKey, Vec<&'a Object>)> {
    let class = read::<StorageClass>(chain.cluster, "", claim_class(claim))?;
    if provisioning::provisions(&class) {
        let nodes = chain.nodes.iter().filter(|node| class_allows(&class, node));
        return Some((key_of(&*class), nodes.collect()));
    }

    let mut volumes = chain.cluster.all::<PersistentVolume>();
    volumes.retain(|volume| mismatch::count(volume, claim) == 0);
    let mut nodes = SortedMap::new();
    for volume in &volumes {
        nodes.extend(allowed(volume, chain.nodes).into_iter().map(|node| (node.name(), node)));
    }

    let holder = if nodes.is_empty() || volumes.len() == 1 {
        key_of(&**volumes.first()?)
    } else {
        key_of(claim)
    };
    Some((holder, nodes.into_values().collect()))
}

/// The name and the place of the Pod's own rule that leaves none of these nodes.
fn excluding_field(pod: &Pod, nodes: &[&Object]) -> Option<(&'static str, &'static str)> {
    let is_selected = nodes.iter().any(|node| {
        let mut labels = pod.spec.node_selector.iter().flatten();
        labels.all(|(key, value)| node.meta().label(key) == Some(value))
    });
    if !is_selected {
        return Some(("nodeSelector", "/spec/nodeSelector"));
    }

    let affinity = pod.spec.affinity.as_ref()?.node_affinity.as_ref()?;
    let required = affinity.required_during_scheduling_ignored_during_execution.as_ref()?;
    let terms = NodeTerms::new(&required.node_selector_terms);
    let is_allowed = nodes.iter().any(|node| terms.matches(node.name(), node.meta().label_map()));
    (!is_allowed).then_some(("nodeAffinity", "/spec/affinity/nodeAffinity"))
}

/// A Pod on a node that cannot reach its volume.
pub(super) fn misplaced(chain: &VolumeChain<'_>, pod: &Pod) -> Option<Verdict> {
    let cluster = chain.cluster;
    let node = chain.pod_node()?;
    let name = node.metadata.name();

    if let Some(volume) = chain.persistent.as_deref() {
        let nodes: Vec<String> =
            allowed(volume, chain.nodes).iter().map(|it| it.name().to_owned()).collect();
        if nodes.is_empty() {
            return unreachable(cluster, volume);
        }
        // Only a Pod that names its node gets past the scheduler.
        if !nodes.iter().any(|allowed| allowed == name) {
            let field = Field::new(&pod_key(pod), "/spec/nodeName");
            let remedy = Remedy::remove(Finding::Follow { field: "nodeName" }, cluster, &field);
            let finding = Finding::WrongNode { holder: key_of(volume), nodes, node: name.into() };
            return Some(Verdict::unwell(finding).at_field(field).remedy(remedy));
        }
    }

    // Nothing has told the scheduler about the zone of this disk.
    chain.spec.as_ref().filter(|spec| spec.driver() != Some(Driver::BuiltIn))?;
    let own = node.metadata.label(ZONE_LABEL).unwrap_or_default();
    let zone = chain.disk()?.zone.clone().filter(|zone| zone != own)?;
    let field = Field::new(&pod_key(pod), "/spec/nodeSelector").child(ZONE_LABEL);
    let remedy =
        reschedule(cluster, pod, Finding::SelectZone { zone: zone.clone() }, &field, &zone);
    let finding = Finding::OtherZone { zone, node: name.into() };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

/// Sets an entry of a Pod's node selector, so that the scheduler chooses its node anew.
pub(super) fn reschedule(
    cluster: &Cluster,
    pod: &Pod,
    advice: impl Into<Message>,
    entry: &Field,
    value: &str,
) -> Remedy {
    let node_name = Field::new(&entry.object, "/spec/nodeName");
    if pod.metadata.controller().is_some() {
        let commands =
            [command(cluster, &node_name, None), command(cluster, entry, Some(&json!(value)))];
        let commands: Vec<String> = commands.into_iter().flatten().collect();
        return if commands.is_empty() {
            Remedy::advice(advice)
        } else {
            Remedy::commands(advice, commands.join("\n"))
        };
    }

    // A copy of a bare Pod would keep the node of the original.
    let filter = format!("{} = {} | del(.spec.nodeName)", entry.path(), json!(value));
    let get = kubectl("get", &entry.object);
    Remedy::commands(
        advice,
        format!("{get} -o json | jq '{filter}' | kubectl replace --force -f -"),
    )
}

/// A Pod that names its node never meets the scheduler, for whose choice its claim waits.
pub(super) fn bypassed(
    cluster: &Cluster,
    claim: &PersistentVolumeClaim,
    pod: &Pod,
) -> Option<Verdict> {
    if pod.node_name().is_empty() || !claim::volume_name(claim).is_empty() {
        return None;
    }

    let key = pod_key(pod);
    let entry = Field::new(&key, "/spec/nodeSelector").child(HOSTNAME_LABEL);
    let remedy = reschedule(cluster, pod, Finding::SelectNode {}, &entry, pod.node_name());
    let verdict = Verdict::unwell(Finding::Bypassed { claim: key_of(claim) });
    Some(verdict.at_field(Field::new(&key, "/spec/nodeName")).remedy(remedy))
}

/// A claim with `ReadWriteOncePod` that another Pod uses.
pub(super) fn exclusive(chain: &VolumeChain<'_>, pod: &Pod) -> Option<Verdict> {
    let claim = chain.claim.as_deref()?;
    let mut modes = claim.spec.as_ref()?.access_modes.iter().flatten();
    modes.find(|mode| *mode == "ReadWriteOncePod")?;

    let user = claim::users(chain.cluster, claim).into_iter().find(|other| {
        !other.node_name().is_empty()
            && !other.is_terminal()
            && !other.metadata.has_same_uid(&pod.metadata)
    })?;
    let other = pod_key(&user);
    let finding = Finding::OnePodOnly { claim: key_of(claim), other: other.clone() };
    if user.metadata.is_terminating() {
        return Some(Verdict::progressing(finding).because_of(other));
    }

    let verdict = Verdict::unwell(finding);
    Some(attachment::shared_by_workload(chain.cluster, pod, &user, verdict.clone()).unwrap_or_else(
        || {
            verdict
                .at_field(Field::new(&key_of(claim), "/spec/accessModes"))
                .remedy(Remedy::advice(Finding::OneClaimEach { other }))
        },
    ))
}
