//! Unified diffs (`diff -u`) without the file header lines.
//!
//! [`unified`] finds a minimal diff, as `diff` does; [`unified_difflib`] prefers long matching
//! blocks.

use std::ops::Range;

use podlab_engine::SortedMap;
use similar::{Algorithm, DiffTag};

/// Unchanged lines around a change.
const CONTEXT: usize = 3;

/// The table of [`diff_by_table`] has a cell for each pair of lines; this many take 64 MiB.
const TABLE_CELLS_MAX: usize = 16 << 20;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Edit {
    Unchanged,
    Removed,
    Added,
}

/// The hunks that turn `old` into `new`, each line with its line feed; empty when they are the
/// same.
#[must_use]
pub fn unified(old: &[String], new: &[String]) -> String {
    format_hunks(&lcs_edits(old, new))
}

/// Like [`unified`], with the API server's algorithm. Source: Python's `difflib`, of which it uses
/// a port.
#[must_use]
pub fn unified_difflib(old: &[String], new: &[String]) -> String {
    let mut edits = Vec::new();
    Matcher::new(old, new).compare(0..old.len(), 0..new.len(), &mut edits);
    format_hunks(&edits)
}

fn format_hunks(edits: &[(Edit, &str)]) -> String {
    let mut text = String::new();
    let mut start = 0;
    while let Some(first) = (start..edits.len()).find(|at| edits[*at].0 != Edit::Unchanged) {
        let from = first.saturating_sub(CONTEXT).max(start);
        // Changes whose contexts touch or overlap belong to one hunk.
        let mut last = first;
        while let Some(next) = (last + 1..edits.len().min(last + 2 * CONTEXT + 2))
            .rfind(|at| edits[*at].0 != Edit::Unchanged)
        {
            last = next;
        }

        let to = (last + CONTEXT + 1).min(edits.len());
        write_hunk(edits, from, to, &mut text);
        start = to;
    }
    text
}

fn write_hunk(edits: &[(Edit, &str)], from: usize, to: usize, text: &mut String) {
    let old_before = count_without(&edits[..from], Edit::Added);
    let new_before = count_without(&edits[..from], Edit::Removed);
    let old = count_without(&edits[from..to], Edit::Added);
    let new = count_without(&edits[from..to], Edit::Removed);

    text.push_str(&format!("@@ -{} +{} @@\n", range(old_before, old), range(new_before, new)));
    for (edit, line) in &edits[from..to] {
        text.push(match edit {
            Edit::Unchanged => ' ',
            Edit::Removed => '-',
            Edit::Added => '+',
        });
        text.push_str(line);
        text.push('\n');
    }
}

/// An empty range is named by the line before it, and a single line has no count.
fn range(lines_before: usize, count: usize) -> String {
    match count {
        0 => format!("{lines_before},0"),
        1 => (lines_before + 1).to_string(),
        _ => format!("{},{count}", lines_before + 1),
    }
}

/// The lines of one side: those that are not only on the other.
fn count_without(edits: &[(Edit, &str)], other_side: Edit) -> usize {
    edits.iter().filter(|(edit, _)| *edit != other_side).count()
}

fn unchanged(lines: &[String]) -> impl Iterator<Item = (Edit, &str)> {
    lines.iter().map(|line| (Edit::Unchanged, line.as_str()))
}

/// The edit script from the longest common subsequence.
fn lcs_edits<'a>(old: &'a [String], new: &'a [String]) -> Vec<(Edit, &'a str)> {
    // Most changes are small, so the equal ends are cut off before the quadratic part.
    let prefix = old.iter().zip(new).take_while(|(one, other)| one == other).count();
    let old_rest = &old[prefix..];
    let new_rest = &new[prefix..];
    let from_end = old_rest.iter().rev().zip(new_rest.iter().rev());
    let suffix = from_end.take_while(|(one, other)| one == other).count();
    let old_middle = &old_rest[..old_rest.len() - suffix];
    let new_middle = &new_rest[..new_rest.len() - suffix];

    let mut edits: Vec<_> = unchanged(&old[..prefix]).collect();
    if old_middle.len().saturating_mul(new_middle.len()) <= TABLE_CELLS_MAX {
        diff_by_table(old_middle, new_middle, &mut edits);
    } else {
        diff_in_linear_space(old_middle, new_middle, &mut edits);
    }
    edits.extend(unchanged(&old[old.len() - suffix..]));
    edits
}

/// Myers' algorithm. Its result is minimal too, but among equally short scripts it picks another
/// one than [`diff_by_table`].
fn diff_in_linear_space<'a>(
    old: &'a [String],
    new: &'a [String],
    edits: &mut Vec<(Edit, &'a str)>,
) {
    for operation in similar::capture_diff_slices(Algorithm::RawMyers, old, new) {
        let (tag, old_lines, new_lines) = operation.as_tag_tuple();
        let old_lines = old[old_lines].iter().map(String::as_str);
        if tag == DiffTag::Equal {
            edits.extend(old_lines.map(|line| (Edit::Unchanged, line)));
        } else {
            edits.extend(old_lines.map(|line| (Edit::Removed, line)));
            edits.extend(new[new_lines].iter().map(|line| (Edit::Added, line.as_str())));
        }
    }
}

/// Takes the earliest match, and removes before it adds. Among equally short scripts, that is nearly
/// always the one that GNU diff prints, and `similar` often picks another.
fn diff_by_table<'a>(old: &'a [String], new: &'a [String], edits: &mut Vec<(Edit, &'a str)>) {
    // common[i][j]: how many lines old[i..] and new[j..] have in common.
    let mut common = vec![vec![0_u32; new.len() + 1]; old.len() + 1];
    for i in (0..old.len()).rev() {
        for j in (0..new.len()).rev() {
            common[i][j] = if old[i] == new[j] {
                common[i + 1][j + 1] + 1
            } else {
                common[i + 1][j].max(common[i][j + 1])
            };
        }
    }

    let mut i = 0;
    let mut j = 0;
    while i < old.len() || j < new.len() {
        if i < old.len() && j < new.len() && old[i] == new[j] {
            edits.push((Edit::Unchanged, &old[i]));
            i += 1;
            j += 1;
        } else if i < old.len() && (j == new.len() || common[i + 1][j] >= common[i][j + 1]) {
            edits.push((Edit::Removed, &old[i]));
            i += 1;
        } else {
            edits.push((Edit::Added, &new[j]));
            j += 1;
        }
    }
}

/// From this length on, lines that make up more than 1% of the new text cannot start a match.
const AUTOJUNK_MIN_LINES: usize = 200;

/// difflib's `SequenceMatcher`; `positions` indexes the lines of `new`.
struct Matcher<'a> {
    old: &'a [String],
    new: &'a [String],
    positions: SortedMap<&'a str, Vec<usize>>,
}

impl<'a> Matcher<'a> {
    fn new(old: &'a [String], new: &'a [String]) -> Self {
        let mut positions: SortedMap<&str, Vec<usize>> = SortedMap::new();
        for (index, line) in new.iter().enumerate() {
            positions.entry(line).or_default().push(index);
        }
        if new.len() >= AUTOJUNK_MIN_LINES {
            positions.retain(|_, indices| indices.len() <= new.len() / 100 + 1);
        }
        Self { old, new, positions }
    }

    /// Keeps the longest matching block and recurses on both sides of it.
    fn compare(&self, old: Range<usize>, new: Range<usize>, edits: &mut Vec<(Edit, &'a str)>) {
        let (at_old, at_new, length) = self.longest_run(old.clone(), new.clone());
        if length == 0 {
            edits.extend(self.old[old].iter().map(|line| (Edit::Removed, line.as_str())));
            edits.extend(self.new[new].iter().map(|line| (Edit::Added, line.as_str())));
            return;
        }

        self.compare(old.start..at_old, new.start..at_new, edits);
        edits.extend(unchanged(&self.old[at_old..at_old + length]));
        self.compare(at_old + length..old.end, at_new + length..new.end, edits);
    }

    /// The earliest longest matching block: start in `old`, start in `new`, length.
    fn longest_run(&self, old: Range<usize>, new: Range<usize>) -> (usize, usize, usize) {
        let mut at_old = old.start;
        let mut at_new = new.start;
        let mut length = 0;

        // `runs[j]` is the length of the match that ends at `new[j]` and `old[i - 1]`.
        let mut runs: SortedMap<usize, usize> = SortedMap::new();
        for i in old.clone() {
            let mut next = SortedMap::new();
            let positions = self.positions.get(self.old[i].as_str()).into_iter().flatten();
            for j in positions.copied().filter(|j| new.contains(j)) {
                let run = j.checked_sub(1).and_then(|before| runs.get(&before)).unwrap_or(&0) + 1;
                next.insert(j, run);
                if run > length {
                    at_old = i + 1 - run;
                    at_new = j + 1 - run;
                    length = run;
                }
            }
            runs = next;
        }

        // Extend the match at both ends over lines too frequent to be indexed.
        while at_old > old.start
            && at_new > new.start
            && self.old[at_old - 1] == self.new[at_new - 1]
        {
            at_old -= 1;
            at_new -= 1;
            length += 1;
        }
        while at_old + length < old.end
            && at_new + length < new.end
            && self.old[at_old + length] == self.new[at_new + length]
        {
            length += 1;
        }

        (at_old, at_new, length)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_at_both_ends_of_a_long_text_need_no_table() {
        let old: Vec<String> = (0..100_000).map(|number| number.to_string()).collect();
        let mut new = old.clone();
        new[0] = "first".into();
        new[99_999] = "last".into();
        assert_eq!(
            unified(&old, &new),
            "@@ -1,4 +1,4 @@\n-0\n+first\n 1\n 2\n 3\n\
             @@ -99997,4 +99997,4 @@\n 99996\n 99997\n 99998\n-99999\n+last\n"
        );
    }
}
