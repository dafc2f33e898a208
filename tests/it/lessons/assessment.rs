//! Paths, exams and on-call nights.

use std::collections::BTreeSet;
use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_scenario::lint::lint;
use podlab_scenario::{GoalState, Language, Run, Scenario, catalog, draw, learning_path};
use podlab_tui::TerminalApp;

use crate::harness::{assert_shows, at_home, fields, press, slow, sweep};

fn titles(run: &Run, state: fn(&GoalState) -> bool) -> Vec<&str> {
    run.lesson()
        .goals()
        .filter(|goal| state(goal.2))
        .map(|goal| goal.1.title.get(Language::English))
        .collect()
}

/// Every goal fails after `idle` seconds of doing nothing, and holds after the solution.
fn assert_sound(scenario: &Arc<Scenario>, idle: u64) {
    assert_eq!(lint(scenario).iter().map(ToString::to_string).collect::<Vec<_>>(), [""; 0]);
    let mut run = Run::open(Arc::clone(scenario), 1).unwrap();
    let mut untouched = run.clone();
    untouched.run_for(SimDuration::from_secs(idle));
    assert_eq!(
        titles(&untouched, |state| *state != GoalState::Open),
        [""; 0],
        "{}",
        scenario.name()
    );
    run.run_for(SimDuration::from_secs(5));
    run.run_all(&scenario.spec().solutions[0].run).unwrap();
    assert_eq!(run.transcript().iter().find(|entry| entry.code != 0), None);
    run.run_until_solved(SimDuration::from_secs(120));
    assert_eq!(
        titles(&run, |state| !matches!(state, GoalState::Reached { .. })),
        [""; 0],
        "{}",
        scenario.name()
    );
    for lesson in scenario.spec().steps.iter().flat_map(|step| &step.task.as_ref().unwrap().review)
    {
        assert!(
            catalog::FILES.iter().any(|(file, _)| *file == format!("scenarios/{lesson}.yaml")),
            "{lesson}"
        );
    }
}

fn night(seed: u64) -> Arc<Scenario> {
    draw::find(&draw::night_name(seed)).unwrap()
}

#[slow]
#[test]
fn the_incidents_of_a_night_do_not_pass_by_themselves() {
    for seed in 1..=sweep(1, 4) {
        assert_sound(&night(seed), 260);
    }
}

/// The tasks of one file are proved together by the pool's own tests. A draw mixes the files.
#[slow]
#[test]
fn the_tasks_of_a_draw_do_not_disturb_each_other() {
    for seed in 1..=sweep(1, 3) {
        for name in ["cka", "ckad"] {
            assert_sound(&draw::find(&format!("exam-{name}-{seed}")).unwrap(), 20);
        }
    }
}

#[test]
fn four_nights_have_twelve_incidents() {
    let mut causes = BTreeSet::new();
    for night in (1..=4).map(night) {
        let explanations = night
            .spec()
            .steps
            .iter()
            .map(|step| step.task.as_ref().unwrap().explanation.get(Language::English));
        causes.extend(explanations.map(|text| text.lines().next().unwrap().to_owned()));
    }
    assert_eq!(causes.len(), 12);
}

#[test]
fn a_draw_has_ten_tasks_worth_100_points_and_depends_on_its_seed_alone() {
    for name in ["cka", "ckad", "kcna"] {
        let [first, again, other] =
            [1, 1, u64::MAX].map(|seed| draw::find(&format!("exam-{name}-{seed}")).unwrap());
        assert!(
            first.text == again.text && fields(&first.spec().steps) != fields(&other.spec().steps)
        );
        for steps in [&first.spec().steps, &other.spec().steps] {
            assert_eq!(
                steps
                    .iter()
                    .map(|step| step.say.get(Language::English))
                    .collect::<BTreeSet<_>>()
                    .len(),
                10
            );
            assert_eq!(steps.iter().map(|step| step.points()).sum::<u32>(), 100);
        }
    }
}

#[test]
fn paths_name_only_what_exists_and_know_every_domain_of_the_lessons() {
    let lessons = catalog::all().unwrap();
    let sections = || learning_path::all().iter().flat_map(|path| &path.sections);
    for name in sections().flat_map(|section| &section.lessons) {
        assert!(lessons.iter().any(|lesson| lesson.name() == name), "{name}");
    }
    for map in lessons.iter().flat_map(|lesson| lesson.spec().maps.chunks(1)) {
        assert!(sections().any(|section| section.is_mapped_by(map)), "{map:?}");
    }
    let mut app = at_home();
    assert_shows(&mut app, "3 tab", "Then: a ReplicationController");
    assert_shows(&mut app, "tab", "The core: begin here");
    assert_shows(&mut app, "down down enter", "‹ Controllers and");
}

/// Does what the report recommends for a task.
fn solve(app: &mut TerminalApp, task: usize) {
    let session = app.session_mut().unwrap();
    // The timeline sets some tasks up in the first seconds.
    session.run_for(SimDuration::from_secs(5));

    let explanation = session.scenario().spec().steps[task].task.clone().unwrap().explanation;
    for line in
        explanation.get(Language::English).lines().filter(|line| line.starts_with("kubectl"))
    {
        session.kubectl(line);
        session.run_for(SimDuration::from_secs(1));
    }
    session.run_for(SimDuration::from_secs(40));
}

#[slow]
#[test]
fn an_exam_tells_nothing_until_it_is_handed_in() {
    let mut app = at_home();
    assert_shows(&mut app, "3 tab tab enter", "Start the clock");
    assert_shows(&mut app, "enter", "60:00 left");
    for key in ["? space", "? [", "? x", "? ':topology' enter ? w"] {
        assert_shows(&mut app, key, "not available while the clock runs");
    }
    assert_shows(
        &mut app,
        "? ':lesson' enter ? down down down down down down 'get pods' enter",
        "Task 7",
    );
    solve(&mut app, 6);
    insta::assert_snapshot!(
        ["wait:1s", "? H enter", "pgdn"].map(|keys| press(&mut app, keys)).join("\n")
    );
    assert_shows(&mut app, "q down enter enter", "CKA practice exam 2");
}

#[slow]
#[test]
fn a_night_pages_and_counts_what_customers_lose() {
    let mut app = at_home();
    assert_shows(&mut app, "3 end enter end enter", "The pager is quiet");
    assert_shows(&mut app, "? ':topology' enter wait:30s", "Pager!");
    let paged = press(&mut app, "? ':lesson' enter");
    press(&mut app, "? x 'payments-1' enter ? x 'payments-2' enter wait:40s");
    insta::assert_snapshot!([paged, press(&mut app, "wait:50s ? H enter")].join("\n"));
}

#[test]
fn time_ends_an_assessment_and_a_goal_counts_only_if_it_still_holds() {
    let step = |name: &str| {
        format!(
            "{{say: x, goal: {{title: {name}, expr: \"exists('ConfigMap', 'default', '{name}')\"}}}}"
        )
    };
    let text = format!(
        "---\n{{apiVersion: podlab.dev/v1, kind: Scenario, metadata: {{name: short}}, spec: {{title: x, settle: 0s, solutions: [], \
         assessment: {{kind: exam, timeLimit: 5s, passMark: 50}}, steps: [{}]}}}}",
        ["late", "undone", "kept"].map(step).join(", ")
    );
    let mut run =
        Run::open(Arc::new(podlab_scenario::load::load("short.yaml", &text).unwrap()), 1).unwrap();
    let lines = "kubectl create cm kept;kubectl create cm undone;wait 1s;kubectl delete cm undone;wait 5s;kubectl create cm late;wait 1s";
    run.run_all(&lines.split(';').map(str::to_owned).collect::<Vec<_>>()).unwrap();
    assert!(run.lesson().is_finished() && !run.lesson().is_solved());
    assert_eq!(titles(&run, |state| matches!(state, GoalState::Reached { .. })), ["kept"]);
}
