//! The phases `certs` and `kubeconfig`: they write the files that a machine lacks, and leave the
//! others as they are.
//!
//! Source: `phases/certs`, `phases/kubeconfig`.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::Sort;

use super::fields::PKI;
use super::workflow::{Attempt, Workflow};
use crate::balancer;
use crate::node::{NodeMut, NodeRef};
use crate::pki::files::{AUTHORITIES, Authority, CA, KUBELET_CONF, LEAVES, Leaf};

/// What `kubeadm init` makes, in its order. `sa` is a pair of keys.
pub(super) const NAMES: [&str; 11] = [
    "ca",
    "apiserver",
    "apiserver-kubelet-client",
    "front-proxy-ca",
    "front-proxy-client",
    "etcd-ca",
    "etcd-server",
    "etcd-peer",
    "etcd-healthcheck-client",
    "apiserver-etcd-client",
    "sa",
];

pub(super) fn announce_folder(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say(&format!("[certs] Using certificateDir folder {PKI:?}"));
    Ok(())
}

pub(super) fn announce_kubeconfigs(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.say("[kubeconfig] Using kubeconfig folder \"/etc/kubernetes\"");
    Ok(())
}

pub(super) fn write_for_phase(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.write_certificate(workflow.run.phase.trim_start_matches("certs/"))
}

pub(super) fn write_kubeconfig_for_phase(workflow: &mut Workflow<'_>) -> Attempt {
    workflow
        .write_kubeconfig(&format!("{}.conf", workflow.run.phase.trim_start_matches("kubeconfig/")))
}

/// `etcd/server` for `/etc/kubernetes/pki/etcd/server.crt`.
fn base_name(file: &str) -> &str {
    file.trim_start_matches(PKI).trim_start_matches('/').trim_end_matches(".crt")
}

pub(super) fn key_file(certificate_file: &str) -> String {
    certificate_file.replace(".crt", ".key")
}

/// Why a certificate cannot be loaded.
pub(super) fn load_error(node: NodeRef<'_>, file: &str) -> Option<String> {
    let why = match node.read_file(file) {
        None => format!("open {file}: no such file or directory"),
        Some(_) if node.read_certificate(file).is_some() => return None,
        Some(_) => format!(
            "error reading {file}: data does not contain any valid RSA or ECDSA certificates"
        ),
    };
    Some(format!("couldn't load the certificate file {file}: {why}"))
}

impl Workflow<'_> {
    /// `name` is one of [`NAMES`].
    pub(super) fn write_certificate(&mut self, name: &str) -> Attempt {
        if let Some(authority) = AUTHORITIES.into_iter().find(|authority| authority.name == name) {
            return self.write_authority(authority);
        }
        if let Some(leaf) = LEAVES.iter().find(|leaf| leaf.name == name) {
            return self.write_leaf(leaf);
        }

        let private = format!("{PKI}/sa.key");
        if self.has_file(&private) {
            self.say("[certs] Using the existing \"sa\" key");
        } else {
            self.say("[certs] Generating \"sa\" key and public key");
            self.install(&[&private, &format!("{PKI}/sa.pub")]);
            self.note_same_key("sa");
        }
        Ok(())
    }

    fn write_authority(&mut self, authority: &Authority) -> Attempt {
        let base = base_name(authority.file);
        let key = key_file(authority.file);

        match (load_error(self.node(), authority.file), self.has_file(&key)) {
            (None, _) if self.run.configuration.is_join() => {}
            (None, true) => {
                self.say(&format!("[certs] Using existing {base} certificate authority"))
            }
            (None, false) => {
                self.say(&format!("[certs] Using existing {base} keyless certificate authority"))
            }
            (Some(error), has_key) if has_key || self.has_file(authority.file) => {
                return Err(format!(
                    "failure loading {base} certificate: failed to load certificate: {error}"
                )
                .into());
            }
            (Some(_), _) => {
                self.say(&format!("[certs] Generating {base:?} certificate and key"));
                self.install(&[authority.file, &key]);
                self.note_same_key(base);
            }
        }
        Ok(())
    }

    /// A learner must not conclude that a lost authority is so easily replaced.
    fn note_same_key(&mut self, name: &str) {
        if self.has_control_plane() {
            self.complain(&format!(
                "podlab: the key of {name} is the same as before. A real one would be new, and nothing \
                 that the old one has signed would be accepted.\n"
            ));
        }
    }

    fn write_leaf(&mut self, leaf: &Leaf) -> Attempt {
        let base = base_name(leaf.file);
        let key = key_file(leaf.file);
        let authority = leaf.authority;
        let error = load_error(self.node(), leaf.file);

        // kubeadm does not look for the key of a certificate that exists.
        if error.is_none() {
            let line = match self.run.configuration.is_join() {
                true => format!("[certs] Using the existing {base:?} certificate and key"),
                false => format!("[certs] Using existing {base} certificate and key on disk"),
            };
            self.say(&line);
            return Ok(());
        }

        if load_error(self.node(), authority.file).is_some()
            || !self.has_file(&key_file(authority.file))
        {
            return Err(format!(
                "couldn't load CA certificate {}: couldn't load {} certificate authority from {PKI}",
                authority.name,
                base_name(authority.file)
            )
            .into());
        }
        if let Some(error) = error.filter(|_| self.has_file(&key) || self.has_file(leaf.file)) {
            return Err(format!(
                "failed to write or validate certificate {:?}: failure loading {base} certificate: {error}",
                leaf.name
            )
            .into());
        }

        self.say(&format!("[certs] Generating {base:?} certificate and key"));
        self.install(&[&key]);
        let now = self.now();
        self.node_mut().issue_certificate(leaf, now);
        self.print_names(leaf.file);
        Ok(())
    }

    fn print_names(&mut self, file: &str) {
        let certificate = self.node().read_certificate(file);
        let Some(certificate) = certificate.filter(|one| !one.names.is_empty()) else { return };

        let (addresses, mut names): (Vec<String>, Vec<String>) =
            certificate.names.into_iter().partition(|name| name.parse::<IpAddr>().is_ok());
        names.stable_sort();
        self.say(&format!(
            "[certs] {} serving cert is signed for DNS names [{}] and IPs [{}]",
            base_name(file),
            names.join(" "),
            addresses.join(" ")
        ));
    }

    /// Writes these of the files that every control plane node of podlab has.
    fn install(&mut self, files: &[&str]) {
        // The authorities are as old as the cluster's machines, so that all have the same.
        let NodeRef { name, config, machine, is_on } = self.node();
        let (name, config) = (&Arc::clone(name), &mut Arc::clone(config));
        let mut model = NodeMut { name, config, machine: &mut machine.clone(), is_on };
        model.install_control_plane_certificates(self.blueprint().born);

        for file in files {
            if let Some(text) = model.view().read_file(file) {
                self.write_file(file, &text);
            }
        }
    }

    /// `name` is such as `admin.conf`.
    pub(super) fn write_kubeconfig(&mut self, name: &str) -> Attempt {
        let file = format!("/etc/kubernetes/{name}");
        let key = key_file(CA.file);
        let missing_key = (!self.has_file(&key))
            .then(|| format!("failed to load key: couldn't load the private key file {key}: open {key}: no such file or directory"));
        let error = load_error(self.node(), CA.file)
            .map(|error| format!("failed to load certificate: {error}"));
        if let Some(error) = error.or(missing_key) {
            return Err(format!(
                "couldn't create a kubeconfig; the CA files couldn't be loaded: {error}"
            )
            .into());
        }

        if self.has_file(&file) {
            self.say(&format!("[kubeconfig] Using existing kubeconfig file: {file:?}"));
            return Ok(());
        }

        self.say(&format!("[kubeconfig] Writing {name:?} kubeconfig file"));
        let now = self.now();
        match LEAVES.iter().find(|leaf| leaf.name == name) {
            Some(leaf) => self.node_mut().issue_certificate(leaf, now),
            None => self.link.system().install_kubelet_certificate(),
        }

        if file == KUBELET_CONF {
            self.set_server(&file, &self.local_url());
        } else if name.ends_with("admin.conf") {
            self.set_server(&file, &self.endpoint_url());
        }
        Ok(())
    }

    /// For a kubeconfig that has just been written.
    pub(super) fn set_server(&mut self, file: &str, url: &str) {
        if let Some(text) = self.node().read_file(file) {
            self.write_file(file, &text.replace(balancer::URL, url));
        }
    }
}
