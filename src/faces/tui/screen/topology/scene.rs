//! The picture of the session's cluster in a pane.

use ratatui::layout::Size;

use podlab_app::dashboard::{self, status};
use podlab_app::guidance::timed_event;
use podlab_app::picture::look::{Look, RecentChange};
use podlab_app::picture::scene::{look, options, picture};
use podlab_app::state::pod_changes::Change;
use podlab_app::topology_item::TopologyItem;
use podlab_app::wording::activity;
use podlab_engine::SimDuration;
use podlab_model::{Object, ObjectKey};
use podlab_picture::Picture;

use crate::matrix::Drawing;
use crate::memory::{Density, Need, Steadiness};
use crate::screen_context::ScreenContext;

/// After the picture has needed less room for so long, it spreads out again.
const HOLD: SimDuration = SimDuration::from_secs(10);

pub(crate) struct Scene {
    pub(crate) picture: Picture,
    pub(crate) drawing: Drawing,
    /// What the step is about.
    pub(super) named: Vec<ObjectKey>,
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
        let named = options.named().cloned().collect();
        let mut picture = picture(context, session, &mut options, chosen);

        // A Pod that is drawn may have the name of one that has gone.
        let present = active.view().pod_changes.all().filter(|mark| mark.change != Change::Gone);
        let changes = present.map(|mark| RecentChange {
            pod: Object::from(mark.pod.clone()).key(),
            word: activity::change_word(context, mark),
            sign: mark.change.sign(context.symbols),
        });
        let mut look = Look { chosen, changes: changes.collect(), ..look(context, session) };
        look.has_headline = !context.is_sandbox() && !timed_event::shows_status(context);
        if look.has_headline {
            look.problem = status::in_one_line(context, &picture);
        }
        // In a lesson, a countdown could answer a question that is still to come.
        if context.is_sandbox() {
            look.countdowns = dashboard::scene::Scene::of(context)?.countdowns(&picture);
        }
        steadiness.places.keep(&mut picture, session);
        let drawing = steadiness.fit(&picture, &look, size);
        Some(Self { picture, drawing, named })
    }
}

impl Steadiness {
    fn fit(&self, picture: &Picture, look: &Look<'_>, size: Size) -> Drawing {
        let drawing = Drawing::fit(picture, look, size, Density::Airy);
        let now = picture.now;

        let held =
            self.need.get().filter(|it| it.size == size && it.at < now && now < it.at + HOLD);
        match held {
            Some(held) if held.density > drawing.density => {
                Drawing::fit(picture, look, size, held.density)
            }
            _ => {
                self.need.set(Some(Need { size, density: drawing.density, at: now }));
                drawing
            }
        }
    }
}
