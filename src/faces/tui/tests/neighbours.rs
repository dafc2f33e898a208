//! Values near those of a lesson's solution: each passes, or the screen explains its own obstacle.

use podlab_engine::SimDuration;
use podlab_scenario::Unmet;
use podlab_test_macros::slow;

use super::LARGE;
use super::learner::Learner;
use End::{Mistake, Part, Solved, Surge};

const SETTLING_TIME: SimDuration = SimDuration::from_secs(45);

/// How a neighbour of a solution has to end.
#[derive(Clone, Copy, Debug)]
enum End {
    Solved,
    /// The blocked rollout of this Deployment is explained without a hint.
    Surge(&'static str),
    /// The goal's part with this index is named as unmet.
    Part(usize),
    /// The lesson recognises the wrong answer with this name, and warns about it.
    Mistake(&'static str),
}

fn assert_end(learner: &mut Learner, step: usize, end: End, case: &str) {
    learner.wait(SETTLING_TIME);

    let panes = learner.panes();
    let state = learner.session().lesson();
    let is_as_expected = match end {
        Solved => state.current() > step,
        Surge(name) => {
            let story = Vec::from_iter(panes.story.split_whitespace()).join(" ");
            story.contains(&format!("extra {name} Pod")) && story.contains("maxUnavailable")
        }
        Mistake(name) => {
            state.mistakes().any(|(wrong, _)| wrong.name == name) && panes.story.contains('▲')
        }
        Part(index) => {
            state.unmet(step) == Some(Unmet::Part(index)) && panes.task.contains("Not yet")
        }
    };
    assert!(is_as_expected, "{case}: expected {end:?}\n{}", panes.screen);
}

/// `way` are the lines that lead to the step, and `{}` in `command` stands for each value.
fn assert_ends(lesson: &str, way: &[&str], command: &str, cases: &[(&str, End)]) {
    for (value, end) in cases {
        let mut learner = Learner::at(lesson, LARGE);
        for line in way {
            learner.follow(line, &mut |_, _| {});
        }
        learner.go_on(&mut |_, _| {});
        learner.wait(SimDuration::from_secs(5));

        let step = learner.session().lesson().current();
        learner.run(&command.replace("{}", value));
        assert_end(&mut learner, step, *end, value);
    }
}

/// Follows the first solution with a text replaced, to the end of the first step that uses it.
fn assert_variations(lesson: &str, cases: &[(&str, &str, End)]) {
    for (original, replacement, end) in cases {
        let mut learner = Learner::at(lesson, LARGE);
        let lines = learner.session().lesson().scenario().spec().solutions[0].run.clone();
        let first = lines.iter().position(|line| line.contains(original)).expect(original);
        for line in &lines[..first] {
            learner.follow(line, &mut |_, _| {});
        }
        learner.go_on(&mut |_, _| {});
        if learner.session().lesson().shown_question().is_some() {
            learner.leave_step();
        }

        let step = learner.session().lesson().current();
        for line in lines[first..].iter().take_while(|line| !line.starts_with("wait-goal")) {
            // It would wait forever for a blocked rollout.
            let line = if line.contains("rollout status") { "wait 20s" } else { line };
            learner.run(&line.replace(original, replacement));
        }
        assert_end(&mut learner, step, *end, replacement);
    }
}

#[slow]
#[test]
fn each_request_for_web_passes_or_is_explained() {
    let too_large = Mistake("still-too-large");
    let cases = [("500m", Solved), ("501m", too_large), ("2", too_large), ("0", Part(4))];
    assert_ends("pending-cpu", &[], "kubectl set resources deploy web --requests=cpu={}", &cases);
}

#[slow]
#[test]
fn each_request_for_reports_passes_or_is_explained() {
    let surge = Surge("reports");
    let cases = [("500m", Solved), ("501m", surge), ("1000m", surge), ("2", Part(1))];
    assert_ends(
        "pending-cpu",
        &[],
        "kubectl set resources deploy reports --requests=cpu={}",
        &cases,
    );
}

#[slow]
#[test]
fn each_request_within_the_quota_passes_or_is_explained() {
    let way = ["kubectl create quota small --hard=pods=2 -n trial", "wait-goal 10s"];
    let command = "kubectl set resources deploy -n team --requests=cpu={}";
    let cases = [("100m web", Solved), ("250m --all", Surge("batch"))];
    assert_ends("quota", &way, command, &cases);
}

#[slow]
#[test]
fn variations_of_the_first_pod() {
    let cases = [
        (
            "run shop --image=podlab/shop:1",
            "run shop --image=podlab/shop:9",
            Mistake("mistyped-image"),
        ),
        ("run shop", "run store", Part(0)),
        ("8080/tea", "8080/coffee", Part(0)),
        ("touch /tmp/hi", "touch /tmp/hello", Part(2)),
    ];
    assert_variations("first-pod", &cases);
}

#[slow]
#[test]
fn variations_of_the_first_manifest() {
    let cases = [
        ("    app: shop\n", "    app: \"shop\"\n    team: tea\n", Solved),
        ("    app: stock\n", "    app: shop\n", Part(1)),
        ("podlab/stock:1", "podlab/shop:1", Part(2)),
    ];
    assert_variations("first-manifest", &cases);
}

#[slow]
#[test]
fn variations_of_the_first_deployment() {
    let cases = [
        ("replicas: 3", "replicas: 2", Part(0)),
        ("replicas: 3", "replicas: 4", Part(0)),
        ("app: stock", "app: stocks", Mistake("wrong-stock-selector")),
    ];
    assert_variations("first-deployment", &cases);
}

#[slow]
#[test]
fn variations_of_the_first_service() {
    let cases = [
        ("app: stock", "app: stocks", Part(1)),
        ("targetPort: 9000", "targetPort: 9001", Mistake("copied-target-port")),
        ("port: 80\n", "port: 9000\n", Mistake("wrong-port")),
    ];
    assert_variations("first-service", &cases);
}

#[slow]
#[test]
fn variations_of_the_first_config() {
    let cases = [
        ("  name: shop-config\n", "  name: shopconfig\n", Part(0)),
        ("CURRENCY: EUR", "CURRENCY: eur", Part(0)),
        ("CURRENCY: EUR", "CURRENCY: \"EUR\"", Solved),
    ];
    assert_variations("first-config", &cases);
}

#[slow]
#[test]
fn variations_of_the_first_volume() {
    let cases = [
        ("claimName: orders", "claimName: order", Part(0)),
        ("mountPath: /data", "mountPath: /data/", Solved),
        ("mountPath: /data", "mountPath: /var/data", Part(1)),
        ("storage: 1Gi", "storage: 500Mi", Solved),
    ];
    assert_variations("first-volume", &cases);
}

#[slow]
#[test]
fn variations_of_the_first_rollout() {
    let cases = [
        ("periodSeconds: 2", "periodSeconds: 1", Solved),
        ("port: 8080", "port: 80", Mistake("copied-port")),
        ("podlab/stock:2", "podlab/stock:1", Part(0)),
    ];
    assert_variations("first-rollout", &cases);
}

#[slow]
#[test]
fn variations_of_the_capstone() {
    let cases = [
        ("replicas: 2", "replicas: 3", Solved),
        ("mountPath: /data", "mountPath: /var/data", Part(6)),
    ];
    assert_variations("capstone-guestbook", &cases);
}

#[slow]
#[test]
fn variations_of_the_signal_handler() {
    let cases = [
        ("' TERM", "' TERM INT", Solved),
        ("exit 0", "exit 1", Part(0)),
        ("exit 0", "sleep 6; exit 0", Part(2)),
        ("sleep 25 & wait $!", "sleep 25 & wait", Solved),
    ];
    assert_variations("sigterm", &cases);
}

#[slow]
#[test]
fn variations_of_the_service() {
    let cases = [
        ("--port=80", "--port=81", Part(1)),
        ("--target-port=8080", "--target-port=8081", Part(3)),
        ("--port=80", "--port=80 --type=NodePort", Solved),
    ];
    assert_variations("service", &cases);
}

#[slow]
#[test]
fn variations_of_the_volume() {
    let cases = [
        ("/tmp/photo", "/tmp/foto", Part(0)),
        (r#""claimName":"uploads""#, r#""claimName":"upload""#, Part(1)),
        ("> /data/photo", "> /tmp/photo", Part(3)),
    ];
    assert_variations("volume", &cases);
}

#[slow]
#[test]
fn variations_of_the_master_failures() {
    let cases = [
        ("NodeDown master-1", "NodeDown master-2", Part(1)),
        ("--replicas=3", "--replicas=4", Part(4)),
        ("NodeDown master-2", "NodeDown master-3", Part(2)),
    ];
    assert_variations("ha-masters", &cases);
}
