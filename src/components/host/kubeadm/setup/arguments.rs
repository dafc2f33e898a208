//! kubeadm's command line. One struct has the flags of all commands, and each of those lists its own.

use podlab_engine::{Sort, go_parse};
use podlab_pflag::{FlagSet, FlagSpec, GivenFlag, List, Parsed, Parser, Text, ValueKind, flags};

use super::workflow::{Attempt, Failure};

flags! {
    #[derive(Clone, Debug, Default)]
    pub(super) struct Flags {
        pub(super) certificate_key: Text,
        pub(super) cleanup_tmp_dir: bool,
        pub(super) client_name: Text,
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
        pub(super) org: List,
        pub(super) output: Text as 'o',
        pub(super) print_join_command: bool,
        pub(super) skip_certificate_key_print: bool,
        pub(super) skip_token_print: bool,
        pub(super) token: Text,
        pub(super) upload_certs: bool,
        pub(super) usages: List,
        v: Option<i64> as 'v',
        pub(super) yes: bool as 'y',
    }
}

/// The other flags. Each is read by its name, as for a field of the configuration, or is not modelled.
const OTHERS: [(ValueKind, &str); 4] = [
    (
        ValueKind::Switch,
        "allow-deprecated-api allow-experimental-api \
         allow-experimental-upgrades allow-missing-template-keys allow-release-candidate-upgrades \
         certificate-renewal dry-run etcd-upgrade print-config print-manifest show-managed-fields",
    ),
    (ValueKind::Integer, "apiserver-bind-port"),
    (ValueKind::Duration, "token-ttl ttl validity-period"),
    (
        ValueKind::Text,
        "apiserver-advertise-address apiserver-cert-extra-sans apiserver-extra-args cert-dir \
         control-plane-endpoint controller-manager-extra-args scheduler-extra-args \
         cri-socket discovery-file discovery-token discovery-token-ca-cert-hash feature-gates \
         image-repository kubeconfig-dir kubernetes-version node-name patches pod-network-cidr \
         rootfs service-cidr service-dns-domain skip-phases tls-bootstrap-token vmodule",
    ),
];

/// Every command has these.
const GLOBAL: &str = "help rootfs v vmodule";
const NOT_MODELLED: &str = "allow-missing-template-keys discovery-file dry-run feature-gates \
    kubeconfig-dir patches print-config print-manifest rootfs show-managed-fields \
    vmodule apiserver-extra-args controller-manager-extra-args scheduler-extra-args";
/// The commands of the real kubeadm that podlab lacks.
const OTHER_COMMANDS: [&str; 11] = [
    "alpha",
    "certs generate-csr",
    "completion",
    "config migrate",
    "config print reset-defaults",
    "config print upgrade-defaults",
    "join phase",
    "reset phase",
    "upgrade apply phase",
    "upgrade diff",
    "upgrade node phase",
];
/// Other words for commands and phases, after the words that must precede them.
const ALIASES: [(&[&str], &str, &str); 3] = [
    (&[], "certificates", "certs"),
    (&["init", "phase"], "bootstraptoken", "bootstrap-token"),
    (&["init", "phase"], "uploadconfig", "upload-config"),
];
/// With `--config`, besides those that begin with `skip-`. Source: `isAllowedFlag` in
/// `apis/kubeadm/validation/validation.go`.
const BESIDE_CONFIGURATION: &str = "config dry-run ignore-preflight-errors kubeconfig node-name output \
    print-join-command print-manifest show-managed-fields upload-certs v yes";

#[derive(Clone, Debug, Default)]
pub(super) struct Arguments {
    pub(super) words: Vec<String>,
    pub(super) flags: Flags,
    parsed: Parsed,
}

/// The values of `--output` that podlab has.
#[derive(Clone, Copy)]
pub(super) enum Format {
    Text,
    Json,
    Yaml,
}

fn specs() -> Vec<FlagSpec> {
    let others = OTHERS.into_iter().flat_map(|(kind, names)| FlagSpec::listed(names, kind));
    Flags::specs().into_iter().chain(others).collect()
}

pub(super) fn is_in(list: &str, name: &str) -> bool {
    list.split(' ').any(|known| known == name)
}

impl Arguments {
    pub(super) fn parse(args: &[String]) -> Result<Self, Failure> {
        // These have flags of their own, which must not be called unknown.
        let words = args.iter().filter(|word| word.starts_with(char::is_alphabetic));
        let line: String = words.flat_map(|word| [word.as_str(), " "]).collect();
        if let Some(name) = OTHER_COMMANDS.iter().find(|it| line.starts_with(&format!("{it} ")))
            && !line.starts_with("upgrade node phase kubelet-config ")
        {
            return Err(Failure::NotModelled(format!("kubeadm {name} is not modelled")));
        }

        let parsed = Parser::new(&specs()).parse(args).map_err(|error| error.to_string())?;
        let mut flags = Flags::from_parsed(&parsed);
        let mut words = parsed.args.clone();
        if words.first().is_some_and(|word| word == "help") {
            words.remove(0);
            flags.help = true;
        }
        for (before, alias, name) in ALIASES {
            if words.get(before.len()).is_some_and(|word| word == alias)
                && words[..before.len()] == *before
            {
                name.clone_into(&mut words[before.len()]);
            }
        }
        Ok(Self { words, flags, parsed })
    }

    /// `accepted` are the flags of the command, separated by blanks.
    pub(super) fn check(&self, accepted: &str) -> Attempt {
        let given: Vec<_> = self.parsed.given.iter().map(|flag| flag.name.to_string()).collect();
        let names = || given.iter().map(String::as_str);
        if let Some(name) = names().find(|name| !is_in(accepted, name) && !is_in(GLOBAL, name)) {
            return Err(format!("unknown flag: --{name}").into());
        }
        if let Some(name) =
            names().find(|name| is_in(NOT_MODELLED, name) && !self.asks_nothing(name))
        {
            return Err(Failure::NotModelled(format!("kubeadm's --{name} is not modelled")));
        }

        let is_allowed =
            |name: &str| is_in(BESIDE_CONFIGURATION, name) || name.starts_with("skip-");
        let mut mixed: Vec<&str> = names().filter(|name| !is_allowed(name)).collect();
        mixed.stable_sort();
        // The other commands ignore the flags for which they have a file.
        let is_checked = is_in("init join reset token upgrade", &self.words[0]);
        if is_checked && self.flags.config.is_given() && !mixed.is_empty() {
            return Err(
                format!("can not mix '--config' with arguments [{}]", mixed.join(" ")).into()
            );
        }
        Ok(())
    }

    /// Whether a flag that podlab lacks is only given its default, as in `--dry-run=false`.
    fn asks_nothing(&self, name: &str) -> bool {
        match name {
            "dry-run" | "print-config" | "print-manifest" | "show-managed-fields" => {
                self.is_turned_off(name)
            }
            _ => self.setting(name).is_some_and(|flag| flag.values.iter().all(String::is_empty)),
        }
    }

    /// A flag that stands for a field of the configuration.
    pub(super) fn setting(&self, name: &str) -> Option<&GivenFlag> {
        self.parsed.get(name)
    }

    pub(super) fn is_turned_off(&self, name: &str) -> bool {
        self.setting(name).is_some_and(|flag| go_parse::boolean(&flag.value) == Ok(false))
    }

    pub(super) fn output_format(&self) -> Result<Format, Failure> {
        match self.flags.output.get() {
            None | Some("text") => Ok(Format::Text),
            Some("json") => Ok(Format::Json),
            Some("yaml") => Ok(Format::Yaml),
            Some(other) => Err(Failure::NotModelled(format!(
                "-o {other} is not modelled; use text, json or yaml"
            ))),
        }
    }

    pub(super) fn is_upgrade(&self) -> bool {
        self.words[0] == "upgrade"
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
