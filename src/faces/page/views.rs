//! What the open screens show: in the place of the story, beside it, and in a dialog.

use podlab_app::button::{Button, Key, WebCommand};
use podlab_app::class::{ClassLink, Role};
use podlab_app::context::{Context, Medium};
use podlab_app::dashboard::scene::Scene;
use podlab_app::guidance::tabs;
use podlab_app::markup::{Document, Node};
use podlab_app::model::workspace::LESSON_DEPTH;
use podlab_app::picture::figure::Figure;
use podlab_app::picture::scene;
use podlab_app::picture::spot::Spot;
use podlab_app::screen::inspector::page::Shown;
use podlab_app::screen::open::OpenScreen;
use podlab_app::screen_name::{Focus, ScreenName};
use podlab_app::web::content::{Content, Dialog, View};
use podlab_app::web::{exam, guide, pages, story};
use podlab_app::{App, secrets};
use podlab_model::ObjectKey;
use podlab_tui::app::panel::Panel;
use podlab_tui::cells;
use podlab_tui::widget::shared_screen;
use ratatui::buffer::Buffer;
use schemars::JsonSchema;
use serde::Serialize;

use crate::bars;

/// What stands beside the story.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub(crate) struct Side {
    title: String,
    /// For a screen that has no tab.
    close: Option<Button>,
    view: View,
    /// Those of a screen that has the keyboard.
    keys: Vec<Button>,
}

fn is_dialog(screen: &OpenScreen) -> bool {
    screen.name().is_menu()
        || matches!(screen.name(), ScreenName::Confirm | ScreenName::Fault | ScreenName::Message)
}

fn is_beside_story(screen: &OpenScreen) -> bool {
    !is_dialog(screen) && screen.name() != ScreenName::Sheet && !is_in_story(screen)
}

/// The place of the screen in front, apart from the shell and what is in the story's pane.
pub(crate) fn front_depth(app: &App) -> usize {
    let mut screens = app.workspace.screens().iter();
    screens.rposition(|it| is_beside_story(it) || is_dialog(it)).unwrap_or(0)
}

/// The places of the last screen that fills the room beside the story, and of what lies over it.
pub(crate) fn side_depths(app: &App) -> Vec<usize> {
    let screens = app.workspace.screens();
    let fills = |screen: &OpenScreen| is_beside_story(screen) && !screen.name().is_overlay();
    let base = screens.iter().rposition(fills).unwrap_or(0);
    (base..screens.len()).filter(|depth| is_beside_story(&screens[*depth])).collect()
}

/// Whether a screen is a document, which takes the place of the story.
fn is_in_story(screen: &OpenScreen) -> bool {
    match screen {
        OpenScreen::Inspector(inspector) => matches!(inspector.screen, Shown::Why(_)),
        _ => screen.name().replaces_story() || screen.name() == ScreenName::Failures,
    }
}

/// The place of the document in the story's pane, or else of the lesson.
pub(crate) fn story_depth(app: &App) -> usize {
    app.workspace.screens().iter().rposition(is_in_story).unwrap_or(LESSON_DEPTH)
}

/// The place of the last screen that stays when the menu and the answers of *why* are closed.
pub(crate) fn below_story(app: &App) -> usize {
    let stays = |screen: &OpenScreen| !is_in_story(screen) || screen.name().replaces_story();
    app.workspace.screens()[..story_depth(app)].iter().rposition(stays).unwrap_or(LESSON_DEPTH)
}

/// Whether a screen beside the story has the keys, so that the shell is idle.
pub(crate) fn has_keys_beside(app: &App) -> bool {
    app.workspace.focus() == Focus::Cluster && is_beside_story(app.workspace.top())
}

fn content(app: &App, depth: usize) -> Option<Content> {
    let screen = &app.workspace.screens()[depth];
    screen.view(&app.context_for(Medium::Page))
}

/// What has been opened over the story. `back` is the text id of the button that closes it.
fn opened(app: &App, back: &str) -> Option<Document> {
    let depth = Some(story_depth(app)).filter(|depth| *depth != LESSON_DEPTH)?;
    let Content::Document(mut document) = content(app, depth)? else { return None };
    document.back = Some(Button::new(app.locale.text(back), WebCommand::BackToStory));
    Some(document)
}

/// In an exam, the task stays in sight beside the reference.
pub(crate) fn has_reference_beside(app: &App) -> bool {
    app.session().and_then(secrets::running_assessment).is_some() && app.context().shows_reference()
}

pub(crate) fn reference_beside(app: &App) -> Option<Document> {
    has_reference_beside(app).then(|| opened(app, "page-close"))?
}

pub(crate) fn story(app: &App) -> Option<Document> {
    let active = app.active.as_ref()?;
    let back =
        if active.session.lesson().is_sandbox() { "page-back" } else { "page-back-to-story" };
    if !has_reference_beside(app)
        && let Some(document) = opened(app, back)
    {
        return Some(document);
    }

    let context = app.context_for(Medium::Page);
    let lesson = active.session.lesson();
    let document = match lesson.scenario().pages() {
        _ if lesson.assessment().is_some() => exam::document(&context, active),
        _ if lesson.is_sandbox() => guide::document(&Scene::of(&context)?),
        Some(all) => pages::document(&context, active, all),
        None => story::document(&context, lesson),
    };
    Some(Document { key: format!("{} {}", app.sessions_opened, document.key), ..document })
}

pub(crate) fn dialog(app: &App) -> Option<Dialog> {
    let depth = front_depth(app);
    match is_dialog(&app.workspace.screens()[depth]).then(|| content(app, depth))?? {
        Content::Dialog(dialog) => Some(dialog),
        _ => None,
    }
}

/// Returns whether the teacher's screen was shown.
pub(crate) fn hide_shared_screen(app: &mut App) -> bool {
    let Some(ClassLink { role: Role::Seat(seat), .. }) = &mut app.class else { return false };
    let was_shown = seat.shared_screen().is_some();
    seat.hides_screen |= was_shown;
    was_shown
}

/// Marks what the step is about, what the lab has broken, and what it would break.
fn point_out(context: &Context<'_>, story: Option<&Document>, figure: &mut Figure) {
    let Some(active) = context.active else { return };
    figure.mark_subjects(&scene::options(context, &active.session).subject);

    if let Some(Node::Lab { marked, .. }) = story.and_then(|story| story.nodes.first()) {
        figure.mark_targets(marked);
        if let Some(plan) =
            active.view().lab.plan().filter(|_| !secrets::hides_results(&active.session))
        {
            figure.mark_subjects(plan.target.as_slice());
        }
    }
}

impl Side {
    /// `None` without a cluster to look at.
    pub(crate) fn of(app: &App, panel: &Panel, story: Option<&Document>) -> Option<Self> {
        let close =
            Button::new(app.locale.text("page-close"), WebCommand::ToFront { key: Key::Back });
        let close = close.with_keys("esc");
        if let Some(screen) = app.class.as_ref().and_then(|link| link.seat()?.shared_screen()) {
            let area = shared_screen::AREA;
            let mut buffer = Buffer::empty(area);
            shared_screen::draw(screen, area, &mut buffer);
            let view = View::Cells { rows: cells::of_buffer(&buffer), cursor: None };
            return Some(Self {
                title: app.locale.text("page-teachers-screen"),
                close: Some(close),
                view,
                keys: Vec::new(),
            });
        }

        app.active.as_ref()?;
        let context = app.context_for(Medium::Page);
        let screens = app.workspace.screens();
        let depths = side_depths(app);
        let (base, top) = (*depths.first()?, *depths.last()?);
        if top == LESSON_DEPTH
            && !tabs::is_offered(&context, podlab_app::view_name::View::Topology, 2)
        {
            return None;
        }

        let front = screens[top].name();
        let text = match &screens[top] {
            OpenScreen::Text(text) => Some(&**text),
            OpenScreen::Inspector(inspector) if let Shown::Text(text) = &inspector.screen => {
                Some(text)
            }
            _ => None,
        };
        let mut view = match (text, (top == base).then(|| content(app, base)).flatten()) {
            (Some(text), _) => panel.text(app, text),
            (None, Some(Content::View(view))) => view,
            _ => panel.view(app, &depths),
        };
        if let View::Picture { figure, outcome, .. } = &mut view {
            point_out(&context, story, figure);
            for problem in outcome.iter_mut().flat_map(|outcome| &mut outcome.problems) {
                problem.card = problem.cause.as_ref().and_then(|cause| figure.card_key(cause));
            }
        }

        let has_keys = matches!(view, View::Cells { .. } | View::Board(_));
        let keys =
            if has_keys && !front.has_selection() { bars::keys_beside(app) } else { Vec::new() };
        let is_tab = tabs::current(&context, &tabs::offered(&context, true)).is_some();
        let can_close = top != LESSON_DEPTH && (!is_tab || front.is_overlay());
        Some(Self {
            title: screens[top].title(&context),
            close: can_close.then_some(close),
            view,
            keys,
        })
    }

    pub(crate) fn is_in_cells(&self) -> bool {
        matches!(self.view, View::Cells { .. })
    }

    pub(crate) fn chosen_object(&self) -> Option<&ObjectKey> {
        let View::Picture { chosen, .. } = &self.view else { return None };
        Some(&chosen.as_ref()?.actions.as_ref()?.object)
    }

    pub(crate) fn spot(&self, key: &str) -> Option<&Spot> {
        if let View::Picture { figure, .. } = &self.view { figure.spot(key) } else { None }
    }
}
