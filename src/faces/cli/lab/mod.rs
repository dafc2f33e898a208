//! `podlab break`: causes a failure without the app, and prints what has happened. `experiment` does
//! the same for the failures of a timeline.

mod account;
mod document;
pub(crate) mod experiment;
mod page;
mod problems;
mod report_path;
mod survival;
mod table;
pub(crate) mod threads;

use std::io::Write;
use std::path::PathBuf;
use std::sync::Arc;

use clap::Args;
use podlab_app::locale::Locale;
use podlab_app::outcome::{report_file, words};
use podlab_app::symbols::Meaning;
use podlab_cluster::Cluster;
use podlab_engine::SortedSet;
use podlab_import::as_written::Disks;
use podlab_lab::problems::Severity;
use podlab_lab::{Secrets, production, variant};
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::failure::{self, Need, Plan, PlanError, Survey};
use podlab_scenario::{Language, Run, Scenario, assumptions, catalog, run};
use podlab_session::quoted;
use serde_json::{Value, json};

use super::applied_folder::AppliedFolder;
use super::args::{self, Format};
use super::console::Console;
use super::failure::{Failure, warn};
use super::progress_line::Doing;
use super::repository::Repository;
use super::sources;
use report_path::ReportPath;
pub(crate) use report_path::report_error;

#[derive(Debug, Args)]
pub(crate) struct Break {
    /// The failure to inject, such as pending or node-down, or a scenario to run. Omit it to list
    /// all failures.
    name: Option<String>,
    /// The target, such as deployment/web, shop/service/web or node/node-2. By default, podlab
    /// chooses a suitable one.
    #[arg(value_name = "KIND/NAME")]
    target: Option<String>,
    /// Test each workload against a rollout, a Pod deletion, a drain and a node failure, and print
    /// the results in one table.
    #[arg(long, conflicts_with = "name")]
    all: bool,
    /// Use this scenario's cluster [default: lab].
    #[arg(long = "in", value_name = "NAME|FILE")]
    scenario: Option<String>,
    /// Use your own application: a manifest file or folder, a kustomization or a chart.
    #[arg(long, value_name = "PATH", conflicts_with = "scenario")]
    from: Option<PathBuf>,
    /// With --from FOLDER: the chart, kustomization or subfolder to deploy, as listed by `podlab
    /// check`. Repeat the option to apply several together.
    #[arg(long, value_name = "NAME", requires = "from")]
    way: Vec<String>,
    /// The URL path that clients request, such as /api/books. By default, they try the Ingress
    /// paths, then /, then the readiness probe's path.
    #[arg(long, value_parser = url_path)]
    path: Option<String>,
    /// The random seed. The same seed reproduces the same run.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Also write an HTML report.
    #[arg(long, value_name = "FILE.html")]
    report: Option<PathBuf>,
    /// Print all details, including those that the chart shows.
    #[arg(long, requires = "name", conflicts_with = "all")]
    verbose: bool,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    output: Format,
}

fn url_path(text: &str) -> Result<String, &'static str> {
    let is_path = text.starts_with('/') && text.bytes().all(|it| it.is_ascii_graphic());
    is_path.then(|| text.to_owned()).ok_or("expected a path such as /api/books, without spaces")
}

/// A cluster that has settled, and the scenario that gives it.
struct Stage {
    scenario: Arc<Scenario>,
    cluster: Cluster,
    /// What `--way` has to say to get this cluster again.
    ways: Vec<String>,
}

pub(crate) fn run(
    args: &Break,
    language: Option<Language>,
    out: &mut Console<'_>,
) -> Result<u8, Failure> {
    let title = args.name.as_deref().unwrap_or("podlab break");
    let input =
        args.from.as_deref().unwrap_or(args.scenario.as_deref().unwrap_or_default().as_ref());
    break_or_list(args, language, out)
        .inspect_err(|error| report_error(args.report.as_slice(), title, input, error, language))
}

fn break_or_list(
    args: &Break,
    language: Option<Language>,
    out: &mut Console<'_>,
) -> Result<u8, Failure> {
    let language = language.unwrap_or(Language::English);
    let locale = Locale::new(language);
    let scenario = sources::scenario(args.scenario.as_deref().unwrap_or(catalog::LAB))?;
    if scenario
        .spec()
        .assessment
        .as_ref()
        .is_some_and(|it| it.kind == podlab_scenario::assessment::AssessmentKind::Exam)
    {
        return Err(Failure::input(format!(
            "{} is an exam, and the lab is not available in exams",
            scenario.name()
        )));
    }

    if let Some(report) =
        args.report.as_deref().map(ReportPath::new).transpose()?.filter(|it| it.is_junit)
    {
        return Err(report.refusal(
            &"JUnit reports list expectations, which only timelines have; use FILE.html \
                instead",
        ));
    }

    match &args.name {
        Some(name) => {
            let failure = failure::find(&scenario, name).map_err(Failure::input)?;
            // A directory on a node can neither fill up nor move, which these failures are about.
            let disks = (failure.target == failure::Target::Claim).then_some(Disks::Cloud);
            let stage = Stage::open(args, &scenario, disks, language, out)?;
            let _progress = out.progress(Doing::Simulating(language))?;
            stage.check_path(args)?;
            account::print(args, failure, stage, &locale, out)?;
        }
        None if args.all => {
            let stage = Stage::open(args, &scenario, None, language, out)?;
            let _progress = out.progress(Doing::Simulating(language))?;
            stage.check_path(args)?;
            survival::print(args, &stage, &locale, out)?;
        }
        None if args.from.is_some() || args.path.is_some() || args.report.is_some() => {
            return Err(Failure::input(
                "specify a failure, or try the common ones with --all; `podlab break` lists them",
            ));
        }
        None => list(&scenario, args.output, &locale, out)?,
    }
    Ok(0)
}

impl Break {
    /// The command for `podlab run FAILURE`. It always tries fixes, as `--suggest` asks.
    pub(crate) fn in_place_of(run: args::Run) -> Result<Self, Failure> {
        let is_for_scenario = run.until.is_some()
            || run.solution.is_some()
            || run.script.is_some()
            || run.events
            || run.strict
            || run.report.len() > 1;
        if is_for_scenario {
            return Err(Failure::input(format!(
                "{} is a failure, which supports only --seed, --suggest, --verbose, --output and one --report",
                run.scenario
            )));
        }

        Ok(Self {
            name: Some(run.scenario),
            target: None,
            all: false,
            scenario: None,
            from: None,
            way: Vec::new(),
            path: None,
            seed: run.seed,
            report: run.report.into_iter().next(),
            verbose: run.verbose,
            output: run.output,
        })
    }

    /// The name, unless a target or a cluster shows that it is meant as a failure.
    pub(crate) fn bare_name(&self) -> Option<&str> {
        let has_more = self.target.is_some()
            || self.scenario.is_some()
            || self.from.is_some()
            || self.path.is_some();
        self.name.as_deref().filter(|_| !has_more)
    }

    /// The command for `podlab break SCENARIO`.
    pub(crate) fn as_run_of(&self, scenario: &str) -> args::Run {
        args::Run {
            scenario: scenario.to_owned(),
            seed: self.seed,
            until: None,
            solution: None,
            script: None,
            events: false,
            suggest: false,
            strict: false,
            verbose: self.verbose,
            report: Vec::from_iter(self.report.clone()),
            output: self.output,
        }
    }

    /// The options that give this cluster and these visitors again, each after a blank.
    fn options(&self, ways: &[String]) -> String {
        let option = |name, value: &str| format!(" --{name} {}", quoted(value));
        let mut text =
            String::from_iter(self.from.iter().map(|it| option("from", &it.to_string_lossy())));
        text.extend(self.scenario.iter().map(|it| option("in", it)));
        text.extend(ways.iter().map(|it| option("way", it)));
        text.extend(self.path.iter().map(|it| option("path", it)));
        text
    }

    fn write_report(
        &self,
        mut page: report_file::Page<'_>,
        assumed: &[String],
        ways: &[String],
    ) -> Result<(), Failure> {
        let Some(path) = &self.report else { return Ok(()) };
        let words =
            [self.name.as_deref().unwrap_or("--all")].into_iter().chain(self.target.as_deref());
        let command = format!(
            "podlab break {}{} --seed {}",
            Vec::from_iter(words.map(quoted)).join(" "),
            self.options(ways),
            self.seed
        );
        page.assumptions(assumed.to_vec());
        ReportPath::new(path)?.write(&page.into_file(Some(&command)))
    }
}

impl Stage {
    fn new(scenario: Arc<Scenario>, cluster: &Cluster, ways: Vec<String>) -> Result<Self, Failure> {
        // A scenario with visitors of its own says itself how its application behaves.
        let mut cluster = cluster.clone();
        if cluster.loads().is_empty() {
            assumptions::prepare(&mut cluster).map_err(Failure::input)?;
        }
        Ok(Self { scenario, cluster, ways })
    }

    /// With `--from` the cluster is podlab's, so it gets what the failure needs. Returns a sentence about that.
    fn supply(
        &mut self,
        args: &Break,
        failure: &failure::Failure,
        locale: &Locale,
    ) -> Result<Option<String>, Failure> {
        let target = args.target.as_deref();
        let need = match Plan::new(failure, &self.cluster, target) {
            _ if args.from.is_none() => return Ok(None),
            _ if failure.needs.contains(&Need::ThreeMasters)
                && self.cluster.control_plane_nodes().len() < 3 =>
            {
                Need::ThreeMasters
            }
            Err(PlanError::Lacks(need)) => need,
            Ok(plan) if plan.is_about_majority() => Need::ThreeMasters,
            _ => return Ok(None),
        };

        if need == Need::ThreeMasters {
            let scenario =
                variant::with_masters(&self.scenario, &self.cluster, 3).map_err(Failure::input)?;
            let run = Run::open(Arc::clone(&scenario), args.seed).map_err(Failure::input)?;
            *self = Self::new(scenario, run.cluster(), self.ways.clone())?;
            return Ok(Some(locale.text("assumed-masters")));
        }

        let focus = Survey::named(&self.cluster, target).map_err(Failure::input)?.focus();
        let commands =
            assumptions::supply(&mut self.cluster, need, focus.as_ref()).map_err(Failure::input)?;
        if commands.is_empty() {
            return Ok(None);
        }
        Ok(Some(locale.sentence("assumed-supplied", &[("commands", &commands.join("; "))])))
    }

    fn check_path(&self, args: &Break) -> Result<(), Failure> {
        match &args.path {
            Some(_) if !self.cluster.loads().is_empty() => Err(Failure::input(
                "this scenario defines its own clients, so --path has no effect; their URL is set \
                 in `load`",
            )),
            Some(path) if !production::answers(&self.cluster, path) => Err(Failure::input(
                format!("no Service responds successfully to a request for {path}"),
            )),
            _ => Ok(()),
        }
    }

    fn open(
        args: &Break,
        scenario: &Arc<Scenario>,
        disks: Option<Disks>,
        language: Language,
        out: &Console<'_>,
    ) -> Result<Self, Failure> {
        let Some(path) = &args.from else {
            let _progress = out.progress(Doing::Simulating(language))?;
            // An experiment may begin its own timeline at once.
            let cluster = if is_stepless(scenario) {
                run::settled(scenario, args.seed)
            } else {
                Run::open(Arc::clone(scenario), args.seed).map(|run| run.cluster().clone())
            };
            return Self::new(Arc::clone(scenario), &cluster.map_err(Failure::input)?, Vec::new());
        };

        let locale = &Locale::new(language);
        let repository = Repository::open(path)?;
        let way = repository.choose(&args.way, locale)?;
        let was_asked = args.way.is_empty() && repository.ways.all.len() > 1;
        let ways = if was_asked { vec![way.name.clone()] } else { args.way.clone() };

        // Choosing the way may ask a question, so the progress begins only here.
        let _progress = out.progress(Doing::Simulating(language))?;
        let folder = AppliedFolder::apply_on(&way, args.seed, &[], disks)?;
        let secrets = Secrets::of(folder.run.cluster());
        for applied in &folder.applied {
            let (command, errors) = (applied.source.command(), applied.errors());
            if !errors.is_empty() {
                return Err(Failure::input(format!(
                    "`{command}` failed: {}\nRun `podlab check {}` to see why.",
                    secrets.hide(&errors.join("\n")),
                    quoted(&path.to_string_lossy())
                )));
            }
            for kind in SortedSet::from_iter(applied.skipped_kinds()) {
                warn(format!("`{command}` skipped {kind}, which no file defines"));
            }
        }
        if podlab_lab::problems::in_cluster(&folder.with_visitors()?, folder.own_manifests())
            .iter()
            .any(|problem| problem.severity == Severity::Error)
        {
            let path = path.display();
            let place = if disks == Some(Disks::Cloud) {
                " on the block disks that this failure requires,"
            } else {
                ""
            };
            warn(format!(
                "part of {path} is unhealthy{place} before any failure is injected; run `podlab check \
                 {path}` to see why"
            ));
        }
        let scenario = folder.scenario(&way.name, &way.files(), locale)?;
        Self::new(scenario, folder.run.cluster(), ways)
    }
}

fn list(
    scenario: &Scenario,
    format: Format,
    locale: &Locale,
    out: &mut Console<'_>,
) -> Result<(), Failure> {
    let failures = failure::all(scenario);
    if format == Format::Json {
        let entries = failures.iter().map(|it| {
            json!({"name": it.name, "group": it.group, "title": words::title(locale, it), "target": it.target, "lesson": it.lesson})
        });
        return Ok(writeln!(out, "{}", Value::from_iter(entries))?);
    }

    let width = failures.iter().map(|it| it.name.len()).max().unwrap_or(0);
    for group in failures.chunk_by(|one, other| one.group == other.group) {
        out.heading(words::group(locale, group[0].group))?;
        for failure in group {
            out.paint(Meaning::Accent, format_args!("  {:width$}", failure.name))?;
            writeln!(out, "  {}", words::title(locale, failure))?;
        }
    }
    Ok(writeln!(out, "\n{}", locale.text("lab-list-more"))?)
}
