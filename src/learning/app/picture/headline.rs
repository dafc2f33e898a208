//! Words the sentence below a lesson's picture: the worst problem, or else what has just happened.

use podlab_picture::echo::{Echo, Journey};
use podlab_picture::news::Headline;
use podlab_picture::{Id, Picture};

use super::echo;
use super::ink::Ink;
use super::look::Look;
use super::phrase::Phrase;
use crate::locale::minutes_and_seconds;

pub fn of(picture: &Picture, look: &Look<'_>) -> Phrase {
    // The answer to the learner's own request comes first.
    let is_answer = |what: &Headline| {
        matches!(what, Headline::Echo(Echo::Request(_)) | Headline::Forbidden { .. })
    };
    let news = picture.news.as_ref().filter(|news| look.problem.is_none() || is_answer(&news.what));
    let Some(news) = news else { return look.problem.clone().unwrap_or_default() };

    // What was so before the learner came has no time.
    let at =
        news.at.filter(|at| *at > look.zero).map(|at| minutes_and_seconds(at.since(look.zero)));
    let time = Ink::Muted.say(at.map_or_else(String::new, |at| format!("{at}  ")));

    let (long, ink, long_more) = sentence(&news.what, picture, look, Names::Whole);
    let (short, _, more) = sentence(&news.what, picture, look, Names::Short);
    let with = |fact: &str, more: &str| ink.say(fact).and(Ink::Muted.say(more));
    let timed = |phrase| time.clone().join(phrase);

    // The reason matters more than the time, and than a whole sentence.
    let mut wordings =
        timed(with(&long, &long_more)).or(timed(with(&short, &more))).or(with(&short, &more));
    if let Headline::Echo(Echo::Request(Journey { pod: Some(pod), .. })) = &news.what {
        let terse =
            look.with("news-request-to", &[("name", &name_of(pod, picture, look, Names::Short))]);
        wordings = wordings.or(with(&terse, &more));
    }
    let alone = ink.say(short.trim_end_matches([':', '：']));
    wordings.or(timed(alone.clone())).or(alone)
}

fn name_of(id: &Id, picture: &Picture, look: &Look<'_>, names: Names) -> String {
    let mut owned = picture.workloads().flat_map(|it| it.pods.iter().map(move |pod| (it, pod)));
    match owned.find(|(_, pod)| names == Names::Short && pod.id == *id && pod.suffix.is_some()) {
        // A Pod whose owner is gone stands for itself.
        Some((workload, pod)) if workload.id.name != id.name => {
            format!("{}{}", workload.id.name, look.short_name(pod))
        }
        _ => id.name.to_string(),
    }
}

/// How Pods are named.
#[derive(Clone, Copy, PartialEq)]
enum Names {
    Whole,
    /// `web…m2pqg`.
    Short,
}

/// The fact, its colour, and what is said after it if there is room.
fn sentence(
    what: &Headline,
    picture: &Picture,
    look: &Look<'_>,
    names: Names,
) -> (String, Ink, String) {
    let name = |id: &Id| name_of(id, picture, look, names);
    let about = |text, id: &Id| look.with(text, &[("name", &name(id))]);
    let about_on =
        |text, id: &Id, other: &str| look.with(text, &[("name", &name(id)), ("other", other)]);
    let calm = |fact| (fact, Ink::Muted, String::new());

    match what {
        Headline::Echo(it) => {
            let fate = picture.journey().map(|journey| echo::fate(look, journey.fate));
            (echo::sentence(look, it, name), Ink::Yours, fate.unwrap_or_default())
        }
        Headline::Forbidden { subject, forbidden } => {
            let values = [("name", subject.name()), ("refusal", &look.may_not(forbidden))];
            (look.with("news-forbidden", &values), Ink::Alarm, String::new())
        }
        Headline::Preempted { pod } => calm(about("news-preempted", pod)),
        Headline::Replaced { old, new } => calm(about_on("news-replaced", new, &name(old))),
        Headline::Stopping { pod } => calm(about("news-stopping", pod)),
        Headline::Starting { pod, node } => calm(about_on("news-starting", pod, node)),
        Headline::Ready { pod, node } => calm(about_on("news-ready", pod, node)),
        Headline::Completed { pod } => calm(about("news-completed", pod)),
    }
}
