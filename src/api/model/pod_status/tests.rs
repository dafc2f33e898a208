//! Tests of the two forms of a status.

use podlab_engine::SimTime;
use serde_json::json;

use super::*;
use crate::resources::QosClass;
use crate::{PodPhase, from_value, time};

fn running() -> CompactStatus {
    let since = time::time(SimTime::from_secs(5));
    let spec = json!({"containers": [{"name": "web", "image": "nginx", "resources": {"requests": {"cpu": "1"}}}]});
    let instance = Instance {
        id: 7,
        restart_count: 0,
        image: "nginx:1".into(),
        image_id: "sha".into(),
        actual_resources: None,
    };
    let gate =
        PodCondition { type_: "gate".into(), status: "False".into(), ..PodCondition::default() };
    CompactStatus {
        spec: Arc::new(from_value(spec).unwrap()),
        token_volume: None,
        phase: PodPhase::Running,
        qos_class: QosClass::Burstable,
        host_ip: [10, 0, 0, 1].into(),
        pod_ip: Some("10.244.0.2".into()),
        start_time: since.clone(),
        generation: Some(1),
        conditions: std::array::from_fn(|at| CompactCondition {
            is_true: at != 2,
            since: since.clone(),
            reason: None,
        }),
        containers: Box::new([CompactContainer {
            list: ContainerList::App,
            index: 0,
            state: State::Running { since: Some(since.clone()) },
            last_state: None,
            instance: Some(instance),
            is_started: true,
            is_ready: true,
        }]),
        extras: Some(Box::new(Extras {
            first_conditions: vec![gate],
            nominated_node: Some("node-2".into()),
            ..Extras::default()
        })),
    }
}

#[test]
fn both_forms_give_the_same_answers_and_the_compact_one_stays_compact() {
    let compact = LazyPodStatus::from(running());
    let full = LazyPodStatus::from(running().expand());
    for status in [&compact, &full] {
        assert_eq!((status.phase(), status.qos_class()), ("Running", Some("Burstable")));
        assert_eq!(
            (status.pod_ip(), status.pod_ips().collect()),
            (Some("10.244.0.2"), vec!["10.244.0.2"])
        );
        assert_eq!(status.nominated_node(), Some("node-2"));
        assert!(status.holds("ContainersReady") && !status.holds("Ready") && !status.holds("gate"));
        assert!(
            status.condition("gate").is_some() && status.condition("DisruptionTarget").is_none()
        );
    }
    assert_eq!(compact.condition_state("Ready"), full.condition_state("Ready"));
    assert_eq!(compact, full);
    assert!(compact.full.get().is_none());
}

#[test]
fn another_spec_makes_a_difference_only_where_the_status_shows_it() {
    let with_spec = |change: fn(&mut PodSpec)| {
        let mut status = running();
        change(Arc::make_mut(&mut status.spec));
        LazyPodStatus::from(status)
    };
    assert_eq!(with_spec(|spec| spec.active_deadline_seconds = Some(5)), running().into());
    assert_ne!(with_spec(|spec| spec.containers[0].resources = None), running().into());
}

#[test]
fn a_change_reaches_the_methods_and_no_other_owner() {
    let before = Arc::new(LazyPodStatus::from(running()));
    let mut after = Arc::clone(&before);
    LazyPodStatus::make_mut(&mut after).phase = Some("Failed".into());
    assert_eq!((before.phase(), after.phase()), ("Running", "Failed"));
    assert_eq!(after.expanded().container_statuses, before.expanded().container_statuses);
}
