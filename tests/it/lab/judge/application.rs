//! Draws a small application. It always has the Deployment `web`, with a Service and visitors.

use podlab_engine::Stream;
use serde_json::{Value, json};

pub(super) struct Dice(pub(super) Stream);

impl Dice {
    pub(super) fn one_in(&mut self, count: u64) -> bool {
        self.0.below(count) == 0
    }

    pub(super) fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.0.below(choices.len() as u64) as usize].clone()
    }
}

pub(super) const LATE_CRASH: [&str; 3] = ["timeout", "40", "/serve"];
pub(super) const DATA_FOLDER: &str = "/var/lib/postgresql/data";
/// The workload that is unwell without any entry, if there is one.
pub(super) const INVALID: &str = "invalid";

/// The `spec` of an experiment, without a timeline.
pub(super) fn draw(dice: &mut Dice) -> Value {
    let mut web = workload("Deployment", "web", server(dice));
    web["spec"]["replicas"] = dice.pick(&[1, 2, 2, 3]).into();
    web["spec"]["strategy"]["type"] =
        dice.pick(&["RollingUpdate", "RollingUpdate", "Recreate"]).into();
    let mut manifests = vec![web, service("web")];
    let mut load = vec![json!({
        "name": "buyers",
        "target": "http://web.default",
        "rate": 2,
        "timeout": dice.pick(&["2s", "2s", "15s"]),
    })];

    if dice.one_in(3) {
        manifests.push(database(dice));
    }
    for (kind, name) in [("DaemonSet", "agent"), ("Pod", "solo")] {
        if dice.one_in(4) {
            manifests.push(workload(kind, name, server(dice)));
        }
    }
    if dice.one_in(5) {
        manifests.push(job("batch", "sleep 70"));
    }
    if dice.one_in(5) {
        let script = "echo 'server { listen 8080; location / { proxy_pass http://web; } }' \
            > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'";
        let caller = pod(json!({"image": "nginx:1.27", "command": ["sh", "-c", script]}));
        manifests.extend([workload("Deployment", "front", caller), service("front")]);
        load.push(json!({"name": "guests", "target": "http://front.default", "rate": 1}));
    }
    if dice.one_in(5) {
        let flaw = dice.pick(&[
            too_big(),
            json!({"image": "nginx:lates"}),
            json!({"command": LATE_CRASH}),
        ]);
        manifests.extend([
            workload(dice.pick(&["Deployment", "Pod"]), INVALID, pod(flaw)),
            service(INVALID),
        ]);
        load.push(json!({"name": INVALID, "target": "http://invalid.default", "rate": 1}));
    }
    if dice.one_in(3) {
        let spec = json!({"hard": {"pods": (manifests.len() + 2).to_string()}});
        manifests.push(json!({
            "apiVersion": "v1",
            "kind": "ResourceQuota",
            "metadata": {"name": "team"},
            "spec": spec,
        }));
    }

    let cluster = json!({"controlPlanes": dice.pick(&[1, 1, 1, 1, 1, 3]), "nodes": 2});
    json!({
        "cluster": cluster,
        "settle": "25s",
        "images": [image(dice)],
        "load": load,
        "manifests": manifests,
    })
}

fn image(dice: &mut Dice) -> Value {
    let route = json!({"path": "*", "latency": dice.pick(&["5ms", "5ms", "1500ms"])});
    let listen = json!({"port": "8080", "after": dice.pick(&["100ms", "4s"]), "routes": [route]});
    let signals = dice.pick(&[
        json!({}),
        json!({"TERM": {"exit": 0}}),
        json!({"TERM": {"exit": 0, "drain": true}}),
    ]);
    let program = json!({
        "path": "/serve",
        "listen": [listen],
        "signals": signals,
        "memory": {"start": "32Mi"},
    });
    json!({
        "name": "demo/serve",
        "tags": ["1"],
        "shell": "ash",
        "tools": "busybox",
        "entrypoint": ["/serve"],
        "programs": [program],
    })
}

fn server(dice: &mut Dice) -> Value {
    let mut container = json!({"ports": [{"containerPort": 8080}]});
    if dice.one_in(2) {
        container["readinessProbe"] = json!({"tcpSocket": {"port": 8080}, "periodSeconds": 5});
    }
    if dice.one_in(2) {
        let sleep = json!({"sleep": {"seconds": 3}});
        container["lifecycle"]["preStop"] =
            dice.pick(&[sleep.clone(), sleep, json!({"exec": {"command": ["false"]}})]);
    }
    pod(container)
}

fn database(dice: &mut Dice) -> Value {
    let mut container =
        json!({"image": "postgres:17", "env": [{"name": "POSTGRES_PASSWORD", "value": "x"}]});
    if dice.one_in(3) {
        return workload(dice.pick(&["StatefulSet", "Deployment"]), "store", pod(container));
    }

    container["volumeMounts"] =
        json!([{"name": "data", "mountPath": DATA_FOLDER, "subPath": "pg"}]);
    let mut set = workload("StatefulSet", "store", pod(container));
    let claim =
        json!({"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}});
    set["spec"]["volumeClaimTemplates"] = json!([{"metadata": {"name": "data"}, "spec": claim}]);
    set
}

pub(super) fn too_big() -> Value {
    json!({"resources": {"requests": {"cpu": "9"}}})
}

/// Its waits are short, so that a case is cheap.
pub(super) fn pod(mut container: Value) -> Value {
    container["name"] = "main".into();
    if container["image"].is_null() {
        container["image"] = "demo/serve:1".into();
    }
    let tolerations = ["unreachable", "not-ready"].map(|it| {
        json!({
            "key": format!("node.kubernetes.io/{it}"),
            "operator": "Exists",
            "effect": "NoExecute",
            "tolerationSeconds": 10,
        })
    });
    json!({"containers": [container], "terminationGracePeriodSeconds": 8, "tolerations": tolerations})
}

pub(super) fn workload(kind: &str, name: &str, pod: Value) -> Value {
    let labels = json!({"app": name});
    let metadata = json!({"name": name, "labels": labels});
    if kind == "Pod" {
        return json!({"apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": pod});
    }
    let spec = json!({
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
    });
    json!({"apiVersion": "apps/v1", "kind": kind, "metadata": metadata, "spec": spec})
}

pub(super) fn job(name: &str, script: &str) -> Value {
    let mut pod = pod(json!({"command": ["sh", "-c", script]}));
    pod["restartPolicy"] = "Never".into();
    let spec = json!({
        "backoffLimit": 1,
        "template": {"metadata": {"labels": {"app": name}}, "spec": pod},
    });
    json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name}, "spec": spec})
}

fn service(name: &str) -> Value {
    let spec = json!({"selector": {"app": name}, "ports": [{"port": 80, "targetPort": 8080}]});
    json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec})
}
