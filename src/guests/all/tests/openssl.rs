//! Tests of `openssl` against a recording of the real one.
//!
//! The recording is what `bash openssl.sh` printed with OpenSSL 3.0.19, without the lines of its
//! error stack. The keys and certificates in the script were made by that program too.

use std::sync::Arc;

use podlab_machine::guest::{Command, Installed};
use podlab_machine::{Catalogue, Machine, MachineConfig};

use super::bench::Bench;
use super::tools::{config, exec};

/// Runs a script in an Ubuntu that has the tool, as nodes do.
fn run(script: &str) -> String {
    let registry = crate::registry();
    let openssl = Command { installed: Installed::Gnu, ..registry.command("openssl").unwrap() };
    let catalogue = Catalogue::new(registry.with_commands(&[openssl]));
    let catalogue = Arc::new(catalogue.with_built_in_images().unwrap());

    let machine = Machine::new(MachineConfig::worker("node-1"), catalogue);
    let mut bench = Bench { machine, ..Bench::new() };
    let id = bench.start(config("ubuntu:24.04", &["sleep", "1000"]));
    exec(&mut bench, id, &["bash", "-c", &format!("cd /tmp\n{script}")])
}

#[test]
fn it_prints_what_the_real_one_prints() {
    let output = run(include_str!("openssl.sh"));
    let output: Vec<&str> = output.lines().filter(|line| !line.starts_with("podlab: ")).collect();
    let output = output.join("\n");
    let recording = format!("{}[exit 0]", include_str!("openssl_recording.txt"));

    for (ours, real) in output.split("\n$ ").zip(recording.split("\n$ ")) {
        assert_eq!(ours, real);
    }
    assert_eq!(output, recording);
}

#[test]
fn each_key_is_new_and_a_replay_makes_the_same_ones() {
    let script = "for i in $(seq 20); do openssl genrsa | md5sum; openssl rand -hex 8; done";
    assert_eq!(run(&format!("{script} | sort -u | wc -l")), "40\n[exit 0]");
    assert_eq!(run(script), run(script));
}

#[test]
fn a_key_that_is_written_before_the_questions_fits_the_request() {
    let script = "yes '' | openssl req -newkey rsa:1024 -nodes -keyout k -out r 2>/dev/null
        { openssl req -in r -noout -modulus; openssl rsa -in k -noout -modulus; } | uniq | wc -l";
    assert_eq!(run(script), "1\n[exit 0]");
}

#[test]
fn endless_wrong_answers_end() {
    let script = "openssl genrsa -out k 1024; yes | openssl req -new -key k 2>&1 | tail -1";
    assert_eq!(
        run(script),
        "Country Name (2 letter code) [AU]:Error making certificate request\n[exit 0]"
    );
}

#[test]
fn what_is_not_modelled_is_named() {
    for (line, expected) in [
        ("s_client -connect web:443", "podlab: openssl s_client is not modelled"),
        ("genrsa -aes256", "podlab: openssl: genrsa -aes256 is mistyped or not modelled"),
        ("aes-256-cbc", "podlab: openssl aes-256-cbc is not modelled"),
        ("genrsa 2000", "podlab: openssl: an RSA key of 2000 bits is not modelled"),
        ("genpkey -algorithm ed25519", "podlab: openssl: the algorithm ed25519 is not modelled"),
        ("req -new -subj /CN=a", "podlab: openssl: a key with a pass phrase is not modelled"),
    ] {
        let output = run(&format!("openssl {line}"));
        assert!(output.starts_with(expected) && output.ends_with("[exit 1]"), "{output}");
    }
}
