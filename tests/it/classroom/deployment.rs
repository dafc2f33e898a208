//! The manifests of `deploy/`, the stored formats, and the handouts of all lessons.

use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::handout::{ClassLesson, Disclosed};
use podlab_classroom::programme::Pace;
use podlab_classroom::seat_client::SavedSeat;
use podlab_classroom::stored::{self, LogVersion, Record};
use podlab_engine::SimDuration;
use podlab_scenario::load::load;
use podlab_scenario::{Language, catalog, draw};
use podlab_session::Session;
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;
use serde_json::{Value, json};

use super::server::Server;
use crate::harness::{fields, slow, sweep};

#[test]
fn the_manifests_come_up_in_podlab_and_survive_a_drain() {
    let mut session = Session::open(catalog::sandbox().unwrap(), 1).unwrap();
    session.write_file("classroom.yaml", include_str!("../../../deploy/classroom.yaml"));
    let mut kubectl = |line: &str| {
        let invocation = session.kubectl(&format!("-n podlab {line}"));
        assert!(session.run_until_done(invocation, SimDuration::from_secs(120)), "{line}");
        let (code, output) = session.cluster().outcome_of(invocation).unwrap();
        assert!(code == 0 && !output.contains("PodSecurity"), "{line}\n{output}");
        output.to_owned()
    };
    kubectl("apply -f classroom.yaml");
    kubectl("create secret generic database --from-literal=url=postgres://db/podlab");
    kubectl("rollout status deployment/classroom");
    kubectl("drain node-1 --ignore-daemonsets");
    kubectl("wait deployment/classroom --for=jsonpath={.status.readyReplicas}=3");
    assert_eq!(kubectl("get endpointslices -o jsonpath={.items[0].ports[0].port}"), "7636");

    // In the simulation a stand-in runs, so the real program is given the same arguments and probes
    // here.
    let container =
        kubectl("get deployment classroom -o jsonpath={.spec.template.spec.containers[0]}");
    let (container, folder): (Value, _) =
        (serde_json::from_str(&container).unwrap(), tempfile::tempdir().unwrap());
    let arguments =
        container["args"].as_array().unwrap()[1..].iter().map(|word| word.as_str().unwrap());
    let arguments: Vec<&str> = arguments
        .filter(|word| !word.starts_with("--listen=") && !word.starts_with("--url="))
        .collect();
    let server = Server::start(folder.path(), &arguments);
    for probe in ["readinessProbe", "livenessProbe"] {
        let mut stream = std::net::TcpStream::connect(server.socket()).unwrap();
        let request = format!(
            "GET {} HTTP/1.0\r\n\r\n",
            container[probe]["httpGet"]["path"].as_str().unwrap()
        );
        std::io::Write::write_all(&mut stream, request.as_bytes()).unwrap();
        assert!(std::io::read_to_string(stream).unwrap().starts_with("HTTP/1.0 200"));
    }
}

#[slow]
#[test]
fn every_handout_has_the_cluster_and_the_goals_of_its_lesson() {
    let lessons = catalog::all().unwrap().into_iter().step_by(sweep(10, 1));
    for whole in lessons.chain(draw::find("exam-cka")).chain(draw::find("night")) {
        let lesson = ClassLesson::try_from(whole.text.to_string()).unwrap();
        let text = lesson.handout(&Disclosed::default());
        let mut handout = load("handout", &text).unwrap().spec().clone();
        let whole = whole.spec();
        assert!(handout.solutions.is_empty() && !text.contains("```\\nkubectl -n"));

        // The goals of an exam come with the release of its answers.
        let released = lesson.handout(&Disclosed { debrief: true, ..Disclosed::default() });
        let released = lesson.is_exam().then(|| load("handout", &released).unwrap());
        let steps = released.as_ref().map_or(&handout.steps, |it| &it.spec().steps);
        let goals = [steps, &whole.steps].map(|all| Vec::from_iter(all.iter().map(|it| &it.goal)));
        assert_eq!(fields(&goals[0]), fields(&goals[1]));

        (handout.steps, handout.debrief) = (whole.steps.clone(), whole.debrief.clone());
        (handout.solutions, handout.wrong) = (whole.solutions.clone(), whole.wrong.clone());
        (handout.leaves, handout.vary) = (whole.leaves.clone(), whole.vary.clone());
        // A class plays one size. The field is private, and so is left out as text.
        let [handout, whole] = [&handout, whole].map(|spec| {
            let text = fields(spec);
            let (before, rest) = text.split_once(", small: ").unwrap();
            format!("{before}{}", rest.rsplit_once(", vary: ").unwrap().1)
        });
        assert!(handout == whole, "{}", lesson.name());
    }
}

/// The class that the rows of a sample give.
fn opened(sample: &str, version: u8) -> Class {
    let mut rows = sample
        .lines()
        .map(|row| stored::decode(0, &format!("podlab.dev/class {version}\n{row}")).unwrap());
    let Some(Record::Snapshot(mut class)) = rows.next() else { panic!("no snapshot") };
    for row in rows {
        let Record::Batch(batch) = row else { panic!("a second snapshot") };
        batch.apply(&mut class).into_iter().for_each(Result::unwrap);
    }
    *class
}

#[test]
fn version_1_of_a_class_and_of_a_saved_seat_opens_and_an_attempt_has_four_megabytes() {
    assert_eq!(SavedSeat::parse(include_str!("seat-version-1.json")).unwrap().secret.len(), 16);
    let mut class = opened(include_str!("class-version-1.jsonl"), 1);
    let id = class.attempt_ids().next().unwrap();
    assert!(
        class.attempt_text(id).unwrap().contains("create configmap flag\"")
            && class.attempt(id).unwrap().disclosed.debrief
    );

    let splice = json!({"base": 0, "keep": 1, "text": "x".repeat(4 << 20), "clock": ""});
    let event =
        json!({"seat": [id.seat, 1, {"upload": {"number": 0, "splice": splice, "status": {}}}]});
    let (event, at): (Event, _) =
        (serde_json::from_value(event).unwrap(), class.settings.started_at);
    assert_eq!(event.apply(&mut class, at, LogVersion::CURRENT.rules()).unwrap_err().status, 413);
}

#[test]
fn version_2_of_a_class_opens_with_its_rules_and_grades() {
    let class = opened(include_str!("class-version-2.jsonl"), 2);

    assert_eq!((class.rules.pace, class.rules.pass_mark), (Pace::Own, 80));
    assert_eq!(class.programme(), [2, 1]);
    let ids: Vec<_> = class.attempt_ids().collect();
    let [lesson, exam, _of_bob] = ids[..] else { panic!("{ids:?}") };
    assert!(class.attempt(exam).unwrap().disclosed.debrief);

    // The notes in the attempt still say what the kept grade does.
    let attempt = Attempt::parse("sample", &class.attempt_text(lesson).unwrap()).unwrap();
    let grade = Grade::of(attempt, Language::English).unwrap();
    assert_eq!(grade.notes, ["step 2: done by the teacher, and not counted"]);
    assert_eq!(grade.details, class.attempt(lesson).unwrap().graded().unwrap().grade.details);
}
