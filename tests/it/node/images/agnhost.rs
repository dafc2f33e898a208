//! agnhost, used as Kubernetes' conformance tests use it.

use super::{AGNHOST, Transcript};

#[test]
fn mounttest_reports_on_volumes() {
    let mut run = Transcript::new();
    let mount = "volumeMounts: [{name: v, mountPath: /v}]";
    let flags =
        "--fs_type=/v, --new_file_0666=/v/f, --file_perm=/v/f, --file_mode=/v, --file_owner=/v/f";
    run.pod(
        "memory",
        &format!("{AGNHOST}, {mount}, args: [mounttest, {flags}]"),
        "volumes: [{name: v, emptyDir: {medium: Memory}}], securityContext: {runAsUser: 1001, fsGroup: 123}",
    );
    let flags =
        "--file_content_in_loop=/v/key, --break_on_expected_content=false, --retry_time=120";
    run.pod(
        "late",
        &format!("{AGNHOST}, {mount}, args: [mounttest, {flags}]"),
        "volumes: [{name: v, configMap: {name: late, optional: true}}]",
    );
    run.wait(10);
    run.kubectl("logs memory");
    run.kubectl("logs late --tail=1");
    run.kubectl("create configmap late --from-literal=key=value");
    run.shell(
        "late",
        r#"/agnhost mounttest --new_file_0644=/v/f
        /agnhost-2 entrypoint-tester override arguments
        /agnhost dns-suffix; /agnhost dns-server-list; /agnhost etc-hosts | head -1
        /agnhost logs-generator --log-lines-total 3 --run-duration 1s 2>&1 | cut -d] -f2
        /agnhost audit-proxy"#,
    );
    run.wait(125);
    run.kubectl("logs late --tail=1");
    run.states();
    insta::assert_snapshot!(run.text);
}

#[test]
fn servers_are_reached_by_tcp_udp_and_host_port() {
    let mut run = Transcript::new();
    let ports = "ports: [{containerPort: 8080, hostPort: 54323}, {containerPort: 8081, hostPort: 54323, protocol: UDP}]";
    run.pod("web", &format!("{AGNHOST}, args: [netexec], {ports}"), "nodeName: node-1");
    let env = "env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}, {name: SERVE_PORT_81, value: foo}]";
    run.pod(
        "client",
        &format!("{AGNHOST}, args: [porter, --json-response], {env}"),
        "nodeName: node-1",
    );
    run.pod("relay", "image: alpine/socat, args: ['TCP-LISTEN:80,fork', 'TCP:web:80']", "");
    run.kubectl("expose pod web --port=80 --target-port=8080 --protocol=TCP");
    run.kubectl("expose pod web --name=udp --port=90 --target-port=8081 --protocol=UDP");
    run.wait(15);
    run.shell("client", r#"echo hostName | nc -v -t -w 2 web 80
        echo hostName | nc -u -w 2 udp 90
        printf 'GET /hostname HTTP/1.0\r\n\r\n' | nc web 80
        curl -s $NODE:54323/hostname; echo; echo echo hello | nc -u -w 2 $NODE 54323
        curl -s 'web/dial?request=hostname&protocol=udp&host=udp&port=90&tries=2'
        curl -s 'web/dial?request=hostname&host=localhost&port=8080'
        curl -s 'web/dial?request=hostname&host=localhost&port=1'
        wget -qO- --post-data 'cmd=echo+hi;exit+3' web/shell
        curl -s -H Host:shop 'web/header?key=Host'
        wget -qO- 'web/redirect?location=%2Fecho%3Fmsg=moved'; curl -sL 'web/redirect?location=http://localhost:81/'
        wget -qO- --post-data x localhost:81
        wget --spider web
        /agnhost connect web:80 && /agnhost connect --timeout=1s localhost:1
        dig +notcp +noall +answer +search web A; dig +tcp +noall +answer +search nosuch A
        /agnhost test-webserver & sleep 1; echo OK > /tmp/r; curl -sL localhost/tmp; curl -s localhost/tmp/r; kill $!
        /agnhost nettest & sleep 1; curl -sd '{"Source":"prestop"}' localhost:8080/write; curl -s localhost:8080/read; kill $!"#);
    run.shell("relay", r#"wget -qO- localhost/echo?msg=relayed"#);
    run.kubectl("logs web --tail=1");
    insta::assert_snapshot!(run.text);
}

#[test]
fn the_guestbook_replicates() {
    let mut run = Transcript::new();
    run.pod("agnhost-primary", &format!("{AGNHOST}, args: [guestbook, --http-port, '6379']"), "");
    run.pod(
        "agnhost-replica",
        &format!("{AGNHOST}, args: [guestbook, --replicaof, agnhost-primary, --http-port, '6379']"),
        "",
    );
    run.pod("frontend", &format!("{AGNHOST}, args: [guestbook, --backend-port, '6379']"), "");
    run.kubectl("expose pod agnhost-primary --port=6379");
    run.kubectl("expose pod agnhost-replica --port=6379");
    run.wait(20);
    run.shell(
        "frontend",
        r#"curl -s 'localhost/guestbook?cmd=set&key=messages&value=TestEntry'
        curl -s 'localhost/guestbook?cmd=get&key=messages'"#,
    );
    insta::assert_snapshot!(run.text);
}

#[test]
fn webhooks_deny_mutate_and_convert() {
    let mut run = Transcript::new();
    run.pod("hook", &format!("{AGNHOST}, args: [webhook, --port=8444], readinessProbe: {{httpGet: {{scheme: HTTPS, port: 8444, path: /readyz}}}}"), "");
    run.pod("convert", &format!("{AGNHOST}, args: [crd-conversion-webhook, --port=80]"), "");
    run.kubectl("expose pod hook --port=443 --target-port=8444");
    run.wait(25);
    for (kind, path) in [("Validating", "/configmaps"), ("Mutating", "/mutating-configmaps")] {
        run.apply(&format!(
            "apiVersion: admissionregistration.k8s.io/v1\nkind: {kind}WebhookConfiguration\nmetadata: {{name: e2e}}\n\
             webhooks: [{{name: e2e.example.com, sideEffects: None, admissionReviewVersions: [v1], \
             clientConfig: {{service: {{namespace: default, name: hook, path: {path}}}}}, \
             rules: [{{operations: ['*'], apiGroups: [''], apiVersions: [v1], resources: [configmaps]}}]}}]\n"
        ));
    }
    run.wait(2);
    run.kubectl("create configmap a --from-literal=webhook-e2e-test=webhook-disallow");
    run.kubectl("create configmap b --from-literal=webhook-e2e-test=webhook-nondeletable");
    run.kubectl("delete configmap b");
    run.kubectl("create configmap c --from-literal=mutation-start=yes -o jsonpath={.data}");
    let review = serde_json::json!({"apiVersion": "apiextensions.k8s.io/v1", "request": {"uid": "1",
        "desiredAPIVersion": "stable.example.com/v2", "objects": [{"apiVersion": "stable.example.com/v1", "hostPort": "a:1"}]}});
    run.shell("convert", &format!("curl -s -d '{review}' localhost/crdconvert"));
    insta::assert_snapshot!(run.text);
}
