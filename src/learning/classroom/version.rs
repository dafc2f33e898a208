//! A class requires one version of podlab on its server and on every client, so that a grade replays
//! what the participant saw.

use semver::Version;
use serde::Deserialize;

use super::protocol::{PODLAB_VERSION, Refusal};

/// The one field of a request that every release has to read in the same way.
#[derive(Deserialize)]
pub struct Sender {
    /// Absent up to podlab 0.9.
    podlab: Option<String>,
}

impl Sender {
    /// For the server.
    ///
    /// # Errors
    /// Who has to upgrade or reload, if the client has another version.
    pub fn check_client(&self) -> Result<(), Refusal> {
        if self.podlab.as_deref() == Some(PODLAB_VERSION) {
            return Ok(());
        }

        let own = Version::parse(PODLAB_VERSION).expect("cargo has parsed it");
        let client = self.podlab.as_deref().and_then(|version| Version::parse(version).ok());
        let message = if client.is_some_and(|client| client > own) {
            older_server(&format!("podlab {PODLAB_VERSION}"))
        } else {
            format!(
                "This class requires podlab {PODLAB_VERSION}, and yours is older. In a browser, \
                 reload the page. In a terminal, upgrade podlab and join again. Any work is kept \
                 and sent then."
            )
        };
        // Every release shows the message of this status, and does not report an outage.
        Err(Refusal::new(400, message))
    }
}

pub(super) fn older_server(server: &str) -> String {
    format!(
        "This class runs {server}, and yours is newer. Open or reload the class's address in a \
         browser, or ask the teacher to upgrade the server."
    )
}
