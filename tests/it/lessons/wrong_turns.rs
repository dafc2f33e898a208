//! A step is done only when what its text claims has happened, however the learner goes about it.

use podlab_engine::SimDuration;
use podlab_scenario::{Language, Run};

use crate::harness::{lesson_start, slow};

/// Plays the first solution up to a step, which counts from 1, and then these commands.
fn after(lesson: &str, step: usize, commands: &str) -> Run {
    let mut run = lesson_start(lesson);
    if run.lesson().awaits_reading() {
        run.run_all(&["next".to_owned()]).unwrap();
    }
    for line in run.scenario().spec().solutions[0].run.clone() {
        if run.lesson().current() + 1 < step {
            run.run_all([&line]).unwrap();
        }
    }
    assert_eq!(run.lesson().current() + 1, step, "{lesson}");
    run.run_for(SimDuration::from_secs(3));
    run.run_all(&Vec::from_iter(commands.split("; ").map(str::to_owned))).unwrap();
    run.run_for(SimDuration::from_secs(90));
    run
}

#[slow]
#[test]
fn a_wrong_turn_does_not_finish_its_step() {
    let mut finished = Vec::new();
    for (lesson, step, commands) in [
        // A sibling's name.
        (
            "first-pod",
            4,
            "kubectl run spare --image=podlab/stock:1; wait 5s; kubectl exec spare -- touch /tmp/hi",
        ),
        ("first-pod", 3, "curl localhost:8080/teapot"),
        ("first-pod", 5, "kubectl delete pod shop"),
        ("first-deployment", 4, "kubectl delete pod -l app=stock"),
        ("first-config", 1, "kubectl create configmap shop-config --from-literal=HELLO=hi"),
        ("first-rollout", 2, "kubectl set image deployment/stock stock=podlab/stock:2"),
        ("ha-masters", 3, "fault NodeDown master-3"),
        ("service", 2, "kubectl expose pod early --name=web --port=80 --target-port=8080"),
        ("quota", 1, "kubectl create quota small --hard=pods=2"),
        // A wrong unit or amount.
        ("quota", 1, "kubectl create quota small --hard=pods=3 -n trial"),
        ("heapster", 2, "kubectl set resources deployment heapster --limits=memory=150m"),
        ("evicted", 2, "kubectl set resources deployment reports --requests=memory=600M; wait 3m"),
        ("pending-cpu", 2, "kubectl set resources deployment web --requests=cpu=250"),
        ("pending-cpu", 2, "kubectl set resources deployment web --requests=cpu=0"),
        ("sigterm", 1, "kubectl delete pod -l app=worker --grace-period=60"),
        (
            "first-deployment",
            5,
            "kubectl create deployment reviews --image=podlab/reviews:1; sed s/stock/reviews/ stock.yaml > reviews.yaml",
        ),
        // Haste.
        ("sigterm", 1, "kubectl delete pod -l app=worker --now"),
        ("sigterm", 1, "kubectl delete pod -l app=worker --force"),
        // Another order, or another deed with a like result.
        (
            "quota",
            1,
            "kubectl scale deployment hello --replicas=3 -n trial; wait 5s; kubectl create quota small --hard=pods=2 -n trial",
        ),
        (
            "first-config",
            5,
            "kubectl create secret generic supplier --from-literal=PASSWORD=oolong42; kubectl get secret supplier -o yaml > seen.txt",
        ),
        ("first-manifest", 1, "kubectl apply -f shop-pod.yaml; kubectl delete pod shop"),
        (
            "first-service",
            3,
            "kubectl exec visitor -- curl -s shop/tea; kubectl run extra --image=podlab/shop:1",
        ),
        ("first-deployment", 4, "kubectl scale deployment shop --replicas=4"),
        ("first-volume", 2, "kubectl scale deployment redis --replicas=2"),
        ("first-config", 4, "kubectl set env deployment/shop 'GREETING=Sale today!'"),
        (
            "control-loop",
            2,
            "kubectl scale deployment shop --replicas=4; wait 20s; fault StopComponent kube-controller-manager; wait 2s; kubectl scale deployment shop --replicas=5",
        ),
        (
            "volume",
            2,
            "kubectl rollout restart deployment uploads; wait 20s; kubectl exec deploy/uploads -- kill 1; wait 20s; kubectl exec deploy/uploads -- touch /data/photo",
        ),
        (
            "evicted",
            3,
            r#"kubectl patch deployment uploads -n media --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/mountPath","value":"/other"}]'"#,
        ),
        // Deleting what is in the way.
        (
            "first-volume",
            5,
            "kubectl delete deployment/redis pvc/orders; kubectl apply -f orders-claim.yaml -f redis.yaml",
        ),
        ("pending-cpu", 2, "kubectl delete deployment reports"),
        (
            "quota",
            3,
            "kubectl delete quota team-quota -n team; wait 60s; kubectl create quota team-quota -n team --hard=requests.cpu=1",
        ),
        (
            "ha-masters",
            2,
            "fault NodeDown master-3; wait 15s; kubectl scale deployment web --replicas=3",
        ),
    ] {
        if after(lesson, step, commands).lesson().current() >= step {
            finished.push((lesson, commands));
        }
    }
    assert_eq!(finished, []);
}

#[slow]
#[test]
fn the_task_names_what_a_wrong_turn_has_caused() {
    let other_claim = r#"kubectl apply -f claim.yaml; kubectl patch deploy uploads -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":null,"persistentVolumeClaim":{"claimName":"upload"}}]}}}}'"#;
    let bare_exit = "sed -i -e 's/job=0/trap exit TERM/' -e 's/sleep 25/sleep 25 \\& wait/' worker-script.yaml; kubectl apply -f worker-script.yaml; kubectl delete pod -l app=worker; wait 10s; kubectl delete pod -l app=worker";
    let early_repair = "kubectl set resources deployment reports --requests=memory=600Mi";

    for (lesson, step, commands, expected) in [
        ("volume", 4, other_claim, "does not mount an existing PVC"),
        ("sigterm", 2, bare_exit, "didn't exit with 0"),
        ("evicted", 1, early_repair, "the eviction might not happen"),
    ] {
        let run = after(lesson, step, commands);
        let unmet = run.lesson().unmet_text(step - 1).unwrap().get(Language::English);
        assert!(unmet.contains(expected), "{lesson}: {unmet}");
    }
}

#[slow]
#[test]
fn an_unusual_way_to_the_same_result_does() {
    for (lesson, step, commands) in [
        ("first-pod", 5, "kubectl delete pod spare --force"),
        ("first-deployment", 4, "kubectl delete pod -l app=shop --force"),
        (
            "first-deployment",
            5,
            "kubectl create deployment reviews --image=podlab/reviews:1 -o yaml > reviews.yaml",
        ),
        ("first-volume", 2, "kubectl rollout restart deployment redis"),
        ("first-config", 4, "kubectl rollout restart deployment shop"),
        (
            "first-config",
            5,
            "kubectl create secret generic supplier --from-literal=PASSWORD=sencha; kubectl get secret supplier -o jsonpath='{.data.PASSWORD}' | base64 -d > seen.txt",
        ),
        (
            "quota",
            3,
            "kubectl set resources deployment web -n team --requests=cpu=200m; wait 30s; kubectl set resources deployment web -n team --requests=cpu=100m",
        ),
        ("volume", 3, "kubectl delete pod -l app=uploads --force"),
        ("service", 1, "kubectl delete pods -l app=web --now"),
        ("heapster", 2, "kubectl set resources deployment heapster --limits=memory=150M"),
        (
            "sigterm",
            1,
            "kubectl delete pod -l app=worker --now; wait 9s; kubectl delete pod -l app=worker",
        ),
        (
            "quota",
            3,
            "kubectl delete quota team-quota -n team; kubectl create quota new -n team --hard=requests.cpu=2",
        ),
    ] {
        assert!(after(lesson, step, commands).lesson().current() >= step, "{lesson}: {commands}");
    }
}
