//! What the words of a command tell about it, as far as the app needs to know.

use podlab_scenario::script::has_word;
pub use podlab_scenario::script::is_endless;

/// The names under which kubectl is called. The shell also takes its verbs without any.
const KUBECTL: [&str; 2] = ["kubectl ", "k "];

pub fn without_kubectl(line: &str) -> &str {
    KUBECTL.iter().find_map(|name| line.strip_prefix(name)).unwrap_or(line)
}

/// Whether two lines are the same command, however they call kubectl. `ssh HOST COMMAND` is the same as
/// `COMMAND` typed after a login.
pub(crate) fn is_same(one: &str, other: &str) -> bool {
    let (one, other) = (in_foreground(one), in_foreground(other));
    without_kubectl(one) == without_kubectl(other)
        || remote_command(one) == Some(other)
        || remote_command(other) == Some(one)
}

/// A port-forward has the same effect in another tab as in the background.
fn in_foreground(line: &str) -> &str {
    let line = line.trim();
    if !line.contains("port-forward ") {
        return line;
    }
    let line = line.trim_end_matches('&').trim_end();
    line.trim_suffix(">/dev/null").trim_end()
}

/// Whether a command may wait for ever for something that only another command can change.
#[must_use]
pub fn may_block(line: &str) -> bool {
    let waits = has_word(line, &["drain"]) || line.contains("rollout status");
    waits && !line.contains("--timeout")
}

fn remote_command(line: &str) -> Option<&str> {
    let (_, command) = line.strip_prefix("ssh ")?.split_once(' ')?;
    let unquoted = |quote| command.strip_prefix(quote)?.strip_suffix(quote);
    Some(unquoted('\'').or_else(|| unquoted('"')).unwrap_or(command))
}

/// What has to be added to `typed` to make it this command, if anything does.
pub(crate) fn rest<'c>(command: &'c str, typed: &str) -> Option<&'c str> {
    let rest = command
        .strip_prefix(typed)
        .or_else(|| command.strip_prefix(KUBECTL[0])?.strip_prefix(without_kubectl(typed)));
    rest.filter(|rest| !rest.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_is_completed_however_kubectl_is_called() {
        let rests = ["", "kub", "kubectl g", "k ", "k get", "get p", "kubectl get pods", "x"]
            .map(|typed| rest("kubectl get pods", typed).unwrap_or("-"));
        assert_eq!(
            rests,
            ["kubectl get pods", "ectl get pods", "et pods", "get pods", " pods", "ods", "-", "-"]
        );
        assert_eq!(rest("vi a.yaml", "k v"), None);
    }
}
