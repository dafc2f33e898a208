//! What the open screens show: in the place of the story, beside it, and in a dialog.

use ratatui::buffer::Buffer;
use ratatui::layout::Position;
use schemars::JsonSchema;
use serde::Serialize;

use podlab_app::action;
use podlab_app::class::{ClassLink, Role};
use podlab_app::context::Context;
use podlab_app::dashboard::ending::{self, Sequel};
use podlab_app::dashboard::scene::Scene;
use podlab_app::guidance::{assessment, secrets, tabs};
use podlab_app::picture::figure::Figure;
use podlab_app::picture::scene;
use podlab_app::picture::spot::Spot;
use podlab_app::screen_name::ScreenName;
use podlab_app::web::command::{Button, Command, Key};
use podlab_app::web::content::{Cell, Content, Dialog, View};
use podlab_app::web::markup::{Document, Node};
use podlab_app::web::{exam, pages, story};
use podlab_model::ObjectKey;

use super::bars;
use crate::app::frame;
use crate::app::screen_stack::LESSON_DEPTH;
use crate::app::ui::Ui;
use crate::cells;
use crate::hit::HitAreas;
use crate::screen::{Cover, Screen, panes};
use crate::widget::shared_screen;

/// What stands beside the story.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub(super) struct Side {
    title: String,
    /// For a screen that has no tab.
    close: Option<Button>,
    view: View,
    /// Those of a screen that has the keyboard.
    keys: Vec<Button>,
}

/// The screens beside the story, in cells.
pub(super) struct Drawn {
    buffer: Buffer,
    cursor: Option<Position>,
    pub(super) hits: HitAreas,
}

fn is_dialog(screen: &dyn Screen) -> bool {
    screen.name().is_menu()
        || matches!(screen.name(), ScreenName::Confirm | ScreenName::Fault | ScreenName::Message)
}

fn is_beside_story(screen: &dyn Screen) -> bool {
    !is_dialog(screen) && screen.name() != ScreenName::Prompt && !screen.name().replaces_story()
}

/// The place of the screen in front, apart from the shell and what is in the story's pane.
pub(super) fn front_depth(ui: &Ui) -> usize {
    let mut screens = ui.stack.screens().iter();
    screens.rposition(|it| is_beside_story(it.as_ref()) || is_dialog(it.as_ref())).unwrap_or(0)
}

/// The place of the last screen that fills the room beside the story.
pub(super) fn base_depth(ui: &Ui) -> usize {
    let context = ui.context(ScreenName::Lesson);
    let fills = |it: &dyn Screen| matches!(it.cover(&context), Cover::Whole | Cover::Beside);
    let mut screens = ui.stack.screens().iter();
    screens.rposition(|it| is_beside_story(it.as_ref()) && fills(it.as_ref())).unwrap_or(0)
}

fn content(ui: &Ui, depth: usize) -> Option<Content> {
    let screen = &ui.stack.screens()[depth];
    screen.for_page(&ui.context(screen.name()))
}

/// What has been opened over the story. `back` is the text id of the button that closes it.
fn opened(ui: &Ui, back: &str) -> Option<Document> {
    let depth = Some(ui.stack.story_depth()).filter(|depth| *depth != LESSON_DEPTH)?;
    let Content::Document(mut document) = content(ui, depth)? else { return None };
    // An experiment has no other story.
    let is_story = ui.stack.screens()[depth].name() == ScreenName::Account
        && ui.active.as_ref().is_some_and(|active| active.view().lab.programme().is_some());
    document.back = (!is_story).then(|| Button::new(ui.locale.text(back), Command::BackToStory));
    if is_story && let Some(Node::Lab { buttons, details, .. }) = document.nodes.first_mut() {
        // The details are the narration, whose own button comes first.
        buttons.extend(lesson_of_ending(ui).filter(|_| details.is_empty()));
    }
    Some(document)
}

/// The lesson on the subject of a scenario that has ended.
fn lesson_of_ending(ui: &Ui) -> Option<Button> {
    let context = ui.context(ScreenName::Account);
    context.active?.view().lab.programme().filter(|played| played.is_over())?;
    ending::offers(&Scene::of(&context)?).into_iter().find_map(|offer| match offer.sequel {
        Sequel::Lesson(name) => Some(Button::new(offer.label, Command::Play { name })),
        _ => None,
    })
}

/// In an exam, the task stays in sight beside the reference.
pub(super) fn has_reference_beside(ui: &Ui) -> bool {
    ui.session().and_then(assessment::running).is_some() && crate::app::reference::is_open(ui)
}

pub(super) fn reference_beside(ui: &Ui) -> Option<Document> {
    has_reference_beside(ui).then(|| opened(ui, "page-close"))?
}

pub(super) fn story(ui: &Ui) -> Option<Document> {
    let active = ui.active.as_ref()?;
    if !has_reference_beside(ui)
        && let Some(document) = opened(ui, "page-back-to-story")
    {
        return Some(document);
    }

    let context = ui.context(ScreenName::Lesson);
    let lesson = active.session.lesson();
    let document = match lesson.scenario().pages() {
        _ if lesson.assessment().is_some() => exam::document(&context, active),
        Some(all) => pages::document(&context, active, all),
        None => story::document(&context, lesson),
    };
    Some(Document { key: format!("{} {}", ui.sessions_opened, document.key), ..document })
}

pub(super) fn dialog(ui: &Ui) -> Option<Dialog> {
    let depth = front_depth(ui);
    match is_dialog(ui.stack.screens()[depth].as_ref()).then(|| content(ui, depth))?? {
        Content::Dialog(dialog) => Some(dialog),
        _ => None,
    }
}

/// Returns whether the teacher's screen was shown.
pub(super) fn hide_shared_screen(ui: &mut Ui) -> bool {
    let Some(ClassLink { role: Role::Seat(seat), .. }) = &mut ui.class else { return false };
    let was_shown = seat.shared_screen().is_some();
    seat.hides_screen |= was_shown;
    was_shown
}

pub(super) fn draw(ui: &Ui) -> Drawn {
    let layout = ui.layout();
    let context = ui.context(ui.stack.front().name());
    let (mut buffer, mut hits) = (Buffer::empty(layout.body), HitAreas::default());

    let mut cursor = None;
    for (depth, screen) in ui.stack.screens().iter().enumerate().skip(base_depth(ui)) {
        if is_beside_story(screen.as_ref()) {
            cursor = frame::draw_screen(ui, layout, &context, depth, &mut buffer, &mut hits);
        }
    }
    Drawn { buffer, cursor, hits }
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
    pub(super) fn of(ui: &Ui, story: Option<&Document>) -> Option<Self> {
        let close = Button::new(ui.locale.text("page-close"), Command::ToFront { key: Key::Back });
        let close = close.with_keys("esc");
        if let Some(screen) = ui.class.as_ref().and_then(|link| link.seat()?.shared_screen()) {
            let area = shared_screen::AREA;
            let mut buffer = Buffer::empty(area);
            shared_screen::draw(screen, area, &mut buffer);
            let view = View::Cells { rows: cells::of_buffer(&buffer), cursor: None };
            return Some(Self {
                title: ui.locale.text("page-teachers-screen"),
                close: Some(close),
                view,
                keys: Vec::new(),
            });
        }

        ui.active.as_ref()?;
        let context = ui.context(ScreenName::Lesson);
        let screens = ui.stack.screens();
        let base = base_depth(ui);
        let top = screens.iter().rposition(|it| is_beside_story(it.as_ref()))?;
        if top == LESSON_DEPTH && !tabs::is_offered(&context, action::View::Topology, 2) {
            return None;
        }

        let front = screens[top].name();
        let mut view = match (top == base).then(|| content(ui, base)).flatten() {
            Some(Content::View(view)) => view,
            _ => {
                let Drawn { buffer, cursor, .. } = draw(ui);
                let cursor = cursor.map(|it| Cell { column: it.x, row: it.y });
                View::Cells { rows: cells::of_buffer(&buffer), cursor }
            }
        };
        if let View::Picture { figure, outcome, .. } = &mut view {
            point_out(&context, story, figure);
            for problem in outcome.iter_mut().flat_map(|outcome| &mut outcome.problems) {
                problem.card = problem.cause.as_ref().and_then(|cause| figure.card_key(cause));
            }
        }

        let has_keys = matches!(view, View::Cells { .. } | View::Board(_));
        let keys = if has_keys { bars::keys_of(ui, front) } else { Vec::new() };
        let can_close = top != LESSON_DEPTH && panes::keeps_keyboard(&context, front);
        Some(Self {
            title: screens[top].title(&context),
            close: can_close.then_some(close),
            view,
            keys,
        })
    }

    pub(super) fn chosen_object(&self) -> Option<&ObjectKey> {
        let View::Picture { chosen, .. } = &self.view else { return None };
        Some(&chosen.as_ref()?.actions.as_ref()?.object)
    }

    pub(super) fn spot(&self, key: &str) -> Option<&Spot> {
        if let View::Picture { figure, .. } = &self.view { figure.spot(key) } else { None }
    }
}
