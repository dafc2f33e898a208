//! Plays a lesson, saves the attempt as text, and grades that text as a teacher would.
//!
//! Run it with `cargo run --example grade`.

use std::error::Error;
use std::io::{Write, stdout};

use podlab::engine::SimDuration;
use podlab::scenario::{Language, LessonAction, catalog};
use podlab::session::Session;
use podlab::session::attempt::Attempt;
use podlab::session::grade::Grade;

fn main() -> Result<(), Box<dyn Error>> {
    let lesson = catalog::find("pending-cpu")?.ok_or("podlab has no such lesson")?;
    let mut session = Session::open(lesson, 1)?;

    // The first steps are only to be read.
    while session.lesson().awaits_reading() {
        session.perform(LessonAction::Advance);
    }

    // A Pod of `web` requests more CPU than any node has left.
    session.kubectl("set resources deployment web --requests=cpu=250m");
    session.run_for(SimDuration::from_secs(60));

    // An attempt holds the lesson, the seed and the inputs. Grading plays them again.
    let attempt = Attempt::parse("attempt.jsonl", &session.attempt_text())?;
    let grade = Grade::of(attempt, Language::English)?;
    for goal in &grade.goals {
        writeln!(stdout(), "{}: {}", goal.title, goal.result.as_str())?;
    }
    writeln!(stdout(), "{} of {} points", grade.points, grade.points_max)?;

    assert!(grade.solved);
    Ok(())
}
