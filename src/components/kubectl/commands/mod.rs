//! The command table, and dispatch of a command line.
//!
//! Source: `kubectl/pkg/cmd/cmd.go`; unknown commands are reported as cobra reports them.

use std::fmt::Display;
use std::sync::{LazyLock, OnceLock};

use podlab_engine::{Sort, SortedMap};
use podlab_model::suggest::levenshtein;

use super::cmd::record::RecordFlag;
use super::cmd::{complete, plugin};
use super::failure::Failure;
use super::flags::{self, FlagSet, FlagSpec, Name, Parsed};
use super::output::DryRunFlag;
use super::session::Session;
use super::words;

pub(crate) mod config_table;
mod create_table;
pub(crate) mod global;
pub(crate) mod help;
pub(crate) mod manual;
mod other_table;
pub(crate) mod real_flags;
mod table;

use global::GlobalFlags;

/// A row of the command table.
pub(crate) struct CommandSpec {
    /// For example `get` or `rollout status`.
    pub(crate) path: &'static str,
    /// Aliases of the last word of the path.
    pub(crate) aliases: &'static [&'static str],
    /// One-line description.
    pub(crate) short: &'static str,
    /// Synopsis of the arguments.
    pub(crate) usage: &'static str,
    /// The flags of its struct; see [`Self::own_flags`].
    pub(crate) flags: fn() -> Vec<FlagSpec>,
    pub(crate) run: fn(&mut Session<'_>, &Parsed) -> Result<(), Failure>,
}

impl CommandSpec {
    /// The flags that its help lists, without the global ones.
    pub(crate) fn own_flags(&self) -> Vec<FlagSpec> {
        // A command asks for them again with every response that it gets.
        static KNOWN: LazyLock<SortedMap<&str, OnceLock<Vec<FlagSpec>>>> = LazyLock::new(|| {
            all_commands().map(|command| (command.path, OnceLock::new())).collect()
        });

        let specs = KNOWN[self.path].get_or_init(|| {
            let mut specs = (self.flags)();
            real_flags::retain_real(self.path, &mut specs);
            specs
        });
        specs.clone()
    }

    /// Its own flags come first, and so hide global ones of the same name.
    fn parse_flags(&self, words: &[String]) -> Result<Parsed, Failure> {
        let mut declared = self.own_flags();
        GlobalFlags::declare_all(&mut declared);

        flags::parse(self.path, &declared, words).or_else(|_| {
            let mut all = declared.clone();
            let real = real_flags::of(self.path);

            // No help lists `--record`, and it is carried out alike for all commands that have it.
            let mut record = RecordFlag::specs();
            record.retain(|spec| real.iter().any(|real| real.name == spec.name));
            declared.extend(&record);
            all.extend(record);
            all.extend(real);
            let flags = flags::parse(self.path, &all, words)?;

            let is_lacking = |name: &Name| declared.iter().all(|spec| spec.name != *name);
            let mut lacking = flags.given.iter().map(|flag| flag.name).filter(is_lacking);
            if let Some(name) = lacking.find(|name| !real_flags::is_harmless(*name)) {
                return Err(Failure::not_modelled(&format!("kubectl {} --{name}", self.path)));
            }
            Ok(flags)
        })
    }

    /// Whether `words` begin with the path. Its last word may be an alias, and so may that of
    /// the group `create service`, which has no row of its own.
    fn is_named_by(&self, words: &[String]) -> bool {
        // Every command line asks this of every row, several times, so it must not allocate.
        let mut words = words.iter();
        let mut parts = self.path.split(' ').peekable();
        while let Some(part) = parts.next() {
            let Some(word) = words.next() else { return false };
            let is_group_alias = part == "service" && word == "svc";
            let is_alias = self.aliases.contains(&word.as_str()) && parts.peek().is_none();
            if part != word && !is_alias && !is_group_alias {
                return false;
            }
        }
        true
    }
}

/// A row of the table: path, aliases, description, usage, the struct of the flags, the function.
macro_rules! command {
    ($path:literal, $aliases:expr, $short:literal, $usage:literal, $flags:ty, $run:path) => {
        CommandSpec {
            path: $path,
            aliases: &$aliases,
            short: $short,
            usage: $usage,
            flags: <$flags>::specs,
            run: |session, parsed| $run(session, &<$flags>::from_parsed(parsed)),
        }
    };
}

use command;

/// All runnable commands, in the order of `kubectl --help`.
pub(crate) fn all_commands() -> impl Iterator<Item = &'static CommandSpec> {
    let tables =
        [create_table::COMMANDS, table::COMMANDS, config_table::COMMANDS, other_table::COMMANDS];
    tables.into_iter().flatten()
}

/// Commands of kubectl that podlab does not have.
const NOT_MODELLED: &[&str] = &["alpha", "kuberc"];

/// The verbs whose field manager is `kubectl-VERB`. Source: their calls of `AddFieldManagerFlagVar`.
const NAMED_MANAGERS: &[&str] = &[
    "annotate",
    "autoscale",
    "edit",
    "expose",
    "label",
    "patch",
    "replace",
    "rollout",
    "run",
    "set",
    "taint",
];

/// Words of other programs, and the commands that are suggested for them. Source: `SuggestFor`.
const SYNONYMS: [(&str, &str); 6] = [
    ("inspect", "describe"),
    ("list", "get"),
    ("ls", "get"),
    ("remove", "delete"),
    ("rm", "delete"),
    ("stats", "top"),
];

/// kubectl suggests its commands in the order in which it adds them. The others follow.
const SUGGESTION_ORDER: &str = "create expose run set explain get edit delete rollout scale autoscale \
    certificate cluster-info top cordon uncordon drain taint describe logs attach exec port-forward \
    proxy cp auth debug events diff apply patch replace wait kustomize label annotate completion \
    config plugin version api-versions api-resources";

/// The verbs that print Go structs. See [`Session::prints_structs`].
const STRUCT_PRINTERS: &[&str] =
    &["auth", "autoscale", "create", "events", "expose", "rollout", "run", "set"];

/// Flags with which no command changes anything.
const HARMLESS_FLAGS: &[&str] = &["-h", "--help", "--dry-run=client", "--dry-run=server"];

const READ_ONLY_COMMANDS: &[&str] = &[
    "api-resources",
    "api-versions",
    "cluster-info",
    "completion",
    "describe",
    "diff",
    "events",
    "explain",
    "get",
    "help",
    "kustomize",
    "logs",
    "options",
    "top",
    "version",
    "wait",
];

/// Runs the command that `line` names.
pub fn run(line: &str, session: &mut Session<'_>) -> Result<(), Failure> {
    let words = words::split(line)?;
    if words.first().is_some_and(|word| complete::is_request(word)) {
        return complete::run(session, &words);
    }

    if let Some(file) = &session.defaults().kubeconfig.kuberc {
        session.warn(&format!(
            "podlab: the preferences in {file} are not modelled and have no effect"
        ));
    }

    let (path, rest) = split_command_path(&words);
    let Some(first) = path.first() else {
        flags::parse("", &GlobalFlags::specs(), &rest)?;
        session.out(&help::overview());
        return Ok(());
    };
    if first == "help" {
        flags::parse("help", &GlobalFlags::specs(), &rest)?;
        match path.get(1) {
            Some(topic) if topic != "help" && names().all(|name| name != topic) => {
                let topic = path[1..].join("` `");
                session.err(&format!("Unknown help topic [`{topic}`]\n{}", help::overview()));
            }
            _ => session.out(&help::for_topic(&path[1..])),
        }
        return Ok(());
    }
    if NOT_MODELLED.contains(&first.as_str()) {
        return Err(Failure::not_modelled(&format!("kubectl {first}")));
    }

    let found = find(&path);
    if let [group, name, ..] = &path[..]
        && found.is_none_or(|(_, depth)| depth == 1)
        && real_flags::is_subcommand(group, name)
    {
        return Err(Failure::not_modelled(&format!("kubectl {group} {name}")));
    }

    let Some((command, depth)) = found else {
        let may_be_plugin = names().all(|name| name != first);
        return match may_be_plugin.then(|| plugin::run(session, &words, 0)).transpose()?.flatten() {
            Some(code) => Err(Failure::Exit(code)),
            None => report_unknown_command(session, &path, &rest),
        };
    };

    // `create` is a command, and also has the groups `secret` and `service`.
    if let [_, group, names @ ..] = &path[..]
        && depth == 1
    {
        let group = if group == "svc" { "service" } else { group };
        if children(&format!("{first} {group}")).next().is_some() {
            let path = [&[first.clone(), group.to_owned()][..], names].concat();
            return report_unknown_command(session, &path, &rest);
        }
        // Only `create` lets plugins add subcommands.
        if first == "create"
            && let Some(code) = plugin::run(session, &words, 1)?
        {
            return Err(Failure::Exit(code));
        }
    }

    let words: Vec<String> = path[depth..].iter().cloned().chain(rest).collect();
    match run_command(session, command, &words) {
        // For `diff`, the exit code 1 means that there are differences.
        Err(failure) if command.path == "diff" => match failure {
            Failure::Exit(_) => Err(failure),
            _ => Err(session.fail_with_code(&failure, 2)),
        },
        result => result,
    }
}

fn run_command(
    session: &mut Session<'_>,
    command: &CommandSpec,
    words: &[String],
) -> Result<(), Failure> {
    let flags = command.parse_flags(words)?;

    // A command may have a flag with the name of a global one, such as `create rolebinding --user`.
    let global = GlobalFlags::from_parsed(&flags.without(&command.own_flags()));
    if global.help {
        session.out(&help::for_command(command));
        return Ok(());
    }

    RecordFlag::from_parsed(&flags).apply(session, command.path);
    global::apply(session, &global)?;
    // In the last kubectl that had `rolling-update`, the flag was still a switch.
    if command.path != "rolling-update" {
        DryRunFlag::from_parsed(&flags).warn_if_deprecated(session)?;
    }
    for flag in flags.given.iter().filter(|flag| flag.is_ignored) {
        warn_ignored(session, flag.name);
    }

    let verb = command.path.split(' ').next().unwrap_or_default();
    if NAMED_MANAGERS.contains(&verb) && command.path != "rollout undo" {
        session.set_field_manager(&format!("kubectl-{verb}"));
    }

    // `create -f` prints what it has read, which is a map.
    session.prints_structs = STRUCT_PRINTERS.contains(&verb) && command.path != "create";

    let flags = super::output::with_template_inline(flags, verb == "get", session.workspace())?;
    (command.run)(session, &flags)
}

/// Gives the session the credentials and the namespace of a line that is not run.
pub(crate) fn apply_global_flags(session: &mut Session<'_>, flags: &Parsed) -> Result<(), Failure> {
    global::apply(session, &GlobalFlags::from_parsed(flags))
}

/// Says that a flag has no effect here, although it has one in the real kubectl.
pub(crate) fn warn_ignored(session: &mut Session<'_>, flag: impl Display) {
    session.warn(&format!("podlab: --{flag} is not modelled and has no effect"));
}

/// The command and the flags of a valid line.
pub(crate) fn parse(line: &str) -> Option<(&'static CommandSpec, Parsed)> {
    let words = words::split(line).ok()?;
    match &words[..] {
        // A request for completions stands for the line so far, whose last flag may lack its value.
        [request, finished @ .., _] if complete::is_request(request) => {
            parse_words(finished).or_else(|| parse_words(finished.split_last()?.1))
        }
        words => parse_words(words),
    }
}

fn parse_words(words: &[String]) -> Option<(&'static CommandSpec, Parsed)> {
    let (path, rest) = split_command_path(words);
    let (command, depth) = find(&path)?;
    let flags = command.parse_flags(&[&path[depth..], &rest].concat()).ok()?;
    Some((command, flags))
}

/// Whether the line comes from the Tab key, and not from the user.
#[must_use]
pub fn is_completion(line: &str) -> bool {
    line.trim_start_matches("kubectl ").split(' ').next().is_some_and(complete::is_request)
}

/// Whether the line only looks at the cluster.
#[must_use]
pub fn is_read_only(line: &str) -> bool {
    let (path, rest) = split_command_path(&words::split(line).unwrap_or_default());
    let mut flags = rest.iter().take_while(|word| *word != "--");
    if flags.any(|flag| HARMLESS_FLAGS.contains(&flag.as_str())) {
        return true;
    }

    let path: Vec<&str> = path.iter().map(String::as_str).collect();
    match path[..] {
        [] | ["dcim"] => true,
        ["dcim", "status" | "racks" | "servers" | "repairs" | "help", ..] => true,
        ["rollout", "status" | "history", ..] | ["auth", "can-i" | "whoami", ..] => true,
        [command, ..] => READ_ONLY_COMMANDS.contains(&command),
    }
}

/// Splits into the words before the command's first flag, and the rest, which includes flags that
/// precede the command or its subcommand. Source: `stripFlags` in cobra's `command.go`.
pub(crate) fn split_command_path(words: &[String]) -> (Vec<String>, Vec<String>) {
    let mut path = Vec::new();
    let mut flags = Vec::new();
    let mut words = words.iter();
    while let Some(word) = words.next() {
        if !word.starts_with('-') {
            path.push(word.clone());
            continue;
        }

        flags.push(word.clone());
        if word == "--" || !has_subcommands(&path) {
            flags.extend(words.cloned());
            break;
        }
        if takes_next_word(&path, word) {
            flags.extend(words.next().cloned());
        }
    }

    (path, flags)
}

fn has_subcommands(path: &[String]) -> bool {
    let group: String = path.iter().map(|word| format!("{word} ")).collect();
    let group = if group == "create svc " { "create service " } else { &group };
    all_commands().any(|command| command.path.starts_with(group))
}

/// The subcommand is not known yet, so cobra guesses that any flag but the group's own switches has
/// a value. That is why `kubectl -A get pods` fails.
fn takes_next_word(group: &[String], flag: &str) -> bool {
    if flag.contains('=') {
        return false;
    }

    let mut specs = find(group).map(|(command, _)| command.own_flags()).unwrap_or_default();
    GlobalFlags::declare_all(&mut specs);
    specs.extend(real_flags::of(&group.join(" ")));
    let has_value = |flag: &str| {
        specs.iter().find(|spec| spec.is_spelled(flag)).map(|spec| spec.takes_word_after(flag))
    };
    if flag.starts_with("--") || flag.len() == 2 {
        return has_value(flag).unwrap_or(true);
    }

    // In `-Rf FOLDER`, the value belongs to the last letter.
    let mut letters = flag.chars().skip(1).map(|letter| has_value(&format!("-{letter}")));
    letters.find(|has_value| *has_value != Some(false)) == Some(Some(true))
        && letters.next().is_none()
}

/// The command with the longest path that `words` begin with, and how many words that takes.
pub(crate) fn find(words: &[String]) -> Option<(&'static CommandSpec, usize)> {
    let named = all_commands().filter(|command| command.is_named_by(words));
    let longest = named.max_by_key(|command| command.path.len())?;
    Some((longest, longest.path.split(' ').count()))
}

/// A group of commands, such as `config`, was given none of its subcommands.
fn run_group(
    session: &mut Session<'_>,
    group: &str,
    arguments: &[String],
    flags: &[String],
) -> Result<(), Failure> {
    let flags = flags::parse(group, &GlobalFlags::specs(), flags)?;
    let help = help::for_path(group);
    if GlobalFlags::from_parsed(&flags).help || group == "certificate" {
        session.out(&help);
        return Ok(());
    }

    if !arguments.is_empty() {
        return Err(Failure::usage(group, &format!("unknown command {:?}", arguments.join(" "))));
    }
    if group == "rollout" {
        session.out(&help);
    } else {
        session.err(&help);
    }
    Err(Failure::Exit(1))
}

fn report_unknown_command(
    session: &mut Session<'_>,
    path: &[String],
    flags: &[String],
) -> Result<(), Failure> {
    // The deeper group is tried first.
    for (group, arguments) in [2, 1].into_iter().filter_map(|depth| path.split_at_checked(depth)) {
        if has_subcommands(group) {
            return run_group(session, &group.join(" "), arguments, flags);
        }
    }

    let first = &path[0];
    let mut text = format!("error: unknown command {first:?} for \"kubectl\"");
    let near = suggestions(first);
    if !near.is_empty() {
        text.push_str("\n\nDid you mean this?\n");
        for name in near {
            text.push_str(&format!("\t{name}\n"));
        }
    }
    Err(Failure::Plain(text))
}

/// Commands within edit distance 2, or with `typed` as a prefix (cobra's `SuggestionsFor`).
fn suggestions(typed: &str) -> Vec<&'static str> {
    let lower = typed.to_lowercase();
    let mut names: Vec<&'static str> = names()
        .filter(|name| {
            is_misspelling(&lower, name)
                || name.starts_with(&lower)
                || SYNONYMS.contains(&(lower.as_str(), name))
        })
        .collect();
    names.stable_sort_by_key(|name| {
        SUGGESTION_ORDER.split(' ').position(|known| known == *name).unwrap_or(usize::MAX)
    });
    names
}

fn is_misspelling(typed: &str, name: &str) -> bool {
    // The lengths are compared first, since a pasted word may have megabytes.
    typed.chars().nth(name.len() + 2).is_none() && levenshtein(typed, name) <= 2
}

/// The first words of all commands, those that podlab does not have included.
pub fn names() -> impl Iterator<Item = &'static str> {
    let first = all_commands().filter_map(|command| command.path.split(' ').next());
    let mut names: Vec<&'static str> = first.chain(NOT_MODELLED.iter().copied()).collect();
    names.stable_sort();
    names.dedup();
    names.into_iter()
}

/// Whether a word is one of [`names`].
#[must_use]
pub fn is_name(word: &str) -> bool {
    NOT_MODELLED.contains(&word)
        || all_commands().any(|command| command.path.split(' ').next() == Some(word))
}

/// Top-level commands that only group subcommands.
fn groups() -> impl Iterator<Item = &'static str> {
    names().filter(|name| {
        !NOT_MODELLED.contains(name) && !all_commands().any(|command| command.path == *name)
    })
}

/// The subcommands of `group`.
pub fn children(group: &str) -> impl Iterator<Item = &'static str> {
    let prefix = format!("{group} ");
    let rests = all_commands().filter_map(|command| command.path.strip_prefix(&prefix));
    let mut next: Vec<&'static str> = rests.filter_map(|rest| rest.split(' ').next()).collect();
    next.dedup();
    next.into_iter()
}
