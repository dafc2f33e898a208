//! Which cluster of a session the learner is at. Only an exam with hosts has more than one.

use podlab_cluster::Cluster;
use podlab_engine::SimTime;

use super::releases::ReleaseHistory;
use super::session::Session;
use super::usage::UsageHistory;

impl Session {
    /// The cluster at the viewed instant. In an exam with hosts, it is that of the host on which
    /// the learner is, and has a clock of its own.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        self.lesson().front(self.own_cluster())
    }

    /// The scenario's own cluster at the viewed instant, which in an exam with hosts is the base.
    #[must_use]
    pub fn own_cluster(&self) -> &Cluster {
        self.past.as_ref().map_or(&self.cluster, |past| &past.cluster)
    }

    /// [`Session::cluster`] at the present instant.
    pub(super) fn front(&self) -> &Cluster {
        self.lesson.front(&self.cluster)
    }

    pub(super) fn front_mut(&mut self) -> &mut Cluster {
        self.lesson.front_mut(&mut self.cluster)
    }

    pub(super) fn next_at(&self) -> Option<SimTime> {
        self.lesson.next_at(&self.cluster)
    }

    /// [`Session::arrived_at`] on the clock of [`Session::cluster`].
    #[must_use]
    pub fn cluster_arrived_at(&self) -> SimTime {
        self.lesson().visited_host().map_or(self.arrived_at(), |host| host.lesson().arrived_at())
    }

    pub(super) fn sample(&mut self) {
        let host = self.lesson.visited_step();
        if std::mem::replace(&mut self.sampled_host, host) != host {
            self.forget_samples();
        }

        let cluster = self.lesson.front(&self.cluster);
        self.usage.sample(cluster);
        self.releases.sample(cluster);
    }

    pub(super) fn forget_samples(&mut self) {
        self.usage = UsageHistory::default();
        self.releases = ReleaseHistory::default();
    }
}
