//! The command line as somebody uses it who has not read the manual.

use tempfile::TempDir;

use crate::harness::{podlab, slow};

const MANIFESTS: &str = "\
{apiVersion: v1, kind: ConfigMap, metadata: {name: one}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: two}}
";
const TWO_MISTAKES: &str = "\
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: typos}
spec:
  titel: Typos
  minutes: five
  steps: [{say: Hello.}]
";

fn folder() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    std::fs::create_dir(folder.path().join("k8s")).unwrap();
    std::fs::write(folder.path().join("k8s/app.yaml"), MANIFESTS).unwrap();
    std::fs::write(folder.path().join("typos.yaml"), TWO_MISTAKES).unwrap();
    folder
}

/// A line `$ ARGUMENTS -> CODE` runs podlab. The lines below it have to be in its output in that
/// order, and those that begin with `!` must not be in it.
#[track_caller]
fn assert_transcript(transcript: &str) {
    let folder = folder();
    for call in transcript.split("\n$ ").skip(1) {
        let mut lines = call.lines();
        let (line, expected) = lines.next().unwrap().rsplit_once(" -> ").unwrap();
        let (code, output) = podlab(folder.path(), line);
        assert_eq!(code.to_string(), expected, "podlab {line}\n{output}");

        let mut rest = output.as_str();
        for part in lines {
            match (part.strip_prefix('!'), rest.split_once(part)) {
                (Some(absent), _) => assert!(!output.contains(absent), "{part}\n{output}"),
                (None, Some((_, after))) => rest = after,
                (None, None) => panic!("podlab {line} lacks {part:?}:\n{output}"),
            }
        }
    }
}

#[test]
fn the_first_page_has_three_commands_and_no_tools_of_developers() {
    assert_transcript(
        "
$ --lang en -> 2
the app needs a terminal
podlab run bad-day
podlab break sigterm
podlab run pending-cpu
$ --help -> 0
Usage:
podlab break sigterm
podlab run bad-day
podlab help authoring|teaching|tools|all
!fuzz
!bench
$ help authoring -> 0
lint
!classroom
$ help teaching -> 0
classroom
!lint
$ help tools -> 0
serve
$ help all -> 0
play
lint
classroom
fuzz
--fetch
$ help fuzz -> 0
Example: podlab fuzz
$ man -> 0
PODLAB BENCH
PODLAB FUZZ",
    );
}

#[test]
fn the_first_page_fits_a_small_terminal() {
    let (_, help) = podlab(folder().path(), "--help");
    assert!(help.lines().count() < 24 && help.lines().all(|line| line.len() <= 80), "{help}");
}

#[slow]
#[test]
fn run_and_break_accept_each_others_names() {
    let folder = folder();
    let json = |line: &str| podlab(folder.path(), &format!("{line} -o json --seed 3"));
    assert_eq!(json("run crash"), json("break crash"));
    assert_eq!(json("break broken-service"), json("run broken-service"));

    assert_transcript(
        "
$ run sigterm --until 1s -> 1
podlab break sigterm
podlab run pod-shutdown
$ run broken-service -> 0
podlab break no-endpoints
podlab play service
$ break no-endpoints -> 0
podlab run broken-service
$ run crash --until 5s -> 2
--seed
$ break broken-service deployment/web -> 2",
    );
}

#[cfg(unix)]
#[slow]
#[test]
fn play_opens_the_dashboard_with_a_failure() {
    let folder = folder();
    crate::harness::Terminal::start(folder.path(), "play pending").sees("Timeline").sees("Pending");
}

#[slow]
#[test]
fn a_run_tells_the_lesson_what_is_wrong_and_what_to_type_next() {
    assert_transcript(
        "
$ run pending-cpu --until 5s -> 1
Pending on idle nodes
A Pod stays Pending even though every node is idle.
What is wrong
it requests 1 cpu
not solved
podlab play pending-cpu
podlab why deployment/web --in pending-cpu --at 5s
podlab run pending-cpu --solution
$ run sigterm --until 1s -> 1
podlab found nothing broken in the cluster. The task is: Delete the Pod
$ run exam-ckad-1 --until 1s -> 1
podlab play exam-ckad-1
!What is wrong
!The task is
!--solution",
    );
}

#[slow]
#[test]
fn routine_events_are_shown_only_on_request() {
    assert_transcript(
        "
$ run sigterm --solution -> 0
Signal   SIGTERM
Goal     Reached
--events shows them all
!Pulling
$ run sigterm --until 1s --events -> 1
Pulling
!--events shows them all
$ run sigterm --until 1s -o json -> 1
Pulling
!podlab play",
    );
}

#[slow]
#[test]
fn every_command_finds_a_name() {
    assert_transcript(
        "
$ test hello-pod -> 0
1 scenario, all pass
$ lint quota -> 0
1 file, no problems
$ lint qouta -> 2
did you mean quota?
$ new shop -> 0
$ lint shop -> 0
$ watch shop -> 2
the app needs a terminal
$ watch quota -> 2
podlab new my-quota --copy quota",
    );
}

#[test]
fn manifests_lead_to_the_commands_that_take_them() {
    for path in ["k8s", "k8s/app.yaml"] {
        assert_transcript(&format!("\n$ run {path} -> 0\n$ play {path} -> 2\nneeds a terminal"));
        for command in ["lint", "test"] {
            assert_transcript(&format!(
                "\n$ {command} {path} -> 2\npodlab run {path} \npodlab play {path} "
            ));
        }
    }
}

#[test]
fn every_command_reports_all_mistakes_of_a_file() {
    for command in ["run", "play", "test", "watch", "handout", "break pending --in"] {
        assert_transcript(&format!("\n$ {command} typos.yaml -> 2\ntypos.yaml:5:\ntypos.yaml:6:"));
    }
}

#[slow]
#[test]
fn kubectl_needs_no_separator_and_says_that_its_changes_are_gone() {
    assert_transcript(
        "
$ kubectl get pods --in pending-cpu -o name -> 0
pod/reports-
!note:
$ kubectl run x --image=busybox --dry-run=client -o yaml -- sleep --at -> 0
- sleep
- --at
!note:
$ kubectl -n default create configmap x -> 0
configmap/x created
each call starts a new cluster
$ kubectl --help -> 0
[default: sandbox]",
    );
}

#[test]
fn a_wrong_guess_leads_to_the_right_command() {
    assert_transcript(
        "
$ pending-cpu -> 2
podlab play pending-cpu
$ play pendng -> 2
podlab play pending
$ run sigtrem -> 2
did you mean sigterm?
$ version -> 2
podlab --version
$ get pods -> 2
podlab kubectl get
$ sh -c kubectl -> 127
podlab sh --in sandbox
$ handout quota -o json -> 2
-o is the output file
$ explain faults -> 0
NodeDown
`break: NAME`
sigterm-ignored
$ explain faults -o json -> 0
!sigterm-ignored",
    );
}

#[slow]
#[test]
fn the_list_has_chapters_and_a_filter_in_any_spelling_of_a_language() {
    assert_transcript(
        "
$ list Idle --lang en -> 0
NAME
Resources and placement
pending-cpu
!first-pod
$ list nothing-like-this -> 2
no scenario matches \"nothing-like-this\"
$ list pending-cpu --lang zh -> 0
节点
$ list pending-cpu --lang zh-CN -> 0
节点
$ list pending-cpu --lang zh_TW -> 0
節點
$ list --lang zh-Hnat -> 2
did you mean zh-Hant?",
    );
}

#[test]
fn completions_offer_lessons_and_failures_and_no_hidden_command() {
    for shell in ["bash", "zsh", "fish"] {
        let call = format!("\n$ completions {shell} -> 0");
        assert_transcript(&format!(
            "{call}\npending-cpu\n!fuzz-worker\n!grade-one{call}\nsigterm-ignored"
        ));
    }
}

#[test]
#[cfg(unix)]
fn a_terminal_gets_colour_and_progress_but_no_sequence_of_a_scenario() {
    use crate::harness::{Terminal, command};

    let folder = folder();
    let lesson = TWO_MISTAKES.replace("titel: Typos\n  minutes: five", r#"title: "\e[5mOdd""#);
    std::fs::write(folder.path().join("odd.yaml"), lesson).unwrap();
    let start = |line: &str, no_colour: &str| {
        let mut command = command(folder.path(), line);
        command.env("NO_COLOR", no_colour);
        Terminal::run(command)
    };

    assert!(start("run odd.yaml --until 1s", "").ends().sees("^[[5mOdd").has_colour());
    assert!(start("run nothing", "").ends().has_colour());
    assert!(!start("run odd.yaml --until 1s", "1").ends().sees("^[[5mOdd").has_colour());

    // In an empty folder it tests the built-in scenarios, which takes long enough to show progress.
    let empty = tempfile::tempdir().unwrap();
    Terminal::run(command(empty.path(), "test")).sees("Scenario ");
}
