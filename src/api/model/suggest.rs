//! "Did you mean" suggestions by edit distance.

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

/// Optimal string alignment distance: substitutions, insertions, deletions and adjacent
/// transpositions.
#[must_use]
pub fn edit_distance(one: &str, other: &str) -> usize {
    distance(one, other, 1)
}

/// Like [`edit_distance`], but a transposition counts as two edits, as in cobra's suggestions.
#[must_use]
pub fn levenshtein(one: &str, other: &str) -> usize {
    distance(one, other, 2)
}

fn distance(one: &str, other: &str, transposition: usize) -> usize {
    let one: Vec<char> = one.chars().collect();
    let other: Vec<char> = other.chars().collect();
    let mut second_previous_row = vec![0; other.len() + 1];
    let mut previous_row: Vec<usize> = (0..=other.len()).collect();

    for (row, left) in one.iter().enumerate() {
        let mut current = vec![row + 1];
        for (column, right) in other.iter().enumerate() {
            let swapped =
                row > 0 && column > 0 && *left == other[column - 1] && one[row - 1] == *right;
            let change = previous_row[column] + usize::from(left != right);
            let step = change.min(previous_row[column + 1] + 1).min(current[column] + 1);
            current.push(if swapped {
                step.min(second_previous_row[column - 1] + transposition)
            } else {
                step
            });
        }
        second_previous_row = std::mem::replace(&mut previous_row, current);
    }

    previous_row[other.len()]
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
