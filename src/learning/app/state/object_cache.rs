//! Lists of objects, decoded from etcd once per change of their kind and not once per frame.

use std::cell::OnceCell;
use std::sync::Arc;

use podlab_engine::{FastMap, SimTime, SortedMap};
use podlab_model::{Kind, Object, Pod, Resource};
use podlab_picture::Census;
use podlab_session::access::Credentials;
use podlab_session::{Cluster, Session};

/// Identifies the state of the cluster that the cache was filled from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct CacheKey {
    epoch: u64,
    /// Lists hold only what this user may see.
    credentials: Credentials,
    /// Only while the past is viewed, since a revision there may occur again with other contents.
    at: Option<SimTime>,
}

#[derive(Default)]
pub struct ObjectCache {
    stamp: CacheKey,
    /// Each with the [`Cluster::visible_revision`] of its kind.
    lists: SortedMap<Kind, OnceCell<(u64, Vec<Object>)>>,
    by_node: OnceCell<FastMap<Arc<str>, Vec<Arc<Pod>>>>,
    census: OnceCell<Census>,
}

impl ObjectCache {
    /// Drops stale lists. `epoch` counts rewinds and forks, after which the same revision has other
    /// contents.
    pub(crate) fn refresh(&mut self, session: &Session, epoch: u64) {
        let at = session.is_in_the_past().then(|| session.now());
        let stamp =
            CacheKey { epoch, credentials: session.cluster().kubeconfig().credentials(), at };
        // Lists are filled on first use, so only the kinds on the screen are decoded.
        if stamp != self.stamp || self.lists.is_empty() {
            self.stamp = stamp;
            self.lists = Kind::all().map(|kind| (kind, OnceCell::new())).collect();
        }

        for (kind, list) in &mut self.lists {
            if list
                .get()
                .is_some_and(|(revision, _)| *revision != session.cluster().visible_revision(*kind))
            {
                list.take();
            }
        }

        // The index and the census are made from the list of Pods.
        if self.lists[&Kind::Pod].get().is_none() {
            self.by_node.take();
            self.census.take();
        }
    }

    /// The objects of a kind, by namespace and name.
    #[must_use]
    pub fn objects(&self, kind: Kind, cluster: &Cluster) -> &[Object] {
        self.lists.get(&kind).map_or(&[], |list| {
            let (_, objects) = list
                .get_or_init(|| (cluster.visible_revision(kind), cluster.visible_objects(kind)));
            objects.as_slice()
        })
    }

    pub(crate) fn census(&self, cluster: &Cluster) -> &Census {
        self.census.get_or_init(|| Census::of(self.objects(Kind::Pod, cluster)))
    }

    /// The Pods of a node; under the empty name those without a node.
    #[must_use]
    pub(crate) fn pods_on(&self, node: &str, cluster: &Cluster) -> &[Arc<Pod>] {
        let index = self.by_node.get_or_init(|| {
            let mut index: FastMap<Arc<str>, Vec<Arc<Pod>>> = FastMap::default();
            for pod in self.objects(Kind::Pod, cluster).iter().filter_map(Pod::of) {
                index
                    .entry(pod.node().cloned().unwrap_or_default())
                    .or_default()
                    .push(Arc::clone(pod));
            }
            index
        });
        index.get(node).map_or(&[], Vec::as_slice)
    }

    #[must_use]
    pub fn namespaces(&self, cluster: &Cluster) -> Vec<String> {
        self.objects(Kind::Namespace, cluster)
            .iter()
            .map(|object| object.name().to_owned())
            .collect()
    }

    /// Whether a kind has been listed since it has changed last.
    pub fn has(&self, kind: Kind) -> bool {
        self.lists.get(&kind).is_some_and(|list| list.get().is_some())
    }
}
