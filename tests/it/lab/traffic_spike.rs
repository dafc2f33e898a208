//! The crowd of `traffic-spike` does not march in step with the visitors.

use podlab_engine::SimDuration;
use podlab_lab::Experiment;

use super::{lab, plan};
use crate::harness::slow;

#[slow]
#[test]
fn a_third_of_the_visitors_fail_whenever_the_crowd_comes() {
    let lost = [0, 11, 23, 34, 46, 3_070].map(|millis| {
        let mut cluster = lab().clone();
        cluster.run_until(cluster.now() + SimDuration::from_millis(millis));
        let plan = plan("traffic-spike", &cluster).unwrap();
        Experiment::new(&cluster, &plan).finish().unwrap().clients()[0].lost
    });
    assert!(lost.iter().all(|of_600| (150..=250).contains(of_600)), "{lost:?}");
}
