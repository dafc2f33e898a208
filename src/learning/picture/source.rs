//! What all parts of a picture read: the cluster, its lists, its requests, and the lane of each node.

use std::cell::OnceCell;
use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_model::core::Event;
use podlab_model::{Kind, Object, Resource};
use podlab_network::Outcome;

use crate::flows::Flows;
use crate::lane::Seating;
use crate::obstacle::{LookupFault, Obstacle};
use crate::options::Options;
use crate::secrecy;

pub(crate) use podlab_cluster::is_system_namespace as is_system;

pub(crate) type Lister<'a> = &'a dyn Fn(Kind) -> &'a [Object];

pub(crate) struct Source<'a> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) list: Lister<'a>,
    pub(crate) options: &'a Options,
    pub(crate) flows: Flows,
    /// In the order of [`Cluster::loads`].
    pub(crate) obstacles: Vec<Option<Obstacle>>,
    /// Whether the DNS servers get a row, even while their Pods are well.
    pub(crate) shows_dns: bool,
    pub(crate) seating: Seating<'a>,
    /// The latest, once a Pod has needed them.
    pub(crate) events: OnceCell<Vec<Arc<Event>>>,
}

impl<'a> Source<'a> {
    pub(crate) fn new(cluster: &'a Cluster, list: Lister<'a>, options: &'a Options) -> Self {
        let flows = Flows::of(cluster);
        let loads = cluster.loads().iter().zip(&flows.by_load);
        let obstacles: Vec<Option<Obstacle>> =
            loads.map(|(load, flow)| Obstacle::of(cluster, &load.spec, flow.failure?)).collect();

        // Servers that say that a name does not exist are doing their work.
        let fails_lookups = obstacles.iter().zip(&flows.by_load).any(|pair| match pair {
            (Some(Obstacle::Lookup(fault)), _) => *fault != LookupFault::NoSuchName,
            (Some(Obstacle::Policy(_)), _) => false,
            (None, flow) => flow.failure == Some(Outcome::NoName) && flow.answered_per_second() > 0,
        });
        let shows_dns = options.show.dns || fails_lookups && secrecy::tells_reasons(options);

        let seating = Seating::new(cluster, list, options, shows_dns);
        Self {
            cluster,
            list,
            options,
            flows,
            obstacles,
            shows_dns,
            seating,
            events: OnceCell::new(),
        }
    }

    pub(crate) fn objects(&self, kind: Kind, namespace: &str) -> &'a [Object] {
        // Lists are in the order of etcd's keys, in which `a-b/` comes before `a/`.
        let order = |object: &Object| {
            object.namespace().bytes().chain([b'/']).cmp(namespace.bytes().chain([b'/']))
        };
        let all = (self.list)(kind);
        let rest = &all[all.partition_point(|object| order(object).is_lt())..];
        &rest[..rest.partition_point(|object| object.namespace() == namespace)]
    }

    pub(crate) fn all<R: Resource>(
        &self,
        namespace: &str,
    ) -> impl Iterator<Item = &'a Arc<R>> + use<'a, R> {
        self.objects(R::KIND, namespace).iter().filter_map(R::of)
    }

    pub(crate) fn find(&self, kind: Kind, namespace: &str, name: &str) -> Option<&'a Object> {
        named(self.objects(kind, namespace), name)
    }

    pub(crate) fn get<R: Resource>(&self, namespace: &str, name: &str) -> Option<&'a Arc<R>> {
        R::of(self.find(R::KIND, namespace, name)?)
    }
}

/// `objects` are of one namespace, by name.
pub(crate) fn named<'a>(objects: &'a [Object], name: &str) -> Option<&'a Object> {
    objects.binary_search_by(|object| object.name().cmp(name)).ok().map(|index| &objects[index])
}
