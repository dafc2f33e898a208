//! Gives the names and dates that the cluster works with the keys and extensions of kubeadm, and
//! writes them as X.509.

use podlab_machine::cri::Certificate;
use podlab_model::time::Timestamp;
use podlab_x509::kubeadm::{Authority, BACKDATE, Holder, Key};
use podlab_x509::{GeneralName, Name, oid};

const AUTHORITIES: [Authority; 3] = [Authority::CLUSTER, Authority::ETCD, Authority::FRONT_PROXY];

/// The keys on a control plane node.
pub(super) const KEY_FILES: [(&str, Key); 11] = [
    ("/etc/kubernetes/pki/ca.key", Key::Ca),
    ("/etc/kubernetes/pki/apiserver.key", Key::ApiServer),
    ("/etc/kubernetes/pki/apiserver-etcd-client.key", Key::ApiServerEtcdClient),
    ("/etc/kubernetes/pki/apiserver-kubelet-client.key", Key::ApiServerKubeletClient),
    ("/etc/kubernetes/pki/front-proxy-ca.key", Key::FrontProxyCa),
    ("/etc/kubernetes/pki/front-proxy-client.key", Key::FrontProxyClient),
    ("/etc/kubernetes/pki/etcd/ca.key", Key::EtcdCa),
    ("/etc/kubernetes/pki/etcd/healthcheck-client.key", Key::EtcdHealthCheckClient),
    ("/etc/kubernetes/pki/etcd/peer.key", Key::EtcdMember),
    ("/etc/kubernetes/pki/etcd/server.key", Key::EtcdMember),
    ("/etc/kubernetes/pki/sa.key", Key::ServiceAccount),
];

pub(crate) fn to_pem(certificate: &Certificate) -> String {
    let authority = authority_of(certificate);
    let (not_before, not_after) = certificate.valid;
    if certificate.subject == certificate.issuer {
        return authority.certificate(not_before + BACKDATE).to_pem();
    }

    let key = key_of(certificate);
    let purposes: &[&[u8]] = match key {
        Key::ApiServer => &[oid::SERVER_AUTH],
        Key::EtcdMember => &[oid::SERVER_AUTH, oid::CLIENT_AUTH],
        _ => &[oid::CLIENT_AUTH],
    };
    let groups = certificate.subject.split(", ").filter_map(|part| part.strip_prefix("O="));
    let holder = Holder {
        subject: Name::of_user(common_name(&certificate.subject), &groups.collect::<Vec<_>>())
            .as_go_writes(),
        key,
        purposes,
        names: certificate.names.iter().map(|name| GeneralName::of_host(name)).collect(),
    };
    authority.issue(holder, [not_before, not_after]).to_pem()
}

/// The first certificate. Each organization becomes a part of the subject, also out of a set.
pub(crate) fn from_pem(pem: &[u8]) -> Option<Certificate> {
    let first = Certificate::parse_chain(pem).into_iter().next()?;
    Some(Certificate { subject: first.subject.replace(" + O=", ", O="), ..first })
}

/// The key that [`to_pem`] certifies.
pub(super) fn key_of(certificate: &Certificate) -> Key {
    match common_name(&certificate.subject) {
        "kube-apiserver" => Key::ApiServer,
        "kube-apiserver-etcd-client" => Key::ApiServerEtcdClient,
        "kube-apiserver-kubelet-client" => Key::ApiServerKubeletClient,
        "kube-etcd-healthcheck-client" => Key::EtcdHealthCheckClient,
        "front-proxy-client" => Key::FrontProxyClient,
        name if name.starts_with("system:node:") => Key::Kubelet,
        _ if authority_of(certificate) == Authority::ETCD => Key::EtcdMember,
        _ => Key::Kubeconfig,
    }
}

fn authority_of(certificate: &Certificate) -> Authority {
    let name = common_name(&certificate.issuer);
    let found = AUTHORITIES.into_iter().find(|authority| authority.common_name == name);
    found.unwrap_or(Authority::CLUSTER)
}

fn common_name(name: &str) -> &str {
    name.split(", ").find_map(|part| part.strip_prefix("CN=")).unwrap_or_default()
}

pub fn timestamp(seconds: i64) -> Timestamp {
    Timestamp::from_second(seconds.max(0)).unwrap_or(Timestamp::MAX)
}
