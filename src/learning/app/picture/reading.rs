//! Reads the picture out in short sentences, in the order in which it is drawn.

use podlab_picture::access::{Holder, Subject};
use podlab_picture::band::Band;
use podlab_picture::claim::Claim;
use podlab_picture::client::Client;
use podlab_picture::control_plane::{ControlPlane, PARTS};
use podlab_picture::entrance::{Acceptance, Entrance};
use podlab_picture::lane::{Lane, LaneUnit};
use podlab_picture::pod::PodCard;
use podlab_picture::quota::Quota;
use podlab_picture::service::{LinkState, Service};
use podlab_picture::workload::Workload;
use podlab_picture::{Id, Mark, Picture};

use super::ink::Ink;
use super::look::Look;
use super::phrase::Phrase;
use super::{access, control_plane, echo, gates, headline, lanes, requests, words, workload};

/// A paragraph for each row. It has no marks, since a screen reader would name them.
pub fn paragraphs(picture: &Picture, look: &Look<'_>) -> Vec<String> {
    let mut reader = Reader { picture, look, paragraphs: Vec::new() };

    picture.control_plane.iter().for_each(|plane| reader.control_plane(plane));
    reader.begin();
    picture.lanes.iter().for_each(|lane| reader.lane(lane));
    picture.stray_clients.iter().for_each(|client| reader.client(client));
    picture.bands.iter().for_each(|band| reader.band(band));
    for volume in &picture.volumes {
        reader.begin();
        reader.tell(&title(&volume.id), [volume.phase.clone(), look.reclaim(volume)]);
    }
    picture.access.holders.iter().for_each(|holder| reader.holder(holder));
    reader.more("picture-more", picture.access.more);

    reader.paragraphs.push(headline::of(picture, look).to_string());
    reader.paragraphs.retain(|paragraph| !paragraph.is_empty());
    reader.paragraphs.iter().map(|paragraph| paragraph.trim().to_owned()).collect()
}

struct Reader<'a> {
    picture: &'a Picture,
    look: &'a Look<'a>,
    paragraphs: Vec<String>,
}

fn title(id: &Id) -> String {
    format!("{} {}", id.kind.name(), id.name)
}

impl Reader<'_> {
    fn begin(&mut self) {
        self.paragraphs.push(String::new());
    }

    /// Adds `Pod web: Running, on node-1.` to the last paragraph.
    fn tell(&mut self, what: &str, facts: impl IntoIterator<Item = String>) {
        let facts: Vec<String> = facts.into_iter().filter(|fact| !fact.is_empty()).collect();
        let text = if facts.is_empty() { "picture-read-name" } else { "picture-read-facts" };
        let sentence = self.look.with(
            text,
            &[("what", what), ("facts", &facts.join(&self.look.word("picture-read-separator")))],
        );
        let paragraph = self.paragraphs.last_mut().expect("a paragraph has begun");
        *paragraph = format!("{paragraph} {sentence}");
    }

    fn about(&self, text: &str, what: &str) -> String {
        self.look.with(text, &[("what", what)])
    }

    fn more(&mut self, text: &str, count: usize) {
        if count > 0 {
            self.begin();
            self.tell(&self.look.counted(text, count as u64), []);
        }
    }

    fn control_plane(&mut self, plane: &ControlPlane) {
        let look = self.look;
        self.begin();
        let names = plane.machines.iter().map(|machine| machine.name.to_string());
        let well = plane.is_well().then(|| look.word("picture-read-well"));
        self.tell(&look.word("picture-read-control-plane"), names.chain(well));

        let is_open = !plane.is_well() || self.picture.show.control_plane;
        for machine in plane.machines.iter().filter(|_| is_open) {
            let power = lanes::power(look, machine.power).map(|it| it.to_string());
            let states = machine.parts.into_iter().zip(machine.ailments);
            let duties = PARTS.into_iter().zip(states).map(|(part, (duty, ailment))| {
                let text =
                    ailment.map_or(control_plane::duty_text(duty), control_plane::ailment_text);
                format!("{} {}", control_plane::part_name(look, part), look.word(text))
            });
            self.tell(&machine.name, power.into_iter().chain(duties));
        }
    }

    fn lane(&mut self, lane: &Lane) {
        let look = self.look;
        let show = self.picture.show;
        let state = match lanes::state(look, lane) {
            _ if lane.nodes.count > 1 => self.ready_of(lane.nodes.well, lane.nodes.count),
            Some(state) => state.to_string(),
            None => "Ready".to_owned(),
        };

        let mut facts = vec![state];
        facts.extend(lane.version.iter().map(|version| format!("kubelet {version}")));
        let power = lanes::power(look, lane.power).filter(|_| lane.nodes.count == 1);
        facts.extend(power.map(|it| it.to_string()));
        facts.extend(
            lane.zone.iter().filter(|_| show.zones).map(|it| self.about("picture-read-zone", it)),
        );
        let taints = lane.taints.iter().filter(|_| show.taints);
        facts.extend(taints.map(|taint| format!("{} {taint}", look.word("picture-taint"))));
        if show.meters {
            let cpu = [lane.cpu.requested, lane.cpu.allocatable].map(words::cpu);
            let memory = [lane.memory.requested, lane.memory.allocatable].map(words::memory);
            for (text, [some, all]) in
                [("picture-cpu-requested", cpu), ("picture-memory-requested", memory)]
            {
                facts.push(format!("{} {}", look.word(text), self.part_of(&some, &all)));
            }
        }

        let text = match self.picture.lane_unit {
            LaneUnit::Node => "picture-read-node",
            LaneUnit::Nodes => "picture-read-nodes",
            LaneUnit::Racks => "picture-read-racks",
            LaneUnit::Zone => "picture-read-zone",
        };
        self.tell(&self.about(text, &lane.name), facts);
    }

    fn part_of(&self, some: &str, all: &str) -> String {
        self.look.with("picture-of", &[("some", some), ("all", all)])
    }

    fn ready_of(&self, some: u32, all: u32) -> String {
        self.look.locale.with("picture-ready-of", &[("some", some.into()), ("all", all.into())])
    }

    fn band(&mut self, band: &Band) {
        let rest = band.rest.spread.all;
        if band.is_system && !band.has_rows() && rest.is_well() {
            return;
        }

        self.begin();
        let finalizers = band.ending.iter().flatten();
        let held = finalizers.map(|it| self.look.with("picture-waits-for", &[("names", it)]));
        let state = band.ending.iter().map(|_| "Terminating".to_owned());
        self.tell(&title(&band.id), state.chain(held).collect::<Vec<_>>());
        band.quotas.iter().for_each(|quota| self.quota(quota));
        band.entrances.iter().for_each(|entrance| self.entrance(entrance));
        for group in &band.groups {
            group.services.iter().for_each(|service| self.service(service));
            group.workloads.iter().for_each(|workload| self.workload(workload));
        }
        self.begin();
        band.spare_claims.iter().for_each(|claim| self.claim(claim));
        for id in &band.spare_configs {
            self.tell(&title(id), [self.look.word("picture-unused")]);
        }

        if band.rest.workloads > 0 {
            let more = self.look.counted("picture-read-rest", band.rest.workloads as u64);
            self.tell(&more, [self.ready_of(rest.well, rest.count)]);
        }
        self.more("picture-more-services", band.more_services);
    }

    fn quota(&mut self, quota: &Quota) {
        let meters = quota.meters.iter().flat_map(|meter| {
            let used = self.part_of(&meter.used.text, &meter.hard.text);
            let next = meter
                .next
                .as_ref()
                .map(|next| format!("{} {}", self.look.word("picture-next-pod"), next.amount.text));
            [format!("{} {used}", meter.resource)].into_iter().chain(next)
        });
        self.tell(&title(&quota.id), meters.collect::<Vec<_>>());
    }

    fn client(&mut self, client: &Client) {
        let look = self.look;
        let mut facts =
            Vec::from_iter(client.pod.iter().map(|it| look.with("picture-in", &[("pod", it)])));
        facts.push(self.about("picture-read-calls", &format!("{}:{}", client.host, client.port)));
        facts.push(look.counted("picture-read-rate", client.rate.into()));
        facts.extend(look.lost(client.traffic, client.rate.into()));
        let loss = client.traffic.loss.map(|loss| look.loss(loss));
        facts.extend(client.obstacle.as_ref().map(|it| look.obstacle(it)).or(loss));

        self.begin();
        self.tell(&self.about("picture-read-client", &client.name), facts);
    }

    fn entrance(&mut self, entrance: &Entrance) {
        entrance.clients.iter().for_each(|client| self.client(client));
        let routes = entrance.routes.iter().map(|route| {
            let share = route.share.map_or_else(String::new, |share| format!(" ({share}%)"));
            let path = format!("{}{}", route.host.as_deref().unwrap_or("*"), route.path);
            let leads = self.about("picture-read-leads", &title(&route.service));
            format!("{path} {leads}{share}")
        });
        let text = match entrance.acceptance {
            Acceptance::Accepted => "picture-accepted",
            _ => "picture-not-accepted",
        };
        let gateways = entrance.gateways.iter().map(|it| self.look.with(text, &[("name", it)]));
        let facts = entrance.address.iter().cloned().chain(gateways);
        let facts: Vec<String> = facts.chain(routes).collect();
        self.begin();
        self.tell(&title(&entrance.id), facts);
    }

    fn service(&mut self, service: &Service) {
        let look = self.look;
        let show = self.picture.show;
        service.clients.iter().for_each(|client| self.client(client));

        let mut facts =
            Vec::from_iter(requests::exposure(look, &service.exposure).map(|it| it.to_string()));
        if show.labels && !service.selector.is_empty() {
            facts.push(format!("{} {}", look.word("picture-picks"), service.selector.join(",")));
        }
        facts.extend(service.gap.map(|gap| look.gap(gap)));
        if service.stale_endpoints > 0 {
            facts.push(look.counted("picture-stale-endpoints", service.stale_endpoints as u64));
        }
        for link in &service.links {
            let port = link.port.filter(|_| show.ports).map(|port| format!(":{port}"));
            let leads = self.about(
                "picture-read-leads",
                &format!("{}{}", link.pod.name, port.unwrap_or_default()),
            );
            let veiled = (link.state == LinkState::Veiled).then(|| look.word("picture-veiled"));
            facts.push(match look.break_in(link.state).or(veiled) {
                Some(trouble) => format!("{leads} ({trouble})"),
                None => leads,
            });
        }
        self.begin();
        self.tell(&title(&service.id), facts);
    }

    fn workload(&mut self, workload: &Workload) {
        let look = self.look;
        let mut facts = Vec::from_iter(workload::progress_text(look, workload));
        let labels = workload.labels.iter().filter(|_| self.picture.show.labels);
        facts.extend(labels.map(|label| format!("{} {label}", look.word("picture-label"))));
        if let Some(it) = &workload.autoscaler {
            facts.push(format!("{} {}-{}", look.word("picture-autoscaler"), it.min, it.max));
            facts.extend(it.blindness.map(|blindness| look.blindness(blindness)));
        }
        for call in &workload.calls {
            let text =
                if call.is_failing { "picture-read-calls-fail" } else { "picture-read-calls" };
            facts.push(self.about(text, &call.service));
        }
        facts.extend(workload.failure.clone());
        facts.extend(
            workload.owner.iter().map(|it| look.with("picture-owned-by", &[("owner", it)])),
        );
        let empty_dirs = workload.empty_dirs.iter().map(|name| format!("emptyDir {name}"));
        facts.extend(empty_dirs.map(|it| self.about("picture-read-has", &it)));
        if let Some(denial) = workload.denial {
            facts.push(look.counted("picture-refused", workload.missing.max(1).into()));
            facts.push(look.denial(denial));
        }
        for attachment in &workload.attachments {
            let text =
                if attachment.is_missing() { "picture-read-lacks" } else { "picture-read-has" };
            facts.push(self.about(text, &title(&attachment.id)));
            facts.extend(attachment.budget.map(|budget| look.budget(budget).to_string()));
        }

        self.begin();
        match &workload.pods[..] {
            [only] if only.id == workload.id => self.pod(only, facts),
            pods => {
                self.tell(&title(&workload.id), facts);
                pods.iter().for_each(|pod| self.pod(pod, Vec::new()));
            }
        }

        for gate in &workload.gates {
            let dropped = gates::dropped(self.picture, workload, gate);
            let drops = look.with("picture-drops", &[("names", &dropped.join(", "))]);
            let mut facts = vec![look.allows(gate).to_string()];
            facts.extend((!dropped.is_empty()).then_some(drops));
            facts.extend((!gate.is_enforced).then(|| look.word("picture-not-enforced")));
            self.tell(&format!("NetworkPolicy {}", gates::names(&gate.policies).join(", ")), facts);
        }
        workload.claims.iter().for_each(|claim| self.claim(claim));
    }

    /// `more` is said after its own facts.
    fn pod(&mut self, pod: &PodCard, more: Vec<String>) {
        let look = self.look;
        let mut facts = vec![match pod.mark {
            Mark::Veiled => look.word("picture-veiled"),
            _ => look.pod_status(pod, Ink::Plain).to_string(),
        }];
        facts.extend(pod.node.iter().map(|node| self.about("picture-read-on", node)));
        facts.extend(pod.hindrance.map(|hindrance| look.hindrance(hindrance).to_string()));
        facts.extend(echo::note(self.picture, look, &pod.id).map(|it| it.to_string()));
        if pod.restarts > 0 {
            facts.push(look.counted("picture-restarts", pod.restarts.unsigned_abs().into()));
        }
        if self.picture.show.ports && !pod.listens.is_empty() {
            facts.push(format!("{} {}", look.word("picture-listens"), words::ports(&pod.listens)));
        }
        for refusal in &pod.refusals {
            let lane = &self.picture.lanes[refusal.lane].name;
            facts.push(look.with(
                "picture-read-refuses",
                &[("node", lane), ("reason", &look.misfit(&refusal.why))],
            ));
        }
        self.tell(&title(&pod.id), facts.into_iter().chain(more));
    }

    fn claim(&mut self, claim: &Claim) {
        let look = self.look;
        let mut facts = vec![look.claim_status(claim)];
        let lanes = claim.lanes.iter().map(|lane| &self.picture.lanes[*lane].name);
        let text =
            if claim.folder.is_some() { "picture-read-folder" } else { "picture-read-attached" };
        facts.extend(lanes.map(|lane| self.about(text, lane)));
        let faults = claim.mounts.iter().filter_map(|mount| mount.fault.as_ref());
        facts.extend(claim.fault.iter().chain(faults).map(|fault| look.disk_fault(fault)));
        facts.dedup();
        self.tell(&title(&claim.id), facts);
    }

    fn holder(&mut self, holder: &Holder) {
        let look = self.look;
        let mut facts = Vec::from_iter(holder.is_unbound.then(|| look.word("picture-no-binding")));
        let refusal = holder.forbidden.iter();
        facts.extend(refusal.map(|it| format!("{} {}", look.may_not(it), look.refused_scope(it))));
        let name = match &holder.subject {
            Subject::User(name) => format!("User {name}"),
            Subject::Group(name) => format!("Group {name}"),
            Subject::Account(id) => format!("{} {}", title(id), look.scope(&id.namespace)),
        };
        self.begin();
        self.tell(&name, facts);

        for grant in &holder.grants {
            let role = title(&grant.role);
            let gives = self.about("picture-read-gives", &role);
            self.tell(&title(&grant.binding), [look.scope(&grant.binding.namespace), gives]);

            let rights = access::rights(look, &grant.rights);
            if !rights.is_empty() {
                self.tell(&role, rights.iter().map(Phrase::to_string));
            }
        }
    }
}
