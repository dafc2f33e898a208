//! The scheduler's decisions: the result of each plugin for each node, the scores, and what would
//! have to be different.

use podlab_engine::Sort;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_session::{Attempt, AttemptOutcome, FilterRejection, Verdict};

use crate::command::Command;
use crate::context::Context;
use crate::remark::Field;
use crate::screen::{Screen, objects, scroll};
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::board::Board;
use crate::web::content::Content;
use crate::wording::{explanation, status};

#[derive(Default)]
pub struct SchedulerScreen {
    pub cursor: usize,
    /// If set, only this Pod is listed.
    pub pod: Option<ObjectKey>,
    /// Which attempt is shown, counted back from the last one.
    pub earlier: usize,
}

impl SchedulerScreen {
    pub fn of(pod: ObjectKey) -> Self {
        Self { pod: Some(pod), ..Self::default() }
    }

    pub(super) fn object(&self, context: &Context<'_>) -> Option<ObjectKey> {
        let pods = self.pods(context);
        let pod = pods.get(self.cursor).or(pods.last())?;
        Some(ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name()))
    }

    fn pods<'a>(&self, context: &Context<'a>) -> Vec<&'a Pod> {
        let pods =
            context.objects(Kind::Pod).iter().filter_map(Object::get::<Pod>).map(|pod| &**pod);
        let mut pods: Vec<&Pod> = pods.filter(|pod| self.is_listed(context, pod)).collect();
        pods.stable_sort_by_key(|pod| {
            (!pod.node_name().is_empty(), std::cmp::Reverse(pod.metadata.created_at()))
        });
        pods
    }

    fn is_listed(&self, context: &Context<'_>, pod: &Pod) -> bool {
        let namespace = pod.metadata.namespace();
        let name = pod.metadata.name();
        match &self.pod {
            Some(key) => name == &*key.name && namespace == &*key.namespace,
            None => {
                context.cluster().is_some_and(|cluster| cluster.decision(namespace, name).is_some())
            }
        }
    }
}

impl Screen for SchedulerScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Scheduler
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-scheduler")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let pods = self.pods(context);
        match command {
            Command::Cycle => self.earlier = (self.earlier + 1) % 4,
            _ => {
                if let Some(cursor) = scroll::moved(self.cursor, command, pods.len(), 10) {
                    self.cursor = cursor;

                    self.earlier = 0;
                    return vec![Command::Handled];
                }
                return self
                    .object(context)
                    .map_or_else(Vec::new, |key| objects::commands(command, &key));
            }
        }
        vec![Command::Handled]
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let (cluster, pods) = (context.cluster()?, self.pods(context));
        let mut board = Board::default();
        board.choices(Vec::new(), &pods, self.cursor, |pod| {
            let (status, meaning) = status::pod_status(pod);
            vec![
                Field::plain(pod.metadata.name()),
                Field::marked(status, meaning),
                Field::muted(pod.node_name()),
            ]
        });

        let pod = pods.get(self.cursor).or(pods.last());
        let decision =
            pod.and_then(|pod| cluster.decision(pod.metadata.namespace(), pod.metadata.name()));
        let attempts = Vec::from_iter(decision.iter().flat_map(|decision| decision.attempts()));
        let Some((pod, attempt)) =
            pod.zip(attempts.iter().rev().nth(self.earlier).or(attempts.first()))
        else {
            board.facts([Field::muted(context.text("scheduler-none"))]);
            return board.into();
        };

        add_outcome(context, pod, attempt, &mut board);
        board.heading(context.text("scheduler-filters"));
        board.list(filter_rows(context, attempt));
        add_scores(context, attempt, &mut board);

        let remedies =
            if pod.node_name().is_empty() { cluster.counterfactuals(pod) } else { Vec::new() };
        if !remedies.is_empty() {
            board.heading(context.text("why-if"));
        }
        for remedy in &remedies {
            board.facts([Field::marked(
                explanation::counterfactual(context.locale, remedy),
                Meaning::Good,
            )]);
        }
        board.into()
    }
}

/// When an attempt ran, how many nodes it examined, and how it ended.
fn add_outcome(context: &Context<'_>, pod: &Pod, attempt: &Attempt, board: &mut Board) {
    let counts = [
        ("number", attempt.number.into()),
        ("nodes", attempt.nodes.into()),
        ("examined", attempt.examined.into()),
        ("feasible", attempt.feasible.into()),
    ];
    board.facts(
        [context.clock(attempt.at), context.locale.with("scheduler-counts", &counts)]
            .map(Field::muted),
    );

    board.facts([match &attempt.outcome {
        AttemptOutcome::Assigned { node } => {
            Field::marked(format!("{} {node}", context.text("scheduler-assigned")), Meaning::Good)
        }
        AttemptOutcome::Unschedulable { message } => {
            Field::marked(message.to_string(), Meaning::Warning)
        }
        AttemptOutcome::Preempting { message, .. } => {
            Field::marked(message.to_string(), Meaning::Busy)
        }
        AttemptOutcome::Failed { message } => Field::marked(message.to_string(), Meaning::Bad),
    }]);
    // A rejection before the filters holds for all nodes.
    board.facts(
        attempt.pre_filter.iter().map(|rejection| Field::new(reasons(rejection), Meaning::Warning)),
    );

    if let AttemptOutcome::Preempting { room, .. } = &attempt.outcome {
        let name = format!("{}/{}", pod.metadata.namespace(), pod.metadata.name());
        for sentence in explanation::preemption(context.locale, &name, room) {
            board.facts([Field::new(sentence, Meaning::Busy)]);
        }
    }
}

/// For each node, the first filter that has rejected it. A large cluster has only counts.
fn filter_rows(context: &Context<'_>, attempt: &Attempt) -> Vec<Vec<Field>> {
    let rejected = |name: &str, rejection: &FilterRejection| {
        vec![
            Field::marked(name, Meaning::Bad),
            Field::plain(rejection.plugin.unwrap_or("framework")),
            Field::new(reasons(rejection), Meaning::Warning),
        ]
    };

    let nodes = attempt.node_names();
    if nodes.is_empty() {
        return attempt
            .answers
            .iter()
            .map(|answer| rejected(&answer.count.to_string(), answer))
            .collect();
    }
    let is_asked = |node| {
        attempt
            .plugins
            .iter()
            .any(|plugin| !matches!(attempt.verdict(plugin, node), Verdict::NotAsked))
    };
    let rows = nodes.iter().enumerate().map(|(index, node)| match attempt.rejection(index) {
        Some(rejection) => rejected(node, rejection),
        None if is_asked(index) => vec![
            Field::marked(&**node, Meaning::Good),
            Field::muted(context.text("scheduler-passed")),
        ],
        None => vec![
            Field::marked(&**node, Meaning::Gone),
            Field::muted(context.text("scheduler-not-asked")),
        ],
    });
    rows.collect()
}

fn reasons(rejection: &FilterRejection) -> String {
    Vec::from_iter(rejection.reasons.iter().map(ToString::to_string)).join(", ")
}

/// As in the scheduler, a plugin counts with its normalized score times its weight.
fn add_scores(context: &Context<'_>, attempt: &Attempt, board: &mut Board) {
    let Some(scores) = &attempt.scores else { return };
    let times = context.symbols.pick("×", "x");
    let plugins = scores
        .plugins
        .iter()
        .map(|plugin| format!("{}{times}{}", short_name(plugin.plugin), plugin.weight));
    let heads = ["NODE".to_owned(), context.text("scheduler-total")].into_iter().chain(plugins);

    let best = scores.totals.iter().max();
    let rows = scores.nodes.iter().zip(&scores.totals).enumerate().map(|(index, (node, total))| {
        let meaning = if Some(total) == best { Meaning::Good } else { Meaning::Text };
        let own = scores
            .plugins
            .iter()
            .map(|plugin| plugin.normalized.get(index).map_or(0, |score| score * plugin.weight));
        let lead = [Field::new(&**node, meaning), Field::new(total.to_string(), meaning)];
        lead.into_iter().chain(own.map(|score| Field::plain(score.to_string()))).collect()
    });
    board.heading(context.text("scheduler-scores"));
    board.table(heads.collect(), rows);
}

fn short_name(plugin: &str) -> &str {
    match plugin {
        "TaintToleration" => "Taints",
        "NodeAffinity" => "Affinity",
        "NodeResourcesFit" => "Fit",
        "NodeResourcesBalancedAllocation" => "Balance",
        "VolumeBinding" => "Volumes",
        "DynamicResources" => "Claims",
        "ImageLocality" => "Images",
        "InterPodAffinity" => "PodAff",
        "PodTopologySpread" => "Spread",
        other => other,
    }
}
