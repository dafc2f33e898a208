//! A failure hits the selected object and no sibling, also when it is planned again, and failures add up.

use podlab_cluster::{Cluster, ComponentName, ControlPlaneProblem};
use podlab_lab::{Comparison, Effect};
use podlab_model::{Meta, Pod};
use podlab_scenario::failure::{self, Need, Plan, PlanError, Purpose, Script, Starter, Target};
use podlab_scenario::{Run, catalog};

use super::{
    account_in, kiosk, lab, lab_run, open, plan, plan_at, play, rehearse, repaired,
    requests_failed, told, trial, web_pods,
};
use crate::harness::slow;

fn name_of(pod: &Pod) -> String {
    pod.metadata.name().to_owned()
}

/// The plan that a reader of the journal makes from the arguments of the script.
fn from_journal(plan: &Plan, cluster: &Cluster) -> Plan {
    let input = Script::to_break(plan).into_input(cluster, Starter::Learner);
    let Some(Purpose::Break { site, .. }) = Purpose::of(&input) else { panic!("it breaks") };
    Plan::new(&plan.failure, cluster, site.as_deref()).unwrap()
}

/// The output of the last line.
fn output(run: &mut Run, lines: &[&str]) -> String {
    play(run, lines);
    run.transcript().last().unwrap().output.trim().to_owned()
}

fn undo(run: &mut Run, plan: &Plan) {
    let commands = plan.commands(&plan.failure.undo);
    play(run, &Vec::from_iter(commands.iter().map(String::as_str)));
}

#[test]
fn crash_restarts_the_selected_pod_once() {
    let restarts = "kubectl get pods -l app=web -o jsonpath={..restartCount}";
    for (pod, expected) in web_pods(lab()).iter().zip(["1 0", "0 1"]) {
        let mut run = lab_run();
        let crash = format!("fault crash pod/{}", name_of(pod));
        assert_eq!(output(&mut run, &[&crash, "wait 30s", restarts]), expected);
        assert!(web_pods(run.cluster()).iter().all(|pod| pod.is_ready()));
    }
}

#[test]
fn not_ready_takes_only_the_selected_pod_out_of_the_service_until_it_is_repaired() {
    let endpoints = "kubectl get endpoints web -o jsonpath={.subsets[*].addresses[*].targetRef.name} 2>/dev/null";
    let [first, second] = [0, 1].map(|index| name_of(&web_pods(lab())[index]));
    let targets = [&first, &second].map(|name| format!("default/pod/{name}"));
    let plans = targets.each_ref().map(|target| plan_at("not-ready", lab(), target));
    let mut run = lab_run();

    let fail = format!("fault not-ready {}", targets[1]);
    assert_eq!(output(&mut run, &[&fail, "wait 60s", endpoints]), first);
    let row = output(&mut run, &[&format!("kubectl get pod {second} --no-headers")]);
    assert_eq!(Vec::from_iter(row.split_whitespace())[1..4], ["0/1", "Running", "0"]);
    assert_eq!(requests_failed(run.cluster()), requests_failed(lab()));

    // It can still be selected, and its repair is not that of its sibling.
    let delete = plan_at("sigterm", run.cluster(), &targets[1]).causes();
    assert_eq!(delete, [format!("kubectl delete pod {second} --wait=false")]);
    assert!(!plans[0].is_like(&plans[1]));

    undo(&mut run, &plans[1]);
    assert_eq!(output(&mut run, &["wait 5s", endpoints]).split(' ').count(), 2);
}

#[slow]
#[test]
fn not_ready_works_with_any_probe_in_any_image_and_says_why() {
    for (image, probe) in [
        ("nginx:1.27", "httpGet: {path: /, port: 80}"),
        ("nginx:1.27", "exec: {command: [\"true\"]}"),
        ("traefik/whoami", "tcpSocket: {port: 80}"),
        ("ghcr.io/acme/api:2", "httpGet: {path: /ready, port: 8080}"),
    ] {
        let text = kiosk(image, "", 1)
            .replace("'}]\n          \n", &format!("', readinessProbe: {{{probe}}}}}]\n"))
            .replace("controlPlaneNodes: false", "controlPlaneNodes: false, standInImages: true")
            .replace(
                "targetPort: 8080",
                if probe.contains("8080") { "targetPort: 8080" } else { "targetPort: 80" },
            )
            .replace("settle: 10s", "settle: 40s");
        let cluster = open(&text).cluster().clone();
        let is_ready = |cluster: &Cluster| {
            cluster.count::<Pod>(|pod| pod.metadata.namespace() == "town" && pod.is_ready()) == 1
        };

        let plan = plan("not-ready", &cluster).unwrap();
        let broken = trial(&cluster, &plan);
        let account = account_in(&broken);
        assert!(!is_ready(broken.cluster()) && account.outcome.requests_lost.own > 0, "{image}");
        assert!(told(account).contains("annotation podlab.dev/not-ready"), "{}", told(account));

        assert!(is_ready(repaired(&cluster, &plan, &broken).cluster()), "{image}");
    }
}

#[test]
fn not_ready_needs_a_probe() {
    let not_ready = &plan("not-ready", lab()).unwrap().failure;
    let refused = Plan::new(not_ready, lab(), Some("deployment/worker"));
    assert_eq!(refused.unwrap_err(), PlanError::Lacks(Need::ReadinessProbe));
}

#[slow]
#[test]
fn api_server_down_and_etcd_slow_hit_only_the_selected_master() {
    let stopped = |cluster: &Cluster| {
        let down = cluster.components().into_iter().filter(|process| !process.is_up);
        Vec::from_iter(down.map(|process| (process.component, process.node.to_string())))
    };
    let slow_disks = |cluster: &Cluster| {
        let problems = cluster.control_plane_problems().into_iter();
        Vec::from_iter(problems.filter_map(|problem| match problem {
            ControlPlaneProblem::SlowDisk { node, .. } => Some(node.to_string()),
            _ => None,
        }))
    };

    for master in ["master-1", "master-2", "master-3"] {
        let mut run = lab_run();
        play(&mut run, &[&format!("fault api-server-down {master}"), "wait 2s"]);
        assert_eq!(stopped(run.cluster()), [(ComponentName::KubeApiserver, master.to_owned())]);
        play(&mut run, &["kubectl create configmap still-writable"]);
        undo(&mut run, &plan_at("api-server-down", lab(), master));

        play(&mut run, &["wait 30s", &format!("fault etcd-slow {master}"), "wait 2s"]);
        assert_eq!(slow_disks(run.cluster()), [master]);
        undo(&mut run, &plan_at("etcd-slow", lab(), master));

        play(&mut run, &["wait 30s"]);
        assert!(stopped(run.cluster()).is_empty() && slow_disks(run.cluster()).is_empty());
    }
}

#[slow]
#[test]
fn the_fixes_of_the_failures_that_the_lab_survives_help_a_smaller_cluster() {
    let text = kiosk("podlab/web", "", 10).replace(
        "'}]\n          \n",
        "', readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}}]\n",
    );
    let run = open(&text);

    for name in ["api-server-down", "etcd-slow", "not-ready", "crash"] {
        let plan = plan(name, run.cluster()).unwrap();
        let baseline = rehearse(run.cluster(), &plan);
        let comparison =
            Comparison::new(run.scenario().clone(), run.cluster(), plan, &baseline).finish();

        assert!(!comparison.alternatives.is_empty(), "{name}");
        for fix in &comparison.alternatives {
            assert_eq!(
                comparison.scale().effect(fix.row.outcomes().unwrap()),
                Effect::Better,
                "{name}"
            );
        }
    }
}

#[test]
fn a_selected_quota_is_the_one_that_is_exceeded() {
    let mut run = lab_run();
    play(
        &mut run,
        &[
            "kubectl create quota team --hard=pods=6",
            "kubectl create quota unused --hard=pods=3 --scopes=BestEffort",
            "wait 2s",
        ],
    );
    let (cluster, team) = (run.cluster().clone(), "default/resourcequota/team");

    for (name, command) in [
        ("quota-full", "kubectl scale deployment/web --replicas=5"),
        ("quota-blocks-rollout", r#"kubectl patch quota team -p '{"spec":{"hard":{"pods":"4"}}}'"#),
    ] {
        let plan = plan_at(name, &cluster, team);
        assert_eq!(plan.causes()[0], command);
        assert_eq!(from_journal(&plan, &cluster).causes(), plan.causes());
        assert_eq!(plan.target_for_file(&cluster).unwrap(), "resourcequota/team");

        // That quota counts none of the shop's Pods.
        let refused = Plan::new(&plan.failure, &cluster, Some("resourcequota/unused"));
        assert_eq!(refused.unwrap_err(), PlanError::Lacks(Need::Quota));
    }

    let events =
        output(&mut run, &[&format!("fault quota-full {team}"), "wait 5s", "kubectl get events"]);
    assert!(events.contains("exceeded quota: team"), "{events}");
}

#[test]
fn a_selected_service_is_slowed_down_in_all_its_pods_and_in_no_other() {
    let mut run = lab_run();
    let web = name_of(&web_pods(lab())[1]);
    play(
        &mut run,
        &[
            &format!("kubectl label pod {web} db-0 canary=yes"),
            "kubectl create service clusterip canary --tcp=80",
            "kubectl set selector service canary canary=yes",
        ],
    );

    let plan = plan_at("slow", run.cluster(), "default/service/canary");
    assert!(
        plan.causes()[0].contains(&format!("pod db-0 {web} podlab.dev")),
        "{:?}",
        plan.causes()
    );
    assert_eq!(from_journal(&plan, run.cluster()).causes(), plan.causes());
    assert_eq!(plan.target_for_file(run.cluster()).unwrap(), "service/canary");
}

#[slow]
#[test]
fn claim_pending_for_a_selected_pvc_hits_its_workload_and_can_be_repaired() {
    let plan = plan_at("claim-pending", lab(), "default/persistentvolumeclaim/data-db-0");
    let broken = trial(lab(), &plan);
    assert_eq!(broken.cluster().find_pod("db-0").unwrap().phase(), "Pending");

    assert!(repaired(lab(), &plan, &broken).cluster().find_pod("db-0").unwrap().is_ready());
}

#[test]
fn machines_are_cut_off_and_reconnected_one_by_one() {
    let cut_off = |run: &Run| {
        let machines = ["master-1", "node-2", "node-3"].into_iter();
        Vec::from_iter(machines.filter(|name| run.cluster().is_partitioned(name)))
    };
    let mut run = lab_run();
    let failures = [
        ("node-cut-off", "node-2"),
        ("leader-cut-off", "master-1"),
        ("node-cut-off", "node-3"),
        ("packet-loss", "node-1"),
    ];
    let plans = failures.map(|(name, machine)| {
        let plan = plan_at(name, run.cluster(), machine);
        play(&mut run, &[&format!("fault {name} node/{machine}"), "wait 1s"]);
        plan
    });
    assert_eq!(cut_off(&run), ["master-1", "node-2", "node-3"]);

    undo(&mut run, &plans[0]);
    assert_eq!(cut_off(&run), ["master-1", "node-3"]);

    // Neither kind of repair ends the other kind of failure.
    let mut other = run.clone();
    undo(&mut other, &plans[3]);
    assert!(cut_off(&other).len() == 2 && other.cluster().degraded_links().is_empty());
    undo(&mut run, &plans[2]);
    undo(&mut run, &plans[1]);
    assert!(cut_off(&run).is_empty());
    assert_eq!(run.cluster().degraded_links(), ["node-1"]);
}

#[test]
fn two_machines_that_a_timeline_cuts_off_at_one_instant_both_stay_cut_off() {
    let timeline = "  timeline:
  - {at: 1s, break: node-cut-off, target: box-1, for: 5s}
  - {at: 1s, break: node-cut-off, target: box-2}
";
    let mut run = open(&(kiosk("podlab/web", "", 1) + timeline));
    for expected in [[true, true], [false, true]] {
        play(&mut run, &["wait 4s"]);
        assert_eq!(["box-1", "box-2"].map(|name| run.cluster().is_partitioned(name)), expected);
    }
}

#[test]
fn a_failure_of_a_selected_node_finds_that_node_again_after_its_pods_have_left() {
    let node = lab().find_pod("db-0").unwrap().node_name().to_owned();
    let mut run = lab_run();
    play(
        &mut run,
        &[&format!("kubectl drain {node} --ignore-daemonsets --delete-emptydir-data"), "wait 30s"],
    );

    for failure in failure::built_in().iter().filter(|failure| failure.target == Target::Node) {
        let plan = plan_at(&failure.name, lab(), &format!("node/{node}"));
        assert_eq!(from_journal(&plan, run.cluster()).causes(), plan.causes());
    }
}

#[test]
fn a_file_names_the_workload_unless_that_would_hit_something_else() {
    let target =
        |name: &str, selected: &str| plan_at(name, lab(), selected).target_for_file(lab()).unwrap();
    let usual = plan("sigterm", lab()).unwrap().fill("pod/${pod}");
    let mut pods = web_pods(lab()).into_iter().map(|pod| format!("pod/{}", name_of(&pod)));
    let sibling = pods.find(|pod| *pod != usual).unwrap();

    assert_eq!(target("sigterm", &usual), "deployment/web");
    assert_eq!(target("sigterm", &sibling), sibling);
    assert_eq!(target("pending", &sibling), "deployment/web");
    assert_eq!(target("master-down", "master-2"), "node/master-2");
    assert_eq!(plan("dns-down", lab()).unwrap().target_for_file(lab()), None);
}

#[slow]
#[test]
fn every_failure_of_every_object_has_the_same_commands_from_a_journal_and_from_a_file() {
    let listing = "kubectl get nodes,deployments,statefulsets,pods,services,pvc,quota -o name";
    let objects = output(&mut lab_run(), &[listing]).replace(".apps/", "/");
    let scenario = catalog::lab().unwrap();
    let commands = |plan: &Plan| (plan.causes(), plan.commands(&plan.failure.undo));

    for failure in
        failure::all(&scenario).into_iter().filter(|failure| failure.target != Target::Cluster)
    {
        let plans =
            objects.lines().filter_map(|object| Plan::new(failure, lab(), Some(object)).ok());
        let plans = Vec::from_iter(plans);
        assert!(!plans.is_empty(), "{}", failure.name);

        for plan in plans {
            let from_file = plan_at(&failure.name, lab(), &plan.target_for_file(lab()).unwrap());
            assert_eq!(commands(&from_file), commands(&plan));
            assert_eq!(commands(&from_journal(&plan, lab())), commands(&plan));
        }
    }
}
