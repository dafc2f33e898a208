//! What the server fills in or normalises, and what it has to leave alone.

use podlab_model::Kind;
use serde_json::json;

use super::{cluster, create, object, patch, pod, rejection};
use crate::PatchType;

#[test]
fn only_fields_of_the_api_are_read_as_quantities() {
    let mut cluster = cluster();
    let secret = json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "settings"},
        "stringData": {"divisor": "none"}});
    let mut pod = pod("web");
    pod["spec"]["nodeSelector"] = json!({"sizeLimit": "1024Mi"});
    pod["spec"]["volumes"] = json!([{"name": "tmp", "emptyDir": {"sizeLimit": "1024Mi"}}]);

    create(&mut cluster, secret).unwrap();
    let pod = object(create(&mut cluster, pod)).to_value();

    assert_eq!(pod["spec"]["nodeSelector"]["sizeLimit"], "1024Mi");
    assert_eq!(pod["spec"]["volumes"][0]["emptyDir"]["sizeLimit"], "1Gi");
}

#[test]
fn a_port_keeps_its_node_port_by_name() {
    let mut cluster = cluster();
    let service = json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"},
        "spec": {"type": "NodePort", "ports": [{"name": "http", "port": 80, "nodePort": 30080}]}});
    create(&mut cluster, service).unwrap();
    let mut replace_ports = |ports| {
        let change = json!({"spec": {"ports": ports}});
        let request = patch(Kind::Service, "web", PatchType::Merge, change);
        object(cluster.call(request)).to_value()["spec"]["ports"].take()
    };

    let renumbered = replace_ports(json!([{"name": "http", "port": 8080}]));
    assert_eq!(renumbered[0]["nodePort"], 30080);

    let other = json!({"name": "admin", "port": 9090, "nodePort": 30080});
    let moved = replace_ports(json!([{"name": "http", "port": 8080}, other]));
    assert_ne!(moved[0]["nodePort"], 30080);
    assert_eq!(moved[1]["nodePort"], 30080);
}

#[test]
fn the_tag_latest_is_always_pulled_even_with_a_digest() {
    let digest = format!("sha256:{}", "0".repeat(64));
    for (image, policy) in [
        (format!("nginx:latest@{digest}"), "Always"),
        (format!("nginx@{digest}"), "IfNotPresent"),
        ("registry.example:5000/nginx".to_owned(), "Always"),
    ] {
        let mut pod = pod("web");
        pod["spec"]["containers"][0]["image"] = json!(image);

        let pod = object(create(&mut cluster(), pod)).to_value();

        assert_eq!(pod["spec"]["containers"][0]["imagePullPolicy"], policy, "{image}");
    }
}

#[test]
fn a_pod_cannot_choose_its_preemption_policy() {
    let mut pod = pod("web");
    pod["spec"]["preemptionPolicy"] = json!("Never");

    assert_eq!(
        rejection(create(&mut cluster(), pod)),
        "pods \"web\" is forbidden: the string value of PreemptionPolicy (Never) must not be \
         provided in pod spec; priority admission controller computed PreemptLowerPriority from \
         the given PriorityClass name"
    );
}

#[test]
fn the_host_network_gives_host_ports_to_a_pod_but_not_to_a_template() {
    let mut cluster = cluster();
    let mut pod = pod("web");
    pod["spec"]["hostNetwork"] = json!(true);
    pod["spec"]["containers"][0]["ports"] = json!([{"containerPort": 80}]);
    let template = json!({"apiVersion": "v1", "kind": "PodTemplate", "metadata": {"name": "web"},
        "template": {"spec": pod["spec"]}});

    let pod = object(create(&mut cluster, pod)).to_value();
    let template = object(create(&mut cluster, template)).to_value();

    assert_eq!(pod["spec"]["containers"][0]["ports"][0]["hostPort"], 80);
    assert_eq!(
        template["template"]["spec"]["containers"][0]["ports"],
        json!([{"containerPort": 80, "protocol": "TCP"}])
    );
}

#[test]
fn an_apparmor_annotation_becomes_the_field_of_its_container() {
    let mut manifest = pod("web");
    manifest["metadata"]["annotations"] =
        json!({"container.apparmor.security.beta.kubernetes.io/app": "localhost/strict"});

    let stored = object(create(&mut cluster(), manifest)).to_value();
    assert_eq!(
        stored["spec"]["containers"][0]["securityContext"]["appArmorProfile"],
        json!({"type": "Localhost", "localhostProfile": "strict"})
    );
}

#[test]
fn a_copy_of_a_job_is_refused_for_the_selector_of_the_original() {
    let mut spec = pod("")["spec"].take();
    spec["restartPolicy"] = "Never".into();
    let job = json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "one"},
        "spec": {"template": {"spec": spec}}});
    let mut cluster = cluster();
    let mut copy = object(create(&mut cluster, job)).to_value();
    copy["metadata"] = json!({"name": "two"});

    let message = rejection(create(&mut cluster, copy));
    assert!(message.contains("spec.template.metadata.labels[job-name]: Invalid"), "{message}");
    assert!(message.contains("must be 'two'"), "{message}");
    assert!(message.contains("`selector` not auto-generated"), "{message}");
}

#[test]
fn a_stop_signal_must_be_one_of_the_operating_system_that_the_pod_names() {
    let outcome = |os: Option<&str>| {
        let mut manifest = pod("web");
        manifest["spec"]["os"] = json!(os.map(|name| json!({"name": name})));
        manifest["spec"]["containers"][0]["lifecycle"] = json!({"stopSignal": "SIGQUIT"});
        create(&mut cluster(), manifest)
    };

    assert!(outcome(Some("linux")).is_ok());
    assert!(rejection(outcome(Some("windows"))).ends_with(r#"values: "SIGKILL", "SIGTERM""#));
    assert!(rejection(outcome(None)).ends_with("containers with empty `spec.os.name`"));
}
