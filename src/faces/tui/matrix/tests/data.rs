//! What the picture says as data, and what it keeps to itself.

use podlab_app::locale::Locale;
use podlab_app::topology_item::TopologyItem;
use podlab_picture::lane::{LANES_MAX, LaneUnit};
use podlab_picture::service::Gap;
use podlab_picture::{Mark, Options, Picture, Slots};
use podlab_scenario::Language;
use podlab_scenario::run::Run;
use podlab_test_macros::slow;

use super::lessons::PORTS;
use super::{LARGE, PLAIN, lesson, look, painted, play, seen};
use crate::capture::picture::text;
use crate::matrix::{Density, Drawing};

fn picture(run: &Run) -> Picture {
    Picture::of(run.cluster(), &Options::default())
}

#[slow]
#[test]
fn symptoms_say_that_something_fails_but_not_why() {
    let options = Options { symptoms_only: true, show: PORTS, ..Options::default() };
    let cases: [(&str, &[&str], &str, &[&str]); 4] = [
        (
            "service",
            &["kubectl expose deployment web --port 80", "wait 5s"],
            "all fail",
            &[":8080", "to :80"],
        ),
        ("quota", &["wait 12s"], "0 of 2 ready", &["exceeded quota", "no room for"]),
        ("pending-cpu", &["wait 5s"], "Pending", &["no room", "500m left"]),
        ("nothing-answers", &["wait 5s"], "no endpoints", &["selects", "app="]),
    ];

    for (name, commands, symptom, reasons) in cases {
        let run = lesson(name, commands);
        let (hidden, open) = (seen(&run, &options, LARGE), seen(&run, &Options::default(), LARGE));
        assert!(hidden.contains(symptom), "{symptom}\n{hidden}");
        for reason in reasons {
            assert!(
                open.contains(reason) && !hidden.contains(reason),
                "{reason}\n{open}\n{hidden}"
            );
        }
    }
}

#[test]
fn a_service_stands_above_all_workloads_that_it_picks() {
    let mut run = lesson(
        "service",
        &[
            "kubectl expose deployment web --port 80 --target-port 8080",
            "kubectl run canary --image=podlab/web:2 --labels=app=web",
            "wait 10s",
        ],
    );
    let group = &picture(&run).bands[0].groups[0];
    let names: Vec<&str> = group.workloads.iter().map(|workload| &*workload.id.name).collect();
    assert_eq!(names, ["web", "canary"]);
    assert_eq!(group.services[0].links.len(), 4);

    // It keeps its place when it picks nothing.
    play(&mut run, &["kubectl set selector service web app=wbe", "wait 3s"]);
    let group = &picture(&run).bands[0].groups[0];
    assert_eq!(group.services[0].gap, Some(Gap::PicksNoPod));
    assert_eq!(&*group.workloads[0].id.name, "web");
}

#[test]
fn a_missing_config_map_is_named_below_its_workload() {
    let run = lesson(
        "hello-pod",
        &[
            "kubectl create deployment web --image=nginx:1.27",
            "kubectl create configmap settings --from-literal=a=b",
            "kubectl set env deployment web --from=configmap/settings",
            "wait 10s",
            "kubectl delete configmap settings",
            "kubectl delete pod -l app=web",
            "wait 10s",
        ],
    );
    let shown = seen(&run, &Options::default(), LARGE);
    assert!(shown.contains("✘ ConfigMap settings") && shown.contains("lacks config"), "{shown}");
}

#[test]
fn a_hall_has_a_lane_for_some_racks_and_counts_its_pods() {
    let text = "
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: hall}
spec:
  title: Hall
  summary: Hall
  fastStart: true
  cluster:
    controlPlaneNodes: false
    nodes: []
    hall: {rows: 2, racksPerRow: 8, serversPerRack: 4}
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 100
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: 'podlab/idle:1'}]}
  steps: [{say: Look.}]
";
    let run = Run::open(podlab_scenario::load("hall.yaml", text).unwrap().into(), 1).unwrap();
    let picture = picture(&run);

    assert_eq!(picture.lane_unit, LaneUnit::Racks);
    assert!(picture.lanes.len() <= LANES_MAX);
    let nodes: u32 = picture.lanes.iter().map(|lane| lane.nodes.count).sum();
    assert_eq!(nodes as usize, run.cluster().nodes().len());
    let web = picture.workloads().next().unwrap();
    assert_eq!((web.mark, web.spread.all.count, web.pods.len()), (Mark::Ready, 100, 0));
    insta::assert_snapshot!("hall", seen(&run, &Options::default(), LARGE));
}

#[test]
fn the_picture_can_be_sent_as_json() {
    let json = serde_json::to_value(picture(&lesson("quota", &["wait 12s"]))).unwrap();
    let web = &json["bands"][0]["groups"][1]["workloads"][0];
    assert_eq!(web["id"], "deployments/team/web");
    assert_eq!(web["denial"], "quota");
}

#[test]
fn a_pod_keeps_its_slot_when_a_neighbour_goes() {
    let run =
        lesson("forbidden", &["kubectl scale deployment web -n shop --replicas=3", "wait 15s"]);
    let locale = Locale::new(Language::English);
    let look = look(&run, PLAIN, &locale);
    let mut before = picture(&run);
    let mut after = before.clone();
    let web = &mut after.bands[0].groups[0].workloads[0];
    let mut gone = web.pods.remove(0);
    web.spread.all.count -= 1;
    web.spread.lanes[0].count -= 1;

    let mut slots = Slots::default();
    slots.keep(&mut before);
    slots.keep(&mut after);
    for density in [Density::Airy, Density::Full, Density::Tight, Density::Marks] {
        let [before, drawn] = [&before, &after].map(|it| Drawing::fit(it, &look, LARGE, density));
        for pod in after.pods().map(|pod| TopologyItem::Pod(pod.id.0.clone())) {
            assert_eq!(drawn.area_of(&pod), before.area_of(&pod), "{density:?}");
        }
    }
    let drawing = Drawing::fit(&after, &look, LARGE, Density::Full);
    insta::assert_snapshot!("empty-slot", text(&painted(&drawing, PLAIN, LARGE)));

    // The next Pod takes the slot that is free.
    gone.id.0.name = "next".into();
    after.bands[0].groups[0].workloads[0].pods.push(gone);
    slots.keep(&mut after);
    assert_eq!(after.pods().map(|pod| pod.slot).collect::<Vec<_>>(), [1, 2, 0]);
}
