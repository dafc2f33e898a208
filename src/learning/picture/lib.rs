//! The picture of a cluster as plain data: what was asked for, and where it runs.
//!
//! In go a [`Cluster`] at some instant and the [`Options`]. Out comes a [`Picture`], a matrix whose
//! rows are objects and whose lanes are nodes. A Pod sits where they cross.
//!
//! **Invariants.** It only reads, and nothing but [`Slots`], a [`Ruler`] and a [`Census`] is kept between two
//! calls. It knows no screen, no language and no lesson: every reason is an enum, and the only words are Kubernetes'.
//! The order of lanes and rows depends on names, not on health, so nothing jumps when something
//! breaks. Its size is bounded: what is too much is only counted, in a [`Tally`].
//!
//! | module | its part of the picture |
//! |---|---|
//! | [`options`] [`mark`] | what to draw; how things are named, and how they are doing |
//! | [`lane`] [`control_plane`] | the machines |
//! | [`band`] | a namespace, and the order of its rows |
//! | [`workload`] [`pod`] [`placement`] [`attachment`] [`slots`] | what was asked for, its Pods, and what they use |
//! | [`client`] [`entrance`] [`service`] [`flows`] [`call`] | the way of requests |
//! | [`gate`] [`obstacle`] | NetworkPolicies; what stops a client |
//! | [`access`] [`forbidden`] | who may do what; who was refused |
//! | [`claim`] [`quota`] | disks, and limits |
//! | [`symptom`] [`news`] | all that needs attention; the sentence below the picture |
//! | [`ruler`] | the end of a Pod |
//! | [`echo`] [`rejection`] | what the last command has touched; the last that the API has refused |
//! | `source` `census` `warning` `secrecy` | reading the cluster, all its Pods and its Events; leaving out what would give an answer away |

pub mod access;
pub mod attachment;
pub mod band;
pub mod call;
mod census;
pub mod claim;
pub mod client;
pub mod control_plane;
pub mod echo;
pub mod entrance;
pub mod flows;
pub mod forbidden;
pub mod gate;
pub mod lane;
pub mod mark;
pub mod news;
pub mod obstacle;
pub mod options;
pub mod placement;
pub mod pod;
pub mod quota;
pub mod rejection;
pub mod ruler;
mod secrecy;
pub mod service;
pub mod slots;
mod source;
pub mod symptom;
mod warning;
pub mod workload;

use std::cell::OnceCell;

use serde::Serialize;

use podlab_cluster::Cluster;
use podlab_engine::{SimTime, SortedMap};
use podlab_model::{Kind, Object, ObjectKey};

pub use census::Census;
pub use mark::{Id, Mark, Tally};
pub use options::{Options, Show};
pub use slots::Slots;

use access::Access;
use band::{Band, Group};
use claim::Volume;
use client::Client;
use control_plane::ControlPlane;
use echo::{Echo, Journey};
use lane::{Lane, LaneUnit, NodeState, Power};
use news::News;
use pod::PodCard;
use ruler::Ruler;
use service::Service;
use source::Source;
use workload::Workload;

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Picture {
    pub now: SimTime,
    /// What the options ask for, and what explains a failure.
    pub show: Show,
    /// `None` until one is installed.
    pub control_plane: Option<ControlPlane>,
    pub lane_unit: LaneUnit,
    /// Everything else names a lane by its index here.
    pub lanes: Vec<Lane>,
    /// The clients whose requests lead to no Service, Ingress or route.
    pub stray_clients: Vec<Client>,
    pub bands: Vec<Band>,
    /// The PersistentVolumes that no claim has.
    pub volumes: Vec<Volume>,
    pub access: Access,
    pub ruler: Option<Ruler>,
    pub echo: Option<Echo>,
    pub news: Option<News>,
}

impl Picture {
    /// The picture of what the user of the current context may list.
    #[must_use]
    pub fn of(cluster: &Cluster, options: &Options) -> Self {
        let lists: SortedMap<Kind, OnceCell<Vec<Object>>> =
            Kind::all().map(|kind| (kind, OnceCell::new())).collect();
        let list = |kind| lists[&kind].get_or_init(|| cluster.visible_objects(kind)).as_slice();
        Self::of_lists(cluster, &list, &Census::of(list(Kind::Pod)), options)
    }

    /// The same for a caller that keeps lists. `list` gives the objects of a built-in kind, by
    /// namespace and name, and `census` is that of its Pods.
    #[must_use]
    pub fn of_lists<'a>(
        cluster: &'a Cluster,
        list: &'a dyn Fn(Kind) -> &'a [Object],
        census: &'a Census,
        options: &'a Options,
    ) -> Self {
        let source = Source::new(cluster, list, census, options);
        let mut calls = client::Calls::new(&source);
        let bands = band::all(&source, &mut calls);

        let mut picture = Self {
            now: cluster.now(),
            show: options.show,
            control_plane: ControlPlane::of(&source),
            lane_unit: source.seating.unit,
            lanes: lane::all(&source),
            stray_clients: calls.into_strays(),
            bands,
            volumes: claim::unbound_volumes(&source),
            access: Access::default(),
            ruler: None,
            echo: None,
            news: None,
        };
        picture.ruler = Ruler::of(&source, &picture);
        picture.access = Access::of(&source, &picture);
        picture.echo = Echo::of(&source, &picture);
        picture.show.dns = source.shows_dns;
        Slots::default().keep(&mut picture);

        // What follows reads only the picture, so it cannot tell what has been left out.
        secrecy::apply(&mut picture, options);
        picture.show_what_explains(options.symptoms_only);
        picture.news = News::of(&picture);

        picture
    }

    /// Whether it has only machines that are well, and nothing to show of them.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        let is_quiet =
            |band: &Band| band.is_system && !band.has_rows() && band.rest.spread.all.is_well();
        let is_plain = |lane: &Lane| {
            let shows_taints = self.show.taints && !lane.taints.is_empty();
            let is_well = lane.state == NodeState::Ready && lane.power == Power::On;
            is_well && !shows_taints && lane.version.is_none()
        };
        self.bands.iter().all(is_quiet)
            && self.lanes.iter().all(is_plain)
            && self.control_plane.as_ref().is_some_and(ControlPlane::is_well)
            && !self.show.control_plane
            && self.stray_clients.is_empty()
            && self.volumes.is_empty()
            && self.access.holders.is_empty()
    }

    pub fn workloads(&self) -> impl Iterator<Item = &Workload> {
        self.bands.iter().flat_map(Band::workloads)
    }

    pub fn groups(&self) -> impl Iterator<Item = &Group> {
        self.bands.iter().flat_map(|band| &band.groups)
    }

    pub fn services(&self) -> impl Iterator<Item = &Service> {
        self.groups().flat_map(|group| &group.services)
    }

    /// The Pods that are not only counted.
    pub fn pods(&self) -> impl Iterator<Item = &PodCard> {
        self.workloads().flat_map(|workload| &workload.pods)
    }

    pub fn claims(&self) -> impl Iterator<Item = &claim::Claim> {
        let spare = self.bands.iter().flat_map(|band| &band.spare_claims);
        self.workloads().flat_map(|workload| &workload.claims).chain(spare)
    }

    pub fn clients(&self) -> impl Iterator<Item = &Client> {
        let entrances = self.bands.iter().flat_map(|band| &band.entrances);
        let outer = entrances.flat_map(|entrance| &entrance.clients);
        self.services().flat_map(|service| &service.clients).chain(outer).chain(&self.stray_clients)
    }

    /// The workload with this key, or the one that has this Pod or PVC.
    #[must_use]
    pub fn workload(&self, key: &ObjectKey) -> Option<&Workload> {
        self.workloads().find(|workload| {
            workload.id.0 == *key
                || workload.pods.iter().any(|pod| pod.id.0 == *key)
                || workload.claims.iter().any(|claim| claim.id.0 == *key)
        })
    }

    #[must_use]
    pub fn pod(&self, key: &ObjectKey) -> Option<&PodCard> {
        self.pods().find(|pod| pod.id.0 == *key)
    }

    #[must_use]
    pub fn claim(&self, key: &ObjectKey) -> Option<&claim::Claim> {
        self.claims().find(|claim| claim.id.0 == *key)
    }

    #[must_use]
    pub fn quota(&self, key: &ObjectKey) -> Option<&quota::Quota> {
        self.bands.iter().flat_map(|band| &band.quotas).find(|quota| quota.id.0 == *key)
    }

    #[must_use]
    pub fn lane(&self, key: &ObjectKey) -> Option<&Lane> {
        self.lanes.iter().find(|lane| lane.node.0 == *key)
    }

    #[must_use]
    pub fn master(&self, key: &ObjectKey) -> Option<&control_plane::Machine> {
        let mut machines = self.control_plane.iter().flat_map(|plane| &plane.machines);
        machines.find(|machine| key.kind == Kind::Node && machine.name == key.name)
    }

    /// The way of the learner's own request.
    #[must_use]
    pub fn journey(&self) -> Option<&Journey> {
        match self.echo.as_ref()? {
            Echo::Request(journey) => Some(journey),
            Echo::Selection { .. } => None,
        }
    }

    /// Turns on the details without which a failure cannot be understood.
    fn show_what_explains(&mut self, symptoms_only: bool) {
        let lacks_room = self.pods().flat_map(|pod| &pod.refusals).any(|it| it.why.is_no_room());
        let quotas = self.bands.iter().flat_map(|band| &band.quotas);
        let is_over_quota = quotas.flat_map(|it| &it.meters).any(|meter| meter.next.is_some());
        let has_wrong_port = self.services().any(Service::has_wrong_port);
        let picks_nothing = self.services().any(|it| it.gap == Some(service::Gap::PicksNoPod));
        let has_zonal_disk =
            self.workloads().flat_map(|it| &it.claims).any(|claim| claim.zone.is_some());

        // Beside an open question, the bars would give its answer away.
        self.show.meters |= (lacks_room || is_over_quota) && !symptoms_only;
        self.show.ports |= has_wrong_port;
        self.show.labels |= picks_nothing;
        self.show.zones |= has_zonal_disk;
        self.show.access |= !self.access.holders.is_empty();
    }
}
