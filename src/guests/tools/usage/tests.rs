//! Tests of the list of options, and of reading command lines by it.

use super::*;

/// The command line that the tool gets, or what it says instead.
fn checked_line(line: &str, flavour: Flavour) -> String {
    let argv: Vec<String> = line.split(' ').map(str::to_owned).collect();
    let usage = Usage::of(&argv[0], flavour).unwrap();
    match usage.read(&argv[1..], flavour) {
        Ok(Request::Run(line)) => line.argv(&argv[0]).join(" "),
        Ok(_) => "something else".to_owned(),
        Err(refusal) => usage.refusal(&argv[0], &refusal, flavour),
    }
}

#[test]
fn every_tool_has_an_entry_whose_help_fits_a_terminal() {
    let without_options = ["command-not-found", "false", "stress", "true"];
    for tool in TOOLS.iter().filter(|tool| !without_options.contains(&tool.name)) {
        let usage = Usage::of(tool.name, Flavour::Gnu).unwrap_or_else(|| panic!("{}", tool.name));
        let help = usage.help(tool.name, Flavour::Gnu);
        assert!(help.lines().skip(1).all(|line| line.len() <= 80), "{help}");
    }
}

#[test]
fn a_tool_gets_letters_with_attached_values() {
    for (typed, plain) in [
        ("grep x --after 3 -iv --line-buffered f", "grep -A3 -iv x f"),
        ("grep -aiUe -x --colour=never -2", "grep -aie-x --color=never -2"),
        ("grep -e  -- -f", "grep -e  -- -f"),
        ("tail --follow=name --lines=+2 -f", "tail --follow=name -n+2 -f"),
        ("sed --in-place=.old -ni", "sed -i.old -ni"),
        ("xargs -r --max-args 1 ls -l", "xargs -r -n1 -- ls -l"),
        ("chmod --rec -x f", "chmod -R -- -x f"),
        ("nc -lk -p 80 -e echo -n hi", "nc -lk -p80 -e echo -n hi"),
    ] {
        assert_eq!(checked_line(typed, Flavour::Gnu), plain);
    }
}

#[test]
fn a_real_option_is_told_from_a_wrong_one() {
    let not_modelled = "podlab: tac -s is not modelled; 'tac --help' lists the options that are\n";
    assert_eq!(checked_line("tac -s x", Flavour::Gnu), not_modelled);
    assert_eq!(
        checked_line("tac -j", Flavour::Gnu),
        "tac: invalid option -- 'j'\nTry 'tac --help' for more information.\n"
    );
    assert!(checked_line("grep -P x", Flavour::Busybox).starts_with("grep: invalid option -- 'P'"));
}
