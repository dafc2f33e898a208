//! Tests of single flags, and of what holds for all of them.

use super::console::Console;

#[test]
fn a_command_refuses_the_flags_of_its_siblings() {
    let mut console = Console::new();
    for (command, flag) in [
        ("config current-context", "--minify"),
        ("create configmap", "--type"),
        ("create clusterrolebinding", "--role"),
    ] {
        let usage = format!("See 'kubectl {command} --help' for usage.");
        let output = console.run(&format!("{command} {flag} x"));
        assert_eq!(output, format!("error: unknown flag: {flag}\n{usage}\n[exit 1]\n"));
    }
}
