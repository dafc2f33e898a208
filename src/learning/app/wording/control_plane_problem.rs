//! Describes what is wrong with the control plane in the user's language.

use podlab_session::ControlPlaneProblem as Problem;

use crate::locale::Locale;

/// The same problem may occur on thousands of nodes.
const SHOWN_MAX: usize = 6;

pub(crate) fn sentences(locale: &Locale, problems: &[Problem]) -> Vec<String> {
    let more = (problems.len() > SHOWN_MAX)
        .then(|| locale.with("problem-more", &[("count", (problems.len() - SHOWN_MAX).into())]));
    problems.iter().take(SHOWN_MAX).map(|problem| sentence(locale, problem)).chain(more).collect()
}

pub(crate) fn megabytes(bytes: u64) -> String {
    format!("{:.1} MB", bytes as f64 / 1e6)
}

fn sentence(locale: &Locale, problem: &Problem) -> String {
    let (id, details) = match problem {
        Problem::NoQuorum { connected, voters, quorum } => (
            "etcd-no-quorum",
            vec![
                ("up", connected.to_string()),
                ("all", voters.to_string()),
                ("quorum", quorum.to_string()),
            ],
        ),
        Problem::SeparateEtcd { .. } => ("problem-separate", Vec::new()),
        Problem::UnstartedMember { id, address } => {
            ("problem-unstarted", vec![("id", format!("{id:x}")), ("address", address.clone())])
        }
        Problem::NoSpace { in_use, quota } => {
            ("problem-no-space", vec![("used", megabytes(*in_use)), ("quota", megabytes(*quota))])
        }
        Problem::SlowDisk { fsync, .. } => ("problem-slow-disk", vec![("time", fsync.to_string())]),
        Problem::CannotStart { error, .. } => {
            ("problem-cannot-start", vec![("error", error.clone())])
        }
        // The file is renewed, but the component still runs with the old certificate.
        Problem::ExpiredCertificate { is_renewed: true, .. } => {
            ("problem-not-reloaded", Vec::new())
        }
        Problem::ExpiredCertificate { .. } => ("problem-expired", Vec::new()),
        Problem::ExpiredKubeconfig => ("problem-kubeconfig", Vec::new()),
        Problem::MissingEncryptionKey { object, count, .. } => (
            "problem-missing-key",
            vec![("object", object.to_string()), ("all", count.to_string())],
        ),
        Problem::VersionSkew { version, server, .. } => {
            let id = if version > server { "problem-too-new" } else { "problem-too-old" };
            (id, vec![("version", version.to_string()), ("server", server.to_string())])
        }
    };

    let (_, component, node) = problem.subject();
    let mut values = vec![("component", component.into()), ("node", node.into())];
    values.extend(details.into_iter().map(|(name, value)| (name, value.into())));
    locale.with(id, &values)
}
