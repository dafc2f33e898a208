//! `podlab check` and `podlab play --from` with a folder of manifests, in which nothing is made up.

use std::fs;

use tempfile::TempDir;

use crate::harness::{podlab, slow};

const SHOP: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - name: shop
        image: acme/shop:staging
        ports: [{containerPort: 8080}]
        readinessProbe: {httpGet: {path: /ready, port: 8080}, initialDelaySeconds: 130}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  type: LoadBalancer
  selector: {app: shop}
  ports: [{port: 80, targetPort: 8080}]
";

pub(super) fn folder(files: &[(&str, &str)]) -> TempDir {
    let data = TempDir::new().unwrap();
    for (name, text) in files {
        let path = data.path().join("app").join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    data
}

/// Without the lines that every report has.
fn problems_in(files: &[(&str, &str)]) -> String {
    let (code, printed) = podlab(folder(files).path(), "check app");
    assert_eq!(code, 1, "{printed}");
    let (steps, _) = printed.split_once("\nAssumed:").unwrap();
    steps
        .lines()
        .filter(|line| line.starts_with("  ") && !line.starts_with("  ok"))
        .collect::<Vec<_>>()
        .join("\n")
}

#[slow]
#[test]
fn a_healthy_folder_passes_and_the_report_says_what_is_out_of_reach() {
    let monitor =
        "apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: shop}";
    let data =
        folder(&[("shop.yaml", SHOP), ("monitor.yaml", monitor), ("values.yaml", "colour: red")]);

    let (code, printed) = podlab(data.path(), "check app");
    assert_eq!(code, 0, "{printed}");
    insta::assert_snapshot!(printed, @"
    Apply
      --    kubectl apply -f monitor.yaml
      ok    kubectl apply -f shop.yaml

    Start, and wait for the probes (220s)
      ok    everything has started

    Restart each workload
      ok    deployment/shop

    Drain each node
      ok    node-1
      ok    node-2
      ok    node-3

    Assumed:
      The cluster is Kubernetes v1.36 with three workers of 4 CPUs and 8 GiB, without labels or taints of their own.
      It enforces NetworkPolicies. It has metrics-server, the default StorageClass standard, the default IngressClass
      nginx, and addresses for LoadBalancers. It has nothing else that is not in your files.

    Not checked:
      No requests were sent to Ingress paths that need a login, or to Services that do not speak HTTP.
      Your files do not define these kinds, so their objects were skipped:
        ServiceMonitor (monitoring.coreos.com/v1)
      podlab cannot fully simulate these images, so placeholders ran instead:
        acme/shop:staging
      A placeholder responds on the ports that its container declares or probes, and passes every probe.
      podlab therefore cannot verify that these images exist, that their commands, ports, probe paths,
      variables, mounted files, memory limits and permissions are correct, or that they can reach
      Services that their settings do not name.

    No problems found.
    ");
}

#[slow]
#[test]
fn secrets_labels_and_room_are_not_made_up() {
    let variant = |name: &str, from, to| {
        SHOP.replace("shop", name).replace(from, to).replace(", initialDelaySeconds: 130", "")
    };
    let secret = variant(
        "a",
        "        ports: [{c",
        "        envFrom: [{secretRef: {name: db}}]\n        ports: [{c",
    );
    let label =
        variant("b", "      containers:", "      nodeSelector: {disk: ssd}\n      containers:");
    let room = variant(
        "c",
        "        ports: [{c",
        "        resources: {requests: {cpu: 100}}\n        ports: [{c",
    );
    insta::assert_snapshot!(problems_in(&[("a.yaml", &secret), ("b.yaml", &label), ("c.yaml", &room)]), @r#"
    FAIL  deployment/a
          The container a cannot start: its environment needs secret/db, which does not exist.
          deployment/a has spec.template.spec.containers[0].envFrom[0].secretRef.name: "db"
          That value is written in a.yaml, line 13.
          Create secret/db with the content that the application expects. podlab cannot know that content.
    FAIL  deployment/b
          The Pod is Pending: its nodeSelector asks for the label disk=ssd, and no node has it.
          The scheduler says: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 node(s) didn't match Pod's node affinity/selector.
          deployment/b has spec.template.spec.nodeSelector.disk: "ssd"
          That value is written in b.yaml, line 10.
          Label node-1 with disk=ssd, if those labels really describe the node.
    FAIL  deployment/c
          The Pod is Pending: it requests 100 cpu, and the largest node that it may use has only 4 in total.
          The scheduler says: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 Insufficient cpu.
          deployment/c has spec.template.spec.containers[0].resources.requests.cpu: "100"
          That value is written in c.yaml, line 13.
          Request 3650m cpu, if that is enough for the program.
    --    deployment/a is not healthy to begin with
    --    deployment/b is not healthy to begin with
    --    deployment/c is not healthy to begin with
    "#);
}

#[slow]
#[test]
fn a_refusal_a_restart_without_room_and_a_drain_that_never_ends_are_found() {
    let shop = SHOP.replace(", initialDelaySeconds: 130", "");
    let limits = "\
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shop}
spec: {minAvailable: 2, selector: {matchLabels: {app: shop}}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: pods}
spec: {hard: {pods: 2}}
";
    let old = "apiVersion: extensions/v1beta1\nkind: Ingress\nmetadata: {name: shop}\n";
    insta::assert_snapshot!(problems_in(&[("shop.yaml", &shop), ("limits.yaml", limits), ("old.yaml", old)]), @r#"
    FAIL  kubectl apply -f old.yaml
          error: resource mapping not found for name: "shop" namespace: "" from "old.yaml": no matches for kind "Ingress" in version "extensions/v1beta1"
          old.yaml, line 1: The kind Ingress needs "apiVersion: networking.k8s.io/v1".
            1 | apiVersion: extensions/v1beta1
          old.yaml, line 1: The API does not accept "spec". Invalid value: null: either `defaultBackend` or `rules` must be specified
            1 | apiVersion: extensions/v1beta1
    warn  resourcequota/pods
          resourcequota/pods is not blocking any workload. In use: pods 2/2.
          The quota for pods is used up: the next request for it is rejected.
    FAIL  deployment/shop
          error: timed out waiting for the condition
          deployment/shop is rolling out, with 0 of 2 new Pods ready. 2 old Pods are still serving.
          The API refuses to create a Pod for replicaset/shop-6f494fb886.
          resourcequota/pods limits pods to 2, with 2 already in use, so it rejects a request for 1 more.
          No Pod may be unavailable, so the rollout needs room for an extra Pod before it removes an old one.
          resourcequota/pods has spec.hard.pods: "2"
          That value is written in limits.yaml, line 9.
          Request less, or free some of the quota by removing what is no longer needed.
    FAIL  node-2
          error when evicting pods/"shop-6f666cc648-zz644" -n "default": global timeout reached: 10m0s
          The API refused "kubectl drain node-2 --ignore-daemonsets --delete-emptydir-d…".
          poddisruptionbudget/shop does not allow the eviction of pod/shop-6f666cc648-zz644.
          poddisruptionbudget/shop requires 2 healthy Pods, which leaves none to spare. It never allows an eviction, so a drain waits indefinitely.
          poddisruptionbudget/shop has spec.minAvailable: 2
          That value is written in limits.yaml, line 4.
          Give deployment/shop one replica more than the budget needs.
    FAIL  node-3, for the same reason
    "#);
}

#[slow]
#[test]
fn an_overlay_is_applied_with_the_base_above_it() {
    let data = folder(&[
        ("base/shop.yaml", &SHOP.replace(", initialDelaySeconds: 130", "")),
        ("base/kustomization.yaml", "resources: [shop.yaml]"),
        ("overlays/prod/kustomization.yaml", "resources: [../../base]\nnamePrefix: prod-"),
    ]);

    for line in ["check app/overlays/prod", "check app"] {
        let (code, printed) = podlab(data.path(), line);
        let start = "Apply\n  ok    kubectl apply -k overlays/prod\n\n";
        assert!(
            code == 0 && printed.starts_with(start) && printed.contains("deployment/prod-shop"),
            "{printed}"
        );
    }
}

#[slow]
#[test]
fn the_sandbox_of_a_folder_says_what_is_unwell_and_makes_things_up_only_if_asked() {
    let shop =
        SHOP.replace("      containers:", "      nodeSelector: {disk: ssd}\n      containers:");
    let data = folder(&[("shop.yaml", &shop)]);

    let (code, printed) = podlab(data.path(), "play --plain --from app");
    assert_eq!(code, 0, "{printed}");
    insta::assert_snapshot!(printed, @"

    Sandbox
    Type shell and kubectl commands, or `help`. When the lesson mentions a key such as w, type `keys w`.
    podlab applied the manifests in app to an empty cluster, unmodified. The files are in your home folder, and stay in sync with the changes that you make in your own editor.
    This is not working:
    pod/shop-7bdc97b474-8dz6g: The Pod is Pending: its nodeSelector asks for the label disk=ssd, and no node has it. deployment/shop has 0 of 2 Pods ready.
    why deployment/shop
    If your real cluster has something that is missing here, such as a Secret or a node label, create it. Or start podlab with `--make-up` to generate what is missing.
    `objects` lists what you can break, and `select NAME` shows its numbered actions. `headline` and `chart` describe the result.
    Status: 2 shop Pods cannot be scheduled, so shop has no ready Pod. shop.yaml:10: The Pod is Pending: its nodeSelector asks for the label disk=ssd, and no node has it
    FailedScheduling: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 node(s) didn't match Pod's node affinity/selector.
    ");

    let (_, printed) = podlab(data.path(), "play --plain --from app --make-up");
    assert!(printed.contains("the label disk=ssd of nodes, because a Pod selects it"), "{printed}");
}

#[slow]
#[test]
fn a_file_is_checked_without_the_files_beside_it() {
    let settings = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n";
    let data = folder(&[("good.yaml", settings), ("bad.yaml", &settings.replace("name", "nme"))]);

    let (code, printed) = podlab(data.path(), "check app/good.yaml");
    assert!(code == 0 && printed.contains("ok    kubectl apply -f good.yaml"), "{printed}");

    let (code, printed) = podlab(data.path(), "check app/bad.yaml");
    assert!(code == 1 && printed.contains("FAIL  kubectl apply -f bad.yaml"), "{printed}");

    let (code, printed) = podlab(data.path(), "check app/gone.yaml");
    assert!(code == 2 && printed.contains("app/gone.yaml: no such file or folder"), "{printed}");
}

#[test]
fn a_slip_in_utf_16_gets_its_line_and_its_correction() {
    let text = "\u{feff}apiVersion: v1\r\nkind: ConfigMap\r\nmetadata:\r\n  name: a\r\n  labels:\r\n    app:shop\r\n";
    let data = TempDir::new().unwrap();
    let bytes = Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes));
    fs::write(data.path().join("a.yaml"), bytes).unwrap();

    let (_, printed) = podlab(data.path(), "check a.yaml");
    assert!(printed.contains("6 +     app: shop\n"), "{printed}");
}

#[slow]
#[test]
fn a_manifest_for_a_removed_version_is_told_the_present_one() {
    let ingress = "apiVersion: extensions/v1beta1\nkind: Ingress\nmetadata: {name: a}\nspec:\n  \
        rules: [{http: {paths: [{path: /, backend: {serviceName: a, servicePort: 80}}]}}]\n";

    let found = problems_in(&[("a.yaml", ingress)]);
    assert!(found.contains(r#"needs "apiVersion: networking.k8s.io/v1""#), "{found}");
}
