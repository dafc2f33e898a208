//! States in which a careless picture would say something false.

use ratatui::layout::Size;

use podlab_model::{Kind, ObjectKey};
use podlab_picture::symptom::{self, Extent, Symptom};
use podlab_picture::{Mark, Options, Picture, Show};
use podlab_scenario::run::Run;
use podlab_test_macros::slow;

use super::{LARGE, apply, assert_seen, cluster, lesson, play, seen, showing, two_nodes};

const WEB: &str = "kubectl create deployment web --image=podlab/web:1 --replicas=2";
const EXPOSE: &str = "kubectl expose deployment web --port=80 --target-port=8080";

#[track_caller]
fn assert_says(run: &Run, present: &[&str], absent: &[&str]) {
    assert_seen(run, &Options::default(), present, absent);
}

/// Two Pods behind a Service, which a client calls so many times a second.
fn served(rate: u32) -> Run {
    let spec = format!(
        "cluster: {{nodes: [{{name: node, count: 2}}]}}, \
         load: [{{name: shop, target: 'http://web', rate: {rate}, timeout: 1s}}]"
    );
    cluster(&spec, &[WEB, EXPOSE, "wait 20s"])
}

fn row_of(shown: &str, words: &str) -> usize {
    shown
        .lines()
        .position(|line| line.contains(words))
        .unwrap_or_else(|| panic!("{words}\n{shown}"))
}

#[test]
fn a_service_whose_workload_has_no_pods_does_not_blame_labels() {
    let run = two_nodes(&[WEB, EXPOSE, "kubectl scale deployment web --replicas=0", "wait 9s"]);
    assert_says(&run, &["no ready Pod"], &["selects", "label"]);
}

#[test]
fn a_service_keeps_its_row_and_shows_its_labels_when_its_selector_changes() {
    let mut run = two_nodes(&[
        "kubectl create deployment shop-blue --image=podlab/web:1 --replicas=8",
        "kubectl create deployment shop-green --image=podlab/web:2 --replicas=8",
        "kubectl expose deployment shop-blue --name=shop --port=80 --target-port=8080",
        "wait 15s",
    ]);
    let options = showing(Show { labels: true, ..Show::default() });
    let before = seen(&run, &options, LARGE);
    play(&mut run, &["kubectl set selector service shop app=shop-green", "wait 2s"]);
    let after = seen(&run, &options, LARGE);

    assert_eq!(row_of(&before, "Service shop"), row_of(&after, "Service shop"));
    assert_eq!(after.matches("app=shop-green").count(), 2, "{after}");
    let has_arrow = |words| after.lines().nth(row_of(&after, words)).unwrap().contains('▸');
    assert!(!has_arrow("shop-blue"), "{after}");
}

#[slow]
#[test]
fn each_disk_lies_in_the_row_of_its_claim() {
    let mut run = lesson("statefulset", &["kubectl scale statefulset db --replicas=3", "wait 40s"]);
    play(&mut run, &["kubectl delete pod db-0", "wait 30s"]);
    let shown = seen(&run, &Options::default(), LARGE);

    let rows = [0, 1, 2].map(|it| row_of(&shown, &format!("Claim data-db-{it}")));
    assert!(rows.is_sorted(), "{shown}");
    assert_eq!(rows, [0, 1, 2].map(|it| row_of(&shown, &format!("disk data-db-{it}"))), "{shown}");
}

#[slow]
#[test]
fn an_evicted_pod_says_so_and_the_meters_show_memory() {
    let run = lesson("evicted", &["wait 60s"]);
    assert_says(&run, &["Evicted"], &["Completed", "exit code"]);

    let veil = vec![ObjectKey::new(Kind::Namespace, "", "media")];
    let options = Options { veil, ..showing(Show { meters: true, ..Show::default() }) };
    let shown = seen(&run, &options, Size::new(80, 40));
    assert!(shown.contains("memory requested") && !shown.contains("uploads"), "{shown}");
}

#[slow]
#[test]
fn a_part_of_the_control_plane_that_runs_says_what_ails_it() {
    let three = "cluster: {controlPlanes: 3, nodes: [{name: node, count: 1}]}";
    let cases: [(&[&str], &[&str]); 5] = [
        (&["fault SlowDisk master-2 500", "wait 2s"], &["slow disk"]),
        (&["fault FillEtcd", "wait 15s"], &["NOSPACE"]),
        (&["fault AgeCertificates 366", "wait 2s"], &["0 of 3", "cert expired"]),
        (&["ssh master-1 etcdctl member remove 3", "wait 5s"], &["etcd 2 of 2", "removed"]),
        (
            &["fault LoseEtcdData master-2", "fault LoseEtcdData master-3", "wait 1s"],
            &["API server 0 of 3", "no etcd"],
        ),
    ];
    for (commands, words) in cases {
        let show = Show { control_plane: true, ..Show::default() };
        let run = cluster(three, commands);
        assert_seen(&run, &showing(show), words, &[]);
        let symptoms = Options { symptoms_only: true, ..showing(show) };
        assert_seen(&run, &symptoms, &[], &["slow disk", "NOSPACE", "expired"]);
    }
}

#[slow]
#[test]
fn an_api_server_is_overloaded_while_a_shared_level_is_full() {
    let mut run = lesson("greedy-agent", &["kubectl label nodes --all telemetry=on", "wait 40s"]);
    assert_says(&run, &["overloaded"], &[]);

    play(
        &mut run,
        &[
            "kubectl config use-context super-admin",
            "kubectl apply -f agents.yaml",
            r#"kubectl patch flowschema agents --type=merge -p '{"spec":{"matchingPrecedence":950}}'"#,
            "wait 70s",
        ],
    );
    assert_says(&run, &[], &["overloaded"]);
}

#[test]
fn stopped_controllers_leave_a_stale_lease_and_stale_endpoints() {
    let mut run = served(20);
    play(&mut run, &["fault StopComponent kube-controller-manager", "wait 1s"]);
    assert_says(&run, &["☆ stale lease"], &[]);

    play(
        &mut run,
        &["kubectl delete pods -l app=web --field-selector spec.nodeName=node-1", "wait 9s"],
    );
    assert_says(&run, &["✘ 1 stale"], &[]);
}

#[slow]
#[test]
fn pods_that_answer_unseen_keep_their_service_whole() {
    let run = lesson("everything-unknown", &["wait 90s"]);
    let picture = Picture::of(run.cluster(), &Options::default());
    assert!(picture.pods().any(|pod| pod.mark == Mark::Unknown));
    assert!(picture.services().all(|service| service.gap.is_none()));
}

#[slow]
#[test]
fn a_route_that_is_not_accepted_has_no_clients() {
    let run = lesson("new-door", &["wait 5s"]);
    assert_says(&run, &["not accepted by Gateway door", "✘ HTTP 404"], &["▼ buyers", "▼ readers"]);
}

#[test]
fn a_daemon_set_counts_its_pods_on_nodes_that_are_not_ready() {
    let set = "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: a}, spec: {
        selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}},
        spec: {containers: [{name: a, image: \"podlab/idle:1\"}]}}}}";
    let run = two_nodes(&[&apply(set), "wait 10s", "fault NodeDown node-1", "wait 70s"]);
    assert_says(&run, &["1 of 2 ready"], &[]);
}

#[test]
fn open_system_rows_are_not_called_empty() {
    let subject = vec![ObjectKey::new(Kind::Namespace, "", "kube-system")];
    let run =
        cluster("cluster: {nodes: [{name: node, count: 2}], addons: [coredns]}", &["wait 9s"]);
    assert_seen(&run, &Options { subject, ..Options::default() }, &["coredns"], &["no Pods yet"]);
}

#[test]
fn a_replica_set_that_does_not_shrink_has_no_arrow() {
    let run =
        two_nodes(&[WEB, "wait 9s", "kubectl set image deployment web web=nginx:none", "wait 20s"]);
    assert_says(&run, &["wants 2", "web:1", "nginx:none"], &["↓"]);
}

#[test]
fn a_container_that_has_exited_on_sigterm_is_done() {
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: a, finalizers: [a.example/b]}, spec: {containers: [
        {name: quick, image: \"nginx:1.27\"},
        {name: deaf, image: \"busybox:1.36\", command: [sleep, \"999\"]}]}}";
    let mut run =
        two_nodes(&[&apply(pod), "wait 15s", "kubectl delete pod a --wait=false", "wait 3s"]);
    let ruler = showing(Show { ruler: true, ..Show::default() });
    assert_seen(&run, &ruler, &["✔ quick", "● deaf", "SIGKILL"], &[]);

    play(&mut run, &["wait 30s"]);
    assert_seen(&run, &ruler, &["finalizer"], &["SIGTERM"]);
}

#[test]
fn the_ruler_follows_the_pod_that_was_deleted_last() {
    let start = "for name in a b c; do kubectl run $name --image=busybox:1.36 -- sleep 999; done";
    let mut run = two_nodes(&[start, "wait 15s"]);
    let options = showing(Show { ruler: true, ..Show::default() });

    for name in ["a", "c", "b"] {
        play(&mut run, &[&format!("kubectl delete pod {name} --wait=false"), "wait 3s"]);
        let ruler = Picture::of(run.cluster(), &options).ruler.unwrap();
        assert_eq!(&*ruler.pod.name, name);
    }
}

#[slow]
#[test]
fn the_first_lost_request_of_a_slow_client_is_not_every_request() {
    let mut run = served(1);
    play(&mut run, &["kubectl delete service web"]);
    let extent = |run: &Run| {
        let problems = symptom::all(&Picture::of(run.cluster(), &Options::default()));
        problems.into_iter().find_map(|problem| match problem {
            Symptom::Losing { extent, .. } => Some(extent),
            _ => None,
        })
    };
    for _ in 0..30 {
        if extent(&run).is_none() {
            play(&mut run, &["wait 200ms"]);
        }
    }
    assert_eq!(extent(&run), Some(Extent::Some));

    play(&mut run, &["wait 9s"]);
    assert_eq!(extent(&run), Some(Extent::All));
}

#[slow]
#[test]
fn a_failed_handshake_is_not_lost_at_a_pod() {
    let commands = [
        "openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example",
        "kubectl create secret tls shop-tls -n shop --cert=tls.crt --key=tls.key",
        "kubectl patch ingress shop -n shop --patch-file tls.yaml",
        "wait 15s",
    ];
    assert_says(&lesson("tls", &commands), &["served", "all fail"], &["/s fail"]);
}

#[test]
fn narrow_lanes_keep_their_names_and_their_marks() {
    let nodes = "cluster: {nodes: [{name: r115, count: 6}, {name: r116, count: 6}]}";
    let run = cluster(nodes, &["kubectl cordon r115-2", "fault NodeDown r116-3", "wait 2s"]);
    let shown = seen(&run, &Options::default(), Size::new(70, 16));
    for words in ["r115", "r116", "◔2", "✘3", "◔ cordoned"] {
        assert!(shown.contains(words), "{words}\n{shown}");
    }
}

#[test]
fn a_host_path_is_a_folder_and_a_second_claim_finds_it_taken() {
    let volume = "{apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {
        storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
        hostPath: {path: /mnt/data}}}";
    let claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: first}, spec: {
        storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {
        volumes: [{name: a, persistentVolumeClaim: {claimName: first}}],
        containers: [{name: a, image: nginx, volumeMounts: [{name: a, mountPath: /a}]}]}}";
    let mut run = two_nodes(&[&apply(volume), &apply(claim), &apply(pod), "wait 30s"]);
    assert_says(&run, &["folder first", "this node only"], &["attached", "disk"]);

    play(&mut run, &[&apply(&claim.replace("first", "second")), "wait 5s"]);
    assert_says(&run, &["volume taken"], &["no such class"]);
}

#[test]
fn a_pod_whose_container_has_completed_is_not_said_to_be_starting() {
    let mut run = two_nodes(&["kubectl run once --image=busybox:1.36 --restart=Never -- sleep 3"]);
    let mut has_completed = false;
    for _ in 0..60 {
        play(&mut run, &["wait 250ms"]);
        let picture = Picture::of(run.cluster(), &Options::default());
        if picture.pods().any(|pod| pod.status == "Completed") {
            has_completed = true;
            assert_says(&run, &["once has completed"], &["not ready yet"]);
        }
    }
    assert!(has_completed);
}

#[test]
fn a_pod_has_not_completed_while_one_of_its_containers_runs() {
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: pair}, spec: {restartPolicy: Never,
        containers: [{name: a, image: busybox, command: [echo, done]},
            {name: b, image: nginx, readinessProbe: {tcpSocket: {port: 81}}}]}}";
    let run = two_nodes(&[&apply(pod), "wait 30s"]);

    // kubectl counts only ready containers as running.
    let picture = Picture::of(run.cluster(), &Options::default());
    assert!(picture.pods().any(|pod| pod.status == "Completed"));
    assert_says(&run, &["not ready yet"], &["pair has completed"]);
}
