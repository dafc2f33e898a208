//! A line of kubectl as its verb, its flags and its operands, even if kubectl cannot read it.

use podlab_kubectl::commands::{children, is_name};
use podlab_kubectl::complete;

use super::line::CommandLine;

/// The global flags that learners use, as completion writes them: with `=` if they take a value.
const GLOBAL_FLAGS: [&str; 4] = ["--namespace=", "--context=", "--kubeconfig=", "--user="];

pub(super) struct Call {
    pub(super) line: CommandLine,
    /// `get` or `rollout status`; empty if kubectl has no such verb.
    pub(super) verb: String,
    /// The numbers of the words that are neither the program, the verb nor of a flag.
    pub(super) operands: Vec<usize>,
    pub(super) flags: Vec<Flag>,
    /// The number of words before `--`.
    pub(super) end: usize,
    known: Vec<String>,
}

pub(super) struct Flag {
    pub(super) index: usize,
    /// With its dashes.
    pub(super) name: String,
    pub(super) value: Option<FlagValue>,
}

pub(super) struct FlagValue {
    /// The number of the word that ends with it.
    pub(super) index: usize,
    pub(super) text: String,
}

impl Call {
    /// `None` for another program. The shell lets a line begin with the verb.
    pub(super) fn of(line: CommandLine) -> Option<Self> {
        // Variables such as `KUBE_EDITOR=nano` may stand before the program.
        let program = line.words.iter().position(|word| !word.contains('='))?;
        let start = match line.words[program].as_str() {
            "kubectl" | "k" => program + 1,
            verb if is_name(verb) => program,
            _ => return None,
        };

        let end = line.words.iter().position(|it| it == "--").unwrap_or(line.words.len());
        let known = GLOBAL_FLAGS.map(String::from).to_vec();
        let mut call =
            Self { line, verb: String::new(), operands: Vec::new(), flags: Vec::new(), end, known };
        let mut index = start;
        while index < end {
            index += call.read(index);
        }
        Some(call)
    }

    /// Returns how many words it has read.
    fn read(&mut self, index: usize) -> usize {
        let word = self.line.words[index].clone();
        if !word.starts_with('-') {
            let full = match word.as_str() {
                "deploy" => "deployment",
                "svc" => "service",
                other => other,
            };
            let is_verb = match self.verb.as_str() {
                "" => is_name(full),
                verb => children(verb).any(|it| it == full),
            };
            if is_verb && self.operands.is_empty() {
                self.verb = format!("{} {full}", self.verb).trim_start().to_owned();
                let begun = format!("{} --", self.verb);
                self.known.truncate(GLOBAL_FLAGS.len());
                self.known.extend(complete(&begun, begun.len(), "", &|_, _| Vec::new()));
            } else {
                self.operands.push(index);
            }
            return 1;
        }

        let (name, value) = match word.split_once('=') {
            Some((name, text)) => (name, Some(FlagValue { index, text: text.to_owned() })),
            None => {
                let next =
                    self.line.words[..self.end].get(index + 1).filter(|_| self.takes_value(&word));
                (&*word, next.map(|text| FlagValue { index: index + 1, text: text.clone() }))
            }
        };
        let count = value.as_ref().map_or(1, |value| value.index - index + 1);
        self.flags.push(Flag { index, name: name.to_owned(), value });
        count
    }

    fn takes_value(&self, flag: &str) -> bool {
        match flag {
            "-n" | "-o" | "-l" | "-c" | "-k" | "-L" | "-e" => true,
            "-f" | "-p" => self.verb != "logs",
            _ => self.known.contains(&format!("{flag}=")),
        }
    }

    /// Those of the verb, without their dashes.
    pub(super) fn long_flags(&self) -> impl Iterator<Item = &str> {
        self.known.iter().map(|it| it.trim_start_matches('-').trim_end_matches('='))
    }

    pub(super) fn knows(&self, long: &str) -> bool {
        self.long_flags().any(|it| it == long)
    }

    pub(super) fn value(&self, names: &[&str]) -> Option<&FlagValue> {
        self.flags.iter().rfind(|flag| names.contains(&flag.name.as_str()))?.value.as_ref()
    }

    pub(super) fn namespace(&self) -> Option<&FlagValue> {
        self.value(&["-n", "--namespace"])
    }

    /// The number of its word, and the word.
    pub(super) fn operand(&self, position: usize) -> Option<(usize, &str)> {
        self.operands.get(position).map(|&index| (index, self.line.words[index].as_str()))
    }

    pub(super) fn with_value(&self, value: &FlagValue, new: &str) -> String {
        self.line.replacing_end(value.index, &value.text, new)
    }

    pub(super) fn in_namespace(&self, namespace: &str) -> String {
        let last = self.end - 1;
        match self.namespace() {
            Some(value) => self.with_value(value, namespace),
            None => self.line.replacing(last, &format!("{} -n {namespace}", self.line.typed(last))),
        }
    }
}
