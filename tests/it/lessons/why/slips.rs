//! Slips are planted in the manifests of the reference, and kubectl itself judges each correction.

use podlab_engine::Seed;
use podlab_explain::diagnosis::{Hunk, slips};
use podlab_scenario::{Run, glossary};
use podlab_session::quoted;

use super::{sandbox, sh};
use crate::harness::slow;

/// Makes a slip in a line, if that has what it takes.
type Hand = fn(&str) -> Option<String>;

const HANDS: [Hand; 16] = [
    |line| Some(format!(" {line}")),
    |line| Some(format!("  {line}")),
    |line| Some(line.strip_prefix(' ')?.to_owned()),
    |line| Some(line.strip_prefix("  ")?.to_owned()),
    |line| Some(format!("\t{}", line.strip_prefix("  ")?)),
    |line| Some(line.replacen(": ", ":", 1)),
    |line| Some(line.replacen(':', "", 1)),
    |line| Some(line.replacen(": ", "=", 1)),
    |line| Some(line.replacen("- ", "  ", 1)),
    |line| Some(line.replacen("- ", "-", 1)),
    |line| {
        Some(format!("{}- {}", line.strip_suffix(line.trim_start())?.get(2..)?, line.trim_start()))
    },
    |line| Some(line.to_lowercase()),
    |line| {
        line.split_once(':')
            .and_then(|(key, rest)| Some(format!("{}:{rest}", key.get(..key.len() - 1)?)))
    },
    |line| Some(line.get(..line.len().checked_sub(1)?)?.to_owned()),
    |line| Some(line.replace("Gi", "GB").replace("Mi", "mb").replace('"', "")),
    |line| line.split_once(": ").map(|(key, value)| format!("{key}: \"{value}\"")),
];

fn is_accepted(run: &mut Run, manifest: &str) -> bool {
    sh(run, &format!("printf %s {} > app.yaml; kubectl apply -f app.yaml", quoted(manifest))) == 0
}

#[expect(clippy::print_stdout, reason = "the manual quotes these figures")]
fn plant_and_correct(count: usize) {
    let entries =
        glossary::entries().filter(|entry| entry.manifest.is_some() && entry.addons.is_empty());
    let manifests: Vec<String> = entries.filter_map(|entry| entry.example()).collect();
    let mut random = Seed(77).stream("slips");
    let mut below = |bound: usize| random.below(bound as u64) as usize;

    let (mut refused, mut corrected, mut restored) = (0, 0, 0);
    let (mut missed, mut refused_again) = (Vec::new(), Vec::new());
    while refused < count {
        let manifest = &manifests[below(manifests.len())];
        let mut lines: Vec<&str> = manifest.lines().collect();
        let index = below(lines.len());
        let slipped = HANDS[below(HANDS.len())](lines[index]);
        let Some(slipped) = slipped.filter(|it| it != lines[index]) else { continue };
        lines[index] = &slipped;
        let text = lines.join("\n") + "\n";

        let mut run = sandbox();
        let start = run.now();
        if is_accepted(&mut run, &text) {
            continue;
        }
        refused += 1;

        let found = slips(run.cluster(), start..=run.now());
        let story =
            format!("line {} {slipped:?} after {:?}: {found:?}", index + 1, lines[..index].last());
        if found.first().is_none_or(|slip| slip.line != index + 1) {
            missed.push(story.clone());
        }
        if found.iter().any(|slip| !slip.correction.is_empty()) {
            let text = found.iter().fold(text, |text, it| Hunk::apply_all(&it.correction, &text));
            corrected += 1;
            restored += usize::from(text == *manifest);
            refused_again.extend((!is_accepted(&mut run, &text)).then_some(story));
        }
    }

    let right = count - missed.len();
    println!(
        "{}\n{right} right lines, {corrected} corrections, {restored} as it was",
        missed.join("\n")
    );
    assert_eq!(refused_again, [""; 0]);
    assert!(right * 100 >= count * 95 && corrected * 100 >= count * 90);
}

#[slow]
#[test]
fn a_refused_slip_gets_its_line_and_a_correction_that_is_accepted() {
    plant_and_correct(40);
}

#[slow]
#[test]
fn of_500_refused_slips_95_percent_get_their_line() {
    plant_and_correct(500);
}

#[test]
fn check_gives_the_same_note_but_prints_no_line_of_a_secret() {
    let folder = tempfile::tempdir().unwrap();
    let manifests = "apiVersion: v1\nkind: namespace\nmetadata: {name: a}\n---\n\
        apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  pin: 471147\n";
    std::fs::write(folder.path().join("app.yaml"), manifests).unwrap();

    let (code, printed) = crate::harness::podlab(folder.path(), "check app.yaml");
    assert!(code == 1 && printed.contains("2 + kind: Namespace"), "{printed}");
    assert!(printed.contains("app.yaml, line 9") && !printed.contains("471147"), "{printed}");
}
