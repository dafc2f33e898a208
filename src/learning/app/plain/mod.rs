//! The output of the plain mode: stories, answers and the picture as [blocks](block::Block) of text.

pub mod block;
pub mod dashboard;
pub mod history;
pub mod pages;
pub mod picture;
pub mod story;
pub mod tasks;
pub mod why;
