//! A teacher and some seats, each the whole app, driven by keys.

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::time::Duration;

use podlab_app::state::lab::playback::Audience;
use podlab_class_server::secret::random_number;
use podlab_classroom::connection::{Call, Channel, Reply, Transport};
use podlab_classroom::seat_client::{SavedSeat, SeatClient};
use podlab_classroom::teacher_client::TeacherClient;
use podlab_tui::TerminalApp;

use super::server::{RUNTIME, Server};
use crate::harness::{Terminal, at_home, podlab, press, slow};

pub(super) const TEACHER: usize = 0;

pub(super) struct Room {
    pub server: Server,
    pub apps: Vec<TerminalApp>,
    /// What the seat that changed last keeps on its device.
    pub saved: Rc<RefCell<String>>,
    /// The bodies of all answers that seats have got.
    pub received: Rc<RefCell<String>>,
    /// While it is set, what the teacher does is held up on its way to the server.
    pub is_teacher_delayed: Rc<Cell<bool>>,
    pub folder: tempfile::TempDir,
}

/// The teacher's transport.
struct Delaying {
    transport: Box<dyn Transport>,
    is_delayed: Rc<Cell<bool>>,
    held: Option<Call>,
}

impl Transport for Delaying {
    fn send(&mut self, call: Call) {
        if self.is_delayed.get() && call.channel == Channel::Action {
            self.held = Some(call);
        } else {
            self.transport.send(call);
        }
    }

    fn receive(&mut self) -> Option<Reply> {
        if let Some(call) = self.held.take_if(|_| !self.is_delayed.get()) {
            self.transport.send(call);
        }
        self.transport.receive()
    }
}

/// A seat's transport, which keeps what it receives.
struct Recording {
    transport: Box<dyn Transport>,
    received: Rc<RefCell<String>>,
}

impl Transport for Recording {
    fn send(&mut self, call: Call) {
        self.transport.send(call);
    }

    fn receive(&mut self) -> Option<Reply> {
        self.transport.receive().inspect(|reply| self.received.borrow_mut().push_str(&reply.body))
    }
}

impl Room {
    fn open() -> Self {
        Self::with(&["hello-pod"])
    }

    pub(super) fn with(arguments: &[&str]) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let server = Server::start(folder.path(), arguments);
        let mut teacher = at_home();
        let transport = server.client().into_transport(RUNTIME.handle().clone());
        let is_teacher_delayed = Rc::default();
        let delaying =
            Delaying { transport, is_delayed: Rc::clone(&is_teacher_delayed), held: None };
        let secret = server.teacher_secret().to_owned();
        teacher.teach_class(TeacherClient::new(Box::new(delaying), 1, secret));

        let (saved, received) = (Rc::default(), Rc::default());
        Self { server, apps: vec![teacher], saved, received, is_teacher_delayed, folder }
    }

    pub(super) fn sit_down(&mut self, saved: SavedSeat) -> usize {
        let seat = self.connect(saved);
        self.does(seat, "", r" \d/\d ");
        seat
    }

    /// Starts a seat's app, and does not wait for its lesson.
    pub(super) fn connect(&mut self, saved: SavedSeat) -> usize {
        let mut app = at_home();
        let device = Rc::clone(&self.saved);
        let transport = self.server.client().into_transport(RUNTIME.handle().clone());
        let recording = Recording { transport, received: Rc::clone(&self.received) };
        let client = SeatClient::new(Box::new(recording), random_number(), saved);
        app.join_class(client, Box::new(move |text| Ok(_ = device.replace(text.to_owned()))));
        self.apps.push(app);
        self.apps.len() - 1
    }

    pub(super) fn join(&mut self, name: &str) -> usize {
        self.sit_down(SavedSeat::new(self.server.join(name)))
    }

    /// Joins, and is sent the lesson after the first, whose screen matches `pattern`.
    pub(super) fn join_in_second_lesson(&mut self, name: &str, pattern: &str) -> usize {
        let seat = self.join(name);
        self.does(TEACHER, "", &format!("{name} +working"));
        if self.does(TEACHER, "n enter", "Sending|Not now").contains("Not now") {
            self.does(TEACHER, "down enter", "Sending");
        }
        self.does(seat, "", pattern);
        seat
    }

    /// Chooses the item of the teacher's menu that has this label.
    #[track_caller]
    pub(super) fn teacher_chooses(&mut self, label: &str, pattern: &str) -> String {
        // The last item is out of sight until the menu is scrolled.
        let is_last = label == "End the class";
        let menu = self.does(TEACHER, if is_last { "ctrl-o end" } else { "ctrl-o" }, label);
        let items = menu.lines().skip_while(|line| !line.contains("Class: ")).skip(1);
        let above = items.take_while(|line| !line.contains(label)).count();
        let downs = if is_last { 0 } else { above };
        self.does(TEACHER, &format!("{}enter", "down ".repeat(downs)), pattern)
    }

    /// Lets time pass for everybody.
    #[track_caller]
    pub(super) fn until(&mut self, is_so: impl Fn(&[TerminalApp]) -> bool) {
        let is_reached = (0..1_000).any(|_| {
            std::thread::sleep(Duration::from_millis(25));
            self.apps.iter_mut().for_each(|app| app.tick(50_000));
            is_so(&self.apps)
        });
        assert!(is_reached);
    }

    /// Presses keys, and lets time pass for everybody until the screen matches.
    #[track_caller]
    pub(super) fn does(&mut self, app: usize, keys: &str, pattern: &str) -> String {
        let mut screen = press(&mut self.apps[app], keys);
        let regex = regex::Regex::new(pattern).unwrap();
        for _ in 0..1_000 {
            if regex.is_match(&screen) {
                return screen;
            }
            std::thread::sleep(Duration::from_millis(25));
            self.apps.iter_mut().for_each(|app| app.tick(50_000));
            screen = press(&mut self.apps[app], "");
        }
        panic!("no {pattern:?} in\n{screen}");
    }
}

#[slow]
#[test]
fn a_learner_who_is_stuck_gets_help_and_a_grade() {
    let mut room = Room::open();
    let bob = room.join("Bob");
    let ada = room.join("Ada");
    room.does(ada, "1 enter", "SECRET reason");
    room.does(ada, "enter ? h", "SECRET nudge");
    room.does(ada, "'create secret generic flag' enter", "SECRET mistake");
    room.does(ada, "? h ctrl-o enter", "(?s)SECRET if.*Your hand is up");
    room.does(TEACHER, "", r"(?s)Ada +hand up +2/2 +\S+ +2 +wrong-kind.*Bob +working +1/2");

    room.does(TEACHER, "enter", "(?s)secret/flag created.*Ada's cluster, live");
    room.does(ada, "'get nodes' enter", "The teacher is looking");
    room.does(TEACHER, "", "node-1 +Ready");
    room.does(TEACHER, "'create configmap flag' enter", "Your own copy of Ada's cluster");
    room.does(TEACHER, "ctrl-o enter", "Ada's cluster, live");
    room.does(TEACHER, "ctrl-o enter", "You have taken over");
    room.does(TEACHER, "'create namespace shown' enter", "shown created");
    room.does(ada, "", "(?s)namespace/shown created.*The teacher has taken over");
    room.does(TEACHER, "? q", "Keys act on everybody");
    room.does(ada, "", "Need help");
    room.does(ada, "'get namespace shown' enter", "shown +Active");

    room.does(TEACHER, "space m 'Try <b>another</b> kind' enter", "Sending to Ada");
    room.does(ada, "esc", "Teacher: Try <b>another</b> kind");
    room.does(TEACHER, "ctrl-o end up up up enter enter", "Sending to Ada");
    room.does(ada, "", "reset you to the start of this step");
    room.does(ada, "'get secret flag' enter", "NotFound");
    room.does(ada, "'create configmap flag' enter wait:1s enter", "(?s)SECRET debrief.*Handed in");
    assert!(!press(&mut room.apps[bob], "").contains("Teacher:"));

    // The hints and the first answer count, although the rewind has removed the hints from the
    // inputs.
    room.does(TEACHER, "esc ctrl-o end enter enter", "The class has ended");
    let server = &room.server;
    let csv = room.server.page("Results", "results.csv");
    assert!(
        regex::Regex::new(
            r"Bob,flag,false,0,1.*\nAda,flag,true,1,1,2,The flag exists,reached,\d+,2,1,0,"
        )
        .unwrap()
        .is_match(&csv),
        "{csv}"
    );
    let teach = format!(
        "teach {} --fingerprint {} --secret {}",
        server.socket(),
        server.printed("Certificate"),
        server.teacher_secret()
    );
    assert_eq!(podlab(room.folder.path(), &format!("{teach} --export handed-in")).0, 0);
    assert_eq!(podlab(room.folder.path(), "grade handed-in -o csv"), (0, csv));
}

#[slow]
#[test]
fn the_teacher_pauses_breaks_shows_and_moves_on_for_everybody() {
    let mut room = Room::open();
    let ada = room.join("Ada");
    room.does(TEACHER, "", "Joined: 1");
    room.does(TEACHER, "p", "Ada +paused");
    let late = room.join("Ada");
    for seat in [ada, late] {
        room.does(seat, "", "The teacher has paused");
        press(&mut room.apps[seat], "space wait:100ms");
        assert!(!room.apps[seat].is_running());
    }
    room.does(TEACHER, "p x 'power off node-1' enter", "Ada 2 +working");
    for seat in [ada, late] {
        room.does(seat, "", "The teacher did this to your cluster: .*node-1");
        press(&mut room.apps[seat], "wait:100ms");
        assert!(!room.apps[seat].session().unwrap().cluster().is_on("node-1"));
    }
    room.does(
        TEACHER,
        "ctrl-o enter ctrl-o enter f4 'create namespace 看這裡' enter",
        "(?s)Invalid.*Everybody sees this screen",
    );
    room.does(late, "", "(?s)Invalid value: .看這裡.*This is the teacher's screen");
    room.does(late, "esc", "Need help");
    room.does(TEACHER, "ctrl-o enter ? q n enter", "hello-pod");
    for seat in [ada, late] {
        room.does(seat, "", "(?s)Restart policies.*Need help");
    }
    let projector = room.server.page("Projector", "");
    assert!(
        projector.contains("Restart policies")
            && projector.contains("<th>2</th>")
            && !projector.contains("Ada"),
        "{projector}"
    );
}

#[slow]
#[test]
fn a_lost_connection_a_closed_laptop_and_a_second_device_lead_to_the_same_seat() {
    let mut room = Room::open();
    let secret = room.server.join("Ada");
    let laptop = room.sit_down(SavedSeat::new(secret.clone()));
    room.server.kill();
    room.does(laptop, "2 enter", "(?s)Waiting for the class's.*Not connected to the class");
    room.does(laptop, "enter ? h 'create namespace offline' enter", "offline created");
    room.apps.pop();
    let saved = SavedSeat::parse(&room.saved.borrow()).unwrap();
    let laptop = room.sit_down(saved);
    room.server.restart();
    room.does(laptop, "", "SECRET nudge");

    let typed = podlab_classroom::protocol::grouped(&secret).to_lowercase();
    let phone = room
        .sit_down(SavedSeat::new(RUNTIME.block_on(room.server.client().join(&typed, "")).unwrap()));
    room.does(phone, "'label namespace offline from=phone' enter", "labeled");
    room.does(laptop, "", "(?s)labeled.*active on another device");
    room.does(laptop, "ctrl-o enter", "Need help");
    room.does(phone, "", "active on another device");

    // What was done before the next lesson came is handed in first.
    press(&mut room.apps[laptop], "'create configmap flag' enter");
    room.apps[laptop].session_mut().unwrap().run_for(podlab_engine::SimDuration::from_secs(1));
    let mut asleep = std::mem::replace(&mut room.apps[laptop], at_home());
    room.does(TEACHER, "", "Joined: 1");
    room.does(TEACHER, "n enter", "hello-pod");
    std::mem::swap(&mut room.apps[laptop], &mut asleep);
    room.does(laptop, "", "Restart policies");
    assert!(room.server.page("Results", "results.csv").contains("Ada,flag,true"));
}

#[slow]
#[test]
#[cfg(unix)]
fn podlab_join_asks_for_certificate_and_name_once() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &[]);
    let join = format!("join {} {}", server.socket(), server.printed("Code"));
    let (code, text) =
        podlab(folder.path(), &format!("{join} --plain --name Ada --fingerprint 1234"));
    assert!(code == 2 && text.contains("the server's fingerprint is"), "{text}");
    let mut terminal = Terminal::start(folder.path(), &join);
    terminal.sees("[y/N]").types("y\r").sees("first name").types("Zoë\r").sees("Welcome");
    terminal.types("create namespace mine\r").sees("mine created");
    drop(terminal);
    Terminal::start(folder.path(), &join).sees("Welcome").sees("Zoë.").sees("mine created");

    drop(server);
    Terminal::start(folder.path(), "replay").sees("mine created");
}

#[slow]
#[test]
fn the_teacher_sees_the_score_of_a_challenge_and_the_notes_on_a_step() {
    let folder = tempfile::tempdir().unwrap();
    let lesson = folder.path().join("survive.yaml");
    let text = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: survive}
spec:
  title: Survive
  cluster: {addons: [coredns]}
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: nginx}]}}
  steps:
  - say: Harden web.
    notes: Ask about replicas.
    goal:
      title: Survive
      parts:
      - {break: sigterm, target: web, expect: {recovered: true}, points: 1, unmet: Check it.}
      - {break: sigterm, target: web, expect: {secondsWithoutPod: 0}, points: 1, unmet: Check it.}
"#;
    std::fs::write(&lesson, text).unwrap();

    let mut room = Room::with(&[lesson.to_str().unwrap()]);
    let ada = room.join_in_second_lesson("Ada", "Harden web");
    room.does(TEACHER, "", "(?s)Ada +working +no check.*Ask about replicas");
    room.does(ada, "'check' enter", "1 of 2");
    room.does(TEACHER, "", "Ada +working +1/2 ");
}

#[slow]
#[test]
fn a_participants_failure_waits_for_their_answer() {
    let mut room = Room::with(&["worker-dies"]);
    let ada = room.join_in_second_lesson("Ada", "heartbeat");

    let is_on = |app: &TerminalApp| app.session().unwrap().cluster().is_on("node-1");
    room.does(ada, "wait:30s", "");
    assert!(is_on(&room.apps[ada]));
    room.does(ada, "1 enter wait:6s", "");
    assert!(!is_on(&room.apps[ada]));

    // The presenter's node waits for the presenter, who sees the vote, and the projector tells nothing.
    room.teacher_chooses("Present", "(?i)lab");
    room.does(TEACHER, "enter wait:30s", "1 of 1 participants");
    assert!(is_on(&room.apps[TEACHER]));
    assert!(!room.server.page("Projector", "").contains('✔'));
    room.does(TEACHER, "1 enter wait:6s", "");
    assert!(!is_on(&room.apps[TEACHER]));
}

#[slow]
#[test]
fn the_presenter_continues_a_narration_that_earlier_releases_ignore() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("tour.yaml");
    let text = "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tour}
spec:
  title: A tour
  cluster: {nodes: 2}
  timeline: [{at: 3s, say: Watch the node., fault: {kind: NodeDown, node: node-1}}]
";
    std::fs::write(&file, text).unwrap();

    let mut room = Room::with(&[file.to_str().unwrap()]);
    let ada = room.join_in_second_lesson("Ada", "A tour");
    for app in &mut room.apps {
        app.play_for(Audience::Viewer);
    }
    room.does(ada, "wait:3s", "Watch the node");

    let is_on = |app: &TerminalApp| app.session().unwrap().cluster().is_on("node-1");
    room.teacher_chooses("Present", "(?i)lab");
    room.does(TEACHER, "enter wait:30s", "run this step");
    room.teacher_chooses("Show your screen", "Everybody sees this screen");
    room.does(ada, "", "(?s)Watch the node.*teacher's screen");
    assert!(is_on(&room.apps[TEACHER]) && is_on(&room.apps[ada]));
    room.does(TEACHER, "space wait:3s", "node-1 is off");
    room.does(ada, "", "node-1 is off");
}

#[cfg(unix)]
#[slow]
#[test]
fn a_seat_learns_the_right_answers_of_an_exam_only_when_they_are_released() {
    let mut room =
        Room::with(&[concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/lessons/attempt/hosts.yaml")]);
    let ada = room.join("Ada");
    room.does(TEACHER, "", "Ada +working");
    room.does(TEACHER, "n enter down enter", "");
    room.does(ada, "", "ssh one");

    room.does(ada, "? down enter wait:1s 'kubectl delete cm old' enter", "deleted");
    room.does(TEACHER, "enter", "two ~ . kubectl delete cm old");
    room.does(ada, "? right enter down enter", "● In etcd");

    // The teacher's copy has the answer, so the server has got it too.
    room.until(|apps| apps[TEACHER].session().unwrap().lesson().steps()[2].answer.is_some());
    assert!(!room.apps[ada].session().unwrap().scenario().text.contains("keeps them in etcd"));

    room.does(ada, "? H enter", "releases them");
    room.does(TEACHER, "? q ctrl-o down down down enter enter", "Sending");
    room.does(ada, "", "3 of 7 points");
    let csv = room.server.page("Results", "results.csv");
    assert!(csv.contains("Ada,hosts,false,3,7,3,Where are objects stored?,reached"), "{csv}");
}
