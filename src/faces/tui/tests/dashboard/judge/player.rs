//! Plays a random session with keys, clicks and typed commands, and judges the screen after each step.

use podlab_app::command::Command;
use podlab_app::dashboard::objects;
use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::outgoing::FileCheck;
use podlab_app::screen_name::{Focus, ScreenName};
use podlab_app::state::lab::Saved;
use podlab_app::state::origin::Origin;
use podlab_app::state::terminals::Terminals;
use podlab_engine::{Seed, SimDuration, Stream};
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{self, Plan};
use podlab_session::Session;

use super::claims::{self, Claims, Row};
use super::properties::{self, Property, Violation};
use super::witness::{Settings, Witness, text};
use crate::capture::screenshot::{KeyStep, Keys};
use crate::event::Event;
use crate::tests::learner::Learner;
use crate::tests::{SMALL, app, plain};

const LOOK_INTERVAL: SimDuration = SimDuration::from_millis(500);
/// Longer than any repair's commands take.
const REPAIR_SECONDS_MAX: u64 = 200;

pub(super) struct Player {
    pub(super) user: Learner,
    pub(super) witness: Witness,
    random: Stream,
    start: Settings,
    /// What the user has changed by other means than a failure.
    touched: Vec<ObjectKey>,
    /// The screen after the last step, unless time has been rewound since.
    last: Option<Claims>,
    /// The rows that have finished in one step, and the session after it.
    cuts: Vec<(Vec<Row>, Session)>,
    /// The countdowns that have been followed to their end.
    followed: Vec<claims::Countdown>,
    pub(super) transcript: Vec<String>,
    pub(super) violations: Vec<Violation>,
}

fn key_event(code: KeyCode) -> Event {
    Event::Key(KeyEvent::new(code, KeyModifiers::NONE))
}

impl Player {
    pub(super) fn new(session: &Session, seed: u64) -> Self {
        let mut app = app(podlab_scenario::Language::English, plain());
        app.attach(session.clone());
        app.session_mut().unwrap().pace_mut().resume();
        let mut witness = Witness::default();
        let start = properties::state(&mut witness, session.cluster());

        let mut player = Self {
            user: Learner::with(app, SMALL),
            witness,
            random: Seed(seed).stream("judge"),
            start,
            touched: Vec::new(),
            last: None,
            cuts: Vec::new(),
            followed: Vec::new(),
            transcript: Vec::new(),
            violations: Vec::new(),
        };
        player.user.app.update(Command::Focus(Focus::Cluster));
        // A lesson counts requests from the first action on, and the witness from the start.
        if player.is_in_lesson() {
            player.type_line("kubectl create configmap first");
        }
        player.wait(2);
        player
    }

    /// Stops at the first step with a violation, since later ones would repeat it.
    pub(super) fn play(&mut self, steps: usize) {
        for _ in 0..steps {
            let scenario = std::sync::Arc::clone(self.user.session().scenario());
            self.step();
            // A fix that adds masters continues in a new cluster.
            if self.user.session().scenario().text != scenario.text {
                return;
            }
            let seconds = self.pick(&[0, 0, 1, 1, 2, 3, 6, 7]);
            self.wait(seconds);
            self.judge();
            if !self.violations.is_empty() {
                return;
            }
        }
        // In a lesson, `0` leaves what the learner has typed, and a session cannot be saved.
        if self.is_in_lesson() {
            return;
        }
        self.repair_everything();
        if self.violations.is_empty() && !self.cuts.is_empty() {
            self.repeat();
        }
    }

    fn is_in_lesson(&self) -> bool {
        !self.user.session().lesson().is_sandbox()
    }

    /// A run takes as long as the session, so only one of the cuts is run.
    fn repeat(&mut self) {
        let index = self.random.below(self.cuts.len() as u64) as usize;
        let (rows, session) = &self.cuts[index];
        let saved = podlab_lab::saved_steps::write(session, "saved").unwrap();
        self.violations = properties::of_saved_session(rows, &saved, session);
        self.transcript.extend((!self.violations.is_empty()).then_some(saved));
    }

    fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.random.below(choices.len() as u64) as usize].clone()
    }

    fn step(&mut self) {
        match self.random.below(100) {
            0..26 => {
                self.select();
                let number = self.pick(&["1", "2", "3", "4"]);
                self.press(number);
            }
            26..36 => self.search_failure(),
            36..44 => {
                let key = self.select();
                let owner = self.user.scene(|scene| scene.workload(&key).map(|it| it.id.0.clone()));
                let picked = [Kind::Deployment, Kind::StatefulSet]
                    .map(|kind| ObjectKey { kind, ..key.clone() });
                self.touched.extend(owner.into_iter().chain(picked));
                self.touched.extend(Some(key).filter(|key| key.kind == Kind::ResourceQuota));
                let sign = self.pick(&["+", "-"]);
                self.press(sign);
            }
            44..68 => self.repair(),
            68..69 => self.try_fix(),
            69..74 => self.undo(),
            74..88 => {
                let line = self.command();
                self.type_line(&line);
            }
            _ => {
                let seconds = self.pick(&[5, 8, 12, 20, 45]);
                self.wait(seconds);
            }
        }
    }

    fn note(&mut self, text: &str) {
        self.transcript.push(format!("{:>8} {text}", self.user.session().elapsed().to_string()));
    }

    /// Clicks an object. Each kind is equally likely, or most would be Pods.
    fn select(&mut self) -> ObjectKey {
        let mut keys = self.user.scene(objects::all);
        let mut kinds = Vec::from_iter(keys.iter().map(|key| key.kind));
        podlab_engine::Sort::stable_sort(&mut kinds[..]);
        kinds.dedup();
        let kind = self.pick(&kinds);
        keys.retain(|key| key.kind == kind);

        let key = self.pick(&keys);
        self.click(&key);
        self.user.selected()
    }

    pub(super) fn click(&mut self, key: &ObjectKey) {
        self.note(&format!("select {key}"));
        self.user.app.update(Command::SelectObject(key.clone()));
    }

    /// Unlike [`Learner::press`], it draws no frame and tests no fix in the background.
    pub(super) fn press(&mut self, keys: &str) {
        self.note(&format!("press {keys}"));
        for step in Keys::parse(keys).unwrap().0 {
            if let KeyStep::Key(key) = step {
                self.user.app.on(Event::Key(key));
            }
        }
        self.pass(LOOK_INTERVAL);
        for _ in 0..3 {
            if !matches!(self.user.app.workspace.front(), ScreenName::Lesson) {
                self.user.app.on(key_event(KeyCode::Esc));
            }
        }
    }

    fn search_failure(&mut self) {
        let all = Vec::from_iter(failure::built_in());
        for _ in 0..10 {
            let failure = self.pick(&all);
            // For a failure that does not apply, enter offers to leave for the lab.
            if Plan::new(failure, self.user.session().cluster(), None).is_ok() {
                return self.press(&format!("? x '{}' enter", failure.name));
            }
        }
    }

    fn undo(&mut self) {
        if self.is_in_lesson() && self.user.step_count() <= 1 {
            return;
        }
        self.press("ctrl-z");
        self.last = None;
    }

    fn try_fix(&mut self) {
        // A fix may change any setting of the application.
        let keys = self.start.keys().map(|(key, _)| key.clone());
        self.touched.extend(keys.filter(|key| key.kind != Kind::Node));
        self.press("? 9");
        // It hides the row of its own commands.
        self.last = None;
        for _ in 0..100_000 {
            if !self.user.app.active.as_ref().unwrap().view().dashboard.fixes.is_wanted {
                return self.pass(LOOK_INTERVAL);
            }
            self.user.app.tick(10_000);
        }
        panic!("9 waits for ever\n{}", self.transcript.join("\n"));
    }

    /// A command that is harmless, harmful or a repair.
    fn command(&mut self) -> String {
        let cluster = self.user.session().cluster();
        let mut workloads = self.witness.workloads(cluster);
        workloads
            .retain(|(key, _)| key.kind != Kind::DaemonSet && !key.namespace.ends_with("-system"));
        let nodes = Vec::from_iter(cluster.nodes().iter().map(|node| node.name.clone()));
        let ((workload, value), node) = (self.pick(&workloads), self.pick(&nodes));
        let (name, number) = (&workload.name, self.random.below(1_000));
        let container = text(&value["spec"]["template"]["spec"]["containers"][0]["name"]);
        let original = |field| self.start.get(&(workload.clone(), field)).unwrap();
        let (image, replicas) =
            (text(&original("template")["containers"][0]["image"]), original("replicas"));

        let service = Some(ObjectKey { kind: Kind::Service, ..workload.clone() });
        let machine = Some(ObjectKey::new(Kind::Node, "", &*node));
        let own = Some(workload.clone());
        let commands = [
            (format!("label node {node} note={number} --overwrite"), None),
            (format!("create configmap extra-{number}"), None),
            ("get pods".to_owned(), None),
            (format!("delete pod missing-{number}"), None),
            (format!("delete pod -l app={name} --wait=false"), None),
            (format!("rollout restart {workload}"), None),
            (format!("scale {workload} --replicas={}", number % 5), own.clone()),
            (format!("set image {workload} {container}=nginx:typo"), own.clone()),
            (format!("set selector service {name} app=other"), service.clone()),
            (format!("cordon {node}"), machine),
            (format!("scale {workload} --replicas={replicas}"), own.clone()),
            (format!("set image {workload} {container}={image}"), own.clone()),
            (format!("rollout undo {workload}"), own),
            (format!("set selector service {name} app={name}"), service),
            (format!("uncordon {node}"), None),
            ("delete networkpolicy --all".to_owned(), None),
        ];
        let (command, touched) = self.pick(&commands);
        self.touched.extend(touched);
        format!("kubectl -n {} {command}", workload.namespace)
    }

    pub(super) fn type_line(&mut self, line: &str) {
        self.note(&format!("type {line}"));
        self.user.app.on(Event::Paste(line.to_owned()));
        self.user.app.on(key_event(KeyCode::Enter));
        for _ in 0..REPAIR_SECONDS_MAX {
            self.pass(LOOK_INTERVAL);
            if self.user.app.active.as_ref().unwrap().terminal().is_none_or(|it| it.is_at_prompt())
            {
                break;
            }
        }
        self.user.app.on(key_event(KeyCode::Esc));
    }

    /// Presses `0`, and waits until its commands have ended.
    pub(super) fn repair(&mut self) {
        let label = self.claims().repair.filter(|_| !self.is_in_lesson());
        let Some(label) = label else { return self.press("? 0") };
        let before = self.state();
        self.press("0");
        for _ in 0..2 * REPAIR_SECONDS_MAX {
            if !claims::is_repairing(&self.user) {
                break;
            }
            self.pass(LOOK_INTERVAL);
        }
        let after = self.state();
        self.violations.extend(properties::of_repair(&label, &before, &after));
    }

    fn repair_everything(&mut self) {
        // A repair may have to wait for a master to boot, or for a Pod in which it runs a command.
        let mut seconds_left = REPAIR_SECONDS_MAX;
        while self.violations.is_empty() {
            let is_offered = self.claims().repair.is_some();
            let state = self.state();
            let left = properties::of_last_repair(&self.start, &state, &self.touched);
            if !is_offered && left.is_empty() {
                self.wait(12);
                return self.judge();
            }
            if seconds_left == 0 {
                let endless = Violation {
                    property: Property::RepairsWork,
                    text: "0 never runs out".to_owned(),
                };
                return self.violations.extend(if is_offered { vec![endless] } else { left });
            }
            if is_offered {
                self.repair();
            }
            self.wait(if is_offered { 1 } else { 5 });
            seconds_left -= 5;
            self.judge();
        }
    }

    pub(super) fn wait(&mut self, seconds: u64) {
        for _ in 0..2 * seconds {
            self.pass(LOOK_INTERVAL);
        }
    }

    fn pass(&mut self, span: SimDuration) {
        let active = self.user.app.active.as_mut().unwrap();
        self.witness.look(active.session.cluster());
        while active.view().lab.is_skipping() {
            active.with_lab(|lab, session| lab.work(session));
            self.witness.look(active.session.cluster());
        }
        active.session.pace_mut().resume();
        active.with_lab(|lab, session| lab.run_for(session, span));
        self.witness.look(active.session.cluster());
        self.user.app.follow_session();
    }

    pub(super) fn state(&mut self) -> Settings {
        properties::state(&mut self.witness, self.user.session().cluster())
    }

    pub(super) fn claims(&mut self) -> Claims {
        claims::read(&mut self.user)
    }

    pub(super) fn saved(&self, what: Saved) -> String {
        let app = &self.user.app;
        let active = app.active.as_ref().unwrap();
        let origin = Origin::of(active.session.scenario());
        let check = FileCheck::new(&origin, &active.session);
        let file = what.file(active, &check, "saved.yaml", None, &app.locale).unwrap().unwrap();
        String::from_utf8(file.content().to_vec()).unwrap()
    }

    pub(super) fn judge(&mut self) {
        let mut claims = self.claims();
        self.note(&format!("    {}", claims.words));
        claims.countdowns.retain(|countdown| !self.followed.contains(countdown));
        self.followed.extend(claims.countdowns.clone());

        let (session, cluster) = (self.user.session(), self.user.session().cluster());
        self.witness.probe(cluster);
        self.violations.extend(properties::of_instant(&claims, &self.witness, cluster));

        if let Some(last) = &self.last {
            self.violations.extend(properties::of_finished_rows(last, &claims));
            let is_new =
                |row: &&Row| row.is_finished && row.lost.is_some() && !last.rows.contains(row);
            let finished = Vec::from_iter(claims.rows.iter().filter(is_new).cloned());
            if !finished.is_empty() {
                self.cuts.push((finished, session.clone()));
            }
        }
        self.last = Some(claims);
    }
}
