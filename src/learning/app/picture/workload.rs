//! What the picture says about workloads.

use podlab_model::Kind;
use podlab_picture::Mark;
use podlab_picture::attachment::Attachment;
use podlab_picture::lane::Lane;
use podlab_picture::placement::Misfit;
use podlab_picture::workload::{Autoscaler, Progress, Set, Workload};

use super::ink::Ink;
use super::look::{Look, Vocabulary};
use super::phrase::Phrase;
use super::words;

pub const ATTACHMENTS_MAX: usize = 4;

/// `2 of 3 ready`.
pub fn progress_text(look: &Look<'_>, workload: &Workload) -> Option<String> {
    let (text, some, all) = match &workload.progress {
        Progress::Ready { ready, wanted } => ("picture-ready-of", *ready, *wanted),
        Progress::Done { done, wanted, has_failed: false } => ("picture-done-of", *done, *wanted),
        Progress::Done { .. } => return Some("Failed".to_owned()),
        Progress::Schedule(schedule) => return Some(schedule.clone()),
        Progress::Single | Progress::Veiled => return None,
    };
    Some(look.locale.with(text, &[("some", some.into()), ("all", all.into())]))
}

/// A mark for each Pod that it asks for, those that are well first; none if there are too many.
pub fn marks_of(workload: &Workload, most: usize) -> Vec<Mark> {
    let staying = workload.pods.iter().map(|pod| pod.mark).filter(|it| *it != Mark::Terminating);
    let count = staying.clone().count().saturating_add(workload.missing as usize);
    if !workload.has_all_cards() || count > most {
        return Vec::new();
    }

    let (well, unwell): (Vec<Mark>, Vec<Mark>) = staying.partition(|mark| mark.is_well());
    let missing = std::iter::repeat_n(Mark::Missing, workload.missing as usize);
    well.into_iter().chain(unwell).chain(missing).collect()
}

/// `→ db`, with a cross while the calls fail. It is empty if the workload calls nothing.
pub(super) fn calls(look: &Look<'_>, workload: &Workload) -> Phrase {
    workload.calls.iter().fold(Phrase::default(), |all, call| {
        let ink = if call.is_failing { Ink::Bad } else { Ink::Link };
        let words = all.and(ink.say(format!("{} {}", look.symbols.pick("→", "->"), call.service)));
        if call.is_failing { words.and(look.mark(Mark::Broken)) } else { words }
    })
}

/// A phrase with the calls of a workload behind it, as far as there is room for them.
pub fn with_calls(look: &Look<'_>, workload: &Workload, phrase: Phrase) -> Phrase {
    if workload.calls.is_empty() {
        return phrase;
    }
    phrase.clone().each(|it| it.and(calls(look, workload))).or(phrase)
}

/// `+ ConfigMap settings`.
pub fn attachment_line(look: &Look<'_>, attachment: &Attachment) -> Phrase {
    let lead = match attachment.mark {
        Mark::Ready => Ink::Faint.say("+"),
        Mark::Missing => look.mark(Mark::Broken),
        mark => look.mark(mark),
    };
    let ink = if attachment.is_missing() { Ink::Bad } else { Ink::Muted };
    let with = |kind| lead.clone().and(ink.say(kind)).and(ink.say(&*attachment.id.name));
    with(attachment.id.kind.name()).or(with(look.brief_kind(attachment.id.kind))).or(with(""))
}

/// `+ emptyDir data`.
pub fn empty_dir_line(name: &str) -> Phrase {
    let kind = Ink::Faint.say("+").and(Ink::Muted.say("emptyDir"));
    kind.clone().and(Ink::Muted.say(name)).or(kind)
}

/// `hpa 2-10` and `80% of 50%`.
pub fn autoscaler_lines(look: &Look<'_>, autoscaler: &Autoscaler) -> Vec<Phrase> {
    let range = Ink::Plain.say(format!("{}-{}", autoscaler.min, autoscaler.max));
    let long = Ink::Muted.say(look.word("picture-autoscaler")).and(range.clone());
    let mut lines = vec![long.or(Ink::Muted.say("hpa").and(range))];

    match (autoscaler.current, autoscaler.target) {
        (_, None) => {}
        (None, Some(target)) => {
            lines.push(Ink::Busy.say(format!("<unknown>/{target}%")));
            lines.extend(autoscaler.blindness.map(|it| look.broken(look.blindness(it))));
        }
        (Some(current), Some(target)) => {
            let ink = if current > target { Ink::Busy } else { Ink::Plain };
            let aim = look.with("picture-aim", &[("target", &target.to_string())]);
            let long = ink.say(format!("{current}%")).join(Ink::Muted.say(aim));
            lines.push(long.or(ink.say(format!("{current}%/{target}%"))));
        }
    }
    lines
}

/// `new ReplicaSet web:2`. The first set is the newest.
pub fn set_title(look: &Look<'_>, set: &Set, index: usize) -> Phrase {
    let age = Ink::Strong.say(look.word(if index == 0 { "picture-new" } else { "picture-old" }));
    let pods = look.word("picture-set-pods");
    let kind = |kind: &str| age.clone().and(Ink::Muted.say(kind));
    let (long, short) = match look.vocabulary {
        Vocabulary::FirstChapter => (kind(&pods), kind(&pods)),
        Vocabulary::Whole => (kind(Kind::ReplicaSet.name()), kind("rs")),
    };

    let Some(image) = &set.image else {
        let hash = Ink::Muted.say(format!("{}{}", look.symbols.ellipsis(), set.hash));
        return long.clone().and(hash).or(long).or(short);
    };
    let image = Ink::Plain.say(words::short_image(image));
    long.and(image.clone())
        .or(short.clone().and(image.clone()))
        .or(age.clone().and(image))
        .or(short)
}

/// What a single node has left of the resource for which it has refused a Pod.
pub fn room_left(lane: &Lane, why: &Misfit) -> Option<String> {
    match why {
        _ if lane.nodes.count > 1 => None,
        Misfit::NoCpu => Some(words::cpu(lane.cpu.allocatable - lane.cpu.requested)),
        Misfit::NoMemory => Some(words::memory(lane.memory.allocatable - lane.memory.requested)),
        _ => None,
    }
}
