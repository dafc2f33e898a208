//! A volume that is full, and one that is to grow.

use podlab_cluster::ComponentName;
use podlab_controllers::volume_binder::matching::claim_class;
use podlab_kubectl::words::quoted;
use podlab_model::claim::pending_size;
use podlab_model::storage::StorageClass;
use podlab_model::{ObjectKey, Quantity};
use serde_json::json;

use super::{claim, key_of};
use crate::diagnosis::field_command::command;
use crate::diagnosis::lookup::{kubectl, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::{bytes_of, component_on, heaviest, size};
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};
use crate::volume_chain::VolumeChain;

findings! {
    enum Finding {
        "volume-full" => Full { disk: String, size: String },
        "volume-largest" => Largest { path: String, size: String },
        "volume-grow" => Grow { size: String },
        "volume-allow-and-grow" => AllowAndGrow { class: ObjectKey, size: String },
        "volume-make-room" => MakeRoom {},
        "claim-resizing" => Resizing { claim: ObjectKey, size: String },
        "claim-resize-awaits-pod" => AwaitsPod { claim: ObjectKey, size: String },
        "claim-resize-awaits-node" => AwaitsNode { claim: ObjectKey, size: String, node: String },
        "claim-resize-impossible" => Impossible { claim: ObjectKey, size: String },
        "claim-start-pod" => StartPod {},
        "claim-copy-to-larger" => CopyToLarger {},
    }
}

const REQUEST: &str = "/spec/resources/requests/storage";

pub(super) fn full(chain: &VolumeChain<'_>) -> Option<Verdict> {
    // Where `df` shows 100%.
    let (_, capacity) = chain.usage().filter(|(used, size)| *used > size / 100 * 99)?;
    if let Some(verdict) = resizing(chain) {
        return Some(verdict);
    }

    let claim = chain.claim.as_deref();
    let disk = claim.map_or(chain.spec.as_ref()?.name.clone(), |claim| key_of(claim).to_string());
    let largest = heaviest(&chain.disk()?.contents, bytes_of)
        .map(|found| Finding::Largest { path: found.path, size: size(found.weight) });
    let verdict = Verdict::unwell(Finding::Full { disk, size: size(capacity) }).note_if(largest);
    let make_room = Remedy::advice(Finding::MakeRoom {});
    let Some(claim) = claim else { return Some(verdict.remedy(make_room)) };

    let verdict = verdict.at_field(Field::new(&key_of(claim), REQUEST));
    let class = read::<StorageClass>(chain.cluster, "", claim_class(claim));
    let Some(class) = class.filter(|_| can_grow(chain)) else {
        return Some(verdict.remedy(make_room));
    };

    let size = format!("{}Mi", capacity.div_ceil(1 << 20).saturating_mul(2));
    let size = Quantity::canonical(&size).unwrap_or(size);
    let patch = json!({"spec": {"resources": {"requests": {"storage": size}}}});
    let grow = format!("{} -p {}", kubectl("patch", &key_of(claim)), quoted(&patch.to_string()));
    let remedy = if class.allow_volume_expansion == Some(true) {
        Remedy::commands(Finding::Grow { size }, grow)
    } else {
        let class = key_of(&*class);
        let allow = Field::new(&class, "/allowVolumeExpansion");
        let allow = command(chain.cluster, &allow, Some(&json!(true)))?;
        Remedy::commands(Finding::AllowAndGrow { class, size }, format!("{allow}\n{grow}"))
    };
    Some(verdict.remedy(remedy).remedy(make_room))
}

/// Only a CSI driver grows a disk.
fn can_grow(chain: &VolumeChain<'_>) -> bool {
    chain.spec.as_ref().is_some_and(|spec| spec.driver().is_some())
}

/// A claim that asks for more than it has.
pub(super) fn resizing(chain: &VolumeChain<'_>) -> Option<Verdict> {
    let asking = chain.claim.as_deref()?;
    let size = pending_size(asking)?.0.clone();
    let claim = key_of(asking);
    let field = Field::new(&claim, REQUEST);
    if !can_grow(chain) {
        let verdict = Verdict::unwell(Finding::Impossible { claim, size }).at_field(field);
        return Some(verdict.remedy(Remedy::advice(Finding::CopyToLarger {})));
    }

    let mut conditions = asking.status.iter().flat_map(|status| status.conditions.iter().flatten());
    if !conditions.any(|condition| condition.type_ == "FileSystemResizePending") {
        let volume = key_of(chain.persistent.as_deref()?);
        return Some(Verdict::progressing(Finding::Resizing { claim, size }).because_of(volume));
    }

    // The file system is grown by the kubelet that has it mounted.
    let mut users = claim::users(chain.cluster, asking).into_iter();
    Some(match users.find(|pod| !pod.is_terminal() && !pod.node_name().is_empty()) {
        Some(pod) => {
            let node = pod.node_name();
            Verdict::progressing(Finding::AwaitsNode { claim, size, node: node.into() })
                .because_of(component_on(ComponentName::Kubelet, node))
        }
        None => Verdict::unwell(Finding::AwaitsPod { claim, size })
            .at_field(field)
            .remedy(Remedy::advice(Finding::StartPod {})),
    })
}
