//! The pane of an experiment: its entries, with the account of one of them unfolded.

use podlab_lab::{Item, Programme};
use podlab_scenario::schedule::Deed;

use super::pane::{LabBlock, Offer, Pane, RowLook};
use super::report::Report;
use super::results::{self, Summary};
use super::{draft, overview, words};
use crate::context::Context;
use crate::guidance::ending;
use crate::state::active_session::ActiveSession;
use crate::symbols::Meaning;
use crate::web::command::Key;

const EDIT: Offer = Offer { key: Key::EditExperiment, name: "? e", hint: "key-edit" };
const SAVE: Offer = Offer { key: Key::SaveRun, name: "? s", hint: "key-experiment-save" };
const AGAIN: Offer = Offer { key: Key::RunAgain, name: "? a", hint: "key-lab-again" };
const NEXT: Offer = Offer { key: Key::Lesson, name: "? l", hint: "key-experiment-next" };

/// The programme, if it is what the lab's pane shows.
#[must_use]
pub fn shown(active: &ActiveSession) -> Option<&Programme> {
    let lab = &active.view.lab;
    if lab.shows_own_failure { None } else { lab.programme() }
}

/// The entry that the learner has chosen, or else the last that has begun. At the end, all are folded.
#[must_use]
pub fn chosen(active: &ActiveSession, programme: &Programme) -> Option<usize> {
    let latest = programme.items.iter().rposition(Item::has_begun)?;
    let chosen = active.view.lab.chosen_entry.map(|chosen| chosen.min(latest));
    chosen.or((!programme.is_over()).then_some(latest))
}

/// The account of the chosen entry. A click on its moment number `n` selects `items.len() + n`.
#[must_use]
pub fn report(context: &Context<'_>, active: &ActiveSession) -> Option<Report> {
    let programme = shown(active)?;
    let item = &programme.items[chosen(active, programme)?];
    Some(results::report(context.locale, programme, item))
}

#[must_use]
pub fn pane(context: &Context<'_>, active: &ActiveSession, programme: &Programme) -> Pane {
    let (session, chosen) = (&active.session, chosen(active, programme));
    let spec = programme.scenario.spec();

    if let Some(mistake) = &active.view.lab.draft.mistake {
        let (title, blocks) = (context.text("draft-mistake"), mistake.blocks(context, session));
        return Pane { title, blocks, offers: vec![EDIT, SAVE], ..Pane::default() };
    }

    let mut blocks = Vec::new();
    if chosen.is_none() {
        let summary = (!spec.summary.is_empty()).then(|| context.read(&spec.summary).to_owned());
        blocks.extend(summary.map(|text| LabBlock::say(text, Meaning::Text)));
        let mut cluster =
            overview::sentences(context.locale, &programme.scenario, session.cluster());
        cluster.extend(super::assumptions::sentences(context.locale, session.cluster()));
        blocks.push(LabBlock::say(cluster.join(" "), Meaning::Muted));
    }

    let next = programme.items.iter().position(|item| !item.has_begun());
    for (index, item) in programme.items.iter().enumerate() {
        let mut title = results::title(context.locale, programme, item);
        if let Deed::Break(wanted) = &item.cue.deed
            && let Some(target) = &wanted.target
        {
            title = format!("{target}: {title}");
        }
        let is_chosen = chosen == Some(index);
        blocks.push(LabBlock::Row {
            index,
            look: if item.has_begun() { RowLook::Begun } else { RowLook::Coming },
            title: format!("{} {title}", results::clock(item)),
            detail: match next == Some(index) {
                true => countdown(context, active, item),
                false => state(context, item),
            },
            is_chosen,
        });

        if is_chosen {
            let report = results::report(context.locale, programme, item);
            blocks.extend(LabBlock::of_report(context, session, report, programme.items.len()));
        }
    }

    if programme.is_over() && chosen.is_none() {
        blocks
            .push(LabBlock::Paragraph { sentences: results::headline(context.locale, programme) });
        if may_be_luck(active, programme) {
            blocks.push(LabBlock::say(context.text("experiment-is-one-run"), Meaning::Muted));
        }
    }

    // A long account scrolls the rows out of sight, so the title says what comes next.
    let title = match next.filter(|_| chosen.is_some()).map(|index| &programme.items[index]) {
        Some(item) => {
            let (clock, title) =
                (results::clock(item), results::title(context.locale, programme, item));
            context.sentence("experiment-next-title", &[("clock", &clock), ("title", &title)])
        }
        None => context.read(&spec.title).to_owned(),
    };
    Pane { title, blocks, offers: offers(context, active, programme), ..Pane::default() }
}

fn countdown(context: &Context<'_>, active: &ActiveSession, item: &Item) -> String {
    let left = words::time(context.locale, item.cue.at.saturating_sub(active.session.elapsed()));
    context.sentence("experiment-next", &[("time", &left)])
}

/// The cost of an entry in a few words, once it is known.
fn state(context: &Context<'_>, item: &Item) -> String {
    if !item.is_over() {
        return String::new();
    }

    let Summary { result, requests_lost, is_met, .. } = Summary::of(context.locale, item);
    let cost = match (item.account(), requests_lost) {
        (None, _) => result,
        (Some(account), None | Some(0)) if account.outcome.recovered_after.is_none() => {
            context.text("lab-all-lasts")
        }
        (_, Some(lost)) => context.sentence("lab-all-lost", &[("lost", &words::count(lost))]),
        (_, None) => String::new(),
    };
    match is_met {
        // Beside lost requests, a tick would look like praise for them.
        Some(true) if requests_lost > Some(0) => cost,
        Some(true) => format!("{cost} {}", context.symbols.symbol(Meaning::Good)),
        Some(false) => format!("{cost} {}", context.symbols.symbol(Meaning::Bad)),
        None => cost,
    }
}

/// Whether an edited experiment has lost nothing in the one run that the app plays of it.
pub(crate) fn may_be_luck(active: &ActiveSession, programme: &Programme) -> bool {
    let requests = programme.recording().requests_in(programme.recording().period());
    requests.sent > 0 && requests.lost == 0 && draft::written(&active.session).is_some()
}

fn offers(context: &Context<'_>, active: &ActiveSession, programme: &Programme) -> Vec<Offer> {
    if active.session.is_in_the_past() {
        return vec![Offer::enter("key-present")];
    }

    let (is_over, is_editable) = (programme.is_over(), draft::is_editable(context));
    let all = [
        (!is_over).then(|| Offer::enter("key-lab-skip")),
        ending::next_lesson(context).map(|_| NEXT),
        is_editable.then_some(EDIT),
        is_over.then_some(SAVE),
        is_over.then_some(Offer::REPORT),
        (is_over && is_editable).then_some(AGAIN),
    ];
    all.into_iter().flatten().collect()
}
