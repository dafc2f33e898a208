//! Checks the commands of solutions, wrong answers and the timeline: their syntax, and the names of
//! nodes.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_cluster::Fault;
use podlab_engine::SimTime;
use podlab_kubectl::kubeconfig::Kubeconfig;
use podlab_kubectl::words::quoted;
use podlab_kubectl::{Defaults, Invocation, Step, Workspace};

use super::{Lint, finding};
use crate::command::{Command, CommandError, expand_pods};
use crate::fault_syntax;
use crate::host;
use crate::script::{ScriptReader, calls_in, layers};
use crate::timeline;

/// Stands for a word that is known only when the script runs.
const UNKNOWN_WORD: &str = "podlab-unknown-word";

/// What a script has made so far.
struct ScriptState {
    files: BTreeMap<String, String>,
    kubeconfig: Arc<Kubeconfig>,
    /// Whether these are all: no bash has run yet.
    is_known: bool,
}

struct PlacedEntry<'l> {
    pointer: String,
    line: &'l str,
}

/// `lines` have their indexes in the list at this pointer.
fn placed<'l>(
    list: &str,
    lines: impl IntoIterator<Item = (usize, &'l String)>,
) -> Vec<PlacedEntry<'l>> {
    lines
        .into_iter()
        .map(|(index, line)| PlacedEntry { pointer: format!("{list}/{index}"), line })
        .collect()
}

impl Lint<'_> {
    pub(super) fn commands(&mut self) {
        let scenario = self.scenario;
        let spec = scenario.spec();
        self.commands_of_steps();
        // A solution that is not written is made of those of the steps.
        let is_written = scenario.written("/spec/solutions/0").span().is_some();
        let has_own =
            is_written || scenario.spec().steps.iter().all(|step| step.solution.is_empty());
        for (index, solution) in spec.solutions.iter().enumerate().filter(|_| has_own) {
            self.script(&format!("/spec/solutions/{index}"), &solution.run);
        }
        for (index, wrong) in spec.wrong.iter().enumerate() {
            self.script(&format!("/spec/wrong/{index}"), &wrong.run);
        }

        for (index, entry) in spec.timeline.iter().enumerate() {
            let at = format!("/spec/timeline/{index}");
            if let Some(fault) = &entry.fault {
                self.fault(&format!("{at}/fault"), fault);
            }
            if timeline::is_script(entry) {
                self.timeline_script(&at, &entry.run);
                continue;
            }

            for (number, line) in entry.run.iter().enumerate() {
                let line = line.trim().strip_prefix("kubectl ").unwrap_or(line);
                self.kubectl(
                    &format!("{at}/run/{number}"),
                    line,
                    scenario.files(),
                    &mut Defaults::admin().kubeconfig,
                );
            }
        }

        // The host of each task checks its own goal.
        for (pointer, expression) in
            scenario.goals().by_pointer.iter().filter(|_| !scenario.has_hosts())
        {
            for script in expression.scripts() {
                self.goal_script(pointer, script);
            }
        }
    }

    fn commands_of_steps(&mut self) {
        let mut lines = Vec::new();
        for (index, step) in self.scenario.spec().steps.iter().enumerate() {
            for (field, entries) in [("setup", &step.setup), ("solution", &step.solution)] {
                // The text of an option is no command before the loader has numbered it.
                let entries =
                    entries.iter().enumerate().filter(|(_, it)| !it.starts_with("answer "));
                lines.extend(placed(
                    &format!("{}/{field}", self.scenario.spec().step_pointer(index)),
                    entries,
                ));
            }
            if step.setup.iter().any(|line| line.starts_with("wait-goal")) {
                let message =
                    "the goal is checked only after the setup, so this wait cannot succeed";
                let hint = "move what follows `wait-goal` to the next step".to_owned();
                self.error(&format!("/spec/steps/{index}/setup"), message, hint);
            }
        }
        // They are read together, since a later step has the files that an earlier one writes.
        self.entries(lines, ScriptReader::read_entry);
    }

    fn timeline_script(&mut self, at: &str, lines: &[String]) {
        self.entries(placed(&format!("{at}/run"), lines.iter().enumerate()), timeline::read_line);

        if let Some(Ok(Command::Wait(_))) = lines.last().map(|line| Command::parse(line)) {
            let pointer = format!("{at}/run/{}", lines.len() - 1);
            let hint = "give what comes later its own `at:`".to_owned();
            self.error(&pointer, "this `wait` delays nothing", hint);
        }
    }

    fn goal_script(&mut self, pointer: &str, script: &str) {
        // `script:` is compiled to an expression.
        let own = pointer.replace("/expr", "/script");
        let is_written = self.scenario.written(&own).span().is_some();
        let at = if is_written { &own } else { pointer };

        match ScriptReader::of(self.scenario).read_shell(script) {
            Ok(_) => self.shell(at, script),
            Err(error) => self.unreadable(at, script, error),
        }
    }

    fn script(&mut self, at: &str, lines: &[String]) {
        if lines.is_empty() {
            self.error(&format!("{at}/run"), "there is no command", None);
        }

        self.entries(
            placed(&format!("{at}/run"), self.entries_for_here(lines)),
            ScriptReader::read_entry,
        );
    }

    /// The entries of a script that run on this scenario's workstation, with their numbers.
    fn entries_for_here<'l>(&self, lines: &'l [String]) -> Vec<(usize, &'l String)> {
        let here = self.scenario.own_host().map(|host| host.name.as_str());
        let mut place = None;
        let mut found = Vec::new();

        for (number, line) in lines.iter().enumerate() {
            let login = host::login_in(line).filter(|name| self.scenario.is_host_name(name));
            if place.is_none() && login.is_some() {
                place = login;
                continue;
            }

            if place == here {
                found.push((number, line));
            }
            if line.trim() == "exit" {
                place = None;
            }
        }
        found
    }

    fn entries(
        &mut self,
        lines: Vec<PlacedEntry<'_>>,
        read: fn(&mut ScriptReader, &str) -> Result<Command, CommandError>,
    ) {
        let mut reader = ScriptReader::of(self.scenario);
        let mut state = ScriptState {
            files: self.scenario.files().clone(),
            kubeconfig: Arc::new(self.scenario.spec().cluster.kubeconfig()),
            is_known: !self.gaps.touch_any(&["files", "cluster"]) && !self.has_gap_in_host(),
        };

        for PlacedEntry { pointer, line } in lines {
            match read(&mut reader, line) {
                Ok(command) => self.command(&pointer, command, &mut state),
                Err(error) => self.unreadable(&pointer, line, error),
            }
        }
    }

    fn unreadable(&mut self, at: &str, text: &str, error: CommandError) {
        // The option may be one that could not be read.
        if text.trim().starts_with("answer ") && self.gaps.touch("/spec/steps") {
            return;
        }

        let has_lines = text.trim().contains('\n');
        self.error(at, error.message, has_lines.then(|| format!("in its line {}", error.line)));
    }

    fn command(&mut self, at: &str, command: Command, state: &mut ScriptState) {
        match command {
            Command::Kubectl(line) => {
                // Pods have no names before there is a cluster, and any name will do for the
                // syntax.
                let line = expand_pods(&line, |_| Ok("pod".to_owned())).expect("it has been read");
                if state.is_known {
                    self.kubectl(at, &line, &state.files, &mut state.kubeconfig);
                } else {
                    self.verb_and_flags(at, &line);
                }
            }
            Command::Write { name, text } => drop(state.files.insert(name, text)),
            Command::Fault(fault) => self.fault(at, &fault),
            Command::Shell(text) => {
                state.is_known = false;
                self.shell(at, &text);
            }
            _ => {}
        }
    }

    fn shell(&mut self, at: &str, text: &str) {
        for call in calls_in(text) {
            match (call.name(), call.arguments()) {
                (Some("fault"), Some(words))
                    if let Ok(fault) = fault_syntax::parse(&words.join(" ")) =>
                {
                    self.fault(at, &fault)
                }
                _ => {
                    if let Some(message) = typo_in_call(&call.words) {
                        self.error(at, message, None);
                    }
                }
            }
        }
    }

    /// Checks a kubectl line whose files, input and kubeconfig are not known.
    fn verb_and_flags(&mut self, at: &str, line: &str) {
        if let Some(message) = typo_in(line) {
            self.error(at, message, None);
        }
    }

    fn kubectl(
        &mut self,
        at: &str,
        line: &str,
        files: &BTreeMap<String, String>,
        kubeconfig: &mut Arc<Kubeconfig>,
    ) {
        let Some(error) = refusal(line, files, kubeconfig) else { return };
        if self.names_download(line) {
            self.verb_and_flags(at, line);
        } else {
            self.error(at, format!("kubectl {line}: {error}"), None);
        }
    }

    /// Whether a line has an address that answers once there is a cluster.
    fn names_download(&self, line: &str) -> bool {
        let cluster = &self.scenario.spec().cluster;
        line.split([' ', '"', '\'']).any(|word| {
            let flag = word.split_once('=').filter(|_| word.starts_with('-'));
            let address = flag.map_or(word, |(_, value)| value);
            // `-k` takes an address without its scheme.
            cluster.serves(address) || cluster.serves(&format!("https://{address}"))
        })
    }

    fn fault(&mut self, at: &str, fault: &Fault) {
        if self.gaps.touch("/spec/cluster") || self.gaps.touch(at) || self.has_gap_in_host() {
            return;
        }

        let machines = self.machines();
        for name in fault.machines().iter().filter(|name| !name.starts_with(Fault::NODE_OF_POD)) {
            if !machines.contains(name) {
                let hint =
                    finding::suggestion(name, &machines) + " (`pod/NAME` is the node of a Pod)";
                self.error(at, format!("there is no machine \"{name}\""), hint);
            }
        }
    }
}

/// What kubectl says of a verb or a flag that it does not have; `None` for other programs. A word
/// that is `None` is known only when the script runs.
pub(crate) fn kubectl_typo(words: &[Option<&str>]) -> Option<String> {
    let [Some("kubectl" | "k"), arguments @ ..] = words else { return None };
    let arguments = arguments.iter().map(|word| word.map_or(UNKNOWN_WORD.into(), quoted));
    typo_in(&arguments.collect::<Vec<String>>().join(" "))
}

/// Like [`kubectl_typo`], also behind a program such as `sudo`.
pub(super) fn typo_in_call(words: &[Option<String>]) -> Option<String> {
    let words: Vec<_> = words.iter().map(Option::as_deref).collect();
    layers(&words).find_map(kubectl_typo)
}

fn typo_in(line: &str) -> Option<String> {
    let error = refusal(line, &BTreeMap::new(), &mut Defaults::admin().kubeconfig)?;
    let typos = ["unknown command", "unknown flag", "unknown shorthand flag"];
    // After a flag, an unknown verb is taken for a plugin, and the error does not name it.
    let is_typo = if error.contains("flags cannot be placed") {
        !line.contains(UNKNOWN_WORD)
    } else {
        typos.iter().any(|typo| error.contains(typo)) && !error.contains(UNKNOWN_WORD)
    };
    is_typo.then(|| format!("kubectl {}: {error}", line.replace(UNKNOWN_WORD, "…")))
}

/// Runs a kubectl line without a cluster; returns its error if it fails before its first request.
fn refusal(
    line: &str,
    files: &BTreeMap<String, String>,
    kubeconfig: &mut Arc<Kubeconfig>,
) -> Option<String> {
    // These are programs of the workstation, with options of their own.
    if podlab_kubectl::words::is_ssh(line) {
        return None;
    }

    let files = files.iter().map(|(name, text)| (name.clone(), Arc::from(text.as_str()))).collect();
    let defaults = Defaults { kubeconfig: Arc::clone(kubeconfig), ..Defaults::admin() };
    let mut invocation =
        Invocation::new(line, Workspace { files, ..Workspace::default() }, defaults);
    let steps = invocation.start(SimTime::ZERO);
    // `kubectl config` changes what the later lines of the script may name.
    if let Some(Step::Kubeconfig(changed)) = steps.first() {
        *kubeconfig = Arc::clone(changed);
    }
    if !steps.iter().any(|step| matches!(step, Step::Exit { code } if *code != 0)) {
        return None;
    }

    let printed = steps.iter().filter_map(|step| match step {
        Step::Output { text, .. } => text.lines().next(),
        _ => None,
    });
    Some(printed.collect::<Vec<_>>().join(" "))
}
