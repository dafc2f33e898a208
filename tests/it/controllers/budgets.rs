//! PodDisruptionBudgets, and the evictions that they refuse.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_pod_with_two_budgets_gets_a_warning() {
    assert_snapshot!(run(r#"
for name in one two; do kubectl create pdb $name --selector run=web --min-available 1; done >/dev/null
kubectl run web --image=nginx >/dev/null; sleep 20
kubectl get events --field-selector reason=MultiplePodDisruptionBudgets -o jsonpath='{.items[*].message}{"\n"}'
"#), @r#"
    Pod "default"/"web" matches multiple PodDisruptionBudgets.  Chose "one" arbitrarily.
    "#);
}

#[test]
fn a_disruption_that_does_not_happen_is_taken_back() {
    assert_snapshot!(run(r#"
kubectl run web --image=nginx >/dev/null; sleep 20
kubectl create pdb web --selector run=web --min-available 0 >/dev/null; sleep 2
now=$(date +%Y-%m-%dT%H:%M:%SZ)
kubectl patch pod web --subresource=status -p '{"status":{"conditions":[{"type":"DisruptionTarget","status":"True","lastTransitionTime":"'$now'"}]}}' >/dev/null
kubectl patch pdb web --subresource=status -p '{"status":{"disruptedPods":{"web":"'$now'"}}}' >/dev/null
for wait in 100 30; do
  sleep $wait; kubectl get pod web -o jsonpath='{.status.conditions[?(@.type=="DisruptionTarget")].status}{"\n"}'
done
kubectl get events --field-selector reason=NotDeleted -o jsonpath='{.items[*].message}{"\n"}'
"#), @r#"
    True
    False
    Pod was expected by PDB default/default to be deleted but it wasn't
    "#);
}

#[test]
fn the_cause_of_a_refused_eviction_names_no_field() {
    assert_snapshot!(run(r#"
kubectl run p --image nginx >/dev/null; kubectl create pdb b --selector run=p --min-available 1 >/dev/null; sleep 20
kubectl proxy >/dev/null & sleep 1
curl -s -H 'Content-Type: application/json' -d '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"p"}}' \
  localhost:8001/api/v1/namespaces/default/pods/p/eviction | jq -c '.details.causes[] | keys'
"#), @r#"
    ["message","reason"]
    "#);
}

#[test]
fn a_budget_keeps_the_conditions_of_others() {
    assert_snapshot!(run(r#"
kubectl create pdb web --selector run=web --min-available 1 >/dev/null; sleep 2
kubectl patch pdb web --subresource=status --type=json -p '[{"op":"add","path":"/status/conditions/-","value":
  {"type":"Reviewed","status":"True","reason":"Done","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}}]' >/dev/null
sleep 2; kubectl get pdb web -o jsonpath='{.status.conditions[*].type}{"\n"}'
"#), @r#"
    DisruptionAllowed Reviewed
    "#);
}
