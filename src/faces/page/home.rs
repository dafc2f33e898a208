//! The cluster at home, which plays the tour until a visitor breaks it.

use podlab_app::App;
use podlab_app::button::{Button, WebCommand};
use podlab_app::context::Medium;
use podlab_app::picture::figure::Figure;
use podlab_app::picture::scene;
use podlab_app::state::preferences::Motion;
use podlab_app::state::preview;
use podlab_app::state::tour::{self, Deed, Stage};
use podlab_app::why::{Answer, Reader};
use podlab_explain::diagnosis::Subject;
use podlab_picture::{Options, Picture};
use schemars::JsonSchema;
use serde::Serialize;

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub(crate) struct Showcase {
    figure: Figure,
    /// It takes the place of the picture's own sentence.
    caption: Option<String>,
    /// What breaks the cluster, and what helps to understand that.
    faults: Vec<Button>,
    tools: Vec<Button>,
}

impl Showcase {
    pub(crate) fn of(app: &App) -> Option<Self> {
        let shown = app.preview.shown.as_ref()?;
        let preview::Subject::Tour(tour) = &shown.subject else { return None };
        let session = &shown.active.session;
        let context = app.context_for(Medium::Page);
        let mut picture = Picture::of(session.cluster(), &Options::default());
        picture.control_plane = None;

        let caption = match tour.stage {
            Stage::Yours if tour.asks_why => {
                let (cluster, arrived_at) = (session.cluster(), session.cluster_arrived_at());
                let answer = Answer::new(cluster, Subject::Object(tour::most_troubled(&picture)));
                Some(answer.summary(&Reader { cluster, locale: &app.locale, arrived_at }).join(" "))
            }
            Stage::Yours => None,
            _ if app.preferences.motion == Motion::Reduced => Some(context.text("tour-healthy")),
            stage => Some(context.sentence(stage.caption(), &[("node", tour::NODE)])),
        };

        let button = |text, deed| {
            Button::new(context.sentence(text, &[("node", tour::NODE)]), WebCommand::Tour { deed })
        };
        // While the tour plays, the buttons stay as they are, and begin with a healthy cluster.
        let is_off = tour.stage == Stage::Yours && tour::is_off(&picture);
        let power = match is_off {
            true => button("tour-power-on", Deed::PowerOn),
            false => button("tour-power-off", Deed::PowerOff),
        };
        Some(Self {
            figure: Figure::of(&picture, &scene::look(&context, session)),
            caption,
            faults: vec![
                button("tour-delete", Deed::DeletePod),
                power,
                button("tour-release", Deed::BadRelease),
            ],
            tools: vec![button("tour-rewind", Deed::Rewind), button("page-why", Deed::Why)],
        })
    }
}
