//! The picture of the session's cluster in a pane: what it shows, and what is selected at first.

use std::sync::{Mutex, PoisonError};

use ratatui::layout::Size;

use podlab_app::picture::figure::Figure;
use podlab_app::picture::look::{Look, RecentChange};
use podlab_app::picture::scene::{look, options, picture};
use podlab_app::state::pod_changes::Change;
use podlab_app::topology_item::TopologyItem;
use podlab_app::wording::activity;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::Object;
use podlab_picture::ruler::Ruler;
use podlab_picture::{Mark, Picture, Slots};
use podlab_session::Session;

use crate::matrix::{Density, Drawing};
use crate::screen_context::ScreenContext;

/// After the picture has needed less room for so long, it spreads out again.
const HOLD: SimDuration = SimDuration::from_secs(10);

pub(crate) struct Scene {
    pub(crate) picture: Picture,
    pub(crate) drawing: Drawing,
    /// What the step is about.
    named: Vec<TopologyItem>,
}

/// Keeps the density of a picture, and the places of its Pods, while Pods come and go.
#[derive(Default)]
pub(crate) struct Steadiness(Mutex<Memory>);

#[derive(Default)]
struct Memory {
    need: Option<Need>,
    slots: Slots,
    ruler: Option<Ruler>,
}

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
        let named = options.named().cloned().map(TopologyItem::Pod).collect();
        let mut picture = picture(context, session, &mut options, chosen);

        // A Pod that is drawn may have the name of one that has gone.
        let present = active.view().pod_changes.all().filter(|mark| mark.change != Change::Gone);
        let changes = present.map(|mark| RecentChange {
            pod: Object::from(mark.pod.clone()).key(),
            word: activity::change_word(context, mark),
            sign: mark.change.sign(context.symbols),
        });
        let look = Look { chosen, changes: changes.collect(), ..look(context, session) };
        steadiness.keep(&mut picture, session);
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

/// The picture for a web page. `None` without a session.
pub(super) fn figure(
    context: &ScreenContext<'_>,
    chosen: Option<&TopologyItem>,
    steadiness: &Steadiness,
) -> Option<Figure> {
    let session = context.session()?;
    let mut picture = picture(context, session, &mut options(context, session), chosen);
    steadiness.keep(&mut picture, session);
    Some(Figure::of(&picture, &Look { chosen, ..look(context, session) }))
}

impl Steadiness {
    fn keep(&self, picture: &mut Picture, session: &Session) {
        let Memory { slots, ruler, .. } =
            &mut *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        slots.keep(picture);

        let killed = || ruler.clone()?.after_kill(session.cluster());
        picture.ruler = picture.ruler.take().or_else(killed);
        if picture.ruler.is_some() {
            ruler.clone_from(&picture.ruler);
        }
    }

    fn fit(&self, picture: &Picture, look: &Look<'_>, size: Size) -> Drawing {
        let need = &mut self.0.lock().unwrap_or_else(PoisonError::into_inner).need;
        let drawing = Drawing::fit(picture, look, size, Density::Airy);
        let now = picture.now;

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
