//! The containers of a Pod from inside: processes, signals, ports, files, resource usage, logs.

use podlab_explain::inspect::inspect_pod;
use podlab_model::ObjectKey;

use super::{Screen, objects};
use crate::command::Command;
use crate::context::Context;
use crate::screen_name::ScreenName;

/// The containers of one Pod.
pub struct InspectScreen {
    pub key: ObjectKey,
    pub container: usize,
    pub top: usize,
}

impl InspectScreen {
    pub fn of(key: ObjectKey) -> Self {
        Self { key, container: 0, top: 0 }
    }
}

impl Screen for InspectScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Inspect
    }

    fn title(&self, context: &Context<'_>) -> String {
        format!("{} {}", context.text("inside-title"), self.key.name)
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        match command {
            Command::Cycle => {
                let inside = context.cluster().and_then(|cluster| inspect_pod(cluster, &self.key));
                let containers = inside.map_or(0, |inside| inside.containers.len());
                self.container = (self.container + 1) % containers.max(1);
                self.top = 0;
                vec![Command::Handled]
            }
            Command::Processes => vec![Command::Close],
            _ => objects::commands(command, &self.key),
        }
    }

    fn scroll_to(&mut self, top: usize) {
        self.top = top;
    }
}
