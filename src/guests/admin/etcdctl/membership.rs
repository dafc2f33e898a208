//! Arguments and output of `etcdctl member add`, `remove` and `promote`. Source: runs of etcdctl
//! 3.4.16.

use podlab_machine::data::etcd::{Call, Member, PEER_PORT};
use podlab_machine::guest::CommandError;

pub(super) fn add(
    names: &[&str],
    url: Option<String>,
    is_learner: bool,
) -> Result<Call, CommandError> {
    match (names, url) {
        ([], _) => Err((128, "Error: member name not provided".into())),
        ([_], None) => Err((128, "Error: member peer urls not provided".into())),
        ([name], Some(url)) => Ok(Call::AddMember {
            name: (*name).to_owned(),
            address: peer_address(&url)?,
            is_learner,
        }),
        _ => Err((128, "Error: too many arguments".into())),
    }
}

pub(super) fn id(operands: &[&str]) -> Result<u64, CommandError> {
    let [id] = operands else { return Err((128, "Error: member ID is not provided".into())) };
    u64::from_str_radix(id, 16).map_err(|_| {
        (
            128,
            format!(
                "Error: bad member ID arg (strconv.ParseUint: parsing {id:?}: invalid syntax), expecting ID in Hex"
            ),
        )
    })
}

pub(super) fn peer_address(url: &str) -> Result<String, CommandError> {
    let Some(("http" | "https", rest)) = url.split_once("://") else {
        return Err((1, format!("Error: URL scheme must be http, https, unix, or unixs: {url}")));
    };
    match rest.split_once(':') {
        Some((address, port)) if port.parse() == Ok(PEER_PORT) => Ok(address.to_owned()),
        _ => Err((
            1,
            format!(
                "podlab: a member has one peer URL, like https://10.0.0.11:{PEER_PORT}, not {url}"
            ),
        )),
    }
}

pub(super) fn format_change(call: &Call, id: u64, cluster: u64, members: &[Member]) -> String {
    let Call::AddMember { name, address, is_learner } = call else {
        let verb =
            if matches!(call, Call::RemoveMember(_)) { "removed from" } else { "promoted in" };
        return format!("Member {id:x} {verb} cluster {cluster:x}\n");
    };

    let peer = |member: &Member| {
        format!(
            "{}=https://{}:{PEER_PORT}",
            if member.id == id { name } else { &member.name },
            member.address
        )
    };
    let peers = members.iter().map(peer).collect::<Vec<_>>().join(",");
    let role = if *is_learner { " as learner" } else { "" };
    format!(
        "Member {id:x} added{role} to cluster {cluster:x}\n\nETCD_NAME={name:?}\nETCD_INITIAL_CLUSTER={peers:?}\n\
         ETCD_INITIAL_ADVERTISE_PEER_URLS=\"https://{address}:{PEER_PORT}\"\nETCD_INITIAL_CLUSTER_STATE=\"existing\"\n"
    )
}
