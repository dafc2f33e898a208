//! What a server or a tool refuses to do, where the host has no program to compare with.

use super::podlab_shell::Sandbox;

/// Source: PostgreSQL's answers to the same statements.
#[test]
fn a_wildcard_needs_all_its_columns_grouped() {
    let output = Sandbox::with_image("postgres:18", "sh").run(
        "POSTGRES_PASSWORD=secret docker-entrypoint.sh postgres >/dev/null 2>&1 & sleep 10
        query() { psql -U postgres -qtAc \"$1\"; }
        query 'create table t (id int primary key, a int); insert into t values (1, 5)'
        query 'select * from t group by a'
        query 'select * from t group by id'
        query 'select * from t group by a, id'
        query 'select *, count(*) from t group by 2, 1'
        kill $!",
    );

    let refusal = "ERROR:  column \"t.id\" must appear in the GROUP BY clause";
    assert!(output.stderr.starts_with(refusal), "{output}");
    assert_eq!(output.stdout, "1|5\n1|5\n1|5|1\n");
}

#[test]
fn a_redis_replica_refuses_flushall() {
    let output = Sandbox::with_image("redis", "sh").run(
        "redis-server >/dev/null & sleep 1
        redis-cli set a 1; redis-cli replicaof 127.0.0.1 1; redis-cli flushall; redis-cli get a
        kill $!",
    );

    let refusal = "READONLY You can't write against a read only replica.";
    assert_eq!(output.stdout, format!("OK\nOK\n{refusal}\n\n1\n"));
}

#[test]
fn xargs_says_when_it_holds_commands_back() {
    let mut sandbox = Sandbox::new("dash");
    let many = sandbox.run("yes 1 | head -n 70 | xargs -n 1 -P 100 sleep");
    assert_eq!(many.stderr, "podlab: xargs runs at most 64 commands at once\n");

    let few = sandbox.run("yes 1 | head -n 3 | xargs -n 1 -P 0 sleep");
    assert_eq!(few.stderr, "");
}

#[test]
fn awk_says_when_it_adds_no_more_fields() {
    let output = Sandbox::new("dash").run("awk 'BEGIN { $200000 = 1; NF = 300000; print NF }'");
    assert_eq!(output.stdout, "100000\n");
    assert_eq!(output.stderr, "podlab: awk extends a record to at most 100000 fields\n");
}
