//! `kubeadm`: certificates and upgrades, whose output is a selection of the real one's lines. The
//! commands that set a machine up are in [`setup`].

mod certs;
mod policy;
pub mod setup;
pub(crate) mod upgrade;

use podlab_engine::SimTime;
use podlab_printers::tabwriter::{self, Spacing};

use self::upgrade::{Stage, Upgrader};
use crate::link::Link;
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
  kubeadm upgrade apply VERSION --yes [--force] [--certificate-renewal=false]
  kubeadm upgrade node
  kubeadm version [-o short]";

#[derive(Default)]
struct Options<'a> {
    words: Vec<&'a str>,
    client_name: Option<&'a str>,
    groups: Vec<&'a str>,
    is_confirmed: bool,
    is_forced: bool,
    keeps_certificates: bool,
    is_short: bool,
}

impl<'a> Options<'a> {
    fn parse(args: &[&'a str]) -> Option<Self> {
        let mut options = Self::default();
        let mut args = args.iter().copied();
        while let Some(arg) = args.next() {
            let (name, value) =
                arg.split_once('=').map_or((arg, None), |(name, value)| (name, Some(value)));
            let is_on = value != Some("false");
            match name {
                "-y" | "--yes" => options.is_confirmed = is_on,
                "-f" | "--force" => options.is_forced = is_on,
                "--certificate-renewal" => options.keeps_certificates = !is_on,
                "--client-name" => options.client_name = value.or_else(|| args.next()),
                "--org" => options.groups.push(value.or_else(|| args.next())?),
                "-o" | "--output" if value.or_else(|| args.next()) == Some("short") => {
                    options.is_short = true
                }
                _ if arg.starts_with('-') => return None,
                _ => options.words.push(arg),
            }
        }
        Some(options)
    }
}

fn table(text: &str) -> String {
    tabwriter::align(text, Spacing { width_min: 10, padding: 3 })
}

/// One round of a command that is not among those of [`setup`].
pub(crate) fn run(link: &mut dyn Link, args: &[&str], stage: Stage, started_at: SimTime) -> Reply {
    if args.iter().any(|arg| matches!(*arg, "--help" | "-h" | "help")) {
        return Reply::done(format!("The commands of this kubeadm:{USAGE}\n"));
    }
    let Some(options) = &Options::parse(args) else { return only_modelled(USAGE) };
    let own = link.system().host().packages.version("kubeadm");
    let now = link.now();

    let result = match options.words[..] {
        ["version"] if options.is_short => Ok(Reply::done(format!("{own}\n"))),
        ["version"] => Ok(Reply::done(format!(
            "kubeadm version: &version.Info{{Major:\"1\", Minor:\"{}\", GitVersion:\"{own}\"}}\n",
            own.minor
        ))),
        ["certs", "check-expiration"] => Ok(Reply::done(certs::check_expiration(link.node(), now))),
        ["certs", "renew", name] => {
            certs::renew(&mut link.system().node, name, now).map(Reply::done)
        }
        ["kubeconfig", "user"] => {
            certs::user_kubeconfig(link.node(), options, now).map(Reply::done)
        }
        ["upgrade", ref words @ ..] => {
            let control_plane = link.control_plane();
            Upgrader { link, options, version: own, control_plane, stage, started_at }.run(words)
        }
        _ => Ok(only_modelled(USAGE)),
    };
    result.unwrap_or_else(|error| Reply::failed(1, &format!("error: {error}")))
}
