//! What probes run, and where they connect.

use super::{apply, cluster_with};
use crate::harness::{assert_output, booted, kubectl_with_stdin};

const READY: &str = "get pod app -o jsonpath=ready={..containerStatuses[0].ready}";

/// A Pod whose server listens on `address`.
fn server(address: &str, probe: &str, has_host_network: bool) -> String {
    format!(
        "apiVersion: v1
kind: Pod
metadata: {{name: app}}
spec:
  hostNetwork: {has_host_network}
  containers:
  - name: app
    image: busybox
    command: [httpd, -f, -h, /etc, -p, '{address}']
    env: [{{name: FILE, value: /etc/passwd}}]
    readinessProbe: {probe}"
    )
}

#[test]
fn variables_are_expanded_in_a_command() {
    let pod = server("8080", "{exec: {command: [cat, $(FILE)]}}", false);
    assert_output(&mut cluster_with(&pod), READY, &["ready=true"]);
}

#[test]
fn the_loopback_address_is_that_of_the_node() {
    let http = "{httpGet: {host: 127.0.0.1, port: 8080, path: /passwd}}";
    let tcp = "{tcpSocket: {host: localhost, port: 8080}}";

    for probe in [http, tcp] {
        let on_node = &mut cluster_with(&server("127.0.0.1:8080", probe, true));
        assert_output(on_node, READY, &["ready=true"]);

        let ordinary = &mut cluster_with(&server("8080", probe, false));
        assert_output(ordinary, READY, &["ready=false"]);
        assert_output(ordinary, "describe pod app", &[":8080: connect: connection refused"]);

        // Another Pod's server on the node answers for it.
        let other = server("127.0.0.1:8080", probe, true).replace("{name: app}", "{name: other}");
        apply(ordinary, &other);
        assert_output(ordinary, READY, &["ready=true"]);
    }
}

#[test]
fn a_host_name_is_named_as_not_modelled() {
    let pod = server("8080", "{tcpSocket: {host: db.example, port: 8080}}", false);
    let output = kubectl_with_stdin(&mut booted(1, 1, 25), "apply -f -", Some(&pod));
    assert!(output.contains("tcpSocket.host is not modelled"), "{output}");
}
