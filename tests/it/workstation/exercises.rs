//! What learners do in the common exercises for the CKAD exam.

use super::{cluster, sh};

#[test]
fn a_new_image_restarts_a_container_whose_policy_is_never() {
    let script = r#"
        k run web --image=nginx --restart=Never >/dev/null; sleep 15
        k set image pod/web web=nginx:1.24.0; sleep 15
        k get pod web -o jsonpath='{.status.phase} {..restartCount}{"\n"}'
        k exec web -- printenv NGINX_VERSION
        k logs web --previous | tail -1"#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r"
    pod/web image updated
    Running 1
    1.24.0
    [notice] 1#1: exit
    ");
}

#[test]
fn a_failed_probe_restarts_a_container_that_exits_with_0_unless_its_policy_is_never() {
    let script = r#"
        for policy in Never OnFailure; do
          k run ${policy,,} --image=nginx --restart=$policy --dry-run=client -o json |
            jq '.spec.containers[0].livenessProbe =
              {tcpSocket: {port: 81}, initialDelaySeconds: 20, periodSeconds: 1, failureThreshold: 1}' |
            k create -f - >/dev/null
        done
        sleep 36
        k get pods -o jsonpath='{range .items[*]}{.metadata.name} {.status.phase} {..restartCount}{"\n"}{end}'"#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r"
    never Succeeded 0
    onfailure Running 1
    ");
}

#[test]
fn a_node_port_is_refused_until_its_rule_is_there() {
    let script = r#"
        k run web --image=nginx --port=80 --expose >/dev/null; sleep 15
        k patch service web -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
        until curl -sm 5 -o /dev/null node-1:30080; do echo $?; sleep 0.01; done | sort -u"#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r"
    service/web patched
    7
    ");
}

#[test]
fn the_image_of_nginx_runs_other_commands_without_a_word() {
    let script = "
        k run once --image=nginx --restart=Never --env=A=b -- printenv A >/dev/null
        k run web --image=nginx >/dev/null; sleep 15
        k logs once; k logs web | head -1";
    insta::assert_snapshot!(sh(&mut cluster(), script), @r"
    b
    /docker-entrypoint.sh: Configuration complete; ready for start up
    ");
}

#[test]
fn simpleapp_answers_with_the_name_of_its_pod() {
    let script = "
        k run app --image=dgkanatsios/simpleapp >/dev/null; sleep 15
        k exec app -- wget -qO- localhost:8080";
    insta::assert_snapshot!(sh(&mut cluster(), script), @"Hello world from app and version 2.0");
}

#[test]
fn a_key_for_a_secret_comes_from_openssl() {
    insta::assert_snapshot!(sh(&mut cluster(), "ssh-keygen"), @r"
    podlab: ssh-keygen is not part of this simulation.
    ssh needs no key here. For a Secret, make one with openssl genrsa -out id_rsa.
    [exit 127]
    ");
}
