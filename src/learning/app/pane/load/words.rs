//! The lines of text around the chart: a client's headline, its losses and its figures.

use podlab_engine::{SimDuration, Sort};
use podlab_session::{Load, LoadStats, Outcome};

use super::series::{self, Second};
use crate::context::Context;
use crate::locale::minutes_and_seconds;
use crate::picture::ink::Ink;
use crate::picture::phrase::Phrase;
use crate::secrets;

pub fn counted(context: &Context<'_>, id: &str, count: u64) -> String {
    context.locale.with(id, &[("count", count.into())])
}

/// `customers → http://checkout`
pub fn client(context: &Context<'_>, load: &Load, ink: Ink) -> Phrase {
    let spec = &load.spec;
    let (scheme, usual_port) = if spec.is_secure { ("https", 443) } else { ("http", 80) };
    let port = if spec.port == usual_port { String::new() } else { format!(":{}", spec.port) };
    let path = if &*spec.path == "/" { "" } else { &spec.path };

    let arrow = context.symbols.pick("→", "->");
    let to =
        |address: String| ink.say(&*spec.name).and(Ink::Muted.say(format!("{arrow} {address}")));
    to(format!("{scheme}://{}{port}{path}", spec.host)).or(to(spec.host.to_string()))
}

/// `now 20/s answered   23 lost in all`
pub fn standing(context: &Context<'_>, load: &Load, stats: LoadStats) -> Phrase {
    let now = context.now();
    let last = series::settled(load, now).next();
    let recent = now.saturating_sub(load.spec.timeout + SimDuration::from_secs(2)).as_secs();
    let (rate, outcome) = match last.filter(|last| last.at >= recent) {
        Some(last) if last.stats.lost() > 0 => {
            (Ink::Alarm.say(format!("{}/s", last.stats.lost())), "load-lost")
        }
        Some(last) => (Ink::Good.say(format!("{}/s", last.answered())), "load-answered"),
        None => (Ink::Muted.say("0/s"), "load-answered"),
    };

    let muted = |id| Ink::Muted.say(context.text(id));
    let ink = if stats.lost() > 0 { Ink::Alarm } else { Ink::Good };
    let lost = |id| Ink::Plain.say("   ").join(ink.say(stats.lost().to_string())).and(muted(id));
    let present = rate.and(muted(outcome));
    let whole = muted("load-now").and(present.clone()).join(lost("load-in-all"));
    whole.or(present.clone().join(lost("load-lost"))).or(present)
}

/// `Lost: 14 refused, 8 reset, 1 timed out.`
pub fn losses(context: &Context<'_>, stats: LoadStats) -> Phrase {
    match stats.lost() {
        0 => Ink::Muted.say(context.text("load-nothing-lost")),
        _ => Ink::Muted.say(context.text("load-losses")).and(kinds(context, stats)),
    }
}

/// `0:12  14 answered  6 refused`
pub fn reading(context: &Context<'_>, second: Second, first: u64) -> Phrase {
    let time = minutes_and_seconds(SimDuration::from_secs(second.at.saturating_sub(first)));
    let answered = format!("{} {} ", second.answered(), context.text("load-answered"));
    let reading = Ink::Strong.say(time + " ").and(Ink::Good.say(answered));
    match second.stats.lost() {
        0 => reading.and(Ink::Muted.say(counted(context, "load-cost", 0))),
        _ => reading.and(kinds(context, second.stats)),
    }
}

/// The kinds of loss, the most frequent first.
fn kinds(context: &Context<'_>, stats: LoadStats) -> Phrase {
    // A client cannot tell a NetworkPolicy from any other silence.
    let is_secret = context.session().is_some_and(secrets::is_cause_secret);
    let denied = stats.of(Outcome::Denied);
    let (silent, denied) = if is_secret { (denied, 0) } else { (0, denied) };

    let mut kinds = vec![
        ("load-refused", stats.of(Outcome::Refused)),
        ("load-reset", stats.of(Outcome::Reset)),
        ("load-timed-out", stats.of(Outcome::TimedOut) + silent),
        ("load-denied", denied),
        ("load-wrong", stats.of(Outcome::Wrong) + stats.of(Outcome::AssumedCall)),
        ("load-no-name", stats.of(Outcome::NoName)),
        ("load-untrusted", stats.of(Outcome::Untrusted)),
    ];
    kinds.retain(|(_, count)| *count > 0);
    kinds.stable_sort_by_key(|(_, count)| u64::MAX - count);

    let kinds: Vec<String> = kinds.iter().map(|(id, count)| counted(context, id, *count)).collect();
    Ink::Bad.say(kinds.join(", "))
}

/// `p50 <320 ms  p99 <352 ms  6 in flight`, over the whole life of the client.
pub fn figures(context: &Context<'_>, load: &Load) -> Phrase {
    let percentile = |percent| {
        let millis = load.percentile(percent)?.as_micros().div_ceil(1_000);
        Some(format!("p{percent} <{millis} ms"))
    };
    let if_any = |id, count| (count > 0).then(|| counted(context, id, count));
    let figures = [
        percentile(50),
        percentile(99),
        if_any("load-held", load.throttled()),
        if_any("load-retried", load.retried()),
        Some(counted(context, "load-open", load.in_flight() as u64)),
    ];

    // The median goes first when room is short.
    let line = |from: usize| {
        let figures: Vec<&str> = figures[from..].iter().flatten().map(String::as_str).collect();
        Ink::Muted.say(figures.join("  "))
    };
    line(0).or(line(1))
}
