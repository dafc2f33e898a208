//! History: what the user and the timeline have done, and what each action was measured to cause.
//!
//! It is in the past tense, and says nothing about the present. [The status](super::status) does.

use podlab_engine::SimTime;
use podlab_lab::recording::{Fact, Requests};
use podlab_lab::{GOAL, HarmKind, Item, Standing, Step, Unmeasured};
use podlab_scenario::failure::{self, Break, Failure, Plan, Purpose, Target};

use podlab_scenario::schedule::Deed;

use super::scene::Scene;
use crate::locale::minutes_and_seconds;
use crate::outcome::report::Sentence;
use crate::outcome::{headline, results, runs, verdict, words};

use crate::symbols::Meaning;
use crate::text::cut;
use crate::wording::fault_effect;

/// Of the entries that follow a step, only the last are shown with it.
const FOLLOWERS_MAX: usize = 3;
/// The Source tab has the whole of a long command.
const HEADING_COLUMNS_MAX: usize = 75;
/// Of a container's log, only the last lines belong to a result.
const LOG_LINES_MAX: usize = 3;

pub struct History<'a> {
    /// Oldest first, with the entries of the timeline that are still to come.
    pub rows: Vec<HistoryRow<'a>>,
    /// The requests of the whole recording, up to the viewed instant.
    pub total: Requests,
    pub is_narrated: bool,
}

pub struct HistoryRow<'a> {
    pub index: usize,
    /// From 1. In a narrated scenario, an entry without `say` has none: it belongs to the step before it.
    pub number: Option<usize>,
    pub at: SimTime,
    pub item: &'a Item,
    /// At the viewed instant.
    pub standing: Standing,
    pub impact: Impact,
}

/// The failed requests that an action has caused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Impact {
    /// It is a repair or a check, or no request could have shown an impact.
    None,
    /// The replays that separate it from other actions have not finished, or are too expensive.
    Unknown,
    Count(u64),
    /// A failure that was injected again.
    Compared {
        before: u64,
        after: u64,
    },
}

impl<'a> History<'a> {
    /// It is empty while causes are secret.
    #[must_use]
    pub fn of(scene: &Scene<'a>) -> Self {
        let (live, now) = (&scene.active.view.lab.live, scene.now());
        let mut items = live.history();
        items.retain(|item| {
            !scene.is_secret() && (item.step().is_none() || live.time_of(item) <= now)
        });

        // The steps keep their numbers whatever the user does in between.
        let timeline = scene.active.view.lab.programme();
        let is_narrated = timeline.is_some() && scene.active.session.lesson().is_timed();
        let mut numbers =
            if is_narrated { scene.active.session.lesson().steps().len() + 1.. } else { 1.. };
        let mut number_of = |item: &Item| match is_narrated && item.step().is_none() {
            true => item.cue.step.map(|step| step + 1),
            false => numbers.next(),
        };

        let row = |(index, item): (usize, &&'a Item)| {
            let (item, at) = (*item, live.time_of(item));
            let standing = match item.standing() {
                _ if at > now => Standing::Coming,
                Standing::Finished | Standing::Repaired
                    if scene.active.session.is_in_the_past()
                        && item.closed_at().is_none_or(|end| now < end) =>
                {
                    Standing::Settling
                }
                standing => standing,
            };
            let earlier_at = item.retry.as_ref().and_then(|retry| retry.earlier_at);
            let earlier = items
                .iter()
                .find(|other| other.step().is_some_and(|step| Some(step.at) == earlier_at));
            let impact = match (earlier.map(|earlier| impact(scene, earlier)), impact(scene, item))
            {
                _ if standing == Standing::Coming => Impact::None,
                (Some(Impact::Count(before)), Impact::Count(after)) => {
                    Impact::Compared { before, after }
                }
                (_, own) => own,
            };
            HistoryRow { index, number: number_of(item), at, item, standing, impact }
        };

        let total = scene
            .recording()
            .map(|recording| recording.requests_in(scene.period_since(recording.from)));
        Self {
            rows: items.iter().enumerate().map(row).collect(),
            total: total.unwrap_or_default(),
            is_narrated,
        }
    }

    /// The last row that has begun.
    #[must_use]
    pub fn latest(&self) -> Option<&HistoryRow<'a>> {
        self.rows.iter().rfind(|row| row.standing != Standing::Coming)
    }

    /// The rows for a table. A narration does not reveal the steps that are still to come.
    #[must_use]
    pub fn revealed(&self) -> &[HistoryRow<'a>] {
        let is_revealed = |row: &HistoryRow<'_>| !self.is_narrated || row.item.has_begun();
        &self.rows[..self.rows.iter().rposition(is_revealed).map_or(0, |last| last + 1)]
    }

    /// The row whose result is shown below the status. A repair or a check gives way to its failure.
    #[must_use]
    pub fn featured(&self) -> Option<&HistoryRow<'a>> {
        let begun = || self.rows.iter().filter(|row| row.standing != Standing::Coming);
        let latest = self.latest()?;
        let repaired = latest
            .item
            .step()
            .filter(|step| step.is_repair() && latest.standing != Standing::Refused)
            .and_then(|step| begun().rfind(|row| row.item.repaired_at() == Some(step.at)));
        let has_failed = latest.item.has_passed() == Some(false);
        let acted = || begun().rfind(|row| !row.item.only_looks()).filter(|_| !has_failed);
        repaired.or_else(acted).or(Some(latest))
    }

    /// The featured row. For an entry of a timeline, also the commands and checks that came after it.
    #[must_use]
    pub fn latest_step(&self) -> Vec<&HistoryRow<'a>> {
        let (Some(featured), Some(latest)) = (self.featured(), self.latest()) else {
            return Vec::new();
        };
        if latest.item.step().is_some() {
            return vec![featured];
        }

        let begun = &self.rows[..=latest.index];
        let step = begun.iter().rposition(|row| row.number.is_some()).filter(|_| self.is_narrated);
        let first = step.unwrap_or(featured.index);
        let later = &begun[first + 1..];
        let last = &later[later.len().saturating_sub(FOLLOWERS_MAX)..];
        [&begun[first]].into_iter().chain(last).collect()
    }

    /// The failed requests that no row is charged with, such as those of a failure's setup or repair.
    /// With them, the rows add up to the total. `None` while a row has no figure yet.
    #[must_use]
    pub fn rest(&self) -> Option<u64> {
        let charged = self.rows.iter().map(|row| match row.impact {
            Impact::Unknown => None,
            Impact::None => Some(0),
            Impact::Count(count) | Impact::Compared { after: count, .. } => Some(count),
        });
        Some(self.total.lost.saturating_sub(charged.sum::<Option<u64>>()?))
    }

    /// `33 of 451 requests failed in total`; `None` without any request.
    #[must_use]
    pub fn total_text(&self, scene: &Scene<'_>, id: &str) -> Option<String> {
        let rest =
            self.rest().filter(|rest| *rest > 0 && id == "history-total" && !self.rows.is_empty());
        let [lost, sent, others] =
            [self.total.lost, self.total.sent, rest.unwrap_or(0)].map(words::count);
        let id = if rest.is_some() { "history-total-with-rest" } else { id };
        (self.total.sent > 0).then(|| {
            scene.context.sentence(id, &[("lost", &lost), ("sent", &sent), ("rest", &others)])
        })
    }
}

fn is_measured(scene: &Scene<'_>, item: &Item) -> bool {
    !item.is_unattributed && (item.is_final() || !scene.active.view.lab.live.is_behind())
}

fn impact(scene: &Scene<'_>, item: &Item) -> Impact {
    let is_part_of_other =
        item.step().is_some_and(Step::is_repair) && item.is_final() && item.account().is_none();
    if item.only_looks()
        || item.error().is_some()
        || is_part_of_other
        || scene.recording().is_some_and(|it| it.clients.is_empty())
    {
        return Impact::None;
    }
    match item
        .account()
        .filter(|_| is_measured(scene, item))
        .map(|account| account.outcome.requests_lost.value())
    {
        None => Impact::Unknown,
        Some(Ok(count)) => Impact::Count(count),
        Some(Err(Unmeasured::Hidden)) => Impact::None,
        Some(Err(_)) => Impact::Count(0),
    }
}

impl HistoryRow<'_> {
    #[must_use]
    pub fn has_begun(&self) -> bool {
        self.standing != Standing::Coming
    }

    /// Whether it is an entry of a timeline that is no longer in effect.
    #[must_use]
    pub fn is_finished_entry(&self) -> bool {
        self.item.step().is_none()
            && matches!(self.standing, Standing::Finished | Standing::Repaired)
    }

    /// `#2 0:14`
    #[must_use]
    pub fn label(&self, scene: &Scene<'_>) -> String {
        let time = minutes_and_seconds(self.at.since(scene.active.session.cluster_arrived_at()));
        match self.number {
            Some(number) => format!("#{number} {time}"),
            None => time,
        }
    }

    /// What was done, such as `wrong selector: web`.
    #[must_use]
    pub fn title(&self, scene: &Scene<'_>) -> String {
        let (context, item) = (&scene.context, self.item);
        let title = match (item.plan(), item.step(), &item.cue.deed) {
            // The Pod is not known in advance, and a step keeps its title.
            (_, None, Deed::Break(Break { failure, target: Some(target), .. }))
                if let Ok(failure) = failure::find(scene.active.session.scenario(), failure) =>
            {
                // "delete" would be about the written target, which may be the PVC's workload.
                let has_action =
                    context.locale.has(&action_id(failure)) && failure.target != Target::Claim;
                let (name, action) = match has_action {
                    true => (target.clone(), action_of(scene, failure)),
                    false => (words::title(context.locale, failure).to_owned(), target.clone()),
                };
                context.sentence("history-action", &[("action", &action), ("name", &name)])
            }
            (Some(plan), ..) if item.retry.is_some() => {
                context.sentence("history-retry", &[("title", &title_of(scene, plan))])
            }
            (Some(plan), ..) => title_of(scene, plan),
            (None, Some(step), _) if let Some(plan) = repaired_plan(scene, step) => {
                context.sentence("history-repair", &[("title", &title_of(scene, plan))])
            }
            (None, Some(step), _) if step.purpose() == Some(&Purpose::Protect) => {
                context.text("history-fix")
            }
            (None, _, Deed::Fault(fault)) => {
                let (action, name) = (context.text(fault_effect::caption(fault)), fault.target());
                match name.is_empty() {
                    true => action,
                    false => context.sentence(
                        "history-action",
                        &[("action", &action), ("name", name.trim_prefix("default/"))],
                    ),
                }
            }
            (None, _, Deed::AddNodes(names)) => {
                let action = context.text("history-add-nodes");
                context
                    .sentence("history-action", &[("action", &action), ("name", &names.join(", "))])
            }
            (None, Some(_), Deed::Change(commands)) => commands.join("; "),
            (None, Some(step), _) => step.failure().unwrap_or_default().to_owned(),
            (None, None, _) => match scene.active.view.lab.timeline() {
                Some(timeline) => results::title(context.locale, timeline, item),
                None => String::new(),
            },
        };
        scene.printable(&title)
    }

    /// `active`, or how it has ended.
    #[must_use]
    pub fn state(&self, scene: &Scene<'_>) -> Sentence {
        let say = |id, meaning| Sentence::new(scene.context.text(id), meaning);
        let outcome = self
            .item
            .account()
            .filter(|_| !self.item.is_unattributed)
            .map(|account| &account.outcome);
        let has_passed = self.item.has_passed().filter(|_| self.item.is_over());
        match self.standing {
            Standing::Coming => say("history-coming", Meaning::Muted),
            _ if let Some(is_reached) = self.item.is_reached => match is_reached {
                true => say("history-reached", Meaning::Good),
                false => say("history-not-reached", Meaning::Bad),
            },
            Standing::Refused => say("history-refused", Meaning::Bad),
            // Its setup can be repaired, but the failure itself has not been injected.
            Standing::Active if self.item.error().is_some() => say("history-refused", Meaning::Bad),
            Standing::Active if self.item.is_preparing() => say("history-running", Meaning::Busy),
            _ if has_passed == Some(false) || !self.item.mishaps().is_empty() => {
                let id =
                    if self.is_disturbed(scene) { "history-disturbed" } else { "history-unmet" };
                say(id, Meaning::Bad)
            }
            Standing::Running => say("history-running", Meaning::Busy),
            Standing::Active => say("history-active", Meaning::Bad),
            _ if outcome.is_some_and(|outcome| outcome.has(&HarmKind::DataLost)) => {
                say("dashboard-lane-data-lost", Meaning::Bad)
            }
            Standing::Settling => say("history-settling", Meaning::Muted),
            _ if has_passed == Some(true) => say("history-met", Meaning::Good),
            Standing::Repaired => say("history-repaired", Meaning::Good),
            Standing::Finished => say("history-finished", Meaning::Muted),
        }
    }

    /// `27`, `6 → 0` or `…`
    #[must_use]
    pub fn figure(&self, scene: &Scene<'_>) -> String {
        let symbols = scene.context.symbols;
        match self.impact {
            Impact::None => String::new(),
            Impact::Unknown => symbols.ellipsis().to_owned(),
            Impact::Count(count) => words::count(count),
            Impact::Compared { before, after } => {
                format!(
                    "{} {} {}",
                    words::count(before),
                    symbols.pick("→", "->"),
                    words::count(after)
                )
            }
        }
    }

    /// `active, 27 failed`
    #[must_use]
    pub fn brief(&self, scene: &Scene<'_>) -> String {
        let (state, figure) = (self.state(scene).text, self.figure(scene));
        match self.impact {
            Impact::None | Impact::Unknown => state,
            _ => scene
                .context
                .sentence("history-state-and-figure", &[("state", &state), ("figure", &figure)]),
        }
    }

    /// `#2 0:14 wrong selector: web (active, 27 failed)`
    #[must_use]
    pub fn line(&self, scene: &Scene<'_>) -> String {
        let values = [
            ("label", &*self.label(scene)),
            ("title", &self.title(scene)),
            ("brief", &self.brief(scene)),
        ];
        scene.context.sentence("history-line", &values)
    }

    /// Its result in the words of `podlab run`.
    #[must_use]
    pub fn result(&self, scene: &Scene<'_>) -> Vec<Sentence> {
        let (locale, item) = (scene.context.locale, self.item);
        let mut sentences = Vec::from_iter(self.comparison(scene));
        if let Some(error) = item.refusal.clone().or_else(|| item.error().map(ToString::to_string))
        {
            sentences.push(Sentence::new(
                locale.sentence("lab-refused", &[("error", &error)]),
                Meaning::Bad,
            ));
        } else if item.is_preparing() {
            sentences.push(Sentence::new(locale.text("lab-preparing"), Meaning::Busy));
        } else if let Some((account, recording)) = item.account().zip(scene.recording()) {
            if is_measured(scene, item) && self.has_news() {
                sentences.extend(headline::explained(locale, item.plan(), account, recording));
                // The next step may come before podlab is sure that nothing more follows from this one.
                if sentences.is_empty() && self.is_finished_entry() {
                    sentences.extend(headline::so_far(locale, item.plan(), account));
                }
            }
        } else if let Some(timeline) =
            scene.active.view.lab.timeline().filter(|_| item.checked().is_some())
        {
            sentences.extend(results::report(locale, timeline, item).result);
        }

        if let Some(timeline) = scene.active.view.lab.timeline() {
            sentences.extend(results::of_goal(locale, timeline, item));
        }
        sentences.extend(results::not_judged(locale, item));
        if item.is_over() && item.account().is_some() {
            // A narration explains its step better than the fields of its `expect` do.
            let is_narrated = scene.active.session.lesson().is_timed();
            let mut verdicts = item.verdicts();
            verdicts.retain(|verdict| verdict.cost != GOAL && (!is_narrated || !verdict.is_met()));
            sentences.extend(verdicts.iter().map(|verdict| verdict::sentence(locale, verdict)));
        }
        sentences.extend(item.mishaps().iter().map(|mishap| verdict::mishap(locale, mishap)));
        let has_expectations = item.verdicts().iter().any(|verdict| verdict.cost != GOAL);
        if item.is_over() && has_expectations && self.is_disturbed(scene) {
            sentences.push(Sentence::new(locale.text("playback-disturbed"), Meaning::Warning));
        }
        sentences.iter_mut().for_each(|sentence| sentence.text = scene.printable(&sentence.text));
        sentences
    }

    /// A timeline's command that does no harm is often a fix, of which "no impact" would be misleading.
    pub(crate) fn has_news(&self) -> bool {
        let item = self.item;
        if item.step().is_some() || !matches!(item.cue.deed, Deed::Change(_) | Deed::AddNodes(_)) {
            return !item.only_looks();
        }
        let has_harmed = item.account().is_some_and(|account| !account.outcome.harms.is_empty());
        let is_about_stop =
            item.cue.expect.as_ref().is_some_and(|expect| expect.exit_code.is_some());
        !item.only_looks() && (has_harmed || is_about_stop)
    }

    /// Whether it is an entry of a timeline, and the user has changed the cluster before its end.
    fn is_disturbed(&self, scene: &Scene<'_>) -> bool {
        let account = self.item.account();
        let recovered_at =
            account.map(|own| own.outcome.recovered_after.map(|span| own.began_at + span));
        let end = recovered_at.unwrap_or(Some(self.at)).unwrap_or(scene.now());
        self.item.step().is_none() && scene.steps().any(|step| step.at <= end)
    }

    /// What an entry's commands have printed, the values of its check, or its container's last words.
    #[must_use]
    pub fn output(&self, scene: &Scene<'_>) -> Vec<String> {
        let item = self.item;
        let mut lines = Vec::new();
        for command in item.commands.iter().filter(|command| command.seen_at <= scene.now()) {
            lines.extend(command.output.lines().map(str::to_owned));
        }
        let has_ended = item.commands.last().is_some_and(|command| command.exit_code.is_some());
        if item.only_looks()
            && has_ended
            && item.commands.iter().all(|own| own.output.trim().is_empty())
        {
            lines.push(scene.context.text("playback-no-output"));
        }

        // The result of a check that fails has its values already.
        let checked = item.checked().filter(|checked| checked.has_passed());
        lines.extend(checked.into_iter().flat_map(|checked| checked.values.clone()));

        let facts = item.account().filter(|_| item.step().is_none() && item.plan().is_some());
        let facts = facts.into_iter().flat_map(|account| &account.lines);
        let logged =
            facts.filter(|line| line.at <= scene.now()).filter_map(|line| match &line.fact {
                Fact::Logged { line } | Fact::LastWords { line } => Some(line),
                _ => None,
            });
        let logged = Vec::from_iter(logged);
        let last = &logged[logged.len().saturating_sub(LOG_LINES_MAX)..];
        lines.extend(
            last.iter().map(|line| scene.context.sentence("playback-log", &[("line", line)])),
        );

        lines.retain(|line| !line.trim().is_empty());
        let indented = |line: &String| {
            let indent = line.len() - line.trim_start_matches(' ').len();
            " ".repeat(indent) + &scene.printable(line)
        };
        lines.iter().map(indented).collect()
    }

    /// Its number, what was done, and its result.
    #[must_use]
    pub fn paragraph(&self, scene: &Scene<'_>) -> String {
        let result = Vec::from_iter(
            self.result(scene).into_iter().map(|sentence| sentence.text.replace('`', "")),
        );
        let mut heading = format!("{} {}", self.label(scene), self.title(scene));
        if self.item.step().is_none() {
            heading = cut(&heading, HEADING_COLUMNS_MAX, scene.context.symbols.ellipsis());
        }
        match result.is_empty() {
            true => heading,
            false if heading.ends_with(scene.context.symbols.ellipsis()) => {
                format!("{heading} {}", result.join(" "))
            }
            false => scene.context.sentence(
                "status-with-detail",
                &[("summary", &heading), ("detail", &result.join(" "))],
            ),
        }
    }

    /// What a fix has changed, and the failed requests before and after it.
    fn comparison(&self, scene: &Scene<'_>) -> Option<Sentence> {
        let (retry, plan) = self.item.retry.as_ref().zip(self.item.plan())?;
        let Impact::Compared { before, after } = self.impact else { return None };
        let changes = runs::differences(scene.context.locale, &retry.changes, plan);
        let id = if changes.is_empty() { "history-compared" } else { "history-compared-with" };
        let text =
            scene.context.sentence(id, &[("changes", &changes), ("figure", &self.figure(scene))]);
        let is_better = after < before && self.item.is_over();
        Some(Sentence::new(text, if is_better { Meaning::Good } else { Meaning::Text }))
    }
}

/// The failure that a step repairs.
fn repaired_plan<'a>(scene: &Scene<'a>, step: &Step) -> Option<&'a Plan> {
    let live = &scene.active.view.lab.live;
    let mut earlier =
        live.actions().filter(|item| live.time_of(item) <= step.at).filter_map(Item::plan);
    earlier.rfind(|plan| match step.purpose() {
        Some(Purpose::UndoAll { failure }) => plan.failure.name == *failure,
        purpose => purpose == Some(&Purpose::to_undo(plan)),
    })
}

fn action_id(failure: &Failure) -> String {
    format!("dashboard-action-{}", failure.name)
}

fn action_of(scene: &Scene<'_>, failure: &Failure) -> String {
    let (context, id) = (&scene.context, action_id(failure));
    if context.locale.has(&id) {
        context.text(&id)
    } else {
        words::title(context.locale, failure).to_owned()
    }
}

fn title_of(scene: &Scene<'_>, plan: &Plan) -> String {
    let (context, action) = (&scene.context, action_of(scene, &plan.failure));
    let target = match plan.single_pod() {
        Some(pod) => scene.pod_name(&pod, plan.target.as_ref().unwrap_or(&pod)),
        None => {
            return plan.target.as_ref().map_or(action.clone(), |key| {
                context.sentence("history-action", &[("action", &action), ("name", &key.name)])
            });
        }
    };
    context.sentence("history-action", &[("action", &action), ("name", &target)])
}
