//! The picture of the cluster, read out.

use podlab_picture::Picture;

use super::block::Block;
use crate::matrix;
use crate::screen::topology::scene;
use crate::screen_context::ScreenContext;

/// It keeps the same secrets as the picture on the screen.
pub(super) fn read_out(context: &ScreenContext<'_>) -> Vec<Block> {
    let Some(session) = context.session() else { return Vec::new() };
    let picture = Picture::of(session.cluster(), &scene::options(context, session));
    let paragraphs = matrix::paragraphs(&picture, &scene::look(context, session));
    paragraphs.into_iter().map(Block::Text).collect()
}
