//! Storage: for each volume the chain from Pod to claim, volume, disk and node, and the link at
//! which the Pod waits.

use podlab_explain::volume_chain::{Stage, VolumeChain};
use podlab_model::{Kind, ObjectKey};

use crate::command::Command;
use crate::context::Context;
use crate::pane::storage::{caption, chain, meaning, sentence, starts};
use crate::remark::Field;
use crate::screen::{Screen, objects, scroll};
use crate::screen_name::ScreenName;
use crate::web::board::Board;
use crate::web::content::Content;

#[derive(Default)]
pub struct StorageScreen {
    pub cursor: usize,
    /// How often Tab has moved on among the objects of the selected chain.
    turns: usize,
}

fn usage_text(used: u64, size: u64) -> String {
    let (shift, unit) = if size < 10 << 20 { (10, "Ki") } else { (20, "Mi") };
    format!("{}{unit} / {}{unit}", used >> shift, size >> shift)
}

/// The name of a link. The one that does not hold has a mark.
fn link_field(chain: &VolumeChain<'_>, stage: Stage) -> Field {
    let name = chain.link(stage).map_or_else(|| "-".to_owned(), |link| link.name);
    match chain.problem().filter(|problem| problem.stage() == stage) {
        Some(problem) => Field::marked(name, meaning(&problem)),
        None => Field::plain(name),
    }
}

fn objects_of(chain: &VolumeChain<'_>) -> Vec<ObjectKey> {
    Stage::ALL.into_iter().filter_map(|stage| chain.link(stage)?.object).collect()
}

impl StorageScreen {
    /// At the first chain in which a Pod, a PVC or a PersistentVolume is a link.
    pub(super) fn of(context: &Context<'_>, key: &ObjectKey) -> Option<Self> {
        if !matches!(key.kind, Kind::Pod | Kind::PersistentVolumeClaim | Kind::PersistentVolume) {
            return None;
        }
        starts(context).iter().enumerate().find_map(|(cursor, start)| {
            let turns = objects_of(&chain(context, start)?).iter().position(|link| link == key)?;
            Some(Self { cursor, turns })
        })
    }

    pub(super) fn object(&self, context: &Context<'_>) -> Option<ObjectKey> {
        self.selected_object(&chain(context, starts(context).get(self.cursor)?)?)
    }

    fn selected_object(&self, chain: &VolumeChain<'_>) -> Option<ObjectKey> {
        let objects = objects_of(chain);
        objects.get(self.turns.checked_rem(objects.len())?).cloned()
    }
}

impl Screen for StorageScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Storage
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-storage")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let starts = starts(context);
        self.cursor = self.cursor.min(starts.len().saturating_sub(1));
        if let Some(cursor) = scroll::moved(self.cursor, command, starts.len(), context.rows / 3) {
            *self = Self { cursor, turns: 0 };
            return vec![Command::Handled];
        }

        if *command == Command::Cycle && !starts.is_empty() {
            self.turns += 1;
            return vec![Command::Handled];
        }

        self.object(context).map_or_else(Vec::new, |key| objects::commands(command, &key))
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let starts = starts(context);
        let cursor = self.cursor.min(starts.len().saturating_sub(1));
        let mut board = Board::default();
        let Some(selected) = &starts.get(cursor).and_then(|start| chain(context, start)) else {
            board.facts([Field::muted(context.text("storage-none"))]);
            return board.into();
        };

        let heads = Stage::ALL.map(|stage| caption(context, stage));
        board.choices(heads.into(), &starts, cursor, |start| {
            let links = chain(context, start)
                .map(|chain| Stage::ALL.map(|stage| link_field(&chain, stage)));
            links.into_iter().flatten().collect()
        });
        if let Some(problem) = selected.problem() {
            board.facts([Field::marked(sentence(context, &problem), meaning(&problem))]);
            board.facts(selected.last_event(context.objects(Kind::Event)).map(Field::muted));
        }

        if let Some(key) = self.selected_object(selected) {
            board.heading(key.namespaced_name());
        }
        board.list(Stage::ALL.map(|stage| {
            let usage = selected.usage().filter(|_| stage == Stage::Disk);
            let facts = selected.link(stage).into_iter().flat_map(|link| link.facts);
            let facts =
                Vec::from_iter(facts.chain(usage.map(|(used, size)| usage_text(used, size))));
            let facts = Field::muted(facts.join(", "));
            vec![
                Field::muted(caption(context, stage)),
                link_field(selected, stage),
                match usage {
                    Some((used, size)) => facts.with_gauge(used, size),
                    None => facts,
                },
            ]
        }));
        board.into()
    }
}
