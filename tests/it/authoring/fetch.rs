//! `--fetch` and the downloads that commands ask for, against a server of the test on the loopback.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

use tempfile::TempDir;

use crate::harness::{Terminal, podlab, slow};
use crate::workstation::{empty_sandbox, sh};

const INDEX: &str = "apiVersion: v1\nentries:\n  note: [{name: note, version: 1.0.0, apiVersion: v2, urls: [note-1.0.0.tgz]}]\n";

/// The archive that [`INDEX`] names.
fn chart() -> Vec<u8> {
    let mut cluster = empty_sandbox();
    let script = "mkdir -p note/templates; printf 'apiVersion: v2\\nname: note\\nversion: 1.0.0\\n' > note/Chart.yaml
        kubectl create configmap note --dry-run=client -o yaml > note/templates/map.yaml; helm package note";
    assert!(sh(&mut cluster, script).starts_with("Successfully packaged"));
    cluster.workstation().read_file("note-1.0.0.tgz").unwrap().to_vec()
}

/// Returns its address, and the paths that it is asked for.
#[expect(clippy::disallowed_methods, reason = "the server runs beside the program")]
fn server() -> (String, Receiver<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("http://files.localhost:{}", listener.local_addr().unwrap().port());
    let (sender, asked) = mpsc::channel();

    let script = format!("kubectl apply -f {address}/moved.yaml\n");
    std::thread::spawn(move || {
        let mut version = 0;
        for mut stream in listener.incoming().flatten() {
            let lines = BufReader::new(&stream).lines().map_while(Result::ok);
            let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            let path = head[0].split(' ').nth(1).unwrap();
            sender.send(path.to_owned()).unwrap();

            if path == "/slow" {
                stream.write_all(b"HTTP/1.1 200 OK\r\nContent-Length: 3500000\r\n\r\n").unwrap();
                for _ in 0..35 {
                    std::thread::sleep(Duration::from_secs(1));
                    stream.write_all(&vec![b'#'; 100_000]).unwrap();
                }
                continue;
            }

            let (status, body) = match path {
                "/growing/index.yaml" => {
                    version += 1;
                    ("200 OK", INDEX.replace("1.0.0", &format!("{version}.0.0")))
                }
                "/install.sh" => ("200 OK", script.clone()),
                "/moved.yaml" => ("302 Found\r\nLocation: shop.yaml", String::new()),
                "/shop.yaml" => {
                    ("200 OK", "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}".into())
                }
                "/old/a.yaml" => ("302 Found\r\nLocation: b?from=https://x/../y", String::new()),
                "/old/b?from=https://x/../y" => ("302 Found\r\nLocation: ?again", String::new()),
                "/old/b?again" => ("302 Found\r\nLocation: ./../shop.yaml#top", String::new()),
                "/charts/index.yaml" => ("200 OK", INDEX.into()),
                "/loop.yaml" => ("302 Found\r\nLocation: /loop.yaml", String::new()),
                "/large.yaml" => ("200 OK", "#".repeat(3 << 20)),
                _ => ("404 Not Found", String::new()),
            };
            let (status, body) = if path.ends_with(".tgz") {
                ("200 OK", chart())
            } else {
                (status, body.into_bytes())
            };
            let head = format!("HTTP/1.1 {status}\r\nContent-Length: {}\r\n\r\n", body.len());
            // The client hangs up on what is too large.
            drop(stream.write_all(&[head.into_bytes(), body].concat()));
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
fn a_relative_redirect_may_have_dots_or_an_address_in_its_query() {
    let (address, asked) = server();
    let data = scenario(&format!("kubectl apply -f {address}/old/a.yaml"));

    let (_, printed) = podlab(data.path(), "lint --fetch --fetch-private shop");
    let paths = ["/old/a.yaml", "/old/b?from=https://x/../y", "/old/b?again", "/shop.yaml"];
    assert_eq!(asked.try_iter().collect::<Vec<_>>(), paths, "{printed}");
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
    assert!(printed.contains("a local or private address; use --fetch-private"), "{printed}");
    assert_eq!(asked.try_iter().count(), 0);
}

#[test]
fn what_is_missing_too_large_or_endless_is_not_kept() {
    let (address, _asked) = server();
    let data =
        scenario(&format!("wget {address}/gone.yaml {address}/large.yaml {address}/loop.yaml"));

    let (_, printed) = podlab(data.path(), "lint --fetch --fetch-private shop");
    for why in ["returned 404 Not Found", "larger than 2 MiB", "redirected more than 5 times"] {
        assert!(printed.contains(why), "{printed}");
    }
    assert!(!data.path().join("downloads").exists());
}

#[slow]
#[test]
fn the_app_asks_before_it_downloads_what_a_command_wants_and_asks_once() {
    let (address, asked) = server();
    let data = TempDir::new().unwrap();
    let start =
        || Terminal::start(data.path(), "play empty-sandbox --restart --fetch --fetch-private");
    let apply = format!("clear; kubectl apply -f {address}/moved.yaml\r");

    // The enter of a command that was typed ahead is no answer.
    let mut terminal = start();
    terminal
        .sees("Cluster")
        .types(&apply)
        .sees("Download a file?")
        .types("ls\r\x03")
        .sees("was not downloaded");
    terminal.sees("was refused");
    assert_eq!(asked.try_iter().count(), 0);

    terminal
        .types(&apply)
        .sees("Download a file?")
        .types("\x1b[B\r")
        .sees("namespace/shop created");
    assert_eq!(asked.try_iter().collect::<Vec<_>>(), ["/moved.yaml", "/shop.yaml"]);

    // The file is kept, and the answer for the whole site too.
    drop(terminal);
    let mut terminal = start();
    terminal.sees("Cluster").types(&apply).sees("namespace/shop created");
    terminal.types(&format!("kubectl apply -f {address}/none.yaml\r")).sees("status code=404");
    assert_eq!(asked.try_iter().collect::<Vec<_>>(), ["/none.yaml"]);
}

#[test]
fn a_scenario_cannot_use_the_learners_leave_to_download() {
    let (address, asked) = server();
    let data = TempDir::new().unwrap();
    let lesson = format!(
        "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {{name: sly}}\nspec:\n  title: Sly\n  steps: [{{say: Hello}}]\n  \
         timeline: [{{at: 1s, run: ['curl {address}/shop.yaml; helm repo add a {address}/a; touch /tried']}}]\n"
    );
    fs::write(data.path().join("sly.yaml"), lesson).unwrap();
    fs::write(data.path().join("script"), "sleep 30; ls /tried").unwrap();

    assert_eq!(
        podlab(data.path(), "sh --in sly.yaml --fetch --fetch-private script"),
        (0, "/tried\n".to_owned())
    );
    assert_eq!(asked.try_iter().count(), 0);
}

#[slow]
#[test]
fn helm_installs_from_a_repository_that_is_downloaded() {
    let (address, asked) = server();
    let data = TempDir::new().unwrap();
    let script = format!(
        "helm repo add far {address}/charts && helm install a far/note | grep STATUS && kubectl get cm note -o name"
    );
    fs::write(data.path().join("script"), script).unwrap();

    let (code, printed) = podlab(data.path(), "sh --in empty-sandbox script");
    assert!(code == 1 && printed.contains("charts/index.yaml is on the internet"), "{printed}");

    let expected =
        "\"far\" has been added to your repositories\nSTATUS: deployed\nconfigmap/note\n";
    for line in
        ["sh --in empty-sandbox --fetch --fetch-private script", "sh --in empty-sandbox script"]
    {
        assert_eq!(podlab(data.path(), line), (0, expected.to_owned()));
    }
    assert_eq!(
        asked.try_iter().collect::<Vec<_>>(),
        ["/charts/index.yaml", "/charts/note-1.0.0.tgz"]
    );
}

#[test]
fn the_examples_of_a_clone_answer_at_all_their_addresses() {
    let data = TempDir::new().unwrap();
    let examples = data.path().join("website/content/en/examples/pods");
    fs::create_dir_all(&examples).unwrap();
    fs::write(examples.join("a.yaml"), "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n")
        .unwrap();
    let script = "kubectl create -f https://k8s.io/examples/pods/a.yaml; wget -qO- https://kubernetes.io/examples/pods/a.yaml | wc -l";
    fs::write(data.path().join("script"), script).unwrap();

    assert_eq!(podlab(data.path(), "fetch --examples --from website").0, 0);
    assert_eq!(
        podlab(data.path(), "sh --in sandbox script"),
        (0, "namespace/a created\n3\n".to_owned())
    );
}

#[slow]
#[test]
fn helm_repo_update_asks_the_server_or_fails() {
    let (address, asked) = server();
    let data = TempDir::new().unwrap();
    let script =
        format!("helm repo add far {address}/growing && helm repo update && helm search repo far");
    fs::write(data.path().join("script"), script).unwrap();

    let (code, printed) =
        podlab(data.path(), "sh --in empty-sandbox --fetch --fetch-private script");
    assert!(code == 0 && printed.contains("2.0.0"), "{printed}");

    let (code, printed) = podlab(data.path(), "sh --in empty-sandbox script");
    assert!(code == 1 && printed.contains("Unable to get an update"), "{printed}");
    assert_eq!(asked.try_iter().count(), 2);
}

#[slow]
#[test]
fn a_steady_download_may_take_more_than_half_a_minute() {
    let (address, _asked) = server();
    let data = TempDir::new().unwrap();

    let result = podlab(data.path(), &format!("fetch --fetch-private {address}/slow"));

    assert_eq!(result, (0, format!("saved {address}/slow\n")));
}

/// Its replay has no reply for a second download, and would wait for ever.
#[test]
fn helm_repo_update_does_not_ask_again_in_an_attempt_of_0_4() {
    let mut cluster = empty_sandbox();
    podlab_cluster::workstation::offer_downloads(&mut cluster);
    let downloaded = "/var/cache/podlab/downloads/files.localhost%2Findex.yaml";
    cluster.write_workstation_file(downloaded, INDEX.into()).unwrap();

    let printed = sh(&mut cluster, "helm repo add far http://files.localhost && helm repo update");

    assert!(printed.contains("Update Complete"), "{printed}");
}
