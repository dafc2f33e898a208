//! What was released, and podlab no longer uses.

use anyhow::Result;

use podlab_classroom::compat::Change;
use podlab_classroom::event::Event;

use crate::replica::{LogWriter, commit_at_start};

impl LogWriter {
    /// For what the command line says, before the class is served.
    ///
    /// # Errors
    /// When the database cannot be used.
    pub async fn change(&mut self, changes: Vec<Change>) -> Result<()> {
        let events: Vec<Event> = changes.into_iter().map(Event::from).collect();
        commit_at_start(self, &events).await
    }
}
