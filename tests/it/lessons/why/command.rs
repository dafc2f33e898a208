//! `podlab why`, and the word `why` in a script.

use insta::assert_snapshot;
use serde_json::Value;

use crate::harness::{isolated, program, slow};

/// The exit code, and both streams.
fn podlab(arguments: &[&str]) -> (i32, String) {
    let output = isolated(program()).args(arguments).output().unwrap();
    let text = [output.stdout, output.stderr].concat();
    (output.status.code().unwrap(), String::from_utf8(text).unwrap())
}

#[test]
fn the_answer_has_the_problem_its_root_a_tried_cure_and_the_history() {
    let (code, text) = podlab(&["why", "--in", "hello-pod", "pod/greeter"]);
    assert_snapshot!(text, @r#"
    pod/greeter  CrashLoopBackOff
    The container greeter does its work and ends with exit code 0. But its restartPolicy is Always, so the kubelet starts it again: 2 times so far.
    - From the end of the log of greeter: Good morning

    Where it comes from
    pod/greeter has spec.restartPolicy: "Always"
      It has been like this since the scenario began.

    How to fix it
    - If it is meant to run once, set restartPolicy to OnFailure or Never.
      Tried in a copy of the cluster: the problem is gone after 4s.
      kubectl get pod/greeter -o json | jq '.spec.restartPolicy = "OnFailure"' | kubectl replace --force -f -
    - If it is meant to keep running, give it a command that stays in the foreground. For work that ends, use a Job.

    What Kubernetes says
    - CrashLoopBackOff: back-off 20s restarting failed container=greeter pod=greeter_default(60404187-6b4f-47e8-8117-d86964386a38)

    What led to this, newest first
     -0:15.952  the kubelet on node-2 reports a new status for it
     -0:17.613  the kubelet on node-2 sees a container exit in it: exit code 0 (Completed)
     -0:17.613  the kubelet on node-2 starts its container greeter: busybox:1.36
     -0:28.619  and 2 times before that
     -0:29.995  the kubelet on node-2 syncs it
     -0:29.999  the scheduler binds it to node-2
     -0:30.002  kubectl creates it
     -0:30.004  the manifests of this scenario are applied
    The scenario's setup started all this.
    "#);
    assert_eq!(code, 1);

    let in_script = podlab(&["sh", "--in", "hello-pod", "-c", "why greeter | sed -n 2p"]);
    assert_eq!(in_script, (0, format!("{}\n", text.lines().nth(1).unwrap())));
}

#[test]
fn a_command_of_the_timeline_was_not_typed_at_the_prompt() {
    let (_, text) = podlab(&["why", "--in", "typos", "--at", "10s", "deploy", "web"]);
    assert!(text.contains("The scenario's timeline did that at 0:00: kubectl create"), "{text}");
    assert!(text.ends_with("The scenario's timeline started all this.\n"), "{text}");
}

#[slow]
#[test]
fn a_command_of_dcim_is_named_as_the_root() {
    let why = |lesson: &str, script: &str| {
        let mut command = isolated(program());
        command.env("PODLAB_SIZE", "small").args(["sh", "--in", lesson, "-c", script]);
        let text = String::from_utf8(command.output().unwrap().stdout).unwrap();
        text.lines()
            .skip_while(|line| !line.starts_with("The root cause"))
            .take(2)
            .collect::<Vec<_>>()
            .join("\n")
    };

    assert_snapshot!(why("patch-tuesday", "dcim power off uplink; sleep 70; why node r1-1"), @"
    The root cause: dcim runs: power off uplink
      You did that at 0:00.
    ");
    assert_snapshot!(why("everything-unknown", "sleep 70; why node r1-1"), @"
    The root cause: dcim runs: power off uplink
      The scenario's timeline did that at 0:01: dcim power off uplink
    ");
}

#[test]
fn the_answer_as_json() {
    let (code, text) = podlab(&["why", "--in", "pending-cpu", "deploy/web", "-o", "json"]);
    let mut answer: Value = serde_json::from_str(&text).unwrap();
    answer["history"].as_array_mut().unwrap().truncate(1);
    assert_snapshot!(serde_json::to_string_pretty(&answer).unwrap(), @r#"
    {
      "chain": [
        {
          "namespace": "default",
          "reason": "workload-short",
          "subject": "deployment/web",
          "text": "deployment/web has 0 of 1 Pod ready.",
          "values": {
            "object": "deployment/web",
            "ready": 0,
            "wanted": 1
          }
        },
        {
          "namespace": "default",
          "reason": "pod-requests-too-much",
          "subject": "pod/web-bf8d8c599-chlvf",
          "text": "The Pod is Pending: it requests 1 cpu. Of the eligible nodes, node-1 has the most unreserved cpu, but only 500m.",
          "values": {
            "free": "500m",
            "node": "node-1",
            "resource": "cpu",
            "wanted": "1"
          }
        }
      ],
      "health": "unwell",
      "history": [
        {
          "seconds": -29.983143,
          "text": "kube-controller-manager update status deployments/default/web"
        }
      ],
      "namespace": "default",
      "notes": [
        {
          "reason": "room-taken-by",
          "text": "On those nodes, deployment/reports has requested 4500m cpu.",
          "values": {
            "amount": "4500m",
            "owner": "deployment/reports",
            "pods": 3,
            "resource": "cpu"
          }
        },
        {
          "reason": "scheduler-says",
          "text": "The scheduler says: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 Insufficient cpu.",
          "values": {
            "message": "0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 Insufficient cpu."
          }
        }
      ],
      "problem": "pod/web-bf8d8c599-chlvf: The Pod is Pending: it requests 1 cpu. Of the eligible nodes, node-1 has the most unreserved cpu, but only 500m. deployment/web has 0 of 1 Pod ready.",
      "remedies": [
        {
          "command": "kubectl set resources deployment/web -c web --requests=cpu=500m",
          "givesUp": null,
          "reason": "request-less",
          "text": "Request 500m cpu, if that is enough for the program.",
          "trial": {
            "outcome": "cured",
            "seconds": 4
          },
          "values": {
            "amount": "500m",
            "resource": "cpu"
          }
        }
      ],
      "root": {
        "kind": "field",
        "object": "deployment/web",
        "origin": "scenario",
        "path": ".spec.template.spec.containers[0].resources.requests.cpu",
        "seconds": -30.003557,
        "text": "deployment/web has spec.template.spec.containers[0].resources.requests.cpu: \"1\"",
        "value": "1"
      },
      "subject": "deployment/web"
    }
    "#);
    assert_eq!(code, 1);
}

#[slow]
#[test]
fn what_is_healthy_says_so_and_bad_input_is_refused() {
    let mut transcript = String::new();
    for question in [
        &["node/node-1"][..],
        &["pod/greter"],
        &["thing/x"],
        &["pod/greeter", "--from", "outside"],
        &["--after", "kubectl get nothing", "pod/greeter"],
        &[],
    ] {
        let (code, text) = podlab(&[&["why", "--in", "hello-pod"], question].concat());
        let head = text.split("\n\n").next().unwrap().trim_end();
        transcript += &format!("$ why {}\n{head}\n[exit {code}]\n", question.join(" "));
    }
    assert_snapshot!(transcript, @r#"
    $ why node/node-1
    node/node-1  healthy
    node-1 is Ready, and runs no Pod.
    [exit 0]
    $ why pod/greter
    error: there is no pod/greter; did you mean pod/greeter?
    [exit 2]
    $ why thing/x
    error: there is no kind "thing"
    [exit 2]
    $ why pod/greeter --from outside
    error: --from names the sender of a request, so it needs a URL to ask about
    [exit 2]
    $ why --after kubectl get nothing pod/greeter
    error: --after "kubectl get nothing" ended with exit code 1:
    error: the server doesn't have a resource type "nothing"
    [exit 2]
    $ why 
    error: These objects have a problem. Ask about one of them:
      why pod/greeter
    [exit 2]
    "#);
}

#[test]
fn what_a_solved_lesson_has_left_on_purpose_is_no_problem_but_a_later_fault_is() {
    let lesson = "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: cordon}\nspec:\n  title: Cordon\n  \
        cluster: {nodes: [{name: node, count: 2}]}\n  leaves: [node-cordoned]\n  \
        steps: [{say: Cordon it., goal: {title: Cordon, expr: \"!get('Node', 'node-1').schedulable\", hold: 9s}}]\n";
    let script = "k cordon node-1; why | head -2; sleep 20; why; why node/node-1 | head -3; k cordon node-2; why | head -2";
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("cordon.yaml"), lesson).unwrap();
    std::fs::write(folder.path().join("script"), format!("exec 2>&1; {script}")).unwrap();

    insta::assert_snapshot!(crate::harness::podlab(folder.path(), "sh --in cordon.yaml script").1, @"
    node/node-1 cordoned
    node/node-1
    node-1 is cordoned: its Pods keep running, and no new Pod is scheduled there.
    Nothing is wrong. The lesson intentionally leaves these as they are:
      why node/node-1
    node/node-1
    node-1 is cordoned: its Pods keep running, and no new Pod is scheduled there.
    This is not a mistake: the lesson intentionally leaves it this way.
    node/node-2 cordoned
    node/node-2
    node-2 is cordoned: its Pods keep running, and no new Pod is scheduled there.
    ");

    std::fs::write(folder.path().join("cordon.yaml"), lesson.replace("node-cordoned", "cordoned"))
        .unwrap();
    let (code, printed) = crate::harness::podlab(folder.path(), "lint cordon.yaml");
    assert!(code == 2 && printed.contains("cordoned is not a reason"), "{printed}");
}

fn script_in(lesson: &str, script: &str) -> String {
    podlab(&["sh", "--in", lesson, "-c", script]).1
}

#[test]
fn a_bare_why_in_a_script_takes_the_failing_pod_and_not_a_mended_typo() {
    let script = "k run app --image=python:3.12 -- python -c 'import flask'; sleep 20
        k get pds; k get pods; why";
    let text = script_in("sandbox", script);
    assert!(text.contains("pod/app  ") && text.contains("comes from podlab"), "{text}");
}

#[slow]
#[test]
fn an_error_in_a_template_quotes_the_chart_and_not_a_file_of_the_same_name() {
    let script = r"mkdir -p shop/templates
        printf 'apiVersion: v2\nname: shop\nversion: 0.1.0\n' > shop/Chart.yaml
        sed 's/replicas:.*/replicas: {{ .Value.n }}/' deployment.yaml > shop/templates/deployment.yaml
        sleep 20; helm template live ./shop; why";
    let text = script_in("own-chart", script);
    assert!(text.contains("of shop/templates/deployment.yaml is: replicas: {{"), "{text}");
}

#[slow]
#[test]
fn the_cron_job_that_fills_a_quota_is_named() {
    let script = "k create quota few --hard=pods=2
        k create cronjob tick --image=busybox --schedule='* * * * *' -- sleep 999
        sleep 130; k run more --image=nginx; why";
    let text = script_in("first-pod", script);
    assert!(text.contains("cronjob/tick created 2 of the 2 Pods"), "{text}");
}
