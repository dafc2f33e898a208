//! The few facts that a picture needs of every Pod, gathered once for each list of Pods.
//!
//! The objects of a large cluster lie scattered over hundreds of megabytes, so visiting each of them
//! takes longer than a frame may. These rows lie side by side, and hold until a Pod changes.

use std::sync::Arc;

use podlab_engine::FastSet;
use podlab_model::core::PodSpec;
use podlab_model::resources::pod_requests;
use podlab_model::{Meta, Object, Pod, Resource};

use crate::mark::Mark;
use crate::pod;

pub struct Census {
    /// In the order of the list.
    pub(crate) rows: Vec<Row>,
    /// The names of the nodes that have Pods. A Pod without a node has the empty name.
    pub(crate) nodes: FastSet<Arc<str>>,
    /// The UIDs of the Pods' controllers.
    pub(crate) owners: FastSet<String>,
}

pub(crate) struct Row {
    /// An index of [`Census::nodes`].
    pub(crate) node: usize,
    /// An index of [`Census::owners`].
    pub(crate) owner: Option<usize>,
    /// The mark that follows from the object alone.
    pub(crate) mark: Mark,
    pub(crate) has_ended: bool,
    /// Whether it has neither ended nor been deleted.
    pub(crate) is_active: bool,
    pub(crate) requests: Requests,
}

#[derive(Clone, Copy)]
pub(crate) struct Requests {
    pub(crate) milli_cpu: i64,
    pub(crate) memory: i64,
}

impl Census {
    #[must_use]
    pub fn of(pods: &[Object]) -> Self {
        let (mut nodes, mut owners) = (FastSet::default(), FastSet::<&str>::default());
        // Siblings share their spec and follow each other, and reading quantities is slow.
        let mut last: Option<(&Arc<PodSpec>, Requests)> = None;

        let mut rows = Vec::with_capacity(pods.len());
        for pod in pods.iter().filter_map(Pod::of) {
            let requests = match last {
                Some((spec, requests)) if Arc::ptr_eq(spec, &pod.spec) => requests,
                _ => last.insert((&pod.spec, Requests::of(&pod.spec))).1,
            };
            rows.push(Row {
                node: nodes.insert_full(pod.node().cloned().unwrap_or_default()).0,
                owner: pod.metadata.controller().map(|owner| owners.insert_full(&owner.uid).0),
                mark: pod::own_mark(pod),
                has_ended: pod.is_terminal(),
                is_active: pod.is_active(),
                requests,
            });
        }

        Self { rows, nodes, owners: owners.into_iter().map(str::to_owned).collect() }
    }
}

impl Requests {
    fn of(spec: &PodSpec) -> Self {
        let all = pod_requests(spec);
        Self { milli_cpu: all.milli_cpu, memory: all.memory }
    }
}
