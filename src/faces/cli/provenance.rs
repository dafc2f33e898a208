//! Where the copy of a scenario in an attempt comes from. Anybody can edit that copy, so it is
//! compared with this podlab's lessons and with those of every earlier release.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use podlab_engine::SortedSet;
use podlab_scenario::{Scenario, Size, catalog, draw, load_stored, paper};

use super::played::Played;

/// `tests/it/released/fingerprints.rs` describes and extends it.
const RELEASED: &str = include_str!("../../../assets/released-lessons.txt");

/// The first release that generates the same incidents, shifts and review cards as this one. Only a
/// release itself can tell what it would have generated.
const SAME_GENERATORS_SINCE: [u32; 2] = [0, 9];

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Provenance {
    /// A built-in lesson, as some release has it.
    Released,
    /// It has the name of a built-in lesson, but no release has it like this.
    Altered,
    /// An earlier release has generated it, in a way that this one cannot repeat.
    Unverifiable,
    /// It is not built in.
    Custom { fingerprint: String, has_goals: bool },
}

impl Provenance {
    /// `version` is that of the podlab which has written the attempt.
    #[must_use]
    pub fn of(scenario: &Scenario, version: &str) -> Self {
        let name = scenario.name();
        let played = Played::of(scenario);
        let fingerprint = played.fingerprint();
        let released = Vec::from_iter(lines("lesson").filter(|words| words[0] == name));
        if released.iter().any(|words| words[1] == fingerprint) {
            return Self::Released;
        }

        // An incident that this podlab cannot generate is not one of its own.
        let own = catalog::find(name).ok().flatten().filter(|own| own.name() == name);
        if own.as_ref().is_some_and(|own| is_played_like(own, scenario, &played)) {
            return Self::Released;
        }
        if !released.is_empty() {
            return Self::Altered;
        }

        // The lab and the experiments are there to be edited, and have no points.
        let Some(own) = own.map(|own| Played::of(&own)).filter(Played::has_goals) else {
            return Self::Custom { fingerprint, has_goals: played.has_goals() };
        };
        if draw::is_exam_name(name) {
            let is_genuine = played.most_points() <= own.most_points() && is_from_pools(&played);
            return if is_genuine { Self::Released } else { Self::Altered };
        }

        let is_generated = catalog::text_of(name).is_none();
        if is_generated && has_other_generators(version) {
            Self::Unverifiable
        } else {
            Self::Altered
        }
    }
}

/// Whether `played`, which is of `scenario`, is `own` in either size, or one of its papers.
fn is_played_like(own: &Arc<Scenario>, scenario: &Scenario, played: &Played) -> bool {
    let small = own.in_size(Size::Small).ok();
    let paper = paper::as_played(own, scenario).and_then(|text| load_stored("paper", &text).ok());
    let forms = [Some(&**own), small.as_deref(), paper.as_ref()];
    forms.into_iter().flatten().any(|form| Played::of(form) == *played)
}

/// Whether an exam consists of whole tasks from released pools, and of nothing else. Which tasks an
/// earlier release would have drawn is not known.
fn is_from_pools(exam: &Played) -> bool {
    let demands = exam.demands();
    let pieces = exam.pieces();

    let mut found = SortedSet::new();
    let mut known_pieces: SortedSet<&str> = lines("base").flatten().collect();
    for words in lines("task") {
        let (demand, set_up) = (words[0], &words[1..]);
        if demands.iter().any(|it| it == demand) && set_up.iter().all(|it| pieces.contains(*it)) {
            found.insert(demand);
            known_pieces.extend(set_up.iter().copied());
        }
    }

    // A task that is there twice is found only once.
    found.len() == demands.len() && pieces.iter().all(|piece| known_pieces.contains(piece.as_str()))
}

fn has_other_generators(version: &str) -> bool {
    let mut numbers = version.split('.').map(str::parse::<u32>);
    match (numbers.next(), numbers.next()) {
        (Some(Ok(major)), Some(Ok(minor))) => [major, minor] < SAME_GENERATORS_SINCE,
        _ => false,
    }
}

/// The other words of each line of the list that begins with `kind`.
fn lines(kind: &str) -> impl Iterator<Item = Vec<&'static str>> {
    let rests = RELEASED.lines().filter_map(move |line| line.strip_prefix(kind));
    rests.map(|rest| rest.split_whitespace().collect())
}
