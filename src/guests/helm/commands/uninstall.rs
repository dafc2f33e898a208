//! `helm uninstall`.
//!
//! Source: helm's `pkg/action/uninstall.go`.

use std::sync::Arc;

use podlab_apiserver::Propagation;
use podlab_engine::Sort;
use podlab_kubectl::Session;

use crate::Helm;
use crate::cluster::objects::{self, Resource, Resources};
use crate::cluster::wait::{self, Goal};
use crate::cluster::{self, Discovery, manifest, stage, storage};
use crate::error::{Context, Result, bail, caught};
use crate::release::{self, Release, Status};
use crate::render::manifests::{UNINSTALL_ORDER, rank};

const NOT_PURGED: &str = "uninstall: Failed to purge the release";

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    propagation(helm)?;
    let removed = session.try_each(&helm.flags.operands, |session, name| {
        let kept = uninstall(helm, session, name)?;
        if !kept.is_empty() {
            session.line(&format!("These resources were kept due to the resource policy:\n{kept}"));
        }
        session.line(&format!("release \"{name}\" uninstalled"));
        Ok(())
    });
    removed.map(drop)
}

fn propagation(helm: &Helm<'_>) -> Result<Propagation> {
    match helm.flags.cascade.get() {
        None | Some("background") => Ok(Propagation::Background),
        Some("foreground") => Ok(Propagation::Foreground),
        Some("orphan") => Ok(Propagation::Orphan),
        Some(other) => bail!(
            "invalid cascade value ({other}). Must be \"background\", \"foreground\", or \"orphan\""
        ),
    }
}

/// Returns a line for each object that was kept.
pub(super) fn uninstall(
    helm: &Helm<'_>,
    session: &mut Session<'_>,
    name: &str,
) -> Result<Arc<str>> {
    let flags = helm.flags;
    // Here it is a switch, and for other commands a text.
    let is_dry_run = flags.dry_run.get() == Some("true");
    let keeps_history = flags.keep_history;
    if release::check_name(name).is_err() {
        bail!("uninstall: Release name is invalid: {name}");
    }

    let not_loaded = format!("uninstall: Release not loaded: {name}");
    let history = match storage::history(session, name) {
        Err(failure) if cluster::is_unreachable(&failure) => return Err(failure),
        other => other.context(&not_loaded)?,
    };
    let mut release = match history.last() {
        None if flags.ignore_not_found => return Ok("".into()),
        None if is_dry_run => bail!("{}", storage::NOT_FOUND),
        None => bail!("{not_loaded}: {}", storage::NOT_FOUND),
        Some(_) if is_dry_run => return Ok("".into()),
        Some(last) if last.status != Status::Uninstalled => last.clone(),
        Some(_) if keeps_history => bail!("the release named {name:?} is already deleted"),
        Some(_) => {
            return storage::delete(session, &history).context(NOT_PURGED).map(|()| "".into());
        }
    };

    release.set_status(Status::Uninstalling, "Deletion in progress (or silently failed)");
    release.deleted = Some(cluster::now(session));
    let discovery = Discovery::ask(session)?;
    helm.run_hooks(session, &discovery, &mut release, "pre-delete")?;
    storage::record(session, &release)?;

    let Ok((deleted, kept)) = caught(delete_objects(helm, session, &discovery, &release))? else {
        bail!("failed to delete release: {name}")
    };

    let mut results = Vec::new();
    if helm.waits() {
        results.push(caught(wait::until(session, &deleted, Goal::Gone, flags.timeout()))?);
    }
    results.push(caught(helm.run_hooks(session, &discovery, &mut release, "post-delete"))?);

    if keeps_history {
        release.set_status(Status::Uninstalled, helm.description("Uninstallation complete"));
        storage::record(session, &release)?;
        storage::supersede(session, &history, release.revision)?;
    } else {
        results.push(caught(storage::delete(session, &history).context(NOT_PURGED))?);
    }

    let problems: Vec<String> =
        results.into_iter().filter_map(|result| Some(result.err()?.message())).collect();
    if !problems.is_empty() {
        bail!("uninstallation completed with {} error(s): {}", problems.len(), problems.join("; "));
    }
    Ok(kept)
}

/// Returns the objects that were deleted, and a line for each of the others.
fn delete_objects(
    helm: &Helm<'_>,
    session: &mut Session<'_>,
    discovery: &Discovery,
    release: &Release,
) -> Result<(Resources, Arc<str>)> {
    let all = manifest::build(session, discovery, &release.manifest, None)?;
    let (doomed, kept): (Resources, Arc<str>) = stage(session, &|_| {
        let mut sorted = (*all).clone();
        sorted.stable_sort_by_key(|resource| rank(UNINSTALL_ORDER, resource.key.kind.name()));

        let (kept, doomed): (Vec<Resource>, _) = sorted.into_iter().partition(Resource::is_kept);
        let lines: String = kept
            .iter()
            .map(|Resource { key, .. }| format!("[{}] {}\n", key.kind.name(), key.name))
            .collect();
        Ok((Arc::new(doomed), lines.into()))
    })?;

    objects::delete(session, &doomed, propagation(helm)?)?;
    Ok((doomed, kept))
}
