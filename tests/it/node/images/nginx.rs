//! nginx with its configuration and its files.

use super::Transcript;

#[test]
fn it_needs_its_folders() {
    let mut run = Transcript::new();
    let read_only = "image: nginx, securityContext: {readOnlyRootFilesystem: true}";
    run.pod("read-only", read_only, "");
    run.pod("user", "image: nginx", "securityContext: {runAsUser: 1000}");
    let mounts = "{name: v, mountPath: /var/cache/nginx}, {name: v, mountPath: /var/run}, {name: v, mountPath: /usr/share/nginx/html}";
    run.pod(
        "mounted",
        &format!("{read_only}, volumeMounts: [{mounts}]"),
        "volumes: [{name: v, emptyDir: {}}]",
    );
    run.pod("unprivileged", "image: nginxinc/nginx-unprivileged", "");
    run.pod("daemon", "image: nginx, command: [nginx]", "");
    run.pod("no-backend", "image: 'gcr.io/google-samples/hello-frontend:1.0'", "");
    run.pod("no-certificate", "image: 'bprashanth/nginxhttps:1.0'", "");
    run.wait(25);
    run.states();
    for pod in ["read-only", "user", "no-backend", "no-certificate"] {
        run.kubectl(&format!("logs {pod} --tail=1"));
    }
    run.shell("mounted", "curl -sI localhost");
    run.kubectl("logs mounted");
    insta::assert_snapshot!(run.text);
}

#[test]
fn it_follows_its_configuration() {
    let mut run = Transcript::new();
    run.pod("api", "image: traefik/whoami", "");
    run.pod("web", "image: nginx", "");
    run.kubectl("expose pod api --port=80");
    run.wait(15);
    run.shell("web", r#"ln -s /etc/nginx/conf.d/default.conf site
        echo 'server { listen 81 }' > site; nginx -t
        echo 'server { lisen 81; }' > site; nginx -t
        echo 'http {}' > site; nginx -t
        echo 'include conf.d/*;' > site; nginx -t
        nginx -s reload; sleep 1; curl -sI localhost | head -1
        echo 'upstream pool { server api:80; } server { listen 81; root /usr/share/nginx/html; error_page 502 /50x.html;' > site
        echo 'location /api/ { proxy_pass http://pool/v1/; } location /down { proxy_pass http://127.0.0.1:1; }' >> site
        echo 'location /app { try_files $uri /index.html; } location ~ \.txt$ { add_header X-Pod $hostname; return 200 "$uri\n"; } }' >> site
        echo 'server { listen 81; server_name old; return 301 http://new$request_uri; }' >> site
        nginx -T | grep '^# '; nginx -s reload; sleep 1; curl -sS localhost
        curl -s localhost:81/api/orders | grep GET
        curl -si localhost:81/down
        curl -s localhost:81/app/route | grep title
        curl -si localhost:81/app/a.txt
        curl -sI -H Host:old localhost:81/x?y"#);
    insta::assert_snapshot!(run.text);
}

#[test]
fn it_serves_tls_with_the_certificate_of_a_secret() {
    let mut run = Transcript::new();
    let pem = rcgen::generate_simple_self_signed(["web".to_owned()]).unwrap().cert.pem();
    run.apply(&format!("apiVersion: v1\nkind: Secret\nmetadata: {{name: tls}}\nstringData: {{nginx.crt: {pem:?}}}\n"));
    for (name, container) in [
        ("web", "image: 'bprashanth/nginxhttps:1.0'"),
        ("client", "image: 'radial/busyboxplus:curl', args: [sleep, 1d]"),
    ] {
        run.pod(
            name,
            &format!("{container}, volumeMounts: [{{name: v, mountPath: /etc/nginx/ssl}}]"),
            "volumes: [{name: v, secret: {secretName: tls}}]",
        );
    }
    run.kubectl("expose pod web --port=443");
    run.wait(15);
    run.shell(
        "client",
        "curl https://web 2>&1 | head -1\ncurl https://web --cacert /etc/nginx/ssl/nginx.crt",
    );
    insta::assert_snapshot!(run.text);
}

#[test]
fn it_rewrites_and_replaces_its_workers() {
    let mut run = Transcript::new();
    let site = r#"log_format short '$request $status $kind';
        map $http_user_agent $kind { default other; ~^curl tool; }
        server {
            listen 81;
            access_log /dev/stdout short;
            rewrite ^/old/(.*)$ /new/$1 permanent;
            rewrite ^/u/(\d+) /show?id=$1 last;
            if ($kind != tool) { return 403; }
            location /show { set $who nobody; if ($arg_id) { set $who "user $arg_id"; } return 200 "$uri $args $who\n"; }
            location /api { rewrite ^/api(.*) $1 break; proxy_pass http://127.0.0.1:81; }
            location /loop { rewrite ^ /loop; }
        }"#;
    run.configured_pod("web", "image: 'nginx:alpine'", "/etc/nginx/conf.d/default.conf", site);
    run.wait(8);
    run.shell("web", "curl -sI localhost:81/old/a?x=1; curl -s localhost:81/u/7?x=1; curl -s localhost:81/api/show; curl -sI localhost:81/loop; wget -q localhost:81
        kill -9 2; sleep 1; exec ps");
    run.kubectl("logs web --tail=5");
    run.shell("web", "nginx -s reload; sleep 1; pidof nginx\necho 'server { if ($uri == a) {} }' > /etc/nginx/conf.d/x.conf; nginx -t");
    insta::assert_snapshot!(run.text);
}

#[test]
fn a_repeated_request_sees_every_change_and_is_logged_every_time() {
    let script = r#"kubectl run web --image=nginx >/dev/null; sleep 20
kubectl exec -i web -- sh <<'END'
cd /usr/share/nginx/html
twice() { echo $(curl -s localhost | head -2 | tail -1 | tr -d '\r') $(curl -s -o /dev/null -w '%{http_code}' localhost); }
site() { echo "server { root $PWD; $1 }" > /etc/nginx/conf.d/default.conf; nginx -s reload 2>/dev/null; sleep 1; }
echo one > index.html; twice
echo two > index.html; twice
rm index.html; twice
echo last > b; site 'index a b;'; twice
echo first > a; twice
site 'return 200 $time_iso8601;'; before=$(twice); sleep 2; [ "$before" != "$(twice)" ] && echo later
END
kubectl logs web | grep -c 'GET / '; kubectl logs web | grep -c 'is forbidden'"#;
    insta::assert_snapshot!(crate::workstation::run(script), @r"
    one 200
    two 200
    <head><title>403 Forbidden</title></head> 403
    last 200
    first 200
    later
    14
    2
    ");
}
