//! Completion at the prompt: kubectl commands, the learner's files, and the commands of the prompt
//! itself.

use podlab_engine::Sort;
use podlab_model::{Kind, Meta, Object, Pod};
use podlab_session::complete;

use super::story_commands;
use crate::context::Context;

/// Commands that the prompt answers itself, without kubectl.
pub const OWN_WORDS: [&str; 9] =
    ["ssh", "scp", "dcim", "ls", "cat", "vi", "clear", "exit", "docker"];

/// The incomplete word before the cursor, and its completions.
#[must_use]
pub fn completions(before: &str, context: &Context<'_>) -> (String, Vec<String>) {
    let typed = before.rsplit(char::is_whitespace).next().unwrap_or_default().to_owned();
    let words: Vec<&str> = before[..before.len() - typed.len()].split_whitespace().collect();

    let namespace = context.cluster().map_or("", |cluster| cluster.namespace());
    let flag = typed.split_once('=').map_or("", |(flag, _)| flag);

    let mut completions = match words.as_slice() {
        // What follows `--` is the container's command, of which nothing is known.
        _ if words.contains(&"--") => Vec::new(),
        ["ssh"] => context
            .cluster()
            .iter()
            .flat_map(|cluster| cluster.nodes())
            .map(|node| node.name.to_string())
            .collect(),
        // For `logs`, `-f` means follow.
        ["cat" | "vi"] | [.., "-f" | "--filename"] if !words.contains(&"logs") => files(context),
        [.., "-c" | "--container"] => containers(context, &words),
        [.., "-l" | "--selector"] => labels(context, &words),
        _ if matches!(flag, "--filename" | "--from-file") => with_flag(flag, &files(context)),
        _ if flag == "--container" => with_flag(flag, &containers(context, &words)),
        _ if flag == "--image" => with_flag(flag, &images(context)),
        ["set", "image", target @ ..]
            if !typed.starts_with('-') && target.join("/").contains('/') =>
        {
            containers(context, target).iter().map(|name| format!("{name}=")).collect()
        }
        _ => complete(before, before.len(), namespace, &|kind, namespace| {
            names(context, kind, namespace)
        }),
    };

    if words.is_empty() {
        completions.extend(OWN_WORDS.into_iter().map(str::to_owned));
    }
    completions.retain(|offer| offer.starts_with(&typed));
    completions.stable_sort();
    completions.dedup();
    (typed, completions)
}

fn with_flag(flag: &str, values: &[String]) -> Vec<String> {
    values.iter().map(|value| format!("{flag}={value}")).collect()
}

/// The names of the objects in a namespace, or with an empty one in all.
fn names(context: &Context<'_>, kind: Kind, namespace: &str) -> Vec<String> {
    let objects = context.objects(kind).iter();
    let objects = objects.filter(|object| namespace.is_empty() || object.namespace() == namespace);
    objects.map(|object| object.name().to_owned()).collect()
}

fn files(context: &Context<'_>) -> Vec<String> {
    context.session().map(|session| session.files().keys().cloned().collect()).unwrap_or_default()
}

/// The objects in the namespace of the command `words`.
fn objects<'a>(context: &Context<'a>, kind: Kind, words: &[&str]) -> Vec<&'a Object> {
    let named =
        words.windows(2).find(|pair| matches!(pair[0], "-n" | "--namespace")).map(|pair| pair[1]);
    let namespace = named.or_else(|| context.cluster().map(|cluster| cluster.namespace()));
    context
        .objects(kind)
        .iter()
        .filter(|object| !kind.is_namespaced() || Some(object.namespace()) == namespace)
        .collect()
}

/// The containers of the Pod, or of the Pods of the workload, that one of `words` names.
fn containers(context: &Context<'_>, words: &[&str]) -> Vec<String> {
    let pods = objects(context, Kind::Pod, words)
        .into_iter()
        .filter_map(Object::get::<Pod>)
        .filter(|pod| words.iter().any(|word| names_pod(word, pod)));
    let all = pods.flat_map(|pod| {
        pod.spec.containers.iter().chain(pod.spec.init_containers.iter().flatten())
    });
    all.map(|container| container.name.clone()).collect()
}

/// Whether `word` is the Pod or its workload, whose name and a dash begin that of the Pod.
fn names_pod(word: &str, pod: &Pod) -> bool {
    let name = word.rsplit_once('/').map_or(word, |(_, name)| name);
    let rest = pod.metadata.name().strip_prefix(name);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
}

fn labels(context: &Context<'_>, words: &[&str]) -> Vec<String> {
    let kind = words.iter().skip(1).find_map(|word| Kind::from_word(word)).unwrap_or(Kind::Pod);
    let labels = objects(context, kind, words).into_iter().flat_map(|object| object.label_map());
    labels.map(|(key, value)| format!("{key}={value}")).collect()
}

/// The images that the step names, and those of running Pods.
fn images(context: &Context<'_>) -> Vec<String> {
    let commands = story_commands::all(context).join(" ");
    let named =
        commands.split(' ').filter_map(|word| word.strip_prefix("--image=")).map(str::to_owned);
    let pods = objects(context, Kind::Pod, &[]).into_iter().filter_map(Object::get::<Pod>);
    let containers =
        pods.filter(|pod| pod.phase() == "Running").flat_map(|pod| &pod.spec.containers);
    named.chain(containers.filter_map(|container| container.image.clone())).collect()
}

/// The longest common prefix.
#[must_use]
pub fn common_prefix(completions: &[String]) -> String {
    let Some(first) = completions.first() else { return String::new() };
    let end = (0..=first.len())
        .rev()
        .filter(|end| first.is_char_boundary(*end))
        .find(|end| completions.iter().all(|offer| offer.get(..*end) == first.get(..*end)))
        .unwrap_or(0);
    first[..end].to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_all_offers_share_is_completed() {
        let completions = ["persistentvolumes".to_owned(), "persistentvolumeclaims".to_owned()];
        assert_eq!(common_prefix(&completions), "persistentvolume");
        assert_eq!(common_prefix(&[]), "");
    }
}
