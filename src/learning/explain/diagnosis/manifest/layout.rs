//! Guesses about the beginnings of lines: their indentation, and the dashes of lists.

use podlab_engine::Sort;

use super::Finding;
use super::draft::{Draft, Line, indented};
use super::search::Guess;

/// A slip may be noticed so many lines after it, or at a key so many lines before it.
const REACH: usize = 12;

/// The lines in which the slip behind a flaw may be, the likeliest first.
pub(super) fn suspects(draft: &Draft<'_>, flawed: usize) -> Vec<usize> {
    let near = flawed.saturating_sub(REACH)..draft.lines.len().min(flawed + REACH);
    let mut suspects = Vec::from_iter(near.filter(|it| !draft.lines[*it].is_blank()));

    // The lines after the first one that is out of line may only look so because of that one.
    let is_out_of_line = |it: &usize| !columns(draft, *it).contains(&draft.lines[*it].indent);
    let first = suspects.iter().copied().find(is_out_of_line);
    suspects.stable_sort_by_key(|it| (Some(*it) != first, it.abs_diff(flawed)));
    suspects
}

/// The indentations that make sense after the lines above, the deepest first.
fn columns(draft: &Draft<'_>, index: usize) -> Vec<usize> {
    let mut columns = Vec::new();
    for line in draft.above(index).map(|it| draft.lines[it]) {
        if columns.is_empty() && line.opens_block() {
            columns.push(line.column + draft.step);
        }
        for column in [line.column, line.indent] {
            if columns.last().is_none_or(|last| column < *last) {
                columns.push(column);
            }
        }
    }
    if columns.is_empty() { vec![0] } else { columns }
}

/// Those that change the fewest lines come first.
pub(super) fn guesses(draft: &Draft<'_>, suspects: &[usize]) -> Vec<Guess> {
    let mut guesses = Vec::new();
    for &index in suspects {
        guesses.extend(shifts(draft, index));
        guesses.extend(match draft.lines[index].is_item() {
            true => without_dash(draft, index),
            false => with_dash(draft, index),
        });
    }
    guesses.stable_sort_by_key(|guess| guess.hunks[0].new.len());
    guesses.splice(0..0, without_tabs(draft));
    guesses
}

fn without_tabs(draft: &Draft<'_>) -> Vec<Guess> {
    let with_width = |width: usize| {
        let expand = |line: &Line<'_>| {
            let widths =
                line.text.chars().take(line.indent).map(|it| if it == '\t' { width } else { 1 });
            if line.has_tab() {
                indented(widths.sum(), line.text.trim_start())
            } else {
                line.text.to_owned()
            }
        };
        let new = draft.lines.iter().map(expand).collect();
        Guess::new(Finding::Tab {}, draft.hunk(0..draft.lines.len(), new))
    };
    let has_tabs = draft.lines.iter().any(|line| line.has_tab());
    [2, 4, 8].into_iter().filter(|_| has_tabs).map(with_width).collect()
}

fn shifts(draft: &Draft<'_>, index: usize) -> Vec<Guess> {
    let line = draft.lines[index];
    let (block, siblings) = (draft.block(index), draft.with_siblings(index));
    // A key that has slipped to the left seems to own what stood beside it, so the end is open.
    let is_end = |end: &usize| draft.lines[*end].indent <= line.indent + draft.step;
    let mut ends = vec![index + 1, block.end, siblings.end];
    ends.extend((index + 1..siblings.end).filter(is_end).take(4));
    ends.stable_sort();
    ends.dedup();

    let mut targets = columns(draft, index);
    targets.retain(|spaces| *spaces != line.indent || line.has_tab());
    targets.stable_sort_by_key(|spaces| spaces.abs_diff(line.indent));

    let mut guesses = Vec::new();
    for spaces in targets.into_iter().take(REACH) {
        let parent = draft.parent(index, spaces + usize::from(line.is_item()));
        for &end in &ends {
            let (name, found, lines) = (line.name(), line.indent, end - index - 1);
            let finding = match parent.map(|it| draft.lines[it].name()) {
                _ if line.has_tab() => Finding::Tab {},
                Some(parent) => Finding::Indent { name, parent, spaces, found, lines },
                None => Finding::IndentTop { name, spaces, found, lines },
            };
            let new = draft.shifted(index..end, found, spaces);
            guesses.push(Guess::new(finding, draft.hunk(index..end, new)));
        }
    }
    guesses
}

/// The dash goes into the indentation, or pushes the line to the right, alone or with its item.
fn with_dash(draft: &Draft<'_>, index: usize) -> Vec<Guess> {
    let line = draft.lines[index];
    let place = |spaces: usize, end: usize| {
        let parent = draft.lines[draft.parent(index, spaces + 1)?];
        let mut new = draft.shifted(index..end, 0, 2);
        new[0] = indented(spaces, &format!("- {}", line.body));
        let finding = Finding::NoDash { parent: parent.name() };
        parent.opens_block().then(|| Guess::new(finding, draft.hunk(index..end, new)))
    };

    let in_indentation = line.indent.checked_sub(2).and_then(|spaces| place(spaces, index + 1));
    let pushing = [index + 1, draft.with_siblings(index).end].map(|end| place(line.indent, end));
    in_indentation.into_iter().chain(pushing.into_iter().flatten()).collect()
}

/// The dash becomes a space or is left out, in this line or in the whole list.
fn without_dash(draft: &Draft<'_>, index: usize) -> Vec<Guess> {
    let own = draft.lines[index];
    let remove = |spaces: usize, end: usize| {
        let new = draft.lines[index..end].iter().map(|line| match line.indent == own.indent {
            true => indented(spaces, line.body),
            false => {
                indented((line.indent + spaces).saturating_sub(own.column), line.text.trim_start())
            }
        });
        Guess::new(Finding::ExtraDash { name: own.name() }, draft.hunk(index..end, new.collect()))
    };

    let ends = [index + 1, draft.with_siblings(index).end];
    ends.into_iter().flat_map(|end| [remove(own.indent, end), remove(own.column, end)]).collect()
}
