//! The certificates that kubeadm puts on a machine, as PEM files or inside kubeconfig files.
//!
//! Source: "PKI certificates and requirements" in the documentation of Kubernetes.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use podlab_engine::SimTime;
use podlab_machine::cri::Certificate;

use super::{YEAR, unix_seconds, x509};
use crate::control_plane::https::CERTIFICATE_NAMES;
use crate::nodes::node::ClusterNode;

pub(crate) const ADMIN_CONF: &str = "/etc/kubernetes/admin.conf";
pub(crate) const SERVING: &str = "/etc/kubernetes/pki/apiserver.crt";
pub(crate) const MANAGER_CONF: &str = "/etc/kubernetes/controller-manager.conf";
pub(crate) const SCHEDULER_CONF: &str = "/etc/kubernetes/scheduler.conf";
pub(crate) const KUBELET_CONF: &str = "/etc/kubernetes/kubelet.conf";
pub(crate) const KUBELET_CURRENT: &str = "/var/lib/kubelet/pki/kubelet-client-current.pem";
/// The key of a certificate inside a kubeconfig.
const EMBEDDED: &str = "client-certificate-data:";

/// A certificate authority that kubeadm creates.
pub(crate) struct Authority {
    pub(crate) name: &'static str,
    pub(crate) file: &'static str,
    subject: &'static str,
}

pub(crate) const CA: &Authority =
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
    subject: &'static str,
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
    /// A certificate that is valid for a year from `from`, in Unix seconds.
    pub(crate) fn issue(&self, subject: &str, from: i64) -> Certificate {
        Certificate {
            subject: subject.to_owned(),
            issuer: self.subject.to_owned(),
            names: Vec::new(),
            valid: (from, from + YEAR),
        }
    }
}

impl ClusterNode {
    pub(crate) fn install_control_plane_certificates(&mut self, now: SimTime) {
        let from = unix_seconds(now);
        for authority in AUTHORITIES {
            // An authority signs itself, and lasts ten years.
            let certificate = Certificate {
                valid: (from, from + 10 * YEAR),
                ..authority.issue(authority.subject, from)
            };
            self.write_certificate(authority.file, &certificate, now);
        }

        for (file, key) in x509::KEY_FILES {
            self.write_file(file, key.pem(), now);
        }

        for leaf in &LEAVES {
            self.issue_certificate(leaf, now);
        }
    }

    pub(crate) fn install_kubelet_certificate(&mut self, now: SimTime) {
        let subject = format!("O=system:nodes, CN=system:node:{}", self.name);
        self.write_certificate(KUBELET_CURRENT, &CA.issue(&subject, unix_seconds(now)), now);
        // Unlike the other kubeconfigs, the kubelet's points to a file, which rotation replaces.
        self.write_file(
            KUBELET_CONF,
            &kubeconfig("default-auth", &format!("client-certificate: {KUBELET_CURRENT}")),
            now,
        );
    }

    pub(crate) fn issue_certificate(&mut self, leaf: &Leaf, now: SimTime) {
        let mut certificate =
            leaf.authority.issue(&leaf.subject.replace("$HOST", &self.name), unix_seconds(now));
        // Only the API server's certificate is checked against a host name.
        if leaf.file == SERVING {
            certificate.names =
                CERTIFICATE_NAMES.into_iter().chain([&*self.name]).map(str::to_owned).collect();
        }
        self.write_certificate(leaf.file, &certificate, now);
    }

    pub(crate) fn read_certificate(&self, file: &str) -> Option<Certificate> {
        parse(&self.read_file(file)?)
    }

    /// A rotated certificate takes the place of the one in `kubelet.conf`.
    pub(crate) fn kubelet_certificate(&self) -> Option<Certificate> {
        let embedded = parse(&self.read_file(KUBELET_CONF)?);
        self.read_certificate(KUBELET_CURRENT)
            .into_iter()
            .chain(embedded)
            .max_by_key(|certificate| certificate.valid.1)
    }

    /// Moves the validity of every certificate on the machine into the past.
    pub(super) fn backdate_certificates(&mut self, seconds: i64, now: SimTime) {
        let leaves = LEAVES.iter().map(|leaf| leaf.file);
        let authorities = AUTHORITIES.map(|authority| authority.file);
        for file in leaves.chain(authorities).chain([KUBELET_CONF, KUBELET_CURRENT]) {
            if let Some(old) = self.read_certificate(file) {
                let valid = (old.valid.0 - seconds, old.valid.1 - seconds);
                self.write_certificate(file, &Certificate { valid, ..old }, now);
            }
        }
    }

    /// Writes a kubeconfig for a `.conf` file, and PEM for any other.
    pub(super) fn write_certificate(
        &mut self,
        file: &str,
        certificate: &Certificate,
        now: SimTime,
    ) {
        let text =
            if file.ends_with(".conf") { embed(certificate) } else { x509::to_pem(certificate) };
        self.write_file(file, &text, now);
    }
}

/// The certificate of a PEM file or a kubeconfig.
pub(crate) fn parse(text: &str) -> Option<Certificate> {
    let pem = match text.lines().find_map(|line| line.trim().strip_prefix(EMBEDDED)) {
        Some(data) => STANDARD.decode(data.trim()).ok()?,
        None => text.into(),
    };
    Certificate::parse_chain(&pem).into_iter().next()
}

/// A kubeconfig with this client certificate.
pub(crate) fn embed(certificate: &Certificate) -> String {
    let user = certificate.subject.rsplit("CN=").next().unwrap_or_default();
    kubeconfig(user, &format!("{EMBEDDED} {}", STANDARD.encode(x509::to_pem(certificate))))
}

fn kubeconfig(user: &str, credential: &str) -> String {
    format!(
        "apiVersion: v1\nkind: Config\nclusters:\n- name: podlab\n  cluster:\n    server: https://balancer:6443\n\
         contexts:\n- name: podlab\n  context:\n    cluster: podlab\n    user: {user}\ncurrent-context: podlab\n\
         users:\n- name: {user}\n  user:\n    {credential}\n"
    )
}
