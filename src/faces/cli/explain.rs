//! `podlab explain`: the reference for authors of lessons.

use std::io::Write;

use podlab_app::locale::Locale;
use podlab_app::outcome::words;
use podlab_scenario::reference::{self, Entry};
use podlab_scenario::{Language, failure};
use podlab_tui::widget::text::wrap;
use serde_json::json;

use super::args::Format;
use super::failure::Failure;

/// With its indentation, a description fits a terminal of 80 columns.
pub(super) const DESCRIPTION_WIDTH: usize = 74;

const GOALS: &str = "\
A goal is a CEL expression (https://cel.dev). A missing value makes it false.

  operators   ==  !=  <  <=  >  >=  in  &&  ||  !  has(p.spec.nodeName)
  on lists    .size()  .exists(p, p.ready)  .filter(p, p.ready)  .map(p, p.node)
              .all(p, p.ready), which is also true for an empty list
  on strings  .contains('x')  .startsWith('x')  .endsWith('x')
              .matches('^a+$')  .split(':')
  and more    cel.bind(p, pods('default')[0], p.ready), and admission policy functions

In a running lesson, `check --expr EXPRESSION` evaluates an expression.";
const FAULTS: &str = "\
In a timeline:  - {at: 1m, fault: {kind: NodeDown, node: node-1}}
In a solution:  - fault NodeDown node-1

To target the node of a Pod: pod/ledger-0, pod/app=web, pod/NAMESPACE/ledger-0.
A pod can be a label selector: app=web.";
const FAILURES: &str = "\
A timeline also accepts the lab's failures, as `break: NAME`:

In a timeline:  - {at: 1m, break: pending}
On its own:     podlab break pending";

/// Arguments of `explain`.
#[derive(Debug, clap::Args)]
#[command(arg_required_else_help = true)]
pub(crate) struct Explain {
    /// What to list.
    #[arg(value_enum)]
    pub topic: Topic,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Topic {
    /// The functions and fields available in goal expressions.
    Goals,
    /// The faults that can be injected and repaired.
    Faults,
    /// The add-ons that can be installed in a cluster.
    Addons,
    /// The commands available in solutions and wrong answers.
    Commands,
}

/// # Errors
/// When the output is closed.
pub(crate) fn explain(args: &Explain, out: &mut dyn Write) -> Result<u8, Failure> {
    let sections = match args.topic {
        Topic::Goals => vec![
            (GOALS, reference::goals()),
            ("\nObjects have their YAML fields, plus these:", reference::fields()),
        ],
        Topic::Faults => vec![(FAULTS, reference::faults())],
        Topic::Addons => {
            vec![("In a scenario:  cluster: {addons: [metrics-server]}", reference::addons())]
        }
        Topic::Commands => {
            vec![("Commands for `run` in solutions and wrong answers:", reference::commands())]
        }
    };

    for (introduction, entries) in sections {
        if args.output == Format::Json {
            for entry in &entries {
                writeln!(out, "{}", json!(entry))?;
            }
            continue;
        }
        writeln!(out, "{introduction}\n")?;
        for Entry { usage, about } in entries {
            writeln!(out, "{usage}\n    {}", wrap(&about, DESCRIPTION_WIDTH).join("\n    "))?;
        }
    }

    // Programs take each line of the JSON for a fault.
    if args.topic == Topic::Faults && args.output == Format::Text {
        print_failures(out)?;
    }
    Ok(0)
}

fn print_failures(out: &mut dyn Write) -> std::io::Result<()> {
    let locale = Locale::new(Language::English);
    let failures = failure::built_in();
    let width = failures.iter().map(|it| it.name.len()).max().unwrap_or(0);

    writeln!(out, "\n{FAILURES}\n")?;
    for failure in failures {
        writeln!(out, "{:width$}  {}", failure.name, words::title(&locale, failure))?;
    }
    Ok(())
}
