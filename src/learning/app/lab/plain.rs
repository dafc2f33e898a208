//! The account in the plain mode, where each sentence is printed once, when it is new.

use podlab_engine::SortedSet;
use podlab_lab::Programme;
use podlab_scenario::catalog;

use super::chart::Chart;
use super::report::Report;
use super::state::is_of_interest;
use super::{account, board, results};
use crate::context::Context;
use crate::plain::block::Block;
use crate::symbols::Meaning;

#[derive(Default)]
pub struct PrintedAccount {
    has_greeted: bool,
    trouble: u64,
    lines: SortedSet<String>,
    has_result: bool,
    has_chart: bool,
    /// What was printed last about an edit, or about a failure that could not be run again.
    remark: Option<String>,
    /// The number of the last check whose board has been printed.
    check: usize,
    /// In an experiment: what has been printed of each entry.
    entries: SortedSet<(usize, String)>,
}

impl PrintedAccount {
    /// What has not been printed yet.
    pub fn news(&mut self, context: &Context<'_>) -> Vec<Block> {
        let Some(active) = context.active else { return Vec::new() };
        let is_lab = active.session.scenario().name() == catalog::LAB;
        if is_lab && !std::mem::replace(&mut self.has_greeted, true) {
            return vec![Block::Text(context.text("lab-plain-intro"))];
        }

        let lesson = active.session.lesson();
        let check = podlab_scenario::board::check_count(lesson);
        if !podlab_scenario::board::is_checking(lesson)
            && std::mem::replace(&mut self.check, check) < check
        {
            let lines = board::lines(context.locale, lesson);
            return lines.into_iter().map(|it| Block::Text(it.text)).collect();
        }

        if let Some(programme) = active.view.lab.programme() {
            let news = self.news_of_programme(context, programme);
            if !news.is_empty() {
                return news;
            }
        }

        // Scripts read what the other sandboxes print, so there it takes a failure by its name.
        let trouble = active.view.lab.follower.trouble().filter(|it| is_lab || it.is_learners);
        let Some(trouble) = trouble.filter(|it| is_of_interest(it, &active.session)) else {
            return Vec::new();
        };
        if self.trouble != trouble.number {
            let entries = std::mem::take(&mut self.entries);
            *self = Self {
                trouble: trouble.number,
                has_greeted: true,
                entries,
                check,
                ..Self::default()
            };
        }

        let report = account::report(context);
        let mut lines = Vec::from_iter(
            trouble.watch.refusal().map(|it| context.sentence("lab-refused", &[("error", it)])),
        );
        lines.extend(report.iter().flat_map(moment_lines));
        if let Some(wait) = report.as_ref().and_then(|report| report.wait.as_ref()) {
            lines.extend([wait.clone(), context.text("lab-plain-wait")]);
        }
        lines.retain(|line| self.lines.insert(line.clone()));

        let mut blocks: Vec<Block> = lines.into_iter().map(Block::Text).collect();
        let had_result = std::mem::replace(&mut self.has_result, trouble.watch.has_ended());
        if let Some(report) = report.filter(|_| self.has_result && !had_result) {
            blocks.extend(report.result.into_iter().map(|sentence| Block::Text(sentence.text)));
            blocks.extend(self.cure_and_chart(context, &active.view.lab));
        }

        let lab = &active.view.lab;
        let refusal =
            lab.repairs.refusal().map(|it| context.sentence("lab-refused", &[("error", it)]));
        let remark = refusal.or_else(|| account::edits(context, lab));
        let is_new = std::mem::replace(&mut self.remark, remark.clone()) != remark;
        blocks.extend(remark.filter(|_| is_new).map(Block::Text));
        blocks
    }

    fn news_of_programme(&mut self, context: &Context<'_>, programme: &Programme) -> Vec<Block> {
        let locale = context.locale;
        let mut blocks = Vec::new();
        for (index, item) in programme.items.iter().enumerate() {
            let title =
                format!("{} {}", results::clock(item), results::title(locale, programme, item));
            if !item.has_begun() {
                let next = context.sentence("experiment-plain-next", &[("title", &title)]);
                blocks.extend(
                    self.entries.insert((index, next.clone())).then_some(Block::Text(next)),
                );
                return blocks;
            }

            let report = results::report(locale, programme, item);
            let result = report
                .result
                .iter()
                .chain(&report.verdicts)
                .filter(|_| item.is_over())
                .map(|it| it.text.clone());
            let mut lines = Vec::from_iter(moment_lines(&report).chain(result));
            lines.retain(|line| self.entries.insert((index, line.clone())));

            // Accounts may overlap, so each part says which one it belongs to.
            blocks.extend((!lines.is_empty()).then_some(Block::Heading(title)));
            blocks.extend(lines.into_iter().map(Block::Text));
        }

        if programme.is_over() {
            let end = results::ending(locale, programme)
                .into_iter()
                .chain(results::conclusion(locale, programme));
            let new =
                end.filter(|it| self.entries.insert((programme.items.len(), it.text.clone())));
            blocks.extend(new.map(|it| Block::Text(it.text)));
        }
        blocks
    }

    /// Nothing is redrawn here, so the comparison is finished before it is printed.
    fn cure_and_chart(&mut self, context: &Context<'_>, lab: &super::state::Lab) -> Vec<Block> {
        let mut blocks = Vec::new();
        if let Some(plan) = account::cure(lab) {
            blocks.push(Block::Text(context.text("lab-cure")));
            blocks.push(Block::Code(plan.commands(&plan.failure.undo).join("\n")));
        }

        if let Some(runs) = account::runs_chart(context, lab).filter(|_| !self.has_chart) {
            blocks.push(Block::Code(runs.lines(false).join("\n")));
            blocks.extend(runs.conclusion.map(|it| Block::Text(it.text)));
        }

        if let Some((plan, comparison)) = lab.plan().zip(account::ended_comparison(lab))
            && !std::mem::replace(&mut self.has_chart, true)
        {
            let mut chart = Chart::new(context.locale, plan, &comparison.clone().finish());
            for (number, bar) in chart.bars.iter_mut().enumerate().skip(1) {
                bar.title = format!("{number}) {}", bar.title);
            }
            blocks.extend((!chart.is_needless).then(|| Block::Code(chart.lines(false).join("\n"))));
            blocks.extend(chart.conclusion.map(|it| Block::Text(it.text)));
            blocks.push(Block::Text(context.text("lab-plain-loop")));
            let lesson = plan.failure.lesson.as_deref();
            blocks.extend(
                lesson.map(|name| Block::Text(context.sentence("lab-lesson", &[("name", name)]))),
            );
        }
        blocks
    }
}

/// What was broken before, and then each sentence with its time.
fn moment_lines(report: &Report) -> impl Iterator<Item = String> {
    let sentences = report.moments.iter().flat_map(|moment| {
        // A count of repeats grows, and would be printed again and again.
        let facts = moment.sentences.iter().filter(|it| it.meaning != Meaning::Muted);
        facts.map(move |it| format!("{} {}", moment.clock(), it.text))
    });
    report.earlier.clone().into_iter().chain(sentences)
}
