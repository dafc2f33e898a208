//! What a user may do, and how busy the API servers are. Asking changes nothing and sends no
//! request.

use std::sync::Arc;

use podlab_apiserver::authorization::Attributes;
use podlab_model::{Kind, Object};

use crate::{Cluster, ControlPlaneNode};

pub use podlab_apiserver::authorization::{Decision, Opinion};
pub use podlab_apiserver::flow_control::{FlowControl, Usage};
pub use podlab_apiserver::{Credentials, User};
pub use podlab_kubectl::kubeconfig;

/// A verb on all objects of a kind, in one namespace or, if that is empty, in all.
#[derive(Clone, Copy, Debug)]
pub struct Permission<'a> {
    pub verb: &'a str,
    pub kind: Kind,
    pub namespace: &'a str,
}

impl<'a> Permission<'a> {
    fn attributes(self, user: &'a User) -> Attributes<'a> {
        let namespace = if self.kind.is_namespaced() { self.namespace } else { "" };
        Attributes::resource(user, self.verb, self.kind.info().group, self.kind.plural(), "")
            .in_namespace(namespace)
    }
}

impl Cluster {
    #[must_use]
    pub fn kubeconfig(&self) -> &kubeconfig::Kubeconfig {
        self.kubectl.config()
    }

    /// The first API server that runs, or else the first, with the flags that it last ran with.
    #[must_use]
    pub fn deciding_server(&self) -> &ControlPlaneNode {
        let nodes = self.control_plane_nodes();
        nodes.iter().find(|node| node.is_server_running()).unwrap_or(&nodes[0])
    }

    /// The credentials of the context with that name or, if there is none, those of
    /// `kubectl --as=NAME`.
    #[must_use]
    pub fn credentials_of(&self, name: &str) -> Credentials {
        match self.kubeconfig().contexts().get(name) {
            Some(context) => self.kubeconfig().user(&context.user).credentials(),
            None => Credentials {
                impersonate: Some(Arc::new(User::new(name, &[]))),
                ..kubeconfig::Kubeconfig::admin("").credentials()
            },
        }
    }

    /// The user as which the API server authenticates a client.
    ///
    /// # Errors
    /// The server's message.
    pub fn identify(&self, credentials: &Credentials) -> Result<Arc<User>, String> {
        let node = self.deciding_server();
        let whoami = Permission { verb: "create", kind: Kind::SelfSubjectReview, namespace: "" };
        node.server
            .identify(
                credentials,
                &whoami.attributes(&credentials.user),
                node.etcd.store(),
                self.now,
            )
            .map_err(|status| status.message)
    }

    /// # Errors
    /// The message with which the server would refuse.
    pub fn check_permission(
        &self,
        credentials: &Credentials,
        permission: Permission<'_>,
    ) -> Result<(), String> {
        let node = self.deciding_server();
        node.server
            .authorize(
                credentials,
                &permission.attributes(&credentials.user),
                node.etcd.store(),
                self.now,
            )
            .map_err(|status| status.message)
    }

    /// What the authorisers say, up to the one that decides; nothing for `system:masters`.
    #[must_use]
    pub fn opinions(&self, user: &User, permission: Permission<'_>) -> Vec<Opinion> {
        let node = self.deciding_server();
        node.server.opinions(&permission.attributes(user), node.etcd.store())
    }

    /// A revision that changes whenever [`Self::visible_objects`] may have changed. A write of
    /// another kind may change what a user is allowed to list.
    #[must_use]
    pub fn visible_revision(&self, kind: Kind) -> u64 {
        if !self.may_list(kind, "") {
            return self.revision();
        }

        // The last write may have been the one that lets the user see everything.
        let granted = self.revision_of(Kind::ClusterRole);
        let bound = self.revision_of(Kind::ClusterRoleBinding);
        self.revision_of(kind).max(granted).max(bound)
    }

    /// The objects that the user of the current context may list.
    #[must_use]
    pub fn visible_objects(&self, kind: Kind) -> Vec<Object> {
        let all = self.objects(kind);
        if self.may_list(kind, "") {
            return all;
        }

        let by_namespace = all.chunk_by(|one, next| one.namespace() == next.namespace());
        let visible = by_namespace.filter(|objects| self.may_list(kind, objects[0].namespace()));
        visible.flatten().cloned().collect()
    }

    /// Whether the user of the current context may list a kind in a namespace or, if that is empty,
    /// in all.
    fn may_list(&self, kind: Kind, namespace: &str) -> bool {
        let credentials = self.kubeconfig().credentials();
        let is_master = credentials.user.is_in(User::MASTERS) && credentials.impersonate.is_none();
        let list = Permission { verb: "list", kind, namespace };
        is_master || self.check_permission(&credentials, list).is_ok()
    }
}
