//! The words about a problem that Now, `podlab run` and `podlab check` share.

use podlab_explain::diagnosis::{Aspect, Diagnosis, Guess};
use podlab_lab::problems::{Doubt, Evidence, Problem};
use podlab_scenario::own_manifests::OwnManifests;

use crate::locale::Locale;

/// `FILE:LINE`, with the path that the user would type.
#[must_use]
pub fn place(own: Option<&OwnManifests>, problem: &Problem) -> Option<String> {
    let place = problem.place.as_ref()?;
    Some(format!("{}:{}", own?.path_on_disk(&place.file), place.line))
}

/// What is wrong with a file, and why. `None` for a problem in the cluster.
#[must_use]
pub fn of_file(locale: &Locale, problem: &Problem) -> Option<(String, String)> {
    match &problem.evidence {
        Evidence::Rejected(rejection) => {
            let finding = rejection.slips.first().map(|slip| &slip.finding);
            let finding =
                finding.or(rejection.diagnosis.as_ref().map(|found| &found.cause().finding));
            let reason = finding
                .map_or_else(|| rejection.message.clone(), |finding| locale.finding(finding));
            Some((locale.sentence("problem-rejected", &[("name", &rejection.name())]), reason))
        }
        Evidence::Overwritten(lost) => {
            let id =
                if lost.object.is_some() { "problem-lost-object" } else { "problem-lost-value" };
            Some((
                locale.sentence(id, &[("file", &lost.slip.file)]),
                locale.finding(&lost.slip.finding),
            ))
        }
        Evidence::Seen(_) | Evidence::Diagnosed(_) | Evidence::Risk(_) => None,
    }
}

/// What the user would notice first.
#[must_use]
pub fn symptom(locale: &Locale, problem: &Problem, found: &Diagnosis) -> String {
    match &problem.doubt {
        Some(Doubt::Call(call)) => locale.sentence(
            "problem-call",
            &[("name", &call.workload.name), ("service", &call.callee.service)],
        ),
        _ => locale.finding(&found.symptom().finding),
    }
}

/// Why the problem may not exist on the user's cluster.
#[must_use]
pub fn doubt(locale: &Locale, doubt: &Doubt) -> String {
    match doubt {
        Doubt::Guess(Guess { image, about }) => {
            locale.sentence("doubt-guess", &[("image", image), ("about", aspect_name(*about))])
        }
        Doubt::Call(call) => {
            // The port is left out, because the setting may not have one.
            let (setting, host) =
                (call.callee.setting.as_deref().unwrap_or_default(), &*call.callee.host);
            locale.sentence("doubt-call", &[("setting", setting), ("host", host)])
        }
        Doubt::Operator { need, maker } => {
            locale.sentence("doubt-operator", &[("need", &need.to_string()), ("maker", maker)])
        }
        Doubt::Blank(value) => locale.sentence("doubt-blank", &[("value", &format!("{value:?}"))]),
        Doubt::Internet => locale.text("doubt-internet"),
        Doubt::Surroundings | Doubt::OtherNodes => locale.text("doubt-surroundings"),
    }
}

/// Its name in JSON, and in the variants of texts.
#[must_use]
pub fn aspect_name(aspect: Aspect) -> &'static str {
    match aspect {
        Aspect::Existence => "existence",
        Aspect::Memory => "memory",
        Aspect::StartTime => "start-time",
        Aspect::Ports => "ports",
        Aspect::Files => "files",
        Aspect::Program => "program",
        Aspect::Answers => "answers",
    }
}
