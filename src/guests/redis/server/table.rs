//! The Redis command table: name, arity and handler.

use podlab_machine::guest::GuestContext;

use super::call::{Call, CommandResult};
use super::resp::Text;
use super::{Redis, admin, hashes, keys, lists, replication, sets, sorted_sets, strings};
use Handler::{Connection, Grow, Read, Server, Shrink};

#[derive(Clone, Copy)]
pub(super) enum Handler {
    Read(fn(&mut Call<'_>) -> CommandResult),
    /// A write that is allowed when memory is full.
    Shrink(fn(&mut Call<'_>) -> CommandResult),
    /// A write that is rejected when memory is full.
    Grow(fn(&mut Call<'_>) -> CommandResult),
    /// An administration command.
    Server(fn(&mut Redis, &[Text], &mut GuestContext<'_, '_>) -> CommandResult),
    /// A connection or transaction command, handled in [`super::connection`].
    Connection,
}

pub(super) struct Command {
    pub(super) name: &'static str,
    /// Argument count including the name; negative means "at least". Source: `COMMAND INFO` of 8.8.
    arity: i8,
    pub(super) handler: Handler,
}

impl Command {
    pub(super) fn accepts_arg_count(&self, count: usize) -> bool {
        let wanted = usize::from(self.arity.unsigned_abs());
        if self.arity < 0 { count >= wanted } else { count == wanted }
    }

    /// `name` must be lowercase.
    pub(super) fn lookup(name: &str) -> Option<&'static Self> {
        COMMANDS.iter().find(|command| command.name == name)
    }
}

const fn command(name: &'static str, arity: i8, handler: Handler) -> Command {
    Command { name, arity, handler }
}

pub(super) const COMMANDS: &[Command] = &[
    command("ping", -1, Connection),
    command("echo", 2, Connection),
    command("auth", -2, Connection),
    command("select", 2, Connection),
    command("quit", -1, Connection),
    command("multi", 1, Connection),
    command("exec", 1, Connection),
    command("discard", 1, Connection),
    command("watch", -2, Connection),
    command("unwatch", 1, Connection),
    command("client", -2, Connection),
    command("dbsize", 1, Read(admin::dbsize)),
    command("flushdb", -1, Shrink(admin::flushdb)),
    command("flushall", -1, Server(admin::flushall)),
    command("info", -1, Server(admin::info)),
    command("config", -2, Server(admin::config)),
    command("save", 1, Server(admin::save)),
    command("bgsave", -1, Server(admin::bgsave)),
    command("bgrewriteaof", 1, Server(admin::bgrewriteaof)),
    command("lastsave", 1, Server(admin::lastsave)),
    command("shutdown", -1, Server(admin::shutdown)),
    command("time", 1, Server(admin::time)),
    command("role", 1, Server(replication::role)),
    command("replicaof", 3, Server(replication::replicaof)),
    command("slaveof", 3, Server(replication::replicaof)),
    command("debug", -2, Server(admin::debug)),
    command("publish", 3, Server(admin::publish)),
    command("wait", 3, Server(admin::publish)),
    command("del", -2, Shrink(keys::del)),
    command("unlink", -2, Shrink(keys::del)),
    command("exists", -2, Read(keys::exists)),
    command("touch", -2, Read(keys::exists)),
    command("type", 2, Read(keys::key_type)),
    command("keys", 2, Read(keys::keys)),
    command("scan", -2, Read(keys::scan)),
    command("randomkey", 1, Read(keys::randomkey)),
    command("rename", 3, Shrink(keys::rename)),
    command("renamenx", 3, Shrink(keys::rename)),
    command("copy", -3, Grow(keys::copy)),
    command("expire", -3, Shrink(keys::expire)),
    command("pexpire", -3, Shrink(keys::expire)),
    command("expireat", -3, Shrink(keys::expire)),
    command("pexpireat", -3, Shrink(keys::expire)),
    command("ttl", 2, Read(keys::ttl)),
    command("pttl", 2, Read(keys::ttl)),
    command("expiretime", 2, Read(keys::ttl)),
    command("pexpiretime", 2, Read(keys::ttl)),
    command("persist", 2, Shrink(keys::persist)),
    command("object", -2, Read(keys::object)),
    command("memory", -2, Read(keys::memory)),
    command("set", -3, Grow(strings::set)),
    command("setex", 4, Grow(strings::setex)),
    command("psetex", 4, Grow(strings::setex)),
    command("setnx", 3, Grow(strings::setnx)),
    command("get", 2, Read(strings::get)),
    command("getset", 3, Grow(strings::getset)),
    command("getdel", 2, Shrink(strings::getdel)),
    command("getex", -2, Shrink(strings::getex)),
    command("mset", -3, Grow(strings::mset)),
    command("msetnx", -3, Grow(strings::mset)),
    command("mget", -2, Read(strings::mget)),
    command("incr", 2, Grow(strings::incr)),
    command("decr", 2, Grow(strings::incr)),
    command("incrby", 3, Grow(strings::incr)),
    command("decrby", 3, Grow(strings::incr)),
    command("incrbyfloat", 3, Grow(strings::incrbyfloat)),
    command("append", 3, Grow(strings::append)),
    command("strlen", 2, Read(strings::strlen)),
    command("getrange", 4, Read(strings::getrange)),
    command("setrange", 4, Grow(strings::setrange)),
    command("lpush", -3, Grow(lists::push)),
    command("rpush", -3, Grow(lists::push)),
    command("lpushx", -3, Grow(lists::push)),
    command("rpushx", -3, Grow(lists::push)),
    command("lpop", -2, Shrink(lists::pop)),
    command("rpop", -2, Shrink(lists::pop)),
    command("blpop", -3, Shrink(lists::blocking_pop)),
    command("brpop", -3, Shrink(lists::blocking_pop)),
    command("llen", 2, Read(lists::len)),
    command("lrange", 4, Read(lists::lrange)),
    command("lindex", 3, Read(lists::index)),
    command("lset", 4, Grow(lists::set)),
    command("lrem", 4, Shrink(lists::rem)),
    command("ltrim", 4, Shrink(lists::trim)),
    command("linsert", 5, Grow(lists::insert)),
    command("rpoplpush", 3, Grow(lists::lmove)),
    command("lmove", 5, Grow(lists::lmove)),
    command("hset", -4, Grow(hashes::set)),
    command("hmset", -4, Grow(hashes::set)),
    command("hsetnx", 4, Grow(hashes::setnx)),
    command("hget", 3, Read(hashes::get)),
    command("hmget", -3, Read(hashes::mget)),
    command("hgetall", 2, Read(hashes::all)),
    command("hkeys", 2, Read(hashes::all)),
    command("hvals", 2, Read(hashes::all)),
    command("hscan", -3, Read(hashes::scan)),
    command("hdel", -3, Shrink(hashes::del)),
    command("hexists", 3, Read(hashes::exists)),
    command("hlen", 2, Read(hashes::len)),
    command("hstrlen", 3, Read(hashes::strlen)),
    command("hincrby", 4, Grow(hashes::incrby)),
    command("hincrbyfloat", 4, Grow(hashes::incrbyfloat)),
    command("sadd", -3, Grow(sets::add)),
    command("srem", -3, Shrink(sets::rem)),
    command("smembers", 2, Read(sets::members)),
    command("sismember", 3, Read(sets::is_member)),
    command("smismember", -3, Read(sets::is_member)),
    command("scard", 2, Read(sets::len)),
    command("spop", -2, Shrink(sets::pop)),
    command("srandmember", -2, Read(sets::random)),
    command("sinter", -2, Read(sets::combine)),
    command("sunion", -2, Read(sets::combine)),
    command("sdiff", -2, Read(sets::combine)),
    command("sinterstore", -3, Grow(sets::combine)),
    command("sunionstore", -3, Grow(sets::combine)),
    command("sdiffstore", -3, Grow(sets::combine)),
    command("smove", 4, Shrink(sets::smove)),
    command("sscan", -3, Read(sets::scan)),
    command("zadd", -4, Grow(sorted_sets::add)),
    command("zincrby", 4, Grow(sorted_sets::incrby)),
    command("zrem", -3, Shrink(sorted_sets::rem)),
    command("zscore", 3, Read(sorted_sets::scores)),
    command("zmscore", -3, Read(sorted_sets::scores)),
    command("zcard", 2, Read(sorted_sets::len)),
    command("zrank", -3, Read(sorted_sets::rank)),
    command("zrevrank", -3, Read(sorted_sets::rank)),
    command("zrange", -4, Read(sorted_sets::zrange)),
    command("zrevrange", -4, Read(sorted_sets::zrange)),
    command("zrangebyscore", -4, Read(sorted_sets::zrange)),
    command("zrevrangebyscore", -4, Read(sorted_sets::zrange)),
    command("zcount", 4, Read(sorted_sets::count)),
    command("zpopmin", -2, Shrink(sorted_sets::pop)),
    command("zpopmax", -2, Shrink(sorted_sets::pop)),
    command("zremrangebyrank", 4, Shrink(sorted_sets::remrange)),
    command("zremrangebyscore", 4, Shrink(sorted_sets::remrange)),
    command("zscan", -3, Read(sorted_sets::scan)),
];

/// The remaining Redis commands. Source: `COMMAND LIST` of 8.8.
pub(super) const NOT_MODELLED: &str = "acl arcount ardel ardelrange arget argetrange argrep arinfo arinsert arlastitems arlen armget \
armset arnext arop arring arscan arseek arset asking bitcount bitfield bitfield_ro bitop bitpos blmove blmpop brpoplpush bzmpop \
bzpopmax bzpopmin cluster command delex digest dump eval eval_ro evalsha evalsha_ro failover fcall fcall_ro function geoadd geodist \
geohash geopos georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch geosearchstore getbit hello hexpire hexpireat \
hexpiretime hgetdel hgetex hotkeys hpersist hpexpire hpexpireat hpexpiretime hpttl hrandfield hsetex httl increx latency lcs lmpop \
lolwut lpos migrate module monitor move msetex pfadd pfcount pfdebug pfmerge pfselftest psubscribe psync pubsub punsubscribe readonly \
readwrite replconf reset restore restore-asking script setbit sintercard slowlog sort sort_ro spublish ssubscribe subscribe substr \
sunsubscribe swapdb sync trimslots unsubscribe vadd vcard vdim vemb vgetattr vinfo vismember vlinks vrandmember vrange vrem vsetattr \
vsim waitaof xack xackdel xadd xautoclaim xcfgset xclaim xdel xdelex xgroup xidmprecord xinfo xlen xnack xpending xrange xread \
xreadgroup xrevrange xsetid xtrim zdiff zdiffstore zinter zintercard zinterstore zlexcount zmpop zrandmember zrangebylex zrangestore \
zremrangebylex zrevrangebylex zunion zunionstore";

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_engine::Sort;

    #[test]
    fn no_command_is_both_modelled_and_not() {
        let mut names: Vec<&str> =
            COMMANDS.iter().map(|command| command.name).chain(NOT_MODELLED.split(' ')).collect();
        let count = names.len();
        names.stable_sort();
        names.dedup();
        assert_eq!(names.len(), count);
    }
}
