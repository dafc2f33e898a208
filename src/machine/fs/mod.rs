//! The in-memory file system: copy-on-write trees, volumes, and a container's view of both.
//!
//! A container's root is a clone of its image's tree; writing copies the folders on the way and
//! nothing else, so a thousand containers of one image cost one image. **Not modelled.** Hard
//! links, sockets and named pipes, extended attributes, locks.

mod census;
pub mod content;
pub mod device;
pub mod errno;
pub mod host;
pub mod path;
mod permission;
pub mod read_hook;
pub mod tree;
pub mod view;
pub mod volume;
pub mod write;

pub use census::Census;
pub use errno::Errno;
pub use tree::{Content, Directory, File, Meta, Node};
pub use view::{Disk, View};
pub use volume::{Volume, Volumes};
