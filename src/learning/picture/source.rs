//! What all parts of a picture read: the cluster, its lists, its requests, and the lane of each node.

use std::cell::OnceCell;
use std::ops::Range;
use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_model::core::Event;
use podlab_model::{Kind, Object, Resource};
use podlab_network::Outcome;

use crate::census::{Census, Row};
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
    pub(crate) census: &'a Census,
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
    pub(crate) fn new(
        cluster: &'a Cluster,
        list: Lister<'a>,
        census: &'a Census,
        options: &'a Options,
    ) -> Self {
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

        let seating = Seating::new(cluster, list, census, options, shows_dns);
        Self {
            cluster,
            list,
            census,
            options,
            flows,
            obstacles,
            shows_dns,
            seating,
            events: OnceCell::new(),
        }
    }

    pub(crate) fn objects(&self, kind: Kind, namespace: &str) -> &'a [Object] {
        let all = (self.list)(kind);
        &all[range_of(all, namespace)]
    }

    /// The Pods of a namespace, each with its row of the census.
    pub(crate) fn counted_pods(
        &self,
        namespace: &str,
    ) -> impl Iterator<Item = (&'a Object, &'a Row)> + use<'a> {
        let all = (self.list)(Kind::Pod);
        let range = range_of(all, namespace);
        all[range.clone()].iter().zip(&self.census.rows[range])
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

fn range_of(all: &[Object], namespace: &str) -> Range<usize> {
    // Lists are in the order of etcd's keys, in which `a-b/` comes before `a/`.
    let order = |object: &Object| {
        object.namespace().bytes().chain(*b"/").cmp(namespace.bytes().chain(*b"/"))
    };
    let start = all.partition_point(|object| order(object).is_lt());
    start..start + all[start..].partition_point(|object| object.namespace() == namespace)
}

/// `objects` are of one namespace, by name.
pub(crate) fn named<'a>(objects: &'a [Object], name: &str) -> Option<&'a Object> {
    objects.binary_search_by(|object| object.name().cmp(name)).ok().map(|index| &objects[index])
}
