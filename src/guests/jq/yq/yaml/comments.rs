//! Decides which node a comment belongs to, so that it moves and disappears with that node.
//!
//! A comment after a value is its *line* comment. Comments on lines of their own are the *head* of
//! the key or item below, unless an empty line or the indentation makes them the *foot* of one
//! above. Source: `yaml_parser_scan_comments` in go-yaml.

use crate::yq::tree::{Id, Place, Tree};

/// Lines count from 1, columns from 0.
pub(super) struct Comment {
    pub(super) text: String,
    pub(super) line: usize,
    pub(super) column: usize,
}

/// A key or an item.
#[derive(Clone, Copy)]
pub(super) struct Entry {
    pub(super) id: Id,
    pub(super) line: usize,
    /// That of an item is the column of its dash.
    pub(super) column: usize,
    /// The index of the entry that contains it.
    pub(super) outer: Option<usize>,
}

/// Where the nodes and comments of a document are, in the order of the text.
pub(super) struct Outline<'a> {
    lines: Vec<&'a str>,
    pub(super) entries: Vec<Entry>,
    pub(super) comments: Vec<Comment>,
    /// For each line, the last node that ends on it.
    ends: Vec<Option<Id>>,
}

impl<'a> Outline<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        let lines: Vec<&str> = std::iter::once("").chain(text.lines()).collect();
        Self { ends: vec![None; lines.len()], lines, entries: Vec::new(), comments: Vec::new() }
    }

    fn is_blank(&self, line: usize) -> bool {
        self.lines.get(line).is_none_or(|text| text.trim_start().is_empty())
    }

    pub(super) fn note_end(&mut self, id: Id, line: usize) {
        if let Some(end) = self.ends.get_mut(line) {
            *end = Some(id);
        }
    }

    /// The line of the `|` of a block scalar whose text starts on `line`.
    pub(super) fn header_line(&self, line: usize) -> usize {
        (1..line).rev().find(|line| !self.is_blank(*line)).unwrap_or(line)
    }

    /// The column of the dash before an item, or without one that of the item.
    pub(super) fn dash_column(&self, line: usize, column: usize) -> usize {
        let text = self.lines.get(line).map_or(&[][..], |text| text.as_bytes());
        let before = text[..column.min(text.len())].trim_ascii_end();
        if before.ends_with(b"-") { before.len() - 1 } else { column }
    }

    pub(super) fn attach(&self, root: Id, tree: &mut Tree) {
        let mut own_lines = Vec::new();
        for comment in &self.comments {
            match self.ends.get(comment.line).copied().flatten() {
                Some(id) => tree[id].notes_mut().line.clone_from(&comment.text),
                None => own_lines.push(comment),
            }
        }

        for gap in own_lines.chunk_by(|left, right| self.next_entry(left) == self.next_entry(right))
        {
            self.attach_gap(gap, root, tree);
        }
    }

    fn next_entry(&self, comment: &Comment) -> usize {
        self.entries.partition_point(|entry| entry.line <= comment.line)
    }

    /// Attaches the comments between two entries.
    fn attach_gap(&self, gap: &[&Comment], root: Id, tree: &mut Tree) {
        let mut next_index = self.next_entry(gap[0]);
        // A comment after a dash is inside its item.
        let follows_dash =
            self.lines.get(gap[0].line).is_some_and(|it| it.trim_start().starts_with("- "));
        if follows_dash
            && self.entries.get(next_index + 1).is_some_and(|it| it.outer == Some(next_index))
        {
            next_index += 1;
        }

        let next = self.entries.get(next_index);
        let previous = next_index.checked_sub(1);
        let indent = previous.map_or(0, |previous| self.entries[previous].column);
        // Nothing ends between a key and its own collection.
        let can_be_foot = previous.is_some() && next.is_none_or(|next| next.outer != previous);

        let mut text = String::new();
        let mut column = 0;
        let mut follows_content = !self.is_blank(gap[0].line - 1);
        for (index, comment) in gap.iter().enumerate() {
            if text.is_empty() {
                column = comment.column;
            } else {
                text.push('\n');
            }
            text += &comment.text;

            let next_column = gap.get(index + 1).map(|it| it.column).or(next.map(|it| it.column));
            let mut is_foot = false;
            if self.is_blank(comment.line + 1) {
                is_foot = follows_content;
                follows_content = false;
                let is_last_line = comment.line + 1 >= self.lines.len();
                if !(is_foot && can_be_foot || is_last_line) {
                    text.push('\n');
                }
            }
            is_foot |= next_column.is_some_and(|next| next < indent && next != column);

            if let Some(previous) = previous.filter(|_| is_foot && can_be_foot) {
                let owner = self.foot_owner(previous, column, tree);
                append(&mut tree[owner].notes_mut().foot, &std::mem::take(&mut text));
            }
        }

        match (next, previous) {
            _ if text.is_empty() => {}
            (Some(next), _) => append(&mut tree[next.id].notes_mut().head, &text),
            (None, None) if gap[0].line < tree[root].line as usize => {
                append(&mut tree[root].notes_mut().head, &text)
            }
            (None, Some(previous)) if column > 0 => {
                let owner = self.foot_owner(previous, column, tree);
                append(&mut tree[owner].notes_mut().foot, &text);
            }
            (None, _) => append(&mut tree[root].notes_mut().foot, text.trim_end()),
        }
    }

    /// The innermost of the entries that end here which is not indented more than the comment.
    fn foot_owner(&self, last: usize, column: usize, tree: &Tree) -> Id {
        let mut entry = self.entries[last];
        while let Some(outer) = entry.outer.map(|outer| self.entries[outer]) {
            let is_item = matches!(tree[entry.id].place, Place::Item(_));
            let shares_column =
                is_item && outer.column == entry.column && !tree[entry.id].content.is_empty();
            if entry.column <= column && !shares_column {
                break;
            }
            entry = outer;
        }
        entry.id
    }
}

fn append(comment: &mut String, more: &str) {
    if !comment.is_empty() {
        comment.push('\n');
    }
    comment.push_str(more);
}

/// Makes the comments with which a file starts those of its first key, as they are in a file that
/// is not the first input.
pub(in crate::yq) fn leading_to_head(tree: &mut Tree, root: Id) {
    if tree[root].notes().leading.is_empty() {
        return;
    }
    let leading = std::mem::take(&mut tree[root].notes_mut().leading);
    let lines: Vec<&str> = leading.lines().filter(|line| !line.starts_with(['-', '%'])).collect();

    let owner = tree[root].content.first().copied().unwrap_or(root);
    lines.join("\n").trim_start().clone_into(&mut tree[owner].notes_mut().head);
}
