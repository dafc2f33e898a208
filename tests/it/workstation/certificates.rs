//! Certificates for users and servers: from `openssl` through the API and back.

use podlab_cluster::Cluster;

use super::{cluster, sh};

const CLIENT: &str = "kubernetes.io/kube-apiserver-client";

/// Makes a key and a request with these options of `req`, and submits it under `name`.
fn submit(cluster: &mut Cluster, name: &str, options: &str, spec: &str) {
    let script = format!(
        "openssl genrsa -out {name}.key 2048
openssl req -new -key {name}.key {options} -out {name}.csr
kubectl apply -f - <<END
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {{name: {name}}}
spec: {{request: $(base64 -w0 {name}.csr), {spec}}}
END"
    );
    let created = format!("certificatesigningrequest.certificates.k8s.io/{name} created\n");
    assert_eq!(sh(cluster, &script), created);
}

#[test]
fn an_approved_request_gets_a_certificate_of_the_clusters_authority() {
    let mut cluster = cluster();
    let spec = format!("signerName: {CLIENT}, usages: [client auth], expirationSeconds: 3600");
    submit(&mut cluster, "ann", "-subj /CN=ann/O=dev", &spec);

    let script = r"
        kubectl certificate approve ann
        kubectl get csr ann --no-headers | awk '{print $NF}'
        kubectl get csr ann -o jsonpath='{.status.certificate}' | base64 -d > ann.crt
        kubectl get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}' > ca.crt
        openssl verify -CAfile ca.crt ann.crt
        openssl x509 -in ann.crt -noout -subject -issuer -checkend 3590
        openssl x509 -in ann.crt -noout -checkend 3600
        kubectl certificate deny ann";
    insta::assert_snapshot!(sh(&mut cluster, script), @r#"
    certificatesigningrequest.certificates.k8s.io/ann approved
    Approved,Issued
    ann.crt: OK
    subject=O = dev, CN = ann
    issuer=CN = kubernetes
    Certificate will not expire
    Certificate will expire
    error: certificate signing request "ann" is already Approved
    [exit 1]
    "#);
}

#[test]
fn nobody_may_ask_for_a_superusers_certificate() {
    let script = format!(
        r#"openssl genrsa -out key 2048; openssl req -new -key key -subj /CN=b/O=system:masters -out csr
        echo "{{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {{name: b}},
          spec: {{request: $(base64 -w0 csr), signerName: {CLIENT}, usages: [client auth]}}}}" |
          kubectl create -f -"#
    );
    insta::assert_snapshot!(sh(&mut cluster(), &script), @r#"
    Error from server (Forbidden): error when creating "STDIN": certificatesigningrequests.certificates.k8s.io "b" is forbidden: use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed
    [exit 1]
    "#);
}

#[test]
fn each_signer_has_its_rules() {
    let node = "-subj /O=system:nodes/CN=system:node:node-1";
    let named = format!("{node} -addext subjectAltName=DNS:node-1");
    let serving = "kubernetes.io/kubelet-serving";
    let kubelet = "kubernetes.io/kube-apiserver-client-kubelet";

    let mut cluster = cluster();
    for (name, options, signer, usages) in [
        ("a", "-subj /CN=a", CLIENT, "server auth"),
        ("c", "-subj /CN=c", "example.com/own", "any"),
        ("d", node, serving, "digital signature, server auth"),
        ("e", &named, serving, "digital signature, server auth"),
        ("f", &named, kubelet, "digital signature, client auth"),
        ("g", node, kubelet, "client auth"),
        ("h", node, kubelet, "digital signature, client auth"),
        ("i", "-subj /CN=i", CLIENT, "client auth"),
    ] {
        submit(&mut cluster, name, options, &format!("signerName: {signer}, usages: [{usages}]"));
    }

    let script = r#"
        kubectl certificate approve a c d e f g h >/dev/null
        kubectl certificate deny i >/dev/null
        sleep 1
        kubectl get csr --no-headers | awk '{print $1, $NF}'
        kubectl get csr -o json | jq -r '.items[].status.conditions[1].message // empty'"#;
    insta::assert_snapshot!(sh(&mut cluster, script), @r"
    a Approved,Failed
    c Approved
    d Approved,Failed
    e Approved,Issued
    f Approved,Failed
    g Approved,Failed
    h Approved,Issued
    i Denied
    invalid usage for client certificate: server auth
    DNS or IP subjectAltName is required
    DNS subjectAltNames are not allowed
    usages did not match [client auth digital signature key encipherment]
    ");
}

#[test]
fn a_tls_secret_takes_a_certificate_only_with_its_key() {
    let script = "
        openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=shop
        openssl genrsa -out other.key
        kubectl create secret tls shop --cert=tls.crt --key=other.key
        kubectl create secret tls shop --cert=tls.crt --key=tls.key";
    insta::assert_snapshot!(sh(&mut cluster(), script), @r"
    -----
    error: tls: private key does not match public key
    secret/shop created
    ");
}
