//! Users who get their certificate by a CertificateSigningRequest.

use rcgen::{CertificateParams, DnType, KeyPair};
use serde_json::json;

use podlab_model::ByteString;

use super::ServedCluster;
use crate::harness::{Judge, real, slow};

/// Leaves the key in the file `name`.key. Returns what kubectl says.
fn request_certificate(served: &ServedCluster, name: &str, group: &str) -> String {
    let key = KeyPair::generate().unwrap();
    let mut params = CertificateParams::default();
    params.distinguished_name.push(DnType::CommonName, name);
    params.distinguished_name.push(DnType::OrganizationName, group);
    std::fs::write(served.folder.path().join(format!("{name}.key")), key.serialize_pem()).unwrap();
    let request = ByteString(params.serialize_request(&key).unwrap().pem().unwrap().into_bytes());
    let manifest = json!({
        "apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": name},
        "spec": {"request": request, "signerName": "kubernetes.io/kube-apiserver-client", "usages": ["client auth"]}
    });
    served.run_with_stdin("create --validate=false -f -", &manifest.to_string()).out
}

#[slow(kubectl)]
#[test]
fn an_approved_request_gives_a_certificate_to_log_in_with() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    request_certificate(&served, "ann", "shop");
    served.run_ok("certificate approve ann");
    served.run_ok("get csr ann -o 'go-template={{base64decode .status.certificate}}' > ann.crt");
    served.run_ok("config set-credentials ann --client-certificate=ann.crt --client-key=ann.key");
    let user = served.run("--user=ann auth whoami -o 'jsonpath={..username} {..groups}'").out;
    assert_eq!(user, r#"ann ["shop","system:authenticated"]"#);
}

#[slow(kubectl)]
#[test]
fn approval_needs_a_right_to_the_signer_and_makes_no_superuser() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    let refusal = request_certificate(&served, "bob", "system:masters");
    assert!(refusal.contains("with system:masters group is not allowed"), "{refusal}");

    request_certificate(&served, "bob", "shop");
    served.run_ok("create clusterrole csr --verb=get,update --resource=csr,csr/approval");
    served.run_ok("create clusterrolebinding csr --clusterrole=csr --user=bob");
    let refusal = served.run("--as=bob certificate approve bob").out;
    assert!(
        refusal.contains("user not permitted to approve requests with signerName"),
        "{refusal}"
    );
    served.run_ok("certificate approve bob");
    assert_eq!(served.run("get csr bob -o jsonpath={.status..type}").out, "Approved");
}
