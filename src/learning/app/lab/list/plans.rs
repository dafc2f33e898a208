//! Which target each failure of the menu would hit, or what the cluster lacks for it.

use std::cell::RefMut;
use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{self, Failure, Group, Need, Plan, Survey, Target};
use podlab_session::Cluster;

use super::List;
use crate::context::Context;
use crate::dashboard::actions::CHECKED_PODS_MAX;
use crate::topology_item::TopologyItem;

/// The arrows go through this many targets. Any other can be selected in the picture.
const TARGETS_MAX: usize = 12;

/// The words of a search, of which the last may name a target: `sigterm deploy/worker`.
pub(super) struct Query {
    pub failure: String,
    pub target: Option<ObjectKey>,
}

/// The plans that have been made since a Pod has last changed.
#[derive(Default)]
pub(super) struct Plans {
    revision: u64,
    pub object: Option<ObjectKey>,
    /// Around that object, and of the whole cluster.
    around: Option<Survey>,
    general: Option<Survey>,
    by_name: SortedMap<String, Result<Arc<[Plan]>, Need>>,
    /// What each failure lacks, if anything.
    needs: SortedMap<String, Option<Need>>,
}

impl List {
    pub(super) fn object(&self) -> Option<ObjectKey> {
        match self.around.as_ref()? {
            TopologyItem::Pod(key) => Some(key.clone()),
            TopologyItem::Node(node) | TopologyItem::Component { node, .. } => {
                Some(ObjectKey::new(Kind::Node, "", &**node))
            }
        }
    }

    pub(super) fn query(&self, cluster: &Cluster) -> &Query {
        self.query.get_or_init(|| {
            let aimed = self.words.trim().rsplit_once(' ').and_then(|(words, last)| {
                // In `dead worker`, the last word describes the failure.
                let is_described =
                    !failure::search(&Vec::from_iter(failure::built_in()), &self.words).is_empty();
                let target = failure::find_object(cluster, last).ok().filter(|_| !is_described)?;
                Some(Query { failure: words.to_owned(), target: Some(target) })
            });
            aimed.unwrap_or_else(|| Query { failure: self.words.clone(), target: None })
        })
    }

    /// The plans for the present Pods and the present target.
    fn current_plans(&self, cluster: &Cluster) -> RefMut<'_, Plans> {
        let mut plans = self.plans.borrow_mut();
        let revision = cluster.revision_of(Kind::Pod);
        let object = self.query(cluster).target.clone().or_else(|| self.object());
        if plans.revision != revision || plans.object != object {
            *plans = Plans { revision, object, ..Plans::default() };
        }
        plans
    }

    fn make_plans(
        &self,
        failure: &Failure,
        cluster: &Cluster,
        count: usize,
    ) -> Result<Vec<Plan>, Need> {
        let Plans { object, around, general, .. } = &mut *self.current_plans(cluster);
        let is_typed = self.query(cluster).target.is_some();
        let aim = object.as_ref().filter(|key| is_typed || concerns(failure, key, cluster));
        let survey = match aim {
            Some(key) => around.get_or_insert_with(|| Survey::around(cluster, key)),
            None => general.get_or_insert_with(|| Survey::of(cluster)),
        };
        Plan::choices(failure, cluster, survey, count)
    }

    pub(super) fn plans_of(
        &self,
        failure: &Failure,
        cluster: &Cluster,
    ) -> Result<Arc<[Plan]>, Need> {
        if let Some(known) = self.current_plans(cluster).by_name.get(&failure.name) {
            return known.clone();
        }
        let made = self.make_plans(failure, cluster, TARGETS_MAX).map(Arc::from);
        self.plans.borrow_mut().by_name.insert(failure.name.clone(), made.clone());
        made
    }

    /// Why the dashboard cannot inject a failure. This plans one target and no fixes, to be quick.
    pub(super) fn need_of(&self, context: &Context<'_>, failure: &Failure) -> Option<Need> {
        let cluster = context.cluster()?;
        if !context.is_sandbox() || cluster.count_of(Kind::Pod) > CHECKED_PODS_MAX {
            return None;
        }
        if let Some(known) = self.current_plans(cluster).needs.get(&failure.name) {
            return *known;
        }
        let need = self.make_plans(&failure.without_protections(), cluster, 1).err();
        self.plans.borrow_mut().needs.insert(failure.name.clone(), need);
        need
    }
}

/// Whether a failure happens to an object like this.
pub(super) fn concerns(failure: &Failure, object: &ObjectKey, cluster: &Cluster) -> bool {
    let is_master =
        || cluster.control_plane_nodes().iter().any(|master| master.name == object.name);
    match object.kind {
        Kind::Node if is_master() => {
            failure.target == Target::Master
                || failure.target == Target::Node && cluster.node(&object.name).is_some()
        }
        Kind::Node => failure.target == Target::Node,
        Kind::Service => failure.target == Target::Service,
        Kind::PersistentVolumeClaim => failure.target == Target::Claim,
        Kind::ResourceQuota => failure.group == Group::Quotas,
        _ => failure.target == Target::Workload,
    }
}
