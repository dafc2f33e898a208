//! The commands that need no cluster: `template`, `lint`, `create`, `package` and help.

use insta::assert_snapshot;

use super::console::{Console, HOME};
use crate::{Change, Host};

pub(super) const SHOP: &str = include_str!("shop.txt");

const VALUES: &str = "
-- v/Chart.yaml
{apiVersion: v2, name: v, version: 1.0.0}
-- v/values.yaml
{a: 1, m: {p: 1, q: 2}}
-- v/templates/all.yaml
# {{ toJson .Values }}
-- one.yaml
{a: 2, m: {p: null}}
-- note.txt
hi
";

#[test]
fn subcharts_get_their_values_and_the_globals() {
    assert_snapshot!(Console::with_files(SHOP).transcript(&[
        "helm template s shop",
        "helm template s shop --set front.enabled=false,tags.slow=true,global.tier=high --no-hooks",
        "helm template s shop -s charts/front/templates/*",
        "helm template s shop -s templates/none.yaml",
        "helm template s shop --set colour=pink",
        "helm template s shop/charts/names",
    ]));
}

#[test]
fn values_come_from_files_and_flags() {
    let mut console = Console::with_files(VALUES);
    for (flags, expected) in [
        ("--set a=3 -f one.yaml", r#"{"a":3,"m":{"q":2}}"#),
        ("--set m=null,a=007,b=true,c={1,x}", r#"{"a":"007","b":true,"c":[1,"x"]}"#),
        (r"--set m=null,l[1].k=a\,b,d\.e=", r#"{"a":1,"d.e":"","l":[null,{"k":"a,b"}]}"#),
        ("--set-string a=1 --set m=null --set-file f=note.txt", r#"{"a":"1","f":"hi\n"}"#),
        ("--set-json a=[1],m=null --set-literal b=x,y=z", r#"{"a":[1],"b":"x,y=z"}"#),
    ] {
        assert_eq!(
            console.run(&format!("helm template v {flags}")),
            format!("---\n# Source: v/templates/all.yaml\n# {expected}\n")
        );
    }
}

#[test]
fn wrong_command_lines_are_refused() {
    assert_snapshot!(Console::with_files(VALUES).transcript(&[
        "helm instal",
        "helm install",
        "helm install v",
        "helm list -a",
        "helm list --max=a",
        "helm install r v --timeout 5",
        "helm template v --set a",
        "helm template v --set a=1,a.b=2",
        "helm template v --set a[70000]=1",
        "helm template v -f none.yaml",
        "helm template ./none",
        "helm template v/templates",
        "helm template v --post-renderer x",
        "helm plugin list",
    ]));
}

#[test]
fn charts_that_helm_cannot_load_are_refused() {
    let mut console = Console::with_files(VALUES);
    console.run_ok("helm package v");
    let archive = console.machine.read(&format!("{HOME}/v-1.0.0.tgz")).unwrap();
    console.machine.change(&format!("{HOME}/cut.tgz"), Change::Write(&archive[..100])).unwrap();
    console.write("apps/Chart.yaml", "{apiVersion: apps/v1, name: a, version: 1.0.0}");
    console.write("big/Chart.yaml", "{apiVersion: v2, name: big, version: 1.0.0}");
    console.write("big/files/dump", &"x".repeat(6 << 20));

    assert_snapshot!(console.transcript(&[
        "helm template apps",
        "helm template big",
        "helm template cut.tgz",
        "helm package v-1.0.0.tgz",
        "helm template v --set image.=1",
    ]), @r#"
    $ helm template apps
    Error: unsupported chart version
    [exit 1]
    $ helm template big
    Error: chart file "dump" is larger than the maximum file size 5242880
    [exit 1]
    $ helm template cut.tgz
    Error: unable to load chart archive
    [exit 1]
    $ helm package v-1.0.0.tgz
    Error: unable to detect chart at /home/me/v-1.0.0.tgz/Chart.yaml: open /home/me/v-1.0.0.tgz/Chart.yaml: not a directory
    [exit 1]
    $ helm template v --set image.=1
    Error: failed parsing --set data: key map "image" has no value
    [exit 1]
    "#);
}

#[test]
fn values_that_subcharts_multiply_meet_a_limit() {
    let large = format!("global: {{text: {}}}", "x".repeat(200_000));
    let aliases: String = (0..400)
        .map(|index| format!("- {{name: part, version: 1.0.0, alias: a{index}}}\n"))
        .collect();

    for file in ["top/values.yaml", "top/charts/part/values.yaml"] {
        let mut console = Console::new();
        console.write(
            "top/Chart.yaml",
            &format!("name: top\nversion: 1.0.0\ndependencies:\n{aliases}"),
        );
        console.write("top/charts/part/Chart.yaml", "{name: part, version: 1.0.0}");
        console.write(file, &large);

        let printed = console.run("helm template top");
        assert!(printed.contains("podlab: the values of a chart may take 64 MiB"), "{printed}");
    }
}

#[test]
fn lint_finds_mistakes() {
    let files = "
-- bad/Chart.yaml
{apiVersion: v2, name: bad, version: 1.0, colour: red}
-- bad/templates/a.yaml
{apiVersion: apps/v1, kind: Deployment, metadata: {name: {{ required \"name it\" .Values.name }}a}}
-- bad/templates/b.json
{}
-- bad/templates/c.yaml
a: b: c
";
    assert_snapshot!(Console::with_files(files).transcript(&["helm lint bad", "helm lint none"]));
}

#[test]
fn a_new_chart_can_be_linted_packed_and_rendered() {
    let mut console = Console::new();
    assert_snapshot!(console.transcript(&[
        "helm create web",
        "helm lint web --set ingress.enabled=true,autoscaling.enabled=true,httpRoute.enabled=true",
        "helm package web --version 0.2.0",
        "helm show chart web-0.2.0.tgz",
        "helm template shop web-0.2.0.tgz",
    ]));
}

#[test]
fn every_command_has_help() {
    let mut console = Console::new();
    let help = console.run("helm --help");
    let listed = help.lines().skip_while(|line| *line != "Available Commands:").skip(1);
    let commands = Vec::from_iter(listed.map_while(|line| line.split_whitespace().next()));
    assert!(commands.len() > 10, "{help}");

    for command in commands {
        assert!(
            console
                .run(&format!("helm {command} --help"))
                .contains(&format!("Usage:\n  helm {command} "))
        );
    }

    assert_snapshot!(console.run("helm help rollback"));
}

#[test]
fn no_command_line_panics() {
    const WORDS: &str = "\
        template lint show values get list history repo search install upgrade rollback uninstall \
        status dep env v v r -n -f -o json --set --set-json --kube-version --version --max \
        --offset -l -- - = 0 -1 é a[1][0].b={ a=\\ ^1.x ||  --dry-run --wait";

    let words: Vec<&str> = WORDS.split(' ').collect();
    let mut console = Console::with_files(VALUES);
    let mut random = podlab_engine::Seed(1).stream("lines");
    for _ in 0..250 {
        let line: Vec<&str> = (0..=random.below(5))
            .map(|index| {
                words[random.below(if index == 0 { 16 } else { words.len() as u64 }) as usize]
            })
            .collect();
        console.run(&format!("helm {}", line.join(" ")));
    }
}
