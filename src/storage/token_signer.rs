//! Completes and signs the service account tokens that the projected volume plugin has drafted.
//!
//! **Simplified:** this stands in for the kubelet's TokenRequest. The token lacks the UID of its account, and is renewed only
//! when its volume is refreshed for another reason.

use std::sync::Arc;

use serde_json::json;

use podlab_engine::Seed;
use podlab_machine::VolumeRequest;
use podlab_model::Meta;
use podlab_model::jwt::{self, AUTOMOUNT_TTL_SECONDS, EXTENDED_TTL_SECONDS, Key};

use super::plugin::atomic_writer::Payload;
use super::plugin::service_account_token;

pub(super) fn sign_tokens(payload: &mut Payload, request: &VolumeRequest<'_>, key: &Key) {
    let sources = request.volume.projected.iter().flat_map(|projected| projected.sources.iter().flatten());
    for source in sources.filter_map(|source| source.service_account_token.as_ref()) {
        let Some((file, _)) = payload.get_mut(&source.path) else { continue };
        // Never read from the file: a later source of the volume, such as a ConfigMap, may have replaced it.
        let draft = service_account_token::issue(request, source);
        if draft.as_bytes() != file.as_slice() {
            continue;
        }
        let mut claims = jwt::unverified_claims(&draft).expect("the plugin writes a JWT");
        let issued = claims["iat"].as_i64().expect("the plugin writes the time of issue");
        claims["jti"] = Seed(issued.unsigned_abs())
            .stream(&format!("{} {}", request.pod.metadata.uid(), source.path))
            .uuid()
            .into();
        if let Some(node) = request.node {
            claims["kubernetes.io"]["node"] = json!({"name": node.metadata.name(), "uid": node.metadata.uid()});
        }
        if source.expiration_seconds == Some(AUTOMOUNT_TTL_SECONDS) && claims["aud"][0] == claims["iss"] {
            claims["kubernetes.io"]["warnafter"] = claims["exp"].take();
            claims["exp"] = (issued + EXTENDED_TTL_SECONDS).into();
        }
        *file = Arc::new(key.sign(&claims).into_bytes());
    }
}
