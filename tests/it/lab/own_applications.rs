//! What the lab says of applications that are not its own: it reads their manifests, and calls
//! nothing good that it has not measured.

use super::command::folder_with;
use crate::harness::{podlab, slow};

/// The output of `podlab break`, in which `app.yaml` has this text.
fn broken(line: &str, text: &str) -> String {
    let (code, output) =
        podlab(folder_with("app.yaml", text).path(), &format!("break {line} app.yaml"));
    assert_eq!(code, 0, "{output}");
    output
}

fn deployment(name: &str, spec: &str, container: &str) -> String {
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}}}
spec:
  {spec}
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec: {{containers: [{{name: {name}, {container}}}]}}
"
    )
}

const API: &str = include_str!("cases/api-without-a-front-page.yaml");

#[slow]
#[test]
fn an_api_without_a_front_page_is_not_said_to_survive() {
    insta::assert_snapshot!(broken("--all --from", API));
}

#[slow]
#[test]
fn visitors_take_the_path_of_the_ingress_or_the_one_that_is_named() {
    let ingress = "---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, namespace: booking}
spec: {rules: [{http: {paths: [{path: /api, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}
";
    assert!(
        broken("no-endpoints --from", &(API.to_owned() + ingress)).contains("/api from outside")
    );
    assert!(broken("wrong-port --path /api/rooms --from", API).contains("web.booking/api/rooms "));

    let (code, output) =
        podlab(folder_with("app.yaml", API).path(), "break sigterm --path /x --from .");
    assert!(code == 2 && output.contains("no Service responds successfully"), "{output}");
}

#[slow]
#[test]
fn a_namespace_that_ends_in_system_is_an_application_like_any_other() {
    let output = broken("--all --from", include_str!("cases/own-system-namespace.yaml"));
    assert!(output.contains("booking-system/deployment/web"), "{output}");
}

#[slow]
#[test]
fn a_hook_that_lacks_a_shell_is_told_and_the_probe_that_exists_is_not_offered() {
    insta::assert_snapshot!(broken(
        "rollout --in",
        include_str!("cases/hook-without-a-shell.yaml")
    ));
}

#[slow]
#[test]
fn a_proxy_that_exits_first_is_named() {
    insta::assert_snapshot!(broken(
        "sigterm --in",
        include_str!("cases/proxy-that-leaves-first.yaml")
    ));
}

#[slow]
#[test]
fn a_budget_that_blocks_a_drain_is_named_and_no_second_one_is_offered() {
    insta::assert_snapshot!(broken(
        "drain --in",
        include_str!("cases/budget-for-a-single-pod.yaml")
    ));
}

#[slow]
#[test]
fn a_database_without_a_claim_loses_its_data_and_is_not_offered_replicas() {
    let container = "image: postgres:17, env: [{name: POSTGRES_PASSWORD, value: example}]";
    let output = broken("sigterm --from", &deployment("db", "replicas: 1", container));
    assert!(
        output.replace("\n  ", " ").contains("db lost data") && !output.contains("replicas"),
        "{output}"
    );
}

#[slow]
#[test]
fn the_strategy_recreate_is_named_and_a_symptom_that_does_not_appear_is_the_result() {
    let site = deployment("site", "strategy: {type: Recreate}", "image: ghcr.io/acme/site:1");
    assert!(broken("rollout --from", &site).contains("Recreate`"));

    // With this, the shell is not PID 1 and ends on the signal.
    let site = site.replace("{containers:", "{shareProcessNamespace: true, containers:");
    let output = broken("sigterm-ignored --from", &site);
    assert!(output.replace("\n  ", " ").contains("No container had to be killed"), "{output}");
}

#[slow]
#[test]
fn an_application_in_a_namespace_of_the_cluster_is_watched_like_any_other() {
    let site = deployment("site", "replicas: 2", "image: ghcr.io/acme/site:1").replacen(
        "{name: site}",
        "{name: site, namespace: kube-system}",
        1,
    );
    let output = broken("image-pull --from", &site).replace('\n', " ");
    assert!(output.contains("had not recovered"), "{output}");
    assert!(output.contains("has no tag lates"), "{output}");
}

#[slow]
#[test]
fn protections_are_tried_although_a_rollout_would_wait_for_a_disk() {
    let mount = "image: ghcr.io/acme/site:1, volumeMounts: [{name: data, mountPath: /data}]";
    let volume =
        "spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers";
    let site = deployment("site", "replicas: 1", mount).replace("spec: {containers", volume)
        + "---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
";
    let output = broken("disk-on-dead-node --from", &site);
    assert!(!output.contains("does not work here"), "{output}");
    let on_cloud = site.replace("spec: {accessModes", "spec: {storageClassName: gp3, accessModes");
    assert!(broken("rollout --from", &on_cloud).contains("the Recreate strategy"));
}

#[slow]
#[test]
fn a_database_under_a_name_of_its_own_is_known_by_its_port() {
    let db =
        deployment("db", "replicas: 1", "image: acme/shop-db:1, ports: [{containerPort: 5432}]");
    let output = broken("sigterm --from", &db);
    let is_lost = output.replace("\n  ", " ").contains("db lost its data");
    assert!(is_lost && !output.contains("replicas"), "{output}");
}

#[slow]
#[test]
fn a_rollout_that_stops_the_only_pod_first_is_offered_max_unavailable_zero() {
    let strategy = "strategy: {rollingUpdate: {maxUnavailable: 1}}";
    let output = broken("image-pull --from", &deployment("site", strategy, "image: nginx:1.27"));
    assert!(output.contains("  maxUnavailable: 0"), "{output}");
}

/// What `podlab ARGUMENTS` prints for two Pods of nginx with this command, behind a Service.
fn with_two_servers(command: &str, spec: &str, arguments: &str) -> String {
    let file = format!(
        "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {{name: a}}\nspec: {spec}\n---\n\
         apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: a}}\nspec:\n  replicas: 2\n  \
         selector: {{matchLabels: {{app: a}}}}\n  template:\n    metadata: {{labels: {{app: a}}}}\n    \
         spec: {{containers: [{{name: a, image: nginx, ports: [{{containerPort: 80}}], command: [sh, -c, \"{command}\"]}}]}}\n---\n\
         apiVersion: v1\nkind: Service\nmetadata: {{name: a}}\nspec: {{selector: {{app: a}}, ports: [{{port: 80}}]}}\n"
    );
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("a.yaml"), file).unwrap();

    let (_, text) = crate::harness::podlab(folder.path(), arguments);
    Vec::from_iter(text.split_whitespace()).join(" ")
}

#[slow]
#[test]
fn a_protection_that_ends_a_small_loss_is_not_called_useless() {
    let text = with_two_servers("exec nginx -g 'daemon off;'", "{}", "break sigterm --in a.yaml");
    assert!(text.contains("Best result: a 10s preStop sleep"), "{text}");
}

#[slow]
#[test]
fn a_chart_in_which_every_container_is_killed_points_to_the_signal() {
    let text =
        with_two_servers("nginx -g 'daemon off;'; echo bye", "{}", "break sigterm --in a.yaml");
    assert!(text.contains("has no handler") && !text.contains("Best result"), "{text}");
}

#[slow]
#[test]
fn no_master_is_marked_not_ready_once_the_quorum_is_lost() {
    let entries =
        (1..=3).map(|it| format!("{{at: {}s, break: master-down, target: master-{it}}}", it * 20));
    let spec = format!(
        "{{cluster: {{controlPlanes: 5}}, timeline: [{}]}}",
        Vec::from_iter(entries).join(", ")
    );
    let text = with_two_servers("exec nginx -g 'daemon off;'", &spec, "run a.yaml");

    assert!(text.contains("master-1 is still off, master-2 is still off, and master-3"), "{text}");
    assert!(text.contains("has 2 of its 5 members") && !text.contains("NotReady"), "{text}");

    let json = with_two_servers("exec nginx -g 'daemon off;'", &spec, "run a.yaml -o json");
    assert!(json.contains("These machines have no power: master-1, master-2."), "{json}");
}

#[test]
fn nslookup_takes_a_service_named_like_a_record_type_for_a_name() {
    let run = "{timeline: [{at: 0s, run: [kubectl run c --image=busybox:1.36 --rm -i --restart=Never -- nslookup a]}]}";
    let text = with_two_servers("exec nginx -g 'daemon off;'", run, "run a.yaml");
    assert!(text.contains("a.default.svc.cluster.local"), "{text}");
}

#[slow]
#[test]
fn a_database_that_the_kubelet_evicts_is_said_to_be_evicted_and_to_lose_its_data() {
    let output =
        broken("disk-full db --from", &deployment("db", "replicas: 1", "image: rabbitmq:4"));
    assert!(output.contains("(Evicted)") && output.contains("db lost its data"), "{output}");
}

#[slow]
#[test]
fn the_protections_against_a_dead_node_are_those_of_the_workload_that_it_hits_hardest() {
    let api = deployment("api", "replicas: 3", "image: nginx");
    let shop = deployment("shop", "replicas: 1", "image: nginx")
        .replace("{containers:", "{nodeSelector: {kubernetes.io/hostname: node-2}, containers:");
    let output = broken("node-down node/node-2 --from", &format!("{api}---\n{shop}"));
    let words = Vec::from_iter(output.split_whitespace()).join(" ");
    assert!(words.contains("Fixes for shop"), "{output}");
}

#[slow]
#[test]
fn one_of_several_replicas_is_not_said_to_lose_all_data() {
    let output = broken("sigterm --from", &deployment("db", "replicas: 2", "image: redis:8"));
    assert!(output.contains("Each affected Pod of db lost its"), "{output}");
    assert!(!output.contains("is lost.") && !output.contains("To keep its data"), "{output}");
}
