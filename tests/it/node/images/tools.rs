//! Tools, files and short scripts in containers.

use super::Transcript;

#[test]
fn each_nslookup_searches_in_its_own_way() {
    let mut run = Transcript::new();
    run.pod("old", "image: 'busybox:1.28', args: [sleep, 1d]", "");
    run.pod("new", "image: 'busybox:1.37', args: [sleep, 1d]", "");
    run.wait(10);
    run.shell(
        "old",
        r#"nslookup kubernetes.default
        nslookup nosuch"#,
    );
    run.shell(
        "new",
        r#"nslookup kubernetes
        nslookup kubernetes.default"#,
    );
    insta::assert_snapshot!(run.text);
}

#[test]
fn proc_dev_and_sys_are_folders() {
    let mut run = Transcript::new();
    run.pod("box", "image: busybox, args: [sleep, 1d], securityContext: {readOnlyRootFilesystem: true, capabilities: {add: [SYS_TIME]}}", "shareProcessNamespace: true, initContainers: [{name: web, image: nginx, restartPolicy: Always}], \
         securityContext: {sysctls: [{name: kernel.shm_rmid_forced, value: '1'}]}");
    run.pod(
        "tmpfs",
        "image: busybox, args: [dd, if=/dev/zero, of=/v/f, bs=1M, count=200], resources: {limits: {memory: 64Mi}}, \
         volumeMounts: [{name: v, mountPath: /v}]",
        "volumes: [{name: v, emptyDir: {medium: Memory}}]",
    );
    run.pod("setuid", "image: 'registry.k8s.io/e2e-test-images/nonewprivs:1.3', securityContext: {runAsUser: 1000, allowPrivilegeEscalation: false}", "");
    run.wait(20);
    run.states();
    run.kubectl("logs setuid");
    run.shell(
        "box -c app",
        r#"echo /dev/*; test -c /dev/null && stat -c '%F %a' /dev/null; head -c 9 /dev/urandom | wc -c
        echo shared > /dev/shm/note; dd if=/dev/zero of=/dev/shm/big bs=1M count=65
        cd /sys/fs/cgroup && echo memory.*; mount -t cgroup2; head -1 /proc/mounts
        ls /proc/self/ | xargs; grep CapEff /proc/self/status
        cd /proc/$(pgrep nginx | head -1)/root/etc/nginx && ls conf.d && head -1 nginx.conf
        sysctl kernel.shm_rmid_forced; cat /proc/sys/kernel/hostname; sysctl -w vm.max_map_count=1
        ip link add dummy0 type dummy"#,
    );
    run.shell("box -c web", r#"cat /dev/shm/note"#);
    insta::assert_snapshot!(run.text);
}

#[test]
fn tools_honour_their_options() {
    let mut run = Transcript::new();
    run.pod("box", "image: bash, args: [sleep, 1d]", "");
    run.wait(10);
    run.shell("box", r#"tail -n+1 -F /tmp/log & sleep 2; echo one > /tmp/log; sleep 2; echo two >> /tmp/log; sleep 2; kill $!
        tail -f /tmp/none
        mkdir -p -m 700 /tmp/a/b; ln -s a /tmp/link; stat -c %a /tmp/a /tmp/a/b; stat -L -c %F /tmp/link; ls -l /tmp/link/ | cut -c1-10
        cp /dev/null /tmp/empty; echo kept >> /tmp/empty; cat /tmp/empty
        echo 'hello, wide world' | hexdump -C
        /bin/sh -c 'echo $0'; bash -c 'mapfile < /tmp/log; echo $?'
        bash -c 'echo ${x@'; bash -c 'echo ${x@é}'
        echo true > /tmp/bare; chmod +x /tmp/bare"#);
    run.kubectl("exec box -- /tmp/bare");
    insta::assert_snapshot!(run.text);
}

#[test]
fn termination_messages_are_exact() {
    let mut run = Transcript::new();
    run.pod(
        "log",
        "image: busybox, args: [sh, -c, 'echo -n DONE; false'], terminationMessagePolicy: FallbackToLogsOnError",
        "",
    );
    run.pod(
        "long",
        "image: busybox, args: [sh, -c, 'seq 2000 > /dev/own'], terminationMessagePath: /dev/own",
        "securityContext: {runAsUser: 1000}",
    );
    run.wait(10);
    let message = "-o 'jsonpath=<{.status.containerStatuses[0].state.terminated.message}>'";
    run.kubectl(&format!("get pod log {message}"));
    assert_eq!(super::kubectl(&mut run.cluster, "logs log"), "DONE");
    let long = super::kubectl(&mut run.cluster, &format!("get pod long {message}"));
    assert!(long.ends_with("2000\n>") && long.len() == 4_096 + 2, "{long}");
    insta::assert_snapshot!(run.text);
}

#[test]
fn short_scripts_run_and_others_say_so() {
    let mut run = Transcript::new();
    for image in ["python", "node", "ruby"] {
        run.pod(image, &format!("image: {image}, command: [sleep, 1d]"), "");
    }
    run.wait(40);
    run.shell(
        "python",
        r#"printf 'import os, sys\nif int(os.environ.get("I")) %% 2 == 0:\n  sys.exit(3)\nelse:\n  print("odd")\n' > job
        for i in 0 1; do I=$i python3 -c "$(cat job)"; echo $?; done
        python -c 'for i in range(1, 3): print("line", i * 2)'
        timeout 2 python -c 'import time; time.sleep(0.5); print(1); time.sleep(5); print(2)'
        python -c 'import numpy'"#,
    );
    run.shell("node", r#"node -e 'setTimeout(() => process.exit(4), 500); console.log("in " + process.env.HOSTNAME)'"#);
    run.shell("ruby", r#"ruby -e 'puts "hi"; sleep 1; exit 5'"#);
    insta::assert_snapshot!(run.text);
}

#[test]
fn a_long_row_of_minus_signs_is_refused_by_promql() {
    let error = podlab_guest_program::prometheus::parse::parse(&format!("{}1", "-".repeat(50_000)))
        .unwrap_err();
    assert!(error.contains("nested too deeply"), "{error}");
}

#[test]
fn mv_names_what_it_moved() {
    let mut transcript = Transcript::new();
    transcript.pod("box", super::AGNHOST, "");
    transcript.wait(10);
    transcript.shell("box", "mv -v /localhost.crt /tmp/");
    assert!(
        transcript.text.ends_with("'/localhost.crt' -> '/tmp/localhost.crt'\n"),
        "{}",
        transcript.text
    );
}

#[test]
fn nc_listens_and_wget_follows_redirects() {
    let mut run = Transcript::new();
    run.pod("web", "image: 'httpd:alpine'", "");
    run.pod(
        "bare",
        "image: busybox, command: [/v/job], volumeMounts: [{name: v, mountPath: /v}]",
        "volumes: [{name: v, configMap: {name: job, defaultMode: 493}}]",
    );
    run.kubectl("create configmap job --from-literal=job=true");
    run.wait(8);
    run.shell("web", r"printf 'HTTP/1.1 302 Found\nLocation: http://localhost/\n\n' | nc -l -p 81 & sleep 1; wget -qO- localhost:81; wait
        nc -lk -p 82 -e tr a-z A-Z & sleep 1; for word in one two; do echo $word | nc localhost 82; done; kill $!
        wget --spider localhost; echo hello | nc localhost 80 | head -1; nslookup none.example | grep NXDOMAIN");
    run.kubectl("logs bare");
    insta::assert_snapshot!(run.text);
}

#[test]
fn containers_have_the_clock_of_the_api() {
    let mut run = Transcript::new();
    let script = "touch f; for at in `date +%s` `stat -c %Y f` $EPOCHSECONDS `awk \"BEGIN {print systime()}\"`; do date -d @$at +%FT%TZ; done";
    run.pod("box", &format!("image: bash, args: [bash, -c, '{script}']"), "");
    run.wait(8);
    let started =
        super::kubectl(&mut run.cluster, "get pod box -o jsonpath={..terminated.startedAt}");
    assert_eq!(super::kubectl(&mut run.cluster, "logs box"), format!("{started}\n").repeat(4));
}

#[test]
fn ls_shows_the_time_of_date() {
    let mut run = Transcript::new();
    run.pod(
        "box",
        r#"image: busybox, args: [sh, -c, 'touch f; ls -l f | grep -c "$(date "+%b %e %H:%M")"']"#,
        "",
    );
    run.wait(8);
    assert_eq!(super::kubectl(&mut run.cluster, "logs box"), "1\n");
}

#[test]
fn bash_substitutes_the_content_of_a_file() {
    let mut run = Transcript::new();
    run.pod("box", "image: bash, args: [bash, -c, 'echo text > f; echo x$(<f) $( < f )']", "");
    run.wait(8);
    assert_eq!(super::kubectl(&mut run.cluster, "logs box"), "xtext text\n");
}
