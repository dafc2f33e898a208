//! The report of `podlab check` for people.

use std::io::{self, Write};

use podlab_engine::{SortedMap, SortedSet};

use super::item::{Item, Limits, Problem, Section, Severity, Status, Step, Tally};

const ASSUMED: &str = "\
Assumed:
  The cluster is Kubernetes v1.36 with three workers of 4 CPUs and 8 GiB, without labels or taints of their own.
  It enforces NetworkPolicies. It has metrics-server, the default StorageClass standard, the default IngressClass
  nginx, and addresses for LoadBalancers. It has nothing else that is not in your files.";
const UNCHECKED: &str = "\
No requests were sent to Ingress paths that need a login, or to Services that do not speak HTTP.";
const OF_STAND_INS: &str = "\
  A placeholder responds on the ports that its container declares or probes, and passes every probe.
  podlab therefore cannot verify that these images exist, that their commands, ports, probe paths,
  variables, mounted files, memory limits and permissions are correct, or that they can reach
  Services that their settings do not name.";

pub(super) struct Report<'o> {
    pub(super) out: &'o mut dyn Write,
    /// Where each problem was explained.
    pub(super) told: SortedMap<Problem, Told>,
}

pub(super) struct Told {
    way: String,
    what: String,
    /// Problems are counted from 1.
    number: usize,
}

impl Report<'_> {
    /// Prints each as soon as it has been tried.
    pub(super) fn ways<'w>(
        &mut self,
        count: usize,
        mut results: impl Iterator<Item = (&'w String, Vec<Section>)>,
    ) -> io::Result<()> {
        if count == 1 {
            return results.try_for_each(|(name, sections)| self.in_full(name, &sections));
        }
        writeln!(
            self.out,
            "There are {count} ways to deploy. Each is tested in its own cluster.\n"
        )?;
        results.try_for_each(|(name, sections)| self.in_short(name, &sections))?;
        writeln!(self.out, "\n`--way NAME` shows every step of one way.\n")
    }

    pub(super) fn in_full(&mut self, way: &str, sections: &[Section]) -> io::Result<()> {
        for Section { step, items } in sections.iter().filter(|it| !it.items.is_empty()) {
            writeln!(self.out, "{}", title(*step))?;
            items.iter().try_for_each(|item| self.item(way, item))?;
            writeln!(self.out)?;
        }
        Ok(())
    }

    /// One of several ways, with only what has not passed.
    fn in_short(&mut self, way: &str, sections: &[Section]) -> io::Result<()> {
        let items = || sections.iter().flat_map(|section| &section.items);
        let is_cause = |it: &&Item| it.has(Severity::Error) || it.status == Status::Untried;
        let mut shown = Vec::from_iter(items().filter(is_cause));
        if shown.is_empty() {
            shown.extend(items().filter(|it| it.status == Status::Blocked));
        }

        shown.extend(items().filter(|it| it.has(Severity::Warning)));
        shown.extend(items().filter(|it| it.status == Status::Noted));

        if items().all(|it| it.status == Status::LeftOut) {
            return writeln!(self.out, "--    {way} has only kinds that your files do not define");
        }
        let failed = shown.iter().find(|it| it.has(Severity::Error));
        let status = failed.or(shown.first()).map_or(&Status::Passed, |it| &it.status);
        writeln!(self.out, "{}  {way}", sign(status))?;
        shown.into_iter().try_for_each(|item| self.item(way, item))?;
        self.out.flush()
    }

    fn item(&mut self, way: &str, Item { what, status, lines, .. }: &Item) -> io::Result<()> {
        write!(self.out, "  {}  {what}", sign(status))?;

        if let Status::Found(problem) = status {
            let count = self.told.len();
            match self.told.get(problem) {
                Some(told) if told.way != way => return writeln!(self.out, ", as in {}", told.way),
                Some(told) if told.number == count => {
                    return writeln!(self.out, ", for the same reason");
                }
                Some(told) => return writeln!(self.out, ", like {}", told.what),
                None => {}
            }
            let told = Told { way: way.to_owned(), what: what.clone(), number: count + 1 };
            self.told.insert(problem.clone(), told);
        }
        writeln!(self.out)?;
        lines
            .iter()
            .flat_map(|it| it.lines())
            .try_for_each(|line| writeln!(self.out, "        {line}"))
    }

    pub(super) fn limits(&mut self, limits: &Limits) -> io::Result<()> {
        writeln!(self.out, "{ASSUMED}")?;
        self.list(
            "These were added because your real cluster probably has them:",
            &limits.assumed,
        )?;

        writeln!(self.out, "\nNot checked:\n  {UNCHECKED}")?;
        self.list(
            "Your files do not define these kinds, so their objects were skipped:",
            &limits.unknown_kinds,
        )?;
        self.list(
            "No kustomization refers to these files, so they were skipped:",
            &limits.unused_files,
        )?;
        limits.not_modelled.iter().try_for_each(|note| writeln!(self.out, "  {note}"))?;

        self.list(
            "podlab cannot fully simulate these images, so placeholders ran instead:",
            &limits.stand_ins,
        )?;
        if !limits.stand_ins.is_empty() {
            writeln!(self.out, "  {OF_STAND_INS}")?;
        }
        Ok(())
    }

    pub(super) fn sum(&mut self, tally: &Tally) -> io::Result<()> {
        let counted = |count, noun| format!("{count} {noun}{}", if count == 1 { "" } else { "s" });
        let sum = match (tally.count(Severity::Error), tally.count(Severity::Warning)) {
            (0, 0) if tally.has_untried => return Ok(()),
            (0, 0) => "No problems found.".to_owned(),
            (errors, warnings) => {
                format!("Found {} and {}.", counted(errors, "error"), counted(warnings, "warning"))
            }
        };
        writeln!(self.out, "\n{sum}")
    }

    fn list(&mut self, heading: &str, entries: &SortedSet<String>) -> io::Result<()> {
        if !entries.is_empty() {
            writeln!(self.out, "  {heading}")?;
        }
        entries.iter().try_for_each(|entry| writeln!(self.out, "    {entry}"))
    }
}

fn title(step: Step) -> String {
    match step {
        Step::Read => "Read",
        Step::Apply => "Apply",
        Step::Start { seconds } => return format!("Start, and wait for the probes ({seconds}s)"),
        Step::Wake => "Run scheduled, suspended and scaled-to-zero workloads",
        Step::Keep => "Check what would be lost with a Pod",
        Step::Restart => "Restart each workload",
        Step::Drain => "Drain each node",
    }
    .to_owned()
}

fn sign(status: &Status) -> &'static str {
    match status {
        Status::Passed => "ok  ",
        Status::Found(Problem { severity: Severity::Error, .. }) => "FAIL",
        Status::Found(_) => "warn",
        Status::Noted => "note",
        Status::Untried | Status::Blocked | Status::LeftOut => "--  ",
    }
}
