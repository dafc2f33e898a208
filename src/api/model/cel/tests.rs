//! Tests of CEL evaluation with typical policy expressions.

use serde_json::{Value, json};

use super::{Scope, evaluate, evaluate_condition};

fn scope() -> Scope {
    let object = json!({"metadata": {"name": "web", "labels": {"b": "2", "a": "1"}}, "spec": {"replicas": 3,
        "containers": [{"name": "app", "image": "reg.example/app:1", "limits": {"memory": "1Gi"}}],
        "initContainers": [{"name": "init", "image": "busybox"}]}});
    Scope::default().with("object", &object).with("oldObject", &Value::Null)
}

#[test]
fn conditions_as_policies_have_them() {
    for (source, expected) in [
        ("object.spec.replicas + 1 <= 4", true),
        ("oldObject == null", true),
        ("has(object.metadata.annotations)", false),
        ("'a' in object.metadata.labels && object.metadata.labels.a == '1'", true),
        ("object.metadata.?labels.?team.orValue('none') == 'none'", true),
        ("object.spec.containers.all(c, c.image.startsWith('reg.example/'))", true),
        (
            "(object.spec.containers + object.spec.initContainers).all(c, c.image.startsWith('reg.example/'))",
            false,
        ),
        ("object.metadata.name.matches('^w[a-z]+$')", true),
        (
            "quantity(object.spec.containers[0].limits.memory).isGreaterThan(quantity('512Mi'))",
            true,
        ),
        ("quantity('1Gi') == quantity('1024Mi')", true),
        ("object.spec.containers.exists_one(c, c.name == 'app')", true),
        ("object.metadata.name.upperAscii() == 'WEB'", true),
        (
            "duration('90m') > duration('1h') && timestamp('2026-01-01T00:00:00Z') + duration('24h') == timestamp('2026-01-02T00:00:00Z')",
            true,
        ),
        (
            "sets.contains(['a', 'b', 'b'], ['b']) && sets.equivalent([1, 2], [2, 1, 1]) && !sets.intersects([1], [2])",
            true,
        ),
    ] {
        assert_eq!(evaluate_condition(source, &scope()), Ok(expected), "{source}");
    }
}

#[test]
fn errors_are_those_of_kubernetes() {
    let error_for = |source: &str| evaluate_condition(source, &scope()).unwrap_err();
    assert_eq!(
        error_for("object.spec.paused"),
        "expression 'object.spec.paused' resulted in error: no such key: paused"
    );
    assert_eq!(
        error_for("object.spec.replicas"),
        "cel expression evaluates to int, but a bool was expected"
    );
    assert!(error_for("object.spec.").starts_with("compilation failed: ERROR: <input>:1:"));
}

#[test]
fn values_keep_their_order() {
    assert_eq!(evaluate("object.metadata.labels.map(k, k)", &scope()), Ok(json!(["a", "b"])));
    assert_eq!(
        evaluate("'replicas: ' + string(object.spec.replicas)", &scope()),
        Ok(json!("replicas: 3"))
    );
    assert_eq!(
        evaluate(
            "[{'op': 'add', 'path': '/metadata/labels/x', 'value': object.metadata.labels}]",
            &scope()
        ),
        Ok(json!([{"op": "add", "path": "/metadata/labels/x", "value": {"a": "1", "b": "2"}}]))
    );
}

#[test]
fn values_are_typed_by_the_schema() {
    let schema = crate::from_value(json!({"type": "object", "properties": {
        "not-before": {"type": "string", "format": "date-time"}, "day": {"type": "string", "format": "date"},
        "period": {"type": "string", "format": "duration"}, "key": {"type": "string", "format": "byte"},
        "ratio": {"type": "number"}, "namespace": {"type": "string"},
        "labels": {"type": "object", "additionalProperties": {"type": "string"}}}}))
    .unwrap();
    let value = json!({"not-before": "2026-01-01T12:00:00Z", "day": "2026-01-02", "period": "36h", "key": "aGk=", "ratio": 1,
        "namespace": "shop", "labels": {"a-b": "c"}});
    let scope = Scope::default().with_schema("self", &value, &schema);
    for source in [
        "self.not__dash__before + duration('12h') == self.day",
        "self.period.getHours() == 36",
        "self.key == b'hi'",
        "self.ratio / 2.0 == 0.5",
        "self.__namespace__ == 'shop'",
        "self.labels['a-b'] == 'c'",
    ] {
        assert_eq!(evaluate_condition(source, &scope), Ok(true), "{source}");
    }
}

#[test]
fn maps_and_lists_equal_literals_from_either_side_and_at_any_depth() {
    let value = json!({"labels": {"app": "web"}, "args": ["a", "b"], "ports": [{"port": 80}]});
    let scope = Scope::default().with("it", &value);
    for source in [
        "it.labels == {'app': 'web'} && {'app': 'web'} == it.labels",
        "!(it.labels != {'app': 'web'}) && it.labels != {'app': 'db'} && it.labels != {}",
        "['a', 'b'] == it.args && it.args.map(x, x) == it.args && ['b', 'a'] != it.args",
        "it.ports == [{'port': 80.0}] && [{'port': 80}] == it.ports",
        "{'port': 80} in it.ports && it.labels in [{'app': 'web'}] && it.args in [['a', 'b']]",
        "[it.labels, {'app': 'web'}].distinct().size() == 1",
        "sets.contains([{'port': 80}], it.ports) && it.ports.indexOf({'port': 80}) == 0",
        "it.map(key, key) == ['args', 'labels', 'ports'] && (it.args + it.args)[2] == 'a'",
    ] {
        assert_eq!(evaluate_condition(source, &scope), Ok(true), "{source}");
    }
}
