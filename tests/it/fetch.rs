//! `--fetch`, against a server of the test on the loopback.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::sync::mpsc::{self, Receiver};

use tempfile::TempDir;

use crate::harness::podlab;

/// Returns its address, and the paths that it is asked for.
#[expect(clippy::disallowed_methods, reason = "the server runs beside the program")]
fn server() -> (String, Receiver<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("http://files.localhost:{}", listener.local_addr().unwrap().port());
    let (sender, asked) = mpsc::channel();

    let script = format!("kubectl apply -f {address}/moved.yaml\n");
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let lines = BufReader::new(&stream).lines().map_while(Result::ok);
            let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            let path = head[0].split(' ').nth(1).unwrap();
            sender.send(path.to_owned()).unwrap();

            let (status, body) = match path {
                "/install.sh" => ("200 OK", script.clone()),
                "/moved.yaml" => ("302 Found\r\nLocation: shop.yaml", String::new()),
                "/shop.yaml" => {
                    ("200 OK", "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}".into())
                }
                "/loop.yaml" => ("302 Found\r\nLocation: /loop.yaml", String::new()),
                "/large.yaml" => ("200 OK", "#".repeat(3 << 20)),
                _ => ("404 Not Found", String::new()),
            };
            let answer =
                format!("HTTP/1.1 {status}\r\nContent-Length: {}\r\n\r\n{body}", body.len());
            // The client hangs up on what is too large.
            drop(stream.write_all(answer.as_bytes()));
        }
    });
    (address, asked)
}

/// A data folder with the scenario `shop`, whose check wants a namespace.
fn scenario(set_up: &str) -> TempDir {
    let index = r#"{"title": "Shop", "backend": {"imageid": "kubernetes-kubeadm-1node"}, "details": {
        "intro": {"text": "page.md", "background": "set-up.sh"},
        "steps": [{"text": "page.md", "verify": "verify.sh"}]}}"#;
    let files = [
        ("index.json", index),
        ("page.md", "Look around."),
        ("set-up.sh", set_up),
        ("verify.sh", "kubectl get namespace shop"),
    ];

    let data = TempDir::new().unwrap();
    fs::create_dir(data.path().join("shop")).unwrap();
    for (name, text) in files {
        fs::write(data.path().join("shop").join(name), text).unwrap();
    }
    data
}

#[test]
fn files_are_shown_downloaded_once_and_kept() {
    let (address, asked) = server();
    let data = scenario(&format!("curl -sL {address}/install.sh | bash"));

    let (_, printed) = podlab(data.path(), "lint --fetch --fetch-private shop");
    assert!(
        printed.contains(&format!("podlab will download:\n  {address}/install.sh\n")),
        "{printed}"
    );
    assert_eq!(asked.try_iter().collect::<Vec<_>>(), ["/install.sh", "/moved.yaml", "/shop.yaml"]);

    let (code, printed) = podlab(data.path(), "test shop");
    assert!(code == 0 && printed.contains("the check passes"), "{printed}");

    let (_, printed) = podlab(data.path(), "lint --fetch --fetch-private shop");
    assert_eq!(asked.try_iter().count(), 0, "{printed}");
}

#[test]
fn nothing_is_asked_without_the_flag_or_of_a_local_server() {
    let (address, asked) = server();
    let data = scenario(&format!("kubectl apply -f {address}/shop.yaml"));

    let (_, printed) = podlab(data.path(), "sh --in shop -c true");
    assert!(
        printed.contains(&format!("needs {address}/shop.yaml; --fetch downloads it")),
        "{printed}"
    );

    let (_, printed) = podlab(data.path(), "lint --fetch shop");
    assert!(
        printed.contains("a local or private address; --fetch-private allows that"),
        "{printed}"
    );
    assert_eq!(asked.try_iter().count(), 0);
}

#[test]
fn what_is_missing_too_large_or_endless_is_not_kept() {
    let (address, _asked) = server();
    let data =
        scenario(&format!("wget {address}/gone.yaml {address}/large.yaml {address}/loop.yaml"));

    let (_, printed) = podlab(data.path(), "lint --fetch --fetch-private shop");
    for why in ["answers 404 Not Found", "larger than 2 MiB", "redirected more than 5 times"] {
        assert!(printed.contains(why), "{printed}");
    }
    assert!(!data.path().join("downloads").exists());
}
