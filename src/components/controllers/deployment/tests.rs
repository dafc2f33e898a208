//! Runs whole rollouts without an API server: the steps are applied to the ReplicaSets at once.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_model::Meta;
use podlab_model::apps::{
    Deployment, DeploymentSpec, DeploymentStrategy, ReplicaSet, ReplicaSetStatus,
};
use podlab_model::core::{Container, PodSpec, PodTemplateSpec};

use super::decision::decide;
use super::replica_sets::{View, replicas};
use super::step::Step;
use super::{annotations, revision, scaling};

fn template(image: &str) -> PodTemplateSpec {
    let container = Container { image: Some(image.into()), ..Container::default() };
    PodTemplateSpec {
        metadata: None,
        spec: Some(PodSpec { containers: vec![container], ..PodSpec::default() }),
    }
}

/// A Deployment with its ReplicaSets, and a log of their sizes.
struct World {
    deployment: Deployment,
    sets: Vec<Arc<ReplicaSet>>,
    log: Vec<String>,
}

impl World {
    /// A complete rollout of `image`.
    fn complete(replicas: i32, image: &str) -> Self {
        let spec = DeploymentSpec {
            replicas: Some(replicas),
            template: template(image),
            ..DeploymentSpec::default()
        };
        let mut deployment = Deployment { spec: Some(spec.into()), ..Deployment::default() };
        deployment.metadata.name = Some("web".into());
        let mut world = Self { deployment, sets: Vec::new(), log: Vec::new() };
        world.settle();
        world.log.clear();
        world
    }

    fn view(&self) -> View {
        View::new(Arc::new(self.deployment.clone()), self.sets.clone(), SimTime::ZERO)
    }

    fn decide(&self) -> Vec<Step> {
        let old_pods = self.view().old.iter().any(|rs| super::replica_sets::actual(rs) > 0);
        decide(&self.view(), old_pods).steps
    }

    /// Executes steps until none is left. Returns whether any ReplicaSet was created or scaled.
    fn scale(&mut self) -> bool {
        let mut moved = false;
        for _ in 0..20 {
            let steps = self.decide();
            if steps.is_empty() {
                break;
            }
            for step in steps {
                moved |= self.apply(step);
            }
        }
        moved
    }

    fn apply(&mut self, step: Step) -> bool {
        match step {
            Step::Create(mut rs) => {
                let number = self.sets.len() as u64 + 1;
                rs.metadata.uid = Some(format!("uid-{number}"));
                rs.metadata.creation_timestamp =
                    Some(podlab_model::time::time(SimTime::from_secs(number)));
                self.log.push(format!("U 0→{}", replicas(&rs)));
                self.deployment = revision::after_creation(&self.view(), &rs)
                    .unwrap_or_else(|| self.deployment.clone());
                self.sets.push(Arc::new(*rs));
                true
            }
            Step::Scale { uid, to } => {
                let deployment = self.deployment.clone();
                let Some(rs) = self.sets.iter_mut().find(|rs| rs.metadata.uid() == uid) else {
                    return false;
                };
                let before = replicas(rs);
                let rs = Arc::make_mut(rs);
                annotations::set_sizes(&deployment, rs);
                rs.spec_mut().replicas = Some(to);
                self.log.push(format!("{} {before}→{to}", if to > before { "U" } else { "D" }));
                true
            }
            Step::Update(new) => {
                let place = self.sets.iter_mut().find(|rs| rs.metadata.uid() == new.metadata.uid());
                *place.unwrap() = new;
                false
            }
            Step::Write(deployment) => {
                self.deployment = Arc::unwrap_or_clone(deployment);
                false
            }
            Step::Delete(gone) => {
                self.sets.retain(|rs| rs.metadata.uid() != gone.metadata.uid());
                false
            }
        }
    }

    /// Every ReplicaSet gets its Pods; those with the image `broken` never become available.
    fn pods_follow(&mut self, broken: &str) {
        for rs in &mut self.sets {
            let rs = Arc::make_mut(rs);
            let size = replicas(rs);
            let image = rs
                .spec
                .as_ref()
                .and_then(|spec| spec.template.clone()?.spec?.containers[0].image.clone());
            let available = if image.as_deref() == Some(broken) { 0 } else { size };
            rs.status = Some(ReplicaSetStatus {
                replicas: size,
                ready_replicas: Some(available),
                available_replicas: Some(available),
                ..ReplicaSetStatus::default()
            });
        }
    }

    /// Continues until no ReplicaSet changes its size.
    fn settle(&mut self) {
        while self.scale() {
            self.pods_follow("");
        }
    }

    fn set_image(&mut self, image: &str) {
        self.deployment.spec_mut().template = template(image);
    }
}

fn rollout(replicas: i32) -> String {
    let mut world = World::complete(replicas, "a");
    world.set_image("b");
    world.settle();
    world.log.join(", ")
}

#[test]
fn a_rolling_update_takes_the_steps_of_the_real_controller() {
    assert_eq!(rollout(1), "U 0→1, D 1→0");
    assert_eq!(rollout(2), "U 0→1, D 2→1, U 1→2, D 1→0");
    assert_eq!(rollout(3), "U 0→1, D 3→2, U 1→2, D 2→1, U 2→3, D 1→0");
    assert_eq!(rollout(4), "U 0→1, D 4→3, U 1→2, D 3→1, U 2→4, D 1→0");
    assert_eq!(rollout(10), "U 0→3, D 10→8, U 3→5, D 8→3, U 5→10, D 3→0");
}

#[test]
fn a_rollout_with_a_broken_image_stops_at_the_surge_and_is_scaled_down_first() {
    let mut world = World::complete(4, "a");
    world.set_image("b");
    while world.scale() {
        world.pods_follow("b");
    }
    assert_eq!(world.log.join(", "), "U 0→1, D 4→3, U 1→2");
    world.log.clear();
    world.set_image("c");
    world.scale();
    assert_eq!(world.log.join(", "), "U 0→0, D 2→0, U 0→2");
}

#[test]
fn recreate_waits_for_the_last_old_pod() {
    let mut world = World::complete(3, "a");
    let strategy =
        DeploymentStrategy { type_: Some("Recreate".into()), ..DeploymentStrategy::default() };
    world.deployment.spec_mut().strategy = Some(strategy);
    world.set_image("b");
    world.scale();
    assert_eq!(world.log.join(", "), "D 3→0");
    world.settle();
    world.pods_follow("");
    world.settle();
    assert_eq!(world.log.join(", "), "D 3→0, U 0→3");
}

#[test]
fn a_rollout_scaled_half_way_keeps_its_proportions() {
    let mut world = World::complete(10, "a");
    world.set_image("b");
    world.scale();
    world.pods_follow("b");
    world.log.clear();
    world.deployment.spec_mut().replicas = Some(20);
    assert!(scaling::is_scaling_event(&world.view()));
    world.scale();
    assert_eq!(world.log[..2].join(", "), "U 8→15, U 5→10");
}

#[test]
fn a_rollback_gets_a_new_revision_and_records_the_old_one() {
    let mut world = World::complete(1, "a");
    world.set_image("b");
    world.settle();
    world.set_image("a");
    world.settle();
    let revisions: Vec<_> = world
        .sets
        .iter()
        .map(|rs| {
            (
                annotations::revision(rs),
                rs.metadata.annotation(annotations::REVISION_HISTORY).map(str::to_owned),
            )
        })
        .collect();
    assert_eq!(revisions, [(3, Some("1".to_owned())), (2, None)]);
    assert_eq!(world.deployment.metadata.annotation(annotations::REVISION), Some("3"));
}

#[test]
fn a_paused_deployment_scales_but_does_not_roll() {
    let mut world = World::complete(2, "a");
    world.deployment.spec_mut().paused = Some(true);
    world.deployment.spec_mut().replicas = Some(3);
    world.set_image("b");
    world.scale();
    assert_eq!(world.log.join(", "), "U 2→3");
}
