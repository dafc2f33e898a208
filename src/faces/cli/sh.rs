//! `podlab sh`: a script in one simulated container, on a clock that does not wait.

use std::io::Write;

use serde_json::json;

use podlab_session::script::{Script, ScriptEvent, TimedScriptEvent};

use super::NOT_MET;
use super::args::{self, Format};
use super::failure::{Failure, warn};
use super::files::read_text;

/// A bare container lacks these, and the workstation of a scenario has them.
const WORKSTATION_TOOLS: [&str; 3] = ["kubectl", "k", "helm"];

/// Runs the script; the exit code is its own.
///
/// # Errors
/// When there is no script, or it cannot be read.
pub(crate) fn sh(args: &args::Sh, out: &mut dyn Write) -> Result<u8, Failure> {
    let script = script(args)?;
    let events = script.run().map_err(Failure::input)?;
    for event in &events {
        print(event, args.output, out)?;
    }

    if let Some(tool) = events.iter().find_map(missing_tool) {
        out.flush()?;
        warn(format_args!(
            "this container has no {tool} and no cluster; `podlab sh --in sandbox …` has both"
        ));
    }

    let Some(TimedScriptEvent { what: ScriptEvent::Exit(code, _), .. }) = events.last() else {
        let text = format!(
            "still running after {}; wait longer with --until, or stop it with --signal KILL@30s",
            args.until
        );
        return Err(Failure::NotMet(text));
    };
    Ok(u8::try_from(*code).unwrap_or(NOT_MET))
}

/// The tool of the workstation that the shell says it has not found.
fn missing_tool(event: &TimedScriptEvent) -> Option<&'static str> {
    let ScriptEvent::Error(text) = &event.what else { return None };
    let mut parts = text.rsplit(": ");
    let name = parts.next().filter(|it| it.contains("not found")).and(parts.next())?;
    WORKSTATION_TOOLS.into_iter().find(|tool| *tool == name)
}

fn script(args: &args::Sh) -> Result<Script, Failure> {
    let (text, file, arguments) = match (&args.command, args.words.split_first()) {
        (Some(text), _) => (text.clone(), None, args.words.clone()),
        (None, Some((file, arguments))) => {
            let text = read_text(file.as_ref())?;
            let name = std::path::Path::new(file)
                .file_name()
                .unwrap_or_default()
                .to_string_lossy()
                .into_owned();
            (text, Some(name), arguments.to_vec())
        }
        (None, None) => {
            return Err(Failure::input(
                "no script given; use podlab sh FILE or podlab sh -c 'echo hello'",
            ));
        }
    };
    let dialect = args.dialect.map(args::Dialect::to_shell_dialect);
    Ok(Script { text, file, arguments, dialect, signals: args.signal.clone(), timeout: args.until })
}

fn print(event: &TimedScriptEvent, format: Format, out: &mut dyn Write) -> std::io::Result<()> {
    let (kind, text) = match &event.what {
        ScriptEvent::Output(text) => ("out", text.to_string()),
        ScriptEvent::Error(text) => ("err", text.to_string()),
        ScriptEvent::Signal(text) => ("signal", text.clone()),
        ScriptEvent::Note(text) => ("podlab", text.clone()),
        ScriptEvent::Exit(code, reason) => ("exit", format!("{code} {reason}")),
    };

    if format == Format::Json {
        let seconds = event.at.as_micros() as f64 / 1e6;
        return writeln!(out, "{}", json!({"seconds": seconds, "kind": kind, "text": text}));
    }
    writeln!(out, "{:<9} {kind:<7} {text}", event.at.to_string())
}
