//! Kubeconfigs. A [`Kubeconfig`] has users with their credentials, and contexts.
//!
//! It may be a value on its own, for one cluster. A client that runs on a machine reads files
//! instead, as client-go does: see [`Kubeconfig::load`].
//!
//! Reading order: `schema`, `document`, `loading`, `client`, `server`, `summary`.
//!
//! **Not modelled.** `exec` plugins, auth providers, `proxy-url`, `as-user-extra`, and the prompt
//! for a password.

mod client;
pub(crate) mod document;
mod error;
pub(crate) mod loading;
pub(crate) mod schema;
mod server;
mod summary;

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_apiserver::{Credentials, User};
use podlab_engine::SortedMap;

pub use client::{Client, Overrides};
pub use error::{ConfigError, FileError};
pub use loading::Host;
pub use server::{KeyPair, Server, Trust, Url};
pub use summary::{Identify, Issuer};

use loading::Files;

/// The name of the cluster, and of the administrator's context.
pub const CLUSTER: &str = "podlab";
pub const ADMIN: &str = "kubernetes-admin";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kubeconfig {
    /// Always a key of `contexts`.
    pub(crate) current: String,
    pub(crate) contexts: BTreeMap<String, Context>,
    pub(crate) users: SortedMap<String, AuthInfo>,
    pub(crate) source: Source,
    /// The file with kubectl's preferences, if there is one.
    pub(crate) kuberc: Option<String>,
}

/// Where a kubeconfig comes from, and what was read there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// It is only this value.
    Memory,
    /// The command needs none, and no file was read.
    Unread,
    Client(Result<Arc<Client>, ConfigError>),
    /// For `kubectl config`.
    Files(Result<Arc<Files>, ConfigError>),
    /// From `kubectl config`: paths, and the texts to write there.
    Changes(Vec<(String, String)>),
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
    /// That of an administrator whom no authorizer is asked about.
    #[must_use]
    pub fn admin(namespace: &str) -> Self {
        Self::admin_in(User::MASTERS, namespace)
    }

    #[must_use]
    pub fn admin_in(group: &str, namespace: &str) -> Self {
        let certificate = Some(Arc::new(User::new(ADMIN, &[group, User::AUTHENTICATED])));
        Self {
            current: CLUSTER.into(),
            contexts: [(
                CLUSTER.into(),
                Context { user: ADMIN.into(), namespace: namespace.into() },
            )]
            .into(),
            users: [(ADMIN.into(), AuthInfo { certificate, ..AuthInfo::default() })].into(),
            source: Source::Memory,
            kuberc: None,
        }
    }

    /// With another name for the current context.
    #[must_use]
    pub fn with_context_named(mut self, name: &str) -> Self {
        let context = self.contexts.remove(&self.current).expect("the current context exists");
        name.clone_into(&mut self.current);
        self.contexts.insert(name.to_owned(), context);
        self
    }

    /// Only a context without a user.
    fn empty(current: &str) -> Self {
        let context = Context { user: String::new(), namespace: "default".into() };
        Self {
            current: current.to_owned(),
            contexts: [(current.to_owned(), context)].into(),
            users: SortedMap::new(),
            source: Source::Memory,
            kuberc: None,
        }
    }

    pub(crate) fn from_source(source: Source) -> Self {
        Self { source, ..Self::empty("") }
    }

    /// Reads the kubeconfig of a process: `--kubeconfig`, or the files in `$KUBECONFIG`, or
    /// `~/.kube/config`, or the ServiceAccount of its Pod. See [`Self::client`] for the result.
    #[must_use]
    pub fn load(host: &mut dyn Host, overrides: &Overrides) -> Self {
        match loading::merged(host, &overrides.kubeconfig) {
            Ok(document) => {
                let client = Client::new(&document, overrides, host).map(Arc::new);
                Self { source: Source::Client(client), ..Self::outline(&document) }
            }
            Err(error) => Self::from_source(Source::Client(Err(error))),
        }
    }

    /// Like [`Self::load`], with what this command line of kubectl overrides and needs.
    #[must_use]
    pub fn load_for(host: &mut dyn Host, line: &str) -> Self {
        let kuberc = loading::kuberc(host);
        Self { kuberc, ..crate::commands::global::load_kubeconfig(host, line) }
    }

    /// `named` are the files that the flags of `kubectl config` name.
    pub(crate) fn load_files(host: &mut dyn Host, overrides: &Overrides, named: &[&str]) -> Self {
        let files = Files::read(host, &overrides.kubeconfig, &overrides.context, named);
        Self::from_source(Source::Files(files.map(Arc::new)))
    }

    /// How to reach the server; `None` unless it was loaded for a command that needs one.
    #[must_use]
    pub fn client(&self) -> Option<Result<&Client, &ConfigError>> {
        match &self.source {
            Source::Client(client) => Some(client.as_deref()),
            _ => None,
        }
    }

    /// The paths and texts that a [`Step::Kubeconfig`](crate::Step::Kubeconfig) asks to write, if
    /// the command's kubeconfig was loaded from files.
    #[must_use]
    pub fn changed_files(&self) -> &[(String, String)] {
        match &self.source {
            Source::Changes(files) => files,
            _ => &[],
        }
    }

    /// Adds a user and a context of the same name.
    pub fn add(&mut self, name: &str, user: AuthInfo, namespace: &str) {
        self.users.insert(name.into(), user);
        self.contexts
            .insert(name.into(), Context { user: name.into(), namespace: namespace.into() });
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
