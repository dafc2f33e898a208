//! Carries out the commands for one object, the same from every screen.

use podlab_model::{Kind, ObjectKey};
use podlab_session::quoted;

use super::{Outcome, shell, why};
use crate::command::Command;
use crate::command::dialog::Confirm;
use crate::dashboard::scene::{Scene, node_key};
use crate::guidance::selection;
use crate::model::App;
use crate::screen::inspect::InspectScreen;
use crate::screen::inspector::Inspector;
use crate::screen::inspector::page::Page;
use crate::screen::open::OpenScreen;
use crate::screen::text::{Source, TextScreen};
use crate::screen::tree::Tree;
use crate::view_name::{Topic, View};
use crate::why::Situation;

/// What a command for an object stands for, if no screen has a cursor on one.
pub(super) fn aim(app: &App, command: Command) -> Result<Command, String> {
    let context = app.context();
    let is_chosen = selection::chosen(&context).is_some();

    // Until the user selects something, these are about whatever is of interest.
    match (&command, Situation::of(&context)) {
        _ if is_chosen => {}
        (Command::Why, Some(situation)) => {
            if let Some(subject) = situation.subject(&[]) {
                return Ok(Command::Explain(subject));
            }
            if let Some(text) =
                situation.nothing_to_explain(context.locale).filter(|_| !context.is_sandbox())
            {
                return Ok(Command::ShowMessage(text));
            }
        }
        (Command::Termination, _) => return Ok(Command::View(View::Page(Topic::Termination))),
        (Command::Route, _) => return Ok(Command::View(View::Page(Topic::Route))),
        _ => {}
    }

    let key = selection::current(&context).as_ref().and_then(selection::key_of);
    match key
        .filter(|_| command != Command::Delete || context.active.is_some_and(selection::can_act))
    {
        Some(key) => Ok(Command::OnObject(key, Box::new(command))),
        None => Err(context.text("said-choose-first")),
    }
}

pub(super) fn execute(app: &mut App, key: ObjectKey, command: &Command) -> Outcome {
    let is_pod = key.kind == Kind::Pod;
    let is_bare_master = app.session().is_some_and(|session| {
        let cluster = session.cluster();
        let mut masters = cluster.control_plane_nodes().iter();
        masters.any(|master| node_key(&master.name) == key) && cluster.object(&key).is_none()
    });

    let screen: OpenScreen = match command {
        // It runs no kubelet, so it has no Node to describe.
        Command::Describe | Command::Yaml if is_bare_master => at_topic(app, key, Topic::Etcd),
        // A table leads to a text alone, and back, as in k9s.
        _ if !app.workspace.top().name().is_pager()
            && let Some(page @ (Page::Describe | Page::Yaml | Page::Logs)) = Page::of(command)
            && let Some(inspector) = Inspector::of(key.clone(), page, &app.context()) =>
        {
            inspector.into()
        }
        Command::Describe => TextScreen::new(Source::Describe(key)).into(),
        Command::Yaml => TextScreen::new(Source::Yaml(key)).into(),
        Command::Logs | Command::PreviousLogs if is_pod => {
            let is_previous = *command == Command::PreviousLogs;
            TextScreen::new(Source::Logs { pod: key, is_previous }).into()
        }
        Command::Delete => {
            let question = app.locale.with("confirm-delete", &[("object", key.to_string().into())]);
            Confirm::new(question, Command::RunInShell(kubectl("delete", &key))).into()
        }
        Command::OwnerTree => Tree::new(key).into(),
        Command::Processes if is_pod => InspectScreen::of(key).into(),
        Command::Processes if key.kind == Kind::Service => at_topic(app, key, Topic::Services),
        Command::Decision if is_pod => at_topic(app, key, Topic::Scheduler),
        Command::Route => at_topic(app, key, Topic::Route),
        Command::Termination => at_topic(app, key, Topic::Termination),
        _ => return in_shell_or_pane(app, key, command),
    };
    app.workspace.push(screen);
    Ok(())
}

/// For another object, if this one has no such page.
fn at_topic(app: &App, key: ObjectKey, topic: Topic) -> OpenScreen {
    let context = app.context();
    let own = Inspector::of(key, Page::Topic(topic), &context);
    own.unwrap_or_else(|| Inspector::at(topic, &context)).into()
}

fn in_shell_or_pane(app: &mut App, key: ObjectKey, command: &Command) -> Outcome {
    match command {
        Command::Why => why::open(app, key.into()),
        Command::Edit => shell::run(app, &kubectl("edit", &key)),
        Command::Shell if key.kind == Kind::Pod => {
            shell::type_text(app, &format!("kubectl exec {}{} -- ", key.name, in_namespace(&key)));
        }
        _ => return Err(app.locale.text("said-pods-only")),
    }
    Ok(())
}

pub(super) fn open_inspector(app: &mut App) -> Outcome {
    let context = app.context();
    let selected = selection::current(&context).as_ref().and_then(selection::key_of);
    let scene = Scene::of(&context).map(|scene| Scene { selected, ..scene });
    let inspector = scene.as_ref().and_then(Inspector::of_selection);
    app.workspace.push(inspector.ok_or_else(|| app.locale.text("said-choose-first"))?);
    Ok(())
}

fn in_namespace(key: &ObjectKey) -> String {
    if key.namespace.is_empty() { String::new() } else { format!(" -n {}", key.namespace) }
}

/// `kubectl edit deployments.apps/web -n shop`.
fn kubectl(verb: &str, key: &ObjectKey) -> String {
    let object = quoted(&format!("{}/{}", key.kind.group_resource(), key.name));
    format!("kubectl {verb} {object}{}", in_namespace(key))
}
