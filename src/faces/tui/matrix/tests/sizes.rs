//! Draws clusters that were changed at random, at random sizes and in every theme and language.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect, Size};

use podlab_app::locale::Locale;
use podlab_app::symbols::Glyphs;
use podlab_engine::{Seed, Stream};
use podlab_picture::{Options, Picture, Show};
use podlab_scenario::Language;
use podlab_scenario::run::Run;
use podlab_test_macros::slow;

use super::{ASCII, PLAIN, TINTED, lesson, look, painted, play};
use crate::capture::picture::text;
use crate::matrix::{Density, Drawing};
use crate::theme::{Colours, Theme};

const LESSONS: [&str; 15] = [
    "forbidden",
    "dns-outage",
    "who-may-what",
    "service",
    "statefulset",
    "quota",
    "new-door",
    "disk-elsewhere",
    "ha-masters",
    "lock-the-network",
    "sidecar",
    "hpa",
    "taints",
    "tls",
    "greedy-agent",
];
const THEMES: [Theme; 4] =
    [PLAIN, ASCII, TINTED, Theme { colours: Colours::Sixteen, glyphs: Glyphs::Unicode }];

fn one_of<'a, T>(random: &mut Stream, all: &'a [T]) -> &'a T {
    &all[random.below(all.len() as u64) as usize]
}

fn change(random: &mut Stream, run: &Run) -> String {
    let name = one_of(random, &["web", "shop", "a", "a-workload-with-a-name-that-fits-nowhere"]);
    let image = one_of(random, &["podlab/web:1", "nginx:none", "busybox:1.36"]);
    let node = &one_of(random, run.cluster().nodes()).name;
    let count = random.below(9);
    match random.below(16) {
        0 | 1 => format!("kubectl create deployment {name} --image={image} --replicas={count}"),
        2 => {
            format!("kubectl expose deployment {name} --name=s{count} --port=80 --target-port=8080")
        }
        3 => format!("kubectl create service nodeport {name} --tcp=80:80"),
        4 => format!("kubectl set resources deployment {name} --requests=cpu={count}"),
        5 => format!("kubectl create quota q{count} --hard=pods={count},services=3"),
        6 => format!("kubectl create ingress {name} --rule=/a={name}:80 --rule=/b=s{count}:80"),
        7 => format!("kubectl create job j{count} --image={image}"),
        8 => "kubectl delete pod --all --wait=false".to_owned(),
        9 => "kubectl rollout restart deployment".to_owned(),
        10 => format!("fault NodeDown {node}"),
        11 => format!("kubectl create rolebinding b{count} --role={name} --user={name} --group=g"),
        12 => format!("kubectl create role {name} --verb=get,list,watch --resource=pods,services"),
        13 => format!("kubectl get secrets --as={name}"),
        14 => format!(
            r#"echo '{{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{{"name":"{name}"}},"spec":{{"podSelector":{{}},"policyTypes":["Ingress","Egress"]}}}}' | kubectl apply -f -"#
        ),
        _ => format!("kubectl cordon {node}"),
    }
}

fn options(random: &mut Stream, run: &Run) -> Options {
    let whole = Picture::of(run.cluster(), &Options::default());
    let keys = whole.workloads().map(|it| &it.id).chain(whole.bands.iter().map(|band| &band.id));
    let keys: Vec<_> = keys.map(|id| id.0.clone()).collect();
    let mut some = || keys.iter().filter(|_| random.below(8) == 0).cloned().collect();
    let (subject, veil) = (some(), some());

    let mut flag = || random.below(3) == 0;
    let show = Show {
        ports: flag(),
        labels: flag(),
        meters: flag(),
        zones: flag(),
        taints: flag(),
        control_plane: flag(),
        ruler: flag(),
        dns: flag(),
        access: flag(),
        uses: flag(),
        calls: flag(),
        overview: flag(),
    };
    Options { subject, show, veil, symptoms_only: flag(), ..Options::default() }
}

/// No text covers another or sticks out of a card, and no card covers another.
pub(super) fn overlap(drawing: &Drawing, width: u16) -> Option<String> {
    let sheet = &drawing.sheet;
    let texts = sheet.texts.iter().map(|(at, phrase)| Rect::new(at.x, at.y, phrase.width(), 1));
    let texts: Vec<Rect> = texts.collect();
    let cards = sheet.fills.iter().filter(|(_, tint)| tint.is_card()).map(|(area, _)| *area);
    let cards: Vec<Rect> = cards.collect();

    for (kind, areas) in [("texts", &texts), ("cards", &cards)] {
        for (index, one) in areas.iter().enumerate() {
            if let Some(other) = areas[..index].iter().find(|other| other.intersects(*one)) {
                return Some(format!("the {kind} at {one} and {other} overlap"));
            }
        }
    }
    texts.iter().find_map(|text| {
        let is_astride = |card: &Rect| card.intersects(*text) && card.intersection(*text) != *text;
        let is_outside = text.right() > width || text.y >= sheet.height;
        (is_outside || cards.iter().any(is_astride))
            .then(|| format!("the text at {text} sticks out"))
    })
}

fn check(random: &mut Stream, run: &Run, locales: &[Locale]) {
    let picture = Picture::of(run.cluster(), &options(random, run));
    let sentences = podlab_app::picture::reading::paragraphs(
        &picture,
        &look(run, PLAIN, one_of(random, locales)),
    );
    assert!(!sentences.concat().contains("picture-"), "{sentences:?}");

    for _ in 0..6 {
        let size = Size::new(random.below(150) as u16, random.below(50) as u16);
        let (theme, locale) = (*one_of(random, &THEMES), one_of(random, locales));
        let drawing = Drawing::fit(&picture, &look(run, theme, locale), size, Density::Airy);

        let shown = text(&painted(&drawing, theme, size));
        let context = format!("{} at {size}\n{shown}", run.scenario().name());
        assert_eq!(overlap(&drawing, size.width), None, "{context}");
        assert!(
            theme != ASCII || locale.language() != Language::English || shown.is_ascii(),
            "{context}"
        );

        // Whatever is selected comes into view, and nothing is painted around the pane.
        let items: Vec<_> = drawing.places().iter().filter_map(|place| place.item()).collect();
        let selected = (!items.is_empty()).then(|| *one_of(random, &items));
        let pane = Rect::new(2, 2, size.width, size.height);
        let mut buffer = Buffer::empty(Rect::new(0, 0, size.width + 4, size.height + 4));
        let places = drawing.paint(theme, selected, drawing.top_for(selected), pane, &mut buffer);

        let is_seen = places.iter().any(|place| place.item() == selected);
        assert!(is_seen || selected.is_none() || size.height < 6, "{selected:?} in {context}");
        let is_blank = |at: Position| buffer[at] == ratatui::buffer::Cell::EMPTY;
        assert!(
            buffer.area.positions().filter(|at| !pane.contains(*at)).all(is_blank),
            "{context}"
        );
    }
}

#[slow]
#[test]
fn any_cluster_is_drawn_at_any_size_without_overlap() {
    let locales = Language::ALL.map(Locale::new);
    let rounds = if option_env!("PODLAB_SWEEPS").is_some() { 4 } else { 1 };

    for (seed, name) in (1..).zip(LESSONS.repeat(rounds)) {
        let mut random = Seed(seed).stream("picture");
        let mut run = lesson(name, &[]);
        for _ in 0..10 {
            check(&mut random, &run, &locales);
            let command = change(&mut random, &run);
            play(&mut run, &[&command, &format!("wait {}ms", random.below(5_000))]);
        }
    }
}
