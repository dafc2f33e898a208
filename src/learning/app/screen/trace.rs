//! Messages: who talked to whom because of one command or fault.

use std::sync::Arc;

use podlab_engine::CauseId;

use super::{Screen, objects, scroll};
use crate::command::Command;
use crate::context::Context;
use crate::pane::trace::diagram::{Diagram, Form, Lane, Message, Routine};
use crate::pane::trace::digest::Digest;
use crate::pane::trace::origin::{Author, Origin, Origins};
use crate::remark::Field;
use crate::screen_name::ScreenName;
use crate::secrets;
use crate::web::board::Board;
use crate::web::content::{Content, View};
use crate::web::messages::Messages;

/// The messages that page up and page down pass over.
const PAGE: usize = 8;

/// The messages of one command. It follows the learner's latest command until another is chosen.
#[derive(Default)]
pub struct TraceScreen {
    chosen: Option<CauseId>,
    pub selected: Option<MessageKey>,
    pub routine: Routine,
    pub origins: Digest<Origins>,
    pub diagram: Digest<Diagram>,
}

/// Finds a message again after others were added or unfolded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct MessageKey(CauseId, Lane, Form);

impl MessageKey {
    pub fn of(message: &Message) -> Self {
        Self(message.id, message.lane, message.form)
    }
}

/// What is on the screen at the viewed instant.
pub struct Shown {
    /// Those that can be chosen, oldest first.
    pub origins: Vec<CauseId>,
    /// The place of the one that is shown unless another is chosen.
    latest: usize,
    pub place: usize,
    pub diagram: Arc<Diagram>,
    pub messages: Vec<Message>,
    pub selected: Option<usize>,
}

impl TraceScreen {
    pub fn shown(&self, context: &Context<'_>) -> Option<Shown> {
        let active = context.active?;
        let all = self.origins.read(active, ());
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

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-trace")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(shown) = self.shown(context) else { return Vec::new() };
        let key = |index: usize| shown.messages.get(index).map(MessageKey::of);

        match (command, shown.selected) {
            (Command::Left, _) => self.choose(&shown, shown.place.saturating_sub(1)),
            (Command::Right, _) => {
                self.choose(&shown, (shown.place + 1).min(shown.origins.len() - 1))
            }
            (Command::Enter | Command::Wide, _) => {
                let is_folded = self.routine == Routine::Folded;
                self.routine = if is_folded { Routine::Shown } else { Routine::Folded };
            }
            (Command::Down, None) => self.selected = key(0),
            (Command::Up, Some(0) | None) => self.selected = None,
            (_, selected) => {
                let cursor = selected.unwrap_or(0);
                let Some(moved) = scroll::moved(cursor, command, shown.messages.len(), PAGE) else {
                    let object = shown.messages.get(cursor).and_then(|it| it.object.as_ref());
                    return object.map_or_else(Vec::new, |it| objects::commands(command, it));
                };
                self.selected = key(moved);
            }
        }
        vec![Command::Handled]
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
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
