//! Images that the catalogue does not list: those of mirrors, and stand-ins.

use insta::assert_snapshot;

use super::killercoda::two_nodes;
use super::sh;

#[test]
fn an_image_of_a_mirror_is_that_image_with_its_tags() {
    let script = "
        k run web --image public.ecr.aws/nginx/nginx:1.27
        k run exits --image mirror.gcr.io/busybox --restart Never -- sh -c 'exit 3'
        k run typo --image public.ecr.aws/docker/library/nginx:lates
        sleep 20
        k exec web -- nginx -v
        k get pod exits -o jsonpath='{..exitCode} {.status..image}'; echo
        k get events --field-selector involvedObject.name=typo | grep -om1 'nginx:lates: not found'";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    pod/web created
    pod/exits created
    pod/typo created
    nginx version: nginx/1.27.5
    3 mirror.gcr.io/busybox:latest
    nginx:lates: not found
    ");
}

#[test]
fn a_stand_in_runs_a_shell_command_and_takes_the_place_of_what_it_lacks() {
    let script = "
        run() { k run $1 --image acme/shop:1 --restart Never $3 --command -- sh -c \"$2\" >/dev/null; }
        run exits 'echo leaving; exit 3'
        run serves 'echo starting; exec shop-server' --port=8080
        run foreign 'cd /app && ./migrate'
        sleep 20; k get pods --no-headers | awk '{print $1, $3}'
        k logs exits; k logs serves | head -1
        curl -s $(k get pod serves -o jsonpath={.status.podIP}):8080
        k exec serves -- sh -c shop-cli";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    exits Error
    foreign Completed
    serves Running
    leaving
    starting
    podlab placeholder for acme/shop:1 in serves
    podlab: shop-cli cannot run here, although the real image may have it.
    command terminated with exit code 127
    [exit 127]
    ");
}

#[test]
fn a_stand_in_answers_on_the_port_of_its_service_unless_it_declares_another() {
    let script = "
        k run any --image acme/shop:1; k run declared --image acme/shop:1 --port 8080
        for pod in any declared; do k expose pod $pod --port 80 --target-port 3000; done; sleep 20
        for pod in any declared; do curl -s $(k get svc $pod -o jsonpath={.spec.clusterIP}); done";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    pod/any created
    pod/declared created
    service/any exposed
    service/declared exposed
    podlab placeholder for acme/shop:1 in any
    [exit 7]
    ");
}
