//! Files that are larger than what podlab stores of them: long runs of zeros, and many copies.

use super::caps::{assert_each_prints, on_workstation};
use crate::harness::slow;

const REFUSAL: &str = "MiB of files, which is podlab's own limit";

/// 1,500 names for the same 4 MB, in the folder `d`.
const COPIES: &str = "mkdir d; truncate -s 4M f; echo >> f
                      for i in {1..1500}; do cp f d/$i.yaml; done";

#[track_caller]
fn assert_each_is_refused(setup: &str, commands: &[&str]) {
    let cases: Vec<_> = commands.iter().map(|command| (*command, REFUSAL)).collect();
    assert_each_prints(setup, &cases);
}

#[slow]
#[test]
fn tar_refuses_a_huge_file_and_leaves_no_archive() {
    let refusal = "podlab: f: a command holds at most 64 MiB of files, which is podlab's own limit";
    assert_each_prints(
        "fallocate -l 8G f",
        &[("tar cf a.tar f", &format!("{refusal}\nfailed")), ("ls a.tar", "No such file")],
    );
}

#[test]
fn kubectl_cp_of_a_full_disk_is_refused() {
    let script = r#"
        k run p --image=busybox:1.36 -- sh -c 'mkdir /data; fallocate -l 8G /data/f; sleep 1d'
        k wait --for=condition=Ready pod/p
        k cp p:/data copy || echo failed
        ls copy"#;
    let printed = on_workstation("full-disk", script);
    for expected in [REFUSAL, "failed\n", "No such file"] {
        assert!(printed.contains(expected), "{printed}");
    }
}

#[slow]
#[test]
fn commands_that_read_a_file_whole_refuse_a_huge_one() {
    assert_each_is_refused(
        "echo a > f; fallocate -l 8G f; mkdir a b; cp f a; cp f b; helm create c; cp f c/f",
        &[
            "tar czf a.tgz f",
            "tar tf f",
            "gzip f",
            "diff f f",
            "diff -r a b",
            "cmp f f",
            "split f",
            "sed -i s/a/b/ f",
            "tail -f f",
            "printf '%064d  f\\n' 0 | sha256sum -c",
            "jq . f",
            "yq . f",
            "openssl dgst f",
            "source ./f",
            "curl -d @f localhost",
            "helm template c",
            "helm template c -f f",
            "docker load -i f",
            "docker build -f f a",
            "k apply -f f",
            "k create secret generic s --from-file f",
            "printf 'secretGenerator: [{name: s, files: [f]}]' > a/kustomization.yaml; k kustomize a",
        ],
    );
}

#[slow]
#[test]
fn commands_that_read_lines_refuse_an_endless_one() {
    let refusal = "at most 8 MiB of one line";
    assert_each_prints(
        "fallocate -l 8G f",
        &[("awk 1 f", refusal), ("xargs < f", refusal), ("sh < f", refusal), ("grep a f", refusal)],
    );
}

#[slow]
#[test]
fn on_the_workstation_only_the_command_that_reads_too_much_ends() {
    assert_each_prints(
        "fallocate -l 8G f",
        &[
            ("base64 f", "32 MiB in all, which is podlab's own limit\nfailed"),
            ("(x=$(<f))", "a shell holds at most 32 MiB of its input"),
            // The writer ends too, or it would keep the pipe to `cat` open for ever.
            ("(x=$(<f)) 2>&1 | cat; echo on", "\non\n"),
            ("source f 2>&1 | grep -c 'No such file'", "0\n"),
            ("wc -c f", "8589934592 f"),
        ],
    );
}

#[slow]
#[test]
fn copies_count_with_their_lengths() {
    assert_each_is_refused(
        COPIES,
        &[
            "tar cf a.tar d",
            "k apply -f d",
            "k create configmap c --from-file d",
            "k create configmap c --from-file=key{1..1500}=f",
            "paste d/*",
            "openssl dgst d/*",
            "helm create c; helm template c $(printf -- '--set-file a=%s ' d/*)",
        ],
    );
}

#[slow]
#[test]
fn a_build_refuses_copies_that_it_cannot_store() {
    let build = "printf 'FROM busybox:1.36\\nCOPY . /d\\n' > d/Dockerfile; docker build d";
    assert_each_prints(COPIES, &[(build, "podlab: all builds together may store 64 MiB")]);
}

#[slow]
#[test]
fn zeros_at_the_end_of_a_file_survive() {
    assert_each_prints(
        "printf abc > f; truncate -s 100003 f; mkdir a b; cp f a; printf abc > b/f
         k run p --image=nginx; k wait --for=condition=Ready pod/p",
        &[
            ("cp f g; gzip g; gunzip g.gz; cmp f g && wc -c < g", "100003"),
            ("tar czf - f | tar xzf - -C /tmp; cmp f /tmp/f && wc -c < /tmp/f", "100003"),
            ("sha256sum f | sha256sum -c", "f: OK"),
            ("diff -rq a b", "Files a/f and b/f differ"),
            ("cp f g; sed -i s/a/x/ g; wc -c < g", "100003"),
            ("openssl base64 -in f | base64 -d | wc -c", "100003"),
            ("jq -n --rawfile f f '$f | length'", "100003"),
            ("k create secret generic s --from-file f -o json | jq '.data.f | length'", "133340"),
            ("k cp f p:/usr/share/nginx/html; k exec p -- curl -s localhost/f | wc -c", "100003"),
        ],
    );
}

#[test]
fn a_build_unpacks_an_archive_whose_end_is_not_stored() {
    // With its header, the file fills the first write of `cat`, so all later ones are zeros.
    let build = "mkdir d; printf '%3583s\\n' hi > f; tar cf - f | cat > d/a.tar
                 printf 'FROM busybox:1.36\\nADD a.tar /\\n' > d/Dockerfile; docker build -t i d";
    assert_each_prints(build, &[("docker run i cat /f", "hi\n")]);
}

#[test]
fn a_config_map_of_too_many_zeros_is_refused() {
    assert_each_prints(
        "truncate -s 2M f",
        &[
            ("k create configmap c --from-file f", "may not be more than 1048576 bytes"),
            ("k get configmap c", "NotFound"),
        ],
    );
}

#[slow]
#[test]
fn truncate_and_dd_keep_what_they_are_asked_to_keep() {
    assert_each_prints(
        "echo abcdef > f; truncate -s 5M g",
        &[
            ("truncate -s 3 f; cat f", "abc"),
            ("dd if=g of=h bs=1M count=2; wc -c < h", "2+0 records out\n2097152"),
            ("dd if=g of=h bs=2M; wc -c < h", "2+1 records out\n5242880"),
        ],
    );
}

#[test]
fn a_writer_hears_of_bytes_that_are_not_stored_behind_zeros() {
    let append = "truncate -s 20M f; echo more >> f";
    assert_each_prints("", &[(append, "only the first 16 MiB of /root/f are stored")]);
}
