//! "Did you mean" suggestions by edit distance.

/// Counts substitutions, insertions and deletions, as in cobra's suggestions.
pub use strsim::levenshtein;
/// Also counts two swapped letters as one edit.
pub use strsim::osa_distance as edit_distance;

/// The candidate with the smallest case-insensitive edit distance to `typed`; the first wins a tie.
///
/// Allows one edit per three characters, and at least one.
#[must_use]
pub fn closest<'c>(typed: &str, candidates: impl IntoIterator<Item = &'c str>) -> Option<&'c str> {
    closest_of(typed, &mut candidates.into_iter())
}

fn closest_of<'c>(typed: &str, candidates: &mut dyn Iterator<Item = &'c str>) -> Option<&'c str> {
    let typed = typed.to_lowercase();
    let edits_max = (typed.chars().count() / 3).max(1);
    let ranked =
        candidates.map(|candidate| (edit_distance(&typed, &candidate.to_lowercase()), candidate));
    let (edits, best) = ranked.min_by_key(|&(edits, _)| edits)?;
    (edits <= edits_max).then_some(best)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typing_errors_are_forgiven_but_not_guessed() {
        let kinds = ["Deployment", "DaemonSet", "Pod", "Service"];
        assert_eq!(closest("Deploymnet", kinds), Some("Deployment"));
        assert_eq!(closest("daemonset", kinds), Some("DaemonSet"));
        assert_eq!(closest("Pood", kinds), Some("Pod"));
        assert_eq!(closest("Ingress", kinds), None);
        assert_eq!(closest("x", []), None);
        assert_eq!(edit_distance("ca", "abc"), 3);
        assert_eq!(edit_distance("", "abc"), 3);
    }
}
