//! A kubeconfig with one cluster: users with their credentials, and contexts.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_apiserver::{Credentials, User};
use podlab_engine::SortedMap;

/// The name of the cluster, and of the administrator's context.
pub const CLUSTER: &str = "podlab";
pub const ADMIN: &str = "kubernetes-admin";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kubeconfig {
    /// Always a key of `contexts`.
    pub(crate) current: String,
    pub(crate) contexts: BTreeMap<String, Context>,
    pub(crate) users: SortedMap<String, AuthInfo>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Context {
    pub user: String,
    pub namespace: Arc<str>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AuthInfo {
    /// The subject of a client certificate that the cluster's authority has signed.
    pub certificate: Option<Arc<User>>,
    pub token: Option<String>,
    pub username: Option<String>,
    pub password: Option<String>,
    pub act_as: Option<String>,
}

impl AuthInfo {
    /// The server tries the certificate before the token. It ignores passwords since v1.19.
    #[must_use]
    pub fn credentials(&self) -> Credentials {
        let (user, bearer) = match (&self.certificate, self.token.as_deref()) {
            (Some(user), _) => (Arc::clone(user), None),
            (None, Some(token)) => (Arc::default(), Some(token.into())),
            (None, None) => (Arc::new(User::anonymous()), None),
        };
        Credentials {
            user,
            bearer,
            impersonate: self.act_as.as_ref().map(|name| Arc::new(User::new(name, &[]))),
        }
    }
}

impl Kubeconfig {
    #[must_use]
    pub fn admin(namespace: &str) -> Self {
        let certificate = Some(Arc::new(User::new(ADMIN, &[User::MASTERS, User::AUTHENTICATED])));
        Self {
            current: CLUSTER.into(),
            contexts: [(
                CLUSTER.into(),
                Context { user: ADMIN.into(), namespace: namespace.into() },
            )]
            .into(),
            users: [(ADMIN.into(), AuthInfo { certificate, ..AuthInfo::default() })].into(),
        }
    }

    /// Adds a user and a context of the same name.
    pub fn add(&mut self, name: &str, user: AuthInfo, namespace: &str) {
        self.users.insert(name.into(), user);
        self.contexts
            .insert(name.into(), Context { user: name.into(), namespace: namespace.into() });
    }

    pub fn set_namespace(&mut self, namespace: &str) {
        self.contexts.get_mut(&self.current).expect("the current context exists").namespace =
            namespace.into();
    }

    #[must_use]
    pub fn current_name(&self) -> &str {
        &self.current
    }

    #[must_use]
    pub fn current(&self) -> &Context {
        &self.contexts[&self.current]
    }

    #[must_use]
    pub fn contexts(&self) -> &BTreeMap<String, Context> {
        &self.contexts
    }

    /// A context may name a user that does not exist; it then has no credentials.
    #[must_use]
    pub fn user(&self, name: &str) -> AuthInfo {
        self.users.get(name).cloned().unwrap_or_default()
    }

    /// The credentials of the current context.
    #[must_use]
    pub fn credentials(&self) -> Credentials {
        self.user(&self.current().user).credentials()
    }
}
