//! The three Kubernetes packages of a machine, and the apt commands that an upgrade needs.
//!
//! **Simplified.** One repository has every release; pkgs.k8s.io has one for each minor version.

use podlab_engine::{SortedMap, SortedSet};
use podlab_machine::data::host::HostReply;
use podlab_model::version::Version;

use super::only_modelled;

const NAMES: [&str; 3] = ["kubeadm", "kubectl", "kubelet"];
/// Packages that scripts make sure of, and whose programs or files a machine has.
const PRESENT: &str = "apt-transport-https bash-completion bind9-dnsutils ca-certificates containerd \
    coreutils cri-tools curl dnsutils etcd-client gawk gettext gettext-base helm iproute2 \
    iputils-ping jq less nano net-tools netcat netcat-openbsd openssl podman procps tar tree vim \
    watch wget yq";
/// Source: apt-get(8), "DIAGNOSTICS".
const APT_FAILED: i32 = 100;
const READING: &str = "Reading package lists... Done\n";

#[derive(Clone, Debug)]
pub(super) struct Packages {
    installed: SortedMap<&'static str, Version>,
    held: SortedSet<&'static str>,
}

/// What apt prints after `E: `.
#[derive(Debug, thiserror::Error)]
enum AptError {
    #[error("Unable to locate package {0}\npodlab has only the packages {names}", names = NAMES.join(", "))]
    UnknownPackage(String),
    #[error("Version '{pattern}' for '{name}' was not found")]
    UnknownVersion { name: &'static str, pattern: String },
    #[error("Packages were downgraded and -y was used without --allow-downgrades.")]
    Downgrade,
    #[error("Held packages were changed and -y was used without --allow-change-held-packages.")]
    Held,
}

fn package_version(release: Version) -> String {
    format!("{}-1.1", release.number())
}

fn locate(name: &str) -> Result<&'static str, AptError> {
    let found = NAMES.into_iter().find(|known| *known == name);
    found.ok_or_else(|| AptError::UnknownPackage(name.to_owned()))
}

/// `kubeadm`, `kubeadm=1.36.2-1.1` or `kubeadm=1.36.*`.
fn resolve(request: &str) -> Result<(&'static str, Version), AptError> {
    let (name, pattern) = request.split_once('=').unwrap_or((request, "*"));
    let name = locate(name)?;
    // Of the releases that match, the newest.
    let release = Version::releases().rfind(|release| match pattern.strip_suffix('*') {
        Some(start) => package_version(*release).starts_with(start),
        None => package_version(*release) == pattern,
    });
    Ok((
        name,
        release.ok_or_else(|| AptError::UnknownVersion { name, pattern: pattern.to_owned() })?,
    ))
}

fn madison(name: &str) -> String {
    let lines = Version::releases().rev().map(|release| {
        format!(
            "{name:>10} | {} | https://pkgs.k8s.io/core:/stable:/v1.{}/deb  Packages\n",
            package_version(release),
            release.minor
        )
    });
    lines.collect()
}

impl Packages {
    pub(super) fn new(version: Version) -> Self {
        Self { installed: NAMES.map(|name| (name, version)).into(), held: SortedSet::new() }
    }

    pub(super) fn version(&self, name: &str) -> Version {
        self.installed[name]
    }

    pub(super) fn run(&mut self, tool: &str, args: &[&str]) -> HostReply {
        let (options, words): (Vec<&str>, Vec<&str>) =
            args.iter().partition(|arg| arg.starts_with('-'));
        let result = match (tool, &words[..]) {
            ("apt" | "apt-get", ["update"]) => Ok(READING.to_owned()),
            ("apt" | "apt-get", ["install", requests @ ..]) => self.install(requests, &options),
            ("apt-cache", ["madison", name]) => locate(name).map(madison),
            ("apt-mark", ["showhold"]) => {
                Ok(self.held.iter().flat_map(|name| [*name, "\n"]).collect())
            }
            ("apt-mark", [verb @ ("hold" | "unhold"), names @ ..]) => {
                names.iter().map(|name| Ok(self.mark(locate(name)?, *verb == "hold"))).collect()
            }
            _ => {
                return only_modelled(
                    "apt-get update|install, apt-cache madison, apt-mark hold|unhold|showhold",
                );
            }
        };

        result.map_or_else(
            |error| HostReply::failed(APT_FAILED, &format!("E: {error}")),
            HostReply::done,
        )
    }

    fn mark(&mut self, name: &'static str, hold: bool) -> String {
        let changed = if hold { self.held.insert(name) } else { self.held.remove(name) };
        match (hold, changed) {
            (true, true) => format!("{name} set on hold.\n"),
            (true, false) => format!("{name} was already set on hold.\n"),
            (false, true) => format!("Canceled hold on {name}.\n"),
            (false, false) => format!("{name} was already not on hold.\n"),
        }
    }

    fn install(&mut self, requests: &[&str], options: &[&str]) -> Result<String, AptError> {
        let is_present = |name: &&str| PRESENT.split(' ').any(|present| present == *name);
        let (present, requests): (Vec<&str>, Vec<&str>) =
            requests.iter().copied().partition(is_present);
        let wanted =
            requests.iter().map(|request| resolve(request)).collect::<Result<Vec<_>, _>>()?;

        let mut text = READING.to_owned();
        for name in present {
            text += &format!("{name} is already the newest version.\n");
        }
        for &(name, new) in &wanted {
            let old = self.installed[name];
            let number = package_version(new);
            if new < old && !options.contains(&"--allow-downgrades") {
                return Err(AptError::Downgrade);
            }
            if new != old
                && self.held.contains(name)
                && !options.contains(&"--allow-change-held-packages")
            {
                return Err(AptError::Held);
            }

            text += &match new == old {
                true => format!("{name} is already the newest version ({number}).\n"),
                false => format!(
                    "Unpacking {name} ({number}) over ({}) ...\nSetting up {name} ({number}) ...\n",
                    package_version(old)
                ),
            };
        }

        // Only now, so that a refused package leaves the others as they are.
        if !options.iter().any(|option| ["-s", "--dry-run", "--simulate"].contains(option)) {
            self.installed.extend(wanted);
        }
        Ok(text)
    }
}
