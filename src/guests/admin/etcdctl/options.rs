//! The command line of `etcdctl`.

use super::membership;
use super::snapshot::RestoreOptions;
use podlab_engine::SimDuration;
use podlab_machine::data::etcd::Call;
use podlab_machine::guest::{CommandError, Context};
use podlab_machine::image::spec::parse_duration;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Subcommand {
    /// `endpoint health`
    Health,
    /// A single call whose response is printed.
    Request(Call),
    /// `snapshot save file`
    SnapshotSave(String),
    /// `snapshot status file`
    SnapshotStatus(String),
    SnapshotRestore(RestoreOptions),
}

/// `--write-out`
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    Simple,
    Table,
    Json,
    Fields,
}

#[derive(Clone, Debug)]
pub(super) struct Options {
    pub(super) subcommand: Subcommand,
    pub(super) endpoints: Vec<String>,
    /// `--cluster`
    pub(super) all_members: bool,
    pub(super) has_certificate: bool,
    pub(super) format: Format,
    pub(super) timeout: SimDuration,
    pub(super) only_keys: bool,
    pub(super) only_values: bool,
    pub(super) only_count: bool,
}

const BOOLEAN_FLAGS: &str = "prefix keys-only print-value-only count-only cluster insecure-skip-tls-verify insecure-transport \
insecure-discovery debug hex physical learner mark-compacted skip-hash-check";

const VALUE_FLAGS: &str = "endpoints cacert cert key user password command-timeout dial-timeout write-out limit rev consistency sort-by order \
keepalive-time keepalive-timeout discovery-srv discovery-srv-name data-dir peer-urls name initial-cluster \
    initial-cluster-token initial-advertise-peer-urls bump-revision";

/// Subcommands of the real `etcdctl` that podlab lacks.
const NOT_MODELLED: &str =
    "put del txn watch lease lock elect user role auth check make-mirror downgrade completion";

fn usage_error(text: impl Into<String>) -> CommandError {
    (1, text.into())
}

impl Options {
    pub(super) fn parse(context: &Context<'_, '_>) -> Result<Self, CommandError> {
        let mut flags = Vec::new();
        let mut operands = Vec::new();
        let mut rest = context.argv[1..].iter();
        while let Some(arg) = rest.next() {
            let Some(flag) =
                arg.strip_prefix("--").or_else(|| (arg == "-w").then_some("write-out"))
            else {
                operands.push(arg.as_str());
                continue;
            };

            let (name, value) = flag
                .split_once('=')
                .map_or((flag, None), |(name, value)| (name, Some(value.to_owned())));
            let value = match value {
                Some(value) => value,
                None if BOOLEAN_FLAGS.split_whitespace().any(|candidate| candidate == name) => {
                    "true".into()
                }
                None if VALUE_FLAGS.split_whitespace().any(|candidate| candidate == name) => {
                    rest.next().cloned().ok_or_else(|| {
                        usage_error(format!("Error: flag needs an argument: --{name}"))
                    })?
                }
                None => return Err(usage_error(format!("Error: unknown flag: --{name}"))),
            };
            flags.push((name, value));
        }

        // The last occurrence of a flag wins; without one, its `ETCDCTL_` variable applies.
        let flag = |name: &str| {
            let given = flags
                .iter()
                .rev()
                .find(|(candidate, _)| *candidate == name)
                .map(|(_, value)| value.clone());
            let variable = format!("ETCDCTL_{}", name.to_uppercase().replace('-', "_"));
            given.or_else(|| context.env.get(&variable).cloned()).filter(|value| !value.is_empty())
        };
        let is_on = |name: &str| flag(name).is_some_and(|value| value != "false");
        let number = |name: &str| flag(name).and_then(|value| value.parse().ok()).unwrap_or(0);

        let format = match flag("write-out").as_deref() {
            None | Some("simple") => Format::Simple,
            Some("table") => Format::Table,
            Some("json") => Format::Json,
            Some("fields") => Format::Fields,
            Some(other) => {
                return Err(usage_error(format!(
                    "podlab does not model etcdctl --write-out={other}"
                )));
            }
        };

        let range = |key: &str| Call::Range {
            key: key.to_owned(),
            is_prefix: is_on("prefix"),
            limit: usize::try_from(number("limit")).unwrap_or(0),
            revision: number("rev"),
            is_serializable: flag("consistency").as_deref() == Some("s"),
        };

        let endpoints = flag("endpoints").unwrap_or_else(|| "127.0.0.1:2379".into());
        let subcommand = match &operands[..] {
            ["snapshot", "restore", files @ ..] if context.name() == "etcdutl" => {
                Subcommand::SnapshotRestore(RestoreOptions::parse(files, flag)?)
            }
            ["member", "add", names @ ..] => {
                Subcommand::Request(membership::add(names, flag("peer-urls"), is_on("learner"))?)
            }
            _ => parse_subcommand(&operands, range, context.name())?,
        };

        Ok(Self {
            subcommand,
            endpoints: endpoints.split(',').map(str::to_owned).collect(),
            all_members: is_on("cluster"),
            has_certificate: flag("cert").is_some() && flag("key").is_some(),
            format,
            timeout: flag("command-timeout")
                .and_then(|text| parse_duration(&text))
                .unwrap_or(SimDuration::from_secs(5)),
            only_keys: is_on("keys-only"),
            only_values: is_on("print-value-only"),
            only_count: is_on("count-only"),
        })
    }
}

fn parse_subcommand(
    operands: &[&str],
    range: impl Fn(&str) -> Call,
    tool: &str,
) -> Result<Subcommand, CommandError> {
    Ok(match operands {
        ["endpoint", "health"] => Subcommand::Health,
        ["endpoint", "status"] => Subcommand::Request(Call::Status),
        ["member", "list"] => Subcommand::Request(Call::Members),
        ["member", "remove", ids @ ..] => {
            Subcommand::Request(Call::RemoveMember(membership::id(ids)?))
        }
        ["member", "promote", ids @ ..] => {
            Subcommand::Request(Call::PromoteMember(membership::id(ids)?))
        }
        ["move-leader", id] => Subcommand::Request(Call::MoveLeader(membership::id(&[id])?)),
        ["move-leader", ..] => {
            return Err((128, "Error: move-leader command needs 1 argument".into()));
        }
        ["alarm", "list"] => Subcommand::Request(Call::Alarms),
        ["alarm", "disarm"] => Subcommand::Request(Call::Disarm),
        ["defrag"] => Subcommand::Request(Call::Defragment),
        ["get", key] => Subcommand::Request(range(key)),
        ["get"] => {
            return Err((
                128,
                "Error: get command needs one argument as key and an optional argument as range_end".into(),
            ));
        }
        ["compact" | "compaction", revision] => {
            Subcommand::Request(Call::Compact(revision.parse().map_err(|_| {
                usage_error(format!(
                    "Error: strconv.ParseInt: parsing \"{revision}\": invalid syntax"
                ))
            })?))
        }
        ["compact" | "compaction"] => {
            return Err((128, "Error: compaction command needs 1 argument".into()));
        }
        ["snapshot", "save", file] => Subcommand::SnapshotSave((*file).to_owned()),
        ["snapshot", "save"] => {
            return Err((128, "Error: snapshot save expects one argument".into()));
        }
        ["snapshot", "status", file] if tool == "etcdutl" => {
            Subcommand::SnapshotStatus((*file).to_owned())
        }
        ["snapshot", verb @ ("status" | "restore"), ..] if tool == "etcdctl" => {
            return Err(usage_error(format!(
                "podlab: from etcd 3.6 on it is etcdutl that looks at snapshots: etcdutl snapshot {verb}"
            )));
        }
        ["version"] => return Err((0, format!("{tool} version: {VERSION}\nAPI version: 3.6"))),
        [] => {
            return Err(usage_error(format!(
                "podlab does not model the help of {tool}: https://etcd.io/docs/v3.6/op-guide/"
            )));
        }
        [name, ..]
            if NOT_MODELLED.split(' ').any(|candidate| candidate == *name)
                || operands.len() > 1 =>
        {
            return Err(usage_error(format!(
                "podlab does not model {tool} {}",
                operands.join(" ")
            )));
        }
        [name, ..] => {
            let text = format!(
                "Error: unknown command \"{name}\" for \"{tool}\"\nRun '{tool} --help' for usage."
            );
            return Err(usage_error(text));
        }
    })
}

/// The version of the etcd image that kubeadm uses.
const VERSION: &str = "3.6.6";
