//! The command line of `etcdctl`.

use super::snapshot::RestoreOptions;
use super::{bad_arguments, membership, usage_error};
use podlab_engine::SimDuration;
use podlab_machine::data::etcd::Call;
use podlab_machine::flags::{Flags, Syntax};
use podlab_machine::guest::{CommandError, Context};
use podlab_machine::image::spec::parse_duration;
use podlab_machine::kernel::environment::Variables;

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

const SYNTAX: Syntax =
    Syntax { switches: BOOLEAN_FLAGS, with_value: VALUE_FLAGS, short: &[("-w", "--write-out")] };

/// The flags of a command line. One that is missing is taken from its `ETCDCTL_` variable.
pub(super) struct Settings<'a> {
    flags: Flags<'a>,
    env: &'a Variables,
}

impl Settings<'_> {
    pub(super) fn text(&self, name: &str) -> Option<String> {
        let variable = format!("ETCDCTL_{}", name.to_uppercase().replace('-', "_"));
        let given = self.flags.last(&format!("--{name}"));
        let value = given.or_else(|| self.env.get(&variable).map(String::as_str))?;
        (!value.is_empty()).then(|| value.to_owned())
    }

    pub(super) fn is_on(&self, name: &str) -> bool {
        self.text(name).is_some_and(|value| value != "false")
    }

    fn number(&self, name: &str) -> u64 {
        self.text(name).and_then(|value| value.parse().ok()).unwrap_or(0)
    }

    /// The call of `get`.
    fn range(&self, key: &str) -> Call {
        Call::Range {
            key: key.to_owned(),
            is_prefix: self.is_on("prefix"),
            limit: usize::try_from(self.number("limit")).unwrap_or(0),
            revision: self.number("rev"),
            is_serializable: self.text("consistency").as_deref() == Some("s"),
        }
    }
}

impl Options {
    pub(super) fn parse(context: &Context<'_, '_>) -> Result<Self, CommandError> {
        let flags = Flags::parse(&context.argv[1..], &SYNTAX)
            .map_err(|error| usage_error(format!("Error: {error}")))?;
        let settings = Settings { flags, env: &context.env };

        let format = match settings.text("write-out").as_deref() {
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

        let endpoints = settings.text("endpoints").unwrap_or_else(|| "127.0.0.1:2379".into());
        let timeout = settings.text("command-timeout").and_then(|text| parse_duration(&text));

        Ok(Self {
            subcommand: parse_subcommand(&settings, context.name())?,
            endpoints: endpoints.split(',').map(str::to_owned).collect(),
            all_members: settings.is_on("cluster"),
            has_certificate: settings.text("cert").is_some() && settings.text("key").is_some(),
            format,
            timeout: timeout.unwrap_or(SimDuration::from_secs(5)),
            only_keys: settings.is_on("keys-only"),
            only_values: settings.is_on("print-value-only"),
            only_count: settings.is_on("count-only"),
        })
    }
}

fn parse_subcommand(settings: &Settings<'_>, tool: &str) -> Result<Subcommand, CommandError> {
    let operands = settings.flags.operands.as_slice();
    Ok(match operands {
        ["endpoint", "health"] => Subcommand::Health,
        ["endpoint", "status"] => Subcommand::Request(Call::Status),
        ["member", "list"] => Subcommand::Request(Call::Members),
        ["member", "add", names @ ..] => {
            let is_learner = settings.is_on("learner");
            Subcommand::Request(membership::add(names, settings.text("peer-urls"), is_learner)?)
        }
        ["member", "remove", ids @ ..] => {
            Subcommand::Request(Call::RemoveMember(membership::id(ids)?))
        }
        ["member", "promote", ids @ ..] => {
            Subcommand::Request(Call::PromoteMember(membership::id(ids)?))
        }
        ["move-leader", id] => Subcommand::Request(Call::MoveLeader(membership::id(&[id])?)),
        ["move-leader", ..] => {
            return Err(bad_arguments("move-leader command needs 1 argument"));
        }
        ["alarm", "list"] => Subcommand::Request(Call::Alarms),
        ["alarm", "disarm"] => Subcommand::Request(Call::Disarm),
        ["defrag"] => Subcommand::Request(Call::Defragment),
        ["get", key] => Subcommand::Request(settings.range(key)),
        ["get"] => {
            return Err(bad_arguments(
                "get command needs one argument as key and an optional argument as range_end",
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
            return Err(bad_arguments("compaction command needs 1 argument"));
        }
        ["snapshot", "save", file] => Subcommand::SnapshotSave((*file).to_owned()),
        ["snapshot", "save"] => {
            return Err(bad_arguments("snapshot save expects one argument"));
        }
        ["snapshot", "restore", files @ ..] if tool == "etcdutl" => {
            Subcommand::SnapshotRestore(RestoreOptions::parse(files, settings)?)
        }
        ["snapshot", "status", file] if tool == "etcdutl" => {
            Subcommand::SnapshotStatus((*file).to_owned())
        }
        // Many guides still show these two with etcdctl.
        ["snapshot", verb @ ("status" | "restore"), ..] if tool == "etcdctl" => {
            return Err(usage_error(format!(
                "podlab: from etcd 3.6 on it is etcdutl that looks at snapshots: etcdutl snapshot {verb}"
            )));
        }
        // With the exit code 0 the text goes to standard output.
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
