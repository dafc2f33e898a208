//! Redis error replies.

/// An uppercase error code followed by a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RedisError(pub(crate) String);

pub(crate) const SYNTAX: &str = "ERR syntax error";
pub(crate) const NOT_A_NUMBER: &str = "ERR value is not an integer or out of range";
pub(crate) const NOT_A_FLOAT: &str = "ERR value is not a valid float";
pub(crate) const OVERFLOW: &str = "ERR increment or decrement would overflow";
pub(crate) const WRONG_TYPE: &str =
    "WRONGTYPE Operation against a key holding the wrong kind of value";
pub(crate) const NO_SUCH_KEY: &str = "ERR no such key";
pub(crate) const WRONG_PASSWORD: &str =
    "WRONGPASS invalid username-password pair or user is disabled.";

impl RedisError {
    pub(crate) fn wrong_arity(command: &str) -> Self {
        Self(format!("ERR wrong number of arguments for '{command}' command"))
    }

    pub(crate) fn invalid_expire_time(command: &str) -> Self {
        Self(format!("ERR invalid expire time in '{command}' command"))
    }
}
impl From<&str> for RedisError {
    fn from(text: &str) -> Self {
        Self(text.to_owned())
    }
}

impl From<String> for RedisError {
    fn from(text: String) -> Self {
        Self(text)
    }
}
