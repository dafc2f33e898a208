//! The flags of kube-apiserver for authentication, authorisation and flow control, and the files
//! that they name. The server reads them once, at its start.
//!
//! Source:
//! `pkg/kubeapiserver/options/{authentication,authorization}.go`, `apiserver/pkg/server/options`.

use std::str::FromStr;

use podlab_engine::SimDuration;

use crate::authentication::token_file::TokenFile;
use crate::authorization::{DEFAULT_MODES, Mode, abac, webhook};
use crate::flow_control::Limits;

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
        }
    }
}

impl ServerOptions {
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

        let modes = flags.modes(modes)?;
        Ok(Self {
            limits: flags.limits()?,
            policy: flags
                .file("authorization-policy-file", abac::Policy::parse)?
                .unwrap_or_default(),
            webhook: flags.webhook()?,
            token_file: flags.file("token-auth-file", TokenFile::parse)?.unwrap_or_default(),
            // Source: `BuiltInAuthenticationOptions.ApplyAuthorization`.
            allows_anonymous: flags.parsed("anonymous-auth", true)?
                && !modes.contains(&Mode::AlwaysAllow),
            modes,
        })
    }
}

struct Flags<'a> {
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

    fn last(&self, name: &str) -> Option<&str> {
        self.all(name).pop()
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
        let text =
            (self.read)(path).ok_or_else(|| format!("open {path}: no such file or directory"))?;
        parse(path, text.trim_start_matches('\u{feff}')).map(Some)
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

        Ok(Some(webhook::Config {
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
            has_fairness: self.parsed("enable-priority-and-fairness", default.has_fairness)?,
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

fn invalid_argument(name: &str, text: &str) -> String {
    format!("invalid argument \"{text}\" for \"--{name}\" flag")
}
