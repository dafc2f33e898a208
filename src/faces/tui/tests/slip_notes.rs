//! The notes below commands with a slip in them.

use insta::assert_snapshot;

use podlab_app::listing;
use podlab_app::state::terminals::Terminals;
use podlab_engine::SimDuration;
use podlab_test_macros::slow;

use super::learner::Learner;

const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: NAME\nspec:\n  containers:\n  - name: a\n    image: nginx\n";

/// The note below the last command.
fn note(learner: &Learner) -> String {
    let active = learner.app.active.as_ref().unwrap();
    let last = active.terminal().and_then(|it| it.commands().back());
    let lines = last.map(|it| active.view().slip_notes.after(it, &learner.app.locale));
    listing::as_text(&lines.unwrap_or_default())
}

/// For a line of a lesson's solution that has just run.
pub(super) fn false_alarm(learner: &Learner, line: Option<&str>) -> Option<String> {
    let (lesson, note) = (learner.session().scenario().name(), note(learner));
    line.filter(|_| !note.is_empty()).map(|line| format!("{lesson}: {line} gets a note\n{note}"))
}

/// The sandbox, whose Deployment is `web`, with a Pod in another namespace and some files.
fn sandbox() -> Learner {
    let mut learner = Learner::at("sandbox", (120, 36));
    learner.run("kubectl create namespace shop; kubectl run cart --image=nginx -n shop");
    learner.run("mkdir app; kubectl create configmap a --dry-run=client -o yaml | tee colours.yaml > app/b.yaml");
    learner.wait(SimDuration::from_secs(15));
    learner
}

/// Each line, followed by its note.
fn transcript(learner: &mut Learner, lines: &[&str]) -> String {
    let mut text = String::new();
    for line in lines {
        learner.run(line);
        text += format!("$ {line}\n{}", note(learner)).trim_end();
        text.push('\n');
    }
    text
}

fn file(name: &str, text: &str) -> String {
    format!("cat > {name}.yaml <<'END'\n{}END", text.replace("NAME", name))
}

#[slow]
#[test]
fn apply_without_its_flag_gets_a_note_even_if_the_file_would_not_work() {
    let lines = ["kubectl apply absent.yaml"];
    assert_eq!(
        transcript(&mut sandbox(), &lines),
        "$ kubectl apply absent.yaml\npodlab: \"absent.yaml\" must be passed with -f.\n"
    );
}

#[slow]
#[test]
fn a_second_try_learns_what_is_in_its_way_and_no_object_is_chosen_for_deletion() {
    let lines = [
        "kubectl run cart --image=nginx:1.27 -n shop",
        "kubectl create namespace shop",
        "kubectl delete web",
        "kubectl apply -f colours.yaml app/b.yaml",
        "KUBE_EDITOR=nano kubectl describe web",
    ];
    assert_snapshot!("second-tries", transcript(&mut sandbox(), &lines));
}

#[slow]
#[test]
fn slips_about_nodes_are_corrected_and_a_line_is_moved_only_once() {
    let pod = file("cup", &format!("{POD}  envFrom:\n- configMapRef:\n  name: a\n"));
    let lines = [
        "kubectl uncordon node node-1",
        "kubectl label node node-1 room: east",
        "kubectl taint node node-1 repair=disk:noschedule",
        &pod.replace("  envFrom", "   envFrom"),
        "kubectl apply -f cup.yaml",
    ];
    assert_snapshot!("slips-about-nodes", transcript(&mut sandbox(), &lines));
}

#[slow]
#[test]
fn a_command_that_is_pasted_or_spelt_wrongly_is_corrected() {
    let lines = [
        "kubectl get pods –n shop",
        "kubectl get pods —all-namespaces | grep cart",
        "kubectl get pods -l “app=web”",
        "kubectl get\u{a0}pods",
        "kubectl get pods -l app＝web",
        "$ kubectl get pods",
        "kubectl logs <pod-name>",
        "kubectl logs POD_NAME",
        "kubeclt get pods -namespace shop",
        "kubectl kubectl get pods",
        "kubectl descibe deploy web",
        "kubectl rollout histroy deploy/web",
        "kubectl restart deploy web",
        "kubectl pods get",
        "kubectl get deploymnets",
        "kubectl create pod one --image=nginx",
        "kubectl create secret db --from-literal=a=b",
        "kubectl run My_Pod --image=nginx",
        "$ kubectl log cart",
    ];
    assert_snapshot!("slips-of-spelling", transcript(&mut sandbox(), &lines));
}

#[slow]
#[test]
fn a_flag_that_is_wrong_or_left_out_is_corrected() {
    let lines = [
        "kubectl apply colours.yaml",
        "kubectl apply -f colors.yaml",
        "kubectl apply -f colours",
        "kubectl apply -f b.yaml",
        "cd app && kubectl create b.yaml",
        "kubectl exec deploy/web ls -l",
        "kubectl get pods -namespace shop",
        "kubectl get pods --o wide",
        "kubectl get pods - A",
        "kubectl get pods -o yml",
        "kubectl get pods shop",
        "kubectl get pods app=web",
        "kubectl scale deploy web --replica=2",
        "kubectl scale deploy web replicas=2",
        "kubectl scale deploy web --replicas = 2",
        "kubectl scale deploy web 2",
        "kubectl create deployment api nginx",
        "kubectl set resources deploy/web --limits=memory=256MB",
        "kubectl set resources deploy/web --limits=memory=256",
    ];
    assert_snapshot!("slips-in-flags", transcript(&mut sandbox(), &lines));
}

#[slow]
#[test]
fn an_object_that_is_named_wrongly_is_found() {
    let lines = [
        "kubectl logs web",
        "kubectl exec -it web -- sh",
        "kubectl logs deployment web",
        "kubectl delete pod web",
        "kubectl describe web",
        "kubectl scale web --replicas=2",
        "kubectl get deploy deploy/web",
        "kubectl get deploy wbe",
        "kubectl exec cart -- ls",
        "kubectl logs web -n shop",
        "kubectl get pod cart -n shpo",
        "kubectl get pods -n shpo",
        "kubectl set image deploy/web nginx=nginx:1.28",
        "kubectl set image deploy/web nginx:1.28",
        "kubectl logs deploy/web -c nginx",
        "kubectl get pods -l app=wbe",
        "kubectl get pods -l app:web",
    ];
    assert_snapshot!("slips-in-names", transcript(&mut sandbox(), &lines));
}

#[slow]
#[test]
fn a_slip_that_kubectl_accepts_gets_a_note() {
    let mut learner = sandbox();
    let service = "apiVersion: v1\nkind: Service\nmetadata:\n  name: NAME\nspec:\n  selector:\n    app: wbe\n  ports:\n  - port: 80\n";
    learner.run(&file("two", &format!("{}{POD}", POD.replace("NAME", "one"))));
    learner.run(&file("twice", &format!("{POD}    image: httpd\n")));
    learner.run(&file(
        "big",
        &format!("{POD}    resources:\n      limits: {{cpu: 500, memory: 128m}}\n"),
    ));
    learner.run(&file(
        "above",
        &format!("{POD}    resources:\n      requests: {{cpu: 250}}\n      limits: {{cpu: 1}}\n"),
    ));
    learner.run(&file("front", service));

    let lines = [
        "kubectl apply -f two.yaml",
        "kubectl apply -f twice.yaml",
        "cat big.yaml | wc -l; kubectl apply -f big.yaml",
        "kubectl apply -f above.yaml",
        "kubectl apply -f front.yaml",
        "kubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata:\n  port: “80”\n  page: |\n    motto: “fast”\nEOF",
        "kubectl expose deploy web --name=side --port=80 --target-port=8080",
        "kubectl create deploy api --image=nginx; kubectl expose deploy api --port=8080",
        "kubectl set resources deploy/web --requests=cpu=500,memory=128",
        "kubectl scale deploy web --replicas=2",
        "export EDITOR=~/e; echo 'sed -i \"s/ memory: .*/ memory: 64m/\" $1' > e; sed -i '1i#!/bin/sh' e; chmod +x e",
        "kubectl edit deploy web",
        "kubectl run pod three --image=nginx",
        "kubectl create configmap b --from-literal=colour=“red”",
    ];
    assert_snapshot!("accepted-slips", transcript(&mut learner, &lines));
}

#[slow]
#[test]
fn a_program_that_the_shell_corrects_is_not_corrected_twice() {
    let mut learner = sandbox();
    learner.run("kubctl get pods");
    let screen = learner.screen();
    assert!(screen.contains("did you mean kubectl?"), "{screen}");
    assert_eq!(note(&learner), "");
}

#[slow]
#[test]
fn warnings_that_describe_has_left_out_get_a_note() {
    let mut learner = sandbox();
    learner.run("kubectl create deployment typo --image=nginx:1.72");
    learner.wait(SimDuration::from_secs(15));

    let lines = [
        "kubectl describe pod typo",
        "kubectl describe pod -l app=typo",
        "kubectl describe pod typo | grep Name:",
        "kubectl describe pod web",
    ];
    assert_snapshot!(transcript(&mut learner, &lines), @r"
    $ kubectl describe pod typo
    podlab: There are warnings, but kubectl omits events when you describe several objects or give only a name prefix.
      kubectl describe pod typo --show-events
    $ kubectl describe pod -l app=typo
    $ kubectl describe pod typo | grep Name:
    $ kubectl describe pod web
    ");
}

#[slow]
#[test]
fn a_file_that_was_not_saved_is_named_if_nothing_has_changed() {
    let mut learner = sandbox();
    let mut edit_and_apply = |keys: &str| {
        learner.press(&format!("'nano colours.yaml' enter wait:1s {keys} wait:1s"));
        learner.run("kubectl apply -f colours.yaml");
        note(&learner)
    };
    assert_eq!(edit_and_apply("ctrl-x"), "");
    assert!(edit_and_apply("'# a' ctrl-x n").contains("without saving colours.yaml"));
}

#[slow]
#[test]
fn a_refused_edit_or_chart_gets_its_line_corrected() {
    let lines = [
        "export EDITOR='sed -i s/revisionHistoryLimit/revisionHistoryLimt/'",
        "kubectl edit deploy web",
        "helm create c; cp c/Chart.yaml good",
        "sed 's/^name:/nmae:/' good > c/Chart.yaml; helm template c",
        "sed 's/^name: /name:/' good > c/Chart.yaml; helm install a ./c",
        "sed 's/^version:.*/version: one/' good > c/Chart.yaml; helm lint c",
        "sed '/^version:/d' good > c/Chart.yaml; helm template c",
    ];
    assert_snapshot!("slips-in-edits-and-charts", transcript(&mut sandbox(), &lines));
}

#[slow]
#[test]
fn what_may_be_meant_gets_no_note() {
    let mut learner = sandbox();
    for line in [
        "kubectl run web-1 --image=nginx; kubectl run cart --image=nginx",
        "kubectl get pod web-2",
        "kubectl delete pod cart --now",
        "kubectl get pod cart",
        "kubectl get pods -n shop2",
        "kubectl get pods | grep nothing",
        "kubectl get configmap web",
        "kubectl get pods -l app=db; kubectl get pods -l app!=wbe",
        "kubectl exec deploy/web -- false",
        "kubectl auth can-i delete pods --as=nobody",
        "kubectl create service clusterip db --tcp=5432",
        "kubectl expose deploy web --name=side --port=8080 --target-port=80",
        "kubectl annotate deploy web motto='“fast” – and good'",
        "kubectl set resources deploy/web --requests=cpu=8,memory=1G",
        "kubectl apply -f colours.yaml; kubectl apply -f colours.yaml",
        "grep nothing <colours.yaml >out",
        "echo kubectl logs web > up.sh; sh up.sh",
    ] {
        learner.run(line);
        assert_eq!(note(&learner), "", "{line}");
    }
}

#[slow]
#[test]
fn a_note_is_on_the_screen_but_neither_in_a_file_nor_in_an_exam() {
    let mut learner = sandbox();
    learner.run("kubectl logs web 2>&1 | tee out");
    assert!(learner.screen().contains("kubectl logs deployment/web"), "{}", learner.screen());
    let out = learner.session().cluster().workstation().read_file("out").unwrap();
    assert!(!String::from_utf8_lossy(&out).contains("podlab"));

    let mut exam = Learner::at("exam-ckad-1", (120, 36));
    exam.run("kubectl get pods --o wide");
    assert_eq!(note(&exam), "");
}

#[test]
fn a_taken_port_and_an_image_without_curl_get_a_command_that_works() {
    let mut learner = Learner::at("first-pod", (120, 36));
    learner.run("kubectl run shop --image=podlab/shop:1; kubectl run stock --image=podlab/stock:1");
    learner.wait(SimDuration::from_secs(15));
    learner.run("kubectl port-forward shop 8080 >/dev/null &");
    learner.wait(SimDuration::from_secs(2));

    let taken = transcript(&mut learner, &["kubectl port-forward stock 8080:9000"]);
    assert!(taken.contains("kubectl port-forward stock 8081:9000 &"), "{taken}");
    let no_curl = transcript(&mut learner, &["kubectl exec stock -- curl localhost:9000"]);
    assert!(no_curl.contains("kubectl port-forward stock 9000"), "{no_curl}");

    // Another cause gets neither note.
    let others = ["kubectl port-forward nobody 7000", "kubectl exec nobody -- curl localhost:9000"];
    let others = transcript(&mut learner, &others);
    assert!(!others.contains("port-forward stock") && !others.contains("7001"), "{others}");
}
