//! `kubeadm`: certificates and upgrades. Its output is a selection of the real one's lines.

mod certs;
mod policy;
mod upgrade;

use podlab_machine::data::host::{HostCall, HostReply};
use podlab_printers::tabwriter::{self, Spacing};

use super::only_modelled;
use crate::index::NodeIndex;
use crate::state::Cluster;

const USAGE: &str = "
  kubeadm certs check-expiration
  kubeadm certs renew all|NAME
  kubeadm kubeconfig user --client-name NAME [--org GROUP]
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

impl Cluster {
    pub(super) fn kubeadm(&mut self, node: NodeIndex, args: &[&str], call: &HostCall) -> HostReply {
        let Some(options) = Options::parse(args) else { return only_modelled(USAGE) };
        let own = self.host(node).packages.version("kubeadm");

        let result = match options.words[..] {
            ["version"] if options.is_short => Ok(HostReply::done(format!("{own}\n"))),
            ["version"] => Ok(HostReply::done(format!(
                "kubeadm version: &version.Info{{Major:\"1\", Minor:\"{}\", GitVersion:\"{own}\"}}\n",
                own.minor
            ))),
            ["certs", "check-expiration"] => {
                Ok(HostReply::done(certs::check_expiration(&self.nodes[node], self.now)))
            }
            ["certs", "renew", name] => {
                certs::renew(&mut self.nodes[node], name, self.now).map(HostReply::done)
            }
            ["kubeconfig", "user"] => {
                certs::user_kubeconfig(&self.nodes[node], &options, self.now).map(HostReply::done)
            }
            ["upgrade", "plan"] => self.plan_upgrade(node, own, own).map(HostReply::done),
            ["upgrade", "plan", target] => target
                .parse()
                .and_then(|target| self.plan_upgrade(node, own, target))
                .map(HostReply::done),
            ["upgrade", "apply"] => {
                Err("missing one or more required arguments. Required arguments: [version]".into())
            }
            ["upgrade", "apply", target] => target
                .parse()
                .and_then(|target| self.apply_upgrade(node, own, target, &options, call)),
            ["upgrade", "node"] => self.upgrade_node(node, &options, call),
            _ => return only_modelled(USAGE),
        };

        result.unwrap_or_else(|error| HostReply::failed(1, &format!("error: {error}")))
    }
}
