//! The kubeconfigs that kubeadm and the kubelet write, and the rotation of the certificate in one.

use insta::assert_snapshot;

use podlab_scenario::catalog;

use crate::harness::{app_with, assert_shows, slow};
use crate::workstation::run;

#[test]
fn the_kubeconfigs_of_a_node_have_the_real_names() {
    let script = r#"ssh master-1 'cd /etc/kubernetes; grep -h current-context *.conf; kubectl config get-clusters'
ssh node-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf config get-contexts --no-headers | xargs
kubectl config current-context"#;
    assert_snapshot!(run(script), @r#"
    current-context: kubernetes-admin@kubernetes
    current-context: system:kube-controller-manager@kubernetes
    current-context: system:node:master-1@kubernetes
    current-context: system:kube-scheduler@kubernetes
    current-context: kubernetes-super-admin@kubernetes
    NAME
    kubernetes
    * default-context default-cluster default-auth default
    podlab
    "#);
}

#[test]
fn a_cluster_name_goes_into_kubeconfigs_and_the_controller_manager() {
    let script = r#"ssh master-1 bash <<'END'
printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: prod\n' > c.yaml
rm /etc/kubernetes/admin.conf; kubeadm init phase kubeconfig admin --config c.yaml >/dev/null
kubectl --kubeconfig /etc/kubernetes/admin.conf --context kubernetes-admin@prod get node master-1 -o name
kubeadm init phase control-plane controller-manager --config c.yaml >/dev/null
grep -ho 'cluster-name.*' /etc/kubernetes/manifests/*
END"#;
    assert_snapshot!(run(script), @r#"
    node/master-1
    cluster-name=prod
    "#);
}

#[test]
fn a_kubelet_that_rotates_replaces_the_certificate_in_its_kubeconfig() {
    let script = r#"ssh master-1 kubeadm kubeconfig user --org system:nodes --client-name system:node:node-1 > new.conf
scp -q new.conf node-1:/etc/kubernetes/kubelet.conf
ssh node-1 bash <<'END'
cd /var/lib/kubelet; rm pki/kubelet-client*
sed -i /rotateCertificates/s/true/false/ config.yaml; systemctl restart kubelet; ls pki | grep -c client
sed -i /rotateCertificates/s/false/true/ config.yaml; systemctl restart kubelet
openssl x509 -in pki/kubelet-client-current.pem -noout -subject
sed -i -E "s,(client-(certificate|key))-data:.*,\1: $PWD/pki/kubelet-client-current.pem," /etc/kubernetes/kubelet.conf
systemctl restart kubelet; sleep 1; systemctl is-active kubelet
END"#;
    assert_snapshot!(run(script), @r#"
    0
    subject=O = system:nodes, CN = system:node:node-1
    active
    "#);
}

#[test]
fn a_kubelet_with_the_administrators_kubeconfig_gets_the_certificate_of_its_node() {
    let script = r#"ssh master-1 cat /etc/kubernetes/admin.conf | ssh node-1 'cat > /etc/kubernetes/kubelet.conf'
ssh node-1 'cd /var/lib/kubelet/pki; rm kubelet-client*; systemctl restart kubelet; openssl x509 -in *current.pem -noout -subject'"#;
    assert_snapshot!(run(script), @"subject=O = system:nodes, CN = system:node:node-1");
}

#[test]
fn the_first_kubelet_has_its_certificate_embedded_until_it_is_finalized() {
    let script = r#"ssh master-1 bash <<'END'
cd /etc/kubernetes; rm kubelet.conf /var/lib/kubelet/pki/kubelet-client*
kubeadm init phase kubeconfig kubelet >/dev/null; grep -o 'client-key[-a-z]*' kubelet.conf
systemctl restart kubelet; kubeadm init phase kubelet-finalize all >/dev/null; grep -o 'client-key.*' kubelet.conf
END"#;
    assert_snapshot!(run(script), @r#"
    client-key-data
    client-key: /var/lib/kubelet/pki/kubelet-client-current.pem
    "#);
}

#[test]
fn a_users_kubeconfig_takes_a_configuration_a_period_or_a_token() {
    let script = r#"ssh master-1 bash <<'END'
printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: prod\ncontrolPlaneEndpoint: k8s.example.com:6443\n' > c.yaml
kubeadm kubeconfig user --config c.yaml --org dev --client-name ann --validity-period 24h > ann.conf
grep 'server\|current' ann.conf
sed -n 's/.*client-certificate-data: //p' ann.conf | base64 -d | openssl x509 -noout -enddate | cut -c1-15
kubeadm kubeconfig user --client-name bot --token abc | grep -A1 ' user:$'
kubeadm kubeconfig user --client-name old --validity-period 20000h 2>&1 | grep -o 'period .* is longer'
END"#;
    assert_snapshot!(run(script), @r#"
        server: https://k8s.example.com:6443
    current-context: ann@prod
    notAfter=Jan  6
      user:
        token: abc
    period 20000h0m0s is longer
    "#);
}

#[slow]
#[test]
fn the_users_screen_works_with_a_copy_of_admin_conf() {
    let mut app = app_with(Some(catalog::sandbox().unwrap()));
    let copy = "space 'scp master-1:/etc/kubernetes/admin.conf .kube/config' enter wait:3s ? U";
    assert_shows(&mut app, copy, "kubernetes-admin@kubernetes");
    assert_shows(&mut app, "down enter wait:3s", "as default:default");
}

#[test]
fn several_organizations_are_one_sorted_set() {
    let script = r#"ssh master-1 kubeadm kubeconfig user --client-name ann --org admins,ops,dev > ann.conf
awk '/client-certificate-data/ { print $2 }' ann.conf | base64 -d | openssl x509 -noout -subject
kubectl --kubeconfig ann.conf auth whoami | grep Groups"#;
    assert_snapshot!(run(script), @r#"
    subject=O = dev + O = ops + O = admins, CN = ann
    Groups      [dev ops admins system:authenticated]
    "#);
}
