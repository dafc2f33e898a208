//! Quotas: the limits of each namespace and their usage.

use podlab_model::{Kind, Object, ObjectKey};

use crate::command::Command;
use crate::context::Context;
use crate::gauge;
use crate::pane::quota::{self, Limit};
use crate::remark::Field;
use crate::screen::{Screen, objects, scroll};
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::board::{Board, BoardBlock};
use crate::web::content::Content;

#[derive(Default)]
pub struct QuotaScreen {
    pub cursor: usize,
}

impl QuotaScreen {
    pub(super) fn of(context: &Context<'_>, key: &ObjectKey) -> Option<Self> {
        let cursor =
            context.objects(Kind::ResourceQuota).iter().position(|quota| quota.key() == *key)?;
        Some(Self { cursor })
    }

    pub(super) fn object(&self, context: &Context<'_>) -> Option<ObjectKey> {
        context.objects(Kind::ResourceQuota).get(self.cursor).map(Object::key)
    }
}

fn meaning(limit: &Limit) -> Meaning {
    gauge::meaning(limit.used.thousandths, limit.hard.thousandths)
}

fn fields(limit: &Limit) -> Vec<Field> {
    let Limit { resource, used, hard } = limit;
    let amounts = Field::new(format!("{} / {}", used.text, hard.text), meaning(limit));
    vec![Field::plain(resource), amounts.with_gauge(used.thousandths, hard.thousandths)]
}

impl Screen for QuotaScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Quota
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-quota")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let quotas = context.objects(Kind::ResourceQuota);
        let command = if *command == Command::Cycle { &Command::Down } else { command };
        if let Some(cursor) = scroll::moved(self.cursor, command, quotas.len(), 4) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }
        self.object(context).map_or_else(Vec::new, |key| objects::commands(command, &key))
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let (mut board, quotas) = (Board::default(), quota::all(context));
        board.facts(quotas.is_empty().then(|| Field::muted(context.text("quota-none"))));

        for (first, quota) in quotas.iter().enumerate() {
            let (rows, cursor) = (vec![vec![Field::plain(&quota.name)]], Some(self.cursor));
            board.blocks.push(BoardBlock::Table { heads: Vec::new(), rows, cursor, first });
            board.list(quota.limits.iter().map(fields));
            for refusal in &quota.refusals {
                board.facts([Field::marked(refusal, Meaning::Bad)]);
            }
        }
        board.into()
    }
}
