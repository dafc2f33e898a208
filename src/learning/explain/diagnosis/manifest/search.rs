//! Tries the guesses for each flaw, the likeliest first, until a document is accepted.

use std::cmp::Reverse;

use super::draft::{Draft, Hunk};
use super::judge::{Flaw, Judge, Judgement, Problem};
use super::shape::Misfit;
use super::{Finding, SLIPS_MAX, Slip, fields, layout, punctuation, values};
use crate::diagnosis::message::Message;
use crate::diagnosis::origin::HomeFile;

/// A longer document is told its flaw, but gets no correction.
const GUESSED_DOCUMENT_BYTES_MAX: usize = 20_000;

/// What may have been meant.
pub(super) struct Guess {
    /// Counted from 0.
    pub(super) line: usize,
    pub(super) finding: Finding,
    pub(super) hunks: Vec<Hunk>,
}

impl Guess {
    pub(super) fn new(finding: Finding, hunk: Hunk) -> Self {
        Self { line: hunk.start, finding, hunks: vec![hunk] }
    }

    /// A line may first be moved to where the text parses, and then to where it belongs. Only the
    /// second is told. Returns whether this guess now includes the `earlier` one.
    fn absorb(&mut self, earlier: &Self) -> bool {
        let (Finding::Indent { found, .. } | Finding::IndentTop { found, .. }) = &mut self.finding
        else {
            return false;
        };
        let (Finding::Indent { found: first, .. } | Finding::IndentTop { found: first, .. }) =
            &earlier.finding
        else {
            return false;
        };
        let ([hunk], [before]) = (&mut self.hunks[..], &earlier.hunks[..]) else { return false };

        let is_included = hunk.start == before.start && before.old.len() <= hunk.old.len();
        if is_included {
            *found = *first;
            hunk.old[..before.old.len()].clone_from_slice(&before.old);
        }
        is_included
    }

    /// Whether it removes a dash that the `earlier` guess has added, or the other way round.
    fn takes_back(&self, earlier: &Self) -> bool {
        let is_item =
            |lines: &[String]| lines.first().is_some_and(|it| it.trim_start().starts_with("- "));
        let toggled = |guess: &Self| {
            let hunk = guess.hunks.first()?;
            (is_item(&hunk.old) != is_item(&hunk.new)).then_some(hunk.start)
        };
        toggled(self).is_some_and(|line| toggled(earlier) == Some(line))
    }

    /// Whether it is a slip whatever else is wrong.
    fn is_evident(&self) -> bool {
        matches!(
            self.finding,
            Finding::Tab {}
                | Finding::SpaceAfter { .. }
                | Finding::MisspeltField { .. }
                | Finding::Misspelt { .. }
        )
    }
}

/// How far a text gets on its way into the cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Parsing,
    Discovery,
    Decoding,
    Validation,
    Accepted,
}

/// The greater is the better.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Progress {
    stage: Stage,
    flaws: Reverse<usize>,
    /// The parser stops at its first error, so only the line tells.
    parsed_lines: usize,
}

impl Progress {
    fn of(judgement: &Judgement) -> Self {
        let first = judgement.flaws.first();
        let stage = match first.map(|flaw| flaw.site.as_ref().map(|site| &site.problem)) {
            None => Stage::Accepted,
            Some(None) => Stage::Parsing,
            Some(Some(Problem::Kind)) => Stage::Discovery,
            Some(Some(Problem::Misfit(_))) => Stage::Decoding,
            Some(Some(Problem::Invalid(_))) => Stage::Validation,
        };
        let parsed_lines = first.filter(|_| stage <= Stage::Decoding).map_or(0, |flaw| flaw.line);
        Self { stage, flaws: Reverse(judgement.flaws.len()), parsed_lines }
    }
}

pub(super) fn in_file(judge: &Judge<'_>, file: &HomeFile) -> Vec<Slip> {
    let lines: Vec<&str> = file.text.trim_start_matches('\u{feff}').lines().collect();
    let mut slips = Vec::new();
    let mut start = 0;
    for part in lines.split(|line| line.trim_end() == "---") {
        let (guesses, obstacle) = in_document(judge, part.join("\n") + "\n");
        let is_secret =
            part.iter().any(|it| it.contains("kind") && it.to_lowercase().contains("secret"));

        let mut own =
            Vec::from_iter(guesses.into_iter().map(|it| slip(file, start, it, is_secret)));
        if let Some(last) = own.last_mut() {
            last.obstacle = obstacle.map(Message::from);
        }
        slips.extend(own);
        if slips.len() >= SLIPS_MAX {
            break;
        }
        start += part.len() + 1;
    }
    slips
}

/// `start` lines stand before the document.
pub(super) fn slip(file: &HomeFile, start: usize, guess: Guess, is_secret: bool) -> Slip {
    let Guess { line, mut finding, hunks: mut correction } = guess;
    correction.iter_mut().for_each(|hunk| hunk.start += start);
    if let Finding::Twin { other, .. } = &mut finding {
        *other += start + 1;
    }

    let text = file.text.lines().skip(start + line).take(1).collect();
    let line = start + line + 1;
    let mut finding = Message::from(finding);
    finding.values.extend([("file", file.path.as_str().into()), ("line", line.into())]);
    Slip { file: file.path.clone(), line, text, finding, correction, obstacle: None, is_secret }
}

/// The slips, and the obstacle that remains after them.
fn in_document(judge: &Judge<'_>, mut text: String) -> (Vec<Guess>, Option<Finding>) {
    let mut judgement = judge.judge(&text);
    let mut found: Vec<Guess> = Vec::new();
    // What can be said without a correction, and how many of the guesses before it are borne out.
    let mut fallback = None;

    while let Some(flaw) = judgement.flaws.first() {
        let is_well_formed = Progress::of(&judgement).stage == Stage::Validation
            || flaw.site.as_ref().is_some_and(values::is_about_value);
        if is_well_formed || found.iter().all(Guess::is_evident) {
            let finding = flaw.site.as_ref().map_or(Some(Finding::Syntax {}), values::describe);
            let plain =
                finding.map(|finding| Guess { line: flaw.line, finding, hunks: Vec::new() });
            fallback = Some((plain, found.len()));
        }

        let next = (found.len() < SLIPS_MAX && text.len() <= GUESSED_DOCUMENT_BYTES_MAX)
            .then(|| best_guess(judge, &text, &judgement));
        let next = next.flatten().filter(|(guess, _)| !found.iter().any(|it| guess.takes_back(it)));
        let Some((mut guess, after)) = next else {
            let Some((plain, sure)) = fallback else { break };
            found.truncate(sure);
            found.iter_mut().for_each(|guess| guess.hunks.clear());
            found.extend(plain);
            return (found, None);
        };
        text = Hunk::apply_all(&guess.hunks, &text);
        found.pop_if(|earlier| guess.absorb(earlier));
        found.push(guess);
        judgement = after;
    }
    (found, judgement.obstacle)
}

fn best_guess(judge: &Judge<'_>, text: &str, before: &Judgement) -> Option<(Guess, Judgement)> {
    let rank = |it: &Judgement| (Progress::of(it), Reverse(it.oddities));
    let is_parsed = Progress::of(before).stage > Stage::Parsing;

    let mut best: Option<(Guess, Judgement)> = None;
    for guess in guesses(judge, &Draft::new(text), &before.flaws) {
        let Some(after) = judge.judge_guess(&Hunk::apply_all(&guess.hunks, text)) else { break };
        if after.flaws.is_empty() && after.oddities == 0 {
            return Some((guess, after));
        }

        // Only the last correction may add or remove lines, so that all numbers are the file's.
        let keeps_numbers = guess.hunks.iter().all(|it| it.old.len() == it.new.len());
        let hides_flaw =
            is_parsed && (after.oddities > before.oddities || is_decoded_less(before, &after));
        if Progress::of(&after) > Progress::of(before)
            && (keeps_numbers || after.flaws.is_empty())
            && !hides_flaw
            && best.as_ref().is_none_or(|(_, best)| rank(&after) > rank(best))
        {
            best = Some((guess, after));
        }
    }
    best
}

/// Whether more has the wrong type. Nothing is checked inside that, so its flaws only seem gone.
fn is_decoded_less(before: &Judgement, after: &Judgement) -> bool {
    let count = |judgement: &Judgement| {
        let sites = judgement.flaws.iter().filter_map(|flaw| flaw.site.as_ref());
        sites
            .filter(|it| {
                matches!(it.problem, Problem::Misfit(Misfit::Wants(_)))
                    && (it.value().is_object() || it.value().is_array())
            })
            .count()
    };
    Progress::of(before).stage == Stage::Decoding && count(after) > count(before)
}

fn guesses(judge: &Judge<'_>, draft: &Draft<'_>, flaws: &[Flaw]) -> Vec<Guess> {
    let Some(first) = flaws.first() else { return Vec::new() };
    // One slip may cause several flaws, of which the first need not be in its line.
    let sites = || flaws.iter().take(SLIPS_MAX).filter_map(|flaw| flaw.site.as_ref());
    let suspects = layout::suspects(draft, first.line);

    let mut all = Vec::from_iter(sites().flat_map(|site| fields::misspelt(draft, site)));
    all.extend(punctuation::guesses(draft, &suspects, first.site.is_some()));
    all.extend(sites().flat_map(|site| values::guesses(judge, draft, site)));
    // Moving a wrong value to where nothing checks it would only hide it.
    if first.site.as_ref().is_none_or(|site| !values::is_about_value(site)) {
        all.extend(layout::guesses(draft, &suspects));
        all.extend(fields::keys_above(judge, draft, &suspects));
    }
    all.extend(sites().flat_map(|site| fields::misplaced(draft, site)));
    all
}
