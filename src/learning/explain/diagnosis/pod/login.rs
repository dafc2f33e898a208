//! A client that reaches its database, and whose settings do not fit that database's: another
//! password, or another user.

use podlab_machine::kernel::Container as Instance;
use podlab_model::ObjectKey;

use super::references::Variable;
use super::site::Member;
use super::variables::{self, Proof};
use super::{files, line_break, settings};
use crate::diagnosis::lookup::workload_of;
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum LoginFinding {
        "login-differs" => Differs { container: String, server: ObjectKey, is_password: bool },
        "login-lacking" => Lacking { container: String, server: ObjectKey, is_password: bool },
        "login-server-suspect" => Suspect { container: String, server: ObjectKey },
        "login-password-unread" => Unread { container: String, variable: String },
        "login-make-same" => MakeSame { is_password: bool },
    }
}

const PASSWORD_WORDS: [&str; 3] = ["PASS", "PWD", "AUTH"];
const USER_WORDS: [&str; 1] = ["USER"];
const DATABASE_WORDS: [&str; 2] = ["_DB", "_DATABASE"];
/// The users and databases that a server has without being told.
const BUILT_IN_NAMES: [&str; 3] = ["root", "postgres", "mysql"];

/// One side of a connection.
#[derive(Clone, Copy)]
pub(super) struct Party<'a> {
    pub(super) member: Member<'a>,
    pub(super) instance: &'a Instance,
}

impl Party<'_> {
    /// The settings that are named with one of these words, those for root last.
    fn settings_like(self, words: &[&str]) -> Vec<Variable> {
        let is_named = |name: &str| {
            let name = name.rsplit('/').next().unwrap_or(name).to_uppercase();
            words.iter().any(|word| name.contains(word)) && !name.ends_with("_FILE")
        };

        let mut found = settings::all(self.member);
        found.retain(|it| is_named(&it.name) && !it.value.is_empty() && !it.value.starts_with('/'));
        let (of_root, others): (Vec<_>, Vec<_>) =
            found.into_iter().partition(|it| it.name.contains("ROOT"));
        others.into_iter().chain(of_root).collect()
    }

    /// Whether any setting has the value, be it inside a URL or a file.
    fn knows(self, value: &str) -> bool {
        settings::all(self.member)
            .iter()
            .any(|it| settings::position_of(&it.value, value).is_some())
    }
}

/// `lines` are the errors that the client has logged.
pub(super) fn mismatch(client: Party<'_>, server: Party<'_>, lines: &[&str]) -> Option<Verdict> {
    let says = |words: &[&str]| {
        lines.iter().any(|line| words.iter().any(|it| line.to_lowercase().contains(it)))
    };
    let is_turned_away = says(&["password", "auth", "access denied", "role \""]);
    let workload = workload_of(server.member.cluster(), &server.member.site.key());
    let suspect = LoginFinding::Suspect { container: client.member.name(), server: workload };
    let in_server =
        |cause: Verdict| Verdict::unwell(suspect).followed_by(server.member.site.key(), cause);

    // Without a word of the client, only two values that differ are evidence enough.
    if !is_turned_away && !lines.is_empty() {
        let lacks_data = says(&["does not exist", "doesn't exist", "unknown database"]);
        let cause = || {
            variables::misspelt(server.member, server.instance)
                .or_else(|| files::oddity(server.member, server.instance))
                .or_else(|| never_created(client, server, lines))
        };
        return lacks_data.then(cause)?.map(in_server);
    }

    let of_server = variables::misspelt(server.member, server.instance)
        .or_else(|| variables::required(server.member, server.instance))
        .or_else(|| unread_password(server))
        .or_else(|| never_created(client, server, lines));
    match of_server {
        Some(cause) => Some(in_server(cause)),
        None => differing(client, server, true, is_turned_away)
            .or_else(|| differing(client, server, false, is_turned_away)),
    }
}

/// A user or a database that the error names, and that the server was not told to create.
fn never_created(client: Party<'_>, server: Party<'_>, lines: &[&str]) -> Option<Verdict> {
    let Party { member, instance } = server;
    [("database ", &DATABASE_WORDS[..]), ("user ", &USER_WORDS)].into_iter().find_map(
        |(noun, words)| {
            let mut rests = lines.iter().flat_map(|line| line.split(noun).skip(1));
            let name =
                rests.find_map(|rest| rest.strip_prefix(['"', '\''])?.split(['"', '\'']).next())?;
            let variable = variables::unset_like(member, instance, words)
                .filter(|_| !BUILT_IN_NAMES.contains(&name))?;

            // PostgreSQL names the database after the user, unless it is told otherwise.
            let is_implied = variable == "POSTGRES_DB"
                && instance.env.get("POSTGRES_USER").is_some_and(|it| it == name);
            let verdict = variables::unset_variable(member, instance, &variable, Proof::Read);
            let setting = settings::naming(client.member, name);
            (!is_implied).then(|| {
                setting.iter().fold(verdict, |it, other| it.or_at(member.cluster(), &other.field))
            })
        },
    )
}

/// A server that is given a password in a variable which nothing reads.
fn unread_password(server: Party<'_>) -> Option<Verdict> {
    let Party { member, instance } = server;
    let readings = settings::readings(member, instance);
    let is_redis = instance.argv.iter().any(|word| word.ends_with("redis-server"));
    let mut variables = server.settings_like(&PASSWORD_WORDS).into_iter();
    let unread = variables.find(|it| {
        is_redis && !it.name.starts_with('/') && readings.iter().all(|read| read.name != it.name)
    })?;

    let finding = LoginFinding::Unread { container: member.name(), variable: unread.name };
    Some(Verdict::unwell(finding).at_field(member.field("/args")))
}

fn differing(
    client: Party<'_>,
    server: Party<'_>,
    is_password: bool,
    is_turned_away: bool,
) -> Option<Verdict> {
    let cluster = client.member.cluster();
    let words = if is_password { &PASSWORD_WORDS[..] } else { &USER_WORDS };
    let (own, theirs) = (client.settings_like(words), server.settings_like(words));
    let container = client.member.name();
    let workload = workload_of(cluster, &server.member.site.key());

    let is_same =
        |one: &Variable| theirs.iter().any(|it| it.value.trim_end() == one.value.trim_end());
    if is_password && own.iter().any(is_same) {
        let verdict =
            Verdict::unwell(LoginFinding::Differs { container, server: workload, is_password });
        let is_exact = own.iter().any(|one| theirs.iter().any(|it| it.value == one.value));
        let mut blamed = [client, server].into_iter().filter(|_| !is_exact);
        return blamed.find_map(|party| line_break::blame(party.member, &verdict));
    }

    // A client may have the password inside a URL, beside that of another server.
    if own.iter().any(is_same) || is_password && theirs.iter().any(|it| client.knows(&it.value)) {
        return None;
    }

    match (own.into_iter().next(), theirs.into_iter().next()) {
        (Some(own), Some(theirs)) => {
            let finding = LoginFinding::Differs { container, server: workload, is_password };
            let advice = Remedy::advice(LoginFinding::MakeSame { is_password });
            Some(
                Verdict::unwell(finding)
                    .at_field(own.field)
                    .or_at(cluster, &theirs.field)
                    .remedy(advice),
            )
        }
        _ if !is_turned_away => None,
        (None, Some(theirs)) => {
            let verdict =
                Verdict::unwell(LoginFinding::Lacking { container, server: workload, is_password });
            match variables::unset_like(client.member, client.instance, words) {
                Some(name) => {
                    let cause = variables::unset_variable(
                        client.member,
                        client.instance,
                        &name,
                        Proof::Read,
                    );
                    Some(verdict.followed_by(client.member.site.key(), cause))
                }
                None if !is_password => None,
                // The password may be inside a URL.
                None => Some(
                    match settings::all(client.member)
                        .into_iter()
                        .find(|it| it.value.contains("://") && it.value.contains('@'))
                    {
                        Some(url) => verdict.at_field(url.field).or_at(cluster, &theirs.field),
                        None => verdict,
                    },
                ),
            }
        }
        (Some(own), None) => {
            let name = variables::unset_like(server.member, server.instance, words)?;
            let cause =
                variables::unset_variable(server.member, server.instance, &name, Proof::Read);
            let verdict =
                Verdict::unwell(LoginFinding::Differs { container, server: workload, is_password });
            Some(verdict.followed_by(server.member.site.key(), cause).or_at(cluster, &own.field))
        }
        (None, None) => None,
    }
}
