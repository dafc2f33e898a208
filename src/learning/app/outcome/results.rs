//! An entry of an experiment in words: its title, its account at the times of the file, and its row
//! in the closing table.

use podlab_classroom::handout::is_withheld;
use podlab_lab::{
    Account, Case, CaseKind, Fact, GOAL, Harm, HarmKind, Item, Programme, RunVerdict, Unmeasured,
};
use podlab_scenario::goal::check::Checked;
use podlab_scenario::schedule::Deed;
use podlab_scenario::{failure, fault_syntax, narration};

use super::report::{self, Moment, Report, Sentence, earlier};
use super::words::{self, time, whole_seconds};
use super::{harms, headline, sections, standing, verdict, violation};
use crate::locale::{Locale, minutes_and_seconds};
use crate::symbols::Meaning;

/// The section of an entry has all its harms.
const PHRASES_MAX: usize = 3;

/// What an entry has cost, in a few words for each column.
pub struct Summary {
    /// The name of the failure or fault, or the first words of the command.
    pub name: String,
    pub target: String,
    /// It answers the failure's own question, such as for how long a Pod was Pending.
    pub result: String,
    /// `None` where they were not measured.
    pub requests_lost: Option<u64>,
    /// `None` without expectations.
    pub is_met: Option<bool>,
}

/// When the file has it.
#[must_use]
pub fn clock(item: &Item) -> String {
    minutes_and_seconds(item.cue.at)
}

#[must_use]
pub fn title(locale: &Locale, programme: &Programme, item: &Item) -> String {
    if let Some(goal) = goal_title(locale, programme, item) {
        return locale.sentence("plain-goal", &[("title", &goal)]);
    }
    match &item.cue.deed {
        Deed::Break(wanted) => match failure::find(&programme.scenario, &wanted.failure) {
            Ok(failure) => words::title(locale, failure).to_owned(),
            Err(_) => wanted.failure.clone(),
        },
        Deed::Fault(fault) => format!("fault {}", fault_syntax::to_text(fault)),
        Deed::AddNodes(names) => format!("addNodes {}", names.join(", ")),
        Deed::Check(check) => {
            let source = programme.recording().secrets.hide(&check.to_string());
            format!("check {}", Vec::from_iter(source.split_whitespace()).join(" "))
        }
        Deed::Change(commands) => {
            let mut lines = commands.iter().flat_map(|it| it.lines());
            let first = lines.next().unwrap_or_default();
            if lines.next().is_some() { format!("{first} …") } else { first.to_owned() }
        }
    }
}

fn goal_title(locale: &Locale, programme: &Programme, item: &Item) -> Option<String> {
    let goal = programme.scenario.spec().steps[item.cue.goal?].goal.as_ref()?;
    Some(locale.read(&goal.title).replace('`', ""))
}

/// The text of the step that begins with an entry, as one paragraph.
#[must_use]
pub fn say(locale: &Locale, programme: &Programme, item: &Item) -> Option<String> {
    let step = &programme.scenario.spec().steps[item.cue.step?];
    Some(narration::in_one_paragraph(locale.read(&step.say))).filter(|text| !text.is_empty())
}

/// The question of that step with its answer, for a report of what has happened.
#[must_use]
pub fn answered_question(locale: &Locale, programme: &Programme, item: &Item) -> Option<String> {
    let question = programme.scenario.spec().steps[item.cue.step?].predict.as_ref()?;
    let answer = question.options.get(question.answer)?;
    let [ask, answer, because] = [&question.ask, &answer.say, &question.because]
        .map(|text| narration::in_one_paragraph(locale.read(text)));
    let values =
        [("ask", &*ask), ("answer", answer.trim_end_matches(['.', '。'])), ("because", &because)];
    Some(locale.sentence("experiment-question", &values).trim_end().to_owned())
}

/// How the goal of an entry has ended.
pub(crate) fn of_goal(locale: &Locale, programme: &Programme, item: &Item) -> Option<Sentence> {
    let title = goal_title(locale, programme, item)?;
    Some(match item.is_reached? {
        true => Sentence::new(locale.sentence("said-goal", &[("title", &title)]), Meaning::Good),
        false => {
            let mut text = locale.sentence("experiment-goal-missed", &[("title", &title)]);
            text.extend(
                item.shortfall
                    .iter()
                    .map(|found| format!(" {}", violation::sentence(locale, found))),
            );
            Sentence::new(text, Meaning::Bad)
        }
    })
}

pub(crate) fn not_judged(locale: &Locale, item: &Item) -> Option<Sentence> {
    let is_check = matches!(item.cue.deed, Deed::Check(_));
    (is_check && !item.is_judged)
        .then(|| Sentence::new(locale.text("experiment-not-judged"), Meaning::Muted))
}

/// The first points of the debrief, unless a class withholds it.
#[must_use]
pub(crate) fn takeaways(locale: &Locale, programme: &Programme) -> Vec<String> {
    let debrief = &programme.scenario.spec().debrief;
    if is_withheld(debrief) { Vec::new() } else { narration::takeaways(locale.read(debrief)) }
}

/// The title, with the object that a named failure has hit.
#[must_use]
pub fn title_with_target(locale: &Locale, programme: &Programme, item: &Item) -> String {
    let title = title(locale, programme, item);
    match item.plan().and_then(|plan| plan.target.as_ref()) {
        Some(target) => format!("{title}: {}", words::target(target)),
        None => title,
    }
}

/// The result of an entry in a few sentences, without its expectations.
#[must_use]
pub fn brief(locale: &Locale, programme: &Programme, item: &Item) -> Vec<headline::Paragraph> {
    match item.account() {
        // "No impact" would be misleading about a solution.
        Some(account) if item.cue.goal.is_some() && account.outcome.harms.is_empty() => Vec::new(),
        Some(account) => headline::of(locale, item.plan(), account, programme.recording()),
        None => report(locale, programme, item).result.into_iter().map(|line| vec![line]).collect(),
    }
}

/// Its account so far, and what that means for its expectations.
#[must_use]
pub fn report(locale: &Locale, programme: &Programme, item: &Item) -> Report {
    let mut report = match (item.account(), item.error()) {
        (Some(account), _) => {
            let mut report = Report::on_clock(locale, item.plan(), account, programme.started_at);

            if item.cue.goal.is_some() && account.outcome.harms.is_empty() {
                // "No impact" would be misleading about a solution.
                report.result.clear();
            }
            // Otherwise it would seem to be late for no reason.
            if item.plan().is_some_and(|plan| !plan.failure.prepare.is_empty()) {
                let sentences = vec![Sentence::new(locale.text("lab-preparing"), Meaning::Text)];
                let at = programme.started_at + item.cue.at;
                report.moments.insert(0, Moment { at, after: item.cue.at, sentences });
            }
            report
        }
        (None, Some(error)) => {
            let text = locale.sentence("lab-refused", &[("error", &error.to_string())]);
            let earlier = item.earlier().map(|finding| earlier(locale, finding));
            Report { earlier, result: vec![Sentence::new(text, Meaning::Bad)], ..Report::default() }
        }
        (None, None) if let Some(checked) = item.checked() => {
            return Report { result: check_result(locale, item, checked), ..Report::default() };
        }
        (None, None) if item.is_over() => {
            Report { result: Vec::from_iter(not_judged(locale, item)), ..Report::default() }
        }
        (None, None) => {
            let wait = item.has_begun().then(|| locale.text("lab-preparing"));
            Report { wait, ..Report::default() }
        }
    };

    if item.is_over() && item.error().is_none() {
        let expectations = item.verdicts().into_iter().filter(|verdict| verdict.cost != GOAL);
        report.verdicts.extend(of_goal(locale, programme, item));
        report.verdicts.extend(expectations.map(|own| verdict::sentence(locale, &own)));
    }
    report.verdicts.extend(item.mishaps().iter().map(|mishap| verdict::mishap(locale, mishap)));
    report
}

fn check_result(locale: &Locale, item: &Item, checked: &Checked) -> Vec<Sentence> {
    let (id, meaning) = match (checked.holds, checked.doubts.is_empty()) {
        (true, true) => ("experiment-check-holds", Meaning::Good),
        (true, false) => ("experiment-check-proves-nothing", Meaning::Bad),
        (false, _) => ("experiment-check-fails", Meaning::Bad),
    };

    let mut details = Vec::from_iter(
        checked.violations.iter().map(|violation| violation::sentence(locale, violation)),
    );
    // Each condition on a missing object says the same.
    details.dedup();
    if details.is_empty() && !checked.holds {
        details.clone_from(&checked.values);
    }
    details.extend(checked.doubts.iter().map(|doubt| verdict::doubt(locale, doubt)));

    let first = Sentence::new(locale.sentence(id, &[("clock", &clock(item))]), meaning);
    let details = details.into_iter().map(|text| Sentence::new(text, Meaning::Text));
    [first].into_iter().chain(details).collect()
}

impl Summary {
    #[must_use]
    pub fn of(locale: &Locale, item: &Item) -> Self {
        let (name, written_target) = match &item.cue.deed {
            _ if item.cue.goal.is_some() => (GOAL.to_owned(), None),
            Deed::Break(wanted) => (wanted.failure.clone(), wanted.target.clone()),
            Deed::Fault(fault) => (fault.name().to_owned(), Some(fault.target())),
            Deed::AddNodes(names) => ("addNodes".to_owned(), Some(names.join(", "))),
            Deed::Check(_) => ("check".to_owned(), None),
            Deed::Change(commands) => {
                let mut words = commands.iter().flat_map(|it| it.split_whitespace());
                let (program, mut verb) = (words.next(), words.next());
                // The namespace may stand before the verb.
                while let Some(flag) =
                    verb.filter(|word| word.starts_with('-') && program == Some("kubectl"))
                {
                    verb = words.nth(usize::from(!flag.contains('=')));
                }
                (Vec::from_iter(program.into_iter().chain(verb)).join(" "), None)
            }
        };
        let hit = match item.cue.deed {
            Deed::Change(_) => item.account().and_then(|it| it.focus.as_ref()),
            _ => item.plan().and_then(|it| it.target.as_ref()),
        };
        let target = hit.map(|key| key.name.to_string()).or(written_target).unwrap_or_default();

        let result = match item.account() {
            _ if let Some(is_reached) = item.is_reached => {
                locale.text(if is_reached { "history-reached" } else { "history-not-reached" })
            }
            Some(account) => result(locale, item, account, &target),
            None if let Some(checked) = item.checked() => {
                let value = if checked.holds && !checked.doubts.is_empty() {
                    locale.text("experiment-not-measured")
                } else {
                    checked.holds.to_string()
                };
                locale.sentence("brief-check", &[("value", &value), ("clock", &clock(item))])
            }
            None if item.error().is_some() => locale.text("experiment-impossible"),
            None if item.is_over() => locale.text("brief-not-judged"),
            None if item.has_begun() => locale.text("experiment-unfinished"),
            None => locale.text("experiment-not-begun"),
        };
        let requests_lost = item.account().and_then(|it| it.outcome.requests_lost.value().ok());
        Self { name, target, result, requests_lost, is_met: item.has_passed() }
    }
}

fn result(locale: &Locale, item: &Item, account: &Account, target: &str) -> String {
    let outcome = &account.outcome;
    let timed = |id, span| locale.sentence(id, &[("time", &time(locale, span))]);
    let mut notable = Vec::from_iter(harms::notable(outcome));
    if notable.len() > 1 && item.plan().is_some() && !account.doubts.contains(&Unmeasured::Blocked)
    {
        // The check of a failure only confirms its harm.
        notable.retain(|harm| harm.kind != HarmKind::CommandFailed);
    }

    let mut phrases = Vec::new();
    if account.doubts.contains(&Unmeasured::NothingMatched) {
        phrases.push(locale.text("brief-nothing-matched"));
    }
    if item.plan().is_some_and(|it| it.failure.cost == failure::Cost::Data)
        && item.is_over()
        && !outcome.has(&HarmKind::DataLost)
    {
        phrases.push(locale.text("brief-data-kept"));
    }
    // The stop is the news unless something worse than a gap has come of it.
    let is_of_stop =
        |harm: &&Harm| matches!(harm.kind, HarmKind::NoReadyPod { .. } | HarmKind::FailedStop);
    if let Some(stop) = outcome.stop
        && item.repaired_after().is_none()
        && notable.iter().all(is_of_stop)
    {
        let took = words::measured_time(locale, stop.took);
        phrases
            .push(locale.with("brief-exit", &[("code", stop.code.into()), ("time", took.into())]));
    }

    // An object is named unless it is the target, or was named in the phrase before.
    let mut named = target;
    for harm in notable.iter().take(PHRASES_MAX) {
        let text = phrase(locale, harm, account);
        phrases.push(match &harm.object {
            Some(key) if *key.name != *named => format!("{}: {text}", key.name),
            _ => text,
        });
        named = harm.object.as_ref().map_or(named, |key| &key.name);
    }

    let is_told = |seconds: u64| {
        notable.iter().any(|it| {
            it.kind.seconds().is_some_and(|own| own + 2 >= seconds) || it.kind == HarmKind::DataLost
        })
    };
    match outcome.recovered_after {
        Some(_) if phrases.is_empty() && report::is_unknown(account) => {
            phrases.push(locale.text("brief-unknown"))
        }
        _ if account.is_bystander && item.is_over() => {
            phrases.extend(phrases.is_empty().then(|| locale.text("brief-bystander")))
        }
        None if account.lines.iter().any(|line| line.fact == Fact::NotReplaced {}) => {
            phrases.push(locale.text("brief-not-replaced"))
        }
        Some(_) if account.missing_symptom.is_some() && outcome.harms.is_empty() => {
            phrases.push(locale.text("brief-no-effect"))
        }
        None if item.is_over() => phrases.push(locale.text("brief-lasts")),
        None => phrases.push(locale.text("experiment-unfinished")),
        Some(after) if whole_seconds(after) > 0 && !is_told(whole_seconds(after)) => {
            phrases.push(timed("brief-recovered", after))
        }
        Some(_) if phrases.is_empty() && outcome.harms.is_empty() => {
            phrases.push(locale.text("lab-no-harm"))
        }
        Some(_) => {}
    }
    phrases.join(&locale.text("picture-read-separator"))
}

/// With what a Pending Pod lacks.
fn phrase(locale: &Locale, harm: &Harm, account: &Account) -> String {
    let mut text = harms::phrase(locale, harm);
    if matches!(&harm.kind, HarmKind::Stuck { status, .. } if **status == *"Pending") {
        let lacking = account.lines.iter().find_map(|line| {
            let Fact::Unschedulable { message } = &line.fact else { return None };
            message[message.find("Insufficient")?..].trim_end_matches('.').split(',').next()
        });
        text.extend(lacking.map(|reason| format!(" ({reason})")));
    }
    text
}

/// One case of a verdict as a test, for JUnit and for JSON.
pub struct CaseText {
    pub name: String,
    pub detail: String,
}

impl CaseText {
    #[must_use]
    pub fn of(locale: &Locale, played: &Programme, case: &Case<'_>) -> Self {
        let place = match case.item {
            Some(item) => {
                let Summary { name, target, .. } = Summary::of(locale, item);
                format!("{} {name} {target}", clock(item)).trim_end().to_owned()
            }
            None => locale.text("experiment-whole-run"),
        };
        let result_of = |item| {
            let sentences = report(locale, played, item).result.into_iter();
            Vec::from_iter(sentences.map(|sentence| sentence.text)).join("\n")
        };

        match (&case.kind, case.item) {
            (CaseKind::Expectation(_), Some(item)) if item.checked().is_some() => Self {
                name: format!("{} {}", clock(item), title(locale, played, item)),
                detail: result_of(item),
            },
            (CaseKind::Expectation(own), Some(item)) if own.cost == GOAL => Self {
                name: format!("{} {}", clock(item), title(locale, played, item)),
                detail: of_goal(locale, played, item)
                    .unwrap_or_else(|| verdict::sentence(locale, own))
                    .text,
            },
            (CaseKind::Expectation(own), _) => Self {
                name: format!("{place}: {}", verdict::expectation(locale, own)),
                detail: verdict::sentence(locale, own).text,
            },
            (CaseKind::Mishap(mishap), _) => {
                Self { name: place, detail: verdict::mishap(locale, mishap).text }
            }
            (CaseKind::Impossible, item) => {
                Self { name: place, detail: item.map(result_of).unwrap_or_default() }
            }
            (CaseKind::Warning(warning), item) => {
                let text = verdict::warning(locale, warning, item).text;
                Self { name: text.clone(), detail: text }
            }
        }
    }
}

/// What the visitors have lost in all, and the conclusion.
#[must_use]
pub fn headline(locale: &Locale, run: &RunVerdict<'_>) -> Vec<Sentence> {
    let programme = run.played;
    let requests = programme.recording().requests_in(programme.recording().period());
    let values = [("lost", &*words::count(requests.lost)), ("sent", &words::count(requests.sent))];
    let meaning = if requests.lost == 0 { Meaning::Good } else { Meaning::Bad };
    let total = (requests.sent > 0)
        .then(|| Sentence::new(locale.sentence("experiment-in-all", &values), meaning));
    total
        .into_iter()
        .chain(verdict::warnings(locale, run))
        .chain(verdict::conclusion(locale, run))
        .collect()
}

/// The [`ending`] without what the entries have said, and without the causes that were there at the start.
#[must_use]
pub fn brief_ending(locale: &Locale, programme: &Programme) -> Vec<Sentence> {
    let entries = sections::entries(programme).into_iter().filter(|entry| entry.number.is_some());
    let of_entries = entries.flat_map(|entry| brief(locale, programme, entry.item).concat());
    let of_start = programme.first_causes.iter().map(|cause| locale.finding(cause));
    let told = Vec::from_iter(of_entries.map(|sentence| sentence.text).chain(of_start));

    let mut sentences = ending(locale, programme);
    sentences.retain(|sentence| !told.contains(&sentence.text));
    sentences
}

/// How the cluster stands, why, and what the whole run was expected to cost.
#[must_use]
pub fn ending(locale: &Locale, programme: &Programme) -> Vec<Sentence> {
    let mut sentences = vec![standing::sentence(locale, programme.recording())];
    // The list of problems has the causes.
    if programme.scenario.own_manifests().is_some() {
        return sentences;
    }

    sentences.extend(
        programme.last_causes.iter().map(|it| Sentence::new(locale.finding(it), Meaning::Text)),
    );
    for own in programme.verdicts_of_whole() {
        let Sentence { text, meaning } = verdict::sentence(locale, &own);
        sentences.push(Sentence::new(
            locale.sentence("experiment-of-whole", &[("verdict", &text)]),
            meaning,
        ));
    }
    sentences.extend(verdict::warnings(locale, &RunVerdict::of(programme, None)));
    sentences
}
