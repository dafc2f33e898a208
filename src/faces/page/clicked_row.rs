//! Finds the current index of a row that was clicked on the page, or `None` if the row has gone.

use podlab_app::App;
use podlab_app::button::ClickedRow;
use podlab_app::markup::Node;
use podlab_app::markup::lab_pane::LabBlock;

use crate::views;

pub(crate) fn in_dialog(app: &App, clicked: &ClickedRow) -> Option<usize> {
    let mut candidates = Vec::new();
    for (index, row) in views::dialog(app)?.rows.iter().enumerate() {
        if row.button.label == clicked.label && row.detail == clicked.detail {
            candidates.push(index);
        }
    }
    among(&candidates, clicked)
}

pub(crate) fn in_lab(app: &App, clicked: &ClickedRow) -> Option<usize> {
    let story = views::story(app)?;
    let Some(Node::Lab { blocks, .. }) = story.nodes.first() else { return None };

    let mut candidates = Vec::new();
    for block in blocks {
        if let LabBlock::Row { index, title, detail, .. } = block
            && *title == clicked.label
            && *detail == clicked.detail
        {
            candidates.push(*index);
        }
    }
    among(&candidates, clicked)
}

/// Rows that read the same can be told apart only by their index.
fn among(candidates: &[usize], clicked: &ClickedRow) -> Option<usize> {
    match candidates {
        [only] => Some(*only),
        _ => candidates.contains(&clicked.index).then_some(clicked.index),
    }
}
