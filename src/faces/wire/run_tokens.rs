//! Limits the port to bearer tokens that belong to this run.
//!
//! The cluster accepts more: static tokens are in the scenario, and bootstrap tokens follow from the
//! seed. In the app, so does the key that signs ServiceAccount tokens, because an attempt has to
//! replay. Anybody who can reach the port could compute all of those.

use std::sync::{Mutex, MutexGuard, PoisonError};

use sha2::{Digest, Sha256};

use podlab_apiserver::{Reason, Status};
use podlab_engine::SortedSet;
use podlab_engine::random::uuid_text;
use podlab_model::authentication::TokenRequest;

use super::handler::session_gone;
use super::session_channel::SessionSender;

/// The ServiceAccount tokens that clients have requested through this port.
#[derive(Default)]
pub struct RunTokens {
    /// Hashes are compared, so that the time of a search gives no token away.
    hashes: Mutex<SortedSet<[u8; 32]>>,
}

impl RunTokens {
    /// Whether the token may be passed on to the API server, which still has to accept it.
    pub(super) async fn contains(&self, token: &str, sender: &SessionSender) -> bool {
        if self.hashes().contains(&hash(token)) {
            return true;
        }

        // Only `podlab serve` gives its cluster a key, which is random.
        let key = sender.read(|session| session.cluster().spec().signing_key.clone()).await;
        key.flatten().is_some_and(|key| key.verify(token).is_some())
    }

    /// Gives the token in a response a random ID, so that no other run issues the same token, and
    /// accepts it from now on. It remains valid inside the cluster.
    pub(super) async fn adopt(
        &self,
        response: &mut TokenRequest,
        sender: &SessionSender,
    ) -> Result<(), Box<Status>> {
        let key = sender.read(|session| session.cluster().signing_key()).await;
        let key = key.ok_or_else(session_gone)?;
        let Some(token) = response.status.as_mut().and_then(|status| status.token.as_mut()) else {
            return Ok(());
        };

        // The key differs if the app has opened another cluster meanwhile.
        let mut claims = key.verify(token).ok_or_else(session_gone)?;
        claims["jti"] = random_uuid()?.into();
        *token = key.sign(&claims);
        self.hashes().insert(hash(token));
        Ok(())
    }

    fn hashes(&self) -> MutexGuard<'_, SortedSet<[u8; 32]>> {
        self.hashes.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn hash(token: &str) -> [u8; 32] {
    Sha256::digest(token).into()
}

fn random_uuid() -> Result<String, Box<Status>> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).map_err(|error| {
        let message = format!("the system gives no random numbers: {error}");
        Box::new(Status::new(500, Reason::InternalError, message))
    })?;

    // The version is 4, and the variant bits are 10 (RFC 4122).
    bytes[6] = bytes[6] & 0x0f | 0x40;
    bytes[8] = bytes[8] & 0x3f | 0x80;
    Ok(uuid_text(bytes))
}
