//! Methods of earlier releases, which podlab itself no longer uses.

impl crate::Scenario {
    /// # Errors
    /// When an image of the scenario cannot be laid over the catalogue.
    #[deprecated(note = "renamed to `image_catalogue`")]
    pub fn catalogue(&self) -> Result<std::sync::Arc<podlab_machine::Catalogue>, String> {
        self.image_catalogue()
    }
}
