//! Who may do what, and who was refused.

use insta::assert_snapshot;

use podlab_picture::{Options, Show};
use podlab_scenario::Language;
use podlab_test_macros::slow;

use super::{LARGE, in_all_panes, lesson, play, read, seen, showing};

const ASK: &str = "kubectl get pods -n shop --as=system:serviceaccount:shop:dashboard";
const BIND: &str =
    "kubectl create rolebinding looks --role=look --serviceaccount=shop:dashboard -n shop";

fn access() -> Options {
    showing(Show { access: true, ..Show::default() })
}

#[slow]
#[test]
fn a_binding_leads_to_its_role_or_is_broken() {
    let mut run = lesson("forbidden", &[ASK]);
    assert_snapshot!("unbound", seen(&run, &access(), LARGE));

    play(&mut run, &[BIND]);
    assert_snapshot!("no-role", in_all_panes(&run, &access()));
    assert_snapshot!("no-role-read", read(&run, &access(), Language::English));

    play(&mut run, &["kubectl create role look --verb=get,list --resource=pods -n shop"]);
    assert_snapshot!("bound", seen(&run, &access(), LARGE));
}

#[test]
fn a_refusal_brings_its_subject_into_the_picture_until_it_is_mended() {
    let mut run = lesson("forbidden", &[BIND]);
    assert!(!seen(&run, &Options::default(), LARGE).contains("dashboard"));

    play(&mut run, &[ASK]);
    let shown = seen(&run, &Options::default(), LARGE);
    assert!(shown.contains("may not list pods") && !shown.contains("deployer"), "{shown}");

    let hidden = seen(&run, &Options { symptoms_only: true, ..access() }, LARGE);
    assert!(hidden.contains("may not list pods"), "{hidden}");
    assert!(["look", "deployer", "binding"].iter().all(|it| !hidden.contains(it)), "{hidden}");

    play(&mut run, &["kubectl create role look --verb=list --resource=pods -n shop"]);
    assert!(!seen(&run, &Options::default(), LARGE).contains("dashboard"));
}

#[slow]
#[test]
fn the_refusal_of_a_pod_is_found_in_its_log() {
    let commands =
        ["kubectl apply -f crd.yaml", "kubectl apply -f rbac.yaml -f operator.yaml", "wait 30s"];
    let run = lesson("operator", &commands);
    assert_snapshot!("refused-pod", in_all_panes(&run, &Options::default()));

    let hidden = seen(&run, &Options { symptoms_only: true, ..Options::default() }, LARGE);
    assert!(!hidden.contains("may not"), "{hidden}");
}

#[test]
fn a_user_sees_only_the_bindings_that_they_may_list() {
    let mut run = lesson("who-may-what", &[]);
    assert_snapshot!("users", in_all_panes(&run, &access()));

    play(&mut run, &["kubectl config use-context dana", "kubectl get pods"]);
    assert_snapshot!("refused-user", seen(&run, &access(), LARGE));
}
