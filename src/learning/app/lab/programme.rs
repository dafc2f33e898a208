//! The pane of an experiment: its entries, with the account of one of them unfolded.

use podlab_lab::{Item, Programme};

use super::pane::{LabBlock, Offer, Pane, RowLook};
use super::report::Report;
use super::results::{self, Summary};
use super::{overview, words};
use crate::context::Context;
use crate::state::active_session::ActiveSession;
use crate::symbols::Meaning;

/// The programme, if it is what the lab's pane shows.
#[must_use]
pub fn shown(active: &ActiveSession) -> Option<&Programme> {
    let lab = &active.view.lab;
    if lab.shows_own_failure { None } else { lab.programme() }
}

/// The entry that the learner has chosen, or else the last that has begun.
#[must_use]
pub fn chosen(active: &ActiveSession, programme: &Programme) -> Option<usize> {
    let latest = programme.items.iter().rposition(Item::has_begun)?;
    Some(active.view.lab.chosen_entry.map_or(latest, |chosen| chosen.min(latest)))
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

    let mut blocks = Vec::new();
    if chosen.is_none() {
        let summary = (!spec.summary.is_empty()).then(|| context.read(&spec.summary).to_owned());
        blocks.extend(summary.map(|text| LabBlock::say(text, Meaning::Text)));
        let cluster = overview::sentences(context.locale, &programme.scenario, session.cluster());
        blocks.push(LabBlock::say(cluster.join(" "), Meaning::Muted));
    }

    let next = programme.items.iter().position(|item| !item.has_begun());
    for (index, item) in programme.items.iter().enumerate() {
        let title = results::title(context.locale, programme, item);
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

    if let Some(end) =
        results::conclusion(context.locale, programme).filter(|_| programme.is_over())
    {
        blocks.push(LabBlock::Paragraph { sentences: vec![end] });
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
    Pane { title, blocks, offers: offers(active, programme), ..Pane::default() }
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
        Some(true) => format!("{cost} {}", context.symbols.symbol(Meaning::Good)),
        Some(false) => format!("{cost} {}", context.symbols.symbol(Meaning::Bad)),
        None => cost,
    }
}

fn offers(active: &ActiveSession, programme: &Programme) -> Vec<Offer> {
    if active.session.is_in_the_past() {
        vec![Offer::enter("key-present")]
    } else {
        Vec::from_iter((!programme.is_over()).then(|| Offer::enter("key-lab-skip")))
    }
}
