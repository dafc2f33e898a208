//! What the words of a command tell about it, as far as the app needs to know.

pub use podlab_scenario::script::is_endless;

/// The names under which kubectl is called. The shell also takes its verbs without any.
const KUBECTL: [&str; 2] = ["kubectl ", "k "];

pub fn without_kubectl(line: &str) -> &str {
    KUBECTL.iter().find_map(|name| line.strip_prefix(name)).unwrap_or(line)
}

/// Whether two lines are the same command, however they call kubectl.
pub(crate) fn is_same(one: &str, other: &str) -> bool {
    without_kubectl(one.trim()) == without_kubectl(other.trim())
}

/// What has to be added to `typed` to make it this command, if anything does.
pub fn rest<'c>(command: &'c str, typed: &str) -> Option<&'c str> {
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
