//! Works out from its settings whom each stand-in calls.

use std::collections::VecDeque;
use std::net::SocketAddr;

use podlab_cluster::trace::{LookupFailure, PathEnd, Source};
use podlab_cluster::{Cluster, stand_ins};
use podlab_engine::{SortedMap, SortedSet};
use podlab_explain::diagnosis::Subject;
use podlab_machine::runtime::stand_in::{Callee, Conduct, server_for};
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};

use super::mentions::{self, Mention};
use super::{Member, Mistake, visitors};
use crate::failure::{is_database, selects};
use crate::settings::{self, Setting};

/// Of one workload. The limit is podlab's own, since each call makes every request slower to simulate.
const CALLS_MAX: usize = 10;
const HTTP_PORT: u16 = 80;

/// Members are known by their indices.
struct Graph<'a> {
    cluster: &'a Cluster,
    members: &'a [Member<'a>],
    /// Those that visitors reach first.
    fronts: SortedSet<usize>,
    /// Whom each calls so far.
    edges: Vec<Vec<usize>>,
}

struct Call {
    callee: Callee,
    /// The members behind the Service.
    servers: Vec<usize>,
}

/// `conducts` has one for each member.
pub(super) fn add(
    cluster: &Cluster,
    members: &[Member<'_>],
    conducts: &mut [Conduct],
) -> Result<(), Mistake> {
    let entrances = visitors::entrances(cluster).into_iter().filter_map(|it| cluster.object(&it));
    let fronts = entrances.flat_map(|it| behind(&it, members)).collect();
    let mut graph = Graph { cluster, members, fronts, edges: vec![Vec::new(); members.len()] };

    // What the file says comes first, since a later call that would close a circle is left out.
    let services = cluster.objects(Kind::Service);
    let mut guessed = SortedMap::new();
    for (index, member) in members.iter().enumerate() {
        if let Some((name, correction)) = member.correction
            && let Some(hosts) = &correction.calls
        {
            let calls = graph.add_written(index, hosts);
            conducts[index].calls =
                calls.map_err(|message| Mistake { workload: name.clone(), message })?;
        } else if !is_database(&member.pods[0])
            && services.iter().any(|it| selects(it, &member.pods[0]))
        {
            let all =
                member.stand_ins.iter().flat_map(|it| settings::of(cluster, &member.pods[0], it));
            guessed.insert(index, Vec::from_iter(all));
        }
    }

    // The rest follows the way of a request.
    let shared = shared_bundles(guessed.values());
    let mut queue = VecDeque::from_iter(graph.fronts.iter().copied());
    let mut left = SortedSet::from_iter(0..members.len());
    while let Some(index) = queue.pop_front().or_else(|| left.iter().next().copied()) {
        if !left.remove(&index) {
            continue;
        }
        for setting in guessed.get(&index).into_iter().flatten() {
            let is_shared = setting.bundle.as_ref().is_some_and(|it| shared.contains(it));
            graph.add_named(index, setting, is_shared, &mut conducts[index]);
        }
        queue.extend(&graph.edges[index]);
    }
    Ok(())
}

/// The ConfigMaps and Secrets that several workloads take as a whole.
fn shared_bundles<'s>(each: impl Iterator<Item = &'s Vec<Setting>>) -> SortedSet<&'s ObjectKey> {
    let mut seen = SortedSet::new();
    let bundles =
        each.flat_map(|all| SortedSet::from_iter(all.iter().filter_map(|it| it.bundle.as_ref())));
    bundles.filter(|it| !seen.insert(*it)).collect()
}

fn behind(service: &Object, members: &[Member<'_>]) -> Vec<usize> {
    (0..members.len()).filter(|it| selects(service, &members[*it].pods[0])).collect()
}

impl Graph<'_> {
    fn add_written(&mut self, caller: usize, hosts: &[String]) -> Result<Vec<Callee>, String> {
        if hosts.len() > CALLS_MAX {
            return Err(format!("a workload calls at most {CALLS_MAX} Services"));
        }

        let mut callees = Vec::new();
        for host in hosts {
            let Some(call) = mentions::read(host, true).and_then(|it| self.call(caller, it)) else {
                return Err(format!(
                    "there is no Service \"{host}\"; use a value such as db, db.shop or db:5432"
                ));
            };
            if self.leads_to(&call.servers, caller) {
                return Err(format!("a call to {host} would create an endless loop of calls"));
            }
            self.edges[caller].extend(call.servers);
            callees.push(call.callee);
        }
        Ok(callees)
    }

    fn add_named(
        &mut self,
        caller: usize,
        setting: &Setting,
        is_shared: bool,
        conduct: &mut Conduct,
    ) {
        for mention in mentions::of(&setting.name, &setting.value) {
            let call = self.call(caller, mention).or_else(|| {
                let callee = self.unresolved(caller, setting, mention).filter(|_| !is_shared)?;
                Some(Call { callee, servers: Vec::new() })
            });
            let Some(Call { mut callee, servers }) = call else { continue };

            let mut known = conduct.calls.iter().chain(&conduct.skipped);
            if known.any(|it| it.service == callee.service && it.namespace == callee.namespace)
                || is_shared && !self.is_likely(caller, &servers)
                || self.leads_to(&servers, caller)
                || conduct.calls.len() == CALLS_MAX
            {
                continue;
            }

            callee.setting = Some(setting.name.as_str().into());
            let member = &self.members[caller];
            if member.skips(&callee.service) {
                conduct.skipped.push(callee);
                continue;
            }

            if !self.is_answered(caller, &callee) {
                callee.failed_at_start = true;
                callee.wrong_value = member.variable(self.cluster, &setting.name);
            }
            self.edges[caller].extend(servers);
            conduct.calls.push(callee);
        }
    }

    /// A call to a name that only the cluster could resolve, and does not.
    fn unresolved(&self, caller: usize, setting: &Setting, mention: Mention<'_>) -> Option<Callee> {
        let Member { key, pods, .. } = &self.members[caller];
        let name = mention.host.split('.').next()?;
        let services = self.cluster.objects(Kind::Service);
        let namesake = services.iter().find(|service| service.name() == name);
        let is_meant = match namesake {
            Some(_) => mention.is_in_cluster(),
            None => mention.is_in_cluster() && mentions::is_address(&setting.name, &setting.value),
        };
        if !is_meant || *key.name == *name || resolves(self.cluster, &pods[0], mention.host) {
            return None;
        }

        let usual_port = || namesake?.get::<Service>()?.spec.as_ref()?.ports.as_ref()?.first();
        Some(Callee {
            namespace: key.namespace.clone(),
            service: mention.host.into(),
            host: mention.host.into(),
            port: mention.port.or_else(|| usual_port()?.port.try_into().ok()).unwrap_or(HTTP_PORT),
            is_http: false,
            setting: None,
            failed_at_start: false,
            wrong_value: None,
        })
    }

    /// A list that all share does not say who uses which entry. Anybody may need a database, and
    /// the front needs the rest.
    fn is_likely(&self, caller: usize, servers: &[usize]) -> bool {
        servers.iter().any(|it| {
            is_database(&self.members[*it].pods[0])
                || self.fronts.contains(&caller) && !self.fronts.contains(it)
        })
    }

    fn leads_to(&self, starts: &[usize], goal: usize) -> bool {
        let (mut seen, mut open) = (SortedSet::new(), starts.to_vec());
        while let Some(next) = open.pop() {
            if seen.insert(next) {
                open.extend(&self.edges[next]);
            }
        }
        seen.contains(&goal)
    }

    /// `None` unless the host is a Service with a selector.
    fn call(&self, caller: usize, mention: Mention<'_>) -> Option<Call> {
        let own = &*self.members[caller].key.namespace;
        let find = |name: &str, namespace: &str| {
            self.cluster.object(&ObjectKey::new(Kind::Service, namespace, name))
        };
        // The name of a headless Service may have that of a Pod in front.
        let service = match Vec::from_iter(mention.host.split('.').take_while(|it| *it != "svc"))[..]
        {
            [name] => find(name, own),
            [first, second] => find(first, second).or_else(|| find(second, own)),
            [_, name, namespace] => find(name, namespace),
            _ => None,
        }?;
        let spec = service.get::<Service>()?.spec.as_ref().filter(|it| it.selector.is_some())?;
        let port = mention.port.or_else(|| spec.ports.as_ref()?.first()?.port.try_into().ok())?;

        // A stand-in makes its own calls only for a request.
        let servers = behind(&service, self.members);
        let is_http = servers
            .iter()
            .map(|it| &self.members[*it])
            .all(|it| !is_database(&it.pods[0]) && (mention.is_http || !it.stand_ins.is_empty()));
        let ObjectKey { namespace, name, .. } = service.key();
        let callee = Callee {
            namespace,
            service: name,
            host: mention.host.into(),
            port,
            is_http,
            setting: None,
            failed_at_start: false,
            wrong_value: None,
        };
        Some(Call { callee, servers })
    }

    fn is_answered(&self, caller: usize, callee: &Callee) -> bool {
        let meta = &self.members[caller].pods[0].metadata;
        let source = Source::Pod(meta.namespace().into(), meta.name().into());
        let Some(client) = self.cluster.prober(&source) else { return false };
        let Ok(resolved) = client.resolve(&callee.host) else { return false };

        client.paths("TCP", SocketAddr::new(resolved.addresses[0], callee.port)).iter().all(
            |path| {
                let PathEnd::Arrives(node, to) = path.end else { return false };
                self.cluster.sandbox_at(node, to).is_some_and(|it| {
                    it.listens_externally(to.port()) || server_for(it, to.port()).is_some()
                })
            },
        )
    }
}

/// Only the answer that there is no such name counts as no. A DNS outage says nothing about a name.
fn resolves(cluster: &Cluster, pod: &Pod, host: &str) -> bool {
    let source = Source::Pod(pod.metadata.namespace().into(), pod.metadata.name().into());
    let lookup = cluster.prober(&source).map(|client| client.resolve(host));
    !matches!(lookup, Some(Err(LookupFailure::NoSuchName)))
}

/// A call that podlab assumes a stand-in makes, because a setting names its address.
#[derive(Clone, Debug)]
pub struct AssumedCall {
    pub workload: ObjectKey,
    pub callee: Callee,
    /// `false` if the user has switched it off.
    pub is_on: bool,
    /// The workload's newest ready Pod.
    from: Source,
}

impl AssumedCall {
    /// What *why* can be asked about it.
    #[must_use]
    pub fn request(&self) -> Subject {
        let url = format!("tcp://{}:{}", self.callee.host, self.callee.port);
        Subject::Request { from: self.from.clone(), url }
    }
}

/// Those that a setting still names.
#[must_use]
pub fn assumed_calls(cluster: &Cluster) -> Vec<AssumedCall> {
    let conducts = stand_ins::assumed(cluster).unwrap_or_default();
    if conducts.iter().all(|conduct| conduct.calls.is_empty() && conduct.skipped.is_empty()) {
        return Vec::new();
    }

    let mut calls = Vec::new();
    for member in super::members(cluster) {
        let Some(conduct) = member.conduct_among(conducts) else { continue };
        let pods = member.pods.iter();
        let Some(pod) = pods.max_by_key(|pod| (pod.is_ready(), pod.metadata.created_at())) else {
            continue;
        };
        let settings = settings_of(cluster, pod);

        let switched = conduct.calls.iter().map(|callee| (callee, true));
        for (callee, is_on) in switched.chain(conduct.skipped.iter().map(|callee| (callee, false)))
        {
            if mentions_for(callee, &settings).iter().any(|mention| names(mention, callee)) {
                let from = Source::Pod(member.key.namespace.clone(), pod.metadata.name().into());
                calls.push(AssumedCall {
                    workload: member.key.clone(),
                    callee: callee.clone(),
                    is_on,
                    from,
                });
            }
        }
    }
    calls
}

fn settings_of(cluster: &Cluster, pod: &Pod) -> Vec<Setting> {
    pod.spec.containers.iter().flat_map(|container| settings::of(cluster, pod, container)).collect()
}

/// What the setting from which a call was derived names now.
fn mentions_for<'s>(callee: &Callee, settings: &'s [Setting]) -> Vec<Mention<'s>> {
    let own = settings.iter().filter(|setting| callee.setting.as_deref() == Some(&setting.name));
    own.flat_map(|setting| mentions::of(&setting.name, &setting.value)).collect()
}

fn names(mention: &Mention<'_>, callee: &Callee) -> bool {
    *mention.host == *callee.host && mention.port.is_none_or(|port| port == callee.port)
}

/// A call that a stand-in still makes, although its setting names another address by now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutdatedCall {
    pub workload: ObjectKey,
    pub setting: String,
    /// Whether the new address is a Service too, so that the real program would get an answer.
    pub leads_to_service: bool,
}

#[must_use]
pub fn outdated_call(cluster: &Cluster) -> Option<OutdatedCall> {
    let conducts = stand_ins::assumed(cluster)?;
    if conducts.iter().all(|conduct| conduct.calls.is_empty()) {
        return None;
    }

    let members = super::members(cluster);
    let graph = Graph { cluster, members: &members, fronts: SortedSet::new(), edges: Vec::new() };
    members.iter().enumerate().find_map(|(index, member)| {
        let key = &member.key;
        let conduct = member.conduct_among(conducts)?;
        let newest = member.pods.iter().max_by_key(|pod| pod.metadata.created_at())?;
        let settings = settings_of(cluster, newest);

        // A stand-in stops calling a wrong address once that is corrected.
        conduct.calls.iter().filter(|callee| callee.wrong_value.is_none()).find_map(|callee| {
            let (name, mentions) = (callee.setting.as_deref()?, mentions_for(callee, &settings));
            let is_answered = |mention: &Mention<'_>| {
                graph
                    .call(index, *mention)
                    .is_some_and(|call| graph.is_answered(index, &call.callee))
            };

            let is_outdated =
                !mentions.is_empty() && !mentions.iter().any(|mention| names(mention, callee));
            is_outdated.then(|| OutdatedCall {
                workload: key.clone(),
                setting: name.to_owned(),
                leads_to_service: mentions.iter().any(is_answered),
            })
        })
    })
}
