//! What `install`, `upgrade`, `rollback` and `template` share: from flags to a rendered release,
//! and its hooks and waits.

use std::sync::Arc;

use podlab_engine::{SortedMap, go_parse};
use podlab_kubectl::{Failure, Session};

use crate::chart::{Chart, subcharts};
use crate::cluster::hooks::Runner;
use crate::cluster::objects::{Method, Resource};
use crate::cluster::wait::{self, Goal};
use crate::cluster::{self, Discovery, stage, storage};
use crate::encoding::Table;
use crate::error::{Context, Result, bail, caught, log_line};
use crate::functions::Lookups;
use crate::limits::LOOKUP_ROUNDS;
use crate::release::{Release, Status};
use crate::render::capabilities::Capabilities;
use crate::render::manifests::{self, Manifest, with_source};
use crate::render::{self, Job, Purpose};
use crate::values::{self, Coalescer, Nulls, schema};
use crate::{Helm, semver};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum DryRun {
    None,
    Client,
    Server,
}

/// Reads `--dry-run`, and warns of its old forms.
pub(super) fn dry_run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<DryRun> {
    let value = helm.flags.dry_run.or_empty();
    let (mode, warning) = match (value, go_parse::boolean(value).ok()) {
        ("none", _) => return Ok(DryRun::None),
        ("client", _) => return Ok(DryRun::Client),
        ("server", _) => return Ok(DryRun::Server),
        ("unset", _) => (
            DryRun::Client,
            "--dry-run is deprecated and should be replaced with '--dry-run=client'".to_owned(),
        ),
        (_, Some(true)) => (
            DryRun::Client,
            format!(
                "boolean '--dry-run={value}' flag is deprecated and must be replaced with \
                 '--dry-run=client'"
            ),
        ),
        (_, Some(false)) => (
            DryRun::None,
            format!(
                "boolean '--dry-run={value}' flag is deprecated and must be replaced with \
                 '--dry-run=none'"
            ),
        ),
        _ => {
            bail!("invalid dry-run value ({value:?}). Must be \"none\", \"server\", or \"client\"")
        }
    };

    session.err(&log_line("WARN", &warning, &[]));
    Ok(mode)
}

/// A chart, and the values that the user gives it.
#[derive(Clone)]
pub(super) struct Input {
    pub(super) chart: Arc<Chart>,
    pub(super) config: Arc<Table>,
}

impl Input {
    /// All that a command reads from the host.
    pub(super) fn read(
        helm: &Helm<'_>,
        session: &mut Session<'_>,
        reference: &str,
    ) -> Result<Self> {
        stage(session, &|session| {
            let mut chart = super::source::load(helm, session, reference)?;
            let config = values::from_flags(helm.flags, &helm.files)?;
            if chart.metadata.text("type") == "library" {
                bail!("library charts are not installable");
            }
            if chart.metadata.json()["deprecated"] == true {
                session.err(&log_line("WARN", "this chart is deprecated", &[]));
            }

            if chart.check_dependencies().is_err() && helm.flags.dependency_update {
                super::dependency::update_chart(helm, session, reference)?;
                chart = Chart::load(&helm.files, reference)
                    .context("failed reloading chart after repo update")?;
            }
            chart.check_dependencies().context(
                "an error occurred while checking for chart dependencies. You may need to run \
                 'helm dependency build' to fetch missing dependencies",
            )?;
            Ok(Self { chart: Arc::new(chart), config: Arc::new(config) })
        })
    }

    /// With only the subcharts that take part.
    pub(super) fn resolved(&self, session: &mut Session<'_>) -> Result<Self> {
        stage(session, &|session| {
            let mut chart = (*self.chart).clone();
            let mut log = String::new();
            subcharts::resolve(&mut chart, &self.config, &mut log)?;

            session.err(&log);
            Ok(Self { chart: Arc::new(chart), config: Arc::clone(&self.config) })
        })
    }

    /// A first revision that has not been rendered. `labels` are those that it inherits.
    pub(super) fn release(
        &self,
        helm: &Helm<'_>,
        session: &Session<'_>,
        name: &str,
        mut labels: SortedMap<String, String>,
    ) -> Result<Release> {
        for (key, value) in helm.flags.labels.split().iter().filter_map(|pair| pair.split_once('='))
        {
            if storage::SYSTEM_LABELS.contains(&key) {
                bail!(
                    "user supplied labels contains system reserved label name. System labels: [{}]",
                    storage::SYSTEM_LABELS.join(" ")
                );
            }
            labels.insert(key.to_owned(), value.to_owned());
        }
        labels.retain(|_, value| value != "null");

        let now = cluster::now(session);
        Ok(Release {
            name: name.to_owned(),
            namespace: session.namespace().to_string(),
            revision: 1,
            status: Status::PendingInstall,
            description: "Initial install underway".to_owned(),
            first_deployed: now,
            last_deployed: now,
            deleted: None,
            chart: Arc::clone(&self.chart),
            config: Arc::clone(&self.config),
            manifest: "".into(),
            hooks: Arc::default(),
            notes: "".into(),
            labels,
            is_server_side: helm.flags.server_side.or_empty() != "false",
        })
    }
}

/// The values with the chart's defaults, checked against its schemas.
pub(super) fn final_values(
    helm: &Helm<'_>,
    chart: &Chart,
    config: &Table,
    log: &mut String,
) -> Result<Table> {
    let mut coalescer = Coalescer::new(Nulls::Remove);
    let values = coalescer.chart(chart, config.clone())?;
    *log += &coalescer.log;

    if !helm.flags.skip_schema_validation {
        schema::check_chart(chart, &values)?;
    }
    Ok(values)
}

#[derive(Clone)]
pub(super) struct Rendered {
    pub(super) release: Release,
    pub(super) manifests: Arc<[Manifest]>,
    /// If a template has failed or made no YAML. The release's manifest is then the raw output.
    pub(super) failure: Option<Failure>,
}

/// Fills in the manifest, hooks and notes of a release. Without `discovery` no cluster is asked.
pub(super) fn render(
    helm: &Helm<'_>,
    session: &mut Session<'_>,
    release: &Release,
    purpose: Purpose,
    discovery: Option<&Discovery>,
) -> Result<Rendered> {
    stage(session, &|session| {
        let flags = helm.flags;
        let values = stage(session, &|session| {
            let mut log = String::new();
            let values = final_values(helm, &release.chart, &release.config, &mut log);
            session.err(&log);
            values.map(Arc::new)
        })?;

        let capabilities = stage(session, &|_| match discovery {
            Some(discovery) => Ok(Arc::new(Capabilities::discovered(
                discovery.kube_version(),
                &discovery.custom_kinds,
            ))),
            None => {
                Capabilities::assumed(flags.kube_version.or_empty(), &flags.api_versions.split())
                    .map(Arc::new)
            }
        })?;

        let job = Job {
            chart: &release.chart,
            values: &values,
            name: &release.name,
            namespace: &release.namespace,
            revision: release.revision,
            purpose,
            capabilities: &capabilities,
            lookups: None,
            now: helm.started,
            seed: helm.seed,
        };

        let mut rendered =
            Rendered { release: release.clone(), manifests: Arc::new([]), failure: None };
        let result = caught(render_files(session, job, discovery))?;
        rendered.failure =
            result.and_then(|files| sort(helm, session, (*files).clone(), &mut rendered)).err();
        Ok(rendered)
    })
}

type Files = SortedMap<String, String>;

/// Renders until every `lookup` has had its answer.
fn render_files(
    session: &mut Session<'_>,
    job: Job<'_>,
    discovery: Option<&Discovery>,
) -> Result<Arc<Files>> {
    let range = job.chart.metadata.text("kubeVersion");
    if !range.is_empty() && !semver::is_compatible(range, &job.capabilities.plain_version()) {
        bail!(
            "chart requires kubeVersion: {range} which is incompatible with Kubernetes {}",
            job.capabilities.kube_version
        );
    }

    let mut answers = Arc::new(Lookups::new());
    for _ in 0..LOOKUP_ROUNDS {
        let (files, questions) = stage(session, &|_| {
            let rendering = render::render(&Job { lookups: discovery.map(|_| &*answers), ..job });
            let distinct: podlab_engine::SortedSet<_> = rendering.unanswered.into_iter().collect();
            Ok((rendering.files.map(Arc::new), distinct.into_iter().collect::<Arc<[_]>>()))
        })?;
        let Some(discovery) = discovery.filter(|_| !questions.is_empty()) else { return files };

        answers = stage(session, &|session| {
            let found = session.try_each(&questions, |session, lookup| {
                Ok(caught(discovery.look_up(session, lookup))?.map_err(|failure| failure.message()))
            })?;
            let mut all = (*answers).clone();
            all.extend(questions.iter().cloned().zip(found.iter().cloned()));
            Ok(Arc::new(all))
        })?;
    }
    bail!(
        "podlab: a chart may have {LOOKUP_ROUNDS} lookups in a row that each depend on the one \
         before"
    )
}

fn sort(
    helm: &Helm<'_>,
    session: &mut Session<'_>,
    mut files: Files,
    rendered: &mut Rendered,
) -> Result<()> {
    let flags = helm.flags;
    let release = &mut rendered.release;
    release.notes =
        manifests::take_notes(&mut files, release.chart.name(), flags.render_subchart_notes).into();

    let mut log = String::new();
    let (mut sorted, hooks) = manifests::sort(&files, &mut log).inspect_err(|_| {
        let raw = files.iter().filter(|(_, text)| !text.trim().is_empty());
        release.manifest =
            raw.map(|(path, text)| with_source(path, text)).collect::<String>().into();
    })?;
    session.err(&log);

    if flags.include_crds {
        let crds = release.chart.crds().into_iter().map(|file| Manifest {
            text: file.text(),
            path: file.name,
            kind: String::new(),
        });
        sorted = crds.chain(sorted).collect();
    }

    let texts = sorted.iter().map(|manifest| {
        let is_hidden = manifest.kind == "Secret" && flags.hide_secret;
        with_source(
            &manifest.path,
            if is_hidden {
                "# HIDDEN: The Secret output has been suppressed"
            } else {
                &manifest.text
            },
        )
    });
    release.manifest = texts.collect::<String>().into();
    release.hooks = Arc::new(hooks);
    rendered.manifests = sorted.into();
    Ok(())
}

impl Helm<'_> {
    /// Whether objects are waited for, and not only hooks.
    pub(super) fn waits(&self) -> bool {
        let wait = self.flags.wait.or_empty();
        matches!(wait, "watcher" | "legacy")
            || go_parse::boolean(wait) == Ok(true)
            || self.flags.rollback_on_failure
    }

    /// Whether to apply on the server, given whether the revision before was.
    pub(super) fn is_server_side(&self, was_before: bool) -> Result<bool> {
        match self.flags.server_side.or_empty() {
            "auto" => Ok(was_before),
            "true" => Ok(true),
            "false" => Ok(false),
            other => bail!("invalid/unknown release server-side apply method: {other}"),
        }
    }

    pub(super) fn method(&self, release: &Release) -> Method {
        Method {
            is_server_side: release.is_server_side,
            forces_conflicts: self.flags.force_conflicts,
            replaces: self.flags.force_replace,
        }
    }

    pub(super) fn run_hooks(
        &self,
        session: &mut Session<'_>,
        discovery: &Discovery,
        release: &mut Release,
        event: &'static str,
    ) -> Result<()> {
        if self.flags.no_hooks {
            return Ok(());
        }

        let is_server_side = release.is_server_side;
        Runner {
            discovery,
            event,
            timeout: self.flags.timeout(),
            waits: self.waits(),
            is_server_side,
            is_chosen: &|_| true,
        }
        .run(session, release)
    }

    pub(super) fn wait(&self, session: &mut Session<'_>, resources: &[Resource]) -> Result<()> {
        let goal = if self.flags.wait_for_jobs { Goal::ReadyWithJobs } else { Goal::Ready };
        if self.waits() {
            wait::until(session, resources, goal, self.flags.timeout())
        } else {
            Ok(())
        }
    }

    /// `--description`, or the usual words.
    pub(super) fn description<'d>(&'d self, usual: &'d str) -> &'d str {
        self.flags.description.non_empty().unwrap_or(usual)
    }
}

/// After Ctrl-C, says so and leaves only that as the error.
pub(super) fn note_cancellation(
    session: &mut Session<'_>,
    name: &str,
    failure: Failure,
) -> Failure {
    if !failure.message().ends_with(wait::CANCELLED) {
        return failure;
    }

    session.line(&format!("Release {name} has been cancelled."));
    crate::error::error(wait::CANCELLED)
}
