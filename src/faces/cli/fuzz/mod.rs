//! `podlab fuzz`: plays seeded sessions and reports the bugs of podlab that they meet.

pub(super) mod worker;

use std::fs::File;
use std::io::{self, ErrorKind, Write};
use std::num::{NonZeroU64, NonZeroUsize};
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::Duration;

use anyhow::Context;
use podlab_engine::{SimDuration, Sort, SortedMap};
use podlab_fuzz::{lesson_of_seed, parse_script, shrink};
use podlab_session::{Session, quoted};

use crate::failure::Failure;
use crate::{NOT_MET, files, sources, value_parsers};
use worker::{Bug, FailedTrial, Job};

const DEFAULT_SEEDS: u64 = 100;
/// The most seeds for one worker process. Starting one costs about as much as a seed.
const BATCH_MAX: u64 = 25;

#[derive(Debug, clap::Args)]
pub(crate) struct FuzzArgs {
    /// The lesson or file to play [default: a different one for each seed].
    #[arg(value_name = "NAME|FILE")]
    scenario: Option<String>,
    /// How many seeds to play [default: 100, or 1 with --seed].
    #[arg(long, value_name = "N", value_parser = value_parsers::count::<NonZeroU64>)]
    seeds: Option<NonZeroU64>,
    /// The first seed [default: 1].
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Play the steps in this file instead of random ones.
    #[arg(long = "do", value_name = "FILE", conflicts_with = "seeds")]
    script: Option<PathBuf>,
    /// The folder for the files that reproduce bugs.
    #[arg(short, long, value_name = "FOLDER", default_value = ".")]
    output: PathBuf,
    /// The time limit for one step, in real time.
    #[arg(long, default_value = "1m", value_parser = value_parsers::duration)]
    timeout: SimDuration,
    /// The number of parallel processes [default: one per core].
    #[arg(short, long, value_name = "N", value_parser = value_parsers::count::<NonZeroUsize>)]
    jobs: Option<NonZeroUsize>,
}

/// Exits with 1 if a seed has failed.
pub(super) fn fuzz(args: &FuzzArgs, out: &mut dyn Write) -> Result<u8, Failure> {
    let seeds = args.seed_range()?;
    // Opened once here, so that a bad file is the user's error and not a finding of each worker.
    if let Some(name) = &args.scenario {
        Session::open(sources::small_scenario(name)?, *seeds.start()).map_err(Failure::input)?;
    }
    if !args.output.is_dir() {
        return Err(Failure::input(format!("{}: no such folder", args.output.display())));
    }

    let job = Job {
        scenario: args.scenario.clone(),
        seeds: seeds.clone(),
        script: args.script.as_deref().map(read_script).transpose()?,
        timeout: Duration::from_micros(args.timeout.as_micros()),
    };
    let jobs = args.jobs.map_or_else(std::thread::available_parallelism, Ok)?;
    let failures = run_in_parallel(&job, jobs)?;

    // Many seeds meet the same bug, so only the first of each is shrunk.
    let mut by_bug: SortedMap<String, Vec<&FailedTrial>> = SortedMap::new();
    for failure in &failures {
        by_bug.entry(failure.bug.signature()).or_default().push(failure);
    }
    for same in by_bug.values() {
        report(same, &job, &args.output, out)?;
    }

    let count = seeds.end() - seeds.start() + 1;
    writeln!(out, "{} of {count} seeds passed", count - failures.len() as u64)?;
    Ok(if failures.is_empty() { 0 } else { NOT_MET })
}

impl FuzzArgs {
    fn seed_range(&self) -> Result<RangeInclusive<u64>, Failure> {
        let is_single = self.seed.is_some() || self.script.is_some();
        let count = self.seeds.map_or(if is_single { 1 } else { DEFAULT_SEEDS }, NonZeroU64::get);

        let first = self.seed.unwrap_or(1);
        let last = first
            .checked_add(count - 1)
            .ok_or_else(|| Failure::input("the last seed would exceed 64 bits"))?;
        Ok(first..=last)
    }
}

fn read_script(path: &Path) -> Result<String, Failure> {
    let text = files::read_text(path)?;
    match parse_script(&text) {
        Ok(_) => Ok(text),
        Err(error) => Err(Failure::input(format!("{}:{}: {error}", path.display(), error.line))),
    }
}

/// The failures in the order of their seeds.
fn run_in_parallel(job: &Job, jobs: NonZeroUsize) -> io::Result<Vec<FailedTrial>> {
    let last = *job.seeds.end();
    // About four batches for each process, so that all of them finish at about the same time.
    let batch = ((last - job.seeds.start()) / jobs.get() as u64 / 4).clamp(1, BATCH_MAX);
    let first_seeds = Mutex::new(job.seeds.clone().step_by(batch as usize));
    let next_batch = || first_seeds.lock().expect("no thread panics with the lock").next();

    let work = || -> io::Result<Vec<FailedTrial>> {
        let mut failures = Vec::new();
        while let Some(first) = next_batch() {
            let seeds = first..=first.saturating_add(batch - 1).min(last);
            failures.extend(Job { seeds, ..job.clone() }.run()?);
        }
        Ok(failures)
    };

    let mut failures = Vec::new();
    std::thread::scope(|scope| -> io::Result<()> {
        let threads: Vec<_> = (0..jobs.get()).map(|_| scope.spawn(work)).collect();
        for thread in threads {
            failures.extend(thread.join().expect("the trials run in other processes")?);
        }
        Ok(())
    })?;

    failures.stable_sort_by_key(|failure| failure.seed);
    Ok(failures)
}

/// Prints one bug with the seeds that have met it, and saves its shortest script.
fn report(
    same: &[&FailedTrial],
    job: &Job,
    folder: &Path,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let (failure, others) = same.split_first().expect("a bug was met at least once");
    let seed = failure.seed;
    let lesson = job.scenario.clone().unwrap_or_else(|| lesson_of_seed(seed));
    writeln!(out, "seed {seed} in {lesson}: {}", failure.bug)?;
    if !others.is_empty() {
        let seeds: Vec<String> = others.iter().map(|other| other.seed.to_string()).collect();
        writeln!(out, "  also with these seeds: {}", seeds.join(" "))?;
    }
    out.flush()?;

    let steps = shrink(failure.steps.clone(), &mut |steps| {
        let trial = Job { seeds: seed..=seed, script: Some(steps.join("\n")), ..job.clone() };
        trial.run().is_ok_and(|failures| {
            failures.iter().any(|other| other.bug.signature() == failure.bug.signature())
        })
    });

    let path = save(folder, seed, &script_text(&failure.bug, &steps))
        .with_context(|| folder.display().to_string())?;
    let command = format!(
        "podlab fuzz {} --seed {seed} --do {}",
        quoted(&lesson),
        quoted(&path.display().to_string())
    );
    writeln!(out, "  shrunk from {} steps to {}: {command}\n", failure.steps.len(), steps.len())?;
    Ok(out.flush()?)
}

fn script_text(bug: &Bug, steps: &[String]) -> String {
    let mut text = String::new();
    for line in bug.to_string().lines() {
        text += &format!("# {line}\n");
    }
    for step in steps {
        text += &format!("{step}\n");
    }
    text
}

/// Never replaces a file.
fn save(folder: &Path, seed: u64, text: &str) -> io::Result<PathBuf> {
    let mut path = folder.join(format!("fuzz-{seed}.do"));
    let mut number = 1;
    loop {
        match File::create_new(&path) {
            Ok(mut file) => return file.write_all(text.as_bytes()).map(|()| path),
            Err(error) if error.kind() == ErrorKind::AlreadyExists => number += 1,
            Err(error) => return Err(error),
        }
        path = folder.join(format!("fuzz-{seed}-{number}.do"));
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use crate::command_line::CommandLine;

    #[test]
    fn a_count_of_zero_is_refused_in_plain_words() {
        for flag in ["--seeds", "--jobs"] {
            let error = CommandLine::try_parse_from(["podlab", "fuzz", flag, "0"]).unwrap_err();
            assert!(error.to_string().contains("a whole number, 1 or more"), "{error}");
        }
    }
}
