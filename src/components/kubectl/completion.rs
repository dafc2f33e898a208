//! Tab completion of a line for a kubectl without a machine. A shell calls `kubectl __complete`.

use podlab_engine::Sort;
use podlab_model::Kind;

use super::commands::manual::{self, FlagHelp};
use super::commands::{self, CommandSpec};

/// Lists the names of the objects of a kind in a namespace.
pub type Lister<'l> = &'l dyn Fn(Kind, &str) -> Vec<String>;

const WITH_ROLLOUTS: &[Kind] = &[Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];
const SCALABLE: &[Kind] =
    &[Kind::Deployment, Kind::StatefulSet, Kind::ReplicaSet, Kind::ReplicationController];

/// What the arguments of a command are.
pub(crate) enum Arguments {
    /// The name of one object of this kind.
    Name(Kind),
    /// `KIND NAME` or `KIND/NAME`.
    Objects(Vec<Kind>),
    Other,
}

pub(crate) fn arguments(command: &CommandSpec) -> Arguments {
    Arguments::Objects(match command.path {
        "logs" | "exec" | "attach" | "debug" | "top pod" => return Arguments::Name(Kind::Pod),
        "cordon" | "uncordon" | "drain" | "top node" => return Arguments::Name(Kind::Node),
        "certificate approve" | "certificate deny" => {
            return Arguments::Name(Kind::CertificateSigningRequest);
        }
        "create token" => return Arguments::Name(Kind::ServiceAccount),
        "rolling-update" => return Arguments::Name(Kind::ReplicationController),
        "get"
        | "describe"
        | "delete"
        | "edit"
        | "label"
        | "annotate"
        | "patch"
        | "explain"
        | "wait"
        | "apply view-last-applied" => Kind::all().collect(),
        "scale" | "autoscale" => SCALABLE.to_vec(),
        "expose" => vec![
            Kind::Pod,
            Kind::Service,
            Kind::Deployment,
            Kind::ReplicaSet,
            Kind::ReplicationController,
        ],
        "taint" => vec![Kind::Node],
        "rollout pause" | "rollout resume" => vec![Kind::Deployment],
        "set selector" => vec![Kind::Service],
        "set image" => [
            WITH_ROLLOUTS,
            &[Kind::CronJob, Kind::Pod, Kind::ReplicaSet, Kind::ReplicationController],
        ]
        .concat(),
        path if path.starts_with("rollout ") || path.starts_with("set ") => WITH_ROLLOUTS.to_vec(),
        _ => return Arguments::Other,
    })
}

/// Sorted completions for the word that ends at byte offset `cursor`. `namespace` is that of the
/// current context.
#[must_use]
pub fn complete(line: &str, cursor: usize, namespace: &str, lister: Lister<'_>) -> Vec<String> {
    let mut cursor = cursor.min(line.len());
    while !line.is_char_boundary(cursor) {
        cursor -= 1;
    }

    let typed = &line[..cursor];
    let mut words: Vec<&str> = typed.split_whitespace().collect();
    let current = if typed.ends_with(char::is_whitespace) || typed.is_empty() {
        ""
    } else {
        words.pop().unwrap_or_default()
    };

    if words.first().is_some_and(|first| matches!(*first, "kubectl" | "k")) {
        words.remove(0);
    }

    let mut found = candidates(&words, current, namespace, lister);
    found.retain(|candidate| candidate.starts_with(current));
    found.stable_sort();
    found.dedup();
    found
}

fn candidates(words: &[&str], current: &str, namespace: &str, lister: Lister<'_>) -> Vec<String> {
    // What follows `--` is a command for a container.
    if words.contains(&"--") {
        return Vec::new();
    }

    let namespace = namespace_of(words).unwrap_or(namespace);
    let names = |kind: Kind| lister(kind, if kind.is_namespaced() { namespace } else { "" });
    if words.last().is_some_and(|word| is_namespace_flag(word)) {
        return names(Kind::Namespace);
    }

    let path = positional_args(words, &[]);
    if path.is_empty() {
        return commands::all_commands()
            .filter_map(|command| command.path.split(' ').next())
            .map(str::to_owned)
            .collect();
    }

    let children: Vec<String> = commands::children(&path.join(" ")).map(str::to_owned).collect();
    let Some((command, depth)) = commands::find(&path) else { return children };

    let flags = manual::flags(command);
    if let Some(flag) = words.last().and_then(|word| flag_with_value(&flags, word)) {
        return flag.choices().map(str::to_owned).collect();
    }
    if current.starts_with('-') {
        return flag_candidates(&flags, current, &names);
    }

    let positional = positional_args(words, &flags);
    let rest = positional.get(depth..).unwrap_or_default();
    match arguments(command) {
        Arguments::Name(kind) if rest.is_empty() => names(kind),
        Arguments::Objects(kinds) => object_candidates(command, &kinds, rest, current, &names),
        _ => children,
    }
}

fn flag_with_value<'f>(flags: &'f [FlagHelp], word: &str) -> Option<&'f FlagHelp> {
    flags.iter().find(|flag| flag.spec.takes_word_after(word))
}

/// Completes `--flag` or `--flag=value`.
fn flag_candidates(
    flags: &[FlagHelp],
    current: &str,
    names: &dyn Fn(Kind) -> Vec<String>,
) -> Vec<String> {
    let mut flags = flags.iter().filter(|flag| flag.is_modelled());
    let Some((word, _)) = current.split_once('=') else {
        let own = flags.map(|flag| {
            format!("--{}{}", flag.spec.name, if flag.value.is_empty() { "" } else { "=" })
        });
        return own.chain(["--help", "--as=", "--as-group="].map(str::to_owned)).collect();
    };

    let Some(flag) = flags.find(|flag| flag.spec.is_spelled(word)) else { return Vec::new() };
    let values = match flag.spec.name.to_string().as_str() {
        "namespace" => names(Kind::Namespace),
        "role" => names(Kind::Role),
        "clusterrole" => names(Kind::ClusterRole),
        _ => flag.choices().map(str::to_owned).collect(),
    };
    values.iter().map(|value| format!("{word}={value}")).collect()
}

/// Completes `KIND NAME...` or `KIND/NAME`, behind the arguments `rest`.
fn object_candidates(
    command: &CommandSpec,
    kinds: &[Kind],
    rest: &[String],
    current: &str,
    names: &dyn Fn(Kind) -> Vec<String>,
) -> Vec<String> {
    let names_of = |word: &str| {
        let kind =
            Kind::from_word(word).filter(|kind| kinds.contains(kind) && command.path != "explain");
        kind.map(names).unwrap_or_default()
    };

    if let Some((word, _)) = current.split_once('/') {
        return names_of(word).iter().map(|name| format!("{word}/{name}")).collect();
    }

    match rest {
        [] => {
            let begun = kinds.iter().filter(|kind| kind.plural().starts_with(current));
            let (absent, present): (Vec<Kind>, Vec<Kind>) =
                begun.partition(|kind| names(**kind).is_empty());
            // Kinds that have objects are offered. If there is none, `get` and `explain` still
            // make sense with the others.
            let offered = if present.is_empty() && matches!(command.path, "get" | "explain") {
                absent
            } else {
                present
            };
            offered.iter().map(|kind| kind.plural().to_owned()).collect()
        }
        [kind, given @ ..]
            if given.is_empty() || matches!(command.path, "get" | "describe" | "delete") =>
        {
            names_of(kind).into_iter().filter(|name| !given.contains(name)).collect()
        }
        _ => Vec::new(),
    }
}

fn is_namespace_flag(word: &str) -> bool {
    matches!(word, "-n" | "--namespace")
}

fn namespace_of<'w>(words: &[&'w str]) -> Option<&'w str> {
    let pair = words.windows(2).rev().find(|pair| is_namespace_flag(pair[0])).map(|pair| pair[1]);
    pair.or_else(|| words.iter().rev().find_map(|word| word.strip_prefix("--namespace=")))
}

/// Drops all flags, and the values of the namespace and of `flags`.
fn positional_args(words: &[&str], flags: &[FlagHelp]) -> Vec<String> {
    let mut positional = Vec::new();
    let mut words = words.iter();
    while let Some(&word) = words.next() {
        if is_namespace_flag(word) || flag_with_value(flags, word).is_some() {
            words.next();
        } else if !word.starts_with('-') {
            positional.push(word.to_owned());
        }
    }
    positional
}

#[cfg(test)]
mod tests {
    use super::*;

    fn completed(line: &str) -> Vec<String> {
        let lister = |kind: Kind, namespace: &str| match (kind, namespace) {
            (Kind::Pod, "default") => vec!["web-1".to_owned(), "db".into()],
            (Kind::Pod, "shop") => vec!["cart".to_owned()],
            (Kind::Namespace, "") => vec!["default".to_owned(), "shop".into()],
            _ => Vec::new(),
        };
        complete(line, line.len(), "default", &lister)
    }

    #[test]
    fn only_what_can_work_is_offered() {
        for line in
            ["get pods --kubec", "get --chunk", "scale ", "scale pod/", "exec db -- ", "logs db "]
        {
            assert_eq!(completed(line), [""; 0], "{line}");
        }
        assert_eq!(completed("delete "), ["namespaces", "pods"]);
        assert_eq!(completed("delete pod db "), ["web-1"]);
        assert_eq!(completed("logs --tail 5 -f "), ["db", "web-1"]);
        assert_eq!(completed("run x --rest"), ["--restart="]);
        assert_eq!(completed("run x --restart=N"), ["--restart=Never"]);
        assert_eq!(completed("get pods -o j"), ["json", "jsonpath="]);
    }

    #[test]
    fn candidates_depend_on_the_position() {
        assert_eq!(completed("kubectl desc"), ["describe"]);
        assert_eq!(completed("get persistentvolumec"), ["persistentvolumeclaims"]);
        assert_eq!(completed("k get pods w"), ["web-1"]);
        assert_eq!(completed("get -n shop pod "), ["cart"]);
        assert_eq!(completed("get pod/w"), ["pod/web-1"]);
        assert_eq!(completed("get pods -n s"), ["shop"]);
        assert_eq!(
            completed("get pods --all"),
            ["--all-namespaces", "--allow-missing-template-keys"]
        );
        assert_eq!(completed("create secret "), ["docker-registry", "generic", "tls"]);
        assert_eq!(completed("get nothing x"), [""; 0]);
        assert_eq!(complete("get pöds", 7, "", &|_, _| Vec::new()), [""; 0]);
    }
}
