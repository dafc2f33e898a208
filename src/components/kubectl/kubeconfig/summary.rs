//! Between a kubeconfig file and the [`Kubeconfig`] that sums it up: its contexts and who their
//! users are.

use std::sync::Arc;

use podlab_apiserver::User;

use super::client;
use super::document::{Document, Entry, Section};
use super::loading::{self, Host};
use super::server::KeyPair;
use super::{AuthInfo, CLUSTER, Context, Kubeconfig};

/// The cluster for which a kubeconfig file is written.
pub struct Issuer<'a> {
    pub server: &'a str,
    /// The certificate of its authority, in PEM.
    pub authority: &'a [u8],
    /// Makes a client certificate.
    pub issue: &'a dyn Fn(&User) -> KeyPair,
}

/// Says whose client certificate the user with this name has, if the cluster would accept it.
pub type Identify<'a> = dyn FnMut(&str, &KeyPair) -> Option<Arc<User>> + 'a;

impl Kubeconfig {
    /// Sums up a file; `None` if it is missing, malformed or has no current context.
    pub fn of_file(host: &mut dyn Host, path: &str, identify: &mut Identify<'_>) -> Option<Self> {
        let document = loading::merged(host, path).ok()?;
        document.entries(Section::Contexts).get(&document.current)?;

        let mut config = Self::outline(&document);
        let folder = host.folder();
        for (name, login) in config.users.iter_mut() {
            let entry = client::resolved(&document, Section::Users, name, &folder)?;
            let [certificate, key] = ["client-certificate", "client-key"]
                .map(|key| client::content(&entry, key, host).ok().flatten());
            if let (Some(certificate), Some(key)) = (certificate, key) {
                login.certificate = identify(name, &KeyPair { certificate, key });
            }
            login.token = client::token(&entry, host).ok().flatten();
        }
        Some(config)
    }

    /// What can be told without certificates and other files.
    pub(super) fn outline(document: &Document) -> Self {
        let mut config = Self::empty(&document.current);
        for (name, entry) in document.entries(Section::Contexts) {
            let namespace = text(entry, "namespace").as_deref().unwrap_or("default").into();
            let user = entry.text("user").to_owned();
            config.contexts.insert(name.clone(), Context { user, namespace });
        }

        for (name, entry) in document.entries(Section::Users) {
            let [token, username, password, act_as] = LOGIN_KEYS.map(|key| text(entry, key));
            let login = AuthInfo { certificate: None, token, username, password, act_as };
            config.users.insert(name.clone(), login);
        }
        config
    }

    /// The text of a file with these contexts and users.
    #[must_use]
    pub fn to_text(&self, issuer: &Issuer<'_>) -> String {
        self.to_text_for(CLUSTER, issuer)
    }

    /// Like [`Self::to_text`], with another name for the cluster.
    #[must_use]
    pub fn to_text_for(&self, name: &str, issuer: &Issuer<'_>) -> String {
        let mut document = Document::default();
        for context in self.contexts.keys() {
            document.entry(Section::Contexts, context).set("cluster", name);
        }

        let cluster = document.entry(Section::Clusters, name);
        cluster.set("server", issuer.server);
        cluster.embed("certificate-authority", issuer.authority);

        self.write_changes(None, &mut document);
        for (name, login) in &self.users {
            let Some(user) = &login.certificate else { continue };
            let pair = (issuer.issue)(user);
            let entry = document.entry(Section::Users, name);
            entry.embed("client-certificate", &pair.certificate);
            entry.embed("client-key", &pair.key);
        }
        document.to_text()
    }

    /// Nothing can remove a context or a user from a [`Kubeconfig`], or change a certificate.
    fn write_changes(&self, old: Option<&Self>, document: &mut Document) {
        document.current.clone_from(&self.current);

        // A new context is for the cluster that is in use.
        let in_use = old.and_then(|old| document.entries(Section::Contexts).get(&old.current));
        let cluster = in_use.map_or(CLUSTER, |context| context.text("cluster")).to_owned();
        for (name, context) in &self.contexts {
            let is_unchanged = old.and_then(|old| old.contexts.get(name)) == Some(context);
            if is_unchanged && document.entries(Section::Contexts).contains_key(name) {
                continue;
            }
            let entry = document.entry(Section::Contexts, name);
            if !entry.has("cluster") {
                entry.set("cluster", &cluster);
            }
            entry.set("user", &context.user);
            entry.set("namespace", &context.namespace);
        }

        for (name, login) in &self.users {
            let before = old.and_then(|old| old.users.get(name)).cloned().unwrap_or_default();
            let values = login_values(login).into_iter().zip(login_values(&before));
            let entry = document.entry(Section::Users, name);
            for (key, (new, before)) in LOGIN_KEYS.into_iter().zip(values) {
                if new != before {
                    entry.set(key, new.unwrap_or_default());
                }
            }
        }
    }
}

const LOGIN_KEYS: [&str; 4] = ["token", "username", "password", "as"];

/// In the order of [`LOGIN_KEYS`].
fn login_values(login: &AuthInfo) -> [Option<&str>; 4] {
    [&login.token, &login.username, &login.password, &login.act_as].map(Option::as_deref)
}

fn text(entry: &Entry, key: &str) -> Option<String> {
    entry.has(key).then(|| entry.text(key).to_owned())
}
