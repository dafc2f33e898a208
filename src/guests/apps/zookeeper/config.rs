//! `zoo.cfg` and `myid`.

use podlab_engine::SortedMap;
use podlab_machine::guest::GuestContext;

#[derive(Clone, Debug)]
pub(super) struct Config {
    pub(super) id: u32,
    pub(super) client_port: u16,
    pub(super) data_dir: String,
    /// Empty for a standalone server.
    pub(super) members: SortedMap<u32, Member>,
    /// `4lw.commands.whitelist`
    pub(super) allowed_words: String,
}

#[derive(Clone, Debug)]
pub(super) struct Member {
    pub(super) host: String,
    pub(super) quorum_port: u16,
    pub(super) election_port: u16,
}

#[derive(Debug, thiserror::Error)]
pub(super) enum ConfigError {
    #[error("{0} file is missing")]
    MissingFile(String),
    #[error("{0} is not set")]
    NotSet(&'static str),
    #[error("{0} does not have the form host:port:port")]
    BadMember(String),
    #[error("My id {0} not in the peer list")]
    UnknownId(String),
}

fn read_file(file: &str, ctx: &mut GuestContext<'_, '_>) -> Result<String, ConfigError> {
    ctx.read_text(file).map_err(|_| ConfigError::MissingFile(file.to_owned()))
}

impl Config {
    pub(super) fn read(file: &str, ctx: &mut GuestContext<'_, '_>) -> Result<Self, ConfigError> {
        let text = read_file(file, ctx)?;
        let values: SortedMap<&str, &str> = text
            .lines()
            .filter_map(|line| line.split_once('='))
            .map(|(name, value)| (name.trim(), value.trim()))
            .collect();
        let data_dir = (*values.get("dataDir").ok_or(ConfigError::NotSet("dataDir"))?).to_owned();

        let mut members = SortedMap::new();
        let mut client_port = values.get("clientPort").copied();
        for (name, &value) in &values {
            let Some(Ok(id)) = name.strip_prefix("server.").map(str::parse) else { continue };
            let member =
                Member::parse(value).ok_or_else(|| ConfigError::BadMember(value.to_owned()))?;
            members.insert(id, member);

            // The client port may also follow a member, as in `zk-0:2888:3888;2181`.
            if client_port.is_none()
                && let Some((_, address)) = value.split_once(';')
            {
                client_port = address.rsplit(':').next();
            }
        }

        // A single server runs standalone and needs no `myid`.
        let id = if members.len() < 2 {
            members.clear();
            1
        } else {
            let text = read_file(&format!("{data_dir}/myid"), ctx)?;
            match text.trim().parse() {
                Ok(id) if members.contains_key(&id) => id,
                _ => return Err(ConfigError::UnknownId(text.trim().to_owned())),
            }
        };

        let client_port = client_port.and_then(|port| port.parse().ok());
        let client_port = client_port.ok_or(ConfigError::NotSet("clientPort"))?;
        Ok(Self {
            id,
            client_port,
            data_dir,
            members,
            allowed_words: values.get("4lw.commands.whitelist").copied().unwrap_or("*").to_owned(),
        })
    }

    pub(super) fn is_majority(&self, count: usize) -> bool {
        count > self.members.len() / 2
    }
}

impl Member {
    fn parse(text: &str) -> Option<Self> {
        let mut parts = text.split([':', ';']);
        Some(Self {
            host: parts.next()?.to_owned(),
            quorum_port: parts.next()?.parse().ok()?,
            election_port: parts.next()?.parse().ok()?,
        })
    }
}
