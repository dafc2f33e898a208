//! `podlab sh --in LESSON`: a script on the workstation of a lesson, with podlab's own streams.

use std::io::{self, BufRead, IsTerminal, Read, Write};
use std::sync::Arc;

use podlab_app::locale::Locale;
use podlab_app::model::computer::DownloadError;
use podlab_app::model::folder::OwnFolder;
use podlab_app::why::Reader;
use podlab_cluster::Input;
use podlab_cluster::workstation::{LogStream, ScriptRun, WordCall, word_calls};
use podlab_model::text::with_line_feeds;
use podlab_scenario::own_files::Mirror;
use podlab_scenario::run::{advance_explaining, leave_downloads_to_caller, submit};
use podlab_scenario::words::{Word, deliver_download, download, not_available, wanted_url};
use podlab_scenario::{Language, Run};

use super::args::{self, FetchOptions};
use super::failure::{Failure, warn};
use super::fetch::on_demand::Downloads;
use super::files::{read_stdin_text, read_text};
use super::own_folder::DiskFolder;
use super::{NOT_MET, sources, why};

/// Standard input is handed over in pieces of this size, however it arrives, so that a script takes
/// the same simulated time in every run.
const INPUT_BYTES: u64 = 1 << 20;

/// Runs the script; the exit code is its own.
pub(super) fn run(
    lesson: &str,
    args: &args::Shell,
    language: Option<Language>,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<u8, Failure> {
    let scenario = sources::scenario(lesson)?;
    let (text, arguments) = script(&args.script)?;
    let mut folder = args.files.as_deref().map(DiskFolder::open).transpose()?;
    let mut run = Run::open(Arc::clone(&scenario), args.seed).map_err(Failure::input)?;
    let arrived_at = run.cluster().now();
    if let Some(way) = sources::way_to(&scenario, args.step, args.seed)? {
        run.catch_up(&way);
    }
    podlab_scenario::step_scripts::troubles(run.lesson()).iter().for_each(warn);
    run.run_for(args.at);

    let locale = Locale::new(language.unwrap_or(Language::English));
    let mut mirror = Mirror::default();
    let mut follow_folder = |run: &mut Run| {
        let Some(folder) = &mut folder else { return Ok(()) };
        follow(folder, &mut mirror, run)
    };
    follow_folder(&mut run)?;
    leave_downloads_to_caller(&mut run);
    let fetch = FetchOptions { fetch: args.fetch, fetch_private: args.fetch_private };

    let number = run.start_script(text, arguments);
    let end = run.cluster().now() + args.script.until;
    let mut printed = 0;
    let code = loop {
        advance_explaining(&mut run, &|run: &Run, call: &WordCall| {
            let reader = Reader { cluster: run.cluster(), locale: &locale, arrived_at };
            why::reply_to_word(&reader, run, call)
        });
        answer_downloads(&mut run, fetch);

        let workstation = run.cluster().workstation();
        let script = workstation.script(number).expect("it has been started");
        print(script, printed, out, err)?;
        printed = script.output().len();

        if script.exit_code().is_some() || run.cluster().now() >= end {
            break script.exit_code();
        }
        // Only then, since the input may be a terminal or a pipe that never ends.
        if workstation.awaits_input(number) {
            let input = read_input()?;
            follow_folder(&mut run)?;
            run.feed_script(number, &input);
        }
    };

    for exceeded in run.cluster().exceeded_limits() {
        warn(exceeded);
    }
    let code = code.ok_or_else(|| {
        let until = args.script.until;
        Failure::NotMet(format!(
            "the script is still running after {until} of simulated time; wait longer with --until"
        ))
    })?;
    Ok(u8::try_from(code).unwrap_or(NOT_MET))
}

/// Simulated time passes far faster than anybody edits, so this is done only when the script has
/// waited for real.
fn follow(folder: &mut DiskFolder, mirror: &mut Mirror, run: &mut Run) -> Result<(), Failure> {
    let locale = Locale::new(Language::English);
    loop {
        let known = folder.omissions(&locale);
        let update =
            mirror.update(folder.files().map_err(Failure::input)?, run.scenario(), run.cluster());
        folder.omissions(&locale).iter().filter(|it| !known.contains(it)).for_each(warn);
        let has_removals = update.inputs.iter().any(|input| matches!(input, Input::Script(_)));
        for path in update.conflicts {
            warn(format_args!("{path} was not copied because the workstation has its own version"));
        }
        for path in update.too_large {
            warn(format_args!("{path} was not copied because large files changed too often"));
        }

        submit(run, update.inputs);
        if !has_removals {
            return Ok(());
        }
        run.advance();
    }
}

/// A file that has been kept needs no flag.
fn answer_downloads(run: &mut Run, options: FetchOptions) {
    let mut inputs = Vec::new();
    for call in word_calls(run.cluster()) {
        let Some(url) = wanted_url(call) else { continue };
        let downloads = Downloads::new(options);
        let result = downloads
            .kept(url)
            .filter(|_| call.word == Word::Download)
            .map(Ok)
            .or_else(|| options.fetch.then(|| downloads.download(url)));

        match result {
            Some(Ok(content)) => inputs.extend(deliver_download(call, url, content)),
            Some(Err(DownloadError::Other(error))) => {
                inputs.push(
                    call.reply(1, format!("podlab: {url} could not be downloaded: {error}\n")),
                );
            }
            Some(Err(_)) => inputs.push(call.reply(download::NOT_FOUND, String::new())),
            None => inputs.push(not_available(call)),
        }
    }
    submit(run, inputs);
}

/// Its text, and its arguments from `$0` on.
fn script(args: &args::Sh) -> Result<(String, Vec<String>), Failure> {
    let mut arguments = args.words.clone();
    let text = match (&args.command, args.words.first()) {
        (Some(text), _) => {
            arguments.insert(0, "bash".to_owned());
            return Ok((text.clone(), arguments));
        }
        (None, Some(file)) if file == "-" => {
            "bash".clone_into(&mut arguments[0]);
            read_stdin_text()?
        }
        (None, Some(file)) => read_text(file.as_ref())?,
        (None, None) => {
            return Err(Failure::input(
                "no script given; specify a FILE, - for standard input, or -c 'kubectl get pods'",
            ));
        }
    };
    Ok((with_line_feeds(&text), arguments))
}

/// Writes the output that follows the first `printed` bytes.
fn print(
    script: &ScriptRun,
    printed: usize,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> io::Result<()> {
    for (stream, bytes) in script.output_from(printed) {
        let to: &mut dyn Write = if stream == LogStream::Stdout { out } else { err };
        to.write_all(bytes)?;
        // Both may go to one terminal, and have to stay in order there.
        to.flush()?;
    }
    Ok(())
}

/// The next piece of standard input; empty at its end.
fn read_input() -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let mut input = io::stdin().lock().take(INPUT_BYTES);
    if io::stdin().is_terminal() {
        input.read_until(b'\n', &mut bytes)?;
    } else {
        input.read_to_end(&mut bytes)?;
    }
    Ok(bytes)
}
