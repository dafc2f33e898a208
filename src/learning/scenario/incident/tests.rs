//! The names of incidents, and what a repair may not do.

use podlab_engine::SimDuration;

use super::*;
use crate::Run;
use crate::course::Course;

#[test]
fn a_name_has_a_topic_a_level_and_a_number_in_this_order() {
    for name in ["incident-7", "incident-network-7", "incident-level3-1", "incident-nodes-level2-0"]
    {
        assert_eq!(IncidentName::parse(name).unwrap().to_string(), name);
    }
    assert_eq!(IncidentName::parse("incident").unwrap().to_string(), "incident-1");
    for name in [
        "incidents-1",
        "incident-level4-1",
        "incident-level2-network-1",
        "incident-1-2",
        "incident-",
    ] {
        assert_eq!(IncidentName::parse(name), None, "{name}");
    }
}

#[test]
fn the_applications_need_only_concepts_that_the_course_has() {
    for number in 1..=Application::built_in().len() as u64 {
        for concept in (IncidentName { topic: None, level: 1, number }).needs() {
            assert!(Course::get().concept(concept).is_some(), "{concept}");
        }
    }
}

#[test]
fn a_probe_that_checks_nothing_does_not_count_as_a_repair() {
    let name = IncidentName::parse("incident-probes-1").unwrap();
    let stage = Stage::new(name.application()).unwrap();
    let incident = Incident::find(&stage, &name, &|it| it == Operator::ChangePort).unwrap();
    let scenario = story::scenario("probes", &name, &stage, &incident);
    let workload = &incident.planted[0].mistake.edit().unwrap().object.as_ref().unwrap().name;

    let mut run = Run::open(scenario.clone(), 1).unwrap();
    let mut honest = run.clone();
    let patch = r#"[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe",
        "value": {"exec": {"command": ["true"]}}}]"#;
    run.run_all(&[format!(
        "kubectl patch deployment {workload} -n notes --type=json -p '{patch}'"
    )])
    .unwrap();
    run.run_for(SimDuration::from_secs(90));
    assert_eq!(stage.symptom(run.cluster()), None);
    assert!(!run.lesson().is_solved());

    honest.run_all(&scenario.spec().solutions[0].run).unwrap();
    honest.run_until_solved(SimDuration::from_secs(120));
    assert!(honest.lesson().is_solved());
}
