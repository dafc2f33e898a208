//! An imported lesson keeps only the values that are plainly harmless, and still has its trouble.

use super::{SAME_STATE, assert_has, imported, imported_by, output_of, script_output};
use crate::harness::slow;

const CREDENTIALS: &str = include_str!("credentials.yaml");

#[track_caller]
fn assert_lacks(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(!text.contains(part), "{part:?} is in\n{text}");
    }
}

fn pod(name: &str, container: &str) -> String {
    format!(
        "---\napiVersion: v1\nkind: Pod\nmetadata: {{name: {name}}}\n\
         spec: {{containers: [{{name: {name}, {container}}}]}}\n"
    )
}

#[test]
fn no_credential_is_copied_wherever_it_stands() {
    let (_, lesson) = imported(CREDENTIALS);
    assert_lacks(&lesson, &["fake", "signs", "is invalid"]);

    let harmless = [
        "value: debug",
        "jdbc:postgresql://db:5432/shop?user=shop&password=placeholder-",
        "postgres://shop:$(DB_PWD)@db:5432/shop",
        "-Xmx512m -Dstore=placeholder-",
        "port 6379",
        "timeout: 30s",
        "reason: LoginFailed",
    ];
    assert_has(&lesson, &harmless);
    assert_has(&lesson, &["configmap/settings: AWS_SECRET_ACCESS_KEY, ", "--keep-values"]);
}

#[test]
fn the_flag_keeps_all_values_and_the_report_points_at_the_credentials() {
    let (_, lesson) = imported_by("new it --from dump --keep-values", &[("dump", CREDENTIALS)]);

    let words = CREDENTIALS.split(|it: char| !it.is_ascii_alphanumeric() && it != '-');
    assert_has(&lesson, &words.filter(|word| word.contains("fake-")).collect::<Vec<_>>());

    let marked = "SECRET_KEY_BASE STRIPE_KEY DB_PWD JDBC CONNECTION args Authorization api-token \
        AWS_SECRET_ACCESS_KEY redis.conf";
    for name in marked.split(' ').chain(["a Secret"]) {
        assert_has(&lesson, &[&format!("looks like a credential: {name} in ")]);
    }
}

#[test]
fn a_common_word_or_a_number_is_replaced_where_it_is_a_password() {
    let container = "image: 'ghcr.io/acme/app:1', args: [--password, debug, -a, redis, --pin=482], env: [\
        {name: DB_PASSWORD, value: postgres}, {name: URL, value: 'amqp://rabbitmq:rabbitmq@db'}, \
        {name: ACCOUNT, value: '48213377'}, {name: PEER, value: 10.1.2.3}]";
    let others = r#"---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {app.ini: "password = hello world\nauth:\n  user: verbose\n", app.json: '{"token":"quiet"}'}
---
apiVersion: example.com/v1
kind: Bundle
metadata: {name: bundle}
spec: {account: 73519246, secrets: [{name: first, value: canary}]}
"#;

    let (_, lesson) = imported(&(pod("app", container) + others));
    let weak =
        "debug redis 482 postgres rabbitmq 10.1.2.3 hello world verbose quiet 73519246 canary";
    assert_lacks(&lesson, &weak.split(' ').collect::<Vec<_>>());
}

#[slow]
#[test]
fn equal_values_stay_equal_and_a_placeholder_tells_nothing_about_its_value() {
    let dump = |first: &str, second: &str| {
        let env = format!(
            "image: 'busybox:1.36', command: [sleep, '3600'], env: [{{name: A, value: {first}}}, \
             {{name: B, value: {second}}}, {{name: C, value: {first}}}, {{name: D, value: placeholder-1}}, \
             {{name: E, valueFrom: {{secretKeyRef: {{name: login, key: old}}}}}}]"
        );
        let secret = format!(
            "---\n{{apiVersion: v1, kind: Secret, metadata: {{name: login}}, stringData: {{old: {second}}}}}"
        );
        pod("app", &env) + &secret
    };

    let (folder, lesson) = imported(&dump("fake-a", "fake-b"));
    let values = script_output(&folder, "k exec app -- sh -c 'echo $A $B $C $D $E'");
    assert_has(&values, &["placeholder-3 placeholder-2 placeholder-3 placeholder-1 placeholder-2"]);
    assert_eq!(lesson, imported(&dump("fake-z-is-longer", "fake-y")).1);
}

#[slow]
#[test]
fn a_crash_that_depends_on_a_replaced_value_is_still_cured_by_undoing_it() {
    let dump = include_str!("rollout.yaml")
        .replace("db-new.acme.internal", "fake-new")
        .replace("db.acme.internal", "fake-old")
        .replace("DB_HOST", "DB_PASSWORD");
    let (folder, lesson) = imported(&dump);

    assert_lacks(&lesson, &["fake", "10.1.2.3"]);
    assert_has(
        &lesson,
        &[SAME_STATE, "env: {DB_PASSWORD: placeholder-", "rollout undo deployment/api"],
    );
    assert_has(&output_of(folder.path(), "test it.yaml"), &["solution tried  solved"]);
}

#[test]
fn known_programs_run_with_placeholders_and_one_that_cannot_is_imitated() {
    let script = "for file in alfa bravo; do echo fake-text > /tmp/$file; done; \
        grep -q fake-text /tmp/bravo && [ -z \"$UNSET\" ] && sleep infinity";
    let pods = [
        pod("works", &format!("image: 'busybox:1.36', command: [sh, -c, '{script}']")),
        pod("fails", "image: 'busybox:1.36', command: [sh, -c, 'echo fake-log; exit 3']"),
        pod(
            "picky",
            "image: 'busybox:1.36', command: [sh, -c, 'echo fake-x | grep -q ke-x && sleep 3600']",
        ),
    ];
    let (_, lesson) = imported(&pods.concat());

    assert_lacks(&lesson, &["fake", "pod/works: 1", "pod/picky: 1", "In a different state"]);
    assert_has(&lesson, &["pod/fails: 1 CrashLoopBackOff", "exit 3", "the programs of pod/picky:"]);
}

#[slow]
#[test]
fn a_pod_that_has_never_started_can_be_cured_although_its_program_needs_a_replaced_value() {
    let dump = r#"
apiVersion: v1
kind: Pod
metadata: {name: picky}
spec:
  nodeName: worker-1
  containers:
  - name: picky
    image: busybox:1.36
    command: [sh, -c, "echo fake-x | grep -q ke-x && sleep 3600"]
    envFrom: [{secretRef: {name: login}}]
status:
  phase: Pending
  containerStatuses:
  - name: picky
    state: {waiting: {reason: CreateContainerConfigError, message: secret "login" not found}}
"#;
    let (folder, lesson) = imported(dump);

    assert_has(&lesson, &[SAME_STATE, "create secret generic login"]);
    assert_has(&output_of(folder.path(), "test it.yaml"), &["solution tried  solved"]);
}

#[test]
fn the_report_does_not_quote_what_cannot_be_read() {
    let files = [
        ("k8s/app.yaml", pod("app", "image: 'ghcr.io/acme/app:1'")),
        ("k8s/number.yaml", pod("number", "image: x, env: [{name: PIN, value: 48213377}]")),
        ("k8s/list.yaml", pod("list", "image: x, args: fake-arguments")),
        ("k8s/star.yaml", "password: *fake-star".to_owned()),
    ];
    let files = files.each_ref().map(|(name, text)| (*name, text.as_str()));
    let (_, lesson) = imported_by("new it --from k8s", &files);

    assert_lacks(&lesson, &["fake", "48213377"]);
    assert_has(&lesson, &["env[0].value is not a string", "star.yaml:1:11: "]);
}
