//! Messages: who talked to whom because of one command or fault.
//!
//! | module | its job |
//! |---|---|
//! | `digest` | reads the trace once, as it grows |
//! | `origin` `gist` | the commands and faults in it; what any other cause amounts to |
//! | `diagram` | the messages of one origin, as plain data |
//! | `words` `drawing` | their labels and sentences; their arrows |

mod drawing;

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::guidance::secrets;
use podlab_app::pane::trace::diagram::{Diagram, Form, Lane, Message, Routine};
use podlab_app::pane::trace::digest::Digest;
use podlab_app::pane::trace::origin::{Author, Origin, Origins};
use podlab_app::picture::ink::Ink;
use podlab_app::screen_name::ScreenName;
use podlab_app::web::board::{Board, Field};
use podlab_app::web::content::{Content, View};
use podlab_app::web::messages::Messages;
use podlab_engine::CauseId;

use super::canvas::Canvas;
use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::scroll;
use drawing::Drawing;

/// The messages that page up and page down pass over.
const PAGE: usize = 8;

/// The messages of one command. It follows the learner's latest command until another is chosen.
#[derive(Default)]
pub struct TraceScreen {
    chosen: Option<CauseId>,
    selected: Option<MessageKey>,
    routine: Routine,
    origins: Digest<Origins>,
    diagram: Digest<Diagram>,
}

/// Finds a message again after others were added or unfolded.
#[derive(Clone, Copy, PartialEq, Eq)]
struct MessageKey(CauseId, Lane, Form);

impl MessageKey {
    fn of(message: &Message) -> Self {
        Self(message.id, message.lane, message.form)
    }
}

/// What is on the screen at the viewed instant.
struct Shown {
    /// Those that can be chosen, oldest first.
    origins: Vec<CauseId>,
    /// The place of the one that is shown unless another is chosen.
    latest: usize,
    place: usize,
    diagram: Arc<Diagram>,
    messages: Vec<Message>,
    selected: Option<usize>,
}

impl TraceScreen {
    fn shown(&self, context: &ScreenContext<'_>) -> Option<Shown> {
        let active = context.active?;
        let all = self.origins.read(active, ());

        // What the scenario has done is often the answer.
        let is_secret = secrets::is_cause_secret(&active.session);
        let origins: Vec<&Origin> =
            all.0.iter().filter(|it| it.author == Author::Learner || !is_secret).collect();
        let latest = origins
            .iter()
            .rposition(|it| it.author == Author::Learner)
            .or_else(|| origins.iter().rposition(|it| !it.is_fault()))?;
        let place = origins.iter().position(|it| Some(it.id) == self.chosen).unwrap_or(latest);

        let diagram = self.diagram.read(active, (origins[place].clone(), self.routine));
        let messages = diagram.messages(active.session.cluster());
        let selected = messages.iter().position(|it| Some(MessageKey::of(it)) == self.selected);
        let origins = origins.iter().map(|it| it.id).collect();
        Some(Shown { origins, latest, place, diagram, messages, selected })
    }

    fn choose(&mut self, shown: &Shown, place: usize) {
        self.chosen = (place != shown.latest).then(|| shown.origins[place]);
        self.selected = None;
    }
}

impl Screen for TraceScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Trace
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-trace")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(shown) = self.shown(context) else { return Vec::new() };
        let key = |index: usize| shown.messages.get(index).map(MessageKey::of);

        match (action, shown.selected) {
            (Action::Left, _) => self.choose(&shown, shown.place.saturating_sub(1)),
            (Action::Right, _) => {
                self.choose(&shown, (shown.place + 1).min(shown.origins.len() - 1))
            }
            (Action::Enter | Action::Wide, _) => {
                let is_folded = self.routine == Routine::Folded;
                self.routine = if is_folded { Routine::Shown } else { Routine::Folded };
            }
            (Action::Down, None) => self.selected = key(0),
            (Action::Up, Some(0) | None) => self.selected = None,
            (_, selected) => {
                let cursor = selected.unwrap_or(0);
                let Some(moved) = scroll::moved(cursor, action, shown.messages.len(), PAGE) else {
                    let object = shown.messages.get(cursor).and_then(|it| it.object.as_ref());
                    return object
                        .map_or_else(Vec::new, |it| object_actions::commands(action, it, context));
                };
                self.selected = key(moved);
            }
        }
        vec![UiCommand::Handled]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let mut canvas = Canvas::new(context.theme, area, buffer);
        let Some(shown) = self.shown(context) else {
            return canvas.paragraph(1, area.height, &context.text("trace-none"), Ink::Muted);
        };

        let drawing = Drawing {
            context,
            diagram: &shown.diagram,
            messages: &shown.messages,
            selected: shown.selected,
            place: shown.place,
            origin_count: shown.origins.len(),
        };
        drawing.paint(&mut canvas, hits);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let Some(Shown { origins, place, diagram, messages, selected, .. }) = self.shown(context)
        else {
            let mut board = Board::default();
            board.facts([Field::muted(context.text("trace-none"))]);
            return board.into();
        };
        let messages = Messages::of(context, &diagram, &messages, selected, place, origins.len());
        View::Messages(Box::new(messages)).into()
    }
}
