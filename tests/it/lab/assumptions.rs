//! podlab measures the application that the user has: its entrances, its calls and its data.

use super::command::folder_with;
use crate::harness::{podlab, slow};

fn case(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/lab/cases/applications");
    std::fs::read_to_string(format!("{folder}/{name}.yaml")).unwrap()
}

/// Requires the exit code of `podlab ARGUMENTS FILE`, and the phrases in this order in its full report.
#[track_caller]
fn tells(arguments: &str, file: &str, code: i32, phrases: &[&str]) -> String {
    let verbose = if arguments.contains("--all") { "" } else { " --verbose" };
    let (own_code, output) =
        podlab(folder_with("a.yaml", file).path(), &format!("{arguments} a.yaml{verbose}"));
    assert_eq!(own_code, code, "{output}");

    let line = Vec::from_iter(output.split_whitespace()).join(" ");
    let mut rest = line.as_str();
    for phrase in phrases {
        rest = rest.split_once(phrase).unwrap_or_else(|| panic!("no `{phrase}` in\n{output}")).1;
    }
    line
}

/// `notes` names `db` in a variable.
fn notes(workloads: &str, entry: &str) -> String {
    case("database-that-nobody-calls")
        .replace("  timeline:", &format!("  workloads: {workloads}\n  timeline:"))
        .replace("break: database-down", entry)
}

#[slow]
#[test]
fn visitors_need_neither_a_master_nor_the_dns_nor_a_quota() {
    tells("run", &case("one-master-dns"), 1, &["from outside", "requests succeeded"]);
    let through = ["through ingress/site to service/site", "requests succeeded"];
    tells("break dns-down --from", &case("visitors-behind-the-door"), 0, &through);
    tells("run", &case("quota-refuses-the-crowd"), 0, &["Traffic spikes", "how much load"]);
}

#[slow]
#[test]
fn visitors_come_to_a_service_that_is_broken_at_the_start() {
    let course = ["Broken from the start", "succeed again", "start failing (connection refused)"];
    tells("run", &case("broken-service-gets-no-visitors"), 0, &course);
}

#[test]
fn a_stand_in_fails_with_the_database_that_its_settings_name() {
    let course = ["notes calls db (DATABASE_URL)", "test record", "622 more fail"];
    tells("run", &case("database-that-nobody-calls"), 1, &course);
}

#[slow]
#[test]
fn the_dns_is_named_when_a_call_fails_for_lack_of_it() {
    tells(
        "run",
        &notes("{}", "break: dns-down"),
        1,
        &["error responses", "had not recovered", "coredns"],
    );
}

#[slow]
#[test]
fn the_file_corrects_the_calls_and_the_start() {
    let file = notes("{notes: {calls: [], startsAfter: 20s}}", "break: sigterm, target: notes");
    let text = tells("run", &file, 1, &["listens after 20s", "209 of 302"]);
    assert!(!text.contains("calls db"), "{text}");
}

#[slow]
#[test]
fn a_correction_that_could_have_no_effect_is_refused_with_its_line() {
    for (workloads, message) in [
        ("{note: {calls: []}}", "did you mean notes?"),
        ("{db: {startsAfter: 5s}}", "db does not use a placeholder image"),
        ("{notes: {calls: [cache]}}", "there is no Service \"cache\""),
        ("{notes: {calls: [notes]}}", "endless loop of calls"),
        ("{notes: {startsAfter: 1h}}", "at most 10m"),
    ] {
        tells("run", &notes(workloads, "break: sigterm"), 2, &["a.yaml:5", message]);
    }
}

#[slow]
#[test]
fn a_claim_keeps_only_the_data_that_is_written_to_it() {
    let file = case("claim-that-is-never-written");
    let text = tells("break sigterm --from", &file, 0, &["carts lost data"]);
    assert!(!text.contains("--path"), "{text}");

    let text = tells(
        "break sigterm --from",
        &file.replace("\"no\"", "\"yes\""),
        0,
        &["still has the test record"],
    );
    assert!(!text.contains("is lost"), "{text}");
}

#[slow]
#[test]
fn a_protection_fits_the_grace_period() {
    tells(
        "break sigterm --from",
        &case("longer-grace-never-tried"),
        0,
        &["Best result: a grace period of 30s"],
    );
    tells(
        "break rollout --from",
        &case("short-grace-period"),
        0,
        &["Best result: preStop and a grace period of 20s"],
    );
}

#[slow]
#[test]
fn a_protection_fits_the_container_that_serves_and_the_autoscaler() {
    let file = case("short-grace-period").replace(
        "      containers:\n",
        "      containers:\n      - {name: log, image: acme/log:1}\n",
    ) + "---\n{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: size}, \
           spec: {maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: api}}}";
    tells(
        "break sigterm -o json --from",
        &file,
        0,
        &["preStop", r#"\"name\":\"api\""#, "patch hpa size"],
    );
}

#[slow]
#[test]
fn a_copy_is_struck_only_once_it_serves_again() {
    let text = tells("break rollout -o json --in", &case("chart-before-the-calm"), 0, &[]);
    let report: serde_json::Value = text.parse().unwrap();
    assert!(report["unchanged"]["range"]["least"].as_u64() > Some(170), "{}", report["unchanged"]);
    assert_eq!(report["alternatives"][0]["effect"], "better");
}

#[slow]
#[test]
fn a_worker_is_helped_by_replicas_and_its_shell_ignores_sigterm() {
    let file = case("worker-with-one-replica");
    tells("break sigterm --from", &file, 0, &["3 replicas on different nodes 0s"]);
    tells("break sigterm-ignored --from", &file, 0, &["ignores SIGTERM", "exit code is 137"]);
}

#[slow]
#[test]
fn the_cluster_for_a_folder_gets_what_a_failure_needs() {
    let file = case("worker-with-one-replica");
    tells("break quota-full --from", &file, 0, &["create quota lab", "exceeded quota"]);
    tells("break zone-down --from", &file, 0, &["label node node-1", "power"]);
    tells("break leader-cut-off --from", &file, 0, &["three masters", "elects"]);
}

#[slow]
#[test]
fn a_rollout_of_nginx_loses_requests_until_kube_proxy_syncs_again() {
    let file = case("one-master-dns").replace("replicas: 2", "replicas: 3");
    let text = tells("break rollout -o json --in", &file, 0, &[]);
    let report: serde_json::Value = text.parse().unwrap();
    assert!(report["unchanged"]["range"]["least"].as_u64() >= Some(3), "{}", report["unchanged"]);
}

#[slow]
#[test]
fn a_workload_is_not_charged_with_its_neighbour_on_a_node() {
    let file = case("database-that-nobody-calls")
        .replace("  timeline:", "  cluster: {nodes: 1}\n  timeline:");
    let report: serde_json::Value =
        tells("break --all -o json --in", &file, 0, &[]).parse().unwrap();
    let [db, notes] = [0, 1].map(|row| &report["workloads"][row]["failures"][3]);
    assert!(db["requestsLost"] == 0 && db["dataLost"] == true, "{db}");
    assert!(notes["requestsLost"] != 0 && notes["dataLost"] == false, "{notes}");
}

#[slow]
#[test]
fn the_visitors_of_two_paths_of_an_ingress_each_reach_all_their_pods() {
    let tier = |name| {
        "{apiVersion: apps/v1, kind: Deployment, metadata: {name: TIER}, spec: {replicas: 2, selector: {matchLabels: {app: TIER}},
  template: {metadata: {labels: {app: TIER}}, spec: {containers: [{name: main, image: traefik/whoami}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: TIER}, spec: {selector: {app: TIER}, ports: [{port: 80}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: TIER}, spec: {ingressClassName: nginx, rules: [{http: {paths: [
  {path: /TIER, pathType: Prefix, backend: {service: {name: TIER, port: {number: 80}}}}]}}]}}
---
".replace("TIER", name)
    };
    let file = "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: a}\nspec:
  cluster: {addons: [ingress-nginx, metallb]}
  manifests:
  - {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: a, namespace: metallb-system}, spec: {addresses: [192.168.10.240/32]}}
  - {apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: {name: a, namespace: metallb-system}}
  timeline: [{at: 1s, break: slow, target: api, count: 1, delay: 5s, for: 20s}]\n---\n";
    tells(
        "run",
        &[file, &tier("api"), &tier("web")].concat(),
        0,
        &["through ingress/api", "`/api` 100 of"],
    );
}

#[slow]
#[test]
fn errors_of_the_front_belong_to_the_entry_that_has_just_taken_its_database() {
    let file = notes("{}", "break: sigterm, target: db}\n  - {at: 40s, break: rollout, target: db");
    let probe = "readinessProbe: {tcpSocket: {port: 5432}, initialDelaySeconds: 8}";
    let file = file.replace("postgres:16", &format!("postgres:16\n        {probe}"));
    let (_, output) = podlab(folder_with("a.yaml", &file).path(), "run a.yaml -o json");
    let report: serde_json::Value = output.lines().last().unwrap().parse().unwrap();
    let [first, second] = [0, 1].map(|index| &report["failures"][index]);
    assert!(first["secondsToRecover"].as_u64() < Some(30), "{first}");
    assert!(second["requestsLost"].as_u64() > Some(0), "{second}");
}

#[slow]
#[test]
fn the_visitors_of_a_headless_service_reach_all_its_pods() {
    let file =
        case("one-master-dns").replace("spec: {selector", "spec: {clusterIP: None, selector");
    for node in ["node/node-1", "node/node-2"] {
        let text = tells(&format!("break node-down {node} -o json --in"), &file, 0, &[]);
        let report: serde_json::Value = text.parse().unwrap();
        let lost = report["requestsLost"].as_u64().unwrap();
        assert!((200..350).contains(&lost), "{lost} with {node}");
    }
}

#[slow]
#[test]
fn the_node_of_a_worker_takes_its_neighbours_along_and_the_conclusion_names_them() {
    let file = case("database-that-nobody-calls") + "---\n" + &case("worker-with-one-replica");
    let file = &file[file.find("---").unwrap()..].replace(
        "      containers:",
        "      nodeSelector: {kubernetes.io/hostname: node-2}\n      containers:",
    );
    tells("break drain mailer --from", file, 0, &["have failed so far", "(db, notes)"]);
}
