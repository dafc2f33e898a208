//! `podlab test --clumsy`: lets the clumsy learner play a scenario, and prints its dead ends.

use std::io::Write;
use std::sync::Arc;

use podlab_fuzz::clumsy::{self, Outcome};
use podlab_scenario::Scenario;
use serde_json::json;

use super::args::Format;
use super::failure::Failure;
use super::test::Test;

#[derive(Clone, Copy, Debug, Default, clap::Args)]
pub(crate) struct Clumsy {
    /// Also play as a learner who slips in every step, once for each seed, and warn of dead ends.
    #[arg(long)]
    clumsy: bool,
    /// Like --clumsy, but a dead end fails the test.
    #[arg(long)]
    strict: bool,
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
            let passed = findings.is_empty() || !self.strict;
            has_passed &= passed;

            let check = format!("clumsy learner {seed}");
            let noun = if slips == 1 { "slip" } else { "slips" };
            let detail = format!("{slips} {noun}, {undone} repaired by undo");
            let warnings = Vec::from_iter(findings.iter().map(ToString::to_string));
            match args.files.output {
                Format::Text if warnings.is_empty() => writeln!(out, "  ok    {check}  {detail}")?,
                Format::Text => {
                    let sign = if passed { "warn" } else { "FAIL" };
                    for warning in warnings {
                        writeln!(
                            out,
                            "  {sign}  {check}  {}",
                            warning.replace('\n', "\n        ")
                        )?;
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
        }
        Ok(has_passed)
    }
}
