//! Jobs and CronJobs.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_job_that_is_being_deleted_still_gets_its_status() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: busybox, command: [sh, -c, 'sleep 20']}]
EOF
kubectl patch job work -p '{"metadata":{"finalizers":["example.com/keep"]}}' >/dev/null
sleep 10; kubectl delete job work --wait=false >/dev/null; sleep 30
kubectl get job work -o jsonpath='active={.status.active} ready={.status.ready}{"\n"}'
kubectl get pods -o name | wc -l
"#), @r#"
    active= ready=0
    1
    "#);
}

#[test]
fn a_suspended_job_counts_its_terminating_pod_at_once() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: busybox, command: [sh, -c, 'sleep 900']}]
EOF
sleep 15
kubectl get job work -w -o jsonpath='{.status.ready} {.status.terminating}{"\n"}' >seen &
sleep 1; kubectl patch job work -p '{"spec":{"suspend":true}}' >/dev/null
sleep 5; kill %1; uniq seen
"#), @r#"
    1 0
    0 1
    "#);
}

#[test]
fn the_back_off_of_a_job_begins_when_its_sidecar_has_ended() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 20
      initContainers: [{name: side, image: busybox, restartPolicy: Always, command: [sleep, '900']}]
      containers: [{name: main, image: busybox, command: [sh, -c, 'exit 1']}]
EOF
until kubectl get job work -o jsonpath='{.status.failed}' | grep -q 1; do sleep 1; done
sleep 3; kubectl get pods -o name | wc -l
sleep 10; kubectl get pods -o name | wc -l
"#), @r#"
    1
    2
    "#);
}

#[test]
fn a_failed_index_keeps_its_pod_and_its_place_during_the_back_off() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  completionMode: Indexed
  completions: 2
  backoffLimitPerIndex: 1
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: busybox, command: [sh, -c, 'exit 1']}]
EOF
until kubectl get pods | grep -q Error; do sleep 1; done
sleep 4; kubectl get pods -o jsonpath='{.items[*].spec.hostname} {.items[*].metadata.finalizers}{"\n"}'
sleep 90; kubectl get job work -o jsonpath='{.status.failed} {.status.failedIndexes}{"\n"}'
"#), @r#"
    work-0 ["batch.kubernetes.io/job-tracking"]
    4 0,1
    "#);
}

#[test]
fn suspending_a_job_fails_none_of_its_indexes() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  completionMode: Indexed
  completions: 1
  backoffLimitPerIndex: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: busybox, command: [sh, -c, 'sleep 900']}]
EOF
sleep 15; kubectl patch job work -p '{"spec":{"suspend":true}}' >/dev/null; sleep 40
kubectl get job work -o jsonpath='{.status.conditions[*].type}{"\n"}'
"#), @r#"
    Suspended
    "#);
}

#[test]
fn the_pods_that_a_failed_job_stops_fail_no_index() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 2
  backoffLimitPerIndex: 0
  maxFailedIndexes: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: busybox, command: [sh, -c, '[ $JOB_COMPLETION_INDEX = 1 ] && sleep 900']}]
EOF
sleep 60; kubectl get job work -o jsonpath='{.status.failed} {.status.failedIndexes}{"\n"}'
"#), @r#"
    2 0
    "#);
}

#[test]
fn a_job_counts_its_finished_pods_while_a_quota_refuses_the_next() {
    assert_snapshot!(run(r#"
kubectl create quota pods --hard=count/pods=1 >/dev/null; sleep 2
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  completions: 2
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: busybox, command: [sh, -c, 'true']}]
EOF
sleep 30; kubectl get job work -o jsonpath='{.status.succeeded}{"\n"}'
"#), @r#"
    1
    "#);
}

#[test]
fn a_cron_job_finds_the_job_that_its_status_has_lost() {
    assert_snapshot!(run(r#"
kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- sleep 900 >/dev/null
sleep $((65 - $(date +%s) % 60))
kubectl patch cronjob tick --subresource=status --type=merge -p '{"status":{"active":null,"lastScheduleTime":null}}' >/dev/null
sleep 5; kubectl get cronjob tick -o jsonpath='{.status.active[*].kind}{"\n"}'
"#), @r#"
    Job
    "#);
}

#[test]
fn a_cron_job_that_is_being_deleted_sees_its_job_end() {
    assert_snapshot!(run(r#"
kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- sleep 20 >/dev/null
kubectl patch cronjob tick -p '{"metadata":{"finalizers":["example.com/keep"]}}' >/dev/null
sleep $((65 - $(date +%s) % 60)); kubectl delete cronjob tick --wait=false >/dev/null; sleep 90
kubectl get cronjob tick -o jsonpath='active={.status.active[*].kind}{"\n"}'
kubectl get jobs -o name | wc -l
"#), @r#"
    active=
    1
    "#);
}

#[test]
fn a_schedule_that_never_comes_gets_a_warning() {
    assert_snapshot!(run(r#"
kubectl create cronjob never --image=busybox --schedule='0 0 31 2 *' -- true >/dev/null; sleep 2
kubectl get events --field-selector reason=InvalidSchedule -o jsonpath='{.items[0].message}{"\n"}'
"#), @r#"
    invalid schedule: 0 0 31 2 * : time difference between two schedules is less than 1 second
    "#);
}

#[test]
fn a_failure_target_that_is_false_does_not_keep_a_job_from_failing() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: busybox, command: [sh, -c, 'sleep 20; exit 1']}]
EOF
sleep 10
kubectl patch job work --subresource=status --type=merge -p '{"status":{"conditions":[{"type":"FailureTarget","status":"False"}]}}' >/dev/null
sleep 30; kubectl get job work -o jsonpath='{.status.conditions[?(@.type=="Failed")].reason}{"\n"}'
"#), @r#"
    BackoffLimitExceeded
    "#);
}

/// Runs a script that can call `job SPEC COMMAND` to create the Job `work`.
fn with_job(script: &str) -> String {
    let job = r#"
job() {
kubectl apply -f - >/dev/null <<EOF
{apiVersion: batch/v1, kind: Job, metadata: {name: work}, spec: {$1
  template: {metadata: {labels: {app: work}}, spec: {restartPolicy: Never,
    containers: [{name: main, image: busybox, command: [sh, -c, '$2']}]}}}}
EOF
}
"#;
    run(&format!("{job}{script}"))
}

#[test]
fn a_job_announces_its_success_before_it_counts_the_last_pod() {
    assert_snapshot!(with_job(r#"
job '' 'sleep 15'; sleep 10
kubectl get job work -w -o jsonpath='{.status.active}/{.status.succeeded} [{.status.conditions[*].type}]{"\n"}' >seen &
sleep 20; kill %1; uniq seen
"#), @r"
    1/ []
    / [SuccessCriteriaMet]
    /1 [SuccessCriteriaMet Complete]
    ");
}

#[test]
fn a_job_whose_deadline_is_zero_or_overflows_creates_no_pod() {
    assert_snapshot!(with_job(r#"
for seconds in 0 9999999999; do
  job "activeDeadlineSeconds: $seconds," 'sleep 900'; sleep 40
  kubectl get job work -o jsonpath='failed={.status.failed} [{.status.conditions[*].type}]{"\n"}'
  kubectl delete job work >/dev/null
done
"#), @r"
    failed= [FailureTarget Failed]
    failed= [FailureTarget Failed]
    ");
}

#[test]
fn a_job_deletes_its_youngest_pod_whatever_that_costs() {
    assert_snapshot!(with_job(r#"
job 'completionMode: Indexed, completions: 2, parallelism: 1,' 'sleep 900'; sleep 20
kubectl annotate pods --all controller.kubernetes.io/pod-deletion-cost=-5 >/dev/null
kubectl patch job work -p '{"spec":{"parallelism":2}}' >/dev/null; sleep 20
kubectl patch job work -p '{"spec":{"parallelism":1}}' >/dev/null; sleep 40
kubectl get pods -o jsonpath='{.items[*].spec.hostname}{"\n"}'
"#), @"work-0");
}

#[test]
fn a_job_counts_a_finished_pod_as_it_adopts_it() {
    assert_snapshot!(with_job(r#"
kubectl run done --image=busybox --restart=Never -l app=work -- true >/dev/null; sleep 15
job 'manualSelector: true, selector: {matchLabels: {app: work}},' true; sleep 15
kubectl get events --field-selector reason=SuccessfulCreate -o name | wc -l
kubectl get job work -o jsonpath='{.status.succeeded}{"\n"}'
"#), @r"
    0
    1
    ");
}

#[test]
fn a_failed_index_is_forgotten_when_the_job_shrinks() {
    assert_snapshot!(with_job(r#"
job 'completionMode: Indexed, completions: 2, parallelism: 2, backoffLimitPerIndex: 0,' \
  'test $JOB_COMPLETION_INDEX = 0 && sleep 40'
sleep 20; kubectl patch job work -p '{"spec":{"completions":1,"parallelism":1}}' >/dev/null; sleep 40
kubectl get job work -o jsonpath='failed={.status.failedIndexes} [{.status.conditions[*].type}]{"\n"}'
"#), @"failed= [SuccessCriteriaMet Complete]");
}

#[test]
fn a_suspended_work_queue_with_one_success_is_complete_and_not_suspended() {
    assert_snapshot!(with_job(r#"
job 'parallelism: 2,' 'sleep 900'; sleep 15
kubectl patch $(kubectl get pods -o name | head -1) --subresource=status -p '{"status":{"phase":"Succeeded"}}' >/dev/null
sleep 2; kubectl patch job work -p '{"spec":{"suspend":true}}' >/dev/null; sleep 40
kubectl get job work -o jsonpath='{.status.conditions[*].type}{"\n"}'
"#), @"SuccessCriteriaMet Complete");
}

#[test]
fn a_cron_job_without_history_deletes_its_job_before_it_reports_its_end() {
    assert_snapshot!(run(r#"
kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true >/dev/null
kubectl patch cronjob tick -p '{"spec":{"successfulJobsHistoryLimit":0}}' >/dev/null
sleep $((80 - $(date +%s) % 60))
kubectl get events --field-selector involvedObject.kind=CronJob -o jsonpath='{.items[*].reason}{"\n"}'
"#), @"SuccessfulCreate SuccessfulDelete");
}

#[test]
fn a_cron_job_replaces_an_active_job_that_it_no_longer_owns() {
    assert_snapshot!(run(r#"
kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- sleep 900 >/dev/null
kubectl patch cronjob tick -p '{"spec":{"concurrencyPolicy":"Replace"}}' >/dev/null
sleep $((65 - $(date +%s) % 60))
kubectl patch $(kubectl get jobs -o name) --type=merge -p '{"metadata":{"ownerReferences":null}}' >/dev/null
sleep 60; kubectl get jobs -o name | wc -l
"#), @"1");
}

#[test]
fn a_cron_job_overlooks_the_missed_times_of_an_uneven_schedule() {
    assert_snapshot!(run(r#"
minute=$(($(date +%s) / 60 % 60))
kubectl create cronjob tick --image=busybox --schedule="$((minute + 2)),$((minute + 3)) * * * *" -- true >/dev/null
kubectl patch cronjob tick -p '{"spec":{"suspend":true}}' >/dev/null; sleep 420
kubectl patch cronjob tick -p '{"spec":{"suspend":false}}' >/dev/null; sleep 5
kubectl get jobs -o name | wc -l
"#), @"0");
}

#[test]
fn a_foreign_job_with_the_next_name_stalls_a_cron_job() {
    assert_snapshot!(run(r#"
kubectl create job tick-$(($(date +%s) / 60 + 1)) --image=busybox -- true >/dev/null
kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true >/dev/null; sleep 150
kubectl get jobs -o name | wc -l
kubectl annotate cronjob tick a=b >/dev/null; sleep 1; kubectl get jobs -o name | wc -l
"#), @r"
    1
    2
    ");
}

#[test]
fn a_changed_schedule_starts_no_job_at_once() {
    assert_snapshot!(run(r#"
kubectl create cronjob tick --image=busybox --schedule='0 0 29 2 *' -- true >/dev/null
sleep $((185 - $(date +%s) % 60))
kubectl patch cronjob tick -p '{"spec":{"schedule":"* * * * *"}}' >/dev/null
sleep 10; kubectl get jobs -o name | wc -l
sleep 60; kubectl get jobs -o name | wc -l
"#), @r#"
    0
    1
    "#);
}

#[test]
fn pods_that_a_successful_job_stops_have_not_failed() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: a-job-whose-name-is-too-long-to-be-followed-by-an-index-xyz}
spec:
  completionMode: Indexed
  completions: 3
  parallelism: 3
  successPolicy: {rules: [{succeededIndexes: "0"}]}
  template:
    spec:
      restartPolicy: Never
      containers:
      - {name: c, image: busybox, command: [sh, -c, '[ $JOB_COMPLETION_INDEX = 0 ] || sleep 999']}
EOF
sleep 90
kubectl get jobs -o jsonpath='{.items[0].status.conditions[*].type} failed={.items[0].status.failed}{"\n"}'
kubectl get pods -o jsonpath='{.items[*].metadata.generateName}{"\n"}'
"#), @r#"
    SuccessCriteriaMet Complete failed=
    a-job-whose-name-is-too-long-to-be-followed-by-an-index-0-
    "#);
}

#[test]
fn the_back_off_of_a_job_outlives_its_deleted_pod() {
    assert_snapshot!(run(r#"
kubectl create job work --image=nginx >/dev/null; sleep 20
kubectl delete pods --all --now >/dev/null; sleep 3
kubectl get pods
sleep 15; kubectl get job work -o jsonpath='{.status.active} {.status.failed}{"\n"}'
"#), @r#"
    No resources found in default namespace.
    1 1
    "#);
}

#[test]
fn an_empty_success_rule_does_not_complete_a_job_that_has_not_run() {
    assert_snapshot!(run(r#"
job() { kubectl create job $1 --image=busybox --dry-run=client -o json -- sleep 5 |
  jq ".spec += {completionMode: \"Indexed\", completions: 2, successPolicy: {rules: [$2]}}" |
  kubectl create -f - >/dev/null; }
job count '{succeededCount: 0}'
job indexes '{succeededIndexes: ""}'
sleep 60; kubectl get jobs --no-headers | awk '{print $1, $2, $3}'
"#), @r#"
    count Complete 1/2
    indexes Complete 2/2
    "#);
}

#[test]
fn a_failure_rule_reports_the_first_matching_condition_of_the_pod() {
    assert_snapshot!(run(r#"
kubectl create job j --image=busybox --dry-run=client -o json -- false |
  jq '.spec.podFailurePolicy.rules = [{action: "FailJob",
    onPodConditions: [{type: "ContainersReady", status: "False"}, {type: "Ready", status: "False"}]}]' |
  kubectl create -f - >/dev/null
sleep 30; kubectl get job j -o jsonpath='{.status.conditions[0].message}' | grep -o 'has condition [A-Za-z]*'
"#), @r#"
    has condition Ready
    "#);
}

#[test]
fn a_job_without_labels_also_gets_the_generated_labels_of_its_template() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<Y
apiVersion: batch/v1
kind: Job
metadata: {name: j}
spec: {template: {metadata: {labels: {app: j}}, spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: own, labels: {app: j}}
spec: {template: {metadata: {labels: {app: j}}, spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}}
Y
kubectl get jobs -l job-name -o name
"#), @r#"
    job.batch/j
    "#);
}

#[test]
fn a_cron_job_reports_the_quota_that_refuses_its_job() {
    assert_snapshot!(run(r#"
kubectl create quota q --hard count/jobs.batch=0 >/dev/null
kubectl create cronjob c --image busybox --schedule '* * * * *' >/dev/null; sleep 65
kubectl get events --field-selector reason=FailedCreate -o custom-columns=:.message --no-headers | sed 's/c-[0-9]*/NAME/' | cut -c1-70 | head -1
"#), @r#"
    Error creating job: jobs.batch "NAME" is forbidden: exceeded quota: q,
    "#);
}
