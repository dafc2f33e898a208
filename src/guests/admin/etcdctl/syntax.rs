//! The subcommands of `etcdctl` and `etcdutl`, and the flags that each has.
//!
//! Source: `etcdctl/ctlv3` and `etcdutl/etcdutl` of etcd 3.6.8.

use podlab_machine::guest::CommandError;

use super::usage_error;

/// Flags are listed without their dashes. Those that take a value end in `=`.
pub(super) struct Syntax {
    /// The words of the subcommand.
    pub(super) name: &'static str,
    flags: &'static str,
    /// Real flags that have no effect here.
    ignored: &'static str,
    /// The values of `--write-out` that are modelled, beside `simple`.
    pub(super) formats: &'static str,
}

const fn command(name: &'static str, flags: &'static str, formats: &'static str) -> Syntax {
    Syntax { name, flags, ignored: "", formats }
}

const ALL_FORMATS: &str = "table json fields";

/// The flags of every subcommand. The time-outs that are not read cannot run out, since a connection
/// is made or fails at once.
const ETCDCTL_FLAGS: Syntax = Syntax {
    name: "",
    flags: "endpoints= write-out= command-timeout= cacert= cert= key= dial-timeout= \
        keepalive-time= keepalive-timeout= insecure-skip-tls-verify insecure-transport",
    ignored: "debug hex max-request-bytes= max-recv-bytes= insecure-discovery user= password= \
        discovery-srv= discovery-srv-name=",
    formats: "",
};
const ETCDUTL_FLAGS: Syntax = command("", "write-out=", "");

const ETCDCTL: [Syntax; 15] = [
    command("alarm disarm", "", ""),
    command("alarm list", "", ""),
    // Old revisions are removed at once, so there is nothing for `--physical` to wait for.
    command("compact", "physical", ALL_FORMATS),
    command("compaction", "physical", ALL_FORMATS),
    command("defrag", "cluster", ALL_FORMATS),
    command("endpoint health", "cluster", ALL_FORMATS),
    command("endpoint status", "cluster", ALL_FORMATS),
    command(
        "get",
        "consistency= order= sort-by= limit= prefix from-key rev= keys-only count-only \
         print-value-only min-create-rev= max-create-rev= min-mod-rev= max-mod-rev=",
        "json fields",
    ),
    command("member add", "peer-urls= learner", ""),
    command("member list", "consistency=", ALL_FORMATS),
    command("member promote", "", ""),
    command("member remove", "", ""),
    // The real one lacks `--cluster`. The lesson `etcd-disk` of podlab 0.2 tells learners to type
    // it, so it is only warned of.
    command("move-leader", "cluster", ""),
    command("snapshot save", "", ALL_FORMATS),
    command("version", "", ALL_FORMATS),
];

const ETCDUTL: [Syntax; 3] = [
    Syntax {
        name: "snapshot restore",
        flags: "data-dir= name= initial-cluster= initial-advertise-peer-urls= bump-revision= \
            mark-compacted initial-cluster-token= skip-hash-check",
        ignored: "wal-dir= initial-memory-map-size=",
        formats: ALL_FORMATS,
    },
    command("snapshot status", "", ALL_FORMATS),
    command("version", "", ALL_FORMATS),
];

/// The first words of the real subcommands that are missing above.
const ETCDCTL_OTHERS: &str = "put del txn watch lease lock elect user role auth check make-mirror \
    downgrade completion help alarm endpoint member snapshot";
const ETCDUTL_OTHERS: &str = "defrag hashkv migrate completion help snapshot";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Switch,
    WithValue,
}

/// A command line that fits the syntax of its subcommand.
pub(super) struct CommandLine<'a> {
    pub(super) syntax: &'static Syntax,
    /// What follows the subcommand.
    pub(super) operands: Vec<&'a str>,
    /// By their long names, in their order.
    pub(super) flags: Vec<(&'a str, &'a str)>,
    /// Lines for standard error.
    pub(super) warnings: Vec<String>,
}

impl<'a> CommandLine<'a> {
    pub(super) fn parse(tool: &str, words: &'a [String]) -> Result<Self, CommandError> {
        let (common, commands) = match tool {
            "etcdutl" => (&ETCDUTL_FLAGS, &ETCDUTL[..]),
            _ => (&ETCDCTL_FLAGS, &ETCDCTL[..]),
        };

        // Flags may stand before the subcommand, so it is found with those of all.
        let any_kind = |name: &str| commands.iter().chain([common]).find_map(|it| it.kind(name));
        let mut line = Self::split(words, common, &any_kind)?;
        let found = commands.iter().find(|it| line.operands.starts_with(&it.words()));
        line.syntax = found.ok_or_else(|| no_such_command(tool, &line.operands))?;
        line.operands.drain(..line.syntax.words().len());

        for (name, _) in &line.flags {
            let own = [line.syntax, common];
            if own.iter().any(|it| kind_in(it.ignored, name).is_some()) {
                line.warnings
                    .push(format!("podlab: {tool} --{name} is not modelled, and has no effect"));
            } else if own.iter().all(|it| it.kind(name).is_none()) {
                return Err(usage_error(format!("Error: unknown flag: --{name}")));
            }
        }
        Ok(line)
    }

    /// Parts flags from operands, as pflag does.
    fn split(
        words: &'a [String],
        syntax: &'static Syntax,
        kind: &dyn Fn(&str) -> Option<Kind>,
    ) -> Result<Self, CommandError> {
        let mut line =
            Self { syntax, operands: Vec::new(), flags: Vec::new(), warnings: Vec::new() };
        let mut words = words.iter().map(String::as_str);

        while let Some(word) = words.next() {
            let (name, attached) = match word {
                "--" => break,
                "-h" | "--help" => return Err(usage_error(NO_HELP)),
                _ if let Some(long) = word.strip_prefix("--") => {
                    long.split_once('=').map_or((long, None), |(name, value)| (name, Some(value)))
                }
                _ if let Some(rest) = word.strip_prefix("-w") => {
                    ("write-out", (!rest.is_empty()).then(|| rest.trim_start_matches('=')))
                }
                _ if let Some(letter) = word.strip_prefix('-').and_then(|it| it.chars().next()) => {
                    let text = format!("Error: unknown shorthand flag: '{letter}' in {word}");
                    return Err(usage_error(text));
                }
                _ => {
                    line.operands.push(word);
                    continue;
                }
            };

            let value = match attached {
                None if kind(name) == Some(Kind::WithValue) => words.next(),
                _ => attached.or(Some("true")),
            };
            let missing = || usage_error(format!("Error: flag needs an argument: {word}"));
            line.flags.push((name, value.ok_or_else(missing)?));
        }

        line.operands.extend(words);
        Ok(line)
    }
}

impl Syntax {
    fn words(&self) -> Vec<&'static str> {
        self.name.split(' ').collect()
    }

    fn kind(&self, name: &str) -> Option<Kind> {
        kind_in(self.flags, name).or_else(|| kind_in(self.ignored, name))
    }
}

fn kind_in(list: &str, name: &str) -> Option<Kind> {
    list.split_whitespace().find_map(|listed| match listed.strip_suffix('=') {
        Some(listed) => (listed == name).then_some(Kind::WithValue),
        None => (listed == name).then_some(Kind::Switch),
    })
}

const NO_HELP: &str =
    "podlab does not model the help of etcd's tools: https://etcd.io/docs/v3.6/op-guide/";

fn no_such_command(tool: &str, operands: &[&str]) -> CommandError {
    let others = if tool == "etcdutl" { ETCDUTL_OTHERS } else { ETCDCTL_OTHERS };
    usage_error(match operands {
        [] => NO_HELP.to_owned(),
        // Many guides still show these two with etcdctl.
        ["snapshot", verb @ ("status" | "restore"), ..] => format!(
            "podlab: from etcd 3.6 on it is etcdutl that looks at snapshots: etcdutl snapshot {verb}"
        ),
        [name, ..] if others.split_whitespace().any(|other| other == *name) => {
            format!("podlab does not model {tool} {}", operands.join(" "))
        }
        [name, ..] => {
            format!("Error: unknown command {name:?} for {tool:?}\nRun '{tool} --help' for usage.")
        }
    })
}
