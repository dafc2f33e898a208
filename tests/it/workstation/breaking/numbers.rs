//! The largest numbers that validation admits have the effect that they have in Go.

use podlab_scenario::{Command, Run, catalog};

use super::assert_transcript;

#[test]
fn two_billion_replicas_and_their_surge_wrap_around() {
    assert_transcript(
        r#"$ kubectl create quota few --hard=pods=3 # quiet
$ kubectl create deployment web --image=nginx # quiet
$ kubectl scale deployment web --replicas=2000000000 # quiet
$ wait 1s
$ kubectl get rs -o jsonpath='{.items[0].spec.replicas} {.items[0].metadata.annotations.deployment\.kubernetes\.io/max-replicas}'
2000000000 -1794967296
$ kubectl set image deployment web nginx=nginx:1.27 # quiet
$ kubectl scale deployment web --replicas=2147483647 # quiet
$ wait 1s
$ kubectl describe deployment web # quiet
"#,
    );
}

#[test]
fn the_largest_surge_leaves_no_room_for_a_new_pod() {
    assert_transcript(
        r#"$ kubectl create deployment web --image=nginx # quiet
$ wait 10s
$ kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":2147483647}}}}' # quiet
$ kubectl set image deployment web nginx=nginx:1.27 # quiet
$ wait 10s
$ kubectl get rs --sort-by=.spec.replicas -o jsonpath='{range .items[*]}{.spec.replicas} {.spec.template.spec.containers[0].image}{"\n"}{end}'
0 nginx:1.27
1 nginx
"#,
    );
}

#[test]
fn a_stateful_set_counts_in_64_bits() {
    assert_transcript(
        r#"$ kubectl apply -f db.yaml # quiet
$ wait 10s
$ kubectl get pods -o name
pod/db-2147483647
$ kubectl set image statefulset db db=nginx:1.27 # quiet
$ wait 10s
$ kubectl get pods -o jsonpath={.items[*].spec.containers[0].image}
nginx
"#,
    );
}

#[test]
fn nobody_can_take_a_lease_whose_transitions_would_wrap_around() {
    assert_transcript(
        r#"$ kubectl -n kube-system patch lease kube-scheduler -p '{"spec":{"holderIdentity":"","leaseTransitions":2147483647}}' # quiet
$ wait 30s
$ kubectl run a --image=nginx # quiet
$ wait 5s
$ kubectl get pod a -o jsonpath={.status.phase}
Pending
$ kubectl -n kube-system patch lease kube-scheduler -p '{"spec":{"leaseTransitions":0}}' # quiet
$ wait 30s
$ kubectl get pod a -o jsonpath={.status.phase}
Running
"#,
    );
}

#[test]
fn exbibytes_are_limits_sizes_and_capacities_like_any_other() {
    assert_transcript(
        r#"$ kubectl patch node node-1 --subresource=status -p '{"status":{"allocatable":{"memory":"7Ei","cpu":"7Ei"}}}' # quiet
$ kubectl apply -f large.yaml # quiet
$ wait 20s
$ kubectl exec large -c one -- cat /sys/fs/cgroup/memory.max
8070450532247928832
$ kubectl exec large -c one -- sh -c 'cat /sys/fs/cgroup/cpu.stat >/dev/null; df -h /data | awk "{print \$2}"'
Size
7.0E
$ kubectl describe nodes # quiet
"#,
    );
}

#[test]
fn a_projected_token_lives_for_2_to_the_32_seconds_at_most() {
    assert_transcript(
        r#"$ kubectl run a --image=nginx --overrides='{"spec":{"volumes":[{"name":"t","projected":{"sources":[{"serviceAccountToken":{"path":"t","expirationSeconds":9223372036854775807}}]}}]}}'
The Pod "a" is invalid: spec.volumes[0].projected.sources[0].serviceAccountToken.expirationSeconds: Invalid value: 9223372036854775807: may not specify a duration larger than 2^32 seconds
"#,
    );
}

/// Found by `podlab fuzz --seed 9334`.
#[test]
fn goals_read_the_lowest_restart_count() {
    let patch =
        r#"[{"op":"add","path":"/status/containerStatuses/0/restartCount","value":-2147483648}]"#;
    let line = format!("patch pod $(pod app=shop) --subresource=status --type=json -p '{patch}'");

    let mut run = Run::open(catalog::find("probes").unwrap().unwrap(), 9334).unwrap();
    run.run(&Command::Kubectl(line));

    assert!(run.transcript()[0].output.ends_with(" patched\n"), "{:?}", run.transcript());
}
