//! The views Requests and Messages, drawn into the areas that they get beside a story.

use std::sync::LazyLock;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::command::Command;
use podlab_app::context::{Context, Medium};
use podlab_app::locale::Locale;
use podlab_app::screen::load::LoadScreen;
use podlab_app::screen::open::OpenScreen;
use podlab_app::screen::trace::TraceScreen;
use podlab_app::screen_name::Sight;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::symbols::Glyphs;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::{Language, catalog, load};
use podlab_session::{ComponentName, Fault, Session};
use podlab_test_macros::slow;

use super::plain;
use crate::capture::picture;
use crate::memory::Memory;
use crate::screen::open::drawing;
use crate::screen_context::ScreenContext;
use crate::theme::{Colours, Theme};

const LARGE: (u16, u16) = (80, 22);
const SMALL: (u16, u16) = (51, 13);
const LOW: (u16, u16) = (51, 11);

const FIXES: &str = r#"patch deployment checkout -p '{"spec":{"template":{"spec":{"containers":[{"name":"checkout","env":[{"name":"DRAIN","value":"25s"}],"readinessProbe":{"httpGet":{"path":"/ready","port":8080},"periodSeconds":2},"lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'"#;

static SHOP: LazyLock<Session> = LazyLock::new(|| lesson("control-loop"));

/// Three rollouts, of which the last has the fixes.
static ROLLOUTS: LazyLock<Session> = LazyLock::new(|| {
    let mut session = lesson("zero-lost");
    session.run_for(SimDuration::from_secs(7));
    run(&mut session, "rollout restart deployment checkout", 19);
    run(&mut session, FIXES, 18);
    run(&mut session, "rollout restart deployment checkout", 26);
    session
});

fn lesson(name: &str) -> Session {
    Session::open(catalog::find(name).unwrap().unwrap(), 1).unwrap()
}

fn run(session: &mut Session, line: &str, seconds: u64) {
    session.kubectl(line);
    session.run_for(SimDuration::from_secs(seconds));
}

/// A view on a session, without the app around it.
struct Bench {
    screen: OpenScreen,
    memory: Memory,
    active: ActiveSession,
    theme: Theme,
    locale: Locale,
    lesson_list: LessonList,
}

impl Bench {
    fn new(screen: impl Into<OpenScreen>, session: Session) -> Self {
        Self {
            screen: screen.into(),
            memory: Memory::default(),
            active: ActiveSession::new(session),
            theme: plain(),
            locale: Locale::new(Language::English),
            lesson_list: LessonList::open(Vec::new(), None).unwrap(),
        }
    }

    fn requests(session: Session) -> Self {
        Self::new(LoadScreen::default(), session)
    }

    /// The messages in the shop, after some commands that each got so many seconds.
    fn messages(lines: &[&str], seconds: u64) -> Self {
        let mut session = SHOP.clone();
        lines.iter().for_each(|line| run(&mut session, line, seconds));
        Self::new(TraceScreen::default(), session)
    }

    fn with<T>(&mut self, act: impl FnOnce(&mut OpenScreen, &ScreenContext<'_>) -> T) -> T {
        self.active.refresh();
        let context = ScreenContext {
            app: Context {
                symbols: self.theme.symbols(),
                locale: &self.locale,
                lesson_list: &self.lesson_list,
                active: Some(&self.active),
                class: None,
                front: self.screen.name(),
                sight: Sight::default(),
                rows: 20,
                medium: Medium::Terminal,
            },
            theme: self.theme,
            body: Rect::default(),
            is_front: true,
            memory: &self.memory,
        };
        act(&mut self.screen, &context)
    }

    fn press(&mut self, command: &Command, times: usize) -> Vec<Command> {
        let each = (0..times).map(|_| {
            self.with(|screen, context| {
                let translated = drawing(screen)
                    .translate(command, context)
                    .unwrap_or_else(|| vec![command.clone()]);
                Vec::from_iter(
                    translated.iter().flat_map(|command| screen.update(command, context)),
                )
            })
        });
        each.flatten().collect()
    }

    /// Draws away from the corner of a larger buffer, and checks that the margin stays empty.
    fn seen(&mut self, (width, height): (u16, u16)) -> String {
        let area = Rect::new(3, 2, width, height);
        let mut whole = Buffer::empty(Rect::new(0, 0, width + 6, height + 4));
        self.with(|screen, context| {
            drawing(screen).paint(context, area, &mut whole, &mut crate::hit::HitAreas::default())
        });

        let mut inside = Buffer::empty(Rect::new(0, 0, width, height));
        for at in area.positions() {
            inside[(at.x - area.x, at.y - area.y)] = std::mem::take(&mut whole[at]);
        }
        assert_eq!(whole, Buffer::empty(whole.area));
        picture::text(&inside)
    }

    /// Asserts that the texts are shown in this order.
    #[track_caller]
    fn shows(&mut self, size: (u16, u16), texts: &[&str]) -> String {
        let shown = self.seen(size);
        let mut rest = shown.as_str();
        for text in texts {
            rest = rest.split_once(text).unwrap_or_else(|| panic!("no {text:?} in\n{shown}")).1;
        }
        shown
    }
}

fn scaled() -> Bench {
    Bench::messages(&["scale deployment shop --replicas=3", "get pods"], 3)
}

#[test]
fn both_views_stay_as_they_were_seen() {
    for (name, mut bench) in
        [("requests", Bench::requests(ROLLOUTS.clone())), ("messages", scaled())]
    {
        for size in [LARGE, SMALL, LOW] {
            insta::assert_snapshot!(format!("{name}-{}x{}", size.0, size.1), bench.seen(size));
        }
    }
}

#[slow]
#[test]
fn both_views_draw_in_ascii_in_chinese_and_at_any_size() {
    for mut bench in [Bench::requests(ROLLOUTS.clone()), scaled()] {
        bench.theme = Theme { colours: Colours::None, glyphs: Glyphs::Ascii };
        for action in [Command::Top, Command::Wide, Command::Left, Command::Right] {
            let shown = bench.seen(LARGE) + &bench.seen(SMALL);
            assert!(shown.is_ascii(), "{shown}");
            bench.press(&action, 1);
        }

        bench.theme = Theme { colours: Colours::True, glyphs: Glyphs::Unicode };
        for language in Language::ALL {
            bench.locale = Locale::new(language);
            bench.seen(SMALL);
            for width in [0, 1, 2, 7, 8, 9, 13, 25, 40, 72, 300] {
                for height in [0, 1, 2, 4, 6, 9, 18, 70] {
                    bench.seen((width, height));
                }
            }
        }
    }
}

#[test]
fn the_costs_of_the_actions_add_up_to_what_was_lost() {
    let lost = ROLLOUTS.cluster().loads()[0].since(ROLLOUTS.arrived_at()).lost();
    let shown = Bench::requests(ROLLOUTS.clone()).shows(
        LARGE,
        &[&format!("{lost} failed in total"), "1  restart", "2  patch", "3  restart"],
    );

    let costs = shown.lines().find(|line| line.contains("✔ 0 failed")).unwrap();
    let numbers =
        costs.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse::<u64>().ok());
    assert_eq!(numbers.sum::<u64>(), lost, "{shown}");
    // Each of three Pods was replaced three times, and the legend has a dot too.
    assert_eq!(shown.matches('●').count(), 10, "{shown}");
}

#[slow]
#[test]
fn an_action_costs_the_requests_that_were_in_flight() {
    let mut session = lesson("zero-lost");
    session.run_for(SimDuration::from_secs(2));
    run(&mut session, "create configmap harmless", 15);
    // The requests of the second before are still being answered.
    session.run_until(SimTime::from_secs(session.now().as_secs() + 1));
    run(&mut session, "delete pod --all --wait=false", 8);

    Bench::requests(session).shows(LARGE, &["1  create", "2  delete", "✔ 0 failed", "reset"]);
}

#[test]
fn the_arrows_read_one_second_after_another() {
    let mut bench = Bench::requests(ROLLOUTS.clone());
    bench.seen(LARGE);
    bench.press(&Command::Left, 200);
    bench.shows(LARGE, &["0:00  20 answered  0 failed"]);
    bench.press(&Command::Right, 3);
    bench.shows(LARGE, &["0:03  20 answered"]);
    bench.press(&Command::Right, 200);
    bench.shows(LARGE, &["Failed: "]);
}

#[test]
fn the_past_has_neither_the_actions_nor_the_messages_that_came_later() {
    let mut requests = Bench::requests(ROLLOUTS.clone());
    let mut messages = Bench::new(TraceScreen::default(), ROLLOUTS.clone());
    for bench in [&mut requests, &mut messages] {
        let present = bench.seen(LARGE);
        let then = ROLLOUTS.arrived_at() + SimDuration::from_secs(20);

        bench.active.session.look_at(then);
        let shown = bench.shows(LARGE, &["restart"]);
        assert!(!shown.contains("patch") && shown != present, "{shown}");

        bench.active.session.look_at_present();
        assert_eq!(bench.seen(LARGE), present);
    }
}

#[slow]
#[test]
fn a_long_run_keeps_its_start_and_its_faults_on_the_chart() {
    let mut session = SHOP.clone();
    session.run_for(SimDuration::from_secs(30));
    session.fault(Fault::NodeDown { node: "node-2".into() }).unwrap();
    session.run_for(SimDuration::from_secs(370));

    Bench::requests(session.clone()).shows(LARGE, &["1  power off", "└0:00", "└6:00", "timed out"]);
    let story =
        ["power off node-2", "gives up on", "not ready", "evicts", "create Pod", "is ready"];
    Bench::new(TraceScreen::default(), session).shows((80, 40), &story);
}

#[slow]
#[test]
fn up_and_down_choose_among_the_clients() {
    let mut session = lesson("lock-the-network");
    session.run_for(SimDuration::from_secs(5));
    let names: Vec<String> =
        session.cluster().loads().iter().map(|it| it.spec.name.to_string()).collect();

    let mut bench = Bench::requests(session);
    bench.shows(SMALL, &[&format!("▸ {}", names[0]), &names[1], &names[2]]);
    bench.press(&Command::Down, 2);
    bench.shows(LOW, &[&format!("▸ 3/3 {}", names[2])]);
}

#[slow]
#[test]
fn an_exam_shows_a_policy_as_a_timeout_and_hides_what_the_scenario_did() {
    let scenario = |assessment: &str, task: &str| {
        let text = format!(
            "
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {{name: shut}}
spec:
  title: Shut
  summary: A policy drops every request.
  debrief: That was all.
  minutes: 1
  cluster: {{controlPlaneNodes: false, network: {{plugin: calico}}}}
  {assessment}
  manifests:
  - apiVersion: v1
    kind: Pod
    metadata: {{name: web, labels: {{app: web}}}}
    spec: {{containers: [{{name: web, image: nginx}}]}}
  - apiVersion: v1
    kind: Pod
    metadata: {{name: caller}}
    spec: {{containers: [{{name: web, image: nginx}}]}}
  - apiVersion: v1
    kind: Service
    metadata: {{name: web}}
    spec: {{selector: {{app: web}}, ports: [{{port: 80}}]}}
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {{name: shut}}
    spec: {{podSelector: {{matchLabels: {{app: web}}}}, policyTypes: [Ingress]}}
  load:
  - {{name: callers, target: 'http://web', rate: 5, from: pod/caller}}
  settle: 20s
  steps:
  - say: Open it.
    goal: {{title: Open, expr: 'false'}}
    {task}
"
        );
        let mut session = Session::open(load("shut.yaml", &text).unwrap().into(), 1).unwrap();
        session.run_for(SimDuration::from_secs(6));
        session
    };

    Bench::requests(scenario("", "")).shows(LARGE, &["denied by a NetworkPolicy"]);
    let exam = scenario(
        "assessment: {kind: exam, timeLimit: 10m, passMark: 50}",
        "task: {points: 1, competency: CKA/storage/claims}",
    );
    let shown = Bench::requests(exam.clone()).shows(LARGE, &["timed out"]);
    assert!(!shown.contains("denied"), "{shown}");
    Bench::new(TraceScreen::default(), exam).shows(LARGE, &["Run a command"]);
}

#[slow]
#[test]
fn each_command_is_followed_to_its_end() {
    let stories: [(&str, &[&str]); 6] = [
        (
            "run a --image=nginx",
            &["create Pod a", "has no node", "bind it", "starts", "Pod a runs"],
        ),
        ("run a --image=nope", &["create Pod a", "pulls the image", "cannot pull the image"]),
        (
            "expose deployment shop --name x --port 80",
            &["create Service x", "new Service", "create"],
        ),
        (
            "delete pod -l app=shop",
            &["delete Pod ×2", "create Pod ×2", "sends a signal", "is gone"],
        ),
        (
            "drain node-2 --ignore-daemonsets",
            &["change Node", "evict Pod", "create Pod", "is gone"],
        ),
        (
            "rollout restart deployment shop",
            &["change Deployment", "is ready", "wants 1", "wants 0"],
        ),
    ];
    for (line, story) in stories {
        Bench::messages(&[line], 15).shows((80, 60), story);
    }
}

#[slow]
#[test]
fn a_hundred_like_messages_are_one() {
    let mut bench = Bench::messages(&["create deployment many --image=nginx --replicas=100"], 20);
    bench.shows(LARGE, &["create Pod ×100", "×100"]);
}

#[test]
fn a_refusal_is_shown_with_its_reason() {
    let mut bench = Bench::messages(&[], 0);
    bench.active.session.submit(podlab_session::Input::Keys {
        terminal: 0,
        bytes: b"kubectl create deployment Bad_x --image=nginx\r".to_vec(),
    });
    bench.active.session.run_for(SimDuration::from_secs(2));
    bench.shows(SMALL, &["✘ refused with 422", "is invalid"]);

    let lines = ["create quota q --hard=pods=2", "scale deployment shop --replicas=3"];
    let mut bench = Bench::messages(&lines, 3);
    bench.press(&Command::Bottom, 1);
    bench.shows(LARGE, &["FailedCreate ×", "exceeded quota"]);
}

#[test]
fn the_keys_step_through_messages_and_commands() {
    let mut bench =
        Bench::messages(&["scale deployment shop --replicas=3", "run a --image=nginx"], 4);
    bench.shows(LARGE, &["kubectl run a"]);
    bench.press(&Command::Left, 1);
    bench.press(&Command::Down, 5);
    let folded = bench.shows(LARGE, &["kubectl scale", "The controller manager creates Pod shop-"]);
    assert!(!folded.contains("status"), "{folded}");

    assert!(matches!(
        bench.press(&Command::Why, 1)[..],
        [Command::Explain(_) | Command::OnObject(..)]
    ));
    assert!(matches!(bench.press(&Command::Describe, 1)[..], [Command::OnObject(..)]));

    bench.press(&Command::Enter, 1);
    bench.shows(LARGE, &["Deployment status", "The controller manager creates Pod shop-"]);

    // Back at the latest command, it follows the next one.
    bench.press(&Command::Right, 1);
    run(&mut bench.active.session, "delete pod a", 1);
    bench.shows(LARGE, &["kubectl delete pod a"]);
}

#[slow]
#[test]
fn a_command_goes_on_when_the_components_are_started_again() {
    let mut session = lesson("message-trace");
    session.run_for(SimDuration::from_secs(3));
    run(&mut session, "apply -f news.yaml", 3);
    for component in [ComponentName::KubeControllerManager, ComponentName::KubeScheduler] {
        session.fault(Fault::StartComponent { component, node: None }).unwrap();
        session.run_for(SimDuration::from_secs(25));
    }

    let mut bench = Bench::new(TraceScreen::default(), session);
    bench.shows(LARGE, &["start component kube-scheduler", "bind Pod to a node"]);
    bench.press(&Command::Left, 2);
    bench.shows(LARGE, &["kubectl apply", "create Deployment news", "starts the container"]);
}
