//! Tells a command that only looks from one that leaves something behind, by its text.

use podlab_kubectl::commands::is_read_only;
use podlab_kubectl::words::quoted;

use super::outline::Call;
use super::reader::outline_of;

/// Programs that only print, whatever their arguments are.
const READERS: &str = "base64 cat clear column cut date df diff dig du echo egrep exit file free \
    grep head help hint history host hostname id journalctl jq less ls man more netstat nslookup \
    ping pod printenv ps pwd ss stat tail top tr tree true type uname uniq uptime wc which \
    whoami why";
/// Programs that only print, unless they get one of these options.
const READERS_WITHOUT: [(&str, &str); 6] = [
    (
        "curl",
        "-X -d -F -T -o -O --request --data --form --json --upload-file --output --remote-name",
    ),
    ("awk", "-i"),
    ("find", "-delete -exec"),
    ("sed", "-i --in-place"),
    ("sort", "-o --output"),
    ("yq", "-i --inplace"),
];
/// Programs that only print with one of these verbs.
const READING_VERBS: [(&str, &str); 6] = [
    ("crictl", "images info inspect inspectp logs pods ps stats version"),
    ("docker", "history images inspect logs ps version"),
    ("helm", "env get hist history lint list ls search show status template version"),
    ("kubeadm", "version"),
    ("podman", "history images inspect logs ps version"),
    ("systemctl", "cat is-active is-enabled list-units show status"),
];
const READING_CONFIG_VERBS: &str = "current-context get-clusters get-contexts get-users view";

/// Whether a text of bash changes neither the cluster nor a file nor its shell. In doubt it does.
#[must_use]
pub fn only_looks(text: &str) -> bool {
    outline_of(text).is_ok_and(|outline| {
        let leaves_trace =
            outline.writes_files || !outline.variables.is_empty() || outline.defines_function;
        !leaves_trace && outline.calls.iter().all(call_only_looks)
    })
}

fn call_only_looks(call: &Call) -> bool {
    // A word that is known only when it runs is mostly the name of a Pod.
    let words: Vec<&str> = call.words.iter().map(|word| word.as_deref().unwrap_or("x")).collect();
    words_only_look(&words)
}

fn words_only_look(words: &[&str]) -> bool {
    let is_in = |list: &str, word: &str| list.split_whitespace().any(|known| known == word);
    let Some((program, arguments)) = words.split_first() else { return false };

    match (*program, arguments) {
        ("kubectl" | "k", ["config", verb, ..]) => is_in(READING_CONFIG_VERBS, verb),
        ("kubectl" | "k", _) => match arguments.iter().position(|word| *word == "--") {
            Some(end) if arguments[..end].contains(&"exec") => remote(&arguments[end + 1..]),
            _ => is_read_only(&line(arguments)),
        },
        ("dcim", _) => is_read_only(&line(words)),
        ("ssh", [_, command @ ..]) | ("sudo" | "watch", command) => remote(command),
        ("sh" | "bash", ["-c", script]) => only_looks(script),
        ("wget", _) => {
            let line = line(arguments);
            (line.contains("O-") || line.contains("O -")) && !line.contains("--post")
        }
        ("env", []) => true,
        _ if is_in(READERS, program) => true,
        _ => {
            let options = READERS_WITHOUT.iter().find(|(name, _)| name == program);
            let verbs = READING_VERBS.iter().find(|(name, _)| name == program);
            options.is_some_and(|(_, options)| !arguments.iter().any(|it| has_one_of(options, it)))
                || verbs
                    .is_some_and(|(_, verbs)| verb(arguments).is_some_and(|it| is_in(verbs, it)))
        }
    }
}

/// A command that another runs. As one word it is a script.
fn remote(command: &[&str]) -> bool {
    match command {
        [script] => only_looks(script),
        words => words_only_look(words),
    }
}

/// Short options may be joined, as in `-sO`.
fn has_one_of(options: &str, word: &str) -> bool {
    options.split_whitespace().any(|option| match option.strip_prefix("--") {
        Some(_) => word.starts_with(option),
        None if word.starts_with("--") => false,
        None => word.starts_with('-') && word.contains(&option[1..]),
    })
}

fn verb<'w>(arguments: &[&'w str]) -> Option<&'w str> {
    match arguments {
        ["-n" | "--namespace", _, rest @ ..] => verb(rest),
        all => all.first().copied(),
    }
}

fn line(words: &[&str]) -> String {
    words.iter().map(|word| quoted(word)).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::only_looks;

    #[test]
    fn commands_that_leave_nothing_behind_only_look() {
        for text in [
            "kubectl get pods; k describe pod web 2>&1 | grep -A3 Events",
            "kubectl logs $(pod app=web) 2>/dev/null | sort | tail -3",
            "kubectl exec web -- cat /etc/hosts",
            "ssh node-1 'systemctl status kubelet && sudo crictl ps'",
            "helm -n shop list",
            "curl -s http://web && why pod/web",
        ] {
            assert!(only_looks(text), "{text}");
        }
    }

    #[test]
    fn files_variables_and_requests_that_write_are_left_behind() {
        for text in [
            "kubectl get pod web -o yaml >> web.yaml",
            "kubectl get pod web -o yaml | kubectl replace -f -",
            "echo $(kubectl delete pod web)",
            "kubectl exec web -- sh -c 'echo 1 > /ready'",
            "node=$(kubectl get nodes -o name)",
            "cd k8s",
            "sed -Ei s/a/b/ web.yaml",
            "curl -sXPOST http://web",
            "ssh node-1",
            "helm rollback shop",
        ] {
            assert!(!only_looks(text), "{text}");
        }
    }
}
