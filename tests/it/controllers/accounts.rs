//! Tests of ServiceAccount token Secrets.

use podlab_client::DeleteOptions;
use podlab_model::Kind;
use serde_json::json;

use super::harness::Harness;

#[test]
fn a_secret_for_an_account_gets_its_token_and_goes_with_it() {
    let mut harness = Harness::new(0);
    let secret = |name: &str, account: &str| {
        json!({"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/service-account-token",
            "metadata": {"name": name, "namespace": "default", "annotations": {"kubernetes.io/service-account.name": account}}})
    };
    harness.apply(
        json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "bot", "namespace": "default"}}),
    );
    harness.apply(secret("bot-token", "bot"));
    harness.apply(secret("lost-token", "lost"));
    harness.run(2);
    assert!(
        harness.get(Kind::Secret, "default", "lost-token").is_null(),
        "nobody has an account of that name"
    );
    let filled = harness.get(Kind::Secret, "default", "bot-token");
    assert_eq!(filled["data"]["namespace"], "ZGVmYXVsdA==");
    assert!(filled["data"]["token"].as_str().is_some_and(|token| token.len() > 100));
    let uid = &harness.get(Kind::ServiceAccount, "default", "bot")["metadata"]["uid"];
    assert_eq!(&filled["metadata"]["annotations"]["kubernetes.io/service-account.uid"], uid);
    harness.delete(Kind::ServiceAccount, "default", "bot", DeleteOptions::default()).unwrap();
    harness.run(2);
    assert!(harness.get(Kind::Secret, "default", "bot-token").is_null());
}
