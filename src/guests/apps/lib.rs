//! The applications of Kubernetes' tutorials and tests: agnhost, the sample API server, the
//! guestbook, WordPress and ZooKeeper. Also short scripts in Python, JavaScript and Ruby.
//!
//! **Why no library.** The originals are programs in Go, PHP and Java, and podlab runs no foreign
//! code. A real interpreter of Python or JavaScript could not be cloned in the middle of a script,
//! as a rewind needs.

mod agnhost;
mod guestbook;
mod no_new_privs;
mod sample_apiserver;
mod script;
mod wordpress;
mod zookeeper;

use self::zookeeper::cli::ZkCli;
use podlab_guest_common::server::Started;
use podlab_machine::guest::Command;
use podlab_machine::guest::Installed::OnRequest;

pub use self::agnhost::start as start_agnhost;
pub use self::no_new_privs::start as start_no_new_privs;
pub use self::script::start as start_script;
pub use self::zookeeper::start as start_zookeeper;

/// The tools of this crate, for the registry.
pub const COMMANDS: &[Command] =
    &[Command::guest("zkCli.sh", OnRequest, |context| Ok(Box::new(ZkCli::new(context))))];

pub fn start_guestbook() -> Started {
    Ok(Box::<guestbook::Guestbook>::default())
}

pub fn start_sample_apiserver() -> Started {
    Ok(Box::<sample_apiserver::SampleApiServer>::default())
}

pub fn start_wordpress() -> Started {
    Ok(Box::<wordpress::Wordpress>::default())
}
