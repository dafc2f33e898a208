//! `helm upgrade`.
//!
//! Source: helm's `pkg/action/upgrade.go`.

use std::sync::Arc;

use podlab_apiserver::Propagation;
use podlab_kubectl::{Failure, Session};

use super::deploy::{self, DryRun, Input};
use super::install::{self, Installation};
use super::rollback::roll_back;
use crate::Helm;
use crate::cluster::objects::{self, Resources};
use crate::cluster::storage::History;
use crate::cluster::{Discovery, manifest, stage, storage};
use crate::error::{Context, Result, bail, caught, log_line, wrap};
use crate::flags::count;
use crate::release::{self, Release, Status};
use crate::render::Purpose;
use crate::values::{Coalescer, Nulls};

const FAILED: &str = "UPGRADE FAILED";

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let flags = helm.flags;
    let [name, reference] = &*flags.operands else { unreachable!("the operands were counted") };
    let is_table = flags.output.or_empty() == "table";
    let dry_run = deploy::dry_run(helm, session)?;

    // The host is read before the first wait, though helm reports its errors later.
    let input = caught(Input::read(helm, session, reference))?;
    let installs = flags.install;
    if release::check_name(name).is_err() {
        bail!("{}release name is invalid: {name}", if installs { "" } else { "UPGRADE FAILED: " });
    }

    let history = storage::history(session, name);
    let history = if installs { history? } else { history.context(FAILED)? };
    if installs && history.last().is_none_or(|last| last.status == Status::Uninstalled) {
        if is_table {
            session.line(&format!("Release {name:?} does not exist. Installing it now."));
        }
        let release = Installation { helm, name, dry_run, replaces: true }.run(session, &input?)?;
        return install::report(helm, session, &release);
    }

    let release = Upgrade { helm, name, history, dry_run }.run(session, &input?).context(FAILED)?;
    if is_table {
        session.line(&format!("Release {name:?} has been upgraded. Happy Helming!"));
    }
    install::report(helm, session, &release)
}

struct Upgrade<'u> {
    helm: &'u Helm<'u>,
    name: &'u str,
    history: History,
    dry_run: DryRun,
}

#[derive(Clone)]
struct Plan {
    discovery: Discovery,
    old: Release,
    new: Release,
    current: Resources,
    targets: Resources,
}

impl Upgrade<'_> {
    fn run(&self, session: &mut Session<'_>, input: &Input) -> Result<Release> {
        let plan = stage(session, &|session| self.plan(session, input))?;
        let mut release = plan.new.clone();
        if self.dry_run != DryRun::None {
            release.set_status(Status::PendingUpgrade, self.helm.description("Dry run complete"));
            return Ok(release);
        }

        storage::trim(session, &self.history, count(self.helm.flags.history_max))?;
        storage::create(session, &release)?;

        let mut created = Resources::default();
        if let Err(failure) = caught(self.deploy(session, &plan, &mut release, &mut created))? {
            return Err(self.fail(session, release, &created, failure)?);
        }

        storage::record(session, &Release { status: Status::Superseded, ..plan.old })?;
        release.set_status(Status::Deployed, self.helm.description("Upgrade complete"));
        storage::update(session, &release)?;
        Ok(release)
    }

    /// The last revision, and the one that the cluster is taken to have.
    fn revisions(&self) -> Result<(&Release, &Release)> {
        let last = self.history.last();
        if last.is_some_and(|last| last.status.is_pending()) {
            bail!("another operation (install/upgrade/rollback) is in progress");
        }

        let deployed = self.history.iter().rfind(|release| release.status == Status::Deployed);
        let undeployed =
            last.filter(|last| matches!(last.status, Status::Failed | Status::Superseded));
        match last.zip(deployed.or(undeployed)) {
            Some(both) => Ok(both),
            None => bail!("{:?} has no deployed releases", self.name),
        }
    }

    fn plan(&self, session: &mut Session<'_>, input: &Input) -> Result<Plan> {
        let helm = self.helm;
        if self.dry_run == DryRun::None && helm.flags.hide_secret {
            bail!("hiding Kubernetes secrets requires a dry-run mode");
        }

        let (last, old) = self.revisions()?;
        let input = stage(session, &|_| self.reuse_values(input, old))?.resolved(session)?;
        let discovery = Discovery::ask(session)?;

        let mut new = input.release(helm, session, self.name, last.labels.clone())?;
        new.set_status(Status::PendingUpgrade, "Preparing upgrade");
        new.revision = last.revision + 1;
        new.first_deployed = old.first_deployed;
        new.is_server_side = helm.is_server_side(last.is_server_side)?;

        let rendered = deploy::render(helm, session, &new, Purpose::Upgrade, Some(&discovery))?;
        let new = rendered.failure.map_or(Ok(rendered.release), Err)?;

        let targets = manifest::build(session, &discovery, &new.manifest, Some(&new))?;
        let current = manifest::build(session, &discovery, &old.manifest, None)
            .context("unable to build kubernetes objects from current release manifest")?;
        objects::check_ownership(session, &current, &targets, &new, helm.flags.take_ownership)
            .context("unable to continue with update")?;
        Ok(Plan { discovery, old: old.clone(), new, current, targets })
    }

    fn reuse_values(&self, input: &Input, old: &Release) -> Result<Input> {
        let flags = self.helm.flags;
        let mut input = input.clone();
        let mut coalescer = Coalescer::new(Nulls::Remove);
        if flags.reset_values {
            return Ok(input);
        }

        // The defaults of the new chart then play no part.
        if flags.reuse_values {
            Arc::make_mut(&mut input.chart).values = coalescer
                .chart(&old.chart, (*old.config).clone())
                .context("failed to rebuild old values")?;
        }
        if flags.reuse_values || flags.reset_then_reuse_values || input.config.is_empty() {
            coalescer.tables(Arc::make_mut(&mut input.config), (*old.config).clone(), "");
        }
        Ok(input)
    }

    fn deploy(
        &self,
        session: &mut Session<'_>,
        plan: &Plan,
        release: &mut Release,
        created: &mut Resources,
    ) -> Result<()> {
        let helm = self.helm;
        helm.run_hooks(session, &plan.discovery, release, "pre-upgrade")
            .context("pre-upgrade hooks failed")?;

        let update = objects::update(session, &plan.current, &plan.targets, helm.method(release))?;
        *created = update.created;
        update.result?;

        helm.wait(session, &plan.targets)?;
        helm.run_hooks(session, &plan.discovery, release, "post-upgrade")
            .context("post-upgrade hooks failed")
    }

    /// Records a failed upgrade, undoes what the flags say, and returns the error to report.
    fn fail(
        &self,
        session: &mut Session<'_>,
        mut release: Release,
        created: &Resources,
        failure: Failure,
    ) -> Result<Failure> {
        let name = self.name;
        let failure = deploy::note_cancellation(session, name, failure);
        let message = failure.message();
        session.err(&log_line("WARN", "upgrade failed", &[("name", name), ("error", &message)]));

        release.set_status(Status::Failed, format!("Upgrade {name:?} failed: {message}"));
        storage::record(session, &release)?;

        if self.helm.flags.cleanup_on_fail
            && let Err(second) = caught(objects::delete(session, created, Propagation::Background))?
        {
            let context = format!(
                "an error occurred while cleaning up resources. original upgrade error: \
                 {message}: unable to cleanup resources"
            );
            return Ok(wrap(&context, second));
        }

        if self.helm.flags.rollback_on_failure { self.undo(session, failure) } else { Ok(failure) }
    }

    /// Returns to the last revision that was deployed, and returns the error to report.
    fn undo(&self, session: &mut Session<'_>, failure: Failure) -> Result<Failure> {
        const NO_REVISION: &str = "unable to find a previously successful release when attempting \
            to rollback. original upgrade error";
        const NOT_UNDONE: &str =
            "an error occurred while rolling back the release. original upgrade error";

        let name = self.name;
        let good = self
            .history
            .iter()
            .rfind(|release| matches!(release.status, Status::Deployed | Status::Superseded));
        let Some(good) = good else { return Ok(wrap(NO_REVISION, failure)) };

        let undone = roll_back(self.helm, session, name, good.revision, DryRun::None);
        if let Err(second) = caught(undone)? {
            return Ok(wrap(&format!("{NOT_UNDONE}: {}", failure.message()), second));
        }

        let context = format!(
            "release {name} failed, and has been rolled back due to rollback-on-failure being set"
        );
        Ok(wrap(&context, failure))
    }
}
