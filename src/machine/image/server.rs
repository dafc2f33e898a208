//! The servers that an image can ask for and that podlab has code for.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The kind of data server that a program runs, which also decides its protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename = "Kept", rename_all = "lowercase")]
pub enum DataServerKind {
    /// A key-value store, modelled on Redis 8.
    Redis,
    /// A relational database, modelled on PostgreSQL 18.
    Postgres,
}

impl DataServerKind {
    /// The protocol name used in requests.
    #[must_use]
    pub const fn protocol(self) -> &'static str {
        match self {
            Self::Redis => "redis",
            Self::Postgres => "postgresql",
        }
    }
}

/// The programs that podlab has code for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum BuiltinKind {
    /// The test program of Kubernetes; its first argument is the subcommand.
    Agnhost,
    /// Kubernetes' example of an aggregated API server.
    SampleApiServer,
    /// Serves the files of the container, and lists its folders.
    FileServer,
    /// `python -c`, for short scripts.
    Python,
    /// `node -e`, for short scripts.
    Node,
    /// `ruby -e`, for short scripts.
    Ruby,
    /// nginx, which reads `/etc/nginx/nginx.conf`.
    Nginx,
    /// The server of MySQL or MariaDB.
    Mysqld,
    /// A ZooKeeper server; its last argument is its `zoo.cfg`.
    Zookeeper,
    /// The frontend of the guestbook tutorial, which uses Redis.
    Guestbook,
    /// WordPress, which uses MySQL.
    Wordpress,
    /// Apache's httpd, which reads `/usr/local/apache2/conf/httpd.conf`.
    Httpd,
    /// HAProxy, which reads the files after `-f`.
    Haproxy,
    /// Caddy, which reads a Caddyfile.
    Caddy,
    /// Envoy, which reads the static resources of the file after `-c`.
    Envoy,
    /// `socat` from a TCP port to another server.
    Socat,
    /// A program that is setuid root and prints its effective user.
    NoNewPrivs,
}
