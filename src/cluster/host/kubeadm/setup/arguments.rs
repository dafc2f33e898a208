//! kubeadm's command line, read as Go's `pflag` does.

use podlab_engine::{SimDuration, Sort, go_parse};

use super::workflow::{Attempt, Failure};

/// The flags without a value.
const SWITCHES: &str = "cleanup-tmp-dir control-plane discovery-token-unsafe-skip-ca-verification \
    dry-run force help print-join-command print-manifest skip-certificate-key-print \
    skip-token-print upload-certs";
const WITH_VALUE: &str = "apiserver-advertise-address apiserver-bind-port \
    apiserver-cert-extra-sans cert-dir certificate-key component-configs config \
    control-plane-endpoint cri-socket description discovery-file discovery-token \
    discovery-token-ca-cert-hash feature-gates groups ignore-preflight-errors image-repository \
    kubeconfig kubeconfig-dir kubernetes-version node-name output patches pod-network-cidr rootfs \
    service-cidr service-dns-domain skip-phases tls-bootstrap-token token token-ttl ttl usages v \
    vmodule";
const SHORT: [(char, &str); 4] = [('f', "force"), ('h', "help"), ('o', "output"), ('v', "v")];

/// Every command has these.
const GLOBAL: &str = "help rootfs v vmodule";
const NOT_MODELLED: &str =
    "discovery-file dry-run feature-gates kubeconfig-dir patches print-manifest rootfs vmodule";
/// With `--config`, besides those that begin with `skip-`. Source: `isAllowedFlag` in
/// `apis/kubeadm/validation/validation.go`.
const BESIDE_CONFIGURATION: &str =
    "config ignore-preflight-errors kubeconfig node-name output print-join-command upload-certs v";

#[derive(Clone, Debug, Default)]
pub(super) struct Arguments {
    pub(super) words: Vec<String>,
    /// In their order. A switch has the value `true` or `false`.
    flags: Vec<(&'static str, String)>,
}

fn find(list: &'static str, name: &str) -> Option<&'static str> {
    list.split(' ').find(|known| *known == name)
}

fn is_in(list: &str, name: &str) -> bool {
    list.split(' ').any(|known| known == name)
}

impl Arguments {
    pub(super) fn parse(args: &[String]) -> Result<Self, String> {
        let mut parsed = Self::default();
        let mut args = args.iter().map(String::as_str);
        while let Some(arg) = args.next() {
            let (name, attached) = if let Some(long) = arg.strip_prefix("--") {
                long.split_once('=').map_or((long, None), |(name, value)| (name, Some(value)))
            } else if let Some(letter) = arg.strip_prefix('-').and_then(|it| it.chars().next()) {
                let known = SHORT.into_iter().find(|(short, _)| *short == letter);
                let (_, name) =
                    known.ok_or_else(|| format!("unknown shorthand flag: '{letter}' in {arg}"))?;
                let rest = &arg[2..];
                (name, (!rest.is_empty()).then(|| rest.trim_start_matches('=')))
            } else {
                parsed.words.push(arg.to_owned());
                continue;
            };

            if let Some(name) = find(SWITCHES, name) {
                parsed.flags.push((name, parse_switch(name, attached)?.to_string()));
                continue;
            }
            let name = find(WITH_VALUE, name).ok_or_else(|| format!("unknown flag: --{name}"))?;
            let value = attached.or_else(|| args.next());
            let value = value.ok_or_else(|| format!("flag needs an argument: {arg}"))?;
            check_value(name, value)?;
            parsed.flags.push((name, value.to_owned()));
        }
        Ok(parsed)
    }

    /// `accepted` are the flags of the command, separated by blanks.
    pub(super) fn check(&self, accepted: &str) -> Attempt {
        let names = || self.flags.iter().map(|(name, _)| *name);
        if let Some(name) = names().find(|name| !is_in(accepted, name) && !is_in(GLOBAL, name)) {
            return Err(format!("unknown flag: --{name}").into());
        }
        if let Some(name) = names().find(|name| is_in(NOT_MODELLED, name)) {
            return Err(Failure::NotModelled(format!("kubeadm's --{name} is not modelled")));
        }

        let is_allowed =
            |name: &str| is_in(BESIDE_CONFIGURATION, name) || name.starts_with("skip-");
        let mut mixed: Vec<&str> = names().filter(|name| !is_allowed(name)).collect();
        mixed.stable_sort();
        mixed.dedup();
        if self.value("config").is_some() && !mixed.is_empty() {
            return Err(
                format!("can not mix '--config' with arguments [{}]", mixed.join(" ")).into()
            );
        }
        Ok(())
    }

    /// The last one counts.
    pub(super) fn value(&self, name: &str) -> Option<&str> {
        self.flags.iter().rfind(|(given, _)| *given == name).map(|(_, value)| value.as_str())
    }

    /// Of a flag that may be repeated, and have commas between its values.
    pub(super) fn values(&self, name: &str) -> Vec<&str> {
        let given = self.flags.iter().filter(|(given, _)| *given == name);
        given.flat_map(|(_, value)| value.split(',')).filter(|value| !value.is_empty()).collect()
    }

    pub(super) fn is_on(&self, name: &str) -> bool {
        self.value(name) == Some("true")
    }

    pub(super) fn is_verbose(&self) -> bool {
        self.value("v").is_some_and(|level| level != "0")
    }

    /// Whether it is a whole `init` or `join`.
    pub(super) fn sets_machine_up(&self) -> bool {
        matches!(self.words.first().map(String::as_str), Some("init" | "join"))
            && self.words.get(1).is_none_or(|word| word != "phase")
            && !self.is_on("help")
    }
}

/// The flags of a list that podlab has, as they are typed.
pub(super) fn modelled(accepted: &str) -> Vec<String> {
    let names = accepted.split_whitespace().filter(|name| !is_in(NOT_MODELLED, name));
    let mut flags: Vec<String> = names
        .map(|name| format!("--{name}{}", if is_in(SWITCHES, name) { "" } else { " VALUE" }))
        .collect();
    flags.stable_sort();
    flags
}

fn parse_switch(name: &str, value: Option<&str>) -> Result<bool, String> {
    let Some(text) = value else { return Ok(true) };
    go_parse::boolean(text)
        .map_err(|error| format!("invalid argument {text:?} for \"--{name}\" flag: {error}"))
}

fn check_value(name: &str, value: &str) -> Result<(), String> {
    let error = match name {
        "ttl" | "token-ttl" if SimDuration::parse(value).is_none() => {
            go_parse::duration_error(value)
        }
        "apiserver-bind-port" | "v" if value.parse::<i32>().is_err() => {
            format!("strconv.ParseInt: parsing {value:?}: invalid syntax")
        }
        _ => return Ok(()),
    };
    let short = if name == "v" { "-v, " } else { "" };
    Err(format!("invalid argument {value:?} for \"{short}--{name}\" flag: {error}"))
}
