//! The flags of kube-apiserver that podlab models, and the files that they name. The
//! server reads them once, at its start.
//!
//! Source:
//! `pkg/kubeapiserver/options/{authentication,authorization}.go`, `apiserver/pkg/server/options`.

use std::str::FromStr;
use std::sync::Arc;

use podlab_engine::{SimDuration, go_parse};

use crate::admission::Plugins;
use crate::authentication::token_file::TokenFile;
use crate::authorization::{DEFAULT_MODES, Mode, abac, webhook};
use crate::flow_control::Limits;
use crate::port_range::PortRange;
use crate::status::aggregate;
use crate::{audit, encryption};

/// Flags that would change who has access, so that ignoring them would mislead.
const NOT_MODELLED: [&str; 3] =
    ["authorization-config", "authentication-config", "authentication-token-webhook-config-file"];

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
        let flags = Flags { args, read };
        // Removed in v1.19.
        if flags.last("basic-auth-file").is_some() {
            return Err("unknown flag: --basic-auth-file".into());
        }
        if let Some(name) = NOT_MODELLED.iter().find(|name| flags.last(name).is_some()) {
            return Err(format!("--{name} is not modelled by podlab"));
        }

        let node_ports = flags.node_ports()?;
        let is_anonymous_on = flags.boolean("anonymous-auth", true)?;
        let is_reloaded = flags.boolean("encryption-provider-config-automatic-reload", false)?;
        let modes = flags.modes(modes)?;

        // The server reports these errors together, before it opens a file.
        let mut errors = Vec::new();
        if is_reloaded && flags.path("encryption-provider-config").is_none() {
            errors.push(
                "--encryption-provider-config-automatic-reload must be set with \
                 --encryption-provider-config"
                    .to_owned(),
            );
        }
        let audit_log = audit::LogOptions::parse(&flags, &mut errors)?;
        let enabled = flags.list("enable-admission-plugins");
        let plugins =
            Plugins::parse(&enabled, &flags.list("disable-admission-plugins"), &mut errors);
        if !errors.is_empty() {
            return Err(aggregate(&errors));
        }

        Ok(Self {
            limits: flags.limits()?,
            policy: flags
                .file("authorization-policy-file", abac::Policy::parse)?
                .unwrap_or_default(),
            webhook: flags.webhook()?,
            token_file: flags.file("token-auth-file", TokenFile::parse)?.unwrap_or_default(),
            // Source: `BuiltInAuthenticationOptions.ApplyAuthorization`.
            allows_anonymous: is_anonymous_on && !modes.contains(&Mode::AlwaysAllow),
            modes,
            plugins,
            node_ports,
            encryption: flags.encryption(is_reloaded)?,
            audit: audit::Options::load(audit_log, &flags)?,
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

pub(crate) struct Flags<'a> {
    args: &'a [String],
    read: &'a dyn Fn(&str) -> Option<String>,
}

impl Flags<'_> {
    /// The values of `--name=value`, `--name value` and, as `true`, of a bare `--name`.
    fn all(&self, name: &str) -> Vec<&str> {
        let mut values = Vec::new();
        for (index, arg) in self.args.iter().enumerate() {
            match arg.strip_prefix("--").and_then(|flag| flag.strip_prefix(name)) {
                Some("") => {
                    let next = self.args.get(index + 1).filter(|next| !next.starts_with('-'));
                    values.push(next.map_or("true", String::as_str));
                }
                // Without `=`, this is another flag whose name starts alike.
                Some(rest) => values.extend(rest.strip_prefix('=')),
                None => {}
            }
        }
        values
    }

    pub(crate) fn last(&self, name: &str) -> Option<&str> {
        self.all(name).pop()
    }

    /// An empty path counts as none.
    pub(crate) fn path(&self, name: &str) -> Option<&str> {
        self.last(name).filter(|path| !path.is_empty())
    }

    /// The items of a flag that takes a list with commas, and may be repeated.
    fn list(&self, name: &str) -> Vec<&str> {
        let lists = self.all(name).into_iter().filter(|list| !list.is_empty());
        lists.flat_map(|list| list.split(',')).collect()
    }

    fn boolean(&self, name: &str, default: bool) -> Result<bool, String> {
        let Some(text) = self.last(name) else { return Ok(default) };
        go_parse::boolean(text).map_err(|_| invalid_syntax(name, text, "ParseBool"))
    }

    pub(crate) fn integer(&self, name: &str, default: i64) -> Result<i64, String> {
        let Some(text) = self.last(name) else { return Ok(default) };
        text.parse().map_err(|_| invalid_syntax(name, text, "ParseInt"))
    }

    pub(crate) fn read(&self, path: &str) -> Result<String, String> {
        read_file(path, (self.read)(path))
    }

    fn node_ports(&self) -> Result<PortRange, String> {
        let name = "service-node-port-range";
        let text = self.last(name).unwrap_or_default();
        PortRange::parse(text).map_err(|error| format!("{}: {error}", invalid_argument(name, text)))
    }

    fn encryption(&self, is_reloaded: bool) -> Result<encryption::Options, String> {
        let Some(path) = self.path("encryption-provider-config") else {
            return Ok(encryption::Options::default());
        };

        let config = Arc::new(encryption::Config::load(path, self.read(path))?);
        Ok(encryption::Options { config, path: Some(path.to_owned()), is_reloaded })
    }

    fn parsed<T: FromStr>(&self, name: &str, default: T) -> Result<T, String> {
        self.last(name)
            .map_or(Ok(default), |text| text.parse().map_err(|_| invalid_argument(name, text)))
    }

    fn duration(&self, name: &str, default: SimDuration) -> Result<SimDuration, String> {
        match self.last(name) {
            None => Ok(default),
            Some("0") => Ok(SimDuration::ZERO),
            Some(text) => SimDuration::parse(text).ok_or_else(|| invalid_argument(name, text)),
        }
    }

    fn file<T>(
        &self,
        name: &str,
        parse: fn(&str, &str) -> Result<T, String>,
    ) -> Result<Option<T>, String> {
        let Some(path) = self.last(name) else { return Ok(None) };
        parse(path, &self.read(path)?).map(Some)
    }

    fn modes(&self, default: &[Mode]) -> Result<Vec<Mode>, String> {
        let names = self.all("authorization-mode").into_iter().flat_map(|list| list.split(','));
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
        for (mode, flag, file) in [
            (Mode::Abac, "authorization-policy-file", "policy"),
            (Mode::Webhook, "authorization-webhook-config-file", "config"),
        ] {
            let name = mode.as_str();
            match (modes.contains(&mode), self.last(flag)) {
                (true, None) => {
                    return Err(format!(
                        "authorization-mode {name}'s authorization {file} file not passed"
                    ));
                }
                (false, Some(_)) => {
                    return Err(format!("cannot specify --{flag} without mode {name}"));
                }
                _ => {}
            }
        }

        Ok(modes)
    }

    fn webhook(&self) -> Result<Option<webhook::Config>, String> {
        let Some(config) =
            self.file("authorization-webhook-config-file", webhook::Config::parse)?
        else {
            return Ok(None);
        };

        let version = self.last("authorization-webhook-version");
        Ok(Some(webhook::Config {
            version: version.map_or(Ok(config.version), webhook::ReviewVersion::parse)?,
            authorized_ttl: self
                .duration("authorization-webhook-cache-authorized-ttl", config.authorized_ttl)?,
            unauthorized_ttl: self.duration(
                "authorization-webhook-cache-unauthorized-ttl",
                config.unauthorized_ttl,
            )?,
            ..config
        }))
    }

    fn limits(&self) -> Result<Limits, String> {
        let default = Limits::default();
        let limits = Limits {
            read_only: self.parsed("max-requests-inflight", default.read_only)?,
            mutating: self.parsed("max-mutating-requests-inflight", default.mutating)?,
            has_fairness: self.boolean("enable-priority-and-fairness", default.has_fairness)?,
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

fn invalid_syntax(name: &str, text: &str, function: &str) -> String {
    format!(
        "{}: strconv.{function}: parsing \"{text}\": invalid syntax",
        invalid_argument(name, text)
    )
}

fn invalid_argument(name: &str, text: &str) -> String {
    format!("invalid argument \"{text}\" for \"--{name}\" flag")
}
