//! What the command line of `etcdctl` or `etcdutl` asks for.

use podlab_engine::{SimDuration, go_parse};
use podlab_machine::data::etcd::Call;
use podlab_machine::guest::{CommandError, Context};
use podlab_machine::image::spec::parse_duration;
use podlab_machine::kernel::environment::Variables;

use super::query::Query;
use super::snapshot::RestoreOptions;
use super::syntax::CommandLine;
use super::tls::{HandshakeError, Keys};
use super::{EXIT_NOT_SAVED, VERSION, bad_arguments, bad_feature, membership, usage_error};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Subcommand {
    /// `endpoint health`
    Health,
    Get(Query),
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
    pub(super) keys: Keys,
    /// Set when the keys have been read.
    pub(super) handshake: Option<HandshakeError>,
    pub(super) format: Format,
    pub(super) timeout: SimDuration,
    /// Lines for standard error.
    pub(super) warnings: Vec<String>,
}

/// The flags of a command line. One that is missing is taken from its `ETCDCTL_` variable.
pub(super) struct Settings<'a> {
    line: CommandLine<'a>,
    env: &'a Variables,
}

impl Settings<'_> {
    pub(super) fn text(&self, name: &str) -> Option<String> {
        let variable = format!("ETCDCTL_{}", name.to_uppercase().replace('-', "_"));
        let given = self.line.flags.iter().rfind(|(own, _)| *own == name).map(|(_, value)| *value);
        let value = given.or_else(|| self.env.get(&variable).map(String::as_str))?;
        (!value.is_empty()).then(|| value.to_owned())
    }

    pub(super) fn is_on(&self, name: &str) -> bool {
        self.text(name).is_some_and(|value| value != "false")
    }

    /// 0 if it is missing or negative.
    pub(super) fn number(&self, name: &str) -> Result<u64, CommandError> {
        let Some(text) = self.text(name) else { return Ok(0) };
        let number: i64 = text.parse().map_err(|_| {
            invalid_argument(
                name,
                &text,
                &format!("strconv.ParseInt: parsing {text:?}: invalid syntax"),
            )
        })?;
        Ok(number.try_into().unwrap_or(0))
    }

    pub(super) fn is_serializable(&self) -> Result<bool, CommandError> {
        match self.text("consistency").as_deref() {
            None | Some("l") => Ok(false),
            Some("s") => Ok(true),
            Some(other) => Err(bad_feature(&format!("unknown consistency flag {other:?}"))),
        }
    }

    pub(super) fn format(&self) -> Result<Format, CommandError> {
        match self.text("write-out").as_deref() {
            None | Some("simple") => Ok(Format::Simple),
            Some("table") => Ok(Format::Table),
            Some("json") => Ok(Format::Json),
            Some("fields") => Ok(Format::Fields),
            Some("protobuf") => Err(usage_error("podlab does not model --write-out=protobuf")),
            Some(_) => Err(bad_feature("unsupported output format")),
        }
    }

    fn timeout(&self) -> Result<SimDuration, CommandError> {
        const NAME: &str = "command-timeout";
        let Some(text) = self.text(NAME) else { return Ok(SimDuration::from_secs(5)) };
        let wrong = || invalid_argument(NAME, &text, &go_parse::duration_error(&text));
        parse_duration(&text).ok_or_else(wrong)
    }

    fn warnings(&self, subcommand: &Subcommand) -> Vec<String> {
        let CommandLine { syntax, warnings, .. } = &self.line;
        let mut warnings = warnings.clone();

        if let Some(format) = self.text("write-out").filter(|format| format != "simple")
            && !syntax.formats.contains(&format)
        {
            warnings.push(format!("podlab: {} prints only in the simple format", syntax.name));
        }
        match subcommand {
            Subcommand::Request(Call::MoveLeader(_)) if self.is_on("cluster") => warnings.push(
                "podlab: the real move-leader refuses --cluster; name the members with --endpoints"
                    .into(),
            ),
            Subcommand::Request(Call::Compact(revision)) if is_too_large(*revision) => warnings.push(
                "podlab: the real etcdctl refuses this number, which is no revision; using the current one"
                    .into(),
            ),
            Subcommand::SnapshotRestore(restore) => warnings.extend(restore.warning()),
            _ => {}
        }
        warnings
    }
}

fn invalid_argument(flag: &str, value: &str, why: &str) -> CommandError {
    usage_error(format!("Error: invalid argument {value:?} for \"--{flag}\" flag: {why}"))
}

impl Options {
    pub(super) fn parse(context: &Context<'_, '_>) -> Result<Self, CommandError> {
        let line = CommandLine::parse(context.name(), &context.argv[1..])?;
        let settings = Settings { line, env: &context.env };
        let subcommand = parse_subcommand(&settings, context.name())?;

        let endpoints = settings.text("endpoints").unwrap_or_else(|| "127.0.0.1:2379".into());
        let endpoints: Vec<String> = endpoints.split(',').map(str::to_owned).collect();
        if matches!(subcommand, Subcommand::SnapshotSave(_)) && endpoints.len() > 1 {
            let text = format!(
                "Error: snapshot must be requested to one selected node, not multiple [{}]",
                endpoints.join(" ")
            );
            return Err((EXIT_NOT_SAVED, text));
        }

        Ok(Self {
            warnings: settings.warnings(&subcommand),
            subcommand,
            endpoints,
            all_members: settings.is_on("cluster"),
            keys: Keys {
                authority: settings.text("cacert").unwrap_or_default(),
                certificate: settings.text("cert").unwrap_or_default(),
                key: settings.text("key").unwrap_or_default(),
                trusts_anyone: settings.is_on("insecure-skip-tls-verify"),
            },
            handshake: None,
            format: settings.format()?,
            timeout: settings.timeout()?,
        })
    }
}

fn parse_subcommand(settings: &Settings<'_>, tool: &str) -> Result<Subcommand, CommandError> {
    let operands = settings.line.operands.as_slice();
    let one = |mistake: &str| match operands {
        [only] => Ok((*only).to_owned()),
        _ => Err(bad_arguments(mistake)),
    };

    Ok(match settings.line.syntax.name {
        "endpoint health" => Subcommand::Health,
        "get" => Subcommand::Get(Query::parse(operands, settings)?),
        "snapshot save" => {
            Subcommand::SnapshotSave(one("snapshot save expects one argument <filename>")?)
        }
        "snapshot status" => {
            Subcommand::SnapshotStatus(one("snapshot status requires exactly one argument")?)
        }
        "snapshot restore" => {
            Subcommand::SnapshotRestore(RestoreOptions::parse(operands, settings)?)
        }
        // With the exit code 0 the text goes to standard output.
        "version" => return Err((0, format!("{tool} version: {VERSION}\nAPI version: 3.6"))),
        name => Subcommand::Request(parse_call(name, operands, settings)?),
    })
}

fn parse_call(
    name: &str,
    operands: &[&str],
    settings: &Settings<'_>,
) -> Result<Call, CommandError> {
    Ok(match (name, operands) {
        ("endpoint status", _) => Call::Status,
        ("defrag", _) => Call::Defragment,
        ("member list", _) if settings.is_serializable()? => Call::LocalMembers,
        ("member list", _) => Call::Members,
        ("member add", names) => {
            membership::add(names, settings.text("peer-urls"), settings.is_on("learner"))?
        }
        ("member remove", ids) => Call::RemoveMember(membership::id(ids)?),
        ("member promote", ids) => Call::PromoteMember(membership::id(ids)?),
        ("move-leader", [id]) => Call::MoveLeader(membership::id(&[id])?),
        ("move-leader", _) => return Err(bad_arguments("move-leader command needs 1 argument")),
        ("alarm list", []) => Call::Alarms,
        ("alarm disarm", []) => Call::Disarm,
        ("alarm list" | "alarm disarm", _) => {
            return Err(bad_arguments(&format!("{name} command accepts no arguments")));
        }
        ("compact" | "compaction", [revision]) => Call::Compact(parse_revision(revision)?),
        ("compact" | "compaction", _) => {
            return Err(bad_arguments("compaction command needs 1 argument"));
        }
        _ => unreachable!("{name} has a syntax, and so it has an arm"),
    })
}

/// The lesson `etcd-disk` of podlab 0.2 takes the first line of `-w fields` for the revision, but
/// that is the cluster's ID. So that it can be solved, such a number means the current revision.
pub(super) fn is_too_large(revision: u64) -> bool {
    i64::try_from(revision).is_err()
}

fn parse_revision(text: &str) -> Result<u64, CommandError> {
    let is_number = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let why = if is_number { "value out of range" } else { "invalid syntax" };

    text.parse()
        .map_err(|_| usage_error(format!("Error: strconv.ParseInt: parsing {text:?}: {why}")))
}
