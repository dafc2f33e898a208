//! The forms of request and response bodies.

use super::ServedCluster;
use super::socket::Socket;
use crate::harness::{Judge, needs, real, slow};

const CONFIG_MAPS: &str = "/api/v1/namespaces/default/configmaps";

#[test]
fn strict_validation_reports_in_the_order_of_the_document() {
    let served = ServedCluster::start("kubectl".into());
    let assert_error = |method, name, type_, body: &str, wanted: &str| {
        let path = format!("{CONFIG_MAPS}{name}?fieldValidation=Strict&fieldManager=test");
        let text =
            Socket::open(&served).request(&served, method, &path, type_, body.as_bytes()).text();
        assert!(text.replace("\\\"", "'").contains(wanted), "{text}");
    };
    let json = r#"{"data":{},"z":1,"data":{},"a":1}"#;
    let errors = "unknown field 'z', duplicate field 'data', unknown field 'a'";
    assert_error("POST", "", "application/json", json, errors);
    assert_error(
        "PATCH",
        "/kube-root-ca.crt",
        "application/merge-patch+json",
        json,
        "duplicate field 'data'",
    );
    let yaml = "\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  k: a\n  k: b";
    assert_error("POST", "", "application/yaml", yaml, "line 7: key 'k' already set in map");
    assert_error(
        "PATCH",
        "/a",
        "application/apply-patch+yaml",
        yaml,
        "line 7: key 'k' already set in map",
    );
}

#[test]
fn json_is_indented_for_people() {
    let served = ServedCluster::start("kubectl".into());
    let get =
        |path: &str, agent| Socket::open(&served).request_with(&served, "GET", path, agent).text();
    let missing = get(&format!("{CONFIG_MAPS}/a"), "User-Agent: curl/8");
    assert!(
        missing.starts_with(
            "{\n  \"kind\": \"Status\",\n  \"apiVersion\": \"v1\",\n  \"metadata\": {},\n"
        ),
        "{missing}"
    );
    assert!(missing.contains(r#""message": "configmaps \"a\" not found","#), "{missing}");
    assert!(get("/api?pretty=true", "User-Agent: other").starts_with("{\n"));
    assert!(get("/api?pretty=false", "User-Agent: curl/8").starts_with("{\""));
}

#[needs(kubectl)]
#[test]
fn a_scale_has_a_table_and_a_review_has_none() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    served.run_ok("create deployment web --image=nginx:1.27 --replicas=2");
    served.run_until(
        "get deploy web --subresource=scale",
        "NAME   DESIRED   AVAILABLE   AGE\nweb    2         2 ",
    );
    let path = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
    let accept = "Accept: application/json;as=Table;v=v1;g=meta.k8s.io";
    assert_eq!(Socket::open(&served).request_with(&served, "POST", path, accept).code, 406);
}

#[slow(kubectl)]
#[test]
fn logs_and_commands_come_over_the_oldest_websocket_protocols() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    served.run_ok("run a --image=busybox:1.36 -- sh -c 'echo alive; sleep 999'");
    served.run_until("logs a", "alive");
    // Each reader waits for its timeout, so they wait together.
    for (path, protocol, frame) in [
        ("log", "binary.k8s.io", &b"\x82\x06alive\n"[..]),
        ("log", "base64.binary.k8s.io", b"\x81\x08YWxpdmUK"),
        ("exec?command=hostname&stdout=1", "channel.k8s.io", b"\x82\x03\x01a\n"),
        (
            "exec?command=hostname&stdout=1",
            "v4.channel.k8s.io",
            b"\x82\x03\x01a\n\x82\x23\x03{\"metadata\":{},\"status\":\"Success\"}",
        ),
    ] {
        let mut socket = Socket::open(&served);
        let head = format!(
            "GET /api/v1/namespaces/default/pods/a/{path} HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {}\r\n\
             Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n\
             Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Protocol: {protocol}\r\n\r\n",
            served.identity.token
        );
        assert!(socket.send(head.as_bytes()));

        let normal_close = b"\x88\x02\x03\xe8";
        let bytes = socket.read_until(normal_close);
        assert!(
            bytes.ends_with(&[b"\r\n\r\n", frame, normal_close].concat()),
            "{}",
            bytes.escape_ascii()
        );
    }
}

#[needs(kubectl)]
#[test]
fn a_body_without_a_version_has_that_of_the_path() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    let event = r#"{"metadata": {"name": "e"}, "regarding": {"name": "web"}, "note": "first"}"#;
    let create = "create --raw /apis/events.k8s.io/v1/namespaces/default/events -f -";
    assert_eq!(served.run_with_stdin(create, event).code, 0);
    served.run_ok(r#"patch events.v1.events.k8s.io e -p '{"note": "second"}'"#);
    assert_eq!(
        served.run("get event e -o 'jsonpath={.involvedObject.name} {.message}'").out,
        "web second"
    );
}

#[needs(kubectl)]
#[test]
fn kubectl_computes_ages_in_a_cluster_that_is_ahead_of_its_clock() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    served.skip(30);
    served.run_ok("run web --image=nginx:1.27");
    served.skip(130);
    for line in ["describe pod web", "events --for pod/web"] {
        let output = served.run(line).out;
        let scheduled = output.lines().find(|line| line.contains("Successfully assigned"));
        assert!(
            scheduled.is_some_and(|line| line.contains("2m")) && !output.contains("<invalid>"),
            "{output}"
        );
    }
}

#[test]
fn a_binding_may_name_its_pod_in_the_body() {
    let served = ServedCluster::start("kubectl".into());
    let post = |plural, body: &str| {
        let path = format!("/api/v1/namespaces/default/{plural}");
        Socket::open(&served).request(&served, "POST", &path, "application/json", body.as_bytes())
    };

    let pod = r#"{"metadata": {"name": "a"},
        "spec": {"schedulerName": "mine", "containers": [{"name": "a", "image": "nginx"}]}}"#;
    assert_eq!(post("pods", pod).code, 201);

    let bound = post("bindings", r#"{"metadata": {"name": "a"}, "target": {"name": "node-2"}}"#);
    assert_eq!(bound.code, 201, "{}", bound.text());
    assert_eq!(served.run_builtin("get pod a -o jsonpath={.spec.nodeName}").out, "node-2");
}
