//! What an administrator sets in the running kernel: swap, modules and parameters. A reboot loses
//! all of it, and reads `/etc/fstab`, `/etc/modules-load.d` and `/etc/sysctl.d` instead.
//!
//! **Not modelled.** No page is ever swapped out, and packets are forwarded whatever
//! `net.ipv4.ip_forward` says.

use podlab_engine::{SortedMap, SortedSet};

use crate::fs::{Directory, File, Node, path};

pub(crate) const IP_FORWARD: &str = "net.ipv4.ip_forward";
pub const BR_NETFILTER: &str = "br_netfilter";
/// Where Ubuntu's installer puts the swap file.
pub(crate) const SWAP_FILE: &str = "/swap.img";
/// 2 GiB without the page of its header.
pub(crate) const SWAP_BYTES: u64 = (2 << 30) - 4_096;

pub const FSTAB: &str = "/etc/fstab";
pub(crate) const FSTAB_ROOT: &str = "/dev/vda1\t/\text4\tdefaults\t0\t1\n";
/// What `mkswap` writes at the end of the first page.
const SWAP_SIGNATURE: &str = "SWAPSPACE2";

/// The parameters that come with `br_netfilter`; they are 1 at first.
const BRIDGE_PARAMETERS: [&str; 3] = [
    "net.bridge.bridge-nf-call-arptables",
    "net.bridge.bridge-nf-call-ip6tables",
    "net.bridge.bridge-nf-call-iptables",
];

/// A module that can be loaded.
#[derive(Clone, Copy, Debug)]
pub struct Module {
    pub name: &'static str,
    pub size: u32,
    pub needs: Option<&'static str>,
}

/// Those that guides to installing Kubernetes load.
pub const MODULES: [Module; 10] = [
    Module { name: BR_NETFILTER, size: 32_768, needs: Some("bridge") },
    Module { name: "bridge", size: 421_888, needs: None },
    Module { name: "ip_vs_rr", size: 12_288, needs: Some("ip_vs") },
    Module { name: "ip_vs_sh", size: 12_288, needs: Some("ip_vs") },
    Module { name: "ip_vs_wrr", size: 12_288, needs: Some("ip_vs") },
    Module { name: "ip_vs", size: 221_184, needs: Some("nf_conntrack") },
    Module { name: "nf_conntrack", size: 196_608, needs: None },
    Module { name: "ip_tables", size: 32_768, needs: None },
    Module { name: "vxlan", size: 155_648, needs: None },
    Module { name: "overlay", size: 212_992, needs: None },
];

impl Module {
    /// `-` and `_` are the same in the name of a module.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        let name = name.replace('-', "_");
        MODULES.into_iter().find(|module| module.name == name)
    }

    fn is_in_prepared_image(self) -> bool {
        matches!(self.name, BR_NETFILTER | "bridge" | "nf_conntrack" | "overlay")
    }
}

/// By default, those of an image that was made for Kubernetes: no swap, `br_netfilter` loaded, and
/// forwarding on.
#[derive(Clone, Debug, Default)]
pub struct KernelSettings {
    /// The system is Ubuntu as its installer leaves it.
    is_plain: bool,
    /// The files in use as swap.
    pub swaps: SortedSet<String>,
    /// Whether a module is loaded, if somebody has decided that since the boot.
    modules: SortedMap<&'static str, bool>,
    parameters: SortedMap<String, String>,
}

impl KernelSettings {
    /// Turns a machine's files into those of a plain Ubuntu, and boots from them.
    pub(crate) fn plain(files: &mut Directory) -> Self {
        let fstab = format!("{FSTAB_ROOT}{SWAP_FILE}\tnone\tswap\tsw\t0\t0\n");
        files.insert(FSTAB, Node::File(File::new(fstab, 0o644)));
        files.insert(SWAP_FILE, Node::File(File::new(SWAP_SIGNATURE, 0o600)));
        Self { is_plain: true, ..Self::default() }.after_boot(files)
    }

    /// What a boot from these files would set.
    #[must_use]
    pub fn after_boot(&self, files: &Directory) -> Self {
        let mut settings = Self { is_plain: self.is_plain, ..Self::default() };

        let fstab = files.text(FSTAB).unwrap_or_default();
        let usable = swaps_of_fstab(&fstab).filter(|file| is_swap_file(files, file));
        settings.swaps = usable.map(str::to_owned).collect();

        // systemd loads the modules first, so that their parameters can be set.
        for text in configuration(files, "/etc/modules-load.d", "/etc/modules") {
            for module in lines_of(&text).filter_map(Module::named) {
                settings.load(module);
            }
        }
        for text in configuration(files, "/etc/sysctl.d", "/etc/sysctl.conf") {
            for (name, value) in assignments(&text) {
                settings.set_parameter(&name.replace('/', "."), value);
            }
        }
        settings
    }

    #[must_use]
    pub fn has_module(&self, name: &str) -> bool {
        if let Some(is_loaded) = self.modules.get(name) {
            return *is_loaded;
        }
        // containerd loads this one before it starts.
        name == "overlay"
            || !self.is_plain && Module::named(name).is_some_and(Module::is_in_prepared_image)
    }

    /// Loads a module with those that it needs.
    pub fn load(&mut self, module: Module) {
        self.modules.insert(module.name, true);
        if let Some(needed) = module.needs.and_then(Module::named) {
            self.load(needed);
        }
    }

    pub fn unload(&mut self, module: Module) {
        self.modules.insert(module.name, false);
        if module.name == BR_NETFILTER {
            self.parameters.retain(|name, _| !name.starts_with("net.bridge."));
        }
    }

    /// The loaded modules that need this one.
    #[must_use]
    pub fn users_of(&self, name: &str) -> Vec<&'static str> {
        let users = MODULES.into_iter().filter(|module| module.needs == Some(name));
        users.map(|module| module.name).filter(|user| self.has_module(user)).collect()
    }

    /// The parameters in which the machine may differ from others.
    pub(crate) fn parameters(&self) -> impl Iterator<Item = (&str, &str)> {
        let forwarding = (IP_FORWARD, if self.is_plain { "0" } else { "1" });
        let bridge = BRIDGE_PARAMETERS.into_iter().filter(|_| self.has_module(BR_NETFILTER));
        let defaults = bridge.map(|name| (name, "1")).chain([forwarding]);

        let unchanged = defaults.filter(|(name, _)| !self.parameters.contains_key(*name));
        unchanged.chain(self.parameters.iter().map(|(name, value)| (&**name, &**value)))
    }

    /// Returns whether there is such a parameter.
    pub fn set_parameter(&mut self, name: &str, value: &str) -> bool {
        let exists = !name.starts_with("net.bridge.") || self.has_module(BR_NETFILTER);
        if exists {
            self.parameters.insert(name.to_owned(), value.to_owned());
        }
        exists
    }

    #[must_use]
    pub fn forwards(&self) -> bool {
        self.parameters().any(|parameter| parameter == (IP_FORWARD, "1"))
    }

    #[must_use]
    pub fn swap_bytes(&self) -> u64 {
        self.swaps.len() as u64 * SWAP_BYTES
    }

    /// The text of `/proc/swaps`. Source: Linux, `swap_show` in `mm/swapfile.c`.
    #[must_use]
    pub fn swaps_table(&self) -> String {
        let mut text = "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n".to_owned();
        for (file, priority) in self.swaps.iter().zip(2..) {
            text += &format!("{file:<39} file\t\t{}\t\t0\t\t-{priority}\n", SWAP_BYTES >> 10);
        }
        text
    }
}

#[must_use]
pub fn is_swap_file(files: &Directory, file: &str) -> bool {
    files.text(file).is_some_and(|text| text == SWAP_SIGNATURE)
}

/// The entries that `swapon -a` and a boot turn on.
pub fn swaps_of_fstab(text: &str) -> impl Iterator<Item = &str> {
    lines_of(text).filter_map(|line| {
        let fields: Vec<&str> = line.split_whitespace().collect();
        let is_manual = fields.get(3).is_some_and(|all| all.split(',').any(|one| one == "noauto"));
        (fields.get(2) == Some(&"swap") && !is_manual).then_some(fields[0])
    })
}

/// The `name = value` lines of a file of `sysctl`.
pub fn assignments(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let pairs = lines_of(text).filter_map(|line| line.split_once('='));
    pairs.map(|(name, value)| (name.trim(), value.trim()))
}

fn lines_of(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
    lines.filter(|line| !line.is_empty() && !line.starts_with(['#', ';']))
}

/// The texts of the `.conf` files of a folder in the order of their names, and then that of `last`.
fn configuration(files: &Directory, folder: &str, last: &str) -> Vec<String> {
    let mut texts = Vec::new();
    if let Some(Node::Directory(folder)) = files.get(&path::parts("/", folder)) {
        let names = folder.iter().map(|(name, _)| name).filter(|name| name.ends_with(".conf"));
        texts.extend(names.filter_map(|name| folder.text(name)));
    }
    texts.extend(files.text(last));
    texts
}
