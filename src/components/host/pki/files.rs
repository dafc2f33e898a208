//! The certificates that kubeadm puts on a machine, as PEM files or inside kubeconfig files.
//!
//! Source: "PKI certificates and requirements" in the documentation of Kubernetes.

use std::net::IpAddr;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use podlab_apiserver::User;
use podlab_engine::SimTime;
use podlab_kubectl::kubeconfig::KeyPair;
use podlab_machine::cri::Certificate;
use podlab_machine::fs::{Node, path};
use podlab_x509::kubeadm::{BACKDATE, Key};

use super::kubeconfig::{self, EMBEDDED, Target, Validity};
use super::{YEAR, loading, unix_seconds, x509};
use crate::balancer;
use crate::kubeadm::setup::objects::CLUSTER_ADMINS;
use crate::node::{NodeMut, NodeRef};
use crate::state::System;

pub(crate) const ADMIN_CONF: &str = "/etc/kubernetes/admin.conf";
pub const SERVING: &str = "/etc/kubernetes/pki/apiserver.crt";
pub const MANAGER_CONF: &str = "/etc/kubernetes/controller-manager.conf";
pub const SCHEDULER_CONF: &str = "/etc/kubernetes/scheduler.conf";
pub(crate) const KUBELET_CONF: &str = "/etc/kubernetes/kubelet.conf";
pub const KUBELET_CURRENT: &str = "/var/lib/kubelet/pki/kubelet-client-current.pem";
/// The copy of `admin.conf` that `kubeadm init` asks its user to make.
const ROOT_KUBECONFIG: &str = "/root/.kube/config";

/// Names that the certificate of every API server has. Source: kubeadm,
/// `cmd/kubeadm/app/util/pkiutil/pki_helpers.go`.
pub(crate) const SERVICE_NAMES: [&str; 5] = [
    "kubernetes",
    "kubernetes.default",
    "kubernetes.default.svc",
    "kubernetes.default.svc.cluster.local",
    "10.96.0.1",
];

/// A certificate authority that kubeadm creates.
pub struct Authority {
    pub(crate) name: &'static str,
    pub(crate) file: &'static str,
    pub(crate) subject: &'static str,
}

pub const CA: &Authority =
    &Authority { name: "ca", file: "/etc/kubernetes/pki/ca.crt", subject: "CN=kubernetes" };
const ETCD_CA: &Authority =
    &Authority { name: "etcd-ca", file: "/etc/kubernetes/pki/etcd/ca.crt", subject: "CN=etcd-ca" };
const FRONT_PROXY_CA: &Authority = &Authority {
    name: "front-proxy-ca",
    file: "/etc/kubernetes/pki/front-proxy-ca.crt",
    subject: "CN=front-proxy-ca",
};
pub(crate) const AUTHORITIES: [&Authority; 3] = [CA, ETCD_CA, FRONT_PROXY_CA];

/// A certificate that `kubeadm certs` manages.
pub(crate) struct Leaf {
    pub(crate) name: &'static str,
    pub(crate) file: &'static str,
    pub(crate) subject: &'static str,
    pub(crate) authority: &'static Authority,
    pub(crate) about: &'static str,
}

pub(crate) const LEAVES: [Leaf; 11] = [
    Leaf {
        name: "admin.conf",
        file: ADMIN_CONF,
        subject: "O=kubeadm:cluster-admins, CN=kubernetes-admin",
        authority: CA,
        about: "certificate embedded in the kubeconfig file for the admin to use and for kubeadm itself",
    },
    Leaf {
        name: "apiserver",
        file: SERVING,
        subject: "CN=kube-apiserver",
        authority: CA,
        about: "certificate for serving the Kubernetes API",
    },
    Leaf {
        name: "apiserver-etcd-client",
        file: "/etc/kubernetes/pki/apiserver-etcd-client.crt",
        subject: "CN=kube-apiserver-etcd-client",
        authority: ETCD_CA,
        about: "certificate the apiserver uses to access etcd",
    },
    Leaf {
        name: "apiserver-kubelet-client",
        file: "/etc/kubernetes/pki/apiserver-kubelet-client.crt",
        subject: "CN=kube-apiserver-kubelet-client",
        authority: CA,
        about: "certificate for the API server to connect to kubelet",
    },
    Leaf {
        name: "controller-manager.conf",
        file: MANAGER_CONF,
        subject: "CN=system:kube-controller-manager",
        authority: CA,
        about: "certificate embedded in the kubeconfig file for the controller manager to use",
    },
    Leaf {
        name: "etcd-healthcheck-client",
        file: "/etc/kubernetes/pki/etcd/healthcheck-client.crt",
        subject: "CN=kube-etcd-healthcheck-client",
        authority: ETCD_CA,
        about: "certificate for liveness probes to healthcheck etcd",
    },
    Leaf {
        name: "etcd-peer",
        file: "/etc/kubernetes/pki/etcd/peer.crt",
        subject: "CN=$HOST",
        authority: ETCD_CA,
        about: "certificate for etcd nodes to communicate with each other",
    },
    Leaf {
        name: "etcd-server",
        file: "/etc/kubernetes/pki/etcd/server.crt",
        subject: "CN=$HOST",
        authority: ETCD_CA,
        about: "certificate for serving etcd",
    },
    Leaf {
        name: "front-proxy-client",
        file: "/etc/kubernetes/pki/front-proxy-client.crt",
        subject: "CN=front-proxy-client",
        authority: FRONT_PROXY_CA,
        about: "certificate for the front proxy client",
    },
    Leaf {
        name: "scheduler.conf",
        file: SCHEDULER_CONF,
        subject: "CN=system:kube-scheduler",
        authority: CA,
        about: "certificate embedded in the kubeconfig file for the scheduler manager to use",
    },
    Leaf {
        name: "super-admin.conf",
        file: "/etc/kubernetes/super-admin.conf",
        subject: "O=system:masters, CN=kubernetes-super-admin",
        authority: CA,
        about: "certificate embedded in the kubeconfig file for the super-admin",
    },
];

impl Authority {
    /// An authority signs itself, and lasts ten years.
    pub(crate) fn certificate(&self, from: i64) -> Certificate {
        Certificate { valid: (from - BACKDATE, from + 10 * YEAR), ..self.issue(self.subject, from) }
    }

    /// A certificate that is signed at `from`, in Unix seconds, and lasts a year.
    #[must_use]
    pub fn issue(&self, subject: &str, from: i64) -> Certificate {
        Certificate {
            subject: subject.to_owned(),
            issuer: self.subject.to_owned(),
            names: Vec::new(),
            valid: (from - BACKDATE, from + YEAR),
        }
    }
}

impl NodeRef<'_> {
    #[must_use]
    pub fn read_certificate(self, file: &str) -> Option<Certificate> {
        parse(&self.read_file(file)?)
    }

    /// A rotated certificate takes the place of the one in `kubelet.conf`.
    #[must_use]
    pub fn kubelet_certificate(self) -> Option<Certificate> {
        let embedded = parse(&self.read_file(KUBELET_CONF)?);
        self.read_certificate(KUBELET_CURRENT)
            .into_iter()
            .chain(embedded)
            .max_by_key(|certificate| certificate.valid.1)
    }

    /// Whom the certificate of the machine's kubelet names.
    pub(crate) fn kubelet_subject(self) -> String {
        format!("O=system:nodes, CN=system:node:{}", self.name)
    }
}

impl System<'_> {
    pub(crate) fn install_kubelet_certificate(&mut self) {
        let Self { hosts, node, now } = self;
        node.renew_kubelet_certificate(*now);

        if hosts.blueprint.server_named(node.name) == Some(0) {
            let authority = String::from_utf8_lossy(&hosts.authority);
            let user = format!("system:node:{}", node.name);
            let text = Target::new(balancer::URL, &authority)
                .with_credentials(&user, &kubeconfig::rotated_credentials());
            return node.write_file(KUBELET_CONF, &text, *now);
        }

        let mut file = hosts.kubelet_conf.clone();
        file.meta.modified = *now;
        drop(node.machine.host_files_mut().put(&path::parts("/", KUBELET_CONF), Node::File(file)));
    }
}

impl NodeMut<'_> {
    fn renew_kubelet_certificate(&mut self, now: SimTime) {
        let certificate = CA.issue(&self.view().kubelet_subject(), unix_seconds(now));
        self.write_certificate(KUBELET_CURRENT, &certificate, now);
    }

    /// A kubelet that rotates, and has no valid certificate in its folder, stores the pair of its
    /// kubeconfig there and replaces it at once. Source: `getCurrentCertificateOrBootstrap` in
    /// `client-go/util/certificate`.
    pub(crate) fn begin_rotation(&mut self, pair: &KeyPair, now: SimTime) {
        let is_valid = |certificate: &Certificate| certificate.valid.1 >= unix_seconds(now);
        if self.view().read_certificate(KUBELET_CURRENT).is_some_and(|it| is_valid(&it)) {
            return;
        }

        // The request is approved if the node itself or an administrator makes it.
        let own = self.view().kubelet_subject();
        let groups = [CLUSTER_ADMINS, User::MASTERS].map(|group| format!("O={group}, "));
        let is_approved =
            |subject: &str| subject == own || groups.iter().any(|it| subject.contains(it));

        let accepted = kubeconfig::verify(pair).ok().flatten().filter(is_valid);
        if accepted.is_some_and(|it| is_approved(&it.subject)) {
            self.renew_kubelet_certificate(now);
        } else {
            self.write_file(KUBELET_CURRENT, &joined(pair), now);
        }
    }

    pub(crate) fn install_control_plane_certificates(&mut self, now: SimTime) {
        let from = unix_seconds(now);
        for authority in AUTHORITIES {
            self.write_certificate(authority.file, &authority.certificate(from), now);
        }

        for (file, key) in x509::KEY_FILES {
            self.write_file(file, key.pem(), now);
        }
        let public_key = Key::ServiceAccount.private().public().to_pem();
        self.write_file("/etc/kubernetes/pki/sa.pub", &public_key, now);

        for leaf in &LEAVES {
            self.issue_certificate(leaf, now);
        }

        let admin = self.view().read_file(ADMIN_CONF).expect("it has just been written");
        self.write_file(ROOT_KUBECONFIG, &admin, now);
    }

    pub(crate) fn issue_certificate(&mut self, leaf: &Leaf, now: SimTime) {
        let mut certificate =
            leaf.authority.issue(&leaf.subject.replace("$HOST", self.name), unix_seconds(now));
        let address = self.config.address;
        if leaf.file == SERVING {
            certificate.names = serving_names(self.name, address);
        } else if leaf.subject == "CN=$HOST" {
            // These two are etcd's own.
            let names = ["localhost", self.name, &address.to_string(), "127.0.0.1", "::1"];
            certificate.names = names.map(str::to_owned).into();
        }
        self.write_certificate(leaf.file, &certificate, now);
    }

    /// Writes a certificate to a file that ends in `.crt`, and its key beside it.
    pub(crate) fn write_pair(&mut self, file: &str, certificate: &Certificate, now: SimTime) {
        self.write_file(&loading::key_file(file), x509::key_of(certificate).pem(), now);
        self.write_certificate(file, certificate, now);
    }

    /// Moves the validity of every certificate on the machine into the past.
    pub fn backdate_certificates(&mut self, seconds: i64, now: SimTime) {
        let leaves = LEAVES.iter().map(|leaf| leaf.file);
        let authorities = AUTHORITIES.map(|authority| authority.file);
        let earlier = |valid: Validity| (valid.0 - seconds, valid.1 - seconds);
        for file in
            leaves.chain(authorities).chain([KUBELET_CONF, KUBELET_CURRENT, ROOT_KUBECONFIG])
        {
            let Some(text) = self.view().read_file(file) else { continue };
            if text.contains(EMBEDDED) {
                self.write_file(file, &kubeconfig::redate(&text, &earlier), now);
            } else if let Some(old) = parse(&text) {
                self.write_certificate(
                    file,
                    &Certificate { valid: earlier(old.valid), ..old },
                    now,
                );
            }
        }
    }

    /// Writes a kubeconfig for a `.conf` file, and PEM for any other.
    pub fn write_certificate(&mut self, file: &str, certificate: &Certificate, now: SimTime) {
        let text = if file.ends_with(".conf") {
            // These two talk to the API server of their own machine.
            let is_local = [SCHEDULER_CONF, MANAGER_CONF].contains(&file);
            let local = format!("https://{}:{}", self.config.address, balancer::API_PORT);
            let authority = self.view().read_file(CA.file).unwrap_or_default();
            Target::new(if is_local { &local } else { balancer::URL }, &authority)
                .with_certificate(certificate)
        } else if file == KUBELET_CURRENT {
            joined(&kubeconfig::key_pair(certificate))
        } else {
            x509::to_pem(certificate)
        };
        self.write_file(file, &text, now);
    }
}

/// A certificate and its key as one file.
fn joined(pair: &KeyPair) -> String {
    String::from_utf8_lossy_owned([&pair.certificate[..], &pair.key[..]].concat())
}

/// The names and addresses in the certificate of an API server. The cluster is set up with the
/// balancer as `controlPlaneEndpoint`, and with its address and the loopback as `certSANs`.
#[must_use]
pub fn serving_names(machine: &str, address: IpAddr) -> Vec<String> {
    let names = [balancer::NAME].into_iter().chain(SERVICE_NAMES).chain(["localhost", machine]);
    let addresses = [address, balancer::ADDRESS, [127, 0, 0, 1].into()];
    names.map(str::to_owned).chain(addresses.map(|address| address.to_string())).collect()
}

/// The certificate of a PEM file or a kubeconfig.
#[must_use]
pub fn parse(text: &str) -> Option<Certificate> {
    let pem = match text.lines().find_map(|line| line.trim().strip_prefix(EMBEDDED)) {
        Some(data) => STANDARD.decode(data.trim()).ok()?,
        None => text.into(),
    };
    x509::from_pem(&pem)
}
