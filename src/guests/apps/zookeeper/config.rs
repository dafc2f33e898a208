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

impl Config {
    pub(super) fn read(file: &str, ctx: &mut GuestContext<'_, '_>) -> Result<Self, String> {
        let text = ctx.read_text(file).map_err(|_| format!("{file} file is missing"))?;
        let values: SortedMap<&str, &str> = text
            .lines()
            .filter_map(|line| line.split_once('='))
            .map(|(name, value)| (name.trim(), value.trim()))
            .collect();
        let data_dir = (*values.get("dataDir").ok_or("dataDir is not set")?).to_owned();

        let mut members = SortedMap::new();
        let mut client_port = values.get("clientPort").copied();
        for (id, value) in values
            .iter()
            .filter_map(|(name, value)| Some((name.strip_prefix("server.")?.parse().ok()?, value)))
        {
            members.insert(
                id,
                Member::parse(value)
                    .ok_or_else(|| format!("{value} does not have the form host:port:port"))?,
            );
            client_port = client_port
                .or(value.split_once(';').and_then(|(_, address)| address.rsplit(':').next()));
        }

        // A single server runs standalone and needs no `myid`.
        let id = if members.len() < 2 {
            members.clear();
            1
        } else {
            let text = ctx
                .read_text(&format!("{data_dir}/myid"))
                .map_err(|_| format!("{data_dir}/myid file is missing"))?;
            text.trim()
                .parse()
                .ok()
                .filter(|id| members.contains_key(id))
                .ok_or_else(|| format!("My id {} not in the peer list", text.trim()))?
        };

        let client_port =
            client_port.and_then(|port| port.parse().ok()).ok_or("clientPort is not set")?;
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
