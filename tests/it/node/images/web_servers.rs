//! httpd, HAProxy, Caddy and Envoy with configurations from ConfigMaps.

use super::Transcript;

/// The server is `web` on 8080; `one` and `two` say what they were asked.
fn cluster_with(image: &str, path: &str, text: &str) -> Transcript {
    let mut run = Transcript::new();
    for name in ["one", "two"] {
        run.configured_pod(
            name,
            "image: nginx",
            "/etc/nginx/conf.d/default.conf",
            r#"server { return 200 "$hostname $host $request_uri\n"; }"#,
        );
        run.expose(name, 80);
    }
    run.wait(6);
    run.configured_pod("web", &format!("image: '{image}'"), path, text);
    run.expose("web", 8080);
    run.wait(8);
    run.kubectl("get events --field-selector reason=NotModelled -o custom-columns=MESSAGE:.message --no-headers");
    run
}

#[test]
fn haproxy_routes_and_checks_its_servers() {
    let text = r"defaults
  mode http
frontend in
  bind *:8080
  acl api path_beg /api
  http-request deny if api !{ hdr(x-key) -i abc }
  use_backend pair if api
backend pair
  balance leastconn
  http-request replace-path /api(.*) \1
  server a one:80 check
  server b two:80 check inter 500
";
    let mut run = cluster_with("haproxy", "/usr/local/etc/haproxy/haproxy.cfg", text);
    let twice = "for i in 1 2; do curl -sH X-Key:ABC web:8080/api/x?y; done";
    run.shell("one", &format!("curl -s web:8080; curl -s web:8080/api\n{twice}"));
    run.kubectl("delete pod two");
    run.wait(3);
    run.shell("one", twice);
    run.kubectl("logs web");
    run.shell("web", "for edit in '' s/bind/bnd/ s/one:/none:/ 's/pair if/x if/' /acl/d; do sed \"$edit\" /usr/local/etc/haproxy/* > /tmp/c; haproxy -c -f /tmp/c; done");
    insta::assert_snapshot!(run.text);
}

#[test]
fn caddy_sorts_its_directives() {
    let text = r#"{
  admin off
}
(named) {
  header X-Pod {system.hostname}
}
:{$PORT:8080} {
  import named
  handle {
    file_server
    try_files {path} /index.html
    root * /usr/share/caddy
  }
  handle_path /api/* {
    reverse_proxy one:80
  }
  @old path /old /older
  redir @old /new permanent
}
http://other:8080 {
  respond "{host} says no" 403
}"#;
    let mut run = cluster_with("caddy", "/etc/caddy/Caddyfile", &text.replace('\n', "\r\n"));
    run.shell(
        "one",
        "curl -s web:8080/any; curl -s web:8080/api/x; curl -si web:8080/old; curl -sH Host:other web:8080",
    );
    run.shell("web", "for edit in '' s/respond/respnd/ '$d' '/@old path/d'; do sed \"$edit\" /etc/caddy/Caddyfile > Caddyfile; caddy validate; done");
    insta::assert_snapshot!(run.text);
}

#[test]
fn httpd_needs_its_modules_and_reloads() {
    let text = r#"Listen 8080
<VirtualHost *:8080>
  ProxyPass /api/ http://one/v1/
  Redirect permanent /old /new
  Alias /etc /etc
  RewriteEngine On
  RewriteCond %{HTTP_USER_AGENT} ^curl
  RewriteRule ^/app/.* /index.html [L]
</VirtualHost>
<VirtualHost *:8080>
  ServerName other
  Header set X-Site "the other"
</VirtualHost>"#;
    let mut run = cluster_with("httpd", "/usr/local/apache2/conf/extra/httpd-vhosts.conf", text);
    run.pod("user", "image: httpd", "securityContext: {runAsUser: 1000}");
    run.shell("web", "sed -i s/^#Include/Include/ conf/httpd.conf; httpd -t
        sed -i s/^#Load/Load/ conf/httpd.conf; apachectl configtest; apachectl graceful
        httpd -t -f conf/extra/httpd-vhosts.conf; echo '<Location />' > c; httpd -t -f c; echo Include c > c; httpd -t -f c 2>&1 | tail -c 31");
    run.shell(
        "one",
        "curl -s web:8080/api/x; curl -si web:8080/old/x; curl -s web:8080/app/x; curl -siH Host:other web:8080
        curl -sA other web:8080/app/x | grep h1; curl -s web:8080/etc/passwd | grep h1",
    );
    run.wait(3);
    run.kubectl("logs user");
    insta::assert_snapshot!(run.text);
}

#[test]
fn envoy_splits_by_weight() {
    let cluster = |name| {
        format!(
            "  - {{name: {name}, type: STRICT_DNS, load_assignment: {{endpoints: [{{lb_endpoints: \
        [{{endpoint: {{address: {{socket_address: {{address: {name}, port_value: 80}}}}}}}}]}}]}}}}\n"
        )
    };
    let text = "admin: {address: {socket_address: {address: 127.0.0.1, port_value: 9901}}}
static_resources:
  listeners:
  - address: {socket_address: {address: 0.0.0.0, port_value: 8080}}
    filter_chains:
    - filters:
      - typed_config:
          '@type': type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
          route_config:
            virtual_hosts:
            - domains: ['*']
              routes:
              - {match: {path: /hi}, direct_response: {status: 200, body: {inline_string: hello}}}
              - {match: {prefix: /gone}, route: {cluster: gone, retry_policy: {}}}
              - match: {prefix: /api/}
                route: {prefix_rewrite: /, weighted_clusters: {clusters: [{name: one, weight: 2}, {name: two, weight: 1}]}}
  clusters:
".to_owned() + &["one", "two", "gone"].map(cluster).concat();
    let mut run = cluster_with("envoyproxy/envoy:v1.35-latest", "/etc/envoy/envoy.yaml", &text);
    run.shell(
        "one",
        r"for path in api/a api/b api/c hi gone other; do curl -sw ' %{http_code}' web:8080/$path | xargs; done",
    );
    run.shell("web", "for edit in '' s/STRICT_DNS/STATIC/ '$d'; do sed \"$edit\" /etc/envoy/envoy.yaml > c; envoy --mode validate -c c; done\ncurl -s localhost:9901/ready");
    insta::assert_snapshot!(run.text);
}
