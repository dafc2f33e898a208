//! The informers of one process by kind, shared by all its controllers.

use std::sync::Arc;

use podlab_apiserver::CallId;
use podlab_engine::{SortedMap, VecMap};
use podlab_model::core::Service;
use podlab_model::discovery::EndpointSlice;
use podlab_model::{Kind, Meta, Pod, Resource};

use super::component::Incoming;
use super::informer::Informer;
use super::store::Store;

#[derive(Clone, Debug, Default)]
pub struct Caches {
    /// By [`Kind::number`].
    built_in: Vec<Option<Box<Informer>>>,
    custom: SortedMap<Kind, Informer>,
    /// The kind of each watch that has delivered events.
    watches: VecMap<CallId, Kind>,
}

impl Caches {
    /// Informers for these kinds in all namespaces.
    #[must_use]
    pub fn of(kinds: impl IntoIterator<Item = Kind>) -> Self {
        kinds
            .into_iter()
            .fold(Self::default(), |caches, kind| caches.with(Informer::new(kind.number(), kind)))
    }

    /// Adds an informer, as for a kind of which only some objects are watched.
    #[must_use]
    pub fn with(mut self, informer: Informer) -> Self {
        self.add(informer);
        self
    }

    /// Adds an informer that has not been started, or replaces that of its kind.
    pub fn add(&mut self, informer: Informer) {
        let kind = informer.kind();
        if let Kind::Custom(_) = kind {
            self.custom.insert(kind, informer);
            return;
        }

        let number = usize::from(kind.number());
        self.built_in.resize(self.built_in.len().max(number + 1), None);
        self.built_in[number] = Some(Box::new(informer));
    }

    /// Removes the informer of a kind whose CustomResourceDefinition was deleted.
    pub fn take(&mut self, kind: Kind) -> Option<Informer> {
        self.custom.remove(&kind)
    }

    pub fn informers_mut(&mut self) -> impl Iterator<Item = &mut Informer> {
        self.built_in.iter_mut().flatten().map(Box::as_mut).chain(self.custom.values_mut())
    }

    /// The informer that [expects](Informer::expects) this message.
    pub fn informer_for(&mut self, incoming: &Incoming) -> Option<&mut Informer> {
        let Incoming::Watch { ticket: call_id, .. } = incoming else {
            return self.informers_mut().find(|informer| informer.expects(incoming));
        };

        // Watch events are most of the traffic, so their informer is looked up only once for each
        // watch.
        let kind = match self.watches.get(call_id) {
            Some(kind) => *kind,
            None => {
                let kind = self.informers_mut().find(|informer| informer.expects(incoming))?.kind();
                self.watches.retain(|_, other| *other != kind);
                self.watches.insert(*call_id, kind);
                kind
            }
        };

        let informer = match kind {
            Kind::Custom(_) => self.custom.get_mut(&kind),
            _ => self.built_in[usize::from(kind.number())].as_deref_mut(),
        };
        informer.filter(|informer| informer.expects(incoming))
    }

    /// Whether the first list of every built-in kind has arrived. Custom kinds are not waited for.
    #[must_use]
    pub fn have_synced(&self) -> bool {
        self.built_in.iter().flatten().all(|informer| informer.has_synced())
    }

    /// `None` if the kind is not watched.
    #[inline]
    #[must_use]
    pub fn store(&self, kind: Kind) -> Option<&Store> {
        match kind {
            Kind::Custom(_) => self.custom.get(&kind).map(Informer::store),
            _ => self.built_in.get(usize::from(kind.number()))?.as_deref().map(Informer::store),
        }
    }

    /// The newest revision that any informer of a built-in kind has seen.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.built_in.iter().flatten().map(|informer| informer.revision()).max().unwrap_or(0)
    }

    pub fn stores(&self) -> impl Iterator<Item = &Store> {
        self.built_in
            .iter()
            .flatten()
            .map(Box::as_ref)
            .chain(self.custom.values())
            .map(Informer::store)
    }

    #[must_use]
    pub fn get<R: Resource>(&self, namespace: &str, name: &str) -> Option<&Arc<R>> {
        R::of(self.store(R::KIND)?.get(namespace, name)?)
    }

    pub fn all<R: Resource>(&self) -> impl Iterator<Item = &Arc<R>> {
        self.store(R::KIND).into_iter().flat_map(Store::iter).filter_map(R::of)
    }

    pub fn list<'a, R: Resource>(&'a self, namespace: &'a str) -> impl Iterator<Item = &'a Arc<R>> {
        self.store(R::KIND)
            .into_iter()
            .flat_map(move |store| store.in_namespace(namespace))
            .filter_map(R::of)
    }

    /// The objects of a kind whose controller has this UID.
    pub fn controlled_by<'a, R: Resource>(
        &'a self,
        uid: &'a str,
    ) -> impl Iterator<Item = &'a Arc<R>> {
        self.store(R::KIND)
            .into_iter()
            .flat_map(move |store| store.controlled_by(uid))
            .filter_map(R::of)
    }

    /// The slices that are labelled with the name of a Service, by name.
    pub fn slices_of<'a>(
        &'a self,
        namespace: &'a str,
        service: &'a str,
    ) -> impl Iterator<Item = &'a Arc<EndpointSlice>> {
        self.store(Kind::EndpointSlice)
            .into_iter()
            .flat_map(move |store| store.of_service(namespace, service))
            .filter_map(EndpointSlice::of)
    }

    /// The Services whose selector matches a Pod. As in the original, an empty selector matches
    /// every Pod.
    pub fn services_of<'a>(&'a self, pod: &'a Pod) -> impl Iterator<Item = &'a Arc<Service>> {
        let labels = pod.metadata.label_map();
        let selects = move |service: &&Arc<Service>| {
            let selector = service.spec.iter().flat_map(|spec| &spec.selector);
            selector.flatten().all(|(key, value)| labels.get(key) == Some(value))
        };

        self.store(Kind::Service)
            .into_iter()
            .flat_map(move |store| store.may_select(pod.metadata.namespace(), labels))
            .filter_map(Service::of)
            .filter(selects)
    }

    pub fn pods_on<'a>(&'a self, node: &'a str) -> impl Iterator<Item = &'a Arc<Pod>> {
        self.store(Kind::Pod)
            .into_iter()
            .flat_map(move |store| store.on_node(node))
            .filter_map(Pod::of)
    }
}
