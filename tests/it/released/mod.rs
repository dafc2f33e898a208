//! What released versions of podlab wrote opens whole. The files in each folder were written by the
//! commit of that name and never change.

mod experiments;
mod fingerprints;
mod lessons;
mod renamed_pods;
mod teaching;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;

use podlab_app::update::course;
use serde_json::Value;

use podlab_scenario::course::Course;
use podlab_scenario::load_stored;
use podlab_session::Progress;
use podlab_session::attempt::{Attempt, scenario_hash};
use podlab_session::review::Log;

use crate::classroom::server::Server;
use crate::harness::{Terminal, assert_shows, at_home, isolated, keys_in, podlab, program, slow};

#[derive(Clone, Copy)]
struct Release {
    commit: &'static str,
    attempts: usize,
    /// Inputs that its attempts have between them.
    inputs: &'static [&'static str],
    class_code: &'static str,
    /// A command for the saved seat, and what it prints of the seat's earlier work.
    at_the_seat: (&'static str, &'static str),
}

const V0_2: Release = Release {
    commit: "d709d36",
    attempts: 12,
    inputs: &[
        "\"edited\"",
        "\"typed\"",
        "\"fault\"",
        "\"interrupt\"",
        "exec -it",
        "\"ssh node-1\"",
        "hand in",
    ],
    class_code: "786T3Q",
    at_the_seat: ("get pod hello -o name", "pod/hello\n"),
};

const V0_3: Release = Release {
    commit: "dd9b91ed",
    attempts: 6,
    inputs: &[
        "\"terminalSize\"",
        "vim greeter",
        "helm install",
        "ssh node-1",
        "ssh ckad",
        "check\r",
    ],
    class_code: "26R4HQ",
    at_the_seat: ("get secret flag -o name", "secret/flag\n"),
};

const V0_4: Release = Release {
    commit: "976a6bbb",
    attempts: 5,
    inputs: &["\"keyRun\"", "\"writeFile\"", "\"wordReply\"", "delete pod web-", "hand in"],
    class_code: "VVQ5R3",
    at_the_seat: ("get secret flag -o name", "secret/flag\n"),
};

const V0_5: Release = Release {
    commit: "daf294c5",
    attempts: 5,
    inputs: &["\"podlab-break\"", "\"podlab-undo\"", "configmap slip", "lesson: nano", "hand in"],
    class_code: "GVCFQP",
    // The learner has asked for one replica, and the teacher's failure for five processors.
    at_the_seat: (
        "get deployment web -o jsonpath='{.spec.replicas} with {..requests.cpu} CPUs'",
        "1 with 5 CPUs",
    ),
};

const V0_6: Release = Release {
    commit: "159b1ad6",
    attempts: 7,
    inputs: &[
        "\"podlab-break\"",
        "\"podlab-protect\"",
        "\"writeFile\"",
        "check\r",
        "undo",
        "hand in",
    ],
    class_code: "92972C",
    // The learner has added the sleep, and the teacher's failure keeps the Pod from every node.
    at_the_seat: (
        "get pod --field-selector status.phase=Pending -o jsonpath='sleep={..sleep.seconds}'",
        "sleep=5",
    ),
};

const V0_7: Release = Release {
    commit: "40f398f6",
    attempts: 7,
    inputs: &["\"podlab-break\"", "\"podlab-protect\"", "experiment.yaml", "check\r", "hand in"],
    class_code: "539XCK",
    at_the_seat: ("get configmap watched -o name", "configmap/watched\n"),
};

const V0_8: Release = Release {
    commit: "b96d27fea",
    attempts: 6,
    inputs: &[
        "\"podlab-break\"",
        "\"podlab-protect\"",
        "\"podlab-undo-all\"",
        "\"podlab-command\"",
        "configmap typed\r",
        "check\r",
        "lesson: hand in",
    ],
    class_code: "5VTBWT",
    // The teacher's failure has asked for five CPUs.
    at_the_seat: (
        "get pod --field-selector status.phase=Pending -o jsonpath='cpu={..requests.cpu}'",
        "cpu=5",
    ),
};

const V0_9: Release = Release {
    commit: "437505c22",
    attempts: 8,
    inputs: &[
        "\"podlab-break\"",
        "\"podlab-protect\"",
        "\"podlab-command\"",
        "true && repair\r",
        "check\r",
        "lesson: hand in",
    ],
    class_code: "F2SNK8",
    at_the_seat: ("get configmap seated -o name", "configmap/seated\n"),
};

/// 0.1 had neither attempts nor classes.
const RELEASES: [Release; 8] = [V0_2, V0_3, V0_4, V0_5, V0_6, V0_7, V0_8, V0_9];

/// The scenarios that have run to their end. Up to 0.9, that did not count as solved.
const WATCHED: [(&str, &str); 3] = [
    (V0_7.commit, "pod-shutdown-2.jsonl"),
    (V0_8.commit, "pod-shutdown-1.jsonl"),
    (V0_9.commit, "pod-shutdown-1.jsonl"),
];

impl Release {
    fn sample(self, name: &str) -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/it/released").join(self.commit).join(name)
    }

    fn read(self, name: &str) -> String {
        fs::read_to_string(self.sample(name)).unwrap()
    }

    /// A data folder with its progress and one of its attempts.
    fn data_folder(self, attempt: &str) -> tempfile::TempDir {
        let data = tempfile::tempdir().unwrap();
        fs::create_dir(data.path().join("attempts")).unwrap();
        for name in ["progress.json", &format!("attempts/{attempt}.jsonl")] {
            fs::copy(self.sample(name), data.path().join(name)).unwrap();
        }
        data
    }
}

/// Whole grades, without what a corrected simulation changes: the notes, the times, and whether a
/// goal that is missed counts as unknown.
fn grades(lines: &str) -> Vec<Value> {
    let lines = lines.replace(r#""result":"unknown""#, r#""result":"not-reached""#);
    let mut grades: Vec<Value> =
        lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect();

    for grade in &mut grades {
        for name in ["notes", "divergedAfterSeconds", "seconds"] {
            grade[name].take();
        }
        for goal in grade["goals"].as_array_mut().unwrap() {
            goal["reachedSeconds"].take();
        }
    }
    grades
}

/// The rows of a CSV without the last two columns: notes and file. A goal that is not met counts as
/// unknown if the replay has another history.
fn results(csv: &str) -> Vec<String> {
    let rows = csv.trim_start_matches('\u{feff}').split_terminator(".jsonl\n");
    let rows = rows.map(|row| without_last_cell(without_last_cell(row)));
    rows.map(|row| row.replace(",unknown,", ",not-reached,")).collect()
}

/// A cell with a comma in it is quoted.
fn without_last_cell(row: &str) -> &str {
    let separator = if row.ends_with('"') { ",\"" } else { "," };
    row.rsplit_once(separator).unwrap().0
}

#[slow]
#[test]
fn attempts_are_graded_as_they_were() {
    for release in RELEASES {
        let (code, printed) = podlab(&release.sample(""), "grade attempts -o json --timeout 10m");

        assert_eq!(code, 0, "{printed}");
        assert_eq!(grades(&printed).len(), release.attempts);

        // 0.3 took the script that a page types into the terminal for a command of the learner.
        let script = r#""source /var/lib/killercoda/intro/wait.sh","#;
        let recorded = release.read("grades.jsonl").replace(script, "");
        for (now, mut then) in grades(&printed).iter().zip(grades(&recorded)) {
            if WATCHED.contains(&(release.commit, then["file"].as_str().unwrap())) {
                (then["solved"], then["finished"]) = (true.into(), true.into());
            }
            assert_eq!(*now, then);
        }
    }
}

/// The instants at which keys were typed, by the rules for key runs in `docs/reference/formats.md`.
fn key_times(attempt: &str) -> Vec<u64> {
    const DIGITS: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

    let mut times = Vec::new();
    for line in attempt.lines().map(|line| serde_json::from_str::<Value>(line).unwrap()) {
        let input = &line["input"];
        if input["keys"].is_null() && input["keyRun"].is_null() {
            continue;
        }

        let mut at = line["at"].as_u64().unwrap();
        times.push(at);
        let mut shift = 0;
        for letter in input["keyRun"]["gaps"].as_str().unwrap_or_default().chars() {
            let digit = DIGITS.find(letter).unwrap() as u64;
            at += (digit % 32) << shift;
            shift += 5;
            if digit < 32 {
                times.push(at);
                shift = 0;
            }
        }
    }
    // A run may leave out its last gaps of zero.
    times.dedup();
    times
}

#[slow]
#[test]
fn every_input_of_the_attempts_is_read() {
    let inputs = |text: &str| -> Vec<Value> {
        let lines = text.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
        let lines = lines.filter(|line| line.get("input").is_some() || line.get("files").is_some());

        // Runs of keys are joined anew when an attempt is written, so each letter stands alone.
        let split = |line: Value| match keys_in(&format!("{line}\n")).as_str() {
            "" => vec![line],
            keys => keys.chars().map(|key| key.to_string().into()).collect(),
        };
        lines.flat_map(split).collect()
    };

    for release in RELEASES {
        let mut all = String::new();
        for entry in fs::read_dir(release.sample("attempts")).unwrap() {
            let text = fs::read_to_string(entry.unwrap().path()).unwrap();
            let written = Attempt::parse("sample", &text).unwrap().lines();
            assert_eq!(inputs(&written), inputs(&text));
            assert_eq!(key_times(&written), key_times(&text));
            all += &(keys_in(&text) + &text);
        }

        for kind in release.inputs {
            assert!(all.contains(kind), "no sample of {} has {kind}", release.commit);
        }
    }
}

#[slow]
#[test]
fn progress_opens_whole_and_a_lesson_goes_on() {
    for (release, attempt, time) in [
        (V0_2, "hello-pod-1", "0:28"),
        (V0_3, "hello-pod-2", "1:08"),
        (V0_4, "hello-pod-1", "2:35"),
        (V0_5, "hello-pod-1", "1:25"),
        (V0_6, "hello-pod-1", "0:40"),
        (V0_7, "hello-pod-1", "4:31"),
        (V0_8, "hello-pod-1", "2:13"),
        (V0_9, "hello-pod-1", "1:35"),
    ] {
        let stored: Value = serde_json::from_str(&release.read("progress.json")).unwrap();
        let progress = Progress::from_json(&release.read("progress.json")).unwrap();
        let history = Log::from_json(&release.read("progress.json")).unwrap();
        let mut written = progress.to_json();
        if stored.get("history").is_some() {
            written = history.merged_into(&written).unwrap();
        }
        assert_eq!(serde_json::from_str::<Value>(&written).unwrap(), stored);

        let data = release.data_folder(attempt);
        Terminal::start(data.path(), "play hello-pod").sees(&format!("You are back at {time}"));

        let kept = fs::read_to_string(data.path().join("progress.json")).unwrap();
        let kept = Progress::from_json(&kept).unwrap();
        for (name, record) in progress.scenarios.iter().filter(|(name, _)| *name != "hello-pod") {
            assert_eq!(kept.scenarios[name], *record);
        }
    }
}

#[test]
fn a_kept_download_is_used_offline() {
    let data = tempfile::tempdir().unwrap();
    fs::create_dir(data.path().join("downloads")).unwrap();
    for file in fs::read_dir(V0_4.sample("downloads")).unwrap().map(Result::unwrap) {
        fs::copy(file.path(), data.path().join("downloads").join(file.file_name())).unwrap();
    }
    let script = "kubectl apply -f https://k8s.io/examples/configmap/tea.yaml";
    fs::write(data.path().join("apply.sh"), script).unwrap();

    let (code, printed) = podlab(data.path(), "sh --in empty-sandbox apply.sh");
    assert_eq!((code, printed.as_str()), (0, "configmap/downloaded created\n"));
}

#[slow]
#[test]
fn a_half_done_exam_goes_on_although_its_number_now_draws_other_tasks() {
    let data = V0_2.data_folder("exam-ckad-3-1");
    let path = data.path().join("attempts/exam-ckad-3-1.jsonl");
    let whole = fs::read_to_string(&path).unwrap();
    let lines = whole.split_inclusive('\n');
    fs::write(&path, String::from_iter(lines.take_while(|line| !line.contains("lesson: hand in"))))
        .unwrap();

    Terminal::start(data.path(), "play exam-ckad-3")
        .sees("You are back at")
        .sees("the new version");
}

#[slow]
#[test]
fn a_class_goes_on_with_its_results_and_its_seats() {
    for release in RELEASES {
        let data = tempfile::tempdir().unwrap();
        fs::copy(release.sample("classroom.db"), data.path().join("classroom.db")).unwrap();

        let server = Server::start(data.path(), &[]);
        assert_eq!(server.printed("Code"), release.class_code);
        assert_eq!(
            results(&server.page("Results", "results.csv")),
            results(&release.read("class-results.csv"))
        );

        // A device keeps a seat under the address and the code of its class.
        let name = scenario_hash(&format!("{} {}", server.printed("Address"), release.class_code));
        let seat = data.path().join(format!("classes/{}.json", &name[..16]));
        fs::create_dir(data.path().join("classes")).unwrap();
        fs::copy(release.sample("seat.json"), seat).unwrap();
        let (command, expected) = release.at_the_seat;
        fs::write(data.path().join("typed"), format!("{command}\n")).unwrap();

        let output = isolated(program())
            .args(["join", server.printed("Address"), release.class_code, "--plain"])
            .args(["--fingerprint", server.printed("Certificate")])
            .env("PODLAB_DATA", data.path())
            .stdin(Stdio::from(fs::File::open(data.path().join("typed")).unwrap()))
            .output()
            .unwrap();
        assert!(String::from_utf8_lossy(&output.stdout).contains(expected), "{output:?}");
    }
}

#[test]
fn a_class_keeps_its_own_pace_and_its_roster() {
    let data = tempfile::tempdir().unwrap();
    fs::copy(V0_5.sample("classroom.db"), data.path().join("classroom.db")).unwrap();

    let server = Server::start(data.path(), &[]);
    for kept in ["at their own pace", "People on the roster: 2. With extra time: 1."] {
        assert!(server.greeting.contains(kept), "{}", server.greeting);
    }

    let links = server.page("Links", "");
    for kept in ["Seat A,,,001,a@example.edu,", "#seat=RQX5-PXC7-VF33-H39Q", "Seat B,,,002,"] {
        assert!(links.contains(kept), "{links}");
    }
}

#[slow]
#[test]
fn the_lab_goes_on_and_offers_to_repair_only_the_failure_that_is_left() {
    let data = V0_5.data_folder("lab-1");
    let mut terminal = Terminal::start(data.path(), "play lab");
    terminal.sees("You are back at 1:33").sees("roll back").types("0");

    terminal.sees("kubectl rollout undo").sees("Everything is healthy").types("0");
    terminal.sees("no repair to offer");
}

#[slow]
#[test]
fn a_command_that_undo_took_back_stays_undone() {
    // The attempts still have the keys of `kubectl create configmap slip`, but not their enter.
    // In 0.6, `kept` was undone too, and `redo` has brought it back.
    for (release, time) in [(V0_5, "0:24"), (V0_6, "0:37")] {
        let data = release.data_folder("empty-sandbox-1");
        Terminal::start(data.path(), "play empty-sandbox")
            .sees(&format!("You are back at {time}"))
            .types("echo has $(kubectl get configmap -o name) only\r")
            .sees("has configmap/kept configmap/kube-root-ca.crt only");
    }
}

#[slow]
#[test]
fn a_course_opens_with_its_progress_and_grades_the_attempt_at_its_lesson() {
    let data = V0_5.data_folder("shop-down-1");
    fs::create_dir(data.path().join("tea")).unwrap();
    for name in ["tea/course.yaml", "tea/shop-down.yaml"] {
        fs::copy(V0_5.sample(name), data.path().join(name)).unwrap();
    }

    let (code, printed) = podlab(data.path(), "grade attempts --lessons tea -o json");
    assert_eq!(code, 0, "{printed}");
    let mut recorded = grades(&V0_5.read("grades.jsonl"));
    recorded.retain(|grade| grade["lesson"] == "shop-down");
    assert_eq!(grades(&printed), recorded);

    Terminal::start(data.path(), "play tea")
        .sees("My course")
        .sees("1 of 2 solved")
        .sees("● The shop is down");
}

/// The file is read as `web/src/runtime.rs` reads it.
#[test]
fn the_exported_site_of_a_course_opens_with_its_lessons_terms_and_cards() {
    let site: Value = serde_json::from_str(&V0_5.read("lessons.json")).unwrap();
    assert_eq!(site["version"], 2);

    let lessons = site["lessons"].as_array().unwrap().iter().map(|lesson| {
        let [file, text] = ["file", "text"].map(|name| lesson[name].as_str().unwrap());
        Arc::new(load_stored(file, text).unwrap())
    });
    let course = Course::from_text(site["course"].as_str().unwrap()).unwrap();
    assert!(course.glossary().named("outage").is_some());
    assert_eq!(course.own_cards().len(), 1);

    let mut app = at_home();
    course::open(&mut app, course, lessons.collect());
    for shown in ["My course", "Getting started", "Run your first Pod", "The shop is down"] {
        assert_shows(&mut app, "", shown);
    }
}
