//! The words and small figures of the picture: names, reasons, rates and meters.

use podlab_model::{Kind, Quantity};
use podlab_picture::attachment::Budget;
use podlab_picture::claim::DiskFault;
use podlab_picture::client::{Loss, Traffic};
use podlab_picture::placement::Misfit;
use podlab_picture::pod::{Hindrance, PodCard, Probe};
use podlab_picture::service::{Gap, LinkState};
use podlab_picture::workload::{Blindness, Denial};
use podlab_picture::{Id, Mark};

use super::ink::{self, Ink};
use super::look::{Look, Vocabulary};
use super::phrase::Phrase;

/// The statuses of Pods that are too long for a narrow card, and what is left of them there.
const SHORT_STATUSES: [(&str, &str); 9] = [
    ("ContainerCreating", "Creating"),
    ("PodInitializing", "Init"),
    ("CrashLoopBackOff", "CrashLoop"),
    ("ImagePullBackOff", "ImagePull"),
    ("ErrImagePull", "ImagePull"),
    ("CreateContainerConfigError", "ConfigError"),
    ("RunContainerError", "RunError"),
    ("ContainerStatusUnknown", "Unknown"),
    ("SchedulingGated", "Gated"),
];

impl Look<'_> {
    pub fn word(&self, id: &str) -> String {
        self.locale.text(id)
    }

    pub fn with(&self, id: &str, values: &[(&'static str, &str)]) -> String {
        self.locale.sentence(id, values)
    }

    /// The text `id` with a number as `$count`.
    pub fn counted(&self, id: &str, count: u64) -> String {
        self.locale.with(id, &[("count", count.into())])
    }

    pub fn mark(&self, mark: Mark) -> Phrase {
        Ink::of(mark).say(ink::symbol(self.symbols, mark))
    }

    /// `✘ refused`, or in a narrow lane only the mark.
    pub fn broken(&self, reason: String) -> Phrase {
        let cross = self.mark(Mark::Broken);
        cross.clone().and(Ink::Alarm.say(reason.clone())).or(cross.join(Ink::Alarm.say(reason)))
    }

    /// `━━━━────`. Anything above nothing fills a cell, and only the whole fills all.
    pub fn meter(&self, part: i64, whole: i64, columns: u16, ink: Ink) -> Phrase {
        let columns = i128::from(columns);
        let exact = i128::from(part) * columns / i128::from(whole.max(1));
        let filled = exact.max(i128::from(part > 0)).min(columns).max(0);
        let full = self.symbols.pick("━", "=").repeat(filled as usize);
        ink.say(full)
            .join(Ink::Faint.say(self.symbols.pick("─", "-").repeat((columns - filled) as usize)))
    }

    /// `…m2pqg`, where the row says the rest.
    pub fn short_name(&self, pod: &PodCard) -> String {
        match &pod.suffix {
            Some(suffix) => format!("{}{suffix}", self.symbols.ellipsis()),
            None => pod.id.name.to_string(),
        }
    }

    pub fn pod_status(&self, pod: &PodCard, ink: Ink) -> Phrase {
        // kubectl says `Running` and `0/1`.
        if pod.mark == Mark::Starting && pod.status == "Running" {
            return ink
                .say(self.word("picture-not-ready"))
                .or(ink.say(self.word("picture-unready")));
        }
        status(&pod.status, ink)
    }

    /// `request 250m`, if the Pod requests anything.
    pub fn request(&self, pod: &PodCard, is_memory: bool) -> Option<Phrase> {
        if pod.cpu_request == 0 && pod.memory_request == 0 {
            return None;
        }
        let labelled =
            |label, value: &str| Ink::Muted.say(self.word(label)).and(Ink::Strong.say(value));
        let amount = if is_memory { memory(pod.memory_request) } else { cpu(pod.cpu_request) };
        let short = labelled("picture-req", &amount);
        let limit = labelled("picture-limit", &memory(pod.memory_limit));

        let both = (is_memory && pod.memory_limit > 0).then_some(short.clone().and(limit));
        let wordings = [labelled("picture-request", &amount), short, Ink::Strong.say(amount)];
        both.into_iter().chain(wordings).reduce(Phrase::or)
    }

    pub fn restarts(&self, pod: &PodCard) -> Option<Phrase> {
        (pod.restarts > 0).then(|| {
            let long = self.counted("picture-restarts", pod.restarts.unsigned_abs().into());
            let short = format!("{}{}", self.symbols.pick("↻ ", "x"), pod.restarts);
            Ink::Busy.say(long).or(Ink::Busy.say(short))
        })
    }

    /// `20/s served`, for a client that sends `rate` requests a second.
    pub fn traffic(&self, traffic: Traffic, rate: u64) -> Phrase {
        let sent = Ink::Muted.say(per_second(rate));
        let Some(words) = self.lost(traffic, rate) else { return sent };
        if traffic.lost == 0 {
            return sent.clone().and(Ink::Good.say(words)).or(sent);
        }

        if let Some(Loss::ErrorStatus(Some(status))) = traffic.total_loss() {
            let status = self.broken(status.to_string());
            return sent.and(status.clone()).or(status);
        }
        let lost = (traffic.lost * rate).div_ceil(traffic.total());
        sent.and(Ink::Bad.say(words.clone()))
            .or(Ink::Bad.say(words))
            .or(self.broken(per_second(lost)))
    }

    /// `served`, `3/s lost` or `all lost`; `None` until a request has ended. It is about the present,
    /// so it has no figure that could be taken for a total.
    pub(crate) fn lost(&self, traffic: Traffic, rate: u64) -> Option<String> {
        Some(match (traffic.answered, traffic.lost) {
            (0, 0) => return None,
            (0, _) => self.word("picture-all-lost"),
            (_, 0) => self.word("picture-served"),
            (_, lost) => self.counted("picture-lost", (lost * rate).div_ceil(traffic.total())),
        })
    }

    pub fn loss(&self, loss: Loss) -> String {
        self.word(match loss {
            Loss::ErrorStatus(Some(status)) => return format!("HTTP {status}"),
            Loss::ErrorStatus(None) => "picture-loss-status",
            Loss::NoName => "picture-loss-name",
            Loss::Refused => "picture-loss-refused",
            Loss::Reset => "picture-loss-reset",
            Loss::TimedOut => "picture-loss-timeout",
            Loss::Denied => "picture-loss-denied",
            Loss::Untrusted => "picture-loss-untrusted",
            Loss::AssumedCall => "picture-loss-assumed",
        })
    }

    /// `None` for a link that is not broken.
    pub fn break_in(&self, state: LinkState) -> Option<String> {
        Some(match state {
            LinkState::Open | LinkState::Veiled => return None,
            LinkState::Closed => self.loss(Loss::Refused),
            LinkState::Loopback => self.word("picture-link-loopback"),
            LinkState::UnknownPortName => self.word("picture-link-port-name"),
            LinkState::Lost(loss) => self.loss(loss),
        })
    }

    pub(crate) fn gap(&self, gap: Gap) -> String {
        match gap {
            Gap::Missing => self.word("picture-missing"),
            Gap::PicksNoPod => self.word("picture-gap-picks"),
            Gap::NoneReady => self.word("picture-gap-ready"),
            Gap::NoEndpoints => self.word("picture-gap-endpoints"),
            Gap::NoPort(port) => self.with("picture-gap-port", &[("port", &port.to_string())]),
        }
    }

    /// The gap behind a cross, with a single word for a narrow place.
    pub fn broken_by(&self, gap: Gap) -> Phrase {
        let reason = self.broken(self.gap(gap));
        match gap {
            Gap::Missing => reason.or(self.broken(self.word("sign-missing"))),
            _ => reason,
        }
    }

    pub fn hindrance(&self, hindrance: Hindrance) -> Phrase {
        let both = |ink: Ink, long, short| ink.say(self.word(long)).or(ink.say(self.word(short)));
        match hindrance {
            Hindrance::Unconfirmed => both(Ink::Muted, "picture-unconfirmed", "picture-stale"),
            Hindrance::LacksDisk => both(Ink::Busy, "picture-lacks-disk", "picture-disk-none"),
            Hindrance::LacksConfig => both(Ink::Busy, "picture-lacks-config", "picture-no-config"),
            Hindrance::Probe(probe) => {
                let name = probe_name(probe);
                Ink::Busy.say(self.with("picture-awaits", &[("probe", name)])).or(both(
                    Ink::Busy,
                    "picture-awaits-probe",
                    "picture-probe",
                ))
            }
            Hindrance::Fails(probe) => {
                let name = probe_name(probe);
                let long = Ink::Bad.say(self.with("picture-probe-fails", &[("probe", name)]));
                long.or(self.broken(name.to_owned()))
            }
            Hindrance::FailedMount => Ink::Bad.say("FailedMount"),
            Hindrance::Preempted => Ink::Busy.say(self.word("picture-preempted")),
            Hindrance::OutOfMemory(None) => {
                Ink::Bad.say(self.word("picture-oom")).or(Ink::Bad.say("OOMKilled"))
            }
            Hindrance::OutOfMemory(Some(limit)) => {
                let limit = memory(limit);
                let long = Ink::Bad.say(self.with("picture-oom-at", &[("limit", &limit)]));
                long.or(Ink::Bad.say(format!("OOM {limit}")))
            }
            Hindrance::Exited(code) => {
                let long = self.with("picture-exit", &[("code", &code.to_string())]);
                Ink::Bad.say(long).or(Ink::Bad.say(format!("exit {code}")))
            }
            Hindrance::Finalizer => Ink::Busy.say("finalizer"),
        }
    }

    /// `3 healthy, needs 2: 1 may go`.
    pub fn budget(&self, budget: Budget) -> Phrase {
        let ink = if budget.allowed > 0 { Ink::Muted } else { Ink::Busy };
        let values = [
            ("healthy", budget.healthy.unsigned_abs().into()),
            ("needed", budget.needed.unsigned_abs().into()),
            ("count", budget.allowed.unsigned_abs().into()),
        ];
        let say = |text| ink.say(self.locale.with(text, &values));
        say("picture-budget").or(say("picture-budget-short")).or(say("picture-may-go"))
    }

    pub(crate) fn blindness(&self, blindness: Blindness) -> String {
        self.word(match blindness {
            Blindness::NoMetrics => "picture-no-metrics",
            Blindness::NoRequest => "picture-denial-unstated",
        })
    }

    pub fn misfit(&self, misfit: &Misfit) -> String {
        self.word(match misfit {
            Misfit::NoCpu | Misfit::NoMemory | Misfit::NoRoom => "picture-misfit-room",
            Misfit::Taint => "picture-misfit-taint",
            Misfit::Cordoned => "picture-cordoned",
            Misfit::Labels => "picture-misfit-labels",
            Misfit::Neighbours => "picture-misfit-neighbours",
            Misfit::Spread => "picture-misfit-spread",
            Misfit::PortTaken => "picture-misfit-port",
            Misfit::Volume => "picture-disk-none",
            Misfit::Other(plugin) => return (*plugin).to_owned(),
        })
    }

    pub fn denial(&self, denial: Denial) -> String {
        self.word(match denial {
            Denial::Quota => "picture-denial-quota",
            Denial::Unstated => "picture-denial-unstated",
            Denial::LimitRange => return "LimitRange".to_owned(),
            Denial::PodSecurity => return "PodSecurity".to_owned(),
            Denial::Webhook => return "webhook".to_owned(),
            Denial::NoServiceAccount => "picture-denial-account",
            Denial::Other => "picture-denial-other",
        })
    }

    pub fn disk_fault(&self, fault: &DiskFault) -> String {
        self.word(match fault {
            DiskFault::NoClaim => "picture-disk-claim",
            DiskFault::NoVolume => "picture-disk-volume",
            DiskFault::Released => "picture-disk-released",
            DiskFault::Taken => "picture-disk-taken",
            DiskFault::NoClass => "picture-disk-class",
            DiskFault::NoDriver => "picture-disk-driver",
            DiskFault::NoDisk => "picture-disk-none",
            DiskFault::Full => "picture-disk-full",
            DiskFault::OutOfReach => "picture-disk-reach",
            DiskFault::HeldBy(node) => return self.with("picture-disk-held", &[("node", node)]),
        })
    }

    /// `Deployment web`, then `deploy web`, then `web`, each behind `lead`.
    pub fn title_after(&self, lead: &Phrase, id: &Id, kind_ink: Ink) -> Phrase {
        let name = Ink::Strong.say(&*id.name);
        let with = |kind| lead.clone().and(kind_ink.say(kind)).and(name.clone());
        with(long_kind(id.kind)).or(with(self.brief_kind(id.kind))).or(with(""))
    }

    pub fn title(&self, id: &Id, kind_ink: Ink) -> Phrase {
        self.title_after(&Phrase::default(), id, kind_ink)
    }

    /// The shortest name of a kind that the learner knows.
    pub fn brief_kind(&self, kind: Kind) -> &'static str {
        match self.vocabulary {
            Vocabulary::FirstChapter => long_kind(kind),
            Vocabulary::Whole => short_kind(kind),
        }
    }
}

fn long_kind(kind: Kind) -> &'static str {
    if kind == Kind::PersistentVolumeClaim { "Claim" } else { kind.name() }
}

/// As kubectl takes it.
pub fn short_kind(kind: Kind) -> &'static str {
    let info = kind.info();
    match kind {
        Kind::Pod => info.singular,
        _ => info.short_names.first().copied().unwrap_or(info.singular),
    }
}

fn status(status: &str, ink: Ink) -> Phrase {
    let short = SHORT_STATUSES.iter().find(|(long, _)| status.ends_with(long));
    match short {
        Some((long, short)) => ink.say(status).or(ink.say(status.replace(long, short))),
        None => ink.say(status),
    }
}

pub fn probe_name(probe: Probe) -> &'static str {
    match probe {
        Probe::Startup => "startup",
        Probe::Readiness => "readiness",
        Probe::Liveness => "liveness",
    }
}

/// `web:2` of `podlab/web:2`.
pub fn short_image(image: &str) -> &str {
    image.rsplit('/').next().unwrap_or(image)
}

pub fn per_second(rate: u64) -> String {
    format!("{rate}/s")
}

/// In thousandths while that is short, so that amounts can be compared at a glance.
pub fn cpu(milli: i64) -> String {
    if milli < 10_000 { format!("{milli}m") } else { format!("{}", milli / 1_000) }
}

pub fn cores(milli: i64) -> String {
    Quantity::from_milli(milli).to_string()
}

pub fn memory(bytes: i64) -> String {
    let mebibytes = bytes >> 20;
    let is_large = mebibytes >= 10_000 || mebibytes > 0 && mebibytes % 1_024 == 0;
    if is_large { format!("{}Gi", mebibytes >> 10) } else { format!("{mebibytes}Mi") }
}

/// `pods+2`, for a list that has no room.
pub(crate) fn first_of(items: &[String]) -> String {
    match items {
        [first, rest @ ..] if !rest.is_empty() => format!("{first}+{}", rest.len()),
        _ => items.concat(),
    }
}

/// `:80,443`.
pub fn ports(ports: &[u16]) -> String {
    format!(":{}", ports.iter().map(u16::to_string).collect::<Vec<_>>().join(","))
}

/// `app=shop,version=blue`, or only the values.
pub fn labels(labels: &[String], ink: Ink) -> Phrase {
    let values = labels.iter().map(|label| label.split_once('=').map_or(&**label, |it| it.1));
    ink.say(labels.join(",")).or(ink.say(values.collect::<Vec<_>>().join(",")))
}
