//! Switches a call that podlab has assumed off or on.

use std::sync::Arc;

use podlab_scenario::assumptions::assumed_calls;

use super::Outcome;
use crate::command::Command;
use crate::command::dialog::Confirm;
use crate::model::App;
use crate::shared::Shared;
use crate::state::lab::Lab;
use crate::symbols::Meaning;
use crate::view_name::{Topic, View};

/// The calls are settled before a run begins, so this starts a new one. It asks first if that loses
/// a history.
pub(super) fn switch(app: &mut App, caller: &str, service: &str) -> Result<Command, String> {
    let Some(active) = &app.active else { return Ok(Command::Handled) };
    let (scenario, calls) = (active.session.scenario(), assumed_calls(active.session.cluster()));
    let call = calls
        .iter()
        .find(|call| *call.workload.name == *caller && *call.callee.service == *service);
    let call = call.ok_or_else(|| {
        app.locale.sentence("path-no-such-call", &[("name", caller), ("service", service)])
    })?;

    let mut workloads = scenario.spec().workloads.clone();
    let name = match &*call.workload.namespace {
        "default" => caller.to_owned(),
        _ if workloads.contains_key(caller) => caller.to_owned(),
        namespace => format!("{namespace}/{caller}"),
    };
    let skipped = &mut workloads.entry(name).or_default().skip_calls;
    if call.is_on {
        skipped.push(service.to_owned());
    } else {
        skipped.retain(|own| own != service);
    }
    workloads.retain(|_, correction| *correction != Default::default());

    let message = app.locale.sentence(
        if call.is_on { "path-now-off" } else { "path-now-on" },
        &[("name", caller), ("service", service)],
    );
    let run = Command::RunWithCalls {
        scenario: Shared::new(scenario.with_workloads(workloads)?),
        message,
    };
    Ok(if active.view.lab.live.actions().next().is_some() {
        Confirm::new(app.locale.text("path-confirm"), run).into()
    } else {
        run
    })
}

pub(super) fn run(
    app: &mut App,
    scenario: &Arc<podlab_scenario::Scenario>,
    message: String,
) -> Outcome {
    let was_shown = app.workspace.contains(crate::screen_name::ScreenName::Path);
    let session = app.new_session(scenario).map_err(|error| error.to_string())?;
    let mut lab = Lab::default();
    lab.follow(&session);
    app.replace_session(session, lab);

    app.notifier.show(message, Meaning::Good);
    if was_shown {
        super::navigation::show_view(app, View::Page(Topic::Path))?;
    }
    Ok(())
}
