//! Fuzz tests: no input makes a data server panic, hang or exhaust memory.

use std::cell::RefCell;
use std::fmt::Debug;

use podlab_engine::CauseId;
use podlab_guest_redis::{PROTOCOL, command_names};
use podlab_machine::{ContainerConfig, ContainerId, HttpRequest};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngSeed, TestRunner};

use super::bench::Bench;

/// Cases in the `#[ignore]`d variants; the short variants take at most a second.
const LONG_RUN_CASES: u32 = 20_000;

/// Uses a fixed seed, so that a very slow case shows up when it is introduced and not in a random
/// later run.
fn run_cases<S: Strategy>(cases: u32, strategy: S, test: impl Fn(S::Value))
where
    S::Value: Debug,
{
    let config = Config {
        cases,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(36),
        ..Config::default()
    };
    let result = TestRunner::new(config).run(&strategy, |value| {
        test(value);
        Ok(())
    });
    if let Err(error) = result {
        panic!("{error}");
    }
}

/// Picks one item of a ` ¦ `-separated list.
fn one_of(list: &'static str) -> impl Strategy<Value = &'static str> + Clone {
    select(list.split(" ¦ ").collect::<Vec<_>>())
}

fn start_server(image: &str) -> (Bench, ContainerId) {
    let mut bench = Bench::new();
    let env = vec![("POSTGRES_PASSWORD".into(), "secret".into())];
    let id = bench.start(ContainerConfig {
        name: "db".into(),
        image: image.into(),
        env,
        ..Default::default()
    });
    bench.seconds(3);
    (bench, id)
}

const TABLES: &str = "create table a(id int primary key, name text unique, n numeric(8,2) default 1, at timestamptz default now()); \
create table b(id serial primary key, a_id int references a(id), note varchar(10) check (note <> 'x')); \
insert into a(id, name) values (1, 'one'), (2, 'two'), (3, null); insert into b(a_id, note) values (1, 'y'), (null, 'z')";

const ATOMS: &str = "1 ¦ 0 ¦ -1 ¦ 2147483647 ¦ 9223372036854775807 ¦ 99999999999999999999 ¦ 1e308::float8 ¦ 1e-999 ¦ 0.1 ¦ 'a' ¦ '' ¦ '1' ¦ null ¦ \
true ¦ a.id ¦ a.name ¦ a.n ¦ a.at ¦ b.id ¦ n ¦ name ¦ id ¦ excluded.n ¦ now() ¦ random() ¦ count(*) ¦ interval '1 month' ¦ \
interval '99999999 years' ¦ date '9999-12-29' ¦ date '0001-01-01' ¦ '2024-02-30' ¦ '24:61' ¦ repeat('x', 1000000000) ¦ \
repeat('ab', 100000) ¦ '{\"a\":[1]}'::jsonb ¦ 'é💥\u{202e}' ¦ '%_%\\' ¦ generate_series(1,3) ¦ *";
const FUNCTIONS: &str = "sum ¦ avg ¦ min ¦ count ¦ string_agg ¦ any_value ¦ coalesce ¦ greatest ¦ nullif ¦ round ¦ ceil ¦ abs ¦ sqrt ¦ mod ¦ repeat ¦ \
replace ¦ substr ¦ left ¦ right ¦ length ¦ upper ¦ reverse ¦ concat ¦ setval ¦ nextval ¦ pg_sleep ¦ pg_size_pretty ¦ lower ¦ \
generate_series ¦ to_char ¦ nope";
const OPERATORS: &str = "+ ¦ - ¦ * ¦ / ¦ % ¦ ^ ¦ || ¦ = ¦ <> ¦ < ¦ >= ¦ and ¦ or ¦ like ¦ not ilike ¦ is distinct from ¦ between 0 and ¦ in";
const TYPES: &str = "int ¦ smallint ¦ numeric ¦ numeric(3,1) ¦ float8 ¦ real ¦ text ¦ char(3) ¦ varchar(2) ¦ date ¦ timestamp ¦ timestamptz ¦ \
interval ¦ bool ¦ uuid ¦ json ¦ char(10000000)";
const SOURCES: &str = "a ¦ b ¦ a, b ¦ a join b on a.id = b.a_id ¦ a left join b using (id) ¦ a full join b on a.id < b.id ¦ a, a c, b d, b e ¦ \
generate_series(1, 1000000000000) n ¦ generate_series(1, 2000) a(id), generate_series(1, 2000) b(id), b c ¦ \
(select * from a) a ¦ (values (1, 'x'), (2, null)) as a(id, name) ¦ nope";
const TAILS: &str = " ¦ group by a.id ¦ group by 1 ¦ order by 1 desc ¦ order by random() limit 2 ¦ having count(*) > 0 ¦ offset 1000000000000 ¦ \
limit -1 ¦ union select 1 ¦ union all select * from a ¦ ; ¦ for update ¦ returning *";

fn expression() -> impl Strategy<Value = String> {
    one_of(ATOMS).prop_map(str::to_owned).prop_recursive(5, 24, 3, |inner| {
        let one = || inner.clone();
        prop_oneof![
            (one_of(FUNCTIONS), prop::collection::vec(one(), 0..4))
                .prop_map(|(name, expr)| format!("{name}({})", expr.join(", "))),
            (one(), one_of(OPERATORS), one())
                .prop_map(|(left, sign, right)| format!("({left} {sign} {right})")),
            (one(), one_of(TYPES)).prop_map(|(expr, kind)| format!("({expr})::{kind}")),
            (one(), one(), one()).prop_map(|(when, then, other)| format!(
                "case when {when} then {then} else {other} end"
            )),
            (one(), one())
                .prop_map(|(expr, condition)| format!("(select {expr} from b where {condition})")),
        ]
    })
}

fn statement() -> impl Strategy<Value = String> {
    let expr = expression;
    prop_oneof![
        4 => (expr(), expr(), one_of(SOURCES), expr(), one_of(TAILS))
            .prop_map(|(one, two, from, condition, tail)| format!("select {one}, {two} from {from} where {condition} {tail}")),
        4 => (expr(), one_of(SOURCES), one_of(TAILS)).prop_map(|(one, from, tail)| format!("select {one} from {from} {tail}")),
        1 => (expr(), expr()).prop_map(|(id, name)| format!("insert into a(id, name) values ({id}, {name})")),
        1 => (expr(), expr()).prop_map(|(id, n)| format!("insert into a(id) values ({id}) on conflict (id) do update set n = {n}")),
        1 => (expr(), expr()).prop_map(|(n, condition)| format!("update a set n = {n} where {condition} returning *")),
        1 => expr().prop_map(|condition| format!("delete from a where {condition}")),
        1 => (expr(), one_of(SOURCES)).prop_map(|(expr, from)| format!("create table c as select {expr} as x from {from}; drop table c cascade")),
        1 => (one_of(TYPES), expr()).prop_map(|(kind, expr)| format!("alter table a add column x {kind} default {expr}")),
        1 => select(&["alter table a drop column name", "alter table a drop column id", "truncate a cascade", "begin", "commit", "rollback",
            "alter table b rename to c", "drop table a", "create index on a(n)", "with a as (select *, * from a) select * from a, a b"][..])
            .prop_map(str::to_owned),
    ]
}

/// A statement with a stray token inserted, and possibly truncated after it.
fn mangled_statement() -> impl Strategy<Value = String> {
    (
        statement(),
        any::<prop::sample::Index>(),
        select(&["", "(", "'", "\"", "$$", "--", "/*", "\u{0}", "💥", ",", "\\", ";"][..]),
        any::<bool>(),
    )
        .prop_map(|(text, at, sign, is_cut)| {
            let at =
                text.char_indices().nth(at.index(text.chars().count())).map_or(0, |(at, _)| at);
            format!("{}{sign}{}", &text[..at], if is_cut { "" } else { &text[at..] })
        })
}

fn fuzz_postgres(cases: u32) {
    let (mut bench, id) = start_server("postgres:18");
    bench.run(id, &["psql", "-U", "postgres", "-c", TABLES]);
    let strategy =
        prop::collection::vec(prop_oneof![3 => statement(), 1 => mangled_statement()], 1..4);
    run_cases(cases, strategy, |statements| {
        let mut bench = bench.clone();
        for sql in &statements {
            let output = bench.run(id, &["psql", "-U", "postgres", "-c", sql]);
            assert!(!output.contains("server closed the connection"), "{sql}: {output}");
        }
        assert_eq!(bench.run(id, &["psql", "-U", "postgres", "-tAc", "select 1"]), "1\n");
    });
}

#[test]
fn no_statement_can_break_a_postgresql() {
    fuzz_postgres(60);
}

#[test]
#[ignore = "takes minutes"]
fn no_statement_can_break_a_postgresql_however_long_one_tries() {
    fuzz_postgres(LONG_RUN_CASES);
}

const REDIS_ARGS: &str = "k ¦ l ¦ h ¦ s ¦ z ¦ n ¦ 0 ¦ 1 ¦ -1 ¦ 9223372036854775807 ¦ -9223372036854775808 ¦ 99999999999999999999 ¦ 1e308 ¦ inf ¦ -inf ¦ \
nan ¦  ¦ a b ¦ * ¦ *a*a*a*a*b ¦ [^a- ¦ \\ ¦ é💥 ¦ (1 ¦ ex ¦ px ¦ nx ¦ xx ¦ gt ¦ incr ¦ limit ¦ withscores ¦ match ¦ count ¦ \
rev ¦ byscore ¦ left ¦ before ¦ get ¦ keepttl ¦ set ¦ maxmemory ¦ maxmemory-policy ¦ allkeys-lru ¦ save ¦ 100 ¦ usage ¦ \
encoding ¦ 536870911";
const REDIS_SEED_COMMANDS: &str = "set k 1\nrpush l a b a\nhset h a 1 b 2\nsadd s 1 2 x\nzadd z 1 a 2 b\nset n 9223372036854775807\n";

fn fuzz_redis(cases: u32) {
    let (mut bench, id) = start_server("redis:8");
    bench.session(id, &[&format!("printf '{REDIS_SEED_COMMANDS}' | redis-cli")]);
    let names: Vec<&str> = command_names().filter(|name| *name != "shutdown").collect();
    let command = (select(names), prop::collection::vec(one_of(REDIS_ARGS), 0..6));
    let output_flag = prop::option::of(select(&["--no-raw", "--csv", "-r2"][..]));
    let commands = prop::collection::vec((output_flag, command), 1..5);
    run_cases(cases, commands, |commands| {
        let mut bench = bench.clone();
        for (output_flag, (name, args)) in &commands {
            let argv: Vec<&str> = ["redis-cli"]
                .into_iter()
                .chain(*output_flag)
                .chain([*name])
                .chain(args.iter().copied())
                .collect();
            bench.run(id, &argv);
        }
        let output = bench.run(id, &["redis-cli", "ping"]);
        assert!(output == "PONG\n" || output.starts_with("NOAUTH"), "{output}");
    });
}

#[test]
fn no_command_can_break_a_redis() {
    fuzz_redis(300);
}

#[test]
#[ignore = "takes minutes"]
fn no_command_can_break_a_redis_however_long_one_tries() {
    fuzz_redis(LONG_RUN_CASES);
}

const RESP_FRAGMENTS: &[&[u8]] = &[
    b"*",
    b"$",
    b"3",
    b"1",
    b"-1",
    b"0",
    b"99999999999",
    b"\r\n",
    b"\n",
    b"\r",
    b"get",
    b"set k 'a",
    b"\"",
    b" ",
    b"\0",
    b"multi\r\n",
    b"exec\r\n",
    b"*1\r\n",
    b"$4\r\nping\r\n",
    b"*2\r\n$3\r\nget\r\n$1\r\nk\r\n",
    b"incr n\r\n",
    b"+",
    b":",
    b"\xff\xfe",
];

#[test]
fn no_bytes_can_break_a_redis() {
    let (bench, id) = start_server("redis:8");
    let sandbox = bench.sandbox_of(id);
    run_cases(500, prop::collection::vec(select(RESP_FRAGMENTS), 0..12), |pieces| {
        let mut bench = bench.clone();
        let request = HttpRequest::with_protocol(6_379, PROTOCOL, pieces.concat());
        bench.machine.http_request(bench.now, sandbox, request, CauseId::NONE);
        bench.seconds(1);
        assert_eq!(bench.run(id, &["redis-cli", "ping"]), "PONG\n");
    });
}

const ETCDCTL_ARGS: &str = "endpoint ¦ health ¦ status ¦ get ¦ /registry ¦ --prefix ¦ --limit=-1 ¦ --limit ¦ 99999999999999999999 ¦ --rev=5 ¦ -w ¦ table ¦ \
--write-out=json ¦ fields ¦ --endpoints ¦ 127.0.0.1:2379, ¦ https://[::1]:99999 ¦ --endpoints=💥 ¦ --command-timeout=1s ¦ \
--command-timeout=-5 ¦ --command-timeout=1e99h ¦ --cluster ¦ member ¦ list ¦ compact ¦ -3 ¦ defrag ¦ alarm ¦ disarm ¦ \
snapshot ¦ save ¦ /tmp/x ¦ -- ¦  ¦ --cert ¦ --key= ¦ version ¦ put";

#[test]
fn no_words_can_break_etcdctl() {
    let (bench, id) = start_server("registry.k8s.io/etcd:3.6.6-0");
    let bench = RefCell::new(bench);
    run_cases(300, prop::collection::vec(one_of(ETCDCTL_ARGS), 0..7), |args| {
        for tool in ["etcdctl", "etcdutl"] {
            let argv: Vec<&str> = [tool].into_iter().chain(args.iter().copied()).collect();
            bench.borrow_mut().run(id, &argv);
        }
    });
}
