//! The hall: power, switches, heat and repairs, as `dcim` and kubectl show them.

use std::sync::Arc;

use podlab_cluster::{Cluster, ClusterSpec, Input};
use podlab_engine::SimDuration;
use podlab_scenario::command::Command;
use podlab_scenario::{Run, Size, catalog};
use serde_json::{Value, json};

use crate::harness::{booted, booted_with, isolated, kubectl, lesson_start, slow};

/// Two rows, each with one rack of one server and its own PDU and cooling.
fn hall(mut fields: Value) -> Cluster {
    for field in ["racksPerRow", "serversPerRack", "racksPerPdu", "rowsPerCoolingZone"] {
        fields[field] = 1.into();
    }
    fields["rows"] = 2.into();
    booted_with(1, 0, 6, |spec| spec.hall = serde_json::from_value(fields).unwrap())
}

/// Runs a script. A line with `=>` must print what follows it, apart from spacing.
fn play(cluster: &mut Cluster, script: &str) {
    for line in script.trim().lines() {
        let (command, expected) = line.split_once(" => ").unwrap_or((line, ""));
        let mut output = String::new();
        match Command::parse(command).unwrap() {
            Command::Kubectl(line) => output = kubectl(cluster, &line),
            Command::Wait(span) => cluster.run_until(cluster.now() + span),
            Command::Fault(fault) => match cluster.preview(&fault) {
                Ok(_) => cluster.submit(Input::Fault(fault)),
                Err(error) => output = error.to_string(),
            },
            other => panic!("{other}"),
        }
        cluster.run_until(cluster.now());
        assert!(
            output.split_whitespace().collect::<Vec<_>>().join(" ").contains(expected),
            "{line}\n{output}"
        );
    }
}

#[test]
fn one_feed_is_enough_and_a_blackout_needs_a_start_by_hand() {
    let script = "
        kubectl get nodes -l hall/feeds=a,hall/pdu=2 -o name => node/r2-1
        fault EquipmentDown feed-a
        dcim status => 1 running, 1 no-power Failed: feed-a Switched off: <none>
        fault NodeUp r2-1 => r2-1 cannot start (no-power)
        fault EquipmentDown feed-b
        dcim power on pdu-1 => both feeds are down
        dcim power on feed-a => feed-a has failed
        fault EquipmentUp feed-a
        dcim status => 2 no-power Failed: feed-b Switched off: cooling-1, cooling-2, pdu-1, pdu-2
        fault NodeUp master-1 => master-1 cannot start
        dcim power on pdu-1
        wait 10s
        kubectl get nodes => r1-1 Ready
        fault NodeDown r1-1
        wait 10s
        dcim servers rack-1 => r1-1 off";
    play(&mut hall(json!({"singleFeedRacks": [2], "controlPlaneRacks": [1]})), script);
}

#[test]
fn a_rack_without_cooling_throttles_shuts_down_and_recovers() {
    let mut cluster = hall(json!({}));
    let script = r#"
        kubectl run hog --image=podlab/cpu-hog:1 --overrides='{"spec":{"nodeName":"r1-1","containers":[{"name":"hog","image":"podlab/cpu-hog:1","resources":{"requests":{"cpu":"4"}}}]}}' => created
        fault EquipmentDown cooling-1
        wait 65s
        dcim servers => r1-1 throttled 100%"#;
    play(&mut cluster, script);
    let used = |cluster: &Cluster| {
        let mut machine = cluster.node("r1-1").unwrap().machine.clone();
        machine.settle_cpu(cluster.now());
        machine.total_cpu_micros()
    };
    let before = used(&cluster);
    play(&mut cluster, "wait 1s");
    assert_eq!(used(&cluster) - before, 2_000_000, "two of four CPUs");
    let script = "
        wait 35s
        dcim status => 1 running, 1 overheated
        ssh r1-1 true => No route to host
        fault EquipmentUp cooling-1
        wait 80s
        dcim status => 2 running";
    play(&mut cluster, script);
}

#[test]
fn a_repair_waits_for_a_report_a_part_and_a_technician() {
    let repair = json!({"automatic": false, "technicians": 1, "disks": 0, "repairSeconds": 15, "deliverySeconds": 1});
    let script = "
        fault BreakServer r1-1 disk
        fault BreakServer r2-1
        fault BreakServer r2-1 => already broken
        dcim repair r1-1
        wait 5s
        dcim repairs => r1-1 disk 5s waiting for a part r2-1 board 5s not reported
        dcim auto-repair on
        dcim order disks 2
        wait 5s
        dcim repairs => r2-1 board 10s waiting for a technician In stock: boards 55, disks 1
        wait 30s
        dcim status => 2 running";
    play(&mut hall(json!({"repair": repair})), script);
}

#[test]
fn a_dead_switch_cuts_off_its_rack_until_it_is_repaired() {
    let script = "
        fault EquipmentDown switch-2
        fault Heal
        wait 60s
        kubectl get nodes => r2-1 NotReady
        fault EquipmentUp switch-2
        ssh r2-1 hostname => r2-1";
    play(&mut hall(json!({})), script);
}

#[test]
fn bad_input_is_explained() {
    let script = "
        fault LossySwitch 0 50 => the hall has no \"switch-0\"
        dcim servers r1-0 => names like feed-a
        dcim order disks -1 => from 1 to 1000
        dcim patch rack-1 rack-2 => not a kernel version
        dcim repair r1-1 => not a broken server
        dcim power on => cannot read";
    play(&mut hall(json!({})), script);
    play(&mut booted(1, 1, 0), "dcim status => this cluster has no hall");
    for (hall, error) in [
        (json!({"racksPerPdu": 0}), "racksPerPdu cannot be 0"),
        (json!({"controlPlaneRacks": [201]}), "the racks are 1 to 200"),
        (json!({}), "5003 nodes"),
    ] {
        let spec: ClusterSpec = serde_json::from_value(json!({"hall": hall})).unwrap();
        assert!(spec.check().unwrap_err().to_string().contains(error), "{error}");
    }
}

#[test]
fn the_full_hall_is_found_by_name() {
    let scenario = catalog::find("hall").unwrap().unwrap();
    let cluster = &scenario.spec().cluster;
    assert_eq!((cluster.check(), cluster.worker_count()), (Ok(()), 5_000));
}

/// The other tests play the hall's lessons in their small size.
#[slow]
#[test]
fn a_lesson_is_solved_among_5000_servers() {
    let scenario = catalog::find("pdu-gone").unwrap().unwrap();
    let mut run = Run::open(Arc::clone(&scenario), 1).unwrap();
    assert_eq!(run.cluster().nodes().len(), 5_000);

    run.run_all(&scenario.spec().solutions[0].run).unwrap();
    run.run_until_solved(SimDuration::from_secs(120));
    assert!(run.lesson().is_solved());

    let mut cluster = run.cluster().clone();
    let nodes = kubectl(&mut cluster, "get nodes -l hall/pdu=2");
    assert_eq!(nodes.matches("NotReady").count(), 500);
}

#[test]
fn the_canary_rack_has_a_pod_to_drain() {
    let mut cluster = lesson_start("patch-tuesday").cluster().clone();
    let nodes = kubectl(&mut cluster, "get pods -l app=shop -o jsonpath={..nodeName}");
    assert!(nodes.split(' ').any(|node| node.starts_with("r1-")), "{nodes}");
}

#[test]
fn the_lessons_have_5000_servers_and_a_small_size() {
    let lessons = catalog::all().unwrap();
    let in_hall: Vec<_> = lessons.iter().filter(|it| it.spec().cluster.hall.is_some()).collect();
    assert_eq!(in_hall.len(), 6);

    for lesson in in_hall {
        let small = lesson.in_size(Size::Small).unwrap();
        assert_eq!(lesson.spec().cluster.worker_count(), 5_000, "{}", lesson.name());
        assert!(small.spec().cluster.worker_count() <= 12, "{}", lesson.name());
        assert!(catalog::has(lesson) && catalog::has(&small));
    }
}

#[test]
fn the_size_is_chosen_by_a_variable() {
    let nodes = |size: &str| {
        let mut command = isolated(crate::harness::program());
        command.args(["sh", "--in", "rack-117", "-c", "kubectl get nodes -o name | wc -l"]);
        let output = command.env("PODLAB_SIZE", size).output().unwrap();
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
    };

    assert_eq!(nodes("small"), "12\n");
    assert_eq!(nodes("tiny"), "error: PODLAB_SIZE is \"tiny\"; expected small or full\n");
}
