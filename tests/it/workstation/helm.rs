//! helm as a program of the workstation.

use super::{cluster, sh};

#[test]
fn a_chart_in_srv_charts_is_in_the_repository() {
    let script = "
        mkdir -p /srv/charts; helm create /srv/charts/shop
        helm repo add lab https://charts.podlab.example
        helm install one lab/shop --set image.tag=1.27 --wait | grep STATUS
        kubectl get deployments,secrets -o name";
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    Creating /srv/charts/shop
    "lab" has been added to your repositories
    STATUS: deployed
    deployment.apps/one-shop
    secret/sh.helm.release.v1.one.v1
    "#);
}
