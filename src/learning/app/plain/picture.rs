//! The picture of the cluster, read out.

use podlab_picture::Picture;

use super::block::Block;
use crate::context::Context;
use crate::dashboard::status;
use crate::picture::look::Look;
use crate::picture::reading::paragraphs;
use crate::picture::scene;

/// It keeps the same secrets as the picture on the screen.
pub fn read_out(context: &Context<'_>) -> Vec<Block> {
    let Some(session) = context.session() else { return Vec::new() };
    let picture = Picture::of(session.cluster(), &scene::options(context, session));
    let problem = status::in_one_line(context, &picture);
    let paragraphs = paragraphs(&picture, &Look { problem, ..scene::look(context, session) });
    paragraphs.into_iter().map(Block::Text).collect()
}
