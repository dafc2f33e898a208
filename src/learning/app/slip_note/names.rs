//! Guesses about the objects that a command names: their kind, name, namespace and containers.

use podlab_explain::CauseDetail;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::kinds_of;
use podlab_model::suggest::closest;
use podlab_model::{Kind, Meta, Object, ObjectKey};
use podlab_session::Cluster;

use super::call::Call;
use super::ended::Ended;
use super::finding::Finding;
use super::refused::Guess;
use crate::slip_note::spelling::misspelt;

/// The kinds whose names learners take for one another's.
pub(super) const WORKLOADS: [Kind; 6] =
    [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::Job, Kind::CronJob, Kind::Pod];
/// The further kinds that a name alone may be of.
const OTHERS: [Kind; 7] = [
    Kind::Service,
    Kind::ConfigMap,
    Kind::Secret,
    Kind::PersistentVolumeClaim,
    Kind::Ingress,
    Kind::Node,
    Kind::Namespace,
];

const GENERATED_SUFFIX_LENGTH: usize = 5;

/// The object that a command is about.
struct Target<'c> {
    call: &'c Call,
    key: ObjectKey,
    /// The number of the word with the name.
    index: usize,
    /// That of the word with the kind, unless the verb implies it.
    kind_index: Option<usize>,
}

/// The name that was meant. `web-2` is no misspelling of `web-1`.
pub(super) fn near<'n>(typed: &str, names: impl Iterator<Item = &'n str>) -> Option<&'n str> {
    let letters = |name: &str| name.replace(|it: char| it.is_ascii_digit(), "");
    closest(typed, names.filter(|name| letters(name) != letters(typed)))
}

/// Then the learner has the right name, and may be checking that the object is gone.
fn was_deleted(cluster: &Cluster, key: &ObjectKey) -> bool {
    let (trace, path) = (cluster.trace(), key.path());
    let mut own = trace.iter().rev().filter(|(_, cause)| *cause.object == *path);
    own.any(|(id, _)| matches!(trace.detail(id), Some(CauseDetail::Deleted | CauseDetail::Evicted)))
}

fn key_in(kind: Kind, namespace: &str, name: &str) -> ObjectKey {
    ObjectKey::new(kind, if kind.is_namespaced() { namespace } else { "" }, name)
}

pub(super) fn of_namespace(cluster: &Cluster, call: &Call) -> Option<Guess> {
    let value = call.namespace()?;
    let key = key_in(Kind::Namespace, "", &value.text);
    if cluster.object(&key).is_some() || was_deleted(cluster, &key) {
        return None;
    }

    let all = cluster.objects(Kind::Namespace);
    let meant = near(&value.text, all.iter().map(Object::name))?.to_owned();
    let line = call.with_value(value, &meant);
    Some(Guess {
        finding: Finding::NoObject { kind: key.kind.name(), name: value.text.clone(), meant },
        line,
    })
}

/// `get pods -l app=wbe`, which finds nothing, or `-l app:web`.
pub(super) fn of_label(cluster: &Cluster, call: &Call) -> Option<Guess> {
    let value = call.value(&["-l", "--selector"]).filter(|_| call.verb == "get")?;
    let (key, wanted) = value.text.split_once(['=', ':'])?;
    let kind = Kind::from_word(call.operand(0)?.1)?;
    let namespace = call.namespace().map_or(cluster.namespace(), |it| &it.text);

    let all = cluster.objects(kind);
    let labels = all.iter().filter_map(|it| Some((it.namespace(), it.meta().label(key)?)));
    let meant = if value.text.contains(':') {
        labels.map(|(_, own)| own).find(|own| *own == wanted)?
    } else {
        let is_plain = !value.text.contains([',', '!']) && !wanted.contains('=');
        let is_unused = labels.clone().all(|(_, own)| own != wanted);
        let here = labels.filter(|(own, _)| own.is_empty() || *own == namespace);
        // `tier=a` and `tier=b` are two labels.
        near(wanted, here.map(|(_, own)| own))
            .filter(|_| is_plain && is_unused && wanted.len() > 2)?
    };

    let meant = format!("{key}={meant}");
    let line = call.with_value(value, &meant);
    Some(Guess {
        finding: Finding::NoLabel { kind: kind.name(), label: value.text.clone(), meant },
        line,
    })
}

pub(super) fn guesses(ended: &Ended<'_>, call: &Call) -> Vec<Guess> {
    let cluster = ended.cluster;
    if let Some(guess) = of_namespace(cluster, call).or_else(|| of_label(cluster, call)) {
        return vec![guess];
    }

    let Some((index, first)) = call.operand(0) else { return Vec::new() };
    let implied = match call.verb.as_str() {
        "logs" | "exec" | "attach" | "port-forward" | "debug" | "top pod" => Some(Kind::Pod),
        "cordon" | "uncordon" | "drain" | "top node" => Some(Kind::Node),
        verb if verb == "run" || verb.starts_with("create") => {
            return Vec::from_iter(of_new_name(call));
        }
        "" | "apply" | "cp" => return Vec::new(),
        verb if verb.starts_with("config") || verb.starts_with("auth") => return Vec::new(),
        _ => None,
    };
    let namespace = call.namespace().map_or(cluster.namespace(), |it| &it.text);
    let target = |kind, name, index, kind_index| {
        Target { call, key: key_in(kind, namespace, name), index, kind_index }.guesses(cluster)
    };

    let definitions = cluster.all::<CustomResourceDefinition>();
    let kinds = Vec::from_iter(Kind::all().chain(definitions.iter().flat_map(|it| kinds_of(it))));
    let (word, name) = first.split_once('/').map_or((first, None), |(kind, it)| (kind, Some(it)));
    let kind = kinds.iter().copied().find(|kind| kind.info().matches_resource_arg(word));

    match (kind, name, implied, call.operand(1)) {
        (Some(kind), Some(name), ..) => target(kind, name, index, Some(index)),
        (Some(_), None, _, Some((_, next))) if next.contains('/') && !next.contains('=') => {
            let finding = Finding::KindTwice { word: next.to_owned() };
            vec![Guess { finding, line: call.line.replacing(index, "") }]
        }
        (Some(_), None, Some(implied), Some((next, name))) if next == index + 1 => {
            let line = call.line.replacing_all(index, next, &format!("{word}/{name}"));
            vec![Guess {
                finding: Finding::Slash { verb: call.verb.clone(), kind: implied.name() },
                line,
            }]
        }
        (_, None, Some(kind), _) => target(kind, first, index, None),
        (Some(kind), None, None, Some((next, name))) => target(kind, name, next, Some(index)),
        (Some(_), None, None, None) => Vec::new(),
        (None, ..) => {
            let named = named(cluster, call, first).into_iter().map(|key| Guess {
                finding: Finding::NoKind { word: first.to_owned() },
                line: call.line.replacing(index, &key.to_string()),
            });
            named.chain(of_kind(call, index, word, &kinds)).collect()
        }
    }
}

fn named(cluster: &Cluster, call: &Call, name: &str) -> Vec<ObjectKey> {
    let namespace = call.namespace().map_or(cluster.namespace(), |it| &it.text);
    let keys = WORKLOADS.into_iter().chain(OTHERS).map(|kind| key_in(kind, namespace, name));
    keys.filter(|key| cluster.object(key).is_some()).collect()
}

/// podlab does not choose which of several objects with one name is deleted.
pub(super) fn ambiguous(cluster: &Cluster, call: &Call) -> Option<Finding> {
    let (_, word) = call.operand(0).filter(|_| call.verb == "delete")?;
    let objects = Vec::from_iter(named(cluster, call, word).iter().map(ToString::to_string));
    (objects.len() > 1 && Kind::from_word(word).is_none())
        .then(|| Finding::WhichKind { word: word.to_owned(), objects: objects.join(", ") })
}

fn of_kind(call: &Call, index: usize, word: &str, kinds: &[Kind]) -> Option<Guess> {
    let spellings = kinds.iter().map(|kind| kind.info()).flat_map(|info| {
        let short = info.short_names.iter().copied().filter(|it| it.len() > 2);
        [info.plural, info.singular].into_iter().chain(short)
    });
    let meant = closest(word, spellings).filter(|_| word != "all" && !word.contains([',', '.']))?;
    let line = call.line.replacing(index, &call.line.typed(index).replacen(word, meant, 1));
    Some(Guess { line, ..misspelt(&call.line, index, word, meant) })
}

fn of_new_name(call: &Call) -> Option<Guess> {
    // The first operand of a bare `create` is the short name of a kind.
    let (index, name) = call.operand(usize::from(call.verb == "create"))?;
    let meant = name.to_lowercase().replace('_', "-");
    let finding = Finding::BadName { name: name.to_owned() };
    (meant != name).then(|| Guess { finding, line: call.line.replacing(index, &meant) })
}

impl Target<'_> {
    fn guesses(&self, cluster: &Cluster) -> Vec<Guess> {
        if let Some(object) = cluster.object(&self.key) {
            return Vec::from_iter(self.of_container(&object));
        }

        let all = cluster.objects(self.key.kind);
        let neighbours = all.iter().filter(|it| *it.namespace() == *self.key.namespace);
        let neighbours = Vec::from_iter(neighbours.map(Object::name));
        let found = self
            .of_other_kind(cluster, &neighbours)
            .or_else(|| self.of_other_namespace(cluster))
            .or_else(|| self.of_name(&neighbours));
        Vec::from_iter(found.filter(|_| !was_deleted(cluster, &self.key)))
    }

    /// The kinds for which its own may have been taken.
    fn related_kinds(&self) -> impl Iterator<Item = Kind> {
        let is_workload = WORKLOADS.contains(&self.key.kind);
        let service = self.kind_index.is_none().then_some(Kind::Service);
        WORKLOADS.into_iter().chain(service).filter(move |_| is_workload)
    }

    fn renamed(&self, name: &str) -> String {
        self.call.line.replacing_end(self.index, &self.key.name, name)
    }

    fn of_other_kind(&self, cluster: &Cluster, neighbours: &[&str]) -> Option<Guess> {
        let mut related = self.related_kinds().map(|kind| ObjectKey { kind, ..self.key.clone() });
        let other = related.find(|key| cluster.object(key).is_some())?;

        let name = self.key.name.to_string();
        let verb = self.call.verb.split(' ').next();
        let is_change = matches!(verb, Some("edit" | "patch" | "set" | "scale"));
        let line = match self.kind_index {
            // Who has typed `pod` wants a Pod, and must not be told to delete its Deployment. But a
            // Pod is changed through its workload.
            Some(_) if self.key.kind == Kind::Pod && !is_change => {
                self.renamed(neighbours.iter().find(|it| it.starts_with(&format!("{name}-")))?)
            }
            Some(first) => self.call.line.replacing_all(first, self.index, &other.to_string()),
            None => self.call.line.replacing(self.index, &other.to_string()),
        };
        let finding =
            Finding::OtherKind { name, kind: other.kind.name(), wanted: self.key.kind.name() };
        Some(Guess { finding, line })
    }

    fn of_other_namespace(&self, cluster: &Cluster) -> Option<Guess> {
        let related = self.related_kinds().filter(|_| self.kind_index.is_none());
        let all = std::iter::once(self.key.kind).chain(related).flat_map(|it| cluster.objects(it));
        let namesakes = Vec::from_iter(all.filter(|it| *it.name() == *self.key.name));
        let object = namesakes.first()?.key();

        // Of several namespaces, podlab cannot know the one that was meant.
        let namespace = object.namespace.to_string();
        let asked = self.key.namespace.to_string();
        let is_clear = namespace != asked && namesakes.iter().all(|it| it.namespace() == namespace);
        let line = self.call.in_namespace(&namespace);
        is_clear.then_some(Guess {
            finding: Finding::OtherNamespace { object, namespace, asked },
            line,
        })
    }

    fn of_name(&self, neighbours: &[&str]) -> Option<Guess> {
        let name = self.key.name.to_string();
        let is_cut =
            |it: &&str| self.key.kind == Kind::Pod && name.contains('-') && it.starts_with(&name);
        let names = || neighbours.iter().copied();
        let cut = || names().find(is_cut);
        let meant = self.abbreviated(neighbours).or_else(|| near(&name, names())).or_else(cut)?;
        let meant = meant.to_owned();
        let line = self.renamed(&meant);
        Some(Guess { finding: Finding::NoObject { kind: self.key.kind.name(), name, meant }, line })
    }

    /// The Pod that the cluster view shows as `…frbw5` or `web…frbw5`.
    fn abbreviated<'n>(&self, neighbours: &[&'n str]) -> Option<&'n str> {
        let suffix = self.key.name.rsplit(['…', '.', '-']).next()?;
        let ending = format!("-{suffix}");
        let mut pods = neighbours.iter().copied().filter(|name| name.ends_with(&ending));

        let is_generated = self.key.kind == Kind::Pod && suffix.len() == GENERATED_SUFFIX_LENGTH;
        pods.next().filter(|_| is_generated && pods.next().is_none())
    }

    fn of_container(&self, object: &Object) -> Option<Guess> {
        let value = object.to_value();
        let spec = value.pointer("/spec/template/spec").unwrap_or(&value["spec"]);
        let lists =
            ["containers", "initContainers", "ephemeralContainers"].map(|it| spec[it].as_array());
        let containers = lists.into_iter().flatten().flatten();
        let names = Vec::from_iter(containers.filter_map(|it| it["name"].as_str()));
        let only = names.first().copied().filter(|_| names.len() == 1);

        let call = self.call;
        let (index, name, rest) = match call.value(&["-c", "--container", "--containers"]) {
            Some(value) => (value.index, value.text.as_str(), String::new()),
            None if call.verb == "set image" => {
                let index = *call.operands.last().filter(|it| **it > self.index)?;
                let word = &call.line.words[index];
                let Some((name, image)) = word.split_once('=') else {
                    let line = call.line.replacing(index, &format!("{}={word}", only?));
                    return Some(Guess { finding: Finding::ImageOf {}, line });
                };
                (index, name, format!("={image}"))
            }
            None => return None,
        };
        if name == "*" || names.contains(&name) {
            return None;
        }

        let meant = only.or_else(|| closest(name, names.iter().copied()))?.to_owned();
        let line =
            call.line.replacing_end(index, &format!("{name}{rest}"), &format!("{meant}{rest}"));
        let finding =
            Finding::NoContainer { object: self.key.clone(), name: name.to_owned(), meant };
        Some(Guess { finding, line })
    }
}
