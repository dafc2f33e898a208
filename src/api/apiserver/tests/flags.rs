//! The flags for admission plug-ins and node ports. The messages are those of a real kube-apiserver.

use insta::assert_snapshot;

use super::*;
use crate::{ServerOptions, User};

/// Every path but `/missing` is a file with this text.
pub(super) fn parse(flags: &str, file: &str) -> Result<ServerOptions, String> {
    let args: Vec<String> = flags.split(' ').map(str::to_owned).collect();
    let read = |path: &str| (path != "/missing").then(|| file.to_owned());
    ServerOptions::parse(&args, &crate::DEFAULT_MODES, &read)
}

pub(super) fn cluster_with(flags: &str, file: &str) -> Standalone {
    let mut cluster = cluster();
    cluster.restart(parse(flags, file).unwrap());
    cluster
}

fn create_in(cluster: &mut Standalone, namespace: &str) -> Outcome {
    let map = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}});
    let request = Standalone::request(Verb::Create, Kind::ConfigMap, namespace, "");
    cluster.call(request.body(Body::Manifest(map)))
}

fn service(name: &str, node_port: Option<i32>) -> Value {
    json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name},
        "spec": {"type": "NodePort", "ports": [{"port": 80, "nodePort": node_port}]}})
}

fn merge(kind: Kind, name: &str, change: Value) -> Request {
    patch(kind, name, PatchType::Merge, change)
}

#[test]
fn a_switch_takes_no_word_and_a_limit_is_not_negative() {
    assert!(parse("--anonymous-auth false", "").unwrap().allows_anonymous());
    let refused = parse("--max-requests-inflight -1", "").unwrap_err();
    assert_eq!(refused, "--max-requests-inflight can not be negative value");
}

#[test]
fn bad_flags_stop_the_server() {
    let errors = [
        "--enable-admission-plugins=Foo",
        "--enable-admission-plugins=NodeRestriction, --disable-admission-plugins=Bar,NodeRestriction",
        "--enable-admission-plugins=ImagePolicyWebhook",
        "--service-node-port-range=30000:32000",
        "--service-node-port-range=32000-30000",
        "--service-node-port-range=80-70000",
        "--service-node-port-range=5+-3",
        "--anonymous-auth=no",
        "--audit-log-maxage=3d",
        "--audit-log-path=/a --audit-log-maxage=-1 --audit-log-format=x",
        "--audit-policy-file=/missing",
        "--encryption-provider-config=/missing",
        "--encryption-provider-config-automatic-reload",
    ]
    .map(|flags| parse(flags, "").unwrap_err());
    assert_snapshot!(errors.join("\n"), @r#"
    enable-admission-plugins plugin "Foo" is unknown
    [enable-admission-plugins plugin "" is unknown, disable-admission-plugins plugin "Bar" is unknown, [NodeRestriction] in enable-admission-plugins and disable-admission-plugins overlapped]
    the admission plugin ImagePolicyWebhook is not modelled by podlab
    invalid argument "30000:32000" for "--service-node-port-range" flag: strconv.Atoi: parsing "30000:32000": invalid syntax
    invalid argument "32000-30000" for "--service-node-port-range" flag: end port cannot be less than start port: 32000-30000
    invalid argument "80-70000" for "--service-node-port-range" flag: the port range cannot be greater than 65535: 80-70000
    invalid argument "5+-3" for "--service-node-port-range" flag: unable to parse port range: 5+-3
    invalid argument "no" for "--anonymous-auth" flag: strconv.ParseBool: parsing "no": invalid syntax
    invalid argument "3d" for "--audit-log-maxage" flag: strconv.ParseInt: parsing "3d": invalid syntax
    [invalid audit log format x, allowed formats are "legacy,json", --audit-log-maxage -1 can't be a negative number]
    loading audit policy file: failed to read file path "/missing": open /missing: no such file or directory
    error while parsing file: error while loading file: error reading encryption provider configuration file "/missing": open /missing: no such file or directory
    --encryption-provider-config-automatic-reload must be set with --encryption-provider-config
    "#);
}

#[test]
fn booleans_are_read_as_go_reads_them() {
    assert!(!parse("--anonymous-auth=False", "").unwrap().allows_anonymous());
    assert!(parse("--anonymous-auth=0 --anonymous-auth", "").unwrap().allows_anonymous());
}

#[test]
fn a_disabled_plugin_leaves_a_pod_alone() {
    let flags = "--disable-admission-plugins=ServiceAccount,Priority \
        --disable-admission-plugins=DefaultTolerationSeconds";
    let pod = object(create(&mut cluster_with(flags, ""), pod("web"))).to_value();
    for field in ["serviceAccountName", "volumes", "priority", "tolerations"] {
        assert_eq!(pod["spec"][field], Value::Null, "{field}");
    }
}

#[test]
fn three_plugins_decide_about_a_missing_namespace() {
    let mut cluster = cluster_with("--disable-admission-plugins=NamespaceLifecycle", "");
    create_in(&mut cluster, "nowhere").unwrap();
    assert!(cluster.get(Kind::Namespace, "", "nowhere").is_none());

    let flags =
        "--disable-admission-plugins=NamespaceLifecycle --enable-admission-plugins=NamespaceExists";
    let refused = create_in(&mut cluster_with(flags, ""), "nowhere");
    assert_snapshot!(rejection(refused), @r#"namespaces "nowhere" not found"#);

    let mut cluster = cluster_with("--enable-admission-plugins=NamespaceAutoProvision", "");
    create_in(&mut cluster, "fresh").unwrap();
    assert!(cluster.get(Kind::Namespace, "", "fresh").is_some());
    create_in(&mut cluster, "Not_A_Name").unwrap_err();
}

#[test]
fn optional_plugins_change_a_pod() {
    let flags =
        "--enable-admission-plugins=AlwaysPullImages,PodNodeSelector,ExtendedResourceToleration";
    let mut cluster = cluster_with(flags, "");
    let annotations = json!({"scheduler.alpha.kubernetes.io/node-selector": "pool=a, disk=ssd"});
    let annotate =
        merge(Kind::Namespace, "default", json!({"metadata": {"annotations": annotations}}));
    cluster.call(annotate).unwrap();

    let mut manifest = pod("web");
    manifest["spec"]["containers"][0]["resources"] = json!({"limits": {"example.com/gpu": "1"}});
    let spec = &object(create(&mut cluster, manifest.clone())).to_value()["spec"];
    assert_eq!(spec["containers"][0]["imagePullPolicy"], "Always");
    assert_eq!(spec["nodeSelector"], json!({"pool": "a", "disk": "ssd"}));
    assert_eq!(spec["tolerations"][2]["key"], "example.com/gpu");

    manifest["spec"]["nodeSelector"] = json!({"pool": "b"});
    assert_snapshot!(rejection(create(&mut cluster, manifest)), @r#"pods "web" is forbidden: pod node label selector conflicts with its namespace node label selector"#);
}

#[test]
fn optional_plugins_refuse() {
    let flags =
        "--enable-admission-plugins=DenyServiceExternalIPs,LimitPodHardAntiAffinityTopology";
    let mut cluster = cluster_with(flags, "");
    let mut exposed = service("web", None);
    exposed["spec"]["externalIPs"] = json!(["192.0.2.1"]);
    let mut greedy = pod("web");
    greedy["spec"]["affinity"] = json!({"podAntiAffinity":
        {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "zone"}]}});
    let mut errors =
        vec![rejection(create(&mut cluster, exposed)), rejection(create(&mut cluster, greedy))];

    let mut cluster = cluster_with("--enable-admission-plugins=AlwaysDeny", "");
    cluster.call(Standalone::request(Verb::List, Kind::Pod, "default", "")).unwrap();
    errors.push(rejection(create(&mut cluster, pod("web"))));
    for name in ["default", "nope"] {
        let options = DeleteOptions::default();
        errors.push(rejection(delete(&mut cluster, Kind::ServiceAccount, name, options)));
    }
    assert_snapshot!(errors.join("\n"), @r#"
    services "web" is forbidden: Use of external IPs is denied by admission control
    pods "web" is forbidden: affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey zone but only key kubernetes.io/hostname is allowed
    pods "web" is forbidden: admission control is denying all modifications
    serviceaccounts "default" is forbidden: admission control is denying all modifications
    serviceaccounts "nope" not found
    "#);
}

/// What node-1 is told when it reaches beyond itself.
fn answers_to_a_kubelet(flags: &str) -> String {
    let mut cluster = cluster_with(flags, "");
    for name in ["node-1", "node-2"] {
        let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}});
        create(&mut cluster, node).unwrap();
    }
    create(&mut cluster, pod("web")).unwrap();
    bind(&mut cluster, "web", "node-2").unwrap();

    let label =
        |node, key: &str| merge(Kind::Node, node, json!({"metadata": {"labels": {key: "x"}}}));
    let requests = [
        label("node-1", "topology.kubernetes.io/zone"),
        label("node-1", "node-role.kubernetes.io/x"),
        label("node-2", "a"),
        merge(Kind::Node, "node-1", json!({"spec": {"taints": null}})),
        merge(Kind::Pod, "web", json!({"status": {"message": "x"}})).part(Subresource::Status),
        Standalone::request(Verb::Create, Kind::Pod, "default", "").body(Body::Manifest(pod("p"))),
        Standalone::request(Verb::Delete, Kind::Pod, "default", "web"),
    ];
    let user = Arc::new(User::new("system:node:node-1", &["system:nodes"]));
    let answers = requests.map(|request| {
        let outcome = cluster.call(Request { user: Arc::clone(&user), ..request });
        outcome.map_or_else(|status| status.message, |_| "ok".to_owned())
    });
    answers.join("\n")
}

#[test]
fn node_restriction_keeps_a_kubelet_to_itself() {
    assert_snapshot!(answers_to_a_kubelet("--enable-admission-plugins=NodeRestriction"), @r#"
    ok
    nodes "node-1" is forbidden: is not allowed to modify labels: node-role.kubernetes.io/x
    nodes "node-2" is forbidden: node "node-1" is not allowed to modify node "node-2"
    nodes "node-1" is forbidden: node "node-1" is not allowed to modify taints
    pods "web" is forbidden: node "node-1" can only update pod status for pods with spec.nodeName set to itself
    pods "p" is forbidden: pod does not have "kubernetes.io/config.mirror" annotation, node "node-1" can only create mirror pods
    pods "web" is forbidden: node "node-1" can only delete pods with spec.nodeName set to itself
    "#);
    assert!(answers_to_a_kubelet("").lines().all(|answer| answer == "ok"));
}

#[test]
fn node_ports_come_from_the_range_and_old_ones_stay() {
    let mut cluster = cluster();
    create(&mut cluster, service("old", Some(30_080))).unwrap();
    cluster.restart(parse("--service-node-port-range=8000+1", "").unwrap());

    cluster.call(merge(Kind::Service, "old", json!({"metadata": {"labels": {"a": "b"}}}))).unwrap();
    assert_snapshot!(rejection(create(&mut cluster, service("high", Some(30_081)))), @r#"Service "high" is invalid: spec.ports[0].nodePort: Invalid value: 30081: provided port is not in the valid range. The range of valid ports is 8000-8001"#);

    create(&mut cluster, service("one", Some(8_000))).unwrap();
    let two = object(create(&mut cluster, service("two", None))).to_value();
    assert_eq!(two["spec"]["ports"][0]["nodePort"], 8_001);
    assert_snapshot!(rejection(create(&mut cluster, service("three", None))), @"Internal error occurred: failed to allocate a nodePort: range is full");
}
