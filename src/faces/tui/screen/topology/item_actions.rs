//! What can be done with the selected object or component: by a key, by a button, or from a menu.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::action::Action;
use podlab_app::guidance::assessment;
use podlab_app::keymap::{self, Entry};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::topology_item::TopologyItem;
use podlab_app::web::command::{Button, Command, Key};
use podlab_model::Kind;

use crate::hit::HitAreas;
use crate::screen::lab::FailureList;
use crate::screen::menu::Menu;
use crate::screen::object_actions;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::widget::text;

/// These have buttons, and come first in the menu.
const MAIN: [Action; 3] = [Action::Why, Action::Describe, Action::Fault];
const FOR_OBJECTS: [Action; 3] = [Action::Yaml, Action::OwnerTree, Action::Delete];
const FOR_PODS: [Action; 6] =
    [Action::Logs, Action::Inspect, Action::Yaml, Action::OwnerTree, Action::Shell, Action::Delete];

pub(super) fn commands(
    action: &Action,
    item: &TopologyItem,
    context: &ScreenContext<'_>,
) -> Vec<UiCommand> {
    match action {
        Action::Fault => vec![FailureList::open(Some(item.clone()))],
        Action::Menu => vec![UiCommand::Open(Box::new(menu(item, context)))],
        _ => {
            item.key().map_or_else(Vec::new, |key| object_actions::commands(action, &key, context))
        }
    }
}

/// The entries of the keymap for those of these actions that are allowed now.
fn entries(actions: &[Action], context: &ScreenContext<'_>) -> Vec<Entry> {
    let keys = keymap::on(ScreenName::Topology);
    let is_allowed =
        |action: &&Action| !context.session().is_some_and(|it| assessment::forbids(it, action));

    let allowed = actions.iter().filter(is_allowed);
    allowed
        .filter_map(|action| keys.iter().find(|entry| entry.action == *action).cloned())
        .collect()
}

/// Each entry names its key, so that the menu teaches them.
fn menu(item: &TopologyItem, context: &ScreenContext<'_>) -> Menu {
    let mut offered = entries(&MAIN, context);
    if let TopologyItem::Pod(key) = item {
        offered
            .extend(entries(if key.kind == Kind::Pod { &FOR_PODS } else { &FOR_OBJECTS }, context));
    }

    let items = offered.into_iter().filter_map(|entry| {
        let label =
            format!("{} {}", text::fit(&context.text(entry.hint), 12, ""), entry.chord.caption());
        Some((label, commands(&entry.action, item, context).pop()?))
    });
    Menu::new(item.target(), items.collect())
}

/// For a web page.
pub(super) fn buttons(item: &TopologyItem, context: &ScreenContext<'_>) -> Vec<Button> {
    let is_object = item.key().is_some();
    let is_pod = item.key().is_some_and(|key| key.kind == Kind::Pod);
    let all = [
        ("page-why", Key::Why, is_object),
        ("page-describe", Key::Describe, is_object),
        ("page-logs", Key::Logs, is_pod),
        ("page-break", Key::Fault, true),
        ("page-more", Key::Menu, matches!(item, TopologyItem::Pod(_))),
    ];

    let is_allowed =
        |key: Key| !context.session().is_some_and(|it| assessment::forbids(it, &key.action()));
    let offered = all.into_iter().filter(|(_, key, applies)| *applies && is_allowed(*key));
    offered
        .map(|(text, key, _)| Button::new(context.text(text), Command::ToFront { key }))
        .collect()
}

/// At the right end of `edge`.
pub(super) fn draw_buttons(
    context: &ScreenContext<'_>,
    edge: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let mut column = edge.width;
    for entry in entries(&MAIN, context).into_iter().rev() {
        let line = context.line(format!(" [{}]", context.text(entry.hint)), Meaning::Key);
        let Some(start) = column.checked_sub(line.width() as u16) else { return };

        column = start;
        text::put(
            buffer,
            Rect { x: edge.x + column, width: edge.width - column, ..edge },
            0,
            &line,
        );
        hits.add_text(edge, Position::new(column, 0), line.width(), Target::Button(entry.action));
    }
}
