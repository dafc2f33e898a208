//! From a kubeconfig and the flags that override it to the settings of one client.
//!
//! Source: `client-go/tools/clientcmd/client_config.go`, `validation.go`,
//! `merged_client_builder.go`, and `InClusterConfig` in `client-go/rest/config.go`.

use std::sync::Arc;

use serde_json::Value;

use podlab_apiserver::{Credentials, User};
use podlab_engine::SimDuration;

use super::document::{Document, Entry, Section, data_key};
use super::error::{ConfigError, FileError, NO_CONTEXT};
use super::loading::Host;
use super::server::{KeyPair, Server, Trust, Url};

const DEFAULT_SERVER: &str = "http://localhost:8080";
const SERVICE_ACCOUNT: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
const AUTHORITY: &str = "certificate-authority";
const CERTIFICATE: &str = "client-certificate";
const KEY: &str = "client-key";
const INSECURE: &str = "insecure-skip-tls-verify";

/// The flags that take the place of what the kubeconfig says. An empty one was not given.
#[derive(Clone, Debug, Default)]
pub struct Overrides {
    pub kubeconfig: String,
    pub context: String,
    pub cluster: String,
    pub user: String,
    pub namespace: String,
    pub server: String,
    pub tls_server_name: String,
    pub certificate_authority: String,
    pub insecure_skip_tls_verify: bool,
    pub client_certificate: String,
    pub client_key: String,
    pub token: String,
    pub username: String,
    pub password: String,
    pub as_user: String,
    pub as_uid: String,
    pub as_groups: Vec<String>,
    pub request_timeout: String,
    /// Unlike helm, kubectl asks for a password if it has no credentials, and looks for the
    /// namespace before the server.
    pub is_kubectl: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    pub server: Server,
    /// Without the client certificate: it is for the server to say whose that is.
    pub credentials: Credentials,
    pub namespace: Arc<str>,
}

/// The chosen context with its cluster and user, after the overrides.
struct Choice {
    /// Empty if neither the context nor a flag has one.
    namespace: String,
    cluster_name: String,
    cluster: Entry,
    user_name: String,
    user: Entry,
}

impl Client {
    pub(super) fn new(
        document: &Document,
        overrides: &Overrides,
        host: &mut dyn Host,
    ) -> Result<Self, ConfigError> {
        let choice = Choice::new(document, overrides, host)?;
        let timeout = parse_timeout(&overrides.request_timeout)?;
        let in_cluster = in_cluster_url(host);

        let namespace = match choice.namespace.as_str() {
            "" if in_cluster.is_some() => pod_namespace(host),
            "" => "default".into(),
            chosen => chosen.into(),
        };

        // Any setting that makes a difference turns the ServiceAccount off, even a timeout.
        let is_default = choice.cluster.text("server") == default_server(host)
            && timeout.is_none()
            && !choice.user.has("as");
        let choice = match in_cluster {
            Some(url) if is_default => Choice::in_cluster(&url, overrides),
            _ => choice,
        };

        let (mut server, credentials) = choice.connect(overrides.is_kubectl, host)?;
        server.timeout = timeout;
        Ok(Self { server, credentials, namespace })
    }
}

impl Choice {
    fn new(
        document: &Document,
        overrides: &Overrides,
        host: &mut dyn Host,
    ) -> Result<Self, ConfigError> {
        let context_name = or(&overrides.context, &document.current);
        let found = document.entries(Section::Contexts).get(context_name);
        let context = found.cloned().unwrap_or_default();

        let cluster_name = or(&overrides.cluster, context.text("cluster")).to_owned();
        let user_name = or(&overrides.user, context.text("user")).to_owned();
        let folder = host.folder();
        let cluster = resolved(document, Section::Clusters, &cluster_name, &folder);
        let user = resolved(document, Section::Users, &user_name, &folder);

        let lacks_cluster = cluster.is_none() && !overrides.cluster.is_empty();
        let missing = if user.is_none() && !overrides.user.is_empty() {
            Some(("auth info", &overrides.user))
        } else if found.is_none() && !overrides.context.is_empty() {
            Some(("context", &overrides.context))
        } else {
            lacks_cluster.then_some(("cluster", &overrides.cluster))
        };

        let mut choice = Self {
            namespace: or(&overrides.namespace, context.text("namespace")).to_owned(),
            cluster_name,
            cluster: cluster.unwrap_or_default(),
            user_name,
            user: user.unwrap_or_default(),
        };
        if !lacks_cluster {
            choice.override_cluster(overrides, &default_server(host));
        }
        choice.override_user(overrides);

        let mut errors = Vec::new();
        if found.is_none() && !context_name.is_empty() {
            errors.push(format!("{NO_CONTEXT}: {context_name}"));
        }
        choice.check_user(host, &mut errors);
        choice.check_cluster(host, &mut errors);

        // kubectl validates when it looks for the namespace, which `-n` spares it.
        let validates_first = overrides.is_kubectl && overrides.namespace.is_empty();
        match missing {
            Some((what, name)) if errors.is_empty() || !validates_first => {
                Err(ConfigError::Other(format!("{what} {name:?} does not exist")))
            }
            _ if errors.is_empty() => Ok(choice),
            _ => Err(ConfigError::Invalid(errors)),
        }
    }

    fn in_cluster(url: &str, overrides: &Overrides) -> Self {
        let authority = format!("{SERVICE_ACCOUNT}/ca.crt");
        let mut cluster = Entry::default();
        cluster.set("server", url);
        cluster.set(AUTHORITY, or(&overrides.certificate_authority, &authority));

        let mut user = Entry::default();
        match overrides.token.as_str() {
            "" => user.set("tokenFile", &format!("{SERVICE_ACCOUNT}/token")),
            token => user.set("token", token),
        }

        let none = String::new;
        Self { namespace: none(), cluster_name: none(), cluster, user_name: none(), user }
    }

    fn override_cluster(&mut self, overrides: &Overrides, default_server: &str) {
        let cluster = &mut self.cluster;
        let server = or(or(&overrides.server, cluster.text("server")), default_server).to_owned();
        cluster.set("server", &server);

        if overrides.insecure_skip_tls_verify || !overrides.certificate_authority.is_empty() {
            cluster.set_switch(INSECURE, overrides.insecure_skip_tls_verify);
            cluster.refer_to(AUTHORITY, &overrides.certificate_authority);
        }
        if !overrides.server.is_empty() || !overrides.tls_server_name.is_empty() {
            cluster.set("tls-server-name", &overrides.tls_server_name);
        }
    }

    fn override_user(&mut self, overrides: &Overrides) {
        for (key, value) in [
            (CERTIFICATE, &overrides.client_certificate),
            (KEY, &overrides.client_key),
            ("token", &overrides.token),
            ("username", &overrides.username),
            ("password", &overrides.password),
            ("as", &overrides.as_user),
            ("as-uid", &overrides.as_uid),
        ] {
            if !value.is_empty() {
                self.user.refer_to(key, value);
            }
        }

        if !overrides.as_groups.is_empty() {
            self.user.fields.insert("as-groups".to_owned(), overrides.as_groups.clone().into());
        }
    }

    fn check_user(&self, host: &mut dyn Host, errors: &mut Vec<String>) {
        let Self { user, user_name: name, .. } = self;
        if has_either(user, CERTIFICATE) {
            if has_both(user, CERTIFICATE) {
                errors.push(format!(
                    "client-cert-data and client-cert are both specified for {name}. \
                     client-cert-data will override."
                ));
            }
            if has_both(user, KEY) {
                errors.push(format!(
                    "client-key-data and client-key are both specified for {name}; \
                     client-key-data will override"
                ));
            }
            if !has_either(user, KEY) {
                errors.push(format!(
                    "client-key-data or client-key must be specified for {name} to use the \
                     clientCert authentication method."
                ));
            }
            errors.extend(open_error(host, "client-cert", user.text(CERTIFICATE), name));
            errors.extend(open_error(host, KEY, user.text(KEY), name));
        }

        if user.has("token") && (user.has("username") || user.has("password")) {
            errors.push(format!(
                "more than one authentication method found for {name}; found [token basicAuth], \
                 only one is allowed"
            ));
        }

        let details = ["as-uid", "as-groups", "as-user-extra"];
        if !user.has("as") && details.iter().any(|key| user.fields.contains_key(*key)) {
            errors.push(format!(
                "requesting uid, groups or user-extra for {name} without impersonating a user"
            ));
        }
    }

    fn check_cluster(&self, host: &mut dyn Host, errors: &mut Vec<String>) {
        let Self { cluster, cluster_name: name, .. } = self;
        if !cluster.has("server") {
            errors.push(format!("no server found for cluster {name:?}"));
        }
        if has_both(cluster, AUTHORITY) {
            errors.push(format!(
                "certificate-authority-data and certificate-authority are both specified for \
                 {name}. certificate-authority-data will override."
            ));
        }
        errors.extend(open_error(host, AUTHORITY, cluster.text(AUTHORITY), name));
    }

    fn connect(
        &self,
        prompts: bool,
        host: &mut dyn Host,
    ) -> Result<(Server, Credentials), ConfigError> {
        let Self { cluster, user, .. } = self;
        if cluster.has("proxy-url") {
            return Err(ConfigError::NotModelled("the proxy-url of a cluster".to_owned()));
        }

        let url = Url::parse(cluster.text("server"))?;
        let name = or(cluster.text("tls-server-name"), &url.host).to_owned();
        let mut server = Server { url, trust: Trust::System, name, key_pair: None, timeout: None };
        let mut credentials = Credentials {
            user: Arc::new(User::anonymous()),
            bearer: None,
            impersonate: self.impersonated()?,
        };

        // Credentials are never sent without TLS.
        if !server.url.is_tls {
            return Ok((server, credentials));
        }

        for (key, what) in [("exec", "an exec plugin"), ("auth-provider", "an auth-provider")] {
            if user.fields.contains_key(key) {
                let name = &self.user_name;
                return Err(ConfigError::NotModelled(format!("{what}, as user {name:?} has one,")));
            }
        }

        if let Some(token) = token(user, host)? {
            credentials.user = Arc::default();
            credentials.bearer = Some(token.into());
        } else if prompts && !has_either(user, CERTIFICATE) && !user.has("username") {
            return Err(ConfigError::NoCredentials);
        }

        server.trust = self.trust(host)?;
        server.key_pair = self.key_pair(host)?;
        Ok((server, credentials))
    }

    fn impersonated(&self) -> Result<Option<Arc<User>>, ConfigError> {
        let user = &self.user;
        if user.fields.contains_key("as-user-extra") {
            return Err(ConfigError::NotModelled("as-user-extra".to_owned()));
        }
        if !user.has("as") {
            return Ok(None);
        }

        let groups = user.fields.get("as-groups").and_then(Value::as_array);
        let groups: Vec<&str> = groups.into_iter().flatten().filter_map(Value::as_str).collect();
        let uid = user.text("as-uid").into();
        Ok(Some(Arc::new(User { uid, ..User::new(user.text("as"), &groups) })))
    }

    fn trust(&self, host: &mut dyn Host) -> Result<Trust, ConfigError> {
        let error = match (content(&self.cluster, AUTHORITY, host)?, self.cluster.is_on(INSECURE)) {
            (None, false) => return Ok(Trust::System),
            (None, true) => return Ok(Trust::Anyone),
            (Some(pem), false) if is_pem(&pem) => return Ok(Trust::Authorities(pem)),
            (Some(_), false) => {
                "unable to load root certificates: unable to parse bytes as PEM block"
            }
            (Some(_), true) => {
                "specifying a root certificates file with the insecure flag is not allowed"
            }
        };
        Err(ConfigError::Other(error.to_owned()))
    }

    fn key_pair(&self, host: &mut dyn Host) -> Result<Option<KeyPair>, ConfigError> {
        let Some(certificate) = content(&self.user, CERTIFICATE, host)? else { return Ok(None) };
        let key = content(&self.user, KEY, host)?.expect("a certificate without a key is invalid");

        for (pem, what) in [(&certificate, "certificate"), (&key, "key")] {
            if !is_pem(pem) {
                let message = format!("tls: failed to find any PEM data in {what} input");
                return Err(ConfigError::Other(message));
            }
        }
        Ok(Some(KeyPair { certificate, key }))
    }
}

fn or<'t>(preferred: &'t str, other: &'t str) -> &'t str {
    if preferred.is_empty() { other } else { preferred }
}

/// An entry with absolute paths.
pub(super) fn resolved(
    document: &Document,
    section: Section,
    name: &str,
    folder: &str,
) -> Option<Entry> {
    let mut entry = document.entries(section).get(name)?.clone();
    for key in section.path_keys() {
        if entry.has(key) {
            entry.set(key, &entry.absolute_path(key, folder));
        }
    }
    Some(entry)
}

fn has_either(entry: &Entry, key: &str) -> bool {
    entry.has(key) || entry.has(&data_key(key))
}

fn has_both(entry: &Entry, key: &str) -> bool {
    entry.has(key) && entry.has(&data_key(key))
}

fn open_error(host: &mut dyn Host, what: &str, path: &str, owner: &str) -> Option<String> {
    if path.is_empty() {
        return None;
    }
    let error = host.read(path).err().filter(|error| *error != FileError::IsDirectory)?;
    Some(format!("unable to read {what} {path} for {owner} due to open {path}: {error}"))
}

fn read(host: &mut dyn Host, path: &str) -> Result<Arc<Vec<u8>>, ConfigError> {
    host.read(path).map_err(|error| ConfigError::Other(error.on_reading(path)))
}

/// What a field such as `client-key` has embedded, or else the file that it names.
pub(super) fn content(
    entry: &Entry,
    key: &str,
    host: &mut dyn Host,
) -> Result<Option<Arc<Vec<u8>>>, ConfigError> {
    let embedded = entry.bytes(&data_key(key));
    match entry.text(key) {
        _ if !embedded.is_empty() => Ok(Some(Arc::new(embedded))),
        "" => Ok(None),
        path => read(host, path).map(Some),
    }
}

pub(super) fn token(user: &Entry, host: &mut dyn Host) -> Result<Option<String>, ConfigError> {
    let (given, path) = (user.text("token"), user.text("tokenFile"));
    if given.is_empty() && path.is_empty() {
        return Ok(None);
    }

    // The file is the fresher of the two, so the other counts only while it gives no token.
    let stored = match path {
        "" => Arc::default(),
        _ if given.is_empty() => read(host, path)?,
        _ => read(host, path).unwrap_or_default(),
    };
    let token = or(String::from_utf8_lossy(&stored).trim(), given).to_owned();
    Ok(Some(token).filter(|token| !token.is_empty()))
}

fn is_pem(bytes: &[u8]) -> bool {
    bytes.split(|byte| *byte == b'\n').any(|line| line.starts_with(b"-----BEGIN "))
}

fn default_server(host: &dyn Host) -> String {
    or(&host.variable("KUBERNETES_MASTER").unwrap_or_default(), DEFAULT_SERVER).to_owned()
}

/// The `kubernetes` Service, if the process runs in a Pod that has a token.
fn in_cluster_url(host: &mut dyn Host) -> Option<String> {
    let address = host.variable("KUBERNETES_SERVICE_HOST").filter(|text| !text.is_empty())?;
    let port = host.variable("KUBERNETES_SERVICE_PORT").filter(|text| !text.is_empty())?;
    host.read(&format!("{SERVICE_ACCOUNT}/token")).ok()?;
    Some(format!("https://{address}:{port}"))
}

fn pod_namespace(host: &mut dyn Host) -> Arc<str> {
    let variable = host.variable("POD_NAMESPACE").unwrap_or_default();
    let file = host.read(&format!("{SERVICE_ACCOUNT}/namespace")).unwrap_or_default();
    or(or(&variable, String::from_utf8_lossy(&file).trim()), "default").into()
}

/// `None` is no limit. Source: `ParseTimeout` in `clientcmd/helpers.go`.
fn parse_timeout(text: &str) -> Result<Option<SimDuration>, ConfigError> {
    let text = text.trim_prefix('+');
    let is_seconds = text.bytes().all(|byte| byte.is_ascii_digit());
    let duration = if is_seconds { format!("0{text}s") } else { text.to_owned() };
    let timeout = crate::flags::parse_duration(&duration).ok_or_else(|| {
        ConfigError::Other(
            "Invalid timeout value. Timeout must be a single integer in seconds, or an integer \
             followed by a corresponding time unit (e.g. 1s | 2m | 3h)"
                .to_owned(),
        )
    })?;
    Ok(Some(timeout).filter(|timeout| *timeout != SimDuration::ZERO))
}
