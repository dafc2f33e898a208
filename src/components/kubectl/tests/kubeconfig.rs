//! kubectl with kubeconfig files.

use std::sync::Arc;

use podlab_engine::{SimTime, SortedMap};

use crate::kubeconfig::{FileError, Host, Kubeconfig, Overrides};
use crate::{Defaults, Invocation, Step, Workspace, workspace};

const HOME: &str = "/root";
const ACCOUNT: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
const PEM: &str = "-----BEGIN CERTIFICATE-----";

#[derive(Default)]
struct Computer {
    files: SortedMap<String, String>,
    variables: SortedMap<String, String>,
}

impl Host for Computer {
    fn folder(&self) -> String {
        HOME.to_owned()
    }

    fn variable(&self, name: &str) -> Option<String> {
        if name == "HOME" { Some(HOME.to_owned()) } else { self.variables.get(name).cloned() }
    }

    fn read(&mut self, path: &str) -> Result<Arc<Vec<u8>>, FileError> {
        let text = self.files.get(&workspace::join(HOME, path)).ok_or(FileError::NotFound)?;
        Ok(Arc::new(text.clone().into()))
    }

    fn check_writable(&mut self, path: &str) -> Result<(), FileError> {
        if path.starts_with("/etc/") {
            return Err(FileError::Other("permission denied".to_owned()));
        }
        Ok(())
    }
}

impl Computer {
    fn write(&mut self, path: &str, text: &str) {
        self.files.insert(workspace::join(HOME, path), text.to_owned());
    }

    /// Runs `write FILE TEXT`, `cat FILE`, `export NAME=VALUE`, or the arguments of kubectl.
    fn run(&mut self, line: &str) -> String {
        match line.splitn(3, ' ').collect::<Vec<_>>()[..] {
            ["write", path, text] => self.write(path, &format!("{text}\n")),
            ["cat", path] => return self.files[&workspace::join(HOME, path)].clone(),
            ["export", pair] => {
                let (name, value) = pair.split_once('=').unwrap();
                self.variables.insert(name.to_owned(), value.to_owned());
            }
            _ => return self.kubectl(line),
        }
        String::new()
    }

    fn kubectl(&mut self, line: &str) -> String {
        let kubeconfig = Arc::new(Kubeconfig::load_for(self, line));
        let defaults = Defaults { kubeconfig, ..Defaults::admin() };
        let mut output = String::new();
        for step in Invocation::new(line, Workspace::default(), defaults).start(SimTime::ZERO) {
            match step {
                Step::Output { text, .. } => output += &text,
                Step::Kubeconfig(changed) => {
                    for (path, text) in changed.changed_files() {
                        self.write(path, text);
                    }
                }
                Step::Exit { code: 0 } if output.is_empty() || output.ends_with('\n') => {}
                Step::Exit { code: 0 } => output.push('\n'),
                Step::Exit { code } => output += &format!("[exit {code}]\n"),
                _ => output += "[asks the server]\n",
            }
        }
        output
    }

    /// The server, the namespace and the token.
    fn client(&mut self, overrides: &Overrides) -> String {
        let config = Kubeconfig::load(self, overrides);
        let client = config.client().unwrap().unwrap();
        let token = client.credentials.bearer.as_deref().unwrap_or("-");
        format!("{} {} {token}", client.server.url.text, client.namespace)
    }
}

/// The recording is of kubectl v1.34.3.
#[test]
fn it_prints_and_writes_what_the_real_kubectl_does() {
    let recording = format!("\n{}", include_str!("kubeconfig_recording.txt").replace('\r', ""));
    let mut computer = Computer::default();
    let mut differences = String::new();
    for case in recording.trim_end().split("\n$ ").skip(1) {
        let (line, expected) = case.split_once('\n').unwrap_or((case, ""));
        let output = computer.run(line);
        let real_lines: Vec<_> =
            output.lines().filter(|line| !line.starts_with("podlab:")).collect();
        if real_lines.join("\n") != expected {
            differences += &format!("$ {line}\n{output}--- instead of\n{expected}\n\n");
        }
    }
    assert!(differences.is_empty(), "{differences}");
}

#[test]
fn a_rewrite_drops_unknown_fields() {
    let mut computer = Computer::default();
    let text = "\u{feff}colour: red\r\ncontexts:\r\n- {name: a, note: x, context: {size: 2}}\r\n";
    computer.write(".kube/config", text);
    computer.run("config set-context a -n shop");
    insta::assert_snapshot!(computer.run("cat .kube/config"), @r#"
    apiVersion: v1
    clusters: null
    contexts:
    - context:
        cluster: ""
        namespace: shop
        user: ""
      name: a
    current-context: ""
    kind: Config
    users: null
    "#);
}

#[test]
fn a_file_that_cannot_be_written_is_reported_in_place_of_success() {
    assert_eq!(
        Computer::default().run("config set-context a --kubeconfig=/etc/config"),
        "error: open /etc/config.lock: permission denied\n[exit 1]\n"
    );
}

#[test]
fn a_pod_uses_its_service_account_unless_anything_is_configured() {
    let mut computer = Computer::default();
    let none = Overrides::default();
    assert_eq!(computer.client(&none), "http://localhost:8080 default -");

    for (name, text) in [("token", "own"), ("namespace", "shop\n"), ("ca.crt", PEM)] {
        computer.write(&format!("{ACCOUNT}/{name}"), text);
    }
    computer.run("export KUBERNETES_SERVICE_HOST=10.96.0.1");
    computer.run("export KUBERNETES_SERVICE_PORT=443");
    assert_eq!(computer.client(&none), "https://10.96.0.1:443 shop own");

    let other = Overrides { token: "other".into(), namespace: "web".into(), ..none.clone() };
    assert_eq!(computer.client(&other), "https://10.96.0.1:443 web other");
    let timeout = Overrides { request_timeout: "5s".into(), ..none };
    assert_eq!(computer.client(&timeout), "http://localhost:8080 shop -");
}

#[test]
fn what_is_not_modelled_is_named_when_it_would_be_used() {
    let mut computer = Computer::default();
    computer.run("config set-credentials a --exec-command=login");
    let output = computer.run("get pods --user=a --server=https://balancer:6443");
    assert_eq!(
        output,
        "podlab: an exec plugin, as user \"a\" has one, is not modelled\n[exit 1]\n"
    );

    computer.write(".kube/config", "[");
    assert!(computer.run("version --client").starts_with("Client Version"));
}

proptest::proptest! {
    #![proptest_config(proptest::test_runner::Config {
        cases: 64,
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        ..Default::default()
    })]

    #[test]
    fn no_file_and_no_server_causes_a_panic(
        field in "exec|auth-provider|client-key-data|client-certificate|tokenFile|as-groups",
        value in r"null|\[\]|\{\}|\[null\]|\{env: \[null\]\}|\{config: null\}|a|/|1|''",
        server in r"(https?://|x://)?[a\[\]:/é]{0,4}(:[0-9]{0,6})?",
    ) {
        let mut computer = Computer::default();
        computer.write("f", &format!("users: [{{name: a, user: {{{field}: {value}}}}}]"));
        for line in [
            &format!("get pods --user=a --server='{server}'"),
            "config set-credentials a --exec-env=A=1 --auth-provider-arg=a=1",
            "config view --flatten -o json",
        ] {
            computer.run(&format!("{line} --kubeconfig=f"));
        }
    }
}
