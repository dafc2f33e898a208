//! The `proxy` subresource.

use super::{ServedCluster, kubectl};

#[test]
fn a_role_grants_the_name_as_it_is_written_in_the_path() {
    let Some(kubectl) = kubectl() else { return };
    let served = ServedCluster::start(kubectl);
    served.run("create role one --verb=get --resource=pods/proxy --resource-name=http --resource-name=http:mine:80");
    served.run("create rolebinding one --role=one --user=ann");
    let get = |name: &str| served.run(&format!("--as=ann get --raw /api/v1/namespaces/default/pods/{name}/proxy/")).out;
    let other = get("http:other:80");
    assert!(other.contains("(Forbidden)"), "{other}");
    assert!(get("http:mine:80").contains("(NotFound)"));
}
