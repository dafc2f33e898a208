//! What released versions had, and what needs both the kernel and its guests. podlab itself uses
//! none of this.

use podlab_machine::Catalogue;
use podlab_machine::fs::Directory;

/// The files of a machine that has just been set up, with all of podlab's tools.
#[deprecated(note = "use `Machine::host_files`")]
#[must_use]
pub fn root_filesystem(name: &str) -> Directory {
    podlab_machine::fs::host::root_with_tools(name, &Catalogue::default())
}
