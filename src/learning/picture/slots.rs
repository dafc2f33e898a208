//! Keeps each Pod in its place in a cell while its neighbours come and go.

use podlab_engine::{FastMap, Sort};
use podlab_model::ObjectKey;

use crate::Picture;
use crate::pod::PodCard;

/// A cell with more empty slots than this closes up.
const HOLES_MAX: usize = 2;

/// The slots of the last picture. A face keeps one of these for each pane.
#[derive(Default)]
pub struct Slots(FastMap<ObjectKey, usize>);

impl Slots {
    /// Gives each Pod the slot that it had, and a new one the first that is free.
    pub fn keep(&mut self, picture: &mut Picture) {
        let groups = picture.bands.iter_mut().flat_map(|band| &mut band.groups);
        let mut now = FastMap::default();

        for workload in groups.flat_map(|group| &mut group.workloads) {
            let mut pods: Vec<&mut PodCard> =
                workload.pods.iter_mut().filter(|pod| pod.lane.is_some()).collect();
            pods.stable_sort_by_key(|pod| (pod.lane, pod.set));
            for cell in pods.chunk_by_mut(|a, b| (a.lane, a.set) == (b.lane, b.set)) {
                self.seat(cell);
                now.extend(cell.iter().map(|pod| (pod.id.0.clone(), pod.slot)));
            }
        }
        self.0 = now;
    }

    fn seat(&self, cell: &mut [&mut PodCard]) {
        let had = |pod: &PodCard| self.0.get(&pod.id.0).copied();
        cell.stable_sort_by_key(|pod| had(pod).unwrap_or(usize::MAX));
        let end = cell.len() + HOLES_MAX;
        let closes_up = cell.iter().any(|pod| had(pod).is_some_and(|slot| slot >= end));

        let mut is_taken = vec![false; end];
        for pod in cell {
            let kept = had(pod).filter(|slot| !closes_up && !is_taken[*slot]);
            let free = || is_taken.iter().position(|it| !it).expect("there are slots to spare");
            pod.slot = kept.unwrap_or_else(free);
            is_taken[pod.slot] = true;
        }
    }
}
