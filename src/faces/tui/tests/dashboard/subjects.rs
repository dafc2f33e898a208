//! The six main failures: few keys to cause each, one to repair it, and everything in sight.

use podlab_app::dashboard::history::Impact;
use podlab_app::symbols::Glyphs;
use podlab_model::{Kind, Meta, Pod};
use podlab_scenario::Language;
use podlab_session::Session;
use podlab_test_macros::slow;

use super::{BOOKSHOP, LAB, Learner, open, open_in, words};
use crate::theme::{Colours, Theme};

const SIZES: [(u16, u16); 3] = [(80, 24), (120, 36), (200, 50)];

struct Subject {
    /// The arrow that leads to the object, and its kind.
    arrow: &'static str,
    kind: Kind,
    /// For a node: the beginning of its name.
    name: &'static str,
    key: &'static str,
    seconds: u64,
    /// Facts that the status, or else the result, has to contain.
    facts: &'static [&'static str],
    /// Whether the cluster stays broken until the user repairs it.
    lasts: bool,
}

const PENDING: Subject = Subject {
    arrow: "down",
    kind: Kind::Pod,
    name: "",
    key: "4",
    seconds: 12,
    facts: &["Pending", "5 cpu", "FailedScheduling", "Insufficient cpu"],
    lasts: true,
};
const SIGTERM: Subject =
    Subject { key: "1", seconds: 20, facts: &["SIGTERM"], lasts: false, ..PENDING };
const SERVICE: Subject = Subject {
    arrow: "up",
    kind: Kind::Service,
    key: "1",
    facts: &["no ready endpoints", "app=typo"],
    ..PENDING
};
const VOLUME: Subject = Subject {
    kind: Kind::PersistentVolumeClaim,
    key: "1",
    facts: &["is full", "No space left"],
    ..PENDING
};
const MASTER: Subject = Subject {
    arrow: "up",
    kind: Kind::Node,
    name: "master",
    key: "1",
    seconds: 30,
    facts: &["master-", "keeps its quorum", " 0 failed"],
    ..PENDING
};
const QUOTA: Subject = Subject {
    kind: Kind::ResourceQuota,
    key: "1",
    facts: &["limits pods to", "FailedCreate", "exceeded quota"],
    ..PENDING
};

/// The highlighted problem, or else the result. A repair may stand between its first row and its second.
#[track_caller]
fn assert_headline_is_whole(user: &mut Learner) {
    let (screen, status) = (user.screen(), user.status());
    let problem = user.scene(|scene| Some(status.rows[status.highlighted(scene)?].text(scene)));
    let told = problem.unwrap_or_else(|| user.told());
    let repair = user.repair().map_or_else(String::new, |label| format!("0 {label}"));
    let shown = words(&screen.replace(&repair, ""));
    assert!(shown.contains(&words(&told)), "{told}\n{screen}");
}

fn assert_in_sight(user: &mut Learner, claim: &str, quota: &str) {
    let screen = user.screen();
    assert_headline_is_whole(user);
    for name in ["master-1", "master-2", "master-3", claim] {
        assert!(screen.contains(name), "no {name}\n{screen}");
    }
    assert!(words(&screen).contains(&format!("quota{quota}")), "no quota\n{screen}");
    assert!(
        screen.lines().any(|line| line.trim_start().starts_with("requests")),
        "no chart\n{screen}"
    );
    assert!(screen.contains("failed") || screen.contains("succeeded"), "no count\n{screen}");
    assert!(screen.contains('╵'), "no time axis\n{screen}");
}

fn check(subject: &Subject, session: &Session, claim: &str, quota: &str) {
    let mut user = open(session, SIZES[0]);
    let moves = user.move_to(subject.arrow, subject.kind, subject.name);
    assert!(moves < 6, "{moves} arrows and a number are more than six keys");

    user.press(subject.key);
    user.pass(subject.seconds);
    user.assert_told(subject.facts);
    for size in SIZES {
        user.resize(size);
        assert_in_sight(&mut user, claim, quota);
    }

    assert_eq!(user.repair().is_some(), subject.lasts);
    if subject.lasts {
        user.press("0");
        user.pass(45);
        user.assert_healthy();
        assert_eq!(user.repair(), None);
    }
    let pods = user.session().cluster().all::<Pod>();
    assert!(
        pods.iter().filter(|pod| pod.metadata.namespace() == "default").all(|pod| pod.is_ready())
    );
}

macro_rules! subjects {
    ($($name:ident: $subject:ident,)*) => {$(
        #[test]
        fn $name() {
            check(&$subject, &LAB, "data-db-0", "shop");
            check(&$subject, &BOOKSHOP, "covers", "team");
        }
    )*};
}

subjects! {
    a_pending_pod_is_explained_and_repaired: PENDING,
    a_deleted_pod_is_explained_and_replaced: SIGTERM,
    a_wrong_selector_is_explained_and_repaired: SERVICE,
    a_full_volume_is_explained_and_repaired: VOLUME,
    a_master_that_is_off_is_explained_and_repaired: MASTER,
    a_full_quota_is_explained_and_repaired: QUOTA,
}

#[test]
fn two_clicks_cause_a_failure_and_one_repairs_it() {
    let mut user = open(&LAB, SIZES[0]);
    user.click("svc    web");
    user.click("wrong selector");
    user.pass(5);
    user.assert_told(&["app=typo"]);

    let label = user.repair().unwrap();
    user.click(&label);
    user.pass(10);
    user.assert_healthy();
}

#[slow]
#[test]
fn two_masters_off_lose_the_quorum_and_one_key_restores_it() {
    let mut user = open(&LAB, SIZES[0]);
    user.move_to("up", Kind::Node, "master");
    user.press("left left 1 right 1");
    user.pass(12);
    assert!(!user.session().cluster().etcd_summary().has_quorum());
    user.assert_told(&["no quorum"]);
    assert!(user.screen().contains("etcd 1 of 3"));

    user.press("0");
    user.pass(40);
    assert!(user.session().cluster().etcd_summary().has_quorum());
    assert!(user.screen().contains("etcd 2 of 3"), "the other failure stays\n{}", user.screen());

    user.press("0");
    user.pass(40);
    assert!(user.screen().contains("etcd 3 of 3"));
}

#[slow]
#[test]
fn enter_explains_the_pod_that_the_action_has_left_pending() {
    let mut user = open(&LAB, SIZES[0]);
    user.press("4");
    user.pass(3);
    let screen = user.press("enter");
    assert!(screen.contains("Pending") && screen.contains("cpu"), "{screen}");
}

#[slow]
#[test]
fn a_rollout_that_a_quota_blocks_is_not_reported_as_finished() {
    let mut user = open(&LAB, SIZES[0]);
    user.move_to("down", Kind::ResourceQuota, "shop");
    user.press("2");
    user.pass(20);
    assert_eq!(user.status().problem_count(), 1, "{}", user.screen());
    user.assert_told(&["exceeded quota"]);

    user.press("0");
    user.pass(30);
    user.assert_healthy();
}

#[slow]
#[test]
fn a_wrong_port_is_named_at_once_and_its_repair_never_looks_failed() {
    let mut user = open(&LAB, SIZES[0]);
    user.press("up 2");
    user.pass(1);
    user.assert_told(&["9999"]);

    user.pass(10);
    user.press("0");
    for _ in 0..15 {
        user.pass(1);
        // Requests fail until kube-proxy has followed, but the port is no longer blamed.
        let told = user.told();
        assert!(!told.contains("9999") && !told.contains("active"), "{}", user.screen());
        assert_eq!(user.repair(), None);
    }
    user.assert_healthy();
}

#[slow]
#[test]
fn the_grace_period_counts_down_and_a_second_key_forces_the_deletion() {
    let mut user = open(&LAB, SIZES[0]);
    user.run("kubectl run stubborn --image=busybox:1.36 -- sleep 1000");
    user.pass(10);
    user.press("esc");
    user.move_to("down", Kind::Pod, "stubborn");
    user.press("1");
    user.pass(10);
    assert!(
        user.screen().contains("SIGKILL in 20s") || user.screen().contains("SIGKILL in 19s"),
        "{}",
        user.screen()
    );
    user.assert_told(&["PID 1"]);

    user.press("1");
    user.pass(3);
    assert_eq!(user.session().cluster().count::<Pod>(|pod| pod.metadata.name() == "stubborn"), 0);
}

#[slow]
#[test]
fn the_evidence_stays_until_the_next_action() {
    let mut user = open(&LAB, SIZES[0]);
    user.press("1");
    user.pass(25);
    let result = |screen: String| Vec::from_iter(screen.lines().skip(14).take(7)).join("\n");
    let before = result(user.screen());
    for tab in ["Timeline", "Events", "Cluster"] {
        user.click(tab);
    }
    user.pass(120);
    assert_eq!(result(user.screen()), before);
}

#[test]
fn nine_applies_the_tested_fix_and_the_same_failure_then_fails_no_request() {
    let mut user = open(&LAB, SIZES[0]);
    user.press("1");
    user.pass(10);
    let [Impact::Count(before @ 1..)] = user.impacts()[..] else { panic!("{}", user.screen()) };

    user.apply_fix();
    user.assert_healthy();
    user.assert_told(&["preStop"]);
    // The rollout of the fix stops Pods that do not have it yet.
    let [first, Impact::Count(1..), again] = user.impacts()[..] else {
        panic!("{}", user.screen())
    };
    assert_eq!([first, again], [Impact::Count(before), Impact::Compared { before, after: 0 }]);
}

#[slow]
#[test]
fn what_a_typed_command_breaks_is_reported_and_repaired() {
    let mut user = open(&LAB, SIZES[0]);
    user.run("kubectl scale deployment web --replicas=9");
    user.pass(10);
    user.assert_told(&["web is missing 3 Pods"]);

    user.press("esc 0");
    user.pass(15);
    assert!(user.screen().contains("2/2"), "{}", user.screen());
}

#[slow]
#[test]
fn every_language_works_in_ascii_without_colour() {
    let theme = Theme { colours: Colours::None, glyphs: Glyphs::Ascii };
    for language in Language::ALL {
        let mut user = open_in(&LAB, SIZES[0], language, theme);
        user.press("4");
        user.pass(10);
        let screen = user.screen();
        assert_headline_is_whole(&mut user);
        assert!(language != Language::English || screen.is_ascii(), "{screen}");
        assert!(!screen.contains("dashboard-"), "{screen}");
    }
}

#[test]
fn a_typed_drain_is_in_the_timeline_until_it_is_undone() {
    let mut user = open(&LAB, SIZES[1]);
    user.run("kubectl drain node-2 --ignore-daemonsets --delete-emptydir-data");
    user.pass(3);
    let screen = user.press("esc tab");
    assert!(screen.contains("You run kubectl drain node-2"), "{screen}");
    assert!(screen.contains("is evicted"), "{screen}");

    let screen = user.press("ctrl-z");
    assert!(user.step_count() == 0 && !screen.contains("is evicted"), "{screen}");
}

#[slow]
#[test]
fn five_masters_outlast_the_loss_of_the_same_two() {
    let mut user = open(&LAB, SIZES[0]);
    user.run("fault quorum-lost");
    user.press("esc 9");
    for _ in 0..600 {
        if user.press("wait:1s").contains("etcd 3 of 5") {
            return assert!(user.session().cluster().etcd_summary().has_quorum());
        }
    }
    panic!("the failure is not repeated with five masters\n{}", user.screen());
}

#[slow]
#[test]
fn after_a_repair_the_status_is_about_the_failure_that_is_left() {
    let mut user = open(&LAB, SIZES[0]);
    user.press("up 1");
    user.pass(100);
    user.move_to("down", Kind::ResourceQuota, "shop");
    user.press("1");
    user.pass(100);
    user.press("0");
    user.pass(30);
    user.assert_told(&["app=typo"]);
}

#[slow]
#[test]
fn a_quota_names_its_namespace_only_among_several() {
    let mut user = open(&LAB, SIZES[1]);
    assert!(!user.screen().contains("▾ default"), "{}", user.screen());

    user.press("'kubectl create namespace trial' enter wait:1s");
    user.press("'kubectl -n trial create quota small --hard=pods=2' enter wait:1s");
    let screen = user.press("'kubectl -n trial run one --image=nginx' enter wait:5s esc");
    for (namespace, usage) in [("default", "pods 4 of 8"), ("trial", "pods 1 of 2")] {
        let above = screen.lines().take_while(|row| !row.contains(usage));
        let heading = above.filter(|row| row.contains('▾')).last().unwrap();
        assert!(screen.contains(usage) && heading.contains(namespace), "{screen}");
    }
}
