//! What folds in a picture of many services, and what does not.

use ratatui::layout::Size;

use podlab_app::locale::Locale;
use podlab_app::topology_item::TopologyItem;
use podlab_engine::Seed;
use podlab_model::{Kind, ObjectKey};
use podlab_picture::{Options, Picture};
use podlab_scenario::Language;
use podlab_scenario::run::Run;
use podlab_test_macros::slow;

use super::sizes::overlap;
use super::{LARGE, PLAIN, SMALL, cluster, look, painted, play, seen};
use crate::capture::picture::text;
use crate::matrix::{Density, Drawing};

fn name(number: u64) -> String {
    let stem = ["ad", "checkout", "recommendationservice"][number as usize % 3];
    format!("{stem}-{number:02}")
}

fn application(services: u64) -> Run {
    let mut run = cluster("cluster: {nodes: [{name: node, count: 3}]}", &[]);
    for number in 0..services {
        let (name, replicas) = (name(number), 1 + number % 2);
        let create =
            format!("kubectl create deploy {name} --image=podlab/web:1 --replicas={replicas}");
        play(&mut run, &[&create, &format!("kubectl expose deploy {name} --port=8080")]);
    }
    play(&mut run, &["wait 20s"]);
    run
}

#[slow]
#[test]
fn eleven_services_keep_their_whole_names_and_the_broken_one_has_a_card() {
    let mut run = application(11);
    for size in [LARGE, SMALL] {
        let shown = seen(&run, &Options::default(), size);
        assert!((0..11).all(|number| shown.contains(&name(number))), "{shown}");
    }

    play(&mut run, &["kubectl set image deploy ad-06 web=nginx:none", "wait 20s"]);
    insta::assert_snapshot!("one-of-many-fails", seen(&run, &Options::default(), LARGE));
}

#[slow]
#[test]
fn nothing_is_only_counted_while_a_row_is_free() {
    let mut run = application(25);
    play(&mut run, &["kubectl set image deploy ad-06 web=nginx:none", "wait 9s"]);
    let locale = Locale::new(Language::English);
    let look = look(&run, PLAIN, &locale);

    for seed in 0..200 {
        let mut random = Seed(seed).stream("folding");
        let subject = ObjectKey::new(Kind::Deployment, "default", name(random.below(50)).as_str());
        let mut picture =
            Picture::of(run.cluster(), &Options { subject: vec![subject], ..Options::default() });
        let share = 1 + random.below(4);
        picture.bands[0].groups.retain(|_| random.below(4) < share);

        let size = Size::new(30 + random.below(130) as u16, 5 + random.below(35) as u16);
        let drawing = Drawing::fit(&picture, &look, size, Density::Airy);
        let context = format!("seed {seed}\n{}", text(&painted(&drawing, PLAIN, size)));
        assert_eq!(overlap(&drawing, size.width), None, "{context}");

        let is_drawn = |key: &ObjectKey| drawing.area_of(&TopologyItem::Pod(key.clone())).is_some();
        let counted = Vec::from_iter(picture.workloads().filter(|it| !is_drawn(&it.id)));
        let is_used = |y| drawing.sheet.texts.iter().any(|(at, _)| at.y == y);
        assert!(counted.is_empty() || (0..drawing.window).all(is_used), "{context}");
        assert!(counted.iter().all(|workload| !workload.is_subject), "{context}");
    }
}
