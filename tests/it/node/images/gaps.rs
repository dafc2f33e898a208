//! What podlab's images lack is not held against the user, and what real volumes refuse is refused.

use insta::assert_snapshot;

use crate::workstation::run;

/// `pod NAME PATH FIELDS` makes a Pod on node-1 that has one and the same claim at that path.
const WITH_CLAIM: &str = r#"
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | k apply -f - > /dev/null
    pod() {
        echo "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {nodeSelector: {kubernetes.io/hostname: node-1},
          restartPolicy: Never, volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],
          containers: [{name: app, volumeMounts: [{name: data, mountPath: $2}], $3}]}}" | k apply -f - > /dev/null
        k wait --for condition=Ready --timeout 90s pod/$1 > /dev/null
    }"#;

#[test]
fn a_stand_in_writes_to_its_claim_and_answers_itself() {
    let script = r#"
        pod writer /data 'image: acme/shop:1, command: [sh, -c, "shop-export > /data/a; wc -c /data/a; sleep 99"]'
        k logs writer
        k run any --image acme/shop:1; sleep 10; k exec any -- curl -s localhost"#;
    assert_snapshot!(run(&format!("{WITH_CLAIM}{script}")), @r#"
    podlab: "shop-export" cannot run here, and is skipped.
    0 /data/a
    pod/any created
    podlab placeholder for acme/shop:1 in any
    "#);
}

#[test]
fn a_program_or_port_that_the_real_server_may_have_is_no_mistake() {
    let script = r#"
        k run mongo --image mongo:7 --command -- numactl --interleave=all mongod
        k run typo --image mongo:7 --restart Never --command -- mongodd
        k run queue --image rabbitmq:4 --override-type strategic --overrides '{"spec": {"containers": [{"name": "queue",
          "ports": [{"containerPort": 5672}, {"containerPort": 1883}], "startupProbe": {"tcpSocket": {"port": 1883}},
          "readinessProbe": {"exec": {"command": ["sh", "-c", "rabbitmqctl status"]}}}]}}'
        sleep 45; k get pods --no-headers | awk '{print $1, $2, $3}'
        k exec mongo -- mongosh --quiet --eval 'db.runCommand({ping: 1})'
        k exec queue -- rabbitmqctl list_queues"#;
    assert_snapshot!(run(script), @"
    pod/mongo created
    pod/typo created
    pod/queue created
    mongo 1/1 Running
    queue 1/1 Running
    typo 0/1 StartError
    { ok: 1 }
    podlab: rabbitmqctl cannot run here, although the real image may have it.
    command terminated with exit code 127
    [exit 127]
    ");
}

#[test]
fn a_question_starts_no_server() {
    let script = r#"
        docker run -q postgres:17 postgres --version; docker run -q redis redis-server -v
        docker run -q mysql mysqld --verbose --help"#;
    assert_snapshot!(run(script), @"
    postgres (PostgreSQL) 17.9
    Redis server v=8.8.0 sha=00000000:0 bits=64
    podlab: mysqld --help is not modelled
    [exit 1]
    ");
}

#[test]
fn a_second_mysql_on_a_claim_waits_for_the_first_and_gives_up() {
    let script = r#"
        server='image: mariadb:11, env: [{name: MARIADB_ROOT_PASSWORD, value: a}]'
        pod first /var/lib/mysql "$server"; pod second /var/lib/mysql "$server"; sleep 35
        k logs second | tail -2 | cut -d' ' -f3-; k get pod second -o jsonpath='{.status.phase}{"\n"}'
        pod third /var/lib/mysql "$server"; k delete pod first; sleep 5
        k logs third | grep -o 'Unable to lock\|ready for connections' | uniq"#;
    assert_snapshot!(run(&format!("{WITH_CLAIM}{script}")), @r#"
    [ERROR] [InnoDB] Unable to lock ./ibdata1 error: 11
    [Note] [InnoDB] Check that you do not already have another mysqld process using the same InnoDB data or log files.
    Failed
    pod "first" deleted from default namespace
    Unable to lock
    ready for connections
    "#);
}

#[test]
fn a_claim_above_the_volume_of_the_image_does_not_get_the_data() {
    let script = r#"
        server='image: postgres:17, env: [{name: POSTGRES_PASSWORD, value: a}]'
        pod db /var/lib/postgresql "$server"; sleep 8
        k exec db -- sh -c 'psql -U postgres -c "create table orders (id int)"; touch /var/lib/postgresql/kept'
        k delete pod db; pod db /var/lib/postgresql "$server"; sleep 8
        k exec db -- sh -c 'ls /var/lib/postgresql; psql -U postgres -c "select * from orders" 2>&1 | head -1' "#;
    assert_snapshot!(run(&format!("{WITH_CLAIM}{script}")), @r#"
    CREATE TABLE
    pod "db" deleted from default namespace
    data
    kept
    lost+found
    ERROR:  relation "orders" does not exist
    "#);
}
