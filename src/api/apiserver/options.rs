//! The flags of kube-apiserver that podlab models, and the files that they name. The
//! server reads them once, at its start.
//!
//! Source:
//! `pkg/kubeapiserver/options/{authentication,authorization}.go`, `apiserver/pkg/server/options`.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_pflag::{FlagSet, FlagSpec, List, Parser, Text, ValueKind, flags};

use crate::admission::Plugins;
use crate::authentication::token_file::TokenFile;
use crate::authorization::{DEFAULT_MODES, Mode, abac, webhook};
use crate::flow_control::Limits;
use crate::port_range::PortRange;
use crate::status::aggregate;
use crate::{audit, encryption};

/// Flags that would change who has access, so that ignoring them would mislead.
const NOT_MODELLED: &str =
    "authorization-config authentication-config authentication-token-webhook-config-file";

flags! {
    struct Flags {
        anonymous_auth: Option<bool>,
        audit: audit::Flags,
        authorization_mode: List,
        authorization_policy_file: Text,
        authorization_webhook_cache_authorized_ttl: Option<SimDuration>,
        authorization_webhook_cache_unauthorized_ttl: Option<SimDuration>,
        authorization_webhook_config_file: Text,
        authorization_webhook_version: Text,
        disable_admission_plugins: List,
        enable_admission_plugins: List,
        enable_priority_and_fairness: Option<bool>,
        encryption_provider_config: Text,
        encryption_provider_config_automatic_reload: bool,
        max_mutating_requests_inflight: Option<i64>,
        max_requests_inflight: Option<i64>,
        service_node_port_range: Text,
        token_auth_file: Text,
    }
}

/// Gives the text of a file that a flag names.
pub(crate) type Read<'a> = &'a dyn Fn(&str) -> Option<String>;

#[derive(Clone, Debug)]
pub struct ServerOptions {
    pub modes: Vec<Mode>,
    pub limits: Limits,
    pub(crate) policy: abac::Policy,
    pub(crate) webhook: Option<webhook::Config>,
    pub(crate) token_file: TokenFile,
    pub(crate) allows_anonymous: bool,
    pub(crate) plugins: Plugins,
    pub(crate) node_ports: PortRange,
    pub(crate) audit: audit::Options,
    pub(crate) encryption: encryption::Options,
}

impl Default for ServerOptions {
    fn default() -> Self {
        Self {
            modes: DEFAULT_MODES.to_vec(),
            limits: Limits::default(),
            policy: abac::Policy::default(),
            webhook: None,
            token_file: TokenFile::default(),
            allows_anonymous: true,
            plugins: Plugins::default(),
            node_ports: PortRange::default(),
            audit: audit::Options::default(),
            encryption: encryption::Options::default(),
        }
    }
}

impl ServerOptions {
    /// The flags that [`Self::parse`] honours, without their dashes.
    pub const FLAGS: &'static [&'static str] = &[
        "anonymous-auth",
        "audit-log-format",
        "audit-log-maxage",
        "audit-log-maxbackup",
        "audit-log-maxsize",
        "audit-log-path",
        "audit-policy-file",
        "authorization-mode",
        "authorization-policy-file",
        "authorization-webhook-cache-authorized-ttl",
        "authorization-webhook-cache-unauthorized-ttl",
        "authorization-webhook-config-file",
        "authorization-webhook-version",
        "disable-admission-plugins",
        "enable-admission-plugins",
        "enable-priority-and-fairness",
        "encryption-provider-config",
        "encryption-provider-config-automatic-reload",
        "max-mutating-requests-inflight",
        "max-requests-inflight",
        "service-node-port-range",
        "token-auth-file",
    ];

    /// `modes` apply if there is no `--authorization-mode`. Flags about other matters are ignored.
    ///
    /// # Errors
    /// The message with which kube-apiserver exits.
    pub fn parse(
        args: &[String],
        modes: &[Mode],
        read: &dyn Fn(&str) -> Option<String>,
    ) -> Result<Self, String> {
        let flags = Flags::parse(args)?;
        let node_ports = PortRange::parse(flags.service_node_port_range.or_empty())?;
        let is_reloaded = flags.encryption_provider_config_automatic_reload;
        let modes = flags.modes(modes)?;

        // The server reports these errors together, before it opens a file.
        let mut errors = Vec::new();
        if is_reloaded && flags.encryption_provider_config.non_empty().is_none() {
            errors.push(
                "--encryption-provider-config-automatic-reload must be set with \
                 --encryption-provider-config"
                    .to_owned(),
            );
        }
        let audit_log = audit::LogOptions::parse(&flags.audit, &mut errors);
        let enabled = items(&flags.enable_admission_plugins);
        let plugins =
            Plugins::parse(&enabled, &items(&flags.disable_admission_plugins), &mut errors);
        if !errors.is_empty() {
            return Err(aggregate(&errors));
        }

        Ok(Self {
            limits: flags.limits()?,
            policy: load(&flags.authorization_policy_file, read, abac::Policy::parse)?
                .unwrap_or_default(),
            webhook: flags.webhook(read)?,
            token_file: load(&flags.token_auth_file, read, TokenFile::parse)?.unwrap_or_default(),
            // Source: `BuiltInAuthenticationOptions.ApplyAuthorization`.
            allows_anonymous: flags.anonymous_auth.unwrap_or(true)
                && !modes.contains(&Mode::AlwaysAllow),
            modes,
            plugins,
            node_ports,
            encryption: flags.encryption(read)?,
            audit: audit::Options::load(audit_log, &flags.audit, read)?,
        })
    }

    /// `None` without `--audit-log-path`.
    #[must_use]
    pub fn audit_log(&self) -> Option<&audit::LogOptions> {
        self.audit.log.as_ref()
    }

    /// What the server logs at its start about an audit policy with unknown fields.
    #[must_use]
    pub fn audit_warning(&self) -> Option<String> {
        self.audit.warning()
    }

    /// The path of `--encryption-provider-config`.
    #[must_use]
    pub fn encryption_file(&self) -> Option<&str> {
        self.encryption.path.as_deref()
    }

    /// Whether a request without credentials gets as far as authorisation.
    #[must_use]
    pub fn allows_anonymous(&self) -> bool {
        self.allows_anonymous
    }
}

impl Flags {
    fn parse(args: &[String]) -> Result<Self, String> {
        let mut specs = Self::specs();
        specs.extend(FlagSpec::listed(NOT_MODELLED, ValueKind::Text));
        // Removed in v1.19.
        specs.push(FlagSpec::new("basic-auth-file", None, Some("")));

        let parser = Parser::new(&specs).with_underscores().skipping_unknown();
        let parsed = parser.parse_with(args, &mut |flag, value| {
            let is_range = flag.name.is("service-node-port-range");
            if is_range { PortRange::parse(value).map(drop) } else { Ok(()) }
        });
        let parsed = parsed.map_err(|error| error.to_string())?;

        if parsed.get("basic-auth-file").is_some() {
            return Err("unknown flag: --basic-auth-file".into());
        }
        match NOT_MODELLED.split(' ').find(|name| parsed.get(name).is_some()) {
            Some(name) => Err(format!("--{name} is not modelled by podlab")),
            None => Ok(Self::from_parsed(&parsed)),
        }
    }

    fn encryption(&self, read: Read<'_>) -> Result<encryption::Options, String> {
        let Some(path) = self.encryption_provider_config.non_empty() else {
            return Ok(encryption::Options::default());
        };

        let config = Arc::new(encryption::Config::load(path, read_file(path, read(path)))?);
        let is_reloaded = self.encryption_provider_config_automatic_reload;
        Ok(encryption::Options { config, path: Some(path.to_owned()), is_reloaded })
    }

    fn modes(&self, default: &[Mode]) -> Result<Vec<Mode>, String> {
        let names = self.authorization_mode.all().iter().flat_map(|list| list.split(','));
        let given: Vec<Mode> = names.map(str::parse).collect::<Result<_, _>>()?;
        if given.iter().enumerate().any(|(index, mode)| given[..index].contains(mode)) {
            let quoted: Vec<_> =
                given.iter().map(|mode| format!("\"{}\"", mode.as_str())).collect();
            return Err(format!(
                "authorization-mode [{}] has mode specified more than once",
                quoted.join(" ")
            ));
        }

        let modes = if given.is_empty() { default.to_vec() } else { given };
        // A mode and its file must be given together.
        for (mode, path, flag, file) in [
            (Mode::Abac, &self.authorization_policy_file, "policy-file", "policy"),
            (
                Mode::Webhook,
                &self.authorization_webhook_config_file,
                "webhook-config-file",
                "config",
            ),
        ] {
            let name = mode.as_str();
            match (modes.contains(&mode), path.get()) {
                (true, None) => {
                    return Err(format!(
                        "authorization-mode {name}'s authorization {file} file not passed"
                    ));
                }
                (false, Some(_)) => {
                    return Err(format!(
                        "cannot specify --authorization-{flag} without mode {name}"
                    ));
                }
                _ => {}
            }
        }

        Ok(modes)
    }

    fn webhook(&self, read: Read<'_>) -> Result<Option<webhook::Config>, String> {
        let file = &self.authorization_webhook_config_file;
        let Some(config) = load(file, read, webhook::Config::parse)? else { return Ok(None) };

        let version = self.authorization_webhook_version.get();
        let authorized_ttl = self.authorization_webhook_cache_authorized_ttl;
        let unauthorized_ttl = self.authorization_webhook_cache_unauthorized_ttl;
        Ok(Some(webhook::Config {
            version: version.map_or(Ok(config.version), webhook::ReviewVersion::parse)?,
            authorized_ttl: authorized_ttl.unwrap_or(config.authorized_ttl),
            unauthorized_ttl: unauthorized_ttl.unwrap_or(config.unauthorized_ttl),
            ..config
        }))
    }

    /// Source: `ServerRunOptions.Validate`.
    fn limits(&self) -> Result<Limits, String> {
        let limit = |given: Option<i64>, name: &str, default| match given {
            None => Ok(default),
            Some(..0) => Err(format!("--{name} can not be negative value")),
            Some(count) => {
                count.try_into().map_err(|_| format!("--{name}={count} is not modelled by podlab"))
            }
        };

        let default = Limits::default();
        let mutating = self.max_mutating_requests_inflight;
        let limits = Limits {
            read_only: limit(
                self.max_requests_inflight,
                "max-requests-inflight",
                default.read_only,
            )?,
            mutating: limit(mutating, "max-mutating-requests-inflight", default.mutating)?,
            has_fairness: self.enable_priority_and_fairness.unwrap_or(default.has_fairness),
            ..default
        };

        if limits.has_fairness && limits.total() == 0 {
            return Err("invalid configuration: MaxRequestsInFlight=0 and \
                MaxMutatingRequestsInFlight=0; they must add up to something positive"
                .into());
        }
        Ok(limits)
    }
}

/// The text of a file without its byte order mark, or Go's error if there is none.
pub(crate) fn read_file(path: &str, text: Option<String>) -> Result<String, String> {
    let text = text.ok_or_else(|| format!("open {path}: no such file or directory"))?;
    Ok(text.trim_start_matches('\u{feff}').to_owned())
}

/// Unlike [`List::split`], this keeps the empty item after a stray comma, which the server refuses.
fn items(flag: &List) -> Vec<&str> {
    flag.all().iter().filter(|list| !list.is_empty()).flat_map(|list| list.split(',')).collect()
}

/// `None` if the flag was not given.
fn load<T>(
    flag: &Text,
    read: Read<'_>,
    parse: fn(&str, &str) -> Result<T, String>,
) -> Result<Option<T>, String> {
    flag.get().map(|path| parse(path, &read_file(path, read(path))?)).transpose()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_of_honoured_flags_is_that_of_the_struct() {
        let names: Vec<_> = Flags::specs().iter().map(|flag| flag.name.to_string()).collect();
        assert_eq!(names, ServerOptions::FLAGS);
    }
}
