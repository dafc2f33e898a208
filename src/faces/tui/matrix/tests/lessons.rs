//! The picture in the states of real lessons.

use insta::assert_snapshot;

use podlab_model::{Kind, ObjectKey};
use podlab_picture::{Options, Show};
use podlab_test_macros::slow;

use super::{
    ASCII, LARGE, SMALL, TINTED, crowded, in_all_panes, lesson, play, seen, seen_in, showing,
};

pub(super) const PORTS: Show = Show {
    ports: true,
    labels: false,
    meters: false,
    zones: false,
    taints: false,
    control_plane: false,
    ruler: false,
    dns: false,
    access: false,
    uses: false,
    calls: false,
    overview: false,
};

#[test]
fn a_first_pod_is_drawn_on_its_node() {
    let commands =
        ["kubectl delete pod greeter", "kubectl run hello --image=nginx:1.27", "wait 8s"];
    assert_snapshot!(
        "first-pod",
        in_all_panes(&lesson("hello-pod", &commands), &Options::default())
    );
}

#[test]
fn a_service_with_the_wrong_port_stops_short_of_its_pods() {
    let mut run = lesson("service", &["wait 3s"]);
    let options = showing(Show { labels: true, ..Show::default() });
    assert_snapshot!("no-service", seen(&run, &options, LARGE));

    play(&mut run, &["kubectl expose deployment web --port 80", "wait 5s"]);
    assert_snapshot!("wrong-port", in_all_panes(&run, &options));
    assert_snapshot!("wrong-port-tinted", seen_in(TINTED, &run, &options, SMALL));
    assert_snapshot!("wrong-port-ascii", seen_in(ASCII, &run, &options, LARGE));
}

#[slow]
#[test]
fn a_rollout_has_two_replica_sets_and_a_ruler() {
    let fixes = r#"kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"containers":[{"name":"checkout","env":[{"name":"DRAIN","value":"25s"}],"readinessProbe":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":2},"lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'"#;
    let run = lesson(
        "zero-lost",
        &[fixes, "wait 30s", "kubectl rollout restart deployment checkout", "wait 4s"],
    );
    assert_snapshot!("rollout", in_all_panes(&run, &showing(Show { ruler: true, ..PORTS })));
}

#[slow]
#[test]
fn a_disk_stays_in_the_lane_of_its_dead_node() {
    let run = lesson(
        "disk-elsewhere",
        &[
            r#"kubectl patch deployment ledger -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'"#,
            "wait 30s",
            "fault NodeDown a-1",
            "wait 380s",
        ],
    );
    assert_snapshot!("disk-on-dead-node", in_all_panes(&run, &Options::default()));
}

#[slow]
#[test]
fn a_quota_shows_who_fills_it() {
    let run = lesson("quota", &["kubectl delete namespace trial", "wait 12s"]);
    assert_snapshot!("quota", in_all_panes(&run, &Options::default()));
}

#[slow]
#[test]
fn the_control_plane_opens_when_a_machine_fails() {
    let mut run = lesson("ha-masters", &[]);
    assert!(!seen(&run, &Options::default(), LARGE).contains("follower"));

    play(
        &mut run,
        &[
            "fault NodeDown master-1",
            "wait 5s",
            "kubectl scale deployment web --replicas=3",
            "wait 2s",
        ],
    );
    assert_snapshot!("control-plane", in_all_panes(&run, &Options::default()));
}

#[test]
fn each_lane_says_why_it_refused_a_pod() {
    assert_snapshot!(
        "no-room",
        seen(&lesson("pending-cpu", &["wait 8s"]), &Options::default(), LARGE)
    );
}

#[slow]
#[test]
fn a_crowded_cluster_folds_what_is_well() {
    assert_snapshot!("crowded", seen(&crowded(), &Options::default(), LARGE));
}

#[slow]
#[test]
fn an_ingress_leads_to_its_services_and_a_veil_hides_the_answer() {
    let run = lesson(
        "opening-the-door",
        &[
            r#"kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'"#,
            "kubectl apply -f pool.yaml",
            "wait 5s",
            "kubectl create ingress shop --class=nginx '--rule=shop.example/*=shop:80' '--rule=shop.example/cart*=cart:80'",
            "wait 65s",
        ],
    );
    let veil = vec![ObjectKey::new(Kind::Deployment, "default", "cart")];
    assert_snapshot!("ingress", seen(&run, &Options::default(), LARGE));
    assert_snapshot!("ingress-veiled", seen(&run, &Options { veil, ..Options::default() }, LARGE));
}
