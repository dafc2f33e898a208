//! CronJobs whose schedule is an interval.

use crate::harness::booted;
use crate::workstation::sh;

#[test]
fn a_cron_job_runs_at_intervals_from_its_creation() {
    let script = r#"
        kubectl create cronjob tick --image=busybox --schedule='@every 100s' -- true
        for _ in 1 2 3 4; do
          sleep 55
          kubectl get jobs -o name | wc -l
        done"#;

    assert_eq!(sh(&mut booted(1, 1, 25), script), "cronjob.batch/tick created\n0\n1\n1\n2\n");
}
