//! Which kinds a cluster serves beside the built-in ones.

use std::sync::Arc;

use podlab_apiserver::{Payload, Request, User, Verb};
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::{is_established, kinds_of};
use podlab_model::{Kind, ObjectKey, Resource, metrics};

use super::{Failure, Session};

impl Session<'_> {
    /// Discovers the kinds of established CRDs and of the metrics API.
    pub fn custom_kinds(&mut self) -> Result<Vec<Kind>, Failure> {
        let request = self.request(Verb::List, Kind::CustomResourceDefinition, "");
        let definitions = match self.discover(request)? {
            Some(Payload::List(list)) => list.items,
            _ => Vec::new(),
        };

        let definitions = definitions.iter().filter_map(CustomResourceDefinition::of);
        let declared = definitions.filter(|one| is_established(one)).flat_map(|one| kinds_of(one));
        let mut kinds: Vec<Kind> = declared.collect();

        if self.has_metrics()? {
            kinds.extend(metrics::kinds());
        }
        Ok(kinds)
    }

    /// Whether the cluster announces `metrics.k8s.io`.
    pub(crate) fn has_metrics(&mut self) -> Result<bool, Failure> {
        let key = ObjectKey::new(Kind::APIService, "", metrics::API_SERVICE);
        Ok(self.discover(self.request_for(Verb::Get, &key))?.is_some())
    }

    /// Discovery is open to every user, and the objects behind it are not. So they are read as the
    /// API server, which makes the discovery documents of them.
    fn discover(&mut self, mut request: Request) -> Result<Option<Payload>, Failure> {
        request.user = Arc::new(User::new("system:apiserver", &[User::MASTERS]));
        request.bearer = None;
        request.impersonate = None;

        match self.call(request) {
            Ok(response) => Ok(Some(response.payload)),
            Err(Failure::Suspended) => Err(Failure::Suspended),
            // The request that follows reports a server that is down.
            Err(_) => Ok(None),
        }
    }
}
