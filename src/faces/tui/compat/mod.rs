//! The released screens, commands and context, as adapters around the living ones. They never
//! change, and a new screen or command needs no line here.

pub mod context;
pub mod dialogs;
pub mod drawing;
pub mod editor;
pub mod functions;
pub mod home;
mod methods;
pub mod node_boxes;
pub mod overview;
pub mod pod_strip;
pub mod screen;
pub mod story_caption;
pub mod transcript;
pub mod ui_command;
