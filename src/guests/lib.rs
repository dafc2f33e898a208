//! Everything that runs on podlab's machines.

use podlab_machine::Catalogue;

/// The images that come with podlab, with all guests. They are parsed once.
///
/// # Errors
/// Names the invalid file. A test parses them all.
pub fn catalogue() -> Result<Catalogue, String> {
    Catalogue::built_in()
}
