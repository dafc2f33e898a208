//! Files as users bring them: other encodings and line ends, binary content, YAML tags, and more
//! than podlab takes on.
//!
//! The objects that `podlab kubectl` makes of them are those that the real kubectl makes.

use std::fs::{self, File};

use serde_json::{Value, json};
use tempfile::TempDir;

use podlab_model::limits::DOCUMENT_BYTES;
use podlab_model::{text, yaml};
use podlab_scenario as scenario;
use podlab_scenario::load::load;
use podlab_session::attempt::{Attempt, Header};

use crate::harness::{isolated, program, slow};

const CONFIG_MAP: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n";
const LESSON: &str = "\
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: small}
spec:
  title: Café
  cluster: {nodes: [{name: node, count: 1}]}
  steps: [{say: Look around.}]
  manifests: [{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}]
";

fn little_endian(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn big_endian(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_be_bytes).collect()
}

/// The folder in which podlab runs; it is also its data folder.
struct Folder(TempDir);

impl Folder {
    fn new() -> Self {
        Self(tempfile::tempdir().unwrap()).with("stdin", "").with("small.yaml", LESSON)
    }

    /// The file `stdin` is standard input.
    fn with(self, name: &str, content: impl AsRef<[u8]>) -> Self {
        let path = self.0.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
        self
    }

    /// Standard output, then standard error.
    fn podlab(&self, line: &str) -> String {
        let output = isolated(program())
            .args(line.split(' '))
            .current_dir(&self.0)
            .env("PODLAB_DATA", self.0.path())
            .stdin(File::open(self.0.path().join("stdin")).unwrap())
            .output()
            .unwrap();
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
    }

    fn kubectl(&self, line: &str) -> String {
        self.podlab(&format!("kubectl --in small.yaml --at 0s -- {line}"))
    }

    fn created(&self, arguments: &str) -> Value {
        let output = self.kubectl(&format!("create {arguments} --dry-run=client -o json"));
        serde_json::from_str(&output).expect(&output)
    }
}

#[track_caller]
fn assert_has(output: &str, parts: &[&str]) {
    for part in parts {
        assert!(output.contains(part), "no {part:?} in:\n{output}");
    }
}

#[test]
fn bytes_that_are_no_text_are_told_with_place_and_remedy() {
    let message = |bytes: &[u8]| text::decode(bytes).unwrap_err().to_string();

    assert_eq!(
        message(b"a\r\nb\rcaf\xe9 au lait"),
        "3:4: the byte 0xE9 is not valid UTF-8 here; save it as UTF-8"
    );
    assert_has(&message(b"\xff\xfea\0\x00\xd8b\0"), &["1:2: ", "not valid UTF-16LE"]);
    assert_has(&message(b"\xfe\xff\0a\0"), &["1:2: the text ends in the middle of a character"]);
    assert_has(&message(&little_endian("kind")[2..]), &["UTF-16 without a byte order mark"]);
    assert_has(&message(b"\xff\xfe\0\0a\0\0\0"), &["UTF-32"]);

    let folder =
        Folder::new().with("latin.yaml", b"a: 1\nb: caf\xe9\n").with("stdin", b"a: \xe9\n");
    assert_has(&folder.podlab("lint latin.yaml"), &["latin.yaml:2:7: the byte 0xE9"]);
    assert_has(&folder.podlab("serve --cluster latin.yaml"), &["latin.yaml:2:7: the byte 0xE9"]);
    assert_has(&folder.kubectl("apply -f latin.yaml"), &["latin.yaml:2:7: the byte 0xE9"]);
    assert_has(&folder.kubectl("apply -f -"), &["STDIN:1:4: the byte 0xE9"]);
}

#[test]
fn kubectl_reads_utf_16() {
    let manifest = |name: &str| {
        format!("{CONFIG_MAP}  word: é😀\n").replace("name: a", name).replace('\n', "\r\n")
    };
    let folder = Folder::new()
        .with("all/a.yaml", little_endian(&manifest("name: a")))
        .with("all/b.yaml", big_endian(&manifest("name: b")))
        .with("stdin", little_endian(&manifest("name: c")))
        .with("template", big_endian("{.metadata.name}={.data.word} "))
        .with("a.env", little_endian("A=é\r\nB=2\r\n"))
        .with("patch.yaml", little_endian("metadata: {labels: {a: b}}"));

    assert_eq!(
        folder.kubectl("create -f all -f - -o jsonpath-file=template"),
        "a=é😀 b=é😀 c=é😀 "
    );
    assert_eq!(
        folder.created("configmap a --from-env-file=a.env")["data"],
        json!({"A": "é", "B": "2"})
    );
    assert_eq!(
        folder.kubectl("patch namespace default --patch-file patch.yaml"),
        format!("namespace/default patched\n{}", crate::harness::NEW_CLUSTER)
    );
}

#[test]
fn a_manifest_in_flow_style_is_not_taken_for_broken_json() {
    let folder =
        Folder::new().with("a.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n");

    assert_eq!(
        folder.kubectl("create -f a.yaml"),
        format!("configmap/a created\n{}", crate::harness::NEW_CLUSTER)
    );
}

#[test]
fn from_file_keeps_every_byte() {
    let folder = Folder::new()
        .with("all/wide.txt", little_endian("A"))
        .with("all/logo.png", b"\x89PNG")
        .with("all/marked.txt", "\u{feff}hi\r\n")
        .with("all/odd.txt", "\0base64:aGk=");

    let config_map = folder.created("configmap a --from-file=all");
    assert_eq!(config_map["binaryData"], json!({"logo.png": "iVBORw==", "wide.txt": "//5BAA=="}));
    assert_eq!(
        config_map["data"],
        json!({"marked.txt": "\u{feff}hi\r\n", "odd.txt": "\0base64:aGk="})
    );

    assert_eq!(
        folder.created("secret generic a --from-file=k=all/logo.png")["data"],
        json!({"k": "iVBORw=="})
    );
    assert_eq!(folder.kubectl("cp all/logo.png web:/"), "");
}

#[test]
fn kustomize_reads_utf_16_and_generates_from_bytes() {
    let kustomization = "\
resources: [a.yaml]
configMapGenerator: [{name: h, files: [le.env]}, {name: e, envs: [le.env]}]
secretGenerator: [{name: s, files: [le.env]}]
";
    let folder = Folder::new()
        .with("k/kustomization.yaml", little_endian(kustomization))
        .with("k/a.yaml", big_endian(&format!("{CONFIG_MAP}  word: é\n")))
        .with("k/le.env", little_endian("A=é\r\nB=2\r\n"));

    let bytes = "binaryData:\n  le.env: //5BAD0A6QANAAoAQgA9ADIADQAKAA==\n";
    assert_has(
        &folder.kubectl("kustomize k"),
        &["word: é", "A: é", bytes, "h-957gbk668m", "s-dd74g9hk95"],
    );
}

#[test]
fn lessons_scripts_and_attempts_may_be_utf_16() {
    let attempt =
        Header::new(&load("small.yaml", LESSON).unwrap(), 1).line() + "{\"at\":\"1s\"}\n{\"at";
    let cut_in_a_character = big_endian(&attempt).split_last().unwrap().1.to_vec();
    let folder = Folder::new()
        .with("small.yaml", big_endian(LESSON))
        .with("lessons/own.yaml", little_endian(&LESSON.replace("small", "own")))
        .with("do.txt", little_endian("# Make it.\r\nkubectl create namespace made\r\n"))
        .with("hello.sh", little_endian("echo héllo\n"))
        .with("attempt.jsonl", cut_in_a_character);

    assert_has(&folder.podlab("run small.yaml --do do.txt"), &["namespace/made created"]);
    assert_has(&folder.podlab("run own"), &["goals reached"]);
    assert_has(&folder.podlab("sh hello.sh"), &["héllo"]);
    assert_eq!(
        podlab_cli::attempt_file::read(&folder.0.path().join("attempt.jsonl"))
            .unwrap()
            .lines()
            .count(),
        2
    );
}

#[test]
fn a_script_may_have_a_byte_order_mark_and_any_line_ends() {
    let script = "# First.\nwrite a.txt <<EOF\none\ntwo\nEOF\nkubectl get \\\n  pods\n";
    let expected = scenario::Command::parse_script(script).unwrap();

    for line_end in ["\r\n", "\r"] {
        let saved = format!("\u{feff}{}", script.replace('\n', line_end));
        assert_eq!(scenario::Command::parse_script(&saved).unwrap(), expected);
    }
}

#[slow]
#[test]
fn the_plain_mode_reads_utf_16_with_any_line_ends() {
    // In UTF-16, one byte of 上 is that of a line feed.
    let script = "kubectl create namespace a\rkubectl create namespace b\r\ncat 上\n";

    for bytes in [little_endian(script), big_endian(script)] {
        let output = Folder::new().with("stdin", bytes).podlab("play small.yaml --plain");
        assert_has(
            &output,
            &["namespace/a created", "namespace/b created", "cat: 上: No such file"],
        );
    }
}

#[test]
fn the_tag_binary_is_decoded() {
    let value = |scalar: &str| {
        yaml::read("a", &format!("a: {scalar}")).map(|read| read[0].value["a"].clone())
    };

    assert_eq!(value("!!binary |\n  aGVs\n  bG8=\n"), Ok(json!("hello")));
    assert_eq!(value("!!binary aGVsbG9="), Ok(json!("hello")));
    assert_eq!(value("!!binary /+8AgOKC"), Ok(json!("\u{fffd}\u{fffd}\0\u{fffd}\u{fffd}\u{fffd}")));
    assert_has(
        &value("!!binary 'aGVs bG8='").unwrap_err().message,
        &["!!binary value contains invalid base64 data"],
    );
}

#[test]
fn kubectl_ignores_an_unknown_tag_and_says_so() {
    let folder = Folder::new()
        .with(
            "a.yaml",
            format!("{CONFIG_MAP}  !Sub {{a: !include 5, b: !!str 6, c: !!binary /w==}}\n"),
        )
        .with("kustomization.yaml", "resources: [a.yaml]");

    let warnings = [
        "a.yaml:5:3: the YAML tag `!Sub` has no effect",
        "a.yaml:5:12: the YAML tag `!include`",
        "U+FFFD",
    ];
    for line in ["create -f a.yaml -o yaml", "kustomize ."] {
        let output = folder.kubectl(line);
        assert_has(&output, &warnings);
        assert_has(&output, &["a: \"5\"", "b: \"6\""]);
        assert_eq!(output.matches("Warning").count(), warnings.len(), "{output}");
    }
}

#[test]
fn podlabs_own_formats_refuse_an_unknown_tag() {
    let error = load("a.yaml", &LESSON.replace("Café", "!include title.txt")).unwrap_err();
    assert_has(
        &error.to_string(),
        &["a.yaml:5:10: the YAML tag `!include` has no effect\n  write the value itself"],
    );

    let error = podlab_wire::bare::read("cluster.yaml", "nodes:\n- name: !env NAME\n").unwrap_err();
    assert_has(&error.to_string(), &["cluster.yaml:2:9: the YAML tag `!env`"]);
}

#[test]
fn an_attempt_that_was_played_with_an_unknown_tag_still_opens() {
    let lesson = LESSON.replace("Café", "!include title.txt");
    let header = json!({"format": "podlab.dev/attempt", "version": 1, "podlab": "0.1.0", "seed": 1, "source": "a", "scenario": lesson});

    assert_eq!(Attempt::parse("a.jsonl", &header.to_string()).unwrap().scenario.name(), "small");
}

/// A scalar of 200 KB, and so many aliases of it.
fn repeated(aliases: usize) -> String {
    format!("big: &a {}\nall: [{}]\n", "x".repeat(200_000), "*a,".repeat(aliases))
}

#[test]
fn a_text_that_aliases_make_too_large_is_refused() {
    let refusal = "too large for podlab: with aliases written out, the input passes 64 MiB in line";
    assert_has(&load("a.yaml", &repeated(7_000)).unwrap_err().to_string(), &["a.yaml:2:", refusal]);

    let third = format!("{CONFIG_MAP}{}", repeated(120));
    assert!(yaml::read("a", &third).is_ok());
    assert_has(
        &yaml::read("a", &[third.as_str(); 3].join("---\n")).unwrap_err().message,
        &[refusal],
    );

    let folder = Folder::new()
        .with("a.yaml", &third)
        .with("kustomization.yaml", "resources: [a.yaml, a.yaml, a.yaml]");
    assert_has(&folder.kubectl("kustomize ."), &[refusal]);

    let nested_anchors =
        format!("{}{}{}", "&a [".repeat(100), "x".repeat(700_000), "]".repeat(100));
    assert_has(&yaml::read("a", &nested_anchors).unwrap_err().message, &[refusal]);
}

#[test]
fn a_text_of_too_many_values_is_refused() {
    let list = format!("{{\"a\": [{}0]}}", "0,".repeat(2_000_000));
    assert_has(&yaml::read("a", &list).unwrap_err().message, &["passes 2000000 values"]);
}

#[slow]
#[test]
fn a_file_that_is_too_large_is_refused() {
    let folder = Folder::new();
    for name in ["big.yaml", "stdin"] {
        File::create(folder.0.path().join(name))
            .unwrap()
            .set_len(DOCUMENT_BYTES as u64 + 1)
            .unwrap();
    }

    for line in
        ["lint big.yaml", "run small.yaml --do big.yaml", "sh big.yaml", "serve --cluster big.yaml"]
    {
        assert_has(
            &folder.podlab(line),
            &["big.yaml: too large: podlab reads files of up to 64 MiB"],
        );
    }
    assert_has(&folder.kubectl("apply -f -"), &["STDIN: too large"]);

    if cfg!(unix) {
        assert_has(
            &folder.kubectl("create configmap a --from-file=/dev/zero"),
            &["/dev/zero: too large"],
        );
    }
}

#[test]
fn kubectl_warns_only_of_the_files_that_its_command_has_written() {
    let data = tempfile::TempDir::new().unwrap();
    let warnings = |command| {
        let line = format!("kubectl --in first-pod -- {command}");
        crate::harness::podlab(data.path(), &line).1.matches("was not written").count()
    };

    assert_eq!(warnings("get nodes"), 0);
    assert_eq!(warnings("config set-context a --kubeconfig /tmp/podlab-no-such-config"), 1);
}
