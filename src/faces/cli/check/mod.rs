//! `podlab check PATH`: tries each way to deploy in a cluster of its own.
//!
//! `applying`, `running` and `keeping` make an `item` of each thing that they find out, and `report` or
//! `json` prints those.

mod applying;
mod item;
mod json;
mod keeping;
mod report;
mod running;

use std::io::Write;
use std::path::PathBuf;

use podlab_app::locale::Locale;
use podlab_engine::SortedMap;
use podlab_import::as_written::Way;
use podlab_lab::Secrets;
use podlab_scenario::{Language, Run};

use super::NOT_MET;
use super::applied_folder::AppliedFolder;
use super::args::Format;
use super::failure::Failure;
use super::repository::Repository;
use item::{Item, Limits, Outcome, Section, Severity, Status, Step, Tally};
use report::Report;
use running::Trials;

#[derive(Debug, clap::Args)]
pub(crate) struct Check {
    /// A repository, a manifest file or folder, a kustomization or a chart.
    #[arg(value_name = "PATH")]
    folder: PathBuf,
    /// Check only this way to deploy, and show every step. Repeat the option to apply several
    /// together.
    #[arg(long, value_name = "NAME")]
    way: Vec<String>,
    /// The random seed. The same seed reproduces the same run.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    output: Format,
    /// Treat warnings as errors.
    #[arg(long)]
    strict: bool,
}

/// Returns 0 if it has tried everything and found no error, and with `--strict` no warning.
pub(super) fn check(
    args: &Check,
    language: Option<Language>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let repository = Repository::open_readable(&args.folder, None)?;
    let ways = repository.named(&args.way)?.map_or(repository.ways.all, |way| vec![way]);
    let locale = Locale::new(language.unwrap_or(Language::English));
    let mut limits = Limits::default();
    limits.unused_files.extend(repository.ways.unused);

    let items = repository.unreadable.iter().map(|it| Item::new(it.to_string(), Status::Untried));
    let unread = [Section { step: Step::Read, items: items.collect() }];
    let mut tally = Tally::default();
    tally.add(&unread);

    let mut has_tried = false;
    let results = ways.iter().map(|way| {
        let sections = try_way(way, args.seed, &locale, &mut limits);
        has_tried |= sections.len() > 1;
        tally.add(&sections);
        (&way.name, sections)
    });

    let mut report = Report { out, told: SortedMap::new() };
    let mut described = Vec::new();
    match (args.output, ways.len()) {
        (Format::Json, _) => described.extend(results.map(|(name, it)| json::way(name, &it))),
        (Format::Text, count) => {
            report.in_full("", &unread)?;
            report.ways(count, results)?;
        }
    }

    tally.has_untried |= !has_tried;
    let outcome = tally.outcome(args.strict);
    match args.output {
        Format::Json => {
            writeln!(
                report.out,
                "{}",
                json::report(&described, &unread[0], &limits, &tally, outcome)
            )?;
        }
        Format::Text => {
            report.limits(&limits)?;
            report.sum(&tally)?;
        }
    }

    match outcome {
        Outcome::Incomplete => Err(Failure::input(match args.output {
            Format::Text => "no errors were found, but the items marked -- could not be tested",
            Format::Json => "no errors were found, but not everything could be tested",
        })),
        Outcome::Passed => Ok(0),
        Outcome::Failed => Ok(NOT_MET),
    }
}

/// There is only one section if nothing could be applied.
fn try_way(way: &Way, seed: u64, locale: &Locale, limits: &mut Limits) -> Vec<Section> {
    let first = |items| Section { step: Step::Apply, items };
    let folder = match AppliedFolder::apply(way, seed) {
        Ok(folder) => folder,
        Err(error) => return vec![first(vec![Item::new(error.to_string(), Status::Untried)])],
    };

    let mut commands = applying::commands(&folder, locale, limits);
    let secrets = secrets_of(way, &folder.run);
    for line in commands.iter_mut().flat_map(|it| &mut it.lines) {
        *line = secrets.hide(line);
    }

    let is_accepted = |it: &Item| it.status == Status::Passed || it.has(Severity::Warning);
    let is_empty = commands.iter().all(|it| it.status == Status::LeftOut)
        || way.objects().next().is_none() && !commands.iter().any(is_accepted);
    let is_incomplete = commands.iter().any(|it| !is_accepted(it) && it.status != Status::LeftOut);
    let items = applying::preparations(&folder, limits)
        .into_iter()
        .chain(commands)
        .chain(applying::defined_twice(way));

    let mut sections = vec![first(items.collect())];
    if !is_empty {
        sections.extend(Trials { folder, locale, is_incomplete }.sections(seed, limits));
    }
    sections
}

/// What the report must not quote. It names files and refused objects too, which no cluster has.
fn secrets_of(way: &Way, run: &Run) -> Secrets {
    let mut secrets = Secrets::of(run.cluster());
    for name in way.objects().filter_map(|it| it["metadata"]["name"].as_str()) {
        secrets.spare(name);
    }
    for source in way.sources() {
        secrets.spare(&source.command());
    }
    secrets
}
