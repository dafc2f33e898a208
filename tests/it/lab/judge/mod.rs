//! Judges what `podlab run` reports about drawn experiments, by playing each again.
//!
//! It must share no code with the lab, or the two could be wrong alike.
//! `docs/how-it-works/testing.md` lists its environment variables.

mod application;
mod case;
mod costs;
mod facts;
mod harms;
mod lanes;
mod sentences;
mod testimony;
mod tiers;
mod twins;
mod witness;

use std::cell::RefCell;
use std::path::{Path, PathBuf};

use podlab_network::load::LoadStats;
use serde_json::{Value, json};

use crate::harness::{isolated, program, slow, sweep};
use case::{Case, Extra};
use testimony::{Period, SLACK, Testimony};
use twins::Twin;

#[slow]
#[test]
#[expect(clippy::print_stdout, reason = "a long run shows each finding at once")]
fn the_report_of_an_experiment_agrees_with_what_kubectl_and_the_clients_see() {
    let seeds = setting("PODLAB_JUDGE_SEEDS").unwrap_or_else(|| sweep("1-3", "1-40").to_owned());
    let (first, last) = seeds.split_once('-').unwrap_or((&seeds, &seeds));
    let scratch = tempfile::tempdir().unwrap();
    let folder = setting("PODLAB_JUDGE_FOLDER").map_or(scratch.path().to_owned(), PathBuf::from);
    std::fs::create_dir_all(&folder).unwrap();

    let mut failed = Vec::new();
    for seed in first.parse::<u64>().unwrap()..=last.parse().unwrap() {
        let findings = judge(seed, &folder).unwrap_or_else(|error| vec![error]);
        for finding in &findings {
            println!("seed {seed}: {finding}");
        }
        if !findings.is_empty() {
            failed.push(seed);
        }
    }
    assert!(failed.is_empty(), "{} of the seeds {seeds} have findings: {failed:?}", failed.len());
}

#[slow]
#[test]
fn the_cases_in_which_the_judge_has_found_a_fault_stay_right() {
    let folder = tempfile::tempdir().unwrap();
    for seed in [5, 20, 37, 74, 169, 193] {
        assert_eq!(judge(seed, folder.path()), Ok(Vec::new()), "seed {seed}");
    }
}

#[slow]
#[test]
fn an_altered_report_is_rejected() {
    let mut case = Case::draw(4);
    let fields = json!({"break": "no-endpoints", "target": "web", "for": "16s", "expect": {"requestsLost": 0}});
    case.entries = vec![case::Entry { at: 6.0, fields, stands_for: None }];
    case.spec["manifests"].as_array_mut().unwrap().truncate(2);
    case.spec["load"].as_array_mut().unwrap().truncate(1);

    let folder = tempfile::tempdir().unwrap();
    let mut trial = Trial::hold(case, &folder.path().join("case.yaml")).unwrap();
    assert_eq!(trial.findings.take(), [""; 0]);

    let original = trial.report.clone();
    let service = list(&original["lanes"]).iter().position(|it| it["kind"] == "service").unwrap();
    for (pointer, value) in [
        ("/failures/0/requestsLost", json!(3)),
        ("/failures/0/recovered", json!(false)),
        ("/failures/0/secondsToRecover", json!(2)),
        ("/failures/0/secondsWithoutPod", json!(16)),
        ("/failures/0/expectations/0/met", json!(true)),
        ("/failures/0/expectations/0/measured", Value::Null),
        ("/failures/0/harms/0/kind", json!("crashed")),
        ("/total/requestsUnexplained", json!(5)),
        (&format!("/lanes/{service}/spans/1/ready"), json!(1)),
        ("/ending", json!("At the end, all 9 Pods are ready.")),
        ("/solved", json!(true)),
    ] {
        trial.report = original.clone();
        *trial.report.pointer_mut(pointer).expect(pointer) = value;
        trial.check();
        assert!(!trial.findings.take().is_empty(), "{pointer}");
    }
}

#[expect(clippy::disallowed_methods, reason = "whoever runs the test chooses its cases")]
fn setting(name: &str) -> Option<String> {
    std::env::var(name).ok()
}

fn judge(seed: u64, folder: &Path) -> Result<Vec<String>, String> {
    let trial = Trial::hold(Case::draw(seed), &folder.join(format!("{seed}.yaml")))?;
    let mut findings = trial.findings.take();
    if let Some(twin) = Twin::of(seed) {
        let other = Trial::hold(twin.write(&trial), &folder.join(format!("{seed}-twin.yaml")))?;
        twin.compare(&trial, &other);
        findings.extend(other.findings.take().iter().map(|it| format!("twin {twin:?}: {it}")));
    }
    Ok(findings)
}

/// What the program has said about a case, and what the witness has seen.
struct Trial {
    case: Case,
    report: Value,
    exit_code: i32,
    seen: Testimony,
    findings: RefCell<Vec<String>>,
}

/// Like `assert!`, but the trial goes on.
macro_rules! require {
    ($trial:expr, $condition:expr, $($finding:tt)+) => {{
        let holds: bool = $condition;
        if !holds {
            $trial.find(format!($($finding)+));
        }
    }};
}
use require;

impl Trial {
    /// Fails if the program gives no report.
    fn hold(case: Case, file: &Path) -> Result<Self, String> {
        std::fs::write(file, case.yaml()).unwrap();
        let mut command = isolated(program());
        command.arg("run").arg(file).args([
            "--seed",
            &case.seed.to_string(),
            "-o",
            "json",
            "--lang",
            "en",
        ]);
        let output = command.env("PODLAB_DATA", file.parent().unwrap()).output().unwrap();

        let printed = String::from_utf8(output.stdout).unwrap();
        let report = printed
            .lines()
            .last()
            .and_then(|it| it.parse::<Value>().ok())
            .filter(|it| it["failures"].is_array());
        let (Some(report), Some(exit_code)) = (report, output.status.code()) else {
            return Err(format!("there is no report: {}", String::from_utf8_lossy(&output.stderr)));
        };
        std::fs::write(file.with_extension("json"), report.to_string()).unwrap();

        let seen = witness::watch(&case, &report);
        let trial = Self { case, report, exit_code, seen, findings: RefCell::default() };
        trial.check();
        Ok(trial)
    }

    fn check(&self) {
        costs::check(self);
        self.check_recording();
    }

    fn check_recording(&self) {
        if let Some(field) =
            ["total", "lanes", "commands", "ending"].iter().find(|it| self.report[it].is_null())
        {
            return self.find(format!("the report has no `{field}`"));
        }
        self.check_total();
        self.check_commands();
        // The witness cannot see the state of every part of a cluster, such as a stopped API server.
        if Extra::of(self.case.seed) == Some(Extra::AnyFailure) {
            return;
        }
        lanes::check(self);
        harms::check(self);
        sentences::check_lines(self);
        sentences::check_ending(self);
    }

    fn check_total(&self) {
        let (seen, total) = (&self.seen, &self.report["total"]);
        let (sent, lost) =
            (seen.count(None, seen.since(0.0), LoadStats::total), seen.lost(None, seen.since(0.0)));
        require!(
            self,
            number(&total["requestsSent"]) == sent && number(&total["requestsLost"]) == lost,
            "the total is {total}, and the clients have lost {lost} of {sent}"
        );

        let explained: f64 = self.accounts().map(|it| number(&it["requestsLost"])).sum();
        let unexplained = number(&total["requestsUnexplained"]);
        require!(
            self,
            explained + unexplained == lost,
            "the entries lose {explained} requests and {unexplained} are unexplained, but the clients have lost {lost}"
        );

        let least = self.case.entries.last().unwrap().at + 120.0;
        require!(
            self,
            seen.end >= least && (number(&total["seconds"]) - seen.end).abs() < SLACK,
            "the run ends at {} s, with {total}",
            seen.end
        );
    }

    fn check_commands(&self) {
        for entry in &self.case.entries {
            for line in
                list(&entry.fields["run"]).iter().map(text).filter(|it| it.starts_with("kubectl"))
            {
                let told = list(&self.report["commands"])
                    .iter()
                    .find(|it| it["command"] == line && number(&it["atSeconds"]) == entry.at);
                let differs = |told: &Value| {
                    self.seen.ever(&format!("command/{line}"), Period::around(entry.at), |it| {
                        it["exitCode"] != told["exitCode"] || it["output"] != told["output"]
                    })
                };
                require!(
                    self,
                    told.is_some_and(|it| !differs(it)),
                    "`{line}` has not ended as in {told:?}"
                );
            }
        }
    }

    /// The entries that have costs.
    fn accounts(&self) -> impl Iterator<Item = &Value> {
        list(&self.report["failures"]).iter().filter(|it| it["requestsLost"].is_number())
    }

    fn find(&self, finding: String) {
        self.findings.borrow_mut().push(finding);
    }
}

/// Kubernetes leaves out an empty list.
fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Kubernetes leaves out an empty text.
fn text(value: &Value) -> &str {
    value.as_str().unwrap_or("")
}

#[track_caller]
fn number(value: &Value) -> f64 {
    value.as_f64().expect("the report has a number here")
}
