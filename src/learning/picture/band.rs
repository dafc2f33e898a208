//! A namespace as a band across the lanes: which rows it has, and in which order.

use std::sync::Arc;

use serde::Serialize;

use podlab_engine::{FastSet, Sort};
use podlab_model::core::{self, PersistentVolumeClaim};
use podlab_model::{Kind, Meta, Object, ObjectKey, Resource};

use crate::claim::{self, Claim};
use crate::client::{Calls, Traffic};
use crate::entrance::{self, Entrance};
use crate::mark::{Id, Mark, Spread};
use crate::quota::{self, Quota};
use crate::service::{self, Service};
use crate::source::{Source, is_system};
use crate::workload::{self, Family, Workload};

/// Beyond these numbers, workloads are only counted: in a band, and in the whole picture.
const ROWS_MAX: usize = 40;
const PICTURE_ROWS_MAX: usize = 120;
/// So many that matter have a row even in a band that has no room.
const ROWS_MIN: usize = 12;
/// Beyond these numbers, Services and unused claims are left out.
const SERVICES_MAX: usize = 40;
const SPARE_CLAIMS_MAX: usize = 8;

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Band {
    pub id: Id,
    /// Whether it came with the cluster. Then only what is broken has a row, unless the band has
    /// the subject.
    pub is_system: bool,
    pub has_subject: bool,
    /// If it is deleted: the finalizers that keep its objects.
    pub ending: Option<Vec<String>>,
    pub quotas: Vec<Quota>,
    pub entrances: Vec<Entrance>,
    /// Those to which an entrance leads come first.
    pub groups: Vec<Group>,
    /// The claims that no Pod uses.
    pub spare_claims: Vec<Claim>,
    /// The ConfigMaps and Secrets among the subjects that no workload uses.
    pub spare_configs: Vec<Id>,
    /// The workloads that have no row.
    pub rest: Rest,
    /// The number of Services that have none.
    pub more_services: usize,
}

/// Services, and below them the workloads that they pick or that are named after them.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Group {
    /// Whether the picture is about any object in it.
    pub is_subject: bool,
    pub services: Vec<Service>,
    pub workloads: Vec<Workload>,
}

#[derive(Clone, Debug, Serialize)]
pub struct Rest {
    pub workloads: usize,
    pub spread: Spread,
    /// Those of the system's workloads that have too few ready Pods, and how many they lack.
    #[serde(skip)]
    pub unready: Vec<(Id, u32)>,
}

impl Group {
    /// Whether an object is drawn as a part of it.
    #[must_use]
    pub fn has(&self, key: &ObjectKey) -> bool {
        let is_in = |workload: &Workload| {
            let pods = workload.pods.iter().map(|it| &it.id);
            let sets = workload.sets.iter().map(|it| &it.id);
            let claims = workload.claims.iter().map(|it| &it.id);
            pods.chain(sets).chain(claims).chain([&workload.id]).any(|id| id.0 == *key)
        };
        self.services.iter().any(|it| it.id.0 == *key) || self.workloads.iter().any(is_in)
    }

    #[must_use]
    pub fn is_well(&self) -> bool {
        let is_well = |it: &Workload| {
            it.mark.is_well() && it.claims.iter().all(|it| it.mark.is_well() && it.fault.is_none())
        };
        self.services.iter().all(Service::is_well) && self.workloads.iter().all(is_well)
    }
}

impl Rest {
    pub fn add(&mut self, spread: &Spread) {
        self.workloads += 1;
        self.spread.add(spread);
    }
}

/// The namespaces that have anything to show: `default`, the others by name, and the system's.
pub(crate) fn all(source: &Source<'_>, calls: &mut Calls) -> Vec<Band> {
    // A user who may not list namespaces may still list what is in one of them.
    let mut names: FastSet<&str> =
        (source.list)(Kind::Namespace).iter().map(Object::name).collect();
    if names.is_empty() {
        let objects = [Kind::Pod, Kind::Deployment].into_iter().flat_map(source.list);
        names.extend(objects.map(Object::namespace));
    }
    let mut names: Vec<&str> = names.into_iter().collect();
    names.stable_sort_by_key(|name| (is_system(name), *name != "default", *name));

    let http_routes = entrance::http_routes(source);
    let mut entrances: Vec<Vec<Entrance>> =
        names.iter().map(|name| entrance::all(source, name, &http_routes)).collect();
    let strays = entrance::admit(entrances.iter_mut().flatten().collect(), calls);
    calls.add_strays(strays);

    let mut room = PICTURE_ROWS_MAX;
    let mut bands = Vec::new();
    for (name, entrances) in names.into_iter().zip(entrances) {
        let band = Band::of(source, name, entrances, calls, room.min(ROWS_MAX));
        room = room.saturating_sub(band.workloads().count());
        if !band.is_empty() {
            bands.push(band);
        }
    }
    bands
}

impl Band {
    pub fn workloads(&self) -> impl Iterator<Item = &Workload> {
        self.groups.iter().flat_map(|group| &group.workloads)
    }

    /// Whether it has anything besides workloads that are only counted.
    #[must_use]
    pub fn has_rows(&self) -> bool {
        !(self.groups.is_empty()
            && self.ending.is_none()
            && self.entrances.is_empty()
            && self.quotas.is_empty()
            && self.spare_configs.is_empty()
            && self.spare_claims.is_empty())
    }

    fn is_empty(&self) -> bool {
        !self.has_rows() && self.rest.workloads == 0
    }

    fn of(
        source: &Source<'_>,
        namespace: &str,
        entrances: Vec<Entrance>,
        calls: &mut Calls,
        room: usize,
    ) -> Self {
        let has_subject = source.options.opens(namespace);
        let is_open = has_subject || !is_system(namespace);
        let families = workload::families(source, namespace);
        let quotas = quota::all(source, namespace, &families);

        let routed = entrances.iter().flat_map(|it| &it.routes).map(|route| route.service.clone());
        let mut wanted: Vec<Id> = routed.filter(|id| *id.namespace == *namespace).collect();
        wanted.extend(calls.services_in(namespace));
        let dns =
            Some(service::dns_id()).filter(|id| source.shows_dns && *id.namespace == *namespace);
        wanted.extend(dns.filter(|id| source.find(id.kind, namespace, &id.name).is_some()));
        let (ids, more_services) = service_ids(source, namespace, wanted, is_open);

        let mut rest = Rest {
            workloads: 0,
            spread: Spread::over(source.seating.count()),
            unready: Vec::new(),
        };
        let families = choose(source, families, &ids, if is_open { room } else { 0 }, &mut rest);

        let mut groups = Vec::new();
        for plan in plans(source, &ids, &families) {
            groups.push(plan.build(source, &entrances, calls));
        }
        // Rows follow the way of a request. What nothing leads to keeps its order.
        let routes = || entrances.iter().flat_map(|entrance| &entrance.routes);
        groups.stable_sort_by_key(|group: &Group| {
            let leads_here = |id: &Id| group.services.iter().any(|service| service.id == *id);
            let route = routes().position(|route| leads_here(&route.service));
            (route.unwrap_or(usize::MAX), group.services.iter().all(|it| it.clients.is_empty()))
        });

        let mut band = Self {
            id: Id::new(Kind::Namespace, "", namespace),
            is_system: is_system(namespace),
            has_subject,
            ending: ending(source, namespace),
            quotas,
            entrances,
            groups,
            spare_claims: Vec::new(),
            spare_configs: Vec::new(),
            rest,
            more_services,
        };
        // A Pod that is only counted may use any claim.
        if is_open && band.rest.workloads == 0 && band.workloads().all(Workload::has_all_cards) {
            band.spare_claims = band.find_spare_claims(source);
            band.spare_configs = band.find_spare_configs(source);
        }
        band
    }

    fn find_spare_configs(&self, source: &Source<'_>) -> Vec<Id> {
        let is_spare = |key: &&ObjectKey| {
            matches!(key.kind, Kind::ConfigMap | Kind::Secret)
                && key.namespace == self.id.name
                && source.find(key.kind, &key.namespace, &key.name).is_some()
                && self.workloads().flat_map(|it| &it.attachments).all(|it| it.id.0 != **key)
        };
        source.options.subject.iter().filter(is_spare).cloned().map(Id).collect()
    }

    fn find_spare_claims(&self, source: &Source<'_>) -> Vec<Claim> {
        let is_used = |claim: &Arc<PersistentVolumeClaim>| {
            let mut used = self.workloads().flat_map(|workload| &workload.claims);
            used.any(|used| *used.id.name == *claim.metadata.name())
        };
        let spare = source.all(&self.id.name).filter(|claim| !is_used(claim));
        spare.take(SPARE_CLAIMS_MAX).map(|claim| claim::spare(source, claim)).collect()
    }
}

/// Reads `Some content in the namespace has finalizers remaining: a in 1 resource instances, …`.
fn ending(source: &Source<'_>, name: &str) -> Option<Vec<String>> {
    let namespace =
        source.get::<core::Namespace>("", name).filter(|it| it.metadata.is_terminating())?;
    let conditions = namespace.status.iter().flat_map(|it| it.conditions.iter().flatten());
    let held =
        conditions.filter(|it| it.type_ == "NamespaceFinalizersRemaining" && it.status == "True");
    let lists = held.filter_map(|it| Some(it.message.as_deref()?.split_once(": ")?.1));
    let entries = lists.flat_map(|list| list.split(", "));
    Some(entries.filter_map(|entry| Some(entry.split_once(" in ")?.0.to_owned())).collect())
}

/// The Services that get a row, and the number of the others. Those that are `wanted` always do.
fn service_ids(
    source: &Source<'_>,
    namespace: &str,
    wanted: Vec<Id>,
    is_open: bool,
) -> (Vec<Id>, usize) {
    let existing = if is_open { source.objects(Kind::Service, namespace) } else { &[] };
    let subjects = source.options.named().filter(|key| {
        key.kind == Kind::Service && crate::source::named(existing, &key.name).is_some()
    });
    let subjects = subjects.filter(|key| *key.namespace == *namespace).cloned().map(Id);

    // Among very many, the first few by name would be no better than any others.
    let is_few = existing.len() <= SERVICES_MAX;
    let others = existing.iter().take_while(|_| is_few).filter(|it| !service::is_api(it));

    let mut ids: Vec<Id> = Vec::new();
    for id in wanted.into_iter().chain(subjects).chain(others.map(Id::of)) {
        if !ids.contains(&id) {
            ids.push(id);
        }
    }
    ids.stable_sort_by(|one, other| one.name.cmp(&other.name));
    let more = if is_few { 0 } else { existing.len().saturating_sub(ids.len()) };
    (ids, more)
}

/// The families that get a row. If there is no `room` for all, those that matter most do.
fn choose<'a>(
    source: &Source<'_>,
    families: Vec<Family<'a>>,
    services: &[Id],
    room: usize,
    rest: &mut Rest,
) -> Vec<Family<'a>> {
    if families.len() <= room {
        return families;
    }

    let objects: Vec<&Arc<core::Service>> =
        services.iter().filter_map(|id| source.get(&id.namespace, &id.name)).collect();
    let mut chosen = Vec::new();
    for family in families {
        // In the system's namespaces, starting and stopping are routine.
        let threshold =
            if is_system(family.head.namespace()) { Mark::Broken } else { Mark::Starting };
        let matters = family.mark() >= threshold
            || objects.iter().any(|object| service::picks(object, family.labels()));
        if family.is_subject || matters && chosen.len() < room.max(ROWS_MIN) {
            chosen.push(family);
        } else {
            rest.add(&family.spread);
            if is_system(family.head.namespace()) && family.unready() > 0 {
                rest.unready.push((Id::of(family.head), family.unready()));
            }
        }
    }
    chosen
}

/// Who stands together in a [`Group`].
struct Plan<'p, 'a> {
    services: Vec<&'p Id>,
    families: Vec<&'p Family<'a>>,
}

fn plans<'p, 'a>(
    source: &Source<'_>,
    services: &'p [Id],
    families: &'p [Family<'a>],
) -> Vec<Plan<'p, 'a>> {
    let alone = |family| Plan { services: Vec::new(), families: vec![family] };
    let mut plans: Vec<Plan<'_, '_>> = families.iter().map(alone).collect();

    let is_picked = |id: &Id, family: &Family<'_>| {
        let object = source.get::<core::Service>(&id.namespace, &id.name);
        object.is_some_and(|it| picks_from(it, family))
    };
    let serves =
        |id: &Id, family: &Family<'_>| family.head.name() == &*id.name || is_picked(id, family);

    for id in services {
        // Names stay while selectors change, so `shop` also stands above `shop-blue`, unless that
        // has a Service of its own.
        let belongs = |family: &&Family<'_>| {
            let rest = family.head.name().strip_prefix(&*id.name);
            let is_taken = || services.iter().any(|other| other != id && serves(other, family));
            is_picked(id, family)
                || rest.is_some_and(|it| it.is_empty() || it.starts_with('-')) && !is_taken()
        };

        let is_joined = |plan: &Plan<'_, '_>| plan.families.iter().any(belongs);
        let place = plans.iter().position(is_joined).unwrap_or(plans.len());
        let mut joined = Plan { services: Vec::new(), families: Vec::new() };
        for plan in plans.extract_if(.., |plan| is_joined(plan)) {
            joined.services.extend(plan.services);
            joined.families.extend(plan.families);
        }
        joined.services.push(id);
        plans.insert(place, joined);
    }
    plans
}

/// During a rollout, the oldest and the newest Pods may have other labels than the template.
fn picks_from(service: &core::Service, family: &Family<'_>) -> bool {
    let mut pods = family.pods.iter().take(ROWS_MAX);
    service::picks(service, family.labels())
        || pods.any(|pod| service::picks(service, pod.label_map()))
}

impl Plan<'_, '_> {
    fn build(&self, source: &Source<'_>, entrances: &[Entrance], calls: &mut Calls) -> Group {
        let workloads: Vec<Workload> =
            self.families.iter().map(|family| Workload::of(source, family)).collect();
        let carded = self.families.iter().flat_map(|family| family.carded(source));
        let pods: Vec<Object> = carded.map(|pod| Object::from(Arc::clone(pod))).collect();

        let service = |id: &&Id| {
            let mut routed = Traffic::default();
            let routes = entrances.iter().flat_map(|entrance| &entrance.routes);
            routes.filter(|route| route.service == **id).for_each(|it| routed.add(it.traffic));

            let mut service = Service::missing((*id).clone(), calls.take_for_service(id), routed);
            let object = source.find(Kind::Service, &id.namespace, &id.name);
            if let Some(object) = object.and_then(core::Service::of) {
                let picked = self.families.iter().filter(|family| picks_from(object, family));
                service.picked = picked.map(|family| Id::of(family.head)).collect();
                service.connect(source, object, &workloads, &pods);
            }
            service
        };
        let services = self.services.iter().map(service).collect();

        let mut group = Group { is_subject: false, services, workloads };
        group.is_subject = source.options.subject.iter().any(|key| match key.kind {
            Kind::Namespace => group.workloads.iter().any(|it| it.id.namespace == key.name),
            _ => group.has(key),
        });
        group
    }
}
