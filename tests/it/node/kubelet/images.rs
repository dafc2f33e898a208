//! How the kubelet pulls images, and with which credentials.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_corrected_image_is_pulled_without_the_old_back_off() {
    assert_snapshot!(run(r#"
kubectl run p --image=ngnix
sleep 200
kubectl set image pod/p p=nginx
sleep 15
kubectl get pods --no-headers | awk '{print $1, $3}'
"#), @r#"
    pod/p created
    pod/p image updated
    p Running
    "#);
}

#[test]
fn a_missing_pull_secret_is_reported_for_a_present_image_unless_its_name_is_empty() {
    assert_snapshot!(run(r#"
pod() { printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec: {%s}\n' "$1" "$2" | kubectl create -f - >/dev/null; }
pod first 'nodeName: node-1, imagePullSecrets: [{name: ""}], containers: [{name: c, image: "nginx:1.27"}]' 2>/dev/null
sleep 30
pod second 'nodeName: node-1, imagePullSecrets: [{name: gone}], containers: [{name: c, image: "nginx:1.27"}]'
sleep 10
kubectl get events --field-selector reason=FailedToRetrieveImagePullSecret -o jsonpath='{..involvedObject.name}{"\n"}'
"#), @r#"
    second
    "#);
}

#[test]
fn a_pull_secret_that_cannot_be_decoded_prevents_every_pull() {
    assert_snapshot!(run(r#"
kubectl create secret generic login --type=kubernetes.io/dockerconfigjson \
  --from-literal=.dockerconfigjson='{"auths": {"example.com": {"auth": "user:password"}}}' >/dev/null
kubectl run p --image=nginx --overrides='{"spec": {"imagePullSecrets": [{"name": "login"}]}}' >/dev/null
sleep 30; kubectl get pod p -o jsonpath='{..waiting.message}'
"#), @r#"
    illegal base64 data at input byte 4
    "#);
}
