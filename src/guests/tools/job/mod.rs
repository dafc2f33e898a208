//! Tools that take time, use the network, or start other commands.

mod find;
mod find_expression;
mod follow;
mod getent;
mod ping;
mod stress;
mod timeout;
mod top;
mod xargs;

pub(super) use self::find::Find;
pub(super) use self::follow::Follow;
pub(super) use self::getent::Getent;
pub(super) use self::ping::Ping;
pub(super) use self::stress::Stress;
pub(super) use self::timeout::Timeout;
pub(super) use self::top::Top;
pub(super) use self::xargs::Xargs;
