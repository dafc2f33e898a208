//! Servers that keep and replicate data, and the applications of the tutorials that use them.

use super::Transcript;

const SHOP: &str = "CREATE TABLE `items` (id INT(11) UNSIGNED NOT NULL AUTO_INCREMENT, name VARCHAR(20) NOT NULL, sold BOOLEAN DEFAULT FALSE,\r
    at DATETIME DEFAULT CURRENT_TIMESTAMP, PRIMARY KEY (id), KEY by_name (name)) ENGINE=InnoDB; -- the first row\r
    INSERT INTO items (name) VALUES ('it\\'s; tea');";

#[test]
fn mysql_keeps_tables_and_accounts() {
    let mut run = Transcript::new();
    let env = "{name: MYSQL_ROOT_PASSWORD, value: top}, {name: MYSQL_PWD, value: top}, {name: MYSQL_DATABASE, value: shop}, \
               {name: MYSQL_USER, value: ann}, {name: MYSQL_PASSWORD, value: low}";
    let twice = "command: [sh, -c, 'mysqld; MYSQL_ROOT_PASSWORD=new mysqld']";
    run.configured_pod(
        "db",
        &format!("image: mysql, {twice}, env: [{env}]"),
        "/docker-entrypoint-initdb.d/shop.sql",
        SHOP,
    );
    run.pod("no-password", "image: mariadb", "");
    run.wait(25);
    run.kubectl("logs no-password");
    run.shell("db", r#"mysql shop -te 'insert into items (id, name) values (7, "jam"); insert into items (id, name) values (null, "egg"); select id, Name, sold from items; desc items'
        mysql -uann -plow -e 'show databases; create database other'
        mysql -uann -e 'select 1'; mysqladmin -uann ping; echo $?; mysql -h none; mysql none
        mysql -fe 'select * from items; use shop; select * from x; selec 1; insert into items (id, name) values (1, "x"); select x from items'
        mysql shop -e 'begin; delete from items; select count(*) from items; rollback; select count(*) AS n, database(), @@port from items\G'
        mysqladmin create copy; mysqldump shop | mysql copy; mysql -Ne 'select name from copy.items where name like "%A%" limit 1, 5'
        yes 'update shop.items set sold = sold + 1;' | head -70 | mysql; ls /var/lib/mysql | xargs; kill -9 2; mysql
        sleep 3; mysql -Ne 'select max(sold) from shop.items'; mysql -pnew"#);
    insta::assert_snapshot!(run.text);
}

#[test]
fn a_mysql_replica_begins_with_a_backup_and_follows_its_source() {
    let mut run = Transcript::new();
    let tools = "image: 'gcr.io/google-samples/xtrabackup:1.0'";
    let data = "volumeMounts: [{name: v, mountPath: /var/lib/mysql}]";
    let server = |options| {
        format!(
            "image: 'mysql:5.7', args: [{options}], env: [{{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: '1'}}], {data}"
        )
    };
    let with_tools = |fields| {
        format!(
            "initContainers: [{{name: tools, {tools}, {data}, {fields}}}], volumes: [{{name: v, emptyDir: {{}}}}]"
        )
    };
    run.pod(
        "source",
        &server("--log-bin"),
        &with_tools("restartPolicy: Always, args: [ncat, -lk, '9000', -c, xtrabackup --backup --stream=xbstream]"),
    );
    run.kubectl("expose pod source --cluster-ip=None");
    run.wait(25);
    run.shell(
        "source -c app",
        "mysql -e 'create database d; create table d.t (n int); insert into d.t values (1)'",
    );
    run.pod(
        "copy",
        &server("--super-read-only"),
        &with_tools(
            "args: [sh, -c, 'ncat --recv-only source 9000 | xbstream -x -C /var/lib/mysql']",
        ),
    );
    run.wait(20);
    run.shell("copy -c app", r#"mysql -h source -e 'insert into d.t values (2)'; mysql -Ne 'select * from d.t; delete from d.t'
        mysql -e "change master to master_host='source', master_user='root', master_log_pos=$(cut -f2 /var/lib/mysql/*binlog_info); start slave"
        sleep 1; mysql -e 'show slave status\G' | grep IO_; mysql -e 'set global server_id=2; start slave'
        sleep 1; mysql -h source -e 'insert into d.t values (3)'; sleep 0.1; mysql -Ne 'select n, @@server_id from d.t'"#);
    insta::assert_snapshot!(run.text);
}

#[test]
fn wordpress_needs_its_database() {
    let mut run = Transcript::new();
    run.pod(
        "mysql",
        "image: mariadb, env: [{name: MARIADB_ROOT_PASSWORD, value: top}, {name: MARIADB_DATABASE, value: wordpress}]",
        "",
    );
    run.pod(
        "blog",
        "image: wordpress, env: [{name: WORDPRESS_DB_USER, value: root}, {name: WORDPRESS_DB_PASSWORD, value: top}]",
        "",
    );
    run.expose("mysql", 3306);
    run.wait(20);
    run.shell("blog", "curl -sL localhost\ncurl -sd weblog_title=My+notes localhost/wp-admin/install.php?step=2 | grep h1; curl -s localhost | grep h1");
    run.shell("mysql", r#"mariadb -ptop -e 'alter user root identified by "new"'"#);
    run.shell("blog", "curl -s localhost | grep h1");
    insta::assert_snapshot!(run.text);
}

#[test]
fn the_guestbook_reads_from_a_redis_replica() {
    let mut run = Transcript::new();
    run.pod("redis-leader", "image: redis", "");
    run.pod("redis-follower", "image: 'gcr.io/google-samples/gb-redis-follower:v2'", "");
    run.pod("front", "image: 'gcr.io/google-samples/gb-frontend:v5'", "");
    run.expose("redis-leader", 6379);
    run.expose("redis-follower", 6379);
    run.wait(15);
    run.shell(
        "front",
        "curl -s 'localhost/guestbook.php?cmd=set&value=hi'; sleep 0.1; curl -s localhost/guestbook.php?cmd=get",
    );
    run.shell(
        "redis-follower",
        "redis-cli set a 1; redis-cli info replication; redis-cli -h redis-leader info replication
        redis-cli -h redis-leader flushall; sleep 0.1; redis-cli dbsize; redis-cli replicaof no one; redis-cli set a 1",
    );
    insta::assert_snapshot!(run.text);
}

#[test]
fn zookeeper_needs_a_majority() {
    let mut run = Transcript::new();
    run.apply("apiVersion: v1\nkind: Service\nmetadata: {name: zk}\nspec: {clusterIP: None, selector: {app: zk}}");
    run.apply("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: zk}\nspec: {serviceName: zk, replicas: 3, selector: {matchLabels: {app: zk}}, \
         template: {metadata: {labels: {app: zk}}, spec: {securityContext: {runAsUser: 1000}, containers: \
         [{name: zk, image: 'registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10', args: [start-zookeeper, --servers=3]}]}}}");
    run.wait(25);
    run.shell(
        "zk-0",
        "tail -3 /opt/zookeeper/conf/zoo.cfg; ps -elf | head -2; zkCli.sh create /a one",
    );
    run.shell("zk-1", "zkServer.sh status; zkCli.sh get /a | grep -v time");
    run.kubectl("delete pod zk-1");
    run.wait(8);
    run.shell("zk-1", "zkServer.sh status; echo ls / | zkCli.sh | tail -2");
    run.kubectl("scale statefulset zk --replicas=1");
    run.wait(8);
    run.shell("zk-0", "zookeeper-ready 2181 && zkCli.sh get /a");
    insta::assert_snapshot!(run.text);
}

#[test]
fn nothing_is_lost_by_a_rename_or_a_shutdown() {
    let mut run = Transcript::new();
    run.pod("pg", "image: postgres, env: [{name: POSTGRES_PASSWORD, value: x}]", "");
    run.pod(
        "redis",
        "image: 'redis:alpine', command: [sh, -c, 'for i in 1 2; do redis-server --appendonly yes; done']",
        "",
    );
    run.wait(15);
    run.shell("pg", "psql -U postgres -qtAc 'create table a (id serial); insert into a values (default); alter table a rename to b; \
         create table a (id serial); drop table a; insert into b values (default) returning id'");
    run.shell(
        "redis",
        r"printf 'set k kept\r\nshutdown\r\n' | nc localhost 6379; sleep 1; redis-cli get k",
    );
    insta::assert_snapshot!(run.text);
}
