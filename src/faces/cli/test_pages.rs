//! `podlab test` of scenarios in pages: what became of each set-up and each step.

use std::io::{self, Write};
use std::sync::Arc;

use serde_json::{Value, json};

use podlab_engine::SortedMap;
use podlab_scenario::Scenario;
use podlab_scenario::killercoda::{Converted, Refusal};
use podlab_scenario::pages::test::{PagesReport, Problem, Stage, test};

use super::args::Format;
use super::test::Test;

/// The results of scenarios that were not played.
const INVALID: &str = "invalid";
const SKIPPED: &str = "skipped";

pub(super) struct PagesTest<'t> {
    args: &'t Test,
    /// How many scenarios had each result.
    counts: SortedMap<&'static str, usize>,
    pub(super) has_failure: bool,
}

/// The fields that all lines of one scenario have.
struct Subject<'s> {
    name: &'s str,
    folder: &'s str,
}

impl<'t> PagesTest<'t> {
    pub(super) fn new(args: &'t Test) -> Self {
        Self { args, counts: SortedMap::new(), has_failure: false }
    }

    pub(super) fn converted(
        &mut self,
        converted: &Converted,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        let why = match converted.load() {
            Ok(scenario) => return self.scenario(&Arc::new(scenario), out),
            Err(why) => why,
        };

        let is_foreign = matches!(converted.text, Err(Refusal::NotKubernetes { .. }));
        let result = if is_foreign { SKIPPED } else { INVALID };
        if self.args.files.output == Format::Text {
            writeln!(out, "{}\n{}", converted.source, row(result, &why))?;
        }
        self.conclude(
            &Subject { name: "", folder: &converted.source },
            result,
            !is_foreign,
            &why,
            out,
        )
    }

    pub(super) fn scenario(
        &mut self,
        scenario: &Arc<Scenario>,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        let (seed, report) = self.worst_report(scenario);
        let subject = Subject { name: scenario.name(), folder: &scenario.source };

        if self.args.files.output == Format::Text {
            let seed =
                if seed == self.args.seed { String::new() } else { format!(", seed {seed}") };
            writeln!(out, "{}{seed}", subject.folder)?;
        }
        for stage in &report.stages {
            match self.args.files.output {
                Format::Text => print_stage(stage, out)?,
                Format::Json => writeln!(out, "{}", stage_line(&subject, stage))?,
            }
        }

        let outcome = report.outcome();
        self.conclude(&subject, outcome.name(), outcome.is_failure(), &format!("seed {seed}"), out)
    }

    /// The first that fails, or else that of the first seed.
    fn worst_report(&self, scenario: &Arc<Scenario>) -> (u64, PagesReport) {
        let seeds = (0..self.args.seeds).map(|more| self.args.seed.wrapping_add(more));
        let mut reports = seeds.map(|seed| (seed, test(scenario, seed).expect("it has pages")));

        let first = reports.next().expect("there is one seed at least");
        if first.1.outcome().is_failure() {
            return first;
        }
        reports.find(|(_, report)| report.outcome().is_failure()).unwrap_or(first)
    }

    fn conclude(
        &mut self,
        subject: &Subject<'_>,
        result: &'static str,
        is_failure: bool,
        detail: &str,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        *self.counts.entry(result).or_default() += 1;
        self.has_failure |= is_failure;

        if self.args.files.output == Format::Json {
            writeln!(out, "{}", line(subject, "all", result, is_failure, detail))?;
        }
        // A course takes minutes.
        out.flush()
    }

    /// `3 ok, 1 lacks`; `None` if there was no scenario.
    pub(super) fn summary(&self) -> Option<String> {
        let counts = self.counts.iter().map(|(result, count)| format!("{count} {result}"));
        Some(counts.collect::<Vec<_>>().join(", ")).filter(|summary| !summary.is_empty())
    }
}

fn row(result: &str, text: &str) -> String {
    format!("  {result:11}  {}", text.replace('\n', &format!("\n{:15}", "")))
}

fn print_stage(stage: &Stage, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{}", row(stage.outcome.name(), &format!("{}: {}", stage.name, stage.detail)))?;

    for Problem { place, command, message, is_lack, .. } in &stage.problems {
        let sign = if *is_lack { "lacks" } else { "-" };
        let text = match command.as_str() {
            "" => format!("{sign} {place}: {message}"),
            _ => format!("{sign} {place}: {command}\n    {message}"),
        };
        writeln!(out, "{}", row("", &text))?;
    }
    Ok(())
}

fn line(subject: &Subject<'_>, check: &str, result: &str, is_failure: bool, detail: &str) -> Value {
    json!({
        "scenario": subject.name,
        "folder": subject.folder,
        "check": check,
        "result": result,
        "passed": !is_failure,
        "detail": detail,
    })
}

fn stage_line(subject: &Subject<'_>, stage: &Stage) -> Value {
    let problems = stage.problems.iter().map(|problem| {
        json!({
            "place": problem.place,
            "command": problem.command,
            "message": problem.message,
            "lacks": problem.is_lack,
        })
    });

    let outcome = stage.outcome;
    let mut line = line(subject, &stage.name, outcome.name(), outcome.is_failure(), &stage.detail);
    line["problems"] = problems.collect();
    line
}
