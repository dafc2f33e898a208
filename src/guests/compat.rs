//! The catalogue as it was released, when it knew the guests itself. podlab does not use it.

use std::borrow::Borrow;
use std::collections::BTreeSet;
use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use podlab_machine::image::{Image, ImageSpec, Reference};

/// All images of all registries, with the guests that run in them.
///
/// It adds the constructors that bring the guests along, which the kernel's own catalogue cannot
/// have, and stands wherever that one is asked for.
#[derive(Clone, Debug)]
pub struct Catalogue(podlab_machine::Catalogue);

impl Catalogue {
    /// The built-in images, parsed once.
    ///
    /// # Errors
    /// Names the invalid file.
    pub fn built_in() -> Result<Self, String> {
        crate::catalogue().map(Self)
    }

    /// The JSON Schema of a catalogue file.
    #[must_use]
    pub fn schema() -> schemars::Schema {
        podlab_machine::Catalogue::schema()
    }

    /// Reads a catalogue file.
    ///
    /// # Errors
    /// The message includes the line or field path.
    pub fn read(text: &str) -> Result<Vec<ImageSpec>, String> {
        podlab_machine::Catalogue::read(text)
    }

    /// This catalogue with a stand-in for every unknown image of a plausible name.
    #[must_use]
    pub fn with_stand_ins(&self) -> Self {
        Self(self.0.with_stand_ins())
    }

    // `Deref` would find the following in a method call, but not by a path like `Catalogue::get`.

    /// See [`podlab_machine::Catalogue::overlay`].
    ///
    /// # Errors
    /// If an image is invalid.
    pub fn overlay(&mut self, specs: Vec<ImageSpec>) -> Result<(), String> {
        self.0.overlay(specs)
    }

    #[must_use]
    pub fn get(&self, reference: &Reference) -> Option<Arc<Image>> {
        self.0.get(reference)
    }

    #[must_use]
    pub fn has_repository(&self, name: &str) -> bool {
        self.0.has_repository(name)
    }

    #[must_use]
    pub fn has_registry(&self, registry: &str) -> bool {
        self.0.has_registry(registry)
    }

    #[must_use]
    pub fn registries(&self) -> BTreeSet<Arc<str>> {
        self.0.registries()
    }

    pub fn iter(&self) -> impl Iterator<Item = &Arc<Image>> {
        self.0.iter()
    }
}

impl Default for Catalogue {
    fn default() -> Self {
        Self(podlab_machine::Catalogue::new(crate::registry()))
    }
}

impl From<podlab_machine::Catalogue> for Catalogue {
    fn from(catalogue: podlab_machine::Catalogue) -> Self {
        Self(catalogue)
    }
}

impl Borrow<podlab_machine::Catalogue> for Catalogue {
    fn borrow(&self) -> &podlab_machine::Catalogue {
        &self.0
    }
}

impl Deref for Catalogue {
    type Target = podlab_machine::Catalogue;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Catalogue {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}
