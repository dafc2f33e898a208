//! `podlab trace`: one request hop by hop, in a cluster that lives no longer than the command.

use std::io::Write;

use serde_json::json;

use podlab_cluster::trace::{Source, Target, Trace};
use podlab_engine::SimDuration;
use podlab_printers::tabwriter::TableWriter;
use podlab_session::Session;

use super::args::{self, Format};
use super::failure::{Failure, warn};
use super::{NOT_MET, sources};

/// For each command of `--after`.
const COMMAND_TIME_MAX: SimDuration = SimDuration::from_secs(300);

/// Traces the request; the exit code says whether it arrives.
///
/// # Errors
/// When the scenario, the sender or the target cannot be used, or a command of `--after` fails.
pub(crate) fn trace(args: &args::Trace, out: &mut dyn Write) -> Result<u8, Failure> {
    let Some(target) = Target::parse(&args.target) else {
        let text = &args.target;
        return Err(Failure::input(format!(
            "{text:?} is not a valid target; expected http://NAME[:PORT][/PATH], NAME:PORT or \
             ADDRESS:PORT"
        )));
    };
    let source = source(&args.from, &args.namespace)?;

    let scenario = sources::scenario_or_sandbox(args.scenario.as_deref())?;
    let scenario = sources::with_one_cluster(scenario)?;
    let mut session = Session::open(scenario, args.seed).map_err(Failure::input)?;
    for line in &args.after {
        run_command(&mut session, line)?;
    }
    session.run_for(args.at);

    let trace = session.cluster().trace_url(&source, &target).map_err(Failure::input)?;
    print(&trace, args.output, out)?;
    Ok(if trace.arrives { 0 } else { NOT_MET })
}

/// A trace after a failed command would describe a cluster that the user did not ask for.
fn run_command(session: &mut Session, line: &str) -> Result<(), Failure> {
    let invocation = session.kubectl(line.trim_prefix("kubectl "));
    session.run_until_done(invocation, COMMAND_TIME_MAX);

    match session.cluster().outcome_of(invocation) {
        Some((0, _)) => {}
        Some((code, output)) => {
            let output = output.trim_end();
            let message = format!("--after {line:?} ended with exit code {code}:\n{output}");
            return Err(Failure::input(message));
        }
        // That may be intended, as with a server that `exec` has started.
        None => warn(format_args!("--after {line:?} did not finish")),
    }
    Ok(())
}

fn print(trace: &Trace, format: Format, out: &mut dyn Write) -> std::io::Result<()> {
    if format == Format::Json {
        let hops = trace.hops.iter();
        let hops: Vec<_> =
            hops.map(|hop| json!({"hop": hop.hop, "place": hop.place, "what": hop.what})).collect();
        let line = json!({"hops": hops, "arrives": trace.arrives, "end": trace.end});
        return writeln!(out, "{line}");
    }

    let header = ["HOP", "WHERE", "WHAT"].map(str::to_owned).to_vec();
    let rows =
        trace.hops.iter().map(|hop| vec![hop.hop.to_owned(), hop.place.clone(), hop.what.clone()]);
    let table: Vec<Vec<String>> = std::iter::once(header).chain(rows).collect();
    write!(out, "{}", TableWriter::new().rows(&table))?;
    writeln!(out, "{}", trace.end)
}

fn source(text: &str, namespace: &str) -> Result<Source, Failure> {
    match text.split_once('/') {
        Some(("pod" | "po" | "pods", name)) => Ok(Source::Pod(namespace.into(), name.into())),
        Some(("node" | "no" | "nodes", name)) => Ok(Source::Node(name.into())),
        None if text == "outside" => Ok(Source::Outside),
        _ => {
            Err(Failure::input(format!("--from {text:?}: expected pod/NAME, node/NAME or outside")))
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::BAD_INPUT;

    #[test]
    fn a_command_that_fails_stops_the_trace() {
        let words =
            ["podlab", "trace", "--from=node/node-1", "--after=delete pod absent", "web:80"];
        let mut out = Vec::new();
        let mut err = Vec::new();
        let code = crate::main(words.map(Into::into), &mut out, &mut err);

        let err = String::from_utf8(err).unwrap();
        assert!(err.contains(r#"pods "absent" not found"#), "{err}");
        assert_eq!(code, BAD_INPUT);
        assert!(out.is_empty());
    }
}
