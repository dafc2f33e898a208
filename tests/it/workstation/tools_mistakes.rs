//! Mistakes and habits that users bring to the shells and the small tools. The expected output is
//! that of bash 5.2, dash and GNU's tools on Debian 12.

use insta::assert_snapshot;

use super::run;

/// Runs a script in a new directory, with its errors among its output.
#[track_caller]
fn transcript(script: &str) -> String {
    run(&format!("mkdir work; cd work; {{\n{script}\n}} 2>&1; true"))
}

#[test]
fn the_longest_alternative_of_a_pattern_wins() {
    let script = r#"echo https://web | grep -oE 'http|https'
echo 128Mi | sed -E 's/([0-9]+)(M|Mi)/\1 [\2]/'
[[ https =~ http|https ]]; echo $BASH_REMATCH"#;
    assert_snapshot!(transcript(script), @r#"
    https
    128 [Mi]
    https
    "#);
}

#[test]
fn the_habits_of_perl_mean_something_else_in_posix() {
    let script = r#"echo a:b:c | sed -E 's/.*?://'
echo web-1 | grep -oE '[\w-]+'
printf 'a\tb\nto\n' | grep '\t'
echo x.yaml | grep -E '*.yaml' 2>/dev/null
echo a | sed -E 's/(?:a)/b/'"#;
    assert_snapshot!(transcript(script), @r#"
    c
    w
    -
    to
    x.yaml
    sed: -e expression #1, char 10: Invalid preceding regular expression
    "#);
}

#[test]
fn grep_says_what_is_wrong_with_a_pattern() {
    let script = r#"for pattern in '[a' '\(' 'a\' '[z-a]' '[[:word:]]' '[:digit:]'; do grep "$pattern" /dev/null; done"#;
    assert_snapshot!(transcript(script), @r#"
    grep: Unmatched [, [^, [:, [., or [=
    grep: Unmatched ( or \(
    grep: Trailing backslash
    grep: Invalid range end
    grep: Invalid character class name
    grep: character class syntax is [[:space:]], not [:space:]
    "#);
}

#[test]
fn grep_does_not_print_the_lines_of_a_binary_file() {
    let script = r#"printf 'A=1\0B=2\0' > environ
grep B environ; echo $?
grep -I B environ; echo $?
grep -ao B=. environ"#;
    assert_snapshot!(transcript(script), @r#"
    grep: environ: binary file matches
    0
    1
    B=2
    "#);
}

#[test]
fn sed_refuses_a_script_with_a_mistake() {
    let script = r#"for script in 's/a/\1/' s/a/b/gg s/a/b/0 0p dp 1a; do echo a | sed "$script"; done
sed p missing; echo $?"#;
    assert_snapshot!(transcript(script), @r#"
    sed: -e expression #1, char 7: invalid reference \1 on `s' command's RHS
    sed: -e expression #1, char 8: multiple `g' options to `s' command
    sed: -e expression #1, char 7: number option to `s' command may not be zero
    sed: -e expression #1, char 2: invalid usage of line address 0
    sed: -e expression #1, char 2: extra characters after command
    sed: -e expression #1, char 2: expected \ after `a', `c' or `i'
    sed: can't read missing: No such file or directory
    2
    "#);
}

#[test]
fn sed_in_place_replaces_a_link_and_keeps_the_mode() {
    let script = r#"echo a > file; chmod 640 file; ln -s file link
sed -i s/a/b/ link; cat file link; stat -c '%a %F' link
sed -i.old s/a/c/ file; cat file file.old; ls"#;
    assert_snapshot!(transcript(script), @r#"
    a
    b
    640 regular file
    c
    a
    file
    file.old
    link
    "#);
}

#[test]
fn a_slash_at_the_end_of_a_name_needs_a_directory() {
    let script = r#"echo text > file
cp file backup/; mv file backup/; cat file/; rm file/; ln -s file links/
test -f file/; echo $?
bash -c 'echo > new/'; ls"#;
    assert_snapshot!(transcript(script), @r#"
    cp: cannot create regular file 'backup/': Not a directory
    mv: cannot move 'file' to 'backup/': Not a directory
    cat: file/: Not a directory
    rm: cannot remove 'file/': Not a directory
    ln: failed to create symbolic link 'links/': No such file or directory
    1
    bash: line 1: new/: Is a directory
    file
    "#);
}

#[test]
fn an_empty_name_is_not_the_current_directory() {
    let script = r#"touch file
find "$unset" -delete; chmod -R 700 "$unset"; cat "$unset"; ls "$unset"; realpath "$unset" 2>/dev/null
stat -c '%a %n' file"#;
    assert_snapshot!(transcript(script), @r#"
    find: '': No such file or directory
    chmod: cannot access '': No such file or directory
    cat: '': No such file or directory
    ls: cannot access '': No such file or directory
    644 file
    "#);
}

#[test]
fn mv_and_rm_keep_what_the_real_ones_keep() {
    let script = r#"mkdir -p logs old/logs empty; touch file logs/new old/logs/old
mv logs file; mv logs old; rm -r .
mv -T logs empty; find . -type f | sort"#;
    assert_snapshot!(transcript(script), @r#"
    mv: cannot overwrite non-directory 'file' with directory 'logs'
    mv: cannot move 'logs' to 'old/logs': Directory not empty
    rm: refusing to remove '.' or '..' directory: skipping '.'
    ./empty/new
    ./file
    ./old/logs/old
    "#);
}

#[test]
fn cp_names_each_file_that_it_copies() {
    let script = r#"mkdir -p chart/templates; touch chart/templates/pod.yaml; cp -rv chart copy"#;
    assert_snapshot!(transcript(script), @r#"
    'chart' -> 'copy'
    'chart/templates' -> 'copy/templates'
    'chart/templates/pod.yaml' -> 'copy/templates/pod.yaml'
    "#);
}

#[test]
fn cat_does_not_read_its_own_output() {
    let script = r#"echo a > a.yaml; cat a.yaml >> a.yaml; cat a.yaml"#;
    assert_snapshot!(transcript(script), @r#"
    cat: a.yaml: input file is output file
    a
    "#);
}

#[test]
fn chmod_reads_all_of_a_symbolic_mode() {
    let script = r#"umask 022; touch file
for mode in +w g=u u+x-w +t; do chmod 644 file; chmod $mode file; stat -c "$mode %a" file; done"#;
    assert_snapshot!(transcript(script), @r#"
    +w 644
    g=u 664
    u+x-w 544
    +t 1644
    "#);
}

#[test]
fn xargs_splits_each_line_and_removes_quotes() {
    let script = r#"printf 'web -n shop\ndb \n-n data\n' | xargs -L1 printf '[%s]'; echo
echo '"web" 1' | xargs -I{} echo '[{}]'
echo a | xargs -n0 2>&1 | head -1"#;
    assert_snapshot!(transcript(script), @r#"
    [web][-n][shop][db][-n][data]
    [web 1]
    xargs: value 0 for -n option should be >= 1
    "#);
}

#[test]
fn small_tools_refuse_wrong_arguments() {
    let script = r#"echo a | tr z-a x; echo a | tr a ''; echo ab | tr ab '[x*]'
find . -type x; find . -newer missing
base64 a b 2>&1 | head -1
basename /; seq 3 | tail +3; date -ud @0 +%x"#;
    assert_snapshot!(transcript(script), @r#"
    tr: range-endpoints of 'z-a' are in reverse collating sequence order
    tr: when not truncating set1, string2 must be non-empty
    xx
    find: Unknown argument to -type: x
    find: 'missing': No such file or directory
    base64: extra operand 'b'
    /
    3
    01/01/70
    "#);
}

#[test]
fn bash_shows_the_carriage_returns_of_a_script_from_windows() {
    let script = r#"printf 'set -e\r\n\r\ncd /tmp\r\ncat file\r\nfor n in 1; do\r\n' > run.sh
bash run.sh 2>&1 | tr -d '\r' | grep -v usage"#;
    assert_snapshot!(transcript(script), @r#"
    run.sh: line 1: set: -: invalid option
    run.sh: line 2: $'\r': command not found
    run.sh: line 3: cd: $'/tmp\r': No such file or directory
    cat: 'file'$'\r': No such file or directory
    run.sh: line 5: syntax error near unexpected token `$'do\r''
    run.sh: line 5: `for n in 1; do'
    "#);
}

#[test]
fn a_shell_without_its_script_says_so_under_its_own_name() {
    let script = r#"bash run.sh; echo $?; sh run.sh; echo $?
bash -c; echo $?; sh -c; echo $?"#;
    assert_snapshot!(transcript(script), @r#"
    bash: run.sh: No such file or directory
    127
    sh: 0: cannot open run.sh: No such file
    2
    bash: -c: option requires an argument
    2
    sh: 0: -c requires an argument
    2
    "#);
}

#[test]
fn dash_has_no_double_equals_sign() {
    let script = r#"sh -c '[ a == a ]'; echo $?"#;
    assert_snapshot!(transcript(script), @r#"
    sh: 1: [: a: unexpected operator
    2
    "#);
}

#[test]
fn bash_fails_on_a_bad_eval_or_substring() {
    let script = r#"bash -c 'eval if; echo $?; text=abc; echo ${text:2:-5}'"#;
    assert_snapshot!(transcript(script), @r#"
    bash: eval: line 2: syntax error: unexpected end of file
    2
    bash: line 1: -5: substring expression < 0
    "#);
}

#[test]
fn a_script_is_told_which_tools_only_podlab_lacks() {
    assert_snapshot!(transcript("bash -c 'nice true; no-such-tool'"), @r"
    podlab: nice is not part of this simulation.
    bash: line 1: no-such-tool: command not found
    ");
}

#[test]
fn sed_in_place_cannot_replace_the_hosts_file_of_a_pod() {
    let output = transcript(
        "kubectl run box --image=busybox -- sleep 999; kubectl wait pod/box --for=condition=Ready
kubectl exec box -- sed -i s/localhost/here/ /etc/hosts
kubectl exec box -- grep -c here /etc/hosts",
    );
    assert!(output.contains("to '/etc/hosts': Device or resource busy\n"), "{output}");
    assert!(output.contains("\n0\n"), "{output}");
}

#[test]
fn awk_takes_the_longest_alternative() {
    let script = r#"echo 100Mi | awk '{ sub(/M|Mi/, "") } 1'
echo 'a: b' | awk -F ':|: ' '{ print "[" $2 "]" }'
echo https://x | awk 'match($0, /http|https/) { print RLENGTH }'"#;
    assert_snapshot!(transcript(script), @"
    100
    [b]
    5
    ");
}

#[test]
fn the_last_record_keeps_its_newline_if_awk_splits_at_a_regex() {
    let script = r#"printf 'a--b\n' | awk -v RS=-- '{ print length }'"#;
    assert_eq!(transcript(script), "1\n2\n");
}

#[test]
fn diff_only_names_binary_files_and_can_take_a_missing_one_for_empty() {
    let script = r"printf 'a\0b' > one; printf 'a\0c' > two; echo line > text
diff one two
diff -Nu text missing | tail -n 3";
    assert_snapshot!(transcript(script), @"
    Binary files one and two differ
    +++ missing	1970-01-01 00:00:00.000000000 +0000
    @@ -1 +0,0 @@
    -line
    ");
}
