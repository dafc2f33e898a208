//! `podlab completions`: the completion script of a shell.

use clap::builder::PossibleValuesParser;
use clap::{Command, CommandFactory};
use clap_complete::Shell;

use podlab_scenario::course::Course;
use podlab_scenario::{catalog, failure};

use super::command_line::CommandLine;

/// Their first argument may be the name of a scenario.
const TAKE_SCENARIOS: [&str; 9] =
    ["play", "run", "lint", "test", "serve", "shot", "handout", "classroom", "web"];

pub(crate) fn script(shell: Shell) -> String {
    let places = [catalog::LAB, catalog::HARDEN, "sandbox", catalog::EMPTY_SANDBOX];
    let scenarios =
        Vec::from_iter(Course::get().lessons().chain(catalog::experiment_names()).chain(places));
    let failures = Vec::from_iter(failure::built_in().iter().map(|it| it.name.as_str()));

    // clap would offer the hidden commands too, and cannot remove one.
    let whole = CommandLine::command();
    let shown = whole.get_subcommands().filter(|command| !command.is_hide_set());
    let mut program = Command::new("podlab")
        .version(env!("CARGO_PKG_VERSION"))
        .args(whole.get_arguments())
        .subcommands(shown.map(|command| match command.get_name() {
            "break" => offering(command, &failures),
            name if TAKE_SCENARIOS.contains(&name) => offering(command, &scenarios),
            _ => command.clone(),
        }));

    let mut script = Vec::new();
    clap_complete::generate(shell, &mut program, "podlab", &mut script);
    let mut script = String::from_utf8_lossy_owned(script);

    let [scenarios, failures] = [scenarios, failures].map(|names| names.join(" "));
    if shell == Shell::Zsh {
        // A plain list would take the place of the files.
        let with_files = format!("{{compadd {scenarios}; _files}}");
        script = script.replace(&format!("({scenarios})"), &with_files);
    }
    if shell == Shell::Fish {
        // clap's script for fish has only the values of options.
        let after = "complete -c podlab -n '__fish_seen_subcommand_from";
        script += &format!("{after} {}' -a '{scenarios}'\n", TAKE_SCENARIOS.join(" "));
        script += &format!("{after} break' -f -a '{failures}'\n");
    }

    script
}

/// The command with these names as the values of its first argument.
fn offering(command: &Command, names: &[&'static str]) -> Command {
    let first = command.get_positionals().next().map(clap::Arg::get_id);
    command.clone().mut_args(|argument| match Some(argument.get_id()) == first {
        true => argument.value_parser(PossibleValuesParser::new(names.iter().copied())),
        false => argument,
    })
}
