//! A lesson and the files beside it become one text; mistakes are told where they were made.

use crate::{Folder, Language, Scenario, bundle, lint, load};

const WEB: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
";
const SETTINGS: &str = "\
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-settings
data:
  mode: {{ .Values.mode }}
  size: {{ .Values.size | quote }}
";
const CHART_TEST: &str =
    "{apiVersion: v1, kind: Pod, metadata: {name: test, annotations: {helm.sh/hook: test}}}";
const STORY: &str = "# Shop\n\n## Find it\nLook.\n```sh\n# a comment\n```\n\n## Mend it!\nMend.\n";
const TEAM: &[(&str, &str)] = &[
    ("k8s/base/web.yaml", WEB),
    ("k8s/base/kustomization.yaml", "resources:\n- web.yaml\n"),
    ("k8s/prod/kustomization.yaml", "namePrefix: prod-\nresources:\n- ../base\n"),
    ("k8s/z.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n"),
    ("k8s/notes.yaml", "owner: the shop team\n"),
    ("chart/Chart.yaml", "apiVersion: v2\nname: cache\nversion: 1.0.0\n"),
    ("chart/values.yaml", "mode: slow\nsize: 1\n"),
    ("chart/templates/settings.yaml", SETTINGS),
    ("chart/templates/test.yaml", CHART_TEST),
    ("fast.yaml", "mode: fast\n"),
    ("story.md", STORY),
];

/// `spec` begins in line 6.
fn lesson(spec: &str) -> String {
    let steps = if spec.contains("steps:") { "" } else { "\n  steps: [{say: Look.}]" };
    let head = "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: a}\nspec:\n  title: A";
    format!("{head}\n  {spec}{steps}\n")
}

/// The team's folder, with some files changed.
fn open(spec: &str, changed: &[(&str, &str)]) -> Result<Scenario, String> {
    let lesson = lesson(spec);
    let files = TEAM.iter().chain(changed).copied().chain([("a.yaml", lesson.as_str())]);
    bundle(&Folder::in_memory("team", files), "a.yaml").map_err(|error| error.to_string())
}

fn objects(scenario: &Scenario) -> Vec<String> {
    let objects = scenario.spec().manifests.iter().map(|object| {
        let words = ["/kind", "/metadata/namespace", "/metadata/name"];
        let words = words.iter().filter_map(|pointer| object.pointer(pointer)?.as_str());
        words.collect::<Vec<_>>().join(" ")
    });
    objects.collect()
}

#[test]
fn a_folder_gives_its_objects_in_an_order_that_works_and_no_base_twice() {
    let scenario = open("manifests: [k8s]", &[]).unwrap();
    assert_eq!(objects(&scenario), ["Namespace shop", "Deployment prod-web"]);
}

#[test]
fn objects_can_be_left_out() {
    let scenario = open("manifests: [{from: k8s, skip: [Deployment/prod-web]}]", &[]).unwrap();
    assert_eq!(objects(&scenario), ["Namespace shop"]);
}

#[test]
fn a_chart_is_rendered_with_its_values_and_without_its_tests() {
    let entry = "manifests: [{from: chart, namespace: cache, values: [fast.yaml, {size: 3}]}]";
    let scenario = open(entry, &[]).unwrap();

    assert_eq!(objects(&scenario), ["Namespace cache", "ConfigMap cache cache-settings"]);
    assert_eq!(scenario.spec().manifests[1]["data"].to_string(), r#"{"mode":"fast","size":"3"}"#);
}

#[test]
fn the_learner_gets_files_and_folders_but_never_the_lesson() {
    let files = "files: {team: {from: .}, team/story.md: other, /opt/: {from: fast.yaml}}";
    let scenario = open(files, &[]).unwrap();

    assert_eq!(scenario.files()["team/k8s/base/web.yaml"], WEB);
    assert_eq!(scenario.files()["team/story.md"], "other");
    assert_eq!(scenario.files()["/opt/fast.yaml"], "mode: fast\n");
    assert!(!scenario.files().contains_key("team/a.yaml"));

    let at_home = open("files: {from: k8s/base}", &[]).unwrap();
    assert_eq!(Vec::from_iter(at_home.files().keys()), ["kustomization.yaml", "web.yaml"]);
}

#[test]
fn a_file_that_is_no_text_reaches_the_workstation_unchanged() {
    let bytes = b"\x1f\x8b\r\n\0".to_vec();
    let files = [("a.yaml", lesson("files: [data.gz]").into_bytes()), ("data.gz", bytes.clone())];
    let scenario = bundle(&Folder::in_memory("", files), "a.yaml").unwrap();

    let cluster = scenario.boot(1).unwrap();
    assert_eq!(*cluster.workstation().read_file("data.gz").unwrap(), bytes);
}

#[test]
fn a_text_is_a_markdown_file_or_a_section_of_one() {
    let steps = "steps: [{say: story.md#find-it}, {say: {en: {from: story.md#mend-it}}}]";
    let scenario = open(&format!("{steps}\n  debrief: story.md"), &[]).unwrap();

    let spec = scenario.spec();
    assert_eq!(spec.steps[0].say.get(Language::English), "Look.\n```sh\n# a comment\n```\n");
    assert_eq!(spec.steps[1].say.get(Language::English), "Mend.\n");
    assert_eq!(spec.debrief.get(Language::English), STORY);
}

#[test]
fn the_text_stands_alone_and_is_the_same_however_the_files_were_saved() {
    let spec = "manifests: [k8s, chart]\n  files: [k8s]\n  debrief: story.md";
    let scenario = open(spec, &[]).unwrap();
    let alone = load("alone.yaml", &scenario.text).unwrap();
    assert_eq!(format!("{:?}", alone.spec()), format!("{:?}", scenario.spec()));

    let lesson = lesson(spec);
    let on_windows =
        TEAM.iter().copied().chain([("a.yaml", lesson.as_str())]).map(|(path, text)| {
            let text = format!("\u{feff}{}", text.replace('\n', "\r\n"));
            (path, text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>())
        });
    let saved = bundle(&Folder::in_memory("elsewhere", on_windows), "a.yaml").unwrap();
    assert_eq!(saved.text, scenario.text);
}

#[test]
fn a_lesson_that_names_no_file_keeps_its_text() {
    assert_eq!(*open("minutes: 2 # short", &[]).unwrap().text, lesson("minutes: 2 # short"));
}

#[test]
fn what_cannot_be_bundled_is_told_at_its_place() {
    let prod = "k8s/prod/kustomization.yaml";
    let template = "chart/templates/settings.yaml";
    let cases: &[(&str, &[(&str, &str)])] = &[
        ("manifests: [k8s/prd]", &[]),
        ("manifests: [../other]", &[]),
        ("manifests: ['https://example.org/a.yaml']", &[]),
        ("manifests: [{from: k8s, values: fast.yaml}]", &[]),
        ("manifests: [{from: chart, namespce: a}]", &[]),
        ("manifests: [k8s]", &[("k8s/z.yaml", "kind: Pod\nspec: [\n")]),
        ("manifests: [k8s]", &[("k8s/copy.yaml", &WEB.replace("{name: web}", "{name: prod-web}"))]),
        ("manifests: [k8s/prod]", &[(prod, "resources:\n- ../base\n- gone.yaml\n")]),
        ("manifests: [k8s/prod]", &[(prod, "resources:\n- ../../../base\n")]),
        ("manifests: [k8s/prod]", &[("k8s/base/web.yaml", "kind: Pod\n\tspec: 1\n")]),
        ("manifests: [chart]", &[(template, "kind: Pod\nspec: {{ .Values.a.b }}\n")]),
        ("manifests: [{from: chart, release: Big}]", &[]),
        ("files: {a: {from: /etc/passwd}}", &[]),
        ("manifests: [{from: k8s, skip: [Ingress]}]", &[]),
        ("debrief: story.md#end", &[]),
    ];

    let errors = cases.iter().map(|(spec, changed)| open(spec, changed).unwrap_err());
    let alone = load("a.yaml", &lesson("manifests: [k8s]")).unwrap_err().to_string();
    insta::assert_snapshot!(errors.chain([alone]).collect::<Vec<_>>().join("\n"));
}

#[test]
fn lint_names_the_line_of_a_manifest_a_base_and_a_template() {
    let wrong = WEB.replace("image:", "imag:");
    let template = SETTINGS.replace("\ndata:", "\ndat:");
    let changed = [("k8s/base/web.yaml", &*wrong), ("chart/templates/settings.yaml", &*template)];
    let spec = "manifests: [k8s/base/web.yaml, k8s/prod, chart, {apiVersion: v1, kind: Pot}]";

    let findings = lint(&open(spec, &changed).unwrap());
    let of_manifests = findings.iter().filter(|it| it.path.starts_with("spec.manifests"));
    let places: Vec<_> = of_manifests.map(|it| format!("{}:{}", it.file, it.line)).collect();
    let base = "team/k8s/base/web.yaml:11";
    assert_eq!(places, ["team/a.yaml:6", "team/chart/templates/settings.yaml:5", base]);
}

#[test]
fn a_picture_beside_the_story_is_put_into_it_and_any_other_stays_as_written() {
    let large = "x".repeat((1 << 20) + 1);
    let others = "![](gone.png) ![](../../out.png) ![](large.png) ![](https://example.org/a.png)\n\
        ```\n![](../map.svg)\n```\n";
    let story = format!("![The shop](../map.svg \"title\") {others}");
    let files =
        [("text/one.md", story.as_str()), ("map.svg", "<svg/>"), ("text/large.png", &large)];

    let scenario = open("steps: [{say: text/one.md}, {say: '![](map.svg)'}]", &files).unwrap();

    let said = |step: usize| scenario.spec().steps[step].say.get(Language::English);
    let address = "data:image/svg+xml;base64,PHN2Zy8+";
    assert_eq!(said(0), format!("![The shop]({address}) {others}"));
    assert_eq!(said(1), format!("![map.svg]({address})"));
}
