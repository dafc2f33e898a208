//! What the server cannot decrypt, and the reload of its encryption configuration.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};

use super::ApiServer;
use crate::effect::Ctx;
use crate::encryption::{Config, Encryption, Unreadable};
use crate::options::read_file;

/// Source: `EncryptionConfigFileChangePollDuration`.
pub(super) const RELOAD_PERIOD: SimDuration = SimDuration::from_secs(60);

impl ApiServer {
    /// The stored objects for which it lacks the key, in the order of their etcd keys.
    pub fn unreadable(&self) -> impl Iterator<Item = &Unreadable> {
        self.encryption.unreadable()
    }

    /// The file that [`Self::reload_encryption`] should be given now, if any.
    #[must_use]
    pub fn encryption_file_due(&self, now: SimTime) -> Option<&str> {
        let is_due = self.options().encryption.is_reloaded && now >= self.next_reload;
        self.options().encryption_file().filter(|_| is_due)
    }

    /// Takes the present text of the file that is due; `None` if it cannot be read.
    ///
    /// # Errors
    /// The message that the server logs. It keeps the keys that it has.
    pub fn reload_encryption(&mut self, text: Option<String>, ctx: &Ctx<'_>) -> Result<(), String> {
        let Some(path) = self.encryption_file_due(ctx.now).map(str::to_owned) else {
            return Ok(());
        };
        self.next_reload = ctx.now + RELOAD_PERIOD;

        let config = Config::load(&path, read_file(&path, text))
            .map_err(|error| format!("error processing encryption config file {path}: {error}"))?;
        if config != **self.encryption.config() {
            self.encryption = Encryption::new(Arc::new(config), ctx.store);
        }
        Ok(())
    }
}
