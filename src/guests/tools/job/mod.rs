//! Tools that take time, use the network, or start other commands.

pub(super) mod dd;
pub(super) mod exec;
mod find;
mod find_expression;
mod find_format;
mod getent;
mod ping;
mod seq;
mod sleep;
mod stress;
mod timeout;
mod top;
mod xargs;
mod yes;

pub(super) use self::find::Find;
pub(super) use self::getent::Getent;
pub(super) use self::ping::Ping;
pub(super) use self::seq::Seq;
pub(super) use self::sleep::Sleep;
pub(super) use self::stress::Stress;
pub(super) use self::timeout::Timeout;
pub(super) use self::top::Top;
pub(super) use self::xargs::Xargs;
pub(super) use self::yes::Yes;
