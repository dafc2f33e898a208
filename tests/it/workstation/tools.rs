//! The tools of busybox and GNU.

use insta::assert_snapshot;

use super::run;

#[test]
fn filters_keep_a_missing_last_newline_as_the_originals_do() {
    let script = r#"
printf admin | sed s/a/A/ | base64
for e in p G x 'h;G' '$!N;P;D' 'a x' 'i x' q; do printf 'a\nb' | sed "$e" | tr '\n' ,; echo; done
printf a > f; sed -i '$a x' f; printf b >> f; sed s/b/c/ f f; echo
for f in cat 'head -n5' 'tail -n1' 'tail -n+1' rev tac 'fold -w9' nl 'cut -c1' sort uniq 'grep .'; do
  printf 'a\nb' | $f | tr '\n\t' ', '; echo
done
"#;
    assert_snapshot!(run(script), @r#"
    QWRtaW4=
    a,a,b,b
    a,,b,,
    ,a,
    a,a,b,b
    a,b
    a,x,b,x,
    x,a,x,b
    a,
    a
    x
    c
    a
    x
    c
    a,b
    a,b
    b
    a,b
    a,b
    ba,
    a,b
         1 a,     2 b,
    a,b,
    a,b,
    a,b,
    a,b,
    "#);
}

#[test]
fn a_range_of_sed_begins_even_if_its_first_line_was_deleted() {
    let script = r#"
seq 4 | sed -n '1d;1,3p'
seq 4 | sed -n '1d;1,/2/p'
seq 4 | sed -n '1,2d;1,2p'
seq 4 | sed '2,3c x'
"#;
    assert_snapshot!(run(script), @r#"
    2
    3
    2
    3
    4
    1
    x
    4
    "#);
}

#[test]
fn sed_has_the_common_extensions_of_gnu() {
    let script = r#"
seq 3 | sed -z 's/\n/,/g'; echo
seq 2 | sed 's/1/x/;T;s/$/!/'
echo "it's a.b" | sed 's/\x27/\x26/;s/\w\+/\u&/'
sed -i p; echo $?
"#;
    assert_snapshot!(run(script), @r#"
    1,2,3,
    x!
    2
    It&s a.b
    sed: no input files
    4
    "#);
}

#[test]
fn awk_reads_hexadecimal_escapes_and_checks_its_fields() {
    let script = r#"
echo "a'b" | awk -F'\x27' '{ print $2 "\x27" }'
echo "a'b" | awk '/\x27/ && $2 != 0'
echo | awk '{ print $(NF-1) }' 2>/dev/null; echo $?
"#;
    assert_snapshot!(run(script), @r#"
    b'
    a'b
    2
    "#);
}

#[test]
fn cp_mv_and_grep_follow_only_the_links_that_they_should() {
    let script = r#"
mkdir d; echo x > d/f; ln -s f d/l; ln -s d link
cp -R link a; cp -rL d b; cp -r link/ c; cp -P d/l e; mv link moved
find a b c e moved -printf '%p %y\n' | sort
grep -r x d; grep -R x d | sort
ln -s . d/self; cp -rL d g; echo $?
"#;
    assert_snapshot!(run(script), @r#"
    a l
    b d
    b/f f
    b/l f
    c d
    c/f f
    c/l l
    e l
    moved l
    d/f:x
    d/f:x
    d/l:x
    cp: cannot copy cyclic symbolic link 'd/self'
    1
    "#);
}

#[test]
fn find_deletes_the_directories_that_it_has_emptied() {
    let script = r#"
mkdir -p d/a/b d/c; echo x > d/c/f
find d -empty -delete
find d -mindepth 1 -type f,d -printf '%P %f %h %d\n'
find / -maxdepth 0 -name /
"#;
    assert_snapshot!(run(script), @r#"
    c c d 1
    c/f f d/c 2
    /
    "#);
}

#[test]
fn date_uses_the_zone_of_tz() {
    let script = r#"
TZ=Asia/Tokyo date -d @0
TZ=Asia/Tokyo date -u -d @0
TZ=EST5 date -d '2026-01-01 12:00' +%s
TZ=Europe/Berlin date -d '2026-07-01 12:00 UTC' -Iminutes
"#;
    assert_snapshot!(run(script), @r#"
    Thu Jan  1 09:00:00 JST 1970
    Thu Jan  1 00:00:00 UTC 1970
    1767286800
    2026-07-01T14:00+02:00
    "#);
}

#[test]
fn small_filters_read_their_options_as_the_originals_do() {
    let script = r#"
printf 'a\na\nb\n' | uniq -du
printf '1P\n2K\n3000\n' | sort -h
seq -w 009 10
echo 0xfg | tr -cd '[:xdigit:]\n'
: > none; echo a | grep -xf none; echo b | grep -vxf none
"#;
    assert_snapshot!(run(script), @r#"
    3000
    2K
    1P
    009
    010
    0f
    b
    "#);
}

#[test]
fn awk_prints_integers_of_64_bits() {
    let script = r#"
awk 'BEGIN { print 4*1024*1024*1024, -2^40 }'
"#;
    assert_snapshot!(run(script), @r#"
    4294967296 -1099511627776
    "#);
}

#[test]
fn what_the_tools_lack_is_said_in_podlabs_voice() {
    let script = r#"
find . -ls; find -L .; find . -printf %t; echo | sed 's/a/b/w f'; mkfifo p; echo $?
"#;
    assert_snapshot!(run(script), @r#"
    find: podlab does not model -ls
    find: podlab does not model -L
    find: podlab does not model %t in -printf
    sed: -e expression #1, char 6: podlab does not model the flag `w'
    podlab: mkfifo is not part of this simulation.
    127
    "#);
}

#[test]
fn a_program_that_the_real_image_has_is_named_as_missing() {
    let script = r#"dash -c 'mkfifo pipe; echo $?'
kubectl run box --image=busybox -- sleep 999 >/dev/null
kubectl wait --for=condition=Ready pod/box >/dev/null
kubectl exec box -- sh -c 'busybox true; nope; true'"#;
    assert_snapshot!(run(script), @r#"
    podlab: mkfifo is not part of this simulation.
    127
    podlab: busybox is not part of this simulation.
    sh: nope: not found
    "#);
}

#[test]
fn tar_leaves_the_way_up_out_of_the_names_of_members() {
    let script = r#"mkdir -p chart/templates out; cd out
tar cf chart.tar ../chart; tar tf chart.tar"#;
    assert_snapshot!(run(script), @r#"
    tar: Removing leading `../' from member names
    chart/
    chart/templates/
    "#);
}

#[test]
fn busybox_has_some_extensions_of_gnu() {
    let script = r#"kubectl run box --image=busybox -- sleep 999 >/dev/null
kubectl wait --for=condition=Ready pod/box >/dev/null
kubectl exec box -- awk 'BEGIN { print gensub(/a/, "o", 2, "banana"), or(4, 1) }'
seq 2 | kubectl exec -i box -- sed 's/1/x/;T;s/$/!/'
printf '1G\n2K\n' | kubectl exec -i box -- sort -h"#;
    assert_snapshot!(run(script), @r#"
    banona 5
    x!
    2
    2K
    1G
    "#);
}

#[test]
fn common_options_that_the_tools_lack_are_named() {
    let script = r#"touch f g; sed 'r g' f; sed 'w g' f; echo 1 | awk -f -
tar cf a.tar --exclude=g f; touch -d 2020-01-01 f; diff -y f g; ln f hard"#;
    assert_snapshot!(run(script), @r#"
    sed: -e expression #1, char 1: podlab does not model the command `r'
    sed: -e expression #1, char 1: podlab does not model the command `w'
    awk: cannot open - (podlab reads no pipe here; use a file)
    tar: podlab does not model --exclude=g
    podlab: touch -d is not modelled; 'touch --help' lists the options that are
    podlab: diff -y is not modelled; 'diff --help' lists the options that are
    ln: podlab models symbolic links only (ln -s)
    [exit 1]
    "#);
}

#[test]
fn the_programs_of_a_base_system_are_named_as_missing_on_a_machine_and_in_an_image() {
    let script = r#"getopt; csplit; numfmt
docker run -q --rm debian sh -c 'csplit; numfmt'
docker run -q --rm busybox sh -c 'nice; numfmt; true'"#;
    assert_snapshot!(run(script), @r#"
    podlab: getopt is not part of this simulation.
    podlab: csplit is not part of this simulation.
    podlab: numfmt is not part of this simulation.
    podlab: csplit is not part of this simulation.
    podlab: numfmt is not part of this simulation.
    podlab: nice is not part of this simulation.
    sh: numfmt: not found
    "#);
}

#[test]
fn a_missing_program_of_a_base_system_is_named_without_a_shell_too() {
    let script = r#"kubectl run box --image=busybox -- sleep 999 >/dev/null
kubectl run main --image=busybox --restart=Never --command -- /bin/busybox true >/dev/null; sleep 20
{ for name in busybox mkfifo numfmt; do kubectl exec box -- $name; done
  kubectl get pod main -o jsonpath='{..terminated.message}'
} 2>&1 | grep -o 'podlab: .* simulation\|exec: "[a-z]*": executable file not found'"#;
    assert_snapshot!(run(script), @r#"
    podlab: busybox is not part of this simulation
    podlab: mkfifo is not part of this simulation
    exec: "numfmt": executable file not found
    podlab: busybox is not part of this simulation
    "#);
}
