//! Tests of the picture, from a cluster to its cells. They cover `podlab-picture` too.

mod access;
mod data;
mod details;
mod folding;
mod lessons;
mod network;
mod sizes;
mod truth;

use ratatui::buffer::Buffer;
use ratatui::layout::{Rect, Size};

use podlab_app::locale::Locale;
use podlab_app::picture::look::{Look, Vocabulary};
use podlab_app::state::preferences::Motion;
use podlab_app::symbols::Glyphs;
use podlab_picture::{Options, Picture, Show};
use podlab_scenario::run::Run;
use podlab_scenario::{Language, catalog};

use super::{Density, Drawing};
use crate::capture::picture::text;
use crate::theme::{Colours, Theme};

/// The pane beside a story on a terminal of 120×36, and on one of 80×24, with a shell below.
const LARGE: Size = Size::new(80, 22);
const SMALL: Size = Size::new(51, 13);
/// The same beside a task of several lines.
const LOW: Size = Size::new(51, 11);

const PLAIN: Theme = Theme { colours: Colours::None, glyphs: Glyphs::Unicode };
const TINTED: Theme = Theme { colours: Colours::True, glyphs: Glyphs::Unicode };
const ASCII: Theme = Theme { colours: Colours::None, glyphs: Glyphs::Ascii };

fn lesson(name: &str, commands: &[&str]) -> Run {
    let mut run = Run::open(catalog::find(name).unwrap().unwrap(), 1).unwrap();
    play(&mut run, commands);
    run
}

/// `spec` is the inside of a scenario's `spec`, in the flow style of YAML.
fn cluster(spec: &str, commands: &[&str]) -> Run {
    let text = format!(
        "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {{name: a}}\n\
         spec: {{title: A, summary: A, steps: [{{say: Look.}}], {spec}}}"
    );
    let mut run = Run::open(podlab_scenario::load("a.yaml", &text).unwrap().into(), 1).unwrap();
    play(&mut run, commands);
    run
}

fn two_nodes(commands: &[&str]) -> Run {
    cluster("cluster: {nodes: [{name: node, count: 2}]}", commands)
}

/// The command that applies a manifest in the flow style. The comment keeps it from being read as
/// JSON.
fn apply(manifest: &str) -> String {
    format!("(echo '#'; echo '{}') | kubectl apply -f -", manifest.replace('\n', " "))
}

/// Checks which words the large pane has, and which it lacks.
#[track_caller]
fn assert_seen(run: &Run, options: &Options, present: &[&str], absent: &[&str]) {
    let shown = seen(run, options, LARGE);
    for words in present {
        assert!(shown.contains(words), "lacks {words:?}\n{shown}");
    }
    for words in absent {
        assert!(!shown.contains(words), "has {words:?}\n{shown}");
    }
}

fn play(run: &mut Run, commands: &[&str]) {
    let lines: Vec<String> = commands.iter().map(|&line| line.to_owned()).collect();
    run.run_all(&lines).unwrap();
}

fn showing(show: Show) -> Options {
    Options { show, ..Options::default() }
}

fn look<'a>(run: &Run, theme: Theme, locale: &'a Locale) -> Look<'a> {
    let zero = run.lesson().arrived_at();
    Look {
        symbols: theme.symbols(),
        locale,
        vocabulary: Vocabulary::of(run.scenario()),
        motion: Motion::Reduced,
        zero,
        chosen: None,
        changes: Vec::new(),
        countdowns: Vec::new(),
        has_headline: true,
        problem: None,
    }
}

fn painted(drawing: &Drawing, theme: Theme, size: Size) -> Buffer {
    let area = Rect::new(0, 0, size.width, size.height);
    let mut buffer = Buffer::empty(area);
    drawing.paint(theme, None, 0, area, &mut buffer);
    buffer
}

fn seen_in(theme: Theme, run: &Run, options: &Options, size: Size) -> String {
    let picture = Picture::of(run.cluster(), options);
    let locale = Locale::new(Language::English);
    let drawing = Drawing::fit(&picture, &look(run, theme, &locale), size, Density::Airy);
    text(&painted(&drawing, theme, size))
}

fn seen(run: &Run, options: &Options, size: Size) -> String {
    seen_in(PLAIN, run, options, size)
}

/// The picture in each of the panes that lessons have.
fn in_all_panes(run: &Run, options: &Options) -> String {
    [LARGE, SMALL, LOW].map(|size| format!("== {size}\n{}", seen(run, options, size))).concat()
}

fn read(run: &Run, options: &Options, language: Language) -> String {
    let picture = Picture::of(run.cluster(), options);
    podlab_app::picture::reading::paragraphs(&picture, &look(run, PLAIN, &Locale::new(language)))
        .join("\n")
}

/// Twelve nodes and forty workloads in three namespaces, with one node down and one Pod crashing.
fn crowded() -> Run {
    let text = "
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: crowded}
spec:
  title: Crowded
  summary: Crowded
  cluster:
    controlPlanes: 1
    nodes: [{name: node, count: 12}]
    addons: [coredns]
  steps: [{say: Look.}]
";
    let mut run =
        Run::open(podlab_scenario::load("crowded.yaml", text).unwrap().into(), 1).unwrap();

    let mut commands = Vec::new();
    for (namespace, count) in [("shop", 14), ("tools", 12), ("work", 12)] {
        commands.push(format!("kubectl create namespace {namespace}"));
        for number in 1..=count {
            let replicas = 1 + number % 2;
            commands.push(format!(
                "kubectl create deployment app-{number} -n {namespace} --image=podlab/idle:1 --replicas={replicas}"
            ));
        }
    }
    run.run_all(&commands).unwrap();
    play(
        &mut run,
        &[
            "kubectl create deployment web -n shop --image=podlab/web:1 --replicas=14",
            "kubectl set resources deployment web -n shop --requests=cpu=900m",
            "kubectl expose deployment web -n shop --port=80 --target-port=8080",
            "kubectl create deployment search -n shop --image=busybox:1.36 -- false",
            "kubectl create quota shop -n shop --hard=pods=50",
            "wait 20s",
            "fault NodeDown node-7",
            "wait 55s",
        ],
    );
    run
}
