//! The last part of an answer: what Kubernetes says about an object, and what has led to its state.

use podlab_explain::diagnosis::{Diagnosis, Health, Value};
use podlab_explain::refusal::Refusal;
use podlab_explain::why::why;
use podlab_explain::{Why, WhyLink};
use podlab_model::{Kind, ObjectKey, Pod};
use podlab_session::RolloutStatus;

use super::Reader;
use super::root::Origin;
use super::row::{Mark, Row};
use crate::symbols::Meaning;
use crate::wording::cause_sentence::{self, ChainEntry};
use crate::wording::{control_plane_problem, explanation, signal_outcome, status};

/// The number of Pods listed in the deletion order.
const ORDER_MAX: usize = 4;

pub(super) fn rows(reader: &Reader<'_>, key: &ObjectKey, diagnosis: &Diagnosis) -> Vec<Row> {
    let (locale, health) = (reader.locale, diagnosis.health);
    let why = why(reader.cluster, key);

    let problems = reader.cluster.control_plane_problems();
    let changes = why.counterfactuals.iter().map(|it| explanation::counterfactual(locale, it));
    let preemption = why.room.iter().flat_map(|(by, it)| explanation::preemption(locale, by, it));
    let sections = [
        ("why-control-plane", Meaning::Bad, control_plane_problem::sentences(locale, &problems)),
        ("why-if", Meaning::Text, changes.collect()),
        (
            "why-state",
            Meaning::Text,
            state(reader, key, &why).filter(|it| !is_quoted(it, diagnosis)).into_iter().collect(),
        ),
        ("why-waits", Meaning::Text, waiting_reasons(reader, &why, health)),
        ("why-room", Meaning::Text, preemption.collect()),
        ("why-refused", Meaning::Text, why.refusals.iter().map(Refusal::sentence).collect()),
    ];

    let mut rows = Vec::new();
    for (title, meaning, sentences) in sections {
        let items = sentences.into_iter().map(|sentence| Row::Item(sentence, meaning));
        rows.extend(section(reader, title, items.collect()));
    }

    if health != Health::Unwell {
        rows.extend(section(reader, "why-order", deletion_order(reader, key, &why)));
    }
    rows.extend(section(reader, "why-signals", signals(reader, &why)));
    rows.extend(section(reader, "why-chain", chain(reader, &why.chain, key)));
    rows
}

/// Rows under a title, unless there are none.
pub(super) fn section(reader: &Reader<'_>, title: &str, mut rows: Vec<Row>) -> Vec<Row> {
    if !rows.is_empty() {
        rows.insert(0, Row::Heading(reader.locale.text(title)));
    }
    rows
}

/// What `kubectl describe` would show, unless that only repeats the status in the title.
fn state(reader: &Reader<'_>, key: &ObjectKey, why: &Why) -> Option<String> {
    let object = reader.cluster.object(key)?;
    let repeats_title = object
        .get::<Pod>()
        .is_some_and(|pod| why.state == pod.phase() || why.state == status::pod_status(pod).0);
    (!why.state.is_empty() && !repeats_title).then(|| why.state.clone())
}

/// Whether the diagnosis has shown the message in this state already, such as the scheduler's.
fn is_quoted(state: &str, diagnosis: &Diagnosis) -> bool {
    let messages = diagnosis.links.iter().map(|link| &link.finding).chain(&diagnosis.notes);
    let mut values = messages.flat_map(|message| &message.values);
    values.any(|(_, value)| matches!(value, Value::Text(it) if it.contains(": ") && state.contains(it.as_str())))
}

/// A component that does not run, or else what the workload waits for. Without its controller the
/// status of a workload is stale.
fn waiting_reasons(reader: &Reader<'_>, why: &Why, health: Health) -> Vec<String> {
    match (&why.absent, &why.standing) {
        (Some(absent), _) => vec![explanation::absent_component(reader.locale, absent)],
        // The controller believes that it is done; the diagnosis knows better.
        (None, Some(RolloutStatus::Complete)) if health != Health::Healthy => Vec::new(),
        (None, Some(RolloutStatus::Progressing)) if health == Health::Unwell => Vec::new(),
        (None, Some(rollout)) => {
            explanation::rollout_sentences(reader.locale, reader.arrived_at, rollout)
        }
        (None, None) => Vec::new(),
    }
}

/// The order in which a scale-down deletes Pods, with this Pod marked; empty for a single Pod.
fn deletion_order(reader: &Reader<'_>, key: &ObjectKey, why: &Why) -> Vec<Row> {
    if why.order.len() < 2 {
        return Vec::new();
    }

    let own = why.order.iter().position(|(pod, _)| **pod == *key.name && key.kind == Kind::Pod);
    let places = (0..why.order.len()).filter(|&place| place < ORDER_MAX || Some(place) == own);

    let mut rows = Vec::new();
    for place in places {
        let (pod, criterion) = &why.order[place];
        let reason = criterion.map(|it| explanation::deletion_order_reason(reader.locale, it));
        let reason = reason.map(|reason| format!(": {reason}")).unwrap_or_default();
        let mark = if Some(place) == own { " <" } else { "" };
        rows.push(Row::Paragraph(format!("{}. {pod}{reason}{mark}", place + 1), Meaning::Text));
    }
    rows
}

fn signals(reader: &Reader<'_>, why: &Why) -> Vec<Row> {
    let rows = why.signals.iter().map(|signal| Row::Moment {
        mark: Mark::Signal,
        clock: reader.clock(signal.at),
        text: signal_outcome::describe(reader.locale, signal),
    });
    rows.collect()
}

fn chain(reader: &Reader<'_>, chain: &[WhyLink], about: &ObjectKey) -> Vec<Row> {
    let Some(first) = chain.last() else {
        return vec![Row::Paragraph(reader.locale.text("why-no-chain"), Meaning::Muted)];
    };

    let sentences = chain.iter().map(|link| (link.at, reader.cause_sentence(link, Some(about))));
    let mut sentences: Vec<_> = sentences.collect();
    // A request and its execution may have the same sentence; it is shown once.
    sentences.dedup_by_key(|(at, sentence)| (reader.clock(*at), sentence.clone()));

    let mut rows = Vec::new();
    for entry in cause_sentence::collapse_repeats(sentences) {
        let (mark, at, text) = match entry {
            ChainEntry::Single(at, text) if rows.is_empty() => (Mark::Latest, at, text),
            ChainEntry::Single(at, text) => (Mark::Earlier, at, text),
            ChainEntry::Repeated(at, times) => {
                (Mark::Repetition, at, reader.locale.with("did-again", &[("count", times.into())]))
            }
        };
        rows.push(Row::Moment { mark, clock: reader.clock(at), text });
    }

    let origin = format!("why-origin-{}", Origin::of(reader, first).as_str());
    rows.push(Row::Paragraph(reader.locale.text(&origin), Meaning::Muted));
    rows
}
