//! What has just happened, for the sentence below a lesson's picture. What is wrong is in
//! [`symptom`](crate::symptom).

use std::sync::Arc;

use serde::Serialize;

use podlab_engine::SimTime;

use crate::Picture;
use crate::access::Subject;
use crate::echo::Echo;
use crate::forbidden::Forbidden;
use crate::mark::{Id, Mark};
use crate::pod::{ContainerRole, Hindrance, PodCard};
use crate::workload::{Progress, Workload};

#[derive(Clone, Debug, Serialize)]
pub struct News {
    /// Since when it is so, if the cluster knows.
    pub at: Option<SimTime>,
    pub what: Headline,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Headline {
    Echo(Echo),
    Preempted {
        pod: Id,
    },
    /// A newer Pod is ready, so an old one may go.
    Replaced {
        old: Id,
        new: Id,
    },
    Stopping {
        pod: Id,
    },
    Starting {
        pod: Id,
        node: Arc<str>,
    },
    Ready {
        pod: Id,
        node: Arc<str>,
    },
    Completed {
        pod: Id,
    },
    /// The API server has refused a request.
    Forbidden {
        subject: Subject,
        forbidden: Forbidden,
    },
}

impl News {
    pub(crate) fn of(picture: &Picture) -> Option<Self> {
        [own_request, refusal, selection, latest_change]
            .into_iter()
            .find_map(|source| source(picture))
    }
}

fn own_request(picture: &Picture) -> Option<News> {
    let journey = picture.journey()?;
    Some(News { at: Some(journey.at), what: Headline::Echo(Echo::Request(journey.clone())) })
}

/// What has become of the selected Pods since then is the better news.
fn selection(picture: &Picture) -> Option<News> {
    let echo @ Echo::Selection { at, .. } = picture.echo.as_ref()? else { return None };
    let is_latest = picture.pods().all(|pod| pod.since <= *at && pod.mark.is_well());
    is_latest.then(|| News { at: None, what: Headline::Echo(echo.clone()) })
}

fn refusal(picture: &Picture) -> Option<News> {
    picture.access.holders.iter().find_map(|holder| {
        let forbidden = holder.forbidden.clone()?;
        // A Pod that tries again and again would make the time run.
        let at = forbidden.pod.is_none().then_some(forbidden.at);
        Some(News { at, what: Headline::Forbidden { subject: holder.subject.clone(), forbidden } })
    })
}

fn latest_change(picture: &Picture) -> Option<News> {
    let own = picture.bands.iter().filter(|band| !band.is_system).flat_map(|band| band.workloads());
    let pods = own.flat_map(|workload| workload.pods.iter().map(move |pod| (workload, pod)));
    // Times have whole seconds. Within one, an end tells more than the start that it has allowed.
    let (workload, card) = pods
        .filter(|(_, pod)| pod.mark != Mark::Veiled)
        .max_by_key(|(_, pod)| (pod.since, pod.mark == Mark::Terminating))?;

    let pod = card.id.clone();
    let what = match card.mark {
        _ if card.hindrance == Some(Hindrance::Preempted) => Headline::Preempted { pod },
        Mark::Terminating => match successor(workload, card) {
            Some(new) => Headline::Replaced { old: pod, new: new.id.clone() },
            None => Headline::Stopping { pod },
        },
        Mark::Done => Headline::Completed { pod },
        Mark::Ready => Headline::Ready { pod, node: card.node.clone()? },
        // The kubelet reports the containers' exit a moment before the Pod's phase.
        Mark::Starting if has_finished_its_work(card) => Headline::Completed { pod },
        Mark::Starting => Headline::Starting { pod, node: card.node.clone()? },
        _ => return None,
    };
    Some(News { at: Some(card.since), what })
}

/// kubectl's STATUS does not tell: it is `Completed` while another container runs and is not ready.
fn has_finished_its_work(card: &PodCard) -> bool {
    let mut apps = card.containers.iter().filter(|container| container.role == ContainerRole::App);
    apps.all(|container| container.mark == Mark::Done)
}

/// The Pod of the newest ReplicaSet that last became ready, for a Pod of an older one.
fn successor<'p>(workload: &'p Workload, old: &PodCard) -> Option<&'p PodCard> {
    let is_rolling = matches!(workload.progress, Progress::Ready { .. }) && old.set > Some(0);
    let new = workload.pods.iter().filter(|pod| pod.set == Some(0) && pod.mark == Mark::Ready);
    new.filter(|pod| is_rolling && pod.since <= old.since).max_by_key(|pod| pod.since)
}
