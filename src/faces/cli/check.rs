//! `podlab check PATH`: applies manifests, restarts each workload and drains each node.

use std::io::{self, Write};
use std::path::PathBuf;

use podlab_app::locale::Locale;
use podlab_app::plain::why::blocks;
use podlab_app::why::{Reader, slip_note};
use podlab_engine::SortedSet;
use podlab_explain::diagnosis::{self, Diagnosis, Health, Slip, Subject};
use podlab_model::Kind;
use podlab_scenario::{Language, Run};

use super::NOT_MET;
use super::applied_folder::{AppliedFolder, WAIT_MAX, execute};
use super::failure::Failure;

/// kubectl's words for a kind that the API server does not have.
const NO_SUCH_KIND: &str = "no matches for kind ";
/// The end of an error that a real cluster would not give.
const NOT_MODELLED: &str = "not modelled by podlab";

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

#[derive(Debug, clap::Args)]
pub(crate) struct Check {
    /// A file or a folder of manifests, a kustomization or a chart.
    #[arg(value_name = "PATH")]
    folder: PathBuf,
    /// The seed of everything random.
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

struct Report<'o> {
    out: &'o mut dyn Write,
    locale: Locale,
    problems: usize,
    /// Whether a command needs something that podlab does not model.
    has_skipped: bool,
    /// As `Kind (group/version)`.
    unknown_kinds: Vec<String>,
}

/// Returns 0 if it has found no problem.
pub(super) fn check(
    args: &Check,
    language: Option<Language>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let folder = AppliedFolder::open_file_or_folder(&args.folder, args.seed)?;
    let locale = Locale::new(language.unwrap_or(Language::English));
    let mut report =
        Report { out, locale, problems: 0, has_skipped: false, unknown_kinds: Vec::new() };

    report.applying(&folder)?;
    report.starting(&folder)?;
    report.restarts(&folder)?;
    report.drains(&folder)?;
    report.limits(&folder)?;

    match report.problems {
        0 if report.has_skipped => {
            return Err(Failure::input(
                "a part of the manifests could not be applied, so it is not checked",
            ));
        }
        0 => writeln!(report.out, "\nNo problem was found.")?,
        1 => writeln!(report.out, "\n1 problem was found.")?,
        count => writeln!(report.out, "\n{count} problems were found.")?,
    }
    Ok(if report.problems == 0 { 0 } else { NOT_MET })
}

impl Report<'_> {
    fn applying(&mut self, folder: &AppliedFolder) -> io::Result<()> {
        writeln!(self.out, "Apply")?;
        let mut told = SortedSet::new();
        for applied in &folder.applied {
            let command = applied.source.command();
            let is_success = |line: &str| {
                [" created", " unchanged", " configured"].iter().any(|end| line.ends_with(end))
            };

            let mut errors = Vec::new();
            for line in applied.error.iter().flat_map(|output| output.lines()) {
                match custom_kind_in(line) {
                    Some(kind) if self.unknown_kinds.contains(&kind) => {}
                    Some(kind) => self.unknown_kinds.push(kind),
                    None if is_success(line) || line == "ensure CRDs are installed first" => {}
                    None => errors.push(line.to_owned()),
                }
            }

            errors.retain(|line| !line.starts_with("Warning:"));
            if let Some(limit) = errors.iter().find(|line| line.ends_with(NOT_MODELLED)) {
                self.has_skipped = true;
                writeln!(self.out, "  --    {command}\n        {limit}")?;
            } else {
                if !errors.is_empty() {
                    errors.extend(self.note(&folder.run, &applied.slips));
                }
                self.outcome(&command, &errors)?;
            }

            let warnings = applied.first_output.lines().filter(|line| line.starts_with("Warning:"));
            for warning in warnings.filter(|line| told.insert(*line)) {
                writeln!(self.out, "        {warning}")?;
            }
        }

        for (name, source) in folder.defined_twice() {
            let detail = format!("`{}` has replaced its first definition.", source.command());
            self.outcome(&format!("{name} is defined twice"), &[detail])?;
        }
        Ok(())
    }

    fn note(&self, run: &Run, slips: &[Slip]) -> Vec<String> {
        let arrived_at = run.lesson().arrived_at();
        let reader = Reader { cluster: run.cluster(), locale: &self.locale, arrived_at };
        let rows = slip_note::rows(slips, &self.locale).into_iter();
        rows.flat_map(|row| blocks(&reader, row)).map(|block| block.to_string()).collect()
    }

    fn starting(&mut self, folder: &AppliedFolder) -> io::Result<()> {
        let waited = folder.run.now().since(folder.began_at).as_secs();
        writeln!(self.out, "\nStart, and wait for the probes ({waited} s)")?;

        let problems = folder.problems();
        for problem in &problems {
            let lines = self.explanation(&folder.run, problem);
            self.outcome(&name_of(&problem.symptom().subject), &lines)?;
        }
        if problems.is_empty() {
            self.outcome("everything has started", &[])?;
        }
        Ok(())
    }

    /// One after the other, in a copy of the cluster. What is unwell has been reported.
    fn restarts(&mut self, folder: &AppliedFolder) -> io::Result<()> {
        writeln!(self.out, "\nRestart each workload")?;
        let mut run = folder.run.clone();
        for workload in folder.workloads() {
            let subject = Subject::Object(workload.key());
            let health = diagnosis::diagnose(run.cluster(), &subject).health;
            if health != Health::Healthy {
                writeln!(self.out, "  --    {} is not healthy to begin with", name_of(&subject))?;
                continue;
            }

            // `rollout status` refuses a workload whose Pods are replaced only when they are deleted.
            let target = format!("{subject} -n {}", workload.namespace());
            let mut line = format!("kubectl rollout restart {target}");
            if workload.to_value()["spec"]["updateStrategy"]["type"] != "OnDelete" {
                line += &format!(" && kubectl rollout status {target} --timeout={WAIT_MAX}");
            }

            let before = run.clone();
            let lines = self.failure(&mut run, &line, Some(&subject));
            self.outcome(&name_of(&subject), &lines)?;
            if !lines.is_empty() {
                run = before;
            }
        }
        Ok(())
    }

    /// Each in a copy of its own. A cause that stops several drains is told once.
    fn drains(&mut self, folder: &AppliedFolder) -> io::Result<()> {
        writeln!(self.out, "\nDrain each node")?;
        let mut told = Vec::new();
        for node in folder.run.cluster().spec().worker_names() {
            let line = format!(
                "kubectl drain {node} --ignore-daemonsets --delete-emptydir-data --timeout={WAIT_MAX}"
            );
            let lines = self.failure(&mut folder.run.clone(), &line, None);

            match lines.last() {
                Some(cause) if told.contains(cause) => {
                    writeln!(self.out, "  FAIL  {node}, for the same reason")?
                }
                cause => {
                    told.extend(cause.cloned());
                    self.outcome(&node, &lines)?;
                }
            }
        }
        Ok(())
    }

    fn limits(&mut self, folder: &AppliedFolder) -> io::Result<()> {
        writeln!(self.out, "\n{ASSUMED}\n\nOut of podlab's reach:\n  {UNCHECKED}")?;
        if !self.unknown_kinds.is_empty() {
            writeln!(
                self.out,
                "  Your files do not define these kinds, so their objects were left out:"
            )?;
            for kind in &self.unknown_kinds {
                writeln!(self.out, "    {kind}")?;
            }
        }

        for note in folder.not_modelled() {
            writeln!(self.out, "  {note}")?;
        }

        let stand_ins = folder.stand_ins();
        if !stand_ins.is_empty() {
            writeln!(
                self.out,
                "  podlab does not know these images, so stand-ins ran in their place:"
            )?;
            for image in stand_ins {
                writeln!(self.out, "    {image}")?;
            }
            writeln!(self.out, "  {OF_STAND_INS}")?;
        }
        Ok(())
    }

    /// Runs a command. If that fails: its last line, and why `subject` or else the command has failed.
    fn failure(&self, run: &mut Run, line: &str, subject: Option<&Subject>) -> Vec<String> {
        let Err(output) = execute(run, line) else { return Vec::new() };

        let found = diagnosis::diagnose(run.cluster(), subject.unwrap_or(&Subject::Refusal));
        let last = output.lines().last().map(str::to_owned);
        last.into_iter().chain(self.explanation(run, &found)).collect()
    }

    /// The findings from the symptom to the root, and the first advice.
    fn explanation(&self, run: &Run, found: &Diagnosis) -> Vec<String> {
        let arrived_at = run.lesson().arrived_at();
        let reader = Reader { cluster: run.cluster(), locale: &self.locale, arrived_at };
        let (of_root, others): (Vec<_>, Vec<_>) =
            found.notes.iter().partition(|note| note.is_about_root());
        let notes_shown = if found.root.is_some() { 1 } else { others.len() };

        let findings = found
            .links
            .iter()
            .map(|link| &link.finding)
            .chain(others.into_iter().take(notes_shown));
        let mut lines: Vec<String> = findings.map(|finding| self.locale.finding(finding)).collect();
        lines.extend(found.root.as_ref().map(|root| reader.root_sentence(root)));
        let advice = found.remedies.first().map(|remedy| &remedy.advice);
        lines.extend(of_root.into_iter().chain(advice).map(|finding| self.locale.finding(finding)));
        lines
    }

    /// It has failed if there is anything to say about it.
    fn outcome(&mut self, what: &str, lines: &[String]) -> io::Result<()> {
        self.problems += usize::from(!lines.is_empty());
        writeln!(self.out, "  {}  {what}", if lines.is_empty() { "ok  " } else { "FAIL" })?;
        lines
            .iter()
            .flat_map(|it| it.lines())
            .try_for_each(|line| writeln!(self.out, "        {line}"))
    }
}

fn name_of(subject: &Subject) -> String {
    match subject.key().map(|key| &*key.namespace) {
        None | Some("" | "default") => subject.to_string(),
        Some(namespace) => format!("{subject} -n {namespace}"),
    }
}

/// The kind that a line of kubectl or helm misses, if an operator may define it. A wrong or removed
/// version of one of Kubernetes' own kinds is a mistake.
fn custom_kind_in(line: &str) -> Option<String> {
    let (_, rest) = line.split_once(NO_SUCH_KIND)?;
    let quoted: Vec<&str> = rest.split('"').collect();
    let (kind, version) = (*quoted.get(1)?, *quoted.get(3)?);
    let (group, _) = version.split_once('/')?;

    let is_built_in = !group.contains('.') || Kind::all().any(|it| it.info().group == group);
    let has_own_name = Kind::all().any(|it| it.info().name == kind) && group.contains("k8s");
    (!is_built_in && !has_own_name).then(|| format!("{kind} ({version})"))
}
