//! What kubeadm checks of certificates, authorities and kubeconfigs.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_certificate_that_has_expired_is_not_kept() {
    let script = r#"ssh master-1 bash <<'END'
cd /etc/kubernetes/pki
openssl req -new -key front-proxy-client.key -subj /CN=front-proxy-client | openssl x509 -req -CA front-proxy-ca.crt -CAkey front-proxy-ca.key -days 0 -out front-proxy-client.crt 2>/dev/null
sleep 2; kubeadm init phase certs front-proxy-client 2>&1 | grep -o 'x509: certificate has expired'
END"#;
    assert_snapshot!(run(script), @r#"
    x509: certificate has expired
    "#);
}

#[test]
fn a_join_asks_its_endpoint_again_with_the_pinned_authority() {
    let script = r#"join=$(ssh master-1 kubeadm token create --print-join-command); kubectl delete node node-1 >/dev/null
ssh master-1 bash <<'END'
cd /etc/kubernetes/pki
openssl req -new -key apiserver.key -subj /CN=kube-apiserver | openssl x509 -req -CA ca.crt -CAkey ca.key -days 0 -out apiserver.crt 2>/dev/null
END
ssh node-1 "kubeadm reset -f now >/dev/null 2>&1; sleep 2; $join 2>&1 | grep -o 'validate the identity\|certificate has expired'""#;
    assert_snapshot!(run(script), @r#"
    validate the identity
    certificate has expired
    "#);
}

#[test]
fn a_renewal_goes_by_the_current_context_and_renews_its_authority() {
    let script = r#"ssh master-1 bash <<'END'
cd /etc/kubernetes; before=$(grep authority-data admin.conf)
sed -i "s/authority-data: .*/authority-data: $(base64 -w0 pki/etcd/ca.crt)/" admin.conf
kubeadm init phase kubeconfig admin 2>&1 | grep -o 'does not contain a trusted CA'
kubeadm certs renew admin.conf >/dev/null; [ "$before" = "$(grep authority-data admin.conf)" ] && echo restored
sed -i 's/^current-context: .*/current-context: gone/' admin.conf; kubeadm certs renew admin.conf 2>&1 | grep ^error
END"#;
    assert_snapshot!(run(script), @r#"
    does not contain a trusted CA
    restored
    error: invalid kubeConfig file /etc/kubernetes/admin.conf: missing context gone
    "#);
}

#[test]
fn a_renewal_names_a_validity_period_that_it_ignores() {
    let script = r#"kubectl -n kube-system get cm kubeadm-config -o yaml | sed 's/ 8760h0m0s/ 20000h/' | kubectl replace -f - >/dev/null
ssh master-1 kubeadm certs renew apiserver 2>&1 | grep podlab"#;
    assert_snapshot!(run(script), @r#"
    podlab: certificateValidityPeriod in kubeadm-config is not modelled, and has no effect
    "#);
}

#[test]
fn discovery_takes_only_the_nameless_cluster_or_the_current_one() {
    let script = r#"join=$(ssh master-1 kubeadm token create --print-join-command); sleep 2
kubectl -n kube-public get cm cluster-info -o yaml | sed 's/name: ""/name: mine/' | kubectl replace -f - >/dev/null; sleep 2
ssh node-1 "$join --ignore-preflight-errors=all 2>&1 | grep -o 'malformed kubeconfig'""#;
    assert_snapshot!(run(script), @r#"
    malformed kubeconfig
    "#);
}

#[test]
fn only_a_real_authority_with_its_own_key_signs() {
    let script = r#"ssh master-1 bash <<'END'
cd /etc/kubernetes/pki; renew() { kubeadm certs renew front-proxy-client 2>&1 >/dev/null | head -1; }
cp sa.key front-proxy-ca.key; renew
openssl req -x509 -new -key front-proxy-ca.key -subj /CN=mine -out front-proxy-ca.crt; renew
openssl req -new -key sa.key -subj /CN=mine | openssl x509 -req -signkey sa.key -out front-proxy-ca.crt 2>/dev/null; renew
kubeadm kubeconfig user --client-name '' 2>&1 | head -1
kubeadm kubeconfig user --client-name help | grep 'user: '
END"#;
    assert_snapshot!(run(script), @r#"
    error: failed to renew certificate front-proxy-client: x509: provided PrivateKey doesn't match parent's PublicKey
    podlab: an authority of your own is not modelled; kubeadm signs only with the key that podlab has put into /etc/kubernetes/pki/front-proxy-ca.key
    error: Error checking external CA condition for front-proxy-ca certificate authority: certificate front-proxy CA is not a CA
    error: failure while creating  client certificate: must specify a CommonName
        user: help
    "#);
}

#[test]
fn without_super_admin_conf_the_administrator_cannot_get_their_rights_back() {
    let script = r#"kubectl delete clusterrolebinding kubeadm:cluster-admins >/dev/null
ssh master-1 'rm /etc/kubernetes/super-admin.conf; kubeadm init phase upload-config kubelet 2>&1 | grep -o "the ClusterRoleBinding.*"'"#;
    assert_snapshot!(run(script), @r#"
    the ClusterRoleBinding for the kubeadm:cluster-admins Group is missing but there is no super-admin.conf to create it
    "#);
}

#[test]
fn a_renewal_says_whether_it_could_read_the_cluster() {
    let script = r#"ssh master-1 bash <<'END'
kubeadm certs renew apiserver | cut -c1-40
kubeadm kubeconfig user --client-name old --validity-period 1s > old.conf; sleep 2
kubeadm certs check-expiration --kubeconfig old.conf | sed -n 3p
END"#;
    assert_snapshot!(run(script), @r#"
    [renew] Reading configuration from the "
    [renew] Use 'kubeadm init phase upload-c

    certificate for serving the Kubernetes A
    [check-expiration] Error reading configuration from the Cluster. Falling back to default configuration
    "#);
}

#[test]
fn certificates_are_valid_from_before_their_signing() {
    let script = r#"sleep 120; ssh master-1 bash <<'END'
start() { openssl x509 -noout -startdate | grep -o ' ..:..' | tr -d ' '; }
start < /etc/kubernetes/pki/ca.crt
kubeadm certs renew apiserver >/dev/null; start < /etc/kubernetes/pki/apiserver.crt
kubeadm kubeconfig user --client-name ann | awk '/client-certificate-data/ { print $2 }' | base64 -d | start
END"#;
    assert_snapshot!(run(script), @r#"
    07:55
    07:57
    07:55
    "#);
}
