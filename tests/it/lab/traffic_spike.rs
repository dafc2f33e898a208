//! The crowd of `traffic-spike` does not march in step with the visitors.

use podlab_engine::SimDuration;

use super::{naive_shop, plan, rehearse};
use crate::harness::slow;

#[slow]
#[test]
fn four_in_ten_visitors_fail_whenever_the_crowd_comes() {
    let shop = naive_shop();
    let lost = [0, 11, 23, 34, 46, 3_070].map(|millis| {
        let mut cluster = shop.cluster().clone();
        cluster.run_until(cluster.now() + SimDuration::from_millis(millis));
        let plan = plan("traffic-spike", &cluster).unwrap();
        rehearse(&cluster, &plan).clients[0].lost
    });
    assert!(lost.iter().all(|of_600| (200..=300).contains(of_600)), "{lost:?}");
}
