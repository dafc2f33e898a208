//! The seven properties that the dashboard must have.

use podlab_engine::{SimDuration, SimTime};
use podlab_lab::{Item, Programme};
use podlab_model::{Kind, ObjectKey, yaml};
use podlab_scenario::{Run, load};
use podlab_session::{Cluster, ComponentName, Session, SignalSender};
use serde_json::json;

use super::claims::{Claims, Countdown, Quotation, Row};
use super::witness::{self, Broken, Counter, Defect, Settings, Witness, list, text};

const SECOND: SimDuration = SimDuration::from_secs(1);
const LASTING: SimDuration = SimDuration::from_secs(5);
/// The rate on the screen is the mean of two seconds, and may be a quarter of a second old.
const RATE_WINDOW_MIN: SimDuration = SimDuration::from_millis(1_700);
const RATE_WINDOW_MAX: SimDuration = SimDuration::from_millis(2_300);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Property {
    HealthyIsTrue,
    BrokenIsListed,
    CountsMatch,
    QuotationsExist,
    CountdownsEnd,
    RepairsWork,
    RowsAgreeWithRun,
}

#[derive(Debug)]
pub(super) struct Violation {
    pub(super) property: Property,
    pub(super) text: String,
}

fn violations(property: Property, texts: Vec<String>) -> Vec<Violation> {
    texts.into_iter().map(|text| Violation { property, text }).collect()
}

/// The properties that one look decides.
pub(super) fn of_instant(claims: &Claims, witness: &Witness, cluster: &Cluster) -> Vec<Violation> {
    let quotations = claims.quotations.iter().filter(|quotation| !exists(quotation, cluster));
    let countdowns = claims.countdowns.iter().filter_map(|countdown| missed(countdown, cluster));
    let all = [
        (Property::HealthyIsTrue, false_health(claims, witness, cluster)),
        (Property::BrokenIsListed, unlisted(claims, witness, cluster)),
        (Property::CountsMatch, wrong_counts(claims, witness, cluster)),
        (Property::QuotationsExist, quotations.map(|quotation| format!("{quotation:?}")).collect()),
        (Property::CountdownsEnd, countdowns.collect()),
    ];
    all.into_iter().flat_map(|(property, texts)| violations(property, texts)).collect()
}

fn false_health(claims: &Claims, witness: &Witness, cluster: &Cluster) -> Vec<String> {
    if !claims.is_healthy {
        return Vec::new();
    }
    // A Service that nobody can reach shows in the requests, or else after five seconds.
    let broken =
        witness.broken_now().filter(|broken| !matches!(broken.defect, Defect::Unreachable(_)));
    let mut found = Vec::from_iter(broken.map(|broken| format!("{:?}", broken.defect)));
    for (index, load) in cluster.loads().iter().enumerate() {
        if witness.within(index, RATE_WINDOW_MIN).0.lost > 0 {
            found.push(format!("requests of {} fail", load.spec.name));
        }
    }
    found
}

fn unlisted(claims: &Claims, witness: &Witness, cluster: &Cluster) -> Vec<String> {
    // Nothing is replaced or reported while the control plane does not work.
    let leads = |part| {
        cluster.components().iter().any(|it| it.component == part && it.is_up && it.is_leader)
    };
    let has_outage = witness.broken_now().any(|broken| broken.defect == Defect::NoWrites)
        || !leads(ComponentName::KubeScheduler)
        || !leads(ComponentName::KubeControllerManager);
    let is_named = |broken: &&Broken| {
        let waits = has_outage && matches!(broken.defect, Defect::Unready(_));
        let masters = witness::masters(cluster).into_iter().filter(|_| waits);
        broken.names.iter().cloned().chain(masters).any(|name| claims.named.contains(&name))
    };
    let lasting = witness.broken_for(LASTING).into_iter().filter(|broken| !is_named(broken));
    let mut found = Vec::from_iter(lasting.map(|broken| format!("{:?}", broken.defect)));

    for (index, load) in cluster.loads().iter().enumerate() {
        let last = |seconds| witness.within(index, SimDuration::from_secs(seconds));
        let keeps_failing = last(1).0.lost > 0 && last(6).0.lost > last(5).1.lost;
        if keeps_failing && !claims.clients.contains(&load.spec.name) {
            found.push(format!("requests of {} fail", load.spec.name));
        }
    }
    found
}

fn wrong_counts(claims: &Claims, witness: &Witness, cluster: &Cluster) -> Vec<String> {
    // Refusals come at once and timeouts late, so the failures of one second say little. What counts is
    // their share of the requests that have ended.
    let (mut least, mut most, mut sent, mut found) = (0, 0, 0, Vec::new());
    for (client, load) in cluster.loads().iter().enumerate() {
        let rate = u64::from(load.spec.rate);
        let (short, long) =
            (witness.within(client, RATE_WINDOW_MIN).0, witness.within(client, RATE_WINDOW_MAX).1);
        let answered = |counter: Counter| counter.ended - counter.lost;
        least += rate * short.lost / (short.lost + answered(long)).max(1);
        most += (rate * long.lost).div_ceil((long.lost + answered(short)).max(1));
        sent += rate;
    }
    let is_right = claims
        .rate
        .map_or(least == 0, |rate| rate.sent == sent && (least..=most).contains(&rate.lost));
    if !is_right {
        found.push(format!("{:?} a second, but {least} to {most} of {sent} fail", claims.rate));
    }

    // The recording may be a second behind.
    let now = witness.latest();
    let earlier =
        witness.looks.iter().rfind(|look| look.at + SECOND <= now.at).unwrap_or(&witness.looks[0]);
    let sums = |look: &witness::Look| {
        let pairs = look.counters.iter().zip(&witness.looks[0].counters);
        pairs.fold((0, 0), |sum, (own, first)| {
            (sum.0 + own.lost - first.lost, sum.1 + own.ended - first.ended)
        })
    };
    let (least, most, total) = (sums(earlier), sums(now), claims.total);
    if !(least.0..=most.0).contains(&total.lost) || !(least.1..=most.1).contains(&total.sent) {
        found.push(format!("{total:?} in total, but the counters have {least:?} to {most:?}"));
    }

    let blamed: u64 = claims.rows.iter().filter_map(|row| row.lost).sum();
    if blamed > most.0 {
        found.push(format!("the rows add up to {blamed}, but only {} requests failed", most.0));
    }
    if let Some(rest) = claims.rest.filter(|rest| blamed + rest != total.lost) {
        found.push(format!(
            "the rows have {blamed} and {rest} belong to none, but the total is {}",
            total.lost
        ));
    }
    found
}

fn exists(quotation: &Quotation, cluster: &Cluster) -> bool {
    let Quotation { object, label, text: quoted } = quotation;
    let quotes = |message: &str| message.replace(char::is_control, " ").contains(quoted.as_str());

    // The Events of a Deployment's Pods are written about its ReplicaSet.
    let is_own = |name: &str| {
        name == &*object.name || object.kind == Kind::Deployment && name.starts_with(&*object.name)
    };
    let in_events = witness::read(cluster, Kind::Event).iter().any(|(_, event)| {
        is_own(text(&event["involvedObject"]["name"]))
            && event["reason"] == **label
            && quotes(text(&event["message"]))
    });
    let Some(value) = cluster.object(object).map(|object| object.to_value()) else {
        return in_events;
    };
    let in_conditions = list(&value["status"]["conditions"])
        .iter()
        .any(|condition| condition["reason"] == **label && quotes(text(&condition["message"])));
    let finalizers = Vec::from_iter(list(&value["metadata"]["finalizers"]).iter().map(text));
    let in_log = || {
        [false, true]
            .into_iter()
            .any(|is_previous| cluster.logs(object, is_previous).is_ok_and(|log| quotes(&log)))
    };
    in_events
        || in_conditions
        || finalizers.join(", ") == *quoted
        || object.kind == Kind::Pod && in_log()
}

/// Lets a copy of the cluster run until the event. Only a SIGKILL is foreseeable to the second.
fn missed(countdown: &Countdown, cluster: &Cluster) -> Option<String> {
    let Countdown { object, ends_at, is_sigkill } = countdown;
    if !is_sigkill {
        return Some(format!("{countdown:?} does not say \"about\""));
    }
    let pod = cluster.object(object)?.to_value();
    let mut copy = cluster.clone();
    while witness::is_running(&copy, &pod) {
        if copy.now() > *ends_at + SECOND {
            return Some(format!("{object} still runs a second after its countdown"));
        }
        copy.run_until(copy.now() + SimDuration::from_millis(100));
    }

    // A process may exit before its deadline, but it must not be killed before.
    let machine = &copy.node(text(&pod["spec"]["nodeName"]))?.machine;
    let sandboxes = machine.sandboxes_of(text(&pod["metadata"]["uid"]));
    let mut signals =
        sandboxes.flat_map(|it| it.containers.values()).flat_map(|it| &it.signal_records);
    let is_early = |at: SimTime| at > cluster.now() && at + SECOND < *ends_at;
    let early = signals.find(|record| {
        record.sender == SignalSender::Runtime
            && record.pid == 1
            && record.signal.to_string().contains("KILL")
            && is_early(record.at)
    })?;
    Some(format!("{object} is killed {} before its countdown ends", ends_at.since(early.at)))
}

/// The settings, and the volumes that are full.
pub(super) fn state(witness: &mut Witness, cluster: &Cluster) -> Settings {
    let mut settings = witness.settings(cluster);
    witness.look(cluster);
    for broken in witness.probe(cluster) {
        if let Defect::BadClaim(claim) = broken.defect {
            settings.insert((claim, "full"), true.into());
        }
    }
    settings
}

fn differences<'s>(
    before: &'s Settings,
    after: &'s Settings,
) -> impl Iterator<Item = &'s (ObjectKey, &'static str)> {
    let added = after.keys().filter(|key| before.get(key).is_none());
    before.keys().filter(|key| before.get(key) != after.get(key)).chain(added)
}

pub(super) fn of_repair(label: &str, before: &Settings, after: &Settings) -> Vec<Violation> {
    let is_useless = differences(before, after).next().is_none();
    violations(
        Property::RepairsWork,
        Vec::from_iter(is_useless.then(|| format!("\"{label}\" changes nothing"))),
    )
}

/// What is left of the failures once no repair is offered. `touched` is what the user has changed.
pub(super) fn of_last_repair(
    start: &Settings,
    end: &Settings,
    touched: &[ObjectKey],
) -> Vec<Violation> {
    // A restart is no failure, and a StatefulSet keeps the PVCs of replicas that are gone.
    let is_left = |(key, field): &&(ObjectKey, &str)| {
        !touched.contains(key) && !matches!(*field, "restart" | "exists")
    };
    let describe = |place: &(ObjectKey, &'static str)| {
        let [was, is] = [start, end].map(|all| all.get(place).cloned().unwrap_or_default());
        format!("no repair is offered, but {} of {} was {was} and is {is}", place.1, place.0)
    };
    violations(
        Property::RepairsWork,
        differences(start, end).filter(is_left).map(describe).collect(),
    )
}

/// A finished row never changes.
pub(super) fn of_finished_rows(before: &Claims, after: &Claims) -> Vec<Violation> {
    let changed = before.rows.iter().filter(|row| row.is_finished && !after.rows.contains(row));
    let describe =
        |row: &Row| format!("{row:?} became {:?}", after.rows.iter().find(|it| it.at == row.at));
    violations(Property::RowsAgreeWithRun, changed.map(describe).collect())
}

/// Runs a session that was saved when these rows had just finished.
///
/// A millisecond can decide where a Pod runs, and the seed decides whether a write to a slow etcd times
/// out. A figure that differs is therefore compared with the range of a few runs that vary both.
pub(super) fn of_saved_session(rows: &[Row], saved: &str, session: &Session) -> Vec<Violation> {
    let mut open = Vec::from_iter(rows.iter().filter_map(|row| Some((row, row.lost?, Vec::new()))));
    let mut is_compared = false;
    for (seed, delay) in
        (session.seed()..).zip([0, 330, 1_170, 2_710].map(SimDuration::from_millis))
    {
        if open.is_empty() {
            break;
        }
        let programme = repeat(rows, saved, session, seed, delay);
        // A user presses 0 again if a write times out, but a timeline tries only once.
        if programme.items.iter().any(|item| item.repair_error.is_some()) {
            continue;
        }
        is_compared = true;
        for (row, _, counts) in &mut open {
            let item =
                programme.items.iter().find(|item| is_same_time(row.at + delay, item.cue.at));
            let lost = |item: &Item| item.account()?.outcome.requests_lost.value().ok();
            counts.extend(item.map(|item| lost(item).unwrap_or(0)));
        }
        open.retain(|(_, shown, counts)| {
            let is_within = |low: u64, high: u64| low <= high + 12 + low / 4;
            !(counts.iter().any(|count| is_within(*count, *shown))
                && counts.iter().any(|count| is_within(*shown, *count)))
        });
    }
    open.retain(|_| is_compared);
    let describe =
        |(row, _, counts): &(&Row, u64, Vec<u64>)| format!("{row:?}, but its runs have {counts:?}");
    violations(Property::RowsAgreeWithRun, open.iter().map(describe).collect())
}

/// A saved session has its times in milliseconds.
fn is_same_time(one: SimDuration, other: SimDuration) -> bool {
    one.as_millis() == other.as_millis()
}

fn repeat(
    rows: &[Row],
    saved: &str,
    session: &Session,
    seed: u64,
    delay: SimDuration,
) -> Programme {
    let mut documents =
        Vec::from_iter(yaml::read("saved.yaml", saved).unwrap().into_iter().map(|it| it.value));
    let spec = &mut documents[0]["spec"];
    // A file must watch its last entry for five seconds.
    spec["duration"] = format!("{}s", (session.elapsed() + delay).as_secs() + 6).into();

    for entry in spec["timeline"].as_array_mut().unwrap() {
        let at = SimDuration::parse(text(&entry["at"])).unwrap();
        entry["at"] = (at + delay).to_string().into();
        // In a long timeline, only the entries with an expectation are sure to get a figure of their own.
        if rows.iter().any(|row| is_same_time(row.at, at)) {
            entry["expect"] = json!({"requestsLost": 0});
        }
    }

    let cut = Vec::from_iter(documents.iter().map(yaml::write)).join("---\n");
    let scenario = load("saved.yaml", &cut).unwrap_or_else(|error| panic!("{error}\n{cut}"));
    Programme::finished(Run::open(scenario.into(), seed).unwrap())
}
