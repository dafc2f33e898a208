//! Shell state: variables, functions, options, traps and jobs.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use podlab_engine::SimTime;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::container::Environment;
use podlab_machine::kernel::environment;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::signal::Signal;

use super::arithmetic::Variables;
use super::ast::Function;
use super::bash_state::BashState;
use super::positional::Positional;

/// An array subscript.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subscript {
    /// `a[3]`
    Index(i64),
    /// `a[name]`, after `declare -A a`.
    Name(Arc<str>),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Variable {
    /// Its value; `None` when it was only declared.
    pub value: Option<Arc<str>>,
    /// Set for arrays.
    pub elements: Option<Arc<BTreeMap<Subscript, Arc<str>>>>,
    pub is_associative: bool,
    pub is_exported: bool,
    pub is_readonly: bool,
}

/// The options of `set`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// `-e`
    pub errexit: bool,
    /// `-u`
    pub nounset: bool,
    /// `-x`
    pub xtrace: bool,
    /// `-f`
    pub noglob: bool,
    /// `-a`
    pub allexport: bool,
    /// `-v`
    pub verbose: bool,
    /// `-n`
    pub noexec: bool,
    /// `-C`
    pub noclobber: bool,
    /// `-m`
    pub monitor: bool,
    /// `-b`
    pub notify: bool,
    /// `-o pipefail`
    pub pipefail: bool,
}

/// Options by letter and name, in the order in which dash and busybox list them.
pub(crate) const OPTIONS: [(char, &str); 10] = [
    ('e', "errexit"),
    ('f', "noglob"),
    ('m', "monitor"),
    ('n', "noexec"),
    ('x', "xtrace"),
    ('v', "verbose"),
    ('C', "noclobber"),
    ('a', "allexport"),
    ('b', "notify"),
    ('u', "nounset"),
];

/// Options that bash accepts and that have no effect here.
const BASH_NO_OPS: &str = "h B E T H P p k t errtrace functrace hashall posix history braceexpand \
    physical emacs vi ignoreeof";
/// The same for dash and busybox.
const ASH_NO_OPS: &str = "I i l V E ignoreeof emacs vi nolog debug";

impl Options {
    /// `$-`. Order and extra letters depend on the dialect.
    #[must_use]
    pub(crate) fn flags(self, dialect: Dialect, is_command: bool) -> String {
        let order = if dialect == Dialect::Bash { "abefmnuvxC" } else { "ubaCvxnmfe" };
        let on = order.chars().filter(|letter| {
            self.clone().option(&letter.to_string()).is_some_and(|option| *option)
        });
        let mut flags: String = on.collect();
        match dialect {
            Dialect::Dash => {}
            Dialect::Ash if is_command => {
                let at = flags.find(['x', 'n', 'm', 'f', 'e']).unwrap_or(flags.len());
                flags.insert(at, 'c');
            }
            Dialect::Ash => {}
            Dialect::Bash => {
                // bash always has `h` and `B` on, each in its alphabetical place.
                let hashes = flags.find(|c| c > 'h').unwrap_or(flags.len());
                let hashes = flags.find('C').map_or(hashes, |capital| hashes.min(capital));
                flags.insert(hashes, 'h');
                let capital = flags.find('C').unwrap_or(flags.len());
                flags.insert(capital, 'B');
                flags.push_str(if is_command { "c" } else { "" });
            }
        }
        flags
    }

    /// Looks an option up by letter or name.
    pub(crate) fn option(&mut self, name: &str) -> Option<&mut bool> {
        Some(match name {
            "e" | "errexit" => &mut self.errexit,
            "u" | "nounset" => &mut self.nounset,
            "x" | "xtrace" => &mut self.xtrace,
            "f" | "noglob" => &mut self.noglob,
            "a" | "allexport" => &mut self.allexport,
            "v" | "verbose" => &mut self.verbose,
            "n" | "noexec" => &mut self.noexec,
            "C" | "noclobber" => &mut self.noclobber,
            "m" | "monitor" => &mut self.monitor,
            "b" | "notify" => &mut self.notify,
            "pipefail" => &mut self.pipefail,
            _ => return None,
        })
    }

    /// Returns `false` if the dialect has no such option.
    pub(crate) fn set_option(&mut self, name: &str, on: bool, dialect: Dialect) -> bool {
        let no_ops = match dialect {
            Dialect::Bash => BASH_NO_OPS,
            Dialect::Dash | Dialect::Ash => ASH_NO_OPS,
        };
        match self.option(name) {
            // dash 0.5.12 has no pipefail.
            Some(_) if name == "pipefail" && dialect == Dialect::Dash => false,
            Some(option) => {
                *option = on;
                true
            }
            None => no_ops.split(' ').any(|no_op| no_op == name),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TrapCondition {
    Exit,
    /// A command that fails.
    Err,
    Signal(Signal),
}

/// A command in the background.
#[derive(Clone, Debug, PartialEq)]
pub struct Job {
    pub host: HostPid,
    /// As in `$!`.
    pub pid: u32,
    /// Its exit status, once it has ended and the shell knows.
    pub status: Option<i32>,
    /// The signal that ended it.
    pub signal: Option<Signal>,
    /// What it runs, as written.
    pub command: Arc<str>,
    /// Its number, as `%1` names it.
    pub number: usize,
    /// Whether `wait` has returned its status.
    pub is_waited: bool,
}

/// The state of a shell. What is large is behind an `Arc`, so that a subshell copies little.
#[derive(Clone, Debug)]
pub struct State {
    pub dialect: Dialect,
    pub(crate) bash: BashState,
    /// `$0`
    pub name: Arc<str>,
    /// `$$`: the PID of the top-level shell, in subshells too.
    pub pid: u32,
    /// `$1`…
    pub positional: Positional,
    /// `$?`
    pub status: i32,
    /// `$!`
    pub last_background: Option<u32>,
    pub options: Options,
    /// Change exported variables through [`State::variable_mut`], which invalidates `cached_env`.
    pub variables: Arc<BTreeMap<String, Variable>>,
    /// The cached result of [`State::environment`].
    pub(super) cached_env: Option<Environment>,
    pub functions: Arc<BTreeMap<Arc<str>, Arc<Function>>>,
    /// Actions by condition; an empty action ignores.
    pub traps: BTreeMap<TrapCondition, Arc<str>>,
    pub jobs: Vec<Job>,
    /// Whether it prints prompts and returns to them on Ctrl-C.
    pub is_interactive: bool,
    /// Line of the command under way, for messages.
    pub line: usize,
    /// The file that `.` is reading.
    pub source: Option<Arc<str>>,
    /// Whether the script came with `-c`.
    pub is_command: bool,
    pub subshell_depth: usize,
    /// Nesting of command substitutions, which bash's `set -x` shows.
    pub substitution_depth: usize,
    /// The state of `$RANDOM`.
    pub random: u32,
    /// When it began, for `$SECONDS`.
    pub started_at: SimTime,
    /// The exit statuses of the last pipeline.
    pub pipe_status: Arc<[i32]>,
    pub aliases: Arc<BTreeMap<String, String>>,
    /// The position of `getopts` within an argument such as `-abc`.
    pub getopts_offset: usize,
    /// Bytes assigned to variables since the last memory check.
    pub bytes_written: usize,
    /// Bytes processed by expansions and not yet charged as CPU time.
    pub effort: usize,
    /// What `ulimit` has set, by letter.
    pub limits: Arc<BTreeMap<char, String>>,
}

/// The elements of every array that is only declared. An assignment gives it its own.
static UNASSIGNED: LazyLock<Arc<BTreeMap<Subscript, Arc<str>>>> = LazyLock::new(Arc::default);

impl Variable {
    /// `declare -a name`: a value becomes the first element.
    pub(crate) fn make_array(&mut self) {
        self.elements = Some(match self.value.take() {
            Some(value) => Arc::new(BTreeMap::from([(self.first_subscript(), value)])),
            None => Arc::clone(&UNASSIGNED),
        });
    }

    /// Whether it is an array to which something was assigned, if only `()`.
    pub(crate) fn has_assigned_elements(&self) -> bool {
        self.elements.as_ref().is_some_and(|elements| !Arc::ptr_eq(elements, &UNASSIGNED))
    }

    /// The element that an array's name stands for without a subscript.
    pub(crate) fn first_subscript(&self) -> Subscript {
        if self.is_associative { Subscript::Name("0".into()) } else { Subscript::Index(0) }
    }

    fn bytes(&self) -> usize {
        let elements = self.elements.iter().flat_map(|elements| elements.values());
        self.value.iter().chain(elements).map(|text| text.len()).sum()
    }

    #[must_use]
    pub fn text(&self) -> Option<&Arc<str>> {
        self.value.as_ref()
    }
}

impl Variables for State {
    fn get(&self, name: &str) -> String {
        let value = self.value(name).map(|value| value.to_string());
        value.or_else(|| self.seconds().filter(|_| name == "SECONDS")).unwrap_or_default()
    }

    fn set(&mut self, name: &str, value: i64) {
        Self::set(self, name, &value.to_string());
    }

    fn draw(&mut self, name: &str) -> String {
        if name == "RANDOM" && self.dialect != Dialect::Dash && self.value(name).is_none() {
            return self.next_random().to_string();
        }
        self.get(name)
    }

    fn has_named_elements(&self, name: &str) -> bool {
        self.is_associative(name)
    }

    fn get_element(&mut self, name: &str, key: &str) -> String {
        self.place_value(&format!("{name}[{key}]")).map(|it| it.to_string()).unwrap_or_default()
    }

    fn set_element(&mut self, name: &str, key: &str, value: i64) {
        self.set_place(&format!("{name}[{key}]"), &value.to_string());
    }
}

impl State {
    /// A variable, or the one that it refers to.
    pub(crate) fn variable(&self, name: &str) -> Option<&Variable> {
        self.variables.get(self.referent(name).as_deref().unwrap_or(name))
    }

    /// The value of a variable; that of a list is its first element.
    #[must_use]
    pub fn value(&self, name: &str) -> Option<Arc<str>> {
        let variable = self.variable(name)?;
        match &variable.elements {
            Some(elements) => elements.get(&variable.first_subscript()).cloned(),
            None => variable.value.clone(),
        }
    }

    /// A scalar counts as element 0.
    pub(crate) fn element(&self, name: &str, subscript: &Subscript) -> Option<Arc<str>> {
        let variable = self.variable(name)?;
        match &variable.elements {
            Some(elements) => elements.get(subscript).cloned(),
            None => variable.value.clone().filter(|_| *subscript == Subscript::Index(0)),
        }
    }

    /// `$SECONDS`, which only bash has.
    pub(crate) fn seconds(&self) -> Option<String> {
        let passed = i64::try_from(self.bash.now.since(self.started_at).as_secs()).ok()?;
        let seconds = self.bash.assigned_seconds.saturating_add(passed);
        (self.dialect == Dialect::Bash).then(|| seconds.to_string())
    }

    /// Makes the status of a command outside a pipeline the whole of `PIPESTATUS`.
    pub(crate) fn note_lone_status(&mut self, status: i32) {
        if *self.pipe_status != [status] {
            self.pipe_status = Arc::new([status]);
        }
    }

    /// Notes the statuses of a pipeline's members, and returns its own.
    pub(crate) fn pipeline_status(&mut self, statuses: Vec<i32>) -> i32 {
        let last = statuses.last().copied().unwrap_or(0);
        // With `pipefail`, the last member that failed decides.
        let failed = statuses.iter().rev().find(|status| **status != 0).copied();
        self.pipe_status = statuses.into();
        if self.options.pipefail { failed.unwrap_or(0) } else { last }
    }

    #[must_use]
    pub(crate) fn is_readonly(&self, name: &str) -> bool {
        self.variables.get(name).is_some_and(|variable| variable.is_readonly)
    }

    /// Creates the variable if it is missing. Ignores the read-only flag.
    pub(crate) fn variable_mut(&mut self, name: &str) -> &mut Variable {
        self.cached_env = None;
        self.entry(name)
    }

    /// Like [`Self::variable_mut`], for a change that the environment does not see.
    fn entry(&mut self, name: &str) -> &mut Variable {
        Arc::make_mut(&mut self.variables).entry(name.to_owned()).or_default()
    }

    /// Like [`Self::variable_mut`], but `None` for a read-only variable.
    pub(crate) fn writable(&mut self, name: &str) -> Option<&mut Variable> {
        let exports = self.options.allexport;
        let variable = self.variable_mut(name);
        variable.is_exported |= exports;
        (!variable.is_readonly).then_some(variable)
    }

    /// Gives a variable a value; `false` when it is read-only.
    pub fn set(&mut self, name: &str, value: &str) -> bool {
        let referent = self.referent(name);
        let name = referent.as_deref().unwrap_or(name);
        let converted = self.converted(name, value);
        let value = converted.as_deref().unwrap_or(value);

        self.bytes_written += value.len();
        match name {
            // Assigning it starts `getopts` afresh.
            "OPTIND" => self.getopts_offset = 0,
            "RANDOM" if self.dialect == Dialect::Bash => {
                self.random = value.parse().unwrap_or(0);
                return true;
            }
            "SECONDS" if self.dialect == Dialect::Bash => {
                self.started_at = self.bash.now;
                self.bash.assigned_seconds = value.parse().unwrap_or(0);
                return true;
            }
            _ => {}
        }

        // Only a change of an exported variable invalidates the cached environment.
        let is_inherited = self.options.allexport
            || self.variables.get(name).is_some_and(|variable| variable.is_exported);
        let variable = if is_inherited { self.writable(name) } else { Some(self.entry(name)) };
        let Some(variable) = variable.filter(|variable| !variable.is_readonly) else {
            return false;
        };

        let first = variable.first_subscript();
        match &mut variable.elements {
            // Assigning to an array without a subscript sets its element 0.
            Some(elements) => drop(Arc::make_mut(elements).insert(first, value.into())),
            None => variable.value = Some(value.into()),
        }
        true
    }

    /// Bytes in all variables, parameters and aliases.
    #[must_use]
    pub fn bytes(&self) -> usize {
        let values = self.variables.values().map(Variable::bytes);
        let positional = self.positional.iter().map(|word| word.len() + 24);
        let aliases = self.aliases.iter().map(|(name, value)| name.len() + value.len());
        values.chain(positional).chain(aliases).sum()
    }

    /// An array's elements with their subscripts; a scalar counts as one element.
    #[must_use]
    pub(crate) fn elements(&self, name: &str) -> Vec<(Subscript, Arc<str>)> {
        let Some(variable) = self.variable(name) else { return Vec::new() };
        match &variable.elements {
            Some(_) => variable
                .listed_elements()
                .into_iter()
                .map(|(subscript, value)| (subscript.clone(), Arc::clone(value)))
                .collect(),
            None => variable
                .value
                .iter()
                .map(|value| (Subscript::Index(0), Arc::clone(value)))
                .collect(),
        }
    }

    /// Puts a variable back as it was.
    pub(crate) fn restore(&mut self, name: &str, variable: Option<Variable>) {
        self.cached_env = None;
        let variables = Arc::make_mut(&mut self.variables);
        match variable {
            Some(variable) => drop(variables.insert(name.to_owned(), variable)),
            None => drop(variables.remove(name)),
        }
    }

    /// The variables that commands inherit.
    #[must_use]
    pub fn environment(&mut self) -> Environment {
        let functions =
            if self.cached_env.is_none() { self.function_variables() } else { Vec::new() };
        let exported = self.variables.iter().filter(|(_, variable)| variable.is_exported);
        let env = self.cached_env.get_or_insert_with(|| {
            let mut env = BTreeMap::new();
            // A variable that is exported but has no value is not passed on.
            for (name, variable) in exported {
                if let Some(value) = &variable.value {
                    env.insert(name.clone(), value.to_string());
                }
            }
            env.extend(functions);
            Arc::new(environment::Variables::Own(env))
        });
        Arc::clone(env)
    }

    /// Adds the dialect's prefix: `sh: 1: …`, `bash: line 1: …`, `sh: …`.
    #[must_use]
    pub(crate) fn format_error(&self, text: &str) -> String {
        let name = &self.name;
        let line = self.line;
        match (self.dialect, &self.source) {
            (Dialect::Dash, Some(file)) => format!("{name}: {line}: {file}: {text}\n"),
            (Dialect::Dash, None) => format!("{name}: {line}: {text}\n"),
            (Dialect::Bash, None) if self.is_interactive => format!("{name}: {text}\n"),
            (Dialect::Bash, Some(file)) => format!("{file}: line {line}: {text}\n"),
            (Dialect::Bash, None) => format!("{name}: line {line}: {text}\n"),
            (Dialect::Ash, Some(file)) => format!("{name}: {file}: line {line}: {text}\n"),
            (Dialect::Ash, None) => format!("{name}: {text}\n"),
        }
    }

    /// For builtins busybox adds a line number, which is always 0 with `-c`.
    #[must_use]
    pub(crate) fn format_builtin_error(&self, builtin: &str, text: &str) -> String {
        match (self.dialect, &self.source) {
            (Dialect::Dash, _) => format!("{}: {}: {builtin}: {text}\n", self.name, self.line),
            (Dialect::Ash, _) => {
                let line = if self.is_command { 0 } else { self.line };
                format!("{}: {builtin}: line {line}: {text}\n", self.name)
            }
            (Dialect::Bash, _) => self.format_error(&format!("{builtin}: {text}")),
        }
    }

    /// Picks the wording of this shell's dialect.
    #[must_use]
    pub(crate) fn by_dialect<'w>(&self, dash: &'w str, bash: &'w str, ash: &'w str) -> &'w str {
        match self.dialect {
            Dialect::Dash => dash,
            Dialect::Bash => bash,
            Dialect::Ash => ash,
        }
    }
}
