//! The judge accepts a true screen, and rejects it once any of its claims is altered.

use podlab_app::state::lab::Saved;
use podlab_engine::SimDuration;
use podlab_model::{Kind, ObjectKey};
use podlab_test_macros::slow;

use super::DEPOT;
use super::claims::Claims;
use super::player::Player;
use super::properties::{self, Property, Violation};

fn violated(violations: Vec<Violation>) -> Vec<Property> {
    let mut all = Vec::from_iter(violations.iter().map(|violation| violation.property));
    all.dedup();
    all
}

fn inject(player: &mut Player, kind: Kind, name: &str, number: &str) {
    player.click(&ObjectKey::new(kind, "default", name));
    player.press(number);
}

#[test]
fn an_altered_status_is_rejected() {
    let mut player = Player::new(&DEPOT, 1);
    player.type_line(
        "kubectl delete quota budget && kubectl run sleeper --image=busybox:1.36 -- sleep 600",
    );
    inject(&mut player, Kind::Service, "portal", "1");
    inject(&mut player, Kind::StatefulSet, "stock", "2");
    player.wait(10);
    player.type_line("kubectl delete pod sleeper --grace-period=6 --wait=false");

    let original = player.claims();
    let cluster = player.user.session().cluster();
    player.witness.probe(cluster);
    let judge = |alter: fn(&mut Claims)| {
        let mut claims = original.clone();
        alter(&mut claims);
        violated(properties::of_instant(&claims, &player.witness, cluster))
    };

    const SHIFT: SimDuration = SimDuration::from_secs(2);

    assert_eq!(judge(|_| {}), []);
    assert_eq!(judge(|claims| claims.is_healthy = true), [Property::HealthyIsTrue]);
    assert_eq!(
        judge(|claims| claims.named.retain(|key| !key.name.starts_with("stock"))),
        [Property::BrokenIsListed]
    );
    assert_eq!(judge(|claims| claims.clients.clear()), [Property::BrokenIsListed]);
    assert_eq!(judge(|claims| claims.rate.as_mut().unwrap().lost = 1), [Property::CountsMatch]);
    assert_eq!(judge(|claims| claims.total.lost += 10), [Property::CountsMatch]);
    assert_eq!(
        judge(|claims| claims.rows.last_mut().unwrap().lost = Some(claims.total.lost)),
        [Property::CountsMatch]
    );
    assert_eq!(judge(|claims| claims.quotations[0].text += "!"), [Property::QuotationsExist]);
    assert_eq!(judge(|claims| claims.countdowns[0].ends_at += SHIFT), [Property::CountdownsEnd]);
    assert_eq!(
        judge(|claims| claims.countdowns[0].ends_at =
            claims.countdowns[0].ends_at.saturating_sub(SHIFT)),
        [Property::CountdownsEnd]
    );
}

#[slow]
#[test]
fn a_useless_repair_a_missing_repair_and_an_altered_result_are_rejected() {
    let mut player = Player::new(&DEPOT, 1);
    let start = player.state();
    inject(&mut player, Kind::Service, "portal", "1");
    player.wait(10);
    let broken = player.state();
    player.repair();
    let repaired = player.state();

    assert_eq!(violated(properties::of_repair("repair", &broken, &repaired)), []);
    assert_eq!(
        violated(properties::of_repair("repair", &broken, &broken)),
        [Property::RepairsWork]
    );
    assert_eq!(violated(properties::of_last_repair(&start, &repaired, &[])), []);
    assert_eq!(violated(properties::of_last_repair(&start, &broken, &[])), [Property::RepairsWork]);

    player.wait(20);
    let (original, saved, session) =
        (player.claims(), player.saved(Saved::Steps), player.user.session());
    let mut altered = original.clone();
    altered.rows[0].lost = Some(0);
    let repeat =
        |claims: &Claims| violated(properties::of_saved_session(&claims.rows, &saved, session));

    assert_eq!(repeat(&original), []);
    assert_eq!(repeat(&altered), [Property::RowsAgreeWithRun]);
    assert_eq!(
        violated(properties::of_finished_rows(&original, &altered)),
        [Property::RowsAgreeWithRun]
    );
}
