//! The picture of the session's cluster in a pane: what it shows, and what is selected at first.

use std::sync::{Mutex, PoisonError};

use ratatui::layout::Size;

use podlab_engine::{SimDuration, SimTime};
use podlab_model::{Kind, Object, Pod, Resource};
use podlab_picture::{Mark, Options, Picture, Show};
use podlab_scenario::assessment::AssessmentKind;
use podlab_session::Session;

use crate::guidance::assessment;
use crate::matrix::{Density, Drawing, Look, RecentChange};
use crate::screen_context::ScreenContext;
use crate::topology_item::TopologyItem;
use crate::wording::activity;

/// After the picture has needed less room for so long, it spreads out again.
const HOLD: SimDuration = SimDuration::from_secs(10);
/// Among more Pods, those that the goal names are not looked for.
const PODS_MAX: usize = 200;

pub(crate) struct Scene {
    pub(crate) picture: Picture,
    pub(crate) drawing: Drawing,
    /// The Pods that the goal of the step names.
    named: Vec<TopologyItem>,
}

/// Keeps a picture from changing its density back and forth while Pods come and go.
#[derive(Default)]
pub(crate) struct Steadiness(Mutex<Option<Need>>);

/// When a pane last needed a density.
#[derive(Clone, Copy)]
struct Need {
    size: Size,
    density: Density,
    at: SimTime,
}

impl Scene {
    /// `chosen` is what the learner has selected. `None` without a session.
    pub(crate) fn new(
        context: &ScreenContext<'_>,
        size: Size,
        chosen: Option<&TopologyItem>,
        steadiness: &Steadiness,
    ) -> Option<Self> {
        let active = context.active?;
        let session = &active.session;

        let mut options = options(context, session);
        let named = options.subject.iter().cloned().map(TopologyItem::Pod).collect();
        if let Some(TopologyItem::Pod(key)) = chosen {
            options.subject.insert(0, key.clone());
            options.show.ruler |= key.kind == Kind::Pod;
        }
        let picture = Picture::of_lists(session.cluster(), &|kind| context.objects(kind), &options);

        let changes = active.pod_changes.all().map(|mark| RecentChange {
            pod: Object::from(mark.pod.clone()).key(),
            word: activity::change_word(context, mark),
            sign: mark.change.sign(context.theme),
        });
        let look = Look {
            theme: context.theme,
            locale: context.locale,
            motion: context.preferences().motion,
            zero: session.cluster_arrived_at(),
            chosen,
            changes: changes.collect(),
        };
        let drawing = steadiness.fit(&picture, &look, size);
        Some(Self { picture, drawing, named })
    }

    /// What the keys apply to: the learner's choice while it is drawn, or else what most needs
    /// attention.
    pub(crate) fn selected(&self, chosen: Option<&TopologyItem>) -> Option<TopologyItem> {
        let chosen = chosen.filter(|item| self.drawing.area_of(item).is_some());
        let first = || self.drawing.places().iter().find_map(|place| place.item()).cloned();
        chosen.cloned().or_else(|| self.most_urgent()).or_else(first)
    }

    /// A Pod that is not well, a workload whose Pods are missing, a Pod that the goal names, or any.
    fn most_urgent(&self) -> Option<TopologyItem> {
        let pods = self.picture.pods().map(|pod| {
            let item = TopologyItem::Pod(pod.id.0.clone());
            let is_unwell = !pod.mark.is_well();
            ((!is_unwell, !self.named.contains(&item), pod.lane), item)
        });
        let lacking = self.picture.workloads().filter(|workload| workload.mark == Mark::Missing);
        let workloads =
            lacking.map(|it| ((false, true, Some(usize::MAX)), TopologyItem::Pod(it.id.0.clone())));
        pods.chain(workloads).min_by_key(|(rank, _)| *rank).map(|(_, item)| item)
    }
}

fn options(context: &ScreenContext<'_>, session: &Session) -> Options {
    let lesson = session.lesson();
    let pods = context.objects(Kind::Pod);
    let pods = pods.iter().take_while(|_| pods.len() <= PODS_MAX);
    let named = pods.filter(|object| Pod::of(object).is_some_and(|pod| lesson.is_about(pod)));

    let show = show_for(session.scenario().label("track").unwrap_or_default());

    // A reason in the picture would answer the question that is being asked.
    let is_exam = assessment::running(session) == Some(AssessmentKind::Exam);
    let symptoms_only = is_exam || lesson.question().is_some();
    let subject = named.filter(|_| !is_exam).map(Object::key).collect();
    Options { subject, show, veil: Vec::new(), symptoms_only }
}

/// Each chapter looks at its own side of the cluster.
pub(crate) fn show_for(track: &str) -> Show {
    Show {
        ports: track == "services",
        labels: track == "services",
        meters: track == "scheduling",
        taints: track == "scheduling",
        zones: matches!(track, "scheduling" | "storage"),
        control_plane: track == "control-plane",
        ruler: track == "shutdown",
    }
}

impl Steadiness {
    fn fit(&self, picture: &Picture, look: &Look<'_>, size: Size) -> Drawing {
        let drawing = Drawing::fit(picture, look, size, Density::Airy);
        let now = picture.now;

        let mut need = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let held = need.filter(|it| it.size == size && it.at < now && now < it.at + HOLD);
        match held {
            Some(held) if held.density > drawing.density => {
                Drawing::fit(picture, look, size, held.density)
            }
            _ => {
                *need = Some(Need { size, density: drawing.density, at: now });
                drawing
            }
        }
    }
}
