//! The three Kubernetes packages of a machine, and the apt commands that an upgrade needs.
//!
//! **Simplified.** Installing any other package, and removing one, succeeds and says that it has no
//! effect, since scripts that end at the first error install more than they use. Keys are not checked.

use podlab_engine::{SortedMap, SortedSet};
use podlab_model::suggest::edit_distance;
use podlab_model::version::Version;

use crate::apt_sources::{self, Sources, repository};
use crate::run::{Reply, only_modelled};

const NAMES: [&str; 3] = ["kubeadm", "kubectl", "kubelet"];
/// Packages that scripts make sure of, and whose programs or files a machine has.
const PRESENT: &str = "apt-transport-https bash-completion bind9-dnsutils ca-certificates containerd \
    coreutils cri-tools curl dnsutils etcd-client gawk gettext gettext-base gnupg gnupg2 gpg helm iproute2 \
    iputils-ping iptables jq less nano net-tools netcat netcat-openbsd openssh-client openssl podman \
    procps psmisc tar tree vim watch wget yq";
/// The options whose value is the next word.
const WITH_VALUE: [&str; 4] = ["-o", "--option", "-t", "--target-release"];
/// The options that are read, or that ask for what podlab does anyway.
const OPTIONS: &str = "-a -s --all-versions --allow-change-held-packages --allow-downgrades \
    --allow-releaseinfo-change --allow-unauthenticated --assume-yes --auto-remove --autoremove \
    --dry-run --fix-broken --fix-missing --installed --no-install-recommends --no-install-suggests \
    --only-upgrade --option --purge --quiet --reinstall --simulate --upgradable --yes";
/// Letters of the second sort, which may be run together, as in `-yqq`.
const LETTERS: &str = "fmqy";
/// The other options of the real programs. Source: apt-get(8), apt-cache(8) and apt-mark(8) of
/// Debian 12, and `apt list`.
const OTHER_OPTIONS: &str = "all-names allow-insecure-repositories allow-remove-essential \
    arch-only assume-no breaks build build-profiles compile config-file conflicts default-release \
    depends diff-only download download-only dsc-only enhances error-on file force-yes format full \
    generate help host-architecture ignore-hold ignore-missing implicit important indep-only \
    install-recommends install-suggests just-print list-cleanup manual-installed mark-auto \
    names-only no-act only-source pkg-cache pre-depends print-uris recommends recon recurse remove \
    replaces show-progress show-upgraded src-cache suggests tar-only target-release trivial-only \
    upgrade upgradeable verbose verbose-versions version with-new-pkgs with-source";
const OTHER_LETTERS: &str = "PVabcdeghinpstuv";
const USAGE: &str = "apt-get update|install|upgrade|remove|purge|autoremove|clean, apt list, \
    apt-cache madison|policy, apt-mark hold|unhold|showhold";
/// Source: apt-get(8), "DIAGNOSTICS".
const APT_FAILED: i32 = 100;
const READING: &str = "Reading package lists... Done\n";

#[derive(Clone, Debug)]
pub(crate) struct Packages {
    installed: SortedMap<&'static str, Version>,
    held: SortedSet<&'static str>,
    /// The minor versions whose lists `apt-get update` has fetched last.
    fetched: SortedSet<u32>,
    /// As the present command has found them.
    sources: Sources,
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
    #[error("podlab does not model the command line option {0}")]
    OtherOption(String),
    #[error("Command line option {0} is not understood in combination with the other options")]
    UnknownOption(String),
    #[error(
        "Command line option '{letter}' [from {option}] is not understood in combination with the \
         other options."
    )]
    UnknownLetter { letter: char, option: String },
}

impl AptError {
    /// For an option that podlab does not read.
    fn of_option(option: &str) -> Self {
        let name = option.split_once('=').map_or(option, |(name, _)| name);

        if let Some(long) = name.strip_prefix("--") {
            // Every switch can be negated.
            let switch = long.trim_prefix("no-");
            let mut real = OTHER_OPTIONS.split(' ').chain(OPTIONS.split(' '));
            if !real.any(|one| [long, switch].contains(&one.trim_start_matches('-'))) {
                return Self::UnknownOption(option.to_owned());
            }
        } else if let Some(letter) = name[1..]
            .chars()
            .find(|letter| !LETTERS.contains(*letter) && !OTHER_LETTERS.contains(*letter))
        {
            return Self::UnknownLetter { letter, option: option.to_owned() };
        }

        Self::OtherOption(option.to_owned())
    }
}

struct Arguments<'a> {
    options: Vec<&'a str>,
    words: Vec<&'a str>,
}

impl<'a> Arguments<'a> {
    fn read(args: &[&'a str]) -> Self {
        let mut arguments = Self { options: Vec::new(), words: Vec::new() };
        let mut args = args.iter().copied();
        while let Some(arg) = args.next() {
            if WITH_VALUE.contains(&arg) {
                args.next();
            } else if arg.starts_with('-') {
                arguments.options.push(arg);
            } else {
                arguments.words.push(arg);
            }
        }
        arguments
    }
}

fn is_known(option: &str) -> bool {
    let name = option.split_once('=').map_or(option, |(name, _)| name);
    OPTIONS.split(' ').any(|known| known == name)
        || name.starts_with("-o")
        || name[1..].chars().all(|letter| LETTERS.contains(letter))
}

fn is_present(name: &str) -> bool {
    PRESENT.split(' ').any(|present| present == name)
}

/// Whether it asks for a package that podlab does not have, and is no mistyped one of Kubernetes.
fn is_foreign(request: &str) -> bool {
    let name = request.split('=').next().unwrap_or(request);
    let is_typo = |known: &&str| name.len() <= 2 * known.len() && edit_distance(name, known) <= 1;
    !is_present(request) && !NAMES.iter().any(is_typo)
}

fn no_effect(doing: &str, names: &[&str]) -> String {
    match names {
        [] => String::new(),
        names => format!("podlab: {doing} {} has no effect here\n", names.join(", ")),
    }
}

fn package_version(release: Version) -> String {
    format!("{}-1.1", release.number())
}

fn locate(name: &str) -> Result<&'static str, AptError> {
    let found = NAMES.into_iter().find(|known| *known == name);
    found.ok_or_else(|| AptError::UnknownPackage(name.to_owned()))
}

impl Packages {
    pub(crate) fn new(version: Version) -> Self {
        Self {
            installed: NAMES.map(|name| (name, version)).into(),
            held: SortedSet::new(),
            fetched: SortedSet::from_iter([version.minor]),
            sources: Sources { minors: SortedSet::new(), is_lenient: false },
        }
    }

    pub(crate) fn version(&self, name: &str) -> Version {
        self.installed[name]
    }

    pub(crate) fn run(&mut self, tool: &str, args: &[&str], sources: Sources) -> Reply {
        self.sources = sources;
        let Arguments { options, words } = Arguments::read(args);
        let mut notes = String::new();
        let other = options.iter().find(|option| !is_known(option));

        let result = match (tool, &words[..]) {
            (_, [_, ..]) if let Some(option) = other => Err(AptError::of_option(option)),
            ("apt" | "apt-get", ["update"]) => Ok(self.update()),
            ("apt" | "apt-get", ["autoremove"]) => Ok(READING.to_owned()),
            ("apt" | "apt-get", ["clean" | "autoclean"]) => Ok(String::new()),
            ("apt" | "apt-get", ["install", requests @ ..]) => {
                let (foreign, known): (Vec<&str>, Vec<&str>) =
                    requests.iter().partition(|request| is_foreign(request));
                notes = no_effect("installing", &foreign);
                self.install(&known, &options)
            }
            ("apt" | "apt-get", ["upgrade" | "dist-upgrade" | "full-upgrade"]) => {
                self.upgrade(&options)
            }
            ("apt" | "apt-get", ["remove" | "purge", names @ ..]) => {
                notes = no_effect("removing", names);
                Ok(READING.to_owned())
            }
            ("apt", ["list", names @ ..]) => Ok(self.list(names, &options)),
            ("apt" | "apt-cache", ["policy", names @ ..]) if !names.is_empty() => {
                names.iter().map(|name| Ok(self.policy(locate(name)?))).collect()
            }
            ("apt-cache", ["madison", name]) => locate(name).map(|name| self.madison(name)),
            ("apt-mark", ["showhold"]) => {
                Ok(self.held.iter().flat_map(|name| [*name, "\n"]).collect())
            }
            ("apt-mark", [verb @ ("hold" | "unhold"), names @ ..]) => {
                names.iter().map(|name| Ok(self.mark(locate(name)?, *verb == "hold"))).collect()
            }
            _ => return only_modelled(USAGE),
        };

        match result {
            Ok(text) => Reply { stderr: notes, ..Reply::done(text) },
            Err(error) => Reply::failed(APT_FAILED, &format!("E: {error}")),
        }
    }

    fn update(&mut self) -> String {
        self.fetched.clone_from(&self.sources.minors);
        let lines = (1..)
            .zip(self.fetched.iter())
            .map(|(number, minor)| format!("Get:{number} {}  InRelease\n", repository(*minor)));
        lines.collect::<String>() + READING
    }

    fn is_offered(&self, release: Version) -> bool {
        self.fetched.contains(&release.minor) && self.sources.minors.contains(&release.minor)
    }

    /// The releases of a package that apt knows, newest first.
    fn known(&self, name: &str) -> impl Iterator<Item = Version> {
        let installed = self.installed[name];
        Version::releases().rev().filter(move |it| *it == installed || self.is_offered(*it))
    }

    fn candidate(&self, name: &str) -> Version {
        self.known(name).next().unwrap_or(self.installed[name])
    }

    /// `kubeadm`, `kubeadm=1.36.2-1.1` or `kubeadm=1.36.*`: the newest release that matches.
    fn resolve(&self, request: &str) -> Result<(&'static str, Version), AptError> {
        let (name, pattern) = request.split_once('=').unwrap_or((request, "*"));
        let name = locate(name)?;
        let matches = |release: &Version| match pattern.strip_suffix('*') {
            Some(start) => package_version(*release).starts_with(start),
            None => package_version(*release) == pattern,
        };

        let anywhere = Version::releases().rfind(matches);
        let release =
            if self.sources.is_lenient { anywhere } else { self.known(name).find(matches) };
        let unknown = || AptError::UnknownVersion { name, pattern: pattern.to_owned() };
        Ok((name, release.ok_or_else(unknown)?))
    }

    fn madison(&self, name: &str) -> String {
        let lines = self.known(name).filter(|it| self.is_offered(*it)).map(|release| {
            let source = repository(release.minor);
            format!("{name:>10} | {} | {source}  Packages\n", package_version(release))
        });
        lines.collect()
    }

    fn upgrade(&mut self, options: &[&str]) -> Result<String, AptError> {
        let free = NAMES.into_iter().filter(|name| !self.held.contains(name));
        let outdated = free.filter(|name| self.candidate(name) > self.installed[name]);
        let requests: Vec<String> = outdated
            .map(|name| format!("{name}={}", package_version(self.candidate(name))))
            .collect();
        self.install(&requests.iter().map(String::as_str).collect::<Vec<_>>(), options)
    }

    fn list(&self, patterns: &[&str], options: &[&str]) -> String {
        let is_asked = |name: &&str| {
            let fits = |pattern: &&str| match pattern.strip_suffix('*') {
                Some(start) => name.starts_with(start),
                None => name == pattern,
            };
            patterns.is_empty() || patterns.iter().any(fits)
        };
        let wants_all = options.iter().any(|option| matches!(*option, "-a" | "--all-versions"));

        let mut text = "Listing... Done\n".to_owned();
        for name in NAMES.into_iter().filter(is_asked) {
            let installed = self.installed[name];
            let candidate = self.candidate(name);
            if options.contains(&"--upgradable") && candidate == installed {
                continue;
            }

            let shown = if options.contains(&"--installed") { installed } else { candidate };
            for release in self.known(name).filter(|it| wants_all || *it == shown) {
                let state = match (release == installed, release == candidate) {
                    (true, true) => " [installed]".to_owned(),
                    (true, false) => {
                        format!(" [installed,upgradable to: {}]", package_version(candidate))
                    }
                    (false, true) => format!(" [upgradable from: {}]", package_version(installed)),
                    (false, false) => String::new(),
                };
                let now = if release == installed { ",now" } else { "" };
                text += &format!("{name}/unknown{now} {} amd64{state}\n", package_version(release));
            }
        }
        text
    }

    fn policy(&self, name: &str) -> String {
        let installed = self.installed[name];
        let newest = self.candidate(name);
        let mut text = format!(
            "{name}:\n  Installed: {}\n  Candidate: {}\n  Version table:\n",
            package_version(installed),
            package_version(newest)
        );

        for release in self.known(name) {
            let mark = if release == installed { "***" } else { "" };
            text += &format!(" {mark:3} {} 500\n", package_version(release));
            text += &format!("        500 {}  Packages\n", repository(release.minor));
        }
        text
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
        let (present, requests): (Vec<&str>, Vec<&str>) =
            requests.iter().copied().partition(|name| is_present(name));
        let wanted =
            requests.iter().map(|request| self.resolve(request)).collect::<Result<Vec<_>, _>>()?;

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

        let is_unknown = |(name, new): &&(&str, Version)| self.known(name).all(|it| it != *new);
        if let Some((_, release)) = wanted.iter().find(is_unknown) {
            text += &format!(
                "podlab: a real apt finds {release} only after you have put v1.{} into {} and run \
                 apt-get update\n",
                release.minor,
                apt_sources::FILE
            );
        }

        // Only now, so that a refused package leaves the others as they are.
        if !options.iter().any(|option| ["-s", "--dry-run", "--simulate"].contains(option)) {
            self.installed.extend(wanted);
        }
        Ok(text)
    }
}
