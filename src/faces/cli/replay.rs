//! `podlab replay`: an attempt in the app.

use podlab_app::state::attempts::Opening;
use podlab_engine::SimDuration;
use podlab_scenario::LanguageTag;

use super::failure::Failure;
use super::{attempt_file, play, value_parsers};

#[derive(Debug, clap::Args)]
pub struct Replay {
    /// An attempt file, or the name of a lesson that you played [default: the latest attempt].
    #[arg(value_name = "FILE|LESSON")]
    pub attempt: Option<String>,
    /// The simulated time to show [default: the end].
    #[arg(long, value_parser = value_parsers::duration)]
    pub at: Option<SimDuration>,
}

pub(crate) fn replay(args: &Replay, language: Option<LanguageTag>) -> Result<u8, Failure> {
    let attempt = attempt_file::find(args.attempt.as_deref())?;
    if let Some(at) = args.at.filter(|at| *at > attempt.duration()) {
        return Err(Failure::input(format!(
            "--at {at} is after the end of the attempt, which is at {}",
            attempt.duration()
        )));
    }

    play::needs_terminal()?;
    let mut app = play::learners_app(play::options(1, 1.0, language), &[], None)?;
    app.load(attempt, Opening::Viewed(args.at)).map_err(Failure::input)?;
    play::run_on_terminal(&mut app)?;
    Ok(0)
}
