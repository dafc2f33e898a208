//! What `podlab check` has found, and how it is printed and counted.

use std::io::{self, Write};

use podlab_engine::{SortedMap, SortedSet};

const ASSUMED: &str = "\
Assumed:
  The cluster is Kubernetes v1.36 with three workers of 4 CPUs and 8 GiB, without labels or taints of their own.
  It enforces NetworkPolicies. It has metrics-server, the default StorageClass standard, the default IngressClass
  nginx, and addresses for LoadBalancers. It has nothing else that is not in your files.";
const UNCHECKED: &str = "\
  No requests were sent through Ingresses, or from one workload to another, except by the programs themselves.";
const OF_STAND_INS: &str = "\
  A stand-in answers on the ports that its container declares or probes, and passes every probe. So podlab cannot
  tell whether these images exist, or whether their commands, ports, probe paths, variables, mounted files, memory
  limits and permissions are right, or whether they find and may reach the Services that they call.";

pub(super) struct Section {
    pub(super) title: String,
    pub(super) items: Vec<Item>,
}

/// A command, an object or a node, and what has become of it.
pub(super) struct Item {
    pub(super) what: String,
    pub(super) status: Status,
    pub(super) lines: Vec<String>,
}

#[derive(PartialEq, Eq)]
pub(super) enum Status {
    Passed,
    /// Items with the same cause are one problem.
    Failed {
        cause: String,
    },
    /// podlab cannot tell whether it works, so the check does not pass.
    Untried,
    /// The same, because of another item.
    Blocked,
    /// A limit of podlab keeps it from running, and no other trial depends on it. The check passes.
    Noted,
    /// It has only kinds of operators, and nothing for podlab to run.
    LeftOut,
}

/// What the end of the report lists, for all ways together.
#[derive(Default)]
pub(super) struct Limits {
    /// Objects that the cluster was given.
    pub(super) assumed: SortedSet<String>,
    /// As `Kind (group/version)`.
    pub(super) unknown_kinds: SortedSet<String>,
    pub(super) unused_files: SortedSet<String>,
    pub(super) not_modelled: SortedSet<String>,
    pub(super) stand_ins: SortedSet<String>,
}

pub(super) struct Report<'o> {
    pub(super) out: &'o mut dyn Write,
    /// The cause of each problem, with where it was explained.
    pub(super) causes: SortedMap<String, Told>,
    pub(super) has_untried: bool,
}

pub(super) struct Told {
    way: String,
    what: String,
    /// Problems are counted from 1.
    number: usize,
}

impl Item {
    pub(super) fn new(what: impl Into<String>, status: Status) -> Self {
        Self { what: what.into(), status, lines: Vec::new() }
    }

    pub(super) fn saying(mut self, lines: impl IntoIterator<Item = String>) -> Self {
        self.lines.extend(lines);
        self
    }

    /// Makes a note of what podlab cannot try. A failure stays one.
    pub(super) fn excused(mut self) -> Self {
        if self.status == Status::Untried {
            self.status = Status::Noted;
        }
        self
    }
}

impl Report<'_> {
    pub(super) fn in_full(&mut self, way: &str, sections: &[Section]) -> io::Result<()> {
        for Section { title, items } in sections.iter().filter(|it| !it.items.is_empty()) {
            writeln!(self.out, "{title}")?;
            items.iter().try_for_each(|item| self.item(way, item))?;
            writeln!(self.out)?;
        }
        Ok(())
    }

    /// One of several ways, with only what has not passed.
    pub(super) fn in_short(&mut self, way: &str, sections: &[Section]) -> io::Result<()> {
        let items = || sections.iter().flat_map(|section| &section.items);
        let is_cause = |it: &&Item| matches!(it.status, Status::Failed { .. } | Status::Untried);
        let mut shown = Vec::from_iter(items().filter(is_cause));
        if shown.is_empty() {
            shown.extend(items().filter(|it| it.status == Status::Blocked));
        }

        shown.extend(items().filter(|it| it.status == Status::Noted));

        if items().all(|it| it.status == Status::LeftOut) {
            return writeln!(self.out, "--    {way} has only kinds that your files do not define");
        }
        let failed = shown.iter().find(|it| matches!(it.status, Status::Failed { .. }));
        let status = failed.or(shown.first()).map_or(&Status::Passed, |it| &it.status);
        writeln!(self.out, "{}  {way}", sign(status))?;
        shown.into_iter().try_for_each(|item| self.item(way, item))?;
        self.out.flush()
    }

    fn item(&mut self, way: &str, Item { what, status, lines }: &Item) -> io::Result<()> {
        self.has_untried |= matches!(status, Status::Untried | Status::Blocked);
        write!(self.out, "  {}  {what}", sign(status))?;

        if let Status::Failed { cause } = status {
            let count = self.causes.len();
            match self.causes.get(cause) {
                Some(told) if told.way != way => return writeln!(self.out, ", as in {}", told.way),
                Some(told) if told.number == count => {
                    return writeln!(self.out, ", for the same reason");
                }
                Some(told) => return writeln!(self.out, ", like {}", told.what),
                None => {}
            }
            let told = Told { way: way.to_owned(), what: what.clone(), number: count + 1 };
            self.causes.insert(cause.clone(), told);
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
            "These were added, since the cluster that your files are for probably has them:",
            &limits.assumed,
        )?;

        writeln!(self.out, "\nOut of podlab's reach:\n  {UNCHECKED}")?;
        self.list(
            "Your files do not define these kinds, so their objects were left out:",
            &limits.unknown_kinds,
        )?;
        self.list(
            "No kustomization names these files, so they were left out:",
            &limits.unused_files,
        )?;
        limits.not_modelled.iter().try_for_each(|note| writeln!(self.out, "  {note}"))?;

        self.list(
            "podlab does not know these images, so stand-ins ran in their place:",
            &limits.stand_ins,
        )?;
        if !limits.stand_ins.is_empty() {
            writeln!(self.out, "  {OF_STAND_INS}")?;
        }
        Ok(())
    }

    fn list(&mut self, heading: &str, entries: &SortedSet<String>) -> io::Result<()> {
        if !entries.is_empty() {
            writeln!(self.out, "  {heading}")?;
        }
        entries.iter().try_for_each(|entry| writeln!(self.out, "    {entry}"))
    }
}

fn sign(status: &Status) -> &'static str {
    match status {
        Status::Passed => "ok  ",
        Status::Failed { .. } => "FAIL",
        Status::Noted => "note",
        Status::Untried | Status::Blocked | Status::LeftOut => "--  ",
    }
}
