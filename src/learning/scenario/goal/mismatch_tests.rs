//! What the report says of each form of condition.

use std::sync::Arc;

use serde_json::json;

use super::{Fact, Mismatch};
use crate::{LessonAction, Run, load};

const CONDITIONS: [&str; 15] = [
    "get('Deployment', 'default', 'web').spec.replicas >= 3",
    "get('Deployment', 'default', 'api').spec.replicas == 3",
    "!exists('Deployment', 'default', 'web')",
    "has(get('Deployment', 'default', 'web').spec.template.spec.nodeSelector)",
    "[get('Deployment', 'default', 'web').spec.template.spec].all(s, s.containers.exists(c, \
     c.name == 'log' && c.image.endsWith('busybox:1.37')))",
    "amount(get('Deployment', 'default', 'web').spec.template.spec.containers[0].resources.limits.memory) \
     == amount('1Gi')",
    "get('Deployment', 'default', 'web').spec.template.spec.containers[0].args == ['a']",
    "pods('default', 'app=web').filter(p, p.ready && !p.deleting).size() == 2",
    "pods('default', 'app=api').exists(p, p.ready)",
    "trim(file('answer')) in ['web', 'pod/web']",
    "!file('answer').contains('api')",
    "file('other').contains('web')",
    "can('dana', 'list', 'pods', 'default')",
    "get('Deployment', 'default', 'web').created > step_began() + 1",
    "[get('Deployment', 'default', 'web')].all(d, d.deleting || d.spec.revisionHistoryLimit == 2)",
];

fn fact(fact: &Fact) -> String {
    match fact {
        Fact::Value(value) => value.clone(),
        other => format!("{other:?}"),
    }
}

#[test]
fn a_condition_becomes_a_field_with_two_values() {
    let containers = json!([
        {"name": "web", "image": "nginx:1.27", "args": ["a", "b"], "resources": {"limits": {"memory": "64Mi"}}},
        {"name": "log", "image": "busybox:1.36"},
    ]);
    let labels = json!({"app": "web"});
    let template = json!({"metadata": {"labels": labels}, "spec": {"containers": containers}});
    let web = json!({
        "apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
        "spec": {"replicas": 0, "selector": {"matchLabels": labels}, "template": template},
    });
    let spec = json!({
        "title": "x", "settle": "0s", "cluster": {"controlPlaneNodes": false, "nodes": []},
        "assessment": {"kind": "exam", "timeLimit": "1m", "passMark": 50},
        "manifests": [web], "files": {"answer": "api\n"},
        "steps": CONDITIONS.map(|expr| json!({"say": "x", "goal": {"title": "x", "expr": expr}})),
    });
    let file = json!({"apiVersion": "podlab.dev/v1", "kind": "Scenario", "metadata": {"name": "x"}, "spec": spec});

    let mut run = Run::open(Arc::new(load("x.yaml", &file.to_string()).unwrap()), 1).unwrap();
    run.perform(LessonAction::HandIn);

    let all = (0..CONDITIONS.len()).flat_map(|step| run.lesson().mismatches(step));
    let rows = all.map(|Mismatch { subject, asked, found }| {
        format!("{subject} | {} | {}\n", fact(asked), fact(found))
    });
    insta::assert_snapshot!(rows.collect::<String>(), @r#"
    deployment/web spec.replicas | >= 3 | 0
    deployment/api | Present | Absent
    deployment/web | Absent | Present
    deployment/web spec.template.spec.nodeSelector | Present | Absent
    deployment/web spec.template.spec.containers[1].image | …busybox:1.37 | busybox:1.36
    deployment/web spec.template.spec.containers[0].resources.limits.memory | 1Gi | 64Mi
    deployment/web spec.template.spec.containers[0].args | [a] | [a, b]
    pods -l app=web count(ready && !deleting) | 2 | 0
    pods -l app=api | Present | Absent
    answer | OneOf("[web, pod/web]") | api
    answer | Lacking("api") | api
    other | Containing("web") | Absent
    can-i list pods --as dana | true | false
    deployment/web spec.revisionHistoryLimit | 2 | 10
    "#);
}
