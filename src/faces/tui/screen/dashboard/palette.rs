//! The searchable menu that `/` opens.

use std::sync::Arc;

use podlab_app::dashboard::palette::{self, Choice, Entry};
use podlab_app::dashboard::scene::Scene;
use podlab_scenario::failure;

use crate::screen::fault::FaultPalette;
use crate::screen::menu::{Index, Menu};
use crate::screen::ui_command::UiCommand;

pub(crate) fn menu(scene: &Scene<'_>) -> Menu {
    let entries = palette::entries(scene);
    let headings = entries.iter().map(|entry| entry.heading.clone()).collect();

    // A failure is also found by its name and its keywords, such as `sigterm` or `OOMKilled`.
    let names = Vec::from_iter(entries.iter().map(|entry| entry.failure().map(str::to_owned)));
    let scenario = Arc::clone(scene.active.session.scenario());
    let find = move |typed: &str| {
        let found = failure::search(&failure::all(&scenario), typed);
        let place = |name: &str| names.iter().position(|own| own.as_deref() == Some(name));
        found.iter().filter_map(|failure| place(&failure.name)).collect()
    };

    let selected = scene.selected.as_ref().map(|key| key.name.to_string());
    let item = |Entry { label, choice, .. }| {
        let command = match choice {
            Choice::Action(action) => UiCommand::Action(action),
            Choice::Fault(fault) => UiCommand::InjectFault(fault),
            Choice::Targets(caption) => {
                UiCommand::Open(Box::new(FaultPalette::for_targets(caption, "", selected.clone())))
            }
            Choice::Restart => UiCommand::Restart,
            Choice::Visit(name) => UiCommand::Visit(name.to_owned()),
        };
        (label, command)
    };
    Menu::new(scene.context.text("dashboard-palette"), entries.into_iter().map(item).collect())
        .with_search(Some(Index { headings, find: Box::new(find) }))
}
