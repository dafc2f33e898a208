//! What the kubelet makes of tiny limits, another operating system, users, and redirected probes.

use podlab_cluster::Cluster;

use crate::harness::{apply_ok, assert_output, booted, kubectl, kubectl_ok, wait};

/// A cluster in which the Pod `a` has had half a minute. Both arguments are fields in flow style.
fn with_pod(spec: &str, container: &str) -> Cluster {
    let mut cluster = booted(1, 1, 30);
    let pod = format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: a}}, \
         spec: {{containers: [{{name: a, {container}}}], {spec}}}}}"
    );
    apply_ok(&mut cluster, &pod);
    wait(&mut cluster, 30);
    cluster
}

const SLEEPER: &str = "image: busybox, command: [sleep, '999']";

#[test]
fn the_least_cpu_quota_is_a_millisecond() {
    let mut cluster = with_pod("", &format!("{SLEEPER}, resources: {{limits: {{cpu: 5m}}}}"));
    assert_eq!(kubectl(&mut cluster, "exec a -- cat /sys/fs/cgroup/cpu.max"), "1000 100000\n");
}

#[test]
fn a_memory_limit_in_thousandths_leaves_no_room_for_the_token_or_the_sandbox() {
    let container = "image: nginx, resources: {limits: {memory: 128m}}";
    let mut cluster = with_pod("", container);
    let wanted = ["ContainerCreating", "FailedMount", "no space left on device"];
    assert_output(&mut cluster, "describe pod a", &wanted);

    let mut cluster = with_pod("automountServiceAccountToken: false", container);
    let wanted = ["ContainerCreating", "FailedCreatePodSandBox", "(memory limit too low?)"];
    assert_output(&mut cluster, "describe pod a", &wanted);
}

#[test]
fn a_pod_for_windows_is_rejected() {
    let mut cluster = with_pod("os: {name: windows}", SLEEPER);
    let status = kubectl(&mut cluster, "get pod a -o jsonpath='{.status.phase} {.status.reason}'");
    assert_eq!(status.trim(), "Failed PodOSNotSupported");
}

#[test]
fn the_token_belongs_to_the_user_of_the_pod() {
    let cases = [
        ("", "644 0 0\n"),
        ("runAsUser: 1000", "600 1000 0\n"),
        ("fsGroup: 2000", "640 0 2000\n"),
        ("runAsUser: 1000, fsGroup: 2000", "640 1000 2000\n"),
    ];
    for (context, expected) in cases {
        let mut cluster = with_pod(&format!("securityContext: {{{context}}}"), SLEEPER);
        let stat = "stat -L -c '%a %u %g' /var/run/secrets/kubernetes.io/serviceaccount/token";
        assert_eq!(kubectl(&mut cluster, &format!("exec a -- {stat}")), expected, "{context}");
    }
}

#[test]
fn a_new_image_restarts_a_container_that_is_never_restarted() {
    let mut cluster = with_pod("restartPolicy: Never", "image: nginx");
    kubectl_ok(&mut cluster, "set image pod/a a=nginx:1.24.0");
    wait(&mut cluster, 30);
    assert_output(&mut cluster, "get pod a", &["1/1", "Running", "1 ("]);
}

#[test]
fn a_probe_follows_a_redirect_to_its_own_host_only() {
    let cases = [
        ("/gone", "Readiness probe failed: HTTP probe failed with statuscode: 404"),
        ("/", "stopped after 10 redirects"),
        ("http://0.0.0.0/", "Readiness probe warning: Probe terminated redirects"),
    ];
    for (location, event) in cases {
        let server = format!(
            "server {{ absolute_redirect off; location = / {{ return 302 {location}; }} }}"
        );
        let script =
            format!("echo '{server}' > /etc/nginx/conf.d/default.conf; nginx -g 'daemon off;'");
        let container = format!(
            "image: nginx, command: [sh, -c, \"{script}\"], readinessProbe: {{httpGet: {{port: 80}}}}"
        );
        assert_output(&mut with_pod("", &container), "describe pod a", &[event]);
    }
}

#[test]
fn the_warning_about_a_redirect_quotes_the_response() {
    let container = "image: 'registry.k8s.io/e2e-test-images/agnhost:2.63.0', args: [liveness], \
        readinessProbe: {httpGet: {port: 8080, path: '/redirect?loc=http%3A%2F%2F0.0.0.0%2F'}}";
    let warning = r#"Response body: <a href="http://0.0.0.0/">Found</a>."#;
    assert_output(&mut with_pod("", container), "describe pod a", &[warning]);
}
