//! Draws a night on call: an incident for each of three teams. The first nights have the written
//! incidents of the pool. Later ones have one of those, and two bad releases that are generated.

use std::sync::Arc;

use serde::Deserialize;
use serde_json::{Value, json};

use podlab_engine::{Seed, SimDuration};

use super::task::{PoolTask, extend};
use super::{finish, night_name, shuffle};
use crate::incident::Release;
use crate::load::decode_asset;
use crate::scenario::Scenario;

const POOL: &str = include_str!("../../../../assets/pools/night.yaml");
/// Each has a namespace, two nodes, customers, and one incident a night.
const TEAMS: [&str; 3] = ["shop", "search", "payments"];
/// The earliest and the latest second of each incident. A slow repair overlaps with the next one.
const INCIDENT_SECONDS: [(u64, u64); 3] = [(10, 20), (70, 110), (150, 200)];
/// When the release before the bad one was deployed.
const GOOD_RELEASE_AT: &str = "-40s";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Pool {
    /// The scenario without any task.
    base: Value,
    tasks: Vec<PoolTask>,
    /// What all bad releases share.
    release: PoolTask,
}

pub(super) fn night(seed: u64) -> Arc<Scenario> {
    let Pool { base: mut spec, tasks, .. } =
        decode_asset(&POOL.replace("${number}", &seed.to_string()));

    let mut stream = Seed(seed).stream("night");
    let mut teams = TEAMS;
    let mut previous_start = 0;
    shuffle(&mut teams, &mut stream);
    for ((team, (earliest, latest)), written) in
        teams.iter().zip(INCIDENT_SECONDS).zip(written_tasks(seed, tasks.len()))
    {
        // The pool is decoded for each team, because its placeholders are replaced in the text.
        let mut pool: Pool = decode_asset(&POOL.replace("${team}", team));
        let start = earliest + stream.below(latest - earliest);
        let task = match written {
            Some(index) => pool.tasks.swap_remove(index),
            None => {
                let release = Release::draw(team, &mut Seed(seed).stream(team));
                extend(
                    &mut spec["timeline"],
                    [json!({"at": GOOD_RELEASE_AT, "run": [release.deploy]})],
                );
                pool.release.with_release(release)
            }
        };

        // The recorded solution acts once the page has come.
        let wait = start - previous_start + if previous_start == 0 { 30 } else { 0 };
        extend(&mut spec["solutions"][0]["run"], [json!(format!("wait {wait}s"))]);
        task.add_to(&mut spec, 1, SimDuration::from_secs(start));
        previous_start = start;
    }

    finish(&night_name(seed), &spec)
}

/// For each incident of the night, its place among the `count` written ones; `None` for a release.
fn written_tasks(seed: u64, count: usize) -> [Option<usize>; TEAMS.len()] {
    let mut order: Vec<usize> = (0..count).collect();
    shuffle(&mut order, &mut Seed(0).stream("incidents"));

    let night = seed.wrapping_sub(1);
    let written_nights = (count / TEAMS.len()) as u64;
    std::array::from_fn(|turn| match night.checked_sub(written_nights) {
        None => Some(order[night as usize * TEAMS.len() + turn]),
        Some(later) if later % TEAMS.len() as u64 == turn as u64 => {
            Some(order[(later % count as u64) as usize])
        }
        Some(_) => None,
    })
}
