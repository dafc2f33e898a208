//! Web servers and proxies that read their real configuration files: nginx, httpd, HAProxy, Caddy
//! and Envoy. Also `socat`, and a plain file server.
//!
//! **Why no library.** The lessons are about these servers' own configuration files and messages,
//! which no HTTP library reads. And a server here has to be a value that can be cloned, and that
//! waits on the simulated clock.

mod addresses;
mod file_server;
mod nginx;
mod server;
mod socat;

use podlab_guest_common::server::Started;

pub use self::nginx::start as start_nginx;
pub use self::server::caddy::start as start_caddy;
pub use self::server::envoy::start as start_envoy;
pub use self::server::haproxy::start as start_haproxy;
pub use self::server::httpd::start as start_httpd;
pub use self::socat::start as start_socat;

pub fn start_file_server() -> Started {
    Ok(Box::new(file_server::FileServer))
}
