//! Every action on every kind of object works and can be undone, or says why not.

use podlab_app::command::Command;
use podlab_app::dashboard::actions;
use podlab_app::dashboard::scene::node_key;
use podlab_app::dashboard::status::Status;
use podlab_model::{Kind, Meta, ObjectKey, Pod};
use podlab_scenario::failure::Progress;
use podlab_test_macros::slow;

use super::{BOOKSHOP, LAB, Learner, open};
use crate::tests::{LARGE, SMALL};

impl Learner {
    fn select(&mut self, key: ObjectKey) {
        self.app.update(Command::SelectObject(key));
    }

    /// The objects that a user sees, without what changes by itself.
    fn state(&self) -> Vec<String> {
        let cluster = self.session().cluster();
        let kinds = [
            Kind::Pod,
            Kind::Deployment,
            Kind::Service,
            Kind::PersistentVolumeClaim,
            Kind::ResourceQuota,
            Kind::NetworkPolicy,
            Kind::Node,
        ];
        let objects = kinds.into_iter().flat_map(|kind| cluster.objects(kind));
        let objects = objects.map(|it| {
            format!("{} {} {}", it.key(), it.to_value()["spec"], it.meta().is_terminating())
        });
        objects
            .chain(
                cluster
                    .components()
                    .iter()
                    .map(|it| format!("{} {:?} {}", it.node, it.component, it.is_up)),
            )
            .collect()
    }

    /// Presses the key, undoes it, and returns whether it was available.
    fn try_key(&mut self, object: &ObjectKey, key: &str) -> bool {
        self.select(object.clone());
        let (before, steps) = (self.state(), self.step_count());
        self.press(key);
        if self.step_count() == steps {
            assert!(self.app.notifier.shown().is_some(), "{key} on {object} says nothing");
            assert_eq!(self.state(), before);
            return false;
        }

        self.pass(3);
        let step = self.scene(|scene| scene.steps().last().unwrap().clone());
        if let podlab_lab::StepKind::Script { number, .. } = step.kind {
            let progress = Progress::of(self.session().cluster(), number);
            assert!(!matches!(progress, Progress::Refused(_)), "{key} on {object}: {progress:?}");
        }

        self.press("ctrl-z");
        assert_eq!(
            (self.step_count(), self.state()),
            (steps, before),
            "{key} on {object} is not undone"
        );
        true
    }
}

fn in_default(kind: Kind, name: &str) -> ObjectKey {
    ObjectKey::new(kind, "default", name)
}

/// Returns the keys that work on the object.
fn available(user: &mut Learner, object: &ObjectKey) -> String {
    ["1", "2", "3", "4", "+", "-"].into_iter().filter(|key| user.try_key(object, key)).collect()
}

#[slow]
#[test]
fn in_the_lab_every_action_works_and_can_be_undone() {
    let mut user = open(&LAB, SMALL);
    let expected = [
        (user.selected(), "1234+-"),
        (in_default(Kind::Deployment, "web"), "1234+-"),
        (in_default(Kind::StatefulSet, "db"), "1234+-"),
        (in_default(Kind::Service, "web"), "1234"),
        (in_default(Kind::PersistentVolumeClaim, "data-db-0"), "1234"),
        (in_default(Kind::ResourceQuota, "shop"), "12+-"),
        (node_key("master-2"), "1234"),
        (node_key("node-2"), "1234+"),
    ];
    for (object, keys) in expected {
        assert_eq!(available(&mut user, &object), keys, "{object}");
    }
}

#[slow]
#[test]
fn an_action_that_cannot_work_is_dimmed_and_says_why() {
    let mut user = open(&BOOKSHOP, SMALL);
    user.move_to("down", Kind::Pod, "uploads");
    let pod = user.selected();
    assert_eq!(available(&mut user, &pod), "124+-");

    let dimmed = Vec::from_iter(
        user.scene(actions::numbered).iter().filter(|it| !it.is_available).map(|it| it.number),
    );
    assert_eq!(dimmed, [3]);
    assert!(user.press("3").contains("readiness probe"));
}

#[slow]
#[test]
fn an_action_hits_the_selected_pod_and_the_selection_follows_its_replacement() {
    let mut user = open(&LAB, SMALL);
    let sibling = user.selected();
    user.press("right");
    let victim = user.selected();
    assert_ne!(victim, sibling);

    user.press("1");
    user.pass(10);
    let (cluster, selected) = (user.session().cluster(), user.selected());
    assert!(cluster.object(&victim).is_none() && cluster.object(&sibling).is_some());
    assert!(selected.kind == Kind::Pod && selected != sibling && selected.name.starts_with("web-"));
}

#[slow]
#[test]
fn quick_presses_of_plus_add_up() {
    let mut user = open(&LAB, SMALL);
    user.press("+ + +");
    user.pass(10);
    let is_web = |pod: &Pod| pod.metadata.label("app") == Some("web") && pod.is_ready();
    assert_eq!(user.session().cluster().count::<Pod>(is_web), 5);
}

#[slow]
#[test]
fn a_repair_does_not_restore_lost_data() {
    let mut user = open(&LAB, SMALL);
    user.move_to("down", Kind::PersistentVolumeClaim, "data-db-0");
    user.press("2");
    user.pass(40);
    assert!(user.screen().contains("data lost"), "{}", user.screen());

    user.press("0");
    user.pass(20);
    assert!(user.screen().contains("data lost"), "{}", user.screen());
}

#[slow]
#[test]
fn a_lesson_lists_the_actions_of_the_selection_and_shows_their_problems() {
    let label = |user: &Learner| user.scene(|scene| actions::numbered(scene)[1].label.clone());
    for size in [SMALL, LARGE] {
        let mut user = Learner::at("ha-masters", size);
        user.press("esc down");
        user.move_to("down", Kind::Service, "web");
        assert!(user.screen().contains(&format!("2 {}", label(&user))), "{}", user.screen());

        user.press("2 wait:5s");
        let title = user.scene(|scene| Status::of(scene).title(scene));
        assert!(
            user.status().problem_count() > 0 && user.screen().contains(&title),
            "{}",
            user.screen()
        );
    }

    let mut beginner = Learner::at("first-service", LARGE);
    beginner.press("esc down up");
    assert!(
        !beginner.screen().contains(&format!("2 {}", label(&beginner))),
        "{}",
        beginner.screen()
    );
}

#[slow]
#[test]
fn a_lesson_offers_no_repair_of_its_own_failure() {
    let mut user = Learner::at("worker-dies", LARGE);
    user.press("'1' enter wait:20s esc down");
    assert!(user.status().problem_count() > 0, "{}", user.screen());
    assert_eq!(user.repair(), None);
    assert!(!user.screen().contains("power on node-1"), "{}", user.screen());
}
