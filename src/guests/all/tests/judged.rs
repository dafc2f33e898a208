//! Scripts whose output must be that of the real GNU tools and of the real busybox.

use std::process::Command;

use podlab_test_macros::needs;

use super::bench::Bench;
use super::tools::{config, exec};

/// The tools that the scripts may use.
const TOOLS: &str = "awk cut date env find head sed sort stat tar tee timeout xargs";

/// Runs a script in an empty directory, in podlab and on this machine, for both sets of tools.
fn assert_matches_real_tools(script: &str) {
    let applets: String =
        TOOLS.split(' ').map(|tool| format!("alias {tool}='busybox {tool}'\n")).collect();

    for (image, aliases) in [("debian", ""), ("busybox", applets.as_str())] {
        let setup = "cd \"$(mktemp -d)\" || exit; d=$PWD; trap 'rm -r \"$d\"' EXIT; exec 2>&1";
        let real = Command::new("dash")
            .env("LC_ALL", "C")
            .args(["-c", &format!("{setup}\n{aliases}{script}")])
            .output()
            .unwrap();
        let expected = format!(
            "{}[exit {}]",
            String::from_utf8_lossy(&real.stdout),
            real.status.code().unwrap()
        );

        let mut bench = Bench::new();
        let id = bench.start(config(image, &["sleep", "1000"]));
        let ours = exec(&mut bench, id, &["sh", "-c", &format!("mkdir /t; cd /t; {script}")]);
        assert_eq!(ours, expected, "{image}: {script}");
    }
}

#[needs(dash, busybox)]
#[test]
fn letters_may_be_bundled_and_values_attached() {
    for script in [
        "mkdir d; echo a > d/a; tar -cfx.tar -Cd a; tar --list --file=x.tar",
        "echo a b c | xargs -rn 2 echo -x; printf 'a b\\0c' | xargs -0 -n1 -- echo",
        "A=1 B=2 env -uA sh -c 'echo $A.$B'; env -iu A B=3; env - C=4",
        "timeout -sKILL -- 5 echo -s",
        "echo a > f; echo b | tee -ia f; stat -Lc%s -- f",
        "echo a > f; sed -ni.old -e s/a/i/p f; cat f f.old",
        "date -uIseconds -d @0",
    ] {
        assert_matches_real_tools(script);
    }
}

#[needs(dash, busybox)]
#[test]
fn head_leaves_out_the_last_bytes() {
    assert_matches_real_tools(
        "printf abcdefg | head -c -3; printf ab | head -c -3; seq 3000 | head -c -5000 | wc -c",
    );
}

#[needs(dash, busybox)]
#[test]
fn sort_stops_at_a_missing_file() {
    assert_matches_real_tools("echo a > f; sort nope; echo $?; sort f nope other f");
}

#[needs(dash, busybox)]
#[test]
fn tar_names_the_members_that_it_does_not_find() {
    assert_matches_real_tools(
        "mkdir d; echo a > d/a; tar cf x.tar d; rm -r d
        tar xf x.tar nope/ d other; echo $?; cat d/a
        tar tf x.tar d d/a > out; echo $?; tar tf x.tar d/a d",
    );
}

#[needs(dash, busybox)]
#[test]
fn find_takes_many_groups_in_a_row() {
    let groups = "'(' -name a ')' ".repeat(101);
    assert_matches_real_tools(&format!("touch a b; find . {groups}"));
}

#[needs(dash, busybox)]
#[test]
fn awk_sed_and_find_read_their_small_languages() {
    for script in [
        "echo '-1.5e1x . 2e 10 9' | awk '{ print $1 + 0, $2 + 0, $3 + 0, ($4 > $5) }'",
        r#"echo 5 | awk -vi=0 '{ printf "%3d|%s %s\n", $++i, i++, --i }'"#,
        r"printf 'a\nb\nc\n' | sed -e 'N;s/\(a\)\n/[\1&]\t/' -e 'y/b/B/;$d'",
        "touch A b; chmod 600 b; find . -iname a; find . -type f -perm /044 -exec echo x {} +",
    ] {
        assert_matches_real_tools(script);
    }
}

#[needs(dash, busybox)]
#[test]
fn cut_fails_without_a_list() {
    assert_matches_real_tools("for unit in b c f; do echo abc | cut -$unit 2> err; echo $?; done");
}
