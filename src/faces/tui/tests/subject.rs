//! The picture keeps what a step, or a failure of the lab, is about.

use ratatui::buffer::Buffer;
use ratatui::layout::{Rect, Size};

use podlab_app::screen_name::ScreenName;
use podlab_engine::SimDuration;
use podlab_scenario::course::Course;
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, SMALL, plain};
use crate::capture::picture::text;
use crate::memory::{Density, Steadiness};
use crate::screen::topology::scene::Scene;

pub(super) const LARGE_PANE: Size = Size::new(80, 21);
const SMALL_PANE: Size = Size::new(51, 12);

fn scene(learner: &Learner, size: Size) -> Scene {
    let context = learner.app.ui().context(ScreenName::Prompt);
    Scene::new(&context, size, None, &Steadiness::default()).unwrap()
}

pub(super) fn drawn(learner: &Learner, size: Size) -> String {
    let mut buffer = Buffer::empty(Rect::new(0, 0, size.width, size.height));
    scene(learner, size).drawing.paint(plain(), None, 0, buffer.area, &mut buffer);
    text(&buffer)
}

#[track_caller]
pub(super) fn assert_drawn(learner: &Learner, size: Size, present: &[&str], absent: &[&str]) {
    let shown = drawn(learner, size);
    assert!(present.iter().all(|words| shown.contains(words)), "{present:?}\n{shown}");
    assert!(!absent.iter().any(|words| shown.contains(words)), "{absent:?}\n{shown}");
}

/// In a core lesson, the subject has cards in a large pane, and is in sight in a small one.
pub(super) fn flaws(learner: &Learner) -> Vec<String> {
    let (name, step) = (learner.session().scenario().name(), learner.session().lesson().shown());
    if Course::get().is_extra(name) {
        return Vec::new();
    }

    let is_lost = |size: &Size| {
        let Scene { picture, drawing, .. } = scene(learner, *size);
        let (rows, window) = drawing.rows();
        let is_small = *size == LARGE_PANE && drawing.density >= Density::Marks;
        picture.groups().any(|group| group.is_subject) && (is_small || rows > window)
    };
    let lost = [LARGE_PANE, SMALL_PANE].into_iter().filter(is_lost);
    lost.map(|size| format!("{name} {} loses its subject\n{}", step + 1, drawn(learner, size)))
        .collect()
}

#[slow]
#[test]
fn the_requests_stay_in_sight_during_the_whole_first_rollout() {
    let mut learner = Learner::at("first-rollout", SMALL);
    learner.run("kubectl set image deployment/shop shop=podlab/shop:2");
    for _ in 0..20 {
        learner.wait(SimDuration::from_millis(500));
        for size in [LARGE_PANE, SMALL_PANE, Size::new(79, 9)] {
            assert_drawn(&learner, size, &["/s", "Service shop"], &["ReplicaSet", "svc"]);
        }
    }
}

#[slow]
#[test]
fn the_control_plane_stays_open_above_the_pods_in_its_chapter() {
    let learner = Learner::at("ha-masters", SMALL);
    assert_drawn(&learner, SMALL_PANE, &["★ leader", "scheduler", "Deployment web"], &[]);
    assert_drawn(&learner, Size::new(39, 12), &["master-3", "★ leader", "★ lease", "web"], &[]);
}

#[slow]
#[test]
fn the_first_chapter_draws_what_it_introduces_and_nothing_that_comes_later() {
    let mut learner = Learner::at("first-pod", SMALL);
    assert_drawn(&learner, LARGE_PANE, &["control plane"], &["●", "etcd", "API"]);

    learner = Learner::at("first-service", SMALL);
    learner.run("kubectl apply -f shop-service.yaml");
    assert_drawn(&learner, SMALL_PANE, &["Service shop", "label app=shop"], &[]);

    learner = Learner::at("first-volume", SMALL);
    learner.run("kubectl apply -f redis.yaml");
    assert_drawn(&learner, SMALL_PANE, &["emptyDir data"], &[]);
}

#[slow]
#[test]
fn a_config_map_is_drawn_before_a_pod_uses_it_and_during_a_question() {
    let mut learner = Learner::at("first-config", LARGE);
    let lines = learner.session().scenario().spec().solutions[0].run.clone();
    let mut was_spare = false;
    for line in &lines {
        learner.go_on(&mut |_, _| {});
        if learner.session().lesson().shown_question().is_some() {
            break;
        }
        learner.follow(line, &mut |_, _| {});
        was_spare |= drawn(&learner, SMALL_PANE).contains("shop-config (no Pod uses it)");
    }

    assert!(was_spare);
    assert_drawn(&learner, SMALL_PANE, &["shop-config"], &["no Pod uses it"]);
}

#[slow]
#[test]
fn the_target_of_a_failure_shows_its_pods_even_between_narrow_lanes() {
    let mut learner = Learner::in_lesson_like("lab", SMALL);
    learner.press("? x wait:1s 'pending' enter wait:5s");
    for size in [SMALL_PANE, Size::new(39, 14)] {
        assert_drawn(&learner, size, &["visitors", "Pending", "no room"], &["pvc"]);
    }
}
