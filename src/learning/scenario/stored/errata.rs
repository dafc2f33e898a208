//! Lines of released lessons that relied on a mistake of the simulation, and what they meant.
//!
//! Attempts, classes and teachers' folders hold copies of those lessons. The mistake is not kept
//! for them; the loader corrects the line instead, and leaves the text and its hash alone.

use crate::format::ScenarioSpec;

struct Erratum {
    place: Place,
    /// How the line ends.
    written: &'static str,
    meant: &'static str,
}

/// Where a line was released. The same words mean what they say anywhere else.
enum Place {
    Lesson(&'static str),
    /// A drawn exam may have any name, so its line is known by the class that it asks for.
    TaskOnClass(&'static [&'static str]),
}

const ERRATA: &[Erratum] = &[
    // `greedy-agent` up to 0.3 asks whether the learner has exempted somebody. Its cluster lacked
    // the FlowSchema `probes`, with which Kubernetes itself exempts health checks.
    Erratum {
        place: Place::Lesson("greedy-agent"),
        written: "flowschemas().exists(f, f.name != 'exempt' && \
            f.spec.priorityLevelConfiguration.name == 'exempt')",
        meant: "flowschemas().exists(f, f.name != 'exempt' && \
            f.spec.priorityLevelConfiguration.name == 'exempt' && \
            (f.name != 'probes' || has(f.spec.rules) && f.spec.rules.exists(r, has(r.resourceRules))))",
    },
    // A wrong answer of `who-may-what` in 0.2 edits `--authorization-mode=Node,RBAC`. Its cluster
    // lacked `--enable-admission-plugins=NodeRestriction`, which the same pattern would damage.
    Erratum {
        place: Place::Lesson("who-may-what"),
        written: "sed -i s/=Node/=AlwaysAllow,Node/ /etc/kubernetes/manifests/kube-apiserver.yaml",
        meant: "sed -i s/mode=/mode=AlwaysAllow,/ /etc/kubernetes/manifests/kube-apiserver.yaml",
    },
    // Two exam tasks up to 0.4 have the learner copy the provisioner of the class `standard`. That
    // had a name which no real CSI driver can have.
    Erratum {
        place: Place::TaskOnClass(&[
            "hawthorn-keep",
            "hawthorn-safe",
            "hawthorn-durable",
            "hemlock-fast",
            "hemlock-ssd",
            "hemlock-bulk",
        ]),
        written: ".provisioner == 'podlab.dev/disk'",
        meant: ".provisioner in ['podlab.dev/disk', 'disk.csi.podlab.dev']",
    },
];

impl Erratum {
    fn corrected(&self, lesson: &str, line: &str) -> Option<String> {
        let start = line.trim_end().strip_suffix(self.written)?;
        let is_released = match self.place {
            Place::Lesson(name) => name == lesson,
            Place::TaskOnClass(classes) => {
                classes.iter().any(|class| start == format!("get('StorageClass', '{class}')"))
            }
        };
        is_released.then(|| format!("{start}{}", self.meant))
    }
}

/// Corrects the goals and the wrong answers of the lesson with this name.
pub(crate) fn apply(lesson: &str, spec: &mut ScenarioSpec) {
    let goals = spec.steps.iter_mut().filter_map(|step| step.goal.as_mut());
    let of_goals = goals
        .flat_map(|goal| goal.parts.iter_mut().map(|part| &mut part.expr).chain([&mut goal.expr]));
    let of_wrong =
        spec.wrong.iter_mut().flat_map(|wrong| wrong.run.iter_mut().chain([&mut wrong.detect]));

    for line in of_goals.chain(of_wrong) {
        if let Some(meant) = ERRATA.iter().find_map(|erratum| erratum.corrected(lesson, line)) {
            *line = meant;
        }
    }
}
