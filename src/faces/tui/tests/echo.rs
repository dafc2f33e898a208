//! The picture shows where the learner's request has gone, and which Pods a selector matches.

use podlab_engine::SimDuration;

use super::LARGE;
use super::learner::Learner;
use super::subject::{LARGE_PANE, assert_drawn, drawn};

#[test]
fn a_request_goes_through_the_service_to_the_pod_that_has_answered() {
    let mut learner = Learner::at("first-service", LARGE);
    learner.run("kubectl exec visitor -- curl -s shop");
    assert_drawn(&learner, LARGE_PANE, &["Your request to shop: no address found"], &[]);

    learner.run("kubectl apply -f shop-service.yaml; sleep 35");
    for _ in 0..4 {
        learner.run("clear; kubectl exec visitor -- curl -s shop");
        assert_drawn(&learner, LARGE_PANE, &["through Service shop", "HTTP 200"], &[]);

        let shown = drawn(&learner, LARGE_PANE);
        let (sentence, _) = shown.rsplit_once(": HTTP").unwrap();
        let suffix = &sentence[sentence.len() - 5..];
        assert!(learner.panes().shell.contains(suffix), "{}", learner.screen());
    }

    learner.wait(SimDuration::from_secs(15));
    assert_drawn(&learner, LARGE_PANE, &[], &["Your request"]);
}

#[test]
fn a_forwarded_request_goes_straight_to_its_pod() {
    let mut learner = Learner::at("first-pod", LARGE);
    learner.run("kubectl run shop --image=podlab/shop:1; sleep 9");
    learner.run("kubectl port-forward shop 8080 >/dev/null & sleep 1");
    learner.run("curl localhost:8080");
    assert_drawn(&learner, LARGE_PANE, &["▸[● shop", "port-forward to shop: HTTP 200"], &[]);
}

#[test]
fn a_selector_marks_its_pods_until_the_next_command() {
    let mut learner = Learner::in_lesson_like("empty-sandbox", LARGE);
    learner.run("for name in a b c; do kubectl run $name --image=nginx; done; sleep 20");
    learner.run("kubectl get pods -l 'run!=b' | wc -l");
    let shown = drawn(&learner, LARGE_PANE);
    assert_eq!(shown.matches("run!=b]").count(), 2, "{shown}");
    assert!(shown.contains("The selector run!=b matches 2 Pods."), "{shown}");

    learner.run("kubectl get pods --selector=run=a -n kube-system");
    assert_drawn(&learner, LARGE_PANE, &["matches no Pod"], &["run=a]"]);

    for other in ["kubectl get nodes -l run=a", "kubectl get pods -l 'a b c'", "ls -l pods"] {
        learner.run(other);
        assert_drawn(&learner, LARGE_PANE, &[], &["selector"]);
    }
}
