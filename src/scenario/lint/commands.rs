//! Checks the commands of solutions, wrong answers and the timeline: their syntax, and the names of
//! nodes.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::command::{Command, expand_pods};
use podlab_cluster::Fault;
use podlab_engine::SimTime;
use podlab_kubectl::kubeconfig::Kubeconfig;
use podlab_kubectl::{Defaults, Invocation, Step, Workspace};

use super::{Lint, finding};

impl Lint<'_> {
    pub(super) fn commands(&mut self) {
        let scenario = self.scenario;
        let spec = scenario.spec();
        for (index, solution) in spec.solutions.iter().enumerate() {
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
            for (number, line) in entry.run.iter().enumerate() {
                if matches!(Command::parse(line), Ok(Command::Wait(_) | Command::Fault(_))) {
                    let hint = "add another entry with its own `at:` or `fault:`".to_owned();
                    self.error(
                        &format!("{at}/run/{number}"),
                        "a timeline runs only kubectl commands",
                        hint,
                    );
                    continue;
                }
                let line = line.trim().strip_prefix("kubectl ").unwrap_or(line);
                self.kubectl(
                    &format!("{at}/run/{number}"),
                    line,
                    scenario.files(),
                    &mut Defaults::admin().kubeconfig,
                );
            }
        }
    }

    fn script(&mut self, at: &str, lines: &[String]) {
        if lines.is_empty() {
            self.error(&format!("{at}/run"), "there is no command", None);
        }

        let mut files = self.scenario.files().clone();
        let mut kubeconfig = Arc::new(self.scenario.spec().cluster.kubeconfig());
        for (number, line) in lines.iter().enumerate() {
            let pointer = format!("{at}/run/{number}");
            match Command::parse(line) {
                Err(message) => self.error(&pointer, message, None),
                // Pods have no names before there is a cluster, and any name will do for the
                // syntax.
                Ok(Command::Kubectl(line)) => match expand_pods(&line, |_| Ok("pod".to_owned())) {
                    Ok(line) => self.kubectl(&pointer, &line, &files, &mut kubeconfig),
                    Err(message) => self.error(&pointer, message, None),
                },
                Ok(Command::Write { name, text }) => {
                    files.insert(name, text);
                }
                Ok(Command::Fault(fault)) => self.fault(&pointer, &fault),
                Ok(_) => {}
            }
        }
    }

    /// Parses a kubectl line without a cluster: it is wrong if kubectl exits before its first
    /// request.
    fn kubectl(
        &mut self,
        at: &str,
        line: &str,
        files: &BTreeMap<String, String>,
        kubeconfig: &mut Arc<Kubeconfig>,
    ) {
        let files =
            files.iter().map(|(name, text)| (name.clone(), Arc::from(text.as_str()))).collect();
        let defaults = Defaults { kubeconfig: Arc::clone(kubeconfig), ..Defaults::admin() };
        let mut invocation =
            Invocation::new(line, Workspace { files, ..Workspace::default() }, defaults);
        let steps = invocation.start(SimTime::ZERO);
        // `kubectl config` changes what the later lines of the script may name.
        if let Some(Step::Kubeconfig(changed)) = steps.first() {
            *kubeconfig = Arc::clone(changed);
        }
        if !steps.iter().any(|step| matches!(step, Step::Exit { code } if *code != 0)) {
            return;
        }

        let printed = steps.iter().filter_map(|step| match step {
            Step::Output { text, .. } => text.lines().next(),
            _ => None,
        });
        let printed = printed.collect::<Vec<_>>().join(" ");
        self.error(at, format!("kubectl {line}: {printed}"), None);
    }

    fn fault(&mut self, at: &str, fault: &Fault) {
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
