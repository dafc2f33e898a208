//! The `proxy` subresource.

use super::ServedCluster;
use super::socket::Socket;
use crate::harness::{Judge, real, slow};

#[slow(kubectl)]
#[test]
fn a_role_grants_the_name_as_it_is_written_in_the_path() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    served.run_ok("create role one --verb=get --resource=pods/proxy --resource-name=http --resource-name=http:mine:80");
    served.run_ok("create rolebinding one --role=one --user=ann");
    let get = |name: &str| {
        served.run(&format!("--as=ann get --raw /api/v1/namespaces/default/pods/{name}/proxy/")).out
    };
    let other = get("http:other:80");
    assert!(other.contains("(Forbidden)"), "{other}");
    assert!(get("http:mine:80").contains("(NotFound)"));
}

#[slow(kubectl)]
#[test]
fn links_lead_through_the_proxy_again() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    let prefix = "/api/v1/namespaces/default/pods/web/proxy";
    served.run_ok("run web --image=nginx:1.27");
    served.run_until(&format!("get --raw {prefix}/"), "Welcome");
    let page = |prefix| {
        format!(r#"<a id="/a" href="{prefix}/b?c=/d"> src=/e <img src="f"><a href="//g/">"#)
    };
    served
        .run_with_stdin("exec -i web -- sh -c 'cat > /usr/share/nginx/html/index.html'", &page(""));
    assert_eq!(served.run(&format!("get --raw {prefix}/")).out, page(prefix));
    let reply = Socket::open(&served).request(&served, "GET", &format!("{prefix}?a=b"), "", b"");
    assert!(
        reply.code == 301 && reply.head.contains(&format!("location: {prefix}/?a=b")),
        "{reply:?}"
    );
}
