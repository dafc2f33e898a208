//! Monitoring calls: the files of a Prometheus container, and servers' response
//! counters.

use std::collections::BTreeMap;

use podlab_engine::SimTime;

use super::Machine;
use crate::cri::ContainerId;
use crate::fs::view::NodeRef;
use crate::guest::Service;

impl Machine {
    fn service(&self, id: ContainerId) -> Option<&dyn Service> {
        self.main_process(id)?.body.service()
    }

    /// Responses sent per HTTP status; `None` if there are none.
    #[must_use]
    pub fn response_counts(&self, id: ContainerId) -> Option<&BTreeMap<u16, u64>> {
        self.service(id)
            .map(Service::responses_by_status)
            .filter(|response_counts| !response_counts.is_empty())
    }

    /// How often the main process was signalled to reload its configuration.
    #[must_use]
    pub fn sighup_count(&self, id: ContainerId) -> u32 {
        self.service(id).map_or(0, Service::sighup_count)
    }

    /// The path and text of each file that matches `pattern`; only its last component may contain a
    /// `*`.
    pub fn read_matching_files(
        &mut self,
        now: SimTime,
        id: ContainerId,
        pattern: &str,
    ) -> Vec<(String, String)> {
        let (folder, last) = pattern.rsplit_once('/').unwrap_or(("", pattern));
        let names = match last.split_once('*') {
            Some((start, end)) => {
                let mut names = self.file_names(now, id, folder);
                // A ConfigMap volume keeps its versions in entries that begin with `..`.
                names.retain(|name| {
                    name.starts_with(start) && name.ends_with(end) && !name.starts_with("..")
                });
                names
            }
            None => vec![last.to_owned()],
        };

        let mut texts = Vec::new();
        for name in names {
            let path = format!("{folder}/{name}");
            if let Ok(bytes) = self.read_file(now, id, &path) {
                texts.push((path, String::from_utf8_lossy(&bytes).into_owned()));
            }
        }
        texts
    }

    /// Empty if the container has no such folder.
    fn file_names(&mut self, now: SimTime, id: ContainerId, folder: &str) -> Vec<String> {
        let mut names = Vec::new();
        self.with_view(now, id, |view| {
            if let Ok(NodeRef::Directory(found)) = view.find(folder) {
                names.extend(found.iter().map(|(name, _)| name.to_string()));
            }
        });
        names
    }
}
