//! `helm rollback`.
//!
//! Source: helm's `pkg/action/rollback.go`.

use podlab_apiserver::Propagation;
use podlab_kubectl::Session;

use super::deploy::{self, DryRun};
use crate::Helm;
use crate::cluster::{self, Discovery, manifest, objects, storage};
use crate::error::{Context, Result, bail, caught, log_line};
use crate::flags::count;
use crate::release::{self, Release, Status};

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let operands = &helm.flags.operands;
    let written = operands.get(1).map_or("0", String::as_str);
    let Ok(revision) = written.parse() else {
        bail!(
            "could not convert revision to a number: strconv.Atoi: parsing {written:?}: invalid \
             syntax"
        )
    };

    let dry_run = deploy::dry_run(helm, session)?;
    roll_back(helm, session, &operands[0], revision, dry_run)?;
    session.line("Rollback was a success! Happy Helming!");
    Ok(())
}

/// Revision 0 is the one before the last.
pub(super) fn roll_back(
    helm: &Helm<'_>,
    session: &mut Session<'_>,
    name: &str,
    revision: i64,
    dry_run: DryRun,
) -> Result<()> {
    if release::check_name(name).is_err() {
        bail!("prepareRollback: Release name is invalid: {name}");
    }
    if revision < 0 {
        bail!("invalid release revision");
    }

    let history = storage::history(session, name)?;
    let Some(last) = history.last() else { bail!("{}", storage::NOT_FOUND) };
    let revision = if revision == 0 { last.revision - 1 } else { revision };
    let Some(earlier) = history.iter().rfind(|release| release.revision == revision) else {
        bail!("release has no {revision} version")
    };

    let mut release = Release {
        revision: last.revision + 1,
        status: Status::PendingRollback,
        description: format!("Rollback to {revision}"),
        first_deployed: last.first_deployed,
        last_deployed: cluster::now(session),
        deleted: None,
        is_server_side: helm.is_server_side(earlier.is_server_side)?,
        ..earlier.clone()
    };
    if dry_run != DryRun::None {
        return Ok(());
    }

    storage::trim(session, &history, count(helm.flags.history_max))?;
    storage::create(session, &release)?;
    deploy(helm, session, last, &mut release)?;

    storage::supersede(session, &history, release.revision)?;
    release.status = Status::Deployed;
    storage::update(session, &release)
}

fn deploy(
    helm: &Helm<'_>,
    session: &mut Session<'_>,
    last: &Release,
    release: &mut Release,
) -> Result<()> {
    let name = release.name.clone();
    let discovery = Discovery::ask(session)?;
    let current = manifest::build(session, &discovery, &last.manifest, None)
        .context("unable to build kubernetes objects from current release manifest")?;
    let targets = manifest::build(session, &discovery, &release.manifest, Some(release))
        .context("unable to build kubernetes objects from new release manifest")?;
    helm.run_hooks(session, &discovery, release, "pre-rollback")?;

    let update = objects::update(session, &current, &targets, helm.method(release))?;
    if let Err(failure) = update.result {
        release
            .set_status(Status::Failed, format!("Rollback {name:?} failed: {}", failure.message()));
        session.err(&log_line("WARN", &release.description, &[]));
        storage::record(session, &Release { status: Status::Superseded, ..last.clone() })?;
        storage::record(session, release)?;

        if helm.flags.cleanup_on_fail {
            objects::delete(session, &update.created, Propagation::Background).context(
                "an error occurred while cleaning up resources. original rollback \
                    error: unable to cleanup resources",
            )?;
        }
        return Err(failure);
    }

    if let Err(failure) = caught(helm.wait(session, &targets))? {
        release
            .set_status(Status::Failed, format!("Release {name:?} failed: {}", failure.message()));
        storage::record(session, release)?;
        return Err(failure).context(&format!("release {name} failed"));
    }
    helm.run_hooks(session, &discovery, release, "post-rollback")
}
