//! Read-only accessors for screens, goals and explanations.

use std::collections::BinaryHeap;
use std::sync::Arc;

use podlab_apiserver::request::LogOptions;
use podlab_apiserver::{Stored, storage_key};
use podlab_engine::{CauseId, SimTime};
use podlab_etcd::{Revision, Store};
use podlab_model::core::Event;
use podlab_model::{Kind, Object, ObjectKey, Pod, Resource};

use crate::actor::Actors;
use crate::control_plane::node::ControlPlaneNode;
use crate::fault::ComponentName;
use crate::index::ControlPlaneIndex;
use crate::networking::Networking;
use crate::nodes::node::ClusterNode;
use crate::state::Cluster;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComponentState {
    pub component: ComponentName,
    pub node: Arc<str>,
    pub is_up: bool,
    /// Whether it is the etcd leader or holds the leader election lease.
    pub is_leader: bool,
    /// Start time.
    pub since: SimTime,
}

impl Cluster {
    #[must_use]
    pub fn control_plane_nodes(&self) -> &[ControlPlaneNode] {
        &self.control_plane.nodes
    }

    /// The machines with a kubelet.
    #[must_use]
    pub fn nodes(&self) -> &[Arc<ClusterNode>] {
        &self.nodes
    }

    /// The state of kube-proxy and DNS.
    #[must_use]
    pub fn network(&self) -> &podlab_network::Network {
        &self.networking.services
    }

    #[must_use]
    pub fn node(&self, name: &str) -> Option<&ClusterNode> {
        self.nodes.find(name).map(|index| &self.nodes[index])
    }

    /// Whether a machine has power.
    #[must_use]
    pub fn is_on(&self, name: &str) -> bool {
        self.router().is_on(name)
    }

    /// Whether the `Partition` fault has cut a machine off, so that `Heal` reconnects it.
    #[must_use]
    pub fn is_named_in_partition(&self, name: &str) -> bool {
        self.networking.fabric.is_named_in_partition(name)
    }

    /// Whether a machine is cut off from the outside, by a partition or by a failure in the hall.
    #[must_use]
    pub fn is_partitioned(&self, name: &str) -> bool {
        !self.networking.fabric.can_reach("", name)
    }

    /// Whether the load balancer sends new connections to this control plane node.
    #[must_use]
    pub fn is_in_rotation(&self, control_plane: usize) -> bool {
        self.control_plane.is_in_rotation(ControlPlaneIndex(control_plane))
    }

    /// The store of the etcd member with the highest revision. Unlike `kubectl`, screens can read
    /// it without a quorum.
    #[must_use]
    pub fn store(&self) -> Option<&Store<Stored>> {
        self.control_plane.store()
    }

    /// All objects of a kind, by namespace and name.
    #[must_use]
    pub fn objects(&self, kind: Kind) -> Vec<Object> {
        objects_in(self.store(), kind)
    }

    /// All objects of a kind known at compile time.
    #[must_use]
    pub fn all<R: Resource>(&self) -> Vec<Arc<R>> {
        all_in(self.store())
    }

    /// The number of objects of a kind, without reading each.
    #[must_use]
    pub fn count_of(&self, kind: Kind) -> usize {
        self.store().map_or(0, |store| store.count(&storage_key::range(kind, "")))
    }

    /// Stays the same while no object of this kind changes: the revision of the last change, or of
    /// the compaction after it.
    #[must_use]
    pub fn revision_of(&self, kind: Kind) -> u64 {
        let Some(store) = self.store() else { return 0 };
        let range = storage_key::range(kind, "");
        let last =
            store.events(&range, store.compacted()).ok().and_then(|mut events| events.next_back());
        last.map_or(store.compacted(), |event| event.revision).0
    }

    /// Counts the matching objects without collecting them.
    #[must_use]
    pub fn count<R: Resource>(&self, predicate: impl Fn(&R) -> bool) -> usize {
        let range = storage_key::range(R::KIND, "");
        let Some(store) = self.store() else { return 0 };
        let objects = store.iter(&range).filter_map(|entry| Stored::read_as::<R>(entry));
        objects.filter(|object| predicate(object)).count()
    }

    #[must_use]
    pub fn object(&self, key: &ObjectKey) -> Option<Object> {
        let path = storage_key::for_object(key.kind, &key.namespace, &key.name);
        self.store()?.get(&path).and_then(|entry| Stored::read(entry))
    }

    /// The cause of an object's last change; for a deleted object, its last trace entry.
    #[must_use]
    pub fn last_cause(&self, key: &ObjectKey) -> Option<CauseId> {
        let path = storage_key::for_object(key.kind, &key.namespace, &key.name);
        let stored =
            self.store().and_then(|store| store.get(&path)).map(|entry| entry.value.cause());
        let stored =
            stored.map(|cause| if cause.is_some() { cause } else { self.fast_start.cause });

        // A deleted object has left only its entries in the trace.
        let named = key.path();
        stored.or_else(|| {
            self.trace.iter().rev().find(|(_, cause)| *cause.object == *named).map(|(id, _)| id)
        })
    }

    /// The revision of the store.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.store().map_or(0, |store| store.revision().0)
    }

    /// The revision to resume from, and the Events written after revision `after` with their write
    /// times, oldest first.
    #[must_use]
    pub fn events_after(&self, after: u64) -> (u64, Vec<(SimTime, Arc<Event>)>) {
        let Some(store) = self.store() else { return (after, Vec::new()) };
        let range = storage_key::range(Kind::Event, "");
        // Compacted revisions are lost, as for any watcher.
        let changes = store.events(&range, Revision(after + 1).max(store.compacted()));
        let written = changes.into_iter().flatten().filter_map(|change| {
            let entry = change.current.as_ref()?;
            let event = Event::of(&Stored::read(entry)?).cloned()?;
            let at = self.trace.get(entry.value.cause()).map_or(self.now, |cause| cause.at);
            Some((at, event))
        });
        (store.revision().0, written.collect())
    }

    /// The Events about an object, by name.
    #[must_use]
    pub fn events_about(&self, key: &ObjectKey) -> Vec<Arc<Event>> {
        let range = storage_key::range(Kind::Event, "");
        let entries = self.store().into_iter().flat_map(|store| store.iter(&range));

        // Unpacking an Event is costly, so most are ruled out while packed.
        let candidates = entries.filter(|entry| entry.value.may_involve(&key.name));

        candidates
            .filter_map(|entry| Stored::read_as(entry))
            .filter(|event: &Arc<Event>| is_about(event, key))
            .collect()
    }

    /// The Events that exist, the last written first. Only those that are taken are unpacked.
    pub fn latest_events(&self) -> impl Iterator<Item = Arc<Event>> {
        let range = storage_key::range(Kind::Event, "");
        let entries: Vec<_> =
            self.store().into_iter().flat_map(|store| store.iter(&range)).cloned().collect();
        let mut order: BinaryHeap<_> =
            entries.iter().map(|entry| entry.mod_revision).zip(0..entries.len()).collect();
        std::iter::from_fn(move || Stored::read_as(&entries[order.pop()?.1]))
    }

    /// The output of `kubectl logs`, with or without `--previous`.
    ///
    /// # Errors
    /// The kubelet's error, or podlab's own if the Pod is unscheduled or its node is powered off.
    pub fn logs(&self, pod: &ObjectKey, is_previous: bool) -> Result<String, String> {
        let object = self.object(pod).ok_or_else(|| format!("pods \"{}\" not found", pod.name))?;
        let node = Pod::of(&object).map(|pod| pod.node_name().to_owned()).unwrap_or_default();
        let Some(cluster_node) = self.node(&node).filter(|cluster_node| cluster_node.is_on) else {
            return Err(format!(
                "the Pod is on no machine that runs ({})",
                if node.is_empty() { "none" } else { &node }
            ));
        };

        let options = LogOptions { previous: is_previous, ..LogOptions::default() };
        cluster_node.kubelet.logs(
            &pod.namespace,
            &pod.name,
            &options,
            &cluster_node.machine,
            self.now,
        )
    }

    /// Sends a GET to the kubelet's HTTP server; `None` for an unknown path.
    ///
    /// # Errors
    /// The connection error, worded like Go's dialer.
    pub fn ask_kubelet_server(
        &self,
        node: &str,
        path: &str,
    ) -> Result<Option<(&'static str, String)>, &'static str> {
        let Some(cluster_node) = self.node(node).filter(|cluster_node| cluster_node.is_on) else {
            return Err("i/o timeout");
        };
        if !self.actors[cluster_node.actor].is_up {
            return Err("connect: connection refused");
        }
        if path.split('?').next() == Some("/configz") {
            let pool = self.spec.pools().find(|pool| pool.names().any(|own| own == node));
            let settings = pool.and_then(|pool| pool.kubelet);
            let body = self.hosts.kubelet_configz(cluster_node.view(), settings.as_ref());
            return Ok(Some(("application/json", body)));
        }

        // Reading updates resource accounting, so work on a copy.
        let mut machine = cluster_node.machine.clone();
        Ok(cluster_node.kubelet.http_get(path, &mut machine, self.now))
    }

    /// The Pods bound to a node.
    #[must_use]
    pub fn pods_on(&self, node: &str) -> Vec<Arc<Pod>> {
        let Some(store) = self.store() else { return Vec::new() };

        // An API server has an index by node; without one, every Pod is read.
        match self
            .control_plane
            .nodes
            .iter()
            .find_map(|control_plane| control_plane.server.pods_on(node, store))
        {
            Some(entries) => {
                entries.iter().filter_map(|entry| Pod::of(&Stored::read(entry)?).cloned()).collect()
            }
            None => self.all::<Pod>().into_iter().filter(|pod| pod.node_name() == node).collect(),
        }
    }

    /// Every component of the control plane, every kubelet and every kube-proxy.
    #[must_use]
    pub fn components(&self) -> Vec<ComponentState> {
        let servers = self.control_plane.nodes.iter().flat_map(|it| it.states(&self.actors));
        let nodes = self.nodes.iter().flat_map(|it| it.states(&self.actors, &self.networking));
        servers.chain(nodes).collect()
    }
}

impl ControlPlaneNode {
    fn states(&self, actors: &Actors) -> [ComponentState; 4] {
        // A process that has stopped still remembers having led.
        let state = |component, is_up, leads, since| ComponentState {
            component,
            node: Arc::clone(&self.name),
            is_up,
            is_leader: is_up && leads,
            since,
        };
        let client = |component, leads| {
            let actor = &actors[self.actor_of(component)];
            state(component, actor.is_up, leads, actor.started_at)
        };

        [
            state(
                ComponentName::Etcd,
                self.is_etcd_running(),
                self.etcd.is_leader(),
                SimTime::ZERO,
            ),
            state(ComponentName::KubeApiserver, self.is_server_running(), false, SimTime::ZERO),
            client(ComponentName::KubeScheduler, self.scheduler.1.leads()),
            client(ComponentName::KubeControllerManager, self.manager.1.leads()),
        ]
    }
}

impl ClusterNode {
    fn states(&self, actors: &Actors, networking: &Networking) -> [ComponentState; 2] {
        let kubelet = &actors[self.actor];
        let has_proxy = self.is_on && networking.is_proxy_running(&self.name);
        [(ComponentName::Kubelet, kubelet.is_up), (ComponentName::KubeProxy, has_proxy)].map(
            |(component, is_up)| ComponentState {
                component,
                node: Arc::clone(&self.name),
                is_up,
                is_leader: false,
                since: kubelet.started_at,
            },
        )
    }
}

fn is_about(event: &Event, key: &ObjectKey) -> bool {
    let about = &event.involved_object;
    about.kind.as_deref() == Some(key.kind.name())
        && about.name.as_deref() == Some(&*key.name)
        && about.namespace.as_deref().unwrap_or_default() == &*key.namespace
}

fn objects_in(store: Option<&Store<Stored>>, kind: Kind) -> Vec<Object> {
    let range = storage_key::range(kind, "");
    let Some(store) = store else { return Vec::new() };
    store.iter(&range).filter_map(|entry| Stored::read(entry)).collect()
}

pub(crate) fn all_in<R: Resource>(store: Option<&Store<Stored>>) -> Vec<Arc<R>> {
    objects_in(store, R::KIND).iter().filter_map(R::of).cloned().collect()
}
