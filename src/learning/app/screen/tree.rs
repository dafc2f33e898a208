//! The owner tree of an object, from the top-level owner down to the Pods.

use podlab_model::{Kind, Meta, Object, ObjectKey};

use super::{Screen, objects, scroll};
use crate::command::Command;
use crate::context::Context;
use crate::pane::tree::DEPTH_MAX;
use crate::pane::tree::{Item, add_subtree};
use crate::screen_name::ScreenName;

/// The kinds among which owners and dependents are looked for.
const KINDS: [Kind; 11] = [
    Kind::Deployment,
    Kind::ReplicaSet,
    Kind::ReplicationController,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::CronJob,
    Kind::Job,
    Kind::Pod,
    Kind::Service,
    Kind::EndpointSlice,
    Kind::PersistentVolumeClaim,
];

pub struct Tree {
    pub key: ObjectKey,
    pub cursor: Option<usize>,
}

impl Tree {
    pub fn new(key: ObjectKey) -> Self {
        Self { key, cursor: None }
    }

    pub fn items<'a>(&self, context: &Context<'a>) -> Vec<Item<'a>> {
        let all: Vec<&Object> = KINDS.into_iter().flat_map(|kind| context.objects(kind)).collect();
        let Some(mut root) =
            context.objects(self.key.kind).iter().find(|object| object.key() == self.key)
        else {
            return Vec::new();
        };
        for _ in 0..DEPTH_MAX {
            let Some(owner) = root.owners().first() else { break };
            let Some(above) = all.iter().find(|object| object.uid() == owner.uid) else { break };
            root = above;
        }

        let mut items = Vec::new();
        add_subtree(root, 0, &all, &mut items);
        items
    }

    pub fn cursor(&self, items: &[Item<'_>]) -> usize {
        let cursor =
            self.cursor.or_else(|| items.iter().position(|item| item.object.key() == self.key));
        cursor.unwrap_or(0).min(items.len().saturating_sub(1))
    }
}

impl Screen for Tree {
    fn name(&self) -> ScreenName {
        ScreenName::Tree
    }

    fn title(&self, context: &Context<'_>) -> String {
        format!("{} {}", context.text("key-tree"), self.key)
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let items = self.items(context);
        let selected = self.cursor(&items);
        if let Some(cursor) = scroll::moved(selected, command, items.len(), 10) {
            self.cursor = Some(cursor);
            return vec![Command::Handled];
        }
        items
            .get(selected)
            .map_or_else(Vec::new, |item| objects::commands(command, &item.object.key()))
    }
}
