//! A narrated scenario: its pauses, its results, and that watching it changes nothing.

use podlab_session::attempt::Attempt;
use std::sync::Arc;

use podlab_app::dashboard::narration::{Clock, Narration, Source};
use podlab_app::guidance::scenario_ending::Ending;
use podlab_app::locale::Locale;
use podlab_app::outcome::{closing, results};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::lab::playback::Audience;
use podlab_lab::Programme;
use podlab_model::Kind;
use podlab_scenario::{Language, Run, Scenario, SolutionState, catalog, load, narration};
use podlab_test_macros::slow;

use super::{Learner, words};
use crate::tests::SMALL;

const FILE: &str = r#"apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tour}
spec:
  summary: The opening words.
  debrief: "- First point.\n- Second `point`.\n- Third point.\n- Fourth point."
  cluster: {nodes: 1}
  timeline:
  - {at: 3s, say: About **the** Service., break: wrong-port, target: web, for: 8s}
  - {at: 5s, run: [kubectl get service web -o name]}
  # A comment.
  - at: 15s
    break: sigterm
    target: packer
    expect: {exitCode: 0}
    say: {en: About packer., zh-Hant: 關於 packer}
  - {at: 1m, check: {deployment/web: {ready: 1}}}
  duration: 65s
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: packer}
spec:
  selector: {matchLabels: {app: packer}}
  template:
    metadata: {labels: {app: packer}}
    spec:
      containers:
      - {name: packer, image: "busybox:1.36", command: [sh, -c, "trap 'echo all packed; exit 0' TERM; sleep 999 & wait"]}
"#;

fn watch(scenario: Arc<Scenario>, size: (u16, u16)) -> Learner {
    let mut user = Learner::of(scenario, size);
    user.app.play_for(Audience::Viewer);
    user
}

fn watch_text(text: &str) -> Learner {
    watch(load("tour.yaml", text).unwrap().into(), SMALL)
}

impl Learner {
    fn clock(&self) -> Option<Clock> {
        self.scene(Narration::of).map(|narration| narration.clock)
    }

    fn seconds(&self) -> u64 {
        self.session().present().since(self.session().arrived_at()).as_secs()
    }

    /// Lets wall time pass until the clock pauses or a goal opens, and returns how many seconds that took.
    fn until_paused(&mut self) -> u64 {
        for frames in 0..10_000 {
            let awaits_solution = self.clock() == Some(Clock::AtGoal);
            if self.session().pace().is_paused() || awaits_solution {
                return frames / 4;
            }
            self.app.tick(250_000);
        }
        panic!("the clock does not pause\n{}", self.screen());
    }

    /// Returns the screen at the next pause.
    fn next_step(&mut self) -> String {
        self.press("space");
        self.until_paused();
        self.screen()
    }

    /// Shows the solution of the open goal, runs it, and waits for the next pause.
    fn play_solution(&mut self) {
        self.press("? S enter");
        self.until_paused();
    }

    fn timeline(&self) -> &Programme {
        self.app.active.as_ref().unwrap().view().lab.programme().unwrap()
    }
}

#[test]
fn each_step_waits_with_its_text_its_target_and_the_previous_result() {
    let mut user = watch_text(FILE);
    assert!(user.screen().contains("The opening words."), "{}", user.screen());

    user.until_paused();
    let screen = user.press("wait:20s");
    assert!(
        screen.contains("About the Service.") && screen.contains("The opening words."),
        "{screen}"
    );
    assert_eq!((user.seconds(), user.selected().kind), (2, Kind::Service));

    // The output of a command is shown even during a problem.
    let screen = user.press("space wait:4s");
    assert!(user.status().problem_count() == 1 && screen.contains("service/web\n"), "{screen}");

    user.until_paused();
    assert!(user.selected().name.starts_with("packer-") && user.screen().contains("About packer."));

    let screen = user.next_step();
    assert!(screen.contains("all packed"), "{screen}");
    assert_eq!((user.seconds(), user.clock()), (65, Some(Clock::BeforeEnding)));
}

#[slow]
#[test]
fn the_ending_compares_the_steps_and_leads_back_to_one() {
    let mut user = watch_text(FILE);
    user.until_paused();
    user.next_step();
    user.next_step();

    let screen = user.press("space");
    assert_eq!(user.app.workspace.front(), ScreenName::Results);
    assert!(screen.contains("Third point.") && !screen.contains("Fourth"), "{screen}");
    let steps = user.scene(Ending::of).unwrap().steps;
    let marks = Vec::from_iter(steps.iter().map(|step| (step.is_met, step.failed != "0")));
    assert_eq!(marks, [(None, true), (Some(true), false)]);

    user.press("down enter");
    assert_eq!(user.session().now().since(user.session().arrived_at()).as_secs(), 15);
    user.press("esc tab tab 1");
    assert!(user.app.is_running() && user.app.workspace.front() == ScreenName::Lesson);
}

#[slow]
#[test]
fn a_failed_command_and_a_check_with_a_typo_fail_their_steps() {
    let text = FILE
        .replace("get service web", "get service wbe")
        .replace("{deployment/web: {ready: 1}}", "{deployment/pakcer: absent}");
    let mut user = watch_text(&text);
    user.until_paused();
    user.next_step();

    let screen = user.next_step();
    let check = screen.lines().find(|line| line.contains("check deployment/pakcer")).unwrap();
    assert!(!check.contains('✔'), "{screen}");

    user.press("space");
    let ending = user.scene(Ending::of).unwrap();
    assert_eq!(Vec::from_iter(ending.steps.iter().map(|step| step.is_met)), [Some(false); 2]);
    assert!(ending.notes.iter().any(|note| note.text.contains("`packer`")));
}

#[slow]
#[test]
fn nothing_waits_for_a_script_or_in_a_file_without_say() {
    let mut scripted = Learner::of(load("tour.yaml", FILE).unwrap().into(), SMALL);
    let silent =
        FILE.replace("say: About **the** Service., ", "").replace("    say: {en", "    # {en");
    for user in [&mut scripted, &mut watch_text(&silent)] {
        user.press("wait:30s");
        assert!(user.app.is_running() && user.seconds() == 30, "{}", user.screen());
    }
}

#[slow]
#[test]
fn a_step_at_the_start_waits_too() {
    let mut user = watch_text(&FILE.replace("at: 3s", "at: 0s"));
    user.press("wait:5s");
    assert_eq!((user.seconds(), user.clock()), (0, Some(Clock::BeforeStep)));
    user.next_step();
    assert_eq!(user.seconds(), 14);
}

#[slow]
#[test]
fn a_command_a_skip_and_a_look_back_do_not_pass_a_step() {
    let mut user = watch_text(FILE);
    user.until_paused();
    let screen = user.press("'kubectl get deployments' enter wait:2s");
    assert!(screen.contains("UP-TO-DATE") && !user.timeline().items[0].has_begun(), "{screen}");

    user.press("esc space wait:5s");
    while user.app.is_running() {
        user.press(">");
    }
    assert_eq!((user.seconds(), user.clock()), (14, Some(Clock::BeforeStep)));

    user.press("< space");
    assert_eq!((user.seconds(), user.clock()), (14, Some(Clock::BeforeStep)));
}

#[slow]
#[test]
fn a_quiet_wait_is_played_faster_unless_the_user_switches_that_off() {
    let wall_seconds = ["", "? 8"].map(|keys| {
        let mut user = watch_text(FILE);
        user.until_paused();
        user.next_step();
        let screen = user.press(&format!("{keys} space wait:8s"));
        assert_eq!(matches!(user.clock(), Some(Clock::Faster(_))), keys.is_empty(), "{screen}");
        assert_eq!(screen.lines().next().unwrap().contains("10×"), keys.is_empty(), "{screen}");
        user.until_paused()
    });
    assert!(wall_seconds[0] < 12 && wall_seconds[1] > 35, "{wall_seconds:?}");
}

#[slow]
#[test]
fn expectations_after_an_action_of_the_user_say_so() {
    let note = words(&Locale::new(Language::English).text("playback-disturbed"));
    for (keys, is_noted) in
        [("", false), ("'kubectl scale deployment web --replicas=2' enter wait:1s esc", true)]
    {
        let mut user = watch_text(FILE);
        user.until_paused();
        user.press(keys);
        user.next_step();
        user.next_step();
        assert_eq!(words(&user.panes().status).contains(&note), is_noted, "{}", user.screen());
        assert_eq!(words(&user.press("space")).contains(&note), is_noted, "{}", user.screen());
    }
}

#[slow]
#[test]
fn the_source_marks_the_current_entry_and_opens_the_editor() {
    let mut user = watch_text(FILE);
    user.until_paused();
    assert_eq!(user.scene(Source::of).marked, 8..9);

    user.next_step();
    assert_eq!(user.scene(Source::of).marked, 11..16);

    assert!(user.press("tab tab tab").contains("12    - at: 15s"), "{}", user.screen());
    assert!(user.press("esc enter").contains("GNU nano"), "{}", user.screen());
}

#[slow]
#[test]
fn a_step_and_the_ending_fit_any_size() {
    let mut user = watch_text(&FILE.replace("About packer.", &"A very long text. ".repeat(60)));
    user.until_paused();
    for _ in 0..3 {
        user.next_step();
        for size in [(1, 1), (20, 5), (40, 12), (80, 24), (120, 24), (120, 36), (250, 70)] {
            user.resize(size);
            user.screen();
        }
        user.resize(SMALL);
        assert!(user.screen().lines().count() <= 24 && user.screen().contains("? help"));
    }
}

#[slow]
#[test]
fn a_long_narration_scrolls_and_the_coming_steps_are_not_revealed() {
    let long = format!("{} The last words.", "A very long text. ".repeat(60));
    let mut user = watch_text(&FILE.replace("About **the** Service.", &long));
    user.until_paused();
    let guide = words(&user.panes().story);
    assert!(guide.contains("Averylongtext") && !guide.contains("lastwords"), "{}", user.screen());

    for _ in 0..80 {
        assert!(!user.panes().story.contains("packer"), "{}", user.screen());
        user.press("shift-down");
    }
    assert!(words(&user.panes().story).contains("Thelastwords."), "{}", user.screen());
}

/// All that `podlab run` reports about a timeline.
fn figures(played: &Programme) -> Vec<String> {
    let locale = Locale::new(Language::English);
    let mut sentences = results::headline(&locale, &podlab_lab::RunVerdict::of(played, None));
    sentences.extend(results::ending(&locale, played));
    for item in &played.items {
        sentences.extend(results::brief(&locale, played, item).concat());
        sentences.extend(results::report(&locale, played, item).verdicts);
    }

    let mut lines = Vec::from_iter(sentences.into_iter().map(|sentence| sentence.text));
    lines.extend(closing::rows(played, &locale).into_iter().map(|row| row.result + &row.lost));
    let commands = played.items.iter().flat_map(|item| &item.commands);
    lines.extend(commands.map(|command| command.output.clone()));
    lines
}

fn step_through(subject: Option<&str>) {
    let all = catalog::experiments().unwrap();
    let own = Vec::from_iter(all.iter().filter(|scenario| scenario.label("subject") == subject));
    assert_eq!(own.len(), if subject.is_some() { 3 } else { 1 });

    // The released files have no goals, so watching them must change nothing at all.
    let folder =
        concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/it/released/437505c22/experiments");
    let released = Vec::from_iter(own.iter().filter_map(|scenario| {
        let text = std::fs::read_to_string(format!("{folder}/{}.yaml", scenario.name())).ok()?;
        Some(Arc::new(load("released.yaml", &text).unwrap()))
    }));
    assert_eq!(released.len(), 1);

    for scenario in own.into_iter().chain(&released) {
        let mut user = watch(Arc::clone(scenario), SMALL);
        let steps = &scenario.spec().steps;
        assert!(steps.len() >= 2, "{}", scenario.name());

        user.until_paused();
        let mut told = Vec::new();
        while user.clock() != Some(Clock::BeforeEnding) {
            assert!(told.len() < 50, "{}", user.screen());
            let step = user.scene(Narration::of).unwrap().step;
            let say = narration::in_one_paragraph(steps[step].say.get(Language::English));
            let opening = String::from_iter(words(&say.replace('`', "")).chars().take(30));
            if words(&user.panes().story).contains(&opening) {
                told.push(step);
            }
            match user.clock() {
                Some(Clock::AtGoal) => user.play_solution(),
                _ => drop(user.next_step()),
            }
        }
        told.dedup();
        assert_eq!(told, Vec::from_iter(0..steps.len()), "{}", scenario.name());

        assert_eq!(user.clock(), Some(Clock::BeforeEnding), "{}", user.screen());
        user.press("space wait:20s");
        if steps.iter().any(|step| step.goal.is_some()) {
            let lesson = user.session().lesson();
            let has_worked = |step: usize| lesson.steps()[step].solution == SolutionState::Worked;
            assert!(lesson.goals().all(|(step, ..)| has_worked(step)), "{}", scenario.name());
            assert!(user.timeline().items.iter().all(|item| item.has_passed() != Some(false)));
            continue;
        }
        let seed = user.session().cluster().seed().0;
        let unwatched = Programme::finished(Run::open(Arc::clone(scenario), seed).unwrap());
        assert_eq!(figures(user.timeline()), figures(&unwatched), "{}", scenario.name());
        assert!(user.scene(Ending::of).unwrap().takeaways.len() >= 2, "{}", scenario.name());
    }
}

macro_rules! stepping_equals_running {
    ($($name:ident: $subject:expr,)*) => {$(
        #[slow]
        #[test]
        fn $name() {
            step_through($subject);
        }
    )*};
}

stepping_equals_running! {
    stepping_through_the_pending_scenarios_equals_running_them: Some("pending"),
    stepping_through_the_sigterm_scenarios_equals_running_them: Some("sigterm"),
    stepping_through_the_service_scenarios_equals_running_them: Some("services"),
    stepping_through_the_volume_scenarios_equals_running_them: Some("volumes"),
    stepping_through_the_master_scenarios_equals_running_them: Some("masters"),
    stepping_through_the_quota_scenarios_equals_running_them: Some("quotas"),
    stepping_through_the_bad_day_equals_running_it: None,
}

const EXERCISE: &str = include_str!("../../../../../tests/it/lab/cases/exercise.yaml");

/// Skips the question, and reads its answer.
fn at_the_goal() -> Learner {
    let mut user = watch_text(EXERCISE);
    user.until_paused();
    assert_eq!(user.clock(), Some(Clock::AtQuestion));
    user.next_step();
    assert_eq!(user.clock(), Some(Clock::AtAnswer));
    user.next_step();
    assert_eq!(user.clock(), Some(Clock::AtGoal));
    user
}

fn points(user: &Learner) -> u32 {
    user.session().lesson().points_earned(1)
}

#[test]
fn a_question_is_answered_only_after_its_entry_has_run() {
    let mut user = watch_text(EXERCISE);
    user.until_paused();
    let source = |user: &Learner| user.scene(Source::of).lines.join("\n");
    assert!(!source(&user).contains("SECRET") && !source(&user).contains("answer: Refused"));

    assert!(!user.press("1 enter").contains("SECRET reason"));
    user.until_paused();
    assert!(user.screen().contains("SECRET reason"), "{}", user.screen());
    assert!(source(&user).contains("SECRET reason") && !source(&user).contains("SECRET solution"));
}

#[test]
fn the_timeline_waits_for_a_goal_and_a_replay_agrees() {
    let mut user = at_the_goal();
    user.press("wait:60s esc 0 wait:5s esc");
    assert!(user.clock() == Some(Clock::AtGoal) && !user.timeline().is_over());

    // The check of the next entry wants exactly two, but judges no solution of a person's own.
    user.run("kubectl scale deployment/web --replicas=2");
    user.press("wait:3s");
    user.run("kubectl scale deployment/web --replicas=3");
    user.until_paused();
    assert!(user.timeline().is_over() && points(&user) > 0, "{}", user.screen());
    assert!(user.timeline().items.iter().all(|item| item.has_passed() != Some(false)));

    let attempt = Attempt::parse("own", &user.session().attempt_text()).unwrap();
    let replayed = attempt.replay().unwrap().finish();
    assert_eq!(replayed.lesson().steps()[1].goal, user.session().lesson().steps()[1].goal);
    assert_eq!(replayed.cluster().steps(), user.session().cluster().steps());
}

#[test]
fn a_goal_whose_solution_was_seen_earns_no_points() {
    let mut user = at_the_goal();
    assert!(user.press("? S").contains("--replicas=2"));
    user.run("kubectl scale deployment/web --replicas=2");
    user.press("wait:5s");
    assert_eq!((user.session().lesson().current(), points(&user)), (2, 0));
}
