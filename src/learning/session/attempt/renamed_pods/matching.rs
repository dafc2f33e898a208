//! Chooses the Pod that a former name stands for.
//!
//! An attempt does not say which of a workload's Pods had the name. The same name always gets the
//! same Pod, and different names get different Pods. Those that are not ready come first, because
//! a learner who picks one Pod usually picks the one that stands out.

use podlab_model::well_known::POD_TEMPLATE_HASH_LABEL;
use podlab_model::{Meta, Pod};

use super::is_in_name;
use crate::session::Session;

/// The letters of generated names and of the hashes of templates. Source:
/// `k8s.io/apimachinery/pkg/util/rand`.
const ALPHABET: &str = "bcdfghjklmnpqrstvwxz2456789";
const SUFFIX_LENGTH: usize = 5;

/// How much of a name a word is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Extent {
    Whole,
    /// The learner has pressed tab for the rest.
    Beginning,
}

/// Where the names come from.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Origin {
    /// An earlier run of the same inputs.
    #[default]
    Recording,
    /// A cluster with a history of its own. It may have more Pods, or those that are gone here.
    OtherCluster,
}

#[derive(Default)]
pub(super) struct Matches {
    known: Vec<Match>,
    origin: Origin,
}

struct Match {
    typed: String,
    present: String,
}

impl Matches {
    pub(super) fn of(origin: Origin) -> Self {
        Self { known: Vec::new(), origin }
    }

    pub(super) fn in_text(&mut self, text: &str, session: &Session) -> String {
        let mut translated = String::new();
        for piece in text.split_inclusive(|letter| !is_in_name(letter)) {
            let word = piece.trim_end_matches(|letter| !is_in_name(letter));
            let name = self.present_name(word, Extent::Whole, session);
            translated.extend([name.as_deref().unwrap_or(word), &piece[word.len()..]]);
        }
        translated
    }

    /// Lets the names whose Pods are gone get other ones.
    pub(super) fn forget_gone(&mut self, session: &Session) {
        if !self.known.is_empty() {
            let pods = session.front().all::<Pod>();
            self.known.retain(|known| pods.iter().any(|pod| pod.metadata.name() == known.present));
        }
    }

    /// The name to use in place of `word`. `None` if that is no former name of a Pod.
    pub(super) fn present_name(
        &mut self,
        word: &str,
        extent: Extent,
        session: &Session,
    ) -> Option<String> {
        let (owner, suffix) = word.rsplit_once('-')?;
        let shortest = if extent == Extent::Whole { SUFFIX_LENGTH } else { 1 };
        if !(shortest..=SUFFIX_LENGTH).contains(&suffix.len()) || !is_generated(suffix) {
            return None;
        }
        // This is a name of the replay itself, from a completion or from the shell's history.
        if self.known.iter().any(|known| known.present == word) {
            return None;
        }

        let mut pods = session.front().all::<Pod>();
        // A completion offers only the Pods that are still there.
        let is_offered = |name: &str| {
            extent == Extent::Whole || pods.iter().any(|pod| pod.metadata.name() == name)
        };
        let mut earlier = self.known.iter_mut().rev();
        if let Some(known) = earlier.find(|it| it.covers(owner, suffix) && is_offered(&it.present))
        {
            if extent == Extent::Whole {
                word.clone_into(&mut known.typed);
            }
            return Some(known.present.clone());
        }

        let is_foreign = self.origin == Origin::OtherCluster;
        pods.retain(|pod| owner_in_name(pod).is_some());
        if pods.iter().any(|pod| owner_in_name(pod) == Some(owner)) {
            pods.retain(|pod| owner_in_name(pod) == Some(owner));
        } else {
            pods.retain(|pod| differs_in_hash(pod, owner));
            // A ReplicaSet that has had Pods under this name has not been renamed.
            if pods.is_empty() || !is_foreign && has_had(session, owner) {
                return None;
            }
        }

        // A word such as `web-https` only looks generated.
        let is_meant =
            |name: &str| name == word || extent == Extent::Beginning && name.starts_with(word);
        let is_unchanged = |pod: &Pod| is_meant(pod.metadata.name());
        let is_foreign_pod = is_foreign && without_hash(owner) != owner;
        if !is_foreign_pod
            && !pods.iter().any(|pod| is_unchanged(pod))
            && (session.scenario.text.contains(word) || has_had(session, word))
        {
            return None;
        }

        let is_free =
            |pod: &Pod| self.known.iter().all(|known| known.present != pod.metadata.name());
        let pod = pods.iter().filter(|pod| is_foreign || is_free(pod)).min_by_key(|pod| {
            (
                !is_unchanged(pod),
                pod.metadata.is_terminating(),
                !is_free(pod),
                pod.is_ready(),
                pod.metadata.created_at(),
            )
        })?;
        let present = pod.metadata.name().to_owned();
        self.known.push(Match { typed: word.to_owned(), present: present.clone() });
        Some(present)
    }

    pub(super) fn renamed(&self) -> impl Iterator<Item = (&str, &str)> {
        let pairs = self.known.iter().map(|known| (known.typed.as_str(), known.present.as_str()));
        pairs.filter(|(typed, present)| !present.starts_with(typed))
    }
}

impl Match {
    /// Whether this is the same name again, of which more or less may have been typed. The hashes
    /// are not compared, since a completion has supplied today's.
    fn covers(&self, owner: &str, suffix: &str) -> bool {
        self.typed.rsplit_once('-').is_some_and(|(own_owner, own_suffix)| {
            without_hash(own_owner) == without_hash(owner)
                && (own_suffix.starts_with(suffix) || suffix.starts_with(own_suffix))
        })
    }
}

fn is_generated(text: &str) -> bool {
    text.chars().all(|letter| ALPHABET.contains(letter))
}

/// The name without its random end. `None` if it has none, as in a StatefulSet.
fn owner_in_name(pod: &Pod) -> Option<&str> {
    let (owner, suffix) = pod.metadata.name().rsplit_once('-')?;
    let is_random = pod.metadata.common().generate_name.is_some() && suffix.len() == SUFFIX_LENGTH;
    is_random.then_some(owner)
}

/// `web` for the ReplicaSet `web-8448b6f544`; any other name as it is.
fn without_hash(owner: &str) -> &str {
    match owner.rsplit_once('-') {
        Some((deployment, hash)) if hash.len() > SUFFIX_LENGTH && is_generated(hash) => deployment,
        _ => owner,
    }
}

/// Whether `owner` is a ReplicaSet of the Pod's Deployment. A new default changes its hash.
fn differs_in_hash(pod: &Pod, owner: &str) -> bool {
    without_hash(owner) != owner
        && pod.metadata.label(POD_TEMPLATE_HASH_LABEL).is_some()
        && owner_in_name(pod).map(without_hash) == Some(without_hash(owner))
}

/// Whether the history of the cluster has an object of this name.
fn has_had(session: &Session, name: &str) -> bool {
    let mut causes = session.front().trace().iter();
    causes.any(|(_, cause)| cause.object.rsplit('/').next() == Some(name))
}
