//! The menu as blocks, with a description of the chosen row.

use podlab_scenario::failure::{Failure, Need};

use super::rows::{Row, Section};
use super::{List, addition_for, can_open_lab};
use crate::button::Key;
use crate::context::Context;
use crate::markup::lab_pane::{LabBlock, Offer, Pane, RowLook};
use crate::outcome::report::Sentence;
use crate::outcome::{runs, words};
use crate::symbols::Meaning;

impl List {
    #[must_use]
    pub fn pane(&self, context: &Context<'_>) -> Pane {
        let title = [Some(context.text("dashboard-palette")), self.selected()];
        let title = Vec::from_iter(title.into_iter().flatten()).join(": ");
        let mut pane = Pane { title, search: Some(self.words.clone()), ..Pane::default() };

        let rows = self.rows(context);
        let cursor = self.cursor(context, &rows);
        for (index, row) in rows.iter().enumerate() {
            let is_chosen = cursor == Some(index);
            let target = is_chosen.then(|| self.describe(context, row, &mut pane)).flatten();
            let need = match row {
                Row::Failure(failure) => self.need_of(context, failure),
                _ => None,
            };
            let reason = need.map(|need| {
                context.sentence(
                    "dashboard-palette-requires",
                    &[("need", &words::need(context.locale, need))],
                )
            });
            pane.dimmed.extend(need.map(|_| index));
            pane.blocks.push(block(context, row, index, is_chosen, target.or(reason)));
        }
        if rows.is_empty() {
            let text = match self.words.as_str() {
                "" => words::needs(context.locale, Need::Pod),
                words => context.sentence("lab-nothing-found", &[("words", words)]),
            };
            pane.blocks.push(LabBlock::say(text, Meaning::Muted));
        }
        pane
    }

    /// Says what enter would do on a row. Returns the name of a failure's target.
    fn describe(&self, context: &Context<'_>, row: &Row<'_>, pane: &mut Pane) -> Option<String> {
        let (details, enter) = match row {
            Row::Entry(_) => (Vec::new(), "key-open"),
            Row::Harden => {
                (vec![LabBlock::say(context.text("board-about"), Meaning::Text)], "key-open")
            }
            Row::Repair(plan) => {
                let commands =
                    context.active?.view.lab.live.runs().repair(plan, context.cluster()?);
                (vec![LabBlock::commands(&commands)], "key-lab-repair")
            }
            Row::Heading { .. } => {
                (vec![LabBlock::say(context.text("lab-about-list"), Meaning::Muted)], "key-unfold")
            }
            Row::Fault(row) => {
                let sentences = row.preview(context).into_iter().flat_map(|(text, meaning)| {
                    Vec::from_iter(text.lines().map(|line| Sentence::new(line.to_owned(), meaning)))
                });
                let enter = match (row.others.is_empty(), row.first.is_repair) {
                    (false, _) => "key-open",
                    (true, true) => "key-lab-repair",
                    (true, false) => "key-lab-cause",
                };
                (vec![LabBlock::Paragraph { sentences: sentences.collect() }], enter)
            }
            Row::Failure(failure) => return self.describe_failure(context, failure, pane),
        };
        pane.details = details;
        pane.offers.push(Offer::enter(enter));
        None
    }

    fn describe_failure(
        &self,
        context: &Context<'_>,
        failure: &Failure,
        pane: &mut Pane,
    ) -> Option<String> {
        let plans = match self.plans_of(failure, context.cluster()?) {
            Ok(plans) => plans,
            Err(need) => {
                let mut sentences =
                    vec![Sentence::new(words::needs(context.locale, need), Meaning::Warning)];
                if let Some(entry) = addition_for(context, need) {
                    let offer =
                        context.sentence("dashboard-add-offer", &[("action", &entry.label)]);
                    sentences.push(Sentence::new(offer, Meaning::Text));
                    pane.offers.push(Offer::enter("dashboard-key-add"));
                } else if can_open_lab(context) {
                    sentences.push(Sentence::new(context.text("lab-has-all"), Meaning::Text));
                    pane.offers.push(Offer::enter("key-lab-open"));
                }
                pane.details.push(LabBlock::Paragraph { sentences });
                return None;
            }
        };

        let plan = self.turned(&plans);
        let say = words::say(context.locale, plan);

        pane.details
            .extend([LabBlock::say(say, Meaning::Text), LabBlock::commands(&plan.causes())]);
        pane.offers.push(Offer::enter("key-lab-cause"));
        let target = plan.target.as_ref()?;
        pane.marked.push(target.clone());
        if plans.len() == 1 {
            return Some(target.name.to_string());
        }
        pane.offers.push(Offer {
            key: Key::Right,
            name: Some(context.symbols.pick("←→", "left/right")),
            hint: "key-lab-target",
        });
        Some(format!("{} {}", target.name, context.symbols.pick("‹›", "<>")))
    }
}

/// `note` is a failure's target, or what it requires.
fn block(
    context: &Context<'_>,
    row: &Row<'_>,
    index: usize,
    is_chosen: bool,
    note: Option<String>,
) -> LabBlock {
    let locale = context.locale;
    let (look, title, detail) = match row {
        Row::Entry(entry) => (RowLook::Command, entry.label.clone(), Some(entry.name.to_owned())),
        Row::Harden => (RowLook::Elsewhere, context.text("board-home"), None),
        Row::Repair(plan) => {
            let title = context
                .sentence("lab-undo-title", &[("title", words::title(locale, &plan.failure))]);
            (RowLook::Repair, title, plan.target.as_ref().map(|it| it.name.to_string()))
        }
        Row::Heading { section, hidden } => {
            let title = match section {
                Section::Failures(group) => words::group(locale, *group),
                Section::Faults => context.text("lab-group-faults"),
                Section::Views => context.text("help-views"),
                Section::Session => context.text("menu-commands"),
                Section::Terms => context.text("docs-title"),
                Section::Unavailable => context.text("dashboard-palette-unavailable"),
            };
            let more =
                (*hidden > 0).then(|| locale.with("lab-more", &[("count", (*hidden).into())]));
            (if more.is_some() { RowLook::Folded } else { RowLook::Unfolded }, title, more)
        }
        Row::Failure(failure) => {
            let known = context.active.map(|active| active.view.lab.live.runs());
            let result = known.and_then(|it| runs::last_result(locale, it, &failure.name));
            (RowLook::Failure, words::title(locale, failure).to_owned(), note.or(result))
        }
        Row::Fault(row) => {
            let look = if row.first.is_repair { RowLook::Repair } else { RowLook::Failure };
            let target = if row.others.is_empty() {
                &row.first.target
            } else {
                context.symbols.pick("…", "...")
            };
            (look, context.text(row.caption()), Some(target.to_owned()))
        }
    };
    LabBlock::Row { index, look, title, detail: detail.unwrap_or_default(), is_chosen }
}
