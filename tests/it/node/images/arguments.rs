//! Arguments, settings and variables that the programs of well-known images take or refuse.

use podlab_cluster::Cluster;

use crate::harness::{assert_output, booted, kubectl, kubectl_ok, wait};

/// A cluster in which `kubectl run a ARGUMENTS` has had half a minute.
fn running(arguments: &str) -> Cluster {
    let mut cluster = booted(1, 1, 30);
    kubectl_ok(&mut cluster, &format!("run a {arguments}"));
    wait(&mut cluster, 30);
    cluster
}

#[test]
fn the_entrypoint_of_redis_takes_a_configuration_file() {
    let script = "echo port 7000 > /tmp/redis.conf; exec docker-entrypoint.sh /tmp/redis.conf";
    let mut cluster = running(&format!("--image=redis:7 --command -- sh -c '{script}'"));
    assert_eq!(kubectl(&mut cluster, "exec a -- redis-cli -p 7000 ping"), "PONG\n");
}

#[test]
fn mysql_aborts_on_a_variable_that_its_version_has_lost() {
    let option = "default-authentication-plugin=mysql_native_password";
    let arguments = format!("--env=MYSQL_ROOT_PASSWORD=a --restart=Never -- --{option}");

    let mut cluster = running(&format!("--image=mysql:8.4 {arguments}"));
    assert_output(&mut cluster, "logs a", &[&format!("unknown variable '{option}'."), "Aborting"]);
    assert_output(&mut cluster, "get pod a", &["Error"]);

    let mut cluster = running(&format!("--image=mysql:8.0 {arguments}"));
    assert_output(&mut cluster, "get pod a", &["Running"]);
}

#[test]
fn the_resolver_of_nginx_needs_an_address() {
    let mut cluster = running("--image=nginx");
    let cases = [
        ("", "invalid number of arguments in \"resolver\" directive"),
        ("valid=5s", "no name servers defined"),
        ("dns.nowhere:53", "host not found in resolver \"dns.nowhere:53\""),
        ("10.96.0.10 [::1]:53 valid=5s", "test is successful"),
        ("kube-dns.kube-system.svc.cluster.local", "test is successful"),
    ];
    for (arguments, expected) in cases {
        let script = format!("echo \"resolver {arguments};\" > /etc/nginx/conf.d/a.conf; nginx -t");
        assert_output(&mut cluster, &format!("exec a -- sh -c '{script}'"), &[expected]);
    }
}

#[test]
fn shells_pass_on_the_variables_that_the_real_ones_do() {
    let cases = [
        ("nginx", "sh", "PWD=/\n"),
        ("nginx", "bash", "PWD=/\nSHLVL=1\na-b=1\n"),
        ("nginx:alpine", "sh", "PWD=/\nSHLVL=1\na-b=1\n"),
    ];
    for (image, shell, expected) in cases {
        let mut cluster = running(&format!("--image={image} --env=a-b=1"));
        let line = format!("exec a -- {shell} -c 'env | grep -e ^PWD -e ^SHLVL -e ^a-b'");
        assert_eq!(kubectl(&mut cluster, &line), expected, "{shell} of {image}");
    }
}

#[test]
fn dd_takes_conv_fsync() {
    let line = "exec a -- dd if=/dev/zero of=/tmp/a bs=1 count=3 conv=fsync";
    assert_output(&mut running("--image=nginx"), line, &["3+0 records out"]);
}
