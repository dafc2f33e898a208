//! Judges what the dashboard says in random sessions, by looking at the cluster itself.
//!
//! It must share no code with the status, or the two could be wrong alike.
//!
//! | module | its job |
//! |---|---|
//! | `player` | presses the keys and types the commands |
//! | `claims` | reads the data behind the screen |
//! | `witness` | reads the cluster |
//! | `properties` | compares the two |

mod altered;
mod claims;
mod player;
mod properties;
mod witness;

use std::sync::LazyLock;

use podlab_app::state::lab::Saved;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::{Run, load};
use podlab_session::Session;
use podlab_test_macros::slow;

use super::{BOOKSHOP, LAB};
use crate::tests::learner::lesson_like;
use player::Player;

const STEPS: usize = 30;

static DEPOT: LazyLock<Session> = LazyLock::new(|| open(include_str!("depot.yaml")));
static CAMPUS: LazyLock<Session> = LazyLock::new(|| open(include_str!("campus.yaml")));

fn open(text: &str) -> Session {
    Session::open(load("application.yaml", text).unwrap().into(), 1).unwrap()
}

#[expect(clippy::disallowed_methods, reason = "whoever runs the test chooses its cases")]
fn setting(name: &str) -> Option<String> {
    std::env::var(name).ok()
}

#[test]
fn the_dashboard_agrees_with_the_cluster_in_random_sessions() {
    judge(&[&LAB, &BOOKSHOP, &DEPOT, &CAMPUS]);
}

#[slow]
#[test]
fn the_status_agrees_with_the_cluster_in_random_sessions_of_a_lesson() {
    let lessons = ["lab", "sandbox"].map(|name| Session::open(lesson_like(name), 1).unwrap());
    judge(&lessons.each_ref());
}

#[expect(clippy::print_stdout, reason = "a long run shows each violation at once")]
fn judge(applications: &[&Session]) {
    let chosen = setting("PODLAB_JUDGE_SESSIONS");
    let (seeds, steps) = match &chosen {
        Some(seeds) => (seeds.as_str(), STEPS),
        None if option_env!("PODLAB_SWEEPS").is_some() => ("1-20", STEPS),
        None => ("1-4", 8),
    };
    let (first, last) = seeds.split_once('-').unwrap_or((seeds, seeds));

    let mut failed = Vec::new();
    for seed in first.parse::<u64>().unwrap()..=last.parse().unwrap() {
        let application = applications[seed as usize % applications.len()];
        let mut player = Player::new(application, seed);
        player.play(steps);

        if first == last || !player.violations.is_empty() {
            println!("{}", player.transcript.join("\n"));
        }
        for violation in &player.violations {
            println!("seed {seed}: {:?}: {}", violation.property, violation.text);
        }
        match player.violations.is_empty() {
            true => println!("seed {seed}: no violation"),
            false => failed.push(seed),
        }
    }
    assert!(failed.is_empty(), "{} of the seeds {seeds} have violations: {failed:?}", failed.len());
}

#[slow]
#[test]
fn a_change_just_before_a_failure_is_saved() {
    let mut player = Player::new(&LAB, 1);
    player.type_line("kubectl create configmap extra && fault sigterm");
    player.wait(1);

    for what in [Saved::Experiment, Saved::Steps] {
        let saved = player.saved(what);
        let mut run = Run::open(load("saved.yaml", &saved).unwrap().into(), 1).unwrap();
        run.run_for(podlab_engine::SimDuration::from_secs(5));
        let extra = ObjectKey::new(Kind::ConfigMap, "default", "extra");
        assert!(run.cluster().object(&extra).is_some(), "{saved}");
    }
}
