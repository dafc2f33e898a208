//! Lends the state of a worker to the parts that do its work.
//!
//! A part gets only the fields that it needs, and never calls the worker. It returns what has
//! happened, and the worker decides what follows.

use podlab_machine::Machine;

use crate::container::config::ConfigBuilder;
use crate::container::kill::Killer;
use crate::container::launcher::Launcher;
use crate::image::pull::ImagePuller;
use crate::pod::actions::PodActions;
use crate::pod::grace::GracePeriod;
use crate::pod::sandbox::Sandboxes;
use crate::pod::timers::Timers;
use crate::pod::worker::{PodWorker, Stage};
use crate::probe::prober::Prober;
use crate::resources::resize::Resizer;
use crate::status::manager::StatusManager;
use crate::volume::manager::VolumeManager;

impl PodWorker {
    pub(crate) fn timers(&mut self) -> Timers<'_> {
        Timers {
            number: self.number,
            retry_after: &mut self.retry_after,
            sync_at: &mut self.sync_at,
            step_at: &mut self.step_at,
            refresh_at: &mut self.refresh_at,
        }
    }

    pub(crate) fn sandboxes(&mut self) -> Sandboxes<'_> {
        Sandboxes {
            number: self.number,
            pod: &self.pod,
            current: &mut self.sandbox,
            stopped: &mut self.old_sandboxes,
            last_ip: &mut self.last_ip,
        }
    }

    pub(crate) fn grace_period(&mut self) -> GracePeriod<'_> {
        GracePeriod {
            number: self.number,
            pod: &self.pod,
            termination: self.termination.as_ref(),
            is_terminating: self.stage == Stage::Terminating,
            current: &mut self.grace,
            kill_timeout_at: &mut self.kill_timeout_at,
        }
    }

    pub(crate) fn launcher(&mut self, slot: usize) -> Launcher<'_> {
        Launcher { number: self.number, pod: &self.pod, slot: &mut self.slots[slot] }
    }

    pub(crate) fn killer(&mut self) -> Killer<'_> {
        Killer {
            number: self.number,
            pod: &self.pod,
            slots: &mut self.slots,
            sandbox: self.sandbox,
            is_terminating: self.stage != Stage::Sync,
        }
    }

    pub(crate) fn prober(&mut self, slot: usize) -> Prober<'_> {
        Prober {
            number: self.number,
            pod: &self.pod,
            index: slot,
            slot: &mut self.slots[slot],
            sandbox: self.sandbox,
            pod_ip: self.last_ip,
            reported: &self.report.status,
            is_terminating: self.stage != Stage::Sync,
        }
    }

    pub(crate) fn puller(&mut self, slot: usize) -> ImagePuller<'_> {
        ImagePuller {
            number: self.number,
            pod: &self.pod,
            slot: &mut self.slots[slot],
            volumes: &mut self.volumes,
        }
    }

    pub(crate) fn volume_manager(&mut self) -> VolumeManager<'_> {
        VolumeManager { number: self.number, pod: &self.pod, volumes: &mut self.volumes }
    }

    pub(crate) fn config_builder(&mut self) -> ConfigBuilder<'_> {
        ConfigBuilder {
            number: self.number,
            pod: &self.pod,
            pod_ip: self.last_ip,
            slots: &self.slots,
            volumes: &mut self.volumes,
        }
    }

    pub(crate) fn actions<'a>(&'a self, machine: &'a Machine) -> PodActions<'a> {
        let sandbox = self.sandbox.map(|sandbox| sandbox.id);
        PodActions { pod: &self.pod, slots: &self.slots, sandbox, machine }
    }

    pub(crate) fn status_manager(&mut self) -> StatusManager<'_> {
        StatusManager {
            number: self.number,
            api_pod: self.source.api_pod(&self.pod),
            is_gone: self.is_gone,
            report: &mut self.report,
        }
    }

    pub(crate) fn resizer(&mut self) -> Resizer<'_> {
        Resizer {
            number: self.number,
            pod: &mut self.pod,
            state: &mut self.resize,
            slots: &mut self.slots,
        }
    }
}
