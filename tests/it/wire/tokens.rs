//! The port accepts only the tokens of its own run, although the cluster's key follows from the seed.

use serde_json::{Value, json};

use super::ServedCluster;
use super::socket::Socket;
use crate::harness::slow;

const ACCOUNT: &str = "/api/v1/namespaces/default/serviceaccounts/default";

fn post(served: &ServedCluster, path: &str, body: &Value) -> Value {
    let body = body.to_string();
    let reply =
        Socket::open(served).request(served, "POST", path, "application/json", body.as_bytes());
    assert_eq!(reply.code, 201, "{}", reply.text());
    serde_json::from_slice(&reply.body).unwrap()
}

fn requested_token(served: &ServedCluster) -> String {
    let request =
        json!({"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": {}});
    let response = post(served, &format!("{ACCOUNT}/token"), &request);
    response["status"]["token"].as_str().unwrap().to_owned()
}

fn is_accepted_at_port(served: &ServedCluster, token: &str) -> bool {
    let mut socket = Socket::open(served);
    let request = format!("GET /api HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {token}\r\n\r\n");
    assert!(socket.send(request.as_bytes()));
    let reply = socket.read_reply();
    assert!([200, 401].contains(&reply.code), "{reply:?}");
    reply.code == 200
}

fn is_accepted_in_cluster(served: &ServedCluster, token: &str) -> bool {
    let review = json!({
        "apiVersion": "authentication.k8s.io/v1",
        "kind": "TokenReview",
        "spec": {"token": token},
    });
    post(served, "/apis/authentication.k8s.io/v1/tokenreviews", &review)["status"]["authenticated"]
        == true
}

#[slow]
#[test]
fn a_token_is_accepted_only_by_the_run_that_issued_it() {
    let [one, other] = [(); 2].map(|()| ServedCluster::start("kubectl".into()));
    let token = requested_token(&one);
    let others = requested_token(&other);

    assert!(is_accepted_at_port(&one, &token) && is_accepted_at_port(&other, &others));
    assert!(is_accepted_in_cluster(&one, &token));
    assert!(!is_accepted_at_port(&other, &token));
    assert!(!is_accepted_at_port(&other, &one.identity.token));
}

#[slow]
#[test]
fn a_token_that_a_scenario_could_contain_is_refused() {
    let served = ServedCluster::start("kubectl".into());
    let secret = json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "bootstrap-token-abcdef"},
        "type": "bootstrap.kubernetes.io/token",
        "stringData": {
            "token-id": "abcdef",
            "token-secret": "0123456789abcdef",
            "usage-bootstrap-authentication": "true",
        },
    });
    post(&served, "/api/v1/namespaces/kube-system/secrets", &secret);

    assert!(!is_accepted_at_port(&served, "abcdef.0123456789abcdef"));
}
