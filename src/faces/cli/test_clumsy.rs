//! The checks of `podlab test` that only warn without `--strict`: the commands of the story, and the
//! dead ends of the clumsy learner.

use std::io::Write;
use std::sync::Arc;

use podlab_fuzz::clumsy::{self, Outcome};
use podlab_fuzz::story;
use podlab_scenario::Scenario;
use serde_json::json;

use super::args::Format;
use super::failure::Failure;
use super::test::Test;

#[derive(Clone, Copy, Debug, Default, clap::Args)]
pub(crate) struct Clumsy {
    /// Also play as a learner who makes a mistake in every step, once per seed, and warn about dead
    /// ends.
    #[arg(long)]
    clumsy: bool,
    /// Like --clumsy, but fail the test on any warning: a dead end, a command in the lesson text
    /// that cannot work, or a warning of `podlab run`.
    #[arg(long)]
    pub(crate) strict: bool,
}

/// The outcome of one check.
struct Warned {
    check: String,
    detail: String,
    warnings: Vec<String>,
}

impl Clumsy {
    /// Returns whether the scenario passes.
    pub(crate) fn test(
        self,
        scenario: &Arc<Scenario>,
        args: &Test,
        out: &mut dyn Write,
    ) -> Result<bool, Failure> {
        let mut has_passed = true;
        let seeds = if self.clumsy || self.strict { args.seeds } else { 0 };

        for seed in (0..seeds).map(|more| args.seed.wrapping_add(more)) {
            let outcome = clumsy::play(scenario, seed).map_err(Failure::input)?;
            let Some(Outcome { slips, undone, findings }) = outcome else { break };
            let noun = if slips == 1 { "mistake" } else { "mistakes" };
            let warned = Warned {
                check: format!("clumsy learner {seed}"),
                detail: format!("{slips} {noun}, {undone} repaired by undo"),
                warnings: findings.iter().map(ToString::to_string).collect(),
            };
            has_passed &= self.print(scenario, warned, args, out)?;
        }
        Ok(has_passed)
    }

    /// Prints nothing if all commands can work. `written` is the scenario in its full size.
    pub(crate) fn test_story(
        self,
        scenario: &Arc<Scenario>,
        written: &Scenario,
        args: &Test,
        out: &mut dyn Write,
    ) -> Result<bool, Failure> {
        let flaws = story::flaws(scenario, args.seed).map_err(Failure::input)?;
        if flaws.is_empty() {
            return Ok(true);
        }

        let warned = Warned {
            check: "story".to_owned(),
            detail: "some commands cannot work".to_owned(),
            warnings: flaws.iter().map(|flaw| flaw.warning(written).to_string()).collect(),
        };
        self.print(scenario, warned, args, out)
    }

    /// Returns whether the check passes.
    fn print(
        self,
        scenario: &Scenario,
        Warned { check, detail, warnings }: Warned,
        args: &Test,
        out: &mut dyn Write,
    ) -> Result<bool, Failure> {
        let passed = warnings.is_empty() || !self.strict;
        match args.files.output {
            Format::Text if warnings.is_empty() => writeln!(out, "  ok    {check}  {detail}")?,
            Format::Text => {
                let sign = if passed { "warn" } else { "FAIL" };
                for warning in warnings {
                    writeln!(out, "  {sign}  {check}  {}", warning.replace('\n', "\n        "))?;
                }
            }
            Format::Json => {
                let line = json!({
                    "scenario": scenario.name(),
                    "check": check,
                    "passed": passed,
                    "detail": detail,
                    "warnings": warnings,
                });
                writeln!(out, "{line}")?;
            }
        }
        Ok(passed)
    }
}
