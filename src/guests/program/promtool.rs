//! `promtool`: queries the Prometheus in the same Pod, and validates configuration and rule files.
//!
//! Models `cmd/promtool`. **Not modelled.** Servers in other Pods, range queries, rule tests.

use podlab_machine::guest::Context;

use crate::Program;
use crate::prometheus::configuration::{Configuration, parse_rules};

const USAGE: &str = "usage: promtool query instant <server> <expr> | promtool check rules <file>... | promtool check config <file>";

/// `promtool query instant …`, `promtool check …`.
pub(crate) fn promtool(context: &mut Context<'_, '_>) -> i32 {
    let args: Vec<&str> = context.argv[1..].iter().map(String::as_str).collect();
    match args.as_slice() {
        ["query", "instant", _server, query] => query_instant(context, query),
        ["check", "rules", files @ ..] if !files.is_empty() => {
            check(context, files, |name, text| {
                parse_rules(name, text).map(|rules| format!("{} rules found", rules.len()))
            })
        }
        ["check", "config", file] => check(context, &[file], |name, text| {
            Configuration::read(name, text)
                .map(|_| format!("{name} is valid prometheus config file syntax"))
        }),
        _ => {
            context.print_error(USAGE);
            1
        }
    }
}

fn query_instant(context: &mut Context<'_, '_>, query: &str) -> i32 {
    let now = context.kernel.now;
    let processes = &context.kernel.sandbox.processes;
    let monitor = processes
        .values()
        .filter(|process| process.is_alive())
        .find_map(|process| process.body.get::<Program>()?.monitor());
    let response = monitor.map(|monitor| monitor.promtool_query(query, now));

    match response {
        Some(Ok(text)) => {
            context.print(&text);
            0
        }
        Some(Err(error)) => {
            context.print_error(&format!(
                "query error: bad_data: invalid parameter \"query\": {error}"
            ));
            1
        }
        None => {
            context.print_error("query error: Post \"http://localhost:9090/api/v1/query\": dial tcp [::1]:9090: connect: connection refused");
            1
        }
    }
}

/// Checks every file, also after a failure. `read` returns the summary of one that is valid.
fn check(
    context: &mut Context<'_, '_>,
    files: &[&str],
    read: impl Fn(&str, &str) -> Result<String, String>,
) -> i32 {
    let mut status = 0;
    for file in files {
        let path = context.path(file);
        let bytes = context.view().and_then(|view| view.read(&path));
        context.print_line(&format!("Checking {file}"));

        let outcome = match bytes {
            Ok(bytes) => read(file, &String::from_utf8_lossy(&bytes)),
            Err(error) => Err(format!("open {file}: {error}")),
        };
        match outcome {
            Ok(summary) => context.print_line(&format!("  SUCCESS: {summary}")),
            Err(error) => {
                context.print_line(&format!("  FAILED: {error}"));
                status = 1;
            }
        }
    }
    status
}
