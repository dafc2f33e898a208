//! Tests of PostgreSQL in a container: output against a recording of a real server, and persistence
//! on volumes.

use podlab_machine::{ContainerConfig, Mount, Signal};

use super::bench::Bench;
use super::redis::volume;

fn postgres(image: &str, mounts: Vec<Mount>, env: &[(&str, &str)]) -> ContainerConfig {
    let env = env.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
    ContainerConfig { name: "db".into(), image: image.into(), env, mounts, ..Default::default() }
}

const SECRET: (&str, &str) = ("POSTGRES_PASSWORD", "secret");

#[test]
fn a_real_postgresql_answers_the_same() {
    let mut bench = Bench::new();
    let id = bench.start(postgres("postgres:18", Vec::new(), &[SECRET]));
    bench.seconds(3);
    let mut transcript = String::new();
    let recording = include_str!("postgres_recording.txt");
    for line in recording.lines().filter_map(|line| line.strip_prefix("> ")) {
        let output = bench.run(id, &["psql", "-U", "postgres", "-c", line]);
        transcript += &format!("> {line}\n{}", output.trim_suffix("[exit 1]\n"));
    }
    assert_eq!(transcript, recording);
}

#[test]
fn tricky_and_oversized_statements_are_handled() {
    let mut bench = Bench::new();
    let id = bench.start(postgres("postgres:18", Vec::new(), &[SECRET]));
    bench.seconds(3);
    let mut query = |sql: &str| bench.run(id, &["psql", "-U", "postgres", "-tAc", sql]);
    // A string that looks like an aggregate call, or an aggregate in a subquery, does not make the
    // query aggregate.
    assert_eq!(query("select 'count(' from generate_series(1, 2)"), "count(\ncount(\n");
    assert_eq!(
        query("select n + (select count(*) from pg_database) * 0 from generate_series(1, 2) as n"),
        "1\n2\n"
    );
    assert_eq!(query("select coalesce(sum(n), 0) from generate_series(1, 2) as n"), "3\n");
    let deep = query(&format!("select 1{}", "+1".repeat(8_000)));
    assert!(deep.starts_with("ERROR:  stack depth limit exceeded\n"), "{deep}");
    let foreign = query("select 1,\r\n2,\r\n'é'\r\n)");
    assert!(foreign.starts_with("ERROR:  syntax error at or near \")\"\n"), "{foreign}");
}

#[test]
fn an_open_transaction_replays_deterministically() {
    let mut bench = Bench::new();
    let id = bench.start(postgres("postgres:18", Vec::new(), &[SECRET]));
    bench.seconds(3);
    let started_at = bench.now;
    // Each meta-command ends a request to the server.
    let script = "create table v (id uuid); begin; select pg_sleep(2); insert into v select gen_random_uuid();\n\\echo -\n\
                  select * from v;\n\\echo -\ncommit;\n\\echo -\nselect * from v;\n";
    let output =
        bench.run(id, &["sh", "-c", &format!("printf '{script}' | psql -U postgres -qtA")]);
    let uuids: Vec<&str> = output.lines().filter(|line| line.len() == 36).collect();
    assert_eq!(uuids.len(), 2, "{output}");
    assert_eq!(uuids[0], uuids[1]);
    assert!(bench.now.since(started_at).as_secs() < 3, "it sleeps once");
}

#[test]
fn the_first_start_makes_a_database_and_runs_its_scripts() {
    let mut bench = Bench::new();
    let env = [SECRET, ("POSTGRES_DB", "shop"), ("POSTGRES_USER", "ann")];
    let id = bench.start(postgres("postgres:16", Vec::new(), &env));
    bench.seconds(3);
    let session = bench.session(
        id,
        &[
            "psql -c 'select 1'",
            "psql -U ann shop -tAc 'select current_database()'",
            "psql -h 127.0.0.1 -U ann shop -tAc 'select current_user'",
            "printf 'create table a(n int);\\ninsert into a values (1),(2);\\nselec;\\n\\\\dt\\n' > /tmp/f; psql -U ann shop -f /tmp/f",
            "psql -U ann shop -v ON_ERROR_STOP=1 -f /tmp/f",
            "echo 'select sum(n) from a' | psql -U ann -d shop",
            "psql -U ann shop -qtA -F, -c 'select n, n*2 from a order by n' -c 'select 3'",
            "psql -U ann shop -x -c 'select n from a limit 1'",
            "psql -U ann nope -c 'select 1'",
            "psql -h nowhere -U ann -c 'select 1'",
            "psql -p 7 -U ann -c 'select 1'",
            "pg_isready; pg_isready -p 7",
        ],
    );
    insta::assert_snapshot!(bench.log(id) + "\n" + &session);
}

#[test]
fn a_killed_server_runs_through_its_log_and_has_lost_nothing() {
    let mut bench = Bench::new();
    let mounts = volume(&mut bench, "/var/lib/postgresql/data");
    let first = bench.start(postgres("postgres:17", mounts.clone(), &[SECRET]));
    bench.seconds(3);
    let sql = "create table visits (id serial, at timestamptz default now()); insert into visits default values";
    bench.run(first, &["psql", "-U", "postgres", "-c", sql]);
    let select = ["psql", "-U", "postgres", "-tAc", "select * from visits"];
    let before = bench.run(first, &select);
    bench.signal(first, Signal::Kill);
    bench.seconds(1);
    // A password is required only for an uninitialized directory.
    let second = bench.start(postgres("postgres:17", mounts.clone(), &[]));
    bench.seconds(1);
    assert_eq!(bench.run(second, &select), before);
    bench.signal(second, Signal::Int);
    bench.seconds(1);
    let newer = bench.start(postgres("postgres:18", mounts, &[SECRET]));
    bench.seconds(1);
    insta::assert_snapshot!(bench.log(second) + "\n" + &bench.log(newer));
}

#[test]
fn without_a_password_or_an_empty_folder_there_is_no_first_start() {
    let mut bench = Bench::new();
    let bare = bench.start(postgres("postgres:17", Vec::new(), &[]));
    let mounts = volume(&mut bench, "/var/lib/postgresql/data");
    let other = bench.start(ContainerConfig {
        command: ["sh", "-c", "mkdir /var/lib/postgresql/data/lost+found"]
            .map(str::to_owned)
            .to_vec(),
        ..postgres("postgres:17", mounts.clone(), &[])
    });
    bench.seconds(1);
    assert_eq!(bench.log(other), "");
    let full = bench.start(postgres("postgres:17", mounts.clone(), &[SECRET]));
    let below = ("PGDATA", "/var/lib/postgresql/data/pgdata");
    let fine = bench.start(postgres("postgres:17", mounts, &[SECRET, below]));
    bench.seconds(3);
    assert!(bench.run(fine, &["pg_isready"]).ends_with("accepting connections\n"));
    insta::assert_snapshot!(bench.log(bare) + "\n" + &bench.log(full));
}

#[test]
fn the_write_ahead_log_names_the_seed_and_the_request() {
    let mut bench = Bench::new();
    let id = bench.start(postgres("postgres:18", Vec::new(), &[SECRET]));
    bench.seconds(3);
    bench.run(id, &["psql", "-U", "postgres", "-c", "create table t (n int)"]);

    let log = bench.run(id, &["sh", "-c", "cat $PGDATA/pg_wal/podlab.log"]);
    assert!(log.contains(r#""seed":"#) && log.contains(r#""request":"#), "{log}");
}
