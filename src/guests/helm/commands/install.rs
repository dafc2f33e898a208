//! `helm install`.
//!
//! Source: helm's `pkg/action/install.go`.

use std::sync::Arc;

use podlab_apiserver::Reason;
use podlab_engine::{SimDuration, SortedMap};
use podlab_gotemplate::Value;
use podlab_kubectl::{Failure, Session};
use serde_json::json;

use super::deploy::{self, DryRun, Input, Rendered};
use super::status::Report;
use crate::cluster::objects::{self, Method, Resources};
use crate::cluster::wait::{self, Goal};
use crate::cluster::{self, Discovery, manifest, stage, storage};
use crate::error::{Context, Result, bail, caught, error, log_line, wrap};
use crate::release::{self, Release, Status};
use crate::render::{Purpose, render_text};
use crate::{Helm, path};

const CRD_TIMEOUT: SimDuration = SimDuration::from_secs(60);

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let dry_run = deploy::dry_run(helm, session)?;
    let installed = name_and_chart(helm, session, None).and_then(|(name, reference)| {
        let input = Input::read(helm, session, reference)?;
        Installation { helm, name: &name, dry_run, replaces: helm.flags.replace }
            .run(session, &input)
    });

    report(helm, session, &installed.context("INSTALLATION FAILED")?)
}

/// Prints a release that was installed or upgraded.
pub(super) fn report(helm: &Helm<'_>, session: &mut Session<'_>, release: &Release) -> Result<()> {
    let flags = helm.flags;
    let layout =
        Report { has_values: flags.debug, has_notes: !flags.hide_notes, ..Report::default() };
    let structured = crate::output::structured(flags, &|| release.whole_value());
    session.out(&structured.map_or_else(|| layout.text(release), Ok)?);
    Ok(())
}

/// The name of the release, and the operand that names the chart.
pub(super) fn name_and_chart<'h>(
    helm: &'h Helm<'_>,
    session: &mut Session<'_>,
    usual_name: Option<&str>,
) -> Result<(String, &'h str)> {
    let flags = helm.flags;
    let template = flags.name_template.get();
    let generates = flags.generate_name;

    match (&*flags.operands, template, usual_name) {
        ([_, _], ..) if generates => bail!("cannot set --generate-name and also specify a name"),
        ([_, _], Some(_), _) => bail!("cannot set --name-template and also specify a name"),
        ([name, chart], ..) => Ok((name.clone(), chart)),
        ([chart], Some(template), _) => Ok((
            stage(session, &|_| {
                render_text("name-template", template, Value::Nil, helm.started, helm.seed)
            })?,
            chart,
        )),
        ([chart], _, Some(name)) => Ok((name.to_owned(), chart)),
        ([chart], ..) if generates => {
            let stem = path::base(chart)
                .split('.')
                .next()
                .filter(|stem| !stem.is_empty())
                .unwrap_or("chart");
            Ok((format!("{stem}-{}", helm.started.as_second()), chart))
        }
        ([_], ..) => bail!("must either provide a name or specify --generate-name"),
        (all, ..) => {
            bail!("expected at most two arguments, unexpected arguments: {}", all[2..].join(", "))
        }
    }
}

pub(super) struct Installation<'i> {
    pub(super) helm: &'i Helm<'i>,
    pub(super) name: &'i str,
    pub(super) dry_run: DryRun,
    /// Whether the name of a release that failed or was uninstalled may be taken.
    pub(super) replaces: bool,
}

/// An installation that nothing has stood in the way of so far.
#[derive(Clone)]
pub(super) struct Plan {
    pub(super) rendered: Rendered,
    /// `None` if the cluster is not asked.
    discovery: Option<Discovery>,
    resources: Resources,
    /// Whether some of the objects exist already.
    adopts: bool,
    predecessor: Option<Release>,
}

impl Installation<'_> {
    pub(super) fn run(&self, session: &mut Session<'_>, input: &Input) -> Result<Release> {
        let plan = self.plan(session, input)?;
        if let Some(failure) = &plan.rendered.failure {
            return Err(failure.clone());
        }

        let mut release = plan.rendered.release.clone();
        let Some(discovery) = plan.discovery.as_ref().filter(|_| self.dry_run == DryRun::None)
        else {
            release.set_status(Status::PendingInstall, "Dry run complete");
            return Ok(release);
        };

        self.create_namespace(session, discovery, &release)?;
        if let Some(mut last) = plan.predecessor.clone() {
            release.revision = last.revision + 1;
            if last.status != Status::Failed {
                last.set_status(Status::Superseded, "superseded by new release");
                storage::update(session, &last)?;
            }
        }
        storage::create(session, &release)?;

        if let Err(failure) = caught(self.deploy(session, discovery, &plan, &mut release))? {
            return Err(self.fail(session, release, failure)?);
        }
        release.set_status(Status::Deployed, self.helm.description("Install complete"));
        storage::record(session, &release)?;
        Ok(release)
    }

    /// All that comes before the first change, but for the CRDs.
    pub(super) fn plan(&self, session: &mut Session<'_>, input: &Input) -> Result<Plan> {
        stage(session, &|session| {
            let flags = self.helm.flags;
            if self.dry_run == DryRun::None && flags.hide_secret {
                bail!("hiding Kubernetes secrets requires a dry-run mode");
            }

            let predecessor = self.check_name(session)?;
            let input = input.resolved(session);
            let input = logged(session, input, "chart dependencies processing failed")?;
            self.install_crds(session, &input)?;

            let discovery =
                if self.dry_run == DryRun::Client { None } else { Some(Discovery::ask(session)?) };
            let purpose = if flags.is_upgrade { Purpose::Upgrade } else { Purpose::Install };
            let release = input.release(self.helm, session, self.name, SortedMap::new())?;
            let rendered =
                deploy::render(self.helm, session, &release, purpose, discovery.as_ref())?;

            let mut plan = Plan {
                rendered,
                discovery,
                resources: Resources::default(),
                adopts: false,
                predecessor,
            };
            if let Some(discovery) = plan.discovery.as_ref()
                && plan.rendered.failure.is_none()
            {
                let text = &plan.rendered.release.manifest;
                plan.resources = manifest::build(session, discovery, text, Some(&release))
                    .context("unable to build kubernetes objects from release manifest")?;

                if purpose == Purpose::Install {
                    plan.adopts = self.check_ownership(session, &plan.resources, &release)?;
                }
            }
            Ok(plan)
        })
    }

    /// Whether some of the objects exist, and may be adopted.
    fn check_ownership(
        &self,
        session: &mut Session<'_>,
        resources: &Resources,
        release: &Release,
    ) -> Result<bool> {
        let takes_any = self.helm.flags.take_ownership;
        objects::check_ownership(session, &[], resources, release, takes_any)
            .context("unable to continue with install")
    }

    /// The last revision of the release that is being replaced.
    fn check_name(&self, session: &mut Session<'_>) -> Result<Option<Release>> {
        const FAILED: &str = "release name check failed";

        let valid =
            release::check_name(self.name).context(&format!("release name {:?}", self.name));
        logged(session, valid, FAILED)?;
        if self.dry_run != DryRun::None {
            return Ok(None);
        }

        let last = match caught(storage::history(session, self.name))? {
            Ok(history) => history.last().cloned(),
            Err(failure) if cluster::is_unreachable(&failure) => {
                let failure = wrap("cluster reachability check failed", failure);
                session.err(&log_line("ERROR", &failure.message(), &[]));
                return Err(failure);
            }
            // Who may not list Secrets learns that when the release is stored.
            Err(_) => None,
        };

        let is_free = last.as_ref().is_none_or(|last| {
            self.replaces && matches!(last.status, Status::Failed | Status::Uninstalled)
        });
        if is_free {
            Ok(last)
        } else {
            logged(session, Err(error("cannot reuse a name that is still in use")), FAILED)
        }
    }

    /// Installs what is in `crds/`, and waits until the cluster serves it.
    fn install_crds(&self, session: &mut Session<'_>, input: &Input) -> Result<()> {
        stage(session, &|session| {
            let files: Arc<[_]> = stage(session, &|_| Ok(input.chart.crds().into()))?;
            if files.is_empty() || self.dry_run == DryRun::Client || self.helm.flags.skip_crds {
                return Ok(());
            }
            if self.dry_run == DryRun::Server {
                let message = "This chart or one of its subcharts contains CRDs. Rendering may \
                    fail or contain inaccuracies.";
                session.err(&log_line("WARN", message, &[]));
                return Ok(());
            }

            let discovery = Discovery::ask(session)?;
            let method = Method {
                forces_conflicts: self.helm.flags.force_conflicts,
                ..Method::plain(self.helm.flags.server_side.or_empty() != "false")
            };
            let installed = session.try_each(&files, |session, file| {
                let context = format!(
                    "failed to install CRD crds/{}",
                    file.name.rsplit_once("/crds/").map_or(&*file.name, |(_, name)| name)
                );
                let text: Arc<str> = stage(session, &|_| Ok(file.text().into()))?;
                let resources =
                    manifest::build(session, &discovery, &text, None).context(&context)?;
                if resources.is_empty() {
                    bail!("{context}: resources are empty");
                }

                create_if_missing(session, &resources, method).context(&context)?;
                wait::until(session, &resources, Goal::Ready, CRD_TIMEOUT)
            });
            installed.map(drop)
        })
    }

    fn create_namespace(
        &self,
        session: &mut Session<'_>,
        discovery: &Discovery,
        release: &Release,
    ) -> Result<()> {
        if !self.helm.flags.create_namespace {
            return Ok(());
        }

        let name = &release.namespace;
        let metadata = json!({"name": name, "labels": {"name": name}});
        let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata});
        let resources = manifest::build(session, discovery, &namespace.to_string(), None)?;
        create_if_missing(session, &resources, Method::plain(release.is_server_side))
    }

    fn deploy(
        &self,
        session: &mut Session<'_>,
        discovery: &Discovery,
        plan: &Plan,
        release: &mut Release,
    ) -> Result<()> {
        let helm = self.helm;
        helm.run_hooks(session, discovery, release, "pre-install").context("failed pre-install")?;

        if plan.adopts {
            objects::update(session, &[], &plan.resources, helm.method(release))?.result?;
        } else {
            objects::create(session, &plan.resources, Method::plain(release.is_server_side))?;
        }

        helm.wait(session, &plan.resources)?;
        helm.run_hooks(session, discovery, release, "post-install").context("failed post-install")
    }

    /// Records or undoes a failed installation, and returns the error to report.
    fn fail(
        &self,
        session: &mut Session<'_>,
        mut release: Release,
        failure: Failure,
    ) -> Result<Failure> {
        let name = self.name;
        let failure = deploy::note_cancellation(session, name, failure);
        release
            .set_status(Status::Failed, format!("Release {name:?} failed: {}", failure.message()));
        if !self.helm.flags.rollback_on_failure {
            storage::record(session, &release)?;
            return Ok(failure);
        }

        if let Err(second) = caught(super::uninstall::uninstall(self.helm, session, name))? {
            let context = format!(
                "an error occurred while uninstalling the release. original install error: {}",
                failure.message()
            );
            return Ok(wrap(&context, second));
        }

        let context = format!(
            "release {name} failed, and has been uninstalled due to rollback-on-failure being set"
        );
        Ok(wrap(&context, failure))
    }
}

/// helm both logs and returns some errors.
fn logged<T>(session: &mut Session<'_>, result: Result<T>, what: &str) -> Result<T> {
    result
        .inspect_err(|failure| {
            session.err(&log_line("ERROR", what, &[("error", &failure.message())]))
        })
        .context(what)
}

fn create_if_missing(
    session: &mut Session<'_>,
    resources: &Resources,
    method: Method,
) -> Result<()> {
    let created = session.try_each(resources, |session, resource| {
        match objects::create_one(session, resource, method) {
            Err(failure) if failure.is(Reason::AlreadyExists) => Ok(()),
            other => other,
        }
    });
    created.map(drop)
}
