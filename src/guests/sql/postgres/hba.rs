//! `pg_hba.conf`: which clients may connect, and whether they need a password.
//!
//! Source: the PostgreSQL manual, "The pg_hba.conf File". A line with anything that is not modelled,
//! such as a host name, a group or the method `peer`, is refused like one with a mistake.

use std::net::IpAddr;

use ipnet::IpNet;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Method {
    Trust,
    Password,
    Reject,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Rules(Vec<Rule>);

#[derive(Clone, Debug)]
struct Rule {
    clients: Clients,
    /// This and `users` are lists with commas.
    databases: String,
    users: String,
    method: Method,
}

#[derive(Clone, Debug)]
enum Clients {
    UnixSocket,
    AnyAddress,
    Network(IpNet),
    /// No simulated client encrypts its connection.
    Encrypted,
}

impl Rules {
    /// The error is the number of the first line that cannot be used.
    pub(super) fn parse(text: &str) -> Result<Self, usize> {
        let mut rules = Vec::new();
        for (line, number) in text.lines().zip(1_usize..) {
            let line = line.split_once('#').map_or(line, |(rule, _)| rule).replace(", ", ",");
            let fields = Vec::from_iter(line.split_whitespace());
            if !fields.is_empty() {
                rules.push(Rule::parse(&fields).ok_or(number)?);
            }
        }
        Ok(Self(rules))
    }

    /// The method of the first line that matches. A client on the Unix socket has no address.
    pub(super) fn method(
        &self,
        from: Option<IpAddr>,
        user: &str,
        database: &str,
    ) -> Option<Method> {
        let is_user = |name: &str| name == "all" || name.trim_matches('"') == user;
        let is_database = |name: &str| match name {
            "all" => true,
            "sameuser" => database == user,
            "replication" => false,
            _ => name.trim_matches('"') == database,
        };

        let found = self.0.iter().find(|rule| {
            let is_client = match rule.clients {
                Clients::UnixSocket => from.is_none(),
                Clients::AnyAddress => from.is_some(),
                Clients::Network(network) => from.is_some_and(|from| network.contains(&from)),
                Clients::Encrypted => false,
            };
            is_client
                && rule.users.split(',').any(is_user)
                && rule.databases.split(',').any(is_database)
        });
        found.map(|rule| rule.method)
    }
}

impl Rule {
    fn parse(fields: &[&str]) -> Option<Self> {
        let &[kind, databases, users, ref address @ .., method] = fields else { return None };
        let mut names = databases.split(',').chain(users.split(','));
        if names.any(|name| name.starts_with(['+', '@', '/']) || name == "samerole") {
            return None;
        }

        let clients = match kind {
            "local" if address.is_empty() => Clients::UnixSocket,
            "hostssl" | "hostgssenc" => Clients::Encrypted,
            "host" | "hostnossl" | "hostnogssenc" => match address {
                ["all"] => Clients::AnyAddress,
                [network] => Clients::Network(network.parse().ok()?),
                [start, mask] => Clients::Network(
                    IpNet::with_netmask(start.parse().ok()?, mask.parse().ok()?).ok()?,
                ),
                _ => return None,
            },
            _ => return None,
        };
        let method = match method {
            "trust" => Method::Trust,
            "password" | "md5" | "scram-sha-256" => Method::Password,
            "reject" => Method::Reject,
            _ => return None,
        };
        Some(Self { clients, databases: databases.to_owned(), users: users.to_owned(), method })
    }
}
