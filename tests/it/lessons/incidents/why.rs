//! *Why* is asked about the symptom of an incident, and never sees what was planted.

use std::collections::BTreeMap;
use std::io::{Write, stdout};

use podlab_explain::diagnosis::unwell;
use podlab_scenario::incident::{Application, Incident, IncidentName, Stage};

use super::judge::{Judgement, ask_why, judge};
use crate::harness::{slow, sweep};

/// The incidents with these numbers, of which three in ten have several mistakes.
fn judgements(numbers: impl Iterator<Item = u64> + Clone) -> Vec<(IncidentName, Judgement)> {
    let of_application = |application: &'static Application| {
        let stage = Stage::new(application).unwrap();
        let healthy = stage.install(&[]).unwrap();
        assert_eq!(stage.symptom(&healthy), None, "{}", application.name);
        assert_eq!(unwell(&healthy, 3), [], "{} is healthy", application.name);

        let level = |number| [1, 1, 1, 2, 1, 1, 1, 2, 1, 3][number as usize % 10];
        let names = numbers.clone().map(|number| IncidentName {
            topic: None,
            level: level(number),
            number,
        });
        let own = names.filter(|name| name.application().name == application.name);
        Vec::from_iter(own.map(|name| {
            let incident = Incident::find(&stage, &name, &|_| true).unwrap();
            let mistakes = Vec::from_iter(incident.planted.iter().map(|it| &it.mistake));
            let answer = ask_why(&incident.broken, &incident.symptom);
            (name, judge(&healthy, &incident.broken, &mistakes, &answer))
        }))
    };
    Application::built_in().iter().flat_map(of_application).collect()
}

fn is_right(judgement: Judgement) -> bool {
    matches!(judgement, Judgement::Named | Judgement::NamedAsOtherSide)
}

#[slow]
#[test]
fn why_finds_nothing_in_the_healthy_applications_and_names_what_was_planted() {
    // 1316 has a typo in the volume of a StatefulSet that has claims. In 1365, a Pod's kubectl
    // misses an object, and may not ask whether the namespace exists.
    let mut wrong = judgements((1..=sweep(2, 14)).chain([1316, 1365]));
    wrong.retain(|(_, judgement)| !is_right(*judgement));
    assert_eq!(wrong, []);
}

#[test]
#[ignore = "takes a quarter of an hour when optimised; it measures a rate; see docs/contributing/content.md"]
fn why_names_the_cause_of_95_percent_of_2000_incidents() {
    let all = judgements(1..=2_000);
    let mut counts = BTreeMap::<Judgement, usize>::new();
    for (name, judgement) in &all {
        *counts.entry(*judgement).or_default() += 1;
        if !is_right(*judgement) {
            writeln!(stdout(), "{name}: {judgement:?}").unwrap();
        }
    }

    writeln!(stdout(), "{counts:?}").unwrap();
    assert!(all.iter().filter(|(_, it)| is_right(*it)).count() * 100 >= all.len() * 95);
    assert_eq!(counts.get(&Judgement::CalledHealthy), None);
    assert_eq!(counts.get(&Judgement::BlamedInnocent), None);
}
