//! `helm test`: the hooks of the event `test`.
//!
//! Source: helm's `pkg/action/release_testing.go`.

use podlab_kubectl::Session;
use podlab_model::{Kind, ObjectKey};

use super::status::Report;
use crate::Helm;
use crate::cluster::hooks::{self, Runner};
use crate::cluster::{Discovery, stage, storage};
use crate::error::{Context, Result};
use crate::release::Hook;

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let flags = helm.flags;
    let mut release = storage::revision(session, &flags.operands[0], 0)?;
    let discovery = Discovery::ask(session)?;
    let filters = flags.filter.split();

    let runner = Runner {
        discovery: &discovery,
        event: "test",
        timeout: flags.timeout(),
        waits: true,
        is_server_side: release.is_server_side,
        is_chosen: &|hook| is_chosen(&filters, hook),
    };
    let outcome = runner.start(session, &release)?;
    release.hooks = outcome.hooks.clone();
    storage::update(session, &release)?;

    stage(session, &|session| Report::default().text(&release).map(|text| session.out(&text)))?;
    if flags.logs {
        session.line("");
        session.try_each(&release.hooks, |session, hook| {
            if hook.is_for("test") && hook.kind == "Pod" && is_chosen(&filters, hook) {
                let pod = ObjectKey::new(Kind::Pod, session.namespace(), hook.name.as_str());
                let log = hooks::read_log(session, &pod, None)
                    .context(&format!("unable to get pod logs for {}", hook.name))?;
                session.line(&format!("POD LOGS: {}\n{log}", hook.name));
            }
            Ok(())
        })?;
    }

    runner.clean_up(session, &outcome)?;
    outcome.result
}

fn is_chosen(filters: &[&str], hook: &Hook) -> bool {
    let mut wanted = filters.iter().filter_map(|filter| filter.strip_prefix("name=")).peekable();
    let is_excluded =
        filters.iter().any(|filter| filter.strip_prefix("!name=") == Some(&hook.name));
    !is_excluded && (wanted.peek().is_none() || wanted.any(|name| name == hook.name))
}
