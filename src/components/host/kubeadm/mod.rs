//! `kubeadm`: the commands that need only the files of a machine, whose output is a selection of the
//! real one's lines. Those that are clients of the API are in [`setup`].

mod certs;
mod policy;
pub mod setup;

use serde_json::json;

use podlab_model::version::Version;
use podlab_model::yaml;
use podlab_printers::tabwriter::{self, Spacing};

use self::setup::arguments::{Arguments, is_in};
use self::setup::documents::notes_on_certificates;
use self::setup::workflow::Failure;
use crate::link::Link;
use crate::pki::files::ADMIN_CONF;
use crate::protocol::Launch;
use crate::run::{Reply, only_modelled};

const USAGE: &str = "
  kubeadm certs check-expiration
  kubeadm certs renew all|NAME
  kubeadm config images list|pull
  kubeadm config print init-defaults|join-defaults
  kubeadm init [phase PHASE]
  kubeadm join HOST:PORT --token TOKEN --discovery-token-ca-cert-hash HASH
  kubeadm kubeconfig user --client-name NAME [--org GROUP]
  kubeadm reset
  kubeadm token create|delete|generate|list
  kubeadm upgrade plan [VERSION]
  kubeadm upgrade apply VERSION [--yes] [--force] [--certificate-renewal=false] [--etcd-upgrade=false]
  kubeadm upgrade node [phase kubelet-config]
  kubeadm version [-o short|json|yaml]";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Verb {
    CheckExpiration,
    Renew,
    UserKubeconfig,
    Version,
}

struct Command {
    verb: Verb,
    words: &'static [&'static str],
    /// All that the real one has, besides the global ones.
    flags: &'static str,
}

const COMMANDS: [Command; 4] = [
    Command {
        verb: Verb::CheckExpiration,
        words: &["certs", "check-expiration"],
        flags: "allow-missing-template-keys cert-dir config kubeconfig output show-managed-fields",
    },
    Command { verb: Verb::Renew, words: &["certs", "renew"], flags: "cert-dir config kubeconfig" },
    Command {
        verb: Verb::UserKubeconfig,
        words: &["kubeconfig", "user"],
        flags: "client-name config org token validity-period",
    },
    Command { verb: Verb::Version, words: &["version"], flags: "output" },
];

/// Flags that only [`setup`] reads, with the value that the commands here always go by.
const FIXED_FLAGS: [(&str, &str); 5] = [
    ("cert-dir", "/etc/kubernetes/pki"),
    ("config", ""),
    ("kubeconfig", ADMIN_CONF),
    ("output", "text"),
    ("token", ""),
];

impl Command {
    fn check(&self, arguments: &Arguments) -> Result<(), Failure> {
        for (name, fixed) in FIXED_FLAGS {
            let is_fixed = is_in(self.flags, name) && self.verb != Verb::Version;
            if let Some(flag) = arguments.setting(name).filter(|it| is_fixed && it.value != fixed) {
                return Err(Failure::NotModelled(format!(
                    "kubeadm {} --{name}={} is not modelled",
                    self.words.join(" "),
                    flag.value
                )));
            }
        }
        arguments.check(self.flags)
    }
}

fn table(text: &str) -> String {
    tabwriter::align(text, Spacing { width_min: 10, padding: 3 })
}

/// A command that is not among those of [`setup`].
pub(crate) fn run(link: &mut dyn Link, launch: &Launch) -> Reply {
    let mut stdout = String::new();
    let reply = match try_run(link, launch, &mut stdout) {
        Ok(reply) => reply,
        Err(Failure::NotModelled(text)) => Reply::failed(1, &format!("podlab: {text}")),
        Err(Failure::Fatal(error)) => Reply::failed(1, &error_text(&error)),
        Err(Failure::NotYet(_)) => unreachable!("only the steps of a setup are tried again"),
    };
    Reply { stdout: stdout + &reply.stdout, ..reply }
}

fn error_text(error: &str) -> String {
    format!("error: {error}\nTo see the stack trace of this error execute with --v=5 or higher")
}

/// `stdout` gets what is printed even if an error follows.
fn try_run(link: &mut dyn Link, launch: &Launch, stdout: &mut String) -> Result<Reply, Failure> {
    let arguments = &Arguments::parse(&launch.args)?;
    let words: Vec<&str> = arguments.words.iter().map(String::as_str).collect();
    if arguments.flags.help || words.first().is_none_or(|word| *word == "help") {
        return Ok(Reply::done(format!("The commands of this kubeadm:{USAGE}\n")));
    }

    let Some(command) = COMMANDS.iter().find(|command| words.starts_with(command.words)) else {
        return Ok(only_modelled(USAGE));
    };
    command.check(arguments)?;

    let version = link.system().host().packages.version("kubeadm");
    let now = link.now();
    let text = match (command.verb, &words[command.words.len()..]) {
        (Verb::Version, []) => version_text(version, arguments.flags.output.get())?,
        (Verb::CheckExpiration, []) => certs::check_expiration(link.node(), now)?,
        (Verb::Renew, []) => return Err("subcommand is required".to_owned().into()),
        (Verb::Renew, [name]) => {
            certs::renew(&mut link.system().node, name, now, stdout)?;
            String::new()
        }
        (Verb::UserKubeconfig, []) => certs::user_kubeconfig(link.node(), arguments, now)?,
        (Verb::Renew, [name, extra, ..]) => {
            return Err(
                format!("unknown command {extra:?} for \"kubeadm certs renew {name}\"").into()
            );
        }
        (_, [extra, ..]) => {
            let parent = command.words.join(" ");
            return Err(format!("unknown command {extra:?} for \"kubeadm {parent}\"").into());
        }
    };

    let stderr = match command.verb {
        Verb::CheckExpiration | Verb::Renew => notes_on_certificates(&*link),
        Verb::UserKubeconfig | Verb::Version => String::new(),
    };
    Ok(Reply { stderr, ..Reply::done(text) })
}

/// Source: `RunVersion` in `cmd/version.go`. The fields about the build are left out.
fn version_text(version: Version, format: Option<&str>) -> Result<String, String> {
    let minor = version.minor.to_string();
    let mut document =
        json!({"clientVersion": {"major": "1", "minor": minor, "gitVersion": version.to_string()}});

    match format {
        None | Some("") => Ok(format!(
            "kubeadm version: &version.Info{{Major:\"1\", Minor:\"{minor}\", GitVersion:\"{version}\"}}\n"
        )),
        Some("short") => Ok(format!("{version}\n")),
        Some("json") => Ok(format!("{document:#}\n")),
        Some("yaml") => {
            document.sort_all_objects();
            Ok(yaml::write(&document) + "\n")
        }
        Some(other) => Err(format!("invalid output format: {other}")),
    }
}
