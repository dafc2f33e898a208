//! The actions on a selected object, the same on all screens.

use podlab_app::action::Action;
use podlab_model::{Kind, ObjectKey};
use podlab_session::quoted;

use super::confirm::Confirm;
use super::inspect::InspectScreen;
use super::prompt::Prompt;
use super::route::RouteScreen;
use super::scheduler::SchedulerScreen;
use super::services::ServicesScreen;
use super::termination::TerminationScreen;
use super::text::{Source, TextScreen};
use super::tree::Tree;
use super::ui_command::UiCommand;
use super::why::WhyScreen;
use crate::screen_context::ScreenContext;

/// The commands of an action on the selected object `key`; empty when the action does not concern
/// objects.
#[must_use]
pub(crate) fn commands(
    action: &Action,
    key: &ObjectKey,
    context: &ScreenContext<'_>,
) -> Vec<UiCommand> {
    let is_pod = key.kind == Kind::Pod;
    match action {
        Action::Enter | Action::Describe => {
            open(Box::new(TextScreen::new(Source::Describe(key.clone()))))
        }
        Action::Yaml => open(Box::new(TextScreen::new(Source::Yaml(key.clone())))),
        Action::Logs | Action::PreviousLogs if is_pod => {
            let is_previous = *action == Action::PreviousLogs;
            open(Box::new(TextScreen::new(Source::Logs { pod: key.clone(), is_previous })))
        }
        Action::Edit => vec![UiCommand::Kubectl(command("edit", key))],
        Action::Delete => {
            let question =
                context.locale.with("confirm-delete", &[("object", key.to_string().into())]);
            open(Box::new(Confirm::new(question, UiCommand::Kubectl(command("delete", key)))))
        }
        Action::Shell if is_pod => {
            let line = format!("kubectl exec {}{} -- ", key.name, in_namespace(key));
            open(Box::new(Prompt::new(&line)))
        }
        Action::OwnerTree => open(Box::new(Tree::new(key.clone()))),
        Action::Decision if is_pod => open(Box::new(SchedulerScreen::of(key.clone()))),
        Action::Inspect if key.kind == Kind::Service => {
            open(Box::new(ServicesScreen::of(key.clone())))
        }
        Action::Route if is_pod || key.kind == Kind::Node => {
            open(Box::new(RouteScreen::from_object(key)))
        }
        Action::Route if key.kind == Kind::Service => {
            open(Box::new(RouteScreen::of_service(context, key)))
        }
        Action::Inspect if is_pod => open(Box::new(InspectScreen::of(key.clone()))),
        Action::Termination if is_pod => open(Box::new(TerminationScreen::of(key.clone()))),
        Action::Why => WhyScreen::open(key.clone().into()),
        Action::Logs
        | Action::PreviousLogs
        | Action::Shell
        | Action::Decision
        | Action::Inspect => {
            vec![UiCommand::ShowMessage(context.text("said-pods-only"))]
        }
        _ => Vec::new(),
    }
}

fn open(screen: Box<dyn super::Screen>) -> Vec<UiCommand> {
    vec![UiCommand::Open(screen)]
}

fn in_namespace(key: &ObjectKey) -> String {
    if key.namespace.is_empty() { String::new() } else { format!(" -n {}", key.namespace) }
}

/// `edit deployments.apps/web -n shop`.
fn command(verb: &str, key: &ObjectKey) -> String {
    let object = quoted(&format!("{}/{}", key.kind.group_resource(), key.name));
    format!("{verb} {object}{}", in_namespace(key))
}
