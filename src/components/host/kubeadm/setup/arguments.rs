//! kubeadm's command line. One struct has the flags of all commands, and each of those lists its own.

use podlab_engine::Sort;
use podlab_pflag::{FlagSet, FlagSpec, GivenFlag, List, Parsed, Parser, Text, ValueKind, flags};

use super::workflow::{Attempt, Failure};

flags! {
    #[derive(Clone, Debug, Default)]
    pub(super) struct Flags {
        pub(super) certificate_key: Text,
        pub(super) cleanup_tmp_dir: bool,
        pub(super) component_configs: List,
        pub(super) config: Text,
        pub(super) control_plane: bool,
        pub(super) description: Text,
        pub(super) discovery_token_unsafe_skip_ca_verification: bool,
        pub(super) force: bool as 'f',
        pub(super) groups: List,
        pub(super) help: bool as 'h',
        pub(super) ignore_preflight_errors: List,
        pub(super) kubeconfig: Text,
        pub(super) output: Text as 'o',
        pub(super) print_join_command: bool,
        pub(super) skip_certificate_key_print: bool,
        pub(super) skip_token_print: bool,
        pub(super) token: Text,
        pub(super) upload_certs: bool,
        pub(super) usages: List,
        v: Option<i64> as 'v',
    }
}

/// The other flags. Each stands for a field of the configuration, or is not modelled.
const OTHERS: [(ValueKind, &str); 4] = [
    (ValueKind::Switch, "dry-run print-manifest"),
    (ValueKind::Integer, "apiserver-bind-port"),
    (ValueKind::Duration, "token-ttl ttl"),
    (
        ValueKind::Text,
        "apiserver-advertise-address apiserver-cert-extra-sans cert-dir control-plane-endpoint \
         cri-socket discovery-file discovery-token discovery-token-ca-cert-hash feature-gates \
         image-repository kubeconfig-dir kubernetes-version node-name patches pod-network-cidr \
         rootfs service-cidr service-dns-domain skip-phases tls-bootstrap-token vmodule",
    ),
];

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
    pub(super) flags: Flags,
    parsed: Parsed,
}

fn specs() -> Vec<FlagSpec> {
    let others = OTHERS.into_iter().flat_map(|(kind, names)| FlagSpec::listed(names, kind));
    Flags::specs().into_iter().chain(others).collect()
}

fn is_in(list: &str, name: &str) -> bool {
    list.split(' ').any(|known| known == name)
}

impl Arguments {
    pub(super) fn parse(args: &[String]) -> Result<Self, String> {
        let parsed = Parser::new(&specs()).parse(args).map_err(|error| error.to_string())?;
        Ok(Self { words: parsed.args.clone(), flags: Flags::from_parsed(&parsed), parsed })
    }

    /// `accepted` are the flags of the command, separated by blanks.
    pub(super) fn check(&self, accepted: &str) -> Attempt {
        let given: Vec<_> = self.parsed.given.iter().map(|flag| flag.name.to_string()).collect();
        let names = || given.iter().map(String::as_str);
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
        if self.flags.config.is_given() && !mixed.is_empty() {
            return Err(
                format!("can not mix '--config' with arguments [{}]", mixed.join(" ")).into()
            );
        }
        Ok(())
    }

    /// A flag that stands for a field of the configuration.
    pub(super) fn setting(&self, name: &str) -> Option<&GivenFlag> {
        self.parsed.get(name)
    }

    pub(super) fn is_verbose(&self) -> bool {
        self.flags.v.is_some_and(|level| level != 0)
    }

    /// Whether it is a whole `init` or `join`.
    pub(super) fn sets_machine_up(&self) -> bool {
        matches!(self.words.first().map(String::as_str), Some("init" | "join"))
            && self.words.get(1).is_none_or(|word| word != "phase")
            && !self.flags.help
    }
}

/// The flags of a list that podlab has, as they are typed.
pub(super) fn modelled(accepted: &str) -> Vec<String> {
    let mut flags = Vec::new();
    for flag in specs() {
        let name = flag.name.to_string();
        if is_in(accepted, &name) && !is_in(NOT_MODELLED, &name) {
            flags.push(format!("--{name}{}", if flag.implied.is_some() { "" } else { " VALUE" }));
        }
    }
    flags.stable_sort();
    flags
}
